//! Backfills rows that older versions did not write, in bounded ticks.
//!
//! A new index row is written together with the row it refers to. For existing rows it is added here, in key order,
//! from a cursor that is stored in the state, so the result is a function of the log. A new kind of index row is a new
//! [`Step`] at the end; a state that completed the earlier steps continues with it.

use minicbor::{Decode, Encode};

use crate::foundation::transaction::Tx;
use crate::people::accounts;
use crate::selling::drops;
use crate::{DropId, Entry, FatalError, SessionId};

/// All earlier steps are complete, and of this one all rows up to the id.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Encode, Decode)]
pub(super) struct BackfillProgress {
    #[n(0)]
    step: Step,
    #[n(1)]
    drop: Option<DropId>,
    #[n(2)]
    session: Option<SessionId>,
}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Encode, Decode)]
#[cbor(index_only)]
enum Step {
    /// The index of drops by product.
    #[default]
    #[n(0)]
    DropByProductIndex,
    /// Scheduled deletions of sessions.
    #[n(1)]
    SessionExpiryIndex,
    #[n(2)]
    Done,
}

impl BackfillProgress {
    pub fn is_done(self) -> bool {
        self.step == Step::Done
    }
}

/// Processes at most `limit` rows. Returns the number of processed rows, at least one, and the new progress.
pub(super) fn advance(
    tx: &mut Tx,
    entry: &Entry,
    before: BackfillProgress,
    limit: usize,
) -> Result<(usize, BackfillProgress), FatalError> {
    let (processed, after) = match before.step {
        Step::DropByProductIndex => {
            let page = drops::list_after(tx, before.drop, limit)?;
            for drop in &page {
                drops::ensure_product_index(tx, drop)?;
            }
            let last = page.last().map(|drop| drop.id);
            (page.len(), BackfillProgress { drop: last.or(before.drop), ..before })
        }
        Step::SessionExpiryIndex => {
            let page = accounts::sessions_after(tx, before.session, limit)?;
            for session in &page {
                accounts::ensure_expiry_scheduled(tx, entry, session)?;
            }
            let last = page.last().map(|session| session.id);
            (page.len(), BackfillProgress { session: last.or(before.session), ..before })
        }
        Step::Done => return Ok((0, before)),
    };
    if processed == limit {
        return Ok((processed, after));
    }
    let step = match before.step {
        Step::DropByProductIndex => Step::SessionExpiryIndex,
        Step::SessionExpiryIndex | Step::Done => Step::Done,
    };
    Ok((processed.max(1), BackfillProgress { step, ..BackfillProgress::default() }))
}

#[cfg(test)]
mod tests {
    use crate::foundation::commands;
    use crate::machine::scheduler::{Tick, is_due, needs_backfill};
    use crate::machine::state_machine::testing::{Machine, drop};
    use crate::people::accounts::{Command, SignIn, session};
    use crate::selling::drops;
    use crate::selling::drops::of_product;
    use crate::storage::keys;
    use crate::{DropId, SessionId};

    /// Five drops of a product and five sessions without index rows, as an older version left them.
    fn state_of_an_older_program() -> Machine {
        let mut machine = Machine::with_product();
        for n in 1..=5 {
            let schedule = drops::Schedule { drop_id: DropId::from_u128(n), ..drop(n) };
            machine.run(drops::Command::Schedule(schedule)).expect("the creator is allowed");
            let (session_id, account_id) = (SessionId::from_u128(n), drop(1).creator_id);
            let sign_in = SignIn {
                session_id,
                account_id,
                refresh_hash: [1; 32],
                lifetime_ms: 1_000 * n as u64,
                session_epoch: None,
                device: None,
            };
            machine.run(Command::SignIn(sign_in)).expect("the account exists");
        }
        machine.view.0.retain(|key, _| key[0] != keys::DROP_BY_PRODUCT && key[0] != keys::SESSION_EXPIRY);
        machine
    }

    fn backfill(machine: &mut Machine, budget: u32) -> usize {
        let mut ticks = 0;
        while needs_backfill(&machine.view).expect("in-memory reads do not fail") {
            let tick = commands::Command::Scheduler(Tick::new(budget).with_backfill());
            machine.run_unchecked(tick).expect("a tick is never rejected");
            ticks += 1;
        }
        ticks
    }

    #[test]
    fn rows_missing_from_older_versions_are_backfilled_in_bounded_ticks() {
        for budget in [1, 2, 7, 1_000] {
            let mut machine = state_of_an_older_program();
            machine.now.0 += 2_500;
            let ticks = backfill(&mut machine, budget);
            assert!(budget == 1_000 || ticks > 1, "{ticks} ticks of {budget}");
            let listed = of_product(&machine.view, drop(1).product_id, None, 9).expect("in-memory reads do not fail");
            assert_eq!(listed.len(), 5);
            // Expired sessions are deleted, and the others when they expire.
            let open = |machine: &Machine| {
                (1..=5)
                    .filter(|n| session(&machine.view, SessionId::from_u128(*n)).is_ok_and(|it| it.is_some()))
                    .count()
            };
            machine.tick();
            assert_eq!(open(&machine), 3);
            machine.now.0 += 10_000;
            machine.tick();
            assert_eq!((open(&machine), is_due(&machine.view, machine.now).ok()), (0, Some(false)));
        }
    }

    #[test]
    fn backfill_leaves_complete_rows_alone_and_runs_once() {
        let mut machine = Machine::with_drop(5);
        let (session_id, account_id) = (SessionId::from_u128(1), drop(1).creator_id);
        let (refresh_hash, lifetime_ms, session_epoch, device) = ([1; 32], 1_000, None, None);
        let sign_in = SignIn { session_id, account_id, refresh_hash, lifetime_ms, session_epoch, device };
        machine.run(Command::SignIn(sign_in)).expect("the account exists");
        let rows = |machine: &Machine| -> Vec<_> {
            let is_index = |key: &&Vec<u8>| matches!(key[0], keys::DROP_BY_PRODUCT | keys::SESSION_EXPIRY);
            machine.view.0.keys().filter(is_index).cloned().collect()
        };
        let before = rows(&machine);
        backfill(&mut machine, 1_000);
        assert_eq!(rows(&machine), before);
        assert_eq!(backfill(&mut machine, 1_000), 0);
    }
}
