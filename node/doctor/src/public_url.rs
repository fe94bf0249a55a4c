//! Fetches the public URL as a browser would, and sees what arrives at the node behind it.

use http::StatusCode;
use livedrop_certificates::CertificateInfo;
use livedrop_proto::rest::NODE_HEADER;
use livedrop_proto::rest::doctor::{Echo, Finding, Forwarding};
use livedrop_proto::rest::operations::{self as op, Operation};
use reqwest::tls::TlsInfo;
use reqwest::{Certificate, Client, Response, Url};
use url::Host;

use super::finding::{Check, problems_or};
use super::{Doctor, REQUEST_TIMEOUT, certificates};
use livedrop_http_client::http_client;
use livedrop_http_client::http_response::{error_chain, read_body};

const ECHO_BYTES_MAX: usize = 4_096;
const RENEW: &str = "Check the log of the proxy, which should renew it, or install a new one.";

pub(super) struct PublicUrl {
    client: Client,
    /// Without a final slash.
    url: String,
}

impl PublicUrl {
    /// `roots` are those of a private ACME CA.
    pub fn new(url: &str, roots: Vec<Certificate>) -> reqwest::Result<Self> {
        // A connection that is kept would show the certificate of an earlier run.
        let client = http_client::builder_also_trusting(roots).timeout(REQUEST_TIMEOUT);
        let client = client.pool_max_idle_per_host(0).tls_info(true).build()?;
        Ok(PublicUrl { client, url: url.to_owned() })
    }

    /// Whether the shop is plain HTTP on this machine, as a demo is.
    pub fn is_local_trial(&self) -> bool {
        let is_local = |url: Url| match url.host() {
            Some(Host::Domain(name)) => name == "localhost",
            Some(Host::Ipv4(ip)) => ip.is_loopback(),
            Some(Host::Ipv6(ip)) => ip.is_loopback(),
            None => false,
        };
        !self.is_https() && Url::parse(&self.url).is_ok_and(is_local)
    }

    fn is_https(&self) -> bool {
        self.url.starts_with("https://")
    }

    async fn get(&self, request: op::Request) -> Result<Response, String> {
        let response = self.client.get(format!("{}{}", self.url, request.path_and_query())).send().await;
        response.map_err(|error| error_chain(&error.without_url()))
    }
}

pub(super) async fn check(doctor: &Doctor) -> Vec<Finding> {
    let public = &doctor.public_url;
    let (response, metrics) =
        tokio::join!(public.get(op::ReadEcho::new().encode()), public.get(op::ReadMetrics::new().encode()));
    let mut findings = vec![certificate(doctor, &response)];
    let mut problems = Vec::from_iter(setting_problem(doctor));
    match read_echo(doctor, response).await {
        Ok(echo) => {
            let is_from_a_node = |response: Response| {
                response.status() == StatusCode::OK && response.headers().contains_key(NODE_HEADER)
            };
            findings.extend(proxy(doctor, &echo, metrics.map(is_from_a_node)));
        }
        Err(problem) => {
            problems.push(problem);
            let message = "No request through the public URL showed how the client's IP address arrives.";
            findings.push(Check::Proxy.unknown(message, "Fix the public URL first."));
        }
    }
    let passed = format!("{} leads to the cluster {}.", public.url, doctor.config.cluster.id);
    findings.extend(problems_or(problems, Check::PublicUrl.ok(passed)));
    findings
}

fn setting_problem(doctor: &Doctor) -> Option<Finding> {
    let public = &doctor.public_url;
    let url = &public.url;
    let advice = "Serve the shop over HTTPS, and set http.public_url to that URL on every node.";
    if doctor.config.http.public_url.is_empty() {
        let message = format!("http.public_url is not set, so links and passkeys use this node's URL, {url}.");
        return Some(Check::PublicUrl.problem(!public.is_https() && !public.is_local_trial(), message, advice));
    }
    if public.is_local_trial() {
        return Some(Check::PublicUrl.warning(format!("{url} can only be opened on this machine."), advice));
    }
    (!public.is_https())
        .then(|| Check::PublicUrl.error(format!("{url} is not HTTPS, so passwords are sent unencrypted."), advice))
}

/// The response of a node of this cluster, or the finding that there was none.
#[expect(clippy::result_large_err, reason = "the error is the finding that the check reports")]
async fn read_echo(doctor: &Doctor, response: Result<Response, String>) -> Result<Echo, Finding> {
    let (check, url) = (Check::PublicUrl, &doctor.public_url.url);
    let response = response.map_err(|error| {
        let advice = match is_certificate_error(&error) {
            true => "Fix the public certificate first.",
            false if doctor.config.https.is_on() => {
                "See the checks of DNS, ports and renewal. If the URL opens elsewhere, let this node reach it too."
            }
            false => {
                "Check the DNS record, the firewall, and that the proxy runs. If the URL opens elsewhere, let this \
                 node reach it too."
            }
        };
        check.error(format!("This node cannot fetch {url}: {error}."), advice)
    })?;
    let (status, is_from_a_node) = (response.status(), response.headers().contains_key(NODE_HEADER));
    let body = read_body(response, ECHO_BYTES_MAX).await.unwrap_or_default();
    let advice = "Correct http.public_url, the DNS record or the proxy's upstream.";
    match serde_json::from_slice::<Echo>(&body) {
        Ok(echo) if echo.cluster_id == doctor.config.cluster.id => Ok(echo),
        Ok(echo) => Err(check.error(format!("{url} leads to another cluster, {:.64}.", echo.cluster_id), advice)),
        Err(_) if is_from_a_node => Err(check.unknown(
            format!("A node behind {url} responded with status {status}, and did not name its cluster."),
            "If it runs an older version, finish the upgrade. Then try again.",
        )),
        Err(_) if status.is_redirection() => Err(check.error(
            format!("{url} redirects to another URL (status {status})."),
            "Set http.public_url to the final URL: Stripe and forms do not follow redirects.",
        )),
        Err(_) => Err(check.error(format!("{url} responded with status {status}, and not as a node."), advice)),
    }
}

/// `has_metrics` is whether `/metrics` could be read through the public URL.
fn proxy(doctor: &Doctor, echo: &Echo, has_metrics: Result<bool, String>) -> Vec<Finding> {
    let (check, public) = (Check::Proxy, &doctor.public_url);
    let ip = format!("{:.45}", echo.client_ip);
    let shared = "All its clients share one rate limit.";
    let mut problems = Vec::from_iter(match echo.forwarding {
        Forwarding::UntrustedProxy => Some(check.error(
            format!("Requests come through a proxy at {ip}, which is not trusted. {shared}"),
            format!("If that proxy is yours, add \"{ip}\" to http.trusted_proxies on every node."),
        )),
        Forwarding::OtherHeader => Some(check.error(
            format!("The proxy names the client in another header than http.client_address_header. {shared}"),
            "Set http.client_address_header to the header that the proxy sets.",
        )),
        // Something has terminated TLS.
        Forwarding::Absent if public.is_https() && !echo.tls => Some(check.error(
            format!("The proxy does not pass on the client's IP address. {shared}"),
            "Have the proxy set X-Forwarded-For, and list it in http.trusted_proxies.",
        )),
        _ => None,
    });
    if public.is_local_trial() && echo.forwarding == Forwarding::Absent {
        return vec![check.skipped("The shop is local, and no proxy named a client.")];
    }
    problems.extend(match has_metrics {
        Ok(false) => None,
        Ok(true) => Some(check.warning(
            format!("{}/metrics could be read without a login. It shows sales figures.", public.url),
            "Have a proxy refuse /metrics, as the configurations in cluster-config/edge do.",
        )),
        Err(error) => Some(check.unknown(format!("Whether /metrics is public is unknown: {error}."), "Try again.")),
    });
    let passed = match echo.forwarding {
        Forwarding::Absent => format!("No proxy named a client; the test request arrived from {ip}."),
        _ => format!("The proxy passes on the client's IP address ({ip} in this test), and /metrics is closed."),
    };
    problems_or(problems, check.ok(passed))
}

fn certificate(doctor: &Doctor, response: &Result<Response, String>) -> Finding {
    let check = Check::PublicCertificate;
    if !doctor.public_url.is_https() {
        return check.skipped("The public URL is not HTTPS.");
    }
    let der = response.as_ref().ok().and_then(|response| response.extensions().get::<TlsInfo>()?.peer_certificate());
    let is_automatic = doctor.config.https.is_on();
    let renew = if is_automatic { "See the check of its renewal." } else { RENEW };
    match (der.and_then(|der| CertificateInfo::from_der(der).ok()), response) {
        (Some(info), _) => certificates::expiry(check, "The certificate", &info, doctor.parts.backend.now(), renew),
        (None, Err(error)) if is_automatic && is_certificate_error(error) => check.error(
            format!("This node does not accept the certificate: {error}."),
            "See the checks of DNS and renewal. Add the root of a private CA to the file of https.acme_authority.",
        ),
        (None, Err(error)) if is_certificate_error(error) => check.error(
            format!("This node does not accept the certificate: {error}."),
            "Install a current certificate for this name, with its chain. Add a private CA to the system's trust \
             store, and restart the node.",
        ),
        (None, _) => check.unknown("The certificate could not be read.", "Fix the public URL first."),
    }
}

/// The error of rustls is wrapped in I/O errors, which hide it from `source`.
fn is_certificate_error(error: &str) -> bool {
    error.contains("invalid peer certificate")
}
