//! Stored rows and limits.

use minicbor::{Decode, Encode};

use crate::selling::shipping::SealedAddress;
use crate::{ReportId, Timestamp};

/// How many days a report is kept after it was received, or after its last decision.
pub const RETENTION_DAYS: u32 = 185;
/// The longest ciphertext of a report with its decision, in bytes.
pub const CONTENT_MAX: usize = 32 * 1_024;
/// The maximum number of reports that wait for a decision.
pub const OPEN_MAX: u32 = 10_000;
/// The maximum number of reports from one network per day.
pub const PER_NETWORK_PER_DAY: u32 = 10;
/// The maximum number of reports with one email address per day. Anybody can enter a stranger's address.
pub const PER_MAILBOX_PER_DAY: u32 = 5;

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Report {
    #[n(0)]
    pub id: ReportId,
    #[n(1)]
    pub received_at: Timestamp,
    /// What the reporter wrote, and the reason for the decision. The report is deleted after the last day of its key.
    #[n(2)]
    pub content: SealedAddress,
    /// Absent while it is open.
    #[n(3)]
    pub decision: Option<Decision>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub struct Decision {
    #[n(0)]
    pub verdict: Verdict,
    #[n(1)]
    pub at: Timestamp,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
#[cbor(index_only)]
pub enum Verdict {
    #[n(0)]
    Dismissed,
    #[n(1)]
    TakenDown,
}

/// Whose reports a quota counts. The number is part of its key.
#[derive(Debug, Clone, Copy)]
pub(super) enum Source {
    Network = 0,
    Mailbox = 1,
}

/// The number of reports from one source on the last day on which it sent any.
#[derive(Debug, Encode, Decode)]
pub(super) struct Quota {
    #[n(0)]
    pub day: u32,
    #[n(1)]
    pub used: u32,
}

/// The stored row with the number of open reports.
#[derive(Debug, Encode, Decode)]
pub(super) struct OpenCount {
    #[n(0)]
    pub reports: u32,
}
