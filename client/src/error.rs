//! The errors of requests.

use std::fmt;
use std::time::Duration;

use livedrop_proto::rest::Problem;

use crate::Endpoint;

/// Why a request failed. Each variant says whether it may have been applied.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// No node received the request in any attempt, so it was not applied.
    #[error("no node can be reached: {}", AttemptList(tried))]
    Unreachable { tried: Vec<Attempt>, request_id: String },
    /// A node refused the request, so it was not applied. (The exceptions are the code `outcome_unknown`, and `unknown`
    /// with a status from 500 on, which comes from a proxy.)
    #[error("{} ({} {})", .0.problem.title, .0.status, .0.problem.code)]
    Refused(Box<Refusal>),
    /// The request was sent and no response came. It may have been applied, so it is not safe to send it again.
    #[error("no response from {endpoint}: {why}")]
    Unanswered { endpoint: Endpoint, why: String, request_id: String },
    /// The response was a success that cannot be parsed. The request was applied.
    #[error("the response of {endpoint} cannot be parsed: {why}")]
    Unreadable { endpoint: Endpoint, why: String, request_id: String },
}

/// A node that could not be reached.
#[derive(Debug, Clone)]
pub struct Attempt {
    pub endpoint: Endpoint,
    pub why: String,
}

/// An error response.
#[derive(Debug, Clone)]
pub struct Refusal {
    pub status: u16,
    pub problem: Problem,
    /// The `Retry-After` header.
    pub retry_after: Option<Duration>,
    pub endpoint: Endpoint,
}

impl Error {
    /// The `code` of a refusal: one of [`livedrop_proto::rest::problem::code`].
    pub fn code(&self) -> Option<&str> {
        match self {
            Error::Refused(refusal) => Some(&refusal.problem.code),
            _ => None,
        }
    }

    /// With `second_factor_required`: what [`SignInBySecondFactor`](crate::op::SignInBySecondFactor) needs.
    pub fn ticket(&self) -> Option<&str> {
        match self {
            Error::Refused(refusal) => refusal.problem.ticket.as_deref(),
            _ => None,
        }
    }

    /// The HTTP status of an error response.
    pub fn status(&self) -> Option<u16> {
        match self {
            Error::Refused(refusal) => Some(refusal.status),
            _ => None,
        }
    }

    /// How long to wait before the next attempt, as the node asks.
    pub fn retry_after(&self) -> Option<Duration> {
        match self {
            Error::Refused(refusal) => refusal.retry_after,
            _ => None,
        }
    }

    /// The id of the request in the logs of all nodes.
    pub fn request_id(&self) -> &str {
        match self {
            Error::Refused(refusal) => &refusal.problem.request_id,
            Error::Unreachable { request_id, .. }
            | Error::Unanswered { request_id, .. }
            | Error::Unreadable { request_id, .. } => request_id,
        }
    }
}

/// Lists each node once, with its latest error.
struct AttemptList<'a>(&'a [Attempt]);

impl fmt::Display for AttemptList<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut latest: Vec<&Attempt> = Vec::new();
        for attempt in self.0.iter().rev() {
            if latest.iter().all(|other| other.endpoint != attempt.endpoint) {
                latest.push(attempt);
            }
        }
        for (place, attempt) in latest.iter().rev().enumerate() {
            let comma = if place == 0 { "" } else { ", " };
            write!(f, "{comma}{} ({})", attempt.endpoint, attempt.why)?;
        }
        Ok(())
    }
}
