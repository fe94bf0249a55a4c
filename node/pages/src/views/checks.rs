//! The checks of a drop, in words for buyers.

use livedrop_proto::rest::checks::DropChecks;
use livedrop_proto::rest::models::Drop;

use crate::t;

/// What the limit applies to, in sentences. `None` if the drop has no limit.
pub fn describe(drop: &Drop) -> Option<String> {
    let Some(checks) = drop.checks else {
        return (drop.per_customer_limit > 0).then(|| t("checks-account").to_owned());
    };
    let counted = match (checks.mailbox, checks.card) {
        (true, true) => t("checks-card"),
        (true, false) => t("checks-mailbox"),
        (false, _) => t("checks-card-only"),
    };
    Some(with_notes(checks, &[counted]))
}

/// The same for the ledger, which is about what can be verified.
pub fn describe_for_ledger(drop: &Drop) -> Option<String> {
    let described = describe(drop)?;
    Some(if drop.checks.is_some() { format!("{described} {}", t("checks-unverifiable")) } else { described })
}

/// When the checks of a draw run.
pub fn describe_for_draw(drop: &Drop) -> String {
    let Some(checks) = drop.checks else { return t("checks-draw-account").to_owned() };
    let card = checks.card.then(|| t("checks-draw-card"));
    let entries = if checks.mailbox { t("checks-draw-mailbox") } else { t("checks-draw-card-only") };
    let sentences: Vec<_> = [Some(entries), card, Some(t("checks-unverifiable"))].into_iter().flatten().collect();
    with_notes(checks, &sentences)
}

fn with_notes(checks: DropChecks, sentences: &[&str]) -> String {
    let text = sentences.join(" ");
    if checks.partial { format!("{text} {}", t("checks-partial")) } else { text }
}
