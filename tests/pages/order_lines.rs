//! Orders with several lines and orders that share a parcel, from the checkout to the packing slip.

use livedrop_in_process_shop::{Shop, email, euros};
use livedrop_proto::rest::order_reference::order_reference;
use serde_json::{Value, json};

use super::browser::{Browser, PageResponse};
use super::sample_shop::{add_drop_of, add_product, sample_shop};

const PAGE: &str = "/orders/ord_1";
const FORM: &str = "/orders/ord_1/address";
/// Its sku needs escaping in a URL.
const BOWL: &str = "/orders/ord_1/lines?sku=bowl%2F%C3%A9";
const LEIPZIG: [(&str, &str); 5] =
    [("country", "DE"), ("name", "Kim Vogel"), ("line1", "Lindenweg 4"), ("postal_code", "04109"), ("city", "Leipzig")];

/// `drp_kiln` has a cart: mugs and plates for €20, bowls for €30 and free stickers, three of each.
async fn shop_with(terms: Value) -> Shop {
    let shop = sample_shop().await;
    let mut items = Vec::new();
    for (id, sku, name, price) in [
        ("mug", "mug", "Speckled Mug", 2_000),
        ("bowl", "bowl/é", "Deep Bowl", 3_000),
        ("plate", "plate", "Flat Plate", 2_000),
        ("sticker", "sticker", "Kiln Sticker", 0),
    ] {
        add_product(&shop, id, name).await;
        items.push(json!({"sku": sku, "stock": 3, "product_id": format!("prd_{id}"), "price": euros(price)}));
    }
    let mut all = json!({"title": "Winter kiln", "cart": true, "items": items, "stock": null, "per_customer_limit": 0});
    all["low_stock_threshold"] = json!(0);
    all.as_object_mut().unwrap().extend(terms.as_object().unwrap().clone());
    add_drop_of(&shop, "kiln", "prd_mug", all).await;
    shop
}

/// The drop has one mug, which ships for €5, and one plate, which does not ship.
async fn shop_with_unshipped_plate(pickup: Value) -> Shop {
    let item = |sku: &str, id: &str| json!({"sku": sku, "stock": 1, "product_id": id, "price": euros(2_000)});
    let mut items = [item("mug", "prd_mug"), item("plate", "prd_plate")];
    items[1]["no_shipping"] = json!(true);
    let rate = json!({"country": "DE", "postage": euros(500)});
    shop_with(json!({"items": items, "ships_to": [rate], "pickup": pickup})).await
}

fn market_hall(starts_at: &str, ends_at: &str) -> Value {
    json!({"place": "Market hall", "slots": [{"starts_at": starts_at, "ends_at": ends_at}]})
}

/// Shipping is €5 for the first unit and €1 for each further one. Ada has two mugs and a bowl in `ord_1`.
async fn cart() -> (Shop, Browser) {
    let rate = json!({"country": "DE", "postage": euros(500), "additional_postage": euros(100)});
    let shop = shop_with(json!({"ships_to": [rate]})).await;
    reserve(&shop, "ord_1", "mug", 2).await;
    set_line(&shop, "bowl%2F%C3%A9", 1).await;
    let ada = Browser::signed_in(&shop, "ada").await;
    (shop, ada)
}

async fn reserve(shop: &Shop, name: &str, sku: &str, quantity: u32) {
    shop.advance(10);
    let order =
        shop.call("ada", "POST /v1/orders", json!({"drop_id": "drp_kiln", "sku": sku, "quantity": quantity})).await;
    shop.name(name, order["id"].as_str().unwrap());
}

async fn set_line(shop: &Shop, sku: &str, quantity: u32) {
    shop.call("ada", &format!("PUT /v1/orders/ord_1/lines/{sku}"), json!({"quantity": quantity})).await;
}

async fn pay_to_leipzig(shop: &Shop, order: &str) {
    let address: serde_json::Map<_, _> =
        LEIPZIG.iter().map(|(name, value)| ((*name).to_owned(), json!(value))).collect();
    shop.call("ada", &format!("PUT /v1/orders/{order}/address"), address.into()).await;
    shop.pay("ada", order).await;
}

/// Posts the hidden fields that a page has in the form for `form`, and `typed`, to `action`.
async fn press(
    browser: &mut Browser,
    page: &PageResponse,
    form: &str,
    action: &str,
    typed: &[(&str, &str)],
) -> PageResponse {
    let hidden = page.form(form);
    let hidden = hidden.iter().map(|(name, value)| (name.as_str(), value.as_str()));
    browser.post(action, &hidden.chain(typed.iter().copied()).collect::<Vec<_>>()).await
}

async fn pay(browser: &mut Browser, page: &PageResponse, order: &str) -> PageResponse {
    let typed = [&LEIPZIG[..], &[("payment_method", "pm_card_ok")]].concat();
    press(browser, page, &format!("/orders/{order}/address"), &format!("/orders/{order}/pay"), &typed).await
}

async fn order(shop: &Shop, name: &str) -> Value {
    shop.finish_payments().await;
    shop.get("ada", &format!("/v1/orders/{name}")).await
}

#[track_caller]
fn assert_page(page: &PageResponse, status: u16, parts: &[&str]) {
    assert_eq!(page.status.as_u16(), status, "{}", page.text);
    for part in parts {
        assert!(page.text.contains(part), "{part} in\n{}", page.text);
    }
}

#[tokio::test]
async fn every_page_of_an_order_has_all_its_lines() {
    let (shop, mut ada) = cart().await;
    let checkout = ada.get(PAGE).await;
    let rates = "Shipping is €5 for the first item and €1 for each further item.";
    assert_page(&checkout, 200, &["2 × Speckled Mug", "Deep Bowl", "€7 (Germany)", rates, "Pay €77"]);
    assert_eq!(pay(&mut ada, &checkout, "ord_1").await.location(), PAGE);
    assert_eq!(order(&shop, "ord_1").await["amount"], euros(7_700));

    let lines = ["Speckled Mug", "€40", "Deep Bowl", "€30"];
    for url in [PAGE, "/orders", "/orders/ord_1/receipt", "/withdrawal?order=ord_1"] {
        assert_page(&ada.get(url).await, 200, &lines);
    }
    assert_page(&Browser::signed_in(&shop, "ops").await.get("/ops/orders/ord_1").await, 200, &lines);
    let mut mira = Browser::signed_in(&shop, "mira").await;
    assert_page(&mira.get("/studio/orders/ord_1").await, 200, &lines);
    for url in ["/studio", "/studio/orders", "/studio/shipping", "/studio/shipping/slips?all=on"] {
        assert_page(&mira.get(url).await, 200, &["2 × Speckled Mug", "1 × Deep Bowl"]);
    }
    let stranger = Browser::signed_in(&shop, "ben").await.get("/withdrawal?order=ord_1").await;
    assert!(!stranger.text.contains("Deep Bowl"), "{}", stranger.text);
}

#[tokio::test]
async fn changing_a_line_keeps_what_was_typed() {
    let (shop, mut ada) = cart().await;
    let (shown, half) = (ada.get(PAGE).await, &LEIPZIG[..3]);
    let more = press(&mut ada, &shown, FORM, BOWL, &[half, &[("quantity", "2")]].concat()).await;
    let more = ada.get(more.location()).await;
    assert_page(&more, 200, &["2 × Deep Bowl", "Pay €108", "value=\"Lindenweg 4\""]);
    assert!(!more.text.contains("aria-invalid=\""), "{}", more.text);
    let refused = press(&mut ada, &more, FORM, BOWL, &[half, &[("quantity", "4")]].concat()).await;
    assert_page(&refused, 409, &["role=\"alert\"", "Pay €108", "value=\"Lindenweg 4\""]);

    let back = press(&mut ada, &more, FORM, "/orders/ord_1/lines", &[&LEIPZIG[..], &[("more", "")]].concat()).await;
    assert_eq!(back.location(), "/drops/drp_kiln");
    assert_page(&ada.get(PAGE).await, 200, &["04109 Leipzig"]);

    let removed = press(&mut ada, &more, FORM, "/orders/ord_1/lines", &[("sku", "mug"), ("quantity", "0")]).await;
    let removed = ada.get(removed.location()).await;
    assert_page(&removed, 200, &["Pay €66"]);
    assert_eq!(press(&mut ada, &removed, FORM, BOWL, &[("quantity", "0")]).await.location(), "/drops/drp_kiln");
    assert_eq!(order(&shop, "ord_1").await["status"], "cancelled");
}

#[tokio::test]
async fn a_cart_that_was_changed_elsewhere_is_shown_before_it_is_charged() {
    let (shop, mut ada) = cart().await;
    let shown = ada.get(PAGE).await;
    // The total stays the same.
    set_line(&shop, "plate", 2).await;
    set_line(&shop, "mug", 0).await;
    let checked = press(&mut ada, &shown, FORM, FORM, &[&LEIPZIG[..], &[("check", "")]].concat()).await;
    let again = pay(&mut ada, &shown, "ord_1").await;
    for page in [&checked, &again] {
        assert_page(
            page,
            409,
            &[
                "Your cart has changed. Added: 2 × Flat Plate. Removed: 2 × Speckled Mug.",
                "2 × Flat Plate",
                "Pay €77",
                "value=\"Leipzig\"",
            ],
        );
    }
    assert_eq!(order(&shop, "ord_1").await["payment"], Value::Null);
    assert_eq!(pay(&mut ada, &again, "ord_1").await.location(), PAGE);
    assert_eq!(order(&shop, "ord_1").await["status"], "confirmed");
}

#[tokio::test]
async fn an_item_that_was_taken_down_is_removed_before_the_rest_is_paid() {
    let (shop, mut ada) = cart().await;
    let shown = ada.get(PAGE).await;
    shop.call("ops", "PUT /v1/admin/takedowns/prd_bowl", json!({"ground": "illegal", "reason": "A copy."})).await;
    let blocked = pay(&mut ada, &shown, "ord_1").await;
    assert_page(&blocked, 409, &["No longer for sale", "Remove it to continue."]);
    assert!(!blocked.text.contains("id=\"pay\""), "{}", blocked.text);
    let rest = press(&mut ada, &blocked, FORM, BOWL, &[("quantity", "0")]).await;
    let rest = ada.get(rest.location()).await;
    assert_eq!(pay(&mut ada, &rest, "ord_1").await.location(), PAGE);
    assert_eq!(order(&shop, "ord_1").await["amount"], euros(4_600));
}

#[tokio::test]
async fn a_free_cart_is_confirmed_for_pickup_and_counted_per_item() {
    let slot = json!({"starts_at": "2026-11-24T09:00:00Z", "ends_at": "2026-11-24T10:00:00Z"});
    let shop = shop_with(json!({"pickup": {"place": "Market hall", "slots": [slot]}})).await;
    reserve(&shop, "ord_1", "sticker", 2).await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    let shown = ada.get(PAGE).await;
    assert_page(&shown, 200, &[">Confirm order</button>"]);
    let typed = [("pickup_name", "Kim"), ("slot", "2026-11-24T09:00:00Z")];
    assert_eq!(press(&mut ada, &shown, FORM, "/orders/ord_1/pay", &typed).await.location(), PAGE);
    assert_eq!(order(&shop, "ord_1").await["status"], "confirmed");

    reserve(&shop, "ord_2", "mug", 1).await;
    shop.call("ada", "PUT /v1/orders/ord_2/lines/plate", json!({"quantity": 3})).await;
    shop.call("ada", "PUT /v1/orders/ord_2/pickup", json!({"name": "Kim", "starts_at": typed[1].1})).await;
    shop.pay("ada", "ord_2").await;
    let list = Browser::signed_in(&shop, "mira").await.get("/studio/shipping/pickups?at=2026-11-24T09:00:00Z").await;
    assert_page(&list, 200, &["<bdi>Flat Plate</bdi>", "3 × Flat Plate", "1 × Speckled Mug", "2 × Kiln Sticker"]);
}

#[tokio::test]
async fn the_price_of_an_item_without_shipping_names_no_postage() {
    let market = market_hall("2026-11-24T09:00:00Z", "2026-11-24T10:00:00Z");
    for (pickup, words) in [(market, "pickup only: Market hall"), (Value::Null, "needs no shipping")] {
        let shop = shop_with_unshipped_plate(pickup).await;
        let mut visitor = Browser::new(&shop);
        assert_page(&visitor.get("/drops/drp_kiln?sku=mug").await, 200, &["price-terms quiet\">plus €5 shipping"]);
        let plate = visitor.get("/drops/drp_kiln?sku=plate").await;
        assert_page(&plate, 200, &[&format!("price-terms quiet\">{words}")]);
        assert!(!plate.text.contains("plus €5 shipping"), "{}", plate.text);
    }
}

#[tokio::test]
async fn an_item_is_not_offered_after_its_last_pickup_time() {
    let shop = shop_with_unshipped_plate(market_hall("2026-11-23T13:20:00Z", "2026-11-23T13:30:00Z")).await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    let plate = "/drops/drp_kiln?sku=plate";
    assert_page(&ada.get(plate).await, 200, &["data-item=\"1\" data-state=\"free\""]);

    shop.advance_to("2026-11-23T13:30:00Z");
    let grid = ada.get("/drops/drp_kiln").await;
    assert_page(&grid, 200, &["data-item=\"0\" data-state=\"free\"", "No pickup times left"]);
    let page = ada.get(plate).await;
    assert_page(&page, 200, &["data-item=\"1\" data-state=\"no-pickup-time\"", "No pickup times left"]);
}

#[tokio::test]
async fn buyers_and_waiters_are_told_when_an_item_has_no_pickup_time_left() {
    let pickup = market_hall("2026-11-23T13:20:00Z", "2026-11-23T13:30:00Z");
    let shop = shop_with_unshipped_plate(pickup).await;
    shop.advance_to("2026-11-23T13:29:00Z");
    reserve(&shop, "ord_1", "plate", 1).await;
    shop.call("ben", "PUT /v1/drops/drp_kiln/waitlist", json!({"sku": "plate"})).await;
    shop.advance_to("2026-11-23T13:30:00Z");
    shop.call("ada", "POST /v1/orders/ord_1/cancel", Value::Null).await;

    let (status, problem) =
        shop.try_call("fan", "POST /v1/orders", json!({"drop_id": "drp_kiln", "sku": "plate", "quantity": 1})).await;
    assert_eq!((status, problem["code"].as_str()), (409, Some("item_unavailable")));
    assert_eq!(problem["detail"], "This item can only be picked up, and there are no pickup times left.");
    let page = Browser::signed_in(&shop, "ben").await.get("/drops/drp_kiln").await;
    assert_page(&page, 200, &["You keep your place in case a time is added."]);
    assert!(!page.text.contains("at your limit"), "{}", page.text);
}

#[tokio::test]
async fn an_item_without_shipping_is_picked_up_if_the_drop_offers_that() {
    let pickup = market_hall("2026-11-24T09:00:00Z", "2026-11-24T10:00:00Z");
    let shop = shop_with_unshipped_plate(pickup).await;
    reserve(&shop, "ord_1", "plate", 1).await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    let shown = ada.get("/orders/ord_1?delivery=shipping").await;
    assert_page(&shown, 200, &["id=\"pickup\"", "Pay €20"]);
    assert!(!shown.text.contains("Have it shipped instead"), "{}", shown.text);

    let choice = json!({"name": "Kim", "starts_at": "2026-11-24T09:00:00Z"});
    shop.call("ada", "PUT /v1/orders/ord_1/pickup", choice).await;
    shop.pay("ada", "ord_1").await;
    let list = Browser::signed_in(&shop, "mira").await.get("/studio/shipping/pickups?at=2026-11-24T09:00:00Z").await;
    assert_page(&list, 200, &["1 × Flat Plate"]);
}

#[tokio::test]
async fn the_page_of_a_pickup_shows_a_delay_and_warns_if_it_reaches_the_pickup() {
    let shop = shop_with_unshipped_plate(market_hall("2026-11-28T09:00:00Z", "2026-11-28T10:00:00Z")).await;
    reserve(&shop, "ord_1", "plate", 1).await;
    shop.call("ada", "PUT /v1/orders/ord_1/pickup", json!({"name": "Kim", "starts_at": "2026-11-28T09:00:00Z"})).await;
    shop.pay("ada", "ord_1").await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    assert!(!ada.get(PAGE).await.text.contains("a delay"));

    for (day, is_too_early) in [(27, false), (28, true)] {
        let delay = json!({"ships_by": format!("2026-11-{day}"), "reason": "No <clay>."});
        shop.call("mira", "POST /v1/drops/drp_kiln/delay", delay).await;
        let page = ada.get(PAGE).await;
        assert_page(&page, 200, &[&format!("a delay until {day} November: No &#60;clay&#62;.")]);
        assert_eq!(page.text.contains("may not be ready at your pickup time"), is_too_early, "{}", page.text);
    }
}

#[tokio::test]
async fn a_pickup_is_checked_before_a_card_is_asked_for() {
    let slot = json!({"starts_at": "2026-11-24T09:00:00Z", "ends_at": "2026-11-24T10:00:00Z"});
    for has_cart in [true, false] {
        let shop = shop_with(json!({"cart": has_cart, "pickup": {"place": "Market hall", "slots": [slot]}})).await;
        reserve(&shop, "ord_1", "mug", 1).await;
        let mut ada = Browser::signed_in(&shop, "ada").await;
        let shown = ada.get(PAGE).await;
        let typed = |slot| [("pickup_name", "Kim"), ("slot", slot), ("check", "")];
        let refused = press(&mut ada, &shown, FORM, FORM, &typed("2026-11-24T08:00:00Z")).await;
        assert_page(&refused, 422, &["id=\"pickup\"", "id=\"field-slot-error\"", "value=\"Kim\""]);
        assert_eq!(press(&mut ada, &shown, FORM, FORM, &typed("2026-11-24T09:00:00Z")).await.location(), PAGE);
        assert_eq!(order(&shop, "ord_1").await["status"], "reserved");
    }
}

#[tokio::test]
async fn a_withdrawn_line_is_suggested_for_its_refund_and_restocked() {
    let (shop, mut ada) = cart().await;
    pay_to_leipzig(&shop, "ord_1").await;
    let (form, address) = (ada.get("/withdrawal?order=ord_1").await, email("ada"));
    let typed = |mugs, bowls| [("name", "Kim"), ("email", address.as_str()), ("units", mugs), ("units", bowls)];
    for (mugs, bowls) in [("0", "0"), ("3", "0")] {
        let refused = press(&mut ada, &form, "/withdrawal", "/withdrawal", &typed(mugs, bowls)).await;
        assert_page(&refused, 422, &["Choose at least one item", "value=\"Kim\""]);
    }
    assert_page(&press(&mut ada, &form, "/withdrawal", "/withdrawal", &typed("0", "1")).await, 200, &["1 × Deep Bowl"]);

    let mut mira = Browser::signed_in(&shop, "mira").await;
    assert_page(&mira.get("/studio/orders/ord_1").await, 200, &["Partially withdrawn", "1 withdrawn"]);
    let refund = "/studio/orders/ord_1/refund";
    assert_page(&mira.get(refund).await, 200, &["Quantity of <bdi>Deep Bowl", "field-units-1-hint\" value=\"1\""]);
    let too_many = mira.get(&format!("{refund}/review?what=part&units=&units=2")).await;
    assert_page(&too_many, 422, &["field-units-1-error\">Enter 1 or fewer."]);
    let review = mira.get(&format!("{refund}/review?what=part&units=&units=1")).await;
    assert_page(&review, 200, &["1 × Deep Bowl", ">Refund €30</button>"]);
    assert_eq!(press(&mut mira, &review, refund, refund, &[("restock", "on")]).await.status, 303);
    assert_eq!(order(&shop, "ord_1").await["lines"][1]["refunded_units"], 1);
    assert_eq!(shop.get("", "/v1/drops/drp_kiln").await["items"][1]["available"], 3);

    let slip = mira.get("/studio/shipping/slips?all=on").await;
    assert_page(&slip, 200, &["2 × Speckled Mug"]);
    assert!(!slip.text.contains("Deep Bowl") && !slip.text.contains("withdrew"), "{}", slip.text);
}

#[tokio::test]
async fn a_withdrawn_line_that_was_paid_back_as_an_amount_is_removed_once_and_without_money() {
    let (shop, mut ada) = cart().await;
    pay_to_leipzig(&shop, "ord_1").await;
    let lines = json!([{"sku": "mug", "units": 1}]);
    let notice = json!({"name": "Kim", "order_id": "ord_1", "email": email("ada"), "lines": lines});
    shop.call("ada", "POST /v1/withdrawal_notices", notice).await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let refund = "/studio/orders/ord_1/refund";
    let by_amount = mira.get(&format!("{refund}/review?what=part&amount=20")).await;
    assert_page(&by_amount, 200, &["The other items are still to be delivered."]);
    press(&mut mira, &by_amount, refund, refund, &[]).await;
    shop.finish_payments().await;

    let url = format!("{refund}/review?what=part&units=1&units=");
    let first = mira.get(&url).await;
    let second = mira.get(&url).await;
    assert_page(&first, 200, &["Already refunded for them", "No money goes back.", ">Remove 1 item</button>"]);
    let removed = press(&mut mira, &first, refund, refund, &[]).await;
    let page = mira.get(removed.location()).await;
    assert_page(&page, 200, &["Items removed from the order.", "To ship", "1 still to deliver", "1 refunded"]);
    assert_page(&press(&mut mira, &second, refund, refund, &[]).await, 409, &["has had a refund since"]);
    assert_eq!(order(&shop, "ord_1").await["payment"]["refunded"]["amount"], 2_000);
    assert_page(&ada.get(PAGE).await, 200, &["1 still to deliver", "Items removed"]);
    assert_page(&mira.get("/studio/drops/drp_kiln").await, 200, &["1 sold · 1 refunded</span>"]);
    assert_page(
        &mira.get("/studio/drops/drp_kiln/items").await,
        200,
        &["€30 revenue", "1 sold, €20 revenue · 1 refunded"],
    );
}

/// Ada has paid `ord_1`, and `ord_2` with a plate for the same parcel.
async fn shared_parcel() -> (Shop, Browser) {
    let (shop, _) = cart().await;
    pay_to_leipzig(&shop, "ord_1").await;
    reserve(&shop, "ord_2", "plate", 1).await;
    pay_to_leipzig(&shop, "ord_2").await;
    let mira = Browser::signed_in(&shop, "mira").await;
    (shop, mira)
}

async fn tracking_numbers(shop: &Shop) -> Vec<Value> {
    let mut numbers = Vec::new();
    for order in ["ord_1", "ord_2"] {
        numbers.push(shop.get("ada", &format!("/v1/orders/{order}/shipments")).await["items"][0]["number"].clone());
    }
    numbers
}

#[tokio::test]
async fn a_later_order_is_told_that_it_joins_the_parcel() {
    let (shop, mut ada) = cart().await;
    pay_to_leipzig(&shop, "ord_1").await;
    reserve(&shop, "ord_2", "plate", 1).await;
    let (shown, reference) = (ada.get("/orders/ord_2").await, order_reference(&shop.with_ids("ord_1")));
    assert_page(&shown, 200, &[&format!("Ships with your order {reference}"), "Pay €21"]);

    shop.call("mira", "POST /v1/orders/ord_1/shipments", json!({"carrier": "DHL"})).await;
    let again = pay(&mut ada, &shown, "ord_2").await;
    assert_page(&again, 409, &["your total is €25", "Pay €25"]);
    assert_eq!(pay(&mut ada, &again, "ord_2").await.location(), "/orders/ord_2");
}

#[tokio::test]
async fn the_orders_of_a_parcel_share_a_slip_and_a_tracking_number() {
    const BULK: &str = "/studio/shipping/ship";
    let (shop, mut mira) = shared_parcel().await;
    for url in ["/studio/shipping/slips?order=ord_2", "/studio/shipping/slips?slips=page"] {
        let slips = mira.get(url).await;
        assert_page(&slips, 200, &["1 × Flat Plate", "2 × Speckled Mug", "1 × Deep Bowl"]);
        assert_eq!(slips.text.matches("<address>").count(), 1);
    }
    let form = mira.get(&format!("{BULK}?order=ord_2&order=ord_1")).await;
    assert_page(&form, 200, &["Mark 2 orders as shipped"]);
    for _ in 0..2 {
        let done = press(&mut mira, &form, BULK, BULK, &[("carrier", "DHL"), ("ord_2", "001")]).await;
        assert_page(&mira.get(done.location()).await, 200, &["2 orders marked as shipped."]);
    }
    assert_eq!(tracking_numbers(&shop).await, ["001", "001"]);
}

#[tokio::test]
async fn the_refund_form_promises_no_shipping_that_another_order_may_need() {
    let (_shop, mut mira) = shared_parcel().await;
    assert_page(&mira.get("/studio/orders/ord_1/refund").await, 200, &["Everything (up to €77)"]);
}

#[tokio::test]
async fn an_order_of_the_same_parcel_is_shipped_only_if_it_is_ticked() {
    const BULK: &str = "/studio/shipping/ship";
    for is_ticked in [false, true] {
        let (shop, mut mira) = shared_parcel().await;
        let form = mira.get(&format!("{BULK}?order=ord_1")).await;
        assert_page(&form, 200, &["Mark 1 order as shipped", "name=\"joined\" value=\"ord_2\">", "1 × Flat Plate"]);
        let mut typed = vec![("carrier", "DHL"), ("ord_1", "001")];
        typed.extend(is_ticked.then_some(("joined", "ord_2")));
        press(&mut mira, &form, BULK, BULK, &typed).await;
        assert_eq!(tracking_numbers(&shop).await, [json!("001"), json!(is_ticked.then_some("001"))]);
    }
}

#[tokio::test]
async fn an_order_is_shipped_although_the_one_that_it_joins_is_on_hold() {
    let (shop, mut mira) = shared_parcel().await;
    let notice = json!({"name": "Kim", "email": email("ada"), "order_id": "ord_1"});
    shop.call("ada", "POST /v1/withdrawal_notices", notice).await;
    for url in ["/studio/shipping", "/studio/shipping/slips?slips=page", "/studio/shipping/ship?order=ord_2"] {
        let page = mira.get(url).await;
        assert_page(&page, 200, &["1 × Flat Plate"]);
        assert!(!page.text.contains("Deep Bowl"), "{}", page.text);
    }
}

#[tokio::test]
async fn an_order_is_shipped_in_two_parcels() {
    const SHIP: &str = "/studio/orders/ord_1/ship";
    let (shop, mut ada) = cart().await;
    pay_to_leipzig(&shop, "ord_1").await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let form = mira.get("/studio/orders/ord_1").await;
    let typed =
        |number, mugs, bowls| [("carrier", "DHL"), ("number", number), ("units:mug", mugs), ("units:bowl/é", bowls)];
    for (mugs, bowls) in [("0", ""), ("3", "0"), ("one", "1")] {
        let refused = press(&mut mira, &form, SHIP, SHIP, &typed("001", mugs, bowls)).await;
        assert_page(&refused, 422, &["Enter how many of each item", "value=\"001\"", &format!("value=\"{mugs}\"")]);
    }
    for _ in 0..2 {
        let done = press(&mut mira, &form, SHIP, SHIP, &typed("001", "1", "0")).await;
        assert_page(&mira.get(done.location()).await, 200, &["The rest of the order is still to ship."]);
    }
    for url in ["/studio/orders/ord_1", "/studio/shipping", "/studio/shipping/slips?order=ord_1"] {
        assert_page(&mira.get(url).await, 200, &["1 × Speckled Mug", "1 × Deep Bowl"]);
    }
    let rest = ["Part of your order has shipped", "Still to come:", "1 × Speckled Mug; 1 × Deep Bowl"];
    assert_page(&ada.get(PAGE).await, 200, &rest);
    let review = mira.get("/studio/orders/ord_1/refund/review?what=part&units=1&units=0").await;
    assert_page(&review, 200, &["Of these, no longer to be delivered"]);

    let form = mira.get("/studio/orders/ord_1").await;
    let refused = press(&mut mira, &form, SHIP, SHIP, &typed("001", "1", "1")).await;
    assert_page(&refused, 422, &["An earlier parcel of this order has this tracking number."]);
    press(&mut mira, &form, SHIP, SHIP, &typed("002", "1", "1")).await;
    assert_page(&ada.get(PAGE).await, 200, &["Your order has shipped", "001", "002"]);
    let sale = shop.get("mira", "/v1/me/sales/ord_1").await;
    assert_eq!(sale["fulfillment"], "shipped");
    assert_eq!(sale["shipments"][0]["lines"], json!([{"sku": "mug", "units": 1}]));
}

#[tokio::test]
async fn the_checkout_follows_the_shipping_of_its_items() {
    let item = |sku: &str, id: &str| json!({"sku": sku, "stock": 3, "product_id": id, "price": euros(2_000)});
    let mut items = [item("mug", "prd_mug"), item("plate", "prd_plate"), item("pattern", "prd_sticker")];
    items[1]["postage"] = euros(1_200);
    items[2]["no_shipping"] = json!(true);
    let rate = json!({"country": "DE", "postage": euros(500), "additional_postage": euros(100)});
    let shop = shop_with(json!({"items": items, "ships_to": [rate]})).await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    let terms = ["shipping from €5, depending on the item", "Flat Plate (€12)", "Kiln Sticker (needs no shipping)"];
    assert_page(&ada.get("/drops/drp_kiln").await, 200, &terms);

    reserve(&shop, "ord_1", "pattern", 1).await;
    let download = ada.get(PAGE).await;
    assert_page(&download, 200, &["Pay €20"]);
    assert!(!download.text.contains("id=\"address\""), "{}", download.text);
    set_line(&shop, "mug", 1).await;
    let checkout = ada.get(PAGE).await;
    assert_eq!(pay(&mut ada, &checkout, "ord_1").await.location(), PAGE);
    assert_eq!(order(&shop, "ord_1").await["amount"], euros(4_500));

    // The plate pays in full now, and the mug as a further item.
    reserve(&shop, "ord_2", "plate", 1).await;
    let checkout = ada.get("/orders/ord_2").await;
    assert_page(&checkout, 200, &["Pay €28"]);
    assert_eq!(pay(&mut ada, &checkout, "ord_2").await.location(), "/orders/ord_2");
    let slip = Browser::signed_in(&shop, "mira").await.get("/studio/shipping/slips?order=ord_1").await;
    assert!(slip.text.contains("Flat Plate") && !slip.text.contains("Kiln Sticker"), "{}", slip.text);
}

#[tokio::test]
async fn corrections_apply_to_all_orders_of_a_parcel() {
    let (shop, mut ada) = cart().await;
    pay_to_leipzig(&shop, "ord_1").await;
    let before_joining = ada.get(PAGE).await;
    reserve(&shop, "ord_2", "plate", 1).await;
    shop.call("ada", "PUT /v1/orders/ord_2/address", Value::from_iter(LEIPZIG)).await;
    let mut mira = Browser::signed_in(&shop, "mira").await;

    let moved = LEIPZIG.map(|(name, value)| (name, if name == "line1" { "Nebenweg 1" } else { value }));
    let refused = press(&mut ada, &before_joining, FORM, FORM, &moved).await;
    assert_page(&refused, 409, &["role=\"alert\"", "value=\"Nebenweg 1\""]);

    pay_to_leipzig(&shop, "ord_2").await;
    let address = "/studio/orders/ord_1/address";
    assert_eq!(mira.submit_form(address, address, &moved).await.status, 303);
    assert_eq!(shop.get("ada", "/v1/orders/ord_2/address").await["line1"], "Nebenweg 1");

    let (page, ship) = (mira.get("/studio/orders/ord_1").await, "/studio/orders/ord_1/ship");
    assert_page(&page, 200, &["name=\"joined\" value=\"ord_2\" checked"]);
    press(&mut mira, &page, ship, ship, &[("carrier", "DHL"), ("number", "001"), ("joined", "ord_2")]).await;
    let id = &shop.get("mira", "/v1/me/sales/ord_1").await["shipments"][0]["id"];
    let edit = format!("/studio/orders/ord_1/shipments/{id}");
    mira.submit_form(&edit, &edit, &[("carrier", "DHL"), ("number", "002")]).await;
    assert_eq!(tracking_numbers(&shop).await, ["002", "002"]);
    mira.submit_form(&edit, &format!("{edit}/undo"), &[]).await;
    assert_eq!(tracking_numbers(&shop).await, [Value::Null, Value::Null]);
}

#[tokio::test]
async fn a_notice_about_an_order_has_the_photo_of_its_item() {
    let shop = sample_shop().await;
    let mut items = Vec::new();
    for sku in ["jug", "vase"] {
        let id = format!("prd_{sku}");
        let product =
            json!({"name": sku, "price": euros(2_000), "image_url": format!("https://images.example/{sku}.jpg")});
        shop.add_product("mira", &id, product).await;
        items.push(json!({"sku": sku, "stock": 3, "product_id": id}));
    }
    add_drop_of(&shop, "kiln", "prd_jug", json!({"items": items, "stock": null, "low_stock_threshold": 0})).await;
    reserve(&shop, "ord_1", "vase", 1).await;
    shop.pay("ada", "ord_1").await;

    let inbox = Browser::signed_in(&shop, "ada").await.get("/inbox").await.text;
    let notice = inbox.split("<li>").find(|notice| notice.contains("paid and confirmed")).unwrap();
    assert!(notice.contains("vase.jpg"), "{notice}");
}
