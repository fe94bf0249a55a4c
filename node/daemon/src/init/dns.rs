//! What this machine can know about the DNS records of the shop. Behind NAT a correct record looks like a wrong one, and
//! a new record may not have arrived yet, so findings are notes and not errors.

use std::io;
use std::net::{IpAddr, Ipv4Addr, ToSocketAddrs, UdpSocket};
use std::sync::mpsc;
use std::time::Duration;

const LOOKUP_TIMEOUT: Duration = Duration::from_secs(5);

/// A note for the operator, unless all addresses of the domain are this machine's.
pub(super) fn note(domain: &str) -> Option<String> {
    // Only an address of this machine can be bound.
    judge(domain, resolve(domain), |address| UdpSocket::bind((address, 0)).is_ok())
}

fn resolve(domain: &str) -> io::Result<Vec<IpAddr>> {
    // These names are never in DNS (RFC 6761).
    if domain.ends_with(".localhost") {
        return Ok(vec![Ipv4Addr::LOCALHOST.into()]);
    }
    // The final dot keeps the resolver from appending its search domains.
    let name = format!("{domain}.");
    let (sender, receiver) = mpsc::sync_channel(1);
    std::thread::spawn(move || {
        let found = (name, 0).to_socket_addrs().map(|found| found.map(|address| address.ip()).collect());
        let _ = sender.send(found);
    });
    receiver.recv_timeout(LOOKUP_TIMEOUT).unwrap_or_else(|_| Err(io::ErrorKind::TimedOut.into()))
}

fn judge(domain: &str, found: io::Result<Vec<IpAddr>>, is_own: impl Fn(IpAddr) -> bool) -> Option<String> {
    const UNTIL_THEN: &str = "before you start the shop, or the CA issues no certificate";
    let addresses = match found {
        Ok(addresses) => addresses,
        Err(error) => {
            return Some(format!("{domain} cannot be resolved here ({error}). Point it to this machine {UNTIL_THEN}."));
        }
    };
    if addresses.iter().all(IpAddr::is_loopback) {
        return Some(format!("{domain} resolves to loopback here. Make sure that the CA finds this machine in DNS."));
    }
    let foreign: Vec<String> = addresses.iter().filter(|address| !is_own(**address)).map(IpAddr::to_string).collect();
    (!foreign.is_empty()).then(|| {
        format!(
            "{domain} points to {}, which this machine does not have. Unless ports 80 and 443 are forwarded from there, \
             as in many clouds, correct DNS {UNTIL_THEN}.",
            foreign.join(" and ")
        )
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn judged(addresses: &[&str]) -> Option<String> {
        let found = addresses.iter().map(|address| address.parse().unwrap()).collect();
        judge("shop.example", Ok(found), |address| address.is_loopback() || address.to_string() == "192.0.2.1")
    }

    #[test]
    fn only_records_that_may_be_wrong_get_a_note() {
        assert_eq!(judged(&["192.0.2.1"]), None);
        assert!(judged(&["192.0.2.7"]).unwrap().contains("points to 192.0.2.7, which"));
        assert!(judged(&["192.0.2.1", "2001:db8::7"]).unwrap().contains("points to 2001:db8::7, which"));
        assert!(judged(&["127.0.1.1"]).unwrap().contains("loopback"));
        let missing = judge("shop.example", Err(io::ErrorKind::TimedOut.into()), |_| true);
        assert!(missing.unwrap().contains("cannot be resolved here (timed out)"));
    }
}
