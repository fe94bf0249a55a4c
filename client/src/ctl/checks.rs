//! The checks of a drop, in words.

use livedrop_proto::rest::checks::DropChecks;

/// What the limit of a drop applies to.
pub fn describe(checks: DropChecks) -> String {
    let counted = if checks.card { "per account, mailbox and card" } else { "per account and mailbox" };
    let since = if checks.partial { ", since an upgrade during the sale" } else { "" };
    format!("limit {counted}{since}")
}
