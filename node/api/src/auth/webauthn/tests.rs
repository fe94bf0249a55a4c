//! The samples beside this file are answers of the software authenticator in the Python package `fido2` 2.2.1, one for
//! each algorithm.

use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use serde_json::Value;

use super::*;

const SAMPLES: [&str; 3] = [include_str!("es256.json"), include_str!("eddsa.json"), include_str!("rs256.json")];

/// A new passkey.
struct Registration {
    id: Vec<u8>,
    challenge: String,
    client_data: Vec<u8>,
    attestation_object: Vec<u8>,
}

/// Its answer to another challenge.
#[derive(Clone)]
struct SignIn {
    public_key: Vec<u8>,
    challenge: String,
    client_data: Vec<u8>,
    authenticator_data: Vec<u8>,
    signature: Vec<u8>,
}

impl Registration {
    fn register(&self) -> Result<Credential, WebAuthnError> {
        register(&shop(), &self.challenge, &self.client_data, &self.attestation_object)
    }
}

impl SignIn {
    fn verify(&self, verified: bool) -> Result<u32, WebAuthnError> {
        let SignIn { client_data, authenticator_data, signature, .. } = self;
        let assertion = Assertion { client_data, authenticator_data, signature };
        verify(&shop(), &self.challenge, &self.public_key, &assertion, verified)
    }

    /// The result after a change.
    fn with(&self, change: impl FnOnce(&mut SignIn)) -> Result<u32, WebAuthnError> {
        let mut changed = self.clone();
        change(&mut changed);
        changed.verify(true)
    }
}

fn shop() -> RelyingParty {
    RelyingParty::new("https://shop.example").expect("it has a name")
}

/// A registration, the sign-in after it, and the counter of that.
fn read(sample: &str) -> (Registration, SignIn, u32) {
    let json: Value = serde_json::from_str(sample).unwrap();
    let text = |pointer: &str| json.pointer(pointer).and_then(Value::as_str).expect(pointer).to_owned();
    let bytes = |pointer: &str| BASE64_URL_SAFE_NO_PAD.decode(text(pointer)).unwrap();
    let registration = Registration {
        id: bytes("/id"),
        challenge: text("/registration/challenge"),
        client_data: bytes("/registration/client_data"),
        attestation_object: bytes("/registration/attestation_object"),
    };
    let sign_in = SignIn {
        public_key: registration.register().expect("the sample is good").public_key,
        challenge: text("/sign_in/challenge"),
        client_data: bytes("/sign_in/client_data"),
        authenticator_data: bytes("/sign_in/authenticator_data"),
        signature: bytes("/sign_in/signature"),
    };
    let sign_count = json["sign_in"]["sign_count"].as_u64().and_then(|count| u32::try_from(count).ok());
    (registration, sign_in, sign_count.unwrap())
}

fn replace(bytes: &mut Vec<u8>, from: &str, to: &str) {
    let text = str::from_utf8(bytes).unwrap();
    assert!(text.contains(from), "{text}");
    *bytes = text.replace(from, to).into_bytes();
}

#[test]
fn passkeys_of_each_algorithm_are_added_and_sign_in() {
    for sample in SAMPLES {
        let (registration, sign_in, sign_count) = read(sample);
        assert_eq!(registration.register().map(|passkey| passkey.id), Ok(registration.id.clone()));
        assert_eq!(challenge_of(&sign_in.client_data).as_deref(), Ok(&sign_in.challenge[..]));
        assert_eq!(sign_in.verify(true), Ok(sign_count));
    }
}

#[test]
fn a_sign_in_with_any_changed_byte_is_refused() {
    let parts: [fn(&mut SignIn) -> &mut Vec<u8>; 4] = [
        |answer| &mut answer.public_key,
        |answer| &mut answer.client_data,
        |answer| &mut answer.authenticator_data,
        |answer| &mut answer.signature,
    ];
    for sample in SAMPLES {
        let (_, mut sign_in, _) = read(sample);
        for (number, part) in parts.iter().enumerate() {
            for at in 0..part(&mut sign_in).len() {
                let changed = sign_in.with(|answer| part(answer)[at] ^= 1 << (at % 8));
                assert!(changed.is_err(), "part {number}, byte {at}");
                assert!(sign_in.with(|answer| part(answer).truncate(at)).is_err(), "part {number} cut to {at}");
            }
        }
    }
}

#[test]
fn a_registration_that_is_cut_is_refused() {
    for sample in SAMPLES {
        let (registration, ..) = read(sample);
        let Registration { challenge, client_data, attestation_object, .. } = &registration;
        for length in 0..attestation_object.len() {
            let cut = register(&shop(), challenge, client_data, &attestation_object[..length]);
            assert_eq!(cut, Err(WebAuthnError::Malformed), "cut to {length}");
        }
    }
}

#[test]
fn each_refusal_has_its_reason() {
    use WebAuthnError::*;
    let (registration, sign_in, _) = read(SAMPLES[0]);
    assert_eq!(sign_in.with(|answer| answer.client_data.clear()), Err(Malformed));
    assert_eq!(sign_in.with(|answer| replace(&mut answer.client_data, ".get", ".create")), Err(WrongType));
    assert_eq!(sign_in.with(|answer| answer.challenge = registration.challenge.clone()), Err(WrongChallenge));
    for (from, to) in [
        ("https:", "http:"),
        ("shop.example", "shop.example.org"),
        ("shop.example", "shop.example:8443"),
        ("shop.example", "cora.shop.example"),
        ("false", "true"),
    ] {
        assert_eq!(sign_in.with(|answer| replace(&mut answer.client_data, from, to)), Err(WrongOrigin), "{to}");
    }
    assert_eq!(sign_in.with(|answer| answer.authenticator_data.truncate(36)), Err(Malformed));
    assert_eq!(sign_in.with(|answer| answer.authenticator_data[0] ^= 1), Err(WrongSite));
    assert_eq!(sign_in.with(|answer| answer.authenticator_data[32] ^= PRESENT), Err(NotPresent));
    assert_eq!(sign_in.with(|answer| answer.authenticator_data[32] ^= VERIFIED), Err(NotVerified));
    // The number of Ed25519 in a key of P-256, and a point beside the curve.
    assert_eq!(sign_in.with(|answer| answer.public_key[4] = 0x27), Err(UnknownAlgorithm));
    assert_eq!(sign_in.with(|answer| *answer.public_key.last_mut().unwrap() ^= 1), Err(Malformed));
    assert_eq!(sign_in.with(|answer| answer.signature.clear()), Err(BadSignature));

    let mut unverified = sign_in.clone();
    unverified.authenticator_data[32] ^= VERIFIED;
    assert_eq!(unverified.verify(false), Err(BadSignature), "it need not be verified, but signed");
    let swapped = register(&shop(), &sign_in.challenge, &sign_in.client_data, &registration.attestation_object);
    assert_eq!(swapped, Err(WrongType));
}

#[test]
fn a_shop_has_passkeys_under_its_name() {
    for (public_url, id, origin) in [
        ("https://shop.example", "shop.example", "https://shop.example"),
        ("https://Shop.Example:443", "shop.example", "https://shop.example"),
        ("https://shop.example:8443", "shop.example", "https://shop.example:8443"),
        ("https://bücher.example", "xn--bcher-kva.example", "https://xn--bcher-kva.example"),
        ("http://127.0.0.1:8080", "localhost", "http://localhost:8081"),
        ("http://[::1]:8080", "localhost", "http://localhost"),
        ("http://localhost:8080", "localhost", "http://localhost:8080"),
    ] {
        let party = RelyingParty::new(public_url).expect(public_url);
        assert_eq!(party.id, id);
        assert!(party.is_at(origin), "{public_url}");
        for wrong in ["", "null", &format!("{origin}.example"), &format!("{origin}:x"), &format!("{origin}/")] {
            assert!(!party.is_at(wrong), "{wrong}");
        }
    }
    for without_a_name in ["http://10.0.0.4:8080", "http://[2001:db8::1]", "shop.example", ""] {
        assert_eq!(RelyingParty::new(without_a_name), None, "{without_a_name}");
    }
}
