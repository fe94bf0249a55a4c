//! Tests of addresses, parcels and receipts, with the payment worker and the sandbox gateway.

use serde_json::{Value, json};

use crate::fixture::{Node, OPERATOR_TOKEN, Shop, TestResponse, euros, home, items, lanterns};

impl Shop {
    pub async fn ship(&self, order: &str, parcel: Value) -> TestResponse {
        self.node.post(&format!("/v1/orders/{order}/shipments"), parcel).token(&self.creator).send().await
    }

    async fn get(&self, path: &str, who: &str) -> TestResponse {
        self.node.get(path).token(who).send().await
    }

    async fn import(&self, table: &str) -> Value {
        let import = self.node.call("POST", &format!("/v1/drops/{}/shipments", self.drop)).token(&self.creator);
        import.header("content-type", "text/csv; charset=utf-8").body(table.to_owned()).send().await.expect(200).json()
    }
}

#[tokio::test]
async fn an_order_goes_from_its_address_to_its_receipt() {
    let shop = lanterns().await;
    shop.buy("early", Some("pm_card_ok")).await.expect_problem(409, "address_required");
    let id = shop.buy("key", None).await.expect(201).text_at("id");
    let (order, pay) = (format!("/v1/orders/{id}"), format!("/v1/orders/{id}/pay"));
    let card = json!({"payment_method": "pm_card_ok"});
    shop.post_with_key(&pay, &shop.buyer, "a", card.clone()).await.expect_problem(409, "address_required");
    shop.get(&format!("{order}/address"), &shop.buyer).await.expect_problem(404, "not_found");
    shop.get(&format!("{order}/receipt"), &shop.buyer).await.expect_problem(409, "wrong_status");
    let abroad = json!({"name": "Eve", "line1": "Rue 1", "line2": " ", "city": "Paris", "country": "FR"});
    let addressed = shop.set_address(&id, abroad).await.expect(200).json();
    assert_eq!((&addressed["amount"], &addressed["shipping"]["country"]), (&euros(4_999 + 1_490), &json!("FR")));
    let addressed = shop.set_address(&id, home()).await.expect(200).json();
    let shipping = json!({"country": "DE", "postage": euros(490), "shipped_at": null});
    assert_eq!((&addressed["amount"], &addressed["shipping"]), (&euros(5_489), &shipping));
    shop.post_with_key(&pay, &shop.buyer, "b", card).await.expect(202);
    shop.process_payment(&id).await;
    let moved = shop.set_address(&id, home()).await.expect(200).json();
    assert_eq!((&moved["status"], &moved["payment"]["status"]), (&json!("confirmed"), &json!("charged")));
    let mut elsewhere = home();
    elsewhere["country"] = json!("AT");
    shop.set_address(&id, elsewhere).await.expect_invalid_fields(&["/country"]);

    let to_send = format!("/v1/drops/{}/shipments", shop.drop);
    let parcel = shop.get(&to_send, &shop.creator).await.expect(200).json()["items"][0].clone();
    assert_eq!((&parcel["order_id"], &parcel["quantity"], &parcel["address"]), (&json!(id), &json!(1), &home()));
    shop.ship(&id, json!({"carrier": "DHL", "link": "javascript:alert(1)"})).await.expect_invalid_fields(&["/link"]);
    let sent = json!({"carrier": " DHL ", "number": "00340434161094013461", "link": "https://dhl.example/1"});
    for _ in 0..2 {
        let parcels = shop.ship(&id, sent.clone()).await.expect(200).json();
        assert_eq!(parcels["items"].as_array().map(Vec::len), Some(1), "the same parcel is recorded once");
        assert_eq!(parcels["items"][0]["carrier"], json!("DHL"));
    }
    assert!(items(&shop.get(&to_send, &shop.creator).await.expect(200).json(), "order_id").is_empty());
    let seen = shop.get(&format!("{order}/shipments"), &shop.buyer).await.expect(200).json();
    assert_eq!(items(&seen, "link"), ["https://dhl.example/1"]);
    assert!(shop.order(&id).await["shipping"]["shipped_at"].is_string());
    shop.set_address(&id, home()).await.expect_problem(409, "wrong_status");
    assert_eq!(shop.get("/v1/me/address", &shop.buyer).await.expect(200).json(), home());

    let receipt = shop.get(&format!("{order}/receipt"), &shop.buyer).await.expect(200).json();
    assert_eq!((&receipt["seller"], &receipt["product"]), (&json!("Ada Ltd"), &json!("Poster")));
    assert_eq!((&receipt["postage"], &receipt["amount"]), (&euros(490), &euros(5_489)));
    assert_eq!((&receipt["tax_percent"], &receipt["tax"]), (&json!("7"), &euros(359)));
    assert_eq!(receipt["time_zone"], json!("UTC"), "no other one is known");
}

#[tokio::test]
async fn an_address_is_for_buyer_creator_and_operators() {
    let shop = lanterns().await;
    let id = shop.paid_parcel("key").await;
    let (other, rival) = (shop.node.account("bob", "buyer").await, shop.node.account("oz", "creator").await);
    let operator = shop.node.account("olga", "operator").await;
    for what in ["address", "shipments", "receipt"] {
        let path = format!("/v1/orders/{id}/{what}");
        for who in [&shop.buyer, &shop.creator, &operator] {
            assert_eq!(shop.get(&path, who).await.expect(200).header("cache-control"), "no-store");
        }
        for who in [&other, &rival] {
            shop.get(&path, who).await.expect_problem(404, "not_found");
        }
    }
    shop.get("/v1/me/address", &other).await.expect_problem(404, "not_found");
    let held = shop.buy("held", None).await.expect(201).text_at("id");
    shop.set_address(&held, home()).await.expect(200);
    shop.get(&format!("/v1/orders/{held}/address"), &shop.buyer).await.expect(200);
    shop.get(&format!("/v1/orders/{held}/address"), &shop.creator).await.expect_problem(409, "wrong_status");
    for (path, who) in [
        (format!("/v1/orders/{id}"), shop.buyer.as_str()),
        (format!("/v1/drops/{}", shop.drop), other.as_str()),
        (format!("/v1/drops/{}/orders", shop.drop), shop.creator.as_str()),
        ("/v1/admin/events".to_owned(), OPERATOR_TOKEN),
        ("/v1/admin/audit".to_owned(), OPERATOR_TOKEN),
    ] {
        let answer = shop.get(&path, who).await.expect(200).text;
        assert!(!answer.contains("Hauptstraße") && !answer.contains("Eve Adams"), "{path}: {answer}");
    }
}

#[tokio::test]
async fn malformed_addresses_are_rejected_with_every_error() {
    let shop = lanterns().await;
    let id = shop.buy("key", None).await.expect(201).text_at("id");
    let wrong = json!({"name": " ", "line1": "x".repeat(201), "city": "Dres\nden", "country": "ZZ"});
    shop.set_address(&id, wrong).await.expect_invalid_fields(&["/name", "/line1", "/city", "/country"]);
    let plain = shop.node.drop(&shop.creator, json!({"stock": 1})).await;
    let plain = shop.node.buy(&shop.buyer, &plain, 1, "plain").send().await.expect(201).text_at("id");
    shop.set_address(&plain, home()).await.expect_problem(409, "wrong_status");
}

#[tokio::test]
async fn a_table_of_parcels_is_exported_filled_in_and_imported() {
    let shop = lanterns().await;
    let mut ids = Vec::new();
    for key in ["a", "b", "c"] {
        ids.push(shop.paid_parcel(key).await);
    }
    let waiting = shop.buy("unpaid", None).await.expect(201).text_at("id");
    let to_send = shop.node.get(&format!("/v1/drops/{}/shipments", shop.drop)).token(&shop.creator);
    let table = to_send.header("accept", "text/csv").send().await.expect(200);
    assert_eq!(table.header("cache-control"), "no-store");
    let lines: Vec<&str> = table.text.split("\r\n").collect();
    assert_eq!((lines.len(), lines[4]), (5, ""));
    assert!(lines[1].starts_with(&format!("\"{}\",\"Eve Adams\"", ids[2])), "{}", lines[1]);

    let rows = [
        format!("{};DHL;1;https://dhl.example/1", ids[0]),
        format!("{};;;", ids[1]),
        format!("{};DHL;1,23E+19;", ids[2]),
        format!("{};DHL;3;dhl.example", ids[2]),
        format!("{waiting};DHL;4;"),
        "ord_01KAS0FJX0D2W8NMC0D3F5H7KA;DHL;5;".to_owned(),
        "mine;DHL;6;".to_owned(),
    ];
    let filled = format!("order_id;carrier;tracking_number;tracking_link\r\n{}\r\n", rows.join("\r\n"));
    let empty_rows = ";;;\r\n".repeat(20_000);
    for (shipped, known) in [(1, 0), (0, 1)] {
        let result = shop.import(&format!("{filled}{empty_rows}")).await;
        let counts = [&result["shipped"], &result["known"], &result["skipped"]];
        assert_eq!(counts, [&json!(shipped), &json!(known), &json!(1)], "{result}");
        let failed = json!({"items": result["failed"]});
        assert_eq!(items(&failed, "place"), ["line 4", "line 5", "line 6", "line 7", "line 8"]);
        let details = items(&failed, "detail").join("\n");
        for why in ["has rounded", "link must begin with", "is not paid", "no such order", "order_id must be"] {
            assert!(details.contains(why), "{why}: {details}");
        }
    }
    let list = format!("/v1/drops/{}/shipments", shop.drop);
    let in_german = shop.node.call("POST", &list).token(&shop.creator).header("accept-language", "de");
    let result = in_german.header("content-type", "text/csv").body(filled).send().await.expect(200).json();
    let detail = "Die Bestellung ist nicht bezahlt oder wurde erstattet";
    assert_eq!((&result["failed"][2]["place"], &result["failed"][2]["detail"]), (&json!("Zeile 6"), &json!(detail)));
    let table = b"order_id;carrier\r\nmine;\xc8esk\xe1 po\x9ata\r\n";
    for (media_type, status) in [("text/csv", 422), ("text/csv; charset=windows-1250", 200)] {
        let in_czech = shop.node.call("POST", &list).token(&shop.creator).header("content-type", media_type);
        in_czech.body(table.to_vec()).send().await.expect(status);
    }
    let parcels = json!({"parcels": [{"order_id": ids[1], "carrier": "Post"}]});
    let before = shop.node.backend.fork();
    let result = shop.node.post(&list, parcels).token(&shop.creator).send().await.expect(200).json();
    assert_eq!((&result["shipped"], &result["failed"]), (&json!(1), &json!([])));
    // A node that lags must not have it sent again.
    shop.node.backend.freeze_reads_at(&before);
    assert_eq!(items(&shop.get(&list, &shop.creator).await.expect(200).json(), "order_id"), [ids[2].as_str()]);
    let rows = "mine;DHL\r\n".repeat(50_001);
    for unreadable in ["PK\u{3}\u{4}".to_owned(), format!("order_id;carrier\r\n{rows}")] {
        let import = shop.node.call("POST", &list).token(&shop.creator).header("content-type", "text/csv");
        import.body(unreadable).send().await.expect_invalid_fields(&[""]);
    }
}

#[tokio::test]
async fn the_first_thousand_parcels_that_failed_are_named_in_order() {
    let shop = lanterns().await;
    let waiting = shop.buy("unpaid", None).await.expect(201).text_at("id");
    let wrong = "mine;DHL\r\n".repeat(999);
    let table = format!("order_id;carrier\r\n{wrong}{waiting};DHL\r\n{wrong}");
    let failed = json!({"items": shop.import(&table).await["failed"]});
    let places = items(&failed, "place");
    assert_eq!((places.len(), places[0].as_str(), places[999].as_str()), (1_000, "line 2", "line 1001"));
    assert!(items(&failed, "detail")[999].contains("is not paid"), "{failed}");
}

#[tokio::test]
async fn many_parcels_are_listed_page_by_page() {
    let shop = lanterns().await;
    for key in ["a", "b", "c"] {
        shop.paid_parcel(key).await;
    }
    let (mut seen, mut query) = (0, "limit=2".to_owned());
    for (length, more) in [(2, true), (1, false)] {
        let page = shop.get(&format!("/v1/drops/{}/shipments?{query}", shop.drop), &shop.creator).await.expect(200);
        assert_eq!((items(&page.json(), "order_id").len(), &page.json()["has_more"]), (length, &json!(more)));
        seen += length;
        if more {
            query = format!("limit=2&cursor={}", page.text_at("next_cursor"));
        }
    }
    assert_eq!(seen, 3);
}

#[tokio::test]
async fn those_who_wait_for_a_parcel_hear_of_a_delay() {
    let shop = lanterns().await;
    let follower = shop.node.account("finn", "buyer").await;
    shop.node.follow(&follower, &shop.creator).await;
    let id = shop.paid_parcel("key").await;
    let mut own = shop.node.get("/v1/events").token(&shop.buyer).stream().await;
    let mut of_follower = shop.node.get("/v1/events").token(&follower).stream().await;
    let delay = |ships_by: &str, reason: &str| {
        let body = json!({"ships_by": ships_by, "reason": reason});
        shop.node.post(&format!("/v1/drops/{}/delay", shop.drop), body).token(&shop.creator)
    };
    delay("2027-03-14", "Later.").send().await.expect_invalid_fields(&["/ships_by"]);
    delay("soon", " ").send().await.expect_invalid_fields(&["/ships_by", "/reason"]);
    delay("2207-03-14", "Later.").send().await.expect_invalid_fields(&["/ships_by"]);
    let reason = json!("The glass arrived broken.");
    let delayed = delay("2027-03-21", "The glass arrived broken.").send().await.expect(200).json();
    assert_eq!((&delayed["ships_by"], &delayed["delay_reason"]), (&json!("2027-03-21"), &reason));
    let event = own.event().await;
    assert_eq!((event.kind.as_str(), &event.data["reason"]), ("drop.delayed", &reason));
    let notifications = shop.get("/v1/me/notifications", &shop.buyer).await.expect(200).json();
    let newest = &notifications["items"][0];
    assert_eq!((&newest["type"], &newest["reason"]), (&json!("drop.delayed"), &reason));
    shop.ship(&id, json!({"carrier": "DHL"})).await.expect(200);
    assert_eq!(own.kinds(1).await, ["order.shipped"]);
    shop.node.post(&format!("/v1/drops/{}/pause", shop.drop), json!({})).token(&shop.creator).send().await.expect(200);
    assert_eq!(of_follower.kinds(1).await, ["drop.paused"], "a delay is not for followers");
}

#[tokio::test]
async fn units_are_refunded_without_postage_and_the_receipt_says_so() {
    let shop = lanterns().await;
    let body = json!({"drop_id": shop.drop, "quantity": 3});
    let id = shop.post_with_key("/v1/orders", &shop.buyer, "three", body).await.expect(201).text_at("id");
    shop.set_address(&id, home()).await.expect(200);
    let card = json!({"payment_method": "pm_card_ok"});
    shop.post_with_key(&format!("/v1/orders/{id}/pay"), &shop.buyer, "pay", card).await.expect(202);
    shop.process_payment(&id).await;
    let refund = format!("/v1/orders/{id}/refunds");
    shop.post_with_key(&refund, &shop.creator, "a", json!({"units": 4})).await.expect_invalid_fields(&["/units"]);
    let mut own = shop.node.get("/v1/events").token(&shop.buyer).stream().await;
    let part = json!({"units": 1, "restock": true});
    let order = shop.post_with_key(&refund, &shop.creator, "c", part).await.expect(202).json();
    assert_eq!((&order["status"], &order["refunded_units"]), (&json!("confirmed"), &json!(1)));
    shop.process_payment(&id).await;
    assert_eq!(shop.counts().await, json!([7, 0, 2]));
    let event = own.event().await;
    assert_eq!(event.kind, "order.partially_refunded");
    assert_eq!((&event.data["amount"], &event.data["units"]), (&euros(4_999), &json!(1)));
    let notifications = shop.get("/v1/me/notifications", &shop.buyer).await.expect(200).json();
    assert_eq!(items(&notifications, "type")[0], "order.partially_refunded");
    let receipt = shop.get(&format!("/v1/orders/{id}/receipt"), &shop.creator).await.expect(200).json();
    assert_eq!((&receipt["amount"], &receipt["refunded"]), (&euros(3 * 4_999 + 490), &euros(4_999)));
    assert_eq!(receipt["tax"], euros(686), "7 % are included in 104.88");
    shop.post_with_key(&refund, &shop.creator, "d", json!({})).await.expect(202);
    shop.process_payment(&id).await;
    assert_eq!(own.kinds(1).await, ["order.refunded"]);
    assert_eq!(shop.order(&id).await["payment"]["refunded"], euros(3 * 4_999 + 490), "postage goes back in the end");
}

#[tokio::test]
async fn receipts_and_tables_keep_the_names_of_the_day_of_purchase() {
    let node = Node::new();
    let terms = json!({"stock": 9, "ships_to": [{"country": "DE", "postage": euros(490)}]});
    let shop = Shop::selling(node, terms).await;
    let early = shop.paid_parcel("early").await;
    let product = format!("/v1/products/{}", shop.order(&early).await["product_id"].as_str().expect("it has one"));
    let rename = shop.node.call("PATCH", &product).json(json!({"name": "Banner"})).header("if-match", "*");
    rename.token(&shop.creator).send().await.expect(200);
    let rename = shop.node.call("PATCH", "/v1/me").json(json!({"display_name": "Lovelace"}));
    rename.token(&shop.creator).send().await.expect(200);
    let late = shop.paid_parcel("late").await;

    let table = shop.get(&format!("/v1/drops/{}/shipments.csv", shop.drop), &shop.creator).await.expect(200).text;
    for (order, product, seller) in [(&early, "Poster", "ada"), (&late, "Banner", "Lovelace")] {
        let receipt = shop.get(&format!("/v1/orders/{order}/receipt"), &shop.buyer).await.expect(200).json();
        assert_eq!((&receipt["product"], &receipt["seller"]), (&json!(product), &json!(seller)));
        assert!(table.lines().any(|row| row.contains(order.as_str()) && row.contains(product)), "{table}");
    }
    let names = format!("/v1/order_names?ids={late},{early}");
    for reader in [&shop.buyer, &shop.creator] {
        let found = shop.get(&names, reader).await.expect(200).json();
        assert_eq!([items(&found, "product"), items(&found, "seller")], [["Banner", "Poster"], ["Lovelace", "ada"]]);
    }
    let stranger = shop.node.account("mallory", "buyer").await;
    assert_eq!(shop.get(&names, &stranger).await.expect(200).json()["items"], json!([]));
    for wrong in ["none".to_owned(), [early.as_str(); 101].join(",")] {
        shop.get(&format!("/v1/order_names?ids={wrong}"), &shop.buyer).await.expect_invalid_fields(&["ids"]);
    }
}

#[tokio::test]
async fn a_phone_number_is_checked_and_the_api_checks_no_country_rules() {
    let shop = lanterns().await;
    let id = shop.buy("key", None).await.expect(201).text_at("id");
    let to =
        |phone: &str| json!({"name": "Eve", "line1": "1 Elm St", "city": "Austin", "country": "US", "phone": phone});
    shop.set_address(&id, to(" ")).await.expect(200);
    let refused = shop.set_address(&id, to("call me")).await.expect(422).json();
    assert_eq!(refused["errors"][0]["pointer"], "/phone");
    shop.set_address(&id, to("+1 555 0100")).await.expect(200);
    let read = shop.get("/v1/me/address", &shop.buyer).await.expect(200).json();
    assert_eq!(read["phone"], "+1 555 0100");
}

#[tokio::test]
async fn only_the_expected_amount_is_paid() {
    let shop = lanterns().await;
    let id = shop.buy("key", None).await.expect(201).text_at("id");
    shop.set_address(&id, home()).await.expect(200);
    let pay = async |key: &str, amount: u64| {
        let path = format!("/v1/orders/{id}/pay?expected_amount={amount}");
        shop.post_with_key(&path, &shop.buyer, key, json!({"payment_method": "pm_card_ok"})).await
    };
    pay("a", 4_999).await.expect_problem(409, "amount_changed");
    for _ in 0..2 {
        assert_eq!(pay("b", 5_489).await.expect(202).json()["amount"], euros(5_489));
    }
}

#[tokio::test]
async fn the_postal_code_of_a_territory_decides_the_country() {
    let node = Node::new();
    let ships_to = json!([{"country": "FR", "postage": euros(500)}, {"country": "RE", "postage": euros(2_500)}]);
    let shop = Shop::selling(node, json!({"stock": 9, "ships_to": ships_to})).await;
    let french =
        |code| json!({"name": "Zoé", "line1": "4 rue Cler", "postal_code": code, "city": "X", "country": "FR"});
    let id = shop.buy("key", None).await.expect(201).text_at("id");
    shop.set_address(&id, french("98714")).await.expect_invalid_fields(&["/postal_code"]);
    let order = shop.set_address(&id, french("97400")).await.expect(200).json();
    assert_eq!((&order["shipping"]["country"], &order["shipping"]["postage"]), (&json!("RE"), &euros(2_500)));
    assert_eq!(shop.get(&format!("/v1/orders/{id}/address"), &shop.buyer).await.expect(200).text_at("country"), "RE");

    // Neither buyer nor seller can move a parcel there that was paid for the mainland.
    shop.set_address(&id, french("69003")).await.expect(200);
    let card = json!({"payment_method": "pm_card_ok"});
    shop.post_with_key(&format!("/v1/orders/{id}/pay"), &shop.buyer, "pay", card).await.expect(202);
    shop.process_payment(&id).await;
    shop.set_address(&id, french("97400")).await.expect_invalid_fields(&["/postal_code"]);
    let correction = shop.node.call("PUT", &format!("/v1/me/sales/{id}/address")).json(french("97400"));
    correction.token(&shop.creator).send().await.expect_invalid_fields(&["/postal_code"]);
}
