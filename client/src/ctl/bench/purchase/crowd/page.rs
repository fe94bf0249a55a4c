//! The event streams of the visitors' pages.

use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;

use futures_util::future::join_all;
use tokio::time::sleep;

use crate::ctl::bench::http_client::HttpClient;
use crate::ctl::bench::load::{Load, Target};
use crate::ids;

/// A page reconnects within this time, as the shop's script does.
const RECONNECT_MS: u64 = 1_000;

/// Opens a stream for each connection of the load in the course of `duration`, and keeps them open.
pub async fn watch(load: Arc<Load>, drop_id: String, duration: Duration) -> Infallible {
    let visit = async |number: usize| {
        sleep(duration.mul_f64(number as f64 / load.connections as f64)).await;
        follow(&load, &drop_id, number).await
    };
    join_all((0..load.connections).map(visit)).await;
    std::future::pending().await
}

/// Reads the updates of the drop's page. When the stream ends, it goes on at any node, as behind a load balancer. At the
/// next one, the visitors of two nodes would reach the limit on the streams of one address.
async fn follow(load: &Load, drop_id: &str, number: usize) {
    let mut place = number % load.targets.len();
    loop {
        let Target { address, authority } = &load.targets[place];
        if let Ok(mut client) = HttpClient::connect(*address, load.timeout).await {
            let request =
                format!("GET /live?drops={drop_id} HTTP/1.1\r\nHost: {authority}\r\nConnection: close\r\n\r\n");
            client.discard_stream(request.as_bytes()).await;
        }

        sleep(Duration::from_millis(ids::random_below(RECONNECT_MS))).await;
        place = ids::random_below(load.targets.len() as u64) as usize;
    }
}
