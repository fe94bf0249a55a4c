//! Charges and refunds orders through an external payment gateway.
//!
//! ```text
//!  REST: pay, cancel, refund ─► log: intent ─► worker (leader only) ─► gateway ─► log: result ─► worker …
//!  Stripe: a webhook ─► any node queries the gateway ─────────────────────────► log: result
//! ```
//!
//! Every gateway call is preceded by an intent in the replicated log and followed by its result, so a new leader
//! continues where the last one stopped. The state machine of a payment is in the domain (module `payments`).

pub mod audit;
mod config;
pub mod connect;
pub mod gateway;
mod gateway_setting;
mod instrument;
mod metrics;
pub mod payee;
mod queue;
pub mod redirect;
mod sandbox;
pub mod signature;
pub mod steps;
pub mod stripe;
pub mod testing;
pub mod worker;

pub use config::PaymentConfig;
pub use gateway_setting::GatewaySetting;
pub use sandbox::SANDBOX_BANK_PATH;

use std::sync::Arc;
use std::time::Duration;

use anyhow::Context;
use livedrop_config::{GatewaySource, NodeConfig, PaymentGateway, Payments};
use livedrop_domain::Timestamp;
use livedrop_domain::books::payments::{self as domain, GatewayMode};
use livedrop_domain::checking::fault_injection::{self, Bug};
use livedrop_proto::input::trim_invisible;

use self::gateway::Gateway;
use self::sandbox::Sandbox;
use self::signature::{Secrets, SignatureError, StripeEvent};
use self::stripe::budget::Budget;
use self::stripe::refusals::Refusals;
use self::stripe::{Settings, Stripe};
use livedrop_consensus::backend::Backend;

/// All configured gateways. A payment stays with the gateway that it started with.
#[derive(Clone)]
pub struct Gateways {
    sandbox: Arc<dyn Gateway>,
    stripe: Option<Arc<dyn Gateway>>,
    /// The mode of the key for Stripe; `Sandbox` without one.
    key_mode: GatewayMode,
    /// The shop's domain, which is registered on creators' accounts for wallets.
    wallet_domain: Option<String>,
    refusals: Arc<Refusals>,
}

impl Gateways {
    /// Opens the configured gateways. The sandbox is always included, since older payments may use it.
    ///
    /// Errors: a key file cannot be read or holds no key.
    pub fn open(config: &Payments, backend: Arc<dyn Backend>) -> anyhow::Result<Self> {
        Self::open_with_budget(config, backend, None)
    }

    /// The same, with the budget that limits the calls to Stripe.
    pub fn open_with_budget(
        config: &Payments,
        backend: Arc<dyn Backend>,
        budget: Option<Arc<dyn Budget>>,
    ) -> anyhow::Result<Self> {
        let key = read_stripe_key(config)?;
        let key_mode = match &key {
            None => GatewayMode::Sandbox,
            Some(key) if stripe::is_test_key(key) => GatewayMode::StripeTest,
            Some(_) => GatewayMode::StripeLive,
        };
        let refusals = Arc::<Refusals>::default();
        let stripe = key.map(|key| {
            let deadline = Duration::from_millis(config.call_timeout_ms);
            let return_url = Some(config.stripe_return_url.clone()).filter(|url| !url.is_empty());
            let calls_per_second = config.calls_per_second;
            let settings = Settings {
                deadline,
                return_url,
                calls_per_second,
                budget,
                publishable_key: Some(config.stripe_publishable_key.clone()).filter(|key| !key.is_empty()),
                refusals: refusals.clone(),
                ..Settings::new(&config.stripe_url, key)
            };
            anyhow::Ok(Arc::new(Stripe::new(settings)?) as Arc<dyn Gateway>)
        });
        let stripe = stripe.transpose()?;
        Ok(Gateways { sandbox: Arc::new(Sandbox::new(backend)), stripe, key_mode, wallet_domain: None, refusals })
    }

    /// The sandbox, and a replacement for Stripe.
    pub fn with_stripe(backend: Arc<dyn Backend>, stripe: Arc<dyn Gateway>) -> Self {
        Gateways {
            sandbox: Arc::new(Sandbox::new(backend)),
            stripe: Some(stripe),
            key_mode: GatewayMode::StripeLive,
            wallet_domain: None,
            refusals: Arc::default(),
        }
    }

    /// Stripe, if this node has a key for it.
    pub fn stripe(&self) -> Option<Arc<dyn Gateway>> {
        self.stripe.clone()
    }

    /// What Stripe has refused that an operator has to put right.
    pub fn refusals(&self) -> Arc<Refusals> {
        self.refusals.clone()
    }

    /// Registers the shop's domain on creators' accounts.
    #[must_use]
    pub fn with_public_url(self, public_url: &str) -> Self {
        Gateways { wallet_domain: wallet_domain(public_url), ..self }
    }

    /// The gateway of a payment, acting on the account that the payment belongs to.
    pub fn for_payment(&self, payment: &domain::Payment) -> Option<Arc<dyn Gateway>> {
        let gateway = match payment.gateway {
            domain::Gateway::Sandbox => &self.sandbox,
            domain::Gateway::Stripe => self.stripe.as_ref()?,
        };
        match payment.account() {
            Some(id) if !fault_injection::is_active(Bug::WrongAccount) => gateway.for_account(id),
            _ => Some(gateway.clone()),
        }
    }

    fn get(&self, gateway: domain::Gateway) -> Option<&dyn Gateway> {
        match gateway {
            domain::Gateway::Sandbox => Some(&*self.sandbox),
            domain::Gateway::Stripe => self.stripe.as_deref(),
        }
    }
}

/// The domain to register for wallets, which work only over HTTPS and with a domain name.
pub fn wallet_domain(public_url: &str) -> Option<String> {
    let url = reqwest::Url::parse(public_url).ok().filter(|url| url.scheme() == "https")?;
    url.domain().filter(|domain| domain.contains('.')).map(str::to_owned)
}

/// Verifies the webhooks of Stripe.
pub struct StripeWebhooks {
    pub gateway: Arc<dyn Gateway>,
    secrets: Secrets,
}

impl StripeWebhooks {
    /// From the configuration; `None` without Stripe or without webhook secrets.
    ///
    /// Errors: the secrets file cannot be read.
    pub fn open(config: &Payments, gateways: &Gateways) -> anyhow::Result<Option<Self>> {
        let (Some(gateway), Some(secrets)) = (&gateways.stripe, read_webhook_secrets(config)?) else {
            return Ok(None);
        };
        Ok(Some(StripeWebhooks { gateway: gateway.clone(), secrets }))
    }

    /// With a single webhook secret.
    pub fn for_test(gateway: Arc<dyn Gateway>, secret: &str) -> Self {
        StripeWebhooks { gateway, secrets: Secrets::new([secret]) }
    }

    /// Verifies the signature and age of a webhook and returns its event; `None` when it does not concern a payment.
    pub fn verify(&self, header: &str, body: &[u8], now: Timestamp) -> Result<Option<StripeEvent>, SignatureError> {
        signature::verify(header, body, &self.secrets, now)
    }
}

/// The configured terms of new payments.
pub fn payment_config(node: &NodeConfig) -> PaymentConfig {
    let config = &node.payments;
    PaymentConfig {
        is_gateway_named: node.sources.gateway == GatewaySource::Named,
        gateway: match config.gateway {
            PaymentGateway::Sandbox => domain::Gateway::Sandbox,
            PaymentGateway::Stripe => domain::Gateway::Stripe,
        },
        hold_ms: config.hold_seconds * 1_000,
        give_up_ms: config.give_up_seconds * 1_000,
    }
}

/// The configured limits of the payment worker.
pub fn worker_limits(config: &Payments) -> worker::WorkerLimits {
    metrics::describe();
    worker::WorkerLimits {
        concurrent_calls: config.concurrency,
        backoff_max: Duration::from_millis(config.retry_max_ms),
    }
}

/// The secret key for Stripe's API; `None` if there is none.
pub fn read_stripe_key(config: &Payments) -> anyhow::Result<Option<String>> {
    let file = &config.stripe_key_file;
    if file.is_empty() {
        return Ok(None);
    }
    let key = read_secret(file).context("reading Stripe's key")?;
    let card_field_key = &config.stripe_publishable_key;
    // Otherwise Stripe does not find the cards of the card field, and every buyer is declined.
    anyhow::ensure!(
        card_field_key.is_empty() || stripe::is_test_key(card_field_key) == stripe::is_test_key(&key),
        "payments.stripe_publishable_key and the key in {file} must both be for Stripe's test mode, or both for live \
         payments"
    );
    Ok(Some(key))
}

/// With which Stripe signs its webhooks; `None` without them or without Stripe.
pub fn read_webhook_secrets(config: &Payments) -> anyhow::Result<Option<Secrets>> {
    read_secrets(config, &config.stripe_webhook_secrets_file)
}

/// The same for the events of creators' accounts.
pub fn read_connect_webhook_secrets(config: &Payments) -> anyhow::Result<Option<Secrets>> {
    read_secrets(config, &config.stripe_connect_webhook_secrets_file)
}

fn read_secrets(config: &Payments, file: &str) -> anyhow::Result<Option<Secrets>> {
    if file.is_empty() || config.stripe_key_file.is_empty() {
        return Ok(None);
    }
    let text = std::fs::read_to_string(file).with_context(|| format!("the file {file}"));
    let text = text.context("reading the secrets of Stripe's webhooks")?;
    Ok(Some(Secrets::new(text.lines().map(trim_invisible).filter(|line| !line.is_empty()))))
}

fn read_secret(file: &str) -> anyhow::Result<String> {
    let text = std::fs::read_to_string(file).with_context(|| format!("the file {file}"))?;
    let key = trim_invisible(&text);
    anyhow::ensure!(
        !key.is_empty() && key.bytes().all(|byte| byte.is_ascii_graphic()),
        "{file} must contain a single key"
    );
    Ok(key.to_owned())
}

#[cfg(test)]
mod tests {
    use livedrop_config::Flags;
    use livedrop_fakes::FakeBackend;

    use super::*;

    #[test]
    fn a_test_key_and_a_live_key_are_refused() {
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(file.path(), "sk_live_1\n").unwrap();
        for (card_field_key, is_good) in [("", true), ("pk_live_1", true), ("pk_test_1", false)] {
            let text = format!(
                r#"
                [cluster]
                id = "shop"
                members = [{{ id = 1, peer = "127.0.0.1:9090", http = "http://127.0.0.1:8080" }}]
                [payments]
                stripe_url = "http://127.0.0.1"
                stripe_key_file = "{}"
                stripe_publishable_key = "{card_field_key}"
                "#,
                file.path().display()
            );
            let config = NodeConfig::parse(Some(("shop.toml", &text)), std::iter::empty(), Flags::default()).unwrap();
            let gateways = Gateways::open(&config.payments, Arc::new(FakeBackend::at(Timestamp(0))));
            assert_eq!(gateways.is_ok(), is_good, "{card_field_key}");
        }
    }
}
