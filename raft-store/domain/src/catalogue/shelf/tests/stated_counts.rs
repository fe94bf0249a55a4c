//! What the seller says has happened, happens where she says it.

use super::*;
use crate::catalogue::products::Settings;
use crate::selling::drops::{DropOptions, ItemTerms, Repeat, STOCK_MAX};
use crate::{DAY_MS, TaxClass, Unshipped};

const SECOND: DropId = DropId::from_u128(2);
const UNDO_ONE: Change = Change::Returned { units: 1, drop_id: None };

fn menu(n: u128, items: Vec<NewItem>) -> Schedule {
    let shelf = ShelfUse { fresh_products: Some(vec![PRODUCT]), ..ShelfUse::default() };
    let repeat =
        Repeat { drop_id: DropId::from_u128(n - 1), is_fresh: None, is_only_once: false, fresh_products: None };
    Schedule { items, shelf: Some(Box::new(shelf)), repeats: (n > 1).then(|| Box::new(repeat)), ..drop(n) }
}

fn sell_from(machine: &mut Machine, drop_id: DropId, units: u64) -> Result<(), AnyRejection> {
    adjust(machine, Change::SoldFromDrop { units, cancels_holds: false, drop_id })
}

fn available(machine: &Machine) -> [u64; 2] {
    [FIRST, SECOND].map(|id| drops::stock(&machine.view, id).unwrap().available())
}

#[test]
fn sale_elsewhere_leaves_the_named_drop_first() {
    let mut machine = shop(plain(1, 3));
    machine.run(plain(2, 3)).unwrap();
    adjust(&mut machine, Change::MadeMore { units: 1 }).unwrap();

    sell_from(&mut machine, FIRST, 2).unwrap();
    assert_eq!((available(&machine), counts(&machine).as_str()), ([1, 3], "1 on the shelf, 4 available, 2 gone"));
    sell_from(&mut machine, FIRST, 3).unwrap();
    assert_eq!((available(&machine), counts(&machine).as_str()), ([0, 2], "2 available, 5 gone"));
}

#[test]
fn fresh_goods_never_leave_the_next_menu() {
    let mut machine = shop(menu(1, units(3)));
    machine.run(menu(2, units(10))).unwrap();

    adjust(&mut machine, SELL_ONE).unwrap();
    assert_eq!(sell_from(&mut machine, FIRST, 3), Err(Rejection::NoneInBatch { free: 2 }.into()));
    sell_from(&mut machine, FIRST, 2).unwrap();
    assert_eq!(adjust(&mut machine, SELL_ONE), Err(Rejection::NoneInBatch { free: 0 }.into()));
    assert_eq!(available(&machine), [0, 10]);
}

#[test]
fn fresh_goods_come_back_to_the_menu_that_they_have_left() {
    let mut machine = shop(menu(1, units(3)));
    machine.run(menu(2, units(10))).unwrap();

    adjust(&mut machine, SELL_ONE).unwrap();
    adjust(&mut machine, Change::Returned { units: 1, drop_id: None }).unwrap();
    assert_eq!((available(&machine), counts(&machine).as_str()), ([3, 10], "13 available"));
}

#[test]
fn batch_is_what_was_last_planned() {
    let last_batch = |machine: &Machine, variant| Reader::new(&machine.view).last_batch(&good(variant)).unwrap();
    let mut machine = shop(Schedule { starts_at: LATER, ..menu(1, units(20)) });
    machine.run(Edit { items: Some(units(24)), ..empty_edit() }).unwrap();
    machine.now = LATER.unwrap();
    machine.tick();

    sell_from(&mut machine, FIRST, 2).unwrap();
    machine.run(set_stock(5)).unwrap();
    assert_eq!(last_batch(&machine, ""), 24);

    let mut skipping = sizes(8);
    machine.run(menu(2, skipping.clone())).unwrap();
    skipping[0].stock = 0;
    machine.run(menu(3, skipping.clone())).unwrap();
    machine.run(menu(4, skipping)).unwrap();
    assert_eq!(last_batch(&machine, "M"), 8);
}

/// One of five units is shipped, under a limit of one.
fn with_shipped_order() -> Machine {
    let terms = Some(crate::machine::state_machine::testing::terms());
    let mut machine = shop(Schedule { terms, per_customer_limit: 1, ..plain(1, 5) });
    machine.paid_parcel(1, 1, 1);
    let parcels = vec![shipping::NewParcel::new(ORDER, "DHL", None)];
    machine.run(shipping::Ship { creator_id: CREATOR, parcels }).unwrap();
    machine
}

fn is_in_doubt(machine: &Machine) -> bool {
    may_have_come_back(&machine.view, FIRST, &["default"].into(), true).unwrap()
}

fn refund_return(machine: &mut Machine) {
    refund_stated_return(machine, None);
}

fn refund_stated_return(machine: &mut Machine, came_back: Option<bool>) {
    let refund = ItemizedRefund {
        order_id: ORDER,
        creator_id: Some(CREATOR),
        items: RefundItems { are_returned: Some(true), came_back, ..RefundItems::default() },
        restock: true,
        expected_refundable: None,
        lines: None,
        expected_amount: None,
    };
    machine.run(refund).unwrap();

    let number = machine.payment(1).refunds[0].number;
    let result = RefundOutcome::Done { refund_id: "re_1".into() };
    machine.run(ReportRefund { order_id: ORDER, number, attempt: 1, result }).unwrap();
}

#[test]
fn returned_unit_is_on_sale_again_and_frees_the_limit() {
    let mut machine = with_shipped_order();
    refund_return(&mut machine);
    assert_eq!(counts(&machine), "5 available");
    machine.place(2, 1, 1).unwrap();
}

#[test]
fn return_counts_once_although_it_came_back_before() {
    let mut machine = with_shipped_order();
    adjust(&mut machine, Change::Returned { units: 1, drop_id: None }).unwrap();
    refund_return(&mut machine);
    assert_eq!(counts(&machine), "5 available");
}

#[test]
fn return_counts_once_although_it_was_taken_for_a_gone_unit() {
    let mut machine = with_shipped_order();
    adjust(&mut machine, SELL_ONE).unwrap();
    adjust(&mut machine, Change::Returned { units: 1, drop_id: None }).unwrap();
    refund_return(&mut machine);
    assert_eq!(counts(&machine), "4 available, 1 gone, to check");
}

#[test]
fn refund_says_whether_its_unit_is_the_one_that_came_back() {
    for (came_back, expected) in [(true, "3 available, 2 gone"), (false, "4 available, 1 gone")] {
        let mut machine = with_shipped_order();
        sell_from(&mut machine, FIRST, 2).unwrap();
        assert!(!is_in_doubt(&machine));
        adjust(&mut machine, UNDO_ONE).unwrap();
        assert!(is_in_doubt(&machine));

        refund_stated_return(&mut machine, Some(came_back));
        assert_eq!(counts(&machine), expected);
    }
}

#[test]
fn returns_of_two_buyers_are_not_merged() {
    for (came_back, expected) in [(true, "4 available, 1 sold"), (false, "5 available")] {
        let mut machine = with_shipped_order();
        machine.paid_parcel(2, 2, 1);
        adjust(&mut machine, UNDO_ONE).unwrap();
        assert!(is_in_doubt(&machine));

        refund_stated_return(&mut machine, Some(came_back));
        assert_eq!(counts(&machine), expected);
    }
}

#[test]
fn gone_units_return_to_their_places_the_latest_first() {
    let mut machine = shop(plain(1, 3));
    machine.run(plain(2, 3)).unwrap();
    machine.run(set_stock(2)).unwrap();
    adjust(&mut machine, Change::MadeMore { units: 1 }).unwrap();
    adjust(&mut machine, SELL_ONE).unwrap();
    sell_from(&mut machine, SECOND, 2).unwrap();

    for expected in [[2, 2], [2, 3], [2, 3], [3, 3]] {
        adjust(&mut machine, UNDO_ONE).unwrap();
        assert_eq!(available(&machine), expected);
    }
    assert_eq!(counts(&machine), "1 on the shelf, 6 available");
}

#[test]
fn fresh_goods_of_a_planned_drop_are_not_free() {
    let mut machine = shop(menu(1, units(3)));
    machine.run(Schedule { starts_at: LATER, ..menu(2, units(10)) }).unwrap();
    let free = Reader::new(&machine.view).free_in_drops(&good("")).unwrap();
    assert_eq!(Vec::from_iter(free), [(FIRST, 3)]);
}

#[test]
fn unlimited_download_has_no_count() {
    let terms = ItemTerms {
        sku: "default".into(),
        product_id: PRODUCT,
        price: product(1, 1).price,
        variant: None,
        picture_id: None,
        product_limit: None,
        taken_down: None,
        postage: None,
        no_shipping: Some(Unshipped::Download),
        tax_class: TaxClass::Standard,
    };
    let mut machine =
        shop(Schedule { options: DropOptions::default().item_terms(Some(vec![terms])), ..plain(1, STOCK_MAX) });
    machine.paid(1, 1, 3);
    machine.run(set_stock(4)).unwrap();
    end(&mut machine, 1);
    assert_eq!(counts(&machine), "");
}

#[test]
fn provisional_draft_is_in_no_list_and_goes_unless_a_drop_has_it() {
    let mut machine = Machine::with_product();
    let ids = [2, 3].map(ProductId::from_u128);
    for product_id in ids {
        let settings = Some(Settings { provisional: Some(true), ..Settings::default() });
        machine.run(products::Create { product_id, draft: Some(true), settings, ..product(1, 1) }).unwrap();
    }
    let listed = |machine: &Machine| {
        let query = products::CatalogQuery { creator: CREATOR, is_draft: None, text: "" };
        products::catalog(&machine.view, query, None, 9).unwrap().0.len()
    };
    assert_eq!(listed(&machine), 1);

    machine.run(Schedule { product_id: ids[0], ..drop(1) }).unwrap();
    machine.now.0 += 60 * DAY_MS;
    machine.tick();
    assert_eq!(ids.map(|id| products::get(&machine.view, id).unwrap().unwrap().retired), [false, true]);
    assert_eq!(listed(&machine), 2);
}
