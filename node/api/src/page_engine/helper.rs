//! Finds whose helper's link a browser has.

use livedrop_consensus::backend::{Versioned, read_state};
use livedrop_domain::people::accounts::{self, Role};
use livedrop_pages_interface::engine::Helper;
use livedrop_translations::text;

use crate::AppState;
use crate::middleware::identity::{ensure_not_revoked, identify};
use crate::problem::Problem;

pub async fn read(state: &AppState, token: &str) -> Result<Versioned<Helper>, Problem> {
    let refused = || Problem::unauthenticated(text("detail-bad-key"));
    let identity = identify(state, token).await?;
    let is_link = identity.is_helper() && identity.role == Role::Creator;
    let key_id = if is_link { identity.api_key_id() } else { None };
    let key_id = key_id.ok_or_else(refused)?;
    ensure_not_revoked(state, &identity).await?;

    let read = read_state(&*state.backend, |view| accounts::api_key(view, identity.account_id, key_id))?;
    let (key, seller) = read.value.ok_or_else(refused)?;
    Ok(Versioned { value: Helper { name: key.name, seller_name: seller.display_name }, index: read.index })
}
