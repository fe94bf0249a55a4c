//! The expiry of certificates.

use livedrop_certificates::CertificateInfo;
use livedrop_domain::Timestamp;
use livedrop_proto::rest::doctor::{Finding, FindingStatus};

use super::Doctor;
use super::finding::{Check, duration};

/// The longest warning period. Short-lived certificates are renewed with a third of their lifetime left, so theirs is
/// a fifth of it.
const WARNING_MAX_S: u64 = 30 * 86_400;

impl Doctor {
    /// The alarm of a node that serves the public port itself, and has no certificate that browsers accept.
    pub fn https_alarm(&self) -> Option<String> {
        if !self.config.https.is_on() {
            return None;
        }

        let effect = "so visitors cannot connect; `livedropctl doctor` says why";
        let Some(own) = self.parts.public_tls.current() else {
            return Some(format!("https_missing: there is no public certificate yet, {effect}"));
        };
        if own.info.not_after > self.parts.backend.now().0 / 1_000 {
            return None;
        }
        Some(format!("https_expired: the public certificate expired at {}, {effect}", own.info.not_after_text()))
    }
}

/// The certificates that this node has loaded.
pub(super) fn of_node(doctor: &Doctor) -> Vec<Finding> {
    let now = doctor.parts.backend.now();
    let mut findings = Vec::from_iter(doctor.parts.http_tls.as_ref().map(|tls| {
        let advice = "Replace the files of [http.tls]; the node reloads them.";
        expiry(Check::HttpCertificate, "The node's certificate", &tls.certificate(), now, advice)
    }));
    let check = Check::PeerCertificate;
    match &doctor.parts.peer_tls {
        Some(tls) => {
            let advice = "Issue a new one with `livedropctl cert node`; the node reloads its files.";
            findings.push(expiry(check, "The node's certificate", &tls.certificate(), now, advice));
            let advice = "Rotate the CA: create a new one with `livedropctl cert`, and reissue all certificates.";
            let authority = tls.authority().map(|info| expiry(check, "The CA's certificate", &info, now, advice));
            findings.extend(authority.filter(|finding| finding.status != FindingStatus::Ok));
        }
        None if doctor.config.peer.listen.ip().is_loopback() => {
            findings.push(check.skipped("The peer port listens on loopback, without TLS."));
        }
        None => findings.push(check.warning(
            "The peer port has no TLS: anyone who can connect to it can change everything.",
            "Create certificates with `livedropctl cert`, and set [peer.tls] on every node.",
        )),
    }
    findings
}

pub(super) fn expiry(check: Check, subject: &str, info: &CertificateInfo, now: Timestamp, advice: &str) -> Finding {
    let until = info.not_after_text();
    let left = info.not_after.saturating_sub(now.0 / 1_000);
    match status(info.not_after.saturating_sub(info.not_before), left) {
        FindingStatus::Ok => check.ok(format!("{subject} is valid until {until}.")),
        _ if left == 0 => check.error(format!("{subject} expired at {until}."), advice),
        status => {
            let message = format!("{subject} expires in {}, at {until}.", duration(left));
            check.problem(status == FindingStatus::Error, message, advice)
        }
    }
}

fn status(lifetime_s: u64, left_s: u64) -> FindingStatus {
    let warning_s = (lifetime_s / 5).min(WARNING_MAX_S);
    match left_s {
        _ if left_s > warning_s => FindingStatus::Ok,
        _ if left_s > warning_s / 4 => FindingStatus::Warning,
        _ => FindingStatus::Error,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_warning_period_depends_on_the_lifetime() {
        const HOUR: u64 = 3_600;
        const DAY: u64 = 24 * HOUR;
        for (lifetime, left, expected) in [
            (12 * HOUR, 4 * HOUR, FindingStatus::Ok),
            (12 * HOUR, 2 * HOUR, FindingStatus::Warning),
            (90 * DAY, 29 * DAY, FindingStatus::Ok),
            (90 * DAY, 17 * DAY, FindingStatus::Warning),
            (90 * DAY, 4 * DAY, FindingStatus::Error),
            (3_650 * DAY, 31 * DAY, FindingStatus::Ok),
            (3_650 * DAY, 29 * DAY, FindingStatus::Warning),
            (0, 0, FindingStatus::Error),
        ] {
            assert_eq!(status(lifetime, left), expected, "{left} of {lifetime}");
        }
    }
}
