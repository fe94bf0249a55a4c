//! What `scripts/set-up` makes of an installation that was killed.

use std::fs::Permissions;
use std::os::unix::fs::PermissionsExt;
use std::process::Command;

use super::source::top;

/// Stands for node, npm, python3, and the pip of a virtual environment. The first installation kills the script that
/// started it.
const INSTALLER: &str = r#"#!/bin/sh
case "$*" in
*"-m venv"*) mkdir -p "$3/bin" && cp "$0" "$3/bin/pip" ;;
*install*)
  echo installed >>"$XDG_CACHE_HOME/log"
  [ "$(grep -c . "$XDG_CACHE_HOME/log")" != 1 ] || kill -9 "$PPID"
  ;;
esac
"#;

#[test]
fn an_installation_that_was_killed_is_not_taken_for_complete() {
    for kind in ["push", "passkeys"] {
        let folder = tempfile::tempdir().unwrap();
        let path = std::env::var("PATH").unwrap();
        for name in ["node", "npm", "python3"] {
            let program = folder.path().join(name);
            std::fs::write(&program, INSTALLER).unwrap();
            std::fs::set_permissions(&program, Permissions::from_mode(0o755)).unwrap();
        }
        let set_up = || {
            let mut script = Command::new(top().join("scripts/set-up"));
            script.arg(kind).env("XDG_CACHE_HOME", folder.path());
            script.env("PATH", format!("{}:{path}", folder.path().display()));
            let is_done = script.output().unwrap().status.success();
            let log = std::fs::read_to_string(folder.path().join("log")).unwrap();
            (is_done, log.lines().count())
        };
        assert_eq!([(); 3].map(|()| set_up()), [(false, 1), (true, 2), (true, 2)], "{kind}");
    }
}
