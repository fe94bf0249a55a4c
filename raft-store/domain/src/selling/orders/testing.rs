//! A drop with a cart, for tests.

use super::{Order, SetDiscountCode, SetLine};
use crate::books::payments::Outcome;
use crate::machine::state_machine::testing::{Machine, drop, product};
use crate::selling::discounts::{Benefit, CodeTerms};
use crate::selling::drops::{self, ItemTerms, NewItem, Schedule};
use crate::{Currency, Money, OrderId, ProductId, Rejection, TypedCommand};

/// Items `a`, `b` and `c` of products 1, 2 and 3, for 10, 20 and 30 euros, with `stock` units each.
pub fn cart(stock: u64) -> Schedule {
    let terms = |(sku, n): (&str, u64)| ItemTerms {
        sku: sku.into(),
        product_id: ProductId::from_u128(n.into()),
        price: Money { amount: 1_000 * n, currency: Currency::EUR },
        variant: None,
        picture_id: None,
        product_limit: None,
        taken_down: None,
        postage: None,
        no_shipping: None,
        tax_class: crate::selling::drops::TaxClass::Standard,
    };
    let skus = ["a", "b", "c"];
    let mut schedule = Schedule { items: skus.map(|sku| NewItem { sku: sku.into(), stock }).into(), ..drop(1) };
    schedule.options.cart = Some(true);
    schedule.options.item_terms = Some(skus.into_iter().zip(1..).map(terms).collect());
    schedule
}

pub fn shop(schedule: Schedule) -> Machine {
    let mut machine = Machine::with_product();
    for n in [2, 3] {
        machine.run(product(n, 1)).expect("the creator is allowed");
    }
    machine.run(schedule).expect("the creator is allowed");
    machine
}

/// Places an order with one unit of each of `skus`.
pub fn fill(machine: &mut Machine, order: u128, buyer: u128, skus: &[&str]) -> Order {
    machine.place_sku(order, buyer, Some(skus[0]), 1).expect("it is available");
    for sku in &skus[1..] {
        set(machine, order, sku, 1).expect("it is available");
    }
    machine.order(order)
}

/// Sets a line, as the buyer of the order.
pub fn set(machine: &mut Machine, order: u128, sku: &str, quantity: u32) -> Result<Order, Rejection> {
    let (order_id, buyer_id) = (OrderId::from_u128(order), machine.order(order).buyer_id);
    let reply = machine.run(SetLine { order_id, buyer_id, sku: sku.into(), quantity })?;
    Ok(SetLine::typed_reply(reply).expect("it is the reply of the command"))
}

/// The word of [`code_terms`].
pub const WORD: &str = "SPRING";

/// A discount code without conditions.
pub fn code_terms(benefit: Benefit) -> CodeTerms {
    CodeTerms {
        word: WORD.into(),
        benefit,
        drop_id: None,
        minimum: None,
        ends_at: None,
        max_uses: None,
        is_once_per_customer: false,
    }
}

/// Sets or removes a discount code, as the buyer of the order.
pub fn give_code(machine: &mut Machine, order: u128, word: Option<&str>) -> Result<Order, Rejection> {
    let reply = machine.run(SetDiscountCode { word: word.map(str::to_owned), ..code_command(machine, order) })?;
    Ok(SetDiscountCode::typed_reply(reply).expect("it is the reply of the command"))
}

/// The buyer of an order asks for the code [`WORD`].
pub fn code_command(machine: &Machine, order: u128) -> SetDiscountCode {
    let Order { id, buyer_id, .. } = machine.order(order);
    SetDiscountCode { order_id: id, buyer_id, word: Some(WORD.into()), is_kept: None, networks: None }
}

pub fn charge(machine: &mut Machine, order: u128, buyer: u128) -> Order {
    machine.pay(order, buyer).expect("it is reserved");
    machine.report(order, Outcome::Created { intent_id: format!("pi_{order}") }).expect("the attempt is current");
    machine.report(order, Outcome::Succeeded).expect("the attempt is current").0
}

pub fn lines(order: &Order) -> Vec<(&str, u32)> {
    order.lines().map(|line| (line.sku, line.quantity)).collect()
}

/// The available, held and sold units of each item.
pub fn counts(machine: &Machine) -> Vec<(u64, u64, u64)> {
    let stock = drops::stock(&machine.view, drop(1).drop_id).expect("it exists");
    stock.0.iter().map(|item| (item.available, item.held, item.sold)).collect()
}
