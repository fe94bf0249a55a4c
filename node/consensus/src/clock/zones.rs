//! Brings the offsets of time zones into the log, so that all nodes give the journal's rows the same dates.

use std::collections::BTreeSet;

use jiff::ToSpan;
use jiff::civil::date;
use jiff::tz::TimeZone;
use livedrop_domain::books::journal::{self, OFFSETS_MAX, Offset, SetZone};
use livedrop_domain::selling::drops;
use livedrop_domain::{FatalError, Request, Timestamp, View};
use livedrop_proto::input::find_time_zone;
use livedrop_store::Reader;

use crate::propose::Proposer;

/// No shop has older orders.
const FIRST_YEAR: i16 = 2025;
/// How long offsets last. Each drop that is scheduled in the zone renews them.
const YEARS_AHEAD: i16 = 15;
/// Applying entries waits for a read, so each one is short.
const DROPS_AT_ONCE: usize = 100;

/// The command that stores the offsets of a zone, unless the state has them already.
pub fn zone_update(view: &dyn View, name: &str, now: Timestamp) -> Result<Option<SetZone>, FatalError> {
    let Some(offsets) = offsets_of(name, now) else { return Ok(None) };
    if journal::offsets(view, name)? == offsets {
        return Ok(None);
    }
    Ok(Some(SetZone { name: name.to_owned(), offsets }))
}

fn offsets_of(name: &str, now: Timestamp) -> Option<Vec<Offset>> {
    let zone = find_time_zone(name)?;
    let start = date(FIRST_YEAR, 1, 1).to_zoned_datetime(TimeZone::UTC).ok()?.timestamp();
    let last_year = date(1970, 1, 1).saturating_add(i64::from(now.day()).days()).year() + YEARS_AHEAD;

    let mut offsets = vec![Offset { since: Timestamp(0), seconds: zone.to_offset(start).seconds() }];
    for transition in zone.following(start).take(OFFSETS_MAX - 1) {
        if zone.to_datetime(transition.timestamp()).year() > last_year {
            break;
        }
        let since = Timestamp(transition.timestamp().as_millisecond().unsigned_abs());
        offsets.push(Offset { since, seconds: transition.offset().seconds() });
    }
    Some(offsets)
}

/// Stores the zones of the drops from before the journal. Returns whether its backfill may run.
pub(super) async fn prepare_journal(reader: &Reader, proposer: &Proposer, now: Timestamp) -> bool {
    if reader.try_read(|view| journal::has_begun(view)).unwrap_or(false) {
        return true;
    }

    let mut names = BTreeSet::new();
    let mut after = None;
    loop {
        let Ok(page) = reader.try_read(|view| drops::list_after(view, after, DROPS_AT_ONCE)) else { return false };
        let Some(last) = page.last() else { break };
        after = Some(last.id);
        names.extend(page.into_iter().filter_map(|drop| drop.time_zone));
        tokio::task::yield_now().await;
    }

    for name in names {
        let Ok(update) = reader.try_read(|view| zone_update(view, &name, now)) else { return false };
        let Some(command) = update else { continue };
        if proposer.propose(Request::new(format!("clock-{}", now.0), command)).await.is_err() {
            return false;
        }
    }
    true
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW: Timestamp = Timestamp(1_800_000_000_000);

    #[test]
    fn offsets_follow_summer_time_and_stay_the_same_within_a_year() {
        let berlin = offsets_of("Europe/Berlin", NOW).unwrap();
        let winter = Offset { since: Timestamp(0), seconds: 3_600 };
        let summer_of_2025 = Offset { since: Timestamp(1_743_296_400_000), seconds: 7_200 };
        assert_eq!(berlin[..2], [winter, summer_of_2025]);
        assert_eq!(offsets_of("Europe/Berlin", NOW.after_ms(300 * livedrop_domain::DAY_MS)), Some(berlin));

        assert_eq!(offsets_of("Asia/Kathmandu", NOW).unwrap()[0].seconds, 20_700);
        assert_eq!(offsets_of("Europe/Atlantis", NOW), None);
    }
}
