//! Mails, alerts and invitations.

use std::fs::File;
use std::process::Stdio;
use std::time::Duration;

use aws_lc_rs::agreement::{ECDH_P256, PrivateKey};
use axum::Router;
use axum::routing::post;
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use http::StatusCode;
use livedrop_in_process_shop::{Fault, Options, email};
use serde_json::{Value, json};
use tokio::io::AsyncWriteExt;

use crate::support::{Cluster, serve};

#[tokio::test]
async fn a_code_from_a_mail_signs_in() {
    let cluster = Cluster::selling(1, 1).await;
    let shell = cluster.shell();
    let line = "login --email ada@demo.example --by-code";
    let mut login =
        shell.command(line).stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::piped()).spawn().unwrap();
    while cluster.list("/v1/admin/mail").await.is_empty() {
        assert_eq!(login.try_wait().unwrap(), None, "it asks for a mail and waits for the code");
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
    let mailed = format!("{}\n", cluster.mailed_code("ada"));
    login.stdin.take().unwrap().write_all(mailed.as_bytes()).await.unwrap();
    let login = login.wait_with_output().await.unwrap();
    assert_eq!(login.status.code(), Some(0), "{login:?}");

    for (typed, code) in [("000000\n", 5), ("", 2)] {
        let typed = File::open(shell.file("code", typed)).unwrap();
        let login = shell.command(line).stdin(typed).output().await.unwrap();
        assert_eq!(login.status.code(), Some(code), "{login:?}");
    }
    assert_eq!(cluster.count("POST /v1/sign_in_codes"), 3);
    assert_eq!(shell.run("account show").await.code, 0, "the session is stored");
}

#[tokio::test]
async fn mails_are_listed_resent_and_tested() {
    let cluster = Cluster::with_nodes(1).await;
    let shell = cluster.shell();
    for name in ["ada", "ben", "operator"] {
        cluster.call("", "POST /v1/password_resets", json!({"email": email(name)})).await;
    }
    cluster.send_mails().await;
    cluster.inject(Fault::PageSize(1).on("GET /v1/admin/mail"));
    let list = shell.run("mail list --state sent --limit 2 --token operator").await;
    assert!(list.code == 0 && list.stderr.contains("--cursor "), "{list:?}");
    let rows: Vec<&str> = list.stdout.lines().collect();
    assert!(rows.len() == 3 && rows[2].starts_with("msg_2 ") && rows[2].contains("sent"), "{list:?}");
    let all = shell.run("mail list --token operator -o json").await;
    let all: Value = serde_json::from_str(&all.stdout).unwrap();
    assert_eq!((all["items"].as_array().unwrap().len(), &all["next_cursor"]), (3, &Value::Null));

    let twice = shell.run("mail resend msg_1 --token operator").await;
    assert!(twice.code != 0 && twice.stderr.contains("already sent"), "{twice:?}");
    cluster.add_account("cleo", "buyer").await;
    cluster.call("", "POST /v1/password_resets", json!({"email": email("cleo")})).await;
    let pending = shell.run("mail list --state pending --token operator").await;
    assert!(pending.stdout.contains("msg_4 "), "{pending:?}");
    let resent = shell.run("mail resend msg_4 --token operator").await;
    assert!(resent.code == 0 && resent.stdout.contains("pending"), "{resent:?}");
    let causes = shell.run("mail undelivered --token operator").await;
    assert!(causes.code == 0 && causes.stdout.contains("queued"), "{causes:?}");
    let none = shell.run("mail undelivered --resend 451-4.3.0 --token operator -o json").await;
    assert_eq!(serde_json::from_str::<Value>(&none.stdout).unwrap(), json!({"count": 0}), "{none:?}");

    let line = "mail test ada@demo.example --token operator";
    let accepted = shell.run(line).await;
    assert!(accepted.code == 0 && accepted.stdout.contains("in the outbox"), "{accepted:?}");
    // An outbox refuses nothing.
    cluster.inject(Fault::Edit(|tested| *tested = json!({"accepted": false, "answer": "550 unknown"})).on("POST"));
    let refused = shell.run(line).await;
    assert!(refused.code == 1 && refused.stdout.contains("550 unknown"), "{refused:?}");
}

#[tokio::test]
async fn a_push_test_succeeds_if_a_device_got_it() {
    let cluster = Cluster::with_options(Options { allow_private: true, ..Options::default() }).await;
    let shell = cluster.shell();
    let devices = Router::new().route("/ada", post(StatusCode::CREATED)).route("/ben", post(StatusCode::GONE));
    let push_service = serve(devices).await;
    for name in ["ada", "ben"] {
        let point = PrivateKey::generate(&ECDH_P256).unwrap().compute_public_key().unwrap();
        let keys =
            json!({"p256dh": BASE64_URL_SAFE_NO_PAD.encode(point), "auth": BASE64_URL_SAFE_NO_PAD.encode([5; 16])});
        let device = json!({"endpoint": format!("{push_service}/{name}"), "keys": keys});
        cluster.call(name, "PUT /v1/me/push_subscriptions", device).await;
    }
    for (token, code, words) in [("ada", 0, "127.0.0.1     yes"), ("ben", 1, "127.0.0.1     no"), ("operator", 1, "")] {
        let tested = shell.run(&format!("push test --token {token}")).await;
        assert!(tested.code == code && tested.stdout.contains(words), "{token}: {tested:?}");
        assert_eq!(tested.stderr.contains("no device"), token == "operator", "{tested:?}");
    }
}

#[tokio::test]
async fn people_are_invited_from_the_list_of_a_mail_tool() {
    let cluster = Cluster::selling(1, 1).await;
    let shell = cluster.shell();
    cluster.verify_email("ada").await;
    let text = "Email Address,Status\nada@example.com,subscribed\nben@example.com,unsubscribed\n\
                ida@invalid.example,subscribed\nben,subscribed\n";
    // Only the API refuses it.
    let too_long = format!("ida@{}example", "long-name.".repeat(25));
    let text = &text.replace("ida@invalid.example", &too_long);
    let line = format!("follow invite {} --token ada -o json", shell.file("people.csv", text).display());
    for (invited, known) in [(1, 0), (0, 1)] {
        let ended = shell.run(&line).await;
        assert_eq!(ended.code, 1, "two people cannot be asked: {ended:?}");
        assert!(
            ended.stderr.contains("line 4: the email address is too long") && ended.stderr.contains("line 5: "),
            "{ended:?}"
        );
        let sum: Value = serde_json::from_str(&ended.stdout).unwrap();
        assert_eq!((&sum["invited"], &sum["known"], &sum["skipped"]), (&json!(invited), &json!(known), &json!(1)));
    }
    let many: String = (0..1_001).map(|number| format!("{number}@example.com\n")).collect();
    let many = shell.run(&format!("follow invite {} --token ada", shell.file("many", &many).display())).await;
    assert!(many.code == 0 && cluster.count("POST /v1/me/invitations") == 4, "{many:?}");
    let counts = shell.run("follow invite --token ada").await;
    assert!(counts.code == 0 && counts.stdout.contains("asked     1002"), "{counts:?}");
}

#[tokio::test]
async fn confirmed_addresses_are_imported_and_asked_for() {
    let cluster = Cluster::with_product().await;
    let shell = cluster.shell();
    let people = shell.file("people.csv", "Name,E-Mail\nAda,ada@example.com\n");
    let line = format!("account import {} --token operator", people.display());
    for (flag, verified) in [("", 0), (" --verified", 1)] {
        assert_eq!(shell.run(&format!("{line}{flag}")).await.code, 0);
        assert_eq!(cluster.count_requests("POST /v1/admin/accounts/import?verified=true"), verified);
    }
    let line = "drop create --product prd_1 --stock 5 --offer-hours 48 --verified-email --token ada";
    let created = shell.run(line).await;
    assert!(created.code == 0 && created.stdout.contains("172800 s"), "{created:?}");
    assert_eq!(cluster.get("", "/v1/drops/drp_1").await["verified_email"], true);
    let edited = shell.run("drop edit drp_1 --offer-hours 1 --token ada").await;
    assert!(edited.code == 0 && edited.stdout.contains("3600 s"), "{edited:?}");
}

#[tokio::test]
async fn a_creator_lists_followers_their_history_and_matching_drops() {
    let cluster = Cluster::with_drop(serde_json::json!({"stock": 5})).await;
    cluster.call("ben", "PUT /v1/me/following/usr_ada", serde_json::Value::Null).await;
    let shell = cluster.shell();
    let followers = shell.run("follow followers --token ada").await;
    assert!(followers.code == 0 && followers.stdout.contains("Ben"), "{followers:?}");
    let history = shell.run("follow history --days 2 --token ada").await;
    let counts = history.stdout.lines().map(|line| line.split_whitespace().skip(1).collect::<Vec<_>>().join(" "));
    assert_eq!(counts.collect::<Vec<_>>(), ["FOLLOWERS GAINED LOST", "0 0 0", "1 1 0"], "{history:?}");
    let name = cluster.get("", "/v1/products/prd_1").await["name"].as_str().unwrap().to_owned();
    for (words, is_found) in [(&name[..3], true), ("zzz", false)] {
        let drops = shell.run(&format!("drop list --matching {words} --token ada")).await;
        assert_eq!((drops.code, drops.stdout.contains("drp_1")), (0, is_found), "{drops:?}");
    }
}

#[tokio::test]
async fn a_message_is_sent_read_in_an_inbox_and_stopped() {
    let cluster = Cluster::selling(1, 1).await;
    cluster.call("ben", "PUT /v1/me/following/usr_ada", Value::Null).await;
    let shell = cluster.shell();
    assert_eq!(shell.run("message send --subject Friday --text Soon --token ada").await.code, 2, "to whom?");
    let sent = shell.run("message send --followers --subject Friday --text Soon --token ada -o json").await;
    assert!(sent.code == 0 && sent.stderr.contains("message stop"), "{sent:?}");
    let sent: Value = serde_json::from_str(&sent.stdout).unwrap();
    cluster.advance(120_000);
    let inbox = shell.run("inbox --token ben").await;
    assert!(inbox.stdout.contains("message.received") && inbox.stdout.contains("Friday"), "{inbox:?}");

    let stopped = shell.run(&format!("message stop {} --token ada", sent["id"].as_str().unwrap())).await;
    assert!(stopped.stdout.contains("withdrawn") && stopped.stderr.contains("cannot be recalled"), "{stopped:?}");
    let reach = shell.run("message reach --followers --token ada -o json").await;
    let reach: Value = serde_json::from_str(&reach.stdout).unwrap();
    assert_eq!((&reach["recipients"], &reach["messages_left"]), (&json!(1), &json!(1)));
}

#[tokio::test]
async fn a_creator_sees_an_address_while_the_follower_shares_it() {
    let cluster = Cluster::with_product().await;
    let shell = cluster.shell();
    cluster.verify_email("ben").await;
    for (line, is_shown) in [("add usr_ada --share-email", true), ("remove usr_ada --email-only", false)] {
        assert_eq!(shell.run(&format!("follow {line} --token ben")).await.code, 0, "{line}");
        assert_eq!(shell.run("follow shares --token ben").await.stdout.contains("usr_ada"), is_shown);
        for command in ["contacts", "contacts --csv -", "check usr_ben"] {
            let shown = shell.run(&format!("follow {command} --token ada")).await;
            assert!(shown.code == 0 && shown.stdout.contains("Ben"), "{shown:?}");
            assert_eq!(shown.stdout.contains(&email("ben")), is_shown, "{shown:?}");
        }
    }
    let created = shell.run("drop create --product prd_1 --stock 5 --no-announce --token ada").await;
    assert_eq!(cluster.get("", "/v1/drops/drp_1").await["announce"], false, "{created:?}");
    cluster.buy("ben", "ord_1", "drp_1", 1).await;
    let customers = shell.run("sales customers --token ada").await;
    assert!(customers.code == 0 && customers.stdout.contains(&email("ben")), "{customers:?}");
}
