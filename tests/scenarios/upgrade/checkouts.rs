//! Checkouts that are open while the new state version activates: a shared parcel that a further order has joined, and a
//! payment that waits for the buyer's bank. Each order keeps its amount, also when the rates are corrected afterwards.

use anyhow::{Context, Result, ensure};
use livedrop_harness::cluster::STATE_TIMEOUT;
use livedrop_harness::gateway::Gateway;
use livedrop_harness::wait;
use livedrop_harness::workload::carts::{self, Piece};
use livedrop_harness::workload::delivery::address;
use livedrop_harness::workload::payments::{OrderReport, SETTLE_TIMEOUT};
use livedrop_harness::workload::shop::Shop;
use serde_json::json;

const FIRST_POSTAGE: u64 = 690;
const ADDITIONAL_POSTAGE: u64 = 150;
/// No hold expires during a run.
const HOLD_SECONDS: u64 = 3_600;
const PARCEL_BUYER: usize = 1;
const WAITING_BUYER: usize = 2;

pub struct Checkouts {
    pub drop_id: String,
    price: u64,
    /// The orders of one parcel. The last is unpaid.
    parcel: [String; 3],
    waiting_order_id: String,
    waiting_intent_id: String,
}

impl Checkouts {
    pub async fn open(shop: &Shop, gateway: &Gateway, pieces: &[Piece]) -> Result<Self> {
        let mut fields = carts::cart_drop(pieces, 10, HOLD_SECONDS);
        fields["ships_to"] = carts::ships_to_germany(FIRST_POSTAGE, ADDITIONAL_POSTAGE, "EUR");
        let drop_id = shop.open_drop_with(fields).await?;
        let check_out = async |buyer: usize, key: &str| {
            let placed = shop.start_cart(&drop_id, buyer, key, &pieces[0].sku).await?.expect_status(201, key)?;
            let order_id = placed.body["id"].as_str().context("an order has an id")?.to_owned();
            shop.set_address(&order_id, buyer, &address("Kim", "DE")).await?.expect_status(200, "giving an address")?;
            anyhow::Ok(order_id)
        };

        let first = check_out(PARCEL_BUYER, "first-of-parcel").await?;
        pay(shop, &first).await?;
        let second = check_out(PARCEL_BUYER, "second-of-parcel").await?;
        pay(shop, &second).await?;
        let third = check_out(PARCEL_BUYER, "third-of-parcel").await?;

        let waiting_order_id = check_out(WAITING_BUYER, "waiting").await?;
        shop.pay(&waiting_order_id, WAITING_BUYER, "pay-waiting", "pm_card_authenticationRequired").await?;
        let payment = wait::until("the payment to reach the bank", STATE_TIMEOUT, async || {
            let mut payments = gateway.confirmed_payments().into_iter();
            payments.find(|payment| payment.order_id == waiting_order_id).context("it has not")
        })
        .await?;

        Ok(Checkouts {
            drop_id,
            price: pieces[0].price,
            parcel: [first, second, third],
            waiting_order_id,
            waiting_intent_id: payment.intent_id,
        })
    }

    /// Needs the new state version.
    pub async fn finish(&self, shop: &Shop, gateway: &Gateway) -> Result<Vec<OrderReport>> {
        let dearer = json!({ "ships_to": carts::ships_to_germany(2 * FIRST_POSTAGE, 2 * ADDITIONAL_POSTAGE, "EUR") });
        shop.change_drop(&self.drop_id, &dearer).await?.expect_status(200, "correcting the postage")?;

        let [first, second, third] = &self.parcel;
        pay(shop, third).await?;
        gateway.authenticate(&self.waiting_intent_id, true)?;

        let expected = [
            (first, PARCEL_BUYER, FIRST_POSTAGE),
            (second, PARCEL_BUYER, ADDITIONAL_POSTAGE),
            (third, PARCEL_BUYER, ADDITIONAL_POSTAGE),
            (&self.waiting_order_id, WAITING_BUYER, FIRST_POSTAGE),
        ];
        let mut orders = Vec::new();
        for (order_id, buyer, postage) in expected {
            let order = shop.wait_settled(order_id, buyer, SETTLE_TIMEOUT).await?;
            let amount = self.price + postage;
            ensure!(order.status == "confirmed" && order.amount == amount, "it should be sold for {amount}: {order:?}");
            orders.push(order);
        }
        Ok(orders)
    }
}

async fn pay(shop: &Shop, order_id: &str) -> Result<()> {
    let has_started = shop.pay(order_id, PARCEL_BUYER, &format!("pay-{order_id}"), "pm_card_visa").await?;
    ensure!(has_started, "{order_id} cannot be paid");
    shop.wait_settled(order_id, PARCEL_BUYER, SETTLE_TIMEOUT).await?;
    Ok(())
}
