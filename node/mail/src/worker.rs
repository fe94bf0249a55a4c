//! The leader's part: sends the mails that are due.
//!
//! It connects first, then writes into the log which mails it sends, and only then names their recipients. So a relay
//! that is down costs no tries and no log entries, and a leader that dies causes few duplicates.

use std::collections::BTreeSet;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, MutexGuard, PoisonError};
use std::time::Duration;

use futures_util::FutureExt;
use futures_util::future::BoxFuture;
use livedrop_domain::notifying::messaging::{
    self, BATCH_MAX, Kind, Mail, MailResult, MailState, MarkUnreachable, RecordMail, WAKE_ACCOUNTS_MAX, Wake,
};
use livedrop_domain::{AccountId, FatalError, Feature, MailId, Timestamp, TypedCommand, View};
use livedrop_telemetry::Meter;
use quick_cache::sync::Cache;
use tokio::sync::{Mutex, Notify, watch};
use tokio::task::{JoinError, JoinSet};
use tokio::time::{Instant, sleep_until};
use tokio_util::sync::CancellationToken;

use super::allowance::Allowance;
use super::broadcasts::NewsSender;
use super::connections::{Attempt, Connections, Line};
use super::due::{Creator, DueMails};
use super::pace::{Pace, Priority};
use super::relay::Delivery;
use super::unproven::UnprovenMailboxes;
use super::writing::Written;
use super::{Mailer, failure_log, metrics, retries, undelivered, unsent_offers};
use livedrop_blob_store::address_keys::AddressKeys;
use livedrop_consensus::backend::{Backend, read_state};
use livedrop_consensus::clock;
use livedrop_consensus::raft::{Leadership, run_leader_term};
use livedrop_workers::announcements::Leads;
use livedrop_workers::orderly_stop::OrderlyStop;
use livedrop_workers::quota::{Share, Unreported};

const POLL_INTERVAL: Duration = Duration::from_millis(100);
/// The results of a moment, and the tries that begin then, share a log entry.
const ENTRY_INTERVAL: Duration = Duration::from_millis(20);
/// Due mails per read: applying waits while they are read.
const DUE_MAX: usize = 32;
/// While the relay is down, a mail that was never refused is searched for among so many, and so often.
const PROBE_SEARCH_MAX: usize = 4_096;
const PROBE_SEARCH_INTERVAL: Duration = Duration::from_secs(1);
/// How long a former leader reports what it has begun: longer than a try.
const FINISH_TIMEOUT: Duration = Duration::from_secs(110);
/// Accounts whose mails are counted.
const COUNTED_ACCOUNTS: usize = 100_000;
/// Mails about openings that an account gets on a day, and reminders: neither takes the place of the other.
const NEWS_PER_DAY: u32 = 5;
/// So many of them may be of one creator: enough for early access and the drop for all.
const NEWS_PER_CREATOR: u32 = 2;
/// Mails about changes of how an account signs in that it gets on a day. Each change causes one, so without a limit
/// anybody could fill the mailbox of a stranger, and take up the rate of the relay.
const CHANGES_PER_DAY: u32 = 10;

/// Turns events into mails and broadcasts, and sends mails, while this node leads. Without a mailer it only makes
/// broadcasts, for push.
pub struct MailWorker {
    pub(super) backend: Arc<dyn Backend>,
    pub(super) mailer: Option<Arc<Mailer>>,
    pub(super) address_keys: AddressKeys,
    pub(super) node_id: u64,
    /// Whether the relay refuses connections for mails of each priority.
    is_down: [AtomicBool; 3],
    allowance: std::sync::Mutex<Allowance>,
    due: std::sync::Mutex<DueMails>,
    /// The day of the last mail of a kind that is limited, and how many of it the account got on that day.
    counts: Cache<(AccountId, Kind), (u32, u32)>,
    /// The same for the news of each creator: follower, creator and kind.
    news_counts: Cache<(AccountId, AccountId, Kind), (u32, u32)>,
    pub(super) leads: Leads,
    /// For the offers in drops with a waiting room.
    pub(super) push: std::sync::OnceLock<livedrop_workers::push::PushSender>,
    pub(super) unproven: UnprovenMailboxes,
    /// Held by the sender of news. One of an earlier term finishes first: both would take the same range.
    news_sender: Arc<Mutex<()>>,
    pub orderly_stop: OrderlyStop,
}

impl MailWorker {
    pub fn new(
        backend: Arc<dyn Backend>,
        mailer: Option<Arc<Mailer>>,
        address_keys: AddressKeys,
        node_id: u64,
    ) -> Arc<Self> {
        metrics::describe();
        let (is_down, counts) = (Default::default(), Cache::new(COUNTED_ACCOUNTS));
        let (news_sender, allowance) = Default::default();
        let unproven = UnprovenMailboxes::new();
        Arc::new(MailWorker {
            backend,
            mailer,
            address_keys,
            node_id,
            is_down,
            allowance,
            due: Default::default(),
            counts,
            news_counts: Cache::new(COUNTED_ACCOUNTS),
            leads: Leads::default(),
            push: Default::default(),
            unproven,
            news_sender,
            orderly_stop: OrderlyStop::default(),
        })
    }

    /// Lets it push the offers in drops with a waiting room, which it finds among the events that it reads anyway.
    pub fn push_offers_with(&self, sender: livedrop_workers::push::PushSender) {
        self.push.get_or_init(|| sender);
    }

    /// Runs whenever this node leads, until stopped.
    pub fn run(
        self: Arc<Self>,
        mut leadership: watch::Receiver<Leadership>,
        stop: CancellationToken,
    ) -> BoxFuture<'static, ()> {
        Box::pin(async move {
            while run_leader_term(&mut leadership, &stop, self.lead()).await {
                self.reset_metrics();
                *self.due() = DueMails::default();
            }
        })
    }

    async fn lead(self: &Arc<Self>) {
        // What is being sent when this future is dropped is finished and reported nevertheless.
        let ended = self.orderly_stop.child_token();
        let _ends = ended.clone().drop_guard();
        self.reset_metrics();
        let news = Arc::new(Notify::new());
        if let Some(mailer) = &self.mailer {
            let usage = self.read_usage().await;
            *self.allowance() = Allowance::new(mailer.quota, usage);
            let pace = Arc::new(Pace::new(mailer.per_second));
            for priority in [Priority::Orders, Priority::Invitations] {
                let sender = MailSender::new(self.clone(), mailer.clone(), pace.clone(), priority, ended.clone());
                tokio::spawn(sender.run().metered_as_caller());
            }
            let waking = ended.clone().run_until_cancelled_owned(retries::wake(self.clone(), mailer.clone()));
            tokio::spawn(waking.metered_as_caller());
            let extending = ended.clone().run_until_cancelled_owned(unsent_offers::extend(self.clone()));
            tokio::spawn(extending.metered_as_caller());
            let sender = NewsSender::new(self.clone(), mailer.clone(), pace, news.clone(), ended);
            let turn = self.news_sender.clone();
            tokio::spawn(
                async move {
                    let _turn = turn.lock().await;
                    sender.run().await;
                }
                .metered_as_caller(),
            );
        }
        self.enqueue_messages(&news).await;
    }

    /// The recent mails of earlier leaders.
    async fn read_usage(&self) -> messaging::Usage {
        // If this fails, only the mails of the last moment are missing.
        let _ = self.backend.linearizable().await;
        let read = read_state(&*self.backend, messaging::usage).map(|seen| seen.value);
        read.inspect_err(|fault| tracing::error!(%fault, "recent emails could not be counted")).unwrap_or_default()
    }

    pub(super) fn allowance(&self) -> MutexGuard<'_, Allowance> {
        self.allowance.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn due(&self) -> MutexGuard<'_, DueMails> {
        self.due.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Counts a try in the metrics, the quota and the circuit breaker.
    pub(super) fn record_delivery(&self, priority: Priority, to: &str, delivery: &Delivery) {
        metrics::count(delivery);
        self.allowance().record(priority, to, delivery, self.backend.now());
    }

    /// Records the try of a queued mail. A relay that refuses everybody is not believed that an address does not exist.
    fn judge(&self, priority: Priority, mail: &Mail, to: &str, delivery: Delivery) -> Delivery {
        let is_wrong_address = matches!(delivery, Delivery::Refused { address: true, .. });
        if is_wrong_address && mail.kind == Kind::Invitation {
            // An old list has many wrong addresses in a row, and they must count as its bounces.
            metrics::count(&delivery);
        } else {
            self.record_delivery(priority, to, &delivery);
        }

        if is_wrong_address && self.allowance().is_down(priority) {
            return Delivery::Blocked(delivery.answer().to_owned());
        }
        delivery
    }

    /// Only the leader reports problems.
    fn reset_metrics(&self) {
        self.is_down.iter().for_each(|is_down| is_down.store(false, Ordering::Relaxed));
        if self.mailer.is_some() {
            metrics::set_relay_up(true);
            metrics::set_quota_used(0.0);
        }
    }

    pub(super) fn is_active(&self, feature: Feature) -> bool {
        read_state(&*self.backend, |view| feature.is_active(view)).is_ok_and(|seen| seen.value)
    }

    /// Proposes a command. `None` if it was rejected, or has no outcome yet.
    pub(super) async fn propose<C: TypedCommand>(&self, command: C) -> Option<C::Reply> {
        match self.backend.propose_typed("mail", command).await.map(|outcome| outcome.result) {
            Ok(Ok(reply)) => Some(reply),
            Ok(Err(rejection)) => {
                tracing::debug!(?rejection, "a command about emails was not accepted");
                None
            }
            Err(unanswered) => {
                tracing::debug!(%unanswered, "a command about emails could not be committed");
                None
            }
        }
    }

    /// Blocks the addresses that the relay has refused permanently. Accounts that could not be marked stay in the list.
    async fn mark_refused(&self, accounts: &mut Vec<AccountId>) {
        let emails: Vec<AccountId> = accounts.iter().take(BATCH_MAX).copied().collect();
        let count = emails.len();
        let command = MarkUnreachable { devices: vec![], emails };
        if count > 0 && self.propose(command).await.is_some() {
            accounts.drain(..count);
        }
    }

    /// Records whether the relay accepts connections.
    pub(super) fn set_relay_up(&self, priority: Priority, is_up: bool) {
        self.is_down[priority as usize].store(!is_up, Ordering::Relaxed);
    }

    pub(super) fn is_relay_up(&self, priority: Priority) -> bool {
        !self.is_down[priority as usize].load(Ordering::Relaxed)
    }

    fn report_relay(&self) {
        let mut allowance = self.allowance();
        let refuses_connections = self.is_down.iter().any(|is_down| is_down.load(Ordering::Relaxed));
        let refuses_mails = allowance.is_down(Priority::Orders) || allowance.is_down(Priority::News);
        metrics::set_relay_up(!refuses_connections && !refuses_mails);
        metrics::set_quota_used(allowance.used(self.backend.now()));
    }

    /// Counts a mail of a kind that is limited. Returns `false` if the account has got enough of them today.
    pub(super) fn count_mail(&self, account: AccountId, kind: Kind) -> bool {
        let max = if kind == Kind::SignInChanged { CHANGES_PER_DAY } else { NEWS_PER_DAY };
        let (key, today) = ((account, kind), self.backend.now().day());
        let before = self.counts.get(&key).filter(|(day, _)| *day == today).map_or(0, |(_, count)| count);
        if before < max {
            self.counts.insert(key, (today, before + 1));
        }
        before < max
    }

    /// Counts an announcement. Returns `false` if the follower has got enough of them today, of this creator or of all.
    pub(super) fn count_news(&self, follower: AccountId, broadcast: &messaging::Broadcast) -> bool {
        let (key, today) = ((follower, broadcast.creator_id, broadcast.kind), self.backend.now().day());
        let before = self.news_counts.get(&key).filter(|(day, _)| *day == today).map_or(0, |(_, count)| count);
        // The messages of some creators must not take the place of those of others.
        let is_message = broadcast.kind == Kind::Message;
        let is_allowed = before < NEWS_PER_CREATOR && (is_message || self.count_mail(follower, broadcast.kind));
        if is_allowed {
            self.news_counts.insert(key, (today, before + 1));
        }
        is_allowed
    }

    /// How many mails about changes of how it signs in an account can still get today.
    pub(super) fn changes_left(&self, account: AccountId) -> usize {
        let today = self.backend.now().day();
        let counted = self.counts.get(&(account, Kind::SignInChanged)).filter(|(day, _)| *day == today);
        CHANGES_PER_DAY.saturating_sub(counted.map_or(0, |(_, count)| count)) as usize
    }
}

/// Sends the due mails of one priority.
struct MailSender {
    worker: Arc<MailWorker>,
    mailer: Arc<Mailer>,
    pace: Arc<Pace>,
    priority: Priority,
    /// Cancelled when this node leads no more, or is stopping. Nothing new is begun then.
    ended: CancellationToken,
    connections: Connections,
    tasks: JoinSet<Done>,
    next_entry_at: Instant,
    next_probe_search_at: Instant,
    /// Mails whose result is not in the log yet.
    open: BTreeSet<MailId>,
    results: Vec<MailResult>,
    /// Accounts whose address was refused permanently, until the log has them.
    refused: Vec<AccountId>,
    /// The same since the relay last accepted a mail. It may turn out to refuse everybody.
    recently_refused: Vec<AccountId>,
}

/// What a task has done.
enum Done {
    Connected(Attempt),
    Tried { result: MailResult, refused: Option<AccountId>, connection: Option<Line> },
}

impl MailSender {
    fn new(
        worker: Arc<MailWorker>,
        mailer: Arc<Mailer>,
        pace: Arc<Pace>,
        priority: Priority,
        ended: CancellationToken,
    ) -> Self {
        MailSender {
            connections: Connections::new(mailer.clone(), priority),
            worker,
            mailer,
            pace,
            priority,
            ended,
            tasks: JoinSet::new(),
            next_entry_at: Instant::now(),
            next_probe_search_at: Instant::now(),
            open: BTreeSet::new(),
            results: Vec::new(),
            refused: Vec::new(),
            recently_refused: Vec::new(),
        }
    }

    async fn run(mut self) {
        let _running = self.worker.orderly_stop.begin();
        let (mut interval, mut give_up_at) = (clock::interval(POLL_INTERVAL), None);
        loop {
            // A fixed order lets a random story repeat exactly. Results are collected below in any case.
            tokio::select! {
                biased;
                _ = interval.tick() => {}
                Some(done) = self.tasks.join_next() => self.record(done),
            }
            sleep_until(self.next_entry_at).await;
            while let Some(done) = self.tasks.try_join_next() {
                self.record(done);
            }
            if let Err(fault) = self.step().await {
                tracing::error!(%fault, "due emails could not be read");
            }
            if self.worker.due().is_behind() {
                interval.reset_after(ENTRY_INTERVAL);
            }
            if self.ended.is_cancelled() {
                // No mail is begun here any more, and news that are being sent would wait for it.
                self.pace.set_orders_waiting(false);
                self.mailer.meter.set_backlog(self.priority, false);
                self.connect(0);
                let give_up_at = *give_up_at.get_or_insert_with(|| Instant::now() + FINISH_TIMEOUT);
                if self.open.is_empty() || give_up_at <= Instant::now() {
                    break;
                }
            }
        }
        self.connections.quit().await;
    }

    /// Writes results and the next tries into the log, and begins these.
    async fn step(&mut self) -> Result<(), FatalError> {
        let begin = if self.ended.is_cancelled() { Vec::new() } else { self.choose_mails()? };
        self.worker.mark_refused(&mut self.refused).await;
        self.lift_wrong_blocks().await;
        if begin.is_empty() && self.results.is_empty() {
            return Ok(());
        }
        let results: Vec<MailResult> = self.results.iter().take(BATCH_MAX).cloned().collect();
        let reported = results.len();
        let command = RecordMail { results, begin };
        let reply = self.worker.propose(command).await;
        self.next_entry_at = Instant::now() + ENTRY_INTERVAL;
        // Without a reply the results are reported again. Mails that were begun nevertheless are sent again later.
        let Some(begun) = reply else { return Ok(()) };
        for result in self.results.drain(..reported) {
            self.open.remove(&result.id);
        }
        for mail in begun {
            // As many were begun as there are connections.
            let Some(connection) = self.connections.take() else { break };
            self.open.insert(mail.id);
            self.tasks.spawn(try_mail(self.worker.clone(), self.mailer.clone(), connection, mail).metered_as_caller());
        }
        Ok(())
    }

    /// Lifts the blocks that an outage has caused before it was noticed, once they and their mails are in the log.
    async fn lift_wrong_blocks(&mut self) {
        let is_recorded = self.refused.is_empty() && self.results.is_empty();
        if self.recently_refused.is_empty() || !is_recorded || !self.worker.allowance().is_down(self.priority) {
            return;
        }

        let wake = Wake { ids: Vec::new(), unblocked: self.recently_refused.clone() };
        if !self.worker.is_active(Feature::MailAtLeastOnce) || self.worker.propose(wake).await.is_some() {
            self.recently_refused.clear();
        }
    }

    /// The due mails to begin now: one for each connection, if the relay's rate allows it.
    fn choose_mails(&mut self) -> Result<Vec<MailId>, FatalError> {
        self.connections.close_spare();
        let now = self.worker.backend.now();
        let is_down = self.worker.allowance().is_down(self.priority);
        let needs_probe = is_down && self.next_probe_search_at <= Instant::now();
        if needs_probe {
            self.next_probe_search_at = Instant::now() + PROBE_SEARCH_INTERVAL;
        }

        // The mails that a slow relay holds are due again, and must not hide the others.
        let limit = self.open.len() + if needs_probe { PROBE_SEARCH_MAX } else { DUE_MAX };
        let mut due = read_state(&*self.worker.backend, |view| self.read_due(view, limit, now))?.value;
        due.retain(|(_, mail)| !self.open.contains(&mail.id));
        if is_down {
            due.sort_by_key(|(_, mail)| mail.tries > 0);
        }
        if self.priority == Priority::Orders {
            self.worker.report_relay();
        }
        if due.is_empty() {
            self.worker.set_relay_up(self.priority, true);
        }
        let (mut begin, mut lacking, mut is_waiting) = (Vec::new(), 0, false);
        for (creator, mail) in due {
            // All who waited for a star's drop hear of its rerun, and that must not stop the news of others.
            let pace = if mail.kind == Kind::Rerun { Priority::Invitations } else { self.priority };
            if mail.state == MailState::Sending {
                // Its try was not reported, and the relay may have taken it.
                metrics::count_unreported(1);
                self.open.insert(mail.id);
                let (id, try_number, state) = (mail.id, mail.tries, MailState::Unknown);
                let answer = "the node that sent it did not report what the relay said".to_owned();
                failure_log::log(&mail, &Delivery::Unknown(answer.clone()));
                self.results.push(MailResult { id, try_number, state, retry_in_ms: 0, answer: Some(answer) });
            } else if is_waiting || !self.is_permitted(&mail, now) {
                continue;
            } else if begin.len() == self.connections.ready() {
                lacking += 1;
            } else if self.pace.try_take(pace) {
                self.worker.due().end_turn(creator, &mail);
                self.worker.allowance().begin(self.priority);
                self.mailer.meter.count(Instant::now());
                begin.push(mail.id);
            } else {
                is_waiting = pace == self.priority;
            }
        }
        if self.priority == Priority::Orders {
            self.pace.set_orders_waiting(is_waiting);
        }

        let is_usable = !is_down && self.connections.open() > 0;
        self.mailer.meter.set_backlog(self.priority, is_usable && (is_waiting || lacking > 0));
        self.connect(lacking);
        Ok(begin)
    }

    fn read_due(&self, view: &dyn View, limit: usize, now: Timestamp) -> Result<Vec<(Creator, Mail)>, FatalError> {
        let has_room = |creator: Creator, under_way: usize| {
            let Some(creator) = creator.filter(|_| self.priority != Priority::Orders) else { return true };
            let unreported = Unreported { all: under_way as u64, own: under_way as u64 };
            let room = self.mailer.quota.room(view, creator, Share::Bulk, unreported, now);
            room.is_ok_and(|room| room > 0) && !self.pace.is_announcing(creator)
        };

        let mut due = self.worker.due();
        due.read_on(view, now)?;
        let mut next = due.next(view, self.priority, limit, |creator| has_room(creator, self.open.len()))?;

        // One step begins a mail on every free connection, and each of them uses up room.
        let mut under_way = self.open.len();
        next.retain(|(creator, mail)| {
            if mail.state == MailState::Sending {
                return true;
            }
            under_way += 1;
            has_room(*creator, under_way - 1)
        });
        Ok(next)
    }

    /// The first try of a code or a receipt never waits for the circuit breaker, which wrong addresses may have tripped.
    fn is_permitted(&self, mail: &Mail, now: Timestamp) -> bool {
        self.priority == Priority::Orders && mail.tries == 0 || self.worker.allowance().permits(self.priority, now)
    }

    /// Begins to open connections for so many mails, as far as the relay allows it.
    fn connect(&mut self, lacking: usize) {
        for attempt in self.connections.connect(lacking.min(self.pace.free_slots())) {
            self.tasks.spawn(attempt.map(Done::Connected).metered_as_caller());
        }
    }

    fn record(&mut self, done: Result<Done, JoinError>) {
        match done {
            Ok(Done::Connected(attempt)) => match self.connections.record(attempt) {
                Ok(()) => self.worker.set_relay_up(self.priority, true),
                Err(_) if self.ended.is_cancelled() => {}
                Err(error) => {
                    self.worker.set_relay_up(self.priority, false);
                    tracing::error!(answer = %error, "the mail relay cannot be used, so emails are queued");
                }
            },
            Ok(Done::Tried { result, refused, connection }) => {
                if result.state == MailState::Sent {
                    self.recently_refused.clear();
                } else if self.recently_refused.len() < WAKE_ACCOUNTS_MAX {
                    self.recently_refused.extend(refused);
                }
                self.results.push(result);
                self.refused.extend(refused);
                self.connections.put_back(connection);
            }
            // A panic ends the process.
            Err(_) => {}
        }
    }
}

/// Sends a mail that was begun.
async fn try_mail(worker: Arc<MailWorker>, mailer: Arc<Mailer>, connection: Line, mail: Mail) -> Done {
    let priority = if mail.is_bulk() { Priority::Invitations } else { Priority::Orders };
    let result = |state, answer: Option<&str>| {
        let retry_in_ms = retries::pause_ms(&mail, worker.allowance().is_down(priority), worker.backend.now());
        MailResult { id: mail.id, try_number: mail.tries, state, retry_in_ms, answer: answer.map(str::to_owned) }
    };

    let unsent = match worker.write(&mailer.shop, &mail).await {
        Ok(Written::Mail(outgoing)) => {
            let (delivery, connection) = connection.send(&mailer, &outgoing).await;
            let delivery = worker.judge(priority, &mail, &outgoing.to, delivery);
            failure_log::log(&mail, &delivery);

            let state = match delivery {
                Delivery::Accepted(_) => MailState::Sent,
                Delivery::Refused { .. } => MailState::Failed,
                Delivery::Later(_) | Delivery::Blocked(_) => MailState::Pending,
                Delivery::Unknown(_) => MailState::Unknown,
            };
            let blocks = matches!(delivery, Delivery::Refused { address: true, .. }) && mail.goes_to_own_address();
            let refused = blocks.then_some(mail.account_id);
            return Done::Tried { result: result(state, Some(delivery.answer())), refused, connection };
        }
        Ok(Written::Needless) => result(MailState::Dropped, None),
        Ok(Written::NotNow) => result(MailState::Pending, None),
        Ok(Written::Blocked) => result(MailState::Failed, Some(undelivered::BLOCKED)),
        Err(error) => {
            tracing::warn!(mail = %mail.id, error = format!("{error:#}"), "an email could not be composed");
            result(MailState::Pending, Some(undelivered::NOT_COMPOSED))
        }
    };
    metrics::count_unsent(unsent.state);
    Done::Tried { result: unsent, refused: None, connection: Some(connection) }
}

#[cfg(test)]
mod tests {
    use livedrop_fakes::FakeBackend;

    use super::*;

    #[tokio::test]
    async fn after_its_term_a_leader_lets_news_pass_that_it_has_begun() {
        let mailer = Mailer::unused();
        let backend = Arc::new(FakeBackend::at(Timestamp(1_800_000_000_000)));
        let worker = MailWorker::new(backend, Some(mailer.clone()), AddressKeys::in_memory(), 1);
        let (pace, ended) = (Arc::new(Pace::new(1)), CancellationToken::new());
        pace.set_orders_waiting(true);
        assert!(!pace.try_take(Priority::News));
        ended.cancel();
        MailSender::new(worker, mailer, pace.clone(), Priority::Orders, ended).run().await;
        assert!(pace.try_take(Priority::News));
    }
}
