//! Pages that the last release has served stay open during a rolling upgrade, and then buy with their old forms and
//! scripts. The test is in `tests/browser/cluster/upgrade.spec.js`.

use std::env;
use std::net::Ipv4Addr;
use std::path::Path;

use anyhow::{Context, Result};
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT, binary};
use livedrop_harness::external::{Trial, privileged_test};
use tokio::io::AsyncWriteExt;
use tokio::net::TcpListener;

use super::browser;

const TITLE: &str = "pages of the last release buy during and after a rolling upgrade";
const OLDER_BINARY: &str = "OLDER_LIVEDROPD";

pub fn tests() -> Vec<Trial> {
    let missing_release = match env::var_os(OLDER_BINARY) {
        Some(_) => None,
        None => Some(format!("set {OLDER_BINARY} to the last release's, which `scripts/build-release` builds")),
    };

    vec![privileged_test("upgrade::open_pages_buy", browser::missing_requirement(), missing_release, || async {
        open_pages_buy().await.unwrap();
    })]
}

async fn open_pages_buy() -> Result<()> {
    let older = env::var_os(OLDER_BINARY).with_context(|| format!("{OLDER_BINARY} is not set"))?;
    // Only a demo has an outbox, and offers the sandbox's cards.
    let options = Options::three().started_with(Path::new(&older)).set("http", "demo_sign_ins", true);

    Cluster::with(options, async |cluster| {
        cluster.api().register(cluster.url(1), "potter", "creator").await?;

        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await?;
        let port = listener.local_addr()?.port();
        let urls = cluster.urls().to_vec();
        let visits = browser::run(TITLE, &urls, |command| {
            command.env("UPGRADER_PORT", port.to_string());
        });

        tokio::try_join!(visits, upgrade_on_request(cluster, &listener))?;
        Ok(())
    })
    .await
}

/// Only the browser knows when its pages are open. Each of its connections upgrades the next node.
async fn upgrade_on_request(cluster: &mut Cluster, listener: &TcpListener) -> Result<()> {
    cluster.use_program(&binary::find("livedropd")?);

    for id in cluster.ids() {
        let (mut connection, _) = listener.accept().await?;
        cluster.stop(id).await?;
        cluster.start(id)?;
        cluster.wait_ready(STATE_TIMEOUT).await?;
        connection.write_all(b"ready\n").await?;
    }
    Ok(())
}
