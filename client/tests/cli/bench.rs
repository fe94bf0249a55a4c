//! `livedropctl bench` against a correct cluster and against faulty ones.

use std::collections::HashSet;

use livedrop_in_process_shop::{Fault, text_at};
use livedrop_proto::rest::problem::code;
use livedrop_proto::rest::{INDEX_HEADER, MIN_INDEX_HEADER};
use serde_json::Value;

use crate::support::ctl::{CommandOutput, Shell};
use crate::support::{Cluster, closed_endpoint};

async fn bench(endpoints: &str, flags: &str) -> (CommandOutput, Value) {
    run(endpoints, &format!("purchase --buyers 4 {flags}")).await
}

async fn run(endpoints: &str, line: &str) -> (CommandOutput, Value) {
    let ended = Shell::new(endpoints).run(&format!("bench {line} -o json")).await;
    let report = serde_json::from_str(&ended.stdout).unwrap_or_else(|_| panic!("{ended:?}"));
    (ended, report)
}

#[tokio::test]
async fn a_drop_sells_out_and_the_audit_passes() {
    let cluster = Cluster::with_nodes(3).await;
    let (ended, report) = bench(&cluster.endpoints, "--units 500 -c 8 --audit 0").await;
    assert_eq!(ended.code, 0, "{report:#}");
    assert!(!ended.stderr.contains("429"), "{}", ended.stderr);
    assert_eq!(report["audit"]["acknowledged"], 500);
    assert_eq!(report["refusals"]["409 sold_out"], 8, "one refusal for each connection");
    assert_eq!(report["audit"]["keys_checked"], 508);
    assert_eq!(report["audit"]["nodes"].as_array().unwrap().len(), 3);
    assert_eq!(cluster.held().await, 500);
}

#[tokio::test]
async fn one_unit_is_sold_once() {
    let cluster = Cluster::with_nodes(3).await;
    let (ended, report) = bench(&cluster.endpoints, "--units 1 -c 50 --audit 0").await;
    assert_eq!(ended.code, 0, "{report:#}");
    assert_eq!((&report["purchases"], &report["refusals"]["409 sold_out"]), (&1.into(), &50.into()));
}

#[tokio::test]
async fn with_a_limit_the_run_ends_when_every_buyer_has_reached_it() {
    let cluster = Cluster::with_nodes(1).await;
    let (ended, report) = bench(&cluster.endpoints, "--units 500 -c 3 --per-customer-limit 2").await;
    assert_eq!(ended.code, 0, "{report:#}");
    assert_eq!(report["purchases"], 8, "four buyers with two units each");
}

#[tokio::test]
async fn orders_are_spread_over_the_items_of_a_drop_with_a_cart() {
    let cluster = Cluster::with_nodes(1).await;
    let (ended, report) = bench(&cluster.endpoints, "--items 3 -c 1 --per-customer-limit 3 --warm-up 0 -d 60").await;
    assert_eq!((ended.code, &report["purchases"]), (0, &12.into()), "{report:#}");
    let shown = cluster.shell().run(&format!("drop show {} -o json", text_at(&report, "drop_id"))).await;
    let drop: Value = serde_json::from_str(&shown.stdout).unwrap();
    assert_eq!(drop["cart"], true);
    let held: Vec<_> = drop["items"].as_array().unwrap().iter().map(|item| &item["held"]).collect();
    assert_eq!(held, [4, 4, 4]);
}

#[tokio::test]
async fn an_open_loop_keeps_its_rate() {
    let cluster = Cluster::with_nodes(3).await;
    let (ended, report) = bench(&cluster.endpoints, "-c 4 --rate 200 --duration 1 --warm-up 0").await;
    assert_eq!(ended.code, 0, "{report:#}");
    let sent = report["purchases"].as_u64().unwrap() + report["overdue"].as_u64().unwrap();
    assert!((190..=200).contains(&sent), "{report:#}");
}

#[tokio::test]
async fn unknown_outcomes_are_settled_with_the_same_key() {
    let cluster = Cluster::with_nodes(2).await;
    cluster.inject(Fault::ApplyThenRefuse(503, code::OUTCOME_UNKNOWN).on("POST /v1/orders").times(5));
    cluster.inject(Fault::Refuse(503, code::NO_QUORUM).on("POST /v1/orders").times(5));
    let endpoints = format!("{},{}", cluster.endpoints, closed_endpoint().await);
    let (ended, report) = bench(&endpoints, "--units 40 -c 3 --audit 0").await;
    assert_eq!(ended.code, 0, "{report:#}");
    assert_eq!(report["audit"]["acknowledged"], 40);
    assert!(report["repeated"].as_u64().unwrap() >= 10, "{report:#}");
    assert_eq!(report["audit"]["not_asked"].as_array().unwrap().len(), 1, "the unreachable node is listed");
}

#[tokio::test]
async fn a_run_that_meets_the_rate_limits_says_so() {
    let cluster = Cluster::with_nodes(1).await;
    cluster.inject(Fault::Refuse(429, code::TOO_MANY_REQUESTS).on("POST /v1/orders").times(3));
    let (ended, report) = bench(&cluster.endpoints, "--units 20 -c 2").await;
    assert_eq!((ended.code, &report["refusals"]["429 too_many_requests"]), (0, &3.into()), "{report:#}");
    assert!(ended.stderr.contains("3 responses were 429"), "{}", ended.stderr);
}

#[tokio::test]
async fn a_lost_order_fails_the_audit() {
    let cluster = Cluster::with_nodes(1).await;
    cluster.inject(Fault::Forget.on("POST /v1/orders").times(1));
    let (ended, report) = bench(&cluster.endpoints, "--units 20 -c 2 --audit 0").await;
    assert_eq!(ended.code, 1, "{report:#}");
    let findings = report["audit"]["findings"].to_string();
    assert!(findings.contains("is lost") && findings.contains("21 units were acknowledged"), "{findings}");
}

#[tokio::test]
async fn overselling_fails_the_audit() {
    let cluster = Cluster::with_nodes(1).await;
    cluster.inject(Fault::Replace("\"held\":5,", "\"held\":6,").on("GET /v1/drops/"));
    let (ended, report) = bench(&cluster.endpoints, "--units 5 -c 2").await;
    assert_eq!(ended.code, 1, "{report:#}");
    assert!(report["audit"]["findings"].to_string().contains("oversold"), "{report:#}");
}

#[tokio::test]
async fn printed_tokens_are_readable_by_their_owner_only() {
    let cluster = Cluster::with_nodes(1).await;
    let shell = cluster.shell();
    let file = shell.home.path().join("tokens");
    let ended = shell.run(&format!("bench purchase --buyers 3 --units 9 --print-tokens {}", file.display())).await;
    assert_eq!((ended.code, ended.stdout.as_str()), (0, "drp_1\n"), "{}", ended.stderr);
    let tokens = std::fs::read_to_string(&file).unwrap();
    assert_eq!(tokens.lines().count(), 3);
    for token in tokens.lines() {
        assert_eq!(cluster.get(token, "/v1/me").await["role"], "buyer");
    }
    assert_eq!(cluster.count("POST /v1/orders"), 0);

    let line = format!("bench purchase --tokens {} --drop drp_1 -c 2 --duration 5 --warm-up 0 -o json", file.display());
    let ended = shell.run(&line).await;
    assert_eq!(ended.code, 0, "{}", ended.stdout);
    assert_eq!(cluster.held().await, 9);
}

#[tokio::test]
async fn reads_are_spread_over_the_nodes_the_drop_and_the_lists() {
    let cluster = Cluster::with_nodes(3).await;
    let (ended, report) = run(&cluster.endpoints, "read -c 6 --lists 50 --duration 0.3 --warm-up 0").await;
    assert_eq!((ended.code, &report["errors"]), (0, &0.into()), "{report:#}");
    assert!(report["reads"].as_u64().unwrap() >= 6, "{report:#}");
    cluster.name("drp_1", &text_at(&cluster.list("/v1/drops").await[0], "id"));
    let lists = cluster.count("GET /v1/drops") + cluster.count("GET /v1/products");
    assert!(lists.abs_diff(cluster.count("GET /v1/drops/drp_1")) <= 6 + 3, "as many, but for those under way: {lists}");
}

#[tokio::test]
async fn reads_on_schedule_keep_their_rate() {
    let cluster = Cluster::with_nodes(2).await;
    let (ended, report) = run(&cluster.endpoints, "read -c 4 --rate 200 --duration 1 --warm-up 0").await;
    assert_eq!(ended.code, 0, "{report:#}");
    let due = report["reads"].as_u64().unwrap() + report["overdue"].as_u64().unwrap();
    assert!((190..=200).contains(&due), "{report:#}");
}

#[tokio::test]
async fn one_read_that_is_refused_fails_the_run() {
    let cluster = Cluster::with_nodes(1).await;
    cluster.inject(Fault::Refuse(503, code::OVERLOADED).on("GET /v1/drops?").times(1));
    let (ended, report) = run(&cluster.endpoints, "read -c 2 --lists 100 --duration 0.3 --warm-up 0").await;
    assert_eq!((ended.code, &report["errors"]), (1, &1.into()), "{report:#}");
    assert_eq!(report["refusals"]["503 overloaded"], 1, "{report:#}");
}

#[tokio::test]
async fn follower_counts_are_audited() {
    let cluster = Cluster::with_nodes(3).await;
    let line = "follow -c 5 --followers 3 --creators 3 --duration 0.3 --warm-up 0";
    let (ended, report) = run(&cluster.endpoints, line).await;
    assert_eq!(ended.code, 0, "{report:#}");
    assert!(report["changes"].as_u64().unwrap() >= 5, "{report:#}");
    let mut following = 0;
    for account in cluster.list("/v1/admin/accounts").await.iter().filter(|account| account["role"] == "creator") {
        following += cluster.list(&format!("/v1/creators/{}/followers", text_at(account, "id"))).await.len();
    }
    assert_eq!(report["audit"]["following"], following, "{report:#}");
    assert_eq!(report["audit"]["counts_checked"], 9, "three creators at three nodes");
}

#[tokio::test]
async fn a_lost_follower_fails_the_audit() {
    let cluster = Cluster::with_nodes(1).await;
    // Forgets all follows, however many there is time for, so that at least one is missing at the end.
    cluster.inject(Fault::Forget.on("PUT /v1/me/following/"));
    let line = "follow -c 1 --rate 10 --followers 1 --creators 20 --duration 0.9 --warm-up 0";
    let (ended, report) = run(&cluster.endpoints, line).await;
    assert_eq!(ended.code, 1, "{report:#}");
    assert!(report["audit"]["findings"].to_string().contains("has 0 followers, but 1 were"), "{report:#}");
}

#[tokio::test]
async fn searches_wait_for_the_first_products_but_not_for_those_that_are_created_meanwhile() {
    let cluster = Cluster::with_nodes(2).await;
    // Otherwise clients would also ask for the index of their last result, which needs no waiting.
    cluster.inject(Fault::DropHeader(INDEX_HEADER).on("GET /v1/search"));
    let line = "search --products 3 --creators 1 --changes 5 -c 2 --rate 20 --duration 0.5";
    let (ended, report) = run(&cluster.endpoints, line).await;
    assert_eq!(ended.code, 0, "{report:#}");
    assert!(cluster.list("/v1/products").await.len() > 3, "{report:#}");
    let min_indexes = cluster.sent_headers("GET /v1/search", MIN_INDEX_HEADER);
    assert_eq!(min_indexes.len(), cluster.count("GET /v1/search"));
    assert_eq!(min_indexes.iter().collect::<HashSet<_>>().len(), 1, "{min_indexes:?}");
}

#[tokio::test]
async fn the_disk_benchmark_needs_no_node_and_leaves_no_files() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().display();
    let (ended, report) = run("http://127.0.0.1:1", &format!("disk {path} --duration 0.5 --beside 50")).await;
    assert_eq!(ended.code, 0, "{report:#}");
    assert_eq!(report["pieces"], 500, "all writes are counted, however long a sync takes");
    let syncs = report["syncs"].as_u64().unwrap();
    assert!((1..=500).contains(&syncs), "{report:#}");
    assert!(report["latency_ms"]["p50"].as_f64().unwrap() > 0.0, "{report:#}");
    assert_eq!(std::fs::read_dir(folder.path()).unwrap().count(), 0);
}

#[tokio::test]
async fn a_missing_folder_is_reported() {
    let ended = Shell::new("http://127.0.0.1:1").run("bench disk /nowhere/at/all").await;
    assert_eq!(ended.code, 1);
    assert!(
        ended.stderr.contains("/nowhere/at/all") && ended.stderr.contains("do: choose an existing"),
        "{}",
        ended.stderr
    );
}
