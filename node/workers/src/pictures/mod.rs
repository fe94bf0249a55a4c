//! Uploaded pictures: how they are converted, where their bytes are, and when these are deleted.
//!
//! ```text
//!  upload ─► converter (a process) ─► log: `Pending` ─► a majority of the nodes, or a bucket ─► log: `Ready`
//!                                                                                                  │
//!  deleted ◄── bytes are gone ◄── log: `Removing` ◄── nothing has shown it for a day ◄──────────────┘
//! ```
//!
//! Each node has a copy of every picture that is in no bucket, and gets by itself what it lacks. Of those in a bucket it
//! keeps some copies, and serves them, too: no page names the bucket.

mod bucket;
mod converter;
mod metrics;
mod queue;
mod worker;

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use bytes::Bytes;
use futures_util::FutureExt;
use futures_util::future::{BoxFuture, Shared};
use livedrop_blob_store::pictures::{CONTENT_MAX, PictureFileError, PictureFiles};
use livedrop_config::PictureStore;
use livedrop_domain::catalogue::pictures::PictureFile;
use livedrop_domain::{AccountId, PictureId, Timestamp};
use livedrop_image_resize::Unusable;
use livedrop_proto::rest::pictures::UPLOAD_MAX;
use livedrop_telemetry::Meter;
use livedrop_translations::{Text, text};

use self::bucket::Bucket;
pub use self::bucket::read_keys;
pub use self::converter::{Converter, PreparedPicture, run_converter};
use self::queue::Queue;
pub use self::worker::PictureWorker;

/// What a node does with pictures. Cheap to clone.
#[derive(Clone)]
pub struct Pictures(Arc<Inner>);

struct Inner {
    files: PictureFiles,
    converter: Converter,
    conversion_timeout: Duration,
    bucket: Option<Bucket>,
    /// Where new pictures are stored.
    store: PictureStore,
    quota_bytes: u64,
    cache_bytes: u64,
    queue: Queue,
    fetching: Mutex<BTreeMap<PictureId, Attempt>>,
    /// Whether this node has had all pictures once since its start.
    is_complete: AtomicBool,
}

/// Fetches a picture, for all who wait for it.
type Attempt = Shared<BoxFuture<'static, Result<bool, PictureError>>>;

/// A picture that is ready to be stored.
pub struct Converted {
    pub file: PictureFile,
    pub content: Bytes,
}

#[derive(Debug, Clone, thiserror::Error)]
pub enum PictureError {
    /// The text is for the sender of the file.
    #[error("{0}")]
    Refused(Text),
    #[error("too many pictures are being converted")]
    Busy,
    #[error("no majority of the nodes responds")]
    NoQuorum,
    #[error("{0}")]
    Unavailable(Text),
}

impl From<Unusable> for PictureError {
    fn from(why: Unusable) -> Self {
        PictureError::Refused(match why {
            Unusable::Unreadable => text("detail-picture-unreadable"),
            Unusable::CutOff => text("detail-picture-cut-off"),
            Unusable::NoPicture => text("detail-picture-none"),
            Unusable::Heic => text("detail-picture-heic"),
            Unusable::Format(name) => text("detail-picture-format").with("format", name),
            Unusable::Pixels(width, height) => {
                text("detail-picture-pixels").with("width", width).with("height", height)
            }
            Unusable::TooManyPixels => text("detail-picture-too-many-pixels"),
            Unusable::TooDeep => text("detail-picture-deep"),
        })
    }
}

impl From<PictureFileError> for PictureError {
    fn from(error: PictureFileError) -> Self {
        match error {
            PictureFileError::NoQuorum => PictureError::NoQuorum,
            PictureFileError::Io(error) => {
                tracing::error!(%error, "a picture could not be read or written");
                PictureError::Unavailable(text("detail-picture-disk"))
            }
        }
    }
}

impl Pictures {
    /// Tries the bucket; `None` if the configuration names none. Errors: what the bucket or the network said.
    pub async fn probe_bucket(&self) -> Option<Result<(), String>> {
        Some(self.0.bucket.as_ref()?.probe().await)
    }

    /// Errors: the options of a bucket cannot be used.
    pub fn open(
        config: &livedrop_config::Pictures,
        files: PictureFiles,
        converter: Converter,
    ) -> anyhow::Result<Pictures> {
        metrics::describe();
        Ok(Pictures(Arc::new(Inner {
            files,
            converter,
            conversion_timeout: Duration::from_millis(config.conversion_timeout_ms),
            bucket: Bucket::open(config)?,
            store: config.store,
            quota_bytes: config.quota_bytes as u64,
            cache_bytes: config.cache_bytes as u64,
            queue: Queue::new(),
            fetching: Mutex::default(),
            is_complete: AtomicBool::new(false),
        })))
    }

    pub fn files(&self) -> &PictureFiles {
        &self.0.files
    }

    /// For all pictures of one creator.
    pub fn quota_bytes(&self) -> u64 {
        self.0.quota_bytes
    }

    /// `https://host` of the bucket, for the content policy of pages that upload into it.
    pub fn bucket_origin(&self) -> Option<&'static str> {
        self.upload_bucket().map(|bucket| bucket.origin)
    }

    /// Re-encodes an upload in all sizes. One is converted at a time, and few may wait.
    pub async fn convert(&self, creator: AccountId, upload: Bytes) -> Result<Converted, PictureError> {
        let place = self.0.queue.enter(creator).ok_or(PictureError::Busy)?;
        let _turn = place.turn().await;
        let converted = self.0.converter.convert_within(self.0.conversion_timeout, upload).await;
        metrics::count_upload(&converted);
        let converter::ConvertedPicture { width, height, content } = converted?;
        let (hash, bytes) = (blake3::hash(&content).into(), content.len() as u64);
        let in_bucket = self.0.store == PictureStore::S3;
        Ok(Converted { file: PictureFile { hash, bytes, width, height, in_bucket }, content })
    }

    /// Stores a picture where `file.in_bucket` says.
    pub async fn store(&self, id: PictureId, converted: &Converted) -> Result<(), PictureError> {
        let content = converted.content.clone();
        if !converted.file.in_bucket {
            return self.0.files.write_on_majority(id, content).await.map_err(PictureError::from);
        }
        self.bucket()?.put(&object_key(id), content.clone()).await?;
        // Its creator looks at it next.
        if let Err(error) = self.0.files.write(id, content).await {
            tracing::warn!(%error, %id, "this node has no copy of a picture in the bucket");
        }
        Ok(())
    }

    /// Gets a picture from the other nodes or the bucket. Several callers share one attempt. `false`: it is nowhere.
    pub async fn fetch(&self, id: PictureId, file: &PictureFile) -> Result<bool, PictureError> {
        let start = || {
            let (pictures, file) = (self.clone(), *file);
            // It ends, and makes room for the next one, even if all callers go away.
            let attempt = tokio::spawn(
                async move {
                    let found = pictures.fetch_once(id, file).await;
                    pictures.0.fetching.lock().unwrap_or_else(PoisonError::into_inner).remove(&id);
                    found
                }
                .metered_as_caller(),
            );
            attempt.map(|ended| ended.unwrap_or(Ok(false))).boxed().shared()
        };
        let attempt = {
            let mut fetching = self.0.fetching.lock().unwrap_or_else(PoisonError::into_inner);
            fetching.entry(id).or_insert_with(start).clone()
        };
        attempt.await
    }

    async fn fetch_once(&self, id: PictureId, file: PictureFile) -> Result<bool, PictureError> {
        if !file.in_bucket {
            return Ok(self.0.files.fetch(id, file.hash).await?.is_some());
        }
        let content = self.bucket()?.get(&object_key(id), CONTENT_MAX).await?;
        let Some(content) = content.filter(|content| blake3::hash(content) == file.hash) else { return Ok(false) };
        self.0.files.write(id, content).await.map_err(PictureFileError::from)?;
        Ok(true)
    }

    /// An address for a file with so many bytes, which any browser or program can send there. `None` if new pictures are
    /// not stored in a bucket.
    pub fn upload_url(&self, id: PictureId, bytes: u64, now: Timestamp) -> Option<String> {
        self.upload_bucket().map(|bucket| bucket.upload_url(&upload_key(id), bytes, now))
    }

    /// The file that was sent there.
    pub async fn take_upload(&self, id: PictureId) -> Result<Option<Bytes>, PictureError> {
        self.bucket()?.get(&upload_key(id), UPLOAD_MAX).await
    }

    pub async fn delete_upload(&self, id: PictureId) -> Result<(), PictureError> {
        self.bucket()?.delete(&upload_key(id)).await
    }

    /// Why this node is not ready: it still fetches pictures after its start.
    pub fn problem(&self) -> Option<String> {
        let is_complete = self.0.is_complete.load(Ordering::Relaxed);
        (!is_complete).then(|| "fetching pictures that this node lacks".to_owned())
    }

    /// Deletes everything about a picture that is in the bucket.
    async fn delete_objects(&self, id: PictureId) -> Result<(), PictureError> {
        self.delete_upload(id).await?;
        self.bucket()?.delete(&object_key(id)).await
    }

    fn upload_bucket(&self) -> Option<&Bucket> {
        self.0.bucket.as_ref().filter(|_| self.0.store == PictureStore::S3)
    }

    /// The bucket of pictures that are in one.
    fn bucket(&self) -> Result<&Bucket, PictureError> {
        self.0.bucket.as_ref().ok_or_else(|| {
            tracing::error!("there are pictures in a bucket, but [pictures] names none");
            PictureError::Unavailable(text("detail-picture-lost"))
        })
    }
}

fn object_key(id: PictureId) -> String {
    format!("pictures/{id}")
}

/// Of a file as it was sent, which may say where it was taken: it is deleted before the picture is used.
fn upload_key(id: PictureId) -> String {
    format!("uploads/{id}")
}

#[cfg(test)]
mod tests;
