//! A buyer's orders: the list, the checkout, the confirmation, receipts and withdrawals.

pub mod actions;
pub mod checkout;
mod confirmation;
pub mod countries;
pub mod list;
pub mod names;
mod payment_method;
mod pickup;
pub mod receipt;
pub mod show;
#[cfg(test)]
pub mod testing;
mod timeline;
pub mod withdrawal;

use livedrop_proto::rest::Money;
use livedrop_proto::rest::drops::DEFAULT_SKU;
use livedrop_proto::rest::models::Order;

use crate::format;

/// The price of all units, without shipping.
fn subtotal(order: &Order) -> Money {
    Money { amount: order.unit_price.amount * u64::from(order.quantity), ..order.unit_price.clone() }
}

/// `€45`, or `2 × €45`.
fn price(order: &Order) -> String {
    let price = format::money(&order.unit_price);
    if order.quantity > 1 { format!("{} × {price}", order.quantity) } else { price }
}

/// `Heron Tee, L`
fn item_name(order: &Order, product: &str) -> String {
    if order.sku == DEFAULT_SKU { product.to_owned() } else { format!("{product}, {}", order.sku) }
}
