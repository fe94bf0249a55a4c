//! The shop's domain name.

use std::net::IpAddr;

use reqwest::Url;

const DOMAIN_BYTES_MAX: usize = 253;
const LABEL_BYTES_MAX: usize = 63;
const CLUSTER_ID_BYTES_MAX: usize = 64;

/// The domain in lower case and ASCII (Punycode), or why a certificate cannot be issued for it.
pub(super) fn parse(text: &str) -> Result<String, String> {
    const EXAMPLE: &str = "write a domain such as shop.example";
    const IP_ADDRESS: &str = "certificates and passkeys need a domain, not an IP address";
    if text.trim_matches(['[', ']']).parse::<IpAddr>().is_ok() {
        return Err(IP_ADDRESS.to_owned());
    }
    if text.contains(['/', ':', '@', '?', '#']) {
        return Err(format!("leave out the scheme, port and path: {EXAMPLE}"));
    }
    let invalid = || format!("a domain has only letters, digits, hyphens and dots: {EXAMPLE}");
    // A URL parser would drop or decode these.
    if text.contains(|letter: char| letter.is_control() || letter.is_whitespace() || "%\\".contains(letter)) {
        return Err(invalid());
    }
    let url = Url::parse(&format!("https://{}", text.strip_suffix('.').unwrap_or(text))).map_err(|_| invalid())?;
    let domain = url.domain().ok_or(IP_ADDRESS)?;
    if !domain.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-.".contains(&byte)) {
        return Err(invalid());
    }
    if domain.split('.').any(|label| label.is_empty() || label.starts_with('-') || label.ends_with('-')) {
        return Err("no part of a domain may be empty, or begin or end with a hyphen".to_owned());
    }
    if domain.len() > DOMAIN_BYTES_MAX || domain.split('.').any(|label| label.len() > LABEL_BYTES_MAX) {
        return Err(format!("a domain has at most {DOMAIN_BYTES_MAX} characters, and each part {LABEL_BYTES_MAX}"));
    }
    if !domain.contains('.') {
        return Err(format!("the top-level domain is missing: {EXAMPLE}, or shop.localhost to try it"));
    }
    Ok(domain.to_owned())
}

/// A `cluster.id` that the user has chosen.
pub(super) fn parse_cluster_id(text: &str) -> Result<String, String> {
    let is_allowed = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-';
    if !(1..=CLUSTER_ID_BYTES_MAX).contains(&text.len()) || !text.bytes().all(is_allowed) {
        return Err(format!("use 1 to {CLUSTER_ID_BYTES_MAX} lowercase letters, digits and hyphens"));
    }
    Ok(text.to_owned())
}

/// A valid `cluster.id` for a domain from [`parse`].
pub(super) fn cluster_id(domain: &str) -> String {
    domain.replace('.', "-").chars().take(CLUSTER_ID_BYTES_MAX).collect()
}
