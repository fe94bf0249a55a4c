//! Existing files of a machine: atomic changes, and those with `NAME=value` lines.

use std::fs::{self, File, OpenOptions};
use std::io::{self, Write};
use std::os::unix::fs::{MetadataExt, OpenOptionsExt, fchown};
use std::path::Path;

use anyhow::Context;
use livedrop_blob_store::private_file;

pub(crate) fn read(path: &Path) -> anyhow::Result<String> {
    fs::read_to_string(path).with_context(|| format!("reading {}", path.display()))
}

pub(crate) fn read_if_exists(path: &Path) -> anyhow::Result<Option<String>> {
    path.exists().then(|| read(path)).transpose()
}

/// Replaces the content atomically and durably. The owner and the mode stay.
pub(super) fn replace(path: &Path, text: &str) -> anyhow::Result<()> {
    let replacing = || -> io::Result<()> {
        let path = path.canonicalize()?;
        let (old, unfinished) = (path.metadata()?, private_file::unfinished(&path));
        let _ = fs::remove_file(&unfinished);
        let mut file = OpenOptions::new().write(true).create_new(true).mode(0o600).open(&unfinished)?;
        let written = fchown(&file, Some(old.uid()), Some(old.gid()))
            .and_then(|()| file.set_permissions(old.permissions()))
            .and_then(|()| file.write_all(text.as_bytes()))
            .and_then(|()| file.sync_all())
            .and_then(|()| fs::rename(&unfinished, &path));
        written.inspect_err(|_| drop(fs::remove_file(&unfinished)))?;
        path.parent().map_or(Ok(()), |parent| File::open(parent)?.sync_all())
    };
    replacing().with_context(|| format!("writing {}", path.display()))
}

pub(crate) fn variables(text: &str) -> impl Iterator<Item = (String, String)> {
    let assignments = text.lines().map(str::trim).filter(|line| !line.starts_with('#'));
    let pairs = assignments.filter_map(|line| line.split_once('='));
    pairs.map(|(name, value)| (name.to_owned(), value.trim_matches(['\'', '"']).to_owned()))
}

pub(super) fn with_variable(text: &str, name: &str, value: &str) -> String {
    let others = text.lines().filter(|line| line.trim().split_once('=').is_none_or(|(other, _)| other != name));
    let assignment = format!("{name}='{value}'");
    others.chain([assignment.as_str()]).flat_map(|line| [line, "\n"]).collect()
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::PermissionsExt;

    use super::*;

    #[test]
    fn a_changed_variable_keeps_the_other_lines_and_the_mode() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("settings.env");
        fs::write(&path, "#A=comment\nA='old'\nAB=\"kept\"").unwrap();
        fs::set_permissions(&path, fs::Permissions::from_mode(0o640)).unwrap();
        replace(&path, &with_variable(&read(&path).unwrap(), "A", "new")).unwrap();
        let text = read(&path).unwrap();
        let pairs: Vec<String> = variables(&text).map(|(name, value)| format!("{name} {value}")).collect();
        assert_eq!(pairs, ["AB kept", "A new"]);
        assert!(text.starts_with("#A=comment\n"));
        assert_eq!(path.metadata().unwrap().mode() & 0o777, 0o640);
        assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 1);
    }
}
