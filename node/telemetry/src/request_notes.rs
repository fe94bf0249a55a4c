//! What the code that serves a request finds out about it, for the metrics, the trace and the list of errors.
//!
//! A page responds with a redirect whether its purchase has won or lost, and the code that calls a bucket knows no request.
//! So they leave notes here, and the server reads them when the response is ready.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Instant;

use crate::InlineRequestId;

tokio::task_local! {
    static CURRENT: RequestNotes;
}

/// The notes of one request. Cheap to clone.
#[derive(Clone)]
pub struct RequestNotes(Arc<Inner>);

struct Inner {
    request_id: InlineRequestId,
    arrived_at: Instant,
    noted: Mutex<Noted>,
}

#[derive(Default)]
pub struct Noted {
    pub purchase: Option<Purchase>,
    /// The first failure, even if a page has hidden it from the visitor.
    pub failure: Option<Box<Failure>>,
    /// Whether a log message has put the request into the list of errors, with a more exact cause than its response has.
    pub is_listed: bool,
}

/// An attempt to hold units.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Purchase {
    /// Unknown if the request failed before it was read.
    pub drop_id: Option<[u8; 16]>,
    pub result: PurchaseResult,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PurchaseResult {
    Reserved,
    /// The item was gone, or the drop had ended.
    TooLate,
    /// Another rule did not allow it, such as a limit.
    Refused,
    /// The buyer has to try again.
    Failed,
}

impl PurchaseResult {
    pub const ALL: [PurchaseResult; 4] =
        [PurchaseResult::Reserved, PurchaseResult::TooLate, PurchaseResult::Refused, PurchaseResult::Failed];

    pub fn name(self) -> &'static str {
        match self {
            PurchaseResult::Reserved => "reserved",
            PurchaseResult::TooLate => "too_late",
            PurchaseResult::Refused => "refused",
            PurchaseResult::Failed => "failed",
        }
    }
}

/// An error of the server, in English.
#[derive(Debug, Clone)]
pub struct Failure {
    pub code: &'static str,
    pub title: &'static str,
    pub detail: String,
}

impl RequestNotes {
    pub fn new(request_id: &str, arrived_at: Instant) -> Self {
        RequestNotes(Arc::new(Inner {
            request_id: InlineRequestId::new(request_id),
            arrived_at,
            noted: Mutex::default(),
        }))
    }

    /// Lets `work` leave its notes here.
    pub fn scope<F: Future>(self, work: F) -> impl Future<Output = F::Output> {
        CURRENT.scope(self, work)
    }

    pub(crate) fn sync_scope<T>(self, work: impl FnOnce() -> T) -> T {
        CURRENT.sync_scope(self, work)
    }

    /// `None` in background work.
    pub(crate) fn current() -> Option<Self> {
        CURRENT.try_with(RequestNotes::clone).ok()
    }

    pub(crate) fn request_id(&self) -> InlineRequestId {
        self.0.request_id
    }

    pub(crate) fn arrived_at(&self) -> Instant {
        self.0.arrived_at
    }

    pub fn take(&self) -> Noted {
        std::mem::take(&mut self.noted())
    }

    pub(crate) fn noted(&self) -> MutexGuard<'_, Noted> {
        self.0.noted.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Notes that the current request is a purchase. A page may try several things, and the last one counts.
    pub fn note_purchase(purchase: Purchase) {
        let _outside_a_request = CURRENT.try_with(|notes| notes.noted().purchase = Some(purchase));
    }

    /// Notes that a step of the current request has failed.
    pub fn note_failure(failure: Failure) {
        let _outside_a_request = CURRENT.try_with(|notes| {
            notes.noted().failure.get_or_insert(Box::new(failure));
        });
    }
}
