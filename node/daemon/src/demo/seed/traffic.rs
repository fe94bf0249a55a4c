//! Simulated buyers, so that the demo shows activity: a purchase every two to four seconds, sometimes a declined card
//! or a new follower.

use std::time::Duration;

use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::models::Drop;
use tokio::time::{Instant, sleep};

use super::accounts::{BUYERS, creators};
use super::api::{Api, SignedIn};
use crate::demo::plan::Plan;

/// Access tokens are valid for 15 minutes.
const SESSION_LIFETIME: Duration = Duration::from_secs(600);
/// Restock threshold of the most popular product.
const RESTOCK_BELOW: u64 = 5;
const RESTOCK_UNITS: u64 = 30;
/// The products that are bought. The first one is also used in the documentation and must not stay sold out.
const PRODUCTS_TO_BUY: [&str; 2] = ["Harbor Lantern", "Dock Worker Jacket"];

struct SimulatedBuyers {
    /// All nodes, used in turn.
    nodes: Vec<Api>,
    buyers: Vec<SignedIn>,
    /// The creators, Nora first.
    creators: Vec<SignedIn>,
    turn: usize,
}

/// Runs as long as the demo. Errors (a killed node, a sold-out drop) are ignored; the next turn tries again.
pub(in crate::demo) async fn run(addresses: Vec<String>) {
    let mut turn = 0;
    loop {
        if let Ok(mut buyers) = SimulatedBuyers::sign_in(&addresses, turn).await {
            let since = Instant::now();
            while since.elapsed() < SESSION_LIFETIME {
                sleep(Duration::from_millis(2_000 + buyers.random_below(2_000))).await;
                let _next_time = buyers.take_turn().await;
            }
            turn = buyers.turn;
        }
        turn += 1;
        sleep(Duration::from_secs(1)).await;
    }
}

/// The client addresses of all nodes.
pub(in crate::demo) fn addresses(plan: &Plan) -> Vec<String> {
    plan.nodes.iter().map(|node| node.own_member().http.clone()).collect()
}

impl SimulatedBuyers {
    /// Starts with another node each time, in case one is down.
    async fn sign_in(addresses: &[String], turn: usize) -> anyhow::Result<Self> {
        let nodes = addresses.iter().map(|address| Api::new(address)).collect::<anyhow::Result<Vec<_>>>()?;
        let node = &nodes[turn % nodes.len()];
        let (mut people, mut sellers) = (Vec::new(), Vec::new());
        for account in &BUYERS {
            people.push(node.sign_in(account).await?);
        }
        for account in creators() {
            sellers.push(node.sign_in(account).await?);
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
        let drops =
            |name: &&str| live.iter().find(|drop| drop.product.name == **name && drop.status == DropStatus::Live);
        let drops: Vec<&Drop> = PRODUCTS_TO_BUY.iter().filter_map(drops).collect();
        let Some(drop) = drops.get(self.random_below(drops.len().max(1) as u64) as usize) else { return Ok(()) };
        let left = |drop: &Drop| drop.items.iter().map(|item| item.available).sum::<u64>();
        if drop.product.name == PRODUCTS_TO_BUY[0] && left(drop) <= RESTOCK_BELOW {
            node.restock(&self.creators[0], &drop.id, RESTOCK_UNITS).await?;
        }
        let there: Vec<_> = drop.items.iter().filter(|item| item.available > 0).collect();
        let Some(item) = there.get(self.random_below(there.len().max(1) as u64) as usize) else { return Ok(()) };
        let key = format!("crowd-{:016x}", self.random_below(u64::MAX));
        node.buy(buyer, &drop.id, Some(&item.sku), 1, card, key).await
    }
}
