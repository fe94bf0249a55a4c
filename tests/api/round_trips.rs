//! Whatever a client reads and sends back unchanged changes nothing.

use livedrop_consensus::backend::read_state;
use livedrop_domain::selling::drops;
use serde_json::{Value, json};

use crate::fixture::{Shop, euros, home, photo};

const FUTURE: &str = "2030-06-15T18:00[Europe/Berlin]";

/// Something that can be read and written.
struct Resource<'a> {
    shop: &'a Shop,
    token: &'a str,
    method: &'a str,
    path: String,
    /// Where it is read, which is usually `path`.
    source: String,
}

impl<'a> Resource<'a> {
    fn new(shop: &'a Shop, token: &'a str, method: &'a str, path: &str) -> Self {
        Resource { shop, token, method, path: path.to_owned(), source: path.to_owned() }
    }

    async fn read(&self) -> Value {
        self.shop.node.get(&self.source).token(self.token).send().await.expect(200).json()
    }

    async fn write(&self, body: Value) -> u16 {
        let request = self.shop.node.call(self.method, &self.path).json(body).header("if-match", "*");
        request.token(self.token).send().await.status
    }

    /// Sends back the whole response, which may be refused, and then its `fields`, which must be accepted.
    async fn assert_round_trip(&self, fields: &[&str]) {
        let before = self.read().await;
        self.write(before.clone()).await;
        assert_eq!(self.read().await, before, "all of {}", self.path);

        let status = self.write(only(&before, fields)).await;
        assert!((200..300).contains(&status), "{} got {status}", self.path);
        assert_eq!(self.read().await, before, "{}", self.path);
    }
}

/// These fields of an object, which must have them.
fn only(object: &Value, fields: &[&str]) -> Value {
    let pair = |field: &&str| ((*field).to_owned(), object.get(field).expect(field).clone());
    Value::Object(fields.iter().map(pair).collect())
}

fn names(object: &Value) -> Vec<&str> {
    object.as_object().unwrap().keys().map(String::as_str).collect()
}

/// Rows with everything that a row can have.
fn rates() -> Value {
    json!([
        {"country": "DE", "postage": euros(490), "additional_postage": euros(100), "free_from": euros(9_000),
            "tax_percent": "19", "reduced_tax_percent": "7"},
        {"country": "US", "postage": euros(800), "tax_percent": "0", "reduced_tax_percent": "0"},
        {"country": "US", "region": "CA", "postage": euros(900), "tax_percent": "7.25", "reduced_tax_percent": "0", "shipping_untaxed": true},
        {"country": "US", "region": "HI", "not_shipped": true},
        {"country": "RU", "not_shipped": true},
        {"country": "ZZ", "postage": euros(1_490), "tax_percent": "0", "reduced_tax_percent": "0"},
    ])
}

async fn create(shop: &Shop, path: &str, body: Value) -> String {
    shop.node.post(path, body).token(&shop.creator).send().await.expect(201).text_at("id")
}

async fn upload(shop: &Shop) -> String {
    shop.node.upload(&shop.creator, photo(20, 10)).await.expect(201).text_at("id")
}

/// Drops that together have every option.
async fn varied_drops(shop: &Shop) -> Vec<String> {
    let bowl = create(shop, "/v1/products", json!({"name": "Bowl", "price": euros(3_000)})).await;
    let items = json!([
        {"sku": "A3", "stock": 4, "product_limit": 2},
        {"sku": "A1", "stock": 3, "price": euros(14_500), "postage": euros(1_500), "tax_class": "reduced"},
        {"sku": "pdf", "stock": 9, "download": true, "variant": "File"},
        {"sku": "bowl", "stock": 2, "product_id": bowl, "no_shipping": true},
    ]);
    let slot = json!({"starts_at": "2030-07-01T09:00:00Z", "ends_at": "2030-07-01T12:00:00Z", "capacity": 5});
    let kiln = json!({
        "items": items, "title": "Kiln", "description": "Two\nlines", "cover_sku": "A1", "cart": true, "announce": false,
        "ships_to": rates(), "tax_percent": "19", "reduced_tax_percent": "7", "ships_by": "2030-08-01", "seller": "Ada Ltd",
        "pickup": {"place": "Market", "slots": [slot]}, "ends_at": "2030-06-30T18:00:00.250Z", "per_customer_limit": 3,
        "protected": true, "payment_methods": ["ideal"], "methods_despite_card_limit": true, "low_stock_threshold": 2,
        "hold_seconds": 300, "offer_seconds": 900, "price": euros(2_500),
    });
    let further = json!([{"country": "DE", "postage": euros(490), "additional_postage": euros(100)}]);
    let plain = json!({"stock": 5, "ships_to": further, "share_per_source": false});
    let taxed = json!({"stock": 5, "ships_to": rates(), "tax_added": true, "tax_percent": "5"});

    let mut ids = Vec::new();
    for mut terms in [kiln, plain, taxed] {
        ids.push(shop.node.drop(&shop.creator, terms.clone()).await);
        terms["starts_at"] = json!(FUTURE);
        ids.push(shop.node.drop(&shop.creator, terms.clone()).await);
        terms["early_access"] = json!({"access_code": "LANTERN", "starts_at": "2030-06-01T18:00:00Z"});
        ids.push(shop.node.drop(&shop.creator, terms).await);
    }

    // Its units keep selling in another drop until it opens.
    create(shop, "/v1/drops", json!({"product_id": bowl, "stock": 6})).await;
    let awaited = json!([{"sku": "default", "stock": 6, "from_shelf": 6, "take_over_at_opening": true}]);
    ids.push(create(shop, "/v1/drops", json!({"product_id": bowl, "items": awaited, "starts_at": FUTURE})).await);
    ids
}

/// The stored drop, which has more than a response shows.
fn stored_drop(shop: &Shop, id: &str) -> (drops::Drop, drops::Stock) {
    let id = id.parse().unwrap();
    let read = read_state(&*shop.node.backend, |view| Ok((drops::get(view, id)?.unwrap(), drops::stock(view, id)?)));
    let (mut drop, stock) = read.unwrap().value;
    drop.version = 0;
    // This only balances the ledger, which begins anew whenever `items` are sent.
    drop.moved_units = None;
    (drop, stock)
}

#[tokio::test]
async fn each_field_of_a_drop_is_sent_back() {
    let shop = Shop::new().await;
    for id in varied_drops(&shop).await {
        let drop = Resource::new(&shop, &shop.creator, "PATCH", &format!("/v1/drops/{id}"));
        drop.assert_round_trip(&["per_customer_limit", "hold_seconds"]).await;

        let before = drop.read().await;
        for field in names(&before) {
            let status = drop.write(only(&before, &[field])).await;
            assert!(status == 200 || field != "ships_to", "ships_to got {status}");
            assert_eq!(drop.read().await, before, "{field}");
        }
    }
}

#[tokio::test]
async fn the_items_of_a_drop_are_sent_back() {
    let shop = Shop::new().await;
    for id in varied_drops(&shop).await {
        let drop = Resource::new(&shop, &shop.creator, "PATCH", &format!("/v1/drops/{id}"));
        let before = drop.read().await;
        let stored = stored_drop(&shop, &id);
        let items = before["items"].as_array().unwrap();
        let counts: Vec<Value> = items.iter().map(|item| only(item, &["sku", "stock"])).collect();

        let status = drop.write(json!({"items": counts})).await;
        assert!(status == 200 || before["status"] == "live", "{status}");
        assert_eq!(stored_drop(&shop, &id), stored);

        let mut detailed = counts.clone();
        for (item, details) in detailed.iter_mut().zip(before["item_details"].as_array().into_iter().flatten()) {
            for field in names(details).into_iter().filter(|field| *field != "name") {
                item[field] = details[field].clone();
            }
        }
        drop.write(json!({"items": detailed})).await;
        assert_eq!(drop.read().await, before);

        assert_eq!(drop.write(json!({"changes": counts})).await, 200);
        assert_eq!(drop.read().await, before);
    }
}

#[tokio::test]
async fn a_product_is_sent_back_with_its_variants() {
    let shop = Shop::new().await;
    let variants = json!([
        {"name": "A3", "on_shelf": 4},
        {"name": "A1", "price": euros(14_500), "image_url": "https://pictures.example/a1.jpg", "on_shelf": 2},
    ]);
    let shown = json!({
        "name": "Print", "description": "Two\nlines", "price": euros(2_500), "tags": ["art"], "variants": variants,
        "image_url": "https://pictures.example/a.jpg", "more_image_urls": ["https://pictures.example/b.jpg"],
        "pictures": [upload(&shop).await], "safety_information": "Sharp", "draft": true, "tax_class": "reduced",
    });
    let mut body = shown.clone();
    body["message_after_payment"] = json!("Thanks");
    let id = create(&shop, "/v1/products", body).await;
    let shelves = Resource::new(&shop, &shop.creator, "GET", &format!("/v1/me/shelves?product_ids={id}"));
    let counts = shelves.read().await;

    Resource::new(&shop, &shop.creator, "PATCH", &format!("/v1/products/{id}")).assert_round_trip(&names(&shown)).await;
    assert_eq!(shelves.read().await, counts);
}

#[tokio::test]
async fn the_settings_of_an_account_are_sent_back() {
    let shop = Shop::with_mail().await.with_drop(json!({"stock": 5})).await;
    let me = shop.node.get("/v1/me").token(&shop.creator).send().await.text_at("id");
    let picture = upload(&shop).await;
    let endpoint = json!({"url": "https://hooks.example/secret?token=abc"});
    let webhook = format!("/v1/webhook_endpoints/{}", create(&shop, "/v1/webhook_endpoints", endpoint).await);
    let series = format!("/v1/drops/{}/series", shop.drop);
    let details = json!({
        "kind": "trader", "legal_name": "Ada Ltd", "address": "Kai 1\nHamburg", "email": "ada@example.com",
        "phone": "040 123456", "registration": "HRB 1",
    });
    let defaults = json!({
        "ships_to": rates(), "tax_percent": "19", "reduced_tax_percent": "7", "tax_added": true, "seller": "Ada Ltd",
        "payment_methods": ["ideal"],
    });

    for (method, path, body) in [
        ("PUT", "/v1/me/drop_defaults", defaults),
        ("PUT", "/v1/me/profile", json!({"text": "Two\nlines", "links": ["https://ada.example/"], "picture": picture})),
        ("PUT", "/v1/me/seller_details", details),
        ("PUT", "/v1/me/terms", json!({"text": "No returns", "statement": "I am 21"})),
        ("PUT", "/v1/me/sites", json!({"origins": ["https://ada.example"]})),
        ("PUT", "/v1/me/handle", json!({"handle": "ada-pots"})),
        ("PUT", "/v1/me/seller/alerts", json!({"mail": ["all_sold"], "push": []})),
        ("PUT", "/v1/me/channels", json!({"mail": ["receipt"], "push": ["opening"]})),
        ("PUT", "/v1/me/notifications/preferences", json!({"muted_creators": [me], "types_off": ["drop.low_stock"]})),
        ("PATCH", "/v1/me", json!({"display_name": "Ada L.", "language": "de"})),
        (
            "PATCH",
            &webhook,
            json!({"url": "https://hooks.example/a?token=b", "events": ["drop.live"], "enabled": false}),
        ),
        ("PATCH", &series, json!({"fresh": true})),
    ] {
        let mut resource = Resource::new(&shop, &shop.creator, method, path);
        if path == "/v1/me/terms" {
            resource.source = format!("/v1/creators/{me}/terms");
        }
        assert_eq!(resource.write(body.clone()).await, 200, "{path}");
        resource.assert_round_trip(&names(&body)).await;
    }

    let defaults = Resource::new(&shop, &shop.creator, "PUT", "/v1/me/drop_defaults").read().await;
    assert_eq!(defaults["ships_to"].as_array().unwrap().len(), 6, "{defaults}");

    let look = Resource::new(&shop, &shop.creator, "PATCH", "/v1/me/look");
    assert_eq!(look.write(json!({"style": "bold", "colour": "#2c5446", "banner": picture})).await, 200);
    look.assert_round_trip(&["style"]).await;
}

#[tokio::test]
async fn an_address_is_sent_back_with_its_phone_and_its_note() {
    let shop = Shop::new().await.with_drop(json!({"stock": 9, "ships_to": rates()})).await;
    let id = shop.buy("a", None).await.expect(201).text_at("id");
    let mut given = home();
    given["phone"] = json!("0351 123456");
    given["note"] = json!("Leave it next door");
    shop.set_address(&id, given.clone()).await.expect(200);

    let address = Resource::new(&shop, &shop.buyer, "PUT", &format!("/v1/orders/{id}/address"));
    address.assert_round_trip(&names(&given)).await;
    let card = json!({"payment_method": "pm_card_ok"});
    shop.post_with_key(&format!("/v1/orders/{id}/pay"), &shop.buyer, "pay", card).await.expect(202);
    shop.process_payment(&id).await;

    let sale = Resource::new(&shop, &shop.creator, "GET", &format!("/v1/me/sales/{id}"));
    let before = sale.read().await;
    assert_eq!(before["address"]["phone"], given["phone"]);
    address.assert_round_trip(&names(&given)).await;
    let correction = Resource::new(&shop, &shop.creator, "PUT", &format!("/v1/me/sales/{id}/address"));
    assert_eq!(correction.write(before["address"].clone()).await, 200);
    assert_eq!(sale.read().await, before);

    let parcel = json!({"carrier": "DHL", "number": "00340434161094013461", "link": "https://dhl.example/1"});
    shop.node.post(&format!("/v1/orders/{id}/shipments"), parcel.clone()).token(&shop.creator).send().await.expect(200);
    let shipped = sale.read().await;
    let shipment = Resource::new(&shop, &shop.creator, "PUT", &format!("/v1/me/sales/{id}/shipments/1"));
    assert_eq!(shipment.write(only(&shipped["shipments"][0], &names(&parcel))).await, 200);
    assert_eq!(sale.read().await, shipped);
}

#[tokio::test]
async fn a_pickup_metadata_and_picks_are_sent_back() {
    let slot = json!({"starts_at": "2030-07-01T09:00:00Z", "ends_at": "2030-07-01T12:00:00Z"});
    let items = json!([{"sku": "a", "stock": 1}, {"sku": "b", "stock": 1}]);
    let pickup = json!({"place": "Market", "slots": [slot]});
    let shop = Shop::with_mail().await.with_drop(json!({"stock": 9, "pickup": pickup})).await;
    let id = shop.buy("a", None).await.expect(201).text_at("id");
    let draw = json!({"items": items, "cart": true, "per_customer_limit": 2, "mode": "draw", "draw_at": FUTURE});
    let draw = shop.node.drop(&shop.creator, draw).await;

    let picks = json!({"picks": [{"sku": "b", "quantity": 1}, {"sku": "a", "quantity": 1}], "up_to": 1});
    for (method, path, body) in [
        (
            "PUT",
            format!("/v1/orders/{id}/pickup"),
            json!({"name": "Eve", "starts_at": slot["starts_at"], "note": "Late"}),
        ),
        ("PATCH", format!("/v1/orders/{id}"), json!({"metadata": {"campaign": "spring"}})),
        ("PUT", format!("/v1/drops/{draw}/entry"), picks),
    ] {
        let resource = Resource::new(&shop, &shop.buyer, method, &path);
        let status = resource.write(body.clone()).await;
        assert!(status < 300, "{path} got {status}");
        resource.assert_round_trip(&names(&body)).await;
    }
}
