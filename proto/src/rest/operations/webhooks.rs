//! Webhooks that the shop sends, and those that it receives from Stripe.

use bytes::Bytes;

use crate::rest::list::Page;
use crate::rest::{List, payments, webhooks};

operations! {
    /// Receive a Stripe event.
    ReceiveStripeEvent {
        POST "/v1/webhooks/stripe",
        body: Bytes as "text/plain",
        response: payments::WebhookTaken,
    }

    /// Create a webhook endpoint.
    CreateWebhookEndpoint {
        POST "/v1/webhook_endpoints",
        body: webhooks::NewWebhookEndpoint,
        response: webhooks::WebhookEndpoint,
    }

    /// List the caller's webhook endpoints, oldest first.
    ListWebhookEndpoints {
        GET "/v1/webhook_endpoints",
        response: List<webhooks::WebhookEndpoint>,
    }

    /// Read a webhook endpoint.
    ReadWebhookEndpoint(id) {
        GET "/v1/webhook_endpoints/{id}",
        response: webhooks::WebhookEndpoint,
    }

    /// Edit, enable or disable a webhook endpoint.
    EditWebhookEndpoint(id) {
        PATCH "/v1/webhook_endpoints/{id}",
        body: webhooks::EditWebhookEndpoint,
        response: webhooks::WebhookEndpoint,
    }

    /// Delete a webhook endpoint and its pending deliveries.
    DeleteWebhookEndpoint(id) {
        DELETE "/v1/webhook_endpoints/{id}",
        response: (),
    }

    /// Rotate the signing secret.
    RotateWebhookSecret(id) {
        POST "/v1/webhook_endpoints/{id}/rotate",
        body: webhooks::RotateWebhookSecret,
        response: webhooks::WebhookEndpoint,
    }

    /// List the deliveries of a webhook endpoint, newest event first.
    ListDeliveries(id) {
        GET "/v1/webhook_endpoints/{id}/deliveries",
        query: Page,
        response: List<webhooks::Delivery>,
    }

    /// Send a delivery again.
    ResendDelivery(id, delivery) {
        POST "/v1/webhook_endpoints/{id}/deliveries/{delivery}/resend",
        response: webhooks::Delivery,
    }
}
