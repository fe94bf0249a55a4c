//! Random commands of mails, broadcasts, devices and invitations. Cursors, tries, ranges and codes are mostly
//! placeholders for the current ones.

use livedrop_domain::notifying::messaging::{
    AddDevice, Advance, AnswerInvitation, Bounce, Channel, Command, Enqueue, ExtendOffers, FinishedRange, GivenBack,
    GoneDevice, Invite, Keys, Kind, MailResult, MailState, MarkUnreachable, NewBroadcast, NewFollower, NewInvitation,
    NewMail, NextRange, QueueNews, RecordMail, RemoveDevices, ReplaceSecret, ReportBounces, RequestMail, Resend,
    ResendAll, ResumeInvitations, SetChannels, SetCreatorChannels, SignInByCode, Wake,
};
use livedrop_domain::notifying::notifications::Reason;
use livedrop_domain::people::accounts::SignIn;
use livedrop_domain::selling::shipping::SealedAddress;
use livedrop_domain::{AccountId, Command as AnyCommand, InvitationId, MailId, SessionId};
use proptest::collection::vec;
use proptest::option;
use proptest::prelude::*;
use proptest::sample::select;

use super::{CURRENT_VERSION, drop_id, order_id};
use crate::replay::targets::{LATEST_ATTEMPT, PLACEHOLDER_ID};

pub fn messaging_commands() -> BoxedStrategy<AnyCommand> {
    prop_oneof![
        20 => mail_commands(),
        8 => advance(),
        8 => account_commands(),
        8 => invitation_commands(),
    ]
    .prop_map(AnyCommand::from)
    .boxed()
}

fn mail_commands() -> BoxedStrategy<Command> {
    let kind = prop_oneof![15 => select(Kind::ALL[..3].to_vec()), 5 => Just(Kind::NewEmail), 1 => Just(Kind::Receipt)];
    let request = (mail_id(), account(), kind, 1..9_u8).prop_map(|(mail_id, account_id, kind, byte)| {
        let email = (kind == Kind::NewEmail).then(|| format!("{}@example.com", byte % 2));
        Command::RequestMail(RequestMail { mail_id, account_id, kind, secret: [byte; 16], email, sender: None })
    });
    prop_oneof![
        1 => (1..3_u8).prop_map(|byte| Command::AddKeys(Keys { push: vec![byte; 9], links: [byte; 32], replacement: None })),
        1 => (1..3_u8).prop_map(|byte| Command::ReplaceSecret(ReplaceSecret { secret: [byte; 32] })),
        6 => request,
        6 => enqueue(),
        10 => (vec(mail_result(), 0..3), vec(mail_id(), 0..4))
            .prop_map(|(results, begin)| Command::RecordMail(RecordMail { results, begin })),
        4 => mail_id().prop_map(|id| Command::Resend(Resend { id })),
        2 => vec(mail_id(), 0..4).prop_map(|ids| Command::ResendAll(ResendAll { ids })),
        2 => (vec(mail_id(), 0..4), vec(account(), 0..2)).prop_map(|(ids, unblocked)| Command::Wake(Wake { ids, unblocked })),
        2 => vec(mail_id(), 0..4).prop_map(|ids| Command::ExtendOffers(ExtendOffers { ids })),
        2 => (drop_id(), news(), vec(account(), 0..3)).prop_map(|(drop_id, kind, accounts)| {
            Command::QueueNews(QueueNews { drop_id, kind, accounts, retry_in_ms: 1_000 })
        }),
    ]
    .boxed()
}

fn enqueue() -> BoxedStrategy<Command> {
    let from = prop_oneof![9 => Just(Some(CURRENT_VERSION)), 1 => option::of(1..9_u64)];
    let mail = (mail_id(), select(Kind::ALL[3..7].to_vec()), account(), option::of(order_id())).prop_map(
        |(id, kind, account_id, order_id)| NewMail { id, kind, account_id, order_id, subject: None, reason: None },
    );
    let update = (mail_id(), account(), select(Reason::ALL.to_vec())).prop_map(|(id, account_id, reason)| NewMail {
        id,
        kind: Kind::Update,
        account_id,
        order_id: None,
        subject: None,
        reason: Some(reason),
    });
    let mail = prop_oneof![4 => mail, 1 => update];
    let broadcast =
        (drop_id(), super::creator(), news(), any::<bool>()).prop_map(|(drop_id, creator_id, kind, by_mail)| {
            NewBroadcast { drop_id, creator_id, kind, by_mail, starts_after: by_mail.then_some(creator_id) }
        });
    (from, 0..4_u64, vec(mail, 0..3), vec(broadcast, 0..3))
        .prop_map(|(from, through, mails, broadcasts)| Command::Enqueue(Enqueue { from, through, mails, broadcasts }))
        .boxed()
}

fn mail_result() -> impl Strategy<Value = MailResult> {
    use MailState::*;
    let state = prop_oneof![20 => select(vec![Pending, Sent, Failed, Unknown, Dropped]), 1 => Just(Sending)];
    let try_number = prop_oneof![8 => Just(LATEST_ATTEMPT), 1 => 1..4_u32];
    (mail_id(), try_number, state, 0..90_000_u64, option::of(Just("451 busy".to_string()))).prop_map(
        |(id, try_number, state, retry_in_ms, answer)| MailResult { id, try_number, state, retry_in_ms, answer },
    )
}

fn advance() -> BoxedStrategy<Command> {
    let after = || prop_oneof![8 => Just(Some(AccountId::from_u128(PLACEHOLDER_ID))), 1 => option::of(account())];
    let given_back = (option::of(account()), 0..2_u32).prop_map(|(after, left)| GivenBack { after, left });
    let finished =
        (1..4_u64, after(), 0..3_u32, option::weighted(0.3, given_back)).prop_map(|(node, after, sent, given_back)| {
            FinishedRange { node, after, sent, failed: 1, unknown: 0, given_back }
        });
    let next = (1..4_u64, after(), option::weighted(0.8, account()), option::weighted(0.2, 1..4_u64))
        .prop_map(|(node, after, through, taken_from)| NextRange { node, after, through, recipients: 2, taken_from });
    let channel = prop_oneof![Just(Channel::Mail), Just(Channel::Push)];
    (drop_id(), news(), channel, option::of(finished), option::weighted(0.8, next), prop::bool::weighted(0.05))
        .prop_map(|(drop_id, kind, channel, finished, next, close)| {
            Command::Advance(Advance { drop_id, kind, channel, finished, next, close, by_quota: close.then_some(true) })
        })
        .boxed()
}

fn account_commands() -> BoxedStrategy<Command> {
    let device = prop_oneof![20 => (1..13_u8).prop_map(|n| n.to_string()), 1 => Just(String::new())];
    let code = prop_oneof![2 => Just(LATEST_ATTEMPT), 1 => Just(7_u32)];
    let gone = (account(), 1..13_u8).prop_map(|(account_id, n)| {
        let hash = blake3::hash(n.to_string().as_bytes());
        GoneDevice { account_id, device: hash.as_bytes()[..8].try_into().expect("8 of 32 bytes") }
    });
    prop_oneof![
        2 => (account(), any::<u32>(), any::<u32>()).prop_map(|(account_id, mail_off, push_off)| {
            Command::SetChannels(SetChannels { account_id, mail_off, push_off })
        }),
        1 => (account(), any::<u32>(), any::<u32>()).prop_map(|(account_id, mail_off, push_off)| {
            Command::SetCreatorChannels(SetCreatorChannels { account_id, mail_off, push_off })
        }),
        6 => (account(), device).prop_map(|(account_id, endpoint)| {
            Command::AddDevice(AddDevice { account_id, endpoint, p256dh: [4; 65], auth: [5; 16] })
        }),
        1 => (1..4_u128, account(), any::<bool>()).prop_map(|(n, account_id, are_complaints)| {
            let addresses = vec![Bounce { anyone: livedrop_domain::InvitationId::from_u128(n), account_id: Some(account_id) }];
            Command::ReportBounces(ReportBounces { addresses, are_complaints })
        }),
        1 => account().prop_map(|creator_id| Command::ResumeInvitations(ResumeInvitations { creator_id })),
        1 => account().prop_map(|account_id| Command::RemoveDevices(RemoveDevices { account_id })),
        2 => (vec(gone, 0..3), vec(account(), 0..2))
            .prop_map(|(devices, emails)| Command::MarkUnreachable(MarkUnreachable { devices, emails })),
        6 => (account(), 1..3_u128, code).prop_map(|(account_id, session, code)| {
            let (session_id, refresh_hash, session_epoch) = (SessionId::from_u128(session), [1; 32], None);
            let sign_in =
                SignIn { session_id, account_id, refresh_hash, lifetime_ms: 60_000, session_epoch, device: None };
            Command::SignInByCode(SignInByCode { sign_in, code, session: None, is_repeatable: None, sender: None })
        }),
    ]
    .boxed()
}

fn invitation_commands() -> BoxedStrategy<Command> {
    let sealed = prop_oneof![20 => Just(vec![1; 9]), 1 => Just(vec![])];
    let person = (1..9_u128, 1..4_u128, sealed).prop_map(|(n, anyone, sealed)| NewInvitation {
        id: InvitationId::from_u128(n),
        anyone: InvitationId::from_u128(anyone),
        mail_id: MailId::from_u128(100 + n),
        address: SealedAddress { day: 30, key_id: [1; 8], sealed },
    });
    let email = select(vec!["five@example.com", "three@example.com", "creator-1@example.com"]);
    let follower = (account(), email).prop_map(|(account_id, email)| NewFollower {
        account_id,
        email: email.into(),
        display_name: "invited".into(),
        language: None,
    });
    prop_oneof![
        1 => (super::creator(), vec(person, 0..4))
            .prop_map(|(creator_id, people)| Command::Invite(Invite { creator_id, people })),
        1 => (1..9_u128, option::weighted(0.7, follower)).prop_map(|(n, accept)| {
            Command::AnswerInvitation(AnswerInvitation { id: InvitationId::from_u128(n), accept })
        }),
    ]
    .boxed()
}

fn mail_id() -> impl Strategy<Value = MailId> {
    (1..8_u128).prop_map(MailId::from_u128)
}

/// Few, so that a code is entered by the account that has asked for it.
pub(super) fn account() -> impl Strategy<Value = AccountId> {
    prop_oneof![3 => 1..3_u128, 1 => 3..6_u128].prop_map(AccountId::from_u128)
}

fn news() -> impl Strategy<Value = Kind> {
    prop_oneof![6 => Just(Kind::Opening), 1 => select(vec![Kind::Reminder, Kind::Published]), 1 => Just(Kind::SoldOut), 2 => select(Kind::FOR_CREATORS.to_vec())]
}
