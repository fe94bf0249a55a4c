//! HTTP/1.1 over TLS, with which a visitor takes the most connections.

use std::io::Read;
use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::path::Path;
use std::sync::Arc;

use anyhow::{Context, Result, anyhow, ensure};
use httparse::Status;
use rustls::client::Resumption;
use rustls::pki_types::CertificateDer;
use rustls::pki_types::pem::PemObject;
use rustls::{CipherSuite, ClientConfig, ClientConnection, HandshakeKind, RootCertStore};
use serde::{Deserialize, Serialize};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpSocket, TcpStream};
use tokio_rustls::TlsConnector;
use tokio_rustls::client::TlsStream;

const READ_BYTES: usize = 8 * 1024;
/// The cache of rustls keeps nothing if it is much smaller.
const SESSIONS_MAX: usize = 32;

/// TLS settings that many browsers share.
#[derive(Clone)]
pub struct Tls(Arc<ClientConfig>);

/// How many TLS handshakes of each kind there were.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Handshakes {
    pub full: u32,
    pub resumed: u32,
}

impl Tls {
    /// Trusts the CA in this PEM file.
    pub fn trusting(authority: &Path) -> Result<Self> {
        let mut roots = RootCertStore::empty();
        roots.add(CertificateDer::from_pem_file(authority)?)?;
        let mut provider = rustls::crypto::aws_lc_rs::default_provider();
        // Browsers prefer it, and its handshake is cheaper.
        provider.cipher_suites.sort_by_key(|suite| suite.suite() != CipherSuite::TLS13_AES_128_GCM_SHA256);
        let builder = ClientConfig::builder_with_provider(provider.into()).with_safe_default_protocol_versions()?;
        let mut config = builder.with_root_certificates(roots).with_no_client_auth();
        config.alpn_protocols = vec![b"http/1.1".to_vec()];
        Ok(Tls(Arc::new(config)))
    }

    /// The same with an empty cache of sessions, since one visitor cannot resume another's.
    pub(super) fn for_one_browser(&self) -> Self {
        let mut config = ClientConfig::clone(&self.0);
        config.resumption = Resumption::in_memory_sessions(SESSIONS_MAX);
        Tls(Arc::new(config))
    }
}

/// What a browser needs of a response's status line and headers.
#[derive(Default)]
pub(super) struct Head {
    pub status: u16,
    pub location: Option<String>,
    pub cookies: Vec<String>,
    pub is_gzip: bool,
    pub closes: bool,
    is_chunked: bool,
    length: usize,
}

pub(super) struct Connection {
    stream: TlsStream<TcpStream>,
    /// Received, and not yet parsed.
    buffer: Vec<u8>,
}

impl Connection {
    pub async fn open(tls: &Tls, from: IpAddr, to: SocketAddr) -> Result<Self> {
        let socket = TcpSocket::new_v4()?;
        socket.bind(SocketAddr::new(from, 0)).with_context(|| format!("binding to {from}"))?;
        let socket = socket.connect(to).await.with_context(|| format!("connecting to {to}"))?;
        socket.set_nodelay(true)?;
        // Browsers know all nodes by one name, and the certificates of test clusters all have this one.
        let stream =
            TlsConnector::from(tls.0.clone()).connect(IpAddr::from(Ipv4Addr::LOCALHOST).into(), socket).await?;
        Ok(Connection { stream, buffer: Vec::new() })
    }

    pub fn is_resumed(&self) -> bool {
        self.stream.get_ref().1.handshake_kind() == Some(HandshakeKind::Resumed)
    }

    pub async fn send(&mut self, request: &str) -> Result<()> {
        self.stream.write_all(request.as_bytes()).await?;
        Ok(self.stream.flush().await?)
    }

    pub async fn read_head(&mut self) -> Result<Head> {
        loop {
            self.receive().await?;
            if let Some((head, length)) = parse_head(&self.buffer)? {
                self.buffer.drain(..length);
                return Ok(head);
            }
        }
    }

    pub async fn read_body(&mut self, head: &Head) -> Result<Vec<u8>> {
        if !head.is_chunked {
            return self.take(head.length).await;
        }
        let mut body = Vec::new();
        loop {
            let size = httparse::parse_chunk_size(&self.buffer).map_err(|_| anyhow!("a chunk has no size"))?;
            let Status::Complete((start, size)) = size else {
                self.receive().await?;
                continue;
            };
            let end = start + usize::try_from(size)?;
            body.extend_from_slice(&self.take(end + "\r\n".len()).await?[start..end]);
            if size == 0 {
                return Ok(body);
            }
        }
    }

    async fn take(&mut self, length: usize) -> Result<Vec<u8>> {
        self.buffer.reserve(length.saturating_sub(self.buffer.len()));
        while self.buffer.len() < length {
            self.receive().await?;
        }
        let rest = self.buffer.split_off(length);
        Ok(std::mem::replace(&mut self.buffer, rest))
    }

    async fn receive(&mut self) -> Result<()> {
        if self.buffer.len() == self.buffer.capacity() {
            self.buffer.reserve(READ_BYTES);
        }
        ensure!(self.stream.read_buf(&mut self.buffer).await? > 0, "the node closed the connection");
        Ok(())
    }
}

/// The head and its length in bytes, if it is complete. Nodes send the names of headers in lower case.
fn parse_head(bytes: &[u8]) -> Result<Option<(Head, usize)>> {
    let mut headers = [httparse::EMPTY_HEADER; 32];
    let mut response = httparse::Response::new(&mut headers);
    let Status::Complete(length) = response.parse(bytes)? else { return Ok(None) };
    let mut head = Head { status: response.code.context("a response has a status")?, ..Head::default() };
    for header in response.headers.iter() {
        let value = || std::str::from_utf8(header.value);
        match header.name.as_bytes() {
            b"content-length" => head.length = value()?.parse()?,
            b"transfer-encoding" => head.is_chunked = true,
            b"content-encoding" => head.is_gzip = value()? == "gzip",
            b"connection" => head.closes = value()? == "close",
            b"location" => head.location = Some(value()?.to_owned()),
            b"set-cookie" => head.cookies.push(value()?.to_owned()),
            _ => {}
        }
    }
    Ok(Some((head, length)))
}

/// The live stream of a page. Its updates stay in the socket's buffer until it is closed: that costs the node the same as a
/// browser that reads them, and costs the load nearly nothing.
pub struct LiveStream {
    pub(super) connection: Connection,
    /// Whether its connection was idle before, so that the node may have closed it. A browser then asks again.
    pub is_reused: bool,
}

impl LiveStream {
    /// Waits for the status of the response. Call it once.
    pub async fn status(&mut self) -> Result<u16> {
        Ok(self.connection.read_head().await?.status)
    }

    /// Waits for an event of this name, and returns its data and the update that is sent with it.
    pub async fn event_and_update(&mut self, name: &str) -> Result<(String, String)> {
        let start = format!("event: {name}\ndata:");
        loop {
            let text = String::from_utf8_lossy(&self.connection.buffer);
            if let Some((_, rest)) = text.split_once(&start) {
                let messages =
                    rest.split_once("\n\n").and_then(|(data, rest)| Some((data, rest.split_once("\n\n")?.0)));
                if let Some((data, update)) = messages {
                    return Ok((data.trim().to_owned(), update.to_owned()));
                }
            } else {
                let searched = self.connection.buffer.len().saturating_sub(start.len());
                self.connection.buffer.drain(..searched);
            }
            self.connection.receive().await?;
        }
    }

    /// Discards updates until the connection ends.
    pub async fn ended(&mut self) {
        while self.connection.receive().await.is_ok() {
            self.connection.buffer.clear();
        }
    }

    pub fn close(self) -> ClosedStream {
        let (socket, tls) = self.connection.stream.into_inner();
        let mut encrypted = Vec::with_capacity(READ_BYTES);
        while socket.try_read_buf(&mut encrypted).is_ok_and(|length| length > 0) {}
        ClosedStream { tls, encrypted }
    }
}

/// The updates that a stream had received when it was closed, still encrypted.
pub struct ClosedStream {
    tls: ClientConnection,
    encrypted: Vec<u8>,
}

impl ClosedStream {
    /// Includes the framing of HTTP chunks.
    pub fn text(mut self) -> Result<String> {
        let (mut encrypted, mut text) = (self.encrypted.as_slice(), Vec::new());
        loop {
            let start = text.len();
            text.resize(start + self.tls.process_new_packets()?.plaintext_bytes_to_read(), 0);
            self.tls.reader().read_exact(&mut text[start..])?;
            if encrypted.is_empty() || self.tls.read_tls(&mut encrypted)? == 0 {
                return Ok(String::from_utf8_lossy(&text).into_owned());
            }
        }
    }
}
