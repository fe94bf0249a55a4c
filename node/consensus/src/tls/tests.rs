//! Handshakes over an in-memory pipe, and invalid files.

use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};

use livedrop_certificates::{CertificateAndKey, CertificateAuthority, CertificateFiles, Role, Validity, write_pair};
use livedrop_config::{Flags, NodeConfig};
use tempfile::TempDir;

use super::*;

fn valid_today() -> Validity {
    Validity::from_days(crate::clock::now().0 / 1_000, 1)
}

/// A folder with an authority's certificate and those that it has signed.
struct CertificateFolder {
    directory: TempDir,
    authority: CertificateAuthority,
}

impl CertificateFolder {
    fn of(cluster: &str) -> Self {
        let (authority, pair) = CertificateAuthority::create(cluster, valid_today()).expect("the authority is created");
        let folder =
            CertificateFolder { directory: tempfile::tempdir().expect("a temporary directory is created"), authority };
        std::fs::write(folder.path("authority.pem"), &pair.certificate).expect("the file is written");
        folder
    }

    fn path(&self, name: &str) -> PathBuf {
        self.directory.path().join(name)
    }

    fn put(&self, name: &str, pair: &CertificateAndKey) -> Files {
        let location = CertificateFiles::in_directory(self.directory.path(), name);
        for path in [&location.certificate, &location.key] {
            let _absent = std::fs::remove_file(path);
        }
        write_pair(&location, pair).expect("the file is written");
        let CertificateFiles { certificate, key } = location;
        Files { section: "peer.tls", authority: Some(self.path("authority.pem")), certificate, key }
    }

    fn pair(&self, id: u64) -> CertificateAndKey {
        self.authority
            .issue_node(None, id, &["127.0.0.1".to_owned()], valid_today())
            .expect("the certificate is issued")
    }

    fn node(&self, id: u64) -> PeerTls {
        PeerTls::open(self.put(&format!("node-{id}"), &self.pair(id)), "shop", id).expect("the files are valid")
    }
}

/// Connects to node `to`, where `there` responds. Returns why the client rejects the connection, if it does.
async fn handshake(own: &PeerTls, to: u64, there: &PeerTls) -> Option<RejectReason> {
    let (near, far) = tokio::io::duplex(1 << 16);
    let acceptor = there.acceptor();
    let answering = tokio::spawn(async move { acceptor.accept(far).await.map(drop) });
    let name = rustls::pki_types::ServerName::try_from("livedrop").expect("the name is valid");
    let called = own.connector(Some(to)).expect("the connector is set").connect(name, near).await;
    let _either_way = answering.await;
    called.err().map(|error| reject_reason(&error).0)
}

#[tokio::test]
async fn a_node_only_connects_to_the_intended_node() {
    let (folder, other) = (CertificateFolder::of("shop"), CertificateFolder::of("shop"));
    let (one, two) = (folder.node(1), folder.node(2));
    assert_eq!(handshake(&one, 2, &two).await, None);
    assert_eq!(handshake(&one, 3, &two).await, Some(RejectReason::OtherNode));
    assert_eq!(handshake(&one, 2, &other.node(2)).await, Some(RejectReason::OtherAuthority));
}

#[tokio::test]
async fn new_handshakes_use_reloaded_files() {
    let folder = CertificateFolder::of("shop");
    let (one, two) = (folder.node(1), folder.node(2));
    assert_eq!(two.reload(), ReloadOutcome::Unchanged);
    let before = two.acceptor();
    folder.put("node-2", &folder.pair(2));
    assert_eq!(two.reload(), ReloadOutcome::Reloaded);
    assert!(!std::sync::Arc::ptr_eq(before.config(), two.acceptor().config()));
    assert_eq!(handshake(&one, 2, &two).await, None);
    folder.put("node-2", &folder.pair(3));
    assert_eq!((two.reload(), two.reload()), (ReloadOutcome::Rejected, ReloadOutcome::Rejected));
    assert_eq!(handshake(&one, 2, &two).await, None, "the previous ones stay in use");
}

/// The error for invalid files.
fn open_error(files: Files, node: u64) -> String {
    let result = PeerTls::open(files, "shop", node).map(drop);
    result.expect_err("the files are invalid").to_string()
}

fn assert_contains(message: &str, all: &[&str]) {
    assert!(all.iter().all(|part| message.contains(part)), "{message}");
}

#[test]
fn invalid_files_are_reported_with_their_option() {
    let (folder, other) = (CertificateFolder::of("shop"), CertificateFolder::of("shop"));
    let good = || folder.put("node-1", &folder.pair(1));
    let assert_error = |files: Files, all: &[&str]| assert_contains(&open_error(files, 1), all);

    let files = good();
    std::fs::set_permissions(&files.key, std::fs::Permissions::from_mode(0o644))
        .expect("the permissions can be changed");
    assert_error(files, &["peer.tls.key: ", "others may use it (mode 0644)", "chmod 600"]);
    assert_error(Files { key: folder.path("gone.key"), ..good() }, &["peer.tls.key: ", "gone.key: No such file"]);
    assert_error(
        Files { certificate: folder.path("gone.pem"), ..good() },
        &["peer.tls.certificate: ", "gone.pem: No such file"],
    );
    let files = good();
    std::fs::write(&files.certificate, "nothing").expect("the file is written");
    assert_error(files, &["peer.tls.certificate: ", "holds no certificate"]);
    let files = good();
    std::fs::write(folder.path("empty.pem"), "").expect("the file is written");
    assert_error(
        Files { authority: Some(folder.path("empty.pem")), ..files },
        &["peer.tls.authority: ", "holds no certificate"],
    );
    let two = folder.put("node-2", &folder.pair(2));
    assert_error(
        two.clone(),
        &["peer.tls.certificate: ", "belongs to livedrop://shop/node/2", "livedrop://shop/node/1"],
    );
    assert_error(Files { key: two.key, ..good() }, &["peer.tls.key: ", "does not match the certificate"]);
    assert_error(folder.put("node-1", &other.pair(1)), &["peer.tls.certificate: ", "not signed by this cluster's CA"]);
    let ended = Validity { not_before: 1_000_000_000, not_after: 1_000_100_000 };
    let old = folder.authority.issue_node(None, 1, &[], ended).expect("the certificate is issued");
    assert_error(folder.put("node-1", &old), &["peer.tls.certificate: ", "expired"]);
    let person =
        folder.authority.issue_client(None, Role::Operator, "anna", valid_today()).expect("the certificate is issued");
    assert_error(
        folder.put("node-1", &person),
        &["peer.tls.certificate: ", "belongs to livedrop://shop/client/operator/anna"],
    );
    PeerTls::open(good(), "shop", 1).map(drop).expect("the files are valid");
}

#[test]
fn a_damaged_authority_among_others_is_reported_with_its_line() {
    let (folder, other) = (CertificateFolder::of("shop"), CertificateFolder::of("shop"));
    let files = folder.put("node-1", &folder.pair(1));
    let authority = |folder: &CertificateFolder| {
        let text = std::fs::read_to_string(folder.path("authority.pem")).expect("it was written");
        text.trim_end().to_owned()
    };
    let (own, new) = (authority(&folder), authority(&other));
    let write = |text: String| std::fs::write(folder.path("authority.pem"), text).expect("the file is written");
    let (lines, place) = (new.lines().collect::<Vec<_>>(), format!("line {} ", own.lines().count() + 1));
    let cut_off = &lines[..lines.len() - 1];
    let without_a_line = [&lines[..2], &lines[3..]].concat();
    for damaged in [cut_off, &without_a_line[..]] {
        write(format!("{own}\n{}\n{own}\n", damaged.join("\n")));
        assert_contains(&open_error(files.clone(), 1), &["peer.tls.authority: ", place.as_str()]);
    }
    write(format!("{new}{own}"));
    PeerTls::open(files, "shop", 1).map(drop).expect("both are read, also without a line break between them");
}

/// A configuration of node 1 whose files are in `folder`.
fn config(folder: &Path) -> NodeConfig {
    let text = format!(
        "[cluster]\nid = \"shop\"\nmembers = [{{ id = 1, peer = \"10.0.0.1:9090\", http = \"https://10.0.0.1:8080\" }}]\n\
         [peer.tls]\nauthority = \"{0}/authority.pem\"\ncertificate = \"{0}/node-{{id}}.pem\"\nkey = \
         \"{0}/node-{{id}}.key\"\n[http.tls]\ncertificate = \"{0}/http.pem\"\nkey = \"{0}/http.key\"\n",
        folder.display()
    );
    NodeConfig::parse(Some(("shop.toml", &text)), std::iter::empty(), Flags::default())
        .expect("the configuration is valid")
}

#[test]
fn errors_of_both_ports_are_reported_together() {
    let folder = CertificateFolder::of("shop");
    let config = config(folder.directory.path());
    let mistakes = check(&config).expect_err("the files are missing").0;
    let paths: Vec<&str> = mistakes.iter().map(|mistake| mistake.path.as_str()).collect();
    assert_eq!(paths, ["peer.tls.certificate", "http.tls.certificate"]);
    folder.put("node-1", &folder.pair(1));
    folder.put("http", &folder.pair(1));
    check(&config).expect("the files are valid");
}

#[test]
fn files_of_a_node_that_has_joined_are_checked_when_its_id_is_known() {
    let text = |file: &str| {
        format!(
            "[node]\ndata_dir = \"/data\"\n[cluster]\njoin = [\"10.0.0.1:9090\"]\n[http.tls]\n\
             certificate = \"/nowhere/{file}.pem\"\nkey = \"/nowhere/{file}.key\"\n"
        )
    };
    let config = |text: &str| {
        NodeConfig::parse(Some(("shop.toml", text)), std::iter::empty(), Flags::default()).expect("it is valid")
    };
    check(&config(&text("node-{id}"))).expect("there is no id to look for yet");
    let mistakes = check(&config(&text("http"))).expect_err("the file is missing").0;
    assert_eq!(mistakes[0].path, "http.tls.certificate");
}
