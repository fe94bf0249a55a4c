//! The certificate authority of a cluster, and the certificates that it issues.

use std::net::IpAddr;

use rcgen::{
    BasicConstraints, CertificateParams, DistinguishedName, DnType, ExtendedKeyUsagePurpose, IsCa, Issuer, KeyPair,
    KeyUsagePurpose, PKCS_ECDSA_P256_SHA256, PublicKeyData, SanType,
};

use crate::error::Error;
use crate::holder::{Holder, Role, is_valid_client_name, is_valid_cluster_name};
use crate::info::{CertificateInfo, format_time};

/// Certificates are valid from a little earlier, because clocks differ.
const BACKDATE_SECONDS: u64 = 3_600;
const DAY_SECONDS: u64 = 86_400;

/// The validity of a certificate, in seconds since the Unix epoch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Validity {
    pub not_before: u64,
    pub not_after: u64,
}

impl Validity {
    /// Valid for `days` from `now`, and from an hour earlier.
    pub fn from_days(now: u64, days: u32) -> Self {
        Validity { not_before: now.saturating_sub(BACKDATE_SECONDS), not_after: now + u64::from(days) * DAY_SECONDS }
    }
}

/// A certificate and its private key, both in PEM.
pub struct CertificateAndKey {
    pub certificate: String,
    /// Secret.
    pub key: String,
}

/// Issues certificates for one cluster, or for any when its own certificate names none.
pub struct CertificateAuthority {
    issuer: Issuer<'static, KeyPair>,
    info: CertificateInfo,
}

impl CertificateAuthority {
    /// Creates the key and the certificate of a new authority.
    ///
    /// Errors: `InvalidClusterName`.
    pub fn create(cluster: &str, period: Validity) -> Result<(Self, CertificateAndKey), Error> {
        let cluster = checked_cluster(cluster)?;
        let mut params = params_for(&Holder::Authority { cluster: cluster.clone() }, period)?;
        params.distinguished_name = DistinguishedName::new();
        params.distinguished_name.push(DnType::CommonName, format!("Live Drops authority of {cluster}"));
        params.is_ca = IsCa::Ca(BasicConstraints::Constrained(0));
        params.key_usages = vec![KeyUsagePurpose::KeyCertSign, KeyUsagePurpose::CrlSign];
        params.use_authority_key_identifier_extension = false;
        let key = new_key()?;
        let pair = CertificateAndKey { certificate: params.self_signed(&key)?.pem(), key: key.serialize_pem() };
        Ok((Self::from_pem(&pair.certificate, &pair.key)?, pair))
    }

    /// Loads an authority from its two PEM files.
    ///
    /// Errors: `InvalidCertificate`, `InvalidKey`, `NotAnAuthority`, `KeyMismatch`.
    pub fn from_pem(certificate: &str, key: &str) -> Result<Self, Error> {
        let about = CertificateInfo::from_pem(certificate)?;
        let key = KeyPair::from_pem(key).map_err(|error| Error::InvalidKey(error.to_string()))?;
        if !about.is_authority {
            return Err(Error::NotAnAuthority);
        }
        if about.public_key != key.subject_public_key_info() {
            return Err(Error::KeyMismatch);
        }
        Ok(CertificateAuthority { issuer: Issuer::from_ca_cert_pem(certificate, key)?, info: about })
    }

    /// The content of its certificate.
    pub fn info(&self) -> &CertificateInfo {
        &self.info
    }

    /// Issues a node's certificate, valid as a server at `hosts` (names and IP addresses) and as a client of other
    /// nodes. `cluster` may be omitted if the authority names one. It does not outlive the authority.
    ///
    /// Errors: `ClusterRequired`, `InvalidClusterName`, `ClusterMismatch`, `InvalidNodeId`, `InvalidHost`,
    /// `AuthorityExpired`.
    pub fn issue_node(
        &self,
        cluster: Option<&str>,
        node: u64,
        hosts: &[String],
        period: Validity,
    ) -> Result<CertificateAndKey, Error> {
        if node == 0 {
            return Err(Error::InvalidNodeId);
        }
        let holder = Holder::Node { cluster: self.cluster(cluster)?, node };
        let mut params = params_for(&holder, period)?;
        for host in hosts {
            params.subject_alt_names.push(host_name(host)?);
        }
        params.extended_key_usages = vec![ExtendedKeyUsagePurpose::ServerAuth, ExtendedKeyUsagePurpose::ClientAuth];
        self.sign(params, period)
    }

    /// Issues an operator's or viewer's certificate. It is not valid as a server's, so its holder
    /// cannot impersonate a node.
    ///
    /// Errors: `ClusterRequired`, `InvalidClusterName`, `ClusterMismatch`, `InvalidClientName`, `AuthorityExpired`.
    pub fn issue_client(
        &self,
        cluster: Option<&str>,
        role: Role,
        name: &str,
        period: Validity,
    ) -> Result<CertificateAndKey, Error> {
        if !is_valid_client_name(name) {
            return Err(Error::InvalidClientName(name.to_owned()));
        }
        let holder = Holder::Client { cluster: self.cluster(cluster)?, role, name: name.to_owned() };
        let mut params = params_for(&holder, period)?;
        params.extended_key_usages = vec![ExtendedKeyUsagePurpose::ClientAuth];
        self.sign(params, period)
    }

    fn cluster(&self, wanted: Option<&str>) -> Result<String, Error> {
        let own = self.info.holder.as_ref().map(Holder::cluster).ok();
        match (own, wanted) {
            (Some(own), Some(wanted)) if own != wanted => {
                Err(Error::ClusterMismatch { authority: own.to_owned(), wanted: wanted.to_owned() })
            }
            (own, wanted) => checked_cluster(wanted.or(own).ok_or(Error::ClusterRequired)?),
        }
    }

    fn sign(&self, mut params: CertificateParams, period: Validity) -> Result<CertificateAndKey, Error> {
        if self.info.not_after <= period.not_before.saturating_add(BACKDATE_SECONDS) {
            return Err(Error::AuthorityExpired(format_time(self.info.not_after)));
        }
        params.not_after = time(period.not_after.min(self.info.not_after));
        params.key_usages = vec![KeyUsagePurpose::DigitalSignature];
        params.use_authority_key_identifier_extension = true;
        let key = new_key()?;
        let certificate = params.signed_by(&key, &self.issuer)?;
        Ok(CertificateAndKey { certificate: certificate.pem(), key: key.serialize_pem() })
    }
}

/// NIST P-256: every TLS library supports it, and handshakes are cheap.
fn new_key() -> Result<KeyPair, rcgen::Error> {
    KeyPair::generate_for(&PKCS_ECDSA_P256_SHA256)
}

fn checked_cluster(cluster: &str) -> Result<String, Error> {
    if is_valid_cluster_name(cluster) {
        Ok(cluster.to_owned())
    } else {
        Err(Error::InvalidClusterName(cluster.to_owned()))
    }
}

/// The holder as a URI, for programs, and as the subject, for people.
fn params_for(holder: &Holder, period: Validity) -> Result<CertificateParams, Error> {
    let mut params = CertificateParams::default();
    let uri = holder.to_string();
    params.distinguished_name = DistinguishedName::new();
    params.distinguished_name.push(DnType::CommonName, uri.trim_start_matches("livedrop://"));
    params.subject_alt_names = vec![SanType::URI(uri.as_str().try_into()?)];
    params.not_before = time(period.not_before);
    params.not_after = time(period.not_after);
    Ok(params)
}

fn host_name(host: &str) -> Result<SanType, Error> {
    let bare = host.strip_prefix('[').and_then(|rest| rest.strip_suffix(']')).unwrap_or(host);
    if let Ok(address) = bare.parse::<IpAddr>() {
        return Ok(SanType::IpAddress(address));
    }
    let label = |label: &str| {
        let inner = label.strip_prefix("*").filter(|rest| rest.is_empty()).map_or(label, |_| "any");
        (1..=63).contains(&inner.len())
            && inner.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-' || byte == b'_')
            && !inner.starts_with('-')
            && !inner.ends_with('-')
    };
    if host.len() > 253 || !host.split('.').all(label) {
        return Err(Error::InvalidHost(host.to_owned()));
    }
    Ok(SanType::DnsName(host.try_into()?))
}

fn time(seconds: u64) -> time::OffsetDateTime {
    rcgen::date_time_ymd(1970, 1, 1) + std::time::Duration::from_secs(seconds)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::info::Purpose;

    const NOW: u64 = 1_800_000_000;

    #[test]
    fn keys_are_of_the_curve_p256() {
        let (_, files) = CertificateAuthority::create("shop", Validity::from_days(NOW, 1)).expect("an authority");
        let key = KeyPair::from_pem(&files.key).expect("a key");
        assert_eq!(key.algorithm(), &PKCS_ECDSA_P256_SHA256);
    }

    fn authority() -> CertificateAuthority {
        CertificateAuthority::create("shop", Validity::from_days(NOW, 3650)).expect("an authority").0
    }

    #[test]
    fn a_node_certificate_names_its_node_and_cluster() {
        let hosts = ["10.0.0.3".to_owned(), "node-3.shop.internal".to_owned(), "[::1]".to_owned()];
        let pair = authority().issue_node(None, 3, &hosts, Validity::from_days(NOW, 365)).expect("a certificate");
        let about = CertificateInfo::from_pem(&pair.certificate).expect("it can be read");
        assert_eq!(about.holder, Ok(Holder::Node { cluster: "shop".into(), node: 3 }));
        assert_eq!(about.hosts, ["10.0.0.3", "node-3.shop.internal", "::1"]);
        assert_eq!(about.purposes, [Purpose::ServerAuth, Purpose::ClientAuth]);
        assert_eq!((about.not_before, about.not_after), (NOW - 3_600, NOW + 365 * 86_400));
        assert_eq!(about.not_after_text(), "2028-01-15T08:00:00Z");
        assert!(!about.is_authority && about.issuer.contains("authority of shop"), "{about:?}");
    }

    #[test]
    fn a_client_certificate_cannot_be_used_by_a_server() {
        let pair =
            authority().issue_client(None, Role::Viewer, "anna", Validity::from_days(NOW, 90)).expect("a certificate");
        let about = CertificateInfo::from_pem(&pair.certificate).expect("it can be read");
        assert_eq!(about.holder.expect("named").to_string(), "livedrop://shop/client/viewer/anna");
        assert_eq!(about.purposes, [Purpose::ClientAuth]);
    }

    #[test]
    fn an_authority_is_loaded_with_its_own_key_only() {
        let (first, pair) = CertificateAuthority::create("shop", Validity::from_days(NOW, 10)).expect("an authority");
        let (_, other) = CertificateAuthority::create("shop", Validity::from_days(NOW, 10)).expect("another");
        let loaded = CertificateAuthority::from_pem(&pair.certificate, &pair.key).expect("the same");
        assert_eq!(loaded.info().fingerprint, first.info().fingerprint);
        assert!(matches!(CertificateAuthority::from_pem(&pair.certificate, &other.key), Err(Error::KeyMismatch)));
        let node = first.issue_node(None, 1, &[], Validity::from_days(NOW, 1)).expect("a node's");
        assert!(matches!(CertificateAuthority::from_pem(&node.certificate, &node.key), Err(Error::NotAnAuthority)));
        assert!(matches!(CertificateAuthority::from_pem("nothing", &pair.key), Err(Error::InvalidCertificate(_))));
        assert!(matches!(CertificateAuthority::from_pem(&pair.certificate, "nothing"), Err(Error::InvalidKey(_))));
    }

    #[test]
    fn an_authority_issues_only_for_its_cluster_and_its_own_lifetime() {
        let authority = authority();
        let year = Validity::from_days(NOW, 365);
        assert!(matches!(authority.issue_node(Some("other"), 1, &[], year), Err(Error::ClusterMismatch { .. })));
        assert!(matches!(authority.issue_node(None, 0, &[], year), Err(Error::InvalidNodeId)));
        for host in ["", "a b", "http://a", "-a", "a..b", "a:80"] {
            assert!(
                matches!(authority.issue_node(None, 1, &[host.to_owned()], year), Err(Error::InvalidHost(_))),
                "{host}"
            );
        }
        assert!(matches!(authority.issue_client(None, Role::Viewer, "a/b", year), Err(Error::InvalidClientName(_))));
        let long = authority.issue_node(None, 1, &[], Validity::from_days(NOW, 40_000)).expect("cut short");
        let about = CertificateInfo::from_pem(&long.certificate).expect("it can be read");
        assert_eq!(about.not_after, authority.info().not_after);
        let later = Validity::from_days(NOW + 3650 * 86_400, 1);
        assert!(matches!(authority.issue_node(None, 1, &[], later), Err(Error::AuthorityExpired(_))));
    }
}
