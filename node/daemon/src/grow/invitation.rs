//! The text that an operator copies from one machine to the other.

use std::net::{IpAddr, SocketAddr};

use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;

/// Names the format, and keeps the text from beginning with a hyphen.
const PREFIX: &str = "ld1_";
const CHECKSUM_BYTES: usize = 4;

pub(super) type Secret = [u8; 16];
/// The digest of the listener's certificate.
pub(super) type Pin = [u8; 32];

#[derive(Clone, PartialEq, Eq)]
pub(super) struct Invitation {
    pub address: SocketAddr,
    /// In seconds since 1970. It only explains why nothing listens any more: the inviting command enforces it.
    pub expires_at: u64,
    pub pin: Pin,
    pub secret: Secret,
}

impl Invitation {
    pub fn encode(&self) -> String {
        let address = match self.address.ip() {
            IpAddr::V4(address) => address.octets().to_vec(),
            IpAddr::V6(address) => address.octets().to_vec(),
        };
        let (expires_at, port) = (self.expires_at.to_be_bytes(), self.address.port().to_be_bytes());
        let mut bytes = [&self.secret[..], &self.pin[..], &expires_at[..], &port[..], &address[..]].concat();
        let checksum = blake3::hash(&bytes);
        bytes.extend(&checksum.as_bytes()[..CHECKSUM_BYTES]);
        format!("{PREFIX}{}", BASE64_URL_SAFE_NO_PAD.encode(bytes))
    }

    pub fn decode(text: &str) -> Option<Self> {
        let bytes = BASE64_URL_SAFE_NO_PAD.decode(text.trim().strip_prefix(PREFIX)?).ok()?;
        let (content, checksum) = bytes.split_last_chunk::<CHECKSUM_BYTES>()?;
        if !blake3::hash(content).as_bytes().starts_with(checksum) {
            return None;
        }
        let (secret, rest) = content.split_first_chunk()?;
        let (pin, rest) = rest.split_first_chunk()?;
        let (expires_at, rest) = rest.split_first_chunk()?;
        let (port, address) = rest.split_first_chunk()?;
        let address = match <[u8; 4]>::try_from(address) {
            Ok(octets) => IpAddr::from(octets),
            Err(_) => IpAddr::from(<[u8; 16]>::try_from(address).ok()?),
        };
        let address = SocketAddr::new(address, u16::from_be_bytes(*port));
        Some(Invitation { address, expires_at: u64::from_be_bytes(*expires_at), pin: *pin, secret: *secret })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_complete_and_unchanged_text_is_an_invitation() {
        for address in ["10.0.0.1:9091", "[fd00::1]:9091"] {
            let address = address.parse().unwrap();
            let invitation = Invitation { address, expires_at: 1_800_000_000, pin: [1; 32], secret: [2; 16] };
            let text = invitation.encode();
            assert!(Invitation::decode(&format!(" {text}\n")) == Some(invitation));
            for place in 0..text.len() {
                let other = if text[place..].starts_with('x') { "y" } else { "x" };
                let mistyped = [&text[..place], other, &text[place + 1..]].concat();
                assert!(Invitation::decode(&mistyped).is_none(), "{mistyped}");
                assert!(Invitation::decode(&text[..place]).is_none(), "cut at {place}");
            }
        }
    }
}
