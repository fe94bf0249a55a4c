//! The client address of a request: that of the connection, or the one reported by a trusted proxy.
//!
//! Each proxy appends the address of its peer. So the list is read from the right, past the trusted addresses.
//! Everything to the left of the first untrusted address is under its control and ignored.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};

use http::header::FORWARDED;
use http::{HeaderMap, HeaderName};
use livedrop_config::{ClientAddress, IpNetwork};
use livedrop_proto::rest::doctor::Forwarding;

const X_FORWARDED_FOR: HeaderName = HeaderName::from_static("x-forwarded-for");

/// The proxies that may report a client address, and the header that they use. None by default.
#[derive(Debug, Clone)]
pub struct TrustedProxies {
    trusted: Vec<IpNetwork>,
    header: ClientAddress,
}

impl Default for TrustedProxies {
    fn default() -> Self {
        TrustedProxies::new(Vec::new(), ClientAddress::XForwardedFor)
    }
}

impl TrustedProxies {
    pub fn new(trusted: Vec<IpNetwork>, header: ClientAddress) -> Self {
        TrustedProxies { trusted, header }
    }

    /// The client address of a connection from `peer`: the nearest untrusted address, or the farthest one in the list.
    /// IPv4-mapped addresses are returned as IPv4.
    pub fn client(&self, peer: IpAddr, headers: &HeaderMap) -> IpAddr {
        let mut nearest = peer.to_canonical();
        if !self.trusts(nearest) {
            return nearest;
        }
        let (name, address) = syntax(self.header);
        for value in headers.get_all(name).iter().rev() {
            // Split before decoding: a client's own entries must not make those of the proxies unreadable.
            for hop in value.as_bytes().rsplit(|byte| *byte == b',') {
                // The address is missing or obfuscated, so nothing is known beyond this hop.
                let Some(before) = std::str::from_utf8(hop).ok().and_then(address) else { return nearest };
                nearest = before;
                if !self.trusts(nearest) {
                    return nearest;
                }
            }
        }
        nearest
    }

    /// What became of the headers of a request whose [`client`](Self::client) is known, at a node that listens on
    /// `listen`.
    pub fn forwarding(&self, client: IpAddr, listen: IpAddr, headers: &HeaderMap) -> Forwarding {
        let first_hop = |header| {
            let (name, address) = syntax(header);
            address(headers.get(name)?.to_str().ok()?.split(',').next()?)
        };
        // An untrusted proxy on the client's machine has the address that it names. A proxy on this machine connects
        // from one of these.
        let local = [Ipv4Addr::LOCALHOST.into(), Ipv6Addr::LOCALHOST.into(), client, listen];
        let trusts_none = match client.is_loopback() {
            true => !local.into_iter().any(|address| self.trusts(address)),
            false => self.trusted.is_empty(),
        };
        match first_hop(self.header) {
            Some(first) if first == client && !trusts_none => Forwarding::Accepted,
            Some(_) => Forwarding::UntrustedProxy,
            None if first_hop(ClientAddress::XForwardedFor).or(first_hop(ClientAddress::Forwarded)).is_some() => {
                Forwarding::OtherHeader
            }
            None => Forwarding::Absent,
        }
    }

    pub fn trusts(&self, address: IpAddr) -> bool {
        self.trusted.iter().any(|network| network.contains(address))
    }
}

/// The name of a header, and the parser of one of its elements.
fn syntax(header: ClientAddress) -> (HeaderName, fn(&str) -> Option<IpAddr>) {
    match header {
        ClientAddress::XForwardedFor => (X_FORWARDED_FOR, parse_address),
        ClientAddress::Forwarded => (FORWARDED, forwarded_for),
    }
}

/// The unit for rate limits: an IPv4 address, or the /64 network of an IPv6 address, which usually belongs to one
/// household.
pub fn subnet(address: IpAddr) -> IpAddr {
    match address.to_canonical() {
        IpAddr::V4(address) => IpAddr::V4(address),
        IpAddr::V6(address) => IpAddr::V6(Ipv6Addr::from_bits(address.to_bits() >> 64 << 64)),
    }
}

/// Parses an address with or without port; IPv6 may be in brackets.
fn parse_address(text: &str) -> Option<IpAddr> {
    let text = text.trim();
    let bare = text.strip_prefix('[').and_then(|text| text.strip_suffix(']')).unwrap_or(text);
    let address = bare.parse().or_else(|_| text.parse().map(|address: SocketAddr| address.ip()));
    address.ok().map(|address| address.to_canonical())
}

/// The `for` parameter of one element of `Forwarded` (RFC 7239).
fn forwarded_for(element: &str) -> Option<IpAddr> {
    let mut pairs = element.split(';').filter_map(|pair| pair.split_once('='));
    let (_, node) = pairs.find(|(name, _)| name.trim().eq_ignore_ascii_case("for"))?;
    let node = node.trim();
    parse_address(node.strip_prefix('"').and_then(|node| node.strip_suffix('"')).unwrap_or(node))
}

#[cfg(test)]
mod tests {
    use http::HeaderValue;

    use super::*;

    fn client(header: ClientAddress, peer: &str, values: &[&str]) -> String {
        let trusted = ["10.0.0.0/8", "fd00::/8"].map(|network| network.parse().expect("a valid network"));
        let name = match header {
            ClientAddress::XForwardedFor => X_FORWARDED_FOR,
            ClientAddress::Forwarded => FORWARDED,
        };
        let value = |values: &&str| HeaderValue::from_bytes(values.as_bytes()).expect("a valid header");
        let headers = values.iter().map(|values| (name.clone(), value(values))).collect();
        let peer = peer.parse().expect("a valid address");
        TrustedProxies::new(trusted.into(), header).client(peer, &headers).to_string()
    }

    #[test]
    fn headers_of_untrusted_peers_are_ignored() {
        assert_eq!(client(ClientAddress::XForwardedFor, "192.0.2.1", &["198.51.100.9"]), "192.0.2.1");
        assert_eq!(client(ClientAddress::Forwarded, "192.0.2.1", &["for=198.51.100.9"]), "192.0.2.1");
        assert_eq!(client(ClientAddress::XForwardedFor, "::ffff:192.0.2.1", &[]), "192.0.2.1");
    }

    #[test]
    fn the_nearest_untrusted_address_is_the_client() {
        let through = |values: &[&str]| client(ClientAddress::XForwardedFor, "10.0.0.1", values);
        assert_eq!(through(&["198.51.100.9"]), "198.51.100.9");
        assert_eq!(through(&["1.1.1.1, 198.51.100.9, 10.2.2.2"]), "198.51.100.9");
        assert_eq!(through(&["1.1.1.1", "198.51.100.9:4711", "[fd00::1]:80"]), "198.51.100.9");
        assert_eq!(through(&["größe, 198.51.100.9"]), "198.51.100.9", "the client's own entry is not read");
        assert_eq!(through(&["2001:db8::7"]), "2001:db8::7");
        assert_eq!(through(&["10.9.9.9, 10.2.2.2"]), "10.9.9.9", "all trusted, so the farthest one");
    }

    #[test]
    fn a_proxy_that_is_not_believed_is_noticed() {
        for (trusted, peer, name, value, expected) in [
            ("10.0.0.1", "10.0.0.1", X_FORWARDED_FOR, "192.0.2.1", Forwarding::Accepted),
            ("127.0.0.1", "127.0.0.1", X_FORWARDED_FOR, "::1", Forwarding::Accepted),
            ("10.0.0.9", "10.0.0.9", X_FORWARDED_FOR, "127.0.0.1", Forwarding::Accepted),
            ("10.0.0.1", "10.0.0.2", X_FORWARDED_FOR, "192.0.2.1", Forwarding::UntrustedProxy),
            ("10.0.0.1", "10.0.0.1", X_FORWARDED_FOR, "192.0.2.1, 198.51.100.9", Forwarding::UntrustedProxy),
            ("10.0.0.1", "127.0.0.1", X_FORWARDED_FOR, "127.0.0.1", Forwarding::UntrustedProxy),
            ("10.0.0.1", "10.0.0.1", FORWARDED, "for=192.0.2.1", Forwarding::OtherHeader),
            ("10.0.0.1", "10.0.0.1", X_FORWARDED_FOR, "unknown", Forwarding::Absent),
        ] {
            let proxies = TrustedProxies::new(vec![trusted.parse().unwrap()], ClientAddress::XForwardedFor);
            let headers = HeaderMap::from_iter([(name, HeaderValue::from_static(value))]);
            let client = proxies.client(peer.parse().unwrap(), &headers);
            let listen = IpAddr::from([10, 0, 0, 9]);
            assert_eq!(proxies.forwarding(client, listen, &headers), expected, "{value} from {peer}");
        }
    }

    #[test]
    fn an_unreadable_hop_ends_the_list() {
        let through = |values: &[&str]| client(ClientAddress::XForwardedFor, "10.0.0.1", values);
        assert_eq!(through(&[]), "10.0.0.1");
        assert_eq!(through(&["1.1.1.1, unknown, 10.2.2.2"]), "10.2.2.2");
        assert_eq!(through(&["1.1.1.1, "]), "10.0.0.1");
    }

    #[test]
    fn the_forwarded_header_follows_rfc_7239() {
        let through = |values: &[&str]| client(ClientAddress::Forwarded, "fd00::1", values);
        assert_eq!(through(&["for=192.0.2.60;proto=http;by=203.0.113.43"]), "192.0.2.60");
        assert_eq!(through(&["for=1.1.1.1, proto=https;For=\"[2001:db8:cafe::17]:4711\""]), "2001:db8:cafe::17");
        assert_eq!(
            through(&["for=\"1.1.1.1, for=\"198.51.100.9:80\""]),
            "198.51.100.9",
            "an unbalanced quote hides nothing"
        );
        assert_eq!(through(&["for=_hidden"]), "fd00::1");
        assert_eq!(through(&["proto=https"]), "fd00::1");
    }

    #[test]
    fn a_subnet_is_an_ipv4_address_or_an_ipv6_64() {
        let counted = |text: &str| subnet(text.parse().expect("a valid address")).to_string();
        assert_eq!(counted("192.0.2.1"), "192.0.2.1");
        assert_eq!(counted("::ffff:192.0.2.1"), "192.0.2.1");
        assert_eq!(counted("2001:db8:1:2:3:4:5:6"), "2001:db8:1:2::");
    }
}
