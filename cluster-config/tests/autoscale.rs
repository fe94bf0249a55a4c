//! The decisions of the script that adds and removes learners, with stubs of `livedropctl` and `curl`. The external
//! tests run it with real nodes.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use std::process::Command;

/// What the stubs report.
#[derive(Clone, Copy)]
struct Cluster {
    /// Their ids begin with 4.
    learners: usize,
    /// The nodes that the script has put into its slots.
    slots: &'static [u64],
    /// The script of `curl`.
    curl: &'static str,
    /// A jq filter that changes the status of a healthy cluster, and one that does so after a drain.
    status: &'static str,
    status_after_drain: &'static str,
    status_exit_code: u8,
    /// Whether an invited machine joins.
    joins: bool,
}

const IDLE: Cluster = Cluster {
    learners: 2,
    slots: &[4, 5],
    curl: "echo 'livedrop_learners_needed 0'",
    status: ".",
    status_after_drain: ".",
    status_exit_code: 0,
    joins: true,
};
const BUSY: Cluster = Cluster { learners: 0, slots: &[], curl: "echo 'livedrop_learners_needed 2'", ..IDLE };
const NOTHING: [&str; 0] = [];
const BOTH_STARTED: [&str; 2] = ["start 1: livedropd join TOKEN", "start 2: livedropd join TOKEN"];
const VOTER_IS_DOWN: &str = ".nodes[1].reachable = false";

struct Outcome {
    /// Of the last run.
    exit_code: Option<i32>,
    /// The commands that changed something.
    done: Vec<String>,
}

fn write_stubs(folder: &Path, cluster: Cluster) {
    let Cluster { learners, slots, curl, status, status_after_drain, status_exit_code, joins } = cluster;
    let nodes: Vec<String> = (1..=3 + learners)
        .map(|id| {
            let role = if id > 3 { "learner" } else { "follower" };
            format!(r#"{{"id":"{id}","role":"{role}","reachable":true,"http":"http://node-{id}","alarms":[]}}"#)
        })
        .collect();
    let healthy = format!(r#"{{"summary":"a stub","voters":3,"healthy_voters":3,"nodes":[{}]}}"#, nodes.join(","));
    fs::write(folder.join("status"), healthy).expect("written");
    for (slot, node) in (1..).zip(slots) {
        fs::write(folder.join(format!("slot-{slot}")), format!("Node {node} is a learner.\n")).expect("written");
    }
    write_program(
        &folder.join("livedropctl"),
        &format!(
            r#"case "$*" in
               *status)
                 if [ -e done ]; then jq '{status_after_drain}' status; else jq '{status}' status; fi
                 exit {status_exit_code} ;;
               *list) exec jq '{{members: .nodes}}' status ;;
               *"invite --learner")
                 echo "livedropd join TOKEN"
                 {joins} && [ "$LEARNER_SLOT" != "$DEAD_SLOT" ] && echo "Node 9 is a learner." >&2
                 exit ;;
               esac
               echo "livedropctl $*" >>done
               case "$*" in *"remove ${{LAST_COPY:-none}}") exit 5 ;; esac
               case "$*" in *add*) echo "livedropd --join TOKEN" ;; esac"#
        ),
    );
    write_program(&folder.join("curl"), curl);
    write_program(
        &folder.join("start"),
        r#"read -r line; echo "start $*: $line" >>done; [ "$1" != "${DEAD_SLOT:-none}" ]"#,
    );
    write_program(&folder.join("stop"), r#"echo "stop $*" >>done"#);
}

fn run_with(cluster: Cluster, variables: &[(&str, &str)], times: usize) -> Outcome {
    let folder = tempfile::tempdir().expect("there is room");
    let folder = folder.path();
    write_stubs(folder, cluster);
    let mut command = Command::new(Path::new("autoscale/learners").canonicalize().expect("the script is there"));
    command
        .current_dir(folder)
        .env_clear()
        .env("PATH", format!("{}:{}", folder.display(), std::env::var("PATH").unwrap_or_default()))
        .env("STATE_DIRECTORY", folder)
        .env("DRAIN_SECONDS", "0")
        .env("START", folder.join("start"))
        .env("STOP", folder.join("stop"))
        .envs(variables.iter().copied());
    let mut exit_code = None;
    for _ in 0..times {
        let output = command.output().expect("bash is there");
        eprint!("{}", String::from_utf8_lossy(&output.stderr));
        exit_code = output.status.code();
    }
    let done = fs::read_to_string(folder.join("done")).unwrap_or_default();
    Outcome { exit_code, done: done.lines().map(str::to_owned).collect() }
}

/// The commands of a successful run.
fn run(cluster: Cluster, variables: &[(&str, &str)]) -> Vec<String> {
    let outcome = run_with(cluster, variables, 1);
    assert_eq!(outcome.exit_code, Some(0));
    outcome.done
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
fn learners_follow_the_gauge_within_the_limits() {
    if tools_are_missing() {
        return;
    }
    assert_eq!(run(BUSY, &[]), BOTH_STARTED);
    assert_eq!(run(BUSY, &[("LEARNERS_MAX", "1")]), BOTH_STARTED[..1]);
    assert_eq!(run(Cluster { learners: 2, ..BUSY }, &[]), NOTHING, "an operator's learners count");
    assert_eq!(
        run(IDLE, &[("LEARNERS_MIN", "1")]),
        ["livedropctl drain 5", "livedropctl --yes member remove 5", "stop 2"]
    );
    let only_its_own = ["livedropctl drain 4", "livedropctl --yes member remove 4", "stop 1"];
    assert_eq!(run(Cluster { slots: &[4], ..IDLE }, &[]), only_its_own);
    for wrong in [("LEARNERS_MAX", "8k"), ("LEARNERS_MIN", "300"), ("STOP", "")] {
        let outcome = run_with(IDLE, &[wrong], 1);
        assert!(outcome.exit_code == Some(2) && outcome.done.is_empty(), "{wrong:?}");
    }
}

#[test]
fn former_learners_are_kept_until_the_notice_of_a_recovery_is_dismissed() {
    if tools_are_missing() {
        return;
    }
    let recovered = "echo 'livedrop_learners_needed 0'; echo 'livedrop_restore_notice 1'";
    assert_eq!(run(Cluster { learners: 0, curl: recovered, ..IDLE }, &[]), NOTHING);

    let dismissed = "echo 'livedrop_learners_needed 0'; echo 'livedrop_restore_notice 0'";
    assert_eq!(run(Cluster { learners: 0, curl: dismissed, ..IDLE }, &[]), ["stop 1", "stop 2"]);
}

#[test]
fn thresholds_on_a_load_can_ask_for_more_than_the_gauge() {
    if tools_are_missing() {
        return;
    }
    let above = [("ABOVE", "8000")];
    assert_eq!(run(Cluster { curl: "echo 'livedrop_event_streams 9000'", ..BUSY }, &above), BOTH_STARTED[..1]);
    assert_eq!(run(Cluster { curl: "echo 'livedrop_event_streams 5000'", ..IDLE }, &above), NOTHING);
    assert_eq!(run(IDLE, &above), NOTHING, "the load is not known");
    let removed = ["livedropctl drain 5", "livedropctl --yes member remove 5", "stop 2"];
    assert_eq!(run(Cluster { curl: "echo 'livedrop_event_streams 100'", ..IDLE }, &above), removed);
    let curl = "echo 'livedrop_event_streams 100'; echo 'livedrop_learners_needed 2'";
    assert_eq!(run(Cluster { curl, ..BUSY }, &above), BOTH_STARTED);
}

#[test]
fn a_cluster_without_invitations_names_its_next_machine() {
    if tools_are_missing() {
        return;
    }
    let next = ("NEXT", "echo 10.0.0.9:9090 http://10.0.0.9:8080");
    let add = "livedropctl --yes member add 10.0.0.9:9090 --http http://10.0.0.9:8080 --learner";
    assert_eq!(run(BUSY, &[next, ("LEARNERS_MAX", "1")]), [add, "start : livedropd --join TOKEN"]);
    let removed = ["livedropctl drain 5", "livedropctl --yes member remove 5", "stop 5"];
    assert_eq!(run(Cluster { slots: &[], ..IDLE }, &[next, ("LEARNERS_MIN", "1")]), removed);
}

#[test]
fn no_machine_is_left_behind_and_a_failure_orders_no_more() {
    if tools_are_missing() {
        return;
    }
    let never_joins = Cluster { joins: false, ..BUSY };
    assert_eq!(run_with(never_joins, &[], 2).done, [BOTH_STARTED[0], "stop 1"]);
    let outcome = run_with(never_joins, &[("START", "false")], 1);
    assert!(outcome.exit_code == Some(1) && outcome.done.is_empty());
    assert_eq!(run(Cluster { learners: 0, slots: &[7], ..IDLE }, &[]), ["stop 1"], "somebody has removed node 7");

    let one_is_silent = Cluster { learners: 2, slots: &[4, 5], status: ".nodes[3].reachable = false", ..BUSY };
    assert_eq!(run(one_is_silent, &[]), NOTHING);
    let replaced = ["livedropctl --yes member remove 4", "stop 1", BOTH_STARTED[0]];
    assert_eq!(run(one_is_silent, &[("DEAD_SECONDS", "0")]), replaced);
}

#[test]
fn a_machine_that_may_have_a_last_copy_is_not_deleted() {
    if tools_are_missing() {
        return;
    }
    let one_is_silent = Cluster { learners: 2, slots: &[4, 5], status: ".nodes[3].reachable = false", ..BUSY };
    let outcome = run_with(one_is_silent, &[("DEAD_SECONDS", "0"), ("LAST_COPY", "4")], 1);
    assert_eq!(outcome.done, ["livedropctl --yes member remove 4", "start 3: livedropd join TOKEN"]);
    assert_eq!(outcome.exit_code, Some(1));

    let curl = "echo 'livedrop_learners_needed 0'; echo 'livedrop_pictures_missing 2'";
    assert_eq!(run(Cluster { learners: 0, slots: &[7], curl, ..IDLE }, &[]), NOTHING, "node 7 is no member");
}

#[test]
fn one_reading_is_enough_but_none_changes_nothing() {
    if tools_are_missing() {
        return;
    }
    let curl = "case \"$*\" in *node-1*) exit 28 ;; esac; echo 'livedrop_learners_needed 2'";
    assert_eq!(run(Cluster { curl, ..BUSY }, &[]), BOTH_STARTED);
    for curl in [
        "exit 7",
        "echo 'livedrop_learners_needed 0'; exit 18",
        "echo 'livedrop_learners_needed_total 0'",
        "echo 'livedrop_learners_needed NaN'",
    ] {
        assert_eq!(run(Cluster { curl, ..IDLE }, &[]), NOTHING, "{curl}");
    }
}

#[test]
fn adding_needs_a_majority_and_removing_needs_every_voter() {
    if tools_are_missing() {
        return;
    }
    assert_eq!(run(Cluster { status: VOTER_IS_DOWN, ..BUSY }, &[]), BOTH_STARTED);
    assert_eq!(run(Cluster { status_exit_code: 1, ..BUSY }, &[]), NOTHING, "no majority");
    assert_eq!(run(Cluster { status: "empty", status_exit_code: 3, ..BUSY }, &[]), NOTHING, "no node responds");
    for status in [VOTER_IS_DOWN, ".healthy_voters = 2", r#".nodes[-1].alarms = ["applied_lag: 9000 behind"]"#] {
        assert_eq!(run(Cluster { status, ..IDLE }, &[]), NOTHING, "{status}");
    }
    let undone = ["livedropctl drain 5", "livedropctl drain 5 --undo"];
    assert_eq!(run(Cluster { status_after_drain: VOTER_IS_DOWN, ..IDLE }, &[]), undone);
}

#[test]
fn a_slot_that_has_failed_is_tried_after_all_others() {
    if tools_are_missing() {
        return;
    }
    let started = |slot: u32| format!("start {slot}: livedropd join TOKEN");
    assert_eq!(run(BUSY, &[("DEAD_SLOT", "1")]), [1, 2, 3].map(started));

    let outcome = run_with(BUSY, &[("DEAD_SLOT", "1"), ("SLOTS", "1")], 2);
    assert_eq!(outcome.done, [started(1)], "there is a pause when no slot is left");

    let mut outcome = run_with(Cluster { joins: false, ..BUSY }, &[("RETRY_SECONDS", "0"), ("SLOTS", "2")], 4);
    outcome.done.retain(|command| command.starts_with("start"));
    assert_eq!(outcome.done, [1, 2, 1, 2].map(started));
}

#[test]
fn the_oldest_voter_that_is_up_scales_and_knows_the_slots_of_the_others() {
    if tools_are_missing() {
        return;
    }
    assert_eq!(run(BUSY, &[("NODE_ID", "1")]), BOTH_STARTED);
    assert_eq!(run(BUSY, &[("NODE_ID", "2")]), NOTHING);

    let curl = "case \"$*\" in *node-4*) echo 'livedrop_learner_slot 1' ;; esac; echo 'livedrop_learners_needed 2'";
    let first_is_down = Cluster { learners: 1, curl, status: ".nodes[0].reachable = false", ..BUSY };
    assert_eq!(run(first_is_down, &[("NODE_ID", "2")]), NOTHING, "it may only be restarting");
    assert_eq!(run(first_is_down, &[("NODE_ID", "2"), ("DEAD_SECONDS", "0")]), BOTH_STARTED[1..]);
    assert_eq!(run(first_is_down, &[("NODE_ID", "3"), ("DEAD_SECONDS", "0")]), NOTHING);

    let removed = ["livedropctl drain 4", "livedropctl --yes member remove 4", "stop 1"];
    assert_eq!(run(Cluster { status: ".", ..first_is_down }, &[("NODE_ID", "1"), ("LEARNERS_MAX", "0")]), removed);
}
