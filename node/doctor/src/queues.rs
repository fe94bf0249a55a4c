//! What waits at the services that creators share, for how long, and for whom. Every node can read it from the state.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::sync::PoisonError;

use livedrop_consensus::backend::{Backend, read_state};
use livedrop_domain::books::payments;
use livedrop_domain::notifying::messaging::{self, Kind};
use livedrop_domain::notifying::webhooks;
use livedrop_domain::people::{accounts, follows};
use livedrop_domain::{AccountId, FatalError, Timestamp, View};
use livedrop_payments::payee;
use livedrop_payments::worker::waits_since;
use livedrop_proto::rest::doctor::{CreatorQueue, Finding};
use livedrop_proto::rest::now::ServiceQueue;
use livedrop_serializers::format;

use super::finding::Check;
use super::{Doctor, news};
use livedrop_mail::due;
use livedrop_workers::agenda::{self, Seen};
use livedrop_workers::push::Relevance;
use livedrop_workers::reach::tried;

const QUEUES: [&str; 5] = ["news", "push", "mail", "payments", "webhooks"];
const COUNTED_MAX: usize = ServiceQueue::COUNTED_MAX;
/// Applying waits for a read.
const ITEMS_PER_READ: usize = 50;
/// The report names so many queues of creators, of those that have waited for so long.
const NAMED_MAX: usize = 10;
const NAMED_AFTER_MS: u64 = 3_000;

/// How many wait and since when, by queue and creator.
#[derive(Default)]
struct Tally(BTreeMap<(&'static str, Option<AccountId>), (u64, Timestamp)>);

pub(super) fn describe_metrics() {
    metrics::describe_gauge!(
        "livedrop_queue_waiting",
        "What waits in the whole cluster: an upper bound of the emails of `news`, the announcements of `push`, and up to \
         1,000 each of `mail`, `payments` and `webhooks`."
    );
    metrics::describe_gauge!(
        "livedrop_queue_oldest_seconds",
        "How long the oldest of those has waited; 0 without any."
    );
    Tally::default().set_metrics(Timestamp(0));
}

pub(super) async fn check(doctor: &Doctor) -> Vec<Finding> {
    let unreadable = |_| vec![Check::News.unknown("The state could not be read.", "See this node's log.")];
    survey(doctor).await.unwrap_or_else(unreadable)
}

async fn survey(doctor: &Doctor) -> Result<Vec<Finding>, FatalError> {
    let backend = &*doctor.parts.backend;
    let now = backend.now();
    let mut open = agenda::read_open(backend).await?;
    open.retain(|seen| matches!(seen.relevance, Relevance::Until(_)));

    let tally = Tally::read(backend, &open, now).await?;
    tally.set_metrics(now);
    *doctor.queue_totals.lock().unwrap_or_else(PoisonError::into_inner) = tally.totals(now);
    let longest = read_state(backend, |view| tally.longest(view, now))?.value;
    *doctor.queues.lock().unwrap_or_else(PoisonError::into_inner) = longest;

    match &doctor.parts.mailer {
        Some(mailer) => news::check(backend, mailer.limits(), &open).await,
        None => Ok(vec![Check::News.skipped("The shop sends no email.")]),
    }
}

/// Visits items in several short reads.
pub(super) async fn visit<T: Sync>(
    backend: &dyn Backend,
    items: &[T],
    mut visitor: impl FnMut(&dyn View, &T) -> Result<(), FatalError> + Send,
) -> Result<(), FatalError> {
    for items in items.chunks(ITEMS_PER_READ) {
        read_state(backend, |view| items.iter().try_for_each(|item| visitor(view, item)))?;
        tokio::task::yield_now().await;
    }
    Ok(())
}

/// At most so many emails of a broadcast are left. Buyers and entrants are counted only once their range is taken.
pub(super) fn emails_left(view: &dyn View, seen: &Seen) -> Result<u64, FatalError> {
    let broadcast = &seen.broadcast;
    let taken: u64 = broadcast.mail.ranges.iter().map(|range| u64::from(range.recipients)).sum();
    if broadcast.mail.is_complete {
        return Ok(taken);
    }
    if matches!(broadcast.kind, Kind::Draw | Kind::Message) && broadcast.starts_after.is_none() {
        return Ok(taken.max(1));
    }
    Ok(follows::counts(view, broadcast.creator_id)?.followers.saturating_sub(tried(&broadcast.mail)))
}

impl Tally {
    async fn read(backend: &dyn Backend, open: &[Seen], now: Timestamp) -> Result<Self, FatalError> {
        let mut tally = Tally::default();
        visit(backend, open, |view, seen| {
            let broadcast = &seen.broadcast;
            let creator = Some(broadcast.creator_id);
            tally.add("news", creator, emails_left(view, seen)?, broadcast.created_at);
            tally.add("push", creator, u64::from(!broadcast.push.is_complete), broadcast.created_at);
            Ok(())
        })
        .await?;

        let mails = read_state(backend, |view| messaging::due_mails(view, now, COUNTED_MAX))?.value;
        visit(backend, &mails, |view, mail| {
            tally.add("mail", due::creator_of(view, mail)?, 1, mail.due_at.unwrap_or(now));
            Ok(())
        })
        .await?;

        let payments = read_state(backend, |view| payments::open(view, None, COUNTED_MAX))?.value;
        visit(backend, &payments, |view, payment| {
            let waits_for_buyer = payment.stage == payments::Stage::RequiresAction;
            if !waits_for_buyer && let Some(since) = waits_since(payment) {
                tally.add("payments", payee::of_order(view, payment.order_id)?, 1, since);
            }
            Ok(())
        })
        .await?;

        for delivery in read_state(backend, |view| webhooks::due(view, now, COUNTED_MAX))?.value {
            tally.add("webhooks", Some(delivery.creator_id), 1, delivery.due_at);
        }
        Ok(tally)
    }

    fn add(&mut self, queue: &'static str, creator: Option<AccountId>, count: u64, since: Timestamp) {
        if count > 0 {
            let (sum, oldest) = self.0.entry((queue, creator)).or_insert((0, since));
            *sum += count;
            *oldest = since.min(*oldest);
        }
    }

    /// How many wait in a queue, and for how many milliseconds the oldest has.
    fn total(&self, queue: &str, now: Timestamp) -> (u64, u64) {
        let of_creators = || self.0.iter().filter(|((name, _), _)| *name == queue).map(|(_, waiting)| *waiting);
        let count = of_creators().map(|(count, _)| count).sum();
        let oldest_ms = of_creators().map(|(_, since)| now.since_ms(since)).max().unwrap_or(0);
        (count, oldest_ms)
    }

    fn set_metrics(&self, now: Timestamp) {
        for queue in QUEUES {
            let (count, oldest_ms) = self.total(queue, now);
            metrics::gauge!("livedrop_queue_waiting", "queue" => queue).set(count as f64);
            metrics::gauge!("livedrop_queue_oldest_seconds", "queue" => queue).set(oldest_ms as f64 / 1e3);
        }
    }

    fn totals(&self, now: Timestamp) -> Vec<ServiceQueue> {
        let mut totals = Vec::new();
        for queue in QUEUES {
            let (count, oldest_ms) = self.total(queue, now);
            if count > 0 {
                totals
                    .push(ServiceQueue::builder().queue(queue).count(count).oldest_seconds(oldest_ms / 1_000).build());
            }
        }
        totals
    }

    fn longest(&self, view: &dyn View, now: Timestamp) -> Result<Vec<CreatorQueue>, FatalError> {
        let mut all: Vec<_> = self.0.iter().filter(|(_, (_, since))| now.since_ms(*since) >= NAMED_AFTER_MS).collect();
        all.sort_by_key(|(_, (count, _))| Reverse(*count));

        let mut longest = Vec::new();
        for (&(queue, creator), &(count, since)) in all.into_iter().take(NAMED_MAX) {
            let Some(creator) = creator.map(|id| accounts::get(view, id)).transpose()?.flatten() else { continue };
            let shape = CreatorQueue::builder().queue(queue.to_owned()).count(count).since(format::time(since));
            longest.push(shape.creator_id(creator.id.to_string()).creator_name(creator.display_name).build());
        }
        Ok(longest)
    }
}

#[cfg(test)]
mod tests {
    use livedrop_fakes::CREATOR;

    use super::*;
    use livedrop_fakes::small_shop::{DROP, announce, backend, follow};

    #[tokio::test]
    async fn a_creator_is_named_once_her_news_has_waited() {
        let backend = backend(5);
        follow(&backend, 5);
        announce(&backend, &[(DROP, CREATOR, Kind::Opening)]);
        let now = backend.now();
        let tally = Tally::read(&backend, &agenda::read_open(&backend).await.unwrap(), now).await.unwrap();
        let named = |now| -> Vec<String> {
            let longest = read_state(&backend, |view| tally.longest(view, now)).unwrap().value;
            longest.iter().map(|queue| format!("{} {} {}", queue.creator_name, queue.queue, queue.count)).collect()
        };

        assert!(named(now).is_empty());
        assert_eq!(named(now.after_ms(NAMED_AFTER_MS)), ["Ada news 5", "Ada push 1"]);
    }
}
