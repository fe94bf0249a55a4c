//! Which open broadcast goes next, by mail or by push. Creators take turns, and ranks count within a creator.
//!
//! Taking a turn reads one broadcast. All of them are read only after a rest that grows with their number, so many
//! simultaneous openings do not cost the square of their number.

use std::collections::BTreeMap;
use std::time::Duration;

use livedrop_consensus::backend::{Backend, read_state};
use livedrop_consensus::turns::Turns;
use livedrop_domain::notifying::creator_messages;
use livedrop_domain::notifying::messaging::{self, Broadcast, Kind};
use livedrop_domain::selling::drops::Drop;
use livedrop_domain::{AccountId, DropId, FatalError, Timestamp, View};

use crate::announcements::Subject;
use crate::push::{Relevance, read_relevance};
use crate::quota::Share;

/// Applying waits for a read.
const BROADCASTS_PER_READ: usize = 50;
const REST_PER_BROADCAST: Duration = Duration::from_micros(500);

/// What names a broadcast.
pub type BroadcastKey = (DropId, Kind);

pub fn key(broadcast: &Broadcast) -> BroadcastKey {
    (broadcast.drop_id, broadcast.kind)
}

/// A broadcast, as it is now.
pub struct Seen {
    pub broadcast: Broadcast,
    pub relevance: Relevance,
    pub share: Share,
    /// The lowest goes first.
    rank: u8,
}

impl Seen {
    pub fn read(view: &dyn View, (drop, kind): BroadcastKey, now: Timestamp) -> Result<Option<Self>, FatalError> {
        messaging::broadcast(view, drop, kind)?.map(|broadcast| Seen::of(view, broadcast, now)).transpose()
    }

    fn of(view: &dyn View, broadcast: Broadcast, now: Timestamp) -> Result<Self, FatalError> {
        if let Some(id) = broadcast.message_id() {
            // A creator waits for a test. A message to buyers may be about today's pickup, so it ranks with reminders.
            let (rank, share) = match creator_messages::get(view, id)? {
                Some(message) if message.is_for_followers() => (3, Share::Bulk),
                Some(message) if message.is_test => (1, Share::Announcement),
                _ => (2, Share::Announcement),
            };
            return Ok(Seen { relevance: read_relevance(view, &broadcast, now)?, broadcast, share, rank });
        }

        let (relevance, rank) = match Subject::read(view, &broadcast, now)? {
            Some(Subject { drop, relevance }) => (relevance, rank(&drop, broadcast.kind, now)),
            None => (Relevance::Over, 0),
        };
        let has_time = matches!(broadcast.kind, Kind::Published | Kind::Correction);
        Ok(Seen { broadcast, relevance, share: if has_time { Share::Announcement } else { Share::Opening }, rank })
    }
}

/// Entrants must know the root of their list before the number comes that decides.
fn rank(drop: &Drop, kind: Kind, now: Timestamp) -> u8 {
    match (kind, &drop.draw) {
        (Kind::Draw, Some(draw)) if now < draw.round_at => 0,
        (Kind::Reminder, _) if drop.has_room() && drop.room_opens_at() <= now => 1,
        (Kind::Reminder | Kind::Published | Kind::Correction | Kind::SoldOut, _) => 2,
        _ => 1,
    }
}

/// All open broadcasts.
pub async fn read_open(backend: &dyn Backend) -> Result<Vec<Seen>, FatalError> {
    let now = backend.now();
    let mut open: Vec<Seen> = Vec::new();
    loop {
        let after = open.last().map(|seen| key(&seen.broadcast));
        let read = |view: &dyn View| {
            let page = messaging::open_broadcasts(view, after, BROADCASTS_PER_READ)?;
            page.into_iter().map(|broadcast| Seen::of(view, broadcast, now)).collect::<Result<Vec<_>, _>>()
        };
        let page = read_state(backend, read)?.value;

        let is_last = page.len() < BROADCASTS_PER_READ;
        open.extend(page);
        if is_last {
            return Ok(open);
        }
        tokio::task::yield_now().await;
    }
}

/// The least time before they are read again.
pub fn rest_after(open: &[Seen]) -> Duration {
    REST_PER_BROADCAST * open.len() as u32
}

/// The broadcasts that one channel has work on.
#[derive(Default)]
pub struct Agenda {
    turns: Turns<AccountId, Place>,
    places: BTreeMap<BroadcastKey, (AccountId, Place)>,
    last_turn: u64,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Place {
    rank: u8,
    last_turn: u64,
    key: BroadcastKey,
}

impl Agenda {
    /// Replaces the broadcasts. Creators who still have one keep their places.
    pub fn replace<'a>(&mut self, ready: impl IntoIterator<Item = &'a Seen>) {
        let before = std::mem::take(&mut self.places);
        for seen in ready {
            let key = key(&seen.broadcast);
            let last_turn = before.get(&key).map_or(0, |(_, place)| place.last_turn);
            self.insert(seen.broadcast.creator_id, Place { rank: seen.rank, last_turn, key });
        }

        for (key, (creator, place)) in before {
            if self.places.get(&key) != Some(&(creator, place)) {
                self.turns.remove(creator, place);
            }
        }
    }

    /// The next broadcast of a creator who is ready. It stays on the agenda.
    pub fn take_turn(&mut self, is_ready: impl Fn(AccountId) -> bool) -> Option<BroadcastKey> {
        let (creator, place) = self.turns.pop_where(|creator, _| is_ready(creator))?;
        self.last_turn += 1;
        self.insert(creator, Place { last_turn: self.last_turn, ..place });
        Some(place.key)
    }

    pub fn remove(&mut self, key: BroadcastKey) {
        if let Some((creator, place)) = self.places.remove(&key) {
            self.turns.remove(creator, place);
        }
    }

    fn insert(&mut self, creator: AccountId, place: Place) {
        self.turns.push(creator, place);
        self.places.insert(place.key, (creator, place));
    }
}
