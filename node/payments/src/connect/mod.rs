//! Creators' own accounts at the gateway: onboarding, reading their status ([`status`]) and their events ([`webhook`]).
//!
//! ```text
//!  onboarding ─► log: intent ─► gateway: create the account ─► log: its id ─► gateway: a link for the creator
//! ```
//!
//! The creator waits for the link, so any node makes these calls. After a failure the creator repeats the request, which
//! has the same idempotency key.

pub mod status;
pub mod webhook;

use std::sync::Arc;

use futures_util::future::BoxFuture;
use livedrop_config::{NodeConfig, PaymentGateway, SellerPayment};
use livedrop_consensus::backend::{Backend, read_state};
use livedrop_consensus::propose::ProposeError;
use livedrop_domain::books::connect::{self, Account, BeginOnboarding, Mode, RecordAccount, SellerTerms, Status};
use livedrop_domain::books::payments::{self, Capabilities, GatewayMode};
use livedrop_domain::{AccountId, Country, FatalError, Rejection, TypedCommand};

use super::Gateways;
use super::gateway::{Gateway, GatewayError};
use super::signature::Secrets;

/// The page to which the gateway sends a creator who leaves onboarding, finished or not.
pub(super) const RETURN_PATH: &str = "/studio/payments/return";
/// The page for a link that has expired or was used.
pub(super) const REFRESH_PATH: &str = "/studio/payments/refresh";
/// The sandbox's onboarding page.
pub(super) const SANDBOX_PATH: &str = "/studio/payments/sandbox";

/// The part of a gateway that manages creators' accounts.
pub trait AccountGateway: Send + Sync {
    /// Creates an account and returns its id. The same key returns the same account.
    fn create_account<'a>(&'a self, key: &'a str, new: &'a NewAccount) -> BoxFuture<'a, Result<String, GatewayError>>;

    /// A single-use link to the gateway's onboarding. It gives access to the account, so it is never stored or logged.
    fn onboarding_link<'a>(&'a self, id: &'a str, shop_url: &'a str) -> BoxFuture<'a, Result<String, GatewayError>>;

    /// Whether the account can take card payments now.
    fn status<'a>(&'a self, id: &'a str) -> BoxFuture<'a, Result<Status, GatewayError>>;

    /// Its status, and from the same call the methods that it can charge, if the gateway tells them.
    fn review<'a>(&'a self, id: &'a str) -> BoxFuture<'a, Result<AccountReview, GatewayError>> {
        Box::pin(async move { Ok(AccountReview { status: self.status(id).await?, capabilities: None }) })
    }

    /// Enables wallets on the shop's domain for the account. Idempotent.
    fn register_domain<'a>(&'a self, id: &'a str, domain: &'a str) -> BoxFuture<'a, Result<(), GatewayError>>;
}

/// What the gateway says about a creator's account.
#[derive(Debug, Clone, Copy)]
pub struct AccountReview {
    pub status: Status,
    pub capabilities: Option<Capabilities>,
}

/// What the gateway is told about a creator.
#[derive(Debug, Clone)]
pub struct NewAccount {
    pub creator_id: AccountId,
    pub country: Country,
    pub email: String,
    pub name: String,
}

/// Why an account could not be created or read.
#[derive(Debug, thiserror::Error)]
pub enum ConnectError {
    #[error(transparent)]
    Gateway(#[from] GatewayError),
    #[error(transparent)]
    Propose(#[from] ProposeError),
    #[error("the state machine rejected a command: {0:?}")]
    Rejected(Box<Rejection>),
    #[error(transparent)]
    Fatal(#[from] FatalError),
}

/// The shop's terms for sellers, and the gateway of their accounts.
pub struct Connect {
    /// What new drops get.
    pub terms: SellerTerms,
    /// Where creators can open accounts.
    pub countries: Vec<Country>,
    backend: Arc<dyn Backend>,
    gateways: Gateways,
    secrets: Option<Secrets>,
}

impl Connect {
    /// Errors: the file with the webhook secrets cannot be read.
    pub fn open(config: &NodeConfig, gateways: Gateways, backend: Arc<dyn Backend>) -> anyhow::Result<Self> {
        let sellers = &config.sellers;
        let mode = match config.payments.gateway {
            PaymentGateway::Sandbox => Mode::Sandbox,
            PaymentGateway::Stripe if gateways.key_mode == GatewayMode::StripeLive => Mode::Live,
            PaymentGateway::Stripe => Mode::Test,
        };
        let countries = |codes: &[String]| codes.iter().map(|code| code.parse()).collect::<Result<Vec<Country>, _>>();
        let direct = (sellers.payment == SellerPayment::Connect).then_some(mode);
        let terms = SellerTerms {
            direct,
            fee_basis_points: sellers.fee_percent.basis_points(),
            no_fee_countries: if direct.is_some() { countries(&sellers.no_fee_countries)? } else { Vec::new() },
        };
        let secrets = super::read_connect_webhook_secrets(&config.payments)?;
        Ok(Connect { terms, countries: countries(&sellers.countries)?, backend, gateways, secrets })
    }

    pub fn gateways(&self) -> &Gateways {
        &self.gateways
    }

    /// The terms for a command; `None` for the defaults.
    pub fn seller_terms(&self) -> Option<Box<SellerTerms>> {
        (self.terms != SellerTerms::default()).then(|| Box::new(self.terms.clone()))
    }

    /// Creates the creator's account unless there is one. Returns its id and a new onboarding link.
    pub async fn onboard(
        &self,
        mode: Mode,
        new: &NewAccount,
        shop_url: &str,
    ) -> Result<(String, String), ConnectError> {
        // A node with the wrong settings would replace a real account.
        let shop = read_state(&*self.backend, payments::shop_gateway)?.value;
        if shop.is_some_and(|shop| shop.mode != gateway_mode(mode)) {
            return Err(ConnectError::Rejected(Box::new(payments::Rejection::WrongGateway.into())));
        }
        let gateway = self.gateways.account_gateway(mode)?;
        let NewAccount { creator_id, country, .. } = *new;
        let digest = blake3::hash(format!("{}\0{}", new.email, new.name).as_bytes());
        let parameters = u32::from_le_bytes(*digest.as_bytes().first_chunk().expect("a hash has 32 bytes"));
        let seller = propose(&*self.backend, BeginOnboarding { creator_id, mode, country, parameters }).await?;
        let account_id = match seller.account_id.filter(|_| seller.onboarding.is_none()) {
            Some(id) => id,
            None => {
                let attempt = seller.attempt;
                let id = gateway.create_account(&format!("ld:{creator_id}:account:{attempt}"), new).await?;
                propose(&*self.backend, RecordAccount { creator_id, attempt, account_id: id.clone() }).await?;
                id
            }
        };
        let link = gateway.onboarding_link(&account_id, shop_url).await?;
        Ok((account_id, link))
    }

    /// Reads the status of an account at the gateway and records it.
    pub async fn refresh(&self, account_id: &str) -> Result<Account, ConnectError> {
        status::refresh(&*self.backend, &self.gateways, account_id).await
    }

    /// Stripe, acting on a creator's account; `None` if this node's key is not for that account's mode.
    pub fn stripe_for(&self, account: &Account) -> Option<Arc<dyn Gateway>> {
        self.gateways.stripe_for(account)
    }
}

impl Gateways {
    fn account_gateway(&self, mode: Mode) -> Result<&dyn AccountGateway, GatewayError> {
        let gateway = match mode {
            Mode::Sandbox => Some(&self.sandbox),
            _ => self.stripe.as_ref().filter(|_| self.key_mode == gateway_mode(mode)),
        };
        let missing = || GatewayError::Unavailable("this node has no key for the mode of the account".to_owned());
        gateway.and_then(|gateway| gateway.accounts()).ok_or_else(missing)
    }

    pub(super) fn stripe_for(&self, account: &connect::Account) -> Option<Arc<dyn Gateway>> {
        self.stripe.as_ref().filter(|_| self.key_mode == gateway_mode(account.mode))?.for_account(&account.id)
    }
}

fn gateway_mode(mode: Mode) -> GatewayMode {
    match mode {
        Mode::Sandbox => GatewayMode::Sandbox,
        Mode::Test => GatewayMode::StripeTest,
        Mode::Live => GatewayMode::StripeLive,
    }
}

async fn propose<C: TypedCommand + Send>(backend: &dyn Backend, command: C) -> Result<C::Reply, ConnectError> {
    let result = backend.propose_typed("connect", command).await?.result;
    result.map_err(|rejection| ConnectError::Rejected(Box::new(rejection)))
}
