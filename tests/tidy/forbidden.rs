//! Text that is forbidden in some or all files.

use std::collections::BTreeSet;

use super::source::Source;

/// The files of these rules, which contain the forbidden text.
const TIDY_TESTS: &str = "tests/tidy/";

/// The numbered lines of code that contain one of `words`.
fn lines_with<'a>(file: &'a Source, words: &'a [&'a str]) -> impl Iterator<Item = (usize, &'a str)> {
    let about_words = file.path.starts_with(TIDY_TESTS);
    let hits = file.statements().filter(|(_, line)| words.iter().any(|word| line.contains(word)));
    hits.take(if about_words { 0 } else { usize::MAX })
}

pub fn openraft_elsewhere(file: &Source) -> Vec<String> {
    let at_home = file.path.starts_with("raft-store/src/")
        || file.path.starts_with("raft-store/tests/")
        || file.path.starts_with("raft-store/examples/")
        || file.path.starts_with("node/consensus/src/raft/")
        || ["Cargo.toml", "raft-store/Cargo.toml", "node/consensus/Cargo.toml"].contains(&file.path.as_str());
    if at_home {
        return Vec::new();
    }
    let words: &[&str] = if file.is_rust() { &["openraft::", "use openraft"] } else { &["openraft"] };
    lines_with(file, words).map(|(number, _)| file.finding(number, "openraft is named here")).collect()
}

/// The manifests of the crates that implement fault injection.
const MAY_INJECT_FAULTS: [&str; 2] = ["raft-store/domain/Cargo.toml", "raft-store/Cargo.toml"];
/// It enables fault injection, and is built separately.
const SIMULATION: &str = "jepsen-tests/simulation/Cargo.toml";

/// Manifests that would enable fault injection in released programs: by naming the feature, or in their defaults.
pub fn fault_injection_elsewhere(file: &Source) -> Vec<String> {
    if file.is_rust() || file.path == SIMULATION {
        return Vec::new();
    }
    let may_know = MAY_INJECT_FAULTS.contains(&file.path.as_str());
    let named =
        file.text.lines().enumerate().filter(|(_, line)| !line.starts_with('#') && line.contains("fault-injection"));
    let wrong = named.filter(|(_, line)| !may_know || !line.starts_with("fault-injection = ["));
    wrong.map(|(number, _)| file.finding(number + 1, "a released program would contain injected bugs")).collect()
}

/// Comments that mark unfinished work. Clippy finds the macros that do.
pub fn unfinished_work(file: &Source) -> Vec<String> {
    if file.path.starts_with(TIDY_TESTS) {
        return Vec::new();
    }
    let lines = file.text.lines().enumerate();
    // After a quote, `XXX` is ISO 4217's code for no currency.
    let is_marked = |line: &str| {
        let line = line.replace("\"XXX", "").replace("`XXX`", "");
        ["FIXME", "XXX", "TODO"].iter().any(|mark| line.contains(mark))
    };
    let marked = lines.filter(|(_, line)| is_marked(line));
    marked.map(|(index, line)| file.finding(index + 1, line.trim())).collect()
}

/// The maximum length of a polling loop that may contain a delay.
const LOOP_LINES: usize = 15;

pub fn sleeping_tests(file: &Source) -> Vec<String> {
    if !file.is_rust() || file.path.starts_with(TIDY_TESTS) {
        return Vec::new();
    }
    let code: BTreeSet<usize> = file.code().map(|(number, _)| number).filter(|_| !file.is_test()).collect();
    let mut findings = Vec::new();
    let mut loop_at = None;
    for (number, line) in file.text.lines().enumerate().map(|(number, line)| (number + 1, line)) {
        // In a polling loop it is the delay between two polls.
        if ["while ", "loop {"].iter().any(|word| line.contains(word)) {
            loop_at = Some(number);
        }
        let between_polls = loop_at.is_some_and(|loop_line| number - loop_line <= LOOP_LINES);
        if !code.contains(&number) && line.contains("sleep(") && !between_polls {
            findings.push(file.finding(number, "a test waits for a state, not for a time"));
        }
    }
    findings
}

#[test]
fn each_rule_finds_its_bad_sample() {
    let found = |rule: fn(&Source) -> Vec<String>, path: &str, text: &str| rule(&Source::sample(path, text)).len();
    assert_eq!(found(openraft_elsewhere, "client/src/lib.rs", "use openraft::Raft;"), 1);
    assert_eq!(found(openraft_elsewhere, "client/Cargo.toml", "openraft.workspace = true"), 1);
    assert_eq!(found(openraft_elsewhere, "node/consensus/src/raft/network.rs", "use openraft::Raft;"), 0);
    assert_eq!(
        found(fault_injection_elsewhere, "client/Cargo.toml", "livedrop-node = { features = [\"fault-injection\"] }"),
        1
    );
    assert_eq!(found(fault_injection_elsewhere, "node/Cargo.toml", "default = [\"fault-injection\"]"), 1);
    let feature = "fault-injection = [\"livedrop-domain/fault-injection\"]";
    assert_eq!(found(fault_injection_elsewhere, "raft-store/Cargo.toml", feature), 0);
    assert_eq!(found(unfinished_work, "node/src/app.rs", "// TODO: later"), 1);
    assert_eq!(found(sleeping_tests, "node/tests/app.rs", "std::thread::sleep(second)"), 1);
    assert_eq!(found(sleeping_tests, "node/src/app.rs", "#[cfg(test)]\nsleep(second)"), 1);
    assert_eq!(found(sleeping_tests, "node/tests/app.rs", "while lives(pid) {\n    sleep(moment)"), 0);
    assert_eq!(found(sleeping_tests, "node/src/app.rs", "sleep(second)"), 0);
}
