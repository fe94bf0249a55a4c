//! Whether the relay will take another mail: the daily quota, and a circuit breaker for each sender. While a relay
//! refuses the shop's account, a single mail asks it again now and then, and the others wait.
//!
//! Exim, IONOS and Amazon SES refuse a mistyped domain with the same codes as a blocked account. So each recipient counts
//! once, and the senders probe with mails that were never refused. A relay with a wrong table of recipients says that no
//! address exists, so that response counts too.

use std::collections::HashSet;
use std::time::Duration;

use livedrop_domain::Timestamp;
use livedrop_domain::notifying::messaging::Usage;
use tokio::time::Instant;

use super::pace::Priority;
use super::relay::Delivery;
use livedrop_workers::quota::Quota;

/// After refusals of so many recipients in a row, they are not about single mails.
const REFUSALS_MAX: u32 = 3;
/// The number of refused recipients that are remembered.
const REFUSED_MAX: usize = 10_000;
/// The pauses between two mails to a relay that is down. They are short, because a sign-in code may be next.
const PAUSE_MIN: Duration = Duration::from_secs(1);
const PAUSE_MAX: Duration = Duration::from_secs(15);

#[derive(Default)]
pub struct Allowance {
    quota: Quota,
    usage: Usage,
    orders: Breaker,
    /// News and invitations have one sender.
    news: Breaker,
}

#[derive(Default)]
struct Breaker {
    /// Hashes of the addresses whose last mail was refused. Another refusal of one says nothing new about the relay.
    refused: HashSet<blake3::Hash>,
    /// Recipients that were first refused since the last mail that was accepted.
    refusals: u32,
    /// Since the relay is down.
    pauses: u32,
    /// While the relay is down: when it is asked again.
    ask_at: Option<Instant>,
    /// Whether its latest try has succeeded, and nobody has taken note of that yet.
    has_succeeded: bool,
}

impl Breaker {
    fn pause(&mut self) {
        self.ask_at = Some(Instant::now() + PAUSE_MAX.min(PAUSE_MIN * (1 << self.pauses.min(8))));
        self.pauses = self.pauses.saturating_add(1);
    }

    /// Returns whether the recipient is new.
    fn remember(&mut self, recipient: blake3::Hash) -> bool {
        if self.refused.len() == REFUSED_MAX {
            self.refused.clear();
        }
        self.refused.insert(recipient)
    }
}

impl Allowance {
    /// `usage` has the mails that earlier leaders have sent.
    pub fn new(quota: Quota, usage: Usage) -> Self {
        Allowance { quota, usage, ..Allowance::default() }
    }

    fn breaker(&mut self, priority: Priority) -> &mut Breaker {
        if priority == Priority::Orders { &mut self.orders } else { &mut self.news }
    }

    /// Whether a mail may be begun now.
    pub fn permits(&mut self, priority: Priority, now: Timestamp) -> bool {
        let is_paused = self.breaker(priority).ask_at.is_some_and(|at| Instant::now() < at);
        // Codes and receipts never wait for the quota: the relay knows its count better.
        !is_paused && (priority == Priority::Orders || self.usage.total(now) < self.quota.for_news())
    }

    /// A mail is begun. If the relay is down, it is the only one until the next pause has passed.
    pub fn begin(&mut self, priority: Priority) {
        let breaker = self.breaker(priority);
        if breaker.ask_at.is_some() {
            breaker.pause();
        }
    }

    pub fn record(&mut self, priority: Priority, to: &str, delivery: &Delivery, now: Timestamp) {
        if matches!(delivery, Delivery::Accepted(_) | Delivery::Unknown(_)) {
            self.usage.add(now, 1);
        }
        let breaker = self.breaker(priority);
        let recipient = blake3::hash(to.as_bytes());
        match delivery {
            Delivery::Accepted(_) => {
                breaker.refused.remove(&recipient);
                *breaker = Breaker { refused: std::mem::take(&mut breaker.refused), ..Breaker::default() };
            }
            Delivery::Blocked(answer) | Delivery::Refused { answer, address: true } => {
                let is_new = breaker.remember(recipient);
                breaker.refusals = breaker.refusals.saturating_add(is_new.into());
                if is_new && breaker.refusals == REFUSALS_MAX {
                    tracing::error!(answer, "the mail relay rejected several recipients in a row, and may be down");
                    breaker.pause();
                }
            }
            _ => {}
        }
        breaker.has_succeeded = matches!(delivery, Delivery::Accepted(_));
    }

    /// Whether the relay has accepted the latest mail of this priority, and has done so since the last call.
    pub fn take_success(&mut self, priority: Priority) -> bool {
        std::mem::take(&mut self.breaker(priority).has_succeeded)
    }

    /// Whether the relay refuses the mails of this priority.
    pub fn is_down(&mut self, priority: Priority) -> bool {
        self.breaker(priority).ask_at.is_some()
    }

    /// The part of the quota that is used, if there is one.
    pub fn used(&self, now: Timestamp) -> f64 {
        if self.quota.per_day == 0 { 0.0 } else { self.usage.total(now) as f64 / f64::from(self.quota.per_day) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW: Timestamp = Timestamp(1_800_000_000_000);

    fn accepted() -> Delivery {
        Delivery::Accepted(String::new())
    }

    #[test]
    fn invitations_and_news_leave_a_reserve_of_the_quota() {
        let mut allowance = Allowance::new(Quota { per_day: 1_000, reserve_percent: 20 }, Usage::default());
        let mut send_all = |priority, now| {
            let send = |_: &u32| {
                let is_permitted = allowance.permits(priority, now);
                if is_permitted {
                    allowance.record(priority, "ada@example.com", &accepted(), now);
                }
                is_permitted
            };
            (0..2_000).take_while(send).count()
        };
        assert_eq!(send_all(Priority::Invitations, NOW), 800);
        assert_eq!(send_all(Priority::News, NOW), 0);
        assert_eq!(send_all(Priority::Orders, NOW), 2_000);
        assert_eq!(send_all(Priority::News, NOW.after_ms(86_400_000)), 0);
        assert_eq!(send_all(Priority::Invitations, NOW.after_ms(90_000_000)), 800);
    }

    #[test]
    fn a_recipient_counts_once_until_the_relay_has_accepted_it() {
        let (mut allowance, blocked) = (Allowance::default(), Delivery::Blocked(String::new()));
        let mut is_down_after = |recipients: &[&str], delivery: &Delivery| {
            for to in recipients {
                allowance.record(Priority::Orders, to, delivery, NOW);
            }
            allowance.is_down(Priority::Orders)
        };
        assert!(!is_down_after(&["a", "b", "a", "b", "a"], &blocked));
        assert!(is_down_after(&["c"], &blocked));
        assert!(!is_down_after(&["d"], &accepted()));
        assert!(!is_down_after(&["a", "b", "c"], &blocked), "these addresses are wrong");
        assert!(!is_down_after(&["a", "b", "c"], &accepted()));
        assert!(is_down_after(&["a", "b", "c"], &blocked), "now they are known to be right");
    }

    #[test]
    fn a_relay_that_refuses_every_mail_is_asked_by_one_at_a_time() {
        let (mut allowance, blocked) = (Allowance::default(), Delivery::Blocked(String::new()));
        for (to, delivery) in [("a", &blocked), ("b", &blocked), ("c", &accepted()), ("d", &blocked), ("e", &blocked)] {
            allowance.record(Priority::News, to, delivery, NOW);
        }
        assert!(!allowance.is_down(Priority::News));
        allowance.record(Priority::Invitations, "f", &blocked, NOW);
        assert!(allowance.is_down(Priority::News) && allowance.permits(Priority::Orders, NOW));
        for _ in 0..20 {
            assert!(allowance.news.ask_at.is_some_and(|at| at <= Instant::now() + PAUSE_MAX));
            let over = Instant::now();
            allowance.news.ask_at = Some(over);
            assert!(allowance.permits(Priority::News, NOW));
            allowance.begin(Priority::News);
            assert!(allowance.news.ask_at >= Some(over + PAUSE_MIN), "the next one waits");
            allowance.record(Priority::News, "f", &blocked, NOW);
        }
        allowance.record(Priority::News, "f", &accepted(), NOW);
        assert!(allowance.permits(Priority::News, NOW) && !allowance.is_down(Priority::News));
    }
}
