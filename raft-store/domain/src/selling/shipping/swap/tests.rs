//! The machine checks the counts of stock, limits and parcels after every command.

use super::*;
use crate::books::payments::{ItemizedRefund, RefundItems};
use crate::machine::state_machine::testing::{Machine, change_status, drop, terms};
use crate::selling::drops::{NewItem, NewTerms, Schedule};
use crate::selling::orders::testing::{cart, charge, counts, lines, shop};
use crate::selling::orders::{MovementKind, Unlock};
use crate::selling::shipping::{NewParcel, SealedAddress, Ship};
use crate::selling::withdrawals::Submit;
use crate::{DropId, Rejection as AnyRejection};

const CREATOR: AccountId = AccountId::from_u128(1);
const ORDER: OrderId = OrderId::from_u128(1);

/// Items `a` and `b` cost the same, and `c` costs more.
fn sizes(stock: u64) -> Schedule {
    let mut schedule = cart(stock);
    let items = schedule.options.item_terms.as_mut().expect("it has item terms");
    items[1].price = items[0].price;
    schedule
}

/// Buyer 1 has paid for units of `a`.
fn with_order(schedule: Schedule, units: u32) -> Machine {
    let ships = schedule.terms.is_some();
    let mut machine = shop(schedule);
    machine.place_sku(1, 1, Some("a"), units).expect("they are available");
    if ships {
        machine.set_address(1, 1, "DE").expect("the drop ships there");
    }
    charge(&mut machine, 1, 1);
    machine
}

fn swap(machine: &mut Machine, sku: &str, new_sku: &str, units: u32, restock: bool) -> Result<(), AnyRejection> {
    let command =
        Swap { creator_id: CREATOR, order_id: ORDER, sku: sku.into(), new_sku: new_sku.into(), units, restock };
    machine.run(command).map(|_| ())
}

fn refused(refusal: SwapRefusal) -> Result<(), AnyRejection> {
    Err(Rejection::Swap(refusal).into())
}

#[test]
fn swap_moves_units_and_no_money_and_can_be_undone() {
    let mut machine = with_order(Schedule { per_customer_limit: 2, ..sizes(2) }, 2);
    let paid = machine.order(1).amount();
    swap(&mut machine, "a", "b", 1, true).expect("b is available");
    assert_eq!(lines(&machine.order(1)), [("a", 1), ("b", 1)]);
    assert_eq!(counts(&machine), [(1, 0, 1), (1, 0, 1), (2, 0, 0)]);
    assert_eq!(machine.order(1).amount(), paid);
    swap(&mut machine, "b", "a", 1, true).expect("a is back on sale");
    assert_eq!(lines(&machine.order(1)), [("a", 2)]);
    assert_eq!(machine.event_count("Swapped"), 2);
}

#[test]
fn old_unit_goes_on_sale_only_if_the_seller_says_so() {
    let mut machine = with_order(sizes(1), 1);
    swap(&mut machine, "a", "b", 1, false).expect("b is available");
    assert_eq!(counts(&machine), [(0, 0, 0), (0, 0, 1), (1, 0, 0)]);
    let (movements, _) = orders::movements(&machine.view, drop(1).drop_id, 0, 99).expect("reads succeed");
    let after_stocking: Vec<_> = movements.iter().skip(3).map(|movement| (movement.kind, movement.item)).collect();
    use MovementKind::{GivenBack, Held, SetAside};
    assert_eq!(after_stocking, [(Held, 0), (GivenBack, 0), (Held, 1), (SetAside, 0)]);
}

#[test]
fn refusals_name_their_cause() {
    let mut machine = with_order(sizes(2), 2);
    assert_eq!(swap(&mut machine, "b", "a", 1, true), refused(SwapRefusal::UnknownLine));
    assert_eq!(swap(&mut machine, "a", "b", 3, true), refused(SwapRefusal::BadUnits { left: 2 }));
    assert_eq!(swap(&mut machine, "a", "z", 1, true), refused(SwapRefusal::UnknownItem));
    assert_eq!(swap(&mut machine, "a", "c", 1, true), refused(SwapRefusal::OtherPrice));
    machine.place_sku(2, 2, Some("b"), 1).expect("it is available");
    assert_eq!(swap(&mut machine, "a", "b", 2, true), refused(SwapRefusal::SoldOut { available: 1 }));
    assert_eq!(lines(&machine.order(1)), [("a", 2)]);
}

#[test]
fn limit_of_the_new_product_applies() {
    let mut schedule = sizes(2);
    schedule.options.item_terms.as_mut().expect("it has item terms")[1].product_limit = Some(1);
    let mut machine = with_order(schedule, 2);
    assert_eq!(swap(&mut machine, "a", "b", 2, true), refused(SwapRefusal::ProductLimit { limit: 1 }));
    assert_eq!(swap(&mut machine, "a", "b", 1, true), Ok(()));
}

#[test]
fn order_without_a_cart_keeps_one_line() {
    let mut schedule = sizes(2);
    schedule.options.cart = None;
    let mut machine = with_order(schedule, 2);
    assert_eq!(swap(&mut machine, "a", "b", 1, true), refused(SwapRefusal::TooManyLines));
    swap(&mut machine, "a", "b", 2, true).expect("b is available");
    assert_eq!(lines(&machine.order(1)), [("b", 2)]);
}

#[test]
fn returned_unit_is_offered_to_a_waiter() {
    let mut machine = with_order(sizes(1), 1);
    machine.join_sku(102, 2, Some("a"), 1).expect("it is sold out");
    swap(&mut machine, "a", "b", 1, true).expect("b is available");
    assert_eq!(counts(&machine)[0], (0, 1, 0));
}

#[test]
fn shipped_unit_is_swapped_after_the_end_and_shipped_again() {
    let mut machine = with_order(Schedule { terms: Some(terms()), ..sizes(2) }, 2);
    let parcel = NewParcel::new(ORDER, "DHL", None);
    machine.run(Ship { creator_id: CREATOR, parcels: vec![parcel] }).expect("it is confirmed");
    machine.run(drops::Command::End(change_status())).expect("it is live");
    assert!(!machine.order(1).awaits_parcel());
    swap(&mut machine, "a", "b", 1, false).expect("b is left");
    let order = machine.order(1);
    let to_deliver: Vec<u32> = order.lines().map(|line| line.units_to_deliver()).collect();
    assert_eq!(to_deliver, [0, 1]);
    assert!(order.awaits_parcel());
}

#[test]
fn broken_unit_is_replaced_from_the_shelf_and_shipped_again() {
    let mut machine = with_order(Schedule { terms: Some(terms()), ..sizes(1) }, 1);
    machine.run(Ship { creator_id: CREATOR, parcels: vec![NewParcel::new(ORDER, "DHL", None)] }).expect("it is paid");
    machine.join_sku(102, 2, Some("a"), 1).expect("it is sold out");
    assert_eq!(swap(&mut machine, "a", "a", 1, false), refused(SwapRefusal::SoldOut { available: 0 }));

    let good = shelf::Good { product_id: drop(1).product_id, variant: String::new() };
    let change = shelf::Change::MadeMore { units: 1 };
    machine.run(shelf::Adjust { creator_id: CREATOR, good: good.clone(), change }).expect("it is her product");
    swap(&mut machine, "a", "a", 1, false).expect("one is on the shelf");

    assert_eq!(machine.order(1).units_to_deliver(), 1);
    let counts = shelf::Reader::new(&machine.view).counts(&good).expect("reads succeed");
    assert_eq!(counts, shelf::Counts { made: 2, sold: 1, gone: 1, ..shelf::Counts::default() });
}

#[test]
fn unit_is_shipped_although_its_new_line_had_a_delivered_one_refunded() {
    let mut machine = with_order(Schedule { terms: Some(terms()), ..sizes(3) }, 2);
    swap(&mut machine, "a", "b", 1, true).expect("b is left");
    machine.run(Ship { creator_id: CREATOR, parcels: vec![NewParcel::new(ORDER, "DHL", None)] }).expect("it is paid");
    let refund = ItemizedRefund {
        order_id: ORDER,
        creator_id: Some(CREATOR),
        items: RefundItems::default(),
        restock: false,
        expected_refundable: None,
        lines: Some(vec![LineUnits { sku: "b".into(), units: 1 }]),
        expected_amount: None,
    };
    machine.run(refund).expect("it has come back");
    swap(&mut machine, "a", "b", 1, true).expect("b is left");
    assert_eq!(machine.order(1).units_to_deliver(), 1);
}

#[test]
fn withdrawn_unit_is_not_swapped_although_another_of_its_line_was_refunded() {
    let mut machine = with_order(Schedule { per_customer_limit: 4, ..sizes(4) }, 4);
    let one = || Some(vec![LineUnits { sku: "a".into(), units: 1 }]);
    let refund_one = || ItemizedRefund {
        order_id: ORDER,
        creator_id: Some(CREATOR),
        items: RefundItems::default(),
        restock: false,
        expected_refundable: None,
        lines: one(),
        expected_amount: None,
    };
    machine.run(refund_one()).expect("there are four");
    machine.now.0 += 1;
    let content = SealedAddress { day: machine.now.day() + 30, key_id: [3; 8], sealed: vec![4; 60] };
    let notice =
        Submit { order_id: ORDER, content, buyer_mail_id: None, creator_mail_id: None, lines: one(), sender_id: None };
    machine.run(notice).expect("there are three");
    assert_eq!(swap(&mut machine, "a", "b", 3, true), refused(SwapRefusal::Withdrawn));
    machine.run(refund_one()).expect("there are three");
    assert_eq!(swap(&mut machine, "a", "b", 2, true), Ok(()));
}

#[test]
fn order_of_early_access_gets_a_unit_back_from_the_main_drop() {
    let items = |stock| ["s", "m"].map(|sku| NewItem { sku: sku.into(), stock }).into();
    let mut machine = Machine::with_product();
    let opens_at = machine.now.after_ms(1_000);
    machine.run(Schedule { starts_at: Some(opens_at), items: items(1), ..drop(2) }).expect("the creator may sell");
    let code = [7; 16];
    let terms = Some(NewTerms { code: Some(code), ..NewTerms::default() });
    let main_id = DropId::from_u128(2);
    machine.run(Schedule { items: items(1), terms, main_drop_id: Some(main_id), ..drop(1) }).expect("they fit");
    machine.run(Unlock { drop_id: drop(1).drop_id, account_id: machine.buyer(1), code }).expect("it is the code");
    machine.place_sku(1, 1, Some("s"), 1).expect("it is available");
    charge(&mut machine, 1, 1);
    machine.now = opens_at;
    machine.tick();

    swap(&mut machine, "s", "m", 1, true).expect("the main drop has two");
    assert_eq!(counts(&machine), [(0, 0, 0), (0, 0, 1)]);
    let main_stock = drops::stock(&machine.view, main_id).expect("it exists");
    assert_eq!(main_stock.0.iter().map(|item| item.available).collect::<Vec<_>>(), [2, 1]);
    for id in [drop(1).drop_id, main_id] {
        let (movements, _) = orders::movements(&machine.view, id, 0, 99).expect("reads succeed");
        let taken_out = movements.iter().filter(|movement| movement.kind == MovementKind::SetAside);
        let stored = drops::get(&machine.view, id).expect("reads succeed").expect("it exists");
        let stated = stored.set_aside.unwrap_or_default() + stored.moved_units.unwrap_or_default();
        assert_eq!(taken_out.map(|movement| movement.quantity).sum::<u64>(), stated, "in the ledger of {id}");
    }
}
