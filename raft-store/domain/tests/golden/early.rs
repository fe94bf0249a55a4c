//! Early access that is linked to its main drop, and the options of drops.

use livedrop_domain::selling::drops::{self, Drop, Schedule};
use livedrop_domain::selling::orders::{Order, Pickup};
use livedrop_domain::{DropId, Rejection};

use crate::golden::file::check;
use crate::golden::values;

pub fn rejections() -> Vec<Rejection> {
    use drops::Rejection::*;
    vec![
        BadEarlyAccess.into(),
        BadEdition.into(),
        NoQuantity.into(),
        WrongCurrency.into(),
        BadPickup.into(),
        PickupFixed.into(),
        NoSlotLeft.into(),
        DrawFixed.into(),
        DrawTooSoon.into(),
        BadSource.into(),
        UnitsGone { sku: "mug".into(), left: 1, moved_to: Some(DropId::from_u128(9)) }.into(),
        EarlyItemLimit { item: 2 }.into(),
    ]
}

#[test]
fn linked_drops_keep_their_bytes() {
    let linked = Some(DropId::from_u128(9));
    let early = Drop { main_drop_id: linked, moved_units: Some(2), ..values::drop() };
    let main = Drop { early_drop_id: linked, ..values::drop() };
    check("linked-drops.txt", vec![("early access", early), ("its main drop", main)]);
    check("linked-schedules.txt", vec![("early access", Schedule { main_drop_id: linked, ..values::schedule() })]);
}

#[test]
fn moved_units_keep_their_bytes() {
    let drop_id = DropId::from_u128(9);
    let moved_items = Some(vec![drops::MovedItem { item: 1, units: 2, drop_id }]);
    let source = Drop { moved_units: Some(2), moved_items, ..values::drop() };
    let restored = Drop { awaits_early_check: Some(true), ..values::drop() };
    check("drops-with-moved-units.txt", vec![("after a rerun", source), ("after a restore", restored)]);
    let early = Drop { main_drop_id: Some(drop_id), has_main_units: Some(true), ..values::drop() };
    check("drops-with-main-units.txt", vec![("early access", early)]);
    let items = vec![drops::NewItem { sku: "mug".into(), stock: 2 }];
    let units_from = Some(Box::new(drops::UnitsFrom { drop_id, items }));
    check("schedules-with-moved-units.txt", vec![("a rerun", Schedule { units_from, ..values::schedule() })]);
}

#[test]
fn options_of_drops_keep_their_bytes() {
    let with = |options| Drop { options, ..values::drop() };
    let none = drops::DropOptions::default;
    let drops = vec![
        ("message after payment", with(none().message_after_payment(Some("14 Orchard Lane".into())))),
        ("own price", with(none().price(Some(values::drop().unit_price)))),
        ("timed edition", with(none().timed_edition(Some(true)))),
    ];
    check("drops-with-options.txt", drops);
}

#[test]
fn pickups_keep_their_bytes() {
    let slot = drops::Slot { starts_at: values::NOW, ends_at: values::NOW.after_ms(3_600_000), id: None };
    check("pickup-slots.txt", vec![("moved", drops::Slot { id: Some(7), ..slot })]);
    let terms = drops::PickupTerms { place: "Market".into(), slots: vec![slot], capacities: None };
    let options = drops::DropOptions::default().pickup(Some(Box::new(terms.clone())));
    check("drops-with-pickup.txt", vec![("pickup", Drop { options, ..values::drop() })]);
    check(
        "pickup-capacities.txt",
        vec![("capacity", drops::PickupTerms { capacities: Some(vec![Some(12)]), ..terms })],
    );
    check(
        "no-shows.txt",
        vec![("no-show", Pickup { slot: Some(slot), collected_at: None, no_show_at: Some(values::NOW) })],
    );
    let pickup = Some(Box::new(Pickup { slot: Some(slot), collected_at: Some(values::NOW), no_show_at: None }));
    check("orders-with-pickup.txt", vec![("collected", Order { pickup, ..values::order() })]);
}
