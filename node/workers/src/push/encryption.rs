//! Message Encryption for Web Push (RFC 8291): a push service cannot read what it passes on.

use std::collections::HashMap;
use std::sync::{Mutex, PoisonError};

use aws_lc_rs::aead::{AES_128_GCM, Aad, LessSafeKey, Nonce, UnboundKey};
use aws_lc_rs::agreement::{ECDH_P256, PrivateKey, UnparsedPublicKey, agree};
use aws_lc_rs::error::Unspecified;
use aws_lc_rs::hmac::{self, HMAC_SHA256};
use aws_lc_rs::rand;
use livedrop_domain::notifying::messaging::Device;

/// A message is one record of at most this size.
const RECORD_BYTES: u32 = 4_096;
/// The delimiter after the content of the last record (RFC 8188).
const LAST_RECORD: u8 = 2;
/// Most keys that are made in advance: some 40 MB.
const PREPARED_MAX: usize = 200_000;

/// The keys of a single message to a device.
pub struct MessageKeys {
    salt: [u8; 16],
    /// Of a key pair for this message.
    public_key: [u8; 65],
    key: [u8; 16],
    nonce: [u8; 12],
}

impl MessageKeys {
    /// `None` if the device's key is not on the curve.
    fn new(device: &Device) -> Option<Self> {
        let mut salt = [0; 16];
        rand::fill(&mut salt).expect("the system has random numbers");
        Self::derive(&PrivateKey::generate(&ECDH_P256).expect("a key can be generated"), salt, device)
    }

    fn derive(own: &PrivateKey, salt: [u8; 16], device: &Device) -> Option<Self> {
        let public_key = own.compute_public_key().expect("a private key has a public one");
        let public_key: [u8; 65] = public_key.as_ref().try_into().expect("an uncompressed key of P-256 has 65 bytes");
        let device_key = UnparsedPublicKey::new(&ECDH_P256, &device.p256dh);
        let shared = agree(own, device_key, Unspecified, |secret| Ok(hash(&device.auth, secret))).ok()?;
        let info = [&b"WebPush: info\0"[..], &device.p256dh[..], &public_key, &[1]].concat();
        let seed = hash(&salt, hash(shared.as_ref(), &info).as_ref());
        let key = hash(seed.as_ref(), b"Content-Encoding: aes128gcm\0\x01");
        let nonce = hash(seed.as_ref(), b"Content-Encoding: nonce\0\x01");
        Some(MessageKeys { salt, public_key, key: first_bytes(&key), nonce: first_bytes(&nonce) })
    }

    /// The body of a push with the content coding `aes128gcm`.
    pub fn encrypt(self, content: &[u8]) -> Vec<u8> {
        let MessageKeys { salt, public_key, key, nonce } = self;
        let key = LessSafeKey::new(UnboundKey::new(&AES_128_GCM, &key).expect("the key has 16 bytes"));
        let mut record = [content, &[LAST_RECORD]].concat();
        let nonce = Nonce::assume_unique_for_key(nonce);
        key.seal_in_place_append_tag(nonce, Aad::empty(), &mut record).expect("a short record can be sealed");
        [&salt[..], &RECORD_BYTES.to_be_bytes(), &[public_key.len() as u8], &public_key, &record].concat()
    }
}

/// Keys that are made before a drop opens, since they are most of the work of a push. Each is used once.
///
/// They are found by the first coordinate of the device's key and its other secret, which is all that they depend on.
#[derive(Default)]
pub struct PreparedKeys(Mutex<HashMap<DeviceSecrets, MessageKeys>>);

type DeviceSecrets = ([u8; 32], [u8; 16]);

impl PreparedKeys {
    pub fn prepare(&self, device: &Device) {
        let is_needed = {
            let prepared = self.0.lock().unwrap_or_else(PoisonError::into_inner);
            prepared.len() < PREPARED_MAX && !prepared.contains_key(&secrets_of(device))
        };
        if let Some(keys) = is_needed.then(|| MessageKeys::new(device)).flatten() {
            self.0.lock().unwrap_or_else(PoisonError::into_inner).insert(secrets_of(device), keys);
        }
    }

    /// The prepared keys or new ones; `None` if the device's key is not on the curve.
    pub fn take(&self, device: &Device) -> Option<MessageKeys> {
        let prepared = self.0.lock().unwrap_or_else(PoisonError::into_inner).remove(&secrets_of(device));
        prepared.or_else(|| MessageKeys::new(device))
    }

    pub fn clear(&self) {
        *self.0.lock().unwrap_or_else(PoisonError::into_inner) = HashMap::new();
    }
}

fn secrets_of(device: &Device) -> DeviceSecrets {
    (device.p256dh[1..33].try_into().expect("these are 32 bytes"), device.auth)
}

/// One step of HKDF (RFC 5869): what is derived here is never longer than a hash.
fn hash(key: &[u8], data: &[u8]) -> hmac::Tag {
    hmac::sign(&hmac::Key::new(HMAC_SHA256, key), data)
}

fn first_bytes<const N: usize>(hash: &hmac::Tag) -> [u8; N] {
    *hash.as_ref().first_chunk().expect("a hash has 32 bytes")
}

#[cfg(test)]
mod tests {
    use base64::Engine;
    use base64::prelude::BASE64_URL_SAFE_NO_PAD;
    use livedrop_domain::Timestamp;

    use super::*;

    fn decode<const N: usize>(text: &str) -> [u8; N] {
        BASE64_URL_SAFE_NO_PAD.decode(text).unwrap().try_into().unwrap()
    }

    /// The device of the example in RFC 8291, section 5.
    fn device() -> Device {
        Device {
            endpoint: "https://push.example.net/push/JzLQ3raZJfFBR0aqvOMsLrt54w4rJUsV".to_owned(),
            p256dh: decode("BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4"),
            auth: decode("BTBZMqHH6r4Tts7J_aSIgg"),
            added_at: Timestamp(0),
        }
    }

    #[test]
    fn the_example_of_the_specification_is_encrypted_as_printed_there() {
        let own: [u8; 32] = decode("yfWPiYE-n46HLnH0KqZOF1fJJU3MYrct3AELtAQ-oRw");
        let own = PrivateKey::from_private_key(&ECDH_P256, &own).unwrap();
        let keys = MessageKeys::derive(&own, decode("DGv6ra1nlYgDCS1FRnbzlw"), &device()).unwrap();
        let body = keys.encrypt(b"When I grow up, I want to be a watermelon");
        let expected = "DGv6ra1nlYgDCS1FRnbzlwAAEABBBP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27mlmlMoZIIgDll6e3vCYLocInmYWAmS6T\
            lzAC8wEqKK6PBru3jl7A_yl95bQpu6cVPTpK4Mqgkf1CXztLVBSt2Ks3oZwbuwXPXLWyouBWLVWGNWQexSgSxsj_Qulcy4a-fN";
        assert_eq!(BASE64_URL_SAFE_NO_PAD.encode(body), expected);
    }

    #[test]
    fn prepared_keys_are_used_once_and_by_the_device_that_they_are_for() {
        let keys = PreparedKeys::default();
        keys.prepare(&device());
        let prepared = keys.0.lock().unwrap().values().next().unwrap().public_key;
        // A browser that subscribes again may keep its key.
        let renewed = Device { auth: [7; 16], ..device() };
        assert_ne!(keys.take(&renewed).unwrap().public_key, prepared);
        assert_eq!(keys.take(&device()).unwrap().public_key, prepared);
        assert_ne!(keys.take(&device()).unwrap().public_key, prepared);
    }

    #[test]
    fn nothing_is_encrypted_for_a_key_that_is_not_on_the_curve() {
        let mut device = device();
        device.p256dh[64] ^= 1;
        let keys = PreparedKeys::default();
        keys.prepare(&device);
        assert!(keys.take(&device).is_none() && keys.0.lock().unwrap().is_empty());
    }
}
