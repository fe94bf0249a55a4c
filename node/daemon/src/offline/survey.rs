//! What this machine's node and the other members have, as the emergency commands find it before they change anything.

use std::collections::BTreeMap;
use std::fmt;
use std::path::Path;
use std::time::Duration;

use anyhow::Context;
use livedrop_config::NodeConfig;
use livedrop_consensus::copies::Items;
use livedrop_consensus::raft::{self, Answer, Identity, LogEnd, Role};
use livedrop_consensus::tls::PeerTls;
use livedrop_store::{RaftStatus, StoreError, SurvivingNode};

use super::ownership::Owner;
use crate::app::settings;

/// A node does not answer while it starts or stops, as it does right after its removal.
const RETRIES_WHILE_SILENT: u32 = 4;
const RETRY_PAUSE: Duration = Duration::from_secs(1);

/// This machine's node.
#[derive(Debug)]
pub(crate) enum OwnNode {
    Running {
        role: Role,
        log_end: LogEnd,
        newest_order_age_ms: Option<u64>,
    },
    /// A process has the data directory, but does not answer.
    Silent,
    Stopped {
        log_end: LogEnd,
    },
    /// It has never caught up, or its own log has its removal.
    NoMember,
    Unreadable {
        why: String,
    },
}

/// Another member.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum OtherNode {
    Silent,
    Running { role: Role, log_end: LogEnd },
    SaysRemoved,
    SaysEvicted { kept: Option<LogEnd> },
}

/// Displayed as one sentence for each node.
#[derive(Debug)]
pub(crate) struct Survey {
    pub own: OwnNode,
    pub others: BTreeMap<u64, OtherNode>,
    /// The peer addresses of the others that have answered.
    pub answering: BTreeMap<u64, String>,
}

impl Survey {
    /// Looks at a node that has data, and asks the members that it knows. Blocks.
    pub fn take(config: &NodeConfig, file: &Path) -> anyhow::Result<Self> {
        for _ in 0..RETRIES_WHILE_SILENT {
            let survey = Self::take_once(config, file)?;
            if !matches!(survey.own, OwnNode::Silent) {
                return Ok(survey);
            }
            std::thread::sleep(RETRY_PAUSE);
        }
        Self::take_once(config, file)
    }

    fn take_once(config: &NodeConfig, file: &Path) -> anyhow::Result<Self> {
        // A damaged identity is reported below.
        let config = &super::of_existing_node(config).unwrap_or_else(|_| config.clone());
        let own = match read_directory(config, file)? {
            Ok(status) => return Self::of_stopped(config, &status),
            Err(StoreError::InUse(_)) => return Self::of_running(config),
            Err(StoreError::CannotRecover(_)) => OwnNode::NoMember,
            Err(error) => OwnNode::Unreadable { why: error.to_string() },
        };

        let addresses = settings::initial_members(config).into_iter().map(|(id, member)| (id, member.peer));
        Self::with_others(own, config, addresses.collect())
    }

    /// The same for a node whose directory the caller has opened.
    pub fn of_stopped(config: &NodeConfig, status: &RaftStatus) -> anyhow::Result<Self> {
        let addresses = status.members.iter().map(|(id, member)| (*id, member.peer.clone()));
        let own = OwnNode::Stopped { log_end: LogEnd::of(status.last) };
        Self::with_others(own, config, addresses.collect())
    }

    /// Asks this node before the others, so that it does not seem ahead by what is written meanwhile.
    fn of_running(config: &NodeConfig) -> anyhow::Result<Self> {
        let own_address = BTreeMap::from([(config.node.id, config.peer.listen.to_string())]);
        let answer = ask(config, own_address)?.remove(&config.node.id);
        let Some(Answer::Member { status, log_end, newest_order_age_ms }) = answer else {
            return Ok(Survey { own: OwnNode::Silent, others: BTreeMap::new(), answering: BTreeMap::new() });
        };

        let addresses = status.members.iter().map(|(id, known)| (*id, known.member.peer.clone()));
        let own = OwnNode::Running { role: status.role, log_end, newest_order_age_ms };
        Self::with_others(own, config, addresses.collect())
    }

    fn with_others(own: OwnNode, config: &NodeConfig, mut addresses: BTreeMap<u64, String>) -> anyhow::Result<Self> {
        let others = ask_others(config, addresses.clone())?;
        addresses.retain(|id, _| others.get(id).is_some_and(|other| *other != OtherNode::Silent));
        Ok(Survey { own, others, answering: addresses })
    }

    /// Those of `items` that the others need and lack. `None` if none of them says what it has. Blocks.
    pub fn last_copies(&self, config: &NodeConfig, items: Items) -> anyhow::Result<Option<Items>> {
        if self.answering.is_empty() {
            return Ok(None);
        }

        let config = super::of_existing_node(config).unwrap_or_else(|_| config.clone());
        let (identity, tls) = credentials(&config)?;
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
        Ok(runtime.block_on(raft::find_last_copies(identity, tls, self.answering.clone(), items)))
    }

    pub fn is_running(&self) -> bool {
        matches!(self.own, OwnNode::Running { .. } | OwnNode::Silent)
    }
}

/// Opening the log writes files, so a thread does it as the node's user. The node could not start with files of root.
fn read_directory(config: &NodeConfig, file: &Path) -> anyhow::Result<Result<RaftStatus, StoreError>> {
    let data = &config.node.data_dir;
    let read = || {
        if let Some(owner) = Owner::find(data, Some(file)) {
            owner.assume_in_thread()?;
        }
        let opened = SurvivingNode::open(data, &super::identity(config), &settings::store(config));
        anyhow::Ok(opened.map(|node| node.status().clone()))
    };
    std::thread::scope(|scope| scope.spawn(read).join().expect("reading the directory does not panic"))
}

fn ask_others(config: &NodeConfig, mut addresses: BTreeMap<u64, String>) -> anyhow::Result<BTreeMap<u64, OtherNode>> {
    addresses.remove(&config.node.id);
    let mut answers = ask(config, addresses.clone())?;

    let mut others = BTreeMap::new();
    for id in addresses.into_keys() {
        let other = match answers.remove(&id) {
            None => OtherNode::Silent,
            Some(Answer::Member { status, log_end, .. }) => OtherNode::Running { role: status.role, log_end },
            Some(Answer::Removed) => OtherNode::SaysRemoved,
            Some(Answer::Evicted { kept }) => OtherNode::SaysEvicted { kept },
        };
        others.insert(id, other);
    }
    Ok(others)
}

fn ask(config: &NodeConfig, addresses: BTreeMap<u64, String>) -> anyhow::Result<BTreeMap<u64, Answer>> {
    let (identity, tls) = match credentials(config) {
        Ok(credentials) => credentials,
        // A machine with expired certificates or damaged files must still be able to leave.
        Err(error) => {
            eprintln!("livedropd: warning: no node can be asked: {error:#}");
            return Ok(BTreeMap::new());
        }
    };
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    Ok(runtime.block_on(raft::ask_members(identity, tls, addresses)))
}

fn credentials(config: &NodeConfig) -> anyhow::Result<(Identity, Option<PeerTls>)> {
    let incarnation = livedrop_store::read_incarnation(&config.node.data_dir)?.context("the node has no data")?;
    let identity = Identity { cluster_id: config.cluster.id.clone(), node_id: config.node.id, incarnation };
    let tls = PeerTls::from_config(config).map_err(|error| anyhow::anyhow!("{error}"))?;
    Ok((identity, tls))
}

impl fmt::Display for Survey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.own {
            OwnNode::Running { role, log_end, newest_order_age_ms } => {
                write!(f, "This node {}, and its log ends at entry {}.", activity(*role), log_end.index)?;
                if let Some(age_ms) = newest_order_age_ms {
                    let age = jiff::SignedDuration::from_secs((age_ms / 1_000) as i64);
                    write!(f, " The shop took an order {age:#} ago.")?;
                }
            }
            OwnNode::Silent => write!(f, "This node runs, but does not answer.")?,
            OwnNode::Stopped { log_end } => {
                write!(f, "This node is stopped, and its log ends at entry {}.", log_end.index)?
            }
            OwnNode::NoMember => write!(f, "This node is stopped, and its log does not list it as a member.")?,
            OwnNode::Unreadable { why } => write!(f, "This node's data cannot be read: {why}")?,
        }

        if self.others.is_empty() && matches!(self.own, OwnNode::Running { .. } | OwnNode::Stopped { .. }) {
            write!(f, "\nIt is the only member of its cluster.")?;
        }
        for (id, other) in &self.others {
            write!(f, "\nNode {id} ")?;
            match other {
                OtherNode::Silent => write!(f, "does not answer.")?,
                OtherNode::Running { role, log_end } => {
                    write!(f, "{}, and its log ends at entry {}.", activity(*role), log_end.index)?
                }
                OtherNode::SaysRemoved => write!(f, "says that this node was removed.")?,
                OtherNode::SaysEvicted { kept: None } => {
                    write!(f, "says that the shop was recovered without this node.")?
                }
                OtherNode::SaysEvicted { kept: Some(kept) } => {
                    write!(f, "says that the shop was recovered without this node, as of entry {}.", kept.index)?;
                }
            }
        }
        Ok(())
    }
}

fn activity(role: Role) -> &'static str {
    match role {
        Role::Leader => "leads",
        Role::Follower | Role::Candidate => "runs as a voter",
        Role::Learner => "runs as a learner",
        Role::Stopped => "is stopping",
    }
}
