//! Runs the checks periodically, and emails the operators what has changed.
//!
//! The emails bypass the log and its queue, since they must also leave a cluster that has lost its majority.

use std::collections::VecDeque;
use std::sync::{Arc, PoisonError};
use std::time::Duration;

use futures_util::future::join_all;
use livedrop_consensus::backend::{Backend, read_state};
use livedrop_domain::FatalError;
use livedrop_domain::people::accounts::{self, Account, Role};
use livedrop_proto::rest::health::{ClusterHealth, NodeHealth};
use tokio::time::{Instant, sleep};
use tokio_util::sync::CancellationToken;

use super::alerts::{Alerts, News, PATIENCE, identity};
use super::finding::Check;
use super::stripe::is_key_rejected;
use super::waiting::Waiting;
use super::{Doctor, GROUPS, Group, LOCAL_PERIOD, note_file};
use livedrop_mail::Mailer;

const FILE: &str = "alerts.json";
/// Other services are first asked this long after the start: the proxy may start later, and a node that keeps restarting
/// must not keep calling them.
const FIRST_REQUESTS_AFTER: Duration = Duration::from_secs(600);
/// A check that has found a problem is repeated after this, so that a repair shows soon.
const RECHECK_AFTER: Duration = Duration::from_secs(20);
/// The pause after an email that has reached nobody.
const RETRY_AFTER: Duration = Duration::from_secs(600);
const HOUR: Duration = Duration::from_secs(3_600);
/// Further changes wait, and share an email.
const EMAILS_PER_HOUR: usize = 6;
/// Applying entries waits during a read.
const ACCOUNTS_PER_READ: usize = 200;

impl Doctor {
    /// Runs on every node, until stopped.
    pub async fn watch(self: Arc<Self>, stop: CancellationToken) {
        let checks = join_all((0..GROUPS.len()).map(|index| self.repeat_group(index)));
        let slow_groups = (0..GROUPS.len()).filter(|index| GROUPS[*index].period > RECHECK_AFTER);
        let rechecks = join_all(slow_groups.map(|index| self.recheck_problems(index)));
        let watching = async { tokio::join!(checks, rechecks, self.check_after_refusals(), self.send_alerts()) };
        stop.run_until_cancelled(watching).await;
    }

    async fn repeat_group(&self, index: usize) {
        let period = GROUPS[index].period;
        sleep(if period <= LOCAL_PERIOD { period } else { FIRST_REQUESTS_AFTER }).await;
        let mut before = None;
        loop {
            let findings = self.run_group(index).await;
            let problems = Some(Vec::from_iter(findings.iter().filter_map(identity)));
            // A change is confirmed soon, because only one that lasts is reported.
            sleep(if problems == before { period } else { period.min(PATIENCE) }).await;
            before = problems;
        }
    }

    /// Repeats a group while it has a problem, whether a periodic run or an operator's has found it.
    async fn recheck_problems(&self, index: usize) {
        let mut first_found_at = None;
        loop {
            sleep(LOCAL_PERIOD).await;
            let known = self.known.lock().unwrap_or_else(PoisonError::into_inner).get(&index).cloned();
            let Some((findings, checked_at)) = known else { continue };
            if findings.iter().all(|finding| identity(finding).is_none()) {
                first_found_at = None;
                continue;
            }

            let lasted = checked_at - *first_found_at.get_or_insert(checked_at);
            if checked_at.elapsed() >= recheck_pause(&GROUPS[index], lasted) {
                self.run_group(index).await;
            }
        }
    }

    /// Checks the key as soon as Stripe has refused it for a payment, instead of within the hour.
    async fn check_after_refusals(&self) {
        let index = GROUPS.iter().position(|group| group.checks.contains(&Check::Gateway));
        let index = index.expect("a group checks the gateway");
        loop {
            self.parts.stripe_refusals.of_key().await;
            // The next report must not repeat a run from before the refusal.
            *self.latest.lock().unwrap_or_else(PoisonError::into_inner) = None;
            let is_confirmed = self.run_group(index).await.iter().any(is_key_rejected);
            // Every waiting payment meets the refusal again and again.
            sleep(if is_confirmed { PATIENCE } else { LOCAL_PERIOD }).await;
        }
    }

    async fn send_alerts(&self) {
        let Some(mailer) = self.parts.mailer.as_ref().filter(|mailer| !mailer.has_outbox()) else { return };
        let (backend, file) = (&*self.parts.backend, self.config.node.data_dir.join(FILE));
        let mut alerts = Alerts::new(note_file::read(&file));
        let mut sent_at: VecDeque<Instant> = VecDeque::new();
        loop {
            sleep(LOCAL_PERIOD).await;
            sent_at.retain(|at| at.elapsed() < HOUR);
            let (health, before) = (backend.health(), alerts.told.clone());
            let speaks = speaker(&health) == Some(self.config.node.id.to_string().as_str());
            let waiting = Waiting::read(backend).unwrap_or_default();
            let news = alerts.news(&self.known_results(), waiting, speaks, Instant::now());
            if !news.is_empty() && (news.is_urgent() || sent_at.len() < EMAILS_PER_HOUR) {
                if self.send(mailer, &news).await {
                    alerts.mark_sent(news, Instant::now());
                    sent_at.push_back(Instant::now());
                } else {
                    sleep(RETRY_AFTER).await;
                }
            }
            if alerts.told != before {
                note_file::write(file.clone(), &alerts.told).await;
            }
        }
    }

    /// Whether the relay has taken the email for any operator.
    async fn send(&self, mailer: &Mailer, news: &News) -> bool {
        let subject = news.subject();
        let mut is_sent = false;
        for operator in operators(&*self.parts.backend).await.unwrap_or_default() {
            match mailer.alert_operator(&operator, self.config.node.id, &subject, news.paragraphs()).await {
                Ok(()) => is_sent = true,
                Err(reason) => tracing::warn!(reason, account_id = %operator.id, "an operator could not be alerted"),
            }
        }
        is_sent
    }
}

/// Stripe limits the reads of a month, so it is asked less often the longer a problem has lasted.
fn recheck_pause(group: &Group, lasted: Duration) -> Duration {
    let asks_stripe = group.checks.iter().any(|check| matches!(check, Check::Gateway | Check::Keys | Check::Webhook));
    if asks_stripe { RECHECK_AFTER.max(lasted / 4) } else { RECHECK_AFTER }
}

/// The node that reports for the cluster: the leader, or without one the first that responds.
fn speaker(health: &ClusterHealth) -> Option<&str> {
    let responds = |node: &&NodeHealth| !node.alarms.iter().any(|alarm| alarm.starts_with("unreachable"));
    health.leader.as_deref().or_else(|| health.nodes.iter().find(responds).map(|node| node.id.as_str()))
}

/// Reads all accounts, since there is no index by role. That is why emails are limited.
async fn operators(backend: &dyn Backend) -> Result<Vec<Account>, FatalError> {
    let (mut operators, mut after) = (Vec::new(), None);
    loop {
        let page = read_state(backend, |view| accounts::list(view, after, ACCOUNTS_PER_READ))?.value;
        let Some(last) = page.last() else { return Ok(operators) };
        after = Some(last.id);
        let is_active = |account: &Account| account.role == Role::Operator && account.disabled_at.is_none();
        operators.extend(page.into_iter().filter(is_active));
        tokio::task::yield_now().await;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn group_of(check: Check) -> &'static Group {
        GROUPS.iter().find(|group| group.checks.contains(&check)).expect("a group has the check")
    }

    #[test]
    fn a_lasting_problem_is_checked_again_without_using_up_the_reads_at_stripe() {
        let month = 30 * 24 * HOUR;
        assert_eq!(recheck_pause(group_of(Check::PublicUrl), month), RECHECK_AFTER);
        assert_eq!(recheck_pause(group_of(Check::Webhook), Duration::ZERO), RECHECK_AFTER);

        let mut lasted = Duration::ZERO;
        let mut rechecks = 0;
        while lasted < month {
            lasted += recheck_pause(group_of(Check::Webhook), lasted);
            rechecks += 1;
        }
        assert!(rechecks < 60, "{rechecks}");
    }
}
