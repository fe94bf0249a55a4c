//! Which of a creator's orders a request asks for, and the pages of them.

use std::ops::Range;

use livedrop_consensus::backend::read_state;
use livedrop_domain::books::journal;
use livedrop_domain::books::payments::{self, Rehearsals};
use livedrop_domain::selling::orders::ItemFilter;
use livedrop_domain::selling::sales::{self, Dispatch, Filter, Position, Sale, Scope};
use livedrop_domain::selling::{drops, orders};
use livedrop_domain::storage::view::ScanOrder;
use livedrop_domain::{AccountId, DAY_MS, FatalError, OrderId, Timestamp, View};
use livedrop_proto::input::{normalize_discount_code, parse_day, trim_invisible};
use livedrop_proto::rest::order_reference::find_references;
use livedrop_proto::rest::sales as api;
use livedrop_search::people::{plain_words, readings};
use livedrop_serializers::receipt_json::ReceiptHeading;
use livedrop_translations::text;

use super::drop_cache::DropCache;
use super::{NO_ORDER, Reader, documents, item_filter, search, shape};
use crate::handlers::discount_codes;
use crate::handlers::drops::status::ensure_owner;
use crate::long_reads::STEP_ORDERS;
use crate::problem::Problem;
use crate::validation::Validator;
use crate::{AppState, consistency};

/// The longest query, in characters: the length of an email address.
const QUERY_MAX: usize = 320;
/// The most orders with the same reference that are read.
pub const SAME_REFERENCE_MAX: usize = 20;
/// A page ends early after this many orders of its list were left out.
const SKIPPED_MAX: usize = 2_000;
/// How many days the day of payment in UTC can be before and after the date of the receipt: a time zone moves it by one,
/// and a slow payment by another. A receipt can also be postdated to keep a month closed.
const DAYS_BEFORE_RECEIPT: u32 = 1 + journal::POSTDATED_DAYS_MAX;
const DAYS_AFTER_RECEIPT: u32 = 2;

#[derive(Clone)]
pub struct Selection {
    pub reader: Reader,
    pub scope: Scope,
    pub filter: Filter,
    /// `to_ship` and `on_hold` are parts of the same list.
    status: Option<api::SaleFilter>,
    range: Range<Position>,
    receipt_days: Option<Range<u32>>,
    item: ItemFilter,
    pub query: Option<String>,
    /// Whether positions have the start of a pickup slot instead of the time of payment.
    is_by_slot: bool,
}

impl Selection {
    pub async fn new(state: &AppState, reader: Reader, query: &api::SalesQuery) -> Result<Self, Problem> {
        let typed = query.q.as_deref().map(trim_invisible).filter(|typed| !typed.is_empty());
        let mut validator = Validator::default();
        validator.length(typed.unwrap_or_default(), 0..=QUERY_MAX, "q");
        let slot = validator.time(query.pickup_at.as_deref(), "pickup_at");
        let is_by_receipt = query.receipt_from.is_some() || query.receipt_to.is_some();
        let has_days = query.from.is_some() || query.to.is_some() || is_by_receipt;
        let has_others = typed.is_some() || query.status.is_some() || has_days;
        validator.ensure(slot.is_none() || !has_others, "pickup_at", text("field-pickup-at-alone"));
        let item = item_filter::parse(&mut validator, "", query.sku.as_deref(), query.product_id.as_deref());
        validator.finish()?;

        let paid = parse_days(query.from.as_deref(), query.to.as_deref())?;
        let dated = parse_named_days(
            ("receipt_from", query.receipt_from.as_deref()),
            ("receipt_to", query.receipt_to.as_deref()),
        )?;
        let first = paid.start.max(dated.start.saturating_sub(DAYS_BEFORE_RECEIPT));
        let days = first..paid.end.min(dated.end.saturating_add(DAYS_AFTER_RECEIPT));
        let position = |day: u32| (Timestamp(u64::from(day) * DAY_MS), NO_ORDER);
        Ok(Selection {
            reader,
            scope: own_scope(state, reader.creator_id, query.drop_id.as_deref()).await?,
            filter: if slot.is_some() { Filter::Confirmed } else { query.status.map_or(Filter::All, filter_of) },
            range: match slot {
                Some(at) => (at, NO_ORDER)..(at.after_ms(1), NO_ORDER),
                None => position(days.start)..position(days.end),
            },
            status: query.status,
            receipt_days: is_by_receipt.then_some(dated),
            is_by_slot: slot.is_some(),
            item,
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
        let (mut found, mut next) = self.find_wanted(state, range, limit + 1).await?;
        if found.len() > limit {
            found.truncate(limit);
            next = found.last().copied();
        }
        Ok((shape::read_all(state, self.reader, found.into_iter().map(|(_, id)| id), self.filter).await?, next))
    }

    /// As [`find`](Self::find), without the orders that the lists and the index of buyers cannot tell from the wanted ones.
    async fn find_wanted(
        &self,
        state: &AppState,
        mut range: Range<Position>,
        limit: usize,
    ) -> Result<(Vec<Position>, Option<Position>), Problem> {
        if self.filter != Filter::ToShip && self.receipt_days.is_none() && !self.item.is_set() {
            return self.find(state, range, limit).await;
        }
        let (mut wanted, mut skipped, mut step) = (Vec::new(), 0, limit);
        loop {
            let (found, next) = self.find(state, range.clone(), step).await?;
            let kept = read_state(&*state.backend, |view| self.keep_wanted(view, &found))?.value;
            skipped += found.len() - kept.len();
            wanted.extend(kept);
            match found.last() {
                Some(last) if next.is_none() && found.len() >= step && wanted.len() < limit => range.end = *last,
                _ => return Ok((wanted, next)),
            }
            if skipped >= SKIPPED_MAX {
                return Ok((wanted, Some(range.end)));
            }
            step = STEP_ORDERS;
            tokio::task::yield_now().await;
        }
    }

    fn keep_wanted(&self, view: &dyn View, found: &[Position]) -> Result<Vec<Position>, FatalError> {
        let (rehearsals, mut drops, mut kept) = (Rehearsals::read(view)?, DropCache::default(), Vec::new());
        for &(at, id) in found {
            let Some((order, payment)) = orders::get(view, id)?.zip(payments::get(view, id)?) else { continue };
            let has_status = match (self.status, Dispatch::of(&order, Some(&payment), &rehearsals)) {
                (Some(api::SaleFilter::ToShip), dispatch) => dispatch == Dispatch::Due,
                (Some(api::SaleFilter::OnHold), dispatch) => matches!(dispatch, Dispatch::Held(_)),
                _ => true,
            };
            let is_dated = match &self.receipt_days {
                Some(days) => {
                    let receipt = ReceiptHeading::read(view, drops.of(view, &order)?, &payment)?;
                    parse_day(&receipt.date).is_ok_and(|day| days.contains(&day))
                }
                None => true,
            };
            if has_status && is_dated && self.item.is_in(&order) {
                kept.push((at, id));
            }
        }
        Ok(kept)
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
            if self.status == Some(api::SaleFilter::OnHold) {
                let held = read_state(&*state.backend, |view| sales::backlog(view, self.scope))?.value.on_hold;
                return Ok((held.into_iter().filter(|position| range.contains(position)).take(limit).collect(), None));
            }
            let found = read_state(&*state.backend, |view| sales::list(view, self.scope, self.filter, range, limit))?;
            return Ok((found.value, None));
        };
        let mut named = read_state(&*state.backend, |view| named_orders(view, query))?.value;
        named.retain(|(_, sale)| sale.creator_id == self.reader.creator_id);
        if named.is_empty() {
            named.extend(documents::find_order(state, self.reader.creator_id, query).await?);
        }
        if named.is_empty()
            && self.reader.sees_addresses
            && let Some(terms) = self.best_reading(state, query).await?
        {
            return search::find(state, self, &terms, range, limit).await;
        }
        named.retain(|(_, sale)| sale.is_in(self.filter) && sale.scopes().any(|scope| scope == self.scope));
        let mut found: Vec<Position> = named.iter().map(|(id, sale)| (sale.paid_at, *id)).collect();
        found.retain(|position| range.contains(position));
        found.sort_unstable_by(|one, other| other.cmp(one));
        Ok((found, None))
    }

    /// The first reading of a query that finds an order on any page, or else its last one.
    async fn best_reading(&self, state: &AppState, query: &str) -> Result<Option<Vec<String>>, Problem> {
        let mut readings = readings(query);

        // A discount code is found in every spelling that a checkout takes.
        let typed = normalize_discount_code(query);
        let now = state.now();
        let meant = |view: &dyn View| discount_codes::word_meant(view, self.reader.creator_id, &typed, now);
        if let Some(words) = read_state(&*state.backend, meant)?.value.map(|code| plain_words(&code))
            && !words.is_empty()
            && !readings.contains(&words)
        {
            readings.push(words);
        }

        let last = readings.pop();
        for terms in readings {
            if !search::find(state, self, &terms, self.range.clone(), 1).await?.0.is_empty() {
                return Ok(Some(terms));
            }
        }
        Ok(last)
    }
}

/// The paid orders, of any creator, whose id or reference is in a text.
pub fn named_orders(view: &dyn View, text: &str) -> Result<Vec<(OrderId, Sale)>, FatalError> {
    let mut words = text.split(|letter: char| !letter.is_ascii_alphanumeric() && letter != '_');
    if let Some(id) = words.find_map(|word| word.parse::<OrderId>().ok()) {
        return Ok(sales::get(view, id)?.map(|sale| (id, sale)).into_iter().collect());
    }
    let mut found = Vec::new();
    for bits in find_references(text) {
        found.extend(sales::by_reference(view, bits, SAME_REFERENCE_MAX)?);
    }
    Ok(found)
}

fn filter_of(status: api::SaleFilter) -> Filter {
    match status {
        api::SaleFilter::Confirmed => Filter::Confirmed,
        api::SaleFilter::ToShip | api::SaleFilter::OnHold => Filter::ToShip,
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
    parse_named_days(("from", from), ("to", to))
}

/// The name of a parameter, and its value.
type Parameter<'a> = (&'static str, Option<&'a str>);

fn parse_named_days(from: Parameter<'_>, to: Parameter<'_>) -> Result<Range<u32>, Problem> {
    let mut validator = Validator::default();
    let mut day = |(name, typed): Parameter<'_>| validator.require(parse_day(typed?).ok(), name, text("field-day"));
    let days = day(from).unwrap_or(0)..day(to).map_or(u32::MAX, |last| last + 1);
    validator.ensure(!days.is_empty(), to.0, text("field-day-before-first"));
    validator.finish()?;
    Ok(days)
}
