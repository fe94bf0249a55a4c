//! Random orders, and what buyers, creators and banks do with them afterwards.

use std::collections::BTreeMap;

use anyhow::{Context, Result, ensure};
use futures_util::{StreamExt, TryStreamExt, stream};
use livedrop_harness::gateway::{Gateway, card_number};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::workload::delivery::address;
use livedrop_harness::workload::payments::OrderReport;
use livedrop_harness::workload::shop::Shop;
use serde_json::json;

use super::books::Tax;
use super::{Creator, PROGRESS_TIMEOUT, Report};

pub(super) const DECLINED_CARD: &str = "4000000000000002";

/// An order, and what was done with it. Amounts are in minor units.
#[derive(Debug, Clone)]
pub(super) struct Placed {
    pub order_id: String,
    pub buyer: usize,
    pub creator: usize,
    pub listing: usize,
    /// With shipping and added tax.
    pub amount: u64,
    /// With added tax.
    pub shipping: Option<u64>,
    pub tax: Tax,
    pub fate: Fate,
    /// The sum of the refunds that the creator made, in the shop and in the dashboard.
    pub refunded: u64,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Fate {
    /// Declined or cancelled. It may have been charged too late.
    NotSold,
    Kept,
    RefundedInShop,
    RefundedInDashboard,
    /// A part in the dashboard, and the rest in the shop, which may not know of the first part yet.
    RefundedInBoth,
    DisputeWon,
    DisputeLost,
    DisputeOpen,
}

/// What happens to sales in turn, so that a small run has some of each.
const FATES: [Fate; 19] = {
    let mut fates = [Fate::Kept; 19];
    (fates[0], fates[1], fates[2]) = (Fate::RefundedInShop, Fate::RefundedInShop, Fate::RefundedInDashboard);
    (fates[3], fates[4]) = (Fate::RefundedInBoth, Fate::DisputeWon);
    (fates[5], fates[6]) = (Fate::DisputeLost, Fate::DisputeOpen);
    fates
};

/// Takes the order with this number from its hold to its last refund or dispute.
pub(super) async fn place(
    gateway: &Gateway,
    creators: &[Creator],
    buyer: usize,
    number: usize,
    rng: &mut SeededRng,
) -> Result<Placed> {
    let creator = rng.below(creators.len() as u64) as usize;
    let Creator { shop, account, listings, .. } = &creators[creator];
    let (listing, quantity) = (rng.below(listings.len() as u64) as usize, 1 + rng.below(3));
    let (drop, key) = (&listings[listing], format!("order-{number}"));
    let new = json!({ "drop_id": drop.drop_id, "quantity": quantity });
    let response = shop.post_until_decided("/v1/orders", &shop.buyers[buyer], &key, new).await?;
    let order = response.expect_status(201, "placing an order")?.body;
    let order_id = order["id"].as_str().context("an order has an id")?.to_owned();
    if drop.shipping.is_some() {
        shop.set_address(&order_id, buyer, &address("Kim", "DE")).await?.expect_status(200, "giving an address")?;
    }

    let card = if rng.below(20) == 0 { DECLINED_CARD.to_owned() } else { card_number(number as u32) };
    let method = match rng.below(2) {
        0 => gateway.confirmation_token_on(account.as_deref(), &card)?,
        _ => gateway.payment_method_on(account.as_deref(), &card),
    };
    let (path, payment) = (format!("/v1/orders/{order_id}/pay"), json!({ "payment_method": method }));
    let paying = shop.post_until_decided(&path, &shop.buyers[buyer], &format!("pay-{key}"), payment).await?;
    paying.expect_status(202, "paying")?;
    if rng.below(20) == 0 {
        shop.cancel(&order_id, buyer).await?;
    }
    let is_sold = shop.wait_settled(&order_id, buyer, PROGRESS_TIMEOUT).await?.status == "confirmed";

    let fate = if is_sold { FATES[number % FATES.len()] } else { Fate::NotSold };
    let amount = drop.price * quantity + drop.shipping.unwrap_or(0);
    let tax = if drop.shipping.is_some() { Tax::USUAL } else { Tax::NONE };
    let mut placed =
        Placed { order_id, buyer, creator, listing, amount, shipping: drop.shipping, tax, fate, refunded: 0 };
    placed.refunded = refund_or_dispute(gateway, shop, &placed, rng).await?;
    Ok(placed)
}

/// Returns the sum of the refunds.
async fn refund_or_dispute(gateway: &Gateway, shop: &Shop, order: &Placed, rng: &mut SeededRng) -> Result<u64> {
    let (id, part, is_complete) = (&order.order_id, 1 + rng.below(order.amount - 1), rng.below(2) == 0);
    let refund = async |key: &str, amount: Option<u64>| {
        ensure!(shop.refund(id, &format!("{key}-{id}"), amount, false).await?, "{id} cannot be refunded");
        Ok(())
    };
    match order.fate {
        Fate::NotSold | Fate::Kept => return Ok(0),
        Fate::DisputeWon | Fate::DisputeLost | Fate::DisputeOpen => {
            gateway.open_dispute(id)?;
            if order.fate != Fate::DisputeOpen {
                gateway.close_dispute(id, order.fate == Fate::DisputeWon)?;
            }
            return Ok(0);
        }
        Fate::RefundedInShop => refund("part", Some(part)).await?,
        Fate::RefundedInDashboard | Fate::RefundedInBoth => gateway.refund_in_dashboard(id, Some(part))?,
    }
    match order.fate {
        Fate::RefundedInShop | Fate::RefundedInDashboard if !is_complete => return Ok(part),
        Fate::RefundedInDashboard => gateway.refund_in_dashboard(id, None)?,
        _ => refund("rest", None).await?,
    }
    Ok(order.amount)
}

/// Reports how many orders had each fate. Fails if one never occurred, since the run then proves nothing about it.
pub(super) fn describe(placed: &[Placed], report: &mut Report) -> Result<()> {
    let mut counts = BTreeMap::<Fate, usize>::new();
    for order in placed {
        *counts.entry(order.fate).or_default() += 1;
    }
    report.add_line(format!("{counts:?}"));
    ensure!(FATES.iter().all(|fate| counts.contains_key(fate)), "unproven: there were only {counts:?}");
    Ok(())
}

pub(super) async fn final_reports(shop: &Shop, placed: &[Placed]) -> Result<Vec<OrderReport>> {
    let reports = placed.iter().map(|order| shop.wait_settled(&order.order_id, order.buyer, PROGRESS_TIMEOUT));
    stream::iter(reports).buffered(shop.buyers.len()).try_collect().await
}
