//! Before a member is removed, gives the remaining voters every picture and address key.
//!
//! A copy counts only where a node says that it is intact on its disk. The removal is refused if something that no
//! remaining voter has is on the leaving node, or may be. What that node lacks too is lost already, and stops nothing.

use std::collections::BTreeSet;
use std::time::Duration;

use bytes::Bytes;
use futures_util::future::join_all;
use livedrop_blob_store::address_keys::KeyName;
use livedrop_blob_store::pictures::PicturePeers;
use livedrop_domain::PictureId;
use livedrop_domain::catalogue::pictures;
use tokio::time::{Instant, sleep, timeout};
use tonic::Status;

use super::progress::ProgressSender;
use super::quorum::is_up;
use super::{Members, not_leader};
use crate::copies::{self, Items};
use crate::raft::{CHECKED_MAX, LastCopies, NeededPicture};

/// A node may be starting, or a new leader may not have heard from it yet.
const ROUNDS_MAX: u32 = 3;
const ROUND_PAUSE: Duration = Duration::from_secs(1);
const REPORT_INTERVAL: Duration = Duration::from_secs(2);
/// The time limit for the leader's own disk, which may hang like any other.
const OWN_DISK_TIMEOUT: Duration = Duration::from_secs(20);

/// The removal of one node.
pub struct Departure {
    leaving: u64,
    /// The learner that becomes a voter in the same change.
    successor: Option<u64>,
    last_copies: LastCopies,
    /// The remaining voters for which the work is done.
    supplied: Option<BTreeSet<u64>>,
}

impl Departure {
    pub fn new(leaving: u64, successor: Option<u64>, last_copies: LastCopies) -> Self {
        Departure { leaving, successor, last_copies, supplied: None }
    }

    /// Copying can take long, so call this first without the lock. Call it again with the lock: it then works only if the
    /// voters have changed.
    ///
    /// Errors: `DATA_LOSS`, with what would be lost.
    pub async fn secure_copies(&mut self, members: &Members, progress: &ProgressSender<'_>) -> Result<(), Status> {
        let leaving = self.leaving;
        let membership = members.consensus.membership();
        let voters: BTreeSet<u64> =
            membership.voters.iter().copied().filter(|id| *id != leaving).chain(self.successor).collect();
        if !membership.nodes.contains_key(&leaving) || self.supplied.as_ref() == Some(&voters) {
            return Ok(());
        }

        let mut rounds = 1;
        let danger = loop {
            let danger = Round::new(members, progress, leaving, &voters).run().await?;
            if danger.is_none() || rounds == ROUNDS_MAX {
                break danger;
            }
            rounds += 1;
            sleep(ROUND_PAUSE).await;
        };

        match (danger, self.last_copies) {
            (None, _) => {}
            (Some(danger), LastCopies::Abandon) => progress.step(leaving, format!("{danger}; going on, as told")).await,
            (Some(danger), LastCopies::Keep) => {
                return Err(Status::data_loss(format!(
                    "{danger}. Bring the nodes up, or restore what is missing as `livedropctl doctor` says. \
                     `livedropctl member remove {leaving} --abandon` accepts the loss"
                )));
            }
        }
        self.supplied = Some(voters);
        Ok(())
    }
}

/// One attempt. A node that fails is not tried again in it, since each try may take until a timeout.
struct Round<'a> {
    members: &'a Members,
    progress: &'a ProgressSender<'a>,
    own: u64,
    leaving: u64,
    /// The remaining voters. This node is the first, since asking it costs least.
    voters: Vec<u64>,
    /// A learner counted towards no majority, so without it one copy of a picture is as good as before.
    is_one_copy_enough: bool,
    responding: BTreeSet<u64>,
    /// The voters that have failed to store a copy.
    refusing: BTreeSet<u64>,
    copied: usize,
    reported_at: Instant,
}

impl<'a> Round<'a> {
    fn new(members: &'a Members, progress: &'a ProgressSender<'a>, leaving: u64, voters: &BTreeSet<u64>) -> Self {
        let status = members.consensus.status();
        let mut voters = Vec::from_iter(voters.iter().copied());
        voters.sort_by_key(|id| *id != status.node_id);

        let responding = status.members.keys().copied().filter(|id| is_up(&status, *id, members.settings.alive_within));
        Round {
            members,
            progress,
            own: status.node_id,
            leaving,
            voters,
            is_one_copy_enough: status.members.get(&leaving).is_some_and(|member| !member.voter),
            responding: responding.collect(),
            refusing: BTreeSet::new(),
            copied: 0,
            reported_at: Instant::now(),
        }
    }

    /// Says what the removal would lose, if anything.
    async fn run(mut self) -> Result<Option<String>, Status> {
        let keys = self.secure_keys().await?;
        let pictures = self.secure_pictures().await?;
        let endangered = Items { pictures, keys };

        let leaving = self.leaving;
        if self.copied > 0 {
            self.progress.step(leaving, format!("pictures copied to the remaining voters: {}", self.copied)).await;
        }
        for node in &self.refusing {
            self.progress.step(leaving, format!("node {node} has not stored its copies; check its disk")).await;
        }

        if endangered.is_empty() {
            return Ok(None);
        }
        let holder = if self.responding.contains(&leaving) { "has" } else { "does not respond, and may have" };
        Ok(Some(format!(
            "node {leaving} {holder} the last copy of {endangered}, which no remaining voter that responds has stored"
        )))
    }

    /// Returns the keys that are in danger.
    async fn secure_keys(&self) -> Result<Vec<KeyName>, Status> {
        // The first exchange collects the keys of all nodes here, and the second one hands them out.
        let everybody = Vec::from_iter(self.responding.iter().copied());
        let collected = join_all(everybody.iter().map(async |node| (*node, self.exchange_keys(*node).await))).await;
        let of_leaving = collected.into_iter().find(|(node, _)| *node == self.leaving).and_then(|(_, names)| names);

        let voters = self.responding_voters();
        let stored = join_all(voters.iter().map(|node| self.exchange_keys(*node))).await;
        let stored: BTreeSet<KeyName> = stored.into_iter().flatten().flatten().collect();
        if of_leaving.as_ref().is_some_and(|names| names.is_subset(&stored)) {
            return Ok(Vec::new());
        }

        let needed = copies::needed_keys(&self.members.reader).await;
        let needed = needed.map_err(|error| Status::internal(error.to_string()))?;
        let may_be_on_leaving = |name: &KeyName| of_leaving.as_ref().is_none_or(|names| names.contains(name));
        Ok(needed.difference(&stored).copied().filter(may_be_on_leaving).collect())
    }

    /// Returns the keys that the node has on its disk afterwards.
    async fn exchange_keys(&self, node: u64) -> Option<BTreeSet<KeyName>> {
        let keys = &self.members.address_keys;
        let exchange = async {
            if node == self.own {
                return keys.merge(String::new()).await.map(|_| Some(keys.names()));
            }
            keys.exchange_with(node).await
        };
        let exchanged = timeout(OWN_DISK_TIMEOUT, exchange).await.ok()?;
        exchanged.inspect_err(|error| tracing::error!(%error, "the address keys cannot be written")).ok()?
    }

    /// Returns the pictures that are in danger.
    async fn secure_pictures(&mut self) -> Result<Vec<PictureId>, Status> {
        let mut endangered = Vec::new();
        let mut after = None;
        let mut checked = 0;
        loop {
            let leadership = self.members.consensus.leadership().borrow().clone();
            if !leadership.is_leader {
                return Err(not_leader(leadership.leader));
            }
            let rows = self.members.read(|view| pictures::list(view, after, CHECKED_MAX))?;
            let Some(last) = rows.last() else { return Ok(endangered) };
            after = Some(last.id);

            let page: Vec<NeededPicture> = rows.iter().filter_map(NeededPicture::of).collect();
            let holdings = self.ask_voters(&page).await;
            for picture in page {
                let holders = holdings.iter().filter(|(_, intact)| intact.contains(&picture.id));
                if self.secure_picture(picture, holders.map(|(node, _)| *node).collect()).await == Safety::Endangered {
                    endangered.push(picture.id);
                }
                checked += 1;
                self.report(checked).await;
            }
        }
    }

    /// Which of these pictures each voter has.
    async fn ask_voters(&mut self, page: &[NeededPicture]) -> Vec<(u64, BTreeSet<PictureId>)> {
        let mut holdings = Vec::new();
        let mut asked = page.to_vec();
        for node in self.responding_voters() {
            if asked.is_empty() {
                break;
            }
            let Some(intact) = self.intact_pictures(node, &asked).await else {
                self.responding.remove(&node);
                continue;
            };
            if self.is_one_copy_enough {
                asked.retain(|picture| !intact.contains(&picture.id));
            }
            holdings.push((node, intact));
        }
        holdings
    }

    /// Gives a picture to the voters that are not among its `holders`.
    async fn secure_picture(&mut self, picture: NeededPicture, holders: Vec<u64>) -> Safety {
        let mut lacking = self.responding_voters();
        lacking.retain(|node| !holders.contains(node) && !self.refusing.contains(node));
        let mut is_stored = !holders.is_empty();
        if is_stored && (lacking.is_empty() || self.is_one_copy_enough) {
            return Safety::Stored;
        }

        let learners = self.responding.iter().filter(|node| **node != self.leaving && !self.voters.contains(node));
        let sources: Vec<u64> = holders.iter().chain([&self.leaving]).chain(learners).copied().collect();
        let found = self.load(picture, sources).await;
        if let Some((_, content)) = &found {
            let results = join_all(lacking.iter().map(|node| self.store(*node, picture.id, content.clone()))).await;
            self.refusing.extend(lacking.iter().zip(&results).filter(|(_, has)| !**has).map(|(node, _)| *node));
            if results.contains(&true) {
                self.copied += 1;
                is_stored = true;
            }
        }

        if is_stored {
            return Safety::Stored;
        }
        let is_on_leaving = found.is_some_and(|(source, _)| source == self.leaving);
        if is_on_leaving || !self.responding.contains(&self.leaving) { Safety::Endangered } else { Safety::Unaffected }
    }

    /// The first of the `sources` that has the picture, and the content.
    async fn load(&mut self, picture: NeededPicture, sources: Vec<u64>) -> Option<(u64, Bytes)> {
        for node in sources {
            if !self.responding.contains(&node) {
                continue;
            }
            let Some(found) = self.find(node, picture.id).await else {
                self.responding.remove(&node);
                continue;
            };
            if let Some(content) = found.filter(|content| blake3::hash(content) == picture.hash) {
                return Some((node, content));
            }
        }
        None
    }

    async fn intact_pictures(&self, node: u64, pictures: &[NeededPicture]) -> Option<BTreeSet<PictureId>> {
        if node != self.own {
            return self.members.consensus.intact_pictures(node, pictures).await;
        }

        let mut intact = BTreeSet::new();
        for picture in pictures {
            if timeout(OWN_DISK_TIMEOUT, self.members.pictures.is_intact(picture.id, picture.hash)).await.ok()? {
                intact.insert(picture.id);
            }
        }
        Some(intact)
    }

    /// `None`: no response. `Some(None)`: the node lacks it.
    async fn find(&self, node: u64, id: PictureId) -> Option<Option<Bytes>> {
        if node == self.own {
            return timeout(OWN_DISK_TIMEOUT, self.members.pictures.read_all(id)).await.ok()?.ok();
        }
        self.members.consensus.find(node, id).await
    }

    async fn store(&self, node: u64, id: PictureId, content: Bytes) -> bool {
        if node == self.own {
            return matches!(timeout(OWN_DISK_TIMEOUT, self.members.pictures.write(id, content)).await, Ok(Ok(())));
        }
        self.members.consensus.store(node, id, content).await
    }

    fn responding_voters(&self) -> Vec<u64> {
        self.voters.iter().copied().filter(|node| self.responding.contains(node)).collect()
    }

    async fn report(&mut self, checked: usize) {
        if self.reported_at.elapsed() < REPORT_INTERVAL {
            return;
        }
        self.reported_at = Instant::now();
        let text = format!("giving the remaining voters all pictures: {checked} checked, {} copied", self.copied);
        self.progress.step(self.leaving, text).await;
    }
}

/// What the removal means for a picture.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Safety {
    /// A remaining voter has it.
    Stored,
    /// None has it, but neither does the leaving node.
    Unaffected,
    Endangered,
}
