//! Restoring a backup as a new cluster: the members of the old cluster are deleted, log indices are moved forward,
//! drops and discount codes are paused, and private keys are retired. All other rows stay unchanged: accounts,
//! sessions, idempotency keys, orders, payments, webhooks.
//!
//! A recovery from one node may have lost writes too, so it writes the same marker and pauses the same drops and codes.

use minicbor::{Decode, Encode};

use crate::foundation::entry;
use crate::foundation::tick::Retention;
use crate::foundation::transaction::Tx;
use crate::operating::{https, members};
use crate::selling::discounts;
use crate::selling::drops::{self, PausedDrops};
use crate::selling::orders::NewestOrderIds;
use crate::storage::keys::{self, key};
use crate::storage::view::ScanOrder;
use crate::storage::write_buffer::{RowKey, WriteBuffer};
use crate::storage::{codec, rows};
use crate::{DropId, Entry, FatalError, Feature, Timestamp, View};

/// The gap in the log indices where the new cluster started.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub struct RestoreMarker {
    /// The last entry of the old cluster that the state reflects.
    #[n(0)]
    pub from: u64,
    /// The log of the new cluster starts after this entry.
    #[n(1)]
    pub to: u64,
}

impl RestoreMarker {
    /// The retention of the event log, extended so that the gap does not count.
    pub fn extend_retention(self, retention: Retention, index: u64) -> Retention {
        match index.saturating_sub(self.to) {
            since if since < retention.entries => {
                Retention { entries: retention.entries + (self.to - self.from), ..retention }
            }
            _ => retention,
        }
    }
}

fn marker_key() -> Vec<u8> {
    key(keys::META, &[&[2]])
}

/// The marker of the last restore or recovery, if there was one.
pub fn get(view: &dyn View) -> Result<Option<RestoreMarker>, FatalError> {
    rows::read_row(view, &marker_key(), "the restore marker")
}

/// Whether a drop has been paused since a restore. Before state version 7, any change of the drop hides that. Reads
/// nothing unless it is paused.
pub fn has_paused(view: &dyn View, drop: &drops::Drop) -> Result<bool, FatalError> {
    if drop.phase != drops::Phase::Paused {
        return Ok(false);
    }
    let is_marked = drop.set_aside_at_restore.is_some() || drop.awaits_early_check.is_some();
    Ok(is_marked || get(view)?.is_some_and(|marker| marker.to == drop.version))
}

/// What to compare with the gateway's charges before a restored drop sells again.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StockCheck {
    /// The drop, and its early access unless that was resumed: the drop gets its units.
    pub drop_ids: Vec<DropId>,
    /// No lost payment began earlier.
    pub since: Timestamp,
    /// The units that were set aside since the restore.
    pub set_aside: u64,
}

/// `None` if the drop has no unit that could sell twice, or an operator has declared the restore settled.
pub fn stock_check(view: &dyn View, drop: &drops::Drop) -> Result<Option<StockCheck>, FatalError> {
    let Some(set_aside) = set_aside_since_restore(drop) else { return Ok(None) };
    let restore = members::last_restore(view)?;
    let is_settled = restore.is_some_and(|restore| restore.is_dismissed);
    if is_settled || drop.is_timed_edition() || drops::stock(view, drop.id)?.available() == 0 {
        return Ok(None);
    }

    let since = restore.map(|restore| restore.audit_since()).unwrap_or_default();
    let mut check = StockCheck { drop_ids: vec![drop.id], since, set_aside };
    if let Some(early_id) = drop.early_drop_id
        && let Some(early) = drops::get(view, early_id)?
        && let Some(units) = set_aside_since_restore(&early)
    {
        check.drop_ids.push(early_id);
        check.set_aside += units;
    }
    Ok(Some(check))
}

fn set_aside_since_restore(drop: &drops::Drop) -> Option<u64> {
    Some(drop.set_aside.unwrap_or_default().saturating_sub(drop.set_aside_at_restore?))
}

/// Deletes the members of the old cluster and writes the marker. Returns the number of deleted members.
pub fn reset_membership(view: &dyn View, writes: &mut WriteBuffer, marker: RestoreMarker) -> Result<usize, FatalError> {
    // The rows of members, invitations and the id allocator are adjacent.
    let members = view.scan(&[keys::MEMBER], &[keys::NODE_ID_ALLOCATOR + 1], ScanOrder::Forward, usize::MAX)?;
    for (row, _) in &members {
        writes.delete(RowKey::new(row));
    }
    writes.put(RowKey::new(&marker_key()), codec::encode(&marker));
    Ok(members.iter().filter(|(row, _)| row.starts_with(&[keys::MEMBER])).count())
}

/// Deletes the signing keys, and makes the public certificates due for renewal. A backup cannot tell whether they were
/// revoked after it. The first node to start adds a signing key, as in any new cluster.
pub fn retire_keys(view: &dyn View, writes: &mut WriteBuffer) -> Result<(), FatalError> {
    for (row, _) in view.scan(&[keys::SIGNING_KEY], &[keys::SIGNING_KEY + 1], ScanOrder::Forward, usize::MAX)? {
        writes.delete(RowKey::new(&row));
    }
    https::renew_for_restore(view, writes)
}

/// Pauses the drops that are live or scheduled, because the old cluster may have sold their units after the backup.
/// Their discount codes are paused with them.
pub fn pause_drops(
    view: &dyn View,
    writes: &mut WriteBuffer,
    marker: RestoreMarker,
) -> Result<PausedDrops, FatalError> {
    let newest = entry::meta(view)?.newest_order;
    let mut tx = Tx::new(view, writes, 0, NewestOrderIds { stored: newest, applied: newest })?;
    discounts::pause_for_restore(&mut tx)?;
    drops::pause_for_restore(&mut tx, marker.to)
}

/// Writes the marker and pauses the drops if the command is that of a recovery, which is never rejected.
pub(crate) fn follow_recovery(tx: &mut Tx, entry: &Entry, command: &members::Command) -> Result<(), FatalError> {
    if let members::Command::EvictMembers(evict) = command
        && let Some(last_kept) = evict.last_kept_index
        && Feature::RecoveryPauses.is_active(tx)?
    {
        drops::pause_for_restore(tx, entry.index)?;
        if tx.has(Feature::PausedCodes) {
            discounts::pause_for_restore(tx)?;
        }
        tx.put(marker_key(), &RestoreMarker { from: last_kept.min(entry.index), to: entry.index });
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checking::invariants;
    use crate::machine::scheduler;
    use crate::machine::state_machine::testing::{self, Machine, change_status};
    use crate::operating::members::{self, Command, Register};
    use crate::selling::drops::{ChangeStatus, Phase, Schedule};
    use crate::selling::{orders, waitlist};
    use crate::storage::state_version;
    use crate::{Feature, OrderId};

    fn restore(machine: &mut Machine) -> PausedDrops {
        let marker = RestoreMarker { from: machine.index, to: machine.index + 1_000 };
        let mut writes = WriteBuffer::default();
        reset_membership(&machine.view, &mut writes, marker).expect("in-memory reads do not fail");
        let paused = pause_drops(&machine.view, &mut writes, marker).expect("in-memory reads do not fail");
        machine.view.apply_writes(&mut writes);
        (machine.index, machine.events) = (marker.to, Vec::new());
        invariants::check(&machine.view).expect("a restore keeps every invariant");
        paused
    }

    fn phase(machine: &Machine, id: DropId) -> Phase {
        drops::get(&machine.view, id).expect("in-memory reads do not fail").expect("it exists").phase
    }

    #[test]
    fn a_live_drop_sells_nothing_after_a_restore_in_any_state_version() {
        for version in 1..=state_version::LATEST {
            let mut machine = Machine::at_version(version).and_drop(5);
            assert_eq!(restore(&mut machine), PausedDrops { live: 1, scheduled: 0 });
            machine.tick();
            assert_eq!(machine.event_count("Paused"), usize::from(Feature::RestoreEvents.is_in(version)));
            assert_eq!(machine.place(1, 1, 1), Err(orders::Rejection::Paused.into()));
            machine.run(drops::Command::Resume(change_status())).expect("it is paused");
            machine.activate_latest_version();
            machine.tick();
            machine.place(2, 1, 1).expect("it is live");
        }
    }

    #[test]
    fn a_code_takes_nothing_off_after_a_restore_or_a_recovery_until_its_seller_resumes_it() {
        for (version, is_recovery) in [(9, false), (state_version::LATEST, false), (state_version::LATEST, true)] {
            let mut machine = Machine::at_version(version).and_drop(5);
            let id = crate::DiscountId::from_u128(1);
            let creator_id = change_status().creator_id;
            let terms = orders::testing::code_terms(discounts::Benefit::Percent(10_000));
            let word = terms.word.clone();
            machine.run(discounts::CreateCode { id, creator_id, terms }).unwrap();
            let give_code = |machine: &mut Machine, order: u128| {
                let command = orders::SetDiscountCode {
                    order_id: OrderId::from_u128(order),
                    buyer_id: machine.buyer(order),
                    word: Some(word.clone()),
                    is_kept: None,
                    networks: None,
                };
                machine.run(command).map(|_| ())
            };
            machine.place(1, 1, 1).unwrap();
            machine.place(2, 2, 1).unwrap();
            give_code(&mut machine, 1).unwrap();

            if is_recovery {
                let evict = members::EvictMembers { node_ids: vec![2, 3], last_kept_index: Some(machine.index) };
                machine.run(Command::EvictMembers(evict)).unwrap();
            } else {
                restore(&mut machine);
            }
            machine.activate_latest_version();
            machine.run(drops::Command::Resume(change_status())).unwrap();
            assert_eq!(machine.pay(1, 1), Err(discounts::Rejection::Paused.into()));
            assert_eq!(give_code(&mut machine, 2), Err(discounts::Rejection::Paused.into()));

            machine.run(discounts::ResumeCode { id, creator_id }).unwrap();
            give_code(&mut machine, 2).unwrap();
            assert!(machine.pay(1, 1).unwrap().0.has_discount());
        }
    }

    #[test]
    fn a_scheduled_drop_that_a_restore_pauses_moves_in_its_creators_lists() {
        let mut machine = Machine::with_product();
        let schedule = Schedule { starts_at: Some(machine.now.after_ms(9_000)), ..testing::drop(1) };
        let creator_id = schedule.creator_id;
        machine.run(drops::Command::Schedule(schedule)).expect("the creator is allowed");

        assert_eq!(restore(&mut machine), PausedDrops { live: 0, scheduled: 1 });

        let count = |stage| drops::list_of_creator(&machine.view, creator_id, Some(stage), None, 9).unwrap().len();
        assert_eq!(count(drops::Stage::Upcoming), 0);
        assert_eq!(count(drops::Stage::Live), 1);
    }

    #[test]
    fn a_recovery_pauses_a_live_drop_as_a_restore_does() {
        let (mut machine, drop_id) = (Machine::at_version(1).and_drop(5), change_status().drop_id);
        let recover = |machine: &mut Machine| {
            let evict = members::EvictMembers { node_ids: vec![2, 3], last_kept_index: Some(machine.index) };
            machine.run(Command::EvictMembers(evict)).expect("it is never rejected");
        };
        recover(&mut machine);
        assert_eq!(phase(&machine, drop_id), Phase::Live, "older state versions ignore the index");
        machine.activate_latest_version();
        recover(&mut machine);
        assert_eq!(machine.place(1, 1, 1), Err(orders::Rejection::Paused.into()));
        machine.tick();
        let drop = drops::get(&machine.view, drop_id).expect("in-memory reads do not fail").expect("it exists");
        assert!(has_paused(&machine.view, &drop).expect("in-memory reads do not fail"));
        machine.run(drops::Command::Resume(change_status())).expect("it is paused");
        machine.place(2, 1, 1).expect("it is live");
    }

    #[test]
    fn a_drop_that_was_due_after_the_backup_stays_paused_and_a_later_one_opens_on_time() {
        let mut machine = Machine::at_version(1).and_product();
        let ([missed, later, resumed], now) = ([1, 2, 3].map(DropId::from_u128), machine.now);
        for (drop_id, after_ms) in [(missed, 1_000), (later, 9_000), (resumed, 9_000)] {
            let schedule = Schedule { drop_id, starts_at: Some(now.after_ms(after_ms)), ..testing::drop(1) };
            machine.run(drops::Command::Schedule(schedule)).expect("the creator is allowed");
        }
        assert_eq!(restore(&mut machine), PausedDrops { live: 0, scheduled: 3 });
        machine.now = now.after_ms(5_000);
        let change = ChangeStatus { drop_id: resumed, ..change_status() };
        machine.run(drops::Command::Resume(change)).expect("it is paused");
        machine.activate_latest_version();
        while scheduler::is_due(&machine.view, machine.now).expect("in-memory reads do not fail") {
            machine.tick_with(1);
        }
        let phases = |machine: &Machine| [missed, later, resumed].map(|id| phase(machine, id));
        assert_eq!(phases(&machine), [Phase::Paused, Phase::Scheduled, Phase::Live]);
        machine.now = now.after_ms(9_000);
        machine.tick();
        assert_eq!(phases(&machine), [Phase::Paused, Phase::Live, Phase::Live]);
    }

    #[test]
    fn a_waitlist_gets_no_offers_until_the_restored_drop_is_resumed() {
        let mut machine = Machine::with_drop(1);
        machine.place(1, 1, 1).expect("there is one");
        let (drop_id, account_id, order_id) = (change_status().drop_id, machine.buyer(2), OrderId::from_u128(2));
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
        machine.run(waitlist::Command::Join(join)).expect("it is sold out");
        restore(&mut machine);
        machine.cancel(1, 1).expect("it is reserved");
        machine.tick();
        assert_eq!(machine.event_count("Offered"), 0);
        machine.run(drops::Command::Resume(change_status())).expect("it is paused");
        assert_eq!(machine.event_count("Offered"), 1);
    }

    #[test]
    fn restore_changes_only_the_members_and_the_marker() {
        let mut machine = Machine::with_drop(5);
        let register = |byte| Command::Register(Register { node_id: 2, incarnation: [byte; 16], secret: None });
        machine.run(register(1)).expect("the id is free");
        let before = machine.view.clone();
        let marker = RestoreMarker { from: machine.index, to: machine.index + 1_000 };
        let mut writes = WriteBuffer::default();
        assert_eq!(reset_membership(&machine.view, &mut writes, marker).expect("in-memory reads do not fail"), 1);
        machine.view.apply_writes(&mut writes);
        assert_eq!(get(&machine.view).expect("in-memory reads do not fail"), Some(marker));
        assert_eq!(members::get(&machine.view, 2).expect("in-memory reads do not fail"), None);
        let differing = before.0.iter().filter(|(key, value)| machine.view.0.get(*key) != Some(value)).count();
        assert_eq!((differing, machine.view.0.len()), (1, before.0.len()), "one row was deleted and one added");
        machine.index = marker.to;
        machine.run(register(7)).expect("the id is free in the new cluster");
    }

    #[test]
    fn event_log_retention_spans_the_index_gap_after_a_restore() {
        let (marker, retention) = (RestoreMarker { from: 500, to: 10_500 }, Retention { entries: 2_000, ms: 1 });
        assert_eq!(marker.extend_retention(retention, 10_600).entries, 12_000);
        assert_eq!(marker.extend_retention(retention, 12_500), retention);
    }

    #[test]
    fn the_stock_is_checked_despite_edits_until_the_restore_is_dismissed() {
        let ChangeStatus { drop_id, creator_id } = change_status();
        let stored = |machine: &Machine| drops::get(&machine.view, drop_id).unwrap().unwrap();
        let check = |machine: &Machine| stock_check(&machine.view, &stored(machine)).unwrap();
        let withdraw = |quantity| drops::Withdraw { drop_id, creator_id, sku: "default".into(), quantity };

        for was_paused in [false, true] {
            let mut machine = Machine::with_drop(5);
            machine.run(withdraw(1)).unwrap();
            if was_paused {
                machine.run(drops::Command::Pause(change_status())).unwrap();
            }
            assert_eq!(check(&machine), None);

            restore(&mut machine);
            machine.run(withdraw(2)).unwrap();
            machine.run(drops::Command::Edit(testing::empty_edit())).unwrap();
            assert!(has_paused(&machine.view, &stored(&machine)).unwrap());
            assert_eq!(check(&machine).unwrap().set_aside, 2);

            let dismissed = members::LastRestore {
                id: machine.index,
                source: members::RestoreSource::Backup,
                at: machine.now,
                kept_term: 1,
                kept_index: 1,
                kept_until: machine.now,
                is_dismissed: true,
            };
            let mut writes = WriteBuffer::default();
            dismissed.write(&mut writes);
            machine.view.apply_writes(&mut writes);
            assert_eq!(check(&machine), None);
        }
    }

    #[test]
    fn a_pause_by_a_restore_is_told_from_one_by_the_creator() {
        let mut machine = Machine::with_drop(5);
        let is_by_restore = |machine: &Machine| {
            let drop = drops::get(&machine.view, change_status().drop_id).expect("in-memory reads do not fail");
            has_paused(&machine.view, &drop.expect("it exists")).expect("in-memory reads do not fail")
        };
        restore(&mut machine);
        machine.tick();
        assert!(is_by_restore(&machine));
        machine.run(drops::Command::Resume(change_status())).expect("it is paused");
        machine.run(drops::Command::Pause(change_status())).expect("it is live");
        assert!(!is_by_restore(&machine));
    }
}
