//! Creates a set of files that either all stay or are all removed.

use std::fs::{self, DirBuilder, File, OpenOptions, Permissions};
use std::io::{self, Write};
use std::os::unix::fs::{DirBuilderExt, OpenOptionsExt, PermissionsExt, fchown};
use std::path::{Path, PathBuf};

use anyhow::Context;

/// Who may read a file, besides its owner.
#[derive(Clone, Copy)]
pub(crate) enum Readers {
    Owner,
    /// The node's user, through the service's group.
    Service,
    Everybody,
}

/// Removes what it has created when it is dropped, unless [`NewFiles::keep`] was called.
pub(crate) struct NewFiles {
    service_group: Option<u32>,
    files: Vec<PathBuf>,
    directories: Vec<PathBuf>,
}

impl NewFiles {
    /// Without a group, the node runs as the owner of the files.
    pub fn new(service_group: Option<u32>) -> Self {
        NewFiles { service_group, files: Vec::new(), directories: Vec::new() }
    }

    /// Creates a file durably, with its missing parent directories. Fails if it exists, even as a symbolic link.
    pub fn create<T: AsRef<[u8]> + ?Sized>(
        &mut self,
        path: &Path,
        content: &T,
        readers: Readers,
    ) -> anyhow::Result<()> {
        self.try_create(path, content.as_ref(), readers).with_context(|| format!("creating {}", path.display()))
    }

    /// The paths of the files.
    pub fn keep(mut self) -> Vec<PathBuf> {
        self.directories.clear();
        std::mem::take(&mut self.files)
    }

    fn try_create(&mut self, path: &Path, content: &[u8], readers: Readers) -> io::Result<()> {
        self.create_parents(path, readers)?;
        let mut file = OpenOptions::new().write(true).create_new(true).mode(0o600).open(path)?;
        self.files.push(path.to_owned());
        self.set_access(&file, readers, 0o644)?;
        file.write_all(content)?;
        file.sync_all()?;
        sync_parent(path)
    }

    fn create_parents(&mut self, path: &Path, readers: Readers) -> io::Result<()> {
        let Some(parent) = path.parent().filter(|parent| !parent.is_dir()) else { return Ok(()) };
        self.create_parents(parent, readers)?;
        DirBuilder::new().mode(0o700).create(parent)?;
        self.directories.push(parent.to_owned());
        self.set_access(&File::open(parent)?, readers, 0o755)?;
        sync_parent(parent)
    }

    /// Sets the mode explicitly, since the umask of an administrator may exclude the service.
    fn set_access(&self, file: &File, readers: Readers, public_mode: u32) -> io::Result<()> {
        let mask = match (readers, self.service_group) {
            (Readers::Everybody, _) => 0o777,
            (Readers::Service, Some(group)) => {
                fchown(file, None, Some(group))?;
                0o770
            }
            (Readers::Service, None) | (Readers::Owner, _) => 0o700,
        };
        file.set_permissions(Permissions::from_mode(public_mode & mask))
    }
}

fn sync_parent(path: &Path) -> io::Result<()> {
    path.parent().map_or(Ok(()), |parent| File::open(parent)?.sync_all())
}

impl Drop for NewFiles {
    fn drop(&mut self) {
        let files = self.files.iter().map(|path| (path, fs::remove_file(path)));
        let directories = self.directories.iter().rev().map(|path| (path, fs::remove_dir(path)));
        for (path, removed) in files.chain(directories) {
            if let Err(error) = removed {
                eprintln!("livedropd: warning: {} is left over: {error}", path.display());
            }
        }
    }
}
