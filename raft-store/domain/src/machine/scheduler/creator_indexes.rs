//! Backfills the indexes of state version 4 that list a creator's drops by stage and followers by time.

use crate::foundation::transaction::Tx;
use crate::people::follows;
use crate::selling::drops;
use crate::storage::index_progress::{Progress, SOURCES, has_creator_indexes, next_key};
use crate::storage::view::ScanOrder;
use crate::storage::{codec, keys};
use crate::{FatalError, Feature, View};

pub(super) fn needs_backfill(view: &dyn View) -> Result<bool, FatalError> {
    Ok(Feature::CreatorIndexes.is_active(view)? && !has_creator_indexes(view)?)
}

/// Indexes at most `limit` rows, which must be at least 1, and returns their number, at least 1.
pub(super) fn backfill(tx: &mut Tx, limit: usize) -> Result<usize, FatalError> {
    let from = next_key(tx)?;
    let Some(&source) = from.first() else { return Ok(1) };
    let rows = tx.scan(&from, &[source + 1], ScanOrder::Forward, limit)?;
    for (row, value) in &rows {
        tx.put_empty(index_key(row, value)?);
    }
    let next = match rows.last().filter(|_| rows.len() == limit) {
        Some((last, _)) => [&last[..], &[0]].concat(),
        None => SOURCES.into_iter().skip_while(|other| *other != source).skip(1).take(1).collect(),
    };
    tx.put([keys::CREATOR_INDEX_BACKFILL], &Progress { next });
    Ok(rows.len().max(1))
}

fn index_key(row: &[u8], value: &[u8]) -> Result<Vec<u8>, FatalError> {
    match row[0] {
        keys::FOLLOWING => follows::time_key_of_row(row, value),
        _ => Ok(drops::creator_stage_key(&codec::decode(value, "a drop")?)),
    }
}

/// The keys that both indexes have when they are complete, for invariant checks.
pub(crate) fn expected_creator_index_keys(view: &dyn View) -> Result<Vec<Vec<u8>>, FatalError> {
    let mut expected = Vec::new();
    for source in SOURCES {
        for (row, value) in view.scan(&[source], &[source + 1], ScanOrder::Forward, usize::MAX)? {
            expected.push(index_key(&row, &value)?);
        }
    }
    Ok(expected)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::scheduler::{self, Tick};
    use crate::machine::state_machine::testing::{Machine, account, drop};
    use crate::people::accounts::Role;
    use crate::people::follows::{Follow, FollowerDay, Unfollow};
    use crate::selling::drops::{ChangeStatus, Schedule, Stage};
    use crate::{AccountId, DropId};

    const CREATOR: AccountId = AccountId::from_u128(1);

    fn follow(machine: &mut Machine, n: u128) {
        machine.now.0 += 1;
        machine.run(account(n, Role::Buyer)).expect("the address is free");
        machine.run(Follow { follower_id: AccountId::from_u128(n), creator_id: CREATOR }).expect("it is a creator");
    }

    fn end(machine: &mut Machine, n: u128) {
        let change = ChangeStatus { drop_id: DropId::from_u128(n), creator_id: CREATOR };
        machine.run(drops::Command::End(change)).expect("it is live");
    }

    fn followers(machine: &Machine) -> Vec<AccountId> {
        let (mut all, mut after) = (Vec::new(), None);
        while let Some(next) = follows::newest_followers(&machine.view, CREATOR, after, 1).expect("readable").pop() {
            all.push(next.1);
            after = Some(next);
        }
        all
    }

    #[test]
    fn rows_of_earlier_versions_are_indexed_while_they_change() {
        for budget in [1, 3, 100] {
            let mut machine = Machine::at_version(1).and_product();
            for n in 1..=20 {
                machine.run(Schedule { drop_id: DropId::from_u128(n), ..drop(1) }).expect("the creator is allowed");
            }
            (3..=19).for_each(|n| end(&mut machine, n));
            [4, 2, 5, 3].into_iter().for_each(|n| follow(&mut machine, n));
            let live = |view: &dyn View| {
                let found = drops::list_of_creator(view, CREATOR, Some(Stage::Live), None, 10).expect("readable");
                found.iter().map(|drop| drop.id).collect::<Vec<_>>()
            };
            machine.activate_latest_version();
            assert_eq!(live(&machine.view), [20, 2, 1].map(DropId::from_u128));
            assert_eq!(followers(&machine).len(), 4);

            machine.run(Tick::new(budget).with_backfill()).expect("ticks succeed");
            end(&mut machine, 20);
            follow(&mut machine, 6);
            machine.run(Unfollow { follower_id: AccountId::from_u128(2), creator_id: CREATOR }).expect("it follows");
            while scheduler::needs_backfill(&machine.view).expect("readable") {
                machine.run(Tick::new(budget).with_backfill()).expect("ticks succeed");
            }
            assert_eq!(live(&machine.view), [2, 1].map(DropId::from_u128));
            assert_eq!(machine.rows_scanned_by(|view| assert_eq!(live(view).len(), 2)), 2);
            assert_eq!(followers(&machine), [6, 3, 5, 4].map(AccountId::from_u128));
        }
    }

    #[test]
    fn followers_are_counted_by_day_from_state_version_4_on() {
        let mut machine = Machine::at_version(1).and_creator();
        follow(&mut machine, 2);
        assert_eq!(follows::days(&machine.view, CREATOR, 0, 9).expect("readable"), []);
        machine.activate_latest_version();
        follow(&mut machine, 3);
        follow(&mut machine, 4);
        machine.now.0 += 2 * 86_400_000;
        machine.run(Unfollow { follower_id: AccountId::from_u128(2), creator_id: CREATOR }).expect("it follows");
        let day = |followers, gained, lost| FollowerDay { followers, gained, lost };
        let days = follows::days(&machine.view, CREATOR, 0, 9).expect("readable");
        assert_eq!(days, [(0, day(3, 2, 0)), (2, day(2, 0, 1))]);
    }
}
