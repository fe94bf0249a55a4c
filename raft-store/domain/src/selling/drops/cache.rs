//! A cache of the last used drop, so that it is decoded once per entry and not once per purchase.

use std::rc::Rc;

use super::{Drop, Stock, table};
use crate::foundation::transaction::Tx;
use crate::{DropId, FatalError, Feature};

/// The cached drop and stock. Every write to their rows updates or invalidates them, and so does a rollback.
#[derive(Default)]
pub(crate) struct DecodedDropCache {
    drop: Option<Rc<Drop>>,
    stock: Option<(DropId, Stock)>,
    /// The stock has changes that are not written yet.
    is_stock_unwritten: bool,
}

impl DecodedDropCache {
    pub(crate) fn has_unwritten_stock(&self) -> bool {
        self.is_stock_unwritten
    }

    /// The stock, if this is the key of its row and that lacks its changes.
    pub(crate) fn unwritten_row(&self, key: &[u8]) -> Option<&Stock> {
        let (id, stock) = self.stock.as_ref().filter(|_| self.is_stock_unwritten)?;
        (key == table::stock_key(*id)).then_some(stock)
    }
}

/// The drop with this id, not copied: it may have many destinations.
pub(crate) fn get(tx: &mut Tx, id: DropId) -> Result<Option<Rc<Drop>>, FatalError> {
    match &tx.drop_cache.drop {
        Some(drop) if drop.id == id => Ok(Some(Rc::clone(drop))),
        _ => {
            let drop = table::get(tx, id)?.map(Rc::new);
            tx.drop_cache.drop.clone_from(&drop);
            Ok(drop)
        }
    }
}

/// The stock of an existing drop. After changing it, call [`put_stock`] before anything can fail.
pub(super) fn stock<'a>(tx: &'a mut Tx, id: DropId) -> Result<&'a mut Stock, FatalError> {
    if tx.drop_cache.stock.as_ref().is_none_or(|(cached, _)| *cached != id) {
        write_stock(tx);
        tx.drop_cache.stock = Some((id, table::stock(tx, id)?));
    }
    Ok(&mut tx.drop_cache.stock.as_mut().expect("the stock was just cached").1)
}

/// Stores the cached stock: once for all purchases that share their writes, and else at the end of the command. Before
/// state version 6 every change is written at once.
pub(super) fn put_stock(tx: &mut Tx) {
    tx.drop_cache.is_stock_unwritten = true;
    if !tx.shares_writes() && !tx.has(Feature::BoundedEntries) {
        write_stock(tx);
    }
}

/// Writes the cached stock, if it has changes that are not written yet.
pub(crate) fn write_stock(tx: &mut Tx) {
    // Taken out because `table::put_stock` invalidates the cache.
    if std::mem::take(&mut tx.drop_cache.is_stock_unwritten)
        && let Some((id, stock)) = tx.drop_cache.stock.take()
    {
        table::put_stock(tx, id, &stock);
        tx.drop_cache.stock = Some((id, stock));
    }
}

/// Invalidates the cached drop.
pub(super) fn invalidate_drop(tx: &mut Tx) {
    tx.drop_cache.drop = None;
}

/// Invalidates the cached stock before a drop's row is replaced. The new row was read with the unwritten changes.
pub(super) fn invalidate_stock(tx: &mut Tx, id: DropId) {
    if tx.drop_cache.stock.as_ref().is_some_and(|(cached, _)| *cached != id) {
        write_stock(tx);
    }
    tx.drop_cache.stock = None;
    tx.drop_cache.is_stock_unwritten = false;
}
