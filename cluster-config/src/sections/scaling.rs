//! `[scaling]`: how many nodes a crowd needs.

use crate::parser::section;
use crate::value::{Boolean, count, seconds};

section! {
    /// How the cluster estimates the nodes that the next hour needs, which it publishes as livedrop_nodes_needed and
    /// livedrop_learners_needed. Except for leave_on_stop and slot, this section must be the same on every node.
    Scaling = "scaling", own {
        /// The visitors that one node serves at an opening. At most half of a node's limit of streams counts, so that
        /// the others can take the visitors of a lost node. From a tenth of this number on, a node that has more than
        /// its share of the streams lets some reconnect.
        visitors_per_node: u64 = 10_000, count("visitors", 1..=1_000_000);
        /// The share of a creator's followers who are expected at an opening, unless more have entered it.
        follower_percent: u64 = 25, count("percent", 0..=100);
        /// The most learners that the cluster asks for, however many visitors it expects.
        learners_max: u64 = 5, count("learners", 0..=100);
        /// How long the estimate stays at its peak after the crowd has gone.
        linger_seconds: u64 = 900, seconds(1..=86_400);
        /// Whether a learner removes itself from the cluster when it is stopped. It then cannot start again, so this is
        /// for machines and pods that an autoscaler deletes. Voters ignore it.
        leave_on_stop: bool = false, Boolean;
        /// The slot in which livedrop-learners has started this machine, or 0. `livedropd join` sets it, so that the
        /// autoscaler of any voter can stop the machine again.
        slot: u64 = 0, count("slots", 0..=1_000);
    }
}
