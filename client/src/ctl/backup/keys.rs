//! Saves the keys of delivery addresses. Backups contain the addresses as ciphertext.
//!
//! One file serves all backups. A key that the cluster has destroyed disappears from it, so an address that was deleted
//! cannot be read from an older backup either. Any other key stays: a cluster that has lost its data does not know the
//! keys that its earlier backups need.

use std::fs::File;
use std::io::{self, Read};
use std::path::{Path, PathBuf};

use livedrop_proto::backup as pb;
use livedrop_proto::backup::backup_client::BackupClient;
use livedrop_proto::backup_file::{FIRST_KEY_DAY_HEADER, KeyFile};

use crate::ctl::context::Context;
use crate::ctl::error::{CommandError, Exit};
use crate::ctl::output::print_note;
use crate::ctl::peers::PeerArgs;
use crate::ctl::text_file;

const FAILURE: &str = "the backup is complete, but the keys of its delivery addresses were not saved";
/// More than the keys of twenty years take. A longer file is something else, such as a backup.
const FILE_BYTES_MAX: u64 = 16 << 20;

/// `livedropd restore` looks for the same name.
pub fn default_path(backup: &Path, cluster: &str) -> PathBuf {
    backup.with_file_name(format!("{cluster}.address.keys"))
}

pub async fn save(context: &Context, path: &Path, reach: &PeerArgs) -> Result<(), CommandError> {
    let call = async |wire| BackupClient::new(wire).address_keys(pb::AddressKeysRequest {}).await;
    let response = reach.call(context, FAILURE, call).await?;
    let first_day = response.metadata().get(FIRST_KEY_DAY_HEADER).and_then(|day| day.to_str().ok()?.parse().ok());
    let current = KeyFile::parse(&response.get_ref().text);
    let (Some(current), Some(first_day)) = (current, first_day) else {
        return Err(CommandError::new(Exit::Failed, FAILURE, "the node sent invalid keys", ""));
    };
    let saved = update(path, &current, first_day).map_err(|error| {
        let why = format!("{}: {error}", path.display());
        CommandError::new(Exit::Failed, FAILURE, why, "name another file with --keys")
    })?;
    match saved.map(|file| file.unknown_keys()) {
        None => {}
        Some(0) => {
            print_note(&format!("{} has the keys of delivery addresses; keep its newest copy only", path.display()))
        }
        Some(unknown) => return Err(unknown_keys_error(path, unknown)),
    }
    Ok(())
}

/// A failure, so that a nightly job reports it before it deletes the older backups.
fn unknown_keys_error(path: &Path, unknown: usize) -> CommandError {
    let what = "the backup and its keys were saved, but the cluster may have lost its data";
    let why = format!(
        "{} has address keys that this cluster does not know ({unknown}); they were kept. Either the cluster has started \
         empty under its old id, or another cluster uses the same file",
        path.display()
    );
    let advice = "if data was lost, restore an earlier backup; otherwise move the file away with the backups that it \
                  belongs to, or name another one with --keys";
    CommandError::new(Exit::Failed, what, why, advice)
}

/// The keys in a file; `None` if there is no such file.
pub fn read(path: &Path) -> io::Result<Option<KeyFile>> {
    let mut bytes = Vec::new();
    match File::open(path) {
        Ok(file) => file.take(FILE_BYTES_MAX).read_to_end(&mut bytes)?,
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(None),
        Err(error) => return Err(error),
    };
    let keys = KeyFile::parse(&String::from_utf8_lossy(&bytes)).filter(|_| (bytes.len() as u64) < FILE_BYTES_MAX);
    keys.map(Some).ok_or_else(|| io::Error::other("it is not a file of address keys"))
}

/// Returns the new content; `None` if there is no file and no key to save.
fn update(path: &Path, current: &KeyFile, first_day: u32) -> io::Result<Option<KeyFile>> {
    let before = read(path)?;
    if before.is_none() && *current == KeyFile::default() {
        return Ok(None);
    }
    let updated = before.unwrap_or_default().updated(current, first_day);
    text_file::write_private(path, updated.to_text().as_bytes())?;
    Ok(Some(updated))
}

#[cfg(test)]
mod tests {
    use std::fs;
    use std::os::unix::fs::PermissionsExt;

    use super::*;

    fn line(day: u32) -> String {
        format!("{day} {day:016x} {day:064x}\n")
    }

    fn keys(days: &[u32]) -> KeyFile {
        KeyFile::parse(&days.iter().copied().map(line).collect::<String>()).unwrap()
    }

    #[test]
    fn destroyed_keys_disappear_from_the_file() {
        let folder = tempfile::tempdir().unwrap();
        let path = default_path(&folder.path().join("monday.backup"), "shop");
        assert_eq!(path, folder.path().join("shop.address.keys"));
        assert!(update(&path, &keys(&[]), 0).unwrap().is_none() && !path.exists(), "there is nothing to keep");
        for (current, first_day) in [(keys(&[20, 21]), 0), (keys(&[21]), 21), (keys(&[]), 22)] {
            update(&path, &current, first_day).unwrap();
            assert_eq!(fs::read_to_string(&path).unwrap(), current.to_text());
            assert_eq!(fs::metadata(&path).unwrap().permissions().mode() & 0o777, 0o600);
        }
        assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 1, "no temporary file is left");
    }

    #[test]
    fn a_cluster_that_started_empty_does_not_replace_the_keys() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("shop.address.keys");
        update(&path, &keys(&[20]), 0).unwrap();
        assert_eq!(update(&path, &keys(&[]), 0).unwrap().map(|file| file.unknown_keys()), Some(1));
        assert!(fs::read_to_string(&path).unwrap().contains(&line(20)));
    }

    #[test]
    fn another_file_is_not_replaced_by_keys() {
        let folder = tempfile::tempdir().unwrap();
        let other = folder.path().join("monday.backup");
        for content in ["LDBACKUP", "2027 plans\n"] {
            fs::write(&other, content).unwrap();
            assert!(update(&other, &keys(&[20]), 0).is_err());
            assert_eq!(fs::read_to_string(&other).unwrap(), content);
        }
    }
}
