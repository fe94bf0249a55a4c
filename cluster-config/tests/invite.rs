//! The script that invites the node of a Kubernetes pod, with a stub of `livedropctl`.

use std::fs;
use std::process::Command;

use super::autoscale::write_program;

/// As `livedropctl`, it does not overwrite certificates.
const LIVEDROPCTL: &str = r#"set -eC
case "$*" in
*"member token"*) echo '  "token": "7.secret",' ;;
*"cert client"*) mkdir operator; echo new >operator/operator-kubernetes.key ;;
*"cert node --id 7"*) echo new >node-7.key; echo new >node-7.pem ;;
esac"#;

#[test]
fn an_interrupted_invitation_is_completed_by_the_next_attempt() {
    let folder = tempfile::tempdir().expect("there is room");
    let here = |name: &str| folder.path().join(name);
    for (file, text) in [("authority/authority.pem", "authority"), ("invitation/node-7.key", "left")] {
        fs::create_dir(here(file).parent().expect("it is in a folder")).expect("made");
        fs::write(here(file), text).expect("written");
    }
    write_program(&here("livedropctl"), LIVEDROPCTL);
    let path = format!("{}:{}", folder.path().display(), std::env::var("PATH").unwrap_or_default());
    let invite = Command::new("sh")
        .arg("kubernetes/invite")
        .env_clear()
        .env("PATH", path)
        .env("INVITATION", here("invitation"))
        .env("AUTHORITY", here("authority"))
        .env("POD_IP", "10.0.0.7")
        .output()
        .expect("there is a shell");
    assert!(invite.status.success(), "{}", String::from_utf8_lossy(&invite.stderr));
    let made = ["token", "node.key", "node.pem", "authority.pem"];
    let made = made.map(|name| fs::read_to_string(here("invitation").join(name)).expect("it was made"));
    assert_eq!(made, ["7.secret\n", "new\n", "new\n", "authority"]);
    assert!(!here("invitation/operator").exists(), "the node must not see the operator's key");
}
