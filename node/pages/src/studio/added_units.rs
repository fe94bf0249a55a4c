//! Where the units come from that a seller adds to an item, in the planner and in the table of a published drop.
//!
//! A row carries what it has shown, and asks the API for exactly those units. So a form that is sent twice makes the same
//! request, and one that is outdated is refused instead of selling units that were never made.

use std::collections::BTreeSet;

use askama::Template;
use askama::filters::HtmlSafe;
use aws_lc_rs::digest::{SHA256, digest};
use livedrop_proto::rest::shelf::{Shelf, ShelfCount};
use livedrop_translations::{t, text};

use super::field_errors::FieldErrors;
use crate::render::format;
use crate::serving::assets;

/// The checkbox by which the seller says that she has made what she did not have.
pub const MADE_MORE: &str = "made_more";
/// The checkbox by which she lets units stop selling in their drops now, because the drop that gets them begins at once.
pub const MOVE_NOW: &str = "move_now";

/// What the seller has of an item, outside the drop that gets it.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct Supply {
    pub on_shelf: u64,
    /// Free in her other open drops.
    pub in_drops: u64,
    pub kind: Kind,
    /// What a form does not carry: the names of those drops and of the planned ones that await the same units, and the last
    /// batch of a fresh product.
    pub drop_names: Vec<String>,
    pub rival_names: Vec<String>,
    pub last_batch: u64,
}

#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub enum Kind {
    /// No unit of its product is anywhere else, so none can be counted twice.
    #[default]
    New,
    Keeps,
    Fresh,
}

impl Kind {
    const NAMES: [(Kind, &str); 3] = [(Kind::New, "new"), (Kind::Keeps, "keeps"), (Kind::Fresh, "fresh")];
}

impl Supply {
    /// `own_id` is the main drop that gets the units, and `own_units` are all that it has free of the product.
    pub fn of(shelf: &Shelf, variant: Option<&str>, own_id: &str, own_units: u64) -> Self {
        let count = shelf.count(variant).cloned().unwrap_or_default();
        if shelf.fresh {
            return Supply { kind: Kind::Fresh, last_batch: count.last_batch.unwrap_or_default(), ..Supply::default() };
        }

        let others = count.free_in_drops.iter().filter(|place| place.drop_id != own_id);
        let in_drops: u64 = others.clone().filter_map(|place| place.units).sum();
        let rivals = count.awaited_in_drops.iter().filter(|place| place.drop_id != own_id);

        // What the drop awaits is among its own units already, although it still counts where it is.
        let awaited = awaited_by(&count, own_id);
        let real_own_units = own_units.saturating_sub(shelf.total(|count| awaited_by(count, own_id)));
        Supply {
            on_shelf: count.on_shelf.saturating_sub(awaited.saturating_sub(in_drops)),
            in_drops: in_drops.saturating_sub(awaited),
            kind: if shelf.total(|count| count.made) > real_own_units { Kind::Keeps } else { Kind::New },
            drop_names: others.map(|place| place.name.clone()).collect(),
            rival_names: rivals.map(|place| place.name.clone()).collect(),
            last_batch: 0,
        }
    }

    /// For a hidden field.
    pub fn carried(&self) -> String {
        let kind = Kind::NAMES.into_iter().find(|(kind, _)| *kind == self.kind).map_or("", |(_, name)| name);
        format!("{} {} {kind}", self.on_shelf, self.in_drops)
    }

    pub fn parse(carried: &str) -> Option<Self> {
        let mut parts = carried.split(' ');
        let on_shelf = parts.next()?.parse().ok()?;
        let in_drops = parts.next()?.parse().ok()?;
        let name = parts.next()?;
        let (kind, _) = Kind::NAMES.into_iter().find(|(_, known)| *known == name)?;
        Some(Supply { on_shelf, in_drops, kind, ..Supply::default() })
    }

    pub fn at_hand(&self) -> u64 {
        self.on_shelf.saturating_add(self.in_drops)
    }

    /// Whether so many added units take some out of another drop.
    pub fn takes_over(&self, added: u64) -> bool {
        added > self.on_shelf && self.in_drops > 0
    }

    /// How many of the added units the seller must have made anew, if she is asked about that.
    pub fn in_question(&self, added: u64) -> u64 {
        if self.kind == Kind::Keeps { added.saturating_sub(self.at_hand()) } else { 0 }
    }

    /// `6 from your shelf, 4 new`, or nothing if she has none. `added-units.js` says the same while she types.
    pub fn split(&self, added: u64) -> String {
        let counted = |id, count: u64| text(id).with("count", count).to_string();
        if added == 0 && self.on_shelf > 0 {
            return counted("script-units-on-shelf", self.on_shelf);
        }
        if self.at_hand() == 0 {
            return String::new();
        }

        let parts = [
            ("script-units-from-shelf", added.min(self.on_shelf)),
            ("script-units-from-drops", added.saturating_sub(self.on_shelf).min(self.in_drops)),
            ("script-units-new", added.saturating_sub(self.at_hand())),
        ];
        let named: Vec<String> =
            parts.into_iter().filter(|(_, units)| *units > 0).map(|(id, units)| counted(id, units)).collect();
        named.join(", ")
    }
}

fn awaited_by(count: &ShelfCount, drop_id: &str) -> u64 {
    count.awaited_in_drops.iter().filter(|place| place.drop_id == drop_id).filter_map(|place| place.units).sum()
}

/// Says that a quantity was lowered because units were sold or have moved while the form was open.
pub fn lowered(at_hand: u64, quantity: u64) -> String {
    text("items-shelf-shrunk").with("count", at_hand).with("quantity", format::number(quantity)).to_string()
}

/// What a whole form means for the seller's stock: the drops that it takes from, and one question about new units.
#[derive(Default, Template)]
#[template(path = "studio/added_units.html")]
pub struct AddedUnits {
    sources: BTreeSet<String>,
    rivals: BTreeSet<String>,
    takes_over: bool,
    /// Whether the units keep selling in their drops until this one opens.
    may_wait: bool,
    is_move_asked: bool,
    is_move_allowed: bool,
    questions: Vec<Question>,
    is_asked: bool,
    is_answered: bool,
}

impl HtmlSafe for AddedUnits {}

struct Question {
    name: String,
    has: u64,
    more: u64,
}

impl AddedUnits {
    /// Notes a row that has `in_drop` free units, and gets `added` more.
    pub fn add(&mut self, name: String, supply: &Supply, in_drop: u64, added: u64) {
        self.sources.extend(supply.drop_names.iter().cloned());
        self.takes_over |= supply.takes_over(added);
        if added > 0 {
            self.rivals.extend(supply.rival_names.iter().cloned());
        }

        let more = supply.in_question(added);
        if more > 0 {
            self.questions.push(Question { name, has: in_drop.saturating_add(supply.at_hand()), more });
        }
    }

    /// Records an error unless the seller has said yes to exactly these numbers.
    pub fn check(&self, answer: &str, errors: &mut FieldErrors) {
        if !self.questions.is_empty() && answer != self.yes() {
            errors.add(MADE_MORE, t("items-error-made-more"));
        }
    }

    /// Records an error if a drop that sells at once takes units out of others, unless the seller has allowed that.
    pub fn check_move(&self, is_move_allowed: bool, errors: &mut FieldErrors) {
        if self.takes_over && !is_move_allowed {
            errors.add(MOVE_NOW, t("items-error-opens-now"));
        }
    }

    /// The question appears once the form was sent with more than she has.
    pub fn shown(mut self, answer: &str, errors: &FieldErrors) -> Self {
        self.is_answered = answer == self.yes();
        self.is_asked = !self.questions.is_empty() && (!answer.is_empty() || errors.of(MADE_MORE).is_some());
        self
    }

    /// The question about moving units now appears once the form was refused because they cannot wait.
    pub fn with_timing(mut self, may_wait: bool, is_move_allowed: bool, errors: &FieldErrors) -> Self {
        self.may_wait = may_wait;
        self.is_move_allowed = is_move_allowed;
        self.is_move_asked = is_move_allowed || errors.of(MOVE_NOW).is_some();
        self
    }

    /// The value of the checkbox.
    fn yes(&self) -> String {
        let numbers: Vec<_> = self.questions.iter().map(|question| (&question.name, question.more)).collect();
        assets::short_hash(digest(&SHA256, format!("{numbers:?}").as_bytes()).as_ref())
    }

    fn source_names(&self) -> String {
        joined(&self.sources)
    }

    fn rival_names(&self) -> String {
        joined(&self.rivals)
    }
}

fn joined(names: &BTreeSet<String>) -> String {
    names.iter().map(String::as_str).collect::<Vec<_>>().join(", ")
}
