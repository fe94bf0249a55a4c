//! Which part of its shipping cost an order no longer needs without some units. Amounts are in minor units, with tax.

use super::{kept_postage, needs_parcel};
use crate::books::payments::table;
use crate::selling::drops;
use crate::selling::orders::{self, Goods, LineUnits, Order, PostageRates, Status};
use crate::{FatalError, Feature, OrderId, View};

/// The parcel of an order, at the rates on its bill. It is empty if nothing is left to ship.
#[derive(Debug, Clone, Default)]
pub(super) struct Parcel {
    rates: Option<PostageRates>,
    own: Vec<Goods>,
    pub others: Vec<OtherOrder>,
}

#[derive(Debug, Clone)]
pub(super) struct OtherOrder {
    pub id: OrderId,
    goods: Vec<Goods>,
    postage_paid: u64,
}

impl Parcel {
    pub fn read(view: &dyn View, order: &Order) -> Result<Parcel, FatalError> {
        let drop = if order.awaits_parcel() { drops::get(view, order.drop_id)? } else { None };
        let Some(drop) = drop else { return Ok(Parcel::default()) };

        let counts_shipped = Feature::ParcelBalance.is_active(view)?;
        let mut others = Vec::new();
        for other in orders::same_parcel(view, order)? {
            // An order without units can still pay for the parcel, with the shipping cost that was kept of it.
            let only_pays = other.status == Status::Confirmed && other.units_to_deliver() == 0 && !other.is_shipped();
            let has_used_parcel = counts_shipped && other.status == Status::Confirmed && other.is_shipped();
            if !needs_parcel(&other) && !only_pays && !has_used_parcel || other.has_free_shipping_by_code() {
                continue;
            }

            let postage_paid = match table::get(view, other.id)? {
                Some(payment) if other.status == Status::Confirmed => kept_postage(&other, &payment),
                _ => other.billed_postage(),
            };
            let linked_drop = if other.drop_id == drop.id { None } else { drops::get(view, other.drop_id)? };
            let its_drop = linked_drop.as_ref().unwrap_or(&drop);
            let goods = if counts_shipped { other.goods_kept(its_drop, &[]) } else { other.goods_left(its_drop) };
            others.push(OtherOrder { id: other.id, goods, postage_paid });
        }
        Ok(Parcel { rates: order.bill(&drop).terms.postage, own: order.goods_left(&drop), others })
    }

    /// What shipping costs less without those of these units that were not shipped.
    pub fn share_of(&self, order: &Order, lines: &[LineUnits]) -> u64 {
        let saved = self.balance_without(order, &[]) - self.balance_without(order, lines);
        order.cost_of_postage(positive(saved))
    }

    /// What the other orders would have had to pay more without this one. A parcel that was sent has used it up.
    pub fn needed_by_others(&self, order: &Order) -> u64 {
        if order.is_shipped() {
            return 0;
        }

        let unpaid = self.balance_with(Vec::new());
        // What its own units add always goes back, even if the seller has waived the shipping of the others.
        let own_part = positive(self.balance_without(order, &[]) - unpaid);
        order.cost_of_postage(positive(unpaid).min(order.billed_postage().saturating_sub(own_part)))
    }

    fn balance_without(&self, order: &Order, lines: &[LineUnits]) -> i64 {
        let mut own = self.own.clone();
        for (goods, line) in own.iter_mut().zip(order.lines()) {
            let given_up = line.units_in(lines);
            goods.units = goods.units.saturating_sub(given_up);
            goods.parcel_units = goods.parcel_units.saturating_sub(given_up) + line.delivered_units;
        }
        self.balance_with(own)
    }

    /// What the other orders have paid too little for their units and these.
    fn balance_with(&self, mut goods: Vec<Goods>) -> i64 {
        goods.extend(self.others.iter().flat_map(|other| &other.goods));
        let paid = self.others.iter().map(|other| other.postage_paid).sum();
        self.rates.map_or(0, |rates| rates.balance(&goods, paid))
    }
}

fn positive(amount: i64) -> u64 {
    amount.max(0).unsigned_abs()
}

/// Whether these units are all that an order has left to ship.
pub(super) fn empties_parcel(order: &Order, lines: &[LineUnits]) -> bool {
    order.units_to_deliver() > 0 && order.lines().all(|line| line.units_in(lines) >= line.units_to_deliver())
}
