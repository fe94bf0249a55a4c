//! The tax that a refund would return, before it is made.

use super::refund::request_refund;
use super::{RefundItems, Refundable, Reply, table};
use crate::foundation::entry;
use crate::foundation::transaction::Tx;
use crate::selling::drops;
use crate::selling::orders::{self, LineUnits, NewestOrderIds, RateSum};
use crate::{Entry, FatalError, OrderId, View, WriteBuffer};

/// What a refund would return at each rate, if the log entry `next_index` made it. Empty if the order has only one rate,
/// or if the refund would be rejected.
///
/// The refund is made in a buffer that is thrown away, so the result cannot differ from that of the real one.
pub fn quoted_rates(
    view: &dyn View,
    next_index: u64,
    order_id: OrderId,
    items: RefundItems,
    lines: &[LineUnits],
) -> Result<Vec<RateSum>, FatalError> {
    let Some(order) = orders::get(view, order_id)? else { return Ok(Vec::new()) };
    let Some(payment) = table::get(view, order_id)? else { return Ok(Vec::new()) };
    let Some(drop) = drops::get(view, order.drop_id)? else { return Ok(Vec::new()) };
    if order.bill(&drop).rates().len() < 2 {
        return Ok(Vec::new());
    }

    let refundable = Refundable::read(view, order, payment)?;
    let Ok(quote) = refundable.quote(items, lines) else { return Ok(Vec::new()) };

    let meta = entry::meta(view)?;
    let newest = NewestOrderIds { stored: meta.newest_order, applied: meta.newest_order };
    let mut discarded = WriteBuffer::default();
    let mut tx = Tx::new(view, &mut discarded, 0, newest)?;
    let entry = Entry { index: next_index, now: meta.clock };

    let reply = request_refund(&mut tx, &entry, refundable.order, refundable.payment, quote, false)?;
    let Reply::Refunding(_, payment, _) = reply else { return Ok(Vec::new()) };
    Ok(payment.refunds.last().and_then(|refund| refund.rates.clone()).unwrap_or_default())
}
