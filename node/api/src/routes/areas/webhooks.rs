//! Routes for webhook endpoints.

use livedrop_domain::people::accounts::Right;
use livedrop_proto::rest::operations as op;
use livedrop_telemetry::Component;

use crate::error_codes::*;
use crate::handlers::webhooks;
use crate::routes::Registry;

pub fn register(registry: &mut Registry) {
    let mut routes = registry.of(Component::Notifications);
    routes
        .add::<op::CreateWebhookEndpoint, _>(webhooks::create)
        .scope(Right::Sell)
        .rejects(&[&TOO_MANY_ENDPOINTS, &INVALID_REQUEST]);
    routes.add::<op::ListWebhookEndpoints, _>(webhooks::list).scope(Right::Read);
    routes.add::<op::ReadWebhookEndpoint, _>(webhooks::read).scope(Right::Read).rejects(&[&NOT_FOUND]);
    routes
        .add::<op::EditWebhookEndpoint, _>(webhooks::edit)
        .scope(Right::Sell)
        .rejects(&[&NOT_FOUND, &INVALID_REQUEST]);
    routes.add::<op::DeleteWebhookEndpoint, _>(webhooks::delete).scope(Right::Sell).rejects(&[&NOT_FOUND]);
    routes.add::<op::RotateWebhookSecret, _>(webhooks::rotate).scope(Right::Sell).rejects(&[&NOT_FOUND]);
    routes.add::<op::ListDeliveries, _>(webhooks::deliveries::list).scope(Right::Read).rejects(&[&NOT_FOUND]);
    routes
        .add::<op::ResendDelivery, _>(webhooks::deliveries::resend)
        .scope(Right::Sell)
        .rejects(&[&NOT_FOUND])
        .rejects_if(&WRONG_STATUS, "the endpoint is disabled.");
}
