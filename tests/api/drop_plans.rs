//! What a drop gets where a request says nothing, and the plans that are refused.

use livedrop_domain::{DAY_MS, HOUR_MS, Timestamp};
use livedrop_serializers::format;
use serde_json::{Value, json};

use crate::fixture::{NOW, Shop, TestResponse, euros};

fn in_hours(hours: i64) -> String {
    format::time(Timestamp(NOW.0.saturating_add_signed(hours * HOUR_MS as i64))).to_string()
}

/// Creates a print that costs 25 euros, and 145 in its size A1, of which six are on the shelf.
async fn print(shop: &Shop) -> String {
    let variants = json!([{"name": "A4"}, {"name": "A1", "price": euros(14_500), "on_shelf": 6}]);
    let body = json!({"name": "Print", "price": euros(2_500), "variants": variants});
    shop.node.post("/v1/products", body).token(&shop.creator).send().await.expect(201).text_at("id")
}

/// Sends exactly these fields, for a new print.
async fn create(shop: &Shop, mut body: Value) -> TestResponse {
    if body.get("product_id").is_none() {
        body["product_id"] = json!(print(shop).await);
    }
    shop.node.post("/v1/drops", body).token(&shop.creator).send().await
}

async fn post(shop: &Shop, drop: &str, action: &str, body: Value) -> TestResponse {
    shop.node.post(&format!("/v1/drops/{drop}/{action}"), body).token(&shop.creator).send().await
}

fn checks(drop: &Value) -> Value {
    json!([
        drop["per_customer_limit"],
        drop["checks"]["card"],
        drop["share_per_source"],
        drop["methods_despite_card_limit"]
    ])
}

fn prices(drop: &Value) -> Vec<u64> {
    let items = drop["items"].as_array().expect("it has items");
    let price = |index: usize| drop["item_details"][index]["price"]["amount"].as_u64();
    (0..items.len()).map(|index| price(index).or(drop["product"]["price"]["amount"].as_u64()).unwrap()).collect()
}

#[tokio::test]
async fn a_drop_with_only_the_required_fields_limits_accounts_cards_and_networks() {
    let shop = Shop::with_mail().await;
    let drop = create(&shop, json!({"stock": 500})).await.expect(201).json();
    assert_eq!(checks(&drop), json!([50, true, true, true]));
    let rest =
        json!([drop["payment_methods"], drop["low_stock_threshold"], drop["hold_seconds"], drop["offer_seconds"]]);
    assert_eq!(rest, json!([["all"], 50, 600, 86_400]));

    let id = drop["id"].as_str().unwrap();
    assert_eq!(shop.node.buy(&shop.buyer, id, 51, "all").send().await.json()["code"], "limit_reached");

    for (fields, expected) in [
        (json!({"stock": 500, "per_customer_limit": 2}), json!([2, true, true, null])),
        (json!({"stock": 500, "protected": true}), json!([1, true, true, null])),
        (json!({"stock": 500, "per_customer_limit": 0}), json!([0, null, null, true])),
        (json!({"stock": 500, "limit_per_card": false, "share_per_source": false}), json!([50, null, false, true])),
        (json!({"stock": 500, "unlisted": true}), json!([0, null, null, true])),
    ] {
        assert_eq!(checks(&create(&shop, fields.clone()).await.expect(201).json()), expected, "{fields}");
    }
}

#[tokio::test]
async fn an_edit_brings_the_same_defaults_and_a_duplicate_keeps_what_was_turned_off() {
    let shop = Shop::new().await;
    let items = json!([{"sku": "A4", "stock": 40}]);
    let open = json!({"items": items, "starts_at": in_hours(1), "per_customer_limit": 0});
    let id = create(&shop, open).await.expect(201).text_at("id");

    let change = json!({"per_customer_limit": 2, "items": [{"sku": "A4", "stock": 40}, {"sku": "A1", "stock": 60}]});
    let edited = shop.edit_drop(&id, change).await.expect(200).json();
    assert_eq!(checks(&edited), json!([2, true, true, null]));
    assert_eq!(json!([edited["cart"], edited["low_stock_threshold"]]), json!([true, 10]));

    let off = json!({"limit_per_card": false, "share_per_source": false, "cart": false});
    let edited = shop.edit_drop(&id, off).await.expect(200).json();
    let copy = post(&shop, &id, "duplicate", json!({})).await.expect(201).json();
    assert_eq!((checks(&copy), &copy["cart"]), (checks(&edited), &Value::Null));
}

#[tokio::test]
async fn a_listed_payment_method_is_never_turned_off_unseen() {
    let shop = Shop::with_mail().await;
    let listed = json!({"stock": 9, "per_customer_limit": 2, "payment_methods": ["ideal"], "starts_at": in_hours(1)});
    let drop = create(&shop, listed).await.expect(201).json();
    assert_eq!(checks(&drop), json!([2, true, true, true]));

    let id = drop["id"].as_str().unwrap();
    shop.edit_drop(id, json!({"protected": true})).await.expect_invalid_fields(&["/methods_despite_card_limit"]);
    let protected = json!({"stock": 9, "protected": true, "payment_methods": ["ideal"]});
    create(&shop, protected).await.expect_invalid_fields(&["/methods_despite_card_limit"]);

    // Nobody has listed the default methods, so they yield to the protection.
    let id = create(&shop, json!({"stock": 9, "starts_at": in_hours(1)})).await.expect(201).text_at("id");
    let edited = shop.edit_drop(&id, json!({"protected": true})).await.expect(200).json();
    assert_eq!(checks(&edited), json!([2, true, true, null]));
}

#[tokio::test]
async fn an_item_without_a_price_has_its_variants_however_it_is_added() {
    let shop = Shop::new().await;
    let (small, large) = (json!({"sku": "A4", "stock": 1}), json!({"sku": "A1", "stock": 1}));
    let later = |items: Value| json!({"items": items, "starts_at": in_hours(1)});

    let both = create(&shop, later(json!([small, large]))).await.expect(201).json();
    assert_eq!(prices(&both), [2_500, 14_500]);
    let id = both["id"].as_str().unwrap();
    let fewer = shop.edit_drop(id, json!({"items": [large]})).await.expect(200).json();
    assert_eq!(prices(&fewer), [14_500]);
    assert_eq!(prices(&post(&shop, id, "duplicate", json!({})).await.expect(201).json()), [14_500]);

    let id = create(&shop, later(json!([small]))).await.expect(201).text_at("id");
    assert_eq!(
        prices(&shop.edit_drop(&id, json!({"items": [small, large]})).await.expect(200).json()),
        [2_500, 14_500]
    );
    let id = create(&shop, json!({"items": [small]})).await.expect(201).text_at("id");
    let added = post(&shop, &id, "items", json!({"items": [large]})).await.expect(200).json();
    assert_eq!((prices(&added), &added["cart"]), (vec![2_500, 14_500], &json!(true)));
}

#[tokio::test]
async fn a_drops_price_replaces_that_of_a_variant_unless_its_variants_differ() {
    let shop = Shop::new().await;
    let (small, large) = (json!({"sku": "A4", "stock": 1}), json!({"sku": "A1", "stock": 1}));
    let ambiguous = json!({"items": [small, large], "price": euros(2_000)});
    create(&shop, ambiguous).await.expect_invalid_fields(&["/items/1/price"]);

    let reduced = json!({"items": [large], "price": euros(12_000), "starts_at": in_hours(1)});
    let id = create(&shop, reduced).await.expect(201).text_at("id");
    let more = shop.edit_drop(&id, json!({"items": [{"sku": "A1", "stock": 3}]})).await.expect(200).json();
    assert_eq!(prices(&more), [12_000]);
    assert_eq!(prices(&post(&shop, &id, "duplicate", json!({})).await.expect(201).json()), [12_000]);
}

#[tokio::test]
async fn units_come_from_the_shelf_first_also_when_a_quantity_is_raised() {
    let shop = Shop::new().await;
    let product_id = print(&shop).await;
    let made_and_on_shelf = async || {
        let path = format!("/v1/me/shelves?product_ids={product_id}");
        let shelves = shop.node.get(&path).token(&shop.creator).send().await.expect(200).json();
        let counts = shelves["items"][0]["counts"].as_array().expect("it has counts");
        let count = counts.iter().find(|count| count["variant"] == "A1").expect("the size is counted");
        json!([count["made"], count["on_shelf"]])
    };

    let all_new = json!({"product_id": product_id, "items": [{"sku": "A1", "stock": 1, "from_shelf": 0}]});
    create(&shop, all_new).await.expect(201);
    assert_eq!(made_and_on_shelf().await, json!([7, 6]));

    let unstated = json!({"product_id": product_id, "items": [{"sku": "A1", "stock": 4}]});
    let id = create(&shop, unstated).await.expect(201).text_at("id");
    assert_eq!(made_and_on_shelf().await, json!([7, 2]));

    post(&shop, &id, "items", json!({"changes": [{"sku": "A1", "stock": 9}]})).await.expect(200);
    assert_eq!(made_and_on_shelf().await, json!([10, 0]));
}

#[tokio::test]
async fn early_access_gets_the_terms_of_its_main_drop() {
    let shop = Shop::new().await;
    let ships_to = json!([{"country": "DE", "postage": euros(490), "tax_percent": "19"}]);
    let main = json!({"stock": 500, "starts_at": in_hours(1), "ships_to": ships_to});
    let main = create(&shop, main).await.expect(201).json();

    let early =
        json!({"product_id": main["product"]["id"], "main_drop_id": main["id"], "stock": 5, "access_code": "LANTERN"});
    let early = create(&shop, early).await.expect(201).json();
    assert_eq!((checks(&early), &early["ships_to"]), (checks(&main), &main["ships_to"]));
}

#[tokio::test]
async fn every_way_to_leave_runners_up_no_time_is_refused() {
    let terms = json!({"stock": 5, "mode": "draw", "draw_at": in_hours(1), "ends_at": in_hours(3)});
    let shop = Shop::new().await.with_drop(terms).await;

    shop.edit_drop(&shop.drop, json!({"hold_seconds": 7_200})).await.expect_invalid_fields(&["/ends_at"]);
    shop.edit_drop(&shop.drop, json!({"offer_seconds": 3_600})).await.expect(200);
    shop.edit_drop(&shop.drop, json!({"ends_at": in_hours(2)})).await.expect_invalid_fields(&["/ends_at"]);
    let again = json!({"draw_at": in_hours(5), "ends_at": in_hours(6)});
    post(&shop, &shop.drop, "duplicate", again).await.expect_invalid_fields(&["/ends_at"]);
}

#[tokio::test]
async fn a_past_date_is_refused_unless_it_has_merely_passed() {
    let shop = Shop::new().await;
    let slots = |hours: [i64; 2]| hours.map(|hour| json!({"starts_at": in_hours(hour), "ends_at": in_hours(hour + 1)}));
    let pickup = |hours| json!({"place": "Market", "slots": slots(hours)});
    let ships_to = json!([{"country": "DE", "postage": euros(490)}]);

    let past = json!({"stock": 5, "starts_at": in_hours(-1), "ships_by": "2020-03-14", "pickup": pickup([99, -2])});
    create(&shop, past).await.expect_invalid_fields(&["/starts_at", "/ships_by", "/pickup/slots/1"]);

    let today = &in_hours(0)[.."2020-03-14".len()];
    let plan = json!({
        "product_id": print(&shop).await, "stock": 5, "starts_at": in_hours(1), "ships_to": ships_to, "ships_by": today,
        "pickup": pickup([2, 99]),
    });
    let id = shop.post_with_key("/v1/drops", &shop.creator, "once", plan.clone()).await.expect(201).text_at("id");
    shop.edit_drop(&id, json!({"ships_by": "2020-03-14"})).await.expect_invalid_fields(&["/ships_by"]);
    shop.edit_drop(&id, json!({"pickup": pickup([-2, 99])})).await.expect_invalid_fields(&["/pickup/slots/0"]);
    let delay = json!({"ships_by": "2020-04-14", "reason": "The kiln broke."});
    post(&shop, &id, "delay", delay).await.expect_invalid_fields(&["/ships_by"]);

    shop.node.backend.advance(DAY_MS / 2);
    let session = shop.node.sign_in("ada").await;
    let creator = session["access_token"].as_str().unwrap().to_owned();
    assert_eq!(shop.post_with_key("/v1/drops", &creator, "once", plan).await.expect(201).text_at("id"), id);
    let unchanged = json!({"title": "Later", "pickup": pickup([2, 99])});
    shop.node.call("PATCH", &format!("/v1/drops/{id}")).token(&creator).json(unchanged).send().await.expect(200);
}

#[tokio::test]
async fn a_missing_tax_rate_is_asked_for_wherever_an_order_would_lack_it() {
    let shop = Shop::new().await;
    let germany = json!({"country": "DE", "postage": euros(490), "tax_percent": "19"});
    let switzerland = json!({"country": "CH", "postage": euros(990)});
    let pickup = json!({"place": "Market", "slots": [{"starts_at": in_hours(5), "ends_at": in_hours(6)}]});

    let abroad = json!({"stock": 5, "tax_percent": "19", "ships_to": [germany, switzerland]});
    create(&shop, abroad).await.expect_invalid_fields(&["/ships_to/1/tax_percent"]);

    let parcels = json!({"stock": 5, "starts_at": in_hours(1), "ships_to": [germany]});
    let id = create(&shop, parcels).await.expect(201).text_at("id");
    shop.edit_drop(&id, json!({"pickup": pickup})).await.expect_invalid_fields(&["/tax_percent"]);
    let book = json!({"items": [{"sku": "book", "stock": 1, "tax_class": "reduced"}]});
    post(&shop, &id, "items", book).await.expect_invalid_fields(&["/items/0/tax_class"]);

    // A stated 0 is not stored, and is not asked for again.
    shop.edit_drop(&id, json!({"pickup": pickup, "tax_percent": "0"})).await.expect(200);
    shop.edit_drop(&id, json!({"ships_to": [germany, switzerland]})).await.expect(200);
}
