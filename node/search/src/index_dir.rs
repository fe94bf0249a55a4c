//! The directory of one index, and how to tell whether the index is usable.
//!
//! ```text
//!  <data_dir>/search/1        in use until another one is complete
//!  <data_dir>/search/2        being built; unusable until its first commit
//! ```
//!
//! Every commit atomically includes metadata: the owner of the index and the log index of its data.

use std::fs;
use std::path::{Path, PathBuf};

use livedrop_domain::ProductId;
use serde::{Deserialize, Serialize};
use tantivy::directory::MmapDirectory;
use tantivy::indexer::IndexWriterOptions;
use tantivy::{Index, IndexReader, IndexWriter, ReloadPolicy, Searcher, Term};

use super::document::ProductDocument;
use super::schema::{self, Fields, SCHEMA_VERSION};

/// The owner of an index.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct IndexIdentity {
    pub cluster_id: String,
    pub node_id: u64,
    /// Of the data directory, in hexadecimal.
    pub incarnation: String,
}

/// Metadata of a commit.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct IndexMetadata {
    pub form: u32,
    pub identity: IndexIdentity,
    /// The log index of its data.
    pub index: u64,
    /// The state hash at that log index, in hexadecimal: another history may have the same index.
    pub hash: Option<String>,
}

/// Why an index cannot be used.
#[derive(Debug, thiserror::Error)]
pub(super) enum IndexDirError {
    #[error("the index cannot be read or written")]
    Index(#[from] tantivy::TantivyError),
    #[error("the directory {} cannot be used", path.display())]
    Directory { path: PathBuf, source: std::io::Error },
    #[error("{0}")]
    NotUsable(&'static str),
}

/// An index that is open for reading and writing.
pub(super) struct IndexDir {
    pub fields: Fields,
    path: PathBuf,
    writer: IndexWriter,
    reader: IndexReader,
}

impl IndexDir {
    /// Opens the newest complete index below `root` and removes all others. Errors: none is usable.
    pub fn open(
        root: &Path,
        identity: &IndexIdentity,
        writer_bytes: usize,
    ) -> Result<(Self, IndexMetadata), IndexDirError> {
        let mut newest = Err(IndexDirError::NotUsable("there is no index yet"));
        for number in numbers(root)?.into_iter().rev() {
            let path = root.join(number.to_string());
            if newest.is_err() {
                newest = Self::open_one(&path, identity, writer_bytes);
                if newest.is_ok() {
                    continue;
                }
            }
            remove(&path);
        }
        newest
    }

    fn open_one(
        path: &Path,
        identity: &IndexIdentity,
        writer_bytes: usize,
    ) -> Result<(Self, IndexMetadata), IndexDirError> {
        let index = Index::open(directory(path)?)?;
        let metadata = index.load_metas()?.payload.and_then(|label| serde_json::from_str::<IndexMetadata>(&label).ok());
        let metadata = metadata.ok_or(IndexDirError::NotUsable("the index was never completed"))?;
        if metadata.form != SCHEMA_VERSION || index.schema() != schema::schema().0 {
            return Err(IndexDirError::NotUsable("the index has another schema"));
        }
        if metadata.identity != *identity {
            return Err(IndexDirError::NotUsable("the index belongs to another data directory"));
        }
        if !index.validate_checksum()?.is_empty() {
            return Err(IndexDirError::NotUsable("the index files are corrupted"));
        }
        Ok((Self::from_index(index, path, writer_bytes)?, metadata))
    }

    /// Creates an empty index beside the existing ones.
    pub fn create(root: &Path, writer_bytes: usize) -> Result<Self, IndexDirError> {
        let number = numbers(root)?.last().map_or(1, |last| last + 1);
        let path = root.join(number.to_string());
        fs::create_dir_all(&path).map_err(|source| IndexDirError::Directory { path: path.clone(), source })?;
        let (schema, _) = schema::schema();
        let index = Index::create(directory(&path)?, schema, schema::settings())?;
        Self::from_index(index, &path, writer_bytes)
    }

    fn from_index(index: Index, path: &Path, writer_bytes: usize) -> Result<Self, IndexDirError> {
        schema::register_tokenizers(&index);
        // One thread for writing and one for merging, to leave the processors to purchases.
        let options = IndexWriterOptions::builder()
            .num_worker_threads(1)
            .num_merge_threads(1)
            .memory_budget_per_thread(writer_bytes)
            .build();
        let writer = index.writer_with_options(options)?;
        let reader = index.reader_builder().reload_policy(ReloadPolicy::Manual).try_into()?;
        Ok(IndexDir { fields: schema::schema().1, path: path.to_owned(), writer, reader })
    }

    pub fn path(&self) -> &Path {
        &self.path
    }

    /// Replaces the document of a product; `None` deletes it.
    pub fn replace(&self, id: ProductId, document: Option<&ProductDocument>) -> Result<(), IndexDirError> {
        self.writer.delete_term(Term::from_field_text(self.fields.id, &id.to_string()));
        if let Some(subject) = document {
            self.add(subject)?;
        }
        Ok(())
    }

    /// Adds a product that is not in the index yet.
    pub fn add(&self, document: &ProductDocument) -> Result<(), IndexDirError> {
        self.writer.add_document(document.to_document(&self.fields))?;
        Ok(())
    }

    /// Commits all changes with their metadata and reloads the reader.
    pub fn commit(&mut self, metadata: &IndexMetadata) -> Result<(), IndexDirError> {
        let mut prepared = self.writer.prepare_commit()?;
        prepared.set_payload(&serde_json::to_string(metadata).expect("the metadata can be serialized"));
        prepared.commit()?;
        self.reader.reload()?;
        Ok(())
    }

    /// A searcher on the last commit.
    pub fn searcher(&self) -> Searcher {
        self.reader.searcher()
    }

    /// Waits until all merges have finished.
    pub fn close(self) {
        if let Err(error) = self.writer.wait_merging_threads() {
            tracing::warn!(%error, "the search index was not closed cleanly; it continues from its last commit");
        }
    }
}

fn directory(path: &Path) -> Result<MmapDirectory, IndexDirError> {
    MmapDirectory::open(path).map_err(|error| IndexDirError::Index(error.into()))
}

/// The numbers of the indexes below `root`, in order.
fn numbers(root: &Path) -> Result<Vec<u64>, IndexDirError> {
    let failed = |source| IndexDirError::Directory { path: root.to_owned(), source };
    fs::create_dir_all(root).map_err(failed)?;
    let mut numbers = Vec::new();
    for entry in fs::read_dir(root).map_err(failed)? {
        numbers.extend(entry.map_err(failed)?.file_name().to_str().and_then(|name| name.parse::<u64>().ok()));
    }
    numbers.sort_unstable();
    Ok(numbers)
}

/// Removes all indexes below `root` but one.
pub(super) fn remove_others(root: &Path, except: &Path) {
    let numbers = numbers(root).unwrap_or_default().into_iter();
    for path in numbers.map(|number| root.join(number.to_string())).filter(|path| path != except) {
        remove(&path);
    }
}

/// Removes an index; open readers are not affected.
pub(super) fn remove(path: &Path) {
    if let Err(error) = fs::remove_dir_all(path) {
        tracing::warn!(%error, path = %path.display(), "an unused search index could not be removed");
    }
}

/// The size of an index on disk.
pub(super) fn bytes(path: &Path) -> u64 {
    let files = fs::read_dir(path).into_iter().flatten().filter_map(Result::ok);
    files.filter_map(|file| file.metadata().ok()).map(|file| file.len()).sum()
}
