//! The planner's one question, and the limit per customer that follows from its answer and the stock.
//!
//! An answer stands for a way to take turns and a level of protection. The form holds those two, so that it can keep a
//! combination that no answer has.

use std::collections::{BTreeMap, BTreeSet};

use livedrop_proto::input::parse_count;
use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::models::Drop;
use livedrop_texts::t;

use super::field::Field;
use super::form::PlanForm;
use super::items::Cell;
use super::methods;
use crate::studio::wording::item_details;

/// The name of the question's radio buttons.
pub const DEMAND: &str = "demand";
/// The highest limit that a drop in great demand gets by itself, and that of a timed edition.
const LIMIT_MAX: u64 = 10;
/// Without a rush, anybody may buy a pair.
const STEADY_LIMIT_MIN: u64 = 2;
/// A quarter of a small drop, up to this many units. Larger drops give a tenth, so that a few networks cannot hold everything.
const QUARTER_MAX: u64 = 20;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Demand {
    Steady,
    Rush,
    Draw,
}

impl Demand {
    const ALL: [Demand; 3] = [Demand::Steady, Demand::Rush, Demand::Draw];

    fn name(self) -> &'static str {
        match self {
            Demand::Steady => "steady",
            Demand::Rush => "rush",
            Demand::Draw => "draw",
        }
    }

    fn mode(self) -> &'static str {
        match self {
            Demand::Steady => "first",
            Demand::Rush => "room",
            Demand::Draw => "draw",
        }
    }

    fn protection(self) -> &'static str {
        if self == Demand::Steady { "open" } else { "protected" }
    }
}

/// What is on sale of one product.
struct Supply {
    units: u64,
    /// Its own limit per customer. A typed 0 allows any number.
    limit: Option<u64>,
}

impl Supply {
    /// What a customer gets of it in a rush. A turn serves a whole quantity, so more than one would leave others with none.
    fn share(&self) -> u64 {
        match self.limit {
            _ if self.units == 0 => 0,
            None => 1,
            Some(0) => LIMIT_MAX,
            Some(limit) => limit.min(LIMIT_MAX),
        }
    }

    fn lacks_limit(&self) -> bool {
        self.units > 1 && self.limit.is_none()
    }
}

/// A radio button of the question.
pub struct Answer {
    pub value: String,
    pub label: &'static str,
    pub hint: String,
    pub is_chosen: bool,
}

impl PlanForm {
    /// Takes over the value of a radio button.
    pub fn answer(&mut self, value: &str) {
        let named = Demand::ALL.into_iter().find(|demand| demand.name() == value);
        let meant = named.map(|demand| (demand.mode(), demand.protection()));
        if let Some((mode, protection)) = meant.or(value.split_once('-')) {
            self.set(Field::Mode, mode);
            self.set(Field::Protection, protection);
        }
    }

    fn mode(&self) -> &str {
        if self.is_first_come() { "first" } else { self.get(Field::Mode) }
    }

    fn protection(&self) -> &str {
        if self.has(Field::Protection) { self.get(Field::Protection) } else { "open" }
    }

    /// `None` for a combination from the API or from an earlier release.
    pub fn demand(&self) -> Option<Demand> {
        let has_protection = |demand: Demand| self.lacks_mail || demand.protection() == self.protection();
        Demand::ALL.into_iter().find(|demand| demand.mode() == self.mode() && has_protection(*demand))
    }

    /// What can be chosen. An edited drop cannot become a draw, nor cease to be one, and early access has no answer of its
    /// own.
    pub fn answers(&self, edited: Option<&Drop>) -> Vec<Answer> {
        if edited.is_some_and(|drop| drop.main_drop_id.is_some() || drop.status != DropStatus::Upcoming) {
            return Vec::new();
        }
        let chosen = self.demand();
        let is_offered = |demand: &Demand| edited.is_none_or(|drop| drop.draw.is_some() == (*demand == Demand::Draw));
        let answer = |demand: Demand| Answer {
            value: demand.name().to_owned(),
            label: t(match demand {
                Demand::Steady => "demand-steady",
                Demand::Rush => "demand-rush",
                Demand::Draw => "demand-draw",
            }),
            hint: self.effects(demand.mode(), demand.protection()),
            is_chosen: chosen == Some(demand),
        };
        let mut answers: Vec<Answer> = Demand::ALL.into_iter().filter(is_offered).map(answer).collect();
        if chosen.is_none() {
            answers.push(Answer {
                value: format!("{}-{}", self.mode(), self.protection()),
                label: t("demand-kept"),
                hint: self.effects(self.mode(), self.protection()),
                is_chosen: true,
            });
        }
        answers
    }

    /// What buyers meet, in two sentences.
    fn effects(&self, mode: &str, protection: &str) -> String {
        let turns = t(match mode {
            "room" => "demand-turns-room",
            "draw" => "demand-turns-draw",
            _ => "demand-turns-first",
        });
        let checks = match protection {
            "protected" if !self.lacks_mail => t("demand-checks-protected"),
            "email" if !self.lacks_mail => t("demand-checks-email"),
            _ => return turns.to_owned(),
        };
        format!("{turns} {checks}")
    }

    /// The limit per customer unless one is typed. `planner.js` has the same rule.
    pub fn automatic_limit(&self) -> u32 {
        self.limit_for(&self.supplies())
    }

    /// The products that get a limit of one, because the automatic limit alone would allow several of them.
    pub fn products_limited_to_one(&self) -> BTreeSet<&str> {
        if self.has(Field::Limit) || !self.gives_one_of_each() || self.automatic_limit() == 1 {
            return BTreeSet::new();
        }
        self.supplies().into_iter().filter(|(_, supply)| supply.lacks_limit()).map(|(product, _)| product).collect()
    }

    fn gives_one_of_each(&self) -> bool {
        !self.is_first_come() && !self.has(Field::Edition)
    }

    fn supplies(&self) -> BTreeMap<&str, Supply> {
        let mut supplies = BTreeMap::new();
        for row in &self.items {
            let limit = parse_count(row.get(Cell::Limit)).ok();
            let supply = supplies.entry(row.product.as_str()).or_insert(Supply { units: 0, limit });
            supply.units = supply.units.saturating_add(parse_count(row.get(Cell::Units)).unwrap_or_default());
        }
        supplies
    }

    fn limit_for(&self, supplies: &BTreeMap<&str, Supply>) -> u32 {
        let units = supplies.values().map(|supply| supply.units).fold(0, u64::saturating_add);
        let limit = if self.has(Field::Edition) {
            LIMIT_MAX
        } else if self.is_first_come() {
            (units / 4).clamp(STEADY_LIMIT_MIN, QUARTER_MAX).max(units / 10)
        } else {
            let one_of_each: u64 = supplies.values().map(Supply::share).sum();
            one_of_each.min(units / 10).min(LIMIT_MAX)
        };
        u32::try_from(limit).unwrap_or(u32::MAX).max(1)
    }

    /// Works out what the seller had answered for a drop that runs again, which stores only the result.
    pub fn recall_answer(&mut self, drop: &Drop, early: Option<&Drop>) {
        // A drop that opened at once could have no waiting room.
        if drop.starts_at <= drop.created_at && self.is_first_come() && self.is(Field::Protection, "protected") {
            self.set(Field::Mode, "room");
        }

        let parts: Vec<_> = [Some(drop), early].into_iter().flatten().map(|part| (part, item_details(part))).collect();
        let mut supplies = BTreeMap::new();
        for (item, details) in parts.iter().flat_map(|(part, details)| part.items.iter().zip(details.iter())) {
            let limit = details.product_limit.map(u64::from);
            let supply = supplies.entry(details.product_id.as_str()).or_insert(Supply { units: 0, limit });
            supply.units = supply.units.saturating_add(item.stock);
        }

        // Either shows that the limit was typed, even if it equals the automatic one.
        if self.gives_one_of_each() && supplies.values().any(Supply::lacks_limit) {
            return;
        }
        if methods::are_off_for_own_limit(drop) {
            return;
        }

        let automatic = self.limit_for(&supplies);
        // One per customer is more likely a rule of the seller than a share of the stock.
        if drop.per_customer_limit == automatic && automatic > 1 {
            self.set(Field::Limit, "");
            self.set(Field::MethodsLimit, "");
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::items::ItemRow;
    use super::*;

    #[test]
    fn limit_is_a_share_of_the_units_and_allows_a_pair_unless_there_is_a_rush() {
        for (answer, expected) in [("steady", [2, 2, 7, 100]), ("rush", [1, 1, 1, 1]), ("draw", [1, 1, 1, 1])] {
            let limit = |units: u64| {
                let mut form = PlanForm::empty();
                form.answer(answer);
                form.items = vec![ItemRow::default().with(Cell::Units, units), ItemRow::default()];
                form.automatic_limit()
            };
            assert_eq!([1, 3, 30, 1_000].map(limit), expected, "{answer}");
        }
    }

    #[test]
    fn a_rush_gives_one_of_each_product_until_a_limit_is_typed() {
        let row =
            |(product, units): (&str, u64)| ItemRow::piece(product.to_owned(), Vec::new()).with(Cell::Units, units);
        let mut form = PlanForm::empty();
        form.answer("rush");
        form.items = [("print", 100), ("tee", 1), ("tee", 1), ("vase", 1), ("gone", 0)].map(row).to_vec();
        assert_eq!(form.automatic_limit(), 3);
        assert_eq!(Vec::from_iter(form.products_limited_to_one()), ["print", "tee"]);

        form.items[0].set(Cell::Limit, 4);
        assert_eq!(form.automatic_limit(), 6);
        assert_eq!(Vec::from_iter(form.products_limited_to_one()), ["tee"]);

        form.set(Field::Limit, "5");
        assert!(form.products_limited_to_one().is_empty());
    }
}
