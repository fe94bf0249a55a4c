//! The seller's paper, and its comparison with what the shop shows.

use std::cmp::Ordering;
use std::collections::BTreeMap;

pub type Good = &'static str;
pub type Units = BTreeMap<Good, u64>;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Series {
    /// Its goods keep, and pass from one drop to the next.
    Wares,
    /// Its goods are made fresh for each drop.
    Menu,
}

impl Series {
    pub fn goods(self) -> [Good; 2] {
        match self {
            Series::Wares => ["Mug", "Skein"],
            Series::Menu => ["Loaf", "Bun"],
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum State {
    Planned,
    Open,
    Over,
}

pub struct PaperDrop {
    pub id: String,
    pub series: Series,
    pub state: State,
    pub opens_at: i64,
    /// The quantities that it is to open with.
    pub planned: Units,
    /// What she has put aside for it, and from the opening on what she has on sale.
    pub units: Units,
}

/// One unit that a buyer has received.
pub struct Parcel {
    pub order_id: String,
    pub drop: usize,
    pub good: Good,
}

#[derive(Default)]
pub struct Paper {
    /// The unsold goods that keep, wherever they are listed.
    pub has: Units,
    /// What she last planned to bake.
    pub batches: Units,
    pub drops: Vec<PaperDrop>,
    pub parcels: Vec<Parcel>,
    /// For each unit that was sold elsewhere or broke, the drop that it left, the latest last.
    pub gone: BTreeMap<Good, Vec<Option<usize>>>,
}

impl Paper {
    pub fn open_drops(&self) -> Vec<usize> {
        (0..self.drops.len()).filter(|index| self.drops[*index].state == State::Open).collect()
    }

    /// The planned drops with their openings, the earliest first.
    pub fn planned_drops(&self) -> Vec<(i64, usize)> {
        let mut planned = Vec::new();
        for (index, drop) in self.drops.iter().enumerate() {
            if drop.state == State::Planned {
                planned.push((drop.opens_at, index));
            }
        }
        planned.sort_unstable();
        planned
    }

    pub fn on_sale(&self, good: Good) -> u64 {
        self.open_drops().into_iter().filter_map(|index| self.drops[index].units.get(good)).sum()
    }

    /// What she has in no drop. Fresh goods are never there.
    pub fn on_shelf(&self, good: Good) -> u64 {
        let unfinished = self.drops.iter().filter(|drop| drop.state != State::Over);
        let in_drops: u64 = unfinished.filter_map(|drop| drop.units.get(good)).sum();
        self.has.get(good).map_or(0, |units| units - in_drops)
    }

    /// Takes up to `wanted` units out of the drops besides `own`, the oldest first. Returns how many each has given.
    pub fn take_from_drops(&mut self, good: Good, mut wanted: u64, own: Option<usize>) -> Vec<(usize, u64)> {
        let keeps = self.has.contains_key(good);
        let mut given = Vec::new();
        for (index, drop) in self.drops.iter_mut().enumerate() {
            let has_goods = drop.state == State::Open || (drop.state == State::Planned && keeps);
            let Some(units) = drop.units.get_mut(good) else { continue };
            let taken = wanted.min(*units);
            if has_goods && Some(index) != own && taken > 0 {
                *units -= taken;
                wanted -= taken;
                given.push((index, taken));
            }
        }
        given
    }

    /// Notes that units of a drop were sold elsewhere, or broke.
    pub fn lose(&mut self, drop: usize, good: Good, units: u64) {
        self.change_on_sale(drop, good, -(units as i64));
        self.change_owned(good, -(units as i64));
        self.gone.entry(good).or_default().extend(std::iter::repeat_n(Some(drop), units as usize));
    }

    /// The open drop that opened last among those of which a buyer has the good.
    pub fn newest_selling_drop(&self, good: Good) -> Option<usize> {
        let sold_in = self.parcels.iter().filter(|parcel| parcel.good == good).map(|parcel| parcel.drop);
        sold_in.filter(|index| self.drops[*index].state == State::Open).max_by_key(|index| self.drops[*index].opens_at)
    }

    /// Notes that she has more or fewer units of a good. Only those that keep have a count of their own.
    pub fn change_owned(&mut self, good: Good, change: i64) {
        if let Some(units) = self.has.get_mut(good) {
            *units = units.saturating_add_signed(change);
        }
    }

    pub fn change_on_sale(&mut self, drop: usize, good: Good, change: i64) {
        let units = self.drops[drop].units.entry(good).or_default();
        *units = units.saturating_add_signed(change);
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Fault {
    OffersMore,
    KeepsFromSale,
}

pub struct Mismatch {
    pub fault: Fault,
    detail: String,
}

impl std::fmt::Debug for Mismatch {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{:?}: {}", self.fault, self.detail)
    }
}

pub fn compare(place: &str, good: Good, in_shop: u64, on_paper: u64) -> Result<(), Mismatch> {
    let fault = match in_shop.cmp(&on_paper) {
        Ordering::Equal => return Ok(()),
        Ordering::Greater => Fault::OffersMore,
        Ordering::Less => Fault::KeepsFromSale,
    };
    Err(Mismatch { fault, detail: format!("{place} has {in_shop} of {good}, and her paper has {on_paper}") })
}
