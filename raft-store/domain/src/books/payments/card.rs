//! The limit per card. It is checked when a payment was created at the gateway, before it can be charged.

use super::{CardCheck, Outcome, Payment, Stage, table};
use crate::machine::transaction::Tx;
use crate::selling::orders::Order;
use crate::selling::{claims, drops, orders};
use crate::{Entry, FatalError};

/// The decline code of a card that has reached the drop's limit.
pub const CARD_LIMIT_REACHED: &str = "card_limit_reached";
/// The decline code of another method than a card, where that limit allows only cards.
pub const CARD_REQUIRED: &str = "card_required";

/// The check of a new payment, if its drop has a limit per card.
pub(super) fn initial_check(tx: &mut Tx, entry: &Entry, order: &Order) -> Result<Option<CardCheck>, FatalError> {
    let drop = drops::get_cached(tx, order.drop_id)?.filter(|drop| drop.limits_cards() && order.amount().amount > 0);
    let Some(drop) = drop else { return Ok(None) };
    if drop.limits_mailboxes() {
        // An order from before state version 4 has no claims.
        return Ok(order.claims.is_some().then_some(CardCheck::Pending));
    }
    claims::prepare_cards(tx, entry, &drop)?;
    Ok(Some(CardCheck::Pending))
}

/// Claims the card of a payment that was just created, and returns the result to continue with: `Created`, or `Refused`
/// if the card has reached the limit. The intent of a refused payment is never confirmed, so it charges nothing. Other
/// results are returned unchanged.
pub(super) fn check(
    tx: &mut Tx,
    entry: &Entry,
    order: &mut Order,
    payment: &mut Payment,
    result: Outcome,
) -> Result<Outcome, FatalError> {
    let (intent_id, card) = match result {
        Outcome::Created { intent_id } => (intent_id, None),
        Outcome::CreatedWithCard { intent_id, card } => (intent_id, Some(card)),
        other => return Ok(other),
    };
    if payment.stage == Stage::Creating && payment.card_check == Some(CardCheck::Pending) {
        let check = match card {
            Some(card) if orders::claim_card(tx, order, card)? => CardCheck::Passed,
            Some(_) => return Ok(Outcome::Refused { code: CARD_LIMIT_REACHED.to_owned() }),
            None => CardCheck::NoFingerprint,
        };
        *payment = table::put(tx, entry, Payment { card_check: Some(check), ..payment.clone() }, Some(payment));
    }
    Ok(Outcome::Created { intent_id })
}
