//! Passkeys: checks what a browser returns for a challenge (Web Authentication level 2, sections 7.1 and 7.2).
//!
//! Who made the device is not asked for, so the attestation is not looked at. The caller makes the challenge, and sees
//! to it that each is answered once.

use aws_lc_rs::digest::{SHA256, digest};
use aws_lc_rs::signature::{
    ECDSA_P256_SHA256_ASN1, ED25519, ParsedPublicKey, RSA_PKCS1_2048_8192_SHA256, RsaPublicKeyComponents,
};
use livedrop_translations::{Text, text};
use minicbor::data::Type;
use minicbor::{Decoder, decode};
use serde::Deserialize;
use url::{Host, Url};

const LOCALHOST: &str = "localhost";

/// Bits of the authenticator's flags: its user has touched it, and it has checked finger, face or PIN.
const PRESENT: u8 = 1;
const VERIFIED: u8 = 4;

/// The shop, as browsers know it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RelyingParty {
    /// Under which name browsers keep passkeys for the shop.
    pub id: String,
    /// Without a port for `localhost`.
    origin: String,
}

impl RelyingParty {
    /// Of the address under which people open the shop; that of a loopback address is `localhost`. `None` for other IP
    /// addresses, for which there are no passkeys.
    pub fn new(public_url: &str) -> Option<Self> {
        let url = Url::parse(public_url).ok()?;
        let id = match url.host()? {
            Host::Domain(name) => name,
            Host::Ipv4(address) if address.is_loopback() => LOCALHOST,
            Host::Ipv6(address) if address.is_loopback() => LOCALHOST,
            Host::Ipv4(_) | Host::Ipv6(_) => return None,
        };
        let origin = match id {
            LOCALHOST => format!("{}://{LOCALHOST}", url.scheme()),
            _ => url.origin().ascii_serialization(),
        };
        Some(RelyingParty { id: id.to_owned(), origin })
    }

    fn is_at(&self, origin: &str) -> bool {
        // The nodes of a demo differ in their ports.
        let is_port = |text: &str| text.strip_prefix(':').is_some_and(|port| port.parse::<u16>().is_ok());
        let rest = origin.strip_prefix(&self.origin[..]);
        rest.is_some_and(|rest| rest.is_empty() || self.id == LOCALHOST && is_port(rest))
    }
}

/// A new passkey.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Credential {
    pub id: Vec<u8>,
    /// COSE (RFC 9052), as the authenticator gave it.
    pub public_key: Vec<u8>,
    pub sign_count: u32,
}

/// The answer of a passkey to a challenge.
#[derive(Debug, Clone, Copy)]
pub struct Assertion<'a> {
    pub client_data: &'a [u8],
    pub authenticator_data: &'a [u8],
    pub signature: &'a [u8],
}

/// Why an answer was refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum WebAuthnError {
    #[error("is not in the form that browsers send")]
    Malformed,
    #[error("was made for something else")]
    WrongType,
    #[error("was created for another challenge")]
    WrongChallenge,
    #[error("was made on a page of another site")]
    WrongOrigin,
    #[error("belongs to another site")]
    WrongSite,
    #[error("was used without a touch")]
    NotPresent,
    #[error("was used without a check of finger, face or PIN")]
    NotVerified,
    #[error("has a key of an unknown kind")]
    UnknownAlgorithm,
    #[error("has a wrong signature")]
    BadSignature,
}

impl WebAuthnError {
    /// It follows the name of a field, as other details of invalid fields do.
    pub fn detail(self) -> Text {
        text(match self {
            WebAuthnError::Malformed => "field-passkey-malformed",
            WebAuthnError::WrongType => "field-passkey-type",
            WebAuthnError::WrongChallenge => "field-passkey-challenge",
            WebAuthnError::WrongOrigin => "field-passkey-origin",
            WebAuthnError::WrongSite => "field-passkey-site",
            WebAuthnError::NotPresent => "field-passkey-touch",
            WebAuthnError::NotVerified => "field-passkey-check",
            WebAuthnError::UnknownAlgorithm => "field-passkey-algorithm",
            WebAuthnError::BadSignature => "field-passkey-signature",
        })
    }
}

/// What the browser signs with: what was asked, and on which page.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct ClientData {
    #[serde(rename = "type")]
    kind: String,
    challenge: String,
    origin: String,
    /// Whether a page of another site had the shop's page in a frame.
    cross_origin: Option<bool>,
}

impl ClientData {
    fn parse(json: &[u8]) -> Result<Self, WebAuthnError> {
        serde_json::from_slice(json).map_err(|_| WebAuthnError::Malformed)
    }
}

/// The challenge that an answer names. It is still to be opened, and passed to [`register`] or [`verify`].
pub fn challenge_of(client_data: &[u8]) -> Result<String, WebAuthnError> {
    ClientData::parse(client_data).map(|data| data.challenge)
}

/// The passkey that a browser has made.
pub fn register(
    party: &RelyingParty,
    challenge: &str,
    client_data: &[u8],
    attestation_object: &[u8],
) -> Result<Credential, WebAuthnError> {
    check_client_data(party, "webauthn.create", challenge, client_data)?;
    let authenticator_data = attested_data(attestation_object).ok_or(WebAuthnError::Malformed)?;
    let (sign_count, rest) = check_authenticator_data(party, authenticator_data, false)?;
    // The model of the device has 16 bytes, the length of the id two.
    let ([.., high, low], rest) = rest.split_first_chunk::<18>().ok_or(WebAuthnError::Malformed)?;
    let id_length = usize::from(u16::from_be_bytes([*high, *low]));
    let (id, rest) = rest.split_at_checked(id_length).ok_or(WebAuthnError::Malformed)?;
    // Extensions may follow the key.
    let mut decoder = Decoder::new(rest);
    parse_key(&mut decoder)?;
    Ok(Credential { id: id.to_vec(), public_key: rest[..decoder.position()].to_vec(), sign_count })
}

/// Checks the answer of a passkey, and returns its counter. `verified`: whether the device must have checked finger,
/// face or PIN.
pub fn verify(
    party: &RelyingParty,
    challenge: &str,
    public_key: &[u8],
    assertion: &Assertion,
    verified: bool,
) -> Result<u32, WebAuthnError> {
    let Assertion { client_data, authenticator_data, signature } = *assertion;
    check_client_data(party, "webauthn.get", challenge, client_data)?;
    let (sign_count, _extensions) = check_authenticator_data(party, authenticator_data, verified)?;
    let key = parse_key(&mut Decoder::new(public_key))?;
    let signed = [authenticator_data, digest(&SHA256, client_data).as_ref()].concat();
    key.verify_sig(&signed, signature).map_err(|_| WebAuthnError::BadSignature)?;
    Ok(sign_count)
}

fn check_client_data(party: &RelyingParty, kind: &str, challenge: &str, json: &[u8]) -> Result<(), WebAuthnError> {
    let data = ClientData::parse(json)?;
    if data.kind != kind {
        return Err(WebAuthnError::WrongType);
    }
    if data.challenge != challenge {
        return Err(WebAuthnError::WrongChallenge);
    }
    if !party.is_at(&data.origin) || data.cross_origin == Some(true) {
        return Err(WebAuthnError::WrongOrigin);
    }
    Ok(())
}

/// The authenticator's data in an attestation object.
fn attested_data(object: &[u8]) -> Option<&[u8]> {
    let mut decoder = Decoder::new(object);
    for _ in 0..decoder.map().ok()?? {
        if decoder.str().ok()? == "authData" {
            return decoder.bytes().ok();
        }
        decoder.skip().ok()?;
    }
    None
}

/// The counter, and what follows it.
fn check_authenticator_data<'a>(
    party: &RelyingParty,
    data: &'a [u8],
    verified: bool,
) -> Result<(u32, &'a [u8]), WebAuthnError> {
    let (site, rest) = data.split_first_chunk::<32>().ok_or(WebAuthnError::Malformed)?;
    let ([flags, sign_count @ ..], rest) = rest.split_first_chunk::<5>().ok_or(WebAuthnError::Malformed)?;
    if site != digest(&SHA256, party.id.as_bytes()).as_ref() {
        return Err(WebAuthnError::WrongSite);
    }
    if flags & PRESENT == 0 {
        return Err(WebAuthnError::NotPresent);
    }
    if verified && flags & VERIFIED == 0 {
        return Err(WebAuthnError::NotVerified);
    }
    Ok((u32::from_be_bytes(*sign_count), rest))
}

/// The fields of a public key in COSE (RFC 9053, section 7, and RFC 8230, section 4).
#[derive(Default)]
struct CoseKey<'a> {
    kind: i64,
    algorithm: i64,
    curve: i64,
    modulus: &'a [u8],
    /// The exponent of an RSA key.
    x: &'a [u8],
    y: &'a [u8],
}

impl<'a> CoseKey<'a> {
    fn read(decoder: &mut Decoder<'a>) -> Result<Self, decode::Error> {
        let mut key = CoseKey::default();
        for _ in 0..decoder.map()?.unwrap_or(0) {
            match (decoder.i64()?, decoder.datatype()?) {
                (1, _) => key.kind = decoder.i64()?,
                (3, _) => key.algorithm = decoder.i64()?,
                // One number stands for both.
                (-1, Type::Bytes) => key.modulus = decoder.bytes()?,
                (-1, _) => key.curve = decoder.i64()?,
                (-2, _) => key.x = decoder.bytes()?,
                (-3, _) => key.y = decoder.bytes()?,
                _ => decoder.skip()?,
            }
        }
        Ok(key)
    }
}

fn parse_key(decoder: &mut Decoder) -> Result<ParsedPublicKey, WebAuthnError> {
    let key = CoseKey::read(decoder).map_err(|_| WebAuthnError::Malformed)?;
    let parsed = match (key.kind, key.algorithm, key.curve) {
        (2, -7, 1) => ParsedPublicKey::new(&ECDSA_P256_SHA256_ASN1, [&[4][..], key.x, key.y].concat()),
        (1, -8, 6) => ParsedPublicKey::new(&ED25519, key.x),
        (3, -257, 0) => {
            RsaPublicKeyComponents { n: key.modulus, e: key.x }.to_parsed_public_key(&RSA_PKCS1_2048_8192_SHA256)
        }
        _ => return Err(WebAuthnError::UnknownAlgorithm),
    };
    parsed.map_err(|_| WebAuthnError::Malformed)
}

#[cfg(test)]
mod tests;
