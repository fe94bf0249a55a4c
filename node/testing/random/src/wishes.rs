//! What buyers have asked to wait for and not got yet. It is kept whether or not the shop still shows them a place.

use crate::changes::Changes;
use crate::limits::Allowance;
use crate::people::Person;
use crate::steps::{Label, Sku};
use crate::view::View;

#[derive(Debug, Clone, Copy)]
pub struct Pick {
    pub sku: Sku,
    pub units: u32,
}

#[derive(Debug)]
pub struct Wish {
    pub buyer: Person,
    pub drop: Label,
    /// In order of preference.
    pub picks: Vec<Pick>,
    /// Whether the buyer wants all picks, or only one of them.
    pub wants_all: bool,
    /// Whether it was made in the waiting room or the draw, and not on the waitlist.
    pub is_entry: bool,
    /// Whether an offer had a whole pick.
    pub got_pick: bool,
    /// Whether an offer had only some units of a pick.
    pub got_part: bool,
    /// Whether the buyer has given back held units of a pick while waiting for it.
    pub gave_pick_back: bool,
    /// Whether the place vanished without an offer.
    pub lost_place: bool,
    /// Whether a limit forbade one of the picks at that moment.
    pub lost_place_at_limit: bool,
}

/// At most one wish for each buyer and drop, oldest first.
#[derive(Default)]
pub struct Wishes(Vec<Wish>);

impl Wish {
    pub fn new(buyer: Person, drop: Label, picks: Vec<Pick>) -> Self {
        Wish {
            buyer,
            drop,
            picks,
            wants_all: true,
            is_entry: false,
            got_pick: false,
            got_part: false,
            gave_pick_back: false,
            lost_place: false,
            lost_place_at_limit: false,
        }
    }

    pub fn wants(&self, sku: &str) -> bool {
        self.picks.iter().any(|pick| pick.sku == sku)
    }

    fn receive(&mut self, sku: Sku, units: u32) {
        if !self.wants_all {
            self.picks.retain(|pick| pick.sku == sku);
        }
        for pick in self.picks.iter_mut().filter(|pick| pick.sku == sku) {
            pick.units = pick.units.saturating_sub(units);
            self.got_pick |= pick.units == 0;
            self.got_part |= pick.units > 0;
        }
        self.picks.retain(|pick| pick.units > 0);
    }

    /// Whether the buyer has shown that the wish is no longer theirs: by buying the item directly, by letting an offer go,
    /// or by giving back the very item that they wait for, which costs the place.
    fn is_given_up(&self, changes: &Changes, has_place: bool) -> bool {
        let mut own_taken = changes.taken.iter().filter(|taken| taken.buyer == self.buyer && taken.drop == self.drop);
        let mut own_released =
            changes.released.iter().filter(|gone| gone.buyer == self.buyer && gone.drop == self.drop);
        let was_served = self.got_pick || self.got_part;
        own_taken.any(|taken| self.wants(taken.sku))
            || own_released.any(|released| was_served || !has_place && self.wants(released.sku))
    }
}

impl Wishes {
    pub fn iter(&self) -> impl Iterator<Item = &Wish> {
        self.0.iter()
    }

    pub fn in_drop(&self, drop: Label) -> impl Iterator<Item = &Wish> {
        self.iter().filter(move |wish| wish.drop == drop)
    }

    pub fn get(&self, buyer: Person, drop: Label) -> Option<&Wish> {
        self.in_drop(drop).find(|wish| wish.buyer == buyer)
    }

    pub fn replace(&mut self, wish: Wish) {
        self.remove(wish.buyer, wish.drop);
        self.0.push(wish);
    }

    /// Adds a pick to the wish of a buyer who has a place. Asking for fewer units lowers those of all picks.
    pub fn extend(&mut self, buyer: Person, drop: Label, pick: Pick) {
        for wish in self.0.iter_mut().filter(|wish| wish.buyer == buyer && wish.drop == drop) {
            if wish.wants(pick.sku) {
                wish.picks.iter_mut().for_each(|earlier| earlier.units = earlier.units.min(pick.units));
            } else {
                wish.picks.push(pick);
            }
        }
    }

    pub fn remove(&mut self, buyer: Person, drop: Label) {
        self.0.retain(|wish| wish.buyer != buyer || wish.drop != drop);
    }

    /// Follows the offers of a step, and forgets the wishes that are fulfilled or given up.
    pub fn update(&mut self, before: &View, after: &View, changes: &Changes) {
        self.0.retain_mut(|wish| {
            let drop = &after.drops[&wish.drop];
            let has_place = drop.queue.contains(&wish.buyer);
            if drop.is_over() {
                return false;
            }
            // A disabled account cannot see its place, and may lose it meanwhile.
            if before.disabled.contains(&wish.buyer) || after.disabled.contains(&wish.buyer) {
                return after.disabled.contains(&wish.buyer) || has_place;
            }
            if wish.is_given_up(changes, has_place) {
                return false;
            }
            let mut released =
                changes.released.iter().filter(|gone| gone.buyer == wish.buyer && gone.drop == wish.drop);
            wish.gave_pick_back |= released.any(|gone| wish.wants(gone.sku));
            let mut has_offer = false;
            for offer in &changes.offered {
                if offer.buyer == wish.buyer && offer.drop == wish.drop {
                    wish.receive(offer.sku, offer.units);
                    has_offer = true;
                }
            }
            let had_place = before.drops[&wish.drop].queue.contains(&wish.buyer);
            if had_place && !has_place && !has_offer {
                let allowance = Allowance { view: after, drop, buyer: wish.buyer };
                wish.lost_place = true;
                wish.lost_place_at_limit = wish.picks.iter().any(|pick| !allowance.allows(pick.sku, 1));
            }
            !wish.picks.is_empty()
        });
    }
}
