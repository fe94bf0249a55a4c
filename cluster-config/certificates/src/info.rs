//! The content of a certificate.

use std::net::IpAddr;

use x509_parser::certificate::X509Certificate;
use x509_parser::extensions::GeneralName;
use x509_parser::pem::Pem;

use crate::error::Error;
use crate::holder::{Holder, InvalidHolder};

/// The content of a certificate. It proves nothing until the chain of signatures is verified.
#[derive(Clone, Debug)]
pub struct CertificateInfo {
    /// The holder, or why it has no valid one.
    pub holder: Result<Holder, InvalidHolder>,
    /// Subject and issuer, as X.509 has them.
    pub subject: String,
    pub issuer: String,
    /// Host names and IP addresses that it is valid for.
    pub hosts: Vec<String>,
    /// Seconds since the Unix epoch.
    pub not_before: u64,
    pub not_after: u64,
    pub is_authority: bool,
    pub purposes: Vec<Purpose>,
    /// SHA-256 of the certificate, in hexadecimal, as `openssl x509 -fingerprint -sha256` has it without colons.
    pub fingerprint: String,
    /// The public key (SubjectPublicKeyInfo) as DER.
    pub public_key: Vec<u8>,
}

/// The extended key usage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    ServerAuth,
    ClientAuth,
}

impl CertificateInfo {
    /// Parses the first certificate of a PEM file, which in a chain is the end-entity certificate.
    ///
    /// Errors: `InvalidCertificate`.
    pub fn from_pem(text: &str) -> Result<Self, Error> {
        let wrong = |why: &str| Error::InvalidCertificate(why.to_owned());
        for pem in Pem::iter_from_buffer(text.as_bytes()) {
            let pem = pem.map_err(|error| wrong(&error.to_string()))?;
            if pem.label == "CERTIFICATE" {
                return Self::from_der(&pem.contents);
            }
        }
        Err(wrong("it has no BEGIN CERTIFICATE"))
    }

    /// Parses a DER certificate.
    ///
    /// Errors: `InvalidCertificate`.
    pub fn from_der(der: &[u8]) -> Result<Self, Error> {
        let wrong = |error: &dyn std::fmt::Display| Error::InvalidCertificate(error.to_string());
        let (_, certificate) = x509_parser::parse_x509_certificate(der).map_err(|error| wrong(&error))?;
        let (uris, hosts) = alternative_names(&certificate).map_err(|error| wrong(&error))?;
        let usage = certificate.extended_key_usage().map_err(|error| wrong(&error))?.map(|usage| usage.value.clone());
        let purposes = [
            (Purpose::ServerAuth, usage.as_ref().is_none_or(|usage| usage.server_auth || usage.any)),
            (Purpose::ClientAuth, usage.as_ref().is_none_or(|usage| usage.client_auth || usage.any)),
        ];
        let seconds = |time: x509_parser::time::ASN1Time| u64::try_from(time.timestamp()).unwrap_or(0);
        Ok(CertificateInfo {
            holder: Holder::from_uris(uris.iter().map(String::as_str)),
            subject: certificate.subject().to_string(),
            issuer: certificate.issuer().to_string(),
            hosts,
            not_before: seconds(certificate.validity().not_before),
            not_after: seconds(certificate.validity().not_after),
            is_authority: certificate.is_ca(),
            purposes: purposes.into_iter().filter(|(_, may)| *may).map(|(purpose, _)| purpose).collect(),
            fingerprint: data_encoding::HEXLOWER
                .encode(aws_lc_rs::digest::digest(&aws_lc_rs::digest::SHA256, der).as_ref()),
            public_key: certificate.public_key().raw.to_vec(),
        })
    }

    /// The validity as text: `2027-01-01T00:00:00Z`.
    pub fn not_before_text(&self) -> String {
        format_time(self.not_before)
    }

    pub fn not_after_text(&self) -> String {
        format_time(self.not_after)
    }
}

/// Whether a certificate of a chain has the signature of one of the CAs. Both are PEM files. This is for diagnosis, and
/// does not verify the chain.
pub fn is_signed_by(chain: &str, authorities: &str) -> bool {
    let blocks = |text: &str| Pem::iter_from_buffer(text.as_bytes()).map_while(Result::ok).collect::<Vec<_>>();
    let (chain, authorities) = (blocks(chain), blocks(authorities));
    let authorities: Vec<_> = authorities.iter().filter_map(|pem| pem.parse_x509().ok()).collect();
    chain.iter().filter_map(|pem| pem.parse_x509().ok()).any(|certificate| {
        authorities.iter().any(|authority| certificate.verify_signature(Some(authority.public_key())).is_ok())
    })
}

/// The URIs and the hosts among the subject alternative names.
fn alternative_names(
    certificate: &X509Certificate<'_>,
) -> Result<(Vec<String>, Vec<String>), x509_parser::error::X509Error> {
    let (mut uris, mut hosts) = (Vec::new(), Vec::new());
    let names = certificate.subject_alternative_name()?;
    for name in names.iter().flat_map(|names| &names.value.general_names) {
        match name {
            GeneralName::URI(uri) => uris.push((*uri).to_owned()),
            GeneralName::DNSName(host) => hosts.push((*host).to_owned()),
            GeneralName::IPAddress(bytes) => hosts.extend(ip_address(bytes).map(|address| address.to_string())),
            _ => {}
        }
    }
    Ok((uris, hosts))
}

fn ip_address(bytes: &[u8]) -> Option<IpAddr> {
    let four = <[u8; 4]>::try_from(bytes).map(IpAddr::from);
    four.or_else(|_| <[u8; 16]>::try_from(bytes).map(IpAddr::from)).ok()
}

/// Formats seconds since the Unix epoch.
pub(crate) fn format_time(seconds: u64) -> String {
    let time = i64::try_from(seconds).ok().and_then(|seconds| jiff::Timestamp::from_second(seconds).ok());
    time.map_or_else(|| format!("{seconds} seconds after 1970"), |time| time.to_string())
}
