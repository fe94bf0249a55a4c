//! Draws, early access, and what anybody can check.

use http::{StatusCode, header};
use livedrop_pages::Settings;
use livedrop_proto::rest::draws::DrawStatus;
use livedrop_proto::rest::drops::{Drop, DropAccess, DropStatus, Item};
use livedrop_proto::rest::orders::OrderStatus;

use super::browser::{Browser, PageResponse, settings};
use super::fake_api::{FakeApi, draw, drop, entry, order};

const PAGE: &str = "/drops/drp_live";

/// A shop whose first drop has a draw.
fn shop_with_draw(status: DrawStatus) -> FakeApi {
    let api = FakeApi::new();
    api.drops.lock().unwrap()[0].draw = Some(draw(status));
    api
}

#[track_caller]
fn assert_contains(page: &PageResponse, texts: &[&str]) {
    for text in texts {
        assert!(page.text.contains(text), "{text} in\n{}", page.text);
    }
}

#[tokio::test]
async fn a_draw_is_entered_and_left_without_scripts() {
    let api = shop_with_draw(DrawStatus::Open);
    let stranger = Browser::new(&api).get(PAGE).await;
    assert_contains(&stranger, &["class=\"state entering\"", "Enter by <time", "<strong>212</strong> entries for 100"]);
    assert!(!stranger.text.to_lowercase().contains("first come"), "{}", stranger.text);

    let mut ada = Browser::signed_in(&api, "ada").await;
    assert_eq!(ada.submit_form(PAGE, "/drops/drp_live/enter", &[]).await.location(), PAGE);
    assert_eq!(api.count_requests(r#"PUT /v1/drops/drp_live/entry {"quantity":1}"#), 1);
    // The page may still be open when the draw has taken place.
    assert_contains(&ada.get(PAGE).await, &["You have entered the draw.", "See your place"]);
    assert_eq!(ada.submit_form(PAGE, "/drops/drp_live/quit", &[]).await.location(), PAGE);
    assert_eq!(api.count_requests("DELETE /v1/drops/drp_live/entry"), 1);
    // People come back to this address when they have signed in again.
    assert_eq!(ada.get("/drops/drp_live/enter").await.location(), PAGE);
}

#[tokio::test]
async fn people_see_as_which_number_they_were_drawn() {
    let api = shop_with_draw(DrawStatus::Drawn);
    api.drops.lock().unwrap()[0].status = DropStatus::SoldOut;
    let mut ada = Browser::signed_in(&api, "ada").await;
    *api.entry.lock().unwrap() = Some(entry(Some(17)));
    *api.order.lock().unwrap() = Some(order(OrderStatus::Reserved));
    let won = ada.get(PAGE).await;
    assert_contains(&won, &["You are 17th: yours for another", "Go to checkout", "Drawn <time", "Check the draw"]);

    *api.entry.lock().unwrap() = Some(entry(Some(61)));
    *api.order.lock().unwrap() = None;
    *api.waits.lock().unwrap() = true;
    let waits =
        ["You are 61st of 212.", "You move up when others do not pay, and are number 4 on the waiting list now."];
    assert_contains(&ada.get(PAGE).await, &waits);
}

#[tokio::test]
async fn the_page_of_a_draw_says_how_to_check_it() {
    let api = shop_with_draw(DrawStatus::Drawn);
    *api.entry.lock().unwrap() = Some(entry(Some(17)));
    let usual = Browser::new(&api).get("/").await.header(header::CONTENT_SECURITY_POLICY).to_owned();
    let mut ada = Browser::signed_in(&api, "ada").await;
    let page = ada.get("/drops/drp_live/draw").await;
    let root = "5e1f".repeat(16);
    let own = "data-alias=\"als_6EME3RMCTB4G26KMASZY20PS1M\" data-place=\"17\"";
    let parts =
        [root.as_str(), "round 37,154,412", "180 have confirmed", "href=\"/v1/drops/drp_live/draw\" download", own];
    assert_contains(&page, &parts);
    assert_contains(&page, &["Check it here", "entry.signed.token", "import hashlib"]);
    assert_eq!(page.header(header::CONTENT_SECURITY_POLICY), usual);
    let verifier = page.text.split_once("data-verifier=\"").and_then(|(_, after)| after.split_once('"'));
    let file = ada.get(verifier.expect("the page names the program").0).await;
    assert_eq!((file.status, file.header(header::CONTENT_TYPE)), (StatusCode::OK, "text/javascript; charset=utf-8"));

    api.drops.lock().unwrap()[0].draw = Some(draw(DrawStatus::Open));
    assert!(!ada.get("/drops/drp_live/draw").await.text.contains("Check it here"), "there is nothing to check yet");
    api.drops.lock().unwrap()[0].draw = Some(draw(DrawStatus::Failed));
    assert_contains(&ada.get("/drops/drp_live/draw").await, &["The number did not come within a day."]);
    assert_eq!(ada.get("/drops/drp_soon/draw").await.status, StatusCode::NOT_FOUND);
}

#[tokio::test]
async fn a_buyer_who_came_too_late_reads_why() {
    let api = FakeApi::new();
    *api.refusal.lock().unwrap() = Some("sold_out");
    let mut ada = Browser::signed_in(&api, "ada").await;
    let refused = ada.submit_form(PAGE, "/drops/drp_live/buy", &[("key", "key_of_the_purchase")]).await;
    assert_eq!(refused.status, StatusCode::CONFLICT);
    let form = refused.form("/drops/drp_live/why");
    assert!(form.contains(&("key".to_owned(), "key_of_the_purchase".to_owned())), "{form:?}");
    let fields: Vec<_> = form.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
    let asked = ada.post("/drops/drp_live/why", &fields).await;
    let purchase = r#"{"drop_id":"drp_live","quantity":1}"#;
    for path in ["orders", "statements"] {
        assert_eq!(api.count_requests(&format!("POST /v1/{path} {purchase}")), 1, "{path}");
    }
    assert_eq!(asked.location(), "/drops/drp_live/line?statement=sold.out.token");
    let why = Browser::new(&api).get(asked.location()).await;
    let text = "You asked in entry 48,213. The last one had gone in 48,190, 0.4 s before. 2 came back and went to the \
                waiting list.";
    assert_contains(&why, &[text, "sold.out.token"]);
}

#[tokio::test]
async fn who_asks_for_more_than_are_left_reads_that_there_are_some() {
    let api = FakeApi::new();
    *api.refusal.lock().unwrap() = Some("sold_out");
    let mut ada = Browser::signed_in(&api, "ada").await;
    // Three are left. Who asks for as many was too late all the same, as others wait for them.
    for (quantity, is_gone) in [("4", false), ("3", true)] {
        let refused = ada.submit_form("/drops/drp_low", "/drops/drp_low/buy", &[("quantity", quantity)]).await;
        for (text, is_said) in
            [("As the test has it.", !is_gone), ("Join the waiting list: ", is_gone), ("/drops/drp_low/why", is_gone)]
        {
            assert_eq!(refused.text.contains(text), is_said, "{text} for {quantity} in\n{}", refused.text);
        }
    }
}

#[tokio::test]
async fn everybody_sees_where_each_one_went() {
    let api = FakeApi::new();
    for drop in api.drops.lock().unwrap().iter_mut() {
        drop.set_aside = Some(4);
    }
    let mut browser = Browser::new(&api);
    assert_contains(&browser.get(PAGE).await, &["4 more set aside by <bdi>Mira</bdi>"]);
    assert_contains(&browser.get("/drops/drp_over").await, &["href=\"/drops/drp_over/ledger\">Where each one went"]);
    let over = browser.get("/drops/drp_over/ledger").await;
    assert_contains(&over, &["100 for sale, 4 set aside, 100 sold", "href=\"/v1/drops/drp_over/ledger\" download"]);
    for (id, text) in
        [("drp_live", "When the drop is over, the shop publishes"), ("drp_off", "This drop is from before")]
    {
        let page = browser.get(&format!("/drops/{id}/ledger")).await;
        assert!(page.text.contains(text) && !page.text.contains("Get the list"), "{id}: {}", page.text);
    }
}

#[tokio::test]
async fn a_code_opens_early_access() {
    let api = FakeApi::new();
    let early = Drop {
        access: Some(DropAccess { code: true, followers_since: Some("2026-11-01T00:00:00.000Z".into()) }),
        ..drop("soon", "Tide Clock", DropStatus::Live, 10)
    };
    api.drops.lock().unwrap().push(Drop { id: "drp_early".into(), ..early });
    let mut ada = Browser::signed_in(&api, "ada").await;
    let who = "is open for people with a code, or who have followed <bdi>Mira</bdi> since <time";
    assert_contains(&ada.get("/drops/drp_soon").await, &["<a href=\"/drops/drp_early\">Early access</a>", who]);

    // Whatever becomes of early access, the product leads to the sale for all.
    for status in [DropStatus::SoldOut, DropStatus::Paused, DropStatus::Live] {
        api.drops.lock().unwrap().last_mut().unwrap().status = status;
        assert_eq!(ada.get("/products/prd_soon").await.location(), "/drops/drp_soon", "{status:?}");
    }

    *api.refusal.lock().unwrap() = Some("access_needed");
    let page = "/drops/drp_early";
    let refused = ada.submit_form(page, "/drops/drp_early/buy", &[]).await;
    assert!(refused.status == StatusCode::CONFLICT && refused.text.contains("name=\"code\""), "{}", refused.text);
    let unlock = "/drops/drp_early/unlock";
    for (code, why) in [("ANCHOR", "This is not the code of this drop."), ("AGAIN", "Too many attempts.")] {
        let wrong = ada.submit_form(page, unlock, &[("code", code)]).await;
        assert_eq!(wrong.status, StatusCode::UNPROCESSABLE_ENTITY);
        assert_contains(&wrong, &[why, "name=\"code\""]);
    }
    assert_eq!(ada.submit_form(page, unlock, &[("code", "LANTERN")]).await.location(), page);
}

#[tokio::test]
async fn people_wait_for_a_size_that_is_sold_out_while_others_are_left() {
    let api = FakeApi::new();
    let size = |sku: &str, available| Item { sku: sku.into(), stock: 9, available, held: 0, sold: 9 - available };
    let sizes = Drop { items: vec![size("S", 0), size("M", 4)], ..drop("sizes", "Tide Shirt", DropStatus::Live, 4) };
    api.drops.lock().unwrap().push(sizes);
    let mut ada = Browser::signed_in(&api, "ada").await;
    let page = "/drops/drp_sizes";
    let text = ada.get(page).await.text;
    let (_, gone) = text.split_once("id=\"gone-drp_sizes\"").unwrap();
    let gone = gone.split_once("</form>").unwrap().0;
    assert!(gone.contains("value=\"S\" required>") && !gone.contains("value=\"M\""), "{gone}");
    // This form is shown when nothing is left any more.
    let (_, all) = text.split_once("id=\"wait-drp_sizes\"").unwrap();
    let all = all.split_once("</form>").unwrap().0;
    assert!(all.contains("value=\"M\" required>") && !all.contains("<small>"), "{all}");
    api.drops.lock().unwrap().last_mut().unwrap().items[0].available = 1;
    assert!(ada.get(page).await.text.contains("id=\"gone-drp_sizes\" class=\"sizes\" hidden"), "one was given back");
    ada.submit_form(page, "/drops/drp_sizes/wait", &[("sku", "S")]).await;
    assert_eq!(api.count_requests("PUT /v1/drops/drp_sizes/waitlist"), 1);
    assert!(!ada.get("/drops/drp_live").await.text.contains("id=\"gone-"), "it has no sizes");
}

#[tokio::test]
async fn the_form_says_when_a_draw_takes_place() {
    for (draw_delay_s, text) in [(600, "10 minutes afterwards"), (10, "10 seconds afterwards")] {
        let settings = Settings { draw_delay_s, ..settings() };
        let mut mira = Browser::with_settings(&FakeApi::new(), settings).sign_in("mira").await;
        let page = mira.get("/studio/drops/new?step=3&product=prd_live&stock=40").await;
        assert_contains(&page, &[text]);
    }
}

#[tokio::test]
async fn early_access_and_a_draw_are_scheduled_together() {
    let api = FakeApi::new();
    let mut mira = Browser::signed_in(&api, "mira").await;
    let numbers = "stock=40&early=10&code=LANTERN&since=2026-11-01";
    let second = mira.get(&format!("/studio/drops/new?step=2&product=prd_live&{numbers}")).await;
    assert_contains(&second, &["name=\"early\" value=\"10\"", "10 for early access"]);
    let third = format!("/studio/drops/new?step=3&product=prd_live&{numbers}");
    let draws = ("draws", "2026-11-27T18:00");
    let times =
        [("start", "later"), ("starts", "2026-11-24T18:00"), ("mode", "draw"), draws, ("zone", "Europe/Berlin")];
    // The draw comes ten minutes after closing. The drop for early access must not be left alone.
    let too_early = [&times[..], &[("ends", "2026-11-27T18:05")]].concat();
    let refused = mira.submit_form(&third, "/studio/drops/new", &too_early).await;
    assert_eq!(refused.status, StatusCode::UNPROCESSABLE_ENTITY);
    assert_contains(&refused, &["The end must be after the draw.", "name=\"draws\" value=\"2026-11-27T18:00\""]);
    assert_eq!(api.count_requests("POST /v1/drops/drp_new7/cancel"), 1);

    let created = mira.submit_form(&third, "/studio/drops/new", &times).await;
    assert_eq!(created.location(), "/studio/drops/drp_new9");
    let requests = api.requests.lock().unwrap();
    let sent: Vec<&String> = requests.iter().filter(|request| request.starts_with("POST /v1/drops {")).collect();
    let [.., early, main] = &sent[..] else { panic!("two drops are created: {sent:?}") };
    for part in [
        r#""ends_at":"2026-11-27T17:00:00Z[Europe/Berlin]","items":[{"sku":"default","stock":10}]"#,
        r#""access_code":"LANTERN","followers_since":"2026-11-01T22:59:59Z""#,
    ] {
        assert!(early.contains(part) && !early.contains("starts_at"), "{part} in {early}");
    }
    for part in [
        r#""starts_at":"2026-11-24T17:00:00Z[Europe/Berlin]","items":[{"sku":"default","stock":30}]"#,
        r#""mode":"draw","draw_at":"2026-11-27T17:00:00Z[Europe/Berlin]"}"#,
    ] {
        assert!(main.contains(part), "{part} in {main}");
    }
}
