//! API keys: an account, the id of the key and 32 random bytes. Only a digest is stored.

use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use livedrop_domain::{AccountId, ApiKeyId};

/// An API key in plain form, as held by a program.
pub struct ApiKeyToken {
    pub account_id: AccountId,
    pub key_id: ApiKeyId,
    secret: [u8; 32],
}

impl ApiKeyToken {
    /// Tells keys from access tokens, and lets scanners find keys in published code.
    pub const PREFIX: &'static str = "ldk_";

    /// # Panics
    ///
    /// If the system cannot provide random bytes.
    pub fn generate(account_id: AccountId, key_id: ApiKeyId) -> Self {
        let mut secret = [0; 32];
        getrandom::fill(&mut secret).expect("the system provides random bytes");
        ApiKeyToken { account_id, key_id, secret }
    }

    pub fn parse(text: &str) -> Option<Self> {
        let bytes = BASE64_URL_SAFE_NO_PAD.decode(text.strip_prefix(Self::PREFIX)?).ok()?;
        let (account, rest) = bytes.split_first_chunk::<16>()?;
        let (key, secret) = rest.split_first_chunk::<16>()?;
        Some(ApiKeyToken {
            account_id: AccountId::from_bytes(*account),
            key_id: ApiKeyId::from_bytes(*key),
            secret: secret.try_into().ok()?,
        })
    }

    /// The form that a program sends.
    pub fn encode(&self) -> String {
        let bytes = [&self.account_id.bytes()[..], &self.key_id.bytes(), &self.secret].concat();
        format!("{}{}", Self::PREFIX, BASE64_URL_SAFE_NO_PAD.encode(bytes))
    }

    /// The stored form. The secret is fully random, so a fast hash is sufficient. To be compared in constant time.
    pub fn digest(&self) -> [u8; 32] {
        *blake3::hash(&self.secret).as_bytes()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn key() -> ApiKeyToken {
        ApiKeyToken::generate(AccountId::from_u128(7), ApiKeyId::from_u128(8))
    }

    #[test]
    fn a_key_survives_encoding_and_parsing() {
        let key = key();
        let read = ApiKeyToken::parse(&key.encode()).expect("the key was just encoded");
        assert_eq!((read.account_id, read.key_id, read.digest()), (key.account_id, key.key_id, key.digest()));
        assert_ne!(self::key().digest(), key.digest());
    }

    #[test]
    fn malformed_keys_are_rejected() {
        let text = key().encode();
        for wrong in ["", "ldk_", "ldk_AAAA", &text[..text.len() - 2], &text[4..], &format!("{text}AA")] {
            assert!(ApiKeyToken::parse(wrong).is_none(), "{wrong}");
        }
    }
}
