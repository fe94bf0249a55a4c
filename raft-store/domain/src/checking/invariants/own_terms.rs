//! The terms that a payment names are stored, and are not about to be deleted.

use super::Violation;
use crate::View;
use crate::books::payments;
use crate::people::seller_details;
use crate::selling::{drops, orders};

pub(super) fn check(view: &dyn View) -> Result<(), Violation> {
    for payment in payments::all(view)? {
        let Some(number) = payment.own_terms else { continue };
        let Some(order) = orders::get(view, payment.order_id)? else { continue };
        let Some(drop) = drops::get(view, order.drop_id)? else { continue };

        if !seller_details::has_terms(view, drop.creator_id, number)? {
            return Err(Violation::Payment { order: order.id, rule: "the terms that it names are stored" });
        }

        let present = seller_details::terms_version(view, drop.creator_id)?;
        if present.number == number && present.is_unused == Some(true) {
            return Err(Violation::Payment { order: order.id, rule: "the terms that it names count as used" });
        }
    }
    Ok(())
}
