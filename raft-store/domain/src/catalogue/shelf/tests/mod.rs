//! The machine compares all records and tallies with the drops after every command.

mod awaited;
mod backfill;
mod kept_stock;
mod loans;
mod many_drops;
mod stated_counts;

use super::*;
use crate::books::payments::{ItemizedRefund, RefundItems, RefundOutcome, ReportRefund};
use crate::catalogue::products::{self, StartingCount, Variant};
use crate::machine::state_machine::testing::{Machine, drop, empty_edit, product};
use crate::selling::drops::{self, ChangeStatus, Edit, ItemChange, NewItem, NewTerms, Schedule, ShelfUse, UnitsFrom};
use crate::selling::orders::testing::charge;
use crate::selling::orders::{LineUnits, Status};
use crate::selling::shipping;
use crate::{AccountId, DropId, OrderId, ProductId, Rejection as AnyRejection, Timestamp};

const CREATOR: AccountId = AccountId::from_u128(1);
const PRODUCT: ProductId = ProductId::from_u128(1);
const FIRST: DropId = DropId::from_u128(1);
const ORDER: OrderId = OrderId::from_u128(1);
const LATER: Option<Timestamp> = Some(Timestamp(2_000_000));
const SELL_ONE: Change = Change::SoldElsewhere { units: 1, cancels_holds: false };
const SELL_HELD: Change = Change::SoldElsewhere { units: 1, cancels_holds: true };

fn good(variant: &str) -> Good {
    Good { product_id: PRODUCT, variant: variant.into() }
}

fn units(stock: u64) -> Vec<NewItem> {
    vec![NewItem { sku: "default".into(), stock }]
}

fn sizes(stock: u64) -> Vec<NewItem> {
    ["M", "L"].map(|sku| NewItem { sku: sku.into(), stock }).into()
}

fn plain(n: u128, stock: u64) -> Schedule {
    Schedule { items: units(stock), ..drop(n) }
}

fn from_shelf(items: Vec<NewItem>) -> Option<Box<ShelfUse>> {
    Some(Box::new(ShelfUse { from_shelf: items, ..ShelfUse::default() }))
}

/// Its units are new, whatever is on the shelf.
fn newly_made(n: u128, stock: u64) -> Schedule {
    Schedule { shelf: from_shelf(units(0)), ..plain(n, stock) }
}

fn rerun(n: u128, stock: u64) -> Schedule {
    Schedule { units_from: Some(Box::new(UnitsFrom { drop_id: FIRST, items: units(stock) })), ..plain(n, stock) }
}

fn shop(first: Schedule) -> Machine {
    let mut machine = Machine::with_product();
    machine.run(first).unwrap();
    machine
}

fn end(machine: &mut Machine, n: u128) {
    machine.run(drops::End(ChangeStatus { drop_id: DropId::from_u128(n), creator_id: CREATOR })).unwrap();
}

fn adjust(machine: &mut Machine, change: Change) -> Result<(), AnyRejection> {
    machine.run(Adjust { creator_id: CREATOR, good: good(""), change }).map(|_| ())
}

fn restock(machine: &mut Machine, quantity: u64) {
    machine.run(drops::Restock { drop_id: FIRST, creator_id: CREATOR, sku: "default".into(), quantity }).unwrap();
}

fn set_stock(stock: u64) -> Edit {
    let change = ItemChange { sku: "default".into(), stock: Some(stock), ..ItemChange::default() };
    Edit { changes: Some(vec![change]), ..empty_edit() }
}

/// Refunds an order that has one unit.
fn refund(machine: &mut Machine, order: u128, restock: bool) {
    let order_id = OrderId::from_u128(order);
    let refund = ItemizedRefund {
        order_id,
        creator_id: Some(CREATOR),
        items: RefundItems::default(),
        restock,
        expected_refundable: None,
        lines: Some(vec![LineUnits { sku: "default".into(), units: 1 }]),
        expected_amount: None,
    };
    machine.run(refund).unwrap();

    let number = machine.payment(order).refunds[0].number;
    let result = RefundOutcome::Done { refund_id: format!("re_{order}") };
    machine.run(ReportRefund { order_id, number, attempt: 1, result }).unwrap();
}

/// The counts that are not zero.
fn counts_of(machine: &Machine, variant: &str) -> String {
    let counts = Reader::new(&machine.view).counts(&good(variant)).unwrap();
    let named = [
        (counts.on_shelf, "on the shelf"),
        (counts.available, "available"),
        (counts.held, "held"),
        (counts.sold, "sold"),
        (counts.gone, "gone"),
    ];
    assert_eq!(named.iter().map(|(units, _)| units).sum::<u64>(), counts.made);

    let mut parts: Vec<String> =
        named.iter().filter(|(units, _)| *units > 0).map(|(units, name)| format!("{units} {name}")).collect();
    if counts.needs_check {
        parts.push("to check".into());
    }
    parts.join(", ")
}

fn counts(machine: &Machine) -> String {
    counts_of(machine, "")
}

fn is_one_off(machine: &Machine) -> bool {
    Reader::new(&machine.view).is_one_off(&good("")).unwrap()
}

#[test]
fn unsold_and_later_released_units_reach_the_shelf() {
    let mut machine = shop(plain(1, 10));
    machine.paid(1, 1, 1);
    machine.place(2, 2, 2).unwrap();
    machine.place(3, 3, 3).unwrap();
    assert_eq!(counts(&machine), "4 available, 5 held, 1 sold");

    end(&mut machine, 1);
    charge(&mut machine, 2, 2);
    assert_eq!(counts(&machine), "4 on the shelf, 3 held, 3 sold");

    machine.now.0 += 60_000;
    machine.tick();
    refund(&mut machine, 1, true);
    assert_eq!(counts(&machine), "8 on the shelf, 2 sold");
    assert_eq!(machine.counts(), (8, 0, 2));
}

#[test]
fn second_device_cannot_take_the_same_units() {
    let mut machine = shop(plain(1, 6));
    end(&mut machine, 1);
    machine.run(Schedule { shelf: from_shelf(units(6)), ..plain(2, 10) }).unwrap();
    assert_eq!(counts(&machine), "10 available");
    assert_eq!(machine.counts(), (0, 0, 0));

    let refused = machine.run(Schedule { shelf: from_shelf(units(1)), ..plain(3, 1) });
    assert_eq!(refused, Err(Rejection::NotOnShelf { sku: "default".into(), left: 0 }.into()));
    assert_eq!(drops::get(&machine.view, drop(3).drop_id).unwrap(), None);
}

#[test]
fn stock_that_takes_nothing_from_the_shelf_is_new_and_moved_units_are_not() {
    let mut machine = shop(plain(1, 6));
    end(&mut machine, 1);
    machine.run(newly_made(2, 10)).unwrap();
    machine.run(rerun(3, 4)).unwrap();
    assert_eq!(counts(&machine), "2 on the shelf, 14 available");
}

#[test]
fn lowering_a_plan_strikes_out_new_units_and_then_returns_the_others() {
    let mut machine = shop(plain(2, 6));
    end(&mut machine, 2);
    machine.run(Schedule { starts_at: LATER, shelf: from_shelf(units(6)), ..plain(1, 100) }).unwrap();
    for (items, expected) in
        [(units(10), "10 available"), (units(4), "2 on the shelf, 4 available"), (sizes(1), "6 on the shelf")]
    {
        machine.run(Edit { items: Some(items), ..empty_edit() }).unwrap();
        assert_eq!(counts(&machine), expected);
    }
}

#[test]
fn units_that_leave_an_open_drop_are_gone_unless_they_are_shelved() {
    let mut machine = shop(plain(1, 6));
    machine.run(set_stock(5)).unwrap();
    let shelf = Some(Box::new(ShelfUse { shelves_removed_units: true, ..ShelfUse::default() }));
    machine.run(Edit { shelf, ..set_stock(2) }).unwrap();
    assert_eq!(counts(&machine), "3 on the shelf, 2 available, 1 gone");

    for _ in 0..2 {
        machine.run(Edit { shelf: from_shelf(units(1)), ..set_stock(3) }).unwrap();
        assert_eq!(counts(&machine), "2 on the shelf, 3 available, 1 gone");
    }

    end(&mut machine, 1);
    machine.run(drops::Withdraw { drop_id: FIRST, creator_id: CREATOR, sku: "default".into(), quantity: 3 }).unwrap();
    assert_eq!(counts(&machine), "2 on the shelf, 4 gone");
    assert!(drops::get(&machine.view, FIRST).unwrap().unwrap().sold_out);
}

#[test]
fn early_access_is_part_of_its_main_drop() {
    let mut machine = shop(Schedule { starts_at: LATER, ..plain(1, 2) });
    let terms = Some(NewTerms { code: Some([7; 16]), ..NewTerms::default() });
    machine.run(Schedule { terms, main_drop_id: Some(FIRST), ..rerun(2, 2) }).unwrap();
    adjust(&mut machine, SELL_ONE).unwrap();
    end(&mut machine, 2);
    assert_eq!(counts(&machine), "1 available, 1 gone");

    machine.run(drops::Cancel(ChangeStatus { drop_id: FIRST, creator_id: CREATOR })).unwrap();
    assert_eq!(counts(&machine), "1 on the shelf, 1 gone");
    machine.run(Schedule { shelf: from_shelf(units(1)), ..plain(3, 1) }).unwrap();
    assert_eq!(counts(&machine), "1 available, 1 gone");
}

#[test]
fn timed_editions_and_fresh_goods_leave_nothing_and_are_no_pieces() {
    let options = drops::DropOptions::default().timed_edition(Some(true));
    let mut machine = shop(Schedule { options, ends_at: LATER, ..drop(1) });
    machine.paid(1, 1, 1);
    end(&mut machine, 1);
    assert_eq!(counts(&machine), "1 sold");
    assert!(!is_one_off(&machine));

    let mut machine = shop(plain(1, 1));
    end(&mut machine, 1);
    for (is_fresh, expected) in [(true, "1 gone"), (false, "1 on the shelf")] {
        machine.run(drops::SetFresh { drop_id: FIRST, creator_id: CREATOR, is_fresh, fresh_products: None }).unwrap();
        assert_eq!(counts(&machine), expected);
        assert_eq!(is_one_off(&machine), !is_fresh);
    }
}

#[test]
fn refunded_piece_that_comes_back_is_the_same_piece() {
    let mut machine = shop(plain(1, 1));
    machine.paid(1, 1, 1);
    let sale = Reader::new(&machine.view).last_sale(&good("")).unwrap();
    assert_eq!(sale.map(|order| order.id), Some(ORDER));

    refund(&mut machine, 1, false);
    restock(&mut machine, 1);
    end(&mut machine, 1);
    machine.run(plain(2, 1)).unwrap();
    assert_eq!(counts(&machine), "1 available");
    assert!(is_one_off(&machine));
    assert!(machine.run(rerun(3, 1)).is_err());
}

#[test]
fn piece_that_came_back_is_not_restocked_again_by_its_refund() {
    let mut machine = shop(plain(1, 1));
    machine.paid(1, 1, 1);
    machine.join(102, 2, 1).unwrap();
    adjust(&mut machine, Change::CameBack { units: 1 }).unwrap();
    assert_eq!(adjust(&mut machine, Change::CameBack { units: 1 }), Err(Rejection::NoneAway { away: 0 }.into()));

    refund(&mut machine, 1, true);
    assert_eq!(counts(&machine), "1 on the shelf");
}

#[test]
fn late_refund_does_not_restock_a_piece_that_was_sold_again() {
    let mut machine = shop(plain(1, 1));
    machine.paid(1, 1, 1);
    adjust(&mut machine, Change::CameBack { units: 1 }).unwrap();
    restock(&mut machine, 1);
    machine.paid(2, 2, 1);

    refund(&mut machine, 1, true);
    assert_eq!(counts(&machine), "1 sold, to check");
    assert_eq!(machine.event_count("Restocked"), 1, "only the seller has restocked it");
}

#[test]
fn refund_after_one_of_several_units_came_back_gives_the_lower_count() {
    let mut machine = shop(plain(1, 5));
    machine.paid(1, 1, 1);
    machine.paid(2, 2, 2);
    adjust(&mut machine, Change::CameBack { units: 1 }).unwrap();

    refund(&mut machine, 1, true);
    assert_eq!(counts(&machine), "1 on the shelf, 2 available, 2 sold, to check");
}

#[test]
fn return_that_was_refunded_does_not_keep_another_unit_from_being_restocked() {
    let mut machine = shop(plain(1, 2));
    machine.paid(1, 1, 1);
    machine.paid(2, 2, 1);
    adjust(&mut machine, Change::CameBack { units: 1 }).unwrap();
    refund(&mut machine, 1, false);

    refund(&mut machine, 2, true);
    assert_eq!(counts(&machine), "1 on the shelf, 1 available");
}

#[test]
fn refunded_unit_comes_back_before_one_that_was_sold_elsewhere() {
    let mut machine = shop(plain(1, 3));
    machine.paid(1, 1, 1);
    machine.paid(2, 2, 1);
    adjust(&mut machine, SELL_ONE).unwrap();
    refund(&mut machine, 1, false);

    for expected in ["1 on the shelf, 1 sold, 1 gone", "2 on the shelf, 1 sold"] {
        adjust(&mut machine, Change::CameBack { units: 1 }).unwrap();
        assert_eq!(counts(&machine), expected);
    }
}

#[test]
fn second_unit_of_a_sold_piece_is_doubted_unless_it_was_declared_new() {
    for (shelf, expected) in [(None, "1 available, to check"), (from_shelf(units(0)), "1 on the shelf, 1 available")] {
        let mut machine = shop(plain(1, 1));
        machine.paid(1, 1, 1);
        end(&mut machine, 1);
        machine.run(Schedule { shelf, ..plain(2, 1) }).unwrap();
        assert!(!is_one_off(&machine));

        refund(&mut machine, 1, true);
        assert_eq!(counts(&machine), expected);
    }
}

#[test]
fn sale_elsewhere_takes_from_the_shelf_before_the_drop() {
    let mut machine = shop(plain(1, 1));
    adjust(&mut machine, Change::MadeMore { units: 1 }).unwrap();
    for expected in ["1 available, 1 gone", "2 gone"] {
        adjust(&mut machine, SELL_ONE).unwrap();
        assert_eq!(counts(&machine), expected);
    }
    assert_eq!(machine.event_count("SoldOut"), 1);
    assert_eq!(adjust(&mut machine, SELL_ONE), Err(Rejection::NoneFree { free: 0 }.into()));

    adjust(&mut machine, Change::CameBack { units: 1 }).unwrap();
    assert_eq!(counts(&machine), "1 on the shelf, 1 gone");
}

#[test]
fn held_piece_is_sold_elsewhere_only_with_its_hold_cancelled() {
    for has_waiter in [false, true] {
        let mut machine = shop(plain(1, 1));
        machine.place(1, 1, 1).unwrap();
        if has_waiter {
            machine.join(102, 2, 1).unwrap();
        }
        assert_eq!(adjust(&mut machine, SELL_ONE), Err(Rejection::InCart { order_id: ORDER }.into()));

        adjust(&mut machine, SELL_HELD).unwrap();
        assert_eq!(machine.order(1).status, Status::Cancelled);
        assert_eq!(counts(&machine), "1 gone");
        assert_eq!(machine.event_count("Restocked"), 0);
    }
}

#[test]
fn piece_that_is_being_paid_for_is_not_sold_elsewhere() {
    let mut machine = shop(plain(1, 1));
    machine.confirming(1, 1, 1);
    assert_eq!(adjust(&mut machine, SELL_HELD), Err(Rejection::BeingPaid { order_id: ORDER }.into()));
    assert_eq!(counts(&machine), "1 held");
}

#[test]
fn counting_corrects_what_was_made() {
    let mut machine = shop(plain(1, 1));
    end(&mut machine, 1);
    adjust(&mut machine, Change::MadeMore { units: 1 }).unwrap();
    let stale = Change::Counted { units: 5, expected: Some(1) };
    assert_eq!(adjust(&mut machine, stale), Err(Rejection::Changed { on_shelf: 2 }.into()));

    adjust(&mut machine, Change::Counted { units: 1, expected: Some(2) }).unwrap();
    assert!(is_one_off(&machine));
    assert_eq!(machine.counts(), (1, 0, 0));
}

#[test]
fn foreign_goods_and_impossible_quantities_are_refused() {
    let mut machine = shop(plain(1, 1));
    for (creator_id, good) in [(AccountId::from_u128(2), good("")), (CREATOR, good("XL"))] {
        assert_eq!(machine.run(Adjust { creator_id, good, change: SELL_ONE }), Err(Rejection::NotFound.into()));
    }
    for units in [0, u64::MAX] {
        assert_eq!(adjust(&mut machine, Change::MadeMore { units }), Err(Rejection::BadUnits.into()));
    }
    assert_eq!(machine.run(Schedule { shelf: from_shelf(sizes(1)), ..drop(2) }), Err(Rejection::BadUnits.into()));
}

#[test]
fn swap_takes_its_unit_from_a_later_drop() {
    let mut machine = shop(Schedule { items: sizes(4), ..drop(1) });
    machine.place_sku(1, 1, Some("M"), 1).unwrap();
    charge(&mut machine, 1, 1);
    end(&mut machine, 1);
    let only_large = vec![NewItem { sku: "M".into(), stock: 0 }, NewItem { sku: "L".into(), stock: 4 }];
    machine.run(Schedule { items: sizes(4), shelf: from_shelf(only_large), ..drop(2) }).unwrap();
    let first = drops::get(&machine.view, FIRST).unwrap().unwrap();
    assert_eq!(leftovers(&machine.view, &first).unwrap(), [3, 0]);
    assert_eq!(units_elsewhere(&machine.view, &first).unwrap(), [4, 4]);

    let swap = shipping::Swap {
        creator_id: CREATOR,
        order_id: ORDER,
        sku: "M".into(),
        new_sku: "L".into(),
        units: 1,
        restock: false,
    };
    machine.run(swap).unwrap();
    assert_eq!(counts_of(&machine, "M"), "3 on the shelf, 4 available, 1 gone");
    assert_eq!(counts_of(&machine, "L"), "3 available, 1 sold");
}

#[test]
fn leftovers_of_more_drops_than_one_entry_changes_are_taken_once() {
    let mut machine = shop(plain(1, 2));
    end(&mut machine, 1);
    let runs = DROPS_MAX as u64 + 1;
    for n in 2..=u128::from(runs) {
        machine.run(newly_made(n, 2)).unwrap();
        end(&mut machine, n);
    }

    machine.run(Schedule { shelf: from_shelf(units(2 * runs)), ..plain(100, 2 * runs) }).unwrap();
    let gone = drops::Rejection::UnitsGone { sku: "default".into(), left: 0, moved_to: Some(drop(100).drop_id) };
    assert_eq!(machine.run(rerun(101, 1)), Err(gone.into()));
}

/// A draft with two sizes, and units of one variant.
fn shirt(variant: &str, units: u64) -> products::Create {
    let variants = ["M", "L"].map(|name| Variant { name: name.into(), price: None, image_url: None, sku: None });
    let counts = Some(vec![StartingCount { variant: variant.into(), units }]);
    products::Create { variants: Some(variants.into()), counts, draft: Some(true), ..product(1, 1) }
}

#[test]
fn new_product_starts_with_counts_and_stays_a_draft_if_they_are_too_few() {
    let mut machine = Machine::with_creator();
    assert_eq!(machine.run(shirt("XL", 6)), Err(Rejection::BadUnits.into()));
    machine.run(shirt("M", 6)).unwrap();

    assert!(machine.run(Schedule { items: sizes(1), shelf: from_shelf(sizes(1)), ..drop(1) }).is_err());
    assert_eq!(counts_of(&machine, "M"), "6 on the shelf");
    assert!(products::get(&machine.view, PRODUCT).unwrap().unwrap().is_draft());
}

#[test]
fn corrected_price_reaches_the_product_unless_it_is_only_for_the_drop() {
    let mut machine = Machine::with_creator();
    machine.run(shirt("M", 0)).unwrap();
    machine.run(Schedule { items: sizes(2), ..drop(1) }).unwrap();

    let mut correct = |sku: &str, price: u64, own_price_skus: Vec<String>| {
        let changes = Some(vec![ItemChange { sku: sku.into(), price: Some(price), ..ItemChange::default() }]);
        let shelf = Some(Box::new(ShelfUse { own_price_skus, ..ShelfUse::default() }));
        machine.run(Edit { changes, shelf, ..empty_edit() }).unwrap();
        let product = products::get(&machine.view, PRODUCT).unwrap().unwrap();
        ["", "M", "L"].map(|variant| product.price_of(variant).amount)
    };
    assert_eq!(correct("M", 100, vec!["M".into()]), [4_999; 3]);
    assert_eq!(correct("M", 6_000, Vec::new()), [4_999, 6_000, 4_999]);
    assert_eq!(correct("L", 7_000, Vec::new()), [6_000, 6_000, 7_000]);
}

#[test]
fn product_keeps_the_corrected_price_of_a_size_that_only_its_drop_named() {
    let mut machine = shop(Schedule { items: sizes(2), ..drop(1) });
    let changes = Some(vec![ItemChange { sku: "L".into(), price: Some(6_000), ..ItemChange::default() }]);
    machine.run(Edit { changes, ..empty_edit() }).unwrap();

    let product = products::get(&machine.view, PRODUCT).unwrap().unwrap();
    assert_eq!(["M", "L"].map(|variant| product.price_of(variant).amount), [4_999, 6_000]);
}
