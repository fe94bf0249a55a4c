//! Twenty currencies and rejected refunds: a small version of `scenario::rejected_refunds`. localstripe accepts every
//! currency and never rejects a valid refund, so a proxy in front of it does.

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use axum::Router;
use axum::body::Bytes;
use axum::extract::State as Shared;
use axum::http::{HeaderMap, Method, StatusCode, Uri, header};
use livedrop_harness::cluster::{Cluster, STATE_TIMEOUT};
use livedrop_harness::gateway;
use livedrop_harness::gateway::ledger::{Movement, MovementKind, PaymentLedger};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::shop::Shop;
use livedrop_jepsen::checker::Verdict;
use livedrop_jepsen::checker::charged_once;
use livedrop_scenarios::{Report, currencies};
use serde_json::Value;

use super::Localstripe;

/// One buyer per currency.
const ORDERS: usize = currencies::PRICES.len();
/// localstripe writes its whole state to a file on every change, so few buyers keep it busy.
const BUYERS: usize = 4;

/// A proxy that rejects refunds until forwarding is switched on. Clones share their state.
#[derive(Clone)]
struct Proxy {
    url: String,
    client: reqwest::Client,
    refused: Arc<Mutex<Refused>>,
}

#[derive(Default)]
struct Refused {
    passes: bool,
    /// The payments with a rejected refund.
    payments: BTreeSet<String>,
}

impl Proxy {
    /// Starts before localstripe, whose address it receives as well.
    async fn start(localstripe: &Localstripe) -> Result<(Self, String)> {
        let (url, client) = (localstripe.url.clone(), localstripe.client.clone());
        let proxy = Proxy { url, client, refused: Arc::default() };
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await?;
        let address = format!("http://{}", listener.local_addr()?);
        let router = Router::new().fallback(pass_on).with_state(proxy.clone());
        tokio::spawn(async move { axum::serve(listener, router).await });
        Ok((proxy, address))
    }
}

async fn pass_on(
    Shared(proxy): Shared<Proxy>,
    method: Method,
    uri: Uri,
    headers: HeaderMap,
    body: Bytes,
) -> (StatusCode, Bytes) {
    if method == Method::POST && uri.path() == "/v1/refunds" {
        let mut refused = proxy.refused.lock().unwrap();
        if !refused.passes {
            let form = String::from_utf8_lossy(&body);
            let payment = form.split('&').find_map(|field| field.strip_prefix("payment_intent="));
            refused.payments.extend(payment.map(str::to_owned));
            let error = br#"{"error": {"type": "invalid_request_error", "code": "balance_insufficient"}}"#;
            return (StatusCode::BAD_REQUEST, Bytes::from_static(error));
        }
    }
    let mut request = proxy.client.request(method, format!("{}{uri}", proxy.url)).body(body);
    for name in [header::AUTHORIZATION, header::CONTENT_TYPE] {
        if let Some(value) = headers.get(&name) {
            request = request.header(name, value);
        }
    }
    match request.send().await {
        Ok(response) => (response.status(), response.bytes().await.unwrap_or_default()),
        Err(_) => (StatusCode::BAD_GATEWAY, Bytes::new()),
    }
}

pub(super) async fn new_orders_are_paid_beside_refused_refunds_and_its_books_agree_in_every_currency(
    localstripe: Localstripe,
) {
    let folder = tempfile::tempdir().unwrap();
    let (proxy, url) = Proxy::start(&localstripe).await.unwrap();
    let options = gateway::options(&url, folder.path()).unwrap();
    let run = async |cluster: &mut Cluster| sell(cluster, &localstripe, &proxy).await;
    Cluster::with(options, run).await.unwrap();
}

async fn sell(cluster: &mut Cluster, localstripe: &Localstripe, proxy: &Proxy) -> Result<()> {
    let mut seed = SeededRng::for_run("cargo nextest run --run-ignored only in_every_currency");
    let mut report = Report::new("twenty currencies with localstripe");
    let shop = Shop::open(cluster, seed.seed(), BUYERS).await?;
    let listings = currencies::open(&shop, 10).await?;
    let mut orders = currencies::sell(&shop, &listings, "refunded", ORDERS).await?;
    currencies::ask_back(&shop, &orders, &mut seed).await?;
    let beside = currencies::sell(&shop, &listings, "beside", ORDERS).await?;
    let waits: Vec<Duration> = beside.iter().map(|order| order.took).collect();
    report.add_durations("paid beside refused refunds", &waits);
    wait::until("every refund to be refused", STATE_TIMEOUT, async || {
        let refused = proxy.refused.lock().unwrap().payments.len();
        ensure!(refused == ORDERS, "those of {refused} payments were");
        Ok(())
    })
    .await?;
    proxy.refused.lock().unwrap().passes = true;
    orders.extend(beside);
    let seen = currencies::ends(&shop, &orders).await?;
    let ledger = charged_and_refunded(localstripe).await?;
    let verdict = charged_once::check(&ledger, &seen);
    ensure!(matches!(verdict, Verdict::Holds { .. }), "the ledgers disagree: {verdict}");
    currencies::compare(&shop, &listings, &orders, &seen, &ledger, &mut report).await
}

/// The amounts that localstripe charged and refunded.
async fn charged_and_refunded(localstripe: &Localstripe) -> Result<PaymentLedger> {
    let intents = localstripe.get("/v1/payment_intents?limit=1000").await?;
    let refunds = localstripe.get("/v1/refunds?limit=1000").await?;
    let [intents, refunds] = [&intents, &refunds].map(|list| list["data"].as_array().into_iter().flatten());
    let taken = intents.filter(|intent| intent["status"] == "succeeded");
    let mut movements =
        taken.map(|intent| movement(MovementKind::Charge, intent, intent)).collect::<Result<Vec<_>>>()?;
    for refund in refunds {
        let intent = localstripe.get(&format!("/v1/payment_intents/{}", text(&refund["payment_intent"])?)).await?;
        movements.push(movement(MovementKind::Refund, refund, &intent)?);
    }
    Ok(PaymentLedger { movements })
}

/// `moved` is the payment or a refund of it.
fn movement(kind: MovementKind, moved: &Value, intent: &Value) -> Result<Movement> {
    Ok(Movement {
        at: Duration::ZERO,
        kind,
        intent_id: text(&intent["id"])?,
        order_id: text(&intent["metadata"]["order_id"])?,
        amount: moved["amount"].as_u64().with_context(|| format!("{moved} has no amount"))?,
        currency: text(&moved["currency"])?,
    })
}

fn text(value: &Value) -> Result<String> {
    value.as_str().map(str::to_owned).with_context(|| format!("{value} is no text"))
}
