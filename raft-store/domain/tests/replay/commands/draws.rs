//! Random commands of draws, and codes for early access. They are mostly about one drop: hardly any other gets as far.

use livedrop_domain::selling::draws::{Command, Enter, HandIn, Leave};
use livedrop_domain::selling::drops::{self, ChangeStatus, DrawTerms, NewItem, NewTerms, Schedule};
use livedrop_domain::selling::orders::{self, Unlock};
use livedrop_domain::selling::waitlist::QUANTITY_MAX;
use livedrop_domain::{AccountId, Command as AnyCommand, DropId, ProductId, Timestamp};
use proptest::option;
use proptest::prelude::*;

use super::rooms::{alias, sources};
use super::waitlist::picks;
use super::{buyer, offered_id, sku};

const DRAWN: u128 = 6;
pub const ROUND: u64 = 7;

pub fn draw_commands() -> BoxedStrategy<AnyCommand> {
    let quantity = prop_oneof![40 => 1..4_u32, 1 => Just(0), 1 => Just(QUANTITY_MAX + 1)];
    let order = (option::weighted(0.9, sku()), quantity, offered_id());
    let choices = option::weighted(0.3, sku().prop_map(|sku| vec![sku]));
    let picks = option::weighted(0.4, picks(&["s", "m"]));
    let enter = (drop_id(), entrant(), order, any::<bool>(), choices, sources(), picks).prop_map(
        |(drop_id, account_id, (sku, quantity, order_id), is_known, choices, sources, picks)| {
            let (alias, is_verified, is_returning) = (alias(account_id), is_known, !is_known);
            let enter = Enter {
                drop_id,
                alias,
                account_id,
                sku,
                quantity,
                order_id,
                is_verified,
                is_returning,
                choices,
                sources,
                picks,
            };
            AnyCommand::from(Command::Enter(enter))
        },
    );
    let round = prop_oneof![12 => Just(ROUND), 1 => Just(ROUND + 1)];
    prop_oneof![
        8 => enter,
        1 => (drop_id(), entrant()).prop_map(|(drop_id, account_id)| {
            AnyCommand::from(Command::Leave(Leave { drop_id, alias: alias(account_id), account_id }))
        }),
        1 => (drop_id(), round).prop_map(|(drop_id, round)| {
            AnyCommand::from(Command::HandIn(HandIn { drop_id, round, signature: [9; 48] }))
        }),
        1 => any::<bool>().prop_map(|pause| {
            let change = ChangeStatus { drop_id: DropId::from_u128(DRAWN), creator_id: AccountId::from_u128(1) };
            AnyCommand::from(if pause { drops::Command::Pause(change) } else { drops::Command::Resume(change) })
        }),
        1 => (drop_with_draw(), prop_oneof![3 => Just(9_000_u64), 1 => Just(3_600_000)]).prop_map(|(drop, closes_ms)| {
            let moved = Schedule { draw: Some(Box::new(terms(closes_ms, 60_000))), ..drop };
            AnyCommand::from(drops::Command::Edit(super::edit_of(moved, 0, None)))
        }),
        2 => (drop_id(), buyer(), code()).prop_map(|(drop_id, account_id, code)| {
            AnyCommand::from(orders::Command::Unlock(Unlock { drop_id, account_id, code }))
        }),
    ]
    .boxed()
}

fn entrant() -> impl Strategy<Value = AccountId> {
    (0..6_u128).prop_map(AccountId::from_u128)
}

fn drop_id() -> impl Strategy<Value = DropId> {
    prop_oneof![16 => Just(DropId::from_u128(DRAWN)), 1 => super::drop_id()]
}

/// Zeros remove it.
pub fn code() -> impl Strategy<Value = [u8; 16]> {
    prop_oneof![4 => Just([7; 16]), 1 => Just([8; 16]), 1 => Just([0; 16])]
}

/// Times are relative to the schedule. Some of them do not fit.
pub fn draw_terms() -> impl Strategy<Value = DrawTerms> {
    (1..20_000_u64, 0..100_000_u64).prop_map(|(closes_ms, gap_ms)| terms(closes_ms, gap_ms))
}

pub fn terms(closes_ms: u64, gap_ms: u64) -> DrawTerms {
    DrawTerms {
        closes_at: Timestamp(closes_ms),
        round: ROUND,
        round_at: Timestamp(closes_ms + gap_ms),
        public_key: [8; 96],
        closed_at: None,
        drawn_at: None,
    }
}

/// The drop that most of these commands are about.
pub fn drop_with_draw() -> impl Strategy<Value = Schedule> {
    let item = |sku: &str, stock| NewItem { sku: sku.into(), stock };
    let starts_at = option::weighted(0.2, (0..9_000_u64).prop_map(Timestamp));
    let terms = prop_oneof![
        8 => Just(None),
        1 => Just(Some(NewTerms { verified_email: Some(true), ..NewTerms::default() })),
        1 => code().prop_map(|code| Some(NewTerms { code: Some(code), ..NewTerms::default() })),
    ];
    (draw_terms(), 1..4_u64, 0..4_u32, starts_at, terms).prop_map(move |(draw, stock, limit, starts_at, terms)| {
        Schedule {
            drop_id: DropId::from_u128(DRAWN),
            creator_id: AccountId::from_u128(1),
            product_id: ProductId::from_u128(1),
            starts_at,
            ends_at: None,
            items: vec![item("s", stock), item("m", 1)],
            per_customer_limit: limit,
            hold_ms: 10_000,
            low_stock_threshold: 0,
            time_zone: None,
            terms,
            options: Default::default(),
            draw: Some(Box::new(draw)),
            seller_terms: None,
            repeats: None,
            main_drop_id: None,
            units_from: None,
            shelf: None,
        }
    })
}
