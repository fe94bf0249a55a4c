//! Tests of dates that the studio refuses, and that the API accepts with a warning.

use livedrop_domain::{HOUR_MS, Timestamp};
use livedrop_schema::format;
use serde_json::{Value, json};

use crate::fixture::{NOW, Shop, euros};

fn in_hours(hours: i64) -> String {
    format::time(Timestamp(NOW.0.saturating_add_signed(hours * HOUR_MS as i64)))
}

async fn warnings_of_edit(shop: &Shop, change: Value) -> Value {
    shop.edit_drop(&shop.drop, change).await.expect(200).json()["warnings"].take()
}

async fn warnings_of_post(shop: &Shop, action: &str, body: Value) -> Value {
    let path = format!("/v1/drops/{}/{action}", shop.drop);
    shop.post_with_key(&path, &shop.creator, action, body).await.json()["warnings"].take()
}

#[tokio::test]
async fn every_way_to_leave_runners_up_no_time_has_a_warning() {
    let terms = json!({"stock": 5, "mode": "draw", "draw_at": in_hours(1), "ends_at": in_hours(3)});
    let shop = Shop::new().await.with_drop(terms).await;
    let warned = json!(["no_time_for_runners_up"]);

    assert_eq!(warnings_of_edit(&shop, json!({"hold_seconds": 7_200})).await, warned);
    assert_eq!(warnings_of_edit(&shop, json!({"title": "Raffle"})).await, Value::Null);
    assert_eq!(warnings_of_edit(&shop, json!({"offer_seconds": 3_600})).await, Value::Null);
    assert_eq!(warnings_of_edit(&shop, json!({"ends_at": in_hours(2)})).await, warned);
    let again = json!({"draw_at": in_hours(5), "ends_at": in_hours(6)});
    assert_eq!(warnings_of_post(&shop, "duplicate", again).await, warned);
}

#[tokio::test]
async fn only_the_request_that_sets_a_past_date_has_a_warning() {
    let terms = json!({"stock": 5, "starts_at": in_hours(1), "ships_to": [{"country": "DE", "postage": euros(490)}]});
    let shop = Shop::new().await.with_drop(terms).await;

    assert_eq!(warnings_of_edit(&shop, json!({"ships_by": "2020-03-14"})).await, json!(["ships_by_past"]));
    let delay = json!({"ships_by": "2020-04-14", "reason": "The kiln broke."});
    assert_eq!(warnings_of_post(&shop, "delay", delay).await, json!(["ships_by_past"]));

    let slots = [-2, 5].map(|hour| json!({"starts_at": in_hours(hour), "ends_at": in_hours(hour + 1)}));
    let change = json!({"pickup": {"place": "Market", "slots": slots}});
    assert_eq!(warnings_of_edit(&shop, change.clone()).await, json!(["pickup_slot_over"]));
    assert_eq!(warnings_of_edit(&shop, change).await, Value::Null);
}
