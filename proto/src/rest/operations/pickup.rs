//! Orders that are picked up.

use crate::rest::{models, pickup, sales};

operations! {
    /// Choose or move the pickup slot of an order, and give a name.
    ///
    /// For its buyer, while it is `reserved`. It replaces an earlier slot or shipping address, and removes the shipping
    /// cost. Setting an address has the order shipped again. A seller who takes payments outside the shop can do the same,
    /// with the scopes `sell` and `fulfil`.
    ///
    /// Once it is `confirmed`, its buyer can move it until the drop ends, and the drop's creator until it is collected,
    /// which tells the buyer. With the order's own slot, both change only the name and the note. A creator's API key
    /// needs the scope `fulfil` instead of `buy`.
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

    /// List the pickup slots that an order can choose from.
    ///
    /// Those of its drop that are not over, each with `full`. For its buyer, the drop's creator and operators. An API key
    /// needs the scope `buy` or `fulfil`.
    ListOrderPickupSlots(id: "`ord_…`") {
        GET "/v1/orders/{id}/pickup/slots",
        tag: "orders",
        response: pickup::Pickup,
        200: "The place and the slots.",
    }

    /// List the caller's pickup slots with their totals per item.
    ///
    /// The slots of at most 20 start times that have confirmed orders, earliest first, one for each place. Test orders in a
    /// shop that takes real money are not counted.
    /// `GET /v1/me/sales?pickup_at=…` lists the orders of a slot.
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

    /// Close an order whose buyer has not come.
    ///
    /// Once its slot has begun. It leaves the totals of the slot. Its units stay sold and its money stays paid until it is
    /// refunded. The buyer is not notified. Moving or collecting it opens it again.
    MarkNoShow(id: "`ord_…`") {
        PUT "/v1/me/sales/{id}/no-show",
        tag: "orders",
        response: sales::Sale,
        200: "The order.",
    }

    /// Expect the buyer of a no-show again.
    UndoNoShow(id: "`ord_…`") {
        DELETE "/v1/me/sales/{id}/no-show",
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
