//! Accounts: the caller's own, with its email address, password and API keys.

use crate::rest::{List, accounts, api_keys, guests, messaging};

operations! {
    /// Create an account.
    CreateAccount {
        POST "/v1/accounts",
        body: accounts::CreateAccount,
        response: accounts::Account,
    }

    /// Create an account from an email address alone, and sign it in.
    CreateGuest {
        POST "/v1/guests",
        body: guests::NewGuest,
        response: accounts::Session,
    }

    /// Correct the caller's email address, which is not confirmed yet.
    CorrectEmail {
        PUT "/v1/me/unconfirmed_email",
        body: accounts::NewEmail,
        response: accounts::Account,
    }

    /// Read the caller's account.
    ReadMe {
        GET "/v1/me",
        response: accounts::Account,
    }

    /// Change the password.
    ChangePassword {
        PUT "/v1/me/password",
        body: accounts::ChangePassword,
        response: (),
    }

    /// Remove the password.
    RemovePassword {
        DELETE "/v1/me/password",
        response: (),
    }

    /// List the caller's API keys, oldest first.
    ListApiKeys {
        GET "/v1/me/api_keys",
        response: List<api_keys::ApiKey>,
    }

    /// Create an API key.
    CreateApiKey {
        POST "/v1/me/api_keys",
        body: api_keys::NewApiKey,
        response: api_keys::ApiKey,
    }

    /// Revoke an API key.
    RevokeApiKey(id) {
        DELETE "/v1/me/api_keys/{id}",
        response: (),
    }

    /// Ask for a mail that confirms the caller's email address.
    RequestEmailVerification {
        POST "/v1/me/email/verify",
        response: (),
    }

    /// Read which account the link in a mail confirms.
    ReadEmailVerification(token) {
        GET "/v1/email_verifications/{token}",
        response: accounts::Account,
    }

    /// Say that a stranger has opened the account, by the link in a mail.
    DisownAccount(token) {
        DELETE "/v1/email_verifications/{token}",
        response: (),
    }

    /// Confirm an email address by the link in a mail.
    VerifyEmail(token) {
        PUT "/v1/email_verifications/{token}",
        response: (),
    }

    /// Ask for a mail with a link to set a new password.
    RequestPasswordReset {
        POST "/v1/password_resets",
        body: messaging::MailRequest,
        response: (),
    }

    /// Set a new password by the link in a mail.
    ResetPassword(token) {
        PUT "/v1/password_resets/{token}",
        body: messaging::NewPassword,
        response: (),
    }

    /// Change the caller's name or language.
    EditMe {
        PATCH "/v1/me",
        body: accounts::EditAccount,
        response: accounts::Account,
    }

    /// Change the caller's email address.
    ChangeEmail {
        PUT "/v1/me/email",
        body: accounts::NewEmail,
        response: (),
    }

    /// Use a new email address, by the link in the mail to it.
    ConfirmEmailChange(token) {
        PUT "/v1/email_changes/{token}",
        response: (),
    }

    /// Bring the former email address back, by the link in the mail to it.
    UndoEmailChange(token) {
        DELETE "/v1/email_changes/{token}",
        response: (),
    }

    /// Close the caller's account permanently.
    CloseAccount {
        DELETE "/v1/me",
        response: (),
    }

    /// Download the caller's data.
    ReadOwnData {
        GET "/v1/me/data",
        response: serde_json::Value,
    }
}
