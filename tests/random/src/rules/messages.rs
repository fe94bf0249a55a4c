//! What a seller writes reaches the people it is for, once, and nobody else.

use std::collections::{BTreeMap, BTreeSet};

use livedrop_proto::rest::creator_messages::CreatorMessage;
use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::notifications::Notification;
use livedrop_proto::rest::orders::OrderStatus;

use super::{Expectation, Finding, Moment, Rule, pickups};
use crate::memory::SentMessage;
use crate::people::{BUYERS, Person};
use crate::steps::Subject;
use crate::view::{OrderView, View};

const REACHES_ITS_READERS: Expectation = Expectation("A message reaches those it is for once, and nobody else");
const STOPPED_IS_GONE: Expectation = Expectation("A stopped message is in no inbox, and no more emails of it go out");
const TWO_A_WEEK: Expectation = Expectation("Followers get at most two messages a week from a seller");

pub const RULES: &[Rule] = &[reaches_its_readers, stopped_is_gone, two_a_week];

/// A buyer who waits for nothing gets so many emails of a seller a day.
const DAILY_CAP: usize = 2;
/// No buyer gets more messages of a seller in a day.
const PER_BUYER_AND_DAY: usize = 6;
const WEEK_SECONDS: i64 = 7 * 86_400;

fn in_inbox(moment: &Moment, buyer: Person, message: &SentMessage) -> usize {
    let inbox: Vec<Notification> = moment.site.list(buyer, "/v1/me/notifications");
    inbox.iter().filter(|entry| entry.message.as_ref().is_some_and(|received| received.id == message.id)).count()
}

fn emails(moment: &Moment, buyer: Person, message: &SentMessage) -> usize {
    moment.mails.iter().filter(|mail| mail.to == buyer.email() && mail.subject == message.subject).count()
}

/// Those who are to get a message, as the shop is in this view.
fn readers(moment: &Moment, view: &View, message: &SentMessage) -> BTreeSet<Person> {
    if moment.memory.taken_down.contains(&Subject::Seller(message.seller)) {
        return BTreeSet::new();
    }
    let Some(label) = message.drop else {
        return moment.memory.followers.get(&message.seller).into_iter().flat_map(BTreeMap::keys).copied().collect();
    };
    let mut readers = BTreeSet::new();
    if moment.after.drops[&label].taken_down {
        return readers;
    }
    for drop in view.drops.values().filter(|drop| drop.label == label || drop.family == label) {
        let is_reader = |order: &&OrderView| match &message.pickup_at {
            Some(at) => {
                let is_there =
                    pickups::slot_of(order).is_some_and(|slot| slot.starts_at == *at && slot.id == message.slot_id);
                order.status == OrderStatus::Confirmed && (is_there || message.booked.contains(&order.id))
            }
            // A charge that came after its order had ended was never a sale.
            None if view.sale(&order.id).is_none() => false,
            None => order.status == OrderStatus::Confirmed || order.was_paid() && drop.status == DropStatus::Cancelled,
        };
        if !moment.after.drops[&drop.label].taken_down {
            readers.extend(drop.orders.iter().filter(is_reader).map(|order| order.buyer));
        }
    }
    readers
}

fn reaches_its_readers(moment: &Moment, findings: &mut Vec<Finding>) {
    let messages = &moment.memory.messages;
    for message in messages.iter().filter(|message| message.stopped_at.is_none()) {
        let has_started_now = moment.before.now < message.starts_at && message.starts_at <= moment.after.now;
        // The step can change an order before or after the message starts.
        let before = readers(moment, moment.before, message);
        let after = readers(moment, moment.after, message);
        let is_below_cap = messages.iter().filter(|other| other.seller == message.seller).count() <= DAILY_CAP;
        let is_rival = |other: &&SentMessage| {
            other.seller == message.seller
                && other.drop.is_some()
                && (message.starts_at - other.starts_at).abs() <= 86_400
        };
        let may_leave_out = message.drop.is_some() && messages.iter().filter(is_rival).count() > PER_BUYER_AND_DAY;
        for buyer in BUYERS.into_iter().filter(|buyer| !moment.memory.disabled.contains(buyer)) {
            let must = has_started_now && !may_leave_out && before.contains(&buyer) && after.contains(&buyer);
            let may = has_started_now && (before.contains(&buyer) || after.contains(&buyer));
            let emails = emails(moment, buyer, message);
            let notifications = if has_started_now { in_inbox(moment, buyer, message) } else { 0 };
            // Followers must have confirmed their address, and buyers need not.
            let needs_email = must && if message.drop.is_some() { is_below_cap } else { buyer.is_confirmed() };
            if !(usize::from(must)..=usize::from(may)).contains(&notifications)
                || !(usize::from(needs_email)..=usize::from(may)).contains(&emails)
            {
                let text =
                    format!("{buyer} gets {notifications} notifications and {emails} emails of “{}”", message.subject);
                findings.push(REACHES_ITS_READERS.broken(text).for_buyer(buyer));
            }
        }
    }
}

fn stopped_is_gone(moment: &Moment, findings: &mut Vec<Finding>) {
    for message in &moment.memory.messages {
        let Some(stopped_at) = message.stopped_at else { continue };
        let is_news =
            stopped_at >= moment.before.now || (moment.before.now..=moment.after.now).contains(&message.starts_at);
        for buyer in BUYERS.into_iter().filter(|buyer| !moment.memory.disabled.contains(buyer)) {
            if emails(moment, buyer, message) > 0 || is_news && in_inbox(moment, buyer, message) > 0 {
                findings.push(STOPPED_IS_GONE.broken(format!("{buyer} has “{}”", message.subject)).for_buyer(buyer));
            }
        }
    }
}

fn two_a_week(moment: &Moment, findings: &mut Vec<Finding>) {
    let mails = moment.mails;
    for message in moment.memory.messages.iter().filter(|message| message.drop.is_none()) {
        if !mails.iter().any(|mail| mail.subject == message.subject) {
            continue;
        }
        let is_rival = |other: &&SentMessage| {
            let is_in_week = (0..WEEK_SECONDS).contains(&(message.sent_at - other.sent_at));
            other.seller == message.seller && other.drop.is_none() && is_in_week
        };
        let has_started = |other: &&SentMessage| {
            let shown: CreatorMessage = moment.site.get(other.seller, &format!("/v1/me/messages/{}", other.id));
            shown.recipients.is_some()
        };
        let count = moment.memory.messages.iter().filter(is_rival).filter(has_started).count();
        if count > 2 {
            findings.push(TWO_A_WEEK.broken(format!("“{}” is one of {count}", message.subject)));
        }
    }
}
