//! Decides what operators are emailed: each problem once when it has lasted, once when it is over, and new work.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use livedrop_proto::rest::doctor::{Finding, FindingStatus};
use serde::{Deserialize, Serialize};
use tokio::time::Instant;

use super::finding::{Check, Scope};
use super::stripe::is_key_rejected;
use super::waiting::Waiting;

/// How long a problem, or its end, must last. A restart or a hiccup of another service is shorter.
pub(super) const PATIENCE: Duration = Duration::from_secs(120);
/// The least time between two emails about new work alone, which strangers can cause.
const WORK_INTERVAL: Duration = Duration::from_secs(3_600);

/// What operators know. It outlasts a restart.
#[derive(Debug, Default, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Told {
    /// The identities of the problems, by the name of their check.
    problems: BTreeMap<String, BTreeSet<String>>,
    newest_work_ms: u64,
}

/// An email to write.
#[derive(Debug, Default)]
pub(super) struct News {
    pub problems: Vec<Finding>,
    /// The titles of the checks that pass again.
    pub solved: Vec<&'static str>,
    pub waiting: Option<Waiting>,
    /// What operators know once it is sent.
    changes: Vec<(&'static str, BTreeSet<String>)>,
}

pub(super) struct Alerts {
    pub told: Told,
    /// For each check, its problems and since when it has had exactly those.
    seen: BTreeMap<&'static str, (BTreeSet<String>, Instant)>,
    work_told_at: Option<Instant>,
}

impl Alerts {
    pub fn new(told: Told) -> Self {
        Alerts { told, seen: BTreeMap::new(), work_told_at: None }
    }

    /// `results` has the findings of each group of checks, and when they were made. `speaks` is whether this node reports
    /// for the cluster.
    pub fn news(&mut self, results: &[(Vec<Finding>, Instant)], waiting: Waiting, speaks: bool, now: Instant) -> News {
        let mut news = News::default();
        for check in Check::all() {
            let of_check = |finding: &&Finding| finding.check == check.name();
            let Some((findings, at)) = results.iter().find(|(all, _)| all.iter().any(|it| of_check(&it))) else {
                continue;
            };
            self.compare(check, findings.iter().filter(of_check).collect(), *at, speaks, &mut news);
        }
        let is_due = self.work_told_at.is_none_or(|at| now - at >= WORK_INTERVAL);
        if waiting.newest.0 > self.told.newest_work_ms {
            if speaks && (is_due || !news.is_empty()) {
                news.waiting = Some(waiting);
            } else if !speaks && waiting.is_settled {
                self.told.newest_work_ms = waiting.newest.0;
            }
        }
        news
    }

    fn compare(&mut self, check: Check, findings: Vec<&Finding>, at: Instant, speaks: bool, news: &mut News) {
        let problems: BTreeSet<String> = findings.iter().copied().filter_map(identity).collect();
        // A check that could not run says nothing about its problems.
        if problems.is_empty() && findings.iter().any(|finding| finding.status == FindingStatus::Unknown) {
            self.seen.remove(check.name());
            return;
        }
        let seen = self.seen.entry(check.name()).or_insert_with(|| (problems.clone(), at));
        if seen.0 != problems {
            *seen = (problems.clone(), at);
        }
        let told = self.told.problems.get(check.name()).cloned().unwrap_or_default();
        // These are records of what has happened, which do not pass by themselves.
        let is_record = matches!(check, Check::Backup | Check::LostSales)
            && findings.iter().all(|finding| finding.status != FindingStatus::Warning);
        let is_urgent = findings.iter().copied().any(is_key_rejected);
        if told == problems || (!is_record && !is_urgent && at - seen.1 < PATIENCE) {
            return;
        }
        if speaks || check.scope() == Scope::Node {
            let is_new = |finding: &&Finding| identity(finding).is_some_and(|identity| !told.contains(&identity));
            let new: Vec<Finding> = findings.into_iter().filter(is_new).cloned().collect();
            if problems.is_empty() || !new.is_empty() {
                news.solved.extend(problems.is_empty().then_some(check.title()));
                news.problems.extend(new);
                return news.changes.push((check.name(), problems));
            }
        }
        // Only what every node sees alike counts as reported by another one.
        let known = if check.scope() == Scope::Shop { problems } else { &problems & &told };
        self.told.set(check.name(), known);
    }

    pub fn mark_sent(&mut self, news: News, now: Instant) {
        for (check, problems) in news.changes {
            self.told.set(check, problems);
        }
        if let Some(waiting) = news.waiting {
            self.told.newest_work_ms = waiting.newest.0;
            self.work_told_at = Some(now);
        }
    }
}

impl Told {
    fn set(&mut self, check: &str, problems: BTreeSet<String>) {
        self.problems.insert(check.to_owned(), problems);
        self.problems.retain(|_, problems| !problems.is_empty());
    }
}

impl News {
    pub fn is_empty(&self) -> bool {
        self.problems.is_empty() && self.solved.is_empty() && self.waiting.is_none()
    }

    /// Whether it must not wait for the limit of emails per hour.
    pub fn is_urgent(&self) -> bool {
        self.problems.iter().any(is_key_rejected)
    }

    pub fn subject(&self) -> String {
        let mut titles: Vec<&str> = self.problems.iter().map(|problem| problem.title.as_str()).collect();
        titles.dedup();
        if !titles.is_empty() {
            format!("Needs attention: {}", titles.join(", "))
        } else if self.waiting.is_some() {
            "Reports or applications wait for you".to_owned()
        } else {
            format!("In order again: {}", self.solved.join(", "))
        }
    }

    pub fn paragraphs(&self) -> Vec<String> {
        let describe = |problem: &Finding| {
            let advice = problem.advice.as_deref().unwrap_or_default();
            format!("{}: {} What to do: {advice}", problem.title, problem.message)
        };
        let solved = (!self.solved.is_empty()).then(|| format!("These checks pass again: {}.", self.solved.join(", ")));
        let waiting = self.waiting.map(|waiting| waiting.describe());
        self.problems.iter().map(describe).chain(solved).chain(waiting).collect()
    }
}

/// What tells a problem from the others of its check; `None` if the finding is none. Messages have ages and sizes that
/// keep changing, so it is the advice, and for the cluster the node and the name of the alarm.
pub(super) fn identity(finding: &Finding) -> Option<String> {
    let what = match finding.check == Check::Cluster.name() {
        true => finding.message.split(':').take(2).collect(),
        false => finding.advice.clone().unwrap_or_default(),
    };
    (finding.status >= FindingStatus::Warning).then(|| format!("{:?}: {what}", finding.status))
}

#[cfg(test)]
mod tests {
    use livedrop_domain::Timestamp;

    use super::*;

    /// A node whose checks run at chosen seconds, and whose emails all arrive.
    struct Node {
        alerts: Alerts,
        start: Instant,
        speaks: bool,
        waiting: Waiting,
    }

    impl Node {
        fn new(told: Told) -> Self {
            Node { alerts: Alerts::new(told), start: Instant::now(), speaks: true, waiting: Waiting::default() }
        }

        /// The subject of the email, or nothing.
        fn finds(&mut self, second: u64, finding: Finding) -> String {
            let now = self.start + Duration::from_secs(second);
            let news = self.alerts.news(&[(vec![finding], now)], self.waiting, self.speaks, now);
            let subject = if news.is_empty() { String::new() } else { news.subject() };
            self.alerts.mark_sent(news, now);
            subject
        }
    }

    fn bad(check: Check) -> Finding {
        check.error("It is broken.", "Repair it.")
    }

    #[test]
    fn a_problem_is_reported_once_when_it_has_lasted_and_once_when_it_is_over() {
        let (mut node, check) = (Node::new(Told::default()), Check::Gateway);
        assert_eq!(node.finds(0, bad(check)) + &node.finds(60, check.ok("")) + &node.finds(130, bad(check)), "");
        assert_eq!(node.finds(250, bad(check)), "Needs attention: Gateway");
        assert_eq!(node.finds(900, check.error("It is broken for 15 minutes.", "Repair it.")), "");
        assert_eq!(node.finds(1_000, check.unknown("", "")) + &node.finds(2_000, check.unknown("", "")), "");

        let mut restarted = Node::new(node.alerts.told);
        assert_eq!(restarted.finds(0, bad(check)) + &restarted.finds(500, bad(check)), "");
        assert_eq!(restarted.finds(600, check.ok("")), "");
        assert_eq!(restarted.finds(720, check.ok("")), "In order again: Gateway");
        assert_eq!(restarted.finds(900, check.ok("")), "");
    }

    #[test]
    fn a_revoked_key_is_reported_at_once_and_only_once() {
        let mut node = Node::new(Told::default());
        let revoked = || Check::Gateway.error("Stripe rejects it.", super::super::stripe::REPLACE_KEY);
        assert_eq!(node.finds(0, revoked()), "Needs attention: Gateway");
        assert_eq!(node.finds(5, Check::Gateway.ok("")) + &node.finds(10, revoked()), "");
    }

    #[test]
    fn a_new_leader_reports_only_what_the_former_could_not_see() {
        for (check, as_follower, as_leader) in [
            (Check::Backup, "", ""),
            (Check::Gateway, "", "Needs attention: Gateway"),
            (Check::PeerCertificate, "Needs attention: Peer certificate", ""),
        ] {
            let mut node = Node { speaks: false, ..Node::new(Told::default()) };
            assert_eq!(node.finds(0, bad(check)) + &node.finds(120, bad(check)), as_follower);
            node.speaks = true;
            assert_eq!(node.finds(130, bad(check)), as_leader);
        }
    }

    #[test]
    fn each_alarm_of_each_node_is_a_problem_of_its_own() {
        let alarm = |message: &str| identity(&Check::Cluster.warning(message, "See the logs."));
        assert_eq!(alarm("Node 2: apply: 5 entries behind."), alarm("Node 2: apply: 9 entries behind."));
        assert_ne!(alarm("Node 2: apply: 5 entries behind."), alarm("Node 3: apply: 5 entries behind."));
        assert_ne!(alarm("Node 2: apply: 5 entries behind."), alarm("Node 2: clock: a day ahead."));
    }

    #[test]
    fn a_flood_of_reports_causes_one_email_an_hour() {
        let mut node = Node::new(Told::default());
        let emails = (0..7_000).step_by(10).filter(|second| {
            node.waiting = Waiting { reports: 1, newest: Timestamp(1 + second), ..Waiting::default() };
            !node.finds(*second, Check::Disk.ok("")).is_empty()
        });
        assert_eq!(emails.collect::<Vec<u64>>(), [0, 3_600]);
        assert_ne!(node.finds(7_200, Check::Disk.ok("")), "", "the last ones are reported too");
        assert_eq!(node.finds(20_000, Check::Disk.ok("")), "");
    }
}
