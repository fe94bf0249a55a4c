//! Which of the cluster's certificates a node serves.

use livedrop_domain::Timestamp;
use livedrop_domain::operating::https::{Certificate, Target};

/// One certificate for each name among `known`, which begins with the newest. That of the node's own name is first.
///
/// The names are not only those in the node's file: visitors of the shop reach a node with an outdated file too.
pub(super) fn choose<'a>(
    known: impl Iterator<Item = &'a Certificate>,
    own: &Target,
    now: Timestamp,
) -> Vec<Certificate> {
    let mut ranked: Vec<&Certificate> =
        known.filter(|it| it.not_after > now || it.target.domain == own.domain).collect();
    // The sort is stable, so the newest wins among equals.
    ranked.sort_by_key(|it| (it.not_after <= now, it.is_exposed(), it.target.directory != own.directory));
    let mut chosen: Vec<Certificate> = Vec::new();
    for certificate in ranked {
        if chosen.iter().all(|other| other.target.domain != certificate.target.domain) {
            chosen.push(certificate.clone());
        }
    }
    chosen.sort_by_key(|it| (it.target.domain != own.domain, it.target.domain.clone()));
    chosen
}

#[cfg(test)]
mod tests {
    use livedrop_domain::operating::https::SealedKey;

    use super::*;

    fn certificate(chain: &str, domain: &str, directory: &str) -> Certificate {
        Certificate {
            target: Target { domain: domain.to_owned(), directory: directory.to_owned() },
            chain: chain.to_owned(),
            key: SealedKey { day: 0, key_id: [0; 8], sealed: Vec::new() },
            not_before: Timestamp(0),
            not_after: Timestamp(9),
            issued_at: Timestamp(0),
            advised: None,
            exposed: None,
        }
    }

    #[test]
    fn a_node_prefers_its_own_ca_while_that_certificate_is_good() {
        let own = certificate("own", "shop.example", "ca");
        let newer = [certificate("former", "old.example", "ca"), certificate("foreign", "shop.example", "other")];
        for (oldest, expected) in [
            (own.clone(), "own"),
            (Certificate { not_after: Timestamp(5), ..own.clone() }, "foreign"),
            (Certificate { exposed: Some(true), ..own.clone() }, "foreign"),
        ] {
            let chosen = choose(newer.iter().chain([&oldest]), &own.target, Timestamp(5));
            let chains: Vec<&str> = chosen.iter().map(|it| it.chain.as_str()).collect();
            assert_eq!(chains, [expected, "former"]);
        }
    }
}
