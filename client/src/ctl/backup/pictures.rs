//! Saves uploaded pictures. Backups contain their rows, and not their files.
//!
//! One folder serves all backups, and each adds what is missing there. So a backup every night copies new pictures only.
//! Nothing is deleted from it, and only a damaged file is replaced.

use std::collections::BTreeSet;
use std::fs;
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};
use std::time::{Duration, UNIX_EPOCH};

use indicatif::{ProgressBar, ProgressStyle};
use livedrop_proto::backup as pb;
use livedrop_proto::backup::backup_client::BackupClient;
use tonic::Code;
use ulid::Ulid;

use crate::ctl::context::Context;
use crate::ctl::error::{CommandError, Exit};
use crate::ctl::output::print_note;
use crate::ctl::peers::PeerArgs;
use crate::ctl::text_file;

const FAILURE: &str = "the backup is complete, but not all of its pictures were saved";
/// The largest message: a picture in all of its sizes has at most 8 MiB.
const MESSAGE_BYTES_MAX: usize = 16 << 20;
/// The files are named by the ids of the pictures, as in the data directory of a node.
const ID_PREFIX: &str = "pic_";

/// `livedropd restore` looks for the same name.
pub fn default_path(backup: &Path, cluster: &str) -> PathBuf {
    backup.with_file_name(format!("{cluster}.pictures"))
}

/// Adds the pictures that the folder lacks. Those named in `damaged` are copied again.
pub async fn save(context: &Context, folder: &Path, damaged: &[&str], reach: &PeerArgs) -> Result<(), CommandError> {
    let failed = |error: io::Error| {
        let why = format!("{}: {error}", folder.display());
        CommandError::new(Exit::Failed, FAILURE, why, "name another folder with --pictures")
    };
    let message = pb::PicturesRequest { known: known_ids(folder, damaged).map_err(failed)?.into() };
    let call = async |wire, request| {
        let mut client = BackupClient::new(wire).max_decoding_message_size(MESSAGE_BYTES_MAX);
        match client.pictures(request).await {
            Ok(pictures) => Ok(Some(pictures.into_inner())),
            Err(status) if status.code() == Code::Unimplemented => Ok(None),
            Err(status) => Err(status),
        }
    };
    let Some(mut pictures) = reach.call_healthy_follower(context, FAILURE, message, call).await? else {
        print_note("no pictures were saved: the node has an older version, which stores none");
        return Ok(());
    };
    let style = ProgressStyle::with_template("{pos} pictures").expect("the template is valid");
    let (bar, mut in_bucket) = (ProgressBar::no_length().with_style(style), 0);
    loop {
        let picture = match pictures.message().await {
            Ok(Some(picture)) => picture,
            Ok(None) => break,
            Err(status) => {
                let advice = "take another backup later: it copies only what is still missing";
                return Err(CommandError::new(Exit::Failed, FAILURE, status.message(), advice));
            }
        };
        // The last message has no picture.
        match picture.id[..].try_into() {
            Ok(id) => {
                write(folder, id, &picture.content).map_err(failed)?;
                bar.inc(1);
            }
            Err(_) => in_bucket = picture.in_bucket,
        }
    }
    bar.finish_and_clear();
    if bar.position() > 0 {
        print_note(&format!("added {} to {}", count(bar.position()), folder.display()));
    }
    if in_bucket > 0 {
        let verb = if in_bucket == 1 { "is" } else { "are" };
        print_note(&format!("{} {verb} in the bucket and not in this backup", count(in_bucket)));
    }
    Ok(())
}

fn count(pictures: u64) -> String {
    format!("{pictures} {}", if pictures == 1 { "picture" } else { "pictures" })
}

/// The ids of the pictures in a folder, concatenated, without those named in `damaged`.
fn known_ids(folder: &Path, damaged: &[&str]) -> io::Result<Vec<u8>> {
    let entries = match fs::read_dir(folder) {
        Ok(entries) => entries,
        Err(error) if error.kind() == ErrorKind::NotFound => return Ok(Vec::new()),
        Err(error) => return Err(error),
    };
    let (mut ids, damaged) = (Vec::new(), BTreeSet::from_iter(damaged));
    for entry in entries {
        let name = entry?.file_name();
        let name = name.to_str().filter(|name| !damaged.contains(name));
        let id = name.and_then(|name| Ulid::from_string(name.strip_prefix(ID_PREFIX)?).ok());
        ids.extend(id.iter().flat_map(Ulid::to_bytes));
    }
    Ok(ids)
}

fn write(folder: &Path, id: [u8; 16], content: &[u8]) -> io::Result<()> {
    fs::create_dir_all(folder)?;
    let id = Ulid::from_bytes(id);
    let path = folder.join(format!("{ID_PREFIX}{id}"));
    text_file::write_private(&path, content)?;

    // With the time of its upload, restic recognises a picture that another machine has stored, and does not read it.
    let uploaded_at = UNIX_EPOCH + Duration::from_millis(id.timestamp_ms());
    let _optional = fs::File::open(path).and_then(|file| file.set_modified(uploaded_at));
    Ok(())
}

#[cfg(test)]
mod tests {
    use livedrop_proto::backup_file::Needs;

    use super::*;

    #[test]
    fn a_damaged_picture_is_missing_and_is_asked_for_again() {
        let folder = tempfile::tempdir().unwrap();
        let name = |id| format!("{ID_PREFIX}{}", Ulid::from_bytes([id; 16]));
        let needs = Needs::new([], [1, 2, 3].map(|id| (name(id), *blake3::hash(b"LDP1 whole").as_bytes())));
        write(folder.path(), [1; 16], b"LDP1 whole").unwrap();
        write(folder.path(), [2; 16], b"LDP1").unwrap();
        let missing = needs.missing_pictures(folder.path());
        assert_eq!(missing, [name(2), name(3)]);
        assert_eq!(known_ids(folder.path(), &missing).unwrap(), [1; 16]);
    }

    #[test]
    fn pictures_in_the_folder_are_known() {
        let parent = tempfile::tempdir().unwrap();
        let folder = default_path(&parent.path().join("monday.backup"), "shop");
        assert_eq!(folder, parent.path().join("shop.pictures"));
        assert!(known_ids(&folder, &[]).unwrap().is_empty(), "there is no folder yet");
        write(&folder, [7; 16], b"LDP1").unwrap();
        assert_eq!(fs::read(folder.join("pic_070W3GE1R70W3GE1R70W3GE1R7")).unwrap(), b"LDP1");
        // What an interrupted backup and a person have left.
        for other in ["pic_070W3GE1R70W3GE1R70W3GE1R7.7.new", "notes.txt"] {
            fs::write(folder.join(other), "").unwrap();
        }
        assert_eq!(known_ids(&folder, &[]).unwrap(), [7; 16]);
        assert!(known_ids(&folder.join("notes.txt"), &[]).is_err(), "it is no folder");
    }
}
