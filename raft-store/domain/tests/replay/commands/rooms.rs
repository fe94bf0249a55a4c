//! A shop whose first drop mostly has a waiting room, and random commands around it. Its crowd has few sources, so that shares
//! fill and sources let holds lapse.

use livedrop_domain::books::payments;
use livedrop_domain::checking::sample_shop;
use livedrop_domain::machine::state_machine::testing::empty_edit;
use livedrop_domain::notifying::messaging;
use livedrop_domain::operating::members;
use livedrop_domain::people::accounts::{self, Role};
use livedrop_domain::selling::claims::{Digest, Sources};
use livedrop_domain::selling::drops::{
    self, ChangeStatus, DropOptions, Edit, ItemChange, ItemTerms, NewItem, NewTerms, Schedule, Shares,
};
use livedrop_domain::selling::orders::{PlaceOrder, SetLine, Unlock};
use livedrop_domain::selling::{draws, waitlist};
use livedrop_domain::storage::state_version;
use livedrop_domain::{AccountId, AliasId, Command, DropId, Feature, HOUR_MS, OrderId, Timestamp};
use proptest::collection::vec;
use proptest::option;
use proptest::prelude::*;
use proptest::sample::{select, subsequence};
use proptest::strategy::Union;

use super::waitlist::{activate_picks, picks};
use super::{carts, create, euro_cents, modules, offered_id, register, sellers, sku, tick_command};
use crate::replay::payment_commands;
use crate::replay::targets::PLACEHOLDER_ID;

const ROOM: DropId = DropId::from_u128(1);
/// The room's early access, if it has one.
const EARLY: DropId = DropId::from_u128(2);
/// One more than a buyer may have unpaid orders in.
const LIMITED_DROPS: std::ops::Range<u128> = 10..16;
const CREATOR: AccountId = AccountId::from_u128(1);
const CROWD: u128 = 16;
/// Long enough for the ticks that seal a draw.
const DRAW_GAP_MS: u64 = 6_000;
const SKUS: [&str; 3] = ["s", "m", "xl"];

/// One of two networks, and sometimes one of two domains or one site.
pub fn sources() -> impl Strategy<Value = Option<Box<Sources>>> {
    let digest = |first: u8| prop_oneof![3 => Just(Digest([first; 16])), 1 => Just(Digest([first + 1; 16]))];
    let site = option::weighted(0.15, Just(Digest([5; 16])));
    let all = (option::weighted(0.9, digest(1)), option::weighted(0.4, digest(3)), site);
    option::weighted(0.8, all.prop_map(|(network, domain, site)| Box::new(Sources { network, domain, site })))
}

/// The shop and its first entrants. The room may have a cart, a limit, protections, early access, or no price. Sometimes
/// the drop has a draw instead, or only waitlists.
pub fn room_setup() -> impl Strategy<Value = Vec<Command>> {
    let stock = || prop_oneof![3 => 1..5_u64, 1 => 10..25_u64];
    let numbers =
        (1..12_000_u64, 1_000..8_000_u64, prop_oneof![Just(0), 1..5_u32], option::weighted(0.1, 20_000..90_000_u64));
    let kinds = [0.7, 0.2, 0.2, 0.1, 0.1, 0.2, 0.15].map(prop::bool::weighted);
    ([stock(), stock(), stock()], numbers, kinds, vec(enter(), 0..24)).prop_map(|(stocks, numbers, kinds, entrants)| {
        let (starts_ms, hold_ms, per_customer_limit, ends_ms) = numbers;
        let [has_cart, is_protected, has_early_access, is_free, has_unpaid_orders, has_draw, is_open] = kinds;
        let mut room = Schedule {
            starts_at: Some(Timestamp(starts_ms)),
            ends_at: ends_ms.map(Timestamp),
            items: SKUS.into_iter().zip(stocks).map(|(sku, stock)| NewItem { sku: sku.into(), stock }).collect(),
            per_customer_limit,
            hold_ms,
            low_stock_threshold: 1,
            terms: is_protected.then(|| NewTerms {
                verified_email: Some(true),
                per_card: Some(true),
                ..NewTerms::default()
            }),
            options: DropOptions::default().waiting_room(Some(true)),
            ..sample_shop::drop(1)
        };
        if has_cart {
            room = with_cart(room);
        }
        if has_draw || is_open {
            room.options = DropOptions { waiting_room: None, shares: Some(Shares::Everybody), ..room.options };
            room.starts_at = None;
        }
        if has_draw {
            room.draw = Some(Box::new(super::draws::terms(starts_ms, DRAW_GAP_MS)));
        }
        let version = if hold_ms % 3 == 0 { Feature::WaitingRooms.version() } else { state_version::LATEST };
        let mut commands = shop(version, if is_free { 0 } else { 4_999 });
        commands.push(room.clone().into());
        if has_early_access && room.starts_at.is_some() {
            commands.extend(early_access(room));
        }
        for n in LIMITED_DROPS.filter(|_| has_unpaid_orders) {
            let (order_id, buyer_id, drop_id) = (OrderId::from_u128(n), AccountId::from_u128(0), DropId::from_u128(n));
            commands.push(Schedule { per_customer_limit: 2, ..sample_shop::drop(n) }.into());
            commands.push(
                PlaceOrder { order_id, buyer_id, drop_id, sku: None, quantity: 1, sources: None, metadata: None }
                    .into(),
            );
        }
        commands.into_iter().chain(entrants).collect()
    })
}

/// The drop keeps its items. The third one is of the first product.
fn with_cart(drop: Schedule) -> Schedule {
    let items = drop.items.clone();
    let mut drop = Schedule { items, ..carts::with_cart(drop) };
    let terms = drop.options.item_terms.as_mut().expect("the items of a cart have terms");
    terms.push(ItemTerms { sku: SKUS[2].into(), ..terms[0].clone() });
    drop
}

/// Most of the crowd has a confirmed address, and two share a mailbox.
fn shop(version: u32, price: u64) -> Vec<Command> {
    let mut commands: Vec<Command> = vec![
        members::ActivateVersion { version }.into(),
        messaging::Command::AddKeys(messaging::Keys { push: vec![1; 9], links: [1; 32], replacement: None }).into(),
    ];
    for n in 0..CROWD {
        let email = if n < 2 { format!("fan+{n}@example.com") } else { format!("fan-{n}@example.com") };
        commands.push(register(n, &email, if n == 1 { Role::Creator } else { Role::Buyer }));
        commands.extend((n != 5).then(|| accounts::VerifyEmail { account_id: AccountId::from_u128(n) }.into()));
    }
    commands.into_iter().chain([create(1, 1, price, vec![]), carts::second_product()]).collect()
}

fn early_access(main: Schedule) -> Vec<Command> {
    let code = [7; 16];
    let terms = Some(NewTerms { code: Some(code), ..main.terms.clone().unwrap_or_default() });
    let options = main.options.clone().waiting_room(None);
    let early =
        Schedule { drop_id: EARLY, main_drop_id: Some(ROOM), starts_at: None, ends_at: None, terms, options, ..main };
    let unlock = |n| Command::from(Unlock { drop_id: EARLY, account_id: AccountId::from_u128(n), code });
    [early.into()].into_iter().chain((0..CROWD).map(unlock)).collect()
}

pub fn room_commands() -> BoxedStrategy<Command> {
    let order = || (drop_id(), account(), sku(), 1..3_u32, offered_id(), sources());
    let held = || (PLACEHOLDER_ID..PLACEHOLDER_ID + 20).prop_map(OrderId::from_u128);
    let change = || ChangeStatus { drop_id: ROOM, creator_id: CREATOR };
    prop_oneof![
        30 => tick_command(),
        20 => payment_commands::command().prop_map(Command::from),
        16 => enter(),
        20 => (order(), option::of(any::<bool>()), option::of(picks(&SKUS))).prop_map(|(order, is_unconfirmed, picks)| {
            let (drop_id, account_id, sku, quantity, order_id, sources) = order;
            let sku = Some(sku);
            waitlist::Join { drop_id, account_id, sku, quantity, order_id, sources, is_unconfirmed, picks }.into()
        }),
        12 => order().prop_map(|(drop_id, buyer_id, sku, quantity, order_id, sources)| {
            PlaceOrder { order_id, buyer_id, drop_id, sku: Some(sku), quantity, sources, metadata: None }.into()
        }),
        4 => held().prop_map(|order_id| payments::Cancel { order_id, buyer_id: CREATOR }.into()),
        6 => carts::cart_commands(),
        4 => (held(), sku(), 0..3_u32)
            .prop_map(|(order_id, sku, quantity)| SetLine { order_id, buyer_id: CREATOR, sku, quantity }.into()),
        5 => Just(draws::HandIn { drop_id: ROOM, round: super::draws::ROUND, signature: [9; 48] }.into()),
        2 => activate_picks(),
        8 => Union::new_weighted(modules()),
        2 => account().prop_map(|account_id| draws::Leave { drop_id: ROOM, alias: alias(account_id), account_id }.into()),
        3 => account().prop_map(|account_id| waitlist::Leave { drop_id: ROOM, account_id }.into()),
        4 => edit().prop_map(Command::from),
        2 => (sku(), select(vec![1, 2, 30])).prop_map(|(sku, quantity)| {
            drops::Restock { drop_id: ROOM, creator_id: CREATOR, sku, quantity }.into()
        }),
        2 => select(vec![drops::Command::Pause(change()), drops::Command::Resume(change()), drops::Command::Resume(change())])
            .prop_map(Command::from),
        1 => account().prop_map(|account_id| accounts::Close { account_id }.into()),
        1 => sellers::seller_commands(),
    ]
    .boxed()
}

fn enter() -> impl Strategy<Value = Command> {
    let skus = prop_oneof![
        20 => subsequence(vec!["s", "m"], 1..3).prop_shuffle(),
        1 => vec(select(vec!["s", "m", "xl"]), 1..7),
    ];
    let order = (skus, prop_oneof![4 => Just(1), 1 => 2..4_u32], offered_id());
    (drop_id(), account(), order, sources(), any::<bool>(), option::weighted(0.7, picks(&SKUS))).prop_map(
        |(drop_id, account_id, order, sources, is_verified, picks)| {
            let (skus, quantity, order_id) = order;
            let further: Vec<String> = skus[1..].iter().map(|sku| (*sku).to_owned()).collect();
            let (alias, sku, choices) =
                (alias(account_id), Some(skus[0].into()), (!further.is_empty()).then_some(further));
            let is_returning = false;
            draws::Enter {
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
            }
            .into()
        },
    )
}

fn edit() -> impl Strategy<Value = Edit> {
    let with = |options: DropOptions| Edit { options, ..empty_edit() };
    let items = select(vec![vec!["s", "m"], vec!["s", "m", "xl"], vec!["m", "s"], vec!["s"]]);
    prop_oneof![
        3 => select(vec![Shares::Everybody, Shares::Nobody]).prop_map(move |it| with(DropOptions::default().shares(Some(it)))),
        1 => any::<bool>().prop_map(move |has_room| with(DropOptions::default().waiting_room(Some(has_room)))),
        1 => (0..9_000_u64).prop_map(move |cents| with(DropOptions::default().price(Some(euro_cents(cents))))),
        2 => prop_oneof![4 => 0..9_000_u64, 1 => Just(HOUR_MS)]
            .prop_map(|ms| Edit { starts_at: Some(Timestamp(ms)), ..empty_edit() }),
        2 => (items, 1..20_u64).prop_map(|(skus, stock)| {
            Edit { items: Some(skus.into_iter().map(|sku| NewItem { sku: sku.into(), stock }).collect()), ..empty_edit() }
        }),
        3 => (0..8_u32).prop_map(|limit| Edit { per_customer_limit: Some(limit), ..empty_edit() }),
        1 => (1_000..20_000_u64).prop_map(|ms| Edit { hold_ms: Some(ms), ..empty_edit() }),
        1 => any::<bool>().prop_map(move |has_cart| with(DropOptions::default().cart(Some(has_cart)))),
        1 => (sku(), prop::bool::weighted(0.3)).prop_map(|(sku, is_open)| {
            let change = ItemChange { sku, waitlist_open: Some(is_open), ..ItemChange::default() };
            Edit { changes: Some(vec![change]), ..empty_edit() }
        }),
    ]
}

fn drop_id() -> impl Strategy<Value = DropId> {
    prop_oneof![9 => Just(ROOM), 1 => Just(EARLY)]
}

fn account() -> impl Strategy<Value = AccountId> {
    (0..CROWD).prop_map(AccountId::from_u128)
}

/// In another order than the accounts.
pub fn alias(account: AccountId) -> AliasId {
    AliasId::from_u128(99 - u128::from_be_bytes(account.bytes()))
}
