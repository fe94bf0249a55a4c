//! The sandbox gateway, which runs in the cluster itself: its payments are rows of the replicated state. No money
//! moves.
//!
//! The payment method determines the result: `pm_card_ok`, `pm_card_declined`, `pm_card_insufficient_funds`,
//! `pm_card_slow` (the response takes 5 seconds), `pm_card_timeout` (the charge succeeds, and the response is lost).
//! For a limit per card they count as a different card for each account; `pm_card_shared` is the same card for all.
//! `pm_bank_ideal` and the like lead to a pretend bank.

use std::sync::Arc;
use std::time::Duration;

use futures_util::future::BoxFuture;
use livedrop_domain::books::connect;
use livedrop_domain::books::payments::METHOD_NOT_OFFERED;
use livedrop_domain::books::sandbox::{self, IntentId, RefundId, Rejection, Status};
use livedrop_domain::{self as domain, Money, TypedCommand};

use super::connect::{AccountGateway, NewAccount, SANDBOX_PATH};
use super::gateway::{
    Charge, Gateway, GatewayError, Instrument, Intent, IntentState, Refund, RefundRequest, RefundState,
};
use livedrop_consensus::backend::{Backend, read_state};
use livedrop_consensus::propose::ProposeError;

/// The delay of `pm_card_slow`.
const SLOW_CARD_DELAY: Duration = Duration::from_secs(5);

/// The page of the pretend bank, before a slash and the id of the intent.
pub const SANDBOX_BANK_PATH: &str = "/sandbox/bank";

pub struct Sandbox {
    backend: Arc<dyn Backend>,
    /// The creator's account that it acts on.
    account: Option<String>,
}

impl Sandbox {
    pub fn new(backend: Arc<dyn Backend>) -> Self {
        Sandbox { backend, account: None }
    }

    async fn propose(
        &self,
        command: impl TypedCommand<Reply = sandbox::Intent>,
    ) -> Result<sandbox::Intent, GatewayError> {
        match self.backend.propose_typed("sandbox", command).await.map(|outcome| outcome.result) {
            Ok(Ok(intent)) => Ok(intent),
            Ok(Err(domain::Rejection::Sandbox(rejection))) => Err(to_gateway_error(rejection)),
            Ok(Err(other)) => {
                Err(GatewayError::Unknown(format!("the sandbox returned an unexpected rejection: {other:?}")))
            }
            Err(
                why @ (ProposeError::NoQuorum
                | ProposeError::Overloaded
                | ProposeError::DiskFull
                | ProposeError::DiskHangs),
            ) => Err(GatewayError::Unavailable(why.to_string())),
            Err(why @ ProposeError::Unknown) => Err(GatewayError::Unknown(why.to_string())),
        }
    }

    async fn read_intent(&self, intent_id: &str) -> Result<sandbox::Intent, GatewayError> {
        let id = parse_intent_id(intent_id)?;
        self.backend.linearizable().await.map_err(|why| GatewayError::Unavailable(why.to_string()))?;
        let seen = read_state(&*self.backend, |view| sandbox::get(view, id));
        let intent = seen.map_err(|fault| GatewayError::Unavailable(fault.to_string()))?.value;
        intent.ok_or_else(|| to_gateway_error(Rejection::NotFound))
    }
}

/// Onboarding is a page of the studio, on which the creator chooses the result.
impl AccountGateway for Sandbox {
    fn create_account<'a>(&'a self, key: &'a str, _: &'a NewAccount) -> BoxFuture<'a, Result<String, GatewayError>> {
        Box::pin(async { Ok(format!("acct_sandbox_{:024x}", u128::from_be_bytes(id_of_key(key)) >> 32)) })
    }

    fn onboarding_link<'a>(&'a self, _: &'a str, shop_url: &'a str) -> BoxFuture<'a, Result<String, GatewayError>> {
        Box::pin(async move { Ok(format!("{shop_url}{SANDBOX_PATH}")) })
    }

    fn status<'a>(&'a self, account_id: &'a str) -> BoxFuture<'a, Result<connect::Status, GatewayError>> {
        Box::pin(async move {
            self.backend.linearizable().await.map_err(|why| GatewayError::Unavailable(why.to_string()))?;
            let seen = read_state(&*self.backend, |view| sandbox::account(view, account_id));
            Ok(seen.map_err(|fault| GatewayError::Unavailable(fault.to_string()))?.value.status)
        })
    }

    /// The sandbox has no wallets.
    fn register_domain<'a>(&'a self, _: &'a str, _: &'a str) -> BoxFuture<'a, Result<(), GatewayError>> {
        Box::pin(async { Ok(()) })
    }
}

impl Gateway for Sandbox {
    fn for_account(&self, account_id: &str) -> Option<Arc<dyn Gateway>> {
        Some(Arc::new(Sandbox { backend: self.backend.clone(), account: Some(account_id.to_owned()) }))
    }

    fn accounts(&self) -> Option<&dyn AccountGateway> {
        Some(self)
    }

    fn instrument<'a>(&'a self, charge: &'a Charge) -> BoxFuture<'a, Result<Instrument, GatewayError>> {
        Box::pin(async {
            let method = sandbox::method_of(&charge.method);
            if method.has_redirect() {
                return Ok(Instrument::Other(method));
            }
            if charge.method == sandbox::SHARED_CARD {
                return Ok(Instrument::Card { fingerprint: Some(charge.method.clone()) });
            }
            let seen = read_state(&*self.backend, |view| domain::selling::orders::get(view, charge.order_id));
            let order = seen.map_err(|fault| GatewayError::Unavailable(fault.to_string()))?.value;
            Ok(Instrument::Card { fingerprint: order.map(|order| order.buyer_id.to_string()) })
        })
    }

    fn create<'a>(&'a self, key: &'a str, charge: &'a Charge) -> BoxFuture<'a, Result<Intent, GatewayError>> {
        let Charge { order_id, amount, method, application_fee, methods, .. } = charge.clone();
        if !methods.contains(sandbox::method_of(&method)) {
            return Box::pin(async { Err(GatewayError::Refused { code: METHOD_NOT_OFFERED.to_owned() }) });
        }

        let fee = application_fee.unwrap_or(0);
        let direct = self.account.clone().map(|account_id| Box::new(sandbox::Direct { account_id, fee }));
        let command = sandbox::Create { id: IntentId::from_bytes(id_of_key(key)), order_id, amount, method, direct };
        Box::pin(async { Ok(to_intent(self.propose(command).await?)) })
    }

    fn confirm<'a>(
        &'a self,
        _: &'a str,
        intent_id: &'a str,
        charge: &'a Charge,
    ) -> BoxFuture<'a, Result<Intent, GatewayError>> {
        Box::pin(async {
            if charge.method == "pm_card_slow" {
                tokio::time::sleep(SLOW_CARD_DELAY).await;
            }
            let intent = self.propose(sandbox::Confirm { id: parse_intent_id(intent_id)? }).await?;
            match charge.method.as_str() {
                "pm_card_timeout" => {
                    Err(GatewayError::Unknown("the response was lost, as simulated by the payment method".to_owned()))
                }
                _ => Ok(to_intent(intent)),
            }
        })
    }

    fn cancel<'a>(
        &'a self,
        _: &'a str,
        intent_id: &'a str,
        _: &'a Charge,
    ) -> BoxFuture<'a, Result<Intent, GatewayError>> {
        Box::pin(async {
            let command = sandbox::Cancel { id: parse_intent_id(intent_id)? };
            Ok(to_intent(self.propose(command).await?))
        })
    }

    fn retrieve<'a>(&'a self, intent_id: &'a str, _: &'a Charge) -> BoxFuture<'a, Result<Intent, GatewayError>> {
        Box::pin(async { Ok(to_intent(self.read_intent(intent_id).await?)) })
    }

    fn refund<'a>(
        &'a self,
        key: &'a str,
        intent_id: &'a str,
        request: &'a RefundRequest,
    ) -> BoxFuture<'a, Result<Refund, GatewayError>> {
        Box::pin(async {
            let refund_id = RefundId::from_bytes(id_of_key(key));
            let (id, amount) = (parse_intent_id(intent_id)?, request.amount);
            self.propose(sandbox::RequestRefund { id, refund_id, amount }).await?;
            let (number, attempt) = (Some(request.number), Some(request.attempt));
            let (id, created_at) = (refund_id.to_string(), None);
            Ok(Refund { id, number, attempt, amount, created_at, state: RefundState::Done })
        })
    }

    /// The refund numbers are left out: the sandbox's keys never expire, so they are not needed.
    fn refunds<'a>(&'a self, intent_id: &'a str, _: Money) -> BoxFuture<'a, Result<Vec<Refund>, GatewayError>> {
        Box::pin(async {
            let done = self.read_intent(intent_id).await?.refunds.into_iter();
            Ok(done
                .map(|refund| Refund {
                    id: refund.id.to_string(),
                    number: None,
                    attempt: None,
                    amount: refund.amount,
                    created_at: None,
                    state: RefundState::Done,
                })
                .collect())
        })
    }
}

fn to_intent(intent: sandbox::Intent) -> Intent {
    let state = match intent.status {
        Status::RequiresConfirmation => IntentState::NotConfirmed,
        Status::Succeeded => IntentState::Succeeded,
        Status::Declined => IntentState::Declined { code: intent.declined.unwrap_or_else(|| "declined".to_owned()) },
        Status::AtBank => IntentState::ActionRequired { url: format!("{SANDBOX_BANK_PATH}/{}", intent.id) },
        Status::Canceled | Status::CanceledAtBank => IntentState::Canceled,
    };
    Intent { id: intent.id.to_string(), order_id: Some(intent.order_id), state }
}

fn to_gateway_error(rejection: Rejection) -> GatewayError {
    let code = match rejection {
        Rejection::KeyReused => "key_reused",
        Rejection::UnknownMethod => "unknown_payment_method",
        Rejection::NotFound => "not_found",
        Rejection::Canceled => "canceled",
        Rejection::WrongStatus { .. } => "wrong_status",
        Rejection::MoreThanCharged { .. } => "more_than_charged",
        Rejection::AccountInactive => super::steps::SELLER_UNAVAILABLE,
    };
    GatewayError::Refused { code: code.to_owned() }
}

fn parse_intent_id(intent_id: &str) -> Result<IntentId, GatewayError> {
    intent_id.parse().map_err(|_| to_gateway_error(Rejection::NotFound))
}

/// The id is derived from the idempotency key, so the same key always names the same object.
fn id_of_key(key: &str) -> [u8; 16] {
    let mut id = [0; 16];
    id.copy_from_slice(&blake3::hash(key.as_bytes()).as_bytes()[..16]);
    id
}
