//! Draws, early access, and what anybody can check.

use http::{StatusCode, header};
use livedrop_consensus::backend::Backend;
use livedrop_in_process_shop::{Fault, Shop, text_at};
use serde_json::{Value, json};

use super::browser::{Browser, PageResponse};
use super::sample_shop::{add_drop, add_drop_of, change_status, sample_shop, shop_with_terms};

const PAGE: &str = "/drops/drp_live";

/// A shop whose `drp_live` is a draw for one unit, which these people have entered.
async fn shop_with_draw(entrants: &[&str]) -> Shop {
    let terms =
        json!({"stock": 1, "mode": "draw", "draw_at": "2026-11-27T17:00:00Z", "ends_at": null, "offer_seconds": 600});
    let shop = shop_with_terms(terms).await;
    for entrant in entrants {
        shop.call(entrant, "PUT /v1/drops/drp_live/entry", json!({})).await;
    }
    shop
}

#[track_caller]
fn assert_contains(page: &PageResponse, texts: &[&str]) {
    for text in texts {
        assert!(page.text.contains(text), "{text} in\n{}", page.text);
    }
}

#[tokio::test]
async fn a_draw_is_entered_and_left_without_scripts() {
    let shop = shop_with_draw(&["ben", "fan"]).await;
    let stranger = Browser::new(&shop).get(PAGE).await;
    assert_contains(
        &stranger,
        &["class=\"state entering\"", "Enter by <time", "<strong>2</strong> entries · 1 available"],
    );
    assert!(!stranger.text.to_lowercase().contains("first come"), "{}", stranger.text);

    let mut ada = Browser::signed_in(&shop, "ada").await;
    assert_eq!(ada.submit_form(PAGE, "/drops/drp_live/cart", &[("choose", "default")]).await.location(), PAGE);
    assert_eq!(shop.count_requests(r#"PUT /v1/drops/drp_live/entry {"picks":[{"sku":"default","quantity":1}]"#), 1);
    // The page may still be open when the draw has taken place.
    assert_contains(&ada.get(PAGE).await, &["You're in the draw.", "See your result"]);
    assert_eq!(ada.submit_form(PAGE, "/drops/drp_live/quit", &[]).await.location(), PAGE);
    assert_eq!(shop.count_requests("DELETE /v1/drops/drp_live/entry"), 1);
    // People come back to this address when they have signed in again.
    assert_eq!(ada.get("/drops/drp_live/enter").await.location(), PAGE);
}

#[tokio::test]
async fn entrants_read_their_result_on_the_page_and_in_the_inbox() {
    let entrants = ["ada", "ben", "fan"];
    let shop = shop_with_draw(&entrants).await;
    shop.draw("drp_live").await;
    let mut places = Vec::new();
    for entrant in entrants {
        let place = shop.get(entrant, "/v1/drops/drp_live/entry").await["place"].as_u64().expect("there was a draw");
        let (result, kind) = match place {
            1 => ("You won", "waitlist.offered"),
            2 => ("1st in line", "draw.lost"),
            _ => ("2nd in line", "draw.lost"),
        };
        let mut browser = Browser::signed_in(&shop, entrant).await;
        let page = browser.get(PAGE).await;
        assert_contains(&page, &[result, "Drawn <time", "Verify the draw"]);
        assert_eq!(page.text.contains("Go to checkout"), place == 1, "{}", page.text);
        let inbox = browser.get("/inbox").await;
        assert_contains(&inbox, &[result]);
        for shown in [&page, &inbox] {
            assert_eq!(shown.text.contains("Not this time"), place > 1, "{}", shown.text);
        }
        let notifications = shop.get(entrant, "/v1/me/notifications").await["items"].take();
        assert_eq!(notifications[0]["type"], kind);
        assert_eq!(notifications.to_string().matches("draw.lost").count(), usize::from(place > 1));
        if place == 3 {
            browser.submit_form(PAGE, "/drops/drp_live/leave", &[]).await;
            assert_contains(&browser.get(PAGE).await, &["You're no longer in line."]);
            assert_contains(&browser.get("/inbox").await, &["Not this time: you weren't drawn"]);
        }
        places.push(place);
    }
    places.sort();
    assert_eq!(places, [1, 2, 3]);
}

#[tokio::test]
async fn the_page_of_a_draw_says_how_to_check_it() {
    let shop = shop_with_draw(&["ada", "ben", "nell"]).await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    assert!(!ada.get("/drops/drp_live/draw").await.text.contains("Verify the draw"), "there is nothing to check yet");

    shop.draw("drp_live").await;
    let draw = shop.get("", "/v1/drops/drp_live").await["draw"].take();
    let entry = shop.get("ada", "/v1/drops/drp_live/entry").await;
    let page = ada.get("/drops/drp_live/draw").await;
    let round = draw["round"].as_u64().expect("a draw has a round");
    let round = format!("round {},{:03},{:03}", round / 1_000_000, round / 1_000 % 1_000, round % 1_000);
    let own = format!("data-alias={} data-place=\"{}\"", entry["alias"], entry["place"]);
    let download = "href=\"/v1/drops/drp_live/draw\" download";
    assert_contains(&page, &[&text_at(&draw, "root"), &round, "confirmed email address: 2.", download, &own]);
    assert_contains(&page, &["Verify the draw", &text_at(&entry, "statement"), "import hashlib"]);
    let (plain, _) =
        page.text.split_once("<h1 ").and_then(|(_, main)| main.split_once("<details")).expect("it has details");
    assert!(!plain.contains(&text_at(&draw, "root")) && !plain.contains(&round), "{plain}");
    assert!(
        page.header(header::CONTENT_SECURITY_POLICY)
            .contains("script-src 'self'; frame-src 'self'; connect-src 'self';")
    );
    let verifier = page.text.split_once("data-verifier=\"").and_then(|(_, after)| after.split_once('"'));
    let file = ada.get(verifier.expect("the page names the program").0).await;
    assert_eq!((file.status, file.header(header::CONTENT_TYPE)), (StatusCode::OK, "text/javascript; charset=utf-8"));

    let terms = json!({"mode": "draw", "draw_at": "2026-11-28T17:00:00Z", "ends_at": null});
    add_drop(&shop, "failed", "Sundial", terms).await;
    shop.close_draw("drp_failed").await;
    shop.advance(86_400_000);
    let reason = "The random number did not arrive within a day.";
    assert_contains(&ada.get("/drops/drp_failed/draw").await, &[reason]);
    assert_contains(&Browser::signed_in(&shop, "mira").await.get("/studio/drops/drp_failed").await, &[reason]);
    assert_eq!(ada.get("/drops/drp_soon/draw").await.status, StatusCode::NOT_FOUND);
}

#[tokio::test]
async fn a_buyer_who_came_too_late_reads_why() {
    let shop = shop_with_terms(json!({"stock": 1})).await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    shop.reserve("ben", "ord_1", "drp_live", 1).await;
    let last_entry = shop.backend().applied();
    shop.advance(400);
    let refused = ada.submit_form(PAGE, "/drops/drp_live/buy", &[("key", "key_of_the_purchase")]).await;
    let refused_entry = shop.backend().applied();
    assert_eq!(refused.status, StatusCode::CONFLICT);
    let form = refused.form("/drops/drp_live/why");
    let fields: Vec<_> = form.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
    let asked = ada.post("/drops/drp_live/why", &fields).await;
    let statement = asked.location().strip_prefix("/drops/drp_live/line?statement=").expect("it leads to the reason");

    shop.call("fan", "PUT /v1/drops/drp_live/waitlist", json!({})).await;
    shop.call("ben", "POST /v1/orders/ord_1/cancel", Value::Null).await;
    shop.advance(1);
    let why = Browser::new(&shop).get(asked.location()).await;
    let text = "The last one was reserved 0.4 s before your request arrived. 1 became available again and went to \
                the waitlist.";
    let (plain, details) = why.text.split_once(text).and_then(|(_, rest)| rest.split_once("<details")).expect(text);
    let entries = format!(
        "Your request was decided at log entry {refused_entry}. The last reservation is log entry {last_entry}."
    );
    assert!(details.contains(&entries) && details.contains(statement) && !plain.contains("log entry"), "{}", why.text);
}

#[tokio::test]
async fn who_asks_for_more_than_are_left_reads_that_there_are_some() {
    let shop = sample_shop().await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    // Three are left. Who asks for as many was too late all the same, as others wait for them.
    for (quantity, is_gone) in [("4", false), ("3", true)] {
        if is_gone {
            shop.inject(Fault::Refuse(409, "sold_out").on("POST /v1/orders"));
        }
        let refused = ada.submit_form("/drops/drp_low", "/drops/drp_low/buy", &[("quantity", quantity)]).await;
        for (text, is_said) in [
            ("There are not enough units left.", !is_gone),
            ("None are left right now.", is_gone),
            ("/drops/drp_low/why", is_gone),
        ] {
            assert_eq!(refused.text.contains(text), is_said, "{text} for {quantity} in\n{}", refused.text);
        }
    }
}

#[tokio::test]
async fn everybody_sees_the_sales_record() {
    let shop = sample_shop().await;
    add_drop(&shop, "done", "Sundial", json!({"stock": 104, "per_customer_limit": 0})).await;
    for drop in ["drp_live", "drp_done"] {
        shop.change_stock("mira", drop, "default", -4).await;
    }
    shop.buy("fan", "ord_done", "drp_done", 100).await;
    change_status(&shop, "drp_done", "end").await;
    // As for a drop from before ledgers were kept.
    shop.inject(Fault::Refuse(404, "not_found").on("GET /v1/drops/drp_off/ledger"));
    let mut browser = Browser::new(&shop);
    assert_contains(&browser.get(PAGE).await, &["4 more set aside by <bdi>Mira</bdi>"]);
    assert_contains(&browser.get("/drops/drp_done").await, &["href=\"/drops/drp_done/ledger\">Sales record"]);
    let over = browser.get("/drops/drp_done/ledger").await;
    assert_contains(&over, &["100 for sale · 4 set aside · 100 sold", "href=\"/v1/drops/drp_done/ledger\" download"]);
    for (id, text) in [("drp_live", "published when the drop ends"), ("drp_off", "before the shop kept sales records")]
    {
        let page = browser.get(&format!("/drops/{id}/ledger")).await;
        assert!(page.text.contains(text) && !page.text.contains("Download sales record"), "{id}: {}", page.text);
    }
}

#[tokio::test]
async fn a_code_opens_early_access() {
    let shop = sample_shop().await;
    let terms = json!({"stock": 1, "access_code": "LANTERN", "followers_since": "2026-11-01T00:00:00Z"});
    add_drop_of(&shop, "early", "prd_soon", terms).await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    let who = "is open for people with a code, or who have followed <bdi>Mira</bdi> since <time";
    assert_contains(&ada.get("/drops/drp_soon").await, &["<a href=\"/drops/drp_early\">Early access</a>", who]);

    // Whatever becomes of early access, the product leads to the sale for all.
    shop.call("ben", "PUT /v1/drops/drp_early/access", json!({"code": "LANTERN"})).await;
    for (status, caller, request, body) in [
        ("sold_out", "ben", "POST /v1/orders", json!({"drop_id": "drp_early", "quantity": 1})),
        ("live", "mira", "POST /v1/drops/drp_early/items", json!({"changes": [{"sku": "default", "stock": 10}]})),
        ("paused", "mira", "POST /v1/drops/drp_early/pause", Value::Null),
    ] {
        shop.call(caller, request, body).await;
        assert_eq!(shop.get("", "/v1/drops/drp_early").await["status"], status);
        assert_eq!(ada.get("/products/prd_soon").await.location(), "/drops/drp_soon", "{status}");
    }
    change_status(&shop, "drp_early", "resume").await;

    let page = "/drops/drp_early";
    let refused = ada.submit_form(page, "/drops/drp_early/buy", &[]).await;
    assert!(refused.status == StatusCode::CONFLICT && refused.text.contains("name=\"code\""), "{}", refused.text);
    let unlock = "/drops/drp_early/unlock";
    shop.inject(Fault::Refuse(429, "too_many_requests").on("PUT /v1/drops/drp_early/access").times(1));
    for (code, why) in [("AGAIN", "Too many attempts."), ("ANCHOR", "This is not the code of this drop.")] {
        let wrong = ada.submit_form(page, unlock, &[("code", code)]).await;
        assert_eq!(wrong.status, StatusCode::UNPROCESSABLE_ENTITY);
        assert_contains(&wrong, &[why, "name=\"code\""]);
    }
    assert_eq!(ada.submit_form(page, unlock, &[("code", "LANTERN")]).await.location(), format!("{page}?sku=default"));
}

#[tokio::test]
async fn people_wait_for_a_size_that_is_sold_out_while_others_are_left() {
    let shop = sample_shop().await;
    let items = json!([{"sku": "S", "stock": 1}, {"sku": "M", "stock": 4}]);
    add_drop(&shop, "sizes", "Tide Shirt", json!({"stock": null, "items": items})).await;
    shop.call("ben", "POST /v1/orders", json!({"drop_id": "drp_sizes", "sku": "S", "quantity": 1})).await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    let page = "/drops/drp_sizes";
    let text = ada.get(page).await.text;
    assert!(text.contains(r#"data-item="0" data-state="held""#), "{text}");
    assert!(text.contains(r#"data-item="1" data-state="free""#), "{text}");
    assert_eq!(ada.submit_form(page, "/drops/drp_sizes/cart", &[("choose", "S")]).await.location(), page);
    assert_eq!(shop.count_requests("PUT /v1/drops/drp_sizes/waitlist"), 1);
    // One is offered to Ada, and one is for sale.
    shop.change_stock("mira", "drp_sizes", "S", 2).await;
    shop.advance(1);
    let restocked = Browser::signed_in(&shop, "fan").await.get(page).await;
    assert!(restocked.text.contains(r#"data-item="0" data-state="free""#), "{}", restocked.text);
    assert!(!ada.get("/drops/drp_live").await.text.contains("class=\"sizes"), "it has no sizes");
}
