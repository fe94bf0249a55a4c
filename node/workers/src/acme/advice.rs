//! Asks the CA when to renew a certificate (ARI, RFC 9773). It says so early before it revokes one.

use std::time::Duration;

use anyhow::{Context, anyhow, ensure};
use instant_acme::{Account, CertificateIdentifier, Error, Key};
use livedrop_domain::Timestamp;
use livedrop_domain::operating::https::Certificate;
use rustls::pki_types::CertificateDer;
use rustls::pki_types::pem::PemObject;

use super::client::CaClient;

/// The pause before a leader first asks: a node that keeps restarting must not keep calling the CA.
pub(super) const FIRST_AFTER: Duration = Duration::from_secs(600);
/// The pause after an error, as the RFC recommends, and if the CA gives no advice.
const DEFAULT_PAUSE: Duration = Duration::from_secs(6 * 3_600);
const PAUSE_MIN: Duration = Duration::from_secs(3_600);
/// Let's Encrypt wants to be asked twice a day.
const PAUSE_MAX: Duration = Duration::from_secs(12 * 3_600);

/// The time of renewal, if the CA suggests one, and the pause before it is asked again.
pub(super) async fn ask(client: CaClient, certificate: &Certificate) -> (Option<Timestamp>, Duration) {
    match fetch(client, certificate).await {
        Ok((renew_at, pause)) => (Some(renew_at), pause.clamp(PAUSE_MIN, PAUSE_MAX)),
        Err(error) => {
            if !matches!(error.downcast_ref::<Error>(), Some(Error::Unsupported(_))) {
                tracing::info!(error = format!("{error:#}"), "the CA has not said when to renew the certificate");
            }
            (None, DEFAULT_PAUSE)
        }
    }
}

async fn fetch(client: CaClient, certificate: &Certificate) -> anyhow::Result<(Timestamp, Duration)> {
    let id = identifier(certificate).context("the certificate has no identifier for ARI")?;
    // The request is anonymous, but the library makes it only through an account.
    let (_, unused_key) = Key::generate_pkcs8()?;
    let builder = Account::builder_with_http(Box::new(client));
    let anonymous = builder.from_parts(String::new(), unused_key, certificate.target.directory.clone()).await?;
    let (info, pause) = anonymous.renewal_info(&id).await?;
    let window = info.suggested_window;
    let seconds = |time: i64| u64::try_from(time).map_err(|_| anyhow!("the window is before 1970"));
    let (start, end) = (seconds(window.start.unix_timestamp())?, seconds(window.end.unix_timestamp())?);
    ensure!(start < end, "the window does not end after its start");
    // Evenly spread over all certificates, and the same for each leader that asks.
    let hash = blake3::hash(certificate.chain.as_bytes());
    let offset = u64::from_le_bytes(*hash.as_bytes().first_chunk().expect("a hash has 32 bytes")) % (end - start);
    Ok((Timestamp((start + offset) * 1_000), pause))
}

/// The name of a certificate in requests to its CA.
pub(super) fn identifier(certificate: &Certificate) -> Option<CertificateIdentifier<'static>> {
    let der = CertificateDer::from_pem_slice(certificate.chain.as_bytes()).ok()?;
    CertificateIdentifier::try_from(&der).ok().map(CertificateIdentifier::into_owned)
}
