//! Draws: their drops, those who enter, and what is published of them.

use std::path::Path;
use std::process::Stdio;
use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};
use tokio::task::JoinSet;

use crate::api::{Account, ApiResponse};
use crate::beacon::Beacon;
use crate::cluster::{Cluster, STATE_TIMEOUT};
use crate::wait;
use crate::workload::bulk_accounts::ImportedAccount;
use crate::workload::shop::{Shop, sign_in_all};

/// Concurrent accounts. What arrives together shares a log entry, which costs nearly the same for one as for a hundred.
const CONCURRENCY: usize = 256;
/// The delay before a retry.
const RETRY_DELAY: Duration = Duration::from_millis(200);
/// How far clocks are moved beyond the time for something, since they are moved by whole seconds.
const PAST: Duration = Duration::from_secs(2);

impl Shop {
    /// Opens a drop whose units are drawn among those who enter before `closes_at`, a time since the Unix epoch.
    pub async fn open_draw(&self, units: usize, closes_at: Duration) -> Result<String> {
        let draw_at = jiff::Timestamp::from_millisecond(i64::try_from(closes_at.as_millis())?)?.to_string();
        let new = json!({ "product_id": self.product(), "stock": units, "mode": "draw", "draw_at": draw_at });
        self.open_drop_with(new).await
    }

    /// Asks a node once to enter a draw for one unit.
    pub async fn try_enter(&self, drop_id: &str, account: &Account, node: &str) -> Result<ApiResponse> {
        self.api.put_once(&format!("{node}/v1/drops/{drop_id}/entry"), account, json!({})).await
    }

    /// Waits until the draw of a drop is as expected, and returns what is shown of it.
    pub async fn wait_draw(
        &self,
        drop_id: &str,
        what: &str,
        deadline: Duration,
        is_so: impl Fn(&Value) -> bool,
    ) -> Result<Value> {
        wait::until(&format!("a draw to be {what}"), deadline, async || {
            let url = format!("{}/v1/drops/{drop_id}", self.urls[0]);
            let draw = self.api.get(&url, None).await?.expect_status(200, "reading a drop")?.body["draw"].take();
            ensure!(is_so(&draw), "it is {draw}");
            Ok(draw)
        })
        .await
    }

    /// Waits until the list of a draw is fixed.
    pub async fn wait_sealed(&self, drop_id: &str, deadline: Duration) -> Result<Value> {
        self.wait_draw(drop_id, "sealed", deadline, |draw| draw["root"].is_string()).await
    }

    /// Waits until the draw has come.
    pub async fn wait_drawn(&self, drop_id: &str, deadline: Duration) -> Result<Value> {
        self.wait_draw(drop_id, "drawn", deadline, |draw| draw["status"] == "drawn").await
    }
}

/// Lets time pass until a draw has taken place. A demo has a beacon of its own.
pub async fn pass_draw(cluster: &Cluster, beacon: Option<&Beacon>, shop: &Shop, drop_id: &str) -> Result<()> {
    let announced = shop.wait_draw(drop_id, "announced", STATE_TIMEOUT, |draw| draw["round_at"].is_string()).await?;
    let move_clocks = |field: &str| {
        let time: jiff::Timestamp = announced[field].as_str().context("a draw has its times")?.parse()?;
        let ahead = cluster.set_clocks(Duration::from_millis(u64::try_from(time.as_millisecond())?) + PAST)?;
        beacon.iter().for_each(|beacon| beacon.early(ahead));
        anyhow::Ok(())
    };
    move_clocks("draw_at")?;
    shop.wait_sealed(drop_id, STATE_TIMEOUT).await?;
    move_clocks("round_at")?;
    shop.wait_drawn(drop_id, STATE_TIMEOUT).await.map(drop)
}

/// Signs people in who were imported with their password.
pub async fn sign_in(shop: &Shop, people: &[ImportedAccount]) -> Result<Vec<Account>> {
    let names = people.iter().map(|person| person.name.clone()).collect();
    sign_in_all(&shop.api, &shop.urls, names, true, CONCURRENCY).await
}

/// Enters all of them through all nodes, each by a request of its own. Returns their aliases in the draw.
pub async fn enter(shop: &Shop, drop_id: &str, accounts: &[Account]) -> Result<Vec<String>> {
    let (accounts, mut tasks) = (Arc::<[Account]>::from(accounts), JoinSet::new());
    for first in 0..CONCURRENCY.min(accounts.len()) {
        let (shop, drop_id, accounts) = (shop.clone(), drop_id.to_owned(), accounts.clone());
        tasks.spawn(async move {
            // Always the same node, so that there are no more connections than tasks.
            let (node, mut aliases) = (&shop.urls[first % shop.urls.len()], Vec::new());
            for account in accounts.iter().skip(first).step_by(CONCURRENCY) {
                aliases.push(enter_one(&shop, &drop_id, account, node).await?);
            }
            anyhow::Ok(aliases)
        });
    }
    let mut aliases = Vec::with_capacity(accounts.len());
    while let Some(ended) = tasks.join_next().await {
        aliases.extend(ended??);
    }
    Ok(aliases)
}

/// Enters an account, and repeats the request until a node takes it. Returns its alias.
async fn enter_one(shop: &Shop, drop_id: &str, account: &Account, node: &str) -> Result<String> {
    let began = Instant::now();
    loop {
        let answer = shop.try_enter(drop_id, account, node).await;
        match answer.and_then(|answer| answer.expect_status(200, "entering a draw")) {
            Ok(entry) => return entry.body["alias"].as_str().map(str::to_owned).context("an entry has an alias"),
            Err(error) if began.elapsed() >= STATE_TIMEOUT => return Err(error),
            Err(_) => wait::delay(RETRY_DELAY).await,
        }
    }
}

/// The alias in a line of a published list.
pub fn alias_of(line: &str) -> &str {
    line.split(' ').next().unwrap_or_default()
}

/// Checks a published file with `livedropctl`, as anybody can who has it. Returns the entries in the order in which they
/// were drawn.
pub async fn verify(cluster: &Cluster, file: &Path, beacon_key: &str) -> Result<String> {
    let mut command = tokio::process::Command::from(cluster.livedropctl()?);
    command.args(["draw", "verify"]).arg(file).args(["--beacon-key", beacon_key]);
    let output = command.stdin(Stdio::null()).kill_on_drop(true).output().await.context("running livedropctl")?;
    let why = String::from_utf8_lossy(&output.stderr);
    ensure!(output.status.success(), "the file of a draw is wrong: {}\n{why}", output.status);
    Ok(String::from_utf8(output.stdout)?)
}
