//! Random commands of all modules, with few different ids, so that they interact.
//!
//! Some values are placeholders that [`crate::replay::log::Leader`] resolves when the request is made: the times
//! of drops are relative to it, and versions, payment attempts and webhook events refer to the current state.

mod accounts;
mod backups;
mod carts;
mod cdn;
mod connect;
mod creator_messages;
mod discounts;
mod draws;
mod drop_defaults;
mod earnings;
mod follows;
mod guests;
mod handles;
mod https;
mod members;
mod messaging;
mod notices;
mod pictures;
mod rooms;
mod sales;
mod sandbox;
mod seller_details;
mod sellers;
mod shelf;
mod shipping;
mod waitlist;
mod webhooks;

pub use accounts::{LINK_IDS, register};
pub use carts::{paid_cart, rates, second_product, with_cart};
pub use connect::{connected_creator, direct, restriction};
pub use draws::drop_with_draw;
use livedrop_domain::catalogue::products;
use livedrop_domain::machine::scheduler::Tick;
use livedrop_domain::selling::drops::{self, NewItem};
use livedrop_domain::selling::orders;
use livedrop_domain::{AccountId, Command, Currency, DropId, Money, OrderId, ProductId, Timestamp};
pub use pictures::stored_pictures;
use proptest::collection::vec;
use proptest::option;
use proptest::prelude::*;
use proptest::strategy::Union;
pub use rooms::{room_commands, room_setup};
pub use sandbox::intent;
pub use shipping::{paid_order, successful_payment};
pub use waitlist::CURRENT_PICKS;
pub use webhooks::endpoint;

use crate::replay::payment_commands;

/// A placeholder for the current version, cursor, attempt or session epoch.
pub const CURRENT_VERSION: u64 = 0;

/// Random commands, with weights. In each of them, one module has more than half: in a history of all modules alike,
/// hardly any would get far.
pub fn commands() -> Vec<(u32, BoxedStrategy<Command>)> {
    let modules = modules();
    let total: u32 = modules.iter().map(|(weight, _)| weight).sum();
    let with_focus = |(weight, module): &(u32, BoxedStrategy<Command>)| {
        // What is chosen most often comes first: proptest also prepares all that come before.
        let mixed = [vec![(total, module.clone())], modules.clone()].concat();
        (*weight, Union::new_weighted(mixed).boxed())
    };
    modules.iter().map(with_focus).collect()
}

fn modules() -> Vec<(u32, BoxedStrategy<Command>)> {
    vec![
        (100, sale_commands()),
        (30, tick_command()),
        (20, drop_commands()),
        (6, series_commands()),
        (30, shelf::shelf_commands()),
        (10, product_commands()),
        (24, accounts::account_commands()),
        (10, guests::guest_commands()),
        (6, discounts::discount_commands()),
        (14, sandbox::sandbox_commands()),
        (24, waitlist::waitlist_commands()),
        (24, webhooks::webhook_commands()),
        (2, cdn::cdn_commands()),
        (14, connect::connect_commands()),
        (12, follows::follow_commands()),
        (6, follows::notification_commands()),
        (8, members::member_commands()),
        (24, shipping::shipping_commands()),
        (12, sales::sales_commands()),
        (30, carts::cart_commands()),
        (24, messaging::messaging_commands()),
        (5, creator_messages::creator_message_commands()),
        (14, pictures::picture_commands()),
        (3, seller_details::seller_details_commands()),
        (3, drop_defaults::drop_defaults_commands()),
        (3, handles::handle_commands()),
        (2, backups::backup_commands()),
        (3, https::https_commands()),
        (20, draws::draw_commands()),
        (5, earnings::payout_commands()),
        (8, notices::notice_commands()),
        (10, sellers::seller_commands()),
    ]
}

/// With and without the optional fields, as proposed by newer and older leaders.
fn tick_command() -> BoxedStrategy<Command> {
    let budget = prop_oneof![0..4_u32, Just(100)];
    (budget, option::weighted(0.3, 1_000..1_000_000_u64))
        .prop_map(|(budget, audit_ms)| {
            let tick = Tick::new(budget);
            Command::Scheduler(audit_ms.map_or(tick.clone(), |ms| tick.with_audit_retention(ms).with_backfill()))
        })
        .boxed()
}

fn sale_commands() -> BoxedStrategy<Command> {
    prop_oneof![
        2 => any_place_order().prop_map(|place| orders::Command::Place(place).into()),
        3 => payment_commands::command().prop_map(Command::from),
    ]
    .boxed()
}

pub fn any_place_order() -> BoxedStrategy<orders::PlaceOrder> {
    let sku = prop_oneof![4 => Just(None), 4 => Just(Some("s".to_string())), 1 => sku().prop_map(Some)];
    let quantity = prop_oneof![40 => 1..4_u32, 1 => Just(0), 1 => Just(orders::QUANTITY_MAX + 1)];
    (order_id(), buyer(), drop_id(), sku, quantity, rooms::sources())
        .prop_map(|(order_id, buyer_id, drop_id, sku, quantity, sources)| orders::PlaceOrder {
            order_id,
            buyer_id,
            drop_id,
            sku,
            quantity,
            sources,
            metadata: None,
        })
        .boxed()
}

fn drop_commands() -> BoxedStrategy<Command> {
    let change_status =
        || (drop_id(), creator()).prop_map(|(drop_id, creator_id)| drops::ChangeStatus { drop_id, creator_id });
    let quantity = prop_oneof![9 => 1..5_u64, 1 => Just(0), 1 => Just(drops::STOCK_MAX)];
    let expected_version =
        prop_oneof![2 => Just(None), 2 => Just(Some(CURRENT_VERSION)), 1 => (1..30_u64).prop_map(Some)];
    let reason = prop_oneof![9 => Just("The glass broke."), 1 => Just("")].prop_map(str::to_string);
    prop_oneof![
        6 => any_schedule().prop_map(|drop| drops::Command::Schedule(drop).into()),
        8 => (any_schedule(), any::<u8>(), expected_version)
            .prop_map(|(drop, given, expected_version)| drops::Command::Edit(edit_of(drop, given, expected_version)).into()),
        4 => (drop_id(), creator(), sku(), quantity).prop_map(|(drop_id, creator_id, sku, quantity)| {
            drops::Command::Restock(drops::Restock { drop_id, creator_id, sku, quantity }).into()
        }),
        2 => change_status().prop_map(|change_status| drops::Command::Pause(change_status).into()),
        4 => change_status().prop_map(|change_status| drops::Command::Resume(change_status).into()),
        1 => change_status().prop_map(|change_status| drops::Command::End(change_status).into()),
        2 => change_status().prop_map(|change_status| drops::Command::Cancel(change_status).into()),
        3 => (drop_id(), creator(), sku(), 0..5_u64).prop_map(|(drop_id, creator_id, sku, quantity)| {
            drops::Command::Withdraw(drops::Withdraw { drop_id, creator_id, sku, quantity }).into()
        }),
        4 => (drop_id(), creator(), 0..60_u32, reason).prop_map(|(drop_id, creator_id, ships_by, reason)| {
            drops::Command::Delay(drops::Delay { drop_id, creator_id, ships_by, reason }).into()
        }),
    ]
    .boxed()
}

/// A drop of any creator, sometimes invalid.
fn any_schedule() -> impl Strategy<Value = drops::Schedule> {
    let id = prop_oneof![2 => 3..5_u128, 1 => 1..6_u128];
    let owner = prop_oneof![20 => Just((1, 1)), 1 => Just((2, 2)), 1 => Just((1, 2))];
    let draw = option::weighted(0.1, draws::draw_terms());
    (id.prop_flat_map(schedule), owner, 0..20_u8, draw).prop_map(|(mut drop, (creator, product), flaw, draw)| {
        (drop.creator_id, drop.product_id) = (AccountId::from_u128(creator), ProductId::from_u128(product));
        match flaw {
            19 => drop.main_drop_id = Some(DropId::from_u128(1)),
            0 => drop.items.clear(),
            1 => drop.hold_ms = 1,
            2 | 3 => drop.options.message_after_payment = Some("14 Orchard Lane".repeat(usize::from(flaw - 2))),
            4 | 5 => {
                let (amount, currency) = (u64::from(flaw - 4) * 9_000, livedrop_domain::Currency::EUR);
                drop.options.price = Some(livedrop_domain::Money { amount, currency });
            }
            6 | 7 => (drop.options.timed_edition, drop.low_stock_threshold) = (Some(flaw == 6), 0),
            8..=11 => drop.options.pickup = Some(Box::new(sales::pickup(if flaw == 8 { 1 } else { 2 }))),
            12..=14 => drop = carts::with_cart(drop),
            15 | 16 => drop.options.waiting_room = Some(flaw == 15),
            17 => drop.options = drop.options.shares(Some(drops::Shares::Everybody)).limit_per_card(Some(true)),
            18 => {
                drop.options.shares = Some(drops::Shares::Nobody);
                drop.options.title = Some("Winter kiln".into());
                drop.options.description = Some("Fired with wood.\nEach piece is different.".into());
                drop.options.cover_sku = Some("s".into());
                drop.options.unannounced = Some(true);
                drop.options.checkout_url = Some("https://example.com/pay".into());
            }
            _ => {}
        }
        drop.options.tax_added = flaw.is_multiple_of(3).then_some(true);
        if drop.hold_ms.is_multiple_of(3) {
            let items = vec![NewItem { sku: "s".into(), stock: 1 + drop.hold_ms % 4 }];
            let drop_id = DropId::from_u128(1 + u128::from(drop.hold_ms % 2));
            drop.units_from = Some(Box::new(drops::UnitsFrom { drop_id, items }));
        }
        drops::Schedule { draw: draw.map(Box::new), ..drop }
    })
}

/// A drop of the first creator, without a draw.
pub fn schedule(n: u128) -> BoxedStrategy<drops::Schedule> {
    let times = (option::weighted(0.6, 0..20_000_u64), option::weighted(0.4, 0..600_000_u64));
    let item = |sku: &str, stock: u64| NewItem { sku: sku.into(), stock };
    let items = prop_oneof![
        3 => (1..15_u64).prop_map(move |stock| vec![item("s", stock)]),
        1 => (1..9_u64, 1..9_u64).prop_map(move |(s, m)| vec![item("s", s), item("m", m)]),
    ];
    let numbers = (prop_oneof![2 => 1..9_u32, 1 => Just(0)], 1_000..60_000_u64, 0..4_u64);
    (times, items, numbers, option::weighted(0.3, shipping::terms()))
        .prop_map(move |(times, items, numbers, terms)| drops::Schedule {
            drop_id: DropId::from_u128(n),
            creator_id: AccountId::from_u128(1),
            product_id: ProductId::from_u128(1),
            starts_at: times.0.map(Timestamp),
            ends_at: times.1.map(Timestamp),
            items,
            per_customer_limit: numbers.0,
            hold_ms: numbers.1,
            low_stock_threshold: numbers.2,
            time_zone: (numbers.2 == 3).then(|| "Europe/Berlin".into()),
            terms,
            options: drops::DropOptions::default().offer_ms((numbers.2 == 2).then_some(86_400_000)),
            draw: None,
            seller_terms: None,
            repeats: None,
            main_drop_id: None,
            units_from: None,
            shelf: None,
        })
        .boxed()
}

fn series_commands() -> BoxedStrategy<Command> {
    let repeat = (drop_id(), option::of(any::<bool>()), any::<bool>()).prop_map(|(drop_id, is_fresh, is_only_once)| {
        drops::Repeat { drop_id, is_fresh, is_only_once, fresh_products: None }
    });
    let runs = (2..6_u128, repeat).prop_map(|(n, repeat)| {
        Command::from(drops::Schedule {
            repeats: Some(Box::new(repeat)),
            ..livedrop_domain::checking::sample_shop::drop(n)
        })
    });
    let answers = (drop_id(), creator(), any::<bool>()).prop_map(|(drop_id, creator_id, is_fresh)| {
        Command::from(drops::SetFresh { drop_id, creator_id, is_fresh, fresh_products: None })
    });
    prop_oneof![3 => runs, 1 => answers].boxed()
}

/// An edit with the fields of `drop` whose bit is set in `given`.
fn edit_of(drop: drops::Schedule, given: u8, expected_version: Option<u64>) -> drops::Edit {
    let is_given = |bit: u8| given & (1 << bit) != 0;
    drops::Edit {
        drop_id: drop.drop_id,
        creator_id: drop.creator_id,
        starts_at: drop.starts_at.filter(|_| is_given(0)),
        ends_at: drop.ends_at.filter(|_| is_given(1)),
        items: is_given(2).then_some(drop.items),
        per_customer_limit: is_given(3).then_some(drop.per_customer_limit),
        hold_ms: is_given(4).then_some(drop.hold_ms),
        low_stock_threshold: is_given(5).then_some(drop.low_stock_threshold),
        expected_version,
        time_zone: drop.time_zone.filter(|_| is_given(5)),
        terms: drop.terms.filter(|_| is_given(6)),
        options: if is_given(7) { drop.options } else { drops::DropOptions::default() },
        seller_terms: None,
        changes: None,
        draw: drop.draw,
        shelf: None,
    }
}

fn product_commands() -> BoxedStrategy<Command> {
    let tag = || prop_oneof![8 => Just("a"), 8 => Just("b"), 1 => Just("a\0")].prop_map(str::to_string);
    let expected_version = prop_oneof![3 => Just(CURRENT_VERSION), 1 => 1..30_u64];
    let pictures = option::weighted(0.3, vec(pictures::picture_id(), 0..3));
    let edit =
        ((1..4_u128, creator(), expected_version), (option::of(0..9_999_u64), option::of(vec(tag(), 0..3)), pictures));
    prop_oneof![
        2 => (1..4_u128, 0..4_u128, 0..9_999_u64, vec(tag(), 0..3))
            .prop_map(|(n, creator, price, tags)| create(n, creator, price, tags)),
        2 => edit.prop_map(|((n, creator_id, expected_version), (price, tags, pictures))| {
            let (product_id, price) = (ProductId::from_u128(n), price.map(euro_cents));
            let (name, description, image_url) = (None, None, None);
            let safety_information = price.map(|price| "!".repeat(price.amount as usize % 3));
            let draft = price.map(|price| price.amount % 2 == 0);
            let variants = price.map(|price| {
                vec![products::Variant { name: "M".into(), price: Some(price), image_url: None, sku: product_sku(price.amount / 3) };
                    price.amount as usize % 3]
            });
            let more_image_urls = price.map(|price| vec!["https://example.com/a".to_owned(); price.amount as usize % 2]);
            let edit = products::Edit {
                product_id, creator_id, expected_version, name, description, image_url, price, tags, pictures,
                safety_information, draft, variants, more_image_urls,
                settings: price.and_then(|price| settings_with_sku(price.amount / 7)),};
            products::Command::Edit(edit).into()
        }),
        1 => (2..4_u128, creator()).prop_map(|(n, creator_id)| {
            products::Command::Retire(products::Retire { product_id: ProductId::from_u128(n), creator_id }).into()
        }),
    ]
    .boxed()
}

pub fn create(n: u128, creator: u128, price: u64, tags: Vec<String>) -> Command {
    let create = products::Create {
        product_id: ProductId::from_u128(n),
        creator_id: AccountId::from_u128(creator),
        name: format!("product {n}"),
        description: String::new(),
        image_url: None,
        price: euro_cents(price),
        tags,
        pictures: None,
        safety_information: None,
        draft: (price % 4 == 1).then_some(true),
        variants: (price % 5 == 1).then(|| {
            vec![products::Variant { name: "M".into(), price: None, image_url: None, sku: product_sku(price / 5) }]
        }),
        more_image_urls: (price % 5 == 2).then(|| vec!["https://example.com/a".to_owned()]),
        counts: (price % 7 == 3).then(|| vec![products::StartingCount { variant: String::new(), units: price % 4 }]),
        settings: if price % 11 == 5 { settings_with_sku(price / 11) } else { None },
    };
    products::Command::Create(create).into()
}

/// There are few, so that products compete for them. The empty one removes a SKU.
fn product_sku(number: u64) -> Option<String> {
    ["A-1", "B-2", "C-3", ""].get(number as usize % 6).map(|sku| (*sku).to_owned())
}

fn settings_with_sku(number: u64) -> Option<products::Settings> {
    Some(products::Settings { sku: Some(product_sku(number)?), ..products::Settings::default() })
}

fn euro_cents(amount: u64) -> Money {
    Money { amount, currency: Currency::EUR }
}

/// Mostly the creator of the drops.
pub fn creator() -> impl Strategy<Value = AccountId> {
    prop_oneof![15 => Just(1), 1 => Just(2)].prop_map(AccountId::from_u128)
}

pub fn buyer() -> impl Strategy<Value = AccountId> {
    (0..4_u128).prop_map(AccountId::from_u128)
}

fn drop_id() -> impl Strategy<Value = DropId> {
    prop_oneof![40 => 1..3_u128, 6 => 3..5_u128, 2 => 5..7_u128].prop_map(DropId::from_u128)
}

pub fn order_id() -> impl Strategy<Value = OrderId> {
    (1..30_u128).prop_map(OrderId::from_u128)
}

/// An order id for an offer, mostly a new one.
fn offered_id() -> impl Strategy<Value = OrderId> {
    prop_oneof![8 => 100..1_000_000_u128, 1 => Just(1)].prop_map(OrderId::from_u128)
}

fn sku() -> impl Strategy<Value = String> {
    prop_oneof![6 => Just("s"), 3 => Just("m"), 1 => Just("xl")].prop_map(str::to_string)
}
