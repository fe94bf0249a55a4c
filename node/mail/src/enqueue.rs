//! Turns events into mails and broadcasts: reads the event log from the cursor on.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::time::Duration;

use livedrop_domain::catalogue::shelf;
use livedrop_domain::machine::event_log;
use livedrop_domain::machine::event_log::EntryRecord;
use livedrop_domain::notifying::messaging::{self, AddKeys, BATCH_MAX, Enqueue, Kind, NewBroadcast, NewMail};
use livedrop_domain::notifying::notifications;
use livedrop_domain::notifying::notifications::Reason;
use livedrop_domain::people::{accounts, sellers};
use livedrop_domain::selling::{draws, drops, orders, waitlist};
use livedrop_domain::{AccountId, DAY_MS, DropId, Event, FatalError, MailId, OrderId, Timestamp, View};
use livedrop_telemetry::Meter;
use tokio::sync::Notify;
use tokio::time::Instant;

use super::worker::MailWorker;
use super::{delays, first_follower, metrics, reruns};
use livedrop_consensus::backend::{Backend, EventLogPage, read_event_log, read_state};
use livedrop_consensus::clock;
use livedrop_workers::announcements::{Leads, own_broadcast};
use livedrop_workers::reach::RelayLimits;
use livedrop_workers::{CURSOR_INTERVAL_ENTRIES, ENTRIES_PER_READ, creator_alerts, publication, push};

const POLL_INTERVAL: Duration = Duration::from_millis(100);
/// How often drops that need a reminder are searched for.
const REMINDER_INTERVAL: Duration = Duration::from_secs(10);
/// How far ahead the drops open. Later days have their own search, so that their many drops delay no waiting room.
const NEXT_DAY: Range<u64> = 0..DAY_MS;
const LATER_DAYS: Range<u64> = DAY_MS..publication::LEAD_MAX_MS;
/// Drops per search, the earliest first.
const REMINDERS_MAX: usize = 1_000;
/// A search ends between two start times, so it also takes so many drops that start with its last one.
const SAME_START_MAX: usize = 10_000;
/// The message about an offer waits at most so long for the further rounds that fill its order.
const ROUNDS_WAIT_MS: u64 = 10_000;

/// What follows from the next events.
#[derive(Debug, Default, PartialEq, Eq)]
struct MessageBatch {
    /// The commands to propose, in this order; empty when it is not worth a log entry.
    commands: Vec<Enqueue>,
    /// The cursor after these commands.
    through: u64,
    /// Whether there may be more.
    more: bool,
    /// Whether a sale has begun or resumed, or there is another new broadcast.
    has_news: bool,
    /// The orders that were offered to waiters.
    offers: Vec<OrderId>,
    /// The number of entries that were deleted from the event log before.
    missed: u64,
}

impl MailWorker {
    /// Creates mails and broadcasts as long as this node leads, and says when there may be some to send.
    pub(super) async fn enqueue_messages(&self, news: &Notify) {
        let mut interval = clock::interval(POLL_INTERVAL);
        while !self.is_prepared().await {
            interval.tick().await;
        }
        let (mut seen, mut idle_since, mut remind_at) = (0, None, Instant::now());
        let (mut searched_for_reminders, mut searched_for_shipments) = (None, None);
        let mut searched_later_days = None;
        loop {
            interval.tick().await;
            if remind_at <= Instant::now() {
                searched_for_reminders = self.enqueue_reminders(NEXT_DAY, searched_for_reminders).await;
                searched_later_days = self.enqueue_reminders(LATER_DAYS, searched_later_days).await;
                searched_for_shipments = self.enqueue_due_shipments(searched_for_shipments).await;
                remind_at = Instant::now() + REMINDER_INTERVAL;
            }
            let applied = self.backend.applied();
            if idle_since == Some(applied) {
                continue;
            }
            match collect_messages(self, seen) {
                Ok(batch) => {
                    let mails = batch.commands.iter().flat_map(|command| &command.mails);
                    let changed: Vec<AccountId> =
                        mails.filter(|mail| mail.kind == Kind::SignInChanged).map(|mail| mail.account_id).collect();
                    if !self.enqueue(batch.commands).await {
                        continue;
                    }
                    // Only now: until the mails are accepted, the same events are read again and again.
                    for account in changed {
                        self.count_mail(account, Kind::SignInChanged);
                    }
                    if let Some(sender) = self.push.get().filter(|_| !batch.offers.is_empty()) {
                        tokio::spawn(
                            push::send_offers(self.backend.clone(), sender.clone(), batch.offers).metered_as_caller(),
                        );
                    }
                    if batch.has_news {
                        news.notify_one();
                    }
                    metrics::count_missed(batch.missed);
                    seen = batch.through;
                    idle_since = (!batch.more).then_some(applied);
                    if batch.more {
                        interval.reset_immediately();
                    }
                }
                Err(fault) => tracing::error!(%fault, "events could not be read for emails"),
            }
        }
    }

    /// Whether the cluster has its keys, which the first leader creates.
    async fn is_prepared(&self) -> bool {
        match read_state(&*self.backend, messaging::keys) {
            Ok(seen) if seen.value.is_some() => true,
            Ok(_) => self.propose(AddKeys(push::generate_keys())).await.is_some(),
            Err(fault) => {
                tracing::error!(%fault, "the keys of messages could not be read");
                false
            }
        }
    }

    /// Proposes commands in their order. Returns `false` if one was not accepted, as when another leader was faster.
    async fn enqueue(&self, commands: Vec<Enqueue>) -> bool {
        for mut command in commands {
            for new in &mut command.broadcasts {
                // Another task stops the node when the state cannot be read.
                new.starts_after = first_follower::choose(&*self.backend, new).await.unwrap_or_default();
            }
            if !self.queue_for_open_orders(&command).await || self.propose(command).await.is_none() {
                return false;
            }
        }
        true
    }

    /// Searches the drops that are older than `before`, and returns where to continue next time.
    async fn enqueue_due_shipments(&self, before: Option<DropId>) -> Option<DropId> {
        let now = self.backend.now();
        let read = |view: &dyn View| Ok((messaging::cursor(view)?, creator_alerts::due_shipments(view, before, now)?));
        match read_state(&*self.backend, read).map(|seen| seen.value) {
            Ok((Some(cursor), (broadcasts, next))) if !broadcasts.is_empty() => {
                let command = Enqueue { from: Some(cursor), through: cursor, mails: vec![], broadcasts };
                if self.enqueue(vec![command]).await { next } else { before }
            }
            Ok((_, (_, next))) => next,
            Err(fault) => {
                tracing::error!(%fault, "drops could not be read for due shipments");
                None
            }
        }
    }

    /// Searches the drops that start after `after`, and returns where to continue next time.
    async fn enqueue_reminders(&self, ahead_ms: Range<u64>, after: Option<Timestamp>) -> Option<Timestamp> {
        let now = self.backend.now();
        let relay = self.mailer.as_ref().map(|mailer| mailer.limits());
        let read = |view: &dyn View| {
            Ok((messaging::cursor(view)?, due_reminders(view, &self.leads, &ahead_ms, after, now, relay)?))
        };
        match read_state(&*self.backend, read).map(|seen| seen.value) {
            Ok((Some(cursor), (broadcasts, next))) if !broadcasts.is_empty() => {
                let command = Enqueue { from: Some(cursor), through: cursor, mails: vec![], broadcasts };
                // Otherwise they are found again.
                self.enqueue(vec![command]).await;
                next
            }
            Ok((_, (_, next))) => next,
            Err(fault) => {
                tracing::error!(%fault, "drops could not be read for reminders");
                None
            }
        }
    }
}

/// Reads the events after `seen`, which is at or after the committed cursor.
fn collect_messages(worker: &MailWorker, seen: u64) -> Result<MessageBatch, FatalError> {
    let (backend, by_mail) = (&*worker.backend, worker.mailer.is_some());
    let Some(from) = read_state(backend, messaging::cursor)?.value else {
        // People are not written to about what happened before the cluster could do it.
        let through = read_state(backend, event_log::meta)?.value.index;
        let first = Enqueue { from: None, through, mails: vec![], broadcasts: vec![] };
        return Ok(MessageBatch { commands: vec![first], through, ..MessageBatch::default() });
    };
    let start = seen.max(from);
    let EventLogPage { floor, mut records, .. } = read_event_log(backend, start, ENTRIES_PER_READ)?.value;
    records.truncate(settled_entries(backend, &records)?);
    let (mut mails, mut broadcasts, mut sells_again) = (Vec::<NewMail>::new(), Vec::new(), false);
    let mut sold = BTreeMap::new();
    let mut offers = Vec::new();
    for (index, entry) in &records {
        let mut offered = BTreeSet::new();
        for (ordinal, event) in (0..).zip(&entry.events) {
            if let Some((drop_id, creator_id, kind)) = broadcast_of(event)
                && !read_state(backend, |view| is_empty_opening(view, drop_id, kind))?.value
            {
                let new = NewBroadcast { drop_id, creator_id, kind, by_mail, starts_after: None };
                // The result of a draw is an event for each entrant, but one broadcast.
                if broadcasts.last() != Some(&new) {
                    broadcasts.push(new);
                }
            }
            if let Event::Orders(orders::Event::Confirmed(order)) = event {
                sold.entry(order.drop_id).or_insert(entry.at);
            }
            if let Event::Drops(drops::Event::Delayed { drop_id, .. }) = event
                && by_mail
            {
                mails.extend(delays::mails(backend, *drop_id, entry.at, (*index, ordinal))?);
            }
            if let Event::Drops(drops::Event::Scheduled { drop_id, .. } | drops::Event::Live { drop_id, .. }) = event
                && by_mail
            {
                mails.extend(reruns::mails(backend, *drop_id, entry.at)?);
            }
            if let Event::Waitlist(waitlist::Event::Offered { order_id, turn, .. }) = event {
                // The message names all items of the order, so further turns need none of their own.
                if turn.is_some_and(|turn| !turn.is_news) || !offered.insert(*order_id) {
                    continue;
                }
                offers.push(*order_id);
            }
            if by_mail {
                mails.extend(update_of(event, MailId::of_event(entry.at, (*index, ordinal))));
            }
            sells_again |= matches!(event, Event::Drops(drops::Event::Restocked { .. }));
            let Some((kind, account_id, order_id)) = mail_of(event).filter(|_| by_mail) else { continue };
            let is_needless = match kind {
                Kind::VerifyEmail => read_state(backend, |view| accounts::is_email_verified(view, account_id))?.value,
                Kind::SignInChanged => {
                    let is_same = |new: &&NewMail| new.kind == kind && new.account_id == account_id;
                    mails.iter().filter(is_same).count() >= worker.changes_left(account_id)
                }
                _ => false,
            };
            if !is_needless {
                let (id, subject) = (MailId::of_event(entry.at, (*index, ordinal)), subject_of(event));
                mails.push(NewMail { id, kind, account_id, order_id, subject, reason: None });
            }
        }
    }
    let through = records.last().map_or(start, |(index, _)| *index);
    // The end of a pause is announced like an opening.
    let has_news = sells_again || !broadcasts.is_empty();
    let now = backend.now();
    if !broadcasts.is_empty() {
        broadcasts = read_state(backend, |view| worker.leads.combine(view, broadcasts, now))?.value;
    }
    if !sold.is_empty() {
        broadcasts.extend(read_state(backend, |view| creator_alerts::after_sales(view, &sold, now))?.value);
    }
    Ok(MessageBatch {
        commands: commands(from, through, mails, broadcasts),
        through,
        more: records.len() == ENTRIES_PER_READ,
        has_news,
        offers,
        missed: floor.saturating_sub(start + 1),
    })
}

/// The number of entries before the first with an offer whose order may still grow, because its drop is serving rounds.
fn settled_entries(backend: &dyn Backend, records: &[(u64, EntryRecord)]) -> Result<usize, FatalError> {
    let now = backend.now();
    let mut settled = BTreeSet::new();
    for (count, (_, entry)) in records.iter().enumerate() {
        for event in &entry.events {
            let Event::Waitlist(waitlist::Event::Offered { drop_id, turn: Some(_), .. }) = event else { continue };
            if now.since_ms(entry.at) < ROUNDS_WAIT_MS
                && settled.insert(*drop_id)
                && read_state(backend, |view| is_filling_carts(view, *drop_id))?.value
            {
                return Ok(count);
            }
        }
    }
    Ok(records.len())
}

fn is_filling_carts(view: &dyn View, id: DropId) -> Result<bool, FatalError> {
    let drop = drops::get(view, id)?.filter(|drop| drop.has_cart());
    drop.map_or(Ok(false), |drop| waitlist::is_offering(view, &drop))
}

/// The mail to a buyer whose place, hold or pickup has ended or moved with this event.
fn update_of(event: &Event, id: MailId) -> Option<NewMail> {
    let update = |reason, drop_id, account_id, order_id| NewMail {
        id,
        kind: Kind::Update,
        account_id,
        order_id,
        subject: Some(sellers::Subject::Drop(drop_id)),
        reason: Some(reason),
    };
    match event {
        Event::Notifications(notifications::Event::ForBuyer { reason, drop_id, account_id, order_id }) => {
            Some(update(*reason, *drop_id, *account_id, *order_id))
        }
        Event::Orders(orders::Event::Expired(order)) => {
            Some(update(Reason::HoldExpired, order.drop_id, order.buyer_id, Some(order.order_id)))
        }
        _ => None,
    }
}

/// Splits messages into commands of moderate size. Only the last one moves the cursor: if it fails, the others are
/// proposed again, which is idempotent for mails. A broadcast about a draw would begin anew, so all broadcasts are in the
/// last command if they fit.
fn commands(from: u64, through: u64, mut mails: Vec<NewMail>, mut broadcasts: Vec<NewBroadcast>) -> Vec<Enqueue> {
    let mut commands = Vec::new();
    while mails.len() > BATCH_MAX || broadcasts.len() > BATCH_MAX {
        let broadcasts_now = if broadcasts.len() > BATCH_MAX { BATCH_MAX } else { 0 };
        let later = (mails.split_off(mails.len().min(BATCH_MAX)), broadcasts.split_off(broadcasts_now));
        commands.push(Enqueue { from: Some(from), through: from, mails, broadcasts });
        (mails, broadcasts) = later;
    }
    if !mails.is_empty() || !broadcasts.is_empty() || through >= from + CURSOR_INTERVAL_ENTRIES {
        commands.push(Enqueue { from: Some(from), through, mails, broadcasts });
    }
    commands
}

/// The mail that follows from an event: its kind, its recipient, and the order that it is about.
fn mail_of(event: &Event) -> Option<(Kind, AccountId, Option<OrderId>)> {
    use orders::Event as Order;
    let (kind, order) = match event {
        Event::Accounts(accounts::Event::Registered { account_id, .. }) => {
            return Some((Kind::VerifyEmail, *account_id, None));
        }
        Event::Accounts(accounts::Event::EmailChanged { account_id }) => {
            return Some((Kind::EmailChanged, *account_id, None));
        }
        Event::Accounts(accounts::Event::SignInChanged { account_id }) => {
            return Some((Kind::SignInChanged, *account_id, None));
        }
        Event::Payments(livedrop_domain::books::payments::Event::AccountProblem { creator_id }) => {
            return Some((Kind::PaymentAccount, *creator_id, None));
        }
        Event::Payments(
            livedrop_domain::books::payments::Event::RefundUndeliverable { order_id, creator_id }
            | livedrop_domain::books::payments::Event::RefundCancelled { order_id, creator_id }
            | livedrop_domain::books::payments::Event::RefundOverdue { order_id, creator_id },
        ) => {
            return Some((Kind::PaymentAccount, *creator_id, Some(*order_id)));
        }
        Event::Payments(livedrop_domain::books::payments::Event::DisputeChanged { order_id, creator_id }) => {
            return Some((Kind::Dispute, *creator_id, Some(*order_id)));
        }
        Event::Payments(livedrop_domain::books::payments::Event::LateChargeRefunded { order_id, buyer_id }) => {
            return Some((Kind::LateRefund, *buyer_id, Some(*order_id)));
        }
        Event::Payments(
            livedrop_domain::books::payments::Event::RefundPending { order_id, buyer_id }
            | livedrop_domain::books::payments::Event::RefundRevoked { order_id, buyer_id },
        ) => {
            return Some((Kind::Refunded, *buyer_id, Some(*order_id)));
        }
        Event::Payments(livedrop_domain::books::payments::Event::PaidOut { creator_id }) => {
            return Some((Kind::Payout, *creator_id, None));
        }
        Event::Waitlist(waitlist::Event::Offered { account_id, order_id, .. }) => {
            return Some((Kind::WaitlistOffer, *account_id, Some(*order_id)));
        }
        Event::Sellers(sellers::Event::TakenDown { creator_id, .. }) => {
            return Some((Kind::Takedown, *creator_id, None));
        }
        Event::Sellers(sellers::Event::Restored { creator_id, .. }) => {
            return Some((Kind::Restored, *creator_id, None));
        }
        Event::Notifications(notifications::Event::ForCreator { kind, creator_id, .. }) => {
            let kind = Kind::ALL.into_iter().find(|mail| mail.creator_notification() == Some(*kind))?;
            return Some((kind, *creator_id, None));
        }
        Event::Sellers(sellers::Event::Decided { account_id }) => {
            return Some((Kind::SellerDecision, *account_id, None));
        }
        Event::Orders(Order::Confirmed(order)) => (Kind::Receipt, order),
        Event::Orders(Order::Shipped(order)) => (Kind::Shipped, order),
        Event::Orders(Order::ShipmentCorrected(order) | Order::ShipmentUndone(order)) => (Kind::ShipmentChanged, order),
        Event::Orders(Order::Swapped(order)) => (Kind::Swapped, order),
        Event::Orders(Order::AddressCorrected(order)) => (Kind::AddressCorrected, order),
        Event::Orders(Order::Refunded(order) | Order::PartiallyRefunded { order, .. }) => (Kind::Refunded, order),
        _ => return None,
    };
    Some((kind, order.buyer_id, Some(order.order_id)))
}

fn subject_of(event: &Event) -> Option<sellers::Subject> {
    match event {
        Event::Sellers(sellers::Event::TakenDown { subject, .. } | sellers::Event::Restored { subject, .. }) => {
            Some(*subject)
        }
        Event::Notifications(notifications::Event::ForCreator { drop_id, .. }) => {
            Some(sellers::Subject::Drop(*drop_id))
        }
        _ => None,
    }
}

/// A drop opens without units if all that it awaited was sold elsewhere first. That is no news for followers.
fn is_empty_opening(view: &dyn View, drop_id: DropId, kind: Kind) -> Result<bool, FatalError> {
    if kind != Kind::Opening {
        return Ok(false);
    }
    drops::get(view, drop_id)?.map_or(Ok(false), |drop| drops::has_no_units(view, &drop))
}

/// The broadcast that follows from an event: its drop, the creator, and its kind.
fn broadcast_of(event: &Event) -> Option<(DropId, AccountId, Kind)> {
    use drops::Event as Drop;
    let (drop_id, creator_id, kind) = match event {
        Event::Drops(Drop::Live { drop_id, creator_id }) => (drop_id, creator_id, Kind::Opening),
        Event::Drops(Drop::Scheduled { drop_id, creator_id, .. }) => (drop_id, creator_id, Kind::Published),
        Event::Drops(Drop::Edited { drop_id, creator_id, starts_at, draw_at, .. })
            if starts_at.or(*draw_at).is_some() =>
        {
            (drop_id, creator_id, Kind::Correction)
        }
        Event::Notifications(notifications::Event::AllSold { drop_id, creator_id }) => {
            (drop_id, creator_id, Kind::SoldOut)
        }
        Event::Notifications(notifications::Event::MessageStarted { message_id, creator_id }) => {
            return Some((message_id.broadcast(), *creator_id, Kind::Message));
        }
        Event::Draws(draws::Event::Closed { drop_id, creator_id, .. })
        | Event::Waitlist(waitlist::Event::NotDrawn { drop_id, creator_id, .. }) => (drop_id, creator_id, Kind::Draw),
        _ => return None,
    };
    Some((*drop_id, *creator_id, kind))
}

/// Reminders of drops that open so far ahead and are due for one, and of waiting rooms that have opened. People are
/// reminded again of a drop that was moved to another day. Also returns the start after which the next search goes on, so
/// that the many drops of one creator hide no others.
fn due_reminders(
    view: &dyn View,
    leads: &Leads,
    ahead_ms: &Range<u64>,
    after: Option<Timestamp>,
    now: Timestamp,
    relay: Option<RelayLimits>,
) -> Result<(Vec<NewBroadcast>, Option<Timestamp>), FatalError> {
    let after = after.unwrap_or_default().max(now.after_ms(ahead_ms.start));
    let until = now.after_ms(ahead_ms.end);
    let mut starting = drops::starting(view, after.min(until), until, REMINDERS_MAX)?;
    let next = starting.get(REMINDERS_MAX - 1).map(|last| last.starts_at);
    if let Some(last) = next {
        starting.retain(|drop| drop.starts_at < last);
        starting.extend(drops::starting(view, Timestamp(last.0 - 1), last, SAME_START_MAX)?);
    }
    let mut reminders = Vec::new();
    for drop in starting {
        if own_broadcast(view, &drop, Kind::Reminder, now)?.is_some() {
            leads.remember(&drop, Kind::Reminder);
            continue;
        }
        let lead_ms = relay.map_or(Ok(DAY_MS), |relay| relay.reminder_lead_ms(view, drop.creator_id))?;
        if !publication::is_reminder_due(view, &drop, lead_ms, now)? || !shelf::may_have_units(view, &drop)? {
            continue;
        }
        // Without this, the drop of a disabled creator would cause a command at every search.
        let is_active = accounts::get(view, drop.creator_id)?.is_some_and(|creator| creator.disabled_at.is_none());
        if is_active && drop.takedown.is_none() {
            let (drop_id, creator_id) = (drop.id, drop.creator_id);
            reminders.push(NewBroadcast {
                drop_id,
                creator_id,
                kind: Kind::Reminder,
                by_mail: relay.is_some(),
                starts_after: None,
            });
        }
    }
    let mut reminders = leads.combine(view, reminders, now)?;
    reminders.truncate(BATCH_MAX);
    Ok((reminders, next))
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use livedrop_domain::people::accounts::{AddPasskey, Role};
    use livedrop_domain::selling::drops::{Edit, Schedule};
    use livedrop_domain::selling::orders::OrderSummary;
    use livedrop_fakes::{CREATOR, FakeBackend};

    use super::super::Mailer;
    use super::*;
    use livedrop_blob_store::address_keys::AddressKeys;

    /// The new cursor and the number of mails of each command.
    fn sizes(mails: u32, through: u64) -> Vec<(u64, usize)> {
        let mail = |n: u32| NewMail {
            id: MailId::from_u128(n.into()),
            kind: Kind::Receipt,
            account_id: CREATOR,
            order_id: None,
            subject: None,
            reason: None,
        };
        let commands = commands(7, through, (0..mails).map(mail).collect(), vec![]);
        commands.into_iter().map(|command| (command.through, command.mails.len())).collect()
    }

    #[test]
    fn only_the_last_command_moves_the_cursor() {
        assert_eq!(sizes(501, 9), [(7, 250), (7, 250), (9, 1)]);
        assert_eq!(sizes(250, 9), [(9, 250)]);
        assert_eq!(sizes(0, 6 + CURSOR_INTERVAL_ENTRIES), []);
        assert_eq!(sizes(0, 7 + CURSOR_INTERVAL_ENTRIES), [(7 + CURSOR_INTERVAL_ENTRIES, 0)]);
    }

    #[test]
    fn broadcasts_come_with_the_cursor() {
        let (drop_id, kind) = (DropId::from_u128(1), Kind::Draw);
        let mail = NewMail {
            id: MailId::from_u128(1),
            kind: Kind::Receipt,
            account_id: CREATOR,
            order_id: None,
            subject: None,
            reason: None,
        };
        let closed = NewBroadcast { drop_id, creator_id: CREATOR, kind, by_mail: true, starts_after: None };
        let sizes = |mails: usize, broadcasts: usize| -> Vec<(u64, usize)> {
            let commands = commands(7, 9, vec![mail.clone(); mails], vec![closed.clone(); broadcasts]);
            commands.into_iter().map(|command| (command.through, command.broadcasts.len())).collect()
        };
        assert_eq!(sizes(BATCH_MAX + 1, 1), [(7, 0), (9, 1)]);
        assert_eq!(sizes(0, BATCH_MAX + 1), [(7, BATCH_MAX), (9, 1)]);
    }

    #[test]
    fn a_purchase_causes_no_mail_before_it_is_paid() {
        let (order_id, drop_id, buyer_id) = (OrderId::from_u128(1), DropId::from_u128(2), AccountId::from_u128(3));
        let order = OrderSummary { order_id, drop_id, buyer_id, quantity: 1 };
        let mail = |event: orders::Event| mail_of(&event.into()).map(|(kind, ..)| kind);
        assert_eq!(mail(orders::Event::Reserved(order.clone())), None);
        assert_eq!(mail(orders::Event::Paying(order.clone())), None);
        assert_eq!(mail(orders::Event::Confirmed(order)), Some(Kind::Receipt));
        let registered = accounts::Event::Registered { account_id: buyer_id, role: Role::Buyer };
        assert_eq!(mail_of(&registered.into()), Some((Kind::VerifyEmail, buyer_id, None)));
        let changed = accounts::Event::EmailChanged { account_id: buyer_id };
        assert_eq!(mail_of(&changed.into()), Some((Kind::EmailChanged, buyer_id, None)));
        let changed = accounts::Event::SignInChanged { account_id: buyer_id };
        assert_eq!(mail_of(&changed.into()), Some((Kind::SignInChanged, buyer_id, None)));
    }

    #[test]
    fn a_change_of_how_one_signs_in_is_not_lost_while_no_command_is_accepted() {
        let now = Timestamp(1_800_000_000_000);
        let backend = Arc::new(FakeBackend::at(now));
        backend.add_product();
        let worker = MailWorker::new(backend.clone(), Some(Mailer::unused()), AddressKeys::in_memory(), 1);
        let first = collect_messages(&worker, 0).unwrap().commands.remove(0);
        backend.execute(first);
        let (id, public_key, name) = (vec![1], vec![1], "Phone".to_owned());
        let passkey = AddPasskey { account_id: CREATOR, id, public_key, name, sign_count: 0, challenged_at: now };
        backend.execute(accounts::Command::AddPasskey(passkey));
        for look in 0..20 {
            let commands = collect_messages(&worker, 0).unwrap().commands;
            let kinds: Vec<Kind> = commands.iter().flat_map(|command| &command.mails).map(|mail| mail.kind).collect();
            assert_eq!(kinds, [Kind::SignInChanged], "look {look}");
        }
    }

    fn due(backend: &FakeBackend, after: Option<Timestamp>, now: Timestamp) -> (Vec<NewBroadcast>, Option<Timestamp>) {
        read_state(backend, |view| due_reminders(view, &Leads::default(), &NEXT_DAY, after, now, None)).unwrap().value
    }

    #[test]
    fn many_drops_with_one_start_have_one_reminder_and_hide_no_later_drop() {
        let now = Timestamp(1_800_000_000_000);
        let backend = FakeBackend::at(now);
        backend.add_product();
        let (start, later) = (now.after_ms(2 * DAY_MS), REMINDERS_MAX as u128 + 10);
        for id in 1..=later {
            let starts_at = Some(if id == later { start.after_ms(3_600_000) } else { start });
            backend.execute(drops::Command::Schedule(Schedule { starts_at, ..livedrop_fakes::drop(id) }));
        }
        let now = now.after_ms(DAY_MS + DAY_MS / 2);
        let (broadcasts, next) = due(&backend, None, now);
        assert_eq!((broadcasts.len(), next), (1, Some(start)));
        backend.advance(DAY_MS + DAY_MS / 2);
        backend.execute(Enqueue { from: None, through: 9, mails: vec![], broadcasts });
        assert_eq!(due(&backend, None, now).0, [], "also under a new leader");
        let (broadcasts, next) = due(&backend, next, now);
        assert_eq!((broadcasts[0].drop_id, next), (DropId::from_u128(later), None));
    }

    #[test]
    fn a_waiting_room_has_a_reminder_a_day_ahead_or_when_it_opens() {
        let now = Timestamp(1_800_000_000_000);
        let backend = FakeBackend::at(now);
        backend.add_product();
        let (minutes, later) = (|count: u64| count * 60_000, 3 * DAY_MS);
        for (id, start_ms) in [(1, minutes(5)), (2, later)] {
            backend.execute(livedrop_fakes::draws::room(id, now.after_ms(start_ms)));
        }
        let reminded = |after_ms| -> Vec<DropId> {
            due(&backend, None, now.after_ms(after_ms)).0.into_iter().map(|reminder| reminder.drop_id).collect()
        };
        assert_eq!(reminded(0), [DropId::from_u128(1)], "at its opening it would be too late");
        assert_eq!(reminded(later - DAY_MS - 1), []);
        assert_eq!(reminded(later - DAY_MS + 1), [DropId::from_u128(2)]);
        assert_eq!(reminded(later - minutes(30)), [DropId::from_u128(2)]);
    }

    #[test]
    fn a_drop_that_was_scheduled_early_has_a_reminder_on_the_day_before() {
        let now = Timestamp(1_800_000_000_000);
        let backend = FakeBackend::at(now);
        backend.add_product();
        for (id, days) in [(1, 1), (2, 3)] {
            let starts_at = Some(now.after_ms(days * DAY_MS));
            backend.execute(drops::Command::Schedule(Schedule { starts_at, ..livedrop_fakes::drop(id) }));
        }
        let reminded = |after_ms| -> Vec<DropId> {
            due(&backend, None, now.after_ms(after_ms)).0.into_iter().map(|reminder| reminder.drop_id).collect()
        };
        assert_eq!(reminded(0), [], "one opens within a day, but that is no news");
        assert_eq!(reminded(2 * DAY_MS - 1), []);
        assert_eq!(reminded(2 * DAY_MS), [DropId::from_u128(2)]);
        backend.advance(2 * DAY_MS);
        let broadcasts = due(&backend, None, now.after_ms(2 * DAY_MS)).0;
        backend.execute(Enqueue { from: None, through: 9, mails: vec![], broadcasts });
        assert_eq!(reminded(2 * DAY_MS), [], "once is enough");

        // It is moved by a week.
        backend.execute(drops::Command::Edit(Edit {
            drop_id: DropId::from_u128(2),
            creator_id: CREATOR,
            starts_at: Some(now.after_ms(10 * DAY_MS)),
            ends_at: None,
            items: None,
            per_customer_limit: None,
            hold_ms: None,
            low_stock_threshold: None,
            expected_version: None,
            time_zone: None,
            terms: None,
            options: Default::default(),
            seller_terms: None,
            changes: None,
            draw: None,
            shelf: None,
        }));
        assert_eq!(reminded(9 * DAY_MS - 1), []);
        assert_eq!(reminded(9 * DAY_MS), [DropId::from_u128(2)], "on the day before the new start");
    }
}
