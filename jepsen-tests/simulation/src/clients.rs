//! Simulated clients: a creator with a few drops, of which one is a [draw], and buyers who order, pay, cancel or abandon
//! their orders. Some of them open accounts and close them again. Some runs are a [marketplace] of several creators,
//! and some have a waiting [room].

use livedrop_domain::books::payments::{self, Cancel, Gateway, Pay, PaymentTerms, RequestRefund};
use livedrop_domain::catalogue::products;
use livedrop_domain::operating::audit::{self, Action};
use livedrop_domain::operating::members;
use livedrop_domain::people::accounts::{
    self, AddApiKey, AddPasskey, ChangeEmail, Close, Register, Right, Role, SignIn,
};
use livedrop_domain::people::follows;
use livedrop_domain::selling::draws;
use livedrop_domain::selling::drops::{self, DrawTerms, NewItem, Schedule};
use livedrop_domain::selling::orders::{self, PlaceOrder};
use livedrop_domain::storage::state_version;
use livedrop_domain::{
    AccountId, ApiKeyId, Command, Currency, DropId, FatalError, Idempotency, Money, OrderId, ProductId, Reply,
    SessionId, Timestamp, View,
};

use crate::carts;
use crate::draw;
use crate::marketplace;
use crate::node::Node;
use crate::progress;
use crate::redirects;
use crate::request::{DecidedRequest, PendingRead, PendingRequest, RequestResult};
use crate::rng::SeededRng;
use crate::room::{self, ROOM};

const MS: u64 = 1_000_000;
pub const CREATOR: AccountId = AccountId::from_u128(1);
pub const PRODUCT: ProductId = ProductId::from_u128(2);
/// The drop that is a draw.
pub const DRAW: DropId = drop_id(0);

/// All clients, with the responses they got.
pub struct Clients {
    people: Vec<Client>,
    pub decided: Vec<DecidedRequest>,
    /// Requests that were refused without an effect, by the nodes.
    pub refused: Vec<Idempotency>,
    /// For each read the minimum index and the index it reflected.
    pub reads: Vec<(u64, u64)>,
    pending_reads: Vec<PendingRead>,
    /// The highest log index in any response.
    pub max_index: u64,
    random: SeededRng,
    request_count: u64,
    drop_count: u64,
    /// Number of buyers' ids in use. A buyer who closes an account goes on with the next one.
    buyer_ids: u64,
    pub is_marketplace: bool,
    /// Whether a waiting room is still to be scheduled.
    needs_room: bool,
    shop_is_open: bool,
    /// What was announced of the draw, once it is scheduled.
    draw: Option<Box<DrawTerms>>,
    /// Whether its beacon was handed in.
    has_beacon: bool,
    /// No new requests are started.
    pub closing: bool,
}

struct Client {
    id: AccountId,
    /// Whether it has opened an account. Most buy without one, since the state machine does not ask for it.
    has_account: bool,
    pending: Option<PendingRequest>,
    /// The next commands, in order.
    planned: Vec<Command>,
    idle_until: u64,
}

impl Clients {
    pub fn new(buyers: u64, is_marketplace: bool, has_room: bool, mut random: SeededRng) -> Self {
        let drops = if is_marketplace { marketplace::DROPS } else { random.in_range(2..5) };
        let person = |id| Client { id, has_account: false, pending: None, planned: Vec::new(), idle_until: 0 };
        let mut people = vec![person(CREATOR)];
        people[0].planned = setup_commands(if is_marketplace { 0 } else { drops }, &mut random);
        if is_marketplace {
            let staying = (0..buyers).filter(|number| !comes_and_goes(*number as usize + 1)).map(buyer_id);
            people[0].planned.extend(marketplace::setup_commands(staying, &mut random));
        }
        people.extend((0..buyers).map(|number| person(buyer_id(number))));
        people.extend(room::crowd().filter(|_| has_room).map(person));
        Clients {
            people,
            decided: Vec::new(),
            refused: Vec::new(),
            reads: Vec::new(),
            pending_reads: Vec::new(),
            max_index: 0,
            random,
            request_count: 0,
            drop_count: drops,
            buyer_ids: buyers,
            is_marketplace,
            needs_room: has_room,
            shop_is_open: false,
            draw: None,
            has_beacon: false,
            closing: false,
        }
    }

    /// Whether no request is pending.
    pub fn is_done(&self) -> bool {
        self.people.iter().all(|person| person.pending.is_none() && person.planned.is_empty())
    }

    /// Number of reserved units.
    pub fn held_units(&self, view: &dyn View) -> Result<u64, FatalError> {
        let mut held = 0;
        for number in 0..self.drop_count {
            // The draw is missing if it was scheduled too late.
            if drops::get(view, drop_id(number))?.is_some() {
                held += drops::stock(view, drop_id(number))?.0.iter().map(|item| item.held).sum::<u64>();
            }
        }
        Ok(held)
    }

    pub fn step(&mut self, now: u64, nodes: &[Node]) {
        for at in 0..self.people.len() {
            let Some(request) = &mut self.people[at].pending else {
                self.start_request(at, now, nodes);
                continue;
            };
            let Some(end) = request.poll(now, nodes, &mut self.random) else { continue };
            self.people[at].pending = None;
            // The long setup of a marketplace must leave time to sell during the faults.
            let pause_max = if self.is_marketplace && !self.shop_is_open { 2 * MS } else { 400 * MS };
            self.people[at].idle_until = now + self.random.in_range(MS..pause_max);
            match end {
                RequestResult::Decided(decided) => {
                    self.max_index = self.max_index.max(decided.outcome.index);
                    self.follow_up(at, &decided);
                    self.decided.push(*decided);
                }
                RequestResult::Refused(key) => self.refused.push(key),
            }
        }
        let seen = &mut self.reads;
        self.pending_reads.retain_mut(|pending| match pending.poll() {
            None => true,
            Some(read) => {
                seen.extend(read);
                false
            }
        });
        if self.random.chance(20) {
            self.pending_reads.extend(PendingRead::start(nodes, self.max_index, &mut self.random));
        }
    }

    fn start_request(&mut self, at: usize, now: u64, nodes: &[Node]) {
        if self.people[at].idle_until > now {
            return;
        }
        let mut opens_shop = false;
        if self.people[at].planned.is_empty() {
            opens_shop = at == 0 && !self.shop_is_open;
            let next: Command = match self.shop_is_open {
                // Last, so that there is time to enter.
                false if opens_shop => draw::schedule(now, CREATOR, PRODUCT, &mut self.random).into(),
                false => return,
                true if at == 0 && self.needs_room => {
                    self.needs_room = false;
                    room::schedule(now, &mut self.random)
                }
                true => match self.pending_duty(at, now, nodes) {
                    Some(duty) => duty,
                    None if self.closing => {
                        self.people[at].idle_until = now + self.random.in_range(MS..100 * MS);
                        return;
                    }
                    None => self.next_command(at, now),
                },
            };
            self.people[at].planned.push(next);
        }
        self.request_count += 1;
        let person = &mut self.people[at];
        let command = person.planned.remove(0);
        let request = PendingRequest::new(person.id, self.request_count, command, self.max_index);
        person.pending = Some(request.until_decided(!self.shop_is_open));
        self.shop_is_open |= opens_shop;
    }

    /// What the draw and the room wait for, also after the faults: the beacon, and answers to offers. After the
    /// faults, the long holds of redirects are ended too.
    fn pending_duty(&mut self, at: usize, now: u64, nodes: &[Node]) -> Option<Command> {
        let buyer_id = self.people[at].id;
        if room::is_in_crowd(buyer_id) {
            let order_id = room::offer_to(self.random.choose(nodes), buyer_id)?;
            return self.pay_or_cancel(order_id, buyer_id);
        }
        if at == 0
            && self.closing
            && self.is_marketplace
            && let Some(end) = redirects::end_hold(self.random.choose(nodes))
        {
            return Some(end);
        }
        let terms = self.draw.as_ref()?;
        if !self.has_beacon && draw::is_beacon_out(terms, now) {
            // The number of another round might suit this buyer better.
            let round = if self.random.chance(300) { terms.round + 1 } else { terms.round };
            return Some(draw::hand_in(round).into());
        }
        let order_id = draw::offer_to(self.random.choose(nodes), buyer_id)?;
        self.pay_or_cancel(order_id, buyer_id)
    }

    fn next_command(&mut self, at: usize, now: u64) -> Command {
        let drop_id = drop_id(self.random.in_range(0..self.drop_count));
        if at == 0 {
            let quantity = self.random.in_range(1..4);
            let restock = drops::Restock { drop_id, creator_id: self.creator_of(drop_id), sku: "one".into(), quantity };
            return drops::Command::Restock(restock).into();
        }
        if room::is_in_crowd(self.people[at].id) {
            let order_id = self.new_order_id(now);
            return room::next_command(self.people[at].id, order_id, &mut self.random);
        }
        if comes_and_goes(at) && self.random.chance(200) {
            let Client { id, has_account, .. } = self.people[at];
            return match has_account {
                true => accounts::Command::Close(Close { account_id: id }).into(),
                false => open_account(id, at),
            };
        }
        let order_id = self.new_order_id(now);
        if let Some(terms) = &self.draw
            && !comes_and_goes(at)
            && self.random.chance(400)
        {
            return draw::next_command(terms, self.people[at].id, order_id, now, &mut self.random).into();
        }
        let quantity = self.random.in_range(1..3) as u32;
        let sku = self.has_cart(drop_id).then(|| carts::any_sku(&mut self.random));
        let place = PlaceOrder {
            order_id,
            buyer_id: self.people[at].id,
            drop_id,
            sku,
            quantity,
            sources: None,
            metadata: None,
        };
        match self.random.in_range(0..4) {
            0 => payments::Command::PlaceAndPay(payments::PlaceAndPay { place, terms: self.payment_terms() }).into(),
            1 if drop_id != DRAW => carts::place_as_guest(place),
            _ => orders::Command::Place(place).into(),
        }
    }

    /// A ULID, as nodes generate them.
    fn new_order_id(&mut self, now: u64) -> OrderId {
        OrderId::from_u128(u128::from(now / MS) << 80 | u128::from(self.random.next_u64()))
    }

    /// Notes the draw and who has an account, and chooses what a buyer does after placing an order.
    fn follow_up(&mut self, at: usize, decided: &DecidedRequest) {
        match &decided.outcome.result {
            Ok(Reply::Drops(drops::Reply::Scheduled(drop, _))) if drop.id == DRAW => self.draw = drop.draw.clone(),
            Ok(Reply::Draws(draws::Reply::HandedIn(_))) => self.has_beacon = true,
            Ok(Reply::Accounts(accounts::Reply::Registered(account))) if at > 0 => {
                self.people[at].has_account = true;
                self.people[at].planned = belongings(account.id);
            }
            Ok(Reply::Accounts(accounts::Reply::Changed(account))) if account.closed_at.is_some() => {
                (self.people[at].id, self.people[at].has_account) = (buyer_id(self.buyer_ids), false);
                self.buyer_ids += 1;
            }
            _ => {}
        }
        if self.closing {
            return;
        }
        if let Ok(Reply::Orders(orders::Reply::PlacedAsGuest(hold))) = &decided.outcome.result {
            return self.plan_take_over(at, hold);
        }
        let Ok(Reply::Orders(orders::Reply::Placed(order))) = &decided.outcome.result else { return };
        let (order_id, buyer_id) = (order.id, order.buyer_id);
        if self.has_cart(order.drop_id) {
            for _ in 0..self.random.in_range(0..4) {
                self.people[at].planned.push(carts::change_line(order, &mut self.random));
            }
        }
        if self.is_marketplace && order.drop_id != ROOM && self.random.chance(300) {
            let by_card = self.payment_terms();
            self.people[at].planned.extend(redirects::plan(order, by_card, &mut self.random));
            return;
        }
        let Some(next) = self.pay_or_cancel(order_id, buyer_id) else { return };
        self.people[at].planned.push(next);
        if self.has_cart(order.drop_id) && self.random.chance(500) {
            // Sent by the buyer's client, so that they follow the payment.
            let seller = self.creator_of(order.drop_id);
            self.people[at].planned.push(carts::change_line(order, &mut self.random));
            self.people[at].planned.push(carts::refund_line(order, seller, &mut self.random));
        }
        if order.drop_id != ROOM && self.random.chance(if self.is_marketplace { 400 } else { 100 }) {
            let amount = (self.is_marketplace && self.random.chance(500)).then(|| self.random.in_range(1..4_999));
            let refund = RequestRefund {
                order_id,
                requested_by: self.creator_of(order.drop_id),
                is_operator: false,
                amount,
                restock: self.random.chance(500) && amount.is_none(),
                units: None,
            };
            self.people[0].planned.push(payments::Command::Refund(refund).into());
        }
    }

    /// The guest may add a line, where its drop has a cart. Then its buyer signs in.
    fn plan_take_over(&mut self, at: usize, hold: &orders::GuestHold) {
        let Some(order_id) = hold.order_id else { return };
        let (guest_id, account_id) = (hold.session.account_id, self.people[at].id);
        if self.is_marketplace && self.random.chance(500) {
            let sku = carts::any_sku(&mut self.random);
            self.people[at].planned.push(orders::SetLine { order_id, buyer_id: guest_id, sku, quantity: 2 }.into());
        }

        self.people[at].planned.push(orders::TakeOver { order_id, guest_id, account_id, kind: None }.into());
        let next = self.pay_or_cancel(order_id, account_id);
        self.people[at].planned.extend(next);
    }

    fn has_cart(&self, drop_id: DropId) -> bool {
        self.is_marketplace && carts::DROPS.contains(&drop_id)
    }

    fn creator_of(&self, drop_id: DropId) -> AccountId {
        if self.is_marketplace { marketplace::seller_of(drop_id).id } else { CREATOR }
    }

    /// A marketplace does not use the sandbox, so that all of its money is in the gateway's ledger.
    fn payment_terms(&mut self) -> PaymentTerms {
        let mut terms = payment_terms(&mut self.random);
        if self.is_marketplace {
            terms.gateway = Gateway::Stripe;
            if self.random.chance(700) {
                terms.method = marketplace::SHARED_CARD.into();
            }
        }
        terms
    }

    /// None if the buyer does neither yet.
    fn pay_or_cancel(&mut self, order_id: OrderId, buyer_id: AccountId) -> Option<Command> {
        match self.random.in_range(0..10) {
            0..7 => {
                let terms = self.payment_terms();
                Some(payments::Command::Pay(Pay { order_id, buyer_id, terms }).into())
            }
            7..9 => Some(payments::Command::Cancel(Cancel { order_id, buyer_id }).into()),
            _ => None,
        }
    }
}

fn payment_terms(random: &mut SeededRng) -> PaymentTerms {
    let gateway = *random.choose(&[Gateway::Stripe, Gateway::Stripe, Gateway::Sandbox]);
    let hold_on_decline = random.chance(500).then_some(true);

    // Few outages last eight seconds, so only payments that are given up sooner are charged late.
    let is_impatient = random.chance(400);
    let hold_ms = if is_impatient { 0 } else { 3_000 };
    let give_up_ms = if is_impatient { 20 } else { 5_000 };
    PaymentTerms {
        gateway,
        method: "pm_card_ok".into(),
        hold_ms,
        give_up_ms,
        hold_on_decline,
        return_url: None,
        listed: None,
        filters_list: None,
        accepted_terms: None,
    }
}

pub const fn drop_id(number: u64) -> DropId {
    DropId::from_u128(10 + number as u128)
}

const fn buyer_id(number: u64) -> AccountId {
    AccountId::from_u128(100 + number as u128)
}

/// Whether a client opens accounts and closes them. It does not enter the draw, where an offer waits long for an answer.
fn comes_and_goes(at: usize) -> bool {
    at > 0 && at.is_multiple_of(3)
}

/// Each time with the same address: it is free again once the account before is closed.
fn open_account(account_id: AccountId, at: usize) -> Command {
    let account = Register {
        account_id,
        email: format!("buyer-{at}@example.com"),
        display_name: "Ben".into(),
        role: Role::Buyer,
        password_hash: "$argon2id$".into(),
        language: None,
    };
    accounts::Command::Register(account).into()
}

/// What an account gets, and what ends with it.
fn belongings(account_id: AccountId) -> Vec<Command> {
    let session = SignIn {
        session_id: SessionId::from_bytes(account_id.bytes()),
        account_id,
        refresh_hash: [1; 32],
        lifetime_ms: 3_600_000,
        session_epoch: None,
        device: Some("Firefox on Linux".into()),
    };
    let key = AddApiKey {
        account_id,
        key_id: ApiKeyId::from_bytes(account_id.bytes()),
        name: "Till".into(),
        secret_hash: [1; 32],
        rights: Right::Read.bit(),
        per_minute: 60,
        lifetime_ms: None,
        creator_id: None,
        helper: None,
    };
    let passkey = AddPasskey {
        account_id,
        id: account_id.bytes().to_vec(),
        public_key: vec![1; 77],
        name: "Phone".into(),
        sign_count: 0,
        challenged_at: Timestamp(1),
    };
    let email = format!("{account_id}@example.com").to_lowercase();
    vec![
        accounts::Command::SignIn(session).into(),
        accounts::Command::AddApiKey(key).into(),
        accounts::Command::AddPasskey(passkey).into(),
        follows::Command::Follow(follows::Follow { follower_id: account_id, creator_id: CREATOR }).into(),
        accounts::Command::ChangeEmail(ChangeEmail { account_id, email, verified: true, secret: [1; 16] }).into(),
    ]
}

/// Whether all that belonged to closed accounts is gone, as the audit trail says.
pub fn closed_are_forgotten(view: &dyn View) -> Result<bool, FatalError> {
    let trail = audit::after(view, 0, usize::MAX)?;
    let count = |action: Action| trail.iter().filter(|record| record.action == action).count();
    Ok(count(Action::AccountClosed) == count(Action::AccountForgotten))
}

fn setup_commands(drops: u64, random: &mut SeededRng) -> Vec<Command> {
    let ada = Register {
        account_id: CREATOR,
        email: "ada@example.com".into(),
        display_name: "Ada".into(),
        role: Role::Creator,
        password_hash: "$argon2id$".into(),
        language: None,
    };
    let newest = members::ActivateVersion { version: state_version::LATEST };
    let mut plans = vec![
        members::Command::ActivateVersion(newest).into(),
        accounts::Command::Register(ada).into(),
        product(PRODUCT, CREATOR),
        progress::schedule(random),
    ];
    plans.extend((1..drops).map(|number| drops::Command::Schedule(sale(number, random)).into()));
    plans
}

pub fn product(product_id: ProductId, creator_id: AccountId) -> Command {
    let lamp = products::Create {
        product_id,
        creator_id,
        name: "Lamp".into(),
        description: String::new(),
        image_url: None,
        price: Money { amount: 4_999, currency: Currency::EUR },
        tags: vec![],
        pictures: None,
        safety_information: None,
        draft: None,
        variants: None,
        more_image_urls: None,
        counts: None,
        settings: None,
    };
    products::Command::Create(lamp).into()
}

pub fn sale(number: u64, random: &mut SeededRng) -> Schedule {
    Schedule {
        drop_id: drop_id(number),
        creator_id: CREATOR,
        product_id: PRODUCT,
        starts_at: None,
        ends_at: None,
        items: vec![NewItem { sku: "one".into(), stock: random.in_range(5..40) }],
        per_customer_limit: random.in_range(0..6) as u32,
        hold_ms: random.in_range(1_000..5_000),
        low_stock_threshold: 2,
        time_zone: None,
        terms: None,
        options: Default::default(),
        draw: None,
        seller_terms: None,
        repeats: None,
        main_drop_id: None,
        units_from: None,
        shelf: None,
    }
}
