//! Offline commands on a data directory. They are in this program because they need the node's configuration and
//! storage engine; livedropctl only talks to running nodes.

mod kept_pictures;
pub(crate) mod new_machine;
pub(crate) mod ownership;
mod recover;
pub(crate) mod rehearse;
mod restore;
pub(crate) mod saved_config;
pub(crate) mod survey;
mod used_machine;

pub use self::recover::recover;
pub use self::restore::{RestoreArgs, restore};

use livedrop_config::NodeConfig;
use livedrop_store::{Identity, StoreError};

fn identity(config: &NodeConfig) -> Identity {
    Identity { cluster_id: config.cluster.id.clone(), node_id: config.node.id }
}

/// The configuration of an existing node. That of one which joined its cluster need not have its identity, which is in
/// the data directory.
pub(crate) fn of_existing_node(config: &NodeConfig) -> Result<NodeConfig, StoreError> {
    let mut config = config.clone();
    if config.cluster.is_joining()
        && let Some(owner) = livedrop_store::read_identity(&config.node.data_dir)?
    {
        let Identity { cluster_id, node_id } = identity(&config);
        let cluster_id = if cluster_id.is_empty() { owner.cluster_id } else { cluster_id };
        config.set_identity(cluster_id, if node_id == 0 { owner.node_id } else { node_id });
    }
    Ok(config)
}
