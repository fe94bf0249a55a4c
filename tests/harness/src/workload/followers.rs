//! Accounts that follow a creator: some always, some intermittently, some never. The time of each change is known as a
//! range of log indices.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use anyhow::{Context, Result};
use serde_json::json;
use tokio::task::JoinSet;

use crate::wait;
use crate::workload::shop::Shop;

/// How long an account follows, and how long it does not, if it changes.
const FOLLOW_TIME: Duration = Duration::from_millis(2_500);
const UNFOLLOW_TIME: Duration = Duration::from_millis(500);
/// The delay before a retry.
const RETRY_DELAY: Duration = Duration::from_millis(50);

/// A follow or unfollow. Its log index is after the first one, and at most the second one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct FollowChange {
    pub after: u64,
    pub by: u64,
    /// When it was requested for the first time.
    pub requested_at: Instant,
}

/// One period of following.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct FollowPeriod {
    pub began: FollowChange,
    /// None while it lasts.
    pub ended: Option<FollowChange>,
}

/// The periods of each account, oldest first.
pub type FollowPeriods = BTreeMap<String, Vec<FollowPeriod>>;

/// Accounts that follow and unfollow until they are stopped.
pub struct Followers {
    spans: Arc<Mutex<FollowPeriods>>,
    stop: Arc<AtomicBool>,
    tasks: JoinSet<Result<()>>,
}

impl Followers {
    /// Of every five buyers, two follow the creator permanently and two intermittently.
    pub async fn start(shop: &Shop) -> Result<Self> {
        let (spans, stop, mut at_work) =
            (Arc::<Mutex<FollowPeriods>>::default(), Arc::<AtomicBool>::default(), JoinSet::new());
        for buyer in 0..shop.buyers.len() {
            match buyer % 5 {
                0 | 1 => add_period(&spans, shop, buyer, set_following(shop, buyer, true).await?),
                2 | 3 => {
                    let (shop, spans, stop) = (shop.clone(), spans.clone(), stop.clone());
                    at_work.spawn(async move { follow_and_unfollow(&shop, buyer, &spans, &stop).await });
                }
                _ => {}
            }
        }
        Ok(Followers { spans, stop, tasks: at_work })
    }

    /// Completes pending changes, and returns all periods.
    pub async fn finish(mut self) -> Result<FollowPeriods> {
        self.stop.store(true, Ordering::Relaxed);
        while let Some(ended) = self.tasks.join_next().await {
            ended??;
        }
        Ok(self.spans.lock().expect("no panic while it is locked").clone())
    }
}

async fn follow_and_unfollow(shop: &Shop, buyer: usize, spans: &Mutex<FollowPeriods>, stop: &AtomicBool) -> Result<()> {
    for follows in [true, false].into_iter().cycle() {
        if stop.load(Ordering::Relaxed) {
            break;
        }
        let between = set_following(shop, buyer, follows).await?;
        match follows {
            true => add_period(spans, shop, buyer, between),
            false => end_last_period(spans, shop, buyer, between),
        }
        wait::delay(if follows { FOLLOW_TIME } else { UNFOLLOW_TIME }).await;
    }
    Ok(())
}

fn add_period(spans: &Mutex<FollowPeriods>, shop: &Shop, buyer: usize, began: FollowChange) {
    let mut spans = spans.lock().expect("no panic while it is locked");
    spans.entry(shop.buyers[buyer].id.clone()).or_default().push(FollowPeriod { began, ended: None });
}

fn end_last_period(spans: &Mutex<FollowPeriods>, shop: &Shop, buyer: usize, ended: FollowChange) {
    let mut spans = spans.lock().expect("no panic while it is locked");
    let last = spans.get_mut(&shop.buyers[buyer].id).and_then(|own| own.last_mut());
    last.expect("an unfollow follows a follow").ended = Some(ended);
}

/// Makes a buyer follow or unfollow the creator, with retries; it is idempotent.
async fn set_following(shop: &Shop, buyer: usize, follows: bool) -> Result<FollowChange> {
    let (mut before, account) = (None, &shop.buyers[buyer]);
    for url in shop.urls.iter().cycle().skip(buyer) {
        if before.is_none() {
            // Everything the node has applied precedes the change in the log.
            let applied = shop.api.get(&format!("{url}/v1/cluster"), None).await.ok().and_then(|answer| answer.index);
            before = applied.map(|index| (index, Instant::now()));
        }
        if let Some((after, requested_at)) = before {
            let url = format!("{url}/v1/me/following/{}", shop.creator.id);
            let answer = match follows {
                true => shop.api.put_once(&url, account, json!({})).await,
                false => shop.api.delete(&url, account).await,
            };
            if let Some(answer) = answer.ok().filter(|answer| answer.status == 204) {
                let by = answer.index.context("a response has a log index")?;
                return Ok(FollowChange { after, by, requested_at });
            }
        }
        wait::delay(RETRY_DELAY).await;
    }
    unreachable!("the node list repeats")
}
