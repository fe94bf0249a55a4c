//! The options and the configuration file of a cluster under test.

use std::collections::BTreeMap;
use std::fmt::{Display, Write};
use std::path::{Path, PathBuf};
use std::time::Duration;

use crate::cluster::certificates::Certificates;
use crate::cluster::placement::Placement;
use crate::cluster::topology::Topology;
use crate::wait;

/// The name of test clusters.
pub(crate) const CLUSTER: &str = "test";
const CLUSTER_SECTION: &str = "cluster";
const CONVERSION_TIMEOUT_KEY: &str = "conversion_timeout_ms";

/// The `pictures.conversion_timeout_ms` of test nodes: the default, unless they share the machine.
///
/// Conversions run at low priority and get only a small share of a busy CPU, so they slow down far more than the factor
/// of [`wait::stretched`].
pub fn conversion_timeout() -> Duration {
    Duration::from_secs(if wait::is_machine_shared() { 600 } else { 30 })
}

/// The values of single nodes, by node and option.
pub(super) type OwnSettings = BTreeMap<(usize, String), String>;

/// The number of nodes, and settings that differ from the defaults.
#[derive(Debug, Clone)]
pub struct Options {
    pub nodes: usize,
    /// How many nodes can be added later.
    extra_nodes: usize,
    /// The folder for the data directories; the cluster's own folder by default.
    pub(super) folder: Option<PathBuf>,
    /// The program to start; that of this build by default.
    pub(super) program: Option<PathBuf>,
    /// What is between the nodes; plain loopback by default.
    pub(super) topology: Topology,
    /// Whether nodes have clocks that can be changed.
    pub(super) own_clocks: bool,
    pub(super) guarded_clocks: bool,
    /// Whether disks can be made slow.
    pub(super) slow_disks: bool,
    /// The only CAs that nodes trust for other services; the system's by default.
    pub(super) trusted_cas: Option<PathBuf>,
    /// Whether clients connect with TLS.
    pub(super) client_tls: bool,
    settings: BTreeMap<(String, String), String>,
    pub(super) own_settings: OwnSettings,
}

impl Options {
    /// Three nodes with cheap password hashes, no rate limits, and no ballast file. They ask no beacon; see
    /// [`Beacon::options`](crate::beacon::Beacon::options).
    pub fn three() -> Self {
        Self::of(3)
    }

    pub fn of(nodes: usize) -> Self {
        Self {
            nodes,
            extra_nodes: 0,
            folder: None,
            slow_disks: false,
            program: None,
            topology: Topology::Loopback,
            own_clocks: false,
            guarded_clocks: false,
            client_tls: false,
            trusted_cas: None,
            settings: BTreeMap::new(),
            own_settings: OwnSettings::new(),
        }
        .set("auth", "password_memory_kib", 64)
        .set("auth", "password_passes", 1)
        .set("auth", "password_hash_queue", 10_000)
        .set("limits", "enabled", false)
        .set_text("sellers", "approval", "open")
        .set("sellers", "public_followers", true)
        .set("storage", "ballast_bytes", 0)
        .set_text("draws", "beacon_urls", "")
        .with_stretched_conversions()
    }

    /// The default is not written, because older releases reject the option.
    fn with_stretched_conversions(self) -> Self {
        if !wait::is_machine_shared() {
            return self;
        }
        self.set("pictures", CONVERSION_TIMEOUT_KEY, conversion_timeout().as_millis())
    }

    /// Sets an option of livedropd to a number or a boolean.
    pub fn set(mut self, section: &str, key: &str, value: impl ToString) -> Self {
        self.settings.insert((section.to_owned(), key.to_owned()), value.to_string());
        self
    }

    /// Sets an option of livedropd to a text.
    pub fn set_text(self, section: &str, key: &str, value: impl Display) -> Self {
        self.set(section, key, format!("\"{value}\""))
    }

    /// Sets an option, such as `https.listen`, for one of the initial nodes.
    pub fn set_for(mut self, id: usize, path: &str, value: impl Display) -> Self {
        self.own_settings.insert((id, path.to_owned()), value.to_string());
        self
    }

    /// Reserves addresses for nodes that join later.
    pub fn with_extra_nodes(self, more: usize) -> Self {
        Self { extra_nodes: more, ..self }
    }

    /// The maximum number of nodes.
    pub(crate) fn nodes_max(&self) -> usize {
        self.nodes + self.extra_nodes
    }

    /// Puts proxies or a network between the nodes. Client connections are not encrypted there either.
    pub fn with_topology(self, topology: Topology) -> Self {
        Self { topology, ..self }.set("http", "insecure_beyond_loopback", true)
    }

    /// Serves clients over TLS, with the nodes' own certificates. Only [`Cluster::api`](super::Cluster::api) trusts
    /// them, and no node can join later.
    pub fn with_client_tls(self) -> Self {
        Self { client_tls: true, ..self }
    }

    /// The URL of a node for clients.
    pub(super) fn url(&self, site: &Placement, id: usize) -> String {
        if self.client_tls { format!("https://{}", site.http(id)) } else { site.url(id) }
    }

    /// Gives each node a clock of its own, if there is a C compiler. Nodes believe it at once, so a test can let time
    /// pass.
    pub fn with_own_clocks(self) -> Self {
        const TEN_YEARS_MS: u64 = 3_650 * 86_400_000;
        Self { own_clocks: true, ..self }.set("clock", "tolerance_ms", TEN_YEARS_MS).set(
            "clock",
            "deletion_delay_ms",
            0,
        )
    }

    /// The same with the default guards against wrong clocks. A moved clock stays moved when its node starts.
    pub fn with_guarded_clocks(self) -> Self {
        Self { own_clocks: true, guarded_clocks: true, ..self }
    }

    /// Makes the nodes trust the CAs in a PEM file in place of the system's.
    pub fn trusting(self, file: &Path) -> Self {
        Self { trusted_cas: Some(file.to_owned()), ..self }
    }

    /// Puts the data into `folder`, which is not removed.
    pub fn in_folder(mut self, folder: &Path) -> Self {
        self.folder = Some(folder.to_owned());
        self
    }

    /// Lets [`Cluster::set_sync_delay`](super::Cluster::set_sync_delay) slow down the disks.
    pub fn with_slow_disks(self) -> Self {
        Self { slow_disks: true, ..self }
    }

    /// Starts the cluster with another program, such as an older release, which knows no draws.
    pub fn started_with(mut self, program: &Path) -> Self {
        self.settings.retain(|(section, key), _| section != "draws" && key != CONVERSION_TIMEOUT_KEY);
        Self { program: Some(program.to_owned()), ..self }
    }

    /// Keeps only a few log entries, so that a node that was down briefly needs a snapshot.
    pub fn with_a_short_log(self) -> Self {
        self.set("raft", "snapshot_every_entries", 100).set("raft", "keep_entries", 100)
    }

    /// The configuration file shared by all initial nodes.
    pub(crate) fn config_file(&self, site: &Placement, data: &Path, certificates: &Certificates) -> String {
        let mut file = format!(
            "[node]\ndata_dir = \"{}/{{id}}\"\n\n{}\n[cluster]\nid = \"{CLUSTER}\"\nmembers = [\n",
            data.display(),
            certificates.config_section()
        );
        for id in 1..=self.nodes {
            let (peer, http) = (site.peer(id), self.url(site, id));
            // Writing to a String cannot fail.
            let _ = writeln!(file, "    {{ id = {id}, peer = \"{peer}\", http = \"{http}\" }},");
        }
        file.push_str("]\n");
        self.add_settings(&mut file, CLUSTER_SECTION);
        if self.client_tls {
            file += &certificates.http_section();
        }
        file
    }

    /// The configuration file of joining nodes; addresses and tokens are passed as flags.
    pub(crate) fn joining_file(&self, certificates: &Certificates) -> String {
        let mut file = format!("{}\n[cluster]\nid = \"{CLUSTER}\"\n", certificates.config_section());
        self.add_settings(&mut file, CLUSTER_SECTION);
        file
    }

    /// Appends the settings of `section`, which come first in it, because TOML allows each section only once.
    fn add_settings<'a>(&'a self, file: &mut String, mut section: &'a str) {
        let (here, elsewhere): (Vec<_>, Vec<_>) = self.settings.iter().partition(|((of, _), _)| of == section);
        for ((in_section, key), value) in here.into_iter().chain(elsewhere) {
            if in_section != section {
                section = in_section;
                let _ = writeln!(file, "\n[{section}]");
            }
            let _ = writeln!(file, "{key} = {value}");
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_file_names_every_node_and_setting() {
        let site = Placement::reserve(Topology::Loopback, 3).unwrap();
        let folder = tempfile::tempdir().unwrap();
        let certificates = Certificates::create(folder.path().to_owned(), &site.peer_ips(1)).unwrap();
        let file = Options::three().with_a_short_log().set("cluster", "auto_promote", true).config_file(
            &site,
            Path::new("/data"),
            &certificates,
        );
        assert!(file.contains("data_dir = \"/data/{id}\""), "{file}");
        assert!(file.contains("/node-{id}.key\"\n"), "{file}");
        assert!(file.contains(&format!("id = 3, peer = \"{}\"", site.peer(3))), "{file}");
        assert!(file.contains("]\nauto_promote = true\n"), "a section is there once: {file}");
        assert!(file.contains("[raft]\nkeep_entries = 100\nsnapshot_every_entries = 100\n"), "{file}");
    }
}
