//! What buyers have asked to wait for and not got yet, before and after a step.
//!
//! The picks are those that the shop shows. The rules in `rules/places.rs` check that it changes them only for a reason.

use std::collections::BTreeSet;

use crate::changes::{Changes, Movement};
use crate::limits::Allowance;
use crate::people::Person;
use crate::steps::{Label, Sku, Step, Visit};
use crate::view::{DropView, View};

#[derive(Debug, Clone, Copy)]
pub struct Pick {
    pub sku: Sku,
    /// The units that were not offered yet.
    pub units: u32,
    /// The units that were.
    pub offered: u32,
    /// On the item's waitlist.
    pub position: Option<u32>,
    /// Whether it is from the waiting room or the draw, and the buyer has not touched their list since.
    pub is_entered: bool,
}

#[derive(Debug, Clone)]
pub struct Wish {
    pub buyer: Person,
    pub drop: Label,
    /// In order of preference.
    pub picks: Vec<Pick>,
    /// How many of the picks the buyer wants.
    pub up_to: u32,
    /// Whether it was made in the waiting room or the draw, or by one of their entrants during the head start.
    pub is_entry: bool,
    /// Whether the buyer is known to have asked for one order. The released `sku` and `choices` do not.
    pub joins_cart: bool,
    /// Whether the buyer has had an offer, and still waits.
    pub has_had_turn: bool,
}

/// At most one wish for each buyer and drop.
#[derive(Default)]
pub struct Wishes {
    current: Vec<Wish>,
    /// As they were before the last step.
    earlier: Vec<Wish>,
    /// The drops in whose early access somebody has ever waited.
    with_early_waiters: Vec<Label>,
    /// Everybody who has entered a drop's waiting room or draw, also if they wait for nothing any more.
    entrants: BTreeSet<(Label, Person)>,
}

impl Wish {
    pub fn pick(&self, sku: &str) -> Option<&Pick> {
        self.picks.iter().find(|pick| pick.sku == sku)
    }

    pub fn wants(&self, sku: &str) -> bool {
        self.pick(sku).is_some()
    }

    /// How many more picks may get their first units.
    pub fn turns_left(&self) -> usize {
        (self.up_to as usize).saturating_sub(self.picks.iter().filter(|pick| pick.offered > 0).count())
    }

    /// What a step has offered to its buyer in its drop.
    pub fn offers<'a>(&self, changes: &'a Changes) -> Vec<&'a Movement> {
        changes.offered.iter().filter(|offer| offer.buyer == self.buyer && offer.drop == self.drop).collect()
    }

    /// The picks that have got their first units in a step.
    pub fn begun_in(&self, changes: &Changes) -> Vec<&Pick> {
        let offers = self.offers(changes);
        self.picks.iter().filter(|pick| pick.offered == 0 && offers.iter().any(|offer| offer.sku == pick.sku)).collect()
    }
}

impl Wishes {
    pub fn iter(&self) -> impl Iterator<Item = &Wish> {
        self.current.iter()
    }

    fn in_drop(&self, drop: Label) -> impl Iterator<Item = &Wish> {
        self.iter().filter(move |wish| wish.drop == drop)
    }

    pub fn get(&self, buyer: Person, drop: Label) -> Option<&Wish> {
        self.in_drop(drop).find(|wish| wish.buyer == buyer)
    }

    /// The wishes before the last step.
    pub fn earlier(&self) -> impl Iterator<Item = &Wish> {
        self.earlier.iter()
    }

    pub fn get_earlier(&self, buyer: Person, drop: Label) -> Option<&Wish> {
        self.earlier().find(|wish| wish.drop == drop && wish.buyer == buyer)
    }

    /// A buyer's wish in the early access of a drop, before the last step.
    pub fn get_earlier_in_early_access(&self, view: &View, buyer: Person, main: Label) -> Option<&Wish> {
        self.earlier().find(|wish| wish.buyer == buyer && wish.drop != main && view.drops[&wish.drop].family == main)
    }

    pub fn has_had_early_waiters(&self, main: Label) -> bool {
        self.with_early_waiters.contains(&main)
    }

    /// Whether free units of an item may be kept for an entrant whose source holds its share.
    pub fn may_keep_units(&self, view: &View, drop: &DropView, sku: &str) -> bool {
        let mut entries = self.iter().chain(self.earlier()).filter(|wish| wish.drop == drop.label && wish.is_entry);
        entries.any(|wish| wish.wants(sku) && Allowance { view, drop, buyer: wish.buyer }.may_exceed_share(1))
    }

    /// Takes the lists that the shop shows after a step.
    pub fn update(&mut self, before: &View, after: &View, step: &Step, changes: &Changes) {
        self.earlier = std::mem::take(&mut self.current);
        // A disabled account cannot see its place, and may still have it. One in early access lasts for the main drop.
        let may_last = |drop: &DropView| !drop.is_over() || !after.drops[&drop.family].is_over();
        let is_hidden = |wish: &&Wish| after.disabled.contains(&wish.buyer) && may_last(&after.drops[&wish.drop]);
        let mut current: Vec<Wish> = self.earlier().filter(is_hidden).cloned().collect();
        for drop in after.drops.values() {
            if drop.family != drop.label && !drop.queue.is_empty() && !self.has_had_early_waiters(drop.family) {
                self.with_early_waiters.push(drop.family);
            }
            let was_undecided = before.drops.get(&drop.label).is_none_or(DropView::is_undecided);
            for buyer in drop.queue.iter().copied() {
                if was_undecided {
                    self.entrants.insert((drop.label, buyer));
                }
                let has_head_start = drop.has_head_start() && self.entrants.contains(&(drop.label, buyer));

                let earlier = self.get_earlier(buyer, drop.label);
                let is_edited = changes.has_edited(buyer, drop.label);
                let sends_picks = matches!(step, Step::Visit { action: Visit::SendPicks { .. }, .. });
                let joins_cart = if is_edited {
                    // Sending the same picks again changes nothing on a waitlist.
                    sends_picks && (drop.is_undecided() || earlier.is_none_or(|wish| wish.joins_cart))
                } else {
                    earlier.is_some_and(|wish| wish.joins_cart)
                };
                current.push(Wish {
                    buyer,
                    drop: drop.label,
                    picks: shown_picks(drop, buyer, earlier.filter(|_| !is_edited)),
                    up_to: drop.lists[&buyer].up_to,
                    is_entry: was_undecided || has_head_start || earlier.is_some_and(|wish| wish.is_entry),
                    joins_cart,
                    has_had_turn: earlier.is_some_and(|wish| wish.has_had_turn || !wish.offers(changes).is_empty()),
                });
            }
        }
        self.current = current;
    }
}

/// The picks of a buyer who has a place. `untouched` is their earlier wish, unless they have changed it.
fn shown_picks(drop: &DropView, buyer: Person, untouched: Option<&Wish>) -> Vec<Pick> {
    let mut picks = Vec::new();
    for shown in &drop.lists[&buyer].picks {
        let sku = drop.skus().into_iter().find(|sku| *sku == shown.sku).expect("a step can name every item");
        let offered = shown.offered.unwrap_or_default();
        let was_entered = untouched.and_then(|wish| wish.pick(sku)).is_some_and(|pick| pick.is_entered);
        picks.push(Pick {
            sku,
            units: shown.quantity.saturating_sub(offered),
            offered,
            position: shown.position,
            is_entered: drop.is_undecided() || was_entered,
        });
    }
    picks
}
