//! A creator's orders across all drops: lists, sums, shipping and refunds.

use super::Raw;
use crate::rest::list::Page;
use crate::rest::{List, delivery, models, refunds, sales};

operations! {
    /// List or search the paid orders of all the caller's drops, newest first.
    ListSales {
        GET "/v1/me/sales",
        query: Page,
        extra_query: sales::SalesQuery,
        response: List<sales::Sale>,
    }

    /// Download paid orders of the caller's drops as CSV, newest first.
    ExportSales {
        GET "/v1/me/sales.csv",
        query: sales::SalesQuery,
        response: Raw,
    }

    /// List the paid orders of the caller's drops that have changed since a cursor.
    ListSaleChanges {
        GET "/v1/me/sales/changes",
        query: Page,
        response: sales::SaleChanges,
    }

    /// Read the caller's order counts, and the revenue of a period.
    ReadSalesSummary {
        GET "/v1/me/sales/summary",
        query: sales::SummaryQuery,
        response: sales::SalesSummary,
    }

    /// Read a paid order of one of the caller's drops.
    ReadSale(id) {
        GET "/v1/me/sales/{id}",
        response: sales::Sale,
    }

    /// Correct the shipping address of an order, as its seller.
    CorrectAddress(id) {
        PUT "/v1/me/sales/{id}/address",
        body: models::ShippingAddress,
        response: sales::Sale,
    }

    /// Correct the carrier, tracking number or link of a shipment.
    CorrectShipment(id, shipment) {
        PUT "/v1/me/sales/{id}/shipments/{shipment}",
        body: delivery::NewShipment,
        response: sales::Sale,
    }

    /// Undo a shipment that was recorded by mistake.
    UndoShipment(id, shipment) {
        DELETE "/v1/me/sales/{id}/shipments/{shipment}",
        response: sales::Sale,
    }

    /// Record shipments of orders of any of the caller's drops.
    ShipOrders {
        POST "/v1/me/shipments",
        body: delivery::ShipParcels,
        response: delivery::ParcelsShipped,
    }

    /// Download the orders of all the caller's drops that are to be shipped as CSV.
    ExportOrdersToShip {
        GET "/v1/me/shipments.csv",
        response: Raw,
    }

    /// Compute a refund without making it.
    QuoteRefund(id) {
        GET "/v1/orders/{id}/refund_quote",
        query: refunds::QuoteRefund,
        response: refunds::RefundQuote,
    }

    /// Refund units, the shipping cost or any amount.
    CreateRefund(id) {
        POST "/v1/orders/{id}/refunds",
        body: refunds::NewRefund,
        response: models::Order,
    }

    /// Find the orders with a reference, as an operator.
    FindOrdersByReference {
        GET "/v1/admin/orders",
        required_query: sales::ByReference,
        response: List<models::Order>,
    }
}
