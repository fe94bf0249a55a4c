//! What a node remembers about single drops between requests.
//!
//! The caches share no entries, because each fact becomes outdated at another time. A purchase, for example, outdates the
//! response of its drop, but must not make the next purchase or read decode 500 items again. None needs invalidation:
//! each checks an entry when it reads it, or keeps only what cannot change.

use super::handlers::draws::Places;
use super::handlers::drops::storefront::Highlights;
use super::handlers::drops::{ItemCache, ResponseCache};
use super::handlers::orders::FreeItems;
use super::sources::ShareRules;

#[derive(Default)]
pub(super) struct DropCaches {
    /// The rendered drop is valid until the node applies the next log entry.
    pub responses: ResponseCache,
    /// The names, prices and pictures of its items are valid until the drop or the audit trail changes.
    pub items: ItemCache,
    /// Its rule for shares per source is valid for a second.
    pub share_rules: ShareRules,
    /// Its free items stay free once it has opened.
    pub free_items: FreeItems,
    /// The places of its entrants are final after the draw or the opening.
    pub places: Places,
    /// Its place on the home page is valid until its row or the number of those who wait for it changes.
    pub highlights: Highlights,
}
