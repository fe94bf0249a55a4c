//! The decisions of the script that adds and removes learners, with stubs of `livedropctl` and `curl`. The external
//! tests run it with real nodes.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use std::process::Command;

/// What the stubs report.
#[derive(Clone, Copy)]
struct Cluster {
    learners: usize,
    /// The script of `curl`.
    curl: &'static str,
    /// A jq filter that changes the status of a healthy cluster, and one that does so after a drain.
    status: &'static str,
    status_after_drain: &'static str,
    status_exit_code: u8,
}

const IDLE: Cluster = Cluster {
    learners: 2,
    curl: "echo 'livedrop_event_streams 100'",
    status: ".",
    status_after_drain: ".",
    status_exit_code: 0,
};
const BUSY: Cluster = Cluster { learners: 0, curl: "echo 'livedrop_event_streams 9000'", ..IDLE };
const NOTHING: [&str; 0] = [];

/// Runs the script once. Returns its exit code and the commands that changed something.
fn run_with(cluster: Cluster, variables: &[(&str, &str)]) -> (Option<i32>, Vec<String>) {
    let Cluster { learners, curl, status, status_after_drain, status_exit_code } = cluster;
    let folder = tempfile::tempdir().expect("there is room");
    let here = |name: &str| folder.path().join(name);
    let nodes: Vec<String> = (1..=3 + learners)
        .map(|id| {
            let role = if id > 3 { "learner" } else { "follower" };
            format!(r#"{{"id":"{id}","role":"{role}","reachable":true,"http":"http://node-{id}","alarms":[]}}"#)
        })
        .collect();
    let healthy = format!(r#"{{"summary":"a stub","voters":3,"healthy_voters":3,"nodes":[{}]}}"#, nodes.join(","));
    fs::write(here("status"), healthy).expect("written");
    write_program(
        &here("livedropctl"),
        &format!(
            r#"case "$*" in *status)
                 if [ -e done ]; then jq '{status_after_drain}' status; else jq '{status}' status; fi
                 exit {status_exit_code} ;;
               esac
               echo "livedropctl $*" >>done
               case "$*" in *add*) echo "livedropd --join TOKEN" ;; esac"#
        ),
    );
    write_program(&here("curl"), curl);
    write_program(&here("start"), r#"read -r line; echo "start: $line" >>done"#);
    write_program(&here("stop"), r#"echo "stop $*" >>done"#);
    let path = format!("{}:{}", folder.path().display(), std::env::var("PATH").unwrap_or_default());
    let output = Command::new(Path::new("autoscale/learners").canonicalize().expect("the script is there"))
        .current_dir(&folder)
        .env_clear()
        .env("PATH", path)
        .env("XDG_RUNTIME_DIR", folder.path())
        .env("LIVEDROPCTL_ENDPOINTS", "http://node-1")
        .env("DRAIN_SECONDS", "0")
        .env("LEARNERS_MAX", "2")
        .env("NEXT", "echo 10.0.0.9:9090 http://10.0.0.9:8080")
        .env("START", here("start"))
        .env("STOP", here("stop"))
        .envs(variables.iter().copied())
        .output()
        .expect("bash is there");
    eprint!("{}", String::from_utf8_lossy(&output.stderr));
    (output.status.code(), fs::read_to_string(here("done")).unwrap_or_default().lines().map(str::to_owned).collect())
}

/// The commands of a successful run.
fn run(cluster: Cluster) -> Vec<String> {
    let (code, done) = run_with(cluster, &[]);
    assert_eq!(code, Some(0));
    done
}

pub(super) fn write_program(path: &Path, text: &str) {
    fs::write(path, format!("#!/bin/sh\n{text}\n")).expect("written");
    fs::set_permissions(path, fs::Permissions::from_mode(0o755)).expect("made a program");
}

fn tools_are_missing() -> bool {
    let is_missing = ["jq", "flock"].iter().any(|tool| Command::new(tool).arg("--version").output().is_err());
    if is_missing {
        eprintln!("==================== SKIPPED: jq or flock is not installed ====================");
    }
    is_missing
}

#[test]
fn learners_are_added_under_load_and_removed_when_idle() {
    if tools_are_missing() {
        return;
    }
    let add = "livedropctl --yes member add 10.0.0.9:9090 --http http://10.0.0.9:8080 --learner";
    assert_eq!(run(BUSY), [add, "start: livedropd --join TOKEN"]);
    assert_eq!(run(Cluster { learners: 2, ..BUSY }), NOTHING, "there are as many as there may be");
    assert_eq!(run(IDLE), ["livedropctl drain 5", "livedropctl --yes member remove 5", "stop 5"]);
    assert_eq!(run(Cluster { curl: "echo 'livedrop_event_streams 5000'", ..IDLE }), NOTHING, "neither busy nor idle");
    assert_eq!(run(Cluster { learners: 0, ..IDLE }), NOTHING, "voters are never touched");
    assert_eq!(run_with(BUSY, &[("START", "false")]).0, Some(1));
    for wrong in [("ABOVE", "8k"), ("BELOW", "9000"), ("LEARNERS_MIN", "3"), ("STOP", "")] {
        assert_eq!(run_with(IDLE, &[wrong]), (Some(2), Vec::new()), "{wrong:?}");
    }
}

#[test]
fn nothing_is_changed_without_a_reading_of_every_node() {
    if tools_are_missing() {
        return;
    }
    for curl in [
        "exit 7",
        "case \"$*\" in *node-2*) exit 28 ;; esac; echo 'livedrop_event_streams 100'",
        "echo 'livedrop_event_streams 100'; exit 18",
        "echo 'livedrop_event_streams_total 100'",
        "echo 'livedrop_event_streams NaN'",
    ] {
        assert_eq!(run(Cluster { curl, ..IDLE }), NOTHING, "{curl}");
    }
}

#[test]
fn nothing_is_changed_unless_every_node_is_healthy() {
    if tools_are_missing() {
        return;
    }
    let voter_is_down = ".nodes[1].reachable = false";
    for cluster in [IDLE, BUSY] {
        for status in [voter_is_down, ".healthy_voters = 2", r#".nodes[-1].alarms = ["applied_lag: 9000 behind"]"#] {
            assert_eq!(run(Cluster { status, ..cluster }), NOTHING, "{status}");
        }
        assert_eq!(run(Cluster { status_exit_code: 1, ..cluster }), NOTHING, "no majority");
        assert_eq!(run(Cluster { status: "empty", status_exit_code: 3, ..cluster }), NOTHING, "no node responds");
    }
    let undone = ["livedropctl drain 5", "livedropctl drain 5 --undo"];
    assert_eq!(run(Cluster { status_after_drain: voter_is_down, ..IDLE }), undone);
}
