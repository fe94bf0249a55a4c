//! Confirmation tokens: a card as a buyer has typed it into the card field, for one confirmation
//! (<https://docs.stripe.com/api/confirmation_tokens>). The rest of this file is what a browser may do with a client
//! secret.

use std::collections::BTreeMap;

use anyhow::Result;
use serde_json::{Value, json};

use super::{GatewayResponse, Parameters, PaymentIntent, PaymentIntents, WebhookEvent, text};

/// The payment method with the behaviour of a test card.
fn method_of_card(number: &str) -> Option<&'static str> {
    match number {
        "4242424242424242" => Some("pm_card_visa"),
        "4000000000000002" => Some("pm_card_visa_chargeDeclined"),
        "4000002500003155" => Some("pm_card_authenticationRequired"),
        _ => None,
    }
}

/// Takes the payment method out of a token. Fails if it was taken before.
pub(super) fn take(
    tokens: &mut BTreeMap<String, Option<&'static str>>,
    id: &str,
) -> Result<&'static str, GatewayResponse> {
    let token = tokens.get_mut(id).ok_or_else(|| GatewayResponse::not_found("confirmation_token"))?;
    token.take().ok_or_else(|| {
        let message = "This ConfirmationToken was used before.";
        let error = json!({ "type": "invalid_request_error", "code": "confirmation_token_used", "message": message });
        GatewayResponse::refused(400, error)
    })
}

impl PaymentIntents {
    pub fn create_token(&mut self, parameters: &Parameters) -> GatewayResponse {
        let number: String = text(parameters, "card[number]").unwrap_or_default().split_whitespace().collect();
        let Some(method) = method_of_card(&number) else {
            return GatewayResponse::invalid(402, "card_error", "incorrect_number", "Your card number is incorrect.");
        };
        let id = self.fresh_id("ctoken_double");
        self.tokens.insert(id.clone(), Some(method));
        GatewayResponse::ok(json!({ "id": id, "object": "confirmation_token" }))
    }

    /// A payment as the buyer's browser sees it.
    pub fn for_browser(&self, client_secret: &str) -> Option<Value> {
        let PaymentIntent { id, status, .. } = self.with_secret(client_secret)?;
        Some(json!({ "id": id, "object": "payment_intent", "status": status, "client_secret": client_secret }))
    }

    /// As [`PaymentIntents::authenticate`], with what the browser knows.
    pub fn authenticate_in_browser(&mut self, client_secret: &str, success: bool) -> Result<Vec<WebhookEvent>> {
        let id = self.with_secret(client_secret).map(|intent| intent.id.clone()).unwrap_or_default();
        self.authenticate(&id, success)
    }

    fn with_secret(&self, client_secret: &str) -> Option<&PaymentIntent> {
        self.all.values().find(|intent| intent.client_secret == client_secret)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parameters(of: &[(&str, &str)]) -> Vec<(String, String)> {
        of.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned())).collect()
    }

    /// The id of a new payment without a payment method, and of a new token.
    fn payment_and_token(intents: &mut PaymentIntents, card: &str) -> (String, Vec<(String, String)>) {
        let (created, _) = intents.create(&parameters(&[("amount", "2450"), ("currency", "eur")]));
        assert_eq!(created.body["status"], "requires_payment_method");
        assert_eq!(created.body["last_payment_error"], Value::Null, "nothing was declined yet");
        let token = intents.create_token(&parameters(&[("card[number]", card)]));
        let token = parameters(&[("confirmation_token", token.body["id"].as_str().unwrap())]);
        (created.body["id"].as_str().unwrap().to_owned(), token)
    }

    #[test]
    fn a_token_confirms_one_payment_only() {
        let mut intents = PaymentIntents::default();
        let (first, token) = payment_and_token(&mut intents, "4242 4242 4242 4242");
        let (second, _) = payment_and_token(&mut intents, "4242424242424242");
        assert_eq!(intents.confirm(&first, &[], None).0.status, 400, "it has no payment method");
        assert_eq!(intents.confirm(&first, &token, None).0.body["status"], "succeeded");
        let (again, _) = intents.confirm(&second, &token, None);
        assert_eq!((again.status, &again.body["error"]["code"]), (400, &json!("confirmation_token_used")));
        assert_eq!(intents.ledger.movements.len(), 1);
    }

    #[test]
    fn the_card_of_a_token_decides() {
        let mut intents = PaymentIntents::default();
        let (declined, token) = payment_and_token(&mut intents, "4000000000000002");
        assert_eq!(intents.confirm(&declined, &token, None).0.status, 402);
        let (asked, token) = payment_and_token(&mut intents, "4000002500003155");
        let (answer, _) = intents.confirm(&asked, &token, None);
        assert_eq!(answer.body["next_action"]["type"], "use_stripe_sdk");
        let secret = answer.body["client_secret"].as_str().unwrap();
        assert!(intents.authenticate_in_browser("pi_secret_of_another", true).is_err());
        intents.authenticate_in_browser(secret, true).unwrap();
        assert_eq!(intents.for_browser(secret).unwrap()["status"], "succeeded");
        assert_eq!(intents.create_token(&parameters(&[("card[number]", "1234")])).status, 402);
    }
}
