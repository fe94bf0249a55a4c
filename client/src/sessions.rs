//! Signing in, and staying signed in.

use livedrop_proto::rest::accounts::{Refresh, Session, SignIn};

use crate::{Client, Error, IdempotencyKey, op};

impl Client {
    /// Opens a session, whose access token is for [`with_token`](Client::with_token).
    ///
    /// Refused with `bad_credentials`, with `too_many_requests` after too many failed attempts, and with
    /// `second_factor_required` if [`op::SignInBySecondFactor`] has to follow.
    pub async fn sign_in(&self, email: &str, password: &str) -> Result<Session, Error> {
        self.call(op::SignIn::new(SignIn { email: email.to_owned(), password: password.to_owned() })).await
    }

    /// Exchanges a refresh token for new tokens. A refresh token is valid once; when the response is lost, a retry
    /// within a minute returns the same tokens, also by another process.
    pub async fn refresh(&self, refresh_token: &str) -> Result<Session, Error> {
        let body = Refresh { refresh_token: refresh_token.to_owned() };
        self.call(op::RefreshSession::new(body)).key(&IdempotencyKey::of_secret(refresh_token)).await
    }
}
