//! Finds an order by the number of its receipt or of a credit note.
//!
//! An index would cost every sale a further row, so this rare search reads the seller's journal.

use livedrop_consensus::backend::read_state;
use livedrop_domain::books::journal;
use livedrop_domain::selling::sales::{self, Sale};
use livedrop_domain::{AccountId, OrderId};

use crate::AppState;
use crate::long_reads::STEP_ORDERS;
use crate::problem::Problem;

pub(super) async fn find_order(
    state: &AppState,
    creator_id: AccountId,
    query: &str,
) -> Result<Option<(OrderId, Sale)>, Problem> {
    let number = query.to_ascii_uppercase();
    if !is_number(&number) {
        return Ok(None);
    }

    let mut after = None;
    loop {
        let rows =
            read_state(&*state.backend, |view| journal::rows(view, creator_id, 0..u32::MAX, after, STEP_ORDERS))?;
        let Some((last, _)) = rows.value.last() else { return Ok(None) };
        after = Some(*last);

        let is_wanted = |row: &journal::Row| row.document.is_some_and(|document| document.to_string() == number);
        if let Some((_, row)) = rows.value.iter().find(|(_, row)| is_wanted(row)) {
            let sale = read_state(&*state.backend, |view| sales::get(view, row.order_id))?.value;
            return Ok(sale.map(|sale| (row.order_id, sale)));
        }
        tokio::task::yield_now().await;
    }
}

/// Whether it begins like `R-12` or `TEST-C-3`.
fn is_number(text: &str) -> bool {
    let real = text.strip_prefix("TEST-").unwrap_or(text);
    let count = real.strip_prefix("R-").or_else(|| real.strip_prefix("C-"));
    count.is_some_and(|count| count.starts_with(|first: char| first.is_ascii_digit()))
}
