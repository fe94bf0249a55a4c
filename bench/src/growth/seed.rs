//! Fills a shop through its API: one seller with products, drops and discount codes, and buyers who follow her and have
//! each paid for an order.

use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;

use anyhow::{Context, ensure};
use serde::Serialize;
use serde_json::{Value, json};

use crate::http::Request;
use crate::interrupt;
use crate::wrk::FRESH_KEY;

/// Requests that are under way together share a log entry and its sync.
const THREADS: usize = 32;
/// The most that the API takes in a batch.
const PRODUCTS_PER_BATCH: u32 = 500;
const UNITS_PER_DROP: u32 = 4;
/// A seller can have 200 discount codes, so the large shop needs room for ten times these and for those of the samples.
const CODES: u32 = 15;

const COLOURS: [&str; 8] = ["amber", "black", "coral", "green", "indigo", "ochre", "silver", "white"];
const THINGS: [&str; 8] = ["basket", "bowl", "candle", "jacket", "lantern", "poster", "scarf", "teapot"];

#[derive(Debug, Clone, Copy, Serialize)]
pub struct Size {
    pub products: u32,
    /// Each has its own buyer, who is also a follower.
    pub orders: u32,
    pub drops: u32,
    pub codes: u32,
}

impl Size {
    pub fn with_products(products: u32) -> Self {
        let drops = products / 10;
        Size { products, orders: drops * UNITS_PER_DROP, drops, codes: CODES }
    }

    pub fn times(self, factor: u32) -> Self {
        Size {
            products: factor * self.products,
            orders: factor * self.orders,
            drops: factor * self.drops,
            codes: factor * self.codes,
        }
    }
}

/// The API, as the holder of a token calls it.
#[derive(Clone, Copy)]
pub struct Api<'a> {
    pub port: u16,
    pub token: &'a str,
}

/// Those who fill a shop.
pub struct Seeders<'a> {
    pub seller_id: &'a str,
    pub seller: Api<'a>,
    pub operator: Api<'a>,
    /// The buyer whose pages are measured.
    pub buyer: Api<'a>,
}

/// The ids that requests name.
pub struct Ids {
    pub product: String,
    /// It is on sale, has a cart, an item with its own limit, and a fifth of all orders.
    pub drop: String,
    /// It has a waiting room.
    pub scheduled: String,
    pub ended: String,
    /// The measured buyer has paid for it, and it is not shipped.
    pub order: String,
}

impl Seeders<'_> {
    pub fn fill(&self, size: Size) -> anyhow::Result<Ids> {
        let seller = self.seller;
        let details = json!({ "kind": "private", "legal_name": "Mira", "email": "seller@bench.example" });
        seller.call("PUT", "/v1/me/seller_details", &details)?;
        in_parallel(size.codes, |number| {
            let code = json!({ "code": format!("CODE{number}"), "percent_off": "10" });
            seller.call("POST", "/v1/me/discount_codes", &code)
        })?;

        self.stock_shelf(size.products - size.drops)?;
        let drops = in_parallel(size.drops, |number| self.open_drop(number, json!({ "stock": UNITS_PER_DROP })))?;
        let product = seller.create_product(0)?;
        let items = json!([
            { "sku": "main", "stock": 1_000_000 },
            { "sku": "limited", "stock": 1_000, "product_id": seller.create_product(1)?, "product_limit": 1 },
        ]);
        let drop = self.open_drop(2, json!({ "items": items, "cart": true }))?;
        let shown = Request::get(&format!("/v1/drops/{drop}")).send(seller.port, 200)?;
        let tomorrow = shown.field("/server_time")?.parse::<jiff::Timestamp>()? + Duration::from_hours(24);
        let room = json!({ "stock": 100, "waiting_room": true, "starts_at": tomorrow.to_string() });
        let scheduled = self.open_drop(3, room)?;

        let order = self.follow_and_buy(self.buyer, 0, &drop, "main")?;
        in_parallel(size.orders - 1, |number| self.add_customer(number + 1, &drop, &drops))?;
        // A tenth of the drops stay open.
        let over = &drops[..drops.len() * 9 / 10];
        in_parallel(over.len() as u32, |at| {
            seller.call("POST", &format!("/v1/drops/{}/end", over[at as usize]), &json!({}))
        })?;
        Ok(Ids { product, drop, scheduled, ended: over[0].clone(), order })
    }

    /// Half of the products have units on the shelf.
    fn stock_shelf(&self, products: u32) -> anyhow::Result<()> {
        for first in (0..products).step_by(PRODUCTS_PER_BATCH as usize) {
            let items = (first..products.min(first + PRODUCTS_PER_BATCH)).map(|number| {
                let mut product = product(number);
                product["on_shelf"] = json!(number % 2 * 3);
                json!({ "create": product })
            });
            let batch = json!({ "items": items.collect::<Value>() });
            let result = self.seller.call("POST", "/v1/me/product_batches", &batch)?;
            ensure!(result["failed"] == json!([]), "products were refused: {:.300}", result.to_string());
        }
        Ok(())
    }

    /// Opens a drop of a new product that ships, and returns its id.
    fn open_drop(&self, number: u32, mut terms: Value) -> anyhow::Result<String> {
        terms["product_id"] = json!(self.seller.create_product(number)?);
        terms["ships_to"] = json!([{ "country": "DE", "postage": euros(490) }]);
        terms["tax_percent"] = json!("19");
        // With a limit, buyers who have one IP address and one card would get one share together.
        terms["per_customer_limit"] = json!(0);
        // Otherwise the nodes would still notify followers while they are measured.
        terms["announce"] = json!(false);
        text_at(&self.seller.call("POST", "/v1/drops", &terms)?, "id")
    }

    /// The session comes from the operator, which spares the node a password's hash.
    fn add_customer(&self, number: u32, main_drop: &str, drops: &[String]) -> anyhow::Result<()> {
        let name = format!("customer-{number}");
        let customer = json!({ "external_id": name, "email": format!("{name}@bench.example"), "display_name": name });
        let token = text_at(&self.operator.call("POST", "/v1/admin/customer_sessions", &customer)?, "access_token")?;
        let buyer = Api { token: &token, ..self.buyer };

        let order = if number.is_multiple_of(5) {
            self.follow_and_buy(buyer, number, main_drop, "main")?
        } else {
            self.follow_and_buy(buyer, number, &drops[(number / UNITS_PER_DROP) as usize], "default")?
        };
        if number.is_multiple_of(4) {
            self.seller.call("POST", &format!("/v1/orders/{order}/shipments"), &json!({ "carrier": "DHL" }))?;
        }
        Ok(())
    }

    fn follow_and_buy(&self, buyer: Api<'_>, number: u32, drop: &str, sku: &str) -> anyhow::Result<String> {
        buyer.call("PUT", &format!("/v1/me/following/{}", self.seller_id), &json!({}))?;
        let order = buyer.hold(drop, sku, number)?;
        buyer.pay(&order)?;
        Ok(order)
    }
}

impl Api<'_> {
    /// Fails unless the request succeeds. An empty response is `null`.
    pub fn call(&self, method: &str, path: &str, body: &Value) -> anyhow::Result<Value> {
        let mut request = Request::json(method, path, body).bearer(self.token);
        if method == "POST" {
            request = request.header("Idempotency-Key", FRESH_KEY);
        }
        let response = request.exchange(self.port)?;
        ensure!(response.status < 300, "{method} {path} has status {}: {:.500}", response.status, response.body);
        if response.body.is_empty() { Ok(Value::Null) } else { response.json() }
    }

    pub fn create_product(&self, number: u32) -> anyhow::Result<String> {
        text_at(&self.call("POST", "/v1/products", &product(number))?, "id")
    }

    /// Places an order with the address of this number, and returns its id.
    pub fn hold(&self, drop: &str, sku: &str, number: u32) -> anyhow::Result<String> {
        let order = self.call("POST", "/v1/orders", &json!({ "drop_id": drop, "sku": sku, "quantity": 1 }))?;
        let order = text_at(&order, "id")?;
        self.call("PUT", &format!("/v1/orders/{order}/address"), &address(number))?;
        Ok(order)
    }

    /// Returns once the order is confirmed.
    pub fn pay(&self, order: &str) -> anyhow::Result<()> {
        let path = format!("/v1/orders/{order}");
        let mut state = self.call("POST", &format!("{path}/pay"), &json!({ "payment_method": "pm_card_ok" }))?;
        while state["status"] == "paying" {
            interrupt::check()?;
            state = Request::get(&format!("{path}?wait=5s")).bearer(self.token).send(self.port, 200)?.json()?;
        }
        ensure!(state["status"] == "confirmed", "{order} is {} after its payment", state["status"]);
        Ok(())
    }
}

/// A colour and a thing, which one in 64 products has in its name.
pub fn words(number: u32) -> [&'static str; 2] {
    let number = number as usize;
    [COLOURS[number % COLOURS.len()], THINGS[number / COLOURS.len() % THINGS.len()]]
}

pub fn address(number: u32) -> Value {
    let street = format!("Markt {number}");
    json!({ "name": "Ada", "line1": street, "postal_code": "01067", "city": "Dresden", "country": "DE" })
}

fn product(number: u32) -> Value {
    let name = format!("{} {number}", words(number).join(" "));
    json!({ "name": name, "description": "Made by hand, in a small series.", "price": euros(4_900) })
}

fn euros(cents: u32) -> Value {
    json!({ "amount": cents, "currency": "EUR" })
}

fn text_at(object: &Value, field: &str) -> anyhow::Result<String> {
    Ok(object[field].as_str().with_context(|| format!("{object} has no {field}"))?.to_owned())
}

/// The results of `work` for each number below `count`, in no particular order.
fn in_parallel<T: Send>(count: u32, work: impl Fn(u32) -> anyhow::Result<T> + Sync) -> anyhow::Result<Vec<T>> {
    let next = AtomicU32::new(0);
    let work_through = || {
        let numbers = std::iter::repeat_with(|| next.fetch_add(1, Ordering::Relaxed));
        let results = numbers.take_while(|number| *number < count).map(|number| {
            interrupt::check()?;
            work(number)
        });
        results.collect::<anyhow::Result<Vec<T>>>()
    };

    std::thread::scope(|scope| {
        let threads: Vec<_> = (0..THREADS).map(|_| scope.spawn(work_through)).collect();
        let mut results = Vec::new();
        for thread in threads {
            results.extend(thread.join().expect("the work does not panic")?);
        }
        Ok(results)
    })
}
