//! The checks of a drop, in words.

use livedrop_proto::rest::checks::DropChecks;

/// What the limit of a drop applies to.
pub fn describe(checks: DropChecks) -> String {
    let counted = match (checks.mailbox, checks.card) {
        (true, true) => "per account, mailbox and card",
        (true, false) => "per account and mailbox",
        (false, _) => "per account and card",
    };
    let since = if checks.partial { ", since an upgrade during the sale" } else { "" };
    format!("limit {counted}{since}")
}
