//! Accounts, sign-in, follows and notifications.

use livedrop_proto::rest::List;
use livedrop_proto::rest::accounts::{Account, ChangePassword, CreateAccount, Jwks, Refresh, Session, SignIn};
use livedrop_proto::rest::admin::{ImportAccounts, ImportedAccounts};
use livedrop_proto::rest::creators::Creator;
use livedrop_proto::rest::follows::{Followed, ImportFollowers, ImportedFollowers};
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::notifications::{MarkRead, Notification, Preferences};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::problem::code;

use crate::request::Call;
use crate::{Client, Error, IdempotencyKey};

impl Client {
    /// Refused with `email_taken`, `weak_password` or `invalid_request`.
    pub async fn create_account(&self, account: &CreateAccount) -> Result<Account, Error> {
        let key = IdempotencyKey::random();
        let call = Call::new(op::CreateAccount::new(account.clone())).with_new_key(&key);
        Ok(self.execute(call).await?.body)
    }

    /// Refused with `bad_credentials`, with `too_many_requests` after too many failed attempts, and with
    /// `second_factor_required` if [`second_factor`](Client::second_factor) has to follow.
    pub async fn sign_in(&self, email: &str, password: &str) -> Result<Session, Error> {
        let body = SignIn { email: email.to_owned(), password: password.to_owned() };
        // A retry may create a second session, which does no harm.
        let call = Call::new(op::SignIn::new(body)).idempotent();
        Ok(self.execute(call).await?.body)
    }

    /// Exchanges a refresh token for new tokens. A refresh token is valid once; when the response is lost, a retry
    /// within a minute returns the same tokens, also by another process.
    pub async fn refresh(&self, refresh_token: &str) -> Result<Session, Error> {
        let body = Refresh { refresh_token: refresh_token.to_owned() };
        let key = IdempotencyKey::of_secret(refresh_token);
        let call = Call::new(op::RefreshSession::new(body)).with_key(&key);
        Ok(self.execute(call).await?.body)
    }

    /// Ends the session of this client's token, on every node at once.
    pub async fn sign_out(&self) -> Result<(), Error> {
        self.execute_no_content(Call::new(op::EndCurrentSession::new())).await
    }

    /// Ends every session of the account of this client's token, on every node at once.
    pub async fn sign_out_everywhere(&self) -> Result<(), Error> {
        self.execute_no_content(Call::new(op::SignOutEverywhere::new())).await
    }

    /// Changes the password of this client's account and ends its other sessions.
    ///
    /// Refused with `bad_credentials`, `weak_password`, and with `too_many_requests` after too many failed attempts.
    /// After a retry, `bad_credentials` may mean that the password was already changed.
    pub async fn change_password(&self, current: &str, new: &str) -> Result<(), Error> {
        let body = ChangePassword { current_password: current.to_owned(), new_password: new.to_owned() };
        self.execute_no_content(Call::new(op::ChangePassword::new(body))).await
    }

    /// The account of this client's token.
    pub async fn me(&self) -> Result<Account, Error> {
        Ok(self.execute(Call::new(op::ReadMe::new())).await?.body)
    }

    /// The keys that access tokens are verified with.
    pub async fn signing_keys(&self) -> Result<Jwks, Error> {
        Ok(self.execute(Call::new(op::ReadJwks::new())).await?.body)
    }

    /// Refused with `not_found`, `too_many_followed`, `invalid_request`.
    pub async fn follow(&self, creator_id: &str) -> Result<(), Error> {
        self.execute_no_content(Call::new(op::Follow::new(creator_id))).await
    }

    pub async fn unfollow(&self, creator_id: &str) -> Result<(), Error> {
        self.execute_no_content(Call::new(op::Unfollow::new(creator_id))).await
    }

    /// A creator, with the number of followers.
    pub async fn creator(&self, id: &str) -> Result<Creator, Error> {
        Ok(self.execute(Call::new(op::ReadCreator::new(id))).await?.body)
    }

    /// Whether the account of this client's token follows a creator.
    pub async fn follows(&self, creator_id: &str) -> Result<bool, Error> {
        match self.execute_no_content(Call::new(op::CheckFollowing::new(creator_id))).await {
            Ok(()) => Ok(true),
            Err(error) if error.code() == Some(code::NOT_FOUND) => Ok(false),
            Err(error) => Err(error),
        }
    }

    /// One page of the creators that this client's account follows, in the order of their ids.
    pub async fn following(&self, page: &Page) -> Result<List<Followed>, Error> {
        Ok(self.execute(Call::new(op::ListFollowing::new().with_query(page.clone()))).await?.body)
    }

    /// One page of a creator's followers, in no particular order.
    pub async fn followers(&self, creator_id: &str, page: &Page) -> Result<List<Followed>, Error> {
        Ok(self.execute(Call::new(op::ListFollowers::new(creator_id).with_query(page.clone()))).await?.body)
    }

    /// Imports the followers of a creator from another platform. Idempotent. Operators only.
    pub async fn import_followers(&self, import: &ImportFollowers) -> Result<ImportedFollowers, Error> {
        let key = IdempotencyKey::random();
        let call = Call::new(op::ImportFollowers::new(import.clone())).idempotent().with_new_key(&key);
        Ok(self.execute(call).await?.body)
    }

    /// Imports accounts from another platform. Idempotent, as existing addresses are skipped. Operators only.
    pub async fn import_accounts(&self, import: &ImportAccounts) -> Result<ImportedAccounts, Error> {
        let key = IdempotencyKey::random();
        let call = Call::new(op::ImportAccounts::new(import.clone())).idempotent().with_new_key(&key);
        Ok(self.execute(call).await?.body)
    }

    /// As [`import_accounts`](Client::import_accounts), for addresses that are known to be right: they need not be
    /// confirmed.
    pub async fn import_verified_accounts(
        &self,
        import: &ImportAccounts,
        key: &IdempotencyKey,
    ) -> Result<ImportedAccounts, Error> {
        let mut operation = op::ImportAccounts::new(import.clone());
        operation.query.verified = Some(true);
        Ok(self.execute(Call::new(operation).idempotent().with_new_key(key)).await?.body)
    }

    /// One page of the inbox, newest first. It may have fewer entries than requested although there is a next page.
    pub async fn notifications(&self, page: &Page) -> Result<List<Notification>, Error> {
        Ok(self.execute(Call::new(op::ListNotifications::new().with_query(page.clone()))).await?.body)
    }

    /// Marks a notification and all older ones as read.
    pub async fn read_notifications(&self, through: &str) -> Result<(), Error> {
        let body = MarkRead { through: through.to_owned() };
        let call = Call::new(op::MarkNotificationsRead::new(body)).idempotent();
        self.execute_no_content(call).await
    }

    pub async fn notification_preferences(&self) -> Result<Preferences, Error> {
        Ok(self.execute(Call::new(op::ReadNotificationPreferences::new())).await?.body)
    }

    /// Replaces the list of muted notifications.
    pub async fn set_notification_preferences(&self, preferences: &Preferences) -> Result<Preferences, Error> {
        Ok(self.execute(Call::new(op::SetNotificationPreferences::new(preferences.clone()))).await?.body)
    }
}
