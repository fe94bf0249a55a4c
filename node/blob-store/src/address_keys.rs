//! The keys of delivery addresses, and of the mail addresses of invited people. Log, state, snapshots and backups have
//! the addresses as ciphertext only.
//!
//! A key is named by the day on which it ends. When that day is over, the leader encrypts addresses that are still
//! needed with a later key, and a log entry commands every node to destroy the old ones. From then on no copy of the
//! old ciphertext can be read, wherever it is.
//!
//! The keys are in a file of each node and never in the log, which is copied and backed up. So the nodes exchange them:
//! - Any node creates a key, with a random secret. Nothing must be agreed, and a day can have several.
//! - A key encrypts nothing before a majority of the voters has it on the disk.
//! - A node that lacks a key asks the others. If a majority lacks it too, it was destroyed.

use std::collections::{BTreeMap, BTreeSet};
use std::fs::{self, File, OpenOptions};
use std::io::{self, ErrorKind, Read};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, OnceLock, PoisonError};
use std::time::{Duration, Instant};

use arc_swap::ArcSwap;
use aws_lc_rs::aead::{AES_256_GCM, Aad, NONCE_LEN, Nonce, RandomizedNonceKey};
use futures_util::StreamExt;
use futures_util::future::BoxFuture;
use futures_util::stream::FuturesUnordered;
use livedrop_domain::selling::shipping::SealedAddress;
use livedrop_store::run_blocking;
use tokio::sync::Mutex as AsyncMutex;

use crate::private_file;
use livedrop_serializers::format::{hex, unhex};

/// The file in a data directory: a line for each key, with the day, the id and the secret.
pub const ADDRESS_KEYS_FILE: &str = "address.keys";
/// How long a request waits for a majority.
const MAJORITY_TIMEOUT: Duration = Duration::from_secs(1);
/// A key that a majority lacks is not searched again before this pause.
const SEARCH_PAUSE: Duration = Duration::from_secs(10);

type KeyId = [u8; 8];
/// The last day of a key, and its id.
pub type KeyName = (u32, KeyId);
type Secret = [u8; 32];

/// The keys of this node. Cheap to clone.
#[derive(Clone)]
pub struct AddressKeys(Arc<Inner>);

struct Inner {
    /// `None` in tests, which keep the keys in memory.
    data_dir: Option<PathBuf>,
    keep_days: u32,
    peers: OnceLock<Arc<dyn KeyPeers>>,
    ring: ArcSwap<KeyRing>,
    /// Held while the file and `ring` change.
    changing: Mutex<()>,
    /// Held while a key is created, so that the first orders of a day share one.
    creating: AsyncMutex<()>,
    /// The keys that a majority lacks, and when it was asked.
    missing: AsyncMutex<BTreeMap<KeyName, Instant>>,
    /// The keys that the state needed at the last search, and that no node gave.
    lost: ArcSwap<Vec<KeyName>>,
}

#[derive(Debug, thiserror::Error)]
pub enum KeyError {
    #[error("no majority of the nodes responds")]
    NoQuorum,
    #[error("the disk of this node has not written the address keys in time")]
    SlowDisk,
    #[error("the file of address keys cannot be written")]
    Io(#[from] io::Error),
}

/// The other members of the cluster.
pub trait KeyPeers: Send + Sync + 'static {
    /// The other members, and whether each votes.
    fn others(&self) -> Vec<(u64, bool)>;

    fn is_voter(&self) -> bool;

    /// Sends `text` and returns the keys of that node.
    fn exchange(&self, node: u64, text: String) -> BoxFuture<'_, Option<String>>;
}

impl AddressKeys {
    /// Reads the file, if there is one, without keys of days before `first_day`. Damaged lines are logged and left out:
    /// other nodes have them. Blocks.
    pub fn open(data_dir: &Path, keep_days: u32, first_day: u32) -> io::Result<AddressKeys> {
        let path = data_dir.join(ADDRESS_KEYS_FILE);
        // An interrupted change may have left keys here that were destroyed since.
        let unfinished = private_file::unfinished(&path);
        if let Some(file) = open_existing(&unfinished)? {
            erase(file)?;
            fs::remove_file(&unfinished)?;
        }
        let text = read_file(data_dir)?;
        let mut ring = KeyRing { keys: parse(&text), ..KeyRing::default() };
        ring.destroy_before(first_day);
        if ring.to_text() != text {
            write_keys(data_dir, &ring.to_text())?;
        } else if !text.is_empty() {
            private_file::protect(&path)?;
        }
        Ok(AddressKeys::new(Some(data_dir.to_owned()), keep_days, ring))
    }

    /// Without a file and other nodes, for tests; keeps addresses for 90 days.
    pub fn in_memory() -> AddressKeys {
        AddressKeys::new(None, 90, KeyRing::default())
    }

    fn new(data_dir: Option<PathBuf>, keep_days: u32, ring: KeyRing) -> Self {
        AddressKeys(Arc::new(Inner {
            data_dir,
            keep_days,
            peers: OnceLock::new(),
            ring: ArcSwap::from_pointee(ring),
            changing: Mutex::new(()),
            creating: AsyncMutex::new(()),
            missing: AsyncMutex::default(),
            lost: ArcSwap::default(),
        }))
    }

    /// The first call counts. Without it this node is the only member.
    pub fn set_peers(&self, peers: Arc<dyn KeyPeers>) {
        let _ = self.0.peers.set(peers);
    }

    /// How many days an address is kept after its order was sent.
    pub fn keep_days(&self) -> u32 {
        self.0.keep_days
    }

    /// The number of keys.
    pub fn count(&self) -> usize {
        self.0.ring.load().keys.len()
    }

    pub fn names(&self) -> BTreeSet<KeyName> {
        self.0.ring.load().keys.keys().copied().collect()
    }

    pub fn has(&self, name: KeyName) -> bool {
        self.0.ring.load().keys.contains_key(&name)
    }

    /// The keys that were searched for in vain, and that this node still lacks.
    pub fn lost(&self) -> Vec<KeyName> {
        self.0.lost.load().iter().copied().filter(|name| !self.has(*name)).collect()
    }

    pub fn set_lost(&self, names: Vec<KeyName>) {
        self.0.lost.store(Arc::new(names));
    }

    /// The earliest last day of a key.
    pub fn earliest_day(&self) -> Option<u32> {
        self.0.ring.load().keys.first_key_value().map(|((day, _), _)| *day)
    }

    /// Encrypts with a key that ends on `day`, or on the first day whose keys were not destroyed. That one is later if
    /// the clock of a leader was far ahead, and addresses must be accepted nevertheless. `owner` is the id of the order
    /// or invitation: only with it the address can be decrypted.
    pub async fn seal(&self, owner: [u8; 16], day: u32, plain: &[u8]) -> Result<SealedAddress, KeyError> {
        let day = day.max(self.0.ring.load().first_day);
        let shared = self.0.ring.load().shared_key(day);
        let (key_id, secret) = match shared {
            Some(key) => key,
            None => self.within_deadline(self.create_key(day)).await?,
        };
        let mut ciphertext = plain.to_vec();
        let nonce = cipher(&secret).seal_in_place_append_tag(Aad::from(owner), &mut ciphertext);
        let nonce = nonce.expect("an address is short enough to be encrypted");
        let nonce: &[u8; NONCE_LEN] = nonce.as_ref();
        Ok(SealedAddress { day, key_id, sealed: [&nonce[..], &ciphertext[..]].concat() })
    }

    /// Decrypts an address. `None`: no majority has its key any more.
    pub async fn unseal(&self, owner: [u8; 16], address: &SealedAddress) -> Result<Option<Vec<u8>>, KeyError> {
        let name = (address.day, address.key_id);
        let mut secret = self.0.ring.load().get(name);
        if secret.is_none() && address.day >= self.0.ring.load().first_day {
            self.within_deadline(self.search(name)).await?;
            secret = self.0.ring.load().get(name);
        }
        Ok(secret.and_then(|secret| decrypt(&secret, owner, &address.sealed)))
    }

    /// Adds the keys in `text` that are not over, and returns all keys of this node. They are on the disk then.
    pub async fn merge(&self, text: String) -> io::Result<String> {
        self.change(move |ring| {
            ring.add(parse(&text));
            ring.to_text()
        })
        .await
    }

    /// Exchanges keys with every member that responds. Returns `false` if these are no majority.
    pub async fn exchange(&self) -> bool {
        let shared = self.share(true).await;
        if let Err(KeyError::Io(error)) = &shared {
            tracing::error!(%error, "the address keys of other nodes cannot be written");
        }
        !matches!(shared, Err(KeyError::NoQuorum))
    }

    /// Exchanges keys with one member, and returns those that it has on its disk. `None`: it does not respond.
    pub async fn exchange_with(&self, node: u64) -> io::Result<Option<BTreeSet<KeyName>>> {
        let Some(peers) = self.0.peers.get() else { return Ok(None) };
        let own = self.0.ring.load().to_text();
        let Some(theirs) = peers.exchange(node, own).await else { return Ok(None) };

        let names = parse(&theirs).into_keys().collect();
        self.merge(theirs).await?;
        Ok(Some(names))
    }

    /// All keys that a majority has, for backups.
    pub async fn export(&self) -> Result<String, KeyError> {
        self.share(false).await?;
        Ok(self.0.ring.load().to_text())
    }

    /// Destroys the keys of days before `first_day`, and remembers it for [`merge`](Self::merge). Returns how many
    /// there were.
    pub async fn destroy_before(&self, first_day: u32) -> io::Result<usize> {
        self.change(move |ring| ring.destroy_before(first_day)).await
    }

    async fn within_deadline<T>(&self, work: impl Future<Output = Result<T, KeyError>>) -> Result<T, KeyError> {
        if let Ok(result) = tokio::time::timeout(MAJORITY_TIMEOUT, work).await {
            return result;
        }
        let is_writing = self.0.changing.try_lock().is_err();
        Err(if is_writing { KeyError::SlowDisk } else { KeyError::NoQuorum })
    }

    /// Returns a key for `day` that a majority has.
    async fn create_key(&self, day: u32) -> Result<(KeyId, Secret), KeyError> {
        let _creating = self.0.creating.lock().await;
        let shared = self.0.ring.load().shared_key(day);
        if let Some(key) = shared {
            return Ok(key);
        }
        self.change(move |ring| {
            // Another node may have created one.
            if !ring.keys.keys().any(|(last, _)| *last == day) {
                ring.add(BTreeMap::from([new_key(day)]));
            }
        })
        .await?;
        self.share(false).await?;
        self.0.ring.load().shared_key(day).ok_or(KeyError::NoQuorum)
    }

    /// Asks a majority for a key, unless that was done a moment ago.
    async fn search(&self, name: KeyName) -> Result<(), KeyError> {
        let mut missing = self.0.missing.lock().await;
        missing.retain(|_, asked_at| asked_at.elapsed() < SEARCH_PAUSE);
        if self.0.ring.load().get(name).is_none() && !missing.contains_key(&name) {
            self.share(false).await?;
            missing.insert(name, Instant::now());
        }
        Ok(())
    }

    /// Exchanges keys with all members that respond, or only until a majority of the voters has responded.
    async fn share(&self, with_all: bool) -> Result<(), KeyError> {
        let (mut own, mut voters, mut lists) = (1, 1, Vec::new());
        let mut answered = own;
        if let Some(peers) = self.0.peers.get() {
            let (others, text) = (peers.others(), self.0.ring.load().to_text());
            own = usize::from(peers.is_voter());
            voters = own + others.iter().filter(|(_, votes)| *votes).count();
            let call = |(node, votes): (u64, bool)| {
                let keys = peers.exchange(node, text.clone());
                async move { (votes, keys.await) }
            };
            let mut calls: FuturesUnordered<_> = others.into_iter().map(call).collect();
            answered = own;
            while with_all || 2 * answered <= voters {
                let Some((votes, keys)) = calls.next().await else { break };
                if let Some(keys) = keys {
                    answered += usize::from(votes);
                    lists.push((votes, parse(&keys)));
                }
            }
        }
        self.change(move |ring| ring.add_lists(lists, own, voters)).await?;
        if 2 * answered > voters { Ok(()) } else { Err(KeyError::NoQuorum) }
    }

    /// Changes the keys, in the file first. The change is completed even if the caller goes away.
    async fn change<T: Send + 'static>(
        &self,
        change: impl FnOnce(&mut KeyRing) -> T + Send + 'static,
    ) -> io::Result<T> {
        let keys = self.clone();
        let changed = run_blocking(move || -> io::Result<T> {
            let _changing = keys.0.changing.lock().unwrap_or_else(PoisonError::into_inner);
            let mut ring = KeyRing::clone(&keys.0.ring.load());

            // Keys count as stored only if the file has them. It may be damaged, or an operator may have added some.
            let data_dir = keys.0.data_dir.as_deref();
            let stored = data_dir.map(read_file).transpose()?.unwrap_or_default();
            ring.add(parse(&stored));

            let result = change(&mut ring);
            if let Some(data_dir) = data_dir
                && ring.to_text() != stored
            {
                write_keys(data_dir, &ring.to_text())?;
            }
            keys.0.ring.store(Arc::new(ring));
            Ok(result)
        });
        changed.await.map_err(io::Error::other)?
    }
}

#[derive(Clone, Default)]
struct KeyRing {
    keys: BTreeMap<KeyName, Secret>,
    /// Those that a majority of the voters has on the disk.
    shared: BTreeSet<KeyName>,
    /// Keys of earlier days were destroyed.
    first_day: u32,
}

impl KeyRing {
    fn get(&self, name: KeyName) -> Option<Secret> {
        self.keys.get(&name).copied()
    }

    fn shared_key(&self, day: u32) -> Option<(KeyId, Secret)> {
        let name = self.shared.range((day, KeyId::default())..).next().filter(|(last, _)| *last == day)?;
        Some((name.1, self.get(*name)?))
    }

    /// Adds keys that are not over.
    fn add(&mut self, keys: BTreeMap<KeyName, Secret>) {
        self.keys.extend(keys.into_iter().filter(|((day, _), _)| *day >= self.first_day));
    }

    /// Adds the keys of other nodes, each list with whether its node votes, and notes which ones a majority of `voters`
    /// has. `own` is 1 if this node votes.
    fn add_lists(&mut self, lists: Vec<(bool, BTreeMap<KeyName, Secret>)>, own: usize, voters: usize) {
        for (_, keys) in &lists {
            self.add(keys.clone());
        }
        let others = |name: &KeyName| lists.iter().filter(|(votes, keys)| *votes && keys.contains_key(name)).count();
        self.shared.extend(self.keys.keys().filter(|name| 2 * (own + others(name)) > voters));
    }

    /// Removes the keys of earlier days, and returns how many there were.
    fn destroy_before(&mut self, first_day: u32) -> usize {
        let before = self.keys.len();
        self.first_day = self.first_day.max(first_day);
        self.keys.retain(|(day, _), _| *day >= self.first_day);
        self.shared.retain(|(day, _)| *day >= self.first_day);
        before - self.keys.len()
    }

    fn to_text(&self) -> String {
        let line = |((day, id), secret): (&KeyName, &Secret)| format!("{day} {} {}\n", hex(id), hex(secret));
        self.keys.iter().map(line).collect()
    }
}

/// The number of keys in a copy of a node's file.
pub fn count_keys(text: &str) -> usize {
    parse(text).len()
}

/// The keys in a data directory, which is not changed. Blocks.
pub fn keys_in(data_dir: &Path) -> io::Result<Vec<KeyName>> {
    Ok(parse(&read_file(data_dir)?).into_keys().collect())
}

fn read_file(data_dir: &Path) -> io::Result<String> {
    match fs::read(data_dir.join(ADDRESS_KEYS_FILE)) {
        Ok(bytes) => Ok(String::from_utf8_lossy(&bytes).into_owned()),
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(String::new()),
        Err(error) => Err(error),
    }
}

/// Replaces the file in a data directory. Blocks.
pub fn write_keys(data_dir: &Path, text: &str) -> io::Result<()> {
    let path = data_dir.join(ADDRESS_KEYS_FILE);
    let old = open_existing(&path)?;
    private_file::write(&path, text)?;
    // Its bytes would stay on the disk until the space is used again, with keys that are destroyed now.
    old.map_or(Ok(()), erase)
}

fn open_existing(path: &Path) -> io::Result<Option<File>> {
    match OpenOptions::new().write(true).open(path) {
        Ok(file) => Ok(Some(file)),
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        Err(error) => Err(error),
    }
}

/// Overwrites a file with zeros.
fn erase(mut file: File) -> io::Result<()> {
    let bytes = file.metadata()?.len();
    io::copy(&mut io::repeat(0).take(bytes), &mut file)?;
    file.sync_all()
}

/// Parses lines of keys, and logs those that are damaged.
fn parse(text: &str) -> BTreeMap<KeyName, Secret> {
    let keys = text.lines().enumerate().filter_map(|(number, line)| {
        let key = parse_line(line);
        if key.is_none() {
            tracing::warn!(line = number + 1, "an address key is damaged and left out");
        }
        key
    });
    keys.collect()
}

fn parse_line(line: &str) -> Option<(KeyName, Secret)> {
    let [day, id, secret] = line.split(' ').collect::<Vec<_>>()[..] else { return None };
    let (id, secret): (KeyId, Secret) = (unhex(id)?, unhex(secret)?);
    let day = day.parse().ok()?;
    (id == id_of(day, &secret)).then_some(((day, id), secret))
}

fn new_key(day: u32) -> (KeyName, Secret) {
    let mut secret = Secret::default();
    getrandom::fill(&mut secret).expect("the operating system has random bytes");
    ((day, id_of(day, &secret)), secret)
}

/// The id is a hash of the rest, so that damaged lines are recognized.
fn id_of(day: u32, secret: &Secret) -> KeyId {
    let hash = blake3::hash(&[&day.to_be_bytes()[..], &secret[..]].concat());
    *hash.as_bytes().first_chunk().expect("a hash has 32 bytes")
}

fn cipher(secret: &Secret) -> RandomizedNonceKey {
    RandomizedNonceKey::new(&AES_256_GCM, secret).expect("a secret has 256 bits")
}

/// The owner's id is authenticated, so that an address cannot be moved to another order.
fn decrypt(secret: &Secret, owner: [u8; 16], sealed: &[u8]) -> Option<Vec<u8>> {
    let (nonce, ciphertext) = sealed.split_first_chunk::<NONCE_LEN>()?;
    let mut plain = ciphertext.to_vec();
    let opened = cipher(secret).open_in_place(Nonce::from(nonce), Aad::from(owner), &mut plain);
    let length = opened.inspect_err(|_| tracing::error!(owner = hex(&owner), "an address is damaged")).ok()?.len();
    plain.truncate(length);
    Some(plain)
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::PermissionsExt;

    use super::*;

    const ORDER: [u8; 16] = [7; 16];

    #[tokio::test]
    async fn an_address_belongs_to_its_order_and_its_key() {
        let keys = AddressKeys::in_memory();
        let sealed = keys.seal(ORDER, 20, b"Ada, Main Street 1").await.unwrap();
        assert!(!sealed.sealed.windows(3).any(|part| part == b"Ada"));
        assert_eq!(keys.unseal(ORDER, &sealed).await.unwrap().as_deref(), Some(&b"Ada, Main Street 1"[..]));
        assert_eq!(keys.unseal([8; 16], &sealed).await.unwrap(), None);
        assert_eq!(AddressKeys::in_memory().unseal(ORDER, &sealed).await.unwrap(), None);
        assert_eq!(keys.seal(ORDER, 20, b"").await.unwrap().key_id, sealed.key_id, "orders of a day share a key");
        assert_ne!(keys.seal(ORDER, 21, b"").await.unwrap().key_id, sealed.key_id);
        assert_eq!((keys.count(), keys.earliest_day()), (2, Some(20)));
    }

    #[tokio::test]
    async fn destroyed_keys_are_in_no_file_and_do_not_come_back() {
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join(ADDRESS_KEYS_FILE);
        let keys = AddressKeys::open(dir.path(), 5, 0).unwrap();
        assert!(!path.exists(), "there is nothing to keep");
        let (old, new) = (keys.seal(ORDER, 20, b"old").await.unwrap(), keys.seal(ORDER, 21, b"new").await.unwrap());
        assert_eq!(fs::metadata(&path).unwrap().permissions().mode() & 0o777, private_file::OWNER_ONLY);
        let copy = fs::read_to_string(&path).unwrap();
        assert_eq!(count_keys(&copy), 2);

        let reopened = AddressKeys::open(dir.path(), 5, 0).unwrap();
        assert_eq!(reopened.unseal(ORDER, &old).await.unwrap().as_deref(), Some(&b"old"[..]));
        assert_eq!(reopened.destroy_before(21).await.unwrap(), 1);
        assert_eq!(reopened.merge(copy.clone()).await.unwrap(), fs::read_to_string(&path).unwrap());
        assert_eq!((reopened.unseal(ORDER, &old).await.unwrap(), reopened.count()), (None, 1));
        assert!(reopened.unseal(ORDER, &new).await.unwrap().is_some());
        let late = reopened.seal(ORDER, 20, b"late").await.unwrap();
        assert_eq!((late.day, late.key_id), (21, new.key_id), "the clock of this node is behind");

        // A restored copy, and what an interrupted change has left.
        fs::write(&path, &copy).unwrap();
        fs::write(private_file::unfinished(&path), &copy).unwrap();
        assert_eq!(AddressKeys::open(dir.path(), 5, 21).unwrap().earliest_day(), Some(21));
        assert_eq!(count_keys(&fs::read_to_string(&path).unwrap()), 1);
        assert_eq!(fs::read_dir(dir.path()).unwrap().count(), 1);
    }

    #[tokio::test]
    async fn a_running_node_repairs_its_file_and_takes_keys_that_were_added_to_it() {
        let dir = tempfile::tempdir().unwrap();
        let keys = AddressKeys::open(dir.path(), 5, 0).unwrap();
        keys.seal(ORDER, 20, b"own").await.unwrap();
        let backup = AddressKeys::in_memory();
        let sealed = backup.seal(ORDER, 21, b"saved").await.unwrap();
        keys.set_lost(backup.names().into_iter().collect());
        assert_eq!(keys.lost(), [(21, sealed.key_id)]);

        fs::write(dir.path().join(ADDRESS_KEYS_FILE), backup.export().await.unwrap()).unwrap();
        keys.exchange().await;
        assert_eq!(keys_in(dir.path()).unwrap().len(), 2);
        assert_eq!(keys.unseal(ORDER, &sealed).await.unwrap().as_deref(), Some(&b"saved"[..]));
        assert_eq!(keys.lost(), []);
    }

    /// The only voter, which does not respond.
    struct SilentVoter;

    impl KeyPeers for SilentVoter {
        fn others(&self) -> Vec<(u64, bool)> {
            vec![(2, true)]
        }

        fn is_voter(&self) -> bool {
            false
        }

        fn exchange(&self, _: u64, _: String) -> BoxFuture<'_, Option<String>> {
            Box::pin(std::future::ready(None))
        }
    }

    #[tokio::test]
    async fn a_node_that_joins_knows_that_it_may_lack_keys() {
        let keys = AddressKeys::in_memory();
        assert!(keys.exchange().await, "it is the only member");
        keys.set_peers(Arc::new(SilentVoter));
        assert!(!keys.exchange().await);
    }

    #[tokio::test]
    async fn damaged_lines_are_left_out() {
        let dir = tempfile::tempdir().unwrap();
        let keys = AddressKeys::open(dir.path(), 5, 0).unwrap();
        for day in 20..24 {
            keys.seal(ORDER, day, b"").await.unwrap();
        }
        let path = dir.path().join(ADDRESS_KEYS_FILE);
        let text = fs::read_to_string(&path).unwrap();
        // Another day in the first line, the last one cut, and what is no text.
        let damaged = format!("3{}", &text[1..text.len() - 5]);
        fs::write(&path, [damaged.as_bytes(), &b"\n\xff\xfe\n"[..]].concat()).unwrap();
        let keys = AddressKeys::open(dir.path(), 5, 0).unwrap();
        assert_eq!((keys.count(), keys.earliest_day()), (2, Some(21)));
        assert_eq!(fs::read_to_string(&path).unwrap(), keys.merge(String::new()).await.unwrap());
    }
}
