//! One value of each type of the `waitlist` module, and an entry with waitlists.

use livedrop_domain::books::payments::{self, Cancel};
use livedrop_domain::machine::batch::BatchBuilder;
use livedrop_domain::selling::drops::{self, ChangeStatus, Drop, NewItem, Schedule};
use livedrop_domain::selling::orders::{self, PlaceOrder};
use livedrop_domain::selling::waitlist::{
    Command, Event, Join, Leave, Rejection, Reply, Waiter, Waitlist, WaitlistEntry,
};
use livedrop_domain::{self as domain, AccountId, DropId, OrderId};

use crate::golden::state::request;
use crate::golden::values::{self, BUYER, CREATOR, DROP, NOW, ORDER};

pub fn commands() -> Vec<domain::Command> {
    vec![Command::Join(join()).into(), Command::Leave(leave()).into()]
}

pub fn replies() -> Vec<domain::Reply> {
    vec![
        Reply::Waiting { item: 1, sequence: 41, quantity: 2 }.into(),
        Reply::Offered { order_id: ORDER }.into(),
        Reply::Left.into(),
    ]
}

pub fn rejections() -> Vec<domain::Rejection> {
    vec![
        Rejection::DropNotFound.into(),
        Rejection::NotOpen { opens_at: NOW }.into(),
        Rejection::Ended.into(),
        Rejection::UnknownSku.into(),
        Rejection::BadQuantity.into(),
        Rejection::AlreadyWaiting.into(),
        Rejection::LimitReached { limit: 2 }.into(),
        Rejection::UnitsAvailable.into(),
        Rejection::LineFull.into(),
        Rejection::IdTaken.into(),
        Rejection::EmailNotVerified.into(),
        Rejection::DrawOnly.into(),
        Rejection::AccessNeeded.into(),
        Rejection::MailboxLimitReached { limit: 1 }.into(),
        Rejection::MailboxWaiting.into(),
    ]
}

pub fn events() -> Vec<domain::Event> {
    let (drop_id, creator_id, account_id, order_id) = (DROP, CREATOR, BUYER, ORDER);
    let expires_at = NOW.after_ms(600_000);
    vec![
        Event::Offered { drop_id, creator_id, account_id, order_id, quantity: 2, expires_at, turn: None }.into(),
        Event::NotDrawn { drop_id, creator_id, account_id }.into(),
    ]
}

pub fn join() -> Join {
    Join {
        drop_id: DROP,
        account_id: BUYER,
        sku: Some("small".into()),
        quantity: 2,
        order_id: ORDER,
        is_unconfirmed: None,
        sources: None,
        picks: None,
    }
}

fn leave() -> Leave {
    Leave { drop_id: DROP, account_id: BUYER }
}

pub fn waitlisted_drop() -> Drop {
    Drop { waitlisted_items: Some(vec![0, 1]), ..values::drop() }
}

pub fn waiter() -> Waiter {
    Waiter {
        account_id: BUYER,
        order_id: ORDER,
        quantity: 2,
        joined_at: NOW,
        choices: None,
        is_unconfirmed: None,
        sources: None,
    }
}

pub fn waitlist_entry() -> WaitlistEntry {
    WaitlistEntry { item: 1, sequence: 41, offered: None, list: None }
}

pub fn offered_entry() -> WaitlistEntry {
    WaitlistEntry { offered: Some(ORDER), ..waitlist_entry() }
}

pub fn waitlist() -> Waitlist {
    Waitlist { waiting: 3, first: 41, next: 45, is_irregular: None, parked: None, kept: None }
}

/// A drop of one unit with three waiters: the first was offered it; the drop has ended, and the next tick will remove
/// the others.
pub fn log_entry() -> Vec<u8> {
    let drop_id = DropId::from_u128(0x03c4);
    let (starts_at, ends_at) = (None, None);
    let items = vec![NewItem { sku: "small".into(), stock: 1 }];
    let (order_id, buyer_id) = (OrderId::from_u128(0x04d7), CREATOR);
    let join = |n: u128| {
        let (account_id, order_id) = (AccountId::from_u128(0x01a2 + n), OrderId::from_u128(0x04d8 + n));
        Command::Join(Join {
            drop_id,
            account_id,
            sku: None,
            quantity: 1,
            order_id,
            is_unconfirmed: None,
            sources: None,
            picks: None,
        })
        .into()
    };
    let mut log_entry = BatchBuilder::new();
    for command in [
        drops::Command::Schedule(Schedule { drop_id, starts_at, ends_at, items, ..values::schedule() }).into(),
        orders::Command::Place(PlaceOrder {
            order_id,
            buyer_id,
            drop_id,
            sku: None,
            quantity: 1,
            sources: None,
            metadata: None,
        })
        .into(),
        join(0),
        join(1),
        join(2),
        payments::Command::Cancel(Cancel { order_id, buyer_id }).into(),
        drops::Command::End(ChangeStatus { drop_id, ..values::change_status() }).into(),
    ] {
        log_entry.push(&request(command, None));
    }
    log_entry.finish(NOW.after_ms(3 * 60 * 60 * 1_000))
}
