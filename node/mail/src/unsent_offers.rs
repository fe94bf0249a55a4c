//! Extends the offers whose emails wait for a relay that cannot be used.
//!
//! A relay that merely defers recipients does not count. A buyer could bring that about with a mistyped domain, and keep
//! units without paying for them.

use std::sync::Arc;
use std::time::Duration;

use livedrop_consensus::backend::read_state;
use livedrop_consensus::clock;
use livedrop_domain::notifying::messaging::{self, ExtendOffers, OFFER_URGENCY};
use livedrop_domain::{FatalError, Feature, MailId, Timestamp, View};

use super::pace::Priority;
use super::worker::MailWorker;

const INTERVAL: Duration = Duration::from_secs(2);
/// Applying waits for a read. It also bounds the mails of one command.
const MAILS_PER_READ: usize = 100;

/// A place among the due mails.
type Cursor = (Timestamp, MailId);

struct Batch {
    to_extend: Vec<MailId>,
    next: Option<Cursor>,
}

/// Runs until it is dropped.
pub async fn extend(worker: Arc<MailWorker>) {
    let mut interval = clock::interval(INTERVAL);
    loop {
        interval.tick().await;
        if worker.is_relay_up(Priority::Orders) || !worker.is_active(Feature::MailAtLeastOnce) {
            continue;
        }
        if let Err(fault) = extend_all(&worker).await {
            tracing::error!(%fault, "the emails of offers could not be read");
        }
    }
}

async fn extend_all(worker: &MailWorker) -> Result<(), FatalError> {
    let now = worker.backend.now();
    let mut next = Some((Timestamp(0), MailId::from_u128(0)));
    while let Some(first) = next {
        let batch = read_state(&*worker.backend, |view| read_batch(view, first, now))?.value;
        if !batch.to_extend.is_empty() {
            // If this fails, the next round finds them again.
            worker.propose(ExtendOffers { ids: batch.to_extend }).await;
        }
        next = batch.next;
        tokio::task::yield_now().await;
    }
    Ok(())
}

fn read_batch(view: &dyn View, first: Cursor, now: Timestamp) -> Result<Batch, FatalError> {
    let due = messaging::due_from(view, OFFER_URGENCY, first, now, MAILS_PER_READ + 1)?;

    let mut to_extend = Vec::new();
    for &(_, id) in due.iter().take(MAILS_PER_READ) {
        if let Some(mail) = messaging::mail(view, id)?
            && messaging::offer_to_extend(view, &mail, now)?.is_some()
        {
            to_extend.push(id);
        }
    }
    Ok(Batch { to_extend, next: due.get(MAILS_PER_READ).copied() })
}
