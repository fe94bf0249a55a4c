//! Edits of the main drop that change the offer of its early access.

use super::*;
use crate::selling::drops::{ChangeRefusal, DropOptions, ItemTerms, STOCK_MAX, UnitsFrom};
use crate::{Currency, Money};

const EARLY_AT: Timestamp = Timestamp(1_000_500);

fn both() -> Vec<NewItem> {
    items(&[("s", 2), ("m", 1)])
}

fn first_pick(starts_at: Option<Timestamp>) -> Schedule {
    let units_from = Some(Box::new(UnitsFrom { drop_id: MAIN, items: both() }));
    Schedule { starts_at, items: both(), units_from, ..early_drop() }
}

fn shop_with(early: Schedule) -> Machine {
    linked_with(Schedule { items: both(), ..main_drop() }, early)
}

/// Buyer 1 reserves one unit in early access, as order 1.
fn reserve(machine: &mut Machine, sku: &str) {
    let place = PlaceOrder {
        order_id: OrderId::from_u128(1),
        buyer_id: machine.buyer(1),
        drop_id: EARLY,
        sku: Some(sku.into()),
        quantity: 1,
        sources: None,
        metadata: None,
    };
    machine.run(orders::Command::Place(place)).unwrap();
}

fn keeping(sku: &str) -> Edit {
    Edit { items: Some(items(&[(sku, 0)])), ..empty_edit() }
}

fn euros(amount: u64) -> Money {
    Money { amount, currency: Currency::EUR }
}

fn prices(machine: &Machine, id: DropId) -> [u64; 2] {
    [0, 1].map(|item| get(machine, id).product_and_price(item).1.amount)
}

fn refusal(sku: &str, refusal: ChangeRefusal) -> Outcome {
    Err(Rejection::ItemChange { sku: sku.into(), refusal }.into())
}

#[test]
fn a_removed_piece_goes_off_sale_in_early_access_and_does_not_come_back() {
    for starts_at in [None, Some(EARLY_AT)] {
        let mut machine = shop(Schedule { items: both(), ..main_drop() });
        machine.run(first_pick(starts_at)).unwrap();
        machine.run(Edit { items: Some(items(&[("s", 0), ("m", 0)])), ..empty_edit() }).unwrap();
        assert_eq!(counts(&machine, EARLY), [(2, 2), (1, 1)]);
        machine.run(keeping("s")).unwrap();
        assert_eq!(counts(&machine, EARLY), [(2, 2), (0, 0)]);
        open(&mut machine);
        assert_eq!(counts(&machine, MAIN), [(2, 2), (0, 0)]);
    }
}

#[test]
fn a_removal_also_takes_further_units_and_those_of_ended_early_access() {
    let mut machine = shop_with(Schedule { items: both(), ..early_drop() });
    machine.run(drops::End(ChangeStatus { drop_id: EARLY, ..change_status() })).unwrap();
    machine.run(keeping("s")).unwrap();
    assert_eq!(machine.event_count("SoldOut"), 0);
    open(&mut machine);
    assert_eq!(counts(&machine, MAIN), [(2, 2), (0, 0)]);
}

#[test]
fn an_item_cannot_be_removed_while_it_is_held_and_its_sold_units_stay() {
    let mut machine = shop_with(first_pick(None));
    reserve(&mut machine, "s");
    assert_eq!(machine.run(keeping("m")), refusal("s", ChangeRefusal::TooFew { least: 1 }));
    assert_eq!(pay(&mut machine, 1, 1, 7), Status::Confirmed);
    machine.run(keeping("m")).unwrap();
    assert_eq!(counts(&machine, EARLY), [(1, 0), (1, 1)]);
}

#[test]
fn a_removed_item_of_an_edition_is_off_sale_in_both() {
    let edition = |drop: Schedule| Schedule {
        items: both(),
        options: DropOptions::default().timed_edition(Some(true)),
        low_stock_threshold: 0,
        ..drop
    };
    let main = Schedule { ends_at: Some(Timestamp(900_000_000)), ..edition(main_drop()) };
    let mut machine = linked_with(main, edition(early_drop()));
    for _ in 0..2 {
        machine.run(keeping("s")).unwrap();
        for id in [MAIN, EARLY] {
            assert_eq!(counts(&machine, id), [(STOCK_MAX, STOCK_MAX), (0, 0)]);
        }
    }
}

#[test]
fn a_new_price_reaches_running_early_access_once_no_unit_is_held() {
    let mut machine = shop_with(first_pick(None));
    let edit = Edit { options: DropOptions::default().price(Some(euros(34_000))), ..empty_edit() };
    reserve(&mut machine, "m");
    assert_eq!(machine.run(edit.clone()), refusal("m", ChangeRefusal::Held));
    machine.cancel(1, 1).unwrap();
    machine.run(edit).unwrap();
    assert_eq!([prices(&machine, MAIN), prices(&machine, EARLY)], [[34_000; 2]; 2]);
}

#[test]
fn new_terms_of_one_item_reach_early_access_that_had_no_item_terms() {
    let mut machine = shop(Schedule { items: both(), ..main_drop() });
    machine.run(first_pick(Some(EARLY_AT))).unwrap();
    let main = get(&machine, MAIN);
    let dearer = ItemTerms { price: euros(34_000), variant: Some("Medium".into()), ..main.implied_terms("m") };
    let terms = vec![main.implied_terms("s"), dearer];
    machine.run(Edit { options: DropOptions::default().item_terms(Some(terms.clone())), ..empty_edit() }).unwrap();
    assert_eq!(get(&machine, EARLY).item_terms(), terms);
}

#[test]
fn settings_follow_unless_early_access_has_its_own() {
    let options = DropOptions::default().description(Some("For subscribers".into()));
    let mut machine = shop_with(Schedule { options, ..first_pick(None) });
    let options = DropOptions::default().title(Some("Winter kiln".into())).description(Some("For all".into()));
    machine.run(Edit { options, hold_ms: Some(123_000), ..empty_edit() }).unwrap();
    let early = get(&machine, EARLY);
    assert_eq!(early.options.title.as_deref(), Some("Winter kiln"));
    assert_eq!(early.options.description.as_deref(), Some("For subscribers"));
    assert_eq!(early.hold_ms, 123_000);
}

#[test]
fn an_edit_reaches_the_early_access_that_has_replaced_a_cancelled_one() {
    let second = DropId::from_u128(3);
    let mut machine = shop(Schedule { items: both(), ..main_drop() });
    machine.run(first_pick(Some(EARLY_AT))).unwrap();
    assert_eq!(machine.run(Schedule { drop_id: second, ..first_pick(None) }), misfit());
    machine.run(drops::Cancel(ChangeStatus { drop_id: EARLY, ..change_status() })).unwrap();
    machine.run(Schedule { drop_id: second, ..first_pick(None) }).unwrap();
    machine.run(keeping("s")).unwrap();
    assert_eq!(counts(&machine, second), [(2, 2), (0, 0)]);
}
