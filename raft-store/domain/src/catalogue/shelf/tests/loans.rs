//! Unlisted drops, and the units that they take from open ones.

use super::*;
use crate::selling::drops::{DropOptions, RenamedVariant, Repeat};
use crate::selling::orders;

const LINK: DropId = DropId::from_u128(2);

fn taking(n: u128, stock: u64) -> Schedule {
    let takeover_skus = Some(vec!["default".into()]);
    let shelf = Some(Box::new(ShelfUse { from_shelf: units(stock), takeover_skus, ..ShelfUse::default() }));
    Schedule { shelf, ..plain(n, stock) }
}

fn by_link(stock: u64) -> Schedule {
    Schedule { options: DropOptions::default().unlisted(Some(true)), ..taking(2, stock) }
}

fn available(machine: &Machine, id: DropId) -> u64 {
    drops::stock(&machine.view, id).unwrap().available()
}

fn hold_in_link(machine: &mut Machine) {
    let mut command = machine.place_command(1, 1, None, 1);
    if let crate::Command::Orders(orders::Command::Place(place)) = &mut command {
        place.drop_id = LINK;
    }
    machine.run(command).unwrap();
}

#[test]
fn unsold_units_go_back_to_where_they_came_from() {
    let mut machine = shop(plain(1, 3));
    adjust(&mut machine, Change::MadeMore { units: 1 }).unwrap();
    machine.run(by_link(3)).unwrap();
    assert_eq!((available(&machine, FIRST), counts(&machine).as_str()), (1, "4 available"));

    machine.run(drops::Cancel(ChangeStatus { drop_id: LINK, creator_id: CREATOR })).unwrap();
    assert_eq!((available(&machine, FIRST), counts(&machine).as_str()), (3, "1 on the shelf, 3 available"));
}

#[test]
fn a_unit_that_is_held_at_the_end_goes_back_when_its_hold_expires() {
    let mut machine = shop(plain(1, 2));
    machine.run(by_link(2)).unwrap();
    hold_in_link(&mut machine);
    end(&mut machine, 2);
    assert_eq!((available(&machine, FIRST), counts(&machine).as_str()), (1, "1 available, 1 held"));

    machine.now = machine.now.after_ms(by_link(2).hold_ms);
    machine.tick();
    assert_eq!((available(&machine, FIRST), counts(&machine).as_str()), (2, "2 available"));
}

#[test]
fn units_of_a_drop_that_has_ended_meanwhile_go_on_the_shelf() {
    let mut machine = shop(plain(1, 2));
    machine.run(by_link(2)).unwrap();
    end(&mut machine, 1);
    end(&mut machine, 2);
    assert_eq!(counts(&machine), "2 on the shelf");
}

#[test]
fn a_size_that_was_renamed_meanwhile_goes_back_once() {
    let mut machine = shop(Schedule { items: sizes(2), ..drop(1) });
    let items = vec![NewItem { sku: "M".into(), stock: 1 }];
    let taken = ShelfUse { from_shelf: items.clone(), takeover_skus: Some(vec!["M".into()]), ..ShelfUse::default() };
    machine.run(Schedule { items, shelf: Some(Box::new(taken)), ..by_link(1) }).unwrap();

    let renamed = Some(vec![RenamedVariant { product_id: PRODUCT, from: "M".into(), to: "Medium".into() }]);
    let items = vec![NewItem { sku: "Medium".into(), stock: 1 }];
    let shelf = Some(Box::new(ShelfUse { renamed, ..ShelfUse::default() }));
    machine.run(Schedule { items, shelf, ..drop(3) }).unwrap();

    end(&mut machine, 2);
    assert_eq!((available(&machine, FIRST), counts_of(&machine, "Medium").as_str()), (4, "3 available"));
}

#[test]
fn fresh_units_go_back_too() {
    let shelf = Some(Box::new(ShelfUse { fresh_products: Some(vec![PRODUCT]), ..ShelfUse::default() }));
    let mut machine = shop(Schedule { shelf, ..plain(1, 5) });
    machine.run(by_link(2)).unwrap();
    end(&mut machine, 2);
    assert_eq!((available(&machine, FIRST), counts(&machine).as_str()), (5, "5 available"));
}

#[test]
fn a_new_price_for_a_link_is_not_that_of_the_product() {
    let mut machine = shop(plain(1, 1));
    machine.run(by_link(1)).unwrap();
    let before = products::get(&machine.view, PRODUCT).unwrap().unwrap().price;

    let price = Some(550);
    let change = ItemChange { sku: "default".into(), price, ..ItemChange::default() };
    machine.run(Edit { drop_id: LINK, changes: Some(vec![change]), ..empty_edit() }).unwrap();
    assert_eq!(products::get(&machine.view, PRODUCT).unwrap().unwrap().price, before);
}

#[test]
fn no_other_drop_takes_what_is_kept_for_a_link() {
    let mut machine = shop(plain(1, 1));
    machine.run(by_link(1)).unwrap();
    assert_eq!(machine.run(taking(3, 1)), Err(Rejection::NotOnShelf { sku: "default".into(), left: 0 }.into()));
}

#[test]
fn a_drop_that_is_over_does_not_name_the_link_that_has_its_leftovers() {
    let mut machine = shop(plain(1, 2));
    end(&mut machine, 1);
    machine.run(by_link(2)).unwrap();
    assert_eq!(drops::get(&machine.view, FIRST).unwrap().unwrap().moved_items, None);
    assert_eq!(counts(&machine), "2 available");
}

#[test]
fn a_drop_stays_unlisted_and_so_are_its_further_runs() {
    let mut machine = shop(plain(1, 1));
    machine.run(Schedule { starts_at: LATER, ..by_link(1) }).unwrap();
    let listed = DropOptions::default().unlisted(Some(false));
    let edit = Edit { drop_id: LINK, options: listed.clone(), ..empty_edit() };
    assert_eq!(machine.run(edit), Err(drops::Rejection::BadField.into()));

    let repeat = Repeat { drop_id: LINK, is_fresh: None, is_only_once: false, fresh_products: None };
    let again = Schedule { repeats: Some(repeat.into()), ..plain(3, 1) };
    assert_eq!(machine.run(Schedule { options: listed, ..again.clone() }), Err(drops::Rejection::BadRepeat.into()));
    machine.run(again).unwrap();
    assert!(drops::is_unlisted(&machine.view, DropId::from_u128(3)).unwrap());
}
