//! The waitlists of one drop while an operation changes them. Waiters are written at once, and the counts at the end.

use std::collections::{BTreeMap, BTreeSet, VecDeque, btree_map};

use super::parked::{self, Parked};
use super::places::{self, FIRST_LATE};
use super::{FIRST_AFTER_DRAW, FIRST_BEHIND, Sequence, Waiter, Waitlist, WaitlistEntry, table};
use crate::claims::{self, Digest, Sources};
use crate::drops::{self, Drop, KeptUnits};
use crate::transaction::Tx;
use crate::{DropId, Entry, FatalError, Feature, View};

pub(super) struct Lists<'a> {
    /// As it was before the operation.
    drop: &'a Drop,
    rows: BTreeMap<u16, Waitlist>,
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

    pub(super) fn change(&mut self, view: &dyn View, item: u16) -> Result<&mut Waitlist, FatalError> {
        self.changed.insert(item);
        self.read(view, item)
    }

    /// Marks all waitlists with waiters as changed, so that the drop learns of them.
    pub(super) fn change_all(&mut self, view: &dyn View) -> Result<(), FatalError> {
        for (item, _) in table::waitlists(view, self.id(), usize::MAX)?.into_iter().filter(|(_, row)| row.waiting > 0) {
            self.change(view, item)?;
        }
        Ok(())
    }

    /// Whether an item whose waitlist was read has free units.
    pub(super) fn has_free_units(&self, tx: &mut Tx) -> Result<bool, FatalError> {
        for item in self.rows.keys() {
            if drops::free_units(tx, self.drop, *item)? > 0 {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// The free units of an item that a waiter at this place can get. Latecomers leave what is kept for entrants.
    pub(super) fn units_at(&mut self, tx: &mut Tx, item: u16, sequence: Sequence) -> Result<u64, FatalError> {
        let free = drops::free_units(tx, self.drop, item)?;
        if free == 0 || places::is_of_entrant(self.drop, sequence) {
            return Ok(free);
        }
        let kept = self.read(tx, item)?.kept.unwrap_or_default();
        Ok(if self.drop.head_start.is_some() { 0 } else { free.saturating_sub(kept) })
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
        // The rounds of an opening add waiters far behind those that were read.
        let last_read = self.pages.get(&item).and_then(VecDeque::back).filter(|_| tx.has(Feature::Picks));
        if last_read.is_none_or(|(last, _)| *last > sequence) {
            self.pages.remove(&item);
        }
        let row = self.change(tx, item)?;
        row.waiting += 1;
        row.first = row.first.min(sequence);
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
        row.next += 1;
        Ok(row.next - 1)
    }

    /// Puts the waiter of a pick at this place or the next free one, and returns that.
    pub(super) fn insert_pick(
        &mut self,
        tx: &mut Tx,
        (item, mut sequence): (u16, Sequence),
        waiter: &Waiter,
    ) -> Result<Sequence, FatalError> {
        while self.is_taken(tx, &[item], sequence)? {
            sequence += 1;
        }
        let row = self.for_new_pick(tx, item)?;
        if sequence >= FIRST_BEHIND {
            row.is_irregular = Some(true);
        }
        self.insert(tx, (item, sequence), waiter)?;
        Ok(sequence)
    }

    /// Takes the waiter of a pick from its waitlist, parked or not.
    pub(super) fn remove_pick(
        &mut self,
        tx: &mut Tx,
        spot: (u16, Sequence),
        sources: Option<Sources>,
    ) -> Result<(), FatalError> {
        self.take(tx, spot)?;
        self.bring_next_back(tx, spot.0, sources)
    }

    pub(super) fn count_further_places(&mut self, before: u64, now: u64) {
        self.further_places += now as i64 - before as i64;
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
        table::put_entry(
            tx,
            self.id(),
            waiter.account_id,
            &WaitlistEntry { item: items[0], sequence, offered: None, list: None },
        );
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
        if let Some(Parked { source, kept, .. }) = self.parked(tx, spot)? {
            parked::delete(tx, self.id(), spot, source);
            let row = self.change(tx, spot.0)?;
            row.parked = row.parked.map(less).filter(|parked| *parked > 0);
            row.kept = row.kept.map(|units| units - u64::from(kept.unwrap_or_default())).filter(|units| *units > 0);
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
            self.remove_pick(tx, (item, sequence), waiter.sources)?;
        }
        Ok(())
    }

    /// Parks a new waiter of one item.
    pub(super) fn insert_parked(&mut self, tx: &mut Tx, spot: (u16, Sequence), new: &Parked) -> Result<(), FatalError> {
        parked::put(tx, self.id(), spot, new);
        let row = self.change(tx, spot.0)?;
        *row.parked.get_or_insert_default() += 1;
        row.is_irregular = Some(true);
        if let Some(units) = new.kept {
            *row.kept.get_or_insert_default() += u64::from(units);
        }
        Ok(())
    }

    /// Parks a waiter of one item, whose turn it is.
    pub(super) fn park(&mut self, tx: &mut Tx, spot: (u16, Sequence), new: &Parked) -> Result<(), FatalError> {
        self.note_passed_over(tx, spot.1, &new.waiter);
        self.take(tx, spot)?;
        self.insert_parked(tx, spot, new)?;
        self.bring_next_back(tx, spot.0, new.waiter.sources)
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
    fn bring_next_back(&mut self, tx: &mut Tx, item: u16, sources: Option<Sources>) -> Result<(), FatalError> {
        for source in sources.unwrap_or_default().digests() {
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

    /// Brings back a waiter who is parked because of their own limit or wait.
    pub(super) fn unpark_at_limit(&mut self, tx: &mut Tx, spot: (u16, Sequence)) -> Result<(), FatalError> {
        if self.parked(tx, spot)?.is_some_and(|parked| parked.source.is_none()) {
            self.unpark(tx, spot)?;
        }
        Ok(())
    }

    fn unpark(&mut self, tx: &mut Tx, spot: (u16, Sequence)) -> Result<(), FatalError> {
        let missing = || FatalError::new("reading a waitlist", "a parked waiter does not exist");
        let Parked { waiter, .. } = self.parked(tx, spot)?.ok_or_else(missing)?;
        self.take(tx, spot)?;
        self.insert(tx, spot, &waiter)
    }

    /// Stores the counts, and tells the drop which items have waiters, unless it awaits its waiting room. Returns whether
    /// that has changed.
    pub(super) fn store(mut self, tx: &mut Tx, entry: &Entry) -> Result<bool, FatalError> {
        let mut demand = Vec::new();
        let mut kept = Vec::new();
        let mut is_told = false;
        for item in std::mem::take(&mut self.changed) {
            let row = self.rows[&item];
            table::put_waitlist(tx, self.id(), item, &row);
            let has_demand = self.has_demand(tx, item)?;
            if !self.drop.awaits_room() && has_demand != self.drop.is_waitlisted(item.into()) {
                demand.push((item, has_demand));
                is_told = true;
            }
            let units = row.kept.unwrap_or_default();
            if units != self.drop.kept_units(item.into()) {
                kept.push(KeptUnits { item, units });
            }
            // Earlier state versions write the drop for each item.
            if !tx.has(Feature::WaitingRooms) {
                drops::set_waitlist_demand(tx, entry, self.id(), &std::mem::take(&mut demand), &[])?;
            }
        }
        drops::set_waitlist_demand(tx, entry, self.id(), &demand, &kept)?;
        if self.further_places != 0 {
            let places = table::further_places(tx, self.id())?.checked_add_signed(self.further_places);
            table::put_further_places(tx, self.id(), places.expect("no count is ever negative"));
        }
        Ok(is_told)
    }

    /// Whether waiters keep an item from being sold. During the head start of the entrants, latecomers do not.
    fn has_demand(&mut self, view: &dyn View, item: u16) -> Result<bool, FatalError> {
        let drop = self.drop;
        if drop.head_start.is_none() {
            return Ok(self.read(view, item)?.waiting > 0);
        }
        Ok(self.first(view, item, 1)?.is_some_and(|(sequence, _)| places::is_of_entrant(drop, *sequence)))
    }
}
