//! Whether the relay will take another mail: the daily quota, and a circuit breaker for each sender. While a relay
//! refuses the shop's account, a single mail asks it again now and then, and the others wait.

use std::time::Duration;

use livedrop_domain::Timestamp;
use livedrop_domain::messaging::Usage;
use tokio::time::Instant;

use super::pace::Priority;
use super::relay::Delivery;

/// After so many refusals in a row, they are not about single mails.
const REFUSALS_MAX: u32 = 3;
/// The pauses between two mails to a relay that is down. They are short, because a sign-in code may be next.
const PAUSE_MIN: Duration = Duration::from_secs(1);
const PAUSE_MAX: Duration = Duration::from_secs(15);

/// How many mails the relay allows in 24 hours.
#[derive(Debug, Clone, Copy, Default)]
pub struct Quota {
    /// Zero for no limit.
    pub per_day: u32,
    pub reserve_percent: u32,
}

impl Quota {
    /// The number of recent mails from which these wait. Codes and receipts never do: the relay knows its count better.
    fn limit(self, priority: Priority) -> u64 {
        let for_news = u64::from(self.per_day) * u64::from(100 - self.reserve_percent) / 100;
        match priority {
            _ if self.per_day == 0 => u64::MAX,
            Priority::Orders => u64::MAX,
            Priority::News => for_news,
            // One creator's list must not keep the openings of all others from being announced.
            Priority::Invitations => for_news / 2,
        }
    }
}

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
    /// Since the last mail that was accepted.
    refusals: u32,
    /// While the relay is down: when it is asked again.
    ask_at: Option<Instant>,
}

impl Breaker {
    fn pause(&mut self) {
        let doublings = (self.refusals - REFUSALS_MAX).min(8);
        self.ask_at = Some(Instant::now() + PAUSE_MAX.min(PAUSE_MIN * (1 << doublings)));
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
        !is_paused && self.usage.total(now) < self.quota.limit(priority)
    }

    /// A mail is begun. If the relay is down, it is the only one until the next pause has passed.
    pub fn begin(&mut self, priority: Priority) {
        let breaker = self.breaker(priority);
        if breaker.ask_at.is_some() {
            breaker.pause();
        }
    }

    pub fn record(&mut self, priority: Priority, delivery: &Delivery, now: Timestamp) {
        if matches!(delivery, Delivery::Accepted(_) | Delivery::Unknown(_)) {
            self.usage.add(now, 1);
        }
        let breaker = self.breaker(priority);
        match delivery {
            Delivery::Accepted(_) => *breaker = Breaker::default(),
            Delivery::Blocked(answer) => {
                breaker.refusals = breaker.refusals.saturating_add(1);
                if breaker.refusals == REFUSALS_MAX {
                    tracing::error!(answer, "the mail relay rejects every email, so emails are queued");
                    breaker.pause();
                }
            }
            _ => {}
        }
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
                    allowance.record(priority, &accepted(), now);
                }
                is_permitted
            };
            (0..2_000).take_while(send).count()
        };
        assert_eq!(send_all(Priority::Invitations, NOW), 400);
        assert_eq!(send_all(Priority::News, NOW), 400);
        assert_eq!(send_all(Priority::Orders, NOW), 2_000);
        assert_eq!(send_all(Priority::News, NOW.after_ms(86_400_000)), 0);
        assert_eq!(send_all(Priority::Invitations, NOW.after_ms(90_000_000)), 400);
    }

    #[test]
    fn a_relay_that_refuses_every_mail_is_asked_by_one_at_a_time() {
        let (mut allowance, blocked) = (Allowance::default(), Delivery::Blocked(String::new()));
        for delivery in [&blocked, &blocked, &accepted(), &blocked, &blocked] {
            allowance.record(Priority::News, delivery, NOW);
        }
        assert!(!allowance.is_down(Priority::News));
        allowance.record(Priority::Invitations, &blocked, NOW);
        assert!(allowance.is_down(Priority::News) && allowance.permits(Priority::Orders, NOW));
        for _ in 0..20 {
            assert!(allowance.news.ask_at.is_some_and(|at| at <= Instant::now() + PAUSE_MAX));
            let over = Instant::now();
            allowance.news.ask_at = Some(over);
            assert!(allowance.permits(Priority::News, NOW));
            allowance.begin(Priority::News);
            assert!(allowance.news.ask_at >= Some(over + PAUSE_MIN), "the next one waits");
            allowance.record(Priority::News, &blocked, NOW);
        }
        allowance.record(Priority::News, &accepted(), NOW);
        assert!(allowance.permits(Priority::News, NOW) && !allowance.is_down(Priority::News));
    }
}
