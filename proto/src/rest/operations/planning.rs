//! Preparing drops.

use crate::rest::{List, drops, items, models, planning, series, shelf};

operations! {
    /// List or search the caller's products, drafts included.
    ///
    /// Newest first; with `q`, by the matching word and then newest first. With `q` or `place`, a page can be short or
    /// empty although `has_more` is true.
    ListOwnProducts {
        GET "/v1/me/products",
        tag: "products",
        query: planning::ListOwnProducts,
        response: List<models::Product>,
        200: "A page.",
    }

    /// Read where the units of some of the caller's products are.
    ///
    /// The read is linearizable. To page through all of them, use `GET /v1/me/products` with `units=true`.
    ListShelves {
        GET "/v1/me/shelves",
        tag: "products",
        query: shelf::ShelfQuery,
        response: shelf::Shelves,
        200: "Their counts.",
    }

    /// Record that units were sold elsewhere, came back, were made or were counted.
    ///
    /// It changes no sales and no earnings.
    ChangeShelf(id: "`prd_…`") {
        POST "/v1/products/{id}/shelf",
        tag: "products",
        body: shelf::ShelfChange,
        response: shelf::Shelf,
        200: "The product's counts.",
    }

    /// Read the terms that the caller's new drops start from.
    ReadDropDefaults {
        GET "/v1/me/drop_defaults",
        tag: "drops",
        response: planning::DropDefaults,
        200: "The defaults; empty if none were set.",
    }

    /// Set the terms that the caller's new drops start from.
    ///
    /// The studio fills them in, and `POST /v1/drops` applies them unless `use_defaults` is `false`. Existing drops do not change.
    SetDropDefaults {
        PUT "/v1/me/drop_defaults",
        tag: "drops",
        body: planning::NewDropDefaults,
        response: planning::DropDefaults,
        200: "The new defaults.",
    }

    /// Schedule a new drop with the product, stock and terms of an existing one.
    ///
    /// It has the product's current price; items with terms of their own keep theirs, and those taken down
    /// or retired are left out.
    /// Limits, shipping, tax, protection and who may buy are copied; dates only with `shift_dates`. Early
    /// access is not copied: its units go into the new drop, to which `main_drop_id` can link a new one.
    ///
    /// What is left of an original that is over moves to the new drop, as part of its stock. A one-off piece is left out
    /// unless it is on the shelf.
    DuplicateDrop(id: "`drp_…`, in any status.") {
        POST "/v1/drops/{id}/duplicate",
        tag: "drops",
        body: planning::DuplicateDrop,
        response: models::Drop,
        201: "The new drop. `Location` has its URL.",
    }

    /// Read the series of a drop, and where its items are on sale now.
    ///
    /// Drops that are taken down are left out. Early access has the series of its main drop.
    ReadSeries(id: "`drp_…`, any of its runs.") {
        GET "/v1/drops/{id}/series",
        tag: "drops",
        query: drops::ReadDrop,
        response: series::Series,
        200: "The series.",
    }

    /// Say what in a series is made fresh.
    ///
    /// It applies to this run, even if it is over, to the runs that are not over, and to new ones.
    ChangeSeries(id: "`drp_…`, any of its runs.") {
        PATCH "/v1/drops/{id}/series",
        tag: "drops",
        body: series::SeriesChange,
        response: series::Series,
        200: "The series.",
    }

    /// Add items to a drop, and change the prices and quantities of those that it has, until it ends.
    ///
    /// All of it is done, or nothing. New items and units are for sale at once if the drop is. Tax classes and postage
    /// can also be corrected after the end.
    AddDropItems(id: "`drp_…`") {
        POST "/v1/drops/{id}/items",
        tag: "drops",
        body: items::NewDropItems,
        response: models::Drop,
        200: "The drop with all its items.",
    }
}
