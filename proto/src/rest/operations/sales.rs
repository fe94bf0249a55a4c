//! A creator's orders across all drops: lists, sums, shipping and refunds.

use super::Raw;
use crate::rest::list::Page;
use crate::rest::{List, address_changes, delivery, models, refunds, sales, swaps};

operations! {
    /// List or search the paid orders of all the caller's drops, newest first.
    ///
    /// Free orders are included, unpaid ones are not. A page of a search, of `to_ship` or of receipt dates may have fewer
    /// than `limit` entries although there is a next one. A helper's link needs `pickup_at`, or the `status` `to_ship` or
    /// `shipped`.
    ListSales {
        GET "/v1/me/sales",
        tag: "orders",
        query: sales::ListSales,
        response: List<sales::Sale>,
        200: "A page.",
    }

    /// Download paid orders of the caller's drops as CSV, newest first.
    ///
    /// Amounts are decimal. A row has all refunds of its order, whenever they were made; the earnings count each on its own
    /// day. An API key needs the scope `fulfil` for email and shipping addresses.
    ExportSales {
        GET "/v1/me/sales.csv",
        tag: "orders",
        query: sales::SalesQuery,
        response: Raw as "text/csv",
        200: "A header row, and a row for each order.",
    }

    /// List the paid orders of the caller's drops that have changed since a cursor.
    ///
    /// Without a cursor, all of them. An order is listed again, as it is then, after every change of it, its payment, its
    /// shipments, its address, the orders in its parcel, its drop's title or pickup place, or its buyer's name or email
    /// address. The cursor works on every node.
    ListSaleChanges {
        GET "/v1/me/sales/changes",
        tag: "orders",
        query: Page,
        response: sales::SaleChanges,
        200: "The changed orders.",
    }

    /// Read the caller's order counts, and the revenue of a period.
    ///
    /// For all drops, or for one with its sales by item. The sums are those of the earnings.
    ReadSalesSummary {
        GET "/v1/me/sales/summary",
        tag: "earnings",
        query: sales::SummaryQuery,
        response: sales::SalesSummary,
        200: "The counts and sums.",
    }

    /// Read a paid order of one of the caller's drops.
    ReadSale(id: "`ord_…`") {
        GET "/v1/me/sales/{id}",
        tag: "orders",
        response: sales::Sale,
        200: "The order.",
    }

    /// Compute what an order costs at another address, without changing it.
    ///
    /// Any place is possible, also one that the drop does not ship to. The amounts include the other unshipped orders of
    /// its parcel.
    QuoteAddress(id: "`ord_…`") {
        POST "/v1/me/sales/{id}/address_quote",
        repeat: Safe,
        tag: "orders",
        body: models::ShippingAddress,
        response: address_changes::AddressQuote,
        200: "The difference.",
    }

    /// Correct the shipping address of an order, as its seller.
    ///
    /// Until it is shipped. The buyer is told, and the same address again changes nothing. The other orders of its
    /// parcel follow. A place in another country or with other rates needs the `difference` of
    /// `POST /v1/me/sales/{id}/address_quote`, and is only possible while no part is shipped.
    CorrectAddress(id: "`ord_…`") {
        PUT "/v1/me/sales/{id}/address",
        tag: "orders",
        query: address_changes::AcceptDifference,
        body: models::ShippingAddress,
        response: sales::Sale,
        200: "The order.",
    }

    /// Compute what a paid order costs at the current rates of its drop, without changing it.
    ///
    /// `changes_bill` says whether its tax would change or its shipping cost would fall. A higher shipping cost is ignored.
    QuoteRates(id: "`ord_…`") {
        GET "/v1/me/sales/{id}/rates_quote",
        tag: "orders",
        response: address_changes::AddressQuote,
        200: "The difference.",
    }

    /// Bring a paid order to the current rates of its drop.
    ///
    /// Also after it was shipped or collected. It needs the `difference` of `GET /v1/me/sales/{id}/rates_quote`, unless
    /// that is 0. The buyer is never charged more, and the journal gets a correction today. It counts as one of the order's
    /// ten corrections, and changes nothing if there is nothing to correct.
    CorrectRates(id: "`ord_…`") {
        PUT "/v1/me/sales/{id}/rates",
        tag: "orders",
        query: address_changes::AcceptDifference,
        response: sales::Sale,
        200: "The order.",
    }

    /// Swap units of a paid order for another item of the same price, such as another size.
    ///
    /// The item must be of the order's drop, and have units for sale. No money moves, and the buyer is told. Units that
    /// were shipped are to be shipped again. Without a cart, all units of the order are swapped together. A swap counts as
    /// one of the order's ten corrections.
    SwapItem(id: "`ord_…`") {
        POST "/v1/me/sales/{id}/swaps",
        tag: "orders",
        body: swaps::NewSwap,
        response: sales::Sale,
        200: "The order.",
    }

    /// Correct the carrier, tracking number or link of a shipment.
    ///
    /// The buyer is told. The same values again change nothing. An order can have ten corrections, including undone
    /// shipments and corrected addresses.
    CorrectShipment(id: "`ord_…`", shipment: "The `id` of one of its `shipments`.") {
        PUT "/v1/me/sales/{id}/shipments/{shipment}",
        tag: "orders",
        body: delivery::NewShipment,
        response: sales::Sale,
        200: "The order.",
    }

    /// Undo a shipment that was recorded by mistake.
    ///
    /// The buyer is told. Its units are to be shipped again, unless the next shipment is only a further tracking number.
    /// Undoing it again changes nothing.
    UndoShipment(id: "`ord_…`", shipment: "The `id` of one of its `shipments`.") {
        DELETE "/v1/me/sales/{id}/shipments/{shipment}",
        tag: "orders",
        response: sales::Sale,
        200: "The order.",
    }

    /// Record shipments of orders of any of the caller's drops.
    ///
    /// The body is a list or a table, as for `POST /v1/drops/{id}/shipments`. The same shipment is recorded once, so the
    /// request can be repeated.
    RecordShipments {
        POST "/v1/me/shipments",
        repeat: Safe,
        tag: "orders",
        operation_id: "ship_orders",
        body: models::ShipParcels,
        response: delivery::ParcelsShipped,
        200: "The result of each shipment.",
    }

    /// Download the orders of all the caller's drops that are to be shipped as CSV.
    ///
    /// Orders with a `shipping_hold` are left out. With carriers filled in, the table is the body for
    /// `POST /v1/me/shipments`.
    ExportOrdersToShip {
        GET "/v1/me/shipments.csv",
        tag: "orders",
        response: Raw as "text/csv",
        200: "A header row, and a row for each order.",
    }

    /// Compute a refund without making it.
    ///
    /// Only for the creator of the drop and for operators.
    QuoteRefund(id: "`ord_…`") {
        GET "/v1/orders/{id}/refund_quote",
        tag: "orders",
        query: refunds::QuoteRefund,
        response: refunds::RefundQuote,
        200: "What the refund would be.",
    }

    /// Refund units, the shipping cost or any amount.
    ///
    /// Only for the creator of the drop and for operators. `GET /v1/orders/{id}/refund_quote` computes the sum first. The
    /// order ends when neither units nor money are left. Withdrawn units do not return again what was refunded as an amount
    /// since the notice, and the last units return all that is left of their price.
    CreateRefund(id: "`ord_…`") {
        POST "/v1/orders/{id}/refunds",
        tag: "orders",
        body: refunds::NewRefund,
        response: models::Order,
        202: "The refund was started. The response is the changed order.",
    }

    /// Send the order's `undeliverable_refund` to the gateway again.
    ///
    /// Only for the creator of the drop and for operators. What the gateway has paid meanwhile is not paid again.
    RetryRefunds(id: "`ord_…`") {
        POST "/v1/orders/{id}/refunds/retry",
        repeat: Unsafe,
        tag: "orders",
        response: models::Order,
        202: "The refund was started again. The response is the changed order.",
    }

    /// Record that the order's `undeliverable_refund` was paid in another way.
    ///
    /// Only for the creator of the drop and for operators. It moves no money, and completes the refund.
    RecordOutsideRefund(id: "`ord_…`") {
        PUT "/v1/orders/{id}/outside_refund",
        tag: "orders",
        body: refunds::OutsideRefund,
        response: models::Order,
        200: "The changed order.",
    }

    /// Find the orders with a reference.
    ///
    /// Paid orders are found, and those whose payment is stuck. Others are in the list of their buyer.
    FindOrdersByReference {
        GET "/v1/admin/orders",
        tag: "operations",
        required_query: sales::ByReference,
        response: List<models::Order>,
        200: "The orders; rarely more than one.",
    }
}
