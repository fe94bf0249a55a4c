//! Codes of authenticator apps (RFC 6238): six digits, another every 30 seconds.

use aws_lc_rs::hmac;
use data_encoding::BASE32_NOPAD;
use livedrop_domain::Timestamp;
use url::form_urlencoded::byte_serialize;

const STEP_MS: u64 = livedrop_domain::people::accounts::Totp::STEP_MS;

/// # Panics
///
/// If the system cannot provide random bytes.
pub fn new_secret() -> [u8; 20] {
    let mut secret = [0; 20];
    getrandom::fill(&mut secret).expect("the system provides random bytes");
    secret
}

/// What an app reads from a QR code: `otpauth://totp/…`.
pub fn uri(secret: &[u8; 20], shop: &str, email: &str) -> String {
    // Apps show a plus as it is.
    let encode = |text: &str| byte_serialize(text.as_bytes()).collect::<String>().replace('+', "%20");
    // A colon separates both names, also for apps that decode it first.
    let (shop, email) = (encode(&shop.replace(':', "")), encode(email));
    format!("otpauth://totp/{shop}:{email}?secret={}&issuer={shop}", BASE32_NOPAD.encode(secret))
}

/// The step of a code that is right now, or was 30 seconds ago, or will be in 30 seconds: clocks of phones differ.
pub fn step_of(secret: &[u8; 20], code: u32, now: Timestamp) -> Option<u64> {
    // SHA-1 is what all apps know, and its weakness does not concern an HMAC.
    let key = hmac::Key::new(hmac::HMAC_SHA1_FOR_LEGACY_USE_ONLY, secret);
    let current = now.0 / STEP_MS;
    (current.saturating_sub(1)..=current + 1).find(|step| code_of(&key, *step) == code)
}

/// The code of a step (RFC 4226, 5.3).
fn code_of(key: &hmac::Key, step: u64) -> u32 {
    let tag = hmac::sign(key, &step.to_be_bytes());
    let bytes: &[u8] = tag.as_ref();
    let at = usize::from(bytes[bytes.len() - 1] & 15);
    let number = u32::from_be_bytes([bytes[at], bytes[at + 1], bytes[at + 2], bytes[at + 3]]);
    (number & 0x7fff_ffff) % 1_000_000
}

#[cfg(test)]
mod tests {
    use super::*;

    const SECRET: &[u8; 20] = b"12345678901234567890";

    /// RFC 6238, appendix B, of whose eight digits apps show the last six.
    const CODES: [(u64, u32); 6] = [
        (59, 94_287_082),
        (1_111_111_109, 7_081_804),
        (1_111_111_111, 14_050_471),
        (1_234_567_890, 89_005_924),
        (2_000_000_000, 69_279_037),
        (20_000_000_000, 65_353_130),
    ];

    #[test]
    fn codes_are_those_of_the_standard() {
        for (seconds, digits) in CODES {
            let (now, step) = (Timestamp(seconds * 1_000), seconds / 30);
            assert_eq!(step_of(SECRET, digits % 1_000_000, now), Some(step), "at {seconds}");
        }
    }

    #[test]
    fn a_code_is_good_for_one_step_before_and_after_its_own() {
        let (step, code) = (1_234_567_890 / 30, 5_924);
        let at = |other: u64| step_of(SECRET, code, Timestamp(other * STEP_MS));
        assert_eq!(
            [step - 2, step - 1, step, step + 1, step + 2].map(at),
            [None, Some(step), Some(step), Some(step), None]
        );
        assert_eq!(step_of(&new_secret(), code + 1_000_000, Timestamp(step * STEP_MS)), None, "seven digits");
        assert_ne!(new_secret(), new_secret());
    }

    #[test]
    fn names_cannot_change_the_rest_of_an_address() {
        assert_eq!(
            uri(SECRET, "Cora & Co: Drops", "ada+1@shop.example"),
            "otpauth://totp/Cora%20%26%20Co%20Drops:ada%2B1%40shop.example\
             ?secret=GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ&issuer=Cora%20%26%20Co%20Drops"
        );
    }
}
