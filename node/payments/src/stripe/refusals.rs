//! What Stripe has refused that only an operator can put right. The gateway notes it, and `doctor` reports it.

use std::sync::{Mutex, PoisonError};

use tokio::sync::Notify;

/// What to do when Stripe creates accounts with neither API.
pub const ACCOUNTS_V1_ADVICE: &str =
    "Turn on \"Accounts v1 support\" in Stripe's dashboard, under Settings, Developers, API policies.";

/// Shared by all clients of one node.
#[derive(Default)]
pub struct Refusals {
    key: Notify,
    account: Mutex<Option<String>>,
}

impl Refusals {
    /// Returns when Stripe has answered 401 since the last call. It is for one caller.
    pub async fn of_key(&self) {
        self.key.notified().await;
    }

    /// The error code of API v2, if the last account could not be created with it, and v1 is turned off.
    pub fn of_account(&self) -> Option<String> {
        self.account.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    pub(super) fn note_key(&self) {
        self.key.notify_one();
    }

    pub(super) fn set_account(&self, code: Option<String>) {
        *self.account.lock().unwrap_or_else(PoisonError::into_inner) = code;
    }
}
