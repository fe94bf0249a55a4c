//! IP networks in CIDR notation, as `10.0.0.0/8`, or a single address.

use std::fmt;
use std::net::IpAddr;
use std::str::FromStr;

use ipnet::IpNet;
use serde::{Serialize, Serializer};

use crate::layers::RawValue;
use crate::value::ValueKind;

/// An IP network. IPv4-mapped IPv6 addresses (`::ffff:10.0.0.1`) count as IPv4, since a dual-stack socket reports them so.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct IpNetwork(IpNet);

impl IpNetwork {
    pub fn contains(&self, address: IpAddr) -> bool {
        self.0.contains(&address.to_canonical())
    }
}

impl FromStr for IpNetwork {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let network = match text.parse::<IpNet>() {
            Ok(network) => IpNet::new(network.addr().to_canonical(), network.prefix_len()).ok(),
            Err(_) => text.parse::<IpAddr>().ok().map(|address| address.to_canonical().into()),
        };
        network.map(IpNetwork).ok_or_else(|| format!("\"{text}\" is not an address or a network"))
    }
}

impl fmt::Display for IpNetwork {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl Serialize for IpNetwork {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

/// A list of networks; in an environment variable separated by commas.
pub(crate) struct IpNetworks;

impl ValueKind for IpNetworks {
    type Value = Vec<IpNetwork>;

    fn parse(&self, written: &RawValue) -> Result<Vec<IpNetwork>, String> {
        match written {
            RawValue::Toml(toml::Value::Array(entries)) => {
                let entry = |entry: &toml::Value| match entry.as_str() {
                    Some(text) => text.parse(),
                    None => Err(format!("{entry} is not a string in quotation marks")),
                };
                entries.iter().map(entry).collect()
            }
            RawValue::Toml(other) => Err(format!("{other} is not a list")),
            RawValue::Text(text) => {
                text.split(',').map(str::trim).filter(|part| !part.is_empty()).map(str::parse).collect()
            }
        }
    }

    fn advice(&self) -> String {
        "Write a list such as [\"10.0.0.0/8\", \"192.0.2.7\"]; in a variable 10.0.0.0/8,192.0.2.7.".to_owned()
    }

    fn format(&self, value: &Vec<IpNetwork>) -> String {
        let entries: Vec<String> = value.iter().map(|network| format!("\"{network}\"")).collect();
        format!("[{}]", entries.join(", "))
    }

    fn describe(&self) -> String {
        "a list of IP addresses and CIDR ranges".to_owned()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn contains(network: &str, address: &str) -> bool {
        let network: IpNetwork = network.parse().expect("a test's network is one");
        network.contains(address.parse().expect("a test's address is one"))
    }

    #[test]
    fn a_network_contains_the_addresses_with_its_prefix() {
        assert!(contains("10.0.0.0/8", "10.255.1.2"));
        assert!(!contains("10.0.0.0/8", "11.0.0.0"));
        assert!(contains("0.0.0.0/0", "198.51.100.1"));
        assert!(contains("2001:db8::/32", "2001:db8:ffff::1"));
        assert!(!contains("2001:db8::/32", "2001:db9::1"));
        assert!(contains("192.0.2.7", "192.0.2.7") && !contains("192.0.2.7", "192.0.2.6"));
    }

    #[test]
    fn ipv4_mapped_addresses_count_as_ipv4() {
        assert!(contains("10.0.0.0/8", "::ffff:10.1.2.3"));
        assert!(contains("::ffff:10.1.2.3", "10.1.2.3"));
        assert!(!contains("::/0", "10.1.2.3"));
    }

    #[test]
    fn malformed_networks_are_rejected() {
        for wrong in ["", "10.0.0.0/33", "::/129", "10.0.0/8", "10.0.0.0/-1", "proxy.example"] {
            assert!(wrong.parse::<IpNetwork>().is_err(), "{wrong}");
        }
    }
}
