//! A waiting room in some runs, with a crowd of its own. Half of the crowd shares a network, a quarter an email domain and
//! some an IPv6 /48. They enter with picks or choices and leave at any time, also too late, and some never answer their
//! offers. Latecomers order or join the waitlist.
//!
//! Most of these drops have a cart, and so several rounds. The entrants' head start outlasts a run, so latecomers compete
//! for units in the others.

mod checks;
mod model;

pub use checks::check;
use livedrop_domain::selling::claims::{Digest, Sources};
use livedrop_domain::selling::drops::{self, DropOptions, NewItem, Schedule};
use livedrop_domain::selling::orders::{self, PlaceOrder, Status};
use livedrop_domain::selling::waitlist::{PickRequest, RequestedPick};
use livedrop_domain::selling::{draws, waitlist};
use livedrop_domain::{AccountId, AliasId, Command, DropId, FatalError, OrderId, Timestamp, View};

use crate::clients::{self, drop_id};
use crate::node::{self, Node};
use crate::rng::SeededRng;

const NUMBER: u64 = 9;
pub const ROOM: DropId = drop_id(NUMBER);
const SKUS: [&str; 3] = ["one", "two", "three"];
const CROWD: u8 = 20;
const FIRST_ACCOUNT: u128 = 1 << 16;
/// The digests of networks are smaller.
const DOMAIN: Digest = Digest([CROWD; 16]);
const SITE: Digest = Digest([CROWD + 1; 16]);

/// One seed in four. No marketplace is among them.
pub fn is_chosen(seed: u64) -> bool {
    matches!(seed % 16, 2 | 5 | 9 | 12)
}

pub fn crowd() -> impl Iterator<Item = AccountId> {
    (0..CROWD).map(|number| AccountId::from_u128(FIRST_ACCOUNT + u128::from(number)))
}

pub fn is_in_crowd(account: AccountId) -> bool {
    crowd().any(|member| member == account)
}

fn number_of(account: AccountId) -> u8 {
    account.bytes()[15]
}

fn sources_of(account: AccountId) -> Sources {
    let number = number_of(account);
    let network = Digest([if number < CROWD / 2 { 0 } else { number }; 16]);
    let domain = (number % 4 == 3).then_some(DOMAIN);
    let site = (CROWD / 2..CROWD * 3 / 4).contains(&number).then_some(SITE);
    Sources { network: Some(network), domain, site }
}

/// A room that is open at once, and whose drop opens during the faults. Its share is two units, or a tenth of more.
pub fn schedule(now: u64, random: &mut SeededRng) -> Command {
    let stock_max = *random.choose(&[3, 5, 25]);
    let cart = random.chance(650).then_some(true);
    let schedule = Schedule {
        starts_at: Some(Timestamp(node::wall_clock_ms(now)).after_ms(random.in_range(1_500..4_000))),
        items: SKUS.map(|sku| NewItem { sku: sku.into(), stock: random.in_range(1..stock_max) }).into(),
        per_customer_limit: 0,
        hold_ms: random.in_range(1_000..2_000),
        options: DropOptions::default().waiting_room(Some(true)).cart(cart),
        ..clients::sale(NUMBER, random)
    };
    drops::Command::Schedule(schedule).into()
}

/// What a member of the crowd tries, whether or not it is the time for it.
pub fn next_command(account_id: AccountId, order_id: OrderId, random: &mut SeededRng) -> Command {
    let drop_id = ROOM;
    let sources = Some(Box::new(sources_of(account_id)));
    let alias = AliasId::from_bytes(account_id.bytes());
    let quantity = any_quantity(random);
    let mut skus = SKUS.map(str::to_owned).to_vec();
    skus.rotate_left(random.in_range(0..3) as usize);
    skus.truncate(random.in_range(1..4) as usize);
    // A command with picks ignores its sku, its choices and its quantity.
    let picks = random.chance(750).then(|| Box::new(pick_request(&skus, random)));
    let sku = Some(skus.remove(0));
    let is_latecomer = number_of(account_id) % 5 == 4;
    match (is_latecomer, random.in_range(0..10)) {
        (true, 0..5) => {
            PlaceOrder { order_id, buyer_id: account_id, drop_id, sku, quantity, sources, metadata: None }.into()
        }
        (true, _) => {
            waitlist::Join { drop_id, account_id, sku, quantity, order_id, sources, is_unconfirmed: None, picks }.into()
        }
        (false, 0) => draws::Leave { drop_id, alias, account_id }.into(),
        (false, _) => draws::Enter {
            drop_id,
            alias,
            account_id,
            sku,
            quantity,
            order_id,
            is_verified: true,
            is_returning: false,
            choices: (!skus.is_empty()).then_some(skus),
            sources,
            picks,
        }
        .into(),
    }
}

fn any_quantity(random: &mut SeededRng) -> u32 {
    *random.choose(&[1, 1, 2])
}

fn pick_request(skus: &[String], random: &mut SeededRng) -> PickRequest {
    let picks =
        skus.iter().map(|sku| RequestedPick { sku: Some(sku.clone()), quantity: any_quantity(random) }).collect();
    PickRequest { picks, up_to: *random.choose(&[None, None, Some(1), Some(2)]), version: None }
}

/// The latest offer that a member of the crowd answers, as a node knows it.
pub fn offer_to(node: &Node, account: AccountId) -> Option<OrderId> {
    if number_of(account).is_multiple_of(3) {
        return None;
    }
    let reader = node.reader()?;
    let id = reader.try_read(|view| waitlist::offer_of(view, ROOM, account)).ok()??;
    let order = reader.try_read(|view| orders::get(view, id)).ok()??;
    (order.status == Status::Reserved).then_some(id)
}

/// Whether the drop has opened and none of its units is held or about to be offered, if there is one.
pub fn is_over(view: &dyn View) -> Result<bool, FatalError> {
    let Some(drop) = drops::get(view, ROOM)? else { return Ok(true) };
    let is_held = drops::stock(view, ROOM)?.0.iter().any(|item| item.held > 0);
    Ok(!drop.awaits_room() && !is_held && !waitlist::is_offering(view, &drop)?)
}
