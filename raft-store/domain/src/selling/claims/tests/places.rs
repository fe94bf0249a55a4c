use super::cards::pay_with;
use super::{change_email, protected, shop};
use crate::OrderId;
use crate::books::payments::Stage;
use crate::machine::state_machine::testing::{Machine, draw_terms};
use crate::people::accounts;
use crate::selling::drops::Schedule;
use crate::selling::orders::Status;
use crate::selling::{draws, orders, waitlist};

fn draw(stock: u64) -> Machine {
    let draw = Some(Box::new(draw_terms(Machine::default().now)));
    shop(4, Schedule { draw, ..protected(stock, 1) })
}

fn has_order(machine: &Machine, order: u128) -> bool {
    orders::get(&machine.view, OrderId::from_u128(order)).expect("in-memory reads do not fail").is_some()
}

#[test]
fn a_mailbox_has_one_place_on_the_waitlist_and_its_offer_counts() {
    let mut machine = shop(4, protected(1, 1));
    machine.place(1, 4, 1).expect("it is within the limit");
    machine.join(2, 1, 1).expect("it is sold out");
    machine.join(2, 1, 1).expect("joining again keeps the place");
    assert_eq!(machine.join(3, 2, 1), Err(waitlist::Rejection::MailboxWaiting.into()));
    machine.leave(1);
    machine.join(3, 2, 1).expect("the place is free");
    machine.cancel(1, 4).expect("it is reserved");
    assert_eq!(machine.order(3).status, Status::Reserved);
    assert_eq!(machine.join(4, 3, 1), Err(waitlist::Rejection::MailboxLimitReached { limit: 1 }.into()));
}

#[test]
fn a_waiter_is_passed_over_if_the_mailbox_is_at_its_limit_or_unconfirmed() {
    let mut machine = shop(4, protected(2, 1));
    machine.place(1, 1, 1).expect("it is within the limit");
    machine.place(2, 4, 1).expect("it is within the limit");
    machine.join(3, 5, 1).expect("it is sold out");
    machine.join(4, 6, 1).expect("it is sold out");
    change_email(&mut machine, 5, "kim+5@example.com", true);
    change_email(&mut machine, 6, "anybody@example.com", false);
    machine.cancel(2, 4).expect("it is reserved");
    assert!(!has_order(&machine, 3) && !has_order(&machine, 4));
    assert_eq!(machine.counts(), (1, 1, 0));
}

#[test]
fn a_mailbox_enters_a_draw_once() {
    let mut machine = draw(1);
    let entered = Err(draws::Rejection::MailboxEntered.into());
    machine.enter(1, 1).expect("it is open");
    machine.enter(1, 1).expect("an entry can be changed");
    assert_eq!(machine.enter(2, 1), entered);
    machine.leave_draw(1).expect("it is open");
    machine.enter(2, 1).expect("the place is free");
    assert_eq!(machine.enter(1, 1), entered);
    change_email(&mut machine, 2, "other@example.com", true);
    machine.enter(2, 1).expect("an entry can be changed");
    assert_eq!(machine.enter(3, 1), entered, "the entry keeps its mailbox");
    machine.run(accounts::Command::Close(accounts::Close { account_id: machine.buyer(2) })).expect("it exists");
    machine.enter(3, 1).expect("a closed account is left out");
    machine.close_draw();
    let sealed = draws::get(&machine.view, protected(1, 1).drop_id).expect("in-memory reads do not fail");
    assert_eq!(sealed.map(|draw| draw.entrants), Some(1));
}

#[test]
fn a_mailbox_enters_once_without_a_limit_since_version_5() {
    for version in [4, 5] {
        let draw = Some(Box::new(draw_terms(Machine::default().now)));
        let mut machine = shop(version, Schedule { draw, ..protected(2, 0) });
        machine.enter(1, 1).expect("it is open");
        assert_eq!(machine.enter(2, 1).err(), (version == 5).then_some(draws::Rejection::MailboxEntered.into()));
        machine.close_draw();
        machine.finish_draw();
        assert!(has_order(&machine, 101));
    }
}

#[test]
fn a_confirmed_mailbox_enters_any_waiting_room_once() {
    let options = crate::selling::drops::DropOptions::default().waiting_room(Some(true));
    let starts_at = Some(Machine::default().now.after_ms(60_000));
    let mut machine = shop(5, Schedule { options, starts_at, terms: None, ..protected(2, 1) });
    machine.enter(1, 1).expect("it is open");
    assert_eq!(machine.enter(2, 1), Err(draws::Rejection::MailboxEntered.into()));
    machine.open_room(1_000);
    assert!(has_order(&machine, 101));
}

#[test]
fn the_unit_of_a_winner_without_another_card_moves_on() {
    let mut machine = draw(2);
    for buyer in 4..=6 {
        machine.enter(buyer, 1).expect("it is open");
    }
    machine.close_draw();
    machine.finish_draw();
    let (winners, waiting): (Vec<u128>, Vec<u128>) = (104..=106).partition(|order| has_order(&machine, *order));
    pay_with(&mut machine, winners[0], "visa");
    assert_eq!(pay_with(&mut machine, winners[1], "visa").1.stage, Stage::Declined);
    machine.cancel(winners[1], winners[1] - 100).expect("it is reserved");
    assert_eq!(machine.order(waiting[0]).status, Status::Reserved);
}
