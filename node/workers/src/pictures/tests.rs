//! Pictures of an in-memory backend, with files of two nodes.

use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use std::sync::atomic::AtomicUsize;

use axum::response::IntoResponse;
use http::StatusCode;
use livedrop_blob_store::address_keys::KeyPeers;
use livedrop_blob_store::pictures::{PicturePeers, Size};
use livedrop_consensus::backend::{Backend, read_state};
use livedrop_consensus::clock;
use livedrop_domain::catalogue::pictures::{
    self, Add, Command, Confirm, PENDING_MS, Picture, PictureState, REMOVING_MS, UNUSED_MS,
};
use livedrop_fakes::{CREATOR, FakeBackend};
use livedrop_harness::photos::photo;
use tempfile::TempDir;

use super::*;
use livedrop_fakes::stub_server::StubServer;

const ID: PictureId = PictureId::from_u128(1);

fn on_nodes() -> livedrop_config::Pictures {
    livedrop_config::Pictures {
        store: PictureStore::Nodes,
        quota_bytes: 1 << 30,
        cache_bytes: 0,
        conversion_timeout_ms: 30_000,
        s3_url: String::new(),
        s3_bucket: String::new(),
        s3_region: "us-east-1".to_owned(),
        s3_keys_file: String::new(),
    }
}

pub(super) fn in_bucket(url: &str, keys_file: &Path) -> livedrop_config::Pictures {
    livedrop_config::Pictures {
        store: PictureStore::S3,
        s3_url: url.to_owned(),
        s3_bucket: "shop".to_owned(),
        s3_keys_file: keys_file.display().to_string(),
        ..on_nodes()
    }
}

/// A node, with its data directory.
struct Node {
    pictures: Pictures,
    dir: TempDir,
}

impl Node {
    fn new(config: impl FnOnce(&Path) -> livedrop_config::Pictures) -> Node {
        let dir = tempfile::tempdir().unwrap();
        std::fs::write(dir.path().join("keys"), "id\nsecret\n").unwrap();
        let files = PictureFiles::open(dir.path()).unwrap();
        let config = config(&dir.path().join("keys"));
        Node { pictures: Pictures::open(&config, files, Converter::Here).unwrap(), dir }
    }

    async fn has(&self, id: PictureId) -> bool {
        self.pictures.files().read(id, Size::Preview).await.unwrap().is_some()
    }
}

/// The only other node, which may be down. Counts what it is asked.
struct Peer {
    files: Option<PictureFiles>,
    asked: Arc<AtomicUsize>,
}

impl KeyPeers for Peer {
    fn others(&self) -> Vec<(u64, bool)> {
        vec![(2, true)]
    }

    fn is_voter(&self) -> bool {
        true
    }

    fn exchange(&self, _: u64, _: String) -> BoxFuture<'_, Option<String>> {
        std::future::ready(None).boxed()
    }
}

impl PicturePeers for Peer {
    fn store(&self, _: u64, _: PictureId, _: Bytes) -> BoxFuture<'_, bool> {
        std::future::ready(false).boxed()
    }

    fn find(&self, _: u64, id: PictureId) -> BoxFuture<'_, Option<Option<Bytes>>> {
        self.asked.fetch_add(1, Ordering::Relaxed);
        async move { Some(self.files.as_ref()?.read_all(id).await.unwrap()) }.boxed()
    }

    fn is_disk_full(&self) -> bool {
        false
    }
}

/// A creator whose pictures can be stored, at the time of the files.
fn backend() -> Arc<FakeBackend> {
    let backend = FakeBackend::at(clock::now());
    backend.add_product();
    Arc::new(backend)
}

fn add(backend: &FakeBackend, id: PictureId, file: Option<PictureFile>) {
    backend.execute(Command::Add(Add { id, creator_id: CREATOR, file, quota_bytes: 1 << 30 }));
}

/// Uploads a photo through a node.
async fn upload(backend: &FakeBackend, node: &Node) {
    let converted = node.pictures.convert(CREATOR, photo(1, 200, 150).into()).await.unwrap();
    add(backend, ID, Some(converted.file));
    node.pictures.store(ID, &converted).await.unwrap();
    backend.execute(Command::Confirm(Confirm { id: ID }));
}

fn row(backend: &FakeBackend) -> Option<Picture> {
    read_state(backend, |view| pictures::get(view, ID)).unwrap().value
}

#[tokio::test]
async fn a_node_fetches_what_it_lacks_before_it_is_ready() {
    let (backend, [source, node]) = (backend(), [(); 2].map(|()| Node::new(|_| on_nodes())));
    upload(&backend, &source).await;
    let asked = Arc::new(AtomicUsize::new(0));
    let worker = PictureWorker::new(backend.clone(), node.pictures.clone());
    let silent = Node::new(|_| on_nodes());
    silent.pictures.files().set_peers(Arc::new(Peer { files: None, asked: asked.clone() }));
    assert!(!PictureWorker::new(backend.clone(), silent.pictures.clone()).sweep().await.unwrap());
    assert!(silent.pictures.problem().is_some(), "no other node responds");

    asked.store(0, Ordering::Relaxed);
    let files = Some(source.pictures.files().clone());
    node.pictures.files().set_peers(Arc::new(Peer { files, asked: asked.clone() }));
    assert!(node.pictures.problem().is_some());
    assert!(worker.sweep().await.unwrap());
    assert_eq!((node.pictures.problem(), node.has(ID).await), (None, true));

    let path = node.dir.path().join("pictures").join(ID.to_string());
    std::fs::write(&path, "cut").unwrap();
    assert!(worker.sweep().await.unwrap() && node.has(ID).await, "a damaged file is replaced");

    // Two visitors want the same picture.
    std::fs::remove_file(path).unwrap();
    asked.store(0, Ordering::Relaxed);
    let file = row(&backend).unwrap().file.unwrap();
    let (one, other) = tokio::join!(node.pictures.fetch(ID, &file), node.pictures.fetch(ID, &file));
    assert_eq!((one.unwrap(), other.unwrap(), asked.load(Ordering::Relaxed)), (true, true, 1));
}

#[tokio::test]
async fn a_damaged_file_of_the_right_size_is_missing_until_it_is_restored() {
    let backend = backend();
    let node = Node::new(|_| on_nodes());
    let worker = PictureWorker::new(backend.clone(), node.pictures.clone());
    upload(&backend, &node).await;
    let path = node.dir.path().join("pictures").join(ID.to_string());
    let whole = std::fs::read(&path).unwrap();

    for (second, (content, missing)) in
        (1..).zip([(&whole, vec![]), (&vec![0; whole.len()], vec![ID]), (&whole, vec![])])
    {
        std::fs::write(&path, content).unwrap();
        // The clock of a file system may not tick between two writes.
        std::fs::File::open(&path).unwrap().set_modified(std::time::UNIX_EPOCH + Duration::from_secs(second)).unwrap();
        assert!(worker.sweep().await.unwrap());
        assert_eq!(*node.pictures.files().missing(), missing);
    }
}

#[tokio::test]
async fn a_picture_that_nothing_shows_is_deleted_after_a_day() {
    let (backend, node, mut removed) = (backend(), Node::new(|_| on_nodes()), Vec::new());
    let worker = PictureWorker::new(backend.clone(), node.pictures.clone());
    upload(&backend, &node).await;
    let applied = backend.applied();
    worker.clean_due(&mut removed).await.unwrap();
    assert_eq!(backend.applied(), applied, "nothing is due, so nothing is proposed");

    backend.advance(UNUSED_MS);
    worker.clean_due(&mut removed).await.unwrap();
    assert_eq!(row(&backend).unwrap().state, PictureState::Removing);
    worker.clean_due(&mut removed).await.unwrap();
    assert_eq!((row(&backend), &removed[..]), (None, &[][..]));
    assert!(worker.sweep().await.unwrap() && !node.has(ID).await);
}

#[tokio::test]
async fn what_is_in_a_bucket_is_deleted_there_until_that_succeeds() {
    let failure = [StatusCode::SERVICE_UNAVAILABLE.into_response()];
    let stub = StubServer::start(failure, Some(|| StatusCode::NO_CONTENT.into_response())).await;
    let (backend, node, mut removed) = (backend(), Node::new(|keys| in_bucket(&stub.url, keys)), Vec::new());
    let worker = PictureWorker::new(backend.clone(), node.pictures.clone());
    // A browser gets an address for it, and closes.
    add(&backend, ID, None);
    assert!(node.pictures.upload_url(ID, 9, backend.now()).unwrap().starts_with(&stub.url));
    backend.advance(PENDING_MS);
    worker.clean_due(&mut removed).await.unwrap();
    assert_eq!(removed, [], "the bucket does not respond");
    backend.advance(REMOVING_MS);
    worker.clean_due(&mut removed).await.unwrap();
    worker.clean_due(&mut removed).await.unwrap();
    assert_eq!(row(&backend), None);
    let lines: Vec<String> = stub.requests().into_iter().map(|request| request.line).collect();
    let paths: Vec<&str> = lines.iter().filter_map(|line| line.split('?').next()).collect();
    let (upload, picture) = (format!("DELETE /shop/uploads/{ID}"), format!("DELETE /shop/pictures/{ID}"));
    assert_eq!(paths, [&upload, &upload, &picture]);
}

#[tokio::test]
async fn copies_of_pictures_in_a_bucket_are_limited() {
    let stub = StubServer::start([], Some(|| StatusCode::OK.into_response())).await;
    let node = Node::new(|keys| in_bucket(&stub.url, keys));
    let backend = backend();
    upload(&backend, &node).await;
    assert!(node.has(ID).await, "its creator looks at it next");
    assert!(PictureWorker::new(backend, node.pictures.clone()).sweep().await.unwrap());
    assert!(!node.has(ID).await, "the configuration allows no copies");
}

#[tokio::test]
async fn a_conversion_is_given_up_after_the_configured_time() {
    let dir = tempfile::tempdir().unwrap();
    // Within the default limit it would end without output, which means a file that cannot be read.
    let program = dir.path().join("slow");
    std::fs::write(&program, "#!/bin/sh\nexec /bin/sleep 20\n").unwrap();
    std::fs::set_permissions(&program, PermissionsExt::from_mode(0o755)).unwrap();
    let config = livedrop_config::Pictures { conversion_timeout_ms: 50, ..on_nodes() };
    let files = PictureFiles::open(dir.path()).unwrap();
    let pictures = Pictures::open(&config, files, Converter::Process(program)).unwrap();
    assert!(matches!(pictures.convert(CREATOR, Bytes::new()).await, Err(PictureError::Unavailable(_))));
}
