//! Tests of units that move to a duplicate or to early access.

use super::*;

impl Pottery {
    async fn with_mail() -> Self {
        let (node, _outbox) = with_mail(caller_limits());
        Pottery::on(node).await
    }

    async fn duplicate(&self, drop: &str, body: Value) -> TestResponse {
        self.post(&format!("/v1/drops/{drop}/duplicate"), body).await
    }

    async fn end(&self, drop: &str) {
        self.post(&format!("/v1/drops/{drop}/end"), json!({})).await.expect(200);
    }
}

fn stocks(drop: &Value) -> Value {
    drop["items"].as_array().unwrap().iter().map(|item| json!([item["sku"], item["stock"]])).collect()
}

#[tokio::test]
async fn what_is_left_moves_once() {
    let shop = Pottery::with_mail().await;
    let first = shop.kiln(json!({})).await;
    shop.end(&first).await;
    let path = format!("/v1/drops/{first}/duplicate");
    let press = || shop.node.post(&path, json!({"unsold_only": true})).token(&shop.creator);
    let second = press().header("idempotency-key", "again").send().await.expect(201).text_at("id");
    assert_eq!(press().header("idempotency-key", "again").send().await.expect(201).text_at("id"), second);
    let refused = press().send().await.expect(409).text_at("detail");
    assert!(refused.contains(&second), "{refused}");

    let source = shop.read(&first).await.json();
    assert_eq!(stocks(&source), json!([["mug", 0], ["bowl", 0]]));
    assert_eq!(source["moved_items"][1], json!({"sku": "bowl", "units": 2, "drop_id": second}));
    let ledger = shop.node.get(&format!("/v1/drops/{first}/ledger")).send().await.expect(200);
    assert_eq!(livedrop_proto::proof::check_ledger(&serde_json::from_str(&ledger.text).unwrap()), Ok(()));
    let stale = json!({"items": [{"sku": "mug", "stock": 1}], "units_from": {"drop_id": first}});
    shop.create(stale).await.expect_problem(409, "sold_out");
    // The one mug is in the second drop, and bowls can be made again.
    assert_eq!(stocks(&shop.duplicate(&first, json!({})).await.expect(201).json()), json!([["bowl", 2]]));

    let products = shop.node.get("/v1/me/products?units=true&q=mug").token(&shop.creator).send().await.expect(200);
    let place = json!({"drop_id": second, "name": "Mug", "status": "live", "units": 1});
    assert_eq!(products.json()["items"][0]["units"], json!({"sold": 0, "drops": [place]}));
}

#[tokio::test]
async fn a_skipped_item_is_kept_but_a_drop_needs_units() {
    let shop = Pottery::with_mail().await;
    let menu = |loaves| json!({"items": [{"sku": "rye", "stock": 0}, {"sku": "loaf", "stock": loaves}]});
    shop.create(menu(0)).await.expect_invalid_fields(&["/items/0/stock"]);
    let id = shop.create(menu(30)).await.expect(201).text_at("id");
    let copy = shop.duplicate(&id, json!({})).await.expect(201).json();
    assert_eq!(stocks(&copy), json!([["rye", 0], ["loaf", 30]]));
}

#[tokio::test]
async fn shifted_dates_keep_their_time_of_day_when_clocks_change() {
    let shop = Pottery::with_mail().await;
    let pickup = |day: &str| {
        let at = |hour| format!("2040-03-{day}T{hour}:00[Europe/Berlin]");
        json!({"place": "Market", "slots": [{"starts_at": at("09"), "ends_at": at("11")}]})
    };
    let dates = json!({
        "starts_at": "2040-03-19T08:00[Europe/Berlin]", "ends_at": "2040-03-22T20:00[Europe/Berlin]", "pickup": pickup("24"),
    });
    let id = shop.kiln(dates).await;
    for given in [json!({}), json!({"starts_at": "2040-03-26T08:00[Europe/Berlin]"}), json!({"pickup": pickup("31")})] {
        let mut body = given.clone();
        body["shift_dates"] = json!(true);
        let copy = shop.duplicate(&id, body).await.expect(201).json();
        assert_eq!(
            json!([copy["starts_at"], copy["ends_at"], copy["pickup"]["slots"][0]["starts_at"]]),
            json!(["2040-03-26T06:00:00.000Z", "2040-03-29T18:00:00.000Z", "2040-03-31T07:00:00.000Z"]),
            "{given}"
        );
    }
}

#[tokio::test]
async fn a_main_drop_lists_the_units_that_its_early_access_has_taken() {
    let shop = Pottery::with_mail().await;
    let main = shop.kiln(json!({"starts_at": LATER})).await;
    let all = json!([{"sku": "mug", "stock": 1}, {"sku": "bowl", "stock": 2}]);
    let early = json!({"items": all, "main_drop_id": main, "access_code": "LANTERN", "units_from": {"drop_id": main}});
    let early = shop.create(early).await.expect(201).text_at("id");
    let read = shop.read(&main).await.json();
    assert_eq!(stocks(&read), json!([["mug", 0], ["bowl", 0]]));
    assert_eq!(read["early_units"][1], json!({"sku": "bowl", "units": 2, "drop_id": early}));
    shop.edit(&main, json!({"items": [{"sku": "mug", "stock": 0}, {"sku": "bowl", "stock": 0}]})).await.expect(200);
}
