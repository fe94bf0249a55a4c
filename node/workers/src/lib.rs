//! Background workers that react to committed state and call other servers: mail, pushes, webhooks, CDN
//! purging, pictures, the beacon of draws and the search index. Each follows the event log or polls for due work; none is
//! part of the latency of a purchase.

pub mod acme;
pub mod address_retention;
mod agenda;
mod announcements;
pub mod cdn;
mod creator_alerts;
pub mod creator_messages;
pub mod doctor;
pub mod draws;
pub mod mail;
pub mod name_keys;
pub mod orderly_stop;
pub mod picks;
pub mod pictures;
mod publication;
pub mod push;
pub mod reach;
pub mod ready_nodes;
pub mod scaling;
pub mod search;
pub mod webhooks;
pub mod wording;

/// Log entries per read of the event log: applying waits while they are copied.
const ENTRIES_PER_READ: usize = 32;
/// A cursor that only skips irrelevant events is committed this rarely. The event log always keeps more entries than
/// this, so the next leader finds those after the cursor.
const CURSOR_INTERVAL_ENTRIES: u64 = 500;
