//! The two kinds of errors: a rejection is a valid outcome, a fatal error stops the node.

use crate::FatalError;
use crate::foundation::commands::Rejection;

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

/// Rejects the command unless `condition` holds.
pub(crate) fn ensure(condition: bool, rejection: impl Into<Rejection>) -> Result<(), ApplyError> {
    if condition { Ok(()) } else { Err(ApplyError::Rejected(rejection.into())) }
}
