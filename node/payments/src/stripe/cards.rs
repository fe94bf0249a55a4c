//! The fingerprint of a card: the same for all payment methods with one card number, within one Stripe account.

use serde::Deserialize;

use super::client::ApiResponse;
use super::rate_limit::Endpoint;
use super::{Stripe, is_card_token, parse, types};
use crate::gateway::{Charge, GatewayError};

/// The decline code of a payment method that is not a card.
const CARD_REQUIRED: &str = "card_required";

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
    pub(super) async fn read_fingerprint(&self, charge: &Charge) -> Result<Option<String>, GatewayError> {
        let (id, is_token) = (parse::validate_id(&charge.method)?, is_card_token(&charge.method));
        let resource = if is_token { "confirmation_tokens" } else { "payment_methods" };
        match self.client.get(Endpoint::Card, &format!("/v1/{resource}/{id}")).await? {
            ApiResponse::Success(body) => fingerprint(&body, is_token),
            ApiResponse::Error(error) => Err(parse::to_gateway_error(&error)),
        }
    }
}

fn fingerprint(body: &[u8], is_token: bool) -> Result<Option<String>, GatewayError> {
    let method = match is_token {
        true => types::parse::<ConfirmationToken>(body)?.payment_method_preview,
        false => Some(types::parse::<PaymentMethod>(body)?),
    };
    match method {
        Some(method) if method.kind == "card" => {
            Ok(method.card.and_then(|card| card.fingerprint).filter(|fingerprint| !fingerprint.is_empty()))
        }
        _ => Err(GatewayError::Refused { code: CARD_REQUIRED.to_owned() }),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_cards_are_accepted_and_their_fingerprint_may_be_missing() {
        let refused = || Err(GatewayError::Refused { code: CARD_REQUIRED.to_owned() });
        for (method, expected) in [
            (r#"{"type":"card","card":{"fingerprint":"Xt5E"}}"#, Ok(Some("Xt5E".to_owned()))),
            (r#"{"type":"card","card":{"fingerprint":null}}"#, Ok(None)),
            (r#"{"type":"card","card":{"fingerprint":""}}"#, Ok(None)),
            (r#"{"type":"link","link":{}}"#, refused()),
        ] {
            assert_eq!(fingerprint(method.as_bytes(), false), expected, "{method}");
            let token = format!(r#"{{"payment_method_preview":{method}}}"#);
            assert_eq!(fingerprint(token.as_bytes(), true), expected, "{token}");
        }
        assert_eq!(fingerprint(br#"{"payment_method_preview":null}"#, true), refused());
    }
}
