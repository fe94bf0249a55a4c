//! The results of scheduled backups, as their job reports them.
//!
//! They are in the state so that every node knows them, also after a restart and if it has joined later.

use minicbor::{Decode, Encode};

use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::foundation::typed::replies;
use crate::storage::keys::{self, key};
use crate::storage::rows;
use crate::values::time::Rewind;
use crate::{ApplyError, Entry, FatalError, Feature, HOUR_MS, MINUTE_MS, Timestamp, View};

/// The age at which the last good backup is overdue. It leaves a daily job two hours; the shipped alerts use it too.
pub const OVERDUE_AFTER_MS: u64 = 26 * HOUR_MS;
/// A sale should be in a stored backup after this long.
const BEHIND_AFTER_MS: u64 = 10 * MINUTE_MS;
/// A backup has the time of the node that took it, and a sale has that of the leader.
const CLOCK_MARGIN_MS: u64 = 2_000;
/// The longest reason for a failure, in characters.
pub const REASON_MAX: usize = 200;

/// The stored row.
#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode)]
pub struct Status {
    /// When the newest good backup was taken; `None` if none was recorded.
    #[n(0)]
    pub last_success: Option<Timestamp>,
    /// Present if the last run failed.
    #[n(1)]
    pub failure: Option<Failure>,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Failure {
    #[n(0)]
    pub at: Timestamp,
    #[n(1)]
    pub reason: String,
}

/// The stored row of the sales that no recorded backup has.
#[derive(Debug, Clone, Copy, Encode, Decode)]
struct UnsavedSales {
    /// The first of them, or the time of the backup during which they began.
    #[n(0)]
    since: Timestamp,
    #[n(1)]
    last: Timestamp,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Command {
    #[n(0)]
    Record(#[n(0)] Record),
}

/// Records the result of a run.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Record {
    /// A backup was verified and stored.
    #[n(0)]
    Succeeded {
        #[n(0)]
        taken_at: Timestamp,
    },
    #[n(1)]
    Failed {
        #[n(0)]
        reason: String,
    },
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Reply {
    #[n(0)]
    Recorded,
}

replies! {
    Backups:
    Record(Record) -> () { Reply::Recorded => () }
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Rejection {
    /// The reason is empty, too long or has control characters, or state version 4 is not active.
    #[n(0)]
    BadField,
}

fn row_key() -> Vec<u8> {
    key(keys::BACKUP_STATUS, &[])
}

/// The recorded results; empty if there are none.
pub fn status(view: &dyn View) -> Result<Status, FatalError> {
    Ok(rows::read_row(view, &row_key(), "the status of backups")?.unwrap_or_default())
}

/// The last log entry in which an order was paid, or a paid one was shipped, refunded, withdrawn or disputed. A backup
/// is due while the newest one ends before it. It is 0 if there has been none since state version 7.
pub fn last_sale_index(view: &dyn View) -> Result<u64, FatalError> {
    Ok(rows::read_row(view, &keys::LAST_SALE, "the index of the last sale")?.unwrap_or(0))
}

/// For how many milliseconds sales have been waiting for a backup, if that is too long.
pub fn behind_ms(view: &dyn View, now: Timestamp) -> Result<Option<u64>, FatalError> {
    Ok(unsaved_sales(view)?.map(|sales| now.since_ms(sales.since)).filter(|ms| *ms > BEHIND_AFTER_MS))
}

fn unsaved_sales(view: &dyn View) -> Result<Option<UnsavedSales>, FatalError> {
    rows::read_row(view, &keys::UNSAVED_SALES, "the sales that no backup has")
}

pub(crate) fn note_sale(tx: &mut Tx, entry: &Entry) -> Result<(), FatalError> {
    if Feature::BackupsAfterSales.is_active(tx)? {
        tx.put(keys::LAST_SALE, &entry.index);
    }
    if Feature::UnsavedSales.is_active(tx)? {
        let since = unsaved_sales(tx)?.map_or(entry.now, |sales| sales.since);
        tx.put(keys::UNSAVED_SALES, &UnsavedSales { since, last: entry.now });
    }
    Ok(())
}

fn note_backup(tx: &mut Tx, taken_at: Timestamp) -> Result<(), FatalError> {
    let Some(sales) = unsaved_sales(tx)? else { return Ok(()) };
    if sales.last.since_ms(taken_at) <= CLOCK_MARGIN_MS {
        tx.delete(keys::UNSAVED_SALES);
    } else {
        tx.put(keys::UNSAVED_SALES, &UnsavedSales { since: sales.since.max(taken_at), ..sales });
    }
    Ok(())
}

/// Rejects: `BadField`.
pub(crate) fn apply(tx: &mut Tx, entry: &Entry, Command::Record(record): Command) -> Result<Reply, ApplyError> {
    ensure(Feature::BackupResults.is_active(tx)?, Rejection::BadField)?;
    let last_success = status(tx)?.last_success;
    let status = match record {
        // A time in the future would silence the alert until then.
        Record::Succeeded { taken_at } => {
            note_backup(tx, taken_at)?;
            Status { last_success: last_success.max(Some(taken_at.min(entry.now))), failure: None }
        }
        Record::Failed { reason } => {
            let has_valid_length = (1..=REASON_MAX).contains(&reason.chars().count());
            ensure(has_valid_length && !reason.chars().any(char::is_control), Rejection::BadField)?;
            Status { last_success, failure: Some(Failure { at: entry.now, reason }) }
        }
    };
    tx.put(row_key(), &status);
    Ok(Reply::Recorded)
}

/// Keeps a backup from counting as recent until the time that was wrong has come.
pub(crate) fn rewind(tx: &mut Tx, rewind: Rewind) -> Result<(), FatalError> {
    let before = status(tx)?;
    if let Some(at) = before.last_success {
        tx.put(row_key(), &Status { last_success: Some(rewind.past(at)), ..before });
    }
    if let Some(UnsavedSales { since, last }) = unsaved_sales(tx)? {
        tx.put(keys::UNSAVED_SALES, &UnsavedSales { since: rewind.past(since), last: rewind.past(last) });
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checking::sample_shop;
    use crate::machine::state_machine::testing::{Machine, terms};
    use crate::selling::drops;

    fn record(machine: &mut Machine, record: Record) -> Result<Status, crate::Rejection> {
        machine.run(Command::Record(record))?;
        Ok(status(&machine.view).expect("in-memory reads do not fail"))
    }

    fn succeeded(ms: u64) -> Record {
        Record::Succeeded { taken_at: Timestamp(ms) }
    }

    fn failed(reason: &str) -> Record {
        Record::Failed { reason: reason.to_owned() }
    }

    #[test]
    fn a_failure_keeps_the_last_good_backup_and_ends_with_the_next_one() {
        let mut machine = Machine::at_version(1).and_creator();
        assert_eq!(record(&mut machine, succeeded(5)), Err(Rejection::BadField.into()), "before state version 4");
        machine.activate_latest_version();
        record(&mut machine, succeeded(5)).expect("it is valid");
        let status = record(&mut machine, failed("disk full")).expect("it is valid");
        assert_eq!(status.last_success, Some(Timestamp(5)));
        assert_eq!(status.failure, Some(Failure { at: machine.now, reason: "disk full".to_owned() }));
        assert_eq!(record(&mut machine, succeeded(9)), Ok(Status { last_success: Some(Timestamp(9)), failure: None }));
    }

    #[test]
    fn the_last_good_backup_is_never_in_the_future_and_never_gets_older() {
        let mut machine = Machine::with_creator();
        let newest = record(&mut machine, succeeded(u64::MAX)).expect("it is valid").last_success;
        assert_eq!(newest, Some(machine.now));
        assert_eq!(record(&mut machine, succeeded(5)).expect("it is valid").last_success, newest);
    }

    #[test]
    fn a_paid_order_makes_a_backup_due_and_a_hold_does_not() {
        let last_sale = |machine: &Machine| last_sale_index(&machine.view).expect("in-memory reads do not fail");
        let mut machine = Machine::at_version(6).and_product();
        let mut schedule = drops::Schedule { terms: Some(terms()), per_customer_limit: 0, ..sample_shop::drop(1) };
        schedule.items[0].stock = 100;
        machine.run(schedule).expect("it is valid");
        machine.paid_parcel(1, 1, 1);
        assert_eq!(last_sale(&machine), 0, "before state version 7");

        machine.activate_latest_version();
        machine.paid_parcel(2, 1, 1);
        let paid_index = machine.index;
        assert_eq!(last_sale(&machine), paid_index);

        machine.place(3, 1, 1).expect("there are enough");
        machine.tick();
        record(&mut machine, succeeded(5)).expect("it is valid");
        assert_eq!(last_sale(&machine), paid_index);
    }

    #[test]
    fn backups_are_behind_while_a_sale_has_waited_for_over_ten_minutes() {
        let mut machine = Machine::with_parcels(9);
        let start = machine.now;
        let minute = |minutes: u64| start.after_ms(minutes * MINUTE_MS);
        let behind = |machine: &Machine, at| behind_ms(&machine.view, minute(at)).unwrap().map(|ms| ms / MINUTE_MS);
        assert_eq!(behind(&machine, 300), None, "nothing was sold");

        machine.paid_parcel(1, 1, 1);
        machine.now = minute(8);
        machine.paid_parcel(2, 2, 1);
        assert_eq!([behind(&machine, 10), behind(&machine, 11)], [None, Some(11)]);

        record(&mut machine, succeeded(minute(5).0)).expect("it is valid");
        record(&mut machine, failed("disk full")).expect("it is valid");
        assert_eq!([behind(&machine, 15), behind(&machine, 20)], [None, Some(15)], "it lacks the second sale");

        record(&mut machine, succeeded(minute(8).0)).expect("it is valid");
        assert_eq!(behind(&machine, 300), None);
    }

    #[test]
    fn a_reason_is_one_short_line() {
        let mut machine = Machine::with_creator();
        for reason in ["", "two\nlines", "\u{1b}[2J", &"ü".repeat(REASON_MAX + 1)] {
            assert_eq!(record(&mut machine, failed(reason)), Err(Rejection::BadField.into()), "{reason:?}");
        }
        record(&mut machine, failed(&"ü".repeat(REASON_MAX))).expect("characters count, not bytes");
    }
}
