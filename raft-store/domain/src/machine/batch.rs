//! The payload of a log entry: requests that were encoded by the nodes that took them, concatenated by the leader.
//!
//! ```text
//!  1 (1 byte) | proposed at, ms (8) | { length (4) | request }*                         numbers big-endian
//!  2 (1 byte) | proposed at, ms (8) | silent since, ms (8) | { length (4) | request }*  since state version 8
//! ```

use crate::{FatalError, Timestamp};

const VERSION: u8 = 1;
const VERSION_AFTER_SILENCE: u8 = 2;
const HEADER_BYTES: usize = 1 + 8;
/// About the size of an encoded purchase.
const TYPICAL_REQUEST_BYTES: usize = 128;

/// What the leader proposes as one log entry.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Batch<'a> {
    /// By the leader's clock. The time that requests see goes back only by an operator.
    pub proposed_at: Timestamp,
    /// Since when the leader had seen no entry applied, if that was long enough for an [outage](crate::selling::outages).
    pub silent_since: Option<Timestamp>,
    /// Encoded by [`crate::storage::codec::encode`]. Decoded one at a time, because requests are large.
    pub requests: Vec<&'a [u8]>,
}

/// Concatenates encoded requests into a payload without decoding them.
#[derive(Debug)]
pub struct BatchBuilder {
    bytes: Vec<u8>,
}

impl Default for BatchBuilder {
    fn default() -> Self {
        Self::new()
    }
}

impl BatchBuilder {
    pub fn new() -> Self {
        let mut bytes = Vec::with_capacity(4096);
        bytes.push(VERSION);
        bytes.extend_from_slice(&[0; 8]);
        BatchBuilder { bytes }
    }

    /// Adds a request that was encoded by [`crate::storage::codec::encode`].
    pub fn push(&mut self, encoded_request: &[u8]) {
        let length = u32::try_from(encoded_request.len()).expect("a request is smaller than its body limit");
        self.bytes.extend_from_slice(&length.to_be_bytes());
        self.bytes.extend_from_slice(encoded_request);
    }

    /// Sets [`Batch::silent_since`], at most once. Programs without state version 8 cannot read such a batch.
    pub fn set_silent_since(&mut self, since: Timestamp) {
        debug_assert_eq!(self.bytes[0], VERSION);
        self.bytes[0] = VERSION_AFTER_SILENCE;
        self.bytes.splice(HEADER_BYTES..HEADER_BYTES, since.0.to_be_bytes());
    }

    pub fn finish(mut self, proposed_at: Timestamp) -> Vec<u8> {
        self.bytes[1..HEADER_BYTES].copy_from_slice(&proposed_at.0.to_be_bytes());
        // The log keeps entries in memory, most of them small, and counts their bytes without the room behind them.
        self.bytes.shrink_to_fit();
        self.bytes
    }
}

/// Splits a payload into its requests without decoding them.
pub fn decode(payload: &[u8]) -> Result<Batch<'_>, FatalError> {
    let error = |why: &str| FatalError::new("decoding a batch of requests", why);
    let (header, mut rest) = payload.split_at_checked(HEADER_BYTES).ok_or_else(|| error("it is too short"))?;
    let silent_since = match header[0] {
        VERSION => None,
        VERSION_AFTER_SILENCE => {
            let (since, tail) = rest.split_first_chunk().ok_or_else(|| error("it is too short"))?;
            rest = tail;
            Some(Timestamp(u64::from_be_bytes(*since)))
        }
        other => {
            return Err(error(&format!("it has version {other}, this binary reads up to {VERSION_AFTER_SILENCE}")));
        }
    };

    let proposed_at = Timestamp(u64::from_be_bytes(header[1..].try_into().expect("eight bytes of nine")));
    let mut requests = Vec::with_capacity(payload.len() / TYPICAL_REQUEST_BYTES);
    while let Some((length, tail)) = rest.split_first_chunk() {
        let length = u32::from_be_bytes(*length) as usize;
        let (part, tail) = tail.split_at_checked(length).ok_or_else(|| error("a request is truncated"))?;
        requests.push(part);
        rest = tail;
    }
    if !rest.is_empty() {
        return Err(error("a length is truncated"));
    }
    Ok(Batch { proposed_at, silent_since, requests })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::foundation::commands::{BorrowedRequest, Command, Request};
    use crate::machine::scheduler::Tick;
    use crate::storage::codec;

    fn request() -> Request {
        Request::new("r", Command::Scheduler(Tick::new(1)))
    }

    fn payload() -> Vec<u8> {
        let mut batch = BatchBuilder::new();
        batch.push(&codec::encode(&request()));
        batch.push(&codec::encode(&request()));
        batch.finish(Timestamp(42))
    }

    #[test]
    fn batch_round_trips() {
        let payload = payload();
        let batch = decode(&payload).expect("the batch is complete");
        assert_eq!((batch.proposed_at, batch.requests.len()), (Timestamp(42), 2));
        for part in batch.requests {
            assert_eq!(codec::decode::<Request>(part, "a request").expect("the batch is complete"), request());
            let BorrowedRequest { idempotency, command, .. } =
                codec::decode(part, "a request").expect("the batch is complete");
            assert_eq!((idempotency, command), (None, request().command));
        }
    }

    #[test]
    fn a_small_batch_takes_little_memory() {
        let payload = payload();
        assert!(payload.capacity() < 2 * payload.len(), "{} bytes for {}", payload.capacity(), payload.len());
    }

    #[test]
    fn truncated_batch_is_an_error_unless_cut_between_requests() {
        let payload = payload();
        let request_ends = [HEADER_BYTES, HEADER_BYTES + (payload.len() - HEADER_BYTES) / 2, payload.len()];
        for end in 0..payload.len() {
            assert_eq!(decode(&payload[..end]).is_ok(), request_ends.contains(&end), "cut at {end}");
        }
        assert!(decode(&[&[9], &payload[1..]].concat()).is_err(), "another version");
    }

    #[test]
    fn request_id_is_readable_without_decoding_the_request() {
        assert_eq!(crate::foundation::commands::request_id_of(&codec::encode(&request())), Some("r"));
        assert_eq!(crate::foundation::commands::request_id_of(b"no request"), None);
    }
}
