//! `backup`: the whole state of the cluster in one file.

mod config;
mod contents;
mod keys;
mod pictures;
mod record;
mod status;
mod take;

use std::collections::BTreeSet;
use std::fs::File;
use std::path::{Path, PathBuf};

use clap::{Args, Subcommand};
use livedrop_proto::backup_file::{self, Manifest};
use serde::Serialize;

use self::contents::Contents;
use super::context::Context;
use super::error::{CommandError, Exit};
use super::output::print_note;
use super::peers::PeerArgs;

#[derive(Debug, Args)]
#[command(args_conflicts_with_subcommands = true)]
pub struct BackupArgs {
    #[command(subcommand)]
    command: Option<Command>,
    /// The file to write; it must not exist. It contains password hashes and signing keys, so only operators should be
    /// able to read it
    #[arg(value_name = "FILE")]
    file: Option<PathBuf>,
    /// The file for the encryption keys of shipping addresses, which the backup does not contain; keys that the cluster
    /// has destroyed are removed from it [default: CLUSTER.address.keys beside the backup]
    #[arg(long, value_name = "FILE")]
    keys: Option<PathBuf>,
    /// The folder for uploaded pictures, which the backup does not contain; what is missing there is added [default:
    /// CLUSTER.pictures beside the backup]
    #[arg(long, value_name = "DIR")]
    pictures: Option<PathBuf>,
    /// For `livedrop-backup`: read only the pictures that have changed since they were copied, and delete damaged ones
    #[arg(long, hide = true)]
    trust_pictures: bool,
    /// A node's configuration, which is saved without its secrets in FILE.config [default: that of this machine's node]
    #[arg(long, value_name = "TOML")]
    config: Option<PathBuf>,
    #[command(flatten)]
    reach: PeerArgs,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Verify a backup without contacting a node, and count the address keys and pictures that it needs and lacks
    Verify(VerifyArgs),
    /// Record the result of a scheduled backup, which every node then reports in its metrics (operators)
    Record(record::RecordArgs),
    /// Show the log index that a backup must reach to have all sales, and whether the last scheduled backup failed
    Status,
}

#[derive(Debug, Args)]
struct VerifyArgs {
    /// The backup
    #[arg(value_name = "FILE")]
    file: PathBuf,
    /// Fail unless the backup is of this cluster
    #[arg(long = "of", value_name = "CLUSTER")]
    cluster: Option<String>,
    /// The file with the address keys [default: CLUSTER.address.keys beside the backup]
    #[arg(long, value_name = "FILE")]
    keys: Option<PathBuf>,
    /// The folder with the pictures [default: CLUSTER.pictures beside the backup]
    #[arg(long, value_name = "DIR")]
    pictures: Option<PathBuf>,
    /// Fail unless every address key and picture that the backup needs is found
    #[arg(long)]
    complete: bool,
}

impl BackupArgs {
    pub fn contacts_nodes(&self) -> bool {
        !matches!(self.command, Some(Command::Verify(_)))
    }
}

/// Takes or verifies a backup, or records its result.
pub async fn run(context: &Context, args: BackupArgs) -> Result<Exit, CommandError> {
    match (args.command, args.file) {
        (Some(Command::Verify(args)), _) => verify(context, &args),
        (Some(Command::Record(result)), _) => record::run(context, result, &args.reach).await,
        (Some(Command::Status), _) => status::run(context).await,
        (None, Some(file)) => {
            let beside = Beside {
                keys: args.keys,
                pictures: args.pictures,
                trusts_pictures: args.trust_pictures,
                config: args.config,
            };
            take(context, &file, beside, &args.reach).await
        }
        (None, None) => {
            let advice = "`livedropctl backup FILE`, or `livedropctl backup verify FILE`";
            Err(CommandError::new(Exit::Usage, "no backup was taken", "no file was given", advice))
        }
    }
}

/// What flags say about what is saved beside a backup.
struct Beside {
    keys: Option<PathBuf>,
    pictures: Option<PathBuf>,
    trusts_pictures: bool,
    config: Option<PathBuf>,
}

/// Takes a backup, and saves its keys, pictures and configuration.
async fn take(context: &Context, file: &Path, beside: Beside, reach: &PeerArgs) -> Result<Exit, CommandError> {
    let (manifest, needs) = take::run(context, file, reach).await?;
    if let Some(source) = beside.config.or_else(|| config::find(context.certificates_folder.as_deref())) {
        config::save(&source, file, &manifest.cluster_id);
    }
    let keys_path = beside.keys.unwrap_or_else(|| keys::default_path(file, &manifest.cluster_id));
    let folder = beside.pictures.unwrap_or_else(|| pictures::default_path(file, &manifest.cluster_id));
    // Each part is saved also when another one fails.
    let keys_saved = keys::save(context, &keys_path, reach).await;
    let lacking = match &needs {
        Some(needs) if beside.trusts_pictures => pictures::check_quickly(&folder, needs),
        Some(needs) => needs.missing_pictures(&folder).into_iter().map(str::to_owned).collect(),
        None => Vec::new(),
    };
    let lacking: Vec<&str> = lacking.iter().map(String::as_str).collect();
    let pictures_saved = pictures::save(context, &folder, &lacking, reach).await;
    let contents = needs.as_ref().map(|needs| {
        // Only those that were copied are read again.
        let mut copied = needs.clone();
        let lacking = BTreeSet::from_iter(&lacking);
        copied.pictures.retain(|(name, _)| lacking.contains(&name.as_str()));
        let keys = keys::read(&keys_path).ok().flatten().unwrap_or_default();
        Contents::new(needs, (&keys_path, &keys), (&folder, copied.missing_pictures(&folder).len()))
    });
    let shown = show(context, &manifest, contents.as_ref());
    if let (Err(_), Err(CommandError::Report(report))) = (&keys_saved, &pictures_saved) {
        report.print();
    }
    keys_saved.and(pictures_saved).and(shown).map(|()| Exit::Ok)
}

/// Reads the whole file, and the keys and pictures that it needs; contacts no node.
fn verify(context: &Context, args: &VerifyArgs) -> Result<Exit, CommandError> {
    let what = format!("{} is not a valid backup", args.file.display());
    let opened = File::open(&args.file);
    let file = opened.map_err(|error| CommandError::new(Exit::NotFound, &what, error.to_string(), ""))?;
    let (manifest, needs) = backup_file::read_with_needs(file, args.cluster.as_deref(), |_| Ok(()))
        .map_err(|error| CommandError::new(Exit::Failed, &what, error.to_string(), ""))?;
    let keys_path = args.keys.clone().unwrap_or_else(|| keys::default_path(&args.file, &manifest.cluster_id));
    let folder = args.pictures.clone().unwrap_or_else(|| pictures::default_path(&args.file, &manifest.cluster_id));
    let contents = needs.map(|needs| {
        let keys = keys::read(&keys_path).unwrap_or_else(|error| {
            print_note(&format!("warning: {}: {error}", keys_path.display()));
            None
        });
        Contents::new(&needs, (&keys_path, &keys.unwrap_or_default()), (&folder, needs.missing_pictures(&folder).len()))
    });
    show(context, &manifest, contents.as_ref())?;
    print_note(match &contents {
        Some(contents) if contents.is_complete() => "the backup is complete and unmodified",
        Some(contents) if !contents.warnings.is_empty() => {
            "the backup file is unmodified, but keys or pictures are missing; --keys and --pictures name other places"
        }
        Some(_) => "the backup file is unmodified; it needs more than it can list, and `livedropd restore` checks all",
        None => {
            "the backup file is unmodified; it is from an older version and does not list the address keys and pictures \
             that it needs; `livedropd restore` counts them"
        }
    });
    let is_accepted = !args.complete || contents.is_some_and(|contents| contents.is_complete());
    Ok(if is_accepted { Exit::Ok } else { Exit::Failed })
}

/// The JSON output.
#[derive(Serialize)]
struct Shown<'a> {
    #[serde(flatten)]
    manifest: &'a Manifest,
    #[serde(flatten)]
    contents: Option<&'a Contents>,
}

/// Shows the manifest of a backup, and what is needed and missing beside it.
fn show(context: &Context, manifest: &Manifest, contents: Option<&Contents>) -> Result<(), CommandError> {
    let mut fields = vec![
        ("cluster", manifest.cluster_id.clone()),
        ("node", manifest.node_id.to_string()),
        ("index", manifest.index.to_string()),
        ("term", manifest.term.to_string()),
        ("taken at", manifest.taken_at.clone()),
        ("state hash", manifest.state_hash.clone()),
        ("state bytes", manifest.state_bytes.to_string()),
        ("files", manifest.files.to_string()),
        ("program", manifest.version.clone()),
        ("format", manifest.format.to_string()),
    ];
    if let Some(Contents { address_keys, pictures, .. }) = contents {
        fields.extend([("address keys", address_keys.to_string()), ("pictures", pictures.to_string())]);
    }
    let shown = context.output.record(&Shown { manifest, contents }, fields);
    for warning in contents.iter().flat_map(|contents| &contents.warnings) {
        print_note(warning);
    }
    Ok(shown?)
}
