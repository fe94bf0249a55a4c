//! Downloads a backup into a file. It is verified on the way, and gets its final name only when it is complete and
//! synced.

use std::fs::{self, File, OpenOptions, TryLockError};
use std::io::{self, ErrorKind, Write};
use std::os::unix::fs::{MetadataExt, OpenOptionsExt};
use std::path::{Path, PathBuf};

use indicatif::{ProgressBar, ProgressStyle};
use livedrop_proto::backup as pb;
use livedrop_proto::backup::backup_client::BackupClient;
use livedrop_proto::backup_file::{Decoder, Manifest, Needs, Part};
use tonic::Streaming;

use crate::ctl::context::Context;
use crate::ctl::error::{CommandError, Exit};
use crate::ctl::peers::PeerArgs;
use crate::ctl::text_file;

const FAILURE: &str = "no backup was taken";

/// Writes the backup to `file`, through a temporary file next to it. Nothing is left behind on failure.
pub async fn run(context: &Context, file: &Path, reach: &PeerArgs) -> Result<(Manifest, Option<Needs>), CommandError> {
    if file.exists() {
        let why = format!("{} already exists", file.display());
        return Err(CommandError::new(
            Exit::Refused,
            FAILURE,
            why,
            "choose another file, or move the existing one away",
        ));
    }
    let partial = PartialFile::create(file)?;
    let call = async |wire, request| Ok(BackupClient::new(wire).take(request).await?.into_inner());
    let parts = reach.call_healthy_follower(context, FAILURE, pb::TakeRequest {}, call).await?;
    let received = receive(parts, &partial).await?;
    partial.finish(file)?;
    Ok(received)
}

async fn receive(
    mut parts: Streaming<pb::FilePart>,
    into: &PartialFile,
) -> Result<(Manifest, Option<Needs>), CommandError> {
    let advice = "repeat it; no partial file was left";
    let style = ProgressStyle::with_template("{bar:40} {bytes}/{total_bytes} {bytes_per_sec} {msg}");
    let bar = ProgressBar::new(0).with_style(style.expect("the template is valid"));
    let mut checker = Decoder::new();
    loop {
        let part = match parts.message().await {
            Ok(Some(part)) => part.bytes,
            Ok(None) => break,
            Err(status) => return Err(CommandError::new(Exit::Failed, FAILURE, status.message(), advice)),
        };
        let mut show = |part: Part<'_>| {
            match part {
                Part::Manifest(manifest) => {
                    bar.set_length(manifest.state_bytes);
                    bar.set_message(format!("from node {}", manifest.node_id));
                }
                Part::Content(content) => bar.inc(content.len() as u64),
            }
            Ok(())
        };
        checker
            .push(&part, &mut show)
            .map_err(|error| CommandError::new(Exit::Failed, FAILURE, error.to_string(), advice))?;
        into.write(&part)?;
    }
    bar.finish_and_clear();
    checker.finish_with_needs().map_err(|error| CommandError::new(Exit::Failed, FAILURE, error.to_string(), advice))
}

/// The temporary file; removed unless it is finished.
struct PartialFile {
    path: PathBuf,
    file: File,
}

impl PartialFile {
    fn create(of: &Path) -> Result<Self, CommandError> {
        let mut name = of.as_os_str().to_owned();
        name.push(".part");
        let path = PathBuf::from(name);
        // It contains password hashes and signing keys.
        let opened = OpenOptions::new().write(true).create(true).truncate(false).mode(0o600).open(&path);
        let file = opened.map_err(|error| failed(&path, &error))?;
        // Emptied only if no other process writes it.
        let is_locked = matches!(file.try_lock(), Err(TryLockError::WouldBlock));
        let own = file.metadata().map_err(|error| failed(&path, &error))?;
        let is_named = fs::metadata(&path).is_ok_and(|named| (named.dev(), named.ino()) == (own.dev(), own.ino()));
        if is_locked || !is_named {
            let why = format!("{} belongs to another backup", path.display());
            return Err(CommandError::new(Exit::Refused, FAILURE, why, "wait for that one, or choose another file"));
        }
        if own.nlink() > 1 {
            // A second name of a complete backup, left by a process that was killed.
            fs::remove_file(&path).map_err(|error| failed(&path, &error))?;
            return PartialFile::create(of);
        }
        file.set_len(0).map_err(|error| failed(&path, &error))?;
        Ok(PartialFile { path, file })
    }

    fn write(&self, bytes: &[u8]) -> Result<(), CommandError> {
        (&self.file).write_all(bytes).map_err(|error| failed(&self.path, &error))
    }

    fn finish(self, as_file: &Path) -> Result<(), CommandError> {
        self.file
            .sync_all()
            .and_then(|()| name_finished(&self.path, as_file))
            .and_then(|()| text_file::sync_name(as_file))
            .map_err(|error| failed(as_file, &error))
    }
}

impl Drop for PartialFile {
    fn drop(&mut self) {
        // A leftover is replaced by the next backup of that name.
        let _stays = fs::remove_file(&self.path);
    }
}

/// Gives a finished backup its name. Unlike a rename, a hard link never replaces a file that was created in the
/// meantime.
fn name_finished(partial: &Path, file: &Path) -> io::Result<()> {
    match fs::hard_link(partial, file) {
        Err(error) if error.kind() != ErrorKind::AlreadyExists => rename_to_free_name(partial, file),
        linked => linked,
    }
}

/// The same without hard links, which exFAT and some network shares do not have: an empty file takes the name, if it is
/// free, and only that file is replaced.
fn rename_to_free_name(partial: &Path, file: &Path) -> io::Result<()> {
    File::create_new(file)?;
    fs::rename(partial, file).inspect_err(|_| {
        // A network share may have renamed it all the same.
        if fs::metadata(file).is_ok_and(|found| found.len() == 0) {
            let _ = fs::remove_file(file);
        }
    })
}

fn failed(path: &Path, error: &io::Error) -> CommandError {
    CommandError::new(Exit::Failed, FAILURE, format!("{}: {error}", path.display()), "check free space and permissions")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn backups_at_the_same_time_do_not_write_one_file() {
        let folder = tempfile::tempdir().unwrap();
        let path = |name: &str| folder.path().join(name);
        let first = PartialFile::create(&path("monday")).unwrap_or_else(|error| panic!("{error:?}"));
        assert!(first.write(b"LDBACKUP").is_ok());
        assert!(PartialFile::create(&path("monday")).is_err());
        assert!(first.finish(&path("monday")).is_ok());
        assert_eq!(fs::read(path("monday")).unwrap(), b"LDBACKUP");
        assert!(!path("monday.part").exists());
    }

    #[test]
    fn no_file_is_replaced_where_there_are_no_hard_links() {
        let folder = tempfile::tempdir().unwrap();
        let path = |name: &str| folder.path().join(name);
        for (name, content) in [("monday", "an older backup"), ("tuesday.part", "LDBACKUP")] {
            fs::write(path(name), content).unwrap();
        }
        let error = rename_to_free_name(&path("tuesday.part"), &path("monday")).unwrap_err();
        assert_eq!(error.kind(), ErrorKind::AlreadyExists);
        assert_eq!(fs::read(path("monday")).unwrap(), b"an older backup");
        rename_to_free_name(&path("tuesday.part"), &path("tuesday")).unwrap();
        assert_eq!(fs::read(path("tuesday")).unwrap(), b"LDBACKUP");
        assert!(rename_to_free_name(&path("tuesday.part"), &path("wednesday")).is_err(), "it was renamed already");
        assert!(!path("wednesday").exists());
    }

    #[test]
    fn what_an_interrupted_backup_has_left_is_replaced() {
        let folder = tempfile::tempdir().unwrap();
        let path = |name: &str| folder.path().join(name);
        fs::write(path("monday.part"), "a longer beginning").unwrap();
        let next = PartialFile::create(&path("monday")).unwrap_or_else(|error| panic!("{error:?}"));
        assert!(next.write(b"LDBACKUP").is_ok() && next.finish(&path("monday")).is_ok());
        assert_eq!(fs::read(path("monday")).unwrap(), b"LDBACKUP");

        // As if the process had been killed before it removed the first name; then the backup was moved.
        fs::hard_link(path("monday"), path("monday.part")).unwrap();
        fs::rename(path("monday"), path("kept")).unwrap();
        assert!(PartialFile::create(&path("monday")).is_ok());
        assert_eq!(fs::read(path("kept")).unwrap(), b"LDBACKUP");
    }
}
