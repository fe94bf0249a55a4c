//! Sends openings and reminders to followers, news of a draw to its entrants, and the messages of creators. Only the
//! leader does, because the relay's rate is one for all nodes.
//!
//! ```text
//!  open broadcasts ─► whose turn it is ─► recipients ─► log: a range is taken ─► a mail to each ─► log: its result
//!         ▲                                                                             │
//!         └──── log: those without a mail are given back ◄── the drop is sold out or paused
//! ```
//!
//! The log has a cursor for each broadcast and the ranges of people that are being written to, whatever their number. The
//! ranges of a leader that died are given up: it is unknown which of them got their mail, and a second one would annoy
//! them. A creator's message is never repeated by later news, so its ranges are small, and those of a dead leader are sent
//! again with the same `Message-ID`. Its recipients whom the relay puts off move to the mail queue.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use livedrop_domain::drops::Drop;
use livedrop_domain::messaging::{self, Advance, Broadcast, FinishedRange, Kind, NextRange, RANGES_MAX, TakenRange};
use livedrop_domain::{AccountId, FatalError, MessageId, Timestamp, View, creator_messages};
use tokio::sync::Notify;
use tokio::task::{JoinError, JoinSet};
use tokio::time::{Instant, sleep};
use tokio_util::sync::CancellationToken;

use super::connections::Connections;
use super::content::NewsWriter;
use super::pace::{Pace, Priority};
use super::ranges::{self, BroadcastKey, OpenRange, Outcome, Range};
use super::relay::{Delivery, RelayError};
use super::worker::{BLOCKED_RETRY_MS, MailWorker, retry_in_ms};
use super::{Connection, Mailer, OutgoingMail, Sender, content, message_mails, metrics};
use crate::announcements::Subject;
use crate::push::{Relevance, read_relevance};
use livedrop_consensus::backend::read_state;
use livedrop_consensus::backoff::Backoff;

const POLL_INTERVAL: Duration = Duration::from_millis(100);
/// How often the open broadcasts are looked at while there is no news.
const LOOK_INTERVAL: Duration = Duration::from_secs(1);
/// Broadcasts that are looked at, openings first. Those of drops that are sold out stay open for half a day.
const BROADCASTS_MAX: usize = 1_000;
/// Tries for each follower.
const TRIES_MAX: u32 = 3;
/// After so many recipients in a row whom the relay has put off, it gets a pause: this is not about them.
const REFUSALS_MAX: u32 = 5;
/// That pause, and the longest one after a command that was not accepted.
const PAUSE: Duration = Duration::from_secs(5);
/// A range of a node that does not report it is given up after this time.
const SILENCE_MAX: Duration = Duration::from_secs(60);
/// How long the next leader takes no range while a former one may give people back.
const HANDOVER_TIME: Duration = Duration::from_secs(5);
/// How long a former leader finishes its ranges. It is less than the time after which the next one gives them up.
const FINISH_TIMEOUT: Duration = Duration::from_secs(45);

pub struct NewsSender {
    worker: Arc<MailWorker>,
    mailer: Arc<Mailer>,
    pace: Arc<Pace>,
    /// Notified when a sale begins or resumes.
    news: Arc<Notify>,
    /// Cancelled when this node leads no more. Then it only finishes its ranges.
    ended: CancellationToken,
    /// Those that are being sent to. Only the last one has recipients without a try.
    ranges: Vec<OpenRange>,
    /// Whether the last look has found a broadcast with people left.
    has_more: bool,
    look_at: Instant,
    /// No command is proposed before.
    propose_at: Instant,
    backoff: Backoff,
    /// The number of ranges so far, and what it was when each broadcast had its last turn.
    count: u64,
    turns: BTreeMap<BroadcastKey, u64>,
    writer: NewsWriter,
    connections: Connections,
    tasks: JoinSet<Done>,
    /// Recipients in a row whom the relay has put off, and the end of its pause.
    refusals: u32,
    send_at: Instant,
    /// Accounts whose address was refused for good.
    refused: Vec<AccountId>,
    /// Since when this node sees ranges that it does not send to.
    silent: BTreeMap<(BroadcastKey, u64, Option<AccountId>), Instant>,
}

/// An open broadcast, as it is now.
struct Seen {
    broadcast: Broadcast,
    relevance: Relevance,
    /// The lowest goes first.
    rank: u8,
    /// No range is taken once this share of the quota for news is used, in percent. Absent for no limit of its own.
    quota_share: Option<u64>,
}

/// A range whose node is gone or says nothing.
struct Abandoned<'a> {
    seen: &'a Seen,
    range: &'a TakenRange,
}

/// What a task has done.
enum Done {
    Connected(Result<Connection, RelayError>),
    Tried { range: u64, account: AccountId, tries: u32, delivery: Delivery, connection: Option<Connection> },
}

impl NewsSender {
    pub fn new(
        worker: Arc<MailWorker>,
        mailer: Arc<Mailer>,
        pace: Arc<Pace>,
        news: Arc<Notify>,
        ended: CancellationToken,
    ) -> Self {
        let now = Instant::now();
        NewsSender {
            worker,
            mailer,
            pace,
            news,
            ended,
            ranges: Vec::new(),
            has_more: false,
            look_at: now,
            propose_at: now,
            backoff: Backoff::new(PAUSE),
            count: 0,
            turns: BTreeMap::new(),
            writer: NewsWriter::default(),
            connections: Connections::new(),
            tasks: JoinSet::new(),
            refusals: 0,
            send_at: now,
            refused: Vec::new(),
            silent: BTreeMap::new(),
        }
    }

    pub async fn run(mut self) {
        // Ranges that this node took in an earlier term must be known, or it would take them again.
        while !self.ended.is_cancelled() && self.worker.backend.linearizable().await.is_err() {
            self.backoff.wait().await;
        }
        let mut give_up_at = None;
        loop {
            if self.ended.is_cancelled() {
                let give_up_at = *give_up_at.get_or_insert_with(|| Instant::now() + FINISH_TIMEOUT);
                if !self.is_sending() || give_up_at <= Instant::now() {
                    return self.finish().await;
                }
            } else if self.propose_at <= Instant::now() {
                match self.use_log().await {
                    true => self.backoff.reset(),
                    false => self.propose_at = Instant::now() + self.backoff.next_delay(),
                }
            }
            let pause = self.begin_mails();
            self.wait(pause).await;
        }
    }

    /// Whether a mail is being sent or can be.
    fn is_sending(&self) -> bool {
        let now = self.worker.backend.now();
        self.in_flight() > 0 || self.ranges.iter().any(|range| range.is_ready(now))
    }

    /// The number of mails that are being sent.
    fn in_flight(&self) -> usize {
        self.ranges.iter().map(OpenRange::in_flight).sum()
    }

    /// After the term: reports all ranges, also those with people left.
    async fn finish(mut self) {
        self.pace.set_waiting(Priority::News, false);
        let now = self.worker.backend.now();
        self.ranges.iter_mut().for_each(|range| range.put_off_rest(now));
        while !self.record_messages().await {
            self.backoff.wait().await;
        }

        self.ranges.iter_mut().for_each(OpenRange::give_up);
        self.worker.mark_refused(&mut self.refused).await;
        while !self.report().await {
            self.backoff.wait().await;
        }
        self.connections.quit().await;
    }

    /// Reports ranges, and takes the next one once everybody had a try. Returns `false` if something was not accepted.
    async fn use_log(&mut self) -> bool {
        while self.report().await {
            let is_needed = self.look_at <= Instant::now() || self.has_more && self.fresh() == 0;
            if !is_needed || self.ended.is_cancelled() {
                return true;
            }
            let next = self.look().await;
            self.has_more = next.is_some();
            let Some(broadcast) = next.filter(|_| self.fresh() == 0) else { return true };
            if !self.take(broadcast).await {
                return false;
            }
        }
        false
    }

    /// The number of recipients who had no try.
    fn fresh(&self) -> usize {
        self.ranges.iter().map(OpenRange::fresh).sum()
    }

    /// Looks at the open broadcasts: ends those that are over, and gives up silent ranges. Returns whose turn it is.
    async fn look(&mut self) -> Option<Broadcast> {
        self.look_at = Instant::now() + LOOK_INTERVAL;
        self.worker.mark_refused(&mut self.refused).await;
        let now = self.worker.backend.now();
        let open = match read_state(&*self.worker.backend, |view| read_open(view, now)) {
            Ok(seen) => seen.value,
            Err(fault) => {
                tracing::error!(%fault, "open broadcasts could not be read");
                return None;
            }
        };
        self.update_ranges(&open);
        let mut advances = Vec::new();
        for Abandoned { seen, range } in self.abandoned_ranges(&open) {
            if seen.broadcast.kind == Kind::Message && seen.relevance != Relevance::Over {
                self.take_again(&seen.broadcast, range).await;
                continue;
            }
            let TakenRange { node, after, recipients: unknown, .. } = *range;
            let finished = Some(FinishedRange { node, after, sent: 0, failed: 0, unknown, given_back: None });
            advances.push(Advance { finished, ..ranges::advance(ranges::key(&seen.broadcast)) });
        }
        let is_over = |seen: &&Seen| seen.relevance == Relevance::Over && !seen.broadcast.mail.is_complete;
        let close = |seen: &Seen| Advance { close: true, ..ranges::advance(ranges::key(&seen.broadcast)) };
        advances.extend(open.iter().filter(is_over).map(close));
        for advance in advances {
            let unreported = advance.finished.as_ref().map_or(0, |range| range.unknown);
            // Otherwise the next look finds it again.
            if self.worker.propose(advance).await.is_some() {
                metrics::count_unreported(unreported);
            }
        }
        self.choose(open)
    }

    /// Gives recipients back whose news is not true at the moment, and ends ranges whose news is over.
    fn update_ranges(&mut self, open: &[Seen]) {
        let find = |range: &OpenRange| open.iter().find(|seen| ranges::key(&seen.broadcast) == range.key());
        // News of a draw that began anew reaches the same people.
        let is_current = |seen: &Seen, range: &OpenRange| seen.broadcast.created_at == range.broadcast.created_at;
        self.ranges.retain(|range| find(range).is_none_or(|seen| is_current(seen, range)));
        for range in &mut self.ranges {
            match find(range).map(|seen| seen.relevance) {
                Some(Relevance::NotNow) => range.give_back(),
                Some(Relevance::Over) => range.skip_rest(),
                Some(Relevance::Until(_)) | None => {}
            }
        }
    }

    /// The ranges whose node is gone or says nothing, as after a restart.
    fn abandoned_ranges<'a>(&mut self, open: &'a [Seen]) -> Vec<Abandoned<'a>> {
        if open.iter().all(|seen| seen.broadcast.mail.ranges.is_empty()) {
            self.silent.clear();
            return Vec::new();
        }
        let (own, nodes) = (self.worker.node_id, self.worker.backend.cluster().nodes);
        let is_reachable = |id: u64| nodes.iter().any(|node| node.reachable && node.id == id.to_string());
        let mut silent = BTreeMap::new();
        let mut abandoned = Vec::new();
        for seen in open {
            let broadcast = &seen.broadcast;
            for range in &broadcast.mail.ranges {
                if range.node == own && self.ranges.iter().any(|open| open.begins_after(broadcast, range.after)) {
                    continue;
                }
                let name = (ranges::key(broadcast), range.node, range.after);
                let since = self.silent.get(&name).copied().unwrap_or_else(Instant::now);
                if since.elapsed() < SILENCE_MAX && (range.node == own || is_reachable(range.node)) {
                    silent.insert(name, since);
                    continue;
                }
                abandoned.push(Abandoned { seen, range });
            }
        }
        self.silent = silent;
        abandoned
    }

    /// Takes over a range of a message, and sends to all of it. If that fails, a later look finds the range again.
    async fn take_again(&mut self, broadcast: &Broadcast, taken: &TakenRange) {
        let Some(range) = Range::find_again(&*self.worker.backend, broadcast.clone(), taken).await else { return };
        let next = NextRange { taken_from: Some(taken.node), ..range.to_next(self.worker.node_id) };
        if self.worker.propose(Advance { next: Some(next), ..ranges::advance(range.key()) }).await == Some(true) {
            self.open(range);
        }
    }

    /// Of the most urgent broadcasts that have people left, the one that has waited for the longest time.
    fn choose(&mut self, open: Vec<Seen>) -> Option<Broadcast> {
        let known: BTreeSet<BroadcastKey> = open.iter().map(|seen| ranges::key(&seen.broadcast)).collect();
        self.turns.retain(|key, _| known.contains(key));
        // A former leader may be about to give recipients back, which it can until the next range is taken.
        if self.silent.values().any(|since| since.elapsed() < HANDOVER_TIME) {
            return None;
        }
        let now = self.worker.backend.now();
        let is_open = |seen: &Seen| {
            let is_true = matches!(seen.relevance, Relevance::Until(_));
            let has_quota = seen.quota_share.is_none_or(|percent| self.worker.allowance().is_below(percent, now));
            is_true && has_quota && !seen.broadcast.mail.is_complete && seen.broadcast.mail.ranges.len() < RANGES_MAX
        };
        let turn = |seen: &Seen| (seen.rank, self.turns.get(&ranges::key(&seen.broadcast)).copied());
        open.into_iter().filter(is_open).min_by_key(turn).map(|seen| seen.broadcast)
    }

    /// Proposes who got a creator's message, and queues it for those who were put off. Returns `false` if something was
    /// not accepted.
    async fn record_messages(&mut self) -> bool {
        for range in &mut self.ranges {
            while let Some(record) = range.message_record() {
                if self.worker.propose(record.clone()).await.is_none() {
                    return false;
                }
                range.confirm_record(&record);
            }
        }
        true
    }

    /// Proposes the results of ranges that the log does not have yet. Returns `false` if something was not accepted.
    async fn report(&mut self) -> bool {
        if !self.record_messages().await {
            return false;
        }
        for range in &mut self.ranges {
            if let Some(report) = range.report(self.worker.node_id) {
                if self.worker.propose(report).await.is_none() {
                    return false;
                }
                range.confirm();
            }
        }
        self.ranges.retain(|range| !range.is_over());
        true
    }

    /// Takes the next range of a broadcast: as many recipients as two seconds allow, or fewer for a message.
    /// Returns `false` if there was none.
    async fn take(&mut self, broadcast: Broadcast) -> bool {
        let per_second = self.mailer.per_second as usize;
        let max = match broadcast.kind {
            // These are the people who may get it twice if this node dies.
            Kind::Message => (per_second / 4).clamp(4, 100),
            _ => (2 * per_second).clamp(10, 1_000),
        };
        let Some(range) = Range::find(&*self.worker.backend, broadcast, max).await else { return false };
        let advance = Advance { next: Some(range.to_next(self.worker.node_id)), ..ranges::advance(range.key()) };
        // Without an answer it may be in the log. A command that is repeated has the same answer.
        let is_taken = loop {
            match self.worker.propose(advance.clone()).await {
                Some(is_taken) => break is_taken,
                None => self.backoff.wait().await,
            }
        };
        if is_taken {
            self.open(range);
        }
        is_taken
    }

    /// Begins with a range that was taken.
    fn open(&mut self, range: Range) {
        self.writer = NewsWriter::default();
        self.count += 1;
        self.turns.insert(range.key(), self.count);
        // Recipients who are put off keep the first range open for minutes, and not each its own.
        let mut earlier = self.ranges.iter_mut().filter(|open| open.key() == range.key());
        if let Some(first) = earlier.next() {
            earlier.for_each(|other| first.take_over(other));
        }
        self.ranges.push(OpenRange::new(self.count, range));
    }

    /// Begins mails on the connections that are ready, as far as the relay's rate allows it. Returns when to look again.
    fn begin_mails(&mut self) -> Duration {
        self.connections.close_unused();
        let now = self.worker.backend.now();
        let is_waiting = self.ranges.iter().any(|range| range.is_ready(now));
        // Messages share the rate with invitations and updates, which a long one would otherwise hold up for hours.
        let is_announcing =
            self.ranges.iter().any(|range| range.broadcast.kind != Kind::Message && range.is_ready(now));
        self.pace.set_waiting(Priority::News, is_announcing);
        if !is_waiting {
            self.worker.set_relay_up(Priority::News, true);
        }
        if self.send_at > Instant::now() {
            return POLL_INTERVAL;
        }
        // A recipient who was refused before may have a wrong address, and so is a poor probe of the relay.
        let is_probe = self.worker.allowance().is_down(Priority::News);
        let next_range = |ranges: &[OpenRange]| {
            let with_fresh = ranges.iter().position(|range| is_probe && range.fresh() > 0);
            with_fresh.or_else(|| ranges.iter().position(|range| range.is_ready(now)))
        };
        while let Some(at) = next_range(&self.ranges) {
            if !self.worker.allowance().permits(Priority::News, now) {
                return POLL_INTERVAL;
            }
            if !self.pace.is_free(Priority::News) {
                return self.pace.pause();
            }
            if self.connections.ready() == 0 {
                self.connect();
                return POLL_INTERVAL;
            }
            if !self.pace.try_take(Priority::News) {
                return self.pace.pause();
            }
            let (connection, range) = (self.connections.take(), &mut self.ranges[at]);
            let Some((connection, (account, tries))) = connection.zip(range.take(now, is_probe)) else { break };
            let written = match range.broadcast.message_id() {
                Some(id) => write_message(&self.worker, &self.mailer, &range.broadcast, id, account, tries),
                None => write(&self.worker, &mut self.writer, &range.broadcast, account, tries),
            };
            match written {
                Ok(mail) => {
                    self.worker.allowance().begin(Priority::News);
                    let (range, mailer, worker) = (range.id, self.mailer.clone(), self.worker.clone());
                    self.tasks.spawn(async move {
                        let (delivery, connection) = mailer.send(connection, &mail).await;
                        worker.record_delivery(Priority::News, &mail.to, &delivery);
                        Done::Tried { range, account, tries, delivery, connection }
                    });
                }
                Err(outcome) => {
                    range.record(account, tries, outcome);
                    self.connections.add(connection);
                }
            }
        }
        POLL_INTERVAL
    }

    /// Begins to open another connection, unless there are enough or the relay has refused one a moment ago.
    fn connect(&mut self) {
        if self.in_flight() < connections_max(self.mailer.per_second) && self.connections.begin_to_connect() {
            let mailer = self.mailer.clone();
            self.tasks.spawn(async move { Done::Connected(mailer.connect(Sender::News).await) });
        }
    }

    /// Waits for a result, for news, or for so long.
    async fn wait(&mut self, pause: Duration) {
        // A fixed order lets a random story repeat exactly. Results are collected below in any case.
        tokio::select! {
            biased;
            () = self.news.notified() => self.look_at = Instant::now(),
            Some(done) = self.tasks.join_next() => self.record(done),
            () = sleep(pause) => {}
        }
        while let Some(done) = self.tasks.try_join_next() {
            self.record(done);
        }
    }

    fn record(&mut self, done: Result<Done, JoinError>) {
        match done {
            Ok(Done::Connected(connected)) => match self.connections.record(connected) {
                Ok(()) => self.worker.set_relay_up(Priority::News, true),
                // Some relays allow few connections. Then those that are open have to do.
                Err(error) if self.connections.ready() + self.in_flight() == 0 => {
                    self.worker.set_relay_up(Priority::News, false);
                    tracing::error!(answer = %error, "the mail relay cannot be used, so announcements are queued");
                }
                Err(_) => {}
            },
            Ok(Done::Tried { range, account, tries, delivery, connection }) => {
                connection.into_iter().for_each(|connection| self.connections.add(connection));
                let outcome = self.judge(account, tries, &delivery);
                if let Some(range) = self.ranges.iter_mut().find(|open| open.id == range) {
                    range.record(account, tries, outcome);
                }
            }
            // A panic ends the process.
            Err(_) => {}
        }
    }

    /// What follows from a try for its recipient, who had so many before, and for the relay.
    fn judge(&mut self, account: AccountId, tries: u32, delivery: &Delivery) -> Outcome {
        match delivery {
            Delivery::Accepted(_) => {
                self.refusals = 0;
                Outcome::Sent
            }
            Delivery::Refused { address, .. } => {
                self.refused.extend(address.then_some(account));
                Outcome::Failed
            }
            Delivery::Unknown(_) => Outcome::Unknown,
            Delivery::Blocked(_) if self.worker.allowance().is_down(Priority::News) => {
                Outcome::Later(self.worker.backend.now().after_ms(BLOCKED_RETRY_MS))
            }
            Delivery::Blocked(_) => put_off(self.worker.backend.now(), tries),
            Delivery::Later(_) => {
                // Those who were put off before say nothing new about the relay.
                self.refusals += u32::from(tries == 0);
                if tries == 0 && self.refusals >= REFUSALS_MAX {
                    self.send_at = Instant::now() + PAUSE;
                }
                put_off(self.worker.backend.now(), tries)
            }
        }
    }
}

/// What becomes of a recipient who had so many tries before, after one that must be repeated.
fn put_off(now: Timestamp, tries: u32) -> Outcome {
    let tries = tries + 1;
    if tries < TRIES_MAX { Outcome::Later(now.after_ms(retry_in_ms(tries))) } else { Outcome::Failed }
}

/// The most connections for this rate. At a distant relay a mail takes some 100 ms, and a few are always fine.
fn connections_max(per_second: u32) -> usize {
    (per_second as usize).div_ceil(10).clamp(4, 32)
}

fn read_open(view: &dyn View, now: Timestamp) -> Result<Vec<Seen>, FatalError> {
    let mut open = Vec::new();
    for broadcast in messaging::open_broadcasts(view, BROADCASTS_MAX)? {
        if let Some(id) = broadcast.message_id() {
            open.push(see_message(view, broadcast, id, now)?);
            continue;
        }
        let (relevance, rank) = match Subject::read(view, &broadcast, now)? {
            Some(Subject { drop, relevance }) => (relevance, rank(&drop, broadcast.kind, now)),
            None => (Relevance::Over, 0),
        };
        // An announcement has time, and must not use up the quota that today's openings need.
        let quota_share = matches!(broadcast.kind, Kind::Published | Kind::Correction).then_some(75);
        open.push(Seen { broadcast, relevance, rank, quota_share });
    }
    Ok(open)
}

/// A message leaves the relay's rate and a part of its quota to the announcements of all creators. One to buyers may be
/// about today's pickup, so it takes turns with reminders. A creator waits for a test.
fn see_message(view: &dyn View, broadcast: Broadcast, id: MessageId, now: Timestamp) -> Result<Seen, FatalError> {
    let relevance = read_relevance(view, &broadcast, now)?;
    Ok(match creator_messages::get(view, id)? {
        Some(message) if message.is_for_followers() => Seen { broadcast, relevance, rank: 3, quota_share: Some(50) },
        Some(message) if message.is_test => Seen { broadcast, relevance, rank: 1, quota_share: Some(75) },
        _ => Seen { broadcast, relevance, rank: 2, quota_share: Some(75) },
    })
}

/// Which broadcasts go first. Entrants must know the root of their list before the number comes that decides.
fn rank(drop: &Drop, kind: Kind, now: Timestamp) -> u8 {
    match (kind, &drop.draw) {
        (Kind::Draw, Some(draw)) if now < draw.round_at => 0,
        (Kind::Reminder | Kind::Published | Kind::Correction, _) => 2,
        _ => 1,
    }
}

/// Writes a mail from the current state, or returns what becomes of the recipient, who had so many tries before.
fn write(
    worker: &MailWorker,
    writer: &mut NewsWriter,
    broadcast: &Broadcast,
    account: AccountId,
    tries: u32,
) -> Result<OutgoingMail, Outcome> {
    let now = worker.backend.now();
    let read = |view: &dyn View| {
        let relevance = read_relevance(view, broadcast, now)?;
        Ok((relevance, writer.write(view, broadcast, account, now)?))
    };
    let (relevance, news) = match read_state(&*worker.backend, read) {
        Ok(seen) => seen.value,
        Err(fault) => {
            tracing::error!(%fault, "news could not be written");
            return Err(Outcome::Skipped);
        }
    };
    if relevance == Relevance::NotNow {
        // Who was put off gets another try when it can be bought.
        return Err(if tries == 0 { Outcome::GivenBack } else { Outcome::Later(now.after_ms(retry_in_ms(1))) });
    }
    let (to, content) = news.ok_or(Outcome::Skipped)?;
    // The limit is for news that people have not asked for.
    if tries == 0 && broadcast.kind != Kind::Draw && !worker.count_news(account, broadcast) {
        return Err(Outcome::Skipped);
    }
    // A draw can have two: when it is closed, and when it fails.
    let (drop, kind, began) = (broadcast.drop_id, broadcast.kind.name(), broadcast.created_at.0);
    Ok(OutgoingMail { id: format!("{drop}.{kind}.{began}.{account}"), to, content, written_at: now })
}

/// [`write`] for the message of a creator.
fn write_message(
    worker: &MailWorker,
    mailer: &Mailer,
    broadcast: &Broadcast,
    id: MessageId,
    account: AccountId,
    tries: u32,
) -> Result<OutgoingMail, Outcome> {
    let now = worker.backend.now();
    let read = read_state(&*worker.backend, |view| content::creator_message(view, &mailer.shop, id, account, now));
    let written = read.inspect_err(|fault| tracing::error!(%fault, "a message could not be written"));
    let content::MessageMail { to, content, is_capped } =
        written.ok().and_then(|seen| seen.value).ok_or(Outcome::Skipped)?;
    let has_room = || {
        let admit = |view: &dyn View| worker.unproven.admit_message(view, account, &to, now);
        worker.count_news(account, broadcast) && read_state(&*worker.backend, admit).is_ok_and(|seen| seen.value)
    };
    if tries == 0 && is_capped && !has_room() {
        return Err(Outcome::Skipped);
    }
    Ok(OutgoingMail { id: message_mails::header_id(id, account), to, content, written_at: now })
}

#[cfg(test)]
mod tests;
