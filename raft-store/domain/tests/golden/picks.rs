//! Lists of picks, the head start of entrants, and what is kept for those who are parked. The places of later rounds and the
//! ids of further orders are in the files, since all nodes must compute the same.

use livedrop_domain::checking::sample_shop;
use livedrop_domain::machine::state_machine::testing::{Machine, empty_edit};
use livedrop_domain::notifying::messaging;
use livedrop_domain::operating::members;
use livedrop_domain::selling::claims::{Digest, SourceUsage, Sources};
use livedrop_domain::selling::draws::{Enter, Entrant, EntrantPicks};
use livedrop_domain::selling::drops::{Drop, DropOptions, Edit, HeadStart, KeptUnits, NewItem, Schedule};
use livedrop_domain::selling::orders::{self, Order, Unpaid};
use livedrop_domain::selling::waitlist::{
    self, Join, Parked, Pick, PickList, PickRequest, Rank, RequestedPick, Turn, Waitlist, WaitlistEntry,
};
use livedrop_domain::storage::keys;
use livedrop_domain::{AliasId, Command, Event, OrderId, Rejection};

use crate::golden;
use crate::golden::file::{check, check_bytes, hex};
use crate::golden::values::{self, BUYER, CREATOR, DROP, NOW, ORDER, VERSION};

const NETWORK: Digest = Digest([0xc2; 16]);
const SOURCES: Sources = Sources { network: Some(NETWORK), domain: None, site: Some(Digest([0xc4; 16])) };

pub fn rejections() -> Vec<Rejection> {
    vec![
        waitlist::Rejection::BadPicks.into(),
        waitlist::Rejection::UnknownPick { index: 1 }.into(),
        waitlist::Rejection::UnavailablePick { index: 2 }.into(),
        waitlist::Rejection::PicksChanged.into(),
        waitlist::Rejection::Closed.into(),
        orders::Rejection::EntrantsFirst { wait_ms: 90_000 }.into(),
        orders::Rejection::NoPickupTime.into(),
    ]
}

fn request(picks: &[(&str, u32)]) -> PickRequest {
    let pick = |(sku, quantity): &(&str, u32)| RequestedPick { sku: Some((*sku).to_owned()), quantity: *quantity };
    PickRequest { picks: picks.iter().map(pick).collect(), up_to: None, version: None }
}

#[test]
fn commands_and_events_with_picks_keep_their_bytes() {
    let picks = PickRequest { up_to: Some(1), version: Some(VERSION), ..request(&[("small", 2), ("large", 3)]) };
    let picks = Some(Box::new(picks));
    let join = Join { picks: picks.clone(), sources: Some(Box::new(SOURCES)), ..golden::waitlist::join() };
    let commands: Vec<(&str, Command)> =
        vec![("join", join.into()), ("enter", Enter { picks, ..golden::draws::enter() }.into())];
    check("commands-with-picks.txt", commands);
    let offered = waitlist::Event::Offered {
        drop_id: DROP,
        creator_id: CREATOR,
        account_id: BUYER,
        order_id: ORDER,
        quantity: 2,
        expires_at: NOW,
        turn: Some(Turn { item: 1, wanted: 5, offered: 3, is_news: true }),
    };
    check("events-with-turns.txt", vec![("offered", Event::from(offered))]);
}

#[test]
fn lists_of_picks_keep_their_bytes() {
    let list = PickList {
        picks: vec![
            Pick { item: 1, quantity: 5, offered: 3, sequence: Some(41), order_id: Some(ORDER), waits_since: None },
            Pick::new(0, 2),
        ],
        turns_left: 4,
        joins_cart: true,
        rank: Some(Rank { place: 41, turns: 1, rounds: 2 }),
        order_id: OrderId::from_u128(0x04e2),
        last_offer: Some(ORDER),
        joined_at: NOW,
        sources: Some(SOURCES),
        is_unconfirmed: false,
        version: VERSION,
        is_converted: false,
    };
    let entry = WaitlistEntry { list: Some(Box::new(list)), ..golden::waitlist::offered_entry() };
    check("places-with-picks.txt", vec![("with all fields", entry)]);
    let picks = Some(EntrantPicks { quantities: vec![3, 1], up_to: 2 });
    let entrant = Entrant { choices: Some(vec![0, 2]), picks, ..golden::draws::entrant() };
    check("entrants-with-picks.txt", vec![("two of three", entrant)]);
}

#[test]
fn guards_of_picks_keep_their_bytes() {
    let at_limit = Parked { source: None, waiter: golden::waitlist::waiter(), kept: None };
    let entrant = Parked { source: Some(NETWORK), kept: Some(2), ..at_limit.clone() };
    check("parked-waiters.txt", vec![("at a limit", at_limit), ("entrant of a full source", entrant)]);
    let waitlist = Waitlist { parked: Some(1), kept: Some(2), ..golden::waitlist::waitlist() };
    check("lines-with-kept-units.txt", vec![("two units", waitlist)]);
    let drop = Drop {
        head_start: Some(HeadStart { ends_at: NOW.after_ms(120_000), is_needed: true }),
        kept_units: Some(vec![KeptUnits { item: 1, units: 2 }]),
        longer_holds_end_at: Some(NOW.after_ms(600_000)),
        ..values::drop()
    };
    check("drops-with-a-head-start.txt", vec![("with kept units and a shortened hold", drop)]);
    let unpaid = Unpaid {
        sources: Some(SOURCES),
        is_of_limited_drop: false,
        removed_late: Some(1),
        is_excused: Some(true),
        is_offer: None,
        delay: None,
        returned_time: None,
        card: None,
        was_extended: None,
    };
    let offer = Unpaid { is_offer: Some(true), ..unpaid.clone() };
    let order = Order { unpaid: Some(Box::new(unpaid)), ..values::order() };
    check("excused-orders.txt", vec![("with an item that was removed late", order)]);
    let order = Order { unpaid: Some(Box::new(offer)), ..values::order() };
    check("offered-orders.txt", vec![("in a drop with pickup", order)]);
    let usage = SourceUsage {
        orders: 2,
        units: 5,
        paid: 1,
        lapses: 3,
        is_site: Some(true),
        delay: None,
        recently_paid: None,
        has_paid_money: None,
        blocked_items: None,
    };
    check("usage-of-sites.txt", vec![("all counts", usage.clone())]);
    check("usage-with-a-delay.txt", vec![("half a hold", SourceUsage { delay: Some(500_000), ..usage })]);
    let returned_time = Some(livedrop_domain::selling::orders::ReturnedTime { ms: 35_000, counted_until: NOW });
    check("holds-after-an-outage.txt", vec![("extended", Unpaid { returned_time, ..Unpaid::default() })]);
    check("holds-with-a-delay.txt", vec![("half a hold", Unpaid { delay: Some(500_000), ..Unpaid::default() })]);
}

/// A room with a cart and a limit of three. Three entrants of one network have had their turns until its share was full, and
/// the limit has just been raised.
pub fn shop() -> Machine {
    let mut machine = Machine::at_version(1).and_product();
    machine.run(members::ActivateVersion { version: 6 }).expect("the version is supported");
    machine.run(messaging::Command::AddKeys(golden::messaging::keys())).expect("there are none yet");
    let skus = ["small", "medium", "large"];
    let starts_at = machine.now.after_ms(1_000);
    let room = Schedule {
        starts_at: Some(starts_at),
        items: skus.map(|sku| NewItem { sku: sku.into(), stock: 3 }).into(),
        per_customer_limit: 3,
        options: DropOptions::default().waiting_room(Some(true)).cart(Some(true)),
        ..sample_shop::drop(1)
    };
    let drop_id = room.drop_id;
    machine.run(room).expect("the creator is allowed");
    let sources = Sources::of(&machine.view, drop_id, Some(&[0x20; 8]), None).expect("in-memory reads do not fail");
    let sources = sources.with_site(&machine.view, drop_id, &[0x20; 6]).expect("in-memory reads do not fail");
    for n in 1..=3 {
        let enter = Enter {
            drop_id,
            alias: AliasId::from_u128(n),
            account_id: machine.buyer(n),
            order_id: OrderId::from_u128(n),
            sources: Some(Box::new(sources)),
            picks: Some(Box::new(request(&skus.map(|sku| (sku, 1))))),
            ..golden::draws::enter()
        };
        machine.run(enter).expect("it is open");
    }
    machine.now = starts_at;
    machine.tick();
    // With under half of the hold left, the next turn begins a further order.
    machine.now = starts_at.after_ms(sample_shop::drop(1).hold_ms * 3 / 4);
    machine.run(Edit { per_customer_limit: Some(4), ..empty_edit() }).expect("the limit is raised");
    machine
}

#[test]
fn rows_of_picks_keep_their_bytes() {
    let machine = shop();
    for table in [keys::PARKED_WAITER, keys::PICKS_REVIEW, keys::FURTHER_PLACES] {
        assert!(machine.view.0.keys().any(|key| key[0] == table), "there is no row {table:#x}");
    }
    let is_own = |table: u8| {
        (keys::WAITLIST_WAITER..=keys::PASSED_OVER).contains(&table)
            || [keys::SOURCE, keys::PICKS_REVIEW, keys::FURTHER_PLACES].contains(&table)
    };
    let rows = machine.view.0.into_iter().filter(|(key, _)| is_own(key[0]));
    check_bytes("rows-of-picks.txt", rows.map(|(key, value)| (hex(&key), value)).collect());
}
