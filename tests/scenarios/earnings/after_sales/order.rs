//! One order, from its cart to its last refund. The scenario keeps its own account of the units and the money, and the shop
//! must agree after each step. A request whose outcome is unknown is repeated with the same key.

use anyhow::{Context, Result, ensure};
use livedrop_harness::gateway::{Gateway, card_number};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::workload::shop::Shop;
use serde_json::{Value, json};

use super::super::books::{Tax, rounded_share};
use super::super::orders::{Fate, Placed};
use super::super::statements::read;
use super::super::{Creator, PROGRESS_TIMEOUT};
use super::prices::{DESTINATIONS, Destination, GENERAL_TAX_RATE, ITEMS, Item, SIZES, Shipping};

/// The most steps after a payment.
const STEPS_MAX: u64 = 7;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Step {
    ShipSome,
    Swap,
    RefundLine,
    RefundAmount,
    RefundShipping,
    RefundAll,
}

/// Each as often as it is to be chosen.
pub(super) const STEPS: [Step; 13] = {
    use Step::{RefundAll, RefundAmount, RefundLine, RefundShipping, ShipSome, Swap};
    [
        ShipSome,
        ShipSome,
        ShipSome,
        Swap,
        Swap,
        Swap,
        RefundLine,
        RefundLine,
        RefundLine,
        RefundAmount,
        RefundAmount,
        RefundShipping,
        RefundAll,
    ]
};

#[derive(Debug)]
pub(super) struct Order {
    pub placed: Placed,
    pub lines: Vec<Line>,
    /// Without added tax. `None` if nothing of it is shipped.
    pub postage: Option<u64>,
    /// In thousandths of a percent; 0 if the prices include the tax.
    added_rate: u64,
    refunded_shipping: u64,
    /// Whether shipped units came back in a swap.
    has_returns: bool,
    pub steps: Vec<Step>,
}

#[derive(Debug)]
pub(super) struct Line {
    pub item: &'static Item,
    /// Units that are neither shipped nor given up. Those of a download are among them.
    pub open: u64,
    /// Units that the buyer has got and keeps.
    delivered: u64,
    pub given_up: u64,
}

impl Line {
    fn new(item: &'static Item, units: u64) -> Self {
        Line { item, open: units, delivered: 0, given_up: 0 }
    }

    pub fn quantity(&self) -> u64 {
        self.left() + self.given_up
    }

    fn left(&self) -> u64 {
        self.open + self.delivered
    }

    fn to_ship(&self) -> u64 {
        if self.item.shipping == Shipping::NotNeeded { 0 } else { self.open }
    }

    /// Removes units, first those that were not shipped. Returns whether some were.
    fn take(&mut self, units: u64) -> bool {
        let returned = units.saturating_sub(self.open);
        self.open -= units - returned;
        self.delivered -= returned;
        returned > 0
    }
}

impl Order {
    fn with_added_tax(&self, net: u64) -> u64 {
        net + rounded_share(net, self.added_rate, 100_000)
    }

    fn money_left(&self) -> u64 {
        self.placed.amount - self.placed.refunded
    }

    fn shipping_left(&self) -> u64 {
        (self.placed.shipping.unwrap_or(0) - self.refunded_shipping).min(self.money_left())
    }

    fn units_left(&self) -> u64 {
        self.lines.iter().map(Line::left).sum()
    }

    fn is_over(&self) -> bool {
        self.money_left() == 0 && self.units_left() == 0
    }

    /// The index of one of the lines that fit.
    fn choose_line(&self, rng: &mut SeededRng, fits: impl Fn(&Line) -> bool) -> Option<usize> {
        let fitting: Vec<usize> = (0..self.lines.len()).filter(|index| fits(&self.lines[*index])).collect();
        (!fitting.is_empty()).then(|| *choose(&fitting, rng))
    }

    /// Changes the order as a step must, and returns the request for it. `None` if the step is not possible.
    fn take_step(&mut self, step: Step, rng: &mut SeededRng) -> Option<Value> {
        match step {
            Step::ShipSome => self.ship_some(rng),
            Step::Swap => self.swap(rng),
            Step::RefundLine => self.refund_line(rng),
            Step::RefundAmount => {
                let amount = (self.money_left() >= 3).then(|| 1 + rng.below(self.money_left() / 3))?;
                Some(self.refund(amount, json!({ "amount": amount })))
            }
            Step::RefundShipping => {
                let amount = Some(self.shipping_left()).filter(|amount| *amount > 0)?;
                self.refunded_shipping += amount;
                Some(self.refund(amount, json!({ "shipping": true })))
            }
            Step::RefundAll => {
                for line in &mut self.lines {
                    let units = line.left();
                    line.take(units);
                    line.given_up += units;
                }
                Some(self.refund(self.money_left(), json!({})))
            }
        }
    }

    fn ship_some(&mut self, rng: &mut SeededRng) -> Option<Value> {
        let first = self.choose_line(rng, |line| line.to_ship() > 0)?;
        let mut named = Vec::new();
        for (index, line) in self.lines.iter_mut().enumerate() {
            let units = rng.below(line.to_ship() + 1).max(u64::from(index == first));
            line.open -= units;
            line.delivered += units;
            named.extend((units > 0).then(|| json!({ "sku": line.item.sku, "units": units })));
        }
        let number = format!("T{}", rng.next_u64());
        Some(json!({ "carrier": "DHL", "number": number, "lines": named }))
    }

    fn swap(&mut self, rng: &mut SeededRng) -> Option<Value> {
        let index = self.choose_line(rng, |line| line.left() > 0 && ITEMS[..SIZES].contains(line.item))?;
        let old = self.lines[index].item;
        let others: Vec<&'static Item> = ITEMS[..SIZES].iter().filter(|item| *item != old).collect();
        let new = *choose(&others, rng);
        let units = 1 + rng.below(self.lines[index].left());
        self.has_returns |= self.lines[index].take(units);
        match self.lines.iter_mut().find(|line| line.item == new) {
            Some(line) => line.open += units,
            None => self.lines.push(Line::new(new, units)),
        }
        self.lines.retain(|line| line.quantity() > 0);
        Some(json!({ "sku": old.sku, "new_sku": new.sku, "units": units, "restock": rng.below(2) == 0 }))
    }

    /// Units return their price, as far as money is left beside the shipping. The last ones return all of that. If nothing
    /// was shipped, the shipping goes back with the last ones that needed it.
    fn refund_line(&mut self, rng: &mut SeededRng) -> Option<Value> {
        let index = self.choose_line(rng, |line| line.left() > 0)?;
        let item = self.lines[index].item;
        let units = 1 + rng.below(self.lines[index].left());
        let is_last = units == self.units_left();
        let for_all_units = self.money_left() - self.shipping_left();
        let price = if is_last { for_all_units } else { self.with_added_tax(item.price * units).min(for_all_units) };
        // Whether a parcel that came back counts as shipped is left to the seller.
        let names_shipping = self.shipping_left() > 0 && (rng.below(5) == 0 || is_last && self.has_returns);
        let empties_parcel =
            self.lines[index].to_ship() > 0 && units == self.lines.iter().map(Line::to_ship).sum::<u64>();
        let has_shipping = names_shipping || (is_last || empties_parcel) && !self.steps.contains(&Step::ShipSome);
        let shipping = if has_shipping { self.shipping_left() } else { 0 };
        self.refunded_shipping += shipping;
        self.lines[index].take(units);
        self.lines[index].given_up += units;
        let request = json!({ "lines": [{ "sku": item.sku, "units": units }], "shipping": names_shipping });
        Some(self.refund(price + shipping, request))
    }

    /// The shop refuses the request if it arrives at another amount.
    fn refund(&mut self, amount: u64, mut request: Value) -> Value {
        self.placed.refunded += amount;
        self.placed.fate = Fate::RefundedInShop;
        request["expected_amount"] = json!(amount);
        request
    }
}

fn choose<'a, T>(all: &'a [T], rng: &mut SeededRng) -> &'a T {
    &all[rng.below(all.len() as u64) as usize]
}

/// A creator with a drop that is on sale.
pub(super) struct Seller<'a> {
    pub gateway: &'a Gateway,
    pub creator: &'a Creator,
    /// Among the creators.
    pub index: usize,
    pub adds_tax: bool,
}

impl Seller<'_> {
    fn shop(&self) -> &Shop {
        &self.creator.shop
    }

    pub async fn serve(&self, buyer: usize, number: usize, rng: &mut SeededRng) -> Result<Order> {
        let mut order = self.fill_cart(buyer, number, rng).await?;
        self.pay(&mut order, number).await.with_context(|| format!("{order:?}"))?;
        for _ in 0..rng.below(STEPS_MAX + 1) {
            if order.placed.fate == Fate::NotSold || order.is_over() {
                break;
            }
            let step = *choose(&STEPS, rng);
            if let Some(request) = order.take_step(step, rng) {
                order.steps.push(step);
                self.send(&order, step, &request).await.with_context(|| format!("{request}, to get {order:?}"))?;
            }
        }
        Ok(order)
    }

    async fn fill_cart(&self, buyer: usize, number: usize, rng: &mut SeededRng) -> Result<Order> {
        let shop = self.shop();
        let mut lines: Vec<Line> = Vec::new();
        for _ in 0..=rng.below(4) {
            let item = choose(&ITEMS, rng);
            if lines.iter().all(|line| line.item != item) {
                lines.push(Line::new(item, 1 + rng.below(3)));
            }
        }
        let drop_id = &self.creator.listings[0].drop_id;
        let new = json!({ "drop_id": drop_id, "sku": lines[0].item.sku, "quantity": lines[0].open });
        let response =
            shop.post_until_decided("/v1/orders", &shop.buyers[buyer], &format!("order-{number}"), new).await?;
        let body = response.expect_status(201, "placing an order")?.body;
        let order_id = body["id"].as_str().context("an order has an id")?.to_owned();

        // Shipping and tax must follow the lines, whether the address comes before them or after.
        let destination = lines.iter().any(|line| line.to_ship() > 0).then(|| choose(&DESTINATIONS, rng));
        let is_address_first = lines[0].to_ship() > 0 && rng.below(2) == 0;
        if let Some(destination) = destination.filter(|_| is_address_first) {
            self.give_address(&order_id, buyer, number, destination).await?;
        }
        for line in &lines[1..] {
            shop.set_line(&order_id, buyer, line.item.sku, line.open).await?.0.expect_status(200, "adding a line")?;
        }
        if let Some(destination) = destination.filter(|_| !is_address_first) {
            self.give_address(&order_id, buyer, number, destination).await?;
        }

        let units: Vec<&Item> = lines.iter().flat_map(|line| (0..line.open).map(|_| line.item)).collect();
        let postage = destination.map(|destination| destination.postage(&units));
        let net = units.iter().map(|item| item.price).sum::<u64>() + postage.unwrap_or(0);
        let rate = destination.map_or(GENERAL_TAX_RATE, |destination| destination.tax_rate);
        let added_rate = if self.adds_tax { rate } else { 0 };
        let added_tax = rounded_share(net, added_rate, 100_000);
        let placed = Placed {
            order_id,
            buyer,
            creator: self.index,
            listing: 0,
            amount: net + added_tax,
            shipping: postage.map(|postage| postage + rounded_share(postage, added_rate, 100_000)),
            tax: if self.adds_tax { Tax::Added { amount: added_tax } } else { Tax::Included { rate } },
            fate: Fate::NotSold,
            refunded: 0,
        };
        Ok(Order { placed, lines, postage, added_rate, refunded_shipping: 0, has_returns: false, steps: Vec::new() })
    }

    /// Each order has another address, so that none joins a parcel. Some buyers try Hawaii first.
    async fn give_address(&self, order_id: &str, buyer: usize, number: usize, to: &Destination) -> Result<()> {
        let address = |country: &str, region: Option<&str>, postal_code: &str| {
            json!({
                "name": "Kim", "line1": format!("{} Harbour Street", number + 1), "city": "Springfield",
                "postal_code": postal_code, "region": region, "country": country,
            })
        };
        if number.is_multiple_of(10) {
            let refused = self.shop().set_address(order_id, buyer, &address("US", Some("HI"), "96813")).await?;
            ensure!(refused.status != 200, "Hawaii is not shipped to: {}", refused.body);
        }
        let response =
            self.shop().set_address(order_id, buyer, &address(to.country, to.region, to.postal_code)).await?;
        response.expect_status(200, "giving an address")?;
        Ok(())
    }

    /// The shop refuses the payment if it arrives at another amount. The gateway declines some.
    async fn pay(&self, order: &mut Order, number: usize) -> Result<()> {
        let shop = self.shop();
        let Placed { order_id, buyer, amount, .. } = &order.placed;
        let method = self.gateway.payment_method_on(self.creator.account.as_deref(), &card_number(number as u32));
        let path = format!("/v1/orders/{order_id}/pay?expected_amount={amount}");
        let payment = json!({ "payment_method": method });
        let response = shop.post_until_decided(&path, &shop.buyers[*buyer], &format!("pay-{number}"), payment).await?;
        response.expect_status(202, "paying")?;
        if shop.wait_settled(order_id, *buyer, PROGRESS_TIMEOUT).await?.status == "confirmed" {
            order.placed.fate = Fate::Kept;
        }
        Ok(())
    }

    /// Sends the request of the order's last step, and compares the units that are then still to be shipped.
    async fn send(&self, order: &Order, step: Step, request: &Value) -> Result<()> {
        let shop = self.shop();
        let id = &order.placed.order_id;
        let (path, status) = match step {
            Step::ShipSome => (format!("/v1/orders/{id}/shipments"), 200),
            Step::Swap => (format!("/v1/me/sales/{id}/swaps"), 200),
            _ => (format!("/v1/orders/{id}/refunds"), 202),
        };
        let key = format!("step-{id}-{}", order.steps.len());
        shop.post_until_decided(&path, &shop.creator, &key, request.clone()).await?.expect_status(status, &path)?;
        if order.is_over() {
            return Ok(());
        }
        let sale = read(shop, &shop.creator, &format!("/v1/me/sales/{id}")).await?;
        let shown = sale["lines"].as_array().context("a sale has lines")?;
        for line in &order.lines {
            let shown = shown.iter().find(|shown| shown["sku"] == line.item.sku);
            let owed = shown.map(|shown| shown["owed_units"].as_u64().unwrap_or(0));
            ensure!(owed == Some(line.to_ship()), "{} of {} are to be shipped: {sale}", line.to_ship(), line.item.sku);
        }
        Ok(())
    }
}
