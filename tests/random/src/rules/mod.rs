//! What users expect of a shop, checked after every step.
//!
//! A rule sees only what users can: responses, pages, exports and messages. It states what should be true, and makes no
//! exception for a fault of today's shop: those are in [`known_faults`](crate::known_faults).

mod audience;
pub mod banks;
mod bills;
pub mod books;
mod codes;
pub mod copies;
pub mod delivery;
pub mod fairness;
mod guests;
mod integrations;
mod journal;
mod lists;
mod members;
mod messages;
pub mod news;
mod options;
mod outages;
mod outside;
mod own_terms;
pub mod pages;
mod parcels;
pub mod pickups;
pub mod places;
mod positions;
mod prices;
mod proofs;
pub mod refunds;
pub mod refusals;
mod shelf;
mod skus;
mod staff;
pub mod stock;
mod unlisted;
pub mod waiting;

use livedrop_proto::rest::entries::DropEntry;
use livedrop_proto::rest::messaging::OutboxMail;
use livedrop_proto::rest::sales::Sale;

use crate::actors::Act;
use crate::changes::Changes;
use crate::memory::Memory;
use crate::people::Person;
use crate::site::Site;
use crate::steps::{Label, Step, Subject};
use crate::view::{DropView, OrderView, View};

type Rule = fn(&Moment, &mut Vec<Finding>);

const SUBJECTS: &[&[Rule]] = &[
    stock::RULES,
    shelf::RULES,
    skus::RULES,
    copies::RULES,
    options::RULES,
    fairness::RULES,
    refusals::RULES,
    places::RULES,
    guests::RULES,
    members::RULES,
    waiting::RULES,
    positions::RULES,
    proofs::RULES,
    news::RULES,
    messages::RULES,
    audience::RULES,
    bills::RULES,
    codes::RULES,
    books::RULES,
    own_terms::RULES,
    banks::RULES,
    outside::RULES,
    outages::RULES,
    journal::RULES,
    integrations::RULES,
    staff::RULES,
    prices::RULES,
    refunds::RULES,
    delivery::RULES,
    parcels::RULES,
    pickups::RULES,
    lists::RULES,
    unlisted::RULES,
    pages::RULES,
];

/// A step, and the shop before and after it.
pub struct Moment<'a> {
    pub site: &'a Site,
    pub memory: &'a Memory,
    pub step: &'a Step,
    pub act: &'a Act,
    pub before: &'a View,
    pub after: &'a View,
    pub changes: &'a Changes,
    /// The emails that the step has caused.
    pub mails: &'a [OutboxMail],
}

/// What a user expects, as a sentence.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Expectation(pub &'static str);

/// An expectation that the shop does not meet.
#[derive(Debug, Clone, PartialEq)]
pub struct Finding {
    pub expectation: Expectation,
    /// What was seen instead.
    pub text: String,
    pub drop: Option<Label>,
    pub buyer: Option<Person>,
    pub order_id: Option<String>,
}

pub fn check(moment: &Moment) -> Vec<Finding> {
    let mut findings = Vec::new();
    for rule in SUBJECTS.iter().copied().flatten() {
        rule(moment, &mut findings);
    }
    findings
}

impl Moment<'_> {
    /// The sellers whose sales the step has changed, with all their sales. Rules that send many requests wait for that.
    /// A seller who is taken down is left out, since addresses are hidden from them.
    fn changed_sales(&self) -> impl Iterator<Item = (Person, &[Sale])> {
        let changed = self.after.sales.iter().filter(|(seller, sales)| self.before.sales.get(seller) != Some(sales));
        let readable = changed.filter(|(seller, _)| !self.memory.taken_down.contains(&Subject::Seller(**seller)));
        readable.map(|(seller, sales)| (*seller, sales.as_slice()))
    }

    /// The order that the step was about, as it was before.
    pub fn order_before(&self) -> Option<&OrderView> {
        self.before.order(self.act.order_id.as_ref()?)
    }

    /// Whether a buyer has taken part in the waiting room or the draw of a drop.
    fn has_entered(&self, buyer: Person, drop: &DropView) -> bool {
        let entry: Option<DropEntry> = self.site.find(buyer, &format!("/v1/drops/{}/entry", drop.id));
        entry.is_some_and(|entry| entry.standing == "in")
    }

    /// What a story calls the order with this id.
    fn name_of(&self, order_id: &str) -> String {
        self.after.order(order_id).map_or_else(|| "An unknown order".to_owned(), OrderView::to_string)
    }
}

impl Expectation {
    pub fn broken(self, text: String) -> Finding {
        Finding { expectation: self, text, drop: None, buyer: None, order_id: None }
    }

    /// `text` is what was seen in the drop.
    fn broken_in(self, drop: &DropView, text: String) -> Finding {
        Finding { drop: Some(drop.label), ..self.broken(format!("In {}, {text}", drop.label)) }
    }
}

impl Finding {
    fn for_buyer(self, buyer: Person) -> Self {
        Finding { buyer: Some(buyer), ..self }
    }

    fn for_order(self, order_id: &str) -> Self {
        Finding { order_id: Some(order_id.to_owned()), ..self }
    }
}

/// An amount as an English page writes it.
fn euros(cents: u64) -> String {
    let whole = cents / 100;
    if whole < 1_000 {
        return format!("€{whole}.{:02}", cents % 100);
    }
    format!("€{},{:03}.{:02}", whole / 1_000, whole % 1_000, cents % 100)
}
