//! Orders that need a parcel: their drops, addresses, refunds by unit and shipments, through any available node.

use std::sync::atomic::{AtomicU64, Ordering};

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use crate::api::ApiResponse;
use crate::workload::payments::SETTLE_TIMEOUT;
use crate::workload::shop::Shop;

/// Gives each drop an idempotency key of its own.
static NEXT_DROP_NUMBER: AtomicU64 = AtomicU64::new(0);

/// An address in a country, by its code.
pub fn address(name: &str, country: &str) -> Value {
    json!({ "name": name, "line1": "1 Harbour Street", "postal_code": "01067", "city": "Dresden", "country": country })
}

impl Shop {
    /// Opens a drop with any fields of the API. It has no limit, no check of cards, no shares and no cart unless they say so.
    pub async fn open_drop_with(&self, mut fields: Value) -> Result<String> {
        for (name, off) in [("per_customer_limit", json!(0)), ("limit_per_card", json!(false)), ("cart", json!(false))]
        {
            if fields.get(name).is_none() && fields.get("main_drop_id").is_none() {
                fields[name] = off;
            }
        }

        if fields["per_customer_limit"] != 0 && fields["waiting_room"] != true && fields["share_per_source"].is_null() {
            fields["share_per_source"] = json!(false);
        }

        let key = format!("drop-with-fields-{}", NEXT_DROP_NUMBER.fetch_add(1, Ordering::Relaxed));
        let answer = self.post_until_decided("/v1/drops", &self.creator, &key, fields).await?;
        let answer = answer.expect_status(201, "opening a drop")?;
        answer.body["id"].as_str().map(str::to_owned).context("a drop has an id")
    }

    /// Opens a drop that ships to Germany and never sells out. Its holds last a day.
    pub async fn open_parcel_drop(&self) -> Result<String> {
        let ships_to = json!([{ "country": "DE", "postage": { "amount": 490, "currency": "EUR" } }]);
        let fields =
            json!({ "product_id": self.product(), "stock": 1_000_000, "hold_seconds": 86_400, "ships_to": ships_to });
        self.open_drop_with(fields).await
    }

    /// Changes a drop unconditionally.
    pub async fn change_drop(&self, drop_id: &str, changes: &Value) -> Result<ApiResponse> {
        let path = format!("/v1/drops/{drop_id}");
        self.until_decided(&path, async |url: String| self.api.patch(&url, &self.creator, changes.clone()).await).await
    }

    /// Sets the address of an order.
    pub async fn set_address(&self, order: &str, buyer: usize, address: &Value) -> Result<ApiResponse> {
        let (path, buyer) = (format!("/v1/orders/{order}/address"), &self.buyers[buyer]);
        self.until_decided(&path, async |url: String| self.api.put_once(&url, buyer, address.clone()).await).await
    }

    /// Buys one unit, gives an address in Germany, and pays in the shop's own sandbox. Returns the confirmed order.
    pub async fn buy_parcel(&self, drop_id: &str, buyer: usize, key: &str, name: &str) -> Result<String> {
        let order = self.order(drop_id, buyer, key, None).await?.context("there are units")?;
        self.set_address(&order, buyer, &address(name, "DE")).await?.expect_status(200, "giving an address")?;
        ensure!(self.pay(&order, buyer, &format!("pay-{key}"), "pm_card_ok").await?, "{order} cannot be paid");
        let seen = self.wait_settled(&order, buyer, SETTLE_TIMEOUT).await?;
        ensure!(seen.status == "confirmed", "{order} is {}", seen.status);
        Ok(order)
    }

    /// Records that the parcel of an order was sent. Recording it twice changes nothing.
    pub async fn ship(&self, order: &str, number: &str) -> Result<ApiResponse> {
        let path = format!("/v1/orders/{order}/shipments");
        let parcel = json!({ "carrier": "DHL", "number": number });
        let send = async |url: String| self.api.post_once(&url, Some(&self.creator), parcel.clone()).await;
        self.until_decided(&path, send).await
    }
}
