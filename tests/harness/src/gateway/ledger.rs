//! The ledger of the mock gateway: all charges and refunds, in order. It is append-only.

use std::collections::BTreeMap;
use std::time::Duration;

/// All movements.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct PaymentLedger {
    pub movements: Vec<Movement>,
}

/// A movement of money.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Movement {
    /// Since the gateway was started.
    pub at: Duration,
    pub kind: MovementKind,
    pub intent_id: String,
    /// From the payment's metadata; empty without any.
    pub order_id: String,
    /// In minor units.
    pub amount: u64,
    /// In lower case.
    pub currency: String,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MovementKind {
    Charge,
    Refund,
    /// A refund that the buyer's bank returned: the shop has the money again.
    RefundFailed,
}

/// The charges and refunds in one currency, in minor units.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Sum {
    pub charged: u64,
    pub refunded: u64,
}

impl PaymentLedger {
    pub fn of_order<'a>(&'a self, order_id: &'a str) -> impl Iterator<Item = &'a Movement> {
        self.movements.iter().filter(move |movement| movement.order_id == order_id)
    }

    /// The totals by currency.
    pub fn sums(&self) -> BTreeMap<&str, Sum> {
        let mut sums: BTreeMap<&str, Sum> = BTreeMap::new();
        for Movement { kind, amount, currency, .. } in &self.movements {
            let sum = sums.entry(currency).or_default();
            match kind {
                MovementKind::Charge => sum.charged += amount,
                MovementKind::Refund => sum.refunded += amount,
                MovementKind::RefundFailed => sum.refunded -= amount,
            }
        }
        sums
    }

    /// The sum of all movements of a kind.
    pub fn total(&self, kind: MovementKind) -> u64 {
        self.movements.iter().filter(|movement| movement.kind == kind).map(|movement| movement.amount).sum()
    }
}
