use super::*;
use crate::Rejection as AnyRejection;
use crate::machine::state_machine::testing::Machine;
use crate::selling::shipping::{self, SealedAddress, Ship};

const CREATOR: AccountId = AccountId::from_u128(1);
const ORDER: OrderId = OrderId::from_u128(1);

fn shop() -> Machine {
    let mut machine = Machine::with_parcels(5);
    machine.paid_parcel(1, 1, 1);
    machine
}

fn parcel(number: &str) -> NewParcel {
    NewParcel::new(ORDER, "DHL", Some(number.into()))
}

fn ship(machine: &mut Machine, number: &str) {
    machine.now = machine.now.after_ms(1);
    machine.run(Ship { creator_id: CREATOR, parcels: vec![parcel(number)] }).expect("it is valid");
}

fn correct(machine: &mut Machine, shipment_id: u32, number: &str) -> Result<(), AnyRejection> {
    machine.run(CorrectShipment { creator_id: CREATOR, shipment_id, parcel: parcel(number) }).map(|_| ())
}

fn undo(machine: &mut Machine, shipment_id: u32) -> Result<(), AnyRejection> {
    machine.run(UndoShipment { creator_id: CREATOR, order_id: ORDER, shipment_id }).map(|_| ())
}

fn numbers(machine: &Machine) -> Vec<(u32, String)> {
    let earlier = corrections(&machine.view, ORDER).expect("readable");
    let shipments = shipping::shipments(&machine.view, ORDER).expect("readable");
    shipment_ids(&earlier).zip(shipments.into_iter().filter_map(|sent| sent.number)).collect()
}

#[test]
fn repeating_a_correction_or_an_undo_affects_no_other_shipment() {
    let mut machine = shop();
    ship(&mut machine, "A");
    ship(&mut machine, "B");
    assert_eq!(correct(&mut machine, 2, "A"), Err(Rejection::DuplicateShipment.into()));
    for _ in 0..2 {
        undo(&mut machine, 1).expect("it exists, or did");
        correct(&mut machine, 2, "C").expect("it exists");
    }
    assert_eq!(numbers(&machine), [(2, "C".to_owned())]);
    assert_eq!((machine.event_count("ShipmentUndone"), machine.event_count("ShipmentCorrected")), (1, 1));
    assert_eq!(machine.order(1).shipping.and_then(|shipping| shipping.shipped_at), Some(machine.now));
    assert_eq!(correct(&mut machine, 1, "D"), Err(Rejection::ShipmentNotFound.into()));
    assert_eq!(undo(&mut machine, 3), Err(Rejection::ShipmentNotFound.into()));
    let by_buyer = UndoShipment { creator_id: machine.buyer(1), order_id: ORDER, shipment_id: 2 };
    assert_eq!(machine.run(by_buyer), Err(Rejection::NotFound.into()));
    undo(&mut machine, 2).expect("it exists");
    assert!(machine.order(1).awaits_parcel());
}

#[test]
fn a_buyer_cannot_be_sent_endless_corrections() {
    let mut machine = shop();
    for id in 1..=CORRECTIONS_MAX as u32 {
        ship(&mut machine, "A");
        undo(&mut machine, id).expect("it is within the limit");
    }
    ship(&mut machine, "A");
    assert_eq!(undo(&mut machine, 11), Err(Rejection::TooManyCorrections.into()));
    assert_eq!(correct(&mut machine, 11, "B"), Err(Rejection::TooManyCorrections.into()));
}

#[test]
fn an_address_is_corrected_within_its_country_until_it_ships() {
    let mut machine = shop();
    let stored = |machine: &Machine| shipping::address(&machine.view, &machine.order(1)).expect("readable");
    let (replaces, parse) = (stored(&machine).map(|it| it.address), |code: &str| code.parse().expect("two letters"));
    let address = SealedAddress { day: 99, key_id: [9; 8], sealed: vec![9] };
    let command =
        CorrectAddress { creator_id: CREATOR, order_id: ORDER, country: parse("DE"), address, replaces, region: None };
    let abroad = CorrectAddress { country: parse("CH"), ..command.clone() };
    assert_eq!(machine.run(abroad), Err(Rejection::OtherCountry { country: parse("DE") }.into()));
    machine.run(command.clone()).expect("it is not shipped");
    assert_eq!(stored(&machine).map(|it| it.address), Some(command.address.clone()));
    assert_eq!(machine.run(command.clone()), Err(Rejection::AddressChanged.into()));
    assert_eq!(shipping::latest_address(&machine.view, machine.buyer(1)).expect("readable"), None);
    ship(&mut machine, "A");
    assert_eq!(machine.run(command), Err(Rejection::AlreadySent.into()));
}
