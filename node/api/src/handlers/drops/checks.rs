//! Protected drops, and the checks that a drop runs.

use livedrop_domain::selling::claims;
use livedrop_domain::selling::drops::Drop;
use livedrop_domain::{FatalError, View};
use livedrop_proto::rest::checks::DropChecks;
use livedrop_translations::text;

use crate::problem::Problem;

/// The checks of a drop. Reads nothing unless it has a limit and needs a confirmed email address.
pub fn load(view: &dyn View, drop: &Drop) -> Result<Option<DropChecks>, FatalError> {
    let checks = claims::checks(view, drop)?;
    Ok(checks.map(|checks| {
        DropChecks::builder().mailbox(checks.mailbox).card(checks.card).partial(checks.is_partial).build()
    }))
}

/// Rejects a request to protect a drop that will have no limit.
pub fn ensure_limit(protected: Option<bool>, limit: u32) -> Result<(), Problem> {
    match protected == Some(true) && limit == 0 {
        true => Err(Problem::field("/per_customer_limit", text("planner-error-no-limit"))),
        false => Ok(()),
    }
}
