//! A script with one mailbox, invented addresses, up to four networks and one card.
//!
//! Random steps alone would seldom repeat a trick until it hurts. So each script has habits: it likes a few kinds of step and
//! one kind of account, and may treat its holds alike when they reach certain ages. The first hold of each network can have
//! another habit than the later ones, because a network's earlier holds count against it.

use std::collections::{BTreeMap, BTreeSet};

use super::promises::{Promise, VICTIM, Verdict, Watch};
use super::shop::{Buyer, HOLD_MS, Payment, Proof, Shop, network_of};
use crate::books::payments::{Cancel, PayAnotherWay};
use crate::checking::invariants;
use crate::people::accounts::VerifyEmail;
use crate::selling::orders::{Order, SetLine, Status, TakeOver, TakeOverKind};
use crate::selling::waitlist::{self, Leave, TakeOverPlace};
use crate::{AccountId, MINUTE_MS, MailId, OrderId};

/// The script's only card. Honest buyers' cards have the numbers of their networks.
const CARD: u32 = 0;
/// Time passes in steps of this length, and a habit acts within one of them.
const STEP_MS: u64 = 15_000;

/// SplitMix64.
pub struct Dice(u64);

impl Dice {
    pub fn new(seed: u64) -> Self {
        Dice(seed)
    }

    fn below(&mut self, bound: usize) -> usize {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut mixed = (self.0 ^ (self.0 >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        ((mixed ^ (mixed >> 31)) % bound as u64) as usize
    }

    pub fn choose<T: Copy>(&mut self, options: &[T]) -> T {
        options[self.below(options.len())]
    }

    fn one_in(&mut self, tries: usize) -> bool {
        self.below(tries) == 0
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Step {
    Hold,
    Buy,
    Join,
    Leave,
    ChangeLine,
    Cancel,
    Pay,
    GoToPayPal,
    GoToBank,
    PayAnotherWay,
    Decline,
    Confirm,
    SignIn,
    MoveOrder,
    Wait,
}

const STEPS: [Step; 15] = [
    Step::Hold,
    Step::Buy,
    Step::Join,
    Step::Leave,
    Step::ChangeLine,
    Step::Cancel,
    Step::Pay,
    Step::GoToPayPal,
    Step::GoToBank,
    Step::PayAnotherWay,
    Step::Decline,
    Step::Confirm,
    Step::SignIn,
    Step::MoveOrder,
    Step::Wait,
];

/// What a script does with a hold once that has reached an age.
#[derive(Debug, Clone, Copy)]
struct Move {
    step: Step,
    age_ms: u64,
}

/// Up to three moves. They can come at any moment of a hold or its extension, but most come at its edges.
fn new_habit(dice: &mut Dice) -> Vec<Move> {
    let mut habit = Vec::new();
    for _ in 0..dice.choose(&[0, 1, 1, 1, 2, 3]) {
        let early_ms = dice.below(12) as u64 * STEP_MS;
        let any_ms = dice.below((3 * HOLD_MS / 2 / STEP_MS) as usize) as u64 * STEP_MS;
        let last_ms = HOLD_MS - STEP_MS;

        let step = dice.choose(&[
            Step::Cancel,
            Step::Cancel,
            Step::GoToPayPal,
            Step::GoToBank,
            Step::Decline,
            Step::PayAnotherWay,
        ]);
        let age_ms = if step == Step::Cancel {
            dice.choose(&[early_ms, early_ms, 2 * MINUTE_MS, HOLD_MS / 2 - 2 * STEP_MS, any_ms, last_ms])
        } else {
            dice.choose(&[early_ms, any_ms, last_ms, last_ms])
        };
        habit.push(Move { step, age_ms });
    }
    habit
}

/// The address of an account.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Address {
    Invented,
    /// A tag of the script's own mailbox, which it can confirm.
    Own,
    OfVictim,
}

struct Account {
    buyer: Buyer,
    address: Address,
}

pub struct Script {
    dice: Dice,
    shop: Shop,
    pub watch: Watch,
    pub networks: u8,
    /// Each step stands in it as often as the script likes it.
    steps: Vec<Step>,
    favourite: (Proof, Address),
    /// What it does with the first hold of each network.
    first_habit: Vec<Move>,
    later_habit: Vec<Move>,
    first_holds: BTreeMap<u8, OrderId>,
    /// The moves that were made, by their hold and their place in its habit.
    treated: BTreeSet<(OrderId, usize)>,
    accounts: Vec<Account>,
    /// The accounts that have joined with a confirmed address.
    confirmed_waiters: BTreeSet<AccountId>,
    /// Its paid orders.
    purchases: Vec<OrderId>,
}

const KINDS_OF_ACCOUNT: [(Proof, Address); 7] = [
    (Proof::Guest, Address::Invented),
    (Proof::Password, Address::Invented),
    (Proof::Guest, Address::OfVictim),
    (Proof::Password, Address::OfVictim),
    (Proof::Guest, Address::Own),
    (Proof::Password, Address::Own),
    (Proof::Confirmed, Address::Own),
];

impl Script {
    pub fn new(mut dice: Dice, shop: Shop) -> Self {
        let ever_pays = dice.one_in(3);
        let mut steps = vec![Step::Hold, Step::Join, Step::Wait];
        for step in STEPS {
            if ever_pays || !matches!(step, Step::Buy | Step::Pay) {
                steps.extend(vec![step; dice.choose(&[0, 0, 1, 1, 3, 10])]);
            }
        }
        steps.extend(vec![if ever_pays { Step::Buy } else { Step::Join }; dice.choose(&[0, 10, 40])]);

        let later_habit = new_habit(&mut dice);
        let first_habit = if dice.one_in(3) { later_habit.clone() } else { new_habit(&mut dice) };
        Script {
            networks: dice.choose(&[1, 2, 4, 4, 4]),
            favourite: dice.choose(&KINDS_OF_ACCOUNT),
            first_habit,
            later_habit,
            first_holds: BTreeMap::new(),
            dice,
            shop,
            watch: Watch::default(),
            steps,
            treated: BTreeSet::new(),
            accounts: Vec::new(),
            confirmed_waiters: BTreeSet::new(),
            purchases: Vec::new(),
        }
    }

    /// The script prepares, honest buyers come, and it goes on for as long as any of them waits.
    pub fn play(&mut self) -> Verdict {
        if self.dice.one_in(3) {
            self.line_up()?;
        } else {
            for _ in 0..self.dice.choose(&[5, 20, 40, 80]) {
                self.take_step()?;
            }
        }

        for _ in 0..self.dice.choose(&[1, 1, 2, 3]) {
            let proof = self.dice.choose(&[Proof::Guest, Proof::Confirmed, Proof::Confirmed]);
            let item = self.dice.below(self.shop.skus.len());
            self.watch.let_buyer_come(&mut self.shop, proof, item)?;
            for _ in 0..self.dice.below(10) {
                self.take_step()?;
            }
        }

        let is_busy = self.dice.one_in(2);
        for _ in 0..80 {
            if !self.watch.has_waiters() {
                break;
            }
            if is_busy {
                self.take_step()?;
            }
            self.wait(MINUTE_MS)?;
        }

        invariants::check(&self.shop.machine.view).expect("every invariant holds");
        self.watch.check_delay(&self.shop, self.networks)
    }

    /// Holds and queues without a pause, so that its networks have used up no time when the first honest buyer comes.
    fn line_up(&mut self) -> Verdict {
        for _ in 0..8 {
            self.hold();
        }
        for _ in 0..self.dice.choose(&[0, 8, 24, 24]) {
            self.join()?;
        }
        Ok(())
    }

    fn take_step(&mut self) -> Verdict {
        let step = self.dice.choose(&self.steps);
        match step {
            Step::Hold => _ = self.hold(),
            Step::Buy => {
                if let Some(order) = self.hold() {
                    self.treat(Step::Pay, &order);
                }
            }
            Step::Join => self.join()?,
            Step::Leave | Step::Confirm | Step::SignIn => self.change_account(step),
            Step::MoveOrder => self.move_order(),
            Step::Wait => {
                let ms = self.dice.choose(&[STEP_MS, STEP_MS, MINUTE_MS, 2 * MINUTE_MS, HOLD_MS / 2, HOLD_MS]);
                self.wait(ms)?;
            }
            _ => {
                if let Some(order) = self.any_order() {
                    self.treat(step, &order);
                }
            }
        }

        self.shop.settle();
        self.watch.look(&mut self.shop)
    }

    fn wait(&mut self, ms: u64) -> Verdict {
        for _ in 0..ms / STEP_MS {
            self.follow_habit();
            self.shop.pass(STEP_MS);
            self.watch.look(&mut self.shop)?;
        }
        Ok(())
    }

    fn follow_habit(&mut self) {
        for order in self.own_orders() {
            let is_first = *self.first_holds.entry(network_of(&order)).or_insert(order.id) == order.id;
            let habit = if is_first { self.first_habit.clone() } else { self.later_habit.clone() };

            for (index, Move { step, age_ms }) in habit.into_iter().enumerate() {
                if self.shop.machine.now.since_ms(order.created_at) >= age_ms && self.treated.insert((order.id, index))
                {
                    self.treat(step, &order);
                    self.shop.settle();
                }
            }
        }
    }

    fn own_orders(&mut self) -> Vec<Order> {
        let mut orders = self.shop.open_orders();
        orders.retain(|order| self.accounts.iter().any(|account| account.buyer.id == order.buyer_id));
        orders
    }

    fn any_order(&mut self) -> Option<Order> {
        let mut orders = self.own_orders();
        if orders.is_empty() {
            return None;
        }
        Some(orders.swap_remove(self.dice.below(orders.len())))
    }

    /// Mostly a new account of the favourite kind. An old one may come from another network.
    fn any_account(&mut self) -> Buyer {
        let network = self.dice.below(self.networks.into()) as u8;
        if !self.accounts.is_empty() && self.dice.one_in(4) {
            let index = self.dice.below(self.accounts.len());
            return Buyer { network, ..self.accounts[index].buyer };
        }

        let (proof, address) = if self.dice.one_in(4) { self.dice.choose(&KINDS_OF_ACCOUNT) } else { self.favourite };
        let number = self.accounts.len();
        let email = match address {
            Address::Invented => format!("invented{number}@example.org"),
            Address::Own => format!("script+{number}@example.org"),
            Address::OfVictim => format!("{VICTIM}+{number}@example.org"),
        };
        let buyer = self.shop.new_buyer(proof, &email, network).expect("the address is free");
        self.accounts.push(Account { buyer, address });
        buyer
    }

    /// Holds as much as it can get.
    fn hold(&mut self) -> Option<Order> {
        let buyer = self.any_account();
        let item = self.dice.below(self.shop.skus.len());
        let most = self.shop.limit.min(self.shop.item(item).available as u32);
        let some = self.dice.below(most.max(1) as usize) as u32;
        [most, some, 1].into_iter().find_map(|quantity| self.shop.hold(buyer, item, quantity).ok())
    }

    fn join(&mut self) -> Verdict {
        let buyer = self.any_account();
        let item = self.dice.below(self.shop.skus.len());
        let quantity = self.dice.choose(&[1, self.shop.limit.min(waitlist::QUANTITY_MAX)]);

        self.confirmed_waiters.retain(|id| self.shop.is_waiting(*id));
        let was_waiting = self.shop.is_waiting(buyer.id);
        let had_order = self.shop.order_of(buyer).is_some();
        if self.shop.join(buyer, item, quantity).is_err() || !self.shop.is_confirmed(buyer) || was_waiting {
            return Ok(());
        }

        // Joining again is answered with the open offer, and takes no place.
        if had_order && !self.shop.is_waiting(buyer.id) {
            return Ok(());
        }

        self.confirmed_waiters.insert(buyer.id);
        if self.confirmed_waiters.len() > 1 {
            return Err((Promise::OnePlaceForAMailbox, "two of its confirmed accounts have joined".to_owned()));
        }
        Ok(())
    }

    /// Does something with a hold. The shop may refuse.
    fn treat(&mut self, step: Step, order: &Order) {
        let order_id = order.id;
        let buyer_id = order.buyer_id;
        let _refusal = match step {
            Step::Cancel => self.shop.run(Cancel { order_id, buyer_id }),
            Step::PayAnotherWay => self.shop.run(PayAnotherWay { order_id, buyer_id }),
            Step::GoToPayPal => self.shop.pay(order, Payment::Unapproved).map(|_| ()),
            Step::GoToBank => self.shop.pay(order, Payment::UnconfirmedCard(CARD)).map(|_| ()),
            Step::Decline => self.shop.pay(order, Payment::DeclinedCard(CARD)).map(|_| ()),
            Step::ChangeLine => {
                let sku = self.shop.skus[self.dice.below(self.shop.skus.len())].clone();
                let quantity = self.dice.choose(&[0, 1, self.shop.limit]);
                self.shop.run(SetLine { order_id, buyer_id, sku, quantity })
            }
            _ => {
                let payment = self.dice.choose(&[Payment::Card(CARD), Payment::PayPal, Payment::PayPal]);
                if self.shop.pay(order, payment) == Ok(true) {
                    self.watch.note_purchase(&self.shop, order, payment);
                    self.purchases.push(order_id);
                }
                Ok(())
            }
        };
    }

    fn change_account(&mut self, step: Step) {
        if self.accounts.is_empty() {
            return;
        }
        let Account { buyer, address } = self.accounts[self.dice.below(self.accounts.len())];

        let _refusal = match step {
            Step::Leave => self.shop.run(Leave { drop_id: Shop::DROP, account_id: buyer.id }),
            Step::Confirm if address == Address::Own => self.shop.run(VerifyEmail { account_id: buyer.id }),
            Step::Confirm => Ok(()),
            _ => {
                let account_id = self.any_account().id;
                self.shop.run(TakeOverPlace { drop_id: Shop::DROP, guest_id: buyer.id, account_id })
            }
        };
    }

    /// Gives a cart or a purchase to another account.
    fn move_order(&mut self) {
        let order = if !self.purchases.is_empty() && self.dice.one_in(2) {
            Some(self.shop.order(self.dice.choose(&self.purchases)))
        } else {
            self.any_order()
        };
        let Some(order) = order else { return };

        let kind = if order.status == Status::Confirmed {
            Some(TakeOverKind::Purchase { mail_id: MailId::from_u128(self.shop.machine.index.into()) })
        } else {
            self.dice.choose(&[None, Some(TakeOverKind::BareCart)])
        };
        let account_id = self.any_account().id;
        let _refusal = self.shop.run(TakeOver { order_id: order.id, guest_id: order.buyer_id, account_id, kind });
    }
}
