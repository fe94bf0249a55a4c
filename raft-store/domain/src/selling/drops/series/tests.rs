use super::{LISTED_RUNS_MAX, Repeat, Series, SetFresh};
use crate::machine::state_machine::testing::{Machine, drop};
use crate::selling::drops::{self, ChangeStatus, Command, Drop, NewTerms, Onward, Rejection, Schedule, current_run};
use crate::{DAY_MS, DropId, ProductId};

fn shop() -> Machine {
    let mut machine = Machine::with_product();
    machine.run(drop(1)).expect("the creator may sell");
    machine
}

fn answering(n: u128, original: u128, is_fresh: Option<bool>) -> Schedule {
    let repeat = Repeat { drop_id: DropId::from_u128(original), is_fresh, is_only_once: true, fresh_products: None };
    Schedule { repeats: Some(Box::new(repeat)), ..drop(n) }
}

fn repeat(n: u128, original: u128) -> Schedule {
    answering(n, original, None)
}

fn stored(machine: &Machine, n: u128) -> Drop {
    drops::get(&machine.view, DropId::from_u128(n)).expect("reads succeed").expect("it exists")
}

fn runs(machine: &Machine) -> Vec<Drop> {
    let series = Series::of(&machine.view, &stored(machine, 1)).expect("reads succeed");
    series.runs(&machine.view).expect("reads succeed")
}

fn change(machine: &mut Machine, n: u128, command: fn(ChangeStatus) -> Command) {
    let change = ChangeStatus { drop_id: DropId::from_u128(n), creator_id: drop(n).creator_id };
    machine.run(command(change)).expect("it is not over");
}

#[test]
fn run_is_published_once_unless_it_was_cancelled() {
    let mut machine = shop();
    machine.run(repeat(2, 1)).expect("it is the first repeat");
    assert_eq!(machine.run(repeat(3, 1)), Err(Rejection::RunExists { drop_id: DropId::from_u128(2) }.into()));

    change(&mut machine, 2, Command::Cancel);
    machine.run(repeat(3, 1)).expect("the other one is cancelled");
    machine.run(repeat(4, 3)).expect("the last run can be repeated");
    assert_eq!(stored(&machine, 4).as_run().series_id, DropId::from_u128(1));
    assert_eq!(machine.run(repeat(5, 9)), Err(Rejection::BadRepeat.into()));
}

#[test]
fn repeat_is_ignored_before_state_version_7() {
    let mut machine = Machine::at_version(6).and_product();
    machine.run(repeat(1, 9)).expect("older programs do not know the field");
    assert_eq!(stored(&machine, 1).run, None);
}

#[test]
fn answer_is_remembered_and_a_correction_revives_no_older_run() {
    let mut machine = shop();
    change(&mut machine, 1, Command::End);
    machine.run(answering(2, 1, Some(true))).expect("it is the first repeat");
    change(&mut machine, 2, Command::End);
    machine.run(repeat(3, 2)).expect("the last run can be repeated");
    assert_eq!([1, 2, 3].map(|n| stored(&machine, n).is_fresh(drop(n).product_id)), [true; 3]);

    let correction = SetFresh {
        drop_id: DropId::from_u128(3),
        creator_id: drop(3).creator_id,
        is_fresh: false,
        fresh_products: None,
    };
    machine.run(correction).expect("it is the creator's");
    machine.run(repeat(4, 3)).expect("the last run can be repeated");
    assert_eq!([1, 2, 3, 4].map(|n| stored(&machine, n).is_fresh(drop(n).product_id)), [true, true, false, false]);
}

#[test]
fn fresh_products_are_remembered_and_a_correction_revives_no_older_run() {
    let mut machine = shop();
    let product_id = drop(1).product_id;
    let answer = |n: u128, products: Vec<ProductId>| SetFresh {
        drop_id: DropId::from_u128(n),
        creator_id: drop(n).creator_id,
        is_fresh: false,
        fresh_products: Some(products),
    };
    assert_eq!(machine.run(answer(1, vec![product_id; drops::ITEMS_MAX + 1])), Err(Rejection::BadField.into()));

    machine.run(answer(1, vec![product_id])).expect("it is the creator's");
    change(&mut machine, 1, Command::End);
    machine.run(repeat(2, 1)).expect("it is the first repeat");
    assert!(stored(&machine, 2).is_fresh(product_id));

    machine.run(answer(2, vec![ProductId::from_u128(999)])).expect("it is the creator's");
    assert_eq!([1, 2].map(|n| stored(&machine, n).is_fresh(product_id)), [true, false]);
}

#[test]
fn current_run_sells_or_opens_next_and_needs_no_code() {
    let mut machine = shop();
    let current = |machine: &Machine| current_run(&stored(machine, 1), &runs(machine)).map(|run| run.id);
    let starts_at = Some(machine.now.after_ms(DAY_MS));
    machine.run(Schedule { starts_at, ..repeat(2, 1) }).expect("it is the first repeat");
    let terms = Some(NewTerms { code: Some([7; 16]), ..NewTerms::default() });
    machine.run(Schedule { terms, ..repeat(3, 2) }).expect("the last run can be repeated");
    assert_eq!(current(&machine), Some(DropId::from_u128(1)));

    change(&mut machine, 1, Command::End);
    assert_eq!(current(&machine), Some(DropId::from_u128(2)));

    change(&mut machine, 2, Command::Cancel);
    let onward = Onward::of(&machine.view, &stored(&machine, 1), &runs(&machine)).expect("reads succeed");
    assert!(onward.drop.is_none() && onward.items.is_empty(), "{onward:?}");
}

#[test]
fn series_lists_a_bounded_number_of_runs() {
    let mut machine = shop();
    for n in 2..=LISTED_RUNS_MAX as u128 + 2 {
        machine.run(repeat(n, n - 1)).expect("the last run can be repeated");
    }
    assert_eq!(runs(&machine).len(), LISTED_RUNS_MAX);
}

#[test]
fn only_drops_from_before_state_version_7_have_their_own_prices() {
    let mut machine = Machine::at_version(1).and_product();
    machine.run(drop(1)).expect("the creator may sell");
    machine.activate_latest_version();
    machine.now.0 += 1;
    machine.run(repeat(2, 1)).expect("it is the first repeat");
    let has_own_prices = |n| drops::has_own_prices(&machine.view, &stored(&machine, n)).expect("reads succeed");
    assert_eq!([1, 2].map(has_own_prices), [true, false]);
}
