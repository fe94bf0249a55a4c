//! Tests of invitations to follow a creator.

use livedrop_domain::notifying::messaging::{BATCH_MAX, Command, INVITATIONS_MAX, Invite, Kind, NewInvitation};
use livedrop_domain::selling::shipping::SealedAddress;
use livedrop_domain::{InvitationId, MailId};
use serde_json::{Value, json};

use crate::fixture::{Node, TestResponse, caller_limits, items, with_mail};
use crate::messaging::{invitation_id, newest_mails};

/// Invites by a list, or by a table.
async fn invite(node: &Node, creator: &str, people: Value) -> TestResponse {
    let call = node.call("POST", "/v1/me/invitations").token(creator);
    match people {
        Value::String(table) => call.header("content-type", "text/csv; charset=utf-8").body(table).send().await,
        people => call.json(json!({"people": people})).send().await,
    }
}

async fn id_of(node: &Node, token: &str) -> String {
    node.get("/v1/me").token(token).send().await.expect(200).text_at("id")
}

#[tokio::test]
async fn a_person_is_asked_once_and_decides() {
    let (node, _outbox) = with_mail(caller_limits());
    let (ada, fan) = (node.account("ada", "creator").await, node.account("fan", "buyer").await);
    let ada_id = id_of(&node, &ada).await;
    node.call("PUT", &format!("/v1/me/following/{ada_id}")).token(&fan).send().await.expect(204);
    let people = json!(["Eve@Example.com", "eve@example.com", "fan@example.com", "ada@example.com", "nonsense"]);
    invite(&node, &ada, people.clone()).await.expect_problem(409, "email_not_verified");
    node.verify_email("ada").await;
    for (invited, known) in [(1, 3), (0, 4)] {
        let result = invite(&node, &ada, people.clone()).await.expect(200).json();
        assert_eq!((&result["invited"], &result["known"]), (&json!(invited), &json!(known)), "{result}");
        assert_eq!(result["failed"][0]["place"], json!("entry 5"));
    }
    let path = format!("/v1/invitations/{}", invitation_id(&node, &ada_id, "eve@example.com"));
    let asked = node.get(&path).send().await.expect(200).json();
    assert_eq!(asked, json!({"creator_id": ada_id, "creator": "ada", "email": "Eve@example.com", "needs_name": true}));
    let answer = |body: Value| node.call("PUT", &path).json(body).send();
    answer(json!({"accept": true})).await.expect_invalid_fields(&["/display_name"]);
    for _ in 0..2 {
        answer(json!({"accept": true, "display_name": "Eve"})).await.expect(204);
    }
    answer(json!({"accept": false})).await.expect_problem(409, "wrong_status");
    node.get(&path).send().await.expect_problem(404, "not_found");
    let followers = node.get(&format!("/v1/creators/{ada_id}/followers")).send().await.expect(200).json();
    let mut names = items(&followers, "display_name");
    names.sort();
    assert_eq!(names, ["Eve", "fan"]);
    let counts = node.get("/v1/me/invitations").token(&ada).send().await.expect(200).json();
    assert_eq!(counts, json!({"asked": 1, "accepted": 1, "declined": 0}));
}

#[tokio::test]
async fn a_new_account_has_the_language_of_the_answer_and_an_old_one_keeps_its_own() {
    let (node, _outbox) = with_mail(caller_limits());
    let (ada, fan) = (node.account("ada", "creator").await, node.account("fan", "buyer").await);
    node.verify_email("ada").await;
    invite(&node, &ada, json!(["eve@example.com", "fan@example.com"])).await.expect(200);
    let ada_id = id_of(&node, &ada).await;
    for name in ["eve", "fan"] {
        let id = invitation_id(&node, &ada_id, &format!("{name}@example.com"));
        let answer = node.call("PUT", &format!("/v1/invitations/{id}")).header("accept-language", "de-AT, en;q=0.5");
        answer.json(json!({"accept": true, "display_name": name})).send().await.expect(204);
    }
    node.post("/v1/sign_in_codes", json!({"email": "eve@example.com"})).send().await.expect(202);
    let session = node.sign_in_by_code("eve", &node.code("eve")).await.expect(201).json();
    assert_eq!(session["account"]["language"], json!("de"));
    assert_eq!(node.get("/v1/me").token(&fan).send().await.expect(200).json().get("language"), None);
}

#[tokio::test]
async fn an_account_that_a_stranger_may_have_opened_is_confirmed_by_another_mail() {
    let (node, _outbox) = with_mail(caller_limits());
    let (ada, eve) = (node.account("ada", "creator").await, node.account("eve", "buyer").await);
    node.verify_email("ada").await;
    invite(&node, &ada, json!(["eve@example.com"])).await.expect(200);
    let id = invitation_id(&node, &id_of(&node, &ada).await, "eve@example.com");
    node.backend.advance(1);
    node.call("PUT", &format!("/v1/invitations/{id}")).json(json!({"accept": true})).send().await.expect(204);
    assert_eq!(newest_mails(&node)[0].kind, Kind::VerifyEmail);
    let account = node.get("/v1/me").token(&eve).send().await.expect(200).json();
    assert_eq!(account.get("email_verified_at"), None);
}

#[tokio::test]
async fn who_declines_is_asked_by_no_other_creator() {
    let (node, _outbox) = with_mail(caller_limits());
    let (ada, oz) = (node.account("ada", "creator").await, node.account("oz", "creator").await);
    node.verify_email("ada").await;
    node.verify_email("oz").await;
    let unclear = invite(&node, &ada, json!("Email,Updates\neve@example.com,yes\nbob@example.com,no\n")).await;
    assert!(unclear.expect(422).text.contains("`Updates`"));
    let table = "Email,Accepts Email Marketing\neve@example.com,yes\nbob@example.com,no\nnonsense,yes\n";
    let result = invite(&node, &ada, json!(table)).await.expect(200).json();
    assert_eq!((&result["invited"], &result["skipped"]), (&json!(1), &json!(1)), "{result}");
    assert_eq!(result["failed"][0]["place"], json!("line 4"));
    let id = invitation_id(&node, &id_of(&node, &ada).await, "eve@example.com");
    let decline = node.call("PUT", &format!("/v1/invitations/{id}")).json(json!({"accept": false}));
    decline.send().await.expect(204);
    let result = invite(&node, &oz, json!(["eve@example.com"])).await.expect(200).json();
    assert_eq!((&result["invited"], &result["known"]), (&json!(0), &json!(1)), "{result}");
}

/// Asks so many other people that `left` can still be asked.
fn use_up_invitations(node: &Node, creator_id: &str, left: u64) {
    let creator_id = creator_id.parse().expect("it is an id");
    let person = |n: u64| {
        let id = InvitationId::from_u128(n.into());
        let address = SealedAddress { day: 99_999, key_id: [1; 8], sealed: vec![1] };
        NewInvitation { id, anyone: id, mail_id: MailId::from_bytes(id.bytes()), address }
    };
    let all: Vec<u64> = (1..=INVITATIONS_MAX - left).collect();
    for some in all.chunks(BATCH_MAX) {
        let people = some.iter().copied().map(person).collect();
        node.backend.execute(Command::Invite(Invite { creator_id, people }));
    }
}

#[tokio::test]
async fn a_list_is_asked_as_a_whole_or_not_at_all() {
    let (node, _outbox) = with_mail(caller_limits());
    let ada = node.account("ada", "creator").await;
    node.verify_email("ada").await;
    use_up_invitations(&node, &id_of(&node, &ada).await, 150);
    let people = |count: usize| (0..count).map(|n| format!("fan-{n}@example.com")).collect::<Vec<_>>();
    let asked = async || node.get("/v1/me/invitations").token(&ada).send().await.expect(200).json()["asked"].clone();
    invite(&node, &ada, json!(people(151))).await.expect_invalid_fields(&["/people"]);
    assert_eq!(asked().await, json!(INVITATIONS_MAX - 150));
    for (invited, known) in [(150, 150), (0, 300)] {
        let result = invite(&node, &ada, json!([people(150), people(150)].concat())).await.expect(200).json();
        assert_eq!((&result["invited"], &result["known"]), (&json!(invited), &json!(known)), "{result}");
    }
    assert_eq!(asked().await, json!(INVITATIONS_MAX));
}

#[tokio::test]
async fn a_list_that_cannot_be_read_invites_no_one() {
    let (node, _outbox) = with_mail(caller_limits());
    let ada = node.account("ada", "creator").await;
    node.verify_email("ada").await;
    invite(&node, &ada, json!("PK\u{3}\u{4}")).await.expect_invalid_fields(&[""]);
    invite(&node, &ada, json!(vec!["eve@example.com"; 1_001])).await.expect_invalid_fields(&["/people"]);
    let table = format!("email\n{}", "a\n".repeat(50_001));
    invite(&node, &ada, json!(table)).await.expect_invalid_fields(&[""]);
}

#[tokio::test]
async fn the_first_thousand_rows_that_failed_are_named() {
    let (node, _outbox) = with_mail(caller_limits());
    let ada = node.account("ada", "creator").await;
    node.verify_email("ada").await;
    let table = format!("email\n{}eve@example.com\n", "nonsense\n".repeat(2_000));
    let result = invite(&node, &ada, json!(table)).await.expect(200).json();
    assert_eq!((&result["invited"], result["failed"].as_array().map(Vec::len)), (&json!(1), Some(1_000)));
    assert_eq!(result["failed"][999]["place"], json!("line 1001"));
}

#[tokio::test]
async fn reported_addresses_get_no_invitations_and_their_accounts_no_news() {
    let (node, _outbox) = with_mail(caller_limits());
    let (ada, fan) = (node.account("ada", "creator").await, node.account("fan", "buyer").await);
    node.verify_email("ada").await;
    let report = |body: Value| node.post("/v1/admin/mail/bounces", body).token(crate::fixture::OPERATOR_TOKEN).send();
    let partly = report(json!({"bounced": ["old@example.com", "nonsense"]})).await.expect(200).json();
    assert_eq!(partly, json!({"addresses": 1, "accounts": 0, "skipped": ["nonsense"]}));
    let reported = report(json!({"bounced": ["Gone@Example.com"], "complained": ["fan@example.com"]})).await;
    assert_eq!(reported.expect(200).json(), json!({"addresses": 2, "accounts": 1}));

    let people = json!(["gone@example.com", "fan@example.com", "eve@example.com"]);
    let result = invite(&node, &ada, people).await.expect(200).json();
    assert_eq!((&result["invited"], &result["known"]), (&json!(1), &json!(2)));
    let channels = node.get("/v1/me/channels").token(&fan).send().await.expect(200).json();
    let mails = channels["mail"].as_array().expect("it is a list");
    assert!(mails.contains(&json!("receipt")) && !mails.contains(&json!("opening")), "{channels}");
}

#[tokio::test]
async fn the_relay_reports_bounces_with_a_password_of_its_own() {
    use base64::Engine;
    use livedrop_mail::{Mailer, ShopIdentity};

    const SECRET: &str = "only:the-relay-knows-this";
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("secret");
    let config =
        livedrop_config::Mail { bounce_secret_file: file.display().to_string(), ..crate::fixture::config().mail };
    let open = |secret: &str| {
        std::fs::write(&file, format!("{secret}\n")).unwrap();
        Mailer::open(&config, ShopIdentity::new(crate::fixture::PUBLIC_URL), Some(folder.path().to_owned()))
    };
    assert!(open("short").is_err());
    let (other, _outbox) = with_mail(caller_limits());
    let fan = other.account("fan", "buyer").await;
    let creator = other.account("mira", "creator").await;
    let (streams, gateway) =
        (livedrop_api::event_streams::Settings::default(), livedrop_domain::books::payments::Gateway::Sandbox);
    let node =
        Node::with_gateway(other.backend.clone(), streams, caller_limits(), (gateway, None), open(SECRET).unwrap());

    let events = json!([{"event": "bounce", "email": "nonsense"}, {"event": "bounce", "email": "Fan@example.com"}]);
    let send = async |node: &Node, password: &str, body: &Value| {
        let basic = format!("Basic {}", base64::prelude::BASE64_STANDARD.encode(format!("relay:{password}")));
        node.post("/v1/webhooks/mail", body.clone()).header("authorization", &basic).send().await
    };
    send(&other, SECRET, &events).await.expect_problem(404, "not_found");
    for wrong in ["", crate::fixture::OPERATOR_TOKEN] {
        assert!(send(&node, wrong, &events).await.expect(401).header("www-authenticate").starts_with("Basic "));
    }
    let large = json!([{"event": "open", "email": "x".repeat(100_000)}]);
    send(&node, "wrong", &large).await.expect(401);
    send(&node, SECRET, &large).await.expect(200);
    send(&node, SECRET, &json!({"hello": 1})).await.expect_problem(400, "bad_request");

    let fan_id = id_of(&other, &fan).await;
    other.backend.execute(livedrop_domain::people::accounts::VerifyEmail { account_id: fan_id.parse().unwrap() });
    let share = format!("/v1/me/email_shares/{}", id_of(&other, &creator).await);
    for is_suppressed in [true, false] {
        let change = json!({"RecordType": "SubscriptionChange", "Recipient": "Fan@example.com", "SuppressSending": is_suppressed});
        send(&node, SECRET, &change).await.expect(200);
        other.call("PUT", &share).token(&fan).send().await.expect(204);

        let status = other.get("/v1/me/email_status").token(&fan).send().await.expect(200).json();
        assert_eq!(status["news_suppressed"].is_boolean(), is_suppressed, "{status}");
        let follower = other.get(&format!("/v1/me/followers/{fan_id}")).token(&creator).send().await.expect(200).json();
        assert_eq!(follower["email"].is_null(), is_suppressed, "{follower}");
    }

    let reported = send(&node, SECRET, &events).await.expect(200).json();
    assert_eq!(reported, json!({"addresses": 1, "accounts": 1, "skipped": ["nonsense"]}));
}
