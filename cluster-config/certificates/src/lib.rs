//! The certificates of a cluster's nodes and operators.
//!
//! A cluster has a certificate authority of its own. Each certificate is bound to the cluster by a URI among its
//! subject alternative names:
//!
//! ```text
//!   livedrop://shop/authority
//!   livedrop://shop/node/3
//!   livedrop://shop/client/operator/anna
//! ```
//!
//! This crate creates, parses, reads and writes certificates. It opens no connections and does not read the clock.

mod authority;
mod error;
mod files;
mod holder;
mod info;

pub use authority::{CertificateAndKey, CertificateAuthority, Validity};
pub use error::Error;
pub use files::{AlreadyExists, CertificateFiles, read_certificate, read_private, share_with_service, write_pair};
pub use holder::{Holder, InvalidHolder, Role};
pub use info::{CertificateInfo, Purpose, is_signed_by};
