//! Routes for abuse reports and withdrawal notices.

use livedrop_domain::people::accounts::Right;
use livedrop_proto::rest::operations as op;
use livedrop_telemetry::Component;

use crate::error_codes::*;
use crate::handlers::{abuse_reports, admin, withdrawals};
use crate::routes::{BodyLimit, Registry};

pub fn register(registry: &mut Registry) {
    let mut routes = registry.of(Component::Products);
    routes.add::<op::CreateAbuseReport, _>(abuse_reports::create).rejects(&[&INVALID_REQUEST]).rejects_if(
        &TOO_MANY_REQUESTS,
        "the network or the email address has sent too many reports today, or too many are open.",
    );
    routes.add::<op::ListAbuseReports, _>(admin::abuse_reports::list);
    routes.add::<op::ReadAbuseReport, _>(admin::abuse_reports::read).rejects(&[&NOT_FOUND]);
    routes
        .add::<op::DecideAbuseReport, _>(admin::abuse_reports::decide)
        .rejects(&[&NOT_FOUND, &INVALID_REQUEST])
        .rejects_if(&WRONG_STATUS, "it led to a takedown, and cannot be dismissed.");

    let mut routes = registry.of(Component::Orders);
    routes
        .add::<op::CreateWithdrawalNotice, _>(withdrawals::create)
        .body_limit(BodyLimit::Lines)
        .rejects(&[&INVALID_REQUEST, &TOO_MANY_REQUESTS])
        .rejects_if(&NOT_FOUND, "`lines` are named, and the order is not the caller's.");
    routes
        .add::<op::ReadWithdrawalNotice, _>(withdrawals::read)
        .scope(Right::Fulfil)
        .rejects_if(&NOT_FOUND, "there is no such order, or it has no notice.");
    routes
        .add::<op::RevokeWithdrawalNotice, _>(withdrawals::revoke)
        .scope(Right::Buy)
        .rejects(&[&NOT_FOUND, &TOO_MANY_REQUESTS])
        .rejects_if(&WRONG_STATUS, "the order is being refunded, was refunded, or its payment failed.");
}
