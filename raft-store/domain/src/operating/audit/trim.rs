use super::{Action, Actor, AuditEvent, Head, Record, chain, table};
use crate::foundation::transaction::Tx;
use crate::{Entry, FatalError, Timestamp, View};

/// Whether there are records older than `before`, after number `floor`. The newest record is always kept.
pub(crate) fn needs_trim(view: &dyn View, floor: u64, before: Timestamp) -> Result<bool, FatalError> {
    let first = table::after(view, floor, 1)?.pop();
    Ok(match first {
        Some(first) => first.at < before && first.number < table::head(view)?.number,
        None => false,
    })
}

/// Deletes at most `limit` of the oldest records that are older than `before`, and records the number and the hash of
/// the last deleted one. The first remaining record has that hash as its previous one, so the chain can be verified
/// from there, and trimming can be distinguished from tampering. Returns the number of the last deleted record.
pub(crate) fn trim(
    tx: &mut Tx,
    entry: &Entry,
    floor: u64,
    before: Timestamp,
    limit: usize,
) -> Result<Option<u64>, FatalError> {
    let newest = table::head(tx)?.number;
    let is_expired = |record: &Record| record.at < before && record.number < newest;
    let expired: Vec<Record> = table::after(tx, floor, limit)?.into_iter().take_while(is_expired).collect();
    let Some(last) = expired.last() else { return Ok(None) };
    for record in &expired {
        table::delete(tx, record.number);
    }
    let (subject, detail) = trim_marker(Head { number: last.number, hash: last.hash });
    let event = AuditEvent { actor: Actor::System, action: Action::TrailTrimmed, subject, detail };
    chain::record(tx, entry, "clock", event)?;
    Ok(Some(last.number))
}

/// The head from which the first of all remaining records continues: the start, or what was recorded as trimmed.
pub(crate) fn chain_start(records: &[Record]) -> Head {
    let Some(first) = records.first() else { return Head::default() };
    let before = Head { number: first.number.saturating_sub(1), hash: first.previous };
    let (subject, detail) = trim_marker(before);
    let is_trim_record =
        |record: &Record| record.action == Action::TrailTrimmed && record.subject == subject && record.detail == detail;
    if records.iter().any(is_trim_record) { before } else { Head::default() }
}

/// The subject and the detail of the record about trimming up to `last`.
fn trim_marker(last: Head) -> (String, String) {
    (last.number.to_string(), format!("hash={}", blake3::Hash::from(last.hash).to_hex()))
}

#[cfg(test)]
mod tests {
    use crate::DAY_MS;
    use crate::foundation::commands::Command;
    use crate::machine::scheduler::{AUDIT_STEP_MS, Retention, Tick, audit_trail_needs_trim};
    use crate::machine::state_machine::testing::{Machine, account};
    use crate::operating::audit::{Action, Head, after, verify};
    use crate::people::accounts::{self, Role};

    /// Five accounts, registered one per day.
    fn recorded() -> Machine {
        let mut machine = Machine::default();
        for n in 1..=5 {
            machine.run(accounts::Command::Register(account(n, Role::Buyer))).expect("the address is free");
            machine.now.0 += DAY_MS;
        }
        machine
    }

    fn tick(machine: &mut Machine, budget: u32, keep_ms: u64) {
        let tick = Tick::with_event_log_retention(budget, Retention::default()).with_audit_retention(keep_ms);
        machine.run(Command::Scheduler(tick)).expect("a tick is never rejected");
    }

    fn needs_trim(machine: &Machine, keep_ms: u64) -> bool {
        audit_trail_needs_trim(&machine.view, machine.now, keep_ms).expect("in-memory reads do not fail")
    }

    #[test]
    fn trimmed_chain_verifies_from_the_first_remaining_record() {
        let mut machine = recorded();
        let before = after(&machine.view, 0, 10).expect("in-memory reads do not fail");
        assert!(!needs_trim(&machine, 5 * DAY_MS) && needs_trim(&machine, 3 * DAY_MS));
        tick(&mut machine, 100, 3 * DAY_MS);
        assert!(!needs_trim(&machine, 3 * DAY_MS));
        let left = after(&machine.view, 0, 10).expect("in-memory reads do not fail");
        assert_eq!(left.iter().map(|record| record.number).collect::<Vec<_>>(), [3, 4, 5, 6]);
        let begin = Head { number: 2, hash: before[1].hash };
        assert_eq!(left[0].previous, begin.hash);
        verify(begin, &left).expect("nothing else changed");
        let trimmed = left.last().expect("there are four");
        let hash = blake3::Hash::from(begin.hash).to_hex();
        assert_eq!(
            (trimmed.action, &trimmed.subject, &trimmed.detail),
            (Action::TrailTrimmed, &"2".into(), &format!("hash={hash}"))
        );
    }

    #[test]
    fn trimming_is_bounded_and_keeps_the_newest_record() {
        let mut machine = recorded();
        machine.now.0 += 100 * DAY_MS;
        let mut lengths = Vec::new();
        while needs_trim(&machine, DAY_MS) {
            tick(&mut machine, 4, DAY_MS);
            lengths.push(after(&machine.view, 0, 10).expect("in-memory reads do not fail").len());
        }
        assert!(lengths.len() > 1, "a tick trims a bounded number: {lengths:?}");
        let left = after(&machine.view, 0, 10).expect("in-memory reads do not fail");
        assert!(left.iter().all(|record| record.action == Action::TrailTrimmed), "{left:?}");
    }

    #[test]
    fn tick_without_audit_retention_trims_nothing() {
        let mut machine = recorded();
        machine.tick();
        assert_eq!(after(&machine.view, 0, 10).expect("in-memory reads do not fail").len(), 5);
        assert!(!needs_trim(&machine, 5 * DAY_MS - AUDIT_STEP_MS / 2));
    }
}
