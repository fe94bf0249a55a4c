//! Free requests up to state version 5, in which joining a waitlist counts as free if any item of the drop is.
//!
//! Released logs are replayed with this rule, so it never changes.

use super::names_free_item;
use crate::selling::orders::{Request, RequestKind, access};

pub(super) fn is_free(request: &Request) -> bool {
    match request.kind {
        RequestKind::Order | RequestKind::Line { .. } | RequestKind::Offer { .. } => names_free_item(request),
        RequestKind::Waitlist => access::has_free_item(request.drop),
        RequestKind::Entry { .. } => request.drop.has_room() || access::has_free_item(request.drop),
    }
}
