//! Emails that should have arrived by now. A relay that defers or hangs still accepts connections, so a probe misses this.

use livedrop_domain::notifying::messaging::Mail;
use livedrop_proto::rest::doctor::Finding;

use super::Doctor;
use super::finding::{Check, duration};
use livedrop_mail::undelivered;

const OLDEST: &str = "livedrop_mail_oldest_due_seconds";

pub(super) fn describe_metrics() {
    metrics::describe_gauge!(
        OLDEST,
        "The age of the oldest email that is late because of the relay or its rate; 0 without any."
    );
    metrics::gauge!(OLDEST).set(0.0);
}

/// A demo has no relay, so there is nothing that an operator could mend.
pub(super) async fn check(doctor: &Doctor) -> Vec<Finding> {
    if doctor.parts.mailer.as_ref().is_none_or(|mailer| mailer.has_outbox()) {
        return Vec::new();
    }

    let backend = &*doctor.parts.backend;
    let now = backend.now();
    let mut count = 0;
    let mut oldest_ms = 0;
    let mut response = None;
    let visit = |mail: &Mail| {
        if undelivered::is_late(mail, now) {
            count += 1;
            oldest_ms = now.since_ms(mail.created_at).max(oldest_ms);
            response = response.take().or_else(|| mail.answer.clone());
        }
    };
    let Ok(is_complete) = undelivered::visit(backend, visit).await else { return Vec::new() };
    metrics::gauge!(OLDEST).set(oldest_ms as f64 / 1e3);
    if count == 0 {
        return Vec::new();
    }

    let at_least = if is_complete { "" } else { "At least " };
    let emails = if count == 1 { "email has" } else { "emails have" };
    let cause = match response {
        Some(response) => format!("One response was: {response}"),
        None => "The relay is slow, hangs or cannot be reached, or `mail.per_second` is too low.".to_owned(),
    };
    let age = duration(oldest_ms / 1_000);
    vec![Check::LateMail.warning(
        format!("{at_least}{count} {emails} not arrived; the oldest is {age} old. {cause}"),
        "Mend the relay. The page Mail and `livedropctl mail undelivered` list them by cause, and send them again.",
    )]
}
