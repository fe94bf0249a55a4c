//! The shop behind the pages: a few people, and a drop in every status.

use livedrop_in_process_shop::{Options, Purpose, Shop, euros};
use serde_json::{Value, json};

/// The time at which the shop is ready.
pub const NOW: &str = "2026-11-23T13:18:00Z";
/// After this long, changes of an account need a new sign-in.
pub const LONG_AGO_MS: u64 = 3_600_001;

/// Mira sells, Ops operates, and Ada, Ben, Greta and Nell have not bought anything yet. Greta reads German, and Nell
/// has not confirmed her email address.
///
/// | Drop | Product | Status |
/// |---|---|---|
/// | `drp_live` | Ceramic Moon Lamp | live, the newest; none of 37 is sold, one per person |
/// | `drp_low` | Night Ferry, signed print | live; 3 of 100 are left, no limit per person |
/// | `drp_soon` | Tide Clock | opens in 4:12 minutes |
/// | `drp_gone` | Harbor Lantern | all 10 are sold by a draw |
/// | `drp_paused` | Salt Glaze Mug | paused; 60 of 100 are sold |
/// | `drp_over` | Last Summer's Map | ended; all 100 are sold |
/// | `drp_off` | Dock Worker Jacket | cancelled |
pub async fn sample_shop() -> Shop {
    build(Options::default(), json!({})).await
}

pub async fn shop_with_options(options: Options) -> Shop {
    build(options, json!({})).await
}

/// The sample shop, with other terms for `drp_live`.
pub async fn shop_with_terms(terms: Value) -> Shop {
    build(Options::default(), terms).await
}

async fn build(options: Options, terms_of_live: Value) -> Shop {
    let shop = Shop::new(options);
    add_people(&shop).await;
    shop.advance_to("2026-11-23T13:00:00Z");
    add_drop(&shop, "off", "Dock Worker Jacket", json!({})).await;
    change_status(&shop, "drp_off", "cancel").await;
    add_drop_with_sales(&shop, "over", "Last Summer's Map", 100).await;
    change_status(&shop, "drp_over", "end").await;
    add_drop_with_sales(&shop, "paused", "Salt Glaze Mug", 60).await;
    change_status(&shop, "drp_paused", "pause").await;
    add_drawn_drop(&shop).await;
    add_drop(&shop, "soon", "Tide Clock", json!({"starts_at": "2026-11-23T13:22:12Z"})).await;
    add_drop_with_sales(&shop, "low", "Night Ferry, signed print", 97).await;
    add_drop(&shop, "live", "Ceramic Moon Lamp", merged(json!({"stock": 37}), terms_of_live)).await;
    shop.advance_to(NOW);
    shop
}

async fn add_people(shop: &Shop) {
    shop.add_account("ops", "operator").await;
    shop.add_account("nell", "buyer").await;
    for (name, role) in [("mira", "creator"), ("ada", "buyer"), ("ben", "buyer"), ("greta", "buyer"), ("fan", "buyer")]
    {
        shop.add_account(name, role).await;
        shop.verify_email(name).await;
    }
    shop.call("greta", "PATCH /v1/me", json!({"language": "de"})).await;
    shop.call("mira", "PUT /v1/me/sites", json!({"origins": ["https://mira.example"]})).await;
}

async fn add_drop_with_sales(shop: &Shop, id: &str, name: &str, sold: u32) {
    add_drop(shop, id, name, json!({"per_customer_limit": 0})).await;
    shop.buy("fan", &format!("ord_{id}"), &format!("drp_{id}"), sold).await;
}

async fn add_drawn_drop(shop: &Shop) {
    let terms = json!({
        "stock": 10, "per_customer_limit": 10, "mode": "draw", "draw_at": "2026-11-23T13:05:00Z", "ends_at": null,
    });
    add_drop(shop, "gone", "Harbor Lantern", terms).await;
    shop.call("fan", "PUT /v1/drops/drp_gone/entry", json!({"quantity": 10})).await;
    shop.draw("drp_gone").await;
    let offer = shop.get("fan", "/v1/drops/drp_gone/waitlist").await;
    shop.name("ord_gone", offer["order_id"].as_str().expect("the only entrant has won"));
    shop.pay("fan", "ord_gone").await;
}

/// Adds the product `prd_{id}` of Mira, and its drop `drp_{id}`.
pub async fn add_drop(shop: &Shop, id: &str, name: &str, terms: Value) {
    add_product(shop, id, name).await;
    add_drop_of(shop, id, &format!("prd_{id}"), terms).await;
}

/// Adds the product `prd_{id}` of Mira.
pub async fn add_product(shop: &Shop, id: &str, name: &str) {
    let product = json!({
        "name": name,
        "description": "Hand-thrown, glazed twice.\n\n<script>alert(1)</script>",
        "price": euros(4_900),
        "tags": ["home", "tea & \"cake\""],
    });
    shop.add_product("mira", &format!("prd_{id}"), product).await;
}

/// Adds the drop `drp_{id}` of a product of Mira. `terms` replace the usual ones; null leaves one out.
pub async fn add_drop_of(shop: &Shop, id: &str, product: &str, terms: Value) {
    let usual = json!({
        "product_id": product,
        "stock": 100,
        "per_customer_limit": 1,
        "low_stock_threshold": 10,
        "ends_at": "2026-11-23T14:00:00Z",
    });
    shop.add_drop("mira", &format!("drp_{id}"), merged(usual, terms)).await;
}

/// `change` is `pause`, `resume`, `end` or `cancel`.
pub async fn change_status(shop: &Shop, drop: &str, change: &str) {
    shop.call("mira", &format!("POST /v1/drops/{drop}/{change}"), Value::Null).await;
}

/// Names two links of mails: `tok_nell` confirms Nell's email address, and `inv_1` invites a person without an account.
pub async fn add_links(shop: &Shop) {
    shop.name("tok_nell", &shop.link(Purpose::VerifyEmail, "nell"));
    shop.name("inv_1", &shop.invite("mira", "cleo@demo.example").await);
}

fn merged(mut object: Value, fields: Value) -> Value {
    for (field, value) in fields.as_object().expect("terms are an object") {
        object[field] = value.clone();
    }
    object
}
