//! Early access and its main drop name each other, share their limit, and do not outlive each other.

use super::Violation;
use crate::View;
use crate::selling::drops;
use crate::selling::drops::{Phase, Stage};

pub(super) fn check(view: &dyn View) -> Result<(), Violation> {
    for (drop, stock) in drops::all(view)? {
        let Some(linked_id) = drop.linked_drop_id() else { continue };
        let violation = |what| Err(Violation::EarlyAccess { drop: drop.id, what });
        let Some(linked) = drops::get(view, linked_id)? else { return violation("is linked to no drop") };
        let expected = (drop.early_drop_id.map(|_| drop.id), drop.main_drop_id.map(|_| drop.id));
        let has_left = drop.main_drop_id.is_some() && linked.early_drop_id != Some(drop.id);
        if has_left && drop.phase == Phase::Cancelled && stock.0.iter().all(|item| item.held + item.sold == 0) {
            continue;
        }
        if (linked.main_drop_id, linked.early_drop_id) != expected {
            return violation("is linked in one direction only");
        }
        if drop.main_drop_id.is_none() {
            continue;
        }
        let main_stock = drops::stock(view, linked_id)?;
        let is_same_product = |(index, item): (usize, &drops::Item)| {
            let in_main = main_stock.index_of(Some(&item.sku));
            in_main.is_none_or(|in_main| linked.product_and_price(in_main).0 == drop.product_and_price(index).0)
        };
        let rules = [
            (stock.0.iter().enumerate().all(is_same_product), "has a sku that is another product in its main drop"),
            (drop.has_limit_of(&linked), "has another limit than its main drop"),
            (stock.0.iter().all(|item| main_stock.item(&item.sku).is_some()), "has a variant that cannot move"),
            (linked.stage() != Stage::Ended || drop.stage() == Stage::Ended, "outlives its main drop"),
            (linked.phase != Phase::Cancelled || drop.phase == Phase::Cancelled, "is not cancelled with its main drop"),
            (drop.moved_units.is_none() || drop.stage() == Stage::Ended, "has moved units before its end"),
        ];
        if let Some((_, what)) = rules.into_iter().find(|(holds, _)| !holds) {
            return violation(what);
        }
    }
    Ok(())
}
