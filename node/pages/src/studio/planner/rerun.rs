//! The drop that is run again: the rows that it gives the form, and how the new drop continues its series.

use std::collections::{BTreeMap, BTreeSet};

use livedrop_proto::rest::drops::NewItem;
use livedrop_proto::rest::models::{Drop, NewDrop};
use livedrop_proto::rest::moves::UnitsFrom;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::series::{RelatedDrop, Series};
use livedrop_proto::rest::shelf::{ItemOnShelf, ShelfQuery, Shelves};
use livedrop_translations::text;

use super::field::Field;
use super::form::PlanForm;
use super::fresh::{self, FreshBox};
use super::items::{Cell, ItemRow};
use super::sources;
use crate::render::format::plain_amount;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::added_units::{Kind, Supply};
use crate::studio::wording::item_name;

/// How many pieces a notice names.
const NAMES_MAX: usize = 5;

pub struct Original {
    pub drop: Drop,
    pub early: Option<Drop>,
    pub series: Series,
    shelves: Shelves,
}

impl Original {
    /// Takes the id of a main drop or of its early access.
    pub async fn load(context: &RequestContext, id: &str) -> Result<Self, PageError> {
        let api = context.api();
        let mut drop = api.get(op::ReadDrop::new(id)).await?;
        context.require_owner(&drop.creator_id)?;
        if let Some(main_id) = drop.main_drop_id.clone() {
            drop = api.get(op::ReadDrop::new(&main_id)).await?;
        }

        let early = match &drop.early_drop_id {
            Some(early_id) => Some(api.get(op::ReadDrop::new(early_id)).await?),
            None => None,
        };
        let series = api.get(op::ReadSeries::new(&drop.id)).await?;
        let shelves = api.get(op::ListShelves::new().with_query(ShelfQuery::of_drop(&drop.id))).await?;
        Ok(Original { drop, early, series, shelves })
    }

    /// `None` unless the form runs a drop again.
    pub async fn of_form(context: &RequestContext, form: &PlanForm) -> Result<Option<Self>, PageError> {
        if !form.has(Field::From) {
            return Ok(None);
        }
        Ok(Some(Original::load(context, form.get(Field::From)).await?))
    }

    /// The rows of the new drop. Fresh goods start at their last batch, and others at what the seller has. An item of which
    /// nothing is left has a row too, so that she can make more.
    pub async fn rows(&self, context: &RequestContext, form: &PlanForm) -> Result<Vec<ItemRow>, PageError> {
        let was_priced_in_drop = !self.drop.item_details.is_empty() || self.drop.own_price.is_some();
        let keeps_prices = self.series.own_prices && was_priced_in_drop;

        let mut rows = Vec::new();
        for (found, item) in sources::rows_of(context, &self.drop).await?.into_iter().zip(&self.shelves.drop_items) {
            let shelf = self.shelves.of_product(&item.product_id);
            let supply = shelf.map(|shelf| Supply::of(shelf, item.variant.as_deref(), "", 0));
            let quantity = match &supply {
                Some(supply) if supply.kind == Kind::Fresh => item.batch,
                Some(supply) => supply.at_hand(),
                None => item.left,
            };
            if !found.can_be_sold || (quantity == 0 && item.one_off) {
                continue;
            }

            let mut row = found.row;
            if let Some(variant) = self.shelves.of_item(&item.sku).and_then(|count| count.variant.as_ref()) {
                row.set(Cell::Variant, variant);
            }
            if row.get(Cell::Shipping).is_empty() && self.drop.ships_to.is_empty() && self.drop.pickup.is_none() {
                row.set(Cell::Shipping, found.product_shipping);
            }
            if let Some(class) = found.product_class {
                row.set(Cell::Tax, class);
            }
            if !row.get(Cell::Units).is_empty() {
                row.set(Cell::Units, quantity);
            }
            if let Some(price) = found.product_price.filter(|price| form.is(Field::Currency, &price.currency)) {
                // A price that an older drop keeps differs from this one, and so becomes the product's.
                row.first_price = plain_amount(&price);
                if !keeps_prices {
                    row.set(Cell::Price, plain_amount(&price));
                }
            }
            if !self.shelves.counted {
                row.shelf.supply = Some(Supply { on_shelf: item.left, ..Supply::default() });
            }
            rows.push(row);
        }
        Ok(rows)
    }

    /// Makes a new drop the next run.
    pub fn link(&self, new: &mut NewDrop) {
        new.repeats = Some(self.drop.id.clone());
        if !self.shelves.counted {
            self.take_leftovers(new);
        }
    }

    /// Until an upgraded shop has counted its shelves, leftovers come out of the drop itself.
    fn take_leftovers(&self, new: &mut NewDrop) {
        let known: BTreeMap<&str, &ItemOnShelf> =
            self.shelves.drop_items.iter().map(|item| (item.sku.as_str(), item)).collect();
        let mut taken = Vec::new();
        for item in new.items.iter_mut().flatten() {
            let shown = item.from_shelf.take().unwrap_or_default();
            let product_id = item.product_id.as_ref().unwrap_or(&new.product_id);
            let Some(old) = known.get(item.sku.as_str()).filter(|old| old.product_id == *product_id) else { continue };

            // Asking for what the form has shown gets a second tab refused.
            let stock = item.stock.unwrap_or_default().min(old.left.max(shown));
            if stock > 0 {
                taken.push(NewItem { sku: item.sku.clone(), stock });
            }
        }

        if !taken.is_empty() {
            new.units_from = Some(UnitsFrom::builder().drop_id(self.drop.id.as_str()).items(taken).build());
        }
    }

    /// The units that were planned of an item.
    pub fn batch_of(&self, sku: &str) -> u64 {
        let item = self.shelves.drop_items.iter().find(|item| item.sku == sku);
        item.map_or(0, |item| if item.one_off { 1 } else { item.batch })
    }

    /// Products that the form calls fresh start at their last batch, if nothing was left of them. A menu's only cake gets its
    /// row back. Returns whether a row has changed.
    pub async fn restore_batches(&self, context: &RequestContext, form: &mut PlanForm) -> Result<bool, PageError> {
        if form.made_fresh.is_empty() {
            return Ok(false);
        }

        let missing = self.missing_pieces(form);
        let mut has_changed = false;
        for (index, found) in sources::rows_of(context, &self.drop).await?.into_iter().enumerate() {
            if found.can_be_sold && missing.contains(&index) && form.made_fresh.contains(&found.row.product) {
                form.items.push(found.row.with(Cell::Units, 1));
                has_changed = true;
            }
        }

        // A product of which she offers something has the quantities that she wants.
        let offered: BTreeSet<String> =
            form.items.iter().filter(|row| row.get(Cell::Units) != "0").map(|row| row.product.clone()).collect();
        for row in &mut form.items {
            let batch = self.batch_of(&row.sku);
            if batch > 0 && form.made_fresh.contains(&row.product) && !offered.contains(&row.product) {
                row.set(Cell::Units, batch);
                has_changed = true;
            }
        }
        Ok(has_changed)
    }

    /// The indices of the one-off pieces that the seller no longer has, and that have no row.
    fn missing_pieces(&self, form: &PlanForm) -> Vec<usize> {
        let listed: BTreeSet<&str> = form.items.iter().map(|row| row.sku.as_str()).collect();
        let is_missing = |item: &ItemOnShelf| item.one_off && item.quantity == 0 && !listed.contains(item.sku.as_str());
        let items = self.shelves.drop_items.iter().take(self.drop.items.len()).enumerate();
        items.filter(|(_, item)| is_missing(item)).map(|(index, _)| index).collect()
    }
}

/// What a form says about the drop that it runs again.
pub struct RerunNotice {
    pub id: String,
    pub name: String,
    /// The runs that follow it already.
    pub later_runs: Vec<RelatedDrop>,
    /// The last run of its series, if that is another.
    pub latest_id: Option<String>,
    pub fresh_boxes: Vec<FreshBox>,
    /// Whether nothing is left of a batch, which is when a baker wants those boxes.
    pub has_run_out: bool,
    /// The names of the one-off pieces that are left out.
    pub missing_pieces: Option<String>,
    /// Whether its ship-by date was postponed.
    pub was_delayed: bool,
}

impl RerunNotice {
    /// `None` unless the form runs a drop again.
    pub async fn load(context: &RequestContext, form: &PlanForm) -> Result<Option<Self>, PageError> {
        Ok(Original::of_form(context, form).await?.map(|original| RerunNotice::of(&original, form)))
    }

    pub fn of(original: &Original, form: &PlanForm) -> Self {
        let Original { drop, series, .. } = original;
        let missing_pieces = original.missing_pieces(form);
        let mut fresh_boxes = fresh::boxes(form, drop, &missing_pieces);
        if drop.is_timed_edition() {
            fresh_boxes.clear();
        }

        RerunNotice {
            id: drop.id.clone(),
            name: drop.name().to_owned(),
            later_runs: series.later_runs.clone(),
            latest_id: Some(series.latest_drop_id.clone()).filter(|id| *id != drop.id),
            fresh_boxes,
            has_run_out: !form.made_fresh.is_empty() || form.items.iter().any(|row| row.get(Cell::Units) == "0"),
            missing_pieces: names(drop, &missing_pieces),
            was_delayed: drop.delay_reason.is_some(),
        }
    }
}

/// The names of a drop's items, as one text.
fn names(drop: &Drop, indices: &[usize]) -> Option<String> {
    let name = |index: &usize| if drop.items.len() == 1 { drop.product.name.clone() } else { item_name(drop, *index) };
    let listed = indices.iter().take(NAMES_MAX).map(name).collect::<Vec<_>>().join(", ");
    match indices.len() {
        0 => None,
        1..=NAMES_MAX => Some(listed),
        all => Some(text("rerun-more-pieces").with("names", listed).with("count", all - NAMES_MAX).to_string()),
    }
}
