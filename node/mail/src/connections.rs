//! The open connections to the relay for one kind of mails. More are opened while mails lack one, until the rate is
//! reached or the relay objects. They are closed when they are not used any more.

use std::sync::Arc;
use std::time::Duration;

use futures_util::future::join_all;
use tokio::time::Instant;

use super::connection_limit::{ConnectionLimit, Seat};
use super::pace::Priority;
use super::relay::{Delivery, RelayError};
use super::{Connection, Mailer, OutgoingMail, Sender, replies};
use livedrop_consensus::backoff::Backoff;

/// The pauses between two attempts to connect, while there is no connection. They are short, because nothing else
/// shows that the relay works again.
const CONNECT_PAUSE_MIN: Duration = Duration::from_secs(1);
const CONNECT_PAUSE_MAX: Duration = Duration::from_secs(15);
/// An unused connection is closed after this time.
const IDLE_MAX: Duration = Duration::from_secs(3);
/// Once the relay has accepted a connection, at least so many more may be opened at once.
const OPENED_AT_ONCE: usize = 4;

pub struct Connections {
    mailer: Arc<Mailer>,
    priority: Priority,
    limit: ConnectionLimit,
    /// Those that are ready for a mail, with when each was used last.
    ready: Vec<(Line, Instant)>,
    in_use: usize,
    connecting: usize,
    /// Attempts in a row that have failed while there was no connection.
    failures: u64,
    backoff: Backoff,
    /// The relay has refused the only one, and is asked again then.
    connect_at: Instant,
}

/// A connection that counts towards the relay's limit.
pub struct Line {
    connection: Connection,
    seat: Seat,
}

/// The result of an attempt to connect.
pub struct Attempt {
    connection: Result<Connection, RelayError>,
    seat: Seat,
}

impl Line {
    /// Sends a mail. Returns the line if it is ready for another one.
    pub async fn send(self, mailer: &Mailer, mail: &OutgoingMail) -> (Delivery, Option<Line>) {
        let Line { connection, seat } = self;
        let (delivery, connection) = mailer.send(connection, mail).await;
        if replies::is_about_connections(&delivery) {
            seat.refuse();
            return (delivery, None);
        }
        (delivery, connection.map(|connection| Line { connection, seat }))
    }

    /// The seat changes at once, before the future runs.
    fn quit(mut self) -> impl Future<Output = ()> {
        self.seat.begin_to_close();
        async move {
            let Line { connection, seat } = self;
            connection.quit().await;
            drop(seat);
        }
    }
}

impl Connections {
    pub fn new(mailer: Arc<Mailer>, priority: Priority) -> Self {
        Connections {
            limit: mailer.connection_limit(sender_of(priority)).clone(),
            mailer,
            priority,
            ready: Vec::new(),
            in_use: 0,
            connecting: 0,
            failures: 0,
            backoff: Backoff::new(CONNECT_PAUSE_MAX),
            connect_at: Instant::now(),
        }
    }

    /// How many are ready for a mail.
    pub fn ready(&self) -> usize {
        self.ready.len()
    }

    /// How many are ready or in use.
    pub fn open(&self) -> usize {
        self.ready.len() + self.in_use
    }

    /// What becomes of it must be given to [`Self::put_back`].
    pub fn take(&mut self) -> Option<Line> {
        let (line, _) = self.ready.pop()?;
        self.in_use += 1;
        Some(line)
    }

    /// `None` if it has ended.
    pub fn put_back(&mut self, line: Option<Line>) {
        self.in_use -= 1;
        self.ready.extend(line.map(|line| (line, Instant::now())));
    }

    /// Notes how many mails lack a connection, and returns the attempts to open more. Each result must be recorded.
    pub fn connect(&mut self, lacking: usize) -> Vec<impl Future<Output = Attempt> + Send + use<>> {
        let open = self.open();
        let is_paused = open == 0 && Instant::now() < self.connect_at;
        let room = connections_max(self.mailer.per_second).saturating_sub(open);
        // Their number doubles at most, so a relay that is down gets a single attempt.
        let at_once = if open == 0 { 1 } else { open.max(OPENED_AT_ONCE) };
        let wanted = if is_paused { 0 } else { lacking.min(room).min(at_once) };
        self.limit.set_waiting(self.priority, wanted > self.connecting);

        let mut attempts = Vec::new();
        while self.connecting < wanted {
            let Some(seat) = self.limit.try_take(self.priority) else { break };
            self.connecting += 1;
            let mailer = self.mailer.clone();
            let sender = sender_of(self.priority);
            attempts.push(async move { Attempt { connection: mailer.connect(sender).await, seat } });
        }
        attempts
    }

    /// Records whether the relay has accepted another one. Fails if the relay cannot be used.
    pub fn record(&mut self, attempt: Attempt) -> Result<(), RelayError> {
        let Attempt { connection, mut seat } = attempt;
        self.connecting -= 1;
        let error = match connection {
            Ok(connection) => {
                seat.confirm();
                self.failures = 0;
                self.backoff.reset();
                self.ready.push((Line { connection, seat }, Instant::now()));
                return Ok(());
            }
            Err(error) => error,
        };

        // A login or sender that the relay refuses must not cost the other kinds of mail their connections.
        let is_limit = (self.open() > 0 || !replies::is_about_account(&error.0)) && seat.refuse();
        if self.open() > 0 {
            return Ok(());
        }

        self.failures += 1;
        // The others make room now, so it is worth trying again at once.
        if is_limit && self.failures == 1 {
            return Ok(());
        }
        self.connect_at = Instant::now() + self.backoff.next_delay().max(CONNECT_PAUSE_MIN);
        Err(error)
    }

    /// Closes those that were not used for a while, and one that more urgent mails need.
    pub fn close_spare(&mut self) {
        for (line, _) in self.ready.extract_if(.., |(_, used_at)| used_at.elapsed() > IDLE_MAX) {
            tokio::spawn(line.quit());
        }
        if !self.ready.is_empty() && self.limit.must_yield(self.priority) {
            tokio::spawn(self.ready.remove(0).0.quit());
        }
    }

    /// Closes all.
    pub async fn quit(self) {
        self.limit.set_waiting(self.priority, false);
        join_all(self.ready.into_iter().map(|(line, _)| line.quit())).await;
    }
}

fn sender_of(priority: Priority) -> Sender {
    match priority {
        Priority::Orders => Sender::Orders,
        Priority::News | Priority::Invitations => Sender::News,
    }
}

/// Enough for the rate at two seconds a mail. A relay that hangs must not get more and more.
fn connections_max(per_second: u32) -> usize {
    (2 * per_second as usize).clamp(8, 256)
}
