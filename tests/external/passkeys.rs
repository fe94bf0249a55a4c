//! Passkeys of devices that know nothing of the shop: one by Yubico's library, and those of a real browser. The tests are
//! in `tests/browser/cluster/passkeys.spec.js`.

use std::path::PathBuf;
use std::process::Stdio;

use anyhow::{Context, Result, ensure};
use futures_util::future::try_join_all;
use livedrop_harness::api::{Account, Api, ApiResponse, PASSWORD};
use livedrop_harness::cluster::{Cluster, Options};
use livedrop_harness::external::{Trial, external_test, tools};
use livedrop_harness::rng::SeededRng;
use serde_json::{Value, json};
use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader, Lines};
use tokio::process::{Child, ChildStdin, ChildStdout, Command};

use super::{browser, seed};

const DEVICES: &str = "a_foreign_device_signs_in_at_every_node_and_wrong_answers_do_not";
const TEST: &str = "people_sign_in_by_passkeys_and_a_creator_by_two_steps";

/// Of the devices.
const ALGORITHMS: [&str; 3] = ["ES256", "EdDSA", "RS256"];
const NEW_PASSWORD: &str = "nine-tin-kettles-sail-81";
/// A challenge is good for five.
const SIX_MINUTES: i64 = 360;

pub fn tests() -> Vec<Trial> {
    vec![
        external_test(DEVICES, lacks_library(), devices_are_judged),
        external_test(TEST, browser::missing_requirement(), people_sign_in),
    ]
}

fn python() -> PathBuf {
    tools("passkeys").join("bin/python")
}

fn lacks_library() -> Option<String> {
    (!python().is_file()).then(|| "fido2 is not installed; `scripts/set-up passkeys` does it".to_owned())
}

/// A running `passkeys/device.py`.
struct Device {
    input: ChildStdin,
    output: Lines<BufReader<ChildStdout>>,
    _process: Child,
}

impl Device {
    /// Starts a device, and adds its passkey to an account.
    async fn register(api: &Api, url: &str, account: &Account, algorithm: &str) -> Result<Self> {
        let mut command = Command::new(python());
        command.arg(concat!(env!("CARGO_MANIFEST_DIR"), "/tools/passkeys/device.py")).arg(algorithm);
        let mut process = command.stdin(Stdio::piped()).stdout(Stdio::piped()).kill_on_drop(true).spawn()?;
        let input = process.stdin.take().context("its input is piped")?;
        let output = BufReader::new(process.stdout.take().context("its output is piped")?).lines();
        let mut device = Device { input, output, _process: process };
        let credential = device.answer(new_passkey_challenge(api, url, account).await?).await?;
        let new = json!({ "name": algorithm, "credential": credential });
        let added = api.post(&format!("{url}/v1/me/passkeys"), Some(account), new).await?;
        added.expect_status(201, algorithm)?;
        Ok(device)
    }

    async fn answer(&mut self, challenge: Value) -> Result<Value> {
        self.input.write_all(format!("{challenge}\n").as_bytes()).await?;
        let line = self.output.next_line().await?.context("the device has ended")?;
        Ok(serde_json::from_str(&line)?)
    }

    /// An answer to a new challenge. The fields of `changes` make it another one than a browser would send.
    async fn next_answer(&mut self, api: &Api, url: &str, changes: Value) -> Result<Value> {
        let asked = api.post(&format!("{url}/v1/passkey_challenges"), None, json!({})).await?;
        let mut challenge = asked.expect_status(200, "asking for a challenge")?.body;
        for (field, value) in changes.as_object().into_iter().flatten() {
            challenge[field] = value.clone();
        }
        self.answer(challenge).await
    }
}

async fn new_passkey_challenge(api: &Api, url: &str, account: &Account) -> Result<Value> {
    let answer = api.post(&format!("{url}/v1/me/passkeys/challenge"), Some(account), json!({})).await?;
    Ok(answer.expect_status(200, "asking to add a passkey")?.body)
}

async fn sign_in(api: &Api, url: &str, answer: &Value) -> Result<ApiResponse> {
    api.post(&format!("{url}/v1/sessions/by_passkey"), None, answer.clone()).await
}

async fn sign_in_by_second_factor(api: &Api, url: &str, ticket: &Value, passkey: Value) -> Result<ApiResponse> {
    let body = json!({ "ticket": ticket, "passkey": passkey });
    api.post(&format!("{url}/v1/sessions/by_second_factor"), None, body).await
}

/// The ticket after a right password.
async fn ticket(api: &Api, url: &str, name: &str) -> Result<Value> {
    let mut answer = api.try_sign_in(url, name, PASSWORD).await?.expect_status(401, "a password alone")?;
    ensure!(answer.code() == "second_factor_required", "{}", answer.body);
    Ok(answer.body["ticket"].take())
}

async fn devices_are_judged() {
    let seed = seed(DEVICES);
    let options = Options::three().with_own_clocks();
    Cluster::with(options, async |cluster: &mut Cluster| judge(cluster, &seed).await).await.unwrap();
}

async fn judge(cluster: &mut Cluster, seed: &SeededRng) -> Result<()> {
    ensure!(cluster.has_own_clocks(), "moving clocks needs a C compiler");
    let (api, urls) = (Api::new()?, cluster.urls().to_vec());
    let [url, other_url, _] = urls.as_slice() else { anyhow::bail!("there are {} nodes", urls.len()) };
    let [name, other_name] = ["ada", "ben"].map(|name| format!("{name}-{}", seed.seed()));
    let account = api.open_account(url, &name, "creator").await?;
    let other = api.open_account(url, &other_name, "buyer").await?;
    let mut devices = Vec::new();
    for algorithm in ALGORITHMS {
        let mut device = Device::register(&api, url, &account, algorithm).await?;
        for url in &urls {
            let session = sign_in(&api, url, &device.next_answer(&api, url, json!({})).await?).await?;
            let session = session.expect_status(201, algorithm)?;
            ensure!(session.body["account"]["id"] == account.id.as_str(), "{algorithm}: {}", session.body);
        }
        devices.push(device);
    }
    let (mut device, mut removed) = (devices.remove(0), devices.remove(0));

    // One answer, sent to all nodes at once.
    let answer = device.next_answer(&api, url, json!({})).await?;
    let sent = try_join_all(urls.iter().map(|url| sign_in(&api, url, &answer))).await?;
    let mut statuses: Vec<u16> = sent.iter().map(|answer| answer.status).collect();
    statuses.sort_unstable();
    ensure!(statuses == [201, 401, 401], "the same answer at three nodes: {statuses:?}");

    let late = device.next_answer(&api, url, json!({ "counter": 1_000 })).await?;
    let another_id = new_passkey_challenge(&api, url, &other).await?["user_id"].take();
    let to_add = new_passkey_challenge(&api, url, &account).await?["challenge"].take();
    let wrong = [
        ("of another shop", json!({ "rp_id": "other.example", "origin": "http://localhost" })),
        ("of a page of another shop", json!({ "origin": "https://other.example" })),
        ("for another account", json!({ "user_handle": another_id })),
        ("to a challenge for another purpose", json!({ "challenge": to_add })),
        ("without a check of the user", json!({ "verified": false })),
        ("with a counter that went back", json!({ "counter": 1 })),
    ];
    for (what, changes) in wrong {
        let answer = device.next_answer(&api, url, changes).await?;
        refuse(&api, other_url, &answer, what).await?;
    }
    let next = device.next_answer(&api, url, json!({})).await?;
    sign_in(&api, other_url, &next).await?.expect_status(201, "a right answer after wrong ones")?;
    refuse(&api, url, &late, "to an older challenge than the last").await?;

    let answer = removed.next_answer(&api, url, json!({})).await?;
    let id = answer["id"].as_str().context("an answer names its passkey")?;
    let gone = api.delete(&format!("{url}/v1/me/passkeys/{id}"), &account).await?;
    gone.expect_status(204, "removing a passkey")?;
    refuse(&api, other_url, &answer, "of a passkey that was removed").await?;

    judge_second_step(&api, &urls, &account, &mut device).await?;
    let old = device.next_answer(&api, url, json!({})).await?;
    cluster.running().into_iter().try_for_each(|id| cluster.move_clock(id, SIX_MINUTES))?;
    refuse(&api, url, &old, "to a challenge from six minutes ago").await?;
    let next = device.next_answer(&api, url, json!({})).await?;
    sign_in(&api, url, &next).await?.expect_status(201, "the answer to a new challenge").map(drop)
}

async fn refuse(api: &Api, url: &str, answer: &Value, what: &str) -> Result<()> {
    let refused = sign_in(api, url, answer).await?.expect_status(401, &format!("an answer {what}"))?;
    ensure!(refused.code() == "bad_credentials", "an answer {what}: {}", refused.body);
    Ok(())
}

/// After a password, a device need not check its user. A new password ends the step.
async fn judge_second_step(api: &Api, urls: &[String], account: &Account, device: &mut Device) -> Result<()> {
    let (url, other_url) = (&urls[0], &urls[1]);
    let on = api.put(&format!("{url}/v1/me/second_factor"), account, json!({})).await?;
    on.expect_status(204, "asking for a second step")?;
    let touched = |ticket: &Value| json!({ "challenge": ticket, "rp_id": "localhost", "verified": false });

    let first = ticket(api, url, &account.name).await?;
    let answer = device.answer(touched(&first)).await?;
    refuse(api, url, &answer, "to a ticket, without it").await?;
    let session = sign_in_by_second_factor(api, other_url, &first, answer.clone()).await?;
    session.expect_status(201, "a password and a passkey")?;
    let again = sign_in_by_second_factor(api, url, &first, answer).await?;
    again.expect_status(401, "the same second step again")?;

    let first = ticket(api, url, &account.name).await?;
    let answer = device.answer(touched(&first)).await?;
    let passwords = json!({ "current_password": PASSWORD, "new_password": NEW_PASSWORD });
    let changed = api.put(&format!("{url}/v1/me/password"), account, passwords).await?;
    changed.expect_status(204, "changing the password")?;
    let late = sign_in_by_second_factor(api, other_url, &first, answer).await?;
    ensure!(late.code() == "unauthenticated", "a ticket from before a new password: {} {}", late.status, late.body);
    Ok(())
}

async fn people_sign_in() {
    let seed = seed(TEST);
    let options = Options::three();
    Cluster::with(options, async |cluster: &mut Cluster| sign_in_by_browser(cluster, &seed).await).await.unwrap();
}

async fn sign_in_by_browser(cluster: &mut Cluster, seed: &SeededRng) -> Result<()> {
    let creator = format!("creator-{}", seed.seed());
    Api::new()?.register(cluster.url(1), &creator, "creator").await?;
    // Browsers keep no passkeys for an IP address.
    let urls: Vec<String> = cluster.urls().iter().map(|url| url.replace("127.0.0.1", "localhost")).collect();
    let run_in_browser = async |test: &str| {
        browser::run(test, &urls, |command| {
            command.env("CREATOR", format!("{creator}@example.com"));
            command.env("PERSON", format!("person-{}@example.com", seed.seed()));
        })
        .await
    };
    let one_press = run_in_browser("a passkey signs in with one click");
    tokio::try_join!(one_press, run_in_browser("a seller signs in with two factors"))?;
    Ok(())
}
