//! The machine checks the invariants after every command.

use super::{ChangeRefusal, ItemChange};
use crate::books::connect::SellerTerms;
use crate::books::payments::{self, PaymentTerms, PlaceAndPay, PlaceAndPayAmount};
use crate::machine::state_machine::testing::{Machine, drop, empty_edit, payment_terms};
use crate::notifying::notifications::{self, Reason};
use crate::selling::drops::{self, AddItems, Drop, DropOptions, Edit, NewTerms, Rejection, STOCK_MAX, Schedule};
use crate::selling::orders::testing::{cart, charge, counts, fill, shop};
use crate::selling::orders::{self, PlaceOrder};
use crate::{DropId, Event, OrderId};

fn price(sku: &str, amount: u64) -> ItemChange {
    ItemChange { sku: sku.into(), price: Some(amount), ..ItemChange::default() }
}

fn stock(sku: &str, units: u64) -> ItemChange {
    ItemChange { sku: sku.into(), stock: Some(units), ..ItemChange::default() }
}

fn on_sale(is_on_sale: bool) -> ItemChange {
    ItemChange { sku: "default".into(), on_sale: Some(is_on_sale), ..ItemChange::default() }
}

fn command(changes: Vec<ItemChange>) -> AddItems {
    let Schedule { drop_id, creator_id, .. } = drop(1);
    let seller_terms = Some(Box::new(SellerTerms { fee_basis_points: 500, ..SellerTerms::default() }));
    AddItems {
        drop_id,
        creator_id,
        items: Vec::new(),
        terms: Vec::new(),
        seller_terms,
        changes: Some(changes),
        shelf: None,
    }
}

fn refusal(sku: &str, refusal: ChangeRefusal) -> Result<crate::Reply, crate::Rejection> {
    Err(Rejection::ItemChange { sku: sku.into(), refusal }.into())
}

fn stored(machine: &Machine, n: u128) -> Drop {
    drops::get(&machine.view, DropId::from_u128(n)).expect("reads succeed").expect("it exists")
}

fn purchase(machine: &Machine, terms: PaymentTerms) -> PlaceAndPay {
    let place = PlaceOrder {
        order_id: OrderId::from_u128(1),
        buyer_id: machine.buyer(1),
        drop_id: drop(1).drop_id,
        sku: None,
        quantity: 1,
        sources: None,
        metadata: None,
    };
    PlaceAndPay { place, terms }
}

#[test]
fn price_changes_once_no_unit_is_held_and_paid_orders_keep_theirs() {
    let mut machine = shop(cart(3));
    fill(&mut machine, 1, 1, &["b"]);
    let both = command(vec![stock("a", 9), price("b", 20_000)]);
    assert_eq!(machine.run(both.clone()), refusal("b", ChangeRefusal::Held));
    assert_eq!(counts(&machine)[0], (3, 0, 0), "nothing is half done");
    charge(&mut machine, 1, 1);
    machine.run(both).expect("no unit is held");
    assert_eq!(fill(&mut machine, 2, 2, &["b"]).amount().amount, 20_000);
    assert_eq!(machine.order(1).amount().amount, 2_000);
}

#[test]
fn stock_is_a_total_that_purchases_and_repetitions_do_not_disturb() {
    let mut machine = shop(cart(3));
    fill(&mut machine, 1, 1, &["a", "b"]);
    assert_eq!(machine.run(command(vec![stock("b", 0)])), refusal("b", ChangeRefusal::TooFew { least: 1 }));
    let seen = |change| ItemChange { expected_stock: Some(3), ..change };
    for _ in 0..2 {
        machine.run(command(vec![seen(stock("a", 5)), seen(stock("b", 1)), stock("c", 4)])).expect("they are as seen");
        assert_eq!(counts(&machine), [(4, 1, 0), (0, 1, 0), (4, 0, 0)]);
    }
    assert_eq!(machine.event_count("Restocked"), 1);
    assert_eq!(stored(&machine, 1).set_aside, Some(2));
    assert_eq!(machine.run(command(vec![seen(stock("a", 7))])), refusal("a", ChangeRefusal::Changed));
    let stale = ItemChange { expected_price: Some(1), ..price("c", 500) };
    assert_eq!(machine.run(command(vec![stale])), refusal("c", ChangeRefusal::Changed));
}

#[test]
fn payment_in_one_request_must_state_a_corrected_price() {
    let mut machine = shop(drop(1));
    machine.run(Edit { changes: Some(vec![price("default", 34_000)]), ..empty_edit() }).expect("no unit is held");
    let purchase = purchase(&machine, payment_terms());
    assert_eq!(machine.run(purchase.clone()), Err(orders::Rejection::AmountRequired.into()));
    machine.run(PlaceAndPayAmount { purchase, amount: 34_000 }).expect("it costs that");
}

#[test]
fn free_item_that_gets_a_price_gets_the_fee_and_is_not_taken_for_free() {
    let mut machine = shop(drop(1));
    let usual = stored(&machine, 1).unit_price.amount;
    machine.run(command(vec![price("default", 0)])).expect("no unit is held");
    assert_eq!(stored(&machine, 1).settlement, None);
    machine.run(command(vec![price("default", usual)])).expect("no unit is held");
    assert_eq!(stored(&machine, 1).settlement.map(|settlement| settlement.fee_basis_points), Some(500));
    let as_free = purchase(&machine, PaymentTerms { method: payments::FREE_METHOD.into(), ..payment_terms() });
    assert_eq!(machine.run(as_free), Err(payments::Rejection::AmountChanged.into()));
}

#[test]
fn only_those_who_wait_for_the_item_are_told_also_if_it_is_offered_at_once() {
    let mut machine = shop(cart(1));
    fill(&mut machine, 9, 9, &["a", "b"]);
    charge(&mut machine, 9, 9);
    for (buyer, sku) in [(1, "a"), (2, "a"), (3, "b")] {
        machine.wait_for(buyer, &[(sku, 1)]);
    }
    machine.run(command(vec![ItemChange { stock: Some(2), ..price("a", 1_500) }])).expect("no unit is held");
    machine.settle(2);
    let told = machine.events.iter().filter_map(|event| match event {
        Event::Notifications(notifications::Event::ForBuyer { reason: Reason::PriceChanged, account_id, .. }) => {
            Some(*account_id)
        }
        _ => None,
    });
    assert_eq!(told.collect::<Vec<_>>(), [machine.buyer(1), machine.buyer(2)]);
}

#[test]
fn item_of_an_edition_stays_off_sale_when_a_hold_ends() {
    let options = DropOptions::default().timed_edition(Some(true));
    let mut machine = shop(Schedule { ends_at: Some(crate::Timestamp(900_000_000)), options, ..drop(1) });
    machine.place(1, 1, 2).expect("it is on sale");
    machine.run(command(vec![on_sale(false)])).expect("it is an edition");
    machine.cancel(1, 1).expect("it is reserved");
    assert_eq!(machine.place(2, 2, 1), Err(orders::Rejection::SoldOut.into()));
    assert_eq!(machine.run(command(vec![stock("default", 5)])), Err(Rejection::NoQuantity.into()));
    machine.run(command(vec![on_sale(true)])).expect("it is an edition");
    assert_eq!(machine.counts(), (STOCK_MAX, 0, 0));
    machine.place(3, 2, 1).expect("it is on sale again");
}

#[test]
fn early_access_follows_a_correction_unless_it_has_another_price() {
    for (own_price, expected) in [(None, 9_000), (Some(700), 700)] {
        let mut machine = shop(Schedule { starts_at: Some(crate::Timestamp(2_000_000)), ..drop(1) });
        let price_of_early = own_price.map(|amount| crate::Money { amount, ..stored(&machine, 1).unit_price });
        let options = DropOptions::default().price(price_of_early);
        let terms = Some(NewTerms { code: Some([7; 16]), ..NewTerms::default() });
        machine.run(Schedule { terms, options, main_drop_id: Some(drop(1).drop_id), ..drop(2) }).expect("they fit");
        machine.run(command(vec![price("default", 9_000)])).expect("no unit is held");
        assert_eq!([1, 2].map(|n| stored(&machine, n).product_and_price(0).1.amount), [9_000, expected]);
    }
}
