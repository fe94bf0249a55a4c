//! Running a drop again, with what is left of it or with the same quantities.
//!
//! Either way its unsold units move to the new drop. The form remembers how many were left when it was opened, and asks
//! for exactly those. So a second tab is refused, instead of offering a piece that has moved meanwhile.

use std::collections::{BTreeMap, BTreeSet};

use livedrop_proto::rest::drops::{DropStatus, Item, ListDrops, NewItem};
use livedrop_proto::rest::models::{Drop, NewDrop};
use livedrop_proto::rest::moves::{UnitsFrom, is_single_unit};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::sales::ItemSales;
use livedrop_texts::text;

use super::field::Field;
use super::form::PlanForm;
use super::items::{Cell, ItemRow};
use super::sources;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::revenue;
use crate::studio::wording::{item_details, item_name};

/// How many later drops are followed in search of what is left.
const STEPS_MAX: usize = 10;
/// How many of the seller's newest drops are searched for pieces that were put into them by hand.
const OTHER_DROPS_MAX: u32 = 20;
/// How many later drops a notice links to.
const LINKS_MAX: usize = 3;
/// How many pieces a notice names.
const NAMES_MAX: usize = 30;

/// The drop that is run again.
pub struct Original {
    pub drop: Drop,
    pub early: Option<Drop>,
    /// Of each of the drop's items.
    units: Vec<Units>,
    /// Other drops that have some of its leftover pieces without having taken them from here.
    other_holders: BTreeSet<String>,
}

/// The units of an item in a drop and its early access.
struct Units {
    /// All that it had, also those that have moved to a later drop.
    quantity: u64,
    available: u64,
    held: u64,
    sold: u64,
    /// Whether it is a single piece, and its product has no variant with more units.
    is_one_off: bool,
}

impl Original {
    /// Takes the id of a main drop or of its early access.
    pub async fn load(context: &RequestContext, id: &str) -> Result<Self, PageError> {
        let read = async |id: &str| context.api().get(op::ReadDrop::new(id)).await;
        let mut drop = read(id).await?;
        context.require_owner(&drop.creator_id)?;
        if let Some(main_id) = drop.main_drop_id.clone() {
            drop = read(&main_id).await?;
        }
        let early = match &drop.early_drop_id {
            Some(early_id) => Some(read(early_id).await?),
            None => None,
        };
        let sales = revenue::of_drop(context, &drop.id).await?.and_then(|summary| summary.items);
        let units = count(&drop, early.as_ref(), sales.as_deref());
        let mut original = Original { drop, early, units, other_holders: BTreeSet::new() };
        original.leave_out_pieces_in_other_drops(context).await?;
        Ok(original)
    }

    /// A seller can also put a leftover piece into another drop by choosing its product. The API would refuse to take it
    /// from here, so the form does not offer it.
    async fn leave_out_pieces_in_other_drops(&mut self, context: &RequestContext) -> Result<(), PageError> {
        let mut leftovers = BTreeMap::new();
        for (index, (details, units)) in item_details(&self.drop).iter().zip(&self.units).enumerate() {
            if units.is_one_off && units.available > 0 {
                leftovers
                    .entry((details.product_id.clone(), details.variant.clone()))
                    .or_insert_with(Vec::new)
                    .push(index);
            }
        }
        // Pieces with the same product and variant cannot be told apart in another drop.
        leftovers.retain(|_, indices| indices.len() == 1);
        if leftovers.is_empty() || !self.is_over() {
            return Ok(());
        }
        let creator_id = Some(self.drop.creator_id.clone());
        let query = ListDrops { creator_id, limit: Some(OTHER_DROPS_MAX), ..ListDrops::default() };
        for listed in context.api().get(op::ListDrops::new().with_query(query)).await?.items {
            let has_ended = matches!(listed.status, DropStatus::Ended | DropStatus::Cancelled);
            if has_ended && listed.id <= self.drop.id || listed.main_drop_id.as_ref() == Some(&self.drop.id) {
                continue;
            }
            let other = context.api().get(op::ReadDrop::new(&listed.id)).await?;
            for (details, item) in item_details(&other).iter().zip(&other.items) {
                let piece = (details.product_id.clone(), details.variant.clone());
                if let Some(indices) = leftovers.get(&piece).filter(|_| item.stock == 1) {
                    self.units[indices[0]].available = 0;
                    self.other_holders.insert(other.id.clone());
                }
            }
        }
        Ok(())
    }

    /// The later drop that has what was left of this one, if this has nothing and that is over as well.
    pub async fn last_holder(&self, context: &RequestContext) -> Result<Option<String>, PageError> {
        let mut next = self.later_ids().first().map(|id| (*id).to_owned()).filter(|_| self.left() == 0);
        for _ in 0..STEPS_MAX {
            let Some(id) = next else { break };
            let later = Original::load(context, &id).await?;
            if later.left() > 0 {
                return Ok(Some(id));
            }
            next = later.later_ids().first().map(|id| (*id).to_owned());
        }
        Ok(None)
    }

    /// The drops that have taken its units, newest first.
    fn later_ids(&self) -> Vec<&str> {
        let reruns = self.drop.moved_items.iter().map(|moved| moved.drop_id.as_str());
        let ids: BTreeSet<&str> = reruns.chain(self.other_holders.iter().map(String::as_str)).collect();
        ids.into_iter().rev().collect()
    }

    fn is_over(&self) -> bool {
        matches!(self.drop.status, DropStatus::Ended | DropStatus::Cancelled)
    }

    fn can_give_units(&self) -> bool {
        self.is_over() && !self.drop.is_timed_edition()
    }

    /// The units that can move.
    fn left(&self) -> u64 {
        if self.can_give_units() { self.units.iter().map(|units| units.available).sum() } else { 0 }
    }

    /// The units that the rows of the new drop have beyond those that are left.
    fn missing(&self, is_unsold_only: bool) -> u64 {
        let missing = |units: &Units| Some(self.quantity(units, is_unsold_only)?.saturating_sub(units.available));
        self.units.iter().filter_map(missing).sum()
    }

    /// The quantity of an item in the new drop; `None` if it gets no row.
    fn quantity(&self, units: &Units, is_unsold_only: bool) -> Option<u64> {
        if is_unsold_only && !self.drop.is_timed_edition() || units.is_one_off {
            return (self.is_over() && units.available > 0).then_some(units.available);
        }
        Some(units.quantity)
    }

    /// The rows of the new drop. Items that had no units have one too, so that a menu keeps what it has skipped.
    pub async fn rows(&self, context: &RequestContext, form: &PlanForm) -> Result<Vec<ItemRow>, PageError> {
        let mut rows = Vec::new();
        for (found, units) in sources::rows_of(context, &self.drop).await?.into_iter().zip(&self.units) {
            let Some(quantity) = self.quantity(units, form.has(Field::Unsold)).filter(|_| found.can_be_sold) else {
                continue;
            };
            let mut row = found.row;
            if !self.drop.is_timed_edition() {
                row.set(Cell::Units, quantity.to_string());
            }
            rows.push(row);
        }
        Ok(rows)
    }

    /// Lets the form remember what is left now.
    pub fn note_leftovers(&self, form: &mut PlanForm) {
        if self.can_give_units() {
            let counts: Vec<String> = self.units.iter().map(|units| units.available.to_string()).collect();
            form.set(Field::Left, counts.join(","));
        }
    }

    /// The units that a new drop takes. A form that was opened before the end takes what is left now.
    fn units_for(&self, new: &NewDrop, form: &PlanForm) -> Option<UnitsFrom> {
        let shown: Vec<u64> = form.get(Field::Left).split(',').filter_map(|count| count.parse().ok()).collect();
        let details = item_details(&self.drop);
        let mut left = BTreeMap::new();
        for (index, (details, units)) in details.iter().zip(&self.units).enumerate() {
            let count = shown.get(index).copied().unwrap_or(units.available);
            left.insert((details.sku.as_str(), details.product_id.as_str()), count);
        }
        let taken = new.drop_items.iter().flatten().filter_map(|item| {
            let product_id = item.product_id.as_deref().unwrap_or(&new.product_id);
            let stock = item.stock?.min(*left.get(&(item.sku.as_str(), product_id))?);
            (stock > 0).then(|| NewItem { sku: item.sku.clone(), stock })
        });
        let items: Vec<NewItem> = taken.collect();
        let moves = self.can_give_units() && !items.is_empty();
        moves.then(|| UnitsFrom::builder().drop_id(self.drop.id.as_str()).items(items).build())
    }

    /// The names of the one-off pieces of a kind, as one text.
    fn pieces(&self, is_named: impl Fn(&Units) -> bool) -> Option<String> {
        let found = self.units.iter().enumerate().filter(|(_, units)| units.is_one_off && is_named(units));
        let name = |index| {
            if self.drop.items.len() == 1 { self.drop.product.name.clone() } else { item_name(&self.drop, index) }
        };
        let names: Vec<String> = found.map(|(index, _)| name(index)).collect();
        let listed = names[..names.len().min(NAMES_MAX)].join(", ");
        match names.len() {
            0 => None,
            1..=NAMES_MAX => Some(listed),
            all => Some(text("rerun-more-pieces").with("names", listed).with("count", all - NAMES_MAX).to_string()),
        }
    }
}

/// `sales` are absent during an upgrade.
fn count(drop: &Drop, early: Option<&Drop>, sales: Option<&[ItemSales]>) -> Vec<Units> {
    let early: BTreeMap<&str, &Item> =
        early.iter().flat_map(|early| &early.items).map(|item| (item.sku.as_str(), item)).collect();
    let moved: BTreeMap<&str, u64> = drop.moved_items.iter().map(|moved| (moved.sku.as_str(), moved.units)).collect();
    let mut all = Vec::new();
    for item in &drop.items {
        let other = early.get(item.sku.as_str()).copied();
        let sum = |count: fn(&Item) -> u64| count(item) + other.map_or(0, count);
        all.push(Units {
            quantity: sum(|item| item.stock) + moved.get(item.sku.as_str()).copied().unwrap_or_default(),
            available: sum(|item| item.available),
            held: sum(|item| item.held),
            sold: sum(|item| item.sold),
            is_one_off: false,
        });
    }
    let details = item_details(drop);
    let kept: Option<BTreeMap<&str, u64>> =
        sales.map(|sales| sales.iter().map(|item| (item.sku.as_str(), item.units)).collect());
    let in_series = details.iter().zip(&all).filter(|(details, units)| {
        let kept = kept.as_ref().map_or(units.sold, |kept| kept.get(details.sku.as_str()).copied().unwrap_or_default());
        !is_single_unit(units.quantity, units.sold.saturating_sub(kept))
    });
    let in_series: BTreeSet<&str> = in_series.map(|(details, _)| details.product_id.as_str()).collect();
    for (details, units) in details.iter().zip(&mut all) {
        units.is_one_off =
            !drop.is_timed_edition() && units.quantity > 0 && !in_series.contains(details.product_id.as_str());
    }
    all
}

/// The planner for running a drop again.
pub fn url(drop_id: &str, is_unsold_only: bool) -> String {
    format!("/studio/drops/new?from={drop_id}{}", if is_unsold_only { "&unsold=1" } else { "" })
}

/// The units that the drop of a form takes from the one that it runs again, if any.
pub async fn units_for(
    context: &RequestContext,
    new: &NewDrop,
    form: &PlanForm,
) -> Result<Option<UnitsFrom>, PageError> {
    if !form.has(Field::From) {
        return Ok(None);
    }
    Ok(Original::load(context, form.get(Field::From)).await?.units_for(new, form))
}

/// What the planner says about the drop that is run again.
pub struct RerunNotice {
    pub id: String,
    pub name: String,
    /// Whether there is a choice between what is left and the same quantities.
    pub has_choice: bool,
    pub is_unsold_only: bool,
    pub is_over: bool,
    /// The units that can move.
    pub left: u64,
    /// The units that the seller must have besides those.
    pub missing: u64,
    /// Whether its ship-by date was postponed.
    pub was_delayed: bool,
    /// The units in carts of a drop that is over.
    pub held: u64,
    pub sold_pieces: Option<String>,
    /// The one-off pieces that it still sells.
    pub pieces_on_sale: Option<String>,
    pub later_drops: Vec<LaterDrop>,
}

pub struct LaterDrop {
    pub id: String,
    pub name: String,
}

impl RerunNotice {
    /// The link to either choice.
    pub fn url(&self, is_unsold_only: bool) -> String {
        url(&self.id, is_unsold_only)
    }

    /// `None` unless the form runs a drop again.
    pub async fn load(context: &RequestContext, form: &PlanForm) -> Result<Option<Self>, PageError> {
        if !form.has(Field::From) {
            return Ok(None);
        }
        let original = Original::load(context, form.get(Field::From)).await?;
        let mut later_drops = Vec::new();
        for id in original.later_ids().into_iter().take(LINKS_MAX) {
            let later = context.api().get(op::ReadDrop::new(id)).await?;
            later_drops.push(LaterDrop { name: later.name().to_owned(), id: later.id });
        }
        let is_over = original.is_over();
        let is_unsold_only = form.has(Field::Unsold) && !original.drop.is_timed_edition();
        Ok(Some(RerunNotice {
            id: original.drop.id.clone(),
            name: original.drop.name().to_owned(),
            has_choice: is_unsold_only || original.left() > 0,
            is_unsold_only,
            is_over,
            left: original.left(),
            missing: original.missing(is_unsold_only),
            was_delayed: original.drop.delay_reason.is_some(),
            held: if original.can_give_units() { original.units.iter().map(|units| units.held).sum() } else { 0 },
            sold_pieces: original
                .pieces(|units| !is_unsold_only && units.sold > 0 && units.available + units.held == 0),
            pieces_on_sale: original.pieces(|units| !is_unsold_only && !is_over && units.available + units.held > 0),
            later_drops,
        }))
    }
}
