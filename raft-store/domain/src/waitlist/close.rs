use super::lists::Lists;
use super::{Sequence, Waiter, losses, parked_waiters, picks, table};
use crate::budget::Meter;
use crate::drops::Drop;
use crate::transaction::Tx;
use crate::{Entry, FatalError, Feature, claims};

/// The number of waiters read at a time.
const PAGE_SIZE: usize = 256;

/// Removes waiters and sources of a drop that is over, within a budget of `limit`, and returns the cost. Open
/// offers stay valid.
pub(super) fn close(tx: &mut Tx, entry: &Entry, drop: &Drop, limit: usize) -> Result<usize, FatalError> {
    let mut done = 0;
    while done < limit
        && let Some((item, _)) = table::waitlists(tx, drop.id, 1)?.pop()
    {
        // Closing the waitlist before may have changed it.
        let drop = table::existing_drop(tx, drop.id)?;
        let mut lists = Lists::new(&drop);
        while done < limit && lists.read(tx, item)?.total() > 0 {
            let page_size = PAGE_SIZE.min(limit - done);
            let next = match lists.first(tx, item, page_size)? {
                Some(first) => vec![first.clone()],
                None => {
                    let parked = parked_waiters(tx, drop.id, item, page_size)?.into_iter();
                    parked.map(|(sequence, parked)| (sequence, parked.waiter)).collect()
                }
            };
            if next.is_empty() {
                return Err(FatalError::new("closing a waitlist", format!("waiters of {} do not exist", drop.id)));
            }
            for (sequence, waiter) in next {
                remove(tx, &mut lists, (item, sequence), &waiter)?;
                done += 1;
                tx.flush();
            }
        }
        // This writes the drop, which is large if it has many items.
        let meter = Meter::start(tx);
        lists.store(tx, entry)?;
        done += meter.cost(tx, 0);
        tx.flush();
    }
    done += losses::delete_known_losses(tx, drop.id, limit.saturating_sub(done))?;
    Ok(done + claims::delete_sources(tx, drop.id, limit.saturating_sub(done))?)
}

/// Removes a waiter with all their picks.
fn remove(tx: &mut Tx, lists: &mut Lists, spot: (u16, Sequence), waiter: &Waiter) -> Result<(), FatalError> {
    let drop_id = lists.drop().id;
    if tx.has(Feature::Picks)
        && let Some(list) = picks::list_of(tx, drop_id, waiter.account_id)?
    {
        losses::tell_of_end(tx, lists.drop(), waiter.account_id, &list)?;
        return picks::end_picks(tx, lists, waiter.account_id, &list, |_| true);
    }
    lists.remove(tx, spot, waiter)?;
    table::delete_entry(tx, drop_id, waiter.account_id);
    Ok(())
}

#[cfg(test)]
mod tests {
    use crate::drops::Command;
    use crate::orders::Status;
    use crate::scheduler::is_due;
    use crate::state_machine::testing::{Machine, change_status, drop};
    use crate::waitlist::get;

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
        let ending = crate::drops::Schedule { ends_at: Some(ends_at), ..drop(1) };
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
