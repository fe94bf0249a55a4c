//! Refresh tokens: a session id and 32 random bytes. Only a digest is stored.

use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use livedrop_domain::SessionId;

const PREFIX: &str = "rt_";
/// A sign-in link is stored like a session, and has a token of the same form.
const LINK_PREFIX: &str = "sl_";

/// A refresh token in plain form, as held by the client.
pub struct RefreshToken {
    pub session_id: SessionId,
    secret: [u8; 32],
}

impl RefreshToken {
    /// # Panics
    ///
    /// If the system cannot provide random bytes.
    pub fn generate(session_id: SessionId) -> Self {
        let mut secret = [0; 32];
        getrandom::fill(&mut secret).expect("the system provides random bytes");
        RefreshToken { session_id, secret }
    }

    /// The token that a client's secret `key` always gets for `subject`, so that a sign-in can be repeated.
    pub fn derive(session_id: SessionId, key: &[u8], subject: &str) -> Self {
        let key = blake3::derive_key("livedrop repeatable sign-in", key);
        RefreshToken { session_id, secret: *blake3::keyed_hash(&key, subject.as_bytes()).as_bytes() }
    }

    /// The successor of this token for one exchange. Every node that knows `secret` derives the same token, and the
    /// client cannot derive it.
    pub(super) fn successor(&self, secret: &[u8; 32], exchange: &[u8; 16]) -> Self {
        let mut next = blake3::Hasher::new_keyed(secret);
        next.update(&self.session_id.bytes()).update(&self.secret).update(exchange);
        RefreshToken { session_id: self.session_id, secret: *next.finalize().as_bytes() }
    }

    pub fn parse(text: &str) -> Option<Self> {
        Self::decode(text.strip_prefix(PREFIX)?)
    }

    pub fn parse_link(text: &str) -> Option<Self> {
        Self::decode(text.strip_prefix(LINK_PREFIX)?)
    }

    fn decode(text: &str) -> Option<Self> {
        let bytes = BASE64_URL_SAFE_NO_PAD.decode(text).ok()?;
        let (session, secret) = bytes.split_first_chunk::<16>()?;
        Some(RefreshToken { session_id: SessionId::from_bytes(*session), secret: secret.try_into().ok()? })
    }

    /// The stored form. The secret is fully random, so a fast hash is sufficient.
    pub fn digest(&self) -> [u8; 32] {
        *blake3::hash(&self.secret).as_bytes()
    }

    /// The form sent to the client.
    pub fn encode(&self) -> String {
        self.encode_after(PREFIX)
    }

    pub fn encode_for_link(&self) -> String {
        self.encode_after(LINK_PREFIX)
    }

    fn encode_after(&self, prefix: &str) -> String {
        let bytes = [&self.session_id.bytes()[..], &self.secret].concat();
        format!("{prefix}{}", BASE64_URL_SAFE_NO_PAD.encode(bytes))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_refresh_token_survives_encoding_and_parsing() {
        let token = RefreshToken::generate(SessionId::from_u128(7));
        let read = RefreshToken::parse(&token.encode()).expect("the token was just encoded");
        assert_eq!((read.session_id, read.digest()), (token.session_id, token.digest()));
        assert_ne!(RefreshToken::generate(SessionId::from_u128(7)).digest(), token.digest());
    }

    #[test]
    fn malformed_refresh_tokens_are_rejected() {
        let text = RefreshToken::generate(SessionId::from_u128(7)).encode();
        for wrong in ["", "rt_", "rt_AAAA", &text[..text.len() - 2], &text[3..], &format!("{text}AA")] {
            assert!(RefreshToken::parse(wrong).is_none(), "{wrong}");
        }
    }
}
