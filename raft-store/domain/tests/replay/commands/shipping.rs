//! Random commands of parcels. Orders are mostly placeholders for those that a command applies to.

use livedrop_domain::books::payments::{self, Gateway, Outcome, Pay, PaymentTerms, Report};
use livedrop_domain::selling::drops::{Destination, NewTerms, TAX_RATE_MAX};
use livedrop_domain::selling::orders::{self, PlaceOrder};
use livedrop_domain::selling::shipping::{
    AddressChange, Command, NewParcel, PARCELS_MAX, Retain, SEALED_MAX, SealedAddress, SetAddress, Ship,
};
use livedrop_domain::{AccountId, Command as AnyCommand, Country, DropId, OrderId, Region, Timestamp};
use proptest::collection::vec;
use proptest::option;
use proptest::prelude::*;
use proptest::sample::{select, subsequence};

use super::{CURRENT_VERSION, buyer, creator, draws};
use crate::replay::targets::PLACEHOLDER_ID;

pub fn shipping_commands() -> BoxedStrategy<AnyCommand> {
    let parcels = prop_oneof![
        30 => vec(parcel(), 1..4),
        1 => parcel().prop_map(|parcel| vec![parcel; PARCELS_MAX + 1]),
    ];
    let version = prop_oneof![6 => Just(CURRENT_VERSION), 1 => 1..30_u64];
    let change = (order_id(), version, option::weighted(0.6, address()))
        .prop_map(|(order_id, version, address)| AddressChange { order_id, version, address });
    prop_oneof![
        12 => (order_id(), buyer(), country(), region(), address()).prop_map(|(order_id, buyer_id, country, region, address)| {
            Command::SetAddress(SetAddress { order_id, buyer_id, country, address, ships_with: None, region, others: None })
        }),
        4 => (creator(), parcels).prop_map(|(creator_id, parcels)| Command::Ship(Ship { creator_id, parcels })),
        2 => (5..20_u32, vec(change, 0..4)).prop_map(|(through, changes)| Command::Retain(Retain { through, changes })),
    ]
    .prop_map(AnyCommand::from)
    .boxed()
}

/// An order of the first drop that is paid, with an address if it needs one: hardly any random order gets as far.
pub fn paid_order() -> Vec<AnyCommand> {
    let (order_id, buyer_id) = (OrderId::from_u128(1), AccountId::from_u128(0));
    let place = PlaceOrder {
        order_id,
        buyer_id,
        drop_id: DropId::from_u128(1),
        sku: None,
        quantity: 2,
        sources: None,
        metadata: None,
    };
    let address = SealedAddress { day: 30, key_id: [30; 8], sealed: vec![9; 9] };
    let set_address =
        SetAddress { order_id, buyer_id, country: parse("DE"), address, ships_with: None, region: None, others: None };

    let mut commands = vec![orders::Command::Place(place).into(), Command::SetAddress(set_address).into()];
    commands.extend(successful_payment(1));
    commands
}

/// The first buyer pays the order with this number.
pub fn successful_payment(number: u128) -> [AnyCommand; 3] {
    let order_id = OrderId::from_u128(number);
    let terms = PaymentTerms {
        gateway: Gateway::Sandbox,
        method: "pm_card".into(),
        hold_ms: 60_000,
        give_up_ms: 60_000,
        hold_on_decline: None,
        return_url: None,
        listed: None,
        filters_list: None,
        accepted_terms: None,
    };
    let report = |attempt, result| payments::Command::Report(Report { order_id, attempt, result }).into();
    [
        payments::Command::Pay(Pay { order_id, buyer_id: AccountId::from_u128(0), terms }).into(),
        report(1, Outcome::Created { intent_id: format!("pi_{number}") }),
        report(2, Outcome::Succeeded),
    ]
}

/// Mostly valid terms, with and without parcels.
pub fn terms() -> impl Strategy<Value = NewTerms> {
    let to = |country: Country, postage: u64| Destination {
        country,
        postage,
        tax_rate: None,
        additional_postage: Some(postage / 10),
        region: None,
        not_shipped: None,
        reduced_tax_rate: None,
        shipping_untaxed: Some(postage > 1_000),
        free_from: Some(postage * 20),
    };
    let all = vec![to(parse("DE"), 490), to(parse("FR"), 1_490), to(Country::OTHER, 0)];
    let repeated = vec![to(parse("DE"), 490), to(parse("DE"), 500)];
    let of_region = |code: &str, destination| Destination { region: code.parse().ok(), ..destination };
    let with_regions = vec![
        to(parse("DE"), 490),
        to(parse("FR"), 1_490),
        of_region("A", Destination { tax_rate: Some(7_250), ..to(parse("FR"), 1_490) }),
        of_region("B", Destination::excluded(to(parse("FR"), 0).location())),
    ];
    let ships_to = prop_oneof![40 => subsequence(all, 0..4), 1 => Just(repeated), 8 => Just(with_regions)];
    let tax_rate = prop_oneof![40 => 0..30_000_u32, 1 => Just(TAX_RATE_MAX + 1)];
    let verified_email = option::weighted(0.1, any::<bool>());
    let seller = option::of(select(vec!["", "Ada"]));
    let since = prop_oneof![1 => Just(0), 4 => 1_000_000_000..1_000_020_000_u64].prop_map(Timestamp);
    let access = (verified_email, option::weighted(0.1, draws::code()), option::weighted(0.1, since));
    (option::weighted(0.9, ships_to), option::of(0..30_u32), option::of(tax_rate), seller, access).prop_map(
        |(ships_to, ships_by, tax_rate, seller, (verified_email, code, followers_since))| NewTerms {
            ships_to,
            ships_by,
            tax_rate,
            seller: seller.map(str::to_string),
            verified_email,
            code,
            followers_since,
            per_card: verified_email,
            reduced_tax_rate: tax_rate.map(|rate| livedrop_domain::selling::drops::NewValue(Some(rate / 3))),
        },
    )
}

/// Of the regions of [`terms`], the first has its own tax rate and the second is excluded.
pub(super) fn region() -> impl Strategy<Value = Option<Region>> {
    select(vec!["A", "B", "C", "D", ""]).prop_map(|code| code.parse().ok())
}

pub(super) fn order_id() -> impl Strategy<Value = OrderId> {
    prop_oneof![1 => super::order_id(), 6 => (PLACEHOLDER_ID..PLACEHOLDER_ID + 20).prop_map(OrderId::from_u128)]
}

pub(super) fn parcel() -> impl Strategy<Value = NewParcel> {
    let carrier = prop_oneof![40 => Just("DHL"), 1 => Just("")];
    (order_id(), carrier, option::of(1..4_u8)).prop_map(|(order_id, carrier, number)| {
        let number = number.map(|number| number.to_string());
        NewParcel::new(order_id, carrier, number)
    })
}

pub(super) fn country() -> impl Strategy<Value = Country> {
    prop_oneof![8 => Just("DE"), 2 => Just("FR"), 2 => Just("CH"), 1 => Just("ZZ")].prop_map(parse)
}

fn parse(country: &str) -> Country {
    country.parse().expect("two letters")
}

/// Few days, so that keys end while addresses are sealed with them.
pub(super) fn address() -> impl Strategy<Value = SealedAddress> {
    let sealed = prop_oneof![60 => (1..9_u8).prop_map(|byte| vec![byte; 9]), 1 => Just(vec![0; SEALED_MAX + 1])];
    (8..40_u32, sealed).prop_map(|(day, sealed)| SealedAddress { day, key_id: [day as u8; 8], sealed })
}
