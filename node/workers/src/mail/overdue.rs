//! Emails that the relay keeps putting off. It accepts connections meanwhile, so a probe does not show this.

use livedrop_domain::notifying::messaging;
use livedrop_domain::{DAY_MS, FatalError, HOUR_MS, Timestamp, View};

use super::replies;

/// Applying waits while these are read.
const MAILS_MAX: usize = 500;

/// The relay's last responses to the emails about orders that have waited for over an hour. A full mailbox is left out,
/// because an operator can do nothing about it.
pub(crate) fn responses(view: &dyn View, now: Timestamp) -> Result<Vec<String>, FatalError> {
    let mut responses = Vec::new();
    for mail in messaging::due_mails(view, now.after_ms(DAY_MS), MAILS_MAX)? {
        if mail.order_id.is_some() && now.since_ms(mail.created_at) > HOUR_MS {
            responses.extend(mail.answer.filter(|answer| !replies::is_about_mailbox(answer)));
        }
    }
    Ok(responses)
}
