//! Uploaded pictures, as files of each node. The log has their rows and never their bytes.
//!
//! A row says that a picture is ready once a majority of the voters has it on the disk. A node that lacks one, since it
//! was away or has just joined, gets it from the others. Each file has all sizes of a picture:
//!
//! ```text
//!  LDP1 | five lengths (4 bytes each, big-endian): the widths, then the preview | the JPEGs
//! ```

use std::fs::{self, DirEntry, File};
use std::io::{self, ErrorKind};
use std::ops::Range;
use std::os::unix::fs::FileExt;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, OnceLock, PoisonError};
use std::time::UNIX_EPOCH;

use arc_swap::ArcSwap;
use bytes::Bytes;
use futures_util::future::BoxFuture;
use livedrop_domain::{PictureId, Timestamp};
use livedrop_proto::rest::pictures::WIDTHS;
use livedrop_store::run_blocking;
use tokio::task::JoinSet;

use crate::address_keys::KeyPeers;
use crate::picture_hashes::{PictureHashes, Version};
use crate::private_file;

/// The folder in a data directory: a file for each picture, named by its id.
pub const PICTURES_FOLDER: &str = "pictures";
/// The largest content of a file.
pub const CONTENT_MAX: usize = 8 << 20;

const MAGIC: &[u8; 4] = b"LDP1";
const HEAD_BYTES: usize = 24;
/// Most bytes of all its JPEGs.
pub const JPEGS_MAX: usize = CONTENT_MAX - HEAD_BYTES;

/// A size in which pictures are served.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Size {
    /// One of [`WIDTHS`].
    Width(u32),
    Preview,
}

impl Size {
    /// Parses a width, or `preview`.
    pub fn parse(text: &str) -> Option<Size> {
        match text {
            "preview" => Some(Size::Preview),
            _ => WIDTHS.into_iter().find(|width| width.to_string() == text).map(Size::Width),
        }
    }
}

/// The content of a file with these JPEGs: one for each of [`WIDTHS`], then the preview. An empty one is the same as the
/// one before.
pub fn join_sizes(jpegs: &[Vec<u8>; 5]) -> Vec<u8> {
    let mut content = MAGIC.to_vec();
    content.extend(jpegs.iter().flat_map(|jpeg| (jpeg.len() as u32).to_be_bytes()));
    for jpeg in jpegs {
        content.extend_from_slice(jpeg);
    }
    content
}

/// Where a size is, by the first 24 bytes. `None`: these are no such bytes.
pub fn find_size(head: &[u8], size: Size) -> Option<Range<usize>> {
    let (lengths, _) = head.get(..HEAD_BYTES)?.strip_prefix(MAGIC)?.as_chunks::<4>();
    let lengths: Vec<usize> = lengths.iter().map(|length| u32::from_be_bytes(*length) as usize).collect();
    let wanted = match size {
        Size::Width(width) => WIDTHS.iter().position(|known| *known == width)?,
        Size::Preview => WIDTHS.len(),
    };
    let at = lengths[..=wanted].iter().rposition(|length| *length > 0)?;
    let start = HEAD_BYTES + lengths[..at].iter().sum::<usize>();
    Some(start..start + lengths[at])
}

/// The pictures on this node. Cheap to clone.
#[derive(Clone)]
pub struct PictureFiles(Arc<Inner>);

struct Inner {
    folder: PathBuf,
    peers: OnceLock<Arc<dyn PicturePeers>>,
    /// Held while a file is written: two writes of one picture would share their temporary file.
    writing: Mutex<()>,
    /// The node that had the last picture.
    source: AtomicU64,
    hashes: PictureHashes,
    missing: ArcSwap<Vec<PictureId>>,
}

/// A file on this node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StoredPicture {
    pub id: PictureId,
    pub bytes: u64,
    pub written_at: Timestamp,
    /// The hash of the file, unless it has to be read for that.
    pub known_hash: Option<[u8; 32]>,
}

#[derive(Debug, thiserror::Error)]
pub enum PictureFileError {
    #[error("no majority of the nodes responds")]
    NoQuorum,
    #[error("the picture cannot be read or written")]
    Io(#[from] io::Error),
}

/// The other members of the cluster. Each call has a timeout of its own.
pub trait PicturePeers: KeyPeers {
    /// Returns whether the node has the picture on its disk now.
    fn store(&self, node: u64, id: PictureId, content: Bytes) -> BoxFuture<'_, bool>;

    /// `None`: no response. `Some(None)`: the node lacks it.
    fn find(&self, node: u64, id: PictureId) -> BoxFuture<'_, Option<Option<Bytes>>>;

    /// Whether the disk of this node has less room than its log and state may need.
    fn is_disk_full(&self) -> bool;
}

impl PictureFiles {
    /// Creates the folder, and removes what an interrupted write has left. Blocks.
    pub fn open(data_dir: &Path) -> io::Result<PictureFiles> {
        let folder = data_dir.join(PICTURES_FOLDER);
        fs::create_dir_all(&folder)?;
        File::open(data_dir)?.sync_all()?;
        for entry in fs::read_dir(&folder)? {
            let path = entry?.path();
            if private_file::is_unfinished(&path) {
                fs::remove_file(path)?;
            }
        }
        Ok(PictureFiles(Arc::new(Inner {
            folder,
            peers: OnceLock::new(),
            writing: Mutex::new(()),
            source: AtomicU64::new(0),
            hashes: PictureHashes::default(),
            missing: ArcSwap::default(),
        })))
    }

    /// The first call counts. Without it this node is the only member.
    pub fn set_peers(&self, peers: Arc<dyn PicturePeers>) {
        let _ = self.0.peers.set(peers);
    }

    /// One size of a picture. `None`: this node lacks it.
    pub async fn read(&self, id: PictureId, size: Size) -> io::Result<Option<Bytes>> {
        self.run(move |files| if_whole(id, read_size(&files.path(id), size))).await
    }

    /// The content of the file. `None`: this node lacks it.
    pub async fn read_all(&self, id: PictureId) -> io::Result<Option<Bytes>> {
        self.run(move |files| if_whole(id, fs::read(files.path(id)).map(Bytes::from))).await
    }

    /// Whether this node has the picture with this BLAKE3 hash.
    pub async fn is_intact(&self, id: PictureId, hash: [u8; 32]) -> bool {
        match self.run(move |files| files.hash(id)).await {
            Ok(found) => found == hash,
            Err(error) if error.kind() == ErrorKind::NotFound => false,
            Err(error) => {
                tracing::error!(%error, %id, "the file of a picture cannot be read");
                false
            }
        }
    }

    /// The pictures that this node lacked at its last search, and got from no other.
    pub fn missing(&self) -> Arc<Vec<PictureId>> {
        self.0.missing.load_full()
    }

    pub fn set_missing(&self, ids: Vec<PictureId>) {
        self.0.missing.store(Arc::new(ids));
    }

    /// Writes a file, or replaces it. It is durable when this returns.
    ///
    /// Errors: also `StorageFull` while the disk is nearly full. The node would end if its log had no room.
    pub async fn write(&self, id: PictureId, content: Bytes) -> io::Result<()> {
        self.ensure_room()?;
        self.run(move |files| files.write(id, &content)).await
    }

    /// Returns when a majority of the voters has the picture on the disk. The others get it meanwhile.
    pub async fn write_on_majority(&self, id: PictureId, content: Bytes) -> Result<(), PictureFileError> {
        self.write(id, content.clone()).await?;
        let Some(peers) = self.0.peers.get() else { return Ok(()) };
        let (mut stored, others) = (usize::from(peers.is_voter()), peers.others());
        let voters = stored + others.iter().filter(|(_, votes)| *votes).count();
        let mut calls = JoinSet::new();
        for (node, votes) in others {
            let (peers, content) = (peers.clone(), content.clone());
            calls.spawn(async move { peers.store(node, id, content).await && votes });
        }
        while 2 * stored <= voters {
            let Some(counts) = calls.join_next().await else { return Err(PictureFileError::NoQuorum) };
            stored += usize::from(counts.unwrap_or(false));
        }
        calls.detach_all();
        Ok(())
    }

    /// Asks the other members in turn, and writes what has this BLAKE3 hash. `None`: those that respond lack it.
    /// `NoQuorum`: none responds.
    pub async fn fetch(&self, id: PictureId, hash: [u8; 32]) -> Result<Option<Bytes>, PictureFileError> {
        let Some(peers) = self.0.peers.get() else { return Ok(None) };
        self.ensure_room()?;
        let mut others = peers.others();
        // The one that had the last picture comes first: each call to a node that is down takes long.
        let source = self.0.source.load(Ordering::Relaxed);
        others.sort_by_key(|(node, _)| *node != source);
        let mut responds = others.is_empty();
        for (node, _) in others {
            let Some(found) = peers.find(node, id).await else { continue };
            responds = true;
            if let Some(content) = found.filter(|content| blake3::hash(content) == hash) {
                self.write(id, content.clone()).await?;
                self.0.source.store(node, Ordering::Relaxed);
                return Ok(Some(content));
            }
        }
        if responds { Ok(None) } else { Err(PictureFileError::NoQuorum) }
    }

    /// All files on this node, in no order.
    pub async fn list(&self) -> io::Result<Vec<StoredPicture>> {
        self.run(|files| {
            let mut stored = Vec::new();
            for entry in fs::read_dir(&files.folder)? {
                let entry = entry?;
                let Some(id) = picture_of(&entry) else { continue };
                match entry.metadata() {
                    Ok(file) => {
                        let since_epoch = file.modified()?.duration_since(UNIX_EPOCH).unwrap_or_default();
                        let written_at = Timestamp(since_epoch.as_millis() as u64);
                        let known_hash = files.hashes.get(id, Version::of(&file));
                        stored.push(StoredPicture { id, bytes: file.len(), written_at, known_hash });
                    }
                    // It was removed meanwhile.
                    Err(error) if error.kind() == ErrorKind::NotFound => {}
                    Err(error) => return Err(error),
                }
            }
            Ok(stored)
        })
        .await
    }

    /// Removes a file, if there is one.
    pub async fn remove(&self, id: PictureId) -> io::Result<()> {
        self.0.hashes.forget(id);
        let removed = self.run(move |files| fs::remove_file(files.path(id))).await;
        removed.or_else(|error| if error.kind() == ErrorKind::NotFound { Ok(()) } else { Err(error) })
    }

    fn ensure_room(&self) -> io::Result<()> {
        let is_full = self.0.peers.get().is_some_and(|peers| peers.is_disk_full());
        if is_full { Err(ErrorKind::StorageFull.into()) } else { Ok(()) }
    }

    /// Runs `work` on a thread that may block. It is completed even if the caller goes away.
    async fn run<T: Send + 'static>(
        &self,
        work: impl FnOnce(&Inner) -> io::Result<T> + Send + 'static,
    ) -> io::Result<T> {
        let files = self.0.clone();
        run_blocking(move || work(&files)).await.map_err(io::Error::other)?
    }
}

impl Inner {
    fn path(&self, id: PictureId) -> PathBuf {
        self.folder.join(id.to_string())
    }

    fn hash(&self, id: PictureId) -> io::Result<[u8; 32]> {
        let file = File::open(self.path(id))?;
        let version = Version::of(&file.metadata()?);
        if let Some(hash) = self.hashes.get(id, version) {
            return Ok(hash);
        }

        let hash = blake3::Hasher::new().update_reader(file)?.finalize().into();
        self.hashes.insert(id, version, hash);
        Ok(hash)
    }

    fn write(&self, id: PictureId, content: &[u8]) -> io::Result<()> {
        let _writing = self.writing.lock().unwrap_or_else(PoisonError::into_inner);
        self.hashes.forget(id);
        let path = self.path(id);
        private_file::write_bytes(&path, content).inspect_err(|_| {
            // A full disk needs the room. What stays nevertheless is removed at the next start.
            let _ = fs::remove_file(private_file::unfinished(&path));
        })
    }
}

/// Copies the pictures in a folder into a data directory, and returns how many there are. Blocks.
pub fn copy_pictures(from: &Path, data_dir: &Path) -> io::Result<usize> {
    let (files, mut copied) = (PictureFiles::open(data_dir)?, 0);
    for entry in fs::read_dir(from)? {
        let entry = entry?;
        if let Some(id) = picture_of(&entry) {
            files.0.write(id, &fs::read(entry.path())?)?;
            copied += 1;
        }
    }
    Ok(copied)
}

/// The pictures that have a file in a data directory, which is not changed. Blocks.
pub fn pictures_in(data_dir: &Path) -> io::Result<Vec<PictureId>> {
    let entries = match fs::read_dir(data_dir.join(PICTURES_FOLDER)) {
        Ok(entries) => entries,
        Err(error) if error.kind() == ErrorKind::NotFound => return Ok(Vec::new()),
        Err(error) => return Err(error),
    };

    let mut ids = Vec::new();
    for entry in entries {
        ids.extend(picture_of(&entry?));
    }
    ids.sort();
    Ok(ids)
}

/// The picture of a file; `None` for any other file.
fn picture_of(entry: &DirEntry) -> Option<PictureId> {
    entry.file_name().to_str()?.parse().ok()
}

fn read_size(path: &Path, size: Size) -> io::Result<Bytes> {
    let (file, mut head) = (File::open(path)?, [0; HEAD_BYTES]);
    file.read_exact_at(&mut head, 0)?;
    let range = find_size(&head, size).filter(|range| range.end <= CONTENT_MAX).ok_or(ErrorKind::InvalidData)?;
    let mut jpeg = vec![0; range.len()];
    file.read_exact_at(&mut jpeg, range.start as u64)?;
    Ok(jpeg.into())
}

/// `None` if there is no file, or a damaged one: the other nodes have it, too.
fn if_whole(id: PictureId, read: io::Result<Bytes>) -> io::Result<Option<Bytes>> {
    match read {
        Ok(bytes) => Ok(Some(bytes)),
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        Err(error) if matches!(error.kind(), ErrorKind::InvalidData | ErrorKind::UnexpectedEof) => {
            tracing::error!(%id, "the file of a picture is damaged");
            Ok(None)
        }
        Err(error) => Err(error),
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;
    use std::os::unix::fs::PermissionsExt;
    use std::sync::atomic::AtomicBool;

    use futures_util::FutureExt;

    use super::*;

    const ID: PictureId = PictureId::from_u128(1);

    /// The widths 160 and 480, and a preview.
    fn content() -> Bytes {
        join_sizes(&[vec![1; 10], vec![2; 20], vec![], vec![], vec![3; 30]]).into()
    }

    fn hash() -> [u8; 32] {
        blake3::hash(&content()).into()
    }

    #[test]
    fn each_size_is_found_by_the_head_of_the_file() {
        let content = content();
        let found = |size: &str| find_size(&content, Size::parse(size).unwrap()).map(|range| content[range].to_vec());
        for (size, jpeg) in
            [("160", vec![1; 10]), ("480", vec![2; 20]), ("1600", vec![2; 20]), ("preview", vec![3; 30])]
        {
            assert_eq!(found(size), Some(jpeg), "{size}");
        }
        assert!(["", "161", "+160", "0160", "Preview"].iter().all(|text| Size::parse(text).is_none()));
        assert_eq!(find_size(&content, Size::Width(161)), None);
        assert_eq!(find_size(&content[..HEAD_BYTES - 1], Size::Preview), None, "it is cut off");
        assert_eq!(find_size(&[b'?'; HEAD_BYTES], Size::Preview), None, "it is something else");
        assert_eq!(find_size(&join_sizes(&Default::default()), Size::Preview), None, "it has no picture");
    }

    #[tokio::test]
    async fn file_is_private_and_an_interrupted_or_damaged_one_does_not_count() {
        let dir = tempfile::tempdir().unwrap();
        let files = PictureFiles::open(dir.path()).unwrap();
        assert_eq!(files.read(ID, Size::Preview).await.unwrap(), None);
        files.write(ID, content()).await.unwrap();
        assert_eq!(files.read(ID, Size::Preview).await.unwrap().as_deref(), Some(&[3; 30][..]));
        let path = dir.path().join(PICTURES_FOLDER).join(ID.to_string());
        assert_eq!(fs::metadata(&path).unwrap().permissions().mode() & 0o777, private_file::OWNER_ONLY);
        let unfinished = private_file::unfinished(&path);
        fs::write(&unfinished, "LDP1").unwrap();
        let listed = files.list().await.unwrap();
        assert_eq!(listed.iter().map(|file| (file.id, file.bytes)).collect::<Vec<_>>(), [(ID, 84)]);
        assert!(listed[0].written_at.day() > 0);

        let files = PictureFiles::open(dir.path()).unwrap();
        assert!(!unfinished.exists());
        assert_eq!(files.read_all(ID).await.unwrap(), Some(content()));
        fs::write(&path, &content()[..60]).unwrap();
        assert_eq!(files.read(ID, Size::Preview).await.unwrap(), None);
        for _ in 0..2 {
            files.remove(ID).await.unwrap();
        }
        assert_eq!(files.list().await.unwrap(), []);
    }

    #[tokio::test]
    async fn pictures_are_copied_and_other_files_are_not() {
        let (backup, data_dir) = (tempfile::tempdir().unwrap(), tempfile::tempdir().unwrap());
        fs::write(backup.path().join(ID.to_string()), content()).unwrap();
        fs::write(backup.path().join("notes.txt"), "anything").unwrap();
        assert_eq!(copy_pictures(backup.path(), data_dir.path()).unwrap(), 1);
        let files = PictureFiles::open(data_dir.path()).unwrap();
        assert_eq!(files.read_all(ID).await.unwrap(), Some(content()));
        assert_eq!(files.list().await.unwrap().len(), 1);
    }

    /// Three voters in one process. Those in `down` do not respond.
    struct Nodes {
        files: BTreeMap<u64, PictureFiles>,
        down: Mutex<Vec<u64>>,
        /// Of each node.
        is_disk_full: AtomicBool,
    }

    impl Nodes {
        fn new(dir: &Path) -> Arc<Nodes> {
            let files = (1..=3).map(|node| {
                let data_dir = dir.join(node.to_string());
                fs::create_dir(&data_dir).unwrap();
                (node, PictureFiles::open(&data_dir).unwrap())
            });
            let nodes =
                Arc::new(Nodes { files: files.collect(), down: Mutex::default(), is_disk_full: AtomicBool::default() });
            for (own, files) in &nodes.files {
                files.set_peers(Arc::new(Others { own: *own, nodes: nodes.clone() }));
            }
            nodes
        }

        fn set_down(&self, down: &[u64]) {
            *self.down.lock().unwrap() = down.to_vec();
        }

        fn reach(&self, node: u64) -> Option<&PictureFiles> {
            let is_down = self.down.lock().unwrap().contains(&node);
            self.files.get(&node).filter(|_| !is_down)
        }

        async fn owners(&self) -> Vec<u64> {
            let mut owners = Vec::new();
            for (node, files) in &self.files {
                owners.extend(files.read_all(ID).await.unwrap().map(|_| *node));
            }
            owners
        }
    }

    /// The nodes as one of them sees the others.
    struct Others {
        own: u64,
        nodes: Arc<Nodes>,
    }

    impl KeyPeers for Others {
        fn others(&self) -> Vec<(u64, bool)> {
            self.nodes.files.keys().filter(|node| **node != self.own).map(|node| (*node, true)).collect()
        }

        fn is_voter(&self) -> bool {
            true
        }

        fn exchange(&self, _: u64, _: String) -> BoxFuture<'_, Option<String>> {
            std::future::ready(None).boxed()
        }
    }

    impl PicturePeers for Others {
        fn store(&self, node: u64, id: PictureId, content: Bytes) -> BoxFuture<'_, bool> {
            async move {
                let Some(files) = self.nodes.reach(node) else { return false };
                files.write(id, content).await.is_ok()
            }
            .boxed()
        }

        fn find(&self, node: u64, id: PictureId) -> BoxFuture<'_, Option<Option<Bytes>>> {
            async move { self.nodes.reach(node)?.read_all(id).await.ok() }.boxed()
        }

        fn is_disk_full(&self) -> bool {
            self.nodes.is_disk_full.load(Ordering::Relaxed)
        }
    }

    #[tokio::test]
    async fn picture_is_on_a_majority_and_the_third_node_fetches_it_later() {
        let dir = tempfile::tempdir().unwrap();
        let nodes = Nodes::new(dir.path());
        let files = |node: u64| &nodes.files[&node];
        nodes.set_down(&[3]);
        files(1).write_on_majority(ID, content()).await.unwrap();
        assert_eq!(nodes.owners().await, [1, 2]);
        nodes.set_down(&[1]);
        assert_eq!(files(3).fetch(ID, hash()).await.unwrap(), Some(content()));
        assert_eq!(nodes.owners().await, [1, 2, 3]);
    }

    #[tokio::test]
    async fn minority_is_not_enough() {
        let dir = tempfile::tempdir().unwrap();
        let nodes = Nodes::new(dir.path());
        nodes.set_down(&[2, 3]);
        let written = nodes.files[&1].write_on_majority(ID, content()).await;
        assert!(matches!(written, Err(PictureFileError::NoQuorum)));
        let other = PictureId::from_u128(2);
        assert!(matches!(nodes.files[&1].fetch(other, hash()).await, Err(PictureFileError::NoQuorum)));
        nodes.set_down(&[3]);
        assert_eq!(nodes.files[&1].fetch(other, hash()).await.unwrap(), None, "the other one lacks it");
    }

    #[tokio::test]
    async fn content_with_a_wrong_hash_is_not_kept() {
        let dir = tempfile::tempdir().unwrap();
        let nodes = Nodes::new(dir.path());
        nodes.files[&2].write(ID, Bytes::from_static(b"LDP1, but damaged")).await.unwrap();
        assert_eq!(nodes.files[&1].fetch(ID, hash()).await.unwrap(), None);
        assert_eq!(nodes.owners().await, [2]);
        nodes.files[&3].write(ID, content()).await.unwrap();
        assert_eq!(nodes.files[&1].fetch(ID, hash()).await.unwrap(), Some(content()), "it asks on");
    }

    #[tokio::test]
    async fn pictures_leave_room_for_the_log() {
        let dir = tempfile::tempdir().unwrap();
        let nodes = Nodes::new(dir.path());
        nodes.files[&2].write(ID, content()).await.unwrap();
        nodes.is_disk_full.store(true, Ordering::Relaxed);
        let is_refused = |error| matches!(error, PictureFileError::Io(why) if why.kind() == ErrorKind::StorageFull);
        assert!(is_refused(nodes.files[&1].fetch(ID, hash()).await.unwrap_err()));
        assert!(is_refused(nodes.files[&3].write_on_majority(ID, content()).await.unwrap_err()));
        assert_eq!(nodes.owners().await, [2]);
        nodes.is_disk_full.store(false, Ordering::Relaxed);
        assert_eq!(nodes.files[&1].fetch(ID, hash()).await.unwrap(), Some(content()));
    }
}
