//! Finds disputes, failed refunds and refunds that were made at the gateway, for which no webhook arrived.

use std::collections::HashMap;
use std::time::Duration;

use livedrop_consensus::backend::read_state;
use livedrop_domain::books::payments;
use livedrop_domain::books::payments::Stage;
use livedrop_domain::operating::members::{self, LastRestore};
use livedrop_domain::{DAY_MS, Timestamp};

use super::PaymentWorker;
use super::accounts::ACCOUNT_PAUSE;
use crate::gateway::{ChangedIntent, Gateway, GatewayError};
use crate::steps;

const RECONCILE_INTERVAL: Duration = Duration::from_secs(600);
/// How often a new leader checks whether it has caught up.
const CATCH_UP_POLL_INTERVAL: Duration = Duration::from_secs(1);
/// How far back a new leader searches, in milliseconds: as long as Stripe retries a webhook.
const FIRST_LOOKBACK_MS: u64 = 3 * DAY_MS;
/// Overlap of consecutive searches, in milliseconds: an event may be listed a little later than it happened.
const OVERLAP_MS: u64 = 300_000;
/// For how many days after its latest payment a creator's account is searched. Most disputes begin within 120 days.
const ACCOUNT_DAYS: u32 = 180;
/// After this many days without a payment, an account is searched only daily: Stripe allows reads in proportion to payments.
const QUIET_DAYS: u32 = 3;

/// Whether an account is searched now. `since` is where its last search has ended.
fn is_search_due(last_payment_day: Option<u32>, since: Timestamp, now: Timestamp) -> bool {
    match last_payment_day.map(|day| now.day().saturating_sub(day)) {
        Some(days) if days <= QUIET_DAYS => true,
        Some(days) if days <= ACCOUNT_DAYS => now.since_ms(since) >= DAY_MS,
        _ => false,
    }
}

/// Where a search begins. A search under a clock that was ahead has found nothing, so its period is searched again.
fn search_start(since: Timestamp, now: Timestamp) -> Timestamp {
    if since > now { Timestamp(now.0.saturating_sub(FIRST_LOOKBACK_MS)) } else { since }
}

/// Where a new leader's first search begins. Webhooks that were delivered before a restore do not come again, so all that
/// it may have lost is searched until an operator has dismissed its notice.
fn first_search_start(restore: Option<LastRestore>, now: Timestamp) -> Timestamp {
    let lost_since = restore.filter(|restore| !restore.is_dismissed).map_or(now, |restore| restore.kept_until);
    Timestamp(lost_since.0.min(now.0).saturating_sub(FIRST_LOOKBACK_MS))
}

impl PaymentWorker {
    fn last_restore(&self) -> Option<LastRestore> {
        read_state(&*self.backend, members::last_restore).ok()?.value
    }

    /// Polls the gateway for what has happened to payments after they were charged.
    pub(super) async fn run_reconciler(&self) {
        let Some(gateway) = self.gateways.get(payments::Gateway::Stripe) else { return std::future::pending().await };
        let ago = |ms| Timestamp(self.backend.now().0.saturating_sub(ms));
        let mut since = first_search_start(self.last_restore(), self.backend.now());
        loop {
            since = search_start(since, self.backend.now());
            let next = ago(OVERLAP_MS);
            match self.reconcile_since(gateway, None, since).await {
                Ok(()) => since = next,
                Err(error) => tracing::warn!(%error, "disputes and refunds will be checked again"),
            }
            tokio::time::sleep(RECONCILE_INTERVAL).await;
        }
    }

    /// The same for creators' accounts, in turns, since each has its own events. A failure affects only its account.
    pub(super) async fn reconcile_accounts(&self) {
        let ago = |ms| Timestamp(self.backend.now().0.saturating_sub(ms));
        let first = first_search_start(self.last_restore(), self.backend.now());
        let mut searched: HashMap<String, Timestamp> = HashMap::new();
        loop {
            self.wait_until_current().await;
            let (mut after, before) = (None, std::mem::take(&mut searched));
            while let Some(page) = self.next_accounts(&mut after) {
                for account in page {
                    let Some(gateway) = self.gateways.stripe_for(&account) else { continue };
                    let mut since = search_start(before.get(&account.id).copied().unwrap_or(first), self.backend.now());
                    if !is_search_due(account.last_payment_day, since, self.backend.now()) {
                        searched.insert(account.id, since);
                        continue;
                    }
                    let next = ago(OVERLAP_MS);
                    match self.reconcile_since(&*gateway, Some(&account.id), since).await {
                        Ok(()) => since = next,
                        Err(GatewayError::AccountRefused) => self.suspect(&account.id),
                        Err(error) => {
                            tracing::warn!(%error, account_id = account.id, "disputes and refunds will be checked again");
                        }
                    }
                    searched.insert(account.id, since);
                    tokio::time::sleep(ACCOUNT_PAUSE).await;
                }
                tokio::task::yield_now().await;
            }
            tokio::time::sleep(RECONCILE_INTERVAL).await;
        }
    }

    /// A new leader needs a moment, and the next search is minutes away.
    async fn wait_until_current(&self) {
        while self.backend.linearizable().await.is_err() {
            tokio::time::sleep(self.backoff_max.min(CATCH_UP_POLL_INTERVAL)).await;
        }
    }

    /// `gateway` acts on `account`, or on the shop's own account without one.
    async fn reconcile_since(
        &self,
        gateway: &dyn Gateway,
        account: Option<&str>,
        since: Timestamp,
    ) -> Result<(), GatewayError> {
        self.wait_until_current().await;
        let mut result = Ok(());
        for changed in gateway.changed_intents(since).await? {
            // What is wrong with one payment must not hide the others.
            if let Err(error) = self.reconcile_payment(gateway, account, &changed).await {
                tracing::debug!(%error, intent_id = changed.id, "a payment could not be checked");
                result = Err(error);
            }
        }
        result
    }

    /// Reports what the log does not know about a payment. Errors: also when that was not committed.
    async fn reconcile_payment(
        &self,
        gateway: &dyn Gateway,
        account: Option<&str>,
        changed: &ChangedIntent,
    ) -> Result<(), GatewayError> {
        let read = |order_id| {
            let payment = self.read_payment(order_id).filter(|payment| payment.account() == account);
            payment.filter(|payment| payment.of_intent(&changed.id).is_some())
        };
        let payment = match changed.order_id.and_then(read) {
            Some(payment) => Some(payment),
            None => gateway.order_of(&changed.id).await?.and_then(read),
        };
        let Some(payment) = payment else { return Ok(()) };
        let left = payment.left_with(&changed.id).cloned();
        let is_left = left.is_some();
        let payment = left.unwrap_or(payment);
        if payment.stage != Stage::Charged && payment.needs_gateway() {
            return Err(GatewayError::Unavailable("the charge is not recorded yet".to_owned()));
        }
        // Saves the calls for each order of a cancelled drop.
        let awaits_refund = payment.open_refunds().next().is_some();
        if changed.is_only_refunded && steps::is_all_requested(&payment) && !awaits_refund {
            return Ok(());
        }
        let mut updates = steps::refund_updates(gateway, &payment).await?;
        if !changed.is_only_refunded && !is_left {
            updates.extend(steps::dispute_update(gateway, &payment).await?);
        }
        for command in updates {
            if self.report(payment.order_id, command).await.is_none() {
                return Err(GatewayError::Unavailable("a change was not committed".to_owned()));
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_account_without_recent_payments_is_searched_daily_and_then_no_more() {
        let now = Timestamp(1_795_000_000_000);
        let is_due = |days, ago_ms| is_search_due(Some(now.day() - days), Timestamp(now.0 - ago_ms), now);
        assert!(is_due(QUIET_DAYS, 0));
        assert!(!is_due(QUIET_DAYS + 1, DAY_MS - 1) && is_due(QUIET_DAYS + 1, DAY_MS));
        assert!(is_due(ACCOUNT_DAYS, FIRST_LOOKBACK_MS), "a new leader searches at once");
        assert!(!is_due(ACCOUNT_DAYS + 1, DAY_MS) && !is_search_due(None, Timestamp(0), now));
    }

    #[test]
    fn a_search_under_a_clock_that_was_ahead_is_repeated() {
        let now = Timestamp(1_795_000_000_000);
        assert_eq!(search_start(now, now), now);
        assert_eq!(search_start(now.after_ms(400 * DAY_MS), now), Timestamp(now.0 - FIRST_LOOKBACK_MS));
    }

    #[test]
    fn the_first_search_after_a_restore_reaches_back_before_the_backup() {
        let day = |number: u64| Timestamp(number * DAY_MS);
        let restore = LastRestore {
            id: 900,
            source: members::RestoreSource::Backup,
            at: day(20),
            kept_term: 1,
            kept_index: 50,
            kept_until: day(10),
            is_dismissed: false,
        };
        let dismissed = LastRestore { is_dismissed: true, ..restore };

        assert_eq!(first_search_start(Some(restore), day(20)), day(7));
        assert_eq!(first_search_start(Some(dismissed), day(20)), day(17));
        assert_eq!(first_search_start(None, day(20)), day(17));
    }
}
