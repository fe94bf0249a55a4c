//! Orders by their short reference.

use axum::extract::State;
use http::HeaderMap;
use livedrop_domain::books::payments;
use livedrop_domain::selling::{orders, sales};
use livedrop_domain::{FatalError, OrderId, View};
use livedrop_proto::rest::order_reference::parse_reference;
use livedrop_proto::rest::sales::ByReference;
use livedrop_proto::rest::{Consistency, List, models};
use livedrop_serializers::order_json::order_with_buyer;
use livedrop_translations::text;

use crate::body::Params;
use crate::handlers::sales::SAME_REFERENCE_MAX;
use crate::middleware::identity::Operator;
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::{AppState, consistency};

/// How many of the oldest payments in progress are searched. Those that are stuck are among them.
const OPEN_PAYMENTS_MAX: usize = 1_000;

/// Find the orders with a reference.
pub async fn find(
    State(state): State<AppState>,
    _: Operator,
    Params(query): Params<ByReference>,
    headers: HeaderMap,
) -> Result<ApiResponse<List<models::Order>>, Problem> {
    let bits = parse_reference(&query.reference).ok_or_else(|| Problem::field("reference", text("field-reference")))?;
    let read = |view: &dyn View| {
        let mut items = Vec::new();
        for id in orders_with(view, bits)? {
            let payment = payments::get(view, id)?;
            if let Some(order) = orders::get(view, id)? {
                items.push(order_with_buyer(view, &order, payment.as_ref(), None)?);
            }
        }
        Ok(items)
    };
    let read = consistency::read(&state, &headers, None, Consistency::Linearizable, read).await?;
    Ok(ApiResponse::ok(&List { items: read.value, has_more: false, next_cursor: None }).declared_as().at(read.index))
}

/// The sales with a reference, or else the orders with it whose payment is open.
pub fn orders_with(view: &dyn View, reference: u64) -> Result<Vec<OrderId>, FatalError> {
    let mut ids: Vec<_> = sales::by_reference(view, reference, SAME_REFERENCE_MAX)?.iter().map(|(id, _)| *id).collect();
    if ids.is_empty() {
        let open = payments::open(view, None, OPEN_PAYMENTS_MAX)?.into_iter().map(|payment| payment.order_id);
        ids.extend(open.filter(|id| id.bytes().ends_with(&reference.to_be_bytes()[3..])));
    }
    Ok(ids)
}
