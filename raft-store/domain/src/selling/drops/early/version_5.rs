//! Early access up to state version 5: it follows the price and the shared rules of its main drop, and no more.
//!
//! Released logs replay through this file, so its behaviour never changes.

use super::{cover_early_items, follow_shared_rules, store_followed};
use crate::foundation::transaction::Tx;
use crate::selling::drops::{Drop, Stock};
use crate::{ApplyError, Entry};

/// Keeps early access, which is `before` so far, in step with an edit of its main drop.
pub(super) fn follow_main_edit(
    tx: &mut Tx,
    entry: &Entry,
    unedited: &Drop,
    main: &mut Drop,
    main_stock: &mut Stock,
    before: &Drop,
) -> Result<(), ApplyError> {
    let early_stock = cover_early_items(tx, main, main_stock, before)?;

    let mut early = Drop { per_customer_limit: main.per_customer_limit, ..before.clone() };
    early.follow_price(unedited, main);
    follow_shared_rules(&mut early, before, main)?;

    store_followed(tx, entry, &mut early, before, &early_stock)
}
