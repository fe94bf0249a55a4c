//! Direct charges on creators' own Stripe accounts: earnings, and what can go wrong with an account.

use anyhow::{Context, Result, ensure};
use livedrop_harness::api::ApiResponse;
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::gateway::fault_plan::{Fault, Operation};
use livedrop_harness::gateway::webhooks::DeliveryBehavior;
use livedrop_harness::gateway::{self, Balance, Gateway};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::shop::Shop;
use livedrop_scenarios::earnings::{self, Mode, after_sales, bills, carts};
use serde_json::{Value, json};

use crate::seed;

/// The price of the product of a [`Shop`], and 5 % of it.
const PRICE: u64 = 4_999;
const FEE: u64 = 249;
const SALE: Balance = Balance { charged: PRICE, refunded: 0, disputed: 0, fees: FEE, fees_refunded: 0 };

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn earnings_agree_with_the_books_of_connected_accounts() {
    run_earnings("earnings_agree_with_the_books_of_connected_accounts", Mode::Connect).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn earnings_and_payouts_agree_with_the_books_of_the_operator() {
    run_earnings("earnings_and_payouts_agree_with_the_books_of_the_operator", Mode::Shop).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn carts_sell_each_piece_once_and_agree_with_the_books() {
    let (seed, mode) = (seed("carts_sell_each_piece_once_and_agree_with_the_books"), Mode::Connect);
    let size = carts::Parameters { mode, buyers: 60, pieces: 40, concurrency: 8, drops: 1, leader_kills: 1 };
    let (gateway, folder) = (Gateway::start().await.unwrap(), tempfile::tempdir().unwrap());
    let options = earnings::options(Options::three(), mode, &gateway, folder.path()).unwrap();
    let run = async |cluster: &mut Cluster| carts::run(cluster, &gateway, &seed, size).await;
    Cluster::with(options, run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn tax_swaps_parcels_and_refunds_agree_with_the_books() {
    let seed = seed("tax_swaps_parcels_and_refunds_agree_with_the_books");
    let mode = Mode::Connect;
    let size = after_sales::Parameters { mode, orders: 80, concurrency: 16, drops: 2, leader_kills: 1 };
    let (gateway, folder) = (Gateway::start().await.unwrap(), tempfile::tempdir().unwrap());
    let options = earnings::options(Options::three(), mode, &gateway, folder.path()).unwrap();
    let run = async |cluster: &mut Cluster| after_sales::run(cluster, &gateway, &seed, size).await;
    Cluster::with(options, run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn bills_with_several_rates_agree_with_the_journal_and_the_books() {
    let seed = seed("bills_with_several_rates_agree_with_the_journal_and_the_books");
    let mode = Mode::Connect;
    let size = bills::Parameters { mode, orders: 80, concurrency: 8, drops: 2, leader_kills: 1 };
    let gateway = Gateway::start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let options = earnings::options(Options::three(), mode, &gateway, folder.path()).unwrap();
    let run = async |cluster: &mut Cluster| bills::run(cluster, &gateway, &seed, size).await;
    Cluster::with(options, run).await.unwrap();
}

async fn run_earnings(test: &str, mode: Mode) {
    let seed = seed(test);
    let size = earnings::Parameters { mode, creators: 4, orders: 200, concurrency: 16, rounds: 2 };
    let (gateway, folder) = (Gateway::start().await.unwrap(), tempfile::tempdir().unwrap());
    let options = earnings::options(Options::three(), mode, &gateway, folder.path()).unwrap();
    let run = async |cluster: &mut Cluster| earnings::run(cluster, &gateway, &seed, size).await;
    Cluster::with(options, run).await.unwrap();
}

/// Runs a test on one node in Connect mode, which gets no webhooks until [`send_webhooks`].
async fn with_shop(test: impl AsyncFnOnce(&mut Cluster, &Gateway, Shop) -> Result<()>) {
    let (gateway, folder) = (Gateway::start().await.unwrap(), tempfile::tempdir().unwrap());
    let options = earnings::options(Options::of(1), Mode::Connect, &gateway, folder.path()).unwrap();
    let run = async |cluster: &mut Cluster| {
        let shop = Shop::open(cluster, 1, 1).await?;
        test(cluster, &gateway, shop).await
    };
    Cluster::with(options, run).await.unwrap();
}

fn send_webhooks(gateway: &Gateway, shop: &Shop) {
    gateway::send_webhooks_with(gateway, &shop.urls, &[DeliveryBehavior::Twice], &SeededRng::new(0));
}

/// Connects the creator's account and opens a drop. Returns the ids of both.
async fn start_selling(gateway: &Gateway, shop: &Shop) -> Result<(String, String)> {
    Ok((shop.connect(gateway, "DE").await?, shop.open_short_drop(100, 600).await?))
}

/// Pays for a new order, and returns it when it has this final status.
async fn buy(shop: &Shop, drop_id: &str, key: &str, status: &str) -> Result<String> {
    let order = shop.order(drop_id, 0, key, Some("pm_card_visa")).await?.context("the drop sells")?;
    let seen = shop.wait_settled(&order, 0, STATE_TIMEOUT).await?;
    ensure!(seen.status == status, "{seen:?}");
    Ok(order)
}

async fn post_as_creator(shop: &Shop, path: &str, body: Value) -> Result<ApiResponse> {
    shop.api.post(&format!("{}{path}", shop.urls[0]), Some(&shop.creator), body).await
}

/// Waits until a value in a response to the creator is as expected.
async fn wait_for(shop: &Shop, path: &str, pointer: &str, expected: Value) -> Result<()> {
    wait::until(&format!("{pointer} of {path} to be {expected}"), STATE_TIMEOUT, async || {
        let shown = shop.api.get(&format!("{}{path}", shop.urls[0]), Some(&shop.creator)).await?.body;
        ensure!(shown.pointer(pointer) == Some(&expected), "{shown}");
        Ok(())
    })
    .await
}

async fn wait_account(shop: &Shop, status: &str) -> Result<()> {
    wait_for(shop, "/v1/me/seller/payments", "/account/status", json!(status)).await
}

async fn wait_webhooks(gateway: &Gateway) -> Result<()> {
    wait::until("the webhooks to be delivered", STATE_TIMEOUT, async || {
        ensure!(gateway.pending_webhooks() == 0, "{} are pending", gateway.pending_webhooks());
        Ok(())
    })
    .await
}

fn books_of(gateway: &Gateway, account: &str) -> Balance {
    gateway.books().get(&(Some(account.to_owned()), "eur".to_owned())).copied().unwrap_or_default()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_abandoned_onboarding_sells_nothing_and_continues_with_the_same_account() {
    with_shop(async |_, gateway, shop| {
        gateway.set_platform(gateway::Platform { is_in_france: true, ..gateway::Platform::NEW });
        // The first call is refused for lack of a token, and the second one creates the account.
        gateway.plan(|plan| plan.next(Operation::CreateAccountV2, Fault::Slow(std::time::Duration::ZERO)));
        gateway.plan(|plan| plan.next(Operation::CreateAccountV2, Fault::ErrorAfter(500)));
        gateway.abandon_onboarding(&shop.onboarding_link("DE").await?)?;
        let payments = shop.refresh_seller_payments().await?;
        ensure!(payments["account"]["status"] == "incomplete", "returning proves nothing: {payments}");
        let refused = post_as_creator(&shop, "/v1/drops", json!({ "product_id": shop.product(), "stock": 1 })).await?;
        ensure!(refused.code() == "seller_account_inactive", "{}", refused.body);

        let (account, drop_id) = start_selling(gateway, &shop).await?;
        ensure!(gateway.accounts() == [account.clone()], "{:?}", gateway.accounts());
        buy(&shop, &drop_id, "one", "confirmed").await?;
        ensure!(books_of(gateway, &account) == SALE && gateway.books().len() == 1, "{:?}", gateway.books());
        Ok(())
    })
    .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_revoked_capability_pauses_the_sale_and_refunds_continue() {
    with_shop(async |_, gateway, shop| {
        let (account, drop_id) = start_selling(gateway, &shop).await?;
        let (drop_path, resume) = (format!("/v1/drops/{drop_id}"), format!("/v1/drops/{drop_id}/resume"));
        let sold = buy(&shop, &drop_id, "before", "confirmed").await?;
        let held = shop.order(&drop_id, 0, "held", None).await?.context("the drop sells")?;

        // Without a webhook, the shop notices when a payment fails.
        gateway.set_card_payments(&account, false)?;
        buy(&shop, &drop_id, "meanwhile", "failed").await?;
        wait_account(&shop, "restricted").await?;
        wait_for(&shop, &drop_path, "/status", json!("paused")).await?;
        ensure!(!shop.pay(&held, 0, "too-early", "pm_card_visa").await?, "a hold can still be paid");
        ensure!(post_as_creator(&shop, &resume, json!({})).await?.code() == "seller_account_inactive");
        ensure!(shop.refund(&sold, "refund", None, false).await?);
        ensure!(shop.wait_settled(&sold, 0, STATE_TIMEOUT).await?.refunded == PRICE);

        send_webhooks(gateway, &shop);
        gateway.set_card_payments(&account, true)?;
        wait_account(&shop, "active").await?;
        post_as_creator(&shop, &resume, json!({})).await?.expect_status(200, "resuming")?;
        buy(&shop, &drop_id, "after", "confirmed").await?;
        let expected = Balance { charged: 2 * PRICE, refunded: PRICE, disputed: 0, fees: 2 * FEE, fees_refunded: FEE };
        ensure!(books_of(gateway, &account) == expected, "{:?}", gateway.books());

        gateway.set_card_payments(&account, false)?;
        wait_for(&shop, &drop_path, "/status", json!("paused")).await
    })
    .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn one_account_returns_403_while_others_sell() {
    with_shop(async |_, gateway, shop| {
        let other = shop.with_new_creator("other").await?;
        let (account, drop_id) = start_selling(gateway, &shop).await?;
        let (other_account, other_drop) = start_selling(gateway, &other).await?;
        let sold = buy(&shop, &drop_id, "before", "confirmed").await?;

        gateway.set_access(&account, false)?;
        let failed = buy(&shop, &drop_id, "meanwhile", "failed").await?;
        let payment = shop.order_status(&failed, 0).await?["payment"].take();
        ensure!(payment["declined"] == "seller_unavailable", "{payment}");
        wait_account(&shop, "disconnected").await?;
        ensure!(shop.refund(&sold, "refund", None, false).await?);
        buy(&other, &other_drop, "other", "confirmed").await?;
        wait_account(&other, "active").await?;
        ensure!(books_of(gateway, &other_account) == SALE && books_of(gateway, &account) == SALE);
        wait_for(&shop, &format!("/v1/me/sales/{sold}"), "/undeliverable_refund/amount", json!(PRICE)).await?;

        gateway.set_access(&account, true)?;
        shop.refresh_seller_payments().await?;
        let retry = format!("/v1/orders/{sold}/refunds/retry");
        post_as_creator(&shop, &retry, json!({})).await?.expect_status(202, "retrying")?;
        ensure!(shop.wait_settled(&sold, 0, STATE_TIMEOUT).await?.refunded == PRICE, "the refund was still owed");
        ensure!(books_of(gateway, &account) == Balance { refunded: PRICE, fees_refunded: FEE, ..SALE });
        Ok(())
    })
    .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_refund_without_balance_stays_pending_and_is_made_once() {
    with_shop(async |cluster, gateway, shop| {
        let (account, drop_id) = start_selling(gateway, &shop).await?;
        let sold = buy(&shop, &drop_id, "one", "confirmed").await?;
        gateway.set_balance_empty(&account, true)?;
        gateway.record();
        ensure!(shop.refund(&sold, "refund", None, false).await?);
        wait::until("the refund to reach the gateway", STATE_TIMEOUT, async || {
            let mut exchanges = gateway.recording().exchanges.into_iter();
            ensure!(exchanges.any(|exchange| exchange.response["status"] == "pending"), "none is pending");
            Ok(())
        })
        .await?;

        cluster.kill(1)?;
        cluster.start(1)?;
        cluster.wait_ready(STATE_TIMEOUT).await?;
        wait_for(&shop, "/v1/me/seller/payments", "/open_refunds/0/order_id", json!(sold)).await?;
        let order = shop.order_status(&sold, 0).await?;
        ensure!(order["status"] == "refunding" && order["payment"]["refunded"]["amount"] == 0, "{order}");

        send_webhooks(gateway, &shop);
        gateway.set_balance_empty(&account, false)?;
        ensure!(shop.wait_settled(&sold, 0, STATE_TIMEOUT).await?.status == "refunded");
        ensure!(gateway.refunds_of(&sold).len() == 1, "{:?}", gateway.refunds_of(&sold));
        ensure!(books_of(gateway, &account) == Balance { refunded: PRICE, fees_refunded: FEE, ..SALE });
        wait_for(&shop, "/v1/me/seller/payments", "/open_refunds", json!([])).await
    })
    .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_event_from_the_wrong_account_changes_nothing() {
    with_shop(async |_, gateway, shop| {
        let other = shop.with_new_creator("other").await?;
        let (account, drop_id) = start_selling(gateway, &shop).await?;
        let other_account = other.connect(gateway, "DE").await?;
        let sold = buy(&shop, &drop_id, "one", "confirmed").await?;
        // The shop would record this refund if an event made it read the payment.
        gateway.refund_in_dashboard(&sold, Some(100))?;
        let charge = json!({
            "id": "ch_other", "object": "charge", "status": "succeeded", "amount_refunded": PRICE,
            "payment_intent": gateway.charges()[0].intent_id, "metadata": { "order_id": sold },
        });
        let refunded = async || anyhow::Ok(shop.order_status(&sold, 0).await?["payment"]["refunded"]["amount"].take());

        send_webhooks(gateway, &shop);
        gateway.send_event_from(&other_account, "charge.refunded", charge.clone());
        wait_webhooks(gateway).await?;
        let statuses: Vec<_> = gateway.deliveries().iter().map(|delivery| delivery.status).collect();
        ensure!(statuses.last() == Some(&Some(200)), "Stripe must not retry it: {statuses:?}");
        ensure!(refunded().await? == 0, "the event of another account was used");

        gateway.send_event_from(&account, "charge.refunded", charge);
        wait_webhooks(gateway).await?;
        ensure!(refunded().await? == 100, "the amount comes from the payment, and not from the event");
        Ok(())
    })
    .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_audit_compares_every_account_and_names_those_without_access() {
    with_shop(async |cluster, gateway, shop| {
        let other = shop.with_new_creator("other").await?;
        let (account, drop_id) = start_selling(gateway, &shop).await?;
        let (_, other_drop) = start_selling(gateway, &other).await?;
        buy(&shop, &drop_id, "first", "confirmed").await?;
        buy(&other, &other_drop, "second", "confirmed").await?;
        let audit = async || {
            let audit = cluster.run_livedropctl(&["payments", "audit"].map(str::to_owned)).await?;
            anyhow::Ok(json!([audit["charges"], audit["accounts"], audit["unread_accounts"], audit["disagreements"]]))
        };
        let seen = audit().await?;
        ensure!(seen == json!([2, 2, [], []]), "{seen}");
        gateway.set_access(&account, false)?;
        let seen = audit().await?;
        ensure!(seen == json!([1, 1, [account], []]), "{seen}");
        Ok(())
    })
    .await;
}
