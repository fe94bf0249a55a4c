//! A corrected price of an item becomes that of its product or variant, so that the next drop does not repeat the mistake.

use std::collections::BTreeMap;

use super::{Good, table};
use crate::catalogue::products::{self, Product, VARIANT_NAME_MAX, VARIANTS_MAX, Variant};
use crate::foundation::transaction::Tx;
use crate::selling::drops::{self, Command, Drop, ShelfUse};
use crate::{Entry, FatalError, Money, ProductId, View};

/// The product and price of each sku of a main drop. A price that only early access has is never the product's.
type Prices = BTreeMap<String, (ProductId, Money)>;

/// An item of one product, after the command.
struct PricedItem {
    variant: String,
    price: Money,
    is_corrected: bool,
}

/// The prices that a command may correct. Released clients give a planned drop a price of its own by editing it, so such an
/// edit corrects nothing.
pub(super) fn before(view: &dyn View, command: &Command) -> Result<Prices, FatalError> {
    let id = match command {
        Command::Edit(edit) if edit.changes.is_some() || edit.shelf.is_some() => edit.drop_id,
        Command::AddItems(add) if add.changes.is_some() => add.drop_id,
        _ => return Ok(Prices::new()),
    };
    if drops::get(view, id)?.is_none() {
        return Ok(Prices::new());
    }

    // The price in a sale by link can be a favour, or only the difference of a swap.
    let main = table::main_drop(view, id)?;
    if main.is_unlisted() {
        return Ok(Prices::new());
    }

    let items = drops::stock(view, main.id)?.0.into_iter().enumerate();
    Ok(items.map(|(index, item)| (item.sku, main.product_and_price(index))).collect())
}

/// Passes the prices that differ from `before` on to the products. Other drops keep theirs. Emits `products::Edited`.
pub(super) fn correct(
    tx: &mut Tx,
    entry: &Entry,
    main: &Drop,
    before: &Prices,
    shelf_use: &ShelfUse,
) -> Result<(), FatalError> {
    if before.is_empty() && shelf_use.corrected_skus.is_empty() {
        return Ok(());
    }

    let mut by_product: BTreeMap<ProductId, Vec<PricedItem>> = BTreeMap::new();
    for (index, item) in drops::stock(tx, main.id)?.0.iter().enumerate() {
        // A drop keeps the spelling that its buyers saw, which the product may have corrected since.
        let Good { product_id, variant } = table::current(tx, &Good::of_item(main, index, &item.sku))?;
        let (_, price) = main.product_and_price(index);
        let has_changed = before.get(&item.sku).is_some_and(|(id, old)| *id == product_id && *old != price);
        let is_named = shelf_use.corrected_skus.contains(&item.sku);
        let is_corrected = (has_changed || is_named) && !shelf_use.own_price_skus.contains(&item.sku);
        by_product.entry(product_id).or_default().push(PricedItem { variant, price, is_corrected });
    }

    for (id, items) in by_product {
        if items.iter().any(|item| item.is_corrected)
            && let Some(product) = products::get(tx, id)?
            && !product.retired
            && product.price.currency == main.unit_price.currency
        {
            products::store_correction(tx, entry, &product, corrected(&product, &items))?;
        }
    }
    Ok(())
}

fn corrected(before: &Product, items: &[PricedItem]) -> Product {
    let mut product = before.clone();
    let has_one_price = before.variants().is_empty() && items.iter().all(|item| item.price == items[0].price);
    for item in items.iter().filter(|item| item.is_corrected) {
        if has_one_price || item.variant.is_empty() {
            product.price = item.price;
            continue;
        }

        if !lists(&product, &item.variant) {
            add_variants(&mut product, items);
        }
        if let Some(variant) = product.variants.iter_mut().flatten().find(|variant| variant.name == item.variant) {
            variant.price = Some(item.price);
        }
    }

    // If no variant costs what the product does any more, the product's page would keep showing the mistake.
    let prices: Vec<Money> = product.variants().iter().map(|variant| variant.price.unwrap_or(product.price)).collect();
    if !prices.contains(&product.price)
        && items.iter().all(|item| !item.variant.is_empty())
        && let Some(lowest) = prices.into_iter().min_by_key(|price| price.amount)
    {
        product.price = lowest;
    }
    for variant in product.variants.iter_mut().flatten() {
        if variant.price == Some(product.price) {
            variant.price = None;
        }
    }
    product
}

fn lists(product: &Product, name: &str) -> bool {
    product.variants().iter().any(|variant| variant.name == name)
}

/// Gives a product the variants that only a drop names, so that one of them can have a price of its own.
fn add_variants(product: &mut Product, items: &[PricedItem]) {
    for name in items.iter().map(|item| &item.variant) {
        let is_valid = (1..=VARIANT_NAME_MAX).contains(&name.chars().count()) && !name.contains(char::is_control);
        if is_valid && product.variants().len() < VARIANTS_MAX && !lists(product, name) {
            product.variants.get_or_insert_default().push(Variant {
                name: name.clone(),
                price: None,
                image_url: None,
                sku: None,
            });
        }
    }
}
