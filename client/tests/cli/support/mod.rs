//! A fake cluster: one shop in memory, served at one or more addresses, with injected faults.
#![allow(dead_code, reason = "no test uses all of it")]

pub mod ctl;
mod routes;

use std::collections::{BTreeMap, HashMap, HashSet, VecDeque};
use std::sync::{Arc, Mutex, MutexGuard};

use livedrop_proto::rest::api_keys::ApiKey;
use livedrop_proto::rest::delivery::{Address, Shipment};
use livedrop_proto::rest::orders::Order;
use tokio::net::TcpListener;

/// A fault of a purchase.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Fault {
    /// Responds with this code, and 503 or 429, without placing the order.
    Refuse(&'static str),
    /// Places the order, and responds with 503 and this code.
    ApplyThenRefuse(&'static str),
    /// Responds with an order and forgets it.
    Forget,
    /// Places an order although nothing is left.
    Oversell,
}

#[derive(Debug, Default)]
pub struct FakeShop {
    pub stock: u64,
    pub held: u64,
    pub per_customer_limit: u32,
    /// By token and key.
    pub orders: HashMap<(String, String), Result<Order, &'static str>>,
    /// The active state version.
    pub rules: u32,
    /// Applied to the next purchases, in order.
    pub faults: VecDeque<Fault>,
    /// Applied to every purchase.
    pub constant_fault: Option<Fault>,
    /// All requests, as `METHOD path`.
    pub requests: Vec<String>,
    /// The `X-Request-Id` headers of purchases.
    pub request_ids: Vec<String>,
    pub orders_placed: u64,
    pub refreshed: bool,
    /// The idempotency keys of token refreshes.
    pub refresh_keys: Vec<String>,
    /// The state hash of each node.
    pub hashes: Vec<&'static str>,
    /// Imported followers.
    pub followers: HashSet<String>,
    /// Names of imported accounts, by address.
    pub accounts: BTreeMap<String, String>,
    /// Imports whose addresses are known to be right.
    pub verified_imports: usize,
    /// People who were asked to follow.
    pub invited: HashSet<String>,
    /// The log index of a new one is their number.
    pub products: Vec<serde_json::Value>,
    /// The log indexes that searches have asked to include.
    pub search_min_indexes: HashSet<u64>,
    /// Uploaded files; the first one is `pic_1`.
    pub pictures: Vec<Vec<u8>>,
    /// What the drop says about parcels and tax, by field.
    pub terms: serde_json::Map<String, serde_json::Value>,
    /// Published files, as `draw` and `ledger`.
    pub files: BTreeMap<&'static str, serde_json::Value>,
    /// What was handed in for the draw.
    pub beacons: Vec<String>,
    /// By order, as the shipments.
    pub addresses: BTreeMap<String, Address>,
    pub shipments: BTreeMap<String, Vec<Shipment>>,
    /// Nodes, by index, that refuse the next import as overloaded.
    pub busy: HashSet<usize>,
    /// Follow relations, by token and creator.
    pub following: HashSet<(String, String)>,
    /// How many of the next follows are acknowledged and forgotten.
    pub forgotten_followers: usize,
    /// How many of the next list requests are refused.
    pub refused_lists: usize,
    /// Nodes, by index, whose disk is full.
    pub full_disks: HashSet<usize>,
    /// The nodes wait for room on their disks before they start.
    pub waits_for_room: bool,
    /// The nodes do not reach each other, and respond to clients.
    pub is_split: bool,
    /// The addresses that the nodes have according to the cluster, if others than those at which they are served.
    pub advertised: Vec<String>,
    /// Nodes, by index, that the others do not hear.
    pub silent: HashSet<usize>,
    /// Without the keys themselves.
    pub api_keys: Vec<ApiKey>,
    /// Where the creator also sells.
    pub sites: Vec<String>,
}

#[derive(Clone)]
pub struct FakeCluster {
    pub shop: Arc<Mutex<FakeShop>>,
    /// `http://127.0.0.1:port`, comma-separated.
    pub endpoints: String,
}

impl FakeCluster {
    /// Starts a shop with `stock` units, served at `nodes` addresses until the test ends.
    pub async fn start(stock: u64, nodes: usize) -> FakeCluster {
        let shop = Arc::new(Mutex::new(FakeShop { stock, hashes: vec!["aa"; nodes], ..FakeShop::default() }));
        let mut listeners = Vec::new();
        for _ in 0..nodes {
            listeners.push(TcpListener::bind("127.0.0.1:0").await.unwrap());
        }
        let addresses: Vec<String> =
            listeners.iter().map(|listener| format!("http://{}", listener.local_addr().unwrap())).collect();
        for (place, listener) in listeners.into_iter().enumerate() {
            let router = routes::router(shop.clone(), place, addresses.clone());
            tokio::spawn(async move { axum::serve(listener, router).await });
        }
        FakeCluster { shop, endpoints: addresses.join(",") }
    }

    pub fn shop(&self) -> MutexGuard<'_, FakeShop> {
        self.shop.lock().unwrap()
    }

    pub fn count(&self, request: &str) -> usize {
        self.shop().requests.iter().filter(|recorded| *recorded == request).count()
    }
}

/// An address without a listener.
pub async fn closed_endpoint() -> String {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    format!("http://{}", listener.local_addr().unwrap())
}
