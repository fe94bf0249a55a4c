//! Where the buyer of an order can write to its seller.

use livedrop_domain::drops::Drop;
use livedrop_domain::orders::{Order, Status};
use livedrop_domain::{FatalError, View, accounts, seller_details};

/// The email address in the creator's current seller details. The one that a creator signs in with is private, except to
/// buyers whom they have asked to wait longer and have given no other.
pub fn seller_email(view: &dyn View, order: &Order, drop: &Drop) -> Result<Option<String>, FatalError> {
    if let Some(details) = seller_details::get(view, drop.creator_id)? {
        return Ok(Some(details.email));
    }
    let is_delayed = drop.terms.as_ref().is_some_and(|terms| terms.delay_reason.is_some());
    if !(is_delayed && order.status == Status::Confirmed && order.awaits_parcel()) {
        return Ok(None);
    }
    let creator = accounts::get(view, drop.creator_id)?.filter(|creator| creator.closed_at.is_none());
    Ok(creator.map(|creator| creator.email))
}
