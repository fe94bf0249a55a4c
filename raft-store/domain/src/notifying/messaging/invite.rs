//! Invitations to follow a creator, for people who may have no account.

use super::{
    AnswerInvitation, BATCH_MAX, INVITATIONS_MAX, Invitation, InvitationStatus, Invite, Kind, Mail, NewFollower,
    NewInvitation, Rejection, Reply, table,
};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::people::accounts::{self, Register, Role};
use crate::people::follows::{self, Follow};
use crate::selling::shipping::{SEALED_MAX, SealedAddress};
use crate::{AccountId, ApplyError, Entry};

/// Asks each person once, by mail. People whom the creator has invited before, and those who want no more invitations,
/// are counted and skipped, so an upload can be repeated.
///
/// Rejects, in this order: `BadField`, `NotVerified`, `InvitationsStopped`, `TooMany`.
pub(super) fn invite(tx: &mut Tx, entry: &Entry, command: Invite) -> Result<Reply, ApplyError> {
    let Invite { creator_id, people } = command;
    let is_sealed = |new: &NewInvitation| (1..=SEALED_MAX).contains(&new.address.sealed.len());
    ensure(people.len() <= BATCH_MAX && people.iter().all(is_sealed), Rejection::BadField)?;
    ensure(accounts::is_email_verified(tx, creator_id)?, Rejection::NotVerified)?;
    ensure(!super::invitation_delivery(tx, creator_id)?.is_stopped, Rejection::InvitationsStopped)?;
    let mut counts = table::invitation_counts(tx, creator_id)?;
    let left = INVITATIONS_MAX.saturating_sub(counts.asked);
    ensure(people.len() as u64 <= left, Rejection::TooMany { left })?;
    // No rejections from here on.
    let (mut added, mut known) = (0, 0);
    for NewInvitation { id, anyone, mail_id, address } in people {
        let mail = Mail { invitation_id: Some(id), ..Mail::new(entry, mail_id, Kind::Invitation, creator_id) };
        let is_new =
            table::invitation(tx, id)?.is_none() && table::may_invite(tx, anyone)? && table::insert(tx, entry, &mail)?;
        if !is_new {
            known += 1;
            continue;
        }
        let status = InvitationStatus::Open;
        table::put_invitation(tx, id, &Invitation { creator_id, anyone, address, status });
        tx.flush();
        added += 1;
    }
    if added > 0 {
        counts.asked += u64::from(added);
        table::put_invitation_counts(tx, creator_id, &counts);
    }
    Ok(Reply::Invited { added, known })
}

/// Records the answer to an invitation. A person who accepts follows the creator, with a new account if the address has
/// none; one who declines is not invited again by any creator. The same answer again has the same reply.
///
/// Rejects, in this order: `NotFound`, `WrongState` (it was answered otherwise), `accounts::Disabled`, and what
/// [`accounts::register`] and [`follows::follow`] reject.
pub(super) fn answer(tx: &mut Tx, entry: &Entry, command: AnswerInvitation) -> Result<Reply, ApplyError> {
    let AnswerInvitation { id, accept } = command;
    let invitation = table::invitation(tx, id)?.ok_or(Rejection::NotFound)?;
    let status = if accept.is_some() { InvitationStatus::Accepted } else { InvitationStatus::Declined };
    if invitation.status != InvitationStatus::Open {
        ensure(invitation.status == status, Rejection::WrongState)?;
        let account = match accept {
            Some(follower) => accounts::by_email(tx, &follower.email)?,
            None => None,
        };
        return Ok(Reply::Answered { account_id: account.map(|account| account.id) });
    }
    let mut counts = table::invitation_counts(tx, invitation.creator_id)?;
    let account_id = match accept {
        Some(follower) => {
            counts.accepted += 1;
            Some(add_follower(tx, entry, invitation.creator_id, follower)?)
        }
        None => {
            counts.declined += 1;
            table::put_no_invitations(tx, invitation.anyone);
            None
        }
    };
    table::put_invitation_counts(tx, invitation.creator_id, &counts);
    let address = SealedAddress { sealed: Vec::new(), ..invitation.address };
    table::put_invitation(tx, id, &Invitation { address, status, ..invitation });
    Ok(Reply::Answered { account_id })
}

/// Makes the account with this address follow the creator, or a new one. It may be a former address.
fn add_follower(
    tx: &mut Tx,
    entry: &Entry,
    creator_id: AccountId,
    follower: NewFollower,
) -> Result<AccountId, ApplyError> {
    let NewFollower { account_id, email, display_name, language } = follower;
    let existing = accounts::by_email(tx, &email)?;
    // A stranger may have opened an account with the address. Its owner must know whose it is before it is confirmed.
    let is_theirs = existing.as_ref().is_none_or(|account| account.email_verified_at.is_some());
    let account = match existing {
        Some(account) => account,
        None => {
            // Without a password: the person signs in by a code, or sets one.
            let (email, role, password_hash) = (email.clone(), Role::Buyer, String::new());
            let register = Register { account_id, email, display_name, role, password_hash, language };
            match accounts::register(tx, entry, register)? {
                accounts::Reply::Registered(account) => account,
                other => unreachable!("registering returns an account: {other:?}"),
            }
        }
    };
    ensure(account.disabled_at.is_none(), accounts::Rejection::Disabled)?;
    let was_blocked = account.email_refused_at.is_some();
    // A guest's session may be a stranger's, who must not see whom the owner of the mailbox follows.
    let account = if account.is_guest() {
        super::guests::hand_over(tx, entry, &account)?;
        accounts::claim_guest(tx, entry, account)?
    } else {
        account
    };
    let follower_id = account.id;
    if is_theirs && account.has_address(&email) {
        // The link was in a mail to this address.
        accounts::mark_email_verified(tx, entry, follower_id)?;
    }
    if was_blocked {
        super::resend::resend_if_unblocked(tx, entry, follower_id)?;
    }
    follows::follow(tx, entry, &Follow { follower_id, creator_id })?;
    super::subscriptions::subscribe(tx, follower_id, creator_id)?;
    Ok(follower_id)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::state_machine::testing::{Machine, account};
    use crate::notifying::messaging::testing::CREATOR;
    use crate::notifying::messaging::{Command, InvitationCounts, invitation, invitation_counts};
    use crate::people::accounts::{Disable, VerifyEmail};
    use crate::storage::{codec, keys};
    use crate::{InvitationId, MailId, Rejection as AnyRejection};

    const OTHER_CREATOR: AccountId = AccountId::from_u128(50);

    /// Two creators with confirmed addresses.
    fn with_creators() -> Machine {
        let mut machine = Machine::with_creator();
        machine.run(accounts::Command::Register(account(50, Role::Creator))).expect("the address is free");
        for account_id in [CREATOR, OTHER_CREATOR] {
            machine.run(accounts::Command::VerifyEmail(VerifyEmail { account_id })).expect("it exists");
        }
        machine
    }

    /// The invitation of person `n` by a creator.
    fn invitation_id(creator: AccountId, n: u128) -> InvitationId {
        InvitationId::from_u128(1_000 * u128::from_be_bytes(creator.bytes()) + n)
    }

    fn invite(machine: &mut Machine, creator_id: AccountId, people: &[u128]) -> Result<Reply, AnyRejection> {
        let person = |n: &u128| {
            let id = invitation_id(creator_id, *n);
            let address = SealedAddress { day: 30, key_id: [3; 8], sealed: vec![4; 60] };
            NewInvitation { id, anyone: InvitationId::from_u128(*n), mail_id: MailId::from_bytes(id.bytes()), address }
        };
        machine.messaging(Command::Invite(Invite { creator_id, people: people.iter().map(person).collect() }))
    }

    /// Accepts with the address of account `n`.
    fn accept(machine: &mut Machine, creator: AccountId, n: u128) -> Result<Reply, AnyRejection> {
        let Register { account_id, email, display_name, .. } = account(n, Role::Buyer);
        let accept = Some(NewFollower { account_id, email, display_name, language: None });
        machine.messaging(Command::AnswerInvitation(AnswerInvitation { id: invitation_id(creator, n), accept }))
    }

    fn decline(machine: &mut Machine, creator: AccountId, n: u128) -> Result<Reply, AnyRejection> {
        machine.messaging(Command::AnswerInvitation(AnswerInvitation { id: invitation_id(creator, n), accept: None }))
    }

    #[test]
    fn each_person_is_asked_once_by_each_creator_and_never_after_declining() {
        let mut machine = with_creators();
        let invited = |added, known| Ok(Reply::Invited { added, known });
        assert_eq!(invite(&mut machine, CREATOR, &[1, 2, 2]), invited(2, 1));
        assert_eq!(invite(&mut machine, CREATOR, &[1, 2, 3]), invited(1, 2));
        assert_eq!(invite(&mut machine, OTHER_CREATOR, &[1]), invited(1, 0));
        for _ in 0..2 {
            assert_eq!(decline(&mut machine, CREATOR, 2), Ok(Reply::Answered { account_id: None }));
        }
        assert_eq!(invite(&mut machine, OTHER_CREATOR, &[2, 3]), invited(1, 1));
        assert_eq!(accept(&mut machine, CREATOR, 2), Err(Rejection::WrongState.into()));
        let counts = invitation_counts(&machine.view, CREATOR).expect("in-memory reads do not fail");
        assert_eq!(counts, InvitationCounts { asked: 3, accepted: 0, declined: 1 });
    }

    #[test]
    fn person_who_accepts_follows_with_an_old_or_a_new_account() {
        let mut machine = with_creators();
        machine.run(accounts::Command::Register(account(7, Role::Buyer))).expect("the address is free");
        invite(&mut machine, CREATOR, &[7, 8]).expect("the creator has confirmed the address");
        for n in [7, 8, 8] {
            let account_id = Some(AccountId::from_u128(n));
            assert_eq!(accept(&mut machine, CREATOR, n), Ok(Reply::Answered { account_id }));
        }
        assert_eq!(decline(&mut machine, CREATOR, 8), Err(Rejection::WrongState.into()));
        for (follower, is_new) in [(7, false), (8, true)] {
            let follower = AccountId::from_u128(follower);
            assert!(follows::edge(&machine.view, follower, CREATOR).is_ok_and(|edge| edge.is_some()));
            // Nothing says that the invited person has opened the old one.
            assert_eq!(accounts::is_email_verified(&machine.view, follower).ok(), Some(is_new));
        }
        let answered = invitation(&machine.view, invitation_id(CREATOR, 8)).expect("in-memory reads do not fail");
        assert_eq!(answered.map(|it| (it.status, it.address.sealed)), Some((InvitationStatus::Accepted, vec![])));
    }

    #[test]
    fn person_who_was_invited_at_a_former_address_follows_without_confirming_the_other_one() {
        let mut machine = with_creators();
        machine.run(accounts::Command::Register(account(7, Role::Buyer))).expect("the address is free");
        invite(&mut machine, CREATOR, &[7]).expect("the creator has confirmed the address");
        let (account_id, email) = (AccountId::from_u128(7), "ben@new.example".to_owned());
        let change = accounts::ChangeEmail { account_id, email, verified: false, secret: [7; 16] };
        machine.run(accounts::Command::ChangeEmail(change)).expect("the address is free");
        assert_eq!(accept(&mut machine, CREATOR, 7), Ok(Reply::Answered { account_id: Some(account_id) }));
        assert!(follows::edge(&machine.view, account_id, CREATOR).is_ok_and(|edge| edge.is_some()));
        assert_eq!(accounts::is_email_verified(&machine.view, account_id).ok(), Some(false));
    }

    #[test]
    fn rejected_answer_opens_no_account() {
        let mut machine = with_creators();
        assert_eq!(accept(&mut machine, CREATOR, 7), Err(Rejection::NotFound.into()));
        invite(&mut machine, CREATOR, &[7, 8]).expect("the creator has confirmed the address");
        machine.run(accounts::Command::Register(account(7, Role::Buyer))).expect("the address is free");
        let disable = Disable { account_id: AccountId::from_u128(7) };
        machine.run(accounts::Command::Disable(disable)).expect("it exists");
        assert_eq!(accept(&mut machine, CREATOR, 7), Err(accounts::Rejection::Disabled.into()));
        let set_role = accounts::SetRole { account_id: CREATOR, role: Role::Buyer };
        machine.run(accounts::Command::SetRole(set_role)).expect("it exists");
        assert_eq!(accept(&mut machine, CREATOR, 8), Err(follows::Rejection::CreatorNotFound.into()));
        assert_eq!(accounts::get(&machine.view, AccountId::from_u128(8)).ok(), Some(None));
    }

    #[test]
    fn number_of_invitations_is_limited_and_needs_a_confirmed_address() {
        let mut machine = Machine::with_creator();
        assert_eq!(invite(&mut machine, CREATOR, &[1]), Err(Rejection::NotVerified.into()));
        let mut machine = with_creators();
        assert_eq!(invite(&mut machine, CREATOR, &[1; BATCH_MAX + 1]), Err(Rejection::BadField.into()));
        let asked = InvitationCounts { asked: INVITATIONS_MAX - 1, ..InvitationCounts::default() };
        let key = keys::of_id(keys::INVITATION_COUNTS, CREATOR.bytes());
        machine.view.0.insert(key.to_vec(), codec::encode(&asked));
        assert_eq!(invite(&mut machine, CREATOR, &[1, 2]), Err(Rejection::TooMany { left: 1 }.into()));
        invite(&mut machine, CREATOR, &[1]).expect("one is left");
    }
}
