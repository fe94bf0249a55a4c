//! A shop with the real API, served at one or more addresses.

pub mod ctl;

use std::ops::Deref;

use axum::Router;
use livedrop_client::Client;
use livedrop_in_process_shop::{Options, Shop, euros};
use livedrop_proto::rest::orders::PlaceOrder;
use serde_json::{Value, json};
use tokio::net::TcpListener;

use ctl::Shell;

/// After this long, changes of an account need a new sign-in.
pub const LONG_AGO_MS: u64 = 3_600_001;

/// A shop that is served until the test ends.
pub struct Cluster {
    shop: Shop,
    /// `http://127.0.0.1:port`, comma-separated.
    pub endpoints: String,
}

impl Deref for Cluster {
    type Target = Shop;

    fn deref(&self) -> &Shop {
        &self.shop
    }
}

impl Cluster {
    /// Has the accounts `ada`, a creator, `ben`, a buyer, and `operator`.
    pub async fn with_options(options: Options) -> Cluster {
        let shop = Shop::new(options);
        for (name, role) in [("ada", "creator"), ("ben", "buyer"), ("operator", "operator")] {
            shop.add_account(name, role).await;
        }
        let endpoints = shop.listen().await.join(",");
        Cluster { shop, endpoints }
    }

    pub async fn with_nodes(nodes: usize) -> Cluster {
        Cluster::with_options(Options { nodes, ..Options::default() }).await
    }

    /// One node, and Ada's product `prd_1`.
    pub async fn with_product() -> Cluster {
        let cluster = Cluster::with_nodes(1).await;
        cluster.add_poster().await;
        cluster
    }

    /// One node, and the drop `drp_1` of that product. `terms` are the other fields of the drop.
    pub async fn with_drop(terms: Value) -> Cluster {
        let cluster = Cluster::with_product().await;
        cluster.add_poster_drop(terms).await;
        cluster
    }

    /// Sells `stock` units in `drp_1`. With none, Ben holds the only one.
    pub async fn selling(stock: u64, nodes: usize) -> Cluster {
        let cluster = Cluster::with_nodes(nodes).await;
        cluster.add_poster().await;
        cluster.add_poster_drop(json!({"stock": stock.max(1)})).await;
        if stock == 0 {
            cluster.reserve("ben", "ord_ben", "drp_1", 1).await;
        }
        cluster
    }

    async fn add_poster(&self) {
        self.add_product("ada", "prd_1", json!({"name": "Poster", "price": euros(4_999)})).await;
    }

    async fn add_poster_drop(&self, mut terms: Value) {
        terms["product_id"] = json!("prd_1");
        self.add_drop("ada", "drp_1", terms).await;
    }

    pub fn shell(&self) -> Shell {
        Shell::for_shop(&self.shop, &self.endpoints)
    }

    /// A client that is signed in to an account.
    pub fn client(&self, name: &str) -> Client {
        Client::new(self.endpoints.parse().unwrap()).with_token(self.token(name))
    }

    /// A purchase of one unit of `drp_1`.
    pub fn order(&self) -> PlaceOrder {
        PlaceOrder { drop_id: self.with_ids("drp_1"), sku: None, quantity: 1, payment_method: None }
    }

    /// The items of a list, as an operator sees them.
    pub async fn list(&self, path: &str) -> Vec<Value> {
        serde_json::from_value(self.get("operator", path).await["items"].take()).unwrap()
    }

    /// The units that are held in the only drop.
    pub async fn held(&self) -> u64 {
        let drop = self.list("/v1/drops").await.remove(0);
        drop["items"][0]["held"].as_u64().unwrap()
    }
}

/// A listener on a free port, and its URL.
pub async fn listen() -> (TcpListener, String) {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    (listener, url)
}

/// Serves the stand-in for an outside service until the test ends, and returns its URL.
pub async fn serve(router: Router) -> String {
    let (listener, url) = listen().await;
    tokio::spawn(axum::serve(listener, router).into_future());
    url
}

/// An address without a listener.
pub async fn closed_endpoint() -> String {
    listen().await.1
}
