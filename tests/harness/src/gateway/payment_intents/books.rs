//! Where the money of each charge is now.

use std::collections::BTreeMap;
use std::ops::AddAssign;

use super::refunds::RefundStatus;
use super::{PaymentIntent, PaymentIntents};

/// Sums in one currency, in Stripe's minor units.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Balance {
    pub charged: u64,
    /// Without refunds that are pending or have failed.
    pub refunded: u64,
    /// Held by the buyer's bank, or returned to the buyer after a lost dispute.
    pub disputed: u64,
    /// The platform's application fees.
    pub fees: u64,
    pub fees_refunded: u64,
}

/// A successful payment.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Charge {
    pub intent_id: String,
    /// From the payment's metadata; empty without any.
    pub order_id: String,
    /// `None` for the platform's own account.
    pub account: Option<String>,
    /// In lower case.
    pub currency: String,
    pub balance: Balance,
}

/// The balances by account and currency.
pub type Books = BTreeMap<(Option<String>, String), Balance>;

impl AddAssign for Balance {
    fn add_assign(&mut self, other: Self) {
        self.charged += other.charged;
        self.refunded += other.refunded;
        self.disputed += other.disputed;
        self.fees += other.fees;
        self.fees_refunded += other.fees_refunded;
    }
}

impl PaymentIntents {
    pub fn charges(&self) -> Vec<Charge> {
        self.all.values().filter(|intent| intent.status == "succeeded").map(to_charge).collect()
    }

    pub fn books(&self) -> Books {
        let mut books = Books::new();
        for Charge { account, currency, balance, .. } in self.charges() {
            *books.entry((account, currency)).or_default() += balance;
        }
        books
    }
}

fn to_charge(intent: &PaymentIntent) -> Charge {
    let refunds = intent.refunds.iter().filter(|refund| refund.status == RefundStatus::Succeeded);
    let disputes = intent.disputes.iter().filter(|dispute| dispute.has_taken_money());
    Charge {
        intent_id: intent.id.clone(),
        order_id: intent.order_id().to_owned(),
        account: intent.account.clone(),
        currency: intent.currency.clone(),
        balance: Balance {
            charged: intent.amount,
            refunded: refunds.map(|refund| refund.amount).sum(),
            disputed: disputes.map(|dispute| dispute.amount).sum(),
            fees: intent.fee.unwrap_or(0),
            fees_refunded: intent.fee_refunded,
        },
    }
}
