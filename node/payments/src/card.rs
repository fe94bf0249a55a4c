//! Creates a payment whose card is limited. The card's fingerprint is read first and reported as a keyed digest, so the
//! state machine can refuse the card before the payment is confirmed. The fingerprint itself is never stored.

use livedrop_consensus::backend::{Backend, read_state};
use livedrop_domain::claims::{self, Digest};
use livedrop_domain::payments::{CardCheck, Command, Outcome, Payment, Report, Stage};
use livedrop_domain::{FatalError, orders};

use super::gateway::{Gateway, GatewayError, Goods};
use super::steps::{self, Step};

/// Whether the next step of a payment is [`create`].
pub fn is_due(payment: &Payment) -> bool {
    payment.stage == Stage::Creating && payment.card_check == Some(CardCheck::Pending)
}

/// Reads the fingerprint and creates the payment. An error never lets a card pass unchecked.
pub async fn create(backend: &dyn Backend, gateway: &dyn Gateway, payment: &Payment, goods: Option<&Goods>) -> Step {
    let fingerprint = match gateway.card_fingerprint(&steps::charge(payment)).await {
        Ok(fingerprint) => fingerprint,
        Err(GatewayError::Refused { code }) => {
            let code = steps::refusal_code(payment, code);
            return Step::Report(steps::report(payment, Outcome::Refused { code }));
        }
        Err(GatewayError::AccountRefused) => {
            let code = steps::SELLER_UNAVAILABLE.to_owned();
            return Step::Report(steps::report(payment, Outcome::Refused { code }));
        }
        Err(error) => {
            steps::log_no_result(payment, "read the card", &error);
            return Step::Retry;
        }
    };
    let card = match fingerprint.map_or(Ok(None), |fingerprint| digest(backend, payment, &fingerprint)) {
        Ok(card) => card,
        Err(fault) => {
            tracing::error!(%fault, order_id = %payment.order_id, "the digest of a card could not be computed");
            return Step::Retry;
        }
    };
    match (steps::create(gateway, payment, goods).await, card) {
        (Step::Report(Command::Report(Report { result: Outcome::Created { intent_id }, .. })), Some(card)) => {
            Step::Report(steps::report(payment, Outcome::CreatedWithCard { intent_id, card }))
        }
        (step, _) => step,
    }
}

fn digest(backend: &dyn Backend, payment: &Payment, fingerprint: &str) -> Result<Option<Digest>, FatalError> {
    let read = read_state(backend, |view| {
        let order = orders::get(view, payment.order_id)?;
        let order = order.ok_or_else(|| FatalError::new("reading an order", "it does not exist"))?;
        claims::card_digest(view, order.drop_id, fingerprint)
    });
    Ok(read?.value)
}
