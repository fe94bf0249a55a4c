//! What `status`, `member list` and the metrics say about nodes that respond, but do not work like the others.

use std::time::Duration;

use anyhow::{Context, Result, ensure};
use livedrop_harness::api::Api;
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::wait;
use serde_json::{Value, json};

/// The output and the exit code of `livedropctl status`.
fn status(cluster: &Cluster) -> Result<(Value, Option<i32>)> {
    let output = cluster.livedropctl()?.args(["-o", "json", "status"]).output()?;
    Ok((serde_json::from_slice(&output.stdout)?, output.status.code()))
}

/// Waits until the summary of `status` begins with `summary`, and it exits with `code`.
async fn wait_status(cluster: &Cluster, summary: &str, code: i32) -> Result<Value> {
    wait::until_every(wait::PROGRAM_INTERVAL, summary, 2 * STATE_TIMEOUT, async || {
        let (report, exit) = status(cluster)?;
        let is_expected = report["summary"].as_str().is_some_and(|text| text.starts_with(summary));
        ensure!(is_expected && exit == Some(code), "exit code {exit:?}: {report}");
        Ok(report)
    })
    .await
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_voter_whose_disk_hangs_is_not_healthy_and_is_part_of_no_majority() {
    let run = async |cluster: &mut Cluster| {
        wait_status(cluster, "3 of 3 voters healthy; survives 1 failure", 0).await?;
        let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
        let [hung, other] = [leader % 3 + 1, (leader + 1) % 3 + 1];
        cluster.set_sync_delay(hung, Duration::from_secs(3_600))?;
        let account = json!({"email": "ada@example.com", "password": "some-unusual-words-77", "display_name": "Ada", "role": "buyer"});
        let client = reqwest::Client::builder().no_proxy().build()?;
        client.post(format!("{}/v1/accounts", cluster.url(leader))).json(&account).send().await?.error_for_status()?;
        let report = wait_status(cluster, "2 of 3 voters healthy; survives no failure", 0).await?;
        ensure!(report["nodes"][hung - 1]["healthy"] == false, "{report}");
        wait::until_every(wait::PROGRAM_INTERVAL, "the list and the metric", STATE_TIMEOUT, async || {
            let listed: Value = serde_json::from_str(&cluster.operate(&["member", "list"])?)?;
            let is_healthy = |id: usize| listed["members"][id - 1]["healthy"].as_bool();
            ensure!((is_healthy(hung), is_healthy(other)) == (Some(false), Some(true)), "{listed}");
            ensure!(listed["members"][hung - 1]["alarms"].to_string().contains("replication: "), "{listed}");
            let healthy = cluster.metric(leader, "livedrop_member_healthy").await?;
            let healthy = healthy + cluster.metric(other, "livedrop_member_healthy").await?;
            ensure!(healthy == 2.0, "{healthy} members are healthy");
            Ok(())
        })
        .await?;
        let removed = cluster.operate(&["--yes", "member", "remove", &other.to_string()]);
        ensure!(removed.as_ref().is_err_and(|error| error.to_string().contains("no majority")), "{removed:?}");
        cluster.kill(other)?;
        wait_status(cluster, "1 of 3 voters healthy; no majority", 1).await.map(drop)
    };
    Cluster::with(Options::three().with_slow_disks(), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_leader_whose_disk_hangs_is_not_healthy_and_can_be_drained() {
    let run = async |cluster: &mut Cluster| {
        wait_status(cluster, "3 of 3 voters healthy; survives 1 failure", 0).await?;
        let hung = cluster.wait_leader(STATE_TIMEOUT).await?;
        cluster.set_sync_delay(hung, Duration::from_secs(3_600))?;
        cluster.api().register(cluster.url(hung % 3 + 1), "ada", "buyer").await?;

        wait_status(cluster, "2 of 3 voters healthy; survives no failure", 0).await?;
        wait::until("all nodes to know of it", STATE_TIMEOUT, async || {
            for url in cluster.urls() {
                let health = cluster.api().get(&format!("{url}/v1/cluster/health"), None).await?.body;
                ensure!(health["nodes"][hung - 1]["healthy"] == false, "{url} reports {health}");
            }
            Ok(())
        })
        .await?;

        wait::until_every(wait::PROGRAM_INTERVAL, "the drain", STATE_TIMEOUT, async || {
            let output = cluster.livedropctl()?.args(["drain", &hung.to_string()]).output()?;
            let note = String::from_utf8_lossy(&output.stderr);
            ensure!(note.contains("is drained"), "{note}");
            Ok(())
        })
        .await
    };
    Cluster::with(Options::three().with_slow_disks(), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_leader_whose_disk_hangs_can_be_removed_through_itself() {
    let run = async |cluster: &mut Cluster| {
        wait_status(cluster, "3 of 3 voters healthy; survives 1 failure", 0).await?;
        let hung = cluster.wait_leader(STATE_TIMEOUT).await?;
        let view = cluster.api().get(&format!("{}/v1/cluster", cluster.url(hung)), None).await?.body;
        let peer = view["nodes"][hung - 1]["peer"].as_str().context("a node has a peer address")?;

        cluster.set_sync_delay(hung, Duration::from_secs(3_600))?;
        cluster.api().register(cluster.url(hung % 3 + 1), "ada", "buyer").await?;
        wait_status(cluster, "2 of 3 voters healthy; survives no failure", 0).await?;

        cluster.operate(&["--yes", "member", "remove", &hung.to_string(), "--peer", peer])?;
        cluster.kill(hung)?;
        wait_status(cluster, "2 of 2 voters healthy", 0).await.map(drop)
    };
    Cluster::with(Options::three().with_slow_disks(), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_leader_whose_disk_hangs_can_be_replaced_while_it_runs() {
    let run = async |cluster: &mut Cluster| {
        wait_status(cluster, "3 of 3 voters healthy; survives 1 failure", 0).await?;
        let hung = cluster.wait_leader(STATE_TIMEOUT).await?;
        let (hung_peer, _) = cluster.addresses(hung);

        cluster.set_sync_delay(hung, Duration::from_secs(3_600))?;
        cluster.api().register(cluster.url(hung % 3 + 1), "ada", "buyer").await?;
        wait_status(cluster, "2 of 3 voters healthy; survives no failure", 0).await?;

        let (_, peer, http) = cluster.next_node();
        let replace = ["member", "replace", &hung.to_string(), &peer, "--http", &http, "--peer", &hung_peer];
        cluster.add_member(&replace).await?;

        cluster.kill(hung)?;
        wait_status(cluster, "3 of 3 voters healthy; survives 1 failure", 0).await.map(drop)
    };
    Cluster::with(Options::three().with_slow_disks().with_extra_nodes(1), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_with_other_shared_settings_is_named_until_the_others_have_them_too() {
    let run = async |cluster: &mut Cluster| {
        let file = cluster.folder().join("cluster.toml");
        std::fs::write(&file, std::fs::read_to_string(&file)? + "\n[delivery]\nkeep_address_days = 30\n")?;
        // The minority is named, whichever value is the new one.
        for (restarted, expected) in [(3, Some((3, 1))), (2, Some((1, 2))), (1, None)] {
            cluster.stop(restarted).await?;
            cluster.start(restarted)?;
            cluster.wait_ready(STATE_TIMEOUT).await?;
            wait::until_every(wait::PROGRAM_INTERVAL, "the alarm", STATE_TIMEOUT, async || {
                let (report, exit) = status(cluster)?;
                for id in cluster.ids() {
                    let alarms = report["nodes"][id - 1]["alarms"].as_array().into_iter().flatten();
                    let alarm = alarms.filter_map(Value::as_str).find(|alarm| alarm.starts_with("settings: "));
                    let other = expected.filter(|(named, _)| *named == id).map(|(_, other)| other);
                    let text =
                        other.map(|other| format!("settings: differs from node {other} in delivery.keep_address_days"));
                    ensure!(alarm == text.as_deref() && exit == Some(0), "{report}");
                }
                let differing = cluster.metric(1, "livedrop_member_differing_options").await?;
                ensure!((differing == 1.0) == expected.is_some(), "{differing} options differ");
                Ok(())
            })
            .await?;
        }
        Ok(())
    };
    Cluster::with(Options::three(), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn status_shows_the_version_that_the_binary_prints_with_its_commit() {
    let run = async |cluster: &mut Cluster| {
        let version = status(cluster)?.0["nodes"][0]["version"].as_str().unwrap_or_default().to_owned();
        cluster.stop(1).await?;
        let printed = cluster.run_livedropd(1, &["-V"])?;
        ensure!(printed.trim() == format!("livedropd {version}"), "{printed} and {version}");
        let is_checkout = std::path::Path::new("../.git").exists();
        ensure!(!is_checkout || version.starts_with(concat!(env!("CARGO_PKG_VERSION"), "+")), "{version}");
        Ok(())
    };
    Cluster::with(Options::of(1), run).await.unwrap();
}

/// Four of five nodes can elect a leader, but cannot activate a state version. That holds the moment still that passes
/// within a second when all nodes start together.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_new_cluster_is_ready_only_when_it_accepts_what_a_shop_needs() {
    let run = async |cluster: &mut Cluster| {
        let api = Api::new()?;
        for id in 1..=4 {
            cluster.start(id)?;
        }
        let readiness = format!("{}/readyz?verbose=json", cluster.url(1));
        wait::until("all other checks to pass", STATE_TIMEOUT, async || {
            api.get(&format!("{readiness}&exclude=state_version"), None).await?.expect_status(200, "other checks")
        })
        .await?;
        let report = api.get(&readiness, None).await?.expect_status(503, "a new cluster without its fifth member")?;
        ensure!(report.body["checks"]["state_version"]["ok"] == false, "{}", report.body);
        for path in ["/v1/drops", "/", "/v1/admin/accounts"] {
            let refused = api.get(&format!("{}{path}", cluster.url(1)), None).await?.expect_status(503, path)?;
            ensure!(refused.code() == "behind", "{path}: {}", refused.body);
        }

        cluster.start(5)?;
        cluster.wait_ready(STATE_TIMEOUT).await?;
        for url in cluster.urls() {
            let view = api.get(&format!("{url}/v1/cluster"), None).await?;
            ensure!(view.body["rules"].as_u64() > Some(6), "{url} is ready with {}", view.body);
        }
        Ok(())
    };
    Cluster::before_start(Options::of(5), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_cluster_that_waits_for_a_lost_member_serves_once_that_is_removed() {
    let run = async |cluster: &mut Cluster| {
        for id in 1..=4 {
            cluster.start(id)?;
        }
        let leader = cluster.wait_leader(STATE_TIMEOUT).await?;

        let operator = cluster.operator(leader)?;
        for path in ["/metrics", "/v1/cluster/health", "/v1/admin/status", "/v1/admin/nodes", "/v1/admin/doctor"] {
            cluster
                .api()
                .get(&format!("{}{path}", cluster.url(leader)), Some(&operator))
                .await?
                .expect_status(200, path)?;
        }
        let (report, _) = status(cluster)?;
        ensure!(report["nodes"][leader - 1]["alarms"].to_string().contains("state_version: "), "{report}");

        wait::until_every(wait::PROGRAM_INTERVAL, "the removal", STATE_TIMEOUT, async || {
            cluster.operate(&["member", "list"])?;
            cluster.operate(&["--yes", "member", "remove", "5"])
        })
        .await?;
        cluster.wait_ready(STATE_TIMEOUT).await?;
        cluster.api().open_account(cluster.url(leader), "ada", "buyer").await.map(drop)
    };
    Cluster::before_start(Options::of(5), run).await.unwrap();
}
