//! Early access with its main drop. The machine checks the invariants after every command.

mod edits;
mod moves;
mod parcels;
mod waiters;

use crate::books::payments;
use crate::catalogue::products;
use crate::checking::invariants;
use crate::foundation::commands::Request;
use crate::machine::batch::BatchBuilder;
use crate::machine::state_machine::testing::{
    Machine, account, change_status, draw_terms, drop, empty_edit, product, terms,
};
use crate::people::accounts::{self, Role};
use crate::people::sellers::{Ground, Restore, Subject, TakeDown};
use crate::selling::drops::{self, ChangeStatus, Delay, Drop, Edit, NewItem, NewTerms, Phase, Rejection, Schedule};
use crate::selling::orders::{self, MovementKind, PlaceOrder, Status, Unlock};
use crate::selling::waitlist;
use crate::storage::codec;
use crate::{AccountId, Command, DropId, OrderId, ProductId, Reply, Timestamp, WriteBuffer, apply};

const MAIN: DropId = DropId::from_u128(1);
const EARLY: DropId = DropId::from_u128(2);
const CODE: [u8; 16] = [7; 16];
/// A second after the machine starts.
const OPENS_AT: Timestamp = Timestamp(1_001_000);

type Outcome = Result<Reply, crate::Rejection>;

fn items(variants: &[(&str, u64)]) -> Vec<NewItem> {
    variants.iter().map(|(sku, stock)| NewItem { sku: (*sku).into(), stock: *stock }).collect()
}

fn protection() -> NewTerms {
    NewTerms { verified_email: Some(true), per_card: Some(true), ..NewTerms::default() }
}

fn main_drop() -> Schedule {
    let (starts_at, terms) = (Some(OPENS_AT), Some(protection()));
    Schedule { starts_at, items: items(&[("s", 1)]), per_customer_limit: 2, terms, ..drop(1) }
}

fn early_drop() -> Schedule {
    let terms = Some(NewTerms { code: Some(CODE), ..protection() });
    Schedule { items: items(&[("s", 3)]), per_customer_limit: 2, terms, main_drop_id: Some(MAIN), ..drop(2) }
}

/// Buyers 1 and 2 share a mailbox; 3 to 5 have their own.
fn shop(main: Schedule) -> Machine {
    let mut machine = Machine::with_product();
    for (n, name) in (1..).zip(["kim", "kim+2", "lou", "max", "noa"]) {
        let (account_id, email) = (machine.buyer(n), format!("{name}@example.com"));
        let register = accounts::Register { account_id, email, ..account(n, Role::Buyer) };
        machine.run(accounts::Command::Register(register)).unwrap();
        machine.run(accounts::Command::VerifyEmail(accounts::VerifyEmail { account_id })).unwrap();
    }
    machine.run(main).unwrap();
    machine
}

fn linked_with(main: Schedule, early: Schedule) -> Machine {
    let mut machine = shop(main);
    machine.run(early).unwrap();
    for n in 1..=5 {
        let unlock = Unlock { drop_id: EARLY, account_id: machine.buyer(n), code: CODE };
        machine.run(orders::Command::Unlock(unlock)).unwrap();
    }
    machine
}

fn linked() -> Machine {
    linked_with(main_drop(), early_drop())
}

fn buy_early(machine: &mut Machine, order: u128, buyer: u128, quantity: u32) -> Outcome {
    let (order_id, buyer_id) = (OrderId::from_u128(order), machine.buyer(buyer));
    machine.run(orders::Command::Place(PlaceOrder {
        order_id,
        buyer_id,
        drop_id: EARLY,
        sku: None,
        quantity,
        sources: None,
        metadata: None,
    }))
}

fn pay(machine: &mut Machine, order: u128, buyer: u128, card: u8) -> Status {
    machine.pay(order, buyer).unwrap();
    let card = crate::selling::claims::card_digest(&machine.view, machine.order(order).drop_id, &card.to_string());
    let card = card.unwrap().expect("the drop has a key");
    let created = payments::Outcome::CreatedWithCard { intent_id: format!("pi_{order}"), card, card_for_code: None };
    match machine.report(order, created).unwrap().0.status {
        Status::Paying => machine.report(order, payments::Outcome::Succeeded).unwrap().0.status,
        declined => declined,
    }
}

fn open(machine: &mut Machine) {
    machine.now = OPENS_AT;
    machine.tick();
}

fn get(machine: &Machine, id: DropId) -> Drop {
    drops::get(&machine.view, id).unwrap().unwrap()
}

/// The stock and the available units of each variant, after checking that the ledger adds up to them.
fn counts(machine: &Machine, id: DropId) -> Vec<(u64, u64)> {
    let mut summed: Vec<(u64, u64)> = Vec::new();
    for movement in orders::movements(&machine.view, id, 0, 1_000).unwrap().0 {
        let (item, units) = (usize::from(movement.item), movement.quantity);
        if movement.kind == MovementKind::Stocked {
            summed.truncate(item);
            summed.push((0, 0));
        }
        let (stock, available) = summed[item];
        summed[item] = match movement.kind {
            MovementKind::Stocked | MovementKind::Restocked => (stock + units, available + units),
            MovementKind::GivenBack => (stock, available + units),
            MovementKind::Held | MovementKind::Offered => (stock, available - units),
            MovementKind::SetAside => (stock - units, available - units),
        };
    }
    let stock = drops::stock(&machine.view, id).unwrap();
    assert_eq!(summed, stock.0.iter().map(|item| (item.stock, item.available)).collect::<Vec<_>>());
    summed
}

fn misfit() -> Outcome {
    Err(Rejection::BadEarlyAccess.into())
}

#[test]
fn unsold_units_move_when_the_main_drop_opens() {
    let mut machine = linked();
    assert_eq!(get(&machine, EARLY).ends_at, OPENS_AT);
    buy_early(&mut machine, 1, 1, 1).unwrap();
    open(&mut machine);
    assert_eq!((counts(&machine, EARLY), counts(&machine, MAIN)), (vec![(1, 0)], vec![(3, 3)]));
    let early = get(&machine, EARLY);
    assert_eq!((early.phase, early.moved_units, early.set_aside), (Phase::Ended, Some(2), None));
    assert_eq!(machine.event_count("Ended"), 1);
}

#[test]
fn the_first_purchases_get_moved_units_without_a_tick() {
    let mut machine = linked();
    machine.now = OPENS_AT;
    assert_eq!(buy_early(&mut machine, 1, 1, 1), Err(orders::Rejection::Ended.into()));
    assert_eq!(machine.join(2, 1, 1), Err(waitlist::Rejection::UnitsAvailable.into()));
    // In one entry they share their writes.
    let mut batch = BatchBuilder::new();
    for (order, buyer, quantity) in [(3, 1, 2), (4, 2, 1), (5, 3, 2), (6, 4, 1)] {
        batch.push(&codec::encode(&Request::new("test", machine.place_command(order, buyer, None, quantity))));
    }
    let mut writes = WriteBuffer::default();
    let applied = apply(&machine.view, &mut writes, machine.index + 1, &batch.finish(machine.now)).unwrap();
    machine.view.apply_writes(&mut writes);
    invariants::check(&machine.view).unwrap();
    let placed: Vec<bool> = applied.outcomes.iter().map(|outcome| outcome.result.is_ok()).collect();
    assert_eq!(placed, [true, false, true, false]);
    assert_eq!((counts(&machine, EARLY), counts(&machine, MAIN)), (vec![(0, 0)], vec![(4, 0)]));
    assert_eq!((get(&machine, EARLY).phase, get(&machine, MAIN).sold_out), (Phase::Ended, true));
}

#[test]
fn account_mailbox_and_card_have_one_limit_in_both_drops() {
    let mut machine = linked();
    buy_early(&mut machine, 1, 1, 2).unwrap();
    assert_eq!(pay(&mut machine, 1, 1, 7), Status::Confirmed);
    open(&mut machine);
    assert_eq!(machine.place(2, 1, 1), Err(orders::Rejection::LimitReached { limit: 2 }.into()));
    assert_eq!(machine.place(2, 2, 1), Err(orders::Rejection::MailboxLimitReached { limit: 2 }.into()));
    machine.place(2, 3, 1).unwrap();
    assert_ne!(pay(&mut machine, 2, 3, 7), Status::Confirmed);
    machine.place(3, 4, 1).unwrap();
    assert_eq!(pay(&mut machine, 3, 4, 8), Status::Confirmed);
}

#[test]
fn units_that_come_back_later_go_to_the_main_waitlist_first() {
    let mut machine = linked_with(Schedule { hold_ms: 600_000, ..main_drop() }, early_drop());
    buy_early(&mut machine, 1, 1, 2).unwrap();
    buy_early(&mut machine, 2, 3, 1).unwrap();
    open(&mut machine);
    machine.place(3, 4, 1).unwrap();
    machine.join(4, 5, 1).unwrap();
    machine.now = machine.order(1).hold_expires_at;
    machine.tick();
    assert_eq!((machine.order(4).drop_id, machine.order(4).status), (MAIN, Status::Reserved));
    assert_eq!((counts(&machine, EARLY), counts(&machine, MAIN)), (vec![(0, 0)], vec![(4, 2)]));
    machine.place(5, 1, 2).expect("the limit was released with the units");
}

#[test]
fn a_variant_of_early_access_alone_is_added_to_the_main_drop() {
    let mut machine = linked_with(main_drop(), Schedule { items: items(&[("m", 2), ("s", 3)]), ..early_drop() });
    assert_eq!(counts(&machine, MAIN), [(1, 1), (0, 0)]);
    machine.run(Edit { items: Some(items(&[("l", 5), ("s", 1)])), ..empty_edit() }).unwrap();
    open(&mut machine);
    assert_eq!(counts(&machine, MAIN), [(5, 5), (4, 4), (2, 2)]);
}

#[test]
fn with_a_draw_units_move_when_entries_close() {
    let draw = draw_terms(Machine::default().now);
    let closes_at = draw.closes_at;
    let mut machine =
        linked_with(Schedule { starts_at: None, draw: Some(Box::new(draw)), ..main_drop() }, early_drop());
    buy_early(&mut machine, 1, 1, 1).unwrap();
    machine.tick();
    assert_eq!((get(&machine, EARLY).ends_at, counts(&machine, MAIN)), (closes_at, vec![(1, 1)]));
    machine.close_draw();
    assert_eq!(counts(&machine, MAIN), [(3, 3)]);
}

#[test]
fn early_access_must_fit_its_main_drop() {
    let mut machine = shop(main_drop());
    machine.run(products::Command::Create(product(2, 1))).unwrap();
    machine.run(accounts::Command::Register(account(9, Role::Creator))).unwrap();
    machine.run(products::Command::Create(product(9, 9))).unwrap();
    machine.run(Schedule { drop_id: DropId::from_u128(3), starts_at: None, ..main_drop() }).unwrap();
    for wrong in [
        Schedule { main_drop_id: Some(DropId::from_u128(8)), ..early_drop() },
        Schedule { main_drop_id: Some(DropId::from_u128(3)), ..early_drop() },
        Schedule { product_id: ProductId::from_u128(2), ..early_drop() },
        Schedule { product_id: ProductId::from_u128(9), creator_id: AccountId::from_u128(9), ..early_drop() },
        Schedule { per_customer_limit: 1, ..early_drop() },
        Schedule { terms: Some(protection()), ..early_drop() },
        Schedule { terms: Some(NewTerms { code: Some(CODE), ..NewTerms::default() }), ..early_drop() },
        Schedule { starts_at: Some(OPENS_AT), ..early_drop() },
        Schedule { ends_at: Some(OPENS_AT.after_ms(1)), ..early_drop() },
    ] {
        assert_eq!(machine.run(wrong.clone()), misfit(), "{wrong:?}");
    }
    machine.run(early_drop()).unwrap();
    assert_eq!(machine.run(Schedule { drop_id: DropId::from_u128(4), ..early_drop() }), misfit());
}

#[test]
fn the_link_is_ignored_before_state_version_4() {
    let state = |main_drop_id| {
        let mut machine = Machine::at_version(3).and_product();
        machine.run(main_drop()).unwrap();
        machine.run(Schedule { main_drop_id, ..early_drop() }).unwrap();
        machine.view
    };
    assert_eq!(state(Some(MAIN)), state(None));
}

#[test]
fn limit_protection_and_end_follow_the_main_drop() {
    let mut machine = linked_with(main_drop(), Schedule { starts_at: Some(Timestamp(1_000_500)), ..early_drop() });
    let limit = |limit| Edit { per_customer_limit: Some(limit), ..empty_edit() };
    let cards = |per_card| Edit { terms: Some(NewTerms { per_card, ..NewTerms::default() }), ..empty_edit() };
    let start = |at| Edit { starts_at: Some(at), ..empty_edit() };
    for own in [limit(3), cards(Some(false)), Edit { ends_at: Some(OPENS_AT.after_ms(1)), ..empty_edit() }] {
        assert_eq!(machine.run(Edit { drop_id: EARLY, ..own }), misfit());
    }
    assert_eq!(machine.run(start(Timestamp(1_000_500))), misfit());
    for edit in [limit(1), cards(Some(false)), start(OPENS_AT.after_ms(500))] {
        machine.run(edit).unwrap();
    }
    open(&mut machine);
    let early = get(&machine, EARLY);
    assert_eq!((early.phase, early.per_customer_limit, early.limits_cards()), (Phase::Live, 1, false));
    machine.run(limit(2)).unwrap();
    buy_early(&mut machine, 1, 1, 2).unwrap();
    assert_eq!(machine.run(limit(1)), Err(Rejection::LimitNotRaised { limit: 2 }.into()));
    assert_eq!(machine.run(cards(Some(true))), misfit());
}

#[test]
fn cancelling_the_main_drop_cancels_early_orders_too() {
    for is_open in [false, true] {
        let mut machine = linked();
        buy_early(&mut machine, 1, 1, 1).unwrap();
        pay(&mut machine, 1, 1, 7);
        if is_open {
            open(&mut machine);
        }
        machine.run(drops::Cancel(change_status())).unwrap();
        machine.tick();
        assert_eq!((get(&machine, EARLY).phase, machine.order(1).status), (Phase::Cancelled, Status::Refunding));
    }
}

#[test]
fn units_of_ended_or_cancelled_early_access_still_move() {
    let change = ChangeStatus { drop_id: EARLY, ..change_status() };
    for command in [drops::Command::End(change.clone()), drops::Command::Cancel(change)] {
        let mut machine = linked();
        machine.run(Command::from(command)).unwrap();
        assert_eq!(counts(&machine, MAIN), [(1, 1)]);
        open(&mut machine);
        assert_eq!(counts(&machine, MAIN), [(4, 4)]);
    }
}

#[test]
fn a_takedown_of_either_drop_stops_both() {
    for subject in [MAIN, EARLY].map(Subject::Drop) {
        let mut machine = linked();
        machine.run(TakeDown { subject, ground: Ground::Terms, reason: "A copy".into() }).unwrap();
        assert_eq!(buy_early(&mut machine, 1, 1, 1), Err(orders::Rejection::Paused.into()));
        open(&mut machine);
        assert_eq!(machine.place(1, 1, 1), Err(orders::Rejection::Paused.into()));
        machine.run(Restore { subject }).unwrap();
        assert_eq!((get(&machine, EARLY).phase, counts(&machine, MAIN)), (Phase::Ended, vec![(4, 4)]));
        machine.place(1, 1, 2).unwrap();
    }
}

#[test]
fn early_buyers_hear_of_a_delay_of_the_main_drop() {
    let early = Schedule { terms: Some(NewTerms { code: Some(CODE), ..terms() }), ..early_drop() };
    let mut machine = linked_with(Schedule { terms: Some(terms()), ..main_drop() }, early);
    let delay = Delay { drop_id: MAIN, creator_id: drop(1).creator_id, ships_by: 30, reason: "Glass broke".into() };
    machine.run(delay).unwrap();
    assert_eq!((get(&machine, EARLY).terms.unwrap().ships_by, machine.event_count("Delayed")), (Some(30), 2));
}
