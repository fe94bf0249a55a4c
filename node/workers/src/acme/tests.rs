//! Tests with prepared responses, for what Pebble cannot do: limits, outages and advice.

use axum::response::{IntoResponse, Response};
use http::StatusCode;
use livedrop_config::Flags;
use livedrop_domain::operating::https::{Cause, Certificate, Renew, Revoke};
use livedrop_domain::{DAY_MS, HOUR_MS, MINUTE_MS, Timestamp};
use livedrop_fakes::FakeBackend;
use livedrop_fakes::stub_server::StubServer;
use rcgen::{CertificateParams, Issuer, KeyPair};
use serde_json::{Value, json};

use super::*;

/// 2026-11-18T11:06:40Z.
const NOW: Timestamp = Timestamp(1_795_000_000_000);

/// Timers that have all run out.
fn due() -> Timers {
    let now = Instant::now();
    Timers { advice: now, revocation: now, deactivation: now + super::revocation::PATIENCE, transfer: now }
}

struct Shop {
    ca: StubServer,
    backend: Arc<FakeBackend>,
    worker: CertificateWorker,
}

impl Shop {
    async fn new() -> Self {
        let ca = StubServer::start([], Some(|| StatusCode::BAD_GATEWAY.into_response())).await;
        let backend = Arc::new(FakeBackend::at(NOW));
        let text = r#"
            cluster = { id = "shop", members = [{ id = 1, peer = "127.0.0.1:9090", http = "http://127.0.0.1:8080" }] }
            http.public_url = "https://shop.example"
            https.listen = "127.0.0.1:8443"
        "#;
        let mut config = NodeConfig::parse(Some(("shop.toml", text)), std::iter::empty(), Flags::default()).unwrap();
        config.https.acme_directory = format!("{}/directory", ca.url);
        let worker = CertificateWorker::open(&config, backend.clone(), AddressKeys::in_memory(), PublicTls::default());
        Shop { ca, backend, worker: worker.unwrap().unwrap() }
    }

    fn respond(&self, status: u16, headers: &[(&'static str, &str)], body: Value) {
        let mut response: Response = (StatusCode::from_u16(status).unwrap(), body.to_string()).into_response();
        for (name, value) in [("replay-nonce", "nonce")].iter().chain(headers) {
            response.headers_mut().insert(*name, value.parse().unwrap());
        }
        self.ca.push_response(response);
    }

    fn respond_with_directory(&self) {
        let url = |path: &str| format!("{}/{path}", self.ca.url);
        let directory = json!({
            "newNonce": url("nonce"), "newAccount": url("account"), "newOrder": url("order"), "renewalInfo": url("ari"),
            "revokeCert": url("revoke"),
        });
        self.respond(200, &[], directory);
    }

    /// Up to the nonce for the request after that for the account.
    fn respond_with_account(&self) {
        self.respond_with_directory();
        self.respond(200, &[], json!({}));
        self.respond(201, &[("location", &format!("{}/account/1", self.ca.url))], json!({}));
        self.respond(200, &[], json!({}));
    }

    fn respond_with_problem(&self, status: u16, kind: &str, headers: &[(&'static str, &str)]) {
        let problem = json!({"type": format!("urn:ietf:params:acme:error:{kind}"), "detail": "not\n\u{1b}now"});
        self.respond(status, headers, problem);
    }

    /// Lets the leader work once, and returns its requests. It asks for advice if it does nothing else.
    async fn work(&self) -> Vec<String> {
        self.worker.do_what_is_due(&mut due()).await.unwrap();
        self.ca.take_requests().into_iter().map(|request| request.line).collect()
    }

    fn state(&self) -> State {
        self.worker.state().unwrap()
    }

    /// Records a certificate for 90 days.
    async fn add_certificate(&self) -> Certificate {
        self.add_certificate_for("shop.example").await
    }

    async fn add_certificate_for(&self, domain: &str) -> Certificate {
        let target = Target { domain: domain.to_owned(), ..self.worker.target.clone() };
        let key = KeyPair::try_from(attempt::new_key().unwrap()).unwrap();
        let mut parameters = CertificateParams::new([domain.to_owned()]).unwrap();
        parameters.use_authority_key_identifier_extension = true;
        let issuer = Issuer::new(CertificateParams::default(), KeyPair::generate().unwrap());
        let chain = parameters.signed_by(&key, &issuer).unwrap().pem();
        let key = self.worker.seal(&key.serialize_der(), NOW.day() + 100).await.unwrap();
        let begin = Step::Begin { target, account_key: key.clone(), key: key.clone() };
        let mut revision = self.state().revision;
        for step in [begin, Step::Issued { chain, key, not_before: NOW, not_after: NOW.after_ms(90 * DAY_MS) }] {
            self.worker.record(&mut revision, step).await.unwrap();
        }
        self.state().certificate.unwrap()
    }
}

#[tokio::test]
async fn nothing_is_asked_of_the_ca_before_the_intent_is_recorded() {
    let shop = Shop::new().await;
    shop.backend.fail_with(Some(livedrop_consensus::propose::ProposeError::NoQuorum));
    assert!(shop.worker.do_what_is_due(&mut due()).await.is_err());
    assert!(shop.ca.requests().is_empty());
}

#[tokio::test]
async fn a_ca_that_is_down_is_asked_again_after_a_pause_or_on_request() {
    let shop = Shop::new().await;
    assert_eq!(shop.work().await, ["GET /directory"]);
    let failure = shop.state().failure.unwrap();
    assert_eq!(failure.cause, Cause::Unavailable);
    assert!(failure.detail.ends_with("/directory responded with status 502 Bad Gateway"), "{}", failure.detail);
    assert_eq!(shop.work().await, [""; 0]);
    shop.backend.advance(MINUTE_MS);
    assert_eq!(shop.work().await, ["GET /directory"]);
    shop.backend.execute(Renew {});
    assert_eq!(shop.work().await, ["GET /directory"]);
    assert_eq!((shop.work().await.len(), shop.state().failure.unwrap().count), (0, 3));
}

#[tokio::test]
async fn the_pause_of_a_rate_limit_also_holds_for_an_operator() {
    let shop = Shop::new().await;
    shop.respond_with_account();
    shop.respond_with_problem(429, "rateLimited", &[("retry-after", "7200")]);
    assert_eq!(shop.work().await.last().unwrap(), "POST /order");
    let failure = shop.state().failure.unwrap();
    assert_eq!((failure.cause, &*failure.detail, failure.retry_after_ms), (Cause::RateLimit, "not now", 2 * HOUR_MS));
    shop.backend.execute(Renew {});
    shop.backend.advance(HOUR_MS);
    assert_eq!(shop.work().await, [""; 0]);
    shop.backend.advance(HOUR_MS);
    assert_eq!(shop.work().await, ["GET /directory"]);
}

#[tokio::test]
async fn a_deactivated_account_is_forgotten() {
    let shop = Shop::new().await;
    shop.respond_with_directory();
    shop.respond(200, &[], json!({}));
    shop.respond_with_problem(403, "unauthorized", &[]);
    shop.work().await;
    assert_eq!((shop.state().failure.unwrap().cause, shop.state().account), (Cause::Account, None));
}

#[tokio::test]
async fn the_cas_advice_brings_the_renewal_forward_and_the_order_names_the_old_certificate() {
    use base64::prelude::{BASE64_URL_SAFE_NO_PAD, Engine};

    let shop = Shop::new().await;
    let old = shop.add_certificate().await;
    let id = advice::identifier(&old).unwrap().to_string();
    for (end, is_valid) in [("2026-11-19T11:06:40Z", false), ("2026-11-20T11:06:40Z", true)] {
        shop.respond_with_directory();
        let window = json!({"suggestedWindow": {"start": "2026-11-19T11:06:40Z", "end": end}});
        shop.respond(200, &[("retry-after", "21600")], window);
        assert_eq!(shop.work().await, ["GET /directory".to_owned(), format!("GET /ari/{id}")]);
        let advised = shop.state().certificate.unwrap().advised;
        assert_eq!(advised.map(|at| at.since_ms(NOW) / DAY_MS), is_valid.then_some(1));
    }

    shop.backend.advance(2 * DAY_MS);
    shop.respond_with_account();
    shop.respond_with_problem(409, "alreadyReplaced", &[]);
    shop.respond(200, &[], json!({}));
    shop.respond_with_problem(400, "rejectedIdentifier", &[]);
    shop.worker.do_what_is_due(&mut due()).await.unwrap();
    let orders = shop.ca.requests().into_iter().filter(|request| request.line == "POST /order");
    let replaced = orders.map(|request| {
        let signed: Value = serde_json::from_str(&request.body).unwrap();
        let payload = BASE64_URL_SAFE_NO_PAD.decode(signed["payload"].as_str().unwrap()).unwrap();
        serde_json::from_slice::<Value>(&payload).unwrap()["replaces"].clone()
    });
    assert_eq!(replaced.collect::<Vec<_>>(), [json!(id), Value::Null]);
    assert_eq!(shop.state().failure.unwrap().cause, Cause::Refused);
    assert_eq!(shop.state().certificate.unwrap().chain, old.chain);
}

#[tokio::test]
async fn a_certificate_whose_key_was_not_restored_is_replaced() {
    let mut shop = Shop::new().await;
    shop.add_certificate().await;
    shop.worker.keys = AddressKeys::in_memory();
    assert!(shop.worker.install(&mut Vec::new()).await.is_err());
    shop.work().await;
    assert!(shop.state().order.is_some());
}

#[tokio::test]
async fn a_node_installs_each_new_certificate_without_a_majority() {
    let shop = Shop::new().await;
    let mut installed = Vec::new();
    for _ in 0..2 {
        let chain = shop.add_certificate().await.chain;
        shop.backend.fail_with(Some(livedrop_consensus::propose::ProposeError::NoQuorum));
        shop.worker.install(&mut installed).await.unwrap();
        let expected = livedrop_certificates::CertificateInfo::from_pem(&chain).unwrap().fingerprint;
        assert_eq!(shop.worker.tls.current().unwrap().info.fingerprint, expected);
        shop.backend.fail_with(None);
    }
}

#[tokio::test]
async fn a_leader_whose_file_differs_from_the_majority_orders_nothing() {
    let shop = Shop::new().await;
    shop.backend.set_agreement(Agreement::Minority);
    assert_eq!(shop.work().await, [""; 0]);
    assert_eq!(shop.state(), State::default());
    shop.backend.set_agreement(Agreement::Majority);
    assert_eq!(shop.work().await, ["GET /directory"]);
}

#[tokio::test]
async fn the_failure_of_a_further_name_has_its_own_pause() {
    let mut shop = Shop::new().await;
    let www = Target { domain: "www.shop.example".to_owned(), ..shop.worker.target.clone() };
    shop.worker.further = vec![www.clone()];
    shop.add_certificate().await;
    shop.work().await;
    shop.add_certificate().await;
    shop.work().await;
    assert_eq!(shop.state().failure_of(&www).map(|failure| failure.count), Some(1));
}

#[tokio::test]
async fn an_exposed_certificate_is_revoked_only_once_it_is_replaced() {
    let shop = Shop::new().await;
    let old = shop.add_certificate().await;
    shop.backend.execute(Revoke {});
    shop.respond_with_directory();
    shop.respond(200, &[], json!({}));
    shop.respond_with_problem(403, "unauthorized", &[]);
    shop.work().await;
    assert!(shop.state().earlier.accounts.is_empty());

    // The CA is down, so the order fails.
    shop.work().await;
    assert_eq!(shop.state().failure.unwrap().cause, Cause::Unavailable);
    assert_eq!(shop.state().certificate.unwrap().chain, old.chain);

    shop.add_certificate().await;
    shop.backend.advance(MINUTE_MS);
    shop.work().await;
    assert_eq!(shop.state().certificates().count(), 2);
    shop.respond_with_directory();
    shop.respond(200, &[], json!({}));
    shop.respond_with_problem(400, "alreadyRevoked", &[]);
    assert_eq!(shop.work().await, ["GET /directory", "HEAD /nonce", "POST /revoke"]);
    assert!(shop.state().certificates().all(|certificate| certificate.chain != old.chain));
}

#[tokio::test]
async fn an_exposed_account_is_given_up_only_at_a_former_ca_that_keeps_failing() {
    let shop = Shop::new().await;
    shop.add_certificate().await;
    shop.backend.execute(Revoke {});
    let same = shop.worker.target.clone();
    let moved = Target { directory: format!("{}/other", shop.ca.url), ..same.clone() };
    let run_out = || Timers { deactivation: Instant::now(), ..due() };

    for (target, mut timers, left) in [(same, run_out(), 1), (moved.clone(), due(), 1), (moved, run_out(), 0)] {
        revocation::run(&shop.worker, &shop.state(), &[target], &mut timers).await.unwrap();
        assert_eq!(shop.state().earlier.accounts.len(), left);
    }
}
