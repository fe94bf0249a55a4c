//! Products.

use std::collections::BTreeSet;

use axum::extract::{OriginalUri, Path, State};
use http::{HeaderMap, StatusCode, header};
use livedrop_domain::catalogue::products::{
    self, Create, DESCRIPTION_MAX, Edit, Filter, IMAGE_URL_MAX, MORE_IMAGES_MAX, NAME_MAX, PICTURES_MAX, Product,
    Retire, SAFETY_INFORMATION_MAX, Settings, StartingCount, TAGS_MAX, VARIANT_IMAGE_URL_MAX, VARIANT_NAME_MAX,
    VARIANTS_MAX, Variant, is_tag,
};
use livedrop_domain::people::sellers::is_product_hidden;
use livedrop_domain::selling::drops::STOCK_MAX;
use livedrop_domain::{AccountId, Currency, Feature, PictureId, ProductId, Unshipped, View};
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::drops::DEFAULT_SKU;
use livedrop_proto::rest::models;
use livedrop_proto::rest::products as api;
use livedrop_proto::{input, rest};
use livedrop_translations::text;

use crate::AppState;
use crate::body::{Json, Params};
use crate::caching::{CACHE_MINUTE, Tags, cacheable, cacheable_list, etag, if_match};
use crate::consistency;
use crate::context::Context;
use crate::error_codes;
use crate::ids;
use crate::middleware::idempotency::OptionalIdempotencyKey;
use crate::middleware::identity::Seller;
use crate::pagination::{PageRequest, Paged};
use crate::problem::{Problem, from_to, input_detail, list_of};
use crate::response::ApiResponse;
use crate::validation::{Validator, is_blank};
use crate::visibility::{Listing, Viewer, VisiblePage, ensure_insider, private, visible_page};
use livedrop_consensus::backend::read_state;
use livedrop_serializers::format;

/// Create a product.
pub async fn create(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    idempotency: OptionalIdempotencyKey,
    context: Context,
    Json(body): Json<models::NewProduct>,
) -> Result<ApiResponse<models::Product>, Problem> {
    let command = checked_create(&state, creator_id, ids::product(state.now()), body)?;

    let (product, index) = idempotency.propose(&state, &context, creator_id, command).await?;
    let response = ApiResponse::json(StatusCode::CREATED, &product_shape(&product)).at(index);
    let response = response.with(header::ETAG, etag(product.version));
    Ok(response.with_text(header::LOCATION, format!("/v1/products/{}", product.id)))
}

/// Read a product, retired or not.
pub async fn read(
    State(state): State<AppState>,
    Path(id): Path<String>,
    headers: HeaderMap,
) -> Result<ApiResponse<models::Product>, Problem> {
    let id = parse_id(&id)?;
    let get = |view: &dyn View| {
        let Some(product) = products::get(view, id)? else { return Ok(None) };
        Ok(Some((is_product_hidden(view, &product)?, product)))
    };
    let read = consistency::read(&state, &headers, None, Consistency::Local, get).await?;
    let (is_hidden, product) = read.value.ok_or_else(|| Problem::not_found("product").at(read.index))?;
    if is_hidden {
        let allowed = ensure_insider(&state, &headers, product.creator_id, "product").await;
        allowed.map_err(|problem| problem.at(read.index))?;
        let response = ApiResponse::ok(&product_shape(&product)).with(header::ETAG, etag(product.version));
        return Ok(private(response).at(read.index));
    }
    let tags = Tags::new(&[format!("product-{id}"), format!("creator-{}", product.creator_id)]);
    let response = cacheable(&headers, etag(product.version), CACHE_MINUTE, &tags, || {
        let body = state
            .body_cache
            .get_or_render(u128::from_be_bytes(id.bytes()), &etag(product.version), || product_shape(&product));
        ApiResponse::rendered(StatusCode::OK, body)
    });
    Ok(response.at(read.index))
}

/// List the published products, newest first.
pub async fn list(
    State(state): State<AppState>,
    Params(query): Params<api::ListProducts>,
    OriginalUri(uri): OriginalUri,
    headers: HeaderMap,
) -> Result<ApiResponse<rest::List<models::Product>>, Problem> {
    let page_request = PageRequest::<ProductId>::new(query.limit, query.cursor.as_deref())?;
    let creator: Option<AccountId> = match &query.creator_id {
        Some(id) => Some(id.parse().map_err(|_| Problem::field("creator_id", text("field-account-id")))?),
        None => None,
    };
    let which = match (creator, &query.tag) {
        (Some(creator), _) => Filter::ByCreator(creator),
        (None, Some(tag)) => Filter::ByTag(tag),
        (None, None) => Filter::All,
    };
    let viewer = if creator.is_some() { Viewer::of(&state, &headers).await? } else { Viewer::Anonymous };
    let get = |view: &dyn View| {
        let fetch = |before: Option<[u8; 16]>, limit| {
            let found = products::list(view, which, before.map(ProductId::from_bytes), limit)?;
            Ok(found.into_iter().map(|product| (product.id.bytes(), product)).collect())
        };
        let listing = |product: &Product| match query.tag.as_ref().filter(|_| creator.is_some()) {
            // There is no index for both.
            Some(tag) if !product.tags.contains(tag) => Ok(Listing::Omitted),
            _ => Ok(Listing::new(is_product_hidden(view, product)?, viewer, product.creator_id)),
        };
        visible_page(page_request.after.map(|id| id.bytes()), page_request.limit, fetch, listing)
    };
    let read = consistency::read(&state, &headers, query.consistency, Consistency::Local, get).await?;
    let VisiblePage { items, next, is_private } = read.value;
    let next = next.map(ProductId::from_bytes);
    let page = page_request.respond_until(&uri, items.iter().map(product_shape).collect(), next);
    let page = if is_private { private(page) } else { cacheable_list(page, query.consistency, "products", creator) };
    Ok(page.at(read.index))
}

/// Edit a product.
pub async fn edit(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    Path(id): Path<String>,
    context: Context,
    headers: HeaderMap,
    Json(body): Json<models::ChangeProduct>,
) -> Result<ApiResponse<models::Product>, Problem> {
    let product_id = parse_id(&id)?;
    let expected_version = match if_match(&headers)? {
        Some(condition) => condition.version(current_version(&state, &headers, product_id)).await?,
        None => {
            return Err(Problem::new(&error_codes::IF_MATCH_REQUIRED, text("detail-product-etag")));
        }
    };
    let command = checked_edit(&state, creator_id, (product_id, expected_version), body)?;
    let (product, index) = state.propose(&context.request_id, command).await?;
    Ok(ApiResponse::ok(&product_shape(&product)).at(index).with(header::ETAG, etag(product.version)))
}

/// Retire a product.
pub async fn retire(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    Path(id): Path<String>,
    context: Context,
) -> Result<ApiResponse<()>, Problem> {
    let command = Retire { product_id: parse_id(&id)?, creator_id };
    let (_, index) = state.propose(&context.request_id, command).await?;
    Ok(ApiResponse::no_content().at(index))
}

/// All products of a creator, also retired ones, which no other list has.
pub async fn list_with_retired(
    state: &AppState,
    creator: AccountId,
    paged: Paged<ProductId>,
) -> Result<ApiResponse<rest::List<models::Product>>, Problem> {
    const STEP: usize = 500;
    let (mut found, mut after) = (Vec::new(), paged.request.after);
    loop {
        let read = read_state(&*state.backend, |view| products::created_by(view, creator, after, STEP))?;
        let (products_read, next) = read.value;
        found.extend(products_read.iter().map(product_shape));
        after = next;
        if after.is_none() || found.len() >= paged.request.limit {
            return Ok(paged.respond_until(found, after).at(read.index));
        }
        // Lets other tasks, such as applying, run between two reads.
        tokio::task::yield_now().await;
    }
}

pub(super) fn checked_create(
    state: &AppState,
    creator_id: AccountId,
    product_id: ProductId,
    body: models::NewProduct,
) -> Result<Create, Problem> {
    let mut validator = Validator::default();
    let counts = checked_counts(&mut validator, &body);
    validator.line(&body.name, 1..=NAME_MAX, "/name");
    validator.length(&body.description, 0..=DESCRIPTION_MAX, "/description");
    let image_url = body.image_url.map(|url| validate_image_url(&mut validator, &url));
    validate_tags(&mut validator, &body.tags);
    let price = validator.price(&body.price, "/price", &state.payments);
    let pictures = checked_pictures(&mut validator, &body.pictures);
    let safety_information = checked_safety_information(&mut validator, body.safety_information);
    let variants = checked_variants(state, &mut validator, body.variants, price.map(|price| price.currency));
    let more_image_urls = checked_more_images(&mut validator, &body.more_image_urls);
    let sku = checked_sku(&mut validator, body.sku, "/sku");
    let has_skus = check_distinct_skus(&mut validator, sku.as_deref(), &variants);
    let mut settings = checked_settings(&mut validator, body.fresh, body.message_after_payment, body.tax_class, sku);
    validator.ensure(body.draft || !body.provisional, "/provisional", text("field-missing").with("name", "draft"));
    validator.finish()?;

    if has_skus {
        state.require(Feature::ProductSkus)?;
    }
    if body.provisional {
        settings.get_or_insert_default().provisional = Some(true);
    }
    Ok(Create {
        product_id,
        creator_id,
        name: body.name,
        description: body.description,
        image_url,
        price: price.expect("invalid prices were rejected"),
        tags: body.tags,
        pictures: Some(pictures).filter(|pictures| !pictures.is_empty()),
        safety_information,
        draft: body.draft.then_some(true),
        variants: Some(variants).filter(|variants| !variants.is_empty()),
        more_image_urls: Some(more_image_urls).filter(|urls| !urls.is_empty()),
        counts: Some(counts).filter(|counts| !counts.is_empty()),
        settings,
    })
}

/// The units that a new product has on the shelf.
fn checked_counts(validator: &mut Validator, body: &models::NewProduct) -> Vec<StartingCount> {
    let mut counts = Vec::new();
    if let Some(units) = body.on_shelf {
        validator.ensure(body.variants.is_empty(), "/on_shelf", text("field-shelf-per-variant"));
        validator.ensure(units <= STOCK_MAX, "/on_shelf", from_to(0, STOCK_MAX));
        counts.push(StartingCount { variant: String::new(), units });
    }

    for (index, variant) in body.variants.iter().enumerate().take(VARIANTS_MAX) {
        let Some(units) = variant.on_shelf else { continue };
        validator.ensure(units <= STOCK_MAX, &format!("/variants/{index}/on_shelf"), from_to(0, STOCK_MAX));
        counts.push(StartingCount { variant: input::trim_invisible(&variant.name).to_owned(), units });
    }

    counts.retain(|count| count.units > 0);
    counts
}

pub(super) fn checked_edit(
    state: &AppState,
    creator_id: AccountId,
    (product_id, expected_version): (ProductId, u64),
    body: models::ChangeProduct,
) -> Result<Edit, Problem> {
    let mut validator = Validator::default();
    validator.line(body.name.as_deref().unwrap_or("-"), 1..=NAME_MAX, "/name");
    validator.length(body.description.as_deref().unwrap_or_default(), 0..=DESCRIPTION_MAX, "/description");
    let image_url =
        body.image_url.map(|url| if url.is_empty() { url } else { validate_image_url(&mut validator, &url) });
    validate_tags(&mut validator, body.tags.as_deref().unwrap_or_default());
    let price = body.price.as_ref().and_then(|price| validator.price(price, "/price", &state.payments));
    let pictures = body.pictures.map(|ids| checked_pictures(&mut validator, &ids));
    let safety_information = checked_safety_information(&mut validator, body.safety_information);
    // The price and the variants share a currency, so a change of only one depends on what is stored.
    let mut stored = None;
    if price.is_some() != body.variants.is_some() {
        let found = read_state(&*state.backend, |view| products::get(view, product_id))?.value;
        stored = found.filter(|product| product.creator_id == creator_id && product.version == expected_version);
    }
    let currency = price.or(stored.as_ref().map(|product| product.price)).map(|price| price.currency);
    let kept = stored.iter().filter(|_| body.variants.is_none()).flat_map(Product::variants);
    let is_mixed = kept.filter_map(|variant| variant.price).any(|price| Some(price.currency) != currency);
    validator.ensure(!is_mixed, "/variants", text("field-variants-currency"));
    let variants = body.variants.map(|list| checked_variants(state, &mut validator, list, currency));
    let more_image_urls = body.more_image_urls.map(|urls| checked_more_images(&mut validator, &urls));
    let sku = checked_sku(&mut validator, body.sku, "/sku");
    let has_skus = check_distinct_skus(&mut validator, sku.as_deref(), variants.as_deref().unwrap_or_default());
    let settings = checked_settings(&mut validator, body.fresh, body.message_after_payment, body.tax_class, sku);
    validator.finish()?;

    if has_skus {
        state.require(Feature::ProductSkus)?;
    }
    Ok(Edit {
        product_id,
        creator_id,
        expected_version,
        name: body.name,
        description: body.description,
        image_url,
        price,
        tags: body.tags,
        pictures,
        safety_information,
        draft: body.draft,
        variants,
        more_image_urls,
        settings,
    })
}

fn checked_settings(
    validator: &mut Validator,
    fresh: Option<bool>,
    message: Option<String>,
    tax_class: Option<rest::items::TaxClass>,
    sku: Option<String>,
) -> Option<Settings> {
    let message = message.map(|typed| input::trim_invisible(&typed).to_owned());
    validator.length(message.as_deref().unwrap_or_default(), 0..=products::MESSAGE_MAX, "/message_after_payment");

    let settings = Settings {
        fresh,
        message,
        tax_class: tax_class.map(super::drops::tax_class::from_api),
        provisional: None,
        sku,
    };
    (settings != Settings::default()).then_some(settings)
}

/// An empty text stands for none.
fn checked_sku(validator: &mut Validator, typed: Option<String>, pointer: &str) -> Option<String> {
    let sku = input::trim_invisible(typed.as_deref()?);
    if !sku.is_empty() {
        validator.sku(sku, pointer);
        validator.ensure(sku != DEFAULT_SKU, pointer, text("field-sku-default"));
    }
    Some(sku.to_owned())
}

/// Returns whether the request has any SKU.
fn check_distinct_skus(validator: &mut Validator, own: Option<&str>, variants: &[Variant]) -> bool {
    let mut seen = BTreeSet::from_iter(own.filter(|sku| !sku.is_empty()));
    for (place, variant) in variants.iter().enumerate() {
        if let Some(sku) = variant.sku.as_deref().filter(|sku| !sku.is_empty()) {
            validator.ensure(seen.insert(sku), &format!("/variants/{place}/sku"), text("field-unique"));
        }
    }
    !seen.is_empty()
}

async fn current_version(state: &AppState, headers: &HeaderMap, id: ProductId) -> Result<u64, Problem> {
    let read = consistency::read(state, headers, None, Consistency::Linearizable, |view| products::get(view, id));
    Ok(read.await?.value.ok_or_else(|| Problem::not_found("product"))?.version)
}

/// The canonical form of an image URL. Otherwise an error is recorded.
fn validate_image_url(validator: &mut Validator, typed: &str) -> String {
    // Programs may send URLs without TLS. Pages leave such pictures out.
    let is_older =
        typed.starts_with("http://") && !typed.contains(|letter: char| letter.is_whitespace() || letter.is_control());
    match input::parse_image_url(typed) {
        Err(_) if is_older => {
            validator.length(typed, 1..=IMAGE_URL_MAX, "/image_url");
            typed.to_owned()
        }
        Ok(address) => {
            validator.length(&address, 1..=IMAGE_URL_MAX, "/image_url");
            address
        }
        Err(why) => {
            validator.ensure(false, "/image_url", input_detail(&why));
            String::new()
        }
    }
}

fn checked_more_images(validator: &mut Validator, typed: &[String]) -> Vec<String> {
    validator.ensure(typed.len() <= MORE_IMAGES_MAX, "/more_image_urls", list_of(MORE_IMAGES_MAX));
    let mut urls = Vec::new();
    for (place, typed) in typed.iter().take(MORE_IMAGES_MAX).enumerate() {
        urls.extend(checked_url(validator, typed, IMAGE_URL_MAX, &format!("/more_image_urls/{place}")));
    }
    urls
}

fn checked_url(validator: &mut Validator, typed: &str, most: usize, pointer: &str) -> Option<String> {
    match input::parse_image_url(typed) {
        Ok(url) => {
            validator.length(&url, 1..=most, pointer);
            Some(url)
        }
        Err(why) => {
            validator.ensure(false, pointer, input_detail(&why));
            None
        }
    }
}

/// `currency` is the product's, if that is known.
fn checked_variants(
    state: &AppState,
    validator: &mut Validator,
    typed: Vec<models::NewVariant>,
    currency: Option<Currency>,
) -> Vec<Variant> {
    validator.ensure(typed.len() <= VARIANTS_MAX, "/variants", list_of(VARIANTS_MAX));
    let mut variants: Vec<Variant> = Vec::new();
    for (place, variant) in typed.into_iter().take(VARIANTS_MAX).enumerate() {
        let (name, pointer) = (input::trim_invisible(&variant.name).to_owned(), format!("/variants/{place}/name"));
        validator.line(&name, 1..=VARIANT_NAME_MAX, &pointer);
        let is_new = variants.iter().all(|other| other.name != name);
        validator.ensure(is_new, &pointer, text("field-variant-twice"));
        let pointer = format!("/variants/{place}/price");
        let price = variant.price.and_then(|price| validator.price(&price, &pointer, &state.payments));
        if let Some((price, currency)) = price.zip(currency) {
            let detail = text("field-same-currency").with("currency", currency.to_string());
            validator.ensure(price.currency == currency, &format!("{pointer}/currency"), detail);
        }
        let pointer = format!("/variants/{place}/image_url");
        let image_url = variant.image_url.and_then(|url| checked_url(validator, &url, VARIANT_IMAGE_URL_MAX, &pointer));
        let sku = checked_sku(validator, variant.sku, &format!("/variants/{place}/sku"));
        variants.push(Variant { name, price, image_url, sku });
    }
    variants
}

fn validate_tags(validator: &mut Validator, tags: &[String]) {
    validator.ensure(tags.len() <= TAGS_MAX, "/tags", list_of(TAGS_MAX));
    for (place, tag) in tags.iter().enumerate() {
        let is_valid = is_tag(tag) && !tag.contains(input::is_control) && !is_blank(tag);
        validator.ensure(is_valid, &format!("/tags/{place}"), text("field-tag"));
    }
}

/// The ids of pictures. Invalid ones are recorded as an error.
fn checked_pictures(validator: &mut Validator, ids: &[String]) -> Vec<PictureId> {
    let pictures: Vec<PictureId> = ids.iter().filter_map(|id| id.parse().ok()).collect();
    let are_valid = ids.len() <= PICTURES_MAX
        && pictures.len() == ids.len()
        && pictures.iter().enumerate().all(|(place, id)| !pictures[..place].contains(id));
    validator.ensure(are_valid, "/pictures", text("field-pictures").with("most", PICTURES_MAX));
    pictures
}

fn parse_id(id: &str) -> Result<ProductId, Problem> {
    id.parse().map_err(|_| Problem::not_found("product"))
}

fn checked_safety_information(validator: &mut Validator, typed: Option<String>) -> Option<String> {
    let trimmed = input::trim_invisible(typed.as_deref()?);
    validator.length(trimmed, 0..=SAFETY_INFORMATION_MAX, "/safety_information");
    Some(trimmed.to_owned())
}

pub(super) fn product_shape(product: &Product) -> models::Product {
    let variant = |variant: &Variant| {
        models::Variant::builder()
            .name(variant.name.clone())
            .maybe_sku(variant.sku.clone())
            .maybe_price(variant.price.map(format::money))
            .maybe_image_url(variant.image_url.clone())
            .build()
    };
    let delivery = product.delivery();
    models::Product::builder()
        .id(product.id.to_string())
        .creator_id(product.creator_id.to_string())
        .name(product.name.clone())
        .maybe_sku(product.sku.clone())
        .description(product.description.clone())
        .maybe_image_url(product.image_url.clone())
        .maybe_picture_url(super::picture_urls::of_product(product))
        .price(format::money(product.price))
        .tags(product.tags.clone())
        .retired(product.retired)
        .created_at(format::time(product.created_at))
        .pictures(product.pictures().iter().map(ToString::to_string).collect())
        .maybe_safety_information(product.safety_information.clone())
        .draft(product.is_draft())
        .unlisted(product.is_unlisted())
        .variants(product.variants().iter().map(variant).collect())
        .more_image_urls(product.more_image_urls().to_vec())
        .tax_class(super::drops::tax_class::shape(product.tax_class))
        .no_shipping(delivery.no_shipping.is_some())
        .download(delivery.no_shipping == Some(Unshipped::Download))
        .maybe_postage(delivery.postage.map(format::money))
        // A product is cached until it is edited, so it can have neither the counts nor the id of its current drop.
        .drops_path(format!("/v1/drops?product_id={}", product.id))
        .build()
}
