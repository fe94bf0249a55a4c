//! A visitor's TLS session resumes on other nodes than the one that began it.

use std::net::Ipv4Addr;

use anyhow::{Result, ensure};
use livedrop_harness::browser::{Browser, Tls};
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::wait;

/// A browser with a ticket of this node.
async fn visitor_of(cluster: &Cluster, node: usize) -> Result<Browser> {
    let address = cluster.http_addresses()[node - 1];
    let mut browser = Browser::new(Tls::trusting(&cluster.authority())?, Ipv4Addr::LOCALHOST.into(), vec![address]);
    browser.get("/robots.txt").await?;
    Ok(browser)
}

async fn resumes(cluster: &Cluster, browser: &mut Browser, node: usize) -> Result<bool> {
    let before = browser.handshakes.resumed;
    browser.move_to(cluster.http_addresses()[node - 1]);
    browser.get("/robots.txt").await?;
    Ok(browser.handshakes.resumed > before)
}

/// Waits until a session of one node resumes on all that run, and returns its browser.
async fn wait_until_shared(cluster: &Cluster, from: usize) -> Result<Browser> {
    wait::until("the ticket keys", STATE_TIMEOUT, async || {
        for node in cluster.running() {
            ensure!(resumes(cluster, &mut visitor_of(cluster, from).await?, node).await?, "node {node} lacks a key");
        }
        visitor_of(cluster, from).await
    })
    .await
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_session_resumes_on_any_node_until_one_is_removed() {
    let run = async |cluster: &mut Cluster| {
        let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
        let other = leader % 3 + 1;
        for node in cluster.running() {
            wait_until_shared(cluster, node).await?;
        }
        let mut visitor = wait_until_shared(cluster, leader).await?;
        let mut returning = visitor_of(cluster, leader).await?;
        cluster.kill(leader)?;
        assert!(resumes(cluster, &mut visitor, other).await?, "the leader's visitors move on");
        assert!(cluster.metric(other, "livedrop_tls_handshakes_total{kind=\"resumed\"").await? >= 1.0);

        // A node that starts has no keys, like one that joins.
        cluster.start(leader)?;
        cluster.wait_ready(STATE_TIMEOUT).await?;
        wait_until_shared(cluster, other).await?;
        assert!(resumes(cluster, &mut returning, leader).await?, "the others have returned its key");

        let removed = other % 3 + 1;
        let mut visitors = [visitor, returning];
        cluster.operate(&["member", "remove", &removed.to_string(), "--yes"])?;
        cluster.wait_exit(removed).await?;
        // Each visit leaves a new ticket. One visitor may get theirs just as the keys are replaced, but not both.
        wait::until("new keys", STATE_TIMEOUT, async || {
            let first = resumes(cluster, &mut visitors[0], other).await?;
            let second = resumes(cluster, &mut visitors[1], other).await?;
            ensure!(!first || !second, "the keys of the removed node are still valid");
            Ok(())
        })
        .await?;
        wait_until_shared(cluster, other).await?;
        anyhow::Ok(())
    };
    Cluster::with(Options::three().with_client_tls(), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_that_starts_with_a_new_certificate_file_refuses_earlier_sessions() {
    let run = async |cluster: &mut Cluster| {
        let mut visitor = wait_until_shared(cluster, 1).await?;
        cluster.kill(1)?;
        let file = cluster.authority().with_file_name("node-1.pem");
        let content = std::fs::read(&file)?;
        // The times of files are coarser than those of tickets.
        #[allow(clippy::disallowed_methods, reason = "files have the time of the wall clock")]
        let visited_at = std::time::SystemTime::now();
        wait::until("a newer file", STATE_TIMEOUT, async || {
            std::fs::write(&file, &content)?;
            ensure!(std::fs::metadata(&file)?.modified()? > visited_at, "the file is as old as the ticket");
            Ok(())
        })
        .await?;

        cluster.start(1)?;
        cluster.wait_ready(STATE_TIMEOUT).await?;
        wait_until_shared(cluster, 2).await?;
        assert!(!resumes(cluster, &mut visitor, 1).await?);
        anyhow::Ok(())
    };
    Cluster::with(Options::three().with_client_tls(), run).await.unwrap();
}
