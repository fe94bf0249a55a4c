//! One order for all units of a drop that records a sale which was made already.

use super::admission::Admitted;
use super::{
    LINES_MAX, Order, QUANTITY_MAX, Rejection, Request, RequestKind, is_taken, item_on_sale, reserve, set_line,
};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::selling::drops::{self, Hold};
use crate::{AccountId, ApplyError, DropId, Entry, OrderId};

/// Holds every unit of a new drop without limits. Its buyer is unknown, so no rule of admission applies.
///
/// Rejects: `IdTaken`, `CartFull`, `NoCart`, `SoldOut`, and as [`item_on_sale`] does. Emits `Reserved`, and `Changed` for
/// each further line.
pub(crate) fn hold_whole_drop(
    tx: &mut Tx,
    entry: &Entry,
    drop_id: DropId,
    order_id: OrderId,
    buyer_id: AccountId,
) -> Result<Order, ApplyError> {
    let items = drops::stock(tx, drop_id)?.0;
    let units: u64 = items.iter().map(|item| item.stock).sum();
    ensure(!is_taken(tx, order_id)?, Rejection::IdTaken)?;
    ensure(items.len() <= LINES_MAX && units <= QUANTITY_MAX.into(), Rejection::CartFull)?;

    let mut order = None;
    for counts in items.iter().filter(|counts| counts.stock > 0) {
        let drop = drops::get_cached(tx, drop_id)?.ok_or(Rejection::DropNotFound)?;
        let item = item_on_sale(tx, entry, &drop, Some(&counts.sku))?;
        ensure(order.is_none() || drop.has_cart(), Rejection::NoCart)?;
        ensure(drops::units_for_sale(tx, &drop, item)? == counts.stock, Rejection::SoldOut)?;

        let quantity = counts.stock as u32;
        let hold = Hold { drop: &drop, item, buyer_id, quantity, customer_units: 0 };
        order = Some(match order {
            Some(order) => {
                let held = drops::hold_more(tx, entry, &hold)?;
                set_line::add_held(tx, entry, order, quantity, held)?
            }
            None => {
                let request = Request {
                    kind: RequestKind::Order,
                    drop: &drop,
                    buyer_id,
                    order_id,
                    items: &[item],
                    quantity,
                    sources: None,
                };
                let admitted = Admitted { quantity, customer_units: 0, mailbox: None, allowance: None };
                let held = drops::hold(tx, entry, &hold)?;
                reserve(tx, entry, &request, admitted, held, None)?
            }
        });
    }
    Ok(order.ok_or(Rejection::SoldOut)?)
}
