//! An in-memory state machine with test data. It is always compiled, like [`sample_shop`](crate::checking::sample_shop).

use std::cell::Cell;

use super::apply;
use crate::books::payments::{self, Gateway, Payment, PaymentTerms, Report};
use crate::catalogue::products;
use crate::checking::invariants;
pub use crate::checking::sample_shop::{account, drop, product};
use crate::foundation::commands::{Command, Event, Idempotency, OperatorIdentity, Outcome, Rejection, Reply, Request};
use crate::machine::batch::BatchBuilder;
use crate::machine::scheduler;
use crate::machine::scheduler::{Retention, Tick};
use crate::operating::members;
use crate::people::accounts::{self, Role};
use crate::selling::drops::{self, ChangeStatus, DrawTerms, NewItem, NewTerms, Schedule};
use crate::selling::orders::{self, Order, PlaceOrder};
use crate::selling::shipping;
use crate::storage::view::{Row, ScanOrder};
use crate::storage::{codec, state_version};
use crate::{AccountId, Currency, FatalError, MemView, Money, OrderId, Timestamp, View, WriteBuffer};

pub struct Machine {
    pub view: MemView,
    pub now: Timestamp,
    /// Of the last entry.
    pub index: u64,
    pub last: Outcome,
    pub events: Vec<Event>,
    /// The leader's mark for the next entry.
    pub silent_since: Option<Timestamp>,
}

/// It has today's rules. Only a test of an old rule names [its version](Machine::at_version).
impl Default for Machine {
    fn default() -> Self {
        Machine::at_version(state_version::LATEST)
    }
}

/// A view that counts the scanned rows.
struct CountingView<'v> {
    view: &'v MemView,
    scanned: Cell<usize>,
}

impl View for CountingView<'_> {
    fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, FatalError> {
        self.view.get(key)
    }

    fn scan(&self, from: &[u8], to: &[u8], order: ScanOrder, limit: usize) -> Result<Vec<Row>, FatalError> {
        let rows = self.view.scan(from, to, order, limit)?;
        self.scanned.set(self.scanned.get() + rows.len());
        Ok(rows)
    }
}

pub fn signing_key(id: &str) -> accounts::SigningKey {
    let (private, public) = (vec![1; 48], vec![2; 32]);
    accounts::SigningKey { id: id.to_owned(), private, public, added_at: None, retires_at: None }
}

/// The location with a code such as `DE` or `US-CA`.
pub fn location(code: &str) -> crate::Location {
    let mut parts = code.split('-');
    let country = parts.next().and_then(|country| country.parse().ok()).expect("two letters");
    crate::Location { country, region: parts.next().map(|region| region.parse().expect("the code of a region")) }
}

/// Parcels to Germany for 4.90 and to other countries for 14.90, sent within twenty days, with 19 % tax.
pub fn terms() -> NewTerms {
    let to = |country: &str, postage| {
        let country = country.parse().expect("two letters");
        drops::Destination {
            country,
            postage,
            tax_rate: None,
            additional_postage: None,
            region: None,
            not_shipped: None,
            reduced_tax_rate: None,
            shipping_untaxed: None,
            free_from: None,
        }
    };
    let (ships_to, seller) = (vec![to("ZZ", 1_490), to("DE", 490)], "Ada, 1 Lamp Street".to_owned());
    NewTerms {
        ships_to: Some(ships_to),
        ships_by: Some(20),
        tax_rate: Some(19_000),
        seller: Some(seller),
        ..NewTerms::default()
    }
}

/// A draw that closes in a second, and whose beacon comes ten minutes later.
pub fn draw_terms(now: Timestamp) -> DrawTerms {
    let (closes_at, round_at) = (now.after_ms(1_000), now.after_ms(601_000));
    DrawTerms { closes_at, round: 7, round_at, public_key: [8; 96], closed_at: None, drawn_at: None }
}

/// Edits nothing of drop 1.
pub fn empty_edit() -> drops::Edit {
    drops::Edit {
        drop_id: drop(1).drop_id,
        creator_id: drop(1).creator_id,
        starts_at: None,
        ends_at: None,
        items: None,
        per_customer_limit: None,
        hold_ms: None,
        low_stock_threshold: None,
        expected_version: None,
        time_zone: None,
        terms: None,
        options: Default::default(),
        seller_terms: None,
        changes: None,
        draw: None,
        shelf: None,
    }
}

/// Names drop 1 and its creator.
pub fn change_status() -> ChangeStatus {
    ChangeStatus { drop_id: drop(1).drop_id, creator_id: drop(1).creator_id }
}

/// A card payment.
pub fn payment_terms() -> PaymentTerms {
    let (gateway, method) = (Gateway::Sandbox, "pm_card_visa".into());
    PaymentTerms {
        gateway,
        method,
        hold_ms: 90_000,
        give_up_ms: 30_000,
        hold_on_decline: None,
        return_url: None,
        listed: None,
        filters_list: None,
        accepted_terms: None,
    }
}

impl Machine {
    /// An empty shop with the rules of this state version.
    pub fn at_version(version: u32) -> Self {
        let result = Ok(Reply::Scheduler(scheduler::TickReport { done: 0, more: false }));
        let mut machine = Machine {
            view: MemView::default(),
            now: Timestamp(1_000_000),
            index: 0,
            last: Outcome { index: 0, replayed: false, result },
            events: Vec::new(),
            silent_since: None,
        };

        if version != state_version::INITIAL {
            machine.run_unchecked(members::ActivateVersion { version }).expect("the version is supported");
        }
        machine
    }

    pub fn and_creator(mut self) -> Self {
        self.run(accounts::Command::Register(account(1, Role::Creator))).expect("the address is free");
        self
    }

    /// Adds the creator too.
    pub fn and_product(self) -> Self {
        let mut machine = self.and_creator();
        machine.run(products::Command::Create(product(1, 1))).expect("the creator is allowed");
        machine
    }

    /// Like [`and_product`](Self::and_product), for nothing.
    pub fn and_free_product(self) -> Self {
        let mut machine = self.and_creator();
        let free = products::Create { price: Money { amount: 0, currency: Currency::EUR }, ..product(1, 1) };
        machine.run(products::Command::Create(free)).expect("the creator is allowed");
        machine
    }

    /// Adds the creator and the product too.
    pub fn and_drop(self, stock: u64) -> Self {
        let mut machine = self.and_product();
        let items = vec![NewItem { sku: "default".into(), stock }];
        machine.run(drops::Command::Schedule(Schedule { items, ..drop(1) })).expect("the creator is allowed");
        machine
    }

    pub fn with_creator() -> Self {
        Machine::default().and_creator()
    }

    pub fn with_product() -> Self {
        Machine::default().and_product()
    }

    pub fn with_free_product() -> Self {
        Machine::default().and_free_product()
    }

    pub fn with_drop(stock: u64) -> Self {
        Machine::default().and_drop(stock)
    }

    /// Like [`with_drop`](Self::with_drop), with the terms of [`terms`].
    pub fn with_parcels(stock: u64) -> Self {
        let mut machine = Machine::with_product();
        let items = vec![NewItem { sku: "default".into(), stock }];
        let schedule = Schedule { items, terms: Some(terms()), ..drop(1) };
        machine.run(drops::Command::Schedule(schedule)).expect("the creator is allowed");
        machine
    }

    /// Sets the address of an order to a [`location`], sealed with the key of day 30.
    pub fn set_address(&mut self, order: u128, buyer: u128, place: &str) -> Result<Order, Rejection> {
        let address = shipping::SealedAddress { day: 30, key_id: [3; 8], sealed: vec![4; 60] };
        let (order_id, buyer_id) = (OrderId::from_u128(order), self.buyer(buyer));
        let crate::Location { country, region } = location(place);
        let set = shipping::SetAddress { order_id, buyer_id, country, address, ships_with: None, region, others: None };
        self.run(shipping::Command::SetAddress(set)).map(|reply| match reply {
            Reply::Shipping(shipping::Reply::AddressSet(order)) => order,
            other => panic!("no address was set: {other:?}"),
        })
    }

    /// Places and pays an order with a parcel to Germany.
    pub fn paid_parcel(&mut self, order: u128, buyer: u128, quantity: u32) -> (Order, Payment) {
        self.place(order, buyer, quantity).expect("there are enough");
        self.set_address(order, buyer, "DE").expect("it is reserved");
        self.pay(order, buyer).expect("it has an address");
        let created = payments::Outcome::Created { intent_id: format!("pi_{order}") };
        self.report(order, created).expect("the attempt is current");
        self.report(order, payments::Outcome::Succeeded).expect("the attempt is current")
    }

    /// Lets time pass in an outage, which the next entry ends.
    pub fn be_down_for(&mut self, ms: u64) {
        self.silent_since = Some(self.now);
        self.now = self.now.after_ms(ms);
    }

    /// Upgrades a machine that was made [at an older version](Self::at_version).
    pub fn activate_latest_version(&mut self) {
        let adopt = members::ActivateVersion { version: state_version::LATEST };
        self.run(members::Command::ActivateVersion(adopt)).expect("the version is supported");
    }

    /// Applies one entry with one command and checks all invariants.
    pub fn run(&mut self, command: impl Into<Command>) -> Result<Reply, Rejection> {
        self.apply(None, None, command.into())
    }

    pub fn run_by(&mut self, operator: Option<OperatorIdentity>, command: Command) -> Result<Reply, Rejection> {
        self.apply(None, operator, command)
    }

    /// As [`run`](Self::run) without checking the invariants: for states that a test has changed by hand, and for so many
    /// commands that the checks, which read all rows, would take too long.
    pub fn run_unchecked(&mut self, command: impl Into<Command>) -> Result<Reply, Rejection> {
        self.apply_unchecked(None, None, command.into())
    }

    pub fn run_keyed(&mut self, buyer: u128, key: &str, body: &str, command: Command) -> Result<Reply, Rejection> {
        let digest = |text: &str| blake3::hash(text.as_bytes()).as_bytes()[..16].try_into().expect("16 of 32 bytes");
        let idempotency = Idempotency { account: self.buyer(buyer), key_hash: digest(key), body_hash: digest(body) };
        self.apply(Some(idempotency), None, command)
    }

    /// Runs a command with the idempotency key of any account.
    pub fn run_with_key(&mut self, key: Idempotency, command: Command) -> Result<Reply, Rejection> {
        self.apply(Some(key), None, command)
    }

    fn apply(
        &mut self,
        idempotency: Option<Idempotency>,
        operator: Option<OperatorIdentity>,
        command: Command,
    ) -> Result<Reply, Rejection> {
        // The cluster ignores such a command, so a test of an old rule would silently run today's.
        if let Command::Members(members::Command::ActivateVersion(activation)) = &command {
            let active = state_version::current(&self.view).expect("in-memory reads do not fail");
            assert!(activation.version >= active, "begin with `Machine::at_version`");
        }

        let result = self.apply_unchecked(idempotency, operator, command);
        invariants::check(&self.view).expect("every invariant holds after every entry");
        result
    }

    fn apply_unchecked(
        &mut self,
        idempotency: Option<Idempotency>,
        operator: Option<OperatorIdentity>,
        command: Command,
    ) -> Result<Reply, Rejection> {
        let mut batch = BatchBuilder::new();
        let request = Request { request_id: "test".into(), idempotency, command, operator, api_key: None };
        batch.push(&codec::encode(&request));
        if let Some(since) = self.silent_since.take() {
            batch.set_silent_since(since);
        }
        self.index += 1;
        let mut writes = WriteBuffer::default();
        let applied = apply(&self.view, &mut writes, self.index, &batch.finish(self.now)).expect("no fault");
        self.view.apply_writes(&mut writes);
        self.events.extend(applied.events);
        self.last = applied.outcomes.into_iter().next().expect("one request, one outcome");
        if let Outcome { replayed: false, result: Ok(reply), .. } = &self.last {
            request.command.check_reply(reply.clone()).expect("the reply is of the declared type");
        }
        self.last.result.clone()
    }

    /// The number of stored rows that one entry with these commands scans. Its writes are dropped.
    pub fn rows_scanned(&self, commands: Vec<Command>) -> usize {
        let mut batch = BatchBuilder::new();
        for command in commands {
            batch.push(&codec::encode(&Request::new("test", command)));
        }
        self.rows_scanned_by(|view| {
            let applied = apply(view, &mut WriteBuffer::default(), self.index + 1, &batch.finish(self.now));
            assert!(applied.expect("no fault").outcomes.iter().all(|outcome| outcome.result.is_ok()));
        })
    }

    /// The number of stored rows that a query scans.
    pub fn rows_scanned_by(&self, query: impl FnOnce(&dyn View)) -> usize {
        let counting = CountingView { view: &self.view, scanned: Cell::new(0) };
        query(&counting);
        counting.scanned.get()
    }

    pub fn buyer(&self, n: u128) -> AccountId {
        AccountId::from_u128(1_000 + n)
    }

    pub fn place_command(&self, order: u128, buyer: u128, sku: Option<&str>, quantity: u32) -> Command {
        let place = PlaceOrder {
            order_id: OrderId::from_u128(order),
            buyer_id: self.buyer(buyer),
            drop_id: drop(1).drop_id,
            sku: sku.map(str::to_owned),
            quantity,
            sources: None,
            metadata: None,
        };
        orders::Command::Place(place).into()
    }

    pub fn place(&mut self, order: u128, buyer: u128, quantity: u32) -> Result<Order, Rejection> {
        self.place_sku(order, buyer, None, quantity)
    }

    pub fn place_sku(
        &mut self,
        order: u128,
        buyer: u128,
        sku: Option<&str>,
        quantity: u32,
    ) -> Result<Order, Rejection> {
        expect_placed(self.run(self.place_command(order, buyer, sku, quantity)))
    }

    /// One unit, with an idempotency key.
    pub fn place_keyed(&mut self, order: u128, buyer: u128, key: &str) -> Result<Order, Rejection> {
        expect_placed(self.run_keyed(buyer, key, "one unit", self.place_command(order, buyer, None, 1)))
    }

    /// Starts the payment of an order.
    pub fn pay(&mut self, order: u128, buyer: u128) -> Result<(Order, Payment), Rejection> {
        let pay =
            payments::Pay { order_id: OrderId::from_u128(order), buyer_id: self.buyer(buyer), terms: payment_terms() };
        expect_changed(self.run(payments::Command::Pay(pay)))
    }

    /// Reports a result of the gateway for the current attempt.
    pub fn report(&mut self, order: u128, result: payments::Outcome) -> Result<(Order, Payment), Rejection> {
        let attempt = self.payment(order).attempt;
        self.report_of(order, attempt, result)
    }

    pub fn report_of(
        &mut self,
        order: u128,
        attempt: u32,
        result: payments::Outcome,
    ) -> Result<(Order, Payment), Rejection> {
        let report = Report { order_id: OrderId::from_u128(order), attempt, result };
        expect_changed(self.run(payments::Command::Report(report)))
    }

    /// Places an order and creates the intent to pay for it.
    pub fn confirming(&mut self, order: u128, buyer: u128, quantity: u32) -> (Order, Payment) {
        self.place(order, buyer, quantity).expect("there are enough");
        self.pay(order, buyer).expect("it is reserved");
        let created = payments::Outcome::Created { intent_id: format!("pi_{order}") };
        self.report(order, created).expect("the attempt is current")
    }

    /// Places and pays an order.
    pub fn paid(&mut self, order: u128, buyer: u128, quantity: u32) -> (Order, Payment) {
        self.confirming(order, buyer, quantity);
        self.report(order, payments::Outcome::Succeeded).expect("the attempt is current")
    }

    pub fn cancel_command(&self, order: u128, buyer: u128) -> Command {
        let cancel = payments::Cancel { order_id: OrderId::from_u128(order), buyer_id: self.buyer(buyer) };
        payments::Command::Cancel(cancel).into()
    }

    pub fn cancel(&mut self, order: u128, buyer: u128) -> Result<(Order, Option<Payment>), Rejection> {
        self.run(self.cancel_command(order, buyer)).map(|reply| match reply {
            Reply::Payments(payments::Reply::Cancelled(order, payment)) => (order, payment.map(|payment| *payment)),
            other => panic!("not cancelled: {other:?}"),
        })
    }

    /// An existing order.
    pub fn order(&self, n: u128) -> Order {
        orders::get(&self.view, OrderId::from_u128(n))
            .expect("in-memory reads do not fail")
            .expect("orders are never deleted")
    }

    /// An existing payment.
    pub fn payment(&self, n: u128) -> Payment {
        payments::get(&self.view, OrderId::from_u128(n))
            .expect("in-memory reads do not fail")
            .expect("payments are never deleted")
    }

    /// The available, held and sold units of the first variant.
    pub fn counts(&self) -> (u64, u64, u64) {
        let stock = drops::stock(&self.view, drop(1).drop_id).expect("it exists");
        (stock.0[0].available, stock.0[0].held, stock.0[0].sold)
    }

    pub fn tick(&mut self) {
        self.tick_with(1_000);
    }

    pub fn tick_with(&mut self, budget: u32) {
        self.run(Command::Scheduler(Tick::new(budget))).expect("a tick is never rejected");
    }

    pub fn tick_keeping(&mut self, budget: u32, retention: Retention) {
        self.run(Command::Scheduler(Tick::with_event_log_retention(budget, retention)))
            .expect("a tick is never rejected");
    }

    /// The number of emitted events with this name.
    pub fn event_count(&self, name: &str) -> usize {
        let is = |event: &&Event| format!("{event:?}").split(['(', ')', ' ', '{', ',']).any(|word| word == name);
        self.events.iter().filter(is).count()
    }
}

fn expect_changed(result: Result<Reply, Rejection>) -> Result<(Order, Payment), Rejection> {
    result.map(|reply| match reply {
        Reply::Payments(payments::Reply::Changed(order, payment)) => (order, *payment),
        other => panic!("not changed: {other:?}"),
    })
}

fn expect_placed(result: Result<Reply, Rejection>) -> Result<Order, Rejection> {
    result.map(|reply| match reply {
        Reply::Orders(orders::Reply::Placed(order)) => order,
        other => panic!("not placed: {other:?}"),
    })
}
