//! A creator's orders that go to the same address, in one drop or in all. They are grouped on request: nothing about it is
//! stored, and no order is refused for it.

mod building;
mod known;
mod limits;
mod own;
mod paging;

use std::collections::{BTreeMap, HashSet};

use axum::extract::{Path, State};
use livedrop_consensus::backend::read_state;
use livedrop_domain::notifying::messaging;
use livedrop_domain::selling::orders::{self, Order, Position, Status};
use livedrop_domain::selling::{drops, shipping};
use livedrop_domain::{AccountId, DropId, FatalError, Feature, OrderId, View};
use livedrop_proto::rest;
use livedrop_proto::rest::shared_addresses::{self as api, ORDERS_MAX};
use livedrop_serializers::format;
use livedrop_telemetry::spawn_blocking;

use super::early::all_orders;
use super::parse_id;
use super::status::ensure_owner;
use crate::AppState;
use crate::handlers::delivery::{decrypt_postal, disclosure};
use crate::handlers::sales::drop_cache::DropCache;
use crate::long_reads::{LongRead, STEP_ORDERS};
use crate::middleware::identity::Seller;
use crate::pagination::Paged;
use crate::problem::Problem;
use crate::response::ApiResponse;
use building::{Building, PlaceId, join_similar};
pub use known::KnownGroups;
use limits::LimitUse;
pub use own::list_own;
use paging::{GroupPage, Rest};

/// Keeps the key for spellings apart from anything else that is derived from the same secret.
const KEY_CONTEXT: &str = "livedrop 2027-01-05 shared addresses";

/// What is kept of each order while all are read.
#[derive(Clone)]
struct Member {
    order_id: OrderId,
    drop_id: DropId,
    drop_version: u64,
    buyer_id: AccountId,
    is_shipped: bool,
    /// The first order of its parcel. Orders that merely share one are no finding.
    parcel: OrderId,
    /// How many newer orders there are.
    age: usize,
    /// The [id](Building::id) of its building, as the buyer spelled it. It is set when the groups are formed.
    spelling: u128,
    limit_uses: Vec<LimitUse>,
}

fn is_over_limit(members: &[Member]) -> bool {
    limits::is_any_exceeded(members.iter().flat_map(|member| &member.limit_uses))
}

/// An order that is paid and not refunded.
struct Paid {
    order: Order,
    address: Option<shipping::StoredAddress>,
    drop_version: u64,
    limit_uses: Vec<LimitUse>,
}

/// The orders to each building.
#[derive(Default)]
struct Buildings {
    members: BTreeMap<Building, Vec<Member>>,
    order_count: usize,
}

impl Buildings {
    /// Each order with the [place](Building::place_id) that it goes to.
    fn places(&self, key: &[u8; 32]) -> impl Iterator<Item = (OrderId, PlaceId)> {
        self.members.iter().flat_map(move |(building, members)| {
            let place = building.place_id(key);
            members.iter().map(move |member| (member.order_id, place))
        })
    }

    /// Each group has its newest order first.
    fn into_groups(mut self, key: &[u8; 32]) -> Vec<Vec<Member>> {
        for (building, members) in &mut self.members {
            let spelling = building.id(key);
            members.iter_mut().for_each(|member| member.spelling = spelling);
        }

        let mut groups = join_similar(self.members);
        for members in &mut groups {
            members.sort_by_key(|member| member.age);
        }
        groups
    }
}

/// List the addresses to which several orders of a drop go.
pub async fn list(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    Path(id): Path<String>,
    paged: Paged<Rest>,
) -> Result<ApiResponse<rest::List<api::SharedAddress>>, Problem> {
    let id = parse_id(&id)?;
    let found = paged.read_latest(&state, |view| drops::get(view, id)).await?;
    let drop = ensure_owner(found.value, creator_id)?;
    let read = state.begin_long_read().await?;
    let mut buildings = Buildings::default();
    if drop.ships() {
        add_orders(&state, &read, id, &mut buildings).await?;
    }
    let groups = find_groups(&state, buildings).await?;
    Ok(respond(&state, &read, &paged, groups).await?.at(found.index))
}

/// The key of spellings. Cursors end up in the logs of proxies, where nobody may test them for an address.
fn spelling_key(state: &AppState) -> Result<Option<[u8; 32]>, FatalError> {
    let secret = read_state(&*state.backend, messaging::keys)?.value;
    Ok(secret.map(|secret| blake3::derive_key(KEY_CONTEXT, secret.signing_secret())))
}

/// The buildings with several parcels, of which one is still to be shipped.
async fn find_groups(state: &AppState, buildings: Buildings) -> Result<Vec<Vec<Member>>, Problem> {
    let key = spelling_key(state)?.unwrap_or_default();
    let groups = spawn_blocking(move || buildings.into_groups(&key)).await;
    let mut groups = groups.map_err(|error| FatalError::new("grouping addresses", error))?;
    groups.retain(|members| members.iter().any(|member| member.parcel != members[0].parcel));
    groups.retain(|members| members.iter().any(|member| !member.is_shipped));
    Ok(groups)
}

/// The requested page of the groups.
async fn respond(
    state: &AppState,
    read: &LongRead<'_>,
    paged: &Paged<Rest>,
    groups: Vec<Vec<Member>>,
) -> Result<ApiResponse<rest::List<api::SharedAddress>>, Problem> {
    let may_hold_shown = spelling_key(state)?.is_some() && state.is_active(Feature::ShownInCursors);
    let GroupPage { groups, next } =
        paging::page(groups, paged.request.after.as_ref(), paged.request.limit, may_hold_shown)?;
    let mut items = Vec::with_capacity(groups.len());
    for members in groups {
        items.push(group_shape(state, read, members).await?);
    }
    Ok(paged.respond_until(items, next))
}

/// Adds the paid orders of a drop to their buildings, newest first.
async fn add_orders(
    state: &AppState,
    read: &LongRead<'_>,
    drop: DropId,
    buildings: &mut Buildings,
) -> Result<(), Problem> {
    let mut before: Option<Position> = None;
    loop {
        let step = move |view: &dyn View| {
            let found = all_orders(view, drop, before, STEP_ORDERS)?;
            let last = found.last().filter(|_| found.len() == STEP_ORDERS).map(|(position, _)| *position);
            Ok((with_addresses(view, found.into_iter().map(|(_, order)| order))?, last))
        };
        let (paid, last) = read.step(step).await?;
        add_members(state, paid, buildings).await?;
        before = last;
        if before.is_none() {
            return Ok(());
        }
    }
}

async fn add_members(state: &AppState, paid: Vec<Paid>, buildings: &mut Buildings) -> Result<(), Problem> {
    for Paid { order, address, drop_version, limit_uses } in paid {
        let Some(address) = decrypt_postal(state, order.id, address).await? else { continue };
        let member = Member {
            order_id: order.id,
            drop_id: order.drop_id,
            drop_version,
            buyer_id: order.buyer_id,
            is_shipped: !order.awaits_parcel(),
            parcel: order.ships_with().unwrap_or(order.id),
            age: buildings.order_count,
            spelling: 0,
            limit_uses,
        };
        buildings.members.entry(Building::of(&address)).or_default().push(member);
        buildings.order_count += 1;
    }
    Ok(())
}

/// The orders that are paid and not refunded, each with its encrypted address.
fn with_addresses(view: &dyn View, orders: impl Iterator<Item = Order>) -> Result<Vec<Paid>, FatalError> {
    let mut drops = DropCache::default();
    let mut paid = Vec::new();
    for order in orders.filter(|order| order.status == Status::Confirmed) {
        let address = disclosure::recipient(view, &order)?;
        let drop = drops.of(view, &order)?;
        let limit_uses = limits::used_by(&order, drop);
        paid.push(Paid { drop_version: drop.version, order, address, limit_uses });
    }
    Ok(paid)
}

/// Reads the listed orders again, so that the addresses of a whole drop are never in memory at once.
async fn group_shape(
    state: &AppState,
    read: &LongRead<'_>,
    members: Vec<Member>,
) -> Result<api::SharedAddress, Problem> {
    let oldest_first = |is_shipped| members.iter().rev().filter(move |member| member.is_shipped == is_shipped);
    let listed: Vec<OrderId> =
        oldest_first(false).chain(oldest_first(true)).take(ORDERS_MAX).map(|member| member.order_id).collect();
    let step = move |view: &dyn View| {
        let found = listed.iter().map(|id| orders::get(view, *id)).collect::<Result<Vec<_>, _>>()?;
        let paid = with_addresses(view, found.into_iter().flatten())?.into_iter();
        let mut drops = DropCache::default();
        paid.map(|Paid { order, address, .. }| Ok((drops.named_lines(view, &order)?, order, address)))
            .collect::<Result<Vec<_>, FatalError>>()
    };
    let mut orders = Vec::new();
    for (lines, order, stored) in read.step(step).await? {
        let Some(address) = decrypt_postal(state, order.id, stored).await? else { continue };
        let shape = api::SharedAddressOrder::builder()
            .order_id(order.id.to_string())
            .buyer_id(order.buyer_id.to_string())
            .drop_id(order.drop_id.to_string())
            .maybe_product_name(lines[0].product.clone())
            .quantity(lines[0].units_left())
            .lines(lines)
            .sku(order.sku)
            .ordered_at(format::time(order.created_at))
            .maybe_shipped_at(order.shipping.and_then(|shipping| shipping.shipped_at).map(format::time))
            .address(address);
        orders.push(shape.build());
    }
    let accounts: HashSet<AccountId> = members.iter().map(|member| member.buyer_id).collect();
    let group = api::SharedAddress::builder().order_count(members.len() as u64).account_count(accounts.len() as u64);
    Ok(group.over_limit(is_over_limit(&members)).orders(orders).build())
}
