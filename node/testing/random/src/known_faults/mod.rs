//! The faults that the shop is known to have. The random test passes over a finding that one of them explains.
//!
//! Each has a story that shows it. A test fails once that story no longer does, and the entry is then removed.

mod stories;

use livedrop_proto::rest::drops::DropStatus;

use crate::limits::Allowance;
use crate::people::Person;
use crate::rules::{
    Expectation, Finding, Moment, books, copies, delivery, fairness, news, pages, refunds, refusals, stock, waiting,
};
use crate::site::seconds_of;
use crate::steps::{AfterSale, Step};
use crate::view::{DropView, OrderView};
use crate::wishes::Wish;

pub struct KnownFault {
    pub behaviour: &'static str,
    breaks: &'static [Expectation],
    /// Whether a finding has the circumstances of this fault, so that it hides no other. `None` is no.
    explains: fn(&Case) -> Option<bool>,
    pub story: fn() -> Vec<Step>,
}

const UNSERVED: &[Expectation] = &[waiting::NOBODY_WAITS_IN_VAIN, waiting::NOBODY_IS_OVERTAKEN];
const DELETED_PLACE: &[Expectation] =
    &[waiting::NOBODY_WAITS_IN_VAIN, waiting::NOBODY_IS_OVERTAKEN, news::TOLD_OF_LOST_PLACE];

pub const KNOWN_FAULTS: &[KnownFault] = &[
    KnownFault {
        behaviour: "An entrant who wants several items of a cart gets only one",
        breaks: UNSERVED,
        explains: |case| Some(case.wish_without_place()?.is_entry && case.wish()?.got_pick),
        story: stories::entrant_wants_two_items,
    },
    KnownFault {
        behaviour: "An offer of fewer units than wanted ends the wait for the rest",
        breaks: UNSERVED,
        explains: |case| Some(case.wish_without_place()?.got_part),
        story: stories::units_come_back_one_by_one,
    },
    KnownFault {
        behaviour: "A limit deletes the place of a waiter, also if another choice is free",
        breaks: DELETED_PLACE,
        explains: |case| Some(case.wish_without_place()?.lost_place_at_limit),
        story: stories::first_choice_is_at_its_limit,
    },
    KnownFault {
        behaviour: "The wait after unpaid holds deletes the place of a waiter",
        breaks: DELETED_PLACE,
        explains: |case| Some(case.wish_without_place()?.lost_place && case.orders_that_gave_back()?.len() >= 2),
        story: stories::waiter_lets_two_holds_go,
    },
    KnownFault {
        behaviour: "A waiter who gave the awaited item back keeps a place that silently vanishes at their turn",
        breaks: DELETED_PLACE,
        explains: |case| Some(case.wish_without_place()?.lost_place && case.wish()?.gave_pick_back),
        story: stories::waiter_gives_the_item_back,
    },
    KnownFault {
        behaviour: "Latecomers pass entrants whose network holds its share",
        breaks: &[waiting::NOBODY_IS_OVERTAKEN],
        explains: |case| {
            let allowance = Allowance { view: case.moment.before, drop: case.drop_before()?, buyer: case.buyer()? };
            Some(case.wish()?.is_entry && allowance.may_have_full_source())
        },
        story: stories::entrants_share_a_network,
    },
    KnownFault {
        behaviour: "The page of a draw takes only one choice",
        breaks: &[waiting::CHOICES_ADD_UP],
        explains: |case| Some(case.drop()?.draw.is_some()),
        story: stories::entrant_chooses_twice_on_the_page,
    },
    KnownFault {
        behaviour: "A buyer can wait for only one item of a cart",
        breaks: &[refusals::REASON_IS_TRUE],
        explains: |case| Some(case.is_refused_with("already_waiting") && case.drop()?.queue.contains(&case.buyer()?)),
        story: stories::buyer_waits_for_two_items,
    },
    KnownFault {
        behaviour: "Putting items back locks a buyer out who then paid",
        breaks: &[refusals::REASON_IS_TRUE],
        explains: |case| {
            let orders = case.orders_that_gave_back()?;
            Some(
                case.is_refused_with("too_many_unpaid_holds")
                    && orders.len() >= 2
                    && orders.iter().any(|order| order.was_paid()),
            )
        },
        story: stories::buyer_pays_two_carts,
    },
    KnownFault {
        behaviour: "Holds that ended early, or by the seller, lock a buyer out",
        breaks: &[refusals::REASON_IS_TRUE],
        explains: |case| {
            Some(case.is_refused_with("too_many_unpaid_holds") && case.orders_that_gave_back()?.len() >= 2)
        },
        story: stories::buyer_changes_their_mind_twice,
    },
    KnownFault {
        behaviour: "Shortening the time to pay closes open carts",
        breaks: &[refusals::REASON_IS_TRUE],
        explains: |case| {
            let order = case.moment.order_before()?;
            let hold = seconds_of(&order.hold_expires_at) - seconds_of(&order.created_at);
            Some(case.is_refused_with("no_cart") && hold > i64::from(case.drop()?.hold_seconds))
        },
        story: stories::hold_is_shortened,
    },
    KnownFault {
        behaviour: "A network can always hold two orders, however large",
        breaks: &[fairness::NETWORK_HOLDS_A_SHARE],
        explains: |case| {
            Some(case.drop()?.orders_of_network(case.buyer()?).filter(|order| order.is_held()).count() <= 2)
        },
        story: stories::network_holds_two_orders,
    },
    KnownFault {
        behaviour: "Addresses in one user's subdomain count as different mailboxes",
        breaks: &[fairness::ONE_SHARE_PER_MAILBOX],
        explains: |case| Some(case.buyer()?.mailbox_owner() == Person::Kim),
        story: stories::one_person_has_two_addresses,
    },
    KnownFault {
        behaviour: "Those in a waiting room or on a waitlist are not told that the drop is over",
        breaks: &[news::TOLD_OF_LOST_PLACE],
        explains: |case| Some(case.drop()?.is_over() && !case.has_lost_its_draw()?),
        story: stories::room_is_cancelled,
    },
    KnownFault {
        behaviour: "Entrants without a confirmed address are not told that a draw is called off",
        breaks: &[news::TOLD_OF_LOST_PLACE],
        explains: |case| Some(case.has_lost_its_draw()? && !case.buyer()?.is_confirmed()),
        story: stories::draw_is_cancelled,
    },
    KnownFault {
        behaviour: "Entrants are not told that the drop is postponed",
        breaks: &[news::TOLD_OF_DELAY],
        explains: |case| Some(case.drop()?.starts_at != case.drop_before()?.starts_at),
        story: stories::room_is_postponed,
    },
    KnownFault {
        behaviour: "Those who wait are not told of a takedown",
        breaks: &[news::TOLD_OF_DELAY],
        explains: |case| Some(case.drop()?.taken_down),
        story: stories::room_is_taken_down,
    },
    KnownFault {
        behaviour: "Buyers are not told that their pickup time was replaced",
        breaks: &[news::TOLD_OF_MOVED_PICKUP],
        explains: |_| Some(true),
        story: stories::pickup_is_moved,
    },
    KnownFault {
        behaviour: "The grid marks only the newest of a buyer's reserved orders as theirs",
        breaks: &[pages::OWN_ITEM_LOOKS_OWN],
        explains: |case| Some(case.drop()?.orders_of(case.buyer()?).filter(|order| order.is_held()).count() > 1),
        story: stories::buyer_has_a_cart_and_an_offer,
    },
    KnownFault {
        behaviour: "The studio counts a waiter once for each choice",
        breaks: &[pages::WAITERS_ARE_COUNTED],
        explains: |case| Some(case.moment.memory.wishes.in_drop(case.drop()?.label).any(|wish| wish.picks.len() > 1)),
        story: stories::waiter_has_two_choices,
    },
    KnownFault {
        behaviour: "The list of pickups names no places",
        breaks: &[pages::PICKUPS_HAVE_PLACES],
        explains: |_| Some(true),
        story: stories::seller_has_two_places,
    },
    KnownFault {
        behaviour: "Running a drop again copies what is left, so that it can be offered twice",
        breaks: &[stock::UNIT_IN_ONE_PLACE],
        explains: |case| {
            let originals = case.originals_of_reruns()?;
            let repeats = |one: &&DropView| originals.iter().filter(|other| other.family == one.family).count() > 1;
            Some(originals.iter().any(|one| repeats(one) || one.family != one.label))
        },
        story: stories::drop_is_run_again_twice,
    },
    KnownFault {
        behaviour: "Cancelling a drop puts delivered units back, for its main drop or a rerun",
        breaks: &[stock::UNIT_IN_ONE_PLACE],
        explains: |case| {
            let mut cancelled = case.shelf()?.into_iter().filter(|drop| drop.status == DropStatus::Cancelled);
            Some(
                cancelled
                    .any(|drop| drop.orders.iter().any(|order| case.moment.memory.delivered.contains_key(&order.id))),
            )
        },
        story: stories::early_access_is_cancelled,
    },
    KnownFault {
        behaviour: "A duplicate loses the cutoff before its pickup",
        breaks: &[copies::COPY_KEEPS_CUTOFF],
        explains: |_| Some(true),
        story: stories::menu_is_duplicated,
    },
    KnownFault {
        behaviour: "Prices cannot be corrected once a drop has opened",
        breaks: &[refusals::PRICE_CAN_BE_CORRECTED],
        explains: |case| Some(case.is_refused_with("wrong_status")),
        story: stories::price_is_wrong,
    },
    KnownFault {
        behaviour: "The export has the amounts of an order's lines only as their sum",
        breaks: &[books::EXPORT_HAS_LINE_AMOUNTS],
        explains: |case| Some(case.order()?.lines.len() > 1),
        story: stories::cart_is_exported,
    },
    KnownFault {
        behaviour: "A withdrawal cannot be settled with money that has gone back as an amount",
        breaks: &[refunds::NOT_REFUNDED_TWICE],
        explains: |_| Some(true),
        story: stories::withdrawal_is_paid_back_as_an_amount,
    },
    KnownFault {
        behaviour: "An order ends when all its money is refunded, although units are still owed",
        breaks: &[refunds::REST_IS_STILL_OWED],
        explains: |case| Some(case.moment.after.sale(&case.order()?.id)?.refundable.amount == 0),
        story: stories::shipping_of_a_free_item_is_refunded,
    },
    KnownFault {
        behaviour: "A corrected address does not reach an order that joins the parcel at the checkout",
        breaks: &[delivery::PARCEL_HAS_ONE_ADDRESS],
        explains: |case| {
            let sale = case.moment.after.sale(&case.order()?.id)?;
            let mut parcel = sale.same_parcel.iter().chain([&sale.id]);
            Some(parcel.any(|id| case.moment.memory.corrected.contains(id)) && case.is_at_payment_in_parcel()?)
        },
        story: stories::address_is_corrected_during_a_checkout,
    },
    KnownFault {
        behaviour: "Undoing a shipment returns an order to a parcel whose address was corrected meanwhile",
        breaks: &[delivery::PARCEL_HAS_ONE_ADDRESS],
        explains: |case| Some(matches!(case.moment.step, Step::AfterSale { action: AfterSale::UndoDelivery, .. })),
        story: stories::shipment_is_undone_after_a_correction,
    },
    KnownFault {
        behaviour: "An order that joins a packed parcel is shipped with it",
        breaks: &[delivery::SHIPPED_IS_PACKED],
        explains: |case| {
            let selected = case.moment.before.sale(&case.moment.order_before()?.id)?;
            Some(selected.same_parcel.contains(&case.order()?.id))
        },
        story: stories::order_joins_a_packed_parcel,
    },
];

/// The behaviour of the first known fault that explains a finding.
pub fn explanation(finding: &Finding, moment: &Moment) -> Option<&'static str> {
    let case = Case { finding, moment };
    let mut candidates = KNOWN_FAULTS.iter().filter(|known| known.breaks.contains(&finding.expectation));
    candidates.find(|known| (known.explains)(&case) == Some(true)).map(|known| known.behaviour)
}

/// A finding and its circumstances.
struct Case<'a> {
    finding: &'a Finding,
    moment: &'a Moment<'a>,
}

impl<'a> Case<'a> {
    fn buyer(&self) -> Option<Person> {
        self.finding.buyer
    }

    fn drop(&self) -> Option<&'a DropView> {
        self.moment.after.drops.get(&self.finding.drop?)
    }

    fn drop_before(&self) -> Option<&'a DropView> {
        self.moment.before.drops.get(&self.finding.drop?)
    }

    fn order(&self) -> Option<&'a OrderView> {
        self.moment.after.order(self.finding.order_id.as_ref()?)
    }

    fn wish(&self) -> Option<&'a Wish> {
        self.moment.memory.wishes.get(self.buyer()?, self.finding.drop?)
    }

    fn wish_without_place(&self) -> Option<&'a Wish> {
        let queue = &self.drop()?.queue;
        self.wish().filter(|wish| !queue.contains(&wish.buyer))
    }

    /// Whether the drop is over, and its draw has not taken place.
    fn has_lost_its_draw(&self) -> Option<bool> {
        Some(self.drop()?.is_over() && self.drop()?.draw.is_some() && self.drop_before()?.is_undecided())
    }

    fn is_refused_with(&self, code: &str) -> bool {
        self.moment.act.refusal.as_deref() == Some(code)
    }

    fn orders_that_gave_back(&self) -> Option<Vec<&'a OrderView>> {
        let own = self.drop()?.orders_of(self.buyer()?);
        Some(own.filter(|order| self.moment.memory.gave_back.contains(&order.id)).collect())
    }

    /// The drops that sell the same units as that of the finding.
    fn shelf(&self) -> Option<Vec<&'a DropView>> {
        let shelf = self.finding.drop?;
        let drops = self.moment.after.drops.values();
        Some(drops.filter(|drop| self.moment.memory.drops[&drop.label].shelf == shelf).collect())
    }

    /// For each rerun among these, the drop that it copies.
    fn originals_of_reruns(&self) -> Option<Vec<&'a DropView>> {
        let originals = self.shelf()?.into_iter().filter_map(|drop| self.moment.memory.drops[&drop.label].rerun_of);
        Some(originals.map(|label| &self.moment.after.drops[&label]).collect())
    }

    /// Whether the step has confirmed an order of the parcel of the finding.
    fn is_at_payment_in_parcel(&self) -> Option<bool> {
        let sale = self.moment.after.sale(&self.order()?.id)?;
        Some(sale.same_parcel.iter().chain([&sale.id]).any(|id| self.moment.before.sale(id).is_none()))
    }
}
