//! What buyers are told when their place, hold or pickup ends or moves.

use livedrop_domain::messaging::{Kind, Mail};
use livedrop_domain::notifications::{self, Reason};
use livedrop_domain::payments::Outcome;
use livedrop_domain::state_machine::testing::{Machine, drop};
use livedrop_domain::{Event, OrderId, codec, keys, waitlist};

use crate::golden::file::{check, check_bytes, hex};
use crate::golden::messaging::mail;
use crate::golden::values::{BUYER, DROP, ORDER};

pub fn events() -> Vec<Event> {
    let reason = Reason::PickupRemoved;
    vec![notifications::Event::ForBuyer { reason, drop_id: DROP, account_id: BUYER, order_id: Some(ORDER) }.into()]
}

#[test]
fn reasons_and_their_mails_keep_their_bytes() {
    let reasons = Reason::ALL.iter().map(|reason| (format!("{reason:?}"), codec::encode(reason)));
    check_bytes("reasons.txt", reasons.collect());
    let update = Mail { kind: Kind::Update, reason: Some(Reason::PickupRemoved), ..mail() };
    let offer = Mail { kind: Kind::WaitlistOffer, goes_first: Some(true), ..mail() };
    check("mails-to-buyers.txt", vec![("update", update), ("offer that goes first", offer)]);
}

/// A shop in which two of three waiters have been told of their loss.
pub fn shop() -> Machine {
    let mut machine = Machine::with_drop(1);
    machine.activate_latest_version();
    machine.confirming(1, 9, 1);
    for buyer in 1..=3 {
        machine.run(join(&machine, buyer)).expect("it is sold out");
    }
    machine.report(1, Outcome::Succeeded).expect("the attempt is current");
    machine.tick_with(2);
    machine
}

#[test]
fn rows_of_an_announcement_keep_their_keys_and_bytes() {
    let own = shop().view.0.into_iter().filter(|(key, _)| [keys::ANNOUNCEMENT, keys::KNOWN_LOSS].contains(&key[0]));
    check_bytes("rows-of-announcements.txt", own.map(|(key, value)| (hex(&key), value)).collect());
}

fn join(machine: &Machine, buyer: u128) -> waitlist::Join {
    waitlist::Join {
        drop_id: drop(1).drop_id,
        account_id: machine.buyer(buyer),
        sku: None,
        quantity: 1,
        order_id: OrderId::from_u128(100 + buyer),
        sources: None,
        is_unconfirmed: None,
        picks: None,
    }
}
