//! The payouts of a creator are numbered without gaps, and their summary is their sum.

use std::collections::BTreeMap;

use super::Violation;
use crate::books::earnings::{self, Funds, PaidOut, PayoutSummary};
use crate::{AccountId, View};

pub(super) fn check(view: &dyn View) -> Result<(), Violation> {
    let mut sums: BTreeMap<AccountId, (PayoutSummary, BTreeMap<Funds, u64>)> = BTreeMap::new();
    for (account, payout) in earnings::all_payouts(view)? {
        let (summary, paid_out) = sums.entry(account).or_default();
        summary.count += 1;
        summary.version += 1 + u64::from(payout.voided_at.is_some());
        *paid_out.entry(payout.funds()).or_default() += payout.voided_at.map_or(payout.amount.amount, |_| 0);
        if payout.number != summary.count {
            return Err(Violation::Account { account, what: "has a gap in the numbers of its payouts" });
        }
    }
    for (account, stored) in earnings::all_summaries(view)? {
        let (summary, paid_out) = sums.remove(&account).unwrap_or_default();
        let paid_out = paid_out.into_iter().map(|(funds, amount)| PaidOut { funds, amount }).collect();
        if stored != (PayoutSummary { paid_out, ..summary }) {
            return Err(Violation::Account { account, what: "has a summary that is not the sum of its payouts" });
        }
    }
    match sums.into_keys().next() {
        Some(account) => Err(Violation::Account { account, what: "has payouts without a summary" }),
        None => Ok(()),
    }
}
