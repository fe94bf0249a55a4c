//! Hands the orders that a command has changed to the journal.

use std::collections::BTreeSet;

use super::{Mode, table};
use crate::books::journal::{self, Charged};
use crate::books::payments;
use crate::foundation::transaction::Tx;
use crate::selling::{drops, orders};
use crate::{Entry, FatalError};

/// Runs after each command, so that numbers do not depend on how commands are grouped into entries.
pub(crate) fn enter_in_journal(tx: &mut Tx, entry: &Entry) -> Result<(), FatalError> {
    if tx.orders_to_enter.is_empty() {
        return Ok(());
    }

    let ids = BTreeSet::from_iter(tx.orders_to_enter.drain(..));
    let new_charges = std::mem::take(&mut tx.new_charges);
    if !journal::has_begun(tx)? {
        return Ok(());
    }

    // Reads search all pending writes.
    tx.flush();
    let mut modes = None;
    for id in ids {
        let Some(current) = payments::get(tx, id)? else { continue };
        for (payment, left_attempt) in journal::charges(&current) {
            let missing = || FatalError::new("entering a payment", format!("{id} or its drop does not exist"));
            let order = orders::get(tx, id)?.ok_or_else(missing)?;
            let drop = drops::get_cached(tx, order.drop_id)?.ok_or_else(missing)?;

            // Cancelled redirects are no older than the journal.
            let is_new = left_attempt.is_some() || new_charges.contains(&id);
            let sale = if is_new { None } else { table::get(tx, id)? };
            let mode = match sale {
                Some(sale) => sale.mode,
                None => Mode::of(tx, &mut modes, payment)?,
            };
            journal::enter(tx, entry.now, Charged { drop: &drop, order: &order, payment, mode, left_attempt }, is_new)?;
        }
    }
    Ok(())
}
