//! Passkeys, authenticator apps and the second factor.

use livedrop_proto::rest::accounts::Session;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::passkeys::{
    AppSecret, ConfirmApp, PasskeyAnswer, PasskeyChallenge, SecondFactor, SignInMethods,
};

use crate::request::Call;
use crate::{Client, Error};

/// Calls that change how to sign in are refused with `sign_in_again` unless the session was opened within the last
/// hour.
impl Client {
    /// What a passkey has to sign for [`sign_in_by_passkey`](Client::sign_in_by_passkey).
    ///
    /// Refused with `wrong_status` by a shop whose address cannot have passkeys.
    pub async fn passkey_challenge(&self) -> Result<PasskeyChallenge, Error> {
        let call = Call::new(op::CreatePasskeyChallenge::new()).idempotent();
        Ok(self.execute(call).await?.body)
    }

    /// Refused with `bad_credentials`. An answer is good once, so after a lost response another one is needed.
    pub async fn sign_in_by_passkey(&self, answer: &PasskeyAnswer) -> Result<Session, Error> {
        Ok(self.execute(Call::new(op::SignInByPasskey::new(answer.clone()))).await?.body)
    }

    /// Continues a sign-in that was refused with `second_factor_required`; [`Error::ticket`] has its ticket. A code and
    /// an answer of a passkey are good once.
    ///
    /// Refused with `bad_credentials`, after which the same ticket can be used again, with `unauthenticated` when the
    /// ticket has ended, and with `too_many_requests` after too many wrong codes.
    pub async fn second_factor(&self, step: &SecondFactor) -> Result<Session, Error> {
        Ok(self.execute(Call::new(op::SignInBySecondFactor::new(step.clone()))).await?.body)
    }

    /// How this client's account can be entered.
    pub async fn sign_in_methods(&self) -> Result<SignInMethods, Error> {
        Ok(self.execute(Call::new(op::ReadSignInMethods::new())).await?.body)
    }

    /// A secret for an authenticator app, which changes nothing before [`confirm_app`](Client::confirm_app).
    pub async fn new_app_secret(&self) -> Result<AppSecret, Error> {
        let call = Call::new(op::CreateAppSecret::new()).idempotent();
        Ok(self.execute(call).await?.body)
    }

    /// Replaces the authenticator app of this client's account. From then on a password alone does not sign in.
    pub async fn confirm_app(&self, app: &ConfirmApp) -> Result<(), Error> {
        self.execute_no_content(Call::new(op::ConfirmApp::new(app.clone()))).await
    }

    /// Sets whether a password alone is not enough to sign in. `false` also removes the authenticator app.
    ///
    /// Refused with `wrong_status` if there is neither a passkey nor an app to ask for.
    pub async fn require_second_factor(&self, required: bool) -> Result<(), Error> {
        let call =
            if required { Call::new(op::RequireSecondFactor::new()) } else { Call::new(op::RemoveSecondFactor::new()) };
        self.execute_no_content(call).await
    }

    /// Removes a passkey of this client's account. With the last one the second factor ends, unless there is an app.
    ///
    /// Refused with `wrong_status` if its owner could not sign in any more.
    pub async fn remove_passkey(&self, id: &str) -> Result<(), Error> {
        self.execute_no_content(Call::new(op::RemovePasskey::new(id))).await
    }
}
