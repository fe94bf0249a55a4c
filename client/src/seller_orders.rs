//! A creator's paid orders across all drops: lists, sums, shipping and refunds.

use livedrop_proto::rest::List;
use livedrop_proto::rest::address_changes::{AcceptDifference, AddressQuote};
use livedrop_proto::rest::delivery::{NewShipment, ParcelsShipped, ShipParcels};
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::models::{Order, ShippingAddress};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::refunds::{NewRefund, OutsideRefund, QuoteRefund, RefundQuote};
use livedrop_proto::rest::sales::{ByReference, Sale, SaleChanges, SalesQuery, SalesSummary, SummaryQuery};
use livedrop_proto::rest::swaps::NewSwap;

use crate::request::Call;
use crate::{Answer, Client, Error, IdempotencyKey};

impl Client {
    /// One page of the paid orders of this account's drops, newest first. A page of a search may be short although more
    /// follow.
    pub async fn list_sales(&self, query: &SalesQuery, page: &Page) -> Result<List<Sale>, Error> {
        let operation = op::ListSales::new().with_query(page.clone()).with_extra_query(query.clone());
        Ok(self.execute(Call::new(operation)).await?.body)
    }

    /// All pages of [`Client::list_sales`] as CSV.
    pub async fn sales_csv(&self, query: &SalesQuery) -> Result<Vec<u8>, Error> {
        self.download(Call::new(op::ExportSales::new().with_query(query.clone()))).await
    }

    /// The paid orders that have changed since the page's cursor; without one, all of them.
    pub async fn sale_changes(&self, page: &Page) -> Result<SaleChanges, Error> {
        Ok(self.execute(Call::new(op::ListSaleChanges::new().with_query(page.clone()))).await?.body)
    }

    /// The numbers of orders by status, and the revenue of a period.
    pub async fn sales_summary(&self, query: &SummaryQuery) -> Result<SalesSummary, Error> {
        Ok(self.execute(Call::new(op::ReadSalesSummary::new().with_query(query.clone()))).await?.body)
    }

    /// A paid order of one of this account's drops.
    pub async fn sale(&self, order: &str) -> Result<Sale, Error> {
        Ok(self.execute(Call::new(op::ReadSale::new(order))).await?.body)
    }

    /// Replaces the shipping address of an order within its country, and tells the buyer. Refused with `wrong_status`
    /// once the order is shipped.
    pub async fn correct_address(&self, order: &str, address: &ShippingAddress) -> Result<Sale, Error> {
        Ok(self.execute(Call::new(op::CorrectAddress::new(order, address.clone()))).await?.body)
    }

    /// What an unshipped order and the others in its parcel cost at another address.
    pub async fn quote_address(&self, order: &str, address: &ShippingAddress) -> Result<AddressQuote, Error> {
        Ok(self.execute(Call::new(op::QuoteAddress::new(order, address.clone())).idempotent()).await?.body)
    }

    /// As [`Client::correct_address`], to any place. Refused with `amount_changed` unless the difference is that of
    /// [`Client::quote_address`].
    pub async fn change_address(
        &self,
        order: &str,
        address: &ShippingAddress,
        accepted: &AcceptDifference,
    ) -> Result<Sale, Error> {
        let operation = op::CorrectAddress::new(order, address.clone()).with_query(accepted.clone());
        Ok(self.execute(Call::new(operation)).await?.body)
    }

    /// What a paid order costs at the current rates of its drop.
    pub async fn quote_rates(&self, order: &str) -> Result<AddressQuote, Error> {
        Ok(self.execute(Call::new(op::QuoteRates::new(order))).await?.body)
    }

    /// Brings a paid order to those rates. Refused with `amount_changed` unless the difference is that of
    /// [`Client::quote_rates`].
    pub async fn correct_rates(&self, order: &str, accepted: &AcceptDifference) -> Result<Sale, Error> {
        Ok(self.execute(Call::new(op::CorrectRates::new(order).with_query(accepted.clone()))).await?.body)
    }

    /// Swaps units of a paid order for another item of the same price, and tells the buyer.
    pub async fn swap_item(&self, order: &str, swap: &NewSwap, key: &IdempotencyKey) -> Result<Sale, Error> {
        Ok(self.execute(Call::new(op::SwapItem::new(order, swap.clone())).with_key(key)).await?.body)
    }

    /// Replaces carrier, number and link of a shipment, and tells the buyer.
    pub async fn correct_shipment(&self, order: &str, shipment: u32, new: &NewShipment) -> Result<Sale, Error> {
        Ok(self.execute(Call::new(op::CorrectShipment::new(order, &shipment.to_string(), new.clone()))).await?.body)
    }

    /// Removes a shipment that was recorded by mistake, and tells the buyer.
    pub async fn undo_shipment(&self, order: &str, shipment: u32) -> Result<Sale, Error> {
        Ok(self.execute(Call::new(op::UndoShipment::new(order, &shipment.to_string()))).await?.body)
    }

    /// As [`Client::ship_order`], for up to 1,000 orders of any of this account's drops. Each has its own result.
    pub async fn ship_orders(&self, parcels: &ShipParcels) -> Result<ParcelsShipped, Error> {
        Ok(self.execute(Call::new(op::ShipOrders::new(parcels.clone())).idempotent()).await?.body)
    }

    /// The orders of all this account's drops that are to be shipped, as CSV.
    pub async fn orders_to_ship_csv(&self) -> Result<Vec<u8>, Error> {
        self.download(Call::new(op::ExportOrdersToShip::new())).await
    }

    /// What [`Client::create_refund`] would refund. For the drop's creator and operators.
    pub async fn quote_refund(&self, order: &str, items: &QuoteRefund) -> Result<RefundQuote, Error> {
        Ok(self.execute(Call::new(op::QuoteRefund::new(order).with_query(items.clone()))).await?.body)
    }

    /// Refunds units, the shipping cost or any amount, exactly once for each key.
    pub async fn create_refund(
        &self,
        order: &str,
        refund: &NewRefund,
        key: &IdempotencyKey,
    ) -> Result<Answer<Order>, Error> {
        self.execute(Call::new(op::CreateRefund::new(order, refund.clone())).with_key(key)).await
    }

    /// Sends the order's `undeliverable_refund` to the gateway again.
    pub async fn retry_refunds(&self, order: &str) -> Result<Answer<Order>, Error> {
        self.execute(Call::new(op::RetryRefunds::new(order))).await
    }

    /// Records that the order's `undeliverable_refund`, of `amount` minor units, was paid in another way.
    pub async fn record_outside_refund(&self, order: &str, amount: u64) -> Result<Answer<Order>, Error> {
        let refund = OutsideRefund::builder().amount(amount).build();
        self.execute(Call::new(op::RecordOutsideRefund::new(order, refund))).await
    }

    /// The orders with a reference such as `K7M2-9QXD`. Operators only.
    pub async fn orders_by_reference(&self, reference: &str) -> Result<List<Order>, Error> {
        Ok(self.execute(Call::new(op::FindOrdersByReference::new(ByReference::new(reference)))).await?.body)
    }
}
