//! TLS for clients of the HTTP ports, without client certificates.

use std::sync::Arc;

use livedrop_certificates::CertificateInfo;
use livedrop_config::{ConfigError, NodeConfig};
use rustls::ServerConfig;
use rustls::server::ResolvesServerCert;
use rustls::sign::SingleCertAndKey;
use rustls::version::{TLS12, TLS13};
use tokio_rustls::TlsAcceptor;
use tokio_util::sync::CancellationToken;

use super::files::{Certificates, Files};
use super::peer::certified_key;
use super::reload::{ReloadOutcome, Reloading};
use super::{PublicTls, provider};

const SECTION: &str = "http.tls";

/// The current server certificate.
#[derive(Clone)]
pub struct HttpTls(Source);

#[derive(Clone)]
enum Source {
    Files(Arc<Reloading<Arc<ServerConfig>>>),
    Issued(PublicTls),
}

impl HttpTls {
    /// From the configuration; `None` if TLS is not configured.
    ///
    /// Errors: the first invalid file.
    pub fn from_config(config: &NodeConfig) -> Result<Option<Self>, ConfigError> {
        let tls = &config.http.tls;
        let files = Files {
            section: SECTION,
            authority: None,
            certificate: tls.certificate.clone().into(),
            key: tls.key.clone().into(),
        };
        tls.is_on().then(|| Self::open(files)).transpose()
    }

    /// Reads the certificate and its key.
    ///
    /// Errors: a file cannot be read or parsed; others may read the key, or it does not match the certificate; the
    /// certificate has expired.
    pub fn open(files: Files) -> Result<Self, ConfigError> {
        Reloading::open("http", files, build).map(|files| HttpTls(Source::Files(files)))
    }

    pub(super) fn issued(public: PublicTls) -> Self {
        HttpTls(Source::Issued(public))
    }

    /// Reloads changed files until `stop`.
    pub async fn run(self, stop: CancellationToken) {
        if let Source::Files(files) = self.0 {
            files.run(stop).await;
        }
    }

    /// The certificate in use.
    pub fn certificate(&self) -> CertificateInfo {
        match &self.0 {
            Source::Files(files) => files.certificate(),
            Source::Issued(public) => public.in_use().main().info.clone(),
        }
    }

    /// Reloads the files now, like SIGHUP.
    pub fn reload(&self) -> ReloadOutcome {
        match &self.0 {
            Source::Files(files) => files.reload(true),
            Source::Issued(_) => ReloadOutcome::Unchanged,
        }
    }

    /// The acceptor for a new connection.
    pub fn acceptor(&self) -> TlsAcceptor {
        match &self.0 {
            Source::Files(files) => files.current().as_ref().clone().into(),
            Source::Issued(public) => public.in_use().server.into(),
        }
    }
}

fn build(files: &Files, contents: &Certificates) -> Result<Arc<ServerConfig>, ConfigError> {
    let own = certified_key(files, contents)?;
    if contents.own.not_after <= crate::clock::now().0 / 1_000 {
        let problem = format!("{} expired at {}", files.certificate.display(), contents.own.not_after_text());
        return Err(files.mistake("certificate", problem, "Replace it with a new one."));
    }
    server_config(Arc::new(SingleCertAndKey::from(own))).map_err(|error| files.unusable(&error))
}

pub(super) fn server_config(certificates: Arc<dyn ResolvesServerCert>) -> Result<Arc<ServerConfig>, rustls::Error> {
    let config = ServerConfig::builder_with_provider(provider()).with_protocol_versions(&[&TLS13, &TLS12])?;
    let mut server = config.with_no_client_auth().with_cert_resolver(certificates);
    server.alpn_protocols = vec![super::ALPN_HTTP2.to_vec(), b"http/1.1".to_vec()];
    // A browser needs one connection, and gets a new ticket with each.
    server.send_tls13_tickets = 1;
    Ok(Arc::new(server))
}
