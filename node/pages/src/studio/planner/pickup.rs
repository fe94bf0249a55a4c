//! Pickup: its place, and a row for each slot, in the drop's time zone.

use livedrop_proto::input::{moment_to_type, parse_timestamp};
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::pickup::{Pickup, PickupSlot};
use livedrop_texts::t;

use super::check::Checker;
use super::field::Field;
use super::rows::{Column, Layout, Row};
use crate::render::format;
use crate::views::sale_terms;

pub static SLOTS: Layout = Layout {
    id: "slots",
    columns: [
        Column { name: "slot_day", label: "planner-slot-day", attribute: ("type", "date") },
        Column { name: "slot_from", label: "planner-slot-from", attribute: ("type", "time") },
        Column { name: "slot_until", label: "planner-slot-until", attribute: ("type", "time") },
    ],
    order: [0, 1, 2],
    add_label: "planner-add-slot",
    rows_max: Pickup::SLOTS_MAX,
};

pub fn rows_of(drop: &Drop) -> Vec<Row> {
    let typed = |at: &str| {
        let local = moment_to_type(format::parse_time(at)?, sale_terms::zone(drop));
        local.split_once('T').map(|(day, time)| (day.to_owned(), time.to_owned()))
    };
    let row = |slot: &PickupSlot| {
        let ((day, from), (_, until)) = typed(&slot.starts_at).zip(typed(&slot.ends_at))?;
        Some([day, from, until])
    };
    drop.pickup.iter().flat_map(|pickup| &pickup.slots).filter_map(row).collect()
}

impl Checker<'_> {
    /// The pickup of a drop, if it has one. Only the rows in `known` may be over.
    pub fn pickup(&mut self, known: &[Row]) -> Option<Pickup> {
        let form = self.form;
        if !form.has(Field::Pickup) {
            return None;
        }
        if !form.has(Field::Place) {
            self.errors.add(Field::Place.name(), t("planner-error-place"));
        }
        if form.slots.filled().next().is_none() {
            self.errors.add(&form.slots.field(0, 0), t("planner-error-slot"));
        }
        let mut slots: Vec<PickupSlot> = Vec::new();
        for (row, cells) in form.slots.filled() {
            if let Some(column) = cells.iter().position(|cell| cell.is_empty()) {
                self.errors.add(&form.slots.field(row, column), t("planner-error-slot"));
                continue;
            }
            let [starts, ends] = [1, 2].map(|column| {
                let parsed = parse_timestamp(&format!("{}T{}", cells[0], cells[column]), Some(form.zone()));
                self.errors.parsed(&form.slots.field(row, column), parsed)
            });
            let Some((starts, ends)) = starts.zip(ends) else { continue };
            let slot = PickupSlot::builder().starts_at(starts.to_string()).ends_at(ends.to_string()).build();
            if ends <= starts {
                self.errors.add(&form.slots.field(row, 2), t("planner-error-slot-end"));
            } else if ends <= self.now && !known.iter().any(|other| *other == cells) {
                self.errors.add(&form.slots.field(row, 0), t("planner-error-slot-over"));
            } else if slots.iter().any(|other| other.starts_at == slot.starts_at) {
                self.errors.add(&form.slots.field(row, 1), t("planner-error-slot-twice"));
            }
            slots.push(slot);
        }
        Some(Pickup::builder().place(form.get(Field::Place)).slots(slots).build())
    }
}
