//! Idempotent writes, as in draft-ietf-httpapi-idempotency-key-header.
//!
//! A write with an `Idempotency-Key` is applied once, however often it is sent, and retries get the first response.
//! Purchases, payments and refunds require a key ([`required_key`]); for other writes it is optional
//! ([`OptionalIdempotencyKey`]).

use axum::extract::FromRequestParts;
use http::request::Parts;
use http::{HeaderMap, HeaderValue};
use livedrop_domain::{AccountId, Idempotency, OperatorIdentity, Request, TypedCommand, idempotency_record};
use livedrop_translations::text;
use utoipa::openapi::Required;
use utoipa::openapi::path::{Parameter, ParameterBuilder, ParameterIn};
use utoipa::openapi::schema::{ObjectBuilder, Type};

use super::audited_actions;
use crate::context::Context;
use crate::problem::Problem;
use crate::response::{CommitInfo, IDEMPOTENCY_KEY, REPLAYED};
use crate::{AppState, error_codes};
use livedrop_consensus::backend::read_state;

/// Maximum length of a key, in bytes.
pub const KEY_BYTES_MAX: usize = 255;

/// The idempotency key of a request, with its account and the fingerprint of the request.
#[derive(Debug)]
pub struct IdempotencyKey {
    digest: KeyDigest,
    account: AccountId,
    body_hash: [u8; 16],
}

/// The digest of a key. The draft sends keys as quoted strings, most clients send them bare; both forms are the same
/// key.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct KeyDigest {
    /// Digest of the key as sent.
    as_sent: [u8; 16],
    /// Digest of the key without quotes, if it has any.
    bare: Option<[u8; 16]>,
}

/// The key of a request that must have one.
pub fn required_key(
    headers: &HeaderMap,
    account: AccountId,
    method: &str,
    path: &str,
    body: &[u8],
) -> Result<IdempotencyKey, Problem> {
    let Some(key) = headers.get(IDEMPOTENCY_KEY) else {
        return Err(Problem::new(&error_codes::IDEMPOTENCY_KEY_REQUIRED, text("detail-key-needed")));
    };

    let digest = KeyDigest::parse(key.as_bytes())?;
    let body_hash = fingerprint(&[method.as_bytes(), path.as_bytes(), body]);
    Ok(IdempotencyKey::new(digest, account, body_hash))
}

impl IdempotencyKey {
    pub fn account(&self) -> AccountId {
        self.account
    }

    pub fn new(digest: KeyDigest, account: AccountId, body_hash: [u8; 16]) -> Self {
        IdempotencyKey { digest, account, body_hash }
    }

    /// The value to store in the log.
    pub fn into_domain(self, state: &AppState) -> Result<Idempotency, Problem> {
        let IdempotencyKey { digest, account, body_hash } = self;
        Ok(Idempotency { account, key_hash: digest.stored_digest(state, account)?, body_hash })
    }
}

/// A key whose digest is known already.
impl From<[u8; 16]> for KeyDigest {
    fn from(digest: [u8; 16]) -> Self {
        KeyDigest { as_sent: digest, bare: None }
    }
}

impl KeyDigest {
    /// Rejects keys that are not 1 to 255 visible ASCII characters, without quotes.
    pub fn parse(key: &[u8]) -> Result<Self, Problem> {
        let bare = unquoted(key);
        let length = bare.as_deref().unwrap_or(key).len();
        let is_visible = key.iter().all(u8::is_ascii_graphic);
        if !is_visible || !(1..=KEY_BYTES_MAX).contains(&length) {
            return Err(Problem::new(&error_codes::BAD_REQUEST, text("detail-key-malformed")));
        }

        Ok(KeyDigest { as_sent: digest(key), bare: bare.as_deref().map(digest) })
    }

    /// The digests under which the key may be stored.
    pub fn candidates(self) -> impl Iterator<Item = [u8; 16]> {
        [Some(self.as_sent), self.bare].into_iter().flatten()
    }

    /// The digest under which the key is stored. Reads the state only for quoted keys.
    pub fn stored_digest(self, state: &AppState, account: AccountId) -> Result<[u8; 16], Problem> {
        let Some(bare) = self.bare else { return Ok(self.as_sent) };

        // Before state version 3 the quotes were part of the key. Keys that were stored that way must still be found.
        let with_quotes = read_state(&*state.backend, |view| idempotency_record(view, account, &self.as_sent))?;
        Ok(if with_quotes.value.is_some() { self.as_sent } else { bare })
    }
}

/// The content of a quoted string (RFC 9651, section 3.3.3). Empty or unbalanced quotes are part of the key.
fn unquoted(key: &[u8]) -> Option<Vec<u8>> {
    let inner = key.strip_prefix(b"\"")?.strip_suffix(b"\"")?;
    if inner.is_empty() {
        return None;
    }

    let mut bare = Vec::with_capacity(inner.len());
    let mut bytes = inner.iter().copied();
    while let Some(byte) = bytes.next() {
        match byte {
            b'"' => return None,
            b'\\' => match bytes.next()? {
                escaped @ (b'"' | b'\\') => bare.push(escaped),
                _ => return None,
            },
            _ => bare.push(byte),
        }
    }
    Some(bare)
}

/// Digest of several parts. The lengths are included, so that different parts never give the same input.
pub fn fingerprint(parts: &[&[u8]]) -> [u8; 16] {
    let mut hasher = blake3::Hasher::new();
    for part in parts {
        hasher.update(&(part.len() as u64).to_be_bytes());
        hasher.update(part);
    }
    truncate(hasher.finalize())
}

/// Keys are stored as digests: they have a fixed length and do not reveal the key.
pub fn digest(key: &[u8]) -> [u8; 16] {
    truncate(blake3::hash(key))
}

fn truncate(digest: blake3::Hash) -> [u8; 16] {
    let mut half = [0; 16];
    half.copy_from_slice(&digest.as_bytes()[..16]);
    half
}

/// Proposes a command that is executed once per key. A retry gets the reply and the index of the first execution.
pub async fn propose_idempotent<C: TypedCommand>(
    state: &AppState,
    context: &Context,
    key: IdempotencyKey,
    command: C,
) -> Result<(C::Reply, CommitInfo), Problem> {
    propose_idempotent_as(state, context, None, key, command).await
}

/// As [`propose_idempotent`], optionally on behalf of an operator.
pub async fn propose_idempotent_as<C: TypedCommand>(
    state: &AppState,
    context: &Context,
    by: Option<OperatorIdentity>,
    key: IdempotencyKey,
    command: C,
) -> Result<(C::Reply, CommitInfo), Problem> {
    let request = Request {
        request_id: context.request_id.as_str().to_owned(),
        idempotency: Some(key.into_domain(state)?),
        command: command.into(),
        operator: by,
        api_key: None,
    };
    audited_actions::admit(state, &request).await?;
    let outcome = state.backend.proposer().propose_traced(request, context.request_id.span).await?;
    let outcome = outcome.typed::<C>()?;

    match outcome.result {
        Ok(reply) => Ok((reply, CommitInfo { index: outcome.index, replayed: outcome.replayed })),
        Err(rejection) => {
            let mut problem = Problem::from(rejection).at(outcome.index);
            if outcome.replayed {
                problem = problem.with(REPLAYED, HeaderValue::from_static("true"));
            }
            Err(problem)
        }
    }
}

/// The key of a request, if it has one, and a fingerprint of the request.
#[derive(Debug, Default)]
pub struct OptionalIdempotencyKey(Option<SentKey>);

/// An [`IdempotencyKey`] whose account is not known yet.
#[derive(Debug, Clone, Copy)]
struct SentKey {
    digest: KeyDigest,
    body_hash: [u8; 16],
}

impl<S: Send + Sync> FromRequestParts<S> for OptionalIdempotencyKey {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, Problem> {
        let Some(key) = parts.headers.get(IDEMPOTENCY_KEY) else { return Ok(OptionalIdempotencyKey(None)) };
        let digest = KeyDigest::parse(key.as_bytes())?;

        let context = parts.extensions.get::<Context>().expect("HttpService adds the context");
        let body_hash = fingerprint(&[parts.method.as_str().as_bytes(), parts.uri.path().as_bytes(), &context.body]);
        Ok(OptionalIdempotencyKey(Some(SentKey { digest, body_hash })))
    }
}

impl OptionalIdempotencyKey {
    /// Replaces the fingerprint. Fingerprints are stored, so none may be derived from a body that contains a password.
    pub fn with_fingerprint(self, request_parts: &[&[u8]]) -> Self {
        let Some(SentKey { digest, .. }) = self.0 else { return self };
        OptionalIdempotencyKey(Some(SentKey { digest, body_hash: fingerprint(request_parts) }))
    }

    /// The key of one of the commands of a request.
    pub fn part(&self, index: usize) -> Self {
        let Some(SentKey { digest, body_hash }) = self.0 else { return OptionalIdempotencyKey(None) };

        let of_request = digest.bare.unwrap_or(digest.as_sent);
        let of_part = fingerprint(&[&of_request, &(index as u64).to_be_bytes()]);
        OptionalIdempotencyKey(Some(SentKey { digest: of_part.into(), body_hash }))
    }

    /// Whether the account has used the key. Proposing then gets the first response, or is refused.
    pub fn was_used(&self, state: &AppState, account: AccountId) -> Result<bool, Problem> {
        let Some(SentKey { digest, .. }) = self.0 else { return Ok(false) };

        let stored = digest.stored_digest(state, account)?;
        let record = read_state(&*state.backend, |view| idempotency_record(view, account, &stored))?;
        Ok(record.value.is_some())
    }

    /// Proposes a command on behalf of an account.
    pub async fn propose<C: TypedCommand>(
        self,
        state: &AppState,
        context: &Context,
        account: AccountId,
        command: C,
    ) -> Result<(C::Reply, CommitInfo), Problem> {
        self.submit(state, context, account, None, command).await
    }

    /// Proposes a command on behalf of an operator. All users of a node's operator token count as one.
    pub async fn propose_as<C: TypedCommand>(
        self,
        state: &AppState,
        context: &Context,
        by: OperatorIdentity,
        command: C,
    ) -> Result<(C::Reply, CommitInfo), Problem> {
        let account = by.account.unwrap_or(AccountId::from_u128(0));
        self.submit(state, context, account, Some(by), command).await
    }

    async fn submit<C: TypedCommand>(
        self,
        state: &AppState,
        context: &Context,
        account: AccountId,
        by: Option<OperatorIdentity>,
        command: C,
    ) -> Result<(C::Reply, CommitInfo), Problem> {
        let Some(SentKey { digest, body_hash }) = self.0 else {
            let (reply, index) = state.propose_as(&context.request_id, by, command).await?;
            return Ok((reply, index.into()));
        };

        let key = IdempotencyKey::new(digest, account, body_hash);
        propose_idempotent_as(state, context, by, key, command).await
    }
}

/// The header of [`OptionalIdempotencyKey`] in the OpenAPI document.
pub fn parameter() -> Parameter {
    let schema = ObjectBuilder::new().schema_type(Type::String).min_length(Some(1)).max_length(Some(255));
    let about = "Generated by the client, and the same for every attempt of this request. The request is executed once, and \
                 retries get the first response, with `Idempotent-Replayed: true`.";

    ParameterBuilder::new()
        .name("Idempotency-Key")
        .parameter_in(ParameterIn::Header)
        .required(Required::False)
        .description(Some(about))
        .schema(Some(schema))
        .build()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quotes_are_not_part_of_a_key() {
        let bare = |key: &str| unquoted(key.as_bytes()).map(|bare| String::from_utf8(bare).expect("it was text"));
        assert_eq!(bare(r#""k-1""#).as_deref(), Some("k-1"));
        assert_eq!(bare(r#""a\"b\\c""#).as_deref(), Some(r#"a"b\c"#));
        for another in ["k", "\"", "\"\"", "\"k", "k\"", r#""a"b""#, r#""a\b""#, r#""a\""#] {
            assert_eq!(bare(another), None, "{another}");
        }
    }

    #[test]
    fn quotes_do_not_count_towards_the_length_of_a_key() {
        let longest = "x".repeat(KEY_BYTES_MAX);
        for good in [&longest, &format!("\"{longest}\"")] {
            assert!(KeyDigest::parse(good.as_bytes()).is_ok());
        }
        for wrong in [format!("{longest}x"), format!("\"{longest}x\""), String::new(), "\"a b\"".into()] {
            assert!(KeyDigest::parse(wrong.as_bytes()).is_err(), "{wrong}");
        }
    }
}
