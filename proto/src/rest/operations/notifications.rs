//! The inbox, and notifications by mail and push.

use super::Raw;
use crate::rest::list::Page;
use crate::rest::{List, messaging, notifications};

operations! {
    /// List the caller's notifications, newest first.
    ///
    /// They are about the caller's orders, about drops with the caller's unshipped orders, and about drops of followed
    /// creators since the caller follows them. Types that begin with `seller.` are about the caller's own drops. A page may
    /// have fewer than `limit` entries although there is a next one.
    ListInbox {
        GET "/v1/me/notifications",
        tag: "notifications",
        operation_id: "list_notifications",
        query: Page,
        response: List<notifications::Notification>,
        200: "A page.",
    }

    /// Mark a notification and all older ones as read.
    MarkNotificationsRead {
        POST "/v1/me/notifications/read",
        repeat: Safe,
        tag: "notifications",
        operation_id: "mark_read",
        body: notifications::MarkRead,
        response: (),
        204: "The notifications are marked as read.",
    }

    /// Read the notification preferences.
    ReadNotificationPreferences {
        GET "/v1/me/notifications/preferences",
        tag: "notifications",
        operation_id: "preferences",
        response: notifications::Preferences,
        200: "The preferences.",
    }

    /// Replace the notification preferences.
    ///
    /// Everything that is not listed is enabled.
    SetNotificationPreferences {
        PUT "/v1/me/notifications/preferences",
        tag: "notifications",
        operation_id: "set_preferences",
        body: notifications::Preferences,
        response: notifications::Preferences,
        200: "The new preferences.",
    }

    /// Read whether the caller gets receipts by email.
    ReadEmailStatus {
        GET "/v1/me/email_status",
        tag: "notifications",
        response: messaging::EmailStatus,
        200: "The status.",
    }

    /// Read which notifications the caller gets on each channel.
    ReadChannels {
        GET "/v1/me/channels",
        tag: "notifications",
        response: messaging::Channels,
        200: "What is sent.",
    }

    /// Set which notifications the caller gets on each channel.
    ///
    /// Types that are not listed are no longer sent.
    SetChannels {
        PUT "/v1/me/channels",
        tag: "notifications",
        body: messaging::Channels,
        response: messaging::Channels,
        200: "What is sent from now on.",
    }

    /// Unsubscribe from a list, with the link in one of its emails.
    ///
    /// A token that ends in `-usr_…` leaves that creator's news, and one that ends in `-draws` the emails about draws.
    /// Without this ending it leaves all of them.
    /// The body is ignored: email clients send their own form (RFC 8058).
    Unsubscribe(token: "The last part of the link.") {
        POST "/v1/unsubscribe/{token}",
        repeat: Unsafe,
        tag: "notifications",
        response: (),
        204: "The account gets no more emails of this list.",
    }

    /// Read the public key for push subscriptions.
    ///
    /// It never changes.
    ReadPushKey {
        GET "/v1/push_key",
        tag: "notifications",
        response: messaging::PushKey,
        200: "The key.",
    }

    /// Subscribe a browser of the caller to push notifications.
    ///
    /// The same browser is added once. An account has at most ten; another one replaces the oldest.
    AddPushSubscription {
        PUT "/v1/me/push_subscriptions",
        tag: "notifications",
        body: messaging::PushSubscription,
        response: (),
        204: "The browser is subscribed.",
    }

    /// List the caller's push subscriptions.
    ///
    /// Another browser may have deleted all of them.
    ListPushSubscriptions {
        GET "/v1/me/push_subscriptions",
        tag: "notifications",
        response: List<messaging::PushDevice>,
        200: "The browsers, oldest first.",
    }

    /// Delete all push subscriptions of the caller.
    RemovePushSubscriptions {
        DELETE "/v1/me/push_subscriptions",
        tag: "notifications",
        response: (),
        204: "No browser is subscribed.",
    }

    /// Send a test push notification to all browsers of the caller.
    TestPushSubscriptions {
        POST "/v1/me/push_subscriptions/test",
        repeat: Unsafe,
        tag: "notifications",
        response: List<messaging::PushTest>,
        200: "The result for each browser.",
    }

    /// Count the notifications sent about a drop.
    ///
    /// The drop must be the caller's own. Drops that open together share one announcement, which counts for the first.
    ReadDropAlerts(id: "`drp_…`") {
        GET "/v1/drops/{id}/alerts",
        tag: "drops",
        response: List<messaging::AlertCounts>,
        200: "How many followers were notified, for each type and channel.",
    }

    /// List the emails of a demo, newest first.
    ///
    /// A demo sends no email; anybody can read its emails here.
    ReadOutbox {
        GET "/v1/outbox",
        tag: "operations",
        response: List<messaging::OutboxMail>,
        200: "At most the newest hundred.",
    }

    /// Read an email of a demo as HTML.
    ReadOutboxHtml(id: "The `id` of an email in the outbox.") {
        GET "/v1/outbox/{id}",
        tag: "operations",
        response: Raw as "text/html",
        200: "The HTML part of the email.",
    }
}
