//! The server of the mock gateway, which can simulate two kinds of outages.

use std::net::{IpAddr, SocketAddr};

use anyhow::Result;
use axum::Router;
use hyper_util::rt::{TokioExecutor, TokioIo};
use hyper_util::server::conn::auto::Builder;
use hyper_util::service::TowerToHyperService;
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::watch;
use tokio::task::{JoinHandle, JoinSet};

use crate::wait;

/// Whether the gateway can be reached.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Connectivity {
    Up,
    /// Connections are refused, and open ones are closed.
    Refusing,
    /// Connections are accepted and closed at once.
    Closing,
}

/// Controls the listener.
pub(super) struct ListenerControl {
    requested: watch::Sender<Connectivity>,
    current: watch::Receiver<Connectivity>,
}

impl ListenerControl {
    pub async fn set(&self, connectivity: Connectivity) {
        self.requested.send_replace(connectivity);
        // It ends only with the gateway, when there are no callers.
        let _ = self.current.clone().wait_for(|is| *is == connectivity).await;
    }
}

/// Serves on a free port until the task is aborted.
pub(super) async fn listen(host: IpAddr, router: Router) -> Result<(SocketAddr, ListenerControl, JoinHandle<()>)> {
    let listener = TcpListener::bind((host, 0)).await?;
    let address = listener.local_addr()?;
    let (requested, requests) = watch::channel(Connectivity::Up);
    let (now, is) = watch::channel(Connectivity::Up);
    let server = tokio::spawn(serve(listener, address, router, requests, now));
    Ok((address, ListenerControl { requested, current: is }, server))
}

async fn serve(
    mut listener: TcpListener,
    address: SocketAddr,
    router: Router,
    mut requests: watch::Receiver<Connectivity>,
    now: watch::Sender<Connectivity>,
) {
    // Dropped with the task, which closes all connections.
    let mut connections = JoinSet::new();
    loop {
        let line = *requests.borrow_and_update();
        if line == Connectivity::Refusing {
            drop(listener);
            connections.shutdown().await;
            now.send_replace(line);
            if requests.wait_for(|requested| *requested != Connectivity::Refusing).await.is_err() {
                return;
            }
            listener = bind_again(address).await;
            continue;
        }
        if line == Connectivity::Closing {
            connections.shutdown().await;
        }
        now.send_replace(line);
        tokio::select! {
            accepted = listener.accept() => match accepted {
                Ok((stream, _)) if line == Connectivity::Up => drop(connections.spawn(serve_connection(stream, router.clone()))),
                _ => {}
            },
            changed = requests.changed() => if changed.is_err() {
                return;
            },
            Some(_) = connections.join_next() => {}
        }
    }
}

/// Binds the address again. Another process may have taken the port for a moment.
async fn bind_again(address: SocketAddr) -> TcpListener {
    loop {
        match TcpListener::bind(address).await {
            Ok(listener) => return listener,
            Err(_) => wait::delay(std::time::Duration::from_millis(20)).await,
        }
    }
}

async fn serve_connection(stream: TcpStream, router: Router) {
    let service = TowerToHyperService::new(router);
    // Connection errors are left to the client.
    let _ = Builder::new(TokioExecutor::new()).serve_connection(TokioIo::new(stream), service).await;
}
