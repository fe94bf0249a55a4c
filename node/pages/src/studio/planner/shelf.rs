//! Which units of a row come from the shelf, and which are new.
//!
//! A row carries the count that it has shown, and asks the API for exactly those units. So a form that is sent twice makes
//! the same request, and one that is outdated is refused instead of selling units that were never made.

use std::collections::{BTreeMap, BTreeSet};

use livedrop_proto::input::parse_count;
use livedrop_proto::rest::shelf::Shelf;
use livedrop_texts::{t, text};

use super::check::Checker;
use super::field::Field;
use super::form::PlanForm;
use super::items::{Cell, ItemRow, Origin};
use super::stock::Stock;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::added_units::{self, Supply};

#[derive(Clone, Default, PartialEq, Eq)]
pub struct RowShelf {
    /// The count that the row has shown. Absent until it is shown, and while the shop has no shelves.
    pub on_shelf: Option<u64>,
    /// The units that the edited drop has already.
    pub in_drop: u64,
    /// Says that the count differs from the one that was shown before.
    pub change: Option<String>,
    /// Asks whether a one-off piece that is not on the shelf was made again.
    pub question: Option<String>,
    /// The seller's answer to that.
    pub is_another: bool,
}

impl ItemRow {
    fn quantity(&self) -> u64 {
        parse_count(self.get(Cell::Units)).unwrap_or_default()
    }

    fn added_units(&self) -> u64 {
        self.quantity().saturating_sub(self.shelf.in_drop)
    }

    pub fn units_from_shelf(&self) -> u64 {
        self.added_units().min(self.shelf.on_shelf.unwrap_or_default())
    }

    /// `6 from your shelf, 4 new`
    pub fn split(&self) -> String {
        added_units::split(self.added_units(), self.shelf.on_shelf.unwrap_or_default())
    }

    fn supply(&self, context: &RequestContext, shelves: &BTreeMap<String, Shelf>) -> Option<Supply> {
        let shelf = shelves.get(&self.product)?;
        let variant = Some(self.get(Cell::Variant)).filter(|name| !name.is_empty());
        let mut supply = Supply::of(context, self.get(Cell::Name), shelf, variant);
        if self.shelf.in_drop > 0 {
            supply.question = None;
        }
        Some(supply)
    }

    fn fill_in_quantity(&mut self, supply: &Supply) {
        let units = self.shelf.in_drop + supply.on_shelf;
        if units > 0 {
            self.set(Cell::Units, units);
        } else if supply.question.is_some() && self.get(Cell::Variant).is_empty() {
            self.set(Cell::Units, 1);
        }
    }

    /// Units that have left the shelf also leave the quantity, so that an overlooked message cannot make them new ones.
    fn follow_count(&mut self, on_shelf: u64) {
        let missing = self.units_from_shelf().saturating_sub(on_shelf);
        if missing > 0 {
            let quantity = self.quantity() - missing;
            self.set(Cell::Units, quantity);
            self.shelf.change = Some(added_units::lowered(on_shelf, quantity));
        }
    }
}

async fn load(context: &RequestContext, form: &PlanForm) -> Result<BTreeMap<String, Shelf>, PageError> {
    let rows = form.items.iter().filter(|row| row.origin != Origin::Photo && !row.product.is_empty());
    let ids: BTreeSet<String> = rows.map(|row| row.product.clone()).collect();
    crate::studio::shelf::load(context, &Vec::from_iter(ids)).await
}

/// The form with the present counts, as it is to be shown.
pub async fn refreshed(context: &RequestContext, form: &PlanForm) -> Result<PlanForm, PageError> {
    let shelves = load(context, form).await?;
    let mut shown = form.clone();
    for row in &mut shown.items {
        let Some(mut supply) = row.supply(context, &shelves) else { continue };
        if row.first_price.is_empty() {
            row.first_price = row.get(Cell::Price).to_owned();
        }

        if form.is_fresh(&row.product) {
            supply = Supply::default();
        } else if row.shelf.on_shelf.is_some() {
            row.follow_count(supply.on_shelf);
        } else if row.get(Cell::Units).is_empty() && !form.has(Field::Edition) {
            row.fill_in_quantity(&supply);
        }
        row.shelf.on_shelf = Some(supply.on_shelf);
        row.shelf.question = supply.question;
    }
    Ok(shown)
}

/// Records the rows whose new units may not be new: the shelf has more by now, or they are a piece that is away.
pub async fn check(context: &RequestContext, checker: &mut Checker<'_>, stock: &Stock) -> Result<(), PageError> {
    let form = checker.form;
    if form.ignores_shelf || form.has(Field::Edition) {
        return Ok(());
    }

    let shelves = load(context, form).await?;
    for index in stock.by_row().into_keys() {
        let row = &form.items[index];
        let from_shelf = row.units_from_shelf();
        let Some(supply) = row.supply(context, &shelves) else { continue };
        if row.added_units() == from_shelf || form.is_fresh(&row.product) {
            continue;
        }

        let field = Cell::Units.field(index);
        if supply.on_shelf > from_shelf {
            checker.errors.add(&field, text("items-shelf-grown").with("count", supply.on_shelf));
        } else if from_shelf == 0 && supply.question.is_some() && !row.shelf.is_another {
            checker.errors.add(&field, t("items-error-another"));
        }
    }
    Ok(())
}

/// Tells the rows of an edit how many of their units the drop has already. `stored` are the drop's own rows.
pub fn note_units_in_drop(rows: &mut [ItemRow], stored: &[ItemRow]) {
    let quantities: BTreeMap<&str, u64> = stored.iter().map(|row| (row.sku.as_str(), row.quantity())).collect();
    let listed: BTreeSet<String> = rows.iter().map(|row| row.sku.clone()).collect();
    let removed: Vec<&ItemRow> = stored.iter().filter(|row| !listed.contains(&row.sku)).collect();
    for row in rows {
        // An item that is removed and added again is the same item, with the same units.
        let is_same = |old: &ItemRow| old.product == row.product && old.get(Cell::Variant) == row.get(Cell::Variant);
        if row.sku.is_empty()
            && let Some(old) = removed.iter().find(|old| is_same(old))
        {
            row.sku.clone_from(&old.sku);
            row.set(Cell::Early, old.get(Cell::Early));
        }
        row.shelf.in_drop = quantities.get(row.sku.as_str()).copied().unwrap_or_default();
    }
}
