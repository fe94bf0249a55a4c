//! How a node of a demo differs from that of a shop.

use std::path::PathBuf;

use livedrop_config::NodeConfig;

/// The file in the directory of a demo that stands in for a CDN.
pub(crate) const PURGE_LOG: &str = "purges.log";

/// Whether this is a node of `livedropd demo`, whose passwords are public.
pub fn is_demo(config: &NodeConfig) -> bool {
    config.http.demo_sign_ins && config.http.listen.ip().is_loopback()
}

/// The folder for the mails of a demo, which sends none. Its nodes share it.
pub fn outbox(config: &NodeConfig) -> Option<PathBuf> {
    let has_outbox = config.mail.server.is_empty() && is_demo(config);
    let parent = config.node.data_dir.parent().filter(|_| has_outbox);
    parent.map(|parent| parent.join("outbox"))
}

/// The file in which the nodes of a demo note their purges, if the demo has made it.
pub fn purge_log(config: &NodeConfig) -> Option<PathBuf> {
    let file = config.node.data_dir.with_file_name(PURGE_LOG);
    (is_demo(config) && file.is_file()).then_some(file)
}

#[cfg(test)]
mod tests {
    use livedrop_config::Flags;

    use super::*;

    const ONE_NODE: &str = r#"
        [node]
        data_dir = "/demo/node-{id}"
        [cluster]
        id = "shop"
        members = [{ id = 1, peer = "127.0.0.1:9090", http = "http://127.0.0.1:8080" }]
        [http]
    "#;

    fn config(text: &str) -> NodeConfig {
        NodeConfig::parse(Some(("shop.toml", text)), std::iter::empty(), Flags::default()).unwrap()
    }

    #[test]
    fn only_a_demo_that_has_made_the_file_notes_its_purges() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join(PURGE_LOG);
        let shop = ONE_NODE.replace("/demo", folder.path().to_str().unwrap());
        let demo = format!("{shop}demo_sign_ins = true\n");
        assert_eq!(purge_log(&config(&demo)), None);

        std::fs::write(&file, "").unwrap();
        assert_eq!(purge_log(&config(&demo)), Some(file));
        assert_eq!(purge_log(&config(&shop)), None);
    }

    #[test]
    fn only_a_demo_without_a_relay_has_an_outbox() {
        assert_eq!(outbox(&config(ONE_NODE)), None);
        let demo = format!("{ONE_NODE}demo_sign_ins = true\n");
        assert_eq!(outbox(&config(&demo)), Some(PathBuf::from("/demo/outbox")));
        let relayed = format!("{demo}[mail]\nserver = \"smtps://mail.example\"\nfrom = \"shop@mail.example\"\n");
        assert_eq!(outbox(&config(&relayed)), None);
    }
}
