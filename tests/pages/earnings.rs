//! Earnings in the studio, and payouts on the operator's pages.

use http::StatusCode;
use livedrop_in_process_shop::euros;
use serde_json::{Value, json};

use super::browser::Browser;
use super::sample_shop::{add_drop, sample_shop};

const MIRA: &str = "/ops/earnings/usr_mira";

#[tokio::test]
async fn a_creator_sees_the_month_and_the_balance_marked_as_test_money() {
    let shop = sample_shop().await;
    let earnings = shop.get("mira", "/v1/me/earnings").await;
    let net = earnings["totals"][0]["net"].as_u64().expect("the sample shop has sales");
    let mut mira = Browser::signed_in(&shop, "mira").await;
    assert!(mira.get("/studio/shop").await.text.contains("href=\"/studio/earnings\""));
    let page = mira.get("/studio/earnings").await.text;
    let shown = format!("€{},{:03}.{:02}", net / 100_000, net / 100 % 1_000, net % 100);
    assert!(page.contains("November 2026") && page.contains("EUR (test money)") && page.contains(&shown), "{page}");
    assert!(mira.get("/studio/earnings?month=2026-10").await.text.contains("No sales or refunds in this month."));
    assert_eq!(mira.get("/studio/earnings/export?month=2026-11").await.status, StatusCode::OK);
    assert_eq!(mira.get(MIRA).await.status, StatusCode::FORBIDDEN);
}

#[tokio::test]
async fn tax_on_postage_does_not_count_as_shipping() {
    let shop = sample_shop().await;
    let ships_to = json!([{"country": "DE", "postage": euros(1_547), "tax_percent": "19"}]);
    add_drop(&shop, "mug", "Mug", json!({"ships_to": ships_to})).await;
    let shipping = async || shop.get("mira", "/v1/me/earnings").await["totals"][0]["shipping_revenue"].as_i64();
    assert_eq!(shipping().await, Some(0));

    shop.reserve("ada", "ord_mug", "drp_mug", 1).await;
    let address = json!({"name": "Ada", "line1": "Weg 4", "postal_code": "04109", "city": "Leipzig", "country": "DE"});
    shop.call("ada", "PUT /v1/orders/ord_mug/address", address).await;
    shop.pay("ada", "ord_mug").await;

    assert_eq!(shipping().await, Some(1_300));
    let page = Browser::signed_in(&shop, "mira").await.get("/studio/earnings").await.text;
    assert!(page.contains("Shipping excl. tax") && page.contains("€13.00") && !page.contains("€15.47"), "{page}");
}

#[tokio::test]
async fn a_quarter_has_its_downloads_for_the_creator_and_for_operators() {
    let shop = sample_shop().await;
    for (name, path) in [("mira", "/studio/earnings"), ("ops", MIRA)] {
        let mut browser = Browser::signed_in(&shop, name).await;
        assert!(browser.get(path).await.text.contains("?quarter=2026-Q4"));
        let page = browser.get(&format!("{path}?quarter=2026-Q4")).await.text;
        assert!(page.contains("Q4 2026") && page.contains("So far") && !page.contains("2027-Q1"), "{page}");

        for (table, cells) in [("journal", "\tpayment\t"), ("taxes", "2026-Q4\tEUR"), ("totals", "2026-Q4\tusr_mira")] {
            let url = format!("{path}/export?quarter=2026-Q4&table={table}");
            assert!(browser.get(&url).await.text.contains(cells), "{url}");
            assert!(browser.get(&format!("{url}&format=xlsx")).await.text.starts_with("PK"), "{url}");
        }
    }
}

#[tokio::test]
async fn a_double_submit_and_a_second_operator_record_one_payout() {
    let shop = sample_shop().await;
    let _worker = shop.run_mail_worker().await;
    shop.add_account("olga", "operator").await;
    let (mut ops, mut olga) = (Browser::signed_in(&shop, "ops").await, Browser::signed_in(&shop, "olga").await);
    assert!(ops.get("/ops/earnings").await.text.contains(&format!("href=\"{MIRA}\"")));
    let typed = [("amount", "100,50"), ("balance", "EUR-test"), ("reference", "<TX 1>")];
    let (first, second) = (ops.get(MIRA).await.form(MIRA), olga.get(MIRA).await.form(MIRA));
    let submit = async |browser: &mut Browser, form: &[(String, String)]| {
        let hidden = form.iter().map(|(name, value)| (name.as_str(), value.as_str()));
        let hidden = hidden.filter(|(name, _)| ["form_token", "press", "version"].contains(name));
        browser.post(MIRA, &hidden.chain(typed).collect::<Vec<_>>()).await
    };
    for _ in 0..2 {
        assert_eq!(submit(&mut ops, &first).await.status, StatusCode::SEE_OTHER);
    }
    let token = olga.get(MIRA).await.hidden(MIRA, "form_token");
    let mistyped = [("form_token", token.as_str()), ("version", "0"), ("amount", "x")];
    assert_eq!(
        olga.post(MIRA, &mistyped).await.hidden(MIRA, "version"),
        "0",
        "correcting a typo does not hide a payout"
    );
    let late = submit(&mut olga, &second).await;
    assert!(late.status == StatusCode::CONFLICT && late.text.contains("Check the list of payouts"), "{}", late.text);
    let again = olga.submit_form(MIRA, MIRA, &typed).await;
    assert!(again.text.contains("The reference was already recorded with this amount"), "{}", again.text);
    let typo = olga.submit_form(MIRA, MIRA, &[("amount", "lots"), typed[1], typed[2]]).await;
    assert!(typo.text.contains("is not an amount") && typo.text.contains("value=\"lots\""), "{}", typo.text);
    let paid_out = async || -> Value { shop.get("mira", "/v1/me/earnings").await["balances"][0]["paid_out"].clone() };
    assert_eq!(paid_out().await, 10_050);
    shop.expect_mail(&["mira@", "A payout to you", "€100.50", "test money", "<TX 1>", "/studio/earnings"]).await;

    let page = Browser::signed_in(&shop, "mira").await.get("/studio/earnings").await.text;
    assert!(page.contains("€100.50") && !page.contains("<TX 1>") && !page.contains("/void"), "{page}");
    ops.submit_form(MIRA, &format!("{MIRA}/payouts/1/void"), &[]).await;
    assert_eq!(paid_out().await, 0);
    assert!(ops.get(MIRA).await.text.contains("voided on 23 November 2026"));
}
