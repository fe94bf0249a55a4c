//! The queued mails that are due, by turns among creators. Codes go before all of them.
//!
//! The stored index is ordered by urgency and time, so a potter's receipt may be behind thousands of a star's. The leader
//! reads on in it as mails are added, and sorts them by creator. A mail stays here until the state shows that it was begun.

use std::collections::BTreeSet;

use livedrop_consensus::turns::Turns;
use livedrop_domain::machine::event_log;
use livedrop_domain::notifying::messaging::{self, Kind, Mail};
use livedrop_domain::{AccountId, FatalError, MailId, Timestamp, View};
use livedrop_payments::payee;

use super::pace::Priority;

/// Applying waits for a read.
const ROWS_PER_READ: usize = 200;
/// So many mails of one urgency are kept in memory, in some 25 MB. Later ones wait behind them.
const KNOWN_MAX: usize = 250_000;
const LOWEST_ID: MailId = MailId::from_u128(0);

/// The mails that are about no creator share the turns of `None`.
pub type Creator = Option<AccountId>;
/// A row of the index.
type Row = (Timestamp, MailId);
/// Its items begin with the number of their lane.
type Queue = Turns<Creator, (usize, Row)>;

#[derive(Default)]
pub struct DueMails {
    /// One for each urgency, in the order of sending.
    lanes: [Lane; Kind::URGENCIES.len()],
    codes: Queue,
    orders: Queue,
    bulk: Queue,
    /// The state's clock at the last read.
    clock: Timestamp,
}

#[derive(Default)]
struct Lane {
    known: BTreeSet<Row>,
    /// Where the current pass goes on. Absent between two passes.
    next: Option<Row>,
    /// When the latest pass began. The mails that were added since are due no earlier.
    began_at: Timestamp,
}

pub fn creator_of(view: &dyn View, mail: &Mail) -> Result<Creator, FatalError> {
    match mail.order_id {
        Some(id) => payee::of_order(view, id),
        None => messaging::creator_of(view, mail),
    }
}

impl DueMails {
    /// Reads the next rows of each urgency.
    pub fn read_on(&mut self, view: &dyn View, now: Timestamp) -> Result<(), FatalError> {
        if messaging::due_mails(view, now, 1)?.is_empty() {
            *self = DueMails::default();
            return Ok(());
        }

        let clock = event_log::meta(view)?.clock;
        if clock < self.clock {
            // The time was set back, and the mails with it.
            *self = DueMails::default();
        }
        self.clock = clock;

        for (number, urgency) in Kind::URGENCIES.into_iter().enumerate() {
            for row @ (_, id) in self.lanes[number].new_rows(view, urgency, clock, now)? {
                let Some(mail) = messaging::mail(view, id)? else { continue };
                let queue = match urgency {
                    0 => &mut self.codes,
                    _ if mail.is_bulk() => &mut self.bulk,
                    _ => &mut self.orders,
                };
                queue.push(creator_of(view, &mail)?, (number, row));
            }
        }
        Ok(())
    }

    /// Whether more rows can be read at once.
    pub fn is_behind(&self) -> bool {
        self.lanes.iter().any(|lane| lane.next.is_some() && lane.known.len() < KNOWN_MAX)
    }

    /// The next mails of the creators who are ready: at most `limit` codes, and as many others.
    pub fn next(
        &mut self,
        view: &dyn View,
        priority: Priority,
        limit: usize,
        is_ready: impl Fn(Creator) -> bool,
    ) -> Result<Vec<(Creator, Mail)>, FatalError> {
        let queues =
            if priority == Priority::Orders { vec![&mut self.codes, &mut self.orders] } else { vec![&mut self.bulk] };

        let mut next = Vec::new();
        for queue in queues {
            // The mails that were begun leave first, or each would cost its creator another turn.
            for (creator, item @ (lane, (due_at, id))) in queue.peek(limit, &is_ready) {
                if messaging::mail(view, id)?.is_none_or(|mail| mail.due_at != Some(due_at)) {
                    queue.remove(creator, item);
                    self.lanes[lane].known.remove(&(due_at, id));
                }
            }

            for (creator, (_, (due_at, id))) in queue.peek(limit, &is_ready) {
                let mail = messaging::mail(view, id)?.filter(|mail| mail.due_at == Some(due_at));
                next.extend(mail.map(|mail| (creator, mail)));
            }
        }
        Ok(next)
    }

    pub fn end_turn(&mut self, creator: Creator, mail: &Mail) {
        if mail.is_bulk() {
            self.bulk.end_turn(creator);
        } else if mail.urgency() > 0 {
            self.orders.end_turn(creator);
        }
    }
}

impl Lane {
    fn new_rows(
        &mut self,
        view: &dyn View,
        urgency: u8,
        clock: Timestamp,
        now: Timestamp,
    ) -> Result<Vec<Row>, FatalError> {
        if self.known.len() >= KNOWN_MAX {
            return Ok(Vec::new());
        }

        let since = if self.known.is_empty() { Timestamp(0) } else { self.began_at };
        let first = self.next.unwrap_or((since, LOWEST_ID));
        if self.next.is_none() {
            self.began_at = clock.min(now);
        }

        let mut rows = messaging::due_from(view, urgency, first, now, ROWS_PER_READ)?;
        self.next = rows.get(ROWS_PER_READ - 1).copied();
        rows.retain(|row| self.known.insert(*row));
        Ok(rows)
    }
}
