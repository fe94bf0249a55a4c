//! Sample log entries: one that opens a shop, and any number of purchases with idempotency keys.

use bytes::Bytes;
use livedrop_domain::OrderId;
use livedrop_domain::checking::sample_entries;
use livedrop_store::types::{Entry, EntryPayload, LeaderId, LogId, Payload};

pub use livedrop_domain::checking::sample_entries::*;

pub fn log_id(term: u64, index: u64) -> LogId {
    LogId { leader_id: LeaderId { term, node_id: 1 }, index }
}

pub fn blank(index: u64) -> Entry {
    Entry { log_id: log_id(1, index), payload: EntryPayload::Blank }
}

pub fn entry(index: u64, payload: Vec<u8>) -> Entry {
    Entry { log_id: log_id(1, index), payload: EntryPayload::Normal(Payload(Bytes::from(payload))) }
}

/// An entry of purchases of one unit each, by alternating buyers.
pub fn purchases(numbers: std::ops::Range<u64>) -> Vec<u8> {
    sample_entries::purchases(numbers, |n| OrderId::from_u128(ULID_TIME + (n << 64) + scatter(n)))
}
