//! A creator with many followers and half of the buyers close their accounts, while the leader is killed. Afterwards no
//! list, count, search or profile has them, a new account with the same address is empty, and all payments are as before.

use std::collections::BTreeSet;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail, ensure};
use futures_util::future::try_join_all;
use livedrop_harness::api::{Account, Api, PASSWORD};
use livedrop_harness::cluster::{Cluster, STATE_TIMEOUT};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait::{self, GiveUp};
use livedrop_harness::workload::bulk_accounts::{self, ImportedAccount, Known};
use livedrop_harness::workload::payments::SETTLE_TIMEOUT;
use livedrop_harness::workload::shop::Shop;
use serde_json::{Value, json};

use super::Report;
use super::many_followers::wait_quiescent;

/// How long it may take until all that belonged to the closed accounts is gone.
const FORGET_TIMEOUT: Duration = Duration::from_secs(900);
/// Number of followers whose lists are read at the end.
const SAMPLES: usize = 20;

/// The parameters.
#[derive(Debug, Clone, Copy)]
pub struct Parameters {
    /// Of the creator who leaves, besides the buyers.
    pub followers: usize,
    /// Every other one leaves, too.
    pub buyers: usize,
}

/// An account that will be closed, with one of its API keys.
struct Leaver {
    account: Account,
    key: String,
}

pub async fn run(cluster: &mut Cluster, seed: &mut SeededRng, size: Parameters) -> Result<Report> {
    let Parameters { followers, buyers } = size;
    let mut report =
        Report::new(&format!("a creator with {followers} followers and every other one of {buyers} buyers leave"));
    let mut shop = Shop::open(cluster, seed.seed(), buyers).await?;
    let mut neighbour = shop.api.open_account(&shop.urls[0], &format!("neighbour-{}", seed.seed()), "creator").await?;
    let fans = bulk_accounts::generate(seed, followers);
    bulk_accounts::import_accounts(cluster, &fans, Known::Password).await?;
    let ids = || shop.buyers.iter().map(|buyer| buyer.id.as_str());
    let all = ids().chain(fans.iter().map(|fan| fan.id.as_str()));
    bulk_accounts::import_follows(cluster, &shop.creator.id, all).await?;
    bulk_accounts::import_follows(cluster, &neighbour.id, ids()).await?;

    // The tokens may have expired during the import.
    shop.sign_in_again().await?;
    neighbour = shop.api.sign_in(&shop.urls[0], &neighbour.name).await?;
    let operator = sign_in_operator(cluster, &shop.api, seed).await?;
    let product = shop.api.create_product(&shop.urls[0], &neighbour).await?;
    let other_drop = shop.api.open_drop(&shop.urls[0], &neighbour, &product, buyers as u64, 0).await?;
    let drop_id = shop.open_drop(buyers as u64, 0).await?;
    let orders = try_join_all((0..buyers).map(|buyer| buy(&shop, [&drop_id, &other_drop], buyer))).await?.concat();
    let end = format!("{}/v1/drops/{drop_id}/end", shop.urls[0]);
    shop.api.post(&end, Some(&shop.creator), json!({})).await?.expect_status(200, "ending a drop")?;
    let news = creators_in_inbox(&shop.api, &shop.urls[0], &shop.buyers[0]).await?;
    let expected = [&shop.creator.id, &neighbour.id];
    ensure!(expected.iter().all(|id| news.contains(*id)), "a buyer has news of {news:?}, and not of both creators");
    let before = payment_records(&shop, &operator, &orders).await?;

    let mut leavers = Vec::new();
    for account in std::iter::once(&shop.creator).chain(shop.buyers.iter().step_by(2)) {
        leavers.push(Leaver::new(&shop, account).await?);
    }
    let (entries, began) = (wait_quiescent(cluster).await?, Instant::now());
    // The creator is one of the first, so that the followers are being forgotten when the leader dies.
    let (first, others) = leavers.split_at(leavers.len() / 2);
    try_join_all(first.iter().map(|leaver| close(&shop, &leaver.account))).await?;
    let others = try_join_all(others.iter().map(|leaver| close(&shop, &leaver.account)));
    tokio::try_join!(others, restart_leader(cluster))?;
    wait_forgotten(&shop, &operator, &leavers).await?;
    let took = began.elapsed().as_secs_f32();
    let entries = wait_quiescent(cluster).await? - entries;
    report.add_line(format!("all that belonged to {} accounts was gone after {took:.1} s", leavers.len()));
    report.add_line(format!("{entries} log entries; memory per node {:?} MiB", cluster.resident_mib()?));

    for url in shop.urls.iter() {
        check_public(&shop, url, &neighbour, &leavers).await?;
    }
    let stayed: Vec<Account> = shop.buyers.iter().skip(1).step_by(2).cloned().collect();
    check_others(&shop, &neighbour, &stayed, &fans, seed).await?;
    report.add_line("no profile, list, count, search or inbox has them");
    check_operators_view(&shop, &operator, &leavers).await?;
    let after = payment_records(&shop, &operator, &orders).await?;
    let changed = before.iter().zip(&after).find(|(before, after)| before != after);
    ensure!(changed.is_none() && before.len() == after.len(), "the payments have changed: {changed:?}");
    report.add_line(format!("{} orders, their receipts and payments are as before, without a name", orders.len()));
    for leaver in &leavers {
        leaver.come_back(&shop).await?;
    }
    report.add_line("new accounts with the same addresses are empty, and no old key works");
    let hashes = cluster.hashes().await?;
    ensure!(hashes.iter().all(|read| read.hash == hashes[0].hash), "the nodes differ: {hashes:?}");
    (report.operations, report.faults) = ((orders.len() + leavers.len()) as u64, 1);
    Ok(report)
}

/// Operators' accounts can read orders, which the token of a node cannot.
async fn sign_in_operator(cluster: &Cluster, api: &Api, seed: &SeededRng) -> Result<Account> {
    let (url, name) = (cluster.url(1), format!("operator-{}", seed.seed()));
    let new = json!({
        "email": format!("{name}@example.com"), "password": PASSWORD, "display_name": name, "role": "operator",
    });
    let answer = api.post(&format!("{url}/v1/admin/accounts"), Some(&cluster.operator(1)?), new).await?;
    answer.expect_status(201, "registering an operator")?;
    api.sign_in(url, &name).await
}

/// Buys and pays a unit of each drop.
async fn buy(shop: &Shop, drops: [&str; 2], buyer: usize) -> Result<Vec<String>> {
    let mut orders = Vec::new();
    for drop_id in drops {
        let order = shop.order(drop_id, buyer, drop_id, Some("pm_card_ok")).await?.context("there are units")?;
        let settled = shop.wait_settled(&order, buyer, SETTLE_TIMEOUT).await?;
        ensure!(settled.status == "confirmed", "{settled:?} is not paid");
        orders.push(order);
    }
    Ok(orders)
}

/// All payments, and each order with its receipt.
async fn payment_records(shop: &Shop, operator: &Account, orders: &[String]) -> Result<Vec<Value>> {
    let url = &shop.urls[0];
    let mut records = shop.api.list(&format!("{url}/v1/admin/payments"), Some(operator)).await?;
    for order in orders {
        for path in [order.clone(), format!("{order}/receipt")] {
            let answer = shop.api.get(&format!("{url}/v1/orders/{path}"), Some(operator)).await?;
            records.push(answer.expect_status(200, &path)?.body);
        }
    }
    Ok(records)
}

/// The creators of whom an account has news.
async fn creators_in_inbox(api: &Api, url: &str, account: &Account) -> Result<BTreeSet<String>> {
    let news = api.list(&format!("{url}/v1/me/notifications"), Some(account)).await?;
    Ok(news.iter().filter_map(|item| item["creator_id"].as_str().map(str::to_owned)).collect())
}

/// Closes an account, by one node after another. When the answer to an earlier try was lost, its session may be over.
async fn close(shop: &Shop, account: &Account) -> Result<()> {
    let mut is_repeated = false;
    wait::until(&format!("{} to be closed", account.name), STATE_TIMEOUT, async || {
        for url in shop.urls.iter() {
            match shop.api.delete(&format!("{url}/v1/me"), account).await {
                Ok(answer) if answer.status == 204 => return Ok(()),
                Ok(answer) if is_repeated && matches!(answer.status, 401 | 403) => return Ok(()),
                Ok(answer) if answer.status < 500 => bail!(GiveUp(format!("{} {}", answer.status, answer.body))),
                _ => is_repeated = true,
            }
        }
        bail!("no node has done it")
    })
    .await
}

async fn restart_leader(cluster: &mut Cluster) -> Result<()> {
    let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
    cluster.kill(leader)?;
    cluster.wait_leader(STATE_TIMEOUT).await?;
    cluster.start(leader)?;
    cluster.wait_ready(STATE_TIMEOUT).await
}

async fn wait_forgotten(shop: &Shop, operator: &Account, leavers: &[Leaver]) -> Result<()> {
    wait::until("all closed accounts to be forgotten", FORGET_TIMEOUT, async || {
        let trail = shop.api.list(&format!("{}/v1/admin/audit", shop.urls[0]), Some(operator)).await?;
        let forgotten = trail.iter().filter(|record| record["action"] == "account.forgotten");
        let forgotten: BTreeSet<&str> = forgotten.filter_map(|record| record["subject"].as_str()).collect();
        let left = leavers.iter().filter(|leaver| !forgotten.contains(leaver.account.id.as_str())).count();
        ensure!(left == 0, "the audit trail does not say so of {left}");
        Ok(())
    })
    .await
}

/// What a node shows to everybody.
async fn check_public(shop: &Shop, url: &str, neighbour: &Account, leavers: &[Leaver]) -> Result<()> {
    let (api, left, stays) = (&shop.api, &shop.creator.id, &neighbour.id);
    for path in [left.clone(), format!("{left}/followers")] {
        api.get(&format!("{url}/v1/creators/{path}"), None).await?.expect_status(404, "reading who has left")?;
    }
    let creator =
        api.get(&format!("{url}/v1/creators/{stays}"), None).await?.expect_status(200, "reading a creator")?;
    let followers = api.list(&format!("{url}/v1/creators/{stays}/followers"), None).await?;
    let listed: BTreeSet<&str> = followers.iter().filter_map(|item| item["id"].as_str()).collect();
    let buyers = shop.buyers.iter().map(|buyer| buyer.id.as_str());
    let expected: BTreeSet<&str> = buyers.filter(|id| leavers.iter().all(|leaver| leaver.account.id != *id)).collect();
    ensure!(listed == expected, "{listed:?} follow, and not {expected:?}");
    ensure!(creator.body["follower_count"] == json!(expected.len()), "the count is another one: {}", creator.body);

    let products = api.list(&format!("{url}/v1/products"), None).await?;
    ensure!(products.iter().all(|product| product["creator_id"] != json!(left)), "{left} has products for sale");
    wait::until("the search to find nothing of the creator", STATE_TIMEOUT, async || {
        let found = api.get(&format!("{url}/v1/search?creator_id={left}"), None).await?;
        ensure!(found.body["total"] == 0 && found.body["items"] == json!([]), "it finds {}", found.body);
        Ok(())
    })
    .await
}

/// What people see who followed the creator and have stayed.
async fn check_others(
    shop: &Shop,
    neighbour: &Account,
    stayed: &[Account],
    fans: &[ImportedAccount],
    seed: &mut SeededRng,
) -> Result<()> {
    let (url, stays) = (&shop.urls[0], BTreeSet::from([neighbour.id.clone()]));
    let mut people: Vec<(Account, BTreeSet<String>)> = Vec::new();
    for account in stayed {
        people.push((shop.api.sign_in(url, &account.name).await?, stays.clone()));
    }
    for _ in 0..SAMPLES.min(fans.len()) {
        let fan = &fans[usize::try_from(seed.below(fans.len() as u64))?];
        people.push((shop.api.sign_in(url, &fan.name).await?, BTreeSet::new()));
    }
    for (account, expected) in people {
        let following = shop.api.list(&format!("{url}/v1/me/following"), Some(&account)).await?;
        let following: BTreeSet<String> =
            following.iter().filter_map(|item| item["id"].as_str().map(str::to_owned)).collect();
        let news = creators_in_inbox(&shop.api, url, &account).await?;
        ensure!(
            following == expected && news == expected,
            "{} follows {following:?} and has news of {news:?}, and not of {expected:?}",
            account.name
        );
    }
    Ok(())
}

/// Operators see an id without a person. The name of a creator is on receipts.
async fn check_operators_view(shop: &Shop, operator: &Account, leavers: &[Leaver]) -> Result<()> {
    for Leaver { account, .. } in leavers {
        let url = format!("{}/v1/admin/accounts/{}", shop.urls[0], account.id);
        let seen = shop.api.get(&url, Some(operator)).await?.expect_status(200, "reading a closed account")?.body;
        let name = if account.id == shop.creator.id { account.name.as_str() } else { "" };
        ensure!(
            seen["email"] == "" && seen["display_name"] == name && seen["closed_at"].is_string(),
            "an operator sees {seen}"
        );
    }
    Ok(())
}

impl Leaver {
    async fn new(shop: &Shop, account: &Account) -> Result<Self> {
        let new = json!({ "name": "Till", "rights": ["read"] });
        let answer = shop.api.post(&format!("{}/v1/me/api_keys", shop.urls[0]), Some(account), new).await?;
        let answer = answer.expect_status(201, "making a key")?;
        let key = answer.body["key"].as_str().context("a new key is shown")?.to_owned();
        let with_key = Account { token: key.clone(), ..account.clone() };
        let own = shop.api.get(&format!("{}/v1/me", shop.urls[0]), Some(&with_key)).await?;
        own.expect_status(200, "reading an account with its key")?;
        Ok(Leaver { account: account.clone(), key })
    }

    /// Opens an account with the same address.
    async fn come_back(&self, shop: &Shop) -> Result<()> {
        let (api, url, name) = (&shop.api, &shop.urls[0], &self.account.name);
        let account = api.open_account(url, name, "buyer").await?;
        ensure!(account.id != self.account.id, "{name} has the id of the closed account");
        for path in ["orders", "following", "notifications", "api_keys"] {
            let found = api.list(&format!("{url}/v1/me/{path}"), Some(&account)).await?;
            ensure!(found.is_empty(), "{name} came back and finds {path}: {found:?}");
        }
        let with_key = Account { token: self.key.clone(), ..account };
        let answer = api.get(&format!("{url}/v1/me"), Some(&with_key)).await?;
        answer.expect_status(401, "using the key of a closed account").map(drop)
    }
}
