//! The list of orders, and the page of an order.

use super::*;

#[tokio::test]
async fn an_order_is_found_by_name_email_address_reference_or_id() {
    let (shop, mut mira) = shop_that_ships().await;
    buy(&shop, "ada", "ord_kim", "drp_mug", 2, address("Kim Vogel")).await;
    buy(&shop, "ben", "ord_lea", "drp_tee", 1, address("Lea <b>Kern")).await;
    let all = mira.get("/studio/orders").await;
    assert_eq!(listed(&all)[..2], ["ord_lea", "ord_kim"]);
    assert_page(&all, 200, &["Lea &#60;b&#62;Kern", "2 × Heron Mug", "€102.90", "To ship 2"]);
    let email = livedrop_in_process_shop::email("ada");
    for typed in ["kim", "Vogel+Kim", &email, &reference(&shop, "ord_kim").to_lowercase()] {
        assert_eq!(listed(&mira.get(&format!("/studio/orders?q={typed}")).await), ["ord_kim"], "{typed}");
    }
    assert_page(&mira.get("/studio/orders?q=nobody").await, 200, &["No orders found", "value=\"nobody\""]);

    let old = mira.get("/studio/drops/drp_mug?order=ord_kim+").await;
    assert_eq!(mira.get(old.location()).await.location(), "/studio/orders/ord_kim");
    assert_eq!(mira.get("/studio/drops/drp_mug?cursor=old").await.location(), "/studio/orders?drop=drp_mug");
    assert_eq!(listed(&mira.get("/studio/drops/drp_mug").await), ["ord_kim"]);
    let mail = format!("href=\"mailto:{email}?subject=Your%20order%20{}\"", reference(&shop, "ord_kim"));
    let parts = ["04109 Leipzig", "Payment received", "/orders/ord_kim/receipt", "Tax included (19%)", &mail];
    assert_page(&mira.get("/studio/orders/ord_kim").await, 200, &parts);
    assert_page(&mira.get("/orders/ord_kim/receipt").await, 200, &["€102.90"]);
    assert_eq!(mira.get("/orders/ord_kim").await.status, 404, "that page is for the buyer");
}

#[tokio::test]
async fn tabs_filters_and_the_export_select_the_same_orders() {
    let (shop, mut mira) = shop_that_ships().await;
    for (order, drop) in [("ord_1", "drp_mug"), ("ord_2", "drp_mug"), ("ord_3", "drp_tee")] {
        buy(&shop, "ada", order, drop, 1, address("Kim Vogel")).await;
    }
    ship(&shop, "ord_1", "001").await;
    shop.call("mira", "POST /v1/orders/ord_3/refunds", json!({"amount": 1_050})).await;
    shop.finish_payments().await;
    for (query, expected) in [
        ("status=to_ship", &["ord_3", "ord_2"][..]),
        ("status=to_ship&drop=drp_mug", &["ord_2"]),
        ("status=shipped", &["ord_1"]),
        ("status=refunded&from=2026-11-23&to=2026-11-23", &["ord_3"]),
    ] {
        let page = mira.get(&format!("/studio/orders?{query}")).await;
        assert_eq!(listed(&page), expected, "{query}");
        let file = mira.get(&link(&page, "CSV")).await.text;
        let exported: Vec<_> = file.split([',', '\n']).filter(|cell| cell.starts_with("ord_")).collect();
        assert_eq!(exported, expected, "{query}");
    }
    assert!(listed(&mira.get("/studio/orders?from=2026-11-24").await).is_empty());
    let refused = mira.get("/studio/orders?q=kim&from=soon").await;
    assert_page(&refused, 422, &["id=\"field-from-error\"", "value=\"soon\"", "value=\"kim\""]);

    shop.call("mira", "PATCH /v1/me", json!({"language": "de"})).await;
    for file in ["/studio/orders/export?status=refunded", "/studio/drops/drp_tee/buyers.csv"] {
        assert_page(&mira.get(file).await, 200, &["\t53,90\t", "\t10,50\t", "\t43,40\t"]);
    }
}

#[tokio::test]
async fn an_order_is_found_by_what_people_paste() {
    let (shop, mut mira) = shop_that_ships().await;
    buy(&shop, "ada", "ord_1", "drp_mug", 1, address("Kim Vogel")).await;
    buy(&shop, "ben", "ord_2", "drp_mug", 1, address("Bo Vogel")).await;
    ship(&shop, "ord_1", "RR123456785DE").await;
    for query in [
        format!("Bo Vogel <{}>", livedrop_in_process_shop::email("ada")),
        "Kim Vogel <work@example.org>".to_owned(),
        format!("Re: Order #{}?", reference(&shop, "ord_1")),
        "https://shop.example/orders/ord_1/receipt".to_owned(),
        "K. Vogel".to_owned(),
        "rr 123 456 785 de".to_owned(),
    ] {
        let query = serde_urlencoded::to_string([("q", shop.with_ids(&query))]).unwrap();
        assert_eq!(listed(&mira.get(&format!("/studio/orders?{query}")).await), ["ord_1"], "{query}");
    }
}

#[tokio::test]
async fn filters_and_exports_have_the_date_of_the_receipt() {
    let (shop, _) = shop_that_ships().await;
    for (drop, zone) in [("east", "Pacific/Auckland"), ("west", "Pacific/Honolulu")] {
        let terms = json!({"time_zone": zone, "ends_at": null, "per_customer_limit": 2});
        add_drop(&shop, drop, "Print", terms).await;
    }
    // This puts her books on the clocks of Honolulu. Otherwise her December would be closed by the next sale.
    shop.buy("ada", "ord_november", "drp_west", 1).await;
    for (time, drop) in [("2027-01-01T05:00:00Z", "west"), ("2027-01-01T12:00:00Z", "east")] {
        shop.advance_to(time);
        shop.sign_in("ada").await;
        shop.buy("ada", &format!("ord_{drop}"), &format!("drp_{drop}"), 1).await;
    }
    shop.sign_in("mira").await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    for (drop, day, on_receipt) in
        [("east", "2027-01-02", "2 January 2027"), ("west", "2026-12-31", "31 December 2026")]
    {
        assert_page(&mira.get(&format!("/orders/ord_{drop}/receipt")).await, 200, &[on_receipt]);
        let page = mira.get(&format!("/studio/orders?from={day}&to={day}")).await;
        assert_eq!(listed(&page), [format!("ord_{drop}")]);
        for file in [link(&page, "CSV"), format!("/studio/drops/drp_{drop}/buyers.csv")] {
            let file = mira.get(&file).await.text;
            assert!(file.split([',', '\t', '\r']).any(|cell| cell == day), "{day} in {file}");
        }
    }
    let in_utc = shop.get("mira", "/v1/me/sales?from=2027-01-01").await;
    assert_eq!(in_utc["items"][1]["id"], shop.with_ids("ord_west"), "the released parameters stay in UTC");

    let earnings = mira.get("/studio/earnings?year=2026").await;
    let file = async |browser: &mut Browser, words: &str| {
        let links = earnings.text.split("href=\"").filter_map(|rest| rest.split('"').next());
        let url =
            links.into_iter().find(|url| url.contains(words) && !url.contains("xlsx")).expect("the page has the link");
        browser.get(&url.replace("&#38;", "&").replace("&amp;", "&")).await.text
    };
    let orders = file(&mut mira, "/orders/export").await;
    assert!(orders.contains("ord_west") && orders.contains("ord_low") && !orders.contains("ord_east"), "{orders}");
    assert!(file(&mut mira, "table=totals").await.contains("\n2026,usr_mira"));
}

#[tokio::test]
async fn orders_of_other_creators_are_not_found() {
    let (shop, _) = shop_that_ships().await;
    shop.add_account("otto", "creator").await;
    buy(&shop, "ada", "ord_1", "drp_mug", 1, address("Kim Vogel")).await;
    buy(&shop, "otto", "ord_own", "drp_mug", 1, address("Otto")).await;
    let mut otto = Browser::signed_in(&shop, "otto").await;
    assert_page(&otto.get("/studio/orders").await, 200, &["No orders yet"]);
    assert_page(&otto.get("/studio/shipping").await, 200, &["Nothing to ship"]);
    for path in [
        "orders/ord_1",
        "orders/ord_own",
        "orders/ord_1/refund",
        "orders/ord_1/address",
        "orders?drop=drp_mug",
        "shipping?drop=drp_mug",
        "shipping/ship?order=ord_1",
        "shipping/slips?order=ord_1",
        "shipping/shared-addresses?drop=drp_mug",
    ] {
        assert_eq!(otto.get(&format!("/studio/{path}")).await.status, 404, "{path}");
    }
    assert_eq!(Browser::signed_in(&shop, "ada").await.get("/studio/orders/ord_1").await.status, 403);
}

#[tokio::test]
async fn an_unpaid_order_is_listed_and_cancelled() {
    let (shop, mut mira) = shop_that_ships().await;
    shop.reserve("ada", "ord_1", "drp_mug", 2).await;
    shop.advance(10);
    shop.reserve("ben", "ord_2", "drp_live", 1).await;
    let unpaid = mira.get("/studio/orders?status=unpaid").await;
    assert_eq!(listed(&unpaid), ["ord_2", "ord_1"]);
    assert_page(&unpaid, 200, &["<bdi>Ada</bdi>", "<bdi>Ben</bdi>"]);
    let of_drop = link(&mira.get("/studio/drops/drp_mug").await, "View unpaid orders");
    assert_eq!(listed(&mira.get(&of_drop).await), ["ord_1"]);
    let page = mira.get("/studio/orders/ord_1").await;
    assert_page(&page, 200, &["The 2 reserved items are released, and the customer can no longer pay the €98."]);
    for _ in 0..2 {
        let cancelled = submit(&mut mira, &page, "/studio/orders/ord_1/cancel", &[]).await;
        let page = mira.get(cancelled.location()).await;
        assert!(page.text.contains("Order cancelled.") && !page.text.contains("/cancel\""), "{}", page.text);
    }
    assert_eq!(shop.get("ada", "/v1/orders/ord_1").await["status"], "cancelled");

    let page = mira.get("/studio/orders/ord_2").await;
    shop.pay("ben", "ord_2").await;
    let late = submit(&mut mira, &page, "/studio/orders/ord_2/cancel", &[]).await;
    assert_page(&mira.get(late.location()).await, 200, &["The order was not cancelled"]);
    assert_page(&mira.get("/studio/orders?status=unpaid").await, 200, &["No unpaid orders"]);
}

#[tokio::test]
async fn an_address_is_corrected_until_the_order_is_shipped() {
    let (shop, mut mira) = shop_that_ships().await;
    buy(&shop, "ada", "ord_1", "drp_mug", 1, address("Kim Vogel")).await;
    let url = link(&mira.get("/studio/orders/ord_1").await, "Edit address");
    let page = mira.get(&url).await;
    assert_page(&page, 200, &["value=\"Lindenweg 4\""]);
    let typed = |line1, postal_code| {
        [("country", "DE"), ("name", "Kim Vogel"), ("line1", line1), ("postal_code", postal_code), ("city", "Leipzig")]
    };
    let refused = submit(&mut mira, &page, &url, &typed("Lindenweg 44", "410")).await;
    assert_page(&refused, 422, &["value=\"Lindenweg 44\"", "value=\"410\"", "postal_code-error"]);
    for _ in 0..2 {
        let saved = submit(&mut mira, &page, &url, &typed("Lindenweg 44", "04109")).await;
        let order = mira.get(saved.location()).await;
        assert_page(&order, 200, &["Lindenweg 44", "Shipping address updated."]);
        assert_eq!(order.text.matches("Shipping address edited").count(), 1);
    }

    ship(&shop, "ord_1", "001").await;
    assert_page(&submit(&mut mira, &page, &url, &typed("Lindenweg 5", "04109")).await, 409, &["value=\"Lindenweg 5\""]);
    assert_eq!(mira.get(&url).await.location(), "/studio/orders/ord_1");
    assert_eq!(shop.get("ada", "/v1/orders/ord_1/address").await["line1"], "Lindenweg 44");
}

#[tokio::test]
async fn an_address_in_another_country_is_saved_after_its_difference_was_shown() {
    let (shop, mut mira) = shop_that_ships().await;
    buy(&shop, "ada", "ord_1", "drp_mug", 1, address("Kim Vogel")).await;
    let url = "/studio/orders/ord_1/address";
    let page = mira.get(url).await;
    let typed = vec![
        ("country", "CH"),
        ("name", "Kim Vogel"),
        ("line1", "Seeweg 2"),
        ("postal_code", "3011"),
        ("city", "Bern"),
    ];

    let asked = submit(&mut mira, &page, url, &typed).await;
    assert_page(&asked, 200, &["3011 Bern", "The total stays the same.", "no rates for that place"]);
    assert_eq!(shop.get("ada", "/v1/orders/ord_1/address").await["country"], "DE");

    assert_eq!(submit(&mut mira, &asked, url, &[]).await.location(), "/studio/orders/ord_1?done=address");
    assert_eq!(shop.get("ada", "/v1/orders/ord_1/address").await["country"], "CH");
}

#[tokio::test]
async fn orders_are_listed_refunded_and_shipped_by_drop_during_an_upgrade() {
    let (shop, mut mira) = super::upgraded_shop_that_ships().await;
    buy(&shop, "ada", "ord_1", "drp_mug", 3, address("Kim Vogel")).await;
    assert_page(&mira.get("/studio/orders").await, 200, &["being upgraded", "Heron Mug"]);
    for list in ["/studio/orders?drop=drp_mug", "/studio/shipping?drop=drp_mug", "/studio/drops/drp_mug"] {
        assert_eq!(listed(&mira.get(list).await), ["ord_1"], "{list}");
    }
    assert_page(&mira.get("/studio/shipping/slips?drop=drp_mug&slips=page").await, 200, &["04109 Leipzig"]);

    let review = mira.get("/studio/orders/ord_1/refund/review?what=part&units=1").await;
    assert_page(&review, 200, &["Refund €49?"]);
    for _ in 0..2 {
        assert_eq!(submit(&mut mira, &review, "/studio/orders/ord_1/refund", &[("restock", "on")]).await.status, 303);
    }
    assert_eq!(shop.get("ada", "/v1/orders/ord_1").await["refunded_units"], 1);

    let form = mira.get("/studio/shipping/ship?drop=drp_mug&all=on").await;
    assert_page(&form, 200, &["2 × Heron Mug"]);
    submit(&mut mira, &form, "/studio/shipping/ship", &[("carrier", "DHL"), ("ord_1", "001")]).await;
    let page = mira.get("/studio/orders/ord_1").await;
    assert_page(&page, 200, &["DHL 001", "Kim Vogel", "Partially refunded"]);
    assert!(!page.text.contains("/shipments/1"), "it cannot be corrected yet");
}
