//! Tests of draws: entries, the file, the beacon and the places.

use livedrop_domain::people::accounts::{self, Role};
use livedrop_domain::selling::draws::{Command, Enter};
use livedrop_domain::{DropId, OrderId};
use livedrop_proto::beacon::{self, DEMO_SECRET};
use livedrop_proto::proof;
use livedrop_proto::rest::draws::{DrawProof, StatementKind};
use livedrop_serializers::format;
use serde_json::{Value, json};

use crate::fixture::{NOW, Node, RequestBuilder, caller_limits, with_mail};

/// Entries close this long after the opening.
const OPEN_MS: u64 = 60_000;
/// From the closing of a draw in a demo until its round is out.
const GAP_MS: u64 = 20_000;

/// The terms of a draw.
fn terms(stock: u64) -> Value {
    json!({"stock": stock, "mode": "draw", "draw_at": format::time(NOW.after_ms(OPEN_MS))})
}

fn entry<'a>(node: &'a Node, method: &str, drop: &str, token: &str) -> RequestBuilder<'a> {
    node.call(method, &format!("/v1/drops/{drop}/entry")).token(token)
}

async fn enter(node: &Node, drop: &str, token: &str) -> Value {
    entry(node, "PUT", drop, token).json(json!({})).send().await.expect(200).json()
}

async fn draw_of(node: &Node, drop: &str) -> Value {
    node.get(&format!("/v1/drops/{drop}")).send().await.expect(200).json()["draw"].clone()
}

async fn proof_of(node: &Node, drop: &str) -> DrawProof {
    let file = node.get(&format!("/v1/drops/{drop}/draw")).send().await.expect(200);
    assert!(!file.text.contains("usr_"), "no account is named in public");
    assert_eq!(file.header("content-disposition"), format!("attachment; filename=\"{drop}-draw.json\""));
    assert_eq!(file.header("cache-control"), "public, max-age=10");
    serde_json::from_str(&file.text).expect("the file has its type")
}

fn hand_in<'a>(node: &'a Node, drop: &str, signature: &[u8]) -> RequestBuilder<'a> {
    node.post(&format!("/v1/drops/{drop}/beacon"), json!({"signature": format::hex(signature)}))
}

/// Lets the time pass, and all steps that are due then happen.
fn pass(node: &Node, ms: u64) {
    node.backend.advance(ms);
    // Each does a part of a large draw.
    (0..20).for_each(|_| node.backend.advance(1));
}

#[tokio::test]
async fn people_are_drawn_in_an_order_that_anybody_can_repeat() {
    let (node, _outbox) = with_mail(caller_limits());
    let ada = node.account("ada", "creator").await;
    let drop = node.drop(&ada, terms(1)).await;
    let announced = draw_of(&node, &drop).await;
    assert_eq!((&announced["status"], &announced["beacon"]), (&json!("open"), &json!("demo")));
    assert_eq!((&announced["entrants"], announced.get("root")), (&json!(0), None));
    let mut people = Vec::new();
    for name in ["bo", "cleo", "eve"] {
        let token = node.account(name, "buyer").await;
        node.buy(&token, &drop, 1, "early").send().await.expect_problem(409, "draw_only");
        let entered = enter(&node, &drop, &token).await;
        assert_eq!((&entered["standing"], entered.get("place")), (&json!("in"), None));
        people.push(token);
    }
    let file = format!("/v1/drops/{drop}/draw");
    node.get(&file).send().await.expect_problem(409, "wrong_status");
    pass(&node, OPEN_MS);
    let closed = proof_of(&node, &drop).await;
    assert_eq!((closed.entries.len(), proof::check_draw(&closed)), (3, Ok(vec![])));
    assert_eq!(draw_of(&node, &drop).await["root"], json!(closed.root));
    pass(&node, GAP_MS);
    hand_in(&node, &drop, &[7; 47]).send().await.expect_invalid_fields(&["/signature"]);
    hand_in(&node, &drop, &beacon::sign(DEMO_SECRET, closed.round + 1))
        .send()
        .await
        .expect_invalid_fields(&["/signature"]);
    let signature = beacon::sign(DEMO_SECRET, closed.round);
    hand_in(&node, &drop, &signature).send().await.expect(204);
    pass(&node, 0);
    hand_in(&node, &drop, &signature).send().await.expect_problem(409, "wrong_status");
    assert_eq!(draw_of(&node, &drop).await["status"], json!("drawn"));
    let drawn = proof_of(&node, &drop).await;
    assert_eq!((&drawn.entries, &drawn.statement), (&closed.entries, &closed.statement));
    let order = proof::check_draw(&drawn).expect("the draw was fair");
    for token in &people {
        let entry = entry(&node, "GET", &drop, token).send().await.expect(200).json();
        let place = order.iter().position(|line| line.starts_with(entry["alias"].as_str().expect("it is text")));
        assert_eq!(entry["place"], json!(place.expect("everybody is in the list") + 1));
        let line = node.get(&format!("/v1/drops/{drop}/waitlist")).token(token).send().await.expect(200).json();
        assert_eq!(line["status"], json!(if place == Some(0) { "offered" } else { "waiting" }));
    }
}

#[tokio::test]
async fn an_entry_can_be_changed_until_entries_close() {
    let (node, _outbox) = with_mail(caller_limits());
    let (ada, bo) = (node.account("ada", "creator").await, node.account("bo", "buyer").await);
    let drop = node.drop(&ada, terms(1)).await;
    entry(&node, "GET", &drop, &bo).send().await.expect_problem(404, "not_found");
    entry(&node, "PUT", &drop, &bo).json(json!({"quantity": 11})).send().await.expect_invalid_fields(&["/quantity"]);
    enter(&node, &drop, &bo).await;
    let changed = entry(&node, "PUT", &drop, &bo).json(json!({"quantity": 2})).send().await.expect(200);
    let key = node.state.statement_key().expect("the cluster has its keys");
    let claims = key.open(&changed.text_at("statement")).expect("the shop has signed it");
    assert_eq!(
        (claims.kind, claims.quantity, claims.alias),
        (StatementKind::Entry, Some(2), Some(changed.text_at("alias")))
    );
    entry(&node, "DELETE", &drop, &bo).send().await.expect(204);
    let left = entry(&node, "GET", &drop, &bo).send().await.expect(200);
    assert_eq!((left.text_at("standing").as_str(), left.json().get("statement")), ("left", None));
    let draw = draw_of(&node, &drop).await;
    assert_eq!((&draw["entrants"], &draw["left_out"]), (&json!(0), &json!(1)));
    pass(&node, OPEN_MS);
    entry(&node, "PUT", &drop, &bo).json(json!({})).send().await.expect_problem(409, "draw_closed");
    entry(&node, "DELETE", &drop, &bo).send().await.expect_problem(409, "draw_closed");
}

#[tokio::test]
async fn a_beacon_that_comes_while_entries_are_open_ends_the_draw() {
    let (node, _outbox) = with_mail(caller_limits());
    let (ada, bo) = (node.account("ada", "creator").await, node.account("bo", "buyer").await);
    let drop = node.drop(&ada, terms(1)).await;
    enter(&node, &drop, &bo).await;
    let round = draw_of(&node, &drop).await["round"].as_u64().expect("it is a number");
    let signature = beacon::sign(DEMO_SECRET, round);
    hand_in(&node, &drop, &signature).send().await.expect(204);
    let failed = draw_of(&node, &drop).await;
    assert_eq!((&failed["status"], &failed["failed_because"]), (&json!("failed"), &json!("late")));
    hand_in(&node, &drop, &signature).send().await.expect_problem(409, "wrong_status");
}

#[tokio::test]
async fn a_large_draw_is_read_in_parts() {
    const PEOPLE: u128 = 2_100;
    let (node, _outbox) = with_mail(caller_limits());
    let (ada, bo) = (node.account("ada", "creator").await, node.account("bo", "buyer").await);
    let drop = node.drop(&ada, terms(1)).await;
    let drop_id: DropId = drop.parse().expect("it is an id");
    let key = node.state.statement_key().expect("the cluster has its keys");
    for n in 1_000..1_000 + PEOPLE {
        let person = livedrop_fakes::account(n, Role::Buyer);
        let account_id = person.account_id;
        node.backend.execute(accounts::Command::Register(person));
        node.backend.execute(Command::Enter(Enter {
            drop_id,
            alias: key.alias(drop_id, account_id),
            account_id,
            sku: None,
            quantity: 1,
            order_id: OrderId::from_u128(n),
            is_verified: false,
            is_returning: false,
            choices: None,
            sources: None,
            picks: None,
        }));
    }
    enter(&node, &drop, &bo).await;
    pass(&node, OPEN_MS);
    pass(&node, GAP_MS);
    let round = proof_of(&node, &drop).await.round;
    hand_in(&node, &drop, &beacon::sign(DEMO_SECRET, round)).send().await.expect(204);
    pass(&node, 0);
    let drawn = proof_of(&node, &drop).await;
    let order = proof::check_draw(&drawn).expect("the draw was fair");
    assert_eq!(order.len() as u128, PEOPLE + 1);
    let entry = entry(&node, "GET", &drop, &bo).send().await.expect(200).json();
    let place = entry["place"].as_u64().expect("there was a draw") as usize;
    assert!(order[place - 1].starts_with(entry["alias"].as_str().expect("it is text")));

    // Who was passed over follows at the end, and then the file is final.
    let path = format!("/v1/drops/{drop}");
    let read = async |name: &str| node.get(&format!("{path}/{name}")).send().await.expect(200).text;
    assert!(!read("draw").await.contains("passed_over"));
    node.post(&format!("{path}/end"), json!({})).token(&ada).send().await.expect(200);
    let at_the_end = read("draw").await;
    pass(&node, 0);
    assert_eq!(read("draw").await, at_the_end);

    let file = serde_json::from_str(&at_the_end).expect("the file has its type");
    let ledger = serde_json::from_str(&read("ledger").await).expect("the file has its type");
    assert_eq!(proof::check_draw_offers(&file, &ledger).map(|checked| checked.served), Ok(1));
}

#[tokio::test]
async fn slow_readers_of_a_file_keep_it_from_no_other() {
    let (node, _outbox) = with_mail(caller_limits());
    let ada = node.account("ada", "creator").await;
    let drop = node.drop(&ada, terms(1)).await;
    pass(&node, OPEN_MS);
    let path = format!("/v1/drops/{drop}/draw");
    let mut unread = Vec::new();
    for _ in 0..5 {
        unread.push(node.get(&path).send_streaming().await);
    }
    node.get(&path).send().await.expect(200);
}

#[tokio::test]
async fn a_draw_needs_time_to_enter_and_to_draw() {
    let (node, _outbox) = with_mail(caller_limits());
    let ada = node.account("ada", "creator").await;
    let product = node.product(&ada).await.json()["id"].clone();
    let create = |mut body: Value| {
        body["product_id"] = product.clone();
        node.post("/v1/drops", body).token(&ada)
    };
    let at = |ms: u64| json!(format::time(NOW.after_ms(ms)));
    for (wrong, field) in [
        (json!({"stock": 1, "mode": "draw"}), "/draw_at"),
        (json!({"stock": 1, "draw_at": at(OPEN_MS)}), "/draw_at"),
        (json!({"stock": 1, "mode": "draw", "draw_at": at(0)}), "/draw_at"),
        (json!({"stock": 1, "mode": "draw", "draw_at": at(OPEN_MS), "starts_at": at(OPEN_MS)}), "/draw_at"),
        (json!({"stock": 1, "mode": "draw", "draw_at": at(OPEN_MS), "ends_at": at(OPEN_MS + 5_000)}), "/ends_at"),
    ] {
        create(wrong).send().await.expect_invalid_fields(&[field]);
    }
    let planned = create(json!({"stock": 1, "mode": "draw", "draw_at": at(OPEN_MS), "starts_at": at(1_000)}));
    let drop = planned.send().await.expect(201).text_at("id");
    entry(&node, "PUT", &drop, &ada).json(json!({})).send().await.expect_problem(425, "drop_not_open");
}

#[tokio::test]
async fn a_node_that_lags_reports_no_error_for_a_change_that_was_made() {
    let (node, _outbox) = with_mail(caller_limits());
    let ada = node.account("ada", "creator").await;
    let drop = node.drop(&ada, terms(5)).await;
    node.backend.freeze_reads_for_good();
    let pause = node.post(&format!("/v1/drops/{drop}/pause"), json!({}));
    assert_eq!(pause.token(&ada).send().await.expect(200).text_at("status"), "paused");
}
