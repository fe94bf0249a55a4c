use super::*;
use crate::catalogue::names;
use crate::machine::state_machine::testing::{Machine, drop, empty_edit};
use crate::selling::drops;

const CREATOR: AccountId = AccountId::from_u128(1);

fn details(legal_name: &str) -> SellerDetails {
    SellerDetails {
        is_trader: true,
        legal_name: legal_name.into(),
        address: Some("Hauptstraße 5\n01067 Dresden".into()),
        email: "shop@ada.example".into(),
        phone: None,
        registration: Some("DE123456789".into()),
    }
}

fn set(details: SellerDetails) -> Command {
    Command::Set(Set { creator_id: CREATOR, details })
}

fn machine_with_details() -> Machine {
    let mut machine = Machine::with_product();
    machine.run(set(details("Ada Ltd"))).expect("the details are valid");
    machine
}

fn stored_drop(machine: &Machine) -> drops::Drop {
    drops::get(&machine.view, drop(1).drop_id).expect("in-memory reads do not fail").expect("it was scheduled")
}

#[test]
fn an_order_keeps_its_seller_and_the_drop_stays_plain() {
    let mut machine = machine_with_details();
    machine.run(drops::Command::Schedule(drop(1))).expect("the creator has a product");
    let order = machine.place(1, 1, 1).expect("it is live");
    machine.run(set(details("Somebody Else"))).expect("the details are valid");
    machine.run(drops::Command::Edit(drops::Edit { hold_ms: Some(5_000), ..empty_edit() })).expect("it is live");
    let drop = stored_drop(&machine);
    assert!(drop.is_plain());
    assert_eq!(
        names::seller(&machine.view, &order, &drop).expect("in-memory reads do not fail"),
        "Ada Ltd\nHauptstraße 5\n01067 Dresden\nshop@ada.example\nDE123456789"
    );

    let later = machine.place(2, 1, 1).expect("it is live");
    machine.run(set(details("A Third"))).expect("the details are valid");
    let seller = names::seller(&machine.view, &later, &stored_drop(&machine)).expect("in-memory reads do not fail");
    assert!(seller.starts_with("Somebody Else\n"), "{seller}");
}

#[test]
fn a_seller_under_whom_nothing_was_ordered_is_not_kept() {
    let mut machine = machine_with_details();
    machine.run(drops::Command::Schedule(drop(1))).expect("the creator has a product");

    let mut orders = Vec::new();
    for number in 1..=9 {
        machine.run(set(details(&format!("Seller {number}")))).expect("the details are valid");
        if number % 4 == 0 {
            orders.push(machine.place(number, 1, 1).expect("it is live"));
        }
    }

    assert_eq!(machine.view.0.keys().filter(|key| key[0] == keys::FORMER_SELLER).count(), 2);
    for (order, name) in orders.iter().zip(["Seller 4\n", "Seller 8\n"]) {
        let seller = names::seller(&machine.view, order, &stored_drop(&machine)).expect("in-memory reads do not fail");
        assert!(seller.starts_with(name), "{seller}");
    }
}

#[test]
fn an_upcoming_drop_has_the_current_details() {
    let mut machine = machine_with_details();
    let upcoming = drops::Schedule { starts_at: Some(machine.now.after_ms(60_000)), ..drop(1) };
    machine.run(drops::Command::Schedule(upcoming)).expect("the creator has a product");
    machine.run(set(details("Ada GmbH"))).expect("the details are valid");
    assert_eq!(stored_drop(&machine).seller_details.as_deref(), Some(&details("Ada GmbH")));
    machine.run(drops::Command::Edit(empty_edit())).expect("it has not started");
    assert_eq!(stored_drop(&machine).seller_details.as_deref(), Some(&details("Ada GmbH")));
}

#[test]
fn the_seller_text_of_a_drop_follows_the_details() {
    let mut machine = machine_with_details();
    let terms = Some(drops::NewTerms { seller: Some("Small business, no VAT".into()), ..drops::NewTerms::default() });
    machine.run(drops::Command::Schedule(drops::Schedule { terms, ..drop(1) })).expect("the creator has a product");
    let order = machine.place(1, 1, 1).expect("it is live");
    let seller = names::seller(&machine.view, &order, &stored_drop(&machine)).expect("in-memory reads do not fail");
    assert!(seller.starts_with("Ada Ltd\n") && seller.ends_with("DE123456789\nSmall business, no VAT"), "{seller}");
}

#[test]
fn invalid_details_are_rejected() {
    let mut machine = machine_with_details();
    for invalid in [
        details(""),
        details(&"ä".repeat(NAME_MAX + 1)),
        SellerDetails { address: None, ..details("Ada") },
        SellerDetails { email: String::new(), ..details("Ada") },
        SellerDetails { phone: Some("1".repeat(PHONE_MAX + 1)), ..details("Ada") },
    ] {
        assert_eq!(machine.run(set(invalid)), Err(Rejection::BadField.into()));
    }
    let private = SellerDetails { is_trader: false, address: None, ..details(&"ä".repeat(NAME_MAX)) };
    machine.run(set(private)).expect("a private seller needs no address");
}
