//! TLS for the public port, whose certificates the cluster gets from an ACME CA.

use std::sync::Arc;

use anyhow::Context;
use livedrop_certificates::CertificateInfo;
use rustls::ServerConfig;
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use rustls::server::{ClientHello, ResolvesServerCert};
use rustls::sign::CertifiedKey;
use tokio::sync::watch;

use super::http::server_config;
use super::tickets::Ticketer;
use super::{HttpTls, TicketKeys, expiry, provider};

/// A chain of certificates with the matching private key.
#[derive(Debug)]
pub struct IssuedCertificate {
    pub info: CertificateInfo,
    key: Arc<CertifiedKey>,
}

impl IssuedCertificate {
    /// `chain` is in PEM format, and `key` in PKCS #8.
    ///
    /// Errors: one of them cannot be parsed, or they do not match.
    pub fn new(chain: &str, key: Vec<u8>) -> anyhow::Result<Self> {
        let chain: Result<Vec<_>, _> = CertificateDer::pem_slice_iter(chain.as_bytes()).collect();
        let chain = chain.context("the chain is damaged")?;
        let info = CertificateInfo::from_der(chain.first().context("the chain is empty")?)?;
        let own = CertifiedKey::from_der(chain, PrivateKeyDer::Pkcs8(key.into()), &provider());
        Ok(IssuedCertificate { info, key: Arc::new(own.context("the certificate does not match its key")?) })
    }

    fn is_for(&self, name: &str) -> bool {
        self.info.hosts.iter().any(|host| host.eq_ignore_ascii_case(name))
    }
}

/// Chooses a certificate by the name that a client asks for (SNI).
#[derive(Debug)]
struct ByName {
    /// For its own name, for unknown names, and for clients that name none.
    main: Arc<IssuedCertificate>,
    further: Vec<IssuedCertificate>,
}

impl ByName {
    fn all(&self) -> impl Iterator<Item = &IssuedCertificate> {
        std::iter::once(&*self.main).chain(&self.further)
    }

    fn find(&self, name: &str) -> Option<&IssuedCertificate> {
        self.all().find(|certificate| certificate.is_for(name))
    }
}

impl ResolvesServerCert for ByName {
    fn resolve(&self, hello: ClientHello<'_>) -> Option<Arc<CertifiedKey>> {
        let named = hello.server_name().and_then(|name| self.find(name));
        Some(named.unwrap_or(&self.main).key.clone())
    }
}

#[derive(Clone)]
pub(super) struct Installed {
    certificates: Arc<ByName>,
    pub server: Arc<ServerConfig>,
}

impl Installed {
    pub fn main(&self) -> &Arc<IssuedCertificate> {
        &self.certificates.main
    }
}

/// The certificates in use on this node; none at first. Cheap to clone.
#[derive(Clone, Default)]
pub struct PublicTls {
    installed: watch::Sender<Option<Installed>>,
    ticket_keys: TicketKeys,
}

impl PublicTls {
    pub fn new(ticket_keys: TicketKeys) -> Self {
        PublicTls { installed: watch::Sender::default(), ticket_keys }
    }

    pub fn ticket_keys(&self) -> TicketKeys {
        self.ticket_keys.clone()
    }

    /// Uses these certificates for new connections, in place of all others. `main` also serves unknown names.
    pub fn install(&self, main: IssuedCertificate, further: Vec<IssuedCertificate>) -> anyhow::Result<()> {
        expiry::set_metric("https", "own", main.info.not_after);
        let certificates = Arc::new(ByName { main: Arc::new(main), further });
        let fingerprints = certificates.all().map(|certificate| certificate.info.fingerprint.as_str()).collect();
        let ticketer = Ticketer::for_shared(self.ticket_keys(), fingerprints);
        let server = server_config(certificates.clone(), ticketer)?;
        self.installed.send_replace(Some(Installed { certificates, server }));
        Ok(())
    }

    /// The main certificate.
    pub fn current(&self) -> Option<Arc<IssuedCertificate>> {
        self.installed.borrow().as_ref().map(|installed| installed.main().clone())
    }

    /// Whether one of the certificates is for this name.
    pub fn serves(&self, name: &str) -> bool {
        self.installed.borrow().as_ref().is_some_and(|installed| installed.certificates.find(name).is_some())
    }

    /// Waits for the first certificate. The result follows later ones.
    pub async fn installed(&self) -> HttpTls {
        self.installed.subscribe().wait_for(Option::is_some).await.expect("this is the sender");
        HttpTls::issued(self.clone())
    }

    /// For [`HttpTls`], which gets this only from [`installed`](Self::installed).
    pub(super) fn in_use(&self) -> Installed {
        self.installed.borrow().clone().expect("the last certificate is never removed")
    }
}
