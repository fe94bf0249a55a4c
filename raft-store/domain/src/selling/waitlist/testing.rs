//! Test helpers for waitlists.

use super::{
    Join, Leave, PickList, PickRequest, PickStanding, Position, Reply, RequestedPick, Waitlist, WaitlistStatus, get,
    list_of, standing, status, waiters,
};
use crate::OrderId;
use crate::books::payments;
use crate::foundation::commands::{Command, Rejection};
use crate::machine::state_machine::testing::{Machine, change_status, drop};
use crate::selling::drops::{self, ChangeStatus, DropOptions, NewItem, Schedule};
use crate::selling::orders;
use crate::storage::{codec, keys, state_version};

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

/// A list of skus with their quantities, of which the buyer wants all.
pub fn request(picks: &[(&str, u32)]) -> PickRequest {
    let picks = picks.iter().map(|(sku, quantity)| RequestedPick { sku: Some((*sku).into()), quantity: *quantity });
    PickRequest { picks: picks.collect(), up_to: None, version: None }
}

/// Helpers for picks.
impl Machine {
    /// Drop 1 with a cart. Its items `a` and `b` are sold, and `c` has five units.
    pub fn with_sold_items(per_customer_limit: u32) -> Self {
        Machine::with_sold_items_in(state_version::LATEST, per_customer_limit)
    }

    pub fn with_sold_items_in(version: u32, per_customer_limit: u32) -> Self {
        let mut machine = Machine::at_version(version).and_product();
        let items = [("a", 1), ("b", 1), ("c", 5)].map(|(sku, stock)| NewItem { sku: sku.into(), stock }).to_vec();
        let options = DropOptions::default().cart(Some(true));
        machine.run(Schedule { items, options, per_customer_limit, ..drop(1) }).expect("the creator is allowed");
        for (number, sku) in [(91, "a"), (92, "b")] {
            machine.place_sku(number, number, Some(sku), 1).expect("there is one");
            machine.pay_in_full(number, number);
        }
        machine
    }

    pub fn pay_in_full(&mut self, order: u128, buyer: u128) {
        self.pay(order, buyer).expect("it is reserved");
        self.report(order, payments::Outcome::Created { intent_id: format!("pi_{order}") }).expect("it is current");
        self.report(order, payments::Outcome::Succeeded).expect("it is current");
    }

    /// Replaces a buyer's picks on the waitlist. The first order that is offered has the id of the buyer and 100.
    pub fn send_picks(&mut self, buyer: u128, picks: PickRequest) -> Result<(), Rejection> {
        let join = Join {
            drop_id: drop(1).drop_id,
            account_id: self.buyer(buyer),
            sku: None,
            quantity: 1,
            order_id: OrderId::from_u128(100 + buyer),
            sources: None,
            is_unconfirmed: None,
            picks: Some(Box::new(picks)),
        };
        self.run(join).map(|_| ())
    }

    pub fn wait_for(&mut self, buyer: u128, picks: &[(&str, u32)]) {
        self.send_picks(buyer, request(picks)).expect("the buyer cannot buy them");
    }

    pub fn restock_item(&mut self, sku: &str, quantity: u64) {
        let ChangeStatus { drop_id, creator_id } = change_status();
        self.run(drops::Restock { drop_id, creator_id, sku: sku.into(), quantity }).expect("it has not ended");
    }

    pub fn pick_list(&self, buyer: u128) -> Option<PickList> {
        list_of(&self.view, drop(1).drop_id, self.buyer(buyer)).expect("in-memory reads do not fail")
    }

    /// What a buyer still waits for, in order of preference, as in `2 b, 1 a`.
    pub fn awaited(&self, buyer: u128) -> String {
        let Some(list) = self.pick_list(buyer) else { return String::new() };
        let stock = drops::stock(&self.view, drop(1).drop_id).expect("it exists");
        let picks = list.waiting().map(|pick| format!("{} {}", pick.missing(), stock.0[usize::from(pick.item)].sku));
        picks.collect::<Vec<_>>().join(", ")
    }

    /// What a buyer holds, sorted by sku, as in `1 a, 2 b`. A `;` separates orders.
    pub fn held_by(&self, buyer: u128) -> String {
        let own = orders::of_buyer(&self.view, self.buyer(buyer), None, 100).expect("in-memory reads do not fail");
        let mut held = Vec::new();
        for order in
            own.iter().filter(|order| matches!(order.status, orders::Status::Reserved | orders::Status::Paying))
        {
            let mut lines: Vec<_> = order.lines().collect();
            lines.sort_by_key(|line| line.sku);
            let lines: Vec<String> = lines.iter().map(|line| format!("{} {}", line.quantity, line.sku)).collect();
            held.push(lines.join(", "));
        }
        held.sort();
        held.join("; ")
    }

    /// Where a buyer's waiting pick of the item at this index stands.
    pub fn standing_of(&self, buyer: u128, item: u16) -> PickStanding {
        let list = self.pick_list(buyer).expect("the buyer has a list");
        let pick = list.pick(item).expect("the list has the item");
        standing(&self.view, drop(1).drop_id, pick, 100).expect("in-memory reads do not fail").expect("the pick waits")
    }
}

impl Machine {
    /// What a buyer was told about their place or their orders, in order.
    pub fn told(&self, buyer: u128) -> Vec<crate::notifying::updates::Reason> {
        let mut reasons = Vec::new();
        for event in &self.events {
            if let crate::Event::Notifications(crate::notifying::updates::Event::ForBuyer {
                reason, account_id, ..
            }) = event
                && *account_id == self.buyer(buyer)
            {
                reasons.push(*reason);
            }
        }
        reasons
    }
}
