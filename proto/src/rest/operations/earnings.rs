//! Earnings and payouts.

use super::Raw;
use crate::rest::list::Page;
use crate::rest::{List, earnings};

operations! {
    /// Read the caller's earnings of a month, and what the operator owes.
    ReadOwnEarnings {
        GET "/v1/me/earnings",
        query: earnings::OfMonth,
        response: earnings::Earnings,
    }

    /// Download the caller's earnings of a month as CSV.
    ExportOwnEarnings {
        GET "/v1/me/earnings.csv",
        query: earnings::OfMonth,
        response: Raw,
    }

    /// List the payouts to the caller, newest first.
    ListOwnPayouts {
        GET "/v1/me/payouts",
        query: Page,
        response: List<earnings::Payout>,
    }

    /// List the earnings of all creators in a quarter.
    ListEarnings {
        GET "/v1/admin/earnings",
        query: Page,
        extra_query: earnings::OfQuarter,
        response: List<earnings::Earnings>,
    }

    /// Download the earnings of all creators in a quarter as CSV.
    ExportEarnings {
        GET "/v1/admin/earnings.csv",
        query: earnings::OfQuarter,
        response: Raw,
    }

    /// Read a creator's earnings of a month, and what the operator owes.
    ReadCreatorEarnings(id) {
        GET "/v1/admin/creators/{id}/earnings",
        query: earnings::OfMonth,
        response: earnings::Earnings,
    }

    /// Download a creator's earnings of a month as CSV.
    ExportCreatorEarnings(id) {
        GET "/v1/admin/creators/{id}/earnings.csv",
        query: earnings::OfMonth,
        response: Raw,
    }

    /// List the payouts to a creator, newest first.
    ListCreatorPayouts(id) {
        GET "/v1/admin/creators/{id}/payouts",
        query: Page,
        response: List<earnings::Payout>,
    }

    /// Record a payout to a creator.
    RecordPayout(id) {
        POST "/v1/admin/creators/{id}/payouts",
        body: earnings::NewPayout,
        response: earnings::Payout,
    }

    /// Void a payout that was recorded by mistake.
    VoidPayout(id, number) {
        POST "/v1/admin/creators/{id}/payouts/{number}/void",
        response: earnings::Payout,
    }
}
