//! Drops with a checkout of their own, *Already paid*, and what pages and mails say about money that the shop never had.

use livedrop_in_process_shop::{Options, Shop};
use serde_json::{Value, json};

use super::browser::{Browser, PageResponse};
use super::sample_shop::{add_drop, sample_shop, shop_with_options};

const PAID_FORM: &str = "/studio/sell?paid=1";
const ORDER: &str = "/orders/ord_1";
const HOLD_MS: u64 = 60_000;

#[track_caller]
fn assert_page(page: &PageResponse, status: u16, shown: &[&str], absent: &[&str]) {
    assert_eq!(page.status.as_u16(), status, "{}", page.text);
    for part in shown {
        assert!(page.text.contains(part), "{part} in\n{}", page.text);
    }
    for part in absent {
        assert!(!page.text.contains(part), "no {part} in\n{}", page.text);
    }
}

/// Ada holds `ord_1` of `drp_own`.
async fn own_checkout() -> Shop {
    let shop = shop_with_options(Options { outside_payments: true, ..Options::default() }).await;
    let terms = json!({"checkout_url": "https://mira.example/pay", "hold_seconds": HOLD_MS / 1_000});
    add_drop(&shop, "own", "Tide Mug", terms).await;
    shop.reserve("ada", "ord_1", "drp_own", 1).await;
    shop
}

async fn sales(shop: &Shop, orders_page: &str) -> Vec<Value> {
    let drop = orders_page.strip_prefix("/studio/orders?drop=").expect("the orders of the sale");
    shop.get("mira", &format!("/v1/drops/{drop}/orders")).await["items"].as_array().unwrap().clone()
}

#[tokio::test]
async fn a_winner_is_sent_to_the_sellers_checkout_and_is_not_told_that_nothing_was_charged() {
    let shop = own_checkout().await;
    let mut ben = Browser::signed_in(&shop, "ben").await;
    let bought = ben.submit_form("/drops/drp_own", "/drops/drp_own/buy", &[]).await;
    assert!(bought.location().starts_with("/orders/"), "a form may only be redirected within the shop");

    let mut ada = Browser::signed_in(&shop, "ada").await;
    let onward =
        ["content=\"0; url=https://mira.example/pay?order=ord_1\"", "href=\"https://mira.example/pay?order=ord_1\""];
    assert_page(&ada.get(ORDER).await, 200, &onward, &["id=\"checkout\"", "pay.js"]);
    for mut other in [ben, Browser::signed_in(&shop, "mira").await, Browser::new(&shop)] {
        assert!(!other.get(ORDER).await.text.contains("mira.example/pay"));
    }

    shop.advance(HOLD_MS);
    shop.do_due_work();
    assert_page(&ada.get(ORDER).await, 200, &["If you have paid"], &["not charged", "/again", "mira.example/pay"]);

    let takedown = json!({"ground": "terms", "reason": "A copy."});
    shop.call(shop.operator_token(0), "PUT /v1/admin/takedowns/drp_own", takedown).await;
    assert_page(&ada.get(ORDER).await, 200, &["If you have paid"], &["not charged"]);
}

#[tokio::test]
async fn nothing_says_that_the_shop_has_taken_or_returned_the_money() {
    let shop = own_checkout().await;
    let payment = json!({"method": "<i>Invoice", "reference": "<i>A-1"});
    shop.call("mira", "POST /v1/orders/ord_1/outside_payment", payment).await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    let mut mira = Browser::signed_in(&shop, "mira").await;

    assert_page(&ada.get(ORDER).await, 200, &[], &["We have received", "mira.example/pay", "<i>"]);
    assert_page(&ada.get("/orders/ord_1/receipt").await, 200, &["Invoice"], &["<i>"]);
    assert_page(&mira.get("/studio/orders/ord_1").await, 200, &["Paid outside the shop", "Invoice", "A-1"], &["<i>"]);
    assert_page(&mira.get("/studio/drops/drp_own/cancel").await, 200, &["only recorded"], &[]);
    assert_page(&mira.get("/studio/drops/new?from=drp_own").await, 200, &["https://mira.example/pay"], &[]);

    let _mail_worker = shop.run_mail_worker().await;
    let review = "/studio/orders/ord_1/refund/review?what=all";
    assert_page(&mira.get(review).await, 200, &["only records this refund"], &[]);
    let refunded = mira.submit_form(review, "/studio/orders/ord_1/refund", &[]).await;
    assert_page(&mira.get(refunded.location()).await, 200, &["Pay it to the customer yourself"], &["Refund issued"]);

    let recorded = "The seller has recorded a refund";
    assert_page(&ada.get(ORDER).await, 200, &[recorded], &["payment method"]);
    shop.expect_mail(&[recorded]).await;
    let outbox = shop.get("", "/v1/outbox").await.to_string();
    assert!(!outbox.contains("payment method"), "{outbox}");
}

#[tokio::test]
async fn a_market_sale_is_in_the_books_once_however_often_the_form_is_sent() {
    let shop = own_checkout().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    assert_page(&mira.get("/studio/sell").await, 200, &[PAID_FORM], &[]);
    let page = mira.get(PAID_FORM).await;
    assert_page(&page, 200, &["Record sale", "Cash"], &["Last day to pay"]);

    let hidden = page.form("/studio/sell");
    let mut send = async |method: &str| {
        let typed = [("name", "Teapot"), ("price", "120"), ("method", method), ("reference", "Spring market")];
        let hidden = hidden.iter().map(|(name, value)| (name.as_str(), value.as_str()));
        mira.post("/studio/sell", &typed.into_iter().chain(hidden).collect::<Vec<_>>()).await
    };
    let recorded = send("Cash").await;
    assert_page(&recorded, 303, &[], &[]);
    assert_eq!(send("Cash").await.location(), recorded.location());
    assert_page(&send("Card").await, 422, &["sent before"], &[]);

    let sales = sales(&shop, recorded.location()).await;
    let [sale] = &sales[..] else { panic!("one order, not {sales:?}") };
    let shown = json!([sale["status"], sale["amount"]["amount"], sale["payment"]["reference"]]);
    assert_eq!(shown, json!(["confirmed", 12_000, "Spring market"]));
    let order_page = shop.with_names(&format!("/studio/orders/{}", sale["id"].as_str().unwrap()));
    assert_page(&mira.get(recorded.location()).await, 200, &[&order_page], &[]);
    assert_page(&mira.get(&order_page).await, 200, &["Teapot", "Cash", "Spring market"], &[]);
}

#[tokio::test]
async fn already_paid_needs_the_operators_leave_and_a_method() {
    let typed = |method| [("name", "Teapot"), ("price", "120"), ("method", method), ("reference", "Market")];

    let strict = sample_shop().await;
    let mut mira = Browser::signed_in(&strict, "mira").await;
    assert_page(&mira.get("/studio/sell").await, 200, &[], &[PAID_FORM]);
    let refused = mira.submit_form(PAID_FORM, "/studio/sell", &typed("Cash")).await;
    assert!(refused.status.is_client_error() && refused.text.contains("outside the shop"), "{}", refused.text);

    let shop = own_checkout().await;
    let drops = shop.get("mira", "/v1/me/drops").await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let long = "x".repeat(41);
    let refused = mira.submit_form(PAID_FORM, "/studio/sell", &typed(&long)).await;
    assert_page(&refused, 422, &["aria-invalid", "Record sale"], &[]);
    assert_eq!(shop.get("mira", "/v1/me/drops").await["items"], drops["items"]);
}
