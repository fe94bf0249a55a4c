//! The command line of `livedropd`: the server, its offline commands, and a demo cluster.

use std::collections::BTreeMap;
use std::error::Error;
use std::io::{ErrorKind, Write, stdout};
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::sync::LazyLock;

use clap::{CommandFactory, FromArgMatches, Parser, Subcommand};
use clap_complete::Shell;
use livedrop_api::site::OpenSite;
use livedrop_client::ctl::roles::{Group, with_groups};
use livedrop_config::exit_codes::{EXIT_CONFIGURATION, EXIT_DATA_REFUSED, EXIT_REMOVED};
use livedrop_config::{ConfigErrors, Flags, NodeConfig};
use livedrop_domain::storage::state_version::{LATEST, OLDEST_SERVED};
use livedrop_proto::PEER_PROTOCOL;
use livedrop_proto::backup_file::FORMAT as BACKUP_FORMAT;
use livedrop_store::{FORMAT, StoreError};

use crate::app::founder::EmptiedFounder;
use crate::app::secrets::{self, Problems};
use crate::app::settings;
use crate::init::layout::PACKAGE_CONFIG_DIR;
use crate::offline::new_machine::{self, NewMachineArgs};
use crate::offline::ownership::Owner;
use crate::offline::saved_config;
use crate::package::{self, PackagedNode};
use crate::service_user::{self, ServiceUser};
use crate::{app, completions, grow, init, offline, parent, reload};
use livedrop_consensus::join::JoinSetupError;
use livedrop_consensus::members::NodeRemoved;
use livedrop_consensus::raft::{JoinError, StartError};
use livedrop_consensus::{resources, tls, version};
use livedrop_telemetry::Telemetry;
use livedrop_workers::pictures::run_converter;

/// The long form of `--version`: everything that has to be compatible in an upgrade.
static VERSIONS: LazyLock<String> = LazyLock::new(|| {
    let program = version::get();
    format!(
        "{program}\nrules          {OLDEST_SERVED} to {LATEST}; data of earlier versions is upgraded when all nodes have started\n\
         data           format {FORMAT}\npeer protocol  {PEER_PROTOCOL}\nbackups        format {BACKUP_FORMAT}"
    )
});

const EXIT_CODES: &str = "\
Exit codes:
  0    stopped on request
  1    failed; the last messages give the reason
  2    invalid arguments or configuration, or a member has a release that is too old
  78   the data directory is unusable: it is damaged, or belongs to another node or cluster
  79   the node was removed from the cluster; its id is never used again
  134  aborted (SIGABRT), because continuing could have violated a guarantee; start it again";

const GROUPS: &[Group] = &[
    Group { heading: "For operators, to set up a machine", commands: "init join check leave" },
    Group { heading: "For operators, after a loss", commands: "restore recover replace-ca" },
    Group { heading: "For developers", commands: "demo completions man" },
];

/// Sells limited stock in timed drops, durable on a majority of nodes.
#[derive(Debug, Parser)]
#[command(name = "livedropd", version = version::get(), long_version = VERSIONS.as_str(), after_help = EXIT_CODES, args_conflicts_with_subcommands = true)]
struct Arguments {
    #[command(subcommand)]
    command: Option<Command>,
    #[command(flatten)]
    node: NodeArguments,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Set up a public shop with one node: configuration, secrets, certificates and, without --https, a Caddyfile.
    /// Asks for the values that no flag gives, and overwrites nothing
    Init(Box<init::Options>),
    /// Add this machine to a shop with an invitation from `livedropctl member invite`: fetch the configuration and the
    /// secrets, start the node, and wait until it votes
    Join(grow::join::Options),
    /// Clear this machine after `livedropctl member remove`: disable the service and the backup timer, and move the
    /// data, the configuration and the secrets aside. Refuses for a running voter or a last copy
    Leave(grow::leave::Options),
    /// The work of `livedropctl member invite`
    #[command(hide = true)]
    Invite(grow::invite::Options),
    /// Replace the cluster's CA and this machine's certificates while the shop sells. Run it on one machine, and what
    /// it prints on all others; after an interruption, repeat it
    ReplaceCa(grow::replace_ca::Options),
    /// Print the configuration that `livedropctl backup` saves
    #[command(hide = true)]
    ExportConfig(saved_config::ExportArgs),
    /// Check a configuration: print all errors at once (exit code 2), or the configuration with all defaults
    Check(NodeArguments),
    /// Create a node of a new cluster from a backup. A machine without a configuration gets that of the backup, and is
    /// asked for the secrets. A former shop on it must be stopped, and is moved aside
    Restore {
        #[command(flatten)]
        restore: offline::RestoreArgs,
        /// Only try the backup, also beside the live shop: start a copy on loopback that contacts no other service,
        /// print what it holds, and delete it at Ctrl-C. No configuration is read. The copy is kept below --dir, or
        /// else /var/tmp
        #[arg(long, conflicts_with_all = [
            "secrets", "node_id", "data_dir", "peer_listen", "join", "peers", "certificates", "set",
        ])]
        rehearse: bool,
        #[command(flatten)]
        machine: NewMachineArgs,
        #[command(flatten)]
        node: NodeArguments,
    },
    /// Make this node the only member of its cluster after the permanent loss of the majority; the node must be stopped.
    /// Refuses if a member that runs has more of the log
    Recover {
        /// Do not ask for confirmation
        #[arg(long)]
        yes: bool,
        /// The directory that `init` or `join` was given [default: the paths of the Debian package]
        #[arg(long, value_name = "DIR", conflicts_with_all = ["config", "data_dir"])]
        dir: Option<PathBuf>,
        #[command(flatten)]
        node: NodeArguments,
    },
    /// Run a demo cluster with sample data on this machine, one process per node
    Demo(livedrop_demo::Options),
    /// Convert an uploaded picture, from standard input to standard output. The server runs it for each upload
    #[command(hide = true)]
    ConvertPicture,
    /// Print shell completions
    Completions { shell: Shell },
    /// Print the manual page, or write one page per command to a directory
    Man {
        /// The directory; created if missing
        #[arg(long)]
        dir: Option<PathBuf>,
    },
}

/// Flags take precedence over the environment (LIVEDROP_SECTION__KEY), which takes precedence over the file.
#[derive(Debug, Clone, clap::Args)]
struct NodeArguments {
    /// The configuration file (TOML). Without any flag that describes another node, `check`, `recover` and `restore`
    /// use that of the Debian package
    #[arg(long, value_name = "FILE", env = "LIVEDROP_CONFIG")]
    config: Option<PathBuf>,
    /// The id of this node [option node.id]
    #[arg(long, value_name = "ID")]
    node_id: Option<String>,
    /// The data directory; {id} is replaced by the node's id [option node.data_dir]
    #[arg(long, value_name = "DIR")]
    data_dir: Option<String>,
    /// The address to listen on for clients [option http.listen]
    #[arg(long, value_name = "IP:PORT")]
    http_listen: Option<String>,
    /// The address to listen on for other nodes [option peer.listen]
    #[arg(long, value_name = "IP:PORT")]
    peer_listen: Option<String>,
    /// Join a running cluster with this token from `livedropctl member add` [option cluster.join_token]
    #[arg(long, value_name = "TOKEN")]
    join: Option<String>,
    /// Peer addresses of members of the cluster to join [option cluster.join]
    #[arg(long, value_name = "HOST:PORT,…")]
    peers: Option<String>,
    /// The directory with authority.pem, node-ID.pem and node-ID.key from `livedropctl cert` [section peer.tls]
    #[arg(long, value_name = "DIR")]
    certificates: Option<String>,
    /// "text" or "json" [option log.format]
    #[arg(long, value_name = "FORMAT")]
    log_format: Option<String>,
    /// The log filter, for example "info,openraft=warn" [option log.filter]
    #[arg(long, value_name = "FILTER")]
    log_filter: Option<String>,
    /// Set any other option; can be repeated
    #[arg(long, value_name = "SECTION.KEY=VALUE", value_parser = parse_assignment)]
    set: Vec<(String, String)>,
    /// Stop when standard input is closed, which means that the parent process has exited
    #[arg(long, hide = true)]
    exit_with_parent: bool,
    /// Run as the copy that `restore --rehearse` starts
    #[arg(long, hide = true)]
    as_rehearsal: bool,
    #[arg(skip)]
    service_environment: BTreeMap<String, String>,
}

fn parse_assignment(text: &str) -> Result<(String, String), String> {
    let (path, value) = text.split_once('=').ok_or("expected SECTION.KEY=VALUE")?;
    Ok((path.trim().to_owned(), value.to_owned()))
}

impl NodeArguments {
    /// Whether the flags or the environment say more about the node than its id.
    fn describes_a_node(&self) -> bool {
        let flags = [&self.data_dir, &self.http_listen, &self.peer_listen, &self.join, &self.peers, &self.certificates];
        let sets_cluster_or_data =
            |(path, _): &(String, String)| path.starts_with("cluster.") || path == "node.data_dir";
        self.config.is_some()
            || flags.iter().any(|flag| flag.is_some())
            || self.set.iter().any(sets_cluster_or_data)
            || environment().any(|(name, _)| package::is_option(&name) && name != "LIVEDROP_NODE__ID")
    }

    /// Runs a command on the node that these arguments describe, and otherwise on that of the package.
    fn or_packaged(mut self, command: impl FnOnce(&Self) -> ExitCode) -> ExitCode {
        if !self.describes_a_node() {
            match PackagedNode::find() {
                Ok(Some(PackagedNode { config, environment })) => {
                    eprintln!("livedropd: using {}", config.display());
                    self.config = Some(config);
                    self.service_environment = environment;
                }
                Ok(None) => {}
                Err(error) => return exit_code(Err(error)),
            }
        }
        command(&self)
    }

    fn environment(&self) -> impl Iterator<Item = (String, String)> + use<> {
        let mut variables = self.service_environment.clone();
        variables.extend(environment());
        variables.into_iter()
    }

    fn flags(&self) -> Flags {
        let named = [
            ("--node-id", "node.id", &self.node_id),
            ("--data-dir", "node.data_dir", &self.data_dir),
            ("--http-listen", "http.listen", &self.http_listen),
            ("--peer-listen", "peer.listen", &self.peer_listen),
            ("--join", "cluster.join_token", &self.join),
            ("--peers", "cluster.join", &self.peers),
            ("--log-format", "log.format", &self.log_format),
            ("--log-filter", "log.filter", &self.log_filter),
        ];
        let mut flags = Flags::default();
        if let Some(folder) = &self.certificates {
            let files = [("authority", "authority.pem"), ("certificate", "node-{id}.pem"), ("key", "node-{id}.key")];
            for (key, file) in files {
                flags = flags.set("--certificates", &format!("peer.tls.{key}"), format!("{folder}/{file}"));
            }
        }
        for (path, value) in &self.set {
            flags = flags.set("--set", path, value);
        }
        for (name, path, value) in named {
            if let Some(value) = value {
                flags = flags.set(name, path, value);
            }
        }
        flags
    }

    fn load(&self) -> Result<NodeConfig, ConfigErrors> {
        self.load_with(self.flags())
    }

    fn load_with(&self, flags: Flags) -> Result<NodeConfig, ConfigErrors> {
        let config = NodeConfig::load(self.config.as_deref(), self.environment(), flags)?;
        check_values(&config)?;
        Ok(config)
    }

    /// As `load`, for a node that has its identity in its data directory. It may have joined later, so it need not be
    /// among `cluster.members`, and an offline command needs no peers.
    fn load_existing(&self) -> Result<NodeConfig, ConfigErrors> {
        // Only marks the node as one that joined; no connection is made.
        let joined = self.load_with(self.flags().set("--peers", "cluster.join", "unused.invalid:1"));
        let has_identity =
            |config: &NodeConfig| matches!(livedrop_store::read_identity(&config.node.data_dir), Ok(Some(_)));
        match (joined, self.load()) {
            (Ok(joined), _) if has_identity(&joined) => Ok(joined),
            (_, Ok(config)) | (Ok(config), Err(_)) => Ok(config),
            // Without a node id the directory is unknown, and the other errors say how to give one.
            (Err(joined), Err(errors)) if joined.0.iter().any(|error| error.path == "node.data_dir") => Err(errors),
            (Err(joined), Err(_)) => Err(joined),
        }
    }

    /// As `load`. Without the id of a node, a file that several nodes share is loaded for each of them.
    fn load_all(&self) -> Result<Vec<NodeConfig>, ConfigErrors> {
        match (self.load(), &self.config) {
            (Ok(config), _) => Ok(vec![config]),
            (Err(errors), Some(file)) if errors.node_id_is_missing() => {
                let configs = NodeConfig::load_all(file, self.environment(), &self.flags())?;
                configs.iter().try_for_each(check_values)?;
                Ok(configs)
            }
            (Err(errors), _) => Err(errors),
        }
    }
}

/// Validates the log filter and the certificates, which take more than the configuration's own crate.
fn check_values(config: &NodeConfig) -> Result<(), ConfigErrors> {
    livedrop_telemetry::parse_filter(&config.log)?;
    tls::check(config)
}

/// The environment variables that are valid UTF-8; ours always are.
fn environment() -> impl Iterator<Item = (String, String)> {
    std::env::vars_os().filter_map(|(name, value)| Some((name.into_string().ok()?, value.into_string().ok()?)))
}

/// Runs the command that the arguments name. The binary passes the pages in, so that this crate does not depend on them.
pub fn main(open_site: OpenSite) -> ExitCode {
    let arguments = Arguments::from_arg_matches(&command().get_matches()).unwrap_or_else(|error| error.exit());
    match arguments.command {
        None => serve(&arguments.node, open_site),
        Some(Command::Init(options)) => exit_code(init::run(&options, open_site)),
        Some(Command::Join(options)) => exit_code(grow::join::run(&options, open_site)),
        Some(Command::Invite(options)) => exit_code(grow::invite::run(&options)),
        Some(Command::Leave(options)) => exit_code(grow::leave::run(&options)),
        Some(Command::Check(node)) => node.or_packaged(|node| check(node, open_site)),
        Some(Command::ReplaceCa(options)) => exit_code(grow::replace_ca::run(&options)),
        Some(Command::ExportConfig(options)) => exit_code(saved_config::export(&options, &mut stdout())),
        Some(Command::Restore { restore: backup, rehearse: true, machine, node }) => {
            exit_code(offline::rehearse::run(&backup, machine.dir.as_deref(), node.http_listen.as_deref()))
        }
        Some(Command::Restore { restore: backup, rehearse: false, machine, node }) => {
            set_up_and_restore(node, &backup, &machine, open_site)
        }
        Some(Command::Recover { yes, dir, node }) => find_and_recover(node, dir.as_deref(), yes),
        Some(Command::Demo(options)) => exit_code(livedrop_demo::run(options)),
        Some(Command::ConvertPicture) => run_converter(),
        Some(Command::Completions { shell }) => {
            finish_output(completions::completions(command(), shell, &mut stdout()))
        }
        Some(Command::Man { dir }) => finish_output(completions::man_pages(command(), dir.as_deref(), &mut stdout())),
    }
}

/// The clap command, also for completions and manual pages.
pub fn command() -> clap::Command {
    with_groups(Arguments::command(), GROUPS)
}

/// Runs one node until it is stopped.
fn serve(arguments: &NodeArguments, open_site: OpenSite) -> ExitCode {
    let config = match arguments.load() {
        Ok(config) => config,
        Err(errors) => return exit_with_config_errors(&errors),
    };
    if let Err(errors) = secrets::check(&config) {
        return exit_with_config_errors(&errors);
    }
    if let Err(error) = grow::leave::require_no_second_shop(arguments.config.as_deref(), &config) {
        return exit_code(Err(error));
    }
    let telemetry = match Telemetry::start(&config, livedrop_consensus::raft::RepeatFilter::default()) {
        Ok(telemetry) => telemetry,
        Err(errors) => return exit_with_config_errors(&errors),
    };
    for doubt in config.warnings().into_iter().chain(secrets::warnings(&config)) {
        tracing::warn!(why = %doubt, "the configuration is probably not as intended");
    }
    resources::set_process_limits();
    let (wanted, allowed) = (config.http.max_connections, resources::connections_max());
    if allowed < wanted {
        // Nothing has failed yet. A node that reaches this limit reports that it is full.
        tracing::warn!(name: livedrop_telemetry::UNLISTED, wanted, allowed, "the limit of open files allows fewer connections than http.max_connections");
    }
    if arguments.exit_with_parent
        && let Err(error) = parent::stop_when_stdin_closes()
    {
        return exit_code(Err(error.into()));
    }
    let reloaded = arguments.clone();
    if let Err(error) = reload::report_changes(&config, move || reloaded.load()) {
        return exit_code(Err(error.into()));
    }
    let data = config.node.data_dir.clone();
    let purpose = if arguments.as_rehearsal { app::Purpose::Rehearsal } else { app::Purpose::Shop };
    let ran = app::run(config, purpose, telemetry.clone(), open_site);
    telemetry.flush_log();
    if ran.as_ref().is_err_and(|error| error.chain().any(was_removed)) {
        grow::leave::record_removal(&data);
    }
    exit_code(ran)
}

fn set_up_and_restore(
    mut node: NodeArguments,
    backup: &offline::RestoreArgs,
    machine: &NewMachineArgs,
    open_site: OpenSite,
) -> ExitCode {
    if machine.dir.is_some() || !node.describes_a_node() {
        match new_machine::set_up(backup, machine, node.describes_a_node(), open_site) {
            // That of the package is found below, with the environment of its unit.
            Ok(config) if config.parent() == Some(Path::new(PACKAGE_CONFIG_DIR)) => {}
            Ok(config) => node.config = Some(config),
            Err(error) => return exit_code(Err(error)),
        }
    }
    node.or_packaged(|node| restore(node, backup))
}

fn restore(arguments: &NodeArguments, backup: &offline::RestoreArgs) -> ExitCode {
    run_offline(arguments.load(), |config| {
        // Only root may be able to read the backup, so the files change their owner afterwards.
        let owner = Owner::find(&config.node.data_dir, arguments.config.as_deref());
        offline::restore(config, arguments.config.as_deref(), backup, &mut stdout())?;
        owner.as_ref().map_or(Ok(()), Owner::take_files).map(|()| true)
    })
}

fn find_and_recover(mut node: NodeArguments, dir: Option<&Path>, yes: bool) -> ExitCode {
    if dir.is_some() {
        match grow::layout(dir) {
            // That of the package is found below, with the environment of its unit.
            Ok(layout) if layout.is_package() => {}
            Ok(layout) => node.config = Some(layout.config()),
            Err(error) => return exit_code(Err(error)),
        }
    }
    node.or_packaged(|node| recover(node, yes))
}

fn recover(arguments: &NodeArguments, yes: bool) -> ExitCode {
    run_offline(arguments.load_existing(), |config| {
        let data = &config.node.data_dir;
        if livedrop_store::read_identity(data)?.is_some()
            && let Some(owner) = Owner::find(data, arguments.config.as_deref())
        {
            owner.assume()?;
        }
        offline::recover(config, yes, &mut stdout())
    })
}

/// Runs an offline command on the data directory; `false` when the user declined.
fn run_offline(
    config: Result<NodeConfig, ConfigErrors>,
    work: impl FnOnce(&NodeConfig) -> anyhow::Result<bool>,
) -> ExitCode {
    let config = match config {
        Ok(config) => config,
        Err(errors) => return exit_with_config_errors(&errors),
    };
    match work(&config) {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::FAILURE,
        Err(error) => exit_code(Err(error)),
    }
}

/// Prints the effective configuration to standard output and warnings to standard error, or all errors.
fn check(arguments: &NodeArguments, open_site: OpenSite) -> ExitCode {
    let service = arguments.config.as_deref().and_then(ServiceUser::of);
    if let Some(service) = &service {
        let name = service_user::NAME;
        if let Err(error) = service.assume() {
            return exit_code(Err(anyhow::Error::new(error).context(format!("becoming the user {name}"))));
        }
        eprintln!("livedropd: reading as the service's user; it needs files with `chown root:{name}` and `chmod 640`");
    }
    match arguments.load_all() {
        Ok(configs) => {
            // All nodes of a file present the shop alike, and have the same secrets.
            let shared = |config| {
                let Problems { mut unreadable, mut wrong } = secrets::problems(config);
                // No other machine or user will read them.
                if service.is_some() {
                    wrong.append(&mut unreadable);
                }
                for problem in unreadable {
                    eprintln!("livedropd: warning: {problem}");
                }
                if !wrong.is_empty() {
                    return Err(ConfigErrors(wrong));
                }
                for warning in secrets::warnings(config) {
                    eprintln!("livedropd: warning: {warning}");
                }
                settings::site(config, open_site).map(drop)
            };
            if let Some(Err(errors)) = configs.first().map(shared) {
                return exit_with_config_errors(&errors);
            }
            let mut shown = Vec::new();
            for config in configs {
                for warning in config.warnings() {
                    if !shown.contains(&warning) {
                        eprintln!("livedropd: warning: {warning}");
                        shown.push(warning);
                    }
                }
                // A closed pipe is no error.
                let _ = write!(std::io::stdout(), "# Node {}\n\n{}\n", config.node.id, config.to_toml());
            }
            ExitCode::SUCCESS
        }
        Err(errors) => exit_with_config_errors(&errors),
    }
}

/// A closed pipe is no error.
fn finish_output(result: std::io::Result<()>) -> ExitCode {
    exit_code(result.or_else(|error| if error.kind() == ErrorKind::BrokenPipe { Ok(()) } else { Err(error.into()) }))
}

fn exit_with_config_errors(errors: &ConfigErrors) -> ExitCode {
    eprint!("livedropd: {errors}");
    ExitCode::from(EXIT_CONFIGURATION)
}

/// Prints the error with its causes to standard error and returns the exit code.
fn exit_code(result: anyhow::Result<()>) -> ExitCode {
    let Err(error) = result else { return ExitCode::SUCCESS };
    eprintln!("livedropd: {error:#}");
    if error.chain().any(was_removed) {
        return ExitCode::from(EXIT_REMOVED);
    }
    if error.chain().any(is_setup_wrong) {
        return ExitCode::from(EXIT_CONFIGURATION);
    }
    if error.is::<EmptiedFounder>() || error.chain().any(is_data_refused) {
        return ExitCode::from(EXIT_DATA_REFUSED);
    }
    ExitCode::FAILURE
}

/// Whether the operator must change the arguments, the configuration or the binary.
fn is_setup_wrong(cause: &(dyn Error + 'static)) -> bool {
    cause.is::<ConfigErrors>()
        || cause.is::<JoinSetupError>()
        || cause.is::<init::UsageError>()
        || matches!(cause.downcast_ref(), Some(StartError::OlderMember(_)))
}

fn was_removed(cause: &(dyn Error + 'static)) -> bool {
    cause.is::<NodeRemoved>() || matches!(cause.downcast_ref(), Some(StartError::Join(JoinError::Removed { .. })))
}

/// Whether the next start would fail on the data directory in the same way. A locked directory or a full disk may be
/// fine a moment later.
fn is_data_refused(cause: &(dyn Error + 'static)) -> bool {
    if let Some(StartError::Join(
        JoinError::Wiped { .. }
        | JoinError::LostData { .. }
        | JoinError::LostEntries { .. }
        | JoinError::Evicted { .. },
    )) = cause.downcast_ref()
    {
        return true;
    }
    // openraft wraps the store's errors.
    let inside = cause.downcast_ref::<std::io::Error>().and_then(std::io::Error::get_ref);
    let stored = inside.and_then(|inside| inside.downcast_ref()).or_else(|| cause.downcast_ref());
    stored.is_some_and(StoreError::is_permanent)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The number of nodes whose configuration is valid, or the options with errors.
    fn check(more: &[&str]) -> Result<usize, Vec<String>> {
        let file = "../../cluster-config/clusters/three-local.toml";
        let line = ["livedropd", "check", "--config", file].into_iter().chain(more.iter().copied());
        let Some(Command::Check(node)) = Arguments::parse_from(line).command else { panic!("this is another command") };
        match node.load_all() {
            Ok(configs) => Ok(configs.len()),
            Err(errors) => Err(errors.0.into_iter().map(|error| error.path).collect()),
        }
    }

    #[test]
    fn a_shared_file_is_checked_without_the_id_of_a_node() {
        assert_eq!(check(&[]), Ok(3));
        assert_eq!(check(&["--node-id", "2"]), Ok(1));
        assert_eq!(check(&["--set", "http.port=1"]), Err(vec!["http.port".to_owned()]));
        assert_eq!(check(&["--log-filter", "a=b=c"]), Err(vec!["log.filter".to_owned()]));
    }

    #[test]
    fn recover_takes_the_directory_of_init() {
        assert!(Arguments::try_parse_from(["livedropd", "recover", "--dir", "shop"]).is_ok());
        assert!(Arguments::try_parse_from(["livedropd", "recover", "--dir", "shop", "--config", "a.toml"]).is_err());
    }

    #[test]
    fn recover_finds_a_node_that_is_not_among_the_initial_members() {
        let folder = tempfile::tempdir().unwrap();
        let (file, data) = (folder.path().join("shop.toml"), folder.path().join("4"));
        let member = r#"{ id = 1, peer = "127.0.0.1:9090", http = "http://127.0.0.1:8080" }"#;
        let own = folder.path().join("{id}");
        let text = format!("[node]\ndata_dir = {own:?}\n[cluster]\nid = \"shop\"\nmembers = [{member}]\n");
        std::fs::write(&file, text).unwrap();
        let identity = livedrop_store::Identity { cluster_id: "shop".into(), node_id: 4 };
        let options = livedrop_store::Options { ballast_bytes: 0, ..Default::default() };
        drop(livedrop_store::open(&data, &identity, options).unwrap());
        let refusal = |flags: &[&str]| {
            let arguments = Arguments::parse_from(["livedropd"].iter().chain(flags));
            let config = arguments.node.load_existing().unwrap_or_else(|errors| panic!("{errors}"));
            offline::recover(&config, true, &mut std::io::sink()).unwrap_err().to_string()
        };
        let (file, data) = (file.to_str().unwrap(), data.to_str().unwrap());
        for flags in
            [&["--config", file, "--node-id", "4"][..], &["--config", file, "--data-dir", data], &["--data-dir", data]]
        {
            // Its directory was opened, and has received no log yet.
            assert!(refusal(flags).contains("no record of node 4 as a member"), "{}", refusal(flags));
        }
        assert!(refusal(&["--config", file, "--node-id", "5"]).contains("--data-dir"));
    }
}
