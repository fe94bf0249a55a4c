//! Recognizes a follower that lacks entries which it has acknowledged.
//!
//! A heartbeat names the last entry that the follower has acknowledged to this leader. If the follower does not have it,
//! its data directory has gone back in time: it is an older copy, or the disk lost synced writes. The leader would never
//! send those entries again. The follower must not catch up and go on either, because it may have forgotten votes too,
//! and because its vote could elect a leader that lacks committed entries. So it stops and is replaced.

use std::sync::atomic::{AtomicU64, Ordering};

use livedrop_store::types::TypeConfig;
use openraft::errors::Unreachable;
use openraft::raft::AppendError;
use tokio::sync::watch;
use tonic::metadata::MetadataValue;
use tonic::{Request, Status};

use super::network::{AppendResponse, RpcError};

/// Marks an append stream that carries only heartbeats. In other streams a conflict is part of finding the common log.
const HEARTBEATS_HEADER: &str = "livedrop-heartbeats";

pub(super) fn as_heartbeats<T>(stream: T) -> Request<T> {
    let mut request = Request::new(stream);
    request.metadata_mut().insert(HEARTBEATS_HEADER, MetadataValue::from_static("1"));
    request
}

pub(super) fn is_heartbeats<T>(request: &Request<T>) -> bool {
    request.metadata().contains_key(HEARTBEATS_HEADER)
}

/// On the leader: the number of entries that one follower has acknowledged.
///
/// openraft assumes that they stay, and with debug assertions it ends the leader at a conflict among them. The follower
/// stops by itself, so the leader treats it as unreachable.
#[derive(Debug, Default)]
pub(super) struct Acknowledged(AtomicU64);

impl Acknowledged {
    pub(super) fn check(&self, response: AppendResponse) -> AppendResponse {
        match &response {
            Ok(Ok(Some(matched))) => drop(self.0.fetch_max(matched.index + 1, Ordering::Relaxed)),
            Ok(Err(AppendError::Conflict { log_id: missing, .. }))
                if missing.index < self.0.load(Ordering::Relaxed) =>
            {
                return Err(as_unreachable(missing.index));
            }
            _ => {}
        }
        response
    }
}

pub(super) fn as_unreachable(index: u64) -> RpcError {
    Unreachable::<TypeConfig>::from_string(format!("it has lost entry {index}, which it had acknowledged")).into()
}

/// An entry that this node has acknowledged to `leader` and does not have.
#[derive(Debug, Clone, Copy)]
pub(super) struct LostEntry {
    pub(super) leader: u64,
    pub(super) index: u64,
}

/// The first such entry that a heartbeat has revealed.
#[derive(Default)]
pub(super) struct LostEntries(watch::Sender<Option<LostEntry>>);

impl LostEntries {
    pub(super) fn record(&self, lost: LostEntry) {
        self.0.send_if_modified(|known| {
            let is_first = known.is_none();
            known.get_or_insert(lost);
            is_first
        });
    }

    /// Refuses a request for a vote once entries are known to be lost.
    pub(super) fn ensure_none(&self) -> Result<(), Status> {
        match *self.0.borrow() {
            Some(_) => Err(Status::unavailable("this node has lost log entries and does not vote")),
            None => Ok(()),
        }
    }

    pub(super) async fn wait(&self) -> LostEntry {
        let mut changes = self.0.subscribe();
        let lost = changes.wait_for(Option::is_some).await.expect("the sender lives as long as this");
        lost.expect("`wait_for` returns only with a value")
    }
}
