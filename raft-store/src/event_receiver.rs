//! A receiver of committed events that is not woken for every log entry.

use std::sync::Arc;
use std::time::Duration;

use tokio::sync::broadcast::Receiver;
use tokio::sync::broadcast::error::{RecvError, TryRecvError};
use tokio::time::{Instant, sleep_until};

use crate::CommittedEvents;

/// The usual minimum time between two wake-ups. Thousands of purchases a second make hundreds of entries, and waking a
/// thread for each of them would cost more than processing the events.
const MIN_WAKE_INTERVAL: Duration = Duration::from_millis(10);

/// Receives the committed events entry by entry. After a pause the first ones arrive at once, later ones in batches.
#[derive(Debug)]
pub struct EventReceiver {
    events: Receiver<Arc<CommittedEvents>>,
    idle_until: Option<Instant>,
    wake_interval: Duration,
}

impl From<Receiver<Arc<CommittedEvents>>> for EventReceiver {
    fn from(events: Receiver<Arc<CommittedEvents>>) -> Self {
        EventReceiver { events, idle_until: None, wake_interval: MIN_WAKE_INTERVAL }
    }
}

impl EventReceiver {
    /// The events of the next entry. Cancel safe.
    ///
    /// Errors: `Lagged` with the number of missed messages when the receiver was too slow; `Closed` when the store is
    /// closed.
    pub async fn recv(&mut self) -> Result<Arc<CommittedEvents>, RecvError> {
        if let Some(until) = self.idle_until {
            sleep_until(until).await;
            self.idle_until = None;
        }

        let next = self.events.recv().await;
        if self.events.is_empty() {
            self.idle_until = Some(Instant::now() + self.wake_interval);
        }
        next
    }

    /// Sets the minimum time between two wake-ups, from the next one on.
    pub fn set_wake_interval(&mut self, interval: Duration) {
        self.wake_interval = interval;
    }

    /// The next events if there are any already, or `Empty`.
    pub fn try_recv(&mut self) -> Result<Arc<CommittedEvents>, TryRecvError> {
        self.events.try_recv()
    }
}

#[cfg(test)]
mod tests {
    use std::task::Poll;

    use futures_util::poll;
    use livedrop_domain::Timestamp;
    use tokio::sync::broadcast;

    use super::*;

    fn events(index: u64) -> Arc<CommittedEvents> {
        let applied_at = std::time::Instant::now();
        Arc::new(CommittedEvents { index, proposed_at: Timestamp(0), events: Vec::new(), applied_at, resync: false })
    }

    #[tokio::test]
    async fn the_first_event_arrives_at_once_and_a_burst_arrives_together() {
        let (sender, heard) = broadcast::channel(8);
        let mut listener = EventReceiver::from(heard);
        for index in 1..=3 {
            sender.send(events(index)).expect("there is a receiver");
        }
        for index in 1..=3 {
            let next = poll!(std::pin::pin!(listener.recv()));
            assert!(matches!(next, Poll::Ready(Ok(committed)) if committed.index == index), "it does not wait");
        }
        let began = Instant::now();
        sender.send(events(4)).expect("there is a receiver");
        assert!(poll!(std::pin::pin!(listener.recv())).is_pending(), "it rests");
        assert_eq!(listener.recv().await.expect("nothing is missed").index, 4);
        assert!(began.elapsed() >= MIN_WAKE_INTERVAL / 2);
        listener.set_wake_interval(5 * MIN_WAKE_INTERVAL);
        for index in 5..=6 {
            sender.send(events(index)).expect("there is a receiver");
            assert_eq!(listener.recv().await.expect("nothing is missed").index, index);
        }
        assert!(began.elapsed() >= 5 * MIN_WAKE_INTERVAL, "it rests longer before the last one");
    }
}
