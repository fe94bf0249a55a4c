//! Whether the relay's rate and quota are enough for the emails to followers, now and in the next week.

use livedrop_consensus::backend::{Backend, read_state};
use livedrop_domain::selling::drops::{self, ROOM_MS};
use livedrop_domain::{AccountId, FatalError};
use livedrop_proto::rest::doctor::Finding;
use livedrop_proto::rest::reach::MissedBecause;

use super::finding::{Check, duration, problems_or};
use super::queues::{emails_left, visit};
use livedrop_workers::agenda::Seen;
use livedrop_workers::publication::LEAD_MAX_MS;
use livedrop_workers::push::Relevance;
use livedrop_workers::quota::Share;
use livedrop_workers::reach::RelayLimits;

/// So many of the next drops are looked at.
const DROPS_MAX: usize = 500;

/// Emails that have to leave within some time.
#[derive(Clone, Copy)]
struct Demand {
    creator: AccountId,
    emails: u64,
    within_ms: u64,
}

impl Demand {
    fn per_second(&self) -> u64 {
        (self.emails * 1_000).div_ceil(self.within_ms.max(1_000))
    }
}

/// Findings are emailed to operators, so they name a creator by id and not by what a stranger wrote.
pub(super) async fn check(
    backend: &dyn Backend,
    relay: RelayLimits,
    open: &[Seen],
) -> Result<Vec<Finding>, FatalError> {
    let now = backend.now();
    let mut demands = Vec::new();
    let mut held = Vec::new();
    visit(backend, open, |view, seen| {
        let Relevance::Until(end) = seen.relevance else { return Ok(()) };
        let creator = seen.broadcast.creator_id;
        let demand = Demand { creator, emails: emails_left(view, seen)?, within_ms: end.since_ms(now) };
        demands.push(demand);
        if demand.emails > 0 && relay.obstacle(view, seen, now)? == MissedBecause::Quota {
            held.push(demand);
        }
        Ok(())
    })
    .await?;

    let mut beyond_quota = Vec::new();
    let mut upcoming = read_state(backend, |view| drops::next_to_open(view, Default::default(), DROPS_MAX))?.value;
    upcoming.retain(|drop| now < drop.starts_at && drop.starts_at <= now.after_ms(LEAD_MAX_MS));
    visit(backend, &upcoming, |view, drop| {
        if drop.has_room() && drop.room_opens_at() <= now {
            return Ok(());
        }

        let reach = relay.of_drop(view, drop, now)?;
        let within_ms = if drop.has_room() { ROOM_MS } else { drop.starts_at.since_ms(now) };
        let demand = Demand { creator: drop.creator_id, emails: reach.followers, within_ms };
        if reach.before_opening.or(reach.during_room).is_some() {
            demands.push(demand);
        }
        if reach.followers > relay.quota.limit(view, drop.creator_id, Share::Opening)? {
            beyond_quota.push(demand);
        }
        Ok(())
    })
    .await?;

    let problems = [rate_problem(relay, &demands), quota_problem(&held, &beyond_quota)];
    let passed = Check::News.ok("The relay's rate and quota are enough for each creator's current and planned news.");
    Ok(problems_or(problems.into_iter().flatten().collect(), passed))
}

fn rate_problem(relay: RelayLimits, demands: &[Demand]) -> Option<Finding> {
    let largest = demands.iter().max_by_key(|demand| demand.per_second())?;
    if 60 * largest.per_second() <= relay.per_minute() {
        return None;
    }

    let configured = format!("mail.per_second is {}", relay.per_second);
    let (limit, advice) = match relay.shortfall_per_minute() {
        None => (configured, "Ask your relay for that rate, then raise mail.per_second on every node."),
        Some(measured) => (
            format!(
                "only {:.1} a second left when emails last had to wait, although {configured}",
                measured as f64 / 60.0
            ),
            "Ask your relay for that rate and for more connections at a time, or use a faster one.",
        ),
    };
    let message = format!(
        "Up to {} emails of {} have to leave within {}. That needs {} a second, and {limit}.",
        largest.emails,
        largest.creator,
        duration(largest.within_ms / 1_000),
        largest.per_second(),
    );
    Some(Check::News.warning(message, advice))
}

fn quota_problem(held: &[Demand], planned: &[Demand]) -> Option<Finding> {
    let largest = |demands: &[Demand]| demands.iter().max_by_key(|demand| demand.emails).copied();
    if let Some(Demand { creator, emails, .. }) = largest(held) {
        let all: u64 = held.iter().map(|demand| demand.emails).sum();
        return Some(Check::News.warning(
            format!("The daily quota holds back up to {all} emails, {emails} of them for {creator}."),
            "Ask your relay for a larger quota, then raise mail.per_day on every node. The emails then go on.",
        ));
    }

    let Demand { creator, emails, .. } = largest(planned)?;
    Some(Check::News.warning(
        format!("{creator} has planned a drop for {emails} followers, more than one creator can email on a day."),
        "Ask your relay for a larger quota, then raise mail.per_day on every node.",
    ))
}

#[cfg(test)]
mod tests {
    use livedrop_domain::notifying::messaging::Kind;
    use livedrop_domain::selling::drops::Schedule;
    use livedrop_fakes::CREATOR;
    use livedrop_proto::rest::doctor::FindingStatus;

    use super::*;
    use livedrop_fakes::small_shop::{announce, backend, follow};
    use livedrop_workers::agenda::read_open;
    use livedrop_workers::quota::Quota;

    #[tokio::test]
    async fn the_needed_rate_and_a_quota_that_holds_news_back_are_named() {
        let backend = backend(30);
        follow(&backend, 30);
        let schedule = Schedule { starts_at: Some(backend.now().after_ms(10_000)), ..livedrop_fakes::drop(2) };
        backend.execute(schedule.clone());
        announce(&backend, &[(schedule.drop_id, CREATOR, Kind::Reminder)]);
        let open = read_open(&backend).await.unwrap();
        let finding = async |per_second, per_day| {
            let relay =
                RelayLimits { per_second, measured_per_minute: None, quota: Quota { per_day, reserve_percent: 25 } };
            check(&backend, relay, &open).await.unwrap().remove(0)
        };

        assert_eq!(finding(3, 0).await.status, FindingStatus::Ok);
        assert!(finding(2, 0).await.message.contains("needs 3 a second, and mail.per_second is 2"));
        assert!(finding(3, 1).await.message.contains("holds back up to 30 emails"));
        assert!(finding(3, 20).await.message.contains("has planned a drop for 30 followers"));

        let slow = RelayLimits { per_second: 3, measured_per_minute: Some(90), quota: Quota::default() };
        assert!(check(&backend, slow, &open).await.unwrap()[0].message.contains("only 1.5 a second left"));
    }
}
