//! A creator's customers and followers, and who may see a follower's email address.

use super::Raw;
use crate::rest::list::Page;
use crate::rest::{List, audience};

operations! {
    /// List the caller's customers, the newest first.
    ///
    /// They are ordered by their first order, so further orders move nobody between pages. An API key needs the scope
    /// `fulfil` for email addresses and the names of guests.
    ListCustomers {
        GET "/v1/me/customers",
        tag: "creators",
        query: Page,
        response: List<audience::Customer>,
        200: "A page.",
    }

    /// Download the caller's customers as CSV, the newest first.
    ///
    /// Amounts are decimal. A customer who has paid in several currencies has a row for each, and the numbers of orders
    /// in the first. An API key needs the scope `fulfil` for email addresses and the names of guests.
    ExportCustomers {
        GET "/v1/me/customers.csv",
        tag: "creators",
        response: Raw as "text/csv",
        200: "A header row, and a row for each customer and currency.",
    }

    /// List the caller's followers with the email addresses that they share, newest first.
    ///
    /// An API key needs the scope `fulfil` for email addresses.
    ListFollowerDetails {
        GET "/v1/me/followers/details",
        tag: "creators",
        query: Page,
        response: List<audience::Follower>,
        200: "A page.",
    }

    /// Download the caller's followers as CSV, newest first.
    ///
    /// It has the email addresses that followers share. An API key needs the scope `fulfil` for them.
    ExportFollowers {
        GET "/v1/me/followers.csv",
        tag: "creators",
        response: Raw as "text/csv",
        200: "A header row, and a row for each follower.",
    }

    /// Check whether an account follows the caller.
    ReadFollower(id: "`usr_…`") {
        GET "/v1/me/followers/{id}",
        tag: "creators",
        response: audience::Follower,
        200: "Yes: the follower.",
    }

    /// List the creators who may see the caller's email address, by id.
    ListEmailShares {
        GET "/v1/me/email_shares",
        tag: "creators",
        response: List<audience::EmailShare>,
        200: "All of them.",
    }

    /// Follow a creator, and let them see and use the caller's email address.
    ///
    /// Call this only when the person has agreed to it. The creator sees the address once it is confirmed, and until the
    /// caller takes this back or unfollows. Guests and existing followers can call it, too.
    ShareEmail(creator_id: "`usr_…`") {
        PUT "/v1/me/email_shares/{creator_id}",
        tag: "creators",
        response: (),
        204: "The caller follows the creator, and shares the address.",
    }

    /// Stop sharing the caller's email address with a creator.
    ///
    /// The caller keeps following. Orders still show the address to their seller.
    StopSharingEmail(creator_id: "`usr_…`") {
        DELETE "/v1/me/email_shares/{creator_id}",
        tag: "creators",
        response: (),
        204: "The caller does not share the address.",
    }
}
