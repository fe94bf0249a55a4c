//! Tells the entrants who did not win. Winners hear of their offers.

use super::{Draw, EntrantStatus, table};
use crate::foundation::transaction::Tx;
use crate::people::accounts;
use crate::selling::drops::{Drop, Phase};
use crate::selling::waitlist;
use crate::{Entry, FatalError};

/// How long the results wait while units are still being offered, and while the drop is paused.
const OFFERING_DELAY_MS: u64 = 100;
const PAUSED_DELAY_MS: u64 = 10_000;

/// Emits `waitlist::NotDrawn` for those of the next `limit` entrants who have won nothing. It begins once every unit
/// is offered, since any of them may win until then. Returns the number of entrants, at least 1.
pub(super) fn announce(
    tx: &mut Tx,
    entry: &Entry,
    drop: &Drop,
    mut draw: Draw,
    limit: usize,
) -> Result<usize, FatalError> {
    let due_before = draw.due_at;
    // The waitlists are closed, so nobody is in line.
    if matches!(drop.phase, Phase::Ended | Phase::Cancelled) {
        table::put(tx, drop.id, &Draw { due_at: None, after: None, ..draw }, due_before);
        return Ok(1);
    }
    if draw.results_at.is_none() && waitlist::has_offers_to_make(tx, drop)? {
        let delay = if drop.phase == Phase::Live { OFFERING_DELAY_MS } else { PAUSED_DELAY_MS };
        table::put(tx, drop.id, &Draw { due_at: Some(entry.now.after_ms(delay)), ..draw }, due_before);
        return Ok(1);
    }
    draw.results_at.get_or_insert(entry.now);
    let page = table::entrants(tx, drop.id, draw.after, limit)?;
    for (_, entrant) in page.iter().filter(|(_, entrant)| entrant.status == EntrantStatus::In) {
        let account_id = entrant.account_id;
        let has_won = waitlist::offer_of(tx, drop.id, account_id)?.is_some();
        if !has_won && waitlist::is_waiting(tx, drop.id, account_id)? && !accounts::is_marked_disabled(tx, account_id)?
        {
            tx.emit(waitlist::Event::NotDrawn { drop_id: drop.id, creator_id: drop.creator_id, account_id });
        }
    }
    match page.last().filter(|_| page.len() == limit) {
        Some((alias, _)) => draw.after = Some(*alias),
        None => (draw.after, draw.due_at) = (None, None),
    }
    table::put(tx, drop.id, &draw, due_before);
    Ok(page.len().max(1))
}

#[cfg(test)]
mod tests {
    use crate::selling::drops;
    use std::collections::BTreeSet;

    use super::*;
    use crate::machine::state_machine::testing::{Machine, change_status, draw_terms, drop};
    use crate::notifying::messaging::{self, Kind};
    use crate::notifying::notifications;
    use crate::selling::draws::Stage;
    use crate::{AccountId, Event};

    fn sealed(mut machine: Machine, entrants: u128) -> Machine {
        for buyer in 1..=entrants {
            machine.enter(buyer, 1).expect("it is open");
        }
        machine.close_draw();
        machine
    }

    fn told(machine: &Machine) -> Vec<AccountId> {
        let account = |event: &Event| match event {
            Event::Waitlist(waitlist::Event::NotDrawn { account_id, .. }) => Some(*account_id),
            _ => None,
        };
        let mut told: Vec<_> = machine.events.iter().filter_map(account).collect();
        told.sort();
        told
    }

    fn waiting(machine: &Machine) -> Vec<AccountId> {
        let accounts: BTreeSet<_> = machine.waiting().into_iter().map(|buyer| machine.buyer(buyer)).collect();
        accounts.into_iter().collect()
    }

    #[test]
    fn each_entrant_without_an_offer_is_told_once_whatever_the_size_of_ticks() {
        for budget in [1, 2, 1_000] {
            let mut machine = sealed(Machine::with_draw(4), 9);
            let terms = machine.announced_draw();
            machine.now = terms.round_at;
            machine.hand_in(terms.round).expect("it is the announced round");
            for _ in 0..2 {
                machine.settle(budget);
                machine.now.0 += OFFERING_DELAY_MS;
            }
            assert_eq!((told(&machine).len(), told(&machine)), (5, waiting(&machine)), "{budget}");
            assert_eq!((machine.draw().due_at, machine.draw().after), (None, None));
            let all = notifications::all(&machine.view).expect("in-memory reads do not fail");
            let is_lost = |event| notifications::Kind::of(event) == Some(notifications::Kind::DrawLost);
            assert_eq!(all.iter().filter(|(_, notification)| is_lost(&notification.event)).count(), 5);
        }
    }

    #[test]
    fn results_wait_while_the_drop_is_paused_and_end_with_it() {
        for is_resumed in [true, false] {
            let mut machine = sealed(Machine::with_draw(1), 3);
            machine.run(drops::Command::Pause(change_status())).expect("it is live");
            machine.finish_draw();
            assert_eq!(told(&machine), [], "the winner has no offer yet");
            let next = if is_resumed { drops::Command::Resume } else { drops::Command::End };
            machine.run(next(change_status())).expect("it is paused");
            machine.now.0 += PAUSED_DELAY_MS;
            machine.settle(1_000);
            assert_eq!(told(&machine).len(), if is_resumed { 2 } else { 0 });
            assert_eq!((machine.draw().stage, machine.draw().due_at), (Stage::Drawn, None));
        }
    }

    #[test]
    fn nobody_is_told_before_state_version_4() {
        let mut machine = Machine::at_version(3).and_product();
        let items = vec![drops::NewItem { sku: "default".into(), stock: 1 }];
        let schedule = drops::Schedule { draw: Some(Box::new(draw_terms(machine.now))), items, ..drop(1) };
        machine.run(drops::Command::Schedule(schedule)).expect("the creator is allowed");
        let mut machine = sealed(machine, 3);
        machine.finish_draw();
        assert_eq!((machine.waiting().len(), told(&machine), machine.draw().results_at), (2, vec![], None));
    }

    #[test]
    fn the_results_begin_one_broadcast_however_often_they_are_announced() {
        let mut machine = sealed(Machine::with_draw(1), 3);
        machine.announce(Kind::Draw);
        machine.finish_draw();
        let results_at = machine.now;
        for _ in 0..2 {
            machine.announce(Kind::Draw);
            let broadcast = messaging::broadcast(&machine.view, drop(1).drop_id, Kind::Draw);
            let broadcast = broadcast.expect("in-memory reads do not fail");
            assert_eq!(broadcast.map(|broadcast| broadcast.created_at), Some(results_at));
            machine.now.0 += 5;
        }
    }
}
