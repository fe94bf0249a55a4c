//! Drops that only those find who have their link.
//!
//! The id of such a drop is all that protects it, so nothing that others can read may contain that id.

use super::{Drop, DropOptions, Rejection, Schedule, table};
use crate::foundation::error::ensure;
use crate::{AccountId, ApplyError, DropId, FatalError, View};

impl Drop {
    /// Whether it is left out of all lists, searches and news for the public or for followers.
    pub fn is_unlisted(&self) -> bool {
        self.options.unlisted == Some(true)
    }
}

impl Schedule {
    /// Whether one unknown buyer can have all its units at once, as in a [`PaidSale`](super::PaidSale).
    pub fn can_record_sale(&self) -> bool {
        let options = &self.options;
        let has_limit = self.per_customer_limit > 0
            || options.item_terms.iter().flatten().any(|terms| terms.product_limit.is_some());
        let ships =
            self.terms.as_ref().and_then(|terms| terms.ships_to.as_ref()).is_some_and(|rates| !rates.is_empty());
        let opens_at_once = self.starts_at.is_none() && self.draw.is_none() && options.waiting_room != Some(true);

        options.unlisted == Some(true)
            && options.timed_edition != Some(true)
            && options.pickup.is_none()
            && self.main_drop_id.is_none()
            && opens_at_once
            && !has_limit
            && !ships
    }
}

/// Whether there is an unlisted drop with this id.
pub fn is_unlisted(view: &dyn View, id: DropId) -> Result<bool, FatalError> {
    Ok(table::get(view, id)?.is_some_and(|drop| drop.is_unlisted()))
}

/// Makes a new drop unlisted exactly if the drop is that it belongs to, as early access or as a further run. Each of them
/// names the other in public. Rejects: `mismatch`, if the command says otherwise.
pub(super) fn inherit(
    view: &dyn View,
    options: &mut DropOptions,
    creator: AccountId,
    original_id: DropId,
    mismatch: Rejection,
) -> Result<(), ApplyError> {
    let original = table::get(view, original_id)?.filter(|original| original.creator_id == creator);
    let Some(original) = original else { return Ok(()) };

    ensure(options.unlisted.is_none_or(|is_unlisted| is_unlisted == original.is_unlisted()), mismatch)?;
    options.unlisted = original.options.unlisted;
    Ok(())
}
