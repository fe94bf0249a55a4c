//! A rolling upgrade from an older release, with a rollback before the new state version activates. Purchases and
//! payments run throughout, and the leader is killed after each step. In each phase a cart is sold, a
//! drop with large carts is cancelled, and further buyers take [`places`] that they must keep.
//!
//! A release before the last one is upgraded [`all_at_once`] instead.

mod all_at_once;
mod carts;
mod checkouts;
mod places;

use std::path::Path;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use livedrop_harness::cluster::{Cluster, STATE_TIMEOUT};
use livedrop_harness::gateway::{self, Gateway};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::workload::payments::Payers;
use livedrop_harness::workload::probe::Probe;
use livedrop_harness::workload::shop::Shop;
use serde_json::json;

use super::rolling_restart::{versions, wait_version_activated};
use super::{Report, conclude, payments};
use checkouts::Checkouts;
use places::Places;

/// The state version of the last release.
const OLDER_STATE_VERSION: u64 = 9;
const BUYERS: usize = 30;
const PAYERS: usize = 8;
const PAYMENT_INTERVAL: Duration = Duration::from_millis(200);
const PURCHASES_BETWEEN_STEPS: u64 = 30;
/// The exit code of a node that refuses its data directory.
const REFUSED_EXIT_CODE: i32 = 78;

/// The `livedropd` binaries of two releases. The newer one has its `livedropctl` beside it.
#[derive(Debug, Clone, Copy)]
pub struct Releases<'a> {
    pub older: &'a Path,
    pub newer: &'a Path,
}

/// Needs a cluster that was started with the older release, with [`gateway::with_gateway`] and room for one more node.
pub async fn run(cluster: &mut Cluster, gateway: &Gateway, seed: &SeededRng, releases: Releases<'_>) -> Result<Report> {
    // A new cluster goes from the first state version to the newest one of its release in one step.
    let state = cluster.api().get(&format!("{}/v1/cluster", cluster.url(1)), None).await?;
    if state.body["rules"].as_u64() < Some(OLDER_STATE_VERSION) {
        return all_at_once::run(cluster, seed.seed(), releases).await;
    }

    let mut report = Report::new("upgrade, rollback and upgrade, with payments and a killed leader after each step");
    // The changelog says to upgrade clients first, so the newer one must work with both releases.
    let livedropctl = releases.newer.with_file_name("livedropctl");
    ensure!(livedropctl.is_file(), "the newer release needs {} too", livedropctl.display());
    let mut shop = Shop::open(cluster, seed.seed(), BUYERS).await?;
    let (held, paid) = (shop.open_drop(1_000_000, 0).await?, shop.open_short_drop(1_000_000, 5).await?);
    let pieces = shop.create_pieces(carts::PIECES, "EUR").await?;
    let mut sold_carts = Vec::new();
    let phases = [("upgraded", releases.newer), ("rolled back", releases.older), ("upgraded again", releases.newer)];
    // Buyers also come before the first phase and after the last.
    let mut places = Places::open(cluster, seed.seed().wrapping_add(1), phases.len() + 2).await?;
    places.add_buyers().await.context("before the upgrade")?;
    gateway::send_webhooks(gateway, &shop, seed, true);
    let probe = Probe::start(&shop, &held, &seed.seed().to_string());
    let payers = Payers::start(&shop, &paid, PAYERS, PAYMENT_INTERVAL, seed.clone());

    let ids = cluster.ids();
    let (&last, all_but_last) = ids.split_last().expect("a cluster has nodes");
    let mut nodes = Nodes { binaries: vec![releases.older; ids.len()], cluster, shop: &shop, steps: 0 };
    nodes.exercise().await?;
    let first_cart = carts::sell(&shop, &pieces).await?;
    carts::read_with(&livedropctl, &shop, &first_cart.drop_id, &first_cart.order.order_id)?;
    sold_carts.push(first_cart);
    let before = versions(nodes.cluster, &shop).await?;
    for (phase, binary) in phases {
        for id in all_but_last {
            nodes.replace_binary(*id, binary).await?;
        }
        sold_carts.push(carts::sell(&shop, &pieces).await?);
        carts::cancel_large_carts(&shop, &pieces[0]).await?;
        places.add_buyers().await.context(phase)?;
        nodes.require_equal_states().await?;
        let (state_version, builds) = versions(nodes.cluster, &shop).await?;
        ensure!(state_version == before.0, "state version {state_version} is active beside an older node");
        report.add_line(format!("{phase}: {builds:?}, state version {state_version}, equal hashes"));
    }
    let checkouts = Checkouts::open(&shop, gateway, &pieces).await?;
    nodes.replace_binary(last, releases.newer).await?;
    wait_version_activated(nodes.cluster, &shop, &mut report, before).await?;
    nodes.exercise().await?;
    places.add_buyers().await.context("after the upgrade")?;
    let served = places.serve().await?;
    report.add_line(format!("{served} buyers kept their carts, entries and waitlist places, and were served in order"));
    let mut orders = checkouts.finish(&shop, gateway).await?;
    report.add_line("a shared parcel and a payment under way kept their amounts");
    nodes.require_refusal(last, releases.older).await?;
    report.add_line("the older release refuses the data now");

    let undecided = probe.finish().await?;
    ensure!(undecided == 0, "{undecided} purchases were never decided");
    orders.extend(payers.finish(&shop).await?);
    let last_cart = carts::sell(&shop, &pieces).await?;
    let commands = carts::read_with(&livedropctl, &shop, &last_cart.drop_id, &last_cart.order.order_id)?;
    report.add_line(format!("{commands} commands of the newer livedropctl show a cart before and after the upgrade"));
    sold_carts.push(last_cart);
    let mut drops = vec![paid.as_str(), checkouts.drop_id.as_str()];
    for cart in &sold_carts {
        drops.push(&cart.drop_id);
        orders.push(cart.order.clone());
    }
    payments::check(cluster, gateway, &shop, &drops, &orders, &mut report).await?;
    conclude(cluster, &mut shop, &mut report).await?;
    Ok(report)
}

/// The nodes, each with its current binary.
struct Nodes<'a> {
    cluster: &'a mut Cluster,
    shop: &'a Shop,
    binaries: Vec<&'a Path>,
    steps: usize,
}

impl<'a> Nodes<'a> {
    async fn replace_binary(&mut self, id: usize, binary: &'a Path) -> Result<()> {
        self.shop.recorder.fault("restart", id);
        self.cluster.stop(id).await?;
        self.binaries[id - 1] = binary;
        self.start(id).await?;
        self.exercise().await
    }

    async fn start(&mut self, id: usize) -> Result<()> {
        self.cluster.use_program(self.binaries[id - 1]);
        self.cluster.start(id)?;
        self.cluster.wait_ready(STATE_TIMEOUT).await
    }

    /// Lets each node lead and take changes, kills the leader, and compares the states.
    async fn exercise(&mut self) -> Result<()> {
        for id in self.cluster.ids() {
            if self.cluster.wait_leader(STATE_TIMEOUT).await? != id {
                self.cluster.operate(&["leader", "transfer", "--to", &id.to_string()])?;
            }
            self.change_names_and_close_an_account(id).await?;
            let acknowledged = self.shop.recorder.acknowledged();
            self.shop.recorder.wait_acknowledged(acknowledged + PURCHASES_BETWEEN_STEPS, STATE_TIMEOUT).await?;
        }
        let leader = self.cluster.wait_leader(STATE_TIMEOUT).await?;
        self.shop.recorder.fault("kill", leader);
        self.cluster.kill(leader)?;
        self.cluster.wait_leader(STATE_TIMEOUT).await?;
        self.start(leader).await?;
        self.require_equal_states().await
    }

    async fn require_equal_states(&mut self) -> Result<()> {
        let hashes = self.cluster.hashes().await?;
        let are_equal = hashes.len() == self.binaries.len() && hashes.iter().all(|read| read.hash == hashes[0].hash);
        ensure!(are_equal, "the states differ: {hashes:?}");
        Ok(())
    }

    /// Commands that a newer state version applies differently.
    async fn change_names_and_close_an_account(&mut self, node: usize) -> Result<()> {
        self.steps += 1;
        let (shop, url, name) = (self.shop, self.cluster.url(node), format!("step-{}", self.steps));
        shop.edit_product(url, &name).await?.expect_status(200, "renaming the product")?;
        let renamed = shop.api.patch(&format!("{url}/v1/me"), &shop.creator, json!({ "display_name": name })).await?;
        renamed.expect_status(200, "renaming the creator")?;
        let leaving = shop.api.open_account(url, &name, "buyer").await?;
        shop.api.delete(&format!("{url}/v1/me"), &leaving).await?.expect_status(204, "closing an account").map(drop)
    }

    /// Starts a node with a binary that must refuse its data, and then with its own again.
    async fn require_refusal(&mut self, id: usize, binary: &Path) -> Result<()> {
        self.cluster.stop(id).await?;
        self.cluster.use_program(binary);
        self.cluster.start(id)?;
        let status = self.cluster.wait_exit(id).await?;
        ensure!(status.code() == Some(REFUSED_EXIT_CODE), "the older release exited with {status}");
        self.start(id).await
    }
}
