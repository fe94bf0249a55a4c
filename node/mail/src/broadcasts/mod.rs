//! Sends openings and reminders to followers, news of a draw to its entrants, and the messages of creators. Only the
//! leader does, because the relay's rate is one for all nodes.
//!
//! ```text
//!  open broadcasts ─► whose turn it is ─► recipients ─► log: a range is taken ─► a mail to each ─► log: its result
//!         ▲                                                                             │
//!         └──── log: those without a mail are given back ◄── the drop is sold out or paused
//! ```
//!
//! The log has a cursor for each broadcast and the ranges of people that are being written to, whatever their number. It
//! is unknown who in the ranges of a dead leader got their mail. One range may be all that a small creator has, so they are
//! sent again with the same `Message-ID`. Recipients whose mail the relay does not accept move to the mail queue.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use futures_util::FutureExt;
use livedrop_domain::notifying::messaging::{
    Advance, Broadcast, FinishedRange, Kind, NextRange, RANGES_MAX, TakenRange,
};
use livedrop_domain::{AccountId, Feature, MessageId, Timestamp, View};
use livedrop_telemetry::Meter;
use tokio::sync::Notify;
use tokio::task::{JoinError, JoinSet};
use tokio::time::{Instant, sleep};
use tokio_util::sync::CancellationToken;

use super::connections::{Attempt, Connections, Line};
use super::content::NewsWriter;
use super::pace::{Pace, Priority};
use super::ranges::{self, OpenRange, Outcome, Range};
use super::relay::Delivery;
use super::retries::FIRST_PAUSE_MS;
use super::worker::MailWorker;
use super::{Mailer, OutgoingMail, content, failure_log, message_mails, metrics, news_mails};
use livedrop_consensus::backend::read_state;
use livedrop_consensus::backoff::Backoff;
use livedrop_workers::agenda::{self, Agenda, BroadcastKey, Seen, key};
use livedrop_workers::push::{Relevance, read_relevance};
use livedrop_workers::quota::Unreported;

const POLL_INTERVAL: Duration = Duration::from_millis(100);
/// How often the open broadcasts are looked at while there is no news.
const LOOK_INTERVAL: Duration = Duration::from_secs(1);
/// So many creators have a range at a time, and alternate with each mail. Further ones wait for the end of a range.
const CREATORS_MAX: usize = 8;
/// After so many recipients in a row whom the relay has put off, it gets a pause: this is not about them.
const REFUSALS_MAX: u32 = 5;
/// That pause, and the longest one after a command that was not accepted.
const PAUSE: Duration = Duration::from_secs(5);
/// A range of a node that does not report it is taken over after this time.
const SILENCE_MAX: Duration = Duration::from_secs(60);
/// How long the next leader takes no range while a former one may give people back.
const HANDOVER_TIME: Duration = Duration::from_secs(5);
/// How long a former leader finishes its ranges. It is less than the time after which the next one takes them over.
const FINISH_TIMEOUT: Duration = Duration::from_secs(45);
/// The same for a node that is stopping. It is less than the time that the stop waits.
const STOP_TIMEOUT: Duration = Duration::from_secs(15);

pub struct NewsSender {
    worker: Arc<MailWorker>,
    mailer: Arc<Mailer>,
    pace: Arc<Pace>,
    /// Notified when a sale begins or resumes.
    news: Arc<Notify>,
    /// Cancelled when this node leads no more, or is stopping. Then it only finishes its ranges.
    ended: CancellationToken,
    /// Those that are being sent to, with the next one first. One of each creator has recipients without a try.
    ranges: Vec<OpenRange>,
    /// Whether more ranges may be taken at once.
    has_more: bool,
    look_at: Instant,
    /// Not even news causes a look before.
    rested_at: Instant,
    /// No command is proposed before.
    propose_at: Instant,
    backoff: Backoff,
    /// The number of ranges so far.
    count: u64,
    agenda: Agenda,
    connections: Connections,
    tasks: JoinSet<Done>,
    /// Recipients in a row whom the relay has put off, and the end of its pause.
    refusals: u32,
    send_at: Instant,
    /// Since when this node sees ranges that it does not send to.
    silent: BTreeMap<(BroadcastKey, u64, Option<AccountId>), Instant>,
}

/// A range whose node is gone or says nothing.
struct Abandoned<'a> {
    seen: &'a Seen,
    range: &'a TakenRange,
}

/// What keeps the next mail from being begun.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Obstacle {
    /// None is due, or none is permitted.
    NoMail,
    Rate,
    Connection,
}

/// What a task has done.
enum Done {
    Connected(Attempt),
    Tried { range: u64, account: AccountId, tries: u32, delivery: Delivery, connection: Option<Line> },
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
            connections: Connections::new(mailer.clone(), Priority::News),
            worker,
            mailer,
            pace,
            news,
            ended,
            ranges: Vec::new(),
            has_more: false,
            look_at: now,
            rested_at: now,
            propose_at: now,
            backoff: Backoff::new(PAUSE),
            count: 0,
            agenda: Agenda::default(),
            tasks: JoinSet::new(),
            refusals: 0,
            send_at: now,
            silent: BTreeMap::new(),
        }
    }

    pub async fn run(mut self) {
        let _running = self.worker.orderly_stop.begin();
        // Ranges that this node took in an earlier term must be known, or it would take them again.
        let catching_up = async {
            while self.worker.backend.linearizable().await.is_err() {
                self.backoff.wait().await;
            }
        };
        self.ended.run_until_cancelled(catching_up).await;

        let mut give_up_at = None;
        loop {
            if self.ended.is_cancelled() {
                if give_up_at.is_none() && self.worker.orderly_stop.is_requested() {
                    give_up_at = Some(Instant::now() + STOP_TIMEOUT);
                    self.prepare_to_stop().await;
                }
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
            let pause = self.send_more();
            let has_more = std::mem::take(&mut self.has_more);
            self.wait(if has_more { Duration::ZERO } else { pause }).await;
        }
    }

    /// Leaves those without a try to the next leader, who waits for that.
    async fn prepare_to_stop(&mut self) {
        for range in &mut self.ranges {
            if !range.is_inherited {
                range.give_back();
            }
        }
        while !self.report().await {
            self.backoff.wait().await;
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
        self.pace.set_announcing(BTreeSet::new());
        self.mailer.meter.set_backlog(Priority::News, false);
        self.connect(0);
        let now = self.worker.backend.now();
        self.ranges.iter_mut().for_each(|range| range.put_off_rest(now));
        while !self.record_recipients().await {
            self.backoff.wait().await;
        }

        // The next leader takes these over, which costs nobody a second copy.
        if self.worker.orderly_stop.is_requested() {
            self.ranges.retain(|range| range.is_over() || range.may_have_reached_somebody());
        }
        self.ranges.iter_mut().for_each(OpenRange::give_up);
        while !self.report().await {
            self.backoff.wait().await;
        }
        self.connections.quit().await;
    }

    /// Reports ranges, and takes one for each creator who has none. Returns `false` if something was not accepted.
    async fn use_log(&mut self) -> bool {
        for _ in 0..CREATORS_MAX {
            if !self.report().await {
                return false;
            }
            if self.ended.is_cancelled() {
                return true;
            }
            if self.look_at <= Instant::now() {
                self.look().await;
            }

            let sending = self.sending_creators();
            if sending.len() >= CREATORS_MAX {
                return true;
            }
            let Some(key) = self.agenda.take_turn(|creator| !sending.contains(&creator)) else { return true };
            if !self.take(key, sending.len() + 1).await {
                return false;
            }
        }

        self.has_more = true;
        true
    }

    /// The creators with recipients who had no try.
    fn sending_creators(&self) -> Vec<AccountId> {
        self.ranges.iter().filter(|range| range.fresh() > 0).map(|range| range.broadcast.creator_id).collect()
    }

    /// Looks at the open broadcasts: ends those that are over, takes silent ranges over, and renews the agenda.
    async fn look(&mut self) {
        self.look_at = Instant::now() + LOOK_INTERVAL;
        let open = match agenda::read_open(&*self.worker.backend).await {
            Ok(open) => open,
            Err(fault) => {
                tracing::error!(%fault, "open broadcasts could not be read");
                return;
            }
        };
        self.rested_at = Instant::now() + agenda::rest_after(&open);
        self.look_at = self.look_at.max(self.rested_at);

        self.update_ranges(&open);
        let mut advances = Vec::new();
        for Abandoned { seen, range } in self.abandoned_ranges(&open) {
            if seen.relevance != Relevance::Over {
                if seen.relevance != Relevance::NotNow {
                    self.take_again(&seen.broadcast, range).await;
                }
                continue;
            }
            let TakenRange { node, after, recipients: unknown, .. } = *range;
            let finished = Some(FinishedRange { node, after, sent: 0, failed: 0, unknown, given_back: None });
            advances.push(Advance { finished, ..ranges::advance(key(&seen.broadcast)) });
        }
        for seen in &open {
            if seen.relevance == Relevance::Over && !seen.broadcast.mail.is_complete {
                let by_quota = (self.quota_room(seen) == 0).then_some(true);
                advances.push(Advance { close: true, by_quota, ..ranges::advance(key(&seen.broadcast)) });
            }
        }
        for advance in advances {
            let unreported = advance.finished.as_ref().map_or(0, |range| range.unknown);
            // Otherwise the next look finds it again.
            if self.worker.propose(advance).await.is_some() {
                metrics::count_unreported(unreported);
            }
        }

        let ready: Vec<&Seen> = open.iter().filter(|seen| self.room(seen) > 0).collect();
        self.agenda.replace(ready);
    }

    /// Gives recipients back whose news is not true at the moment, and ends ranges whose news is over.
    fn update_ranges(&mut self, open: &[Seen]) {
        let find = |range: &OpenRange| open.iter().find(|seen| key(&seen.broadcast) == range.key());
        // News of a draw that began anew reaches the same people.
        let is_current = |seen: &Seen, range: &OpenRange| seen.broadcast.created_at == range.broadcast.created_at;
        self.ranges.retain(|range| find(range).is_none_or(|seen| is_current(seen, range)));
        for range in &mut self.ranges {
            match find(range).map(|seen| seen.relevance) {
                Some(Relevance::NotNow) => range.give_back(),
                Some(Relevance::Over) => range.cut_off(),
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
                let name = (key(broadcast), range.node, range.after);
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

    /// Takes over a range, and sends to all of it. If that fails, a later look finds the range again.
    async fn take_again(&mut self, broadcast: &Broadcast, taken: &TakenRange) {
        let Some(range) = Range::find_again(&*self.worker.backend, broadcast.clone(), taken).await else { return };
        let next = NextRange { taken_from: Some(taken.node), ..range.to_next(self.worker.node_id) };
        if self.worker.propose(Advance { next: Some(next), ..ranges::advance(range.key()) }).await == Some(true) {
            self.open(range).is_inherited = true;
        }
    }

    /// How many recipients of a broadcast may be taken now.
    fn room(&self, seen: &Seen) -> u64 {
        let progress = &seen.broadcast.mail;
        if !matches!(seen.relevance, Relevance::Until(_)) || progress.is_complete || progress.ranges.len() >= RANGES_MAX
        {
            return 0;
        }

        // A former leader may be about to give recipients back, which it can until the next range is taken.
        let is_handed_over = |range: &TakenRange| {
            let since = self.silent.get(&(key(&seen.broadcast), range.node, range.after));
            since.is_some_and(|since| since.elapsed() < HANDOVER_TIME)
        };
        if progress.ranges.iter().any(is_handed_over) {
            return 0;
        }
        self.quota_room(seen)
    }

    fn quota_room(&self, seen: &Seen) -> u64 {
        let creator = seen.broadcast.creator_id;
        let own = self.ranges.iter().filter(|range| range.broadcast.creator_id == creator);
        let unreported = Unreported {
            all: self.ranges.iter().map(OpenRange::unreported).sum(),
            own: own.map(OpenRange::unreported).sum(),
        };

        let now = self.worker.backend.now();
        let room = |view: &dyn View| self.mailer.quota.room(view, creator, seen.share, unreported, now);
        read_state(&*self.worker.backend, room).map_or(0, |read| read.value)
    }

    /// Proposes who got a creator's message, and queues the mails of those who were put off. Returns `false` if something
    /// was not accepted.
    async fn record_recipients(&mut self) -> bool {
        for range in &mut self.ranges {
            while let Some(record) = range.message_record() {
                if self.worker.propose(record.clone()).await.is_none() {
                    return false;
                }
                range.confirm_record(&record.sent, &record.queue);
            }

            // Until the upgrade is complete, they stay in their range and are retried from there.
            while let Some(queue) = range.news_to_queue()
                && self.worker.is_active(Feature::MailAtLeastOnce)
            {
                if self.worker.propose(queue.clone()).await.is_none() {
                    return false;
                }
                range.confirm_record(&[], &queue.accounts);
            }
        }
        true
    }

    /// Proposes the results of ranges that the log does not have yet. Returns `false` if something was not accepted.
    async fn report(&mut self) -> bool {
        if !self.record_recipients().await {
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

    /// Takes the next range of a broadcast: as many recipients as two seconds allow each of so many creators, or fewer for
    /// a message. Returns `false` if that failed.
    async fn take(&mut self, key: BroadcastKey, creators: usize) -> bool {
        let now = self.worker.backend.now();
        let Ok(read) = read_state(&*self.worker.backend, |view| Seen::read(view, key, now)) else { return false };
        let room = read.value.as_ref().map_or(0, |seen| self.room(seen));
        let broadcast = match read.value {
            Some(seen) if room > 0 => seen.broadcast,
            _ => {
                self.agenda.remove(key);
                return true;
            }
        };

        let per_second = self.mailer.limits().per_minute() / 60 / creators as u64;
        // These are the people who may get it twice if this node dies.
        let max = match broadcast.kind {
            Kind::Message => (per_second / 4).clamp(4, 100),
            _ => (2 * per_second).clamp(10, 1_000),
        };
        let Some(range) = Range::find(&*self.worker.backend, broadcast, max.min(room) as usize).await else {
            return false;
        };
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
    fn open(&mut self, range: Range) -> &mut OpenRange {
        self.count += 1;
        self.ranges.push_mut(OpenRange::new(self.count, range))
    }

    /// Begins mails, and opens the connections that the relay's rate needs. Returns when to look again.
    fn send_more(&mut self) -> Duration {
        self.connections.close_spare();
        let had_fresh = self.ranges.iter().any(|range| range.fresh() > 0);
        let obstacle = self.begin_mails();

        let waiting: usize = self.ranges.iter().map(OpenRange::fresh).sum();
        self.connect(if obstacle == Obstacle::Connection { waiting.max(1) } else { 0 });

        // When a range has just run out, the next one is yet to be taken, and the backlog goes on.
        let has_backlog = obstacle != Obstacle::NoMail || had_fresh && waiting == 0;
        let is_usable = self.connections.open() > 0 && !self.worker.allowance().is_down(Priority::News);
        self.mailer.meter.set_backlog(Priority::News, has_backlog && is_usable);
        if has_backlog && is_usable { self.pace.pause() } else { POLL_INTERVAL }
    }

    /// Begins mails on the connections that are ready, as far as the relay's rate allows it.
    fn begin_mails(&mut self) -> Obstacle {
        let now = self.worker.backend.now();
        let is_waiting = self.ranges.iter().any(|range| range.is_ready(now));
        // Messages share the rate with invitations and updates, which a long one would otherwise hold up for hours.
        let announcing =
            self.ranges.iter().filter(|range| range.broadcast.kind != Kind::Message && range.is_ready(now));
        self.pace.set_announcing(announcing.map(|range| range.broadcast.creator_id).collect());
        if !is_waiting {
            self.worker.set_relay_up(Priority::News, true);
        }
        if self.send_at > Instant::now() {
            return if is_waiting { Obstacle::Rate } else { Obstacle::NoMail };
        }
        // A recipient who was refused before may have a wrong address, and so is a poor probe of the relay.
        let is_probe = self.worker.allowance().is_down(Priority::News);
        while let Some(at) = self.next_range(now, is_probe) {
            if !self.worker.allowance().permits(Priority::News, now) {
                return Obstacle::NoMail;
            }
            let is_first_range = self.ranges[at].is_first();
            if !self.pace.is_free(is_first_range) {
                return Obstacle::Rate;
            }
            if self.connections.ready() == 0 {
                return Obstacle::Connection;
            }
            if !self.pace.try_take_for_news(is_first_range) {
                return Obstacle::Rate;
            }
            self.mailer.meter.count(Instant::now());
            let range = &mut self.ranges[at];
            let Some((account, tries)) = range.take(now, is_probe) else { break };
            let connection = self.connections.take().expect("one is ready");
            let written = match range.broadcast.message_id() {
                Some(id) => write_message(&self.worker, &self.mailer, &range.broadcast, id, account, tries),
                None => write(&self.worker, &mut range.writer, &range.broadcast, account, tries),
            };
            match written {
                Ok(mail) => {
                    self.worker.allowance().begin(Priority::News);
                    let (range, mailer, worker) = (range.id, self.mailer.clone(), self.worker.clone());
                    self.tasks.spawn(
                        async move {
                            let (delivery, connection) = connection.send(&mailer, &mail).await;
                            worker.record_delivery(Priority::News, &mail.to, &delivery);
                            Done::Tried { range, account, tries, delivery, connection }
                        }
                        .metered_as_caller(),
                    );
                }
                Err(outcome) => {
                    range.record(account, tries, outcome);
                    self.connections.put_back(Some(connection));
                }
            }
            self.ranges[at..].rotate_left(1);
        }
        Obstacle::NoMail
    }

    /// The position of the range whose turn it is.
    fn next_range(&self, now: Timestamp, is_probe: bool) -> Option<usize> {
        if is_probe && let Some(at) = self.ranges.iter().position(|range| range.fresh() > 0) {
            return Some(at);
        }
        if self.pace.are_orders_waiting()
            && let Some(at) = self.ranges.iter().position(|range| range.is_first() && range.is_ready(now))
        {
            return Some(at);
        }
        self.ranges.iter().position(|range| range.is_ready(now))
    }

    /// Begins to open connections for so many mails, as far as the relay allows it.
    fn connect(&mut self, lacking: usize) {
        for attempt in self.connections.connect(lacking.min(self.pace.free_slots())) {
            self.tasks.spawn(attempt.map(Done::Connected).metered_as_caller());
        }
    }

    /// Waits for a result, for news, or for so long.
    async fn wait(&mut self, pause: Duration) {
        // A fixed order lets a random story repeat exactly. Results are collected below in any case.
        tokio::select! {
            biased;
            () = self.news.notified() => self.look_at = self.rested_at,
            Some(done) = self.tasks.join_next() => self.record(done),
            () = sleep(pause) => {}
        }
        while let Some(done) = self.tasks.try_join_next() {
            self.record(done);
        }
    }

    fn record(&mut self, done: Result<Done, JoinError>) {
        match done {
            Ok(Done::Connected(attempt)) => match self.connections.record(attempt) {
                Ok(()) => self.worker.set_relay_up(Priority::News, true),
                Err(error) => {
                    self.worker.set_relay_up(Priority::News, false);
                    tracing::error!(answer = %error, "the mail relay cannot be used, so announcements are queued");
                }
            },
            Ok(Done::Tried { range, account, tries, delivery, connection }) => {
                self.connections.put_back(connection);
                let outcome = self.judge(tries, &delivery);
                if let Some(range) = self.ranges.iter_mut().find(|open| open.id == range) {
                    failure_log::log_news(&range.broadcast, &delivery);
                    range.record(account, tries, outcome);
                }
            }
            // A panic ends the process.
            Err(_) => {}
        }
    }

    /// What follows from a try for its recipient, who had so many before, and for the relay. Even a permanent refusal gets
    /// a second try, in the mail queue: that alone blocks addresses, and an operator can send its mails again.
    fn judge(&mut self, tries: u32, delivery: &Delivery) -> Outcome {
        match delivery {
            Delivery::Accepted(_) => {
                self.refusals = 0;
                return Outcome::Sent;
            }
            Delivery::Refused { .. } if tries > 0 => return Outcome::Failed,
            // Those who were put off before say nothing new about the relay.
            Delivery::Later(_) | Delivery::Unknown(_) if tries == 0 => {
                self.refusals += 1;
                if self.refusals >= REFUSALS_MAX {
                    self.send_at = Instant::now() + PAUSE;
                }
            }
            _ => {}
        }
        put_off(self.worker.backend.now(), tries)
    }
}

/// What becomes of a recipient who had so many tries before, after one that must be repeated.
fn put_off(now: Timestamp, tries: u32) -> Outcome {
    Outcome::Later(now.after_ms(FIRST_PAUSE_MS * u64::from(tries + 1)))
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
    if !matches!(relevance, Relevance::Until(_)) {
        // Who was put off gets another try when it can be bought.
        return Err(if tries == 0 { Outcome::GivenBack } else { put_off(now, tries) });
    }
    let (to, content) = news.ok_or(Outcome::Skipped)?;
    // The limit is for news that people have not asked for.
    if tries == 0 && broadcast.kind != Kind::Draw && !worker.count_news(account, broadcast) {
        return Err(Outcome::Skipped);
    }
    Ok(OutgoingMail { id: news_mails::header_id(broadcast, account), to, content, written_at: now })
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
