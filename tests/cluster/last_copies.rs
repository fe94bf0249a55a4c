//! Removals of members, and the pictures and address keys that only they have.

use std::fs;
use std::path::PathBuf;

use anyhow::{Context, Result, ensure};
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::photos::photo;
use livedrop_harness::wait;
use livedrop_harness::workload::carts::ships_to_germany;
use livedrop_harness::workload::shop::Shop;
use serde_json::json;

use crate::seed;

fn picture_file(cluster: &Cluster, node: usize, picture: &str) -> PathBuf {
    cluster.data_directory(node).join("pictures").join(picture)
}

fn key_file(cluster: &Cluster, node: usize) -> PathBuf {
    cluster.data_directory(node).join("address.keys")
}

/// Waits until `livedropctl` prints all of `words`, and none of `not`.
async fn wait_for_output(cluster: &Cluster, command: &str, words: &[&str], not: &[&str]) -> Result<()> {
    wait::until_every(wait::PROGRAM_INTERVAL, command, STATE_TIMEOUT, async || {
        let output = tokio::process::Command::from(cluster.livedropctl()?).arg(command).output().await?;
        let text = String::from_utf8_lossy(&output.stdout).split_whitespace().collect::<Vec<_>>().join(" ");
        ensure!(words.iter().all(|word| text.contains(word)) && !not.iter().any(|word| text.contains(word)), "{text}");
        Ok(())
    })
    .await
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_removal_ends_only_when_the_remaining_voter_has_every_picture() {
    let seed = seed("a_removal_ends_only_when_the_remaining_voter_has_every_picture");
    let run = async |cluster: &mut Cluster| {
        let shop = Shop::open(cluster, seed.seed(), 1).await?;
        let mut pictures = Vec::new();
        for number in 0..2 {
            let picture = shop.upload_picture(&shop.creator, 1, &photo(number, 200, 150).into()).await?;
            pictures.push((fs::read(picture_file(cluster, 1, &picture))?, picture_file(cluster, 2, &picture)));
        }

        fs::remove_file(&pictures[0].1)?;
        fs::write(&pictures[1].1, vec![0; pictures[1].0.len()])?;
        cluster.start_livedropctl(&["member", "remove", "1"])?.finish().await?;
        cluster.mark_removed(1);
        for (content, file) in &pictures {
            ensure!(fs::read(file)? == *content, "{} is damaged", file.display());
        }
        Ok(())
    };
    Cluster::with(Options::of(2), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn last_copies_on_a_dead_node_are_given_up_only_on_request_and_come_back_from_a_backup() {
    let seed = seed("last_copies_on_a_dead_node_are_given_up_only_on_request_and_come_back_from_a_backup");
    let run = async |cluster: &mut Cluster| {
        let shop = Shop::open(cluster, seed.seed(), 1).await?;
        let picture = shop.upload_picture(&shop.creator, 1, &photo(1, 200, 150).into()).await?;
        let fields = json!({ "product_id": shop.product(), "stock": 1, "ships_to": ships_to_germany(490, 0, "EUR") });
        let drop_id = shop.open_drop_with(fields).await?;
        let order = shop.buy_parcel(&drop_id, 0, "parcel", "Ada").await?;
        let saved_picture = fs::read(picture_file(cluster, 1, &picture))?;
        let saved_keys = fs::read_to_string(key_file(cluster, 1))?;
        let key = saved_keys.split(' ').nth(1).context("a key has an id")?;

        // Node 3 keeps the only copies, and never comes back.
        for node in [3, 2, 1] {
            cluster.stop(node).await?;
        }
        for node in [1, 2] {
            let _may_be_absent = fs::remove_file(picture_file(cluster, node, &picture));
            let _may_be_absent = fs::remove_file(key_file(cluster, node));
            cluster.start(node)?;
        }
        let named = format!("1 picture ({picture}) and 1 address key ({key})");
        wait_for_output(cluster, "status", &[&named], &[]).await?;
        wait_for_output(cluster, "doctor", &[&named, "livedrop-backup restore"], &[]).await?;

        let refusal = cluster.start_livedropctl(&["member", "remove", "3", "--force"])?.finish().await;
        let refusal = format!("{:#}", refusal.err().context("node 3 was removed")?);
        ensure!(refusal.contains(&named) && refusal.contains("--abandon"), "{refusal}");
        cluster.start_livedropctl(&["member", "remove", "3", "--abandon"])?.finish().await?;
        cluster.mark_removed(3);

        fs::write(picture_file(cluster, 2, &picture), saved_picture)?;
        fs::write(key_file(cluster, 2), &saved_keys)?;
        wait_for_output(cluster, "status", &["2 of 2 voters"], &["missing"]).await?;
        let url = format!("{}/v1/orders/{order}/address", cluster.url(1));
        let read = shop.api.get(&url, Some(&shop.creator)).await?;
        ensure!(read.body["name"] == "Ada", "{}", read.body);
        shop.check_photo(&picture, &[1, 2]).await
    };
    Cluster::with(Options::three(), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_dead_node_with_a_last_copy_is_replaced_only_if_the_copy_is_abandoned() {
    let seed = seed("a_dead_node_with_a_last_copy_is_replaced_only_if_the_copy_is_abandoned");
    let run = async |cluster: &mut Cluster| {
        let shop = Shop::open(cluster, seed.seed(), 1).await?;
        let lost = shop.upload_picture(&shop.creator, 1, &photo(1, 200, 150).into()).await?;
        let kept = shop.upload_picture(&shop.creator, 1, &photo(2, 200, 150).into()).await?;

        for node in [3, 2, 1] {
            cluster.stop(node).await?;
        }
        for node in [1, 2] {
            let _may_be_absent = fs::remove_file(picture_file(cluster, node, &lost));
            cluster.start(node)?;
        }
        let named = format!("1 picture ({lost})");
        wait_for_output(cluster, "status", &[&named], &[]).await?;

        let (new, peer, http) = cluster.next_node();
        let refusal = cluster.add_member(&["member", "replace", "3", &peer, "--http", &http]).await;
        let refusal = format!("{:#}", refusal.err().context("node 3 was replaced")?);
        ensure!(refusal.contains(&named) && refusal.contains("--abandon"), "{refusal}");
        wait_for_output(cluster, "status", &["of 3 voters", "learner"], &[]).await?;

        // The same command goes on with the learner that the first attempt has added.
        let replace = ["member", "replace", "3", &peer, "--http", &http, "--abandon"];
        cluster.start_livedropctl(&replace)?.finish().await?;
        cluster.mark_removed(3);
        wait_for_output(cluster, "status", &["3 of 3 voters healthy", &named], &["learner"]).await?;
        ensure!(picture_file(cluster, new, &kept).is_file(), "node {new} lacks a picture that the others have");
        Ok(())
    };
    Cluster::with(Options::three().with_extra_nodes(1), run).await.unwrap();
}
