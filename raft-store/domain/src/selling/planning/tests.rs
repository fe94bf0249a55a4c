use crate::catalogue::products::{self, Delivery};
use crate::machine::state_machine::testing::{Machine, drop, empty_edit};
use crate::selling::drops::{
    self, Command, DropOptions, Edit, ItemChange, ItemTerms, NewItem, NewTerms, Save, Schedule,
};
use crate::{AccountId, DropId, ProductId, TaxClass, Timestamp, Unshipped};

const CREATOR: AccountId = AccountId::from_u128(1);
const PRODUCT: ProductId = ProductId::from_u128(1);
const MAIN: DropId = DropId::from_u128(1);
const EARLY: DropId = DropId::from_u128(2);

fn shop() -> Machine {
    Machine::with_product()
}

fn with_early_access(early_start: Timestamp) -> Save {
    let main = Schedule { starts_at: Some(Timestamp(2_000_000)), ..drop(1) };
    let access = NewTerms { code: Some([1; 16]), ..NewTerms::default() };
    let early = main.early_access(EARLY, Some(early_start), &access);
    let steps = vec![Command::Schedule(main), Command::Schedule(early)];
    Save { drop_id: MAIN, creator_id: CREATOR, steps, corrects_other_drops: false, paid_sale: None }
}

fn delivery(machine: &Machine) -> Delivery {
    products::get(&machine.view, PRODUCT).unwrap().unwrap().delivery()
}

#[test]
fn a_drop_and_its_early_access_are_saved_together_or_not_at_all() {
    let mut machine = shop();
    let refused = machine.run(with_early_access(Timestamp(3_000_000)));
    assert_eq!(refused.err(), Some(drops::Rejection::BadEarlyAccess.into()));
    assert_eq!(drops::get(&machine.view, MAIN).unwrap(), None);

    machine.run(with_early_access(Timestamp(1_500_000))).unwrap();
    assert_eq!(drops::get(&machine.view, MAIN).unwrap().unwrap().early_drop_id, Some(EARLY));
    assert_eq!(drops::stock(&machine.view, MAIN).unwrap().available(), 0);
    assert_ne!(drops::stock(&machine.view, EARLY).unwrap().available(), 0);
}

#[test]
fn a_step_of_another_creator_is_refused() {
    let foreign = Save { creator_id: AccountId::from_u128(2), ..with_early_access(Timestamp(1_500_000)) };
    let mut machine = shop();
    assert!(machine.run(foreign).is_err());
    assert_eq!(drops::get(&machine.view, MAIN).unwrap(), None);
}

#[test]
fn a_product_remembers_that_it_is_a_download_and_its_message_until_that_is_corrected() {
    let mut machine = shop();
    let terms = ItemTerms {
        sku: "pdf".into(),
        product_id: PRODUCT,
        price: products::get(&machine.view, PRODUCT).unwrap().unwrap().price,
        variant: None,
        picture_id: None,
        product_limit: None,
        taken_down: None,
        postage: None,
        no_shipping: Some(Unshipped::PickedUp),
        tax_class: Default::default(),
    };
    let options = DropOptions::default()
        .item_terms(Some(vec![terms]))
        .message_after_payment(Some("The link".into()))
        .message_product_id(Some(PRODUCT));
    machine.run(Schedule { items: vec![NewItem { sku: "pdf".into(), stock: 5 }], options, ..drop(1) }).unwrap();
    machine.run(drop(2)).unwrap();
    assert_eq!(delivery(&machine).no_shipping, Some(Unshipped::Download));
    assert_eq!(delivery(&machine).message.as_deref(), Some("The link"));

    let for_all = DropOptions::default().message_product_id(Some(DropOptions::ANY_PRODUCT));
    machine.run(Edit { options: for_all, ..empty_edit() }).unwrap();
    assert_eq!(delivery(&machine).message, None);
}

#[test]
fn a_corrected_tax_class_reaches_an_open_drop_behind_many_newer_ones() {
    for (version, expected) in [(9, TaxClass::Standard), (10, TaxClass::Untaxed)] {
        let mut machine = Machine::at_version(version).and_product();
        for n in 1..=40 {
            machine.run_unchecked(drop(n)).unwrap();
        }

        let drop_id = DropId::from_u128(40);
        let change = ItemChange { sku: "default".into(), tax_class: Some(TaxClass::Untaxed), ..ItemChange::default() };
        let steps = vec![Command::Edit(Edit { drop_id, changes: Some(vec![change]), ..empty_edit() })];
        machine.run(Save { drop_id, creator_id: CREATOR, steps, corrects_other_drops: true, paid_sale: None }).unwrap();
        assert_eq!(drops::get(&machine.view, MAIN).unwrap().unwrap().tax_class("default"), expected);
    }
}
