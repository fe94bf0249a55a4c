//! Sessions and sign-in methods.

use crate::rest::{List, accounts, messaging, passkeys};

operations! {
    /// Ask for a mail with a code to sign in.
    RequestSignInCode {
        POST "/v1/sign_in_codes",
        body: messaging::MailRequest,
        response: (),
    }

    /// Sign in by the code in a mail.
    SignInByCode {
        POST "/v1/sessions/by_code",
        body: messaging::SignInByCode,
        response: accounts::Session,
    }

    /// List where the caller is signed in, newest first.
    ListSessions {
        GET "/v1/sessions",
        response: List<accounts::OpenSession>,
    }

    /// End a session of the caller.
    EndSession(id) {
        DELETE "/v1/sessions/{id}",
        response: (),
    }

    /// Begin to sign in by a passkey.
    CreatePasskeyChallenge {
        POST "/v1/passkey_challenges",
        response: passkeys::PasskeyChallenge,
    }

    /// Sign in by a passkey.
    SignInByPasskey {
        POST "/v1/sessions/by_passkey",
        body: passkeys::PasskeyAnswer,
        response: accounts::Session,
    }

    /// Begin to add a passkey.
    CreateNewPasskeyChallenge {
        POST "/v1/me/passkeys/challenge",
        response: passkeys::NewPasskeyChallenge,
    }

    /// Add a passkey.
    AddPasskey {
        POST "/v1/me/passkeys",
        body: passkeys::NewPasskey,
        response: passkeys::Passkey,
    }

    /// Remove a passkey.
    RemovePasskey(id) {
        DELETE "/v1/me/passkeys/{id}",
        response: (),
    }

    /// Read how the caller can sign in.
    ReadSignInMethods {
        GET "/v1/me/sign_in_methods",
        response: passkeys::SignInMethods,
    }

    /// Begin to use an authenticator app.
    CreateAppSecret {
        POST "/v1/me/authenticator_app",
        response: passkeys::AppSecret,
    }

    /// Use an authenticator app.
    ConfirmApp {
        PUT "/v1/me/authenticator_app",
        body: passkeys::ConfirmApp,
        response: (),
    }

    /// Turn on two-factor authentication.
    RequireSecondFactor {
        PUT "/v1/me/second_factor",
        response: (),
    }

    /// Turn off two-factor authentication.
    RemoveSecondFactor {
        DELETE "/v1/me/second_factor",
        response: (),
    }

    /// Sign in with the second factor.
    SignInBySecondFactor {
        POST "/v1/sessions/by_second_factor",
        body: passkeys::SecondFactor,
        response: accounts::Session,
    }

    /// Ask for a mail that turns off two-factor authentication.
    RequestSecondFactorReset {
        POST "/v1/second_factor_resets",
        body: passkeys::Ticket,
        response: (),
    }

    /// Turn off two-factor authentication, by the link in a mail.
    ResetSecondFactor(token) {
        DELETE "/v1/second_factor_resets/{token}",
        response: (),
    }

    /// Sign in.
    SignIn {
        POST "/v1/sessions",
        body: accounts::SignIn,
        response: accounts::Session,
    }

    /// Sign out.
    EndCurrentSession {
        DELETE "/v1/sessions/current",
        response: (),
    }

    /// Sign out everywhere.
    SignOutEverywhere {
        DELETE "/v1/sessions",
        response: (),
    }

    /// Read the public keys of access tokens.
    ReadJwks {
        GET "/.well-known/jwks.json",
        response: accounts::Jwks,
    }

    /// Exchange a refresh token for a new pair of tokens.
    RefreshSession {
        POST "/v1/sessions/refresh",
        body: accounts::Refresh,
        response: accounts::Session,
    }
}
