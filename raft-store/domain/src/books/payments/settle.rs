//! Results that an operator records because the shop cannot learn them from the gateway.

use super::{Dispute, Outcome, Rejection, Reply, Report, ReportDispute, Settle, Stage, Verdict};
use super::{dispute, report, table};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::selling::orders;
use crate::{ApplyError, Entry, Feature};

/// Ends an abandoned payment or an open dispute, or reverses a lost one, as if the gateway had reported the result.
///
/// Rejects, in this order: `NotFound`, `WrongStatus`. Emits what `Report` or `ReportDispute` does.
pub(super) fn settle(tx: &mut Tx, entry: &Entry, command: Settle) -> Result<Reply, ApplyError> {
    ensure(tx.has(Feature::StalledRefunds), Rejection::NotFound)?;
    let Settle { order_id, verdict } = command;
    let order = orders::get(tx, order_id)?.ok_or(Rejection::NotFound)?;
    let payment = table::get(tx, order_id)?.ok_or(Rejection::WrongStatus { status: order.status })?;
    let is_open = payment.dispute == Some(Dispute::Open);
    let is_late_win = verdict == Verdict::DisputeWon && !is_open && payment.lost() > 0 && tx.has(Feature::Reversals);
    let is_awaited = match verdict {
        Verdict::Charged | Verdict::NotCharged => payment.stage == Stage::Abandoned,
        Verdict::DisputeWon | Verdict::DisputeLost => is_open || is_late_win,
    };
    ensure(is_awaited, Rejection::WrongStatus { status: order.status })?;

    let of_charge = |result| Report { order_id, attempt: payment.attempt, result };
    let of_dispute =
        |to| ReportDispute { order_id, from: payment.dispute, to, amount: None, still_lost: is_late_win.then_some(0) };
    match verdict {
        Verdict::Charged => report::report(tx, entry, of_charge(Outcome::Succeeded)),
        Verdict::NotCharged => report::report(tx, entry, of_charge(Outcome::Canceled)),
        Verdict::DisputeWon => dispute::report_dispute(tx, entry, of_dispute(Dispute::Won)),
        Verdict::DisputeLost => dispute::report_dispute(tx, entry, of_dispute(Dispute::Lost)),
    }
}
