//! The waiting room on a drop's page: joining, picks, and the result on the page and in its stream.

use http::header;
use livedrop_in_process_shop::{Fault, Shop, euros};
use serde_json::{Value, json};

use super::browser::{Browser, Updates};
use super::guests::{go_on, press, stranger};
use super::sample_shop::{add_drop_of, add_product, change_status, sample_shop};

const PAGE: &str = "/drops/drp_room";
const ENTER: &str = "/drops/drp_room/enter";
const CART: &str = "/drops/drp_room/cart";
const ENTRY: &str = "/v1/drops/drp_room/entry";
const OPENING: &str = "2026-11-23T13:40:00Z";
const WAITING: &str = "You're on the waitlist";
const PIECES: [&str; 11] = ["a", "b", "c", "d", "e", "f", "g", "h", "i", "j", "k"];
const TO_CHECKOUT: &str = "event: result\ndata: /orders/ord_";

/// A shop with `drp_room`, whose room is open. It sells one unit, unless `terms` say otherwise.
async fn shop_with_room(terms: Value) -> Shop {
    let shop = sample_shop().await;
    add_product(&shop, "room", "Heron Tee").await;
    let mut all = json!({"stock": 1, "waiting_room": true, "starts_at": OPENING, "ends_at": "2026-11-23T18:00:00Z"});
    all.as_object_mut().unwrap().extend(terms.as_object().unwrap().clone());
    add_drop_of(&shop, "room", "prd_room", all).await;
    shop
}

fn sizes() -> Value {
    json!({"stock": null, "items": [{"sku": "S", "stock": 1}, {"sku": "M", "stock": 1}]})
}

/// Eleven one-off pieces, `a` to `k`, with a cart.
async fn shop_with_grid() -> Shop {
    let shop = sample_shop().await;
    let mut items = Vec::new();
    for sku in PIECES {
        add_product(&shop, &format!("piece{sku}"), &format!("Piece {sku}")).await;
        items.push(json!({"sku": sku, "stock": 1, "product_id": format!("prd_piece{sku}")}));
    }
    let terms = json!({
        "title": "Kiln", "cart": true, "stock": null, "items": items, "per_customer_limit": 0, "low_stock_threshold": 0,
        "waiting_room": true, "starts_at": OPENING, "share_per_source": false,
    });
    add_drop_of(&shop, "room", "prd_piecea", terms).await;
    shop
}

async fn entrant(shop: &Shop, name: &str) -> Browser {
    shop.call(name, &format!("PUT {ENTRY}"), json!({})).await;
    Browser::signed_in(shop, name).await
}

/// Opens the page and its stream.
async fn watch(browser: &mut Browser) -> Updates {
    let page = browser.get(PAGE).await.text;
    let (_, address) = page.split_once("hx-sse:connect=\"").expect("the page is live");
    browser.connect(&address.split('"').next().unwrap().replace("&#38;", "&").replace("&amp;", "&")).await
}

/// An entrant's place after the opening. The session is new, since much time may have passed.
async fn place(shop: &Shop, name: &str) -> u64 {
    shop.sign_in(name).await;
    shop.get(name, ENTRY).await["place"].as_u64().expect("the drop has opened")
}

/// The heart of a pick.
pub fn heart(rank: usize, name: &str) -> String {
    format!("data-rank=\"{rank}\" aria-label=\"Remove: {name}\"")
}

#[track_caller]
pub fn assert_has(text: &str, parts: &[&str]) {
    for part in parts {
        assert!(text.contains(part), "{part} in\n{text}");
    }
}

#[tokio::test]
async fn the_page_says_when_the_room_opens_and_its_stream_opens_it() {
    let shop = shop_with_room(json!({"starts_at": "2026-11-23T13:48:02Z"})).await;
    let mut kim = stranger(&shop);
    let page = kim.get(PAGE).await;
    assert_has(&page.text, &["class=\"state upcoming\"", "The waiting room opens <time", "13:18:02", "no advantage"]);
    assert_has(&page.text, &["Confirm your email address now", "http-equiv=\"refresh\" content=\"3\""]);
    assert!(!page.text.contains("First come"), "{}", page.text);

    let mut updates = watch(&mut kim).await;
    updates.read_until("The waiting room opens").await;
    shop.advance(2_000);
    assert_has(&updates.read_until("class=\"state upcoming entering\"").await, &["The waiting room is open."]);
    assert_eq!(kim.get("/drops/drp_room/express").await.location(), PAGE);
}

#[tokio::test]
async fn a_stranger_joins_with_a_code_and_the_public_page_stays_shared() {
    let shop = shop_with_room(sizes()).await;
    let mut kim = stranger(&shop);
    let page = kim.get(PAGE).await;
    assert_has(&page.text, &["class=\"state upcoming entering\"", "Choose: Heron Tee · M"]);
    assert!(page.header(header::CACHE_CONTROL).starts_with("public") && !page.text.contains("id=\"room\""));

    let asked = press(&mut kim, ENTER, &[("sku", "M"), ("email", "kim@demo.example")]).await;
    assert_has(&asked.text, &["enter the 6-digit code"]);
    shop.send_mails().await;
    let joined = go_on(&mut kim, &asked, ENTER, &[("sku", "M"), ("email_code", &shop.mailed_code("kim"))]).await;
    assert_eq!(joined.location(), PAGE);
    let page = kim.get(PAGE).await.text;
    assert_has(&page, &["You're in the waiting room.", "Your pick: <bdi>M</bdi>", &heart(1, "M")]);
    assert!(!page.contains("Join the waitlist"), "{page}");
    assert_has(&stranger(&shop).get(PAGE).await.text, &["1 waiting."]);
}

#[tokio::test]
async fn an_entrant_hears_of_a_higher_price_and_a_later_start_and_can_change_or_leave() {
    let shop = shop_with_room(sizes()).await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    let mut second_device = watch(&mut ada).await;
    assert_eq!(press(&mut ada, ENTER, &[("sku", "S")]).await.location(), PAGE);
    second_device.read_until("Your pick: <bdi>S</bdi>").await;

    shop.call("mira", "PATCH /v1/drops/drp_room", json!({"price": euros(5_500)})).await;
    second_device.read_until("has risen from €49 to €55.").await;
    shop.call("mira", "PATCH /v1/drops/drp_room", json!({"starts_at": "2026-11-23T16:00:00Z"})).await;
    assert_has(&ada.get(PAGE).await.text, &["The waiting room opens", "You're in the waiting room.", &heart(1, "S")]);
    assert_eq!(press(&mut ada, ENTER, &[("sku", "M")]).await.location(), PAGE);
    assert_eq!(shop.get("ada", ENTRY).await["choices"], json!(["S", "M"]));
    assert_has(&ada.get(PAGE).await.text, &["Make first pick: M"]);
    press(&mut ada, CART, &[("unchoose", "S")]).await;
    assert_eq!(shop.get("ada", ENTRY).await["choices"], json!(["M"]));
    let refused = press(&mut Browser::signed_in(&shop, "ben").await, ENTER, &[("sku", "M")]).await;
    assert_has(&refused.text, &["open yet."]);

    assert_eq!(ada.submit_form(PAGE, "/drops/drp_room/quit", &[]).await.location(), PAGE);
    assert!(!ada.get(PAGE).await.text.contains("You're in the waiting room."));
}

#[tokio::test]
async fn open_streams_get_the_result_without_a_request_and_so_do_later_ones() {
    let shop = shop_with_room(json!({})).await;
    let mut visitors = Vec::new();
    for name in ["ada", "ben"] {
        let mut browser = entrant(&shop, name).await;
        let mut updates = watch(&mut browser).await;
        assert!(!updates.read_until("You're in the waiting room.").await.contains("event: result"));
        visitors.push((name, browser, updates));
    }
    let count_requests = || shop.count_requests("GET /v1/me") + shop.count_requests("POST ");
    let requests = count_requests();
    shop.advance_to(OPENING);
    let mut results = Vec::new();
    for (_, _, updates) in &mut visitors {
        results.push(updates.read_until("event: result").await);
    }
    assert_eq!(count_requests(), requests);
    if place(&shop, "ada").await == 2 {
        visitors.reverse();
        results.reverse();
    }
    assert_has(&results[0], &[TO_CHECKOUT, "It's your turn.", "It's yours.", "<b>€49</b>", "Go to checkout"]);
    assert_has(&results[1], &["Not this time.", "<bdi>Heron Tee</bdi> went to someone else."]);
    assert_has(&results[1], &["event: result\ndata:\n", WAITING, "goes to the next in line"]);

    let [(_, winner, won), (_, loser, lost)] = &mut visitors[..] else { unreachable!() };
    let page = winner.get(PAGE).await.text;
    assert_eq!(page.matches("Go to checkout").count(), 1, "{page}");
    watch(winner).await.read_until(TO_CHECKOUT).await;
    let page = loser.get(PAGE).await.text;
    assert_has(&page, &[WAITING, "href=\"/drops/drp_room/draw\">Check the order"]);
    assert!(!page.contains("http-equiv=\"refresh\""), "{page}");
    watch(loser).await.read_until(WAITING).await;
    assert_eq!(press(loser, ENTER, &[]).await.location(), PAGE, "a late press keeps the place");

    // The offer moves on, which changes no count.
    let hold_seconds = shop.get("", "/v1/drops/drp_room").await["hold_seconds"].as_u64().unwrap();
    shop.advance(hold_seconds * 1_000 + 1);
    lost.read_until(TO_CHECKOUT).await;
    won.read_until("that reservation has ended").await;
}

#[tokio::test]
async fn an_entrant_who_leaves_and_joins_again_is_an_ordinary_waiter() {
    let shop = shop_with_room(json!({})).await;
    for name in ["ada", "ben"] {
        entrant(&shop, name).await;
    }
    shop.advance_to(OPENING);
    let loser = if place(&shop, "ada").await == 2 { "ada" } else { "ben" };
    shop.sign_in(loser).await;
    shop.call(loser, "DELETE /v1/drops/drp_room/waitlist", Value::Null).await;
    shop.call(loser, "PUT /v1/drops/drp_room/waitlist", json!({})).await;
    let page = Browser::signed_in(&shop, loser).await.get(PAGE).await.text;
    assert!(page.contains("1st in line") && !page.contains("your network"), "{page}");
}

#[tokio::test]
async fn nobody_loses_while_offers_are_still_made() {
    const ENTRANTS: u64 = 30;
    let shop = shop_with_room(json!({"stock": ENTRANTS - 1, "share_per_source": false})).await;
    let names: Vec<String> = (0..ENTRANTS).map(|number| format!("buyer{number}x")).collect();
    for name in &names {
        shop.add_account(name, "buyer").await;
        shop.call(name, &format!("PUT {ENTRY}"), json!({})).await;
    }
    shop.advance_to("2026-11-23T13:39:59Z");
    shop.backend().advance_with_budget(1_000, 10);
    let mut last = Vec::new();
    for name in &names {
        let place = place(&shop, name).await;
        if place >= ENTRANTS - 1 {
            last.push((place, Browser::signed_in(&shop, name).await));
        }
    }
    last.sort_by_key(|(place, _)| *place);
    let mut streams = Vec::new();
    for (_, browser) in &mut last {
        let page = browser.get(PAGE).await.text;
        assert_has(&page, &["Your result follows", "http-equiv=\"refresh\" content=\"5; url=/drops/drp_room\""]);
        let mut updates = watch(browser).await;
        let first = updates.read_until("Your result follows").await;
        assert!(!page.contains(WAITING) && !first.contains("event: result"), "{first}");
        streams.push(updates);
    }
    shop.advance(1);
    assert!(!streams[0].read_until(TO_CHECKOUT).await.contains(WAITING));
    streams[1].read_until(WAITING).await;
}

#[tokio::test]
async fn entrants_are_told_of_a_takedown_and_a_cancellation() {
    let shop = shop_with_room(json!({})).await;
    let mut ada = entrant(&shop, "ada").await;
    let mut updates = watch(&mut ada).await;
    updates.read_until("You're in the waiting room.").await;
    shop.call("ops", "PUT /v1/admin/takedowns/prd_room", json!({"ground": "illegal", "reason": "A copy."})).await;
    updates.read_until("This drop has been taken down.").await;

    let shop = shop_with_room(json!({})).await;
    let mut ada = entrant(&shop, "ada").await;
    let mut updates = watch(&mut ada).await;
    change_status(&shop, "drp_room", "cancel").await;
    updates.read_until("The drop was cancelled.").await;
    let page = ada.get(PAGE).await.text;
    assert!(page.contains("The drop was cancelled.") && !page.contains("Check the order"), "{page}");
}

#[tokio::test]
async fn a_waiter_keeps_their_place_in_a_pause_and_is_told_of_the_end() {
    let shop = shop_with_room(json!({})).await;
    entrant(&shop, "ada").await;
    entrant(&shop, "ben").await;
    shop.advance_to(OPENING);
    shop.sign_in("mira").await;
    let mut loser = Browser::signed_in(&shop, if place(&shop, "ada").await == 2 { "ada" } else { "ben" }).await;
    let mut updates = watch(&mut loser).await;
    for (change, result) in [("pause", "You keep your place"), ("resume", WAITING), ("end", "The drop has ended. You")]
    {
        change_status(&shop, "drp_room", change).await;
        updates.read_until(result).await;
        assert_has(&loser.get(PAGE).await.text, &[result]);
    }
}

#[tokio::test]
async fn each_press_on_the_grid_changes_one_pick() {
    let shop = shop_with_grid().await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    assert_has(&ada.get(PAGE).await.text, &["Pick up to 10 items", "aria-label=\"Choose: Piece f\""]);
    assert_eq!(ada.get(PAGE).await.text.matches("Pick up to").count(), 1);
    let choices = || async { shop.get("ada", ENTRY).await["choices"].take() };
    for sku in ["c", "a", "c", "e", "b"] {
        assert_eq!(press(&mut ada, CART, &[("choose", sku)]).await.location(), PAGE);
    }
    // The view of an item adds too.
    assert_has(&ada.get("/drops/drp_room?sku=d").await.text, &["Add to my picks"]);
    assert_eq!(press(&mut ada, ENTER, &[("sku", "d")]).await.location(), PAGE);
    assert_eq!(choices().await, json!(["c", "a", "e", "b", "d"]));
    assert_eq!(shop.get("ada", ENTRY).await["up_to"], 1, "further picks are backups");

    press(&mut ada, CART, &[("up_to", "2")]).await;
    press(&mut ada, CART, &[("prefer", "e")]).await;
    assert_eq!(shop.get("ada", ENTRY).await["up_to"], 2);
    for sku in ["a", "b", "d"] {
        press(&mut ada, CART, &[("unchoose", sku)]).await;
    }
    assert_eq!(choices().await, json!(["e", "c"]));
    assert_has(&ada.get(PAGE).await.text, &[&heart(1, "Piece e"), "Pick 2", "Make first pick: Piece c"]);
    for sku in ["e", "c"] {
        press(&mut ada, CART, &[("unchoose", sku)]).await;
    }
    assert_eq!(shop.get("ada", ENTRY).await["standing"], "left");
}

#[tokio::test]
async fn signing_in_or_removing_the_last_pick_says_that_the_visitor_is_not_in_the_room() {
    let shop = shop_with_grid().await;
    let mut kim = stranger(&shop);
    let asked = press(&mut kim, CART, &[("email", "kim@demo.example")]).await;
    shop.send_mails().await;
    let signed_in = go_on(&mut kim, &asked, CART, &[("email_code", &shop.mailed_code("kim"))]).await;
    assert_has(&signed_in.text, &["not in the waiting room yet. Choose an item"]);

    press(&mut kim, CART, &[("choose", "a")]).await;
    assert_eq!(press(&mut kim, CART, &[]).await.location(), PAGE, "an entrant is not told to join");
    assert_has(&press(&mut kim, CART, &[("unchoose", "a")]).await.text, &["left the waiting room."]);
}

#[tokio::test]
async fn a_latecomer_is_told_that_the_room_has_closed() {
    let shop = shop_with_room(json!({})).await;
    entrant(&shop, "ben").await;
    shop.advance_to(OPENING);
    let mut ada = Browser::signed_in(&shop, "ada").await;
    press(&mut ada, ENTER, &[]).await;
    assert_has(&ada.get(PAGE).await.text, &["Those who were in it come first."]);
}

#[tokio::test]
async fn the_mail_about_an_entrants_second_offer_names_the_room() {
    let shop = shop_with_grid().await;
    for name in ["ada", "ben"] {
        shop.call(name, &format!("PUT {ENTRY}"), json!({"picks": [{"sku": "a"}, {"sku": "b"}]})).await;
    }
    shop.advance_to(OPENING);
    // It begins after the first offers, so that only the second ones cause mails.
    let _worker = shop.run_mail_worker().await;
    // Each has one piece, and is offered the other when both orders expire.
    let hold_seconds = shop.get("", "/v1/drops/drp_room").await["hold_seconds"].as_u64().unwrap();
    shop.advance(hold_seconds * 1_000 + 1);
    shop.expect_mail(&["because you joined the waiting room"]).await;
    let mails = shop.get("", "/v1/outbox").await.to_string();
    assert!(!mails.contains("joined the waitlist"), "{mails}");
}

#[tokio::test]
async fn a_wrong_pick_is_explained_and_changes_nothing() {
    let shop = shop_with_grid().await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    for sku in &PIECES[..10] {
        press(&mut ada, CART, &[("choose", *sku)]).await;
    }
    for (field, message) in [
        (("choose", "k"), "Remove one first."),
        (("choose", "teapot"), "available in this drop."),
        (("pick_quantity", "11:a"), "Choose a number from 1 to 10."),
        (("up_to", "none"), "Choose a number from 1 to 10."),
    ] {
        assert_has(&press(&mut ada, CART, &[field]).await.text, &[message, "10 picks"]);
    }

    shop.call("ops", "PUT /v1/admin/takedowns/prd_pieceb", json!({"ground": "illegal", "reason": "A copy."})).await;
    assert_eq!(press(&mut ada, CART, &[("unchoose", "j")]).await.location(), PAGE);
    assert_has(&ada.get(PAGE).await.text, &["Your pick number 2 has been withdrawn", "9 picks"]);
}

#[tokio::test]
async fn two_devices_add_to_one_list() {
    let shop = shop_with_grid().await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    let stale = ada.get(PAGE).await;
    shop.call("ada", &format!("PUT {ENTRY}"), json!({"picks": [{"sku": "a"}]})).await;
    shop.inject(Fault::Refuse(409, "picks_changed").on("PUT /v1/drops/drp_room/entry").times(1));
    let merged = go_on(&mut ada, &stale, CART, &[("choose", "b")]).await;
    assert_has(&merged.text, &["perhaps on another device", &heart(1, "Piece a"), &heart(2, "Piece b")]);
    assert_eq!(go_on(&mut ada, &merged, CART, &[("choose", "c")]).await.location(), PAGE);
}

#[tokio::test]
async fn the_grid_remembers_a_strangers_pick_while_it_asks_for_the_code() {
    let shop = shop_with_grid().await;
    let mut kim = stranger(&shop);
    let asked = press(&mut kim, CART, &[("choose", "b"), ("email", "kim@demo.example")]).await;
    shop.send_mails().await;
    assert_eq!(go_on(&mut kim, &asked, CART, &[("email_code", &shop.mailed_code("kim"))]).await.location(), PAGE);
    press(&mut kim, CART, &[("choose", "c")]).await;
    assert_has(&kim.get(PAGE).await.text, &[&heart(1, "Piece b"), "2 picks"]);
    press(&mut kim, CART, &[("up_to", "2")]).await;

    shop.advance_to(OPENING);
    let page = kim.get(PAGE).await.text;
    assert_has(&page, &["It's your turn.", "2 items", "In cart"]);
    assert_eq!(page.matches("href=\"/orders/ord_").count(), 1, "{page}");
}

#[tokio::test]
async fn a_strangers_pick_survives_the_question_about_a_typo() {
    let shop = shop_with_grid().await;
    let mut kim = stranger(&shop);
    let doubted = press(&mut kim, CART, &[("choose", "b"), ("email", "kim@gmial.com")]).await;
    assert_has(&doubted.text, &["kim@gmail.com"]);
    let asked = go_on(&mut kim, &doubted, CART, &[("email", "kim@demo.example")]).await;
    assert_eq!(go_on(&mut kim, &asked, CART, &[("email_code", &shop.mailed_code("kim"))]).await.location(), PAGE);
    assert_has(&kim.get(PAGE).await.text, &[&heart(1, "Piece b")]);
}

#[tokio::test]
async fn a_stranger_goes_back_from_the_code_and_enters_once_with_the_right_address() {
    for (shop, url, field, shown) in [
        (shop_with_grid().await, CART, ("choose", "b"), heart(1, "Piece b").as_str()),
        (shop_with_room(sizes()).await, ENTER, ("sku", "M"), "Your pick: <bdi>M</bdi>"),
    ] {
        let mut kim = stranger(&shop);
        let asked = press(&mut kim, url, &[field, ("email", "kin@demo.example")]).await;
        assert_has(&asked.text, &["name=\"other_email\""]);
        let again = go_on(&mut kim, &asked, url, &[("email_code", ""), ("other_email", "1")]).await;
        assert_has(&again.text, &["type=\"email\" value=\"kin@demo.example\""]);
        let asked = go_on(&mut kim, &again, url, &[("email", "kim@demo.example")]).await;
        assert_eq!(go_on(&mut kim, &asked, url, &[("email_code", &shop.mailed_code("kim"))]).await.location(), PAGE);
        assert_has(&kim.get(PAGE).await.text, &[shown]);
        assert_eq!(shop.get("", "/v1/drops/drp_room").await["waiting_room"]["entrants"], 1);
    }
}

#[tokio::test]
async fn a_press_on_another_item_replaces_the_pick_that_the_bar_keeps() {
    let shop = shop_with_grid().await;
    let (kept, typo) = (("choose", "b"), ("email", "kim@gmial.com"));
    let picked = press(&mut stranger(&shop), CART, &[typo, kept, ("choose", "c")]).await;
    assert_eq!(picked.hidden(CART, "choose"), "c");
    let added = press(&mut stranger(&shop), CART, &[typo, kept, ("sku", "c")]).await;
    assert_eq!(added.hidden(CART, "pending"), "1:c");
}

#[tokio::test]
async fn a_guest_corrects_the_address_beside_the_code_and_keeps_the_pick_and_a_hold() {
    let shop = shop_with_grid().await;
    let mut kim = stranger(&shop);
    let order_url =
        press(&mut kim, "/drops/drp_live/buy", &[("email", "kin@demo.example")]).await.location().to_owned();
    let asked = press(&mut kim, CART, &[("choose", "b")]).await.text;
    let link = asked.split('"').find(|part| part.starts_with("/correct-email?")).expect("the address can be corrected");
    let corrected = kim.submit_form(link, "/correct-email", &[("email", "kim@demo.example")]).await;
    let asked = kim.get(corrected.location()).await;
    assert_has(&asked.text, &["that <bdi>kim@demo.example</bdi> is yours"]);
    assert_eq!(go_on(&mut kim, &asked, CART, &[("email_code", &shop.mailed_code("kim"))]).await.location(), PAGE);
    assert_has(&kim.get(PAGE).await.text, &[&heart(1, "Piece b")]);
    assert_has(&kim.get("/drops/drp_live").await.text, &[&order_url]);
    assert_eq!(shop.get("", "/v1/drops/drp_room").await["waiting_room"]["entrants"], 1);
}

#[tokio::test]
async fn a_pick_that_arrives_after_the_opening_is_reserved_or_waits() {
    let shop = shop_with_grid().await;
    shop.call("ben", &format!("PUT {ENTRY}"), json!({"picks": [{"sku": "a"}]})).await;
    shop.advance_to(OPENING);
    let mut ada = Browser::signed_in(&shop, "ada").await;
    for sku in ["a", "b"] {
        assert_eq!(press(&mut ada, CART, &[("choose", sku)]).await.location(), PAGE);
    }
    assert_has(&ada.get(PAGE).await.text, &["You're next for <bdi>Piece a</bdi>.", "1 pick", "1 item ·"]);
}

#[tokio::test]
async fn a_guest_keeps_a_cart_and_a_place_through_a_correction_and_the_tile_and_the_bar_tell_of_the_waitlist() {
    let shop = shop_with_grid().await;
    shop.call("ben", &format!("PUT {ENTRY}"), json!({"picks": [{"sku": "a"}]})).await;
    shop.advance_to(OPENING);
    let mut kim = stranger(&shop);
    for sku in ["a", "b"] {
        assert_eq!(press(&mut kim, CART, &[("choose", sku), ("email", "kin@demo.example")]).await.location(), PAGE);
    }
    let corrected = kim.submit_form("/correct-email", "/correct-email", &[("email", "kim@demo.example")]).await;
    assert_eq!(corrected.location(), "/", "{}", corrected.text);

    let page = kim.get(PAGE).await.text;
    assert_has(&page, &["You're next for <bdi>Piece a</bdi>.", "1 item ·", &heart(1, "Piece a")]);
    let (_, grid) = page.split_once("id=\"items\"").expect("the page has the grid");
    assert!(grid.contains("<small>On the waitlist</small>") && !grid.contains("Pick 1"), "{grid}");
}

#[tokio::test]
async fn a_loser_chooses_again_while_a_latecomer_can_only_queue() {
    let shop = shop_with_grid().await;
    for name in ["ada", "ben"] {
        shop.call(name, &format!("PUT {ENTRY}"), json!({"picks": [{"sku": "a"}]})).await;
    }
    shop.advance_to(OPENING);
    let mut loser = Browser::signed_in(&shop, if place(&shop, "ada").await == 2 { "ada" } else { "ben" }).await;
    assert_has(&loser.get(PAGE).await.text, &["for <bdi>Piece a</bdi>.", "10 other items", "data-entrant"]);
    assert_eq!(press(&mut loser, CART, &[("sku", "b")]).await.location(), PAGE);

    let mut fan = Browser::signed_in(&shop, "fan").await;
    let refused = press(&mut fan, CART, &[("sku", "c")]).await.text;
    assert_has(&refused, &["state live entrants-first", "choose first", "form=\"waitlist\""]);
    assert_eq!(press(&mut fan, CART, &[("choose", "c")]).await.location(), PAGE);
    assert_has(&fan.get(PAGE).await.text, &["for <bdi>Piece c</bdi>."]);
}

#[tokio::test]
async fn a_pick_that_is_served_in_part_says_so() {
    let shop = shop_with_room(json!({"stock": 5, "per_customer_limit": 0, "share_per_source": false})).await;
    shop.advance_to(OPENING);
    for (name, order, units) in [("ben", "ord_1", 4), ("fan", "ord_2", 1)] {
        shop.sign_in(name).await;
        shop.reserve(name, order, "drp_room", units).await;
    }
    let mut ada = Browser::signed_in(&shop, "ada").await;
    press(&mut ada, "/drops/drp_room/wait", &[("quantity", "5")]).await;
    shop.call("fan", "POST /v1/orders/ord_2/cancel", Value::Null).await;
    shop.advance(1);
    assert_has(&ada.get(PAGE).await.text, &["1 of 5 is reserved; you keep your place for the rest."]);
}

#[tokio::test]
async fn an_entrant_who_was_passed_over_is_told_so() {
    let shop = shop_with_room(json!({"stock": 3, "per_customer_limit": 1})).await;
    let names = ["ada", "ben", "fan"];
    for name in names {
        entrant(&shop, name).await;
    }
    shop.advance_to(OPENING);
    for name in names {
        let page = Browser::signed_in(&shop, name).await.get(PAGE).await.text;
        assert_eq!(page.contains("Others are served before you"), place(&shop, name).await == 3, "{page}");
    }
}

#[tokio::test]
async fn an_open_room_tells_everybody_but_its_creator_that_they_have_yet_to_join() {
    for (shop, words) in [
        (shop_with_grid().await, "One pick is enough to join the waiting room."),
        (shop_with_room(sizes()).await, "You're not in the waiting room yet."),
    ] {
        assert_has(&stranger(&shop).get(PAGE).await.text, &[words]);
        assert_has(&Browser::signed_in(&shop, "ada").await.get(PAGE).await.text, &[words]);
        assert!(!Browser::signed_in(&shop, "mira").await.get(PAGE).await.text.contains(words));
    }
}

#[tokio::test]
async fn the_first_click_of_a_stranger_asks_for_the_address_without_an_error() {
    let shop = shop_with_grid().await;
    let mut kim = stranger(&shop);
    assert_has(&kim.get(PAGE).await.text, &["id=\"ask-email\" class=\"question\" hidden>"]);

    let asked = press(&mut kim, CART, &[("choose", "b"), ("email", "")]).await;
    assert_has(&asked.text, &["id=\"ask-email\" class=\"question\">", "required autofocus"]);
    assert!(!asked.text.contains("class=\"error\""), "{}", asked.text);
    assert_eq!(asked.hidden(CART, "choose"), "b");
}

#[tokio::test]
async fn the_page_and_the_checkout_say_what_a_winner_has_missed() {
    let shop = shop_with_grid().await;
    let names = ["ada", "ben", "fan"];
    for name in names {
        shop.call(name, &format!("PUT {ENTRY}"), json!({"picks": [{"sku": "a"}, {"sku": "b"}, {"sku": "c"}]})).await;
    }
    shop.advance_to(OPENING);

    for name in names {
        let (won, first, second) = match place(&shop, name).await {
            1 => ("Your 1st pick", "b", "c"),
            2 => ("Your 2nd pick", "a", "c"),
            _ => ("Your 3rd pick", "a", "b"),
        };
        let missed = format!("<bdi>Piece {first}</bdi> and <bdi>Piece {second}</bdi> went to others.");
        let mut browser = Browser::signed_in(&shop, name).await;
        let page = browser.get(PAGE).await.text;
        let kept = format!("You're still in line for <bdi>Piece {first}</bdi> and <bdi>Piece {second}</bdi>.");
        assert_has(&page, &["It's yours.", won, &missed, &kept]);
        assert_has(&page, &["data-confirm=\"Remove Piece ", "data-confirm=\"Give up your place in line for Piece "]);

        let order_url =
            page.split('"').find(|part| part.starts_with("/orders/ord_")).expect("it leads to the checkout");
        assert_has(&browser.get(order_url).await.text, &["It's yours.", &missed]);
    }
}

#[tokio::test]
async fn a_fallback_that_was_not_needed_is_not_missed() {
    let shop = shop_with_grid().await;
    shop.call("ada", &format!("PUT {ENTRY}"), json!({"picks": [{"sku": "a"}, {"sku": "b"}], "up_to": 1})).await;
    shop.call("ben", &format!("PUT {ENTRY}"), json!({"picks": [{"sku": "b"}]})).await;
    shop.advance_to(OPENING);
    let page = Browser::signed_in(&shop, "ada").await.get(PAGE).await.text;
    assert!(page.contains("It's yours.") && !page.contains("went to"), "{page}");
}

#[tokio::test]
async fn one_pick_in_a_grid_invites_a_second() {
    let shop = shop_with_grid().await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    for (sku, is_invited) in [("a", true), ("b", false)] {
        ada.submit_form(&format!("{PAGE}?sku={sku}"), CART, &[("choose", sku)]).await;
        assert_eq!(ada.get(PAGE).await.text.contains("Add a second favourite"), is_invited);
    }
}

#[tokio::test]
async fn a_stranger_confirms_during_the_countdown_of_a_grid_and_later_joins_with_one_click() {
    const VERIFY: &str = "/drops/drp_room/verify";
    let shop = shop_with_grid().await;
    let mut kim = stranger(&shop);
    assert_has(&kim.get(PAGE).await.text, &[VERIFY]);

    let question = press(&mut kim, VERIFY, &[("email", "")]).await;
    let asked = go_on(&mut kim, &question, VERIFY, &[("email", "kim@demo.example")]).await;
    shop.send_mails().await;
    go_on(&mut kim, &asked, VERIFY, &[("email_code", &shop.mailed_code("kim"))]).await;
    assert!(!kim.get(PAGE).await.text.contains(VERIFY));
    assert_eq!(press(&mut kim, CART, &[("choose", "a")]).await.location(), PAGE);
}

#[tokio::test]
async fn a_failed_payment_says_nothing_of_a_pick_that_was_lost_before() {
    let shop = shop_with_grid().await;
    for name in ["ada", "ben"] {
        shop.call(name, &format!("PUT {ENTRY}"), json!({"picks": [{"sku": "a"}, {"sku": "b"}]})).await;
    }
    shop.advance_to(OPENING);
    shop.take_draw_steps();
    shop.sign_in("ada").await;
    let cart = shop.get("ada", "/v1/drops/drp_room/cart").await;
    let url = shop.with_names(&format!("/orders/{}", cart["id"].as_str().unwrap()));
    let mut ada = Browser::signed_in(&shop, "ada").await;
    assert_has(&ada.get(&url).await.text, &["went to someone else"]);

    ada.submit_form(&url, &format!("{url}/pay"), &[("payment_method", "pm_card_declined")]).await;
    shop.finish_payments().await;
    let page = ada.get(&url).await.text;
    assert!(page.contains("still reserved") && !page.contains("went to someone else"), "{page}");
}
