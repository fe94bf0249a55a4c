//! Items that differ from their neighbours in a drop: a colour with its own photo, and a free item beside a paid one.

use livedrop_in_process_shop::{Shop, euros, text_at};
use serde_json::{Value, json};

use super::browser::Browser;
use super::sample_shop::sample_shop;

const RED: &str = "https://photos.example/red.jpg";
const BLUE: &str = "https://photos.example/blue.jpg";

async fn reserve(shop: &Shop, buyer: &str, name: &str, drop: &str, sku: &str) {
    let order = shop.call(buyer, "POST /v1/orders", json!({"drop_id": drop, "sku": sku, "quantity": 1})).await;
    shop.name(name, &text_at(&order, "id"));
}

#[tokio::test]
async fn a_colour_never_has_the_photo_of_another() {
    let shop = sample_shop().await;
    let variants = json!([{"name": "Red", "image_url": RED}, {"name": "Blue", "image_url": BLUE}, {"name": "Green"}]);
    let yarn = json!({"name": "Yarn", "price": euros(2_800), "image_url": RED, "variants": variants});
    shop.add_product("mira", "prd_yarn", yarn).await;
    let items = ["Red", "Blue", "Green"].map(|sku| json!({"sku": sku, "stock": 3}));
    shop.add_drop("mira", "drp_yarn", json!({"product_id": "prd_yarn", "items": items})).await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    let page = ada.get("/drops/drp_yarn").await.text;
    assert!(page.contains(RED) && page.contains(BLUE), "{page}");
    for sku in ["Blue", "Green"] {
        let name = format!("ord_{}", sku.to_lowercase());
        reserve(&shop, "ada", &name, "drp_yarn", sku).await;
        shop.pay("ada", &name).await;
        let page = ada.get(&format!("/orders/{name}")).await.text;
        assert!(!page.contains(RED) && page.contains(BLUE) == (sku == "Blue"), "{sku}: {page}");
    }
}

#[tokio::test]
async fn a_free_sticker_neither_reveals_the_message_nor_keeps_guests_from_waiting() {
    let shop = sample_shop().await;
    shop.add_product("mira", "prd_gig", json!({"name": "Gig", "price": euros(2_000)})).await;
    let items = json!([{"sku": "ticket", "stock": 1}, {"sku": "sticker", "stock": 1, "price": euros(0)}]);
    let gig = json!({"product_id": "prd_gig", "items": items, "message_after_payment": "Back door"});
    shop.add_drop("mira", "drp_gig", gig).await;
    for (sku, message) in [("sticker", Value::Null), ("ticket", json!("Back door"))] {
        let name = format!("ord_{sku}");
        reserve(&shop, "ada", &name, "drp_gig", sku).await;
        shop.pay("ada", &name).await;
        let order = shop.get("ada", &format!("/v1/orders/{name}")).await;
        assert_eq!((&order["status"], &order["message_after_payment"]), (&json!("confirmed"), &message));
    }

    shop.add_guest("gus").await;
    let wait = async |sku| shop.try_call("gus", "PUT /v1/drops/drp_gig/waitlist", json!({"sku": sku})).await.1;
    assert_eq!(wait("sticker").await["code"], "email_not_verified");
    assert_eq!(wait("ticket").await["sku"], "ticket");
}

#[tokio::test]
async fn a_ticket_that_was_free_keeps_the_message_once_it_has_a_price() {
    let shop = sample_shop().await;
    shop.add_product("mira", "prd_gig", json!({"name": "Gig", "price": euros(0)})).await;
    let items = json!([{"sku": "ticket", "stock": 2}]);
    let gig = json!({"product_id": "prd_gig", "items": items, "message_after_payment": "Back door"});
    shop.add_drop("mira", "drp_gig", gig).await;
    reserve(&shop, "ada", "ord_free", "drp_gig", "ticket").await;
    let changes = json!([{"sku": "ticket", "price": euros(2_000)}]);
    shop.call("mira", "POST /v1/drops/drp_gig/items", json!({"changes": changes})).await;
    assert_eq!(shop.get("ada", "/v1/orders/ord_free").await["message_after_payment"], "Back door");
}

#[tokio::test]
async fn a_name_must_be_visible() {
    let shop = sample_shop().await;
    for blank in ["\u{200b}", " ", "\u{3164}\u{2800}"] {
        let product = json!({"name": blank, "price": euros(500), "tags": [blank]});
        let (_, problem) = shop.try_call("mira", "POST /v1/products", product).await;
        assert_eq!([&problem["errors"][0]["pointer"], &problem["errors"][1]["pointer"]], ["/name", "/tags/0"]);
    }
}
