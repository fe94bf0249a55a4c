//! A shop with several names. They are in no DNS, so this Pebble accepts every challenge unseen.

use std::net::{Ipv4Addr, SocketAddr};
use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result, ensure};
use livedrop_harness::cluster::{Cluster, Options, Ports, STATE_TIMEOUT};
use livedrop_harness::pebble::{Pebble, Settings};
use livedrop_harness::wait;
use reqwest::redirect::Policy;
use reqwest::tls::TlsInfo;
use reqwest::{Response, Url};

use super::{NODES, wait_finding};

const OLD: &str = "old.localhost";
const WWW: &str = "www.old.localhost";
const NEW: &str = "new.localhost";
/// As in an email.
const LINK: &str = "/search?q=mug";

struct Site {
    ports: Ports,
    ca: Pebble,
}

pub async fn run() {
    let ports = Ports::reserve(8).unwrap();
    let accepting = |program: &Path| {
        let mut command = Command::new(program);
        command.env("PEBBLE_VA_ALWAYS_VALID", "1");
        command
    };
    let ca = Pebble::start_with(Settings::new(ports.port(0)), accepting).await.unwrap();
    let site = Site { ports, ca };
    let mut options = Options::three()
        .set_text("http", "public_url", site.public_url(OLD))
        .set_text("https", "redirect_domains", format!("{WWW} {NEW}"))
        .set_text("https", "acme_directory", site.ca.directory())
        .set_text("https", "acme_authority", site.ca.authority().display());
    for id in NODES {
        options = options.set_for(id, "https.listen", site.address(2 * id + 1));
        options = options.set_for(id, "https.redirect_listen", site.address(2 * id));
    }
    let steps = async |cluster: &mut Cluster| {
        site.wait_for_redirects(&NODES, &[WWW, NEW], OLD).await?;
        change_domain(cluster, &site).await?;
        lose_a_machine(cluster, &site).await
    };
    Cluster::with(options, steps).await.unwrap();
}

impl Site {
    fn address(&self, offset: usize) -> SocketAddr {
        (Ipv4Addr::LOCALHOST, self.ports.port(offset as u16)).into()
    }

    fn public_url(&self, name: &str) -> String {
        format!("https://{name}:{}", self.address(3).port())
    }

    /// A request on a new connection to one node, by a client that trusts the CA.
    async fn get(&self, id: usize, name: &str, path: &str) -> Result<Response> {
        let address = self.address(2 * id + 1);
        let roots = reqwest::Certificate::from_pem_bundle(&std::fs::read(self.ca.authority())?)?;
        let client = reqwest::Client::builder().tls_certs_only(roots).tls_info(true).no_proxy();
        let client = client.resolve(name, address).redirect(Policy::none()).timeout(STATE_TIMEOUT).build()?;
        Ok(client.get(format!("https://{name}:{}{path}", address.port())).send().await?)
    }

    /// The name to which a node sends a visitor; `None` if it shows the page.
    async fn redirect(&self, id: usize, name: &str) -> Result<Option<String>> {
        let response = self.get(id, name, LINK).await.with_context(|| format!("{name} at node {id}"))?;
        if response.status() == 200 {
            return Ok(None);
        }
        ensure!(response.status() == 308, "{name} at node {id} has status {}", response.status());
        let location = Url::parse(response.headers()["location"].to_str()?)?;
        ensure!(location.as_str().ends_with(LINK), "{location}");
        Ok(location.host_str().map(str::to_owned))
    }

    /// Every link opens after at most one redirect, whichever nodes the browser reaches.
    async fn require_open(&self, nodes: &[usize]) -> Result<()> {
        for name in [OLD, WWW, NEW] {
            for first in nodes {
                let Some(next) = self.redirect(*first, name).await? else { continue };
                for second in nodes {
                    let again = self.redirect(*second, &next).await?;
                    ensure!(
                        again.is_none(),
                        "node {first} sends {name} to {next}, and node {second} that to {again:?}"
                    );
                }
            }
        }
        Ok(())
    }

    async fn wait_for_redirects(&self, nodes: &[usize], names: &[&str], to: &str) -> Result<()> {
        wait::until_every(wait::PROGRAM_INTERVAL, "the names to redirect", STATE_TIMEOUT, async || {
            for id in nodes {
                ensure!(self.redirect(*id, to).await?.is_none(), "node {id} redirects {to}");
                for name in names {
                    let next = self.redirect(*id, name).await?;
                    ensure!(next.as_deref() == Some(to), "node {id} sends {name} to {next:?}");
                }
            }
            Ok(())
        })
        .await
    }

    /// In DER.
    async fn certificate(&self, id: usize, name: &str) -> Result<Vec<u8>> {
        let response = self.get(id, name, "/livez").await?;
        Ok(response.extensions().get::<TlsInfo>().and_then(TlsInfo::peer_certificate).context("it has none")?.to_vec())
    }
}

/// The new file forgets the name with `www`, whose links must open all the same.
async fn change_domain(cluster: &mut Cluster, site: &Site) -> Result<()> {
    for id in NODES {
        cluster.stop(id).await?;
        site.require_open(&cluster.running()).await?;
        cluster.set_for(id, "http.public_url", site.public_url(NEW));
        cluster.set_for(id, "https.redirect_domains", OLD);
        cluster.start(id)?;
        cluster.wait_ready(STATE_TIMEOUT).await?;
        wait::until("the port to open", STATE_TIMEOUT, async || site.certificate(id, NEW).await).await?;
        site.require_open(&NODES).await?;
    }
    site.wait_for_redirects(&NODES, &[OLD, WWW], NEW).await?;
    ensure!(site.get(1, OLD, "/v1/cluster").await?.status() == 200, "the API is redirected");
    ensure!(site.ca.orders()? == 3, "{} orders", site.ca.orders()?);
    wait_finding(cluster, 1, "renewal", "ok", &format!("Links to {WWW} open until")).await
}

async fn lose_a_machine(cluster: &mut Cluster, site: &Site) -> Result<()> {
    let mut stolen = Vec::new();
    for name in [OLD, WWW, NEW] {
        stolen.push(site.certificate(3, name).await?);
    }
    cluster.stop(3).await?;
    cluster.wait_leader(STATE_TIMEOUT).await?;
    cluster.operate(&["member", "remove", "3", "--yes"])?;
    cluster.operate(&["cert", "revoke"])?;
    // A closed link ends the wait at once, with the inner error.
    let revoked = wait::until_every(wait::PROGRAM_INTERVAL, "the revocations", STATE_TIMEOUT, async || {
        if let Err(error) = site.require_open(&[1, 2]).await {
            return Ok(Err(error));
        }
        for certificate in &stolen {
            ensure!(site.ca.has_revoked(certificate).await?, "a certificate is still valid");
        }
        Ok(Ok(()))
    });
    revoked.await??;
    for id in [1, 2] {
        for name in [OLD, WWW, NEW] {
            ensure!(!site.ca.has_revoked(&site.certificate(id, name).await?).await?, "{name} at node {id}");
        }
    }
    ensure!(site.ca.accounts()? == 2, "{} accounts", site.ca.accounts()?);
    Ok(())
}
