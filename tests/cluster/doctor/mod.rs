//! `livedropctl doctor` and the operator's checklist name planted mistakes, and nothing in a correct shop.

mod alerts;
mod lost_sales;
mod proxy;
mod self_test;
mod shop;

use std::fs;

use anyhow::{Result, ensure};
use livedrop_certificates::CertificateAuthority;
use livedrop_harness::api::{Api, PASSWORD};
use livedrop_harness::cluster::{Cluster, Demo, Ports, STATE_TIMEOUT};
use livedrop_harness::gateway::fault_plan::Operation;
use livedrop_harness::gateway::{Connectivity, KeyAccess, now_s};
use livedrop_harness::relay::{Barrier, Fault, Step};
use livedrop_harness::wait;
use serde_json::json;

use crate::browser::Browser;
use shop::{DAY_S, Services, certificate, expect, record_backup, run};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_correct_shop_has_no_findings_until_ten_mistakes_are_planted() {
    let services = Services::start().await.unwrap();
    let Services { gateway, relay, proxy, .. } = &services;
    let options = services.options(3).unwrap().with_own_clocks();
    let test = async |cluster: &mut Cluster| {
        services.connect(cluster);
        record_backup(cluster, 3_600)?;
        let report = expect(cluster, 0, &[]).await?;
        let findings = report["nodes"][0]["findings"].as_array().unwrap();
        // Wallets need a domain name.
        let others = Vec::from_iter(findings.iter().filter(|finding| finding["status"] != "ok"));
        ensure!(findings.len() == 20 && others.len() == 1 && others[0]["check"] == "wallets", "{report}");
        let (text, _) = run(cluster.livedropctl()?, "table")?;
        println!("{text}");
        ensure!(text.matches("Legal pages").count() == 1 && text.ends_with("No problems found.\n"), "{text}");

        gateway.set_charges_enabled(false);
        gateway.set_webhook_endpoint(&services.webhook_url(), &["*"], false);
        send_event_with_another_secret(cluster.url(2)).await?;
        relay.plan(|plan| plan.always(Step::Sender, Fault::Reply("550 5.7.1 Sender not verified")));
        proxy.settings().names_client = false;
        proxy.settings().refuses_metrics = false;
        proxy.settings().tls = proxy::acceptor(&services.public_certificate(10)?)?;
        replace_peer_certificate(cluster, 2)?;
        ensure!(cluster.has_own_clocks(), "moving a clock needs a C compiler");
        // Backwards, because a leader's fast clock would become the time of all nodes.
        cluster.move_clock(3, -200)?;
        cluster.operate(&["backup", "record", "--failed", "the bucket is full"])?;
        let mistakes = [
            (0, "gateway", "error", "cannot take live charges"),
            (0, "webhook", "error", "is disabled"),
            (2, "webhook", "warning", "matched no secret"),
            (0, "relay", "error", "550 5.7.1 Sender not verified"),
            (0, "proxy", "error", "does not pass on the client's IP address"),
            (0, "proxy", "warning", "/metrics could be read"),
            (0, "public_certificate", "warning", "expires in"),
            (1, "peer_certificate", "error", "expires in"),
            (3, "clock", "error", "3 minutes behind Stripe's"),
            (0, "backup", "error", "the bucket is full"),
        ];
        expect(cluster, 1, &mistakes).await?;
        let (text, code) = run(cluster.livedropctl()?, "table")?;
        println!("{text}");
        ensure!(code == Some(1) && text.contains("[node 3] The clock is") && text.contains("do: Enable NTP"), "{text}");
        ensure!(relay.message_count() == 0 && gateway.charges().is_empty(), "the checks changed something");
        Ok(())
    };
    Cluster::with(options, test).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_repaired_problem_leaves_the_dashboard_by_itself() {
    let services = Services::start().await.unwrap();
    let test = async |cluster: &mut Cluster| {
        services.connect(cluster);
        record_backup(cluster, 3_600)?;
        services.gateway.set_webhook_endpoint(&services.webhook_url(), &["*"], false);
        expect(cluster, 1, &[(1, "webhook", "error", "is disabled")]).await?;

        // The dashboard reads the cached report, and the next periodic check is ten minutes away.
        services.gateway.set_webhook_endpoint(&services.webhook_url(), &["*"], true);
        let url = format!("{}/v1/admin/doctor?cached=true", cluster.url(1));
        let operator = cluster.operator(1)?;
        wait::until("the webhook to be checked again", 2 * STATE_TIMEOUT, async || {
            let report = cluster.api().get(&url, Some(&operator)).await?.body;
            let mut findings = report["findings"].as_array().into_iter().flatten();
            ensure!(findings.any(|finding| finding["check"] == "webhook" && finding["status"] == "ok"), "{report}");
            Ok(())
        })
        .await
    };
    Cluster::with(services.options(1).unwrap(), test).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn mistakes_in_the_configuration_are_named() {
    let services = Services::start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let key = folder.path().join("test.key");
    fs::write(&key, "sk_test_double").unwrap();
    let disk = rustix::fs::statvfs(folder.path()).unwrap();
    let options = services
        .options(1)
        .unwrap()
        .set_text("payments", "stripe_key_file", key.display())
        .set_text("payments", "stripe_publishable_key", "")
        .set_text("payments", "stripe_webhook_secrets_file", key.display())
        .set_text("mail", "server", "")
        .set("http", "trusted_proxies", "[]")
        .set("storage", "reserve_bytes", disk.f_bavail * disk.f_frsize / 10 * 7)
        .set_text("sellers", "approval", "open")
        .set_text("shop", "pages", "");
    services.gateway.set_webhook_endpoint(&services.webhook_url(), &["payment_intent.succeeded"], true);
    let test = async |cluster: &mut Cluster| {
        services.connect(cluster);
        let mistakes = [
            (1, "gateway", "warning", "test mode"),
            (1, "gateway", "warning", "no publishable key"),
            (1, "webhook", "warning", "does not get payment_intent.payment_failed, charge.refunded"),
            (1, "webhook", "error", "contains no signing secret"),
            (1, "sellers", "warning", "Anybody can sign up and sell"),
            (1, "relay", "warning", "no relay"),
            (1, "proxy", "error", "a proxy at 127.0.0.1, which is not trusted"),
            (1, "disk", "warning", "are free on the data disk"),
            (1, "legal_pages", "warning", "terms, privacy policy, legal notice"),
            (1, "backup", "warning", "No backup"),
        ];
        expect(cluster, 1, &mistakes).await.map(drop)
    };
    Cluster::with(options, test).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_check_that_cannot_run_says_so() {
    let services = Services::start().await.unwrap();
    let Services { gateway, proxy, .. } = &services;
    let (demo_folder, ports) = (tempfile::tempdir().unwrap(), Ports::reserve(Demo::PORTS).unwrap());
    let mut command = Demo::command(demo_folder.path(), Some(&ports)).unwrap();
    command.args(["--empty", "--nodes", "1"]);
    let mut other_shop = Demo::run(command).unwrap();
    let test = async |cluster: &mut Cluster| {
        services.connect(cluster);
        record_backup(cluster, 3 * DAY_S)?;
        other_shop.wait_line("ready")?;
        proxy.settings().upstream = format!("http://127.0.0.1:{}", ports.port(0));
        gateway.set_key_access(KeyAccess::Revoked);
        let mistakes = [
            (1, "gateway", "error", "rejects the secret key"),
            (1, "keys", "unknown", "were not checked"),
            (1, "webhook", "unknown", "could not be listed"),
            (1, "public_url", "error", "leads to another cluster, demo-"),
            (1, "proxy", "unknown", "No request"),
            (1, "backup", "error", "3 days old"),
        ];
        expect(cluster, 1, &mistakes).await?;

        record_backup(cluster, 0)?;
        proxy.settings().upstream = cluster.url(1).to_owned();
        gateway.set_key_access(KeyAccess::PaymentsOnly);
        let mistakes =
            [(1, "keys", "warning", "read its own account"), (1, "webhook", "unknown", "lacks the permission")];
        expect(cluster, 6, &mistakes).await?;

        gateway.set_connectivity(Connectivity::Closing).await;
        proxy.settings().tls = proxy::acceptor(&services.public_certificate(-1)?)?;
        let mistakes = [
            (1, "gateway", "error", "Stripe cannot be reached"),
            (1, "keys", "unknown", "were not checked"),
            (1, "webhook", "unknown", "could not be listed"),
            (1, "public_url", "error", "cannot fetch"),
            (1, "proxy", "unknown", "No request"),
            (1, "public_certificate", "error", "expired"),
            (1, "clock", "unknown", "no clock to compare with"),
        ];
        expect(cluster, 1, &mistakes).await.map(drop)
    };
    Cluster::with(services.options(1).unwrap(), test).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_key_that_only_reads_and_a_publishable_key_of_another_account_are_named() {
    let services = Services::start().await.unwrap();
    let options = services.options(1).unwrap().set_text("payments", "stripe_publishable_key", "pk_live_other");
    let test = async |cluster: &mut Cluster| {
        services.connect(cluster);
        record_backup(cluster, 0)?;
        let url = format!("{}/v1/payment_intents", services.gateway.url());
        let request = reqwest::Client::builder().no_proxy().build()?.post(url).bearer_auth("sk_live_double");
        request.form(&[("amount", "500"), ("currency", "eur")]).send().await?.error_for_status()?;
        services.gateway.set_key_access(KeyAccess::ReadOnly);
        let mistakes = [
            (1, "keys", "error", "write payment intents, refunds"),
            (1, "keys", "error", "belongs to another Stripe account"),
        ];
        expect(cluster, 1, &mistakes).await?;
        services.gateway.set_key_access(KeyAccess::Without(Operation::RetrieveToken));
        expect(cluster, 1, &[(1, "keys", "error", "read cards"), mistakes[1]]).await.map(drop)
    };
    Cluster::with(options, test).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn members_that_were_not_checked_are_named() {
    let services = Services::start().await.unwrap();
    let test = async |cluster: &mut Cluster| {
        services.connect(cluster);
        record_backup(cluster, 0)?;
        // The other members are found at the URLs that the cluster reports.
        let with_one_endpoint = |tokens: &[usize]| {
            let token = |id: &usize| cluster.data_directory(*id).join("operator.token").display().to_string();
            let mut command = std::process::Command::new(cluster.livedropctl()?.get_program());
            let tokens = Vec::from_iter(tokens.iter().map(token)).join(",");
            command.args(["--endpoints", cluster.url(1), "--token-file", &tokens]);
            run(command, "table")
        };
        expect(cluster, 0, &[]).await?;
        let (text, code) = with_one_endpoint(&[1, 2])?;
        ensure!(code == Some(6) && text.contains("Node 3 was not checked") && !text.contains("Node 2 was"), "{text}");
        let (text, code) = with_one_endpoint(&[2])?;
        ensure!(code == Some(5) && text.contains("unauthenticated"), "{text}");

        cluster.stop(3).await?;
        let report = expect(cluster, 6, &[(0, "cluster", "warning", "Node 3: unreachable")]).await?;
        ensure!(report["unchecked"][0]["node_id"] == "3", "{report}");
        Ok(())
    };
    Cluster::with(services.options(3).unwrap(), test).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_checklist_does_not_wait_for_a_slow_relay_and_reloads_share_one_run() {
    let services = Services::start().await.unwrap();
    services.gateway.record();
    services.relay.plan(|plan| plan.always(Step::Connect, Fault::Barrier(Barrier::default())));
    let test = async |cluster: &mut Cluster| {
        services.connect(cluster);
        let (api, node) = (Api::new()?, cluster.url(1));
        api.register(node, "ada", "buyer").await?;
        let new =
            json!({ "email": "olga@example.com", "password": PASSWORD, "display_name": "Olga", "role": "operator" });
        let created = api.post(&format!("{node}/v1/admin/accounts"), Some(&cluster.operator(1)?), new).await?;
        created.expect_status(201, "creating an operator")?;
        let mut buyer = Browser::signed_in(node, "ada@example.com", PASSWORD).await?;
        ensure!(buyer.get("/ops/checklist").await?.0 == 403);
        services.expect_account_checks(0).await?;

        let mut operator = Browser::signed_in(node, "olga@example.com", PASSWORD).await?;
        let (_, page) = operator.get("/ops/checklist").await?;
        ensure!(page.contains("still running") && page.contains("http-equiv=\"refresh\""), "{page}");
        ensure!(page.contains("No backup has been recorded"), "finished checks are shown: {page}");
        let page = wait::until("the time limit of the relay", STATE_TIMEOUT, async || {
            let (_, page) = operator.get("/ops/checklist").await?;
            ensure!(!page.contains("http-equiv=\"refresh\""), "it is still running");
            Ok(page)
        });
        let page = page.await?;
        ensure!(page.contains("no response within 6 seconds") && page.contains("<code>livedropctl backup"), "{page}");
        operator.get("/ops/checklist").await?;
        services.expect_account_checks(1).await
    };
    Cluster::with(services.options(1).unwrap(), test).await.unwrap();
}

async fn send_event_with_another_secret(node: &str) -> Result<()> {
    let request = reqwest::Client::builder().no_proxy().build()?.post(format!("{node}/v1/webhooks/stripe"));
    let signature = format!("t={},v1={}", now_s(), "ab".repeat(32));
    let status = request.header("stripe-signature", signature).body("{}").send().await?.status();
    ensure!(status == 400, "{status}");
    Ok(())
}

/// Gives node 1 a certificate that expires soon.
fn replace_peer_certificate(cluster: &Cluster, days_left: i64) -> Result<()> {
    let folder = cluster.folder().join("certificates");
    let read = |name: &str| fs::read_to_string(folder.join(name));
    let pair =
        certificate(&CertificateAuthority::from_pem(&read("authority.pem")?, &read("authority.key")?)?, days_left)?;
    fs::write(folder.join("node-1.key"), pair.key)?;
    Ok(fs::write(folder.join("node-1.pem"), pair.certificate)?)
}
