//! Preparing drops.

use crate::rest::{List, models, planning};

operations! {
    /// List or search the caller's products, drafts included.
    ListOwnProducts {
        GET "/v1/me/products",
        query: planning::ListOwnProducts,
        response: List<models::Product>,
    }

    /// Read the terms that the caller's new drops start from.
    ReadDropDefaults {
        GET "/v1/me/drop_defaults",
        response: planning::DropDefaults,
    }

    /// Set the terms that the caller's new drops start from.
    SetDropDefaults {
        PUT "/v1/me/drop_defaults",
        body: planning::NewDropDefaults,
        response: planning::DropDefaults,
    }

    /// Schedule a new drop with the product, stock and terms of an existing one.
    DuplicateDrop(id) {
        POST "/v1/drops/{id}/duplicate",
        body: planning::DuplicateDrop,
        response: models::Drop,
    }
}
