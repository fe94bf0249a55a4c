//! The type of a payment method, and the fingerprint of a card. That is the same for all payment methods with one card
//! number, within one Stripe account.

use livedrop_domain::books::payments::Method;
use serde::Deserialize;

use super::client::ApiResponse;
use super::rate_limit::Endpoint;
use super::{Stripe, is_card_token, parse, types};
use crate::gateway::{Charge, GatewayError, Instrument};

#[derive(Deserialize)]
struct ConfirmationToken {
    payment_method_preview: Option<PaymentMethod>,
}

#[derive(Deserialize)]
struct PaymentMethod {
    #[serde(rename = "type")]
    kind: String,
    card: Option<Card>,
}

#[derive(Deserialize)]
struct Card {
    fingerprint: Option<String>,
}

impl Stripe {
    pub(super) async fn read_instrument(&self, charge: &Charge) -> Result<Instrument, GatewayError> {
        let (id, is_token) = (parse::validate_id(&charge.method)?, is_card_token(&charge.method));
        let resource = if is_token { "confirmation_tokens" } else { "payment_methods" };
        match self.client.get(Endpoint::Card, &format!("/v1/{resource}/{id}")).await? {
            ApiResponse::Success(body) => instrument(&body, is_token),
            ApiResponse::Error(error) if error.status == 403 || error.status >= 500 => {
                Ok(Instrument::Unreadable { is_forbidden: error.status == 403 })
            }
            ApiResponse::Error(error) => Err(parse::to_gateway_error(&error)),
        }
    }
}

fn instrument(body: &[u8], is_token: bool) -> Result<Instrument, GatewayError> {
    let method = match is_token {
        true => types::parse::<ConfirmationToken>(body)?.payment_method_preview,
        false => Some(types::parse::<PaymentMethod>(body)?),
    };
    let Some(method) = method else { return Ok(Instrument::Unsupported) };

    Ok(match Method::from_name(&method.kind) {
        Some(Method::Card) => {
            let fingerprint = method.card.and_then(|card| card.fingerprint);
            Instrument::Card { fingerprint: fingerprint.filter(|fingerprint| !fingerprint.is_empty()) }
        }
        Some(other) => Instrument::Other(other),
        None => Instrument::Unsupported,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_cards_count_as_cards_and_their_fingerprint_may_be_missing() {
        let card = |fingerprint: Option<&str>| Ok(Instrument::Card { fingerprint: fingerprint.map(str::to_owned) });
        for (method, expected) in [
            (r#"{"type":"card","card":{"fingerprint":"Xt5E"}}"#, card(Some("Xt5E"))),
            (r#"{"type":"card","card":{"fingerprint":null}}"#, card(None)),
            (r#"{"type":"card","card":{"fingerprint":""}}"#, card(None)),
            (r#"{"type":"link","link":{}}"#, Ok(Instrument::Other(Method::Link))),
            (r#"{"type":"sepa_debit","sepa_debit":{}}"#, Ok(Instrument::Unsupported)),
        ] {
            assert_eq!(instrument(method.as_bytes(), false), expected, "{method}");
            let token = format!(r#"{{"payment_method_preview":{method}}}"#);
            assert_eq!(instrument(token.as_bytes(), true), expected, "{token}");
        }
        assert_eq!(instrument(br#"{"payment_method_preview":null}"#, true), Ok(Instrument::Unsupported));
    }
}
