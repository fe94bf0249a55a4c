//! What people know because they did it themselves, and no response shows.

use std::collections::{BTreeMap, BTreeSet};

use livedrop_proto::rest::lines::OrderLine;
use livedrop_proto::rest::look::Style;
use livedrop_proto::rest::orders::OrderStatus;
use livedrop_proto::rest::sales::Sale;

use crate::actors::bank::BankPage;
use crate::bill::Terms;
use crate::changes::Changes;
use crate::codes::Codes;
use crate::loans::Loans;
use crate::people::Person;
use crate::postage::Parcels;
use crate::site::{Row, seconds_of};
use crate::steps::{Checkout, Label, Sku, Step, Subject};
use crate::view::{Good, OrderView, View};
use crate::wishes::Wishes;
use crate::workshop::Workshop;

#[derive(Debug, PartialEq)]
pub struct OwnSku {
    pub seller: Person,
    pub sku: Sku,
}

/// Orders are named by their ids.
#[derive(Default)]
pub struct Memory {
    pub drops: BTreeMap<Label, Published>,
    pub workshop: Workshop,
    /// Of products, and of the variants that they list.
    pub skus: BTreeMap<Good, OwnSku>,
    pub loans: Loans,
    pub wishes: Wishes,
    /// The terms by which each order was last billed before its payment.
    pub terms: BTreeMap<String, Terms>,
    pub parcels: Parcels,
    pub codes: Codes,
    /// The followers of each seller, and whether they share their email address.
    pub followers: BTreeMap<Person, BTreeMap<Person, bool>>,
    /// The style of each seller who has chosen one.
    pub styles: BTreeMap<Person, Style>,
    /// The text of each version of a seller's own terms, and when she wrote it.
    pub own_terms: BTreeMap<Person, BTreeMap<u64, (String, i64)>>,
    pub taken_down: Vec<Subject>,
    /// The buyers whom the operator's own site has signed in.
    pub members: BTreeSet<Person>,
    pub disabled: BTreeSet<Person>,
    /// They also count as disabled, for good.
    pub closed: BTreeSet<Person>,
    /// Those who are disabled, or were. They may have lost a place or their rank meanwhile.
    pub ever_disabled: BTreeSet<Person>,
    /// The sellers whose account the gateway has restricted.
    pub restricted: BTreeSet<Person>,
    pub is_gateway_stalled: bool,
    pub has_webhook_endpoint: bool,
    /// Oldest first.
    pub bank_pages: Vec<BankPage>,
    /// The orders that the shop has made for somebody who waited.
    pub offers: BTreeSet<String>,
    /// The orders that their buyers have tried to pay with the card that all of them have.
    pub tried_shared_card: BTreeSet<String>,
    /// What sellers have charged in their own checkouts, in cents, by order.
    pub paid_outside: BTreeMap<String, u64>,
    pub first_buyers: BTreeMap<String, Person>,
    /// When each order was to expire at first. A payment may put that off.
    pub first_deadlines: BTreeMap<String, i64>,
    /// The seconds by which outages have extended holds, by order. `first_deadlines` includes them.
    pub returned_seconds: BTreeMap<String, i64>,
    /// Oldest first.
    lapses: Vec<Lapse>,
    /// The orders on the last packing slip that was printed for an order.
    pub slips: BTreeMap<String, BTreeSet<String>>,
    /// The orders whose withdrawn units were paid back as an amount.
    pub paid_back: BTreeSet<String>,
    /// The orders that had a refund of any amount since their buyer withdrew.
    pub refunded_since_withdrawal: BTreeSet<String>,
    /// The lines that had money off, each as it was then.
    pub reduced_lines: BTreeMap<String, Vec<OrderLine>>,
    /// The product whose buyers the message after payment of a drop is for.
    pub message_products: BTreeMap<Label, String>,
    /// The orders whose address the seller or the buyer has corrected.
    pub corrected: BTreeSet<String>,
    /// Those that the seller has sent to another place, which the drop need not ship to.
    pub moved: BTreeSet<String>,
    /// What the last quote for a new address has promised the buyer, in cents.
    pub promised_refund: u64,
    /// The last row of a label file that was exported for an order.
    pub labels: BTreeMap<String, LabelRow>,
    /// Oldest first.
    pub messages: Vec<SentMessage>,
    order_numbers: BTreeMap<String, usize>,
}

/// A row of a label file, with its carrier filled in.
pub struct LabelRow {
    pub cells: Row,
    /// The orders in it, as they were when it was exported.
    pub packed: Vec<Sale>,
    /// Whether an import has recorded it for all its orders, and how often it was imported after that.
    pub is_recorded: bool,
    pub repeats: u32,
}

/// What a seller has written. Times are in seconds since 1970.
pub struct SentMessage {
    pub id: String,
    pub seller: Person,
    /// Absent if it is for the followers.
    pub drop: Option<Label>,
    pub pickup_at: Option<String>,
    /// The slot that had this time, and its orders then.
    pub slot_id: Option<String>,
    pub booked: BTreeSet<String>,
    pub subject: String,
    pub sent_at: i64,
    pub starts_at: i64,
    pub stopped_at: Option<i64>,
}

/// A hold that has ended unpaid in its second half, and that the seller has not cancelled.
struct Lapse {
    buyer: Person,
    drop: Label,
    at: i64,
    /// How long the drop's holds lasted then.
    hold_seconds: u32,
}

#[derive(Clone)]
pub struct Published {
    pub id: String,
    pub seller: Person,
    /// The main drop if this is its early access, and otherwise this drop.
    pub family: Label,
}

impl Memory {
    pub fn number_of(&mut self, order_id: &str) -> usize {
        let next = self.order_numbers.len() + 1;
        *self.order_numbers.entry(order_id.to_owned()).or_insert(next)
    }

    /// Notes what a step has led to.
    pub fn learn(&mut self, before: &View, after: &View, step: &Step, changes: &Changes) {
        self.wishes.update(before, after, step, changes);
        self.loans.follow(before, after, !self.taken_down.is_empty());
        self.ever_disabled.extend(&after.disabled);
        let new_offers = changes.offered.iter().filter(|offer| before.order(&offer.order_id).is_none());
        self.offers.extend(new_offers.map(|offer| offer.order_id.clone()));
        if matches!(step, Step::Outage { .. }) {
            self.note_returned_time(before, after);
        }
        self.note_lapses(before, after, step);
    }

    fn note_returned_time(&mut self, before: &View, after: &View) {
        for earlier in before.orders().filter(|order| order.is_held()) {
            let Some(order) = after.order(&earlier.id) else { continue };
            let mut seconds = seconds_of(order.hold_expires_at) - seconds_of(earlier.hold_expires_at);
            // Its hold is over, and what is extended is the wait for the gateway.
            if seconds_of(earlier.hold_expires_at) <= before.now {
                seconds = after.now - before.now;
            }
            if seconds > 0 {
                *self.returned_seconds.entry(order.id.clone()).or_default() += seconds;
                self.first_deadlines.entry(order.id.clone()).and_modify(|deadline| *deadline += seconds);
            }
        }
    }

    fn note_lapses(&mut self, before: &View, after: &View, step: &Step) {
        let cancelled_by_seller = match step {
            Step::Checkout { order, action: Checkout::CancelBySeller } => before.choose(*order, OrderStatus::Reserved),
            _ => None,
        };
        for drop in after.drops.values() {
            for order in &drop.orders {
                let deadline =
                    *self.first_deadlines.entry(order.id.clone()).or_insert(seconds_of(order.hold_expires_at));
                let was_held = before.order(&order.id).is_some_and(OrderView::is_held);
                let has_ended = was_held && !order.is_held() && order.status != OrderStatus::Confirmed;
                let is_in_second_half = 2 * after.now >= seconds_of(order.created_at) + deadline;
                let is_excused = self.returned_seconds.contains_key(&order.id)
                    || cancelled_by_seller.is_some_and(|other| other.id == order.id);
                if has_ended && is_in_second_half && !is_excused {
                    let hold_seconds = drop.hold_seconds.max(before.drops[&drop.label].hold_seconds);
                    self.lapses.push(Lapse { buyer: order.buyer, drop: drop.label, at: after.now, hold_seconds });
                }
            }
        }
    }

    /// Whether a buyer may be locked out of a drop: after their second lapse for as long as a hold lasts, and twice as long
    /// after each further one. The shop counts only the lapses of sold-out items.
    pub fn may_have_to_wait(&self, buyer: Person, drop: Label, now: i64) -> bool {
        let own = self.lapses.iter().filter(|lapse| lapse.buyer == buyer && lapse.drop == drop);
        own.skip(1).enumerate().any(|(doublings, lapse)| now <= lapse.at + (i64::from(lapse.hold_seconds) << doublings))
    }
}
