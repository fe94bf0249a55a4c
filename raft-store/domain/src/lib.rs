//! The business logic of the shop: a pure, deterministic state machine.
//!
//! Start with [`messages`] (commands, replies and events), then [`state_machine`] (how a log entry is applied), then
//! the modules.
//!
//! Invariants of this crate:
//! - It does no I/O, reads no clock, uses no random numbers, spawns nothing, and never depends on hash order. The same
//!   entries give the same rows, outcomes, events and hash on every node, regardless of how they are batched.
//! - A command is atomic: it writes all of its rows, or none if it is rejected.
//! - `stock = available + held + sold` holds for every variant after every command, and no count is negative.

pub mod accounts;
pub mod audit;
pub mod backup_contents;
pub mod backup_needs;
pub mod backups;
pub mod batch;
mod budget;
pub mod cdn;
pub mod changes;
pub mod claims;
pub mod codec;
pub mod connect;
pub mod creator_messages;
pub mod draws;
pub mod drop_defaults;
pub mod drops;
pub mod earnings;
mod error;
pub mod event_log;
pub mod fault_injection;
pub mod follows;
pub mod handles;
pub mod https;
mod id;
mod idempotency;
mod index_progress;
pub mod invariants;
mod iso_code;
pub mod journal;
pub mod keys;
mod length;
mod location;
pub mod members;
pub mod merkle;
pub mod messages;
pub mod messaging;
mod money;
pub mod names;
pub mod notifications;
pub mod orders;
pub mod outages;
mod payment_method;
pub mod payments;
pub mod pictures;
mod planning;
pub mod products;
pub mod profiles;
pub mod reports;
pub mod restore_marker;
pub mod sales;
pub mod sample_entries;
pub mod sample_shop;
pub mod sandbox;
pub mod scheduler;
pub mod seller_details;
pub mod sellers;
pub mod shelf;
pub mod shipping;
pub mod state_machine;
pub mod state_version;
mod tax_class;
mod time;
mod transaction;
mod typed;
mod unshipped;
mod updates;
pub mod view;
pub mod waitlist;
pub mod webhooks;
pub mod withdrawals;
mod write_buffer;

pub use error::{ApplyError, FatalError};
pub use id::{
    AccountId, AliasId, ApiKeyId, DropId, InvitationId, MailId, MessageId, OrderId, ParseIdError, PictureId, ProductId,
    ReportId, SessionId, WebhookId,
};
pub use idempotency::idempotency_record;
pub use iso_code::{Country, Currency, ParseCodeError};
pub use location::{Location, ParseRegionError, Region};
pub use messages::{Command, Event, Idempotency, OperatorIdentity, Outcome, Rejection, Reply, Request, request_id_of};
pub use money::{Money, PRICE_MAX, min_charge};
pub use state_machine::{Applied, Entry, apply};
pub use state_version::Feature;
pub use tax_class::TaxClass;
pub use time::{DAY_MS, HOUR_MS, MINUTE_MS, Timestamp};
pub use typed::{TypedCommand, UnexpectedReply};
pub use unshipped::Unshipped;
pub use view::{MemView, View};
pub use write_buffer::{RowKey, WriteBuffer};
