//! The inbox, and notifications by mail and push.

use crate::rest::list::Page;
use crate::rest::{List, messaging, notifications};

operations! {
    /// List the caller's notifications, newest first.
    ListNotifications {
        GET "/v1/me/notifications",
        query: Page,
        response: List<notifications::Notification>,
    }

    /// Mark a notification and all older ones as read.
    MarkNotificationsRead {
        POST "/v1/me/notifications/read",
        body: notifications::MarkRead,
        response: (),
    }

    /// Read the notification preferences.
    ReadNotificationPreferences {
        GET "/v1/me/notifications/preferences",
        response: notifications::Preferences,
    }

    /// Replace the notification preferences.
    SetNotificationPreferences {
        PUT "/v1/me/notifications/preferences",
        body: notifications::Preferences,
        response: notifications::Preferences,
    }

    /// Read whether the caller gets receipts by email.
    ReadEmailStatus {
        GET "/v1/me/email_status",
        response: messaging::EmailStatus,
    }

    /// Read which notifications the caller gets by each channel.
    ReadChannels {
        GET "/v1/me/channels",
        response: messaging::Channels,
    }

    /// Set which notifications the caller gets by each channel.
    SetChannels {
        PUT "/v1/me/channels",
        body: messaging::Channels,
        response: messaging::Channels,
    }

    /// Stop mails about openings and draws, by the link in one.
    Unsubscribe(token) {
        POST "/v1/unsubscribe/{token}",
        response: (),
    }

    /// Read the key with which browsers subscribe to push notifications.
    ReadPushKey {
        GET "/v1/push_key",
        response: messaging::PushKey,
    }

    /// Send push notifications to a browser of the caller.
    AddPushSubscription {
        PUT "/v1/me/push_subscriptions",
        body: messaging::PushSubscription,
        response: (),
    }

    /// List the browsers of the caller that get push notifications.
    ListPushSubscriptions {
        GET "/v1/me/push_subscriptions",
        response: List<messaging::PushDevice>,
    }

    /// Send no more push notifications to any browser of the caller.
    RemovePushSubscriptions {
        DELETE "/v1/me/push_subscriptions",
        response: (),
    }

    /// Send a push notification to all browsers of the caller, to try them.
    TestPushSubscriptions {
        POST "/v1/me/push_subscriptions/test",
        response: List<messaging::PushTest>,
    }

    /// Count the notifications about a drop, by type and channel.
    ReadDropAlerts(id) {
        GET "/v1/drops/{id}/alerts",
        response: List<messaging::AlertCounts>,
    }

    /// List the mails of a demo, newest first.
    ReadOutbox {
        GET "/v1/outbox",
        response: List<messaging::OutboxMail>,
    }
}
