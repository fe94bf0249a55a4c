//! Certificates for nodes in one process, which a test can replace.

use std::sync::Mutex;

use livedrop_certificates::{CertificateAndKey, CertificateAuthority, CertificateFiles, Validity, write_pair};
use livedrop_consensus::tls::{Files, PeerTls, ReloadOutcome};
use tempfile::TempDir;

/// An authority, and the folder with the certificates of its nodes.
pub struct Certificates {
    pub cluster: String,
    authority: Mutex<(CertificateAuthority, CertificateAndKey)>,
    folder: TempDir,
    opened: Mutex<Vec<(u64, PeerTls)>>,
}

/// One day, starting an hour ago.
pub fn today() -> Validity {
    Validity::from_days(livedrop_consensus::clock::since_epoch().as_secs(), 1)
}

impl Certificates {
    pub fn of(cluster: &str) -> Self {
        Self::signed_by(cluster, CertificateAuthority::create(cluster, today()).unwrap())
    }

    /// Like `of`, with an authority that several clusters share.
    pub fn with_shared_authority(cluster: &str) -> Self {
        let mut params = rcgen::CertificateParams::default();
        params.is_ca = rcgen::IsCa::Ca(rcgen::BasicConstraints::Unconstrained);
        let key = rcgen::KeyPair::generate().unwrap();
        let pair = CertificateAndKey { certificate: params.self_signed(&key).unwrap().pem(), key: key.serialize_pem() };
        Self::signed_by(cluster, (CertificateAuthority::from_pem(&pair.certificate, &pair.key).unwrap(), pair))
    }

    fn signed_by(cluster: &str, authority: (CertificateAuthority, CertificateAndKey)) -> Self {
        let certificates = Self {
            cluster: cluster.to_owned(),
            folder: tempfile::tempdir().unwrap(),
            authority: Mutex::new(authority),
            opened: Mutex::default(),
        };
        certificates.write_authorities(&[&certificates.authority()]);
        certificates
    }

    /// The authority's certificate, in PEM.
    pub fn authority(&self) -> String {
        self.authority.lock().unwrap().1.certificate.clone()
    }

    /// Signs with another authority from now on.
    pub fn replace_authority(&self) {
        *self.authority.lock().unwrap() = CertificateAuthority::create(&self.cluster, today()).unwrap();
    }

    /// Gives access to the authority.
    pub fn signed(&self, make: impl FnOnce(&CertificateAuthority) -> CertificateAndKey) -> CertificateAndKey {
        make(&self.authority.lock().unwrap().0)
    }

    /// Replaces the authorities that the nodes trust.
    pub fn write_authorities(&self, certificates: &[&str]) {
        std::fs::write(self.folder.path().join("authority.pem"), certificates.concat()).unwrap();
    }

    /// Replaces the certificate of a node.
    pub fn issue_node(&self, id: u64) {
        let pair = self
            .signed(|authority| authority.issue_node(Some(&self.cluster), id, &["127.0.0.1".into()], today()).unwrap());
        self.write_pair_files(&format!("node-{id}"), &pair);
    }

    pub fn write_pair_files(&self, name: &str, pair: &CertificateAndKey) {
        let location = CertificateFiles::in_directory(self.folder.path(), name);
        for path in [&location.certificate, &location.key] {
            let _ = std::fs::remove_file(path);
        }
        write_pair(&location, pair).unwrap();
    }

    pub fn files(&self, name: &str) -> Files {
        let CertificateFiles { certificate, key } = CertificateFiles::in_directory(self.folder.path(), name);
        let authority = Some(self.folder.path().join("authority.pem"));
        Files { section: "peer.tls", authority, certificate, key }
    }

    pub fn tls(&self, id: u64) -> PeerTls {
        let tls = PeerTls::open(self.files(&format!("node-{id}")), &self.cluster, id).unwrap();
        self.opened.lock().unwrap().push((id, tls.clone()));
        tls
    }

    /// Makes every node reload its files.
    pub fn reload(&self) -> Vec<ReloadOutcome> {
        self.opened.lock().unwrap().iter().map(|(_, tls)| tls.reload()).collect()
    }
}
