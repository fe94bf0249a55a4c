//! Statements: what the shop says and cannot deny later, and the public files whose roots they have.
//!
//! A statement is a JSON Web Token without an end. Its key is derived from a secret of the cluster and is not among those
//! of access tokens, so that no statement is taken for one. The same claims always give the same token.

use std::sync::{Arc, PoisonError};

use aws_lc_rs::signature::{Ed25519KeyPair, KeyPair};
use axum::extract::{Path, State};
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use http::{HeaderMap, HeaderValue, header};
use jsonwebtoken::{Algorithm, DecodingKey, EncodingKey, Header, Validation};
use livedrop_domain::machine::event_log;
use livedrop_domain::notifying::messaging::{self, Keys};
use livedrop_domain::selling::{drops, orders};
use livedrop_domain::{AccountId, AliasId, DropId, FatalError, Rejection, View, idempotency_record};
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::accounts::Jwk;
use livedrop_proto::rest::draws::{LatePurchase, Moment, ReadLatePurchase, Signed, Statement, StatementKind};
use livedrop_proto::rest::models::NewOrder;
use livedrop_translations::text;
use serde::Serialize;

use super::drops::parse_id;
use super::orders::PATH as ORDERS_PATH;
use super::sessions::jwk;
use crate::AppState;
use crate::auth::{Overloaded, PublicKey};
use crate::body::{self, Params};
use crate::consistency;
use crate::context::Context;
use crate::middleware::idempotency::required_key;
use crate::middleware::identity::Caller;
use crate::problem::Problem;
use crate::response::{ApiResponse, JSON};
use livedrop_consensus::backend::read_state;
use livedrop_serializers::format;
use livedrop_workers::links;

/// The `typ` of a statement, which tells it from other kinds of tokens.
const TYPE: &str = "statement+jwt";
/// There is one key at a time.
pub(super) const KEY_ID: &str = "statements";
/// Keeps this key apart from anything else that is derived from the same secret.
const KEY_CONTEXT: &str = "livedrop 2026-12-21 statements";

/// Signs statements, and names accounts in public files.
pub struct StatementKey {
    keys: Keys,
    encoding: EncodingKey,
    decoding: DecodingKey,
    public: PublicKey,
}

impl StatementKey {
    pub fn derive(keys: &Keys) -> Self {
        let seed = blake3::derive_key(KEY_CONTEXT, keys.signing_secret());
        let pair = Ed25519KeyPair::from_seed_unchecked(&seed).expect("any 32 bytes are a seed");
        let private = pair.to_pkcs8v1().expect("a valid key can be encoded");
        let public = pair.public_key().as_ref();
        StatementKey {
            keys: keys.clone(),
            encoding: EncodingKey::from_ed_der(private.as_ref()),
            decoding: DecodingKey::from_ed_der(public),
            public: PublicKey { id: KEY_ID.to_owned(), x: BASE64_URL_SAFE_NO_PAD.encode(public) },
        }
    }

    pub fn sign(&self, statement: &impl Serialize) -> String {
        let header = Header { typ: Some(TYPE.into()), kid: Some(KEY_ID.into()), ..Header::new(Algorithm::EdDSA) };
        jsonwebtoken::encode(&header, statement, &self.encoding).expect("a valid key can sign")
    }

    /// The claims of a token that was signed with this key.
    pub fn open(&self, token: &str) -> Option<Statement> {
        let mut validation = Validation::new(Algorithm::EdDSA);
        validation.required_spec_claims.clear();
        validation.validate_exp = false;
        jsonwebtoken::decode(token, &self.decoding, &validation).ok().map(|token| token.claims)
    }

    /// The public half as published in a JWK and in files.
    pub fn public(&self) -> Jwk {
        jwk(self.public.clone())
    }

    /// What an account is called in the public files of a drop.
    pub fn alias(&self, drop: DropId, account: AccountId) -> AliasId {
        links::alias(&self.keys, drop, account)
    }
}

impl AppState {
    /// The key of statements. The first leader creates the secret that it is derived from.
    ///
    /// This reads the state, since an operator may have replaced that secret. So it must not be called within another read.
    pub fn statement_key(&self) -> Result<Arc<StatementKey>, Problem> {
        let keys = read_state(&*self.backend, messaging::keys)?.value.ok_or(Overloaded)?;

        let mut derived = self.0.statement_key.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(key) = &*derived
            && key.keys == keys
        {
            return Ok(key.clone());
        }
        Ok(derived.insert(Arc::new(StatementKey::derive(&keys))).clone())
    }

    /// A file for everybody, in JSON: see [`ApiResponse::file`]. A slow reader takes the place of none, since a part is
    /// made before it is sent.
    pub(crate) fn public_file<T, S, F>(
        &self,
        name: &str,
        first: S,
        next: impl Fn(S) -> F + Send + Sync + 'static,
    ) -> ApiResponse<T>
    where
        S: Send + 'static,
        F: Future<Output = Result<(String, Option<S>), Problem>> + Send + 'static,
    {
        let (state, next) = (self.clone(), Arc::new(next));
        let next = move |position| {
            let (state, next) = (state.clone(), Arc::clone(&next));
            async move {
                let _turn = state.0.file_part.lock().await;
                next(position).await
            }
        };
        let policy = HeaderValue::from_static("public, max-age=10");
        ApiResponse::file(JSON, name, first, next).declared_as().with(header::CACHE_CONTROL, policy)
    }
}

/// Ask for a signed statement that a purchase came too late.
pub async fn sold_out(
    State(state): State<AppState>,
    caller: Caller,
    headers: HeaderMap,
    context: Context,
) -> Result<ApiResponse<Signed>, Problem> {
    let account_id = caller.account_id();
    let key = required_key(&headers, account_id, "POST", ORDERS_PATH, &context.body)?.into_domain(&state)?;
    let purchase: NewOrder = body::parse(&headers, &context.body)?;
    let drop_id = parse_id(&purchase.drop_id)?;
    let get = |view: &dyn View| {
        let record = idempotency_record(view, account_id, &key.key_hash)?;
        let refusal = record.filter(|record| {
            let is_sold_out = matches!(record.outcome.result, Err(Rejection::Orders(orders::Rejection::SoldOut)));
            is_sold_out && record.body_hash == key.body_hash
        });
        let Some(refusal) = refusal else { return Ok(None) };
        // May be left out when the drop has one variant.
        let mut stock = drops::stock(view, drop_id)?.0.into_iter();
        let sku = purchase.sku.or_else(|| stock.next().map(|item| item.sku));
        Ok(Some((moment(view, refusal.outcome.index)?, sku)))
    };
    let read = consistency::read(&state, &headers, None, Consistency::Linearizable, get).await?;
    let (asked, sku) = read.value.ok_or_else(|| Problem::missing("detail-no-refusal").at(read.index))?;
    let request = LateRequest { drop_id, buyer: Some(account_id), sku, quantity: purchase.quantity, asked };
    Ok(ApiResponse::ok(&sign_sold_out(&state, request)?).at(read.index))
}

/// A purchase that came too late.
pub struct LateRequest {
    pub drop_id: DropId,
    /// Absent for a visitor who was not signed in.
    pub buyer: Option<AccountId>,
    pub sku: Option<String>,
    pub quantity: u32,
    pub asked: Moment,
}

pub fn sign_sold_out(state: &AppState, request: LateRequest) -> Result<Signed, Problem> {
    let LateRequest { drop_id, buyer, sku, quantity, asked } = request;
    let key = state.statement_key()?;
    let statement = Statement {
        iss: state.public_url.clone(),
        kind: StatementKind::SoldOut,
        drop_id: drop_id.to_string(),
        log_index: asked.log_index,
        at: asked.at,
        sku,
        quantity: Some(quantity),
        alias: buyer.map(|buyer| key.alias(drop_id, buyer).to_string()),
        root: None,
    };
    Ok(Signed { token: key.sign(&statement), statement })
}

/// Read the public key of statements.
pub async fn public_key(State(state): State<AppState>) -> Result<ApiResponse<Jwk>, Problem> {
    let key = state.statement_key()?.public();
    Ok(ApiResponse::ok(&key).with(header::CACHE_CONTROL, HeaderValue::from_static("public, max-age=60")))
}

/// Read who bought last before a purchase that came too late, and what came back afterwards.
pub async fn late_purchase(
    State(state): State<AppState>,
    Path(id): Path<String>,
    Params(query): Params<ReadLatePurchase>,
) -> Result<ApiResponse<LatePurchase>, Problem> {
    let drop_id = parse_id(&id)?;
    let statement = state.statement_key()?.open(&query.statement);
    let is_theirs = |claims: &Statement| claims.kind == StatementKind::SoldOut && claims.drop_id == drop_id.to_string();
    let Some(statement) = statement.filter(is_theirs) else {
        return Err(Problem::field("statement", text("field-statement")));
    };
    let Statement { log_index, at, sku, .. } = statement;
    let get = |view: &dyn View| {
        match drops::get(view, drop_id)? {
            None => return Ok(Err(Problem::not_found("drop"))),
            Some(drop) if drop.has_ledger != Some(true) => return Ok(Err(Problem::missing("detail-no-ledger"))),
            Some(_) => {}
        }
        let item = drops::stock(view, drop_id)?.0.iter().position(|item| Some(&item.sku) == sku.as_ref());
        let item = item.and_then(|item| u16::try_from(item).ok());
        let late = item.map(|item| orders::late_purchase(view, drop_id, item, log_index.0)).transpose()?;
        Ok(late.ok_or_else(|| Problem::field("statement", text("field-statement"))))
    };
    let read = consistency::read_after(&state, log_index.0, get).await?;
    let late = read.value.map_err(|problem| problem.at(read.index))?;
    let late = LatePurchase {
        asked: Moment { log_index, at },
        last: late.last.map(|(index, at)| Moment { log_index: index.into(), at: Some(format::time(at)) }),
        given_back: late.given_back,
        offered: late.offered,
        has_more: late.has_more,
    };
    Ok(ApiResponse::ok(&late).at(read.index))
}

/// A log entry, with its time if the event log still has it.
pub fn moment(view: &dyn View, index: u64) -> Result<Moment, FatalError> {
    let at = event_log::get(view, index)?.map(|entry| format::time(entry.at));
    Ok(Moment { log_index: index.into(), at })
}
