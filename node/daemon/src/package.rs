//! The node of the Debian package, for commands that are run beside its service without naming a configuration.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use crate::grow::text_file;
use crate::init::layout::{PACKAGE_CONFIG_DIR, PACKAGE_DATA_DIR};

/// The unit's `EnvironmentFile`.
pub(crate) const DEFAULTS: &str = "/etc/default/livedropd";

/// What the service is started with.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct PackagedNode {
    pub config: PathBuf,
    pub environment: BTreeMap<String, String>,
}

impl PackagedNode {
    /// `None` if the package has no configuration on this machine.
    pub fn find() -> anyhow::Result<Option<Self>> {
        Self::find_in(Path::new(PACKAGE_CONFIG_DIR), Path::new(DEFAULTS))
    }

    fn find_in(directory: &Path, defaults: &Path) -> anyhow::Result<Option<Self>> {
        let config = directory.join("livedrop.toml");
        // A user who may not look into the directory is told so when the file is read.
        if matches!(config.try_exists(), Ok(false)) {
            return Ok(None);
        }
        let mut environment = BTreeMap::from([("LIVEDROP_NODE__DATA_DIR".to_owned(), PACKAGE_DATA_DIR.to_owned())]);
        let text = text_file::read_if_exists(defaults)?.unwrap_or_default();
        environment.extend(text_file::variables(&text).filter(|(name, _)| is_option(name)));
        Ok(Some(PackagedNode { config, environment }))
    }
}

/// Whether an environment variable sets an option.
pub(crate) fn is_option(name: &str) -> bool {
    name.starts_with("LIVEDROP_") && name.contains("__")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_node_has_the_file_and_the_environment_of_the_unit() {
        let folder = tempfile::tempdir().unwrap();
        let defaults = folder.path().join("defaults");
        let find = || PackagedNode::find_in(folder.path(), &defaults).unwrap();
        assert_eq!(find(), None);

        std::fs::write(folder.path().join("livedrop.toml"), "").unwrap();
        let unit = include_str!("../../../cluster-config/systemd/livedropd.service");
        assert!(unit.contains(&format!("EnvironmentFile=-{DEFAULTS}\n")));
        for (name, value) in find().unwrap().environment {
            assert!(unit.contains(&format!("Environment={name}={value}\n")), "{name}");
        }

        std::fs::write(&defaults, "#LIVEDROP_NODE__ID=1\nLIVEDROP_NODE__ID=2\nLIVEDROP_NODE__DATA_DIR=/disk\n")
            .unwrap();
        assert_eq!(Vec::from_iter(find().unwrap().environment.into_values()), ["/disk", "2"]);
    }
}
