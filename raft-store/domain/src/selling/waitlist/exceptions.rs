//! The entrants whom verifiers let others pass. The files of waiting rooms and draws list them as `passed_over`.
//!
//! A verifier knows only the published entries and the ledger. An entrant is an exception in two cases:
//!
//! - Their list departs from their entry. This is derived whenever a list is stored, so a new rule that changes lists
//!   cannot forget it.
//! - A turn holds them back from free units, because of a share, a limit, a wait or a takedown.
//!
//! Exceptions are not derived from the ledger, since every overtaking would then excuse itself.

use super::{Pick, PickList, Sequence, parked, places};
use crate::foundation::transaction::Tx;
use crate::people::accounts;
use crate::selling::drops::Drop;
use crate::{AccountId, FatalError, Feature, Timestamp, View};

/// Whether others may pass this entrant. Once the drop is over, the result never changes.
pub fn is_exception(view: &dyn View, drop: &Drop, account: AccountId) -> Result<bool, FatalError> {
    if parked::was_passed_over(view, drop.id, account)? {
        return Ok(true);
    }

    // State version 6 has no mark for an account that was closed while it was in the waiting room.
    let Some(opened_at) = drop.room_closed_at else { return Ok(false) };
    Ok(closing_time(view, account)?.is_some_and(|closed_at| closed_at < opened_at))
}

/// Marks an entrant whose turn at this place leaves them without units that the ledger shows as free.
pub(super) fn mark_held_back(tx: &mut Tx, drop: &Drop, account: AccountId, sequence: Sequence) {
    if places::is_entered(drop, sequence) && drop.is_after_entries() {
        parked::note_passed_over(tx, drop.id, account);
    }
}

/// Marks an entrant whose list changes in a way that does not follow from their entry and their offers.
pub(super) fn mark_if_departed(
    tx: &mut Tx,
    drop: &Drop,
    account: AccountId,
    before: &PickList,
    after: &PickList,
) -> Result<(), FatalError> {
    if !tx.has(Feature::DerivedExceptions) || follows_entry(drop, before, after) {
        return Ok(());
    }

    // Until a room opens, entrants change their entry along with their list. Only that of a closed account stays.
    let is_entry_fixed =
        if drop.awaits_room() { closing_time(tx, account)?.is_some() } else { drop.is_after_entries() };
    if is_entry_fixed {
        parked::note_passed_over(tx, drop.id, account);
    }
    Ok(())
}

/// Whether all entered picks that a verifier still expects to wait do so, for the same units and in the same order.
fn follows_entry(drop: &Drop, before: &PickList, after: &PickList) -> bool {
    let Some(rank) = after.rank.or(before.rank) else { return true };
    let is_entered = |pick: &&Pick| pick.sequence.is_some_and(|sequence| places::is_entered(drop, sequence));
    let mut still_entered = after.picks.iter().filter(is_entered);

    for old in before.picks.iter().filter(is_entered) {
        let offered = after.pick(old.item).map_or(old.offered, |new| new.offered);
        let is_served = offered >= old.quantity;
        let is_beyond_up_to = offered == 0 && !rank.has_rounds_left();
        if is_served || is_beyond_up_to {
            continue;
        }

        if !still_entered.any(|new| new.item == old.item && new.quantity == old.quantity) {
            return false;
        }
    }
    true
}

fn closing_time(view: &dyn View, account: AccountId) -> Result<Option<Timestamp>, FatalError> {
    // Closed accounts are disabled too, and that mark is much faster to read.
    if !accounts::is_marked_disabled(view, account)? {
        return Ok(None);
    }
    Ok(accounts::get(view, account)?.and_then(|account| account.closed_at))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::MINUTE_MS;
    use crate::machine::state_machine::testing::{Machine, account, change_status, drop};
    use crate::people::accounts::{Close, Register, Role};
    use crate::selling::draws::Enter;
    use crate::selling::drops::{self, DropOptions, Schedule};
    use crate::selling::waitlist::PickRequest;
    use crate::selling::waitlist::testing::request;
    use crate::storage::state_version;

    fn is_listed(machine: &Machine, buyer: u128) -> bool {
        is_exception(&machine.view, &machine.stored_drop(), machine.buyer(buyer)).expect("in-memory reads do not fail")
    }

    fn enter(machine: &mut Machine, buyer: u128, picks: PickRequest) {
        let command = Enter { picks: Some(Box::new(picks)), ..machine.choice_command(buyer, &["a"], None) };
        machine.run(command).expect("the room is open");
    }

    /// Three entrants want both items. The last, who is returned, gets neither.
    fn with_loser() -> (Machine, u128) {
        let mut machine = Machine::with_room(&[("a", 2), ("b", 1)]);
        for buyer in 1..=3 {
            enter(&mut machine, buyer, request(&[("a", 2), ("b", 1)]));
        }
        machine.open_room(100);
        let loser = machine.by_rank(3)[2];
        (machine, loser)
    }

    #[test]
    fn turns_and_the_end_of_the_drop_make_no_exceptions() {
        let (mut machine, loser) = with_loser();
        machine.restock_item("a", 1);
        assert_eq!(machine.awaited(loser), "1 a, 1 b");

        machine.run(drops::Command::End(change_status())).expect("it is live");
        machine.settle(100);
        assert!((1..=3).all(|buyer| !is_listed(&machine, buyer)));
    }

    #[test]
    fn a_changed_entry_and_picks_beyond_up_to_make_no_exceptions() {
        let mut machine = Machine::with_room(&[("a", 1), ("b", 1)]);
        enter(&mut machine, 1, request(&[("b", 1)]));
        enter(&mut machine, 1, PickRequest { up_to: Some(1), ..request(&[("a", 1), ("b", 1)]) });
        machine.open_room(100);
        assert_eq!(machine.held_by(1), "1 a");
        assert!(!is_listed(&machine, 1));
    }

    #[test]
    fn each_departure_from_the_entry_is_an_exception() {
        for picks in [&[("a", 2)][..], &[("a", 1), ("b", 1)], &[("b", 1), ("a", 2)]] {
            let (mut machine, loser) = with_loser();
            machine.wait_for(loser, picks);
            assert!(is_listed(&machine, loser), "{picks:?}");
        }

        let (mut machine, loser) = with_loser();
        let only_one = PickRequest { up_to: Some(1), ..request(&[("a", 2), ("b", 1)]) };
        machine.send_picks(loser, only_one).expect("the picks wait");
        machine.restock_item("b", 1);
        assert!(is_listed(&machine, loser));
    }

    #[test]
    fn a_closed_account_is_an_exception_only_if_it_was_waiting() {
        for version in [6, state_version::LATEST] {
            let mut machine = Machine::at_version(version).and_product();
            let options = DropOptions::default().waiting_room(Some(true));
            let starts_at = Some(machine.now.after_ms(10 * MINUTE_MS));
            machine.run(Schedule { options, starts_at, ..drop(1) }).expect("the creator is allowed");
            for buyer in [1, 2] {
                let register = Register { account_id: machine.buyer(buyer), ..account(10 + buyer, Role::Buyer) };
                machine.run(register).expect("the address is free");
                machine.choose(buyer, &["default"], None).expect("the room is open");
            }

            machine.run(Close { account_id: machine.buyer(1) }).expect("it exists");
            machine.settle(100);
            machine.open_room(100);
            machine.run(Close { account_id: machine.buyer(2) }).expect("it exists");
            machine.settle(100);
            assert_eq!([1, 2].map(|buyer| is_listed(&machine, buyer)), [true, false], "version {version}");
        }
    }
}
