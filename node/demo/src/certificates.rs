//! The certificates of a demo: a private authority, one certificate per node, and one for the operator. They are valid
//! for as long as a demo may live.

use std::path::{Path, PathBuf};

use anyhow::Context;
use livedrop_certificates::{CertificateAndKey, CertificateAuthority, CertificateFiles, Role, Validity, write_pair};
use livedrop_config::NodeConfig;

use livedrop_consensus::clock;

/// The folder in the demo's directory.
const FOLDER: &str = "certificates";
const AUTHORITY: &str = "authority";
const OPERATOR: &str = "operator-demo";
const DAYS: u32 = 3650;
/// Host names in the nodes' certificates.
const HOSTS: [&str; 3] = ["127.0.0.1", "localhost", "::1"];

/// The certificate folder of the demo in `directory`.
pub(super) fn folder(directory: &Path) -> PathBuf {
    directory.join(FOLDER)
}

/// The certificate and the key with this name.
pub(super) fn files(directory: &Path, name: &str) -> CertificateFiles {
    CertificateFiles::in_directory(&folder(directory), name)
}

/// What an operator needs at the peer ports: the authority's certificate and their own.
pub(super) fn operator_paths(directory: &Path) -> (PathBuf, PathBuf) {
    (files(directory, AUTHORITY).certificate, files(directory, OPERATOR).certificate)
}

/// Creates the certificates that are missing, so an interrupted start is completed by the next one. Does nothing when
/// the configuration names other certificates or none.
pub(super) fn create_missing(directory: &Path, nodes: &[NodeConfig]) -> anyhow::Result<()> {
    let folder = folder(directory);
    let ours = files(directory, AUTHORITY);
    if nodes.iter().any(|node| Path::new(&node.peer.tls.authority) != ours.certificate) {
        return Ok(());
    }
    create(directory, &ours, nodes).with_context(|| format!("creating the certificates in {}", folder.display()))
}

fn create(directory: &Path, ours: &CertificateFiles, nodes: &[NodeConfig]) -> anyhow::Result<()> {
    std::fs::create_dir_all(folder(directory))?;
    let period = validity();
    let authority = match ours.certificate.exists() && ours.key.exists() {
        true => read_authority(ours)?,
        false => {
            let (authority, pair) = CertificateAuthority::create(&nodes[0].cluster.id, period)?;
            write(ours, &pair)?;
            authority
        }
    };
    let hosts = HOSTS.map(str::to_owned);
    for node in nodes {
        let location = files(directory, &format!("node-{}", node.node.id));
        if !location.certificate.exists() {
            write(&location, &authority.issue_node(None, node.node.id, &hosts, period)?)?;
        }
    }
    let operator = files(directory, OPERATOR);
    if !operator.certificate.exists() {
        write(&operator, &authority.issue_client(None, Role::Operator, "demo", period)?)?;
    }
    Ok(())
}

/// Creates the certificate of a node that joins later, in place of any with that name.
pub(super) fn issue_node(directory: &Path, name: &str, id: u64) -> anyhow::Result<CertificateFiles> {
    let authority = read_authority(&files(directory, AUTHORITY))?;
    let location = files(directory, name);
    write(&location, &authority.issue_node(None, id, &HOSTS.map(str::to_owned), validity())?)?;
    Ok(location)
}

fn read_authority(location: &CertificateFiles) -> anyhow::Result<CertificateAuthority> {
    let key = livedrop_certificates::read_private(&location.key)?;
    Ok(CertificateAuthority::from_pem(&std::fs::read_to_string(&location.certificate)?, &key)?)
}

fn validity() -> Validity {
    Validity::from_days(clock::now().0 / 1_000, DAYS)
}

/// An incomplete pair is useless and would block the new one.
fn write(location: &CertificateFiles, pair: &CertificateAndKey) -> std::io::Result<()> {
    for path in [&location.certificate, &location.key] {
        match std::fs::remove_file(path) {
            Err(error) if error.kind() != std::io::ErrorKind::NotFound => return Err(error),
            _ => {}
        }
    }
    write_pair(location, pair)
}
