//! Tests of shares per source, of unconfirmed waiters, and of declines per network.

use std::sync::Arc;

use livedrop_api::event_streams;
use livedrop_api::limits::{Options as CallerOptions, Rate};
use livedrop_api::{Parts, SourcePolicy};
use livedrop_config::Limits;
use livedrop_consensus::backend::{Backend, read_state};
use livedrop_domain::books::payments::Gateway;
use livedrop_fakes::FakeBackend;
use livedrop_serializers::format;
use livedrop_workers::links::{self, Purpose};
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::fixture::{NOW, Node, PASSWORD, Shop, TestResponse, caller_limits, config, with_mail};

const CAMPUS: &str = "192.0.2.1";
const HOME: &str = "198.51.100.1";

async fn selling(terms: Value) -> (Shop, TempDir) {
    selling_with(caller_limits(), terms).await
}

async fn selling_with(limits: CallerOptions, terms: Value) -> (Shop, TempDir) {
    let (node, outbox) = with_mail(limits);
    (Shop::selling(node, terms).await, outbox)
}

/// A drop of which a source may hold two orders.
fn shared() -> Value {
    json!({"stock": 10, "per_customer_limit": 1, "share_per_source": true})
}

impl Shop {
    async fn new_guest(&self, email: &str) -> String {
        self.node.post("/v1/guests", json!({"email": email})).send().await.expect(201).text_at("access_token")
    }

    /// An account with a password and a confirmed address.
    async fn new_member(&self, email: &str) -> String {
        let account = json!({"email": email, "password": PASSWORD, "display_name": "Kim", "role": "buyer"});
        self.node.post("/v1/accounts", account).send().await.expect(201);
        let now = self.node.backend.now();
        let link = read_state(&*self.node.backend, |view| {
            let account = livedrop_domain::people::accounts::by_email(view, email)?.expect("it was just created");
            links::token(view, Purpose::VerifyEmail, &account, now)
        });
        let link = link.expect("the fake backend does not fail").value.expect("a mail was asked for");
        self.node.call("PUT", &format!("/v1/email_verifications/{link}")).send().await.expect(204);
        let session = self.node.post("/v1/sessions", json!({"email": email, "password": PASSWORD}));
        session.send().await.expect(201).text_at("access_token")
    }

    async fn order_from(&self, peer: &str, buyer: &str, key: &str) -> TestResponse {
        self.node.buy(buyer, &self.drop, 1, key).with_peer(peer).send().await
    }

    async fn order_and_pay_from(&self, peer: &str, buyer: &str, key: &str, card: &str) -> TestResponse {
        let body = json!({"drop_id": self.drop, "quantity": 1, "payment_method": card});
        self.node.post("/v1/orders", body).token(buyer).header("idempotency-key", key).with_peer(peer).send().await
    }

    async fn pay_from(&self, peer: &str, buyer: &str, order: &str, card: &str) -> TestResponse {
        let path = format!("/v1/orders/{order}/pay?hold_on_decline=true");
        let request = self.node.post(&path, json!({"payment_method": card}));
        request.token(buyer).header("idempotency-key", card).with_peer(peer).send().await
    }

    async fn wait_from(&self, peer: &str, buyer: &str) -> TestResponse {
        let path = format!("/v1/drops/{}/waitlist", self.drop);
        self.node.call("PUT", &path).json(json!({})).token(buyer).with_peer(peer).send().await
    }

    async fn place_of(&self, buyer: &str) -> Value {
        self.node.get(&format!("/v1/drops/{}/waitlist", self.drop)).token(buyer).send().await.expect(200).json()
    }

    /// The statuses of one order each by new guests at these addresses.
    async fn guests_order_from(&self, prefix: &str, peers: &[&str]) -> Vec<u16> {
        let mut statuses = Vec::new();
        for (number, peer) in peers.iter().enumerate() {
            let guest = self.new_guest(&format!("{prefix}{number}@example.com")).await;
            statuses.push(self.order_from(peer, &guest, "key").await.status);
        }
        statuses
    }
}

#[tokio::test]
async fn a_network_over_its_share_waits_until_an_earlier_hold_is_paid() {
    let (shop, _outbox) = selling(shared()).await;
    let (kim, lou) = (shop.node.account("kim", "buyer").await, shop.node.account("lou", "buyer").await);
    let first = shop.order_from(CAMPUS, &shop.buyer, "key").await.expect(201).text_at("id");
    shop.order_from(CAMPUS, &kim, "key").await.expect(201);
    shop.order_from(CAMPUS, &lou, "hold").await.expect_problem(409, "share_reached");
    shop.order_and_pay_from(CAMPUS, &lou, "pay", "pm_card_ok").await.expect_problem(409, "share_reached");
    assert_eq!(shop.wait_from(CAMPUS, &lou).await.expect(200).json()["status"], "waiting");
    assert_eq!(shop.guests_order_from("fan", &[HOME]).await, [201]);

    shop.pay_from(CAMPUS, &shop.buyer, &first, "pm_card_ok").await.expect(202);
    shop.process_payment(&first).await;
    shop.node.backend.advance(1);
    assert_eq!(shop.place_of(&lou).await["status"], "offered");
}

#[tokio::test]
async fn an_ipv6_56_is_one_network_and_the_own_machine_none() {
    let (shop, _outbox) = selling(shared()).await;
    let peers = ["2001:db8:0:100::1", "2001:db8:0:101::1", "2001:db8:0:1ff::1", "2001:db8:0:200::1"];
    assert_eq!(shop.guests_order_from("six", &peers).await, [201, 201, 409, 201]);
    assert_eq!(shop.guests_order_from("own", &["127.0.0.1"; 3]).await, [201; 3]);
}

#[tokio::test]
async fn an_ipv6_48_has_twice_the_share_of_a_network() {
    let (shop, _outbox) = selling(shared()).await;
    let tunnel =
        ["2001:db8:0:100::1", "2001:db8:0:200::1", "2001:db8:0:300::1", "2001:db8:0:400::1", "2001:db8:0:500::1"];
    assert_eq!(shop.guests_order_from("tunnel", &tunnel).await, [201, 201, 201, 201, 409]);
    assert_eq!(shop.guests_order_from("other", &["2001:db8:1::1"]).await, [201]);
}

#[tokio::test]
async fn a_domain_counts_confirmed_addresses_on_all_networks() {
    let (shop, _outbox) = selling(shared()).await;
    for number in 1..=3 {
        let stranger = shop.new_guest(&format!("invented{number}@reseller.example")).await;
        shop.order_from(&format!("203.0.113.{number}"), &stranger, "key").await.expect(201);
    }
    for (domain, expected) in [("reseller.example", [201, 201, 409]), ("gmail.com", [201; 3])] {
        for (number, status) in expected.into_iter().enumerate() {
            let member = shop.new_member(&format!("kim@host{number}.{domain}")).await;
            shop.order_from(&format!("192.0.2.{number}"), &member, "key").await.expect(status);
        }
    }
}

#[tokio::test]
async fn a_limit_brings_shares_until_the_creator_turns_them_off() {
    let (shop, _outbox) = selling(json!({"stock": 20, "per_customer_limit": 1})).await;
    let choose = async |is_on: bool| {
        let edit = shop.node.call("PATCH", &format!("/v1/drops/{}", shop.drop));
        edit.json(json!({"share_per_source": is_on})).token(&shop.creator).send().await.expect(200);
    };
    assert_eq!(shop.guests_order_from("first", &[CAMPUS; 3]).await, [201, 201, 409]);
    let refused = shop.order_from(CAMPUS, &shop.buyer, "key").await.expect_problem(409, "share_reached");
    assert!(refused["detail"].to_string().contains("share_per_source"), "the remedy is missing in {refused}");

    choose(false).await;
    assert_eq!(shop.guests_order_from("second", &[CAMPUS]).await, [201]);
    choose(true).await;
    shop.node.backend.advance(1_000);
    let kim = shop.node.account("kim", "buyer").await;
    shop.order_from(CAMPUS, &kim, "key").await.expect_problem(409, "share_reached");
}

#[tokio::test]
async fn nothing_is_counted_without_a_limit() {
    let (shop, _outbox) = selling(json!({"stock": 10})).await;
    assert_eq!(shop.guests_order_from("guest", &[CAMPUS; 3]).await, [201; 3]);
}

#[tokio::test]
async fn operators_exempt_networks_or_switch_shares_off() {
    let exempt = Limits { share_exempt_networks: vec!["192.0.2.0/24".parse().unwrap()], ..config().limits };
    for (limits, at_home) in [(exempt, 409), (Limits { enabled: false, ..config().limits }, 201)] {
        let backend = Arc::new(FakeBackend::at(NOW));
        let streams = event_streams::Settings::default();
        let parts = Node::parts(&backend, streams, caller_limits(), (Gateway::Sandbox, None), None);
        let node = Node::with_parts(backend, Parts { source_policy: SourcePolicy::from(&limits), ..parts });
        let shop = Shop::selling(node, json!({"stock": 10, "share_per_source": true})).await;
        for (peer, third) in [(CAMPUS, 201), (HOME, at_home)] {
            for (number, status) in [201, 201, third].into_iter().enumerate() {
                let buyer = shop.node.account(&format!("kim{number}.{peer}"), "buyer").await;
                shop.order_from(peer, &buyer, "key").await.expect(status);
            }
        }
    }
}

#[tokio::test]
async fn only_a_confirmed_waiter_gets_the_long_offer() {
    let (shop, _outbox) = selling(json!({"stock": 2, "hold_seconds": 600})).await;
    let order = shop.node.buy(&shop.buyer, &shop.drop, 2, "key").send().await.expect(201).text_at("id");
    let (guest, member) = (shop.new_guest("lou@example.com").await, shop.new_member("kim@example.com").await);
    for waiter in [&guest, &member] {
        shop.wait_from(HOME, waiter).await.expect(200);
    }
    shop.node.post(&format!("/v1/orders/{order}/cancel"), json!({})).token(&shop.buyer).send().await.expect(200);
    for (waiter, lasts_ms) in [(&guest, 600_000), (&member, livedrop_domain::DAY_MS)] {
        assert_eq!(shop.place_of(waiter).await["offer_expires_at"], format::time(NOW.after_ms(lasts_ms)).to_string());
    }
}

#[tokio::test]
async fn payments_after_a_decline_are_limited_per_network() {
    let limits = CallerOptions { declines: Rate { per_minute: 1, burst: 2 }, ..caller_limits() };
    let (shop, _outbox) = selling_with(limits, json!({"stock": 10})).await;
    let (kim, lou) = (shop.new_guest("kim@example.com").await, shop.new_guest("lou@example.com").await);
    for (tester, key) in [(&kim, "first"), (&kim, "second"), (&lou, "first"), (&lou, "second")] {
        let order = shop.order_and_pay_from(CAMPUS, tester, key, "pm_card_declined").await.expect(201).text_at("id");
        shop.process_payment(&order).await;
    }
    let refused = shop.order_and_pay_from(CAMPUS, &kim, "third", "pm_card_ok").await;
    assert!(refused.has("retry-after"));
    assert!(refused.expect_problem(409, "too_many_declines").to_string().contains("your network"));

    // A neighbour's first try passes, and the second one on another network.
    let order = shop.order_from(CAMPUS, &shop.buyer, "key").await.expect(201).text_at("id");
    shop.pay_from(CAMPUS, &shop.buyer, &order, "pm_card_declined").await.expect(202);
    shop.process_payment(&order).await;
    shop.pay_from(CAMPUS, &shop.buyer, &order, "pm_card_ok").await.expect_problem(409, "too_many_declines");
    shop.pay_from(HOME, &shop.buyer, &order, "pm_card_ok").await.expect(202);
}
