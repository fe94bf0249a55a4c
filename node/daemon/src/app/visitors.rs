//! Lets the visitors of a node go when it cannot sell. `docs/developers/design/visitors.md` has the reasons.

use std::time::Duration;

use livedrop_api::AppState;
use livedrop_workers::ready_nodes::ReadyNodes;
use tokio::sync::watch;
use tokio::time::{Instant, sleep};

const CHECK_INTERVAL: Duration = Duration::from_millis(250);
/// How long the checks must fail. They begin to fail three seconds after a cut, and this outlasts most elections.
const PATIENCE: Duration = Duration::from_secs(2);
const SEARCH_INTERVAL: Duration = Duration::from_secs(1);
/// How long it counts that another node was ready, so that one lost response does not bring the visitors back.
const FOUND_FOR: Duration = Duration::from_secs(4);

/// What a node can do for visitors. With each step down this list, it ends its streams and connections.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Reception {
    Selling,
    /// It cannot sell, and knows of no node that can. Visitors who come back may stay.
    CatalogueOnly,
    /// It cannot sell, but another node can. Visitors are refused.
    CutOff,
}

pub(super) struct VisitorWatch {
    pub state: AppState,
    pub ready_nodes: ReadyNodes,
    pub reception: watch::Sender<Reception>,
}

impl VisitorWatch {
    /// Runs until it is dropped.
    pub async fn run(self) {
        loop {
            self.wait_until_unable_to_sell().await;
            tokio::select! {
                () = self.follow_other_nodes() => {}
                () = self.wait_until_able_to_sell() => {}
            }
            self.change_to(Reception::Selling);
        }
    }

    /// A node that fails the other checks still completes purchases. One that makes no progress keeps its visitors while
    /// no other node is fit, since all disks can hang at once, and the others may be about to notice that too.
    fn can_sell(&self) -> bool {
        let backend = &self.state.backend;
        let is_decisive = |name: &str| match name {
            "leader" | "quorum" | "stalls" => true,
            "progress" => backend.is_another_node_fit(),
            _ => false,
        };
        !backend.checks().iter().any(|check| check.problem.is_some() && is_decisive(check.name))
    }

    async fn wait_until_unable_to_sell(&self) {
        // Checks are counted instead of the time, so that a process that was paused gets its chance to reach the leader.
        let mut failed_for = Duration::ZERO;
        while failed_for < PATIENCE {
            sleep(CHECK_INTERVAL).await;
            failed_for = if self.can_sell() { Duration::ZERO } else { failed_for + CHECK_INTERVAL };
        }
    }

    async fn wait_until_able_to_sell(&self) {
        while !self.can_sell() {
            sleep(CHECK_INTERVAL).await;
        }
    }

    async fn follow_other_nodes(&self) {
        let own_id = self.state.node_id.to_string();
        let mut found_at = None;
        loop {
            let members = self.state.backend.cluster().nodes;
            let urls: Vec<String> =
                members.into_iter().filter(|node| node.id != own_id).map(|node| node.http).collect();
            if self.ready_nodes.find_any(&urls).await {
                found_at = Some(Instant::now());
            }

            let another_sells = found_at.is_some_and(|at| at.elapsed() < FOUND_FOR);
            self.change_to(if another_sells { Reception::CutOff } else { Reception::CatalogueOnly });
            sleep(SEARCH_INTERVAL).await;
        }
    }

    fn change_to(&self, next: Reception) {
        let before = *self.reception.borrow();
        if next == before {
            return;
        }

        match next {
            Reception::Selling => tracing::info!("this node can sell, and takes visitors"),
            Reception::CatalogueOnly => tracing::warn!("this node cannot sell, and finds no other node that is ready"),
            Reception::CutOff => tracing::warn!("this node cannot sell, and leaves its visitors to the ready nodes"),
        }

        self.reception.send_replace(next);
        self.state.event_hub.set_cut_off(next == Reception::CutOff);
        if next > before {
            self.state.event_hub.end_client_streams();
        }
    }
}
