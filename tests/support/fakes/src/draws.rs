//! Draws and waiting rooms on a [`FakeBackend`].

use livedrop_consensus::backend::{Backend, read_state};
use livedrop_domain::notifying::messaging;
use livedrop_domain::selling::draws::{self, Command, Draw, Enter, Stage};
use livedrop_domain::selling::drops::DrawTerms;
use livedrop_domain::{AccountId, AliasId, DropId, OrderId, Timestamp};

use crate::FakeBackend;

const ALIAS_TAG: u8 = 0x11;

pub const ROUND: u64 = 37_154_412;
/// From the opening to the closing, and from there to the beacon.
pub const OPEN_MS: u64 = 3_600_000;
pub const GAP_MS: u64 = 600_000;

/// The terms of a draw that opens now.
pub fn terms(now: Timestamp, public_key: [u8; 96]) -> Box<DrawTerms> {
    let closes_at = now.after_ms(OPEN_MS);
    let round_at = closes_at.after_ms(GAP_MS);
    Box::new(DrawTerms { closes_at, round: ROUND, round_at, public_key, closed_at: None, drawn_at: None })
}

/// As `livedrop_workers::links::alias` derives it. Needs the keys of messages.
pub fn alias(backend: &dyn Backend, drop: DropId, account: AccountId) -> AliasId {
    let keys = read_state(backend, messaging::keys).unwrap().value.unwrap();
    let hash = blake3::keyed_hash(&keys.links, &[&[ALIAS_TAG][..], &drop.bytes(), &account.bytes()].concat());
    AliasId::from_bytes(*hash.as_bytes().first_chunk().unwrap())
}

pub fn enter(backend: &FakeBackend, drop_id: DropId, account_id: AccountId) {
    backend.execute(Command::Enter(entry(backend, drop_id, account_id)));
}

/// For one unit of the only item.
pub fn entry(backend: &FakeBackend, drop_id: DropId, account_id: AccountId) -> Enter {
    Enter {
        drop_id,
        alias: alias(backend, drop_id, account_id),
        account_id,
        sku: None,
        quantity: 1,
        order_id: OrderId::from_bytes(account_id.bytes()),
        is_verified: true,
        is_returning: false,
        choices: None,
        sources: None,
        picks: None,
    }
}

pub fn get(backend: &dyn Backend, drop_id: DropId) -> Draw {
    read_state(backend, |view| draws::get(view, drop_id)).unwrap().value.unwrap()
}

/// Moves the time, and runs ticks until the draw is at a stage.
pub fn advance_to(backend: &FakeBackend, drop_id: DropId, ms: u64, stage: Stage) {
    backend.advance(ms);
    for _ in 0..9 {
        if get(backend, drop_id).stage == stage {
            return;
        }
        backend.advance(1);
    }
    panic!("it is {:?} and not {stage:?}", get(backend, drop_id).stage);
}

/// Drop `n` with one unit and a waiting room.
pub fn room(n: u128, starts_at: Timestamp) -> livedrop_domain::selling::drops::Schedule {
    use livedrop_domain::selling::drops::{DropOptions, NewItem, Schedule};
    Schedule {
        starts_at: Some(starts_at),
        items: vec![NewItem { sku: "default".into(), stock: 1 }],
        hold_ms: 600_000,
        options: DropOptions { waiting_room: Some(true), ..DropOptions::default() },
        ..crate::drop(n)
    }
}
