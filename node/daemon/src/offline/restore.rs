//! `livedropd restore`: creates the data directory of a node of a new cluster from a backup.

use std::fs::File;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::sync::mpsc;

use anyhow::{Context, bail};
use bytes::Bytes;
use livedrop_blob_store::address_keys::{ADDRESS_KEYS_FILE, write_keys};
use livedrop_blob_store::pictures::{PICTURES_FOLDER, copy_pictures};
use livedrop_config::NodeConfig;
use livedrop_proto::backup_file::{self, BackupFileError, KeyFile, Manifest, Needs, Part};
use livedrop_serializers::format::{hex, unhex};
use livedrop_store::{RestoreRequest, RestoreSummary, StoreError};

use super::kept_pictures::{self, PictureCheck};
use crate::app;
use crate::init::layout::PACKAGE_DATA_DIR;

/// Frames that wait to be written.
const FRAMES_BUFFERED: usize = 4;

/// How long before the backup the suggested audit begins: the node that made it may have lagged, and clocks differ.
const AUDIT_MARGIN: jiff::SignedDuration = jiff::SignedDuration::from_hours(24);

/// What is restored.
#[derive(Debug, Clone, clap::Args)]
pub struct RestoreArgs {
    /// The backup file from `livedropctl backup`
    #[arg(long, value_name = "FILE")]
    pub from: PathBuf,
    /// Only accept a backup of this cluster
    #[arg(long, value_name = "CLUSTER")]
    pub of: Option<String>,
    /// The address keys from `livedropctl backup`; by default CLUSTER.address.keys beside the backup, if it exists
    #[arg(long, value_name = "FILE")]
    pub keys: Option<PathBuf>,
    /// The folder with the pictures from `livedropctl backup`; by default CLUSTER.pictures beside the backup, if it
    /// exists. One node is enough, the others fetch them
    #[arg(long, value_name = "DIR")]
    pub pictures: Option<PathBuf>,
    /// For `livedrop-backup`: check and tidy its folder of pictures instead of copying it
    #[arg(long, hide = true, requires = "pictures")]
    pub kept_pictures: Option<PictureCheck>,
}

/// Creates the directory that `config` names, which must be empty. Blocks. The file is read twice, so that nothing is
/// written before the whole file was verified.
pub fn restore(
    config: &NodeConfig,
    config_file: Option<&Path>,
    args: &RestoreArgs,
    to: &mut impl Write,
) -> anyhow::Result<()> {
    let open = || File::open(&args.from).with_context(|| format!("opening {}", args.from.display()));
    let manifest = backup_file::read(open()?, args.of.as_deref(), |_| Ok(()))
        .with_context(|| format!("{}", args.from.display()))?;
    if manifest.cluster_id == config.cluster.id {
        bail!(
            "the new cluster has the same id as the one in the backup, {:?}, so its former nodes could join it; choose \
            another cluster.id",
            manifest.cluster_id
        );
    }
    let plan = plan(config, &manifest)?;
    let keys = read_keys(args, &manifest.cluster_id)?;
    let pictures = find_pictures(args, &manifest.cluster_id)?;
    let manifest = &manifest;
    let restored = std::thread::scope(|scope| {
        let (frames, received) = mpsc::sync_channel(FRAMES_BUFFERED);
        let file = open()?;
        let reading = scope.spawn(move || read(file, manifest, &frames));
        let options = app::settings::store(config);
        let restored = livedrop_store::restore(&config.node.data_dir, &plan, &options, received);
        // A reader whose channel was closed has no error of its own.
        match reading.join().expect("the reader thread does not panic") {
            Err(error) if restored.is_ok() => Err(error.into()),
            _ => restored.map_err(anyhow::Error::from),
        }
    })?;
    if let Some((file, keys)) = &keys {
        let directory = &config.node.data_dir;
        write_keys(directory, &keys.to_node_text()).with_context(|| {
            let (from, to) = (file.display(), directory.join(ADDRESS_KEYS_FILE));
            format!("all but the address keys was restored; copy {from} to {} before you start the node", to.display())
        })?;
    }
    let listed = restored.needs.pictures.iter().map(|(id, hash)| (id.to_string(), *hash));
    let needs = Needs::new(restored.needs.address_keys.clone(), listed);
    let missing_pictures = match (pictures.as_deref(), args.kept_pictures) {
        (Some(folder), Some(depth)) => kept_pictures::check(folder, &needs, depth, livedrop_consensus::clock::now())
            .with_context(|| format!("checking {}", folder.display()))?,
        (folder, _) => restore_pictures(folder, &config.node.data_dir, &needs)?,
    };
    print_summary(config, &plan, &restored, to)
        .and_then(|()| print_contents(&needs, keys.as_ref(), (pictures.as_ref(), missing_pictures), to))
        .and_then(|()| print_next_steps(config, config_file, manifest, to))
        .context("writing to standard output")
}

/// The file with the address keys, and its content.
fn read_keys(args: &RestoreArgs, backup_cluster_id: &str) -> anyhow::Result<Option<(PathBuf, KeyFile)>> {
    let beside_backup = args.from.with_file_name(format!("{backup_cluster_id}.{ADDRESS_KEYS_FILE}"));
    let Some(file) = args.keys.clone().or(Some(beside_backup).filter(|file| file.exists())) else { return Ok(None) };
    let keys = std::fs::read(&file).with_context(|| format!("reading {}", file.display()))?;
    let keys = KeyFile::parse(&String::from_utf8_lossy(&keys));
    let keys = keys.with_context(|| format!("{} has no address keys", file.display()))?;
    Ok(Some((file, keys)))
}

/// Copies the pictures into the data directory, and returns how many of the needed ones are missing there.
fn restore_pictures(folder: Option<&Path>, data_dir: &Path, needs: &Needs) -> anyhow::Result<usize> {
    let own_pictures = data_dir.join(PICTURES_FOLDER);
    if let Some(folder) = folder {
        copy_pictures(folder, data_dir).with_context(|| {
            let (from, to) = (folder.display(), own_pictures.display());
            format!("all but the pictures was restored; copy {from} to {to} before you start the node")
        })?;
    }

    let missing = needs.missing_pictures(&own_pictures);
    for name in &missing {
        // The node would serve a damaged file, while it fetches an absent one from the other nodes.
        let file = own_pictures.join(name);
        if file.exists() {
            std::fs::remove_file(&file).with_context(|| format!("removing the damaged picture {}", file.display()))?;
        }
    }
    Ok(missing.len())
}

/// The folder with the pictures.
fn find_pictures(args: &RestoreArgs, backup_cluster_id: &str) -> anyhow::Result<Option<PathBuf>> {
    let beside_backup = args.from.with_file_name(format!("{backup_cluster_id}.{PICTURES_FOLDER}"));
    let folder = args.pictures.clone().or(Some(beside_backup).filter(|folder| folder.exists()));
    if let Some(folder) = &folder {
        std::fs::read_dir(folder).with_context(|| format!("reading {}", folder.display()))?;
    }
    Ok(folder)
}

fn plan(config: &NodeConfig, manifest: &Manifest) -> anyhow::Result<RestoreRequest> {
    let hash = unhex(&manifest.state_hash).context("the state hash in the manifest is invalid")?;
    Ok(RestoreRequest {
        identity: super::identity(config),
        members: app::settings::initial_members(config),
        backup_cluster_id: manifest.cluster_id.clone(),
        index: manifest.index,
        hash,
        now: livedrop_consensus::clock::now(),
    })
}

/// Sends the content of the file, which must not have changed since it was verified.
fn read(
    file: File,
    checked: &Manifest,
    frames: &mpsc::SyncSender<Result<Bytes, StoreError>>,
) -> Result<(), BackupFileError> {
    let taken = |sent: Result<(), _>| sent.map_err(|_| BackupFileError::Rejected("the restore has stopped".to_owned()));
    let read = backup_file::read(file, Some(&checked.cluster_id), |part| match part {
        Part::Manifest(manifest) if manifest != checked => {
            Err(BackupFileError::Rejected("the file has changed while it was read".to_owned()))
        }
        Part::Manifest(_) => Ok(()),
        Part::Content(content) => taken(frames.send(Ok(Bytes::copy_from_slice(content)))),
    });
    if let Err(error) = &read {
        let _closed = frames.send(Err(StoreError::Snapshot(error.to_string())));
    }
    read.map(drop)
}

fn print_summary(
    config: &NodeConfig,
    plan: &RestoreRequest,
    restored: &RestoreSummary,
    to: &mut impl Write,
) -> std::io::Result<()> {
    let RestoreSummary { from, to: begins, hash, members_removed, paused, .. } = restored;
    let ids: Vec<String> = plan.members.keys().map(u64::to_string).collect();
    writeln!(
        to,
        "Restored {} for node {} of cluster {}.",
        config.node.data_dir.display(),
        config.node.id,
        config.cluster.id
    )?;
    writeln!(
        to,
        "  backup       cluster {}, entry {} of term {}",
        plan.backup_cluster_id, from.index, from.leader_id.term
    )?;
    if let Some(at) = restored.earlier_backup {
        // `livedrop-backup` reads this line.
        writeln!(to, "  previous     backup of {}", livedrop_serializers::format::time(at))?;
    }
    if let Some(index) = restored.recovered_after {
        // `livedrop-backup` reads this line.
        writeln!(to, "  recovered    from one node after entry {index}")?;
    }
    writeln!(to, "  state hash   {}, as in the backup", hex(hash))?;
    if config.node.id == plan.first_member() {
        writeln!(to, "  log          continues after entry {} of term {}", begins.index, begins.leader_id.term)?;
        writeln!(
            to,
            "               (the id of this restore; it follows the clock, so that no event id is used twice)"
        )?;
    } else {
        writeln!(to, "  log          continues where that of node {} does", plan.first_member())?;
    }
    writeln!(to, "  removed      {members_removed} nodes of the old cluster")?;
    writeln!(to, "  receipts     get a new suffix, so that no number is given twice")?;
    writeln!(to, "  members      {}", ids.join(", "))?;
    writeln!(to, "  drops paused {} live, {} scheduled", paused.live, paused.scheduled)
}

/// Prints how many keys and pictures are needed and missing.
fn print_contents(
    needs: &Needs,
    keys: Option<&(PathBuf, KeyFile)>,
    (folder, missing_pictures): (Option<&PathBuf>, usize),
    to: &mut impl Write,
) -> std::io::Result<()> {
    let source = |path: Option<&PathBuf>| path.map_or(String::new(), |path| format!(", from {}", path.display()));
    let missing_keys = needs.missing_keys(keys.map_or(&KeyFile::default(), |(_, keys)| keys));
    writeln!(to, "  address keys {}{}", needs.count_keys(missing_keys.len()), source(keys.map(|(file, _)| file)))?;
    writeln!(to, "  pictures     {}{}", needs.count_pictures(missing_pictures), source(folder))?;
    if !missing_keys.is_empty() {
        let addresses: u64 = missing_keys.iter().map(|key| key.addresses).sum();
        writeln!(to, "Warning: addresses that cannot be read unless another member has their keys: {addresses}.")?;
        writeln!(to, "If you have the keys, empty the directory and restore again with --keys FILE.")?;
    }
    if missing_pictures > 0 {
        writeln!(to, "Warning: pictures that cannot be shown unless another member has them: {missing_pictures}.")?;
        writeln!(to, "If you have them, empty the directory and restore again with --pictures DIR.")?;
    }
    Ok(())
}

/// The steps of "Restore" in `backups.md`.
fn print_next_steps(
    config: &NodeConfig,
    config_file: Option<&Path>,
    manifest: &Manifest,
    to: &mut impl Write,
) -> std::io::Result<()> {
    let since = manifest.taken_at.parse::<jiff::Timestamp>().and_then(|at| at.checked_sub(AUDIT_MARGIN));
    let since = since.map_or(String::new(), |since| format!(" --since {since:.0}"));
    let is_package = config.node.data_dir == Path::new(PACKAGE_DATA_DIR);
    let sudo = if is_package { "sudo " } else { "" };
    writeln!(to, "\nAll changes since {} are undone. Next:", manifest.taken_at)?;
    writeln!(to, "1. Stop what is left of the old cluster, and its backup timers. The two must never run at once.")?;
    if config.cluster.members.len() > 1 {
        writeln!(to, "2. Restore the other members from the same file, with this binary and the same")?;
        writeln!(to, "   cluster.members. Then start them all. They wait for the one with the lowest id.")?;
    } else {
        writeln!(to, "2. Point DNS to this machine only, and start the node. Invite further machines afterwards.")?;
    }
    if is_package {
        writeln!(to, "     sudo systemctl enable --now livedropd livedrop-backup.timer")?;
    } else if let Some(file) = config_file.filter(|_| config.cluster.members.len() == 1) {
        writeln!(to, "     livedropd --config '{}' &", file.display())?;
    }
    writeln!(to, "3. Drops whose start is still ahead open on time. The others stay paused, because their units may")?;
    writeln!(to, "   have been sold after the backup. Before any drop opens or is resumed, settle what this lists:")?;
    writeln!(to, "     {sudo}livedropctl payments audit{since}")?;
    writeln!(to, "4. Repeat what was done after the backup:")?;
    writeln!(to, "   - payouts that were recorded, or those creators are paid twice")?;
    writeln!(to, "   - takedowns, disabled or closed accounts, and changed roles")?;
    writeln!(to, "   - revoked API keys and sessions, a revoked key of statements, and changed passwords")?;
    writeln!(to, "   - `livedropctl cert revoke`, if a machine was stolen. In any case the shop makes a new signing")?;
    writeln!(to, "     key, and with automatic HTTPS it serves the backup's certificates only until it has new ones.")?;
    writeln!(to, "5. Ask creators to record their shipments again, or those orders are shipped twice. Then they")?;
    writeln!(to, "   resume their drops. Their discount codes are paused too, because they may have been ended or")?;
    writeln!(to, "   used up after the backup. Creators resume or end each one.")?;
    writeln!(to, "6. End the reminder:")?;
    writeln!(to, "     {sudo}livedropctl doctor --dismiss-restore")
}

#[cfg(test)]
mod tests {
    use livedrop_blob_store::address_keys::{AddressKeys, count_keys};

    use super::*;

    #[tokio::test]
    async fn address_keys_are_found_beside_the_backup() {
        let dir = tempfile::tempdir().unwrap();
        let file = |name: &str| dir.path().join(name);
        let args =
            |keys| RestoreArgs { from: file("monday.backup"), of: None, keys, pictures: None, kept_pictures: None };
        let found = |keys| {
            let found = read_keys(&args(keys), "shop").map_err(|error| error.to_string());
            found.map(|found| found.map(|(file, keys)| (file, keys.to_node_text())))
        };
        assert_eq!(found(None), Ok(None));
        assert!(found(Some(file("keys"))).is_err(), "a file that is named must exist");

        AddressKeys::open(dir.path(), 90, 0).unwrap().seal([1; 16], 20, b"").await.unwrap();
        std::fs::rename(file(ADDRESS_KEYS_FILE), file("shop.address.keys")).unwrap();
        let (from, keys) = found(None).unwrap().unwrap();
        assert_eq!((from, count_keys(&keys)), (file("shop.address.keys"), 1));
        std::fs::write(file("monday.backup"), "LDBACKUP").unwrap();
        assert!(found(Some(file("monday.backup"))).unwrap_err().ends_with("has no address keys"));
    }

    #[test]
    fn pictures_are_found_beside_the_backup() {
        let dir = tempfile::tempdir().unwrap();
        let file = |name: &str| dir.path().join(name);
        let args =
            |pictures| RestoreArgs { from: file("monday.backup"), of: None, keys: None, pictures, kept_pictures: None };
        let found = |pictures| find_pictures(&args(pictures), "shop").ok();
        assert_eq!(found(None), Some(None));
        assert_eq!(found(Some(file("elsewhere"))), None, "a folder that is named must exist");
        std::fs::create_dir(file("shop.pictures")).unwrap();
        assert_eq!(found(None), Some(Some(file("shop.pictures"))));
    }
}
