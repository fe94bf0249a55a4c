//! The basis of all workloads: a creator with a product, and signed-in buyers.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, PoisonError, RwLock};
use std::time::{Duration, Instant};

use anyhow::Result;

use crate::api::{Account, Api, ApiResponse};
use crate::cluster::{Cluster, STATE_TIMEOUT};
use crate::history::{Offer, Record};
use crate::wait;
use crate::workload::recorder::Recorder;

/// Concurrent sign-ins: enough to keep the nodes busy, and few enough not to be queued for long.
const CONCURRENT_SIGN_INS: usize = 16;

/// The delay before a retry.
const RETRY_DELAY: Duration = Duration::from_millis(200);

/// The accounts and the product of a run. Clones share everything.
#[derive(Clone)]
pub struct Shop {
    pub api: Api,
    pub urls: Arc<Vec<String>>,
    pub buyers: Arc<Vec<Account>>,
    pub recorder: Recorder,
    pub creator: Account,
    product: String,
    /// The nodes that receive requests, in order.
    target_nodes: Arc<RwLock<Vec<usize>>>,
}

impl Shop {
    /// Registers a creator, a product and `buyers` buyers, through all nodes. `mark` keeps the names of several runs on
    /// one cluster apart.
    pub async fn open(cluster: &Cluster, mark: u64, buyers: usize) -> Result<Self> {
        let api = Api::new()?;
        let urls = Arc::new(cluster.urls().to_vec());
        let name = format!("creator-{mark}");
        let creator = api.open_account(&urls[0], &name, "creator").await?;
        let product = api.create_product(&urls[0], &creator).await?;
        let names = (0..buyers).map(|number| format!("buyer-{mark}-{number}")).collect();
        let buyers = Arc::new(sign_in_all(&api, &urls, names, false, CONCURRENT_SIGN_INS).await?);
        let nodes = Arc::new(RwLock::new((1..=urls.len()).collect()));
        Ok(Self { api, urls, buyers, recorder: Recorder::default(), creator, product, target_nodes: nodes })
    }

    /// The same shop and buyers, with a new creator and a new product.
    pub async fn with_new_creator(&self, name: &str) -> Result<Self> {
        self.with_new_creator_at(&self.urls[0], name).await
    }

    /// The same through the node with this URL.
    pub(super) async fn with_new_creator_at(&self, node: &str, name: &str) -> Result<Self> {
        let creator = self.api.open_account(node, name, "creator").await?;
        let product = self.api.create_product(node, &creator).await?;
        Ok(Self { creator, product, ..self.clone() })
    }

    /// Sends later requests to these nodes, as a load balancer with health checks would. Initially they are the
    /// cluster's first nodes.
    pub fn set_target_nodes(&self, nodes: Vec<usize>) {
        *self.target_nodes.write().unwrap_or_else(PoisonError::into_inner) = nodes;
    }

    /// The first node for the `number`th buyer.
    pub fn node_for(&self, number: usize) -> usize {
        let nodes = self.target_nodes.read().unwrap_or_else(PoisonError::into_inner);
        nodes[number % nodes.len()]
    }

    /// The next node for a retry after `node`.
    pub fn node_after(&self, node: usize) -> usize {
        let nodes = self.target_nodes.read().unwrap_or_else(PoisonError::into_inner);
        nodes.iter().copied().find(|next| *next > node).unwrap_or(nodes[0])
    }

    /// The product whose drops are opened.
    pub fn product(&self) -> &str {
        &self.product
    }

    /// Renames the product unconditionally. Returns the response.
    pub async fn edit_product(&self, node: &str, name: &str) -> Result<ApiResponse> {
        let (url, body) = (format!("{node}/v1/products/{}", self.product), serde_json::json!({ "name": name }));
        self.api.patch(&url, &self.creator, body).await
    }

    /// Renews all tokens before they expire.
    pub async fn sign_in_again(&mut self) -> Result<()> {
        self.sign_in_through(self.urls.clone()).await
    }

    /// As [`Shop::sign_in_again`], through one node only.
    pub async fn sign_in_again_at(&mut self, node: usize) -> Result<()> {
        self.sign_in_through(Arc::new(vec![self.urls[node - 1].clone()])).await
    }

    async fn sign_in_through(&mut self, urls: Arc<Vec<String>>) -> Result<()> {
        self.creator = self.api.sign_in(&urls[0], &self.creator.name).await?;
        let names = self.buyers.iter().map(|buyer| buyer.name.clone()).collect();
        self.buyers = Arc::new(sign_in_all(&self.api, &urls, names, true, CONCURRENT_SIGN_INS).await?);
        Ok(())
    }

    /// Opens a drop through the first node, and records it.
    pub async fn open_drop(&self, stock: u64, per_customer_limit: u64) -> Result<String> {
        let drop_id =
            self.api.open_drop(&self.urls[0], &self.creator, &self.product, stock, per_customer_limit).await?;
        self.recorder.push(Record::Offer(Offer { drop_id: drop_id.clone(), stock, per_customer_limit }));
        Ok(drop_id)
    }
}

impl Shop {
    /// Opens a drop without a limit, with short holds.
    pub async fn open_short_drop(&self, stock: u64, hold_seconds: u64) -> Result<String> {
        self.open_short_drop_of(&self.product, stock, hold_seconds).await
    }

    /// The same for another product.
    pub async fn open_short_drop_of(&self, product: &str, stock: u64, hold_seconds: u64) -> Result<String> {
        let new = serde_json::json!({ "product_id": product, "stock": stock, "hold_seconds": hold_seconds, "per_customer_limit": 0 });
        let answer = self.api.post(&format!("{}/v1/drops", self.urls[0]), Some(&self.creator), new).await?;
        anyhow::ensure!(answer.status == 201, "opening a drop: {} {}", answer.status, answer.body);
        Ok(answer.body["id"].as_str().unwrap_or_default().to_owned())
    }
}

/// Signs in the named buyers on alternating nodes, at most `concurrency` at a time; registers them first unless they are
/// `registered` already. Returns the accounts in the order of the names, so that indices into the buyers stay valid.
pub(super) async fn sign_in_all(
    api: &Api,
    urls: &Arc<Vec<String>>,
    names: Vec<String>,
    registered: bool,
    concurrency: usize,
) -> Result<Vec<Account>> {
    let names = Arc::new(names);
    let next = Arc::new(AtomicUsize::new(0));
    let mut workers = tokio::task::JoinSet::new();
    for _ in 0..concurrency.min(names.len()) {
        let (api, urls, names, next) = (api.clone(), urls.clone(), names.clone(), next.clone());
        workers.spawn(async move {
            let mut accounts = Vec::new();
            loop {
                let place = next.fetch_add(1, Ordering::Relaxed);
                let Some(name) = names.get(place) else {
                    return Ok::<_, anyhow::Error>(accounts);
                };
                let url = &urls[place % urls.len()];
                accounts.push((place, register_and_sign_in(&api, url, name, registered).await?));
            }
        });
    }
    let mut accounts = Vec::with_capacity(names.len());
    while let Some(worker) = workers.join_next().await {
        accounts.extend(worker??);
    }
    accounts.sort_unstable_by_key(|(place, _)| *place);
    Ok(accounts.into_iter().map(|(_, account)| account).collect())
}

/// Signs a buyer in, after registering them if necessary. If the registration was not acknowledged, the sign-in shows
/// whether it succeeded.
async fn register_and_sign_in(api: &Api, url: &str, name: &str, registered: bool) -> Result<Account> {
    let began = Instant::now();
    loop {
        let opened = if registered { Ok(()) } else { api.register(url, name, "buyer").await };
        match api.sign_in(url, name).await {
            Ok(account) => return Ok(account),
            Err(error) if began.elapsed() >= STATE_TIMEOUT => return Err(opened.err().unwrap_or(error)),
            Err(_) => wait::delay(RETRY_DELAY).await,
        }
    }
}
