//! Reloads TLS settings when their files change.

use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use arc_swap::ArcSwap;
use livedrop_certificates::CertificateInfo;
use livedrop_config::ConfigError;
use tokio::signal::unix::{SignalKind, signal};
use tokio_util::sync::CancellationToken;

use super::expiry::{Expiry, Warned};
use super::files::{Certificates, Files};

/// Poll interval. The small files are compared by content, because modification times are unreliable on some file
/// systems.
const POLL_INTERVAL: Duration = Duration::from_secs(3);

type Build<T> = Box<dyn Fn(&Files, &Certificates) -> Result<T, ConfigError> + Send + Sync>;

/// A value built from the latest valid files.
pub(super) struct Reloading<T> {
    /// `peer` or `http`, for the metrics.
    port: &'static str,
    files: Files,
    build: Build<T>,
    current: ArcSwap<T>,
    state: Mutex<ReloadState>,
}

struct ReloadState {
    digest: [u8; 32],
    expiry: Expiry,
    warned: Warned,
    /// The error of the latest files, and whether it was logged.
    rejected: Option<(String, bool)>,
}

/// The result of a reload.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ReloadOutcome {
    Unchanged,
    Reloaded,
    /// The new files are invalid; the previous ones stay in use.
    Rejected,
}

impl<T: Send + Sync + 'static> Reloading<T> {
    pub fn open(
        port: &'static str,
        files: Files,
        make: impl Fn(&Files, &Certificates) -> Result<T, ConfigError> + Send + Sync + 'static,
    ) -> Result<Arc<Self>, ConfigError> {
        let texts = files.read()?;
        let contents = files.parse(&texts)?;
        let acceptor = make(&files, &contents)?;
        let seen = ReloadState {
            digest: texts.digest,
            expiry: Expiry::from_certificates(&contents),
            warned: Warned::default(),
            rejected: None,
        };
        let (current, seen) = (ArcSwap::from_pointee(acceptor), Mutex::new(seen));
        Ok(Arc::new(Reloading { port, files, build: Box::new(make), current, state: seen }))
    }

    pub fn current(&self) -> Arc<T> {
        self.current.load_full()
    }

    /// The expiry of the certificate in use, in seconds since 1970.
    pub fn expires_at(&self) -> u64 {
        self.state.lock().unwrap_or_else(PoisonError::into_inner).expiry.at()
    }

    pub fn certificate(&self) -> CertificateInfo {
        self.state.lock().unwrap_or_else(PoisonError::into_inner).expiry.own.clone()
    }

    pub fn authority(&self) -> Option<CertificateInfo> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner).expiry.authority.clone()
    }

    /// Checks the files until `stop`: every few seconds, and immediately on SIGHUP.
    pub async fn run(self: Arc<Self>, stop: CancellationToken) {
        let mut interval = tokio::time::interval(POLL_INTERVAL);
        // Without the signal there is still the timer.
        let mut hang_up = signal(SignalKind::hangup()).inspect_err(|error| tracing::warn!(%error, "no SIGHUP")).ok();
        loop {
            let hung_up = async {
                match &mut hang_up {
                    Some(signal) => signal.recv().await,
                    None => std::future::pending().await,
                }
            };
            let requested = tokio::select! {
                () = stop.cancelled() => return,
                _ = interval.tick() => false,
                _ = hung_up => true,
            };
            let this = self.clone();
            if let Err(error) = tokio::task::spawn_blocking(move || this.reload(requested)).await {
                tracing::error!(port = self.port, %error, "the certificates could not be checked");
            }
        }
    }

    /// Reloads the files if they have changed and are valid. An error is logged when it is found a second time, because
    /// several files cannot be replaced atomically; immediately if the reload was requested.
    pub fn reload(&self, requested: bool) -> ReloadOutcome {
        let mut seen = self.state.lock().unwrap_or_else(PoisonError::into_inner);
        let outcome = self.files.read().and_then(|texts| {
            if texts.digest == seen.digest {
                return Ok(None);
            }
            let contents = self.files.parse(&texts)?;
            Ok(Some((texts.digest, Expiry::from_certificates(&contents), (self.build)(&self.files, &contents)?)))
        });
        let attempt = match outcome {
            Ok(None) => {
                if requested {
                    tracing::info!(port = self.port, "the certificates have not changed");
                }
                seen.rejected = None;
                ReloadOutcome::Unchanged
            }
            Ok(Some((digest, ends, acceptor))) => {
                self.current.store(Arc::new(acceptor));
                let until = ends.to_rfc3339();
                *seen = ReloadState { digest, expiry: ends, warned: Warned::default(), rejected: None };
                metrics::counter!("livedrop_tls_reloads_total", "port" => self.port, "result" => "used").increment(1);
                tracing::info!(port = self.port, until, "new certificates are in use for new connections");
                ReloadOutcome::Reloaded
            }
            Err(mistake) => {
                self.reject(&mut seen, mistake.to_string(), requested);
                ReloadOutcome::Rejected
            }
        };
        let ReloadState { expiry: ends, warned, .. } = &mut *seen;
        ends.report(self.port, warned);
        attempt
    }

    fn reject(&self, seen: &mut ReloadState, mistake: String, requested: bool) {
        let before = seen.rejected.take().filter(|(before, _)| *before == mistake);
        let was_logged = before.as_ref().is_some_and(|(_, was_logged)| *was_logged);
        if requested || (before.is_some() && !was_logged) {
            let result = "refused";
            metrics::counter!("livedrop_tls_reloads_total", "port" => self.port, "result" => result).increment(1);
            tracing::error!(
                port = self.port,
                %mistake,
                "the new certificates are invalid; the previous ones stay in use until they expire"
            );
        }
        seen.rejected = Some((mistake, was_logged || requested || before.is_some()));
    }
}

pub(super) fn describe() {
    metrics::describe_counter!("livedrop_tls_reloads_total", "Reloads of changed certificates, by port and result.");
}
