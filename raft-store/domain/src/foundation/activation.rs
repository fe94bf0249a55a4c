//! Writes the row of the [state version](crate::storage::state_version).

use crate::FatalError;
use crate::foundation::transaction::Tx;
use crate::storage::state_version::{LATEST, StateVersion, UnsupportedVersion, current, read, state_version_key};

pub(crate) fn set_has_fences(tx: &mut Tx, has_fences: bool) -> Result<(), FatalError> {
    let row = StateVersion { fences: has_fences.then_some(true), ..read(tx)? };
    tx.put(state_version_key(), &row);
    // Stays set for the rest of the entry, so that a rollback cannot leave it unset.
    tx.may_have_fences |= has_fences;
    Ok(())
}

/// Activates a version; an older one than the active one changes nothing.
pub(crate) fn activate(tx: &mut Tx, version: u32) -> Result<u32, FatalError> {
    let before = current(tx)?;
    if version > LATEST {
        return Err(FatalError::new("activating a state version", UnsupportedVersion { version }));
    }
    if version > before {
        let row = StateVersion { version, ..read(tx)? };
        tx.put(state_version_key(), &row);
        tx.state_version = version;
    }
    crate::selling::sales::skip_backfill_if_empty(tx, before, version)?;
    crate::books::journal::skip_backfill_if_empty(tx)?;
    crate::catalogue::shelf::skip_backfill_if_empty(tx)?;
    crate::catalogue::shelf::skip_stocked_backfill_if_empty(tx)?;
    crate::selling::drops::skip_backfill_if_empty(tx)?;
    crate::notifying::messaging::skip_backfill_if_empty(tx)?;
    Ok(version.max(before))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::state_machine::testing::Machine;
    use crate::operating::members::{ActivateVersion, Command, Reply};
    use crate::storage::state_version::{Feature, INITIAL};

    fn activate(machine: &mut Machine, version: u32) -> Result<crate::Reply, crate::Rejection> {
        machine.run_unchecked(Command::ActivateVersion(ActivateVersion { version }))
    }

    #[test]
    fn cluster_starts_at_the_initial_version_and_never_goes_back() {
        let mut machine = Machine::at_version(INITIAL);
        assert_eq!(current(&machine.view).ok(), Some(INITIAL));
        for (requested, active) in [(2, 2), (1, 2), (2, 2)] {
            assert_eq!(activate(&mut machine, requested), Ok(Reply::VersionActivated(active).into()), "{requested}");
            assert_eq!(current(&machine.view).ok(), Some(active));
        }
    }

    #[test]
    fn feature_is_active_from_its_version_on() {
        let mut machine = Machine::at_version(INITIAL);
        for (version, is_active) in [(2, false), (3, true), (LATEST, true)] {
            activate(&mut machine, version).expect("the version is supported");
            assert_eq!(Feature::Draws.is_active(&machine.view).ok(), Some(is_active), "{version}");
        }
    }

    #[test]
    #[should_panic(expected = "UnsupportedVersion")]
    fn unsupported_version_stops_the_node_before_the_entry_is_applied() {
        let _stopped = activate(&mut Machine::at_version(INITIAL), LATEST + 1);
    }
}
