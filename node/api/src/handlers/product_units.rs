//! How many units of a creator's products are sold, and which drops have the rest.

use std::collections::{BTreeMap, BTreeSet};

use livedrop_domain::catalogue::products;
use livedrop_domain::catalogue::shelf::{self, Good};
use livedrop_domain::selling::drops::{self, Drop, Phase, Stage, Stock};
use livedrop_domain::{DropId, FatalError, ProductId, View};
use livedrop_proto::rest::moves::{ProductUnits, UnitsInDrop};
use livedrop_serializers::format;

/// How many of a product's newest drops are counted.
const DROPS_PER_PRODUCT: usize = 60;
/// How many drops are read for one page of products. Applying waits for the read.
const DROPS_PER_PAGE: usize = 200;
/// How many drops are listed for a product.
const LISTED_MAX: usize = 3;

/// What a drop has of each product.
struct DropUnits {
    /// The drop, or the main drop of early access.
    main_id: DropId,
    early_id: Option<DropId>,
    name: String,
    phase: Phase,
    status: drops::Status,
    is_timed_edition: bool,
    counts: BTreeMap<ProductId, Counts>,
    /// The available and held units of each variant.
    unsold: BTreeMap<Good, u64>,
}

#[derive(Clone, Copy, Default)]
struct Counts {
    sold: u64,
    /// Available or held.
    unsold: u64,
}

/// Reads each drop once, however many of the products it has.
#[derive(Default)]
pub struct UnitCounter {
    known: BTreeMap<DropId, DropUnits>,
}

impl UnitCounter {
    pub fn count(&mut self, view: &dyn View, product: ProductId) -> Result<ProductUnits, FatalError> {
        let ids = drops::ids_of_product(view, product, DROPS_PER_PRODUCT + 1)?;
        let mut units = ProductUnits::builder().partial(ids.len() > DROPS_PER_PRODUCT).build();
        let mut over = Vec::new();
        for id in ids.into_iter().take(DROPS_PER_PRODUCT) {
            let Some(drop) = self.load(view, id)? else {
                units.partial = true;
                break;
            };
            let counts = drop.counts.get(&product).copied().unwrap_or_default();
            units.sold += counts.sold;
            let is_over = matches!(drop.phase, Phase::Ended | Phase::Cancelled);
            if counts.unsold > 0 && !(is_over && drop.is_timed_edition) {
                drop.add_to(if is_over { &mut over } else { &mut units.drops }, counts.unsold);
            }
        }
        units.drops.extend(over);
        units.drops.truncate(LISTED_MAX);
        Ok(units)
    }

    /// Those of `ids` that are not over, with their unsold units of a variant under any of its names.
    pub fn open_drops(
        &mut self,
        view: &dyn View,
        names: &[Good],
        ids: &[DropId],
    ) -> Result<Vec<UnitsInDrop>, FatalError> {
        let mut parts = BTreeSet::new();
        for id in ids.iter().take(LISTED_MAX) {
            if let Some(drop) = self.load(view, *id)? {
                parts.insert(*id);
                parts.extend(drop.early_id);
            }
        }

        let mut listed = Vec::new();
        for id in parts.into_iter().rev() {
            let Some(drop) = self.load(view, id)? else { continue };
            let units = names.iter().filter_map(|good| drop.unsold.get(good)).sum();
            if units > 0 && !matches!(drop.phase, Phase::Ended | Phase::Cancelled) {
                drop.add_to(&mut listed, units);
            }
        }
        Ok(listed)
    }

    /// Names the drop that has these units. `None` once enough drops were read.
    pub fn units_in(&mut self, view: &dyn View, id: DropId, units: u64) -> Result<Option<UnitsInDrop>, FatalError> {
        let mut listed = Vec::new();
        if let Some(drop) = self.load(view, id)? {
            drop.add_to(&mut listed, units);
        }
        Ok(listed.pop())
    }

    /// `None` once enough drops were read.
    fn load(&mut self, view: &dyn View, id: DropId) -> Result<Option<&DropUnits>, FatalError> {
        if !self.known.contains_key(&id)
            && self.known.len() < DROPS_PER_PAGE
            && let Some(drop) = drops::get(view, id)?
        {
            self.known.insert(id, DropUnits::of(view, &drop, &drops::stock(view, id)?)?);
        }
        Ok(self.known.get(&id))
    }
}

impl DropUnits {
    fn of(view: &dyn View, drop: &Drop, stock: &Stock) -> Result<Self, FatalError> {
        let mut counts: BTreeMap<ProductId, Counts> = BTreeMap::new();
        let mut unsold: BTreeMap<Good, u64> = BTreeMap::new();
        let marked = drops::main_drop(view, drop.clone())?;
        for (item, good) in stock.0.iter().zip(shelf::goods(view, drop)?) {
            let of_product = counts.entry(good.product_id).or_default();
            of_product.sold += item.sold;
            if marked.is_uncounted(&item.sku) {
                continue;
            }
            of_product.unsold += item.available + item.held;
            *unsold.entry(good).or_default() += item.available + item.held;
        }
        // Units of early access that is over wait for the main drop.
        let main = match drop.main_drop_id.filter(|_| drop.stage() == Stage::Ended) {
            Some(main_id) => drops::get(view, main_id)?,
            None => None,
        };
        let shown = main.as_ref().unwrap_or(drop);
        let name = match &shown.options.title {
            Some(title) => title.clone(),
            None => products::get(view, shown.product_id)?.map(|product| product.name).unwrap_or_default(),
        };
        Ok(DropUnits {
            main_id: drop.limit_drop_id(),
            early_id: drop.early_drop_id,
            name,
            phase: shown.phase,
            status: shown.status(),
            is_timed_edition: drop.is_timed_edition(),
            counts,
            unsold,
        })
    }

    /// Lists the drop, or adds to its other part. Early access is newer than its main drop, and so gives the status.
    fn add_to(&self, listed: &mut Vec<UnitsInDrop>, units: u64) {
        let drop_id = self.main_id.to_string();
        if let Some(known) = listed.iter_mut().find(|known| known.drop_id == drop_id) {
            known.units = known.units.map(|known| known + units);
            return;
        }
        let place = UnitsInDrop::builder()
            .drop_id(drop_id)
            .name(self.name.as_str())
            .status(format::drop_status_shape(self.status))
            .maybe_units((!self.is_timed_edition).then_some(units));
        listed.push(place.build());
    }
}
