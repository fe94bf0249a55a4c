//! Addresses, parcels and receipts.

use livedrop_proto::rest::List;
use livedrop_proto::rest::bills::{Bill, ReadBill};
use livedrop_proto::rest::delivery::{
    Address, NewShipment, OrderNames, ParcelsShipped, ReadOrderNames, Receipt, ShipParcels, Shipment,
};
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::models::{self, Order, Parcel, ShippingAddress};
use livedrop_proto::rest::operations as op;

use crate::draws::{FILE_MAX, FILE_TIMEOUT};
use crate::request::Call;
use crate::{Client, Error, Sales};

impl Sales<'_> {
    /// Sets where the parcel of this account's order goes. The order that is returned includes the postage.
    ///
    /// Refused with `wrong_status` once it was sent, and with `invalid_request` for a country that the drop does not
    /// ship to.
    pub async fn set_address(self, order: &str, address: &Address) -> Result<Order, Error> {
        self.set_shipping_address(order, &address.clone().into()).await
    }

    /// Like [`set_address`](Self::set_address), with an optional phone number and note.
    pub async fn set_shipping_address(self, order: &str, address: &ShippingAddress) -> Result<Order, Error> {
        Ok(self.client.execute(Call::new(op::SetOrderAddress::new(order, address.clone()))).await?.body)
    }

    /// One page of what is to be sent for this account's drop, newest order first. It may have fewer entries than
    /// requested although there is a next page.
    pub async fn parcels(self, drop: &str, page: &Page) -> Result<List<Parcel>, Error> {
        Ok(self.client.execute(Call::new(op::ListParcels::new(drop).with_query(page.clone()))).await?.body)
    }
}

impl Client {
    /// Where the parcel of an order goes; `None` before the buyer has said so, and after the address was deleted. For
    /// the buyer, the drop's creator and operators, as shipments and receipts. Refused with `wrong_status` for the
    /// creator before the order is paid.
    pub async fn address(&self, order: &str) -> Result<Option<Address>, Error> {
        Ok(self.find(Call::new(op::ReadOrderAddress::new(order))).await?.map(|answer| answer.body.into()))
    }

    /// Like [`address`](Self::address), with the phone number and the note.
    pub async fn shipping_address(&self, order: &str) -> Result<Option<ShippingAddress>, Error> {
        Ok(self.find(Call::new(op::ReadOrderAddress::new(order))).await?.map(|response| response.body))
    }

    /// Records that a parcel was sent, and notifies the buyer. The same carrier and number are recorded once; a new link
    /// replaces the recorded one. Returns all shipments of the order. Only for the drop's creator.
    pub async fn ship_order(&self, order: &str, shipment: &NewShipment) -> Result<List<Shipment>, Error> {
        let call = Call::new(op::ShipOrder::new(order, shipment.clone())).idempotent();
        Ok(self.execute(call).await?.body)
    }

    /// As [`Client::ship_order`], for some or all of the units of an order. It is to be shipped until none is left.
    pub async fn record_shipment(
        &self,
        order: &str,
        shipment: &models::NewOrderShipment,
    ) -> Result<List<models::Shipment>, Error> {
        let call = Call::new(op::RecordShipment::new(order, shipment.clone())).idempotent();
        Ok(self.execute(call).await?.body)
    }

    /// As [`Client::shipments`], with the units in each.
    pub async fn order_shipments(&self, order: &str) -> Result<List<models::Shipment>, Error> {
        Ok(self.execute(Call::new(op::ListOrderShipments::new(order))).await?.body)
    }

    /// The parcels that were sent for an order.
    pub async fn shipments(&self, order: &str) -> Result<List<Shipment>, Error> {
        Ok(self.execute(Call::new(op::ListShipments::new(order))).await?.body)
    }

    /// What an order costs. With a country or a pickup in `query`, what an unpaid one would cost.
    pub async fn order_bill(&self, order: &str, query: &ReadBill) -> Result<Bill, Error> {
        Ok(self.execute(Call::new(op::ReadOrderBill::new(order).with_query(query.clone()))).await?.body)
    }

    /// Refused with `wrong_status` before the order is paid.
    pub async fn order_receipt(&self, order: &str) -> Result<models::Receipt, Error> {
        Ok(self.execute(Call::new(op::ReadOrderReceipt::new(order))).await?.body)
    }

    /// [`order_receipt`](Self::order_receipt) with only the first line.
    pub async fn receipt(&self, order: &str) -> Result<Receipt, Error> {
        Ok(self.execute(Call::new(op::ReadReceipt::new(order))).await?.body)
    }

    /// The names that product and seller had when these orders were placed, for at most 100. Orders that this account
    /// may not read are left out.
    pub async fn order_names(&self, orders: &[&str]) -> Result<List<OrderNames>, Error> {
        Ok(self.execute(Call::new(op::ReadOrderNames::new(ReadOrderNames::new(orders)))).await?.body)
    }

    /// All that is to be sent for this account's drop, as CSV.
    pub async fn parcels_csv(&self, drop: &str) -> Result<Vec<u8>, Error> {
        // Nodes of earlier releases have no `shipments.csv`.
        let mut request = Call::new(op::ListParcels::new(drop)).request;
        request.accept = Some("text/csv");
        request.answer_max = FILE_MAX;
        Ok(self.with_longer_timeout(FILE_TIMEOUT).send(request).await?.0.body)
    }

    /// Records up to 1,000 shipments, each with its own result. With `drop`, that must be one of this account's.
    pub async fn record_shipments(
        &self,
        drop: Option<&str>,
        parcels: &models::ShipParcels,
    ) -> Result<ParcelsShipped, Error> {
        Ok(match drop {
            Some(drop) => {
                self.execute(Call::new(op::RecordDropShipments::new(drop, parcels.clone())).idempotent()).await?.body
            }
            None => self.execute(Call::new(op::RecordShipments::new(parcels.clone())).idempotent()).await?.body,
        })
    }

    /// As [`Client::ship_order`], for many orders of this account's drop. Each parcel has its own result.
    pub async fn ship_parcels(&self, drop: &str, parcels: &ShipParcels) -> Result<ParcelsShipped, Error> {
        let call = Call::new(op::ShipParcels::new(drop, parcels.clone())).idempotent();
        Ok(self.execute(call).await?.body)
    }
}
