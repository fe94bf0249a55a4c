//! Keeps a data directory usable for the user who runs the node, although root runs the offline commands.

use std::fs::{self, File};
use std::io::{self, ErrorKind};
use std::os::unix::fs::{MetadataExt, lchown};
use std::path::{Path, PathBuf};

use anyhow::{Context, bail};
use rustix::process::geteuid;

use crate::service_user::ServiceUser;

/// The user who is to own a data directory, and what they are given.
pub(crate) struct Owner {
    user: ServiceUser,
    /// The data directory, or the first of its parents that does not exist yet.
    top: PathBuf,
}

impl Owner {
    /// The owner of the directory, or of the one in which it will be created, and otherwise the package's user. `None`
    /// if this process is not root, or the node is.
    pub fn find(data: &Path, config: Option<&Path>) -> Option<Self> {
        if !geteuid().is_root() {
            return None;
        }
        let data = data.canonicalize().or_else(|_| std::path::absolute(data)).ok()?;
        let existing = data.ancestors().find_map(|path| path.metadata().ok())?;
        let top = data.ancestors().take_while(|path| !path.exists()).last().unwrap_or(&data).to_owned();
        let user = match existing.uid() {
            0 => ServiceUser::of(config?)?,
            user => ServiceUser::with_ids(user, existing.gid()),
        };
        Some(Owner { user, top })
    }

    /// Gives the user all that belongs to root there.
    pub fn take_files(&self) -> anyhow::Result<()> {
        take(&self.user, &self.top).with_context(|| format!("changing the owner of {}", self.top.display()))
    }

    /// Continues as the user, so that not even an interrupted command leaves a file of root.
    pub fn assume(&self) -> anyhow::Result<()> {
        self.take_files()?;
        self.assume_in_thread()
    }

    /// Makes the calling thread the user, and touches no file, since the node may be running.
    pub fn assume_in_thread(&self) -> anyhow::Result<()> {
        self.user.assume().with_context(|| format!("becoming the owner of {}", self.top.display()))
    }
}

/// Follows no links, since the user can create them.
fn take(user: &ServiceUser, path: &Path) -> io::Result<()> {
    let about = path.symlink_metadata()?;
    if about.is_dir() {
        for entry in fs::read_dir(path)? {
            let entry = entry?;
            if entry.file_name() != "lost+found" && entry.file_name() != livedrop_store::SET_ASIDE {
                take(user, &entry.path())?;
            }
        }
    }
    if about.uid() == 0 {
        lchown(path, Some(user.user), Some(user.group))?;
    }
    Ok(())
}

/// Fails if this user may not read one of the databases. RocksDB would report such a file as missing or damaged.
pub(crate) fn require_readable(data: &Path) -> anyhow::Result<()> {
    let is_database = |path: &PathBuf| {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        name == "log" || name == "snapshots" || name.starts_with("state-")
    };
    let entries = fs::read_dir(data).into_iter().flatten().flatten().map(|entry| entry.path());
    if let Some(path) = entries.filter(is_database).find_map(|path| first_forbidden(&path)) {
        bail!(
            "this user may not read {}. The data was not touched. Give the directory to the user who runs the node, as \
             with `sudo chown -R livedrop: {}`",
            path.display(),
            data.display()
        );
    }
    Ok(())
}

fn first_forbidden(path: &Path) -> Option<PathBuf> {
    if File::open(path).is_err_and(|error| error.kind() == ErrorKind::PermissionDenied) {
        return Some(path.to_owned());
    }
    fs::read_dir(path).ok()?.flatten().find_map(|entry| first_forbidden(&entry.path()))
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::PermissionsExt;

    use super::*;

    const USER: u32 = 4_321;

    #[test]
    fn a_forbidden_file_is_named_and_root_hands_it_over() {
        let folder = tempfile::tempdir_in("/tmp").unwrap();
        let data = folder.path().join("new/data");
        let is_root = geteuid().is_root();
        if is_root {
            lchown(folder.path(), Some(USER), Some(USER)).unwrap();
        }
        let owner = Owner::find(&data, None);
        assert_eq!(owner.is_some(), is_root);
        let file = data.join("log/CURRENT");
        fs::create_dir_all(data.join("log")).unwrap();
        for directory in file.ancestors().skip(1).take(3) {
            fs::set_permissions(directory, fs::Permissions::from_mode(0o755)).unwrap();
        }
        fs::write(&file, "").unwrap();
        fs::set_permissions(&file, fs::Permissions::from_mode(if is_root { 0o640 } else { 0o200 })).unwrap();
        let check_as_user = || {
            let check = || {
                if is_root {
                    ServiceUser::with_ids(USER, USER).assume().unwrap();
                }
                require_readable(&data)
            };
            std::thread::scope(|scope| scope.spawn(check).join().unwrap())
        };
        let error = check_as_user().unwrap_err().to_string();
        assert!(error.contains("log/CURRENT") && error.contains("chown"), "{error}");

        let Some(owner) = owner else { return };
        let outside = tempfile::NamedTempFile::new().unwrap();
        std::os::unix::fs::symlink(outside.path(), data.join("link")).unwrap();
        owner.take_files().unwrap();
        check_as_user().unwrap();
        assert_eq!(folder.path().join("new").metadata().unwrap().uid(), USER);
        assert_eq!(outside.path().metadata().unwrap().uid(), 0);
    }
}
