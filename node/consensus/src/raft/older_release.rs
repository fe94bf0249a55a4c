//! Stops a node that finds a member of a release which it cannot run beside.
//!
//! Such a member does not support [`OLDEST_SERVED`], so this node would never serve. The members are asked before a new
//! node enters the cluster, before consensus starts, and afterwards for those that were down. Once any member has a state
//! that is served, an old binary is only a stray that cannot apply the log, and it stops nobody.

use std::collections::BTreeMap;
use std::time::Duration;

use futures_util::future::{BoxFuture, join_all};
use livedrop_domain::storage::state_version::OLDEST_SERVED;
use livedrop_proto::admin as admin_pb;
use livedrop_proto::join::LookResponse;
use livedrop_store::types::Member;
use tokio::time::{Instant, sleep, timeout};

use super::consensus::Consensus;
use super::peers::Peers;
use super::{release_0_8, status};
use crate::upgrade;

/// The first release that supports [`OLDEST_SERVED`].
const PREVIOUS_RELEASE: &str = "0.8.0";
/// How long an older member may go on responding. Machines that are restarted together are some seconds apart.
const PATIENCE: Duration = Duration::from_secs(15);
const POLL_INTERVAL: Duration = Duration::from_millis(500);
/// Timeout of one call.
const ANSWER_TIMEOUT: Duration = Duration::from_secs(2);

/// A member runs a release that this one cannot run beside.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error(
    "the member at {address} runs a release older than {PREVIOUS_RELEASE}, which this version cannot run beside. Either \
     upgrade all nodes to {PREVIOUS_RELEASE} first, one at a time, or stop all nodes and then start this version on all \
     of them. The data was not upgraded, so the older release can still open it"
)]
pub struct OlderMember {
    /// The address of its peer port.
    pub address: String,
}

/// What a member says about its versions.
struct Versions {
    address: String,
    /// The newest state version that its program supports.
    supported: u32,
    has_served_state: bool,
}

/// Checks the leader's response to a node that is invited, but has not entered the cluster.
///
/// That node must not ask the members for their status: one that is alone takes the call of an unregistered node for a sign
/// that it has lost its data (`lone_node.rs`). An older follower is therefore only found after entering.
pub(super) fn check_before_joining(invitation: &LookResponse) -> Result<(), OlderMember> {
    if invitation.active_state_version.is_some() {
        return Ok(());
    }
    Err(OlderMember { address: invitation.peers.join(" or ") })
}

/// Checks the members before this node votes or takes an entry. Those that do not respond are not waited for.
pub(super) async fn check_before_start(peers: &Peers, members: &BTreeMap<u64, Member>) -> Result<(), OlderMember> {
    wait_until_none_is_older(PATIENCE, || ask_members(peers, members)).await
}

impl Consensus {
    /// Returns when an older member has appeared since the start. Never returns once the state is served.
    pub fn wait_for_older_member(&self) -> BoxFuture<'_, OlderMember> {
        Box::pin(async move {
            tokio::select! {
                biased;
                () = upgrade::wait_until_served(self.reader()) => std::future::pending().await,
                older = self.find_older_member() => older,
            }
        })
    }

    async fn find_older_member(&self) -> OlderMember {
        let ask = || async { ask_members(&self.0.peers, &self.members()).await };
        loop {
            sleep(POLL_INTERVAL).await;
            let Err(older) = wait_until_none_is_older(PATIENCE, ask).await else { continue };

            // A node that is still replaying does not know yet which version its cluster has.
            if let Ok(index) = self.read_index(Instant::now() + ANSWER_TIMEOUT).await {
                self.reader().wait_applied(index).await;
            }
            if !upgrade::is_served(self.reader()) {
                return older;
            }
        }
    }
}

/// Asks until no older member responds. Fails if one still does after `patience`.
async fn wait_until_none_is_older<F>(patience: Duration, ask: impl Fn() -> F) -> Result<(), OlderMember>
where
    F: Future<Output = Vec<Versions>>,
{
    let deadline = Instant::now() + patience;
    let mut is_logged = false;
    while let Some(older) = older_member(ask().await) {
        if Instant::now() >= deadline {
            return Err(older);
        }

        if !is_logged {
            tracing::warn!(
                member = older.address,
                "waiting for a member that is older than {PREVIOUS_RELEASE} to stop"
            );
            is_logged = true;
        }
        sleep(POLL_INTERVAL).await;
    }
    Ok(())
}

fn older_member(members: Vec<Versions>) -> Option<OlderMember> {
    if members.iter().any(|member| member.has_served_state) {
        return None;
    }

    let older = members.into_iter().find(|member| member.supported < OLDEST_SERVED)?;
    Some(OlderMember { address: older.address })
}

/// The versions of the other members that respond.
async fn ask_members(peers: &Peers, members: &BTreeMap<u64, Member>) -> Vec<Versions> {
    let own = peers.identity().node_id;
    let mut calls = Vec::new();
    for (id, member) in members {
        if *id != own {
            calls.push(ask_member(peers, *id, &member.peer));
        }
    }

    join_all(calls).await.into_iter().flatten().collect()
}

async fn ask_member(peers: &Peers, id: u64, address: &str) -> Option<Versions> {
    let mut client = peers.link(id, address).ok()?.admin();
    let response = timeout(ANSWER_TIMEOUT, client.status(admin_pb::StatusRequest {})).await.ok()?.ok()?;

    let status = release_0_8::message(response);
    let has_served_state = status.active_state_version.is_some_and(|version| version >= OLDEST_SERVED);
    let supported = status::from_pb(status).state_version;
    Some(Versions { address: address.to_owned(), supported, has_served_state })
}

#[cfg(test)]
mod tests {
    use std::cell::RefCell;

    use livedrop_domain::storage::state_version::LATEST;

    use super::*;

    const TOO_OLD: u32 = OLDEST_SERVED - 1;

    fn member(address: &str, supported: u32) -> Versions {
        Versions { address: address.to_owned(), supported, has_served_state: false }
    }

    #[tokio::test]
    async fn a_member_that_stays_on_an_older_release_is_named_with_advice() {
        let ask = || async { vec![member("two:9090", OLDEST_SERVED), member("three:9090", TOO_OLD)] };
        let advice = wait_until_none_is_older(Duration::ZERO, ask).await.expect_err("the node stops").to_string();
        for words in ["three:9090", "upgrade all nodes to 0.8.0 first", "stop all nodes"] {
            assert!(advice.contains(words), "{advice}");
        }
    }

    #[tokio::test]
    async fn a_member_that_is_restarted_a_moment_later_is_waited_for() {
        let answers = RefCell::new([TOO_OLD, LATEST].into_iter());
        let ask = || async { vec![member("two:9090", answers.borrow_mut().next().expect("it is asked twice"))] };
        assert_eq!(wait_until_none_is_older(PATIENCE, ask).await, Ok(()));
        assert_eq!(answers.borrow().len(), 0, "the node must not take part before the restart");
    }

    #[test]
    fn the_previous_release_and_silent_members_stop_nobody() {
        assert_eq!(older_member(vec![member("two:9090", OLDEST_SERVED)]), None);
        assert_eq!(older_member(Vec::new()), None);
    }

    #[test]
    fn a_stray_old_binary_stops_nobody_in_a_cluster_that_is_served() {
        let upgraded = Versions { has_served_state: true, ..member("three:9090", LATEST) };
        assert_eq!(older_member(vec![member("two:9090", TOO_OLD), upgraded]), None);
    }

    #[test]
    fn a_new_node_does_not_enter_a_cluster_whose_leader_names_no_state_version() {
        let mut invitation = LookResponse { peers: vec!["one:9090".to_owned()], ..LookResponse::default() };
        assert_eq!(check_before_joining(&invitation), Err(OlderMember { address: "one:9090".to_owned() }));

        invitation.active_state_version = Some(OLDEST_SERVED);
        assert_eq!(check_before_joining(&invitation), Ok(()));
    }
}
