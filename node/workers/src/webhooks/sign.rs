//! Signatures according to Standard Webhooks
//! (<https://github.com/standard-webhooks/standard-webhooks/blob/main/spec/standard-webhooks.md>): HMAC-SHA256 of
//! `<id>.<seconds>.<body>`, one for each secret of the endpoint during a rotation.

use aws_lc_rs::hmac::{Context, HMAC_SHA256, Key};
use base64::Engine;
use base64::prelude::BASE64_STANDARD;

/// The same for every attempt of a delivery, so that receivers can detect duplicates.
pub const ID: &str = "webhook-id";
/// The time of this attempt, in seconds since the epoch.
pub const TIMESTAMP: &str = "webhook-timestamp";
pub const SIGNATURE: &str = "webhook-signature";

/// The prefix of a formatted secret.
const SECRET_PREFIX: &str = "whsec_";

/// The value of [`SIGNATURE`]: one signature per secret, in order. The id and the time contain no full stop, so the
/// signed parts are unambiguous.
pub fn signature<'a>(secrets: impl IntoIterator<Item = &'a [u8]>, id: &str, seconds: u64, body: &[u8]) -> String {
    assert!(!id.contains('.'), "ids consist of letters, digits and underscores");
    let one = |secret: &[u8]| {
        let mut context = Context::with_key(&Key::new(HMAC_SHA256, secret));
        context.update(format!("{id}.{seconds}.").as_bytes());
        context.update(body);
        format!("v1,{}", BASE64_STANDARD.encode(context.sign()))
    };
    secrets.into_iter().map(one).collect::<Vec<_>>().join(" ")
}

/// Formats a secret for its owner.
pub fn format_secret(secret: &[u8]) -> String {
    format!("{SECRET_PREFIX}{}", BASE64_STANDARD.encode(secret))
}

#[cfg(test)]
mod tests {
    use super::*;

    // The test vector of the specification's libraries.
    const SECRET: &str = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";
    const SIGNED: &str = "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=";

    fn secret() -> Vec<u8> {
        BASE64_STANDARD.decode(&SECRET[SECRET_PREFIX.len()..]).unwrap()
    }

    fn sign(secrets: &[&[u8]]) -> String {
        let id = "msg_p5jXN8AQM9LWM0D4loKWxJek";
        signature(secrets.iter().copied(), id, 1_614_265_330, br#"{"test": 2432232314}"#)
    }

    #[test]
    fn the_signature_matches_the_specification() {
        assert_eq!(sign(&[&secret()]), SIGNED);
    }

    #[test]
    fn during_a_rotation_there_is_a_signature_for_each_secret() {
        let old = secret();
        let both = sign(&[&[7; 32], &old]);
        let (new, rest) = both.split_once(' ').unwrap();
        assert!(new.starts_with("v1,") && new != SIGNED);
        assert_eq!(rest, SIGNED);
    }

    #[test]
    fn a_secret_is_formatted_as_in_the_specification() {
        assert_eq!(format_secret(&secret()), SECRET);
    }
}
