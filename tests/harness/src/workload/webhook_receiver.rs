//! A creator's webhook server as specified by <https://www.standardwebhooks.com>: it accepts requests with a valid
//! signature and a recent timestamp. Implemented independently of the shop's code.

use std::collections::BTreeMap;
use std::net::{Ipv4Addr, SocketAddr};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use aws_lc_rs::hmac;
use axum::Router;
use axum::body::Bytes;
use axum::extract::State;
use axum::http::{HeaderMap, StatusCode};
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use serde_json::Value;
use tokio::net::TcpListener;

use crate::gateway::now_s;

/// The allowed clock difference, in seconds.
const TOLERANCE_S: u64 = 300;

/// The server. Clones share its state.
#[derive(Clone)]
pub struct WebhookReceiver {
    address: SocketAddr,
    state: Arc<Mutex<ReceiverState>>,
}

#[derive(Default)]
struct ReceiverState {
    secret: Vec<u8>,
    /// Accepted webhooks by id, with the number of deliveries.
    accepted: BTreeMap<String, (Value, usize)>,
    rejected: Vec<String>,
    /// Number of next valid deliveries that are answered with 500.
    failures_to_send: usize,
}

impl WebhookReceiver {
    /// Starts on a free port, until the process ends.
    pub async fn start() -> Result<Self> {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await?;
        let receiver = WebhookReceiver { address: listener.local_addr()?, state: Arc::default() };
        let router = Router::new().fallback(receive).with_state(receiver.clone());
        tokio::spawn(async move { axum::serve(listener, router).await });
        Ok(receiver)
    }

    pub fn url(&self) -> String {
        format!("http://{}/hooks", self.address)
    }

    /// Sets the secret, as shown by the shop: `whsec_` and base64.
    pub fn set_secret(&self, secret: &str) -> Result<()> {
        let bytes = BASE64_STANDARD.decode(secret.strip_prefix("whsec_").context("a secret begins with whsec_")?)?;
        self.state().secret = bytes;
        Ok(())
    }

    /// Answers the next `count` valid deliveries with 500.
    pub fn fail_next(&self, count: usize) {
        self.state().failures_to_send = count;
    }

    /// The accepted bodies, ordered by id.
    pub fn accepted(&self) -> Vec<Value> {
        self.state().accepted.values().map(|(body, _)| body.clone()).collect()
    }

    /// The reasons of all rejected deliveries.
    pub fn rejected(&self) -> Vec<String> {
        self.state().rejected.clone()
    }

    /// Verifies signature and timestamp.
    pub fn verify(&self, header: impl Fn(&str) -> Option<String>, body: &[u8]) -> Result<String> {
        let id = header("webhook-id").context("no webhook-id")?;
        let timestamp = header("webhook-timestamp").context("no webhook-timestamp")?;
        let signatures = header("webhook-signature").context("no webhook-signature")?;
        let at: u64 = timestamp.parse().context("the timestamp is not a number")?;
        let age = Duration::from_secs(now_s().abs_diff(at));
        ensure!(age.as_secs() <= TOLERANCE_S, "its timestamp differs by {} s", age.as_secs());
        let signed = [id.as_bytes(), b".", timestamp.as_bytes(), b".", body].concat();
        let key = hmac::Key::new(hmac::HMAC_SHA256, &self.state().secret);
        let is_good = |signature: &str| {
            let bytes = signature.strip_prefix("v1,").and_then(|text| BASE64_STANDARD.decode(text).ok());
            bytes.is_some_and(|bytes| hmac::verify(&key, &signed, &bytes).is_ok())
        };
        ensure!(signatures.split(' ').any(is_good), "no signature matches the secret");
        Ok(id)
    }

    fn state(&self) -> std::sync::MutexGuard<'_, ReceiverState> {
        self.state.lock().expect("no panic while it is locked")
    }
}

async fn receive(State(receiver): State<WebhookReceiver>, headers: HeaderMap, body: Bytes) -> StatusCode {
    let header = |name: &str| headers.get(name).and_then(|value| value.to_str().ok()).map(str::to_owned);
    match receiver.verify(header, &body) {
        Ok(id) => {
            let mut state = receiver.state();
            if state.failures_to_send > 0 {
                state.failures_to_send -= 1;
                return StatusCode::INTERNAL_SERVER_ERROR;
            }
            let value = serde_json::from_slice(&body).unwrap_or(Value::Null);
            state.accepted.entry(id).or_insert((value, 0)).1 += 1;
            StatusCode::NO_CONTENT
        }
        Err(why) => {
            receiver.state().rejected.push(format!("{why:#}"));
            StatusCode::BAD_REQUEST
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The example from the specification's reference libraries.
    const SECRET: &str = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";
    const ID: &str = "msg_p5jXN8AQM9LWM0D4loKWxJek";
    const BODY: &[u8] = br#"{"test": 2432232314}"#;
    const AT: &str = "1614265330";
    const SIGNATURE: &str = "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=";

    async fn rejection(signature: &str, at: &str) -> String {
        let receiver = WebhookReceiver::start().await.unwrap();
        receiver.set_secret(SECRET).unwrap();
        let header = |name: &str| {
            Some(match name {
                "webhook-id" => ID.to_owned(),
                "webhook-timestamp" => at.to_owned(),
                _ => signature.to_owned(),
            })
        };
        receiver.verify(header, BODY).map_or_else(|why| why.to_string(), |_| String::new())
    }

    #[tokio::test]
    async fn the_published_example_is_too_old_and_a_forged_one_is_rejected() {
        assert!(rejection(SIGNATURE, AT).await.contains("its timestamp differs"), "the example is of 2021");
        let now = now_s().to_string();
        assert!(rejection(SIGNATURE, &now).await.contains("no signature"), "the timestamp is signed too");
        let bytes = BASE64_STANDARD.decode(SECRET.strip_prefix("whsec_").unwrap()).unwrap();
        let key = hmac::Key::new(hmac::HMAC_SHA256, &bytes);
        let sign = |at: &str| {
            let signed = [ID.as_bytes(), b".", at.as_bytes(), b".", BODY].concat();
            format!("v1,{}", BASE64_STANDARD.encode(hmac::sign(&key, &signed)))
        };
        assert_eq!(sign(AT), SIGNATURE, "this is how the published example was made");
        assert_eq!(rejection(&format!("v1,AAAA v2,x {}", sign(&now)), &now).await, "", "one good one is enough");
    }
}
