//! The operator's page of emails that have not arrived, and the block of an address.

use std::time::Duration;

use http::StatusCode;
use livedrop_in_process_shop::{Shop, email, text_at};
use serde_json::json;

use super::browser::Browser;
use super::sample_shop::sample_shop;

/// Longer than any test; nothing waits for it to pass.
const TIMEOUT: Duration = Duration::from_secs(60);

/// Blocks Ada's address, and lets her pay. Returns the id of her receipt, once the mail worker has given it up.
async fn fail_receipt(shop: &Shop) -> String {
    shop.call("ops", "POST /v1/admin/mail/bounces", json!({"bounced": [email("ada")]})).await;
    shop.buy("ada", "ord_1", "drp_live", 1).await;

    let failed = async {
        loop {
            if let Some(mail) = shop.get("ops", "/v1/admin/mail?state=failed").await["items"].get(0) {
                return text_at(mail, "id");
            }
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
    };
    tokio::time::timeout(TIMEOUT, failed).await.expect("the receipt fails")
}

#[tokio::test]
async fn an_operator_sees_a_block_and_lifts_it_by_sending_the_email_once() {
    let shop = sample_shop().await;
    let _worker = shop.run_mail_worker().await;
    let receipt = fail_receipt(&shop).await;
    let mut ops = Browser::signed_in(&shop, "ops").await;
    assert!(ops.get("/ops/accounts/usr_ada").await.text.contains("Email blocked"));
    let page = ops.get("/ops/mail").await.text;
    assert!(page.contains("the address does not exist") && page.contains(&email("ada")), "{page}");

    let action = shop.with_names(&format!("/ops/mail/{receipt}/resend"));
    let sent = ops.submit_form("/ops/mail", &action, &[]).await;
    assert_eq!((sent.status, sent.location()), (StatusCode::SEE_OTHER, "/ops/mail?resent=1"));
    shop.expect_mail(&["Your receipt"]).await;
    assert!(!ops.get("/ops/accounts/usr_ada").await.text.contains("Email blocked"));
    assert!(!ops.get("/ops/mail").await.text.contains("the address does not exist"));
}

#[tokio::test]
async fn a_buyer_lifts_her_own_block_and_gets_her_receipt() {
    let shop = sample_shop().await;
    let _worker = shop.run_mail_worker().await;
    fail_receipt(&shop).await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    assert!(ada.get("/settings").await.text.contains("We could not deliver email to this address"));

    ada.submit_form("/settings", "/settings/verify", &[]).await;
    shop.verify_email("ada").await;
    shop.expect_mail(&["Your receipt"]).await;
    assert!(!ada.get("/settings").await.text.contains("We could not deliver"));
}
