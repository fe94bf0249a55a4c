//! Tests of orders that are picked up.

use serde_json::{Value, json};

use crate::fixture::{Shop, TestResponse, items};

const SATURDAY: &str = "2040-01-07T08:00:00.000Z";
const SUNDAY: &str = "2040-01-08T08:00:00.000Z";

fn slot(start: &str) -> Value {
    json!({"starts_at": start, "ends_at": start.replace("T08", "T11")})
}

/// A slot as responses have it, until it is moved.
fn stored(start: &str) -> Value {
    let mut stored = slot(start);
    let starts_at = livedrop_proto::input::parse_timestamp(start, None).expect("it is a time");
    stored["id"] = format!("slt_{:x}", starts_at.as_millisecond()).into();
    stored
}

fn market() -> Value {
    json!({"place": " Market ", "slots": [slot(SUNDAY), slot(SATURDAY)]})
}

impl Shop {
    /// A free drop, whose orders are confirmed without a gateway.
    async fn free_drop(&self) -> String {
        let free = json!({"amount": 0, "currency": "EUR"});
        self.node.drop(&self.creator, json!({"stock": 20, "price": free, "pickup": market()})).await
    }

    async fn reserve(&self, drop: &str, quantity: u32, key: &str) -> String {
        self.node.buy(&self.buyer, drop, quantity, key).send().await.expect(201).text_at("id")
    }

    async fn choose(&self, order: &str, name: &str, at: &str) -> TestResponse {
        let request = self.node.call("PUT", &format!("/v1/orders/{order}/pickup"));
        request.json(json!({"name": name, "starts_at": at})).token(&self.buyer).send().await
    }

    async fn pay_nothing(&self, order: &str, key: &str) -> TestResponse {
        let request = self.node.post(&format!("/v1/orders/{order}/pay"), json!({"payment_method": "free"}));
        request.header("idempotency-key", key).token(&self.buyer).send().await
    }

    async fn sell_for_pickup(&self, drop: &str, quantity: u32, name: &str, at: &str) -> String {
        let order = self.reserve(drop, quantity, &format!("buy-{name}")).await;
        self.choose(&order, name, at).await.expect(200);
        self.pay_nothing(&order, &format!("pay-{name}")).await.expect(202);
        order
    }

    async fn ask(&self, method: &str, path: &str) -> TestResponse {
        self.node.call(method, path).token(&self.creator).send().await
    }

    async fn set_pickup(&self, drop: &str, pickup: Value) -> TestResponse {
        self.edit_drop(drop, json!({"pickup": pickup})).await
    }
}

#[tokio::test]
async fn slots_are_checked_sorted_and_not_duplicated() {
    let shop = Shop::new().await;
    let drop = shop.free_drop().await;
    let read = shop.ask("GET", &format!("/v1/drops/{drop}")).await.expect(200).json();
    assert_eq!(read["pickup"], json!({"place": "Market", "slots": [stored(SATURDAY), stored(SUNDAY)]}));
    for (place, slots, pointer) in [
        ("", json!([slot(SUNDAY)]), "/pickup/place"),
        ("Market", json!([]), "/pickup/slots"),
        ("Market", json!([slot(SUNDAY), slot(SUNDAY)]), "/pickup/slots/1/starts_at"),
        ("Market", json!([{"starts_at": SUNDAY, "ends_at": SATURDAY}]), "/pickup/slots/0/ends_at"),
        ("Market", json!([{"id": "first", "starts_at": SATURDAY, "ends_at": SUNDAY}]), "/pickup/slots/0/id"),
        ("Harbour", json!([slot(SUNDAY)]), "/pickup"),
    ] {
        shop.set_pickup(&drop, json!({"place": place, "slots": slots})).await.expect_invalid_fields(&[pointer]);
    }
    let path = format!("/v1/drops/{drop}/duplicate");
    let duplicate = |body: Value| shop.node.post(&path, body).token(&shop.creator).send();
    duplicate(json!({})).await.expect_invalid_fields(&["/pickup"]);
    assert_eq!(duplicate(json!({"pickup": market()})).await.expect(201).json()["pickup"], read["pickup"]);
}

#[tokio::test]
async fn even_a_free_order_needs_a_name_which_is_no_address() {
    let shop = Shop::new().await;
    let order = shop.reserve(&shop.free_drop().await, 1, "buy").await;
    let path = format!("/v1/orders/{order}/pickup");
    shop.pay_nothing(&order, "early").await.expect_problem(409, "address_required");
    shop.choose(&order, "", SATURDAY).await.expect_invalid_fields(&["/name"]);
    shop.choose(&order, "Kim Vogel", "2040-01-09T08:00:00Z").await.expect_invalid_fields(&["/starts_at"]);
    let chosen = shop.choose(&order, "Kim Vogel", SATURDAY).await.expect(200).json();
    assert_eq!((&chosen["pickup"], chosen.get("shipping")), (&json!({"slot": stored(SATURDAY)}), None));
    shop.ask("GET", &path).await.expect_problem(409, "wrong_status");
    shop.pay_nothing(&order, "pay").await.expect(202);
    assert_eq!(shop.ask("GET", &path).await.expect(200).text_at("name"), "Kim Vogel");
    shop.choose(&order, "Kim Vogel", SUNDAY).await.expect(200);
    for path in [format!("/v1/orders/{order}/address"), "/v1/me/address".to_owned()] {
        shop.node.get(&path).token(&shop.buyer).send().await.expect(404);
    }
    assert_eq!(items(&shop.ask("GET", "/v1/me/sales?q=vogel").await.expect(200).json(), "id"), [order]);
    assert_eq!(shop.ask("GET", "/v1/me/sales/summary").await.expect(200).json()["counts"]["to_ship"], 0);
}

#[tokio::test]
async fn a_slot_has_the_orders_and_totals_of_all_drops() {
    let shop = Shop::new().await;
    let (rye, buns) = (shop.free_drop().await, shop.free_drop().await);
    shop.sell_for_pickup(&rye, 1, "Lea", SUNDAY).await;
    let first = shop.sell_for_pickup(&rye, 2, "Kim", SATURDAY).await;
    shop.sell_for_pickup(&rye, 1, "Max", SATURDAY).await;
    shop.sell_for_pickup(&buns, 6, "Ida", SATURDAY).await;
    let collected = format!("/v1/me/sales/{first}/collected");
    let sale = shop.ask("PUT", &collected).await.expect(200).json();
    assert_eq!((&sale["fulfillment"], &sale["pickup"]["name"]), (&json!("not_required"), &json!("Kim")));

    let all = shop.ask("GET", "/v1/me/pickups").await.expect(200).json();
    assert_eq!((&all["slots"][0]["orders"], &all["slots"][0]["collected_orders"]), (&json!(3), &json!(1)));
    assert_eq!(all["slots"][1]["slot"], slot(SUNDAY));
    let awaited = shop.ask("GET", "/v1/me/pickups?uncollected=true").await.expect(200).json();
    assert_eq!(awaited["slots"][0]["orders"], 2);
    let of_rye = shop.ask("GET", &format!("/v1/me/pickups?drop_id={rye}")).await.expect(200).json();
    let item = &of_rye["slots"][0]["items"][0];
    assert_eq!((&item["units"], &item["collected_units"]), (&json!(3), &json!(2)));
    let later = shop.ask("GET", &format!("/v1/me/pickups?from={SUNDAY}")).await.expect(200).json();
    assert_eq!(later["slots"], json!([all["slots"][1]]));

    let list = format!("/v1/me/sales?pickup_at={SATURDAY}&limit=2");
    let page = shop.ask("GET", &list).await.expect(200);
    let rest = shop.ask("GET", &format!("{list}&cursor={}", page.text_at("next_cursor"))).await.expect(200);
    assert_eq!((items(&page.json(), "id").len(), items(&rest.json(), "id").len()), (2, 1));
    shop.ask("GET", &format!("{list}&q=kim")).await.expect_invalid_fields(&["pickup_at"]);
    assert_eq!(shop.ask("DELETE", &collected).await.expect(200).json()["pickup"].get("collected_at"), None);
}

#[tokio::test]
async fn full_slot_is_refused_until_an_order_moves_away() {
    let shop = Shop::new().await;
    let drop = shop.free_drop().await;
    let limited = |capacity: u32| {
        let mut saturday = slot(SATURDAY);
        saturday["capacity"] = json!(capacity);
        json!({"place": "Market", "slots": [slot(SUNDAY), saturday]})
    };
    shop.set_pickup(&drop, limited(0)).await.expect_invalid_fields(&["/pickup/slots/1/capacity"]);
    assert_eq!(shop.set_pickup(&drop, limited(1)).await.expect(200).json()["pickup"]["slots"][0]["capacity"], 1);
    let first = shop.sell_for_pickup(&drop, 1, "Kim", SATURDAY).await;
    let lea = shop.node.account("lea", "buyer").await;
    let second = shop.node.buy(&lea, &drop, 1, "second").send().await.expect(201).text_at("id");
    let path = format!("/v1/orders/{second}/pickup");
    let choose = || shop.node.call("PUT", &path).json(json!({"name": "Lea", "starts_at": SATURDAY})).token(&lea).send();
    choose().await.expect_problem(409, "slot_full");
    let offered = shop.ask("GET", &format!("/v1/orders/{second}/pickup/slots")).await.expect(200).json();
    assert_eq!([&offered["slots"][0]["full"], &offered["slots"][1]["full"]], [true, false]);

    let by_seller = shop.node.call("PUT", &format!("/v1/orders/{first}/pickup")).token(&shop.creator);
    by_seller.json(json!({"name": "Kim", "starts_at": SUNDAY})).send().await.expect(200);
    choose().await.expect(200);
    let inbox = shop.node.get("/v1/me/notifications").token(&shop.buyer).send().await.expect(200).json();
    assert_eq!(inbox["items"][0]["type"], "pickup.moved");
    shop.ask("PUT", &format!("/v1/me/sales/{first}/no-show")).await.expect_problem(409, "wrong_status");
}

#[tokio::test]
async fn full_slot_is_open_to_a_buyer_who_has_it_already() {
    let shop = Shop::new().await;
    let drop = shop.free_drop().await;
    let mut saturday = slot(SATURDAY);
    saturday["capacity"] = json!(1);
    shop.set_pickup(&drop, json!({"place": "Market", "slots": [slot(SUNDAY), saturday]})).await.expect(200);
    shop.sell_for_pickup(&drop, 1, "Kim", SATURDAY).await;
    let second = shop.reserve(&drop, 1, "second").await;
    let offered = shop.ask("GET", &format!("/v1/orders/{second}/pickup/slots")).await.expect(200).json();
    assert_eq!(offered["slots"][0]["full"], false);
    shop.choose(&second, "Kim", SATURDAY).await.expect(200);
}

#[tokio::test]
async fn note_stays_until_it_is_replaced_or_removed() {
    let shop = Shop::new().await;
    let order = shop.sell_for_pickup(&shop.free_drop().await, 1, "Kim", SATURDAY).await;
    let path = format!("/v1/orders/{order}/pickup");
    let set = |note: Value| {
        let choice = json!({"name": "Kim", "starts_at": SATURDAY, "note": note});
        shop.node.call("PUT", &path).json(choice).token(&shop.buyer).send()
    };
    set(json!("x".repeat(201))).await.expect_invalid_fields(&["/note"]);
    for (given, kept) in [(json!(" =1+1 "), json!("=1+1")), (Value::Null, json!("=1+1")), (json!(""), Value::Null)] {
        set(given).await.expect(200);
        assert_eq!(shop.ask("GET", &format!("/v1/me/sales/{order}")).await.expect(200).json()["note"], kept);
        let export = shop.ask("GET", "/v1/me/sales.csv").await.expect(200).text;
        assert_eq!(export.contains("\"'=1+1\""), !kept.is_null(), "{export}");
    }
}
