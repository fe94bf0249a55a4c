//! A faulty payment gateway: it is slow, fails before or after the operation, and has a ledger for checking the shop's
//! payments. Payments and idempotency keys belong to one account.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use futures_util::future::BoxFuture;
use livedrop_domain::books::payments::{METHOD_NOT_OFFERED, Method, NOT_APPROVED};
use livedrop_domain::{Money, OrderId};
use livedrop_payments::gateway::{
    Charge, Gateway, GatewayError, Instrument, Intent, IntentState, Refund, RefundRequest, RefundState,
};

use crate::marketplace::SHARED_CARD;
use crate::redirects::BANK;
use crate::rng::SeededRng;

/// The state of one payment.
#[derive(Debug, Clone)]
pub struct Payment {
    pub id: String,
    pub order_id: OrderId,
    /// The shop's own account if absent.
    pub account: Option<String>,
    pub amount: Money,
    pub fee: u64,
    /// The sum of the refunds that return their share of the fee.
    pub refunded_with_fee: u64,
    pub state: IntentState,
    pub refunds: Vec<Refund>,
    /// Whether a bank has approved it after it was cancelled.
    pub is_approved_late: bool,
}

/// A buyer at a bank.
struct BankVisit {
    intent_id: String,
    ends_at_ms: u64,
    approves: bool,
}

/// The gateway's ledger, by payment intent.
#[derive(Default)]
pub struct GatewayLedger {
    entries: BTreeMap<String, Payment>,
    /// The first use of each idempotency key.
    keys: BTreeMap<(Option<String>, String), String>,
    /// Calls per thousand that fail, for each kind of failure.
    pub faults_per_mille: u64,
    visits: Vec<BankVisit>,
    now_ms: u64,
    last_decision_ms: u64,
}

#[derive(Clone)]
pub struct FaultyGateway {
    ledger: Arc<Mutex<GatewayLedger>>,
    random: Arc<Mutex<SeededRng>>,
    /// The account that it acts on.
    account: Option<String>,
}

/// A fault of one call.
enum CallFault {
    None,
    FailBefore,
    FailAfter,
}

impl FaultyGateway {
    pub fn new(random: SeededRng) -> Self {
        FaultyGateway { ledger: Arc::default(), random: Arc::new(Mutex::new(random)), account: None }
    }

    pub fn ledger(&self) -> MutexGuard<'_, GatewayLedger> {
        self.ledger.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Waits for the network delay, and chooses the fault of the call.
    async fn delay_and_fault(&self) -> (CallFault, Duration) {
        let faults_per_mille = self.ledger().faults_per_mille;
        let (there, back, fault) = {
            let mut random = self.random.lock().unwrap_or_else(PoisonError::into_inner);
            let slow = if random.chance(faults_per_mille) { 3_000 } else { 40 };
            let fault = match (random.chance(faults_per_mille), random.chance(faults_per_mille)) {
                (true, _) => CallFault::FailBefore,
                (_, true) => CallFault::FailAfter,
                _ => CallFault::None,
            };
            (random.in_range(1..40), random.in_range(1..slow), fault)
        };
        tokio::time::sleep(Duration::from_millis(there)).await;
        (fault, Duration::from_millis(back))
    }

    async fn call<T>(
        &self,
        act: impl FnOnce(&mut GatewayLedger) -> Result<T, GatewayError> + Send,
    ) -> Result<T, GatewayError> {
        let (fault, back) = self.delay_and_fault().await;
        if let CallFault::FailBefore = fault {
            return Err(GatewayError::Unavailable("503".to_owned()));
        }
        let done = act(&mut self.ledger());
        tokio::time::sleep(back).await;
        match fault {
            CallFault::FailAfter => Err(GatewayError::Unknown("the response was lost".to_owned())),
            _ => done,
        }
    }

    fn random_part(&self) -> u64 {
        self.random.lock().unwrap_or_else(PoisonError::into_inner).in_range(0..100)
    }
}

fn refused(code: &str) -> GatewayError {
    GatewayError::Refused { code: code.to_owned() }
}

impl GatewayLedger {
    /// All payments.
    pub fn entries(&self) -> impl Iterator<Item = &Payment> {
        self.entries.values()
    }

    /// Lets the banks decide whose time has come.
    pub fn advance_to(&mut self, now_ms: u64) {
        self.now_ms = now_ms;
        for visit in self.visits.extract_if(.., |visit| visit.ends_at_ms <= now_ms) {
            let Some(entry) = self.entries.get_mut(&visit.intent_id) else { continue };
            let is_cancelled = entry.state == IntentState::Canceled;
            if visit.approves {
                entry.is_approved_late = is_cancelled;
                entry.state = IntentState::Succeeded;
            } else if !is_cancelled {
                entry.state = IntentState::Declined { code: NOT_APPROVED.to_owned() };
            }
            self.last_decision_ms = now_ms;
        }
    }

    /// The time since the last decision of a bank; `None` while a buyer is at one.
    pub fn banks_quiet_ms(&self) -> Option<u64> {
        self.visits.is_empty().then_some(self.now_ms - self.last_decision_ms)
    }

    fn find(&mut self, account: Option<&str>, id: &str) -> Result<&mut Payment, GatewayError> {
        self.entries.get_mut(id).filter(|entry| entry.account.as_deref() == account).ok_or_else(|| refused("not_found"))
    }

    fn intent(&mut self, account: Option<&str>, id: &str) -> Result<Intent, GatewayError> {
        let entry = self.find(account, id)?;
        Ok(Intent { id: id.to_owned(), order_id: Some(entry.order_id), state: entry.state.clone() })
    }
}

impl Gateway for FaultyGateway {
    fn for_account(&self, account_id: &str) -> Option<Arc<dyn Gateway>> {
        Some(Arc::new(FaultyGateway { account: Some(account_id.to_owned()), ..self.clone() }))
    }

    fn instrument<'a>(&'a self, charge: &'a Charge) -> BoxFuture<'a, Result<Instrument, GatewayError>> {
        Box::pin(self.call(move |_| match charge.method.as_str() {
            BANK => Ok(Instrument::Other(Method::Ideal)),
            SHARED_CARD => Ok(Instrument::Card { fingerprint: Some("shared".to_owned()) }),
            _ => Ok(Instrument::Card { fingerprint: None }),
        }))
    }

    fn create<'a>(&'a self, key: &'a str, charge: &'a Charge) -> BoxFuture<'a, Result<Intent, GatewayError>> {
        Box::pin(self.call(move |ledger| {
            let fee = charge.application_fee.unwrap_or(0);
            if fee > 0 && self.account.is_none() {
                return Err(refused("fee_without_connected_account"));
            }
            if charge.method == BANK && !charge.methods.contains(Method::Ideal) {
                return Err(refused(METHOD_NOT_OFFERED));
            }
            let next = format!("pi_{}", ledger.entries.len());
            let id = ledger.keys.entry((self.account.clone(), key.to_owned())).or_insert(next).clone();
            ledger.entries.entry(id.clone()).or_insert_with(|| Payment {
                id: id.clone(),
                order_id: charge.order_id,
                account: self.account.clone(),
                amount: charge.amount,
                fee,
                refunded_with_fee: 0,
                state: IntentState::NotConfirmed,
                refunds: Vec::new(),
                is_approved_late: false,
            });
            ledger.intent(self.account.as_deref(), &id)
        }))
    }

    fn confirm<'a>(
        &'a self,
        _: &'a str,
        id: &'a str,
        charge: &'a Charge,
    ) -> BoxFuture<'a, Result<Intent, GatewayError>> {
        let fate = self.random_part();
        Box::pin(self.call(move |ledger| {
            let entry = ledger.find(self.account.as_deref(), id)?;
            if entry.state == IntentState::Canceled {
                return Err(refused("canceled"));
            }
            if entry.state == IntentState::NotConfirmed && charge.method == BANK {
                entry.state = IntentState::ActionRequired { url: format!("https://bank.example/{id}") };
                let ends_at_ms = ledger.now_ms + 30 * fate;
                ledger.visits.push(BankVisit {
                    intent_id: id.to_owned(),
                    ends_at_ms,
                    approves: !fate.is_multiple_of(4),
                });
            } else if entry.state == IntentState::NotConfirmed {
                entry.state = match fate {
                    0..15 => IntentState::Declined { code: "card_declined".to_owned() },
                    _ => IntentState::Succeeded,
                };
            }
            ledger.intent(self.account.as_deref(), id)
        }))
    }

    fn cancel<'a>(&'a self, _: &'a str, id: &'a str, _: &'a Charge) -> BoxFuture<'a, Result<Intent, GatewayError>> {
        Box::pin(self.call(move |ledger| {
            let entry = ledger.find(self.account.as_deref(), id)?;
            if entry.state != IntentState::Succeeded {
                entry.state = IntentState::Canceled;
            }
            ledger.intent(self.account.as_deref(), id)
        }))
    }

    fn retrieve<'a>(&'a self, id: &'a str, _: &'a Charge) -> BoxFuture<'a, Result<Intent, GatewayError>> {
        Box::pin(self.call(move |ledger| ledger.intent(self.account.as_deref(), id)))
    }

    fn refund<'a>(
        &'a self,
        key: &'a str,
        id: &'a str,
        ask: &'a RefundRequest,
    ) -> BoxFuture<'a, Result<Refund, GatewayError>> {
        Box::pin(self.call(move |ledger| {
            let next = format!("re_{}", ledger.keys.len());
            let refund_id = ledger.keys.entry((self.account.clone(), key.to_owned())).or_insert(next).clone();
            let entry = ledger.find(self.account.as_deref(), id)?;
            if let Some(known) = entry.refunds.iter().find(|refund| refund.id == refund_id) {
                return Ok(known.clone());
            }
            let back: u64 = entry.refunds.iter().map(|refund| refund.amount).sum();
            if entry.state != IntentState::Succeeded || back + ask.amount > entry.amount.amount {
                return Err(refused("more_than_charged"));
            }
            let (number, attempt) = (Some(ask.number), Some(ask.attempt));
            let (amount, created_at) = (ask.amount, None);
            let refund = Refund { id: refund_id, number, attempt, amount, created_at, state: RefundState::Done };
            entry.refunds.push(refund.clone());
            entry.refunded_with_fee += if ask.returns_fee { amount } else { 0 };
            Ok(refund)
        }))
    }

    fn refunds<'a>(&'a self, id: &'a str, _: Money) -> BoxFuture<'a, Result<Vec<Refund>, GatewayError>> {
        Box::pin(self.call(move |ledger| Ok(ledger.find(self.account.as_deref(), id)?.refunds.clone())))
    }
}
