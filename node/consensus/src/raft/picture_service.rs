//! Pictures between nodes, both sides, and for backups.

use std::collections::BTreeSet;
use std::time::Duration;

use bytes::Bytes;
use futures_util::FutureExt;
use futures_util::future::BoxFuture;
use livedrop_domain::PictureId;
use livedrop_domain::catalogue::pictures::{self, PictureState};
use livedrop_proto::{admin as pb, backup as backup_pb};
use livedrop_store::{Reader, run_blocking};
use tokio::sync::mpsc;
use tonic::Status;

use super::consensus::Consensus;
use super::peer_client::call_within;
use super::peer_services::PeerServices;
use livedrop_blob_store::pictures::{CONTENT_MAX, PictureFileError, PictureFiles, PicturePeers};

/// Timeout of a call, which may wait behind a snapshot.
const PICTURE_TIMEOUT: Duration = Duration::from_secs(10);
/// Rows that are read at a time for a backup.
const PAGE: usize = 1_000;

/// Callers continue without a response, so errors are only logged at debug level.
impl PicturePeers for Consensus {
    fn store(&self, node: u64, id: PictureId, content: Bytes) -> BoxFuture<'_, bool> {
        async move {
            let Some(link) = self.link(node) else { return false };
            let (mut client, picture) = (link.pictures(), pb::Picture { id: id.bytes().to_vec().into(), content });
            let stored = call_within(PICTURE_TIMEOUT, node, client.store_picture(picture)).await;
            stored.inspect_err(|error| tracing::debug!(%error, "a picture was not stored")).is_ok()
        }
        .boxed()
    }

    fn find(&self, node: u64, id: PictureId) -> BoxFuture<'_, Option<Option<Bytes>>> {
        async move {
            let mut client = self.link(node)?.pictures();
            let request = pb::PictureRequest { id: id.bytes().to_vec().into() };
            let found = call_within(PICTURE_TIMEOUT, node, client.fetch_picture(request)).await;
            let found = found.inspect_err(|error| tracing::debug!(%error, "a picture was not fetched")).ok()?;
            Some(Some(found.content).filter(|content| !content.is_empty()))
        }
        .boxed()
    }

    fn is_disk_full(&self) -> bool {
        self.disk().alarms().full
    }
}

pub(super) fn parse_id(bytes: &[u8]) -> Result<PictureId, Status> {
    bytes.try_into().map(PictureId::from_bytes).map_err(|_| Status::invalid_argument("an id has 16 bytes"))
}

/// Writes a picture that `node` has sent.
pub(super) async fn store(services: &PeerServices, node: u64, sent: pb::Picture) -> Result<pb::PictureStored, Status> {
    let id = parse_id(&sent.id)?;
    if !(1..=CONTENT_MAX).contains(&sent.content.len()) {
        return Err(Status::invalid_argument(format!("a picture has 1 to {CONTENT_MAX} bytes")));
    }
    if services.disk().alarms().full {
        return Err(Status::resource_exhausted("the data disk is full"));
    }
    services.pictures()?.write(id, sent.content).await.map_err(|error| {
        tracing::error!(%error, node, %id, "a picture cannot be written");
        Status::internal("the picture cannot be written")
    })?;
    Ok(pb::PictureStored {})
}

/// Reads a picture for another node.
pub(super) async fn find(services: &PeerServices, request: &pb::PictureRequest) -> Result<pb::Picture, Status> {
    let found = services.pictures()?.read_all(parse_id(&request.id)?).await;
    let content = found.map_err(|error| Status::internal(error.to_string()))?.unwrap_or_default();
    Ok(pb::Picture { id: request.id.clone(), content })
}

/// The channel of a backup.
pub(super) type PictureChannel = mpsc::Sender<Result<backup_pb::PictureFile, Status>>;

/// Sends the pictures that the caller of a backup lacks, until the caller is gone.
pub(super) async fn send_missing(
    reader: Reader,
    files: PictureFiles,
    request: backup_pb::PicturesRequest,
    to: PictureChannel,
) {
    let (known, _) = request.known.as_chunks::<16>();
    let known = known.iter().copied().map(PictureId::from_bytes).collect();
    if let Err(status) = send_all(&reader, &files, &known, &to).await {
        let _closed = to.send(Err(status)).await;
    }
}

async fn send_all(
    reader: &Reader,
    files: &PictureFiles,
    known: &BTreeSet<PictureId>,
    to: &PictureChannel,
) -> Result<(), Status> {
    let (mut after, mut in_bucket) = (None, 0);
    loop {
        let reader = reader.clone();
        let page = run_blocking(move || reader.try_read(|view| pictures::list(view, after, PAGE))).await;
        let page = page.map_err(|error| Status::internal(error.to_string()))?;
        let page = page.map_err(|error| Status::internal(error.to_string()))?;
        let Some(last) = page.last() else { break };
        after = Some(last.id);
        for picture in page {
            let is_wanted = picture.state == PictureState::Ready && !known.contains(&picture.id);
            let Some(file) = picture.file.filter(|_| is_wanted) else { continue };
            if file.in_bucket {
                in_bucket += 1;
                continue;
            }
            let Some(content) = load(files, picture.id, file.hash).await? else {
                tracing::warn!(id = %picture.id, "a picture is missing in a backup: no node has it");
                continue;
            };
            let picture = backup_pb::PictureFile { id: picture.id.bytes().to_vec().into(), content, in_bucket: 0 };
            if to.send(Ok(picture)).await.is_err() {
                return Ok(());
            }
        }
    }
    let _closed = to.send(Ok(backup_pb::PictureFile { in_bucket, ..Default::default() })).await;
    Ok(())
}

/// The content with this hash, from this node or another one.
async fn load(files: &PictureFiles, id: PictureId, hash: [u8; 32]) -> Result<Option<Bytes>, Status> {
    let own = files.read_all(id).await.map_err(|error| Status::internal(error.to_string()))?;
    if own.as_ref().is_some_and(|content| blake3::hash(content) == hash) {
        return Ok(own);
    }
    files.fetch(id, hash).await.map_err(|error| match error {
        PictureFileError::NoQuorum => Status::unavailable(format!("{error}; try again")),
        PictureFileError::Io(_) => Status::internal(error.to_string()),
    })
}
