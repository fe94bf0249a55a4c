//! A node serves only from the state version `OLDEST_SERVED` on, so only the domain asks for the features up to it.

use super::source::Source;

/// The file that gives each feature its version.
pub const DECLARATIONS: &str = "raft-store/domain/src/storage/state_version.rs";

/// The names of the features that every serving node has.
pub fn always_active(declarations: &Source) -> Vec<&str> {
    let lines = || declarations.statements().map(|(_, line)| line.trim());
    let oldest_served = lines().find_map(|line| line.strip_prefix("pub const OLDEST_SERVED: u32 = "));
    let oldest_served: u32 = oldest_served.unwrap().trim_end_matches(';').parse().unwrap();

    let mut names = Vec::new();
    for (name, value) in lines().filter_map(|line| line.split_once(" = ")) {
        let version = value.strip_suffix(',').and_then(|digits| digits.parse::<u32>().ok());
        if version.is_some_and(|version| version <= oldest_served) {
            names.push(name);
        }
    }
    names
}

pub fn named_outside_the_domain(file: &Source, always_active: &[&str]) -> Vec<String> {
    if file.path.starts_with("raft-store/domain/") || file.is_test() {
        return Vec::new();
    }

    let mut findings = Vec::new();
    for (number, line) in file.statements() {
        for rest in line.split("Feature::").skip(1) {
            let name = rest.split(|letter: char| !letter.is_alphanumeric()).next().unwrap();
            if always_active.contains(&name) {
                findings.push(file.finding(number, &format!("`Feature::{name}` is always active: delete the check")));
            }
        }
    }
    findings
}

#[test]
fn only_old_features_outside_the_domain_and_its_tests_are_found() {
    let declarations =
        Source::sample(DECLARATIONS, "pub const OLDEST_SERVED: u32 = 6;\n    Old = 6,\n    OldAndNew = 7,");
    let features = always_active(&declarations);
    let count = |path, text| named_outside_the_domain(&Source::sample(path, text), &features).len();

    assert_eq!(count("node/api/src/a.rs", "state.require(Feature::Old)?;"), 1);
    assert_eq!(count("node/api/src/a.rs", "state.require(Feature::OldAndNew)?;"), 0);
    assert_eq!(count("node/api/tests/a.rs", "state.require(Feature::Old)?;"), 0);
    assert_eq!(count("raft-store/domain/src/a.rs", "tx.has(Feature::Old)"), 0);
}
