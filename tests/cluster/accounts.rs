//! Accounts: limits, both steps of signing in, and closing them with few followers. `make scenarios` closes those with many.

use anyhow::{Context, Result, ensure};
use livedrop_harness::api::{Api, PASSWORD};
use livedrop_harness::cluster::{Cluster, Options};
use livedrop_harness::relay::{Fault, Relay, Step, Upstream};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::workload::authenticator::{Authenticator, CodeApp};
use livedrop_scenarios::{closing, mail, rate_limits};
use serde_json::json;

use crate::seed;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn rate_limits_and_login_throttling_are_cluster_wide() {
    let seed = seed("rate_limits_and_login_throttling_are_cluster_wide");
    let run = async |cluster: &mut Cluster| rate_limits::run(cluster, &seed).await;
    Cluster::with(rate_limits::options(Options::three()), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn who_leaves_is_forgotten_though_the_leader_dies_and_the_books_stay() {
    let mut seed = seed("who_leaves_is_forgotten_though_the_leader_dies_and_the_books_stay");
    let size = closing::Parameters { followers: 5_000, buyers: 12 };
    let run = async |cluster: &mut Cluster| closing::run(cluster, &mut seed, size).await;
    Cluster::with(Options::three(), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn passkeys_and_codes_sign_in_while_no_mail_leaves_the_shop() {
    let seed = seed("passkeys_and_codes_sign_in_while_no_mail_leaves_the_shop");
    let relay = Relay::start(Upstream::Store).unwrap();
    relay.plan(|plan| plan.always(Step::Connect, Fault::HangUp));
    let options = mail::options(Options::three(), &relay);
    let run = async |cluster: &mut Cluster| sign_in_by_two_steps(cluster, &seed).await;
    Cluster::with(options, run).await.unwrap();
    assert_eq!(relay.message_count(), 0);
}

async fn sign_in_by_two_steps(cluster: &mut Cluster, seed: &SeededRng) -> Result<()> {
    let (api, url, name) = (Api::new()?, cluster.url(1), format!("creator-{}", seed.seed()));
    let creator = api.open_account(url, &name, "creator").await?;
    let mut device = Authenticator::register(&api, url, &creator).await?;
    let app_url = format!("{url}/v1/me/authenticator_app");
    let offered = api.post(&app_url, Some(&creator), json!({})).await?.expect_status(200, "asking for a secret")?;
    let secret = offered.body["secret"].as_str().context("an app needs a secret")?;
    let mut app = CodeApp::new(secret)?;
    let confirmed = api.put(&app_url, &creator, json!({ "secret": secret, "code": app.next_code() })).await?;
    confirmed.expect_status(204, "using the app")?;

    // A passkey is both steps in one.
    for url in cluster.urls() {
        device.sign_in(&api, url).await?.expect_status(201, "signing in by a passkey")?;
    }
    let first = api.try_sign_in(cluster.url(2), &name, PASSWORD).await?.expect_status(401, "a password alone")?;
    ensure!(first.code() == "second_factor_required", "{}", first.body);
    let second = json!({ "ticket": first.body["ticket"], "code": app.next_code() });
    let url = format!("{}/v1/sessions/by_second_factor", cluster.url(3));
    api.post(&url, None, second.clone()).await?.expect_status(201, "a password and a code")?;
    api.post(&url, None, second).await?.expect_status(401, "the same code again")?;
    Ok(())
}
