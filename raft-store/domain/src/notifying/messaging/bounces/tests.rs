use std::ops::RangeInclusive;

use super::*;
use crate::machine::state_machine::testing::Machine;
use crate::notifying::messaging::testing::{CREATOR, FOLLOWER};
use crate::notifying::messaging::{Channel, Command, Invite, NewInvitation, channels};
use crate::people::accounts::VerifyEmail;
use crate::selling::shipping::SealedAddress;
use crate::{MailId, Rejection as AnyRejection};

fn shop() -> Machine {
    let mut machine = Machine::with_followers(1);
    machine.run(accounts::Command::VerifyEmail(VerifyEmail { account_id: CREATOR })).expect("it exists");
    machine
}

/// The mail to person `n` has the id `first_mail + n`.
fn invite(machine: &mut Machine, people: RangeInclusive<u128>, first_mail: u128) -> Result<Reply, AnyRejection> {
    let person = |n| NewInvitation {
        id: InvitationId::from_u128(1_000 + n),
        anyone: InvitationId::from_u128(n),
        mail_id: MailId::from_u128(first_mail + n),
        address: SealedAddress { day: 30, key_id: [3; 8], sealed: vec![4; 60] },
    };
    machine.messaging(Command::Invite(Invite { creator_id: CREATOR, people: people.map(person).collect() }))
}

fn send(machine: &mut Machine, mails: RangeInclusive<u128>, state: MailState) {
    for id in mails {
        machine.begin_mail(id);
        machine.report_mail(id, 1, state);
    }
}

fn report(machine: &mut Machine, people: RangeInclusive<u128>, are_complaints: bool) {
    let addresses = people.map(|n| Bounce { anyone: InvitationId::from_u128(n), account_id: None }).collect();
    machine.messaging(Command::ReportBounces(ReportBounces { addresses, are_complaints })).expect("they are few");
}

fn delivery(machine: &Machine) -> InvitationDelivery {
    invitation_delivery(&machine.view, CREATOR).expect("in-memory reads do not fail")
}

#[test]
fn invitations_stop_at_five_percent_of_bounces_until_an_operator_resumes_them() {
    let mut machine = shop();
    invite(&mut machine, 1..=230, 0).expect("they may be invited");
    send(&mut machine, 1..=216, MailState::Sent);
    send(&mut machine, 217..=220, MailState::Failed);
    for _ in 0..2 {
        report(&mut machine, 1..=6, false);
    }
    assert_eq!(delivery(&machine), InvitationDelivery { sent: 220, bounced: 10, complaints: 0, is_stopped: false });
    report(&mut machine, 7..=7, false);
    assert!(delivery(&machine).is_stopped);
    assert_eq!(invite(&mut machine, 231..=231, 0), Err(Rejection::InvitationsStopped.into()));
    send(&mut machine, 221..=230, MailState::Dropped);

    let resume = || Command::ResumeInvitations(ResumeInvitations { creator_id: CREATOR });
    machine.messaging(resume()).expect("they are stopped");
    assert_eq!(machine.messaging(resume()), Err(Rejection::NotFound.into()));
    assert_eq!(invite(&mut machine, 1..=230, 5_000), Ok(Reply::Invited { added: 10, known: 220 }));
}

#[test]
fn three_complaints_stop_a_short_list_and_reports_about_others_do_not_count() {
    let mut machine = shop();
    invite(&mut machine, 1..=20, 0).expect("they may be invited");
    send(&mut machine, 1..=10, MailState::Sent);
    report(&mut machine, 9..=40, true);
    assert_eq!((delivery(&machine).complaints, delivery(&machine).is_stopped), (2, false));
    assert_eq!(invite(&mut machine, 40..=41, 0), Ok(Reply::Invited { added: 1, known: 1 }));
    report(&mut machine, 1..=1, true);
    assert!(delivery(&machine).is_stopped);
}

#[test]
fn a_complaint_ends_news_and_a_bounce_all_mail_that_was_not_asked_for() {
    let mut machine = shop();
    for are_complaints in [true, false] {
        let addresses = vec![Bounce { anyone: InvitationId::from_u128(1), account_id: Some(FOLLOWER) }];
        machine.messaging(Command::ReportBounces(ReportBounces { addresses, are_complaints })).expect("it is one");
        let account = accounts::get(&machine.view, FOLLOWER).expect("in-memory reads do not fail").expect("it exists");
        assert_eq!(account.email_refused_at.is_none(), are_complaints);
    }
    let channels = channels(&machine.view, FOLLOWER).expect("in-memory reads do not fail");
    assert!(!channels.wants(Channel::Mail, Kind::Opening) && channels.wants(Channel::Mail, Kind::Receipt));
}
