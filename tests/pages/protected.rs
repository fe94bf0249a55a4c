//! Protected drops: what buyers read.

use http::StatusCode;
use livedrop_domain::people::accounts::{ChangeEmail, Command};
use serde_json::json;

use super::browser::Browser;
use super::sample_shop::{add_drop, sample_shop, shop_with_terms};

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
    let terms = json!({"protected": true, "mode": "draw", "draw_at": "2026-11-23T13:30:00Z", "ends_at": null});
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
