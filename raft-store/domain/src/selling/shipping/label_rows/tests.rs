use crate::machine::state_machine::testing::{Machine, terms};
use crate::selling::drops::Schedule;
use crate::selling::orders::testing::{cart, charge, fill, shop};
use crate::selling::shipping::ShipResult::{Known, Outdated, Recorded};
use crate::selling::shipping::{self, CorrectShipment, LabelRow, NewParcel, Ship, ShipResult, Swap, UndoShipment};
use crate::{AccountId, OrderId, TypedCommand};

const CREATOR: AccountId = AccountId::from_u128(1);
const ORDER: OrderId = OrderId::from_u128(1);

fn with_paid_order() -> Machine {
    let mut machine = shop(Schedule { terms: Some(terms()), ..cart(9) });
    fill(&mut machine, 1, 1, &["a"]);
    machine.set_address(1, 1, "DE").expect("it is reserved");
    charge(&mut machine, 1, 1);
    machine
}

fn import(machine: &mut Machine, number: Option<&str>, revision: Option<u32>) -> ShipResult {
    let parcel = NewParcel::new(ORDER, "Post", number.map(str::to_owned));
    let parcels = vec![NewParcel { row: Some(LabelRow { revision }), ..parcel }];
    let reply = machine.run(Ship { creator_id: CREATOR, parcels }).expect("it is valid");
    Ship::typed_reply(reply).expect("it is the reply of the command")[0]
}

fn replace_unit(machine: &mut Machine) {
    let swap =
        Swap { creator_id: CREATOR, order_id: ORDER, sku: "a".into(), new_sku: "a".into(), units: 1, restock: false };
    machine.run(swap).expect("there are nine");
}

fn undo(machine: &mut Machine, shipment_id: u32) {
    machine.run(UndoShipment { creator_id: CREATOR, order_id: ORDER, shipment_id }).expect("it exists");
}

#[test]
fn only_a_new_row_ships_an_exchange() {
    for revision in [None, Some(0)] {
        let mut machine = with_paid_order();
        assert_eq!(import(&mut machine, None, revision), Recorded);
        replace_unit(&mut machine);

        assert_eq!(import(&mut machine, None, revision), Outdated);
        assert_eq!(import(&mut machine, None, Some(1)), Recorded);
        assert_eq!(import(&mut machine, None, Some(1)), Known);
        assert_eq!(import(&mut machine, None, revision), Known);
    }
}

#[test]
fn row_that_was_exported_before_a_swap_ships_nothing() {
    let mut machine = with_paid_order();
    replace_unit(&mut machine);
    assert_eq!(import(&mut machine, Some("1"), Some(0)), Outdated);
}

#[test]
fn old_row_undoes_no_correction() {
    for revision in [None, Some(0)] {
        let mut machine = with_paid_order();
        import(&mut machine, Some("0011"), revision);
        let parcel = NewParcel::new(ORDER, "Post", Some("0012".into()));
        machine.run(CorrectShipment { creator_id: CREATOR, shipment_id: 1, parcel }).expect("it exists");
        assert_eq!(import(&mut machine, Some("0011"), revision), Outdated);
        assert_eq!(import(&mut machine, Some("11"), revision), Outdated);
        assert_eq!(import(&mut machine, Some("0012"), revision), Known);

        undo(&mut machine, 1);
        assert_eq!(import(&mut machine, Some("0012"), revision), Outdated);
        assert_eq!(import(&mut machine, Some("0012"), Some(2)), Recorded);
    }
}

#[test]
fn swap_keeps_what_was_shipped_and_either_shipment_can_be_undone() {
    for (undone, to_ship) in [(1, 0), (2, 1)] {
        let mut machine = with_paid_order();
        let ordered = machine.order(1).lines_to_deliver();
        import(&mut machine, Some("1"), None);
        replace_unit(&mut machine);
        assert_eq!(import(&mut machine, Some("2"), None), Recorded);

        let shipments = shipping::shipments(&machine.view, ORDER).expect("in-memory reads do not fail");
        assert!(shipments.iter().all(|sent| sent.lines.as_ref() == Some(&ordered)));
        undo(&mut machine, undone);
        assert_eq!(machine.order(1).units_to_deliver(), to_ship);
    }
}

#[test]
fn every_change_by_the_buyer_outdates_a_row_and_uses_up_no_correction() {
    let mut machine = with_paid_order();
    let country = "DE".parse().expect("two letters");
    for earlier in 0..12_u8 {
        let address = shipping::SealedAddress { day: 30, key_id: [3; 8], sealed: vec![earlier] };
        let buyer_id = machine.buyer(1);
        let change = shipping::SetAddress {
            order_id: ORDER,
            buyer_id,
            country,
            address,
            ships_with: None,
            region: None,
            others: None,
        };
        machine.run(change).expect("it is not shipped");
        assert_eq!(import(&mut machine, Some("1"), Some(earlier.into())), Outdated);
    }
    assert_eq!(import(&mut machine, Some("1"), Some(12)), Recorded);

    let corrections = shipping::corrections(&machine.view, ORDER).expect("in-memory reads do not fail");
    assert_eq!((corrections.len(), shipping::corrections_left(&corrections)), (1, shipping::CORRECTIONS_MAX));
}
