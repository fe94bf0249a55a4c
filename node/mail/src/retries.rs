//! When a mail that has not arrived is tried again: after a pause, or as soon as the relay accepts another one.

use std::sync::Arc;
use std::time::Duration;

use livedrop_consensus::clock;
use livedrop_domain::notifying::messaging::{BATCH_MAX, Kind, Mail, Wake};
use livedrop_domain::{DAY_MS, Feature, HOUR_MS, MINUTE_MS, Timestamp};

use super::pace::Priority;
use super::worker::MailWorker;
use super::{Mailer, undelivered};

/// The first pause of a mail.
pub const FIRST_PAUSE_MS: u64 = MINUTE_MS;
/// The same for a code or an offer, which lasts only minutes.
const URGENT_PAUSE_MS: u64 = 10_000;
const WAKE_INTERVAL: Duration = Duration::from_secs(5);

/// The pause before the next try. It grows with the mail's age and not with its tries, of which wakes and lost responses
/// cause any number. While the relay `is_down`, the circuit breaker spaces the tries instead.
pub fn pause_ms(mail: &Mail, is_down: bool, now: Timestamp) -> u64 {
    let is_urgent = mail.kind.urgency() == 0 || mail.kind == Kind::WaitlistOffer;
    let shortest_ms = if is_urgent && !mail.fails_alone() { URGENT_PAUSE_MS } else { FIRST_PAUSE_MS };
    let age_ms = now.since_ms(mail.created_at);
    if is_down {
        shortest_ms
    } else if mail.kind == Kind::Invitation {
        age_ms.clamp(shortest_ms, DAY_MS)
    } else {
        (age_ms / 2).clamp(shortest_ms, HOUR_MS)
    }
}

/// Whenever the relay has accepted a mail, makes those due that have failed because of the relay. Runs until it is dropped.
pub async fn wake(worker: Arc<MailWorker>, mailer: Arc<Mailer>) {
    let mut interval = clock::interval(WAKE_INTERVAL);
    loop {
        interval.tick().await;
        let takes_orders = worker.allowance().take_success(Priority::Orders);
        let takes_news = worker.allowance().take_success(Priority::News);
        if !(takes_orders || takes_news) || !worker.is_active(Feature::MailAtLeastOnce) {
            continue;
        }

        let mut ids = Vec::new();
        let visit = |mail: &Mail| {
            let is_taken = if mail.is_bulk() { takes_news } else { takes_orders };
            if (is_taken || !mailer.has_own_news) && undelivered::waits_for_relay(mail) {
                ids.push(mail.id);
            }
        };
        if let Err(fault) = undelivered::visit_tried(&*worker.backend, visit).await {
            tracing::error!(%fault, "deferred emails could not be read");
        }
        for ids in ids.chunks(BATCH_MAX) {
            // If this fails, they wait for the next success or for the end of their pause.
            worker.propose(Wake { ids: ids.to_vec(), unblocked: Vec::new() }).await;
        }
    }
}
