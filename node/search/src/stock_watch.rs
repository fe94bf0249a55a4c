//! Notices when a product sells out or comes back while its drop goes on.
//!
//! No event says so, and the events of orders do not reach the indexer, so that purchases do not wake it. Instead it
//! asks the store before each commit which drops have changed, and reads those that have item terms. A document is
//! replaced only when one of its items has run out or come back.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Instant;

use livedrop_consensus::backend::{Backend, read_state};
use livedrop_domain::selling::drops::{self, Drop, Stage, Stock};
use livedrop_domain::storage::changes::Table;
use livedrop_domain::{DropId, FatalError, ProductId, View};

use super::document::ProductDocument;
use super::offer::Offer;

/// Drops per read: applying waits meanwhile.
const DROPS_PER_READ: usize = 4;
/// Readers cannot make checks take more than one part in this many of the time.
const REST_FACTOR: u32 = 10;

#[derive(Default)]
pub(super) struct StockWatch {
    drops: BTreeMap<DropId, ItemsOnSale>,
    /// The watched drop of each early access, whose units count for it.
    main_drops: BTreeMap<DropId, DropId>,
    /// The log index at the last check.
    checked: u64,
    rests_until: Option<Instant>,
}

/// The indices of each product's items that were on sale when its document was made.
type ItemsOnSale = BTreeMap<ProductId, Vec<usize>>;

/// A drop without item terms has one product at one price, and its own events say when that sells out.
fn needs_watching(drop: &Drop) -> bool {
    drop.stage() != Stage::Ended && !drop.item_terms().is_empty()
}

/// The drops whose documents may be outdated in an index that was written before a restart.
pub(super) fn open_drops(backend: &dyn Backend) -> Result<BTreeSet<DropId>, FatalError> {
    let mut open = BTreeSet::new();
    // In the order in which a drop passes them, so that none is missed.
    for stage in [Stage::Upcoming, Stage::Live] {
        let filter = drops::Filter { stage: Some(stage), ..drops::Filter::default() };
        let mut before = None;
        loop {
            let page = read_state(backend, |view| drops::listed(view, filter, before, DROPS_PER_READ))?.value;
            let Some(last) = page.last() else { break };
            before = Some(last.id);
            open.extend(page.iter().filter(|drop| needs_watching(drop)).map(|drop| drop.id));
        }
    }
    Ok(open)
}

impl StockWatch {
    /// Records what a new document was made from.
    pub fn add(&mut self, document: &ProductDocument) {
        for offer in document.offers().filter(|offer| needs_watching(offer.drop)) {
            let watched = self.drops.entry(offer.drop.id).or_default();
            watched.insert(offer.product, offer.items_on_sale().collect());
            self.main_drops.extend(offer.drop.early_drop_id.map(|early| (early, offer.drop.id)));
        }
    }

    /// Whether a check at this log index has work to do, and would follow the last one too closely.
    pub fn is_resting(&self, index: u64) -> bool {
        self.needs_check(index) && self.rests_until.is_some_and(|until| Instant::now() < until)
    }

    fn needs_check(&self, index: u64) -> bool {
        index != self.checked && !self.drops.is_empty()
    }

    /// The products whose documents are outdated, once the state has reached `index`. They are watched again when they
    /// have new ones.
    pub fn outdated_products(&mut self, backend: &dyn Backend, index: u64) -> Result<Vec<ProductId>, FatalError> {
        let mut outdated = Vec::new();
        if !self.needs_check(index) {
            self.checked = index;
            return Ok(outdated);
        }

        let began = Instant::now();
        for some in self.changed_drops(backend)?.chunks(DROPS_PER_READ) {
            let read = |view: &dyn View| some.iter().map(|id| read_drop(view, *id)).collect::<Result<Vec<_>, _>>();
            for (drop, stock) in read_state(backend, read)?.value.into_iter().flatten() {
                outdated.extend(self.take_outdated(&drop, &stock));
            }
        }
        self.checked = index;
        self.rests_until = Some(began + began.elapsed() * REST_FACTOR);
        Ok(outdated)
    }

    /// The watched drops whose rows may have changed since the last check.
    fn changed_drops(&self, backend: &dyn Backend) -> Result<Vec<DropId>, FatalError> {
        let list = |view: &dyn View| {
            Ok([Table::Drops, Table::Stock].map(|table| view.changed(table, self.checked, usize::MAX)))
        };
        let [Some(drops), Some(stock)] = read_state(backend, list)?.value else {
            return Ok(self.drops.keys().copied().collect());
        };

        let mut changed = BTreeSet::new();
        for id in drops.into_iter().chain(stock).map(DropId::from_bytes) {
            changed.insert(id);
            changed.extend(self.main_drops.get(&id).copied());
        }
        Ok(changed.into_iter().filter(|id| self.drops.contains_key(id)).collect())
    }

    fn take_outdated(&mut self, drop: &Drop, stock: &Stock) -> Vec<ProductId> {
        let mut watched = self.drops.remove(&drop.id).unwrap_or_default();
        let mut outdated = Vec::new();
        watched.retain(|product, indexed| {
            let offer = Offer { drop, stock, product: *product };
            let is_current = needs_watching(drop) && offer.items_on_sale().eq(indexed.iter().copied());
            if !is_current {
                outdated.push(*product);
            }
            is_current
        });

        if !watched.is_empty() {
            self.drops.insert(drop.id, watched);
            self.main_drops.extend(drop.early_drop_id.map(|early| (early, drop.id)));
        } else if let Some(early) = drop.early_drop_id {
            self.main_drops.remove(&early);
        }
        outdated
    }
}

fn read_drop(view: &dyn View, id: DropId) -> Result<Option<(Drop, Stock)>, FatalError> {
    let Some(drop) = drops::get(view, id)? else { return Ok(None) };
    let stock = drops::expected_stock(view, &drop)?;
    Ok(Some((drop, stock)))
}
