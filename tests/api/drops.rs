//! Tests of drops.

use livedrop_serializers::format;
use serde_json::{Value, json};

use crate::fixture::{NOW, Node, items};

#[tokio::test]
async fn a_drop_without_a_start_is_live_at_once() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    let product = node.product(&creator).await.json();
    let body = json!({"product_id": product["id"], "stock": 5, "per_customer_limit": 2, "hold_seconds": 60});
    let created = node.post("/v1/drops", body).token(&creator).send().await.expect(201);
    let drop = created.json();
    assert_eq!(created.header("location"), format!("/v1/drops/{}", created.text_at("id")));
    assert_eq!((&drop["status"], &drop["ends_at"]), (&json!("live"), &Value::Null));
    assert_eq!((&drop["per_customer_limit"], &drop["hold_seconds"]), (&json!(2), &json!(60)));
    let only = json!([{"sku": "default", "stock": 5, "available": 5, "held": 0, "sold": 0}]);
    assert_eq!(drop["items"], only);
    assert_eq!(drop["product"]["name"], json!("Poster"));
    assert_eq!(drop["product"]["price"], json!({"amount": 4_999, "currency": "EUR"}));
    assert_eq!(drop["server_time"], json!(format::time(NOW)));
    let read = node.get(created.header("location")).send().await.expect(200);
    assert_eq!(read.json(), drop);
    assert_eq!(read.header("etag"), created.header("etag"));
}

#[tokio::test]
async fn a_drop_is_cached_until_anything_of_it_changes() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    let drop = node.drop(&creator, json!({"stock": 5})).await;
    let path = format!("/v1/drops/{drop}");
    let read = node.get(&path).send().await.expect(200);
    let etag = read.header("etag").to_owned();
    assert!(read.header("cache-control").starts_with("public, max-age=0, s-maxage=1"));
    assert!(read.header("cache-tag").starts_with(&format!("drop-{drop},product-prd_")));
    node.backend.advance(1_000);
    node.get(&path).header("if-none-match", &etag).send().await.expect(304);
    node.buy(&creator, &drop, 1, "key").send().await.expect(201);
    let changed = node.get(&path).header("if-none-match", &etag).send().await.expect(200);
    assert_eq!(changed.json()["items"][0]["available"], json!(4));
}

#[tokio::test]
async fn a_drop_keeps_the_time_zone_that_it_was_planned_in() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    let planned = json!({"stock": 5, "starts_at": "2037-06-15T18:00[Europe/Berlin]"});
    let read = async |id: &str| node.get(&format!("/v1/drops/{id}")).send().await.expect(200).json();
    let drop = node.drop(&creator, planned).await;
    let seen = read(&drop).await;
    assert_eq!((&seen["time_zone"], &seen["starts_at"]), (&json!("Europe/Berlin"), &json!("2037-06-15T16:00:00.000Z")));
    for (starts_at, zone) in [("2037-06-16T16:00:00Z", "Europe/Berlin"), ("2037-06-16T18:00[Asia/Tokyo]", "Asia/Tokyo")]
    {
        let edit = node.call("PATCH", &format!("/v1/drops/{drop}")).json(json!({"starts_at": starts_at}));
        assert_eq!(edit.token(&creator).send().await.expect(200).json()["time_zone"], json!(zone), "{starts_at}");
    }
}

#[tokio::test]
async fn a_drop_without_a_time_zone_gets_that_of_the_shop() {
    let node = Node::in_time_zone("Europe/Berlin");
    let creator = node.account("ada", "creator").await;
    for (time_zone, zone) in [(Value::Null, "Europe/Berlin"), (json!("asia/tokyo"), "Asia/Tokyo")] {
        let drop = node.drop(&creator, json!({"stock": 5, "time_zone": time_zone})).await;
        let seen = node.get(&format!("/v1/drops/{drop}")).send().await.expect(200).json();
        assert_eq!((&seen["status"], &seen["time_zone"]), (&json!("live"), &json!(zone)));
    }
}

#[tokio::test]
async fn a_drop_is_a_calendar_file() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    let times = json!({"stock": 5, "starts_at": "2037-06-15T18:00[Europe/Berlin]", "ends_at": "2037-06-15T17:30:00Z"});
    let drop = node.drop(&creator, times).await;
    let file = async |id: &str| {
        let file = node.get(&format!("/v1/drops/{id}.ics")).send().await.expect(200);
        assert_eq!(file.header("content-type"), "text/calendar; charset=utf-8");
        let lines = file.text.strip_suffix("\r\n").expect("every line has an end").split("\r\n");
        // The version of a drop is a log index.
        lines.filter(|line| !line.starts_with("SEQUENCE:")).map(str::to_owned).collect::<Vec<_>>()
    };
    let event = [
        "BEGIN:VCALENDAR",
        "VERSION:2.0",
        "PRODID:-//Live Drops//Live Drops//EN",
        "BEGIN:VEVENT",
        &format!("UID:{drop}"),
        "DTSTAMP:20261118T110640Z",
        "DTSTART:20370615T160000Z",
        "DTEND:20370615T173000Z",
        "SUMMARY:Poster opens",
        &format!("URL:https://shop.example/drops/{drop}"),
        "TRANSP:TRANSPARENT",
    ];
    let alarm = ["BEGIN:VALARM", "ACTION:DISPLAY", "DESCRIPTION:Poster opens", "TRIGGER:-PT10M", "END:VALARM"];
    let end = ["END:VEVENT", "END:VCALENDAR"];
    assert_eq!(file(&drop).await, [&event[..], &alarm, &end].concat());
    node.post(&format!("/v1/drops/{drop}/cancel"), json!({})).token(&creator).send().await.expect(200);
    assert_eq!(file(&drop).await, [&event[..], &["STATUS:CANCELLED"], &end].concat());
    let endless = node.drop(&creator, json!({"stock": 5, "starts_at": "2037-06-15T16:00:00Z"})).await;
    assert!(file(&endless).await.contains(&"DTEND:20370615T170000Z".to_owned()));
    node.get("/v1/drops/drp_nonsense.ics").send().await.expect_problem(404, "not_found");
}

#[tokio::test]
async fn invalid_drops_are_rejected_with_every_error() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    let product = node.product(&creator).await.json()["id"].clone();
    let create = |mut body: Value| {
        body["product_id"] = product.clone();
        node.post("/v1/drops", body).token(&creator)
    };
    create(json!({})).send().await.expect_invalid_fields(&["/items"]);
    create(json!({"stock": 1, "items": []})).send().await.expect_invalid_fields(&["/items"]);
    create(json!({"stock": 0, "hold_seconds": 0, "starts_at": "soon"})).send().await.expect_invalid_fields(&[
        "/starts_at",
        "/stock",
        "/hold_seconds",
    ]);
    let twice = json!([{"sku": "a", "stock": 1}, {"sku": "a", "stock": 1}, {"sku": "", "stock": 1_000_000_001}]);
    create(json!({"items": twice})).send().await.expect_invalid_fields(&[
        "/items/1/sku",
        "/items/2/sku",
        "/items/2/stock",
    ]);
    create(json!({"stock": 1, "ends_at": format::time(NOW)})).send().await.expect_invalid_fields(&["/ends_at"]);
    create(json!({"stock": 1, "low_stock_threshold": 1_000_000_001}))
        .send()
        .await
        .expect_invalid_fields(&["/low_stock_threshold"]);
    create(json!({"stock": 1, "sold": 1})).send().await.expect_invalid_fields(&["/sold"]);
    create(json!({"stock": -1})).send().await.expect_invalid_fields(&["/stock"]);
    let nothing = json!({"product_id": "prd_01KAS0FJX0D2W8NMC0D3F5H7KA", "stock": 1});
    node.post("/v1/drops", nothing).token(&creator).send().await.expect_problem(404, "not_found");
}

#[tokio::test]
async fn a_drop_changes_status_as_requested() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    let starts_at = format::time(NOW.after_ms(10_000));
    let drop = node
        .drop(&creator, json!({"stock": 1, "starts_at": starts_at, "ends_at": format::time(NOW.after_ms(99_000))}))
        .await;
    let path = format!("/v1/drops/{drop}");
    let status = async || node.get(&path).send().await.expect(200).text_at("status");
    let steer = async |verb: &str| node.post(&format!("{path}/{verb}"), json!({})).token(&creator).send().await;
    assert_eq!(status().await, "upcoming");
    steer("pause").await.expect_problem(409, "wrong_status");
    node.backend.advance(10_000);
    assert_eq!(status().await, "live");
    assert_eq!(steer("pause").await.expect(200).text_at("status"), "paused");
    assert_eq!(steer("resume").await.expect(200).text_at("status"), "live");
    node.buy(&creator, &drop, 1, "key").send().await.expect(201);
    assert_eq!(status().await, "sold_out");
    let restocked = node.set_stock(&creator, &drop, "default", 3).send().await.expect(200);
    assert_eq!(
        restocked.json()["items"][0],
        json!({"sku": "default", "stock": 3, "available": 2, "held": 1, "sold": 0})
    );
    assert_eq!(steer("end").await.expect(200).text_at("status"), "ended");
    steer("resume").await.expect_problem(409, "wrong_status");
    let other = node.drop(&creator, json!({"stock": 1})).await;
    let cancelled = node.post(&format!("/v1/drops/{other}/cancel"), json!({})).token(&creator).send().await.expect(200);
    assert_eq!(cancelled.text_at("status"), "cancelled");
}

#[tokio::test]
async fn the_items_of_a_drop_are_replaced_before_it_starts_only() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    let drop = node.drop(&creator, json!({"stock": 1, "starts_at": format::time(NOW.after_ms(5_000))})).await;
    let path = format!("/v1/drops/{drop}");
    let etag = node.get(&path).send().await.expect(200).header("etag").to_owned();
    let edit = |body: Value| node.call("PATCH", &path).json(body).token(&creator);
    let edited = edit(json!({"per_customer_limit": 3})).header("if-match", &etag).send().await.expect(200);
    assert_eq!(edited.json()["per_customer_limit"], json!(3));
    edit(json!({"per_customer_limit": 4})).header("if-match", &etag).send().await.expect_problem(412, "changed_since");
    let either = format!("{etag}, {}", edited.header("etag"));
    edit(json!({"per_customer_limit": 3})).header("if-match", &either).send().await.expect(200);
    edit(json!({"hold_seconds": 100_000})).send().await.expect_invalid_fields(&["/hold_seconds"]);
    edit(json!({"items": [{"sku": "A", "stock": 7}]})).send().await.expect(200);
    node.backend.advance(5_000);
    edit(json!({"items": [{"sku": "B", "stock": 7}]})).send().await.expect_problem(409, "wrong_status");
}

#[tokio::test]
async fn the_rules_of_a_drop_change_while_it_sells() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    let drop = node.drop(&creator, json!({"stock": 5, "per_customer_limit": 2})).await;
    let path = format!("/v1/drops/{drop}");
    let edit = |body: Value| node.call("PATCH", &path).json(body).token(&creator);
    let ends_at = format::time(NOW.after_ms(90_000));
    let rules = json!({"per_customer_limit": 3, "hold_seconds": 900, "ends_at": ends_at});
    let edited = edit(rules).send().await.expect(200).json();
    assert_eq!((&edited["per_customer_limit"], &edited["hold_seconds"]), (&json!(3), &json!(900)));
    assert_eq!(edited["ends_at"], json!(ends_at));
    edit(json!({"per_customer_limit": 1})).send().await.expect_invalid_fields(&["/per_customer_limit"]);
    edit(json!({"ends_at": format::time(NOW)})).send().await.expect_invalid_fields(&["/ends_at"]);
    let refused = edit(json!({"items": [{"sku": "A", "stock": 7}]})).send().await.expect_problem(409, "wrong_status");
    assert!(
        refused["detail"].as_str().is_some_and(|detail| detail.contains("only change before it starts")),
        "{refused}"
    );
    assert_eq!(edit(json!({"seller": "Ada Ltd"})).send().await.expect(200).json()["seller"], "Ada Ltd");
    edit(json!({"verified_email": true})).send().await.expect_problem(409, "wrong_status");
    let left = node.set_stock(&creator, &drop, "default", 2).send().await.expect(200).json();
    assert_eq!(left["items"][0], json!({"sku": "default", "stock": 2, "available": 2, "held": 0, "sold": 0}));
    let delay = node.post(&format!("{path}/delay"), json!({"ships_by": "2027-03-14", "reason": "Later."}));
    delay.token(&creator).send().await.expect_problem(409, "wrong_status");
}

#[tokio::test]
async fn a_drop_says_where_it_is_sent_and_what_tax_it_includes() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    let to =
        |country: &str, currency: &str| json!({"country": country, "postage": {"amount": 490, "currency": currency}});
    let starts_at = format::time(NOW.after_ms(5_000));
    let terms = json!({
        "stock": 1, "starts_at": starts_at, "ships_to": [to("DE", "EUR")], "ships_by": "2027-03-14",
        "tax_percent": "19", "seller": "Ada Ltd",
    });
    let drop = node.drop(&creator, terms.clone()).await;
    let read = node.get(&format!("/v1/drops/{drop}")).send().await.expect(200).json();
    for field in ["ships_to", "ships_by", "tax_percent", "seller"] {
        assert_eq!(read[field], terms[field], "{field}");
    }
    let edit = |body: Value| node.call("PATCH", &format!("/v1/drops/{drop}")).json(body).token(&creator);
    let none = json!({"ships_to": [], "tax_percent": "0", "seller": ""});
    let edited = edit(none).send().await.expect(200).json();
    assert_eq!((edited.get("ships_to"), edited.get("tax_percent"), edited.get("seller")), (None, None, None));
    assert_eq!(edited["ships_by"], json!("2027-03-14"));
    let mut taxed = to("DE", "EUR");
    taxed["tax_percent"] = json!("200");
    let wrong = json!({
        "ships_to": [to("XX", "EUR"), to("DE", "USD"), taxed], "ships_by": "soon", "tax_percent": "-1",
        "seller": "x".repeat(501),
    });
    edit(wrong).send().await.expect_invalid_fields(&[
        "/ships_to/0/country",
        "/ships_to/1/postage/currency",
        "/ships_to/2/country",
        "/ships_to/2/tax_percent",
        "/ships_by",
        "/tax_percent",
        "/seller",
    ]);
}

#[tokio::test]
async fn drops_are_listed_by_stage_and_by_creator() {
    let node = Node::new();
    let (ada, bob) = (node.account("ada", "creator").await, node.account("bob", "creator").await);
    let live = node.drop(&ada, json!({"stock": 1})).await;
    node.backend.advance(1);
    let upcoming = node.drop(&ada, json!({"stock": 1, "starts_at": format::time(NOW.after_ms(60_000))})).await;
    let of_bob = node.drop(&bob, json!({"stock": 1})).await;
    node.post(&format!("/v1/drops/{of_bob}/end"), json!({})).token(&bob).send().await.expect(200);
    let list =
        async |query: &str| items(&node.get(&format!("/v1/drops?{query}")).send().await.expect(200).json(), "id");
    let first = node.get(&format!("/v1/drops/{live}")).send().await.expect(200).json();
    let text = |value: &Value| value.as_str().expect("it is text").to_owned();
    let (creator, product) = (text(&first["creator_id"]), text(&first["product"]["id"]));
    assert_eq!(list("").await, std::slice::from_ref(&live));
    assert_eq!(list("status=upcoming").await, std::slice::from_ref(&upcoming));
    assert_eq!(list("status=ended").await, [of_bob]);
    assert_eq!(list(&format!("creator_id={creator}")).await, [upcoming, live.clone()]);
    assert_eq!(list(&format!("creator_id={creator}&status=live")).await, std::slice::from_ref(&live));
    assert_eq!(list(&format!("product_id={product}")).await, std::slice::from_ref(&live));
    assert!(list(&format!("product_id={product}&status=upcoming")).await.is_empty());
    node.post(&format!("/v1/drops/{live}/end"), json!({})).token(&ada).send().await.expect(200);
    assert_eq!(list(&format!("limit=1&product_id={product}&creator_id={creator}")).await, [live]);
    node.get("/v1/drops?product_id=lamp").send().await.expect_invalid_fields(&["product_id"]);
}

#[tokio::test]
async fn the_drop_that_was_announced_last_is_listed_first_whenever_it_starts() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    let mut announced = Vec::new();
    for starts_in in [20_000, 10_000, 30_000] {
        let starts_at = format::time(NOW.after_ms(starts_in));
        announced.insert(0, node.drop(&creator, json!({"stock": 1, "starts_at": starts_at})).await);
        node.backend.advance(1);
    }
    let page = node.get("/v1/drops?status=upcoming").send().await.expect(200).json();
    assert_eq!(items(&page, "id"), announced);
}

#[tokio::test]
async fn drops_of_other_creators_are_not_found() {
    let node = Node::new();
    let (ada, bob) = (node.account("ada", "creator").await, node.account("bob", "creator").await);
    let buyer = node.account("eve", "buyer").await;
    let drop = node.drop(&ada, json!({"stock": 5})).await;
    node.buy(&buyer, &drop, 2, "key").send().await.expect(201);
    for verb in ["pause", "resume", "end", "cancel"] {
        let path = format!("/v1/drops/{drop}/{verb}");
        node.post(&path, json!({})).token(&bob).send().await.expect_problem(404, "not_found");
        node.post(&path, json!({})).token(&buyer).send().await.expect_problem(403, "forbidden");
        node.post(&path, json!({})).send().await.expect_problem(401, "unauthenticated");
    }
    let product = node.get(&format!("/v1/drops/{drop}")).send().await.json()["product"]["id"].clone();
    let foreign = json!({"product_id": product, "stock": 1});
    node.post("/v1/drops", foreign).token(&bob).send().await.expect_problem(404, "not_found");
    let orders = format!("/v1/drops/{drop}/orders");
    node.get(&orders).token(&bob).send().await.expect_problem(404, "not_found");
    node.get(&orders).token(&buyer).send().await.expect_problem(403, "forbidden");
    let page = node.get(&orders).token(&ada).send().await.expect(200);
    assert_eq!(page.json()["items"][0]["quantity"], json!(2));
    assert_eq!(page.header("cache-control"), "no-store");
}

#[tokio::test]
async fn all_orders_of_a_drop_can_be_exported() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    let drop = node.drop(&creator, json!({"stock": 2_000})).await;
    for key in 0..501 {
        node.buy(&creator, &drop, 1, &format!("key-{key}")).send().await.expect(201);
    }
    let last = node.buy(&creator, &drop, 2, "last").send().await.expect(201);
    let export = node.get(&format!("/v1/drops/{drop}/orders")).token(&creator).header("accept", "text/csv");
    let export = export.send().await.expect(200);
    assert_eq!(export.header("content-type"), "text/csv; charset=utf-8");
    let lines: Vec<_> = export.text.split("\r\n").collect();
    assert_eq!((lines.len(), lines[503]), (504, ""));
    assert!(lines[0].starts_with("id,buyer_id,product_id,sku,"));
    assert!(lines[1].starts_with(&last.text_at("id")) && lines[1].contains(",\"default\",2,9998,EUR,reserved,2026-"));
    assert!(
        lines[0].contains(",total,buyer_name,withdrawn_at,buyer_email,") && lines[1].contains(",99.98,\"ada\",,,"),
        "{}",
        lines[1]
    );
}

#[tokio::test]
async fn cached_bodies_have_current_counts_and_time() {
    let node = Node::new();
    let creator = node.account("cleo", "creator").await;
    let drop = node.drop(&creator, json!({"stock": 5})).await;
    let read = async || node.get(&format!("/v1/drops/{drop}")).send().await.expect(200).json();
    let first = read().await;
    node.backend.advance(1_000);
    let second = read().await;
    assert_ne!(first["server_time"], second["server_time"]);
    let mut later = first.clone();
    later["server_time"] = second["server_time"].clone();
    assert_eq!(second, later, "and nothing else has changed");
    let keys =
        |shape: &serde_json::Value| shape.as_object().expect("a valid value").keys().cloned().collect::<Vec<_>>();
    let listed = node.get("/v1/drops").send().await.expect(200).json();
    assert_eq!((&listed["items"][0]["items"], keys(&second)), (&second["items"], keys(&listed["items"][0])));
    let buyer = node.account("bob", "buyer").await;
    node.buy(&buyer, &drop, 2, "key").send().await.expect(201);
    assert_eq!(read().await["items"][0]["available"], json!(3));
}

#[tokio::test]
async fn the_unrouted_drop_response_equals_the_routed_one() {
    let node = Node::new();
    let creator = node.account("cleo", "creator").await;
    let drop = node.drop(&creator, json!({"stock": 5})).await;
    // An escaped id is not recognized by the shortcut and goes through the router.
    let encoded = drop.replace('_', "%5F");
    for query in ["", "?consistency=local", "?consistency=linearizable"] {
        let read = async |id: &str| {
            let mut answer = node.get(&format!("/v1/drops/{id}{query}")).send().await.expect(200);
            // These differ in each response; `content-length` is set by the server that sends it.
            for own in ["x-request-id", "ratelimit", "content-length"] {
                answer.headers.remove(own);
            }
            (answer.text, answer.headers)
        };
        assert_eq!(read(&drop).await, read(&encoded).await, "{query}");
    }
    for wrong in ["?color=red", "?consistency=sure"] {
        for id in [&drop, &encoded] {
            node.get(&format!("/v1/drops/{id}{wrong}")).send().await.expect_problem(400, "bad_request");
        }
    }
}

#[tokio::test]
async fn a_drop_from_before_ledgers_says_that_it_has_none() {
    let node = Node::new();
    node.backend.activate_version(2);
    let creator = node.account("ada", "creator").await;
    let drop = node.drop(&creator, json!({"stock": 1})).await;
    node.backend.activate_latest_version();
    let missing = node.get(&format!("/v1/drops/{drop}/ledger")).send().await.expect_problem(404, "not_found");
    assert_eq!(missing["detail"], "This drop has no ledger: it was created before the shop kept ledgers.");
}

#[tokio::test]
async fn a_change_whose_result_cannot_be_read_is_not_reported_as_failed() {
    let node = Node::new();
    let (creator, buyer) = (node.account("ada", "creator").await, node.account("eve", "buyer").await);
    let drop = node.drop(&creator, json!({"stock": 1})).await;
    node.buy(&creator, &drop, 1, "last").send().await.expect(201);
    let late = node.falling_behind();
    let join = late.call("PUT", &format!("/v1/drops/{drop}/waitlist")).json(json!({})).token(&buyer);
    join.send().await.expect_problem(503, "outcome_unknown");
}

#[tokio::test]
async fn a_node_that_lags_still_confirms_a_drop_with_early_access() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    let product = node.product(&creator).await.json();
    let node = node.falling_behind();

    let early = json!({"access_code": "LANTERN"});
    let body =
        json!({"product_id": product["id"], "stock": 5, "starts_at": "2030-01-01T12:00:00Z", "early_access": early});
    let drop = node.post("/v1/drops", body).token(&creator).send().await.expect(201).json();
    assert!(drop["early_drop_id"].is_string(), "{drop}");
}

#[tokio::test]
async fn a_renamed_variant_still_lists_the_drop_that_sells_it() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    let product = node.product(&creator).await.text_at("id");
    let first = json!([{"sku": "Indgo", "stock": 7}]);
    let second = json!([{"sku": "Indigo", "stock": 2, "from_shelf": 2, "take_over": true, "renamed_from": "Indgo"}]);
    for items in [first, second] {
        node.post("/v1/drops", json!({"product_id": product, "items": items})).token(&creator).send().await.expect(201);
    }

    let shelves = node.get(&format!("/v1/me/shelves?product_ids={product}")).token(&creator).send().await.json();
    let drops = shelves["items"][0]["counts"][0]["drops"].as_array().unwrap();
    let mut units: Vec<u64> = drops.iter().map(|drop| drop["units"].as_u64().unwrap()).collect();
    units.sort_unstable();
    assert_eq!(units, [2, 5], "{shelves}");
}
