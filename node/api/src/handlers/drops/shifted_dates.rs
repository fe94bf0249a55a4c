//! The dates of a duplicate that follow from those of its original.

use jiff::civil::DateTime;
use jiff::tz::TimeZone;
use livedrop_domain::Timestamp;
use livedrop_domain::selling::drops::Drop;
use livedrop_pages_interface::reruns::{RunDates, Shift};
use livedrop_proto::input::{format_day, moment_with_zone, parse_timestamp};
use livedrop_proto::rest::planning::DuplicateDrop;
use livedrop_serializers::format;

/// The time zone of a drop.
struct Clock {
    zone: TimeZone,
    name: String,
}

impl Clock {
    fn local(&self, at: Timestamp) -> DateTime {
        let at = i64::try_from(at.0).ok().and_then(|ms| jiff::Timestamp::from_millisecond(ms).ok());
        self.zone.to_datetime(at.unwrap_or(jiff::Timestamp::MAX))
    }

    /// `None` for a text that is no time. Scheduling refuses it.
    fn read(&self, text: &str) -> Option<DateTime> {
        parse_timestamp(text, Some(&self.name)).ok().map(|at| self.zone.to_datetime(at))
    }

    fn write(&self, at: DateTime) -> String {
        moment_with_zone(self.zone.to_timestamp(at).unwrap_or(jiff::Timestamp::MAX), &self.name)
    }
}

/// Fills in the dates that a request leaves out.
pub fn fill_in(request: &mut DuplicateDrop, original: &Drop, now: Timestamp) {
    let (zone, name) = format::time_zone(original);
    let clock = Clock { zone, name };
    let shift = shift_of(request, original, &clock, now);
    if request.starts_at.is_none() {
        let start = run_dates(original, &clock).opening().map(|at| shift.with_start(at));
        request.starts_at = start.filter(|at| *at > clock.local(now)).map(|at| clock.write(at));
    }
    if request.ends_at.is_none() {
        request.ends_at =
            own_end(original).map(|at| clock.write(shift.end(clock.local(at), original.pickup().is_some())));
    }
    if request.draw_at.is_none() {
        request.draw_at = original.draw.as_ref().map(|draw| clock.write(shift.with_start(clock.local(draw.closes_at))));
    }
    if request.ships_by.is_none() {
        let day = original.terms.as_ref().and_then(|terms| terms.ships_by);
        request.ships_by = day.and_then(|day| u32::try_from(i64::from(day) + shift.days()).ok()).map(format_day);
    }
    if request.pickup.is_none()
        && let Some(terms) = original.pickup()
    {
        let mut pickup = super::pickup::shape(terms);
        for (slot, old) in pickup.slots.iter_mut().zip(&terms.slots) {
            slot.starts_at = clock.write(shift.same_time(clock.local(old.starts_at)));
            slot.ends_at = clock.write(shift.same_time(clock.local(old.ends_at)));
        }
        request.pickup = Some(pickup);
    }
}

fn shift_of(request: &DuplicateDrop, original: &Drop, clock: &Clock, now: Timestamp) -> Shift {
    let dates = run_dates(original, clock);
    let old_start = dates.opening().unwrap_or(dates.start);
    let old_pickup = original.pickup().and_then(|pickup| pickup.slots.first()).map(|slot| slot.starts_at);
    let new_slots = request.pickup.iter().flat_map(|pickup| &pickup.slots);
    let new_pickup = new_slots.filter_map(|slot| clock.read(&slot.starts_at)).min();
    // With both, the cutoff has to stay before the pickup.
    if let Some((old, new)) = old_pickup.zip(new_pickup) {
        return Shift::between_days(clock.local(old).date(), new.date());
    }
    let now = clock.local(now);
    if let Some(new_start) = request.starts_at.as_deref().and_then(|text| clock.read(text)) {
        return Shift::between_starts(old_start, new_start.max(now));
    }
    dates.next(now)
}

fn run_dates(drop: &Drop, clock: &Clock) -> RunDates {
    let pickup = drop.pickup().and_then(|pickup| pickup.slots.first()).map(|slot| slot.starts_at);
    let draw = drop.draw.as_ref().map(|draw| draw.closes_at);
    RunDates {
        start: clock.local(drop.starts_at),
        was_planned: drop.starts_at > drop.created_at,
        usual_start: drop.as_run().usual_start.map(|at| clock.local(at)),
        cutoff: [own_end(drop), draw, pickup].into_iter().flatten().min().map(|at| clock.local(at)),
        has_pickup: pickup.is_some(),
        needs_lead: drop.options.waiting_room.is_some() && pickup.is_none(),
    }
}

/// Its end, unless it has none or ends with its last pickup.
fn own_end(drop: &Drop) -> Option<Timestamp> {
    let slots = drop.pickup().filter(|_| drop.is_pickup_only()).into_iter().flat_map(|pickup| &pickup.slots);
    let implied = slots.map(|slot| slot.ends_at).max().unwrap_or(Timestamp::NEVER);
    (drop.ends_at != implied).then_some(drop.ends_at)
}
