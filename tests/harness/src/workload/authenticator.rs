//! What signs people in besides a password: a device that keeps a passkey, and an app that shows codes.

use anyhow::{Context, Result};
use aws_lc_rs::digest::{SHA256, digest};
use aws_lc_rs::hmac::{HMAC_SHA1_FOR_LEGACY_USE_ONLY, Key, sign};
use aws_lc_rs::rand::SystemRandom;
use aws_lc_rs::signature::{ECDSA_P256_SHA256_ASN1_SIGNING, EcdsaKeyPair, KeyPair};
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD as BASE64;
use serde_json::{Value, json};

use crate::api::{Account, Api, ApiResponse};
use crate::gateway::now_s;

/// Flags of what a device says: it was touched, and has checked finger, face or PIN.
const VERIFIED: u8 = 0x05;
/// The same with a new key.
const VERIFIED_WITH_KEY: u8 = 0x45;

/// A device with one passkey (Web Authentication level 2), as a phone has it.
pub struct Authenticator {
    key: EcdsaKeyPair,
    id: [u8; 16],
    /// The account, in the shop's own form.
    user_handle: String,
    counter: u32,
}

impl Authenticator {
    /// Adds a passkey to an account that has signed in within the last hour.
    pub async fn register(api: &Api, node: &str, account: &Account) -> Result<Self> {
        let url = format!("{node}/v1/me/passkeys");
        let response = api.post(&format!("{url}/challenge"), Some(account), json!({})).await?;
        let challenge = response.expect_status(200, "asking to add a passkey")?.body;
        let device = Self::new(text(&challenge, "user_id")?)?;
        let client_data = client_data("webauthn.create", text(&challenge, "challenge")?, node);
        let response = json!({
            "clientDataJSON": BASE64.encode(client_data),
            "attestationObject": BASE64.encode(device.attestation_object(text(&challenge, "rp_id")?)),
        });
        let new = json!({ "name": "Phone", "credential": { "id": BASE64.encode(device.id), "response": response } });
        api.post(&url, Some(account), new).await?.expect_status(201, "adding a passkey")?;
        Ok(device)
    }

    fn new(user_handle: &str) -> Result<Self> {
        let (key, mut id) = (EcdsaKeyPair::generate(&ECDSA_P256_SHA256_ASN1_SIGNING)?, [0; 16]);
        getrandom::fill(&mut id)?;
        Ok(Self { key, id, user_handle: user_handle.to_owned(), counter: 0 })
    }

    /// Asks a node for a challenge, and signs in with the answer.
    pub async fn sign_in(&mut self, api: &Api, node: &str) -> Result<ApiResponse> {
        let response = api.post_once(&format!("{node}/v1/passkey_challenges"), None, json!({})).await?;
        let challenge = response.expect_status(200, "asking for a challenge")?.body;
        let answer = self.answer(text(&challenge, "rp_id")?, text(&challenge, "challenge")?, node)?;
        api.post_once(&format!("{node}/v1/sessions/by_passkey"), None, answer).await
    }

    /// What a browser sends for a challenge.
    fn answer(&mut self, site: &str, challenge: &str, node: &str) -> Result<Value> {
        self.counter += 1;
        let (client_data, data) = (client_data("webauthn.get", challenge, node), self.data(site, VERIFIED));
        let signed = [&data[..], digest(&SHA256, client_data.as_bytes()).as_ref()].concat();
        let response = json!({
            "clientDataJSON": BASE64.encode(client_data),
            "authenticatorData": BASE64.encode(data),
            "signature": BASE64.encode(self.key.sign(&SystemRandom::new(), &signed)?),
            "userHandle": self.user_handle,
        });
        Ok(json!({ "id": BASE64.encode(self.id), "response": response }))
    }

    fn data(&self, site: &str, flags: u8) -> Vec<u8> {
        let mut data = digest(&SHA256, site.as_bytes()).as_ref().to_vec();
        data.push(flags);
        data.extend(self.counter.to_be_bytes());
        data
    }

    /// The public key in CBOR, after an id of the device's model, which is zero.
    fn attestation_object(&self, site: &str) -> Vec<u8> {
        let (x, y) = self.key.public_key().as_ref()[1..].split_at(32);
        let head = [&[0; 16][..], &(self.id.len() as u16).to_be_bytes(), &self.id].concat();
        // {1: 2, 3: -7, -1: 1, -2: x, -3: y}, a key for ES256 on the curve P-256.
        let key = [&b"\xa5\x01\x02\x03\x26\x20\x01\x21\x58\x20"[..], x, b"\x22\x58\x20", y].concat();
        let data = [self.data(site, VERIFIED_WITH_KEY), head, key].concat();
        // {"fmt": "none", "attStmt": {}, "authData": data}
        let begin = b"\xa3\x63fmt\x64none\x67attStmt\xa0\x68authData\x58";
        [&begin[..], &[data.len() as u8], &data].concat()
    }
}

fn text<'a>(challenge: &'a Value, field: &str) -> Result<&'a str> {
    challenge[field].as_str().with_context(|| format!("{challenge} has no {field}"))
}

/// What was asked, and on which page. Browsers keep passkeys for names only.
fn client_data(kind: &str, challenge: &str, node: &str) -> String {
    let origin = node.replace("127.0.0.1", "localhost");
    json!({ "type": kind, "challenge": challenge, "origin": origin, "crossOrigin": false }).to_string()
}

/// An app that shows codes (RFC 6238).
pub struct CodeApp {
    secret: Vec<u8>,
    last_step: u64,
}

impl CodeApp {
    /// `secret` is in base32, as people type it.
    pub fn new(secret: &str) -> Result<Self> {
        let (mut bytes, mut bits, mut held) = (Vec::new(), 0, 0_u32);
        for letter in secret.bytes() {
            let place = b"ABCDEFGHIJKLMNOPQRSTUVWXYZ234567".iter().position(|known| *known == letter);
            held = held << 5 | place.with_context(|| format!("{secret} is not in base32"))? as u32;
            bits += 5;
            if bits >= 8 {
                bits -= 8;
                bytes.push((held >> bits) as u8);
            }
        }
        Ok(Self { secret: bytes, last_step: 0 })
    }

    /// A new code. The shop takes each once, and that of the next half minute already.
    pub fn next_code(&mut self) -> String {
        self.last_step = (now_s() / 30).max(self.last_step + 1);
        self.code_of(self.last_step)
    }

    fn code_of(&self, step: u64) -> String {
        let hash = sign(&Key::new(HMAC_SHA1_FOR_LEGACY_USE_ONLY, &self.secret), &step.to_be_bytes());
        let at = usize::from(hash.as_ref()[19] & 15);
        let number = hash.as_ref()[at..at + 4].iter().fold(0_u32, |number, byte| number << 8 | u32::from(*byte));
        format!("{:06}", (number & 0x7fff_ffff) % 1_000_000)
    }
}

#[cfg(test)]
mod tests {
    use aws_lc_rs::signature::{ECDSA_P256_SHA256_ASN1, UnparsedPublicKey};

    use super::*;

    #[test]
    fn an_answer_is_signed_with_the_key_that_was_registered() {
        let mut device = Authenticator::new("ada").unwrap();
        let object = device.attestation_object("localhost");
        // The key is at the end: x, three bytes, y.
        let ends = object.len();
        let key = [&[4][..], &object[ends - 67..ends - 35], &object[ends - 32..]].concat();
        let answer = device.answer("localhost", "a-challenge", "http://127.0.0.1:8081").unwrap();
        let part = |name: &str| BASE64.decode(answer["response"][name].as_str().unwrap()).unwrap();
        let client_data = part("clientDataJSON");
        let signed = [&part("authenticatorData")[..], digest(&SHA256, &client_data).as_ref()].concat();
        UnparsedPublicKey::new(&ECDSA_P256_SHA256_ASN1, key).verify(&signed, &part("signature")).unwrap();
        let asked: Value = serde_json::from_slice(&client_data).unwrap();
        assert_eq!((&asked["challenge"], &asked["origin"]), (&json!("a-challenge"), &json!("http://localhost:8081")));
    }

    /// The secret and the times of RFC 6238, appendix B.
    #[test]
    fn codes_are_those_of_the_standard() {
        let app = CodeApp::new("GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ").unwrap();
        assert_eq!(app.secret, b"12345678901234567890");
        let codes = [59, 1_111_111_109, 1_234_567_890, 20_000_000_000].map(|time| app.code_of(time / 30));
        assert_eq!(codes, ["287082", "081804", "005924", "353130"]);
        assert!(CodeApp::new("not base32").is_err());
    }
}
