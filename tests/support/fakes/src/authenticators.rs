//! What people sign in with besides a password: a device with a passkey, and an authenticator app.

use aws_lc_rs::digest::{SHA256, digest};
use aws_lc_rs::hmac;
use aws_lc_rs::rand::SystemRandom;
use aws_lc_rs::signature::{ECDSA_P256_SHA256_ASN1_SIGNING, EcdsaKeyPair, KeyPair};
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use data_encoding::BASE32_NOPAD;
use livedrop_domain::Timestamp;
use serde_json::{Value, json};

/// Its user was there, and was checked.
pub const VERIFIED: u8 = 0b101;
/// Its user was there.
pub const PRESENT: u8 = 0b001;
/// A new key follows.
const ATTESTED: u8 = 0b100_0000;

/// A device with one passkey for `shop.example`.
pub struct Device {
    key: EcdsaKeyPair,
    id: Vec<u8>,
    /// As the shop names its owner.
    pub user: String,
    pub flags: u8,
    /// Of the page that uses it.
    pub origin: &'static str,
    pub sign_count: u32,
}

fn encode(bytes: impl AsRef<[u8]>) -> String {
    BASE64_URL_SAFE_NO_PAD.encode(bytes)
}

impl Device {
    pub fn new(user: &str, origin: &'static str) -> Self {
        let key = EcdsaKeyPair::generate(&ECDSA_P256_SHA256_ASN1_SIGNING).expect("the system provides random bytes");
        let point: &[u8] = key.public_key().as_ref();
        let id = point[1..17].to_vec();
        Device { key, id, user: user.to_owned(), flags: VERIFIED, origin, sign_count: 0 }
    }

    pub fn passkey_id(&self) -> String {
        encode(&self.id)
    }

    fn client_data(&self, kind: &str, challenge: &str) -> String {
        json!({"type": kind, "challenge": challenge, "origin": self.origin, "crossOrigin": false}).to_string()
    }

    fn authenticator_data(&self, flags: u8) -> Vec<u8> {
        [digest(&SHA256, b"shop.example").as_ref(), &[flags][..], &self.sign_count.to_be_bytes()[..]].concat()
    }

    /// What a browser sends for `navigator.credentials.create`.
    pub fn register(&self, challenge: &str) -> Value {
        let point: &[u8] = self.key.public_key().as_ref();
        // Two maps in CBOR: {1: 2, 3: -7, -1: 1, -2: x, -3: y} and {"fmt": "none", "attStmt": {}, "authData": data}.
        let (before_x, before_y) = (b"\xa5\x01\x02\x03\x26\x20\x01\x21\x58\x20", b"\x22\x58\x20");
        let public_key = [&before_x[..], &point[1..33], &before_y[..], &point[33..]].concat();
        let id_length = [0, self.id.len() as u8];
        let credential = [&[0_u8; 16][..], &id_length[..], &self.id[..], &public_key[..]].concat();
        let data = [self.authenticator_data(self.flags | ATTESTED), credential].concat();
        let data_length = [data.len() as u8];
        let before_data = b"\xa3cfmtdnonegattStmt\xa0hauthData\x58";
        let object = [&before_data[..], &data_length[..], &data[..]].concat();
        let client_data = encode(self.client_data("webauthn.create", challenge));
        let response = json!({"clientDataJSON": client_data, "attestationObject": encode(object), "transports": []});
        json!({"id": encode(&self.id), "rawId": encode(&self.id), "type": "public-key", "response": response})
    }

    /// What a browser sends for `navigator.credentials.get`.
    pub fn answer(&self, challenge: &str) -> Value {
        let client_data = self.client_data("webauthn.get", challenge);
        let data = self.authenticator_data(self.flags);
        let signed = [&data[..], digest(&SHA256, client_data.as_bytes()).as_ref()].concat();
        let signature = self.key.sign(&SystemRandom::new(), &signed).expect("the key is valid");
        let response = json!({
            "clientDataJSON": encode(client_data), "authenticatorData": encode(data), "signature": encode(signature),
            "userHandle": self.user,
        });
        json!({"id": encode(&self.id), "rawId": encode(&self.id), "type": "public-key", "response": response})
    }
}

/// An authenticator app.
pub struct App(Vec<u8>);

impl App {
    /// `secret` is in base32.
    pub fn new(secret: &str) -> Self {
        App(BASE32_NOPAD.decode(secret.as_bytes()).expect("it is base32"))
    }

    /// The digits that it shows (RFC 6238).
    pub fn code(&self, now: Timestamp) -> String {
        let key = hmac::Key::new(hmac::HMAC_SHA1_FOR_LEGACY_USE_ONLY, &self.0);
        let tag = hmac::sign(&key, &(now.0 / 30_000).to_be_bytes());
        let bytes: &[u8] = tag.as_ref();
        let at = usize::from(bytes[19] & 15);
        let number = u32::from_be_bytes(bytes[at..at + 4].try_into().expect("they are four"));
        format!("{:06}", (number & 0x7fff_ffff) % 1_000_000)
    }
}
