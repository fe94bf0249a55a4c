//! A double of the public beacon that decides draws. It signs with a key of its own, and fails on demand.

use std::net::{Ipv4Addr, SocketAddr};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use anyhow::Result;
use axum::extract::{Path, State};
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use axum::{Json, Router};
use bls12_381::hash_to_curve::{ExpandMsgXmd, HashToCurve};
use bls12_381::{G1Affine, G1Projective, G2Affine, G2Projective, Scalar};
use data_encoding::HEXLOWER;
use serde_json::json;
use sha2::{Digest, Sha256};
use tokio::net::TcpListener;
use tokio::task::JoinHandle;

use crate::cluster::Options;
use crate::gateway::{now_s, since_epoch};

const SECRET: u64 = 0x6c69_7665_6472_6f70;
/// What signatures of this scheme are for, as drand defines it.
const DOMAIN: &[u8] = b"BLS_SIG_BLS12381G1_XMD:SHA-256_SSWU_RO_NUL_";
/// How long before its start the first round was.
const AGE_SECONDS: u64 = 3_600;

/// A beacon with a round every second, until it is dropped.
pub struct Beacon {
    address: SocketAddr,
    inner: Arc<Inner>,
    server: JoinHandle<()>,
}

struct Inner {
    /// Seconds since 1970.
    genesis: u64,
    behaviour: Mutex<Behaviour>,
}

#[derive(Debug, Default, Clone, Copy)]
struct Behaviour {
    early: Duration,
    wrong: Option<Wrong>,
}

/// What can be wrong with an answer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Wrong {
    /// It is the next round.
    Round,
    /// The signature is that of the next round.
    Signature,
}

impl Beacon {
    /// Starts on a free port on loopback.
    pub async fn start() -> Result<Self> {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await?;
        let address = listener.local_addr()?;
        let inner = Arc::new(Inner { genesis: now_s() - AGE_SECONDS, behaviour: Mutex::default() });
        let router = Router::new().route("/public/{round}", get(publish)).with_state(inner.clone());
        let server = async move { axum::serve(listener, router).await.expect("it serves until it is dropped") };
        Ok(Beacon { address, inner, server: tokio::spawn(server) })
    }

    pub fn url(&self) -> String {
        format!("http://{}", self.address)
    }

    /// Has the nodes take its numbers.
    pub fn options(&self, options: Options) -> Options {
        let options = options.set_text("draws", "beacon_urls", self.url());
        let options = options.set_text("draws", "beacon_key", self.public_key());
        options.set("draws", "beacon_genesis", self.inner.genesis).set("draws", "beacon_period_seconds", 1)
    }

    /// In hexadecimal digits, as the next one.
    pub fn public_key(&self) -> String {
        HEXLOWER.encode(&G2Affine::from(G2Projective::generator() * Scalar::from(SECRET)).to_compressed())
    }

    /// What it publishes for a round, also before the time.
    pub fn signature(&self, round: u64) -> String {
        HEXLOWER.encode(&sign(round))
    }

    /// Sets how far it is ahead of this machine's clock.
    pub fn early(&self, early: Duration) {
        self.change(|behaviour| behaviour.early = early);
    }

    /// Sets what is wrong with its answers.
    pub fn wrong(&self, wrong: Option<Wrong>) {
        self.change(|behaviour| behaviour.wrong = wrong);
    }

    fn change(&self, change: impl FnOnce(&mut Behaviour)) {
        change(&mut self.inner.behaviour.lock().expect("no panic while it is locked"));
    }
}

impl Drop for Beacon {
    fn drop(&mut self) {
        self.server.abort();
    }
}

async fn publish(State(inner): State<Arc<Inner>>, Path(round): Path<u64>) -> Response {
    let Behaviour { early, wrong } = *inner.behaviour.lock().expect("no panic while it is locked");
    let newest = ((since_epoch() + early).as_secs() + 1).saturating_sub(inner.genesis);
    if round == 0 || round > newest {
        return StatusCode::TOO_EARLY.into_response();
    }
    let (round, signed) = match wrong {
        None => (round, round),
        Some(Wrong::Round) => (round + 1, round + 1),
        Some(Wrong::Signature) => (round, round + 1),
    };
    let signature = sign(signed);
    let randomness = HEXLOWER.encode(&Sha256::digest(signature));
    Json(json!({ "round": round, "randomness": randomness, "signature": HEXLOWER.encode(&signature) })).into_response()
}

fn sign(round: u64) -> [u8; 48] {
    let digest = Sha256::digest(round.to_be_bytes());
    let message = <G1Projective as HashToCurve<ExpandMsgXmd<Sha256>>>::hash_to_curve([digest], DOMAIN);
    G1Affine::from(message * Scalar::from(SECRET)).to_compressed()
}

#[cfg(test)]
mod tests {
    use livedrop_proto::beacon::{from_hex, verify};

    use super::*;
    use crate::api::Api;

    #[tokio::test]
    async fn rounds_are_published_in_time_with_the_right_signature() {
        let (api, beacon) = (Api::new().unwrap(), Beacon::start().await.unwrap());
        let key = from_hex(&beacon.public_key()).unwrap();
        let ask = async |round: u64| api.get(&format!("{}/public/{round}", beacon.url()), None).await.unwrap();
        let is_right = |body: &serde_json::Value, round: u64| {
            let signature = from_hex(body["signature"].as_str().unwrap()).unwrap();
            body["round"] == round && verify(&key, round, &signature)
        };
        let (out, later) = (AGE_SECONDS, AGE_SECONDS + 600);
        assert!(is_right(&ask(out).await.body, out));
        assert_eq!(ask(later).await.status, 425);
        beacon.early(Duration::from_secs(600));
        assert!(is_right(&ask(later).await.body, later));
        for wrong in [Wrong::Round, Wrong::Signature] {
            beacon.wrong(Some(wrong));
            assert!(!is_right(&ask(out).await.body, out), "{wrong:?}");
        }
    }
}
