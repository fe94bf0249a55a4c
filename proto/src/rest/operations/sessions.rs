//! Sessions and sign-in methods.

use crate::rest::{List, accounts, customer_sessions, list, messaging, passkeys};

operations! {
    /// Request a sign-in code by email.
    ///
    /// The response is the same whether or not the email address has an account.
    RequestSignInCode {
        POST "/v1/sign_in_codes",
        repeat: Safe,
        tag: "sessions",
        body: messaging::MailRequest,
        response: (),
        202: "If there is an account, it gets an email.",
    }

    /// Sign in with an emailed code.
    ///
    /// A code is valid once, for ten minutes, and is invalidated after several wrong attempts. With two-factor
    /// authentication, the problem `second_factor_required` has a `ticket` for the next request.
    ///
    /// If this is the first confirmation of the email address, all earlier credentials are revoked, because they may belong
    /// to somebody else: password, other sessions, API keys, passkeys and two-factor authentication. `POST
    /// /v1/password_resets` sets a new password. Nothing is revoked if the request has an access token of that account.
    SignInByCode {
        POST "/v1/sessions/by_code",
        tag: "sessions",
        body: messaging::SignInByCode,
        response: accounts::Session,
        201: "The session.",
    }

    /// List where the caller is signed in, newest first.
    ///
    /// Without `limit`, a page has 100. Sessions from before this list appear when they are used.
    ListSessions {
        GET "/v1/sessions",
        tag: "sessions",
        query: list::Page,
        response: List<accounts::OpenSession>,
        200: "The open sessions.",
    }

    /// End a session of the caller.
    ///
    /// Its tokens are rejected on every node from now on.
    EndSession(id: "`ses_…`") {
        DELETE "/v1/sessions/{id}",
        tag: "sessions",
        response: (),
        204: "The session has ended.",
    }

    /// Start a passkey sign-in.
    ///
    /// The browser signs the challenge: `navigator.credentials.get`.
    CreatePasskeyChallenge {
        POST "/v1/passkey_challenges",
        repeat: Safe,
        tag: "sessions",
        response: passkeys::PasskeyChallenge,
        200: "The challenge.",
    }

    /// Sign in a customer of your own site.
    ///
    /// For operators. The buyer is found by `external_id`, or else by the email address, or else created. The account
    /// gets the address, the name and the language that you send. If its address changes or was not confirmed, its
    /// password, passkeys, API keys and other sessions end. The new session cannot change the sign-in methods or become
    /// a seller's.
    CreateCustomerSession {
        POST "/v1/admin/customer_sessions",
        repeat: Safe,
        tag: "operations",
        body: customer_sessions::NewCustomerSession,
        response: customer_sessions::CustomerSession,
        201: "The session, and a link for a browser.",
    }

    /// Read a sign-in link without using it.
    ReadSignInLink(token: "The last part of a customer session's `url`.") {
        GET "/v1/sign_in_links/{token}",
        tag: "sessions",
        response: customer_sessions::SignInLink,
        200: "The link.",
    }

    /// Sign in with a sign-in link.
    ///
    /// The shop's page at a customer session's `url` does this. A link is valid once.
    SignInByLink(token: "The last part of a customer session's `url`.") {
        POST "/v1/sign_in_links/{token}/session",
        repeat: Unsafe,
        tag: "sessions",
        response: accounts::Session,
        201: "The session.",
    }

    /// Sign in with a passkey.
    ///
    /// The device must have verified its user, so no second factor is needed. An assertion is valid once.
    SignInByPasskey {
        POST "/v1/sessions/by_passkey",
        repeat: Unsafe,
        tag: "sessions",
        body: passkeys::PasskeyAnswer,
        response: accounts::Session,
        201: "The session.",
    }

    /// Start registering a passkey.
    ///
    /// The browser creates a key for the challenge: `navigator.credentials.create`.
    CreateNewPasskeyChallenge {
        POST "/v1/me/passkeys/challenge",
        repeat: Unsafe,
        tag: "accounts",
        response: passkeys::NewPasskeyChallenge,
        200: "The challenge.",
    }

    /// Add a passkey.
    ///
    /// The owner is notified by email.
    AddPasskey {
        POST "/v1/me/passkeys",
        repeat: Unsafe,
        tag: "accounts",
        body: passkeys::NewPasskey,
        response: passkeys::Passkey,
        201: "The passkey. It signs in from now on.",
    }

    /// Remove a passkey.
    ///
    /// The owner is notified by email. If no passkey or authenticator app is left, two-factor authentication is turned off.
    RemovePasskey(id: "The id of the passkey, base64url.") {
        DELETE "/v1/me/passkeys/{id}",
        tag: "accounts",
        response: (),
        204: "It does not sign in any more.",
    }

    /// Read how the caller can sign in.
    ReadSignInMethods {
        GET "/v1/me/sign_in_methods",
        tag: "accounts",
        response: passkeys::SignInMethods,
        200: "Passkeys, and whether there is a password, an authenticator app and two-factor authentication.",
    }

    /// Start setting up an authenticator app.
    ///
    /// Nothing is stored until `PUT` sends the secret back with the app's current code.
    CreateAppSecret {
        POST "/v1/me/authenticator_app",
        repeat: Safe,
        tag: "accounts",
        response: passkeys::AppSecret,
        200: "A secret for the app.",
    }

    /// Finish setting up an authenticator app.
    ///
    /// It replaces the previous one. From now on, a password or an emailed code alone is not enough to sign in.
    ConfirmApp {
        PUT "/v1/me/authenticator_app",
        tag: "accounts",
        body: passkeys::ConfirmApp,
        response: (),
        204: "Two-factor authentication is on.",
    }

    /// Turn on two-factor authentication.
    ///
    /// From now on, signing in with a password or an emailed code also needs a passkey or an authenticator app.
    RequireSecondFactor {
        PUT "/v1/me/second_factor",
        tag: "accounts",
        response: (),
        204: "Two-factor authentication is on.",
    }

    /// Turn off two-factor authentication.
    ///
    /// The authenticator app is removed. Passkeys stay.
    RemoveSecondFactor {
        DELETE "/v1/me/second_factor",
        tag: "accounts",
        response: (),
        204: "A password signs in.",
    }

    /// Complete a sign-in with the second factor.
    ///
    /// Needs the ticket from the problem `second_factor_required`. Each code and each passkey assertion is valid once.
    SignInBySecondFactor {
        POST "/v1/sessions/by_second_factor",
        repeat: Unsafe,
        tag: "sessions",
        body: passkeys::SecondFactor,
        response: accounts::Session,
        201: "The session.",
    }

    /// Request an email that turns off two-factor authentication.
    ///
    /// For owners who have lost their second factor: they need the password and the mailbox. A password that was reset by
    /// email is not accepted for three days.
    RequestSecondFactorReset {
        POST "/v1/second_factor_resets",
        repeat: Unsafe,
        tag: "accounts",
        body: passkeys::Ticket,
        response: (),
        202: "The account gets an email with a link, unless one was sent a moment ago.",
    }

    /// Turn off two-factor authentication with the link in an email.
    ///
    /// The authenticator app is removed. Passkeys stay.
    ResetSecondFactor(token: "The last part of the link.") {
        DELETE "/v1/second_factor_resets/{token}",
        tag: "accounts",
        response: (),
        204: "A password signs in.",
    }

    /// Sign in.
    ///
    /// With two-factor authentication, the problem `second_factor_required` has a `ticket` for the next request.
    SignIn {
        POST "/v1/sessions",
        repeat: Safe,
        tag: "sessions",
        body: accounts::SignIn,
        response: accounts::Session,
        201: "The session.",
    }

    /// Sign out.
    ///
    /// The tokens of the session are rejected on every node from now on.
    EndCurrentSession {
        DELETE "/v1/sessions/current",
        tag: "sessions",
        response: (),
        204: "Signed out.",
    }

    /// Sign out everywhere.
    ///
    /// The tokens of all sessions of the account are rejected on every node from now on.
    SignOutEverywhere {
        DELETE "/v1/sessions",
        tag: "sessions",
        response: (),
        204: "Signed out everywhere.",
    }

    /// Read the public keys of access tokens.
    ReadJwks {
        GET "/.well-known/jwks.json",
        tag: "sessions",
        operation_id: "jwks",
        response: accounts::Jwks,
        200: "The keys.",
    }

    /// Exchange a refresh token for a new pair of tokens.
    ///
    /// A token that was used before closes its session. With an `Idempotency-Key`, the exchange can be repeated for a
    /// minute and returns the same refresh token.
    RefreshSession {
        POST "/v1/sessions/refresh",
        tag: "sessions",
        operation_id: "refresh",
        body: accounts::Refresh,
        response: accounts::Session,
        200: "The new tokens.",
    }
}
