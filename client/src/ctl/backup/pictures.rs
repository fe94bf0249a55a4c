//! Saves uploaded pictures. Backups contain their rows, and not their files.
//!
//! One folder serves all backups, and each adds what is missing there. So a backup every night copies new pictures only.
//! Only a damaged file is replaced or deleted.

use std::collections::BTreeSet;
use std::fs;
use std::io::{self, ErrorKind, Read};
use std::path::{Path, PathBuf};
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use indicatif::{ProgressBar, ProgressStyle};
use livedrop_proto::backup as pb;
use livedrop_proto::backup::backup_client::BackupClient;
use livedrop_proto::backup_file::Needs;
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
        Ok(client.pictures(request).await?.into_inner())
    };
    let mut pictures = reach.call_healthy_follower(context, FAILURE, message, call).await?;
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
        let id = name.and_then(id_of);
        ids.extend(id.iter().flat_map(Ulid::to_bytes));
    }
    Ok(ids)
}

fn write(folder: &Path, id: [u8; 16], content: &[u8]) -> io::Result<()> {
    fs::create_dir_all(folder)?;
    let id = Ulid::from_bytes(id);
    let path = folder.join(format!("{ID_PREFIX}{id}"));
    text_file::write_private(&path, content)?;

    set_upload_time(&path, id);
    Ok(())
}

fn id_of(name: &str) -> Option<Ulid> {
    Ulid::from_string(name.strip_prefix(ID_PREFIX)?).ok()
}

fn uploaded_at(id: Ulid) -> SystemTime {
    UNIX_EPOCH + Duration::from_millis(id.timestamp_ms())
}

/// With the time of its upload, restic recognises a picture that another machine has stored, and does not read it.
fn set_upload_time(path: &Path, id: Ulid) {
    let _optional = fs::File::open(path).and_then(|file| file.set_modified(uploaded_at(id)));
}

/// The names of the pictures that must be copied. Damaged ones are deleted, so that they count as missing if no node has
/// them.
///
/// It reads only the files whose time or size has changed. Those are also the ones that restic reads: for the others it
/// keeps what it has stored before.
pub fn check_quickly(folder: &Path, needs: &Needs) -> Vec<String> {
    let names = fs::read_dir(folder).into_iter().flatten().flatten().filter_map(|it| it.file_name().into_string().ok());
    let mut changed: BTreeSet<String> =
        names.filter(|name| id_of(name).is_some_and(|id| !is_unchanged(&folder.join(name), id))).collect();

    let mut doubtful = needs.clone();
    doubtful.pictures.retain(|(name, _)| changed.contains(name) || !folder.join(name).exists());
    let missing = BTreeSet::from_iter(doubtful.missing_pictures(folder));
    for (name, _) in &doubtful.pictures {
        let Some(id) = id_of(name) else { continue };
        if !changed.remove(name) {
            continue;
        }

        if missing.contains(name.as_str()) {
            print_note(&format!("warning: the copy of {name} was damaged"));
            let _replaced_anyway = fs::remove_file(folder.join(name));
        } else {
            set_upload_time(&folder.join(name), id);
        }
    }

    // The backup has no hash of the remaining changed files, so they are copied again.
    missing.into_iter().map(str::to_owned).chain(changed).collect()
}

/// Whether a file has the time that it was given, and the size that it states: after four bytes, it has the lengths of its
/// five parts.
fn is_unchanged(path: &Path, id: Ulid) -> bool {
    let check = || {
        let mut file = fs::File::open(path)?;
        let mut head = [0; 24];
        file.read_exact(&mut head)?;
        let parts: u64 = head[4..].as_chunks::<4>().0.iter().map(|length| u64::from(u32::from_be_bytes(*length))).sum();

        let metadata = file.metadata()?;
        io::Result::Ok(metadata.modified()? == uploaded_at(id) && metadata.len() == head.len() as u64 + parts)
    };
    check().unwrap_or(false)
}

#[cfg(test)]
mod tests {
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
    fn a_quick_check_finds_copies_that_were_overwritten_or_cut() {
        let folder = tempfile::tempdir().unwrap();
        let folder = folder.path();
        let name = |id| format!("{ID_PREFIX}{}", Ulid::from_bytes([id; 16]));
        let content = [&b"LDP1\0\0\0\x04"[..], &[0; 16], b"JPEG"].concat();
        let [whole, touched, overwritten, cut, absent, unlisted] = [1, 2, 3, 4, 5, 6];
        let listed = [whole, touched, overwritten, cut, absent];
        let needs = Needs::new([], listed.map(|id| (name(id), *blake3::hash(&content).as_bytes())));

        write(folder, [whole; 16], &content).unwrap();
        write(folder, [cut; 16], &content[..26]).unwrap();
        fs::write(folder.join(name(touched)), &content).unwrap();
        fs::write(folder.join(name(overwritten)), content.to_ascii_lowercase()).unwrap();
        fs::write(folder.join(name(unlisted)), &content).unwrap();

        assert_eq!(check_quickly(folder, &needs), [overwritten, cut, absent, unlisted].map(name));
        assert_eq!(known_ids(folder, &[]).unwrap().len(), 3 * 16, "only the damaged ones are deleted");
        assert!(is_unchanged(&folder.join(name(touched)), Ulid::from_bytes([touched; 16])), "it is not read again");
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
