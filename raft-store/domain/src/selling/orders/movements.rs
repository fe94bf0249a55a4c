//! Where each unit of a drop went: its orders, merged with what else has changed the units for sale.

use std::collections::BTreeMap;

use super::table;
use crate::selling::drops::{self, ChangeKind};
use crate::storage::keys;
use crate::{AccountId, DropId, FatalError, Timestamp, View};

/// How many orders are searched for the last one that got units.
const ORDERS_BEFORE: usize = 1_000;
/// How many of them are read at a time: mostly the first one is it.
const PAGE_SIZE: usize = 20;
/// How many log entries with changes of the stock are read, in each direction.
const CHANGES_READ: usize = 1_000;

/// Units of a variant that were taken or came back.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Movement {
    /// The log index.
    pub index: u64,
    pub at: Timestamp,
    pub kind: MovementKind,
    /// The index in the stock.
    pub item: u16,
    pub quantity: u64,
    pub account_id: Option<AccountId>,
}

/// In the order within a log entry, so that no variant ever has fewer than no units.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum MovementKind {
    Stocked,
    Restocked,
    GivenBack,
    Held,
    Offered,
    SetAside,
}

/// The movements of the next log entries after `after`, in order, and the last entry that was read; `None` at the end.
/// Reads at most `limit` rows of orders, and as many of changes.
pub fn movements(
    view: &dyn View,
    drop: DropId,
    after: u64,
    limit: usize,
) -> Result<(Vec<Movement>, Option<u64>), FatalError> {
    let from = after.saturating_add(1);
    let mut changes = drops::stock_changes(view, drop, from, limit)?;
    let mut placed = table::placed_from(view, drop, from, limit)?;
    // Behind a full page there may be more: the shorter one ends first.
    let ends = [
        changes.last().filter(|_| changes.len() == limit).map(|(index, _)| *index),
        placed.last().filter(|_| placed.len() == limit).map(|(index, _)| *index),
    ];
    let through = ends.into_iter().flatten().min();
    changes.retain(|(index, _)| through.is_none_or(|through| *index <= through));
    placed.retain(|(index, _)| through.is_none_or(|through| *index <= through));

    let mut movements = Vec::new();
    // The number of orders that were placed as offers. Their movements come from the changes, which are in order.
    let mut offers: BTreeMap<_, u32> = BTreeMap::new();
    for (index, of_entry) in changes {
        for drops::StockChange { at, kind, item, quantity, account_id } in of_entry {
            let kind = match kind {
                ChangeKind::Stocked => MovementKind::Stocked,
                ChangeKind::Restocked => MovementKind::Restocked,
                ChangeKind::GivenBack => MovementKind::GivenBack,
                ChangeKind::SetAside => MovementKind::SetAside,
                ChangeKind::Held => MovementKind::Held,
                ChangeKind::Offered => {
                    *offers.entry((index, item, quantity, account_id)).or_default() += 1;
                    MovementKind::Offered
                }
                ChangeKind::OfferedToCart => MovementKind::Offered,
            };
            movements.push(Movement { index, at, kind, item, quantity, account_id });
        }
    }
    let stock = drops::stock(view, drop)?;
    let items: BTreeMap<&str, u16> = stock.0.iter().zip(0..).map(|(item, index)| (&*item.sku, index)).collect();
    for (index, ids) in placed {
        for id in ids.as_chunks::<16>().0 {
            let order = table::get_indexed(view, keys::id_at(id, 0))?;
            // What it has gained or lost since is among the changes.
            let line = order.as_first_held();
            let item = items.get(line.sku).copied();
            let item = item.ok_or_else(|| FatalError::new("reading a stock ledger", "an order of no variant"))?;
            // A line that was published never changes.
            let account_id = Some(order.first_buyer_id());
            let quantity = line.quantity.into();
            match offers.get_mut(&(index, item, quantity, account_id)).filter(|offers| **offers > 0) {
                Some(offers) => *offers -= 1,
                None => {
                    let kind = MovementKind::Held;
                    movements.push(Movement { index, at: order.created_at, kind, item, quantity, account_id });
                }
            }
        }
    }
    movements.sort_by_key(|movement| (movement.index, movement.kind));
    Ok((movements, through))
}

/// Why a purchase came too late: who bought last, and what came back afterwards.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct LatePurchase {
    /// The last order that got units before, or in the same entry: its log index and time.
    pub last: Option<(u64, Timestamp)>,
    /// Units that came back later.
    pub given_back: u64,
    /// Units that the waitlist was offered later.
    pub offered: u64,
    /// Whether there were too many changes to count.
    pub has_more: bool,
}

/// Explains why a purchase of the entry at `index` came too late. Reads at most 1,000 orders and 1,000 rows before it, and
/// 1,000 rows after it, since many ask at once.
pub fn late_purchase(view: &dyn View, drop: DropId, item: u16, index: u64) -> Result<LatePurchase, FatalError> {
    let next = index.saturating_add(1);
    let changes = drops::stock_changes(view, drop, next, CHANGES_READ)?;
    let has_more = changes.len() == CHANGES_READ;
    let last = last_order(view, drop, item, (next, 0))?.max(last_added(view, drop, item, next)?);
    let mut late = LatePurchase { last, has_more, ..LatePurchase::default() };
    for change in changes.into_iter().flat_map(|(_, of_entry)| of_entry).filter(|change| change.item == item) {
        match change.kind {
            ChangeKind::GivenBack => late.given_back += change.quantity,
            ChangeKind::Offered | ChangeKind::OfferedToCart => late.offered += change.quantity,
            ChangeKind::Stocked | ChangeKind::Restocked | ChangeKind::SetAside | ChangeKind::Held => {}
        }
    }
    Ok(late)
}

/// The log index and the time when units of a variant were last added to a cart, before the entry at `before`.
fn last_added(view: &dyn View, drop: DropId, item: u16, before: u64) -> Result<Option<(u64, Timestamp)>, FatalError> {
    if !drops::get(view, drop)?.is_some_and(|drop| drop.has_cart()) {
        return Ok(None);
    }
    let newest_first = drops::stock_changes_before(view, drop, before, CHANGES_READ)?;
    Ok(newest_first.into_iter().find_map(|(index, changes)| {
        let is_added = |kind| matches!(kind, ChangeKind::Held | ChangeKind::OfferedToCart);
        let added = changes.into_iter().find(|change| is_added(change.kind) && change.item == item)?;
        Some((index, added.at))
    }))
}

/// The log index and the time of the last order of a variant before a position.
fn last_order(
    view: &dyn View,
    drop: DropId,
    item: u16,
    before: table::Position,
) -> Result<Option<(u64, Timestamp)>, FatalError> {
    let stock = drops::stock(view, drop)?;
    let Some(item) = stock.0.get(usize::from(item)) else { return Ok(None) };
    let mut before = before;
    for _ in 0..ORDERS_BEFORE / PAGE_SIZE {
        let page = table::of_drop(view, drop, Some(before), PAGE_SIZE)?;
        if let Some(((index, _), order)) = page.iter().find(|(_, order)| order.as_first_held().sku == item.sku) {
            return Ok(Some((*index, order.created_at)));
        }
        match page.last() {
            Some((position, _)) if page.len() == PAGE_SIZE => before = *position,
            _ => break,
        }
    }
    Ok(None)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::foundation::commands::Request;
    use crate::machine::batch::BatchBuilder;
    use crate::machine::state_machine::testing::{Machine, change_status, drop, empty_edit};
    use crate::selling::drops::{Command, Edit, NewItem, Schedule, Withdraw};
    use crate::storage::codec;
    use crate::{WriteBuffer, apply};

    const ID: DropId = DropId::from_u128(1);

    /// A planned drop of two variants, whose stock was changed twice before it opened.
    fn opened() -> Machine {
        let mut machine = Machine::with_product();
        let opens_at = machine.now.after_ms(10);
        let items = |stock| vec![NewItem { sku: "s".into(), stock }, NewItem { sku: "m".into(), stock: 1 }];
        let planned = Schedule { starts_at: Some(opens_at), items: items(9), ..drop(1) };
        machine.run(Command::Schedule(planned)).expect("the creator is allowed");
        let edit = Edit { items: Some(items(3)), ..empty_edit() };
        machine.run(Command::Edit(edit)).expect("it has not started");
        set_aside(&mut machine, 1);
        machine.now = opens_at;
        machine.tick();
        machine
    }

    fn set_aside(machine: &mut Machine, quantity: u64) {
        let creator_id = change_status().creator_id;
        let withdraw = Withdraw { drop_id: ID, creator_id, sku: "s".into(), quantity };
        machine.run(Command::Withdraw(withdraw)).expect("there are so many");
    }

    /// All movements, read in steps of `limit` rows.
    fn all(machine: &Machine, limit: usize) -> Vec<Movement> {
        let (mut all, mut after) = (Vec::new(), Some(0));
        while let Some(index) = after {
            let (next, through) = movements(&machine.view, ID, index, limit).expect("in-memory reads do not fail");
            all.extend(next);
            after = through;
        }
        all
    }

    #[test]
    fn each_unit_is_followed_from_the_stock_to_its_buyers() {
        let mut machine = opened();
        machine.place_sku(1, 1, Some("s"), 2).expect("there are two");
        machine.join_sku(102, 2, Some("s"), 1).expect("it is sold out");
        machine.cancel(1, 1).expect("it is reserved");
        set_aside(&mut machine, 1);
        use MovementKind::*;
        let (one, two) = (Some(machine.buyer(1)), Some(machine.buyer(2)));
        let expected = [
            (Stocked, 0, 9, None),
            (Stocked, 1, 1, None),
            (Stocked, 0, 3, None),
            (Stocked, 1, 1, None),
            (SetAside, 0, 1, None),
            (Held, 0, 2, one),
            (GivenBack, 0, 2, one),
            (Offered, 0, 1, two),
            (SetAside, 0, 1, None),
        ];
        let found = all(&machine, 1_000);
        let summary = |it: &Movement| (it.kind, it.item, it.quantity, it.account_id);
        assert_eq!(found.iter().map(summary).collect::<Vec<_>>(), expected);
        assert_eq!(found[6].index, found[7].index, "the entry that frees units offers them");
        for limit in 1..9 {
            assert_eq!(all(&machine, limit), found, "in steps of {limit}");
        }
    }

    #[test]
    fn purchase_of_another_variant_in_the_entry_of_an_offer_is_none() {
        let mut machine = opened();
        machine.place_sku(1, 1, Some("s"), 2).expect("there are two");
        machine.join_sku(102, 2, Some("s"), 1).expect("it is sold out");
        let mut batch = BatchBuilder::new();
        for command in [machine.cancel_command(1, 1), machine.place_command(2, 2, Some("m"), 1)] {
            batch.push(&codec::encode(&Request::new("test", command)));
        }
        let mut writes = WriteBuffer::default();
        apply(&machine.view, &mut writes, machine.index + 1, &batch.finish(machine.now)).expect("no fault");
        machine.view.apply_writes(&mut writes);
        let found = all(&machine, 1_000);
        let last: Vec<_> = found.iter().rev().take(2).map(|movement| (movement.kind, movement.item)).collect();
        assert_eq!(last, [(MovementKind::Offered, 0), (MovementKind::Held, 1)]);
    }

    #[test]
    fn purchase_writes_nothing_for_the_ledger() {
        let mut machine = opened();
        let changes = |machine: &Machine| machine.view.0.keys().filter(|key| key[0] == keys::STOCK_CHANGE).count();
        let before = changes(&machine);
        machine.place_sku(1, 1, Some("s"), 1).expect("there are two");
        machine.pay(1, 1).expect("it is reserved");
        assert_eq!(changes(&machine), before);
    }

    #[test]
    fn drop_of_an_older_state_version_has_no_ledger() {
        let mut machine = Machine::at_version(2).and_drop(5);
        machine.place(1, 1, 1).expect("there are five");
        machine.cancel(1, 1).expect("it is reserved");
        let kinds: Vec<_> = all(&machine, 9).iter().map(|movement| movement.kind).collect();
        assert_eq!(kinds, [MovementKind::Held]);
    }

    #[test]
    fn buyer_without_units_learns_who_was_before_and_what_came_back() {
        let mut machine = opened();
        machine.place_sku(1, 1, Some("s"), 2).expect("there are two");
        let last = Some((machine.index, machine.now));
        machine.now.0 += 5;
        machine.place_sku(2, 1, Some("m"), 1).expect("there is one");
        machine.place_sku(3, 3, Some("s"), 1).expect_err("it is sold out");
        let asked = machine.index;
        let late = |machine: &Machine, item| late_purchase(&machine.view, ID, item, asked).expect("it is read");
        assert_eq!(late(&machine, 0), LatePurchase { last, ..LatePurchase::default() });
        machine.join_sku(102, 2, Some("s"), 1).expect("it is sold out");
        machine.cancel(1, 1).expect("it is reserved");
        assert_eq!(late(&machine, 0), LatePurchase { last, given_back: 2, offered: 1, has_more: false });
        assert_eq!(late(&machine, 1).given_back, 0, "another variant");
    }
}
