//! Scheduled backups with real restic and an S3 server: failures raise alerts, deleted address keys leave the bucket,
//! and the documented commands restore the shop from the bucket and the settings file alone.

mod alerts;
pub(crate) mod job;

use std::fs;
use std::process::Stdio;

use anyhow::{Context, Result, ensure};
use livedrop_harness::bucket::{self, Bucket};
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::edge::find;
use livedrop_harness::photos::photo;
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::shop::Shop;
use serde_json::json;

use self::job::{Job, in_checkout};
use super::Report;

const RUN: &str = "exec livedrop-backup run";
const FAILED: &str = "LivedropBackupFailed";
const OVERDUE: &str = "LivedropBackupOverdue";
/// How far the clocks move: past the retention of addresses, and past the age at which a backup is overdue.
const LATER_SECONDS: i64 = 3 * 86_400;

/// What must survive.
struct Sold {
    shop: Shop,
    picture: String,
    /// An order whose address is deleted after the first backup.
    shipped: String,
    unshipped: String,
    first_snapshot: String,
}

pub async fn run(options: Options, seed: &SeededRng) -> Result<Report> {
    let mut report = Report::new("scheduled backups, and a restore from the bucket");
    ensure!(bucket::missing_requirement().is_none() && find("restic").is_ok(), "run `scripts/set-up backups` first");
    let bucket = Bucket::start().await?;
    let options = options.with_own_clocks().with_extra_nodes(1).set("delivery", "keep_address_days", 1);
    let sell = async |cluster: &mut Cluster| {
        let job = Job::new(&bucket)?;
        let sold = first_backup(cluster, &job, seed, &mut report).await?;
        days_later(cluster, &job, &mut report).await?;
        failures(cluster, &job, &bucket, &mut report).await?;
        Ok((sold, cluster.folder().to_owned()))
    };
    let (sold, folder) = Cluster::with(options, sell).await?;
    ensure!(!folder.exists(), "the data directories and certificates of the first cluster are still there");
    let recover = async |cluster: &mut Cluster| recover(cluster, &Job::new(&bucket)?, sold, &mut report).await;
    Cluster::with(Options::of(1).with_own_clocks(), recover).await?;
    Ok(report)
}

async fn first_backup(cluster: &mut Cluster, job: &Job, seed: &SeededRng, report: &mut Report) -> Result<Sold> {
    ensure!(cluster.has_own_clocks(), "moving clocks needs a C compiler");
    alerts::expect(cluster, &["LivedropBackupMissing"]).await?;
    let shop = Shop::open(cluster, seed.seed(), 1).await?;
    let picture = shop.upload_picture(&shop.creator, 1, &photo(seed.seed(), 1_200, 900).into()).await?;
    // A picture that nothing shows is removed after a day.
    let product = json!({ "name": "Print", "price": { "amount": 4_000, "currency": "EUR" }, "pictures": [picture] });
    shop.post_until_decided("/v1/products", &shop.creator, "print", product).await?.expect_status(201, "a product")?;
    let ships_to = json!([{ "country": "DE", "postage": { "amount": 490, "currency": "EUR" } }]);
    let drop_id =
        shop.open_drop_with(json!({ "product_id": shop.product(), "stock": 2, "ships_to": ships_to })).await?;
    let shipped = shop.buy_parcel(&drop_id, 0, "shipped", "Ada").await?;
    let unshipped = shop.buy_parcel(&drop_id, 0, "unshipped", "Olga").await?;
    shop.ship(&shipped, "1").await?.expect_status(200, "shipping")?;
    let index = cluster.hashes().await?.iter().map(|read| read.index).max().context("there are nodes")?;
    cluster.wait_applied(index, STATE_TIMEOUT).await?;

    job.succeeds(cluster, RUN).await?;
    job.fails(cluster, "flock work livedrop-backup run", "another backup is running").await?;
    cluster.stop(1).await?;
    cluster.start(1)?;
    cluster.wait_ready(STATE_TIMEOUT).await?;
    add_learner(cluster).await?;
    alerts::expect(cluster, &[]).await?;
    report.add_line("the first backup ends the alert on every node, also on a restarted one and a new one");
    let first_snapshot = job.list("data", "snapshots").await?.pop().context("there is no snapshot")?;
    Ok(Sold { shop, picture, shipped, unshipped, first_snapshot })
}

async fn add_learner(cluster: &mut Cluster) -> Result<()> {
    let (_, peer, http) = cluster.next_node();
    cluster.add_member(&["member", "add", &peer, "--http", &http, "--learner"]).await?;
    cluster.wait_ready(STATE_TIMEOUT).await
}

/// No backup runs for three days, in which the cluster destroys its first address keys.
async fn days_later(cluster: &Cluster, job: &Job, report: &mut Report) -> Result<()> {
    let old_keys = job.stored_keys().await?;
    ensure!(!old_keys.is_empty(), "no keys were stored");
    let has_old_key = |text: &str| old_keys.lines().any(|key| text.contains(key));
    for id in cluster.running() {
        cluster.move_clock(id, LATER_SECONDS)?;
    }
    alerts::expect(cluster, &[OVERDUE]).await?;
    report.add_line(format!("a job that stopped running raises {OVERDUE}"));
    wait::until("every node to destroy the old keys", STATE_TIMEOUT, async || {
        for id in cluster.running() {
            let keys = fs::read_to_string(cluster.data_directory(id).join("address.keys")).unwrap_or_default();
            ensure!(!has_old_key(&keys), "node {id} has them");
        }
        Ok(())
    })
    .await?;

    // restic kills the run when it is to store the backup, after it has stored the new keys.
    let wrapper = format!(
        "restic() {{ case $* in *shop.backup*) kill -KILL $$ ;; *) '{}' \"$@\" ;; esac; }}; export -f restic; {RUN}",
        find("restic")?.display()
    );
    let status = job.with_certificate(cluster, &wrapper)?.stdout(Stdio::null()).stderr(Stdio::null()).status().await?;
    ensure!(status.code().is_none() && job.has_files()?, "the run was not killed: {status}");
    ensure!(job.list("keys", "snapshots").await?.len() == 2, "the old keys must stay until a backup is stored");
    wait::until("the files of the killed run to be deleted", STATE_TIMEOUT, async || {
        job.succeeds(cluster, "livedrop-backup clean").await
    })
    .await?;
    alerts::expect(cluster, &[FAILED, OVERDUE]).await?;
    leave_stale_lock(job).await?;

    job.succeeds(cluster, RUN).await?;
    alerts::expect(cluster, &[]).await?;
    let keys = job.stored_keys().await?;
    ensure!(!keys.is_empty() && !has_old_key(&keys), "the bucket must have the new keys, and no destroyed one");
    ensure!(job.list("keys", "snapshots").await?.len() == 1, "the keys have a history");
    report.add_line("after a killed run and a stale lock, the next run succeeds and deletes the destroyed keys");
    Ok(())
}

/// Kills a restic that waits for its input while it holds a lock.
async fn leave_stale_lock(job: &Job) -> Result<()> {
    let mut command =
        job.shell("set -a; . ./backup.env; exec restic --no-cache -r $BACKUP_REPOSITORY/data backup --stdin")?;
    let mut restic = command.stdin(Stdio::piped()).stdout(Stdio::null()).spawn()?;
    wait::until("restic to lock the repository", STATE_TIMEOUT, async || {
        ensure!(!job.list("data", "locks").await?.is_empty(), "there is no lock");
        Ok(())
    })
    .await?;
    Ok(restic.kill().await?)
}

async fn failures(cluster: &Cluster, job: &Job, bucket: &Bucket, report: &mut Report) -> Result<()> {
    job.fails(cluster, "BACKUP_MIN_FREE_MIB=999999999999 livedrop-backup run", "MiB are free").await?;
    job.fails(cluster, "RESTIC_PASSWORD=wrong livedrop-backup run", "opening the repository failed").await?;
    let stopped = format!("restic() {{ kill $$; sleep 30; touch $BACKUP_DIR/../survived; }}; export -f restic; {RUN}");
    job.fails(cluster, &stopped, "the run was stopped").await?;
    ensure!(!job.folder().join("survived").exists(), "a step has outlived its run");
    for (repository, message) in [("data", "checking the stored backups failed"), ("keys", "keys cannot be read")] {
        let before = job.list("data", "snapshots").await?.len();
        let pack = job.pack_with_content(repository).await?;
        let url = format!("{}/shop/backups/{repository}/data/{}/{pack}", bucket.url(), &pack[..2]);
        flip_bit(&url).await?;
        job.fails(cluster, &format!("export BACKUP_CHECK_PERCENT=100; {RUN}"), message).await?;
        alerts::expect(cluster, &[FAILED]).await?;
        ensure!(job.list("data", "snapshots").await?.len() == before + 1, "the orders must still be stored");
        flip_bit(&url).await?;
        job.succeeds(cluster, RUN).await?;
        alerts::expect(cluster, &[]).await?;
        report.add_line(format!("one flipped bit in the repository `{repository}` raises {FAILED}"));
    }
    // A stored backup that is far ahead, as after a start from an old copy.
    let local = format!("export BACKUP_REPOSITORY=$PWD/ahead RESTIC_PASSWORD=secret; {RUN}");
    let retag = |tags: &str| local.replace(RUN, &format!("livedrop-backup restic data tag --set {tags}"));
    job.fails(cluster, &local, "the repository had none of the earlier backups").await?;
    let nodes: String = cluster.running().into_iter().map(|id| format!(",node={id}")).collect();
    job.output(&retag(&format!("index=999999999{nodes}"))).await?;
    job.fails(cluster, &local, "it has started from an old copy").await?;
    job.output(&retag("index=1,lost")).await?;
    job.fails(cluster, &local, "it has started from an old copy").await?;
    ensure!(fs::read_dir(job.folder().join("ahead/data/snapshots"))?.count() == 1, "an old copy was stored");
    job.succeeds(cluster, &format!("export BACKUP_ACCEPT_LOSS_OF=1; {local}")).await?;
    report.add_line("a shop that is behind its newest backup stores none until the operator accepts the loss");
    // A repository in a folder, which is simple to delete.
    let local = format!("export BACKUP_REPOSITORY=$PWD/local RESTIC_PASSWORD=secret; {RUN}");
    for _changed_and_then_deleted in 0..2 {
        job.fails(cluster, &local, "the repository had none of the earlier backups").await?;
        alerts::expect(cluster, &[FAILED]).await?;
        ensure!(fs::read_dir(job.folder().join("local/data/snapshots"))?.count() == 1, "the orders must be stored");
        job.succeeds(cluster, &local).await?;
        fs::remove_dir_all(job.folder().join("local"))?;
    }
    report.add_line(format!("a deleted repository raises {FAILED}, and is created again"));
    Ok(())
}

async fn flip_bit(url: &str) -> Result<()> {
    let client = reqwest::Client::builder().no_proxy().build()?;
    // moto wants a signature for private objects, and does not verify it.
    let signature =
        "AWS4-HMAC-SHA256 Credential=an-id/20260101/us-east-1/s3/aws4_request, SignedHeaders=host, Signature=0";
    let object = client.get(url).header("authorization", signature).send().await?.error_for_status()?;
    let mut content = object.bytes().await?.to_vec();
    *content.get_mut(20).context("the object is too short")? ^= 1;
    let request = client.put(url).header("authorization", signature).header("content-type", "application/octet-stream");
    request.body(content).send().await?.error_for_status()?;
    Ok(())
}

async fn recover(cluster: &mut Cluster, job: &Job, sold: Sold, report: &mut Report) -> Result<()> {
    let Sold { mut shop, picture, shipped, unshipped, first_snapshot } = sold;
    let stored = job.list("data", "snapshots").await?.len();
    cluster.wait_ready(STATE_TIMEOUT).await?;
    job.fails(cluster, RUN, "it has lost its data").await?;
    ensure!(job.list("data", "snapshots").await?.len() == stored, "an empty shop became the newest backup");
    report.add_line("a cluster that has started empty stores nothing");

    shop.urls = cluster.urls().to_vec().into();
    cluster.rename("restored")?;
    // The address of the unshipped order had a key in the first backup that was destroyed since.
    for (snapshot, expected) in [(first_snapshot.as_str(), None), ("", Some("Olga"))] {
        cluster.stop(1).await?;
        fs::remove_dir_all(cluster.data_directory(1))?;
        restore_as_documented(cluster, job, snapshot).await?;
        cluster.start(1)?;
        cluster.move_clock(1, LATER_SECONDS)?;
        cluster.wait_ready(STATE_TIMEOUT).await?;
        let creator = shop.api.sign_in(cluster.url(1), &shop.creator.name).await?;
        for (order, name) in [(&shipped, None), (&unshipped, expected)] {
            let url = format!("{}/v1/orders/{order}", cluster.url(1));
            let found = shop.api.get(&url, Some(&creator)).await?;
            ensure!(found.body["status"] == "confirmed", "{order}: {}", found.body);
            let address = shop.api.get(&format!("{url}/address"), Some(&creator)).await?;
            let status = if name.is_some() { 200 } else { 404 };
            ensure!(address.status == status && address.body["name"].as_str() == name, "{order}: {}", address.body);
        }
        shop.check_photo(&picture, &[1]).await?;
    }
    report.add_line("restored: orders, the picture and the address that is kept; no backup shows the deleted address");
    job.succeeds(cluster, RUN).await?;
    report.add_line("the restored cluster continues in the same repository");
    recover_behind_backup(cluster, job, report).await
}

/// The index of a recovered node soon passes that of a backup which it lacks.
async fn recover_behind_backup(cluster: &mut Cluster, job: &Job, report: &mut Report) -> Result<()> {
    cluster.stop(1).await?;
    let printed = cluster.run_livedropd(1, &["recover", "--yes"])?;
    let last = printed.lines().find_map(|line| line.trim().strip_prefix("last log entry"));
    let stored = last.context("the last entry is not printed")?.trim().parse::<u64>()? + 1;
    cluster.start(1)?;
    cluster.move_clock(1, LATER_SECONDS)?;
    cluster.wait_ready(STATE_TIMEOUT).await?;
    job.output(&format!("livedrop-backup restic data tag --set index={stored},node=2")).await?;
    job.fails(cluster, RUN, "the shop lacks changes that the stored backup").await?;
    job.succeeds(cluster, &format!("export BACKUP_ACCEPT_LOSS_OF={stored}; {RUN}")).await?;
    job.succeeds(cluster, RUN).await?;
    report.add_line("a recovered node that lacks the newest backup stores none until the operator accepts the loss");
    Ok(())
}

/// Runs the commands of the guide, with this test's paths and user.
async fn restore_as_documented(cluster: &Cluster, job: &Job, snapshot: &str) -> Result<()> {
    let guide = fs::read_to_string(in_checkout("docs/operators/backups.md"))?;
    let command = |start: &str| {
        let line = guide.lines().filter_map(|line| line.trim().strip_prefix("sudo ")).find(|it| it.starts_with(start));
        anyhow::Ok(line.with_context(|| format!("the guide has no `{start}`"))?.replace("/var/tmp/", "./"))
    };
    job.output(&command("livedrop-backup list")?).await?;
    job.output(&format!("{} {snapshot}", command("livedrop-backup restore")?)).await?;
    // The guide's machine gets its configuration from the backup, which needs a job on a node's machine.
    let config = cluster.folder().join("cluster.toml");
    let node = format!("--config {} --node-id 1 --data-dir {}", config.display(), cluster.data_directory(1).display());
    job.output(&format!("{} {node}", command("livedropd restore")?)).await?;
    job.output(&command("rm -r /var/tmp/")?).await.map(drop)
}
