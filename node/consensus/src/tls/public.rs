//! TLS for the public port, whose certificate the cluster gets from an ACME CA.

use std::sync::Arc;

use anyhow::Context;
use livedrop_certificates::CertificateInfo;
use rustls::ServerConfig;
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use rustls::sign::CertifiedKey;
use tokio::sync::watch;

use super::http::server_config;
use super::{HttpTls, expiry, provider};

/// A chain of certificates with the matching private key.
pub struct IssuedCertificate {
    pub info: CertificateInfo,
    pub(super) server: Arc<ServerConfig>,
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
        let server = server_config(Arc::new(own.context("the certificate does not match its key")?))?;
        Ok(IssuedCertificate { info, server })
    }
}

/// The certificate in use on this node; none at first. Cheap to clone.
#[derive(Clone, Default)]
pub struct PublicTls(watch::Sender<Option<Arc<IssuedCertificate>>>);

impl PublicTls {
    /// Uses a certificate for new connections.
    pub fn install(&self, certificate: IssuedCertificate) {
        expiry::set_metric("https", "own", certificate.info.not_after);
        self.0.send_replace(Some(Arc::new(certificate)));
    }

    pub fn current(&self) -> Option<Arc<IssuedCertificate>> {
        self.0.borrow().clone()
    }

    /// Waits for the first certificate. The result follows later ones.
    pub async fn installed(&self) -> HttpTls {
        self.0.subscribe().wait_for(Option::is_some).await.expect("this is the sender");
        HttpTls::issued(self.clone())
    }

    /// For [`HttpTls`], which gets this only from [`installed`](Self::installed).
    pub(super) fn in_use(&self) -> Arc<IssuedCertificate> {
        self.current().expect("a certificate is never removed")
    }
}
