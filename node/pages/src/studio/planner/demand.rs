//! The planner's one question, and the limit per customer that follows from its answer and the stock.
//!
//! An answer stands for a way to take turns and a level of protection. The form holds those two, so that it can keep a
//! combination that no answer has.

use livedrop_proto::input::parse_count;
use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::models::Drop;
use livedrop_texts::t;

use super::field::Field;
use super::form::PlanForm;
use super::items::Cell;

/// The name of the question's radio buttons.
pub const DEMAND: &str = "demand";
/// The highest limit that a drop in great demand gets by itself, and that of a timed edition.
const LIMIT_MAX: u64 = 10;
/// Without a rush, anybody may buy a pair.
const STEADY_LIMIT_MIN: u64 = 2;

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
        let quantities = self.items.iter().filter_map(|row| parse_count(row.get(Cell::Units)).ok());
        self.limit_for(quantities.fold(0, u64::saturating_add))
    }

    fn limit_for(&self, units: u64) -> u32 {
        let limit = if self.has(Field::Edition) {
            LIMIT_MAX
        } else if self.is_first_come() {
            (units / 4).max(STEADY_LIMIT_MIN)
        } else {
            (units / 10).min(LIMIT_MAX)
        };
        u32::try_from(limit).unwrap_or(u32::MAX).max(1)
    }

    /// Works out what the seller had answered for a drop that runs again, which stores only the result.
    pub fn recall_answer(&mut self, drop: &Drop, early: Option<&Drop>) {
        // A drop that opened at once could have no waiting room.
        if drop.starts_at <= drop.created_at && self.is_first_come() && self.is(Field::Protection, "protected") {
            self.set(Field::Mode, "room");
        }
        let items = drop.items.iter().chain(early.into_iter().flat_map(|early| &early.items));
        let automatic = self.limit_for(items.map(|item| item.stock).fold(0, u64::saturating_add));
        // One per customer is more likely a rule of the seller than a share of the stock.
        if drop.per_customer_limit == automatic && automatic > 1 {
            self.set(Field::Limit, "");
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::items::ItemRow;
    use super::*;

    #[test]
    fn limit_is_a_share_of_the_units_and_allows_a_pair_unless_there_is_a_rush() {
        for (answer, expected) in [("steady", [2, 2, 7, 250]), ("rush", [1, 1, 3, 10]), ("draw", [1, 1, 3, 10])] {
            let limit = |units: u64| {
                let mut form = PlanForm::empty();
                form.answer(answer);
                form.items = vec![ItemRow::default().with(Cell::Units, units), ItemRow::default()];
                form.automatic_limit()
            };
            assert_eq!([1, 3, 30, 1_000].map(limit), expected, "{answer}");
        }
    }
}
