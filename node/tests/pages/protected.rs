//! Protected drops: the choice in the studio, and what buyers read.

use http::StatusCode;
use livedrop_domain::accounts::{ChangeEmail, Command};
use serde_json::{Value, json};

use super::browser::Browser;
use super::sample_shop::{add_drop, sample_shop, shop_with_terms};

#[tokio::test]
async fn a_new_drop_with_a_limit_is_protected_by_default() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let page = mira.get("/studio/drops/new?step=2&product=prd_live").await.text;
    assert!(page.contains(r#"name="protection" value="protected" checked"#), "{page}");
    for choice in ["limit=1&protection=protected", "limit=1&protection=open", "limit=0&protection=protected"] {
        let third = format!("/studio/drops/new?step=3&product=prd_live&stock=5&{choice}");
        let created = mira.submit_form(&third, "/studio/drops/new", &[("start", "now")]).await;
        assert_eq!(created.status, StatusCode::SEE_OTHER, "{choice}");
        let protected = shop.requests().iter().filter(|request| request.contains(r#""protected":true"#)).count();
        assert_eq!(protected, 1, "only the first one is protected: {choice}");
    }
}

#[tokio::test]
async fn the_protection_of_a_planned_drop_can_be_changed() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let (page, form) = ("/studio/drops/drp_soon", "/studio/drops/drp_soon/plan");
    assert!(mira.get(page).await.text.contains(r#"value="open" checked"#));
    for (choice, expected) in
        [("protected", json!([true, true])), ("email", json!([null, true])), ("open", json!([null, null]))]
    {
        let fields = [("stock", "100"), ("limit", "1"), ("hold", "10"), ("offer", "24"), ("protection", choice)];
        assert_eq!(mira.submit_form(page, form, &fields).await.location(), page);
        let drop: Value = shop.get("", "/v1/drops/drp_soon").await;
        assert_eq!(json!([drop["protected"], drop["verified_email"]]), expected);
        assert!(mira.get(page).await.text.contains(&format!(r#"value="{choice}" checked"#)));
    }
}

#[tokio::test]
async fn a_refused_buyer_learns_why_and_what_to_do() {
    let shop = shop_with_terms(json!({"protected": true})).await;
    let (account_id, email) = (shop.with_ids("usr_fan").parse().unwrap(), "ada+2@demo.example".to_owned());
    shop.backend().execute(Command::ChangeEmail(ChangeEmail { account_id, email, verified: true, secret: [1; 16] }));
    shop.reserve("fan", "ord_1", "drp_live", 1).await;
    shop.call("fan", "POST /v1/orders/ord_1/pay", json!({"payment_method": "pm_card_shared"})).await;
    shop.finish_payments().await;
    let mut again = Browser::signed_in(&shop, "ada").await;
    let refused = again.submit_form("/drops/drp_live", "/drops/drp_live/buy", &[]).await;
    assert!(refused.status == StatusCode::CONFLICT && refused.text.contains("The limit is 1 per mailbox"));

    shop.reserve("ben", "ord_2", "drp_live", 1).await;
    let mut ben = Browser::signed_in(&shop, "ben").await;
    ben.submit_form("/orders/ord_2", "/orders/ord_2/pay", &[("payment_method", "pm_card_shared")]).await;
    shop.finish_payments().await;
    let page = ben.get("/orders/ord_2").await.text;
    assert!(page.contains("This card has reached the limit") && page.contains("/orders/ord_2/pay"), "{page}");
}

#[tokio::test]
async fn public_pages_name_the_checks() {
    let shop = sample_shop().await;
    let terms = json!({"protected": true, "mode": "draw", "draw_at": "2026-11-23T13:30:00Z"});
    add_drop(&shop, "safe", "Safe", terms).await;
    let mut visitor = Browser::new(&shop);
    for (path, sentences) in [
        ("/drops/drp_live", &["The limit applies per account."][..]),
        ("/drops/drp_safe", &["per mailbox and per payment card"]),
        ("/drops/drp_safe/ledger", &["per mailbox and per payment card", "Outsiders cannot verify"]),
        ("/drops/drp_safe/draw", &["Each mailbox can enter once", "another card", "Outsiders cannot verify"]),
        ("/drops/drp_gone/draw", &["Mailboxes and cards are not compared."]),
    ] {
        let page = visitor.get(path).await.text;
        assert!(sentences.iter().all(|sentence| page.contains(sentence)), "{path}: {page}");
    }
}
