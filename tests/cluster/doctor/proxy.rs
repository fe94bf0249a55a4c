//! A reverse proxy that terminates TLS, and makes the mistakes that a test asks for. One request per connection.

use std::net::{IpAddr, Ipv4Addr};
use std::sync::{Arc, Mutex, MutexGuard};

use anyhow::{Context, Result};
use livedrop_certificates::CertificateAndKey;
use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};
use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinHandle;
use tokio_rustls::TlsAcceptor;
use tokio_rustls::rustls::ServerConfig;
use tokio_rustls::rustls::crypto::aws_lc_rs::default_provider;
use tokio_rustls::rustls::pki_types::pem::PemObject;
use tokio_rustls::rustls::pki_types::{CertificateDer, PrivateKeyDer};

pub struct Proxy {
    pub url: String,
    settings: Arc<Mutex<Settings>>,
    server: JoinHandle<()>,
}

#[derive(Clone)]
pub struct Settings {
    /// An `http://` URL.
    pub upstream: String,
    pub names_client: bool,
    pub refuses_metrics: bool,
    pub tls: TlsAcceptor,
}

impl Proxy {
    pub async fn start(certificate: &CertificateAndKey) -> Result<Self> {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await?;
        let url = format!("https://{}", listener.local_addr()?);
        let tls = acceptor(certificate)?;
        let settings = Settings { upstream: String::new(), names_client: true, refuses_metrics: true, tls };
        let settings = Arc::new(Mutex::new(settings));
        let current = settings.clone();
        let server = tokio::spawn(async move {
            while let Ok((stream, client)) = listener.accept().await {
                let settings = current.lock().unwrap().clone();
                tokio::spawn(forward(stream, client.ip(), settings));
            }
        });
        Ok(Proxy { url, settings, server })
    }

    pub fn settings(&self) -> MutexGuard<'_, Settings> {
        self.settings.lock().unwrap()
    }
}

impl Drop for Proxy {
    fn drop(&mut self) {
        self.server.abort();
    }
}

pub fn acceptor(pair: &CertificateAndKey) -> Result<TlsAcceptor> {
    let chain = vec![CertificateDer::from_pem_slice(pair.certificate.as_bytes())?];
    let key = PrivateKeyDer::from_pem_slice(pair.key.as_bytes())?;
    let config =
        ServerConfig::builder_with_provider(default_provider().into()).with_safe_default_protocol_versions()?;
    Ok(Arc::new(config.with_no_client_auth().with_single_cert(chain, key)?).into())
}

async fn forward(stream: TcpStream, client: IpAddr, settings: Settings) -> Result<()> {
    let mut stream = BufReader::new(settings.tls.accept(stream).await?);
    let mut head = String::new();
    stream.read_line(&mut head).await?;
    if settings.refuses_metrics && head.starts_with("GET /metrics ") {
        stream.write_all(b"HTTP/1.1 404 Not Found\r\ncontent-length: 0\r\n\r\n").await?;
        return Ok(stream.shutdown().await?);
    }
    head += "connection: close\r\n";
    if settings.names_client {
        head += &format!("x-forwarded-for: {client}\r\n");
    }
    let mut upstream = TcpStream::connect(settings.upstream.strip_prefix("http://").context("no upstream")?).await?;
    upstream.write_all(head.as_bytes()).await?;
    tokio::io::copy_bidirectional(&mut stream, &mut upstream).await?;
    Ok(())
}
