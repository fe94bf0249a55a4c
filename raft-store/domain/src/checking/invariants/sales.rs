//! The lists and sums of paid orders are exactly those that follow from the orders.

use super::Violation;
use crate::View;
use crate::selling::sales;

pub(super) fn check(view: &dyn View) -> Result<(), Violation> {
    let (stored, expected) = (sales::stored_rows(view)?, sales::expected_rows(view)?);
    let differing = stored.iter().find(|row| expected.binary_search(row).is_err());
    match differing.or_else(|| expected.iter().find(|row| stored.binary_search(row).is_err())) {
        Some((key, _)) => Err(Violation::Sales { key: key.clone() }),
        None => Ok(()),
    }
}
