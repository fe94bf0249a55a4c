//! A fake gateway that charges immediately, for the tests of this crate and of the API.

#![allow(clippy::unwrap_used, reason = "only tests call it")]

use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};

use futures_util::FutureExt;
use futures_util::future::{BoxFuture, ready};
use livedrop_domain::books::payments::Dispute;
use livedrop_domain::{Money, OrderId, Timestamp};

use super::gateway::{
    self, ChangedIntent, Charge, Gateway, GatewayError, Intent, IntentState, Refund, RefundRequest, RefundState,
};

/// Charges immediately; refunds and disputes are configurable.
#[derive(Default)]
pub struct FakeGateway {
    /// The keys of the calls that create and confirm payments, in their order.
    pub charge_keys: Mutex<Vec<String>>,
    /// The number of requests for the state of a payment.
    pub reads: AtomicUsize,
    /// Whether it responds to refund queries.
    pub answers_refunds: bool,
    /// Whether it belongs to another account, and knows no payment whose refunds it is asked for.
    pub is_other_account: bool,
    /// The number of refund requests.
    pub refunds_requested: AtomicUsize,
    /// The refunds that it lists.
    pub refunds: Mutex<Vec<Refund>>,
    pub dispute: Mutex<Option<Dispute>>,
    /// The disputed amount; unknown if absent.
    pub disputed: Option<u64>,
    /// The order of every payment but `pi_unreadable`.
    pub order: Mutex<Option<OrderId>>,
    /// The payments whose refunds or disputes have changed.
    pub problems: Vec<&'static str>,
}

fn intent(id: &str, state: IntentState) -> BoxFuture<'static, Result<Intent, GatewayError>> {
    ready(Ok(Intent { id: id.to_owned(), order_id: None, state })).boxed()
}

impl Gateway for FakeGateway {
    fn create<'a>(&'a self, key: &'a str, _: &'a Charge) -> BoxFuture<'a, Result<Intent, GatewayError>> {
        self.charge_keys.lock().unwrap().push(key.to_owned());
        intent("pi_1", IntentState::NotConfirmed)
    }

    fn confirm<'a>(&'a self, key: &'a str, id: &'a str, _: &'a Charge) -> BoxFuture<'a, Result<Intent, GatewayError>> {
        self.charge_keys.lock().unwrap().push(key.to_owned());
        intent(id, IntentState::Succeeded)
    }

    fn cancel<'a>(&'a self, _: &'a str, id: &'a str, _: &'a Charge) -> BoxFuture<'a, Result<Intent, GatewayError>> {
        intent(id, IntentState::Canceled)
    }

    fn retrieve<'a>(&'a self, id: &'a str, _: &'a Charge) -> BoxFuture<'a, Result<Intent, GatewayError>> {
        self.reads.fetch_add(1, Ordering::Relaxed);
        intent(id, IntentState::NotConfirmed)
    }

    fn refund<'a>(
        &'a self,
        _: &'a str,
        _: &'a str,
        ask: &'a RefundRequest,
    ) -> BoxFuture<'a, Result<Refund, GatewayError>> {
        self.refunds_requested.fetch_add(1, Ordering::Relaxed);
        let (number, attempt, state) = (Some(ask.number), Some(ask.attempt), RefundState::Done);
        let refund = Refund { id: "re_1".to_owned(), number, attempt, amount: ask.amount, created_at: None, state };
        ready(Ok(refund)).boxed()
    }

    fn refunds<'a>(&'a self, _: &'a str, _: Money) -> BoxFuture<'a, Result<Vec<Refund>, GatewayError>> {
        match self.answers_refunds {
            _ if self.is_other_account => ready(Err(GatewayError::NotFound)).boxed(),
            true => ready(Ok(self.refunds.lock().unwrap().clone())).boxed(),
            false => std::future::pending().boxed(),
        }
    }

    fn dispute<'a>(&'a self, _: &'a str, _: Money) -> BoxFuture<'a, Result<Option<gateway::Dispute>, GatewayError>> {
        let dispute = self.dispute.lock().unwrap().map(|state| gateway::Dispute {
            state,
            amount: self.disputed,
            earlier_won: 0,
            earlier_not_won: 0,
        });
        ready(Ok(dispute)).boxed()
    }

    fn order_of<'a>(&'a self, id: &'a str) -> BoxFuture<'a, Result<Option<OrderId>, GatewayError>> {
        let order = match id {
            "pi_unreadable" => Err(GatewayError::Unknown("the response cannot be parsed".to_owned())),
            _ => Ok(*self.order.lock().unwrap()),
        };
        ready(order).boxed()
    }

    fn intent_of<'a>(&'a self, _: gateway::Part, _: &'a str) -> BoxFuture<'a, Result<Option<String>, GatewayError>> {
        ready(Ok(Some("pi_1".to_owned()))).boxed()
    }

    fn changed_intents(&self, _: Timestamp) -> BoxFuture<'_, Result<Vec<ChangedIntent>, GatewayError>> {
        let changed = |id: &&str| ChangedIntent { id: (*id).to_owned(), order_id: None, is_only_refunded: false };
        ready(Ok(self.problems.iter().map(changed).collect())).boxed()
    }
}
