//! The waitlists of one drop while an operation changes them. Waiters are written at once, and the counts at the end.

use std::collections::{BTreeMap, BTreeSet, VecDeque, btree_map};

use super::parked::{self, Parked};
use super::places::{self, FIRST_LATE};
use super::{FIRST_AFTER_DRAW, FIRST_BEHIND, Sequence, Spot, Waiter, Waitlist, table};
use crate::foundation::transaction::Tx;
use crate::selling::claims::{self, Digest, Sources};
use crate::selling::drops::{self, Drop, KeptUnits, Stage};
use crate::{DropId, Entry, FatalError, Feature, View};

pub(super) struct Lists<'a> {
    /// The drop as it was before the operation.
    drop: &'a Drop,
    /// The waitlists that were read, by item.
    rows: BTreeMap<u16, Waitlist>,
    /// The items whose waitlists have to be stored.
    changed: BTreeSet<u16>,
    /// The first waiters of each item, as far as they were read.
    pages: BTreeMap<u16, VecDeque<(Sequence, Waiter)>>,
    /// The change of [`table::further_places`].
    further_places: i64,
    /// Whether an entrant has got all that they want, and so goes without another of their picks.
    pub has_missed_pick: bool,
}

impl<'a> Lists<'a> {
    pub(super) fn new(drop: &'a Drop) -> Self {
        Lists {
            drop,
            rows: BTreeMap::new(),
            changed: BTreeSet::new(),
            pages: BTreeMap::new(),
            further_places: 0,
            has_missed_pick: false,
        }
    }

    pub(super) fn drop(&self) -> &'a Drop {
        self.drop
    }

    fn id(&self) -> DropId {
        self.drop.id
    }

    /// The items whose waitlists were read.
    pub(super) fn items(&self) -> Vec<u16> {
        self.rows.keys().copied().collect()
    }

    pub(super) fn read(&mut self, view: &dyn View, item: u16) -> Result<&mut Waitlist, FatalError> {
        Ok(match self.rows.entry(item) {
            btree_map::Entry::Occupied(row) => row.into_mut(),
            btree_map::Entry::Vacant(row) => row.insert(table::get(view, self.drop.id, item)?),
        })
    }

    /// Reads the waitlists of the items that have both waiters and free units.
    pub(super) fn read_with_free_units(&mut self, tx: &mut Tx) -> Result<(), FatalError> {
        for (item, _) in drops::free_waitlisted_units(tx, self.drop)? {
            self.read(tx, item)?;
        }
        Ok(())
    }

    pub(super) fn change(&mut self, view: &dyn View, item: u16) -> Result<&mut Waitlist, FatalError> {
        self.changed.insert(item);
        self.read(view, item)
    }

    /// Marks all waitlists with waiters as changed, so that the drop learns of them.
    pub(super) fn change_all(&mut self, view: &dyn View) -> Result<(), FatalError> {
        for (item, row) in table::waitlists(view, self.id(), usize::MAX)? {
            if row.waiting > 0 {
                self.change(view, item)?;
            }
        }
        Ok(())
    }

    /// Whether an item whose waitlist was read has free units.
    pub(super) fn has_free_units(&self, tx: &mut Tx) -> Result<bool, FatalError> {
        for &item in self.rows.keys() {
            if drops::free_units(tx, self.drop, item)? > 0 {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// The free units that a waiter at this spot can get.
    pub(super) fn units_at(&mut self, tx: &mut Tx, spot: Spot) -> Result<u64, FatalError> {
        let free = drops::free_units(tx, self.drop, spot.item)?;
        if free == 0 || places::is_of_entrant(self.drop, spot.sequence) {
            return Ok(free);
        }

        // Latecomers get nothing during the head start, and afterwards leave what is kept for parked entrants.
        let kept = self.read(tx, spot.item)?.kept.unwrap_or_default();
        if self.drop.head_start.is_some() {
            return Ok(0);
        }
        Ok(free.saturating_sub(kept))
    }

    /// The first waiter of an item. If no waiter of the item is read yet, it reads up to `page_size` of them.
    pub(super) fn first(
        &mut self,
        view: &dyn View,
        item: u16,
        page_size: usize,
    ) -> Result<Option<&(Sequence, Waiter)>, FatalError> {
        let id = self.id();
        let Waitlist { waiting, first, .. } = *self.read(view, item)?;

        let page = self.pages.entry(item).or_default();
        if page.is_empty() && waiting > 0 {
            *page = table::first_waiters(view, id, item, first, page_size)?.into();
            if page.is_empty() {
                return Err(FatalError::new("reading a waitlist", format!("{waiting} waiters of {id} do not exist")));
            }
        }
        Ok(page.front())
    }

    /// Puts a waiter into the waitlist of one item.
    pub(super) fn insert(&mut self, tx: &mut Tx, spot: Spot, waiter: &Waiter) -> Result<(), FatalError> {
        table::put_waiter(tx, self.id(), spot, waiter);

        // The rounds of an opening add waiters far behind those that were read, which leaves the page valid. Earlier
        // state versions always read it again, which can show in the stored `first`.
        let last_read = self.pages.get(&spot.item).and_then(VecDeque::back);
        let is_behind_page = last_read.is_some_and(|(last, _)| *last <= spot.sequence);
        if !is_behind_page || !tx.has(Feature::Picks) {
            self.pages.remove(&spot.item);
        }

        let row = self.change(tx, spot.item)?;
        row.waiting += 1;
        row.first = row.first.min(spot.sequence);
        Ok(())
    }

    /// The row of an item's waitlist, ready for a new waiter.
    fn for_new_pick(&mut self, view: &dyn View, item: u16) -> Result<&mut Waitlist, FatalError> {
        let has_entrants = self.drop.has_entrants();
        let row = self.change(view, item)?;

        if has_entrants {
            row.next = row.next.max(FIRST_LATE);
        }
        if row.total() == 0 {
            row.first = row.next;
        }
        Ok(row)
    }

    /// Takes the place at the end of an item's waitlist.
    pub(super) fn next_place(&mut self, view: &dyn View, item: u16) -> Result<Sequence, FatalError> {
        let row = self.for_new_pick(view, item)?;
        let sequence = row.next;
        row.next += 1;
        Ok(sequence)
    }

    /// Takes the last place that a buyer can get for an item. During the head start, an entrant's is before the latecomers.
    pub(super) fn next_place_for(&mut self, tx: &Tx, item: u16, is_entrant: bool) -> Result<Sequence, FatalError> {
        let sequence = self.next_place(tx, item)?;
        if tx.has(Feature::HeadStartPicks) && is_entrant && self.drop.head_start.is_some() {
            return Ok(places::added_by_entrant(sequence));
        }
        Ok(sequence)
    }

    /// Puts the waiter of a pick at this spot or the next free one, and returns its sequence number.
    pub(super) fn insert_pick(&mut self, tx: &mut Tx, mut spot: Spot, waiter: &Waiter) -> Result<Sequence, FatalError> {
        while self.is_taken(tx, spot)? {
            spot.sequence += 1;
        }

        let row = self.for_new_pick(tx, spot.item)?;
        if spot.sequence >= FIRST_BEHIND {
            row.is_irregular = Some(true);
        }

        self.insert(tx, spot, waiter)?;
        Ok(spot.sequence)
    }

    /// Takes the waiter of a pick from its waitlist, parked or not.
    pub(super) fn remove_pick(&mut self, tx: &mut Tx, spot: Spot, sources: Option<Sources>) -> Result<(), FatalError> {
        self.take(tx, spot)?;
        self.bring_next_back(tx, spot.item, sources)
    }

    pub(super) fn count_further_places(&mut self, before: u64, now: u64) {
        self.further_places += now as i64 - before as i64;
    }

    /// Whether a waiter has this spot, parked or not.
    pub(super) fn is_taken(&mut self, view: &dyn View, spot: Spot) -> Result<bool, FatalError> {
        Ok(table::has_waiter(view, self.id(), spot)? || self.parked(view, spot)?.is_some())
    }

    fn parked(&mut self, view: &dyn View, spot: Spot) -> Result<Option<Parked>, FatalError> {
        if self.read(view, spot.item)?.parked.is_none() {
            return Ok(None);
        }
        parked::get(view, self.id(), spot)
    }

    /// Takes a waiter from the waitlist of one item, parked or not.
    fn take(&mut self, tx: &mut Tx, spot: Spot) -> Result<(), FatalError> {
        if let Some(parked) = self.parked(tx, spot)? {
            return self.take_parked(tx, spot, &parked);
        }

        table::delete_waiter(tx, self.id(), spot);
        let index_in_page = self.remove_from_page(spot);

        let row = self.change(tx, spot.item)?;
        row.waiting = row.waiting.checked_sub(1).expect("no count is ever negative");
        if index_in_page == Some(0) {
            row.first = spot.sequence + 1;
        }
        Ok(())
    }

    fn take_parked(&mut self, tx: &mut Tx, spot: Spot, parked: &Parked) -> Result<(), FatalError> {
        parked::delete(tx, self.id(), spot, parked.source);

        let row = self.change(tx, spot.item)?;
        row.parked = subtract(row.parked, 1);
        row.kept = subtract(row.kept, parked.kept.unwrap_or_default().into());
        Ok(())
    }

    /// Returns the index that the waiter had in the page of its item, if it was read.
    fn remove_from_page(&mut self, spot: Spot) -> Option<usize> {
        let page = self.pages.get_mut(&spot.item)?;
        let index = page.iter().position(|(sequence, _)| *sequence == spot.sequence)?;
        page.remove(index);
        Some(index)
    }

    /// Parks a new waiter of one item.
    pub(super) fn insert_parked(&mut self, tx: &mut Tx, spot: Spot, parked: &Parked) -> Result<(), FatalError> {
        parked::put(tx, self.id(), spot, parked);

        let row = self.change(tx, spot.item)?;
        *row.parked.get_or_insert_default() += 1;
        row.is_irregular = Some(true);
        if let Some(units) = parked.kept {
            *row.kept.get_or_insert_default() += u64::from(units);
        }
        Ok(())
    }

    /// Parks a waiter of one item, whose turn it is.
    pub(super) fn park(&mut self, tx: &mut Tx, spot: Spot, parked: &Parked) -> Result<(), FatalError> {
        self.note_passed_over(tx, spot.sequence, &parked.waiter);
        self.take(tx, spot)?;
        self.insert_parked(tx, spot, parked)?;
        self.bring_next_back(tx, spot.item, parked.waiter.sources)
    }

    /// Marks a waiter who is an entrant in the first round, so that verifiers let others pass them.
    pub(super) fn note_passed_over(&self, tx: &mut Tx, sequence: Sequence, waiter: &Waiter) {
        if self.drop.has_entrants() && sequence < FIRST_AFTER_DRAW {
            parked::note_passed_over(tx, self.id(), waiter.account_id);
        }
    }

    /// Brings back the next parked waiter of each source, after a waiter with these sources has left an item's waitlist.
    /// Parked waiters of one source return one at a time, and the one who has left may have been the one before them.
    fn bring_next_back(&mut self, tx: &mut Tx, item: u16, sources: Option<Sources>) -> Result<(), FatalError> {
        for source in sources.unwrap_or_default().digests() {
            if self.read(tx, item)?.parked.is_none() || !self.has_room_for(tx, source)? {
                continue;
            }

            let Some(spot) = parked::first_of(tx, self.id(), source, item)? else { continue };
            if spot.item == item {
                self.unpark(tx, spot)?;
            }
        }
        Ok(())
    }

    /// Brings back the first parked waiter of a source for each item, if the source may hold more.
    pub(super) fn bring_back(&mut self, tx: &mut Tx, source: Digest) -> Result<(), FatalError> {
        let mut next_item = 0;
        while let Some(spot) = parked::first_of(tx, self.id(), source, next_item)? {
            if !self.has_room_for(tx, source)? {
                break;
            }

            self.unpark(tx, spot)?;
            next_item = spot.item + 1;
            tx.flush();
        }
        Ok(())
    }

    fn has_room_for(&self, tx: &mut Tx, source: Digest) -> Result<bool, FatalError> {
        if self.drop.stage() == Stage::Ended {
            return Ok(false);
        }
        Ok(claims::remaining_share(tx, self.drop, source, false)? > 0)
    }

    /// Brings back a waiter who is parked because of their own limit or wait.
    pub(super) fn unpark_at_limit(&mut self, tx: &mut Tx, spot: Spot) -> Result<(), FatalError> {
        if let Some(parked) = self.parked(tx, spot)?
            && parked.source.is_none()
        {
            self.unpark(tx, spot)?;
        }
        Ok(())
    }

    fn unpark(&mut self, tx: &mut Tx, spot: Spot) -> Result<(), FatalError> {
        let Some(parked) = self.parked(tx, spot)? else {
            return Err(FatalError::new("reading a waitlist", "a parked waiter does not exist"));
        };

        self.take_parked(tx, spot, &parked)?;
        self.insert(tx, spot, &parked.waiter)
    }

    /// Stores all changed waitlists, as [`store_items`](Self::store_items) does, and the number of further places.
    pub(super) fn store(mut self, tx: &mut Tx, entry: &Entry) -> Result<bool, FatalError> {
        let items = self.take_changed_items();
        let has_new_demand = self.store_items(tx, entry, items)?;

        if self.further_places != 0 {
            let places = table::further_places(tx, self.id())?.checked_add_signed(self.further_places);
            table::put_further_places(tx, self.id(), places.expect("no count is ever negative"));
        }
        Ok(has_new_demand)
    }

    pub(super) fn take_changed_items(&mut self) -> BTreeSet<u16> {
        std::mem::take(&mut self.changed)
    }

    /// Stores the counts of these items, and tells the drop which of them have waiters, unless it awaits its waiting room.
    /// Returns whether that has changed.
    pub(super) fn store_items(
        &mut self,
        tx: &mut Tx,
        entry: &Entry,
        items: impl IntoIterator<Item = u16>,
    ) -> Result<bool, FatalError> {
        let mut demand_changes = Vec::new();
        let mut kept_changes = Vec::new();

        for item in items {
            let row = self.rows[&item];
            table::put_waitlist(tx, self.id(), item, &row);

            let has_demand = self.has_demand(tx, item)?;
            if !self.drop.awaits_room() && has_demand != self.drop.is_waitlisted(item.into()) {
                demand_changes.push((item, has_demand));
            }

            let units = row.kept.unwrap_or_default();
            if units != self.drop.kept_units(item.into()) {
                kept_changes.push(KeptUnits { item, units });
            }
        }

        drops::set_waitlist_demand(tx, entry, self.id(), &demand_changes, &kept_changes)?;
        Ok(!demand_changes.is_empty())
    }

    /// Whether waiters keep an item from being sold. During the head start of the entrants, latecomers do not.
    fn has_demand(&mut self, view: &dyn View, item: u16) -> Result<bool, FatalError> {
        let drop = self.drop;
        if drop.head_start.is_none() {
            return Ok(self.read(view, item)?.waiting > 0);
        }

        let Some((sequence, _)) = self.first(view, item, 1)? else { return Ok(false) };
        Ok(places::is_of_entrant(drop, *sequence))
    }
}

/// Subtracts from a stored count, which is absent for 0.
fn subtract(count: Option<u64>, amount: u64) -> Option<u64> {
    let rest = count?.checked_sub(amount).expect("no count is ever negative");
    if rest == 0 { None } else { Some(rest) }
}
