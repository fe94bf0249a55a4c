//! Finds a creator's orders by the name or email address of their buyers, by a tracking number, an item or a discount code.
//!
//! Shipping names are encrypted, and nothing about a person may outlast its retention. So nothing is stored for this:
//! a node builds an [`Index`] of hashes in memory, from the creator's list of changed orders, and brings it up to date
//! before each search. It only suggests orders, each of which is then checked against the state. Orders that it does not
//! have, such as those of a small shop, are checked one by one.
//!
//! Building begins when the creator opens the studio. Until it is done, a search checks the newest orders one by one, and
//! waits for the index only if they do not fill its page.

mod index;

use std::collections::HashMap;
use std::ops::Range;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, PoisonError, Weak};
use std::time::Duration;

use livedrop_consensus::backend::read_state;
use livedrop_domain::people::accounts::{self, Account};
use livedrop_domain::selling::orders;
use livedrop_domain::selling::sales::{self, Filter, Position, Sale, Scope};
use livedrop_domain::selling::shipping::{self, Shipment, StoredAddress};
use livedrop_domain::{AccountId, FatalError, OrderId, View};
use livedrop_proto::rest::drops::DEFAULT_SKU;
use livedrop_proto::rest::lines::OrderLine;
use livedrop_search::people::{email_terms, item_terms, name_terms, plain_words, tracking_term};
use livedrop_telemetry::Meter;
use tokio::time::Instant;

use super::drop_cache::DropCache;
use super::selection::Selection;
use super::shape::chosen_name;
use crate::handlers::delivery::recipient::Recipient;
use crate::long_reads::STEP_ORDERS;
use crate::problem::Problem;
use crate::{AppState, Inner};
use index::Index;

/// A creator with at most this many orders needs no index.
const UNINDEXED_MAX: u64 = 100;
/// The most orders in the index of one creator, and of all together. One with a few lines takes under a kilobyte.
const INDEX_ORDERS_MAX: usize = 250_000;
const TOTAL_ORDERS_MAX: usize = 400_000;
/// The most creators with an index.
const INDEXES_MAX: usize = 1_000;
/// The most orders that are checked for one page.
const CHECKS_MAX: usize = 2_000;
/// The most orders that a search checks before it waits for an index that is being built.
const EARLY_CHECKS_MAX: usize = 1_000;
/// How long it then waits if it already has results. They are returned with a cursor to the older orders.
const EARLY_WAIT_MAX: Duration = Duration::from_millis(250);
/// How often an index is brought up to date without a search, so that the hashes of deleted names go, too.
const REFRESH_INTERVAL: Duration = Duration::from_secs(30);

/// The indexes of the creators who have used theirs last.
#[derive(Default)]
pub struct BuyerIndexes(Mutex<HashMap<AccountId, (Instant, Arc<SharedIndex>)>>);

struct SharedIndex {
    index: tokio::sync::Mutex<Index>,
    /// Its number of orders, readable while it is locked.
    orders: AtomicUsize,
    /// Whether it has been up to date once.
    is_built: AtomicBool,
}

impl BuyerIndexes {
    /// The index of a creator, and whether it is new.
    fn get(&self, creator: AccountId) -> (Arc<SharedIndex>, bool) {
        let mut all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let known = all.get(&creator).map(|(_, shared)| Arc::clone(shared));
        let is_new = known.is_none();
        let shared = known.unwrap_or_else(|| {
            let index = Index::new(INDEX_ORDERS_MAX).into();
            Arc::new(SharedIndex { index, orders: AtomicUsize::new(0), is_built: AtomicBool::new(false) })
        });
        all.insert(creator, (Instant::now(), Arc::clone(&shared)));
        (shared, is_new)
    }

    /// Removes the least recently used indexes while they are too many or too large.
    fn trim(&self) {
        let mut all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let size = |shared: &SharedIndex| shared.orders.load(Ordering::Relaxed);
        while all.len() > INDEXES_MAX || all.values().map(|(_, shared)| size(shared)).sum::<usize>() > TOTAL_ORDERS_MAX
        {
            let Some((&oldest, _)) = all.iter().min_by_key(|(_, (used_at, _))| *used_at) else { return };
            all.remove(&oldest);
        }
    }
}

/// Starts to build the index of a creator who needs one, unless this node has it.
pub fn prepare(state: &AppState, creator: AccountId) -> Result<(), Problem> {
    index_of(state, creator).map(|_| ())
}

fn index_of(state: &AppState, creator: AccountId) -> Result<Option<Arc<SharedIndex>>, Problem> {
    let counts = read_state(&*state.backend, |view| sales::counts(view, Scope::Creator(creator)))?.value;
    if counts.of(Filter::All) <= UNINDEXED_MAX {
        return Ok(None);
    }
    let (shared, is_new) = state.0.buyer_indexes.get(creator);
    if is_new {
        tokio::spawn(keep_fresh(Arc::downgrade(&state.0), Arc::downgrade(&shared), creator).metered_as_caller());
    }
    Ok(Some(shared))
}

/// Ends when the index is removed or the node stops.
async fn keep_fresh(state: Weak<Inner>, shared: Weak<SharedIndex>, creator: AccountId) {
    while let Some((state, shared)) = state.upgrade().map(AppState).zip(shared.upgrade()) {
        if let Err(problem) = refresh(&state, &shared, creator).await {
            tracing::warn!(code = problem.code().name, "updating the index of a creator's orders will be retried");
        }
        drop((state, shared));
        tokio::time::sleep(REFRESH_INTERVAL).await;
    }
}

/// Adds the changes that this node has applied. What was added stays if the request is abandoned.
async fn refresh(state: &AppState, shared: &SharedIndex, creator: AccountId) -> Result<(), Problem> {
    let mut index = shared.index.lock().await;
    let after = index.changed_through;
    if read_state(&*state.backend, |view| sales::changes(view, creator, after, 1))?.value.is_empty() {
        shared.is_built.store(true, Ordering::Relaxed);
        return Ok(());
    }
    let read = state.begin_long_read().await?;
    loop {
        let after = index.changed_through;
        let step = move |view: &dyn View| {
            let changed = sales::changes(view, creator, after, STEP_ORDERS)?;
            Buyer::read_all(view, changed.into_iter().map(|(_, id)| id))
        };
        let buyers = read.step(step).await?;
        let is_last = buyers.len() < STEP_ORDERS;
        for mut buyer in buyers {
            let mut terms = buyer.terms(state).await?;
            terms.extend(buyer.lines.iter().flat_map(line_terms));
            index.update(buyer.order_id, &buyer.sale, &terms);
        }
        shared.orders.store(index.len(), Ordering::Relaxed);
        state.0.buyer_indexes.trim();
        if is_last {
            shared.is_built.store(true, Ordering::Relaxed);
            return Ok(());
        }
    }
}

/// At most `limit` orders within `range` whose buyers have all `terms`, or that have the item of the query, newest first.
/// If too many had to be checked to find them, or the index is still being built, also the position of the last one that
/// was checked.
pub async fn find(
    state: &AppState,
    selection: &Selection,
    terms: &[String],
    mut range: Range<Position>,
    limit: usize,
) -> Result<(Vec<Position>, Option<Position>), Problem> {
    let &Selection { reader, scope, filter, .. } = selection;
    let item_words = plain_words(selection.query.as_deref().unwrap_or_default());
    let (mut pending, mut current) = (index_of(state, reader.creator_id)?, None);
    let (mut found, mut checked) = (Vec::new(), 0);
    while found.len() < limit && !range.is_empty() {
        if checked >= CHECKS_MAX {
            return Ok((found, Some(range.end)));
        }
        let is_due = checked >= EARLY_CHECKS_MAX;
        if let Some(shared) = pending.take_if(|shared| is_due || shared.is_built.load(Ordering::Relaxed)) {
            let refreshed = refresh(state, &shared, reader.creator_id);
            if found.is_empty() {
                refreshed.await?;
            } else {
                let Ok(result) = tokio::time::timeout(EARLY_WAIT_MAX, refreshed).await else {
                    return Ok((found, Some(range.end)));
                };
                result?;
            }
            current = Some(shared);
        }
        let suggested = match &current {
            Some(shared) => shared.index.lock().await.suggest(terms, scope, filter, range.clone(), limit - found.len()),
            None => None,
        };
        let (candidates, reached) = match suggested {
            Some(suggested) => suggested,
            None => {
                let list = |view: &dyn View| sales::list(view, scope, filter, range.clone(), STEP_ORDERS);
                let listed = read_state(&*state.backend, list)?.value;
                let reached = listed.last().copied().filter(|_| listed.len() == STEP_ORDERS);
                (listed, reached.unwrap_or(range.start))
            }
        };
        checked += candidates.len();
        let read = |view: &dyn View| Buyer::read_all(view, candidates.iter().map(|(_, id)| *id));
        let buyers = read_state(&*state.backend, read)?.value;
        for mut buyer in buyers {
            let own = buyer.terms(state).await?;
            if terms.iter().all(|term| own.contains(term)) || buyer.has_item(&item_words) {
                found.push((buyer.sale.paid_at, buyer.order_id));
                if found.len() == limit {
                    break;
                }
            }
        }
        range.end = reached;
        tokio::task::yield_now().await;
    }
    Ok((found, None))
}

/// For tests.
impl BuyerIndexes {
    /// Keeps an index from being built while `work` runs.
    pub async fn stall<T>(&self, creator: AccountId, work: impl Future<Output = T>) -> T {
        let (shared, _) = self.get(creator);
        let _guard = shared.index.lock().await;
        work.await
    }

    pub fn is_built(&self, creator: AccountId) -> bool {
        let all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        all.get(&creator).is_some_and(|(_, shared)| shared.is_built.load(Ordering::Relaxed))
    }
}

/// The buyer of one order.
struct Buyer {
    order_id: OrderId,
    sale: Sale,
    /// Both are absent once the account is closed.
    account: Option<Account>,
    address: Option<StoredAddress>,
    shipments: Vec<Shipment>,
    lines: Vec<OrderLine>,
    code: Option<String>,
}

impl Buyer {
    fn read_all(view: &dyn View, ids: impl Iterator<Item = OrderId>) -> Result<Vec<Buyer>, FatalError> {
        let mut drops = DropCache::default();
        let read = |order_id| {
            let found = sales::get(view, order_id)?.zip(orders::get(view, order_id)?);
            let (sale, order) =
                found.ok_or_else(|| FatalError::new("searching orders", "a listed order is missing"))?;
            let account = accounts::get(view, order.buyer_id)?.filter(|account| account.closed_at.is_none());
            let has_address = account.is_some() && (order.shipping.is_some() || order.pickup.is_some());
            let address = if has_address { shipping::address(view, &order)? } else { None };
            let shipments = if order.is_shipped() { shipping::shipments(view, order_id)? } else { Vec::new() };
            let lines = drops.named_lines(view, &order)?;
            let code = order.discount.map(|applied| applied.terms.word);
            Ok(Buyer { order_id, sale, account, address, shipments, lines, code })
        };
        ids.map(read).collect()
    }

    /// All words must be of one line: a blue bowl and a red mug are no blue mug.
    fn has_item(&self, words: &[String]) -> bool {
        let has_all = |terms: Vec<String>| words.iter().all(|word| terms.contains(word));
        !words.is_empty() && self.lines.iter().map(line_terms).any(has_all)
    }

    async fn terms(&mut self, state: &AppState) -> Result<Vec<String>, Problem> {
        let mut terms: Vec<String> =
            self.shipments.iter().filter_map(|sent| sent.number.as_deref()).map(tracking_term).collect();
        terms.extend(self.code.iter().flat_map(|code| plain_words(code)));
        let Some(account) = &self.account else { return Ok(terms) };
        let recipient = Recipient::decrypt(state, self.order_id, self.address.take()).await?;
        // After a full refund the email address is hidden, so only somebody who knows all of it finds the order by it.
        let is_shown = self.sale.is_in(Filter::Confirmed);
        terms.extend(if is_shown { email_terms(&account.email) } else { vec![account.email.to_lowercase()] });
        for name in chosen_name(account).into_iter().chain(recipient.as_ref().map(Recipient::name)) {
            terms.extend(name_terms(name));
        }
        Ok(terms)
    }
}

fn line_terms(line: &OrderLine) -> Vec<String> {
    let mut terms: Vec<String> = line.product.iter().chain(&line.variant).flat_map(|name| item_terms(name)).collect();
    if line.sku != DEFAULT_SKU {
        terms.extend(item_terms(&line.sku));
    }
    if let Some(sku) = line.product_sku.as_ref().filter(|sku| **sku != line.sku) {
        terms.extend(item_terms(sku));
    }
    terms
}
