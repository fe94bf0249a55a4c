//! Bills and receipts.

use crate::rest::{bills, models};

operations! {
    /// Read the bill of an order.
    ///
    /// For the buyer, the creator of the drop and operators. With `country` or `pickup`, it is what a reserved or expired
    /// order would cost at the drop's present rates, and nothing is stored. Other orders have the bill of their payment.
    ReadOrderBill(id: "`ord_…`") {
        GET "/v1/orders/{id}/bill",
        tag: "orders",
        query: bills::ReadBill,
        response: bills::Bill,
        200: "The bill.",
    }

    /// Read the receipt of an order, with its credit notes.
    ///
    /// Only for the buyer, the creator of the drop and operators. The address is not part of it.
    ReadOrderReceipt(id: "`ord_…`") {
        GET "/v1/orders/{id}/receipt",
        tag: "orders",
        operation_id: "read_receipt",
        response: models::Receipt,
        200: "The receipt.",
    }
}
