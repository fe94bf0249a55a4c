//! The beacon against a small server, and the worker with an in-memory backend.

use anyhow::ensure;
use axum::response::{IntoResponse, Response};
use http::StatusCode;
use http::header::LOCATION;
use livedrop_config::{Draws, Flags, NodeConfig};
use livedrop_domain::notifying::messaging;
use livedrop_domain::people::accounts::{self, Role};
use livedrop_domain::selling::drops::Schedule;
use livedrop_domain::{AccountId, Timestamp};
use livedrop_fakes::FakeBackend;
use livedrop_harness::wait;
use livedrop_proto::beacon::{self, DEMO_SECRET, QUICKNET_KEY, QUICKNET_URL, quicknet_time};
use livedrop_serializers::format::hex;
use serde_json::json;

use super::*;
use crate::push::generate_keys;
use livedrop_fakes::draws::{self as testing, GAP_MS, OPEN_MS, ROUND};
use livedrop_fakes::stub_server::StubServer;

/// The secret of the beacon in these tests.
const SECRET: u64 = 7;
/// Longer than any test; nothing waits for it to pass.
const TIMEOUT: Duration = Duration::from_secs(60);

/// Its first round came after 1,000 seconds, and then one each three seconds.
fn open(urls: &str, is_demo: bool) -> Arc<Beacon> {
    let (beacon_urls, beacon_key) = (urls.to_owned(), hex(&beacon::public_key(SECRET)));
    let config = Draws { beacon_urls, beacon_key, beacon_genesis: 1_000, beacon_period_seconds: 3 };
    Beacon::open(&config, is_demo).unwrap()
}

fn signature(round: u64) -> String {
    json!({ "round": round, "randomness": "", "signature": hex(&beacon::sign(SECRET, round)) }).to_string()
}

#[tokio::test]
async fn only_the_genuine_signature_of_a_round_is_taken() {
    let useless: [Response; 6] = [
        (StatusCode::TOO_EARLY, signature(ROUND)).into_response(),
        (StatusCode::FOUND, [(LOCATION, "/elsewhere")]).into_response(),
        signature(ROUND + 1).into_response(),
        json!({ "signature": "00" }).to_string().into_response(),
        "soon".into_response(),
        (signature(ROUND) + &" ".repeat(4_096)).into_response(),
    ];
    let tries = useless.len();
    let first = StubServer::start(useless, Some(|| StatusCode::NOT_FOUND.into_response())).await;
    let alone = open(&first.url, false);
    for number in 0..tries {
        assert_eq!(alone.fetch(&alone.public_key(), ROUND).await, None, "answer {number}");
    }
    let second = StubServer::start([], Some(|| signature(ROUND).into_response())).await;
    let both = open(&format!("{} {}/", first.url, second.url), false);
    assert_eq!(both.fetch(&both.public_key(), ROUND).await, Some(beacon::sign(SECRET, ROUND)));
    assert_eq!(both.fetch(&QUICKNET_KEY, ROUND).await, None, "another beacon was announced");
    for server in [first, second] {
        let expected = format!("GET /public/{ROUND}");
        assert!(server.requests().iter().all(|request| request.line == expected), "{:?}", server.requests());
    }
}

#[tokio::test]
async fn a_demo_computes_the_rounds_that_are_out() {
    let demo = open("", true);
    let key = demo.public_key();
    assert_eq!(demo.fetch(&key, 5).await, Some(beacon::sign(DEMO_SECRET, 5)));
    assert_eq!(demo.fetch(&key, u64::MAX).await, None, "it has not come");
    assert_eq!(demo.fetch(&QUICKNET_KEY, 5).await, None);
}

#[test]
fn the_list_can_be_fixed_before_the_round_comes() {
    for (is_demo, closes_at, round, round_at) in [
        (false, 0, 1, 1_000_000),
        (false, 400_000, 1, 1_000_000),
        (false, 400_001, 2, 1_003_000),
        (false, 403_000, 2, 1_003_000),
        (true, 990_001, 2, 1_003_000),
    ] {
        assert_eq!(open("", is_demo).round_after(Timestamp(closes_at)), (round, Timestamp(round_at)), "{closes_at}");
    }
}

#[test]
fn a_shop_uses_quicknet_unless_it_is_configured() {
    let member = r#"
        [cluster]
        id = "shop"
        members = [{ id = 1, peer = "127.0.0.1:9090", http = "http://127.0.0.1:8080" }]
    "#;
    let config = NodeConfig::parse(Some(("shop.toml", member)), std::iter::empty(), Flags::default()).unwrap();
    let beacon = Beacon::open(&config.draws, false).unwrap();
    assert_eq!(beacon.public_key(), QUICKNET_KEY);
    assert_eq!(config.draws.beacon_urls.split(' ').next(), Some(QUICKNET_URL));
    let (round, at) = beacon.round_after(Timestamp(1_804_179_600_000));
    assert_eq!(at, Timestamp(quicknet_time(round) * 1_000));
}

#[tokio::test]
async fn the_leader_hands_in_the_beacon_and_a_late_clock_ends_the_draw() {
    let buyer = AccountId::from_u128(2);
    for (after_closing_ms, stage) in [(GAP_MS, Stage::Placing), (GAP_MS / 10, Stage::Late)] {
        let server = StubServer::start([], Some(|| signature(ROUND).into_response())).await;
        let (backend, beacon) = (Arc::new(FakeBackend::at(Timestamp(1_804_179_600_000))), open(&server.url, false));
        backend.add_product();
        backend.execute(messaging::Command::AddKeys(generate_keys()));
        backend.execute(accounts::Command::Register(livedrop_fakes::account(2, Role::Buyer)));
        let draw = Some(testing::terms(backend.now(), beacon.public_key()));
        let schedule = Schedule { draw, ..livedrop_fakes::drop(1) };
        let drop_id = schedule.drop_id;
        backend.execute(drops::Command::Schedule(schedule));
        testing::enter(&backend, drop_id, buyer);
        testing::advance_to(&backend, drop_id, OPEN_MS, Stage::Sealed);
        backend.advance(after_closing_ms);

        let (_leadership, leads) = watch::channel(Leadership { is_leader: true, ..Leadership::default() });
        let stop = CancellationToken::new();
        let running = tokio::spawn(run(backend.clone(), beacon, leads, stop.clone()));
        wait::until("the beacon", TIMEOUT, async || {
            let now = testing::get(&*backend, drop_id).stage;
            ensure!(now == stage, "the draw is {now:?}");
            Ok(())
        })
        .await
        .unwrap();
        stop.cancel();
        running.await.unwrap();
    }
}
