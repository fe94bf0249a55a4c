//! Test helpers for draws and waiting rooms. All of them are about drop 1.

use super::{Command, Draw, Enter, Entrant, HandIn, Leave, Reply, Stage, get, place, randomness, seed};
use crate::foundation::commands::{self, Rejection};
use crate::machine::scheduler::is_due;
use crate::machine::state_machine::testing::{Machine, draw_terms, drop};
use crate::selling::claims::{Digest, Sources};
use crate::selling::drops::{self, DrawTerms, NewItem, Schedule};
use crate::selling::orders;
use crate::{AliasId, MINUTE_MS, OrderId};

pub(super) const SIGNATURE: [u8; 48] = [9; 48];

pub(super) fn alias(buyer: u128) -> AliasId {
    // In another order than the accounts.
    AliasId::from_u128(1_000_000 - buyer)
}

impl Machine {
    /// A live drop whose units are drawn.
    pub fn with_draw(stock: u64) -> Self {
        Machine::with_draw_of(Schedule { items: vec![NewItem { sku: "default".into(), stock }], ..drop(1) })
    }

    pub fn with_draw_of(schedule: Schedule) -> Self {
        let mut machine = Machine::with_product();
        let draw = Some(Box::new(draw_terms(machine.now)));
        machine.run(drops::Command::Schedule(Schedule { draw, ..schedule })).expect("the creator is allowed");
        machine
    }

    pub fn enter(&mut self, buyer: u128, quantity: u32) -> Result<Entrant, Rejection> {
        self.enter_for(buyer, None, quantity)
    }

    /// The order that may be offered has the id of the buyer and 100.
    pub fn enter_for(&mut self, buyer: u128, sku: Option<&str>, quantity: u32) -> Result<Entrant, Rejection> {
        let enter = Enter {
            drop_id: drop(1).drop_id,
            alias: alias(buyer),
            account_id: self.buyer(buyer),
            sku: sku.map(str::to_owned),
            quantity,
            order_id: OrderId::from_u128(100 + buyer),
            is_verified: buyer == 1,
            is_returning: buyer == 2,
            choices: None,
            sources: None,
            picks: None,
        };
        self.run(Command::Enter(enter)).map(|reply| match reply {
            commands::Reply::Draws(Reply::Entered(entrant)) => entrant,
            other => panic!("not entered: {other:?}"),
        })
    }

    pub fn leave_draw(&mut self, buyer: u128) -> Result<commands::Reply, Rejection> {
        let leave = Leave { drop_id: drop(1).drop_id, alias: alias(buyer), account_id: self.buyer(buyer) };
        self.run(Command::Leave(leave))
    }

    /// Goes to the closing, and seals the list.
    pub fn close_draw(&mut self) {
        self.now = self.announced_draw().closes_at;
        self.settle(1_000);
    }

    /// Makes ticks of this budget until nothing is due.
    pub fn settle(&mut self, budget: u32) {
        while is_due(&self.view, self.now).expect("in-memory reads do not fail") {
            self.tick_with(budget);
        }
    }

    pub(super) fn hand_in(&mut self, round: u64) -> Result<Stage, Rejection> {
        let hand_in = HandIn { drop_id: drop(1).drop_id, round, signature: SIGNATURE };
        self.run(Command::HandIn(hand_in)).map(|reply| match reply {
            commands::Reply::Draws(Reply::HandedIn(stage)) => stage,
            other => panic!("not handed in: {other:?}"),
        })
    }

    /// Goes on to the beacon, and draws.
    pub fn finish_draw(&mut self) {
        let DrawTerms { round, round_at, .. } = self.announced_draw();
        self.now = round_at;
        assert_eq!(self.hand_in(round), Ok(Stage::Placing));
        self.settle(1_000);
    }

    pub(super) fn announced_draw(&self) -> DrawTerms {
        let drop = drops::get(&self.view, drop(1).drop_id).expect("in-memory reads do not fail");
        *drop.and_then(|drop| drop.draw).expect("it has a draw")
    }

    pub(super) fn draw(&self) -> Draw {
        get(&self.view, drop(1).drop_id).expect("in-memory reads do not fail").expect("it exists")
    }

    /// These buyers in the order that the beacon gives them.
    pub(super) fn in_order(&self, buyers: impl IntoIterator<Item = u128>) -> Vec<u128> {
        let root = self.draw().root.expect("it is sealed");
        let seed = seed(drop(1).drop_id, &root, &randomness(&SIGNATURE));
        let mut buyers: Vec<_> = buyers.into_iter().collect();
        buyers.sort_by_key(|buyer| place(&seed, alias(*buyer)));
        buyers
    }
}

/// The sources of a buyer with a public mail provider.
pub fn network(n: u8) -> Sources {
    Sources { network: Some(Digest([n; 16])), domain: None, site: None }
}

impl Machine {
    /// A drop with an open waiting room, which starts in ten minutes.
    pub fn with_room(items: &[(&str, u64)]) -> Self {
        let mut machine = Machine::with_product();
        let items = items.iter().map(|(sku, stock)| NewItem { sku: (*sku).into(), stock: *stock }).collect();
        let options = drops::DropOptions::default().waiting_room(Some(true)).cart(Some(true));
        let starts_at = Some(machine.now.after_ms(10 * MINUTE_MS));
        machine.run(Schedule { items, options, starts_at, ..drop(1) }).expect("the creator is allowed");
        machine
    }

    /// Enters for one unit. The order that may be offered has the id of the buyer and 100.
    pub fn choice_command(&self, buyer: u128, skus: &[&str], sources: Option<Sources>) -> Enter {
        Enter {
            drop_id: drop(1).drop_id,
            alias: alias(buyer),
            account_id: self.buyer(buyer),
            sku: Some(skus[0].into()),
            quantity: 1,
            order_id: OrderId::from_u128(100 + buyer),
            is_verified: true,
            is_returning: false,
            choices: Some(skus[1..].iter().map(|sku| (*sku).into()).collect()),
            sources: sources.map(Box::new),
            picks: None,
        }
    }

    pub fn choose(&mut self, buyer: u128, skus: &[&str], sources: Option<Sources>) -> Result<(), Rejection> {
        self.run(self.choice_command(buyer, skus, sources)).map(|_| ())
    }

    pub fn stored_drop(&self) -> drops::Drop {
        drops::get(&self.view, drop(1).drop_id).expect("in-memory reads do not fail").expect("it exists")
    }

    /// Goes to the start, and makes ticks of this budget.
    pub fn open_room(&mut self, budget: u32) {
        self.now = self.stored_drop().starts_at;
        self.settle(budget);
    }

    /// Buyers 1 to `count` in the order that the waiting room gives them.
    pub fn by_rank(&self, count: u128) -> Vec<u128> {
        let key = super::room_key(&self.view, drop(1).drop_id).expect("in-memory reads do not fail");
        let mut buyers: Vec<_> = (1..=count).collect();
        buyers.sort_by_key(|buyer| place(&key, alias(*buyer)));
        buyers
    }

    /// The sku that was offered to a buyer who entered.
    pub fn won(&self, buyer: u128) -> Option<String> {
        let order = orders::get(&self.view, OrderId::from_u128(100 + buyer)).expect("in-memory reads do not fail");
        order.map(|order| order.sku)
    }
}
