//! One value of each type of the `shipping` module, and an entry with parcels.

use livedrop_domain::books::payments::{self, Pay, Report};
use livedrop_domain::machine::batch::BatchBuilder;
use livedrop_domain::operating::members;
use livedrop_domain::selling::drops::{self, Delay, Schedule};
use livedrop_domain::selling::orders::{self, Order, PlaceOrder, Shipping};
use livedrop_domain::selling::shipping::{
    AddressChange, Command, NewParcel, Rejection, Reply, Retain, SealedAddress, SetAddress, Ship, ShipResult, Shipment,
    StoredAddress,
};
use livedrop_domain::{self as domain, Country, DropId, OrderId};

use crate::golden::money;
use crate::golden::state::request;
use crate::golden::values::{self, BUYER, CREATOR, NOW, ORDER, VERSION};

pub fn commands() -> Vec<domain::Command> {
    let changes = vec![
        AddressChange { order_id: ORDER, version: VERSION, address: Some(sealed_address()) },
        AddressChange { order_id: ORDER, version: VERSION, address: None },
    ];
    vec![
        Command::SetAddress(set_address()).into(),
        Command::Ship(ship()).into(),
        Command::Retain(Retain { through: 20_700, changes }).into(),
    ]
}

pub fn replies() -> Vec<domain::Reply> {
    vec![
        Reply::AddressSet(sent_order()).into(),
        Reply::Shipped(ship_results().into_iter().take(6).collect()).into(),
        Reply::Retained { first_day: 20_701 }.into(),
    ]
}

pub fn rejections() -> Vec<domain::Rejection> {
    vec![
        Rejection::NotFound.into(),
        Rejection::WrongStatus { status: orders::Status::Refunded }.into(),
        Rejection::NeedsNoParcel.into(),
        Rejection::NotServed.into(),
        Rejection::OtherCountry { country: country() }.into(),
        Rejection::AlreadySent.into(),
        Rejection::KeyDestroyed.into(),
        Rejection::BadField.into(),
    ]
}

pub fn ship_results() -> Vec<ShipResult> {
    use ShipResult::*;
    vec![Recorded, Known, NotFound, WrongStatus, NeedsNoParcel, TooMany, BadLines, NumberTaken, Outdated]
}

fn country() -> Country {
    "CH".parse().expect("two letters")
}

fn sealed_address() -> SealedAddress {
    SealedAddress { day: 20_810, key_id: [0xdd; 8], sealed: vec![0xee; 40] }
}

pub fn set_address() -> SetAddress {
    SetAddress {
        order_id: ORDER,
        buyer_id: BUYER,
        country: country(),
        address: sealed_address(),
        ships_with: None,
        region: None,
        others: None,
    }
}

fn ship() -> Ship {
    let Shipment { carrier, number, link, .. } = shipment();
    Ship { creator_id: CREATOR, parcels: vec![NewParcel { link, ..NewParcel::new(ORDER, carrier, number) }] }
}

pub fn stored_address() -> StoredAddress {
    StoredAddress { version: VERSION, address: sealed_address() }
}

pub fn shipment() -> Shipment {
    let (number, link) = (Some("00340434".into()), Some("https://example.com/00340434".into()));
    Shipment { carrier: "DHL".into(), number, link, sent_at: NOW, lines: None, kept_lines: None }
}

/// Two shipments, one of them without optional fields.
pub fn shipments() -> Vec<Shipment> {
    vec![shipment(), Shipment { number: None, link: None, ..shipment() }]
}

pub fn sent_parcel() -> Shipping {
    Shipping {
        country: Some(country()),
        postage: 1_490,
        shipped_at: Some(NOW),
        ships_with: None,
        joined_by: None,
        region: None,
    }
}

/// An order with all optional fields.
pub fn sent_order() -> Order {
    let (refunded_units, restocked_units) = (Some(1), Some(1));
    Order { shipping: Some(sent_parcel().into()), refunded_units, restocked_units, ..money::paying() }
}

/// A drop with two parcels: one was sent, and one is delayed. The first address keys have ended.
pub fn log_entry() -> Vec<u8> {
    let drop_id = DropId::from_u128(0x03c5);
    let (starts_at, ends_at, terms) = (None, None, Some(values::new_terms()));
    let (sent, delayed) = (OrderId::from_u128(0x04db), OrderId::from_u128(0x04dc));
    let place = |order_id| {
        orders::Command::Place(PlaceOrder { order_id, buyer_id: CREATOR, drop_id, quantity: 1, ..values::place() })
            .into()
    };
    let set = |order_id| Command::SetAddress(SetAddress { order_id, buyer_id: CREATOR, ..set_address() }).into();
    let report = |attempt, result| payments::Command::Report(Report { order_id: sent, attempt, result }).into();
    let parcels = vec![NewParcel::new(sent, "DHL", None)];
    let mut log_entry = BatchBuilder::new();
    for command in [
        members::Command::ActivateVersion(members::ActivateVersion { version: 3 }).into(),
        drops::Command::Schedule(Schedule { drop_id, starts_at, ends_at, terms, ..values::schedule() }).into(),
        place(sent),
        place(delayed),
        set(sent),
        set(delayed),
        payments::Command::Pay(Pay { order_id: sent, buyer_id: CREATOR, ..money::pay() }).into(),
        report(1, payments::Outcome::Created { intent_id: "pi_2".into() }),
        report(2, payments::Outcome::Succeeded),
        Command::Ship(Ship { creator_id: CREATOR, parcels }).into(),
        drops::Command::Delay(Delay { drop_id, ..values::delay() }).into(),
        Command::Retain(Retain { through: 20_700, changes: vec![] }).into(),
    ] {
        log_entry.push(&request(command, None));
    }
    log_entry.finish(NOW.after_ms(6 * 60 * 60 * 1_000))
}
