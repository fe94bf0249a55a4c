//! The outcome of a request, as far as the client can know.
//!
//! Failures of the test harness (a file that could not be written, a process that could not be started) are no
//! outcomes, but `Err`s of the scenario, which fail the run in any case.

use serde::{Deserialize, Serialize};

/// The possible knowledge about an attempt to buy.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "is", rename_all = "snake_case")]
pub enum Outcome {
    /// Acknowledged: the order exists and must never be lost.
    Ok { order_id: String, index: u64, replayed: bool },
    /// Rejected by the state machine: sold out, limit reached. There is no order. `index` is the log index, as reported
    /// by the node.
    Rejected { status: u16, code: String, index: u64 },
    /// Refused before it was proposed. This attempt never has an effect.
    Refused { reason: String },
    /// It may have been applied, or may be applied later. Only a retry with its key can tell.
    Unknown { reason: String },
}

impl Outcome {
    /// Classifies a response to `POST /v1/orders`.
    pub fn from_response(status: u16, code: &str, order: Option<String>, index: Option<u64>, replayed: bool) -> Self {
        match (status, code) {
            (200 | 201, _) => match order.zip(index) {
                Some((order_id, index)) => Self::Ok { order_id, index, replayed },
                None => Self::Unknown { reason: format!("{status} without an order in it") },
            },
            _ if Self::is_refusal(status, code) => Self::Refused { reason: format!("{status} {code}") },
            (500..=599, _) => Self::Unknown { reason: format!("{status} {code}") },
            _ => Self::Rejected { status, code: code.to_owned(), index: index.unwrap_or_default() },
        }
    }

    /// Classifies a request without a response. If the connection failed, nothing was sent.
    pub fn from_error(error: &reqwest::Error) -> Self {
        if error.is_connect() {
            Self::Refused { reason: "no connection".to_owned() }
        } else if error.is_timeout() {
            Self::Unknown { reason: "no answer in time".to_owned() }
        } else {
            Self::Unknown { reason: "the connection broke".to_owned() }
        }
    }

    /// Whether this status and code guarantee that the attempt has no effect.
    pub fn is_refusal(status: u16, code: &str) -> bool {
        matches!((status, code), (429, _) | (503, "no_quorum" | "overloaded" | "stopping" | "disk_full"))
    }

    pub fn is_ok(&self) -> bool {
        matches!(self, Self::Ok { .. })
    }

    /// Whether there is a decision, which a retry must return again.
    pub fn is_decided(&self) -> bool {
        matches!(self, Self::Ok { .. } | Self::Rejected { .. })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_unknown_outcome_is_never_classified_as_refused() {
        assert!(matches!(Outcome::from_response(503, "outcome_unknown", None, None, false), Outcome::Unknown { .. }));
        assert!(matches!(Outcome::from_response(500, "", None, None, false), Outcome::Unknown { .. }));
        assert!(matches!(Outcome::from_response(201, "", None, None, false), Outcome::Unknown { .. }));
        assert!(matches!(Outcome::from_response(503, "no_quorum", None, None, false), Outcome::Refused { .. }));
        assert!(matches!(Outcome::from_response(409, "sold_out", None, None, false), Outcome::Rejected { .. }));
    }
}
