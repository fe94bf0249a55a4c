//! A drop as it would be after a request, and the mistakes in its dates for which the request is refused.
//!
//! The state machine would accept these plans, since stored drops may have them. So only what a request changes counts:
//! a date that has merely passed since is no mistake.

use livedrop_domain::selling::drops::{
    Destination, DrawTerms, Drop, DropOptions, Edit, ItemChange, ItemTerms, NewTerms, Schedule, Slot,
};
use livedrop_domain::{Currency, MINUTE_MS, Timestamp};
use livedrop_pages_interface::durations::duration;
use livedrop_proto::rest::drop_defaults;
use livedrop_proto::rest::pickup::Pickup;
use livedrop_serializers::format;
use livedrop_translations::text;

use super::options::{milliseconds, seconds};
use crate::validation::Validator;

/// A start that is this recent means "now", as a program with a slow clock or a slow connection sends it.
const LATE_START_MS: u64 = 5 * MINUTE_MS;
/// The winners' time begins a little after the beacon's round, when the shop has read it.
const RUNNER_UP_MARGIN_MS: u64 = 5 * MINUTE_MS;

#[derive(Clone)]
pub struct Plan {
    starts_at: Option<Timestamp>,
    /// Absent if the drop has no end, or ends with its last pickup time.
    ends_at: Option<Timestamp>,
    draw: Option<Box<DrawTerms>>,
    hold_ms: u64,
    offer_ms: Option<u64>,
    ships_by: Option<u32>,
    pub slots: Vec<Slot>,
    pub currency: Currency,
    pub ships_to: Vec<Destination>,
    /// A request can state 0, which is stored as no rate.
    pub tax_rate: Option<u32>,
    pub reduced_tax_rate: Option<u32>,
    /// Empty if all are plain variants.
    pub items: Vec<ItemTerms>,
}

impl Plan {
    pub fn of_new_drop(command: &Schedule, currency: Currency) -> Self {
        let mut plan = Plan {
            starts_at: command.starts_at,
            ends_at: command.ends_at,
            draw: command.draw.clone(),
            hold_ms: command.hold_ms,
            offer_ms: None,
            ships_by: None,
            slots: Vec::new(),
            currency,
            ships_to: Vec::new(),
            tax_rate: None,
            reduced_tax_rate: None,
            items: Vec::new(),
        };
        plan.apply(&command.options, command.terms.as_ref());
        plan
    }

    pub fn of_stored(drop: &Drop) -> Self {
        let terms = drop.terms.as_deref().cloned().unwrap_or_default();
        let mut plan = Plan {
            starts_at: Some(drop.starts_at),
            ends_at: None,
            draw: drop.draw.clone(),
            hold_ms: drop.hold_ms,
            offer_ms: None,
            ships_by: terms.ships_by,
            slots: Vec::new(),
            currency: drop.unit_price.currency,
            ships_to: terms.ships_to,
            tax_rate: terms.tax_rate,
            reduced_tax_rate: terms.reduced_tax_rate,
            items: Vec::new(),
        };
        plan.apply(&drop.options, None);

        let has_own_end = drop.ends_at != Timestamp::NEVER && Some(drop.ends_at) != plan.last_pickup();
        plan.ends_at = has_own_end.then_some(drop.ends_at);
        plan
    }

    pub fn edited(mut self, edit: &Edit) -> Self {
        self.starts_at = edit.starts_at.or(self.starts_at);
        self.ends_at = edit.ends_at.or(self.ends_at);
        self.draw = edit.draw.clone().or(self.draw);
        self.hold_ms = edit.hold_ms.unwrap_or(self.hold_ms);
        if edit.items.is_some() {
            self.items.clear();
        }
        self.apply(&edit.options, edit.terms.as_ref());
        self
    }

    /// With the tax classes that `changes` give to items of `drop`.
    pub fn with_changes(mut self, drop: &Drop, changes: &[ItemChange]) -> Self {
        for change in changes {
            let Some(class) = change.tax_class else { continue };
            match self.items.iter_mut().find(|terms| terms.sku == change.sku) {
                Some(terms) => terms.tax_class = class,
                None => self.items.push(ItemTerms { tax_class: class, ..drop.implied_terms(&change.sku) }),
            }
        }
        self
    }

    fn apply(&mut self, options: &DropOptions, terms: Option<&NewTerms>) {
        self.offer_ms = options.offer_ms.or(self.offer_ms);
        if let Some(pickup) = &options.pickup {
            self.slots.clone_from(&pickup.slots);
        }
        if let Some(items) = &options.item_terms {
            self.items.clone_from(items);
        }

        let Some(terms) = terms else { return };
        if let Some(ships_to) = &terms.ships_to {
            self.ships_to.clone_from(ships_to);
        }
        if let Some(day) = terms.ships_by {
            self.ships_by = Some(day).filter(|day| *day > 0);
        }
        if let Some(rate) = &terms.reduced_tax_rate {
            self.reduced_tax_rate = rate.0;
        }
        self.tax_rate = terms.tax_rate.or(self.tax_rate);
    }

    /// The end of the last slot, if orders can only be picked up. Nobody can pay after that.
    fn last_pickup(&self) -> Option<Timestamp> {
        self.slots.iter().map(|slot| slot.ends_at).max().filter(|_| self.ships_to.is_empty())
    }

    fn ms_to_pay(&self) -> u64 {
        milliseconds(drop_defaults::seconds_to_pay(self.offer_ms.map(seconds), seconds(self.hold_ms)))
    }

    /// Records the mistakes in its dates. `before` is the stored drop, and `sent` the pickup as the request has it.
    pub fn check_dates(&self, validator: &mut Validator, before: Option<&Plan>, sent: Option<&Pickup>, now: Timestamp) {
        let new_start = self.starts_at.filter(|_| before.is_none_or(|before| before.starts_at != self.starts_at));
        if let Some(starts_at) = new_start {
            check_start(validator, starts_at, "/starts_at", now);
        }

        let new_end = self.ends_at.filter(|_| before.is_none_or(|before| before.ends_at != self.ends_at));
        if let Some(ends_at) = new_end {
            if ends_at <= now {
                validator.ensure(false, "/ends_at", text("planner-error-past"));
            } else {
                validator.ensure(Some(ends_at) > self.starts_at, "/ends_at", text("planner-error-before-start"));
            }
        }

        let closes_at = |plan: &Plan| plan.draw.as_ref().map(|draw| draw.closes_at);
        if let Some(new_closing) = closes_at(self).filter(|at| before.and_then(closes_at) != Some(*at)) {
            if new_closing <= now {
                validator.ensure(false, "/draw_at", text("planner-error-past"));
            } else {
                validator.ensure(Some(new_closing) > self.starts_at, "/draw_at", text("planner-error-before-start"));
            }
        }

        if let Some(day) = self.ships_by.filter(|_| before.is_none_or(|before| before.ships_by != self.ships_by)) {
            check_ships_by(validator, day, now);
        }

        let known = before.map_or(&[][..], |before| &before.slots);
        for slot in self.slots.iter().filter(|slot| slot.ends_at <= now) {
            let is_known = known.iter().any(|old| (old.starts_at, old.ends_at) == (slot.starts_at, slot.ends_at));
            validator.ensure(is_known, &self.slot_pointer(sent, slot.ends_at), text("planner-error-slot-over"));
        }

        self.check_time_for_runners_up(validator, before, sent);
    }

    /// A draw must last beyond the winners' time to pay, or what they leave is passed on to nobody.
    fn check_time_for_runners_up(&self, validator: &mut Validator, before: Option<&Plan>, sent: Option<&Pickup>) {
        let Some(draw) = &self.draw else { return };
        let timing = |plan: &Plan| {
            (plan.draw.as_ref().map(|draw| draw.round_at), plan.ends_at, plan.last_pickup(), plan.ms_to_pay())
        };
        if before.is_some_and(|before| timing(before) == timing(self)) {
            return;
        }

        let earliest_end = draw.round_at.after_ms(self.ms_to_pay() + RUNNER_UP_MARGIN_MS);
        let time_to_pay = duration(self.ms_to_pay() / 1_000);
        if let Some(last_pickup) = self.last_pickup().filter(|end| *end < earliest_end) {
            let detail = text("planner-error-pickup-before-winners").with("time", time_to_pay);
            validator.ensure(false, &self.slot_pointer(sent, last_pickup), detail);
        } else if self.ends_at.is_some_and(|end| end < earliest_end) {
            validator.ensure(false, "/ends_at", text("planner-error-before-runners-up").with("time", time_to_pay));
        }
    }

    /// The slot with this end, by its position in the request, or else in the stored drop.
    fn slot_pointer(&self, sent: Option<&Pickup>, ends_at: Timestamp) -> String {
        let index = match sent {
            Some(pickup) => {
                pickup.slots.iter().position(|slot| format::parse_time(&slot.ends_at).ok() == Some(ends_at))
            }
            None => self.slots.iter().position(|slot| slot.ends_at == ends_at),
        };
        format!("/pickup/slots/{}", index.unwrap_or_default())
    }
}

/// A sale that has opened cannot be taken back, so a start such as last year's date does not mean "now".
pub fn check_start(validator: &mut Validator, starts_at: Timestamp, pointer: &str, now: Timestamp) {
    validator.ensure(starts_at.after_ms(LATE_START_MS) > now, pointer, text("planner-error-past-start"));
}

/// Yesterday in UTC may still be today for the seller.
pub fn check_ships_by(validator: &mut Validator, day: u32, now: Timestamp) {
    validator.ensure(day + 1 >= now.day(), "/ships_by", text("planner-error-past-day"));
}
