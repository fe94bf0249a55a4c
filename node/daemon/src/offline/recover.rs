//! `livedropd recover`: continues with a single survivor after the permanent loss of the majority.

use std::io::{BufRead, IsTerminal, Write};
use std::path::Path;

use anyhow::{Context, bail};
use livedrop_config::NodeConfig;
use livedrop_store::types::LogId;
use livedrop_store::{RaftStatus, StoreError, SurvivingNode};

use super::survey::{OtherNode, Survey};
use crate::app;
use crate::init::layout::PACKAGE_DATA_DIR;
use livedrop_consensus::clock;
use livedrop_consensus::raft::LogEnd;

/// Prints what the directory holds and what may be lost, asks for confirmation unless `yes`, then makes the node the
/// only member of its cluster. Blocks. Returns whether it was done.
pub fn recover(config: &NodeConfig, yes: bool, to: &mut impl Write) -> anyhow::Result<bool> {
    if livedrop_store::read_identity(&config.node.data_dir)?.is_none() {
        let why = format!(
            "{} is not the data directory of a node, so there is nothing to recover; name the directory with --data-dir. A \
             node that joined later uses the one in the command that `livedropctl member add` printed",
            config.node.data_dir.display()
        );
        return Err(StoreError::CannotRecover(why).into());
    }
    super::ownership::require_readable(&config.node.data_dir)?;
    let config = &super::of_existing_node(config)?;
    let survivor = SurvivingNode::open(&config.node.data_dir, &super::identity(config), &app::settings::store(config))?;
    let status = survivor.status().clone();

    let survey = Survey::of_stopped(config, &status)?;
    writeln!(to, "{survey}\n")?;
    require_best_survivor(&status, &survey)?;

    print_plan(config, &status, to).context("writing to standard output")?;
    if !yes && !confirm(to)? {
        writeln!(to, "\nNothing was changed. Add --yes when the other members are permanently lost.")?;
        return Ok(false);
    }
    if !yes {
        // A member may have returned while the question waited.
        require_best_survivor(&status, &Survey::of_stopped(config, &status)?)?;
    }

    let last = survivor.recover(clock::now())?;
    let others = other_nodes(config, &status);
    writeln!(to, "\nNode {} is the only member now, as of entry {}. Start it as before.", config.node.id, last.index)?;
    if !others.is_empty() {
        writeln!(to, "{others} can never return: new nodes join with new ids (`livedropctl member invite` or `add`).")?;
    }
    print_next_steps(config, &status, to).context("writing to standard output")?;
    Ok(true)
}

/// Fails if the cluster lives on without this node, or if a member that answers has more of the log.
fn require_best_survivor(status: &RaftStatus, survey: &Survey) -> anyhow::Result<()> {
    let mut best = None;
    let mut latest = LogEnd::of(status.last);
    let mut running_voters = 0;
    for (id, other) in &survey.others {
        match *other {
            OtherNode::Silent => {}
            OtherNode::SaysRemoved | OtherNode::SaysEvicted { .. } => {
                bail!("the shop has continued on node {id}, so this would open a second one. Nothing was changed");
            }
            OtherNode::Running { log_end, .. } => {
                if status.voters.contains(id) {
                    running_voters += 1;
                }
                if log_end.is_ahead_of(latest) {
                    best = Some(id);
                    latest = log_end;
                }
            }
        }
    }

    if 2 * running_voters > status.voters.len() {
        bail!("a majority of the voters runs, so start this node again or replace it. Nothing was changed");
    }
    if let Some(id) = best {
        bail!(
            "node {id} has changes that this node lacks, up to entry {}. Stop node {id}, and run `livedropd recover` \
             there instead; a learner can be recovered too. Nothing was changed",
            latest.index
        );
    }
    Ok(())
}

/// The steps of "A majority is permanently lost" in `troubleshoot.md`.
fn print_next_steps(config: &NodeConfig, status: &RaftStatus, to: &mut impl Write) -> std::io::Result<()> {
    let sudo = if config.node.data_dir == Path::new(PACKAGE_DATA_DIR) { "sudo " } else { "" };
    let last = status.last.map_or(0, |id| id.index);
    writeln!(to, "\nAll changes after entry {last} are undone. Next:")?;
    writeln!(to, "1. Drops whose start is still ahead open on time. The others stay paused, because their units may")?;
    writeln!(to, "   have been sold without this node. Before any drop opens or is resumed, settle what this lists:")?;
    writeln!(to, "     {sudo}livedropctl payments audit")?;
    writeln!(to, "2. Repeat the latest payouts that were recorded, takedowns, and changes of accounts and keys.")?;
    writeln!(to, "3. Ask creators to check their latest shipments. Then they resume their drops, and resume or end")?;
    writeln!(to, "   their discount codes, which may have been ended or used up without this node.")?;
    writeln!(to, "4. End the reminder:")?;
    writeln!(to, "     {sudo}livedropctl doctor --dismiss-restore")
}

fn print_plan(config: &NodeConfig, status: &RaftStatus, to: &mut impl Write) -> std::io::Result<()> {
    let index = |id: Option<LogId>| id.map_or("none".to_owned(), |id| id.index.to_string());
    let of = |id: Option<LogId>| id.map_or(0, |id| id.index);
    let (last, committed) = (of(status.last), of(status.committed));
    let voters: Vec<String> = status.voters.iter().map(u64::to_string).collect();
    writeln!(to, "Node {} of cluster {}, in {}:", config.node.id, config.cluster.id, config.node.data_dir.display())?;
    writeln!(to, "  term                    {}, voted for node {}", status.term, status.voted_for)?;
    writeln!(to, "  last log entry          {}", index(status.last))?;
    writeln!(to, "  known to be committed   {}", index(status.committed))?;
    writeln!(to, "  voters                  {}\n", voters.join(", "))?;
    writeln!(to, "What recovering means:")?;
    writeln!(
        to,
        "  - All writes that a majority without this node acknowledged after entry {} are lost.",
        index(status.last)
    )?;
    writeln!(to, "    This node cannot tell how many there are.")?;
    if last > committed {
        writeln!(to, "  - Entries after {committed} are kept, although this node does not know whether they were")?;
        writeln!(to, "    acknowledged: buyers may find orders for which they never got a response.")?;
    }
    writeln!(
        to,
        "  - A member that does not answer may have more, also a learner. If you can, start it and repeat this."
    )?;
    writeln!(
        to,
        "  - If the latest backup in `livedrop-backup list` has an index above {last}, restore it instead: it has more."
    )?;
    writeln!(to, "  - Drops are paused until their creators resume them.")?;
    writeln!(to, "  - Receipts get a new suffix, so that no number is given twice.")?;
    let others = other_nodes(config, status);
    if !others.is_empty() {
        writeln!(to, "  - {others} must never be started again with the existing data. Two clusters would")?;
        writeln!(to, "    sell the same units; this node rejects them.")?;
    }
    Ok(())
}

fn other_nodes(config: &NodeConfig, status: &RaftStatus) -> String {
    let others: Vec<String> = status.members.keys().filter(|id| **id != config.node.id).map(u64::to_string).collect();
    match others.len() {
        0 => String::new(),
        1 => format!("Node {}", others[0]),
        _ => format!("Nodes {}", others.join(", ")),
    }
}

/// Only "yes" typed at a terminal confirms.
fn confirm(to: &mut impl Write) -> anyhow::Result<bool> {
    let stdin = std::io::stdin();
    if !stdin.is_terminal() {
        return Ok(false);
    }
    write!(to, "\nType \"yes\" to continue: ")?;
    to.flush()?;
    let mut answer = String::new();
    stdin.lock().read_line(&mut answer)?;
    Ok(answer.trim() == "yes")
}

#[cfg(test)]
mod tests {
    use livedrop_config::Flags;
    use livedrop_store::{Identity, Options};

    use super::*;

    #[test]
    fn a_node_that_joined_its_cluster_is_known_by_its_directory() {
        let directory = tempfile::tempdir().unwrap();
        let path = directory.path();
        let identity = Identity { cluster_id: "shop".into(), node_id: 4 };
        drop(livedrop_store::open(path, &identity, Options { ballast_bytes: 0, ..Options::default() }).unwrap());
        let refusal = |more: &str| {
            let text = format!("[node]\ndata_dir = {path:?}\n[cluster]\njoin = [\"10.0.0.1:9090\"]\n{more}");
            let config = NodeConfig::parse(Some(("shop.toml", &text)), std::iter::empty(), Flags::default()).unwrap();
            recover(&config, true, &mut std::io::sink()).unwrap_err().to_string()
        };
        // This one has received no log yet.
        assert!(refusal("").contains("no record of node 4 as a member"), "{}", refusal(""));
        let other = refusal("id = \"other\"\n");
        assert!(other.contains("shop") && other.contains("other"), "{other}");
    }
}
