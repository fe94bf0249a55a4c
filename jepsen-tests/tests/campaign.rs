//! A short run of the Jepsen-style suite: a few rounds of some seconds each. `make jepsen` runs all of them.

use std::process::Command;

#[test]
fn all_checkers_pass_when_the_leader_is_killed() {
    run_rounds("kill-leader");
}

#[test]
fn all_checkers_pass_under_network_and_power_faults() {
    run_rounds("leader-with-minority,loss,power-all");
}

fn run_rounds(nemeses: &str) {
    let folder = tempfile::tempdir().expect("a temporary folder can be made");
    let seed = std::env::var("LIVEDROP_SEED");

    let mut command = Command::new(env!("CARGO_BIN_EXE_jepsen"));
    command.args(["--nemesis", nemeses, "--seconds", "12", "--rate", "200", "--folder"]).arg(folder.path());
    if let Ok(seed) = seed {
        command.args(["--seed", &seed]);
    }
    // The output is shown: it has the seed and the command that repeats a round.
    let status = command.status().expect("the program starts");
    if !status.success() {
        let kept = folder.keep();
        panic!("{status}; reports, histories and logs are in {}", kept.display());
    }
}
