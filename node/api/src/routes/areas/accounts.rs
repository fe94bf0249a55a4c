//! Routes for accounts and their credentials.

use livedrop_domain::people::accounts::Right;
use livedrop_proto::rest::operations as op;
use livedrop_telemetry::Component;

use crate::error_codes::*;
use crate::handlers::{accounts, api_keys, guests, own_account, own_data, passkeys, second_factor};
use crate::openapi::Header;
use crate::routes::{Registry, Wait};

pub fn register(registry: &mut Registry) {
    let mut routes = registry.of(Component::Accounts);
    routes.add::<op::CreateAccount, _>(accounts::create).wait(Wait::PasswordQueue).rejects(&[
        &EMAIL_TAKEN,
        &INVALID_REQUEST,
        &WEAK_PASSWORD,
    ]);
    routes
        .add::<op::CreateGuest, _>(guests::create)
        .header(Header::idempotency_key().optional().length(20..=255).about(
            "Random, and as secret as a password: for up to an hour, the same key and address return the same \
             session.",
        ))
        .rejects(&[&INVALID_REQUEST])
        .rejects_if(&EMAIL_TAKEN, "sign in with an emailed code instead.")
        .rejects_if(&WRONG_STATUS, "the shop sends no email.")
        .rejects_if(&TOO_MANY_REQUESTS, "too many guests from this IP address.");
    routes
        .add::<op::CorrectEmail, _>(guests::correct_email)
        .rejects(&[&INVALID_REQUEST])
        .rejects_with(403, "`sign_in_again`, except for guests.")
        .rejects_if(&EMAIL_TAKEN, "orders cannot be moved to another account.")
        .rejects_if(&WRONG_STATUS, "the address is confirmed or was corrected too often, or the shop sends no email.")
        .rejects_if(&TOO_MANY_REQUESTS, "too many emails were requested.");
    routes.add::<op::ReadMe, _>(accounts::me).scope(Right::Read);
    routes.add::<op::EditMe, _>(own_account::edit).rejects(&[&INVALID_REQUEST]);
    routes.add::<op::CloseAccount, _>(own_account::close).rejects(&[&SIGN_IN_AGAIN]).rejects_if(
        &WRONG_STATUS,
        "it has drops that have not ended, orders to ship, or a balance of real money that is not settled.",
    );
    routes
        .add::<op::ChangePassword, _>(accounts::change_password)
        .rejects(&[&INVALID_REQUEST, &WEAK_PASSWORD])
        .rejects_if(&BAD_CREDENTIALS, "the current password is wrong.")
        .rejects_if(&TOO_MANY_REQUESTS, "too many wrong passwords.");
    routes
        .add::<op::RemovePassword, _>(accounts::remove_password)
        .rejects(&[&SIGN_IN_AGAIN])
        .rejects_if(&WRONG_STATUS, "there is no other way to sign in.");
    routes.add::<op::ReadSignInMethods, _>(second_factor::methods);
    routes
        .add::<op::CreateNewPasskeyChallenge, _>(passkeys::begin)
        .rejects(&[&SIGN_IN_AGAIN])
        .rejects_with(409, "`too_many_keys`. `wrong_status`: the shop's URL does not support passkeys.");
    routes
        .add::<op::AddPasskey, _>(passkeys::add)
        .rejects(&[&SIGN_IN_AGAIN, &INVALID_REQUEST])
        .rejects_with(409, "`too_many_keys`. `wrong_status`: the shop's URL does not support passkeys.");
    routes
        .add::<op::RemovePasskey, _>(passkeys::remove)
        .rejects(&[&SIGN_IN_AGAIN, &NOT_FOUND])
        .rejects_if(&WRONG_STATUS, "there is no other way to sign in.");
    routes.add::<op::CreateAppSecret, _>(second_factor::new_app).rejects(&[&SIGN_IN_AGAIN]);
    routes.add::<op::ConfirmApp, _>(second_factor::confirm_app).rejects(&[&SIGN_IN_AGAIN, &INVALID_REQUEST]);
    routes
        .add::<op::RequireSecondFactor, _>(second_factor::require)
        .rejects(&[&SIGN_IN_AGAIN])
        .rejects_if(&WRONG_STATUS, "there is neither a passkey nor an app.");
    routes.add::<op::RemoveSecondFactor, _>(second_factor::remove).rejects(&[&SIGN_IN_AGAIN]);
    routes
        .add::<op::RequestSecondFactorReset, _>(second_factor::request_reset)
        .rejects_if(&UNAUTHENTICATED, "the ticket has expired.")
        .rejects_if(&WRONG_STATUS, "the shop sends no email, or the password was not given or was just reset by email.")
        .rejects_if(&TOO_MANY_REQUESTS, "too many emails were requested.");
    routes.add::<op::ResetSecondFactor, _>(second_factor::reset).rejects_if(&NOT_FOUND, "the link has expired.");
    routes
        .add::<op::ChangeEmail, _>(own_account::change_email)
        .rejects(&[&SIGN_IN_AGAIN, &INVALID_REQUEST])
        .rejects_with(
            409,
            "`email_taken`, in a shop without email. `wrong_status`: it was changed less than a week ago.",
        )
        .rejects_if(&TOO_MANY_REQUESTS, "too many emails were requested.");
    routes
        .add::<op::ConfirmEmailChange, _>(own_account::confirm_email)
        .rejects_if(&NOT_FOUND, "the link has expired.")
        .rejects_with(409, "`email_taken`. `wrong_status`: the address was changed less than a week ago.");
    routes.add::<op::UndoEmailChange, _>(own_account::undo_email).rejects_if(&NOT_FOUND, "the link has expired.");
    routes.add::<op::ReadOwnData, _>(own_data::read).rejects(&[&SIGN_IN_AGAIN]);
    routes.add::<op::ListApiKeys, _>(api_keys::list);
    routes.add::<op::CreateApiKey, _>(api_keys::create).rejects(&[
        &SIGN_IN_AGAIN,
        &TOO_MANY_KEYS,
        &WRONG_STATUS,
        &INVALID_REQUEST,
    ]);
    routes.add::<op::RevokeApiKey, _>(api_keys::revoke).rejects(&[&NOT_FOUND]);
    routes.add::<op::ReadSites, _>(api_keys::sites);
    routes.add::<op::SetSites, _>(api_keys::set_sites).rejects(&[&INVALID_REQUEST]);
}
