//! The purchase endpoint, `POST /v1/orders`, implemented on other stores.
//!
//! Each request verifies a bearer token, parses JSON, takes units of one hot drop unless it is sold out or the buyer
//! has reached the limit, and stores and returns the order. Only the replicated peer also stores idempotency keys and
//! expires holds. A Live Drops node does still more, such as updating search, so the comparison favours the others.

mod etcd;
mod postgres;
mod redis;
mod redlock;
mod replicated;

use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use anyhow::Context;
use axum::extract::{Path, State};
use axum::http::{HeaderMap, StatusCode, header};
use axum::response::{IntoResponse, Response};
use axum::routing::{get, post};
use axum::serve::ListenerExt;
use axum::{Json, Router};
use clap::Args;
use jsonwebtoken::{Algorithm, DecodingKey, EncodingKey, Header, Validation};
use serde::{Deserialize, Serialize};

/// Signs the tokens of this benchmark only.
const SECRET: &[u8] = b"a public secret for the benchmark";
/// More than any run sells: the stock of the drop, and the limit per buyer.
pub const UNLIMITED_STOCK: i64 = 1_000_000_000;
/// The longest that a drop can have: none ends during a run.
pub const LONGEST_HOLD: Duration = Duration::from_hours(24);

#[derive(Debug, Args)]
pub struct ShopArgs {
    #[arg(long)]
    listen: SocketAddr,
    #[arg(long, value_enum)]
    store: Kind,
    /// Where the store listens; several of etcd, separated by commas
    #[arg(long, value_delimiter = ',')]
    at: Vec<SocketAddr>,
    /// Where the Redis listens that has the lock
    #[arg(long)]
    lock: Option<SocketAddr>,
    /// Connections to the store
    #[arg(long, default_value_t = 16)]
    pool: usize,
    /// When the holds of the replicated store expire
    #[arg(long, default_value_t = LONGEST_HOLD.as_secs())]
    hold_seconds: u64,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
pub enum Kind {
    /// No store at all: what the web layer takes.
    None,
    Postgres,
    Redlock,
    Redis,
    /// Valkey or Redis, which acknowledges when a replica has the purchase.
    Replicated,
    Etcd,
}

#[derive(Debug, Serialize, Deserialize)]
struct Claims {
    sub: String,
    exp: u64,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct PlaceOrder {
    drop_id: String,
    quantity: u32,
}

#[derive(Debug, Serialize)]
struct Order {
    id: String,
    drop_id: String,
    buyer_id: String,
    quantity: u32,
    status: &'static str,
}

#[derive(Debug, Serialize)]
struct Drop {
    id: String,
    status: &'static str,
    items: [Item; 1],
    about: String,
}

#[derive(Debug, Serialize)]
struct Item {
    sku: &'static str,
    stock: i64,
    sold: i64,
}

const TAGS: &str = "drop-drp_01KAS0FJX0D2W8NMC0D3F5H7KA product-prd_01KAS0FJX0D2W8NMC0D3F5H7KA \
    creator-acc_01KAS0FJX0D2W8NMC0D3F5H7KA";

/// The response headers that a Live Drops node sends with a drop.
const HEADERS: [(&str, &str); 12] = [
    ("cache-control", "public, max-age=0, s-maxage=1, stale-while-revalidate=1"),
    ("vary", "livedrop-min-index"),
    ("cache-tag", TAGS),
    ("surrogate-key", TAGS),
    ("etag", "W/\"12-0123456789abcdef\""),
    ("ratelimit-policy", "\"address\";q=100000;w=100"),
    ("ratelimit", "\"address\";r=99995;t=1"),
    ("x-request-id", "req_01KAS0FJX0D2W8NMC0D3F5H7KA"),
    ("livedrop-node", "1"),
    ("livedrop-leader", "1"),
    ("livedrop-index", "123456"),
    ("x-content-type-options", "nosniff"),
];

/// The result of a purchase.
enum PurchaseOutcome {
    /// With the order's id.
    Placed(String),
    SoldOut,
    LimitReached,
}

enum Store {
    None(AtomicU64),
    Postgres(postgres::Postgres),
    Redlock(redlock::Redlock),
    Redis(redis::Redis),
    Replicated(replicated::Replicated),
    Etcd(etcd::Etcd),
}

struct Shop {
    store: Store,
    key: DecodingKey,
    validation: Validation,
}

/// Serves until it is stopped. Listens only once the store responds.
pub async fn serve(args: ShopArgs) -> anyhow::Result<()> {
    let store = Store::open(&args).await.with_context(|| format!("{:?} cannot be used", args.store))?;
    let shop = Shop { store, key: DecodingKey::from_secret(SECRET)?, validation: Validation::new(Algorithm::HS256) };
    let router = Router::new().route("/v1/orders", post(place_order)).route("/v1/drops/{id}", get(show_drop));
    let router = router.with_state(Arc::new(shop));
    let listener = tokio::net::TcpListener::bind(args.listen).await?.tap_io(|stream| {
        // As in a Live Drops node. It only fails if the client has gone.
        let _ = stream.set_nodelay(true);
    });
    Ok(axum::serve(listener, router).await?)
}

/// A bearer token that every server of this benchmark accepts.
pub fn token(buyer: u32) -> String {
    // In the year 2096: no run lasts that long.
    let claims = Claims { sub: format!("usr_{buyer:08}"), exp: 4_000_000_000 };
    let key = EncodingKey::from_secret(SECRET).expect("the secret is not empty");
    jsonwebtoken::encode(&Header::new(Algorithm::HS256), &claims, &key)
        .expect("these claims are JSON and the key is long enough")
}

async fn place_order(State(shop): State<Arc<Shop>>, headers: HeaderMap, Json(request): Json<PlaceOrder>) -> Response {
    let Some(buyer_id) = shop.buyer(&headers) else { return StatusCode::UNAUTHORIZED.into_response() };
    if request.quantity == 0 {
        return StatusCode::UNPROCESSABLE_ENTITY.into_response();
    }
    let PlaceOrder { drop_id, quantity } = request;
    let key = headers.get("idempotency-key").and_then(|key| key.to_str().ok()).unwrap_or_default();
    match shop.store.buy(&buyer_id, quantity.into(), key).await {
        Ok(PurchaseOutcome::Placed(id)) => {
            let order = Order { id, drop_id, buyer_id, quantity, status: "reserved" };
            (StatusCode::CREATED, Json(order)).into_response()
        }
        Ok(PurchaseOutcome::SoldOut) => (StatusCode::CONFLICT, "sold_out").into_response(),
        Ok(PurchaseOutcome::LimitReached) => (StatusCode::CONFLICT, "limit_reached").into_response(),
        Err(error) => (StatusCode::SERVICE_UNAVAILABLE, format!("{error:#}")).into_response(),
    }
}

/// A constant drop, with as many bytes and headers as a real one, to measure reads through the web layer alone.
async fn show_drop(Path(id): Path<String>) -> ([(&'static str, &'static str); 12], Json<Drop>) {
    let items = [Item { sku: "default", stock: UNLIMITED_STOCK, sold: 0 }];
    (HEADERS, Json(Drop { id, status: "live", items, about: "about ".repeat(60) }))
}

impl Shop {
    fn buyer(&self, headers: &HeaderMap) -> Option<String> {
        let token = headers.get(header::AUTHORIZATION)?.to_str().ok()?.strip_prefix("Bearer ")?;
        Some(jsonwebtoken::decode::<Claims>(token, &self.key, &self.validation).ok()?.claims.sub)
    }
}

impl Store {
    async fn open(args: &ShopArgs) -> anyhow::Result<Self> {
        let at = || args.at.first().copied().context("--at is missing");
        Ok(match args.store {
            Kind::None => Store::None(AtomicU64::new(0)),
            Kind::Postgres => Store::Postgres(postgres::Postgres::open(at()?, args.pool).await?),
            Kind::Redlock => {
                let lock = args.lock.context("--lock is missing")?;
                Store::Redlock(redlock::Redlock::open(lock, at()?, args.pool).await?)
            }
            Kind::Redis => Store::Redis(redis::Redis::open(at()?).await?),
            Kind::Replicated => {
                let hold = Duration::from_secs(args.hold_seconds);
                Store::Replicated(replicated::Replicated::open(at()?, hold).await?)
            }
            Kind::Etcd => Store::Etcd(etcd::Etcd::open(&args.at).await?),
        })
    }

    async fn buy(&self, buyer: &str, units: i64, key: &str) -> anyhow::Result<PurchaseOutcome> {
        match self {
            Store::None(orders) => Ok(PurchaseOutcome::Placed(orders.fetch_add(1, Ordering::Relaxed).to_string())),
            Store::Postgres(postgres) => postgres.buy(buyer, units).await,
            Store::Redlock(redlock) => redlock.buy(buyer, units).await,
            Store::Redis(redis) => redis.buy(buyer, units).await,
            Store::Replicated(replicated) => replicated.buy(buyer, units, key).await,
            Store::Etcd(etcd) => etcd.buy(buyer, units).await,
        }
    }
}
