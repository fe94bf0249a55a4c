//! Handles of creators.

use super::slug::candidates;
use super::table::{self, Holder, skeleton};
use super::{HANDLE_MAX, HANDLE_MIN, Handles, Rejection, Set, slugify};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::people::accounts;
use crate::{AccountId, ApplyError, FatalError};

/// Handles that buyers would take for the shop's operator.
const RESERVED: [&str; 14] = [
    "abuse",
    "admin",
    "administrator",
    "billing",
    "help",
    "live-drops",
    "moderator",
    "official",
    "operator",
    "payments",
    "security",
    "staff",
    "stripe",
    "support",
];

/// Whether a text is its own slug, and of the right length.
pub fn is_handle(text: &str) -> bool {
    (HANDLE_MIN..=HANDLE_MAX).contains(&text.chars().count()) && slugify(text) == text
}

fn is_free(tx: &Tx, handle: &str) -> Result<bool, FatalError> {
    let plain = skeleton(handle);
    Ok(!RESERVED.iter().any(|reserved| skeleton(reserved) == plain) && table::holder(tx, handle)? == Holder::Nobody)
}

/// Gives a creator without a handle one from its name.
pub(crate) fn assign_handle(tx: &mut Tx, id: AccountId) -> Result<(), FatalError> {
    let (None, Some(account)) = (table::handles(tx, id)?, accounts::get(tx, id)?) else { return Ok(()) };
    for current in candidates(&account.display_name, "shop", id.bytes(), HANDLE_MAX) {
        if is_handle(&current) && is_free(tx, &current)? {
            table::put_handles(tx, id, &Handles { current, former: Vec::new() });
            break;
        }
    }
    Ok(())
}

/// Changes a handle. Returning to a former one, or to another spelling of it, does not count as a change.
///
/// Rejects, in this order: `BadField`, `Taken`, `TooManyChanges`. `state_machine/restricted.rs` has checked the creator.
pub(super) fn set(tx: &mut Tx, command: Set) -> Result<Handles, ApplyError> {
    let Set { creator_id: id, handle, .. } = command;
    ensure(is_handle(&handle), Rejection::BadField)?;
    let before = table::handles(tx, id)?;
    if table::holder(tx, &handle)? != Holder::Creator(id) {
        ensure(is_free(tx, &handle)?, Rejection::Taken)?;
        ensure(before.as_ref().is_none_or(|before| before.changes_left() > 0), Rejection::TooManyChanges)?;
    }
    let plain = skeleton(&handle);
    let former = before.iter().flat_map(Handles::all).filter(|other| skeleton(other) != plain).cloned().collect();
    let handles = Handles { current: handle, former };
    table::put_handles(tx, id, &handles);
    Ok(handles)
}
