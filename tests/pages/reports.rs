//! Abuse reports, from the link on a public page to the operator's decision and its mail.

use http::{StatusCode, header};
use livedrop_domain::people::reports::{PER_MAILBOX_PER_DAY, PER_NETWORK_PER_DAY, RETENTION_DAYS};
use livedrop_in_process_shop::{Shop, text_at};
use serde_json::{Value, json};

use super::browser::Browser;
use super::sample_shop::sample_shop;

const EXPLANATION: &str = "<b>A copy</b> of my lamp.\r\nSee evil.example";
const TYPED: [(&str, &str); 6] = [
    ("url", "https://shop.example/drops/drp_live?from=feed"),
    ("category", "intellectual_property"),
    ("explanation", EXPLANATION),
    ("name", "Rita Reporter"),
    ("email", "rita@example.org"),
    ("good_faith", "on"),
];

fn report(email: &str) -> Value {
    json!({
        "url": "https://shop.example/drops/drp_live", "category": "fraud", "explanation": "A scam.", "name": "Rita",
        "email": email, "good_faith": true,
    })
}

/// The texts of the mails to the reporter, newest first.
async fn mails_to_rita(shop: &Shop) -> Vec<String> {
    let mails = shop.send_mails().await;
    mails
        .iter()
        .filter(|mail| mail["to"] == "rita@example.org")
        .map(|mail| shop.with_names(&text_at(mail, "text")))
        .collect()
}

#[tokio::test]
async fn public_pages_link_to_the_form_and_stay_cacheable() {
    let mut visitor = Browser::new(&sample_shop().await);
    for (path, reported) in [("/drops/drp_live", "/products/prd_live"), ("/creators/usr_mira", "/creators/usr_mira")] {
        let page = visitor.get(path).await;
        assert!(page.text.contains(&format!("href=\"/report?page={reported}\"")), "{}", page.text);
        assert!(page.header(header::CACHE_CONTROL).starts_with("public"), "{path}");
    }
    let form = visitor.get("/report?page=/drops/drp_live").await.text;
    assert!(form.contains("/drops/drp_live\" inputmode=\"url\""), "{form}");
}

#[tokio::test]
async fn a_report_leads_to_a_takedown_and_the_reporter_hears_of_both() {
    let shop = sample_shop().await;
    let received = Browser::new(&shop).submit_form("/report", "/report", &TYPED).await;
    assert!(received.text.contains("Report received") && received.text.contains("rpt_1"), "{}", received.text);
    let [confirmation] = &mails_to_rita(&shop).await[..] else { panic!("one mail confirms it") };
    assert!(confirmation.contains("rpt_1") && confirmation.contains("drp_live"), "{confirmation}");
    assert!(!confirmation.contains("Rita") && !confirmation.contains("evil.example"), "{confirmation}");
    assert_eq!(shop.try_call("", "GET /v1/drops/drp_live", Value::Null).await.0, 200, "a report removes nothing");

    let mut ops = Browser::signed_in(&shop, "ops").await;
    assert!(ops.get("/ops/reports").await.text.contains("href=\"/ops/reports/rpt_1\""));
    let url = "/ops/reports/rpt_1";
    let page = ops.get(url).await.text;
    assert!(page.contains("A copy") && !page.contains("<b>A copy"), "{page}");
    assert!(page.contains("Product: Ceramic Moon Lamp") && page.contains("value=\"usr_mira\""), "{page}");
    assert!(page.contains("value=\"prd_live\" selected"), "{page}");
    let decision = [("action", "take_down"), ("subject_id", "drp_live"), ("reason", "It copies a registered design.")];
    let refused = ops.submit_form(url, url, &decision).await;
    assert_eq!(refused.status, StatusCode::UNPROCESSABLE_ENTITY);
    assert!(refused.text.contains("Choose the ground") && refused.text.contains("registered design"));
    let decision = [&decision[..], &[("ground", "illegal")]].concat();
    for _ in 0..2 {
        // After the first time the page has no form for it, so the CSRF token is from another one.
        let form = ops.get(url).await.form("/sign-out");
        let fields: Vec<_> = form.iter().map(|(name, value)| (&name[..], &value[..])).chain(decision.clone()).collect();
        assert_eq!(ops.post(url, &fields).await.location(), url);
    }
    assert_eq!(shop.try_call("", "GET /v1/drops/drp_live", Value::Null).await.0, 404);
    assert!(!ops.get("/ops/reports").await.text.contains("rpt_1"));
    assert!(ops.get("/ops/reports/all").await.text.contains("Taken down"));

    let [decided, _] = &mails_to_rita(&shop).await[..] else { panic!("one mail has the decision") };
    for text in ["took the content down", "It copies a registered design.", "out-of-court dispute settlement"] {
        assert!(decided.contains(text), "{text} in\n{decided}");
    }
    let trail = shop.get("ops", "/v1/admin/audit?limit=100").await.to_string();
    assert!(!trail.contains("Rita") && !trail.contains("rita@") && !trail.contains("registered design"), "{trail}");
    let dismiss = json!({"action": "dismiss", "reason": "A mistake."});
    assert_eq!(shop.try_call("ops", "PUT /v1/admin/abuse_reports/rpt_1/decision", dismiss).await.0, 409);
}

#[tokio::test]
async fn only_reports_of_child_abuse_can_be_anonymous() {
    let shop = sample_shop().await;
    let mut visitor = Browser::new(&shop);
    let refused = visitor.submit_form("/report", "/report", &TYPED[..3]).await;
    assert_eq!(refused.status, StatusCode::UNPROCESSABLE_ENTITY);
    for text in ["Enter your name", "Enter an email address", "Confirm this statement", "of my lamp."] {
        assert!(refused.text.contains(text), "{text} in\n{}", refused.text);
    }
    let anonymous = [TYPED[0], ("category", "child_abuse"), TYPED[2], TYPED[5]];
    let received = visitor.submit_form("/report", "/report", &anonymous).await.text;
    assert!(received.contains("Keep the report number"), "{received}");
    let details = &shop.get("ops", "/v1/admin/abuse_reports/rpt_1").await["details"];
    assert_eq!((&details["category"], details.get("email")), (&json!("child_abuse"), None));
}

#[tokio::test]
async fn the_form_cannot_flood_a_mailbox_or_the_operators() {
    let shop = sample_shop().await;
    for n in 0..PER_MAILBOX_PER_DAY {
        shop.call("", "POST /v1/abuse_reports", report(&format!("Rita+{n}@example.org"))).await;
    }
    let refused = Browser::new(&shop).submit_form("/report", "/report", &TYPED).await;
    assert_eq!(refused.status, StatusCode::TOO_MANY_REQUESTS);
    assert!(refused.text.contains("Try again tomorrow") && refused.text.contains("of my lamp."), "{}", refused.text);
    let mut accepted = PER_MAILBOX_PER_DAY;
    while shop.try_call("", "POST /v1/abuse_reports", report(&format!("{accepted}@example.org"))).await.0 == 201 {
        accepted += 1;
    }
    assert_eq!(accepted, PER_NETWORK_PER_DAY);
}

#[tokio::test]
async fn spam_is_dismissed_without_a_mail_and_is_deleted_later() {
    let shop = sample_shop().await;
    let id = text_at(&shop.call("", "POST /v1/abuse_reports", report("rita@example.org")).await, "id");
    let dismiss = json!({"action": "dismiss", "reason": "Spam.", "notify_reporter": false});
    let decided = shop.call("ops", &format!("PUT /v1/admin/abuse_reports/{id}/decision"), dismiss).await;
    assert_eq!((&decided["status"], &decided["details"]["reason"]), (&json!("dismissed"), &json!("Spam.")));
    assert_eq!(mails_to_rita(&shop).await.len(), 1, "only the confirmation");
    let stored = shop.read(|view| livedrop_domain::people::reports::list(view, None, 9)).remove(0).content.sealed;
    assert!(!stored.windows(5).any(|bytes| bytes == b"rita@"), "it is encrypted");

    shop.advance(u64::from(RETENTION_DAYS + 1) * 86_400_000);
    let read = format!("GET /v1/admin/abuse_reports/{id}");
    assert_eq!(shop.try_call(shop.operator_token(0), &read, Value::Null).await.0, 404);
}
