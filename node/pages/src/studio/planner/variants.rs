//! A product's variants as the rows of a new drop. A drop has one price, so variants with another are not filled in.

use std::collections::BTreeMap;

use askama::Template;
use askama::filters::HtmlSafe;
use livedrop_proto::input::parse_amount;
use livedrop_proto::rest::Money;
use livedrop_proto::rest::models::{Product, Variant};

use super::field::Field;
use super::form::PlanForm;
use super::stock::{SIZES, suggested_rows};
use crate::format;

/// How many prices the note lists, and how many variants for each.
const PRICES_MAX: usize = 12;
const NAMES_MAX: usize = 5;

/// The price in the form, or else the product's.
fn price_of(form: &PlanForm, product: &Product) -> Money {
    parse_amount(form.get(Field::Price), &product.price.currency).unwrap_or_else(|_| product.price.clone())
}

fn has_own_prices(product: &Product) -> bool {
    product.variants.iter().any(|variant| variant.price.is_some())
}

fn cost<'a>(variant: &'a Variant, product: &'a Product) -> &'a Money {
    variant.price.as_ref().unwrap_or(&product.price)
}

/// Fills in the rows of a new form with the variants that have its price.
pub fn fill_in(form: &mut PlanForm, product: &Product) {
    let (price, follows_any_price) = (price_of(form, product), !has_own_prices(product));
    let fits = |variant: &&Variant| follows_any_price || *cost(variant, product) == price;
    if form.has(Field::From) {
        // A duplicate keeps its rows, but without a price of its own it gets the product's, which may have changed.
        if price == product.price {
            form.sizes.rows.retain(|[name, ..]| product.variants.iter().all(|it| it.name != *name || fits(&it)));
        }
    } else if !product.variants.is_empty() && !form.has(Field::Stock) && form.sizes.rows == suggested_rows() {
        form.set(Field::HasSizes, "on");
        let fitting = product.variants.iter().filter(fits).take(SIZES.rows_max);
        form.sizes.rows = fitting.map(|variant| [variant.name.clone(), String::new(), String::new()]).collect();
    }
}

/// Lets a submitted form leave out the variants that got no quantity.
pub fn make_optional(form: &mut PlanForm, product: &Product) {
    form.sizes.suggested = product.variants.iter().map(|variant| variant.name.clone()).collect();
}

/// What the creator must know about the variants. It lists all prices, so it stays true while another one is typed.
#[derive(Template)]
#[template(path = "studio/planner/variants.html")]
pub struct VariantNotes {
    /// Empty if the variants cost what the product costs.
    prices: Vec<PriceGroup>,
    has_more_prices: bool,
    is_new: bool,
    /// The most rows of a drop, if more variants have its price.
    exceeded_limit: Option<usize>,
}

impl HtmlSafe for VariantNotes {}

struct PriceGroup {
    price: String,
    names: String,
    /// The planner with these variants.
    url: String,
}

impl VariantNotes {
    pub fn of(form: &PlanForm, product: &Product, is_new: bool) -> Self {
        let mut by_amount = BTreeMap::<u64, Vec<&str>>::new();
        for variant in &product.variants {
            by_amount.entry(cost(variant, product).amount).or_default().push(&variant.name);
        }
        let fitting = by_amount.get(&price_of(form, product).amount).map_or(0, Vec::len);
        if by_amount.keys().all(|amount| *amount == product.price.amount) {
            by_amount.clear();
        }
        let group = |(amount, names): (&u64, &Vec<&str>)| {
            let price = Money { amount: *amount, currency: product.price.currency.clone() };
            let shown = names.iter().copied().take(NAMES_MAX).chain((names.len() > NAMES_MAX).then_some("…"));
            PriceGroup {
                price: format::money(&price),
                names: shown.collect::<Vec<_>>().join(", "),
                url: format!("/studio/drops/new?product={}&price={}", product.id, price.decimal()),
            }
        };
        VariantNotes {
            prices: by_amount.iter().take(PRICES_MAX).map(group).collect(),
            has_more_prices: by_amount.len() > PRICES_MAX,
            is_new,
            exceeded_limit: Some(SIZES.rows_max).filter(|most| is_new && fitting > *most),
        }
    }
}
