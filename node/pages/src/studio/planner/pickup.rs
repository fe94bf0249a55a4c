//! Pickup: its place, and a row for each slot, in the drop's time zone.

use jiff::civil::{Date, DateTime, Time};
use jiff::{SignedDuration, Span, Timestamp};
use livedrop_proto::input::{moment_to_type, parse_timestamp};
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::pickup::{Pickup, PickupSlot};
use livedrop_translations::{t, text};

use super::check::Checker;
use super::field::Field;
use super::form::PlanForm;
use super::rows::{Column, Layout, Row};
use crate::render::format;
use crate::views::sale_terms;

const DAY: usize = 0;
const FROM: usize = 1;
const UNTIL: usize = 2;
const CAPACITY: usize = 3;
const ID: usize = 4;

/// An end before the start is on the next day if the slot is no longer than this. Otherwise it is likely a mistake.
const OVERNIGHT_MAX: SignedDuration = SignedDuration::from_hours(12);

pub static SLOTS: Layout<5> = Layout {
    id: "slots",
    columns: [
        Column { name: "slot_day", label: "planner-slot-day", attribute: ("type", "date") },
        Column { name: "slot_from", label: "planner-slot-from", attribute: ("type", "time") },
        Column { name: "slot_until", label: "planner-slot-until", attribute: ("type", "time") },
        Column { name: "slot_capacity", label: "planner-slot-capacity", attribute: ("inputmode", "numeric") },
        Column { name: "slot_id", label: "pickup-slot", attribute: ("type", "hidden") },
    ],
    order: [DAY, FROM, UNTIL, CAPACITY, ID],
    add_label: "planner-add-slot",
    rows_max: Pickup::SLOTS_MAX,
};

/// The days from the start of a slot to its end, if the row has only times.
fn implied_days(from: Time, until: Time) -> i32 {
    let is_overnight = until < from && from.duration_until(until) + SignedDuration::from_hours(24) <= OVERNIGHT_MAX;
    i32::from(is_overnight || until == Time::midnight())
}

/// The end of a slot of several days is written like `18:00 +2`, so that it moves with the day of its row.
pub fn rows_of(drop: &Drop) -> Vec<Row<5>> {
    let typed = |at: &str| Some(moment_to_type(format::parse_time(at)?, sale_terms::zone(drop)));
    let row = |slot: &PickupSlot| {
        let (start, end) = typed(&slot.starts_at).zip(typed(&slot.ends_at))?;
        let (day, from) = start.split_once('T')?;
        let mut until = end.split_once('T')?.1.to_owned();
        let (start, end) = start.parse::<DateTime>().ok().zip(end.parse::<DateTime>().ok())?;
        let days = (end.date() - start.date()).get_days();
        if days != implied_days(start.time(), end.time()) {
            until += &format!(" +{days}");
        }
        let capacity = slot.capacity.map(|most| most.to_string()).unwrap_or_default();
        Some([day.to_owned(), from.to_owned(), until, capacity, slot.id.clone().unwrap_or_default()])
    };
    drop.pickup.iter().flat_map(|pickup| &pickup.slots).filter_map(row).collect()
}

pub fn lasts_for_days(rows: &[Row<5>]) -> bool {
    rows.iter().any(|row| row[UNTIL].contains('+'))
}

/// The day and the time at which a row ends. `None` if a cell cannot be read.
fn end_of(day: &str, from: &str, until: &str) -> Option<String> {
    let (time, days) = match until.split_once('+') {
        Some((time, days)) => (time.trim(), days.trim().parse::<u16>().ok()?.into()),
        None => (until, implied_days(from.parse().ok()?, until.parse().ok()?)),
    };
    let day = day.parse::<Date>().ok()?.checked_add(Span::new().days(days)).ok()?;
    Some(format!("{day}T{time}"))
}

/// The field for the rest of a pointer into `/pickup`.
pub fn field_of(form: &PlanForm, pointer: &[&str]) -> String {
    let ["slots", index, rest @ ..] = pointer else { return SLOTS.id.to_owned() };
    let Some((row, _)) = index.parse().ok().and_then(|index| form.slots.filled().nth(index)) else {
        return SLOTS.id.to_owned();
    };
    let column = match rest {
        ["starts_at"] => FROM,
        ["ends_at"] => UNTIL,
        ["capacity"] => CAPACITY,
        _ => DAY,
    };
    form.slots.field(row, column)
}

impl Checker<'_> {
    /// The pickup of a drop, if it has one.
    pub fn pickup(&mut self) -> Option<Pickup> {
        let form = self.form;
        if !form.has(Field::Pickup) {
            return None;
        }
        if !form.has(Field::Place) {
            self.errors.add(Field::Place.name(), t("planner-error-place"));
        }
        if form.slots.filled().next().is_none() {
            self.errors.add(&form.slots.field(0, DAY), t("planner-error-slot"));
        }
        let mut slots: Vec<PickupSlot> = Vec::new();
        for (row, cells) in form.slots.filled() {
            let capacity = self.capacity(row, cells[CAPACITY]);
            let Some((starts, ends)) = self.slot_times(row, cells) else { continue };
            let slot = PickupSlot::builder().starts_at(starts.to_string()).ends_at(ends.to_string());
            let id = Some(cells[ID]).filter(|id| !id.is_empty());
            slots.push(slot.maybe_capacity(capacity).maybe_id(id).build());
        }
        Some(Pickup::builder().place(form.get(Field::Place)).slots(slots).build())
    }

    /// The start and the end of a row.
    fn slot_times(&mut self, row: usize, cells: [&str; 5]) -> Option<(Timestamp, Timestamp)> {
        let form = self.form;
        if let Some(column) = cells[..CAPACITY].iter().position(|cell| cell.is_empty()) {
            self.errors.add(&form.slots.field(row, column), t("planner-error-slot"));
            return None;
        }
        let [day, from, until, ..] = cells;
        let start = format!("{day}T{from}");
        let end = end_of(day, from, until).unwrap_or_else(|| format!("{day}T{until}"));
        let starts = self.errors.parsed(&form.slots.field(row, FROM), parse_timestamp(&start, Some(form.zone())));
        let ends = self.errors.parsed(&form.slots.field(row, UNTIL), parse_timestamp(&end, Some(form.zone())));
        starts.zip(ends)
    }

    fn capacity(&mut self, row: usize, typed: &str) -> Option<u32> {
        let capacity = typed.parse().ok().filter(|most| (1..=Pickup::CAPACITY_MAX).contains(most));
        if capacity.is_none() && !typed.is_empty() {
            let reason = text("planner-error-slot-capacity").with("most", Pickup::CAPACITY_MAX).to_string();
            self.errors.add(&self.form.slots.field(row, CAPACITY), reason);
        }
        capacity
    }
}
