//! The checks of a drop, in words.

use livedrop_proto::rest::checks::DropChecks;
use livedrop_proto::rest::models::Drop;

/// The seller's choice of payment methods, and how it meets a limit per card. Absent for only cards.
pub fn payment_methods(drop: &Drop) -> Option<String> {
    let chosen = drop.payment_methods.as_ref()?.join(", ");
    if chosen == "card" || !drop.checks.is_some_and(|checks| checks.card) {
        return Some(chosen);
    }
    if drop.methods_despite_card_limit == Some(true) {
        return Some(format!("{chosen}; the limit per card covers only cards"));
    }
    Some(format!("only cards, because of the limit per card; with --methods-despite-card-limit true: {chosen}"))
}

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
