//! Stock and orders in etcd: a transaction that fails if the stock has changed since it was read.

use std::net::SocketAddr;
use std::sync::atomic::{AtomicU64, Ordering};

use anyhow::Context;
use tokio::sync::Mutex;
use tonic::transport::{Channel, Endpoint};

use super::{PurchaseOutcome, UNLIMITED_STOCK};
use wire::compare::{CompareTarget, TargetUnion};
use wire::kv_client::KvClient;
use wire::request_op::Request;
use wire::response_op::Response;
use wire::{Compare, KeyValue, PutRequest, RangeRequest, RequestOp, TxnRequest};

#[allow(clippy::all, reason = "generated")]
mod wire {
    tonic::include_proto!("etcdserverpb");
}

const STOCK: &[u8] = b"available";

pub struct Etcd {
    client: KvClient<Channel>,
    /// The last known stock. Purchases take turns: of concurrent transactions all but one would fail, and a failed one
    /// costs as much as any.
    stock: Mutex<KeyValue>,
    /// Generates order ids, as there is only one server.
    orders: AtomicU64,
}

impl Etcd {
    pub async fn open(nodes: &[SocketAddr]) -> anyhow::Result<Self> {
        let endpoints: Result<Vec<Endpoint>, _> = nodes.iter().map(|at| format!("http://{at}").parse()).collect();
        let mut client = KvClient::new(Channel::balance_list(endpoints?.into_iter()));
        client.put(put(STOCK, UNLIMITED_STOCK.to_string())).await?;
        let stock = client.range(RangeRequest { key: STOCK.to_vec() }).await?.into_inner().kvs.pop();
        let stock = Mutex::new(stock.context("there is no stock")?);
        Ok(Etcd { client, stock, orders: AtomicU64::new(0) })
    }

    /// The limit per buyer is not checked, which saves one key.
    pub async fn buy(&self, buyer: &str, units: i64) -> anyhow::Result<PurchaseOutcome> {
        let (mut client, id) = (self.client.clone(), self.orders.fetch_add(1, Ordering::Relaxed));
        let mut stock = self.stock.lock().await;
        loop {
            let left = std::str::from_utf8(&stock.value)?.parse::<i64>()? - units;
            if left < 0 {
                return Ok(PurchaseOutcome::SoldOut);
            }
            let unchanged = Compare {
                target: CompareTarget::Mod.into(),
                key: STOCK.to_vec(),
                target_union: Some(TargetUnion::ModRevision(stock.mod_revision)),
                ..Compare::default()
            };
            let order = put(format!("orders/{id}").as_bytes(), format!("{buyer} {units}"));
            let taken = [put(STOCK, left.to_string()), order].map(Request::RequestPut);
            // On a conflict the transaction returns the current stock for the next attempt.
            let read = Request::RequestRange(RangeRequest { key: STOCK.to_vec() });
            let (success, failure) = (taken.map(operation).into(), vec![operation(read)]);
            let answer = client.txn(TxnRequest { compare: vec![unchanged], success, failure }).await?.into_inner();
            if answer.succeeded {
                // Changed keys get the revision of the transaction.
                stock.mod_revision = answer.header.context("an answer without a header")?.revision;
                stock.value = left.to_string().into_bytes();
                return Ok(PurchaseOutcome::Placed(id.to_string()));
            }
            let found = answer.responses.into_iter().find_map(|one| match one.response {
                Some(Response::ResponseRange(mut found)) => found.kvs.pop(),
                _ => None,
            });
            *stock = found.context("there is no stock")?;
        }
    }
}

fn put(key: &[u8], value: String) -> PutRequest {
    PutRequest { key: key.to_vec(), value: value.into_bytes() }
}

fn operation(request: Request) -> RequestOp {
    RequestOp { request: Some(request) }
}
