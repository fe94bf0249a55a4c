//! Early access and its main drop are one drop for the creator and for buyers.

use livedrop_in_process_shop::{Shop, euros};
use livedrop_proto::proof;
use livedrop_proto::rest::draws::StockLedger;
use serde_json::{Value, json};

use super::browser::Browser;
use super::sample_shop::{add_drop, add_drop_of, add_product, change_status, sample_shop};

const OPENS_AT: &str = "2026-11-23T13:20:00Z";

/// `drp_main` with 7 caps, and `drp_early` with 3, of which Ada has bought one.
async fn shop_with_early_sale() -> Shop {
    let shop = sample_shop().await;
    let ships_to = json!([{"country": "US", "postage": euros(490)}]);
    add_drop(&shop, "main", "Cap", json!({"stock": 7, "starts_at": OPENS_AT, "ships_to": ships_to})).await;
    let early =
        json!({"stock": 3, "ends_at": null, "access_code": "FIRSTS", "main_drop_id": "drp_main", "ships_to": ships_to});
    add_drop_of(&shop, "early", "prd_main", early).await;
    shop.call("ada", "PUT /v1/drops/drp_early/access", json!({"code": "FIRSTS"})).await;
    buy(&shop, "ada", "drp_early").await;
    shop
}

/// `drp_main` with a vase and a bowl, which are both in `drp_early`. Ada has the vase in her cart there.
async fn shop_with_early_cart(has_room: bool) -> Shop {
    let shop = sample_shop().await;
    add_product(&shop, "vase", "Vase").await;
    add_product(&shop, "bowl", "Bowl").await;
    let items = ["vase", "bowl"].map(|sku| json!({"sku": sku, "stock": 1, "product_id": format!("prd_{sku}")}));
    let mut main = json!({
        "title": "Kiln", "cart": true, "stock": null, "items": items, "per_customer_limit": 2, "low_stock_threshold": 0,
    });
    let mut early = main.clone();
    main["starts_at"] = json!(OPENS_AT);
    if has_room {
        main["waiting_room"] = json!(true);
    }
    add_drop_of(&shop, "main", "prd_vase", main).await;
    early["ends_at"] = Value::Null;
    early["hold_seconds"] = json!(1_800);
    early["access_code"] = json!("FIRSTS");
    early["main_drop_id"] = json!("drp_main");
    early["units_from"] = json!({"drop_id": "drp_main"});
    add_drop_of(&shop, "early", "prd_vase", early).await;
    shop.call("ada", "PUT /v1/drops/drp_early/access", json!({"code": "FIRSTS"})).await;
    let order =
        shop.call("ada", "POST /v1/orders", json!({"drop_id": "drp_early", "sku": "vase", "quantity": 1})).await;
    shop.name("ord_ada", order["id"].as_str().expect("the order has an id"));
    shop
}

async fn buy(shop: &Shop, buyer: &str, drop: &str) {
    let order = format!("ord_{buyer}");
    shop.reserve(buyer, &order, drop, 1).await;
    let name = format!("Buyer {buyer}");
    let address =
        json!({"name": name, "line1": "5 Main St.", "postal_code": "10001", "city": "New York", "country": "US"});
    shop.call(buyer, &format!("PUT /v1/orders/{order}/address"), address).await;
    shop.pay(buyer, &order).await;
}

#[tokio::test]
async fn the_studio_shows_both_parts_as_one_drop() {
    let shop = shop_with_early_sale().await;
    shop.advance_to(OPENS_AT);
    buy(&shop, "ben", "drp_main").await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    for list in ["/studio", "/studio/drops"] {
        let page = mira.get(list).await.text;
        assert!(page.contains("2 of 10") && !page.contains("/studio/drops/drp_early"), "{page}");
    }
    let page = mira.get("/studio/drops/drp_main").await.text;
    for part in ["ord_ada", "ord_ben", "<b>2</b>", "also cancels early access"] {
        assert!(page.contains(part), "{part} in {page}");
    }
    assert!(mira.get("/studio/orders/ord_ada").await.text.contains("/studio/orders/ord_ada/refund"));
    assert!(mira.get("/studio/drops/drp_early").await.text.contains("href=\"/studio/drops/drp_main\""));
    let of_item = "orders?drop=drp_main&sku=default";
    assert_eq!(mira.get("/studio/orders?drop=drp_early&sku=default").await.location(), format!("/studio/{of_item}"));
    for list in [
        of_item,
        "orders/refund?drop=drp_main&sku=default",
        "shipping?drop=drp_main",
        "shipping/slips?drop=drp_main&slips=page",
        "drops/drp_main/shared-addresses",
    ] {
        let page = mira.get(&format!("/studio/{list}")).await.text;
        assert!(page.contains("Buyer ada") && page.contains("Buyer ben"), "{list}: {page}");
    }
    for file in ["drops/drp_main/buyers.csv", "shipping/export?drop=drp_main"] {
        let table = mira.get(&format!("/studio/{file}")).await.text;
        assert!(table.contains("ord_ada") && table.contains("ord_ben"), "{file}: {table}");
    }
    let first = shop.get("mira", "/v1/drops/drp_main/orders?limit=1").await;
    let cursor = first["next_cursor"].as_str().expect("there is a second page");
    let second = shop.get("mira", &format!("/v1/drops/drp_main/orders?limit=1&cursor={cursor}")).await;
    let seen = json!([first["items"][0]["id"], second["items"][0]["id"], second["has_more"]]);
    assert_eq!(shop.with_names(&seen.to_string()), r#"["ord_ben","ord_ada",false]"#);
}

#[tokio::test]
async fn the_early_link_leads_on_once_the_main_drop_is_open() {
    let shop = shop_with_early_sale().await;
    let mut ben = Browser::signed_in(&shop, "ben").await;
    assert!(ben.get("/drops/drp_early").await.text.contains("for people with a code"));
    shop.advance_to(OPENS_AT);
    assert_eq!(ben.get("/drops/drp_early").await.location(), "/drops/drp_main");
    assert!(ben.get("/drops/drp_early/ledger").await.text.contains("the main drop</a>: 2."));
}

#[tokio::test]
async fn a_restocked_early_unit_moves_and_both_ledgers_add_up() {
    let shop = shop_with_early_sale().await;
    shop.advance_to(OPENS_AT);
    let refund = json!({"order_ids": ["ord_ada"], "max_amount": euros(1_000_000)});
    shop.call("mira", "POST /v1/drops/drp_main/refunds", refund).await;
    shop.finish_payments().await;
    assert_eq!(shop.get("", "/v1/drops/drp_main").await["items"][0]["available"], 10);
    assert_eq!(shop.get("", "/v1/drops/drp_early").await["moved_units"], 3);
    change_status(&shop, "drp_main", "end").await;
    for drop in ["drp_early", "drp_main"] {
        let file: Value = shop.get("", &format!("/v1/drops/{drop}/ledger")).await;
        let ledger: StockLedger = serde_json::from_value(file).expect("it is a ledger");
        assert_eq!(proof::check_ledger(&ledger), Ok(()), "{drop}");
    }
}

#[tokio::test]
async fn early_access_cannot_get_a_limit_of_its_own() {
    let shop = shop_with_early_sale().await;
    let (status, problem) = shop.try_call("mira", "PATCH /v1/drops/drp_early", json!({"per_customer_limit": 2})).await;
    assert_eq!((status, &problem["errors"][0]["pointer"]), (422, &json!("/main_drop_id")));
    shop.call("mira", "PATCH /v1/drops/drp_main", json!({"per_customer_limit": 2})).await;
    assert_eq!(shop.get("", "/v1/drops/drp_early").await["per_customer_limit"], 2);
}

#[tokio::test]
async fn a_lower_quantity_in_the_table_of_the_main_drop_reaches_early_access() {
    let shop = shop_with_early_sale().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let table = "/studio/drops/drp_main/items";
    let saved = mira.submit_form(table, table, &[("row_units0", "1")]).await;
    assert_eq!(saved.location(), "/studio/drops/drp_main?saved=1", "{}", saved.text);
    assert_eq!(shop.get("", "/v1/drops/drp_early").await["items"][0]["stock"], 2);
    let main = shop.get("", "/v1/drops/drp_main").await;
    assert_eq!(json!([main["items"][0]["stock"], main["early_units"][0]["units"]]), json!([0, 1]));
}

#[tokio::test]
async fn a_piece_that_is_held_or_sold_in_early_access_does_not_look_withdrawn() {
    let shop = shop_with_early_cart(false).await;
    shop.call("ben", "PUT /v1/drops/drp_early/access", json!({"code": "FIRSTS"})).await;
    shop.call("ben", "PUT /v1/drops/drp_early/waitlist", json!({"sku": "vase"})).await;
    shop.advance_to(OPENS_AT);
    let mut ben = Browser::signed_in(&shop, "ben").await;
    let page = ben.get("/drops/drp_main").await.text;
    assert!(page.contains("data-state=\"held\"") && !page.contains("withdrawn from sale"), "{page}");
    shop.pay("ada", "ord_ada").await;
    let page = Browser::signed_in(&shop, "fan").await.get("/drops/drp_main").await.text;
    assert!(page.contains("data-state=\"sold\"") && !page.contains("Not available"), "{page}");
}

#[tokio::test]
async fn an_entrant_of_a_waiting_room_is_told_that_early_access_has_sold_their_pick() {
    let shop = shop_with_early_cart(true).await;
    shop.call("ben", "PUT /v1/drops/drp_main/entry", json!({"choices": ["vase"]})).await;
    shop.pay("ada", "ord_ada").await;
    let page = Browser::signed_in(&shop, "ben").await.get("/drops/drp_main").await.text;
    assert!(page.contains("has sold out in early access") && !page.contains("withdrawn from sale"), "{page}");
}

#[tokio::test]
async fn a_waiter_of_early_access_is_warned_only_if_entrants_will_come_first() {
    for has_room in [true, false] {
        let shop = shop_with_early_cart(has_room).await;
        shop.call("ben", "PUT /v1/drops/drp_early/access", json!({"code": "FIRSTS"})).await;
        shop.call("ben", "PUT /v1/drops/drp_early/waitlist", json!({"sku": "vase"})).await;
        let page = Browser::signed_in(&shop, "ben").await.get("/drops/drp_early").await.text;
        assert_eq!(page.contains("come before this waitlist"), has_room, "{page}");
    }
}

#[tokio::test]
async fn a_cart_of_early_access_stays_on_the_page_after_the_opening() {
    let shop = shop_with_early_cart(false).await;
    shop.advance_to(OPENS_AT);
    let page = Browser::signed_in(&shop, "ada").await.get("/drops/drp_main").await.text;
    assert!(page.contains("/orders/ord_ada"), "{page}");
}

#[tokio::test]
async fn a_stranger_who_enters_the_code_is_asked_for_an_email_address() {
    let shop = shop_with_early_sale().await;
    let mut stranger = Browser::new(&shop);
    stranger.offers_guests = true;
    let unlock = "/drops/drp_early/unlock";
    let asked = super::guests::press(&mut stranger, unlock, &[("code", "LANTERN"), ("email", "")]).await;
    assert!(asked.text.contains("id=\"ask-email\" class=\"question\">"), "{}", asked.text);
    assert_eq!(asked.hidden(unlock, "code"), "LANTERN");
}
