//! TLS for clients of the HTTP ports, without client certificates.

use std::os::unix::fs::MetadataExt;
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use livedrop_certificates::CertificateInfo;
use livedrop_config::{ConfigError, NodeConfig};
use livedrop_domain::Timestamp;
use rustls::ServerConfig;
use rustls::server::{NoServerSessionStorage, ResolvesServerCert};
use rustls::sign::SingleCertAndKey;
use rustls::version::{TLS12, TLS13};
use tokio_rustls::TlsAcceptor;
use tokio_util::sync::CancellationToken;

use super::files::{Certificates, Files};
use super::peer::certified_key;
use super::reload::{ReloadOutcome, Reloading};
use super::tickets::Ticketer;
use super::{PublicTls, TicketKeys, provider};

const SECTION: &str = "http.tls";

/// The current server certificate.
#[derive(Clone)]
pub struct HttpTls {
    source: Source,
    ticket_keys: TicketKeys,
}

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
        let ticket_keys = TicketKeys::default();
        let keys = ticket_keys.clone();
        let has_certificate = AtomicBool::new(false);
        let files = Reloading::open("http", files, move |files, contents| {
            let is_reload = has_certificate.swap(true, Ordering::Relaxed);
            let replaced_at = if is_reload { crate::clock::now() } else { changed_at(&files.certificate) };
            build(files, contents, Ticketer::for_own(keys.clone(), replaced_at))
        })?;
        Ok(HttpTls { source: Source::Files(files), ticket_keys })
    }

    pub(super) fn issued(public: PublicTls) -> Self {
        HttpTls { ticket_keys: public.ticket_keys(), source: Source::Issued(public) }
    }

    /// The keys of its session tickets. Until they are shared, sessions resume only on this node.
    pub fn ticket_keys(&self) -> TicketKeys {
        self.ticket_keys.clone()
    }

    /// Reloads changed files until `stop`.
    pub async fn run(self, stop: CancellationToken) {
        if let Source::Files(files) = self.source {
            files.run(stop).await;
        }
    }

    /// The certificate in use.
    pub fn certificate(&self) -> CertificateInfo {
        match &self.source {
            Source::Files(files) => files.certificate(),
            Source::Issued(public) => public.in_use().main().info.clone(),
        }
    }

    /// Reloads the files now, like SIGHUP.
    pub fn reload(&self) -> ReloadOutcome {
        match &self.source {
            Source::Files(files) => files.reload(true),
            Source::Issued(_) => ReloadOutcome::Unchanged,
        }
    }

    /// The acceptor for a new connection.
    pub fn acceptor(&self) -> TlsAcceptor {
        match &self.source {
            Source::Files(files) => files.current().as_ref().clone().into(),
            Source::Issued(public) => public.in_use().server.into(),
        }
    }
}

/// When a file got its content or its name, or now if that is not known. A copy can keep the time of modification, but
/// not this one.
fn changed_at(file: &Path) -> Timestamp {
    let now = crate::clock::now();
    let Ok(metadata) = std::fs::metadata(file) else { return now };
    let changed_ms = metadata.ctime().saturating_mul(1_000).saturating_add(metadata.ctime_nsec() / 1_000_000);
    u64::try_from(changed_ms).map_or(now, Timestamp).min(now)
}

fn build(files: &Files, contents: &Certificates, ticketer: Ticketer) -> Result<Arc<ServerConfig>, ConfigError> {
    let own = certified_key(files, contents)?;
    if contents.own.not_after <= crate::clock::now().0 / 1_000 {
        let problem = format!("{} expired at {}", files.certificate.display(), contents.own.not_after_text());
        return Err(files.mistake("certificate", problem, "Replace it with a new one."));
    }
    server_config(Arc::new(SingleCertAndKey::from(own)), ticketer).map_err(|error| files.unusable(&error))
}

pub(super) fn server_config(
    certificates: Arc<dyn ResolvesServerCert>,
    ticketer: Ticketer,
) -> Result<Arc<ServerConfig>, rustls::Error> {
    let config = ServerConfig::builder_with_provider(provider()).with_protocol_versions(&[&TLS13, &TLS12])?;
    let mut server = config.with_no_client_auth().with_cert_resolver(certificates);
    server.alpn_protocols = vec![super::ALPN_HTTP2.to_vec(), b"http/1.1".to_vec()];
    // A browser needs one connection, and gets a new ticket with each.
    server.send_tls13_tickets = 1;
    // With tickets, rustls accepts no early data, which could be replayed to another node.
    server.ticketer = Arc::new(ticketer);
    // A cache would keep the secrets of sessions beyond the life of the ticket keys.
    server.session_storage = Arc::new(NoServerSessionStorage {});
    Ok(Arc::new(server))
}
