//! The drop that is run again: the rows that it gives the form, and how the new drop continues its series.

use std::collections::{BTreeMap, BTreeSet};

use livedrop_proto::rest::drops::{DropStatus, NewItem};
use livedrop_proto::rest::models::{Drop, NewDrop};
use livedrop_proto::rest::moves::UnitsFrom;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::series::{RelatedDrop, Series, SeriesChange};
use livedrop_proto::rest::shelf::{ItemOnShelf, ShelfQuery, Shelves};
use livedrop_texts::text;

use super::field::Field;
use super::form::PlanForm;
use super::fresh::FreshChoice;
use super::items::{Cell, ItemRow};
use super::sources;
use crate::render::format::plain_amount;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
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

    fn is_unsold_only(&self, form: &PlanForm) -> bool {
        form.has(Field::Unsold) && !self.drop.is_timed_edition()
    }

    /// The rows of the new drop. Items that had no units have one too, so that a menu keeps what it has skipped.
    pub async fn rows(&self, context: &RequestContext, form: &PlanForm) -> Result<Vec<ItemRow>, PageError> {
        let is_unsold_only = self.is_unsold_only(form);
        let was_priced_in_drop = !self.drop.item_details.is_empty() || self.drop.own_price.is_some();
        let keeps_prices = self.series.own_prices && was_priced_in_drop;

        let mut rows = Vec::new();
        for (found, item) in sources::rows_of(context, &self.drop).await?.into_iter().zip(&self.shelves.drop_items) {
            let quantity = if is_unsold_only && !item.one_off { item.left } else { item.quantity };
            if !found.can_be_sold || quantity == 0 && (is_unsold_only || item.one_off) {
                continue;
            }

            let mut row = found.row;
            if let Some(class) = found.product_class {
                row.set(Cell::Tax, class);
            }
            if !self.drop.is_timed_edition() {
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
                row.shelf.on_shelf = Some(item.left);
            }
            rows.push(row);
        }
        Ok(rows)
    }

    /// Makes a new drop the next run.
    pub fn link(&self, new: &mut NewDrop, form: &PlanForm) {
        new.repeats = Some(self.drop.id.clone());
        new.fresh = match form.get(Field::Fresh) {
            "yes" => Some(true),
            "no" => Some(false),
            _ => None,
        };
        if new.fresh.is_some() {
            new.fresh_products = form.fresh_products();
        }
        if !self.shelves.counted {
            self.take_leftovers(new);
        }
    }

    /// Until an upgraded shop has counted its shelves, leftovers come out of the drop itself.
    fn take_leftovers(&self, new: &mut NewDrop) {
        let known: BTreeMap<&str, &ItemOnShelf> =
            self.shelves.drop_items.iter().map(|item| (item.sku.as_str(), item)).collect();
        let mut taken = Vec::new();
        for item in new.drop_items.iter_mut().flatten() {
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

    /// The indices of the one-off pieces that are not on the shelf, and have no row.
    fn missing_pieces(&self, form: &PlanForm) -> Vec<usize> {
        let listed: BTreeSet<&str> = form.items.iter().map(|row| row.sku.as_str()).collect();
        let is_missing = |item: &ItemOnShelf| item.one_off && item.quantity == 0 && !listed.contains(item.sku.as_str());
        let items = self.shelves.drop_items.iter().take(self.drop.items.len()).enumerate();
        items.filter(|(_, item)| is_missing(item)).map(|(index, _)| index).collect()
    }
}

/// The screen for running a drop again.
pub fn url(drop_id: &str, is_unsold_only: bool) -> String {
    format!("/studio/drops/new?from={drop_id}{}", if is_unsold_only { "&unsold=1" } else { "" })
}

pub async fn set_fresh(context: &RequestContext, form: &PlanForm, is_fresh: bool) -> Result<(), PageError> {
    let products = if is_fresh { None } else { form.fresh_products() };
    let change = SeriesChange::builder().fresh(is_fresh).maybe_fresh_products(products).build();
    context.api().request(op::ChangeSeries::new(form.get(Field::From), change)).send().await?;
    Ok(())
}

/// The only cake of a menu looks like a one-off piece until the seller says that it is made fresh. This then gives
/// such items their rows back, and returns whether there were any.
pub async fn restore_single_items(context: &RequestContext, form: &mut PlanForm) -> Result<bool, PageError> {
    if !matches!(form.get(Field::Fresh), "yes" | "no") {
        return Ok(false);
    }
    let Some(before) = Original::of_form(context, form).await? else { return Ok(false) };
    let missing = before.missing_pieces(form);
    let product_of = |index: usize| before.shelves.drop_items[index].product_id.as_str();
    let is_any_fresh = missing.iter().any(|index| form.is_fresh(product_of(*index)));
    let is_outdated = form.ignores_shelf && before.series.fresh.is_some();
    if is_outdated || !is_any_fresh {
        return Ok(false);
    }

    set_fresh(context, form, form.ignores_shelf).await?;
    let after = Original::load(context, &before.drop.id).await?;
    let mut rows = after.rows(context, form).await?;
    rows.retain(|row| missing.iter().any(|index| before.drop.items[*index].sku == row.sku));

    let has_rows = !rows.is_empty();
    form.items.extend(rows);
    Ok(has_rows)
}

/// What a form says about the drop that it runs again.
pub struct RerunNotice {
    pub id: String,
    pub name: String,
    /// The runs that follow it already.
    pub later_runs: Vec<RelatedDrop>,
    /// The last run of its series, if that is another.
    pub latest_id: Option<String>,
    pub asks_about_leftovers: bool,
    pub fresh_choice: Option<FreshChoice>,
    /// The id of the text that says why nothing is left, if only that was asked for.
    pub nothing_left: Option<&'static str>,
    /// The other quantities, as a URL and the id of its text.
    pub other_choice: Option<(String, &'static str)>,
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
        let Original { drop, series, shelves, .. } = original;
        let is_unsold_only = original.is_unsold_only(form);
        let batches: Vec<&ItemOnShelf> = shelves.drop_items.iter().filter(|item| !item.one_off).collect();

        // A seller who ships is asked once there is something left to ask about.
        let may_have_leftovers = batches.iter().any(|item| item.on_shelf > 0 || drop.pickup.is_some());
        let is_unanswered = shelves.counted && series.fresh.is_none();
        let is_new_batch = !is_unsold_only && !drop.is_timed_edition();
        let asks_about_leftovers = is_unanswered && may_have_leftovers && is_new_batch;

        let missing_pieces = original.missing_pieces(form);
        let sells_leftovers = series.fresh == Some(false) && !form.ignores_shelf;
        let mut fresh_choice = None;
        if asks_about_leftovers || (sells_leftovers && is_new_batch) {
            fresh_choice = FreshChoice::of(form, drop, &missing_pieces);
        }

        let mut nothing_left = None;
        if is_unsold_only && form.items.is_empty() {
            let is_over = matches!(drop.status, DropStatus::Ended | DropStatus::Cancelled);
            nothing_left = Some(if is_over { "rerun-nothing-left" } else { "rerun-still-sells" });
        }

        let mut other_choice = None;
        if is_unsold_only && !batches.is_empty() {
            other_choice = Some((url(&drop.id, false), "rerun-same"));
        } else if shelves.drop_items.iter().any(|item| item.left > 0)
            && batches.iter().any(|item| item.left < item.quantity)
        {
            other_choice = Some((url(&drop.id, true), "rerun-left"));
        }

        RerunNotice {
            id: drop.id.clone(),
            name: drop.name().to_owned(),
            later_runs: series.later_runs.clone(),
            latest_id: Some(series.latest_drop_id.clone()).filter(|id| *id != drop.id),
            asks_about_leftovers,
            fresh_choice,
            nothing_left,
            other_choice,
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
