//! Authentication: passwords, passkeys, second factors, signed access tokens, and a cache of verified tokens.
//!
//! ```text
//!  password ──argon2id──► session row ──► access token (15 minutes, signed) + refresh token (opaque, hash stored)
//!                                              │
//!  request ──► hash of its token ──► cached? ──yes──► identity
//!                                              ├──no──► signature, claims, session row ──► cache, identity
//!                                              └──no, an API key──► its row ──────────────► cache, identity
//! ```
//!
//! An API key counts as a session that its owner has named: its id stands in the place of that of a session, so closing
//! either ends cached tokens and open streams in the same way.
//!
//! A passkey takes the place of the password: it signs a challenge that any node has made and every node can check.
//!
//! This module knows neither HTTP nor storage: callers pass in a view of the state and the current time.

mod api_key;
mod challenges;
mod fair_queue;
mod keys;
mod passwords;
mod refresh;
mod token_cache;
mod tokens;
pub mod totp;
pub mod webauthn;

use std::net::IpAddr;
use std::sync::Arc;

use arc_swap::ArcSwap;
use livedrop_domain::people::accounts;
use livedrop_domain::people::accounts::{Right, Role, SigningKey};
use livedrop_domain::{AccountId, ApiKeyId, Event, FatalError, SessionId, Timestamp, View};

pub use api_key::ApiKeyToken;
pub use challenges::{Purpose, subject_of};
pub use keys::{KeyRing, PublicKey, generate_signing_key};
pub use passwords::{
    HashCost, HashPermit, Overloaded, PASSWORD_LENGTH, PasswordError, Passwords, QueueTooLong, WaitLimit, is_hash,
};
pub use refresh::RefreshToken;
pub use token_cache::{Generations, KnownCaller, TokenHash};
pub use tokens::TokenError;
pub use webauthn::RelyingParty;

use token_cache::TokenCache;

/// The authenticated caller of a request.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Identity {
    pub account_id: AccountId,
    /// That of the API key, if there is one.
    pub session_id: SessionId,
    pub role: Role,
    pub expires_at: Timestamp,
    /// Of a request with an API key.
    pub key: Option<KeyScope>,
    /// Whether it is a creator who is taken down. Extractors set this for each request; tokens and caches have `false`.
    pub is_taken_down: bool,
    pub customer: Customer,
}

/// What the operator's own site has said of a caller. Tokens carry it, so that a purchase reads no row for it.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Customer {
    pub has_external_id: bool,
    /// The buyer's address, as named by the server that acts for them.
    pub ip_address: Option<IpAddr>,
}

/// Whom an access token is for.
#[derive(Debug, Clone, Copy)]
pub struct Bearer {
    pub account_id: AccountId,
    pub role: Role,
    pub session_id: SessionId,
    pub customer: Customer,
}

impl Bearer {
    pub fn new(account_id: AccountId, role: Role, session_id: SessionId) -> Self {
        Bearer { account_id, role, session_id, customer: Customer::default() }
    }
}

impl Identity {
    pub fn api_key_id(&self) -> Option<ApiKeyId> {
        self.key.map(|_| ApiKeyId::from_bytes(self.session_id.bytes()))
    }

    /// Whether the caller has a helper's link, and so must be shown no money.
    pub fn is_helper(&self) -> bool {
        self.key.is_some_and(|key| key.is_helper)
    }
}

/// What an API key may do.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct KeyScope {
    /// A bit for each [`Right`].
    pub rights: u32,
    pub per_minute: u32,
    /// It only orders, enters and waits in drops of this creator.
    pub creator_id: Option<AccountId>,
    /// Whether it is a helper's link.
    pub is_helper: bool,
}

impl KeyScope {
    pub fn has(&self, right: Right) -> bool {
        self.rights & right.bit() != 0
    }
}

/// Token lifetimes, cache size and password hashing cost.
#[derive(Debug, Clone)]
pub struct Options {
    /// Lifetime of an access token, in milliseconds.
    pub access_ms: u64,
    /// Age at which a signing key is replaced, in milliseconds; `None` leaves rotation to operators.
    pub rotate_keys_after_ms: Option<u64>,
    /// Lifetime of a session without a refresh, in milliseconds.
    pub session_ms: u64,
    /// Capacity of the cache of verified tokens.
    pub cached_tokens_max: usize,
    pub password_cost: HashCost,
    /// Passwords that are hashed at the same time.
    pub password_threads: usize,
    /// The most passwords that may wait for that.
    pub password_queue_max: usize,
    /// Minimum zxcvbn score of a new password, 0 to 4.
    pub password_score_min: u8,
}

/// How long a lagging node may keep signing with a replaced key, in milliseconds.
const REPLICA_LAG_MS: u64 = 5 * 60_000;

impl Options {
    /// How long a replaced key stays valid: until the last token signed with it has expired.
    pub fn retired_key_lifetime_ms(&self) -> u64 {
        self.access_ms + REPLICA_LAG_MS
    }
}

impl Default for Options {
    fn default() -> Self {
        Options {
            access_ms: 15 * 60_000,
            rotate_keys_after_ms: Some(30 * 86_400_000),
            session_ms: 30 * 86_400_000,
            cached_tokens_max: 200_000,
            password_cost: HashCost::default(),
            password_threads: 2,
            password_queue_max: 10_000,
            password_score_min: 2,
        }
    }
}

/// Authentication state of a node.
pub struct Auth {
    pub passwords: Passwords,
    pub options: Options,
    issuer: String,
    keys: ArcSwap<KeyRing>,
    token_cache: TokenCache,
}

impl Auth {
    /// `issuer` is the cluster id: tokens of other clusters are rejected.
    pub fn new(issuer: impl Into<String>, options: Options) -> Self {
        Auth {
            passwords: Passwords::new(&options),
            issuer: issuer.into(),
            keys: ArcSwap::default(),
            token_cache: TokenCache::new(options.cached_tokens_max),
            options,
        }
    }

    /// The identity of a token that was verified before and is still valid. Costs one hash and one lookup.
    pub fn cached_identity(&self, token: &TokenHash, now: Timestamp) -> Option<Identity> {
        self.token_cache.get(token, now)
    }

    /// The same, for a request that needs the identity again later: [`holds`](Auth::holds) then saves the lookup.
    pub fn known_caller(&self, token: &TokenHash, now: Timestamp) -> Option<KnownCaller> {
        self.token_cache.find(token, now)
    }

    /// Whether the token of a known caller is still valid.
    pub fn holds(&self, caller: &KnownCaller, now: Timestamp) -> bool {
        self.token_cache.holds(caller, now)
    }

    /// Checks a token's signature and claims. The caller must then check that the session is still active, and pass the
    /// generations returned here to [`cache_identity`](Auth::cache_identity): they were taken *before* that check.
    pub fn verify(&self, token: &str, now: Timestamp) -> Result<(Identity, Generations), TokenError> {
        let keys = self.token_cache.keys_generation();
        let identity = tokens::verify(token, &self.keys.load(), &self.issuer, now)?;
        Ok((identity, self.token_cache.generations(keys, identity.account_id, identity.session_id)))
    }

    /// For [`cache_identity`](Auth::cache_identity), taken before the row of a key is read; and for [`sign`](Auth::sign),
    /// taken before a session is opened or renewed.
    pub fn ticket(&self, account_id: AccountId, session_id: SessionId) -> Generations {
        self.token_cache.generations(self.token_cache.keys_generation(), account_id, session_id)
    }

    pub fn cache_identity(&self, token: TokenHash, identity: Identity, ticket: Generations) {
        self.token_cache.insert(token, identity, ticket);
    }

    /// Signs an access token. With a ticket this node takes it for verified: most people come back to the node that let
    /// them in, often before it knows their session. Returns `None` until a signing key is loaded.
    pub fn sign(&self, bearer: Bearer, now: Timestamp, ticket: Option<Generations>) -> Option<String> {
        let lasts_ms = self.options.access_ms;
        let (token, identity) = tokens::sign(&self.keys.load(), &self.issuer, bearer, now, lasts_ms)?;
        if let Some(ticket) = ticket {
            self.cache_identity(TokenHash::of(&token), identity, ticket);
        }
        Some(token)
    }

    /// The keys that were last loaded.
    pub fn keys(&self) -> Arc<KeyRing> {
        self.keys.load_full()
    }

    /// Loads the signing keys from the state.
    pub fn load_keys(&self, view: &dyn View) -> Result<Arc<KeyRing>, FatalError> {
        let ring = Arc::new(KeyRing::new(accounts::signing_keys(view)?));
        self.keys.store(ring.clone());
        Ok(ring)
    }

    /// Sets the key returned by `AddSigningKey`.
    pub fn set_signing_key(&self, key: SigningKey) {
        self.keys.store(Arc::new(KeyRing::new(vec![key])));
    }

    /// Applies a committed event: drops cached tokens of closed sessions and revoked keys. The caller must have
    /// reloaded the keys before.
    pub fn apply_event(&self, event: &Event) {
        match event {
            Event::Accounts(accounts::Event::SessionClosed { session_id }) => self.invalidate_session(*session_id),
            Event::Accounts(accounts::Event::SessionsClosed { account_id, .. }) => self.invalidate_account(*account_id),
            Event::Accounts(accounts::Event::SigningKeyRevoked { .. }) => self.invalidate_all(),
            _ => {}
        }
    }

    /// Drops the cached tokens of all sessions of an account. Tokens of sessions that stay open are verified again.
    pub fn invalidate_account(&self, account_id: AccountId) {
        self.token_cache.invalidate_account(account_id);
    }

    /// Drops the cached tokens of a closed session.
    pub fn invalidate_session(&self, session_id: SessionId) {
        self.token_cache.invalidate_session(session_id);
    }

    /// Drops all cached tokens, because events were missed.
    pub fn invalidate_all(&self) {
        self.token_cache.invalidate_all();
    }
}

impl Options {
    /// Options with a minimal hashing cost, for tests.
    pub fn with_cheap_hashes() -> Self {
        let password_cost = HashCost { memory_kib: 8, passes: 1, lanes: 1 };
        Options { password_cost, password_threads: 1, ..Options::default() }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_token_is_known_where_it_was_signed_unless_its_session_was_closed() {
        let auth = Auth::new("cluster", Options::with_cheap_hashes());
        auth.set_signing_key(generate_signing_key());
        let (account, now) = (AccountId::from_u128(1), Timestamp(1_800_000_000_000));
        for closed in [false, true] {
            let session = SessionId::from_u128(2 + u128::from(closed));
            let ticket = auth.ticket(account, session);
            if closed {
                auth.invalidate_session(session);
            }
            let token =
                auth.sign(Bearer::new(account, Role::Buyer, session), now, Some(ticket)).expect("there is a key");
            let (verified, _) = auth.verify(&token, now).expect("it was just signed");
            assert_eq!(auth.cached_identity(&TokenHash::of(&token), now), (!closed).then_some(verified));
        }
        let token =
            auth.sign(Bearer::new(account, Role::Buyer, SessionId::from_u128(4)), now, None).expect("there is a key");
        assert_eq!(auth.cached_identity(&TokenHash::of(&token), now), None);
    }
}
