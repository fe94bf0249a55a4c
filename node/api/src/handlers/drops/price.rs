//! Checks that the prices of a drop and its items fit its currency and its shipping rates.

use livedrop_domain::Money;
use livedrop_domain::selling::drops::{Destination, Drop, ItemTerms};
use livedrop_translations::{Text, text};

use crate::AppState;
use crate::problem::Problem;
use crate::validation::amount_detail;

/// `current` is the price of the product, or of the drop that is edited.
pub fn ensure_currency(price: Option<Money>, current: Money) -> Result<(), Problem> {
    if price.is_none_or(|price| price.currency == current.currency) {
        return Ok(());
    }
    let detail = text("field-price-in").with("currency", current.currency.to_string());
    Err(Problem::field("/price/currency", detail))
}

pub fn rates_of(drop: &Drop) -> &[Destination] {
    drop.terms.as_ref().map_or(&[], |terms| &terms.ships_to)
}

/// Rejects a new price that the gateway cannot charge together with one of the drop's shipping rates.
pub fn ensure_fits_rates(state: &AppState, price: Money, drop: &Drop) -> Result<(), Problem> {
    unfit_total(state, price, rates_of(drop), None).map_or(Ok(()), |detail| Err(Problem::field("/price", detail)))
}

/// The same for the prices of the items of a request.
pub fn ensure_items_fit(state: &AppState, items: &[ItemTerms], rates: &[Destination]) -> Result<(), Problem> {
    for (index, terms) in items.iter().enumerate() {
        if let Some(detail) = unfit_item(state, terms, rates) {
            return Err(Problem::field(format!("/items/{index}/price"), detail));
        }
    }
    Ok(())
}

/// Rejects new shipping rates that the gateway cannot charge together with one of the drop's items.
pub fn ensure_rates_fit(state: &AppState, rates: &[Destination], drop: &Drop) -> Result<(), Problem> {
    let unfit = drop.item_terms().iter().find(|terms| unfit_item(state, terms, rates).is_some());
    unfit.map_or(Ok(()), |terms| {
        Err(Problem::field("/ships_to", text("field-rates-with-item").with("sku", terms.sku.as_str())))
    })
}

fn unfit_item(state: &AppState, terms: &ItemTerms, rates: &[Destination]) -> Option<Text> {
    if terms.needs_shipping() { unfit_total(state, terms.price, rates, terms.postage) } else { None }
}

pub fn unfit_total(state: &AppState, price: Money, rates: &[Destination], own_postage: Option<u64>) -> Option<Text> {
    let cheapest = rates.iter().filter(|to| to.is_shipped()).map(|to| to.postage).min()?;
    let postage = |to: &Destination| own_postage.map_or(to.postage, |own| own + to.postage.saturating_sub(cheapest));
    let total = |to: &Destination| Money { amount: price.amount.saturating_add(postage(to)), ..price };
    let unfit =
        rates.iter().filter(|to| to.is_shipped()).find_map(|to| state.payments.ensure_chargeable(total(to)).err())?;
    Some(text("field-with-shipping").with("why", amount_detail(&unfit)))
}
