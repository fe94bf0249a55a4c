//! Buyers who pay at their bank, against Stripe's double. Everybody who was charged has a confirmed order or a refund.

use std::time::Duration;

use anyhow::{Context, Result, ensure};
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::gateway::ledger::MovementKind::{self, Charge, Refund};
use livedrop_harness::gateway::webhooks::DeliveryBehavior;
use livedrop_harness::gateway::{self, Gateway};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::shop::Shop;
use reqwest::Url;
use serde_json::{Value, json};

const HOLD_SECONDS: u64 = 300;
const REDIRECT_SECONDS: u64 = 15 * 60;
const STOCK: u64 = 10;
const BUYERS: usize = 7;

#[derive(Clone, Copy)]
struct Setting {
    has_connect: bool,
    kills_leader: bool,
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_way_back_from_the_bank_settles_once() {
    run(Setting { has_connect: false, kills_leader: false }).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_way_back_settles_once_with_the_leader_killed() {
    run(Setting { has_connect: false, kills_leader: true }).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_way_back_settles_once_with_connect() {
    run(Setting { has_connect: true, kills_leader: false }).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_way_back_settles_once_with_connect_and_the_leader_killed() {
    run(Setting { has_connect: true, kills_leader: true }).await.unwrap();
}

async fn run(setting: Setting) -> Result<()> {
    let gateway = Gateway::start().await?;
    gateway.set_methods(None, &["ideal", "bancontact"]);
    let folder = tempfile::tempdir()?;
    let configure = if setting.has_connect { gateway::with_connect } else { gateway::with_gateway };
    let nodes = if setting.kills_leader { 3 } else { 1 };
    let options = configure(Options::of(nodes).with_own_clocks(), &gateway.url(), folder.path())?
        .set("payments", "hold_seconds", HOLD_SECONDS)
        .set("payments", "give_up_seconds", HOLD_SECONDS);
    Cluster::with(options, async |cluster: &mut Cluster| play(cluster, &gateway, setting).await).await
}

async fn play(cluster: &mut Cluster, gateway: &Gateway, setting: Setting) -> Result<()> {
    ensure!(cluster.has_own_clocks(), "moving clocks needs a C compiler");
    let mut sale = Sale::open(cluster, gateway, setting).await?;
    let approves = sale.go_to_bank(0).await?;
    let gives_up = sale.go_to_bank(1).await?;
    let pays_by_card = sale.go_to_bank(2).await?;
    let pays_both_ways = sale.go_to_bank(3).await?;
    let changes_browser = sale.go_to_bank(4).await?;
    let never_returns = sale.go_to_bank(5).await?;
    let approves_late = sale.go_to_bank(6).await?;

    if setting.kills_leader {
        let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
        cluster.kill(leader)?;
    }

    // These three decide before there is a new leader. The first closes her browser at the bank.
    gateway.approve_at_bank(&approves.bank_url)?;
    let unpaid_url = gateway.give_up_at_bank(&gives_up.bank_url)?;
    let paid_url = gateway.approve_at_bank(&changes_browser.bank_url)?;
    sale.wait_status(&approves, "confirmed").await?;
    wait_page(cluster, &paid_url, "Payment received").await?;
    wait_page(cluster, &unpaid_url, "Payment not completed").await?;
    wait_page(cluster, &unpaid_url.replace(&gives_up.order_id, &approves.order_id), "link is not valid").await?;
    sale.wait_declined(&gives_up, "not_approved").await?;

    // The account has Bancontact, but the drop does not offer it.
    sale.pay(&gives_up, &gateway.method_token(sale.account.as_deref(), "bancontact")?).await?;
    sale.wait_declined(&gives_up, "method_not_offered").await?;

    sale.switch_to_card(&pays_by_card).await?;
    sale.switch_to_card(&pays_both_ways).await?;
    gateway.approve_at_bank(&pays_both_ways.bank_url)?;
    sale.wait_movements(&pays_both_ways, &[Charge, Charge, Refund]).await?;

    // From here on the nodes also reject webhooks as too old, so they must find the late approval themselves.
    cluster.set_clocks(gateway::since_epoch() + Duration::from_secs(HOLD_SECONDS + REDIRECT_SECONDS))?;
    let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
    sale.shop.sign_in_again_at(leader).await?;
    sale.wait_status(&approves_late, "expired").await?;
    let late_url = gateway.approve_at_bank(&approves_late.bank_url)?;

    let outcomes: [(&Visit, &str, &[MovementKind]); BUYERS] = [
        (&approves_late, "refunded", &[Charge, Refund]),
        (&approves, "confirmed", &[Charge]),
        (&gives_up, "expired", &[]),
        (&pays_by_card, "confirmed", &[Charge]),
        (&pays_both_ways, "confirmed", &[Charge, Charge, Refund]),
        (&changes_browser, "confirmed", &[Charge]),
        (&never_returns, "expired", &[]),
    ];
    for (visit, status, movements) in outcomes {
        sale.wait_status(visit, status).await?;
        sale.wait_movements(visit, movements).await?;
    }
    wait_page(cluster, &late_url, "came too late").await?;
    ensure!(gateway.statuses(&never_returns.order_id) == ["canceled"], "her payment is still open at the gateway");

    let drop = sale.read(&format!("/v1/drops/{}", sale.drop_id)).await?;
    ensure!(drop["items"][0]["available"] == STOCK - 4, "four units were sold: {drop}");
    let charges = gateway.charges();
    ensure!(charges.iter().all(|charge| charge.account == sale.account), "{charges:?}");
    let kept: u64 = charges.iter().map(|charge| charge.balance.charged - charge.balance.refunded).sum();
    ensure!(kept == 4 * charges[0].balance.charged, "{charges:?}");
    Ok(())
}

/// Opens a return URL as a browser without cookies, on a node that runs.
async fn wait_page(cluster: &Cluster, return_url: &str, text: &str) -> Result<()> {
    let return_url = Url::parse(return_url)?;
    let node = cluster.url(cluster.running()[0]);
    let url = format!("{node}{}?{}", return_url.path(), return_url.query().unwrap_or_default());
    let browser = reqwest::Client::builder().no_proxy().build()?;
    wait::until(&format!("a page with \"{text}\""), STATE_TIMEOUT, async || {
        let page = browser.get(&url).send().await?.text().await?;
        ensure!(page.contains(text), "{page}");
        Ok(())
    })
    .await
}

struct Sale<'a> {
    shop: Shop,
    gateway: &'a Gateway,
    /// The creator's account, with Connect.
    account: Option<String>,
    drop_id: String,
}

/// An order whose buyer was sent to her bank.
struct Visit {
    buyer: usize,
    order_id: String,
    bank_url: String,
}

impl<'a> Sale<'a> {
    async fn open(cluster: &Cluster, gateway: &'a Gateway, setting: Setting) -> Result<Self> {
        let shop = Shop::open(cluster, 1, BUYERS).await?;
        gateway::send_webhooks_with(gateway, &shop.urls, &[DeliveryBehavior::Twice], &SeededRng::new(1));
        let mut account = None;
        if setting.has_connect {
            account = Some(shop.connect(gateway, "DE").await?);
            gateway.set_methods(account.as_deref(), &["ideal", "bancontact"]);
            shop.refresh_seller_payments().await?;
        }

        let fields = json!({
            "product_id": shop.product(), "stock": STOCK, "hold_seconds": HOLD_SECONDS, "payment_methods": ["ideal"],
        });
        let drop_id = shop.open_drop_with(fields).await?;
        let sale = Sale { shop, gateway, account, drop_id };
        wait::until("the drop to offer iDEAL", STATE_TIMEOUT, async || {
            let methods = sale.read(&format!("/v1/drops/{}/payment_methods", sale.drop_id)).await?;
            ensure!(methods["items"][1]["type"] == "ideal", "{methods}");
            Ok(())
        })
        .await?;
        Ok(sale)
    }

    async fn read(&self, path: &str) -> Result<Value> {
        let send = async |url: String| self.shop.api.get(&url, None).await;
        Ok(self.shop.until_decided(path, send).await?.expect_status(200, path)?.body)
    }

    async fn go_to_bank(&self, buyer: usize) -> Result<Visit> {
        let order_id = self.shop.order(&self.drop_id, buyer, "order", None).await?.context("there are units")?;
        let visit = Visit { buyer, order_id, bank_url: String::new() };
        self.pay(&visit, &self.gateway.method_token(self.account.as_deref(), "ideal")?).await?;

        let order =
            self.wait_order(&visit, "at the bank", |order| order["payment"]["redirect_url"].is_string()).await?;
        let bank_url = order["payment"]["redirect_url"].as_str().unwrap().to_owned();
        Ok(Visit { bank_url, ..visit })
    }

    async fn pay(&self, visit: &Visit, token: &str) -> Result<()> {
        let has_started = self.shop.pay(&visit.order_id, visit.buyer, token, token).await?;
        ensure!(has_started, "buyer {} cannot pay", visit.buyer);
        Ok(())
    }

    async fn switch_to_card(&self, visit: &Visit) -> Result<()> {
        let path = format!("/v1/orders/{}/cancel_payment", visit.order_id);
        let response = self.shop.post_until_decided(&path, &self.shop.buyers[visit.buyer], "switch", json!({})).await?;
        response.expect_status(202, "paying another way")?;
        self.wait_declined(visit, "method_changed").await?;

        self.pay(visit, &self.gateway.confirmation_token_on(self.account.as_deref(), "4242424242424242")?).await?;
        self.wait_status(visit, "confirmed").await
    }

    async fn wait_status(&self, visit: &Visit, status: &str) -> Result<()> {
        self.wait_order(visit, status, |order| order["status"] == status).await?;
        Ok(())
    }

    /// Waits until a payment has ended with this code, and has left the hold.
    async fn wait_declined(&self, visit: &Visit, code: &str) -> Result<()> {
        self.wait_order(visit, code, |order| order["status"] == "reserved" && order["payment"]["declined"] == code)
            .await?;
        Ok(())
    }

    async fn wait_order(&self, visit: &Visit, what: &str, is_expected: impl Fn(&Value) -> bool) -> Result<Value> {
        wait::until(&format!("the order of buyer {} to be {what}", visit.buyer), STATE_TIMEOUT, async || {
            let order = self.shop.order_status(&visit.order_id, visit.buyer).await?;
            ensure!(is_expected(&order), "{order}");
            Ok(order)
        })
        .await
    }

    async fn wait_movements(&self, visit: &Visit, expected: &[MovementKind]) -> Result<()> {
        wait::until(&format!("{expected:?} for buyer {}", visit.buyer), STATE_TIMEOUT, async || {
            let ledger = self.gateway.ledger();
            let movements: Vec<_> = ledger.of_order(&visit.order_id).map(|movement| movement.kind).collect();
            ensure!(movements == expected, "{movements:?}");
            Ok(())
        })
        .await
    }
}
