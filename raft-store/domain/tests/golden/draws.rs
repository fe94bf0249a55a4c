//! One value of each type of the `draws` module and of the stock ledger, and entries with a draw.

use livedrop_domain::machine::batch::BatchBuilder;
use livedrop_domain::machine::scheduler::Tick;
use livedrop_domain::operating::members::{self, ActivateVersion};
use livedrop_domain::selling::draws::{
    Command, Draw, Enter, Entrant, EntrantStatus, Event, HandIn, Leave, Rejection, Reply, Stage,
};
use livedrop_domain::selling::drops::{self, ChangeKind, DrawTerms, NewTerms, Schedule, StockChange};
use livedrop_domain::selling::orders::{self, Unlock};
use livedrop_domain::values::merkle::Tree;
use livedrop_domain::{self as domain, AliasId, DropId, HOUR_MS, OrderId, Timestamp};

use crate::golden::state::request;
use crate::golden::values::{self, BUYER, CREATOR, DROP, NOW, ORDER, VERSION};

const ALIAS: AliasId = AliasId::from_u128(0x0ad1);

pub fn commands() -> Vec<domain::Command> {
    vec![
        Command::Enter(enter()).into(),
        Command::Leave(Leave { drop_id: DROP, alias: ALIAS, account_id: BUYER }).into(),
        Command::HandIn(HandIn { drop_id: DROP, round: 37_154_412, signature: [0xb1; 48] }).into(),
    ]
}

pub fn replies() -> Vec<domain::Reply> {
    vec![Reply::Entered(entrant()).into(), Reply::Left.into(), Reply::HandedIn(Stage::Placing).into()]
}

pub fn rejections() -> Vec<domain::Rejection> {
    let all = [
        Rejection::DropNotFound,
        Rejection::NoDraw,
        Rejection::NotOpen { opens_at: NOW },
        Rejection::Paused,
        Rejection::Ended,
        Rejection::Closed { closes_at: NOW },
        Rejection::UnknownSku,
        Rejection::BadQuantity,
        Rejection::EmailNotVerified,
        Rejection::AccessNeeded,
        Rejection::LimitReached { limit: 2 },
        Rejection::Full,
        Rejection::IdTaken,
        Rejection::MailboxEntered,
        Rejection::WrongRound,
    ];
    all.into_iter().map(domain::Rejection::from).collect()
}

pub fn events() -> Vec<domain::Event> {
    let (drop_id, creator_id) = (DROP, CREATOR);
    let (entrants, left_out, root, round, round_at) = (212, 3, [0xa1; 32], 37_154_412, NOW);
    vec![
        Event::Closed { drop_id, creator_id, entrants, left_out, root, round, round_at }.into(),
        Event::Drawn { drop_id, creator_id, randomness: [0xc1; 32] }.into(),
        Event::Failed { drop_id, creator_id, stage: Stage::NoBeacon }.into(),
    ]
}

pub fn stages() -> Vec<Stage> {
    use Stage::*;
    vec![Open, Sealing, Sealed, Placing, Drawn, Late, NoBeacon, Ended]
}

pub fn statuses() -> Vec<EntrantStatus> {
    vec![EntrantStatus::In, EntrantStatus::Left, EntrantStatus::Disabled]
}

pub fn change_kinds() -> Vec<ChangeKind> {
    use ChangeKind::*;
    vec![Stocked, Restocked, SetAside, GivenBack, Offered, Held, OfferedToCart]
}

pub fn enter() -> Enter {
    Enter {
        drop_id: DROP,
        alias: ALIAS,
        account_id: BUYER,
        sku: Some("small".into()),
        quantity: 2,
        order_id: ORDER,
        is_verified: true,
        is_returning: false,
        choices: None,
        sources: None,
        picks: None,
    }
}

pub fn entrant() -> Entrant {
    Entrant {
        account_id: BUYER,
        order_id: ORDER,
        item: 1,
        quantity: 2,
        index: VERSION,
        at: NOW,
        status: EntrantStatus::In,
        is_verified: true,
        is_returning: false,
        choices: None,
        prices: None,
        picks: None,
    }
}

/// With all optional fields.
pub fn draw() -> Draw {
    Draw {
        stage: Stage::Sealed,
        entrants: 212,
        left_out: 3,
        verified: 180,
        returning: 40,
        due_at: Some(NOW),
        after: Some(ALIAS),
        tree: Some(tree()),
        sealed_at: Some(NOW),
        root: Some([0xa1; 32]),
        signature: Some([0xb1; 48]),
        sealed_index: Some(VERSION),
        results_at: None,
        lists_exceptions: None,
    }
}

pub fn draw_with_results() -> Draw {
    Draw { stage: Stage::Drawn, results_at: Some(NOW), ..draw() }
}

pub fn draw_with_exceptions() -> Draw {
    Draw { lists_exceptions: Some(true), ..draw() }
}

pub fn tree() -> Tree {
    Tree { leaves: 3, peaks: vec![0xe1; 64] }
}

/// With all optional fields.
pub fn terms() -> DrawTerms {
    DrawTerms { closed_at: Some(NOW), drawn_at: Some(NOW.after_ms(600_000)), ..announced(NOW) }
}

/// The beacon comes an hour after the closing.
pub fn announced(closes_at: Timestamp) -> DrawTerms {
    let (round, round_at) = (37_154_412, closes_at.after_ms(HOUR_MS));
    DrawTerms { closes_at, round, round_at, public_key: [0xd1; 96], closed_at: None, drawn_at: None }
}

pub fn stock_change() -> StockChange {
    StockChange { at: NOW, kind: ChangeKind::GivenBack, item: 1, quantity: 2, account_id: Some(BUYER) }
}

/// A draw for those with a code, and an entrant.
pub fn log_entry() -> Vec<u8> {
    let at = NOW.after_ms(9 * HOUR_MS);
    let (drop_id, code) = (DropId::from_u128(0x03c6), [0xf1; 16]);
    let terms = Some(NewTerms { code: Some(code), ..NewTerms::default() });
    let draw = Some(Box::new(announced(at.after_ms(1))));
    let schedule = Schedule { drop_id, starts_at: None, ends_at: None, terms, draw, ..values::schedule() };
    let enter = Enter { drop_id, account_id: CREATOR, order_id: OrderId::from_u128(0x04e1), ..enter() };
    let mut log_entry = BatchBuilder::new();
    for command in [
        members::Command::ActivateVersion(ActivateVersion { version: 3 }).into(),
        drops::Command::Schedule(schedule).into(),
        orders::Command::Unlock(Unlock { drop_id, account_id: CREATOR, code }).into(),
        Command::Enter(enter).into(),
    ] {
        log_entry.push(&request(command, None));
    }
    log_entry.finish(at)
}

/// The list of that draw is fixed.
pub fn closing_entry() -> Vec<u8> {
    let mut log_entry = BatchBuilder::new();
    log_entry.push(&request(domain::Command::Scheduler(Tick::new(100)), None));
    log_entry.finish(NOW.after_ms(9 * HOUR_MS + 1_000))
}
