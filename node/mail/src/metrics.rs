//! Metrics of mail, recorded by the leader.

use livedrop_domain::notifying::messaging::MailState;

use super::relay::Delivery;

/// Describes every metric of this module, once.
pub fn describe() {
    metrics::describe_counter!("livedrop_mail_total", "On the leader: emails, by result.");
    metrics::describe_counter!(
        "livedrop_mail_missed_entries_total",
        "On the leader: log entries that were deleted before their emails were created."
    );
    metrics::describe_gauge!(
        "livedrop_mail_relay_up",
        "On the leader: 1 while the relay accepts email, 0 while it rejects connections, the sender or every email."
    );
    metrics::describe_gauge!(
        "livedrop_mail_quota_used_ratio",
        "On the leader: the emails of the last 24 hours, as a fraction of `mail.per_day`. 0 without a quota."
    );
}

/// Counts a try.
pub fn count(delivery: &Delivery) {
    let result = match delivery {
        Delivery::Accepted(_) => "sent",
        Delivery::Refused { .. } => "failed",
        Delivery::Later(_) | Delivery::Blocked(_) => "later",
        Delivery::Unknown(_) => "unknown",
    };
    metrics::counter!("livedrop_mail_total", "result" => result).increment(1);
}

/// Counts a try that has ended in this state without the relay.
pub fn count_unsent(state: MailState) {
    let result = match state {
        MailState::Failed => "failed",
        MailState::Pending => "later",
        _ => "dropped",
    };
    metrics::counter!("livedrop_mail_total", "result" => result).increment(1);
}

/// Counts mails whose node ended before it said what became of them.
pub fn count_unreported(mails: u32) {
    metrics::counter!("livedrop_mail_total", "result" => "unknown").increment(mails.into());
}

/// Counts log entries whose mails will never exist.
pub fn count_missed(entries: u64) {
    metrics::counter!("livedrop_mail_missed_entries_total").increment(entries);
}

pub fn set_relay_up(is_up: bool) {
    metrics::gauge!("livedrop_mail_relay_up").set(f64::from(u8::from(is_up)));
}

pub fn set_quota_used(ratio: f64) {
    metrics::gauge!("livedrop_mail_quota_used_ratio").set(ratio);
}
