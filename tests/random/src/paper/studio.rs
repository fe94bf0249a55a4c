//! What the seller does in the studio's forms, and what she and her buyer see.

use std::collections::BTreeMap;

use livedrop_in_process_shop::{euros, text_at};
use livedrop_proto::rest::earnings::Earnings;
use livedrop_proto::rest::models::{Drop, Order};
use livedrop_proto::rest::shelf::Shelves;
use serde_json::{Value, json};

use super::ledger::{Good, Series, Units};
use crate::people::Person;
use crate::site::html::{Form, attribute, elements};
use crate::site::{Response, Site, fail, time_text};
use crate::view::YEAR;

/// Of every good, in cents.
pub const PRICE: u64 = 2_000;

const SELLER: Person = Person::Sam;
const BUYER: Person = Person::Dee;
const PLANNER: &str = "/studio/drops/new";
const LINK_FORM: &str = "/studio/sell";

pub struct Published {
    pub id: String,
    /// Whether she had to allow that units leave her other drops.
    pub was_asked: bool,
}

/// Sums of her earnings, in cents.
pub struct Money {
    pub paid_directly: u64,
    pub owed: u64,
}

pub struct Studio<'a> {
    pub site: &'a Site,
    product_ids: BTreeMap<Good, String>,
}

impl<'a> Studio<'a> {
    pub fn new(site: &'a Site) -> Self {
        Studio { site, product_ids: BTreeMap::new() }
    }

    /// Creates the products of a series and its first drop, whose id it returns.
    pub fn begin_series(&mut self, series: Series, units: &Units) -> String {
        let mut items = Vec::new();
        for good in series.goods() {
            let product = json!({"name": good, "price": euros(PRICE), "fresh": series == Series::Menu});
            let id = text_at(&self.site.call(SELLER, "POST /v1/products", product).json(), "id");
            items.push(json!({"sku": good, "product_id": id, "stock": units[good]}));
            self.product_ids.insert(good, id);
        }

        let drop = json!({
            "product_id": items[0]["product_id"],
            "title": format!("{series:?}"),
            "items": items,
            "cart": true,
            "per_customer_limit": 0,
            "ships_to": [{"country": "DE", "postage": euros(490)}],
        });
        text_at(&self.site.call(SELLER, "POST /v1/drops", drop).json(), "id")
    }

    fn form(&self, path: &str, action: &str) -> Form {
        let page = self.site.open_page(SELLER, path);
        Form::with_action(&page.text, action).unwrap_or_else(|| fail(format!("{path} has no form for {action}")))
    }

    /// The form of "Run again", with the quantities that it fills in.
    pub fn rerun_form(&self, drop_id: &str, series: Series) -> (Form, Units) {
        let form = self.form(&format!("{PLANNER}?from={drop_id}"), PLANNER);
        let filled_in = |row: usize| value_of(&form, &format!("item_units{row}")).parse().unwrap_or_default();
        let units = series.goods().into_iter().enumerate().map(|(row, good)| (good, filled_in(row))).collect();
        (form, units)
    }

    pub fn publish(&self, mut form: Form, series: Series, units: &Units, opens_at: Option<i64>) -> Published {
        for (row, good) in series.goods().into_iter().enumerate() {
            form.set(&format!("item_units{row}"), &units[good].to_string());
        }
        let opening = opens_at.map(time_text).unwrap_or_default();
        form.set("zone", "UTC");
        form.set("start", if opens_at.is_some() { "later" } else { "now" });
        form.set("starts", opening.get(.."2026-11-17T18:00".len()).unwrap_or_default());

        let mut page = self.site.submit(SELLER, &form);
        let was_asked = page.asks_to_move_units();
        if was_asked {
            form.set("move_now", "on");
            page = self.site.submit(SELLER, &form);
        }
        Published { id: created_id(&page), was_asked }
    }

    /// The most units that "Sell by link" takes. A single one has a checkbox.
    pub fn offered_by_link(&self, good: Good) -> u64 {
        let page = self.site.open_page(SELLER, LINK_FORM);
        let name = Some(self.link_field(good));
        let input = elements(&page.text, "<input", ">").find(|input| attribute(input, "name") == name);
        input.map_or(0, |input| attribute(input, "max").and_then(|most| most.parse().ok()).unwrap_or(1))
    }

    /// Returns the id of the link's drop.
    pub fn create_link(&self, good: Good, units: u64) -> String {
        let mut form = self.form(LINK_FORM, LINK_FORM);
        form.set(&self.link_field(good), &units.to_string());
        created_id(&self.site.submit(SELLER, &form))
    }

    pub fn record_paid_sale(&self, good: Good, units: u64) {
        let mut form = self.form(&format!("{LINK_FORM}?paid=1"), LINK_FORM);
        form.set(&self.link_field(good), &units.to_string());
        created_id(&self.site.submit(SELLER, &form));
    }

    pub fn money(&self) -> Money {
        let earnings: Earnings = self.site.get(SELLER, &format!("/v1/me/earnings?year={YEAR}"));
        Money {
            paid_directly: earnings.totals.iter().map(|totals| totals.paid_directly.unsigned_abs()).sum(),
            owed: earnings.balances.iter().map(|balance| balance.owed.unsigned_abs()).sum(),
        }
    }

    fn link_field(&self, good: Good) -> String {
        format!("units:{}:", self.product_ids[good])
    }

    pub fn buy_by_link(&self, drop_id: &str, units: u64) {
        let order = json!({"drop_id": drop_id, "quantity": units});
        self.pay(&self.site.call(BUYER, "POST /v1/orders", order).json());
    }

    fn pay(&self, order: &Order) {
        let pay = format!("POST /v1/orders/{}/pay?expected_amount={}", order.id, order.amount.amount);
        self.site.call(BUYER, &pay, json!({"payment_method": "pm_card_ok"})).expect_success();
        self.site.finish_payments();
    }

    /// Presses "End drop" or "Cancel drop".
    pub fn close(&self, drop_id: &str, how: &str) {
        let path = format!("/studio/drops/{drop_id}/{how}");
        self.site.submit(SELLER, &self.form(&path, &path)).expect_success();
    }

    pub fn sell_elsewhere(&self, drop_id: &str, good: Good, units: u64) {
        let path = item_page(drop_id, good);
        let mut form = self.form(&path, &path);
        form.set("kind", "sold_elsewhere");
        form.set("units", &units.to_string());
        self.site.submit(SELLER, &form);
    }

    pub fn type_left(&self, drop_id: &str, series: Series, good: Good, left: u64, keeps_the_rest: bool) {
        let path = item_page(drop_id, good);
        let mut form = self.form(&path, &path);
        let row = series.goods().iter().position(|other| *other == good).unwrap_or_default();
        form.set(&format!("row_units{row}"), &left.to_string());
        if keeps_the_rest {
            form.set("to_shelf", "on");
        }
        self.site.submit(SELLER, &form);
    }

    /// Presses a button of a product on the page "Shelf".
    pub fn tell_shelf(&self, good: Good, kind: &str) {
        let action = format!("/studio/products/{}/shelf", self.product_ids[good]);
        let mut form = self.form("/studio/products", &action);
        form.set("kind", kind);
        self.site.submit(SELLER, &form);
    }

    /// The buyer orders one unit, and the seller ships it. Returns the id of the order.
    pub fn sell_and_ship(&self, drop_id: &str, good: Good) -> String {
        let site = self.site;
        let order = json!({"drop_id": drop_id, "sku": good, "quantity": 1});
        let id = text_at(&site.call(BUYER, "POST /v1/orders", order).json(), "id");

        let address =
            json!({"name": "Dee", "line1": "Am Markt 1", "postal_code": "10115", "city": "Berlin", "country": "DE"});
        self.pay(&site.call(BUYER, &format!("PUT /v1/orders/{id}/address"), address).json());

        site.call(SELLER, &format!("POST /v1/orders/{id}/shipments"), json!({"carrier": "DHL"})).expect_success();
        id
    }

    /// Refunds everything, to be sold again. If the page asks, she says whether she has pressed "Came back" for it.
    pub fn refund_return(&self, order_id: &str, came_back: bool) {
        let action = format!("/studio/orders/{order_id}/refund");
        let review = format!("{action}/review?what=all");
        let is_asked = self.site.open_page(SELLER, &review).text.contains("value=\"same\"");
        let answer = if came_back { "same" } else { "other" };

        let mut form = self.form(&review, &action);
        form.set("returned", if is_asked { answer } else { "on" });
        self.site.submit(SELLER, &form);
        self.site.finish_payments();
    }

    pub fn wait_until(&self, time: i64) {
        self.site.advance(time - self.site.now());
        self.site.sign_in(SELLER);
        self.site.sign_in(BUYER);
    }

    /// What a visitor can buy in a drop.
    pub fn on_sale(&self, drop_id: &str, good: Good) -> u64 {
        let drop: Drop = self.site.get(Person::Stranger, &format!("/v1/drops/{drop_id}"));
        drop.items.iter().filter(|item| item.sku == good).map(|item| item.available).sum()
    }

    /// What the shop counts on the shelf and in drops.
    pub fn counted(&self, good: Good) -> u64 {
        let path = format!("GET /v1/me/shelves?product_ids={}", self.product_ids[good]);
        let shelves: Shelves = self.site.call(SELLER, &path, Value::Null).json();
        shelves.items.iter().map(|shelf| shelf.total(|count| count.on_shelf + count.in_drops())).sum()
    }
}

fn created_id(page: &Response) -> String {
    let id = page.path.split(['/', '?', '=']).find(|part| part.starts_with("drp_"));
    id.unwrap_or_else(|| fail(format!("The studio refuses: {}", words_of(page)))).to_owned()
}

fn item_page(drop_id: &str, good: Good) -> String {
    format!("/studio/drops/{drop_id}/items?sku={good}")
}

fn value_of<'a>(form: &'a Form, name: &str) -> &'a str {
    form.fields.iter().find(|(other, _)| other == name).map_or("", |(_, value)| value)
}

fn words_of(page: &Response) -> String {
    crate::site::html::main_words(&page.text).chars().take(400).collect()
}
