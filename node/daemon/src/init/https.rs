//! The flags of a shop that serves HTTPS itself, and what `init` tells its operator about the CA.

use std::fs::File;
use std::io::Read;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};

use livedrop_certificates::CertificateInfo;
use livedrop_config::LETS_ENCRYPT;

use super::UsageError;
use super::answers::check_option;

/// Room for all roots of a system's trust store.
const AUTHORITY_BYTES_MAX: u64 = 1 << 20;

#[derive(Debug, clap::Args)]
pub(super) struct HttpsOptions {
    /// Serve HTTPS from the node, with an automatic certificate, instead of through Caddy. This accepts the terms of
    /// the CA
    #[arg(long)]
    https: bool,
    /// The ACME directory of the CA [default: Let's Encrypt]
    #[arg(long, value_name = "URL", requires = "https")]
    acme_directory: Option<String>,
    /// A PEM file with the root certificates of a private CA, which is copied
    #[arg(long, value_name = "FILE", requires = "acme_directory")]
    acme_authority: Option<PathBuf>,
    /// The address that receives the domain's port 443
    #[arg(long, value_name = "IP:PORT", default_value = "[::]:443", requires = "https", value_parser = parse_listen)]
    https_listen: SocketAddr,
    /// The address that receives the domain's port 80
    #[arg(long, value_name = "IP:PORT", default_value = "[::]:80", requires = "https", value_parser = parse_listen)]
    redirect_listen: SocketAddr,
}

pub(super) struct Https {
    pub listen: SocketAddr,
    pub redirect_listen: SocketAddr,
    pub directory: String,
    /// The content of `--acme-authority`.
    pub authority: Option<String>,
}

impl HttpsOptions {
    /// `None` for a shop behind Caddy.
    pub fn validate(&self) -> Result<Option<Https>, UsageError> {
        if !self.https {
            return Ok(None);
        }
        let directory = self.acme_directory.as_deref().unwrap_or(LETS_ENCRYPT);
        check_option("https.acme_directory", directory)
            .map_err(|problem| UsageError(format!("--acme-directory: {problem}")))?;
        let authority = self.acme_authority.as_deref().map(read_authority).transpose();
        Ok(Some(Https {
            listen: self.https_listen,
            redirect_listen: self.redirect_listen,
            directory: directory.to_owned(),
            authority: authority.map_err(|problem| UsageError(format!("--acme-authority: {problem}")))?,
        }))
    }
}

impl Https {
    /// The node agrees to the terms when it first starts, so the operator reads this in time.
    pub fn terms(&self) -> String {
        let (authority, terms) = match self.directory.as_str() {
            LETS_ENCRYPT => ("Let's Encrypt", ": https://letsencrypt.org/repository/"),
            other => (other, ", to which that URL links."),
        };
        format!(
            "The shop orders its certificate from {authority}.\nBy starting it, you accept that CA's terms{terms}\n"
        )
    }
}

fn parse_listen(text: &str) -> Result<SocketAddr, &'static str> {
    let address = text.parse().ok().filter(|address: &SocketAddr| address.port() != 0);
    address.ok_or("write an IP address and a port, such as [::]:8443 or 192.0.2.1:443")
}

fn read_authority(file: &Path) -> Result<String, String> {
    let name = file.display();
    let mut text = String::new();
    let read = File::open(file).and_then(|file| file.take(AUTHORITY_BYTES_MAX + 1).read_to_string(&mut text));
    if read.map_err(|error| format!("{name} cannot be read: {error}"))? as u64 > AUTHORITY_BYTES_MAX {
        return Err(format!("{name} is too long; name a file with only the CA's root certificates"));
    }
    // Every further node gets a copy.
    if text.contains("PRIVATE KEY") {
        return Err(format!("{name} contains a private key; name a file with only the CA's root certificates"));
    }
    CertificateInfo::from_pem(&text).map_err(|_| format!("{name} has no certificate in PEM format"))?;
    Ok(text)
}
