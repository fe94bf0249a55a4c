//! The waitlists of one drop while an operation changes them. Waiters are written at once, and the counts at the end.

use std::collections::{BTreeMap, BTreeSet, VecDeque, btree_map};

use super::parked::{self, Parked};
use super::{FIRST_AFTER_DRAW, FIRST_BEHIND, Sequence, Waiter, Waitlist, WaitlistEntry, table};
use crate::claims::{self, Digest};
use crate::drops::{self, Drop};
use crate::transaction::Tx;
use crate::{DropId, Entry, FatalError, View};

pub(super) struct Lists<'a> {
    /// As it was before the operation.
    drop: &'a Drop,
    rows: BTreeMap<u16, Waitlist>,
    changed: BTreeSet<u16>,
    /// The first waiters of each item, as far as they were read.
    pages: BTreeMap<u16, VecDeque<(Sequence, Waiter)>>,
}

impl<'a> Lists<'a> {
    pub(super) fn new(drop: &'a Drop) -> Self {
        Lists { drop, rows: BTreeMap::new(), changed: BTreeSet::new(), pages: BTreeMap::new() }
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

    pub(super) fn change(&mut self, view: &dyn View, item: u16) -> Result<&mut Waitlist, FatalError> {
        self.changed.insert(item);
        self.read(view, item)
    }

    /// The first waiter of an item. If none is read yet, `page_size` are.
    pub(super) fn first(
        &mut self,
        view: &dyn View,
        item: u16,
        page_size: usize,
    ) -> Result<Option<&(Sequence, Waiter)>, FatalError> {
        let (drop, Waitlist { waiting, first, .. }) = (self.id(), *self.read(view, item)?);
        let page = self.pages.entry(item).or_default();
        if page.is_empty() && waiting > 0 {
            *page = table::first_waiters(view, drop, item, first, page_size)?.into();
            if page.is_empty() {
                return Err(FatalError::new("reading a waitlist", format!("{waiting} waiters of {drop} do not exist")));
            }
        }
        Ok(page.front())
    }

    /// Puts a waiter into the waitlist of one item.
    pub(super) fn insert(
        &mut self,
        tx: &mut Tx,
        (item, sequence): (u16, Sequence),
        waiter: &Waiter,
    ) -> Result<(), FatalError> {
        table::put_waiter(tx, self.id(), (item, sequence), waiter);
        self.pages.remove(&item);
        let row = self.change(tx, item)?;
        row.waiting += 1;
        row.first = row.first.min(sequence);
        Ok(())
    }

    /// Puts a waiter into the waitlists of all its choices, at this sequence number or the next free one.
    pub(super) fn add(
        &mut self,
        tx: &mut Tx,
        (item, mut sequence): (u16, Sequence),
        waiter: &Waiter,
    ) -> Result<(), FatalError> {
        let items = waiter.items(item);
        while self.is_taken(tx, &items, sequence)? {
            sequence += 1;
        }
        for item in &items {
            self.insert(tx, (*item, sequence), waiter)?;
        }
        table::put_entry(tx, self.id(), waiter.account_id, &WaitlistEntry { item: items[0], sequence, offered: None });
        Ok(())
    }

    /// [`add`](Self::add) for an entrant of a draw or a waiting room. Those who join later are behind all of them.
    pub(super) fn add_entrant(
        &mut self,
        tx: &mut Tx,
        spot: (u16, Sequence),
        waiter: &Waiter,
    ) -> Result<(), FatalError> {
        for item in waiter.items(spot.0) {
            self.change(tx, item)?.next = FIRST_AFTER_DRAW;
        }
        self.add(tx, spot, waiter)
    }

    fn is_taken(&mut self, view: &dyn View, items: &[u16], sequence: Sequence) -> Result<bool, FatalError> {
        for item in items {
            if table::has_waiter(view, self.id(), *item, sequence)? || self.parked(view, (*item, sequence))?.is_some() {
                return Ok(true);
            }
        }
        Ok(false)
    }

    fn parked(&mut self, view: &dyn View, spot: (u16, Sequence)) -> Result<Option<Parked>, FatalError> {
        if self.read(view, spot.0)?.parked.is_none() {
            return Ok(None);
        }
        parked::get(view, self.id(), spot)
    }

    /// Takes a waiter from the waitlist of one item, parked or not.
    fn take(&mut self, tx: &mut Tx, spot: (u16, Sequence)) -> Result<(), FatalError> {
        let less = |count: u64| count.checked_sub(1).expect("no count is ever negative");
        if let Some(Parked { source, .. }) = self.parked(tx, spot)? {
            parked::delete(tx, self.id(), spot, source);
            let row = self.change(tx, spot.0)?;
            row.parked = row.parked.map(less).filter(|parked| *parked > 0);
            return Ok(());
        }
        table::delete_waiter(tx, self.id(), spot);
        let is_first = self.pages.get_mut(&spot.0).is_some_and(|page| {
            let index = page.iter().position(|(sequence, _)| *sequence == spot.1);
            index.is_some_and(|index| page.remove(index).is_some() && index == 0)
        });
        let row = self.change(tx, spot.0)?;
        row.waiting = less(row.waiting);
        if is_first {
            row.first = spot.1 + 1;
        }
        Ok(())
    }

    /// Takes a waiter from the waitlists of all its choices. The caller changes its entry.
    pub(super) fn remove(
        &mut self,
        tx: &mut Tx,
        (item, sequence): (u16, Sequence),
        waiter: &Waiter,
    ) -> Result<(), FatalError> {
        for item in waiter.items(item) {
            self.take(tx, (item, sequence))?;
            self.bring_next_back(tx, item, waiter)?;
        }
        Ok(())
    }

    /// Parks a new waiter of one item.
    pub(super) fn insert_parked(&mut self, tx: &mut Tx, spot: (u16, Sequence), new: &Parked) -> Result<(), FatalError> {
        parked::put(tx, self.id(), spot, new);
        let row = self.change(tx, spot.0)?;
        (row.parked, row.is_irregular) = (Some(row.parked.unwrap_or_default() + 1), Some(true));
        Ok(())
    }

    /// Parks a waiter of one item, whose turn it is.
    pub(super) fn park(&mut self, tx: &mut Tx, spot: (u16, Sequence), new: &Parked) -> Result<(), FatalError> {
        self.note_passed_over(tx, spot.1, &new.waiter);
        self.take(tx, spot)?;
        self.insert_parked(tx, spot, new)?;
        self.bring_next_back(tx, spot.0, &new.waiter)
    }

    /// Moves a waiter behind all who were not moved, also those who join later. Moved waiters keep their order.
    pub(super) fn move_behind(
        &mut self,
        tx: &mut Tx,
        (item, sequence): (u16, Sequence),
        waiter: &Waiter,
    ) -> Result<(), FatalError> {
        let offset = match sequence.checked_sub(FIRST_AFTER_DRAW) {
            Some(later) => (FIRST_AFTER_DRAW >> 2) + later,
            None if self.read(tx, item)?.next >= FIRST_AFTER_DRAW => sequence >> 2,
            None => sequence,
        };
        self.note_passed_over(tx, sequence, waiter);
        self.remove(tx, (item, sequence), waiter)?;
        for item in waiter.items(item) {
            self.change(tx, item)?.is_irregular = Some(true);
        }
        self.add(tx, (item, FIRST_BEHIND + offset), waiter)
    }

    fn note_passed_over(&self, tx: &mut Tx, sequence: Sequence, waiter: &Waiter) {
        if sequence < FIRST_AFTER_DRAW && (self.drop.has_room() || self.drop.draw.is_some()) {
            parked::note_passed_over(tx, self.id(), waiter.account_id);
        }
    }

    /// A waiter who has left the waitlist of an item may have stood for the parked ones of its sources.
    fn bring_next_back(&mut self, tx: &mut Tx, item: u16, left: &Waiter) -> Result<(), FatalError> {
        for source in left.sources.unwrap_or_default().digests() {
            if self.read(tx, item)?.parked.is_some()
                && self.has_room_for(tx, source)?
                && let Some(spot) = parked::first_of(tx, self.id(), source, item)?.filter(|spot| spot.0 == item)
            {
                self.unpark(tx, spot)?;
            }
        }
        Ok(())
    }

    /// Brings back the first parked waiter of a source for each item, if the source may hold more.
    pub(super) fn bring_back(&mut self, tx: &mut Tx, source: Digest) -> Result<(), FatalError> {
        let mut from = 0;
        while let Some(spot) = parked::first_of(tx, self.id(), source, from)?
            && self.has_room_for(tx, source)?
        {
            self.unpark(tx, spot)?;
            from = spot.0 + 1;
            tx.flush();
        }
        Ok(())
    }

    fn has_room_for(&self, tx: &mut Tx, source: Digest) -> Result<bool, FatalError> {
        Ok(self.drop.stage() != drops::Stage::Ended && claims::remaining_share(tx, self.drop, source, false)? > 0)
    }

    fn unpark(&mut self, tx: &mut Tx, spot: (u16, Sequence)) -> Result<(), FatalError> {
        let missing = || FatalError::new("reading a waitlist", "a parked waiter does not exist");
        let Parked { waiter, .. } = self.parked(tx, spot)?.ok_or_else(missing)?;
        self.take(tx, spot)?;
        self.insert(tx, spot, &waiter)
    }

    /// Stores the counts, and tells the drop which items have waiters, unless it awaits its waiting room. Returns whether
    /// that has changed.
    pub(super) fn store(self, tx: &mut Tx, entry: &Entry) -> Result<bool, FatalError> {
        let (mut demand, mut is_told) = (Vec::new(), false);
        for item in &self.changed {
            let row = &self.rows[item];
            table::put_waitlist(tx, self.id(), *item, row);
            if !self.drop.awaits_room() && (row.waiting > 0) != self.drop.is_waitlisted(usize::from(*item)) {
                demand.push((*item, row.waiting > 0));
                is_told = true;
            }
            // Earlier state versions write the drop for each item.
            if !tx.has_waiting_rooms {
                drops::set_waitlist_demand(tx, entry, self.id(), &std::mem::take(&mut demand))?;
            }
        }
        drops::set_waitlist_demand(tx, entry, self.id(), &demand)?;
        Ok(is_told)
    }
}
