//! A buyer's list of picks in a drop.
//!
//! The list is stored once, in the account's entry. Each pick that waits is a waiter in the waitlist of its item, with a
//! place of its own: a pick that is added later passes nobody, and the others lose nothing by it.

use minicbor::{Decode, Encode};

use super::lists::Lists;
use super::{Sequence, Spot, Waiter, WaitlistEntry, exceptions, guests, places, setbacks, table, version_6};
use crate::foundation::transaction::Tx;
use crate::selling::claims::Sources;
use crate::selling::drops::{Drop, RANKS};
use crate::selling::orders;
use crate::{AccountId, DropId, FatalError, OrderId, Timestamp, View};

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct PickList {
    /// In order of preference. Each item occurs once.
    #[n(0)]
    pub picks: Vec<Pick>,
    /// How many more picks may get their first units.
    #[n(1)]
    pub turns_left: u32,
    /// Whether units join the buyer's open order. Otherwise each pick gets an order of its own.
    #[n(2)]
    pub joins_cart: bool,
    /// Present for an entrant of the drop's draw or waiting room.
    #[n(3)]
    pub rank: Option<Rank>,
    /// The id of the first order. Those of further orders are derived from it.
    #[n(4)]
    pub order_id: OrderId,
    /// The order that got units last.
    #[n(5)]
    pub last_offer: Option<OrderId>,
    #[n(6)]
    pub joined_at: Timestamp,
    /// Absent once no pick waits, so that no digest outlasts the drop.
    #[n(7)]
    pub sources: Option<Sources>,
    /// Whether the email address was not confirmed when the buyer joined.
    #[n(8)]
    pub is_unconfirmed: bool,
    /// The log index of the last change by the buyer.
    #[n(9)]
    pub version: u64,
    /// Whether it was made from the rows of an earlier state version, and is not stored yet.
    #[cbor(skip)]
    pub is_converted: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub struct Pick {
    /// The index of the item in the stock.
    #[n(0)]
    pub item: u16,
    /// The units wanted, with those that were offered.
    #[n(1)]
    pub quantity: u32,
    #[n(2)]
    pub offered: u32,
    /// Its place, while it waits.
    #[n(3)]
    pub sequence: Option<Sequence>,
    /// The order that got its latest units.
    #[n(4)]
    pub order_id: Option<OrderId>,
    /// When its wait began, if not with the list's.
    #[n(5)]
    pub waits_since: Option<Timestamp>,
}

/// What a draw or a waiting room has given an entrant.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub struct Rank {
    /// The place in the first round.
    #[n(0)]
    pub place: Sequence,
    /// The rounds in which the entrant has had a turn.
    #[n(1)]
    pub turns: u32,
    /// How many picks the published entry asks for. Any further ones wait with the latecomers.
    #[n(2)]
    pub rounds: u32,
}

impl Rank {
    /// Whether the published entry asks for a further round.
    pub(super) fn has_rounds_left(&self) -> bool {
        self.turns < self.rounds
    }
}

impl Pick {
    /// A pick without a place.
    pub fn new(item: u16, quantity: u32) -> Self {
        Pick { item, quantity, offered: 0, sequence: None, order_id: None, waits_since: None }
    }

    /// The units that were not offered yet.
    pub fn missing(&self) -> u32 {
        self.quantity.saturating_sub(self.offered)
    }

    pub(super) fn is_waiting(&self) -> bool {
        self.sequence.is_some()
    }

    /// Whether it waits behind all others, because of the unpaid holds of its source.
    pub fn is_moved_back(&self) -> bool {
        self.sequence.is_some_and(|sequence| sequence >= places::FIRST_BEHIND)
    }

    /// Whether some of its units were offered.
    pub fn is_begun(&self) -> bool {
        self.offered > 0
    }

    /// The order with the units that it got last.
    pub(crate) fn last_order(&self, view: &dyn View) -> Result<Option<orders::Order>, FatalError> {
        let Some(id) = self.order_id else { return Ok(None) };
        orders::get(view, id)
    }

    /// Its item and its place, while it waits.
    pub(super) fn spot(&self) -> Option<Spot> {
        Some(Spot { item: self.item, sequence: self.sequence? })
    }
}

impl PickList {
    pub fn waiting(&self) -> impl Iterator<Item = &Pick> {
        self.picks.iter().filter(|pick| pick.is_waiting())
    }

    pub fn is_waiting(&self) -> bool {
        self.waiting().next().is_some()
    }

    pub fn pick(&self, item: u16) -> Option<&Pick> {
        self.picks.iter().find(|pick| pick.item == item)
    }

    /// How many of the waiting picks the buyer can still get.
    pub fn up_to(&self) -> u32 {
        let waiting = self.waiting().count() as u32;
        let begun = self.waiting().filter(|pick| pick.is_begun()).count() as u32;
        waiting.min(begun + self.turns_left)
    }

    /// The waiters that it adds to the counts of the waitlists, beyond one.
    pub(crate) fn further_places(&self) -> u64 {
        // The choices of earlier state versions were never counted.
        if self.is_converted {
            return 0;
        }
        self.waiting().count().saturating_sub(1) as u64
    }

    fn waiter(&self, account_id: AccountId, pick: &Pick) -> Waiter {
        Waiter {
            account_id,
            order_id: self.order_id,
            quantity: pick.missing(),
            joined_at: self.joined_at,
            choices: None,
            sources: self.sources,
            is_unconfirmed: self.is_unconfirmed.then_some(true),
        }
    }
}

/// The picks of an account in a drop, in any state version. Before the opening of a waiting room their places are secret.
pub fn list_of(view: &dyn View, drop: DropId, account: AccountId) -> Result<Option<PickList>, FatalError> {
    let Some(entry) = table::account_entry(view, drop, account)? else { return Ok(None) };
    match entry.list {
        Some(list) => Ok(Some(*list)),
        None => converted(view, drop, &entry).map(Some),
    }
}

/// The list of a waiter who has joined before state version 6, and wants one of their choices.
fn converted(view: &dyn View, drop: DropId, entry: &WaitlistEntry) -> Result<PickList, FatalError> {
    let mut rank = None;
    if RANKS.contains(&entry.sequence) {
        rank = Some(Rank { place: entry.sequence, turns: 0, rounds: 1 });
    }

    if let Some(order_id) = entry.offered {
        let Some(order) = orders::get(view, order_id)? else {
            return Err(FatalError::new("reading an offer", format!("{order_id} does not exist")));
        };
        let quantity = order.as_first_held().quantity;
        let pick = Pick { offered: quantity, order_id: Some(order_id), ..Pick::new(entry.item, quantity) };

        return Ok(PickList {
            picks: vec![pick],
            turns_left: 0,
            joins_cart: false,
            rank,
            order_id,
            last_offer: Some(order_id),
            joined_at: order.created_at,
            sources: None,
            is_unconfirmed: false,
            version: 1,
            is_converted: true,
        });
    }

    let waiter = table::waiter(view, drop, Spot { item: entry.item, sequence: entry.sequence })?;
    let mut picks = Vec::new();
    for item in waiter.items(entry.item) {
        picks.push(Pick { sequence: Some(entry.sequence), ..Pick::new(item, waiter.quantity) });
    }

    Ok(PickList {
        picks,
        turns_left: 1,
        joins_cart: false,
        rank,
        order_id: waiter.order_id,
        last_offer: None,
        joined_at: waiter.joined_at,
        sources: waiter.sources,
        is_unconfirmed: waiter.is_unconfirmed.is_some(),
        version: 1,
        is_converted: true,
    })
}

/// Stores an account's list, and moves the waiters of the picks that differ from `before`.
pub(super) fn save(
    tx: &mut Tx,
    lists: &mut Lists,
    account: AccountId,
    before: Option<&PickList>,
    mut list: PickList,
) -> Result<(), FatalError> {
    setbacks::apply(tx, lists.drop(), account, before, &mut list)?;

    if let Some(before) = before {
        exceptions::mark_if_departed(tx, lists.drop(), account, before, &list)?;

        for old in &before.picks {
            let Some(spot) = old.spot() else { continue };
            if !list.picks.contains(old) {
                lists.remove_pick(tx, spot, before.sources)?;
            }
        }
    }

    for index in 0..list.picks.len() {
        let pick = list.picks[index];
        let Some(spot) = pick.spot() else { continue };
        if before.is_some_and(|before| before.picks.contains(&pick)) {
            continue;
        }

        let waiter = list.waiter(account, &pick);
        list.picks[index].sequence = Some(lists.insert_pick(tx, spot, &waiter)?);
    }

    list.is_converted = false;
    lists.count_further_places(before.map_or(0, PickList::further_places), list.further_places());

    store_entry(tx, lists.drop(), account, list);
    Ok(())
}

/// Stores an account's entry, or deletes it if the list has nothing left to tell. The waiters stay as they are.
pub(super) fn store_entry(tx: &mut Tx, drop: &Drop, account: AccountId, mut list: PickList) {
    guests::update_index(tx, drop.id, account, &list);

    if !list.is_waiting() {
        list.sources = None;

        // Entrants stay known, because what is left after the opening may be for them only.
        let is_entrant = list.rank.is_some() && drop.is_after_entries();
        if list.last_offer.is_none() && !is_entrant {
            table::delete_entry(tx, drop.id, account);
            return;
        }
    }

    let item = list.waiting().next().map_or(0, |pick| pick.item);
    let sequence = list.rank.map_or(0, |rank| rank.place);
    let entry = WaitlistEntry { item, sequence, offered: list.last_offer, list: Some(Box::new(list)) };
    table::put_entry(tx, drop.id, account, &entry);
}

/// Ends the wait of all picks of an account.
pub(super) fn end_all(tx: &mut Tx, lists: &mut Lists, account: AccountId, before: &PickList) -> Result<(), FatalError> {
    end_picks(tx, lists, account, before, |_| true)
}

/// Ends the wait of the picks that `ends` selects.
pub(super) fn end_picks(
    tx: &mut Tx,
    lists: &mut Lists,
    account: AccountId,
    before: &PickList,
    ends: impl Fn(&Pick) -> bool,
) -> Result<(), FatalError> {
    let mut list = before.clone();
    for pick in &mut list.picks {
        let Some(sequence) = pick.sequence else { continue };
        if ends(pick) {
            pick.sequence = None;
            version_6::note_exception(tx, lists.drop(), account, sequence);
        }
    }

    if list == *before {
        return Ok(());
    }
    save(tx, lists, account, Some(before), list)
}
