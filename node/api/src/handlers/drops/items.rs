//! The items in requests for drops, and adding items to a drop.

use std::collections::{BTreeMap, BTreeSet};

use axum::extract::{Path, State};
use livedrop_domain::catalogue::products::{self, Product};
use livedrop_domain::selling::drops::{self, AddItems, Drop, ITEMS_MAX, ItemTerms, NewItem, SKU_MAX, STOCK_MAX, Stock};
use livedrop_domain::{AccountId, FatalError, Money, PictureId, ProductId, TaxClass, Unshipped, View};
use livedrop_proto::input::trim_invisible;
use livedrop_proto::rest::drops::DEFAULT_SKU;
use livedrop_proto::rest::items::{NewDropItem, NewDropItems};
use livedrop_proto::rest::models;
use livedrop_serializers::format;
use livedrop_translations::text;

use super::status::{drop_response, ensure_owner};
use super::steps::{self, Proposal};
use super::{parse_id, price, shelf_use, tax_class};
use crate::AppState;
use crate::body::Json;
use crate::context::Context;
use crate::handlers::connect;
use crate::middleware::idempotency::OptionalIdempotencyKey;
use crate::middleware::identity::Seller;
use crate::problem::{Problem, from_to};
use crate::response::ApiResponse;
use crate::validation::{Validator, amount_detail};
use livedrop_consensus::backend::read_state;

/// What an item sells unless it says otherwise.
#[derive(Clone, Copy)]
pub struct Cover {
    pub creator_id: AccountId,
    pub product_id: ProductId,
    pub price: Money,
    /// Whether the request states `price`, which then also applies to variants that have their own.
    pub is_price_stated: bool,
}

impl Cover {
    pub fn of(drop: &Drop) -> Self {
        Cover {
            creator_id: drop.creator_id,
            product_id: drop.product_id,
            price: drop.unit_price,
            is_price_stated: false,
        }
    }
}

/// What a stored drop says about the items of a request: those of an edit, of early access or of a duplicate.
#[derive(Default)]
pub struct Known {
    pub terms: Vec<ItemTerms>,
    /// The skus of a drop without item terms, which all have its price.
    pub plain_skus: BTreeSet<String>,
    /// The skus that are also the names of their variants. They stay so, although a product may have got such a SKU since.
    pub variant_names: BTreeSet<String>,
}

impl Known {
    /// The items that have the price of `drop` get `price`.
    pub fn of(drop: &Drop, stock: &Stock, price: Money) -> Self {
        let variant_names = variant_names(drop, stock);
        if drop.item_terms().is_empty() {
            let plain_skus = stock.0.iter().map(|item| item.sku.clone()).collect();
            return Known { terms: Vec::new(), plain_skus, variant_names };
        }

        let mut all = drop.item_terms().to_vec();
        for terms in
            all.iter_mut().filter(|terms| (terms.product_id, terms.price) == (drop.product_id, drop.unit_price))
        {
            terms.price = price;
        }
        Known { terms: all, plain_skus: BTreeSet::new(), variant_names }
    }
}

/// The value of [`Known::variant_names`] for the items of a drop.
pub fn variant_names(drop: &Drop, stock: &Stock) -> BTreeSet<String> {
    let skus = stock.0.iter().map(|item| item.sku.as_str());
    skus.filter(|sku| drop.variant_name(sku) == Some(*sku)).map(str::to_owned).collect()
}

/// The sku of the item of a request that lists none: that of its product, if it has one. Early access and later runs find
/// their units by it, so it stays that of the `origin`, if that sells the product without a variant.
pub fn only_sku(
    state: &AppState,
    creator_id: AccountId,
    product_id: ProductId,
    origin: Option<&(Drop, Stock)>,
) -> Result<String, FatalError> {
    if let Some((drop, stock)) = origin {
        for (index, item) in stock.0.iter().enumerate() {
            if drop.product_and_price(index).0 == product_id && drop.variant_name(&item.sku).is_none() {
                return Ok(item.sku.clone());
            }
        }
    }

    let product = read_state(&*state.backend, |view| products::get(view, product_id))?.value;
    let sku = product.filter(|product| product.creator_id == creator_id).and_then(|product| product.sku);
    Ok(sku.unwrap_or_else(|| DEFAULT_SKU.to_owned()))
}

/// The item with the [`only_sku`] as a request would list it, unless its terms follow without that. It names its product, so
/// that its key is not taken for the name of a variant.
pub fn only_item(sku: &str, cover: Cover, known: &Known) -> Option<NewDropItem> {
    if sku == DEFAULT_SKU || known.terms.iter().any(|terms| terms.sku == sku) {
        return None;
    }
    Some(NewDropItem::builder().sku(sku).product_id(cover.product_id.to_string()).build())
}

/// Add items to a drop, and change those that it has.
pub async fn add(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    Path(id): Path<String>,
    idempotency: OptionalIdempotencyKey,
    context: Context,
    Json(body): Json<NewDropItems>,
) -> Result<ApiResponse<models::Drop>, Problem> {
    let drop_id = parse_id(&id)?;
    state.backend.linearizable().await?;
    let drop = ensure_owner(read_state(&*state.backend, |view| drops::get(view, drop_id))?.value, creator_id)?;
    let changed = match steps::of_items(&state, &drop, body).await? {
        Proposal::Single(command) => idempotency.propose(&state, &context, creator_id, command).await?,
        Proposal::Several(command) => idempotency.propose(&state, &context, creator_id, command).await?,
    };
    drop_response(&state, changed).await
}

/// The command for the `items` and the `changes` of a request.
pub async fn command(state: &AppState, drop: &Drop, body: &NewDropItems) -> Result<AddItems, Problem> {
    let mut validator = Validator::default();
    let changes = super::item_changes::checked(state, drop, &body.changes)?;
    let has_only_changes = body.items.is_empty() && changes.is_some();
    let items = if has_only_changes { Vec::new() } else { checked(&mut validator, &body.items) };
    check_quantities(&mut validator, &body.items, drop.is_timed_edition());
    check_some_units(&mut validator, &body.items);
    let mut shelf = shelf_use::of_additions(&mut validator, body);
    validator.finish()?;

    shelf_use::add_products(&mut shelf, drop.product_id, &body.items)?;
    let shelf = shelf_use::for_command(state, shelf)?;
    let has_terms = !drop.item_terms().is_empty();
    let sold: Vec<ProductId> = match has_terms {
        true => drop.item_terms().iter().map(|terms| terms.product_id).collect(),
        false => vec![drop.product_id],
    };
    let terms = resolve(state, Cover::of(drop), &body.items, &BTreeMap::new(), &BTreeSet::new(), &sold)?;
    price::ensure_items_fit(state, &terms, price::rates_of(drop))?;
    let seller_terms = connect::seller_terms(state, drop.creator_id).await?;
    // Skus and their number are left to the domain: a repetition must get its first response.
    Ok(AddItems { drop_id: drop.id, creator_id: drop.creator_id, items, terms, seller_terms, changes, shelf })
}

/// Checks the length of the list of items or skus at `pointer`.
pub fn check_count(validator: &mut Validator, count: usize, pointer: &str) {
    validator.ensure((1..=ITEMS_MAX).contains(&count), pointer, text("field-items").with("most", ITEMS_MAX));
}

/// Checks skus and units. An item without units gets those of a timed edition: see [`check_quantities`].
pub fn checked(validator: &mut Validator, items: &[NewDropItem]) -> Vec<NewItem> {
    check_count(validator, items.len(), "/items");
    let (mut skus, mut checked) = (BTreeSet::new(), Vec::new());
    for (index, item) in items.iter().enumerate().take(ITEMS_MAX) {
        validator.sku(&item.sku, &pointer(index, "sku"));
        validator.ensure(skus.insert(&item.sku), &pointer(index, "sku"), text("field-unique"));
        let stock = item.stock.unwrap_or(STOCK_MAX);
        validator.ensure(stock <= STOCK_MAX, &pointer(index, "stock"), from_to(0, STOCK_MAX));
        checked.push(NewItem { sku: item.sku.clone(), stock });
    }
    checked
}

/// Single items can have no units, but not all of them.
pub fn check_some_units(validator: &mut Validator, items: &[NewDropItem]) {
    let is_empty = !items.is_empty() && items.iter().all(|item| item.stock == Some(0));
    validator.ensure(!is_empty, &pointer(0, "stock"), from_to(1, STOCK_MAX));
}

/// Items have a stock, except in a timed edition. A download may have none.
pub fn check_quantities(validator: &mut Validator, items: &[NewDropItem], is_edition: bool) {
    for (index, item) in items.iter().enumerate().take(ITEMS_MAX) {
        let detail =
            if is_edition { text("field-not-in-edition") } else { text("field-missing").with("name", "stock") };
        let is_valid = if is_edition { item.stock.is_none() } else { item.stock.is_some() || item.download };
        validator.ensure(is_valid, &pointer(index, "stock"), detail);
    }
}

/// The item terms to propose for all `items` of a drop; `None` if it needs none. `given` is the list in the request.
///
/// A request that names only skus and units keeps the `known` terms of these skus.
pub async fn terms(
    state: &AppState,
    cover: Cover,
    (items, given): (&[NewItem], Option<Vec<NewDropItem>>),
    known: &Known,
) -> Result<Option<Vec<ItemTerms>>, Problem> {
    let given = given.filter(|given| given.iter().any(NewDropItem::has_terms));
    let kept: BTreeMap<&str, &ItemTerms> =
        known.terms.iter().filter(|_| given.is_none()).map(|terms| (terms.sku.as_str(), terms)).collect();
    let mut given = given.unwrap_or_else(|| items.iter().map(plain_item).collect());
    for item in given.iter_mut().filter(|item| item.product_id.is_none() && known.plain_skus.contains(&item.sku)) {
        item.price.get_or_insert_with(|| format::money(cover.price));
    }

    // The products may just have been created or repriced on another node.
    state.backend.linearizable().await?;
    let resolved = resolve(state, cover, &given, &kept, &known.variant_names, &[])?;

    let names_products = given.iter().any(|item| item.product_id.is_some());
    let has_kept_terms = items.iter().any(|item| kept.contains_key(item.sku.as_str()));
    let is_plain = !names_products && !has_kept_terms && resolved.iter().all(|terms| is_plain(terms, cover));
    if is_plain && !product_needs_terms(state, cover.product_id, items)? {
        return Ok(None);
    }
    Ok(Some(resolved))
}

/// An item that is a variant of the drop's product, named by its sku.
fn plain_item(item: &NewItem) -> NewDropItem {
    let variant = if item.sku == DEFAULT_SKU { None } else { Some(item.sku.as_str()) };
    NewDropItem::builder().sku(item.sku.as_str()).maybe_variant(variant).build()
}

/// Whether a drop without item terms would sell the item in the same way.
fn is_plain(terms: &ItemTerms, cover: Cover) -> bool {
    is_named_by_key(terms) && has_plain_terms(terms, cover)
}

/// Whether a drop has item terms only because its keys are not the names of its variants, as when they are SKUs.
pub fn has_terms_for_keys(drop: &Drop) -> bool {
    let all = drop.item_terms();
    let cover = Cover::of(drop);
    !all.iter().all(is_named_by_key) && all.iter().all(|terms| has_plain_terms(terms, cover))
}

fn is_named_by_key(terms: &ItemTerms) -> bool {
    terms.variant.as_deref().unwrap_or(DEFAULT_SKU) == trim_invisible(&terms.sku)
}

fn has_plain_terms(terms: &ItemTerms, cover: Cover) -> bool {
    terms.product_id == cover.product_id
        && terms.price == cover.price
        && terms.picture_id.is_none()
        && terms.product_limit.is_none()
        && terms.postage.is_none()
        && terms.needs_shipping()
        && terms.tax_class == TaxClass::Standard
}

/// Whether the product has a tax class, or images for these variants. Only items with terms have those.
fn product_needs_terms(state: &AppState, product_id: ProductId, items: &[NewItem]) -> Result<bool, FatalError> {
    let Some(product) = read_state(&*state.backend, |view| products::get(view, product_id))?.value else {
        return Ok(false);
    };
    let sells_variant = product.variants().iter().any(|variant| items.iter().any(|item| item.sku == variant.name));
    Ok(product.tax_class != TaxClass::Standard || product.has_variant_images() && sells_variant)
}

/// Fills in what the items leave out. `sold` has the products of the drop's other items.
fn resolve(
    state: &AppState,
    cover: Cover,
    items: &[NewDropItem],
    kept: &BTreeMap<&str, &ItemTerms>,
    variant_names: &BTreeSet<String>,
    sold: &[ProductId],
) -> Result<Vec<ItemTerms>, Problem> {
    let product_of = |item: &NewDropItem| match (kept.get(item.sku.as_str()), &item.product_id) {
        (Some(terms), _) => Some(terms.product_id),
        (None, Some(id)) => id.parse().ok(),
        (None, None) => Some(cover.product_id),
    };
    let ids: Vec<Option<ProductId>> = items.iter().map(product_of).collect();
    let products = read_state(&*state.backend, |view| load_products(view, ids.iter().flatten().copied()))?.value;
    let mut item_counts: BTreeMap<ProductId, usize> = BTreeMap::new();
    for id in ids.iter().flatten().chain(sold) {
        *item_counts.entry(*id).or_default() += 1;
    }
    let (mut validator, mut resolved) = (Validator::default(), Vec::with_capacity(items.len()));
    let mut limits: BTreeMap<ProductId, u32> = BTreeMap::new();
    // The prices that a stated one would replace, by the positions of their items.
    let mut replaced_prices = BTreeMap::new();
    for (index, (item, id)) in items.iter().zip(ids).enumerate() {
        // Another creator's product gets the same error as a missing one, because it may be a draft.
        let product = id.and_then(|id| products.get(&id)).filter(|product| product.creator_id == cover.creator_id);
        let Some(product) = validator.require(product, &pointer(index, "product_id"), text("field-item-product"))
        else {
            continue;
        };
        let terms = match kept.get(item.sku.as_str()) {
            Some(terms) => ItemTerms { taken_down: None, ..ItemTerms::clone(terms) },
            None => {
                let variant = if is_named_by_sku(item, product) && !variant_names.contains(&item.sku) {
                    product.variant_with_sku(&item.sku).map(|variant| variant.name.clone())
                } else {
                    checked_variant(&mut validator, (index, item), product, item_counts[&product.id] > 1)
                };
                if cover.is_price_stated && product.id == cover.product_id && item.price.is_none() {
                    replaced_prices.insert(index, product.price_of(variant.as_deref().unwrap_or_default()));
                }
                let default = default_price(product, variant.as_deref(), cover);
                ItemTerms {
                    sku: item.sku.clone(),
                    product_id: product.id,
                    price: checked_price(state, &mut validator, (index, item), default, cover),
                    variant,
                    picture_id: checked_picture(&mut validator, (index, item), product),
                    product_limit: item.product_limit.filter(|limit| *limit > 0),
                    taken_down: None,
                    postage: checked_postage(state, &mut validator, (index, item), cover),
                    no_shipping: unshipped(item),
                    tax_class: item.tax_class.map_or(product.tax_class, tax_class::from_api),
                }
            }
        };
        if let Some(limit) = terms.product_limit {
            let pointer = pointer(index, "product_limit");
            validator.ensure(*limits.entry(product.id).or_insert(limit) == limit, &pointer, text("field-item-limit"));
        }
        resolved.push(terms);
    }

    // One price for a small and a large print is more likely an oversight than a sale.
    let first_replaced = replaced_prices.values().next();
    for (index, price) in &replaced_prices {
        validator.ensure(Some(price) == first_replaced, &pointer(*index, "price"), text("field-variant-price"));
    }
    validator.finish()?;

    for terms in &mut resolved {
        terms.product_limit = limits.get(&terms.product_id).copied();
    }
    Ok(resolved)
}

fn unshipped(item: &NewDropItem) -> Option<Unshipped> {
    if item.download {
        Some(Unshipped::Download)
    } else if item.no_shipping {
        Some(Unshipped::PickedUp)
    } else {
        None
    }
}

/// The items of a request, delivered as their products remember unless the request says otherwise. `None` if that changes
/// nothing.
pub fn with_remembered_delivery(
    state: &AppState,
    cover: Cover,
    items: &[NewItem],
    given: Option<&[NewDropItem]>,
) -> Result<Option<Vec<NewDropItem>>, FatalError> {
    let mut all: Vec<NewDropItem> = match given {
        Some(given) if given.iter().any(NewDropItem::has_terms) => given.to_vec(),
        _ => items.iter().map(plain_item).collect(),
    };
    let product_of =
        |item: &NewDropItem| item.product_id.as_deref().map_or(Some(cover.product_id), |id| id.parse().ok());
    let products = read_state(&*state.backend, |view| load_products(view, all.iter().filter_map(product_of)))?.value;

    let mut has_changed = false;
    for item in &mut all {
        let Some(product) = product_of(item).and_then(|id| products.get(&id)) else { continue };
        if item.no_shipping || item.download || item.postage.is_some() {
            continue;
        }
        let delivery = product.delivery();
        item.download = delivery.no_shipping == Some(Unshipped::Download);
        item.postage = delivery.postage.filter(|postage| postage.currency == cover.price.currency).map(format::money);
        has_changed |= item.download || item.postage.is_some();
    }
    Ok(has_changed.then_some(all))
}

/// Reads each product once. Missing ones are left out.
pub fn load_products(
    view: &dyn View,
    ids: impl Iterator<Item = ProductId>,
) -> Result<BTreeMap<ProductId, Product>, FatalError> {
    let mut found = BTreeMap::new();
    for id in ids.collect::<BTreeSet<_>>() {
        found.extend(products::get(view, id)?.map(|product| (id, product)));
    }
    Ok(found)
}

/// The price of an item that states none.
fn default_price(product: &Product, variant: Option<&str>, cover: Cover) -> Money {
    let of_variant = product.variants().iter().find(|known| Some(known.name.as_str()) == variant);
    let own_price = of_variant.and_then(|variant| variant.price);
    if product.id != cover.product_id {
        return own_price.unwrap_or(product.price);
    }
    own_price.filter(|_| !cover.is_price_stated).unwrap_or(cover.price)
}

fn checked_price(
    state: &AppState,
    validator: &mut Validator,
    (index, item): (usize, &NewDropItem),
    default: Money,
    cover: Cover,
) -> Money {
    let currency = cover.price.currency;
    if default.currency != currency {
        let detail = text("field-item-product-currency").with("currency", currency.to_string());
        validator.ensure(false, &pointer(index, "product_id"), detail);
        return default;
    }
    let Some(given) = &item.price else {
        if let Err(unfit) = state.payments.ensure_chargeable(default) {
            let detail = text("field-price-of-product").with("why", amount_detail(&unfit));
            validator.ensure(false, &pointer(index, "product_id"), detail);
        }
        return default;
    };
    if given.currency != currency.as_str() {
        let detail = text("field-item-price-currency").with("currency", currency.to_string());
        validator.ensure(false, &pointer(index, "price/currency"), detail);
        return default;
    }
    validator.price(given, &pointer(index, "price"), &state.payments).unwrap_or(default)
}

fn checked_postage(
    state: &AppState,
    validator: &mut Validator,
    (index, item): (usize, &NewDropItem),
    cover: Cover,
) -> Option<u64> {
    let postage = item.postage.as_ref()?;
    let pointer = pointer(index, "postage");
    validator.ensure(!item.no_shipping && !item.download, &pointer, text("field-postage-without-shipping"));
    validator.shipping_rate(postage, &pointer, Some(cover.price.currency), &state.payments)
}

/// Whether only a SKU of its product says what an item sells. The name of a variant goes first.
fn is_named_by_sku(item: &NewDropItem, product: &Product) -> bool {
    item.variant.as_ref().is_none_or(|variant| *variant == item.sku)
        && product.skus().any(|sku| sku == item.sku)
        && product.variants().iter().all(|variant| variant.name != item.sku)
}

fn checked_variant(
    validator: &mut Validator,
    (index, item): (usize, &NewDropItem),
    product: &Product,
    has_siblings: bool,
) -> Option<String> {
    let Some(typed) = &item.variant else {
        let is_variant = has_siblings || product.variants().iter().any(|variant| variant.name == item.sku);
        return (is_variant && item.sku != DEFAULT_SKU).then(|| item.sku.clone());
    };
    let variant = trim_invisible(typed);
    validator.line(variant, 1..=SKU_MAX, &pointer(index, "variant"));
    Some(variant.to_owned())
}

fn checked_picture(
    validator: &mut Validator,
    (index, item): (usize, &NewDropItem),
    product: &Product,
) -> Option<PictureId> {
    let id: Option<PictureId> = item.picture_id.as_ref()?.parse().ok();
    let id = id.filter(|id| product.pictures().contains(id));
    validator.require(id, &pointer(index, "picture_id"), text("field-item-picture"))
}

fn pointer(index: usize, field: &str) -> String {
    format!("/items/{index}/{field}")
}
