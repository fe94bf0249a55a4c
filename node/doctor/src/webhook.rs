//! Whether Stripe sends its events to this shop, and whether their signatures match.

use std::sync::atomic::{AtomicU32, AtomicU64, Ordering};

use anyhow::Context;
use livedrop_config::SellerPayment;
use livedrop_proto::input::trim_invisible;
use livedrop_proto::rest::doctor::Finding;
use reqwest::Url;

use super::Doctor;
use super::finding::{Check, problems_or};
use livedrop_payments::stripe::setup::{SetupError, WebhookEndpoint, WebhookEndpoints};

const CHECK: Check = Check::Webhook;
/// Without these, the end of a payment, a refund or a dispute is only found by polling.
const PAYMENT_EVENTS: [&str; 6] = [
    "payment_intent.succeeded",
    "payment_intent.payment_failed",
    "charge.refunded",
    "charge.refund.updated",
    "charge.dispute.created",
    "charge.dispute.closed",
];
const ACCOUNT_EVENTS: [&str; 2] = ["account.updated", "account.application.deauthorized"];
/// Anybody can send a wrong signature. Once the secret has matched, only so many in a row are reported.
const MISMATCHES_AFTER_A_MATCH: u32 = 3;

/// The two endpoints that receive Stripe's events.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum WebhookKind {
    /// For the shop's own account.
    Shop,
    /// For creators' accounts.
    Connect,
}

impl WebhookKind {
    pub(super) fn path(self) -> &'static str {
        match self {
            WebhookKind::Shop => "/v1/webhooks/stripe",
            WebhookKind::Connect => "/v1/webhooks/stripe/connect",
        }
    }

    pub(super) fn option(self) -> &'static str {
        match self {
            WebhookKind::Shop => "payments.stripe_webhook_secrets_file",
            WebhookKind::Connect => "payments.stripe_connect_webhook_secrets_file",
        }
    }

    fn events(self) -> impl Iterator<Item = &'static str> {
        PAYMENT_EVENTS.into_iter().chain(ACCOUNT_EVENTS.into_iter().filter(move |_| self == WebhookKind::Connect))
    }
}

/// What this node knows about the secret of one endpoint.
#[derive(Default)]
pub(super) struct WebhookSetup {
    pub has_file: bool,
    has_secret: bool,
    matching: AtomicU64,
    others: AtomicU64,
    /// Since the last match.
    mismatches: AtomicU32,
}

impl WebhookSetup {
    /// `file` is empty if there is none.
    pub fn read(file: &str) -> anyhow::Result<Self> {
        if file.is_empty() {
            return Ok(WebhookSetup::default());
        }
        let text = std::fs::read_to_string(file).with_context(|| format!("the file {file}"))?;
        let has_secret = text.lines().any(|line| trim_invisible(line).starts_with("whsec_"));
        Ok(WebhookSetup { has_file: true, has_secret, ..WebhookSetup::default() })
    }

    pub fn record(&self, is_valid: bool) {
        if is_valid {
            self.matching.fetch_add(1, Ordering::Relaxed);
            self.mismatches.store(0, Ordering::Relaxed);
        } else {
            self.others.fetch_add(1, Ordering::Relaxed);
            self.mismatches.fetch_add(1, Ordering::Relaxed);
        }
    }

    /// How many signatures have matched since the start, and how many have not.
    pub fn counts(&self) -> (u64, u64) {
        (self.matching.load(Ordering::Relaxed), self.others.load(Ordering::Relaxed))
    }

    fn has_matched(&self) -> bool {
        self.matching.load(Ordering::Relaxed) > 0
    }

    fn problem(&self, kind: WebhookKind) -> Option<Finding> {
        let (path, option) = (kind.path(), kind.option());
        let advice = format!("Put the endpoint's signing secret (whsec_…) into {option}, and restart the node.");
        if !self.has_file {
            let message = format!("{option} is not set, so events are rejected and Stripe is only polled.");
            return Some(CHECK.warning(message, advice));
        }
        if !self.has_secret {
            return Some(CHECK.error(format!("{option} contains no signing secret."), advice));
        }
        let mismatches = self.mismatches.load(Ordering::Relaxed);
        let least = if self.has_matched() { MISMATCHES_AFTER_A_MATCH } else { 1 };
        (mismatches >= least).then(|| {
            CHECK.warning(
                format!("The signature of the latest event at {path} matched no secret ({mismatches} in a row)."),
                format!("If Stripe's dashboard shows failed deliveries, the secret is wrong. {advice}"),
            )
        })
    }
}

pub(super) async fn check(doctor: &Doctor) -> Vec<Finding> {
    let Some(client) = &doctor.stripe.client else {
        return vec![CHECK.skipped("The sandbox needs no webhook.")];
    };
    let mut endpoints = client.webhook_endpoints().await;
    let uses_connect = doctor.config.sellers.payment == SellerPayment::Connect;
    let mut findings = Vec::new();
    for (kind, is_needed) in [(WebhookKind::Shop, !uses_connect), (WebhookKind::Connect, uses_connect)] {
        let setup = doctor.stripe.webhook(kind);
        if !is_needed && !setup.has_file {
            continue;
        }
        let url = format!("{}{}", doctor.parts.public_url, kind.path());
        if let Ok(endpoints) = &mut endpoints
            && endpoint_problem(kind, &url, endpoints).is_some()
        {
            // Servers that are only compatible with Stripe have no such list.
            endpoints.data.extend(client.thin_endpoints().await.unwrap_or_default());
        }
        let at_stripe = match &endpoints {
            Ok(endpoints) => endpoint_problem(kind, &url, endpoints),
            Err(error) => Some(not_listed(&url, error)),
        };
        let secret = match setup.has_matched() {
            true => "The secret has matched an event.",
            false => "The secret is untested: no event has reached this node since it started.",
        };
        let passed = CHECK.ok(format!("Stripe has an enabled endpoint for {url}. {secret}"));
        findings.extend(problems_or(at_stripe.into_iter().chain(setup.problem(kind)).collect(), passed));
    }
    findings
}

fn not_listed(url: &str, error: &SetupError) -> Finding {
    let advice = match error {
        SetupError::Forbidden => "Give the key read access to webhook endpoints",
        SetupError::KeyRejected | SetupError::Unreachable(_) => "Fix the gateway first",
        SetupError::Status(_) | SetupError::Unreadable => "Try again in a minute",
    };
    CHECK.unknown(
        format!("The webhook endpoints could not be listed: {error}."),
        format!("{advice}, or look for {url} in Stripe's dashboard."),
    )
}

fn endpoint_problem(kind: WebhookKind, url: &str, endpoints: &WebhookEndpoints) -> Option<Finding> {
    let wanted = location(url);
    let is_ours = |endpoint: &&WebhookEndpoint| location(&endpoint.url) == wanted;
    let ours: Vec<&WebhookEndpoint> = endpoints.data.iter().filter(is_ours).collect();
    let events: Vec<&str> = kind.events().collect();
    if ours.is_empty() {
        if endpoints.has_more {
            let message = format!("{url} is not among the first 100 webhook endpoints.");
            return Some(CHECK.unknown(message, "Look for it in Stripe's dashboard."));
        }
        let mut others = endpoints.data.iter().filter_map(|endpoint| location(&endpoint.url));
        let other = others.find(|other| other.ends_with(kind.path()));
        let scope = if kind == WebhookKind::Connect { " for connected accounts" } else { "" };
        let advice = format!("Add it in Stripe's dashboard{scope}, with the events {}.", events.join(", "));
        // The other URL may be that of a single node, or of another shop.
        return Some(match other {
            Some(other) => {
                CHECK.warning(format!("Stripe has no webhook endpoint for {url}, only for {other}."), advice)
            }
            None => CHECK.error(format!("Stripe has no webhook endpoint for {url}."), advice),
        });
    }
    let enabled = ours.iter().filter(|endpoint| endpoint.status == "enabled");
    let selected: Vec<&str> = enabled.flat_map(|endpoint| &endpoint.enabled_events).map(String::as_str).collect();
    if selected.is_empty() {
        return Some(
            CHECK.error(format!("The webhook endpoint {url} is disabled."), "Enable it in Stripe's dashboard."),
        );
    }
    let is_for_connect = kind == WebhookKind::Connect;
    if ours.iter().all(|endpoint| endpoint.application.is_some() != is_for_connect) {
        let wanted = if is_for_connect { "connected accounts" } else { "your own account" };
        return Some(CHECK.warning(
            format!("The webhook endpoint {url} does not listen to events on {wanted}."),
            format!("Add it again in Stripe's dashboard, for events on {wanted}, and use its new signing secret."),
        ));
    }
    let missing: Vec<&str> = events.into_iter().filter(|event| !selected.contains(event)).collect();
    (!selected.contains(&"*") && !missing.is_empty()).then(|| {
        let message = format!("The webhook endpoint {url} does not get {}.", missing.join(", "));
        CHECK.warning(message, "Add these events to it in Stripe's dashboard.")
    })
}

/// A URL without login and query, which may hold secrets.
fn location(url: &str) -> Option<String> {
    let url = Url::parse(url).ok()?;
    Some(format!("{}{}", url.origin().ascii_serialization(), url.path()))
}

#[cfg(test)]
mod tests {
    use livedrop_proto::rest::doctor::FindingStatus;

    use super::*;

    const URL: &str = "https://shop.example/v1/webhooks/stripe";

    fn problem(kind: WebhookKind, endpoints: &[(&str, &str, &[&str])]) -> Option<Finding> {
        let endpoint = |(url, status, events): &(&str, &str, &[&str])| WebhookEndpoint {
            url: (*url).to_owned(),
            status: (*status).to_owned(),
            enabled_events: events.iter().map(|event| (*event).to_owned()).collect(),
            application: (kind == WebhookKind::Connect).then(|| "ca_1".to_owned()),
        };
        let endpoints = WebhookEndpoints { data: endpoints.iter().map(endpoint).collect(), has_more: false };
        endpoint_problem(kind, URL, &endpoints)
    }

    #[test]
    fn enabled_endpoints_with_the_same_url_count_together() {
        let (first, rest) = PAYMENT_EVENTS.split_at(2);
        let spelled_otherwise = "https://SHOP.example:443/v1/webhooks/stripe?from=stripe";
        assert_eq!(problem(WebhookKind::Shop, &[(URL, "enabled", first), (spelled_otherwise, "enabled", rest)]), None);
        let partial = problem(WebhookKind::Shop, &[(URL, "enabled", rest), (URL, "disabled", &["*"])]).unwrap();
        assert!(partial.message.ends_with("get payment_intent.succeeded, payment_intent.payment_failed."));
        let connect = problem(WebhookKind::Connect, &[(URL, "enabled", &PAYMENT_EVENTS)]).unwrap();
        assert!(connect.message.contains("account.updated"), "{connect:?}");
    }

    #[test]
    fn an_endpoint_for_the_wrong_accounts_is_named() {
        for (kind, application) in [(WebhookKind::Connect, None), (WebhookKind::Shop, Some("ca_1".to_owned()))] {
            let (status, enabled_events) = ("enabled".to_owned(), vec!["*".to_owned()]);
            let data = vec![WebhookEndpoint { url: URL.to_owned(), status, enabled_events, application }];
            let finding = endpoint_problem(kind, URL, &WebhookEndpoints { data, has_more: false }).unwrap();
            assert!(finding.message.contains("does not listen to events on"), "{finding:?}");
        }
    }

    #[test]
    fn another_url_is_named_without_its_secrets() {
        let other = "https://user:hunter2@old.example/v1/webhooks/stripe?key=hunter2";
        let finding = problem(WebhookKind::Shop, &[(other, "enabled", &["*"])]).unwrap();
        assert!(finding.message.ends_with("only for https://old.example/v1/webhooks/stripe."), "{finding:?}");
        assert_eq!(problem(WebhookKind::Shop, &[]).unwrap().status, FindingStatus::Error);
    }

    #[test]
    fn a_single_forged_event_casts_no_doubt_on_a_secret_that_has_matched() {
        let setup = WebhookSetup { has_file: true, has_secret: true, ..WebhookSetup::default() };
        let is_reported_after = |is_valid| {
            setup.record(is_valid);
            setup.problem(WebhookKind::Shop).is_some()
        };
        let reported = [false, true, false, false, false, true].map(is_reported_after);
        assert_eq!(reported, [true, false, false, false, true, false]);
    }
}
