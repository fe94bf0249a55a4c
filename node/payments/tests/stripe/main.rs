//! The Stripe client against two test servers.

#![allow(clippy::unwrap_used, reason = "a panic fails the test")]

mod gateway;
mod localstripe;

use livedrop_consensus::clock;
use livedrop_domain::{Currency, Money, OrderId};
use livedrop_fakes::stub_server::{RecordedRequest, StubServer};
use livedrop_payments::gateway::{Charge, Gateway, IntentState};
use livedrop_payments::signature::{self, Secrets, SignatureError, StripeEvent};
use livedrop_payments::stripe::Stripe;

const ORDER: OrderId = OrderId::from_u128(7);
const WEBHOOK_SECRET: &str = "whsec_of_this_test";

fn charge(method: &str) -> Charge {
    let amount = Money { amount: 4_999, currency: Currency::EUR };
    Charge::by_card(ORDER, amount, method)
}

/// Creates a payment and returns its id.
async fn create(stripe: &Stripe, charge: &Charge) -> String {
    let created = stripe.create("create", charge).await.unwrap();
    assert_eq!((created.order_id, created.state), (Some(ORDER), IntentState::NotConfirmed));
    created.id
}

/// Verifies the webhooks that a server has received.
fn received_events(server: &StubServer) -> Vec<Result<Option<StripeEvent>, SignatureError>> {
    let secrets = Secrets::new(["whsec_new", WEBHOOK_SECRET]);
    let verify = |request: &RecordedRequest| {
        let header = request.header("stripe-signature").unwrap();
        signature::verify(header, request.body.as_bytes(), &secrets, clock::now())
    };
    server.requests().iter().map(verify).collect()
}
