//! Routes for the cluster and its administration.

use livedrop_proto::rest::operations as op;
use livedrop_telemetry::Component;

use crate::error_codes::*;
use crate::handlers::{admin, connect, doctor, events, health, orders, payments, stuck_payments};
use crate::routes::{BodyLimit, Registry, Wait};

pub fn register(registry: &mut Registry) {
    let mut routes = registry.of(Component::Cluster);
    routes.add::<op::ReadCluster, _>(health::cluster);
    routes.add::<op::ReadClusterHealth, _>(health::cluster_health);
    routes.add::<op::ReadEcho, _>(doctor::echo);
    routes.add::<op::ReadDoctorReport, _>(doctor::report).wait(Wait::LongPoll);
    routes.add::<op::RunPaymentsSelfTest, _>(doctor::self_test);
    routes.add::<op::ReadNodeStatus, _>(admin::status);
    routes.add::<op::ReadStateHash, _>(admin::hash).rejects_if(&NOT_FOUND, "the hash is no longer stored.");
    routes.add::<op::ListNodes, _>(admin::nodes::list);
    routes
        .add::<op::TransferLeadership, _>(admin::nodes::lead)
        .rejects_if(&WRONG_STATUS, "the node is not a voter, is behind or does not respond.");
    routes
        .add::<op::PromoteNode, _>(admin::nodes::promote)
        .rejects_if(&WRONG_STATUS, "the node is not a member or has not caught up.");
    routes.add::<op::ReadNow, _>(admin::now::read).rejects(&[&INVALID_REQUEST]);
    routes.add::<op::ListErrors, _>(admin::errors::list);
    routes
        .add::<op::TraceRequest, _>(admin::trace::read)
        .rejects_if(&NOT_FOUND, "no reachable node has a record of it.");
    routes.add::<op::BeginDrain, _>(admin::begin_drain);
    routes.add::<op::EndDrain, _>(admin::end_drain);
    routes
        .add::<op::ListEvents, _>(events::admin::list)
        .event_stream()
        .rejects_if(&BAD_REQUEST, "the event id is invalid.");

    let mut routes = registry.of(Component::Accounts);
    routes.add::<op::CreateAnyAccount, _>(admin::accounts::create).rejects(&[&EMAIL_TAKEN]);
    routes.add::<op::ListAccounts, _>(admin::accounts::list);
    routes.add::<op::ReadAnyAccount, _>(admin::accounts::read).rejects(&[&NOT_FOUND]);

    let mut routes = registry.of(Component::Orders);
    routes.add::<op::ListAccountOrders, _>(admin::accounts::orders).rejects(&[&NOT_FOUND]);
    routes.add::<op::FindOrdersByReference, _>(orders::by_reference::find).rejects(&[&INVALID_REQUEST]);

    let mut routes = registry.of(Component::Accounts);
    routes
        .add::<op::CloseAnyAccount, _>(admin::accounts::close)
        .rejects(&[&NOT_FOUND])
        .rejects_if(&WRONG_STATUS, "it has drops that have not ended, or orders to ship.");
    routes.add::<op::SetRole, _>(admin::accounts::set_role).rejects(&[&NOT_FOUND]);
    routes.add::<op::SetPassword, _>(admin::accounts::set_password).rejects(&[
        &NOT_FOUND,
        &INVALID_REQUEST,
        &WEAK_PASSWORD,
    ]);
    routes
        .add::<op::CorrectAnyEmail, _>(admin::accounts::correct_email)
        .rejects(&[&NOT_FOUND, &INVALID_REQUEST])
        .rejects_if(&EMAIL_TAKEN, "orders cannot be moved to another account.")
        .rejects_if(&WRONG_STATUS, "the address is confirmed or was corrected too often, or the shop sends no email.");
    routes.add::<op::RemoveAnySecondFactor, _>(admin::accounts::remove_second_factor).rejects(&[&NOT_FOUND]);
    routes.add::<op::SignOutAccount, _>(admin::accounts::sign_out).rejects(&[&NOT_FOUND]);
    routes.add::<op::DisableAccount, _>(admin::accounts::disable).rejects(&[&NOT_FOUND]);
    routes.add::<op::EnableAccount, _>(admin::accounts::enable).rejects(&[&NOT_FOUND]);
    routes.add::<op::ListSigningKeys, _>(admin::keys::list);
    routes.add::<op::RotateSigningKey, _>(admin::keys::rotate).rejects(&[&TOO_MANY_KEYS]);
    routes
        .add::<op::RevokeSigningKey, _>(admin::keys::revoke)
        .rejects(&[&NOT_FOUND])
        .rejects_if(&WRONG_STATUS, "the id is `statements`, and not all nodes are upgraded.");

    let mut routes = registry.of(Component::Cluster);
    routes
        .add::<op::DismissRestoreNotice, _>(admin::restore_notice::dismiss)
        .rejects_if(&WRONG_STATUS, "not all nodes are upgraded.");
    routes.add::<op::ConfirmTime, _>(admin::clock::confirm).rejects(&[&INVALID_REQUEST, &TOO_MANY_KEYS]);
    routes
        .add::<op::RenewCertificate, _>(admin::certificate::renew)
        .rejects_if(&WRONG_STATUS, "`https.listen` is not set.");
    routes
        .add::<op::RevokeCertificates, _>(admin::certificate::revoke)
        .rejects_if(&WRONG_STATUS, "`https.listen` is not set.");
    routes.add::<op::ListAuditRecords, _>(admin::audit::list);

    let mut routes = registry.of(Component::Notifications);
    routes.add::<op::ListMail, _>(admin::mail::list);
    routes
        .add::<op::ResendMail, _>(admin::mail::resend)
        .rejects(&[&NOT_FOUND])
        .rejects_if(&WRONG_STATUS, "it was sent already, or is being sent.");
    routes.add::<op::ReadUndeliveredMail, _>(admin::undelivered_mail::read);
    routes
        .add::<op::ResendUndeliveredMail, _>(admin::undelivered_mail::resend)
        .rejects_if(&WRONG_STATUS, "not all nodes are upgraded yet.");
    routes
        .add::<op::TestMail, _>(admin::mail::test)
        .rejects(&[&INVALID_REQUEST])
        .rejects_if(&WRONG_STATUS, "the shop sends no email.");
    routes.add::<op::ReportBounces, _>(admin::bounces::report).rejects(&[&INVALID_REQUEST]);
    routes
        .add::<op::ResumeInvitations, _>(admin::bounces::resume_invitations)
        .rejects_if(&NOT_FOUND, "the invitations are not stopped.");

    let mut routes = registry.of(Component::Accounts);
    routes
        .add::<op::ImportAccounts, _>(admin::import::accounts)
        .body_limit(BodyLimit::Table)
        .rejects_if(&INVALID_REQUEST, "nothing was imported.");

    let mut routes = registry.of(Component::Follows);
    routes
        .add::<op::ImportFollowers, _>(admin::import::followers)
        .body_limit(BodyLimit::Table)
        .rejects(&[&INVALID_REQUEST])
        .rejects_if(&NOT_FOUND, "no such creator.");

    let mut routes = registry.of(Component::Payments);
    routes.add::<op::ListPayments, _>(payments::list);
    routes.add::<op::ListOpenPayments, _>(payments::open);
    routes
        .add::<op::SettlePayment, _>(stuck_payments::settle)
        .rejects(&[&NOT_FOUND, &INVALID_REQUEST])
        .rejects_with(409, "`wrong_status`: the payment does not wait for this outcome, or Stripe reports its own");
    routes.add::<op::ListRehearsedPayments, _>(payments::rehearsed);
    routes.add::<op::ListSandboxLedger, _>(payments::ledger);
    routes
        .add::<op::ListGatewayCharges, _>(payments::charges)
        .rejects(&[&NO_QUORUM, &GATEWAY_UNAVAILABLE])
        .rejects_if(&NOT_FOUND, "this node has no key for Stripe.")
        .rejects_if(&SELLER_ACCOUNT_INACTIVE, "Stripe denies access to the account.");
    routes.add::<op::ListConnectedAccounts, _>(connect::list_accounts);
    routes.add::<op::ReadCreatorPayments, _>(connect::read_of_creator).rejects(&[&NOT_FOUND]);
    routes.add::<op::SetCreatorFee, _>(connect::set_fee).rejects(&[&NOT_FOUND, &INVALID_REQUEST]);
}
