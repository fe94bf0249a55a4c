//! Notices when a product sells out or comes back while its drop goes on.
//!
//! No event says so, and the events of orders do not reach the indexer, so that purchases do not wake it. Instead it
//! looks at the rows of the open drops with item terms before each commit. The cost depends on the number of those drops
//! and not on that of purchases, and a document is replaced only when one of its items has run out or come back.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{BuildHasher, Hasher};
use std::time::Instant;

use livedrop_consensus::backend::{Backend, read_state};
use livedrop_domain::drops::{self, Drop, Stage, Stock};
use livedrop_domain::{DropId, FatalError, ProductId, View};

use super::document::ProductDocument;
use super::offer::Offer;

/// Drops per read: applying waits meanwhile.
const DROPS_PER_READ: usize = 4;
/// Readers cannot make checks take more than one part in this many of the time.
const REST_FACTOR: u32 = 10;

#[derive(Default)]
pub(super) struct StockWatch {
    drops: BTreeMap<DropId, WatchedDrop>,
    /// The log index at the last check.
    checked: u64,
    rests_until: Option<Instant>,
}

#[derive(Default)]
struct WatchedDrop {
    /// Absent until the products were compared with the rows.
    digest: Option<RowsDigest>,
    /// The indices of each product's items that were on sale when its document was made.
    indexed: BTreeMap<ProductId, Vec<usize>>,
}

/// A hash of the rows that [`drops::expected_stock`] and a drop's status come from.
#[derive(Clone, Copy, PartialEq, Eq)]
struct RowsDigest {
    early_drop_id: Option<DropId>,
    hash: u64,
}

/// The current rows of a drop that may have changed.
struct ChangedDrop {
    drop: Drop,
    stock: Stock,
    digest: RowsDigest,
}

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
            let page = read_state(backend, |view| drops::list(view, filter, before, DROPS_PER_READ))?.value;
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
            watched.digest = None;
            watched.indexed.insert(offer.product, offer.items_on_sale().collect());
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
            return Ok(outdated);
        }
        let began = Instant::now();
        let mut all: Vec<_> = self.drops.iter_mut().collect();
        for some in all.chunks_mut(DROPS_PER_READ) {
            let changes = |view: &dyn View| {
                let read = some.iter().map(|(id, watched)| read_if_changed(view, **id, watched.digest));
                read.collect::<Result<Vec<_>, _>>()
            };
            let changes = read_state(backend, changes)?.value;
            for ((_, watched), changed) in some.iter_mut().zip(changes) {
                outdated.extend(changed.map(|changed| watched.take_outdated(&changed)).unwrap_or_default());
            }
        }
        self.drops.retain(|_, watched| !watched.indexed.is_empty());
        self.checked = index;
        self.rests_until = Some(began + began.elapsed() * REST_FACTOR);
        Ok(outdated)
    }
}

impl WatchedDrop {
    fn take_outdated(&mut self, changed: &ChangedDrop) -> Vec<ProductId> {
        let ChangedDrop { drop, stock, digest } = changed;
        self.digest = Some(*digest);
        let mut outdated = Vec::new();
        self.indexed.retain(|product, indexed| {
            let offer = Offer { drop, stock, product: *product };
            let is_current = needs_watching(drop) && offer.items_on_sale().eq(indexed.iter().copied());
            if !is_current {
                outdated.push(*product);
            }
            is_current
        });
        outdated
    }
}

fn read_if_changed(view: &dyn View, id: DropId, known: Option<RowsDigest>) -> Result<Option<ChangedDrop>, FatalError> {
    if let Some(known) = known
        && known == rows_digest(view, id, known.early_drop_id)?
    {
        return Ok(None);
    }
    let Some(drop) = drops::get(view, id)? else { return Ok(None) };
    let stock = drops::expected_stock(view, &drop)?;
    let digest = rows_digest(view, id, drop.early_drop_id)?;
    Ok(Some(ChangedDrop { drop, stock, digest }))
}

fn rows_digest(view: &dyn View, id: DropId, early_drop_id: Option<DropId>) -> Result<RowsDigest, FatalError> {
    let mut hasher = foldhash::quality::FixedState::default().build_hasher();
    for id in early_drop_id.into_iter().chain([id]) {
        drops::visit_encoded(view, id, &mut |row| hasher.write(row))?;
    }
    Ok(RowsDigest { early_drop_id, hash: hasher.finish() })
}
