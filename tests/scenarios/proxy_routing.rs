//! A proxy with the shipped configuration keeps the visitor's address, and serves the shop without a majority.

use anyhow::{Result, ensure};
use livedrop_harness::api::Api;
use livedrop_harness::cluster::STATE_TIMEOUT;
use livedrop_harness::edge::StubBackends;
use livedrop_harness::wait;

/// Enough for each node to have its turn.
const REQUESTS: usize = 9;

/// The nodes learn the address that a CDN in front of `proxy` has reported, followed by that of the CDN.
pub async fn keeps_addresses(proxy: &str, nodes: &StubBackends) -> Result<()> {
    let cdn = Api::new()?.with_forwarded_for("192.0.2.7".parse()?);
    cdn.get(&format!("{proxy}/v1/me"), None).await?.expect_status(200, "a request")?;
    let reported = nodes.last_forwarded_for();
    ensure!(reported == ["192.0.2.7", "127.0.0.1"], "the node was told {reported:?}");
    Ok(())
}

/// A node that is cut off from the others gets no requests, until none has a majority.
pub async fn prefers_the_majority(proxy: &str, nodes: &StubBackends) -> Result<()> {
    let api = Api::new()?;
    for (has_majority, expected) in
        [([true; 3], &[0, 1, 2][..]), ([false, true, true], &[1, 2]), ([false; 3], &[0, 1, 2])]
    {
        nodes.set_majority(has_majority);
        wait::until(&format!("nodes {expected:?} to get the requests"), STATE_TIMEOUT, async || {
            nodes.take_asked_nodes();
            for _ in 0..REQUESTS {
                api.get(&format!("{proxy}/"), None).await?.expect_status(200, "the home page")?;
            }
            let asked = nodes.take_asked_nodes();
            ensure!(asked == expected, "nodes {asked:?} got them");
            Ok(())
        })
        .await?;
    }
    Ok(())
}
