//! Background workers that react to committed state and call other servers: pushes, webhooks, CDN purging, pictures,
//! certificates and the beacon of draws. Each follows the event log or polls for due work; none is part of the latency of
//! a purchase.
//!
//! `livedrop-mail` builds on what mails share with pushes: who is told what, in which order and in which words.

pub mod acme;
pub mod address_retention;
pub mod agenda;
pub mod announcements;
pub mod cdn;
pub mod creator_alerts;
pub mod creator_messages;
pub mod draws;
pub mod links;
pub mod name_keys;
pub mod orderly_stop;
pub mod picks;
pub mod pictures;
pub mod publication;
pub mod push;
pub mod quota;
pub mod reach;
pub mod ready_nodes;
pub mod scaling;
pub mod webhooks;
pub mod wording;

/// Log entries per read of the event log: applying waits while they are copied.
pub const ENTRIES_PER_READ: usize = 32;
/// A cursor that only skips irrelevant events is committed this rarely. The event log always keeps more entries than
/// this, so the next leader finds those after the cursor.
pub const CURSOR_INTERVAL_ENTRIES: u64 = 500;
