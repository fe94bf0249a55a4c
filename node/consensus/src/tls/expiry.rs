//! Certificate expiry: a metric, and a daily warning during the last month.

use std::time::Duration;

use livedrop_certificates::CertificateInfo;
use tokio::time::Instant;

use super::files::Certificates;

/// Warnings start this long before the expiry.
const WARN_BEFORE_SECONDS: u64 = 30 * DAY_SECONDS;
const DAY_SECONDS: u64 = 86_400;
/// Interval between warnings.
const WARN_INTERVAL: Duration = Duration::from_secs(DAY_SECONDS);

/// The expiry of the certificates in use, in seconds since 1970.
pub(super) struct Expiry {
    pub own: CertificateInfo,
    pub authority: Option<CertificateInfo>,
}

/// The time of the last warning.
#[derive(Default)]
pub(super) struct Warned(Option<Instant>);

impl Expiry {
    pub fn from_certificates(contents: &Certificates) -> Self {
        Expiry { own: contents.own.clone(), authority: contents.authority.clone() }
    }

    /// The expiry of the node's own certificate.
    pub fn at(&self) -> u64 {
        self.own.not_after
    }

    pub fn to_rfc3339(&self) -> String {
        self.own.not_after_text()
    }

    /// Sets the metric, and logs a warning if the expiry is near and none was logged for a day.
    pub fn report(&self, port: &'static str, warned: &mut Warned) {
        let now = crate::clock::now().0 / 1_000;
        let mut near = false;
        let authority = self.authority.as_ref().map(|info| info.not_after);
        for (certificate, until) in [("own", Some(self.own.not_after)), ("authority", authority)] {
            let Some(until) = until else { continue };
            set_metric(port, certificate, until);
            if until > now + WARN_BEFORE_SECONDS {
                continue;
            }
            near = true;
            if warned.0.is_some_and(|at| at.elapsed() < WARN_INTERVAL) {
                continue;
            }
            match until.checked_sub(now) {
                Some(left) => {
                    let days = left / DAY_SECONDS;
                    tracing::warn!(port, certificate, days, "a certificate expires soon; replace it");
                }
                None => tracing::error!(port, certificate, "a certificate has expired; new connections are rejected"),
            }
        }
        if near && warned.0.is_none_or(|at| at.elapsed() >= WARN_INTERVAL) {
            warned.0 = Some(Instant::now());
        }
    }
}

pub(super) fn set_metric(port: &'static str, certificate: &'static str, until: u64) {
    let labels = [("port", port), ("certificate", certificate)];
    metrics::gauge!("livedrop_tls_certificate_expiry_seconds", &labels).set(until as f64);
}

pub(super) fn describe() {
    metrics::describe_gauge!(
        "livedrop_tls_certificate_expiry_seconds",
        "Expiry of a port's certificate and CA certificate, in seconds since 1970."
    );
}
