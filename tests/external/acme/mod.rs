//! Automatic HTTPS on three nodes, with Pebble as the CA.

mod names;

use std::net::{Ipv4Addr, SocketAddr};
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use anyhow::{Context, Result, ensure};
use livedrop_certificates::CertificateInfo;
use livedrop_harness::cluster::{Cluster, Options, Ports, STATE_TIMEOUT};
use livedrop_harness::external::{Trial, external_test};
use livedrop_harness::pebble::Pebble;
use livedrop_harness::wait;
use reqwest::tls::TlsInfo;
use serde_json::Value;
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::watch;

const NODES: [usize; 3] = [1, 2, 3];

pub fn tests() -> Vec<Trial> {
    let missing = || Pebble::require().err().map(|_| "pebble is not installed: `scripts/set-up acme`".to_owned());
    vec![
        external_test("acme::a_certificate_outlasts_restarts_a_killed_leader_and_its_ca", missing(), || {
            run(Route::Node(2), outlasts_failures)
        }),
        external_test("acme::a_closed_port_is_explained_and_an_operator_retries", missing(), || {
            run(Route::Closed, recovers_from_a_closed_port)
        }),
        external_test("acme::old_links_outlast_a_change_of_domain_and_a_stolen_machine", missing(), names::run),
    ]
}

/// What happens to the CA's connections to the shop's domain, which is `localhost`.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Route {
    Node(usize),
    /// They wait for another route.
    Held,
    Closed,
}

struct Site {
    /// The first is the one that the CA connects to; each node has two more.
    ports: Ports,
    route: watch::Sender<Route>,
    connections: Arc<AtomicUsize>,
    ca: Pebble,
}

async fn run(route: Route, test: impl AsyncFnOnce(&mut Cluster, &mut Site) -> Result<()>) {
    let ports = Ports::reserve(8).unwrap();
    let ca = Pebble::start(ports.port(0)).await.unwrap();
    let mut site = Site { ports, route: watch::Sender::new(route), connections: Arc::default(), ca };
    site.forward().await.unwrap();
    let mut options = Options::three()
        .set_text("http", "public_url", format!("https://localhost:{}", site.secure(1).port()))
        .set_text("https", "acme_directory", site.ca.directory())
        .set_text("https", "acme_authority", site.ca.authority().display())
        .set_text("https", "acme_contact", "operator@shop.example");
    for id in NODES {
        options = options.set_for(id, "https.listen", site.secure(id));
        options = options.set_for(id, "https.redirect_listen", site.plain(id));
    }
    Cluster::with(options, async |cluster| test(cluster, &mut site).await).await.unwrap();
}

impl Site {
    fn plain(&self, id: usize) -> SocketAddr {
        (Ipv4Addr::LOCALHOST, self.ports.port(2 * id as u16)).into()
    }

    fn secure(&self, id: usize) -> SocketAddr {
        (Ipv4Addr::LOCALHOST, self.ports.port(2 * id as u16 + 1)).into()
    }

    /// Passes the CA's connections on, by the current route.
    async fn forward(&self) -> Result<()> {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, self.ports.port(0))).await?;
        let (route, count, nodes) = (self.route.clone(), self.connections.clone(), NODES.map(|id| self.plain(id)));
        tokio::spawn(async move {
            while let Ok((mut from, _)) = listener.accept().await {
                count.fetch_add(1, Ordering::Relaxed);
                let mut route = route.subscribe();
                tokio::spawn(async move {
                    let Route::Node(id) = *route.wait_for(|route| *route != Route::Held).await? else { return Ok(()) };
                    // Pebble may ask while the node is starting.
                    let mut to = loop {
                        match TcpStream::connect(nodes[id - 1]).await {
                            Ok(stream) => break stream,
                            Err(_) => wait::delay(wait::PROGRAM_INTERVAL).await,
                        }
                    };
                    tokio::io::copy_bidirectional(&mut from, &mut to).await?;
                    anyhow::Ok(())
                });
            }
        });
        Ok(())
    }

    /// A request on a new connection, by a client that trusts the CA.
    async fn get(&self, id: usize, path: &str) -> Result<reqwest::Response> {
        let roots = reqwest::Certificate::from_pem_bundle(&std::fs::read(self.ca.authority())?)?;
        let client = reqwest::Client::builder().tls_certs_only(roots).tls_info(true).no_proxy().build()?;
        let url = format!("https://localhost:{}{path}", self.secure(id).port());
        Ok(client.get(url).timeout(STATE_TIMEOUT).send().await?)
    }

    async fn certificate(&self, id: usize) -> Result<CertificateInfo> {
        let response = self.get(id, "/livez").await?;
        let der = response.extensions().get::<TlsInfo>().and_then(TlsInfo::peer_certificate);
        Ok(CertificateInfo::from_der(der.context("it has none")?)?)
    }

    /// Waits until the nodes serve the same certificate, other than `old`, and returns its fingerprint.
    async fn wait_certificate(&self, nodes: &[usize], old: &str) -> Result<String> {
        wait::until_every(wait::PROGRAM_INTERVAL, "the nodes to serve a certificate", STATE_TIMEOUT, async || {
            let mut served = Vec::new();
            for id in nodes {
                served.push(self.certificate(*id).await?.fingerprint);
            }
            served.dedup();
            ensure!(served.len() == 1 && served[0] != old, "they serve {served:?}");
            Ok(served.remove(0))
        })
        .await
    }
}

async fn renew(cluster: &Cluster) -> Result<()> {
    let mut command = cluster.livedropctl()?;
    command.args(["cert", "renew"]);
    let output = tokio::process::Command::from(command).output().await?;
    ensure!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    Ok(())
}

/// Waits until a check of a node has a finding with this status and these words in its message or advice.
async fn wait_finding(cluster: &Cluster, id: usize, check: &str, status: &str, words: &str) -> Result<()> {
    let url = format!("{}/v1/admin/doctor?wait=true&max_age_seconds=0", cluster.url(id));
    wait::until_every(wait::PROGRAM_INTERVAL, &format!("{check} to be {status}: {words}"), STATE_TIMEOUT, async || {
        let report = cluster.api().get(&url, Some(&cluster.operator(id)?)).await?.body;
        let findings = report["findings"].as_array().with_context(|| report.to_string())?;
        let found: Vec<&Value> = findings.iter().filter(|finding| finding["check"] == check).collect();
        ensure!(found.iter().any(|it| it["status"] == status && it.to_string().contains(words)), "{found:?}");
        Ok(())
    })
    .await
}

/// Whether a file in a folder has the private key of a certificate, as PEM or DER. The latter ends with the public point,
/// which the stored certificate has only in Base64.
fn has_private_key(folder: &Path, certificate: &CertificateInfo) -> Result<bool> {
    let point = certificate.public_key.last_chunk::<65>().context("it is no P-256 key")?;
    let signs: [&[u8]; 2] = [point, b"PRIVATE KEY"];
    for entry in std::fs::read_dir(folder)? {
        let path = entry?.path();
        let has = |bytes: Vec<u8>| signs.iter().any(|sign| bytes.windows(sign.len()).any(|part| part == *sign));
        let is_found = if path.is_dir() { has_private_key(&path, certificate)? } else { has(std::fs::read(&path)?) };
        if is_found {
            return Ok(true);
        }
    }
    Ok(false)
}

async fn outlasts_failures(cluster: &mut Cluster, site: &mut Site) -> Result<()> {
    let first = site.wait_certificate(&NODES, "").await?;
    ensure!(site.get(3, "/").await?.headers()["strict-transport-security"] == "max-age=31536000");
    ensure!(site.get(3, "/metrics").await?.status() == 404);
    let expiry = "livedrop_tls_certificate_expiry_seconds{port=\"https\"";
    ensure!(cluster.metric(3, expiry).await? > 0.0);
    for (check, words) in [
        ("renewal", "will be renewed at"),
        ("dns", "127.0.0.1 (node 1)"),
        ("http_certificate", "for localhost is valid until"),
        ("public_certificate", "is valid until"),
        ("proxy", "No proxy"),
    ] {
        wait_finding(cluster, 1, check, "ok", words).await?;
    }

    // One node serves it without a majority, and the restarted cluster orders nothing.
    let certificate = site.certificate(1).await?;
    for id in NODES {
        cluster.kill(id)?;
        ensure!(!has_private_key(&cluster.data_directory(id), &certificate)?, "node {id} has stored a private key");
    }
    cluster.start(3)?;
    ensure!(site.wait_certificate(&[3], "").await? == first);
    cluster.start(1)?;
    cluster.start(2)?;
    cluster.wait_ready(STATE_TIMEOUT).await?;
    ensure!(site.wait_certificate(&NODES, "").await? == first);
    wait_finding(cluster, 1, "renewal", "ok", "will be renewed at").await?;
    ensure!(site.ca.orders()? == 1, "{} orders", site.ca.orders()?);

    // The leader dies while the CA validates, and the next one completes the same order.
    let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
    site.route.send_replace(Route::Held);
    let before = site.connections.load(Ordering::Relaxed);
    renew(cluster).await?;
    wait::until("the CA to validate", STATE_TIMEOUT, async || {
        ensure!(site.connections.load(Ordering::Relaxed) > before, "it has not connected");
        Ok(())
    })
    .await?;
    // Without a leader, a node that has not applied the challenge cannot answer it, and the order would fail.
    cluster.wait_applied(cluster.applied_index(leader).await?, STATE_TIMEOUT).await?;
    cluster.kill(leader)?;
    let others = cluster.running();
    site.route.send_replace(Route::Node(others[0]));
    let second = site.wait_certificate(&others, &first).await?;
    ensure!(site.ca.orders()? == 2, "{} orders", site.ca.orders()?);
    cluster.start(leader)?;
    ensure!(site.wait_certificate(&NODES, &first).await? == second);

    site.ca.stop();
    cluster.wait_ready(STATE_TIMEOUT).await?;
    renew(cluster).await?;
    wait_finding(cluster, 1, "renewal", "warning", "Check that the nodes can reach").await?;
    ensure!(site.wait_certificate(&NODES, "").await? == second);

    // The pause after that failure does not hold for another CA.
    site.ca = Pebble::start(site.ports.port(0)).await?;
    for id in NODES {
        cluster.stop(id).await?;
        cluster.set_for(id, "https.acme_directory", site.ca.directory());
        cluster.set_for(id, "https.acme_authority", site.ca.authority().display());
    }
    for id in NODES {
        cluster.start(id)?;
    }
    site.wait_certificate(&NODES, &second).await?;
    Ok(())
}

async fn recovers_from_a_closed_port(cluster: &mut Cluster, site: &mut Site) -> Result<()> {
    wait_finding(cluster, 1, "renewal", "error", "open port 80").await?;
    ensure!(TcpStream::connect(site.secure(1)).await.is_err(), "without a certificate, the port refuses connections");
    wait::until("the metric to count the failure", STATE_TIMEOUT, async || {
        ensure!(cluster.metric(1, "livedrop_https_renewal_failures").await? >= 1.0, "it is 0");
        Ok(())
    })
    .await?;
    site.route.send_replace(Route::Node(3));
    renew(cluster).await?;
    site.wait_certificate(&NODES, "").await?;
    wait_finding(cluster, 1, "renewal", "ok", "will be renewed at").await
}
