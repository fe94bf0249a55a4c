//! The business logic of the shop: a pure, deterministic state machine.
//!
//! Start with [`machine::commands`] (commands, replies and events), then [`machine::state_machine`] (how a log entry is
//! applied), then [`selling`].
//!
//! Invariants of this crate:
//! - It does no I/O, reads no clock, uses no random numbers, spawns nothing, and never depends on hash order. The same
//!   entries give the same rows, outcomes, events and hash on every node, regardless of how they are batched.
//! - A command is atomic: it writes all of its rows, or none if it is rejected.
//! - `stock = available + held + sold` holds for every variant after every command, and no count is negative.

pub mod books;
pub mod catalogue;
pub mod checking;
mod foundation;
pub mod machine;
pub mod notifying;
pub mod operating;
pub mod people;
pub mod selling;
pub mod storage;
pub mod values;

pub use foundation::commands::{
    Command, Event, Idempotency, OperatorIdentity, Outcome, Rejection, Reply, Request, request_id_of,
};
pub use foundation::entry::Entry;
pub use foundation::error::ApplyError;
pub use foundation::typed::{TypedCommand, UnexpectedReply};
pub use machine::idempotency::idempotency_record;
pub use machine::state_machine::{Applied, apply};
pub use storage::error::FatalError;
pub use storage::state_version::Feature;
pub use storage::view::{MemView, View};
pub use storage::write_buffer::{RowKey, WriteBuffer};
pub use values::id::{
    AccountId, AliasId, ApiKeyId, DiscountId, DropId, InvitationId, MailId, MessageId, OrderId, ParseIdError,
    PictureId, ProductId, ReportId, SessionId, WebhookId,
};
pub use values::iso_code::{Country, Currency, ParseCodeError};
pub use values::location::{Location, ParseRegionError, Region};
pub use values::money::{Money, PRICE_MAX, min_charge};
pub use values::tax_class::TaxClass;
pub use values::time::{DAY_MS, HOUR_MS, MINUTE_MS, Timestamp};
pub use values::unshipped::Unshipped;
