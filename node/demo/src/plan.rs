//! The nodes of a demo and the configuration file that they share.

use std::io::Write;
use std::path::{Path, PathBuf};

use anyhow::{Context, bail};
use livedrop_config::{Flags, Member, NodeConfig, SellerPayment};

use crate::supervise::Program;
use crate::{Options, certificates, moved};

/// The configuration file; it also marks the directory as a demo's.
const CONFIGURATION: &str = "demo.toml";
const NODES: u16 = 3;
const HTTP_BASE: u16 = 8081;
const PEER_BASE: u16 = 9091;

/// A cluster on this machine.
#[derive(Debug)]
pub(super) struct Plan {
    /// Absolute, because it is passed to the nodes.
    pub directory: PathBuf,
    /// The configuration of each node, ordered by id.
    pub nodes: Vec<NodeConfig>,
    /// The directory was created by this run; no node has started yet.
    pub is_new: bool,
}

impl Plan {
    /// Loads the cluster from the directory, or creates one in an empty directory.
    ///
    /// Errors: the directory holds something else, or a demo that contradicts the options; the configuration, including
    /// environment variables, is invalid.
    pub fn load_or_create(options: &Options) -> anyhow::Result<Self> {
        Self::load_or_create_with(options, std::env::vars_os().filter_map(utf8_variable))
    }

    fn load_or_create_with(
        options: &Options,
        environment: impl Iterator<Item = (String, String)>,
    ) -> anyhow::Result<Self> {
        let directory = std::path::absolute(&options.dir).context("the directory has no absolute path")?;
        let file = directory.join(CONFIGURATION);
        let is_new = !file.exists();
        if is_new {
            let content = std::fs::read_dir(&directory).ok().and_then(|mut entries| entries.next());
            if content.is_some() {
                bail!("{} is not empty and contains no demo; choose another directory with --dir", directory.display());
            }
            let members = members(options)?;
            std::fs::create_dir_all(&directory).with_context(|| format!("cannot make {}", directory.display()))?;
            write_configuration(&file, &directory, &members, options.connect)?;
        } else if let Some(text) =
            std::fs::read_to_string(&file).ok().and_then(|text| moved::relocated(&text, &directory))
        {
            write_atomically(&file, &text).with_context(|| {
                format!("the demo was moved, and the paths in {} cannot be updated", file.display())
            })?;
        }
        let nodes = match NodeConfig::load_all(&file, environment, &Flags::default()) {
            Ok(nodes) => nodes,
            Err(errors) => {
                if is_new {
                    remove_cluster_files(&directory);
                }
                return Err(errors.into());
            }
        };
        check_matches(options, &nodes[0].cluster.members, &directory)?;
        if options.connect && nodes[0].sellers.payment != SellerPayment::Connect {
            bail!("{} contains a demo without --connect; choose another directory with --dir", directory.display());
        }
        certificates::create_missing(&directory, &nodes).inspect_err(|_| {
            if is_new {
                remove_cluster_files(&directory);
            }
        })?;
        Ok(Self { directory, nodes, is_new })
    }

    /// Loads the cluster of a running demo, and changes nothing. `directory` is absolute.
    pub fn load(directory: PathBuf) -> anyhow::Result<Self> {
        let environment = std::env::vars_os().filter_map(utf8_variable);
        let nodes = NodeConfig::load_all(&directory.join(CONFIGURATION), environment, &Flags::default())?;
        Ok(Self { directory, nodes, is_new: false })
    }

    /// Removes a new cluster before any node has started, so that the next call may use other options.
    pub fn remove_if_new(&self) {
        if self.is_new {
            remove_cluster_files(&self.directory);
        }
    }

    /// The processes to start.
    pub fn programs(&self) -> anyhow::Result<Vec<Program>> {
        let executable = std::env::current_exe().context("the path of this binary is unknown")?;
        let program = |node: &NodeConfig| {
            let id = node.node.id;
            Program {
                node: id,
                executable: executable.clone(),
                arguments: vec![
                    "--config".into(),
                    self.configuration().into(),
                    "--node-id".into(),
                    id.to_string().into(),
                    "--exit-with-parent".into(),
                ],
                log: self.log_path(id),
                pid_file: self.pid_file(id),
            }
        };
        Ok(self.nodes.iter().map(program).collect())
    }

    pub fn configuration(&self) -> PathBuf {
        self.directory.join(CONFIGURATION)
    }

    pub fn log_path(&self, node: u64) -> PathBuf {
        self.directory.join(format!("node-{node}.log"))
    }

    /// The last line of a node's log.
    pub fn last_log_line(&self, node: u64) -> String {
        let text = std::fs::read(self.log_path(node)).unwrap_or_default();
        let text = String::from_utf8_lossy(&text);
        text.lines().next_back().unwrap_or("nothing").to_owned()
    }

    pub fn pid_file(&self, node: u64) -> PathBuf {
        self.directory.join(format!("node-{node}.pid"))
    }

    /// The client address of a node, `http://host:port`.
    pub fn http_address(&self, node: u64) -> &str {
        let node = self.nodes.iter().find(|candidate| candidate.node.id == node);
        &node.expect("the node belongs to the plan").own_member().http
    }
}

/// Restores the directory as it was. Files that cannot be removed only cause an error in the next call.
fn remove_cluster_files(directory: &Path) {
    let _ = std::fs::remove_file(directory.join(CONFIGURATION));
    let _ = std::fs::remove_dir_all(certificates::folder(directory));
    let _ = std::fs::remove_dir(directory);
}

/// A cluster's members and addresses are part of its data and cannot be changed by options.
fn check_matches(options: &Options, members: &[Member], directory: &Path) -> anyhow::Result<()> {
    let port = |address: &str| address.rsplit_once(':').and_then(|(_, port)| port.parse::<u16>().ok());
    let met = options.nodes.is_none_or(|nodes| usize::from(nodes) == members.len())
        && options.http_base.is_none_or(|base| port(&members[0].http) == Some(base))
        && options.peer_base.is_none_or(|base| port(&members[0].peer) == Some(base));
    if !met {
        let http: Vec<&str> = members.iter().map(|member| member.http.as_str()).collect();
        bail!(
            "{} contains a cluster of {} nodes on {}; omit --nodes, --http-base and --peer-base to start it, or choose \
            another directory with --dir for a new one",
            directory.display(),
            members.len(),
            http.join(" ")
        );
    }
    Ok(())
}

/// The members that the options describe.
fn members(options: &Options) -> anyhow::Result<Vec<Member>> {
    let http_base = options.http_base.unwrap_or(HTTP_BASE);
    let peer_base = options.peer_base.unwrap_or(PEER_BASE);
    let nodes = options.nodes.unwrap_or(NODES);
    let port = |base: u16, index: u16| {
        base.checked_add(index).with_context(|| format!("{nodes} ports from {base} on do not exist"))
    };
    let member = |index: u16| {
        Ok(Member {
            id: u64::from(index) + 1,
            peer: format!("127.0.0.1:{}", port(peer_base, index)?),
            http: format!("http://127.0.0.1:{}", port(http_base, index)?),
        })
    };
    (0..nodes).map(member).collect()
}

fn write_configuration(file: &Path, directory: &Path, members: &[Member], connect: bool) -> anyhow::Result<()> {
    let data_dir = directory.join(moved::DATA_DIR);
    let data_dir = data_dir.to_str().with_context(|| format!("{} is not UTF-8", directory.display()))?;
    let mut random = [0; 8];
    getrandom::fill(&mut random).context("the system provides no random bytes")?;
    let cluster = format!("demo-{:016x}", u64::from_be_bytes(random));
    let mut text = String::from(
        "# Made by `livedropd demo`, shared by its nodes; kept when the demo starts again, so it may be edited.\n\n",
    );
    text += &format!("[node]\ndata_dir = {}\n\n", toml_string(data_dir));
    text += &format!("[cluster]\nid = \"{cluster}\"\nmembers = [\n");
    for Member { id, peer, http } in members {
        text += &format!("    {{ id = {id}, peer = \"{peer}\", http = \"{http}\" }},\n");
    }
    text += "]\n";
    text += &tls(directory)?;
    text += "\n[shop]\ncontact = \"help@shop.example\"\n";
    // The demo's passwords are public.
    text += "\n[http]\ndemo_sign_ins = true\n";
    // The demo serves this machine only, where webhooks are tried with receivers on it.
    text += "\n[webhooks]\nallow_private = true\n";
    // Several nodes share the memory of one machine.
    text += "\n[storage]\nstate_cache_bytes = 67108864\n";
    // All clients of a demo, including benchmarks, share one address.
    text += "\n[limits]\naccount_per_minute = 1000000\naccount_burst = 1000000\n";
    text += "address_per_minute = 100000000\naddress_burst = 100000000\nguests_address = 100000000\n";
    text += "payments_after_decline_address = 100000000\nshare_exempt_domains = [\"demo.example\"]\n";
    // Whoever tries the demo can sign up and sell without changing to the operator's account.
    text += "\n[sellers]\napproval = \"open\"\noutside_payments = [\"all\"]\n";
    if connect {
        text += "payment = \"connect\"\nfee_percent = 5\n";
        text += "countries = [\"DE\", \"ES\", \"FR\", \"GB\", \"US\"]\n";
    }
    write_atomically(file, &text)
}

/// Without its cluster id the data of the nodes would be unusable, so the file is never incomplete.
fn write_atomically(file: &Path, text: &str) -> anyhow::Result<()> {
    let unfinished = file.with_extension("toml.new");
    let mut writer = std::fs::File::create(&unfinished)?;
    writer.write_all(text.as_bytes())?;
    writer.sync_all()?;
    std::fs::rename(&unfinished, file)?;
    Ok(())
}

/// The certificate paths in the nodes' configuration.
fn tls(directory: &Path) -> anyhow::Result<String> {
    let path = |name: &str| {
        let path = certificates::folder(directory).join(name);
        path.to_str().map(toml_string).with_context(|| format!("{} is not UTF-8", directory.display()))
    };
    let [authority, certificate, key] = moved::TLS_FILES.map(path);
    let (authority, certificate, key) = (authority?, certificate?, key?);
    Ok(format!("\n[peer.tls]\nauthority = {authority}\ncertificate = {certificate}\nkey = {key}\n"))
}

/// A TOML string; JSON escapes are valid in TOML.
pub(super) fn toml_string(text: &str) -> String {
    serde_json::Value::from(text).to_string()
}

/// Variables that are not UTF-8 cannot be ours.
fn utf8_variable((name, value): (std::ffi::OsString, std::ffi::OsString)) -> Option<(String, String)> {
    Some((name.into_string().ok()?, value.into_string().ok()?))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn options(dir: &Path) -> Options {
        Options {
            command: None,
            nodes: None,
            dir: dir.to_owned(),
            http_base: None,
            peer_base: None,
            empty: false,
            connect: false,
        }
    }

    fn make(options: &Options) -> anyhow::Result<Plan> {
        Plan::load_or_create_with(options, std::iter::empty())
    }

    #[test]
    fn a_new_directory_gets_three_nodes_with_their_own_ports_and_data() {
        let parent = tempfile::tempdir().expect("a temporary directory is created");
        let directory = parent.path().join("new").join("shop");
        let plan = make(&options(&directory)).expect("the plan is valid");
        let http: Vec<String> = plan.nodes.iter().map(|node| node.http.listen.to_string()).collect();
        assert_eq!(http, ["127.0.0.1:8081", "127.0.0.1:8082", "127.0.0.1:8083"]);
        let peer: Vec<String> = plan.nodes.iter().map(|node| node.peer.listen.to_string()).collect();
        assert_eq!(peer, ["127.0.0.1:9091", "127.0.0.1:9092", "127.0.0.1:9093"]);
        let data: Vec<PathBuf> = plan.nodes.iter().map(|node| node.node.data_dir.clone()).collect();
        assert_eq!(data, ["node-1", "node-2", "node-3"].map(|name| directory.join(name)));
    }

    #[test]
    fn certificates_are_created_at_the_first_start_and_kept() {
        let directory = tempfile::tempdir().expect("a temporary directory is created");
        let plan = make(&options(directory.path())).expect("the plan is valid");
        for node in &plan.nodes {
            livedrop_consensus::tls::check(node).expect("the certificate is valid");
        }
        let read =
            |name: &str| std::fs::read(directory.path().join("certificates").join(name)).expect("the file exists");
        let (first, operator) = (read("node-1.pem"), read("operator-demo.pem"));
        // As after an interrupted start.
        std::fs::remove_file(directory.path().join("certificates/node-2.pem")).expect("the file exists");
        let reloaded = make(&options(directory.path())).expect("the plan is valid");
        assert_eq!((read("node-1.pem"), read("operator-demo.pem")), (first, operator));
        livedrop_consensus::tls::check(&reloaded.nodes[1]).expect("the certificate was issued again, with its key");
    }

    #[test]
    fn a_second_start_loads_the_same_cluster() {
        let (here, there) = (
            tempfile::tempdir().expect("a temporary directory is created"),
            tempfile::tempdir().expect("a temporary directory is created"),
        );
        let changed_options =
            Options { nodes: Some(5), http_base: Some(7001), peer_base: Some(7101), ..options(here.path()) };
        let first = make(&changed_options).expect("the plan is valid");
        let reloaded = make(&options(here.path())).expect("the plan is valid");
        assert_eq!(first.nodes, reloaded.nodes);
        assert_eq!(reloaded.nodes.len(), 5);
        assert_ne!(
            first.nodes[0].cluster.id,
            make(&options(there.path())).expect("the plan is valid").nodes[0].cluster.id
        );
    }

    #[test]
    fn options_that_contradict_the_directory_are_rejected() {
        let directory = tempfile::tempdir().expect("a temporary directory is created");
        make(&options(directory.path())).expect("the plan is valid");
        for changed_options in [
            Options { nodes: Some(5), ..options(directory.path()) },
            Options { http_base: Some(9000), ..options(directory.path()) },
            Options { peer_base: Some(9000), ..options(directory.path()) },
        ] {
            let error = make(&changed_options).expect_err("the options differ from the existing cluster").to_string();
            assert!(error.contains("contains a cluster of 3 nodes on http://127.0.0.1:8081"), "{error}");
        }
        make(&Options { nodes: Some(3), http_base: Some(8081), ..options(directory.path()) })
            .expect("the options match the existing cluster");
    }

    #[test]
    fn a_directory_with_other_files_is_left_alone() {
        let directory = tempfile::tempdir().expect("a temporary directory is created");
        std::fs::write(directory.path().join("thesis.txt"), "do not lose").expect("the file is written");
        let error = make(&options(directory.path())).expect_err("the directory contains no demo").to_string();
        assert!(error.contains("is not empty and contains no demo"), "{error}");
        assert_eq!(std::fs::read_dir(directory.path()).expect("the directory can be read").count(), 1);
    }

    #[test]
    fn invalid_or_overlapping_ports_are_rejected() {
        for (http, peer, expected) in [(65_534, 9091, "3 ports from 65534 on"), (8081, 8082, "is used more than once")]
        {
            let directory = tempfile::tempdir().expect("a temporary directory is created");
            let changed_options = Options { http_base: Some(http), peer_base: Some(peer), ..options(directory.path()) };
            let error = make(&changed_options).expect_err("the ports are invalid").to_string();
            assert!(error.contains(expected), "{error}");
            make(&options(directory.path())).expect("the failed attempt left nothing behind");
        }
    }

    #[test]
    fn only_a_new_cluster_is_removed_after_a_failed_start() {
        let parent = tempfile::tempdir().expect("a temporary directory is created");
        let directory = parent.path().join("shop");
        make(&options(&directory)).expect("the plan is valid").remove_if_new();
        assert!(!directory.exists());
        make(&options(&directory)).expect("the plan is valid");
        make(&options(&directory)).expect("the plan is valid").remove_if_new();
        assert!(directory.join(CONFIGURATION).exists());
    }

    #[test]
    fn a_moved_or_copied_demo_uses_its_own_files() {
        let parent = tempfile::tempdir().expect("a temporary directory is created");
        let [first, moved, copy] = ["first", "moved \"here\"", "copy"].map(|name| parent.path().join(name));
        let cluster = make(&options(&first)).expect("the plan is valid").nodes[0].cluster.id.clone();
        std::fs::rename(&first, &moved).expect("the directory is moved");
        for directory in [&moved, &copy] {
            let node = make(&options(directory)).expect("the plan is valid").nodes.remove(0);
            assert_eq!((&node.node.data_dir, &node.cluster.id), (&directory.join("node-1"), &cluster));
            assert!(Path::new(&node.peer.tls.authority).starts_with(directory));
            livedrop_consensus::tls::check(&node).expect("the certificate is valid");
            if std::fs::create_dir(&copy).is_ok() {
                std::fs::copy(moved.join(CONFIGURATION), copy.join(CONFIGURATION)).expect("the file is copied");
            }
        }
        assert!(!first.exists());
    }

    #[test]
    fn an_edited_data_directory_is_kept() {
        let directory = tempfile::tempdir().expect("a temporary directory is created");
        make(&options(directory.path())).expect("the plan is valid");
        let file = directory.path().join(CONFIGURATION);
        let text = std::fs::read_to_string(&file).expect("the file exists");
        std::fs::write(&file, text.replace("/node-{id}\"", "/disk/node-{id}\"")).expect("the file is written");
        let plan = make(&options(directory.path())).expect("the plan is valid");
        assert_eq!(plan.nodes[0].node.data_dir, directory.path().join("disk/node-1"));
    }
}
