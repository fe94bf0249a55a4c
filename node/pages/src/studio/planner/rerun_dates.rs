//! The dates of a drop that is run again: those of the earlier one, moved into the future together.
//!
//! The form remembers what it has shown. If the seller changes the start or the first pickup day, the dates that they
//! have left alone move as far. A date that they have typed never moves, however often the form is shown again.

use jiff::Timestamp;
use jiff::civil::{Date, DateTime};
use jiff::tz::TimeZone;
use livedrop_bridge::reruns::{RunDates, Shift};
use livedrop_proto::input::find_time_zone;
use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::models::Drop;

use super::field::Field;
use super::form::PlanForm;
use super::rerun::Original;
use crate::render::format::parse_time;
use crate::views::sale_terms;

/// The fields with a date, in the order in which [`Field::ShownDates`] has them, before the pickup days.
const DATES: [Field; 5] = [Field::Starts, Field::EarlyStarts, Field::Draws, Field::Ends, Field::ShipsBy];
const SEPARATOR: &str = ",";
/// Precedes a remembered date that the seller has typed, so that it no longer equals the value of its field.
const CHOSEN: char = '!';

/// Fills in the dates of a form that has the pickup rows of `original`. One that was cancelled in time keeps its dates.
pub fn suggest(form: &mut PlanForm, original: &Original, now: Timestamp) {
    let drop = &original.drop;
    let early = original.early.as_ref();
    let zone = find_time_zone(sale_terms::zone(drop)).unwrap_or(TimeZone::UTC);
    let local = |at: &str| parse_time(at).map(|at| zone.to_datetime(at));
    let now = zone.to_datetime(now);
    let start = local(&drop.starts_at).unwrap_or(now);
    let slots = || drop.pickup.iter().flat_map(|pickup| &pickup.slots);
    let last_slot_end = slots().filter_map(|slot| local(&slot.ends_at)).max();
    // Without an end of its own, a drop that ships nothing ends with its last pickup.
    let end =
        drop.ends_at.as_deref().and_then(local).filter(|end| !drop.ships_to.is_empty() || Some(*end) != last_slot_end);
    let draw = drop.draw.as_ref().and_then(|draw| local(&draw.draw_at));
    let early_start = early.filter(|early| was_planned(early)).and_then(|early| local(&early.starts_at));
    let first_pickup = slots().next().and_then(|slot| local(&slot.starts_at));

    let run = RunDates {
        start,
        was_planned: was_planned(drop),
        usual_start: original.series.usual_starts_at.as_deref().and_then(local),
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
        let dates = DATES.iter().map(|field| form.get(field));
        let days = form.slots.rows.iter().map(|[day, ..]| day.trim());
        let shown: Vec<String> = dates.chain(days).map(str::to_owned).collect();
        remember(form, shift.with_start(planned_start.unwrap_or(start)), &shown);
    }
}

/// Moves the dates that are still as shown, if the start or the first pickup day is not.
pub fn follow(form: &mut PlanForm, now: Timestamp) {
    let remembered = form.get(Field::ShownDates).to_owned();
    let mut parts = remembered.split(SEPARATOR);
    let Some(old_start) = parts.next().and_then(|start| start.parse::<DateTime>().ok()) else { return };
    let shown: Vec<&str> = parts.collect();
    let Some((shown_dates, shown_days)) = shown.split_at_checked(DATES.len()) else { return };
    let has_pickup = form.has(Field::Pickup);
    let [shown_start, _, shown_draw, shown_end, ..] = *shown_dates else { return };
    let was_planned = !shown_start.is_empty();
    // A time that the seller has not typed must not contradict what they have chosen.
    if form.is(Field::Start, "now") && form.is(Field::Starts, shown_start) {
        form.set(Field::Starts, "");
    }
    if !form.is(Field::Mode, "draw") && form.is(Field::Draws, shown_draw) {
        form.set(Field::Draws, "");
    }
    let local_now = find_time_zone(form.zone()).map(|zone| zone.to_datetime(now));
    let new_start = if form.has(Field::Starts) {
        form.get(Field::Starts).parse().ok()
    } else {
        // Opening now is no reason to move a pickup.
        local_now.filter(|_| was_planned && !has_pickup)
    };
    let old_day = shown_days.first().and_then(|day| day.trim_start_matches(CHOSEN).parse::<Date>().ok());
    let mut by_start = new_start.filter(|new| *new != old_start).map(|new| Shift::between_starts(old_start, new));
    // A menu that was going to open at once keeps its pickup, if it still opens in time for that.
    let cutoff = shown_end.parse::<DateTime>().ok().or(old_day.map(DateTime::from));
    if !was_planned && has_pickup && new_start < cutoff {
        by_start = None;
    }
    let new_day = form.slots.rows.first().filter(|_| has_pickup).and_then(|[day, ..]| day.trim().parse::<Date>().ok());
    // Emptying or overwriting the first of several rows with the day of the next one removes a slot.
    let is_new = |day: &Date| shown_days.iter().all(|shown| shown.trim_start_matches(CHOSEN) != day.to_string());
    let by_pickup = old_day.zip(new_day.filter(is_new)).map(|(old, new)| Shift::between_days(old, new));
    if by_start.is_none() && by_pickup.is_none() {
        return;
    }
    // What belongs to a start or a pickup that was typed earlier stays with it.
    let is_pickup_chosen = has_pickup && shown_days.first().is_some_and(|day| day.starts_with(CHOSEN));
    let for_pickup = by_pickup.or(by_start.filter(|_| !is_pickup_chosen)).unwrap_or_default();
    // A start that an earlier pickup pulls into the past would be refused.
    let is_ahead = local_now.is_none_or(|now| for_pickup.with_start(old_start) > now);
    let start_follows = !shown_start.starts_with(CHOSEN) && (is_ahead || !was_planned);
    let for_start = by_start.or(start_follows.then_some(for_pickup)).unwrap_or_default();
    let mut noted = Vec::new();
    for (field, shown) in DATES.into_iter().zip(shown_dates) {
        if !form.is(field, shown) {
            noted.push(chosen(form.get(field)));
            continue;
        }
        let time = shown.parse::<DateTime>().ok();
        let moved = match field {
            Field::ShipsBy => moved_day(shown, for_pickup),
            Field::Ends => time.map(|at| typed(for_pickup.end(at, has_pickup))),
            _ => time.map(|at| typed(for_start.with_start(at))),
        };
        form.set(field, moved.unwrap_or_default());
        noted.push(form.get(field).to_owned());
    }
    for [day, ..] in &mut form.slots.rows {
        if shown_days.contains(&day.trim()) {
            *day = moved_day(day.trim(), for_pickup).unwrap_or_default();
            noted.push(day.clone());
        } else {
            noted.push(chosen(day.trim()));
        }
    }
    remember(form, for_start.with_start(old_start), &noted);
}

/// Notes the dates that the form shows. `start` is when it opens, also if that is not typed.
fn remember(form: &mut PlanForm, start: DateTime, shown: &[String]) {
    form.set(Field::ShownDates, format!("{}{SEPARATOR}{}", typed(start), shown.join(SEPARATOR)));
}

/// How a date that the seller has typed is remembered.
fn chosen(date: &str) -> String {
    if date.is_empty() { String::new() } else { format!("{CHOSEN}{date}") }
}

/// Whether it was scheduled for later, instead of opening at once.
fn was_planned(drop: &Drop) -> bool {
    parse_time(&drop.starts_at) > parse_time(&drop.created_at)
}

fn typed(at: DateTime) -> String {
    at.strftime("%Y-%m-%dT%H:%M").to_string()
}

fn moved_day(day: &str, shift: Shift) -> Option<String> {
    day.parse().ok().map(|day| shift.day(day).to_string())
}
