//! What surrounds a correctly set up shop, all on loopback, and how to run `doctor` on it.

use std::fs;
use std::process::Command;

use anyhow::{Context, Result, ensure};
use livedrop_certificates::{CertificateAndKey, CertificateAuthority, Validity};
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::gateway::{self, Gateway, now_s};
use livedrop_harness::relay::{Relay, Upstream};
use livedrop_harness::wait;
use serde_json::Value;
use tempfile::TempDir;

use super::proxy::Proxy;

pub const DAY_S: u64 = 86_400;
/// Its last four characters are in the errors of the Stripe double.
const SECRET_KEY: &str = "sk_live_doubleZq7x";

/// The node, check, status and a part of the message of a finding.
pub type Expected<'a> = (usize, &'a str, &'a str, &'a str);

pub struct Services {
    pub gateway: Gateway,
    pub relay: Relay,
    pub proxy: Proxy,
    public_ca: CertificateAuthority,
    folder: TempDir,
}

impl Services {
    pub async fn start() -> Result<Self> {
        let folder = tempfile::tempdir()?;
        let (public_ca, pair) = CertificateAuthority::create("public", Validity::from_days(now_s(), 365))?;
        fs::write(folder.path().join("ca.pem"), pair.certificate)?;
        let proxy = Proxy::start(&certificate(&public_ca, 90)?).await?;
        let (gateway, relay) = (Gateway::start().await?, Relay::start(Upstream::Store)?);
        let services = Services { gateway, relay, proxy, public_ca, folder };
        services.gateway.set_webhook_endpoint(&services.webhook_url(), &["*"], true);
        Ok(services)
    }

    pub fn webhook_url(&self) -> String {
        format!("{}/v1/webhooks/stripe", self.proxy.url)
    }

    pub fn public_certificate(&self, days_left: i64) -> Result<CertificateAndKey> {
        certificate(&self.public_ca, days_left)
    }

    /// The settings of a correct shop.
    pub fn options(&self, nodes: usize) -> Result<Options> {
        let folder = self.folder.path();
        let (pages, key) = (folder.join("pages"), folder.join("live.key"));
        fs::create_dir_all(&pages)?;
        for (file, title) in [("terms", "Terms"), ("privacy", "Privacy"), ("legal-notice", "Legal notice")] {
            fs::write(pages.join(format!("{file}.md")), format!("# {title}\n\nText."))?;
        }
        fs::write(&key, SECRET_KEY)?;
        Ok(gateway::with_gateway(Options::of(nodes), &self.gateway.url(), folder)?
            .trusting(&folder.join("ca.pem"))
            .set_text("payments", "stripe_key_file", key.display())
            .set_text("payments", "stripe_publishable_key", "pk_live_double")
            .set_text("http", "public_url", &self.proxy.url)
            .set("http", "trusted_proxies", r#"["127.0.0.1"]"#)
            .set_text("mail", "server", self.relay.url())
            .set_text("mail", "from", "orders@shop.example")
            .set_text("sellers", "approval", "required")
            .set_text("shop", "pages", pages.display()))
    }

    /// Fails unless the doctor has read Stripe's account this often since the gateway began to record.
    pub async fn expect_account_checks(&self, expected: usize) -> Result<()> {
        wait::until(&format!("{expected} checks of the account"), STATE_TIMEOUT, async || {
            let exchanges = self.gateway.recording().exchanges;
            let count = |path: &str| exchanges.iter().filter(|request| request.path == path).count();

            // A new leader also reads the account, and its payment methods a moment later.
            let reads = count("/v1/account");
            let by_leaders = count("/v1/payment_method_configurations");
            ensure!(reads == by_leaders + expected, "it was read {reads} times, {by_leaders} of them by a leader");
            Ok(())
        })
        .await
    }

    /// Points the proxy at node 1.
    pub fn connect(&self, cluster: &Cluster) {
        self.proxy.settings().upstream = cluster.url(1).to_owned();
    }
}

/// A certificate of node 1 for loopback, with a lifetime of 90 days.
pub fn certificate(ca: &CertificateAuthority, days_left: i64) -> Result<CertificateAndKey> {
    let not_after = now_s().saturating_add_signed(days_left * DAY_S as i64);
    let period = Validity { not_before: not_after - 90 * DAY_S, not_after };
    Ok(ca.issue_node(None, 1, &["127.0.0.1".to_owned()], period)?)
}

pub fn record_backup(cluster: &Cluster, age_s: u64) -> Result<()> {
    let taken_at = jiff::Timestamp::from_second(i64::try_from(now_s() - age_s)?)?;
    cluster.operate(&["backup", "record", "--taken-at", &taken_at.to_string()]).map(drop)
}

/// The output and the exit code of `doctor`. Fails if it shows a secret.
pub fn run(mut livedropctl: Command, format: &str) -> Result<(String, Option<i32>)> {
    let output = livedropctl.args(["-o", format, "doctor"]).output()?;
    let text = String::from_utf8([output.stdout, output.stderr].concat())?;
    assert!(!text.contains("Zq7x") && !text.contains(gateway::WEBHOOK_SECRET), "{text}");
    Ok((text, output.status.code()))
}

/// Waits until `doctor` finds these problems and no others, and exits with `code`. Node 0 stands for every node.
pub async fn expect(cluster: &Cluster, code: i32, expected: &[Expected<'_>]) -> Result<Value> {
    wait::until_every(wait::PROGRAM_INTERVAL, &format!("{expected:?}"), STATE_TIMEOUT / 3, async || {
        let (text, exit) = run(cluster.livedropctl()?, "json")?;
        let report: Value = serde_json::from_str(&text).with_context(|| text.clone())?;
        for (id, node) in (1..).zip(report["nodes"].as_array().context("no nodes")?) {
            let findings = node["findings"].as_array().context("no findings")?;
            let is_problem = |finding: &&Value| finding["status"] != "ok" && finding["status"] != "skipped";
            let problems: Vec<&Value> = findings.iter().filter(is_problem).collect();
            let expected: Vec<&Expected> = expected.iter().filter(|(node, ..)| [0, id].contains(node)).collect();
            let matches = |(problem, (_, check, status, part)): (&&Value, &&Expected)| {
                let is_named = problem["message"].as_str().is_some_and(|message| message.contains(part));
                problem["check"] == *check && problem["status"] == *status && is_named && problem["advice"].is_string()
            };
            let is_expected = problems.len() == expected.len() && problems.iter().zip(&expected).all(matches);
            ensure!(is_expected, "node {id} found {}", serde_json::to_string_pretty(&problems)?);
        }
        ensure!(report["nodes"].as_array().map(Vec::len) == Some(cluster.running().len()), "{text}");
        ensure!(exit == Some(code), "exit code {exit:?}: {text}");
        Ok(report)
    })
    .await
}
