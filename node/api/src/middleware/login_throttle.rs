//! Throttling of guesses at passwords and codes by account and address, and of requests for mails by address.

use std::net::IpAddr;
use std::sync::Arc;

use livedrop_domain::{AccountId, DropId};
use livedrop_proto::input;
use livedrop_translations::{Text, text};
use tokio::runtime::Handle;

use super::rate_limit::{address_key, policy_name};
use crate::AppState;
use crate::error_codes;
use crate::limits::{ClusterLimiter, Policy, Step, Subject};
use crate::problem::Problem;

/// A check of a password or a code in progress. It counts as failed from the start, and no longer if it is dropped
/// before [`check_begins`](LoginAttempt::check_begins): those who leave the line have not guessed.
pub struct LoginAttempt {
    limits: Option<Arc<ClusterLimiter>>,
    account: Subject,
    address: Subject,
    waits: bool,
}

impl AppState {
    /// Starts a password check for an e-mail address, whether or not an account has it.
    ///
    /// Rejects with 429 `too_many_requests` while the account or the address has to wait.
    pub(crate) async fn begin_login_attempt(&self, email: &str, client: IpAddr) -> Result<LoginAttempt, Problem> {
        self.begin_attempt(email_digest(email), client).await.map_err(sign_in_held_back)
    }

    /// Starts a check of a mailed code. Guesses count for each client, because a checkout asks anybody who types the email
    /// address, and that must not make its owner wait. The state machine bounds the guesses of all clients together.
    ///
    /// Rejects as [`begin_login_attempt`](AppState::begin_login_attempt).
    pub(crate) async fn begin_code_attempt(&self, email: &str, client: IpAddr) -> Result<LoginAttempt, Problem> {
        let name = digest(&[email_digest(email).to_be_bytes(), address_key(client).to_be_bytes()].concat());
        self.begin_attempt(name, client).await.map_err(sign_in_held_back)
    }

    /// Starts a check of a code of an authenticator app. It counts under a name that no typed address has: ids of
    /// creators are public, and anybody could make them wait.
    ///
    /// Rejects as [`begin_login_attempt`](AppState::begin_login_attempt).
    pub(crate) async fn begin_second_step(&self, id: AccountId, client: IpAddr) -> Result<LoginAttempt, Problem> {
        self.begin_attempt(u128::from_be_bytes(id.bytes()), client).await.map_err(sign_in_held_back)
    }

    /// Starts a check of the access code of a drop. Guesses are counted for each drop: otherwise the right code of one,
    /// which may be the caller's own, would forgive those at another.
    ///
    /// Rejects as [`begin_login_attempt`](AppState::begin_login_attempt).
    pub(crate) async fn begin_unlocking(
        &self,
        drop: DropId,
        id: AccountId,
        client: IpAddr,
    ) -> Result<LoginAttempt, Problem> {
        self.begin_guess("access code", digest(&[drop.bytes(), id.bytes()].concat()), client).await
    }

    /// Starts a check of a discount code.
    ///
    /// Rejects as [`begin_login_attempt`](AppState::begin_login_attempt).
    pub(crate) async fn begin_discount_code(&self, id: AccountId, client: IpAddr) -> Result<LoginAttempt, Problem> {
        self.begin_guess("discount code", digest(&[&b"discount code"[..], &id.bytes()].concat()), client).await
    }

    /// An address has a count for each kind of code, so that the typing errors of a crowd keep nobody from signing in.
    async fn begin_guess(&self, kind: &str, name: u128, client: IpAddr) -> Result<LoginAttempt, Problem> {
        let address = digest(&[kind.as_bytes(), &address_key(client).to_be_bytes()].concat());
        self.begin_counted(name, address).await.map_err(|wait_ms| {
            too_many(text("detail-too-many-codes").with("seconds", wait_ms.div_ceil(1_000)), wait_ms)
        })
    }

    /// Errors: how many milliseconds the account or the address has to wait.
    async fn begin_attempt(&self, name: u128, client: IpAddr) -> Result<LoginAttempt, u64> {
        self.begin_counted(name, address_key(client)).await
    }

    async fn begin_counted(&self, name: u128, address: u128) -> Result<LoginAttempt, u64> {
        let account = Subject { policy: Policy::Account, name };
        let address = Subject { policy: Policy::Address, name: address };
        let mut attempt = LoginAttempt { limits: self.limits.clone(), account, address, waits: false };
        let Some(limits) = &attempt.limits else { return Ok(attempt) };
        let mut wait_ms = limits.record_login(Step::Look, address).await;
        if wait_ms == 0 {
            wait_ms = limits.record_login(Step::Begin, account).await;
        }
        if wait_ms == 0 {
            attempt.waits = true;
            return Ok(attempt);
        }
        Err(wait_ms)
    }

    /// Counts a request for a mail. It is no wrong guess: a crowd on one network must be able to enter its codes.
    ///
    /// Rejects with 429 `too_many_requests` while the address has to wait.
    pub(crate) async fn count_mail_request(&self, client: IpAddr) -> Result<(), Problem> {
        self.count_by_address(Policy::Mails, client, text("detail-too-many-mails")).await
    }

    /// Counts a request for a guest account. No password is hashed for it, so nothing else slows it down.
    ///
    /// Rejects with 429 `too_many_requests` while the address has to wait.
    pub(crate) async fn count_new_guest(&self, client: IpAddr) -> Result<(), Problem> {
        self.count_by_address(Policy::Guests, client, text("detail-too-many-guests")).await
    }

    async fn count_by_address(&self, policy: Policy, client: IpAddr, detail: Text) -> Result<(), Problem> {
        let Some(limits) = &self.limits else { return Ok(()) };
        let subject = Subject { policy, name: address_key(client) };
        let Some(wait_ns) = limits.check(subject, std::time::Instant::now()).await.wait_ns else { return Ok(()) };
        metrics::counter!("livedrop_limits_refused_total", "policy" => policy_name(policy)).increment(1);
        Err(too_many(detail, wait_ns.div_ceil(1_000_000)))
    }

    /// Resets the failures of an account.
    pub(crate) async fn reset_login_failures(&self, email: &str) {
        if let Some(limits) = &self.limits {
            limits.record_login(Step::Right, Subject { policy: Policy::Account, name: email_digest(email) }).await;
        }
    }
}

impl LoginAttempt {
    /// From now on the attempt counts, even if the client disconnects.
    pub fn check_begins(&mut self) {
        self.waits = false;
    }

    /// The password was right: resets the failures of the account.
    pub async fn succeeded(mut self) {
        self.waits = false;
        self.record(Step::Right, self.account).await;
    }

    /// The password was wrong.
    pub async fn failed(mut self) {
        self.waits = false;
        self.record(Step::Wrong, self.address).await;
    }

    /// The password was not checked.
    pub async fn aborted(mut self) {
        self.waits = false;
        self.record(Step::Dropped, self.account).await;
    }

    async fn record(&self, step: Step, subject: Subject) {
        if let Some(limits) = &self.limits {
            let _wait_ms = limits.record_login(step, subject).await;
        }
    }
}

impl Drop for LoginAttempt {
    fn drop(&mut self) {
        let (limits, account) = (self.limits.take().filter(|_| self.waits), self.account);
        // There is no runtime when the node has stopped.
        if let (Some(limits), Ok(runtime)) = (limits, Handle::try_current()) {
            runtime.spawn(async move { limits.record_login(Step::Dropped, account).await });
        }
    }
}

fn sign_in_held_back(wait_ms: u64) -> Problem {
    metrics::counter!("livedrop_sign_ins_held_back_total").increment(1);
    too_many(text("detail-too-many-passwords"), wait_ms)
}

fn too_many(detail: Text, wait_ms: u64) -> Problem {
    Problem::new(&error_codes::TOO_MANY_REQUESTS, detail).retry_after(wait_ms.div_ceil(1_000))
}

/// All spellings of an address count together.
fn email_digest(email: &str) -> u128 {
    let address = input::normalize_email(email).unwrap_or_else(|_| email.to_owned());
    digest(address.to_lowercase().as_bytes())
}

fn digest(name: &[u8]) -> u128 {
    u128::from_be_bytes(*blake3::hash(name).as_bytes().first_chunk().expect("a hash has 32 bytes"))
}
