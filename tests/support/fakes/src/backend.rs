//! An in-memory backend that runs the real domain, with one log entry per request.

use std::cell::Cell;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Instant;

use futures_util::FutureExt;
use futures_util::future::BoxFuture;
use livedrop_domain::catalogue::products;
use livedrop_domain::machine::batch::BatchBuilder;
use livedrop_domain::machine::scheduler;
use livedrop_domain::operating::members::EvictMembers;
use livedrop_domain::people::accounts::{self, Role};
use livedrop_domain::selling::drops::{self, ChangeStatus, NewItem, Schedule};
use livedrop_domain::storage::changes::{RecentChanges, Table};
use livedrop_domain::storage::view::{Row, ScanOrder};
use livedrop_domain::storage::{codec, keys, state_version};
use livedrop_domain::{
    AccountId, Command, DropId, Event, FatalError, Feature, MemView, Outcome, Request, Timestamp, View, WriteBuffer,
    apply,
};
use livedrop_proto::rest::admin::NodeStatus;
use livedrop_proto::rest::cluster::{Cluster, ClusterNode, NodeRole};
use livedrop_store::CommittedEvents;
use tokio::sync::broadcast;

use crate::{account, drop, product};
use livedrop_consensus::backend::{Backend, ReadFn};
use livedrop_consensus::health::Agreement;
use livedrop_consensus::propose::{Propose, ProposeError};
use livedrop_consensus::readiness::Check;
use livedrop_telemetry::TraceContext;
use livedrop_telemetry::exposition::Exposition;

/// Capacity of the channel of committed events.
const EVENT_CHANNEL_CAPACITY: usize = 64;

/// The creator of [`FakeBackend::add_product`].
pub const CREATOR: AccountId = AccountId::from_u128(1);

/// The third field is a copy of the state's time, since a reader may ask for that while it holds the state, as on a real node.
pub struct FakeBackend(Mutex<State>, broadcast::Sender<Arc<CommittedEvents>>, AtomicU64);

#[derive(Default)]
struct State {
    view: MemView,
    changes: RecentChanges,
    /// The lookups, scans and scanned rows of readers.
    reads: Cell<usize>,
    index: u64,
    now: Timestamp,
    /// The start of the outage that the next entry ends.
    silent_since: Option<Timestamp>,
    events: Vec<Event>,
    /// The old state that a lagging node reads.
    stale: Option<(MemView, u64)>,
    /// Whether it goes on to lag, however long it is waited for.
    stays_stale: bool,
    /// The error of writes and linearizable reads.
    failure: Option<ProposeError>,
    /// Whether reads fail.
    unreadable: bool,
    /// Whether all events count as sent.
    publishes: bool,
    /// Whether the next entry changes no rows.
    loses_next_write: bool,
    /// `None` for a node whose shared options are those of all others.
    agreement: Option<Agreement>,
}

impl FakeBackend {
    /// An empty shop at the newest state version.
    pub fn at(now: Timestamp) -> Self {
        let state = State { now, ..State::default() };
        let backend = FakeBackend::with_state(state);
        backend.activate_latest_version();
        backend
    }

    fn with_state(state: State) -> Self {
        let now = AtomicU64::new(state.now.0);
        FakeBackend(Mutex::new(state), broadcast::Sender::new(EVENT_CHANNEL_CAPACITY), now)
    }

    fn move_clock(&self, state: &mut State, ms: u64) {
        state.now.0 += ms;
        self.2.store(state.now.0, Ordering::SeqCst);
    }

    fn state(&self) -> std::sync::MutexGuard<'_, State> {
        self.0.lock().expect("no test panics while it holds the lock")
    }

    /// Subscribes to committed events.
    pub fn committed_events(&self) -> broadcast::Receiver<Arc<CommittedEvents>> {
        self.1.subscribe()
    }

    fn apply(&self, request: Request) -> Outcome {
        let mut state = self.state();
        let (outcome, committed) = state.apply(request);
        // Tests apply one request at a time, so the order is right. An event without subscribers is dropped.
        if !committed.events.is_empty() {
            self.1.send(Arc::new(committed)).ok();
        }
        outcome
    }

    /// Executes a command that must succeed, and returns its log index.
    #[track_caller]
    pub fn execute(&self, command: impl Into<Command>) -> u64 {
        let outcome = self.apply(Request::new("test", command));
        assert!(outcome.result.is_ok(), "{outcome:?}");
        outcome.index
    }

    /// Registers a creator and creates a product.
    pub fn add_product(&self) {
        let (email, display_name) = ("ada@example.com".into(), "Ada".into());
        let ada = accounts::Register { email, display_name, ..account(1, Role::Creator) };
        self.execute(accounts::Command::Register(ada));
        self.execute(products::Command::Create(products::Create { name: "Lamp".into(), ..product(1, 1) }));
    }

    /// Schedules a drop of that product, which is live at once.
    pub fn add_drop(&self, drop_id: DropId, stock: u64) {
        let items = vec![NewItem { sku: "default".into(), stock }];
        self.execute(drops::Command::Schedule(Schedule { drop_id, items, ..drop(1) }));
    }

    /// Pauses a drop of [`FakeBackend::add_drop`].
    pub fn pause_drop(&self, drop_id: DropId) {
        self.execute(drops::Command::Pause(ChangeStatus { drop_id, creator_id: CREATOR }));
    }

    /// Pauses all drops, as the recovery from one node does.
    pub fn recover(&self) {
        // The entry's own index is the highest that counts, so the log has no gap.
        self.execute(EvictMembers { node_ids: Vec::new(), last_kept_index: Some(u64::MAX) });
    }

    pub fn resume_drop(&self, drop_id: DropId) {
        self.execute(drops::Command::Resume(ChangeStatus { drop_id, creator_id: CREATOR }));
    }

    /// Advances the time and runs due tasks.
    pub fn advance(&self, ms: u64) {
        self.advance_with_budget(ms, 1_000);
    }

    /// Advances the time and runs one tick, which leaves the work beyond its budget to the next.
    pub fn advance_with_budget(&self, ms: u64, budget: u32) {
        self.move_clock(&mut self.state(), ms);
        self.execute(Command::Scheduler(scheduler::Tick::new(budget)));
    }

    /// Lets time pass in an outage, which the next entry ends.
    pub fn be_down_for(&self, ms: u64) {
        let mut state = self.state();
        state.silent_since = Some(state.now);
        self.move_clock(&mut state, ms);
    }

    /// Adds three thousand entries and truncates the event log to a thousand.
    pub fn truncate_event_log(&self) {
        self.state().index += 3_000;
        let retention = scheduler::Retention { entries: 1_000, ms: u64::MAX };
        self.execute(Command::Scheduler(scheduler::Tick::with_event_log_retention(1_000, retention)));
    }

    /// Sets how far the other members share this node's options.
    pub fn set_agreement(&self, agreement: Agreement) {
        self.state().agreement = Some(agreement);
    }

    /// Reports all events as sent, also to those who got none.
    pub fn publish_all(&self) {
        self.state().publishes = true;
    }

    pub fn activate_latest_version(&self) {
        self.activate_version(state_version::LATEST as u8);
    }

    /// Sets the state version by writing its row. An empty shop can go back, to get the data of an earlier release.
    pub fn activate_version(&self, rules: u8) {
        let rows = &mut self.state().view.0;
        rows.insert(keys::key(keys::META, &[&[3]]), vec![0x81, rules]);
        // As the command does: a shop without payments has no orders to backfill.
        let has_payments = rows.range(vec![keys::PAYMENT]..vec![keys::PAYMENT + 1]).next().is_some();
        let backfills = [(Feature::SalesIndex, keys::SALE_BACKFILL), (Feature::ItemSales, keys::SALE_ITEM_BACKFILL)];
        for (feature, key) in backfills {
            if !feature.is_in(rules.into()) {
                rows.remove(&vec![key]);
            } else if !has_payments {
                rows.insert(vec![key], vec![0x82, 0xf6, 0xf5]);
            }
        }

        // Likewise, a shop without drops has no shelves to count, and nothing to index or to enter in the journal.
        let has_drops = rows.range(vec![keys::DROP]..vec![keys::DROP + 1]).next().is_some();
        let backfills = [
            (Feature::Shelf, keys::SHELF_BACKFILL),
            (Feature::Journal, keys::JOURNAL_BACKFILL),
            (Feature::ListedIndexes, keys::LISTED_DROP_BACKFILL),
        ];
        for (feature, marker) in backfills {
            if !feature.is_in(rules.into()) {
                rows.retain(|key, _| key[0] != marker[0]);
            } else if !has_drops {
                rows.insert(marker.to_vec(), vec![0x82, 0xf6, 0xf5]);
            }
        }

        // This index shares its prefix with the shelves, which an older state version keeps.
        if !Feature::StockedIndex.is_in(rules.into()) {
            rows.retain(|key, _| !key.starts_with(&keys::SHELF_STOCKED) && *key != keys::SHELF_STOCKED_BACKFILL);
        } else if !rows.keys().any(|key| key.starts_with(&keys::SHELF_TALLY)) {
            rows.insert(keys::SHELF_STOCKED_BACKFILL.to_vec(), vec![0x82, 0xf6, 0xf5]);
        }
    }

    /// Another backend with the same state.
    pub fn fork(&self) -> Self {
        let State { view, index, now, .. } = &*self.state();
        let state = State {
            view: view.clone(),
            changes: RecentChanges::new(*index),
            index: *index,
            now: *now,
            ..State::default()
        };
        FakeBackend::with_state(state)
    }

    /// Makes writes and linearizable reads fail, or work again.
    pub fn fail_with(&self, why: Option<ProposeError>) {
        self.state().failure = why;
    }

    /// Makes the next command succeed without changing any row, as if an acknowledged write were lost.
    pub fn lose_next_write(&self) {
        self.state().loses_next_write = true;
    }

    /// Makes reads fail, or work again.
    pub fn fail_reads(&self, fail: bool) {
        self.state().unreadable = fail;
    }

    /// Blocks all reads while the result is held.
    pub fn lock(&self) -> impl Sized + '_ {
        self.state()
    }

    /// Makes this node lag: it keeps its current state until a linearizable read.
    pub fn freeze_reads(&self) {
        let mut state = self.state();
        state.stale = Some((state.view.clone(), state.index));
    }

    /// Makes this node lag with the older state of `before`, until a linearizable read.
    pub fn freeze_reads_at(&self, before: &FakeBackend) {
        let State { view, index, .. } = &*before.state();
        self.state().stale = Some((view.clone(), *index));
    }

    /// Makes this node lag with its current state for good. Its writes work.
    pub fn freeze_reads_for_good(&self) {
        self.freeze_reads();
        self.state().stays_stale = true;
    }

    /// The lookups, scans and scanned rows of all readers since the last call.
    pub fn take_reads(&self) -> usize {
        self.state().reads.take()
    }

    pub fn take_events(&self) -> Vec<Event> {
        std::mem::take(&mut self.state().events)
    }
}

impl State {
    fn apply(&mut self, request: Request) -> (Outcome, CommittedEvents) {
        let mut batch = BatchBuilder::new();
        batch.push(&codec::encode(&request));
        if let Some(since) = self.silent_since.take() {
            batch.set_silent_since(since);
        }
        self.index += 1;
        let mut writes = WriteBuffer::default();
        let applied = apply(&self.view, &mut writes, self.index, &batch.finish(self.now)).expect("applying succeeds");
        if !std::mem::take(&mut self.loses_next_write) {
            self.changes.record(self.index, &writes);
            self.view.apply_writes(&mut writes);
        }
        self.events.extend(applied.events.iter().cloned());
        let (index, proposed_at, events) = (applied.index, applied.at, applied.events);
        let committed = CommittedEvents { index, proposed_at, events, applied_at: Instant::now(), resync: false };
        (applied.outcomes.into_iter().next().expect("one result per request"), committed)
    }
}

impl View for State {
    fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, FatalError> {
        self.reads.set(self.reads.get() + 1);
        self.view.get(key)
    }

    fn scan(&self, from: &[u8], to: &[u8], order: ScanOrder, limit: usize) -> Result<Vec<Row>, FatalError> {
        assert!(!keys::is_within_point_lookups(from, to), "the rows at {from:02x?} must be read by key");
        let rows = self.view.scan(from, to, order, limit)?;
        self.reads.set(self.reads.get() + 1 + rows.len());
        Ok(rows)
    }

    fn changed(&self, table: Table, after: u64, limit: usize) -> Option<Vec<[u8; 16]>> {
        self.changes.list(table, after, limit)
    }
}

impl Propose for FakeBackend {
    fn propose_traced(
        &self,
        request: Request,
        _: Option<TraceContext>,
    ) -> BoxFuture<'_, Result<Outcome, ProposeError>> {
        let broken = self.state().failure;
        let outcome = match broken {
            Some(why) => Err(why),
            None => Ok(self.apply(request)),
        };
        async { outcome }.boxed()
    }
}

impl Backend for FakeBackend {
    fn proposer(&self) -> &dyn Propose {
        self
    }

    fn agreement(&self, _paths: &[&str]) -> Agreement {
        self.state().agreement.unwrap_or(Agreement::Unanimous)
    }

    fn linearizable(&self) -> BoxFuture<'_, Result<u64, ProposeError>> {
        let mut state = self.state();
        let seen = match state.failure {
            None if !state.stays_stale => {
                state.stale = None;
                Ok(state.index)
            }
            _ => Err(ProposeError::NoQuorum),
        };
        async move { seen }.boxed()
    }

    fn wait_applied(&self, index: u64) -> BoxFuture<'_, Result<(), ProposeError>> {
        let reached = if self.applied() >= index { Ok(()) } else { Err(ProposeError::NoQuorum) };
        async move { reached }.boxed()
    }

    fn read_state(&self, look: ReadFn) -> Result<(), FatalError> {
        let state = self.state();
        if state.unreadable {
            return Err(FatalError::new("reading the state", "a test injects this error"));
        }
        match &state.stale {
            Some((view, index)) => look(view, *index),
            None => look(&*state, state.index),
        }
    }

    fn now(&self) -> Timestamp {
        Timestamp(self.2.load(Ordering::SeqCst))
    }

    fn applied(&self) -> u64 {
        let state = self.state();
        state.stale.as_ref().map_or(state.index, |(_, index)| *index)
    }

    fn published(&self) -> u64 {
        let state = self.state();
        if state.publishes { state.index } else { 0 }
    }

    fn leader(&self) -> Option<u64> {
        self.state().failure.is_none().then_some(1)
    }

    fn cluster(&self) -> Cluster {
        let index = self.applied().into();
        let http = "http://127.0.0.1:8081".to_owned();
        let node = ClusterNode {
            id: "1".into(),
            role: NodeRole::Leader,
            http,
            peer: String::new(),
            applied_index: Some(index),
            reachable: true,
            version: Some("0.1.0".into()),
        };
        let leader = Some("1".into());
        Cluster { cluster_id: "double".into(), term: 4.into(), leader, rules: 2, nodes: vec![node] }
    }

    fn status(&self) -> NodeStatus {
        let index = self.applied().into();
        NodeStatus {
            id: "1".into(),
            cluster_id: "double".into(),
            role: NodeRole::Leader,
            term: 4.into(),
            leader: Some("1".into()),
            voters: vec!["1".into()],
            learners: vec![],
            http: "http://127.0.0.1:8081".into(),
            peer: "127.0.0.1:9091".into(),
            committed_index: index,
            applied_index: index,
            last_log_index: index,
            purged_index: None,
            snapshot_index: None,
            followers: vec![],
            version: env!("CARGO_PKG_VERSION").into(),
            uptime_seconds: 0,
            alarms: vec![],
            disk_free_bytes: None,
            disk_bytes: None,
            snapshot_age_seconds: None,
            certificate_expires_at: None,
        }
    }

    fn collect(&self, to: &mut Exposition) {
        to.gauge("livedrop_raft_applied_index", "Last applied log index.", self.applied() as f64);
    }

    fn checks(&self) -> Vec<Check> {
        let problem = self.leader().is_none().then(|| "no leader is known".to_owned());
        vec![Check { name: "leader", problem }]
    }
}
