//! What the creators whom an account follows are selling. Read from the state, without the search index.

use std::collections::HashMap;

use axum::extract::State;
use http::HeaderMap;
use livedrop_domain::people::follows;
use livedrop_domain::selling::drops::{self, Drop, Stage, Status};
use livedrop_domain::{AccountId, FatalError, View};
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::search::{FollowedProducts, FoundProduct, FoundStatus};
use livedrop_workers::search::representative;

use super::join::load_details;
use crate::rest::middleware::identity::Caller;
use crate::rest::problem::Problem;
use crate::rest::response::ApiResponse;
use crate::rest::{AppState, consistency};

/// Applying waits for the read, so it looks at no more creators than this.
const CREATORS_MAX: usize = 200;
/// The newest drops of each creator and stage that are looked at.
const DROPS_PER_CREATOR: usize = 4;
/// Of live products, and of upcoming ones.
const PRODUCTS_PER_STAGE: usize = 8;

/// List live and upcoming products of the creators that the caller follows.
pub async fn followed(
    State(state): State<AppState>,
    caller: Caller,
    headers: HeaderMap,
) -> Result<ApiResponse<FollowedProducts>, Problem> {
    let get = |view: &dyn View| {
        let followed = follows::following(view, caller.account_id(), None, CREATORS_MAX)?;
        let creators: Vec<AccountId> = followed.into_iter().map(|(creator, _)| creator).collect();
        Ok([in_stage(view, &creators, Stage::Live)?, in_stage(view, &creators, Stage::Upcoming)?].concat())
    };
    let read = consistency::read(&state, &headers, None, Consistency::Local, get).await?;
    Ok(ApiResponse::ok(&FollowedProducts::new(read.value)).at(read.index))
}

fn in_stage(view: &dyn View, creators: &[AccountId], stage: Stage) -> Result<Vec<FoundProduct>, FatalError> {
    let mut open = Vec::new();
    for creator in creators {
        let fetch = |before, count| drops::list_of_creator(view, *creator, Some(stage), before, count);
        open.extend(drops::newest_listed(DROPS_PER_CREATOR, fetch)?);
    }
    open.retain(|drop| matches!(drop.status(), Status::Live | Status::Upcoming));
    open.sort_by_key(|drop| (drop.starts_at, drop.id));
    let status = if stage == Stage::Live { FoundStatus::Live } else { FoundStatus::Upcoming };
    if stage == Stage::Live {
        open.reverse();
    }
    // Creators take turns, so that one with many drops leaves room for the others.
    let mut turns: HashMap<AccountId, usize> = HashMap::new();
    let with_turn = |drop: Drop| (*turns.entry(drop.creator_id).and_modify(|turn| *turn += 1).or_default(), drop);
    let mut open: Vec<(usize, Drop)> = open.into_iter().map(with_turn).collect();
    open.sort_by_key(|(turn, _)| *turn);
    let mut products = Vec::new();
    // Twice as many, because some are hidden or are not the drop that their product shows.
    for (_, drop) in open.iter().take(2 * PRODUCTS_PER_STAGE) {
        let product = load_details(view, representative(drop), true)?.map(|details| details.shape(None));
        let is_shown = |product: &FoundProduct| {
            product.drop.as_ref().is_some_and(|shown| shown.status == status && shown.id == drop.id.to_string())
        };
        products.extend(product.filter(is_shown));
    }
    products.truncate(PRODUCTS_PER_STAGE);
    Ok(products)
}
