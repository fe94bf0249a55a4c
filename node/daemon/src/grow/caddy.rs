//! Changes the upstreams in the Caddyfile of a shop that `init` has set up with Caddy.

use std::net::SocketAddr;
use std::path::{Path, PathBuf};

use crate::init::layout::Layout;

const TRUST: &str = "tls_trusted_ca_certs";

/// The CA's certificate for Caddy, whose user cannot read `/etc/livedrop`.
pub(super) fn authority_path(layout: &Layout) -> PathBuf {
    if layout.is_package() {
        layout.caddyfile().with_file_name("livedrop-authority.pem")
    } else {
        layout.certificates().join("authority.pem")
    }
}

/// The upstreams, if the line begins a proxy.
fn upstreams(line: &str) -> Option<Vec<String>> {
    let list = line.trim().strip_prefix("reverse_proxy ")?.strip_suffix('{')?;
    Some(list.split_whitespace().map(str::to_owned).collect())
}

/// Each line, and whether it belongs to a proxy that has `own` among its upstreams. The operator may have added others.
fn lines(text: &str, own: SocketAddr) -> impl Iterator<Item = (&str, bool)> {
    text.lines().scan(false, move |is_ours, line| {
        if let Some(upstreams) = upstreams(line) {
            *is_ours = upstreams.contains(&own.to_string());
        }
        Some((line, *is_ours))
    })
}

/// Changes the upstreams of the proxies for the node at `own`. `None` if there is no such proxy.
pub(super) fn with_upstreams(text: &str, own: SocketAddr, change: impl Fn(&mut Vec<String>)) -> Option<String> {
    let (mut changed, mut count) = (String::new(), None);
    for (line, is_ours) in lines(text, own) {
        let (indent, directive) = (indentation(line), line.trim().trim_start_matches('#'));
        changed += &match upstreams(line) {
            Some(mut upstreams) if is_ours => {
                change(&mut upstreams);
                count = Some(upstreams.len());
                format!("{indent}reverse_proxy {} {{\n", upstreams.join(" "))
            }
            // With one node, health checks would only hide its error pages.
            None if is_ours && directive.starts_with("health_") => {
                format!("{indent}{}{directive}\n", if count > Some(1) { "" } else { "#" })
            }
            _ => format!("{line}\n"),
        };
    }
    count.map(|_| changed)
}

/// Makes the proxies for the node at `own` use TLS, and verify it with this CA. `None` if they have no transport.
pub(super) fn with_tls(text: &str, own: SocketAddr, authority: &Path) -> Option<String> {
    let trust = format!("{TRUST} \"{}\"", authority.to_string_lossy().replace('"', "\\\""));
    let has_tls = lines(text, own).any(|(line, is_ours)| is_ours && line.trim().starts_with(TRUST));
    let mut changed = String::new();
    for (line, is_ours) in lines(text, own) {
        let indent = indentation(line);
        changed += &match line.trim() {
            directive if is_ours && directive.starts_with(TRUST) => format!("{indent}{trust}\n"),
            // Newer versions of Caddy would replace the visitor's Host for upstreams with TLS.
            "transport http {" if is_ours && !has_tls => {
                format!("{indent}header_up Host {{hostport}}\n{line}\n{indent}\t{trust}\n{indent}\tversions 1.1\n")
            }
            _ => format!("{line}\n"),
        };
    }
    changed.contains(&trust).then_some(changed)
}

fn indentation(line: &str) -> &str {
    &line[..line.len() - line.trim_start().len()]
}

#[cfg(test)]
mod tests {
    use super::*;

    const SHIPPED: &str = include_str!("../../../../cluster-config/edge/Caddyfile");

    #[test]
    fn the_shipped_file_gets_more_upstreams_and_tls() {
        let own = "127.0.0.1:8080".parse().unwrap();
        let two = with_upstreams(SHIPPED, own, |upstreams| upstreams.push("10.0.0.2:8080".to_owned())).unwrap();
        assert!(
            two.contains("\treverse_proxy 127.0.0.1:8080 10.0.0.2:8080 {\n") && two.contains("\thealth_uri"),
            "{two}"
        );
        assert_eq!(with_upstreams(&two, own, |upstreams| upstreams.truncate(1)).unwrap(), SHIPPED);

        let secured = with_tls(&two, own, Path::new("/first/authority.pem")).unwrap();
        let copied = with_tls(&secured, own, Path::new("/second/authority.pem")).unwrap();
        assert!(secured.contains("tls_trusted_ca_certs \"/first/authority.pem\""), "{secured}");
        assert_eq!(copied, secured.replace("/first/", "/second/"));
    }

    #[test]
    fn other_proxies_stay_as_they_are() {
        let other =
            "blog.example {\n\treverse_proxy localhost:81 {\n\t\thealth_uri /\n\t\ttransport http {\n\t\t}\n\t}\n}\n";
        let (own, authority) = ("127.0.0.1:8080".parse().unwrap(), Path::new("/authority.pem"));
        assert_eq!((with_upstreams(other, own, |_| ()), with_tls(other, own, authority)), (None, None));
        let both = with_upstreams(&format!("{SHIPPED}{other}"), own, |_| ()).unwrap();
        assert!(with_tls(&both, own, authority).unwrap().ends_with(other));
    }
}
