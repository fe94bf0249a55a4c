//! The pictures that the backup job keeps between its runs. Its test restore checks them where they are.

use std::collections::HashSet;
use std::os::unix::fs::MetadataExt;
use std::path::Path;
use std::{fs, io};

use livedrop_domain::{HOUR_MS, Timestamp};
use livedrop_proto::backup_file::Needs;

/// A picture that nothing shows stays this long after it was copied, or every run would copy a new upload again.
const UNNEEDED_MS: u64 = HOUR_MS;

#[derive(Debug, Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
pub enum PictureCheck {
    Names,
    Contents,
}

/// Returns how many pictures are missing. Deletes damaged ones, so that the next run copies them again, and those that the
/// shop no longer shows, so that they leave the backups too.
pub fn check(folder: &Path, needs: &Needs, depth: PictureCheck, now: Timestamp) -> io::Result<usize> {
    let needed: HashSet<&str> = needs.pictures.iter().map(|(name, _)| name.as_str()).collect();
    let damaged: HashSet<&str> = match depth {
        PictureCheck::Names => HashSet::new(),
        PictureCheck::Contents => needs.missing_pictures(folder).into_iter().collect(),
    };

    let mut missing = needed.len();
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        let name = entry.file_name();
        let Some(name) = name.to_str().filter(|name| name.starts_with("pic_")) else { continue };
        if needed.contains(name) && !damaged.contains(name) {
            missing -= 1;
            continue;
        }

        let copied_ms = entry.metadata()?.ctime().unsigned_abs() * 1_000;
        if damaged.contains(name) || now.0.abs_diff(copied_ms) >= UNNEEDED_MS {
            fs::remove_file(entry.path())?;
        }
    }
    Ok(missing)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn damaged_and_unneeded_pictures_are_deleted() {
        let folder = tempfile::tempdir().unwrap();
        let folder = folder.path();
        let files = ["pic_damaged", "pic_unneeded", "notes.txt"];
        for name in files {
            fs::write(folder.join(name), "LDP1").unwrap();
        }
        let needs = Needs::new([], ["pic_damaged", "pic_absent"].map(|name| (name.to_owned(), [0; 32])));
        let run = |depth, later_ms| {
            let missing = check(folder, &needs, depth, livedrop_consensus::clock::now().after_ms(later_ms)).unwrap();
            (missing, files.map(|name| folder.join(name).exists()))
        };

        assert_eq!(run(PictureCheck::Names, 0), (1, [true, true, true]));
        assert_eq!(run(PictureCheck::Names, 2 * UNNEEDED_MS), (1, [true, false, true]));
        assert_eq!(run(PictureCheck::Contents, 0), (2, [false, false, true]));
    }
}
