//! One connection of a load: schedules its requests, retries and fails over, and records the results.

use std::cell::RefCell;
use std::rc::Rc;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::{Duration, Instant};

use super::counters::{Counters, LoadState};
use super::http_client::{HttpError, Response};
use super::load::Load;
use super::pace::Pace;
use super::route::Route;

/// How long a request is retried before its outcome is recorded as unknown.
const RETRY_TIMEOUT: Duration = Duration::from_secs(30);

/// It starts at its own node and has one request in flight at a time.
pub struct Connection {
    pub number: usize,
    load: Arc<Load>,
    counters: Rc<RefCell<Counters>>,
    state: Arc<LoadState>,
    pace: Pace,
    route: Route,
    /// The buffer of the current request.
    request: Vec<u8>,
}

impl Connection {
    pub fn new(load: &Arc<Load>, counters: &Rc<RefCell<Counters>>, state: &Arc<LoadState>, number: usize) -> Self {
        Connection {
            number,
            load: load.clone(),
            counters: counters.clone(),
            state: state.clone(),
            pace: Pace::new(load.rate, load.connections, number, state.start),
            route: Route::new(load, number),
            request: Vec::new(),
        }
    }

    /// A connection outside the measured load; its requests are not counted.
    pub fn uncounted(load: &Arc<Load>, number: usize) -> Self {
        let state = Arc::new(LoadState::new(Duration::ZERO, None));
        Connection::new(load, &Rc::new(RefCell::new(Counters::new())), &state, number)
    }

    /// Waits until request `sequence` is due, and returns the start of its latency; `None` when the load is over.
    pub async fn due(&self, sequence: usize) -> Option<Instant> {
        if self.state.is_over(self.pace.due(sequence).unwrap_or_else(Instant::now)) {
            return None;
        }
        let began = self.pace.wait(sequence).await;
        if self.state.is_over(Instant::now()) {
            self.count_overdue(sequence);
            return None;
        }
        Some(began)
    }

    /// Records a successful request.
    pub fn record_success(&self, began: Instant) {
        let now = Instant::now();
        self.state.record_success(now);
        if now >= self.state.measure_from {
            let mut counters = self.counters.borrow_mut();
            counters.acknowledged += 1;
            counters.latencies.record(now - began);
        }
    }

    /// Records requests that were due before the end and never sent, with the time that they had waited until then.
    fn count_overdue(&self, first: usize) {
        let Some(until) = self.state.until else { return };
        let mut counters = self.counters.borrow_mut();
        for due in (first..).map_while(|sequence| self.pace.due(sequence)).take_while(|due| *due < until) {
            counters.overdue += 1;
            if due >= self.state.measure_from {
                counters.latencies.record(until - due);
            }
        }
    }

    /// Sends a request once. `write` fills the buffer for the node with that index, and `judge` interprets the response
    /// and the error code, if any. Returns `None` without a response and for retryable errors; the next request then
    /// goes to the next node.
    pub async fn try_request<T>(
        &mut self,
        write: impl Fn(&mut Vec<u8>, usize),
        judge: impl Fn(&Response<'_>, &str) -> T,
    ) -> Option<T> {
        let Some((target, line)) = self.route.client(&self.load).await else {
            self.counters.borrow_mut().unreached += 1;
            return None;
        };
        write(&mut self.request, target);
        self.counters.borrow_mut().sent += 1;
        let retry_after = match line.send(&self.request).await {
            Ok(reply) => {
                let code = if reply.is_success() { "" } else { code_of(reply.body) };
                if !reply.is_success() {
                    self.counters.borrow_mut().record_refusal(reply.status, code);
                }
                if !matches!(reply.status, 429 | 502..=504) {
                    let (judged, closes) = (judge(&reply, code), reply.closes);
                    self.route.record_success(closes);
                    return Some(judged);
                }
                reply.retry_after
            }
            Err(error) => {
                self.counters.borrow_mut().record_failure(error);
                None
            }
        };
        self.route.fail_over(&self.load, retry_after).await;
        None
    }

    /// As `try_request`, with retries. Returns `None` when that took too long or the load was stopped.
    pub async fn request_until_settled<T>(
        &mut self,
        write: impl Fn(&mut Vec<u8>, usize),
        judge: impl Fn(&Response<'_>, &str) -> T,
    ) -> Option<T> {
        let began = Instant::now();
        loop {
            if let Some(judged) = self.try_request(&write, &judge).await {
                return Some(judged);
            }
            if began.elapsed() > RETRY_TIMEOUT || self.state.stop.load(Ordering::Relaxed) {
                return None;
            }
            self.counters.borrow_mut().repeated += 1;
        }
    }
}

impl Counters {
    fn record_failure(&mut self, error: HttpError) {
        match error {
            HttpError::Lost => self.lost += 1,
            HttpError::TimedOut => self.timed_out += 1,
            HttpError::Malformed => self.garbled += 1,
        }
    }
}

/// The `code` of a problem document, without parsing all of it.
fn code_of(body: &[u8]) -> &str {
    let text = std::str::from_utf8(body).unwrap_or_default();
    let after = text.split_once("\"code\":").map_or("", |(_, after)| after);
    after.trim_start().strip_prefix('"').and_then(|rest| rest.split_once('"')).map_or("", |(code, _)| code)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_code_of_a_problem_is_found() {
        assert_eq!(code_of(br#"{"title":"Sold out","code":"sold_out","detail":""}"#), "sold_out");
        assert_eq!(code_of(br#"{"code": "limit_reached"}"#), "limit_reached");
        assert_eq!(code_of(b"<html>"), "");
        assert_eq!(code_of(b"\xff"), "");
    }
}
