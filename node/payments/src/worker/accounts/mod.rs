//! The leader's work on creators' accounts: it reads their status daily, before a drop opens and after the gateway has
//! refused a payment, and it tells creators of refunds that wait for funds.

use std::collections::BTreeSet;
use std::sync::PoisonError;
use std::time::Duration;

use livedrop_consensus::backend::read_state;
use livedrop_domain::books::connect::{self, Account, RemindOfRefunds, Status};
use livedrop_domain::books::payments;
use livedrop_domain::books::payments::{Command, GATEWAY_ERROR, Outcome, Payment, RefundOutcome, Report, ReportRefund};
use livedrop_domain::selling::drops;
use livedrop_domain::{DAY_MS, FatalError, View};
use tokio::time::sleep;

use super::{PaymentWorker, waits_since};
use crate::connect::status;
use crate::steps::{SELLER_UNAVAILABLE, Step};

/// How often accounts are read whose payments the gateway has refused.
const SUSPECT_INTERVAL: Duration = Duration::from_secs(1);
const OPENING_INTERVAL: Duration = Duration::from_secs(15);
/// How long before a drop opens its account is read, in milliseconds.
const OPENING_LEAD_MS: u64 = 2 * 60_000;
/// The most drops of one search, earliest first.
const OPENINGS_MAX: usize = 1_000;
/// The pause between two passes over all accounts.
const PASS_INTERVAL: Duration = Duration::from_secs(600);
/// A disconnected account rarely returns, and each read costs two calls.
const DISCONNECTED_INTERVAL_MS: u64 = 7 * DAY_MS;
/// The pause after the calls for one account, which leaves Stripe's rate limit to payments.
pub(super) const ACCOUNT_PAUSE: Duration = Duration::from_millis(100);
/// Accounts per read.
const PAGE_SIZE: usize = 200;
/// The longest delay for a payment that waits for its creator.
const WAIT_MAX: Duration = Duration::from_secs(6 * 3_600);

impl PaymentWorker {
    pub(super) async fn watch_accounts(&self) {
        tokio::join!(self.watch_suspects(), self.watch_openings(), self.watch_all());
    }

    async fn watch_suspects(&self) {
        loop {
            sleep(SUSPECT_INTERVAL).await;
            let suspects = std::mem::take(&mut *self.suspects.lock().unwrap_or_else(PoisonError::into_inner));
            for id in suspects {
                // An account that takes no payments still makes refunds, which end at once if it is closed.
                let is_due = |account: Account| {
                    account.is_active()
                        || (account.status != Status::Disconnected && status::is_outdated(&account, self.backend.now()))
                };
                if self.read(|view| connect::account(view, &id)).is_some_and(is_due) {
                    self.refresh_account(&id).await;
                }
            }
        }
    }

    async fn watch_openings(&self) {
        loop {
            sleep(OPENING_INTERVAL).await;
            self.check_before_openings().await;
        }
    }

    async fn check_before_openings(&self) {
        let now = self.backend.now();
        let opening = self.read(|view| drops::starting(view, now, now.after_ms(OPENING_LEAD_MS), OPENINGS_MAX));
        for id in opening.iter().filter_map(|drop| drop.stripe_account()).collect::<BTreeSet<_>>() {
            if self.read(|view| connect::account(view, id)).is_some_and(|it| status::is_outdated(&it, now)) {
                self.refresh_account(id).await;
            }
        }
    }

    async fn watch_all(&self) {
        loop {
            self.check_due_accounts().await;
            sleep(PASS_INTERVAL).await;
        }
    }

    async fn check_due_accounts(&self) {
        let mut after = None;
        while let Some(page) = self.next_accounts(&mut after) {
            for account in page {
                let is_disconnected = account.status == Status::Disconnected;
                let interval_ms = if is_disconnected { DISCONNECTED_INTERVAL_MS } else { DAY_MS };
                // A node that reported the status may have stopped before all drops were paused.
                let is_unfinished =
                    !account.is_active() && !self.read(|view| drops::live_on_account(view, &account.id, 1)).is_empty();
                let capabilities = self.read(|view| payments::capabilities(view, Some(&account.id)));
                let cards_only = capabilities.and_then(|capabilities| capabilities.cards_only);
                let may_offer_more = cards_only.is_some_and(|cause| !cause.lasts_at(self.backend.now()));
                if is_unfinished
                    || (may_offer_more && account.is_active())
                    || crate::connect::status::age_ms(account.checked_at, self.backend.now()) >= interval_ms
                {
                    self.refresh_account(&account.id).await;
                    sleep(ACCOUNT_PAUSE).await;
                }
            }
            tokio::task::yield_now().await;
        }
    }

    /// The next page of accounts, and advances the cursor; `None` after the last.
    pub(super) fn next_accounts(&self, after: &mut Option<String>) -> Option<Vec<Account>> {
        let page = self.read(|view| connect::accounts(view, after.as_deref(), PAGE_SIZE));
        *after = Some(page.last()?.id.clone());
        Some(page)
    }

    /// Has the status of an account read soon.
    pub(super) fn suspect(&self, account_id: &str) {
        self.suspects.lock().unwrap_or_else(PoisonError::into_inner).insert(account_id.to_owned());
    }

    async fn refresh_account(&self, account_id: &str) {
        if let Err(error) = status::refresh(&*self.backend, &self.gateways, account_id).await {
            tracing::warn!(%error, account_id, "the status of a creator's account could not be read");
        }
    }

    /// Acts on what a step says about the creator's account. Returns the delay if the payment waits for the creator.
    pub(super) async fn after_direct_step(&self, payment: &Payment, step: &Step) -> Option<Duration> {
        let account_id = payment.account()?;
        let (is_refused, lacks_funds) = match step {
            Step::AccountRefused => (true, false),
            // Refunds of redirects are pending as a rule, and fail if funds are lacking.
            Step::RefundPending => (false, !payment.has_redirect()),
            Step::Report(Command::Report(Report { result: Outcome::Refused { .. }, .. })) => (true, false),
            Step::Report(Command::Report(Report { result: Outcome::Declined { code }, .. })) => {
                (code == SELLER_UNAVAILABLE || code == GATEWAY_ERROR, false)
            }
            Step::ReportAndWait(
                Command::ReportRefund(ReportRefund { result: RefundOutcome::Failed { code }, .. }),
                _,
            ) => (false, matches!(code.as_str(), "balance_insufficient" | "insufficient_funds")),
            _ => (false, false),
        };
        if is_refused {
            self.suspect(account_id);
        }
        let now = self.backend.now();
        if lacks_funds && self.read(|view| connect::account(view, account_id)).is_some_and(|it| it.is_reminder_due(now))
        {
            // After a failure it is still due at the next poll.
            drop(self.backend.propose_typed("connect", RemindOfRefunds { account_id: account_id.to_owned() }).await);
        }
        let waited = Duration::from_millis(waits_since(payment).map_or(0, |since| now.since_ms(since)));
        (lacks_funds || matches!(step, Step::AccountRefused)).then(|| (waited / 4).min(WAIT_MAX))
    }

    /// Another task stops the node when the state cannot be read.
    pub(super) fn read<T: Default>(&self, read: impl FnOnce(&dyn View) -> Result<T, FatalError>) -> T {
        read_state(&*self.backend, read).map(|seen| seen.value).unwrap_or_default()
    }
}

#[cfg(test)]
mod tests;
