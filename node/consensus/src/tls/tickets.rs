//! Session tickets, with which a visitor resumes a TLS session on any node.
//!
//! ```text
//!  ticket = key id │ nonce │ AES-256-GCM(time of issue │ the session, as rustls encodes it)
//! ```
//!
//! The keys are random, and exist only in memory, so no disk, log or backup has one. Nodes give them to each other over
//! the peer port (`raft/ticket_service.rs`), and all encrypt with the newest. The ticketer of rustls cannot share its keys.

use std::fmt;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use aws_lc_rs::aead::{AES_256_GCM, Aad, NONCE_LEN, Nonce, RandomizedNonceKey};
use bytes::Bytes;
use livedrop_domain::{HOUR_MS, MINUTE_MS, Timestamp};
use livedrop_proto::tickets as pb;
use rustls::server::ProducesTickets;
use rustls::{HandshakeKind, ServerConnection};

use crate::clock;

/// The age at which a key gets a successor.
const ROTATION_MS: u64 = HOUR_MS;
/// The age at which a key is forgotten. Its last ticket outlasts the wait in a waiting room.
const LIFETIME_MS: u64 = 2 * HOUR_MS;
/// How far the clock of a key's maker may be ahead. A wrong clock must not make a key last.
const CLOCK_SKEW_MS: u64 = 5 * MINUTE_MS;
/// There are usually two. Nodes that cannot reach each other make their own.
const KEYS_MAX: usize = 64;

struct Key {
    id: u64,
    created_at: Timestamp,
    secret: [u8; 32],
    cipher: RandomizedNonceKey,
}

impl Key {
    fn new(id: u64, created_at: Timestamp, secret: [u8; 32]) -> Option<Self> {
        Some(Key { id, created_at, secret, cipher: RandomizedNonceKey::new(&AES_256_GCM, &secret).ok()? })
    }

    fn generate(now: Timestamp) -> Option<Self> {
        let mut id = [0; 8];
        let mut secret = [0; 32];
        aws_lc_rs::rand::fill(&mut id).ok()?;
        aws_lc_rs::rand::fill(&mut secret).ok()?;
        Key::new(u64::from_be_bytes(id), now, secret)
    }

    fn from_message(key: &pb::Key) -> Option<Self> {
        Key::new(key.id, Timestamp(key.created_at_ms), key.secret[..].try_into().ok()?)
    }

    fn to_message(&self) -> pb::Key {
        let mut key = pb::Key::default();
        key.id = self.id;
        key.created_at_ms = self.created_at.0;
        key.secret = Bytes::copy_from_slice(&self.secret);
        key
    }

    fn is_valid(&self, now: Timestamp) -> bool {
        self.created_at <= now.after_ms(CLOCK_SKEW_MS) && now.since_ms(self.created_at) < LIFETIME_MS
    }
}

/// The ticket keys of one node; none at first. Cheap to clone.
#[derive(Clone, Default)]
pub struct TicketKeys(Arc<Mutex<KeyRing>>);

#[derive(Default)]
struct KeyRing {
    /// The oldest comes first.
    keys: Vec<Arc<Key>>,
    /// How many nodes had been removed from the cluster before the keys were made.
    removals: u64,
    /// Changes whenever there is something new to tell the other nodes.
    version: u64,
}

impl KeyRing {
    fn insert(&mut self, key: Key) {
        if self.keys.iter().any(|known| known.id == key.id) {
            return;
        }
        self.keys.push(Arc::new(key));
        self.keys.sort_by_key(|key| (key.created_at, key.id));
        if self.keys.len() > KEYS_MAX {
            self.keys.remove(0);
        }
        self.version += 1;
    }

    fn newest(&self, now: Timestamp) -> Option<Arc<Key>> {
        self.keys.iter().rfind(|key| key.is_valid(now)).cloned()
    }

    /// Makes a key, unless one is younger than `age_ms`. Returns whether it has.
    fn renew(&mut self, age_ms: u64, now: Timestamp) -> bool {
        if self.newest(now).is_some_and(|key| now.since_ms(key.created_at) < age_ms) {
            return false;
        }
        let Some(key) = Key::generate(now) else { return false };
        self.insert(key);
        true
    }
}

impl TicketKeys {
    fn ring(&self) -> MutexGuard<'_, KeyRing> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) fn version(&self) -> u64 {
        self.ring().version
    }

    /// Makes a key if that is due, and returns whether it has.
    pub(crate) fn rotate(&self, now: Timestamp) -> bool {
        self.ring().renew(ROTATION_MS, now)
    }

    /// Forgets the keys that have expired, and all of them if a node was removed since they were made.
    pub(crate) fn forget(&self, removals: u64, now: Timestamp) {
        let mut ring = self.ring();
        if removals > ring.removals {
            *ring = KeyRing { keys: Vec::new(), removals, version: ring.version + 1 };
        }
        ring.keys.retain(|key| key.is_valid(now));
    }

    /// The keys for another node; `None` if there was a further removal.
    pub(crate) fn list(&self, removals: u64) -> Option<pb::KeyList> {
        let ring = self.ring();
        let mut list = pb::KeyList::default();
        list.removals = ring.removals;
        list.keys = ring.keys.iter().map(|key| key.to_message()).collect();
        (ring.removals == removals).then_some(list)
    }

    /// Adds the valid keys of a node that knows of the same removals.
    pub(crate) fn add(&self, list: &pb::KeyList, now: Timestamp) {
        let mut ring = self.ring();
        if list.removals != ring.removals {
            return;
        }
        for key in list.keys.iter().take(KEYS_MAX).filter_map(Key::from_message).filter(|key| key.is_valid(now)) {
            ring.insert(key);
        }
    }
}

/// Issues and opens tickets. A resumed session shows no certificate, so it must not outlast the one that it began with.
pub(super) struct Ticketer {
    keys: TicketKeys,
    /// The fingerprints of the certificates that all nodes share. A ticket opens only with the same ones.
    fingerprints: String,
    /// Tickets up to this time are refused.
    replaced_at: Option<Timestamp>,
}

impl Ticketer {
    /// For certificates that are the same on every node.
    pub(super) fn for_shared(keys: TicketKeys, mut fingerprints: Vec<&str>) -> Self {
        fingerprints.sort_unstable();
        Ticketer { keys, fingerprints: fingerprints.concat(), replaced_at: None }
    }

    /// For a certificate from a file. Each node may have another, so only the time tells which sessions came before it.
    pub(super) fn for_own(keys: TicketKeys, replaced_at: Timestamp) -> Self {
        Ticketer { keys, fingerprints: String::new(), replaced_at: Some(replaced_at) }
    }

    fn associated_data(&self, key_id: [u8; 8]) -> Aad<Vec<u8>> {
        Aad::from([&key_id[..], self.fingerprints.as_bytes()].concat())
    }

    fn seal(&self, session: &[u8], now: Timestamp) -> Option<Vec<u8>> {
        let key = {
            let mut ring = self.keys.ring();
            ring.renew(LIFETIME_MS, now);
            ring.newest(now)?
        };
        let id = key.id.to_be_bytes();
        let mut sealed = [&now.0.to_be_bytes()[..], session].concat();
        let nonce = key.cipher.seal_in_place_append_tag(self.associated_data(id), &mut sealed).ok()?;
        let nonce: &[u8; NONCE_LEN] = nonce.as_ref();
        Some([&id[..], &nonce[..], &sealed[..]].concat())
    }

    fn open(&self, ticket: &[u8], now: Timestamp) -> Option<Vec<u8>> {
        let (id, rest) = ticket.split_first_chunk::<8>()?;
        let (nonce, sealed) = rest.split_first_chunk::<NONCE_LEN>()?;
        let key = self.keys.ring().keys.iter().find(|key| key.id == u64::from_be_bytes(*id)).cloned();
        let key = key.filter(|key| key.is_valid(now))?;
        let mut sealed = sealed.to_vec();
        let nonce = Nonce::assume_unique_for_key(*nonce);
        let plain = key.cipher.open_in_place(nonce, self.associated_data(*id), &mut sealed).ok()?;
        let (issued_at, session) = plain.split_first_chunk::<8>()?;
        let issued_at = Timestamp(u64::from_be_bytes(*issued_at));
        self.replaced_at.is_none_or(|replaced_at| issued_at > replaced_at).then(|| session.to_vec())
    }
}

impl ProducesTickets for Ticketer {
    fn enabled(&self) -> bool {
        true
    }

    fn lifetime(&self) -> u32 {
        (LIFETIME_MS / 1_000) as u32
    }

    fn encrypt(&self, plain: &[u8]) -> Option<Vec<u8>> {
        self.seal(plain, clock::now())
    }

    fn decrypt(&self, cipher: &[u8]) -> Option<Vec<u8>> {
        self.open(cipher, clock::now())
    }
}

/// Leaves out the keys.
impl fmt::Debug for Ticketer {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Ticketer").finish_non_exhaustive()
    }
}

/// Counts a visitor's completed handshake.
pub fn count_handshake(connection: &ServerConnection) {
    let kind = if connection.handshake_kind() == Some(HandshakeKind::Resumed) { "resumed" } else { "full" };
    metrics::counter!("livedrop_tls_handshakes_total", "kind" => kind).increment(1);
}

pub(super) fn describe() {
    metrics::describe_counter!("livedrop_tls_handshakes_total", "TLS handshakes of HTTP clients: full or resumed.");
}

#[cfg(test)]
mod tests {
    use super::*;

    const START: Timestamp = Timestamp(1_800_000_000_000);
    const SESSION: &[u8] = b"the secret of a session";

    fn node() -> Ticketer {
        Ticketer::for_own(TicketKeys::default(), Timestamp(0))
    }

    fn give(from: &Ticketer, to: &Ticketer, now: Timestamp) {
        let removals = from.keys.ring().removals;
        to.keys.add(&from.keys.list(removals).unwrap(), now);
    }

    fn opens(node: &Ticketer, ticket: &[u8], now: Timestamp) -> bool {
        node.open(ticket, now).inspect(|session| assert_eq!(session, SESSION)).is_some()
    }

    #[test]
    fn a_ticket_outlasts_a_rotation_but_not_its_key() {
        let [first, second] = [node(), node()];
        let old = first.seal(SESSION, START).unwrap();
        assert!(opens(&first, &old, START) && !opens(&second, &old, START));
        assert!(!first.keys.rotate(START.after_ms(ROTATION_MS - 1)));

        let later = START.after_ms(ROTATION_MS);
        assert!(first.keys.rotate(later));
        give(&first, &second, later);
        assert!(!second.keys.rotate(later), "one new key is enough for all nodes");
        let new = second.seal(SESSION, later).unwrap();
        assert!(opens(&second, &old, later) && opens(&first, &new, later));

        let expiry = START.after_ms(LIFETIME_MS);
        assert!(!opens(&second, &old, expiry) && opens(&second, &new, expiry));
        second.keys.forget(0, expiry);
        give(&first, &second, expiry);
        assert!(!opens(&second, &old, START), "the key is gone, and does not come back");
    }

    #[test]
    fn the_keys_of_a_removed_node_are_worthless() {
        let [staying, removed] = [node(), node()];
        let ticket = staying.seal(SESSION, START).unwrap();
        give(&staying, &removed, START);
        staying.keys.forget(1, START);
        give(&removed, &staying, START);
        assert!(!opens(&staying, &ticket, START));
        assert!(staying.keys.list(0).is_none());
        assert!(!opens(&removed, &staying.seal(SESSION, START).unwrap(), START));
    }

    #[test]
    fn a_key_from_the_future_is_refused() {
        let [ahead, other] = [node(), node()];
        let future = START.after_ms(CLOCK_SKEW_MS + 1);
        let ticket = ahead.seal(SESSION, future).unwrap();
        give(&ahead, &other, START);
        assert!(!opens(&other, &ticket, future));
    }

    #[test]
    fn a_damaged_ticket_is_refused() {
        let node = node();
        let ticket = node.seal(SESSION, START).unwrap();
        for index in 0..ticket.len() {
            let mut changed = ticket.clone();
            changed[index] ^= 1;
            assert!(!opens(&node, &changed, START) && !opens(&node, &ticket[..index], START), "byte {index}");
        }
    }

    #[test]
    fn a_restarted_node_refuses_the_sessions_of_a_replaced_certificate() {
        let running = Ticketer::for_shared(TicketKeys::default(), vec!["shop", "www"]);
        let ticket = running.seal(SESSION, START).unwrap();

        for (fingerprints, resumes) in [(["www", "shop"], true), (["new", "www"], false), (["shop", "new"], false)] {
            let restarted = Ticketer::for_shared(TicketKeys::default(), fingerprints.to_vec());
            give(&running, &restarted, START);
            assert_eq!(opens(&restarted, &ticket, START), resumes, "{fingerprints:?}");
        }
    }

    #[test]
    fn a_new_certificate_ends_earlier_sessions() {
        let before = node();
        let ticket = before.seal(SESSION, START).unwrap();
        let after = Ticketer::for_own(before.keys.clone(), START);
        let later = START.after_ms(1);
        assert!(!opens(&after, &ticket, later) && opens(&after, &after.seal(SESSION, later).unwrap(), later));
    }
}
