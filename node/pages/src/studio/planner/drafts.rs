//! The products behind the rows that a table gets from photos.
//!
//! Each is created as a provisional draft when its photo arrives, and only changed when the drop is published. So its photo
//! outlives a closed tab, which an unused picture does only for a day, and no repeated form can create a product twice. The
//! seller sees none of them on her shelf, and those of an abandoned plan are deleted.

use std::collections::BTreeMap;

use axum::Json;
use axum::response::{IntoResponse, Response};
use http::StatusCode;
use livedrop_proto::rest::Money;
use livedrop_proto::rest::items::ITEMS_MAX;
use livedrop_proto::rest::models::{ChangeProduct, NewProduct, NewVariant, Product};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::product_batches::{BatchItem, FailedItem, ProductBatch};
use livedrop_translations::t;
use serde_json::json;

use super::check::Checker;
use super::descriptions;
use super::items::{Cell, Origin};
use super::stock::Stock;
use crate::forms::form::UploadForm;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

const NAME_MAX: usize = 200;

/// Creates a draft and returns its id. `part` tells the drafts of one form apart.
pub async fn create(
    context: &RequestContext,
    name: &str,
    pictures: Vec<String>,
    currency: &str,
    part: &str,
) -> Result<String, PageError> {
    let name: String = name.chars().filter(|letter| !letter.is_control()).take(NAME_MAX).collect();
    let product = NewProduct::builder()
        .name(if name.trim().is_empty() { t("items-untitled") } else { name.trim() })
        .price(Money { amount: 0, currency: currency.to_owned() })
        .pictures(pictures)
        .draft(true)
        .provisional(true)
        .build();
    Ok(context.api().request(op::CreateProduct::new(product)).idempotent_part(part).send().await?.id)
}

/// Deletes a product if it is still a draft: another tab may have published it.
pub async fn discard(context: &RequestContext, id: &str) -> Result<(), PageError> {
    match load(context, id).await? {
        Some(_) => context.api().request(op::RetireProduct::new(id)).execute().await,
        None => Ok(()),
    }
}

async fn load(context: &RequestContext, id: &str) -> Result<Option<Product>, PageError> {
    let product = context.api().get_optional(op::ReadProduct::new(id)).await?;
    Ok(product.filter(|product| product.draft && !product.retired))
}

/// Returns the changes that were refused.
pub async fn change_all(
    context: &RequestContext,
    changes: Vec<(&str, ChangeProduct)>,
) -> Result<Vec<FailedItem>, PageError> {
    let items =
        changes.into_iter().map(|(id, change)| BatchItem::builder().id(id.to_owned()).change(change).build()).collect();
    let batch = ProductBatch::builder().items(items).build();
    Ok(context.api().request(op::ApplyProductBatch::new(batch)).send().await?.failed)
}

/// Gives the drafts the names, prices, variants and descriptions of their rows, in one request. Records what is refused.
/// Buyers see none of that if the drop is then refused.
pub async fn complete(context: &RequestContext, checker: &mut Checker<'_>, stock: &Stock) -> Result<(), PageError> {
    let rows = &checker.form.items;
    let items = stock.by_row();
    let mut firsts = BTreeMap::<&str, usize>::new();
    for (index, row) in rows.iter().enumerate() {
        firsts.entry(&row.product).or_insert(index);
    }
    let mut by_row = BTreeMap::<usize, ChangeProduct>::new();
    for (index, item) in items.into_iter().filter(|(index, _)| rows[*index].origin != Origin::Catalog) {
        let first = firsts[rows[index].product.as_str()];
        let change = by_row.entry(first).or_insert_with(|| {
            ChangeProduct::builder().name(rows[first].get(Cell::Name)).maybe_price(item.price.clone()).build()
        });
        let own_price = item.price.clone().filter(|price| Some(price) != change.price.as_ref());
        let variant =
            item.variant.as_deref().map(|name| NewVariant::builder().name(name).maybe_price(own_price).build());
        change.variants.get_or_insert_default().extend(variant);
    }
    for (first, row) in descriptions::edited(rows).filter(|(_, row)| row.origin != Origin::Catalog) {
        by_row.entry(first).or_default().description = row.new_description().map(str::to_owned);
    }
    if by_row.is_empty() {
        return Ok(());
    }
    let indices: Vec<usize> = by_row.keys().copied().collect();
    let changes = by_row.into_iter().map(|(index, change)| (rows[index].product.as_str(), change)).collect();
    match change_all(context, changes).await {
        Ok(failed) => {
            for FailedItem { index, detail, .. } in failed {
                checker.errors.add(&Cell::Name.field(indices.get(index).copied().unwrap_or_default()), detail);
            }
            Ok(())
        }
        Err(error) => checker.errors.add_refusal(error, |_| None),
    }
}

/// Serves `items.js`. Deletes the drafts in `discard`, after giving `into` the `pictures`; without any it creates one.
pub async fn serve(context: RequestContext, form: UploadForm) -> Result<Response, PageError> {
    context.require_creator()?;
    match carry_out(&context, &form).await {
        Ok(product) => Ok(Json(json!({"id": product})).into_response()),
        Err(error) => {
            let status = match &error {
                PageError::Refused(problem) => StatusCode::from_u16(problem.status).unwrap_or(StatusCode::BAD_GATEWAY),
                PageError::InvalidForm(_) => StatusCode::UNPROCESSABLE_ENTITY,
                _ => return Err(error),
            };
            Ok((status, Json(json!({"detail": error.message()}))).into_response())
        }
    }
}

async fn carry_out(context: &RequestContext, form: &UploadForm) -> Result<String, PageError> {
    let field = |name: &str| form.field(name).unwrap_or_default();
    let list =
        |name: &str| -> Vec<String> { field(name).split(',').filter(|id| !id.is_empty()).map(str::to_owned).collect() };
    if form.field("discard").is_none() {
        return create(context, field("name"), list("pictures"), field("currency"), "draft").await;
    }
    if let Some(id) = form.field("into") {
        let draft = load(context, id).await?.ok_or_else(PageError::not_found)?;
        let added: Vec<String> = list("pictures").into_iter().filter(|id| !draft.pictures.contains(id)).collect();
        let change = ChangeProduct::builder().pictures([draft.pictures, added].concat()).build();
        if let Some(failed) = change_all(context, vec![(id, change)]).await?.pop() {
            return Err(PageError::InvalidForm(failed.detail));
        }
    }
    for id in list("discard").iter().take(ITEMS_MAX) {
        discard(context, id).await?;
    }
    Ok(field("into").to_owned())
}
