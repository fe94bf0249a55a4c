//! Errors of creating and reading certificates.

/// An error of creating or reading a certificate.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error("this is not a certificate in PEM: {0}")]
    InvalidCertificate(String),
    #[error("this is not a private key in PEM: {0}")]
    InvalidKey(String),
    #[error("the key does not belong to the certificate")]
    KeyMismatch,
    #[error("this is not a CA certificate")]
    NotAnAuthority,
    #[error("the CA certificate expired on {0}")]
    AuthorityExpired(String),
    #[error("the CA belongs to cluster {authority:?}, not to {wanted:?}")]
    ClusterMismatch { authority: String, wanted: String },
    #[error("the CA certificate names no cluster, so the cluster must be given")]
    ClusterRequired,
    #[error("{0:?} is not the name of a cluster: 1 to 64 of a-z, 0-9 and -")]
    InvalidClusterName(String),
    #[error("{0:?} is not a name for a person: 1 to 64 of A-Z, a-z, 0-9 and . _ - @ +")]
    InvalidClientName(String),
    #[error("the id of a node is 1 or more")]
    InvalidNodeId,
    #[error("{0:?} is neither a host name nor an IP address")]
    InvalidHost(String),
    #[error("the certificate could not be created")]
    Generation(#[from] rcgen::Error),
}
