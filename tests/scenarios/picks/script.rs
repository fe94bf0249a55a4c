//! A script that presses *Add* on one piece after another, as fast as the shop answers.

use std::cell::Cell;

use anyhow::{Result, ensure};
use livedrop_harness::workload::carts::Piece;
use livedrop_harness::workload::shop::Shop;

const REFUSALS: [&str; 4] = ["drop_not_open", "entrants_first", "sold_out", "limit_reached"];

pub struct Script {
    shop: Shop,
    /// The index in the shop's buyers.
    buyer: usize,
    drop_id: String,
    /// The order that its first successful press has started.
    cart: Option<String>,
    presses: usize,
}

impl Script {
    pub fn new(shop: Shop, buyer: usize, drop_id: &str) -> Self {
        Script { shop, buyer, drop_id: drop_id.to_owned(), cart: None, presses: 0 }
    }

    /// Goes through the pieces again and again, and once more after `is_over` is set.
    pub async fn press_until(mut self, pieces: &[Piece], is_over: &Cell<bool>) -> Result<()> {
        loop {
            let is_last_pass = is_over.get();
            for piece in pieces {
                self.press(&piece.sku).await?;
            }
            if is_last_pass {
                return Ok(());
            }
        }
    }

    async fn press(&mut self, sku: &str) -> Result<()> {
        self.presses += 1;
        let key = format!("{}-{}", self.drop_id, self.presses);
        let response = match &self.cart {
            Some(order) => self.shop.set_line(order, self.buyer, sku, 1).await?.0,
            None => self.shop.start_cart(&self.drop_id, self.buyer, &key, sku).await?,
        };
        let is_expected = matches!(response.status, 200 | 201) || REFUSALS.contains(&response.code());
        ensure!(is_expected, "adding {sku}: {} {}", response.status, response.body);
        if response.status == 201 {
            self.cart = response.body["id"].as_str().map(str::to_owned);
        }
        Ok(())
    }
}
