//! Lets a worker that sends to people report what it has sent before its node stops. Otherwise the next sender would
//! send it again.

use tokio::sync::watch;
use tokio_util::sync::CancellationToken;

/// Cheap to clone.
#[derive(Clone, Default)]
pub struct OrderlyStop {
    requested: CancellationToken,
    /// Each running task has a receiver.
    tasks: watch::Sender<()>,
}

/// The stop waits until this is dropped.
pub struct Unfinished {
    _receiver: watch::Receiver<()>,
}

impl OrderlyStop {
    /// The worker begins nothing from now on.
    pub fn request(&self) {
        self.requested.cancel();
    }

    /// Returns when the worker has reported all that it has begun. Without a leader that takes for ever.
    pub async fn finished(&self) {
        self.tasks.closed().await;
    }

    pub fn is_requested(&self) -> bool {
        self.requested.is_cancelled()
    }

    /// A token that the request cancels too.
    pub fn child_token(&self) -> CancellationToken {
        self.requested.child_token()
    }

    pub fn begin(&self) -> Unfinished {
        Unfinished { _receiver: self.tasks.subscribe() }
    }
}
