//! Accounts: the caller's own, with its email address, password and API keys.

use crate::rest::{List, accounts, api_keys, guests, messaging};

operations! {
    /// Create an account.
    CreateAccount {
        POST "/v1/accounts",
        tag: "accounts",
        operation_id: "create",
        body: accounts::CreateAccount,
        response: accounts::Account,
        201: "The account.",
    }

    /// Create an account from an email address alone, and sign it in.
    ///
    /// No email is sent: the first receipt has the link that confirms the address. Until then the guest cannot enter draws
    /// or order from drops that are free or need a confirmed address, and is closed after a week if it has bought nothing.
    ///
    /// The first sign-in by an emailed code makes it an ordinary account and ends this session, which may be a stranger's.
    /// Before that, API keys, passkeys, two-factor authentication and selling are refused with `sign_in_again`.
    CreateGuest {
        POST "/v1/guests",
        tag: "accounts",
        body: guests::NewGuest,
        response: accounts::Session,
        201: "The session.",
    }

    /// Correct the caller's email address, which is not confirmed yet.
    ///
    /// The new address counts at once, and the old one is free again. The receipts of the ten newest orders are sent again,
    /// and the caller's other sessions end. An address can be corrected five times.
    CorrectEmail {
        PUT "/v1/me/unconfirmed_email",
        tag: "accounts",
        body: accounts::NewEmail,
        response: accounts::Account,
        200: "The account.",
    }

    /// Read the caller's account.
    ReadMe {
        GET "/v1/me",
        tag: "accounts",
        operation_id: "me",
        response: accounts::Account,
        200: "The account.",
    }

    /// Change the password.
    ///
    /// Needs the current password. An account without a password sends an empty string, within an hour of signing in. All
    /// other sessions of the account are closed.
    ChangePassword {
        PUT "/v1/me/password",
        tag: "accounts",
        operation_id: "change",
        body: accounts::ChangePassword,
        response: (),
        204: "The password was changed. This session stays open.",
    }

    /// Remove the password.
    ///
    /// For accounts that sign in with a passkey or with emailed codes. All other sessions of the account are closed.
    RemovePassword {
        DELETE "/v1/me/password",
        tag: "accounts",
        response: (),
        204: "The password was removed. This session stays open.",
    }

    /// List the caller's API keys, oldest first.
    ListApiKeys {
        GET "/v1/me/api_keys",
        tag: "accounts",
        response: List<api_keys::ApiKey>,
        200: "All keys, without their secrets.",
    }

    /// Create an API key.
    ///
    /// Clients send it as `Authorization: Bearer ldk_…`. Its scopes (`rights`) limit what it can do. It is shown only once.
    /// Needs a sign-in within the last hour, except for a key with a `site`, which only buys from one creator.
    CreateApiKey {
        POST "/v1/me/api_keys",
        repeat: Unsafe,
        tag: "accounts",
        body: api_keys::NewApiKey,
        response: api_keys::ApiKey,
        201: "The key, with its secret.",
    }

    /// Revoke an API key.
    ///
    /// It is rejected on every node from now on.
    RevokeApiKey(id: "`key_…`") {
        DELETE "/v1/me/api_keys/{id}",
        tag: "accounts",
        response: (),
        204: "The key was revoked.",
    }

    /// Request a confirmation email for the caller's email address.
    RequestEmailVerification {
        POST "/v1/me/email/verify",
        repeat: Safe,
        tag: "accounts",
        response: (),
        202: "An email is sent, unless the address is confirmed already or one was sent a moment ago.",
    }

    /// Read which account a confirmation link belongs to.
    ///
    /// Somebody else may have created the account with this email address.
    ReadEmailVerification(token: "The last part of the link.") {
        GET "/v1/email_verifications/{token}",
        tag: "accounts",
        response: accounts::Account,
        200: "The account.",
    }

    /// Report that somebody else created the account, with the link in an email.
    ///
    /// For the owner of the email address. All sessions, API keys and passkeys of the account are revoked, and its password
    /// and two-factor authentication are removed. After that, signing in is only possible by email. A guest account loses
    /// the email address instead, and keeps its session and orders, because its buyer may just have mistyped.
    DisownAccount(token: "The last part of the link.") {
        DELETE "/v1/email_verifications/{token}",
        tag: "accounts",
        response: (),
        204: "The other person has lost access. The email address is not confirmed.",
    }

    /// Confirm an email address with the link in an email.
    VerifyEmail(token: "The last part of the link.") {
        PUT "/v1/email_verifications/{token}",
        tag: "accounts",
        response: (),
        204: "The address is confirmed.",
    }

    /// Request a password reset email.
    ///
    /// The response is the same whether or not the email address has an account.
    RequestPasswordReset {
        POST "/v1/password_resets",
        repeat: Safe,
        tag: "accounts",
        body: messaging::MailRequest,
        response: (),
        202: "If there is an account, it gets an email.",
    }

    /// Set a new password with the link in an email.
    ///
    /// Closes all sessions of the account, and invalidates the link. Passkeys and API keys from before the email address
    /// was first confirmed are revoked too, because somebody else may have created the account.
    ResetPassword(token: "The last part of the link.") {
        PUT "/v1/password_resets/{token}",
        tag: "accounts",
        body: messaging::NewPassword,
        response: (),
        204: "The password was changed. Sign in with it.",
    }

    /// Change the caller's name or language.
    EditMe {
        PATCH "/v1/me",
        repeat: Safe,
        tag: "accounts",
        body: accounts::EditAccount,
        response: accounts::Account,
        200: "The changed account.",
    }

    /// Change the caller's email address.
    ///
    /// The new address gets a confirmation link, and takes effect when that is opened. The response does not reveal whether
    /// another account has it. A shop without email changes it at once. The former address works for another week.
    ChangeEmail {
        PUT "/v1/me/email",
        tag: "accounts",
        body: accounts::NewEmail,
        response: (),
        202: "The new address gets an email with a link, unless one was sent a moment ago.",
        204: "The address was changed, in a shop without email.",
    }

    /// Confirm a new email address with the link that was sent to it.
    ConfirmEmailChange(token: "The last part of the link.") {
        PUT "/v1/email_changes/{token}",
        tag: "accounts",
        response: (),
        204: "It is the address of the account now.",
    }

    /// Restore the former email address with the link that was sent to it.
    ///
    /// For owners who did not make the change. All sessions and API keys are revoked, and the password is removed: a new
    /// one is set by email.
    UndoEmailChange(token: "The last part of the link.") {
        DELETE "/v1/email_changes/{token}",
        tag: "accounts",
        response: (),
        204: "The account has its former address, and is signed in nowhere.",
    }

    /// Close the caller's account permanently.
    ///
    /// All its sessions and API keys are revoked, and its email address can be used again. Its follows, notifications,
    /// followers and webhook endpoints are deleted within minutes. Orders and receipts are kept for accounting, without
    /// personal data. Paid orders are still shipped.
    CloseAccount {
        DELETE "/v1/me",
        tag: "accounts",
        response: (),
        204: "The account is closed.",
    }

    /// Download the caller's data.
    ///
    /// One object: `account`, `sessions`, `api_keys`, `sign_in_methods`, `channels`, `push_subscriptions`,
    /// `notification_preferences`, `following`, `notifications`, `orders` (each with its address and its shipments) and
    /// `places` (each with a `drop_id`, and the caller's `waitlist` place or `entry` there); for creators also
    /// `sites`, `profile`, `seller_details`, `drop_defaults`, `payments`, `products`, `drops`, `payouts`,
    /// `seller_application`, `takedowns` and `webhook_endpoints`. All have the fields that they have elsewhere in this API.
    ReadOwnData {
        GET "/v1/me/data",
        tag: "accounts",
        response: serde_json::Value,
        200: "The data, as an attachment `livedrop-data.json`.",
    }
}
