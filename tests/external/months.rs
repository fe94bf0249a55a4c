//! Stories of sellers that last a month or two, and move the shop's clock themselves. They are in `shelves.spec.js` and
//! `tax-returns.spec.js` in `tests/browser/cluster`.

use std::net::Ipv4Addr;
use std::time::Duration;

use anyhow::{Result, ensure};
use livedrop_harness::api::Api;
use livedrop_harness::cluster::{Cluster, Options};
use livedrop_harness::external::{Trial, external_test};
use livedrop_harness::gateway::since_epoch;
use tokio::io::{AsyncBufReadExt, BufReader};
use tokio::net::TcpListener;

use super::{browser, parcels};

const DAY_SECONDS: u64 = 86_400;
/// The name of each test, with its title in the spec.
const STORIES: [(&str, &str); 5] = [
    ("shelves::potter", "a potter runs three kilns, sells two pieces at a market and takes one back"),
    ("shelves::baker", "a baker repeats her menu four times, once a day late, and refunds a burnt tray"),
    ("shelves::farm", "a farm imports 150 varieties with quantities and replaces a rotten one"),
    ("tax_returns::germany", "a German maker of soap and honey closes two months"),
    ("tax_returns::california", "a Californian who does not tax shipping closes two months"),
];

pub fn tests() -> Vec<Trial> {
    let mut tests = Vec::new();
    for (name, title) in STORIES {
        let mut missing = browser::missing_requirement();
        if name.starts_with("tax_returns") {
            missing = missing.or_else(parcels::missing_office);
        }
        tests.push(external_test(name, missing, move || async move {
            let options = Options::of(1).with_own_clocks();
            Cluster::with(options, async |cluster| run(cluster, title).await).await.unwrap();
        }));
    }
    tests
}

async fn run(cluster: &Cluster, title: &str) -> Result<()> {
    ensure!(cluster.has_own_clocks(), "moving clocks needs a C compiler");
    let api = Api::new()?;
    for (name, role) in [("seller", "creator"), ("kim", "buyer"), ("lea", "buyer")] {
        api.register(cluster.url(1), name, role).await?;
    }

    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await?;
    let port = listener.local_addr()?.port();
    let first_day = since_epoch().as_secs() / DAY_SECONDS + 1;
    let urls = cluster.urls().to_vec();
    let story = browser::run(title, &urls, |command| {
        command.env("FIRST_DAY", first_day.to_string()).env("CLOCK_PORT", port.to_string());
    });
    tokio::select! {
        result = story => result,
        result = serve_clock(&listener, cluster) => result,
    }
}

/// Each connection sends a line with a time in seconds since 1970, and is closed once the shop's clock shows it.
async fn serve_clock(listener: &TcpListener, cluster: &Cluster) -> Result<()> {
    loop {
        let (mut connection, _) = listener.accept().await?;
        let mut line = String::new();
        BufReader::new(&mut connection).read_line(&mut line).await?;
        cluster.set_clocks(Duration::from_secs(line.trim().parse()?))?;
    }
}
