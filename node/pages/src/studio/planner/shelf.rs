//! Which units of a row the seller has already, and which are new.

use std::collections::{BTreeMap, BTreeSet};

use livedrop_proto::input::parse_count;
use livedrop_proto::rest::models::Product;
use livedrop_proto::rest::shelf::Shelf;
use livedrop_translations::text;

use super::check::Checker;
use super::field::Field;
use super::form::PlanForm;
use super::items::{Cell, ItemRow, Origin, means_no_shipping};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::added_units::{self, AddedUnits, Kind, Supply};
use crate::studio::field_errors::FieldErrors;

#[derive(Clone, Default, PartialEq, Eq)]
pub struct RowShelf {
    /// What the row has shown. Absent until it is shown, and while the shop has no shelves.
    pub supply: Option<Supply>,
    /// The variant that this was of.
    pub variant: String,
    /// Whether the seller has typed a new name over that.
    pub is_renamed: bool,
    /// Whether she has yet to see what she has of the row's variant.
    pub is_unseen: bool,
    /// The units that the edited drop has already.
    pub in_drop: u64,
    /// Says that she has fewer than the row has shown before.
    pub change: Option<String>,
    /// The SKU that its variant or product has now. It is not carried, but read with the counts.
    pub product_sku: Option<String>,
}

impl RowShelf {
    pub fn carried(&self) -> String {
        self.supply.as_ref().map(|supply| format!("{}|{}", supply.carried(), self.variant)).unwrap_or_default()
    }

    pub fn take_over(&mut self, carried: &str) {
        let (supply, variant) = carried.split_once('|').unwrap_or_default();
        self.supply = Supply::parse(supply);
        variant.clone_into(&mut self.variant);
    }

    pub fn shown(&self) -> Supply {
        self.supply.clone().unwrap_or_default()
    }
}

impl ItemRow {
    pub fn quantity(&self) -> u64 {
        parse_count(self.get(Cell::Units)).unwrap_or_default()
    }

    /// Whether it is a download without a quantity.
    pub fn is_unlimited(&self) -> bool {
        self.get(Cell::Units).is_empty() && means_no_shipping(self.get(Cell::Shipping))
    }

    pub fn added_units(&self) -> u64 {
        self.quantity().saturating_sub(self.shelf.in_drop)
    }

    /// `6 from your shelf, 4 new`
    pub fn split(&self) -> String {
        self.shelf.shown().split(self.added_units())
    }

    /// The name under which the shelf has its variant.
    fn counted_variant(&self) -> Option<&str> {
        let variant = if self.shelf.is_renamed { &self.shelf.variant } else { self.get(Cell::Variant) };
        if variant.is_empty() { None } else { Some(variant) }
    }

    fn fill_in_quantity(&mut self, supply: &Supply) {
        // A download that a drop has had without a limit stays so, whatever is on the shelf from earlier.
        if self.is_unlimited() && !self.sku.is_empty() {
            return;
        }

        let units = if supply.kind == Kind::Fresh { supply.last_batch } else { supply.at_hand() };
        if self.shelf.in_drop + units > 0 {
            self.set(Cell::Units, self.shelf.in_drop + units);
        }
    }

    /// Units that she no longer has also leave the quantity, so that an overlooked message cannot make them new ones.
    fn follow_count(&mut self, supply: &Supply) {
        let expected = self.added_units().min(self.shelf.shown().at_hand());
        let missing = expected.saturating_sub(supply.at_hand());
        if missing > 0 && supply.kind != Kind::Fresh {
            let quantity = self.quantity() - missing;
            self.set(Cell::Units, quantity);
            self.shelf.change = Some(added_units::lowered(supply.at_hand(), quantity));
        }
    }
}

/// The present counts of the products in a form.
#[derive(Default)]
pub struct Counts(BTreeMap<String, Shelf>);

impl Counts {
    /// The counts that were read with these products.
    pub fn of(products: Vec<Product>) -> Self {
        Counts(products.into_iter().filter_map(|product| Some((product.id, product.shelf?))).collect())
    }

    /// Reads the counts that are missing, and settles what the variants mean that were typed over.
    async fn load(mut self, context: &RequestContext, form: &mut PlanForm) -> Result<Self, PageError> {
        let rows = form.items.iter().filter(|row| row.origin != Origin::Photo && !row.product.is_empty());
        let ids = rows.map(|row| &row.product).filter(|id| !self.0.contains_key(*id));
        let missing: BTreeSet<String> = ids.cloned().collect();
        self.0.extend(crate::studio::shelf::load(context, &Vec::from_iter(missing)).await?);

        self.note_names(&mut form.items);
        self.note_skus(&mut form.items);
        Ok(self)
    }

    /// A name that the product does not know is the row's new spelling. Any other stands for a count of its own.
    fn note_names(&self, rows: &mut [ItemRow]) {
        let listed: BTreeSet<(String, String)> =
            rows.iter().map(|row| (row.product.clone(), row.get(Cell::Variant).to_owned())).collect();
        for row in rows {
            let (Some(shelf), Some(shown)) = (self.0.get(&row.product), &row.shelf.supply) else { continue };
            let typed = row.get(Cell::Variant);
            let former = row.shelf.variant.as_str();
            if typed == former {
                continue;
            }

            let is_free = shelf.count(Some(typed)).is_none_or(|count| Some(count) == shelf.count(Some(former)));
            let is_still_listed = listed.contains(&(row.product.clone(), former.to_owned()));
            if is_free && !is_still_listed && !typed.is_empty() && !former.is_empty() {
                row.shelf.is_renamed = true;
            } else {
                row.shelf.supply = Some(Supply { kind: shown.kind, ..Supply::default() });
                row.shelf.is_unseen = true;
            }
        }
    }

    fn note_skus(&self, rows: &mut [ItemRow]) {
        for row in rows {
            let count = self.0.get(&row.product).and_then(|shelf| shelf.count(row.counted_variant()));
            row.shelf.product_sku = count.and_then(|count| count.sku.clone());
        }
    }

    fn supplies(&self, form: &PlanForm) -> Vec<Option<Supply>> {
        let mut own_units: BTreeMap<&str, u64> = BTreeMap::new();
        for row in &form.items {
            *own_units.entry(&row.product).or_default() += row.shelf.in_drop;
        }

        let supply = |row: &ItemRow| {
            let shelf = self.0.get(&row.product)?;
            Some(Supply::of(shelf, row.counted_variant(), &form.drop_id, own_units[row.product.as_str()]))
        };
        form.items.iter().map(supply).collect()
    }

    /// Records the rows whose new units may not be new, because the shelf has more by now.
    pub fn check(&self, checker: &mut Checker<'_>) {
        let form = checker.form;
        if form.has(Field::Edition) {
            return;
        }

        for (index, (row, supply)) in form.items.iter().zip(self.supplies(form)).enumerate() {
            let Some(supply) = supply else { continue };
            let shown = row.shelf.shown();
            if row.added_units() <= shown.at_hand() || form.made_fresh.contains(&row.product) {
                continue;
            }

            // A form that is sent again finds its own units free in a drop, so only the shelf tells that she has more.
            // Of a variant that she has not seen yet, everything counts.
            let is_unseen = row.shelf.is_unseen && shown.kind == Kind::Keeps;
            let known = if is_unseen { supply.at_hand() } else { supply.on_shelf };
            if known > shown.at_hand() || (shown.kind == Kind::Fresh && supply.kind == Kind::Keeps) {
                checker
                    .errors
                    .add(&Cell::Units.field(index), text("items-shelf-grown").with("count", supply.at_hand()));
            }
        }
    }

    /// Gives the rows that a script has added the kind of their product.
    fn complete(&self, form: &mut PlanForm) {
        let supplies = self.supplies(form);
        let kinds: BTreeMap<String, Kind> =
            form.items.iter().filter_map(|row| Some((row.product.clone(), row.shelf.supply.as_ref()?.kind))).collect();
        for (row, supply) in form.items.iter_mut().zip(supplies) {
            if let (None, Some(supply)) = (&row.shelf.supply, supply) {
                let kind = kinds.get(&row.product).copied().unwrap_or(supply.kind);
                row.shelf.supply = Some(Supply { kind, ..Supply::default() });
                row.shelf.is_unseen = true;
            }
        }
    }
}

/// The counts for a form that is to be saved.
pub async fn for_saving(context: &RequestContext, form: &mut PlanForm) -> Result<Counts, PageError> {
    let counts = Counts::default().load(context, form).await?;
    counts.complete(form);
    Ok(counts)
}

/// The form with the present counts, as it is to be shown. This request has just read those that are `known`.
pub async fn refreshed(context: &RequestContext, form: &PlanForm, known: Counts) -> Result<PlanForm, PageError> {
    let mut shown = form.clone();
    let supplies = known.load(context, &mut shown).await?.supplies(&shown);
    for (row, supply) in shown.items.iter_mut().zip(supplies) {
        let Some(supply) = supply else { continue };
        if row.first_price.is_empty() {
            row.first_price = row.get(Cell::Price).to_owned();
        }

        if row.shelf.supply.is_some() {
            row.follow_count(&supply);
        } else if row.get(Cell::Units).is_empty() && !form.has(Field::Edition) {
            row.fill_in_quantity(&supply);
        }
        if !row.shelf.is_renamed {
            row.shelf.variant = row.get(Cell::Variant).to_owned();
        }
        row.shelf.supply = Some(supply);
    }
    Ok(shown)
}

impl PlanForm {
    pub fn is_fresh(&self, row: &ItemRow) -> bool {
        self.made_fresh.contains(&row.product) || row.shelf.shown().kind == Kind::Fresh
    }

    pub fn add_units_to(&self, added: &mut AddedUnits) {
        for row in self.items.iter().filter(|row| !self.has(Field::Edition) && !self.is_fresh(row)) {
            added.add(row.full_name(), &row.shelf.shown(), row.shelf.in_drop, row.added_units());
        }
    }

    pub fn added_units(&self) -> AddedUnits {
        let mut added = AddedUnits::default();
        self.add_units_to(&mut added);
        added
    }

    /// What the page says and asks about the units. They `may_wait` in their drops if the page allows a later opening.
    pub fn shown_units(&self, may_wait: bool, errors: &FieldErrors) -> AddedUnits {
        let added = self.added_units().shown(self.get(Field::MadeMore), errors);
        added.with_timing(may_wait, self.has(Field::MoveNow), errors)
    }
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
