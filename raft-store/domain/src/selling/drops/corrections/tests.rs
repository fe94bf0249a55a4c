use super::*;
use crate::TaxClass;
use crate::catalogue::products;
use crate::machine::state_machine::testing::{Machine, change_status, drop, empty_edit, location, terms};
use crate::selling::drops::{Destination, ItemChange, NewValue, Repeat, Schedule};

fn shop(schedule: Schedule) -> Machine {
    let mut machine = Machine::with_product();
    machine.run(schedule).unwrap();
    machine
}

fn stored(machine: &Machine, n: u128) -> Drop {
    table::get(&machine.view, DropId::from_u128(n)).unwrap().unwrap()
}

fn shipping(rates: &[(&str, u64)]) -> Option<NewTerms> {
    let ships_to = rates.iter().map(|(place, postage)| Destination::new(location(place), *postage)).collect();
    Some(NewTerms { ships_to: Some(ships_to), ..NewTerms::default() })
}

fn change_item(change: ItemChange) -> Edit {
    Edit { changes: Some(vec![ItemChange { sku: "default".into(), ..change }]), ..empty_edit() }
}

fn surcharges(machine: &Machine, n: u128) -> Vec<u64> {
    let terms = stored(machine, n).terms.unwrap();
    terms.ships_to.iter().map(|to| terms.surcharge(to)).collect()
}

#[test]
fn an_order_of_state_version_6_keeps_its_bill() {
    let mut machine = Machine::at_version(6).and_product();
    machine.run(Schedule { terms: Some(terms()), ..drop(1) }).unwrap();
    let (order, _) = machine.paid_parcel(1, 1, 1);
    let bill = order.bill(&stored(&machine, 1)).into_owned();

    machine.activate_latest_version();
    let postage = Some(NewValue(Some(1_500)));
    machine
        .run(change_item(ItemChange { tax_class: Some(TaxClass::Untaxed), postage, ..ItemChange::default() }))
        .unwrap();
    let mut edit =
        Edit { terms: Some(NewTerms { tax_rate: Some(7_000), ..shipping(&[("FR", 900)]).unwrap() }), ..empty_edit() };
    edit.options.tax_added = Some(true);
    machine.run(edit).unwrap();

    assert_eq!(machine.order(1).bill(&stored(&machine, 1)).into_owned(), bill);
}

#[test]
fn a_cheaper_country_raises_no_other_postage() {
    let mut machine = shop(Schedule { terms: shipping(&[("DE", 900), ("FR", 1_400)]), ..drop(1) });
    machine.run(change_item(ItemChange { postage: Some(NewValue(Some(1_500))), ..ItemChange::default() })).unwrap();

    machine.run(Edit { terms: shipping(&[("AT", 0), ("DE", 900), ("FR", 1_400)]), ..empty_edit() }).unwrap();
    assert_eq!(surcharges(&machine, 1), [0, 0, 500]);

    let corrected = shipping(&[("AT", 0), ("DE", 1_000), ("FR", 1_400)]);
    machine.run(Edit { terms: corrected.clone(), ..empty_edit() }).unwrap();
    assert_eq!(surcharges(&machine, 1), [0, 0, 400]);

    let repeats =
        Some(Box::new(Repeat { drop_id: drop(1).drop_id, is_fresh: None, is_only_once: false, fresh_products: None }));
    machine.run(Schedule { terms: corrected, repeats, ..drop(2) }).unwrap();
    assert_eq!(surcharges(&machine, 2), [0, 0, 400]);
}

#[test]
fn early_access_that_sells_and_its_main_drop_are_corrected_together() {
    let starts_at = Some(crate::Timestamp(2_000_000));
    let mut machine = shop(Schedule { starts_at, terms: Some(terms()), ..drop(1) });
    let with_code = Some(NewTerms { code: Some([7; 16]), ..terms() });
    machine.run(Schedule { terms: with_code, main_drop_id: Some(drop(1).drop_id), ..drop(2) }).unwrap();

    for (edited, postage) in [(1, 395), (2, 450)] {
        machine
            .run(Edit { drop_id: drop(edited).drop_id, terms: shipping(&[("DE", postage)]), ..empty_edit() })
            .unwrap();
        assert_eq!([1, 2].map(|n| stored(&machine, n).terms.unwrap().ships_to[0].postage), [postage; 2]);
    }
    assert_eq!(stored(&machine, 2).uncorrected_terms().unwrap().ships_to[0].postage, 490);

    let reduce = change_item(ItemChange { tax_class: Some(TaxClass::Reduced), ..ItemChange::default() });
    machine.run(Edit { drop_id: drop(2).drop_id, ..reduce }).unwrap();
    assert_eq!([1, 2].map(|n| stored(&machine, n).tax_class("default")), [TaxClass::Reduced; 2]);
    assert_eq!(products::get(&machine.view, drop(1).product_id).unwrap().unwrap().tax_class, TaxClass::Reduced);
}

#[test]
fn a_place_with_its_own_tax_never_gets_the_general_reduced_rate() {
    let to = |place: &str, tax_rate| Destination { tax_rate, ..Destination::new(location(place), 490) };
    let ships_to = Some(vec![to("DE", None), to("CH", Some(0)), to("DK", Some(25_000))]);
    let new = NewTerms { ships_to, reduced_tax_rate: Some(NewValue(Some(7_000))), ..terms() };
    let drop = stored(&shop(Schedule { terms: Some(new), ..drop(1) }), 1);

    let reduced = ["DE", "CH", "DK"].map(|place| drop.tax_rates(Some(location(place))).of(TaxClass::Reduced));
    assert_eq!(reduced, [Some(7_000), Some(0), Some(25_000)]);
}

#[test]
fn rates_are_corrected_after_the_end() {
    let mut machine = shop(Schedule { terms: Some(terms()), ..drop(1) });
    machine.run(crate::selling::drops::Command::End(change_status())).unwrap();
    let edit = Edit { terms: shipping(&[("DE", 395)]), ..empty_edit() };

    assert!(machine.run(Edit { hold_ms: Some(5_000), ..edit.clone() }).is_err());
    machine.run(edit).unwrap();
    let ended = stored(&machine, 1);
    assert_eq!(ended.uncorrected_terms().unwrap().ships_to[0].postage, 490);
    assert_eq!(ended.terms.unwrap().ships_to[0].postage, 395);
}
