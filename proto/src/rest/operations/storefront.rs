//! The lists of drops that buyers browse.

use crate::rest::list::Page;
use crate::rest::{List, storefront};

operations! {
    /// List the drops that are on sale, and those that open next.
    ///
    /// This is what the home page shows, or with `creator_id` a creator's page. It has one page. Without `creator_id`,
    /// each list begins with up to four drops that many wait for, as followers or entrants.
    ReadStorefront {
        GET "/v1/storefront",
        tag: "drops",
        query: storefront::StorefrontQuery,
        response: storefront::Storefront,
        200: "The two lists.",
    }

    /// List the drops of followed creators that are on sale, and those that open next.
    ///
    /// At most 8 of each, also restricted ones.
    ReadFollowedStorefront {
        GET "/v1/me/storefront",
        tag: "creators",
        response: storefront::Storefront,
        200: "The two lists.",
    }

    /// List a creator's drops that are sold out or have ended, newest first.
    ///
    /// Drops that were cancelled, were restricted or have sold nothing are left out.
    ListArchive(id: "`usr_…`") {
        GET "/v1/creators/{id}/archive",
        tag: "creators",
        query: Page,
        response: List<storefront::ListedDrop>,
        200: "A page.",
    }
}
