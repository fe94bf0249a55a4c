//! Gives the units that a disabled or closed account holds to others.
//!
//! Its unpaid orders, offers among them, are cancelled. A closed account also leaves the waitlists. A disabled one keeps
//! its places, since it may be enabled again, and is passed over if its turn comes first. Draws leave both out when their
//! list is fixed.

use crate::books::payments;
use crate::foundation::transaction::Tx;
use crate::people::accounts::{self, Release};
use crate::selling::{orders, waitlist};
use crate::{AccountId, Entry, FatalError};

/// Does the next step for an account: its orders within a budget of `limit`, or the waitlists of one drop. Returns the
/// cost, at least 1.
pub(super) fn advance(
    tx: &mut Tx,
    entry: &Entry,
    (account, step): (AccountId, Release),
    limit: usize,
) -> Result<usize, FatalError> {
    let mut done = 0;
    let next = match step {
        // It was enabled again.
        _ if !accounts::is_marked_disabled(tx, account)? => None,
        Release::Orders { before } => {
            let cancel = |tx: &mut Tx, order| payments::cancel_unpaid(tx, entry, order);
            let swept = orders::sweep_buyer(tx, account, before, limit, cancel)?;
            done = swept.cost;
            if swept.stopped_at.is_some() {
                Some(Release::Orders { before: swept.stopped_at })
            } else if accounts::is_open(tx, account)? {
                None
            } else {
                Some(Release::Waitlists { after: None })
            }
        }
        Release::Waitlists { after } => {
            waitlist::leave_next(tx, entry, account, after)?.map(|drop| Release::Waitlists { after: Some(drop) })
        }
    };
    accounts::put_release(tx, account, next);
    Ok(done.max(1))
}

#[cfg(test)]
mod tests {
    use crate::Timestamp;
    use crate::books::payments::{Outcome, Stage};
    use crate::machine::scheduler::is_due;
    use crate::machine::state_machine::testing::{Machine, account};
    use crate::notifying::notifications;
    use crate::operating::members;
    use crate::people::accounts::{Close, Command, Disable, Enable, Register, Role};
    use crate::selling::orders::Status;

    /// A drop of `stock` units under this state version. Buyer 1 has an account.
    fn shop(version: u32, stock: u64) -> Machine {
        let mut machine = Machine::at_version(1).and_drop(stock);
        let activate = members::ActivateVersion { version };
        machine.run(members::Command::ActivateVersion(activate)).expect("the version is supported");
        let buyer = Register { account_id: machine.buyer(1), ..account(2, Role::Buyer) };
        machine.run(Command::Register(buyer)).expect("the address is free");
        machine
    }

    /// Buyers 1 and 2 wait for the only unit, which buyer 9 holds.
    fn with_waiters(version: u32) -> Machine {
        let mut machine = shop(version, 1);
        machine.place(9, 9, 1).expect("there is one");
        for (order, buyer) in [(101, 1), (102, 2)] {
            machine.join(order, buyer, 1).expect("it is sold out");
        }
        machine
    }

    fn close(machine: &mut Machine) {
        machine.run(Command::Close(Close { account_id: machine.buyer(1) })).expect("it exists");
    }

    fn disable(machine: &mut Machine) {
        machine.run(Command::Disable(Disable { account_id: machine.buyer(1) })).expect("it exists");
    }

    /// Ticks until nothing is due, while no time passes.
    fn settle(machine: &mut Machine, budget: u32) {
        while is_due(&machine.view, machine.now).expect("in-memory reads do not fail") {
            machine.tick_with(budget);
        }
    }

    #[test]
    fn offer_of_a_closed_or_disabled_account_goes_to_the_next_waiter() {
        for (end, budget) in [(close as fn(&mut Machine), 1), (close, 1_000), (disable, 2), (disable, 1_000)] {
            let mut machine = with_waiters(4);
            machine.cancel(9, 9).expect("it is reserved");
            end(&mut machine);
            settle(&mut machine, budget);
            assert_eq!((machine.order(101).status, machine.order(102).status), (Status::Cancelled, Status::Reserved));
        }
    }

    #[test]
    fn offer_stays_before_version_4() {
        let mut machine = with_waiters(3);
        machine.cancel(9, 9).expect("it is reserved");
        close(&mut machine);
        settle(&mut machine, 1_000);
        assert_eq!((machine.order(101).status, machine.waiting()), (Status::Reserved, vec![2]));
    }

    #[test]
    fn closed_account_leaves_the_waitlist_and_a_disabled_one_keeps_its_place() {
        let mut machine = with_waiters(4);
        disable(&mut machine);
        settle(&mut machine, 1_000);
        assert_eq!(machine.waiting(), [1, 2]);
        close(&mut machine);
        settle(&mut machine, 1_000);
        assert_eq!((machine.waiting(), machine.position(2)), (vec![2], Some(1)));
    }

    #[test]
    fn holds_end_in_bounded_ticks_and_paid_orders_stay() {
        let mut machine = shop(4, 9);
        machine.paid(1, 1, 1);
        for order in 2..=7 {
            machine.place(order, 1, 1).expect("there are enough");
        }
        machine.now.0 += 1;
        close(&mut machine);
        machine.tick_with(2);
        assert!(machine.counts().1 >= 4, "{:?}", machine.counts());
        settle(&mut machine, 2);
        assert_eq!((machine.counts(), machine.order(1).status), ((8, 0, 1), Status::Confirmed));
        let left = notifications::list_until(&machine.view, machine.buyer(1), Timestamp(u64::MAX - 1), 1);
        assert!(left.expect("in-memory reads do not fail").is_empty());
    }

    #[test]
    fn units_of_a_started_payment_wait_for_the_gateway() {
        for (result, counts) in [(Outcome::Canceled, (1, 0, 0)), (Outcome::Succeeded, (0, 0, 1))] {
            let mut machine = shop(4, 1);
            machine.confirming(1, 1, 1);
            close(&mut machine);
            settle(&mut machine, 1_000);
            assert_eq!((machine.payment(1).stage, machine.counts()), (Stage::Cancelling, (0, 1, 0)));
            machine.report(1, result).expect("the attempt is current");
            assert_eq!(machine.counts(), counts);
        }
    }

    #[test]
    fn account_that_is_enabled_again_keeps_what_it_still_holds() {
        let mut machine = shop(4, 1);
        machine.place(1, 1, 1).expect("there is one");
        disable(&mut machine);
        machine.run(Command::Enable(Enable { account_id: machine.buyer(1) })).expect("it exists");
        settle(&mut machine, 1_000);
        assert_eq!(machine.order(1).status, Status::Reserved);
    }
}
