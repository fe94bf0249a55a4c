//! The share of a source in state version 5, in which its first orders may have any number of units.
//!
//! Released logs are replayed with this rule, so it never changes.

use super::{SHARE_DIVISOR, stored};
use crate::FatalError;
use crate::foundation::transaction::Tx;
use crate::selling::claims::Digest;
use crate::selling::drops::{self, Drop, ShareRule};

/// A source may always have this many unpaid orders.
const ORDERS_ALWAYS: u32 = 2;

pub(super) fn remaining_share(tx: &mut Tx, drop: &Drop, source: Digest, is_placed: bool) -> Result<u32, FatalError> {
    let usage = stored(tx, drop.id, source)?.unwrap_or_default();
    let orders = if is_placed { usage.orders } else { usage.orders + 1 };
    if orders <= ORDERS_ALWAYS || drop.share_rule() == ShareRule::Nobody {
        return Ok(u32::MAX);
    }

    let share = drops::total_units(tx, drop.id)? / SHARE_DIVISOR;
    Ok(usage.units_left(share))
}
