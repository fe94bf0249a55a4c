//! The certificate files of one port and their content.

use std::path::{Path, PathBuf};

use livedrop_certificates::{CertificateInfo, read_certificate, read_private};
use livedrop_config::{ConfigError, Origin};
use rustls::RootCertStore;
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};

/// Paths of the certificate files of one port.
#[derive(Debug, Clone)]
pub struct Files {
    /// The configuration section that names them.
    pub section: &'static str,
    /// The trusted authority; not needed for the HTTP port.
    pub authority: Option<PathBuf>,
    pub certificate: PathBuf,
    pub key: PathBuf,
}

/// The raw content of the files.
pub(super) struct FileContents {
    authority: Option<String>,
    certificate: String,
    key: String,
    /// Changes with any of them.
    pub digest: [u8; 32],
}

/// The parsed files. Whether they match each other is not verified yet.
pub(super) struct Certificates {
    pub authorities: RootCertStore,
    pub chain: Vec<CertificateDer<'static>>,
    pub key: PrivateKeyDer<'static>,
    /// The content of this node's own certificate.
    pub own: CertificateInfo,
    /// The authority that expires last.
    pub authority: Option<CertificateInfo>,
}

impl Files {
    /// An error in one of the files; `key` is the option that names it.
    pub(super) fn mistake(&self, key: &str, problem: impl Into<String>, advice: &str) -> ConfigError {
        let path = format!("{}.{key}", self.section);
        ConfigError { path, origin: Origin::Unspecified, problem: problem.into(), advice: advice.to_owned() }
    }

    /// Reads the files. Errors: a file cannot be read, or others may read the key.
    pub(super) fn read(&self) -> Result<FileContents, ConfigError> {
        let authority = self.authority.as_ref().map(|path| self.read_text("authority", path)).transpose()?;
        let certificate = self.read_text("certificate", &self.certificate)?;
        let key = read_private(&self.key).map_err(|error| {
            self.mistake("key", format!("{}: {error}", self.key.display()), "Use a file that only this user may read.")
        })?;
        let mut hasher = blake3::Hasher::new();
        for text in [authority.as_deref().unwrap_or_default(), &certificate, &key] {
            hasher.update(&(text.len() as u64).to_le_bytes()).update(text.as_bytes());
        }
        Ok(FileContents { authority, certificate, key, digest: hasher.finalize().into() })
    }

    fn read_text(&self, key: &str, path: &Path) -> Result<String, ConfigError> {
        read_certificate(path).map_err(|error| {
            let advice = "Use an existing file that this user may read; `livedropctl cert` creates them.";
            self.mistake(key, format!("{}: {error}", path.display()), advice)
        })
    }

    /// Parses the files. Errors: a file has invalid content.
    pub(super) fn parse(&self, texts: &FileContents) -> Result<Certificates, ConfigError> {
        const PEM: &str = "Use the PEM format, as created by `livedropctl cert`.";
        let mut authorities = RootCertStore::empty();
        let mut latest: Option<CertificateInfo> = None;
        if let Some((path, text)) = self.authority.as_ref().zip(texts.authority.as_ref()) {
            for (line, authority) in self.parse_certificates("authority", path, text)? {
                let info = CertificateInfo::from_der(&authority).ok();
                latest = latest.into_iter().chain(info).max_by_key(|info| info.not_after);
                let added = authorities.add(authority);
                added.map_err(|error| self.invalid("authority", path, line, &error.to_string()))?;
            }
            if authorities.is_empty() {
                return Err(self.mistake("authority", format!("{} holds no certificate", path.display()), PEM));
            }
        }
        let chain = self.parse_certificates("certificate", &self.certificate, &texts.certificate)?;
        let chain: Vec<_> = chain.into_iter().map(|(_, certificate)| certificate).collect();
        let unreadable = |why: String| {
            self.mistake("certificate", format!("{} holds no certificate: {why}", self.certificate.display()), PEM)
        };
        let own = chain.first().ok_or_else(|| unreadable("it is empty".to_owned()))?;
        let own = CertificateInfo::from_der(own).map_err(|error| unreadable(error.to_string()))?;
        let key = PrivateKeyDer::from_pem_slice(texts.key.as_bytes())
            .map_err(|_| self.mistake("key", format!("{} holds no private key", self.key.display()), PEM))?;
        Ok(Certificates { authorities, chain, key, own, authority: latest })
    }

    /// The certificates of a PEM file, each with the line in which it begins.
    ///
    /// Errors: the first one that is damaged. If it were left out, connections would fail much later, such as when an
    /// authority is replaced.
    fn parse_certificates(
        &self,
        key: &str,
        path: &Path,
        text: &str,
    ) -> Result<Vec<(usize, CertificateDer<'static>)>, ConfigError> {
        let mut certificates = Vec::new();
        for (line, section) in pem_sections(text) {
            match CertificateDer::pem_slice_iter(section.as_bytes()).next() {
                Some(Ok(certificate)) => certificates.push((line, certificate)),
                Some(Err(_)) => return Err(self.invalid(key, path, line, "it is cut off or damaged")),
                // Something else, such as a key.
                None => {}
            }
        }
        Ok(certificates)
    }

    fn invalid(&self, key: &str, path: &Path, line: usize, why: &str) -> ConfigError {
        let problem = format!("{}: the certificate in line {line} cannot be used: {why}", path.display());
        self.mistake(key, problem, "Copy the whole certificate, from its BEGIN to its END, or remove it.")
    }
}

/// The sections of a PEM file, each with the line in which it begins.
fn pem_sections(text: &str) -> Vec<(usize, String)> {
    let mut sections: Vec<(usize, String)> = Vec::new();
    for (number, line) in (1..).zip(text.lines()) {
        // It follows an END in the same line when files were joined, and the first has no line break at its end.
        let begin = line.find("-----BEGIN ").filter(|_| line.starts_with("-----"));
        let (before, section) = line.split_at(begin.unwrap_or(line.len()));
        if let Some((_, open)) = sections.last_mut() {
            open.push_str(before);
            open.push('\n');
        }
        if begin.is_some() {
            sections.push((number, format!("{section}\n")));
        }
    }
    sections
}
