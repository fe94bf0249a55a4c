//! Products, drops, orders and draws.

use std::io::Cursor;

use image::{ImageFormat, RgbImage};
use livedrop_fakes::without_defaults;
use livedrop_proto::beacon::{self, DEMO_SECRET};
use livedrop_serializers::format;
use serde_json::{Value, json};

use crate::{Shop, text_at};

/// More than a small draw needs, which takes one step with each tick of the clock.
const DRAW_STEPS: usize = 10;

pub fn euros(amount: u64) -> Value {
    json!({"amount": amount, "currency": "EUR"})
}

/// A PNG file with this many pixels in one row.
pub fn photo(width: u32) -> Vec<u8> {
    let mut file = Cursor::new(Vec::new());
    RgbImage::new(width, 1).write_to(&mut file, ImageFormat::Png).expect("it is written to memory");
    file.into_inner()
}

impl Shop {
    /// Creates a product with a name such as `prd_lamp`.
    pub async fn add_product(&self, creator: &str, name: &str, product: Value) {
        self.create(creator, "POST /v1/products", name, product).await;
    }

    /// Schedules a drop with a name such as `drp_lamp`, [`without_defaults`].
    pub async fn add_drop(&self, creator: &str, name: &str, drop: Value) {
        self.create(creator, "POST /v1/drops", name, without_defaults(drop)).await;
    }

    /// Raises or lowers the stock of an item.
    pub async fn change_stock(&self, creator: &str, drop: &str, sku: &str, units: i64) {
        let shown = self.get(creator, &format!("/v1/drops/{drop}")).await;
        let items = shown["items"].as_array().expect("a drop has items");
        let item = items.iter().find(|item| item["sku"] == sku).expect("the drop has the item");
        let stock = item["stock"].as_i64().expect("an item has a stock") + units;

        let body = json!({"changes": [{"sku": sku, "stock": stock}]});
        self.call(creator, &format!("POST /v1/drops/{drop}/items"), body).await;
    }

    async fn create(&self, creator: &str, request: &str, name: &str, body: Value) {
        // Lists are ordered by ids, which are random within a millisecond.
        self.advance(1);
        self.name(name, &text_at(&self.call(creator, request, body).await, "id"));
    }

    /// Uploads a picture with a name such as `pic_front`.
    pub async fn add_picture(&self, creator: &str, name: &str) {
        let (_, picture) = self.send(creator, "POST /v1/pictures", photo(4).into()).await;
        self.name(name, &text_at(&picture, "id"));
    }

    /// Places an order with a name such as `ord_1`.
    pub async fn reserve(&self, buyer: &str, name: &str, drop: &str, quantity: u32) {
        let order = self.call(buyer, "POST /v1/orders", json!({"drop_id": drop, "quantity": quantity})).await;
        self.name(name, &text_at(&order, "id"));
    }

    pub async fn pay(&self, buyer: &str, order: &str) {
        self.call(buyer, &format!("POST /v1/orders/{order}/pay"), json!({"payment_method": "pm_card_ok"})).await;
        self.finish_payments().await;
    }

    /// Places an order and pays it.
    pub async fn buy(&self, buyer: &str, name: &str, drop: &str, quantity: u32) {
        self.reserve(buyer, name, drop, quantity).await;
        self.pay(buyer, name).await;
    }

    /// Moves the clock until the round of a draw is out, and returns the beacon's signature of it.
    pub async fn close_draw(&self, drop: &str) -> String {
        let draw = self.get("", &format!("/v1/drops/{drop}")).await["draw"].take();
        for moment in ["draw_at", "round_at"] {
            self.advance_to(&text_at(&draw, moment));
            self.take_draw_steps();
        }
        format::hex(&beacon::sign(DEMO_SECRET, draw["round"].as_u64().expect("a draw has a round")))
    }

    /// Closes a draw and decides it.
    pub async fn draw(&self, drop: &str) {
        let signature = self.close_draw(drop).await;
        self.call("", &format!("POST /v1/drops/{drop}/beacon"), json!({"signature": signature})).await;
        self.take_draw_steps();
    }

    /// Lets a draw or the opening of a waiting room run to its end.
    pub fn take_draw_steps(&self) {
        (0..DRAW_STEPS).for_each(|_| self.advance(1));
    }
}
