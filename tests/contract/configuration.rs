//! Configuration options. Newer versions must accept every option of a release.

use livedrop_config::{Flags, NodeConfig};

use livedrop_fakes::released::{hold, path, record};

const FILE: &str = "configuration.toml";

#[test]
fn every_option_is_read_with_the_value_that_it_had() {
    record(FILE, &NodeConfig::reference());
    let path = path(FILE);
    let refused = NodeConfig::load(Some(&path), std::iter::empty(), Flags::default()).err();
    let mistakes = refused.iter().flat_map(|errors| &errors.0);
    hold(&path, &mistakes.map(|mistake| format!("{}: {}", mistake.path, mistake.problem)).collect::<Vec<_>>());
}
