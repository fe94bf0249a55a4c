//! A drop with the defaults of the studio and the API, with buyers who come from networks, and a gateway that does what they say.

use crate::books::payments::{Method, Methods, Outcome, Pay, PaymentTerms, Stage};
use crate::foundation::commands::{Command, Rejection};
use crate::machine::scheduler::{Tick, is_due};
use crate::machine::state_machine::testing::{Machine, account, drop, payment_terms};
use crate::people::accounts::{self, Register, RegisterGuest, Role, SignIn, VerifyEmail};
use crate::selling::claims::{self, Sources};
use crate::selling::draws::Enter;
use crate::selling::draws::testing::network;
use crate::selling::drops::{self, DropOptions, NewItem, NewTerms, Schedule, Shares};
use crate::selling::orders::{self, Order, PlaceOrder, Status};
use crate::selling::waitlist::{self, Join};
use crate::{AccountId, AliasId, DAY_MS, DropId, MINUTE_MS, OrderId, SessionId, Timestamp};

pub const HOLD_MS: u64 = 10 * MINUTE_MS;
/// The defaults of `payments.hold_seconds` and `payments.give_up_seconds`. The terms of other tests are much shorter.
pub const PAYMENT_HOLD_MS: u64 = 5 * MINUTE_MS;
const GIVE_UP_MS: u64 = 15 * MINUTE_MS;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Demand {
    Steady,
    Protected,
    Room,
    ProtectedRoom,
    /// What the API makes of a request with only the required fields. Offers last longer in a shop that sends email.
    RequiredFields {
        sends_mail: bool,
    },
}

/// How far a buyer has said who they are.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Proof {
    Guest,
    Password,
    Confirmed,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Buyer {
    pub id: AccountId,
    pub network: u8,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Payment {
    /// The card with this number.
    Card(u32),
    DeclinedCard(u32),
    PayPal,
    /// The buyer goes to PayPal, and never approves.
    Unapproved,
    /// The card's bank asks for 3-D Secure, and the buyer never responds.
    UnconfirmedCard(u32),
}

pub struct Shop {
    pub machine: Machine,
    pub skus: Vec<String>,
    pub units: u64,
    pub limit: u32,
    pub opens_at: Timestamp,
    /// For how long the start of a payment asks to hold its units.
    pub payment_hold_ms: u64,
    /// Whether the gateway responds when it is asked to cancel a payment.
    pub does_gateway_cancel: bool,
    /// The orders that were held when they were last looked at.
    open_orders: Vec<OrderId>,
    last_number: u128,
}

impl Shop {
    pub const DROP: DropId = DropId::from_u128(1);

    pub fn new(version: u32, demand: Demand, stocks: &[u64]) -> Self {
        let mut machine = Machine::at_version(version).and_product();
        let units: u64 = stocks.iter().sum();
        let limit = (units / 4).clamp(2, 20).max(units / 10) as u32;
        let has_room = matches!(demand, Demand::Room | Demand::ProtectedRoom);
        let opens_at = machine.now.after_ms(if has_room { HOLD_MS } else { 0 });

        let mut options = DropOptions::default()
            .cart(Some(true))
            .shares(Some(Shares::Everybody))
            .offer_ms(Some(DAY_MS))
            .payment_methods(Some(Methods::ALL))
            .methods_despite_card_limit(Some(true))
            .waiting_room(has_room.then_some(true));
        if let Demand::RequiredFields { sends_mail } = demand {
            options = options.cart((stocks.len() > 1).then_some(true)).offer_ms(sends_mail.then_some(DAY_MS));
        }

        let mut terms = None;
        if matches!(demand, Demand::Protected | Demand::ProtectedRoom) {
            terms = Some(NewTerms { verified_email: Some(true), per_card: Some(true), ..NewTerms::default() });
        } else {
            options = options.limit_per_card(Some(true));
        }

        let skus: Vec<String> = (0..stocks.len()).map(|index| format!("item {index}")).collect();
        let items = skus.iter().zip(stocks).map(|(sku, stock)| NewItem { sku: sku.clone(), stock: *stock }).collect();
        let starts_at = Some(opens_at);
        let schedule =
            Schedule { items, options, terms, starts_at, per_customer_limit: limit, hold_ms: HOLD_MS, ..drop(1) };
        machine.run(schedule).expect("the creator is allowed");

        Shop {
            machine,
            skus,
            units,
            limit,
            opens_at,
            payment_hold_ms: PAYMENT_HOLD_MS,
            does_gateway_cancel: true,
            open_orders: Vec::new(),
            last_number: 10_000,
        }
    }

    /// Applies a command. Only the last state of a story is checked against the invariants, which read all rows.
    pub fn run(&mut self, command: impl Into<Command>) -> Result<(), Rejection> {
        let result = self.machine.run_unchecked(command);
        for event in self.machine.events.drain(..) {
            if let crate::Event::Orders(orders::Event::Reserved(order)) = event {
                self.open_orders.push(order.order_id);
            }
        }
        result.map(|_| ())
    }

    fn next_number(&mut self) -> u128 {
        self.last_number += 1;
        self.last_number
    }

    /// An empty address is only for a guest.
    pub fn new_buyer(&mut self, proof: Proof, email: &str, network: u8) -> Result<Buyer, Rejection> {
        let number = self.next_number();
        let mut id = AccountId::from_u128(number);

        if proof == Proof::Guest {
            id = accounts::guest_id(id);
            let sign_in = SignIn {
                session_id: SessionId::from_u128(number),
                account_id: id,
                refresh_hash: [1; 32],
                lifetime_ms: DAY_MS,
                session_epoch: None,
                device: None,
            };
            self.run(RegisterGuest { email: email.to_owned(), language: None, sign_in })?;
        } else {
            self.run(Register { account_id: id, email: email.to_owned(), ..account(number, Role::Buyer) })?;
        }

        if proof == Proof::Confirmed {
            self.run(VerifyEmail { account_id: id })?;
        }
        Ok(Buyer { id, network })
    }

    pub fn is_confirmed(&self, buyer: Buyer) -> bool {
        accounts::confirmed_email(&self.machine.view, buyer.id).expect("no fault").is_some()
    }

    fn sources(buyer: Buyer) -> Option<Box<Sources>> {
        Some(Box::new(network(buyer.network)))
    }

    pub fn hold(&mut self, buyer: Buyer, item: usize, quantity: u32) -> Result<Order, Rejection> {
        let order_id = OrderId::from_u128(self.next_number());
        self.run(PlaceOrder {
            order_id,
            buyer_id: buyer.id,
            drop_id: Shop::DROP,
            sku: Some(self.skus[item].clone()),
            quantity,
            sources: Shop::sources(buyer),
            metadata: None,
        })?;
        Ok(self.order(order_id))
    }

    pub fn is_waiting(&self, account: AccountId) -> bool {
        waitlist::is_waiting(&self.machine.view, Shop::DROP, account).expect("in-memory reads do not fail")
    }

    /// Enters the waiting room until the opening, and joins the waitlist afterwards.
    pub fn join(&mut self, buyer: Buyer, item: usize, quantity: u32) -> Result<(), Rejection> {
        let order_id = OrderId::from_u128(self.next_number());
        let sku = Some(self.skus[item].clone());
        let is_confirmed = self.is_confirmed(buyer);
        let sources = Shop::sources(buyer);

        if self.machine.now < self.opens_at {
            return self.run(Enter {
                drop_id: Shop::DROP,
                alias: AliasId::from_bytes(buyer.id.bytes()),
                account_id: buyer.id,
                sku,
                quantity,
                order_id,
                is_verified: is_confirmed,
                is_returning: false,
                choices: None,
                sources,
                picks: None,
            });
        }

        let is_unconfirmed = if is_confirmed { None } else { Some(true) };
        let account_id = buyer.id;
        self.run(Join {
            drop_id: Shop::DROP,
            account_id,
            sku,
            quantity,
            order_id,
            sources,
            is_unconfirmed,
            picks: None,
        })
    }

    /// Returns whether the order is paid afterwards.
    pub fn pay(&mut self, order: &Order, payment: Payment) -> Result<bool, Rejection> {
        let terms = PaymentTerms {
            hold_ms: self.payment_hold_ms,
            give_up_ms: GIVE_UP_MS,
            hold_on_decline: Some(true),
            ..payment_terms()
        };
        self.run(Pay { order_id: order.id, buyer_id: order.buyer_id, terms })?;

        let intent_id = format!("pi_{}", self.next_number());
        let created = match payment {
            Payment::Card(number) | Payment::DeclinedCard(number) | Payment::UnconfirmedCard(number) => {
                let card = claims::card_digest(&self.machine.view, Shop::DROP, &number.to_string()).expect("no fault");
                Outcome::CreatedWithCard {
                    intent_id,
                    card: card.expect("the drop compares cards"),
                    card_for_code: None,
                }
            }
            Payment::PayPal | Payment::Unapproved => Outcome::CreatedWithMethod { intent_id, method: Method::PayPal },
        };
        self.report(order.id, created);
        if self.order(order.id).status != Status::Paying {
            return Ok(false);
        }

        let result = match payment {
            Payment::Card(_) | Payment::PayPal => Outcome::Succeeded,
            Payment::DeclinedCard(_) => Outcome::Declined { code: "card_declined".to_owned() },
            Payment::Unapproved | Payment::UnconfirmedCard(_) => {
                Outcome::ActionRequired { url: "https://bank.example".to_owned() }
            }
        };
        self.report(order.id, result);
        Ok(self.order(order.id).status == Status::Confirmed)
    }

    fn report(&mut self, order_id: OrderId, result: Outcome) {
        let attempt = self.stored_payment(order_id).attempt;
        self.run(crate::books::payments::Report { order_id, attempt, result }).expect("the attempt is current");
    }

    fn stored_payment(&self, id: OrderId) -> crate::books::payments::Payment {
        crate::books::payments::get(&self.machine.view, id).expect("no fault").expect("it is being paid")
    }

    /// Does what is due, as the leader and its payment worker would.
    pub fn settle(&mut self) {
        loop {
            while is_due(&self.machine.view, self.machine.now).expect("no fault") {
                self.run(Command::Scheduler(Tick::new(1_000))).expect("a tick is never rejected");
            }

            let mut cancelled = self.open_orders();
            cancelled.retain(|order| order.status == Status::Paying);
            cancelled.retain(|order| self.stored_payment(order.id).stage == Stage::Cancelling);
            if cancelled.is_empty() || !self.does_gateway_cancel {
                return;
            }
            for order in cancelled {
                self.report(order.id, Outcome::Canceled);
            }
        }
    }

    pub fn pass(&mut self, ms: u64) {
        self.machine.now = self.machine.now.after_ms(ms);
        self.settle();
    }

    pub fn order(&self, id: OrderId) -> Order {
        orders::get(&self.machine.view, id).expect("no fault").expect("orders are never deleted")
    }

    /// The orders that are reserved or being paid.
    pub fn open_orders(&mut self) -> Vec<Order> {
        let mut open: Vec<Order> = self.open_orders.iter().map(|id| self.order(*id)).collect();
        open.retain(|order| matches!(order.status, Status::Reserved | Status::Paying));
        self.open_orders = open.iter().map(|order| order.id).collect();
        open
    }

    pub fn order_of(&mut self, buyer: Buyer) -> Option<Order> {
        self.open_orders().into_iter().find(|order| order.buyer_id == buyer.id)
    }

    pub fn stored_drop(&self) -> drops::Drop {
        drops::get(&self.machine.view, Shop::DROP).expect("no fault").expect("it exists")
    }

    pub fn item(&self, index: usize) -> drops::Item {
        drops::stock(&self.machine.view, Shop::DROP).expect("no fault").0.swap_remove(index)
    }
}

/// The network that an unpaid order counts against.
pub fn network_of(order: &Order) -> u8 {
    let network = order.sources().and_then(|sources| sources.network);
    network.expect("every order comes from a network").0[0]
}
