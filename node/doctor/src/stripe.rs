//! The payment gateway and its key, and the clock, for which Stripe's is the reference.

use livedrop_config::{PaymentGateway, Payments};
use livedrop_domain::books::payments::{self, GatewayMode};
use livedrop_domain::machine::event_log;
use livedrop_proto::rest::doctor::Finding;

use super::finding::{Check, duration, problems_or};
use super::webhook::{WebhookKind, WebhookSetup};
use super::{Doctor, REQUEST_TIMEOUT};
use livedrop_consensus::backend::read_state;
use livedrop_payments::read_stripe_key;
use livedrop_payments::stripe::setup::{OwnAccount, SetupClient, SetupError};

/// Drops open this much early or late with a larger offset.
const CLOCK_WARNING_S: u64 = 5;
/// Signatures of webhooks and draws fail at five minutes.
const CLOCK_ERROR_S: u64 = 60;
pub(super) const REPLACE_KEY: &str =
    "Put a current secret key from Stripe's dashboard into payments.stripe_key_file, and restart the node.";
const SYNC_CLOCK: &str = "Enable NTP on this machine, for example with `timedatectl set-ntp true`.";

/// Stripe as this node's configuration had it at the start.
pub(super) struct StripeSetup {
    /// `None` with the sandbox.
    pub client: Option<SetupClient>,
    /// For the self-test.
    pub key: Option<String>,
    shop_webhook: WebhookSetup,
    connect_webhook: WebhookSetup,
}

impl StripeSetup {
    pub fn new(config: &Payments) -> anyhow::Result<Self> {
        let key = read_stripe_key(config)?.filter(|_| config.gateway == PaymentGateway::Stripe);
        let client = key.clone().map(|key| SetupClient::new(&config.stripe_url, key, REQUEST_TIMEOUT)).transpose()?;
        let webhook = |file: &str| WebhookSetup::read(if client.is_some() { file } else { "" });
        let shop_webhook = webhook(&config.stripe_webhook_secrets_file)?;
        let connect_webhook = webhook(&config.stripe_connect_webhook_secrets_file)?;
        Ok(StripeSetup { client, key, shop_webhook, connect_webhook })
    }

    pub fn webhook(&self, kind: WebhookKind) -> &WebhookSetup {
        match kind {
            WebhookKind::Shop => &self.shop_webhook,
            WebhookKind::Connect => &self.connect_webhook,
        }
    }
}

/// Whether a finding says that the key is revoked, which stops all payments and never passes by itself.
pub(super) fn is_key_rejected(finding: &Finding) -> bool {
    finding.advice.as_deref() == Some(REPLACE_KEY)
}

pub(super) async fn check(doctor: &Doctor) -> Vec<Finding> {
    let Some(client) = &doctor.stripe.client else {
        let sandbox = Check::Gateway.problem(
            !doctor.public_url.is_local_trial(),
            "The gateway is the sandbox: buyers get orders without paying real money.",
            "Set payments.gateway = \"stripe\" and Stripe's keys on every node.",
        );
        let no_reference = Check::Clock.skipped("Without Stripe there is no clock to compare with.");
        let gateway = other_mode(doctor, GatewayMode::Sandbox).unwrap_or(sandbox);
        return vec![gateway, behind_the_cluster(doctor).unwrap_or(no_reference)];
    };
    let account = client.account().await;
    let mut findings = gateway(doctor, client, account.result).await;
    findings.push(clock(doctor, account.clock_offset_s));
    findings
}

async fn gateway(doctor: &Doctor, client: &SetupClient, account: Result<OwnAccount, SetupError>) -> Vec<Finding> {
    let check = Check::Gateway;
    let charges_enabled = match account {
        Err(SetupError::Forbidden) => client.read_payments().await.map(|()| None),
        account => account.map(|account| account.charges_enabled),
    };
    let mut problems = Vec::from_iter(match &charges_enabled {
        Ok(Some(false)) if client.is_live() => Some(check.error(
            "Stripe says that the account cannot take live charges.",
            "Complete what Stripe's dashboard asks for to activate the account.",
        )),
        Ok(_) => None,
        Err(error @ SetupError::KeyRejected) => {
            Some(check.error(format!("{error}, so this node can neither charge nor refund."), REPLACE_KEY))
        }
        Err(SetupError::Forbidden) => Some(check.error(
            "Stripe does not let this key read payments (403).",
            "Give the key write access to payment intents, charges and refunds, or use a secret key.",
        )),
        Err(error @ SetupError::Unreachable(_)) => Some(check.error(
            format!("{error}."),
            "Allow outbound HTTPS from this node, and check payments.stripe_url and https://status.stripe.com.",
        )),
        Err(error) => Some(check.unknown(format!("The key was not checked: {error}."), "Try again in a minute.")),
    });
    let mode = if client.is_live() { GatewayMode::StripeLive } else { GatewayMode::StripeTest };
    problems.extend(other_mode(doctor, mode).or_else(|| {
        (!client.is_live()).then(|| {
            check.warning(
                "The key is for Stripe's test mode: test cards are accepted, and no real money moves.",
                "Before you sell, use the live secret key, publishable key and webhook secret on every node.",
            )
        })
    }));
    if doctor.config.payments.stripe_publishable_key.is_empty() {
        problems.push(check.warning(
            "There is no publishable key, so the shop's pages cannot take cards.",
            "Set payments.stripe_publishable_key, unless buyers pay through the API only.",
        ));
    }
    let passed = match charges_enabled {
        Ok(Some(true)) => "Stripe accepts the live key, and the account can take charges.",
        _ => "Stripe accepts the live key. It does not tell this key whether the account can take charges.",
    };
    problems_or(problems, check.ok(passed))
}

/// The finding if the cluster has recorded a gateway with more real money than this node's.
fn other_mode(doctor: &Doctor, own: GatewayMode) -> Option<Finding> {
    let shop = read_state(&*doctor.parts.backend, payments::shop_gateway).ok()?.value?.mode;
    let name = |mode| match mode {
        GatewayMode::Sandbox => "the sandbox",
        GatewayMode::StripeTest => "Stripe's test mode",
        GatewayMode::StripeLive => "Stripe's live mode",
    };
    (own < shop).then(|| {
        Check::Gateway.error(
            format!("The shop uses {}, but this node is set up for {}.", name(shop), name(own)),
            "Restart it with the same [payments] section and key as the other nodes.",
        )
    })
}

fn clock(doctor: &Doctor, offset_s: Option<i64>) -> Finding {
    match offset_s {
        Some(offset_s) if offset_s.unsigned_abs() > CLOCK_WARNING_S => {
            let seconds = offset_s.unsigned_abs();
            let direction = if offset_s > 0 { "ahead of" } else { "behind" };
            let message = format!("The clock is {} {direction} Stripe's.", duration(seconds));
            Check::Clock.problem(seconds > CLOCK_ERROR_S, message, SYNC_CLOCK)
        }
        Some(_) => behind_the_cluster(doctor)
            .unwrap_or_else(|| Check::Clock.ok(format!("The clock is within {CLOCK_WARNING_S} seconds of Stripe's."))),
        None => behind_the_cluster(doctor).unwrap_or_else(|| {
            Check::Clock.unknown(
                "Stripe's time could not be read, so there is no clock to compare with.",
                "Fix the gateway first, or check the clock with `timedatectl`.",
            )
        }),
    }
}

/// The cluster's time is taken from the leader's clock, and does not go back by itself.
fn behind_the_cluster(doctor: &Doctor) -> Option<Finding> {
    let backend = &*doctor.parts.backend;
    let cluster = read_state(backend, event_log::meta).ok()?.value.clock;
    let seconds = cluster.0.saturating_sub(backend.now().0) / 1_000;
    (seconds > CLOCK_WARNING_S).then(|| {
        Check::Clock.warning(
            format!(
                "The clock is {} behind the cluster's time: it is slow, or a leader's clock was fast.",
                duration(seconds)
            ),
            "Enable NTP on all nodes. After a fast clock, the cluster's time runs at half speed until it is right.",
        )
    })
}
