//! Tests of the HTTP port with TLS.

use std::net::Ipv4Addr;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use livedrop_api::server::{Timeouts, serve};
use livedrop_certificates::{CertificateAuthority, CertificateFiles, Validity, write_pair};
use livedrop_consensus::tls::{Files, HttpTls, ReloadOutcome};
use tempfile::TempDir;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpListener, TcpSocket, TcpStream};
use tokio::task::JoinHandle;
use tokio_rustls::TlsConnector;
use tokio_rustls::client::TlsStream;
use tokio_rustls::rustls::pki_types::CertificateDer;
use tokio_rustls::rustls::pki_types::pem::PemObject;
use tokio_rustls::rustls::{ClientConfig, RootCertStore, crypto};
use tokio_util::sync::CancellationToken;

use crate::fixture::Node;

pub(super) struct TlsServer {
    address: std::net::SocketAddr,
    authority: (CertificateAuthority, String),
    folder: TempDir,
    tls: HttpTls,
    stop: tokio_util::sync::DropGuard,
    serving: JoinHandle<()>,
}

fn today() -> Validity {
    Validity::from_days(livedrop_consensus::clock::now().0 / 1_000, 1)
}

fn write_files(folder: &Path, authority: &CertificateAuthority) -> Files {
    let location = CertificateFiles::in_directory(folder, "http");
    for path in [&location.certificate, &location.key] {
        let _absent = std::fs::remove_file(path);
    }
    let pair = authority.issue_node(None, 1, &["127.0.0.1".to_owned()], today()).expect("a certificate");
    write_pair(&location, &pair).expect("written");
    Files { section: "http.tls", authority: None, certificate: location.certificate, key: location.key }
}

impl TlsServer {
    async fn start() -> Self {
        TlsServer::start_with(&Node::new(), Timeouts::default()).await
    }

    pub async fn start_with(node: &Node, timeouts: Timeouts) -> Self {
        let folder = tempfile::tempdir().expect("a directory");
        let (authority, pair) = CertificateAuthority::create("shop", today()).expect("an authority");
        let tls = HttpTls::open(write_files(folder.path(), &authority)).expect("good files");
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port is free");
        let address = listener.local_addr().expect("it is bound");
        let stop = CancellationToken::new();
        let serving = tokio::spawn(serve(listener, Some(tls.clone()), node.service.clone(), timeouts, stop.clone()));
        TlsServer { address, authority: (authority, pair.certificate), folder, tls, stop: stop.drop_guard(), serving }
    }

    /// Waits until it has drained.
    pub async fn stop(self) {
        drop(self.stop);
        self.serving.await.expect("it ends by itself");
    }

    /// Offers both protocols, as a browser does.
    pub async fn connect_http2(&self) -> TlsStream<TcpStream> {
        self.connect_http2_from(Ipv4Addr::LOCALHOST).await
    }

    pub async fn connect_http2_from(&self, address: Ipv4Addr) -> TlsStream<TcpStream> {
        let mut roots = RootCertStore::empty();
        roots.add(CertificateDer::from_pem_slice(self.authority.1.as_bytes()).expect("PEM")).expect("a certificate");
        let config = ClientConfig::builder_with_provider(Arc::new(crypto::aws_lc_rs::default_provider()));
        let config = config.with_safe_default_protocol_versions().expect("there are ciphers");
        let mut config = config.with_root_certificates(roots).with_no_client_auth();
        config.alpn_protocols = vec![b"h2".to_vec(), b"http/1.1".to_vec()];
        let socket = TcpSocket::new_v4().expect("a file is free");
        socket.bind((address, 0).into()).expect("it is a loopback address");
        let socket = socket.connect(self.address).await.expect("it listens");
        socket.set_nodelay(true).expect("it is open");
        let connecting = TlsConnector::from(Arc::new(config)).connect(self.address.ip().into(), socket);
        let stream = connecting.await.expect("a handshake");
        assert_eq!(stream.get_ref().1.alpn_protocol(), Some(&b"h2"[..]));
        stream
    }

    /// A client without connection reuse, so that each request has its own handshake.
    fn client(&self) -> reqwest::Client {
        let authority = reqwest::Certificate::from_pem(self.authority.1.as_bytes()).expect("a certificate");
        let client = reqwest::Client::builder().tls_certs_only([authority]).pool_max_idle_per_host(0).no_proxy();
        client.build().expect("a client")
    }

    async fn get_livez(&self, client: &reqwest::Client) -> reqwest::Result<reqwest::StatusCode> {
        let url = format!("https://{}/livez", self.address);
        client.get(url).timeout(Duration::from_secs(30)).send().await.map(|answer| answer.status())
    }
}

#[tokio::test]
async fn clients_that_trust_the_authority_connect() {
    let server = TlsServer::start().await;
    assert_eq!(server.get_livez(&server.client()).await.expect("an answer"), 200);
    let stranger = reqwest::Client::builder().no_proxy().build().expect("a client");
    assert!(server.get_livez(&stranger).await.is_err(), "clients without the authority refuse to connect");
}

#[tokio::test]
async fn plain_http_connections_are_closed() {
    let server = TlsServer::start().await;
    let mut stream = TcpStream::connect(server.address).await.expect("it listens");
    stream.write_all(b"GET /livez HTTP/1.1\r\nhost: a\r\n\r\n").await.expect("it reads");
    let mut answer = Vec::new();
    let _reset = stream.read_to_end(&mut answer).await;
    assert!(!answer.starts_with(b"HTTP"), "{answer:?}");
}

#[tokio::test]
async fn certificates_are_reloaded_without_failed_requests() {
    let server = TlsServer::start().await;
    let client = server.client();
    let kept = reqwest::Client::builder()
        .tls_certs_only([reqwest::Certificate::from_pem(server.authority.1.as_bytes()).expect("a certificate")])
        .no_proxy()
        .build()
        .expect("a client");
    for _ in 0..10 {
        write_files(server.folder.path(), &server.authority.0);
        assert_eq!(server.tls.reload(), ReloadOutcome::Reloaded);
        for client in [&client, &kept] {
            assert_eq!(server.get_livez(client).await.expect("an answer"), 200);
        }
    }
    std::fs::write(server.folder.path().join("http.pem"), "nothing").expect("written");
    assert_eq!(server.tls.reload(), ReloadOutcome::Rejected);
    assert_eq!(server.get_livez(&client).await.expect("an answer"), 200);
}
