//! Why an attempt has ended without a certificate.

use std::time::Duration;

use instant_acme::{Error, Problem};
use livedrop_domain::operating::https::{Cause, TEXT_MAX};

/// RFC 8555, section 6.7.
const ERROR_PREFIX: &str = "urn:ietf:params:acme:error:";

pub(super) enum AttemptError {
    /// To be recorded, and followed by a pause.
    Ca { cause: Cause, detail: String, retry_after: Duration },
    /// The cluster could not record a step. This leader or the next one resumes the order.
    Cluster(anyhow::Error),
}

impl AttemptError {
    /// `detail` becomes one line within the limit of the state, since terminals and emails show it.
    pub fn ca(cause: Cause, detail: &str) -> Self {
        let words = detail.split(|letter: char| letter.is_whitespace() || letter.is_control());
        let mut detail = words.filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ");
        detail.truncate(detail.floor_char_boundary(TEXT_MAX));
        if detail.is_empty() {
            detail.push_str("no reason was given");
        }
        AttemptError::Ca { cause, detail, retry_after: Duration::ZERO }
    }
}

impl From<Error> for AttemptError {
    fn from(error: Error) -> Self {
        match error {
            Error::Api(problem) => problem.into(),
            Error::Timeout(Some(until)) => AttemptError::Ca {
                cause: Cause::Unavailable,
                detail: "the CA needs more time for the order".to_owned(),
                retry_after: until.saturating_duration_since(std::time::Instant::now()),
            },
            other => AttemptError::ca(Cause::Unavailable, &other.to_string()),
        }
    }
}

impl From<Problem> for AttemptError {
    fn from(problem: Problem) -> Self {
        let kind = kind_of(&problem);
        let cause = match kind {
            "rateLimited" => Cause::RateLimit,
            "dns" => Cause::Dns,
            "connection" => Cause::Connection,
            "incorrectResponse" | "tls" => Cause::WrongAnswer,
            "accountDoesNotExist" => Cause::Account,
            "serverInternal" | "badNonce" => Cause::Unavailable,
            _ if problem.status.is_some_and(|status| status >= 500) => Cause::Unavailable,
            _ => Cause::Refused,
        };
        AttemptError::ca(cause, problem.detail.as_deref().unwrap_or(kind))
    }
}

/// As `from`, where the error `unauthorized` has a known cause: it stands for wrong answers and deactivated accounts.
pub(super) fn with_unauthorized(cause: Cause, error: Error) -> AttemptError {
    match error {
        Error::Api(problem) if kind_of(&problem) == "unauthorized" => {
            AttemptError::ca(cause, problem.detail.as_deref().unwrap_or_default())
        }
        other => other.into(),
    }
}

/// Whether the CA has refused a request for what it asks, so that another request may succeed at once.
pub(super) fn is_refusal(error: &Error) -> bool {
    let Error::Api(problem) = error else { return false };
    matches!(problem.clone().into(), AttemptError::Ca { cause: Cause::Refused, .. })
}

pub(super) fn kind_of(problem: &Problem) -> &str {
    let kind = problem.r#type.as_deref().unwrap_or_default();
    kind.strip_prefix(ERROR_PREFIX).unwrap_or(kind)
}
