//! The configuration files in the repository load, and the option reference is up to date.

use std::path::Path;

use expect_test::expect_file;
use livedrop_config::{Flags, NodeConfig};

fn no_environment() -> std::iter::Empty<(String, String)> {
    std::iter::empty()
}

#[test]
fn every_shipped_file_loads_for_every_node() {
    let folder = Path::new("clusters");
    for (file, nodes) in [("single.toml", 1), ("three-local.toml", 3), ("five-local.toml", 5)] {
        let mut data_dirs = Vec::new();
        for id in 1..=nodes {
            let flags = Flags::default().set("--node-id", "node.id", id.to_string());
            let config = NodeConfig::load(Some(&folder.join(file)), no_environment(), flags)
                .unwrap_or_else(|errors| panic!("{file} for node {id}: {errors}"));
            assert_eq!(config.cluster.members.len(), nodes);
            assert_eq!(config.own_member().id, id as u64);
            assert_eq!(config.own_member().peer, config.peer.listen.to_string());
            assert_eq!(config.own_member().http, format!("http://{}", config.http.listen));
            data_dirs.push(config.node.data_dir);
        }
        data_dirs.dedup();
        assert_eq!(data_dirs.len(), nodes, "{file}: each node has a data directory of its own");
    }
    let shipped = std::fs::read_dir(folder).expect("the folder of cluster files is there").count();
    assert_eq!(shipped, 3, "a new file must be added to this test");
}

#[test]
fn the_files_of_packages_and_containers_load_for_every_node() {
    for (file, nodes) in
        [("debian/livedrop.toml", 1), ("containers/livedrop.toml", 3), ("kubernetes/begin/begin.toml", 1)]
    {
        let configs = NodeConfig::load_all(Path::new(file), no_environment(), &Flags::default());
        let configs = configs.unwrap_or_else(|errors| panic!("{file}: {errors}"));
        assert_eq!(configs.len(), nodes, "{file}");
        assert!(configs.iter().all(|config| config.warnings().is_empty()), "{file}");
    }
    let settings = [
        ("--join", "cluster.join_token", "4.secret"),
        ("env", "node.peer_address", "10.0.0.4:9090"),
        ("env", "node.http_address", "http://10.0.0.4:8080"),
    ];
    let flags = settings.iter().fold(Flags::default(), |flags, (name, path, value)| flags.set(name, path, *value));
    let pod = NodeConfig::load(Some(Path::new("kubernetes/livedrop.toml")), no_environment(), flags);
    let pod = pod.unwrap_or_else(|errors| panic!("{errors}"));
    assert!(pod.cluster.is_joining());
    assert_eq!(pod.warnings(), []);
    assert!(pod.http.public_url.starts_with("https://"), "passkeys belong to its host");
    let ingress = "10.244.1.7".parse().expect("it is an address");
    assert!(pod.http.trusted_proxies.iter().any(|network| network.contains(ingress)));
}

#[test]
fn the_nodes_of_compose_reach_each_other_and_the_public_url() {
    let configs = NodeConfig::load_all(Path::new("containers/livedrop.toml"), no_environment(), &Flags::default());
    for config in configs.expect("the file loads") {
        let port = config.http.listen.port();
        assert_eq!(config.own_member().http, format!("http://node-{}:{port}", config.node.id));
        assert_eq!(config.http.public_url, format!("http://localhost:{port}"), "doctor fetches it in the container");
    }
}

#[test]
fn compose_and_kubernetes_name_the_image_of_this_version() {
    let version = env!("CARGO_PKG_VERSION");
    let read = |file: &str| std::fs::read_to_string(file).expect("the file is shipped");
    assert!(read("containers/compose.yaml").contains(&format!("livedrop:{version}")));
    for folder in ["kubernetes", "kubernetes/backup", "kubernetes/begin"] {
        assert!(read(&format!("{folder}/kustomization.yaml")).contains(&format!("newTag: \"{version}\"")), "{folder}");
    }
}

#[test]
fn both_backup_jobs_of_kubernetes_have_the_same_pod() {
    let pod = |file: &str| {
        let text = std::fs::read_to_string(format!("kubernetes/backup/{file}")).expect("the file is shipped");
        let lines = text.lines().skip_while(|line| line.trim() != "template:").take_while(|line| *line != "---");
        lines.filter(|line| !line.contains("{ name: pictures,")).collect::<Vec<_>>().join("\n")
    };
    assert_eq!(pod("sales.yaml"), pod("backup.yaml").replace("[livedrop-backup, run]", "[livedrop-backup, follow]"));
}

#[test]
fn a_shared_file_is_checked_for_all_its_nodes_at_once() {
    let file = Path::new("clusters/three-local.toml");
    let alone = NodeConfig::load(Some(file), no_environment(), Flags::default()).expect_err("the node id is not set");
    assert!(alone.node_id_is_missing());
    let configs = NodeConfig::load_all(file, no_environment(), &Flags::default()).expect("the file loads");
    let ids: Vec<u64> = configs.iter().map(|config| config.node.id).collect();
    assert_eq!(ids, [1, 2, 3]);
    let flags = Flags::default().set("--http-listen", "http.listen", "here").set("--set", "http.port", "80");
    let alone = NodeConfig::load(Some(file), no_environment(), flags.clone()).expect_err("three mistakes");
    assert!(alone.node_id_is_missing());
    let errors = NodeConfig::load_all(file, no_environment(), &flags).expect_err("two mistakes");
    let paths: Vec<&str> = errors.0.iter().map(|mistake| mistake.path.as_str()).collect();
    assert_eq!(paths, ["http.listen", "http.port"], "each once, not once for each node");
}

/// Run with UPDATE_EXPECT=1 after changing an option.
#[test]
fn the_option_reference_is_up_to_date() {
    expect_file!["../config.defaults.toml"].assert_eq(&NodeConfig::reference());
}

#[test]
fn every_documented_default_is_the_real_default() {
    let file = Path::new("config.defaults.toml");
    let written_out =
        NodeConfig::load(Some(file), no_environment(), Flags::default()).expect("the list of options loads");
    let shortest = r#"
        [cluster]
        id = "my-shop"
        members = [{ id = 1, peer = "127.0.0.1:9090", http = "http://127.0.0.1:8080" }]
    "#;
    let defaults = NodeConfig::parse(Some(("shortest.toml", shortest)), no_environment(), Flags::default());
    assert_eq!(written_out, defaults.expect("what has no default is given"));
}

#[test]
fn the_effective_configuration_loads_again_as_itself() {
    let file = Path::new("clusters/three-local.toml");
    let flags = Flags::default().set("--node-id", "node.id", "2").set("--set", "log.format", "json");
    let config = NodeConfig::load(Some(file), no_environment(), flags).expect("the file loads");
    let reloaded = NodeConfig::parse(Some(("effective", &config.to_toml())), no_environment(), Flags::default());
    assert_eq!(reloaded, Ok(config));
}
