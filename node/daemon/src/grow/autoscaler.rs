//! Brings `livedrop-learners` to every voter, so that scaling goes on when one is lost.

use std::collections::{BTreeMap, BTreeSet};
use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};

use anyhow::{Context, ensure};
use serde::{Deserialize, Serialize};

use super::service::systemctl;
use super::text_file;
use crate::init::layout::Layout;
use crate::init::new_files::{NewFiles, Readers};

const SETTINGS_FILE: &str = "learners.env";
/// The variables that are commands of the operator.
const HOOKS: [&str; 3] = ["START", "STOP", "NEXT"];
/// Programs in these folders come from packages, and do not work as single files.
const SYSTEM_FOLDERS: [&str; 4] = ["/bin", "/sbin", "/usr/bin", "/usr/sbin"];
const SCRIPT_BYTES_MAX: u64 = 256 * 1_024;

/// The inviting machine's autoscaler.
#[derive(Serialize, Deserialize)]
pub(super) struct Autoscaler {
    /// The content of `learners.env`.
    settings: String,
    /// The texts of the scripts that its commands name, by their paths.
    scripts: BTreeMap<String, String>,
    is_scheduled: bool,
}

/// The files of the autoscaler that are beside a configuration file.
pub(super) fn files_beside(config: &Path) -> BTreeSet<PathBuf> {
    let path = config.with_file_name(SETTINGS_FILE);
    let scripts = read_scripts(&text_file::read(&path).unwrap_or_default());
    let scripts = scripts.into_keys().map(PathBuf::from).filter(|script| script.parent() == config.parent());
    scripts.chain([path]).collect()
}

fn hooks(settings: &str) -> BTreeMap<String, String> {
    text_file::variables(settings).filter(|(name, _)| HOOKS.contains(&name.as_str())).collect()
}

fn read_scripts(settings: &str) -> BTreeMap<String, String> {
    let hooks = hooks(settings);
    let words = hooks.values().flat_map(|command| command.split_whitespace());
    words.filter_map(|word| Some((word.to_owned(), read_script(Path::new(word))?))).collect()
}

/// `None` for anything but a script of the operator, such as a compiled program or an SSH key.
fn read_script(path: &Path) -> Option<String> {
    if !path.is_absolute() || SYSTEM_FOLDERS.iter().any(|folder| path.starts_with(folder)) {
        return None;
    }
    if !path.metadata().is_ok_and(|file| file.is_file() && file.len() <= SCRIPT_BYTES_MAX) {
        return None;
    }
    fs::read_to_string(path).ok().filter(|text| text.starts_with("#!"))
}

impl Autoscaler {
    /// `None` if this machine has none.
    pub async fn read(layout: &Layout) -> anyhow::Result<Option<Self>> {
        let path = layout.config().with_file_name(SETTINGS_FILE);
        let Some(settings) = text_file::read_if_exists(&path)? else { return Ok(None) };
        let is_scheduled = layout.is_package() && systemctl("is-enabled --quiet livedrop-learners.timer").await.is_ok();
        Ok(Some(Autoscaler { scripts: read_scripts(&settings), settings, is_scheduled }))
    }

    /// Writes the files, and schedules the autoscaler if it can run here. Returns what to tell the operator.
    pub async fn install(&self, layout: &Layout, node: u64) -> String {
        match self.try_install(layout, node).await {
            Ok(()) => "This machine adds learners if the older voters are lost. Check that START and STOP of \
                       learners.env work here: SSH keys and other tools were not copied."
                .to_owned(),
            Err(error) => format!("This machine adds no learners, so scaling stops if the others are lost: {error:#}."),
        }
    }

    async fn try_install(&self, layout: &Layout, node: u64) -> anyhow::Result<()> {
        self.write(&layout.config().with_file_name(SETTINGS_FILE), node)?;

        ensure!(layout.is_package(), "run `livedrop-learners` every minute, with the variables of learners.env");
        ensure!(self.is_scheduled, "livedrop-learners.timer is not enabled on the inviting machine");
        ensure!(
            Path::new("/usr/bin/curl").exists() && Path::new("/usr/bin/jq").exists(),
            "run `apt install curl jq` and `systemctl enable --now livedrop-learners.timer`"
        );
        systemctl("enable --now livedrop-learners.timer").await
    }

    /// The scripts get into the directory of the settings. Settings that the operator has put there stay.
    fn write(&self, path: &Path, node: u64) -> anyhow::Result<()> {
        let with_node = |settings: &str| text_file::with_variable(settings, "NODE_ID", &node.to_string());
        if let Some(own) = text_file::read_if_exists(path)? {
            return text_file::replace(path, &with_node(&own));
        }

        let mut files = NewFiles::new(None);
        let mut copies = BTreeMap::new();
        for (original, text) in &self.scripts {
            let copy = path.with_file_name(Path::new(original).file_name().context("a script has no name")?);
            if text_file::read_if_exists(&copy)?.as_ref() != Some(text) {
                files.create(&copy, text, Readers::Owner)?;
                fs::set_permissions(&copy, Permissions::from_mode(0o700))?;
            }
            copies.insert(original.as_str(), copy.to_string_lossy().into_owned());
        }

        let mut settings = with_node(&self.settings);
        for (name, command) in hooks(&self.settings) {
            let words = command.split_whitespace().map(|word| copies.get(word).map_or(word, String::as_str));
            let moved = words.collect::<Vec<_>>().join(" ");
            if moved != command {
                settings = text_file::with_variable(&settings, &name, &moved);
            }
        }
        if text_file::variables(&self.settings).any(|(name, _)| name == "SHOP_DIR")
            && let Some(directory) = path.parent()
        {
            settings = text_file::with_variable(&settings, "SHOP_DIR", &directory.to_string_lossy());
        }

        files.create(path, &settings, Readers::Owner)?;
        files.keep();
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_new_voter_gets_the_settings_and_the_scripts_but_no_key() {
        let old = tempfile::tempdir().unwrap();
        fs::write(old.path().join("hook"), "#!/bin/sh\n").unwrap();
        fs::write(old.path().join("key"), "hidden").unwrap();
        let from = old.path().display();
        let settings = format!("START={from}/hook up {from}/key\nSTOP={from}/hook down\nNODE_ID=1\nSLOTS=3\n");
        let autoscaler = Autoscaler { scripts: read_scripts(&settings), settings, is_scheduled: true };
        let new = tempfile::tempdir().unwrap();
        let path = new.path().join(SETTINGS_FILE);

        autoscaler.write(&path, 2).unwrap();

        let to = new.path().display();
        let expected = format!("SLOTS=3\nNODE_ID='2'\nSTART='{to}/hook up {from}/key'\nSTOP='{to}/hook down'\n");
        assert_eq!(text_file::read(&path).unwrap(), expected);
        let hook = new.path().join("hook");
        assert_eq!(hook.metadata().unwrap().permissions().mode() & 0o777, 0o700);
        assert_eq!(fs::read_dir(new.path()).unwrap().count(), 2);
        assert_eq!(files_beside(&new.path().join("livedrop.toml")), BTreeSet::from([hook, path]));
    }
}
