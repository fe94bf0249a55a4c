//! Makes exposed keys useless: deactivates their accounts, and revokes their certificates.

use std::time::Duration;

use anyhow::Context;
use aws_lc_rs::rand::SystemRandom;
use aws_lc_rs::signature::{ECDSA_P256_SHA256_FIXED_SIGNING, EcdsaKeyPair, KeyPair};
use base64::prelude::{BASE64_URL_SAFE_NO_PAD as BASE64, Engine};
use http::header::CONTENT_TYPE;
use instant_acme::{Error, Key, Problem};
use livedrop_domain::Timestamp;
use livedrop_domain::operating::https::{Account, Certificate, State, Step, Target};
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer, PrivatePkcs8KeyDer};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::json;
use tokio::time::Instant;

use super::client::RESPONSE_BYTES_MAX;
use super::failure::kind_of;
use super::{CertificateWorker, Timers};
use livedrop_http_client::http_response::read_body;

/// The pause after a request that has failed.
const PAUSE: Duration = Duration::from_secs(60);
/// How long a leader asks a CA that the shop no longer uses to deactivate an account. That CA may have shut down.
pub(super) const PATIENCE: Duration = Duration::from_secs(7 * 86_400);
/// Every node has long installed a certificate of this age.
const INSTALLED_AFTER_MS: u64 = 6_000;
/// The reason `keyCompromise` (RFC 5280, section 5.3.1).
const KEY_COMPROMISE: u8 = 1;

/// Records at most one step, and returns whether it has. A CA that fails keeps nothing from being done at another one.
pub(super) async fn run(
    worker: &CertificateWorker,
    state: &State,
    targets: &[Target],
    timers: &mut Timers,
) -> anyhow::Result<bool> {
    let mut revision = state.revision;
    let mut pause = Duration::ZERO;
    if state.earlier.accounts.is_empty() {
        timers.deactivation = Instant::now() + PATIENCE;
    }

    // Accounts come first: with the validations that the CA remembers, a thief gets new certificates.
    for (position, account) in (0..).zip(&state.earlier.accounts) {
        let is_former = targets.iter().all(|target| target.directory != account.directory);
        match deactivate(worker, account).await {
            Ok(()) => return worker.record(&mut revision, Step::Deactivated { position }).await.map(|()| true),
            Err(_) if is_former && timers.deactivation <= Instant::now() => {
                tracing::error!(
                    directory = account.directory,
                    "an exposed account is given up; ask the CA to close it"
                );
                timers.deactivation = Instant::now() + PATIENCE;
                return worker.record(&mut revision, Step::Deactivated { position }).await.map(|()| true);
            }
            Err(error) => {
                tracing::warn!(error = format!("{error:#}"), "the exposed account at the CA is not deactivated yet");
                pause = PAUSE;
            }
        }
    }
    let now = worker.backend.now();
    for (position, certificate) in (0..).zip(state.certificates()) {
        if !is_due(state, certificate, targets, now) {
            continue;
        }
        match revoke(worker, certificate).await {
            Ok(()) => return worker.record(&mut revision, Step::Revoked { position }).await.map(|()| true),
            Err(error) => {
                let domain = &certificate.target.domain;
                tracing::warn!(domain, error = format!("{error:#}"), "an exposed certificate is not revoked yet");
                pause = PAUSE;
            }
        }
    }
    timers.revocation = Instant::now() + pause;
    Ok(false)
}

/// Whether it is exposed, and no longer keeps one of the shop's names open.
fn is_due(state: &State, certificate: &Certificate, targets: &[Target], now: Timestamp) -> bool {
    let domain = &certificate.target.domain;
    let is_replacement = |other: &Certificate| {
        other.target.domain == *domain && !other.is_exposed() && now.since_ms(other.issued_at) >= INSTALLED_AFTER_MS
    };
    let is_wanted = targets.iter().any(|target| target.domain == *domain) && certificate.not_after > now;
    certificate.is_exposed() && (!is_wanted || state.certificates().any(is_replacement))
}

async fn deactivate(worker: &CertificateWorker, account: &Account) -> anyhow::Result<()> {
    let Some(key) = worker.unseal(&account.key).await? else {
        tracing::error!(directory = account.directory, "the key of an exposed account is lost; ask the CA to close it");
        return Ok(());
    };
    let der = PrivatePkcs8KeyDer::from(key);
    let key = (Key::from_pkcs8_der(der.clone_key())?, PrivateKeyDer::Pkcs8(der));
    let builder = instant_acme::Account::builder_with_http(Box::new(worker.ca()));
    let deactivated = match builder.from_key(key, account.directory.clone()).await {
        Ok((found, _)) => found.deactivate().await,
        Err(error) => Err(error),
    };
    match deactivated {
        Ok(()) => tracing::info!(directory = account.directory, "the exposed account at the CA is deactivated"),
        Err(Error::Api(problem)) if matches!(kind_of(&problem), "unauthorized" | "accountDoesNotExist") => {
            tracing::warn!(
                directory = account.directory,
                "the CA has no active account with the exposed key: it was deactivated, or somebody has changed its key"
            );
        }
        Err(error) => return Err(error.into()),
    }
    Ok(())
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Directory {
    new_nonce: String,
    revoke_cert: String,
}

/// Signs the request with the certificate's own key (RFC 8555, section 7.6), which the library cannot do. That needs no
/// account, and proves the compromise to the CA.
async fn revoke(worker: &CertificateWorker, certificate: &Certificate) -> anyhow::Result<()> {
    let domain = &certificate.target.domain;
    if certificate.not_after <= worker.backend.now() {
        return Ok(());
    }
    let Some(key) = worker.unseal(&certificate.key).await? else {
        tracing::error!(domain, "the key of an exposed certificate is lost; ask the CA to revoke it");
        return Ok(());
    };
    let client = &worker.client;
    let directory: Directory = read_json(client.get(&certificate.target.directory).send().await?).await?;
    let response = client.head(&directory.new_nonce).send().await?;
    let nonce = response.headers().get("replay-nonce").context("the CA has sent no nonce")?.to_str()?;
    let body = signed_request(certificate, &key, nonce, &directory.revoke_cert)?;
    let request = client.post(&directory.revoke_cert).header(CONTENT_TYPE, "application/jose+json");
    let response = request.body(body).send().await?;
    if !response.status().is_success() {
        let problem: Problem = read_json(response).await?;
        if kind_of(&problem) != "alreadyRevoked" {
            return Err(Error::Api(problem).into());
        }
    }
    tracing::info!(domain, "an exposed certificate is revoked");
    Ok(())
}

async fn read_json<T: DeserializeOwned>(response: reqwest::Response) -> anyhow::Result<T> {
    let failure = format!("{} gave no usable response, with status {}", response.url(), response.status());
    let body = read_body(response, RESPONSE_BYTES_MAX).await.ok();
    body.and_then(|body| serde_json::from_slice(&body).ok()).context(failure)
}

/// A JWS in the flattened JSON serialization (RFC 7515, section 7.2.2).
fn signed_request(certificate: &Certificate, key: &[u8], nonce: &str, url: &str) -> anyhow::Result<String> {
    let pair = EcdsaKeyPair::from_pkcs8(&ECDSA_P256_SHA256_FIXED_SIGNING, key).ok().context("it has no P-256 key")?;
    // The public key is a tag of one byte and the two coordinates.
    let (x, y) = pair.public_key().as_ref()[1..].split_at(32);
    let jwk = json!({"kty": "EC", "crv": "P-256", "x": BASE64.encode(x), "y": BASE64.encode(y)});
    let protected = BASE64.encode(json!({"alg": "ES256", "jwk": jwk, "nonce": nonce, "url": url}).to_string());
    let der = CertificateDer::from_pem_slice(certificate.chain.as_bytes()).context("its chain is damaged")?;
    let payload = BASE64.encode(json!({"certificate": BASE64.encode(der), "reason": KEY_COMPROMISE}).to_string());
    let signature = pair.sign(&SystemRandom::new(), format!("{protected}.{payload}").as_bytes());
    let signature = BASE64.encode(signature.ok().context("signing has failed")?);
    Ok(json!({"protected": protected, "payload": payload, "signature": signature}).to_string())
}
