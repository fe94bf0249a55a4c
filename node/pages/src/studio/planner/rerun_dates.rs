//! The dates of a drop that is run again: those of the earlier one, moved into the future together.

use jiff::Timestamp;
use jiff::civil::DateTime;
use jiff::tz::TimeZone;
use livedrop_pages_interface::reruns::{RunDates, Shift};
use livedrop_proto::input::find_time_zone;
use livedrop_proto::rest::Time;
use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::models::Drop;

use super::field::Field;
use super::form::PlanForm;
use super::rerun::Original;
use crate::views::sale_terms;

const DATES: [Field; 5] = [Field::Starts, Field::EarlyStarts, Field::Draws, Field::Ends, Field::ShipsBy];

/// Fills in the dates of a form that has the pickup rows of `original`. One that was cancelled in time keeps its dates.
pub fn suggest(form: &mut PlanForm, original: &Original, now: Timestamp) {
    let drop = &original.drop;
    let early = original.early.as_ref();
    let zone = find_time_zone(sale_terms::zone(drop)).unwrap_or(TimeZone::UTC);
    let local = |at: Time| zone.to_datetime(at.timestamp());
    let now = zone.to_datetime(now);
    let start = local(drop.starts_at);
    let slots = || drop.pickup.iter().flat_map(|pickup| &pickup.slots);
    let last_slot_end = slots().filter_map(|slot| slot.end().map(local)).max();
    // Without an end of its own, a drop that ships nothing ends with its last pickup.
    let end = drop.ends_at.map(local).filter(|end| !drop.ships_to.is_empty() || Some(*end) != last_slot_end);
    let draw = drop.draw.as_ref().map(|draw| local(draw.draw_at));
    let early_start = early.filter(|early| was_planned(early)).map(|early| local(early.starts_at));
    let first_pickup = slots().next().and_then(|slot| slot.start().map(local));

    let run = RunDates {
        start,
        was_planned: was_planned(drop),
        usual_start: original.series.usual_starts_at.map(local),
        cutoff: [draw, end, first_pickup].into_iter().flatten().min(),
        has_pickup: first_pickup.is_some(),
        needs_lead: early.is_some() || drop.waiting_room.is_some() && first_pickup.is_none(),
    };
    let planned_start = run.opening();
    let deadline = if run.has_pickup && !run.needs_lead { run.cutoff } else { planned_start };
    let was_cancelled_in_time = drop.status == DropStatus::Cancelled && deadline.is_some_and(|at| at > now);
    let mut shift = if was_cancelled_in_time { Shift::default() } else { run.next(now) };
    // A sale of several days closes at its usual hour, whenever the seller opens it.
    if run.cutoff.is_some_and(|cutoff| cutoff.duration_since(start).as_hours() >= 48) {
        shift = Shift::of_days(shift.days());
    }

    // An opening that has passed is left empty, so that the run opens at once.
    let with_start =
        |at: Option<DateTime>| at.map(|at| shift.with_start(at)).filter(|at| *at > now).map(typed).unwrap_or_default();
    form.set(Field::Starts, with_start(planned_start));
    form.set(Field::EarlyStarts, with_start(early_start));
    form.set(Field::Draws, with_start(draw));
    form.set(Field::Ends, with_start(end));
    // A delay has replaced the planned date, and says nothing about the next run.
    let ships_by = drop.ships_by.as_deref().filter(|_| drop.delay_reason.is_none());
    form.set(Field::ShipsBy, ships_by.and_then(|day| moved_day(day, shift)).unwrap_or_default());
    for [day, ..] in &mut form.slots.rows {
        *day = moved_day(day, shift).unwrap_or_default();
    }
    if DATES.iter().any(|field| form.has(*field)) || first_pickup.is_some() {
        form.set(Field::Zone, sale_terms::zone(drop));
    }
}

/// Whether it was scheduled for later, instead of opening at once.
fn was_planned(drop: &Drop) -> bool {
    drop.starts_at > drop.created_at
}

fn typed(at: DateTime) -> String {
    at.strftime("%Y-%m-%dT%H:%M").to_string()
}

fn moved_day(day: &str, shift: Shift) -> Option<String> {
    day.parse().ok().map(|day| shift.day(day).to_string())
}
