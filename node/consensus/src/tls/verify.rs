//! Verifies certificates of peers, and classifies handshake errors.

use std::io;
use std::sync::Arc;

use livedrop_certificates::{CertificateInfo, Holder};
use rustls::client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier};
use rustls::client::verify_server_cert_signed_by_trust_anchor;
use rustls::crypto::{WebPkiSupportedAlgorithms, verify_tls12_signature, verify_tls13_signature};
use rustls::pki_types::{CertificateDer, ServerName, UnixTime};
use rustls::server::ParsedCertificate;
use rustls::server::danger::{ClientCertVerified, ClientCertVerifier};
use rustls::{
    CertificateError, DigitallySignedStruct, DistinguishedName, Error, OtherError, RootCertStore, SignatureScheme,
};

use super::handshake_errors::RejectReason;

/// A valid certificate that is not accepted here.
#[derive(Debug, thiserror::Error)]
#[error("{detail}")]
struct UntrustedPeer {
    reason: RejectReason,
    detail: String,
}

fn untrusted(reason: RejectReason, detail: String) -> Error {
    CertificateError::Other(OtherError(Arc::new(UntrustedPeer { reason, detail }))).into()
}

/// The holder of a signed certificate: a node or an operator of this cluster.
pub(super) fn holder(certificate: &CertificateDer<'_>, cluster: &str) -> Result<Holder, Error> {
    let unknown = |error: &dyn std::fmt::Display| untrusted(RejectReason::UnknownName, error.to_string());
    let holder = CertificateInfo::from_der(certificate)
        .map_err(|error| unknown(&error))?
        .holder
        .map_err(|error| unknown(&error))?;
    match holder {
        Holder::Authority { .. } => Err(untrusted(RejectReason::UnknownName, "it is a CA certificate".to_owned())),
        holder if holder.cluster() != cluster => {
            let detail = format!("the certificate is for {holder}, but this is cluster {cluster}");
            Err(untrusted(RejectReason::OtherCluster, detail))
        }
        holder => Ok(holder),
    }
}

/// Accepts the nodes and operators of one cluster.
#[derive(Debug)]
pub(super) struct ClusterCertVerifier {
    /// Verifies the signature chain and the validity period.
    pub chain: Arc<dyn ClientCertVerifier>,
    pub cluster: String,
}

impl ClientCertVerifier for ClusterCertVerifier {
    fn root_hint_subjects(&self) -> &[DistinguishedName] {
        self.chain.root_hint_subjects()
    }

    fn verify_client_cert(
        &self,
        end_entity: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        now: UnixTime,
    ) -> Result<ClientCertVerified, Error> {
        let verified = self.chain.verify_client_cert(end_entity, intermediates, now)?;
        holder(end_entity, &self.cluster)?;
        Ok(verified)
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signed: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        self.chain.verify_tls12_signature(message, certificate, signed)
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signed: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        self.chain.verify_tls13_signature(message, certificate, signed)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.chain.supported_verify_schemes()
    }
}

/// Accepts one node of one cluster, at any address.
#[derive(Debug)]
pub(super) struct NodeCertVerifier {
    pub roots: Arc<RootCertStore>,
    pub algorithms: WebPkiSupportedAlgorithms,
    pub cluster: String,
    /// `None` accepts any node of the cluster.
    pub node: Option<u64>,
}

impl ServerCertVerifier for NodeCertVerifier {
    fn verify_server_cert(
        &self,
        end_entity: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        _server_name: &ServerName<'_>,
        _ocsp_response: &[u8],
        now: UnixTime,
    ) -> Result<ServerCertVerified, Error> {
        let certificate = ParsedCertificate::try_from(end_entity)?;
        let all = self.algorithms.all;
        verify_server_cert_signed_by_trust_anchor(&certificate, &self.roots, intermediates, now, all)?;
        match holder(end_entity, &self.cluster)? {
            Holder::Node { node, .. } if self.node.is_none_or(|meant| meant == node) => {
                Ok(ServerCertVerified::assertion())
            }
            other => {
                let meant = self.node.map_or("a node".to_owned(), |node| format!("node {node}"));
                let detail = format!("{other} responds instead of {meant}");
                Err(untrusted(RejectReason::OtherNode, detail))
            }
        }
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signed: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        verify_tls12_signature(message, certificate, signed, &self.algorithms)
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signed: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        verify_tls13_signature(message, certificate, signed, &self.algorithms)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.algorithms.supported_schemes()
    }
}

/// The reason of a failed handshake, for metrics, and its description.
pub fn reject_reason(error: &io::Error) -> (RejectReason, String) {
    let inside = error.get_ref().and_then(|inside| inside.downcast_ref::<Error>());
    match (inside, error.kind()) {
        (Some(error), _) => (tls_reject_reason(error), describe_tls_error(error)),
        (None, io::ErrorKind::UnexpectedEof | io::ErrorKind::ConnectionReset | io::ErrorKind::BrokenPipe) => {
            (RejectReason::ConnectionClosed, "the connection was closed during the handshake".to_owned())
        }
        (None, io::ErrorKind::TimedOut) => (RejectReason::TimedOut, "the handshake timed out".to_owned()),
        (None, _) => (RejectReason::Other, error.to_string()),
    }
}

fn tls_reject_reason(error: &Error) -> RejectReason {
    match error {
        Error::NoCertificatesPresented => RejectReason::NoCertificate,
        Error::InvalidCertificate(wrong) => match wrong {
            // An authority with the same name and another key is a different authority.
            CertificateError::UnknownIssuer | CertificateError::BadSignature => RejectReason::OtherAuthority,
            CertificateError::Expired | CertificateError::ExpiredContext { .. } => RejectReason::Expired,
            CertificateError::NotValidYet | CertificateError::NotValidYetContext { .. } => RejectReason::NotYetValid,
            CertificateError::InvalidPurpose | CertificateError::InvalidPurposeContext { .. } => {
                RejectReason::OtherPurpose
            }
            CertificateError::Other(OtherError(other)) => {
                other.downcast_ref::<UntrustedPeer>().map_or(RejectReason::Invalid, |untrusted| untrusted.reason)
            }
            _ => RejectReason::Invalid,
        },
        Error::AlertReceived(_) => RejectReason::RejectedByPeer,
        Error::InvalidMessage(_)
        | Error::InappropriateMessage { .. }
        | Error::InappropriateHandshakeMessage { .. }
        | Error::PeerIncompatible(_)
        | Error::PeerMisbehaved(_)
        | Error::NoApplicationProtocol => RejectReason::Protocol,
        _ => RejectReason::Other,
    }
}

/// rustls prints custom errors in their debug format.
fn describe_tls_error(error: &Error) -> String {
    match error {
        Error::NoCertificatesPresented => "it presented no certificate".to_owned(),
        Error::InvalidCertificate(CertificateError::Other(OtherError(other))) => other.to_string(),
        Error::InvalidCertificate(CertificateError::UnknownIssuer | CertificateError::BadSignature) => {
            "its certificate is not signed by this cluster's CA".to_owned()
        }
        other => other.to_string(),
    }
}
