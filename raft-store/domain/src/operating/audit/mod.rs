//! The audit trail: a hash chain of records of who did what and when.
//!
//! The log entry that performs an action also writes its record, so there is no audited action without a record and no
//! record without its action. Which commands are audited is decided by `state_machine/audited.rs`. Orders are not
//! audited: an order's row has its buyer and its log index.
//!
//! The leader is configured with the retention of records. Trimming is recorded as well, with the hash that the first
//! remaining record continues from.
//!
//! The hash of a record is BLAKE3 over its fields as netstrings (a length in decimal digits, `:`, the bytes, `,`), in
//! this order: the text `livedrop-audit-1`, the number, the time in milliseconds since the Unix epoch, the log index,
//! the request id, the actor (an account id, `operator`, `operator/` and the name in a certificate, or `system`), the
//! name of the action, the subject, the detail, and the hash of the previous record in lower-case hexadecimal digits;
//! 32 zero bytes before the first. The records can be verified without this program.

mod chain;
mod table;
mod trim;
mod types;

pub(crate) use chain::record;
pub use chain::{ChainError, hash_of, verify};
pub use table::{after, before, head};
pub(crate) use trim::{chain_start, needs_trim, trim};
pub use types::{Action, Actor, AuditEvent, DETAIL_MAX, Head, Record};
