//! An order for tests.

use livedrop_proto::rest::models::Order;
use livedrop_proto::rest::orders::OrderStatus;
use livedrop_proto::rest::{Money, Wide};

/// One lamp for €49, without a parcel.
pub fn order(status: OrderStatus) -> Order {
    let money = Money { amount: 4_900, currency: "EUR".into() };
    Order::builder()
        .id("ord_1")
        .drop_id("drp_1")
        .product_id("prd_1")
        .buyer_id("usr_1")
        .sku("default")
        .quantity(1)
        .unit_price(money.clone())
        .amount(money)
        .status(status)
        .created_at("2026-11-23T13:18:00.000Z".parse().expect("a time"))
        .hold_expires_at("2026-11-23T13:28:00.000Z".parse().expect("a time"))
        .log_index(Wide(7))
        .build()
}
