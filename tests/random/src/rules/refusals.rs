//! Nobody is refused for a false reason.

use livedrop_proto::rest::draws::DrawStatus;
use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::orders::OrderStatus;

use super::{Expectation, Finding, Moment, Rule, codes, pickups};
use crate::limits::Allowance;
use crate::people::Person;
use crate::site::seconds_of_text;
use crate::steps::{AskedPick, Checkout, Destination, Step, Version, Visit};
use crate::view::{DropView, OrderView};

pub const REASON_IS_TRUE: Expectation = Expectation("The reason for refusing a buyer is true");

pub const RULES: &[Rule] = &[reason_is_true];

/// What a buyer asked for, in the shop as it was then.
struct Request<'a> {
    moment: &'a Moment<'a>,
    drop: &'a DropView,
    buyer: Person,
    /// The further units that the buyer would have had.
    picks: Vec<AskedPick>,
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
        let new = |buyer, drop| Request { moment, drop: &moment.before.drops[drop], buyer, picks: vec![], order };
        Some(match moment.step {
            Step::Visit { buyer, drop, action } => Request { picks: action.picks(), ..new(*buyer, drop) },
            Step::Checkout { order: which, action } => match action {
                Checkout::SetLine { sku, units } => {
                    let units = units.saturating_sub(order?.units_of(sku));
                    Request { picks: vec![AskedPick { sku, units }], ..new(which.buyer, &which.drop) }
                }
                Checkout::Choose(_)
                | Checkout::Annotate
                | Checkout::TypeCode { .. }
                | Checkout::RemoveCode
                | Checkout::Pay { .. }
                | Checkout::Cancel => new(which.buyer, &which.drop),
                Checkout::CancelBySeller => return None,
            },
            _ => return None,
        })
    }

    /// Whether the reason that a code stands for applies. A code that is missing here never does.
    fn deserves(&self, code: &str) -> bool {
        let Request { moment, drop, buyer, .. } = *self;
        let memory = moment.memory;
        let allowance = Allowance { view: moment.before, drop, buyer };
        let action = if let Step::Visit { action, .. } = moment.step { Some(action) } else { None };
        let is_entry = matches!(action, Some(Visit::Enter { .. }));
        match code {
            "sold_out" => self.picks.iter().any(|pick| {
                drop.free_units(pick.sku) < u64::from(pick.units)
                    || memory.wishes.may_keep_units(moment.before, drop, pick.sku)
            }),
            "units_available" => self.picks.iter().any(|pick| drop.free_units(pick.sku) > 0),
            "limit_reached" => self.picks.iter().any(|pick| !allowance.account_allows(pick.units)),
            "product_limit_reached" => self.picks.iter().any(|pick| !allowance.product_allows(pick.sku, pick.units)),
            "mailbox_limit_reached" => {
                let mut others = memory.wishes.earlier().filter(|wish| wish.drop == drop.label && wish.buyer != buyer);
                others.any(|wish| wish.buyer.mailbox_owner() == buyer.mailbox_owner())
                    || self.picks.iter().any(|pick| !allowance.mailbox_can_pay(pick.units))
                    || self.order.is_some() && !allowance.mailbox_can_pay(0)
            }
            "share_reached" => self.picks.iter().any(|pick| allowance.may_exceed_share(pick.units)),
            "too_many_unpaid_holds" => memory.may_have_to_wait(buyer, drop.label, moment.before.now),
            "already_waiting" => self.has_to_give_up_first(),
            "picks_changed" => matches!(action, Some(Visit::SendPicks { version: Version::Stale, .. })),
            "entrants_first" => {
                drop.has_head_start() && (memory.ever_disabled.contains(&buyer) || !moment.has_entered(buyer, drop))
            }
            "no_cart" => !drop.has_cart() || self.order.is_some_and(|order| memory.offers.contains(&order.id)),
            // A use has come free for a client that reads only the order.
            "amount_changed" if self.has_got_a_use() => true,
            // The parcel that it was to join may be gone, which the response explains.
            "amount_changed" => {
                let mut own = moment.before.family(drop).flat_map(|part| part.orders_of(buyer));
                let order = self.order.and_then(|order| moment.after.order(&order.id));
                own.any(OrderView::was_paid) && order.is_some_and(|order| order.shipping.is_some())
            }
            "shared_parcel" => {
                let mut own = moment.before.family(drop).flat_map(|part| part.orders_of(buyer));
                own.any(|other| other.status == OrderStatus::Paying && other.ships_with.is_some())
            }
            "discount_code_unknown" | "discount_code_unavailable" | "discount_code_not_applicable" => {
                self.order.is_some_and(|order| self.is_code_refused(order, code))
            }
            "email_not_verified" if self.is_free_by_code() => !buyer.is_confirmed(),
            "email_not_verified" => !buyer.is_confirmed() && (drop.protected == Some(true) || buyer.is_guest()),
            "own_checkout" => drop.checkout_url.is_some(),
            "drop_not_open" => drop.status == DropStatus::Upcoming,
            "drop_paused" => drop.status == DropStatus::Paused || drop.taken_down,
            "drop_ended" => drop.is_over(),
            "draw_only" => drop.draw.is_some() && drop.is_undecided(),
            "draw_closed" => {
                !drop.is_undecided()
                    || drop.is_over()
                    || drop.draw.as_ref().is_some_and(|draw| draw.status != DrawStatus::Open)
            }
            "item_unavailable" if self.picks.iter().any(|pick| drop.lacks_pickup_time(pick.sku, moment.before.now)) => {
                true
            }
            "taken_down" | "item_unavailable" => {
                drop.taken_down || drop.item_details.iter().any(|details| details.taken_down)
            }
            "seller_account_inactive" => memory.restricted.contains(&drop.seller),
            "not_found" => drop.taken_down || action == Some(&Visit::Leave) && !drop.queue.contains(&buyer),
            "invalid_request" => {
                let slot = drop.pickup.as_ref().and_then(|pickup| pickup.slots.last());
                let is_too_late = slot.is_some_and(|slot| seconds_of_text(&slot.ends_at) <= moment.before.now);
                let is_excluded = matches!(
                    moment.step,
                    Step::Checkout {
                        action: Checkout::Choose(Destination::State("Hawaii"))
                            | Checkout::Pay { to: Destination::State("Hawaii"), .. },
                        ..
                    }
                );
                self.order.is_some() && (is_too_late || is_excluded)
                    || action.is_some_and(|action| self.has_bad_picks(action))
            }
            "address_required" => {
                let chosen = self.order.and_then(|order| order.pickup.as_ref()?.slot.as_ref());
                chosen.is_some_and(|slot| {
                    !pickups::offers(drop, slot) || seconds_of_text(&slot.ends_at) <= moment.before.now
                })
            }
            "slot_full" => drop.pickup.as_ref().and_then(|pickup| pickup.slots.last()).is_some_and(|slot| {
                let is_offer = self.order.is_some_and(|order| memory.offers.contains(&order.id));
                pickups::is_full_for(moment.before, drop, slot, buyer)
                    && !(is_offer && pickups::are_all_full_for(moment, drop, buyer))
            }),
            "wrong_status" => {
                let has_no_entries = drop.waiting_room.is_none() && drop.draw.is_none();
                is_entry && has_no_entries
            }
            _ => false,
        }
    }

    /// Whether typing a discount code, or paying with one, deserves this refusal.
    fn is_code_refused(&self, order: &OrderView, refusal: &str) -> bool {
        let moment = self.moment;
        let known = &moment.memory.codes;
        let code = match moment.step {
            Step::Checkout { action: Checkout::TypeCode { word }, .. } => known.with_word(self.drop, word),
            _ => known.of(order),
        };
        let Some(code) = code else { return refusal == "discount_code_unknown" };

        // A client that keeps codes gets every one that exists, and pays the total that the bill has with or without it.
        !order.keeps_codes() && codes::Reasons::of(moment, moment.before, self.drop, order, code).deserve(refusal)
    }

    fn has_got_a_use(&self) -> bool {
        let Some(order) = self.order.filter(|order| !order.keeps_codes() && !order.has_applied_code()) else {
            return false;
        };
        self.moment.after.order(&order.id).is_some_and(OrderView::has_applied_code)
    }

    fn is_free_by_code(&self) -> bool {
        let order = self.order.and_then(|order| self.moment.after.order(&order.id));
        // A code that has waited applies within the refused payment, so the order does not show its effect.
        order.is_some_and(|order| {
            order.discount_code.is_some() && (order.amount.amount == 0 || !order.has_applied_code())
        })
    }

    /// A list is for one item without a cart, and cannot have an item that is taken down.
    fn has_bad_picks(&self, action: &Visit) -> bool {
        let Visit::SendPicks { picks, up_to, .. } = action else { return false };
        let drop = self.drop;
        let is_taken_down = |pick: &AskedPick| drop.details(pick.sku).is_some_and(|details| details.taken_down);
        up_to.is_some_and(|up_to| up_to > 1) && !drop.has_cart() || drop.taken_down || picks.iter().any(is_taken_down)
    }

    /// A pick that waits cannot grow. Without a cart, a buyer has one place or one offer at a time.
    fn has_to_give_up_first(&self) -> bool {
        let memory = self.moment.memory;
        let has_offer =
            self.drop.orders_of(self.buyer).any(|order| order.is_held() && memory.offers.contains(&order.id));
        let wish = memory.wishes.get_earlier(self.buyer, self.drop.label);
        let is_raised = |asked: &AskedPick| {
            wish.and_then(|wish| wish.pick(asked.sku)).is_some_and(|pick| asked.units > pick.units + pick.offered)
        };
        self.picks.iter().any(is_raised) || !self.drop.has_cart() && (has_offer || wish.is_some())
    }
}
