//! Seals what one page hands to the next in its address, because it is too late to set a cookie. Only the browser whose
//! forms have the same secret can use it.

use aws_lc_rs::aead::{AES_256_GCM, Aad, NONCE_LEN, Nonce, RandomizedNonceKey};
use aws_lc_rs::digest::{SHA256, digest};
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;

pub fn seal(secret: &str, text: &str) -> String {
    let mut ciphertext = text.as_bytes().to_vec();
    let nonce = key(secret).seal_in_place_append_tag(Aad::empty(), &mut ciphertext);
    let nonce = nonce.expect("the text is short enough to be encrypted");
    let nonce: &[u8; NONCE_LEN] = nonce.as_ref();
    BASE64_URL_SAFE_NO_PAD.encode([&nonce[..], &ciphertext[..]].concat())
}

pub fn open(secret: &str, sealed: &str) -> Option<String> {
    let sealed = BASE64_URL_SAFE_NO_PAD.decode(sealed).ok()?;
    let (nonce, ciphertext) = sealed.split_first_chunk::<NONCE_LEN>()?;
    let mut text = ciphertext.to_vec();
    let length = key(secret).open_in_place(Nonce::from(nonce), Aad::empty(), &mut text).ok()?.len();
    text.truncate(length);
    String::from_utf8(text).ok()
}

fn key(secret: &str) -> RandomizedNonceKey {
    let digest = digest(&SHA256, ["livedrop addresses of one browser: ", secret].concat().as_bytes());
    RandomizedNonceKey::new(&AES_256_GCM, digest.as_ref()).expect("the digest has 256 bits")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_same_secret_opens_what_it_has_sealed() {
        let sealed = seal("ours", "grüße~1");
        assert_eq!(open("ours", &sealed).as_deref(), Some("grüße~1"));
        assert_ne!(seal("ours", "grüße~1"), sealed);
        let mut changed = sealed.clone().into_bytes();
        changed[20] ^= 1;
        let changed = String::from_utf8(changed).expect("it is ASCII");
        for secret in ["theirs", ""] {
            assert_eq!(open(secret, &sealed), None, "{secret}");
        }
        for other in [&sealed[1..], &changed[..], "", "ä"] {
            assert_eq!(open("ours", other), None, "{other}");
        }
    }
}
