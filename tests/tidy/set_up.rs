//! The set-up script, run with stand-ins for the installers, and the lock files that it reads.

use std::fs::Permissions;
use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use std::process::{Command, Output};

use super::source::{files_in, top};

/// Stands for node, npm, python3, and the pip of a virtual environment. The first installation kills the script that
/// started it.
const KILLED_ONCE: &str = r#"#!/bin/sh
case "$*" in
*"-m venv"*) mkdir -p "$3/bin" && cp "$0" "$3/bin/pip" ;;
*install*)
  echo installed >>"$XDG_CACHE_HOME/log"
  [ "$(grep -c . "$XDG_CACHE_HOME/log")" != 1 ] || kill -9 "$PPID"
  ;;
esac
"#;

/// Stands for the same programs when their registry cannot be reached.
const OFFLINE: &str = r#"#!/bin/sh
case "$*" in
*"-m venv"*) mkdir -p "$3/bin" && cp "$0" "$3/bin/pip" ;;
*install*) exit 1 ;;
esac
"#;

/// Stands for a python3 without its module for virtual environments.
const WITHOUT_VENV: &str = "#!/bin/sh\nexit 1\n";

/// A cache folder, in which `script` takes the place of the installers.
fn with_installers(script: &str) -> tempfile::TempDir {
    let folder = tempfile::tempdir().unwrap();
    for name in ["node", "npm", "python3"] {
        let program = folder.path().join(name);
        std::fs::write(&program, script).unwrap();
        std::fs::set_permissions(&program, Permissions::from_mode(0o755)).unwrap();
    }
    folder
}

fn set_up(folder: &Path, tool: &str) -> Output {
    let path = std::env::var("PATH").unwrap();
    let mut script = Command::new(top().join("scripts/set-up"));
    script.arg(tool).env("XDG_CACHE_HOME", folder).env("INSTALL_PACKAGES", "no");
    script.env("PATH", format!("{}:{path}", folder.display())).output().unwrap()
}

#[test]
fn an_installation_that_was_killed_is_not_taken_for_complete() {
    for tool in ["push", "passkeys"] {
        let folder = with_installers(KILLED_ONCE);
        let install = || {
            let is_done = set_up(folder.path(), tool).status.success();
            let log = std::fs::read_to_string(folder.path().join("log")).unwrap();
            (is_done, log.lines().count())
        };
        assert_eq!([(); 3].map(|()| install()), [(false, 1), (true, 2), (true, 2)], "{tool}");
    }
}

/// CI fails on the first, and only reports the second.
#[test]
fn a_failed_installation_is_distinguished_from_an_impossible_one() {
    for tool in ["push", "passkeys"] {
        let output = set_up(with_installers(OFFLINE).path(), tool);
        assert_eq!(output.status.code(), Some(4), "{output:?}");
    }
    let output = set_up(with_installers(WITHOUT_VENV).path(), "passkeys");
    assert_eq!(output.status.code(), Some(3), "{output:?}");
}

/// A lock file with the URL of a mirror would work only for those who can reach that mirror.
#[test]
fn lock_files_name_no_registry() {
    let locks = files_in("", &["package-lock.json", "requirements.txt"]);
    assert!(!locks.is_empty());
    for lock in locks {
        let marker = if lock.path.ends_with(".json") { "\"resolved\":" } else { "://" };
        assert!(
            !lock.text.contains(marker),
            "{} names a registry; docs/developers/testing.md says how to write it",
            lock.path
        );
    }
}
