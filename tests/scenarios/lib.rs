//! Test scenarios, one per file: each runs load and faults on a cluster, performs the final reads, and checks the
//! history. The tests use small sizes, the `scenarios` binary large ones. Where measuring needs load that checks
//! nothing, tests call `check` and the binary calls `measure`.

pub mod addresses;
pub mod automatic_membership;
pub mod backups;
pub mod blackout;
pub mod catch_up;
pub mod closing;
pub mod come_back;
pub mod cpu_starvation;
pub mod crash_matrix;
pub mod currencies;
pub mod disk_corruption;
pub mod draw;
pub mod draw_load;
pub mod earnings;
pub mod failover;
pub mod forced_removal;
pub mod full_disk;
pub mod http_cache;
pub mod interrupted_changes;
pub mod kubernetes;
pub mod large_room;
pub mod large_studio;
pub mod large_uploads;
pub mod learner;
pub mod load_balancer;
pub mod lone_survivor;
pub mod lost_entries;
pub mod mail;
pub mod mail_quota;
pub mod many_followers;
pub mod many_items;
pub mod many_pages;
pub mod membership;
pub mod membership_change;
pub mod memory_plateau;
pub mod message;
pub mod metrics;
pub mod opening;
pub mod overload;
pub mod payment_rush;
pub mod payments;
pub mod picks;
pub mod picture_uploads;
pub mod pictures;
pub mod private_metrics;
pub mod proxy_retries;
pub mod proxy_routing;
pub mod push;
pub mod quorum;
pub mod race;
pub mod rate_limits;
pub mod reach;
pub mod rejected_refunds;
pub mod reseller;
pub mod restore;
pub mod restore_mid_sale;
pub mod retention_limits;
pub mod rolling_restart;
pub mod sale;
pub mod search;
pub mod search_load;
pub mod search_pages;
pub mod sell_out;
pub mod sign_in_load;
pub mod sign_in_rush;
pub mod slow_disk;
pub mod star;
pub mod streams;
pub mod streams_through_cache;
pub mod takedown;
pub mod trace_propagation;
pub mod upgrade;
pub mod waitlist;
pub mod webhooks;
pub mod wiped_node;

mod report;

use anyhow::Result;
use livedrop_harness::cluster::Cluster;
use livedrop_harness::workload::shop::Shop;
use livedrop_jepsen::checker;

pub use report::Report;

/// Performs the final reads on all nodes, saves the history beside the logs, and fails unless every checker passes.
async fn conclude(cluster: &mut Cluster, shop: &mut Shop, report: &mut Report) -> Result<()> {
    shop.sign_in_again().await?;
    conclude_without_sign_in(cluster, shop, report).await
}

/// As [`conclude`], without new sign-ins, because the initial nodes may be gone.
async fn conclude_without_sign_in(cluster: &mut Cluster, shop: &Shop, report: &mut Report) -> Result<()> {
    let read = shop.read_everything(cluster).await;
    let history = shop.recorder.history();
    history.save(&cluster.folder().join("history.jsonl"))?;
    read?;
    report.operations = (history.attempts().count() + history.live_stock_reads().count()) as u64;
    report.faults = history.faults().count() as u64;
    for line in checker::require(&checker::ALL, &history)? {
        report.add_line(line);
    }
    Ok(())
}
