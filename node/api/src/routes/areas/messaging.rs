//! Routes for emails, push notifications and invitations.

use livedrop_domain::people::accounts::Right;
use livedrop_proto::rest::operations as op;
use livedrop_telemetry::Component;

use crate::error_codes::*;
use crate::handlers::{creator_messages, email_status, invitations, messaging, seller_alerts};
use crate::openapi::Header;
use crate::routes::{BodyLimit, Registry, Wait};

pub fn register(registry: &mut Registry) {
    let mut routes = registry.of(Component::Accounts);
    routes
        .add::<op::RequestEmailVerification, _>(messaging::request_verification)
        .rejects_if(&WRONG_STATUS, "the shop sends no email.")
        .rejects_if(&TOO_MANY_REQUESTS, "too many emails were requested.");
    routes
        .add::<op::ReadEmailVerification, _>(messaging::read_verification)
        .rejects_if(&NOT_FOUND, "the link has expired.");
    routes.add::<op::VerifyEmail, _>(messaging::verify_email).rejects_if(&NOT_FOUND, "the link has expired.");
    routes
        .add::<op::DisownAccount, _>(messaging::disown)
        .rejects_if(&NOT_FOUND, "the link has expired, or the address was confirmed.");
    routes
        .add::<op::RequestPasswordReset, _>(messaging::request_password_reset)
        .rejects_if(&WRONG_STATUS, "the shop sends no email.")
        .rejects_if(&TOO_MANY_REQUESTS, "too many emails were requested.");
    routes
        .add::<op::ResetPassword, _>(messaging::reset_password)
        .rejects(&[&INVALID_REQUEST, &WEAK_PASSWORD])
        .rejects_if(&NOT_FOUND, "the link has expired.");
    routes
        .add::<op::RequestSignInCode, _>(messaging::request_sign_in_code)
        .rejects_if(&WRONG_STATUS, "the shop sends no email.")
        .rejects_if(&TOO_MANY_REQUESTS, "too many emails were requested.");
    routes
        .add::<op::SignInByCode, _>(messaging::sign_in_by_code)
        .wait(Wait::SessionQueue)
        .header(Header::idempotency_key().optional().about(
            "With a random key of at least 20 characters, the request can be repeated and returns the same session.",
        ))
        .rejects(&[&ACCOUNT_DISABLED])
        .rejects_if(&BAD_CREDENTIALS, "the code is wrong or has expired.")
        .rejects(&[&SECOND_FACTOR_REQUIRED])
        .rejects_if(&TOO_MANY_REQUESTS, "too many wrong codes or passwords.");

    let mut routes = registry.of(Component::Notifications);
    routes.add::<op::ReadEmailStatus, _>(email_status::read);
    routes.add::<op::ReadChannels, _>(messaging::channels);
    routes.add::<op::SetChannels, _>(messaging::set_channels).rejects(&[&INVALID_REQUEST]);
    routes.add::<op::ReadSellerAlerts, _>(seller_alerts::read);
    routes
        .add::<op::SetSellerAlerts, _>(seller_alerts::set)
        .rejects(&[&INVALID_REQUEST])
        .rejects_if(&WRONG_STATUS, "the cluster is not at state version 4 yet.");
    routes.add::<op::Unsubscribe, _>(messaging::unsubscribe).rejects(&[&NOT_FOUND]);
    routes
        .add::<op::ReceiveMailEvents, _>(crate::handlers::admin::bounces::receive)
        .body_limit(BodyLimit::Table)
        .rejects_if(&BAD_REQUEST, "the body has none of the formats.")
        .rejects_if(&UNAUTHENTICATED, "the password is wrong.")
        .rejects_if(&NOT_FOUND, "`mail.bounce_secret_file` is not set.");
    routes.add::<op::ReadPushKey, _>(messaging::push_key).rejects_if(&NOT_FOUND, "there is none yet.");
    routes.add::<op::ListPushSubscriptions, _>(messaging::devices);
    routes.add::<op::AddPushSubscription, _>(messaging::add_device).rejects(&[&INVALID_REQUEST]);
    routes.add::<op::RemovePushSubscriptions, _>(messaging::remove_devices);
    routes.add::<op::TestPushSubscriptions, _>(messaging::test_devices);
    routes.add::<op::ReadDropAlerts, _>(messaging::alerts).scope(Right::Read).cors_any_origin().rejects(&[&NOT_FOUND]);
    routes
        .add::<op::SendMessage, _>(creator_messages::send)
        .scope(Right::Sell)
        .rejects(&[&INVALID_REQUEST, &SELLER_NOT_APPROVED, &TAKEN_DOWN, &TOO_MANY_MESSAGES])
        .rejects_if(&EMAIL_NOT_VERIFIED, "a test needs a confirmed address.")
        .rejects_if(&WRONG_STATUS, "a test needs a shop that sends email, and an item needs a finished upgrade.");
    routes.add::<op::ListMessages, _>(creator_messages::list).scope(Right::Read);
    routes.add::<op::ReadMessage, _>(creator_messages::read).scope(Right::Read).rejects(&[&NOT_FOUND]);
    routes.add::<op::StopMessage, _>(creator_messages::stop).scope(Right::Sell).rejects(&[&NOT_FOUND]);
    routes.add::<op::ReadMessageReach, _>(creator_messages::reach).scope(Right::Read).rejects(&[&INVALID_REQUEST]);
    routes.add::<op::ReadOutbox, _>(messaging::outbox).rejects_if(&NOT_FOUND, "this is not a demo.");
    routes.add::<op::ReadOutboxHtml, _>(messaging::outbox_html).rejects(&[&NOT_FOUND]);

    let mut routes = registry.of(Component::Follows);
    routes.add::<op::CountInvitations, _>(invitations::counts).scope(Right::Read);
    routes.add::<op::ReadInvitationDelivery, _>(invitations::delivery).scope(Right::Read);
    routes
        .add::<op::InvitePeople, _>(invitations::invite)
        .body_limit(BodyLimit::Table)
        .accepts_csv()
        .rejects_with(
            409,
            "`email_not_verified`; `wrong_status`: the shop sends no email, or too many invitations bounced.",
        )
        .rejects_if(&INVALID_REQUEST, "the body cannot be read, or has too many people.");
    routes
        .add::<op::ReadInvitation, _>(invitations::read)
        .rejects_if(&NOT_FOUND, "it was already accepted or declined, or has expired.");
    routes
        .add::<op::AnswerInvitation, _>(invitations::answer)
        .rejects(&[&INVALID_REQUEST])
        .rejects_if(&NOT_FOUND, "it has ended.")
        .rejects_with(409, "`wrong_status`: it already has the opposite response; `too_many_followed`");
}
