//! Messages that reach people outside of the shop: mails, alerts of browsers, invitations.

use std::fmt;

use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::{IntoParams, ToSchema};

use super::Time;
use super::sheets::SheetRead;

/// `POST /v1/password_resets`, `POST /v1/sign_in_codes`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct MailRequest {
    #[schema(max_length = 254, format = Email, example = "ada@example.com")]
    pub email: String,
}

/// `PUT /v1/password_resets/{token}`.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewPassword {
    /// 8 to 1,024 characters, and not easy to guess.
    #[schema(min_length = 8, max_length = 1_024, format = Password)]
    pub new_password: String,
}

/// `POST /v1/sessions/by_code`.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SignInByCode {
    #[schema(max_length = 254)]
    pub email: String,
    /// The six digits from the email. Spaces are ignored.
    #[schema(example = "204 815")]
    pub code: String,
}

/// `GET` and `PUT /v1/me/channels`: the notifications that an account gets on each channel. Emails that it requests,
/// such as links and codes, are always sent.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Channels {
    /// Any of `waitlist_offer`, `receipt`, `shipped`, `refunded`, `opening`, `reminder` and `draw`.
    #[schema(max_items = 7)]
    pub mail: Vec<String>,
    /// Any of `opening`, `reminder` and `sold_out`.
    #[schema(max_items = 3)]
    pub push: Vec<String>,
}

/// `GET /v1/me/email_status`
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[non_exhaustive]
pub struct EmailStatus {
    /// Whether receipts are emailed: the shop sends email, the account wants them, and its address is not undeliverable.
    pub receipts: bool,
    /// Whether a mail server has rejected the account's address. Until it is changed or confirmed again, it only gets
    /// the emails that the account requests.
    pub undeliverable: bool,
    /// The followed creators whose emails the account has unsubscribed from. Following one again subscribes.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub unsubscribed_from: Vec<String>,
    /// `true` after the mail relay has reported an unsubscription or a complaint. Following then subscribes to nothing,
    /// until the account turns these emails on again with `PUT /v1/me/channels`.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub news_suppressed: bool,
}

impl EmailStatus {
    pub fn new(receipts: bool, undeliverable: bool) -> Self {
        EmailStatus { receipts, undeliverable, unsubscribed_from: Vec::new(), news_suppressed: false }
    }
}

/// The emails that a link unsubscribes from. Its token is the account's, followed by the name of the list.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum MailingList<'a> {
    All,
    /// The news of the creator with this id.
    Creator(&'a str),
    /// What becomes of the draws that the account has entered.
    Draws,
}

impl<'a> MailingList<'a> {
    /// The length of an account's token, which may itself contain hyphens.
    const ACCOUNT_TOKEN_LENGTH: usize = 48;

    /// The token that leaves this list. The name needs no signature, since the account's token alone leaves all lists.
    pub fn token(self, account_token: &str) -> String {
        match self {
            MailingList::All => account_token.to_owned(),
            MailingList::Creator(id) => format!("{account_token}-{id}"),
            MailingList::Draws => format!("{account_token}-draws"),
        }
    }

    /// The account's token and the list. Neither is validated.
    pub fn split(token: &'a str) -> (&'a str, Self) {
        let (account_token, rest) = token.split_at_checked(Self::ACCOUNT_TOKEN_LENGTH).unwrap_or((token, ""));
        match rest.strip_prefix('-') {
            Some("draws") => (account_token, MailingList::Draws),
            Some(id) => (account_token, MailingList::Creator(id)),
            None => (token, MailingList::All),
        }
    }
}

/// `PUT /v1/me/push_subscriptions`: a browser's `PushSubscription` as JSON.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct PushSubscription {
    /// `https://…`, at most 1,024 bytes, at a public address.
    #[schema(max_length = 1_024)]
    pub endpoint: String,
    /// Ignored: the push service says when a subscription has ended.
    #[serde(default)]
    pub expiration_time: Option<f64>,
    pub keys: PushKeys,
}

/// A push subscription of a browser.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PushDevice {
    /// The endpoint of the browser's `PushSubscription`.
    pub endpoint: String,
    #[schema(value_type = String, format = DateTime)]
    pub added_at: Time,
}

/// The keys that encrypt push messages for a browser (RFC 8291), base64url without padding.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PushKeys {
    /// The public key of the browser, 65 bytes.
    #[schema(min_length = 87, max_length = 87)]
    pub p256dh: String,
    /// 16 bytes.
    #[schema(min_length = 22, max_length = 22)]
    pub auth: String,
}

/// `GET /v1/push_key`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PushKey {
    /// For `applicationServerKey`.
    pub key: String,
}

/// `POST /v1/me/push_subscriptions/test`: the result for one device.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PushTest {
    /// The host of the push service.
    pub service: String,
    pub delivered: bool,
    pub detail: String,
}

/// `POST /v1/me/invitations`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct InvitePeople {
    /// Email addresses, at most 1,000.
    #[schema(max_items = 1_000)]
    pub people: Vec<String>,
}

/// The result of inviting a list of people. An entry that failed does not affect the others.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PeopleInvited {
    pub invited: u32,
    /// People who were invited before, already follow, or must not be invited.
    pub known: u32,
    /// People whom the list marks as unsubscribed.
    pub skipped: u32,
    /// At most 1,000, the first ones.
    pub failed: Vec<InvitationError>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(inline, nullable = false)]
    pub sheet: Option<SheetRead>,
}

/// A person who was not invited.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct InvitationError {
    /// As in `line 7` of a table, or `entry 7` of a list.
    #[schema(example = "line 7")]
    pub place: String,
    pub detail: String,
}

/// `GET /v1/me/invitations`: how many people a creator has invited, and their responses.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct InvitationCounts {
    pub asked: u64,
    pub accepted: u64,
    pub declined: u64,
}

/// `GET /v1/invitations/{id}`: an invitation to follow a creator.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Invitation {
    /// `usr_…`
    pub creator_id: String,
    /// The creator's name.
    pub creator: String,
    /// The recipient's email address.
    pub email: String,
    /// Whether a name is needed to accept: the address has no account yet.
    pub needs_name: bool,
}

/// `PUT /v1/invitations/{id}`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AnswerInvitation {
    /// `true` follows the creator, `false` ends all invitations to this address, of every creator.
    pub accept: bool,
    /// 1 to 200 characters, if the address has no account yet. Others see it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(min_length = 1, max_length = 200, example = "Ada")]
    pub display_name: Option<String>,
}

/// `GET /v1/drops/{id}/alerts`: how many followers were notified of a drop, for each type and channel.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct AlertCounts {
    /// `published`, `reminder`, `opening` or `sold_out`. A reminder is counted anew when a waiting room opens.
    #[serde(rename = "type")]
    pub kind: String,
    /// `mail` or `push`.
    pub channel: String,
    pub sent: u64,
    pub failed: u64,
    /// The result is not known, as for a push notification that is still being retried.
    pub unknown: u64,
    /// Whether all followers have been processed.
    pub done: bool,
}

/// `GET /v1/admin/mail`: a mail to one person, without its text.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct AdminMail {
    /// `msg_…`
    pub id: String,
    /// As in `receipt`.
    #[serde(rename = "type")]
    pub kind: String,
    pub state: MailState,
    /// `usr_…`: the recipient; for an invitation, the inviting creator.
    pub account_id: String,
    /// That account's current email address. Absent if the email goes to another one, as an invitation does.
    pub to: Option<String>,
    /// `ord_…`, if it is about an order.
    pub order_id: Option<String>,
    /// How many times it was tried.
    pub tries: u32,
    #[schema(value_type = String, format = DateTime)]
    pub created_at: Time,
    /// Absent if it will not be tried again.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub next_try_at: Option<Time>,
    /// The relay's last response.
    pub answer: Option<String>,
}

/// The status of an email.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum MailState {
    /// It will be tried, or tried again.
    Pending,
    /// It is being handed to the relay.
    Sending,
    /// The relay accepted it.
    Sent,
    /// It was rejected, its address is blocked, or two days of attempts have failed.
    Failed,
    /// It was no longer needed, for example because the offer was accepted.
    Dropped,
}

/// `GET /v1/admin/mail/undelivered`: the emails that wait or have failed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct UndeliveredMail {
    /// Those that an operator can mend come first.
    pub causes: Vec<MailCause>,
    /// `false` if there are thousands, of which only some were counted.
    pub complete: bool,
}

/// The emails that have not arrived for one reason.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct MailCause {
    /// The relay's status codes, or `no_response`, `not_composed`, `wrong_address`, `full_mailbox` or `queued`.
    #[schema(example = "451-4.3.0")]
    pub id: String,
    /// In English.
    pub title: String,
    pub count: u64,
    /// How many of them are not tried again unless they are resent.
    pub failed: u64,
    /// Whether resending them has an effect. Those that are queued are sent as soon as possible anyway.
    pub can_resend: bool,
    /// The newest ten.
    pub emails: Vec<AdminMail>,
}

/// `POST /v1/admin/mail/undelivered/{cause}/resend`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct MailResent {
    /// How many emails are sent again; 0 if none has this cause any more.
    pub count: u64,
}

/// Which mails are listed.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
pub struct ListMail {
    /// All when absent.
    #[param(inline)]
    pub state: Option<MailState>,
    /// The page size, 1 to 100; 20 when absent. A page may have fewer although there is a next one.
    #[param(minimum = 1, maximum = 100, default = 20)]
    pub limit: Option<u32>,
    /// The `next_cursor` of the previous page; the first page when absent.
    pub cursor: Option<String>,
}

/// `POST /v1/admin/mail/test`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct TestMail {
    /// The recipient's email address.
    #[schema(max_length = 254, format = Email)]
    pub to: String,
}

/// The result of a test email.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct MailTested {
    pub accepted: bool,
    /// The relay's response, or why there was none.
    pub answer: String,
}

/// `GET /v1/outbox`, in a demo: an email that was not sent. Also the content of its file.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct OutboxMail {
    pub id: String,
    pub to: String,
    pub subject: String,
    pub text: String,
    /// The path of the page behind its button, which every node has.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "/code")]
    pub link: Option<String>,
    #[schema(value_type = String, format = DateTime)]
    pub sent_at: Time,
}

/// A password must not reach a log line.
impl fmt::Debug for NewPassword {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("NewPassword").finish_non_exhaustive()
    }
}

/// Nor must a code.
impl fmt::Debug for SignInByCode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("SignInByCode").field("email", &self.email).finish_non_exhaustive()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn passwords_and_codes_are_not_printed() {
        let (email, code) = ("ada@example.com".to_owned(), "204815".to_owned());
        assert!(!format!("{:?}", SignInByCode { email, code }).contains("204815"));
        assert!(!format!("{:?}", NewPassword { new_password: "secret words".to_owned() }).contains("secret"));
    }

    #[test]
    fn the_subscription_of_a_browser_is_read() {
        let json = r#"{"endpoint":"https://push.example/1","expirationTime":null,"keys":{"p256dh":"BA","auth":"AA"}}"#;
        let subscription: PushSubscription = serde_json::from_str(json).expect("as browsers write it");
        assert_eq!((subscription.expiration_time, subscription.keys.auth.as_str()), (None, "AA"));
        assert_eq!(serde_json::to_string(&subscription).ok().as_deref(), Some(json));
    }
}
