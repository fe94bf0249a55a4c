//! The two kinds of errors: a rejection is a valid outcome, a fatal error stops the node.

use crate::machine::commands::Rejection;

/// Why a command failed.
#[derive(Debug, thiserror::Error)]
pub enum ApplyError {
    /// The command is not allowed. All replicas agree, and nothing was written.
    #[error("rejected: {0:?}")]
    Rejected(Rejection),
    /// The stored state is invalid or unreadable. The node must stop.
    #[error(transparent)]
    Fatal(#[from] FatalError),
}

impl<R: Into<Rejection>> From<R> for ApplyError {
    fn from(rejection: R) -> Self {
        ApplyError::Rejected(rejection.into())
    }
}

/// An error that is no rejection: invalid rows, a failed disk, undecodable entries.
#[derive(Debug, thiserror::Error)]
#[error("{context}: {source}")]
pub struct FatalError {
    /// The failed operation, as in "decoding a drop".
    pub context: String,
    #[source]
    pub source: Box<dyn std::error::Error + Send + Sync>,
}

impl FatalError {
    pub fn new(context: impl Into<String>, source: impl Into<Box<dyn std::error::Error + Send + Sync>>) -> Self {
        FatalError { context: context.into(), source: source.into() }
    }
}

/// Rejects the command unless `condition` holds.
pub(crate) fn ensure(condition: bool, rejection: impl Into<Rejection>) -> Result<(), ApplyError> {
    if condition { Ok(()) } else { Err(ApplyError::Rejected(rejection.into())) }
}
