//! One buyer's visit to a drop. Each response must show the lines and the amount that the buyer expects.

use std::cell::Cell;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use livedrop_harness::api::ApiResponse;
use livedrop_harness::gateway::{Gateway, card_number};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::carts::{self, Lines, NOT_HELD, NOT_RESERVED, Piece};
use livedrop_harness::workload::delivery::address;
use livedrop_harness::workload::payments::SETTLE_TIMEOUT;
use livedrop_harness::workload::shop::Shop;
use serde_json::json;

use super::super::books::Tax;
use super::super::orders::{DECLINED_CARD, Fate, Placed};
use super::{ADDITIONAL_POSTAGE, Cart, Creator, FIRST_POSTAGE, Line};

/// The pause before a buyer looks again, when all pieces that are left are in other carts.
const LOOK_INTERVAL: Duration = Duration::from_millis(150);
/// Longer than any hold or payment lasts.
const RELEASE_TIMEOUT: Duration = Duration::from_secs(120);

/// A drop that is on sale.
pub(super) struct Sale<'a> {
    gateway: &'a Gateway,
    creator: &'a Creator,
    creator_index: usize,
    pieces: &'a [Piece],
    /// The number of buyers who have had a cart.
    turns: Cell<usize>,
}

impl<'a> Sale<'a> {
    pub fn new(gateway: &'a Gateway, creator: &'a Creator, creator_index: usize, pieces: &'a [Piece]) -> Self {
        Sale { gateway, creator, creator_index, pieces, turns: Cell::new(0) }
    }

    fn shop(&self) -> &Shop {
        &self.creator.shop
    }

    /// Returns the buyer's carts: none if all pieces were sold first, and two if the buyer came back after paying.
    pub async fn visit(&self, buyer: usize, rng: &mut SeededRng) -> Result<Vec<Cart>> {
        let Some(mut cart) = self.start_cart(buyer, rng).await? else { return Ok(Vec::new()) };
        // So few pay that the pieces last for about all buyers.
        let pays_every = (5 * self.shop().buyers.len() / (2 * self.pieces.len())).max(2);
        let turn = self.turns.replace(self.turns.get() + 1);
        // Shipping must follow the lines, whether the address comes before them or after.
        if rng.below(2) == 0 {
            self.give_address(&mut cart, None).await?;
        }
        self.change_lines(&mut cart, rng).await?;
        if !turn.is_multiple_of(pays_every) {
            self.leave(&mut cart, rng).await?;
            return Ok(vec![cart]);
        }
        self.give_address(&mut cart, None).await?;
        self.pay(&mut cart, rng).await?;
        if cart.is_sold()
            && turn.is_multiple_of(3 * pays_every)
            && let Some(mut later) = self.start_cart(buyer, rng).await?
        {
            self.give_address(&mut later, Some(&cart.order.order_id)).await?;
            self.change_lines(&mut later, rng).await?;
            self.pay(&mut later, rng).await?;
            return Ok(vec![cart, later]);
        }
        Ok(vec![cart])
    }

    /// The available pieces, and whether others are held.
    async fn look(&self) -> Result<(Vec<&Piece>, bool)> {
        let path = format!("/v1/drops/{}?consistency=linearizable", self.creator.listings[0].drop_id);
        let drop = self.shop().until_decided(&path, async |url: String| self.shop().api.get(&url, None).await).await?;
        let counts = carts::counts_of(&drop.expect_status(200, "reading the drop")?.body)?;
        let available = self.pieces.iter().filter(|piece| counts[&piece.sku].available > 0).collect();
        Ok((available, counts.values().any(|item| item.held > 0)))
    }

    /// Tries pieces until one is held. None if all are sold, or if the buyer has to wait after letting pieces go.
    async fn start_cart(&self, buyer: usize, rng: &mut SeededRng) -> Result<Option<Cart>> {
        let drop_id = &self.creator.listings[0].drop_id;
        loop {
            let available = wait::until_every(LOOK_INTERVAL, "a piece to be released", RELEASE_TIMEOUT, async || {
                let (available, are_others_held) = self.look().await?;
                ensure!(!available.is_empty() || !are_others_held, "all that are left are held");
                Ok(available)
            });
            let Some(piece) = choose(&available.await?, rng) else { return Ok(None) };
            let response = self.shop().start_cart(drop_id, buyer, &rng.next_u64().to_string(), &piece.sku).await?;
            match response.code() {
                "sold_out" => continue,
                "too_many_unpaid_holds" => return Ok(None),
                _ => {}
            }
            let response = response.expect_status(201, "starting a cart")?;
            let order = Placed {
                order_id: response.body["id"].as_str().context("an order has an id")?.to_owned(),
                buyer,
                creator: self.creator_index,
                listing: 0,
                amount: 0,
                shipping: None,
                tax: Tax::USUAL,
                fate: Fate::NotSold,
                refunded: 0,
            };
            let mut cart = Cart { order, lines: vec![line(piece)], is_joined: false };
            update_and_compare(&mut cart, &response)?;
            return Ok(Some(cart));
        }
    }

    /// Adds a few pieces, and may put one back.
    async fn change_lines(&self, cart: &mut Cart, rng: &mut SeededRng) -> Result<()> {
        let (available, _) = self.look().await?;
        for _ in 0..=rng.below(3) {
            // Not only available ones: a refused line must leave the others held.
            let all: Vec<&Piece> = self.pieces.iter().collect();
            let piece = choose(if rng.below(5) == 0 { &all } else { &available }, rng);
            if let Some(piece) = piece {
                self.set_line(cart, piece, 1).await?;
            }
        }
        if cart.lines.len() > 1 && rng.below(3) == 0 {
            let piece = cart.lines[rng.below(cart.lines.len() as u64) as usize].piece.clone();
            self.set_line(cart, &piece, 0).await?;
        }
        Ok(())
    }

    async fn set_line(&self, cart: &mut Cart, piece: &Piece, quantity: u64) -> Result<()> {
        let (response, _) = self.shop().set_line(&cart.order.order_id, cart.order.buyer, &piece.sku, quantity).await?;
        if NOT_HELD.contains(&response.code()) || NOT_RESERVED.contains(&response.code()) {
            return Ok(());
        }
        let response = response.expect_status(200, "setting a line")?;
        match (cart.lines.iter().position(|line| line.piece.sku == piece.sku), quantity) {
            (Some(_), 0) if cart.lines.len() == 1 => {
                ensure!(response.body["status"] == "cancelled", "it has lost its last line: {}", response.body);
                return Ok(());
            }
            (Some(index), 0) => drop(cart.lines.remove(index)),
            (None, 1) => cart.lines.push(line(piece)),
            _ => {}
        }
        update_and_compare(cart, &response)
    }

    /// `earlier` is the buyer's order whose parcel this one must join.
    async fn give_address(&self, cart: &mut Cart, earlier: Option<&str>) -> Result<()> {
        let response = self.shop().set_address(&cart.order.order_id, cart.order.buyer, &address("Kim", "DE")).await?;
        if NOT_RESERVED.contains(&response.code()) {
            return Ok(());
        }
        let response = response.expect_status(200, "giving an address")?;
        ensure!(response.body["ships_with"].as_str() == earlier, "it should ship with {earlier:?}: {}", response.body);
        (cart.is_joined, cart.order.shipping) = (earlier.is_some(), Some(0));
        update_and_compare(cart, &response)
    }

    /// Cancels the cart, empties it, or lets it expire.
    async fn leave(&self, cart: &mut Cart, rng: &mut SeededRng) -> Result<()> {
        match rng.below(20) {
            0 => {}
            1..=5 => {
                for piece in cart.lines.iter().map(|line| line.piece.clone()).collect::<Vec<_>>() {
                    self.set_line(cart, &piece, 0).await?;
                }
            }
            _ => drop(self.shop().cancel(&cart.order.order_id, cart.order.buyer).await?),
        }
        Ok(())
    }

    /// Pays the amount that the buyer expects, and waits for the result.
    async fn pay(&self, cart: &mut Cart, rng: &mut SeededRng) -> Result<()> {
        let (shop, Placed { order_id, buyer, amount, .. }) = (self.shop(), &cart.order);
        let card = if rng.below(12) == 0 { DECLINED_CARD.to_owned() } else { card_number(*buyer as u32) };
        let method = self.gateway.confirmation_token_on(self.creator.account.as_deref(), &card)?;
        let (path, key) = (format!("/v1/orders/{order_id}/pay?expected_amount={amount}"), format!("pay-{order_id}"));
        let payment = json!({ "payment_method": method });
        let response = shop.post_until_decided(&path, &shop.buyers[*buyer], &key, payment).await?;
        if NOT_RESERVED.contains(&response.code()) {
            return Ok(());
        }
        response.expect_status(202, "paying")?;
        // As from a second tab.
        let (late, _) = shop.set_line(order_id, *buyer, &cart.lines[0].piece.sku, 0).await?;
        ensure!(NOT_RESERVED.contains(&late.code()), "removing a line while paying: {} {}", late.status, late.body);
        if shop.wait_settled(order_id, *buyer, SETTLE_TIMEOUT).await?.status == "confirmed" {
            cart.order.fate = Fate::Kept;
        }
        Ok(())
    }
}

fn choose<'a>(pieces: &[&'a Piece], rng: &mut SeededRng) -> Option<&'a Piece> {
    (!pieces.is_empty()).then(|| pieces[rng.below(pieces.len() as u64) as usize])
}

fn line(piece: &Piece) -> Line {
    Line { piece: piece.clone(), is_refunded: false, is_restocked: false }
}

/// Calculates what the cart costs now, and compares it with the order in a response.
fn update_and_compare(cart: &mut Cart, response: &ApiResponse) -> Result<()> {
    let first = if cart.is_joined { ADDITIONAL_POSTAGE } else { FIRST_POSTAGE };
    let order = &mut cart.order;
    order.shipping = order.shipping.map(|_| first + ADDITIONAL_POSTAGE * (cart.lines.len() as u64 - 1));
    order.amount = cart.lines.iter().map(|line| line.piece.price).sum::<u64>() + order.shipping.unwrap_or(0);
    let lines: Lines = cart.lines.iter().map(|line| (line.piece.sku.clone(), 1)).collect();
    let is_right = carts::lines_of(&response.body)? == lines && response.body["amount"]["amount"] == order.amount;
    ensure!(is_right, "it should have {lines:?} for {}: {}", order.amount, response.body);
    Ok(())
}
