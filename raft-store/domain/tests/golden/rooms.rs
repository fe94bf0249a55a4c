//! Waiting rooms, choices, and the shares of sources. Ranks and digests are in the files, since all nodes must compute the same.

use livedrop_domain::checking::sample_shop;
use livedrop_domain::machine::state_machine::testing::{Machine, draw_terms};
use livedrop_domain::notifying::messaging;
use livedrop_domain::operating::members;
use livedrop_domain::selling::claims::{Digest, SourceUsage, Sources};
use livedrop_domain::selling::draws::{self, Enter, Entrant};
use livedrop_domain::selling::drops::{self, Drop, DropOptions, NewItem, Schedule, Shares};
use livedrop_domain::selling::orders::{self, Order, PlaceOrder, Unpaid};
use livedrop_domain::selling::waitlist::{self, Join};
use livedrop_domain::storage::keys;
use livedrop_domain::{AliasId, Command, DropId, OrderId, Rejection};

use crate::golden;
use crate::golden::file::{check, check_bytes, hex};
use crate::golden::values::{self, BUYER, DROP, NOW, ORDER};

const SOURCES: Sources = Sources { network: Some(Digest([0xc2; 16])), domain: Some(Digest([0xc3; 16])), site: None };

pub fn rejections() -> Vec<Rejection> {
    vec![
        drops::Rejection::HasEntrants.into(),
        draws::Rejection::BadChoices.into(),
        orders::Rejection::ShareReached.into(),
        orders::Rejection::TooManyUnpaid { limit: 5 }.into(),
    ]
}

#[test]
fn waiting_rooms_keep_their_bytes() {
    let options = DropOptions::default().waiting_room(Some(true)).shares(Some(Shares::Everybody));
    check(
        "drops-with-a-waiting-room.txt",
        vec![("opened", Drop { options, room_closed_at: Some(NOW), ..values::drop() })],
    );
    check("drop-options-with-a-limit-per-card.txt", vec![("on", DropOptions::default().limit_per_card(Some(true)))]);
    check("shares.txt", vec![("everybody", Shares::Everybody), ("nobody", Shares::Nobody)]);
    let entrant = Entrant { choices: Some(vec![0, 2]), prices: Some(vec![4_999, 900, 0]), ..golden::draws::entrant() };
    check("entrants-with-choices.txt", vec![("in a waiting room", entrant)]);
}

#[test]
fn sources_keep_their_bytes() {
    let sources = || Some(Box::new(SOURCES));
    let (drop_id, account_id, order_id) = (DROP, BUYER, ORDER);
    let join = Join {
        drop_id,
        account_id,
        sku: None,
        quantity: 2,
        order_id,
        sources: sources(),
        is_unconfirmed: Some(true),
        picks: None,
    };
    let commands: Vec<(&str, Command)> = vec![
        ("order", PlaceOrder { sources: sources(), ..values::place() }.into()),
        ("join", join.into()),
        ("enter", Enter { choices: Some(vec!["large".into()]), sources: sources(), ..golden::draws::enter() }.into()),
    ];
    check("commands-with-sources.txt", commands);
    let unpaid = Some(Box::new(Unpaid {
        sources: Some(SOURCES),
        is_of_limited_drop: true,
        is_excused: None,
        is_offer: None,
        removed_late: None,
        delay: None,
        returned_time: None,
        card: None,
        was_extended: None,
    }));
    check("unpaid-orders.txt", vec![("with sources", Order { unpaid, ..values::order() })]);
    check(
        "usage-of-sources.txt",
        vec![(
            "all counts",
            SourceUsage {
                orders: 2,
                units: 5,
                paid: 1,
                lapses: 3,
                is_site: None,
                delay: None,
                recently_paid: None,
                has_paid_money: None,
                blocked_items: None,
            },
        )],
    );
}

/// An opened room in which two of a source have offers and a third is passed over, and a draw with an entrant.
pub fn shop() -> Machine {
    let mut machine = Machine::at_version(1).and_product();
    machine.run(members::ActivateVersion { version: 5 }).expect("the version is supported");
    machine.run(messaging::Command::AddKeys(golden::messaging::keys())).expect("there are none yet");
    let items = || ["small", "large"].map(|sku| NewItem { sku: sku.into(), stock: 2 }).into();
    let starts_at = machine.now.after_ms(1_000);
    let options = DropOptions::default().waiting_room(Some(true));
    let room =
        Schedule { starts_at: Some(starts_at), items: items(), per_customer_limit: 2, options, ..sample_shop::drop(1) };
    let draw = Some(Box::new(draw_terms(starts_at)));
    machine.run(room).expect("the creator is allowed");
    machine.run(Schedule { items: items(), per_customer_limit: 2, draw, ..sample_shop::drop(2) }).expect("it fits");
    for (n, drop) in [(1, 1), (2, 1), (3, 1), (4, 2)] {
        let drop_id = DropId::from_u128(drop);
        let sources = Sources::of(&machine.view, drop_id, Some(&[192, 0, 2, 1]), Some("example.com"));
        let enter = Enter {
            drop_id,
            alias: AliasId::from_u128(n),
            account_id: machine.buyer(n),
            order_id: OrderId::from_u128(n),
            quantity: 1,
            is_verified: false,
            choices: Some(vec!["large".into()]),
            sources: Some(Box::new(sources.expect("in-memory reads do not fail"))),
            ..golden::draws::enter()
        };
        machine.run(enter).expect("it is open");
    }
    machine.now = starts_at;
    machine.tick();
    machine
}

#[test]
fn rows_of_waiting_rooms_keep_their_bytes() {
    let machine = shop();
    let list = waitlist::get(&machine.view, DropId::from_u128(1), 1).expect("in-memory reads do not fail");
    assert_eq!(list.parked, Some(1));
    let is_own = |table: u8| {
        (keys::WAITLIST_WAITER..=keys::PASSED_OVER).contains(&table)
            || (keys::SOURCE..=keys::UNPAID_DROPS).contains(&table)
    };
    let rows = machine.view.0.into_iter().filter(|(key, _)| is_own(key[0]));
    check_bytes("rows-of-waiting-rooms.txt", rows.map(|(key, value)| (hex(&key), value)).collect());
}
