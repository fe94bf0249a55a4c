//! The planner's one question, and the default limit per customer that it shows for the answer and the stock.
//!
//! An answer stands for a way to take turns and a level of protection. The form holds those two, so that it can keep a
//! combination that no answer has.

use std::collections::BTreeSet;

use livedrop_proto::input::parse_count;
use livedrop_proto::rest::drop_defaults::{Scarcity, Supplies};
use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::models::Drop;
use livedrop_translations::t;

use super::field::Field;
use super::form::PlanForm;
use super::items::Cell;
use super::methods;
use crate::studio::wording::item_details;

/// The name of the question's radio buttons.
pub const DEMAND: &str = "demand";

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

    /// `None` for a combination that the planner does not offer, such as one from the API.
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

    /// The limit per customer unless one is typed.
    pub fn automatic_limit(&self) -> u32 {
        self.supplies().customer_limit(self.scarcity())
    }

    /// The products that get a limit of one together with the automatic limit.
    pub fn products_limited_to_one(&self) -> BTreeSet<&str> {
        if self.has(Field::Limit) {
            return BTreeSet::new();
        }
        self.supplies().limited_to_one(self.scarcity())
    }

    /// Whether the seller expects a rush, and nothing in the request says so: the drop opens at once, and so has no waiting
    /// room, in a shop that cannot protect it for lack of email.
    pub fn has_unspoken_rush(&self) -> bool {
        self.is(Field::Mode, "room") && !self.has_room() && !self.wants_protection()
    }

    fn scarcity(&self) -> Scarcity {
        if self.has(Field::Edition) {
            Scarcity::TimedEdition
        } else if self.is_first_come() && !self.wants_protection() {
            Scarcity::Steady
        } else {
            Scarcity::Rush
        }
    }

    fn supplies(&self) -> Supplies<'_> {
        let mut supplies = Supplies::default();
        for row in &self.items {
            supplies.add(&row.product, row.quantity(), parse_count(row.get(Cell::Limit)).ok());
        }
        supplies
    }

    /// Works out what the seller had answered for a drop that runs again, which stores only the result.
    pub fn recall_answer(&mut self, drop: &Drop, early: Option<&Drop>) {
        // A drop that opened at once could have no waiting room.
        if drop.starts_at <= drop.created_at && self.is_first_come() && self.is(Field::Protection, "protected") {
            self.set(Field::Mode, "room");
        }

        let parts: Vec<_> = [Some(drop), early].into_iter().flatten().map(|part| (part, item_details(part))).collect();
        let mut supplies = Supplies::default();
        for (item, details) in parts.iter().flat_map(|(part, details)| part.items.iter().zip(details.iter())) {
            supplies.add(&details.product_id, item.stock, details.product_limit.map(u64::from));
        }

        // Either shows that the limit was typed, even if it equals the automatic one.
        if self.scarcity() == Scarcity::Rush && !supplies.without_limit().is_empty() {
            return;
        }
        if methods::are_off_for_own_limit(drop) {
            return;
        }
        // An unlisted drop gets no limit by default, so its limit was typed, and an empty field would remove it.
        if drop.is_unlisted() {
            return;
        }

        let automatic = supplies.customer_limit(self.scarcity());
        // One per customer is more likely a rule of the seller than a share of the stock.
        if drop.per_customer_limit == automatic && automatic > 1 {
            self.set(Field::Limit, "");
            self.set(Field::MethodsLimit, "");
        }
    }
}
