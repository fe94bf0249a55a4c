//! Requests and responses of methods with a redirect.

use livedrop_domain::books::payments::{METHOD_NOT_OFFERED, Methods, NOT_APPROVED};

use super::*;

fn by_ideal(method: &str) -> Charge {
    Charge {
        method: method.to_owned(),
        methods: Methods::from_iter([Method::Ideal, Method::Klarna]),
        method_type: Method::Ideal,
        return_url: Some("https://shop.example".to_owned()),
        ..charge()
    }
}

#[tokio::test]
async fn the_intent_gets_the_whole_list_and_the_confirmation_the_way_back() {
    let stub = json_stub([(200, intent("requires_payment_method")), (200, intent("requires_action"))]).await;
    let stripe = stripe_at(&stub);
    stripe.create("key", &by_ideal("ctoken_1")).await.unwrap();
    stripe.confirm("key", "pi_1", &by_ideal("ctoken_1")).await.unwrap();

    let seen = stub.requests();
    let listed = seen[0].body.split('&').filter_map(|pair| pair.strip_prefix("payment_method_types%5B%5D="));
    assert_eq!(listed.collect::<Vec<_>>(), ["card", "ideal", "klarna"]);
    assert_eq!(seen[1].body, "confirmation_token=ctoken_1&return_url=https%3A%2F%2Fshop.example");
}

#[tokio::test]
async fn apps_are_opened_by_the_script_or_else_on_a_page_of_stripe() {
    for kind in ["swish_handle_redirect_or_display_qr_code", "cashapp_handle_redirect_or_display_qr_code"] {
        let action = with(json!({"type": kind}), kind, json!({"hosted_instructions_url": "https://stripe.example"}));
        let waits = with(with(intent("requires_action"), "client_secret", json!("pi_1_secret")), "next_action", action);
        for (method, url) in [("ctoken_1", "pi_1_secret"), ("pm_1", "https://stripe.example")] {
            let stub = json_stub([(200, waits.clone())]).await;
            let seen = stripe_at(&stub).retrieve("pi_1", &by_ideal(method)).await.unwrap();
            assert_eq!(seen.state, IntentState::ActionRequired { url: url.to_owned() });
        }
    }
}

#[tokio::test]
async fn giving_up_is_no_gateway_error_and_money_after_a_cancellation_is_a_charge() {
    let error = json!({"type": "invalid_request_error", "code": "payment_intent_payment_attempt_failed"});
    let not_approved = IntentState::Declined { code: NOT_APPROVED.to_owned() };
    for (body, expected) in [
        (with(intent("requires_payment_method"), "last_payment_error", error), not_approved),
        (with(intent("canceled"), "amount_received", json!(0)), IntentState::Canceled),
        (with(intent("canceled"), "amount_received", json!(4_999)), IntentState::Succeeded),
    ] {
        let stub = json_stub([(200, body)]).await;
        assert_eq!(stripe_at(&stub).retrieve("pi_1", &by_ideal("pm_1")).await.unwrap().state, expected);
    }
}

#[tokio::test]
async fn a_method_that_the_intent_does_not_list_is_not_offered() {
    let by_code = json!({"code": "payment_intent_incompatible_payment_method"});
    let by_message = json!({"message": "The PaymentMethod provided (ideal) is not allowed for this PaymentIntent."});
    for error in [by_code, by_message] {
        let stub = json_stub([(400, json!({"error": error}))]).await;
        let refused = GatewayError::Refused { code: METHOD_NOT_OFFERED.to_owned() };
        assert_eq!(stripe_at(&stub).create("key", &charge()).await, Err(refused));
    }
}

#[tokio::test]
async fn a_restricted_key_takes_cards_and_an_outage_changes_no_capability() {
    let stub = json_stub([(403, json!({})), (403, json!({})), (500, json!({}))]).await;
    let stripe = stripe_at(&stub);
    assert_eq!(stripe.own_capabilities().await, Ok(Capabilities::default()));
    assert!(stripe.own_capabilities().await.is_err());
}
