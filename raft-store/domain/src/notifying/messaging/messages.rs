//! The messages of this module: commands, replies and rejections. It has no events, since programs have those of the
//! other modules.

use std::fmt;

use minicbor::{Decode, Encode};

use super::{Channel, Channels, Keys, Kind, Mail, MailState};
use crate::foundation::typed::replies;
use crate::people::accounts;
use crate::selling::shipping::SealedAddress;
use crate::{AccountId, DropId, InvitationId, MailId, MessageId, OrderId};

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Command {
    /// The first ones stay.
    #[n(0)]
    AddKeys(#[n(0)] Keys),
    #[n(1)]
    RequestMail(#[n(0)] RequestMail),
    #[n(2)]
    Enqueue(#[n(0)] Enqueue),
    #[n(3)]
    RecordMail(#[n(0)] RecordMail),
    #[n(4)]
    Resend(#[n(0)] Resend),
    #[n(5)]
    Advance(#[n(0)] Advance),
    #[n(6)]
    MarkUnreachable(#[n(0)] MarkUnreachable),
    #[n(7)]
    SetChannels(#[n(0)] SetChannels),
    #[n(8)]
    AddDevice(#[n(0)] AddDevice),
    #[n(9)]
    RemoveDevices(#[n(0)] RemoveDevices),
    #[n(10)]
    SignInByCode(#[n(0)] SignInByCode),
    #[n(11)]
    Invite(#[n(0)] Invite),
    #[n(12)]
    AnswerInvitation(#[n(0)] AnswerInvitation),
    #[n(50)]
    SetCreatorChannels(#[n(0)] SetCreatorChannels),
    #[n(51)]
    ReportBounces(#[n(0)] ReportBounces),
    #[n(52)]
    ResumeInvitations(#[n(0)] ResumeInvitations),
    #[n(80)]
    ReplaceSecret(#[n(0)] ReplaceSecret),
    #[n(53)]
    RecordMessage(#[n(0)] RecordMessage),
    #[n(54)]
    ChangeNews(#[n(0)] ChangeNews),
    #[n(55)]
    ResendAll(#[n(0)] ResendAll),
    #[n(56)]
    Wake(#[n(0)] Wake),
    #[n(57)]
    QueueNews(#[n(0)] QueueNews),
    #[n(58)]
    ExtendOffers(#[n(0)] ExtendOffers),
}

/// Replaces [`Keys::signing_secret`] after a theft.
#[derive(Clone, PartialEq, Eq, Encode, Decode)]
pub struct ReplaceSecret {
    #[cbor(n(0), with = "minicbor::bytes")]
    pub secret: [u8; 32],
}

/// The secret must not be logged.
impl std::fmt::Debug for ReplaceSecret {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("ReplaceSecret(..)")
    }
}

/// [`Command::AddKeys`] as a typed command.
#[derive(Debug)]
pub struct AddKeys(pub Keys);

impl From<AddKeys> for Keys {
    fn from(AddKeys(keys): AddKeys) -> Self {
        keys
    }
}

/// A person asks for a mail: to confirm the address, for a new password, for a code, or to have another address.
#[derive(Clone, PartialEq, Eq, Encode, Decode)]
pub struct RequestMail {
    #[n(0)]
    pub mail_id: MailId,
    #[n(1)]
    pub account_id: AccountId,
    #[n(2)]
    pub kind: Kind,
    /// Random.
    #[cbor(n(3), with = "minicbor::bytes")]
    pub secret: [u8; 16],
    /// The other address: for [`Kind::NewEmail`] only.
    #[n(4)]
    pub email: Option<String>,
    /// The network that asks for a [`Kind::SignInCode`].
    #[n(5)]
    pub sender: Option<super::SenderId>,
}

/// The secret must not be logged.
impl fmt::Debug for RequestMail {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (account_id, kind) = (&self.account_id, &self.kind);
        f.debug_struct("RequestMail").field("account_id", account_id).field("kind", kind).finish_non_exhaustive()
    }
}

/// Proposed by the leader: what follows from events. Too much for one command is split into several, of which all but
/// the last have `through` equal to `from`.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Enqueue {
    /// The cursor that the leader read.
    #[n(0)]
    pub from: Option<u64>,
    /// The new cursor.
    #[n(1)]
    pub through: u64,
    #[n(2)]
    pub mails: Vec<NewMail>,
    #[n(3)]
    pub broadcasts: Vec<NewBroadcast>,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct NewMail {
    #[n(0)]
    pub id: MailId,
    #[n(1)]
    pub kind: Kind,
    #[n(2)]
    pub account_id: AccountId,
    #[n(3)]
    pub order_id: Option<OrderId>,
    /// What a mail about a takedown is about.
    #[n(4)]
    pub subject: Option<crate::people::sellers::Subject>,
    /// What a [`Kind::Update`] says.
    #[n(5)]
    pub reason: Option<crate::notifying::notifications::Reason>,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct NewBroadcast {
    #[n(0)]
    pub drop_id: DropId,
    #[n(1)]
    pub creator_id: AccountId,
    #[n(2)]
    pub kind: Kind,
    /// Whether mails go out, too.
    #[n(3)]
    pub by_mail: bool,
    /// See [`super::Broadcast::starts_after`].
    #[n(4)]
    pub starts_after: Option<AccountId>,
}

/// Proposed by the leader: the results of tries, and the next ones, before their recipients are named to the relay.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct RecordMail {
    #[n(0)]
    pub results: Vec<MailResult>,
    #[n(1)]
    pub begin: Vec<MailId>,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct MailResult {
    #[n(0)]
    pub id: MailId,
    /// The number of the try.
    #[n(1)]
    pub try_number: u32,
    /// `Pending` for "later".
    #[n(2)]
    pub state: MailState,
    #[n(3)]
    pub retry_in_ms: u64,
    #[n(4)]
    pub answer: Option<String>,
}

/// Replaces which of [`Kind::FOR_CREATORS`] an account has switched off.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct SetCreatorChannels {
    #[n(0)]
    pub account_id: AccountId,
    /// As in [`Channels`].
    #[n(1)]
    pub mail_off: u32,
    #[n(2)]
    pub push_off: u32,
}

/// Email addresses that the relay has reported after it accepted mail for them.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct ReportBounces {
    #[n(0)]
    pub addresses: Vec<Bounce>,
    /// Whether their owners marked a mail as spam. Otherwise the addresses do not exist.
    #[n(1)]
    pub are_complaints: bool,
}

/// What stands for an email address, which the log must not contain.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Bounce {
    /// See [`super::Invitation::anyone`].
    #[n(0)]
    pub anyone: InvitationId,
    #[n(1)]
    pub account_id: Option<AccountId>,
}

/// Proposed by the leader: who has got the email of a creator's message, and who is to get it from the mail queue.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct RecordMessage {
    #[n(0)]
    pub message_id: MessageId,
    /// Those whose emails the relay has taken from the broadcast.
    #[n(1)]
    pub sent: Vec<AccountId>,
    #[n(2)]
    pub queue: Vec<AccountId>,
}

/// Changes whose news some accounts get by email.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct ChangeNews {
    #[n(0)]
    pub accounts: Vec<AccountId>,
    #[n(1)]
    pub change: NewsChange,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub enum NewsChange {
    #[n(0)]
    LeaveCreator(#[n(0)] AccountId),
    #[n(1)]
    LeaveAll,
    /// They have unsubscribed at the relay, which discards their news from now on.
    #[n(2)]
    Suppress,
    /// They have subscribed at the relay again.
    #[n(3)]
    Reactivate,
}

/// An operator lets a creator invite people and write to them again.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct ResumeInvitations {
    #[n(0)]
    pub creator_id: AccountId,
}

/// An operator sends a mail again, at once.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Resend {
    #[n(0)]
    pub id: MailId,
}

/// [`Resend`] for several mails.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct ResendAll {
    #[n(0)]
    pub ids: Vec<MailId>,
}

/// Proposed by the leader, once it knows that the relay was at fault.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Wake {
    /// Mails that need not wait for their next try, since the relay has accepted another one.
    #[n(0)]
    pub ids: Vec<MailId>,
    /// Accounts whose address was blocked just before the relay turned out to refuse everybody.
    #[n(1)]
    pub unblocked: Vec<AccountId>,
}

/// Proposed by the leader while it cannot use the relay: the offers of these mails get back the time that they have waited.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct ExtendOffers {
    #[n(0)]
    pub ids: Vec<MailId>,
}

/// Proposed by the leader: these people did not get their mail from a broadcast, and are to get it from the mail queue.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct QueueNews {
    #[n(0)]
    pub drop_id: DropId,
    #[n(1)]
    pub kind: Kind,
    #[n(2)]
    pub accounts: Vec<AccountId>,
    #[n(3)]
    pub retry_in_ms: u64,
}

/// Proposed by any node: reports a range of a broadcast, takes the next one, or both.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Advance {
    #[n(0)]
    pub drop_id: DropId,
    #[n(1)]
    pub kind: Kind,
    #[n(2)]
    pub channel: Channel,
    #[n(3)]
    pub finished: Option<FinishedRange>,
    #[n(4)]
    pub next: Option<NextRange>,
    /// It is outdated: no other follower gets it.
    #[n(5)]
    pub close: bool,
    /// With `close`: whether the daily quota was holding its mails back.
    #[n(6)]
    pub by_quota: Option<bool>,
}

/// `node` and `after` name the range.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct FinishedRange {
    #[n(0)]
    pub node: u64,
    #[n(1)]
    pub after: Option<AccountId>,
    #[n(2)]
    pub sent: u32,
    #[n(3)]
    pub failed: u32,
    #[n(4)]
    pub unknown: u32,
    /// The last recipients of the range, who got no message: the next range begins with them.
    #[n(5)]
    pub given_back: Option<GivenBack>,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct GivenBack {
    /// They follow this one.
    #[n(0)]
    pub after: Option<AccountId>,
    /// Recipients before them whose results are not known yet. Without any the range is finished.
    #[n(1)]
    pub left: u32,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct NextRange {
    #[n(0)]
    pub node: u64,
    #[n(1)]
    pub after: Option<AccountId>,
    /// Inclusive; absent for the last range.
    #[n(2)]
    pub through: Option<AccountId>,
    #[n(3)]
    pub recipients: u32,
    /// The dead node whose range this is.
    #[n(4)]
    pub taken_from: Option<u64>,
}

/// Devices that are gone, and accounts whose address a relay refused for good.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct MarkUnreachable {
    #[n(0)]
    pub devices: Vec<GoneDevice>,
    #[n(1)]
    pub emails: Vec<AccountId>,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct GoneDevice {
    #[n(0)]
    pub account_id: AccountId,
    /// See [`super::Device::id`].
    #[cbor(n(1), with = "minicbor::bytes")]
    pub device: [u8; 8],
}

/// Replaces what is switched off: see [`Channels`]. Kinds that always come are ignored.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct SetChannels {
    #[n(0)]
    pub account_id: AccountId,
    #[n(1)]
    pub mail_off: u32,
    #[n(2)]
    pub push_off: u32,
}

/// Adds a device, or replaces the one with the same endpoint.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct AddDevice {
    #[n(0)]
    pub account_id: AccountId,
    #[n(1)]
    pub endpoint: String,
    #[cbor(n(2), with = "minicbor::bytes")]
    pub p256dh: [u8; 65],
    #[cbor(n(3), with = "minicbor::bytes")]
    pub auth: [u8; 16],
}

/// Removes all devices of an account.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct RemoveDevices {
    #[n(0)]
    pub account_id: AccountId,
}

/// Opens a session with the code of a mail in place of a password.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct SignInByCode {
    #[n(0)]
    pub sign_in: accounts::SignIn,
    #[n(1)]
    pub code: u32,
    /// The session that the browser has already.
    #[n(2)]
    pub session: Option<crate::SessionId>,
    /// Whether the refresh token is the same for every attempt, so that a repetition gets the session of the first.
    #[n(3)]
    pub is_repeatable: Option<bool>,
    /// The network that sends the code.
    #[n(4)]
    pub sender: Option<super::SenderId>,
}

/// Asks people by mail whether they want to follow a creator.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Invite {
    #[n(0)]
    pub creator_id: AccountId,
    #[n(1)]
    pub people: Vec<NewInvitation>,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct NewInvitation {
    #[n(0)]
    pub id: InvitationId,
    #[n(1)]
    pub anyone: InvitationId,
    #[n(2)]
    pub mail_id: MailId,
    #[n(3)]
    pub address: SealedAddress,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct AnswerInvitation {
    #[n(0)]
    pub id: InvitationId,
    /// Also the account to open, if the address has none. Absent: declined, for this and every other creator.
    #[n(1)]
    pub accept: Option<NewFollower>,
}

/// Without the role: an `Option` must contain no enum.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct NewFollower {
    #[n(0)]
    pub account_id: AccountId,
    #[n(1)]
    pub email: String,
    #[n(2)]
    pub display_name: String,
    /// Of a new account.
    #[n(3)]
    pub language: Option<String>,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Reply {
    #[n(0)]
    Keys(#[n(0)] Keys),
    /// Also if nothing was written.
    #[n(1)]
    Accepted,
    #[n(2)]
    Enqueued {
        #[n(0)]
        cursor: u64,
    },
    /// The mails of `begin` that may be sent now, with the number of the try.
    #[n(3)]
    Recorded(#[n(0)] Vec<Mail>),
    #[n(4)]
    Resent(#[n(0)] Mail),
    /// Whether `next` was taken.
    #[n(5)]
    Advanced {
        #[n(0)]
        is_taken: bool,
    },
    #[n(6)]
    Changed(#[n(0)] Channels),
    #[n(7)]
    SignedIn(#[n(0)] accounts::Session),
    /// A reply and no rejection, because it costs a guess and a rejection writes nothing.
    #[n(8)]
    WrongCode,
    /// Asked now, and asked before or not to be asked.
    #[n(9)]
    Invited {
        #[n(0)]
        added: u32,
        #[n(1)]
        known: u32,
    },
    #[n(10)]
    Answered {
        /// The account that follows now.
        #[n(0)]
        account_id: Option<AccountId>,
    },
}

replies! {
    Messaging:
    AddKeys(AddKeys) -> Keys { Reply::Keys(keys) => keys }
    ReplaceSecret(ReplaceSecret) -> () { Reply::Accepted => () }
    RequestMail(RequestMail) -> () { Reply::Accepted => () }
    Enqueue(Enqueue) -> u64 { Reply::Enqueued { cursor } => cursor }
    RecordMail(RecordMail) -> Vec<Mail> { Reply::Recorded(begun) => begun }
    ReportBounces(ReportBounces) -> () { Reply::Accepted => () }
    ResumeInvitations(ResumeInvitations) -> () { Reply::Accepted => () }
    RecordMessage(RecordMessage) -> () { Reply::Accepted => () }
    ChangeNews(ChangeNews) -> () { Reply::Accepted => () }
    Resend(Resend) -> Mail { Reply::Resent(mail) => mail }
    ResendAll(ResendAll) -> () { Reply::Accepted => () }
    Wake(Wake) -> () { Reply::Accepted => () }
    ExtendOffers(ExtendOffers) -> () { Reply::Accepted => () }
    QueueNews(QueueNews) -> () { Reply::Accepted => () }
    Advance(Advance) -> bool { Reply::Advanced { is_taken } => is_taken }
    MarkUnreachable(MarkUnreachable) -> () { Reply::Accepted => () }
    SetChannels(SetChannels) -> Channels { Reply::Changed(channels) => channels }
    SetCreatorChannels(SetCreatorChannels) -> Channels { Reply::Changed(channels) => channels }
    AddDevice(AddDevice) -> Channels { Reply::Changed(channels) => channels }
    RemoveDevices(RemoveDevices) -> Channels { Reply::Changed(channels) => channels }
    SignInByCode(SignInByCode) -> Option<accounts::Session> {
        Reply::SignedIn(session) => Some(session),
        Reply::WrongCode => None,
    }
    Invite(Invite) -> InviteCounts { Reply::Invited { added, known } => InviteCounts { added, known } }
    AnswerInvitation(AnswerInvitation) -> Option<AccountId> { Reply::Answered { account_id } => account_id }
}

/// The reply to [`Invite`]: the number of people by result.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct InviteCounts {
    /// Invited by this command.
    pub added: u32,
    /// Invited before, or not to be invited.
    pub known: u32,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Rejection {
    /// A count, a length or a kind is out of range.
    #[n(0)]
    BadField,
    #[n(1)]
    NotFound,
    /// Another leader was faster.
    #[n(2)]
    Stale,
    #[n(3)]
    WrongState,
    /// The creator's own address is not confirmed.
    #[n(4)]
    NotVerified,
    /// The creator may invite so many more people.
    #[n(5)]
    TooMany {
        #[n(0)]
        left: u64,
    },
    /// Too many of the creator's invitations bounced or were reported as spam.
    #[n(51)]
    InvitationsStopped,
}
