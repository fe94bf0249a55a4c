//! Correcting the prices, quantities, tax and postage of a drop's items, all or none.
//!
//! A change names what the item is to have, so purchases in between do not disturb it, and repeating it does nothing. A
//! corrected price becomes the item's own. Orders keep the price that they were placed with.

use std::collections::{BTreeMap, BTreeSet};

use minicbor::{Decode, Encode};

use super::hold::{event_items, raise_stock_alerts, reset_stock_alerts};
use super::{
    AddItems, ChangeKind, Drop, Edit, Event, ITEMS_MAX, Item, ItemTerms, NewValue, Phase, Rejection, Reply, STOCK_MAX,
    Settlement, Stage, Stock, TaxClass, add_items, announcements, early, edit, ledger, of_creator, table,
    waitlist_link,
};
use crate::books::connect::{self, SellerTerms};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::{AccountId, ApplyError, DropId, Entry, FatalError, Feature, Money, PRICE_MAX};

/// What one item is to have. Absent fields do not change.
#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode)]
pub struct ItemChange {
    #[n(0)]
    pub sku: String,
    /// In minor units of the drop's currency.
    #[n(1)]
    pub price: Option<u64>,
    /// The price that the seller saw.
    #[n(2)]
    pub expected_price: Option<u64>,
    /// All its units, including those that are held or sold. Not for a timed edition.
    #[n(3)]
    pub stock: Option<u64>,
    /// The stock that the seller saw.
    #[n(4)]
    pub expected_stock: Option<u64>,
    /// Units of an item that is off sale are set aside, also those that come back later. A higher `stock` ends that too.
    /// Before state version 7 only for a timed edition.
    #[n(5)]
    pub on_sale: Option<bool>,
    #[n(6)]
    pub waitlist_open: Option<bool>,
    #[n(7)]
    pub tax_class: Option<TaxClass>,
    /// Its own postage. An item that needs no shipping gets none.
    #[n(8)]
    pub postage: Option<NewValue<u64>>,
}

impl ItemChange {
    /// Whether it needs [`Feature::Bills`].
    pub fn corrects_rates(&self) -> bool {
        self.tax_class.is_some() || self.postage.is_some()
    }

    fn only_corrects_rates(&self) -> bool {
        let others = ItemChange { sku: String::new(), tax_class: None, postage: None, ..self.clone() };
        self.corrects_rates() && others == ItemChange::default()
    }

    /// Whether it needs [`Feature::BlockedItems`].
    pub fn is_for_blocked_item(&self, drop: &Drop) -> bool {
        self.waitlist_open.is_some() || (self.on_sale.is_some() && !drop.is_timed_edition())
    }
}

/// Why an item cannot be changed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub enum ChangeRefusal {
    #[n(0)]
    UnknownSku,
    /// Its price or its stock is neither the expected nor the new one.
    #[n(1)]
    Changed,
    /// Units are held at its present price, in this drop or the linked one.
    #[n(2)]
    Held,
    /// The new stock is less than the units that are held or sold.
    #[n(3)]
    TooFew {
        #[n(0)]
        least: u64,
    },
    /// It would get more units, and an operator has taken down its product.
    #[n(4)]
    TakenDown,
}

/// Edits a drop, and changes its items if it has opened. Before that, an edit replaces them.
///
/// Rejects, in this order: those of [`check`], `BadField`, those of [`edit::edit`].
pub(super) fn with_edit(tx: &mut Tx, entry: &Entry, mut command: Edit) -> Result<Reply, ApplyError> {
    let changes = command.changes.take();
    let checked = check(tx, entry, command.drop_id, command.creator_id, changes, command.seller_terms.clone())?;
    let Some(checked) = checked else { return edit::edit(tx, entry, command) };
    ensure(checked.has_opened, Rejection::BadField)?;
    edit::edit(tx, entry, command)?;
    Ok(checked.apply(tx, entry)?)
}

/// Adds items, and changes the others. Rejects, in this order: those of [`check`] and of [`add_items::add_items`].
pub(super) fn with_new_items(tx: &mut Tx, entry: &Entry, mut command: AddItems) -> Result<Reply, ApplyError> {
    let changes = command.changes.take();
    let checked = check(tx, entry, command.drop_id, command.creator_id, changes, command.seller_terms.clone())?;
    let Some(checked) = checked else { return add_items::add_items(tx, entry, command) };
    if !command.items.is_empty() {
        add_items::add_items(tx, entry, command)?;
    }
    Ok(checked.apply(tx, entry)?)
}

/// Makes the changes that an edit of `main` passes on to its early access, which is stored. Rejects: `ItemChange`.
pub(super) fn in_early_access(
    tx: &mut Tx,
    entry: &Entry,
    early: Drop,
    changes: &[ItemChange],
    main: &Drop,
) -> Result<(), ApplyError> {
    let items = Items::read(tx, early)?;
    let mut own = Vec::new();
    for change in changes {
        let item = items.index_of(&change.sku).ok_or_else(|| refused(change, ChangeRefusal::UnknownSku))?;
        own.extend(items.target(tx, item, change)?);
    }
    let has_opened = items.drop.phase != Phase::Scheduled;
    let settlement = main.settlement.clone();
    let checked = CheckedChanges { drop_id: items.drop.id, has_opened, own, linked: None, settlement };
    Ok(checked.change_drop(tx, entry, checked.drop_id, &checked.own)?)
}

/// Changes that were checked, so that making them cannot fail.
struct CheckedChanges {
    drop_id: DropId,
    has_opened: bool,
    own: Vec<Target>,
    /// The main drop or the early access, with those of its items that follow.
    linked: Option<(DropId, Vec<Target>)>,
    /// For a free drop that gets a price.
    settlement: Option<Box<Settlement>>,
}

/// What differs of the item at this index in the stock.
struct Target {
    item: usize,
    price: Option<u64>,
    stock: Option<u64>,
    is_off_sale: Option<bool>,
    is_waitlist_closed: Option<bool>,
    tax_class: Option<TaxClass>,
    postage: Option<NewValue<u64>>,
}

/// Checks the changes of a command. Returns `None` if it has none, or the state version ignores them.
///
/// Early access and its main drop sell the same goods, so an item that costs the same in both is corrected in both, and an
/// item of a timed edition goes off sale in both.
///
/// Rejects, in this order: `NotFound`, `WrongStatus`, `BadField`, and for each change `NoQuantity` and `ItemChange`; then
/// `connect::Inactive`.
fn check(
    tx: &Tx,
    entry: &Entry,
    drop_id: DropId,
    creator_id: AccountId,
    changes: Option<Vec<ItemChange>>,
    seller_terms: Option<Box<SellerTerms>>,
) -> Result<Option<CheckedChanges>, ApplyError> {
    let Some(changes) = changes else { return Ok(None) };
    if !Feature::ItemChanges.is_active(tx)? {
        return Ok(None);
    }
    let drop = of_creator(tx, drop_id, creator_id)?;

    // A wrong rate is often found only after the end, when the books are done.
    let are_rates = tx.has(Feature::Bills) && changes.iter().all(ItemChange::only_corrects_rates);
    let can_change = |drop: &Drop| !drop.is_over_at(entry.now) || (are_rates && drop.phase != Phase::Cancelled);
    ensure(can_change(&drop), Rejection::WrongStatus { status: drop.status() })?;
    ensure(are_well_formed(&drop, &changes), Rejection::BadField)?;
    ensure(tx.has(Feature::Bills) || !changes.iter().any(ItemChange::corrects_rates), Rejection::BadField)?;
    if changes.iter().any(|change| change.is_for_blocked_item(&drop)) {
        ensure(tx.has(Feature::BlockedItems), Rejection::BadField)?;
        // Until then no unit is held, and an edit may give the items other indices.
        ensure(drop.is_after_entries() && !drop.awaits_draw(), Rejection::WrongStatus { status: drop.status() })?;
    }

    let items = Items::read(tx, drop)?;
    let linked = items.drop.linked_drop_id().map(|id| early::get_linked(tx, id)).transpose()?;
    let linked = linked.filter(can_change).map(|linked| Items::read(tx, linked)).transpose()?;
    let mut own = Vec::new();
    let mut following = Vec::new();
    for change in &changes {
        ensure(change.stock.is_none() || !items.drop.is_timed_edition(), Rejection::NoQuantity)?;
        let item = items.index_of(&change.sku).ok_or_else(|| refused(change, ChangeRefusal::UnknownSku))?;
        own.extend(items.target(tx, item, change)?);
        if let Some(linked) = &linked
            && let Some(linked_item) = linked.index_of(&change.sku)
        {
            let price = change.price.filter(|_| linked.price(linked_item) == items.price(item));
            let on_sale = if items.drop.is_timed_edition() { change.on_sale } else { None };
            let mut same = ItemChange { sku: change.sku.clone(), price, on_sale, ..ItemChange::default() };
            let terms = items.terms(item);
            let linked_terms = linked.terms(linked_item);
            if linked_terms.tax_class == terms.tax_class {
                same.tax_class = change.tax_class;
            }
            if linked_terms.postage == terms.postage {
                same.postage = change.postage;
            }
            following.extend(linked.target(tx, linked_item, &same)?);
        }
    }
    let begins_to_charge = items.begins_to_charge(&own) || linked.iter().any(|it| it.begins_to_charge(&following));
    let settlement = if begins_to_charge { connect::settlement(tx, creator_id, seller_terms)? } else { None };
    let linked = linked.map(|linked| (linked.drop.id, following));
    let has_opened = items.drop.phase != Phase::Scheduled;
    Ok(Some(CheckedChanges { drop_id, has_opened, own, linked, settlement }))
}

fn are_well_formed(drop: &Drop, changes: &[ItemChange]) -> bool {
    let mut skus = BTreeSet::new();
    (1..=ITEMS_MAX).contains(&changes.len())
        && changes.iter().all(|change| {
            skus.insert(change.sku.as_str())
                && change.price.is_none_or(|price| price <= PRICE_MAX)
                && change.postage.is_none_or(|postage| postage.0 <= Some(PRICE_MAX))
                && change.stock.is_none_or(|stock| stock <= STOCK_MAX)
                && (change.on_sale.is_none() || change.stock.is_none() || drop.is_timed_edition())
        })
}

fn refused(change: &ItemChange, refusal: ChangeRefusal) -> Rejection {
    Rejection::ItemChange { sku: change.sku.clone(), refusal }
}

/// The items of one drop.
struct Items {
    drop: Drop,
    stock: Stock,
    indices: BTreeMap<String, usize>,
}

impl Items {
    fn read(tx: &Tx, drop: Drop) -> Result<Self, FatalError> {
        let stock = table::stock(tx, drop.id)?;
        let indices = stock.0.iter().enumerate().map(|(index, item)| (item.sku.clone(), index)).collect();
        Ok(Items { drop, stock, indices })
    }

    fn index_of(&self, sku: &str) -> Option<usize> {
        self.indices.get(sku).copied()
    }

    fn price(&self, item: usize) -> u64 {
        self.drop.product_and_price(item).1.amount
    }

    fn terms(&self, item: usize) -> ItemTerms {
        self.drop.terms_at(item, &self.stock.0[item].sku)
    }

    /// `None` if the item is as the change wants it. Rejects: `ItemChange`.
    fn target(&self, tx: &Tx, item: usize, change: &ItemChange) -> Result<Option<Target>, ApplyError> {
        let counts = &self.stock.0[item];
        let taken = counts.held + counts.sold;
        let price = change.price.filter(|price| *price != self.price(item));
        if price.is_some() {
            let is_expected = change.expected_price.is_none_or(|expected| expected == self.price(item));
            ensure(is_expected, refused(change, ChangeRefusal::Changed))?;
            ensure(counts.held == 0, refused(change, ChangeRefusal::Held))?;
        }

        let implied_stock = match change.on_sale {
            Some(false) => Some(taken),
            Some(true) if self.drop.is_timed_edition() => Some(STOCK_MAX),
            _ => None,
        };
        let stock = change.stock.or(implied_stock).filter(|stock| *stock != counts.stock);
        if let Some(stock) = stock {
            let is_expected = change.expected_stock.is_none_or(|expected| expected == counts.stock);
            ensure(is_expected, refused(change, ChangeRefusal::Changed))?;
            ensure(stock >= taken, refused(change, ChangeRefusal::TooFew { least: taken }))?;
            let is_allowed = stock < counts.stock || !super::is_item_stopped_at(tx, &self.drop, item)?;
            ensure(is_allowed, refused(change, ChangeRefusal::TakenDown))?;
        }

        let mut is_off_sale = None;
        if !self.drop.is_timed_edition() {
            is_off_sale =
                change.on_sale.map(|on_sale| !on_sale).filter(|is_off| *is_off != self.drop.is_off_sale(item as u16));
        }
        let was_closed = self.drop.is_waitlist_closed(item as u16);
        let is_waitlist_closed =
            change.waitlist_open.map(|is_open| !is_open).filter(|is_closed| *is_closed != was_closed);

        let terms = self.terms(item);
        let tax_class = change.tax_class.filter(|class| *class != terms.tax_class);
        let is_shipped = self.drop.ships() && terms.needs_shipping();
        let postage = change.postage.filter(|postage| is_shipped && postage.0 != terms.postage);

        let differs = price.is_some()
            || stock.is_some()
            || is_off_sale.is_some()
            || is_waitlist_closed.is_some()
            || tax_class.is_some()
            || postage.is_some();
        Ok(differs.then_some(Target { item, price, stock, is_off_sale, is_waitlist_closed, tax_class, postage }))
    }

    fn begins_to_charge(&self, targets: &[Target]) -> bool {
        let charges = |target: &Target| target.price > Some(0) || target.postage.is_some_and(|new| new.0 > Some(0));
        !self.drop.is_paid() && targets.iter().any(charges)
    }
}

impl CheckedChanges {
    /// Makes the changes, and returns the drop. It is read again, since the rest of the command may have edited it or
    /// appended items.
    ///
    /// Emits `Edited` for each drop that changes, and `Restocked`, `LowStock` and `SoldOut` as restocking and withdrawing do.
    fn apply(self, tx: &mut Tx, entry: &Entry) -> Result<Reply, FatalError> {
        if let Some((linked_id, targets)) = &self.linked {
            self.change_drop(tx, entry, *linked_id, targets)?;
        }
        self.change_drop(tx, entry, self.drop_id, &self.own)?;
        Ok(Reply::Changed(read(tx, self.drop_id)?, table::stock(tx, self.drop_id)?))
    }

    fn change_drop(&self, tx: &mut Tx, entry: &Entry, id: DropId, targets: &[Target]) -> Result<(), FatalError> {
        if targets.is_empty() {
            return Ok(());
        }
        let before = read(tx, id)?;
        let mut drop = Drop { version: entry.index, ..before.clone() };
        let mut stock = table::stock(tx, id)?;
        let mut moved = Moved::default();
        let mut repriced = Vec::new();
        for target in targets {
            if let Some(amount) = target.price {
                let price = Money { amount, ..drop.unit_price };
                drop.item_terms_mut(&stock)[target.item].price = price;
                repriced.push(target.item as u16);
            }
            if let Some(class) = target.tax_class {
                drop.item_terms_mut(&stock)[target.item].tax_class = class;
            }
            if let Some(NewValue(postage)) = target.postage {
                drop.item_terms_mut(&stock)[target.item].postage = postage;
            }
            if let Some(units) = target.stock {
                moved.set_stock(tx, entry, &mut drop, target.item as u16, &mut stock.0[target.item], units);
            }
            if let Some(is_off_sale) = target.is_off_sale {
                drop.set_off_sale(target.item as u16, is_off_sale);
            }
            if let Some(is_closed) = target.is_waitlist_closed {
                drop.set_waitlist_closed(target.item as u16, is_closed);
            }
        }
        if targets.iter().any(|target| target.is_waitlist_closed == Some(true)) {
            waitlist_link::review_all_places(tx, id)?;
        }

        // An order that is held may still owe the postage from before a correction.
        let keeps_settlement =
            tx.has(Feature::Bills) && before.is_paid() && drop.ships() && drop.phase != Phase::Scheduled;
        if drop.is_paid() != before.is_paid() && !keeps_settlement {
            // The same command may have made the drop free a moment ago, and then it still has its settlement.
            let kept = if tx.has(Feature::Bills) { before.settlement.clone() } else { None };
            drop.settlement = if drop.is_paid() { self.settlement.clone().or(kept) } else { None };
        }
        drop.sold_out |= drop.stage() != Stage::Live && !moved.lowered.is_empty() && drop.for_sale(&stock) == 0;
        super::corrections::remember(tx, entry, &before, &mut drop)?;
        super::item_terms::remember_tax_classes(tx, entry, Some(&before), &drop)?;
        table::put(tx, &drop, Some(&before));
        table::put_stock(tx, id, &stock);
        tx.emit(Event::Edited {
            drop_id: id,
            creator_id: drop.creator_id,
            starts_at: None,
            ends_at: None,
            per_customer_limit: None,
            hold_ms: None,
            draw_at: None,
            items: Some(targets.iter().map(|target| stock.0[target.item].clone()).collect()),
        });
        announcements::after_new_prices(tx, &drop, &repriced)?;
        moved.announce(tx, entry, &drop, &stock)
    }
}

fn read(tx: &mut Tx, id: DropId) -> Result<Drop, FatalError> {
    Ok(Drop::clone(&*waitlist_link::get_existing(tx, id)?))
}

/// The items that have gained or lost units.
#[derive(Default)]
struct Moved {
    raised: Vec<u16>,
    lowered: Vec<u16>,
}

impl Moved {
    fn set_stock(&mut self, tx: &mut Tx, entry: &Entry, drop: &mut Drop, item: u16, counts: &mut Item, stock: u64) {
        let units = stock.abs_diff(counts.stock);
        if stock > counts.stock {
            ledger::record(tx, entry, drop, ChangeKind::Restocked, item, units, None);
            drop.set_off_sale(item, false);
            self.raised.push(item);
        } else {
            ledger::record(tx, entry, drop, ChangeKind::SetAside, item, units, None);
            *drop.set_aside.get_or_insert_default() += units;
            self.lowered.push(item);
        }
        counts.stock = stock;
        counts.available = stock - counts.held - counts.sold;
        counts.assert_conserved();
    }

    /// Tells followers and waiters once, however many items have changed.
    fn announce(&self, tx: &mut Tx, entry: &Entry, drop: &Drop, stock: &Stock) -> Result<(), FatalError> {
        let left = drop.for_sale(stock);
        if !self.raised.is_empty() {
            let is_for_all = self.raised.iter().any(|item| !drop.is_waitlisted(usize::from(*item)));
            // `reset_stock_alerts` emits this event for a drop that was sold out.
            let was_sold_out = drop.sold_out && drop.phase == Phase::Live;
            if is_for_all && !was_sold_out && !drop.awaits_draw() {
                let items = event_items(tx, &stock.0);
                tx.emit(Event::Restocked { drop_id: drop.id, creator_id: drop.creator_id, items });
            }
            waitlist_link::notify_units_freed(tx, drop);
            super::reconsider_shares(tx, drop.id)?;
            reset_stock_alerts(tx, entry, drop, left)?;
        }
        if !self.lowered.is_empty() && drop.stage() == Stage::Live {
            let drop = read(tx, drop.id)?;
            raise_stock_alerts(tx, entry, &drop, false, left);
            for item in &self.lowered {
                announcements::after_units_left(tx, drop.id, *item)?;
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests;
