use super::*;
use crate::books::earnings::Books;
use crate::books::payments::{self, ItemizedRefund, RefundItems, RefundOutcome, RefundQuote, Rejection};
use crate::checking::{invariants, sample_shop};
use crate::machine::scheduler::{self, Tick};
use crate::machine::state_machine::testing::{Machine, location, payment_terms, terms};
use crate::operating::members;
use crate::people::accounts;
use crate::selling::drops;
use crate::selling::shipping::{NewParcel, SealedAddress, SetAddress, Ship};
use crate::storage::keys;
use crate::{AccountId, DropId, OrderId, Timestamp};

const CREATOR: AccountId = AccountId::from_u128(1);
const OWN: Scope = Scope::Creator(CREATOR);
const START: ChangePosition = (0, OrderId::from_u128(0));

/// Sells for 49.99 and 4.90 shipping, with 19 % tax.
fn shop(version: u32) -> Machine {
    let mut machine = Machine::at_version(version).and_product();
    let mut schedule = drops::Schedule { terms: Some(terms()), per_customer_limit: 0, ..sample_shop::drop(1) };
    schedule.items[0].stock = 100;
    machine.run(schedule).expect("it is valid");
    machine
}

fn listed(machine: &Machine, filter: Filter) -> Vec<u128> {
    let all = (Timestamp(0), START.1)..(Timestamp::NEVER, START.1);
    let found = list(&machine.view, OWN, filter, all, 100).expect("readable");
    found.into_iter().map(|(_, id)| u128::from_be_bytes(id.bytes())).collect()
}

fn changed(machine: &Machine, cursor: &mut ChangePosition) -> usize {
    let found = changes(&machine.view, CREATOR, *cursor, 100).expect("readable");
    *cursor = found.last().copied().unwrap_or(*cursor);
    found.len()
}

fn ship(machine: &mut Machine, order: u128) {
    let parcel = NewParcel::new(OrderId::from_u128(order), "DHL", None);
    machine.run(Ship { creator_id: CREATOR, parcels: vec![parcel] }).expect("it is valid");
}

fn request(order: u128, units: Option<u32>, shipping: bool, amount: Option<u64>) -> ItemizedRefund {
    let (order_id, items) =
        (OrderId::from_u128(order), RefundItems { units, shipping, amount, ..RefundItems::default() });
    ItemizedRefund {
        order_id,
        creator_id: Some(CREATOR),
        items,
        restock: false,
        expected_refundable: None,
        lines: None,
        expected_amount: None,
    }
}

/// Makes and completes a refund of an order, and returns its amount.
fn refund(machine: &mut Machine, order: u128, command: ItemizedRefund) -> u64 {
    let (order_id, before) = (command.order_id, machine.payment(order));
    let refundable = payments::Refundable::read(&machine.view, machine.order(order), before.clone()).unwrap();
    let RefundQuote { amount, .. } = refundable.quote(command.items, &[]).unwrap();
    machine.run(command).expect("it was quoted");
    let (number, result) = (before.refunds.len() as u32 + 1, RefundOutcome::Done { refund_id: "re_1".into() });
    machine.run(payments::ReportRefund { order_id, number, attempt: 1, result }).expect("it is open");
    assert_eq!(machine.payment(order).refunded(), before.refunded() + amount);
    amount
}

fn revenue(machine: &Machine) -> i64 {
    let books = books(&machine.view, OWN, 0..u32::MAX).expect("readable");
    assert_eq!(books, Books::of_creator(&machine.view, CREATOR).expect("readable"));
    books.totals(0..u32::MAX).values().map(|totals| totals.revenue).sum()
}

#[test]
fn orders_move_between_lists_and_holds_are_in_none() {
    let mut machine = shop(4);
    let before = stored_rows(&machine.view).expect("readable");
    machine.place(9, 1, 1).expect("there are enough");
    assert_eq!(stored_rows(&machine.view).expect("readable"), before);
    for order in 1..=3 {
        machine.paid_parcel(order, 1, 1);
    }
    ship(&mut machine, 1);
    refund(&mut machine, 2, request(2, None, false, None));
    let lists = [Filter::All, Filter::Confirmed, Filter::ToShip, Filter::Shipped, Filter::Refunded];
    assert_eq!(lists.map(|filter| listed(&machine, filter)), [vec![3, 2, 1], vec![3, 1], vec![3], vec![1], vec![2]]);
    let of_drop = counts(&machine.view, Scope::Drop(DropId::from_u128(1))).expect("readable");
    assert_eq!(lists.map(|filter| of_drop.of(filter)), [3, 2, 1, 1, 1]);
    assert_eq!(by_reference(&machine.view, 3, 9).expect("readable")[0].0, OrderId::from_u128(3));

    machine.view.0.retain(|key, _| key[0] != keys::SALE_DAY);
    assert!(invariants::check(&machine.view).is_err());
}

#[test]
fn the_shipping_cost_is_refunded_once_and_is_no_revenue() {
    let mut machine = shop(4);
    machine.paid_parcel(1, 1, 2);
    assert_eq!(revenue(&machine), 8_402);
    assert_eq!(refund(&mut machine, 1, request(1, None, true, None)), 490);
    assert_eq!(revenue(&machine), 8_402);
    assert_eq!(machine.run(request(1, None, true, None)), Err(Rejection::NoShippingLeft.into()));
    machine.now = machine.now.after_ms(86_400_000);
    assert_eq!(refund(&mut machine, 1, ItemizedRefund { restock: true, ..request(1, Some(1), true, None) }), 4_999);
    assert_eq!((revenue(&machine), machine.counts().0), (4_201, 99));
    let stale = ItemizedRefund { expected_refundable: Some(9_998), ..request(1, None, false, Some(1)) };
    assert_eq!(machine.run(stale), Err(Rejection::RefundableChanged.into()));
    assert_eq!(refund(&mut machine, 1, request(1, None, false, Some(999))), 999);
    assert_eq!(refund(&mut machine, 1, ItemizedRefund { restock: true, ..request(1, Some(1), false, None) }), 4_000);
    assert_eq!((revenue(&machine), machine.counts().0), (0, 100));
}

#[test]
fn a_shipped_order_is_not_restocked_and_its_shipping_cost_can_be_kept() {
    let mut machine = shop(4);
    machine.paid_parcel(1, 1, 1);
    machine.paid_parcel(2, 1, 1);
    assert_eq!(refund(&mut machine, 2, request(2, Some(1), false, None)), 5_489);
    ship(&mut machine, 1);
    let restocking = ItemizedRefund { restock: true, ..request(1, Some(1), false, None) };
    assert_eq!(machine.run(restocking), Err(Rejection::RestockShipped.into()));
    assert_eq!(refund(&mut machine, 1, request(1, Some(1), false, None)), 4_999);
    assert_eq!((revenue(&machine), listed(&machine, Filter::Confirmed)), (0, vec![1]));
    assert_eq!(machine.run(request(1, Some(1), false, None)), Err(Rejection::BadUnits { left: 0 }.into()));
    assert_eq!(refund(&mut machine, 1, request(1, None, true, None)), 490);
    assert_eq!((listed(&machine, Filter::Confirmed), machine.counts().0), (vec![], 98));
}

#[test]
fn closing_an_account_changes_all_its_orders_in_bounded_steps() {
    let (mut machine, mut cursor) = (shop(4), START);
    let count = buyers::ORDERS_AT_ONCE + 3;
    for order in 1..=count {
        machine.paid_parcel(order as u128, 1, 1);
    }
    assert_eq!((changed(&machine, &mut cursor), changed(&machine, &mut cursor)), (count, 0));
    ship(&mut machine, 1);
    assert_eq!(changed(&machine, &mut cursor), 1);
    let account = sample_shop::account(7, accounts::Role::Buyer);
    machine.run(accounts::Register { account_id: machine.buyer(1), ..account }).expect("the id is free");
    machine.run(accounts::Close { account_id: machine.buyer(1) }).expect("it exists");
    assert_eq!(changed(&machine, &mut cursor), buyers::ORDERS_AT_ONCE);
    while has_changed_buyers(&machine.view).expect("readable") {
        machine.tick_with(8);
    }
    assert_eq!(changed(&machine, &mut cursor), 3);
}

#[test]
fn a_new_title_changes_all_orders_of_the_drop_in_bounded_steps() {
    let mut machine = shop(6);
    let mut cursor = START;
    let count = buyers::ORDERS_AT_ONCE + 3;
    for order in 1..=count {
        machine.paid_parcel(order as u128, 1, 1);
    }
    assert_eq!(changed(&machine, &mut cursor), count);
    let options = drops::DropOptions::default().title(Some("Winter kiln".into()));
    let rename = drops::Edit { options, ..crate::machine::state_machine::testing::empty_edit() };
    machine.run(rename.clone()).expect("a title can change while the drop sells");
    assert_eq!(changed(&machine, &mut cursor), buyers::ORDERS_AT_ONCE);
    while has_renamed_drops(&machine.view).expect("readable") {
        machine.tick_with(8);
    }
    assert_eq!(changed(&machine, &mut cursor), 3);
    machine.run(rename).expect("a title can change while the drop sells");
    assert_eq!(changed(&machine, &mut cursor), 0, "the title is the same");
}

#[test]
fn orders_from_before_state_version_4_are_backfilled() {
    let mut machine = shop(3);
    for order in 1..=5 {
        machine.paid_parcel(order, 1, 1);
    }
    assert_eq!(stored_rows(&machine.view).expect("readable"), []);
    machine.activate_latest_version();
    ship(&mut machine, 4);
    assert!(!is_complete(&machine.view).expect("readable"));
    while scheduler::needs_backfill(&machine.view).expect("readable") {
        machine.run(Tick::new(2).with_backfill()).expect("ticks succeed");
    }
    assert_eq!((listed(&machine, Filter::ToShip), revenue(&machine)), (vec![5, 3, 2, 1], 5 * 4_201));
}

fn customers_of(machine: &Machine, before: Option<OrderId>) -> Vec<(AccountId, u64, u64, u64)> {
    let found = customers(&machine.view, CREATOR, before, 100).expect("readable");
    found.into_iter().map(|(buyer, it)| (buyer, it.orders, it.refunded_orders, it.spent[0].amount)).collect()
}

#[test]
fn customers_have_what_they_paid_and_kept_also_before_the_upgrade() {
    let mut machine = shop(5);
    for (order, buyer) in [(1, 1), (2, 2), (3, 1)] {
        machine.paid_parcel(order, buyer, 1);
    }
    machine.activate_latest_version();
    // The backfill finds an older order of this customer after this one was counted.
    refund(&mut machine, 3, request(3, None, false, Some(1_000)));
    assert!(!has_all_customers(&machine.view).expect("readable"));
    while scheduler::needs_backfill(&machine.view).expect("readable") {
        machine.run(Tick::new(2).with_backfill()).expect("ticks succeed");
    }
    refund(&mut machine, 2, request(2, None, false, None));
    machine.place(4, 3, 1).expect("there are enough");
    let regular = (machine.buyer(1), 2, 0, 2 * 5_489 - 1_000);
    assert_eq!(customers_of(&machine, None), [(machine.buyer(2), 0, 1, 0), regular]);
    assert_eq!(customers_of(&machine, Some(OrderId::from_u128(2))), [regular]);
}

#[test]
fn thousands_of_test_orders_are_all_on_hold_once_the_shop_is_live() {
    const ORDERS: u128 = 2_010;
    let mut machine = Machine::with_parcels(ORDERS as u64);
    for n in 1..=ORDERS {
        let order_id = OrderId::from_u128(n);
        let buyer_id = machine.buyer(n);
        machine.run_unchecked(machine.place_command(n, n, None, 1)).unwrap();

        let address = SealedAddress { day: 30, key_id: [3; 8], sealed: vec![4; 60] };
        let country = location("DE").country;
        let set = SetAddress { order_id, buyer_id, country, address, ships_with: None, region: None, others: None };
        machine.run_unchecked(set).unwrap();
        machine.run_unchecked(payments::Pay { order_id, buyer_id, terms: payment_terms() }).unwrap();
        for result in [payments::Outcome::Created { intent_id: format!("pi_{n}") }, payments::Outcome::Succeeded] {
            machine.run_unchecked(payments::Report { order_id, attempt: machine.payment(n).attempt, result }).unwrap();
        }
    }
    assert_eq!(backlog(&machine.view, OWN).unwrap().to_ship, ORDERS as u64);

    machine.now.0 += 1;
    machine.run_unchecked(members::Register { node_id: 1, incarnation: [1; 16], secret: None }).unwrap();
    let mode = payments::GatewayMode::StripeLive;
    machine
        .run_unchecked(payments::ReportGateway { node_id: 1, mode, source: payments::SettingSource::Named })
        .unwrap();

    let backlog = backlog(&machine.view, OWN).unwrap();
    assert_eq!((backlog.to_ship, backlog.on_hold.len()), (0, ORDERS as usize));
    assert!(!has_due(&machine.view, OWN, (Timestamp(0), START.1)..(Timestamp::NEVER, START.1)).unwrap());
}
