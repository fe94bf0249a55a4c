//! What the page says about a message that was sent. It claims only what the shop has counted.

use livedrop_proto::rest::creator_messages::{CreatorMessage, MessageAudience};
use livedrop_texts::{t, text};

use crate::render::format;
use crate::serving::request_context::RequestContext;
use crate::views::product_lookup::ProductLookup;

pub struct MessageView {
    pub message: CreatorMessage,
    /// Whom it is for, with markup.
    pub audience: String,
    pub ago: String,
    pub label: &'static str,
    pub tone: &'static str,
    /// A sentence about its status, with markup.
    pub explanation: Option<String>,
    /// Its recipients and emails, once it has started.
    pub counts: Option<String>,
    /// Whether some people may not have it yet.
    pub can_stop: bool,
    /// Whether it is complete, and still in the inboxes.
    pub can_remove: bool,
    pub copy_url: String,
}

impl MessageView {
    pub fn new(context: &RequestContext, message: CreatorMessage, drops: &ProductLookup) -> Self {
        let status = message.status.as_str();
        let has_started = message.recipients.is_some();
        let has_missed_some = message.emails.failed > 0 || message.left_out.is_some();
        let (label, tone) = match status {
            "waiting" => ("message-status-waiting", "warning"),
            "sending" => ("message-status-sending", "warning"),
            "sent" if has_missed_some => ("message-status-incomplete", "warning"),
            "sent" => ("message-status-sent", "good"),
            _ => ("message-status-stopped", ""),
        };
        let explanation = match status {
            "waiting" => {
                let left = format::countdown(context.now(), &message.starts_at);
                Some(text("message-waiting").with("time", format::timer(&message.starts_at, left)))
            }
            "sending" => Some(text("message-no-recall")),
            "withdrawn" if has_started => Some(text("message-withdrawn")),
            "withdrawn" => Some(text("message-stopped-in-time")),
            "taken_down" if message.stopped_by_complaints.is_some() => Some(text("message-reported")),
            "taken_down" => Some(text("message-taken-down")),
            "restored" => Some(text("message-restored")),
            "outdated" => Some(text("message-outdated")),
            _ => None,
        };
        MessageView {
            audience: describe_audience(&message.to, drops),
            ago: format::ago(context.now(), &message.created_at),
            label: t(label),
            tone,
            explanation: explanation.map(|explanation| explanation.html()),
            counts: counts(context, &message),
            can_stop: matches!(status, "waiting" | "sending"),
            can_remove: has_started
                && (matches!(status, "sent" | "restored" | "outdated") || message.stopped_by_complaints.is_some()),
            copy_url: super::url(&message.to, Some(("message", &message.id))),
            message,
        }
    }
}

/// `120 people · 97 emails sent`.
fn counts(context: &RequestContext, message: &CreatorMessage) -> Option<String> {
    let mut parts = vec![text("message-people").with("count", message.recipients?)];
    if context.sends_mail() {
        parts.push(text("message-emails").with("count", message.emails.sent));
    }
    if let Some(count) = message.emails.pending {
        parts.push(text("message-emails-pending").with("count", count));
    }
    if message.emails.failed > 0 {
        parts.push(text("message-emails-failed").with("count", message.emails.failed));
    }
    if message.emails.unknown > 0 {
        parts.push(text("message-emails-unknown").with("count", message.emails.unknown));
    }
    if let Some(count) = message.left_out {
        parts.push(text("message-left-out").with("count", count));
    }
    Some(parts.iter().map(ToString::to_string).collect::<Vec<_>>().join(" · "))
}

/// Whom a message is for, with markup.
pub fn describe_audience(to: &MessageAudience, drops: &ProductLookup) -> String {
    // The time may come from the URL, and `near` does not escape it.
    let pickup_at = to.pickup_at.as_deref().and_then(format::parse_time).map(|at| at.to_string());
    let sentence = match (pickup_at, &to.drop_id) {
        (Some(at), _) => match &to.place {
            Some(place) => text("message-to-place").with("time", format::near(&at)).with("place", place),
            None => text("message-to-pickup").with("time", format::near(&at)),
        },
        (None, Some(id)) => text("message-to-drop").with("product", drops.get(id).name),
        (None, None) => text("message-to-followers"),
    };
    sentence.html()
}
