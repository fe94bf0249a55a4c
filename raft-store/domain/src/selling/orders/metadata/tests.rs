use super::*;
use crate::machine::scheduler;
use crate::machine::state_machine::testing::{Machine, account, drop};
use crate::selling::orders::PlaceOrder;
use crate::selling::orders::testing::{cart, charge, fill, shop};
use crate::selling::sales;
use crate::{AccountId, OrderId};

const SELLER: AccountId = AccountId::from_u128(1);

fn metadata(pairs: &[(&str, &str)]) -> Metadata {
    Metadata(pairs.iter().map(|(key, value)| ((*key).to_owned(), (*value).to_owned())).collect())
}

fn set(machine: &mut Machine, order: u128, account_id: AccountId, changes: Metadata) -> Result<(), crate::Rejection> {
    machine.run(SetMetadata { order_id: OrderId::from_u128(order), account_id, changes }).map(|_| ())
}

fn stored(machine: &Machine, order: u128) -> Option<Metadata> {
    machine.order(order).metadata.map(|metadata| *metadata)
}

fn purchase(machine: &Machine, metadata: Metadata) -> PlaceOrder {
    PlaceOrder {
        order_id: OrderId::from_u128(1),
        buyer_id: machine.buyer(1),
        drop_id: drop(1).drop_id,
        sku: None,
        quantity: 1,
        sources: None,
        metadata: Some(Box::new(metadata)),
    }
}

#[test]
fn purchase_stores_its_metadata_since_version_6_and_is_replayed_alike() {
    let mut machine = Machine::at_version(1).and_drop(5);
    let place = purchase(&machine, metadata(&[("campaign", "spring"), ("empty", "")]));
    assert_eq!(machine.run(place.clone()), Err(Rejection::BadMetadata.into()));
    machine.activate_latest_version();
    let first = machine.run_keyed(1, "key", "body", place.clone().into());
    assert_eq!(stored(&machine, 1), Some(metadata(&[("campaign", "spring")])));
    set(&mut machine, 1, SELLER, metadata(&[("invoice", "7")])).expect("the seller is allowed");
    assert_eq!(machine.run_keyed(1, "key", "body", place.into()), first);
}

#[test]
fn changes_are_merged_and_only_the_seller_makes_them_after_the_payment() {
    let mut machine = shop(cart(5));
    let buyer = fill(&mut machine, 1, 1, &["a"]).buyer_id;
    set(&mut machine, 1, buyer, metadata(&[("gift", "yes"), ("from", "blog")])).expect("it is reserved");
    set(&mut machine, 1, buyer, metadata(&[("gift", "")])).expect("it is reserved");
    let stranger = machine.buyer(2);
    assert_eq!(set(&mut machine, 1, stranger, metadata(&[("gift", "no")])), Err(Rejection::NotFound.into()));
    charge(&mut machine, 1, 1);
    let too_late = Rejection::WrongStatus { status: Status::Confirmed };
    assert_eq!(set(&mut machine, 1, buyer, metadata(&[("gift", "no")])), Err(too_late.into()));

    set(&mut machine, 1, SELLER, metadata(&[("invoice", "7")])).expect("the seller is allowed");
    let changed_at = machine.last.index;
    set(&mut machine, 1, SELLER, metadata(&[("invoice", "7")])).expect("the seller is allowed");
    assert_eq!(stored(&machine, 1), Some(metadata(&[("from", "blog"), ("invoice", "7")])));
    let sale = sales::get(&machine.view, OrderId::from_u128(1)).expect("in-memory reads do not fail");
    assert_eq!(sale.map(|sale| sale.changed_index), Some(changed_at));
}

#[test]
fn limits_apply_to_the_result_of_a_change() {
    let mut machine = shop(cart(5));
    fill(&mut machine, 1, 1, &["a"]);
    let long = "x".repeat(Metadata::VALUE_MAX);
    let full = metadata(&[("a", &long), ("b", &long), ("c", &long), ("d", &long)]);
    set(&mut machine, 1, SELLER, full.clone()).expect("it fits");
    let many = Metadata((0..Metadata::KEYS_MAX).map(|key| (key.to_string(), "x".to_owned())).collect());
    let long_key = "k".repeat(Metadata::KEY_MAX + 1);
    let long_value = format!("{long}x");
    for changes in [
        many,
        metadata(&[("e", &long)]),
        metadata(&[("", "x")]),
        metadata(&[(&long_key, "x")]),
        metadata(&[("a", &long_value)]),
    ] {
        assert_eq!(set(&mut machine, 1, SELLER, changes), Err(Rejection::BadMetadata.into()));
    }
    assert_eq!(stored(&machine, 1), Some(full));
    set(&mut machine, 1, SELLER, metadata(&[("a", ""), ("e", &long)])).expect("one key makes room for the other");
}

#[test]
fn closing_the_buyers_account_deletes_the_metadata_of_all_orders() {
    let mut machine = shop(drops::Schedule { per_customer_limit: 0, ..cart(99) });
    let account_id = machine.buyer(1);
    let register = accounts::Register { account_id, ..account(7, accounts::Role::Buyer) };
    machine.run(register).expect("the address is free");
    // That is more than the closing entry visits.
    let orders = 1..=53;
    for order in orders.clone() {
        fill(&mut machine, order, 1, &["a"]);
        set(&mut machine, order, account_id, metadata(&[("for", "Ada")])).expect("it is reserved");
    }
    charge(&mut machine, 1, 1);
    let rename = accounts::Edit { account_id, display_name: Some("Bo".into()), language: None };
    machine.run(accounts::Command::Edit(rename)).expect("the name is valid");
    assert!(stored(&machine, 53).is_some());

    machine.run(accounts::Close { account_id }).expect("it exists");
    while scheduler::is_due(&machine.view, machine.now).expect("in-memory reads do not fail") {
        machine.tick();
    }
    assert_eq!(orders.filter_map(|order| stored(&machine, order)).count(), 0);
    assert_eq!(set(&mut machine, 1, SELLER, metadata(&[("for", "Ada")])), Err(Rejection::BuyerDeleted.into()));
}
