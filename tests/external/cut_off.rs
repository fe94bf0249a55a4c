//! An entrant's node is cut off before the opening, and her browser has to find another one. The test is in
//! `tests/browser/cluster/cut-off.spec.js`.

use std::net::Ipv4Addr;
use std::process::Command;
use std::sync::{Arc, Mutex};
use std::{env, fs};

use anyhow::{Result, ensure};
use axum::Router;
use axum::extract::Path;
use axum::routing::post;
use livedrop_harness::api::Api;
use livedrop_harness::cluster::{Cluster, Options, Ports, STATE_TIMEOUT};
use livedrop_harness::edge::{Haproxy, HaproxyForHttps, PortPair};
use livedrop_harness::external::{Trial, external_test, privileged_test};
use livedrop_harness::pebble::Pebble;
use livedrop_harness::wait;
use livedrop_jepsen::network::Network;
use livedrop_jepsen::network::links::LinkQuality;
use tokio::net::{TcpListener, TcpStream};

use super::browser;

const TITLE: &str = "an entrant whose node is cut off sees her win, and pays";
const DNS_TEST: &str = "cut_off::with_dns_alone";
const HOSTS: &str = "127.0.0.1 localhost\n127.0.0.2 shop.test\n127.0.0.3 shop.test\n127.0.0.4 shop.test\n";
const UNSHARE_FLAGS: [&str; 2] = ["--map-root-user", "--mount"];

pub fn tests() -> Vec<Trial> {
    let missing = |tools: Result<()>| browser::missing_requirement().or(tools.err().map(|error| error.to_string()));
    let tried = Command::new("unshare").args(UNSHARE_FLAGS).arg("true").output();
    let has_namespaces = tried.is_ok_and(|output| output.status.success());
    let missing_namespaces = if has_namespaces { None } else { Some("it needs a mount namespace".to_owned()) };

    vec![
        external_test("cut_off::behind_haproxy", missing(Haproxy::require()), || async {
            behind_haproxy().await.unwrap();
        }),
        external_test(
            "cut_off::with_tls_through_haproxy",
            missing(Haproxy::require().and(Pebble::require())),
            || async {
                with_tls_through_haproxy().await.unwrap();
            },
        ),
        privileged_test(DNS_TEST, missing(Pebble::require()), missing_namespaces, || async {
            with_dns_alone().await.unwrap();
        }),
    ]
}

async fn behind_haproxy() -> Result<()> {
    let network = Network::with_proxies(3);
    Cluster::with(options(&network), async |cluster| {
        let haproxy = Haproxy::start(cluster.urls()).await?;
        run_browser(cluster, network, &haproxy.url()).await
    })
    .await
}

async fn with_tls_through_haproxy() -> Result<()> {
    let reserved = Ports::reserve(2)?;
    let ports = PortPair { https: reserved.port(0), http: reserved.port(1) };
    let _haproxy = HaproxyForHttps::start(ports, ports)?;

    let network = Network::with_proxies(3);
    let options =
        options(&network).set("https", "proxy_protocol", true).set("http", "trusted_proxies", r#"["127.0.0.1"]"#);
    run_with_https(options, network, "localhost", ports).await
}

async fn with_dns_alone() -> Result<()> {
    if fs::read_to_string("/etc/hosts")? != HOSTS {
        return run_again_with_own_hosts();
    }

    let reserved = Ports::reserve(2)?;
    let ports = PortPair { https: reserved.port(0), http: reserved.port(1) };
    let network = Network::with_proxies(3);
    run_with_https(options(&network), network, "shop.test", ports).await
}

/// Chromium's own rules give a name only one address. The file is replaced in a mount namespace, for this test alone.
fn run_again_with_own_hosts() -> Result<()> {
    let hosts = tempfile::NamedTempFile::new()?;
    fs::write(&hosts, HOSTS)?;

    let mut command = Command::new("unshare");
    command.args(UNSHARE_FLAGS).args(["sh", "-c", r#"mount --bind "$0" /etc/hosts && exec "$@""#]).arg(hosts.path());
    command.arg(env::current_exe()?).args(["--exact", "--include-ignored", DNS_TEST]).env("RESOLV_MULTI", "on");
    ensure!(command.status()?.success(), "the test has failed in its namespace");
    Ok(())
}

fn options(network: &Network) -> Options {
    // Only a demo has an outbox, and offers the sandbox's cards.
    Options::three().with_topology(network.topology()).set("http", "demo_sign_ins", true)
}

async fn run_with_https(options: Options, network: Arc<Network>, domain: &str, ports: PortPair) -> Result<()> {
    let ca = Pebble::start(ports.http).await?;
    let url = format!("https://{domain}:{}", ports.https);
    let address = |id: usize, port: u16| format!("127.0.0.{}:{port}", id + 1);
    let mut options = options
        .set_text("http", "public_url", &url)
        .set_text("https", "acme_directory", ca.directory())
        .set_text("https", "acme_authority", ca.authority().display());
    for id in 1..=3 {
        options = options.set_for(id, "https.listen", address(id, ports.https));
        options = options.set_for(id, "https.redirect_listen", address(id, ports.http));
    }

    let api = Api::trusting(&ca.authority())?;
    let is_served = async || {
        for id in 1..=3 {
            TcpStream::connect(address(id, ports.https)).await?;
        }
        api.get_bytes(&format!("{url}/readyz")).await.map(drop)
    };
    Cluster::with(options, async |cluster| {
        wait::until("the certificate", 2 * STATE_TIMEOUT, &is_served).await?;
        run_browser(cluster, network, &url).await?;
        wait::until("the port to open again", STATE_TIMEOUT, &is_served).await
    })
    .await
}

/// Only the browser knows which node it has got, so it asks for the cut. That ends with the browser.
async fn run_browser(cluster: &Cluster, network: Arc<Network>, shop_url: &str) -> Result<()> {
    cluster.api().register(cluster.url(1), "potter", "creator").await?;

    let faults = Arc::new(Mutex::new(Vec::new()));
    let added = faults.clone();
    let cut = move |Path(node): Path<usize>| async move {
        let links = (1..=3).flat_map(|other| [(node, other), (other, node)]);
        added.lock().unwrap().push(network.add_faults(links.map(|link| (link, LinkQuality::CUT)).collect()));
    };
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await?;
    let cut_url = format!("http://{}", listener.local_addr()?);
    tokio::spawn(axum::serve(listener, Router::new().route("/{node}", post(cut))).into_future());

    let result = browser::run(TITLE, cluster.urls(), |command| {
        command.env("SHOP", shop_url).env("CUT", cut_url);
    })
    .await;
    faults.lock().unwrap().clear();
    result
}
