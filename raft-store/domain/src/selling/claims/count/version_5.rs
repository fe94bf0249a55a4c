//! Mailboxes up to state version 5, in which each address at a user's subdomain is a mailbox of its own.
//!
//! Released logs are replayed with this rule, so it never changes.

use super::Mailbox;
use crate::selling::claims::{mailbox, table};
use crate::selling::drops::Drop;
use crate::{FatalError, Feature, View};

pub(super) fn mailbox_of_email(view: &dyn View, drop: &Drop, email: &str) -> Result<Option<Mailbox>, FatalError> {
    if !Feature::Claims.is_active(view)? && table::of_drop(view, drop.id)?.is_none() {
        return Ok(None);
    }

    Mailbox::of_canonical(view, drop, &mailbox::canonical(email))
}
