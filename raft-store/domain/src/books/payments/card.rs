//! The card of a payment, for the limit per card, the share of its network and a code that is once per customer. It is known
//! when the payment was created at the gateway, before it can be charged.

use super::{CardCheck, Method, Outcome, Payment, Stage, table};
use crate::foundation::transaction::Tx;
use crate::selling::claims::PayingCard;
use crate::selling::orders::Order;
use crate::selling::{claims, drops, orders};
use crate::{Entry, FatalError};

/// The decline code of a card that has reached the drop's limit.
pub const CARD_LIMIT_REACHED: &str = "card_limit_reached";
/// The decline code of a card that has paid with the order's discount code before, where that is once per customer.
pub const CODE_ALREADY_USED: &str = "discount_code_already_used";
/// The decline code of another method than a card, where that limit allows only cards.
pub const CARD_REQUIRED: &str = "card_required";

/// The check of a new payment, if anything depends on its card.
pub(super) fn initial_check(tx: &mut Tx, entry: &Entry, order: &Order) -> Result<Option<CardCheck>, FatalError> {
    let Some(drop) = drops::get_cached(tx, order.drop_id)? else { return Ok(None) };
    if order.amount().amount == 0 {
        return Ok(None);
    }

    if !drop.limits_cards() {
        if !orders::needs_card(tx, order) && !order.has_code_once_per_customer() {
            return Ok(None);
        }
        claims::prepare_cards(tx, entry, &drop)?;
        return Ok(Some(CardCheck::ForShare));
    }
    if drop.limits_mailboxes() {
        // An order from before state version 4 has no claims.
        return Ok(order.claims.is_some().then_some(CardCheck::Pending));
    }
    claims::prepare_cards(tx, entry, &drop)?;
    Ok(Some(CardCheck::Pending))
}

/// Claims the card of a payment that was just created, and returns the result to continue with: `Created`, or `Refused`
/// if the card has reached the limit or has used the code. The intent of a refused payment is never confirmed, so it charges nothing. Other
/// results are returned unchanged.
pub(super) fn check(
    tx: &mut Tx,
    entry: &Entry,
    order: &mut Order,
    payment: &mut Payment,
    result: Outcome,
) -> Result<Outcome, FatalError> {
    let (intent_id, card, card_for_code) = match result {
        Outcome::Created { intent_id } => (intent_id, None, None),
        Outcome::CreatedWithCard { intent_id, card, card_for_code } => (intent_id, Some(card), card_for_code),
        other => return Ok(other),
    };
    if payment.stage != Stage::Creating {
        return Ok(Outcome::Created { intent_id });
    }

    if let Some(digest) = card_for_code
        && !orders::claim_card_for_code(tx, order, digest)?
    {
        return Ok(Outcome::Refused { code: CODE_ALREADY_USED.to_owned() });
    }

    let card_check = match (payment.card_check, card) {
        (Some(CardCheck::Pending), Some(card)) => {
            if !orders::claim_card(tx, order, card)? {
                return Ok(Outcome::Refused { code: CARD_LIMIT_REACHED.to_owned() });
            }
            Some(CardCheck::Passed)
        }
        (Some(CardCheck::Pending), None) => Some(CardCheck::NoFingerprint),
        (Some(CardCheck::ForShare), _) => None,
        (other, _) => other,
    };
    if card_check != payment.card_check {
        *payment = table::put(tx, entry, Payment { card_check, ..payment.clone() }, Some(payment));
    }

    if payment.method_type() == Method::Card {
        orders::note_card(tx, order, PayingCard { digest: card });
    }
    Ok(Outcome::Created { intent_id })
}
