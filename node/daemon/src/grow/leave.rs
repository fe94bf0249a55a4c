//! The end of a machine's membership: `livedropd leave`, and what keeps an emptied machine from opening another shop.

use std::io::Write;
use std::path::{Path, PathBuf};

use anyhow::{Context, bail, ensure};
use livedrop_blob_store::address_keys::{ADDRESS_KEYS_FILE, keys_in};
use livedrop_blob_store::pictures::{PICTURES_FOLDER, pictures_in};
use livedrop_blob_store::private_file;
use livedrop_config::{Flags, NodeConfig};
use livedrop_consensus::copies::Items;
use livedrop_consensus::raft::Role;

use super::set_aside::SetAside;
use super::shop::MEMBERS_VARIABLE;
use super::{note, text_file};
use crate::app::founder;
use crate::init::UsageError;
use crate::init::layout::Layout;
use crate::offline::survey::{OtherNode, OwnNode, Survey};
use crate::package::PackagedNode;

/// The file in the data directory of a node that has learned of its removal.
pub(super) const REMOVED_FILE: &str = "removed";

#[derive(Debug, clap::Args)]
pub struct Options {
    /// Do not ask for confirmation
    #[arg(long)]
    yes: bool,
    /// Also if the node is not known to be removed, provided that another node has all its changes
    #[arg(long)]
    force: bool,
    /// Also if this may be the last copy of the shop, or of some changes, pictures or address keys. A voter must be stopped first
    #[arg(long)]
    abandon: bool,
    /// The directory that `init` or `join` was given [default: the paths of the Debian package]
    #[arg(long, value_name = "DIR")]
    dir: Option<PathBuf>,
}

/// Notes that the cluster has removed this node, so that `leave` knows that the data is not the shop's last copy.
pub(crate) fn record_removal(data: &Path) {
    if has_data(data)
        && let Err(error) = private_file::write(&data.join(REMOVED_FILE), "The cluster has removed this node.\n")
    {
        tracing::warn!(%error, "the removal could not be noted, so `livedropd leave` must reach a member");
    }
}

/// Fails if the node would found a cluster on a machine that has been part of a larger one.
///
/// The file of a shop's first machine lists only that machine, however the shop has grown. With the same file and an
/// empty directory it would open a second shop, with the same domain and Stripe account.
pub(crate) fn require_no_second_shop(file: Option<&Path>, config: &NodeConfig) -> anyhow::Result<()> {
    let data = &config.node.data_dir;
    let would_found = !config.cluster.is_joining() && matches!(livedrop_store::read_identity(data), Ok(None));
    ensure!(
        !(would_found && file.is_some_and(has_invited)),
        UsageError(format!(
            "{} has no data, but this machine has invited others to its shop, so it opens no new one. Check the path in \
             node.data_dir, and that its disk is mounted. To use the machine again, run `livedropd leave`, and then \
             `livedropd join` with an invitation. If all machines are lost, restore a backup",
            data.display()
        ))
    );
    Ok(founder::require_not_emptied(config)?)
}

/// Whether `member invite` or `join` has changed the `livedropctl.env` beside a configuration file.
fn has_invited(config: &Path) -> bool {
    let text = text_file::read(&config.with_file_name("livedropctl.env")).unwrap_or_default();
    text_file::variables(&text).any(|(name, _)| name == MEMBERS_VARIABLE)
}

/// A directory that cannot be read may have data.
pub(crate) fn has_data(data: &Path) -> bool {
    !matches!(livedrop_store::read_identity(data), Ok(None))
}

pub fn run(options: &Options) -> anyhow::Result<()> {
    let layout = super::layout(options.dir.as_deref())?;
    let config = load(&layout)?;
    require_dispensable(&layout, &config, options)?;

    let set_aside = SetAside { layout: &layout, config: &config, keeps_backups: false };
    set_aside.confirm(options.yes)?;
    if !options.yes {
        // The cluster may have changed while the question waited.
        require_dispensable(&layout, &config, options)?;
    }
    set_aside.run()?;

    let done = "This machine has left the shop. Deleted files can be recovered, so wipe the whole disk before you give it away.";
    Ok(writeln!(std::io::stdout(), "{done}")?)
}

/// How much the shop needs this machine.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Need {
    /// The cluster has gone on without the node, and has all its changes.
    Former,
    /// The node may still be a member, but it has no changes of its own.
    Copy,
    /// The node has entries that a recovery has lost.
    Ahead,
    /// No node that answers is known to have all its entries.
    LastCopy,
    RunningVoter,
}

/// Says what the nodes answer, and fails if the shop needs this machine more than the flags allow.
fn require_dispensable(layout: &Layout, config: &NodeConfig, options: &Options) -> anyhow::Result<()> {
    let data = &config.node.data_dir;
    let survey = has_data(data).then(|| Survey::take(config, &layout.config())).transpose()?;
    let need = if let Some(survey) = &survey {
        note(&survey.to_string());
        need(survey, data.join(REMOVED_FILE).exists())
    } else if has_invited(&layout.config()) || founder::find_note(config).is_some() {
        Need::Former
    } else {
        Need::Copy
    };

    match need {
        Need::RunningVoter => bail!(
            "this node still runs, and is not known to be removed. Is this the right machine? If so, run `livedropctl \
             member remove` first, or stop the node. Nothing was changed"
        ),
        Need::LastCopy if !options.abandon => bail!(
            "this may be the shop's last copy: no node that answers is known to have all its changes. Start the other \
             members, and try again. To give this copy up, add --abandon. Nothing was changed"
        ),
        Need::Ahead if !options.abandon => bail!(
            "this node has changes that the recovered shop lacks, which may be paid orders. Settle what `livedropctl \
             payments audit` lists there, and then add --abandon. Nothing was changed"
        ),
        Need::Copy if !options.force && !options.abandon => bail!(
            "this node is not known to be removed. Run `livedropctl member remove` first, or add --force. Nothing was \
             changed"
        ),
        _ => survey.map_or(Ok(()), |survey| require_files_elsewhere(&survey, config, options)),
    }
}

/// Fails if the shop needs pictures or address keys that only this machine has. The log does not show that.
fn require_files_elsewhere(survey: &Survey, config: &NodeConfig, options: &Options) -> anyhow::Result<()> {
    let data = &config.node.data_dir;
    let listed = pictures_in(data).and_then(|pictures| Ok(Items { pictures, keys: keys_in(data)? }));
    let own = match listed {
        Ok(own) => own,
        Err(_) if options.abandon => return Ok(()),
        Err(error) => {
            return Err(error).context("reading the pictures and address keys. To give them up, add --abandon");
        }
    };
    if own.is_empty() {
        return Ok(());
    }

    let Some(last) = survey.last_copies(config, own.clone())? else {
        note(&format!("Warning: no other node says what it has, so this may be the last copy of {own}."));
        return Ok(());
    };
    if last.is_empty() {
        return Ok(());
    }

    let danger = format!("this machine has {last}, which the shop needs and no node that answers has");
    ensure!(
        options.abandon,
        "{danger}. On any member, as its user, copy the files of {} into the folder of that name, and append {} to the \
         file of that name. Then try again. To give them up, add --abandon. Nothing was changed",
        data.join(PICTURES_FOLDER).display(),
        data.join(ADDRESS_KEYS_FILE).display(),
    );
    note(&format!("Warning: {danger}."));
    Ok(())
}

fn need(survey: &Survey, has_noted_removal: bool) -> Need {
    let (own_end, may_be_voting) = match survey.own {
        OwnNode::Running { role, log_end, .. } => (Some(log_end), role != Role::Learner),
        OwnNode::Silent => (None, true),
        OwnNode::Stopped { log_end } => (Some(log_end), false),
        OwnNode::NoMember | OwnNode::Unreadable { .. } => (None, false),
    };
    if survey.others.values().any(|other| *other == OtherNode::SaysRemoved) {
        return Need::Former;
    }
    if may_be_voting {
        return Need::RunningVoter;
    }

    // A recovery counts before the note, which may also be stored on a learner that was left behind. It also counts
    // before other copies, since those were left behind too.
    for other in survey.others.values() {
        if let OtherNode::SaysEvicted { kept } = *other {
            return match own_end.zip(kept) {
                Some((own, kept)) if own.is_ahead_of(kept) => Need::Ahead,
                Some(_) => Need::Former,
                None => Need::LastCopy,
            };
        }
    }
    if has_noted_removal {
        return Need::Former;
    }

    let has_everything = |other: &OtherNode| match (own_end, *other) {
        (Some(own), OtherNode::Running { log_end, .. }) => !own.is_ahead_of(log_end),
        _ => false,
    };
    if matches!(survey.own, OwnNode::NoMember) || survey.others.values().any(has_everything) {
        return Need::Copy;
    }
    Need::LastCopy
}

pub(crate) fn load(layout: &Layout) -> anyhow::Result<NodeConfig> {
    let path = layout.config();
    ensure!(path.exists(), UsageError(format!("{} does not exist, so there is no shop to leave", path.display())));
    let packaged = if layout.is_package() { PackagedNode::find()? } else { None };
    let environment = packaged.map(|node| node.environment).unwrap_or_default();
    Ok(NodeConfig::load(Some(&path), environment.into_iter(), Flags::default())?)
}

#[cfg(test)]
mod tests {
    use livedrop_consensus::raft::LogEnd;

    use super::*;

    fn end(index: u64) -> LogEnd {
        LogEnd { term: 2, index }
    }

    #[test]
    fn a_machine_leaves_only_if_its_changes_are_elsewhere() {
        let stopped = || OwnNode::Stopped { log_end: end(50) };
        let running = |role| OwnNode::Running { role, log_end: end(50), newest_order_age_ms: None };
        let member = |index| OtherNode::Running { role: Role::Follower, log_end: end(index) };
        let recovered = |index| OtherNode::SaysEvicted { kept: Some(end(index)) };
        let cases = [
            (running(Role::Leader), vec![], false, Need::RunningVoter),
            (running(Role::Follower), vec![member(50)], false, Need::RunningVoter),
            (OwnNode::Silent, vec![], false, Need::RunningVoter),
            (running(Role::Learner), vec![member(50)], false, Need::Copy),
            (running(Role::Learner), vec![OtherNode::Silent], false, Need::LastCopy),
            (stopped(), vec![], false, Need::LastCopy),
            (stopped(), vec![member(49), OtherNode::Silent], false, Need::LastCopy),
            (stopped(), vec![OtherNode::Silent], true, Need::Former),
            (stopped(), vec![OtherNode::SaysRemoved], false, Need::Former),
            (stopped(), vec![recovered(50)], false, Need::Former),
            (stopped(), vec![member(50), recovered(49)], true, Need::Ahead),
            (stopped(), vec![OtherNode::SaysEvicted { kept: None }], true, Need::LastCopy),
            (OwnNode::Unreadable { why: String::new() }, vec![member(50)], false, Need::LastCopy),
            (OwnNode::NoMember, vec![], false, Need::Copy),
        ];

        for (own, others, has_noted_removal, expected) in cases {
            let survey = Survey { own, others: (2..).zip(others).collect(), answering: Default::default() };
            assert_eq!(need(&survey, has_noted_removal), expected, "{survey}");
        }
    }
}
