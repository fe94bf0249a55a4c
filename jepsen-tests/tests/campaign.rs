//! A short run of the Jepsen-style suite: a few rounds of some seconds each. `make jepsen` runs all of them.

use std::process::Command;

/// A crash, a partition, packet loss, and a power loss.
const NEMESES: &str = "kill-leader,leader-with-minority,loss,power-all";

#[test]
fn all_checkers_pass_under_faults() {
    let (folder, seed) = (tempfile::tempdir().unwrap(), std::env::var("LIVEDROP_SEED"));
    let mut command = Command::new(env!("CARGO_BIN_EXE_jepsen"));
    command.args(["--nemesis", NEMESES, "--seconds", "12", "--rate", "200", "--folder"]).arg(folder.path());
    if let Ok(seed) = seed {
        command.args(["--seed", &seed]);
    }
    // The output is shown: it has the seed and the command that repeats a round.
    let status = command.status().unwrap();
    if !status.success() {
        let kept = folder.keep();
        panic!("{status}; reports, histories and logs are in {}", kept.display());
    }
}
