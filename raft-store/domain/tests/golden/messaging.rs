//! One value of each type of the `messaging` module, and an entry with messages.

use livedrop_domain::machine::batch::BatchBuilder;
use livedrop_domain::notifying::messaging::{
    AddDevice, Advance, AnswerInvitation, Broadcast, Channel, Channels, Command, CreatorUsage, Cutoff, Device, Enqueue,
    ExtendOffers, FinishedRange, GivenBack, GoneDevice, Invitation, InvitationCounts, InvitationStatus, Invite, Keys,
    Kind, Mail, MailResult, MailState, MarkUnreachable, NewBroadcast, NewFollower, NewInvitation, NewMail, NextRange,
    Progress, QueueNews, RecordMail, Rejection, RemoveDevices, Reply, RequestMail, Requests, Resend, ResendAll,
    SetChannels, SignInByCode, TakenRange, Wake,
};
use livedrop_domain::people::accounts::{self, VerifyEmail};
use livedrop_domain::selling::shipping::SealedAddress;
use livedrop_domain::{self as domain, InvitationId, MailId};

use crate::golden::state::request;
use crate::golden::values::{self, BUYER, CREATOR, DROP, NOW, ORDER};

const MAIL: MailId = MailId::from_u128(0x07a1);
const INVITATION: InvitationId = InvitationId::from_u128(0x08b1);
const ANYONE: InvitationId = InvitationId::from_u128(0x08b2);

pub fn commands() -> Vec<domain::Command> {
    let all = [
        Command::AddKeys(keys()),
        Command::RequestMail(request_mail()),
        Command::Enqueue(enqueue()),
        Command::RecordMail(record_mail()),
        Command::Resend(Resend { id: MAIL }),
        Command::Advance(advance()),
        Command::MarkUnreachable(mark_unreachable()),
        Command::SetChannels(set_channels()),
        Command::AddDevice(add_device()),
        Command::RemoveDevices(RemoveDevices { account_id: CREATOR }),
        Command::SignInByCode(SignInByCode {
            sign_in: values::sign_in(),
            code: 123_456,
            session: None,
            is_repeatable: None,
            sender: None,
        }),
        Command::Invite(invite()),
        Command::AnswerInvitation(AnswerInvitation { id: INVITATION, accept: Some(new_follower()) }),
    ];
    all.into_iter().map(domain::Command::from).collect()
}

/// Those of state version 10.
pub fn retries() -> Vec<domain::Command> {
    vec![
        ResendAll { ids: vec![MAIL] }.into(),
        Wake { ids: vec![MAIL], unblocked: vec![BUYER] }.into(),
        QueueNews { drop_id: DROP, kind: Kind::Opening, accounts: vec![BUYER], retry_in_ms: 60_000 }.into(),
        ExtendOffers { ids: vec![MAIL] }.into(),
    ]
}

pub fn replies() -> Vec<domain::Reply> {
    let all = [
        Reply::Keys(keys()),
        Reply::Accepted,
        Reply::Enqueued { cursor: 6 },
        Reply::Recorded(vec![mail()]),
        Reply::Resent(mail()),
        Reply::Advanced { is_taken: true },
        Reply::Changed(channels()),
        Reply::SignedIn(values::session()),
        Reply::WrongCode,
        Reply::Invited { added: 1, known: 2 },
        Reply::Answered { account_id: Some(BUYER) },
    ];
    all.into_iter().map(domain::Reply::from).collect()
}

pub fn rejections() -> Vec<domain::Rejection> {
    use Rejection::*;
    let all = [BadField, NotFound, Stale, WrongState, NotVerified, TooMany { left: 7 }];
    all.into_iter().map(domain::Rejection::from).collect()
}

pub fn mail_states() -> Vec<MailState> {
    use MailState::*;
    vec![Pending, Sending, Sent, Failed, Unknown, Dropped]
}

pub fn both_channels() -> Vec<Channel> {
    vec![Channel::Mail, Channel::Push]
}

pub fn invitation_statuses() -> Vec<InvitationStatus> {
    vec![InvitationStatus::Open, InvitationStatus::Accepted, InvitationStatus::Declined]
}

pub fn keys() -> Keys {
    Keys { push: vec![0x66; 138], links: [0x77; 32], replacement: None }
}

fn request_mail() -> RequestMail {
    RequestMail {
        mail_id: MAIL,
        account_id: CREATOR,
        kind: Kind::SignInCode,
        secret: [0x44; 16],
        email: None,
        sender: None,
    }
}

/// With all optional fields.
pub fn request_mail_to_another_address() -> RequestMail {
    RequestMail { kind: Kind::NewEmail, email: Some("ada@new.example".into()), ..request_mail() }
}

fn enqueue() -> Enqueue {
    let (id, account_id, order_id) = (MailId::of_event(NOW, (6, 1)), BUYER, Some(ORDER));
    let mails = vec![NewMail { id, kind: Kind::Receipt, account_id, order_id, subject: None, reason: None }];
    let broadcasts = vec![NewBroadcast {
        drop_id: DROP,
        creator_id: CREATOR,
        kind: Kind::Opening,
        by_mail: true,
        starts_after: None,
    }];
    Enqueue { from: Some(0), through: 6, mails, broadcasts }
}

fn record_mail() -> RecordMail {
    let (state, answer) = (MailState::Pending, Some("451 busy".into()));
    let results = vec![MailResult { id: MAIL, try_number: 1, state, retry_in_ms: 60_000, answer }];
    RecordMail { results, begin: vec![MAIL] }
}

/// With all optional fields.
fn advance() -> Advance {
    let given_back = Some(GivenBack { after: Some(CREATOR), left: 7 });
    let finished = FinishedRange { node: 3, after: Some(BUYER), sent: 4, failed: 5, unknown: 6, given_back };
    let next = NextRange { node: 3, after: Some(BUYER), through: Some(CREATOR), recipients: 500, taken_from: Some(2) };
    let (drop_id, kind, channel) = (DROP, Kind::Opening, Channel::Push);
    Advance { drop_id, kind, channel, finished: Some(finished), next: Some(next), close: true, by_quota: None }
}

fn mark_unreachable() -> MarkUnreachable {
    MarkUnreachable { devices: vec![GoneDevice { account_id: BUYER, device: [0x33; 8] }], emails: vec![BUYER] }
}

fn set_channels() -> SetChannels {
    SetChannels { account_id: CREATOR, mail_off: 1 << 8, push_off: 1 << 9 }
}

fn add_device() -> AddDevice {
    let Device { endpoint, p256dh, auth, .. } = device();
    AddDevice { account_id: CREATOR, endpoint, p256dh, auth }
}

fn invite() -> Invite {
    let (id, anyone, mail_id) = (INVITATION, ANYONE, MailId::from_u128(0x07a2));
    Invite { creator_id: CREATOR, people: vec![NewInvitation { id, anyone, mail_id, address: sealed_address() }] }
}

/// With all optional fields.
fn new_follower() -> NewFollower {
    let (email, display_name) = ("Bo@Example.com".into(), "Bo".into());
    NewFollower { account_id: BUYER, email, display_name, language: Some("de".into()) }
}

fn sealed_address() -> SealedAddress {
    SealedAddress { day: 20_731, key_id: [0xdd; 8], sealed: vec![0xee; 40] }
}

/// With all optional fields.
pub fn mail() -> Mail {
    Mail {
        id: MAIL,
        kind: Kind::Receipt,
        account_id: BUYER,
        order_id: Some(ORDER),
        invitation_id: Some(INVITATION),
        report_id: None,
        subject: None,
        reason: None,
        goes_first: None,
        wakes: None,
        message_id: None,
        state: MailState::Sending,
        tries: 2,
        due_at: Some(NOW.after_ms(120_000)),
        created_at: NOW,
        answer: Some("451 busy".into()),
    }
}

/// With all optional fields.
pub fn requests() -> Requests {
    Requests {
        day: 20_717,
        count: 2,
        last_at: NOW,
        secret: [0x44; 16],
        guesses_left: 5,
        session_epoch: Some(2),
        email: Some("ada@new.example".into()),
        sent_to: Some("ada@example.com".into()),
        senders: None,
        is_exhausted: None,
    }
}

pub fn channels() -> Channels {
    Channels { mail_off: 1 << 8, push_off: 1 << 9, devices: vec![device()] }
}

pub fn device() -> Device {
    let endpoint = "https://push.example.com/1".into();
    Device { endpoint, p256dh: [4; 65], auth: [0x55; 16], added_at: NOW }
}

pub fn broadcast() -> Broadcast {
    let (kind, mail) = (Kind::Opening, Progress { is_complete: true, ..Progress::default() });
    Broadcast {
        drop_id: DROP,
        kind,
        creator_id: CREATOR,
        created_at: NOW,
        mail,
        push: progress(),
        starts_after: None,
        reminds_of: None,
        cutoff: None,
    }
}

/// With all optional fields.
fn progress() -> Progress {
    let (after, ranges) = (Some(CREATOR), vec![range()]);
    Progress { after, is_complete: false, ranges, sent: 1_203, failed: 4, unknown: 5 }
}

pub fn range() -> TakenRange {
    TakenRange { node: 3, after: Some(BUYER), through: Some(CREATOR), recipients: 500 }
}

pub fn invitation() -> Invitation {
    let (address, status) = (sealed_address(), InvitationStatus::Open);
    Invitation { creator_id: CREATOR, anyone: ANYONE, address, status }
}

pub fn invitation_counts() -> InvitationCounts {
    InvitationCounts { asked: 100_000, accepted: 30_000, declined: 400 }
}

/// A creator confirms the address and asks for a code, which is being sent; a receipt is pending. Some devices have
/// heard of a drop. One invited person has not answered, and one has declined.
pub fn log_entry() -> Vec<u8> {
    let declined = NewInvitation {
        id: InvitationId::from_u128(0x08b3),
        anyone: InvitationId::from_u128(0x08b4),
        mail_id: MailId::from_u128(0x07a3),
        address: sealed_address(),
    };
    let mut invited = invite();
    invited.people.push(declined.clone());
    let next = NextRange { node: 3, after: None, through: Some(BUYER), recipients: 1, taken_from: None };
    let mut log_entry = BatchBuilder::new();
    for command in [
        accounts::Command::VerifyEmail(VerifyEmail { account_id: CREATOR }).into(),
        Command::AddKeys(keys()).into(),
        Command::RequestMail(request_mail()).into(),
        Command::Enqueue(Enqueue { from: None, ..enqueue() }).into(),
        Command::RecordMail(RecordMail { results: vec![], begin: vec![MAIL] }).into(),
        Command::Advance(Advance { finished: None, next: Some(next), close: false, ..advance() }).into(),
        Command::SetChannels(set_channels()).into(),
        Command::AddDevice(add_device()).into(),
        Command::Invite(invited).into(),
        Command::AnswerInvitation(AnswerInvitation { id: declined.id, accept: None }).into(),
    ] {
        log_entry.push(&request(command, None));
    }
    log_entry.finish(NOW.after_ms(7 * 60 * 60 * 1_000))
}

/// The values with the fields of state version 8.
pub fn fair_news() -> (NewBroadcast, Advance, Broadcast, CreatorUsage) {
    let starts_after = Some(BUYER);
    let cutoff = Some(Cutoff { followers: 600, by_quota: true });
    let mut usage = CreatorUsage { broadcasts: [(Kind::Opening, 3)].into(), ..CreatorUsage::default() };
    usage.mails.add(NOW, 240);
    (
        NewBroadcast { drop_id: DROP, creator_id: CREATOR, kind: Kind::Opening, by_mail: true, starts_after },
        Advance { by_quota: Some(true), ..advance() },
        Broadcast { starts_after, reminds_of: Some(NOW), cutoff, ..broadcast() },
        usage,
    )
}
