//! The steps of the short stories of known and mended faults. Random stories do not depend on them.

use crate::people::Person::{self, *};
use crate::plan::{LEAD_SECONDS, Plan, PlannedItem, Turn};
use crate::steps::{AfterSale, Card, Checkout, Destination, Label, Manage, Refund, Sight, Sku, Step, Visit, Which};

pub(super) const A: Label = Label('A');
pub(super) const B: Label = Label('B');
pub(super) const PAY: Checkout = Checkout::Pay { to: Destination::Home, card: Card::Good };
pub(super) const OPENING: Step = Step::Wait { seconds: LEAD_SECONDS };

/// Four one-off pieces, with a cart.
pub(super) fn pieces() -> Plan {
    Plan { items: vec![PlannedItem::ONE_OFF; 4], has_cart: true, ..Plan::default() }
}

/// So many mugs.
pub(super) fn mugs(stock: u32) -> Plan {
    Plan { items: vec![PlannedItem { stock, ..PlannedItem::ONE_OFF }], ..Plan::default() }
}

pub(super) fn publish(plan: Plan) -> Step {
    Step::Publish { drop: A, plan }
}

pub(super) fn manage(action: Manage) -> Step {
    Step::Manage { drop: A, action }
}

pub(super) fn visit(buyer: Person, action: Visit) -> Step {
    Step::Visit { buyer, drop: A, action }
}

pub(super) fn order(buyer: Person, sku: Sku) -> Step {
    visit(buyer, Visit::Order { sku, units: 1 })
}

pub(super) fn ann_in(drop: Label) -> Which {
    Which { buyer: Ann, drop, older: 0 }
}

pub(super) fn ann_checks_out(action: Checkout) -> Step {
    Step::Checkout { order: ann_in(A), action }
}

pub(super) fn ann_sets(sku: Sku, units: u32) -> Step {
    ann_checks_out(Checkout::SetLine { sku, units })
}

pub(super) fn ann_orders_in(drop: Label) -> Step {
    Step::Visit { buyer: Ann, drop, action: Visit::Order { sku: "mug", units: 1 } }
}

pub(super) fn ann_pays(drop: Label) -> Step {
    Step::Checkout { order: ann_in(drop), action: PAY }
}

pub(super) fn look(at: Sight) -> Step {
    Step::Look { who: Ann, drop: A, at }
}

pub(super) fn room(plan: Plan) -> Step {
    publish(Plan { turn: Turn::WaitingRoom, ..plan })
}

pub(super) fn wait_for(buyer: Person, sku: Sku) -> Step {
    visit(buyer, Visit::JoinWaitlist { sku, units: 1 })
}

pub(super) fn enter(buyer: Person, choices: &[Sku]) -> Step {
    visit(buyer, Visit::Enter { choices: choices.to_vec(), units: 1 })
}

pub(super) fn refund(what: Refund) -> Step {
    Step::AfterSale { order: ann_in(A), action: AfterSale::Refund { what, restock: false } }
}
