//! Commands, replies and rejections.

use minicbor::{Decode, Encode};

use super::{Cause, SealedKey, TEXT_MAX, Target};
use crate::Timestamp;
use crate::foundation::typed::replies;

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Command {
    #[n(0)]
    Record(#[n(0)] Record),
    #[n(1)]
    Renew(#[n(0)] Renew),
    #[n(2)]
    Revoke(#[n(0)] Revoke),
}

/// Records a step of the leader.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Record {
    /// The revision that the caller saw: of two leaders, one is rejected.
    #[n(0)]
    pub revision: u64,
    #[n(1)]
    pub step: Step,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Step {
    /// Comes before any request of an attempt. With the target and the key of an unfinished order, it resumes that.
    #[n(0)]
    Begin {
        #[n(0)]
        target: Target,
        #[n(1)]
        account_key: SealedKey,
        #[n(2)]
        key: SealedKey,
    },
    /// Comes before the CA is asked to validate the challenge.
    #[n(1)]
    Ordered {
        #[n(0)]
        url: String,
        #[n(1)]
        answer: Option<String>,
    },
    #[n(2)]
    Issued {
        #[n(0)]
        chain: String,
        /// The key of the order, encrypted for the lifetime of the certificate.
        #[n(1)]
        key: SealedKey,
        #[n(2)]
        not_before: Timestamp,
        #[n(3)]
        not_after: Timestamp,
    },
    #[n(3)]
    Failed {
        #[n(0)]
        cause: Cause,
        #[n(1)]
        detail: String,
        #[n(2)]
        retry_after_ms: u64,
    },
    /// The CA has said when to renew a certificate.
    #[n(4)]
    Advised {
        #[n(0)]
        renew_at: Timestamp,
        /// The position in [`State::certificates`](super::State::certificates); absent for 0.
        #[n(1)]
        position: Option<u32>,
    },
    /// An exposed certificate is revoked, or has expired.
    #[n(5)]
    Revoked {
        /// The position in [`State::certificates`](super::State::certificates).
        #[n(0)]
        position: u32,
    },
    /// An exposed account is deactivated.
    #[n(6)]
    Deactivated {
        /// The position in [`Earlier::accounts`](super::Earlier::accounts).
        #[n(0)]
        position: u32,
    },
}

impl Step {
    /// The longest chain of certificates, in bytes.
    pub const CHAIN_MAX: usize = 24 << 10;

    /// Whether the state machine accepts its texts and times, which come from a CA.
    pub fn is_within_limits(&self) -> bool {
        let is_line = |text: &str| (1..=TEXT_MAX).contains(&text.len()) && !text.chars().any(char::is_control);
        match self {
            Step::Begin { target, .. } => is_line(&target.domain) && is_line(&target.directory),
            Step::Ordered { url, answer } => is_line(url) && answer.as_deref().is_none_or(is_line),
            Step::Issued { chain, not_before, not_after, .. } => {
                (1..=Step::CHAIN_MAX).contains(&chain.len()) && not_before < not_after
            }
            Step::Failed { detail, .. } => is_line(detail),
            Step::Advised { .. } | Step::Revoked { .. } | Step::Deactivated { .. } => true,
        }
    }
}

/// An operator's request to order a certificate now.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Renew {}

/// An operator's notice that a stranger may have all private keys: those of the certificates, the account and the
/// order.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Revoke {}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Reply {
    #[n(0)]
    Recorded,
}

replies! {
    Https:
    Record(Record) -> () { Reply::Recorded => () }
    Renew(Renew) -> () { Reply::Recorded => () }
    Revoke(Revoke) -> () { Reply::Recorded => () }
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Rejection {
    /// The step is not within its limits, or its state version is not active.
    #[n(0)]
    BadField,
    /// Another step was recorded since the caller read the state, or this one cannot follow the last one.
    #[n(1)]
    OutOfOrder,
}
