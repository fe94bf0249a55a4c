//! Cache of verified tokens. Entries become invalid when the token expires, its session closes or its signing key is
//! revoked.

use std::sync::atomic::{AtomicU32, Ordering};

use livedrop_domain::{AccountId, SessionId, Timestamp};
use quick_cache::sync::Cache;

use super::Identity;

/// Number of generation counters for sessions, and as many for accounts. Ids share counters by hash, so closing one
/// session makes about one in this many others be verified again.
const GENERATIONS: usize = 4096;

/// Digest of a token. The token itself is a secret and is not stored.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub struct TokenHash([u8; 16]);

impl TokenHash {
    pub fn of(token: &str) -> Self {
        let mut half = [0; 16];
        half.copy_from_slice(&blake3::hash(token.as_bytes()).as_bytes()[..16]);
        TokenHash(half)
    }
}

/// The generations of a session, its account and the signing keys, taken before their rows are read. If any of them is
/// invalidated between the read and the insert, its generation has moved on and the entry is never returned.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Generations {
    keys: u32,
    account: u32,
    session: u32,
}

/// The generation of the signing keys, taken before a signature is checked.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct KeysGeneration(u32);

/// The owner of a verified token, with what shows whether the token still holds.
#[derive(Debug, Clone, Copy)]
pub struct KnownCaller {
    pub identity: Identity,
    generations: Generations,
}

/// A bounded cache of verified tokens.
pub(super) struct TokenCache {
    tokens: Cache<TokenHash, KnownCaller>,
    keys: AtomicU32,
    accounts: Box<[AtomicU32]>,
    sessions: Box<[AtomicU32]>,
}

impl TokenCache {
    pub(super) fn new(entries_max: usize) -> Self {
        TokenCache {
            tokens: Cache::new(entries_max),
            keys: AtomicU32::new(0),
            accounts: (0..GENERATIONS).map(|_| AtomicU32::new(0)).collect(),
            sessions: (0..GENERATIONS).map(|_| AtomicU32::new(0)).collect(),
        }
    }

    pub(super) fn get(&self, token: &TokenHash, now: Timestamp) -> Option<Identity> {
        self.find(token, now).map(|caller| caller.identity)
    }

    pub(super) fn find(&self, token: &TokenHash, now: Timestamp) -> Option<KnownCaller> {
        self.tokens.get(token).filter(|caller| self.holds(caller, now))
    }

    /// Whether a token has neither expired nor lost its session, account or signing key since it was verified.
    pub(super) fn holds(&self, caller: &KnownCaller, now: Timestamp) -> bool {
        let KnownCaller { identity, generations } = caller;
        identity.expires_at > now
            && *generations == self.generations(self.keys_generation(), identity.account_id, identity.session_id)
    }

    pub(super) fn keys_generation(&self) -> KeysGeneration {
        KeysGeneration(self.keys.load(Ordering::Acquire))
    }

    pub(super) fn generations(
        &self,
        KeysGeneration(keys): KeysGeneration,
        account_id: AccountId,
        session_id: SessionId,
    ) -> Generations {
        Generations {
            keys,
            account: generation_slot(&self.accounts, account_id.bytes()).load(Ordering::Acquire),
            session: generation_slot(&self.sessions, session_id.bytes()).load(Ordering::Acquire),
        }
    }

    pub(super) fn insert(&self, token: TokenHash, identity: Identity, ticket: Generations) {
        self.tokens.insert(token, KnownCaller { identity, generations: ticket });
    }

    /// Invalidates all tokens of a session.
    pub(super) fn invalidate_session(&self, session: SessionId) {
        generation_slot(&self.sessions, session.bytes()).fetch_add(1, Ordering::AcqRel);
    }

    /// Invalidates all tokens of an account.
    pub(super) fn invalidate_account(&self, account: AccountId) {
        generation_slot(&self.accounts, account.bytes()).fetch_add(1, Ordering::AcqRel);
    }

    pub(super) fn invalidate_all(&self) {
        self.keys.fetch_add(1, Ordering::AcqRel);
        self.tokens.clear();
    }
}

fn generation_slot(generations: &[AtomicU32], id: [u8; 16]) -> &AtomicU32 {
    // The last bytes of an id are random.
    let [.., high, low] = id;
    &generations[usize::from(u16::from_be_bytes([high, low])) % GENERATIONS]
}

#[cfg(test)]
mod tests {
    use livedrop_domain::people::accounts::Role;

    use super::*;

    fn identity(session: u128) -> Identity {
        Identity {
            account_id: AccountId::from_u128(1),
            session_id: SessionId::from_u128(session),
            role: Role::Buyer,
            expires_at: Timestamp(1_000),
            key: None,
            is_taken_down: false,
            customer: crate::auth::Customer::default(),
        }
    }

    fn generations(cache: &TokenCache, session: u128) -> Generations {
        cache.generations(cache.keys_generation(), AccountId::from_u128(1), SessionId::from_u128(session))
    }

    #[test]
    fn a_token_is_cached_until_it_expires() {
        let (cache, token) = (TokenCache::new(100), TokenHash::of("token"));
        cache.insert(token, identity(7), generations(&cache, 7));
        assert_eq!(cache.get(&token, Timestamp(999)), Some(identity(7)));
        assert_eq!(cache.get(&token, Timestamp(1_000)), None);
        assert_eq!(cache.get(&TokenHash::of("tokem"), Timestamp(0)), None);
    }

    #[test]
    fn closing_a_session_invalidates_only_its_tokens() {
        let cache = TokenCache::new(100);
        let (gone, stays) = (TokenHash::of("gone"), TokenHash::of("stays"));
        cache.insert(gone, identity(7), generations(&cache, 7));
        cache.insert(stays, identity(8), generations(&cache, 8));
        let found_before = cache.find(&gone, Timestamp(0)).expect("it is cached");
        cache.invalidate_session(SessionId::from_u128(7));
        assert_eq!(cache.get(&gone, Timestamp(0)), None);
        assert!(!cache.holds(&found_before, Timestamp(0)), "a request that was admitted before notices it too");
        assert_eq!(cache.get(&stays, Timestamp(0)), Some(identity(8)));
        cache.invalidate_all();
        assert_eq!(cache.get(&stays, Timestamp(0)), None);
    }

    #[test]
    fn a_session_closed_during_verification_is_not_cached() {
        let (cache, token) = (TokenCache::new(100), TokenHash::of("token"));
        let ticket = generations(&cache, 7);
        cache.invalidate_session(SessionId::from_u128(7));
        cache.insert(token, identity(7), ticket);
        assert_eq!(cache.get(&token, Timestamp(0)), None);
    }

    #[test]
    fn invalidating_an_account_covers_all_its_sessions() {
        let cache = TokenCache::new(100);
        let (one, other) = (TokenHash::of("one"), TokenHash::of("other"));
        let other_account = Identity { account_id: AccountId::from_u128(2), ..identity(8) };
        cache.insert(one, identity(7), generations(&cache, 7));
        let ticket = cache.generations(cache.keys_generation(), other_account.account_id, other_account.session_id);
        cache.insert(other, other_account, ticket);
        let meanwhile = generations(&cache, 9);
        cache.invalidate_account(AccountId::from_u128(1));
        assert_eq!(cache.get(&one, Timestamp(0)), None);
        assert_eq!(cache.get(&other, Timestamp(0)), Some(other_account));
        cache.insert(one, identity(9), meanwhile);
        assert_eq!(cache.get(&one, Timestamp(0)), None, "its row was read before the invalidation");
    }

    #[test]
    fn a_key_revoked_during_verification_prevents_caching() {
        let (cache, token) = (TokenCache::new(100), TokenHash::of("token"));
        let keys = cache.keys_generation();
        cache.invalidate_all();
        let ticket = cache.generations(keys, AccountId::from_u128(1), SessionId::from_u128(7));
        cache.insert(token, identity(7), ticket);
        assert_eq!(cache.get(&token, Timestamp(0)), None);
    }
}
