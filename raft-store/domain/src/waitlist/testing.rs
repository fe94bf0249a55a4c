//! Test helpers for waitlists.

use super::{Join, Leave, Position, Reply, Waitlist, WaitlistStatus, get, status, waiters};
use crate::drops::{self, ChangeStatus};
use crate::messages::{Command, Rejection};
use crate::state_machine::testing::{Machine, change_status, drop};
use crate::{OrderId, codec, keys};

impl Machine {
    /// A sold-out drop 1: order 1 of buyer 9 holds all units.
    pub fn sold_out(units: u32) -> Self {
        let mut machine = Machine::with_drop(units.into());
        machine.place(1, 9, units).expect("there are so many");
        machine
    }

    pub fn join_command(&self, order: u128, buyer: u128, sku: Option<&str>, quantity: u32) -> Command {
        let (drop_id, account_id, sku) = (drop(1).drop_id, self.buyer(buyer), sku.map(str::to_owned));
        super::Command::Join(Join {
            drop_id,
            account_id,
            sku,
            quantity,
            order_id: OrderId::from_u128(order),
            is_unconfirmed: None,
            sources: None,
            picks: None,
        })
        .into()
    }

    pub fn join(&mut self, order: u128, buyer: u128, quantity: u32) -> Result<Reply, Rejection> {
        self.join_sku(order, buyer, None, quantity)
    }

    pub fn join_sku(&mut self, order: u128, buyer: u128, sku: Option<&str>, quantity: u32) -> Result<Reply, Rejection> {
        self.run(self.join_command(order, buyer, sku, quantity)).map(|reply| match reply {
            crate::Reply::Waitlist(reply) => reply,
            other => panic!("not a reply of this module: {other:?}"),
        })
    }

    pub fn leave(&mut self, buyer: u128) {
        let leave = Leave { drop_id: drop(1).drop_id, account_id: self.buyer(buyer) };
        self.run(super::Command::Leave(leave)).expect("it is never rejected");
    }

    pub fn pause(&mut self) {
        self.run(drops::Command::Pause(change_status())).expect("it is live");
    }

    pub fn resume(&mut self) {
        self.run(drops::Command::Resume(change_status())).expect("it is paused");
    }

    pub fn restock(&mut self, quantity: u64) -> drops::Stock {
        let ChangeStatus { drop_id, creator_id } = change_status();
        let restock = drops::Restock { drop_id, creator_id, sku: "default".into(), quantity };
        match self.run(drops::Command::Restock(restock)).expect("it has not ended") {
            crate::Reply::Drops(drops::Reply::Changed(_, stock)) => stock,
            other => panic!("not restocked: {other:?}"),
        }
    }

    /// The buyers who wait for the first variant, in order.
    pub fn waiting(&self) -> Vec<u128> {
        let waiters = waiters(&self.view, drop(1).drop_id, 0, 0, usize::MAX).expect("in-memory reads do not fail");
        let buyer = |account: crate::AccountId| u128::from_be_bytes(account.bytes()) - 1_000;
        waiters.into_iter().map(|(_, waiter)| buyer(waiter.account_id)).collect()
    }

    /// The position of a buyer, if they wait.
    pub fn position(&self, buyer: u128) -> Option<u64> {
        match status(&self.view, drop(1).drop_id, self.buyer(buyer)).expect("in-memory reads do not fail") {
            Some(WaitlistStatus::Waiting { position: Position::Exact(position), .. }) => Some(position),
            _ => None,
        }
    }

    /// Corrupts the waitlist of the first variant.
    pub fn change_waitlist(&mut self, change: impl FnOnce(&mut Waitlist)) {
        let mut changed = get(&self.view, drop(1).drop_id, 0).expect("in-memory reads do not fail");
        change(&mut changed);
        let key = keys::key(keys::WAITLIST, &[&drop(1).drop_id.bytes(), &[0, 0]]);
        self.view.0.insert(key, codec::encode(&changed));
    }
}
