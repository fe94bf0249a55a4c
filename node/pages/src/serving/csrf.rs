//! Masks the secret of the CSRF cookie for the forms of a page.
//!
//! A proxy may compress a page that repeats text from its URL, such as a search. The size of the response would then
//! reveal a constant token letter by letter (BREACH), so each response has another one.

use aws_lc_rs::constant_time::verify_slices_are_equal;
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;

/// A new token: random bytes, followed by their XOR with the secret.
pub fn mask(secret: &str) -> String {
    let mut pad = vec![0_u8; secret.len()];
    rand::fill(&mut pad[..]);
    let masked = xor(&pad, secret.as_bytes());
    BASE64_URL_SAFE_NO_PAD.encode([pad, masked].concat())
}

/// Whether a token stands for the secret. A form that was opened before an upgrade has the secret itself.
pub fn is_token_of(secret: &str, token: &str) -> bool {
    if secret.is_empty() {
        return false;
    }

    let is_secret = |bytes: &[u8]| verify_slices_are_equal(bytes, secret.as_bytes()).is_ok();
    is_secret(token.as_bytes()) || unmask(token).is_some_and(|bytes| is_secret(&bytes))
}

fn unmask(token: &str) -> Option<Vec<u8>> {
    let bytes = BASE64_URL_SAFE_NO_PAD.decode(token).ok()?;
    let (pad, masked) = bytes.split_at(bytes.len() / 2);
    (pad.len() == masked.len()).then(|| xor(pad, masked))
}

fn xor(left: &[u8], right: &[u8]) -> Vec<u8> {
    left.iter().zip(right).map(|(left, right)| left ^ right).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_masks_of_a_secret_stand_for_it() {
        let secret = "0123456789abcdef0123456789abcdef";
        let token = mask(secret);
        assert!(is_token_of(secret, &token) && is_token_of(secret, secret));

        for other in [mask(&secret.replace('0', "1")), mask(&secret[..31]), format!("{token}A"), String::new()] {
            assert!(!is_token_of(secret, &other), "{other}");
        }
        assert!(!is_token_of("", ""));
    }
}
