//! Orders that are picked up.

use crate::rest::{models, pickup, sales};

operations! {
    /// Choose the pickup slot of an order, and give a name.
    ///
    /// For its buyer, while it is `reserved`. It replaces an earlier slot or shipping address, and removes the shipping
    /// cost. Setting an address has the order shipped again.
    SetOrderPickup(id: "`ord_…`") {
        PUT "/v1/orders/{id}/pickup",
        tag: "orders",
        body: pickup::PickupChoice,
        response: models::Order,
        200: "The order.",
    }

    /// Read who picks up an order, and when.
    ///
    /// For its buyer and operators, and for the drop's creator once it is paid.
    ReadOrderPickup(id: "`ord_…`") {
        GET "/v1/orders/{id}/pickup",
        tag: "orders",
        response: pickup::PickupChoice,
        200: "The name and the slot.",
    }

    /// List the caller's pickup slots with their totals per item.
    ///
    /// At most 20 slots that have confirmed orders, earliest first. Test orders in a shop that takes real money are not
    /// counted. `GET /v1/me/sales?pickup_at=…` lists the orders of a slot.
    ListPickups {
        GET "/v1/me/pickups",
        tag: "orders",
        query: pickup::PickupsQuery,
        response: pickup::Pickups,
        200: "The slots.",
    }

    /// Mark an order as collected.
    ///
    /// Also before or after its slot. The buyer is not notified, and repeating it changes nothing.
    MarkCollected(id: "`ord_…`") {
        PUT "/v1/me/sales/{id}/collected",
        tag: "orders",
        response: sales::Sale,
        200: "The order.",
    }

    /// Undo the collection of an order.
    UndoCollected(id: "`ord_…`") {
        DELETE "/v1/me/sales/{id}/collected",
        tag: "orders",
        response: sales::Sale,
        200: "The order.",
    }
}
