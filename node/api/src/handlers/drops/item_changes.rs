//! The changes of items in requests: named as such, or as the prices in an edit of a drop that has opened.

use std::collections::BTreeSet;

use livedrop_consensus::backend::read_state;
use livedrop_domain::selling::drops::{
    self, Drop, ITEMS_MAX, Item, ItemChange, NewValue, SKU_MAX, STOCK_MAX, Stage, Stock,
};
use livedrop_domain::{AccountId, DropId, PRICE_MAX, View};
use livedrop_proto::rest::Money;
use livedrop_proto::rest::items::{self as api, NewDropItem};
use livedrop_translations::text;

use super::{items, price, tax_class};
use crate::problem::{Problem, from_to};
use crate::validation::Validator;
use crate::{AppState, error_codes};

/// The changes to propose for `given`; `None` without any. What depends on the items as they are is left to the domain,
/// since a repetition must get its first response.
pub fn checked(state: &AppState, drop: &Drop, given: &[api::ItemChange]) -> Result<Option<Vec<ItemChange>>, Problem> {
    if given.is_empty() {
        return Ok(None);
    }
    let mut validator = Validator::default();
    items::check_count(&mut validator, given.len(), "/changes");
    let is_edition = drop.is_timed_edition();
    let mut skus = BTreeSet::new();
    let mut changes = Vec::new();
    for (index, change) in given.iter().enumerate().take(ITEMS_MAX) {
        let pointer = |field: &str| format!("/changes/{index}/{field}");
        validator.line(&change.sku, 1..=SKU_MAX, &pointer("sku"));
        validator.ensure(skus.insert(&change.sku), &pointer("sku"), text("field-unique"));
        validator.ensure(change.stock <= Some(STOCK_MAX), &pointer("stock"), from_to(0, STOCK_MAX));
        validator.ensure(change.stock.is_none() || !is_edition, &pointer("stock"), text("field-not-in-edition"));
        let names_both = change.on_sale.is_some() && change.stock.is_some();
        validator.ensure(!names_both || is_edition, &pointer("on_sale"), text("field-not-with-stock"));
        validator.ensure(
            !change.usual_postage || change.postage.is_none(),
            &pointer("usual_postage"),
            text("field-not-with-postage"),
        );
        let postage = match &change.postage {
            Some(given) => checked_postage(state, &mut validator, drop, &change.sku, given, &pointer("postage")),
            None => change.usual_postage.then_some(NewValue(None)),
        };
        let price = change.price.as_ref();
        changes.push(ItemChange {
            sku: change.sku.clone(),
            price: price.and_then(|price| checked_price(state, &mut validator, drop, price, &pointer("price"))),
            expected_price: change.expected_price.as_ref().map(|price| price.amount),
            stock: change.stock,
            expected_stock: change.expected_stock,
            on_sale: change.on_sale,
            waitlist_open: change.waitlist_open,
            tax_class: change.tax_class.map(tax_class::from_api),
            postage,
        });
    }
    validator.finish()?;

    Ok(Some(changes))
}

pub fn blocked_items(drop: &Drop, stock: &Stock) -> Vec<api::BlockedItem> {
    let Some(blocked) = &drop.blocked_items else { return Vec::new() };

    let mut items = Vec::new();
    for (index, item) in (0_u16..).zip(&stock.0) {
        let has_unpaid_offers = blocked.unpaid.contains(&index);
        let is_off_sale = blocked.off_sale.contains(&index);
        let is_closed = blocked.closed_waitlists.contains(&index);
        if has_unpaid_offers || is_off_sale || is_closed {
            let shape = api::BlockedItem::builder().sku(item.sku.as_str()).unpaid_offers(has_unpaid_offers);
            items.push(shape.on_sale(!is_off_sale).waitlist_open(!is_closed).build());
        }
    }
    items
}

/// Takes `price` and `items` out of an edit of a drop that has opened, and returns what they correct. For any
/// other drop they stay, and replace what it has.
pub async fn take_corrections(
    state: &AppState,
    drop_id: DropId,
    creator_id: AccountId,
    price: &mut Option<Money>,
    given: &mut Option<Vec<NewDropItem>>,
) -> Result<Option<Vec<ItemChange>>, Problem> {
    let is_correction = |item: &NewDropItem| item.price.is_some() || item.postage.is_some() || item.tax_class.is_some();
    if price.is_none() && !given.iter().flatten().any(is_correction) {
        return Ok(None);
    }
    state.backend.linearizable().await?;
    let read = |view: &dyn View| {
        let drop = drops::get(view, drop_id)?.filter(|drop| drop.creator_id == creator_id);
        let Some(drop) = drop.filter(|drop| drop.stage() == Stage::Live) else { return Ok(None) };
        Ok(Some((drop, drops::stock(view, drop_id)?)))
    };
    let Some((drop, stock)) = read_state(&*state.backend, read)?.value else { return Ok(None) };
    let mut validator = Validator::default();
    let mut changes = Vec::new();
    if let Some(items) = given.take() {
        items::check_count(&mut validator, items.len(), "/items");
        let mut skus = BTreeSet::new();
        for (index, item) in items.iter().enumerate().take(ITEMS_MAX) {
            ensure_rest_stays(&drop, &stock, item)?;
            validator.ensure(skus.insert(&item.sku), &format!("/items/{index}/sku"), text("field-unique"));

            let mut change = ItemChange { sku: item.sku.clone(), ..ItemChange::default() };
            change.tax_class = item.tax_class.map(tax_class::from_api);
            if let Some(price) = &item.price {
                change.price = checked_price(state, &mut validator, &drop, price, &format!("/items/{index}/price"));
            }
            if let Some(postage) = &item.postage
                && Some(postage.amount) != drop.terms_of(&item.sku).and_then(|terms| terms.postage)
            {
                change.postage = checked_postage(
                    state,
                    &mut validator,
                    &drop,
                    &item.sku,
                    postage,
                    &format!("/items/{index}/postage"),
                );
            }
            if is_correction(item) {
                changes.push(change);
            }
        }
    }
    if let Some(price) = price.take() {
        let price = checked_price(state, &mut validator, &drop, &price, "/price");
        for item in items_at_drop_price(&drop, &stock) {
            match changes.iter_mut().find(|change| change.sku == item.sku) {
                Some(change) => change.price = change.price.or(price),
                None => changes.push(ItemChange { sku: item.sku.clone(), price, ..ItemChange::default() }),
            }
        }
        validator.ensure(!changes.is_empty(), "/price", text("field-price-of-no-item"));
    }
    validator.finish()?;
    Ok(Some(changes))
}

/// Rejects an item that the drop does not have, or of which more than the price, the postage and the tax class would change.
fn ensure_rest_stays(drop: &Drop, stock: &Stock, given: &NewDropItem) -> Result<(), Problem> {
    let stays = stock.index_of(Some(&given.sku)).is_some_and(|index| {
        let terms = drop.item_terms().get(index);
        let picture = terms.and_then(|terms| terms.picture_id).map(|id| id.to_string());
        given.stock.is_none_or(|units| units == stock.0[index].stock)
            && given.product_id.as_ref().is_none_or(|id| *id == drop.product_and_price(index).0.to_string())
            && (given.variant.is_none() || given.variant.as_deref() == drop.variant_name(&given.sku))
            // Responses name the product's first picture for an item without its own.
            && (given.picture_id.is_none() || picture.is_none() || given.picture_id == picture)
            && (given.product_limit.is_none() || given.product_limit == terms.and_then(|terms| terms.product_limit))
            && (!(given.no_shipping || given.download) || terms.is_some_and(|terms| !terms.needs_shipping()))
    });
    if stays {
        return Ok(());
    }
    Err(Problem::new(&error_codes::WRONG_STATUS, text("detail-item-only-price").with("sku", given.sku.as_str())))
}

/// The items of the drop's product that have the drop's price, or all of them if they share another one, as they do after
/// a correction.
fn items_at_drop_price<'a>(drop: &Drop, stock: &'a Stock) -> Vec<&'a Item> {
    let mut of_product = Vec::new();
    for (index, item) in stock.0.iter().enumerate() {
        let (product_id, price) = drop.product_and_price(index);
        if product_id == drop.product_id {
            of_product.push((item, price));
        }
    }
    let have_one_price = of_product.windows(2).all(|pair| pair[0].1 == pair[1].1);
    of_product
        .into_iter()
        .filter(|(_, price)| have_one_price || *price == drop.unit_price)
        .map(|(item, _)| item)
        .collect()
}

/// The minor units of a price that the gateway can charge, also with the drop's shipping rates.
fn checked_price(
    state: &AppState,
    validator: &mut Validator,
    drop: &Drop,
    given: &Money,
    pointer: &str,
) -> Option<u64> {
    let currency = drop.unit_price.currency;
    if given.currency != currency.as_str() {
        let detail = text("field-item-price-currency").with("currency", currency.to_string());
        return validator.require(None, &format!("{pointer}/currency"), detail);
    }
    let price = validator.price(given, pointer, &state.payments)?;
    match price::unfit_total(state, price, price::rates_of(drop), None) {
        Some(detail) => validator.require(None, pointer, detail),
        None => Some(price.amount),
    }
}

/// The own postage of an item that is shipped, if the gateway can charge it together with the item's price.
fn checked_postage(
    state: &AppState,
    validator: &mut Validator,
    drop: &Drop,
    sku: &str,
    given: &Money,
    pointer: &str,
) -> Option<NewValue<u64>> {
    let terms = drop.terms_of(sku);
    let is_shipped = drop.ships() && terms.is_none_or(|terms| terms.needs_shipping());
    validator.ensure(is_shipped, pointer, text("field-postage-without-shipping"));

    let postage = validator.shipping_rate(given, pointer, Some(drop.unit_price.currency), &state.payments)?;
    let price = terms.map_or(drop.unit_price, |terms| terms.price);
    match price::unfit_total(state, price, price::rates_of(drop), Some(postage.min(PRICE_MAX))) {
        Some(detail) => validator.require(None, pointer, detail),
        None => Some(NewValue(Some(postage))),
    }
}
