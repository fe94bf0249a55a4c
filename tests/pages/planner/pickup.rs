//! Pickup, from the planner through the checkout to the studio's list.

use http::StatusCode;
use livedrop_in_process_shop::{Shop, euros};
use serde_json::json;

use super::super::browser::{Browser, PageResponse};
use super::super::sample_shop::sample_shop;
use super::{NEW_DROP, PLANNER, assert_error, created_drop, submit, value_of};

const PICKUPS: &str = "/studio/shipping/pickups";
const SATURDAY: &str = "2026-11-28T08:00:00.000Z";
const SHOWN: &str = "Sat 28 Nov, 09:00–12:00";
const IN_STUDIO: &str = "Sat 28 Nov, 9 am–12 pm";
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
    assert_has(&mira.get(PICKUPS).await, &[IN_STUDIO, "0 of 1"]);
    let slot = format!("{PICKUPS}?at={SATURDAY}");
    assert_has(&mira.get(&slot).await, &["Ada Vogel", "Mark collected"]);
    let marked = mira.submit_form(&slot, PICKUPS, &[("collect", "ord_bread")]).await;
    assert!(marked.location().starts_with(PICKUPS), "{}", marked.text);
    assert_has(&mira.get(&slot).await, &["1 of 1", "Undo"]);
    assert_has(&ada.get("/orders/ord_bread").await, &["Your order was collected"]);
    let undone = mira.submit_form("/studio/orders/ord_bread", PICKUPS, &[("undo", "ord_bread")]).await;
    let page = mira.get(undone.location()).await;
    assert_has(&page, &["To collect", IN_STUDIO, "Mark collected"]);
    shop.call("mira", "POST /v1/orders/ord_bread/refunds", json!({})).await;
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
    let id = stored().await["id"].clone();
    submit(&mut mira, edit, &[("slot_capacity0", "12")]).await;
    assert_eq!(
        stored().await,
        json!({"id": id, "starts_at": SATURDAY, "ends_at": slots[0]["ends_at"], "capacity": 12})
    );
    submit(&mut mira, edit, &[("slot_from0", "20:00"), ("slot_until0", "00:00")]).await;
    assert_eq!(stored().await["ends_at"], "2026-11-29T00:00:00.000Z");
    assert_eq!(stored().await["id"], id);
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
    let notice = json!({"name": "Ada", "email": livedrop_in_process_shop::email("ada"), "order_id": "ord_forgone"});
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

/// Saturday has pickup times at 9 and 10 for two orders each, and Ada has paid for all four places.
async fn booked_bakery() -> Shop {
    let shop = sample_shop().await;
    let at = |hour: u32| format!("2026-11-28T{hour:02}:00:00Z");
    let slots = [9, 10].map(|hour| json!({"starts_at": at(hour), "ends_at": at(hour + 1), "capacity": 2}));
    let drop = json!({"product_id": "prd_live", "stock": 20, "pickup": {"place": "Market", "slots": slots}});
    shop.add_drop("mira", "drp_menu", drop).await;

    for (order, hour) in [("ord_rye", 9), ("ord_bun", 9), ("ord_cake", 10), ("ord_pie", 10)] {
        shop.reserve("ada", order, "drp_menu", 1).await;
        shop.call("ada", &format!("PUT /v1/orders/{order}/pickup"), json!({"name": "Ada", "starts_at": at(hour)}))
            .await;
        shop.pay("ada", order).await;
    }
    shop.finish_payments().await;
    shop
}

#[tokio::test]
async fn orders_move_with_their_row_when_all_times_are_an_hour_later() {
    let shop = booked_bakery().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let edit = "/studio/drops/drp_menu/edit";
    assert_has(&mira.get(edit).await, &["Full · 2 orders move with this time"]);

    let later = [("slot_from0", "10:00"), ("slot_until0", "11:00"), ("slot_from1", "11:00"), ("slot_until1", "12:00")];
    submit(&mut mira, edit, &later).await;
    shop.do_due_work();
    for (order, start) in [("ord_rye", "2026-11-28T10:00:00.000Z"), ("ord_cake", "2026-11-28T11:00:00.000Z")] {
        assert_eq!(shop.get("ada", &format!("/v1/orders/{order}")).await["pickup"]["slot"]["starts_at"], start);
    }

    // Without JavaScript a row is removed by emptying it, which leaves its id.
    let emptied = ["slot_day0", "slot_from0", "slot_until0", "slot_capacity0"].map(|name| (name, ""));
    assert_eq!(submit(&mut mira, edit, &emptied).await.status, StatusCode::SEE_OTHER);
}

#[tokio::test]
async fn a_drop_is_fully_booked_until_a_time_has_room() {
    let shop = booked_bakery().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    assert_has(&mira.get("/drops/drp_menu").await, &["Fully booked", "09:00–10:00 (full)"]);
    assert_has(&mira.get("/studio").await, &["Fully booked: ", "Add a pickup time"]);

    submit(&mut mira, "/studio/drops/drp_menu/edit", &[("slot_capacity1", "3")]).await;
    let page = mira.get("/drops/drp_menu").await;
    assert_has(&page, &["09:00–10:00 (full)"]);
    assert!(!page.text.contains("Fully booked") && !page.text.contains("11:00 (full)"), "{}", page.text);
}

#[tokio::test]
async fn uncollected_orders_stay_to_do_until_they_are_marked() {
    let shop = booked_bakery().await;
    shop.advance_to("2026-12-12T09:00:00Z");
    let mut mira = Browser::signed_in(&shop, "mira").await;
    assert_has(&mira.get("/studio").await, &["4 orders not collected"]);
    assert_has(&mira.get(&format!("{PICKUPS}?overdue=1")).await, &["Sat 28 Nov, 9 am–10 am", "2 orders not collected"]);

    for (hour, is_left) in [("09", true), ("10", false)] {
        mira.submit_form(&format!("{PICKUPS}?at=2026-11-28T{hour}:00:00Z"), PICKUPS, &[("collect_all", "Market")])
            .await;
        assert_eq!(mira.get("/studio").await.text.contains("not collected"), is_left);
    }
}

#[tokio::test]
async fn a_draw_without_shipping_needs_a_pickup_time_after_its_winners_can_pay() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let menu = MENU.map(|(name, usual)| (name, if name == "limit" { "1" } else { usual }));
    let closing = |at: &'static str| [menu.as_slice(), &[("demand", "draw"), ("draws", at)]].concat();
    assert_error(&submit(&mut mira, NEW_DROP, &closing("2026-11-28T11:45")).await, "slot_day0", "Winners have");

    let drop = created_drop(&shop, &submit(&mut mira, NEW_DROP, &closing("2026-11-25T11:45")).await).await;
    shop.name("drp_menu", &shop.with_ids(drop["id"].as_str().expect("it has an id")));
    let edit = "/studio/drops/drp_menu/edit";
    for typed in [("slot_day0", "2026-11-25"), ("draws", "2026-11-28T11:45")] {
        assert_error(&submit(&mut mira, edit, &[typed]).await, "slot_day0", "Winners have");
    }
    let both = submit(&mut mira, edit, &[("slot_day0", "2026-12-05"), ("draws", "2026-11-28T11:45")]).await;
    assert_eq!(both.status, StatusCode::SEE_OTHER, "{}", both.text);
}
