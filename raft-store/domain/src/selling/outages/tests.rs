use super::*;
use crate::DAY_MS;
use crate::books::payments::{Outcome, Stage};
use crate::machine::scheduler;
use crate::machine::state_machine::testing::{Machine, drop, payment_terms};
use crate::operating::members;
use crate::selling::drops::{NewItem, Schedule};

const HOLD_MS: u64 = MINUTE_MS;

fn vases(stock: u64) -> Schedule {
    Schedule { items: vec![NewItem { sku: "default".into(), stock }], hold_ms: HOLD_MS, ..drop(1) }
}

/// Order 1 holds a unit.
fn shop(schedule: Schedule) -> Machine {
    let mut machine = Machine::with_product();
    machine.run(drops::Command::Schedule(schedule)).unwrap();
    machine.place(1, 1, 1).unwrap();
    machine
}

fn pass(machine: &mut Machine, ms: u64) {
    machine.now = machine.now.after_ms(ms);
    machine.tick();
}

fn return_after(machine: &mut Machine, ms: u64) {
    machine.be_down_for(ms);
    machine.tick();
}

fn left_ms(machine: &Machine, order: u128) -> u64 {
    machine.order(order).held_until().since_ms(machine.now)
}

#[test]
fn a_hold_keeps_its_time_whichever_entry_comes_first() {
    let first_entries: [fn(&mut Machine); 2] = [Machine::tick, |machine| assert!(machine.place(2, 2, 1).is_err())];
    for first_entry in first_entries {
        let mut machine = shop(vases(1));
        pass(&mut machine, 20_000);
        machine.be_down_for(DAY_MS);
        first_entry(&mut machine);
        assert_eq!(left_ms(&machine, 1), 40_000);

        pass(&mut machine, 39_999);
        assert_eq!(machine.order(1).status, Status::Reserved);
        pass(&mut machine, 1);
        assert_eq!(machine.order(1).status, Status::Expired);
    }
}

#[test]
fn the_first_entry_can_be_the_payment_although_the_drop_has_ended_meanwhile() {
    let ends_at = Some(Machine::default().now.after_ms(2 * HOLD_MS));
    let mut machine = shop(Schedule { ends_at, ..vases(1) });
    machine.be_down_for(HOUR_MS);
    machine.pay(1, 1).unwrap();
    machine.tick();
    assert_eq!(left_ms(&machine, 1), payment_terms().hold_ms);
}

#[test]
fn an_offer_keeps_its_time() {
    let mut machine = shop(vases(1));
    machine.run(machine.join_command(2, 2, None, 1)).unwrap();
    machine.cancel(1, 1).unwrap();
    let before = left_ms(&machine, 2);
    return_after(&mut machine, HOUR_MS);
    assert_eq!(left_ms(&machine, 2), before);
}

#[test]
fn entries_that_have_piled_up_behind_a_stalled_disk_give_the_time_back_once() {
    let mut machine = shop(vases(1));
    let stalled_at = machine.now;
    for _ in 0..30 {
        machine.silent_since = Some(stalled_at);
        pass(&mut machine, SILENCE_MS);
    }
    assert_eq!(left_ms(&machine, 1), HOLD_MS);
}

#[test]
fn nothing_is_given_back_before_version_8_or_after_lost_writes() {
    let mut old = Machine::at_version(7).and_drop(1);
    old.place(1, 1, 1).unwrap();

    let mut recovered = shop(vases(1));
    recovered.run(members::EvictMembers { node_ids: Vec::new(), last_kept_index: Some(u64::MAX) }).unwrap();

    for mut machine in [old, recovered] {
        return_after(&mut machine, HOUR_MS);
        assert_eq!(machine.order(1).status, Status::Expired);
    }
}

#[test]
fn a_long_hold_gets_only_a_grace_period() {
    let mut machine = shop(Schedule { hold_ms: DAY_MS, ..vases(1) });
    return_after(&mut machine, HOUR_MS);
    assert_eq!(left_ms(&machine, 1), DAY_MS - HOUR_MS);
    return_after(&mut machine, DAY_MS);
    assert_eq!(left_ms(&machine, 1), TIME_LEFT_MAX_MS);
}

#[test]
fn a_hold_ends_in_a_cluster_that_keeps_failing() {
    let mut machine = shop(vases(1));
    for _ in 0..RETURNED_MAX_MS / HOLD_MS {
        return_after(&mut machine, HOLD_MS);
    }
    assert_eq!(machine.order(1).status, Status::Reserved);
    return_after(&mut machine, HOLD_MS);
    assert_eq!(machine.order(1).status, Status::Expired);
}

#[test]
fn an_interrupted_hold_is_no_lapse() {
    for has_outage in [false, true] {
        let mut machine = shop(Schedule { per_customer_limit: 1, ..vases(1) });
        pass(&mut machine, HOLD_MS);
        machine.place(2, 1, 1).unwrap();
        if has_outage {
            return_after(&mut machine, 10_000);
        }
        pass(&mut machine, HOLD_MS);
        assert_eq!(machine.place(3, 1, 1).is_ok(), has_outage);
    }
}

#[test]
fn a_payment_that_is_being_cancelled_still_waits_for_the_gateway() {
    let mut machine = shop(vases(2));
    machine.confirming(2, 2, 1);
    pass(&mut machine, payment_terms().hold_ms);
    return_after(&mut machine, HOUR_MS);
    assert_eq!(machine.payment(2).stage, Stage::Cancelling);
    assert_eq!(machine.report(2, Outcome::Succeeded).unwrap().0.status, Status::Confirmed);
}

#[test]
fn many_holds_are_extended_in_steps_and_none_is_lost_meanwhile() {
    let last = 3 * FIRST_BUDGET as u128;
    let mut machine = shop(vases(1_000));
    for order in 2..=last {
        machine.run_unchecked(machine.place_command(order, order, None, 1)).unwrap();
    }

    machine.be_down_for(5 * HOLD_MS);
    machine.pay(last, last).unwrap();
    assert_eq!((1..last).filter(|order| left_ms(&machine, *order) > 0).count(), FIRST_BUDGET);

    // A second outage finds some holds extended, and others not.
    machine.now = machine.now.after_ms(1_000);
    machine.tick_with(10);
    machine.be_down_for(5 * HOLD_MS);
    while scheduler::is_due(&machine.view, machine.now).unwrap() {
        machine.tick_with(200);
    }
    assert!((1..last).all(|order| left_ms(&machine, order) == HOLD_MS - 1_000));
    assert_eq!(machine.event_count("Expired"), 0);
}

#[test]
fn only_a_near_deadline_needs_a_pulse() {
    let needs_pulse_in = |machine: &Machine, ms| needs_pulse(&machine.view, machine.now.after_ms(ms)).unwrap();
    let mut machine = shop(Schedule { hold_ms: HOUR_MS, ..vases(1) });
    let quiet_ms = HOUR_MS - TIME_LEFT_MAX_MS - SILENCE_MS;
    assert!(!needs_pulse_in(&machine, quiet_ms - 1));
    assert!(needs_pulse_in(&machine, quiet_ms));

    return_after(&mut machine, quiet_ms);
    assert_eq!(machine.order(1).extended_to, None, "a quiet shop is no outage");
    assert!(!needs_pulse_in(&machine, PULSE_MS - 1));
    assert!(needs_pulse_in(&machine, PULSE_MS));

    machine.cancel(1, 1).unwrap();
    assert!(!needs_pulse_in(&machine, PULSE_MS));
}
