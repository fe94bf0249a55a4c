//! The postage that each order of a paid parcel is left with at another place, or at corrected rates. Amounts are in minor
//! units, without added tax.
//!
//! The parcel changes as a whole, by its balance. That change is then spread over its orders, so that none gets postage
//! back while the parcel has paid too little.

pub(super) mod version_7;

use crate::books::payments::{self, Payment};
use crate::selling::drops::{self, Drop};
use crate::selling::orders::{self, BillTerms, Goods, Order, Parcel, PostageRates, Status};
use crate::{FatalError, Location, View};

/// A paid order of a parcel.
pub(super) struct Member {
    pub drop: Drop,
    pub order: Order,
    pub payment: Payment,
}

impl Member {
    /// `None` for an order that was confirmed before payments existed.
    pub fn read(view: &dyn View, order: Order) -> Result<Option<Member>, FatalError> {
        let Some(drop) = drops::get(view, order.drop_id)? else { return Ok(None) };
        Ok(payments::get(view, order.id)?.map(|payment| Member { drop, order, payment }))
    }

    fn paid(&self) -> u64 {
        payments::kept_postage(&self.order, &self.payment)
    }

    fn goods_as_billed(&self) -> Vec<Goods> {
        self.order.goods_kept(&self.drop, &[])
    }

    /// With the amounts that its items cost to ship now.
    fn goods_today(&self) -> Vec<Goods> {
        let mut goods = self.goods_as_billed();
        for (kept, today) in goods.iter_mut().zip(self.order.goods_in(&self.drop)) {
            kept.own_postage = today.own_postage;
        }
        goods
    }
}

/// What the seller has waived is not asked for again. The postage stays where the drop does not ship, and in a parcel that a
/// code has given free shipping.
pub(super) fn at_place(members: &[Member], location: Location) -> Vec<u64> {
    let paid: Vec<u64> = members.iter().map(Member::paid).collect();
    let Some(Member { drop, order, .. }) = members.first() else { return paid };
    let Some(new_rates) = BillTerms::of(drop, Some(location)).postage else { return paid };
    if has_free_shipping_by_code(members) {
        return paid;
    }

    let goods: Vec<Vec<Goods>> = members.iter().map(Member::goods_as_billed).collect();
    let paid_in_all: u64 = paid.iter().sum();
    let refunded = members.iter().map(|member| member.order.billed_postage()).sum::<u64>() - paid_in_all;
    let here = order.bill(drop).terms.postage.map_or(0, |rates| rates.balance(&goods.concat(), paid_in_all));
    let waived = here.clamp(0, refunded as i64);

    let there = new_rates.balance(&goods.concat(), paid_in_all);
    let change = if there > 0 { (there - waived).max(0) } else { there };
    spread(change, &paid, &shares(new_rates, &goods))
}

/// The postage of one order. It never rises, since it would then use up tax that is owed to the buyer.
pub(super) fn at_current_rates(
    view: &dyn View,
    drop: &Drop,
    order: &Order,
    payment: &Payment,
) -> Result<u64, FatalError> {
    let kept = payments::kept_postage(order, payment);
    let Some(old_rates) = order.bill(drop).terms.postage else { return Ok(kept) };
    let Some(new_rates) = BillTerms::of(drop, order.location()).postage else { return Ok(kept) };

    let mut members = Vec::new();
    for member in Parcel::of(view, order)?.map(|parcel| parcel.orders).unwrap_or_default() {
        if let Some(other) = orders::get(view, member.id)?.filter(|other| other.status == Status::Confirmed) {
            members.extend(Member::read(view, other)?);
        }
    }
    let Some(position) = members.iter().position(|member| member.order.id == order.id) else { return Ok(kept) };
    if has_free_shipping_by_code(&members) {
        return Ok(kept);
    }

    let paid: Vec<u64> = members.iter().map(Member::paid).collect();
    let billed_goods: Vec<Goods> = members.iter().flat_map(Member::goods_as_billed).collect();
    let goods: Vec<Vec<Goods>> = members.iter().map(Member::goods_today).collect();
    let before = old_rates.balance(&billed_goods, paid.iter().sum());
    let after = new_rates.balance(&goods.concat(), paid.iter().sum());

    // What was paid beyond the old rates has another cause, such as a move without a refund.
    let change = (after - before.min(0)).min(0);
    Ok(spread(change, &paid, &shares(new_rates, &goods))[position])
}

fn has_free_shipping_by_code(members: &[Member]) -> bool {
    members.iter().any(|member| member.order.has_free_shipping_by_code())
}

/// What each order adds to those that joined before it. Where the whole parcel is free, none adds anything.
fn shares(rates: PostageRates, goods: &[Vec<Goods>]) -> Vec<u64> {
    let whole = rates.of_parcel(&goods.concat());
    let mut covered = 0;
    let mut shares = Vec::new();
    for count in 1..=goods.len() {
        let so_far = rates.of_parcel(&goods[..count].concat()).clamp(covered, whole);
        shares.push(so_far - covered);
        covered = so_far;
    }
    shares
}

/// Moves what the orders have paid towards their shares, in the order in which they joined, until the sum has changed by
/// `change`. The shares add up to the cost of the parcel, so there is room for any change up to its balance.
fn spread(change: i64, paid: &[u64], shares: &[u64]) -> Vec<u64> {
    let mut left = change.unsigned_abs();
    let mut postages = Vec::new();
    for (&paid, &share) in paid.iter().zip(shares) {
        let room = if change > 0 { share.saturating_sub(paid) } else { paid.saturating_sub(share) };
        let step = room.min(left);
        left -= step;
        postages.push(if change > 0 { paid + step } else { paid - step });
    }
    postages
}
