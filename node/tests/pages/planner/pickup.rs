//! Pickup, from the planner through the checkout to the studio's list.

use http::StatusCode;
use livedrop_test_shop::{Shop, euros};
use serde_json::json;

use super::super::browser::{Browser, PageResponse};
use super::super::sample_shop::sample_shop;
use super::{NEW_DROP, PLANNER, assert_error, created_drop, submit, value_of};

const PICKUPS: &str = "/studio/shipping/pickups";
const SATURDAY: &str = "2026-11-28T08:00:00.000Z";
const SHOWN: &str = "Sat 28 Nov, 09:00–12:00";
const MENU: [(&str, &str); 9] = [
    ("item_units0", "20"),
    ("limit", "0"),
    ("ships", "no"),
    ("zone", "Europe/Berlin"),
    ("pickup", "on"),
    ("place", "Market <b>"),
    ("slot_day0", "2026-11-28"),
    ("slot_from0", "09:00"),
    ("slot_until0", "12:00"),
];

/// Plans the drop `drp_menu`.
async fn plan(shop: &Shop, mira: &mut Browser) {
    let drop = created_drop(shop, &submit(mira, NEW_DROP, &MENU).await).await;
    assert_eq!(drop["pickup"]["slots"][0]["starts_at"], SATURDAY);
    assert_eq!(drop["ends_at"], "2026-11-28T11:00:00.000Z");
    shop.name("drp_menu", &shop.with_ids(drop["id"].as_str().expect("it has an id")));
}

async fn pay(buyer: &mut Browser, name: &str, slot: &str, total: &str) -> PageResponse {
    let shown = buyer.get("/orders/ord_bread").await.form("/orders/ord_bread/address");
    let hidden = shown.iter().filter(|(name, _)| ["form_token", "key"].contains(&name.as_str()));
    let mut fields = vec![("payment_method", "pm_card_ok"), ("total", total), ("pickup_name", name), ("slot", slot)];
    fields.extend(hidden.map(|(name, value)| (name.as_str(), value.as_str())));
    buyer.post("/orders/ord_bread/pay", &fields).await
}

#[track_caller]
fn assert_has(page: &PageResponse, words: &[&str]) {
    for word in words {
        assert!(page.text.contains(word), "{word} in {}", page.text);
    }
}

#[tokio::test]
async fn an_order_is_paid_with_a_name_and_a_slot_and_marked_as_collected() {
    let shop = sample_shop().await;
    let (mut mira, mut ada) = (Browser::signed_in(&shop, "mira").await, Browser::signed_in(&shop, "ada").await);
    let _worker = shop.run_mail_worker().await;
    plan(&shop, &mut mira).await;
    assert_has(&ada.get("/drops/drp_menu").await, &["pickup only: Market &#60;b&#62;", SHOWN, "Europe/Berlin"]);
    shop.reserve("ada", "ord_bread", "drp_menu", 2).await;
    let total = shop.get("ada", "/v1/orders/ord_bread").await["amount"]["amount"].to_string();
    assert_has(&ada.get("/orders/ord_bread").await, &["Name for pickup", SHOWN]);
    assert_error(&pay(&mut ada, " ", SATURDAY, &total).await, "pickup_name", "Enter a name");
    let refused = pay(&mut ada, "Ada Vogel", "2026-11-29T08:00:00Z", &total).await;
    assert_error(&refused, "slot", "still available");
    assert_has(&refused, &["Ada Vogel"]);
    assert_eq!(pay(&mut ada, "Ada Vogel", SATURDAY, &total).await.location(), "/orders/ord_bread");
    shop.finish_payments().await;
    for url in ["/orders/ord_bread", "/orders/ord_bread/receipt"] {
        assert_has(&ada.get(url).await, &[SHOWN, "Market &#60;b&#62;", "Ada Vogel"]);
    }
    shop.expect_mail(&[SHOWN, "Pickup location"]).await;

    assert!(!mira.get("/studio/shipping").await.text.contains("Ada Vogel"));
    assert_has(&mira.get(PICKUPS).await, &[SHOWN, "0 of 1"]);
    let slot = format!("{PICKUPS}?at={SATURDAY}");
    assert_has(&mira.get(&slot).await, &["Ada Vogel", "Mark collected"]);
    let marked = mira.submit_form(&slot, PICKUPS, &[("collect", "ord_bread")]).await;
    assert!(marked.location().starts_with(PICKUPS), "{}", marked.text);
    assert_has(&mira.get(&slot).await, &["1 of 1", "Undo"]);
    assert_has(&ada.get("/orders/ord_bread").await, &["Your order was collected"]);
    let undone = mira.submit_form("/studio/orders/ord_bread", PICKUPS, &[("undo", "ord_bread")]).await;
    let page = mira.get(undone.location()).await;
    assert_has(&page, &["To collect", SHOWN, "Mark collected"]);
    shop.call("mira", "POST /v1/orders/ord_bread/refund", json!({})).await;
    let token = page.hidden(PICKUPS, "form_token");
    let late = mira.post(PICKUPS, &[("form_token", token.as_str()), ("collect", "ord_bread")]).await;
    assert_eq!(late.status, StatusCode::CONFLICT);
}

#[tokio::test]
async fn the_checkout_offers_pickup_beside_shipping_while_a_slot_is_open() {
    let shop = sample_shop().await;
    let drop = json!({
        "product_id": "prd_live",
        "stock": 5,
        "hold_seconds": 86_400,
        "tax_percent": "7",
        "ships_to": [{"country": "DE", "postage": euros(490), "tax_percent": "19"}],
        "pickup": {"place": "Market", "slots": [{"starts_at": "2026-11-23T20:00Z", "ends_at": "2026-11-23T21:00Z"}]},
    });
    shop.add_drop("mira", "drp_menu", drop).await;
    shop.reserve("ada", "ord_bread", "drp_menu", 1).await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    assert_has(&ada.get("/orders/ord_bread").await, &["Pick it up instead", "€4.90", "19%"]);
    let pickup = ada.get("/orders/ord_bread?delivery=pickup").await;
    assert_has(&pickup, &["Have it shipped instead", "7%"]);
    assert!(!pickup.text.contains("€4.90") && !pickup.text.contains("name=\"country\""));
    shop.advance_to("2026-11-23T21:00:00Z");
    let late = Browser::signed_in(&shop, "ada").await.get("/orders/ord_bread?delivery=pickup").await;
    assert!(late.text.contains("€4.90") && !late.text.contains("Pick it up instead"), "{}", late.text);
}

#[tokio::test]
async fn slots_are_checked_edited_while_selling_and_run_again_a_week_later() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    for (field, value, reason) in [
        ("place", "", "Enter where"),
        ("slot_day0", "", "Enter a day"),
        ("slot_day0", "2026-11-01", "already over"),
        ("slot_until0", "08:00", "must end after"),
    ] {
        let typed = MENU.map(|(name, usual)| (name, if name == field { value } else { usual }));
        assert_error(&submit(&mut mira, NEW_DROP, &typed).await, field, reason);
    }
    plan(&shop, &mut mira).await;
    let saved = submit(&mut mira, "/studio/drops/drp_menu/edit", &[("slot_until0", "13:00")]).await;
    assert_eq!(saved.location(), "/studio/drops/drp_menu?saved=1", "{}", saved.text);
    assert_eq!(shop.get("", "/v1/drops/drp_menu").await["ends_at"], "2026-11-28T12:00:00.000Z");
    let copy = mira.get(&format!("{PLANNER}?from=drp_menu")).await;
    let copied = ["place", "slot_day0", "slot_until0"].map(|field| value_of(&copy, PLANNER, field));
    assert_eq!(copied, ["Market <b>", "2026-12-05", "13:00"]);
}

#[tokio::test]
async fn slots_may_end_at_midnight_and_keep_their_days_in_an_edit() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let slots = json!([{"starts_at": SATURDAY, "ends_at": "2026-11-30T17:00:00.000Z"}]);
    let drop = json!({"product_id": "prd_live", "stock": 5, "pickup": {"place": "Market", "slots": slots}});
    shop.add_drop("mira", "drp_menu", drop).await;
    let edit = "/studio/drops/drp_menu/edit";
    let stored = async || shop.get("", "/v1/drops/drp_menu").await["pickup"]["slots"][0].clone();
    assert_error(&submit(&mut mira, edit, &[("slot_capacity0", "many")]).await, "slot_capacity0", "Enter 1 to");
    submit(&mut mira, edit, &[("slot_capacity0", "12")]).await;
    assert_eq!(stored().await, json!({"starts_at": SATURDAY, "ends_at": slots[0]["ends_at"], "capacity": 12}));
    submit(&mut mira, edit, &[("slot_from0", "20:00"), ("slot_until0", "00:00")]).await;
    assert_eq!(stored().await["ends_at"], "2026-11-29T00:00:00.000Z");
}

#[tokio::test]
async fn todays_list_has_each_place_and_leaves_out_a_withdrawn_order() {
    let shop = sample_shop().await;
    for (name, place) in [("west", "Leipzig West"), ("halle", "Halle market"), ("gone", "Harbour")] {
        let slots = json!([{"starts_at": "2026-11-20T08:00:00Z", "ends_at": "2026-11-28T11:00:00Z"}]);
        let drop = json!({"product_id": "prd_live", "stock": 5, "pickup": {"place": place, "slots": slots}});
        shop.add_drop("mira", &format!("drp_{name}"), drop).await;
        let order = format!("ord_for{name}");
        shop.reserve("ada", &order, &format!("drp_{name}"), 1).await;
        let choice = json!({"name": "Ada Vogel", "starts_at": slots[0]["starts_at"], "note": "Sliced <b>"});
        shop.call("ada", &format!("PUT /v1/orders/{order}/pickup"), choice).await;
        shop.pay("ada", &order).await;
    }
    shop.finish_payments().await;
    let notice = json!({"name": "Ada", "email": livedrop_test_shop::email("ada"), "order_id": "ord_forgone"});
    shop.call("ada", "POST /v1/withdrawal_notices", notice).await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let today = format!("{PICKUPS}?today=1");
    for url in ["/studio", &today] {
        let page = mira.get(url).await;
        assert_has(&page, &["Leipzig West", "Halle market"]);
        assert!(!page.text.contains("Harbour"), "{}", page.text);
    }
    assert_has(&mira.get(&today).await, &["Sliced &#60;b&#62;"]);
    mira.submit_form("/studio/orders/ord_forhalle", PICKUPS, &[("no_show", "ord_forhalle")]).await;
    assert!(!mira.get("/studio").await.text.contains("Halle market"));
    assert_has(&mira.get(&today).await, &["No-shows: 1"]);
}
