//! Makes room for `livedropd restore` on a machine that already has a shop.

use std::path::Path;

use anyhow::{bail, ensure};
use livedrop_config::NodeConfig;
use livedrop_proto::backup_file::Manifest;

use super::survey::{OtherNode, Survey};
use crate::grow::leave::has_data;
use crate::grow::set_aside::SetAside;
use crate::init::layout::Layout;

/// Whether the machine is set up for a former cluster. Otherwise its configuration was written for the restored one.
pub(super) fn has_former_shop(config: &NodeConfig, manifest: &Manifest) -> bool {
    has_data(&config.node.data_dir) || config.cluster.is_joining() || config.cluster.id == manifest.cluster_id
}

/// Says what the machine has, asks unless `yes`, and moves the shop aside. `backup` is the file of `manifest`.
pub(super) fn clear(
    layout: &Layout,
    config: &NodeConfig,
    backup: &Path,
    manifest: &Manifest,
    yes: bool,
) -> anyhow::Result<()> {
    let set_aside = SetAside { layout, config, keeps_backups: true };
    ensure!(
        !set_aside.includes(backup)?,
        "{} is among the old shop's files; move it elsewhere first",
        backup.display()
    );

    eprintln!(
        "This machine already has a shop. The backup is from {}, and ends at entry {}.",
        manifest.taken_at, manifest.index
    );
    require_stopped(layout, config)?;
    set_aside.confirm(yes)?;
    if !yes {
        // A node may have started while the question waited.
        require_stopped(layout, config)?;
    }
    set_aside.run()
}

/// The old cluster and the restored one would sell the same units.
fn require_stopped(layout: &Layout, config: &NodeConfig) -> anyhow::Result<()> {
    if !has_data(&config.node.data_dir) {
        return Ok(());
    }

    let survey = Survey::take(config, &layout.config())?;
    eprintln!("{survey}");
    if survey.is_running() || survey.others.values().any(|other| *other != OtherNode::Silent) {
        bail!("the shop still runs. If the backup is to replace it, stop all its nodes first. Nothing was changed");
    }
    Ok(())
}
