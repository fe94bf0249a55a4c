//! TLS in front of a relay, which nodes require of one on another machine.

use std::net::{IpAddr, SocketAddr};
use std::path::PathBuf;
use std::sync::Arc;

use anyhow::Result;
use rustls::ServerConfig;
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use tempfile::TempDir;
use tokio::net::{TcpListener, TcpStream};
use tokio::task::{JoinHandle, JoinSet};
use tokio_rustls::TlsAcceptor;

use super::Relay;
use crate::cluster::Certificates;

/// Its connections end with it.
pub struct TlsFront {
    address: SocketAddr,
    folder: TempDir,
    server: JoinHandle<()>,
}

impl TlsFront {
    /// Starts on a free port of a local address.
    pub async fn start(relay: &Relay, host: IpAddr) -> Result<Self> {
        let folder = tempfile::tempdir()?;
        Certificates::create_for_wrong_clocks(folder.path().to_owned(), &[host])?;
        let chain = vec![CertificateDer::from_pem_file(folder.path().join("node-1.pem"))?];
        let key = PrivateKeyDer::from_pem_file(folder.path().join("node-1.key"))?;
        let provider = rustls::crypto::aws_lc_rs::default_provider();
        let builder = ServerConfig::builder_with_provider(provider.into()).with_safe_default_protocol_versions()?;
        let config = builder.with_no_client_auth().with_single_cert(chain, key)?;

        let listener = TcpListener::bind((host, 0)).await?;
        let address = listener.local_addr()?;
        let server = tokio::spawn(serve(listener, TlsAcceptor::from(Arc::new(config)), relay.address));
        Ok(TlsFront { address, folder, server })
    }

    /// The URL for `mail.server`.
    pub fn url(&self) -> String {
        format!("smtps://{}", self.address)
    }

    /// The file with the CA that nodes must trust.
    pub fn authority(&self) -> PathBuf {
        self.folder.path().join("authority.pem")
    }
}

impl Drop for TlsFront {
    fn drop(&mut self) {
        self.server.abort();
    }
}

async fn serve(listener: TcpListener, acceptor: TlsAcceptor, relay: SocketAddr) {
    let mut connections = JoinSet::new();
    while let Ok((client, _)) = listener.accept().await {
        let acceptor = acceptor.clone();
        // Errors of a connection are left to the client.
        connections.spawn(async move {
            client.set_nodelay(true)?;
            let mut client = acceptor.accept(client).await?;
            tokio::io::copy_bidirectional(&mut client, &mut TcpStream::connect(relay).await?).await
        });
        while connections.try_join_next().is_some() {}
    }
}
