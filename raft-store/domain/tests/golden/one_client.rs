//! The rows and commands that keep one client to one share, and move what a guest has.

use livedrop_domain::books::payments::Outcome;
use livedrop_domain::checking::sample_shop;
use livedrop_domain::machine::state_machine::testing::Machine;
use livedrop_domain::notifying::messaging::{RequestMail, Requests, Sender, SenderId};
use livedrop_domain::people::accounts::{RegisterGuest, SignIn, guest_id};
use livedrop_domain::selling::claims::{
    BlockedItem, Digest, MailboxPlace, PaidShare, PayingCard, RecentlyPaid, SourceUsage, Sources,
};
use livedrop_domain::selling::drops::{DropOptions, NewItem, Schedule, Shares};
use livedrop_domain::selling::orders::{PlaceOrder, TakeOver, TakeOverKind, Unpaid};
use livedrop_domain::selling::waitlist::{Join, Pick, TakeOverPlace};
use livedrop_domain::storage::keys;
use livedrop_domain::{AccountId, Command, DAY_MS, MailId, OrderId, SessionId, Timestamp};

use crate::golden::file::{check, check_bytes, hex};
use crate::golden::messaging;
use crate::golden::values::{BUYER, DROP, ORDER};

pub fn commands() -> Vec<Command> {
    vec![TakeOverPlace { drop_id: DROP, guest_id: guest_id(BUYER), account_id: BUYER }.into()]
}

/// One card has paid two orders from one network, which has sold out the drop. A guest waits.
pub fn shop() -> Machine {
    let mut machine = Machine::at_version(9).and_product();
    let options = DropOptions::default().shares(Some(Shares::Everybody));
    let items = vec![NewItem { sku: "default".into(), stock: 2 }];
    let schedule = Schedule { items, options, per_customer_limit: 2, ..sample_shop::drop(1) };
    let drop_id = schedule.drop_id;
    machine.run(schedule).expect("the creator is allowed");

    let sources = Some(Box::new(Sources { network: Some(Digest([1; 16])), domain: None, site: None }));
    for number in 1..=2 {
        let order = PlaceOrder {
            order_id: OrderId::from_u128(number),
            buyer_id: machine.buyer(number),
            drop_id,
            sku: None,
            quantity: 1,
            sources: sources.clone(),
            metadata: None,
        };
        machine.run(order).expect("the share is two units");
        machine.pay(number, number).expect("it is reserved");

        let created =
            Outcome::CreatedWithCard { intent_id: format!("pi_{number}"), card: Digest([3; 16]), card_for_code: None };
        machine.report(number, created).expect("the attempt is current");
        machine.report(number, Outcome::Succeeded).expect("the attempt is current");
    }

    let account_id = guest_id(AccountId::from_u128(50));
    let sign_in = SignIn {
        session_id: SessionId::from_u128(50),
        account_id,
        refresh_hash: [1; 32],
        lifetime_ms: DAY_MS,
        session_epoch: None,
        device: None,
    };
    machine.run(RegisterGuest { email: String::new(), language: None, sign_in }).expect("a guest needs no address");
    let join = Join {
        drop_id,
        account_id,
        sku: None,
        quantity: 1,
        order_id: OrderId::from_u128(3),
        sources: None,
        is_unconfirmed: Some(true),
        picks: None,
    };
    machine.run(join).expect("it is sold out");
    machine
}

#[test]
fn rows_of_shares_and_places_keep_their_bytes() {
    let tables = [keys::PAID_SHARE, keys::SEEN_CARD, keys::GUEST_PLACE];
    let rows = shop().view.0.into_iter().filter(|(key, _)| tables.contains(&key[0]));
    check_bytes("rows-of-one-client.txt", rows.map(|(key, value)| (hex(&key), value)).collect());
}

#[test]
fn shares_of_networks() {
    let usage = SourceUsage {
        recently_paid: Some(RecentlyPaid { orders: 2, units: 5 }),
        has_paid_money: Some(true),
        blocked_items: Some(vec![BlockedItem { item: 3, ms: 90_000 }]),
        ..SourceUsage::default()
    };
    check("usage-of-networks.txt", vec![("all counts", usage)]);

    let sources = Sources { network: Some(Digest([1; 16])), domain: None, site: Some(Digest([2; 16])) };
    check("paid-shares.txt", vec![("two units", PaidShare { drop_id: DROP, order_id: ORDER, sources, units: 2 })]);

    let paying = |digest| Unpaid { card: Some(PayingCard { digest }), ..Unpaid::default() };
    check("holds-with-a-card.txt", vec![("known", paying(Some(Digest([3; 16])))), ("unknown", paying(None))]);
}

#[test]
fn long_offers() {
    let pick = Pick { sequence: Some(41), waits_since: Some(Timestamp(1_000_000)), ..Pick::new(1, 2) };
    check("picks-with-a-wait.txt", vec![("waiting", pick)]);

    let place = MailboxPlace { account_id: BUYER, alias: None, long_offer: Some(ORDER) };
    check("places-of-mailboxes.txt", vec![("with a long offer", place)]);
}

#[test]
fn moves_of_orders() {
    let moved = |kind| TakeOver { order_id: ORDER, guest_id: guest_id(BUYER), account_id: BUYER, kind: Some(kind) };
    let purchase = TakeOverKind::Purchase { mail_id: MailId::from_u128(7) };
    check("moves-of-orders.txt", vec![("a cart", moved(TakeOverKind::BareCart)), ("a purchase", moved(purchase))]);
}

#[test]
fn senders_of_codes() {
    let senders = Some(vec![Sender { id: SenderId(77), wrong_guesses: 5 }]);
    let requests = Requests { senders, is_exhausted: Some(true), ..messaging::requests() };
    check("mail-requests-with-senders.txt", vec![("exhausted", requests)]);

    let request = RequestMail { sender: Some(SenderId(77)), ..messaging::request_mail_to_another_address() };
    check("requests-with-a-sender.txt", vec![("from a network", request)]);
}
