//! The typed calls of pages. They use the code of the handlers, without JSON or the router.

mod caches;
mod helper;
mod late_clicks;
mod mailed_order;
mod shared_reads;
mod take_over;
mod unread;

use std::sync::Arc;

use bytes::Bytes;
use futures_util::future::BoxFuture;
use http::{Extensions, HeaderMap};
use livedrop_consensus::backend::{Versioned, read_state};
use livedrop_domain::catalogue::pictures;
use livedrop_domain::notifying::messaging;
use livedrop_domain::people::{accounts, follows};
use livedrop_domain::selling::drops::{self, Drop, Phase};
use livedrop_domain::selling::orders;
use livedrop_domain::{AccountId, DropId, FatalError, View};
use livedrop_pages_interface::engine::{
    Allowance, Belongings, Call, ClickCheck, Engine, FreeShipping, GuestHold, GuestTap, Helper, LinkedOrder,
    MailedPicks, Participation, Pending, PickState, Picks, Reply, RunningCart, SignedIn, UnpaidOrder,
};
use livedrop_proto::rest::models;
use livedrop_proto::rest::orders::PlaceOrder;
use livedrop_serializers::format;
use livedrop_translations::text;
use livedrop_workers::links;
use livedrop_workers::picks::{self, Lookup, Ranks, RoomPositions};
use tokio::time::Instant;

use super::context::{Context, RequestId};
use super::handlers;
use super::handlers::accounts::{account_shape, load_account};
use super::handlers::messaging::channels_shape;
use super::handlers::orders::guest_cart;
use super::middleware::identity::{Caller, identify};
use super::middleware::rate_limit::RateLimiter;
use super::problem::Problem;
use super::web::INTERNAL_CLIENT;
use super::{AppState, consistency};
use crate::auth::ApiKeyToken;
use caches::{LargeDrops, RecentReads};
use late_clicks::LateClicks;
use unread::UnreadMarks;

/// Unpaid orders are looked for among this many of the buyer's newest.
const ORDERS_SEARCHED: usize = 20;
/// The header of every page looks among fewer.
const ORDERS_SEARCHED_FOR_HEADER: usize = 8;
/// What an account has to do with a drop is cached only up to this many lines and full items, which bounds the memory.
const CACHED_LINES_MAX: usize = 10;

pub struct PageEngine {
    state: AppState,
    rate_limiter: Option<RateLimiter>,
    room_positions: RoomPositions,
    /// Only those with the unread mark, which takes several scans.
    accounts: RecentReads<AccountId, SignedIn>,
    unread_marks: UnreadMarks,
    participations: RecentReads<(AccountId, DropId), Participation>,
    large_drops: LargeDrops,
    late_clicks: LateClicks,
}

impl PageEngine {
    pub fn new(state: AppState) -> Self {
        PageEngine {
            rate_limiter: state.limits.clone().map(RateLimiter::new),
            room_positions: RoomPositions::default(),
            accounts: RecentReads::new(),
            unread_marks: UnreadMarks::new(),
            participations: RecentReads::new(),
            large_drops: LargeDrops::new(),
            late_clicks: LateClicks::new(),
            state,
        }
    }

    /// Pages have sessions. An API key in their cookie is refused, since these calls do not check its scopes.
    async fn authenticate(&self, call: Call<'_>) -> Result<Caller, Problem> {
        if call.token.starts_with(ApiKeyToken::PREFIX) {
            return Err(Problem::unauthenticated(text("detail-bad-token")));
        }
        identify(&self.state, call.token).await.map(Caller)
    }

    async fn account(&self, call: Call<'_>, checks_inbox: bool) -> Result<Versioned<SignedIn>, Problem> {
        let (state, id) = (&self.state, self.authenticate(call).await?.account_id());
        if checks_inbox && let Some(read) = self.accounts.get(&id, state.backend.applied(), call.min_index) {
            return Ok(read);
        }
        consistency::wait_for(state, call.min_index).await?;
        let Versioned { value: account, index } = read_state(&*state.backend, |view| accounts::get(view, id))?;
        let account = match account {
            Some(account) => account,
            // The token is valid, so the account exists and this node has not applied it yet.
            None => load_account(state, id).await?,
        };
        let has_unread = checks_inbox && self.unread_marks.has_unread(&*state.backend, id).await?;
        let mut carts = Arc::default();
        if checks_inbox {
            carts = read_state(&*state.backend, |view| running_carts(view, id))?.value;
        }
        let signed_in = SignedIn { account: account_shape(&account), has_unread, carts };
        if checks_inbox {
            self.accounts.insert(id, &signed_in, index);
        }
        Ok(Versioned { value: signed_in, index })
    }

    async fn participation(&self, call: Call<'_>, drop_id: &str) -> Result<Versioned<Participation>, Problem> {
        let (state, account) = (&self.state, self.authenticate(call).await?.account_id());
        let drop_id: DropId = drop_id.parse().map_err(|_| Problem::not_found("drop"))?;
        if let Some(read) = self.participations.get(&(account, drop_id), state.backend.applied(), call.min_index) {
            return Ok(read);
        }
        consistency::wait_for(state, call.min_index).await?;
        self.load_participation(account, drop_id).await
    }

    async fn mailed_picks(&self, token: &str) -> Result<Versioned<Option<MailedPicks>>, Problem> {
        // The mail may have arrived before this node has applied what it tells.
        self.state.backend.linearizable().await?;
        let now = self.state.now();
        let opened = read_state(&*self.state.backend, |view| links::open_standing(view, token, now))?;
        let Some((account, drop_id)) = opened.value else { return Ok(Versioned { value: None, index: opened.index }) };

        let Versioned { value: participation, index } = self.load_participation(account, drop_id).await?;
        let mailed = MailedPicks {
            account_id: account.to_string(),
            drop_id: drop_id.to_string(),
            picks: participation.picks,
            is_room_settled: participation.is_room_settled,
        };
        Ok(Versioned { value: Some(mailed), index })
    }

    async fn load_participation(
        &self,
        account: AccountId,
        drop_id: DropId,
    ) -> Result<Versioned<Participation>, Problem> {
        let state = &self.state;
        // Loading the key reads the state, which must not happen within another read.
        let key = state.statement_key().ok();
        let applied = state.backend.applied();
        let Versioned { value: found, index } = read_state(&*state.backend, |view| {
            let Some(drop) = self.large_drops.get(view, drop_id)? else { return Ok(None) };
            let lookup = Lookup {
                drop_id,
                account_id: account,
                alias: key.as_ref().filter(|_| drop.has_entrants()).map(|key| key.alias(drop_id, account)),
                ranks: Ranks::read(view, &drop, &self.room_positions, applied)?,
            };
            Ok(Some((read_participation(view, &drop, &lookup)?, lookup)))
        })?;
        let Some((mut participation, lookup)) = found else {
            return Ok(Versioned { value: Participation::default(), index });
        };
        if let Some(picks) = &mut participation.picks {
            add_drawn_places(state, &lookup, picks).await?;
        }
        let lines: usize = participation.unpaid_orders.iter().map(|order| order.lines.len()).sum();
        if lines + participation.allowance.items_at_limit.len() <= CACHED_LINES_MAX {
            self.participations.insert((account, drop_id), &participation, index);
        }
        Ok(Versioned { value: participation, index })
    }

    fn room_picks(
        &self,
        drop_id: &str,
        account_id: &str,
        has_opened: bool,
    ) -> Result<Versioned<Option<Picks>>, Problem> {
        let state = &self.state;
        let (Ok(drop_id), Ok(account_id)) = (drop_id.parse(), account_id.parse()) else {
            return Ok(Versioned { value: None, index: state.backend.applied() });
        };
        let alias = Some(state.statement_key()?.alias(drop_id, account_id));
        let applied = state.backend.applied();
        let ranks =
            if has_opened { Ranks::Room { positions: &self.room_positions, applied } } else { Ranks::Undecided };
        let lookup = Lookup { drop_id, account_id, alias, ranks };
        Ok(read_state(&*state.backend, |view| lookup.read(view))?)
    }

    async fn order(&self, call: Call<'_>, key: &str, order: PlaceOrder) -> Result<Versioned<String>, Problem> {
        let caller = self.authenticate(call).await?;
        // The page has counted towards its address.
        if let Some(rate_limiter) = &self.rate_limiter {
            rate_limiter.admit_account(&caller.0).await?;
        }
        let (id, index) =
            handlers::orders::purchase_typed(&self.state, &caller, &self.context(call), key, order).await?;
        self.state.0.head_start.note_winner();
        Ok(Versioned { value: id.to_string(), index })
    }

    async fn guest_hold(&self, call: Call<'_>, tap: GuestTap<'_>) -> Result<Versioned<GuestHold>, Problem> {
        let hold = guest_cart::hold(&self.state, &self.context(call), tap).await?;
        self.state.0.head_start.note_winner();
        Ok(hold)
    }

    fn context(&self, call: Call<'_>) -> Context {
        let (request_id, client) = match call.extensions.get::<Context>() {
            Some(page) => (page.request_id.clone(), page.client),
            None => (RequestId::from_headers(&HeaderMap::new()), INTERNAL_CLIENT),
        };
        Context { request_id, client, body: Bytes::new(), caller: None, arrived_at: self.state.now() }
    }

    fn reply<T>(&self, call: Call<'_>, result: Result<Versioned<T>, Problem>) -> Reply<T> {
        match result {
            Ok(Versioned { value, index }) => Reply { result: Ok(value), index },
            Err(problem) => Reply {
                result: Err(Box::new(problem.shape(self.context(call).request_id.as_str()))),
                index: problem.index().unwrap_or_else(|| self.state.backend.applied()),
            },
        }
    }
}

impl Engine for PageEngine {
    fn node_id(&self) -> u64 {
        self.state.node_id
    }

    fn now(&self) -> jiff::Timestamp {
        jiff::Timestamp::from_millisecond(self.state.now().0 as i64).unwrap_or_default()
    }

    fn applied(&self) -> u64 {
        self.state.backend.applied()
    }

    fn has_late_mail(&self) -> bool {
        self.state.has_late_mail()
    }

    fn picture_size(&self, picture_id: &str) -> Option<(u32, u32)> {
        let id = picture_id.parse().ok()?;
        let file = read_state(&*self.state.backend, |view| pictures::get(view, id)).ok()?.value?.file?;
        Some((file.width, file.height))
    }

    fn read_account<'a>(&'a self, call: Call<'a>, checks_inbox: bool) -> Pending<'a, SignedIn> {
        Box::pin(async move { self.reply(call, self.account(call, checks_inbox).await) })
    }

    fn read_helper<'a>(&'a self, call: Call<'a>) -> Pending<'a, Helper> {
        Box::pin(async move { self.reply(call, helper::read(&self.state, call.token).await) })
    }

    fn read_participation<'a>(&'a self, call: Call<'a>, drop_id: &'a str) -> Pending<'a, Participation> {
        Box::pin(async move { self.reply(call, self.participation(call, drop_id).await) })
    }

    fn is_room_settled(&self, drop_id: &str) -> bool {
        let Ok(drop_id) = drop_id.parse() else { return false };
        let is_settled =
            |view: &dyn View| drops::get(view, drop_id)?.map_or(Ok(false), |drop| picks::is_settled(view, &drop));
        read_state(&*self.state.backend, is_settled).is_ok_and(|read| read.value)
    }

    fn newest_buyers(&self, drop_id: &str, limit: usize) -> Vec<String> {
        let Ok(drop_id) = drop_id.parse() else { return Vec::new() };
        let Ok(read) = read_state(&*self.state.backend, |view| orders::of_drop(view, drop_id, None, limit)) else {
            return Vec::new();
        };
        read.value.iter().map(|(_, order)| order.buyer_id.to_string()).collect()
    }

    fn let_winners_go_first(&self) -> BoxFuture<'_, ()> {
        Box::pin(self.state.0.head_start.wait(Instant::now()))
    }

    fn read_room_picks<'a>(
        &'a self,
        drop_id: &'a str,
        account_id: &'a str,
        has_opened: bool,
    ) -> Pending<'a, Option<Picks>> {
        Box::pin(async move {
            let call = Call { token: "", min_index: None, extensions: &Extensions::new() };
            self.reply(call, self.room_picks(drop_id, account_id, has_opened))
        })
    }

    fn read_mailed_order<'a>(&'a self, token: &'a str) -> Pending<'a, Option<models::Order>> {
        Box::pin(async move {
            let call = Call { token: "", min_index: None, extensions: &Extensions::new() };
            self.reply(call, mailed_order::read(&self.state, token).await)
        })
    }

    fn read_mailed_picks<'a>(&'a self, token: &'a str) -> Pending<'a, Option<MailedPicks>> {
        Box::pin(async move {
            let call = Call { token: "", min_index: None, extensions: &Extensions::new() };
            self.reply(call, self.mailed_picks(token).await)
        })
    }

    fn check_click<'a>(&'a self, call: Call<'a>, key: &'a str, order: &'a PlaceOrder) -> Pending<'a, ClickCheck> {
        Box::pin(async move { self.reply(call, self.check(call, key, order).await) })
    }

    fn sign_late_click<'a>(
        &'a self,
        call: Call<'a>,
        ticket: &'a str,
        order: &'a PlaceOrder,
    ) -> Pending<'a, Option<String>> {
        Box::pin(async move { self.reply(call, self.sign_ticket(call, ticket, order).await) })
    }

    fn hold_as_guest<'a>(&'a self, call: Call<'a>, tap: GuestTap<'a>) -> Pending<'a, GuestHold> {
        Box::pin(async move { self.reply(call, self.guest_hold(call, tap).await) })
    }

    fn take_over<'a>(&'a self, call: Call<'a>, token: &'a str, what: Belongings<'a>) -> Pending<'a, Vec<String>> {
        let taken = async move {
            let guest_id = match what {
                Belongings::LinkedCart(order_id) => take_over::guest_of(&self.state, order_id).await?,
                _ => self.authenticate(call).await?.account_id(),
            };
            let account_id = self.authenticate(Call { token, ..call }).await?.account_id();

            let context = self.context(call);
            take_over::Move { state: &self.state, context: &context, guest_id, account_id }.carry_out(what).await
        };
        Box::pin(async move { self.reply(call, taken.await) })
    }

    fn find_order<'a>(&'a self, order_id: &'a str) -> Pending<'a, LinkedOrder> {
        Box::pin(async move {
            let call = Call { token: "", min_index: None, extensions: &Extensions::new() };
            self.reply(call, take_over::find_order(&self.state, order_id).await)
        })
    }

    fn find_holder<'a>(&'a self, drop_id: &'a str, units: u64) -> Pending<'a, Option<String>> {
        Box::pin(async move {
            let call = Call { token: "", min_index: None, extensions: &Extensions::new() };
            self.reply(call, take_over::find_holder(&self.state, drop_id, units))
        })
    }

    fn place_order<'a>(&'a self, call: Call<'a>, idempotency_key: &'a str, order: PlaceOrder) -> Pending<'a, String> {
        Box::pin(async move { self.reply(call, self.order(call, idempotency_key, order).await) })
    }
}

/// Fills in the places that [`Lookup::read`] has left at 0.
async fn add_drawn_places(state: &AppState, lookup: &Lookup<'_>, picks: &mut Picks) -> Result<(), Problem> {
    let (Some(alias), Ranks::Draw { seed }) = (lookup.alias, &lookup.ranks) else { return Ok(()) };
    for pick in &mut picks.picks {
        if let PickState::Waiting(waiting) = &mut pick.state
            && let Some(place) = &mut waiting.drawn_place
        {
            *place = state.drop_caches().places.number(state, lookup.drop_id, seed, (alias, pick.item as u16)).await?;
        }
    }
    Ok(())
}

/// Everything but the entry in a draw or a waiting room.
fn read_participation(view: &dyn View, drop: &Drop, lookup: &Lookup) -> Result<Participation, FatalError> {
    let account = lookup.account_id;
    let units = match drop.per_customer_limit {
        0 => None,
        limit => Some(limit.saturating_sub(drops::units_of(view, drop.limit_drop_id(), account)?)),
    };
    let allowance = Allowance {
        has_access: Some(orders::has_access(view, drop, account)?),
        units,
        items_at_limit: drops::items_at_limit(view, drop, account)?,
    };
    let picks = lookup.read(view)?;
    if drop.phase == Phase::Scheduled {
        let follows = follows::edge(view, account, drop.creator_id)?.is_some();
        let channels = follows.then(|| messaging::channels_for(view, account, drop.creator_id)).transpose()?;
        let channels = channels.as_ref().map(channels_shape);
        return Ok(Participation { picks, channels, allowance, ..Participation::default() });
    }
    let is_room_settled = drop.has_room() && picks.is_some() && picks::is_settled(view, drop)?;
    let mut unpaid = unpaid_orders(view, drop, account)?;
    // An offered order is as old as the place in line, so it may be far down in the list.
    let offered = picks.as_ref().and_then(|picks| picks.offer.as_ref()?.order_id.parse().ok());
    if let Some(id) = offered.filter(|id| unpaid.iter().all(|order| order.id != *id)) {
        unpaid.extend(orders::get(view, id)?.filter(is_unpaid));
    }
    unpaid.sort_by_key(|order| std::cmp::Reverse(order.placed_index));
    let unpaid_orders = unpaid.iter().map(|order| unpaid_shape(view, order, drop)).collect::<Result<_, _>>()?;
    Ok(Participation { unpaid_orders, picks, is_room_settled, allowance, channels: None })
}

fn unpaid_shape(view: &dyn View, order: &orders::Order, drop: &Drop) -> Result<UnpaidOrder, FatalError> {
    Ok(UnpaidOrder {
        id: order.id.to_string(),
        quantity: order.units(),
        lines: picks::unpaid_lines(order),
        is_paying: order.status == orders::Status::Paying,
        is_early: order.drop_id != drop.id,
        hold_expires_at: format::time(order.held_until()),
        free_shipping: free_shipping(view, order, drop)?,
        has_discount_code: order.discount.is_some(),
    })
}

/// Until a cart has an address, it is measured against the lowest sum, which is usually that of the seller's own country.
fn free_shipping(view: &dyn View, order: &orders::Order, drop: &Drop) -> Result<Option<FreeShipping>, FatalError> {
    let can_grow = drop.has_cart() && order.drop_id == drop.id && order.status == orders::Status::Reserved;
    if !can_grow || order.shipping.is_none() {
        return Ok(None);
    }
    let offers = drop.terms.iter().flat_map(|terms| &terms.ships_to).filter(|to| to.free_from.is_some());
    let Some(lowest) = offers.min_by_key(|to| (to.free_from, to.postage, to.region.is_some())) else { return Ok(None) };

    let location = order.location().unwrap_or(lowest.location());
    let delivery = orders::Delivery::Ship { location, ships_with: order.ships_with() };
    let Some(preview) = orders::preview(view, order, delivery)? else { return Ok(None) };
    let is_free = preview.bill.postage() == 0;

    // Whether an earlier order counts towards the sum depends on the address, which only the checkout compares.
    if !is_free && order.ships_with().is_none() && !orders::joinable_orders(view, order, location.country)?.is_empty() {
        return Ok(None);
    }

    let missing = if is_free { Some(0) } else { preview.missing_for_free_shipping };
    Ok(missing.map(|missing| FreeShipping {
        missing,
        country: location.country.to_string(),
        region: location.region.map(|region| region.to_string()),
    }))
}

/// Those of early access are included, because its link leads to the main drop once that has opened.
fn unpaid_orders(view: &dyn View, drop: &Drop, account: AccountId) -> Result<Vec<orders::Order>, FatalError> {
    // Nearly everybody at an opening has nothing, and this lookup costs much less than a scan. Only a limit records it.
    if drop.per_customer_limit > 0 && drops::units_of(view, drop.limit_drop_id(), account)? == 0 {
        return Ok(Vec::new());
    }
    let mut recent = orders::recent(view, account, ORDERS_SEARCHED)?;
    recent.retain(|order| (order.drop_id == drop.id || Some(order.drop_id) == drop.early_drop_id) && is_unpaid(order));
    Ok(recent)
}

fn running_carts(view: &dyn View, account: AccountId) -> Result<Arc<[RunningCart]>, FatalError> {
    let mut recent = orders::recent(view, account, ORDERS_SEARCHED_FOR_HEADER)?;
    recent.retain(|order| order.status == orders::Status::Reserved);
    recent.sort_by_key(orders::Order::held_until);

    let carts = recent.iter().map(|order| RunningCart {
        order_id: order.id.to_string(),
        drop_id: order.drop_id.to_string(),
        units: order.units(),
        hold_expires_at: format::time(order.held_until()),
    });
    Ok(carts.collect())
}

fn is_unpaid(order: &orders::Order) -> bool {
    matches!(order.status, orders::Status::Reserved | orders::Status::Paying)
}
