//! Whether the cluster gets and renews the certificate of its public ports.

use livedrop_domain::operating::https::{self, Cause, Failure, State, Target};
use livedrop_domain::{MINUTE_MS, Timestamp};
use livedrop_proto::rest::doctor::Finding;

use super::finding::Check;
use super::{Doctor, certificates};
use livedrop_consensus::backend::read_state;
use livedrop_consensus::health::Agreement;
use livedrop_serializers::format;
use livedrop_workers::acme::{self, schedule};

/// An attempt takes less time than this.
const OVERDUE_AFTER_MS: u64 = 10 * MINUTE_MS;
const SEE_LEADER: &str = "If this lasts, check that all nodes have the same [https], and see the leader's log.";

/// Nothing if `[https]` is off.
pub(super) fn check(doctor: &Doctor) -> Vec<Finding> {
    let Some(target) = acme::target(&doctor.config) else { return Vec::new() };
    let backend = &*doctor.parts.backend;
    let Ok(state) = read_state(backend, https::state).map(|read| read.value) else {
        return vec![Check::Renewal.unknown("The state could not be read.", "See this node's log.")];
    };
    let now = backend.now();
    let mut findings = vec![progress(&state, &target, now)];
    if backend.agreement(acme::DECIDING_OPTIONS) == Agreement::Minority {
        findings.push(Check::Renewal.warning(
            "This node orders no certificate: no majority is known to have its http.public_url and https.acme_directory.",
            "Give all nodes the same values, and restart those that you change.",
        ));
    }
    let further = acme::further_targets(&doctor.config);
    findings.extend(further.iter().map(|target| progress(&state, target, now)));
    findings.extend(former_domains(&state, &target, &further, now));
    findings.extend(exposure(&state));
    match doctor.parts.public_tls.current() {
        Some(own) => {
            let subject = format!("The certificate for {}", own.info.hosts.join(", "));
            let advice = "See the check of its renewal.";
            findings.push(certificates::expiry(Check::HttpCertificate, &subject, &own.info, now, advice));
        }
        None if state.certificate.is_some() => findings.push(Check::HttpCertificate.error(
            "This node has not loaded the cluster's certificate, so https.listen refuses connections.",
            "If this lasts, see this node's log.",
        )),
        None => {}
    }
    findings
}

/// The names that have a certificate, but will get no other one.
fn former_domains(state: &State, own: &Target, further: &[Target], now: Timestamp) -> Vec<Finding> {
    let mut seen: Vec<&String> = further.iter().chain([own]).map(|target| &target.domain).collect();
    let mut findings = Vec::new();
    for certificate in state.certificates().filter(|certificate| certificate.not_after > now) {
        let domain = &certificate.target.domain;
        if !seen.contains(&domain) {
            seen.push(domain);
            let until = format::time(certificate.not_after);
            findings.push(Check::Renewal.ok(format!(
                "Links to {domain} open until {until}. To keep them working, add it to https.redirect_domains."
            )));
        }
    }
    findings
}

/// What is left to do after `livedropctl cert revoke`.
fn exposure(state: &State) -> Option<Finding> {
    let accounts = state.earlier.accounts.iter().map(|account| format!("the account at {}", account.directory));
    let exposed = state.certificates().filter(|certificate| certificate.is_exposed());
    let left: Vec<String> =
        accounts.chain(exposed.map(|it| format!("a certificate for {}", it.target.domain))).collect();
    (!left.is_empty()).then(|| {
        Check::Renewal.warning(
            format!("Exposed keys are not revoked yet: those of {}.", left.join(", ")),
            "A certificate is revoked once it is replaced. If this lasts, see the leader's log.",
        )
    })
}

fn progress(state: &State, target: &Target, now: Timestamp) -> Finding {
    let (check, domain) = (Check::Renewal, &target.domain);
    let is_valid = state.certificate_of(target).is_some_and(|certificate| certificate.not_after > now);
    let due = schedule::next_attempt(state, target, true);
    if let Some(failure) = state.failure_of(target) {
        let (what, advice) = explain(failure);
        let kept = if is_valid { "The current certificate stays in use" } else { "There is no valid certificate" };
        let next = if due > now { format!("at {}", format::time(due)) } else { "due now".to_owned() };
        let (at, detail) = (format::time(failure.at), failure.detail.trim_end_matches('.'));
        return check.problem(
            !is_valid,
            format!("At {at} {what}: {detail}. {kept} for {domain}. The next attempt is {next}."),
            advice,
        );
    }
    if !is_valid {
        return check.warning(format!("There is no valid certificate for {domain} yet; an order is due."), SEE_LEADER);
    }
    if state.is_requested || state.order_of(target).is_some() {
        return check.unknown(format!("An order of a new certificate for {domain} is under way."), SEE_LEADER);
    }
    match now.since_ms(due) > OVERDUE_AFTER_MS {
        true => check.warning(format!("The renewal was due at {}, and has not begun.", format::time(due)), SEE_LEADER),
        false => check.ok(format!("The certificate for {domain} will be renewed at {}.", format::time(due))),
    }
}

/// What has happened, and what to do. The advice has no times, since emails tell problems apart by it.
fn explain(failure: &Failure) -> (&'static str, String) {
    let Target { domain, directory } = &failure.target;
    let (what, advice) = match failure.cause {
        Cause::RateLimit => {
            let advice = "Wait for the next attempt; no earlier one is made. If the CA names a page to visit, do that.";
            return ("the CA refused for one of its rate limits", advice.to_owned());
        }
        Cause::Unavailable => (
            "the CA gave no usable response",
            format!(
                "Check that the nodes can reach {directory}, and the CA's status page. A private CA needs \
                 https.acme_authority."
            ),
        ),
        Cause::Dns => (
            "the CA could not resolve the domain",
            format!("Create a DNS record (A or AAAA) for {domain} with the public address of each node."),
        ),
        Cause::Connection => (
            "the CA could not connect to the shop",
            format!(
                "Check that every A and AAAA record of {domain} leads to a running node, and open port 80 in the \
                 firewalls of the machines and of their provider."
            ),
        ),
        Cause::WrongAnswer => (
            "the CA got a wrong answer on port 80",
            format!(
                "Remove the A and AAAA records of {domain} that lead to another server. A proxy must pass \
                 /.well-known/acme-challenge/ on to https.redirect_listen."
            ),
        ),
        Cause::Account => ("the CA refused the shop's account", "The next attempt creates a new one.".to_owned()),
        Cause::Refused => (
            "the CA issued no usable certificate",
            format!("Check http.public_url, https.acme_directory and the CAA records of {domain}."),
        ),
    };
    (what, format!("{advice} To try again at once, run `livedropctl cert renew`."))
}

#[cfg(test)]
mod tests {
    use livedrop_domain::DAY_MS;
    use livedrop_domain::operating::https::{Certificate, SealedKey};
    use livedrop_proto::rest::doctor::FindingStatus;

    use super::*;

    #[test]
    fn a_failure_is_an_error_only_without_a_valid_certificate() {
        let target = Target { domain: "shop.example".to_owned(), directory: "https://ca.example".to_owned() };
        let day = |day: u64| Timestamp(day * DAY_MS);
        let certificate = Certificate {
            target: target.clone(),
            chain: String::new(),
            key: SealedKey { day: 0, key_id: [0; 8], sealed: Vec::new() },
            not_before: day(0),
            not_after: day(90),
            issued_at: day(0),
            advised: None,
            exposed: None,
        };
        let issued = State { certificate: Some(certificate), ..State::default() };
        let detail = "NXDOMAIN".to_owned();
        let failure = Failure {
            target: target.clone(),
            at: day(60),
            count: 1,
            cause: Cause::Dns,
            detail,
            retry_after_ms: 0,
            retry_requested: None,
        };
        let failed = State { failure: Some(failure), ..issued.clone() };
        for (state, now, status, words) in [
            (&State::default(), day(0), FindingStatus::Warning, "no valid certificate for shop.example yet"),
            (&issued, day(1), FindingStatus::Ok, "will be renewed at 1970-03-02"),
            (&issued, day(61), FindingStatus::Warning, "has not begun"),
            (&failed, day(60), FindingStatus::Warning, "NXDOMAIN. The current certificate stays in use"),
            (&failed, day(90), FindingStatus::Error, "There is no valid certificate"),
        ] {
            let finding = progress(state, &target, now);
            assert!(finding.status == status && finding.message.contains(words), "{finding:?}");
        }
        assert!(progress(&failed, &target, day(60)).advice.unwrap().starts_with("Create a DNS record"));
    }
}
