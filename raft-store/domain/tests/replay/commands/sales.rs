//! Random corrections of shipments and addresses, pickups, and itemized refunds.

use livedrop_domain::books::payments::{ItemizedRefund, RefundItems};
use livedrop_domain::selling::drops::{PickupTerms, Slot};
use livedrop_domain::selling::shipping::{
    CorrectAddress, CorrectPickup, CorrectRates, CorrectShipment, MoveParcel, NewAddress, SetCollected, SetNoShow,
    SetPickup, Swap, UndoShipment,
};
use livedrop_domain::{Command, Timestamp};
use proptest::option;
use proptest::prelude::*;

use super::shipping::{address, country, order_id, parcel};
use super::{buyer, creator, sku};

/// One slot that ends during a run, and one that does not.
const SLOTS: [Slot; 2] = [
    Slot { starts_at: Timestamp(1), ends_at: Timestamp(10_000), id: None },
    Slot { starts_at: Timestamp(2), ends_at: Timestamp(1 << 42), id: None },
];

/// Pickup in the first `slots` slots, each for two orders.
pub fn pickup(slots: usize) -> PickupTerms {
    PickupTerms { place: "Market".into(), slots: SLOTS[..slots].to_vec(), capacities: Some(vec![Some(2); slots]) }
}

pub fn sales_commands() -> BoxedStrategy<Command> {
    let shipment_id = || prop_oneof![4 => Just(1), 1 => 0..4_u32];
    let items = prop_oneof![
        4 => (option::weighted(0.7, 0..3_u32), any::<bool>())
            .prop_map(|(units, shipping)| RefundItems { units, shipping, amount: None, ..RefundItems::default() }),
        2 => (0..9_000_u64).prop_map(|amount| RefundItems { units: None, shipping: false, amount: Some(amount), ..RefundItems::default() }),
        1 => (option::of(1..3_u32), 0..600_u64)
            .prop_map(|(units, amount)| RefundItems { units, shipping_amount: Some(amount), ..RefundItems::default() }),
        1 => (1..3_u32, prop_oneof![Just(None), Just(Some(0_u64)), Just(Some(700))]).prop_map(|(units, amount)| {
            RefundItems { units: Some(units), shipping: false, amount, shipping_share: amount.is_none().then_some(true), ..RefundItems::default() }
        }),
        1 => (1..3_u32, 0..900_u64).prop_map(|(units, amount)| {
            RefundItems { units: Some(units), amount: Some(amount), keeps_units: Some(true), ..RefundItems::default() }
        }),
    ];
    let refund =
        (order_id(), option::weighted(0.8, creator()), items, any::<bool>(), option::weighted(0.1, Just(1_u64)));
    prop_oneof![
        2 => (creator(), shipment_id(), parcel())
            .prop_map(|(creator_id, shipment_id, parcel)| CorrectShipment { creator_id, shipment_id, parcel }.into()),
        1 => (creator(), order_id(), shipment_id())
            .prop_map(|(creator_id, order_id, shipment_id)| UndoShipment { creator_id, order_id, shipment_id }.into()),
        2 => (creator(), order_id(), country(), address(), option::weighted(0.2, address())).prop_map(
            |(creator_id, order_id, country, address, replaces)| {
                CorrectAddress { creator_id, order_id, country, address, replaces, region: None }.into()
            }
        ),
        3 => (creator(), order_id(), country(), address(), option::weighted(0.8, 0..5_i64), any::<bool>()).prop_map(
            |(creator_id, order_id, country, address, difference, refunds)| {
                let addresses = vec![NewAddress { order_id, replaces: None, address: Some(address) }];
                MoveParcel { creator_id, order_id, location: country.into(), addresses, difference, refunds }.into()
            }
        ),
        1 => (creator(), order_id(), any::<bool>()).prop_map(|(creator_id, order_id, refunds)| {
            CorrectRates { creator_id, order_id, difference: 0, refunds }.into()
        }),
        2 => (order_id(), buyer(), 1..4_u64, address()).prop_map(|(order_id, buyer_id, at, name)| {
            SetPickup { order_id, buyer_id, starts_at: Timestamp(at), name }.into()
        }),
        1 => (creator(), order_id(), any::<bool>()).prop_map(|(creator_id, order_id, is_collected)| {
            SetCollected { creator_id, order_id, is_collected }.into()
        }),
        3 => (creator(), order_id(), sku(), sku(), 0..3_u32, any::<bool>()).prop_map(
            |(creator_id, order_id, sku, new_sku, units, restock)| {
                Swap { creator_id, order_id, sku, new_sku, units, restock }.into()
            }
        ),
        1 => (creator(), order_id(), 1..4_u64, address()).prop_map(|(creator_id, order_id, at, name)| {
            CorrectPickup { creator_id, order_id, starts_at: Timestamp(at), name }.into()
        }),
        1 => (creator(), order_id(), any::<bool>()).prop_map(|(creator_id, order_id, is_no_show)| {
            SetNoShow { creator_id, order_id, is_no_show }.into()
        }),
        3 => refund.prop_map(|(order_id, creator_id, items, restock, expected_refundable)| {
            ItemizedRefund { order_id, creator_id, items, restock, expected_refundable, lines: None, expected_amount: None }.into()
        }),
    ]
    .boxed()
}
