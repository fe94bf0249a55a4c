//! Many products in one request. Their commands are proposed together, so they share log entries.

use axum::extract::State;
use futures_util::{StreamExt, stream};
use http::HeaderMap;
use livedrop_consensus::backend::read_state;
use livedrop_domain::catalogue::products;
use livedrop_domain::catalogue::shelf::{Adjust, Good};
use livedrop_domain::{AccountId, ProductId};
use livedrop_proto::rest::product_batches::{BATCH_MAX, BatchItem, FailedItem, ProductBatch, ProductBatchResult};
use livedrop_translations::text;

use super::products::{checked_create, checked_edit};
use super::shelf::checked_change;
use crate::body::Json;
use crate::context::Context;
use crate::middleware::idempotency::OptionalIdempotencyKey;
use crate::middleware::identity::Seller;
use crate::problem::{Problem, list_of, requested_language};
use crate::response::ApiResponse;
use crate::{AppState, error_codes, ids};

/// Commands in flight. Purchases share their log entries, and must not wait behind a whole batch.
const CONCURRENCY: usize = 50;

/// Create and change many products.
pub async fn apply(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    idempotency: OptionalIdempotencyKey,
    context: Context,
    headers: HeaderMap,
    Json(ProductBatch { items, .. }): Json<ProductBatch>,
) -> Result<ApiResponse<ProductBatchResult>, Problem> {
    if items.len() > BATCH_MAX {
        return Err(Problem::field("/items", list_of(BATCH_MAX)));
    }
    state.backend.linearizable().await?;
    // Lists are ordered by id, and should have the order of the file.
    let mut new_ids: Vec<ProductId> = items.iter().map(|_| ids::product(state.now())).collect();
    new_ids.sort_unstable();
    let creates: Vec<bool> = items.iter().map(|item| item.create.is_some()).collect();
    let counts: Vec<bool> = items.iter().map(|item| item.shelf.is_some()).collect();
    let mut commands = Vec::with_capacity(items.len());
    for (index, (item, new_id)) in items.into_iter().zip(new_ids).enumerate() {
        commands.push(apply_item(&state, &context, creator_id, idempotency.part(index), new_id, item));
    }
    let outcomes: Vec<Result<u64, Problem>> = stream::iter(commands).buffered(CONCURRENCY).collect().await;

    let (mut result, mut applied) = (ProductBatchResult::default(), state.backend.applied());
    let has_changed = outcomes.iter().any(Result::is_ok);
    for (index, (outcome, is_new)) in outcomes.into_iter().zip(creates).enumerate() {
        match outcome {
            Ok(at) => {
                applied = applied.max(at);
                result.created += u64::from(is_new);
                result.changed += u64::from(!is_new && !counts[index]);
                result.counted += u64::from(counts[index]);
            }
            Err(problem) if is_about_item(&problem) => {
                let detail = requested_language(&headers).within(|| match problem.summary() {
                    fields if fields.is_empty() => problem.detail().to_string(),
                    fields => fields,
                });
                result.failed.push(FailedItem::builder().index(index).detail(detail).build());
            }
            Err(problem) => return Err(if has_changed { problem.after_change() } else { problem }),
        }
    }
    Ok(ApiResponse::ok(&result).at(applied))
}

fn is_about_item(problem: &Problem) -> bool {
    matches!(problem.code().status, 404 | 409 | 412)
        || [&error_codes::INVALID_REQUEST, &error_codes::SELLER_NOT_APPROVED].contains(&problem.code())
}

/// Returns the log index.
async fn apply_item(
    state: &AppState,
    context: &Context,
    creator_id: AccountId,
    idempotency: OptionalIdempotencyKey,
    new_id: ProductId,
    item: BatchItem,
) -> Result<u64, Problem> {
    let known = match item.id.and_then(|id| id.parse().ok()) {
        Some(id) => read_state(&*state.backend, |view| products::get(view, id))?.value,
        None => None,
    };
    let own = known.filter(|product| product.creator_id == creator_id);
    match (item.create, item.change, item.shelf) {
        (Some(_), None, None) if own.as_ref().is_some_and(|product| product.retired) => {
            Err(Problem::field("/id", text("field-batch-retired")))
        }
        (Some(product), None, None) => {
            let command = checked_create(state, creator_id, new_id, product)?;
            Ok(idempotency.propose(state, context, creator_id, command).await?.1.index)
        }
        (None, Some(change), None) => {
            let product = own.ok_or_else(|| Problem::not_found("product"))?;
            let command = checked_edit(state, creator_id, (product.id, product.version), change)?;
            Ok(state.propose(&context.request_id, command).await?.1)
        }
        (None, None, Some(body)) => {
            let product = own.ok_or_else(|| Problem::not_found("product"))?;
            let change = checked_change(&body)?;
            let good = Good { product_id: product.id, variant: body.variant.unwrap_or_default() };
            Ok(idempotency.propose(state, context, creator_id, Adjust { creator_id, good, change }).await?.1.index)
        }
        _ => Err(Problem::field("/create", text("field-batch-either"))),
    }
}
