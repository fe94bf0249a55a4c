//! What people change about their own account, API keys and sites.

use livedrop_in_process_shop::{Options, PASSWORD};
use serde_json::{Value, json};

use crate::support::{Cluster, LONG_AGO_MS};

const FIREFOX: &str = "Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0";

#[tokio::test]
async fn people_change_their_name_and_address_and_end_sessions() {
    let cluster = Cluster::with_nodes(1).await;
    let shell = cluster.shell();
    let named = shell.run_with("account name --token ada", &["Ada Lovelace"]).await;
    assert!(named.code == 0 && named.stdout.contains("Ada Lovelace"), "{named:?}");
    for (mail, words) in [(false, "is changed"), (true, "in the email to ada@new.example")] {
        let cluster = Cluster::with_options(Options { mail, ..Options::default() }).await;
        let changed = cluster.shell().run("account email ada@new.example --token ada").await;
        assert!(changed.code == 0 && changed.stderr.contains(words), "{changed:?}");
    }

    cluster.advance(1_000);
    let browser = reqwest::Client::builder().no_proxy().user_agent(FIREFOX).build().unwrap();
    let sign_in = browser.post(format!("{}/v1/sessions", cluster.endpoints));
    let signed_in = sign_in.json(&json!({"email": "ada@demo.example", "password": PASSWORD})).send().await.unwrap();
    assert_eq!(signed_in.status(), 201);
    cluster.advance(1_000);
    shell.login("ada").await;
    let sessions = shell.run("account sessions").await;
    let rows: Vec<&str> = sessions.stdout.lines().collect();
    assert!(rows[1].starts_with("ses_1 ") && rows[1].contains("livedropctl"), "{sessions:?}");
    assert!(rows[2].starts_with("ses_2 ") && rows[2].ends_with("Firefox on Linux"), "{sessions:?}");
    assert_eq!(shell.run("account sessions --end ses_2 --token ada").await.code, 0);
    assert_eq!(cluster.count("DELETE /v1/sessions/ses_2"), 1);
}

#[tokio::test]
async fn ones_own_data_is_printed_or_written_to_a_file() {
    let cluster = Cluster::with_nodes(1).await;
    let shell = cluster.shell();
    let printed = shell.run("account data --token ada").await;
    let data: Value = serde_json::from_str(&printed.stdout).unwrap();
    assert_eq!((printed.code, &data["account"]["email"]), (0, &json!("ada@demo.example")));
    let file = shell.home.path().join("data.json");
    let written = shell.run(&format!("account data {} --token ada", file.display())).await;
    assert_eq!((written.code, written.stdout.as_str()), (0, ""), "{written:?}");
    assert_eq!(cluster.with_names(&std::fs::read_to_string(&file).unwrap()) + "\n", printed.stdout);
    cluster.advance(LONG_AGO_MS);
    let refused = shell.run("account data --token ada").await;
    assert!(refused.code == 5 && refused.stderr.contains("run `livedropctl login`, then repeat it"), "{refused:?}");
}

#[tokio::test]
async fn closing_an_account_asks_first_and_forgets_its_session() {
    let cluster = Cluster::with_nodes(1).await;
    let shell = cluster.shell();
    cluster.add_account("cleo", "buyer").await;
    let session = shell.login("ada").await;
    let asked = shell.run("account close").await;
    assert!(asked.code == 2 && asked.stderr.contains("--yes"), "{asked:?}");
    assert_eq!(cluster.count("DELETE /v1/me"), 0);

    assert_eq!(shell.run("account close usr_cleo --yes --token operator").await.code, 0);
    assert_eq!(shell.run("account close --yes --token ben").await.code, 0);
    assert!(session.exists(), "it is that of another account");
    assert_eq!(shell.run("account close --yes").await.code, 0);
    assert!(!session.exists());
    assert_eq!((cluster.count("DELETE /v1/admin/accounts/usr_cleo"), cluster.count("DELETE /v1/me")), (1, 2));
}

#[tokio::test]
async fn api_key_is_shown_once() {
    let cluster = Cluster::with_nodes(1).await;
    let shell = cluster.shell();
    for rights in ["", "--right", "--right all"] {
        let wrong = shell.run(&format!("api-key create --name stock --token ada {rights}")).await;
        assert_eq!(wrong.code, 2, "{wrong:?}");
    }
    let line = "api-key create --name stock --right read,sell --days 30 --per-minute 60 --token ada";
    let created = shell.run(line).await;
    assert!(created.code == 0 && created.stdout.contains("ldk_"), "{created:?}");
    let created = shell.run(&format!("{line} -o json")).await;
    let created: Value = serde_json::from_str(&created.stdout).unwrap();
    assert_eq!(created["rights"], json!(["read", "sell"]));

    assert_eq!(shell.run("api-key revoke key_1 --token ada").await.code, 0);
    assert_eq!(shell.run("api-key revoke key_1 --token ada").await.code, 4);
    let list = shell.run("api-key list --token ada").await;
    let rows: Vec<Vec<&str>> = list.stdout.lines().map(|line| line.split_whitespace().collect()).collect();
    assert_eq!(rows[1..], [["key_2", "read,sell", "60", "2026-12-17T12:00:00.000Z", "-", "stock"]], "{list:?}");
    assert_eq!(cluster.get(created["key"].as_str().unwrap(), "/v1/me").await["display_name"], "Ada");
}

#[tokio::test]
async fn creators_name_their_own_sites() {
    let cluster = Cluster::with_nodes(1).await;
    let shell = cluster.shell();
    let both = "SITE\nhttps://cora.example\nhttp://localhost:8000\n";
    let cases: [(&[&str], &str); 3] =
        [(&["https://cora.example", "http://localhost:8000"], both), (&[], both), (&[""], "SITE\n")];
    for (origins, shown) in cases {
        let sites = shell.run_with("product site --token ada", origins).await;
        assert_eq!((sites.code, sites.stdout.as_str()), (0, shown), "{origins:?}: {sites:?}");
    }
    assert_eq!(cluster.count("PUT /v1/me/sites"), 2);
}
