//! Shipping orders, one by one and in bulk.

use http::header;

use super::*;

const BULK: &str = "/studio/shipping/ship";

async fn tracking(shop: &Shop, order: &str) -> Vec<String> {
    let shipments = shop.get("ada", &format!("/v1/orders/{order}/shipments")).await;
    let label =
        |sent: &Value| format!("{} {}", sent["carrier"].as_str().unwrap(), sent["number"].as_str().unwrap_or("-"));
    shipments["items"].as_array().unwrap().iter().map(label).collect()
}

#[tokio::test]
async fn a_shipment_is_recorded_corrected_and_undone() {
    let (shop, mut mira) = shop_that_ships().await;
    buy(&shop, "ada", "ord_1", "drp_mug", 1, address("Kim Vogel")).await;
    let (order, action) = (mira.get("/studio/orders/ord_1").await, "/studio/orders/ord_1/ship");
    let refused = submit(&mut mira, &order, action, &[("carrier", "DHL"), ("link", "ftp://dhl.example")]).await;
    assert_page(&refused, 422, &["field-link-error\">Enter a link", "value=\"DHL\"", "value=\"ftp://dhl.example\""]);
    for _ in 0..2 {
        let sent = submit(&mut mira, &order, action, &[("carrier", "DHL"), ("number", " JJD0099TYPO ")]).await;
        assert_page(&mira.get(sent.location()).await, 200, &["Marked as shipped.", "tracking-id=JJD0099TYPO\""]);
    }
    assert_eq!(tracking(&shop, "ord_1").await, ["DHL JJD0099TYPO"]);
    assert_page(&mira.get("/studio/shipping").await, 200, &["Nothing to ship"]);

    let edit = link(&mira.get("/studio/shipping?status=shipped").await, "Edit");
    let form = mira.get(&edit).await;
    assert_page(&form, 200, &["value=\"JJD0099TYPO\"", "type=\"url\" value=\"\""]);
    assert_page(&submit(&mut mira, &form, &edit, &[("number", "JJD1")]).await, 422, &["field-carrier-error", "JJD1"]);
    let corrected = [("carrier", "Bike courier"), ("number", "0034"), ("link", "https://bike.example/0034")];
    assert_eq!(submit(&mut mira, &form, &edit, &corrected).await.status, 303);
    assert_eq!(tracking(&shop, "ord_1").await, ["Bike courier 0034"]);
    let of_buyer = Browser::signed_in(&shop, "ada").await.get("/orders/ord_1").await;
    assert_page(&of_buyer, 200, &["href=\"https://bike.example/0034\""]);
    assert!(!of_buyer.text.contains("TYPO") && !of_buyer.text.contains("ord_1/address"), "{}", of_buyer.text);

    for _ in 0..2 {
        let undone = submit(&mut mira, &form, &format!("{edit}/undo"), &[]).await;
        assert_page(&mira.get(undone.location()).await, 200, &["Shipment removed.", "Mark as shipped"]);
    }
    assert_eq!(listed(&mira.get("/studio/shipping").await), ["ord_1"]);
}

#[tokio::test]
async fn selected_orders_of_several_drops_are_shipped_once_with_a_remembered_carrier() {
    let (shop, mut mira) = shop_that_ships().await;
    for (order, drop) in [("ord_1", "drp_mug"), ("ord_2", "drp_tee"), ("ord_3", "drp_tee"), ("ord_4", "drp_tee")] {
        buy(&shop, "ada", order, drop, 1, address("Kim Vogel")).await;
    }
    assert_eq!(listed(&mira.get("/studio/shipping?drop=drp_mug").await), ["ord_1"]);
    let nothing = mira.get(BULK).await;
    assert_page(&mira.get(nothing.location()).await, 200, &["Select at least one order."]);

    let form = mira.get(&format!("{BULK}?order=ord_1&order=ord_2&order=ord_3")).await;
    assert_page(&form, 200, &["Mark 3 orders as shipped"]);
    let (long, typed) =
        ("1".repeat(201), |second| [("carrier", "Correos España"), ("ord_1", "001"), ("ord_2", second)]);
    assert_page(&submit(&mut mira, &form, BULK, &typed(&long)).await, 422, &["value=\"001\"", "Enter one tracking"]);
    // One of them is shipped in another window.
    ship(&shop, "ord_3", "003").await;
    let changed = submit(&mut mira, &form, BULK, &[&typed("")[..], &[("ord_3", "333")]].concat()).await;
    assert_page(&changed, 409, &["value=\"001\"", "Mark 2 orders as shipped", &reference(&shop, "ord_3")]);
    assert!(tracking(&shop, "ord_1").await.is_empty());

    for _ in 0..2 {
        let done = submit(&mut mira, &changed, BULK, &typed("")).await;
        let list = mira.get(done.location()).await;
        assert_page(&list, 200, &["2 orders marked as shipped."]);
        assert_eq!(listed(&list), ["ord_4"]);
    }
    for (order, expected) in [("ord_1", "Correos España 001"), ("ord_2", "Correos España -"), ("ord_3", "DHL 003")] {
        assert_eq!(tracking(&shop, order).await, [expected]);
    }
    assert_page(&mira.get("/studio/orders/ord_4").await, 200, &["value=\"Correos España\""]);
    let elsewhere = Browser::signed_in(&shop, "mira").await.get(&format!("{BULK}?all=on")).await;
    assert_page(&elsewhere, 200, &["value=\"DHL\""]);
}

#[tokio::test]
async fn full_lists_with_long_names_are_paged_and_cut_no_name() {
    let (shop, mut mira) = shop_that_ships().await;
    for index in 0..15 {
        add_drop(&shop, &format!("long{index}"), &"<W>".repeat(30), shipping_terms()).await;
    }
    let orders: Vec<String> = (0..52).map(|index| format!("ord_{index}")).collect();
    for order in &orders {
        buy(&shop, "ada", order, "drp_long0", 1, address(&"山'".repeat(50))).await;
    }
    shop.call("mira", "PATCH /v1/me", json!({"language": "fr"})).await;
    let ticked: String = orders[2..].iter().map(|order| format!("&order={order}")).collect();
    let selection = format!("{BULK}?drop=drp_long0{ticked}");
    let shared = "/studio/drops/drp_long0/shared-addresses";
    let group = format!("{shared}?group=ord_1");
    let all = "/studio/shipping/shared-addresses?group=ord_1";
    for url in ["/studio/orders", "/studio/shipping?drop=drp_long0", &selection, shared, &group, all] {
        let page = mira.get(url).await;
        assert_page(&page, 200, &[&"山&#39;".repeat(50)]);
    }
    shop.call("mira", "PATCH /v1/me", json!({"language": "en"})).await;
    let first = mira.get("/studio/shipping").await;
    assert_eq!(listed(&first).len(), 50);
    let cursor = first.text.split("name=\"cursor\" value=\"").nth(1).unwrap().split('"').next().unwrap();
    let second = mira.get(&format!("/studio/orders?status=to_ship&order=ord_51&cursor={cursor}")).await;
    assert_eq!(listed(&second), ["ord_1", "ord_0"]);
    assert_page(&second, 200, &["name=\"all\" value=\"ord_51\" checked", "1 more on other pages"]);
    let first = mira.get("/studio/orders?drop=drp_long0").await;
    assert_eq!(listed(&mira.get(&link(&first, "Next page")).await)[0], "ord_1");
    let slips = mira.get("/studio/shipping/slips?drop=drp_long0&slips=page").await;
    for (url, count) in [(link(&slips, "Next slips"), 2), (link(&slips, "Show up to 500"), 52)] {
        assert_eq!(mira.get(&url).await.text.matches("<address>").count(), count);
    }
    let group = link(&mira.get(shared).await, "More orders to this address");
    let rest = link(&mira.get(&group).await, "More orders to this address");
    assert_eq!(mira.get(&rest).await.text.matches("name=\"order\"").count(), 2);
    assert_page(&mira.get(&format!("{selection}&order=ord_0")).await, 200, &["Mark 51 orders as shipped"]);
    let too_many: String = (0..=100).map(|index| format!("&order=ord_more{index}")).collect();
    assert_eq!(mira.get(&format!("{selection}{too_many}")).await.status, 400);

    let form = mira.get(&selection).await;
    let number = "0".repeat(200);
    let numbers = orders[2..].iter().map(|order| (order.as_str(), number.as_str()));
    let done = submit(&mut mira, &form, BULK, &numbers.chain([("carrier", "DHL")]).collect::<Vec<_>>()).await;
    assert_page(&mira.get(done.location()).await, 200, &["50 orders marked as shipped."]);
    let shipped = mira.get("/studio/shipping?status=shipped").await;
    assert_page(&shipped, 200, &[&format!("DHL {number}"), &"&#60;W&#62;".repeat(30)]);
}

#[tokio::test]
async fn a_slip_has_the_address_in_local_order_and_the_phone_number() {
    let (shop, mut mira) = shop_that_ships().await;
    let address = json!({
        "name": "Sam Doe", "line1": "8 Calle Sol", "city": "San Juan", "postal_code": "00901", "country": "PR",
        "phone": "+1 787 555 0100",
    });
    buy(&shop, "ada", "ord_1", "drp_mug", 3, address).await;
    shop.call("mira", "POST /v1/orders/ord_1/refunds", json!({"units": 1})).await;
    let single = link(&mira.get("/studio/orders/ord_1").await, "Packing slip");
    for url in [&single, "/studio/shipping/slips?drop=drp_mug&slips=page", "/studio/shipping/slips?all=on"] {
        let parts = ["<bdi>Sam Doe</bdi>", "+1 787 555 0100", "2 × Heron Mug", &reference(&shop, "ord_1")];
        let slips = mira.get(url).await;
        assert_page(&slips, 200, &parts);
        assert!(slips.text.find("San Juan").unwrap() < slips.text.find("00901<").unwrap(), "{}", slips.text);
    }
}

#[tokio::test]
async fn a_table_of_shipments_is_exported_and_imported() {
    let (shop, mut mira) = shop_that_ships().await;
    for (order, drop) in [("ord_1", "drp_mug"), ("ord_2", "drp_tee"), ("ord_3", "drp_tee")] {
        buy(&shop, "ada", order, drop, 1, address("Kim Vogel")).await;
    }
    for (url, count) in [("/studio/shipping/export", 3), ("/studio/shipping/export?drop=drp_tee", 2)] {
        let file = mira.get(url).await.text;
        let rows: Vec<&str> = file.split_terminator("\r\n").collect();
        assert!(rows.len() == count + 1 && rows[0].starts_with("order_id\t"), "{file}");
        assert!(rows[1..].iter().all(|row| row.starts_with("ord_") && row.contains("\tLindenweg 4\t")), "{file}");
    }
    let file = mira.get("/studio/shipping/export?drop=drp_tee").await;
    assert_eq!(file.header(header::CONTENT_DISPOSITION), "attachment; filename=\"drp_tee-parcels.csv\"");

    let (url, table) =
        ("/studio/shipping/import", "order_id,carrier\r\nord_1,DHL\r\nord_low,DHL\r\nord_2,DHL\r\nord_3,\r\n");
    let done = mira.submit_form(url, url, &[("table", table)]).await;
    assert_page(&done, 200, &["2 shipments added.", "Skipped without a carrier: 1.", "line 3", "ord_low,DHL"]);
    let token = done.hidden(url, "form_token");
    let again = mira.post(url, &[("form_token", &token), ("table", table)]).await;
    assert_page(&again, 200, &["0 shipments added.", "Already imported: 2."]);
    let refused = mira.submit_form(url, url, &[("table", "[7,DHL")]).await;
    assert_page(&refused, 422, &["id=\"table-error\"", "7,DHL</textarea>"]);
}

#[tokio::test]
async fn an_order_with_test_money_is_kept_apart_once_the_shop_is_live() {
    use livedrop_domain::books::payments::{GatewayMode, ReportGateway, SettingSource};
    use livedrop_domain::operating::members::Register;

    let (shop, mut mira) = shop_that_ships().await;
    buy(&shop, "ada", "ord_1", "drp_mug", 1, address("Kim Vogel")).await;
    let mut lists_it = async || {
        let paths = ["/studio/shipping/slips?all=on", "/studio/shipping", "/studio/shipping/slips?slips=page"];
        let mut found = Vec::new();
        for path in paths {
            let page = mira.get(path).await.text;
            found.push((page.contains("Kim Vogel"), page.contains("Test payment")));
        }
        found
    };
    let parcels = async || shop.get("mira", "/v1/drops/drp_mug/shipments").await["items"].as_array().unwrap().len();
    assert_eq!((lists_it().await, parcels().await), (vec![(true, false); 3], 1));

    shop.backend().execute(Register { node_id: 9, incarnation: [9; 16], secret: None });
    shop.backend().execute(ReportGateway { node_id: 9, mode: GatewayMode::StripeLive, source: SettingSource::Named });
    assert_eq!((lists_it().await, parcels().await), (vec![(false, false); 3], 0));
}

#[tokio::test]
async fn orders_to_one_address_are_found_and_refunded_across_drops() {
    const PAGE: &str = "/studio/shipping/shared-addresses";
    let (shop, mut mira) = shop_that_ships().await;
    for (order, drop) in [("ord_old", "drp_mug"), ("ord_1", "drp_mug"), ("ord_2", "drp_tee")] {
        buy(&shop, "ada", order, drop, 1, address("Ada Lind")).await;
    }
    super::ship(&shop, "ord_old", "1").await;
    let page = mira.get(PAGE).await;
    for part in ["2 orders from one account", "<bdi>Heron Mug</bdi>", "<bdi>Heron Tee</bdi>", "ship?order=ord_1"] {
        assert!(page.text.contains(part), "{part} in\n{}", page.text);
    }

    shop.add_account("otto", "creator").await;
    assert_eq!(shop.get("otto", "/v1/me/shared_addresses").await["items"], json!([]));
    let foreign = json!({"order_ids": ["ord_1"], "dry_run": true});
    assert_eq!(shop.try_call("otto", "POST /v1/me/refunds", foreign).await.0, 422);

    // The form that filters has the same URL as the one that refunds, and no token.
    let of_drop = "/studio/drops/drp_mug/shared-addresses";
    let token = mira.get(of_drop).await.hidden(of_drop, "form_token");
    let review = mira.post(PAGE, &[("form_token", &token), ("order", "ord_1"), ("order", "ord_2")]).await;
    assert_eq!(review.hidden(PAGE, "amount"), "10780");
    let form = review.form(PAGE);
    let fields: Vec<_> = form.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
    let done = mira.post(PAGE, &fields).await.text;
    assert!(done.contains("have been started") && done.contains("No shared addresses found"), "{done}");
    shop.finish_payments().await;
    assert_eq!(shop.get("", "/v1/drops/drp_tee").await["items"][0]["available"], 99, "the box was not ticked");
}

#[tokio::test]
async fn during_an_upgrade_shared_addresses_are_those_of_the_newest_drop() {
    let (_shop, mut mira) = super::upgraded_shop_that_ships().await;
    let page = mira.get("/studio/shipping/shared-addresses").await;
    assert!(page.status == 200 && !page.text.contains("All drops"), "{}", page.text);
}

#[tokio::test]
async fn a_selection_survives_printing() {
    let (shop, mut mira) = shop_that_ships().await;
    for (order, name) in [("ord_1", "Kim"), ("ord_2", "Lea"), ("ord_3", "Bo")] {
        buy(&shop, "ada", order, "drp_mug", 1, address(name)).await;
    }
    let slips = mira.get("/studio/shipping/slips?all=ord_3&order=ord_1").await;
    assert_page(&mira.get(&link(&slips, "Ship these orders")).await, 200, &["Mark 2 orders as shipped"]);

    let back = slips.text.split("class=\"back\" href=\"").nth(1).unwrap().split('"').next().unwrap();
    let list = mira.get(&back.replace("&#38;", "&")).await;
    assert_page(&list, 200, &["value=\"ord_1\" checked", "value=\"ord_2\">", "value=\"ord_3\" checked"]);
}

#[tokio::test]
async fn one_tracking_number_is_refused_for_two_addresses() {
    let (shop, mut mira) = shop_that_ships().await;
    buy(&shop, "ada", "ord_1", "drp_mug", 1, address("Kim Vogel")).await;
    buy(&shop, "ada", "ord_2", "drp_tee", 1, address("Lea Brandt")).await;
    let form = mira.get(&format!("{BULK}?order=ord_1&order=ord_2")).await;
    let typed = |second| [("carrier", "DHL"), ("ord_1", "001"), ("ord_2", second)];

    let refused = submit(&mut mira, &form, BULK, &typed("001")).await;
    assert_page(&refused, 422, &[&format!("Order {} has this tracking number too", reference(&shop, "ord_1"))]);
    assert!(tracking(&shop, "ord_1").await.is_empty());

    assert_eq!(submit(&mut mira, &refused, BULK, &typed("002")).await.status, 303);
    assert_eq!(tracking(&shop, "ord_2").await, ["DHL 002"]);
}
