//! The Stripe client against localstripe, an independent implementation of the API. Where localstripe deviates (it
//! ignores idempotency keys and refunds more than was charged), the fake server is used instead. Then whole clusters
//! with localstripe as their gateway.

mod currencies;

use std::fs::File;
use std::net::{Ipv6Addr, TcpListener};
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::Duration;

use axum::http::StatusCode;
use axum::response::IntoResponse;
use livedrop_harness::cluster::{Cluster, KilledOnDrop, STATE_TIMEOUT};
use livedrop_harness::external::tools;
use livedrop_harness::gateway;
use livedrop_harness::wait::{self, GiveUp};
use livedrop_harness::workload::shop::Shop;
use livedrop_payments::gateway::{Gateway, GatewayError, IntentState, RefundRequest, RefundState};
use livedrop_payments::signature::StripeEvent;
use livedrop_payments::stripe::{Settings, Stripe, self_test};
use serde_json::Value;

use super::{ORDER, WEBHOOK_SECRET, charge, create, received_events};
use currencies::new_orders_are_paid_beside_refused_refunds_and_its_books_agree_in_every_currency;
use livedrop_fakes::stub_server::StubServer;

const KEY: &str = "sk_test_of_this_test";
const TIMEOUT: Duration = Duration::from_secs(60);

/// Each test has its own localstripe. `make test-all` runs them where it is installed.
macro_rules! with_localstripe {
    ($($name:ident),+ $(,)?) => {
        mod with_localstripe {
            $(
                #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
                #[ignore = "needs localstripe, which `scripts/set-up stripe` installs"]
                async fn $name() {
                    super::$name(super::Localstripe::start().await).await;
                }
            )+
        }
    };
}

with_localstripe![
    a_payment_is_made_confirmed_once_and_paid_back,
    a_cancelled_payment_stays_cancelled,
    a_card_is_declined,
    unknown_objects_are_rejected,
    a_buyer_authenticates_or_fails_to,
    its_webhooks_are_parsed,
    the_self_test_passes_the_steps_that_it_supports,
    a_cluster_takes_payments_through_it,
    new_orders_are_paid_beside_refused_refunds_and_its_books_agree_in_every_currency,
];

/// A localstripe process for one test.
struct Localstripe {
    process: KilledOnDrop,
    url: String,
    client: reqwest::Client,
    folder: tempfile::TempDir,
}

impl Localstripe {
    async fn start() -> Self {
        let program = tools("localstripe").join("bin/localstripe");
        // Another process may take the port first.
        for _ in 0..2 {
            if let Ok(started) = Localstripe::try_to_start(&program).await {
                return started;
            }
        }
        Localstripe::try_to_start(&program).await.unwrap()
    }

    async fn try_to_start(program: &Path) -> anyhow::Result<Self> {
        let port = TcpListener::bind((Ipv6Addr::UNSPECIFIED, 0))?.local_addr()?.port();
        let folder = tempfile::tempdir()?;
        let log = File::create(folder.path().join("log"))?;
        let mut command = Command::new(program);
        command.args(["--from-scratch", "--port", &port.to_string()]).env("TMPDIR", folder.path());
        command.stdin(Stdio::null()).stdout(log.try_clone()?).stderr(log);
        let (process, url) = (KilledOnDrop(command.spawn()?), format!("http://127.0.0.1:{port}"));
        let client = reqwest::Client::builder().no_proxy().build()?;
        let mut started = Localstripe { process, url, client, folder };
        wait::until("localstripe to answer", TIMEOUT, async || match started.process.0.try_wait()? {
            Some(ended) => Err(GiveUp(format!("{ended}: {}", started.words())).into()),
            None => Ok(started.get("/v1/payment_intents").await?),
        })
        .await?;
        Ok(started)
    }

    /// Its output so far.
    fn words(&self) -> String {
        std::fs::read_to_string(self.folder.path().join("log")).unwrap_or_default()
    }

    fn stripe(&self) -> Stripe {
        Stripe::new(Settings::new(&self.url, KEY)).unwrap()
    }

    async fn get(&self, path: &str) -> reqwest::Result<Value> {
        let response = self.client.get(format!("{}{path}", self.url)).bearer_auth(KEY).send().await?;
        response.error_for_status()?.json().await
    }

    async fn post(&self, path: &str, form: &[(&str, &str)]) -> String {
        let request = self.client.post(format!("{}{path}", self.url)).bearer_auth(KEY).form(form);
        request.send().await.unwrap().error_for_status().unwrap().text().await.unwrap()
    }
}

impl Localstripe {
    /// A card that requires 3-D Secure.
    async fn card_requiring_authentication(&self) -> String {
        let form = [
            ("type", "card"),
            ("card[number]", "4000002500003155"),
            ("card[exp_month]", "12"),
            ("card[exp_year]", "2050"),
            ("card[cvc]", "123"),
        ];
        let method: Value = serde_json::from_str(&self.post("/v1/payment_methods", &form).await).unwrap();
        method["id"].as_str().unwrap().to_owned()
    }

    /// Simulates the script in the buyer's browser after authentication: "true" for success.
    async fn authenticate(&self, id: &str, success: &str) {
        let shown = self.get(&format!("/v1/payment_intents/{id}")).await.unwrap();
        let form = [("client_secret", shown["client_secret"].as_str().unwrap()), ("success", success)];
        self.post(&format!("/v1/payment_intents/{id}/_authenticate"), &form).await;
    }

    /// The payment of an order.
    async fn intent_of(&self, order: &str) -> Option<String> {
        let list = self.get("/v1/payment_intents").await.ok()?;
        let mut intents = list["data"].as_array()?.iter();
        let found = intents.find(|intent| intent["metadata"]["order_id"] == order)?;
        found["id"].as_str().map(str::to_owned)
    }
}

async fn a_payment_is_made_confirmed_once_and_paid_back(localstripe: Localstripe) {
    let (stripe, card) = (localstripe.stripe(), charge("pm_card_visa"));
    let id = create(&stripe, &card).await;
    for key in ["confirm-1", "confirm-2"] {
        assert_eq!(stripe.confirm(key, &id, &card).await.unwrap().state, IntentState::Succeeded);
    }
    assert_eq!(stripe.retrieve(&id, &charge("pm_card_visa")).await.unwrap().order_id, Some(ORDER));
    assert_eq!(stripe.cancel("cancel", &id, &charge("pm_card_visa")).await.unwrap().state, IntentState::Succeeded);
    let charges = localstripe.get("/v1/charges").await.unwrap();
    assert_eq!(charges["data"].as_array().unwrap().len(), 1, "a second confirmation charges nothing");

    let request =
        RefundRequest { order_id: ORDER, number: 2, attempt: 1, charged: card.amount, amount: 500, returns_fee: false };
    assert_eq!(stripe.refund("refund", &id, &request).await.unwrap().state, RefundState::Done);
    let refunds = stripe.refunds(&id, card.amount).await.unwrap();
    assert_eq!((refunds.len(), refunds[0].number, refunds[0].amount), (1, Some(2), 500));
}

async fn the_self_test_passes_the_steps_that_it_supports(localstripe: Localstripe) {
    let plan = self_test::Plan {
        stripe_url: localstripe.url.clone(),
        secret_key: KEY.to_owned(),
        publishable_key: String::new(),
        // It refuses a confirmation with a URL to return to.
        public_url: String::new(),
        connect_country: None,
    };
    let steps = self_test::run(&plan).await.steps;
    steps.iter().for_each(|step| println!("{:?} {}: {}", step.status, step.check, step.message));
    let passed = Vec::from_iter(steps.iter().filter(|step| step.advice.is_none()).map(|step| step.check.as_str()));
    assert_eq!(passed, ["account", "payment", "decline", "refunds", "wallets"]);
    let repetition = steps.iter().find(|step| step.check == "repetition").unwrap();
    assert!(repetition.message.contains("has created a second payment"), "it ignores idempotency keys");
}

async fn a_cancelled_payment_stays_cancelled(localstripe: Localstripe) {
    let (stripe, card) = (localstripe.stripe(), charge("pm_card_visa"));
    let id = create(&stripe, &card).await;
    for key in ["cancel-1", "cancel-2"] {
        assert_eq!(stripe.cancel(key, &id, &charge("pm_card_visa")).await.unwrap().state, IntentState::Canceled);
    }
    assert_eq!(stripe.confirm("confirm", &id, &card).await.unwrap().state, IntentState::Canceled);
}

async fn a_card_is_declined(localstripe: Localstripe) {
    let (stripe, card) = (localstripe.stripe(), charge("pm_card_chargeCustomerFail"));
    let id = create(&stripe, &card).await;
    let declined = IntentState::Declined { code: "card_declined".to_owned() };
    for key in ["confirm-1", "confirm-2"] {
        assert_eq!(stripe.confirm(key, &id, &card).await.unwrap().state, declined);
    }
    assert_eq!(stripe.retrieve(&id, &charge("pm_card_visa")).await.unwrap().state, declined);
    assert_eq!(stripe.cancel("cancel", &id, &charge("pm_card_visa")).await.unwrap().state, IntentState::Canceled);
}

async fn unknown_objects_are_rejected(localstripe: Localstripe) {
    let stripe = localstripe.stripe();
    assert_eq!(stripe.retrieve("pi_unknown", &charge("pm_card_visa")).await, Err(GatewayError::NotFound));
    assert_eq!(stripe.cancel("cancel", "pi_unknown", &charge("pm_card_visa")).await, Err(GatewayError::NotFound));
    let missing = stripe.create("create", &charge("pm_unknown")).await;
    assert!(matches!(missing, Err(GatewayError::Refused { .. })), "{missing:?}");
    let unauthorized = Stripe::new(Settings::new(&localstripe.url, "nonsense")).unwrap();
    assert!(matches!(
        unauthorized.retrieve("pi_unknown", &charge("pm_card_visa")).await,
        Err(GatewayError::Unavailable(_))
    ));
}

async fn a_buyer_authenticates_or_fails_to(localstripe: Localstripe) {
    let stripe = localstripe.stripe();
    for (success, state) in [
        ("true", IntentState::Succeeded),
        ("false", IntentState::Declined { code: "payment_intent_authentication_failure".to_owned() }),
    ] {
        let card = charge(&localstripe.card_requiring_authentication().await);
        let id = create(&stripe, &card).await;
        // It expects Stripe's script in the browser, so there is no redirect URL.
        let action = IntentState::ActionRequired { url: String::new() };
        assert_eq!(stripe.confirm("confirm", &id, &card).await.unwrap().state, action);
        assert_eq!(stripe.retrieve(&id, &charge("pm_card_visa")).await.unwrap().state, action);
        localstripe.authenticate(&id, success).await;
        assert_eq!(stripe.retrieve(&id, &charge("pm_card_visa")).await.unwrap().state, state);
    }
}

async fn its_webhooks_are_parsed(localstripe: Localstripe) {
    let receiver = StubServer::start([], Some(|| StatusCode::OK.into_response())).await;
    localstripe.post("/_config/webhooks/one", &[("url", &receiver.url), ("secret", WEBHOOK_SECRET)]).await;

    let stripe = localstripe.stripe();
    let mut expected = Vec::new();
    for (method, kind) in
        [("pm_card_visa", "payment_intent.succeeded"), ("pm_card_chargeCustomerFail", "payment_intent.payment_failed")]
    {
        let card = charge(method);
        let id = create(&stripe, &card).await;
        stripe.confirm("confirm", &id, &card).await.unwrap();
        expected.push((kind.to_owned(), id, Some(ORDER)));
    }
    let events_seen = wait::until("two webhooks", TIMEOUT, async || {
        let events: Vec<StripeEvent> = received_events(&receiver).into_iter().filter_map(Result::unwrap).collect();
        if events.len() < 2 { anyhow::bail!("{events:?}") } else { Ok(events) }
    })
    .await
    .unwrap();
    let mut events_seen: Vec<_> = events_seen
        .into_iter()
        .map(|events_seen| (events_seen.kind, events_seen.object_id, events_seen.order_id))
        .collect();
    events_seen.sort();
    expected.sort();
    assert_eq!(events_seen, expected);
}

async fn a_cluster_takes_payments_through_it(localstripe: Localstripe) {
    let folder = tempfile::tempdir().unwrap();
    let options = gateway::options(&localstripe.url, folder.path()).unwrap();
    Cluster::with(options, async |cluster: &mut Cluster| sell_one_order(cluster, &localstripe).await).await.unwrap();
}

/// One purchase for each possible result of a payment.
async fn sell_one_order(cluster: &mut Cluster, localstripe: &Localstripe) -> anyhow::Result<()> {
    let shop = Shop::open(cluster, 1, 1).await?;
    let drop_id = shop.open_short_drop(10, 60).await?;
    let url = format!("{}/v1/webhooks/stripe", cluster.url(2));
    localstripe.post("/_config/webhooks/shop", &[("url", &url), ("secret", gateway::WEBHOOK_SECRET)]).await;
    let buy = async |key: &str, method: &str| -> anyhow::Result<String> {
        let order = shop.order(&drop_id, 0, key, Some(method)).await?;
        order.ok_or_else(|| anyhow::anyhow!("there are units"))
    };
    let ends = async |order: &str, status: &str| -> anyhow::Result<()> {
        let seen = shop.wait_settled(order, 0, STATE_TIMEOUT).await?;
        anyhow::ensure!(seen.status == status, "{order} is {}, and should be {status}", seen.status);
        Ok(())
    };
    let waits_for_buyer = async |order: &str| {
        wait::until("the buyer to be asked", STATE_TIMEOUT, async || {
            let seen = shop.order_status(order, 0).await?;
            anyhow::ensure!(seen["payment"]["status"] == "requires_action", "it is {}", seen["payment"]);
            localstripe.intent_of(order).await.ok_or_else(|| anyhow::anyhow!("it has no payment for {order}"))
        })
        .await
    };
    let paid = buy("paid", "pm_card_visa").await?;
    ends(&paid, "confirmed").await?;
    ends(&buy("declined", "pm_card_chargeCustomerFail").await?, "failed").await?;
    let seen = buy("seen", &localstripe.card_requiring_authentication().await).await?;
    localstripe.authenticate(&waits_for_buyer(&seen).await?, "true").await;
    ends(&seen, "confirmed").await?;
    let cancelled = buy("cancelled", &localstripe.card_requiring_authentication().await).await?;
    let intent = waits_for_buyer(&cancelled).await?;
    shop.cancel(&cancelled, 0).await?;
    ends(&cancelled, "cancelled").await?;
    let there = localstripe.get(&format!("/v1/payment_intents/{intent}")).await?;
    anyhow::ensure!(there["status"] == "canceled", "it can still be paid: {there}");
    shop.refund(&paid, "part", Some(999), false).await?;
    shop.refund(&paid, "rest", None, true).await?;
    ends(&paid, "refunded").await?;
    let intent = localstripe.intent_of(&paid).await.unwrap_or_default();
    let refunds = localstripe.get(&format!("/v1/refunds?payment_intent={intent}")).await?;
    let amounts: Vec<Value> =
        refunds["data"].as_array().into_iter().flatten().map(|refund| refund["amount"].clone()).collect();
    anyhow::ensure!(amounts.iter().filter_map(Value::as_u64).sum::<u64>() == 4_999, "{amounts:?} went back");
    Ok(())
}
