//! Orders to the same address, and refunding several orders at once.

use crate::rest::list::Page;
use crate::rest::{List, shared_addresses};

operations! {
    /// List the addresses to which several orders of a drop go.
    ///
    /// Paid orders are grouped by country, postal code, house number and street, despite spellings and typos. Names and
    /// apartments are ignored, so families and neighbours are grouped too. Groups over a limit come first, and otherwise
    /// the largest; groups whose orders were all shipped are left out. The drop must be the caller's own.
    /// Linearizable, unless `consistency` is `local`.
    ListSharedAddresses(id: "`drp_…`") {
        GET "/v1/drops/{id}/shared_addresses",
        tag: "drops",
        query: Page,
        response: List<shared_addresses::SharedAddress>,
        200: "A page.",
    }

    /// List the addresses to which several unshipped orders of any of the caller's drops go.
    ///
    /// Orders are grouped and sorted as for one drop. Shipped orders are left out, so a returning customer is no group.
    /// Linearizable, unless `consistency` is `local`.
    ListOwnSharedAddresses {
        GET "/v1/me/shared_addresses",
        tag: "orders",
        query: Page,
        response: List<shared_addresses::SharedAddress>,
        200: "A page.",
    }

    /// Refund several orders of any of the caller's drops, or one item in them.
    ///
    /// As `POST /v1/drops/{id}/refunds`. The orders must have one currency.
    RefundSales {
        POST "/v1/me/refunds",
        repeat: Safe,
        tag: "orders",
        body: shared_addresses::BulkRefundRequest,
        response: shared_addresses::BulkRefund,
        200: "A dry run: what would be refunded.",
        202: "The refunds that were requested.",
    }

    /// Refund several orders of a drop, or one item in them.
    ///
    /// Each order is refunded in full, and its units go back into stock when the refund is completed. Send it with `dry_run`
    /// first to learn the amount, then with that amount as `max_amount`. Orders that are shipped, disputed, unpaid or already
    /// refunded are skipped, so the request can be repeated. The drop must be the caller's own.
    ///
    /// With `sku` or `product_id`, all that is left of that item is refunded in each order, whether it was shipped or not. The
    /// shipping cost goes back with the last units of an unshipped order. `GET /v1/me/sales` lists the orders of an item.
    RefundOrders(id: "`drp_…`") {
        POST "/v1/drops/{id}/refunds",
        repeat: Safe,
        tag: "drops",
        body: shared_addresses::BulkRefundRequest,
        response: shared_addresses::BulkRefund,
        200: "A dry run: what would be refunded.",
        202: "The refunds that were requested.",
    }
}
