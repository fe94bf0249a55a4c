//! Orders to the same address, and refunding several orders at once.

use crate::rest::list::Page;
use crate::rest::{List, shared_addresses};

operations! {
    /// List the addresses to which several orders of a drop go.
    ListSharedAddresses(id) {
        GET "/v1/drops/{id}/shared_addresses",
        query: Page,
        response: List<shared_addresses::SharedAddress>,
    }

    /// Refund and restock several orders of a drop.
    RefundOrders(id) {
        POST "/v1/drops/{id}/refunds",
        body: shared_addresses::BulkRefundRequest,
        response: shared_addresses::BulkRefund,
    }
}
