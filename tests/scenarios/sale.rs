//! The evening of a sale: random orders with postage and tax are paid, cancelled, sent and refunded in parts, while the
//! creator raises limits, moves the end, and adds and withdraws stock, and leaders die. What every order, receipt and
//! drop must show at the end is worked out here, from what was asked for.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicU64, AtomicUsize, Ordering};
use std::time::Duration;

use anyhow::{Context, Result, bail, ensure};
use futures_util::future::try_join_all;
use livedrop_harness::cluster::{Cluster, STATE_TIMEOUT};
use livedrop_harness::gateway::ledger::Sum;
use livedrop_harness::gateway::{self, Gateway, now_s};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::delivery::address;
use livedrop_harness::workload::payments::{OrderReport, SETTLE_TIMEOUT};
use livedrop_harness::workload::shop::Shop;
use serde_json::{Value, json};
use tokio::sync::Mutex;

use super::{Report, payments};

/// How big.
#[derive(Debug, Clone, Copy)]
pub struct Parameters {
    pub orders: usize,
    pub concurrency: usize,
    /// Number of leader crashes.
    pub leader_kills: usize,
}

/// What a creator sells at first. Buyers reach both soon.
const FIRST_STOCK: u64 = 20;
const FIRST_LIMIT: u64 = 4;
/// What is added each time.
const MORE_STOCK: u64 = 100;
const MORE_UNITS_EACH: u64 = 8;
/// The drops would end after this time. They are extended, and still sell then.
const FIRST_END_S: u64 = 20;
const HOLD_S: u64 = 10;
/// How often a buyer tries again after the creator has made room.
const TRIES_MAX: usize = 50;
/// How long the orders may take that are waited for before the next crash.
const PROGRESS_TIMEOUT: Duration = Duration::from_secs(600);

/// What is promised about a drop. Amounts in cents, tax in thousandths of a percent.
struct Terms {
    price: u64,
    tax: Option<u64>,
    ships_to: &'static [Destination],
}

/// A country where buyers live, and how the drop names it.
struct Destination {
    lives_in: &'static str,
    country: &'static str,
    postage: u64,
    tax: Option<u64>,
}

static SALES: [Terms; 3] = [
    Terms {
        price: 2_450,
        tax: Some(19_000),
        ships_to: &[
            Destination { lives_in: "DE", country: "DE", postage: 490, tax: Some(19_000) },
            Destination { lives_in: "AT", country: "AT", postage: 990, tax: Some(20_000) },
            Destination { lives_in: "US", country: "ZZ", postage: 2_490, tax: Some(8_875) },
        ],
    },
    Terms { price: 1_199, tax: Some(7_000), ships_to: &[] },
    // As every drop was before there were terms.
    Terms { price: 4_999, tax: None, ships_to: &[] },
];

/// A drop, with all that its creator has changed.
struct Listing {
    drop_id: String,
    terms: &'static Terms,
    stock_added: AtomicU64,
    stock_withdrawn: AtomicU64,
    /// A change names the new stock, so only one can be in progress.
    changing_stock: Mutex<()>,
    limit: AtomicU64,
}

/// An order, and what was asked for.
struct Placed {
    order_id: String,
    buyer: usize,
    listing: usize,
    quantity: u64,
    destination: Option<&'static Destination>,
    refunds: Vec<Refund>,
    restocked: u64,
}

impl Placed {
    fn refunded(&self) -> u64 {
        self.refunds.iter().map(|(amount, _)| amount).sum()
    }
}

/// The amount of a refund, and the units if the buyer kept others.
type Refund = (u64, Option<u64>);

pub async fn run(cluster: &mut Cluster, gateway: &Gateway, seed: &SeededRng, size: Parameters) -> Result<Report> {
    let Parameters { orders, concurrency, leader_kills } = size;
    let mut report =
        Report::new(&format!("a sale of {orders} orders with parcels, leader killed {leader_kills} times"));
    let mut shop = Shop::open(cluster, seed.seed(), concurrency).await?;
    let first_end = now_s() + FIRST_END_S;
    let mut listings = Vec::new();
    for terms in &SALES {
        listings.push(Listing::open(&shop, terms, first_end).await?);
    }
    gateway::send_webhooks(gateway, &shop, seed, true);
    gateway::add_random_faults(gateway, seed);
    let done = AtomicUsize::new(0);
    let buyers = (0..concurrency).map(|buyer| {
        let (shop, listings, done) = (&shop, &listings, &done);
        let mut rng = SeededRng::new(seed.seed() ^ ((buyer as u64 + 1) << 32));
        async move {
            let mut placed = Vec::new();
            for number in (buyer..orders).step_by(concurrency) {
                placed.push(live(shop, gateway, listings, buyer, &format!("{buyer}-{number}"), &mut rng).await?);
                done.fetch_add(1, Ordering::Relaxed);
            }
            anyhow::Ok(placed)
        }
    });
    let crashes = kill_leaders(cluster, &done, orders, leader_kills);
    let (placed, ()) = tokio::try_join!(try_join_all(buyers), crashes)?;
    let mut placed: Vec<Placed> = placed.into_iter().flatten().collect();
    gateway.plan(|plan| plan.clear());
    shop.sign_in_again().await?;

    wait::until("the end that was announced first", STATE_TIMEOUT, async || {
        ensure!(now_s() > first_end, "it is not over");
        Ok(())
    })
    .await?;
    for (place, listing) in listings.iter().enumerate() {
        placed.push(
            listing.sell(&shop, place, 0, &format!("late-{place}"), 1).await.context("an order after the first end")?,
        );
    }
    report.operations = placed.len() as u64;
    check(cluster, gateway, &shop, &listings, &placed, &mut report).await?;
    Ok(report)
}

/// Kills the leader each time when a further part of the orders is done.
pub(crate) async fn kill_leaders(cluster: &mut Cluster, done: &AtomicUsize, orders: usize, kills: usize) -> Result<()> {
    for kill in 1..=kills {
        wait::until("further orders", PROGRESS_TIMEOUT, async || {
            let done = done.load(Ordering::Relaxed);
            ensure!(done >= kill * orders / (kills + 1), "there are {done}");
            Ok(())
        })
        .await?;
        let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
        cluster.kill(leader)?;
        cluster.wait_leader(STATE_TIMEOUT).await?;
        cluster.start(leader)?;
        cluster.wait_ready(STATE_TIMEOUT).await?;
    }
    Ok(())
}

impl Listing {
    /// Opens a drop that would end at `first_end`, and extends it at once.
    async fn open(shop: &Shop, terms: &'static Terms, first_end: u64) -> Result<Self> {
        let time = |at: u64| anyhow::Ok(jiff::Timestamp::from_second(i64::try_from(at)?)?.to_string());
        let product = shop.api.product_at(&shop.urls[0], &shop.creator, terms.price, "EUR").await?;
        let mut new = json!({
            "product_id": product, "stock": FIRST_STOCK, "per_customer_limit": FIRST_LIMIT, "hold_seconds": HOLD_S,
            "ends_at": time(first_end)?,
        });
        if let Some(tax) = terms.tax {
            new["tax_percent"] = json!(percent(tax));
        }
        if !terms.ships_to.is_empty() {
            let ships_to = terms.ships_to.iter().map(|Destination { country, postage, tax, .. }| {
                let postage = json!({ "amount": postage, "currency": "EUR" });
                match tax {
                    Some(tax) => json!({ "country": country, "postage": postage, "tax_percent": percent(*tax) }),
                    None => json!({ "country": country, "postage": postage }),
                }
            });
            new["ships_to"] = ships_to.collect();
        }
        let drop_id = shop.open_drop_with(new).await?;
        let later = json!({ "ends_at": time(first_end + 86_400)? });
        shop.change_drop(&drop_id, &later).await?.expect_status(200, "extending a drop that sells")?;
        let (stock_added, stock_withdrawn) = (AtomicU64::new(0), AtomicU64::new(0));
        Ok(Listing {
            drop_id,
            terms,
            stock_added,
            stock_withdrawn,
            changing_stock: Mutex::new(()),
            limit: AtomicU64::new(FIRST_LIMIT),
        })
    }

    /// Places an order. If a limit or the stock prevents it, the creator raises that at once.
    async fn sell(&self, shop: &Shop, place: usize, buyer: usize, key: &str, quantity: u64) -> Result<Placed> {
        for attempt in 0..TRIES_MAX {
            let key = format!("{key}-{attempt}");
            let new = json!({ "drop_id": self.drop_id, "quantity": quantity });
            let answer = shop.post_until_decided("/v1/orders", &shop.buyers[buyer], &key, new).await?;
            match answer.code() {
                "limit_reached" => self.raise_limit(shop).await?,
                "sold_out" => self.restock(shop, &format!("{buyer}-{key}")).await?,
                _ => {
                    let order_id =
                        answer.expect_status(201, "placing an order")?.body["id"].as_str().map(str::to_owned);
                    return Ok(Placed {
                        order_id: order_id.context("an order has an id")?,
                        buyer,
                        listing: place,
                        quantity,
                        destination: None,
                        refunds: Vec::new(),
                        restocked: 0,
                    });
                }
            }
        }
        bail!("{key} was refused {TRIES_MAX} times, whatever the creator changed")
    }

    /// More units for each customer, who also get more time to pay.
    async fn raise_limit(&self, shop: &Shop) -> Result<()> {
        let limit = self.limit.fetch_add(MORE_UNITS_EACH, Ordering::Relaxed) + MORE_UNITS_EACH;
        let changes = json!({ "per_customer_limit": limit, "hold_seconds": HOLD_S + limit % 5 });
        let answer = shop.change_drop(&self.drop_id, &changes).await?;
        // For another buyer it may have been raised further already.
        ensure!(matches!(answer.status, 200 | 422), "raising a limit: {} {}", answer.status, answer.body);
        Ok(())
    }

    /// Adds units, and takes a few back.
    async fn restock(&self, shop: &Shop, key: &str) -> Result<()> {
        let _changing = self.changing_stock.lock().await;
        let path = format!("/v1/drops/{}/items", self.drop_id);
        let change =
            |from: u64, to: u64| json!({ "changes": [{ "sku": "default", "stock": to, "expected_stock": from }] });
        let before =
            FIRST_STOCK + self.stock_added.load(Ordering::Relaxed) - self.stock_withdrawn.load(Ordering::Relaxed);
        let raised = before + MORE_STOCK;

        let answer =
            shop.post_until_decided(&path, &shop.creator, &format!("add-{key}"), change(before, raised)).await?;
        answer.expect_status(200, "adding stock")?;
        self.stock_added.fetch_add(MORE_STOCK, Ordering::Relaxed);
        let fewer = 1 + self.stock_added.load(Ordering::Relaxed) / MORE_STOCK % 7;
        let (key, body) = (format!("withdraw-{key}"), change(raised, raised - fewer));
        let answer = shop.post_until_decided(&path, &shop.creator, &key, body).await?;
        if answer.code() != "sold_out" {
            answer.expect_status(200, "withdrawing stock")?;
            self.stock_withdrawn.fetch_add(fewer, Ordering::Relaxed);
        }
        Ok(())
    }

    fn amount(&self, order: &Placed) -> u64 {
        self.terms.price * order.quantity + order.destination.map_or(0, |destination| destination.postage)
    }
}

/// As in `8.875`.
fn percent(rate: u64) -> String {
    (rate as f64 / 1_000.0).to_string()
}

/// The whole life of one order, up to its refund.
async fn live(
    shop: &Shop,
    gateway: &Gateway,
    listings: &[Listing],
    buyer: usize,
    key: &str,
    rng: &mut SeededRng,
) -> Result<Placed> {
    let place = rng.below(listings.len() as u64) as usize;
    let listing = &listings[place];
    let mut order = listing.sell(shop, place, buyer, key, 1 + rng.below(4)).await?;
    if !listing.terms.ships_to.is_empty() {
        give_address(shop, gateway, listing, &mut order, key, rng).await?;
    }
    let card = match rng.below(10) {
        0 => ("4000000000000002", "pm_card_visa_chargeDeclined"),
        1 => ("4000002500003155", "pm_card_authenticationRequired"),
        // Some never pay.
        2 => return Ok(order),
        _ => ("4242424242424242", "pm_card_visa"),
    };
    // The pages send a token, other programs the name of a means of payment.
    let method = if rng.below(2) == 0 { gateway.confirmation_token(card.0)? } else { card.1.to_owned() };
    let is_paying = shop.pay(&order.order_id, buyer, &format!("pay-{key}"), &method).await?;
    let next = rng.below(10);
    if next == 0 {
        shop.cancel(&order.order_id, buyer).await?;
    } else if next <= 5
        && is_paying
        && card.1 == "pm_card_visa"
        && shop.wait_settled(&order.order_id, buyer, SETTLE_TIMEOUT).await?.status == "confirmed"
    {
        refund_parts(shop, listing, &mut order, key, rng).await?;
        if order.refunded() < listing.amount(&order) && order.destination.is_some() {
            send_parcel(shop, &order, key).await?;
        }
    }
    Ok(order)
}

/// Gives the order an address. Some buyers change it later, and with it the postage. An order without an address cannot
/// be paid.
async fn give_address(
    shop: &Shop,
    gateway: &Gateway,
    listing: &Listing,
    order: &mut Placed,
    key: &str,
    rng: &mut SeededRng,
) -> Result<()> {
    if rng.below(10) == 0 {
        let (path, buyer) = (format!("/v1/orders/{}/pay", order.order_id), &shop.buyers[order.buyer]);
        let early = json!({ "payment_method": gateway.confirmation_token("4242424242424242")? });
        let answer = shop.post_until_decided(&path, buyer, &format!("early-{key}"), early).await?;
        let expected = ["address_required", "hold_ended", "wrong_status"];
        ensure!(expected.contains(&answer.code()), "paying without an address: {} {}", answer.status, answer.body);
    }
    for _ in 0..=rng.below(2) {
        let places = listing.terms.ships_to;
        let destination = &places[rng.below(places.len() as u64) as usize];
        let given = shop.set_address(&order.order_id, order.buyer, &address(key, destination.lives_in)).await?;
        // Only when its time to pay is over.
        if given.code() == "wrong_status" {
            return Ok(());
        }
        order.destination = Some(destination);
        let (costs, should) = (given.expect_status(200, "giving an address")?.body, listing.amount(order));
        ensure!(costs["amount"]["amount"] == should, "to {} it should cost {should}: {costs}", destination.lives_in);
    }
    Ok(())
}

/// Refunds units or amounts, in up to three parts.
async fn refund_parts(
    shop: &Shop,
    listing: &Listing,
    order: &mut Placed,
    key: &str,
    rng: &mut SeededRng,
) -> Result<()> {
    let (path, mut units) = (format!("/v1/orders/{}/refunds", order.order_id), order.quantity);
    for part in 0..=rng.below(3) {
        let left = listing.amount(order) - order.refunded();
        if left == 0 {
            break;
        }
        let (by_amount, restock, some) = (rng.below(3) == 0 && left > 1, rng.below(2) == 0, 1 + rng.below(units));
        let (body, refund) = if by_amount {
            let amount = 1 + rng.below(left - 1);
            (json!({ "amount": amount }), (amount, None))
        } else {
            // Units return at most what earlier amounts have left of their price. With the last ones everything goes
            // back, also the postage.
            let postage = order.destination.map_or(0, |destination| destination.postage);
            let for_units = (some * listing.terms.price).min(left.saturating_sub(postage));
            let refund = if some == units { (left, None) } else { (for_units, Some(some)) };
            (json!({ "units": some, "restock": restock }), refund)
        };
        let answer = shop.post_until_decided(&path, &shop.creator, &format!("refund-{key}-{part}"), body).await?;
        answer.expect_status(202, "refunding a part")?;
        order.refunds.push(refund);
        if !by_amount {
            units -= some;
            order.restocked += if restock { some } else { 0 };
        }
    }
    Ok(())
}

/// Reported twice, as after a lost answer, it is one parcel.
async fn send_parcel(shop: &Shop, order: &Placed, key: &str) -> Result<()> {
    for _ in 0..2 {
        let sent = shop.ship(&order.order_id, key).await?.expect_status(200, "sending a parcel")?;
        ensure!(sent.body["items"].as_array().is_some_and(|all| all.len() == 1), "one parcel was sent: {}", sent.body);
    }
    Ok(())
}

/// Compares the orders with the gateway's ledger, the receipts, and the drops on every node.
async fn check(
    cluster: &mut Cluster,
    gateway: &Gateway,
    shop: &Shop,
    listings: &[Listing],
    placed: &[Placed],
    report: &mut Report,
) -> Result<()> {
    let mut seen = Vec::new();
    for order in placed {
        seen.push(shop.wait_settled(&order.order_id, order.buyer, SETTLE_TIMEOUT).await?);
    }
    let drops: Vec<&str> = listings.iter().map(|listing| listing.drop_id.as_str()).collect();
    payments::check(cluster, gateway, shop, &drops, &seen, report).await?;

    let (mut paid, mut tax) = (0, 0);
    // By drop and buyer.
    let mut sold: BTreeMap<(usize, usize), u64> = BTreeMap::new();
    for (order, seen) in placed.iter().zip(&seen) {
        let listing = &listings[order.listing];
        if !matches!(seen.status.as_str(), "confirmed" | "refunded") {
            continue;
        }
        let (receipt_paid, receipt_tax) = read_receipt(shop, listing, order, seen).await?;
        paid += receipt_paid;
        tax += receipt_tax;
        // A charge after the hold went back by itself, and so did the units.
        if !order.refunds.is_empty() || seen.status == "confirmed" {
            let (says, should) = (seen.refunded, order.refunded());
            ensure!(says == should, "{}: {says} were refunded, and not {should}", order.order_id);
            *sold.entry((order.listing, order.buyer)).or_default() += order.quantity - order.restocked;
        }
    }
    let Sum { charged, refunded } = gateway.ledger().sums().get("eur").copied().unwrap_or_default();
    ensure!(paid > 0 && charged - refunded == paid, "receipts of {paid}, but {charged} - {refunded} in the ledger");
    report.add_line(format!("receipts of {paid} cents, with {tax} of tax, are what the gateway's ledger has"));
    check_events(cluster, shop, placed, &seen, report).await?;

    for (place, listing) in listings.iter().enumerate() {
        let of_drop = sold.iter().filter(|((listing, _), _)| *listing == place).map(|(_, units)| *units);
        let (limit, units) = (listing.limit.load(Ordering::Relaxed), of_drop.clone().sum::<u64>());
        ensure!(of_drop.max().unwrap_or_default() <= limit, "a buyer has more than {limit} of {}", listing.drop_id);
        let (added, withdrawn) = (&listing.stock_added, &listing.stock_withdrawn);
        let (added, withdrawn) = (added.load(Ordering::Relaxed), withdrawn.load(Ordering::Relaxed));
        let stock = FIRST_STOCK + added - withdrawn;
        for url in shop.urls.iter() {
            let drop = shop.api.get(&format!("{url}/v1/drops/{}", listing.drop_id), None).await?.body;
            let item = &drop["items"][0];
            let is_right = item["stock"] == stock && item["sold"] == units && drop["per_customer_limit"] == limit;
            ensure!(is_right, "{url}: {stock} in stock, {units} sold, {limit} each; it shows {drop}");
        }
        report.add_line(format!("{units} units sold of {FIRST_STOCK} + {added} - {withdrawn}, at most {limit} each"));
    }
    let changed =
        |of: fn(&Listing) -> &AtomicU64| listings.iter().map(|one| of(one).load(Ordering::Relaxed)).sum::<u64>();
    let limits = changed(|listing| &listing.limit) > FIRST_LIMIT * SALES.len() as u64;
    ensure!(limits && changed(|listing| &listing.stock_withdrawn) > 0, "limits and stock did not change while it sold");
    Ok(())
}

/// Compares the events of partial refunds with the payments: one for each that was done, with its amount and units.
async fn check_events(
    cluster: &Cluster,
    shop: &Shop,
    placed: &[Placed],
    seen: &[OrderReport],
    report: &mut Report,
) -> Result<()> {
    let mut reported = partial_refunds(cluster, shop).await?;
    let count = reported.values().map(Vec::len).sum::<usize>();
    for (order, seen) in placed.iter().zip(seen) {
        let (id, mut silent) = (&order.order_id, order.refunds.clone());
        for refund in reported.remove(id).unwrap_or_default() {
            let place = silent.iter().position(|asked| *asked == refund);
            silent.swap_remove(place.with_context(|| format!("{id}: {refund:?} was reported of {:?}", order.refunds))?);
        }
        // With the one that is done last, the whole order is refunded.
        let last = usize::from(seen.status == "refunded" && !order.refunds.is_empty());
        ensure!(silent.len() == last, "{id} is {}, and no event reports {silent:?}", seen.status);
    }
    ensure!(count > 0 && reported.is_empty(), "{count} partial refunds, of other orders {reported:?}");
    report.add_line(format!("{count} partial refunds were reported once each"));
    Ok(())
}

/// All partial refunds in the event feed, by order. The first node is asked, which has shown the newest state of all
/// orders before.
async fn partial_refunds(cluster: &Cluster, shop: &Shop) -> Result<BTreeMap<String, Vec<Refund>>> {
    let (operator, mut after) = (cluster.operator(1)?, "0-0".to_owned());
    let mut refunds = BTreeMap::<String, Vec<Refund>>::new();
    loop {
        let url = format!("{}/v1/admin/events?limit=1000&after={after}", cluster.url(1));
        let page = shop.api.get(&url, Some(&operator)).await?.expect_status(200, "reading the feed")?.body;
        ensure!(page["oldest_index"] == "0", "events were deleted before they were compared");
        let events = page["items"].as_array().context("a page has items")?;
        for event in events.iter().filter(|event| event["type"] == "order.partially_refunded") {
            let order = event["order_id"].as_str().context("the event names its order")?;
            let amount = event["amount"]["amount"].as_u64().context("the event has an amount")?;
            refunds.entry(order.to_owned()).or_default().push((amount, event["units"].as_u64()));
        }
        if page["has_more"] == false {
            return Ok(refunds);
        }
        after = page["next_after"].as_str().context("a page has the position of the next one")?.to_owned();
    }
}

/// Compares a receipt with its order. Returns what it shows as paid and not refunded, and the tax in that.
async fn read_receipt(shop: &Shop, listing: &Listing, order: &Placed, seen: &OrderReport) -> Result<(u64, u64)> {
    let path = format!("/v1/orders/{}/receipt", order.order_id);
    let buyer = &shop.buyers[order.buyer];
    let receipt = shop.until_decided(&path, async |url: String| shop.api.get(&url, Some(buyer)).await).await?;
    let receipt = receipt.expect_status(200, "reading a receipt")?.body;
    let amount = |name: &str| receipt[name]["amount"].as_u64();
    let paid = listing.amount(order) - seen.refunded;
    let rate = order.destination.and_then(|destination| destination.tax).or(listing.terms.tax);
    let tax = rate.map(|rate| included_tax(paid, rate));
    let shown = [amount("amount"), amount("postage"), amount("refunded"), amount("tax")];
    let postage = order.destination.map(|destination| destination.postage);
    let expected = [Some(listing.amount(order)), postage, Some(seen.refunded), tax];
    ensure!(shown == expected, "{}: amount, postage, refund and tax are {expected:?}: {receipt}", order.order_id);
    ensure!(receipt["tax_percent"] == rate.map_or(Value::Null, |rate| json!(percent(rate))), "{receipt}");
    Ok((paid, tax.unwrap_or_default()))
}

/// The tax in a price: of 119 cents at 19 %, 19. Half a cent is rounded up.
fn included_tax(paid: u64, rate: u64) -> u64 {
    let whole = 100_000 + rate;
    let (cents, rest) = (paid * rate / whole, paid * rate % whole);
    cents + u64::from(2 * rest >= whole)
}
