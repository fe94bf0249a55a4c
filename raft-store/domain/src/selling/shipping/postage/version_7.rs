//! The postage of moves and corrections in state version 7, which worked it out order by order. Logs replay through it.

use super::Member;
use crate::books::payments::{self, Move, Payment};
use crate::selling::drops::{self, Drop};
use crate::selling::orders::{self, BillTerms, Goods, Order, Parcel, ParcelShare, PostageRates, Status};
use crate::{FatalError, Location, View};

pub(in crate::selling::shipping) fn at_place(members: &[Member], location: Location) -> Vec<u64> {
    let later_value = members.iter().map(|member| value_in_parcel(&member.order)).sum();
    let mut earlier = ParcelShare { later_value, ..ParcelShare::default() };
    let mut postages = Vec::new();
    for Member { drop, order, payment } in members {
        earlier.later_value -= value_in_parcel(order);
        let postage = postage_due(drop, order, payment, location, &earlier);
        postages.push(postage);

        // Later orders keep their credit for unused postage, whether or not the seller refunds the difference.
        let settled = Move::new(drop, order, payment, location, postage, true);
        earlier.postage_paid += payments::kept_postage(&settled.order, &settled.payment);
        let only_pays = !order.awaits_parcel() && payments::kept_postage(order, payment) > 0;
        earlier.others.push(if only_pays { with_all_units(order.clone()) } else { order.clone() });
    }
    postages
}

/// Shipping that was refunded counts towards a lower postage, and what the seller has waived is not asked for again.
fn postage_due(drop: &Drop, order: &Order, payment: &Payment, location: Location, parcel: &ParcelShare) -> u64 {
    let kept = payments::kept_postage(order, payment);
    let Some(rates) = BillTerms::of(drop, Some(location)).postage else { return kept };

    let paid = order.bill(drop);
    let goods = order.goods_on(&paid);
    let there = rates.in_parcel(&goods, drop, parcel);
    let here = paid.terms.postage.map_or(kept, |rates| rates.in_parcel(&goods, drop, parcel));
    let rise = there.saturating_sub(here.min(paid.postage()));

    let share_of_refunded_units = there.saturating_sub(rates.in_parcel(&order.goods_left(drop), drop, parcel));
    let refunded_share = share_of_refunded_units.min(order.billed_postage() - kept);
    (there - refunded_share).min(kept + rise)
}

/// What an order counts towards the sum for free shipping.
fn value_in_parcel(order: &Order) -> u64 {
    if !order.awaits_parcel() {
        return 0;
    }
    order.lines().map(|line| line.unit_price.amount * u64::from(line.units_left())).sum()
}

/// An order as it was bought. Its new bill has the cost of the parcel, which later orders must not be asked for again.
fn with_all_units(mut order: Order) -> Order {
    order.refunded_units = None;
    for line in order.more_lines.iter_mut().flatten() {
        line.refunded_units = None;
    }
    order
}

/// The postage that the buyer should be left paying. It never rises, since it would then use up tax that is owed to them.
/// Shipping that was refunded counts towards a lower postage.
pub(in crate::selling::shipping) fn corrected_postage(
    view: &dyn View,
    drop: &Drop,
    order: &Order,
    payment: &Payment,
    rates: Option<PostageRates>,
) -> Result<u64, FatalError> {
    let paid = order.bill(drop);
    let kept = payments::kept_postage(order, payment);
    let (Some(old_rates), Some(new_rates)) = (paid.terms.postage, rates) else { return Ok(kept) };

    let others = OtherGoods::read(view, order)?;
    let mut goods = order.goods_in(drop);
    let old = others.postage_of(&order.goods_on(&paid), old_rates);
    let new = others.postage_of(&goods, new_rates);
    if new >= old {
        return Ok(kept);
    }

    for (goods, line) in goods.iter_mut().zip(order.lines()) {
        goods.parcel_units = goods.parcel_units.min(line.units_left());
    }
    let share_of_refunded_units = new.saturating_sub(others.postage_of(&goods, new_rates));
    let refunded_share = share_of_refunded_units.min(paid.postage().saturating_sub(kept));
    // What was paid beyond the old rates has another cause, such as a move without a refund.
    let beyond_rates = kept.saturating_sub(old);
    Ok(kept.min(new - refunded_share + beyond_rates))
}

/// What the orders have bought that joined a parcel before and after one of them, whether or not it was shipped.
#[derive(Default)]
struct OtherGoods {
    earlier: Vec<Goods>,
    later: Vec<Goods>,
}

impl OtherGoods {
    fn read(view: &dyn View, order: &Order) -> Result<Self, FatalError> {
        let mut others = OtherGoods::default();
        let mut is_later = false;
        for member in Parcel::of(view, order)?.map(|parcel| parcel.orders).unwrap_or_default() {
            if member.id == order.id {
                is_later = true;
            } else if let Some(other) = orders::get(view, member.id)?
                && other.status == Status::Confirmed
                && let Some(drop) = drops::get(view, other.drop_id)?
            {
                let goods = if is_later { &mut others.later } else { &mut others.earlier };
                goods.extend(other.goods_in(&drop));
            }
        }
        Ok(others)
    }

    /// What these goods add to the earlier ones, or nothing if the whole parcel is free.
    fn postage_of(&self, goods: &[Goods], rates: PostageRates) -> u64 {
        let mut parcel = [self.earlier.as_slice(), goods].concat();
        let added = rates.of_parcel(&parcel).saturating_sub(rates.of_parcel(&self.earlier));
        parcel.extend_from_slice(&self.later);
        added.min(rates.of_parcel(goods)).min(rates.of_parcel(&parcel))
    }
}
