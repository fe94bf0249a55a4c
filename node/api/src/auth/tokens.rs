//! Access tokens: JSON Web Tokens (RFC 7519) of a single type and algorithm, accepted from our own keys only (RFC
//! 8725).

use std::net::IpAddr;

use jsonwebtoken::{Algorithm, Header, Validation};
use livedrop_domain::Timestamp;
use livedrop_domain::people::accounts::Role;
use serde::{Deserialize, Serialize};

use super::keys::is_key_id;
use super::{Bearer, Customer, Identity, KeyRing};

/// The `typ` of an access token (RFC 9068), which tells it from other kinds of tokens.
const TYPE: &str = "at+jwt";
/// Upper bound for the length of our tokens, in bytes.
const TOKEN_BYTES_MAX: usize = 2_048;

/// Why a token was rejected.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum TokenError {
    #[error("the token was not signed by this cluster")]
    Invalid,
    /// Signed with a key that is not loaded; it may have been added since.
    #[error("the token was signed with an unknown key")]
    UnknownKey,
    #[error("the token has expired")]
    Expired,
}

#[derive(Serialize, Deserialize)]
struct Claims {
    sub: String,
    sid: String,
    role: String,
    /// Seconds since the Unix epoch, as `exp`.
    iat: u64,
    exp: u64,
    iss: String,
    /// Whether the account has an external id.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    ext: bool,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    ip: Option<IpAddr>,
}

/// Signs a token that is valid for `lasts_ms` from `now`, rounded down to the second. Returns it with what
/// [`verify`] finds in it; `None` without a signing key.
pub(super) fn sign(
    keys: &KeyRing,
    issuer: &str,
    bearer: Bearer,
    now: Timestamp,
    lasts_ms: u64,
) -> Option<(String, Identity)> {
    let Bearer { account_id, role, session_id, customer } = bearer;
    let (id, key) = keys.signing()?;
    let expires_s = now.after_ms(lasts_ms).0 / 1_000;
    let claims = Claims {
        sub: account_id.to_string(),
        sid: session_id.to_string(),
        role: role_name(role).into(),
        iat: now.0 / 1_000,
        exp: expires_s,
        iss: issuer.into(),
        ext: customer.has_external_id,
        ip: customer.ip_address,
    };
    let header = Header { typ: Some(TYPE.into()), kid: Some(id.into()), ..Header::new(Algorithm::EdDSA) };
    let token = jsonwebtoken::encode(&header, &claims, key).expect("an accepted key can sign");
    let expires_at = Timestamp(expires_s * 1_000);
    Some((token, Identity { account_id, session_id, role, expires_at, key: None, is_taken_down: false, customer }))
}

/// The identity in a token, if it was signed by one of `keys` for `issuer` and has not expired.
pub(super) fn verify(token: &str, keys: &KeyRing, issuer: &str, now: Timestamp) -> Result<Identity, TokenError> {
    if token.len() > TOKEN_BYTES_MAX {
        return Err(TokenError::Invalid);
    }
    let header = jsonwebtoken::decode_header(token).map_err(|_| TokenError::Invalid)?;
    if header.alg != Algorithm::EdDSA || header.typ.as_deref() != Some(TYPE) {
        return Err(TokenError::Invalid);
    }
    // Only the key id is read from the token, never a key or a key URL.
    let id = header.kid.filter(|id| is_key_id(id)).ok_or(TokenError::Invalid)?;
    let key = keys.decoding(&id).ok_or(TokenError::UnknownKey)?;
    let mut validation = Validation::new(Algorithm::EdDSA);
    validation.set_issuer(&[issuer]);
    validation.set_required_spec_claims(&["exp", "iss", "sub"]);
    // Expiry is checked against the time passed in, not the library's clock.
    validation.validate_exp = false;
    let claims = jsonwebtoken::decode::<Claims>(token, key, &validation).map_err(|_| TokenError::Invalid)?.claims;
    let identity = Identity {
        account_id: claims.sub.parse().map_err(|_| TokenError::Invalid)?,
        session_id: claims.sid.parse().map_err(|_| TokenError::Invalid)?,
        role: parse_role(&claims.role).ok_or(TokenError::Invalid)?,
        expires_at: Timestamp(claims.exp.saturating_mul(1_000)),
        key: None,
        is_taken_down: false,
        customer: Customer { has_external_id: claims.ext, ip_address: claims.ip },
    };
    if identity.expires_at <= now { Err(TokenError::Expired) } else { Ok(identity) }
}

fn role_name(role: Role) -> &'static str {
    match role {
        Role::Buyer => "buyer",
        Role::Creator => "creator",
        Role::Operator => "operator",
    }
}

fn parse_role(name: &str) -> Option<Role> {
    [Role::Buyer, Role::Creator, Role::Operator].into_iter().find(|role| role_name(*role) == name)
}

#[cfg(test)]
mod tests {
    use base64::Engine;
    use base64::prelude::BASE64_URL_SAFE_NO_PAD;
    use jsonwebtoken::EncodingKey;
    use livedrop_domain::{AccountId, SessionId};
    use serde_json::json;

    use super::super::generate_signing_key;
    use super::*;

    const NOW: Timestamp = Timestamp(1_800_000_000_000);

    fn signed(keys: &KeyRing) -> String {
        let (account, session) = (AccountId::from_u128(1), SessionId::from_u128(2));
        sign(keys, "cluster", Bearer::new(account, Role::Creator, session), NOW, 60_000).expect("there is a key").0
    }

    fn forged(header: serde_json::Value, claims: serde_json::Value, signature: &str) -> String {
        let part = |value: serde_json::Value| BASE64_URL_SAFE_NO_PAD.encode(value.to_string());
        format!("{}.{}.{signature}", part(header), part(claims))
    }

    fn claims() -> serde_json::Value {
        let (sub, sid) = (AccountId::from_u128(1).to_string(), SessionId::from_u128(2).to_string());
        json!({"sub": sub, "sid": sid, "role": "operator", "iat": 1, "exp": 9_999_999_999u64, "iss": "cluster"})
    }

    #[test]
    fn a_token_identifies_its_account_until_it_expires() {
        let keys = KeyRing::new(vec![generate_signing_key()]);
        let (account, session, now) = (AccountId::from_u128(1), SessionId::from_u128(2), NOW.after_ms(999));
        let (token, identity) =
            sign(&keys, "cluster", Bearer::new(account, Role::Creator, session), now, 60_000).expect("a key");
        assert_eq!(verify(&token, &keys, "cluster", NOW), Ok(identity));
        assert_eq!((identity.account_id, identity.role), (account, Role::Creator));
        assert_eq!(verify(&token, &keys, "cluster", NOW.after_ms(60_000)), Err(TokenError::Expired));
    }

    #[test]
    fn a_token_of_another_cluster_or_key_is_refused() {
        let keys = KeyRing::new(vec![generate_signing_key()]);
        let token = signed(&keys);
        assert_eq!(verify(&token, &keys, "other", NOW), Err(TokenError::Invalid));
        let others = KeyRing::new(vec![generate_signing_key()]);
        assert_eq!(verify(&token, &others, "cluster", NOW), Err(TokenError::UnknownKey));
    }

    #[test]
    fn forged_tokens_are_refused() {
        let key = generate_signing_key();
        let keys = KeyRing::new(vec![key.clone()]);
        let good = signed(&keys);
        let (body, signature) = good.rsplit_once('.').expect("a token has three parts");
        let (header, _) = body.split_once('.').expect("a token has three parts");
        let hmac = Header { typ: Some(TYPE.into()), kid: Some(key.id.clone()), ..Header::new(Algorithm::HS256) };
        let secret = EncodingKey::from_secret(&key.public).expect("the key is not empty");
        let with_public_key_as_secret = jsonwebtoken::encode(&hmac, &claims(), &secret).expect("HMAC signs");
        let plain = Header { kid: Some(key.id.clone()), ..Header::new(Algorithm::EdDSA) };
        let of_another_type =
            jsonwebtoken::encode(&plain, &claims(), &EncodingKey::from_ed_der(&key.private)).expect("it signs");
        let attempts = [
            String::new(),
            "a.b".into(),
            "a.b.c".into(),
            forged(json!({"alg": "none", "typ": TYPE, "kid": key.id}), claims(), ""),
            forged(json!({"alg": "None", "typ": TYPE, "kid": key.id}), claims(), ""),
            forged(json!({"alg": "EdDSA", "typ": TYPE, "kid": key.id}), claims(), signature),
            forged(json!({"alg": "EdDSA", "typ": TYPE, "kid": key.id}), claims(), ""),
            forged(json!({"alg": "EdDSA", "typ": TYPE}), claims(), signature),
            format!("{header}.{}.{signature}", BASE64_URL_SAFE_NO_PAD.encode(claims().to_string())),
            format!("{body}."),
            format!("{good}A"),
            format!("{good}.{signature}"),
            "x".repeat(1 << 20),
            with_public_key_as_secret,
            of_another_type,
        ];
        for attempt in attempts {
            assert_eq!(verify(&attempt, &keys, "cluster", NOW), Err(TokenError::Invalid), "{attempt:.80}");
        }
    }

    #[test]
    fn keys_embedded_in_a_token_are_ignored() {
        let (ours, theirs) = (generate_signing_key(), generate_signing_key());
        let keys = KeyRing::new(vec![ours.clone()]);
        for id in [&ours.id, &theirs.id, "../../etc/passwd"] {
            let header = Header {
                typ: Some(TYPE.into()),
                kid: Some(id.into()),
                jku: Some("https://example.com/jwks.json".into()),
                ..Header::new(Algorithm::EdDSA)
            };
            let token = jsonwebtoken::encode(&header, &claims(), &EncodingKey::from_ed_der(&theirs.private));
            assert!(verify(&token.expect("it signs"), &keys, "cluster", NOW).is_err());
        }
    }
}
