//! Who has webhook endpoints.

use axum::extract::FromRequestParts;
use http::request::Parts;
use livedrop_domain::people::accounts::Role;
use livedrop_domain::{AccountId, Feature};
use livedrop_translations::text;

use crate::middleware::identity::{Caller, bearer};
use crate::middleware::takedown;
use crate::problem::Problem;
use crate::{AppState, error_codes};

/// A creator, or an operator who has signed in. A node's operator token has no account that an endpoint could end with.
pub struct EndpointOwner(pub AccountId);

impl FromRequestParts<AppState> for EndpointOwner {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &AppState) -> Result<Self, Problem> {
        let refusal = || Problem::new(&error_codes::FORBIDDEN, text("detail-endpoint-owners"));
        if state.is_operator_token(bearer(&parts.headers)?) {
            return Err(refusal());
        }

        let Caller(identity) = Caller::from_request_parts(parts, state).await?;
        match identity.role {
            Role::Creator => takedown::ensure_allowed(&identity, parts)?,
            Role::Operator => state.require(Feature::OperatorWebhooks)?,
            Role::Buyer => return Err(refusal()),
        }
        Ok(EndpointOwner(identity.account_id))
    }
}
