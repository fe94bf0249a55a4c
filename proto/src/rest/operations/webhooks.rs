//! Webhooks that the shop sends, and those that it receives from Stripe and the mail relay.

use bytes::Bytes;

use crate::rest::list::Page;
use crate::rest::{List, payments, webhooks};

operations! {
    /// Receive a Stripe event.
    ///
    /// It must be signed. Events about payments of this shop trigger a refresh of the payment. The response is sent
    /// afterwards, so that Stripe retries events that could not be handled.
    ReceiveStripeEvent {
        POST "/v1/webhooks/stripe",
        repeat: Unsafe,
        tag: "webhooks",
        operation_id: "take",
        body: Bytes as "text/plain",
        response: payments::WebhookTaken,
        200: "The event was handled.",
    }

    /// Receive bounces and spam complaints from the mail relay.
    ///
    /// The body is a webhook of Postmark, SendGrid, or Amazon SES through SNS. The password of HTTP Basic authentication
    /// must be that of `mail.bounce_secret_file`, with any user name. Temporary failures and other events are ignored.
    ReceiveMailEvents {
        POST "/v1/webhooks/mail",
        repeat: Unsafe,
        tag: "webhooks",
        body: Bytes as "text/plain",
        response: crate::rest::bounces::BouncesReported,
        200: "What the events have changed.",
    }

    /// Create a webhook endpoint.
    ///
    /// The response contains the signing secret, which is shown only once. An operator's endpoint gets the events of all
    /// sellers, and is deleted when the account loses that role or is disabled.
    CreateWebhookEndpoint {
        POST "/v1/webhook_endpoints",
        tag: "webhooks",
        body: webhooks::NewWebhookEndpoint,
        response: webhooks::WebhookEndpoint,
        201: "The endpoint, with its secret.",
    }

    /// List the caller's webhook endpoints, oldest first.
    ListWebhookEndpoints {
        GET "/v1/webhook_endpoints",
        tag: "webhooks",
        response: List<webhooks::WebhookEndpoint>,
        200: "All endpoints.",
    }

    /// Read a webhook endpoint.
    ReadWebhookEndpoint(id: "`whk_…`") {
        GET "/v1/webhook_endpoints/{id}",
        tag: "webhooks",
        response: webhooks::WebhookEndpoint,
        200: "The endpoint.",
    }

    /// Edit, enable or disable a webhook endpoint.
    EditWebhookEndpoint(id: "`whk_…`") {
        PATCH "/v1/webhook_endpoints/{id}",
        tag: "webhooks",
        body: webhooks::EditWebhookEndpoint,
        response: webhooks::WebhookEndpoint,
        200: "The changed endpoint.",
    }

    /// Delete a webhook endpoint and its pending deliveries.
    DeleteWebhookEndpoint(id: "`whk_…`") {
        DELETE "/v1/webhook_endpoints/{id}",
        tag: "webhooks",
        operation_id: "delete",
        response: (),
        204: "The endpoint was deleted.",
    }

    /// Rotate the signing secret.
    ///
    /// For a while, deliveries are signed with both secrets, so that none is rejected during the change.
    RotateWebhookSecret(id: "`whk_…`") {
        POST "/v1/webhook_endpoints/{id}/rotate",
        tag: "webhooks",
        body: webhooks::RotateWebhookSecret,
        response: webhooks::WebhookEndpoint,
        200: "The endpoint, with its new secret.",
    }

    /// List the deliveries of a webhook endpoint, newest event first.
    ///
    /// They are kept for seven days.
    ListDeliveries(id: "`whk_…`") {
        GET "/v1/webhook_endpoints/{id}/deliveries",
        tag: "webhooks",
        query: Page,
        response: List<webhooks::Delivery>,
        200: "A page.",
    }

    /// Send a delivery again.
    ResendDelivery(id: "`whk_…`", delivery: "`evt_…`") {
        POST "/v1/webhook_endpoints/{id}/deliveries/{delivery}/resend",
        tag: "webhooks",
        operation_id: "resend",
        response: webhooks::Delivery,
        202: "The delivery was scheduled. The response is its new state.",
    }
}
