//! Empties the waitlists of a drop that is over.

use super::lists::Lists;
use super::{Sequence, Spot, Waiter, losses, parked_waiters, picks, table, version_5};
use crate::foundation::budget::Meter;
use crate::foundation::transaction::Tx;
use crate::selling::claims;
use crate::selling::drops::Drop;
use crate::{DropId, Entry, FatalError, Feature, View};

/// The number of waiters read at a time.
const PAGE_SIZE: usize = 256;

/// Removes waiters and sources of a drop that is over, within a budget of `limit`, and returns the cost. Open
/// offers stay valid.
pub(super) fn close(tx: &mut Tx, entry: &Entry, drop: &Drop, limit: usize) -> Result<usize, FatalError> {
    let mut done = 0;
    while done < limit {
        let Some((item, _)) = table::waitlists(tx, drop.id, 1)?.pop() else { break };
        done += close_waitlist(tx, entry, drop.id, item, limit - done)?;
    }

    done += losses::delete_known_losses(tx, drop.id, limit.saturating_sub(done))?;
    done += claims::delete_sources(tx, drop.id, limit.saturating_sub(done))?;
    Ok(done)
}

/// Removes at most `limit` waiters of one item, and returns the cost.
fn close_waitlist(tx: &mut Tx, entry: &Entry, id: DropId, item: u16, limit: usize) -> Result<usize, FatalError> {
    // Closing the previous waitlist may have changed the drop.
    let drop = table::existing_drop(tx, id)?;
    let mut lists = Lists::new(&drop);

    let mut done = 0;
    while done < limit && lists.read(tx, item)?.total() > 0 {
        for (sequence, waiter) in next_waiters(tx, &mut lists, item, PAGE_SIZE.min(limit - done))? {
            remove(tx, &mut lists, Spot { item, sequence }, &waiter)?;
            done += 1;
            tx.flush();
        }
    }

    // This writes the drop, which is large if it has many items.
    let meter = Meter::start(tx);
    lists.store(tx, entry)?;
    done += meter.cost(tx, 0);
    tx.flush();
    Ok(done)
}

/// The first waiter of a waitlist that is not empty, or a page of parked waiters if only those are left.
fn next_waiters(
    view: &dyn View,
    lists: &mut Lists,
    item: u16,
    page_size: usize,
) -> Result<Vec<(Sequence, Waiter)>, FatalError> {
    if let Some(first) = lists.first(view, item, page_size)? {
        return Ok(vec![first.clone()]);
    }

    let id = lists.drop().id;
    let parked = parked_waiters(view, id, item, page_size)?;
    if parked.is_empty() {
        return Err(FatalError::new("closing a waitlist", format!("waiters of {id} do not exist")));
    }
    Ok(parked.into_iter().map(|(sequence, parked)| (sequence, parked.waiter)).collect())
}

/// Removes a waiter with all their picks.
fn remove(tx: &mut Tx, lists: &mut Lists, spot: Spot, waiter: &Waiter) -> Result<(), FatalError> {
    if !tx.has(Feature::Picks) {
        return version_5::remove_with_entry(tx, lists, spot, waiter);
    }

    let drop = lists.drop();
    let Some(list) = picks::list_of(tx, drop.id, waiter.account_id)? else {
        // Without an entry there are no picks, and only the waiter's own rows are left.
        return version_5::remove_with_entry(tx, lists, spot, waiter);
    };

    losses::tell_of_end(tx, drop, waiter.account_id, &list)?;
    picks::end_all(tx, lists, waiter.account_id, &list)
}

#[cfg(test)]
mod tests {
    use crate::machine::scheduler::is_due;
    use crate::machine::state_machine::testing::{Machine, change_status, drop};
    use crate::selling::drops::Command;
    use crate::selling::orders::Status;
    use crate::selling::waitlist::get;

    #[test]
    fn waitlist_of_an_ended_drop_is_emptied_in_bounded_ticks() {
        for over in [Command::End(change_status()), Command::Cancel(change_status())] {
            let mut machine = Machine::sold_out(1);
            for buyer in 1..=5 {
                machine.join(100 + buyer, buyer, 1).expect("it is sold out");
            }
            machine.run(over).expect("it is live");
            let mut waiting = vec![machine.waiting().len()];
            while is_due(&machine.view, machine.now).expect("in-memory reads do not fail") {
                machine.tick_with(2);
                waiting.push(machine.waiting().len());
            }
            assert!(waiting.windows(2).all(|pair| pair[0] - pair[1] <= 2), "{waiting:?}");
            assert_eq!(waiting.last(), Some(&0));
            let waitlist = get(&machine.view, drop(1).drop_id, 0).expect("in-memory reads do not fail");
            assert_eq!(waitlist.first, waitlist.next, "the next waiter would be the first");
            assert_eq!((machine.event_count("Offered"), machine.position(1)), (0, None));
        }
    }

    #[test]
    fn open_offers_survive_the_end_of_the_drop() {
        let mut machine = Machine::with_product();
        let ends_at = machine.now.after_ms(100_000);
        let ending = crate::selling::drops::Schedule { ends_at: Some(ends_at), ..drop(1) };
        machine.run(Command::Schedule(ending)).expect("the creator is allowed");
        machine.place(1, 9, 5).expect("there are five");
        machine.join(101, 1, 1).expect("it is sold out");
        machine.join(102, 2, 9).expect("it is sold out");
        machine.join(103, 3, 9).expect("it is sold out");
        machine.cancel(1, 9).expect("it is reserved");
        machine.now = ends_at;
        machine.tick();
        assert_eq!((machine.waiting(), machine.order(101).status), (vec![], Status::Reserved));
        machine.cancel(101, 1).expect("it is reserved");
        assert_eq!(machine.counts(), (1, 4, 0), "no offers after the end");
    }
}
