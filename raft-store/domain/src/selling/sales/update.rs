//! Derives the rows of the paid orders that a log entry has changed.

use std::collections::btree_map::Entry as MapEntry;
use std::collections::{BTreeMap, BTreeSet};

use super::customers::{Customer, CustomerKey};
use super::{Counts, Filter, ItemSales, Mode, Sale, backfill, buyers, items, renamed, table};
use crate::books::earnings::{self, DayFigures, Proceeds, Totals};
use crate::books::journal;
use crate::books::payments::{self, Payment};
use crate::foundation::transaction::Tx;
use crate::operating::backups;
use crate::selling::drops::{self, Drop};
use crate::selling::orders::{self, Order, Status};
use crate::storage::view::Row;
use crate::storage::{codec, rows};
use crate::{AccountId, DropId, Entry, FatalError, Feature, OrderId, View};

/// What a command has changed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Changed {
    /// The name or the email address of an account, which its orders show.
    Buyer(AccountId),
    /// The title or the pickup place of a drop, which its orders show.
    Drop(DropId),
    /// A paid order, its payment, its address or its shipments.
    Order(OrderId),
}

/// Writes the rows of what the commands of an entry have changed, after the last of them. Reads nothing if they have
/// changed no paid order.
pub(crate) fn update(tx: &mut Tx, entry: &Entry) -> Result<(), FatalError> {
    // A tick also calls this between its tasks, and the sums need the rows of what it has changed until then.
    super::enter_in_journal(tx, entry)?;

    let changes = tx.take_sale_changes();
    if changes.is_empty() || !Feature::SalesIndex.is_active(tx)? {
        return Ok(());
    }
    let mut ids = BTreeSet::new();
    for changed in BTreeSet::from_iter(changes) {
        match changed {
            Changed::Buyer(buyer) => ids.extend(buyers::begin(tx, entry, buyer)?),
            Changed::Drop(drop) => ids.extend(renamed::begin(tx, drop)?),
            Changed::Order(id) => ids.extend([id]),
        }
    }
    if Feature::CompleteSaleChanges.is_active(tx)? {
        ids.extend(in_changed_parcels(tx, &ids)?);
    }
    let (mut sums, mut modes) = (Sums::default(), None);
    let counts_items = Feature::ItemSales.is_active(tx)?;
    let mut needs_backup = false;
    for id in ids {
        let Some((order, payment)) = paid_order(tx, id)? else { continue };
        let drop = drops::get_cached(tx, order.drop_id)?.ok_or_else(|| without_drop(id))?;
        let before = table::get(tx, id)?;
        let derived = derive(tx, &drop, &order, &payment)?;
        let (mode, main_drop_id) = match &before {
            Some(before) => (before.mode, before.main_drop_id),
            None if derived.is_in_journal.is_some() => (derived.mode, drop.main_drop_id),
            None => (Mode::of(tx, &mut modes, &payment)?, drop.main_drop_id),
        };
        let items = counts_items.then(|| items::of_order(&order, &payment));
        let sale = Sale { changed_index: entry.index, mode, main_drop_id, items, ..derived };
        let old_keys = before.as_ref().map(|before| index_keys(id, before)).unwrap_or_default();
        let new_keys = index_keys(id, &sale);
        old_keys.difference(&new_keys).for_each(|key| tx.delete(key));
        new_keys.difference(&old_keys).for_each(|key| tx.put_empty(key));
        tx.put(table::sale_key(id), &sale);
        if before.as_ref().is_none_or(|before| !counts_alike(before, &sale)) {
            if let Some(before) = &before {
                sums.add(Some(&*tx), before, -1)?;
            }
            sums.add(Some(&*tx), &sale, 1)?;
            needs_backup = true;
        }
        if counts_items {
            let counted = before.as_ref().filter(|before| before.items.is_some());
            sums.change_customer(Some(&*tx), &order, counted, &sale)?;
        }
        if before.as_ref().is_none_or(|before| before.items != sale.items) {
            if let Some(before) = &before {
                sums.add_items(Some(&*tx), before, -1)?;
            }
            sums.add_items(Some(&*tx), &sale, 1)?;
        }
        tx.flush();
    }
    if needs_backup {
        backups::note_sale(tx, entry)?;
    }
    for (key, value) in sums.into_rows() {
        match value {
            Some(value) => tx.put_bytes(key, &value),
            None => tx.delete(key),
        }
    }
    tx.flush();
    Ok(())
}

/// The orders that share a parcel with one of these that has just become confirmed, or ceased to be. A sale names the
/// confirmed orders in its parcel.
fn in_changed_parcels(view: &dyn View, ids: &BTreeSet<OrderId>) -> Result<Vec<OrderId>, FatalError> {
    let mut others = Vec::new();
    for id in ids {
        let Some(order) = orders::get(view, *id)? else { continue };
        if order.shipping.is_none() {
            continue;
        }
        let was_confirmed = table::get(view, *id)?.is_some_and(|sale| sale.is_in(Filter::Confirmed));
        if was_confirmed != (order.status == Status::Confirmed) {
            others.extend(orders::same_parcel(view, &order)?.iter().map(|other| other.id));
        }
    }
    Ok(others)
}

/// An order with its payment, if it is a sale. A late charge is none: the buyer got no units.
fn paid_order(view: &dyn View, id: OrderId) -> Result<Option<(Order, Payment)>, FatalError> {
    let Some(order) = orders::get(view, id)?.filter(|order| order.status.is_paid()) else { return Ok(None) };
    Ok(payments::get(view, id)?.filter(|payment| payment.cancel_reason.is_none()).map(|payment| (order, payment)))
}

/// The row of an order, without the fields that depend on when it is written.
fn derive(view: &dyn View, drop: &Drop, order: &Order, payment: &Payment) -> Result<Sale, FatalError> {
    let history = payments::history(view, order.id)?;
    let lists = Filter::ALL.into_iter().filter(|filter| filter.accepts(order, payment)).map(Filter::bit).sum();

    let rows = if payment.charged() > 0 { journal::of_order(view, order.id)? } else { Vec::new() };
    let days = if rows.is_empty() {
        earnings::figures_by_day(drop, order, payment, &history)
    } else {
        let mut totals: BTreeMap<u32, Totals> = BTreeMap::new();
        for row in &rows {
            *totals.entry(row.day).or_default() += row.totals;
        }
        Proceeds::new(drop, order, payment).figures(totals)
    };

    Ok(Sale {
        creator_id: drop.creator_id,
        drop_id: drop.id,
        paid_at: history.charged_at.unwrap_or(payment.started_at),
        changed_index: 0,
        lists,
        currency: payment.amount.currency,
        mode: rows.first().map_or(Mode::Test, |row| row.mode),
        days,
        is_in_journal: (!rows.is_empty()).then_some(true),
        main_drop_id: None,
        items: None,
        pickup_at: order.slot().filter(|_| Filter::Confirmed.accepts(order, payment)).map(|slot| slot.starts_at),
    })
}

/// Whether both add the same to the lengths of lists and to earnings.
fn counts_alike(one: &Sale, other: &Sale) -> bool {
    one.lists == other.lists && one.days == other.days && one.is_in_journal == other.is_in_journal
}

/// The keys of an order in all lists and among the changes.
fn index_keys(id: OrderId, sale: &Sale) -> BTreeSet<Vec<u8>> {
    let mut keys = BTreeSet::from([table::change_key(sale.creator_id, (sale.changed_index, id))]);
    for filter in Filter::ALL.into_iter().filter(|filter| sale.is_in(*filter)) {
        keys.extend(sale.scopes().map(|scope| table::list_key(scope, filter, (sale.paid_at, id))));
    }
    if let Some(at) = sale.pickup_at {
        keys.extend(sale.scopes().map(|scope| table::pickup_key(scope, (at, id))));
    }
    keys
}

fn without_drop(id: OrderId) -> FatalError {
    FatalError::new("indexing a sale", format!("{id} has no drop"))
}

/// The rows that many orders share, by key. Each is read and written once per entry.
#[derive(Default)]
struct Sums {
    counts: BTreeMap<Vec<u8>, Counts>,
    days: BTreeMap<Vec<u8>, DayFigures>,
    items: BTreeMap<Vec<u8>, ItemSales>,
    customers: BTreeMap<CustomerKey, ChangedCustomer>,
}

struct ChangedCustomer {
    customer: Customer,
    /// The first order under which the list has the customer so far.
    listed_under: Option<OrderId>,
}

impl ChangedCustomer {
    /// `None` for a place in the list that the customer has left.
    fn into_rows(self, key: CustomerKey) -> Vec<(Vec<u8>, Option<Vec<u8>>)> {
        let mut rows = vec![(key.row(), Some(codec::encode(&self.customer)))];
        if self.listed_under != Some(self.customer.first_order_id) {
            rows.extend(self.listed_under.map(|order| (key.in_list(order), None)));
            rows.push((key.in_list(self.customer.first_order_id), Some(Vec::new())));
        }
        rows
    }
}

impl Sums {
    /// Adds an order to the rows in `stored`, or removes it if `sign` is -1.
    fn add(&mut self, stored: Option<&dyn View>, sale: &Sale, sign: i64) -> Result<(), FatalError> {
        for scope in sale.scopes() {
            let counts = cached(&mut self.counts, stored, table::counts_key(scope))?;
            Filter::ALL.into_iter().filter(|filter| sale.is_in(*filter)).for_each(|filter| counts.add(filter, sign));
            for (day, figures) in &sale.days {
                let key = table::day_key(scope, *day, sale.currency, sale.mode);
                cached(&mut self.days, stored, key)?.add(figures, sign);
            }
        }

        if sale.is_in_journal.is_some() {
            for (day, figures) in &sale.days {
                cached(&mut self.days, stored, table::month_key(sale, *day))?.add(figures, sign);
            }
        }
        Ok(())
    }

    /// The same for the sales of its items.
    fn add_items(&mut self, stored: Option<&dyn View>, sale: &Sale, sign: i64) -> Result<(), FatalError> {
        for drop in std::iter::once(sale.drop_id).chain(sale.main_drop_id) {
            for item in sale.items.iter().flatten() {
                cached(&mut self.items, stored, items::item_key(drop, &item.sku))?.add(item, sign);
            }
        }
        Ok(())
    }

    /// Replaces what an order has added to its customer so far, if that differs.
    fn change_customer(
        &mut self,
        stored: Option<&dyn View>,
        order: &Order,
        counted: Option<&Sale>,
        sale: &Sale,
    ) -> Result<(), FatalError> {
        let is_confirmed = sale.is_in(Filter::Confirmed);
        if counted.is_some_and(|counted| counted.is_in(Filter::Confirmed) == is_confirmed && counted.days == sale.days)
        {
            return Ok(());
        }
        let changed = match self.customers.entry(CustomerKey { creator: sale.creator_id, buyer: order.buyer_id }) {
            MapEntry::Occupied(known) => known.into_mut(),
            MapEntry::Vacant(new) => {
                let row = stored.map(|view| new.key().read(view)).transpose()?.flatten();
                let listed_under = row.as_ref().map(|customer| customer.first_order_id);
                new.insert(ChangedCustomer { customer: row.unwrap_or_else(|| Customer::new(order.id)), listed_under })
            }
        };
        if let Some(counted) = counted {
            changed.customer.add(order.id, counted, -1);
        }
        changed.customer.add(order.id, sale, 1);
        Ok(())
    }

    /// `None` for a day on which no money has moved after all, and for an item of which nothing stays sold.
    fn into_rows(self) -> impl Iterator<Item = (Vec<u8>, Option<Vec<u8>>)> {
        let counts = self.counts.into_iter().map(|(key, counts)| (key, Some(codec::encode(&counts))));
        let items = self.items.into_iter().map(|(key, item)| (key, (!item.is_empty()).then(|| codec::encode(&item))));
        let days = self.days.into_iter();
        counts
            .chain(items)
            .chain(self.customers.into_iter().flat_map(|(key, changed)| changed.into_rows(key)))
            .chain(days.map(|(key, day)| (key, (day != DayFigures::default()).then(|| codec::encode(&day)))))
    }
}

fn cached<'a, T: Default + for<'b> minicbor::Decode<'b, ()>>(
    rows: &'a mut BTreeMap<Vec<u8>, T>,
    stored: Option<&dyn View>,
    key: Vec<u8>,
) -> Result<&'a mut T, FatalError> {
    Ok(match rows.entry(key) {
        MapEntry::Occupied(known) => known.into_mut(),
        MapEntry::Vacant(new) => {
            let row = stored.map(|view| rows::read_row(view, new.key(), "a sum of sales")).transpose()?;
            new.insert(row.flatten().unwrap_or_default())
        }
    })
}

/// The rows that follow from all orders, in the order of their keys, for invariant checks. Until the backfill is
/// complete, only from those that have a row.
pub(crate) fn expected_rows(view: &dyn View) -> Result<Vec<Row>, FatalError> {
    let (mut rows, mut sums, is_complete) = (BTreeMap::new(), Sums::default(), super::is_complete(view)?);
    for id in payments::all(view)?.into_iter().map(|payment| payment.order_id) {
        let stored = table::get(view, id)?;
        let paid = paid_order(view, id)?.filter(|_| is_complete || stored.is_some());
        let Some((order, payment)) = paid else { continue };
        let drop = drops::get(view, order.drop_id)?.ok_or_else(|| without_drop(id))?;
        let mut sale = derive(view, &drop, &order, &payment)?;
        if backfill::has_items(view)? || stored.as_ref().is_some_and(|stored| stored.items.is_some()) {
            sale.items = Some(items::of_order(&order, &payment));
        }
        if let Some(stored) = stored {
            (sale.mode, sale.main_drop_id) = (stored.mode, stored.main_drop_id);
            sale.changed_index = stored.changed_index.max(order.version).max(payment.version);
        }
        rows.extend(index_keys(id, &sale).into_iter().map(|key| (key, Vec::new())));
        rows.insert(table::sale_key(id).to_vec(), codec::encode(&sale));
        sums.add(None, &sale, 1)?;
        sums.add_items(None, &sale, 1)?;
        if sale.items.is_some() {
            sums.change_customer(None, &order, None, &sale)?;
        }
    }
    rows.extend(sums.into_rows().filter_map(|(key, value)| Some((key, value?))));
    Ok(rows.into_iter().collect())
}
