//! Gives changed seller details to a creator's open drops. The command reaches the newest, and ticks reach the others.

use minicbor::{Decode, Encode};

use super::{Drop, Stage, corrections, list_of_creator};
use crate::foundation::transaction::Tx;
use crate::people::seller_details;
use crate::storage::view::ScanOrder;
use crate::storage::{codec, keys};
use crate::{AccountId, DropId, Entry, FatalError, Feature, View};

/// How many live drops the command changes, and how many upcoming ones. It bounds the work of a log entry.
const DROPS_AT_ONCE: usize = 200;

/// Upcoming drops are visited before live ones, so that none is missed because it opens meanwhile.
#[derive(Debug, Default, Encode, Decode)]
struct Progress {
    #[n(0)]
    has_passed_upcoming: bool,
    /// The drop of the present stage that was visited last.
    #[n(1)]
    last: Option<DropId>,
}

fn key(creator: AccountId) -> Vec<u8> {
    [&keys::SELLER_DETAILS_DUE[..], &creator.bytes()].concat()
}

/// Emits `Edited` for each drop that changes.
pub(crate) fn follow_seller_details(tx: &mut Tx, entry: &Entry, creator: AccountId) -> Result<(), FatalError> {
    if !tx.has(Feature::Bills) {
        return Ok(());
    }

    let details = seller_details::for_drop(tx, creator)?;
    for stage in [Stage::Upcoming, Stage::Live] {
        let newest = list_of_creator(tx, creator, Some(stage), None, DROPS_AT_ONCE)?;
        if newest.len() == DROPS_AT_ONCE && tx.has(Feature::AllOpenDrops) {
            tx.put(key(creator), &Progress::default());
        }
        for before in newest {
            corrections::store(tx, entry, &before, Drop { seller_details: details.clone(), ..before.clone() })?;
        }
    }
    Ok(())
}

fn first_pending(view: &dyn View) -> Result<Option<(AccountId, Progress)>, FatalError> {
    let end = keys::prefix_end(&keys::SELLER_DETAILS_DUE);
    let Some((key, bytes)) = view.scan(&keys::SELLER_DETAILS_DUE, &end, ScanOrder::Forward, 1)?.pop() else {
        return Ok(None);
    };

    let creator = keys::id_at(&key, keys::SELLER_DETAILS_DUE.len())
        .ok_or_else(|| FatalError::new("passing seller details on", "a key without a creator"))?;
    Ok(Some((AccountId::from_bytes(creator), codec::decode(&bytes, "a change of seller details")?)))
}

pub(crate) fn has_seller_changes(view: &dyn View) -> Result<bool, FatalError> {
    Ok(first_pending(view)?.is_some())
}

/// Visits one drop, and returns whether there was anything to do. Emits `Edited` if the drop changes.
pub(crate) fn continue_seller_change(tx: &mut Tx, entry: &Entry) -> Result<bool, FatalError> {
    let Some((creator, progress)) = first_pending(tx)? else { return Ok(false) };
    let stage = if progress.has_passed_upcoming { Stage::Live } else { Stage::Upcoming };

    if let Some(before) = list_of_creator(tx, creator, Some(stage), progress.last, 1)?.pop() {
        let seller_details = seller_details::for_drop(tx, creator)?;
        corrections::store(tx, entry, &before, Drop { seller_details, ..before.clone() })?;
        tx.put(key(creator), &Progress { last: Some(before.id), ..progress });
    } else if progress.has_passed_upcoming {
        tx.delete(key(creator));
    } else {
        tx.put(key(creator), &Progress { has_passed_upcoming: true, last: None });
    }
    Ok(true)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::scheduler::{self, Tick};
    use crate::machine::state_machine::testing::{Machine, drop};
    use crate::selling::drops::{Schedule, list_after};

    fn drops_without_details(machine: &Machine) -> usize {
        list_after(&machine.view, None, usize::MAX).unwrap().iter().filter(|drop| drop.seller_details.is_none()).count()
    }

    #[test]
    fn details_reach_every_open_drop_even_one_that_opens_meanwhile() {
        for (version, missed) in [(9, 20), (10, 0)] {
            let mut machine = Machine::at_version(version).and_product();
            let later = machine.now.after_ms(1_000);
            for n in 1..=2 * (DROPS_AT_ONCE as u128 + 10) {
                machine.run_unchecked(Schedule { starts_at: (n % 2 == 0).then_some(later), ..drop(n) }).unwrap();
            }

            let details = seller_details::SellerDetails {
                is_trader: false,
                legal_name: "Ada".into(),
                address: None,
                email: "ada@example.com".into(),
                phone: None,
                registration: None,
            };
            machine.run(seller_details::Set { creator_id: drop(1).creator_id, details }).unwrap();
            machine.run(Tick::new(50)).unwrap();
            assert_eq!(drops_without_details(&machine), 20);

            machine.now = later;
            while scheduler::is_due(&machine.view, machine.now).unwrap() {
                machine.run_unchecked(Tick::new(50)).unwrap();
            }
            assert_eq!(drops_without_details(&machine), missed);
        }
    }
}
