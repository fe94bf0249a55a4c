//! Nobody is refused for a false reason.

use livedrop_proto::rest::draws::DrawStatus;
use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::pickup::PickupSlot;

use super::{Expectation, Finding, Moment, Rule};
use crate::limits::Allowance;
use crate::people::Person;
use crate::site::seconds_of;
use crate::steps::{Checkout, Manage, Sku, Step, Visit};
use crate::view::{DropView, OrderView};

pub const REASON_IS_TRUE: Expectation = Expectation("The reason for refusing a buyer is true");
pub const PRICE_CAN_BE_CORRECTED: Expectation =
    Expectation("A seller can correct the price of an item that nobody has");

pub const RULES: &[Rule] = &[reason_is_true, price_can_be_corrected];

/// What a buyer asked for, in the shop as it was then.
struct Request<'a> {
    moment: &'a Moment<'a>,
    drop: &'a DropView,
    buyer: Person,
    skus: Vec<Sku>,
    /// The further units that the buyer would have had.
    units: u32,
    order: Option<&'a OrderView>,
}

fn reason_is_true(moment: &Moment, findings: &mut Vec<Finding>) {
    let Some(code) = &moment.act.refusal else { return };
    let Some(request) = Request::of(moment) else { return };
    if !request.deserves(code) {
        let text = format!("{} is refused with {code}", request.buyer);
        findings.push(REASON_IS_TRUE.broken_in(request.drop, text).for_buyer(request.buyer));
    }
}

impl<'a> Request<'a> {
    fn of(moment: &'a Moment) -> Option<Self> {
        let order = moment.order_before();
        let new =
            |buyer, drop| Request { moment, drop: &moment.before.drops[drop], buyer, skus: vec![], units: 0, order };
        Some(match moment.step {
            Step::Visit { buyer, drop, action } => match action {
                Visit::Order { sku, units } | Visit::JoinWaitlist { sku, units } => {
                    Request { skus: vec![sku], units: *units, ..new(*buyer, drop) }
                }
                Visit::Enter { choices, units, .. } => {
                    Request { skus: choices.clone(), units: *units, ..new(*buyer, drop) }
                }
                Visit::Press { .. } | Visit::Choose { .. } | Visit::Leave => new(*buyer, drop),
            },
            Step::Checkout { order: which, action } => match action {
                Checkout::SetLine { sku, units } => {
                    let units = units.saturating_sub(order?.units_of(sku));
                    Request { skus: vec![sku], units, ..new(which.buyer, &which.drop) }
                }
                Checkout::Choose(_) | Checkout::Pay { .. } | Checkout::Cancel => new(which.buyer, &which.drop),
                Checkout::CancelBySeller => return None,
            },
            _ => return None,
        })
    }

    /// Whether the reason that a code stands for applies. A code that is missing here never does.
    fn deserves(&self, code: &str) -> bool {
        let Request { moment, drop, buyer, units, .. } = *self;
        let memory = moment.memory;
        let allowance = Allowance { view: moment.before, drop, buyer };
        let action = if let Step::Visit { action, .. } = moment.step { Some(action) } else { None };
        let is_entry = matches!(action, Some(Visit::Enter { .. }));
        match code {
            "sold_out" => self.skus.iter().any(|sku| drop.free_units(sku) < u64::from(units)),
            "units_available" => self.skus.iter().any(|sku| drop.free_units(sku) > 0),
            "limit_reached" => !allowance.account_allows(units),
            "product_limit_reached" => self.skus.iter().any(|sku| !allowance.product_allows(sku, units)),
            "mailbox_limit_reached" => {
                let shares_mailbox = |other: &Person| *other != buyer && other.mailbox_owner() == buyer.mailbox_owner();
                !allowance.mailbox_allows(units) || drop.queue.iter().any(shares_mailbox)
            }
            "share_reached" => allowance.may_have_full_source(),
            "too_many_unpaid_holds" => {
                let unpaid = drop.orders_of(buyer).filter(|order| !order.was_paid());
                unpaid.filter(|order| memory.held_for_long.contains(&order.id)).count() >= 2
            }
            "already_waiting" => self.has_to_give_up_first(&allowance),
            "no_cart" => !drop.has_cart() || self.order.is_some_and(|order| memory.offers.contains(&order.id)),
            // The parcel that it was to join may be gone, which the response explains.
            "amount_changed" => self
                .order
                .and_then(|order| moment.after.order(&order.id))
                .is_some_and(|order| drop.orders_of(buyer).any(OrderView::was_paid) && order.shipping.is_some()),
            "email_not_verified" => !buyer.is_confirmed() && (drop.protected == Some(true) || buyer.is_guest()),
            "drop_not_open" => drop.status == DropStatus::Upcoming,
            "drop_paused" => drop.status == DropStatus::Paused || drop.taken_down,
            "drop_ended" => drop.is_over(),
            "draw_only" => drop.draw.is_some() && drop.is_undecided(),
            "draw_closed" => {
                !drop.is_undecided()
                    || drop.is_over()
                    || drop.draw.as_ref().is_some_and(|draw| draw.status != DrawStatus::Open)
            }
            "taken_down" | "item_unavailable" => {
                drop.taken_down || drop.item_details.iter().any(|details| details.taken_down)
            }
            "seller_account_inactive" => memory.restricted.contains(&drop.seller),
            "not_found" => drop.taken_down || action == Some(&Visit::Leave) && !drop.queue.contains(&buyer),
            "invalid_request" => {
                let slot = drop.pickup.as_ref().and_then(|pickup| pickup.slots.last());
                self.order.is_some() && slot.is_some_and(|slot| seconds_of(&slot.ends_at) <= moment.before.now)
            }
            "address_required" => {
                let chosen = self.order.and_then(|order| order.pickup.as_ref()?.slot.as_ref());
                let is_gone =
                    |slot: &PickupSlot| drop.pickup.as_ref().is_none_or(|pickup| !pickup.slots.contains(slot));
                chosen.is_some_and(|slot| is_gone(slot) || seconds_of(&slot.ends_at) <= moment.before.now)
            }
            "wrong_status" => {
                let has_no_entries = drop.waiting_room.is_none() && drop.draw.is_none();
                is_entry && has_no_entries
            }
            _ => false,
        }
    }

    /// A buyer waits in one place. With a cart that place takes several items, as far as the limits allow.
    fn has_to_give_up_first(&self, allowance: &Allowance) -> bool {
        let offers = &self.moment.memory.offers;
        let has_offer = self.drop.orders_of(self.buyer).any(|order| order.is_held() && offers.contains(&order.id));
        let wish = self.moment.memory.wishes.get(self.buyer, self.drop.label);
        let Some(wish) = wish.filter(|_| self.drop.queue.contains(&self.buyer)) else {
            return has_offer || self.drop.queue.contains(&self.buyer);
        };
        let wanted: u32 = wish.picks.iter().map(|pick| pick.units).sum();
        let is_further = |sku: &Sku| !wish.wants(sku) && allowance.allows(sku, wanted + self.units);
        !(self.drop.has_cart() && self.skus.iter().all(is_further))
    }
}

fn price_can_be_corrected(moment: &Moment, findings: &mut Vec<Finding>) {
    let Step::Manage { drop, action: Manage::Reprice { sku } } = moment.step else { return };
    let Some(code) = &moment.act.refusal else { return };
    let drop = &moment.before.drops[drop];
    let is_untouched = drop.item(sku).is_some_and(|item| item.stock > 0 && item.available == item.stock);
    if is_untouched && drop.is_selling() && !drop.item_details.iter().any(|details| details.taken_down) {
        findings.push(PRICE_CAN_BE_CORRECTED.broken_in(drop, format!("the new price of the {sku} gets {code}")));
    }
}
