//! Units that early access and reruns take from another drop.

use super::*;
use crate::operating::restore_marker::{self, RestoreMarker};
use crate::selling::drops::{ShelfUse, Status, UnitsFrom};

const RERUN: DropId = DropId::from_u128(3);

fn taking(drop_id: DropId, units: u64) -> Option<Box<UnitsFrom>> {
    Some(Box::new(UnitsFrom { drop_id, items: items(&[("s", units)]) }))
}

/// Early access to both units of the main drop.
fn first_pick(starts_at: Option<Timestamp>) -> Machine {
    let early = Schedule { starts_at, items: items(&[("s", 2)]), units_from: taking(MAIN, 2), ..early_drop() };
    let mut machine = shop(Schedule { items: items(&[("s", 2)]), ..main_drop() });
    machine.run(early).unwrap();
    machine
}

fn rerun(n: u128, stock: u64, units_from: Option<Box<UnitsFrom>>) -> Schedule {
    Schedule { items: items(&[("s", stock)]), units_from, ..drop(n) }
}

fn change(drop_id: DropId) -> ChangeStatus {
    ChangeStatus { drop_id, ..change_status() }
}

#[test]
fn a_main_drop_without_units_is_sold_out_only_if_early_access_leaves_none() {
    for (bought, status) in [(1, Status::Live), (2, Status::SoldOut)] {
        let mut machine = first_pick(None);
        assert_eq!((counts(&machine, MAIN), counts(&machine, EARLY)), (vec![(0, 0)], vec![(2, 2)]));
        machine
            .run(orders::Command::Unlock(Unlock { drop_id: EARLY, account_id: machine.buyer(1), code: CODE }))
            .unwrap();
        buy_early(&mut machine, 1, 1, bought).unwrap();
        open(&mut machine);
        assert_eq!((get(&machine, MAIN).status(), machine.event_count("Restocked")), (status, 0));
    }
}

#[test]
fn early_access_that_is_cancelled_before_its_start_unlocks_the_main_drop() {
    let mut machine = first_pick(Some(Timestamp(1_000_500)));
    machine.run(drops::Cancel(change(EARLY))).unwrap();
    assert_eq!((counts(&machine, MAIN), get(&machine, MAIN).early_drop_id), (vec![(2, 2)], None));
    machine.run(Edit { per_customer_limit: Some(1), ..empty_edit() }).unwrap();
    machine.run(Schedule { drop_id: RERUN, per_customer_limit: 1, ..early_drop() }).unwrap();
    open(&mut machine);
    assert_eq!(counts(&machine, MAIN), [(5, 5)]);
}

#[test]
fn a_rerun_takes_what_is_left_once() {
    let mut machine = linked();
    let still_planned = Rejection::WrongStatus { status: Status::Upcoming };
    assert_eq!(machine.run(rerun(3, 1, taking(MAIN, 1))), Err(still_planned.into()));
    machine.run(drops::Cancel(change(MAIN))).unwrap();
    for wrong in [taking(EARLY, 1), taking(MAIN, 0), taking(MAIN, 4), taking(DropId::from_u128(9), 1)] {
        assert_eq!(machine.run(rerun(3, 3, wrong)), Err(Rejection::BadSource.into()));
    }
    let rest_is_new = Some(Box::new(ShelfUse { from_shelf: items(&[("s", 0)]), ..ShelfUse::default() }));
    machine.run(Schedule { shelf: rest_is_new, ..rerun(3, 10, taking(MAIN, 3)) }).unwrap();
    assert_eq!([EARLY, MAIN, RERUN].map(|id| counts(&machine, id)[0]), [(0, 0), (1, 1), (10, 10)]);
    let gone = Rejection::UnitsGone { sku: "s".into(), left: 1, moved_to: Some(RERUN) };
    assert_eq!(machine.run(rerun(4, 3, taking(MAIN, 3))), Err(gone.into()));
    machine.run(rerun(4, 1, taking(MAIN, 1))).unwrap();
    let moved = get(&machine, MAIN).moved_item(0).map(|moved| (moved.units, moved.drop_id));
    assert_eq!(moved, Some((4, DropId::from_u128(4))));
}

#[test]
fn after_a_restore_the_main_drop_waits_for_its_paused_early_access() {
    for is_resumed in [false, true] {
        let mut machine = first_pick(None);
        let marker = RestoreMarker { from: machine.index, to: machine.index + 1_000 };
        let mut writes = WriteBuffer::default();
        restore_marker::pause_drops(&machine.view, &mut writes, marker).unwrap();
        machine.view.apply_writes(&mut writes);
        machine.index = marker.to;
        machine.tick();
        if is_resumed {
            machine.run(drops::Resume(change(EARLY))).unwrap();
        }
        machine.now = OPENS_AT;
        assert_eq!(machine.place(1, 1, 1).is_ok(), is_resumed);
        machine.tick();
        assert_eq!(restore_marker::has_paused(&machine.view, &get(&machine, MAIN)).unwrap(), !is_resumed);
        if !is_resumed {
            machine.run(drops::Resume(change(MAIN))).unwrap();
            machine.place(2, 1, 2).unwrap();
        }
    }
}

#[test]
fn a_piece_is_taken_only_from_the_drop_that_got_it_last() {
    let by_hand = DropId::from_u128(2);
    let gone = || Rejection::UnitsGone { sku: "s".into(), left: 0, moved_to: Some(by_hand) };
    let mut machine = shop(rerun(1, 1, None));
    machine.run(drops::End(change(MAIN))).unwrap();
    machine.run(rerun(2, 1, None)).unwrap();
    assert_eq!(machine.run(rerun(3, 1, taking(MAIN, 1))), Err(gone().into()));
    machine.run(drops::End(change(by_hand))).unwrap();
    assert_eq!(machine.run(rerun(3, 1, taking(MAIN, 1))), Err(gone().into()));
    machine.run(rerun(3, 1, taking(by_hand, 1))).unwrap();
}

#[test]
fn a_piece_is_not_taken_while_an_older_drop_offers_or_holds_it() {
    let newer = DropId::from_u128(2);
    let gone = || Rejection::UnitsGone { sku: "s".into(), left: 0, moved_to: Some(MAIN) };
    let mut machine = shop(rerun(1, 1, None));
    machine.run(rerun(2, 1, None)).unwrap();
    machine.run(drops::End(change(newer))).unwrap();
    assert_eq!(machine.run(rerun(3, 1, taking(newer, 1))), Err(gone().into()));
    machine.place(1, 1, 1).unwrap();
    machine.run(drops::End(change(MAIN))).unwrap();
    assert_eq!(machine.run(rerun(3, 1, taking(newer, 1))), Err(gone().into()));
    machine.cancel(1, 1).unwrap();
    machine.run(rerun(3, 1, taking(newer, 1))).unwrap();
}

#[test]
fn early_access_with_the_units_of_a_draw_ends_when_entries_open() {
    let draw = Some(Box::new(draw_terms(OPENS_AT)));
    let main = Schedule { items: items(&[("s", 2)]), draw, ..main_drop() };
    let early = Schedule { items: items(&[("s", 2)]), units_from: taking(MAIN, 2), ..early_drop() };
    let mut machine = linked_with(main, early);
    assert_eq!(get(&machine, EARLY).ends_at, OPENS_AT);
    buy_early(&mut machine, 1, 1, 1).unwrap();
    open(&mut machine);
    assert_eq!(buy_early(&mut machine, 2, 3, 1), Err(orders::Rejection::Ended.into()));
    assert_eq!(counts(&machine, MAIN), [(1, 1)]);
    machine.cancel(1, 1).unwrap();
    assert_eq!(counts(&machine, MAIN), [(2, 2)]);
}

#[test]
fn early_access_cannot_take_units_from_a_draw_that_is_open() {
    let draw = Some(Box::new(draw_terms(Machine::default().now)));
    let mut machine = shop(Schedule { starts_at: None, draw, ..main_drop() });
    assert_eq!(machine.run(Schedule { units_from: taking(MAIN, 1), ..early_drop() }), misfit());
}
