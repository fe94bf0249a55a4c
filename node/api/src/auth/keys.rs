//! The keys that sign access tokens. They are stored in the replicated state, so all nodes sign and verify with the
//! same keys.

use aws_lc_rs::rand::SystemRandom;
use aws_lc_rs::signature::{Ed25519KeyPair, KeyPair};
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use jsonwebtoken::{DecodingKey, EncodingKey};
use livedrop_domain::people::accounts::SigningKey;

use super::RefreshToken;

/// A key id is this many bytes of the digest of the public key, base64url-encoded.
const KEY_ID_BYTES: usize = 9;
const KEY_ID_LEN: usize = KEY_ID_BYTES / 3 * 4;

/// The keys whose signatures are accepted. One of them signs.
#[derive(Default)]
pub struct KeyRing {
    keys: Vec<Key>,
}

struct Key {
    id: String,
    signs: bool,
    encoding: EncodingKey,
    decoding: DecodingKey,
    public: Vec<u8>,
    /// Secret from which successor refresh tokens are derived.
    refresh_secret: [u8; 32],
    /// Secret that authenticates challenges.
    challenge_secret: [u8; 32],
}

/// Context strings of the key derivation: they keep these secrets apart from anything else derived from the private
/// key.
const REFRESH_SECRET_CONTEXT: &str = "livedrop 2026-12-18 refresh tokens that follow others";
const CHALLENGE_SECRET_CONTEXT: &str = "livedrop 2026-12-21 challenges";

/// The public half of a key, as published in a JWK (RFC 8037).
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PublicKey {
    pub id: String,
    /// base64url of the 32 bytes.
    pub x: String,
}

impl KeyRing {
    pub fn new(keys: Vec<SigningKey>) -> Self {
        let keys = keys.into_iter().map(|key| Key {
            signs: key.signs(),
            id: key.id,
            encoding: EncodingKey::from_ed_der(&key.private),
            decoding: DecodingKey::from_ed_der(&key.public),
            refresh_secret: blake3::derive_key(REFRESH_SECRET_CONTEXT, &key.private),
            challenge_secret: blake3::derive_key(CHALLENGE_SECRET_CONTEXT, &key.private),
            public: key.public,
        });
        KeyRing { keys: keys.collect() }
    }

    pub fn is_empty(&self) -> bool {
        self.keys.is_empty()
    }

    /// The signing key with its id.
    pub(super) fn signing(&self) -> Option<(&str, &EncodingKey)> {
        self.keys.iter().find(|key| key.signs).map(|key| (&key.id[..], &key.encoding))
    }

    pub(super) fn decoding(&self, id: &str) -> Option<&DecodingKey> {
        self.keys.iter().find(|key| key.id == id).map(|key| &key.decoding)
    }

    /// The possible successors of a refresh token for one exchange: one per key, that of the signing key first.
    pub fn successor_refresh_tokens(&self, token: &RefreshToken, exchange: &[u8; 16]) -> Vec<RefreshToken> {
        let (signing, others): (Vec<_>, Vec<_>) = self.keys.iter().partition(|key| key.signs);
        signing.into_iter().chain(others).map(|key| token.successor(&key.refresh_secret, exchange)).collect()
    }

    /// The secrets of challenges, each with whether its key signs.
    pub(super) fn challenge_secrets(&self) -> impl Iterator<Item = (bool, &[u8; 32])> {
        self.keys.iter().map(|key| (key.signs, &key.challenge_secret))
    }

    /// The public halves of all keys.
    pub fn public(&self) -> Vec<PublicKey> {
        let public = |key: &Key| PublicKey { id: key.id.clone(), x: BASE64_URL_SAFE_NO_PAD.encode(&key.public) };
        self.keys.iter().map(public).collect()
    }
}

/// Generates an Ed25519 key. It is in use only after the state machine has accepted it.
///
/// # Panics
///
/// If the system cannot provide random bytes.
pub fn generate_signing_key() -> SigningKey {
    let document = Ed25519KeyPair::generate_pkcs8(&SystemRandom::new()).expect("the system provides random bytes");
    let pair = Ed25519KeyPair::from_pkcs8(document.as_ref()).expect("a generated key is valid");
    let public = pair.public_key().as_ref().to_vec();
    let digest = blake3::hash(&public);
    SigningKey {
        id: BASE64_URL_SAFE_NO_PAD.encode(&digest.as_bytes()[..KEY_ID_BYTES]),
        private: document.as_ref().to_vec(),
        public,
        added_at: None,
        retires_at: None,
    }
}

/// Whether a text has the form of our key ids. Other ids are not looked up.
pub(super) fn is_key_id(text: &str) -> bool {
    let allowed = |byte: u8| byte.is_ascii_alphanumeric() || matches!(byte, b'_' | b'-');
    text.len() == KEY_ID_LEN && text.bytes().all(allowed)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_public_half_of_a_key_is_published() {
        let key = generate_signing_key();
        let ring = KeyRing::new(vec![key.clone()]);
        let [shown] = &ring.public()[..] else { panic!("expected one public key") };
        assert_eq!(BASE64_URL_SAFE_NO_PAD.decode(&shown.x).ok(), Some(key.public));
        assert_eq!(shown.id, key.id);
        assert_eq!(shown.x.len(), 43);
        assert!(is_key_id(&shown.id) && !is_key_id("../etc/passw") && !is_key_id(&shown.id[1..]));
    }

    #[test]
    fn the_key_without_a_retirement_time_signs_and_all_keys_verify() {
        let (old, new) = (generate_signing_key(), generate_signing_key());
        let retires_at = Some(livedrop_domain::Timestamp(1));
        let ring = KeyRing::new(vec![SigningKey { retires_at, ..old.clone() }, new.clone()]);
        assert_eq!(ring.signing().map(|(id, _)| id), Some(&new.id[..]));
        assert!(ring.decoding(&old.id).is_some() && ring.decoding(&new.id).is_some());
        assert_eq!(ring.public().len(), 2);
    }

    #[test]
    fn successor_refresh_tokens_are_deterministic_and_depend_on_the_signing_keys() {
        let keys = [generate_signing_key(), generate_signing_key()];
        let token = RefreshToken::generate(livedrop_domain::SessionId::from_u128(7));
        let digests = |keys: &[SigningKey], exchange: u8| {
            let successors = KeyRing::new(keys.to_vec()).successor_refresh_tokens(&token, &[exchange; 16]);
            successors.iter().map(RefreshToken::digest).collect::<Vec<_>>()
        };
        assert_eq!(digests(&keys, 1), digests(&keys, 1));
        let all = [digests(&keys, 1), digests(&keys, 2), vec![token.digest()]].concat();
        let different: std::collections::HashSet<_> = all.iter().collect();
        assert_eq!((all.len(), different.len()), (5, 5));
        let retires_at = Some(livedrop_domain::Timestamp(1));
        let rotated = [SigningKey { retires_at, ..keys[0].clone() }, keys[1].clone()];
        assert_eq!(digests(&rotated, 1)[0], digests(&keys[1..], 1)[0], "that of the signing key is first");
    }
}
