//! What the creators whom an account follows are selling. Read from the state, without the search index.

use axum::extract::State;
use http::HeaderMap;
use livedrop_consensus::backend::read_state;
use livedrop_domain::selling::drops::representative;
use livedrop_domain::selling::drops::{self, Drop, Status};
use livedrop_domain::{FatalError, View};
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::search::{FollowedProducts, FoundProduct, FoundStatus};

use super::join::load_details;
use crate::middleware::identity::Caller;
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::{AppState, consistency};

/// Of live products, and of upcoming ones.
const PRODUCTS_PER_STAGE: usize = 8;

/// List live and upcoming products of the creators that the caller follows.
pub async fn followed(
    State(state): State<AppState>,
    caller: Caller,
    headers: HeaderMap,
) -> Result<ApiResponse<FollowedProducts>, Problem> {
    consistency::read(&state, &headers, None, Consistency::Local, |_| Ok(())).await?;
    let ids = state.drop_caches().highlights.followed(&*state.backend, caller.account_id()).await?;

    let read = read_state(&*state.backend, |view| {
        let mut open = Vec::new();
        for id in ids.iter() {
            open.extend(drops::get(view, *id)?);
        }
        Ok([with_status(view, &open, Status::Live)?, with_status(view, &open, Status::Upcoming)?].concat())
    })?;
    Ok(ApiResponse::ok(&FollowedProducts::new(read.value)).at(read.index))
}

/// `open` is in the order in which creators take turns.
fn with_status(view: &dyn View, open: &[Drop], wanted: Status) -> Result<Vec<FoundProduct>, FatalError> {
    let status = if wanted == Status::Live { FoundStatus::Live } else { FoundStatus::Upcoming };
    let mut products = Vec::new();
    // Twice as many, because some are hidden or are not the drop that their product shows.
    for drop in open.iter().filter(|drop| drop.status() == wanted).take(2 * PRODUCTS_PER_STAGE) {
        let product = load_details(view, representative(drop), true)?.map(|details| details.shape(None));
        let is_shown = |product: &FoundProduct| {
            product.drop.as_ref().is_some_and(|shown| shown.status == status && shown.id == drop.id.to_string())
        };
        products.extend(product.filter(is_shown));
    }
    products.truncate(PRODUCTS_PER_STAGE);
    Ok(products)
}
