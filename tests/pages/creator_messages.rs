//! A creator writes to followers and buyers in the studio.

use std::time::Duration;

use http::StatusCode;
use livedrop_domain::MessageId;
use livedrop_domain::notifying::messaging::{self, Broadcast, Kind};
use livedrop_in_process_shop::{Options, Purpose, Shop, email, euros, text_at};
use serde_json::{Value, json};

use super::browser::{Browser, PageResponse};

const URL: &str = "/studio/messages";
const DELAY_MS: u64 = 120_000;
const SLOTS: [&str; 2] = ["2026-11-21T09:00:00Z", "2026-11-21T11:00:00Z"];

/// Mira sells loaves for pickup as `drp_bread`, and Kim follows her.
async fn start(options: Options) -> (Shop, Browser) {
    let shop = Shop::new(options);
    for (name, role) in [("mira", "creator"), ("kim", "buyer"), ("ops", "operator")] {
        shop.add_account(name, role).await;
        shop.verify_email(name).await;
    }
    shop.add_product("mira", "prd_loaf", json!({"name": "Loaf", "price": euros(600)})).await;
    let slots = SLOTS.map(|start| json!({"starts_at": start, "ends_at": start.replace(":00:00Z", ":30:00Z")}));
    let pickup = json!({"place": "Market", "slots": slots});
    let terms = json!({"product_id": "prd_loaf", "stock": 20, "per_customer_limit": 0, "pickup": pickup});
    shop.add_drop("mira", "drp_bread", terms).await;
    shop.call("kim", "PUT /v1/me/following/usr_mira", Value::Null).await;
    let mira = Browser::signed_in(&shop, "mira").await;
    (shop, mira)
}

async fn buy(shop: &Shop, buyer: &str, order: &str, slot: &str) {
    shop.reserve(buyer, order, "drp_bread", 1).await;
    shop.call(buyer, &format!("PUT /v1/orders/{order}/pickup"), json!({"name": buyer, "starts_at": slot})).await;
    shop.pay(buyer, order).await;
}

async fn write(browser: &mut Browser, page: &str, action: &str, subject: &str) -> PageResponse {
    browser.submit_form(page, URL, &[("subject", subject), ("text", "One\r\n<i>Two</i>"), ("action", action)]).await
}

/// Waits until the newest message is sent, and returns the addresses that got an email with this subject, sorted.
async fn delivered(shop: &Shop, subject: &str) -> Vec<String> {
    shop.advance(DELAY_MS);
    let id: MessageId = text_at(&shop.get("mira", "/v1/me/messages").await["items"][0], "id").parse().unwrap();
    // No push worker runs here, so the status stays `sending`.
    let is_mailed = |broadcast: Broadcast| broadcast.mail.is_complete && broadcast.mail.ranges.is_empty();
    let mailed = async {
        while !shop.read(|view| messaging::broadcast(view, id.broadcast(), Kind::Message)).is_some_and(is_mailed)
            || shop.get("mira", "/v1/me/messages").await["items"][0]["emails"]["pending"].is_number()
        {
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
    };
    tokio::time::timeout(Duration::from_secs(60), mailed).await.expect("the emails are sent");
    let outbox = shop.get("", "/v1/outbox").await;
    let mails = outbox["items"].as_array().unwrap().iter().filter(|mail| mail["subject"] == subject);
    let mut addresses: Vec<String> = mails.map(|mail| text_at(mail, "to")).collect();
    addresses.sort();
    addresses
}

#[track_caller]
fn assert_has(page: &PageResponse, parts: &[&str]) {
    for part in parts {
        assert!(page.text.contains(part), "{part} is not in\n{}", page.text);
    }
}

#[tokio::test]
async fn a_message_is_previewed_tested_and_sent_once_by_a_double_press() {
    let (shop, mut mira) = start(Options::default()).await;
    let _worker = shop.run_mail_worker().await;
    assert_has(&mira.get("/studio/followers").await, &["href=\"/studio/messages\""]);
    let preview = write(&mut mira, URL, "preview", "Friday").await;
    assert_has(&preview, &["Mira writes to their followers:", "Two", "Send to 1 person", &email("mira")]);
    assert!(!preview.text.contains("<i>Two"), "{}", preview.text);

    assert_has(&write(&mut mira, URL, "test", "Friday").await, &["A test is on its way", "value=\"Friday\""]);
    shop.advance(1);
    shop.expect_mail(&["[Test] Friday", &email("mira")]).await;

    let sent = write(&mut mira, URL, "send", "Friday").await;
    assert_eq!(write(&mut mira, URL, "send", "Friday").await.location(), sent.location());
    assert_has(&mira.get(sent.location()).await, &["If you stop it before then, nobody gets it."]);
    assert_eq!(delivered(&shop, "Friday").await, [email("kim")]);
    let inbox = Browser::signed_in(&shop, "kim").await.get("/inbox").await;
    assert_has(&inbox, &["Message from <bdi>Mira</bdi>", "Friday", "Two"]);
    assert!(!inbox.text.contains("<i>Two"), "{}", inbox.text);
}

#[tokio::test]
async fn a_stopped_message_says_whether_anybody_got_it() {
    let (shop, mut mira) = start(Options::default()).await;
    for (waited_ms, words) in [(DELAY_MS - 1, "Nobody got it."), (DELAY_MS, "can’t be taken back")] {
        let sent = write(&mut mira, URL, "send", "Oops").await;
        shop.advance(waited_ms);
        let stopped = mira.submit_form(sent.location(), "/studio/messages/stop", &[]).await;
        assert_has(&mira.get(stopped.location()).await, &["Stopped", words, "Edit a copy"]);
        shop.advance(DELAY_MS);
        assert!(!shop.get("kim", "/v1/me/notifications").await.to_string().contains("Oops"));
    }
    write(&mut mira, URL, "send", "Second").await;
    let refused = write(&mut mira, URL, "send", "Third").await;
    assert_eq!(refused.status, StatusCode::UNPROCESSABLE_ENTITY);
    assert_has(&refused, &["2 times in seven days", "value=\"Third\"", "You can write to them again"]);
}

#[tokio::test]
async fn each_buyer_gets_it_once_and_unsubscribing_spares_only_those_who_wait_for_nothing() {
    let (shop, mut mira) = start(Options::default()).await;
    shop.add_guest("gus").await;
    shop.add_account("lou", "buyer").await;
    for (buyer, order, slot) in [("kim", "ord_1", 0), ("kim", "ord_2", 0), ("gus", "ord_3", 0), ("lou", "ord_4", 1)] {
        buy(&shop, buyer, order, SLOTS[slot]).await;
    }
    let _worker = shop.run_mail_worker().await;
    for name in ["kim", "lou"] {
        shop.call("", &format!("POST /v1/unsubscribe/{}", shop.link(Purpose::Unsubscribe, name)), Value::Null).await;
    }
    shop.call("mira", "PUT /v1/me/sales/ord_4/collected", Value::Null).await;
    shop.call("mira", "PUT /v1/me/sales/ord_2/collected", Value::Null).await;

    let of_drop = "/studio/messages?drop=drp_bread";
    assert_has(&mira.get("/studio/drops/drp_bread").await, &[of_drop]);
    assert_has(&mira.get(of_drop).await, &["To the buyers of <bdi>Loaf</bdi>", "Send to 3 people"]);
    write(&mut mira, of_drop, "send", "Rye").await;
    assert_eq!(delivered(&shop, "Rye").await, [email("gus"), email("kim")]);

    assert_has(
        &mira.get(&format!("/studio/shipping/pickups?at={}", SLOTS[0])).await,
        &["href=\"/studio/messages?at=2026-11-21T09"],
    );
    let of_slot = format!("{URL}?at={}&place=Market", SLOTS[0]);
    write(&mut mira, &of_slot, "send", "Back door").await;
    assert_eq!(delivered(&shop, "Back door").await, [email("gus"), email("kim")]);
    assert!(!shop.get("lou", "/v1/me/notifications").await.to_string().contains("Back door"));
    assert_has(&mira.get(&of_slot.replace("Market", "Harbour")).await, &["There are no buyers to write to here"]);
}

#[tokio::test]
async fn a_takedown_stops_a_waiting_message_for_good_and_refuses_new_ones() {
    let (shop, mut mira) = start(Options::default()).await;
    write(&mut mira, URL, "send", "Friday").await;
    shop.call("ops", "PUT /v1/admin/takedowns/usr_mira", json!({"ground": "terms", "reason": "Spam."})).await;
    let again = json!({"to": {}, "subject": "Again", "text": "Soon."});
    assert_eq!(shop.try_call("mira", "POST /v1/me/messages", again).await.1["code"], "taken_down");
    shop.advance(DELAY_MS);
    shop.call("ops", "DELETE /v1/admin/takedowns/usr_mira", Value::Null).await;
    shop.advance(DELAY_MS);
    assert!(!shop.get("kim", "/v1/me/notifications").await.to_string().contains("Friday"));
    assert_has(&mira.get(URL).await, &["Stopped", "was taken down"]);
}

#[tokio::test]
async fn a_seller_who_is_not_approved_sends_nothing() {
    let shop = Shop::new(Options { requires_approval: true, ..Options::default() });
    let account = json!({"email": email("nell"), "password": livedrop_in_process_shop::PASSWORD, "display_name": "Nell", "role": "creator"});
    shop.call("", "POST /v1/accounts", account).await;
    shop.sign_in("nell").await;
    let test = json!({"to": {}, "subject": "Hello", "text": "Soon.", "test": true});
    let (_, problem) = shop.try_call("nell", "POST /v1/me/messages", test).await;
    assert_eq!(problem["code"], "seller_not_approved");
}

#[tokio::test]
async fn a_buyer_gets_six_messages_a_day_however_they_are_addressed_and_the_creator_is_told() {
    let (shop, mut mira) = start(Options::default()).await;
    shop.add_account("lou", "buyer").await;
    for (buyer, order, slot) in [("kim", "ord_1", 0), ("kim", "ord_2", 0), ("lou", "ord_3", 1)] {
        buy(&shop, buyer, order, SLOTS[slot]).await;
    }
    let audiences = [json!({"pickup_at": SLOTS[0]}), json!({"pickup_at": SLOTS[0], "place": "Market"})];
    for (n, to) in audiences.iter().cycle().take(6).enumerate() {
        shop.call("mira", "POST /v1/me/messages", json!({"to": to, "subject": "Buy more", "text": n.to_string()}))
            .await;
    }
    shop.advance(DELAY_MS);

    let of_drop = "/studio/messages?drop=drp_bread";
    assert_has(&mira.get(of_drop).await, &["would not get this one: 1.", "Send to 1 person"]);
    write(&mut mira, of_drop, "send", "Seventh").await;
    let _worker = shop.run_mail_worker().await;
    assert_eq!(delivered(&shop, "Seventh").await, [email("lou")]);
    assert!(!shop.get("kim", "/v1/me/notifications").await.to_string().contains("Seventh"));
    assert_has(&mira.get(of_drop).await, &["1 person · 1 email sent · 1 left out"]);
}

#[tokio::test]
async fn a_link_leaves_one_creator_and_the_following_page_takes_that_back() {
    let (shop, mut mira) = start(Options::default()).await;
    let _worker = shop.run_mail_worker().await;
    let all = format!("/leave/{}", shop.link(Purpose::Unsubscribe, "kim"));
    let link = format!("{all}-usr_mira");
    assert_has(&Browser::new(&shop).get(&link).await, &["Unsubscribe from Mira?", "from all creators"]);
    assert_has(&Browser::new(&shop).post(&link, &[("List-Unsubscribe", "One-Click")]).await, &["unsubscribed"]);
    assert!(shop.get("kim", "/v1/me/channels").await["mail"].to_string().contains("opening"));
    write(&mut mira, URL, "send", "Friday").await;
    assert!(delivered(&shop, "Friday").await.is_empty());

    let mut kim = Browser::signed_in(&shop, "kim").await;
    assert_has(&kim.get("/following").await, &["You have unsubscribed", "Get emails again"]);
    kim.submit_form("/following", "/creators/usr_mira/follow", &[]).await;
    write(&mut mira, URL, "send", "Saturday").await;
    assert_eq!(delivered(&shop, "Saturday").await, [email("kim")]);
}

#[tokio::test]
async fn a_buyer_who_picks_up_hears_of_a_delay() {
    let (shop, _) = start(Options::default()).await;
    let pickup = json!({"place": "Market", "slots": [{"starts_at": SLOTS[0], "ends_at": SLOTS[1]}]});
    let ships_to = json!([{"country": "DE", "postage": euros(490)}]);
    let terms = json!({"product_id": "prd_loaf", "stock": 5, "pickup": pickup, "ships_to": ships_to});
    shop.add_drop("mira", "drp_late", terms).await;
    shop.reserve("kim", "ord_1", "drp_late", 1).await;
    shop.call("kim", "PUT /v1/orders/ord_1/pickup", json!({"name": "Kim", "starts_at": SLOTS[0]})).await;
    shop.pay("kim", "ord_1").await;

    let _worker = shop.run_mail_worker().await;
    shop.call("mira", "POST /v1/drops/drp_late/delay", json!({"ships_by": "2026-12-20", "reason": "No flour."})).await;
    shop.expect_mail(&["No flour.", "may not be ready at your pickup time", &email("kim")]).await;
    assert!(shop.get("kim", "/v1/me/notifications").await.to_string().contains("drop.delayed"));
}

#[tokio::test]
async fn the_buyers_of_an_item_are_told_also_after_its_refund() {
    let (shop, mut mira) = start(Options::default()).await;
    let _worker = shop.run_mail_worker().await;
    buy(&shop, "kim", "ord_kim", SLOTS[0]).await;
    shop.call("mira", "POST /v1/orders/ord_kim/refunds", json!({})).await;
    shop.finish_payments().await;

    for (query, subject) in [("drop=drp_bread&sku=default", "Burnt"), ("product=prd_loaf", "Recall")] {
        let page = format!("{URL}?{query}");
        assert_has(&mira.get(&page).await, &["To the buyers of <bdi>Loaf</bdi>", "Send to 1 person"]);
        write(&mut mira, &page, "send", subject).await;
        assert_eq!(delivered(&shop, subject).await, [email("kim")]);
    }
}

#[tokio::test]
async fn a_message_reaches_the_buyers_of_a_pickup_time_that_moves_before_it_starts() {
    let (shop, _) = start(Options::default()).await;
    shop.add_account("lou", "buyer").await;
    buy(&shop, "kim", "ord_1", SLOTS[0]).await;
    buy(&shop, "lou", "ord_2", SLOTS[1]).await;
    let message = json!({"to": {"pickup_at": SLOTS[1]}, "subject": "Later", "text": "Two hours later."});
    shop.call("mira", "POST /v1/me/messages", message).await;

    let drop = shop.get("mira", "/v1/drops/drp_bread").await;
    let moved = |index: usize, start: &str| {
        let id = &drop["pickup"]["slots"][index]["id"];
        json!({"id": id, "starts_at": start, "ends_at": start.replace(":00:00Z", ":30:00Z")})
    };
    let slots = [moved(0, SLOTS[1]), moved(1, "2026-11-21T13:00:00Z")];
    shop.call("mira", "PATCH /v1/drops/drp_bread", json!({"pickup": {"place": "Market", "slots": slots}})).await;
    shop.advance(10);
    shop.do_due_work();

    let _worker = shop.run_mail_worker().await;
    assert_eq!(delivered(&shop, "Later").await, [email("lou")]);
}
