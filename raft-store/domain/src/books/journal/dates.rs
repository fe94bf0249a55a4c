//! A seller's date, which does not go back into a month that has ended.

use super::types::Head;
use super::zones::local_day;
use super::{first_of_month, table};
use crate::foundation::transaction::Tx;
use crate::storage::{keys, rows};
use crate::values::time::Rewind;
use crate::{AccountId, DAY_MS, FatalError, Feature, Timestamp, View};

/// The most days by which a row is postdated to keep a month closed. That covers any change of zone. If a clock was further
/// ahead, its months had not really ended, and keeping them closed would put every sale into the wrong tax return.
pub const POSTDATED_DAYS_MAX: u32 = 3;

/// The seller's date. All earlier months are closed.
pub fn today(view: &dyn View, creator: AccountId, now: Timestamp) -> Result<u32, FatalError> {
    table::head(view, creator)?.today(view, now)
}

/// The zone of the seller's dates. It is UTC until she has sold something in a drop with a zone.
pub fn time_zone(view: &dyn View, creator: AccountId) -> Result<Option<String>, FatalError> {
    Ok(table::head(view, creator)?.time_zone)
}

impl Head {
    fn today(&self, view: &dyn View, now: Timestamp) -> Result<u32, FatalError> {
        let zone = self.time_zone.as_deref();
        let day = local_day(view, zone, now)?;

        let mut open_from = self.open_from;
        let latest = latest_time(view)?;
        if latest > now {
            open_from = open_from.max(first_of_month(local_day(view, zone, latest)?));
        }

        if open_from.saturating_sub(day) > POSTDATED_DAYS_MAX {
            return Ok(day);
        }
        Ok(day.max(open_from))
    }

    /// Returns the seller's date, and notes that the months before it are closed.
    pub(super) fn advance(&mut self, view: &dyn View, now: Timestamp) -> Result<u32, FatalError> {
        let today = self.today(view, now)?;
        self.open_from = first_of_month(today);
        Ok(today)
    }

    /// Changes the seller's zone. A month that has ended in the former one stays closed.
    pub(super) fn move_to(&mut self, view: &dyn View, zone: &str, now: Timestamp) -> Result<(), FatalError> {
        if self.time_zone.as_deref() == Some(zone) {
            return Ok(());
        }

        if self.rows() > 0 {
            self.advance(view, now)?;
        }
        self.time_zone = Some(zone.to_owned());
        Ok(())
    }
}

/// The time that the state had reached when it was set back.
fn latest_time(view: &dyn View) -> Result<Timestamp, FatalError> {
    Ok(rows::read_row(view, &keys::JOURNAL_LATEST_TIME, "the journal's latest time")?.unwrap_or_default())
}

/// Keeps the months closed that had ended before the time was set back, also for sellers without a row since.
pub(crate) fn rewind(tx: &mut Tx, rewind: Rewind) -> Result<(), FatalError> {
    if !tx.has(Feature::Journal) {
        return Ok(());
    }

    let limit = rewind.to.after_ms(u64::from(POSTDATED_DAYS_MAX) * DAY_MS);
    let reached = [latest_time(tx)?, rewind.to.after_ms(rewind.by_ms)];
    let latest = reached.into_iter().filter(|time| *time <= limit).max().unwrap_or_default();
    tx.put(keys::JOURNAL_LATEST_TIME, &latest);
    Ok(())
}
