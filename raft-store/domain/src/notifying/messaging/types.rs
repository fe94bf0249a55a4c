//! Stored rows, their limits, and what people hear of.

use std::fmt;

use minicbor::{Decode, Encode};

use crate::notifying::notifications::Reason;
use crate::people::accounts::{Account, FORMER_EMAIL_MS};
use crate::selling::drops::Drop;
use crate::selling::shipping::SealedAddress;
use crate::{
    AccountId, DAY_MS, DropId, Entry, FatalError, Feature, InvitationId, MailId, MessageId, OrderId, ReportId,
    Timestamp, View,
};

/// The maximum number of mails, broadcasts, results and invitations in one command, each.
pub const BATCH_MAX: usize = 250;
/// The longest answer of a relay, in bytes.
pub const ANSWER_MAX: usize = 200;
/// The maximum number of devices of an account.
pub const DEVICES_MAX: usize = 10;
/// The longest endpoint of a device, in bytes.
pub const ENDPOINT_MAX: usize = 1_024;
/// How often a code may be guessed.
pub const CODE_GUESSES: u32 = 5;
/// The maximum number of tries of a mail. Since state version 4, a mail that is younger than [`TRIES_MS`] gets more.
pub const TRIES_MAX: u32 = 10;
/// A relay that refuses the shop's account is asked often, and that must not use up the tries of a mail.
pub const TRIES_MS: u64 = 2 * DAY_MS;
/// A mail that is `Sending` for this long is sent again, unless the leader itself is still sending it.
pub const SENDING_MS: u64 = 15_000;
/// A mail that has failed again after so many wakes fails for a reason of its own, such as a mistyped domain.
pub const WAKES_MAX: u32 = 3;
/// The [urgency](Mail::urgency) of the mail about an offer.
pub const OFFER_URGENCY: u8 = 5;
/// The maximum number of accounts that one wake unblocks.
pub const WAKE_ACCOUNTS_MAX: usize = 4;
/// The maximum number of ranges of one channel of a broadcast that are taken at a time.
pub const RANGES_MAX: usize = 64;
/// The maximum number of people that a creator may invite, ever.
pub const INVITATIONS_MAX: u64 = 100_000;
/// The retention of emails.
pub const RETENTION_MS: u64 = 30 * DAY_MS;
/// A reminder that is older than this when the drop opens was about another day, unless it began early on purpose.
const REMINDED_MS: u64 = 2 * DAY_MS;

/// What people hear of. The numbers are stored; they are also the bits of [`Channels`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode)]
#[cbor(index_only)]
pub enum Kind {
    #[n(0)]
    VerifyEmail,
    #[n(1)]
    ResetPassword,
    #[n(2)]
    SignInCode,
    #[n(3)]
    WaitlistOffer,
    #[n(4)]
    Receipt,
    #[n(5)]
    Shipped,
    #[n(6)]
    Refunded,
    /// A drop is live.
    #[n(7)]
    Opening,
    /// It opens tomorrow.
    #[n(8)]
    Reminder,
    /// Only by push: it replaces `Opening` on the screen.
    #[n(9)]
    SoldOut,
    #[n(10)]
    Invitation,
    /// To an address that an account wants to have.
    #[n(11)]
    NewEmail,
    /// To the address that it had before.
    #[n(12)]
    EmailChanged,
    /// A way in without the second factor, which is lost.
    #[n(13)]
    LostFactor,
    /// Passkeys or the second factor are others than before.
    #[n(14)]
    SignInChanged,
    /// What becomes of a draw, for its entrants. The number is also that of the bit and in keys.
    #[n(15)]
    Draw = 15,
    /// To a creator: what was taken down, why, and how to object.
    #[n(16)]
    Takedown,
    #[n(17)]
    Restored,
    /// An application to sell was approved or declined.
    #[n(18)]
    SellerDecision,
    /// A creator's account at the gateway cannot take payments, or lacks the funds for refunds.
    #[n(19)]
    PaymentAccount,
    /// To the sender of an abuse report.
    #[n(20)]
    ReportReceived,
    #[n(21)]
    ReportDecided,
    /// The acknowledgement of a withdrawal notice, to the buyer. It has no order if the notice names no purchase.
    #[n(22)]
    WithdrawalReceived,
    /// To the creator.
    #[n(23)]
    OrderWithdrawn,
    /// To the creator.
    #[n(24)]
    WithdrawalRevoked,
    /// To the creator: a drop has its first paid order.
    #[n(25)]
    FirstSale,
    /// To the creator: all units of a drop are paid for.
    #[n(26)]
    AllSold,
    /// To the creator: orders of a drop should be shipped by now.
    #[n(27)]
    ShipmentsDue,
    /// To the buyer: a shipment was corrected or undone.
    #[n(28)]
    ShipmentChanged,
    /// To the buyer: the seller has corrected the shipping address.
    #[n(29)]
    AddressCorrected,
    /// To the buyer: the order ships later than promised.
    #[n(30)]
    Delayed,
    /// To a waiter: what they wait for is sold in another drop.
    #[n(31)]
    Rerun,
    /// To the creator: a dispute was opened, won or lost.
    #[n(32)]
    Dispute,
    /// To the creator: an operator has recorded a payout.
    #[n(33)]
    Payout,
    /// To a buyer: their place, hold or pickup has ended or moved, for the mail's [`Reason`].
    #[n(34)]
    Update,
    /// To the buyer: the seller has swapped units for another item.
    #[n(35)]
    Swapped,
    /// A drop was published, and opens later.
    #[n(40)]
    Published = 40,
    /// A drop opens, or its draw closes, at another time than followers were told.
    #[n(41)]
    Correction = 41,
    /// To the creator: the offers of an item keep ending unpaid.
    #[n(45)]
    OffersUnpaid = 45,
    /// To the creator: all pickup times of a drop are full.
    #[n(46)]
    FullyBooked = 46,
    /// To the buyer: a payment that they approved after it was cancelled is refunded.
    #[n(47)]
    LateRefund = 47,
    /// What a creator has written to followers or buyers.
    #[n(50)]
    Message = 50,
}

impl Kind {
    /// By number.
    pub const ALL: [Kind; 42] = [
        Kind::VerifyEmail,
        Kind::ResetPassword,
        Kind::SignInCode,
        Kind::WaitlistOffer,
        Kind::Receipt,
        Kind::Shipped,
        Kind::Refunded,
        Kind::Opening,
        Kind::Reminder,
        Kind::SoldOut,
        Kind::Invitation,
        Kind::NewEmail,
        Kind::EmailChanged,
        Kind::LostFactor,
        Kind::SignInChanged,
        Kind::Draw,
        Kind::Takedown,
        Kind::Restored,
        Kind::SellerDecision,
        Kind::PaymentAccount,
        Kind::ReportReceived,
        Kind::ReportDecided,
        Kind::WithdrawalReceived,
        Kind::OrderWithdrawn,
        Kind::WithdrawalRevoked,
        Kind::FirstSale,
        Kind::AllSold,
        Kind::ShipmentsDue,
        Kind::ShipmentChanged,
        Kind::AddressCorrected,
        Kind::Delayed,
        Kind::Rerun,
        Kind::Dispute,
        Kind::Payout,
        Kind::Update,
        Kind::Swapped,
        Kind::Published,
        Kind::Correction,
        Kind::OffersUnpaid,
        Kind::FullyBooked,
        Kind::LateRefund,
        Kind::Message,
    ];

    /// The values of [`Mail::urgency`] in the order of sending. They are stored, so a new one cannot renumber the others.
    pub const URGENCIES: [u8; 7] = [0, 5, 1, 2, 4, 6, 3];

    pub const fn name(self) -> &'static str {
        match self {
            Kind::VerifyEmail => "verify_email",
            Kind::ResetPassword => "reset_password",
            Kind::SignInCode => "sign_in_code",
            Kind::WaitlistOffer => "waitlist_offer",
            Kind::Receipt => "receipt",
            Kind::Shipped => "shipped",
            Kind::Delayed => "delayed",
            Kind::Rerun => "rerun",
            Kind::ShipmentChanged => "shipment_changed",
            Kind::AddressCorrected => "address_corrected",
            Kind::Swapped => "swapped",
            Kind::Refunded => "refunded",
            Kind::LateRefund => "late_refund",
            Kind::Opening => "opening",
            Kind::Reminder => "reminder",
            Kind::Published => "published",
            Kind::SoldOut => "sold_out",
            Kind::Invitation => "invitation",
            Kind::NewEmail => "new_email",
            Kind::EmailChanged => "email_changed",
            Kind::LostFactor => "lost_second_factor",
            Kind::SignInChanged => "sign_in_changed",
            Kind::Draw => "draw",
            Kind::PaymentAccount => "payment_account",
            Kind::Dispute => "dispute",
            Kind::Payout => "payout",
            Kind::Message => "message",
            Kind::Update => "update",
            Kind::Takedown => "takedown",
            Kind::Restored => "takedown_lifted",
            Kind::SellerDecision => "seller_decision",
            Kind::ReportReceived => "report_received",
            Kind::ReportDecided => "report_decided",
            Kind::WithdrawalReceived => "withdrawal_received",
            Kind::OrderWithdrawn => "order_withdrawn",
            Kind::WithdrawalRevoked => "withdrawal_revoked",
            Kind::FirstSale => "first_sale",
            Kind::AllSold => "all_sold",
            Kind::ShipmentsDue => "shipments_due",
            Kind::OffersUnpaid => "offers_unpaid",
            Kind::FullyBooked => "fully_booked",
            Kind::Correction => "correction",
        }
    }

    /// Whether a person asks for it, and it has what that person needs: a link or a code.
    pub const fn is_on_request(self) -> bool {
        matches!(self, Kind::VerifyEmail | Kind::ResetPassword | Kind::SignInCode | Kind::NewEmail | Kind::LostFactor)
    }

    /// What is sent first: 0 for what a person waits for or must hear of at once, 1 for offers and for new accounts, of
    /// which there can be thousands before a drop, 2 for orders, 4 for what all buyers of a drop hear at once, and 3
    /// for news and invitations.
    pub const fn urgency(self) -> u8 {
        match self {
            Kind::ResetPassword | Kind::SignInCode | Kind::NewEmail | Kind::LostFactor => 0,
            Kind::EmailChanged | Kind::SignInChanged => 0,
            Kind::PaymentAccount | Kind::Dispute | Kind::Payout => 1,
            Kind::Delayed | Kind::Update => 4,
            Kind::Rerun | Kind::Published | Kind::Correction => 3,
            Kind::FirstSale | Kind::AllSold | Kind::ShipmentsDue | Kind::OffersUnpaid | Kind::FullyBooked => 1,
            Kind::VerifyEmail | Kind::WaitlistOffer => 1,
            Kind::Takedown | Kind::Restored | Kind::SellerDecision => 1,
            Kind::Receipt | Kind::Shipped | Kind::Refunded | Kind::LateRefund => 2,
            Kind::WithdrawalReceived | Kind::OrderWithdrawn | Kind::WithdrawalRevoked => 2,
            Kind::ShipmentChanged | Kind::AddressCorrected | Kind::Swapped => 2,
            Kind::ReportReceived | Kind::ReportDecided => 2,
            Kind::Opening | Kind::Reminder | Kind::SoldOut | Kind::Invitation | Kind::Draw | Kind::Message => 3,
        }
    }

    /// Whether it is about the access to an account. Its owner cannot go on without it, so it also goes to a blocked address.
    pub const fn is_about_access(self) -> bool {
        self.is_on_request() || matches!(self, Kind::EmailChanged | Kind::SignInChanged)
    }

    /// How long the link or the code in a mail is valid, if it ends.
    pub const fn lifetime_ms(self) -> Option<u64> {
        match self {
            Kind::VerifyEmail => Some(7 * 86_400_000),
            Kind::ResetPassword => Some(3_600_000),
            Kind::SignInCode => Some(600_000),
            Kind::NewEmail | Kind::LostFactor => Some(3_600_000),
            Kind::EmailChanged => Some(FORMER_EMAIL_MS),
            _ => None,
        }
    }

    /// Whether the link or the code in a mail opens the account.
    pub fn lets_in(self) -> bool {
        matches!(self, Kind::ResetPassword | Kind::SignInCode | Kind::LostFactor)
    }

    /// Whether an account can switch it off.
    pub fn is_optional(self, channel: Channel) -> bool {
        match channel {
            Channel::Mail => (Kind::WaitlistOffer..=Kind::Reminder).contains(&self) || self == Kind::Draw,
            Channel::Push => (Kind::Opening..=Kind::SoldOut).contains(&self),
        }
    }

    /// Whether it is one broadcast, and not a mail to each.
    pub(super) fn is_broadcast(self) -> bool {
        (Kind::Opening..=Kind::SoldOut).contains(&self)
            || matches!(self, Kind::Draw | Kind::Published | Kind::Correction | Kind::Message)
    }

    /// Kinds from 32 on have none, so they cannot be switched off.
    pub(super) const fn bit(self) -> u32 {
        1u32.unbounded_shl(self as u32)
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
#[cbor(index_only)]
pub enum Channel {
    #[n(0)]
    Mail,
    #[n(1)]
    Push,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
#[cbor(index_only)]
pub enum MailState {
    #[n(0)]
    Pending,
    #[n(1)]
    Sending,
    /// The relay took it.
    #[n(2)]
    Sent,
    /// Refused, or tried often enough.
    #[n(3)]
    Failed,
    /// The result of a try whose response was lost. Only state versions before 10 store it.
    #[n(4)]
    Unknown,
    /// There was nothing left to say, as for an offer that was taken.
    #[n(5)]
    Dropped,
}

/// A mail to one person. Its text is made when it is sent.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Mail {
    #[n(0)]
    pub id: MailId,
    #[n(1)]
    pub kind: Kind,
    /// The recipient; for an invitation the creator who asks.
    #[n(2)]
    pub account_id: AccountId,
    #[n(3)]
    pub order_id: Option<OrderId>,
    #[n(4)]
    pub invitation_id: Option<InvitationId>,
    #[n(5)]
    pub state: MailState,
    /// The number of tries that were begun.
    #[n(6)]
    pub tries: u32,
    /// Pending: the next try. Sending: when its result counts as lost. Absent otherwise.
    #[n(7)]
    pub due_at: Option<Timestamp>,
    #[n(8)]
    pub created_at: Timestamp,
    /// What the relay said last.
    #[n(9)]
    pub answer: Option<String>,
    /// What a mail about a takedown is about, or the drop of deferred news.
    #[n(10)]
    pub subject: Option<crate::people::sellers::Subject>,
    /// The abuse report that has the recipient's address. `account_id` is zero then.
    #[n(11)]
    pub report_id: Option<ReportId>,
    /// What a [`Kind::Update`] says.
    #[n(12)]
    pub reason: Option<Reason>,
    /// Present for an offer, which may last only minutes.
    #[n(13)]
    pub goes_first: Option<bool>,
    /// What a [`Kind::Message`] delivers. It has an order only if its recipient waits for goods.
    #[n(14)]
    pub message_id: Option<MessageId>,
    /// How often it was made due because the relay had accepted another mail.
    #[n(15)]
    pub wakes: Option<u32>,
}

impl Mail {
    /// That of its kind, but 5 for offers, which only codes pass, and 6 for bulk updates, which pass only news.
    pub fn urgency(&self) -> u8 {
        match self.kind {
            _ if self.goes_first.is_some() => OFFER_URGENCY,
            Kind::Update if self.is_bulk() => 6,
            Kind::Message if !self.is_bulk() => Kind::Delayed.urgency(),
            kind => kind.urgency(),
        }
    }

    /// Whether it may go to so many people that it must leave the relay's quota to codes, offers and receipts.
    pub fn is_bulk(&self) -> bool {
        if self.kind == Kind::Message {
            return self.order_id.is_none();
        }
        let is_about_order = |reason: Reason| reason == Reason::HoldCancelled || reason.is_about_pickup();
        let is_update = self.reason.is_some_and(|reason| !is_about_order(reason));
        self.kind == Kind::Invitation || self.kind.is_broadcast() || is_update
    }

    /// Whether it goes to the current address of its account. The account of an invitation is the creator's, an abuse
    /// report has an address of its own, and the others go to the account's next or former address.
    pub fn goes_to_own_address(&self) -> bool {
        !matches!(self.kind, Kind::Invitation | Kind::NewEmail | Kind::EmailChanged) && self.report_id.is_none()
    }

    /// Whether it has kept failing while the relay accepted others.
    pub fn fails_alone(&self) -> bool {
        self.wakes.unwrap_or(0) >= WAKES_MAX
    }

    /// A mail that is due at once.
    pub(super) fn new(entry: &Entry, id: MailId, kind: Kind, account_id: AccountId) -> Mail {
        Mail {
            id,
            kind,
            account_id,
            order_id: None,
            invitation_id: None,
            report_id: None,
            subject: None,
            reason: None,
            goes_first: None,
            message_id: None,
            wakes: None,
            state: MailState::Pending,
            tries: 0,
            due_at: Some(entry.now),
            created_at: entry.now,
            answer: None,
        }
    }
}

/// The stored row with the cursor.
#[derive(Debug, Encode, Decode)]
pub(super) struct Cursor {
    #[n(0)]
    pub through: u64,
}

/// Secrets of the cluster. The first ones in the log stay for good: devices are subscribed with the public half.
#[derive(Clone, PartialEq, Eq, Encode, Decode)]
pub struct Keys {
    /// P-256, PKCS#8: signs pushes (VAPID, RFC 8292).
    #[cbor(n(0), with = "minicbor::bytes")]
    pub push: Vec<u8>,
    /// Authenticates links that can do little. Those that open an account have a random secret, since an old backup has
    /// this key.
    #[cbor(n(1), with = "minicbor::bytes")]
    pub links: [u8; 32],
    /// See [`Keys::signing_secret`].
    #[cbor(n(2), with = "minicbor::bytes")]
    pub replacement: Option<[u8; 32]>,
}

impl Keys {
    /// The secret of statements, and of links that confirm an email address. It can be replaced, unlike `links`, on which
    /// stored aliases, invitations and the unsubscribe links in old emails depend.
    pub fn signing_secret(&self) -> &[u8; 32] {
        self.replacement.as_ref().unwrap_or(&self.links)
    }
}

/// The keys must not be logged.
impl fmt::Debug for Keys {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Keys(..)")
    }
}

/// The requests of an account for mails of one kind, and what the last one opens.
#[derive(Clone, PartialEq, Eq, Encode, Decode)]
pub struct Requests {
    #[n(0)]
    pub day: u32,
    /// On that day.
    #[n(1)]
    pub count: u32,
    #[n(2)]
    pub last_at: Timestamp,
    #[cbor(n(3), with = "minicbor::bytes")]
    pub secret: [u8; 16],
    #[n(4)]
    pub guesses_left: u32,
    /// With any other one the secret has ended.
    #[n(5)]
    pub session_epoch: Option<u64>,
    /// The address that the account wants to have: for [`Kind::NewEmail`].
    #[n(6)]
    pub email: Option<String>,
    /// The address that the secret was mailed to, for those that let somebody in. Once the account has another one, they
    /// are in the mailbox of a stranger, if the former address was a typing error.
    #[n(7)]
    pub sent_to: Option<String>,
    /// Those of that day, for a sign-in code.
    #[n(8)]
    pub senders: Option<Vec<super::Sender>>,
    /// Present if wrong guesses have used up `guesses_left`. The code still serves the networks that have not made them.
    #[n(9)]
    pub is_exhausted: Option<bool>,
}

impl Requests {
    /// Whether its secret opens the account now: within the lifetime, with the same address and epoch, and with a guess
    /// left.
    pub fn is_valid(&self, kind: Kind, account: &Account, now: Timestamp) -> bool {
        let is_alive = kind.lifetime_ms().is_some_and(|lifetime_ms| now.since_ms(self.last_at) < lifetime_ms);
        let has_address = self.sent_to.as_ref().is_none_or(|address| account.has_address(address));
        let has_guesses = self.guesses_left > 0 || self.is_exhausted.is_some();
        is_alive && has_address && self.session_epoch == account.session_epoch && has_guesses
    }

    /// The secret as six digits: its first eight bytes modulo a million.
    pub fn code(&self) -> u32 {
        let first_bytes = u128::from_be_bytes(self.secret) >> 64;
        (first_bytes % 1_000_000) as u32
    }
}

/// The secret must not be logged.
impl fmt::Debug for Requests {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Requests").field("count", &self.count).field("last_at", &self.last_at).finish_non_exhaustive()
    }
}

/// How an account is reached. Absent until something differs from the default.
#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode)]
pub struct Channels {
    /// A bit for each [`Kind`] that is switched off.
    #[n(0)]
    pub mail_off: u32,
    #[n(1)]
    pub push_off: u32,
    /// Oldest first.
    #[n(2)]
    pub devices: Vec<Device>,
}

impl Channels {
    pub fn wants(&self, channel: Channel, kind: Kind) -> bool {
        let off = match channel {
            Channel::Mail => self.mail_off,
            Channel::Push => self.push_off,
        };
        let kind = match kind {
            // One setting covers all news of drops that are still to open, so those who have unsubscribed stay so.
            Kind::Published | Kind::Correction => Kind::Reminder,
            Kind::FullyBooked => Kind::AllSold,
            other => other,
        };
        off & kind.bit() == 0
    }
}

/// A browser that takes pushes (RFC 8030), and the keys for them (RFC 8291).
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Device {
    #[n(0)]
    pub endpoint: String,
    #[cbor(n(1), with = "minicbor::bytes")]
    pub p256dh: [u8; 65],
    #[cbor(n(2), with = "minicbor::bytes")]
    pub auth: [u8; 16],
    #[n(3)]
    pub added_at: Timestamp,
}

impl Device {
    /// The first bytes of the endpoint's BLAKE3 hash.
    pub fn id(&self) -> [u8; 8] {
        blake3::hash(self.endpoint.as_bytes()).as_bytes()[..8].try_into().expect("8 of 32 bytes")
    }
}

/// One message for all followers of a creator, or for all entrants of a draw. One for each drop and kind, ever; only that
/// of a draw begins anew when there is more to say, a reminder once it is outdated, and a correction with each move.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Broadcast {
    /// For [`Kind::Message`], what [`MessageId::broadcast`] returns.
    #[n(0)]
    pub drop_id: DropId,
    #[n(1)]
    pub kind: Kind,
    #[n(2)]
    pub creator_id: AccountId,
    /// A correction that closely follows another has a time in the future, and waits for it.
    #[n(3)]
    pub created_at: Timestamp,
    #[n(4)]
    pub mail: Progress,
    #[n(5)]
    pub push: Progress,
    /// It begins behind this follower, and wraps around.
    #[n(6)]
    pub starts_after: Option<AccountId>,
    /// For a reminder: the start that its drop had when it began.
    #[n(7)]
    pub reminds_of: Option<Timestamp>,
    #[n(8)]
    pub cutoff: Option<Cutoff>,
}

/// The news was outdated before each follower had their turn for a mail.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub struct Cutoff {
    /// The number of the creator's followers at that time.
    #[n(0)]
    pub followers: u64,
    /// Whether the daily quota was holding the mails back.
    #[n(1)]
    pub by_quota: bool,
}

impl Broadcast {
    /// The message of a creator that it delivers, if it is not about a drop.
    pub fn message_id(&self) -> Option<MessageId> {
        (self.kind == Kind::Message).then(|| MessageId::from_bytes(self.drop_id.bytes()))
    }

    /// The id of its mail to one person in the mail queue. A broadcast that begins anew has other ones.
    pub fn mail_id(&self, recipient: AccountId) -> MailId {
        MailId::of_news(self.created_at, self.drop_id, self.kind as u8, recipient)
    }

    pub fn progress(&self, channel: Channel) -> &Progress {
        match channel {
            Channel::Mail => &self.mail,
            Channel::Push => &self.push,
        }
    }

    pub(super) fn progress_mut(&mut self, channel: Channel) -> &mut Progress {
        match channel {
            Channel::Mail => &mut self.mail,
            Channel::Push => &mut self.push,
        }
    }

    /// Whether it is a reminder of an earlier start: the drop, which opens at `starts_at`, was moved by more than a day.
    pub fn is_of_earlier_start(&self, starts_at: Timestamp) -> bool {
        let has_moved = self.reminds_of.is_none_or(|planned| starts_at.since_ms(planned) > DAY_MS);
        self.kind == Kind::Reminder && has_moved && starts_at.since_ms(self.created_at) > REMINDED_MS
    }

    /// Whether it is a reminder that another one replaces: that of a new day, or since state version 6 that of the waiting
    /// room, which has opened since.
    pub fn is_outdated(&self, view: &dyn View, drop: &Drop, now: Timestamp) -> Result<bool, FatalError> {
        let has_room_opened = drop.has_room() && self.created_at < drop.room_opens_at() && drop.room_opens_at() <= now;
        Ok(self.is_of_earlier_start(drop.starts_at)
            || self.kind == Kind::Reminder && has_room_opened && Feature::PublicationNews.is_active(view)?)
    }

    /// Whether followers are left to be taken, or ranges to be reported.
    pub(crate) fn is_open(&self) -> bool {
        [&self.mail, &self.push].iter().any(|progress| !progress.is_complete || !progress.ranges.is_empty())
    }
}

/// How far a broadcast has come on one channel.
#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode)]
pub struct Progress {
    /// Followers up to here were taken, in the order of [`super::audience`], or entrants, in that of their
    /// aliases.
    #[n(0)]
    pub after: Option<AccountId>,
    /// No follower is left to be taken.
    #[n(1)]
    pub is_complete: bool,
    /// Taken, and not reported yet.
    #[n(2)]
    pub ranges: Vec<TakenRange>,
    #[n(3)]
    pub sent: u64,
    #[n(4)]
    pub failed: u64,
    #[n(5)]
    pub unknown: u64,
}

/// Followers that a node is sending to.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct TakenRange {
    #[n(0)]
    pub node: u64,
    #[n(1)]
    pub after: Option<AccountId>,
    /// Inclusive; absent for the last range.
    #[n(2)]
    pub through: Option<AccountId>,
    #[n(3)]
    pub recipients: u32,
}

/// What a creator asks a person who may have no account.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Invitation {
    #[n(0)]
    pub creator_id: AccountId,
    /// Stands for the person, the same for all creators: see [`super::may_invite`].
    #[n(1)]
    pub anyone: InvitationId,
    /// The sealed address of mail; empty once it was answered.
    #[n(2)]
    pub address: SealedAddress,
    #[n(3)]
    pub status: InvitationStatus,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
#[cbor(index_only)]
pub enum InvitationStatus {
    #[n(0)]
    Open,
    #[n(1)]
    Accepted,
    #[n(2)]
    Declined,
}

/// The invitations of a creator.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Encode, Decode)]
pub struct InvitationCounts {
    #[n(0)]
    pub asked: u64,
    #[n(1)]
    pub accepted: u64,
    #[n(2)]
    pub declined: u64,
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;
    use crate::storage::codec;

    #[test]
    fn kinds_are_listed_by_number_with_unique_names() {
        assert!(Kind::ALL.is_sorted_by(|one, next| one < next));
        assert!(
            Kind::ALL.iter().all(|kind| codec::encode(kind) == codec::encode(&(*kind as u8))),
            "keys and bits have the same number"
        );
        assert_eq!(Kind::ALL.iter().map(|kind| kind.name()).collect::<BTreeSet<_>>().len(), Kind::ALL.len());
    }

    #[test]
    fn only_news_and_mails_about_orders_can_be_switched_off() {
        let optional = |channel| -> Vec<_> { Kind::ALL.into_iter().filter(|kind| kind.is_optional(channel)).collect() };
        assert_eq!(optional(Channel::Mail), [&Kind::ALL[3..=8], &[Kind::Draw]].concat());
        assert_eq!(optional(Channel::Push), Kind::ALL[7..=9]);
        let channels = Channels { mail_off: 1 << 7, ..Channels::default() };
        assert!(!channels.wants(Channel::Mail, Kind::Opening) && channels.wants(Channel::Push, Kind::Opening));
        assert!(channels.wants(Channel::Mail, Kind::Reminder));
        let unsubscribed = Channels { mail_off: Kind::Reminder.bit(), ..Channels::default() };
        assert!(channels.wants(Channel::Mail, Kind::Published) && !unsubscribed.wants(Channel::Mail, Kind::Published));
    }

    #[test]
    fn secrets_are_not_in_debug_output() {
        let (day, count, last_at, secret, guesses_left) = (1, 2, Timestamp(3), [77; 16], 4);
        let requests = Requests {
            day,
            count,
            last_at,
            secret,
            guesses_left,
            session_epoch: None,
            email: None,
            sent_to: None,
            senders: None,
            is_exhausted: None,
        };
        let keys = Keys { push: vec![77; 99], links: [77; 32], replacement: None };
        assert!(!format!("{requests:?} {keys:?}").contains("77"));
        assert_eq!(
            Requests { secret: [0, 0, 0, 0, 0, 0x1e, 0x84, 0x87, 9, 9, 9, 9, 9, 9, 9, 9], ..requests }.code(),
            7
        );
    }
}
