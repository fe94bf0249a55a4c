//! Which of a creator's orders a request asks for, and the pages of them.

use std::ops::Range;

use livedrop_consensus::backend::read_state;
use livedrop_domain::sales::{self, Filter, Position, Sale, Scope};
use livedrop_domain::view::ScanOrder;
use livedrop_domain::{AccountId, DAY_MS, FatalError, OrderId, Timestamp, View, drops};
use livedrop_proto::input::{parse_day, trim_invisible};
use livedrop_proto::rest::order_reference::parse_reference;
use livedrop_proto::rest::sales as api;
use livedrop_texts::text;
use livedrop_workers::search::people::query_terms;

use super::{NO_ORDER, Reader, search, shape};
use crate::rest::handlers::drops::status::ensure_owner;
use crate::rest::problem::Problem;
use crate::rest::validation::Validator;
use crate::rest::{AppState, consistency};

/// The longest query, in characters: the length of an email address.
const QUERY_MAX: usize = 320;
/// The most orders with the same reference that are read.
pub const SAME_REFERENCE_MAX: usize = 20;

#[derive(Clone)]
pub struct Selection {
    pub reader: Reader,
    pub scope: Scope,
    pub filter: Filter,
    range: Range<Position>,
    query: Option<String>,
    /// Whether positions have the start of a pickup slot instead of the time of payment.
    is_by_slot: bool,
}

impl Selection {
    pub async fn new(state: &AppState, reader: Reader, query: &api::SalesQuery) -> Result<Self, Problem> {
        let typed = query.q.as_deref().map(trim_invisible).filter(|typed| !typed.is_empty());
        let mut validator = Validator::default();
        validator.length(typed.unwrap_or_default(), 0..=QUERY_MAX, "q");
        let slot = validator.time(query.pickup_at.as_deref(), "pickup_at");
        let has_others = typed.is_some() || query.status.is_some() || query.from.is_some() || query.to.is_some();
        validator.ensure(slot.is_none() || !has_others, "pickup_at", text("field-pickup-at-alone"));
        validator.finish()?;
        let days = parse_days(query.from.as_deref(), query.to.as_deref())?;
        let position = |day: u32| (Timestamp(u64::from(day) * DAY_MS), NO_ORDER);
        Ok(Selection {
            reader,
            scope: own_scope(state, reader.creator_id, query.drop_id.as_deref()).await?,
            filter: if slot.is_some() { Filter::Confirmed } else { query.status.map_or(Filter::All, filter_of) },
            range: match slot {
                Some(at) => (at, NO_ORDER)..(at.after_ms(1), NO_ORDER),
                None => position(days.start)..position(days.end),
            },
            is_by_slot: slot.is_some(),
            query: typed.map(str::to_owned),
        })
    }

    /// At most `limit` orders before `before`, newest first, and where the next page begins if there may be one.
    pub async fn page(
        &self,
        state: &AppState,
        before: Option<Position>,
        limit: usize,
    ) -> Result<(Vec<api::Sale>, Option<Position>), Problem> {
        let range = self.range.start..before.map_or(self.range.end, |before| before.min(self.range.end));
        let (mut found, mut next) = self.find(state, range, limit + 1).await?;
        if found.len() > limit {
            found.truncate(limit);
            next = found.last().copied();
        }
        Ok((shape::read_all(state, self.reader, found.into_iter().map(|(_, id)| id), self.filter).await?, next))
    }

    /// As [`search::find`], for any selection.
    async fn find(
        &self,
        state: &AppState,
        range: Range<Position>,
        limit: usize,
    ) -> Result<(Vec<Position>, Option<Position>), Problem> {
        if self.is_by_slot {
            let read = |view: &dyn View| sales::pickups(view, self.scope, range, ScanOrder::Backward, limit);
            return Ok((read_state(&*state.backend, read)?.value, None));
        }
        let Some(query) = &self.query else {
            let found = read_state(&*state.backend, |view| sales::list(view, self.scope, self.filter, range, limit))?;
            return Ok((found.value, None));
        };
        let mut named = read_state(&*state.backend, |view| named_orders(view, query))?.value;
        named.retain(|(_, sale)| sale.creator_id == self.reader.creator_id);
        let terms = query_terms(query);
        if named.is_empty() && !terms.is_empty() && self.reader.sees_addresses {
            return search::find(state, self, &terms, range, limit).await;
        }
        named.retain(|(_, sale)| sale.is_in(self.filter) && sale.scopes().any(|scope| scope == self.scope));
        let mut found: Vec<Position> = named.iter().map(|(id, sale)| (sale.paid_at, *id)).collect();
        found.retain(|position| range.contains(position));
        found.sort_unstable_by(|one, other| other.cmp(one));
        Ok((found, None))
    }
}

/// The paid orders of which a query is the id or the reference.
fn named_orders(view: &dyn View, query: &str) -> Result<Vec<(OrderId, Sale)>, FatalError> {
    if let Ok(id) = query.parse() {
        return Ok(sales::get(view, id)?.map(|sale| (id, sale)).into_iter().collect());
    }
    parse_reference(query).map_or(Ok(Vec::new()), |bits| sales::by_reference(view, bits, SAME_REFERENCE_MAX))
}

fn filter_of(status: api::SaleFilter) -> Filter {
    match status {
        api::SaleFilter::Confirmed => Filter::Confirmed,
        api::SaleFilter::ToShip => Filter::ToShip,
        api::SaleFilter::Shipped => Filter::Shipped,
        api::SaleFilter::Refunded => Filter::Refunded,
        api::SaleFilter::Disputed => Filter::Disputed,
        api::SaleFilter::Withdrawn => Filter::Withdrawn,
        _ => Filter::All,
    }
}

/// A drop of the creator, or all of them.
pub async fn own_scope(state: &AppState, creator_id: AccountId, drop_id: Option<&str>) -> Result<Scope, Problem> {
    let Some(id) = drop_id else { return Ok(Scope::Creator(creator_id)) };
    let id = id.parse().map_err(|_| Problem::not_found("drop"))?;
    ensure_owner(consistency::read_existing(state, |view| drops::get(view, id)).await?, creator_id)?;
    Ok(Scope::Drop(id))
}

/// The days from the first to the last one, as [`Timestamp::day`] counts them.
pub fn parse_days(from: Option<&str>, to: Option<&str>) -> Result<Range<u32>, Problem> {
    let mut validator = Validator::default();
    let mut day = |typed: Option<&str>, name| validator.require(parse_day(typed?).ok(), name, text("field-day"));
    let days = day(from, "from").unwrap_or(0)..day(to, "to").map_or(u32::MAX, |last| last + 1);
    validator.ensure(!days.is_empty(), "to", text("field-day-before-first"));
    validator.finish()?;
    Ok(days)
}
