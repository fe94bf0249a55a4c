//! The draw of each run. Buyers enter and leave at any time, also too late, and hand in the beacon, also that of another
//! round. In the end the file that anybody can check is made from the state, and judged by the program that people have.

use std::collections::BTreeMap;

use data_encoding::HEXLOWER;
use livedrop_domain::machine::event_log;
use livedrop_domain::selling::draws::{self, Draw, Enter, Entrant, EntrantStatus, HandIn, Leave, Stage};
use livedrop_domain::selling::drops::{self, DrawTerms, NewItem, Schedule};
use livedrop_domain::selling::orders::{self, Order, Status};
use livedrop_domain::selling::waitlist;
use livedrop_domain::{AccountId, AliasId, Event, FatalError, OrderId, ProductId, Reply, Timestamp, View};
use livedrop_proto::rest::draws::DrawProof;
use livedrop_proto::{beacon, proof};

use crate::clients::DRAW;
use crate::invariants::{Violation, violation};
use crate::node::{self, Node};
use crate::request::DecidedRequest;
use crate::rng::SeededRng;
use crate::room;

/// The secret of the simulated beacon.
const SECRET: u64 = 7;
/// More than there are buyers.
const ENTRANTS_MAX: usize = 1_000;
/// More than a buyer places in a run.
const ORDERS_MAX: usize = 1_000;

/// A draw that begins at once, and whose beacon comes about when the faults end.
pub fn schedule(now: u64, creator_id: AccountId, product_id: ProductId, random: &mut SeededRng) -> drops::Command {
    let closes_at = Timestamp(node::wall_clock_ms(now)).after_ms(random.in_range(2_500..5_000));
    let draw = DrawTerms {
        closes_at,
        round: random.in_range(1..1_000),
        round_at: closes_at.after_ms(random.in_range(2_000..6_000)),
        public_key: beacon::public_key(SECRET),
        closed_at: None,
        drawn_at: None,
    };
    drops::Command::Schedule(Schedule {
        drop_id: DRAW,
        creator_id,
        product_id,
        starts_at: None,
        ends_at: None,
        items: vec![NewItem { sku: "one".into(), stock: random.in_range(1..6) }],
        per_customer_limit: 0,
        hold_ms: 3_000,
        low_stock_threshold: 0,
        time_zone: None,
        terms: None,
        options: Default::default(),
        draw: Some(Box::new(draw)),
        seller_terms: None,
        repeats: None,
        main_drop_id: None,
        units_from: None,
        shelf: None,
    })
}

/// Whether anybody can know the number that decides.
pub fn is_beacon_out(terms: &DrawTerms, now: u64) -> bool {
    node::wall_clock_ms(now) >= terms.round_at.0
}

pub fn hand_in(round: u64) -> draws::Command {
    draws::Command::HandIn(HandIn { drop_id: DRAW, round, signature: beacon::sign(SECRET, round) })
}

pub fn enter(account_id: AccountId, order_id: OrderId, quantity: u32) -> draws::Command {
    draws::Command::Enter(Enter {
        drop_id: DRAW,
        alias: alias(account_id),
        account_id,
        sku: None,
        quantity,
        order_id,
        is_verified: quantity == 1,
        is_returning: false,
        choices: None,
        sources: None,
        picks: None,
    })
}

/// What a buyer tries, whether or not it is the time for it.
pub fn next_command(
    terms: &DrawTerms,
    account_id: AccountId,
    order_id: OrderId,
    now: u64,
    random: &mut SeededRng,
) -> draws::Command {
    match random.in_range(0..10) {
        0..2 => draws::Command::Leave(Leave { drop_id: DRAW, alias: alias(account_id), account_id }),
        // Its number might suit the buyer better.
        2..5 if is_beacon_out(terms, now) => hand_in(terms.round + 1),
        _ => enter(account_id, order_id, random.in_range(1..3) as u32),
    }
}

/// Random, so that aliases are not in the order of the accounts. Real nodes use hashes.
fn alias(account: AccountId) -> AliasId {
    let [.., last] = account.bytes();
    let mut random = SeededRng::new(last.into());
    AliasId::from_u128(u128::from(random.next_u64()) << 64 | u128::from(random.next_u64()))
}

/// An order that a buyer is offered, as a node knows it. A buyer who got their units one by one can have two, and the
/// waitlist names only the later one. Offers last longer than the holds of purchases.
pub fn offer_to(node: &Node, buyer: AccountId) -> Option<OrderId> {
    let reader = node.reader()?;
    // Few buyers have had an offer, and this read costs less than their orders.
    reader.try_read(|view| waitlist::offer_of(view, DRAW, buyer)).ok()??;
    let is_open_offer = |order: &Order| {
        let duration_ms = order.hold_expires_at.since_ms(order.created_at);
        order.drop_id == DRAW && order.status == Status::Reserved && duration_ms >= waitlist::OFFER_MIN_MS
    };
    let placed = reader.try_read(|view| orders::of_buyer(view, buyer, None, ORDERS_MAX)).ok()?;
    placed.into_iter().find(is_open_offer).map(|order| order.id)
}

/// Whether the draw is complete or has failed, if there is one.
pub fn is_over(view: &dyn View) -> Result<bool, FatalError> {
    let stage = draws::get(view, DRAW)?.map(|draw| draw.stage);
    let goes_on = matches!(stage, None | Some(Stage::Open | Stage::Sealing | Stage::Sealed | Stage::Placing));
    Ok(!goes_on || drops::get(view, DRAW)?.is_none())
}

/// Checks the draw as those can who took part: by the file, by what the nodes have answered, and by the events.
pub fn check(view: &dyn View, decided: &[DecidedRequest]) -> Result<(), Violation> {
    let fault = |error: FatalError| Violation { invariant: "the state can be read", details: error.to_string() };
    let Some(draw) = draws::get(view, DRAW).map_err(fault)? else { return Ok(()) };
    let terms = drops::get(view, DRAW).map_err(fault)?.and_then(|drop| drop.draw);
    let Some(terms) = terms else { return violation("a draw has been announced", DRAW) };
    let entrants = draws::entrants(view, DRAW, None, ENTRANTS_MAX).map_err(fault)?;
    check_acknowledged(&entrants, decided.iter().filter(|one| !room::is_in_crowd(one.idempotency.account)))?;

    let events = events(view).map_err(fault)?;
    let closed = events.iter().find_map(|event| match event {
        Event::Draws(draws::Event::Closed { root, .. }) => Some(*root),
        _ => None,
    });
    if closed != draw.root {
        return violation("the list is the one that was closed", format_args!("{closed:?}, then {:?}", draw.root));
    }
    let Some(file) = proof_of(&draw, &terms, &entrants) else { return Ok(()) };
    let order = match proof::check_draw(&file) {
        Ok(order) => order,
        Err(error) => return violation("anybody can check the draw", format_args!("{error}: {file:?}")),
    };
    let accounts: BTreeMap<_, _> = entrants.iter().map(|(alias, entrant)| (alias.to_string(), entrant)).collect();
    let drawn = order.iter().filter_map(|line| line.split(' ').next());
    let drawn: Vec<_> = drawn.filter_map(|alias| accounts.get(alias)).map(|entrant| entrant.account_id).collect();
    let offered = events.iter().filter_map(|event| match event {
        Event::Waitlist(waitlist::Event::Offered { drop_id, account_id, quantity, turn, .. }) => {
            // The rest of a pick is a further offer at the same place.
            let is_first = turn.is_none_or(|turn| turn.offered == *quantity);
            (*drop_id == DRAW && is_first).then_some(*account_id)
        }
        _ => None,
    });
    let offered: Vec<_> = offered.collect();
    if !drawn.starts_with(&offered) {
        return violation("units are offered in the order of the draw", format_args!("{offered:?}, not {drawn:?}"));
    }
    Ok(())
}

/// The list of entrants must agree with all acknowledged entries and withdrawals.
pub fn check_acknowledged<'a>(
    entrants: &[(AliasId, Entrant)],
    decided: impl Iterator<Item = &'a DecidedRequest>,
) -> Result<(), Violation> {
    let mut last = BTreeMap::new();
    for DecidedRequest { idempotency, outcome, .. } in decided {
        match &outcome.result {
            Ok(Reply::Draws(draws::Reply::Entered(entrant))) => {
                last.insert(entrant.account_id, (EntrantStatus::In, entrant.quantity));
            }
            Ok(Reply::Draws(draws::Reply::Left)) => {
                last.entry(idempotency.account).and_modify(|(status, _)| *status = EntrantStatus::Left);
            }
            _ => {}
        }
    }
    for (account, acknowledged) in last {
        let listed = entrants.iter().find(|(_, entrant)| entrant.account_id == account);
        let listed = listed.map(|(_, entrant)| (entrant.status, entrant.quantity));
        if listed != Some(acknowledged) {
            let details = format_args!("{account} was answered {acknowledged:?}, and is {listed:?}");
            return violation("who entered is in the list", details);
        }
    }
    Ok(())
}

/// The file of a draw, once its root is fixed. It is not signed: nodes do that when they send it.
fn proof_of(draw: &Draw, terms: &DrawTerms, entrants: &[(AliasId, Entrant)]) -> Option<DrawProof> {
    Some(DrawProof {
        drop_id: DRAW.to_string(),
        closed_at: livedrop_proto::rest::Time::default(),
        public_key: HEXLOWER.encode(&terms.public_key),
        round: terms.round,
        skus: vec!["one".into()],
        root: HEXLOWER.encode(&draw.root?),
        signature: draw.signature.map(|signature| HEXLOWER.encode(&signature)),
        statement: String::new(),
        statement_key: String::new(),
        entries: entrants.iter().map(|(alias, entrant)| entrant.line(*alias)).collect(),
    })
}

/// All events of the run, in order.
pub fn events(view: &dyn View) -> Result<Vec<Event>, FatalError> {
    let mut events = Vec::new();
    for (_, record) in event_log::list_encoded_after(view, 0, usize::MAX)? {
        events.extend(event_log::decode(&record)?.events);
    }
    Ok(events)
}
