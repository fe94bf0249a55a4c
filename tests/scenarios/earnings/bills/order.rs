//! One order, from its cart to its last step. A request whose outcome is unknown is repeated.

use anyhow::{Context, Result, ensure};
use livedrop_harness::gateway::{Gateway, card_number};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::workload::shop::Shop;
use serde_json::{Value, json};
use tokio::sync::RwLock;

use super::super::statements::read;
use super::super::{Creator, PROGRESS_TIMEOUT};
use super::tariff::{self, Cart, ITEMS, NO_PARCEL, Place, Rates};

/// The rates are corrected under the open checkout of one order in so many.
const ORDERS_PER_CORRECTION: usize = 12;
const STEPS_MAX: u64 = 4;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Step {
    Move,
    Swap,
    RefundUnits,
    RefundAmount,
    RefundSomeShipping,
    RefundRest,
    FailedRefund,
    DashboardRefund,
    DisputeWon,
    DisputeLost,
}

/// What a seller does at random.
pub(super) const STEPS: [Step; 5] =
    [Step::Move, Step::Swap, Step::RefundUnits, Step::RefundAmount, Step::RefundSomeShipping];
/// Half of the orders end with one of these, in turn, so that a small run has some of each.
pub(super) const ENDS: [Step; 5] =
    [Step::RefundRest, Step::FailedRefund, Step::DashboardRefund, Step::DisputeWon, Step::DisputeLost];

#[derive(Debug)]
pub(super) struct Order {
    pub id: String,
    pub buyer: usize,
    number: usize,
    pub is_sold: bool,
    /// The bill at the payment.
    pub paid: Rates,
    /// Where it goes now, with the rates of when that was set.
    pub place: Place,
    /// The units that were not refunded.
    pub cart: Cart,
    /// Whether the buyer has paid exactly what `cart` costs at `place`.
    pub is_as_if_new: bool,
    /// What must have gone back to the buyer, also through their bank.
    pub returned: u64,
    pub steps: Vec<Step>,
}

impl Order {
    pub fn charged(&self) -> u64 {
        tariff::total(&self.paid) as u64
    }

    fn end(&self) -> Option<Step> {
        ENDS.get(self.number % (2 * ENDS.len())).copied()
    }

    /// Such an order gets no refunds, because the gateway's double disputes only whole charges.
    fn ends_in_dispute(&self) -> bool {
        matches!(self.end(), Some(Step::DisputeWon | Step::DisputeLost))
    }

    fn money_left(&self) -> u64 {
        self.charged().saturating_sub(self.returned)
    }

    /// One of the first `items` of which it has units.
    fn choose_item(&self, items: usize, rng: &mut SeededRng) -> Option<usize> {
        let own: Vec<usize> = (0..items).filter(|item| self.cart[*item] > 0).collect();
        if own.is_empty() { None } else { Some(choose(&own, rng)) }
    }
}

fn choose<T: Copy>(all: &[T], rng: &mut SeededRng) -> T {
    all[rng.below(all.len() as u64) as usize]
}

/// The minor units of an amount in a response; 0 if it is absent.
pub(super) fn minor_units(money: &Value) -> u64 {
    money["amount"].as_u64().unwrap_or(0)
}

/// A creator with a drop that is on sale.
pub(super) struct Seller<'a> {
    pub gateway: &'a Gateway,
    pub creator: Creator,
    pub drop_id: String,
    pub currency: &'static str,
    pub adds_tax: bool,
    /// It is locked while an address is set, so that the scenario knows which rates the order has got.
    pub corrections: RwLock<u64>,
}

impl<'a> Seller<'a> {
    pub async fn open(gateway: &'a Gateway, creator: Creator, currency: &'static str, adds_tax: bool) -> Result<Self> {
        let shop = &creator.shop;
        let product_id = shop.api.product_at(&shop.urls[0], &shop.creator, 899, currency).await?;
        let drop_id = shop.open_drop_with(tariff::new_drop(&product_id, currency, adds_tax)).await?;
        Ok(Seller { gateway, creator, drop_id, currency, adds_tax, corrections: RwLock::new(0) })
    }

    pub fn shop(&self) -> &Shop {
        &self.creator.shop
    }

    pub async fn serve(&self, buyer: usize, number: usize, rng: &mut SeededRng) -> Result<Order> {
        let mut order = self.fill_cart(buyer, number, rng).await.with_context(|| format!("cart {number}"))?;
        if number.is_multiple_of(ORDERS_PER_CORRECTION) {
            self.correct_rates().await?;
        }
        order.is_sold = self.pay(&order).await.with_context(|| format!("{order:?}"))?;

        let count = rng.below(STEPS_MAX + 1);
        let mut steps: Vec<Step> = (0..count).map(|_| choose(&STEPS, rng)).collect();
        if order.ends_in_dispute() {
            steps.retain(|step| matches!(step, Step::Move | Step::Swap));
        }
        steps.extend(order.end());

        for step in steps {
            if !order.is_sold || order.money_left() < 10 {
                break;
            }
            let taken = self.take(&mut order, step, rng).await;
            if taken.with_context(|| format!("{step:?} of {order:?}"))? {
                order.steps.push(step);
            }
        }
        Ok(order)
    }

    async fn fill_cart(&self, buyer: usize, number: usize, rng: &mut SeededRng) -> Result<Order> {
        let shop = self.shop();
        let mut cart = Cart::default();
        for _ in 0..=rng.below(4) {
            cart[rng.below(ITEMS.len() as u64) as usize] = 1 + rng.below(3);
        }
        let mut lines: Vec<(&str, u64)> = ITEMS.iter().map(|item| item.sku).zip(cart).collect();
        lines.retain(|(_, units)| *units > 0);

        let (sku, quantity) = lines.remove(0);
        let new = json!({ "drop_id": self.drop_id, "sku": sku, "quantity": quantity });
        let placed =
            shop.post_until_decided("/v1/orders", &shop.buyers[buyer], &format!("order-{number}"), new).await?;
        let body = placed.expect_status(201, "placing an order")?.body;
        let id = body["id"].as_str().context("an order has an id")?.to_owned();

        // The address comes before the further lines, which must keep its rates if those are corrected meanwhile.
        let mut place = NO_PARCEL;
        if tariff::shipped_units(&cart) > 0 {
            let corrections = self.corrections.read().await;
            place = choose(&tariff::places(*corrections), rng);
            shop.set_address(&id, buyer, &place.address(number)).await?.expect_status(200, "giving an address")?;
        }
        for (sku, units) in lines {
            shop.set_line(&id, buyer, sku, units).await?.0.expect_status(200, "adding a line")?;
        }

        let paid = place.bill(&cart, self.adds_tax);
        Ok(Order {
            id,
            buyer,
            number,
            is_sold: false,
            paid,
            place,
            cart,
            is_as_if_new: true,
            returned: 0,
            steps: vec![],
        })
    }

    async fn correct_rates(&self) -> Result<()> {
        let shop = self.shop();
        let mut corrections = self.corrections.write().await;
        let change = json!({ "ships_to": tariff::ships_to(self.currency, *corrections + 1) });

        let send = async |url: String| shop.api.patch(&url, &shop.creator, change.clone()).await;
        shop.until_decided(&format!("/v1/drops/{}", self.drop_id), send)
            .await?
            .expect_status(200, "correcting rates")?;
        *corrections += 1;
        Ok(())
    }

    /// Returns whether it was sold. The shop refuses the payment if it arrives at another amount.
    async fn pay(&self, order: &Order) -> Result<bool> {
        let shop = self.shop();
        let method = self.gateway.payment_method_on(self.creator.account.as_deref(), &card_number(order.number as u32));
        let path = format!("/v1/orders/{}/pay?expected_amount={}", order.id, order.charged());
        let payment = json!({ "payment_method": method });

        let key = format!("pay-{}", order.number);
        shop.post_until_decided(&path, &shop.buyers[order.buyer], &key, payment).await?.expect_status(202, "paying")?;
        Ok(shop.wait_settled(&order.id, order.buyer, PROGRESS_TIMEOUT).await?.status == "confirmed")
    }

    /// Returns whether the step was possible.
    async fn take(&self, order: &mut Order, step: Step, rng: &mut SeededRng) -> Result<bool> {
        let shop = self.shop();
        let some_money = 1 + rng.below(order.money_left() / 4);
        match step {
            Step::Move => return self.move_parcel(order, rng).await,
            Step::Swap => return self.swap(order, rng).await,
            Step::RefundUnits => return self.refund_units(order, rng).await,
            Step::RefundSomeShipping => {
                let sale = read(shop, &shop.creator, &format!("/v1/me/sales/{}", order.id)).await?;
                let left = minor_units(&sale["refundable_shipping"]);
                if left == 0 {
                    return Ok(false);
                }
                let amount = 1 + rng.below(left);
                self.refund(order, json!({ "shipping_amount": amount, "expected_amount": amount })).await?;
            }
            Step::RefundAmount => self.refund(order, json!({ "amount": some_money })).await?,
            Step::RefundRest => {
                let request = json!({ "expected_amount": order.money_left() });
                self.refund(order, request).await?;
            }
            Step::FailedRefund => {
                self.refund(order, json!({ "amount": some_money })).await?;
                shop.wait_settled(&order.id, order.buyer, PROGRESS_TIMEOUT).await?;
                let refunds = self.gateway.refunds_of(&order.id);
                self.gateway.fail_refund(refunds.first().context("the gateway has a refund")?)?;
            }
            Step::DashboardRefund => {
                shop.wait_settled(&order.id, order.buyer, PROGRESS_TIMEOUT).await?;
                self.gateway.refund_in_dashboard(&order.id, Some(some_money))?;
                order.returned += some_money;
                order.is_as_if_new = false;
            }
            Step::DisputeWon | Step::DisputeLost => {
                self.gateway.open_dispute(&order.id)?;
                self.gateway.close_dispute(&order.id, step == Step::DisputeWon)?;
                if step == Step::DisputeLost {
                    order.returned = order.charged();
                    order.is_as_if_new = false;
                }
            }
        }
        Ok(true)
    }

    async fn move_parcel(&self, order: &mut Order, rng: &mut SeededRng) -> Result<bool> {
        let shop = self.shop();
        let corrections = self.corrections.read().await;
        let place = choose(&tariff::places(*corrections), rng);
        if tariff::shipped_units(&order.cart) == 0 {
            return Ok(false);
        }

        // An order that stays where it is gets the current rates, except for a higher postage.
        let stays = place.country == order.place.country;
        let path = format!("/v1/me/sales/{}/{}", order.id, if stays { "rates" } else { "address" });
        let body = if stays { json!({}) } else { place.address(order.number) };

        let quote = if stays {
            read(shop, &shop.creator, &format!("{path}_quote")).await?
        } else {
            let ask = async |url: String| shop.api.post_once(&url, Some(&shop.creator), body.clone()).await;
            let quote = shop.until_decided(&format!("{path}_quote"), ask).await?;
            quote.expect_status(200, "asking for the difference")?.body
        };
        if stays && quote["changes_bill"] == false {
            return Ok(false);
        }

        order.is_as_if_new &= !stays || place.postage <= order.place.postage;
        let difference = quote["difference"].as_i64().context("a quote has a difference")?;
        let expected = tariff::total(&place.bill(&order.cart, self.adds_tax)) - order.money_left() as i64;
        // Postage that an earlier move has refunded stays on the bill, so its added tax is rounded with the rest.
        let rounding = if self.adds_tax && order.returned > 0 { 2 } else { 0 };
        let is_right = difference.abs_diff(expected) <= rounding;
        ensure!(!order.is_as_if_new || is_right, "{place:?} costs {expected} more: {quote}");

        let refunds = difference < 0 && !order.ends_in_dispute() && rng.below(4) > 0;
        let path = format!("{path}?difference={difference}&refund={refunds}");
        let send = async |url: String| shop.api.put_once(&url, &shop.creator, body.clone()).await;
        shop.until_decided(&path, send).await?.expect_status(200, "moving an order")?;

        order.place = place;
        if refunds {
            order.returned += difference.unsigned_abs();
        } else if difference != 0 || self.adds_tax {
            order.is_as_if_new = false;
        }
        Ok(true)
    }

    async fn swap(&self, order: &mut Order, rng: &mut SeededRng) -> Result<bool> {
        // With added tax, honey costs the buyer less than soap.
        let items = if self.adds_tax { 2 } else { 3 };
        let Some(old) = order.choose_item(items, rng) else { return Ok(false) };
        let new = (old + 1) % items;
        let units = 1 + rng.below(order.cart[old]);

        let request = json!({ "sku": ITEMS[old].sku, "new_sku": ITEMS[new].sku, "units": units, "restock": true });
        self.post(order, &format!("/v1/me/sales/{}/swaps", order.id), request, 200).await?;
        order.cart[old] -= units;
        order.cart[new] += units;
        Ok(true)
    }

    async fn refund_units(&self, order: &mut Order, rng: &mut SeededRng) -> Result<bool> {
        let Some(item) = order.choose_item(ITEMS.len(), rng) else { return Ok(false) };
        let units = 1 + rng.below(order.cart[item]);
        order.cart[item] -= units;

        let mut request = json!({ "lines": [{ "sku": ITEMS[item].sku, "units": units }] });
        if order.cart == Cart::default() {
            request["expected_amount"] = json!(order.money_left());
        } else if order.is_as_if_new && tariff::shipped_units(&order.cart) > 0 {
            request["expected_amount"] = json!(order.place.cost(&ITEMS[item], units, self.adds_tax));
        }
        self.refund(order, request).await?;
        Ok(true)
    }

    async fn refund(&self, order: &mut Order, request: Value) -> Result<()> {
        let refunding = self.post(order, &format!("/v1/orders/{}/refunds", order.id), request, 202).await?;
        let refund = refunding["payment"]["refunds"].as_array().and_then(|refunds| refunds.last());
        order.returned += minor_units(&refund.context("the order has a refund")?["amount"]);
        order.is_as_if_new = false;
        Ok(())
    }

    async fn post(&self, order: &Order, path: &str, request: Value, status: u16) -> Result<Value> {
        let shop = self.shop();
        let key = format!("step-{}-{}", order.id, order.steps.len());
        let response = shop.post_until_decided(path, &shop.creator, &key, request.clone()).await?;
        Ok(response.expect_status(status, &request.to_string())?.body)
    }
}
