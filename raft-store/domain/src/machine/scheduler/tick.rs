use super::{
    SweepProgress, Tick, TickReport, backfill, claims_retention, confirmed_time, creator_indexes, crowds, forget,
    jumps, pickup_reminders, release, sweep_progress, sweep_progress_key,
};
use crate::books::payments;
use crate::catalogue::{products, shelf};
use crate::checking::fault_injection::{self, Bug};
use crate::foundation::budget::Meter;
use crate::foundation::transaction::Tx;
use crate::machine::event_log::{self, Retention};
use crate::machine::idempotency;
use crate::notifying::{creator_messages, messaging, notifications, webhooks};
use crate::operating::audit;
use crate::people::{accounts, reports, sellers};
use crate::selling::{claims, draws, drops, orders, outages, sales, waitlist, withdrawals};
use crate::{Entry, FatalError, Feature, MailId, OrderId, SessionId, Timestamp};

/// Each task first gets this fraction of the remaining budget.
const SHARES: usize = 8;
/// The number of drops whose waitlists are processed in turn.
const WAITLISTS_AT_ONCE: usize = 16;
/// The number of disabled accounts whose units are released in turn.
const ACCOUNTS_AT_ONCE: usize = 16;
/// The maximum number of entrants of draws and recipients of announcements in one tick: purchases wait for it, some milliseconds.
const ENTRANTS_PER_TICK: usize = 250;

type Task = fn(&mut Sweep, &Tick) -> Result<(), FatalError>;

/// All tasks, the most time-critical first.
const TASKS: [Task; 20] = [
    |sweep, _| sweep.drops(),
    |sweep, _| sweep.takedowns(),
    |sweep, _| sweep.waitlists().and_then(|()| sweep.reviews()).and_then(|()| sweep.paid_shares()),
    |sweep, _| sweep.crowds(),
    |sweep, _| sweep.holds(),
    |sweep, _| sweep.cancelled_drops(),
    |sweep, _| sweep.disabled_accounts(),
    |sweep, _| sweep.idempotency_keys(),
    |sweep, _| sweep.webhook_cleanups(),
    |sweep, _| sweep.expired_deliveries(),
    |sweep, _| sweep.sessions().and_then(|()| sweep.signing_keys()),
    |sweep, _| sweep.expired_notifications().and_then(|()| sweep.pickup_reminders()),
    |sweep, _| sweep.expired_mails(),
    |sweep, _| sweep.expired_notices().and_then(|()| sweep.provisional_drafts()),
    |sweep, _| sweep.guests().and_then(|()| sweep.accounts()),
    |sweep, _| sweep.changed_buyers().and_then(|()| sweep.renamed_drops()).and_then(|()| sweep.seller_changes()),
    |sweep, _| sweep.claims(),
    |sweep, tick| sweep.audit(tick.audit_retention_ms),
    |sweep, tick| sweep.event_log(tick.event_log_retention()),
    |sweep, tick| if tick.backfill == Some(true) { sweep.backfill(tick) } else { Ok(()) },
];

/// Does a bounded amount of due work. Each task first gets a share of the budget, so that none starves, and then the
/// rest of the budget is spent in order. Never rejected.
pub(crate) fn tick(tx: &mut Tx, entry: &Entry, command: &Tick) -> Result<TickReport, FatalError> {
    if let (Some(true), Some(clock)) = (command.follows_confirmation, command.clock) {
        confirmed_time::follow(tx, entry, clock)?;
        return Ok(TickReport { done: 1, more: false });
    }
    let before = sweep_progress(tx)?;
    let (budget, entrants) = (command.budget as usize, ENTRANTS_PER_TICK);
    let deleting = match command.clock {
        Some(clock) if Feature::ClockJumps.is_active(tx)? => {
            jumps::record(tx, clock)?;
            jumps::deletion_time(tx, clock.now)?.min(entry.now)
        }
        _ => entry.now,
    };
    let meter = Meter::start(tx);
    let mut sweep = Sweep { tx, entry, deleting, budget, reserve: 0, meter, entrants, progress: before };
    for work in TASKS {
        let share = sweep.budget.div_ceil(SHARES);
        sweep.reserve = sweep.budget - share;
        sweep.budget = share;
        work(&mut sweep, command)?;
        sweep.budget += std::mem::take(&mut sweep.reserve);
    }
    for work in TASKS {
        work(&mut sweep, command)?;
    }
    let Sweep { budget: left, progress, .. } = sweep;
    if progress != before {
        tx.put(sweep_progress_key(), &progress);
    }
    Ok(TickReport { done: command.budget - left as u32, more: left == 0 })
}

struct Sweep<'s, 't> {
    tx: &'s mut Tx<'t>,
    entry: &'s Entry,
    /// The time for deleting what a wrong clock must not destroy. It can be before the progress.
    deleting: Timestamp,
    /// The remaining budget of the current task.
    budget: usize,
    /// The remaining budget of the other tasks.
    reserve: usize,
    /// Measures the work that is not paid for yet.
    meter: Meter,
    /// How many entrants of draws and recipients of announcements may still be processed.
    entrants: usize,
    progress: SweepProgress,
}

impl Sweep<'_, '_> {
    fn deleting_entry(&self) -> Entry {
        Entry { now: self.deleting, ..*self.entry }
    }

    fn drops(&mut self) -> Result<(), FatalError> {
        let restored = drops::finish_restore(self.tx, self.entry, self.budget)?;
        self.spend(restored);
        for id in drops::due(self.tx, self.entry.now, self.budget)? {
            if self.budget == 0 {
                break;
            }
            shelf::bring_in_if_due(self.tx, self.entry, id)?;
            drops::apply_schedule(self.tx, self.entry, id)?;
            draws::close(self.tx, self.entry, id)?;
            waitlist::expire_head_start(self.tx, self.entry, id)?;
            let tallies = shelf::update(self.tx, self.entry)?;
            self.spend(tallies.max(1));
        }
        self.offer_freed_units()
    }

    fn seller_changes(&mut self) -> Result<(), FatalError> {
        while self.budget > 0 && drops::continue_seller_change(self.tx, self.entry)? {
            self.spend(1);
        }
        Ok(())
    }

    fn takedowns(&mut self) -> Result<(), FatalError> {
        while self.budget > 0 {
            match sellers::sweep(self.tx, self.entry, self.budget)? {
                0 => break,
                done => self.spend(done),
            }
            self.offer_freed_units()?;
        }
        Ok(())
    }

    /// Drops take turns, so that closing one long waitlist does not delay the offers of others.
    fn waitlists(&mut self) -> Result<(), FatalError> {
        while self.budget > 0 {
            let due = waitlist::due(self.tx, WAITLISTS_AT_ONCE)?;
            if due.is_empty() {
                break;
            }
            let each = self.budget.div_ceil(due.len());
            for id in due {
                let limit = each.min(self.budget);
                if limit == 0 {
                    break;
                }
                let done = waitlist::process_due(self.tx, self.entry, id, limit)?;
                // Finding nothing to do costs one unit of the budget, too.
                self.spend(done.max(1));
            }
        }
        Ok(())
    }

    fn reviews(&mut self) -> Result<(), FatalError> {
        while self.budget > 0 {
            match waitlist::queue_due_review(self.tx, self.entry, self.budget)? {
                0 => break,
                done => self.spend(done),
            }
            self.offer_freed_units()?;
        }
        Ok(())
    }

    fn paid_shares(&mut self) -> Result<(), FatalError> {
        while self.budget > 0 && claims::free_paid_share(self.tx, self.entry)? {
            self.spend(1);
            self.offer_freed_units()?;
        }
        Ok(())
    }

    fn crowds(&mut self) -> Result<(), FatalError> {
        if self.tx.has(Feature::TurnsInTicks) {
            self.crowds_in_turns()?;
        }
        self.draws()?;
        self.announcements()?;
        self.messages()
    }

    /// Shares out half of what is left, so that a small crowd does not wait for a large one. The other half is spent in
    /// order, because large draws that all advance alike could all miss their beacon.
    fn crowds_in_turns(&mut self) -> Result<(), FatalError> {
        let due = crowds::due(self.tx, self.entry.now)?;
        if due.len() < 2 {
            return Ok(());
        }

        let each = self.budget.min(self.entrants).div_ceil(2 * due.len());
        for crowd in due {
            let limit = each.min(self.budget).min(self.entrants);
            if limit == 0 {
                break;
            }
            let done = crowd.advance(self.tx, self.entry, limit)?;
            self.entrants = self.entrants.saturating_sub(done);
            self.spend(done);
            self.offer_freed_units()?;
        }
        Ok(())
    }

    fn draws(&mut self) -> Result<(), FatalError> {
        while self.budget.min(self.entrants) > 0 {
            let Some(id) = draws::due(self.tx, self.entry.now, 1)?.pop() else { break };
            let done = draws::advance(self.tx, self.entry, id, self.budget.min(self.entrants))?;
            self.entrants -= done;
            self.spend(done);
            self.offer_freed_units()?;
        }
        Ok(())
    }

    fn announcements(&mut self) -> Result<(), FatalError> {
        while self.budget.min(self.entrants) > 0 {
            let done = notifications::continue_announcement(self.tx, self.entry, None, self.budget.min(self.entrants))?;
            if done == 0 {
                break;
            }
            self.entrants = self.entrants.saturating_sub(done);
            self.spend(done);
        }
        Ok(())
    }

    fn messages(&mut self) -> Result<(), FatalError> {
        while self.budget.min(self.entrants) > 0 {
            let done = creator_messages::continue_first(self.tx, self.entry, self.budget.min(self.entrants))?;
            if done == 0 {
                break;
            }
            self.entrants = self.entrants.saturating_sub(done);
            self.spend(done);
        }
        Ok(())
    }

    fn pickup_reminders(&mut self) -> Result<(), FatalError> {
        while self.tx.has(Feature::PickupChanges) && self.budget > 0 {
            match pickup_reminders::send_first(self.tx, self.entry)? {
                0 => break,
                done => self.spend(done),
            }
        }
        Ok(())
    }

    /// Offers the units freed by the last operation in the same entry; may use up to half of the reserve. Offers beyond
    /// the budget are left to the next tick, and the units stay reserved for the waitlist.
    fn offer_freed_units(&mut self) -> Result<(), FatalError> {
        let offered = waitlist::offer_freed_units(self.tx, self.entry, self.budget + self.reserve / 2)?;
        self.spend(offered);
        Ok(())
    }

    fn holds(&mut self) -> Result<(), FatalError> {
        // This leaves no budget while any hold is still to be extended, so none expires early.
        if outages::is_pending(self.tx)? {
            let done = outages::extend_holds(self.tx, self.entry, self.budget)?;
            self.spend(done);
        }

        while self.budget > 0 {
            let Some((row, at, ids)) = orders::first_due_hold(self.tx, self.progress.holds, self.entry.now)? else {
                break;
            };
            self.progress.holds = at;
            let mut processed = 0;
            for id in ids.as_chunks::<16>().0 {
                if self.budget == 0 {
                    break;
                }
                let id = OrderId::from_bytes(*id);
                let missing = || FatalError::new("expiring a hold", format!("{id} does not exist"));
                let order = orders::get(self.tx, id)?.ok_or_else(missing)?;
                let cost = orders::cost(self.tx, &order);
                if !fault_injection::is_active(Bug::ForgottenHold) || ids.len() > 16 {
                    payments::expire_hold(self.tx, self.entry, order)?;
                }
                self.spend(cost);
                self.offer_freed_units()?;
                processed += 16;
            }
            self.put_remainder(row, &ids[processed..]);
        }
        Ok(())
    }

    fn cancelled_drops(&mut self) -> Result<(), FatalError> {
        while self.budget > 0 {
            let Some((drop, at)) = drops::pending_cancellations(self.tx, 1)?.pop() else { break };
            let cancel = |tx: &mut Tx, order| payments::cancel_drop_order(tx, self.entry, order);
            let swept = orders::sweep_drop(self.tx, drop, at, self.budget, cancel)?;
            drops::save_cancellation_progress(self.tx, drop, swept.stopped_at);
            // Finding the end costs one unit, too: many drops without orders must not be processed in one tick.
            self.spend(swept.cost + usize::from(swept.stopped_at.is_none()));
        }
        Ok(())
    }

    /// Accounts take turns, so that one with many orders does not delay the units of others.
    fn disabled_accounts(&mut self) -> Result<(), FatalError> {
        while self.budget > 0 {
            let pending = accounts::pending_releases(self.tx, ACCOUNTS_AT_ONCE.min(self.budget))?;
            if pending.is_empty() {
                break;
            }
            let each = self.budget.div_ceil(pending.len());
            for next in pending {
                let limit = each.min(self.budget);
                if limit == 0 {
                    break;
                }
                let done = release::advance(self.tx, self.entry, next, limit)?;
                self.spend(done);
                self.offer_freed_units()?;
            }
        }
        Ok(())
    }

    fn idempotency_keys(&mut self) -> Result<(), FatalError> {
        while self.budget > 0 {
            let from = self.progress.keys.min(self.deleting);
            let Some((row, at, keys)) = idempotency::first_due(self.tx, from, self.deleting)? else { break };
            self.progress.keys = at;
            let mut processed = 0;
            for key in idempotency::split_keys(&keys).take(self.budget) {
                idempotency::expire_key(self.tx, self.entry, key)?;
                self.spend(1);
                processed += key.len();
            }
            self.put_remainder(row, &keys[processed..]);
        }
        Ok(())
    }

    fn webhook_cleanups(&mut self) -> Result<(), FatalError> {
        while self.budget > 0 {
            match webhooks::purge(self.tx, self.budget)? {
                0 => break,
                done => self.spend(done),
            }
        }
        Ok(())
    }

    fn expired_deliveries(&mut self) -> Result<(), FatalError> {
        while self.budget > 0 {
            let from = self.progress.deliveries.unwrap_or_default().min(self.deleting);
            let Some((row, at, keys)) = webhooks::first_expired(self.tx, from, self.deleting)? else { break };
            self.progress.deliveries = Some(at);
            let mut processed = 0;
            for key in webhooks::split_delivery_keys(&keys).take(self.budget) {
                webhooks::expire_delivery(self.tx, key)?;
                self.spend(1);
                processed += key.len();
            }
            self.put_remainder(row, &keys[processed..]);
        }
        Ok(())
    }

    fn sessions(&mut self) -> Result<(), FatalError> {
        while self.budget > 0 {
            let from = self.progress.sessions.unwrap_or_default();
            let Some((row, at, ids)) = accounts::first_expired(self.tx, from, self.entry.now)? else { break };
            self.progress.sessions = Some(at);
            let now = ids.len().min(self.budget * 16);
            for id in ids[..now].as_chunks::<16>().0 {
                let id = SessionId::from_bytes(*id);
                accounts::expire_session(self.tx, self.entry, id)?;
                self.spend(1);
            }
            self.put_remainder(row, &ids[now..]);
        }
        Ok(())
    }

    fn expired_notifications(&mut self) -> Result<(), FatalError> {
        while self.budget > 0 {
            let from = self.progress.notifications.unwrap_or_default().min(self.deleting);
            let Some((row, at, keys)) = notifications::first_expired(self.tx, from, self.deleting)? else { break };
            self.progress.notifications = Some(at);
            let mut processed = 0;
            for key in notifications::split_keys(&keys).take(self.budget) {
                notifications::expire(self.tx, key);
                self.spend(1);
                processed += key.len();
            }
            self.put_remainder(row, &keys[processed..]);
        }
        Ok(())
    }

    fn expired_mails(&mut self) -> Result<(), FatalError> {
        while self.budget > 0 {
            let from = self.progress.mails.unwrap_or_default();
            let Some((row, at, ids)) = messaging::first_expired(self.tx, from, self.entry.now)? else { break };
            self.progress.mails = Some(at);
            let now = ids.len().min(self.budget * 16);
            for id in ids[..now].as_chunks::<16>().0 {
                let id = MailId::from_bytes(*id);
                messaging::expire_mail(self.tx, id)?;
                self.spend(1);
            }
            self.put_remainder(row, &ids[now..]);
        }
        Ok(())
    }

    fn expired_notices(&mut self) -> Result<(), FatalError> {
        for expire in [reports::expire, withdrawals::expire] {
            while self.budget > 0 && expire(self.tx, self.deleting)? {
                self.spend(1);
            }
        }
        Ok(())
    }

    fn provisional_drafts(&mut self) -> Result<(), FatalError> {
        while self.budget > 0
            && let Some(creator_id) = products::expire_provisional(self.tx, self.entry, self.deleting)?
        {
            if self.tx.has(Feature::AccountQuotas) {
                let growth = sellers::pending_growth(self.tx)?;
                sellers::add_stored_bytes(self.tx, creator_id, growth)?;
            }
            self.spend(1);
        }
        Ok(())
    }

    fn guests(&mut self) -> Result<(), FatalError> {
        while self.budget > 0 {
            let from = self.progress.guests.unwrap_or_default().min(self.deleting);
            let Some((at, id)) = accounts::first_expired_guest(self.tx, from, self.deleting)? else { break };
            self.progress.guests = Some(at);
            super::guests::expire(self.tx, self.entry, at, id)?;
            self.spend(1);
        }
        Ok(())
    }

    fn accounts(&mut self) -> Result<(), FatalError> {
        while self.budget > 0 {
            match forget::forget(self.tx, self.entry, self.budget)? {
                0 => break,
                done => self.spend(done),
            }
        }
        Ok(())
    }

    fn changed_buyers(&mut self) -> Result<(), FatalError> {
        while self.budget > 0 {
            match sales::continue_with_buyer(self.tx, self.entry, self.budget)? {
                0 => break,
                done => self.spend(done),
            }
        }
        Ok(())
    }

    fn renamed_drops(&mut self) -> Result<(), FatalError> {
        while self.budget > 0 {
            match sales::continue_with_drop(self.tx, self.budget)? {
                0 => break,
                done => self.spend(done),
            }
        }
        Ok(())
    }

    fn claims(&mut self) -> Result<(), FatalError> {
        while self.budget > 0 {
            match claims_retention::advance(self.tx, &self.deleting_entry(), self.budget)? {
                0 => break,
                done => self.spend(done),
            }
        }
        Ok(())
    }

    fn signing_keys(&mut self) -> Result<(), FatalError> {
        let deleted = accounts::delete_expired_signing_keys(self.tx, self.entry, self.budget)?;
        self.spend(deleted);
        Ok(())
    }

    fn audit(&mut self, audit_ms: Option<u64>) -> Result<(), FatalError> {
        let Some(audit_ms) = audit_ms.filter(|_| self.budget > 0) else { return Ok(()) };
        let before = Timestamp(self.deleting.0.saturating_sub(audit_ms));
        let floor = self.progress.audit.unwrap_or_default();
        if let Some(last) = audit::trim(self.tx, self.entry, floor, before, self.budget)? {
            // Numbers have no gaps.
            self.spend((last - floor) as usize);
            self.progress.audit = Some(last);
        }
        Ok(())
    }

    fn event_log(&mut self, retention: Retention) -> Result<(), FatalError> {
        if self.budget == 0 || !event_log::needs_trim(self.tx, self.progress.event_log, self.deleting, retention)? {
            return Ok(());
        }
        let entry = self.deleting_entry();
        let expired = event_log::expired_rows(self.tx, self.progress.event_log, &entry, retention, self.budget)?;
        for index in &expired.indices {
            event_log::delete(self.tx, *index);
        }
        self.spend(expired.indices.len());
        self.progress.event_log = expired.floor;
        Ok(())
    }

    fn backfill(&mut self, tick: &Tick) -> Result<(), FatalError> {
        let mut progress = self.progress.backfill.unwrap_or_default();
        while self.budget > 0 && !progress.is_done() {
            let processed;
            (processed, progress) = backfill::advance(self.tx, self.entry, progress, self.budget)?;
            self.progress.backfill = Some(progress);
            self.spend(processed);
        }
        while self.budget > 0 && products::needs_backfill(self.tx)? {
            let done = products::backfill(self.tx, self.budget)?;
            self.spend(done);
        }
        while self.budget > 0 && sales::needs_backfill(self.tx)? {
            let done = sales::backfill(self.tx, self.budget)?;
            self.spend(done);
        }
        while self.budget > 0 && sellers::needs_backfill(self.tx)? {
            let done = sellers::backfill(self.tx, self.entry, self.budget)?;
            self.spend(done);
        }
        while self.budget > 0 && crate::people::handles::needs_backfill(self.tx)? {
            let done = crate::people::handles::backfill(self.tx, self.budget)?;
            self.spend(done);
        }
        while self.budget > 0 && creator_indexes::needs_backfill(self.tx)? {
            let done = creator_indexes::backfill(self.tx, self.budget)?;
            self.spend(done);
        }
        while self.budget > 0 && drops::needs_backfill(self.tx)? {
            drops::backfill(self.tx)?;
            self.spend(1);
        }
        while self.budget > 0 && messaging::needs_backfill(self.tx)? {
            let done = messaging::backfill(self.tx, self.entry, self.budget)?;
            self.spend(done);
        }
        while self.budget > 0 && shelf::needs_backfill(self.tx)? {
            let done = shelf::backfill(self.tx, self.entry)?;
            self.spend(done);
        }
        while self.budget > 0 && shelf::needs_stocked_backfill(self.tx)? {
            let done = shelf::backfill_stocked(self.tx, self.budget)?;
            self.spend(done);
        }
        while self.budget > 0 && tick.lacks_zones.is_none() && crate::books::journal::needs_backfill(self.tx)? {
            let done = crate::books::journal::backfill(self.tx, self.budget)?;
            self.spend(done);
        }
        Ok(())
    }

    /// Pays for the work since the last payment. What the task's budget does not cover is taken from the reserve, as far as
    /// that goes: the size of an operation is known only afterwards.
    fn spend(&mut self, units: usize) {
        let cost = self.meter.cost(self.tx, units);
        self.meter = Meter::start(self.tx);
        self.reserve = self.reserve.saturating_sub(cost.saturating_sub(self.budget));
        self.budget = self.budget.saturating_sub(cost);
        self.tx.flush();
    }

    /// Keeps what the budget did not cover in the row, or deletes the row.
    fn put_remainder(&mut self, row: Vec<u8>, bytes: &[u8]) {
        match bytes {
            [] => self.tx.delete(row),
            rest => self.tx.put_bytes(row, rest),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::idempotency::RETENTION_MS;
    use crate::machine::scheduler::{event_log_needs_trim, is_due};
    use crate::machine::state_machine::testing::{Machine, change_status, drop};
    use crate::selling::orders::{Status, get};

    fn statuses(machine: &Machine, ids: &[OrderId]) -> Vec<Status> {
        let order = |id| get(&machine.view, id).expect("in-memory reads do not fail").expect("it exists");
        ids.iter().map(|id| order(*id).status).collect()
    }

    #[test]
    fn holds_expire_in_bounded_ticks() {
        let mut machine = Machine::with_drop(5);
        let ids: Vec<_> = (1..=5).map(|order| machine.place(order, 1, 1).expect("there are five").id).collect();
        machine.now.0 += drop(1).hold_ms;
        let mut expired = Vec::new();
        while is_due(&machine.view, machine.now).expect("in-memory reads do not fail") {
            machine.tick_with(2);
            expired.push(statuses(&machine, &ids).iter().filter(|status| **status == Status::Expired).count());
        }
        assert_eq!(expired, [2, 4, 5]);
        let stock = drops::stock(&machine.view, drop(1).drop_id).expect("it exists");
        assert_eq!((stock.0[0].available, stock.0[0].held), (5, 0));
        assert_eq!(machine.event_count("Expired"), 5);
    }

    #[test]
    fn tick_reports_whether_more_is_due() {
        let mut machine = Machine::with_drop(5);
        for order in 1..=3 {
            machine.place(order, 1, 1).expect("there are five");
        }
        machine.now.0 += drop(1).hold_ms;
        let mut tick = |budget| match machine.run(crate::Command::Scheduler(Tick::new(budget))) {
            Ok(crate::Reply::Scheduler(report)) => (report.done, report.more),
            other => panic!("a tick is never rejected: {other:?}"),
        };
        assert_eq!([tick(2), tick(2), tick(2)], [(2, true), (1, false), (0, false)]);
    }

    #[test]
    fn idempotency_key_is_kept_while_its_order_is_open() {
        let mut machine = Machine::with_drop(5);
        let first = machine.place_keyed(1, 1, "key").expect("there are five");
        machine.pay(1, 1).expect("it is reserved");
        machine
            .report(1, crate::books::payments::Outcome::Created { intent_id: "pi_1".into() })
            .expect("the attempt is current");
        machine.now.0 += RETENTION_MS;
        let again = |machine: &mut Machine, order| machine.place_keyed(order, 1, "key").map(|order| order.id);
        machine.tick();
        assert_eq!(again(&mut machine, 2), Ok(first.id));
        machine.report(1, crate::books::payments::Outcome::Succeeded).expect("the attempt is current");
        machine.now.0 += 3_600_000 - 1;
        machine.tick();
        assert_eq!(again(&mut machine, 3), Ok(first.id));
        machine.now.0 += 1;
        machine.tick();
        assert_ne!(again(&mut machine, 4), Ok(first.id));
    }

    #[test]
    fn hold_expires_exactly_at_its_end() {
        let mut machine = Machine::with_drop(5);
        let id = machine.place(1, 1, 1).expect("there are five").id;
        machine.now.0 += drop(1).hold_ms - 1;
        machine.tick();
        assert_eq!(statuses(&machine, &[id]), [Status::Reserved]);
        machine.now.0 += 1;
        machine.tick();
        assert_eq!(statuses(&machine, &[id]), [Status::Expired]);
    }

    #[test]
    fn nothing_is_due_in_an_idle_state() {
        let mut machine = Machine::with_drop(5);
        assert_eq!(is_due(&machine.view, machine.now).ok(), Some(false));
        machine.place(1, 1, 1).expect("there are five");
        assert_eq!(is_due(&machine.view, machine.now).ok(), Some(false));
    }

    #[test]
    fn idempotency_key_expires_after_a_day() {
        let mut machine = Machine::with_drop(5);
        let first = machine.place_keyed(1, 1, "key").expect("there are five");
        machine.now.0 += RETENTION_MS - 1;
        machine.tick();
        assert_eq!(machine.place_keyed(2, 1, "key"), Ok(first.clone()));
        machine.now.0 += 1;
        machine.tick();
        let second = machine.place_keyed(3, 1, "key").expect("units were released");
        assert_ne!(second.id, first.id);
    }

    /// Drop 1 is sold out with `waiting` waiters; drop 2 has an order that holds a unit.
    fn with_waitlist(waiting: u128) -> (Machine, OrderId) {
        let mut machine = Machine::with_drop(1);
        machine.place(1, 9, 1).expect("there is one");
        for buyer in 1..=waiting {
            let join = machine.join_command(10_000 + buyer, buyer, None, 1);
            machine.run_unchecked(join).expect("it is sold out");
        }
        let other = drops::Schedule { drop_id: crate::DropId::from_u128(2), hold_ms: 120_000, ..drop(1) };
        machine.run(drops::Command::Schedule(other)).expect("the creator is allowed");
        let (order_id, buyer_id) = (OrderId::from_u128(2), machine.buyer(9));
        let place = orders::PlaceOrder {
            order_id,
            buyer_id,
            drop_id: crate::DropId::from_u128(2),
            sku: None,
            quantity: 1,
            sources: None,
            metadata: None,
        };
        machine.run(orders::Command::Place(place)).expect("there are five");
        (machine, order_id)
    }

    #[test]
    fn closing_a_long_waitlist_does_not_delay_hold_expiry() {
        let (mut machine, held) = with_waitlist(60);
        machine.run(drops::Command::End(change_status())).expect("it is live");
        machine.now = machine.order(2).hold_expires_at;
        machine.tick_with(32);
        assert_eq!(statuses(&machine, &[held]), [Status::Expired]);
        assert!(
            (1..60).contains(&machine.waiting().len()),
            "the waitlist is served as well: {}",
            machine.waiting().len()
        );
    }

    #[test]
    fn many_expiring_holds_delay_neither_waitlist_offers_nor_key_expiry() {
        let mut machine = Machine::with_drop(600);
        for order in 1..=300 {
            machine.place_keyed(order, 9, &format!("key {order}")).expect("there are enough");
        }
        machine.place(301, 800, 300).expect("there are three hundred");
        for buyer in 1..=300 {
            let join = machine.join_command(10_000 + buyer, buyer, None, 1);
            machine.run_unchecked(join).expect("it is sold out");
        }
        machine.cancel(301, 800).expect("it is reserved");
        assert_eq!(machine.waiting().len(), 44, "one command makes a bounded number of offers");
        machine.now.0 += RETENTION_MS;
        machine.tick_with(64);
        let expired = machine.event_count("Expired");
        assert!((8..64).contains(&expired), "{expired}");
        assert!(machine.waiting().len() < 44, "the waitlist is served");
        let keys = machine.view.0.keys().filter(|key| key[0] == crate::storage::keys::IDEMPOTENCY).count();
        assert!(keys < 300, "idempotency keys expire as well");
    }

    #[test]
    fn closing_a_waitlist_does_not_delay_offers_of_others() {
        let mut machine = Machine::with_drop(1);
        machine.place(1, 9, 1).expect("there is one");
        for buyer in 1..=60 {
            let join = machine.join_command(10_000 + buyer, buyer, None, 1);
            machine.run_unchecked(join).expect("it is sold out");
        }
        let drop_id = crate::DropId::from_u128(2);
        let items = vec![drops::NewItem { sku: "default".into(), stock: 300 }];
        let other = drops::Schedule { drop_id, items, ..drop(1) };
        machine.run(drops::Command::Schedule(other)).expect("the creator is allowed");
        let place = |n, quantity| {
            let (order_id, buyer_id) = (OrderId::from_u128(n), crate::AccountId::from_u128(1_900));
            orders::Command::Place(orders::PlaceOrder {
                order_id,
                buyer_id,
                drop_id,
                sku: None,
                quantity,
                sources: None,
                metadata: None,
            })
        };
        machine.run(place(2, 300)).expect("there are so many");
        for n in 1..=300 {
            let (account_id, order_id) = (machine.buyer(n), OrderId::from_u128(20_000 + n));
            let join = waitlist::Join {
                drop_id,
                account_id,
                sku: None,
                quantity: 1,
                order_id,
                is_unconfirmed: None,
                sources: None,
                picks: None,
            };
            machine.run_unchecked(waitlist::Command::Join(join)).expect("it is sold out");
        }
        machine.cancel(2, 900).expect("it is reserved");
        let left = |machine: &Machine| waitlist::get(&machine.view, drop_id, 0).expect("it is read").waiting;
        assert_eq!(left(&machine), 44, "one command makes a bounded number of offers");
        machine.run(drops::Command::End(change_status())).expect("it is live");
        machine.tick_with(16);
        assert!(
            left(&machine) < 44 && machine.waiting().len() < 60,
            "{} and {}",
            left(&machine),
            machine.waiting().len()
        );
    }

    /// The log indices of all event log rows.
    fn event_log_indices(machine: &Machine) -> Vec<u64> {
        event_log::list_encoded_after(&machine.view, 0, 10_000)
            .expect("in-memory reads do not fail")
            .iter()
            .map(|(index, _)| *index)
            .collect()
    }

    fn needs_trim(machine: &Machine, retention: Retention) -> bool {
        event_log_needs_trim(&machine.view, machine.now, retention).expect("in-memory reads do not fail")
    }

    #[test]
    fn event_log_rows_beyond_the_maximum_count_are_deleted() {
        let mut machine = Machine::with_drop(5);
        let first = machine.index;
        machine.index += Retention::default().entries + 2_000;
        assert!(!needs_trim(&machine, Retention::default()), "the index moves with an entry");
        machine.place(1, 1, 1).expect("there are five");
        assert!(needs_trim(&machine, Retention::default()));
        machine.tick();
        assert!(event_log_indices(&machine).iter().all(|index| *index > first));
        assert!(event_log::floor(&machine.view).is_ok_and(|floor| floor > first));
        assert!(!needs_trim(&machine, Retention::default()));
    }

    #[test]
    fn old_event_log_rows_are_deleted_except_the_last_thousand() {
        let mut machine = Machine::with_drop(5);
        let retention = Retention { entries: 1_000_000, ms: 3_600_000 };
        while event_log_indices(&machine).len() < 1_100 {
            machine.tick_keeping(10, retention);
        }
        machine.now.0 += retention.ms;
        assert!(!needs_trim(&machine, retention), "an idle cluster does not tick for each row");
        machine.now.0 += retention.ms;
        while needs_trim(&machine, retention) {
            machine.tick_keeping(10, retention);
        }
        let left = event_log_indices(&machine);
        assert!((1_000..1_100).contains(&left.len()), "{}", left.len());
        assert_eq!(event_log::floor(&machine.view).ok(), left.first().copied());
    }
}
