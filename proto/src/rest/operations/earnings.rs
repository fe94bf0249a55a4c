//! Earnings, the journal and payouts.

use super::Raw;
use crate::rest::list::Page;
use crate::rest::{List, earnings, journal};

operations! {
    /// Read the caller's earnings of a period, and what the operator owes.
    ///
    /// With `Accept: text/csv`, the response is the same as for `GET /v1/me/earnings.csv`.
    ReadOwnEarnings {
        GET "/v1/me/earnings",
        tag: "earnings",
        query: earnings::OfMonth,
        response: earnings::Earnings,
        200: "The earnings.",
    }

    /// Download the caller's earnings of a period as CSV.
    ExportOwnEarnings {
        GET "/v1/me/earnings.csv",
        tag: "earnings",
        query: earnings::OfMonth,
        response: Raw as "text/csv",
        200: "A header row, and a row for each entry of `totals`, with decimal amounts.",
    }

    /// List the caller's journal of a period, oldest first.
    ///
    /// Earnings and taxes are sums of these entries. Linearizable, unless `consistency` is `local`.
    ListOwnJournal {
        GET "/v1/me/journal",
        tag: "earnings",
        query: earnings::ListJournal,
        response: List<journal::JournalEntry>,
        200: "A page.",
    }

    /// Download the caller's journal of a period as CSV.
    ///
    /// An entry has a row for each of its `taxes`. Its `fee`, `earnings` and `paid_directly` are in the first, so that every
    /// column adds up.
    ExportOwnJournal {
        GET "/v1/me/journal.csv",
        tag: "earnings",
        query: earnings::OfMonth,
        response: Raw as "text/csv",
        200: "A header row and the entries, oldest first, with decimal amounts.",
    }

    /// Download the caller's tax of a period by place and rate as CSV.
    ExportOwnTaxes {
        GET "/v1/me/taxes.csv",
        tag: "earnings",
        query: earnings::OfMonth,
        response: Raw as "text/csv",
        200: "A header row, and a row for each rate in `taxes` of the earnings, with decimal amounts.",
    }

    /// List the payouts to the caller, newest first.
    ///
    /// Linearizable, unless `consistency` is `local`.
    ListOwnPayouts {
        GET "/v1/me/payouts",
        tag: "earnings",
        query: Page,
        response: List<earnings::Payout>,
        200: "A page.",
    }

    /// List the earnings of all creators in a quarter.
    ///
    /// One entry for each account that has ever had a drop, oldest account first. Linearizable, unless `consistency` is
    /// `local`. With `Accept: text/csv`, the response is the same as for `GET /v1/admin/earnings.csv`.
    ListEarnings {
        GET "/v1/admin/earnings",
        tag: "operations",
        query: earnings::ListEarnings,
        response: List<earnings::Earnings>,
        200: "A page.",
    }

    /// Download the earnings of all creators in a quarter as CSV.
    ExportEarnings {
        GET "/v1/admin/earnings.csv",
        tag: "operations",
        query: earnings::OfQuarter,
        response: Raw as "text/csv",
        200: "A header row, and a row for each entry of each creator's `totals`, with decimal amounts.",
    }

    /// Read a creator's earnings of a period, and what the operator owes.
    ///
    /// Also for closed accounts and former creators. With `Accept: text/csv`, the response is CSV.
    ReadCreatorEarnings(id: "`usr_…`") {
        GET "/v1/admin/creators/{id}/earnings",
        tag: "operations",
        query: earnings::OfMonth,
        response: earnings::Earnings,
        200: "The earnings.",
    }

    /// Download a creator's earnings of a period as CSV.
    ExportCreatorEarnings(id: "`usr_…`") {
        GET "/v1/admin/creators/{id}/earnings.csv",
        tag: "operations",
        query: earnings::OfMonth,
        response: Raw as "text/csv",
        200: "A header row, and a row for each entry of `totals`, with decimal amounts.",
    }

    /// List a creator's journal of a period, oldest first.
    ///
    /// Earnings and taxes are sums of these entries. Linearizable, unless `consistency` is `local`.
    ListCreatorJournal(id: "`usr_…`") {
        GET "/v1/admin/creators/{id}/journal",
        tag: "operations",
        query: earnings::ListJournal,
        response: List<journal::JournalEntry>,
        200: "A page.",
    }

    /// Download a creator's journal of a period as CSV.
    ///
    /// An entry has a row for each of its `taxes`. Its `fee`, `earnings` and `paid_directly` are in the first, so that every
    /// column adds up.
    ExportCreatorJournal(id: "`usr_…`") {
        GET "/v1/admin/creators/{id}/journal.csv",
        tag: "operations",
        query: earnings::OfMonth,
        response: Raw as "text/csv",
        200: "A header row and the entries, oldest first, with decimal amounts.",
    }

    /// Download a creator's tax of a period by place and rate as CSV.
    ExportCreatorTaxes(id: "`usr_…`") {
        GET "/v1/admin/creators/{id}/taxes.csv",
        tag: "operations",
        query: earnings::OfMonth,
        response: Raw as "text/csv",
        200: "A header row, and a row for each rate in `taxes` of the earnings, with decimal amounts.",
    }

    /// List the payouts to a creator, newest first.
    ///
    /// Linearizable, unless `consistency` is `local`.
    ListCreatorPayouts(id: "`usr_…`") {
        GET "/v1/admin/creators/{id}/payouts",
        tag: "operations",
        query: Page,
        response: List<earnings::Payout>,
        200: "A page.",
    }

    /// Record a payout to a creator.
    ///
    /// This moves no money: it records a transfer that the operator has made, and reduces what is owed. Of two operators who
    /// record a payout for the same balance, only the first succeeds.
    RecordPayout(id: "`usr_…`") {
        POST "/v1/admin/creators/{id}/payouts",
        tag: "operations",
        body: earnings::NewPayout,
        response: earnings::Payout,
        201: "The payout.",
    }

    /// Void a payout that was recorded by mistake.
    ///
    /// It stays listed, and its amount is owed again. Voiding it again changes nothing.
    VoidPayout(id: "`usr_…`", number: "The `number` of the payout.") {
        POST "/v1/admin/creators/{id}/payouts/{number}/void",
        repeat: Safe,
        tag: "operations",
        response: earnings::Payout,
        200: "The payout.",
    }
}
