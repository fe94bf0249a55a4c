//! Sends webhooks with realistic problems: duplicated, delayed, reordered, with old timestamps, or forged. Each target
//! gets every event, with retries until it succeeds.

use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use anyhow::Result;
use aws_lc_rs::hmac;
use data_encoding::HEXLOWER;
use reqwest::Client;
use serde_json::Value;
use tokio::sync::watch;

use super::clock;
use crate::rng::SeededRng;
use crate::wait;

/// The response timeout.
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(5);
/// The maximum number of attempts. Stripe retries for three days.
const ATTEMPTS_MAX: u32 = 6;
const FIRST_RETRY_DELAY: Duration = Duration::from_millis(100);
/// The age of old timestamps, in seconds; the tolerance is five minutes.
const OLD_TIMESTAMP_AGE_S: u64 = 3_600;

/// The targets, and how to deliver to them.
pub struct WebhookTargets {
    pub urls: Vec<String>,
    pub secret: String,
    /// One of them is chosen at random for each event.
    pub behaviors: Vec<DeliveryBehavior>,
    pub seed: SeededRng,
}

/// How an event is delivered.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DeliveryBehavior {
    Normal,
    Twice,
    /// It is held back until the next event was sent.
    Reordered,
    /// It is delivered after this delay.
    Delayed(Duration),
    /// One delivery has an invalid signature.
    Forged,
    /// One delivery has a valid signature with an old timestamp.
    OldTimestamp,
}

/// An attempted delivery.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Delivery {
    pub url: String,
    pub event_id: String,
    pub kind: &'static str,
    pub behavior: DeliveryBehavior,
    /// The status of the response, if there was one.
    pub status: Option<u16>,
}

/// The webhook sender. Clones share its state.
#[derive(Clone)]
pub(super) struct WebhookSender {
    client: Client,
    state: Arc<Mutex<SenderState>>,
    pending: watch::Sender<usize>,
}

#[derive(Default)]
struct SenderState {
    targets: Option<WebhookTargets>,
    held_back: Option<PendingEvent>,
    deliveries: Vec<Delivery>,
}

/// An event to deliver.
#[derive(Clone)]
struct PendingEvent {
    urls: Vec<String>,
    secret: String,
    event_id: String,
    kind: &'static str,
    behavior: DeliveryBehavior,
    body: String,
}

impl WebhookSender {
    pub fn new() -> Result<Self> {
        let client = Client::builder().timeout(RESPONSE_TIMEOUT).no_proxy().build()?;
        Ok(WebhookSender { client, state: Arc::default(), pending: watch::Sender::new(0) })
    }

    pub fn set_targets(&self, targets: WebhookTargets) {
        assert!(!targets.behaviors.is_empty(), "there is a behavior to choose");
        self.state().targets = Some(targets);
    }

    /// Delivers an event in tasks of its own, without waiting.
    pub fn send(&self, kind: &'static str, event: &Value) {
        let due = self.state().next_events(kind, event);
        for pending in due {
            for url in pending.urls.clone() {
                self.pending.send_modify(|count| *count += 1);
                tokio::spawn(self.clone().deliver(url, pending.clone()));
            }
        }
    }

    pub fn deliveries(&self) -> Vec<Delivery> {
        self.state().deliveries.clone()
    }

    pub fn pending(&self) -> usize {
        *self.pending.borrow()
    }

    async fn deliver(self, url: String, pending: PendingEvent) {
        let times = match pending.behavior {
            DeliveryBehavior::Delayed(time) => {
                tokio::time::sleep(time).await;
                1
            }
            DeliveryBehavior::Twice => 2,
            _ => 1,
        };
        for _ in 0..times {
            self.deliver_once(&url, &pending).await;
        }
        self.pending.send_modify(|count| *count -= 1);
    }

    /// Retries until the target succeeds. Deliveries that must be rejected are sent once.
    async fn deliver_once(&self, url: &str, pending: &PendingEvent) {
        let tries = if matches!(pending.behavior, DeliveryBehavior::Forged | DeliveryBehavior::OldTimestamp) {
            1
        } else {
            ATTEMPTS_MAX
        };
        let mut gap = FIRST_RETRY_DELAY;
        for _ in 0..tries {
            let request = self.client.post(url).header("stripe-signature", pending.signature());
            let answer = request.header("content-type", "application/json").body(pending.body.clone()).send().await;
            let status = answer.ok().map(|answer| answer.status().as_u16());
            let PendingEvent { event_id, kind, behavior, .. } = pending.clone();
            self.state().deliveries.push(Delivery { url: url.to_owned(), event_id, kind, behavior, status });
            if status.is_some_and(|status| (200..300).contains(&status)) {
                return;
            }
            wait::delay(gap).await;
            gap *= 2;
        }
    }

    fn state(&self) -> MutexGuard<'_, SenderState> {
        self.state.lock().expect("no panic while it is locked")
    }
}

impl SenderState {
    /// The events to send now. One that was held back follows the next.
    fn next_events(&mut self, kind: &'static str, event: &Value) -> Vec<PendingEvent> {
        let Some(listeners) = &mut self.targets else { return Vec::new() };
        let behavior = listeners.behaviors[listeners.seed.below(listeners.behaviors.len() as u64) as usize];
        let event_id = event["id"].as_str().unwrap_or_default().to_owned();
        let (urls, secret) = (listeners.urls.clone(), listeners.secret.clone());
        let pending = PendingEvent { urls, secret, event_id, kind, behavior, body: event.to_string() };
        match (behavior, self.held_back.take()) {
            (DeliveryBehavior::Reordered, None) => {
                self.held_back = Some(pending);
                Vec::new()
            }
            (_, held_back) => std::iter::once(pending).chain(held_back).collect(),
        }
    }
}

impl PendingEvent {
    fn signature(&self) -> String {
        let at = if self.behavior == DeliveryBehavior::OldTimestamp {
            clock::now_s() - OLD_TIMESTAMP_AGE_S
        } else {
            clock::now_s()
        };
        let secret = if self.behavior == DeliveryBehavior::Forged { "whsec_of_a_forger" } else { self.secret.as_str() };
        let key = hmac::Key::new(hmac::HMAC_SHA256, secret.as_bytes());
        let tag = hmac::sign(&key, format!("{at}.{}", self.body).as_bytes());
        format!("t={at},v1={}", HEXLOWER.encode(tag.as_ref()))
    }
}
