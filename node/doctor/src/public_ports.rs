//! Resolves the shop's domain, and tries the ports of `[https]` at each address.

use std::collections::BTreeSet;
use std::io::ErrorKind;
use std::net::{IpAddr, SocketAddr};
use std::time::Duration;

use futures_util::future::join_all;
use http::header::{HOST, LOCATION};
use livedrop_proto::rest::NODE_HEADER;
use livedrop_proto::rest::doctor::Finding;
use reqwest::Url;
use tokio::net::{TcpStream, lookup_host};
use tokio::time::timeout;

use super::Doctor;
use super::finding::{Check, problems_or};
use livedrop_http_client::http_client;

/// For resolving, and for the connections after it. Both fit into the time limit of a group.
const STEP_TIMEOUT: Duration = Duration::from_millis(3_500);
const ADDRESSES_MAX: usize = 16;

/// What is expected at each address.
struct Expected<'a> {
    domain: &'a str,
    public_url: &'a str,
    plain_port: u16,
    /// `None` while there is no certificate, and nodes refuse connections to it.
    secure_port: Option<u16>,
}

/// What was found at one address.
struct Probe {
    address: IpAddr,
    plain: Plain,
    /// Why the secure port cannot be reached.
    secure_error: Option<ErrorKind>,
}

#[derive(Debug, PartialEq, Eq)]
enum Plain {
    /// A node with this id has redirected to the public URL.
    Node(u64),
    OtherServer,
    Closed(ErrorKind),
}

/// Nothing if `[https]` is off.
pub(super) async fn check(doctor: &Doctor) -> Vec<Finding> {
    let config = &doctor.config;
    let Some(domain) = config.https_domain() else { return Vec::new() };
    let public_url = &doctor.parts.public_url;
    let named_port = Url::parse(public_url).ok().and_then(|url| url.port());
    let expected = Expected {
        domain: &domain,
        public_url,
        // With the usual ports, the listeners may have others to which those are forwarded.
        plain_port: named_port.map_or(80, |_| config.https.redirect_listen.port()),
        secure_port: doctor.parts.public_tls.current().map(|_| named_port.unwrap_or(443)),
    };
    let addresses: BTreeSet<IpAddr> = match timeout(STEP_TIMEOUT, lookup_host((domain.as_str(), 0))).await {
        Ok(Ok(found)) => found.map(|address| address.ip()).collect(),
        Ok(Err(error)) => return unresolved(&domain, &error.to_string()),
        Err(_) => return unresolved(&domain, "no response in time"),
    };
    let probes = join_all(addresses.into_iter().take(ADDRESSES_MAX).map(|address| probe(&expected, address))).await;
    judge(&expected, &probes, !config.http.trusted_proxies.is_empty())
}

fn unresolved(domain: &str, why: &str) -> Vec<Finding> {
    let advice = format!(
        "Create a DNS record (A or AAAA) for {domain} with the public address of each node. If there is one, check \
         this machine's resolver."
    );
    vec![
        Check::Dns.error(format!("This node cannot resolve {domain}: {why}."), advice),
        Check::Ports.unknown("The ports were not tried.", "Fix DNS first."),
    ]
}

async fn probe(expected: &Expected<'_>, address: IpAddr) -> Probe {
    let secure = async { connect((address, expected.secure_port?).into()).await.err() };
    let plain = timeout(STEP_TIMEOUT, plain(expected, (address, expected.plain_port).into()));
    let (plain, secure_error) = tokio::join!(plain, secure);
    Probe { address, plain: plain.unwrap_or(Plain::Closed(ErrorKind::TimedOut)), secure_error }
}

async fn connect(address: SocketAddr) -> Result<(), ErrorKind> {
    let connected = timeout(STEP_TIMEOUT, TcpStream::connect(address)).await.map_err(|_| ErrorKind::TimedOut)?;
    connected.map(drop).map_err(|error| error.kind())
}

async fn plain(expected: &Expected<'_>, address: SocketAddr) -> Plain {
    if let Err(kind) = connect(address).await {
        return Plain::Closed(kind);
    }
    let node = async {
        let request = http_client::builder().build().ok()?.get(format!("http://{address}/"));
        let response = request.header(HOST, expected.domain).send().await.ok()?;
        let header = |name: &str| response.headers().get(name)?.to_str().ok();
        let is_this_shop = header(LOCATION.as_str())?.strip_suffix('/') == Some(expected.public_url);
        header(NODE_HEADER).filter(|_| is_this_shop)?.parse().ok()
    };
    node.await.map_or(Plain::OtherServer, Plain::Node)
}

/// `has_proxy` is whether something other than a node may respond.
fn judge(expected: &Expected, probes: &[Probe], has_proxy: bool) -> Vec<Finding> {
    let domain = expected.domain;
    let (mut wrong, mut closed, mut places) = (Vec::new(), Vec::new(), Vec::new());
    let is_reached = probes.iter().any(|probe| matches!(probe.plain, Plain::Node(_)));
    for Probe { address, plain, secure_error } in probes {
        let mut errors = Vec::from_iter(expected.secure_port.zip(*secure_error));
        places.push(match plain {
            Plain::Node(id) => format!("{address} (node {id})"),
            // A machine without IPv6 cannot judge such an address.
            Plain::Closed(ErrorKind::NetworkUnreachable | ErrorKind::AddrNotAvailable) if is_reached => {
                errors.clear();
                format!("{address} (no route from this node)")
            }
            Plain::Closed(kind) => {
                errors.insert(0, (expected.plain_port, *kind));
                address.to_string()
            }
            Plain::OtherServer if has_proxy => address.to_string(),
            Plain::OtherServer => {
                let port = expected.plain_port;
                wrong.push(Check::Dns.error(
                    format!("{domain} leads to {address}, where port {port} does not respond as a node of this shop."),
                    format!("Remove the DNS record with {address}, or correct it to the public address of a node."),
                ));
                continue;
            }
        });
        closed.extend(errors.into_iter().map(|(port, kind)| {
            Check::Ports.problem(
                !is_reached,
                format!("This node cannot connect to port {port} of {address}, an address of {domain}: {kind}."),
                format!(
                    "If {address} is a node, start it, and open port {port} in the firewalls of the machine and of \
                     its provider. Otherwise remove that DNS record."
                ),
            )
        }));
    }
    let mut findings = problems_or(wrong, Check::Dns.ok(format!("{domain} resolves to {}.", places.join(", "))));
    let ports = match expected.secure_port {
        Some(secure) => format!("ports {} and {secure}", expected.plain_port),
        None => format!("port {}", expected.plain_port),
    };
    let passed = format!("This node can connect to {ports}. A firewall may still keep others out.");
    findings.extend(problems_or(closed, Check::Ports.ok(passed)));
    findings
}

#[cfg(test)]
mod tests {
    use axum::response::IntoResponse;
    use http::StatusCode;
    use livedrop_fakes::stub_server::StubServer;
    use livedrop_proto::rest::doctor::FindingStatus::{self, Error, Ok, Warning};

    use super::*;

    const SHOP: Expected =
        Expected { domain: "shop.example", public_url: "https://shop.example", plain_port: 80, secure_port: Some(443) };

    #[tokio::test]
    async fn only_a_node_that_redirects_to_this_shop_counts() {
        let redirect =
            |to: &'static str| (StatusCode::PERMANENT_REDIRECT, [("location", to), (NODE_HEADER, "2")]).into_response();
        let responses = [redirect("https://shop.example/"), redirect("https://other.example/"), ().into_response()];
        let server = StubServer::start(responses, None).await;
        let address = server.url.trim_start_matches("http://").parse().unwrap();
        for expected in [Plain::Node(2), Plain::OtherServer, Plain::OtherServer] {
            assert_eq!(plain(&SHOP, address).await, expected);
        }
    }

    #[test]
    fn wrong_records_and_closed_ports_are_told_apart() {
        let statuses = |found: Vec<(Plain, Option<ErrorKind>)>, has_proxy| -> Vec<FindingStatus> {
            let probe = |(plain, secure_error)| Probe { address: [192, 0, 2, 1].into(), plain, secure_error };
            let probes: Vec<Probe> = found.into_iter().map(probe).collect();
            judge(&SHOP, &probes, has_proxy).iter().map(|finding| finding.status).collect()
        };
        let node = || (Plain::Node(1), None);
        let closed = |kind| (Plain::Closed(kind), Some(kind));
        assert_eq!(statuses(vec![node(), node()], false), [Ok, Ok]);
        assert_eq!(statuses(vec![node(), (Plain::OtherServer, None)], false), [Error, Ok]);
        assert_eq!(statuses(vec![(Plain::OtherServer, None)], true), [Ok, Ok]);
        assert_eq!(statuses(vec![closed(ErrorKind::TimedOut)], false), [Ok, Error, Error]);
        assert_eq!(statuses(vec![node(), closed(ErrorKind::ConnectionRefused)], false), [Ok, Warning, Warning]);
        assert_eq!(statuses(vec![node(), closed(ErrorKind::NetworkUnreachable)], false), [Ok, Ok]);
        assert_eq!(statuses(vec![(Plain::Node(1), Some(ErrorKind::TimedOut))], false), [Ok, Warning]);
    }
}
