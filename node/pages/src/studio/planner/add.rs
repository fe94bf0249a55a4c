//! The rows that are added to the table of a drop that is published.

use askama::Template;
use askama::filters::HtmlSafe;
use bytes::Bytes;
use livedrop_proto::rest::drop_defaults;
use livedrop_proto::rest::items::{ITEMS_MAX, NewDropItem};
use livedrop_proto::rest::models::Drop;
use livedrop_translations::{t, text};

use super::check::{Checker, field_of};
use super::field::Field;
use super::finder::Finder;
use super::form::{PlanForm, submitted};
use super::items::{Cell, ItemsView, Origin, TABLE};
use super::page::is_first_cart_of_integrator;
use super::rates::Rates;
use super::stock::Stock;
use super::{drafts, shelf, sources, tax};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::added_units::AddedUnits;
use crate::studio::field_errors::FieldErrors;
use crate::studio::wording::item_details;

/// The hidden field with the number of items that the drop had when the form was shown.
const KNOWN: &str = "known_items";

pub struct NewRows<'a> {
    drop: &'a Drop,
    form: PlanForm,
    known: usize,
    /// What [`check`](Self::check) has read.
    stock: Stock,
}

#[derive(Template)]
#[template(path = "studio/planner/add.html")]
pub struct NewRowsView {
    items: ItemsView,
    finder: Option<Finder>,
    draft: String,
    known: usize,
    is_edition: bool,
    ships: bool,
    warns_of_lines: bool,
}

impl HtmlSafe for NewRowsView {}

impl<'a> NewRows<'a> {
    /// Without `fields` there are none.
    pub fn receive(drop: &'a Drop, fields: &[(String, String)]) -> Self {
        let mut form = PlanForm::empty();
        form.receive(fields);
        form.drop_id = drop.main_drop_id.clone().unwrap_or_else(|| drop.id.clone());
        form.set(Field::Edition, if drop.is_timed_edition() { "on" } else { "" });
        form.set(Field::Ships, if drop.ships_to.is_empty() { "no" } else { "yes" });
        form.set(Field::Pickup, if drop.pickup.is_some() { "on" } else { "" });
        let has_reduced_rate =
            drop.reduced_tax_percent.is_some() || drop.ships_to.iter().any(|to| to.reduced_tax_percent.is_some());
        let may_need_untaxed = form.sells_without_parcel() && tax::lacks_unshipped_rate(drop);
        if has_reduced_rate || may_need_untaxed || drop.item_details.iter().any(|item| !item.tax_class.is_standard()) {
            form.set(Field::MoreTax, "on");
        }
        let known = submitted(fields, KNOWN).and_then(|count| count.parse().ok()).unwrap_or(drop.items.len());
        NewRows { drop, form, known, stock: Stock::default() }
    }

    /// Adds and removes rows as the form asks. Returns whether it has asked for that instead of saving.
    pub async fn update(
        &mut self,
        context: &RequestContext,
        fields: &[(String, String)],
        files: Vec<Bytes>,
        errors: &mut FieldErrors,
    ) -> Result<bool, PageError> {
        let currency = &self.drop.product.price.currency;
        let has_new_rows = sources::update(context, &mut self.form, (fields, files), currency, errors).await?;
        Ok(self.form.press(fields) || has_new_rows)
    }

    /// The items to add, without those that an earlier press of this form has added. If `errors` stays empty, the products
    /// of photos get their names and prices.
    pub async fn check(
        &mut self,
        context: &RequestContext,
        errors: &mut FieldErrors,
    ) -> Result<Vec<NewDropItem>, PageError> {
        if self.form.items.is_empty() {
            return Ok(Vec::new());
        }
        let drop = self.drop;
        let counts = shelf::for_saving(context, &mut self.form).await?;
        let mut checker = Checker::new(&self.form, &drop.product.price.currency, context.now());
        checker.errors = std::mem::take(errors);
        let mut stock = checker.listing(&drop.items.iter().map(|item| item.sku.as_str()).collect::<Vec<_>>());
        let details = item_details(drop);
        for item in std::mem::take(&mut stock.main) {
            let row = stock.rows[&item.sku];
            let present = details
                .iter()
                .position(|other| item.product_id.as_ref() == Some(&other.product_id) && item.variant == other.variant);
            let Some(index) = present else {
                stock.main.push(item);
                continue;
            };
            let is_same = item.price.as_ref() == Some(&details[index].price)
                && item.stock.is_none_or(|units| units == drop.items[index].stock);
            // Only this form knows the products of its photos.
            let was_added = self.form.items[row].origin == Origin::Photo || index >= self.known && is_same;
            if !was_added {
                checker.errors.add(&Cell::Units.field(row), t("items-error-in-drop"));
            }
        }
        if drop.items.len() + stock.main.len() > ITEMS_MAX {
            checker.errors.add(TABLE, text("items-error-many").with("count", ITEMS_MAX));
        }
        counts.check(&mut checker);
        if checker.errors.is_empty() {
            drafts::complete(context, &mut checker, &stock).await?;
        }
        *errors = checker.errors;
        self.stock = stock;
        Ok(self.stock.main.clone())
    }

    fn brings_cart(&self) -> bool {
        !self.drop.has_cart() && drop_defaults::gains_cart(self.known, self.known + 1)
    }

    pub fn add_units_to(&self, added: &mut AddedUnits) {
        self.form.add_units_to(added);
    }

    /// The field for a pointer into the request that had the checked items.
    pub fn field_of(&self, pointer: &[&str]) -> Option<String> {
        field_of(&self.form, &self.stock, &Rates::default(), pointer)
    }

    pub async fn view(
        &self,
        context: &RequestContext,
        added: &mut AddedUnits,
        errors: &FieldErrors,
    ) -> Result<NewRowsView, PageError> {
        let drop = self.drop;
        let form = shelf::refreshed(context, &self.form, shelf::Counts::default()).await?;
        form.add_units_to(added);
        let mut items = ItemsView::new(&form, errors, &drop.product.price.currency, context.bucket().is_some());
        // The table above has one box for all prices of the page.
        items.this_drop_only = None;
        let warns_of_lines = self.brings_cart() && is_first_cart_of_integrator(context).await;
        Ok(NewRowsView {
            items,
            finder: Finder::load(context, &self.form).await?,
            draft: self.form.get(Field::Draft).to_owned(),
            known: drop.items.len(),
            is_edition: drop.is_timed_edition(),
            ships: !drop.ships_to.is_empty(),
            warns_of_lines,
        })
    }
}
