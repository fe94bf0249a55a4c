//! Stub backends, for tests of a proxy that do not need a cluster.

use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use anyhow::Result;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};

use crate::wait;

const NODES: usize = 3;
/// The interval of heartbeats on a stream.
const HEARTBEAT_INTERVAL: Duration = Duration::from_millis(100);

/// The response to a request.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum StubResponse {
    Respond,
    /// An endless response.
    Stream,
    /// Closes the connection without a response.
    Close,
}

/// Three backends that report to be ready, for as long as the runtime lives.
pub struct StubBackends {
    pub urls: Vec<String>,
    requests: Arc<Mutex<Vec<String>>>,
}

impl StubBackends {
    /// `respond` is called with the first line of each request.
    pub async fn start(respond: fn(&str) -> StubResponse) -> Result<Self> {
        let (requests, mut urls) = (Arc::<Mutex<Vec<String>>>::default(), Vec::new());
        for _ in 0..NODES {
            let listener = TcpListener::bind("127.0.0.1:0").await?;
            urls.push(format!("http://{}", listener.local_addr()?));
            let requests = requests.clone();
            tokio::spawn(async move {
                while let Ok((caller, _)) = listener.accept().await {
                    let requests = requests.clone();
                    tokio::spawn(async move { serve(caller, respond, &requests).await });
                }
            });
        }
        Ok(StubBackends { urls, requests })
    }

    /// The first lines of all requests since the last call, without health checks.
    pub fn take_requests(&self) -> Vec<String> {
        std::mem::take(&mut self.requests.lock().unwrap_or_else(PoisonError::into_inner))
    }
}

/// Serves one request per connection.
async fn serve(
    mut caller: TcpStream,
    respond: fn(&str) -> StubResponse,
    requests: &Mutex<Vec<String>>,
) -> std::io::Result<()> {
    let (mut head, mut bytes) = (Vec::new(), [0; 4_096]);
    while !head.windows(4).any(|end| end == b"\r\n\r\n") {
        match caller.read(&mut bytes).await? {
            0 => return Ok(()),
            read => head.extend_from_slice(&bytes[..read]),
        }
    }
    let head = String::from_utf8_lossy(&head);
    let line = head.lines().next().unwrap_or_default();
    let response = if line.contains(" /readyz ") { StubResponse::Respond } else { respond(line) };
    if !line.contains(" /readyz ") {
        requests.lock().unwrap_or_else(PoisonError::into_inner).push(line.to_owned());
    }
    match response {
        StubResponse::Respond => {
            caller.write_all(b"HTTP/1.1 200 OK\r\ncontent-length: 2\r\nconnection: close\r\n\r\n{}").await
        }
        StubResponse::Stream => {
            let head = b"HTTP/1.1 200 OK\r\ncontent-type: text/event-stream\r\nconnection: close\r\n\r\n";
            caller.write_all(head).await?;
            loop {
                caller.write_all(b": still here\n\n").await?;
                wait::delay(HEARTBEAT_INTERVAL).await;
            }
        }
        StubResponse::Close => Ok(()),
    }
}
