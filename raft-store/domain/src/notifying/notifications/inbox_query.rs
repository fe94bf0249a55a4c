use std::collections::BTreeMap;
use std::vec::IntoIter;

use super::types::Recipient;
use super::{Inbox, Kind, Notification, Position, Reason, table};
use crate::foundation::entry;
use crate::notifying::creator_messages;
use crate::people::follows;
use crate::selling::{drops, shipping, waitlist};
use crate::{AccountId, Event, FatalError, View};

/// The maximum number of notifications scanned for a page, including filtered ones.
pub(super) const SCANNED_MAX: usize = 1_000;
/// The maximum number of sources read in one step.
pub(super) const SOURCES_PER_STEP: usize = 64;
/// The number of notifications read from a source at a time, after the first one.
pub(super) const READ_AHEAD: usize = 16;

/// A page of an inbox, newest first.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Page {
    pub notifications: Vec<(Position, Notification)>,
    /// The read position of the account.
    pub read_through: Option<Position>,
    /// Where the next page continues, if there may be more.
    pub next: Option<Position>,
}

/// A query for a page of an inbox: at most `limit` notifications before a position, merged from the account's own,
/// those of each followed creator since the account follows them, and those of each drop whose parcel the account waits
/// for since its order, without muted creators and disabled kinds.
///
/// An account may follow thousands of creators, and reading the state blocks apply. So the page is assembled in many
/// short steps, each of which may see a later state: only events that had happened at the first step are included.
///
/// At least one notification per followed creator and awaited drop is read, and a bounded number of others: a page may
/// have fewer than `limit` notifications and a `next` nevertheless.
pub struct InboxQuery {
    inbox: Inbox,
    limit: usize,
    before: Position,
    /// Whose notifications were not read yet, and the log index since when the account is one of them.
    sources: IntoIter<(Recipient, u64)>,
    merge: Merge,
    /// The number of scanned notifications, including filtered ones.
    scanned: usize,
    notifications: Vec<(Position, Notification)>,
    next: Option<Position>,
}

impl InboxQuery {
    /// Starts a query for events before `before`, or up to now. Counts as one step.
    pub fn new(
        view: &dyn View,
        account: AccountId,
        before: Option<Position>,
        limit: usize,
    ) -> Result<Self, FatalError> {
        let inbox = table::inbox(view, account)?;
        let end = (entry::meta(view)?.index + 1, 0);
        let before = before.map_or(end, |before| before.min(end));
        let followed = follows::following(view, account, None, follows::FOLLOWING_MAX as usize)?.into_iter();
        let unmuted = followed.filter(|(creator, _)| inbox.is_unmuted(*creator));
        let mut sources: Vec<_> = unmuted.map(|(id, edge)| (Recipient::Followers(id), edge.index)).collect();
        let awaited = shipping::awaited_drops(view, account)?.into_iter();
        sources.extend(awaited.map(|(drop, since)| (Recipient::Buyers(drop), since)));
        let mut merge = Merge::default();
        merge.add(view, Recipient::Account(account), 0, before)?;
        let (sources, notifications) = (sources.into_iter(), Vec::new());
        Ok(InboxQuery { inbox, limit, before, sources, merge, scanned: 0, notifications, next: None })
    }

    /// Reads from a bounded number of sources. Returns the page when it is complete; otherwise call it again.
    pub fn step(&mut self, view: &dyn View) -> Result<Option<Page>, FatalError> {
        for _ in 0..SOURCES_PER_STEP {
            if let Some((recipient, since)) = self.sources.next() {
                self.merge.add(view, recipient, since, self.before)?;
                continue;
            }
            if self.scanned == SCANNED_MAX {
                return Ok(Some(self.page(self.next)));
            }
            self.scanned += 1;
            let Some((position, notification)) = self.merge.pop(view)? else { return Ok(Some(self.page(None))) };
            if is_enabled(&self.inbox, &notification)
                && !self.repeats(position, &notification.event)
                && is_readable(view, &notification.event)?
            {
                if self.notifications.len() == self.limit {
                    return Ok(Some(self.page(self.notifications.last().map(|(position, _)| *position))));
                }
                self.notifications.push((position, notification));
            }
            self.next = Some(position);
        }
        Ok(None)
    }

    /// Whether a newer notification on this page has the same news: a follower with a place is told of a change once, so
    /// is one whose drop gets units back from many carts, and the items that join an order in one log entry are one offer.
    fn repeats(&self, (index, _): Position, event: &Event) -> bool {
        use drops::Event::{Cancelled, Edited, Restocked};
        use waitlist::Event::Offered;
        self.notifications.iter().any(|((newer_index, _), newer)| match (&newer.event, event) {
            (Event::Notifications(super::Event::ForBuyer { reason, drop_id, .. }), Event::Drops(of_drop)) => {
                match of_drop {
                    Cancelled { drop_id: id, .. } => {
                        id == drop_id && matches!(reason, Reason::DropCancelled | Reason::DrawCalledOff)
                    }
                    Edited { drop_id: id, starts_at: Some(_), .. } => id == drop_id && *reason == Reason::StartMoved,
                    Edited { drop_id: id, draw_at: Some(_), .. } => id == drop_id && *reason == Reason::DrawMoved,
                    _ => false,
                }
            }
            (Event::Drops(Restocked { drop_id, .. }), Event::Drops(Restocked { drop_id: id, .. })) => id == drop_id,
            (Event::Waitlist(Offered { order_id, .. }), Event::Waitlist(Offered { order_id: id, .. })) => {
                id == order_id && *newer_index == index
            }
            _ => false,
        })
    }

    fn page(&mut self, next: Option<Position>) -> Page {
        Page { notifications: std::mem::take(&mut self.notifications), read_through: self.inbox.read_through, next }
    }
}

pub(super) fn is_enabled(inbox: &Inbox, notification: &Notification) -> bool {
    Kind::of(&notification.event).is_some_and(|kind| inbox.wants(None, kind))
}

/// A message leaves all inboxes when it is withdrawn or taken down.
pub(super) fn is_readable(view: &dyn View, event: &Event) -> Result<bool, FatalError> {
    let Event::Notifications(event) = event else { return Ok(true) };
    let Some(id) = event.message_id() else { return Ok(true) };
    creator_messages::get(view, id)?.map_or(Ok(false), |message| creator_messages::is_readable(view, &message))
}

/// Merges the notifications of several sources by position.
#[derive(Default)]
struct Merge {
    sources: Vec<Source>,
    /// The newest remaining notification of each source. An event is recorded once, so positions are unique.
    newest: BTreeMap<Position, usize>,
}

struct Source {
    recipient: Recipient,
    since: u64,
    /// Read and not yet returned, the newest last.
    buffered: Vec<(Position, Notification)>,
}

impl Merge {
    fn add(&mut self, view: &dyn View, recipient: Recipient, since: u64, before: Position) -> Result<(), FatalError> {
        let read = table::list_before(view, recipient, since, Some(before), 1)?;
        if let Some((position, _)) = read.last() {
            self.newest.insert(*position, self.sources.len());
            self.sources.push(Source { recipient, since, buffered: read });
        }
        Ok(())
    }

    /// Returns the newest notification of all sources.
    fn pop(&mut self, view: &dyn View) -> Result<Option<(Position, Notification)>, FatalError> {
        let Some((position, at)) = self.newest.pop_last() else { return Ok(None) };
        let source = &mut self.sources[at];
        let newest = source.buffered.pop();
        if source.buffered.is_empty() {
            source.buffered = table::list_before(view, source.recipient, source.since, Some(position), READ_AHEAD)?;
            source.buffered.reverse();
        }
        if let Some((position, _)) = source.buffered.last() {
            self.newest.insert(*position, at);
        }
        Ok(newest)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::catalogue::products;
    use crate::machine::state_machine::testing::{Machine, account, drop, product};
    use crate::notifying::notifications::{Command, SetPreferences};
    use crate::people::accounts::{self, Role};
    use crate::people::follows::Follow;
    use crate::selling::drops::{self, NewItem, Schedule};
    use crate::{DropId, OrderId, ProductId};

    const READER: AccountId = AccountId::from_u128(1_007);

    /// A page that is read from a single state.
    fn list(view: &dyn View, account: AccountId, before: Option<Position>, limit: usize) -> Result<Page, FatalError> {
        let mut query = InboxQuery::new(view, account, before, limit)?;
        loop {
            if let Some(page) = query.step(view)? {
                return Ok(page);
            }
        }
    }

    /// Three creators with a product each. The reader follows the first two.
    fn followed() -> Machine {
        let mut machine = Machine::default();
        for n in 1..=3 {
            machine.run(accounts::Command::Register(account(n, Role::Creator))).expect("the address is free");
            machine.run(products::Command::Create(product(n, n))).expect("the creator is allowed");
        }
        follow(&mut machine, 1);
        follow(&mut machine, 2);
        machine
    }

    fn follow(machine: &mut Machine, creator: u128) {
        let follow = Follow { follower_id: READER, creator_id: AccountId::from_u128(creator) };
        machine.run(follows::Command::Follow(follow)).expect("the creator exists");
    }

    /// A live drop of a creator.
    fn schedule(machine: &mut Machine, n: u128, creator: u128) {
        let schedule = Schedule {
            drop_id: DropId::from_u128(n),
            creator_id: AccountId::from_u128(creator),
            product_id: ProductId::from_u128(creator),
            items: vec![NewItem { sku: "default".into(), stock: 3 }],
            ..drop(1)
        };
        machine.run_unchecked(drops::Command::Schedule(schedule)).expect("the creator is allowed");
    }

    fn drops_in(page: &Page) -> Vec<DropId> {
        let of = |notification: &Notification| match notification.event {
            crate::Event::Drops(drops::Event::Live { drop_id, .. }) => drop_id,
            ref other => panic!("{other:?}"),
        };
        page.notifications.iter().map(|(_, notification)| of(notification)).collect()
    }

    fn ids(ids: impl IntoIterator<Item = u128>) -> Vec<DropId> {
        ids.into_iter().map(DropId::from_u128).collect()
    }

    #[test]
    fn inbox_lists_events_since_the_follow_newest_first() {
        let mut machine = followed();
        for n in 1..=60 {
            schedule(&mut machine, n, 1 + n % 3);
        }
        follow(&mut machine, 3);
        schedule(&mut machine, 61, 3);
        let mut expected: Vec<u128> = (1..=60).filter(|n| n % 3 != 2).collect();
        expected.push(61);
        expected.reverse();
        let all = list(&machine.view, READER, None, 100).expect("in-memory reads do not fail");
        assert_eq!((drops_in(&all), all.next), (ids(expected.clone()), None));
        for limit in [1, 7, 40, 41] {
            let (mut listed, mut before) = (Vec::new(), None);
            loop {
                let page = list(&machine.view, READER, before, limit).expect("in-memory reads do not fail");
                assert!(page.notifications.len() == limit || page.next.is_none());
                listed.extend(drops_in(&page));
                before = page.next;
                if before.is_none() {
                    break;
                }
            }
            assert_eq!(listed, ids(expected.clone()), "{limit} a page");
        }
    }

    #[test]
    fn inbox_has_own_orders_and_not_those_of_others() {
        let mut machine = followed();
        schedule(&mut machine, 1, 1);
        machine.paid(1, 7, 1);
        machine.paid(2, 8, 1);
        let page = list(&machine.view, READER, None, 9).expect("in-memory reads do not fail");
        let kinds: Vec<_> =
            page.notifications.iter().filter_map(|(_, notification)| Kind::of(&notification.event)).collect();
        assert_eq!(kinds, [Kind::OrderConfirmed, Kind::DropLive]);
    }

    #[test]
    fn delay_is_in_the_inbox_of_those_who_wait_for_a_parcel() {
        let mut machine = Machine::with_parcels(9);
        let delay = |ships_by| {
            let (drop_id, creator_id) = (drop(1).drop_id, drop(1).creator_id);
            drops::Command::Delay(drops::Delay { drop_id, creator_id, ships_by, reason: "The glass broke.".into() })
        };
        machine.run(delay(21)).expect("it is later");
        machine.paid_parcel(1, 7, 1);
        machine.paid_parcel(2, 8, 1);
        machine.run(delay(22)).expect("it is later");
        let kinds = |machine: &Machine, buyer| -> Vec<_> {
            let page = list(&machine.view, machine.buyer(buyer), None, 9).expect("in-memory reads do not fail");
            page.notifications.iter().filter_map(|(_, notification)| Kind::of(&notification.event)).collect()
        };
        let bought = [Kind::DropDelayed, Kind::OrderConfirmed];
        assert_eq!([7, 8, 9].map(|buyer| kinds(&machine, buyer)), [bought.to_vec(), bought.to_vec(), vec![]]);
        let parcel = shipping::NewParcel::new(OrderId::from_u128(1), "DHL", None);
        let ship = shipping::Ship { creator_id: drop(1).creator_id, parcels: vec![parcel] };
        machine.run(shipping::Command::Ship(ship)).expect("it is confirmed");
        assert_eq!(
            kinds(&machine, 7),
            [Kind::OrderShipped, Kind::OrderConfirmed],
            "the delay does not matter any more"
        );
    }

    #[test]
    fn muted_creators_and_disabled_kinds_are_left_out() {
        let mut machine = followed();
        schedule(&mut machine, 1, 1);
        schedule(&mut machine, 2, 2);
        machine.paid(1, 7, 1);
        let mut left = |muted: &[u128], disabled_kinds: &[Kind]| {
            let muted = muted.iter().copied().map(AccountId::from_u128).collect();
            let set = SetPreferences { account_id: READER, muted, disabled_kinds: disabled_kinds.to_vec() };
            machine.run(Command::SetPreferences(set)).expect("there are few");
            list(&machine.view, READER, None, 9).expect("in-memory reads do not fail").notifications.len()
        };
        assert_eq!([left(&[], &[]), left(&[1], &[]), left(&[1, 2], &[])], [3, 2, 1]);
        assert_eq!([left(&[], &[Kind::DropLive]), left(&[], &[Kind::OrderConfirmed])], [1, 2]);
    }

    #[test]
    fn scan_is_bounded_and_returns_a_cursor() {
        let mut machine = followed();
        schedule(&mut machine, 1, 1);
        machine.index += 3_000;
        schedule(&mut machine, 2, 3);
        for n in 2..=(SCANNED_MAX as u128 + 1) {
            let event = drops::Event::Scheduled {
                drop_id: DropId::from_u128(n),
                creator_id: AccountId::from_u128(1),
                starts_at: machine.now,
            };
            let notification = Notification { at: machine.now, event: event.into() };
            let prefix = Recipient::Followers(AccountId::from_u128(1)).prefix();
            let name = [&prefix[..], &(1_000 + n as u64).to_be_bytes(), &[0; 4]].concat();
            machine.view.0.insert(name, crate::storage::codec::encode(&notification));
        }
        let inbox = Inbox { disabled_kinds: vec![Kind::DropScheduled], ..Inbox::default() };
        machine.view.0.insert(
            crate::storage::keys::of_id(crate::storage::keys::INBOX, READER.bytes()).to_vec(),
            crate::storage::codec::encode(&inbox),
        );
        let first = list(&machine.view, READER, None, 9).expect("in-memory reads do not fail");
        assert_eq!((first.notifications.len(), first.next), (0, Some((1_002, 0))));
        let rest = list(&machine.view, READER, first.next, 9).expect("in-memory reads do not fail");
        assert_eq!((drops_in(&rest), rest.next), (ids([1]), None));
    }

    /// Creators with a drop each, all followed by the reader.
    fn with_many(creators: u128) -> Machine {
        let mut machine = Machine::default();
        for n in 1..=creators {
            machine.run_unchecked(accounts::Command::Register(account(n, Role::Creator))).expect("it is free");
            machine.run_unchecked(products::Command::Create(product(n, n))).expect("the creator is allowed");
            let follow = Follow { follower_id: READER, creator_id: AccountId::from_u128(n) };
            machine.run_unchecked(follows::Command::Follow(follow)).expect("the creator exists");
        }
        for n in 1..=creators {
            schedule(&mut machine, n, n);
        }
        machine
    }

    #[test]
    fn each_step_reads_a_bounded_number_of_rows() {
        let machine = with_many(300);
        let mut query = InboxQuery::new(&machine.view, READER, None, 20).expect("in-memory reads do not fail");
        let (mut steps, mut page) = (0, None);
        while page.is_none() {
            let rows_read =
                machine.rows_scanned_by(|view| page = query.step(view).expect("in-memory reads do not fail"));
            assert!(rows_read <= SOURCES_PER_STEP * READ_AHEAD, "{rows_read} rows in one step");
            steps += 1;
        }
        assert_eq!(steps, (300 + 21_usize).div_ceil(SOURCES_PER_STEP));
        assert_eq!(drops_in(&page.expect("it exists")), ids((281..=300).rev()));
    }

    #[test]
    fn events_during_a_query_are_left_for_the_next_one() {
        let mut machine = with_many(100);
        let mut query = InboxQuery::new(&machine.view, READER, None, 9).expect("in-memory reads do not fail");
        assert_eq!(query.step(&machine.view).expect("in-memory reads do not fail"), None);
        // The first creator was read already, the other one was not.
        schedule(&mut machine, 201, 1);
        schedule(&mut machine, 202, 100);
        let page = loop {
            if let Some(page) = query.step(&machine.view).expect("in-memory reads do not fail") {
                break page;
            }
        };
        assert_eq!(drops_in(&page), ids((92..=100).rev()));
        let now = list(&machine.view, READER, None, 2).expect("in-memory reads do not fail");
        assert_eq!(drops_in(&now), ids([202, 201]));
    }
}
