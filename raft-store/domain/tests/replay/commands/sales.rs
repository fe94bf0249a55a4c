//! Random corrections of shipments and addresses, and itemized refunds.

use livedrop_domain::Command;
use livedrop_domain::payments::{ItemizedRefund, RefundItems};
use livedrop_domain::shipping::{CorrectAddress, CorrectShipment, UndoShipment};
use proptest::option;
use proptest::prelude::*;

use super::creator;
use super::shipping::{address, country, order_id, parcel};

pub fn sales_commands() -> BoxedStrategy<Command> {
    let shipment_id = || prop_oneof![4 => Just(1), 1 => 0..4_u32];
    let items = prop_oneof![
        4 => (option::weighted(0.7, 0..3_u32), any::<bool>())
            .prop_map(|(units, shipping)| RefundItems { units, shipping, amount: None }),
        2 => (0..9_000_u64).prop_map(|amount| RefundItems { units: None, shipping: false, amount: Some(amount) }),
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
                CorrectAddress { creator_id, order_id, country, address, replaces }.into()
            }
        ),
        3 => refund.prop_map(|(order_id, creator_id, items, restock, expected_refundable)| {
            ItemizedRefund { order_id, creator_id, items, restock, expected_refundable }.into()
        }),
    ]
    .boxed()
}
