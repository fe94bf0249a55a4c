//! Only the seller makes units.

use super::*;
use crate::catalogue::products::Settings;
use crate::selling::drops::RenamedVariant;

fn takeover(n: u128, items: Vec<NewItem>) -> Schedule {
    let takeover_skus = Some(items.iter().map(|item| item.sku.clone()).collect());
    let shelf = ShelfUse { from_shelf: items.clone(), takeover_skus, ..ShelfUse::default() };
    Schedule { items, shelf: Some(Box::new(shelf)), ..drop(n) }
}

fn renaming(n: u128, from: &str, to: &str, stock: u64) -> Schedule {
    let mut schedule = takeover(n, vec![NewItem { sku: to.into(), stock }]);
    let renamed = RenamedVariant { product_id: PRODUCT, from: from.into(), to: to.into() };
    schedule.shelf.get_or_insert_default().renamed = Some(vec![renamed]);
    schedule
}

fn edit_product(machine: &mut Machine, variants: Option<&[&str]>, settings: Option<Settings>) {
    let variant = |name: &&str| Variant { name: (*name).to_owned(), price: None, image_url: None, sku: None };
    let edit = products::Edit {
        product_id: PRODUCT,
        creator_id: CREATOR,
        expected_version: products::get(&machine.view, PRODUCT).unwrap().unwrap().version,
        name: None,
        description: None,
        image_url: None,
        price: None,
        tags: None,
        pictures: None,
        safety_information: None,
        draft: None,
        variants: variants.map(|names| names.iter().map(variant).collect()),
        more_image_urls: None,
        settings,
    };
    machine.run(edit).unwrap();
}

fn set_fresh(machine: &mut Machine, is_fresh: bool) {
    edit_product(machine, None, Some(Settings { fresh: Some(is_fresh), ..Settings::default() }));
}

#[test]
fn new_drop_takes_over_what_is_free_in_an_open_one_and_no_more() {
    let mut machine = shop(plain(1, 5));
    machine.place(1, 1, 1).unwrap();

    let refused = machine.run(takeover(2, units(5)));
    assert_eq!(refused.err(), Some(Rejection::NotOnShelf { sku: "default".into(), left: 4 }.into()));
    machine.run(takeover(2, units(3))).unwrap();
    assert_eq!(counts(&machine), "4 available, 1 held");
    assert_eq!(drops::stock(&machine.view, FIRST).unwrap().available(), 1);
}

#[test]
fn count_follows_a_new_name_also_from_an_open_drop_and_back() {
    let mut machine = shop(Schedule { items: sizes(7), ..drop(1) });
    machine.run(renaming(2, "M", "Medium", 3)).unwrap();
    assert_eq!(counts_of(&machine, "Medium"), "7 available");

    let refused = machine.run(renaming(3, "Medium", "L", 1));
    assert_eq!(refused.err(), Some(Rejection::NameTaken { variant: "L".into() }.into()));

    end(&mut machine, 1);
    assert_eq!(counts_of(&machine, "Medium"), "4 on the shelf, 3 available");
    machine.run(renaming(3, "Medium", "M", 7)).unwrap();
    assert_eq!(counts_of(&machine, "M"), "7 available");
    assert_eq!(Reader::new(&machine.view).product(PRODUCT).unwrap().len(), 2);
}

#[test]
fn product_that_respells_a_variant_keeps_its_count() {
    let mut machine = shop(Schedule { items: sizes(7), ..drop(1) });
    end(&mut machine, 1);
    edit_product(&mut machine, Some(&["M", "L"]), None);

    edit_product(&mut machine, Some(&["Medium", "L"]), None);
    assert_eq!(counts_of(&machine, "Medium"), "7 on the shelf");
    edit_product(&mut machine, Some(&["M", "Medium", "L"]), None);
    assert_eq!(counts_of(&machine, "M"), "");
}

#[test]
fn price_that_is_corrected_under_an_old_spelling_reaches_the_variant() {
    let mut machine = shop(Schedule { items: sizes(7), ..drop(1) });
    edit_product(&mut machine, Some(&["M", "L"]), None);
    edit_product(&mut machine, Some(&["Medium", "L"]), None);

    let changes = Some(vec![ItemChange { sku: "M".into(), price: Some(6_000), ..ItemChange::default() }]);
    machine.run(Edit { changes, ..empty_edit() }).unwrap();

    let product = products::get(&machine.view, PRODUCT).unwrap().unwrap();
    assert_eq!(["Medium", "L"].map(|variant| product.price_of(variant).amount), [6_000, 4_999]);
    assert_eq!(product.variants().len(), 2, "the old spelling does not come back");
}

#[test]
fn leftovers_of_a_fresh_product_are_gone_until_it_is_said_to_keep() {
    let mut machine = shop(plain(1, 5));
    end(&mut machine, 1);
    set_fresh(&mut machine, true);
    assert_eq!(counts(&machine), "5 gone");

    machine.run(plain(2, 8)).unwrap();
    end(&mut machine, 2);
    assert_eq!(counts(&machine), "13 gone");
    assert_eq!(Reader::new(&machine.view).last_batch(&good("")).unwrap(), 8);

    set_fresh(&mut machine, false);
    assert_eq!(counts(&machine), "8 on the shelf, 5 gone");
}

#[test]
fn renamed_leftovers_are_thrown_away_once_and_only_from_the_shelf() {
    let mut machine = shop(Schedule { items: sizes(7), ..drop(1) });
    end(&mut machine, 1);
    machine.run(renaming(2, "M", "Medium", 3)).unwrap();
    assert_eq!(counts_of(&machine, "Medium"), "4 on the shelf, 3 available");

    set_fresh(&mut machine, true);
    assert_eq!(counts_of(&machine, "Medium"), "3 available, 4 gone");

    let keeps = drops::SetFresh { drop_id: FIRST, creator_id: CREATOR, is_fresh: false, fresh_products: None };
    machine.run(keeps).unwrap();
    assert_eq!(counts_of(&machine, "Medium"), "4 on the shelf, 3 available");
}

#[test]
fn sale_from_a_drop_with_a_former_name_reaches_the_shelf() {
    let mut machine = shop(Schedule { items: sizes(2), ..drop(1) });
    machine.run(renaming(2, "M", "Medium", 1)).unwrap();
    let sale = Change::SoldFromDrop { units: 2, cancels_holds: false, drop_id: FIRST };

    for change in [Change::MadeMore { units: 1 }, sale] {
        machine.run(Adjust { creator_id: CREATOR, good: good("Medium"), change }).unwrap();
    }
    assert_eq!(counts_of(&machine, "Medium"), "1 available, 2 gone");

    let present = table::tally(&machine.view, &good("Medium")).unwrap();
    assert_eq!(present.gone, 2, "a unit that comes back is looked for under this name first");
}

#[test]
fn returned_unit_goes_on_sale_while_its_drop_is_open() {
    let mut machine = shop(plain(1, 2));
    machine.paid(1, 1, 1);
    machine.paid(2, 2, 1);
    let returned = Change::Returned { units: 1, drop_id: Some(FIRST) };

    adjust(&mut machine, returned).unwrap();
    assert_eq!(counts(&machine), "1 available, 1 sold");
    end(&mut machine, 1);
    adjust(&mut machine, returned).unwrap();
    assert_eq!(counts(&machine), "2 on the shelf");
}

#[test]
fn return_without_a_drop_goes_to_the_one_that_it_has_left() {
    let mut machine = shop(plain(1, 2));
    machine.paid(1, 1, 1);
    adjust(&mut machine, Change::SoldElsewhere { units: 1, cancels_holds: false }).unwrap();
    let returned = Change::Returned { units: 1, drop_id: None };

    adjust(&mut machine, returned).unwrap();
    assert_eq!(counts(&machine), "1 available, 1 sold");
    adjust(&mut machine, returned).unwrap();
    assert_eq!(counts(&machine), "2 available");
}

#[test]
fn size_that_is_added_elsewhere_in_the_list_gets_no_count_of_a_removed_one() {
    let mut machine = shop(Schedule { items: sizes(7), ..drop(1) });
    end(&mut machine, 1);
    edit_product(&mut machine, Some(&["M", "L"]), None);

    edit_product(&mut machine, Some(&["L", "XL"]), None);
    assert_eq!(counts_of(&machine, "XL"), "");
    assert_eq!(counts_of(&machine, "M"), "7 on the shelf");
}
