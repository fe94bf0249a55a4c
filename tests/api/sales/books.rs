//! After random orders, refunds and disputes, all figures and exports agree to the cent.

use std::collections::BTreeMap;

use livedrop_domain::OrderId;
use livedrop_domain::books::payments::{Dispute, RefundOutcome, ReportDispute, ReportRefund};
use serde_json::{Value, json};

use super::{OPERATOR_TOKEN, Seller, address};

const ORDERS: usize = 1_000;
const FIELDS: [&str; 8] = ["sales", "shipping", "refunds", "disputes", "fee", "net", "tax", "revenue"];
type Sums = [i64; FIELDS.len()];

/// SplitMix64.
struct Random(u64);

impl Random {
    fn below(&mut self, bound: u64) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mixed = (self.0 ^ self.0 >> 30).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let mixed = (mixed ^ mixed >> 27).wrapping_mul(0x94d0_49bb_1331_11eb);
        (mixed ^ mixed >> 31) % bound
    }
}

/// What the test has done to an order, from which it computes the sums without the shop's code.
#[derive(Default)]
struct Model {
    id: String,
    units: i64,
    shipping: i64,
    tax_percent: i64,
    refunds: u32,
    refunded: i64,
    refunded_shipping: i64,
    lost: i64,
    is_disputed: bool,
    is_shipped: bool,
    has_pending_refund: bool,
}

impl Model {
    fn sums(&self) -> Sums {
        let rounded = |dividend: i64, divisor: i64| (2 * dividend + divisor) / (2 * divisor);
        let tax = |amount: i64| rounded(amount * self.tax_percent, 100 + self.tax_percent);
        let (sales, charged) = (self.units * 4_999, self.units * 4_999 + self.shipping);
        let kept = charged - self.refunded - self.lost;
        let for_units = (kept - (self.shipping - self.refunded_shipping)).max(0);
        let fee = charged * 250 / 10_000;
        let fee = fee - fee * self.refunded / charged;
        [sales, self.shipping, self.refunded, self.lost, fee, kept - fee, tax(kept), for_units - tax(for_units)]
    }

    async fn refund(&mut self, seller: &Seller, random: &mut Random) {
        let (query, body) = match random.below(4) {
            0 => ("shipping=true".to_owned(), json!({"shipping": true})),
            1 => ("units=1".to_owned(), json!({"units": 1})),
            2 => (String::new(), json!({})),
            _ => {
                let amount = 1 + random.below(3_000);
                (format!("amount={amount}"), json!({"amount": amount}))
            }
        };
        let quote = seller.send("GET", &format!("/v1/orders/{}/refund_quote?{query}", self.id), Value::Null).await;
        let made = seller.refund(&self.id, &format!("{}-{}", self.id, random.below(u64::MAX)), body).await;
        if quote.status != 200 {
            assert!(matches!(quote.status, 409 | 422) && made.status == quote.status, "{} {}", quote.text, made.text);
            return;
        }
        let (quote, made) = (quote.json(), made.expect(202).json());
        assert_eq!(made["payment"]["refunds"][self.refunds as usize]["amount"], quote["amount"]);
        self.refunds += 1;
        if random.below(10) == 0 {
            self.has_pending_refund = true;
            return;
        }
        let result = RefundOutcome::Done { refund_id: "re_1".into() };
        seller.node.backend.execute(ReportRefund {
            order_id: self.order_id(),
            number: self.refunds,
            attempt: 1,
            result,
        });
        self.refunded += number(&quote["amount"]["amount"]);
        self.refunded_shipping += number(&quote["shipping"]["amount"]);
    }

    fn dispute(&mut self, seller: &Seller, random: &mut Random) {
        let (order_id, backend) = (self.order_id(), &seller.node.backend);
        backend.execute(ReportDispute { order_id, from: None, to: Dispute::Open, amount: None, still_lost: None });
        self.is_disputed = true;
        let Some(to) = [None, Some(Dispute::Won), Some(Dispute::Lost)][random.below(3) as usize] else { return };
        backend.execute(ReportDispute { order_id, from: Some(Dispute::Open), to, amount: None, still_lost: None });
        if to == Dispute::Lost {
            self.lost = self.units * 4_999 + self.shipping - self.refunded;
        }
    }

    fn order_id(&self) -> OrderId {
        self.id.parse().expect("it is an id")
    }
}

fn number(value: &Value) -> i64 {
    value.as_i64().unwrap_or_else(|| panic!("{value} is no number"))
}

fn of_json(totals: &Value) -> Sums {
    FIELDS.map(|field| number(&totals[field]))
}

fn total(rows: impl IntoIterator<Item = Sums>) -> Sums {
    rows.into_iter().fold(Sums::default(), |sum, row| std::array::from_fn(|at| sum[at] + row[at]))
}

/// The rows of a table by their first cell. No cell of this test has a comma.
async fn table(seller: &Seller, path: &str) -> BTreeMap<String, Sums> {
    let text = seller.send("GET", path, Value::Null).await.expect(200).text;
    let mut lines = text.lines().map(|line| line.split(',').collect::<Vec<_>>());
    let header = lines.next().expect("there is a header");
    let columns = FIELDS.map(|field| header.iter().position(|name| *name == field).expect("it has the column"));
    let cents = |cell: &str| cell.replace('.', "").parse().expect("it is an amount");
    let row = |cells: Vec<&str>| {
        assert_eq!(cells.len(), header.len(), "{path}");
        (cells[0].to_owned(), columns.map(|column| cents(cells[column])))
    };
    lines.map(row).collect()
}

/// Sells over three months, and refunds, disputes and ships earlier orders meanwhile.
async fn trade(seller: &mut Seller, drops: &[String; 3], random: &mut Random) -> Vec<Model> {
    let buyer = seller.buyer(7, "Kim", "kim@example.com");
    let mut models: Vec<Model> = Vec::new();
    for count in 1..=ORDERS {
        let (drop, units) = (random.below(3) as usize, 1 + random.below(3));
        let (country, shipping, tax_percent) = match (drop, random.below(2)) {
            (2, _) => (None, 0, 21),
            (_, 0) => (Some("DE"), 490, 7),
            _ => (Some("FR"), 1_490, 19),
        };
        let id = seller.sell(&drops[drop], buyer, units as u32, country.map(|code| address("Kim", code))).await;
        models.push(Model { id, units: units as i64, shipping, tax_percent, ..Model::default() });
        let earlier = &mut models[random.below(count as u64) as usize];
        match random.below(10) {
            _ if earlier.is_disputed || earlier.has_pending_refund => {}
            0..=3 => earlier.refund(seller, random).await,
            4 => earlier.dispute(seller, random),
            5..=7 => {
                let path = format!("/v1/orders/{}/shipments", earlier.id);
                earlier.is_shipped |= seller.send("POST", &path, json!({"carrier": "DHL"})).await.status == 200;
            }
            _ => {}
        }
        if count % 100 == 0 {
            seller.node.backend.advance(9 * 86_400_000);
            seller.token = seller.node.sign_in("ada").await["access_token"].as_str().expect("it is text").to_owned();
        }
    }
    models
}

#[tokio::test]
async fn summary_list_earnings_and_exports_agree_to_the_cent() {
    let seed = std::env::var("SEED").ok().and_then(|seed| seed.parse().ok());
    let seed = seed.unwrap_or_else(|| getrandom::u64().expect("the system has random bytes"));
    println!("SEED={seed}");
    let mut seller = Seller::new().await;
    let fee = format!("/v1/admin/creators/{}/fee", seller.get("/v1/me").await["id"].as_str().expect("it is text"));
    seller.node.call("PUT", &fee).json(json!({"fee_basis_points": 250})).token(OPERATOR_TOKEN).send().await.expect(200);
    let digital = seller.node.drop(&seller.token, json!({"stock": 10_000, "tax_percent": "21"})).await;
    let drops = [seller.shipping_drop().await, seller.shipping_drop().await, digital];
    let models = trade(&mut seller, &drops, &mut Random(seed)).await;
    let by_order: BTreeMap<String, Sums> = models.iter().map(|model| (model.id.clone(), model.sums())).collect();
    let expected = total(by_order.values().copied());
    assert!(expected.iter().all(|sum| *sum > 0), "{expected:?}");

    let listed = seller.list("limit=100").await;
    let row = |sale: &Value| (sale["id"].as_str().expect("it is text").to_owned(), of_json(&sale["totals"]));
    assert_eq!(listed.len(), ORDERS);
    listed.iter().map(row).for_each(|(id, sums)| assert_eq!(sums, by_order[&id], "{id}"));
    assert!(table(&seller, "/v1/me/sales.csv").await == by_order, "the export across drops differs");
    let mut of_drops = BTreeMap::new();
    for drop in &drops {
        let rows = table(&seller, &format!("/v1/drops/{drop}/orders.csv")).await;
        let summary = seller.get(&format!("/v1/me/sales/summary?drop_id={drop}")).await;
        assert_eq!(of_json(&summary["periods"][0]["totals"]), total(rows.values().copied()));
        let stats = seller.get(&format!("/v1/drops/{drop}/stats")).await;
        let [sales, shipping, refunds, disputes, ..] = total(rows.values().copied());
        assert_eq!(
            [&stats["revenue"], &stats["refunded"]].map(|it| number(&it[0]["amount"])),
            [sales + shipping, refunds + disputes]
        );
        of_drops.extend(rows);
    }
    assert!(of_drops == by_order, "the exports of the drops differ");

    let summary = seller.get("/v1/me/sales/summary").await;
    let days = summary["periods"][0]["days"].as_array().expect("there are days");
    assert_eq!(of_json(&summary["periods"][0]["totals"]), expected);
    assert_eq!(total(days.iter().map(|day| of_json(&day["totals"]))), expected);
    let count = |is_counted: fn(&Model) -> bool| models.iter().filter(|model| is_counted(model)).count();
    for (status, expected) in [
        ("shipped", count(|model| model.is_shipped)),
        ("refunded", count(|model| model.refunds > 0)),
        ("disputed", count(|model| model.is_disputed)),
        ("to_ship", listed.iter().filter(|sale| sale["fulfillment"] == "to_ship").count()),
    ] {
        let in_list = seller.list(&format!("limit=100&status={status}")).await.len();
        assert_eq!((number(&summary["counts"][status]) as usize, in_list), (expected, expected), "{status}");
    }

    let (earnings, mut months) = (seller.get("/v1/me/earnings").await, Vec::new());
    assert_eq!(number(&earnings["balances"][0]["earned"]), expected[5]);
    for month in earnings["months"].as_array().expect("a list").iter().filter_map(Value::as_str) {
        let sums = of_json(&seller.get(&format!("/v1/me/earnings?month={month}")).await["totals"][0]);
        assert_eq!(table(&seller, &format!("/v1/me/earnings.csv?month={month}")).await[month], sums);
        let last_day = format!("{month}-01").parse::<jiff::civil::Date>().expect("a day").last_of_month();
        let period = format!("from={month}-01&to={last_day}");
        assert_eq!(of_json(&seller.get(&format!("/v1/me/sales/summary?{period}")).await["periods"][0]["totals"]), sums);
        // An order's refunds may be in later months, but its sale is not.
        assert_eq!(total(table(&seller, &format!("/v1/me/sales.csv?{period}")).await.into_values())[..2], sums[..2]);
        months.push(sums);
    }
    assert_eq!((months.len() > 2, total(months)), (true, expected));
}
