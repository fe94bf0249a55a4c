//! `[https]`: the public ports, and the CA that issues their certificate.

use std::net::{Ipv6Addr, SocketAddr};

use crate::parser::section;
use crate::value::{Boolean, OptionalSocketAddress, SocketAddress, Text, seconds};

/// The directory of Let's Encrypt's production service.
pub const LETS_ENCRYPT: &str = "https://acme-v02.api.letsencrypt.org/directory";

section! {
    /// The public ports, with a certificate for the name in http.public_url that the cluster orders and renews by ACME.
    /// They serve what http.listen serves, except for /metrics. Turn them on for all nodes or none.
    Https = "https", own {
        /// The address for HTTPS, usually "[::]:443", which includes IPv4. Setting it accepts the terms of service of
        /// the CA. If it is empty, this section is off.
        listen: Option<SocketAddr> = None, OptionalSocketAddress;
        /// The address for plain HTTP, which answers the CA's challenges and redirects everything else to
        /// http.public_url. The CA must reach it as port 80.
        redirect_listen: SocketAddr = (Ipv6Addr::UNSPECIFIED, 80).into(), SocketAddress;
        /// Whether a load balancer that passes TLS through may name the client by the PROXY protocol, version 1 or 2.
        /// Only the addresses in http.trusted_proxies may, at https.listen and https.redirect_listen.
        proxy_protocol: bool = false, Boolean;
        /// Further names that get a certificate and redirect to http.public_url, such as the one with "www." and former
        /// domains. Their DNS records must lead to the nodes. The same on every node.
        redirect_domains: String = String::new(), Text {
            allowed: "up to 8 domain names with spaces between them, or nothing",
            rule: |text| text.split_whitespace().count() <= 8 && text.split_whitespace().all(is_domain),
        };
        /// The ACME directory of the CA. After a change the cluster orders a new certificate. The same on every node.
        acme_directory: String = LETS_ENCRYPT.to_owned(), Text {
            allowed: "a URL that begins with https://, of up to 500 characters",
            rule: |text| {
                let rest = text.strip_prefix("https://").filter(|_| text.len() <= 500);
                rest.is_some_and(|rest| !rest.is_empty() && !rest.starts_with('/') && is_one_word(rest))
            },
        };
        /// The root certificates of a private CA, in PEM format: those of its directory, and of the certificates that it
        /// issues. They are trusted for ACME instead of the system's.
        acme_authority: String = String::new(), Text {
            allowed: "the path of a file, or nothing",
            rule: |text| !text.contains('\0'),
        };
        /// The contact of the shop's account at the CA.
        acme_contact: String = String::new(), Text {
            allowed: "an email address, or nothing",
            rule: |text| {
                let parts = text.split_once('@').filter(|(name, host)| !name.is_empty() && host.contains('.'));
                text.is_empty() || parts.is_some() && is_one_word(text) && !text.contains([':', ',', '?', '<'])
            },
        };
        /// How long browsers refuse plain HTTP for the shop's name after a visit (Strict-Transport-Security). 0 makes
        /// them forget it. The same on every node.
        hsts_seconds: u64 = 31_536_000, seconds(0..=63_072_000);
    }
}

impl Https {
    /// Whether this node serves the public ports.
    pub fn is_on(&self) -> bool {
        self.listen.is_some()
    }
}

fn is_one_word(text: &str) -> bool {
    text.bytes().all(|byte| byte.is_ascii_graphic())
}

/// The name of an https URL without a path, in lower case, if a certificate can be ordered for it.
pub(crate) fn domain_of(url: &str) -> Option<String> {
    let address = url.strip_prefix("https://")?;
    let (name, port) = address.split_once(':').unwrap_or((address, "443"));
    (is_domain(name) && port.parse::<u16>().is_ok()).then(|| name.to_ascii_lowercase())
}

fn is_domain(name: &str) -> bool {
    let is_label = |label: &str| {
        let has_valid_letters = label.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
        (1..=63).contains(&label.len()) && has_valid_letters && !label.starts_with('-') && !label.ends_with('-')
    };
    let is_ip_address = name.rsplit('.').next().is_some_and(|last| last.bytes().all(|byte| byte.is_ascii_digit()));
    name.len() <= 253 && name.split('.').all(is_label) && !is_ip_address
}
