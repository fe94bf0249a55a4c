//! The command that starts a new node.

use std::path::{Path, PathBuf};

use clap::Args;
use livedrop_proto::operate as pb;
use serde::Serialize;

/// The option of all commands that print how to start a node.
#[derive(Debug, Args)]
pub struct NodeConfigArg {
    /// The shop's configuration file on the new node's machine, for the printed command
    #[arg(long, value_name = "FILE")]
    pub node_config: Option<String>,
}

/// What is needed to start a new node; 64-bit numbers are strings.
#[derive(Serialize)]
pub struct StartInstructions {
    pub node: String,
    pub token: String,
    pub peers: Vec<String>,
    pub expires_at_ms: String,
    /// The command that creates the node's certificate, if the cluster uses TLS. It needs the authority's key.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub certificate_command: Option<String>,
    pub command: String,
    /// What the command lacks.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub advice: Option<&'static str>,
}

const CONFIG_ADVICE: &str = "Add `--config FILE` with the shop's settings to the livedropd command, unless the node \
                             gets them from its environment. Without them it sends no email, and takes no payments in \
                             a shop that uses Stripe.";

impl StartInstructions {
    /// The commands, in the order in which to run them.
    pub fn lines(&self) -> impl Iterator<Item = &str> {
        self.certificate_command.iter().chain([&self.command]).map(String::as_str)
    }
}

/// The addresses of a new node, empty when they are not known yet, and its configuration file.
#[derive(Clone, Copy, Default)]
pub struct NewNode<'a> {
    pub peer: &'a str,
    pub http: &'a str,
    pub config: Option<&'a str>,
}

/// The commands that start an invited node. If the cluster uses TLS, the node gets its own certificate, in the folder
/// of the authority's.
pub fn start_instructions(
    certificates: Option<&Path>,
    invitation: &pb::Invitation,
    new_node: NewNode<'_>,
) -> StartInstructions {
    let pb::Invitation { node_id, token, expires_ms, peers, cluster_id } = invitation;
    let folder = certificates.map(|folder| folder.display().to_string());

    // Without the demo's settings a node raises an alarm, and outside its directory it does not share its outbox.
    let demo_config = certificates.and_then(config_of_demo);
    let config = new_node.config.or(demo_config.as_deref().and_then(Path::to_str));
    let data = match &demo_config {
        Some(file) => file.with_file_name(format!("node-{node_id}")),
        // Nodes of other clusters on the same machine can have the same id.
        None => Path::new("livedrop-data").join(cluster_id).join(node_id.to_string()),
    };

    let mut command = format!("livedropd --join {token} --peers {} --data-dir {}", peers.join(","), data.display());
    let mut add = |words: String| {
        command.push(' ');
        command.push_str(&words);
    };
    if let Some(file) = config {
        add(format!("--config {}", shell_word(file)));
    }
    if let Some(folder) = &folder {
        add(format!("--certificates {folder}"));
    }
    let (peer, http) = (listen_address(new_node.peer), listen_address(new_node.http));
    if let Some(listen) = &peer {
        add(format!("--peer-listen {listen}"));
    }
    if let Some(listen) = &http {
        add(format!("--http-listen {listen}"));
    }
    // A node listens on other addresses than loopback without TLS only if that is enabled explicitly.
    let is_open = |listen: &Option<String>| listen.as_ref().is_some_and(|listen| !listen.starts_with("127."));
    if folder.is_none() && is_open(&peer) {
        add("--set peer.insecure_beyond_loopback=true".to_owned());
    }
    match (new_node.http.starts_with("https://"), &folder) {
        (true, Some(folder)) => {
            add(format!("--set http.tls.certificate={folder}/node-{node_id}.pem"));
            add(format!("--set http.tls.key={folder}/node-{node_id}.key"));
        }
        (false, _) if is_open(&http) => add("--set http.insecure_beyond_loopback=true".to_owned()),
        _ => {}
    }
    let certificate_command = folder.map(|folder| {
        let mut hosts: Vec<&str> = [new_node.peer, new_node.http].into_iter().filter_map(host).collect();
        hosts.dedup();
        let hosts = if hosts.is_empty() { "HOST".to_owned() } else { hosts.join(",") };
        format!("livedropctl cert node --id {node_id} --host {hosts} --dir {folder}")
    });
    StartInstructions {
        node: node_id.to_string(),
        token: token.clone(),
        peers: peers.clone(),
        expires_at_ms: expires_ms.to_string(),
        certificate_command,
        command,
        advice: config.is_none().then_some(CONFIG_ADVICE),
    }
}

/// The configuration of the `livedropd demo` that has its certificates in this folder, if there is one.
fn config_of_demo(certificates: &Path) -> Option<PathBuf> {
    let file = certificates.with_file_name("demo.toml");
    file.is_file().then_some(file)
}

/// Quotes a word if a shell would split or expand it.
fn shell_word(word: &str) -> String {
    let is_plain = !word.is_empty() && word.chars().all(|letter| letter.is_alphanumeric() || "/._-".contains(letter));
    if is_plain { word.to_owned() } else { format!("'{}'", word.replace('\'', r"'\''")) }
}

/// `host:port`, without the scheme.
fn without_scheme(address: &str) -> &str {
    address.split_once("://").map_or(address, |(_, rest)| rest)
}

fn host(address: &str) -> Option<&str> {
    let (host, _) = without_scheme(address).rsplit_once(':')?;
    Some(host.trim_matches(['[', ']']))
}

/// The listen address for an advertised address: the same IP address, or all interfaces for a host name.
fn listen_address(address: &str) -> Option<String> {
    let bare = without_scheme(address);
    let (host, port) = bare.rsplit_once(':')?;
    Some(match bare.parse::<std::net::SocketAddr>() {
        Ok(address) => address.to_string(),
        Err(_) if host == "localhost" => format!("127.0.0.1:{port}"),
        Err(_) => format!("0.0.0.0:{port}"),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn invitation(cluster_id: &str) -> pb::Invitation {
        let (token, peers) = ("4.secret".into(), vec!["10.0.0.1:9090".into()]);
        pb::Invitation { node_id: 4, token, expires_ms: 1, peers, cluster_id: cluster_id.into() }
    }

    fn lines(certificates: Option<&str>, peer: &str, http: &str) -> String {
        let invitation = invitation("shop");
        let start = start_instructions(certificates.map(Path::new), &invitation, NewNode { peer, http, config: None });
        start.lines().map(|line| format!("{line}\n")).collect()
    }

    #[test]
    fn a_new_node_listens_at_its_advertised_address() {
        assert_eq!(listen_address("10.0.0.4:9090").as_deref(), Some("10.0.0.4:9090"));
        assert_eq!(listen_address("http://10.0.0.4:8080").as_deref(), Some("10.0.0.4:8080"));
        assert_eq!(listen_address("http://localhost:8080").as_deref(), Some("127.0.0.1:8080"));
        assert_eq!(listen_address("shop-4.internal:9090").as_deref(), Some("0.0.0.0:9090"));
        assert_eq!(listen_address(""), None);
    }

    #[test]
    fn nodes_of_two_clusters_on_one_machine_have_folders_of_their_own() {
        for (cluster, folder) in [("shop", "livedrop-data/shop/4"), ("test", "livedrop-data/test/4")] {
            let start = start_instructions(None, &invitation(cluster), NewNode::default());
            assert!(start.command.ends_with(&format!(" --data-dir {folder}")), "{}", start.command);
        }
    }

    #[test]
    fn the_command_names_the_configuration_or_comes_with_advice() {
        let start = |config| start_instructions(None, &invitation("shop"), NewNode { config, ..NewNode::default() });
        assert_eq!(start(None).advice, Some(CONFIG_ADVICE));
        for (file, word) in [("/etc/livedrop/shop.toml", "/etc/livedrop/shop.toml"), ("my shop.toml", "'my shop.toml'")]
        {
            let start = start(Some(file));
            assert!(
                start.command.ends_with(&format!(" --config {word}")) && start.advice.is_none(),
                "{}",
                start.command
            );
        }
    }

    #[test]
    fn a_new_node_of_a_demo_gets_its_settings_and_a_folder_beside_the_others() {
        let demo = tempfile::tempdir().unwrap();
        let config = demo.path().join("demo.toml");
        std::fs::write(&config, "").unwrap();

        let certificates = demo.path().join("certificates");
        let start = start_instructions(Some(certificates.as_path()), &invitation("demo-1"), NewNode::default());
        let data = demo.path().join("node-4");
        let flags = format!(" --data-dir {} --config {} ", data.display(), shell_word(config.to_str().unwrap()));
        assert!(start.command.contains(&flags), "{}", start.command);
        assert_eq!(start.advice, None);
    }

    #[test]
    fn with_tls_the_certificate_is_created_first() {
        let commands = lines(Some("certificates"), "127.0.0.1:9094", "http://127.0.0.1:8084");
        expect_test::expect![[r#"
            livedropctl cert node --id 4 --host 127.0.0.1 --dir certificates
            livedropd --join 4.secret --peers 10.0.0.1:9090 --data-dir livedrop-data/shop/4 --certificates certificates --peer-listen 127.0.0.1:9094 --http-listen 127.0.0.1:8084
        "#]]
        .assert_eq(&commands);
    }

    #[test]
    fn insecure_listening_is_enabled_only_without_tls() {
        let commands = lines(Some("/etc/livedrop"), "shop-4:9090", "https://10.0.0.4:8080");
        assert!(commands.contains("--host shop-4,10.0.0.4 "), "{commands}");
        assert!(commands.contains(" --set http.tls.certificate=/etc/livedrop/node-4.pem "), "{commands}");
        assert!(!commands.contains("insecure"), "{commands}");
        let commands = lines(None, "10.0.0.4:9090", "http://10.0.0.4:8080");
        assert!(!commands.contains("cert"), "{commands}");
        assert!(
            commands.ends_with("peer.insecure_beyond_loopback=true --set http.insecure_beyond_loopback=true\n"),
            "{commands}"
        );
    }
}
