//! A creator's own drops, followers and alerts.

use crate::rest::list::Page;
use crate::rest::{List, follows, models, reach, studio};

operations! {
    /// List or search the caller's drops, newest first.
    ///
    /// A search finds drops by the name and tags of their product. It does not cover retired products, and its pages may
    /// have fewer than `limit` entries although there is a next one.
    ListOwnDrops {
        GET "/v1/me/drops",
        tag: "drops",
        query: studio::OwnDrops,
        response: List<models::Drop>,
        200: "A page.",
    }

    /// List the caller's followers, newest first.
    ///
    /// While those from before an upgrade are being indexed, they are in no particular order.
    ListOwnFollowers {
        GET "/v1/me/followers",
        tag: "creators",
        query: Page,
        response: List<follows::Followed>,
        200: "A page.",
    }

    /// Read the number of the caller's followers by day.
    ReadFollowerHistory {
        GET "/v1/me/followers/history",
        tag: "creators",
        query: studio::LastDays,
        response: studio::FollowerHistory,
        200: "The history.",
    }

    /// Read how many followers the caller's emails about a drop reach.
    ReadReach {
        GET "/v1/me/followers/reach",
        tag: "creators",
        query: reach::ReachQuery,
        response: reach::Reach,
        200: "The forecast, and whom the latest email has missed.",
    }

    /// Read which notifications about their own drops the caller gets.
    ReadSellerAlerts {
        GET "/v1/me/seller/alerts",
        tag: "notifications",
        response: studio::SellerAlerts,
        200: "The enabled notifications; by default, all.",
    }

    /// Choose which notifications about their own drops the caller gets.
    ///
    /// What is not listed is switched off. `PUT /v1/me/channels` does not change these.
    SetSellerAlerts {
        PUT "/v1/me/seller/alerts",
        tag: "notifications",
        body: studio::SellerAlerts,
        response: studio::SellerAlerts,
        200: "The enabled notifications.",
    }
}
