//! Who sees the email address of a buyer.

use livedrop_domain::people::accounts::{self, Right, Role};
use livedrop_domain::selling::orders::{Order, Status};
use livedrop_domain::{FatalError, View};

use crate::auth::Identity;
use crate::middleware::rights;

/// Whether a caller may see the email addresses of buyers, in orders of a drop that it manages. Keys need the same
/// scope as for shipping addresses.
pub fn is_visible_to(caller: &Identity) -> bool {
    caller.role == Role::Creator && !caller.is_taken_down && rights::holds(caller, Right::Fulfil)
}

/// The email address of the buyer of a confirmed order, unless the account was closed or disowned.
pub fn of(view: &dyn View, order: &Order) -> Result<Option<String>, FatalError> {
    if order.status != Status::Confirmed {
        return Ok(None);
    }
    Ok(accounts::get(view, order.buyer_id)?.map(|buyer| buyer.email).filter(|email| !email.is_empty()))
}
