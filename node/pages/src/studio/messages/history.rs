//! What the page says about a message that was sent. It claims only what the shop has counted.

use livedrop_proto::rest::creator_messages::{CreatorMessage, MessageAudience};
use livedrop_translations::{t, text};

use crate::render::format;
use crate::serving::request_context::RequestContext;
use crate::studio::orders::item::FollowedItem;
use crate::studio::orders::scope::Scope;
use crate::views::product_lookup::ProductLookup;

pub struct MessageView {
    pub message: CreatorMessage,
    pub audience: AudienceView,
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
    pub fn new(context: &RequestContext, message: CreatorMessage, audience: AudienceView) -> Self {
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
            audience,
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

/// Whom a message is for.
pub struct AudienceView {
    /// With markup.
    pub sentence: String,
    /// The thumbnail of what they have bought.
    pub picture: Option<String>,
}

pub fn item_scope(to: &MessageAudience) -> Scope {
    Scope {
        drop: to.drop_id.clone().unwrap_or_default(),
        sku: to.sku.clone().unwrap_or_default(),
        product: to.product_id.clone().unwrap_or_default(),
        ..Scope::default()
    }
}

pub async fn describe_audience(context: &RequestContext, to: &MessageAudience, drops: &ProductLookup) -> AudienceView {
    let buyers_of = |name: String, picture: Option<String>| AudienceView {
        sentence: text("message-to-drop").with("product", name).html(),
        picture,
    };

    let scope = item_scope(to);
    match FollowedItem::load(context, &scope).await {
        Ok(Some(item)) => return buyers_of(item.name, Some(item.picture)),
        // An item that cannot be read any more must not hide the messages.
        Err(_) => return buyers_of(to.sku.clone().unwrap_or_else(|| t("product-unknown").to_owned()), None),
        Ok(None) => {}
    }

    if let Some(at) = &to.pickup_at {
        let time = at.parse().map(|at| context.clock().time(&at)).unwrap_or_default();
        let sentence = match &to.place {
            Some(place) => text("message-to-place").with("place", place),
            None => text("message-to-pickup"),
        };
        return AudienceView { sentence: sentence.with("time", time).html(), picture: None };
    }
    match to.drop_id.as_deref().map(|id| drops.get(id)) {
        Some(drop) => buyers_of(drop.name, Some(drop.picture)),
        None => AudienceView { sentence: text("message-to-followers").html(), picture: None },
    }
}
