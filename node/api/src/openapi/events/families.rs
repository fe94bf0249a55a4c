//! The fields of each type of event. `livedrop_serializers::event_schema` writes them, and a test compares the two.

use super::fields::{Field, list, number, reference, string, time};

/// Types of events that have the same fields.
pub struct Family {
    /// The beginning of the names of its schemas.
    pub name: &'static str,
    pub subject: Subject,
    /// Each type with its meaning.
    pub kinds: &'static [(&'static str, &'static str)],
    /// Besides those of its subject.
    pub fields: Vec<Field>,
}

impl Family {
    pub fn names(&self) -> impl Iterator<Item = &'static str> {
        self.kinds.iter().map(|(name, _)| *name)
    }
}

/// What an event is about, which decides its common fields.
#[derive(Clone, Copy)]
pub enum Subject {
    Drop,
    /// A webhook has the whole order.
    Order,
    /// A webhook has only the order's id.
    Offer,
    /// The webhook endpoint itself.
    Endpoint,
}

pub fn all() -> impl Iterator<Item = Family> {
    of_drops().into_iter().chain(of_orders()).chain(of_draws())
}

fn of_drops() -> Vec<Family> {
    let family = |name, kinds, fields| Family { name, subject: Subject::Drop, kinds, fields };
    vec![
        family(
            "Drop",
            &[
                ("drop.live", "A drop has opened, or was resumed after a pause."),
                ("drop.sold_out", "No unit of a drop is for sale. Held units may still come back."),
                ("drop.paused", "A drop was paused."),
                ("drop.ended", "A drop has ended. Held units can still be paid for."),
                ("drop.cancelled", "A drop was cancelled. Each of its orders then has its own event."),
            ],
            Vec::new(),
        ),
        family(
            "DropScheduled",
            &[("drop.scheduled", "A drop was created with a start in the future.")],
            vec![time("starts_at", "When it opens.")],
        ),
        family(
            "DropLowStock",
            &[("drop.low_stock", "The available units have fallen to the drop's threshold.")],
            vec![number("available", "The units of all items.")],
        ),
        family("DropRestocked", &[("drop.restocked", "More units of a drop are for sale.")], vec![items()]),
        family(
            "DropEdited",
            &[("drop.edited", "A drop was changed.")],
            vec![
                time("starts_at", "Present if it has changed, like the next fields.").optional(),
                time("ends_at", "The new end.").optional(),
                time("draw_at", "When the entries of its draw now close.").optional(),
                number("per_customer_limit", "The new limit.").optional(),
                number("hold_seconds", "How long new orders are held.").optional(),
                items().optional(),
            ],
        ),
        family(
            "DropDelayed",
            &[("drop.delayed", "The ship-by date of a drop was postponed.")],
            vec![string("ships_by", "The new date, as in `2027-03-14`."), string("reason", "In the creator's words.")],
        ),
    ]
}

fn items() -> Field {
    let item = vec![string("sku", "The item."), number("available", "Its available units.")];
    list("items", "In a stream, at most the first 20 items.", item)
}

fn of_orders() -> Vec<Family> {
    vec![
        Family {
            name: "Order",
            subject: Subject::Order,
            kinds: &[
                ("order.reserved", "An order was placed, and its units are held."),
                (
                    "order.changed",
                    "A reserved order has other lines, a longer hold after an outage, or an account as its new buyer. Or a refunded order is confirmed again, because its refund was cancelled or its dispute was won.",
                ),
                ("order.paying", "The payment of an order was started."),
                ("order.confirmed", "An order was paid, or costs nothing."),
                ("order.failed", "The payment of an order failed."),
                ("order.expired", "The hold of an order ended before it was paid."),
                ("order.cancelled", "An unpaid order was cancelled."),
                (
                    "order.refunded",
                    "An order was refunded in full. If it was paid outside the shop, its seller pays that.",
                ),
                ("order.shipped", "A shipment of an order was recorded."),
                ("order.shipment_corrected", "The seller has corrected a shipment."),
                ("order.shipment_undone", "The seller has removed a shipment."),
                ("order.address_corrected", "The seller has corrected the shipping address."),
                ("order.swapped", "The seller has swapped units for another item."),
                ("order.pickup_moved", "An order has got another pickup time."),
                ("order.withdrawn", "A withdrawal notice was received."),
                ("order.withdrawal_revoked", "The buyer took a withdrawal notice back."),
                ("order.dispute_opened", "The buyer disputes the charge. An unshipped order is on hold."),
                ("order.dispute_won", "A dispute was decided for the seller, and no longer holds the order."),
                ("order.dispute_lost", "The bank has returned the disputed amount, which may be a part of the charge."),
            ],
            fields: Vec::new(),
        },
        Family {
            name: "PartialRefund",
            subject: Subject::Order,
            kinds: &[("order.partially_refunded", "Some units of an order, or a part of its amount, were refunded.")],
            fields: vec![
                reference("amount", "Money"),
                number("units", "Present if the refund names units.").optional(),
            ],
        },
        Family {
            name: "Offer",
            subject: Subject::Offer,
            kinds: &[("waitlist.offered", "Units were reserved for the next waiter or entrant.")],
            fields: vec![time("expires_at", "When their hold ends.")],
        },
    ]
}

fn of_draws() -> Vec<Family> {
    let family = |name, kinds, fields| Family { name, subject: Subject::Drop, kinds, fields };
    vec![
        family(
            "DrawClosed",
            &[("draw.closed", "The list of entrants of a draw is fixed.")],
            vec![
                number("entrants", "How many are in the list."),
                number("left_out", "How many entries do not count."),
                string("root", "The root of the list, 64 hex digits."),
                number("round", "The round of the beacon that decides."),
                time("round_at", "When the beacon publishes it."),
            ],
        ),
        family(
            "DrawDrawn",
            &[("draw.drawn", "A draw has taken place.")],
            vec![string("randomness", "The value of the beacon, 64 hex digits.")],
        ),
        family(
            "DrawFailed",
            &[("draw.failed", "A draw does not take place.")],
            vec![string("reason", "`late`, `no_beacon` or `ended`.")],
        ),
    ]
}
