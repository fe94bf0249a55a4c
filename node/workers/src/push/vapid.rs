//! Voluntary Application Server Identification (RFC 8292): a push service passes a push on only if it is signed with the
//! key that the device has subscribed with.

use std::time::Duration;

use aws_lc_rs::rand::{self, SystemRandom};
use aws_lc_rs::signature::{ECDSA_P256_SHA256_FIXED_SIGNING, EcdsaKeyPair, KeyPair};
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use livedrop_domain::notifying::messaging::Keys;
use serde_json::json;

/// How long a token is valid; the longest that push services accept is a day.
const LIFETIME: Duration = Duration::from_secs(12 * 60 * 60);

/// New keys for a cluster. The mail worker proposes them once, when it leads and there are none.
pub fn generate_keys() -> Keys {
    let pair = EcdsaKeyPair::generate_pkcs8(&ECDSA_P256_SHA256_FIXED_SIGNING, &SystemRandom::new());
    let (push, mut links) = (pair.expect("a key can be generated").as_ref().to_vec(), [0; 32]);
    rand::fill(&mut links).expect("the system has random numbers");
    Keys { push, links, replacement: None }
}

/// The public half of the key for pushes, as browsers need it.
pub fn public_key(keys: &Keys) -> String {
    BASE64_URL_SAFE_NO_PAD.encode(key_pair(keys).public_key())
}

fn key_pair(keys: &Keys) -> EcdsaKeyPair {
    EcdsaKeyPair::from_pkcs8(&ECDSA_P256_SHA256_FIXED_SIGNING, &keys.push).expect("the state has only generated keys")
}

/// The `Authorization` of pushes to the service at `origin`. `now` is the time since the epoch.
pub fn authorization(keys: &Keys, origin: &str, contact: &str, now: Duration) -> String {
    let mut claims = json!({ "aud": origin, "exp": (now + LIFETIME).as_secs() });
    // Push services may refuse any other contact, such as the address of a demo.
    if contact.starts_with("https://") || contact.starts_with("mailto:") {
        claims["sub"] = contact.into();
    }
    let encode = |part: &[u8]| BASE64_URL_SAFE_NO_PAD.encode(part);
    let token = format!("{}.{}", encode(br#"{"typ":"JWT","alg":"ES256"}"#), encode(claims.to_string().as_bytes()));
    let signature = key_pair(keys).sign(&SystemRandom::new(), token.as_bytes()).expect("a short text can be signed");
    format!("vapid t={token}.{}, k={}", encode(signature.as_ref()), public_key(keys))
}

#[cfg(test)]
mod tests {
    use aws_lc_rs::signature::{ECDSA_P256_SHA256_FIXED, UnparsedPublicKey};
    use serde_json::Value;

    use super::*;

    #[test]
    fn a_token_is_verified_with_the_public_key() {
        let keys = generate_keys();
        let header = authorization(&keys, "https://push.example", "https://shop.example", Duration::from_secs(100));
        let (token, key) = header.strip_prefix("vapid t=").unwrap().split_once(", k=").unwrap();
        assert_eq!(key, public_key(&keys));
        let (signed, signature) = token.rsplit_once('.').unwrap();
        let decode = |text: &str| BASE64_URL_SAFE_NO_PAD.decode(text).unwrap();
        let key = UnparsedPublicKey::new(&ECDSA_P256_SHA256_FIXED, decode(key));
        key.verify(signed.as_bytes(), &decode(signature)).unwrap();
        let claims: Value = serde_json::from_slice(&decode(signed.split_once('.').unwrap().1)).unwrap();
        let expected = json!({ "aud": "https://push.example", "exp": 43_300, "sub": "https://shop.example" });
        assert_eq!(claims, expected);
    }

    #[test]
    fn the_contact_is_an_https_or_a_mailto_url() {
        for (contact, is_named) in [("mailto:help@shop.example", true), ("http://127.0.0.1:8080", false)] {
            let header = authorization(&generate_keys(), "https://push.example", contact, Duration::ZERO);
            let claims = BASE64_URL_SAFE_NO_PAD.decode(header.split('.').nth(1).unwrap()).unwrap();
            assert_eq!(serde_json::from_slice::<Value>(&claims).unwrap()["sub"] == contact, is_named, "{contact}");
        }
    }
}
