//! What exists only in Stripe's test mode: tokens without a browser, and a card that disputes its charge.

use super::events::Event;
use super::payment_intents::PaymentIntents;
use super::request::{Account, Parameters, text};
use super::response::GatewayResponse;

/// <https://docs.stripe.com/api/confirmation_tokens/test_create>, for the one card that the shop asks for.
pub fn create_token(intents: &mut PaymentIntents, account: Account, parameters: &Parameters) -> GatewayResponse {
    match text(parameters, "payment_method") {
        Some("pm_card_visa") => intents.methods.create_token(account, "4242424242424242"),
        _ => GatewayResponse::parameter_missing(),
    }
}

/// Adds a dispute to the result of a confirmation, if its card asks for one (<https://docs.stripe.com/testing#disputes>).
pub fn dispute_if_asked(
    intents: &mut PaymentIntents,
    (response, mut events): (GatewayResponse, Vec<Event>),
) -> (GatewayResponse, Vec<Event>) {
    if response.body["payment_method"] == "pm_card_createDispute"
        && let Some(order_id) = response.body["metadata"]["order_id"].as_str()
    {
        events.extend(intents.open_dispute(order_id).unwrap_or_default());
    }
    (response, events)
}
