//! What one account does to get a unit.

use anyhow::{Context, Result, ensure};
use livedrop_harness::gateway::Gateway;
use livedrop_harness::wait;
use livedrop_harness::workload::shop::Shop;
use serde_json::{Value, json};

use super::PAYMENTS_TIMEOUT;

pub struct Sale<'a> {
    pub shop: &'a Shop,
    pub gateway: &'a Gateway,
    pub drop_id: &'a str,
}

pub struct Buyer {
    /// The index in the shop's buyers.
    pub number: usize,
    /// The numbers of the cards that it tries, in order.
    cards: Vec<String>,
    /// Its confirmed order.
    pub paid: Option<String>,
    /// The order that it holds and will not pay.
    pub unpaid: Option<String>,
    /// The codes of all its refusals and declines, except for `sold_out`.
    pub refusals: Vec<String>,
    turns: usize,
}

impl Buyer {
    pub fn new(number: usize, cards: Vec<String>) -> Self {
        Buyer { number, cards, paid: None, unpaid: None, refusals: Vec::new(), turns: 0 }
    }

    pub async fn enter(&mut self, sale: &Sale<'_>) -> Result<()> {
        self.put(sale, "entry").await
    }

    /// Takes its offer, or orders, or joins the waitlist. Pays if it gets a hold.
    pub async fn take_turn(&mut self, sale: &Sale<'_>) -> Result<()> {
        if self.paid.is_some() {
            return Ok(());
        }
        self.turns += 1;
        let Some(order) = self.get_hold(sale).await? else { return Ok(()) };
        self.try_cards(sale, order).await
    }

    /// Pays for a hold with one card after another, until one is charged.
    pub async fn try_cards(&mut self, sale: &Sale<'_>, order: String) -> Result<()> {
        for card in self.cards.clone() {
            let seen = self.pay(sale, &order, &card).await?;
            if seen["status"] == "confirmed" {
                self.paid = Some(order);
                return Ok(());
            }
            self.refusals
                .push(seen["payment"]["declined"].as_str().context(format!("not declined: {seen}"))?.to_owned());
        }
        self.unpaid = Some(order);
        Ok(())
    }

    async fn get_hold(&mut self, sale: &Sale<'_>) -> Result<Option<String>> {
        let Sale { shop, drop_id, .. } = sale;
        let place = shop.waitlist_position(drop_id, self.number).await?;
        if !place.is_null() {
            return Ok(place["order_id"].as_str().map(str::to_owned));
        }
        let (key, body) = (format!("order-{}", self.turns), json!({ "drop_id": drop_id, "quantity": 1 }));
        let placed = shop.post_until_decided("/v1/orders", &shop.buyers[self.number], &key, body).await?;
        match placed.code() {
            "" => return Ok(placed.body["id"].as_str().map(str::to_owned)),
            "sold_out" => self.put(sale, "waitlist").await?,
            code => self.refusals.push(code.to_owned()),
        }
        Ok(None)
    }

    /// Pays with a new payment method of this card, and returns the order once the payment has a result.
    async fn pay(&self, sale: &Sale<'_>, order: &str, card: &str) -> Result<Value> {
        let (shop, method) = (sale.shop, sale.gateway.payment_method(card));
        let (path, body) =
            (format!("/v1/orders/{order}/pay?hold_on_decline=true"), json!({ "payment_method": method }));
        shop.post_until_decided(&path, &shop.buyers[self.number], &method, body).await?.expect_status(202, "paying")?;
        wait::until_every(wait::PROGRAM_INTERVAL, "the result of a payment", PAYMENTS_TIMEOUT, async || {
            let seen = shop.order_status(order, self.number).await?;
            ensure!(seen["status"] != "paying" && seen["payment"]["method"] == method, "{seen}");
            Ok(seen)
        })
        .await
    }

    /// Enters the draw or joins the waitlist, and records a refusal.
    async fn put(&mut self, Sale { shop, drop_id, .. }: &Sale<'_>, what: &str) -> Result<()> {
        let (path, account) = (format!("/v1/drops/{drop_id}/{what}"), &shop.buyers[self.number]);
        let response = shop.until_decided(&path, async |url| shop.api.put_once(&url, account, json!({})).await).await?;
        if response.status != 200 {
            self.refusals.push(response.code().to_owned());
        }
        Ok(())
    }
}
