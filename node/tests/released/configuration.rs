//! Configuration options. Newer versions must accept every option of a release.

use std::collections::BTreeSet;

use livedrop_config::{Flags, NodeConfig};

use livedrop_testing::released::{hold, paths, record, remove_contained};

const FILE: &str = "configuration.toml";

#[test]
fn every_option_is_read_with_the_value_that_it_had() {
    record(FILE, &NodeConfig::reference());
    for path in paths(FILE) {
        let refused = NodeConfig::load(Some(&path), std::iter::empty(), Flags::default()).err();
        let mistakes = refused.iter().flat_map(|errors| &errors.0);
        hold(&path, &mistakes.map(|mistake| format!("{}: {}", mistake.path, mistake.problem)).collect::<Vec<_>>());
    }

    remove_contained(FILE, |newest, earlier| settings(earlier).is_subset(&settings(newest)));
}

/// Each line with an option and its value, together with the heading of its section.
fn settings(file: &str) -> BTreeSet<(&str, &str)> {
    let mut section = "";
    let mut settings = BTreeSet::new();
    for line in file.lines().filter(|line| !line.is_empty() && !line.starts_with('#')) {
        if line.starts_with('[') {
            section = line;
        } else {
            settings.insert((section, line));
        }
    }
    settings
}
