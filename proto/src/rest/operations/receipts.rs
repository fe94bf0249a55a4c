//! Bills and receipts.

use super::{Definition, Operation, Request};
use crate::rest::{bills, delivery, models};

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
        released_id: "read_receipt",
        response: models::Receipt,
        200: "The receipt.",
    }
}

/// [`ReadOrderReceipt`] with the released type of its response, which has only the first line.
#[must_use]
#[non_exhaustive]
pub struct ReadReceipt {
    pub id: String,
}

impl ReadReceipt {
    pub fn new(id: &str) -> Self {
        ReadReceipt { id: id.to_owned() }
    }
}

impl Operation for ReadReceipt {
    const DEFINITION: Definition = Definition {
        name: "ReadReceipt",
        method: http::Method::GET,
        path: "/v1/orders/{id}/receipt",
        repeat: super::Repeat::Safe,
    };

    type Response = delivery::Receipt;

    fn encode(&self) -> Request {
        Request::new(Self::DEFINITION, &[self.id.as_str()])
    }
}
