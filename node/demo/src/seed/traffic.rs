//! Simulated buyers, so that the demo shows activity: a purchase every two to four seconds, sometimes a declined card
//! or a new follower. They rest during a rush, so that the shop's figures are those of the rush.

use std::path::PathBuf;
use std::time::Duration;

use livedrop_proto::rest::drops::DropStatus;
use tokio::time::{Instant, sleep};

use super::accounts::BUYERS;
use super::api::{Api, SignedIn};
use super::catalogue::{ALWAYS_ON_SALE, CREATORS};
use crate::plan::Plan;
use crate::rush;

/// Access tokens are valid for 15 minutes.
const SESSION_LIFETIME: Duration = Duration::from_secs(600);
/// The documentation buys from the same drop, so it is restocked before it sells out.
const RESTOCK_BELOW: u64 = 5;
const RESTOCK_UNITS: u64 = 30;

struct SimulatedBuyers {
    /// All nodes, used in turn.
    nodes: Vec<Api>,
    buyers: Vec<SignedIn>,
    /// The creators, Nora first.
    creators: Vec<SignedIn>,
    turn: usize,
}

/// Runs as long as the demo. Errors (a killed node, a sold-out drop) are ignored; the next turn tries again.
pub(crate) async fn run(addresses: Vec<String>, directory: PathBuf) {
    let mut turn = 0;
    loop {
        if let Ok(mut buyers) = SimulatedBuyers::sign_in(&addresses, turn).await {
            let since = Instant::now();
            while since.elapsed() < SESSION_LIFETIME {
                sleep(Duration::from_millis(2_000 + buyers.random_below(2_000))).await;
                if !rush::is_running(&directory) {
                    let _next_time = buyers.take_turn().await;
                }
            }
            turn = buyers.turn;
        }
        turn += 1;
        sleep(Duration::from_secs(1)).await;
    }
}

/// The client addresses of all nodes.
pub(crate) fn addresses(plan: &Plan) -> Vec<String> {
    plan.nodes.iter().map(|node| node.own_member().http.clone()).collect()
}

impl SimulatedBuyers {
    /// Starts with another node each time, in case one is down.
    async fn sign_in(addresses: &[String], turn: usize) -> anyhow::Result<Self> {
        let nodes =
            addresses.iter().map(|address| Api::without_retries(address)).collect::<anyhow::Result<Vec<_>>>()?;
        let node = &nodes[turn % nodes.len()];
        let (mut people, mut sellers) = (Vec::new(), Vec::new());
        for account in &BUYERS {
            people.push(node.sign_in(account).await?);
        }
        for creator in &CREATORS {
            sellers.push(node.sign_in(creator.account).await?);
        }
        Ok(SimulatedBuyers { nodes, buyers: people, creators: sellers, turn })
    }

    /// A random number below `limit`.
    fn random_below(&self, limit: u64) -> u64 {
        let mut random = [0; 8];
        getrandom::fill(&mut random).map_or(limit / 2, |()| u64::from_le_bytes(random) % limit)
    }

    async fn take_turn(&mut self) -> anyhow::Result<()> {
        self.turn += 1;
        let node = &self.nodes[self.turn % self.nodes.len()];
        let buyer = &self.buyers[self.random_below(self.buyers.len() as u64) as usize];
        if self.turn % 6 == 3 {
            let creator = &self.creators[self.random_below(self.creators.len() as u64) as usize];
            return node.follow(buyer, creator).await;
        }
        let card = if self.turn % 9 == 5 { "pm_card_declined" } else { "pm_card_ok" };
        let live = node.live_drops().await?;
        let on_sale = live.iter().find(|drop| drop.name() == ALWAYS_ON_SALE && drop.status == DropStatus::Live);
        let Some(drop) = on_sale else { return Ok(()) };

        let left: u64 = drop.items.iter().map(|item| item.available).sum();
        if left <= RESTOCK_BELOW {
            node.restock(&self.creators[0], drop, RESTOCK_UNITS).await?;
        }

        let key = format!("crowd-{:016x}", self.random_below(u64::MAX));
        node.buy(buyer, &drop.id, card, key).await
    }
}
