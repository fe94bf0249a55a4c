//! What scripts rely on: exit codes, standard output and standard error.

use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use std::process::Stdio;

use livedrop_in_process_shop::{Fault, PASSWORD, photo};
use livedrop_proto::rest::problem::code;
use serde_json::{Value, json};

use crate::support::ctl::Shell;
use crate::support::{Cluster, closed_endpoint, listen};

const FULL_DISK: (&str, &str) = ("disk", "7 bytes are free; the reserve is 9");

/// Makes the access token of a stored session invalid, as it is when it has expired.
fn spoil_access_token(session_file: &Path) {
    let mut session = read_json(session_file);
    session["access_token"] = json!("stale");
    std::fs::write(session_file, session.to_string()).unwrap();
}

fn read_json(file: &Path) -> Value {
    serde_json::from_slice(&std::fs::read(file).unwrap()).unwrap()
}

/// The display names of the accounts at `example.com`, sorted.
async fn imported_names(cluster: &Cluster) -> Vec<String> {
    let accounts = cluster.list("/v1/admin/accounts").await;
    let imported = accounts.iter().filter(|account| account["email"].as_str().unwrap().ends_with("@example.com"));
    let mut names: Vec<String> = imported.map(|account| account["display_name"].as_str().unwrap().to_owned()).collect();
    names.sort();
    names
}

#[tokio::test]
async fn a_purchase_shows_its_order_and_exits_with_0() {
    let cluster = Cluster::selling(1, 3).await;
    let shell = cluster.shell();
    let bought = shell.run("buy drp_1 --key k1 --token ada -o json").await;
    assert_eq!(bought.code, 0, "{bought:?}");
    let order: Value = serde_json::from_str(&bought.stdout).unwrap();
    assert_eq!(order["id"], "ord_1");
    assert_eq!(bought.stderr, "");

    let again = shell.run("buy drp_1 --key k1 --token ada").await;
    assert_eq!(again.code, 0);
    assert!(again.stdout.contains("ord_1") && again.stdout.contains("49.99 EUR"), "{}", again.stdout);
    assert!(again.stderr.contains("used before"), "{}", again.stderr);

    let shown = shell.run("order show --key k1 --token ada").await;
    assert_eq!((shown.code, shown.stdout), (0, again.stdout));
}

#[tokio::test]
async fn a_purchase_without_a_key_prints_a_generated_one() {
    let cluster = Cluster::selling(1, 1).await;
    let bought = cluster.shell().run(&format!("buy drp_1 --email ada@demo.example --password {PASSWORD}")).await;
    assert_eq!(bought.code, 0, "{bought:?}");
    let key = bought.stderr.trim().strip_prefix("key: ").unwrap();
    let order = cluster.get("ada", &format!("/v1/orders?idempotency_key={key}")).await;
    assert_eq!(order["status"], "reserved");
}

#[tokio::test]
async fn only_a_paid_order_exits_with_0() {
    let cluster = Cluster::selling(9, 1).await;
    let shell = cluster.shell();
    // The sandbox has no bank that asks.
    cluster.inject(Fault::Edit(|order| {
        if order["payment"]["method"] == "pm_card_bank" && order["payment"]["status"] != "processing" {
            order["status"] = json!("paying");
            order["payment"]["status"] = json!("requires_action");
            order["payment"]["redirect_url"] = json!("https://bank.example/7");
        }
    }));
    for (method, code, words) in [
        ("pm_card_ok", 0, ""),
        ("pm_card_declined", 5, "  why: the payment was declined: card_declined\n  do: its units are for sale again"),
        ("pm_card_bank", 1, "  do: open https://bank.example/7"),
    ] {
        let bought = shell.run(&format!("buy drp_1 --key at-once-{method} --token ada --pay {method}")).await;
        let reserved = shell.run(&format!("buy drp_1 --key later-{method} --token ada -o json")).await;
        assert_eq!(reserved.code, 0, "{reserved:?}");
        let order: Value = serde_json::from_str(&reserved.stdout).unwrap();
        let id = order["id"].as_str().unwrap();
        let paid = shell.run(&format!("order pay {id} --method {method} --token ada")).await;
        for ended in [bought, paid] {
            assert_eq!(ended.code, code, "{method}: {ended:?}");
            assert!(ended.stdout.contains(method) && ended.stderr.contains(words), "{method}: {ended:?}");
        }
    }
}

#[tokio::test]
async fn a_declined_order_can_keep_its_units_for_another_method() {
    let cluster = Cluster::selling(1, 1).await;
    let shell = cluster.shell();
    assert_eq!(shell.run("buy drp_1 --key held --token ada").await.code, 0);
    let declined = shell.run("order pay ord_1 --method pm_card_declined --hold-on-decline --token ada").await;
    assert_eq!(declined.code, 5, "{declined:?}");
    assert!(declined.stderr.contains("do: pay with another method until"), "{declined:?}");
    let paid = shell.run("order pay ord_1 --hold-on-decline --token ada").await;
    assert_eq!(paid.code, 0, "{paid:?}");
}

#[tokio::test]
async fn a_payment_at_a_bank_needs_the_sellers_choice_and_can_be_replaced() {
    let cluster = Cluster::selling(1, 1).await;
    let shell = cluster.shell();
    assert_eq!(shell.run("drop edit drp_1 --payment-methods card --token ada").await.code, 0);
    assert_eq!(shell.run("buy drp_1 --key held --token ada").await.code, 0);
    let refused = shell.run("order pay ord_1 --method pm_bank_ideal --token ada").await;
    assert!(refused.code == 5 && refused.stderr.contains("does not offer this method"), "{refused:?}");

    let edited = shell.run("drop edit drp_1 --payment-methods ideal,klarna --token ada").await;
    assert!(edited.stdout.contains("card, ideal, klarna"), "{edited:?}");
    let waiting = shell.run("order pay ord_1 --method pm_bank_ideal --token ada").await;
    assert!(waiting.stdout.contains("iDEAL") && waiting.stderr.contains("open /sandbox/bank/"), "{waiting:?}");

    let paid = shell.run("order pay ord_1 --another-way --token ada").await;
    assert_eq!(paid.code, 0, "{paid:?}");
}

#[tokio::test]
async fn waitlist_show_prints_the_position_or_offer_or_exits_with_4() {
    let cluster = Cluster::selling(0, 1).await;
    let shell = cluster.shell();
    let joined = shell.run("waitlist join drp_1 --quantity 1 --token ada").await;
    assert_eq!(joined.code, 0, "{joined:?}");
    assert!(joined.stdout.contains("waiting") && !joined.stdout.contains("ord_1"), "{}", joined.stdout);
    cluster.call("operator", "PUT /v1/drops/drp_1/waitlist", json!({})).await;
    cluster.call("ben", "POST /v1/orders/ord_ben/cancel", Value::Null).await;
    cluster.advance(1);
    let offered = shell.run("waitlist show drp_1 --token ada").await;
    assert!(offered.stdout.contains("offered") && offered.stdout.contains("ord_1"), "{offered:?}");
    let nowhere = shell.run("waitlist show drp_1 --token ben").await;
    assert_eq!((nowhere.code, nowhere.stdout.as_str()), (4, ""), "{nowhere:?}");
    assert_eq!(shell.run("waitlist leave drp_1 --token operator").await.code, 0);
}

#[tokio::test]
async fn usage_errors_exit_with_2() {
    let shell = Shell::new(&closed_endpoint().await);
    for line in ["", "bye", "buy", "buy drp_1 --quantity 0", "status --endpoints here", "bench purchase -c 0"] {
        let ended = shell.run(line).await;
        assert_eq!((ended.code, ended.stdout.as_str()), (2, ""), "{line}: {}", ended.stderr);
        assert!(!ended.stderr.is_empty(), "{line}");
    }
    let ended = shell.run("hash --token-file /nowhere/operator.token").await;
    assert_eq!(ended.code, 2, "{}", ended.stderr);
    let ended = shell.run("drop end drp_1 --token ada").await;
    assert_eq!(ended.code, 2, "there is no terminal for the confirmation: {}", ended.stderr);
    assert!(ended.stderr.contains("--yes"), "{}", ended.stderr);
}

#[tokio::test]
async fn an_unclear_start_time_is_refused_before_a_request_is_sent() {
    let cluster = Cluster::selling(1, 1).await;
    let shell = cluster.shell();
    let line = "drop create --product prd_1 --stock 5 --token ada --starts-at";
    for (wrong, why) in [("soon", "`soon` is not a day"), ("2027-06-15T18:00", "has no time zone")] {
        let ended = shell.run(&format!("{line} {wrong}")).await;
        assert!(ended.code == 2 && ended.stderr.contains(why), "{ended:?}");
    }
    assert_eq!(cluster.count("POST /v1/drops"), 0);
    assert_eq!(shell.run(&format!("{line} 2027-06-15T18:00[Europe/Berlin]")).await.code, 0);
}

#[tokio::test]
async fn a_rescheduled_drop_keeps_its_time_zone() {
    let cluster = Cluster::with_drop(json!({"stock": 1, "starts_at": "2037-01-01T18:00[Europe/Berlin]"})).await;
    let shell = cluster.shell();
    for (typed, sent) in [
        ("2037-06-15T18:00", "2037-06-15T16:00:00Z[Europe/Berlin]"),
        ("2037-06-15T18:00[Asia/Tokyo]", "2037-06-15T18:00[Asia/Tokyo]"),
    ] {
        let ended = shell.run(&format!("drop edit drp_1 --token ada --starts-at {typed}")).await;
        assert_eq!(ended.code, 0, "{ended:?}");
        assert_eq!(cluster.count_requests(&format!(r#"PATCH /v1/drops/drp_1 {{"starts_at":"{sent}"}}"#)), 1, "{sent}");
    }
}

#[tokio::test]
async fn help_and_version_exit_with_0_on_standard_output() {
    let shell = Shell::new("http://127.0.0.1:1");
    for line in ["--help", "--version", "bench purchase --help"] {
        let ended = shell.run(line).await;
        assert_eq!((ended.code, ended.stderr.as_str()), (0, ""), "{line}");
        assert!(ended.stdout.contains("livedropctl"), "{line}");
    }
}

#[tokio::test]
async fn an_unreachable_cluster_exits_with_3() {
    let shell = Shell::new(&closed_endpoint().await);
    let ended = shell.run("status").await;
    assert_eq!((ended.code, ended.stdout.as_str()), (3, ""), "{ended:?}");
    assert!(ended.stderr.contains("refused") && ended.stderr.contains("  do: "), "{}", ended.stderr);
}

#[tokio::test]
async fn the_id_of_a_signing_key_may_begin_with_a_hyphen() {
    let cluster = Cluster::selling(1, 1).await;
    for id in ["-yWdpFGW8kQa", "--WdpFGW8kQa"] {
        let ended = cluster.shell().run(&format!("key revoke {id} --yes --token operator")).await;
        assert!(ended.code == 4 && ended.stderr.contains(&format!("the key {id} cannot be revoked")), "{ended:?}");
    }
}

#[tokio::test]
async fn not_found_exits_with_4() {
    let cluster = Cluster::selling(1, 1).await;
    let shell = cluster.shell();
    for line in ["order show ord_9", "order show --key never", "drop show drp_9", "buy drp_9 --key k", "product show x"]
    {
        let ended = shell.run(&format!("{line} --token ada")).await;
        assert_eq!((ended.code, ended.stdout.as_str()), (4, ""), "{line}: {}", ended.stderr);
    }
}

#[tokio::test]
async fn control_characters_in_errors_do_not_reach_the_terminal() {
    let cluster = Cluster::selling(1, 1).await;
    let ended = cluster.shell().run_with("order show --token ada", &["ord_\u{1b}[31m"]).await;
    assert!(ended.code == 4 && ended.stderr.contains("the order ord_ [31m cannot be shown"), "{ended:?}");
}

#[tokio::test]
async fn a_refusal_exits_with_5_and_an_explanation() {
    let cluster = Cluster::selling(0, 1).await;
    let shell = cluster.shell();
    let ended = shell.run("buy drp_1 --key k1 --token ada").await;
    assert_eq!((ended.code, ended.stdout.as_str()), (5, ""));
    let request = cluster.sent_headers("POST /v1/orders", "x-request-id").remove(0);
    let why = "sold_out: There are not enough units left.";
    let expected = format!("error: 1 of drp_1 cannot be bought (key k1)\n  why: {why}\n  request: {request}\n");
    assert_eq!(ended.stderr, expected);

    let ended = shell.run("login --email ada@demo.example --password wrong").await;
    assert_eq!(ended.code, 5);
    assert!(ended.stderr.contains("  do: check the email address, and the password or the code\n"), "{}", ended.stderr);

    let ended = shell.run("order list").await;
    assert_eq!(ended.code, 5, "not signed in: {}", ended.stderr);
    let ended = shell.run(&format!("account create --email ada@demo.example --password {PASSWORD}")).await;
    assert!(ended.code == 5 && ended.stderr.contains(code::EMAIL_TAKEN), "{ended:?}");
}

#[tokio::test]
async fn an_unknown_outcome_exits_with_1_and_prints_the_key() {
    let cluster = Cluster::selling(1, 1).await;
    cluster.inject(Fault::ApplyThenRefuse(503, code::OUTCOME_UNKNOWN).on("POST /v1/orders"));
    let ended = cluster.shell().run("buy drp_1 --key k1 --token ada").await;
    assert_eq!(ended.code, 1, "{}", ended.stderr);
    assert!(ended.stderr.contains("key k1") && ended.stderr.contains("with the same --key"), "{}", ended.stderr);
}

#[tokio::test]
async fn differing_hashes_exit_with_1() {
    let cluster = Cluster::selling(1, 3).await;
    let shell = cluster.shell();
    let file = shell.file("operator.token", &format!("{}\n", cluster.token("operator")));
    let line = format!("hash --token-file {}", file.display());
    let equal = shell.run(&line).await;
    assert_eq!(equal.code, 0, "{}", equal.stderr);
    assert_eq!(equal.stdout.lines().count(), 4, "{}", equal.stdout);

    cluster.inject(Fault::Edit(|state| state["hash"] = json!("diverged")).on("GET /v1/admin/hash").at_node(2));
    let differ = shell.run(&line).await;
    assert_eq!(differ.code, 1, "{}", differ.stdout);
    assert!(differ.stdout.contains("diverged") && differ.stderr.contains("differ"), "{differ:?}");
}

#[tokio::test]
async fn tokens_are_tried_in_turn() {
    let cluster = Cluster::selling(1, 1).await;
    let shell = cluster.shell();
    let one = shell.file("one.token", "of-another-node");
    let other = shell.file("other.token", &format!("\u{feff}{}\r\n", cluster.operator_token(0)));
    let ended = shell.run(&format!("hash --token-file {},{}", one.display(), other.display())).await;
    assert_eq!(ended.code, 0, "{}", ended.stderr);
    let ended = shell.run(&format!("hash --token-file {}", one.display())).await;
    assert_eq!(ended.code, 5, "{}", ended.stderr);
}

#[tokio::test]
async fn a_nodes_own_token_is_tried_at_that_node_after_failover() {
    let cluster = Cluster::selling(1, 3).await;
    let shell = cluster.shell();
    let tokens: Vec<String> = (0..3)
        .map(|node| shell.file(&format!("{node}.token"), cluster.operator_token(node)).display().to_string())
        .collect();
    let ids = shell.file("ids", "usr_ben\n");
    // Each node is busy just when its own token is tried, and fails over: so at first no token is tried where it is
    // valid.
    for node in 0..3 {
        let busy = Fault::Refuse(503, code::OVERLOADED).on("POST /v1/admin/followers");
        cluster.inject(busy.at_node(node).with_token(cluster.operator_token(node)).times(1));
    }
    let line = format!("follow import --creator usr_ada {} --token-file {}", ids.display(), tokens.join(","));
    let ended = shell.run(&line).await;
    assert_eq!(ended.code, 0, "{}", ended.stderr);
    assert_eq!(cluster.get("", "/v1/creators/usr_ada").await["follower_count"], 1);
}

#[tokio::test]
async fn status_prints_a_table_and_a_summary() {
    let cluster = Cluster::selling(1, 3).await;
    cluster.members()[2].lag = 2;
    let applied: u64 =
        cluster.get("", "/v1/cluster").await["nodes"][0]["applied_index"].as_str().unwrap().parse().unwrap();
    let mut endpoints: Vec<&str> = cluster.endpoints.split(',').collect();
    // The third node is discovered through the others.
    endpoints.pop();
    let ended = Shell::new(&endpoints.join(",")).run("status").await;
    assert_eq!((ended.code, ended.stderr.as_str()), (0, ""));
    let lines: Vec<&str> = ended.stdout.lines().collect();
    let fields: Vec<Vec<&str>> = lines.iter().map(|line| line.split_whitespace().collect()).collect();
    assert_eq!(fields[1][..2], ["★", "1"]);
    assert_eq!(fields[1][3..7], ["leader", "4", &applied.to_string(), "0"]);
    assert_eq!(fields[3][2..6], ["follower", "4", &(applied - 2).to_string(), "2"]);
    assert_eq!(lines[5], "3 of 3 voters healthy; survives 1 failure");
}

#[tokio::test]
async fn status_names_full_disks_and_exits_with_1_when_they_refuse_writes() {
    let cluster = Cluster::selling(1, 3).await;
    let shell = cluster.shell();
    for (full, code, summary) in [
        (1, 0, "2 of 3 voters healthy; survives no failure; 1 alarm"),
        (2, 1, "1 of 3 voters healthy; too many disks are full, purchases fail: free up space on 1 of them; 2 alarms"),
    ] {
        cluster.members()[full].failing_check = Some(FULL_DISK);
        let ended = shell.run("status").await;
        assert_eq!((ended.code, ended.stdout.lines().next_back()), (code, Some(summary)), "{ended:?}");
        assert!(ended.stdout.contains("! node 2: disk: 7 bytes are free"), "{ended:?}");
    }
    let (listener, waits_for_room) = listen().await;
    tokio::spawn(livedrop_api::starting::serve(listener, "fewer than 9 bytes are free".to_owned()));
    let ended = Shell::new(&waits_for_room).run("status").await;
    assert!(ended.code == 3 && ended.stderr.contains("(disk: fewer than 9 bytes are free)"), "{ended:?}");
}

#[tokio::test]
async fn status_exits_with_1_when_the_nodes_do_not_reach_each_other() {
    let cluster = Cluster::selling(1, 3).await;
    for member in cluster.members().iter_mut() {
        member.failing_check = Some(("quorum", "the leader has no quorum or does not respond"));
    }
    let ended = cluster.shell().run("status").await;
    let summary = "3 of 3 voters healthy; no majority responds to the leader, purchases fail: check the network between \
                   the peer ports; 3 alarms";
    assert_eq!((ended.code, ended.stdout.lines().next_back()), (1, Some(summary)), "{ended:?}");
}

#[tokio::test]
async fn status_counts_nodes_at_addresses_that_are_closed_here() {
    let cluster = Cluster::selling(1, 3).await;
    for node in 0..3 {
        let closed = closed_endpoint().await;
        cluster.members()[node].url = closed;
    }
    let ended = cluster.shell().run("status").await;
    assert!(ended.code == 0 && !ended.stdout.contains("unreachable"), "all respond at others: {ended:?}");

    let shell = Shell::new(cluster.endpoints.rsplit(',').next().unwrap());
    for (silent, code, elsewhere, summary) in [
        (1, 0, 1, "2 of 3 voters healthy; survives no failure"),
        (0, 1, 0, "1 of 3 voters healthy; no majority, purchases fail: 1 more must be up"),
    ] {
        cluster.members()[silent].is_reachable = false;
        let ended = shell.run("status").await;
        assert_eq!((ended.code, ended.stdout.lines().next_back()), (code, Some(summary)), "{ended:?}");
        assert_eq!(ended.stdout.matches("unreachable from here").count(), elsewhere, "{ended:?}");
    }
    cluster.members().iter_mut().for_each(|member| member.is_reachable = true);
    let report: Value = serde_json::from_str(&shell.run("status -o json").await.stdout).unwrap();
    let leader = &report["nodes"][0];
    assert_eq!((&leader["reachable"], &leader["reachable_by_cluster"]), (&false.into(), &true.into()), "{report:#}");
    assert_eq!(report["healthy_voters"], 3, "{report:#}");
}

#[tokio::test]
async fn status_refreshes_the_session_once_or_goes_on_without() {
    for (is_full, known) in [(false, 3), (true, 0)] {
        let cluster = Cluster::selling(1, 3).await;
        let shell = cluster.shell();
        // The nodes show their versions to the token that comes with a refresh.
        spoil_access_token(&shell.login("operator").await);
        if is_full {
            cluster.members().iter_mut().for_each(|member| member.failing_check = Some(FULL_DISK));
            cluster.inject(Fault::Refuse(503, code::DISK_FULL).on("POST /v1/sessions/refresh"));
        }
        let ended = shell.run("status").await;
        assert_eq!(cluster.count("POST /v1/sessions/refresh"), 1, "{ended:?}");
        assert_eq!(ended.stdout.matches(env!("CARGO_PKG_VERSION")).count(), known, "{ended:?}");
    }
}

#[tokio::test]
async fn the_session_file_is_private_and_refreshed() {
    let cluster = Cluster::selling(1, 1).await;
    let shell = cluster.shell();
    let file = shell.login("ada").await;
    assert_eq!(std::fs::metadata(&file).unwrap().permissions().mode() & 0o777, 0o600);
    assert_eq!(shell.run("account show").await.code, 0);

    spoil_access_token(&file);
    assert_eq!(shell.run("account show").await.code, 0, "the session is refreshed");
    cluster.get(read_json(&file)["access_token"].as_str().unwrap(), "/v1/me").await;

    let elsewhere = Cluster::selling(1, 1).await;
    let ended = shell.run(&format!("account show --endpoints {}", elsewhere.endpoints)).await;
    assert_eq!(ended.code, 5, "the token is not sent to another cluster");
    assert_eq!(elsewhere.count("GET /v1/me"), 0);
}

#[tokio::test]
async fn logout_ends_the_stored_session_only() {
    let cluster = Cluster::selling(1, 1).await;
    let shell = cluster.shell();
    let file = shell.login("ada").await;
    let elsewhere = Cluster::selling(1, 1).await;
    let ended = shell.run(&format!("logout --endpoints {}", elsewhere.endpoints)).await;
    assert_eq!(ended.code, 0, "{}", ended.stderr);
    assert!(file.exists() && ended.stderr.contains("no session"), "{}", ended.stderr);

    let ended = shell.run("logout --token stale").await;
    assert_eq!(ended.code, 0, "the flag's token is not the session's: {}", ended.stderr);
    assert!(!file.exists());
    assert_eq!(cluster.count("DELETE /v1/sessions/current"), 1);
}

#[tokio::test]
async fn logout_removes_a_session_that_has_already_ended() {
    let cluster = Cluster::selling(1, 1).await;
    let shell = cluster.shell();
    let file = shell.login("ada").await;
    cluster.call("ada", "DELETE /v1/sessions", Value::Null).await;
    let ended = shell.run("logout").await;
    assert_eq!(ended.code, 0, "{}", ended.stderr);
    assert!(!file.exists());
}

#[tokio::test]
async fn concurrent_requests_refresh_the_session_once() {
    let cluster = Cluster::selling(1, 3).await;
    let shell = cluster.shell();
    spoil_access_token(&shell.login("operator").await);
    let ended = shell.run("hash").await;
    assert_eq!(ended.code, 0, "{}", ended.stderr);
    assert_eq!(cluster.count("POST /v1/sessions/refresh"), 1);
}

#[tokio::test]
async fn follower_imports_are_batched_and_idempotent() {
    let cluster = Cluster::selling(1, 2).await;
    let shell = cluster.shell();
    let ids: Vec<String> = (0..2_500).map(|n| format!("usr_01KAS0FJX0D2W8NMC0D3F5{n:04}")).collect();
    for batch in ids.chunks(200) {
        let account =
            |id| json!({"id": id, "email": format!("{id}@example.com"), "display_name": "Fan", "role": "buyer"});
        let accounts: Vec<Value> = batch.iter().map(account).collect();
        cluster.call("operator", "POST /v1/admin/accounts/import", json!({"accounts": accounts})).await;
    }
    let ids = ids.join("\n");
    let line = format!("follow import --creator usr_ada {} --token operator", shell.file("ids", &ids).display());
    for (added, already) in [(2_500, 0), (0, 2_500)] {
        let ended = shell.run(&format!("{line} -o json")).await;
        assert_eq!((ended.code, ended.stderr.as_str()), (0, ""));
        let sum: Value = serde_json::from_str(&ended.stdout).unwrap();
        assert_eq!((&sum["added"], &sum["already"]), (&added.into(), &already.into()));
    }
    assert_eq!(cluster.count("POST /v1/admin/followers"), 6, "three batches, twice");
    let wrong = shell.file("wrong", "usr_01KAS0FJX0D2W8NMC0D3F50001\n\nada\n");
    let ended = shell.run(&format!("follow import --creator usr_ada {} --token operator", wrong.display())).await;
    assert_eq!(ended.code, 2, "{}", ended.stderr);
    assert!(ended.stderr.contains("line 3"), "{}", ended.stderr);
}

#[tokio::test]
async fn account_imports_read_excel_files_and_report_invalid_lines() {
    let cluster = Cluster::selling(1, 1).await;
    let shell = cluster.shell();
    let file = shell.file("people.csv", "");
    let text = "Kunden;;\r\nName;E-Mail\r\nJürgen;jurgen@example.com\r\nReserved;reserved@example.com\r\nBen;ben\r\n;;\r\nIda;ida@example.com\r\n";
    // Only the API knows how long a name may be.
    let text = text.replace("Reserved", &"Long".repeat(60));
    // Latin-1, as Windows writes it in western countries.
    std::fs::write(&file, text.chars().map(|letter| letter as u8).collect::<Vec<_>>()).unwrap();
    let line = format!("account import {} --encoding latin1 --token operator -o json", file.display());
    for (added, taken) in [(2, 0), (0, 2)] {
        let ended = shell.run(&line).await;
        assert_eq!(ended.code, 2, "some entries are invalid: {}", ended.stderr);
        for named in ["line 4: display_name must be 1 to", "line 5: `ben` is not an email address", "2 entries were"] {
            assert!(ended.stderr.contains(named), "{named} in {}", ended.stderr);
        }
        let sum: Value = serde_json::from_str(&ended.stdout).unwrap();
        assert_eq!(sum, json!({"added": added, "taken": taken}));
    }
    assert_eq!(imported_names(&cluster).await, ["Ida", "Jürgen"]);
}

#[tokio::test]
async fn an_import_that_is_not_utf_8_needs_the_name_of_its_encoding() {
    let cluster = Cluster::selling(1, 1).await;
    let shell = cluster.shell();
    let file = shell.file("people.csv", "");
    // `Dvořák`, as a Czech Windows writes it.
    std::fs::write(&file, b"name;email\r\nDvo\xf8\xe1k;dvorak@example.com\r\n").unwrap();
    let line = format!("account import {} --token operator", file.display());

    let ended = shell.run(&line).await;
    assert!(ended.code == 2 && ended.stderr.contains("line 2 is not in the encoding UTF-8"), "{ended:?}");
    assert!(imported_names(&cluster).await.is_empty());

    let ended = shell.run(&format!("{line} --encoding windows-1250")).await;
    assert_eq!((ended.code, ended.stderr.as_str()), (0, "columns read: name=name, email=email\n"));
    assert_eq!(imported_names(&cluster).await, ["Dvořák"]);
}

#[tokio::test]
async fn a_second_import_stores_the_count_that_its_dry_run_shows() {
    let cluster = Cluster::with_nodes(1).await;
    let shell = cluster.shell();
    for (listed, flag, stored) in [(12, "", 12), (20, " --update", 12), (20, " --replace-counts", 20)] {
        let file = shell.file("products.csv", &format!("Name,Price,Quantity\nMug,24,{listed}\n"));
        let line = format!("product import {} --currency EUR --token ada{flag}", file.display());

        let previewed = shell.run(&format!("{line} --dry-run")).await;
        assert!(previewed.stdout.contains(&format!("× {stored}")), "{previewed:?}");
        assert_eq!(previewed.stdout.contains("count on the shelf is kept"), listed != stored, "{previewed:?}");

        assert_eq!(shell.run(&line).await.code, 0);
        let exported = shell.run("product export --token ada").await;
        assert!(exported.stdout.contains(&format!("standard,{stored},0,0")), "{exported:?}");
    }
}

#[tokio::test]
async fn product_imports_are_idempotent() {
    let cluster = Cluster::with_nodes(1).await;
    let shell = cluster.shell();
    let text = "Handle,Title,Variant Price\nmug,Mug,20.00\nmug,,20.00\nmap,Map,\"1,234\"\nink,Ink,5\n";
    let line = format!("product import {} --token ada -o json", shell.file("products.csv", text).display());
    let ended = shell.run(&line).await;
    assert!(ended.code == 2 && ended.stderr.contains("--currency"), "{ended:?}");
    assert!(cluster.list("/v1/products").await.is_empty());
    // The second time, the seller has a currency.
    for (flag, added, already) in [(" --currency EUR", 2, 0), ("", 0, 2)] {
        let ended = shell.run(&format!("{line}{flag}")).await;
        assert!(ended.code == 2 && ended.stderr.contains("line 4: `1,234` may be 1234 or 1.234"), "{ended:?}");
        let sum: Value = serde_json::from_str(&ended.stdout).unwrap();
        assert_eq!((&sum["added"], &sum["already"]), (&added.into(), &already.into()));
    }
    let exported = shell.run("product export --token ada").await;
    // Products of the same millisecond are listed in any order.
    let mut lines: Vec<(&str, &str)> = exported.stdout.lines().map(|line| line.split_once(',').unwrap()).collect();
    let columns = "name,description,price,currency,tags,image_url,safety_information,draft,variants,more_image_urls,\
                   tax_class,on_shelf,in_drops,units_sold,on_shelf_by_variant,sku,variant_skus";
    assert_eq!(lines.remove(0), ("id", columns));
    let (ids, mut products): (Vec<&str>, Vec<&str>) = lines.into_iter().unzip();
    products.sort();
    assert_eq!(
        (ids, products),
        (
            vec!["prd_1", "prd_2"],
            vec!["Ink,,5.00,EUR,,,,false,,,standard,0,0,0,,,", "Mug,,20.00,EUR,,,,false,,,standard,0,0,0,,,"]
        )
    );
    let again = shell.file("exported.csv", &exported.stdout);
    let ended = shell.run(&format!("product import {} --token ada", again.display())).await;
    assert!(ended.code == 0 && cluster.list("/v1/products").await.len() == 2, "{ended:?}");
}

#[tokio::test]
async fn pictures_are_uploaded_in_order_and_then_shown_by_the_product() {
    let cluster = Cluster::with_nodes(1).await;
    let shell = cluster.shell();
    let [front, back, large] =
        [("front.png", photo(1)), ("back.png", photo(2)), ("large.jpg", vec![7; (15 << 20) + 1])].map(
            |(name, bytes)| {
                let path = shell.home.path().join(name);
                std::fs::write(&path, bytes).unwrap();
                path.display().to_string()
            },
        );
    let create = "product create --name Mug --price 20 --token ada -o json --picture";
    for (wrong, why) in [(&large, "of at most 15 MiB"), (&"missing.jpg".to_owned(), "No such file")] {
        let ended = shell.run(&format!("{create} {front} --picture {wrong}")).await;
        assert!(ended.code == 2 && ended.stderr.contains(why), "{ended:?}");
    }
    let ended = shell.run(&format!("product pictures prd_1 --token ada {}", format!("{front} ").repeat(9))).await;
    assert!(ended.code == 2 && ended.stderr.contains("at most 8"), "{ended:?}");
    assert!(cluster.requests().is_empty(), "nothing was sent");

    let pictures = async |line: &str| {
        let ended = shell.run(line).await;
        assert_eq!(ended.code, 0, "{ended:?}");
        serde_json::from_str::<Value>(&ended.stdout).unwrap()["pictures"].clone()
    };
    let created = pictures(&format!("{create} {front} --picture {back}")).await;
    assert_eq!(created, json!(["pic_1", "pic_2"]));
    assert_eq!(cluster.sent_bodies("POST /v1/pictures"), [photo(1), photo(2)]);
    let replaced = pictures(&format!("product pictures prd_1 {back} --token ada -o json")).await;
    assert_eq!(replaced, json!(["pic_3"]));
    let none = pictures("product pictures prd_1 --token ada -o json").await;
    assert!(none.is_null(), "a product without pictures does not name them: {none}");
}

#[tokio::test]
async fn a_closed_pipe_is_no_error() {
    let shell = Shell::new("http://127.0.0.1:1");
    let mut child = shell.command("completions bash").stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
    drop(child.stdout.take());
    let output = child.wait_with_output().await.unwrap();
    assert_eq!((output.status.code(), String::from_utf8(output.stderr).unwrap().as_str()), (Some(0), ""));
}
