//! A creator's own drops, followers and alerts.

use crate::rest::list::Page;
use crate::rest::{List, follows, models, studio};

operations! {
    /// List or search the caller's drops, newest first.
    ListOwnDrops {
        GET "/v1/me/drops",
        query: studio::OwnDrops,
        response: List<models::Drop>,
    }

    /// List the caller's followers, newest first.
    ListOwnFollowers {
        GET "/v1/me/followers",
        query: Page,
        response: List<follows::Followed>,
    }

    /// Read the number of the caller's followers by day.
    ReadFollowerHistory {
        GET "/v1/me/followers/history",
        query: studio::LastDays,
        response: studio::FollowerHistory,
    }

    /// Read which alerts about their own drops the caller gets.
    ReadSellerAlerts {
        GET "/v1/me/seller/alerts",
        response: studio::SellerAlerts,
    }

    /// Choose which alerts about their own drops the caller gets.
    SetSellerAlerts {
        PUT "/v1/me/seller/alerts",
        body: studio::SellerAlerts,
        response: studio::SellerAlerts,
    }
}
