//! Checks that a drop's own price fits its currency and its shipping rates.

use livedrop_domain::Money;
use livedrop_domain::drops::Drop;
use livedrop_texts::text;

use crate::rest::AppState;
use crate::rest::problem::Problem;
use crate::rest::validation::amount_detail;

/// `current` is the price of the product, or of the drop that is edited.
pub fn ensure_currency(price: Option<Money>, current: Money) -> Result<(), Problem> {
    if price.is_none_or(|price| price.currency == current.currency) {
        return Ok(());
    }
    let detail = text("field-price-in").with("currency", current.currency.to_string());
    Err(Problem::field("/price/currency", detail))
}

/// Rejects a new price that the gateway cannot charge together with one of the drop's shipping rates.
pub fn ensure_fits_rates(state: &AppState, price: Money, drop: &Drop) -> Result<(), Problem> {
    for destination in drop.terms.iter().flat_map(|terms| &terms.ships_to) {
        let total = Money { amount: price.amount.saturating_add(destination.postage), ..price };
        if let Err(unfit) = state.payments.ensure_chargeable(total) {
            return Err(Problem::field("/price", text("field-with-shipping").with("why", amount_detail(&unfit))));
        }
    }
    Ok(())
}
