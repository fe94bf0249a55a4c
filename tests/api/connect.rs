//! Creators' own accounts, with the sandbox gateway. Failures of Stripe are tested in `tests/cluster/connect.rs`.

use std::sync::Arc;

use livedrop_api::Parts;
use livedrop_api::event_streams;
use livedrop_config::{Flags, NodeConfig};
use livedrop_consensus::backend::read_state;
use livedrop_domain::books::payments as domain_payments;
use livedrop_fakes::FakeBackend;
use serde_json::{Value, json};

use crate::fixture::{NOW, Node, ONE, OPERATOR_TOKEN, Shop, TestResponse, caller_limits, open_connect};

const CONNECT: &str = "payment = \"connect\"\ncountries = [\"DE\", \"BR\"]\nfee_percent = 5";

impl Shop {
    async fn with_sellers(sellers: &str) -> Self {
        let backend = Arc::new(FakeBackend::at(NOW));
        let text = format!("{ONE}\n[sellers]\n{sellers}");
        let config = NodeConfig::parse(Some(("shop.toml", &text)), std::iter::empty(), Flags::default()).unwrap();
        let gateway = (domain_payments::Gateway::Sandbox, None);
        let parts = Node::parts(&backend, event_streams::Settings::default(), caller_limits(), gateway, None);
        let node = Node::with_parts(backend.clone(), Parts { connect: open_connect(&backend, &config), ..parts });
        Shop::on(node).await
    }

    async fn onboard(&self, country: &str) -> TestResponse {
        self.node.post("/v1/me/seller/onboarding", json!({"country": country})).token(&self.creator).send().await
    }

    async fn review(&self, status: &str) -> Value {
        let call = self.node.call("PUT", "/v1/me/seller/sandbox_account").json(json!({"status": status}));
        call.token(&self.creator).send().await.expect(200).json()
    }

    async fn payments(&self) -> Value {
        self.node.get("/v1/me/seller/payments").token(&self.creator).send().await.expect(200).json()
    }

    async fn schedule(&self) -> TestResponse {
        let product = self.node.product(&self.creator).await.text_at("id");
        self.node.post("/v1/drops", json!({"product_id": product, "stock": 9})).token(&self.creator).send().await
    }

    async fn post(&self, token: &str, path: &str, body: Value) -> TestResponse {
        self.node.post(path, body).token(token).header("idempotency-key", path).send().await
    }
}

#[tokio::test]
async fn a_creator_connects_sells_and_refunds() {
    let shop = Shop::with_sellers(CONNECT).await;
    shop.schedule().await.expect_problem(409, "seller_account_inactive");
    shop.onboard("US").await.expect_invalid_fields(&["/country"]);
    let account = shop.onboard("de").await.expect(200).text_at("account_id");

    // Abandoned onboarding sells nothing, and continues with the same account.
    let problem = shop.schedule().await.expect_problem(409, "seller_account_inactive");
    assert!(problem["detail"].as_str().unwrap().contains("is not finished"), "{problem}");
    assert_eq!(shop.onboard("DE").await.expect(200).text_at("account_id"), account);
    assert_eq!(shop.review("active").await["account"]["status"], "active");
    shop.onboard("BR").await.expect_invalid_fields(&["/country"]);

    let drop = shop.schedule().await.expect(201);
    assert_eq!(drop.text_at("stripe_account"), account);
    let purchase = json!({"drop_id": drop.text_at("id"), "quantity": 1, "payment_method": "pm_card_ok"});
    let order = shop.post(&shop.buyer, "/v1/orders", purchase).await.expect(201).text_at("id");
    shop.process_payment(&order).await;
    let books = async || {
        let book = shop.payments().await["account"]["sandbox_books"][0].take();
        ["charged", "refunded", "fees", "balance"].map(|sum| book[sum]["amount"].as_u64().unwrap())
    };
    assert_eq!(books().await, [4_999, 0, 249, 4_750]);

    shop.post(&shop.creator, &format!("/v1/orders/{order}/refunds"), json!({"amount": 1_000})).await.expect(202);
    assert_eq!(shop.payments().await["open_refunds"][0]["order_id"], order);
    shop.process_payment(&order).await;
    assert_eq!(books().await, [4_999, 1_000, 200, 3_799]);
    assert_eq!(shop.payments().await["open_refunds"], json!([]));
}

#[tokio::test]
async fn a_suspended_account_pauses_the_sale_until_the_creator_resumes_it() {
    let shop = Shop::with_sellers(CONNECT).await;
    shop.onboard("DE").await.expect(200);
    shop.review("active").await;
    let drop = shop.schedule().await.expect(201).text_at("id");
    let order = shop.node.buy(&shop.buyer, &drop, 1, "a").send().await.expect(201).text_at("id");
    assert_eq!(shop.review("restricted").await["account"]["status"], "restricted");

    shop.node.buy(&shop.buyer, &drop, 1, "b").send().await.expect_problem(409, "drop_paused");
    let paid =
        shop.post(&shop.buyer, &format!("/v1/orders/{order}/pay"), json!({"payment_method": "pm_card_ok"})).await;
    paid.expect_problem(409, "seller_account_inactive");
    let path = format!("/v1/drops/{drop}/resume");
    let resume = async || shop.node.call("POST", &path).token(&shop.creator).send().await;
    let problem = resume().await.expect_problem(409, "seller_account_inactive");
    assert!(problem["detail"].as_str().unwrap().contains("suspended"), "{problem}");
    shop.review("active").await;
    assert_eq!(resume().await.expect(200).text_at("status"), "live");
}

#[tokio::test]
async fn only_the_owner_of_a_drop_has_the_account_read_again_by_resuming() {
    let shop = Shop::with_sellers(CONNECT).await;
    shop.onboard("DE").await.expect(200);
    shop.review("active").await;
    let drop = shop.schedule().await.expect(201).text_at("id");
    let account = shop.review("restricted").await["account"].take();
    let checked_at = || {
        let id = account["id"].as_str().unwrap();
        let read = read_state(&*shop.node.backend, |view| livedrop_domain::books::connect::account(view, id));
        read.unwrap().value.unwrap().checked_at
    };
    let before = checked_at();
    let stranger = shop.node.account("mal", "creator").await;
    shop.node.backend.advance(120_000);

    let path = format!("/v1/drops/{drop}/resume");
    shop.node.call("POST", &path).token(&stranger).send().await.expect_problem(404, "not_found");
    assert_eq!(checked_at(), before);
    shop.node.call("POST", &path).token(&shop.creator).send().await.expect(409);
    assert_ne!(checked_at(), before);
}

#[tokio::test]
async fn operators_set_a_creators_fee_except_where_stripe_refuses_one() {
    let shop = Shop::with_sellers(CONNECT).await;
    let id = shop.node.get("/v1/me").token(&shop.creator).send().await.text_at("id");
    let path = format!("/v1/admin/creators/{id}/fee");
    let set = async |body| shop.node.call("PUT", &path).json(body).token(OPERATOR_TOKEN).send().await;
    assert_eq!(set(json!({"fee_basis_points": 250})).await.expect(200).json()["fee_basis_points"], 250);
    set(json!({"fee_basis_points": 5_001})).await.expect_invalid_fields(&["/fee_basis_points"]);
    assert_ne!(set(json!({})).await.status, 200, "a forgotten field must not reset the rate");
    assert_eq!(set(json!({"fee_basis_points": null})).await.expect(200).json()["fee_basis_points"], 500);
    let audit = shop.node.get("/v1/admin/audit").token(OPERATOR_TOKEN).send().await.expect(200).json().to_string();
    assert!(audit.contains("basis_points=250") && audit.contains("basis_points=default"), "{audit}");
    shop.onboard("BR").await.expect(200);
    assert_eq!(shop.payments().await["fee_basis_points"], 0);
}
