//! Where the buyer of an order can write to its seller.

use livedrop_domain::people::seller_details;
use livedrop_domain::selling::drops::Drop;
use livedrop_domain::{FatalError, View};

/// The email address in the creator's current seller details. The one that a creator signs in with is private.
pub fn seller_email(view: &dyn View, drop: &Drop) -> Result<Option<String>, FatalError> {
    Ok(seller_details::get(view, drop.creator_id)?.map(|details| details.email))
}
