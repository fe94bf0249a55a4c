//! Which stored backup `livedrop-backup restore` takes. The scenario `backups` runs the job with real restic.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::process::Command;

/// Lists the snapshots of the test, and fails with the arguments of any other command.
const RESTIC: &str = r#"#!/bin/sh
case "$*" in *snapshots) echo "$SNAPSHOTS" ;; *) echo "restic $*" >&2; exit 1 ;; esac
"#;

/// The messages of a restore from snapshots with these years, clusters and log indexes. Their ids are `a0`, `a1`, ….
fn restore(snapshots: &[(u32, &str, u64)]) -> String {
    restore_tagged(snapshots, "node=1")
}

fn restore_tagged(snapshots: &[(u32, &str, u64)], tag: &str) -> String {
    let folder = tempfile::tempdir().unwrap();
    let restic = folder.path().join("restic");
    fs::write(&restic, RESTIC).unwrap();
    fs::set_permissions(&restic, fs::Permissions::from_mode(0o755)).unwrap();
    let json = snapshots.iter().enumerate().map(|(id, (year, host, index))| {
        let time = format!("{year}-01-02T03:04:05.123456789+01:00");
        format!(r#"{{"time":"{time}","hostname":"{host}","tags":["index={index}","{tag}"],"id":"a{id}"}}"#)
    });
    let output = Command::new("bash")
        .args([concat!(env!("CARGO_MANIFEST_DIR"), "/backup/livedrop-backup"), "restore", "restored"])
        .current_dir(folder.path())
        .env("PATH", format!("{}:{}", folder.path().display(), std::env::var("PATH").unwrap()))
        .env("SNAPSHOTS", format!("[{}]", json.collect::<Vec<_>>().join(",")))
        .envs([("BACKUP_CONFIG", "none"), ("BACKUP_REPOSITORY", "/backups"), ("RESTIC_PASSWORD", "secret")])
        .output()
        .unwrap();
    assert!(!folder.path().join("restored").exists());
    String::from_utf8(output.stderr).unwrap()
}

#[test]
fn a_backup_dated_in_the_future_is_the_newest_only_if_its_log_is_the_longest() {
    for (snapshots, expected) in [
        (&[(2020, "shop", 5), (2021, "shop", 9), (2999, "shop", 7)][..], "restore a1 "),
        (&[(2020, "shop", 5), (2999, "shop", 7)], "restore a1 "),
        (&[(2998, "shop", 9), (2999, "shop", 7)], "restore a0 "),
        (&[(2020, "shop", 9), (2021, "restored", 3)], "restore a1 "),
        (&[(2021, "restored", 3), (2999, "shop", 9)], "name one from `list`"),
        (&[], "the repository has no backup"),
    ] {
        let said = restore(snapshots);
        assert!(said.contains(expected), "{snapshots:?}: {said}");
    }
}

#[test]
fn a_backup_that_was_overtaken_is_not_the_newest_but_one_after_an_accepted_loss_is() {
    let snapshots = [(2020, "shop", 9), (2021, "shop", 7)];
    assert!(restore_tagged(&snapshots, "after=5").contains("restore a0 "));
    assert!(restore_tagged(&snapshots, "after=9").contains("restore a1 "));
}
