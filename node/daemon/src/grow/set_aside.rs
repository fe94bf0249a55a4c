//! Clears a machine for `leave` and `restore`. Its shop is moved into a folder, with a script that puts it back.

use std::collections::BTreeSet;
use std::fs::{self, DirBuilder};
use std::io::ErrorKind;
use std::net::TcpStream;
use std::os::unix::fs::{DirBuilderExt, MetadataExt};
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, bail, ensure};
use livedrop_blob_store::private_file;
use livedrop_config::NodeConfig;
use livedrop_store::SET_ASIDE;

use super::leave::{REMOVED_FILE, has_data};
use super::service::{self, systemctl};
use super::{address, autoscaler, backups, caddy, config_file, join, note};
use crate::app::founder;
use crate::init::layout::Layout;
use crate::init::terminal::Terminal;
use crate::package;

const PACKAGE_FOLDER: &str = "/var/lib/livedrop-old";
const SCRIPT: &str = "put-back";

/// The clearing of one machine.
pub(crate) struct SetAside<'a> {
    pub layout: &'a Layout,
    pub config: &'a NodeConfig,
    /// Whether `backup.env` stays, for the shop that is restored here.
    pub keeps_backups: bool,
}

impl SetAside<'_> {
    /// Lists the files, and fails unless `yes` or a person agrees.
    pub fn confirm(&self, yes: bool) -> anyhow::Result<()> {
        note(&format!("This moves into {}:{}", self.parent_folder().display(), list(&self.files()?.moved)));
        if yes {
            return Ok(());
        }

        let reply = Terminal::open().map(|terminal| terminal.ask("Type \"yes\" to continue")).transpose()?;
        ensure!(reply.as_deref() == Some("yes"), "nothing was changed; add --yes to confirm");
        Ok(())
    }

    /// Stops the package's services, moves the files, and says how to undo that or wipe them.
    pub fn run(&self) -> anyhow::Result<()> {
        let layout = self.layout;
        super::block_on(Box::pin(stop(layout, self.config)))?;

        // The node may have written more files until it stopped.
        let files = self.files()?;
        let folder = create_folder(&self.parent_folder())?;
        let moves = self.plan(&files.moved, &folder)?;
        private_file::write(&folder.join(SCRIPT), &self.script(&moves))?;

        let sudo = if layout.is_package() { "sudo " } else { "" };
        let undo = format!("{sudo}sh {}", quote(&folder.join(SCRIPT)));
        for (from, to) in &moves {
            move_file(from, to)
                .with_context(|| format!("{} was not moved; `{undo}` puts the rest back", from.display()))?;
        }
        if layout.is_package() {
            super::block_on(Box::pin(systemctl("daemon-reload")))?;
        }

        note(
            "Nothing was deleted. The folder has the shop's secrets and its buyers' data, so do not keep it for long.",
        );
        note(&format!("  To put the files back: {undo}\n  To wipe them:          {sudo}rm -r {}", quote(&folder)));
        if !files.kept.is_empty() {
            note(&format!("These files are elsewhere, and stay there:{}", list(&files.kept)));
        }
        if !service::environment(layout)?.is_empty() {
            note(&format!("Remove this node's settings from {} yourself.", package::DEFAULTS));
        }
        if files.moved.contains(&layout.caddyfile()) {
            note("If Caddy runs here, restart it: it still has the former configuration.");
        }
        Ok(())
    }

    /// Whether `path` is among the files that are moved.
    pub fn includes(&self, path: &Path) -> anyhow::Result<bool> {
        let path = std::path::absolute(path)?;
        Ok(self.files()?.moved.iter().any(|moved| path.starts_with(moved)))
    }

    fn files(&self) -> anyhow::Result<Files> {
        let mut files = Files::find(self.layout, self.config)?;
        if self.keeps_backups {
            files.moved.retain(|path| *path != backups::settings_path(self.layout));
        }
        Ok(files)
    }

    /// Data on a disk of its own stays there, since it may not fit anywhere else.
    fn parent_folder(&self) -> PathBuf {
        let layout = self.layout;
        let usual =
            if layout.is_package() { PathBuf::from(PACKAGE_FOLDER) } else { layout.config().with_file_name(SET_ASIDE) };
        let data = &self.config.node.data_dir;
        if has_data(data) && device(data) != device(&usual) { data.join(SET_ASIDE) } else { usual }
    }

    /// Where each file goes. The secrets keep their names, so that `restore --secrets` finds them.
    fn plan(&self, paths: &[PathBuf], folder: &Path) -> anyhow::Result<Vec<(PathBuf, PathBuf)>> {
        let file = self.layout.config();
        let settings = file.parent().context("the configuration has no directory")?;

        let mut moves = Vec::new();
        for path in paths {
            let from = std::path::absolute(path)?;
            let to = if let Ok(name) = path.strip_prefix(&self.config.node.data_dir) {
                folder.join("data").join(name)
            } else if let Ok(name) = path.strip_prefix(settings) {
                folder.join(name)
            } else {
                folder.join("other").join(from.strip_prefix("/")?)
            };
            moves.push((from, to));
        }
        Ok(moves)
    }

    /// Checks all files before it moves one, so that two shops are never mixed.
    fn script(&self, moves: &[(PathBuf, PathBuf)]) -> String {
        let mut script = String::from(
            "# Puts this shop's files back. It overwrites nothing, and starts no service.\nset -e\n\
             check() { if [ -e \"$1\" ] && [ -e \"$2\" ]; then echo \"$2 exists; nothing was changed\" >&2; exit 1; fi; }\n\
             move() { if [ -e \"$1\" ] || [ -L \"$1\" ]; then mv \"$1\" \"$2\"; fi; }\n\
             for step in check move; do\n",
        );
        for (from, to) in moves {
            script += &format!("  $step {} {}\n", quote(to), quote(from));
        }
        script += "done\n";

        if self.layout.is_package() {
            script += "systemctl daemon-reload\n";
            script += "echo 'To start the node: sudo systemctl enable --now livedropd livedrop-backup.timer'\n";
        }
        script
    }
}

async fn stop(layout: &Layout, config: &NodeConfig) -> anyhow::Result<()> {
    if layout.is_package() {
        systemctl("disable --now livedrop-backup.timer livedropd").await?;
        systemctl("stop livedrop-backup").await?;
        // Otherwise `join` would take the exit after the removal for a failure of its own node.
        let _ = systemctl("reset-failed livedropd").await;
    } else if has_data(&config.node.data_dir)
        && TcpStream::connect_timeout(&config.peer.listen, address::CONNECT_TIMEOUT).is_ok()
    {
        bail!("the node still runs at {}; stop it first. Nothing was changed", config.peer.listen);
    }
    Ok(())
}

/// What a machine has of its shop.
struct Files {
    /// The configuration is last, so that the command can be repeated after an error.
    moved: Vec<PathBuf>,
    /// Files outside the shop's directory that options name. Other programs may use them.
    kept: Vec<PathBuf>,
}

impl Files {
    fn find(layout: &Layout, config: &NodeConfig) -> anyhow::Result<Self> {
        let file = layout.config();
        let data = &config.node.data_dir;
        let mut moved = vec![
            layout.certificates(),
            layout.pages(),
            layout.stripe_key(),
            layout.webhook_secrets(),
            layout.mail_password(),
            layout.acme_authority(),
            layout.caddyfile(),
            backups::settings_path(layout),
            file.with_file_name("livedropd.log"),
            file.with_file_name("livedropd.pid"),
        ];
        moved.extend(autoscaler::files_beside(&file));
        if layout.is_package() {
            moved.extend(layout.caddy_drop_in());
            moved.extend([caddy::authority_path(layout), backups::TIMER_DROP_IN.into()]);
        }
        let mut kept = Vec::new();
        let shared = config_file::shared_files(config)?;
        let peer = &config.peer.tls;
        let own = [&peer.authority, &peer.certificate, &peer.key, &config.http.tls.certificate, &config.http.tls.key];
        let named: BTreeSet<PathBuf> = shared.iter().map(|(_, path)| path).chain(own).map(PathBuf::from).collect();
        for path in named.into_iter().filter(|path| path.exists() && !path.starts_with(layout.certificates())) {
            if path.parent() != file.parent() {
                kept.push(path);
            } else if !moved.contains(&path) {
                moved.push(path);
            }
        }
        // The directory itself may be a mount point. One without a node's data is emptied only if it is the usual one.
        if has_data(data) || *data == layout.data() {
            let mut entries = join::data_entries(data)?;
            entries.sort_by_key(|path| (path.ends_with("IDENTITY") || path.ends_with(REMOVED_FILE), path.clone()));
            moved.extend(entries);
        }
        moved.push(if layout.is_package() { founder::PACKAGE_NOTES.into() } else { founder::notes_beside(data) });
        moved.retain(|path| *path != file && path.symlink_metadata().is_ok());
        moved.extend([layout.client_settings(), file]);
        Ok(Files { moved, kept })
    }
}

fn list(paths: &[PathBuf]) -> String {
    paths.iter().map(|path| format!("\n  {}", path.display())).collect()
}

/// A path as one word for the shell.
fn quote(path: &Path) -> String {
    format!("'{}'", path.display().to_string().replace('\'', r"'\''"))
}

/// The file system on which a path is, or would be created.
fn device(path: &Path) -> Option<u64> {
    path.ancestors().find_map(|path| path.metadata().ok()).map(|about| about.dev())
}

/// A new folder that is named for the time, and that only this user can enter.
fn create_folder(parent: &Path) -> anyhow::Result<PathBuf> {
    let now = livedrop_serializers::format::time(livedrop_consensus::clock::now());
    let folder = std::path::absolute(parent)?.join(now.to_string().replace(':', "-"));
    ensure!(!folder.exists(), "{} exists; try again", folder.display());

    let created = DirBuilder::new().recursive(true).mode(0o700).create(&folder);
    created.with_context(|| format!("creating {}", folder.display()))?;
    Ok(folder)
}

fn move_file(from: &Path, to: &Path) -> anyhow::Result<()> {
    if let Some(parent) = to.parent() {
        fs::create_dir_all(parent)?;
    }

    match fs::rename(from, to) {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(()),
        Err(error) if error.kind() == ErrorKind::CrossesDevices => {
            // It keeps owners and modes, and deletes the source only after all is copied.
            let status = Command::new("mv").arg(from).arg(to).status().context("running mv")?;
            ensure!(status.success(), "mv has failed");
            Ok(())
        }
        renamed => Ok(renamed?),
    }
}
