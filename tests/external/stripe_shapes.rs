//! Compares every kind of request that the shop sends to Stripe, and the double's responses and events, with the types in
//! Stripe's own Python package. This checks shapes, not behaviour.

use std::collections::BTreeSet;
use std::sync::Arc;

use anyhow::{Context, Result, ensure};
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::external::{Trial, external_test, tools};
use livedrop_harness::gateway::fault_plan::Operation;
use livedrop_harness::gateway::recording::{Exchange, Recording};
use livedrop_harness::gateway::webhooks::DeliveryBehavior;
use livedrop_harness::gateway::{self, Gateway, Platform, card_number};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::bulk_accounts::{self, Known};
use livedrop_harness::workload::shop::Shop;
use serde_json::json;
use tokio::process::Command;

const TEST: &str = "stripe_requests_have_the_shapes_of_stripes_own_types";
/// The virtual environments with the packages for the two API versions.
const PACKAGES: [&str; 2] = ["stripe-v1", "stripe-v2"];

pub fn tests() -> Vec<Trial> {
    let is_installed = PACKAGES.iter().all(|package| tools(package).join("versions").is_file());
    let missing = (!is_installed).then(|| "Stripe's package is not installed; `scripts/set-up stripe` does it".into());
    vec![external_test(TEST, missing, async || check_shapes().await.unwrap())]
}

async fn check_shapes() -> Result<()> {
    let (gateway, folder) = (Gateway::start().await?, tempfile::tempdir()?);
    // The shop registers its domain for wallets only if it has one. Nothing connects to these URLs.
    let options = gateway::with_connect(Options::of(1), &gateway.url(), folder.path())?
        .set_text("http", "public_url", "https://shop.example")
        .set_text("payments", "stripe_return_url", "https://shop.example/orders")
        .set("payments", "hold_seconds", 600)
        .set("sellers", "fee_percent", 5);
    gateway.set_methods(None, &["ideal", "paypal"]);
    gateway.record();
    Cluster::with(options, async |cluster: &mut Cluster| make_every_call(cluster, &gateway).await).await?;
    let recording = gateway.recording();
    let errors = validate(&recording).await?;
    ensure!(errors.is_empty(), "{}", errors.join("\n"));
    println!("{} requests and {} events have Stripe's shapes", recording.exchanges.len(), recording.events.len());
    mistakes_are_found(&recording).await
}

async fn make_every_call(cluster: &mut Cluster, gateway: &Gateway) -> Result<()> {
    let mut shop = Shop::open(cluster, 1, 0).await?;
    let buyers = bulk_accounts::generate(&mut SeededRng::new(1), 1);
    bulk_accounts::import_accounts(cluster, &buyers, Known::Verified).await?;
    shop.api.set_password(cluster.url(1), &cluster.operator(1)?, &buyers[0].id).await?;
    shop.buyers = Arc::new(vec![shop.api.sign_in(cluster.url(1), &buyers[0].name).await?]);
    gateway::send_webhooks_with(gateway, &shop.urls, &[DeliveryBehavior::Normal], &SeededRng::new(1));
    gateway.set_platform(Platform { is_in_france: true, ..Platform::NEW });
    let account = shop.connect(gateway, "DE").await?;
    // The self-test creates its account with the other API.
    gateway.set_platform(Platform { has_v1: true, has_v2: false, is_in_france: false });
    sell(gateway, &shop, &account).await?;
    sell_with_redirects(gateway, &shop, &account).await?;

    let operator = cluster.operator(1)?;
    let charges = format!("{}/v1/admin/payments/charges?account={account}&limit=1", cluster.url(1));
    let page = shop.api.get(&charges, Some(&operator)).await?.expect_status(200, "listing charges")?.body;
    let cursor = page["next_cursor"].as_str().context("there are more charges")?;
    shop.api.get(&format!("{charges}&cursor={cursor}"), Some(&operator)).await?.expect_status(200, "the next page")?;
    let self_test = format!("{}/v1/admin/payments/self_test", cluster.url(1));
    shop.api.post(&self_test, Some(&operator), json!({})).await?.expect_status(200, "the self-test")?;
    // A new leader lists the events of each account.
    cluster.stop(1).await?;
    cluster.start(1)?;
    cluster.wait_ready(STATE_TIMEOUT).await?;
    wait_for_request(gateway, "events", |it| it.operation == Some(Operation::ListEvents) && it.account.is_some())
        .await?;
    ensure!(gateway.domains(&account) == ["shop.example"], "wallets need the domain on each account");
    gateway.set_access(&account, false)?;
    // `livedropctl doctor` makes these requests, but it would also connect to the public URL.
    gateway.set_webhook_endpoint("https://shop.example/v1/webhooks/stripe", &["*"], true);
    for path in ["/v1/account", "/v1/webhook_endpoints?limit=100", "/v1/payment_method_domains?domain_name=a.b"] {
        let request = reqwest::Client::builder().no_proxy().build()?.get(format!("{}{path}", gateway.url()));
        request
            .bearer_auth("sk_test_double")
            .header("stripe-version", "2026-07-29.dahlia")
            .send()
            .await?
            .error_for_status()?;
    }
    // The double has no route that the shop does not need.
    for operation in Operation::ALL {
        wait_for_request(gateway, &format!("{operation:?}"), |it| it.operation == Some(operation)).await?;
    }
    Ok(())
}

/// Charges, declines, cancels, refunds and disputes in a protected drop, where the shop also reads the cards.
async fn sell(gateway: &Gateway, shop: &Shop, account: &str) -> Result<()> {
    let new = json!({ "product_id": shop.product(), "stock": 10, "per_customer_limit": 10, "protected": true });
    let drop_id = shop.open_drop_with(new).await?;
    let order = async |method: &str| shop.order(&drop_id, 0, method, Some(method)).await?.context("the drop sells");
    let settle = async |id: String, status: &str| {
        let seen = shop.wait_settled(&id, 0, STATE_TIMEOUT).await?;
        ensure!(seen.status == status, "{seen:?} should be {status}");
        Ok(id)
    };
    let token = gateway.confirmation_token_on(Some(account), &card_number(1))?;
    let refunded = settle(order(&token).await?, "confirmed").await?;
    let disputed = settle(order("pm_card_visa").await?, "confirmed").await?;
    settle(order("pm_card_visa_chargeDeclined").await?, "failed").await?;

    let cancelled = order("pm_card_authenticationRequired").await?;
    wait_for_request(gateway, "3-D Secure", |it| it.response["status"] == "requires_action").await?;
    shop.cancel(&cancelled, 0).await?;
    settle(cancelled, "cancelled").await?;

    gateway.refund_in_dashboard(&refunded, Some(100))?;
    ensure!(shop.refund(&refunded, "part", Some(200), false).await?, "{refunded} cannot be refunded");
    gateway.open_dispute(&disputed)?;
    gateway.close_dispute(&disputed, false)
}

/// Gives up once and then approves, with each kind of `next_action`.
async fn sell_with_redirects(gateway: &Gateway, shop: &Shop, account: &str) -> Result<()> {
    gateway.set_methods(Some(account), &["ideal", "swish", "cashapp"]);
    shop.refresh_seller_payments().await?;

    for (method, currency) in [("ideal", "EUR"), ("swish", "SEK"), ("cashapp", "USD")] {
        let product_id = shop.api.product_at(&shop.urls[0], &shop.creator, 4_999, currency).await?;
        let fields = json!({ "product_id": product_id, "stock": 1, "payment_methods": ["all"] });
        let drop_id = shop.open_drop_with(fields).await?;
        let order_id = shop.order(&drop_id, 0, method, None).await?.context("the drop sells")?;

        for (approves, status) in [(false, "reserved"), (true, "confirmed")] {
            let token = gateway.method_token(Some(account), method)?;
            ensure!(shop.pay(&order_id, 0, &token, &token).await?, "{method} was refused");
            let payment = wait::until(&format!("the bank of {method}"), STATE_TIMEOUT, async || {
                gateway.confirmed_payments().into_iter().find(|payment| payment.requires_action).context("nobody waits")
            })
            .await?;
            gateway.authenticate(&payment.intent_id, approves)?;
            wait::until(&format!("the order to be {status}"), STATE_TIMEOUT, async || {
                let order = shop.order_status(&order_id, 0).await?;
                ensure!(order["status"] == status, "{order}");
                Ok(())
            })
            .await?;
        }
    }
    Ok(())
}

async fn wait_for_request(gateway: &Gateway, what: &str, matches: impl Fn(&Exchange) -> bool) -> Result<()> {
    wait::until(&format!("a request for {what}"), STATE_TIMEOUT, async || {
        ensure!(gateway.recording().exchanges.iter().any(&matches), "the shop has sent none");
        Ok(())
    })
    .await
}

/// Misspells each parameter that the shop has sent, one at a time, and makes some other mistakes. All must be reported.
async fn mistakes_are_found(recording: &Recording) -> Result<()> {
    let (mut seen, mut wrong) = (BTreeSet::new(), Vec::new());
    for exchange in &recording.exchanges {
        // Any key is valid in metadata, and an index is no name.
        for name in parameter_names(exchange).filter(|name| name.parse::<u8>().is_err() && !is_metadata(name)) {
            if seen.insert((format!("{:?}", exchange.operation), name.clone())) {
                wrong.push((misspell(exchange, &name), format!("{name}x: unknown field")));
            }
        }
    }
    let misspelt = wrong.len();
    ensure!(seen.iter().any(|(_, name)| name == "application_fee_amount"), "only {seen:?} were sent");
    let first =
        |operation| recording.exchanges.iter().find(|it| it.operation == Some(operation)).context("it was sent");
    let (create, link) = (first(Operation::Create)?, first(Operation::CreateAccountLink)?);
    let mut bad_response = create.clone();
    bad_response.response["status"] = json!("paid");
    let others = [
        (Exchange { body: create.body.replace("amount=4999", "amount=49.99"), ..create.clone() }, "not of type int"),
        (Exchange { body: create.body.replace("&currency=eur", ""), ..create.clone() }, "currency: missing field"),
        (Exchange { path: "/v1/account_link".to_owned(), ..link.clone() }, "unknown route"),
        (Exchange { body: link.body.replace("=account_onboarding", "=onboarding"), ..link.clone() }, "known value"),
        (bad_response, "response.status: 'paid' is not a known value"),
    ];
    wrong.extend(others.map(|(exchange, error)| (exchange, error.to_owned())));

    let exchanges = wrong.iter().map(|(exchange, _)| exchange.clone()).collect();
    let errors = validate(&Recording { exchanges, events: Vec::new() }).await?;
    for (index, (exchange, expected)) in wrong.iter().enumerate() {
        let is_it = |error: &String| error.starts_with(&format!("exchange {index}: ")) && error.contains(expected);
        ensure!(errors.iter().any(is_it), "`{expected}` was not reported for {exchange:?}:\n{}", errors.join("\n"));
    }
    println!("{misspelt} misspelt parameters and {} other mistakes were found", wrong.len() - misspelt);
    Ok(())
}

fn is_metadata(name: &str) -> bool {
    ["order_id", "order_reference", "drop_id", "items", "refund_number", "refund_attempt", "creator_id", "request"]
        .contains(&name)
}

/// The names of a request's parameters at all levels.
fn parameter_names(exchange: &Exchange) -> impl Iterator<Item = String> {
    let mut names = Vec::new();
    if exchange.operation.is_some_and(Operation::is_v2) {
        // In JSON a name is the quoted text before a colon.
        let before_colons = exchange.body.split_inclusive("\":").filter_map(|part| part.strip_suffix("\":"));
        names.extend(before_colons.filter_map(|part| part.rsplit('"').next()).map(str::to_owned));
        return names.into_iter();
    }
    for pair in exchange.query.split('&').chain(exchange.body.split('&')) {
        let name = pair.split('=').next().unwrap_or_default().replace("%5D", "");
        names.extend(name.split("%5B").filter(|part| !part.is_empty()).map(str::to_owned));
    }
    names.into_iter()
}

/// Appends an `x` to a parameter's name.
fn misspell(exchange: &Exchange, name: &str) -> Exchange {
    let change = |text: &str| {
        let ends = ["=", "%5B", "%5D", "\":"];
        ends.iter().fold(text.to_owned(), |text, end| text.replace(&format!("{name}{end}"), &format!("{name}x{end}")))
    };
    Exchange { query: change(&exchange.query), body: change(&exchange.body), ..exchange.clone() }
}

/// Runs the checker, and returns its errors.
async fn validate(recording: &Recording) -> Result<Vec<String>> {
    let file = tempfile::NamedTempFile::new()?;
    std::fs::write(file.path(), serde_json::to_vec(recording)?)?;
    let mut command = Command::new(tools(PACKAGES[0]).join("bin/python"));
    command.arg("-B").arg(concat!(env!("CARGO_MANIFEST_DIR"), "/tools/stripe-shapes/check.py"));
    let output = command.arg(file.path()).args(PACKAGES.map(tools)).output().await?;
    let errors: Vec<String> = String::from_utf8(output.stdout)?.lines().map(str::to_owned).collect();
    let stderr = String::from_utf8_lossy(&output.stderr);
    ensure!(output.status.success() == errors.is_empty(), "the checker has failed: {stderr}");
    Ok(errors)
}
