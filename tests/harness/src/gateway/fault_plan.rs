//! Planned faults of the mock gateway.

use std::collections::{HashMap, VecDeque};
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Result, bail};
use tokio::sync::watch;

use crate::rng::SeededRng;

/// An operation of the API.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Operation {
    Create,
    Confirm,
    Cancel,
    Retrieve,
    Refund,
    ListIntents,
    ListRefunds,
    ListDisputes,
    ListEvents,
    RetrieveMethod,
    RetrieveToken,
    CreateDomain,
    CreateAccount,
    CreateAccountV2,
    CreateAccountToken,
    RetrieveAccount,
    ListAccounts,
    CreateAccountLink,
    RetrieveOwnAccount,
    ListWebhookEndpoints,
    ListDomains,
    CreateTestToken,
    CreateMethod,
    ListMethodConfigurations,
}

impl Operation {
    pub const ALL: [Operation; 24] = [
        Self::Create,
        Self::Confirm,
        Self::Cancel,
        Self::Retrieve,
        Self::Refund,
        Self::ListIntents,
        Self::ListRefunds,
        Self::ListDisputes,
        Self::ListEvents,
        Self::RetrieveMethod,
        Self::RetrieveToken,
        Self::CreateDomain,
        Self::CreateAccount,
        Self::CreateAccountV2,
        Self::CreateAccountToken,
        Self::RetrieveAccount,
        Self::ListAccounts,
        Self::CreateAccountLink,
        Self::RetrieveOwnAccount,
        Self::ListWebhookEndpoints,
        Self::ListDomains,
        Self::CreateTestToken,
        Self::CreateMethod,
        Self::ListMethodConfigurations,
    ];

    pub fn is_v2(self) -> bool {
        matches!(self, Self::CreateAccountV2 | Self::CreateAccountToken)
    }

    /// Whether it is read-only.
    pub(super) fn is_read(self) -> bool {
        let is_payment = matches!(self, Self::Create | Self::Confirm | Self::Cancel | Self::Refund);
        !is_payment
            && !self.is_v2()
            && !matches!(
                self,
                Self::CreateDomain
                    | Self::CreateAccount
                    | Self::CreateAccountLink
                    | Self::CreateTestToken
                    | Self::CreateMethod
            )
    }
}

/// A fault of one request.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Fault {
    /// The operation is executed, and there is no response.
    TimeoutAfter,
    /// The operation is executed, and the response is this error; the same key returns it again.
    ErrorAfter(u16),
    /// The operation is not executed, and the response is this error; the same key returns it again.
    ErrorBefore(u16),
    /// It is not executed, and rejected with this code; the same key returns that again.
    Refuse(&'static str),
    /// The operation is executed after this delay.
    Slow(Duration),
    /// The request waits at the barrier before the operation is executed.
    BarrierBefore(Barrier),
    /// The request waits at the barrier after the operation was executed.
    BarrierAfter(Barrier),
    /// For confirmations: the card is declined with this code.
    Decline(&'static str),
    /// For confirmations: the buyer must authenticate.
    ThreeDSecure,
}

/// The planned faults: scripted ones first, then permanent ones by kind of request, then random ones.
#[derive(Default)]
pub struct FaultPlan {
    scripted: VecDeque<(Operation, Fault)>,
    each: HashMap<Operation, Fault>,
    random: Option<RandomFaults>,
}

/// Random faults.
struct RandomFaults {
    seed: SeededRng,
    per_mille: u64,
    faults: Vec<Fault>,
}

impl FaultPlan {
    /// Adds a fault for the next request of this kind that has none yet.
    pub fn next(&mut self, operation: Operation, fault: Fault) {
        self.scripted.push_back((operation, fault));
    }

    /// Applies this fault to every request of this kind without a scripted one.
    pub fn each(&mut self, operation: Operation, fault: Fault) {
        self.each.insert(operation, fault);
    }

    /// Of a thousand other requests, about `per_mille` get one of `faults`. Faults of confirmations apply to
    /// confirmations only.
    pub fn randomly(&mut self, seed: SeededRng, per_mille: u64, faults: &[Fault]) {
        assert!(!faults.is_empty(), "there is a fault to choose");
        self.random = Some(RandomFaults { seed, per_mille, faults: faults.to_vec() });
    }

    /// Removes all planned faults.
    pub fn clear(&mut self) {
        *self = FaultPlan::default();
    }

    /// Takes the fault for a new request.
    pub(super) fn take(&mut self, operation: Operation) -> Option<Fault> {
        if let Some(place) = self.scripted.iter().position(|(planned, _)| *planned == operation) {
            return self.scripted.remove(place).map(|(_, fault)| fault);
        }
        if let Some(fault) = self.each.get(&operation) {
            return Some(fault.clone());
        }
        let chance = self.random.as_mut()?;
        if chance.seed.below(1_000) >= chance.per_mille {
            return None;
        }
        let fault = chance.faults[chance.seed.below(chance.faults.len() as u64) as usize].clone();
        let fits = operation == Operation::Confirm || !matches!(fault, Fault::Decline(_) | Fault::ThreeDSecure);
        fits.then_some(fault)
    }
}

/// The state of the request.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum BarrierState {
    Waiting,
    Arrived,
    Released,
}

/// A barrier for one request. Clones share it.
#[derive(Debug, Clone)]
pub struct Barrier(Arc<watch::Sender<BarrierState>>);

impl Default for Barrier {
    fn default() -> Self {
        Barrier(Arc::new(watch::Sender::new(BarrierState::Waiting)))
    }
}

impl PartialEq for Barrier {
    fn eq(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.0, &other.0)
    }
}

impl Eq for Barrier {}

impl Barrier {
    /// Waits until the request has arrived.
    pub async fn wait_arrival(&self, timeout: Duration) -> Result<()> {
        let mut place = self.0.subscribe();
        match tokio::time::timeout(timeout, place.wait_for(|place| *place == BarrierState::Arrived)).await {
            Ok(_) => Ok(()),
            Err(_) => bail!("no request arrived at the barrier within {} s", timeout.as_secs()),
        }
    }

    /// Lets the request continue, whether or not the client still waits.
    pub fn release(&self) {
        self.0.send_replace(BarrierState::Released);
    }

    /// Reports the arrival and waits for the release.
    pub(crate) async fn arrive_and_wait(&self) {
        let mut place = self.0.subscribe();
        self.0.send_if_modified(|place| {
            let first = *place == BarrierState::Waiting;
            if first {
                *place = BarrierState::Arrived;
            }
            first
        });
        // The sender lives as long as this barrier.
        let _ = place.wait_for(|place| *place == BarrierState::Released).await;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn scripted_faults_apply_in_order_for_each_operation() {
        let mut plan = FaultPlan::default();
        plan.next(Operation::Confirm, Fault::TimeoutAfter);
        plan.next(Operation::Create, Fault::ErrorBefore(500));
        plan.next(Operation::Confirm, Fault::ErrorAfter(502));
        assert_eq!(plan.take(Operation::Create), Some(Fault::ErrorBefore(500)));
        assert_eq!(plan.take(Operation::Create), None);
        assert_eq!(plan.take(Operation::Confirm), Some(Fault::TimeoutAfter));
        assert_eq!(plan.take(Operation::Confirm), Some(Fault::ErrorAfter(502)));
    }

    #[test]
    fn each_call_of_a_kind_has_its_fault_until_nothing_goes_wrong_any_more() {
        let mut plan = FaultPlan::default();
        plan.each(Operation::Refund, Fault::Refuse("balance_insufficient"));
        plan.next(Operation::Refund, Fault::TimeoutAfter);
        assert_eq!(plan.take(Operation::Refund), Some(Fault::TimeoutAfter));
        assert_eq!(plan.take(Operation::Refund), Some(Fault::Refuse("balance_insufficient")));
        assert_eq!(plan.take(Operation::Refund), Some(Fault::Refuse("balance_insufficient")));
        assert_eq!(plan.take(Operation::Create), None);
        plan.clear();
        assert_eq!(plan.take(Operation::Refund), None);
    }

    #[test]
    fn random_faults_have_the_configured_frequency() {
        let mut plan = FaultPlan::default();
        plan.randomly(SeededRng::new(1), 100, &[Fault::TimeoutAfter, Fault::Decline("generic_decline")]);
        let struck = (0..10_000).filter_map(|_| plan.take(Operation::Refund)).collect::<Vec<_>>();
        assert!((300..700).contains(&struck.len()), "{}", struck.len());
        assert!(struck.iter().all(|fault| *fault == Fault::TimeoutAfter));
    }
}
