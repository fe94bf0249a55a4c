//! Tests of the audit trail.

use livedrop_proto::rest::audit::AuditRecord;
use serde_json::json;

use crate::fixture::{Node, OPERATOR_TOKEN, PASSWORD, TestResponse};

async fn read(node: &Node, query: &str) -> TestResponse {
    node.get(&format!("/v1/admin/audit{query}")).token(OPERATOR_TOKEN).send().await.expect(200)
}

fn records(page: &TestResponse) -> Vec<AuditRecord> {
    serde_json::from_value(page.json()["items"].clone()).expect("these are records")
}

#[tokio::test]
async fn records_name_actor_and_action_and_form_a_verifiable_chain() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    let olga = node.account("olga", "operator").await;
    let drop = node.drop(&creator, json!({"stock": 5})).await;
    let me = async |token: &str| node.get("/v1/me").token(token).send().await.expect(200).text_at("id");
    let (ada, operator) = (me(&creator).await, me(&olga).await);
    let pause = node.post(&format!("/v1/drops/{drop}/pause"), json!({})).token(&creator);
    pause.header("x-request-id", "pause-0001").send().await.expect(200);
    node.buy(&olga, &drop, 1, "key").send().await.expect_problem(409, "drop_paused");
    let disable = node.call("POST", &format!("/v1/admin/accounts/{ada}/disable"));
    disable.token(&olga).send().await.expect(200);
    let trail = records(&read(&node, "").await);
    let actions: Vec<_> = trail.iter().map(|it| (&it.actor[..], &it.action[..])).collect();
    let expected = [
        ("operator", "account.registered"),
        (&ada, "session.opened"),
        ("system", "signing_key.added"),
        ("operator", "account.registered"),
        (&operator, "session.opened"),
        (&ada, "product.created"),
        (&ada, "drop.scheduled"),
        (&ada, "drop.paused"),
        (&operator, "account.disabled"),
    ];
    assert_eq!(actions, expected);
    assert_eq!((&trail[7].subject, &trail[7].request_id[..]), (&drop, "pause-0001"));
    let mut previous = "0".repeat(64);
    for (record, number) in trail.iter().zip(1..) {
        assert_eq!((record.number.0, &record.previous), (number, &previous));
        previous = blake3::hash(&record.hashed()).to_hex().to_string();
        assert_eq!(record.hash, previous);
    }
    let whole = read(&node, "").await.text;
    assert!(!whole.contains(PASSWORD) && !whole.contains("argon2") && !whole.contains("ada@example.com"));
}

#[tokio::test]
async fn records_are_filtered_by_actor_and_subject() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    node.account("bob", "creator").await;
    let drop = node.drop(&creator, json!({"stock": 5})).await;
    for verb in ["pause", "resume", "end"] {
        node.post(&format!("/v1/drops/{drop}/{verb}"), json!({})).token(&creator).send().await.expect(200);
    }
    let of_drop = records(&read(&node, &format!("?subject={drop}")).await);
    let actions: Vec<_> = of_drop.iter().map(|record| &record.action[..]).collect();
    assert_eq!(actions, ["drop.scheduled", "drop.paused", "drop.resumed", "drop.ended"]);
    let ada = &of_drop[0].actor;
    assert_eq!(records(&read(&node, &format!("?actor={ada}&limit=100")).await).len(), 6);
    assert_eq!(records(&read(&node, "?actor=operator").await).len(), 2);
    assert!(records(&read(&node, "?actor=nobody").await).is_empty());
}

#[tokio::test]
async fn audit_pages_have_the_requested_length_and_continue() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    for _ in 0..7 {
        node.product(&creator).await;
    }
    for filter in ["", "&actor=operator", "&subject=none"] {
        let (mut numbers, mut cursor) = (Vec::new(), String::new());
        loop {
            let page = read(&node, &format!("?limit=3{filter}{cursor}")).await;
            let found = records(&page);
            assert!(found.len() <= 3);
            numbers.extend(found.iter().map(|record| record.number.0));
            match page.json()["next_cursor"].as_str() {
                Some(next) => cursor = format!("&cursor={next}"),
                None => break,
            }
        }
        let all = records(&read(&node, &format!("?limit=100{filter}")).await);
        assert_eq!(numbers, all.iter().map(|record| record.number.0).collect::<Vec<_>>());
    }
    let later = records(&read(&node, "?after=8").await);
    assert_eq!(later.iter().map(|record| record.number.0).collect::<Vec<_>>(), [9, 10]);
}

#[tokio::test]
async fn the_newest_records_come_first_on_request() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    for _ in 0..7 {
        node.product(&creator).await;
    }

    for (filter, expected) in
        [("", vec![10, 9, 8, 7, 6, 5, 4, 3, 2, 1]), ("&after=4", vec![10, 9, 8, 7, 6, 5]), ("&actor=operator", vec![1])]
    {
        let mut numbers = Vec::new();
        let mut cursor = String::new();
        loop {
            let page = read(&node, &format!("?sort=newest&limit=3{filter}{cursor}")).await;
            numbers.extend(records(&page).iter().map(|record| record.number.0));
            match page.json()["next_cursor"].as_str() {
                Some(next) => cursor = format!("&cursor={next}"),
                None => break,
            }
        }
        assert_eq!(numbers, expected, "{filter}");
    }
}

#[tokio::test]
async fn an_account_is_involved_in_what_it_did_and_in_what_was_done_to_it() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    node.account("bob", "creator").await;
    node.product(&creator).await;
    let ada = node.get("/v1/me").token(&creator).send().await.expect(200).text_at("id");
    node.call("POST", &format!("/v1/admin/accounts/{ada}/disable")).token(OPERATOR_TOKEN).send().await.expect(200);

    let found = records(&read(&node, &format!("?sort=newest&involving={ada}")).await);
    let actions: Vec<_> = found.iter().map(|record| &record.action[..]).collect();
    assert_eq!(actions, ["account.disabled", "product.created", "session.opened", "account.registered"]);
}
