//! Online backups and snapshots for operators.
//!
//! A backup is a new snapshot of the state at one log index. Its files are hard links, so apply and reads continue. The
//! stream has the format of a backup file (`proto/src/backup_file`), including checksums, which the receiver verifies.

use std::time::Duration;

use livedrop_domain::operating::backup_needs;
use livedrop_domain::selling::shipping;
use livedrop_proto::backup as pb;
use livedrop_proto::backup_file::{Encoder, FIRST_KEY_DAY_HEADER, FORMAT, MAY_DECLINE_HEADER, Manifest, Needs};
use livedrop_store::types::{Raft, Snapshot};
use openraft::LogIdOptionExt;
use openraft::async_runtime::watch::WatchReceiver;
use tokio::sync::{Mutex, OwnedMutexGuard, mpsc};
use tokio::time::Instant;
use tokio_stream::wrappers::ReceiverStream;
use tonic::{Request, Response, Status};

use super::operator_auth::{self, OperatorRole};
use super::peer_services::PeerServices;
use super::picture_service;
use crate::clock;
use livedrop_blob_store::address_keys::{ADDRESS_KEYS_FILE, KeyError};
use livedrop_serializers::format;

/// Parts buffered for the connection.
const PARTS_BUFFERED: usize = 2;
/// Timeout for creating a snapshot.
const SNAPSHOT_MAX: Duration = Duration::from_secs(600);
/// A snapshot that was running already may be of an older index; another one is requested after this pause.
const SNAPSHOT_RETRY: Duration = Duration::from_millis(500);

/// The backup service for operators.
pub(super) struct BackupService {
    services: PeerServices,
    /// One backup at a time: each reads the whole state.
    in_progress: std::sync::Arc<Mutex<()>>,
}

impl BackupService {
    pub(super) fn new(services: PeerServices) -> Self {
        Self { services, in_progress: Default::default() }
    }

    fn decline_if_unfit<T>(&self, request: &Request<T>) -> Result<(), Status> {
        if !request.metadata().contains_key(MAY_DECLINE_HEADER) {
            return Ok(());
        }

        let node = self.services.identity().node_id;
        if self.services.health().latest().members.get(&node).is_some_and(|own| !own.suits_backups()) {
            return Err(Status::unavailable(format!("node {node} is not healthy, or its disk is slow")));
        }
        Ok(())
    }
}

type PartStream = ReceiverStream<Result<pb::FilePart, Status>>;

#[tonic::async_trait]
impl pb::backup_server::Backup for BackupService {
    type TakeStream = PartStream;
    type PicturesStream = ReceiverStream<Result<pb::PictureFile, Status>>;

    async fn take(&self, request: Request<pb::TakeRequest>) -> Result<Response<PartStream>, Status> {
        let caller = operator_auth::caller(&self.services, &request, OperatorRole::Operator).await?;
        self.decline_if_unfit(&request)?;
        let taking = self.in_progress.clone().try_lock_owned();
        let taking = taking.map_err(|_| Status::resource_exhausted("another backup of this node is running"))?;
        let snapshot = snapshot_now(&self.services.consensus()?.raft).await?;
        let own = self.services.identity();
        let manifest = manifest(&own.cluster_id, own.node_id, &snapshot)?;
        tracing::info!(who = ?caller.operator, index = manifest.index, bytes = manifest.state_bytes, "taking a backup");
        let (parts, sent) = mpsc::channel(PARTS_BUFFERED);
        tokio::task::spawn_blocking(move || send(&manifest, &snapshot, &parts, taking));
        Ok(Response::new(ReceiverStream::new(sent)))
    }

    async fn snapshot(&self, request: Request<pb::SnapshotRequest>) -> Result<Response<pb::SnapshotResponse>, Status> {
        operator_auth::caller(&self.services, &request, OperatorRole::Operator).await?;
        let Snapshot { meta, snapshot } = snapshot_now(&self.services.consensus()?.raft).await?;
        let index = meta.last_log_id.index().unwrap_or(0);
        let hash = snapshot.hash().to_vec().into();
        Ok(Response::new(pb::SnapshotResponse { index, bytes: snapshot.bytes(), hash }))
    }

    async fn address_keys(
        &self,
        request: Request<pb::AddressKeysRequest>,
    ) -> Result<Response<pb::AddressKeysResponse>, Status> {
        let caller = operator_auth::caller(&self.services, &request, OperatorRole::Operator).await?;
        let reader = &self.services.consensus()?.reader;
        let text = match self.services.address_keys()?.export().await {
            Ok(text) => text,
            // An incomplete list would replace a complete one.
            Err(error @ (KeyError::NoQuorum | KeyError::SlowDisk)) => {
                return Err(Status::unavailable(format!(
                    "{error}; try again, or copy {ADDRESS_KEYS_FILE} from the data directory of a node"
                )));
            }
            Err(error @ KeyError::Io(_)) => return Err(Status::internal(error.to_string())),
        };
        tracing::info!(who = ?caller.operator, "the address keys were copied for a backup");
        // Read after the keys, so that it covers every key that this node has destroyed.
        let first_day = reader.try_read(|view| shipping::first_key_day(view));
        let first_day = first_day.map_err(|error| Status::internal(error.to_string()))?;
        let mut response = Response::new(pb::AddressKeysResponse { text });
        response.metadata_mut().insert(FIRST_KEY_DAY_HEADER, first_day.into());
        Ok(response)
    }

    async fn pictures(&self, request: Request<pb::PicturesRequest>) -> Result<Response<Self::PicturesStream>, Status> {
        let caller = operator_auth::caller(&self.services, &request, OperatorRole::Operator).await?;
        self.decline_if_unfit(&request)?;
        let (reader, files) = (self.services.consensus()?.reader.clone(), self.services.pictures()?.clone());
        tracing::info!(who = ?caller.operator, "copying pictures for a backup");
        let (missing, sent) = mpsc::channel(PARTS_BUFFERED);
        tokio::spawn(picture_service::send_missing(reader, files, request.into_inner(), missing));
        Ok(Response::new(ReceiverStream::new(sent)))
    }
}

/// A snapshot that includes everything applied before the call.
async fn snapshot_now(raft: &Raft) -> Result<Snapshot, Status> {
    let stopped = |error: &dyn std::fmt::Display| Status::unavailable(format!("consensus has stopped: {error}"));
    let deadline = Instant::now() + SNAPSHOT_MAX;
    let target_index = raft.metrics().borrow_watched().last_applied.index();
    if target_index.is_none() {
        return Err(Status::unavailable("this node has applied nothing yet; try again in a moment"));
    }
    loop {
        let mut metrics = raft.metrics();
        if metrics.borrow_watched().snapshot.index() >= target_index {
            let newest = raft.get_snapshot().await.map_err(|error| stopped(&error))?;
            return newest.ok_or_else(|| Status::internal("the new snapshot is missing"));
        }
        if Instant::now() >= deadline {
            return Err(Status::deadline_exceeded(format!("no snapshot was made within {SNAPSHOT_MAX:?}")));
        }
        raft.trigger().snapshot().await.map_err(|error| stopped(&error))?;
        let prepared = async {
            while metrics.borrow_watched().snapshot.index() < target_index {
                if metrics.changed().await.is_err() {
                    return;
                }
            }
        };
        // The loop checks the result.
        let _late = tokio::time::timeout(SNAPSHOT_RETRY, prepared).await;
    }
}

fn manifest(cluster_id: &str, node_id: u64, snapshot: &Snapshot) -> Result<Manifest, Status> {
    let nothing = || Status::unavailable("the state is still empty; try again in a moment");
    let last = snapshot.meta.last_log_id.ok_or_else(nothing)?;
    let taken_at = jiff::Timestamp::from_millisecond(clock::now().0 as i64);
    Ok(Manifest {
        format: FORMAT,
        cluster_id: cluster_id.to_owned(),
        node_id,
        index: last.index,
        term: last.leader_id.term,
        leader_id: last.leader_id.node_id,
        taken_at: taken_at.map_err(|error| Status::internal(error.to_string()))?.to_string(),
        state_hash: format::hex(&snapshot.snapshot.hash()),
        state_bytes: snapshot.snapshot.bytes(),
        files: snapshot.snapshot.files() as u64,
        version: crate::version::get().to_owned(),
    })
}

/// Streams the snapshot until the receiver is gone.
fn send(
    manifest: &Manifest,
    snapshot: &Snapshot,
    parts: &mpsc::Sender<Result<pb::FilePart, Status>>,
    _taking: OwnedMutexGuard<()>,
) {
    let unreadable = |error: &dyn std::fmt::Display| {
        tracing::error!(%error, "a backup cannot be read");
        Status::data_loss(format!("node {}: {error}", manifest.node_id))
    };
    let needs = match snapshot.snapshot.read(backup_needs::read) {
        Ok(needs) => Needs::new(needs.address_keys, needs.pictures.iter().map(|(id, hash)| (id.to_string(), *hash))),
        Err(error) => {
            let _closed = parts.blocking_send(Err(unreadable(&error)));
            return;
        }
    };
    let (mut maker, begin) = Encoder::begin_with_needs(manifest, &needs);
    let mut is_closed = parts.blocking_send(Ok(pb::FilePart { bytes: begin })).is_err();
    for frame in snapshot.snapshot.stream() {
        if is_closed {
            return;
        }
        let part = match frame {
            Ok(frame) => Ok(pb::FilePart { bytes: maker.part(&frame) }),
            Err(error) => Err(unreadable(&error)),
        };
        let failed = part.is_err();
        is_closed = parts.blocking_send(part).is_err() || failed;
    }
    let _closed = is_closed || parts.blocking_send(Ok(pb::FilePart { bytes: maker.finish() })).is_err();
}
