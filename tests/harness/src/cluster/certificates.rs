//! Certificates for a cluster under test, so that its nodes use TLS as in production.

use std::net::IpAddr;
use std::path::PathBuf;

use anyhow::Result;
use livedrop_certificates::{CertificateAuthority, CertificateFiles, Role, Validity, write_pair};

use crate::cluster::options::CLUSTER;
use crate::gateway::now_s;

/// Longer than any test.
const DAYS: u32 = 30;
/// Further than any clock is moved. A node does not start with a certificate that its clock finds invalid.
const MOVED_DAYS: u32 = 1_000;

/// A folder with certificates of an authority, of each node, and of an operator.
pub struct Certificates {
    folder: PathBuf,
}

impl Certificates {
    /// Creates them for the default test cluster. `peer_ips` has the IP address of each node, beginning with node 1.
    pub fn create(folder: PathBuf, peer_ips: &[IpAddr]) -> Result<Self> {
        Self::create_for(CLUSTER, folder, peer_ips)
    }

    /// The same, valid also by clocks that are years off.
    pub(crate) fn create_for_wrong_clocks(folder: PathBuf, peer_ips: &[IpAddr]) -> Result<Self> {
        let period = Validity::from_days(now_s() - u64::from(MOVED_DAYS) * 86_400, 2 * MOVED_DAYS);
        Self::issue(CLUSTER, folder, peer_ips, period)
    }

    /// Creates them for a cluster with any name.
    pub fn create_for(cluster: &str, folder: PathBuf, peer_ips: &[IpAddr]) -> Result<Self> {
        Self::issue(cluster, folder, peer_ips, Validity::from_days(now_s(), DAYS))
    }

    fn issue(cluster: &str, folder: PathBuf, peer_ips: &[IpAddr], period: Validity) -> Result<Self> {
        std::fs::create_dir_all(&folder)?;
        let place = |name: &str| CertificateFiles::in_directory(&folder, name);
        let (authority, pair) = CertificateAuthority::create(cluster, period)?;
        write_pair(&place("authority"), &pair)?;
        for (id, ip) in (1u64..).zip(peer_ips) {
            let mut hosts = vec!["127.0.0.1".to_owned(), ip.to_string()];
            hosts.dedup();
            let pair = authority.issue_node(None, id, &hosts, period)?;
            write_pair(&place(&format!("node-{id}")), &pair)?;
        }
        write_pair(&place("operator"), &authority.issue_client(None, Role::Operator, "tests", period)?)?;
        Ok(Self { folder })
    }

    pub fn authority(&self) -> PathBuf {
        self.folder.join("authority.pem")
    }

    /// The section that makes nodes use their certificates for clients too.
    pub fn http_section(&self) -> String {
        let folder = self.folder.display();
        format!("\n[http.tls]\ncertificate = \"{folder}/node-{{id}}.pem\"\nkey = \"{folder}/node-{{id}}.key\"\n")
    }

    /// The TLS section of the shared configuration file.
    pub fn config_section(&self) -> String {
        let folder = self.folder.display();
        format!(
            "[peer.tls]\nauthority = \"{folder}/authority.pem\"\ncertificate = \"{folder}/node-{{id}}.pem\"\nkey = \
             \"{folder}/node-{{id}}.key\"\n"
        )
    }
}
