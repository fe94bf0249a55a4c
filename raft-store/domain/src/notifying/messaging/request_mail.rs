//! Mails that a person asks for, and signing in with the code of one.

use super::{CODE_GUESSES, Kind, Mail, Rejection, Reply, RequestMail, Requests, SignInByCode, table};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::people::accounts;
use crate::storage::keys;
use crate::{AccountId, ApplyError, Entry, FatalError, Feature, HOUR_MS};

/// The pause after the first request of a day. It doubles with each one.
const PAUSE_MS: u64 = 60_000;
const PAUSE_MAX_MS: u64 = HOUR_MS;
/// After this many requests of a day, the pause is the same for all addresses that an account wants to have.
const ADDRESSES_PER_DAY: u32 = 10;
/// Until this many requests of a day, a code that has ended is replaced without a pause. Each new code allows more
/// guesses, so there must be a limit.
const REPLACED_CODES_PER_DAY: u32 = 10;

/// Sends a link or a code to the address of an account, or to the one that it wants to have.
///
/// Rejects: `BadField` (another kind of mail, or an address that is malformed, missing or not needed). The reply tells
/// nothing else: no mail is created for an account that is missing or disabled, for an address that is confirmed already,
/// and too soon after the last one. While the secret of the last mail to the same address is valid, the next one has the
/// same, so that all of them work. Since state version 5 the first codes of a day have no pause once the last one has
/// ended: a stranger may have used up its guesses.
pub(super) fn request_mail(tx: &mut Tx, entry: &Entry, command: RequestMail) -> Result<Reply, ApplyError> {
    let RequestMail { mail_id, account_id, kind, secret, email, sender } = command;
    let sender = if tx.has(Feature::UnprovedAddresses) && kind == Kind::SignInCode { sender } else { None };
    let is_valid = match &email {
        Some(email) => kind == Kind::NewEmail && accounts::is_email(email),
        None => kind != Kind::NewEmail && kind.is_on_request(),
    };
    ensure(is_valid, Rejection::BadField)?;
    let account = accounts::get(tx, account_id)?.filter(|account| account.disabled_at.is_none());
    let Some(account) = account else { return Ok(Reply::Accepted) };
    let before = table::requests(tx, account_id, kind)?;
    let is_needless = kind == Kind::VerifyEmail && account.reads_mail();
    let replaces_codes = kind == Kind::SignInCode && Feature::CodeReplacement.is_active(tx)?;
    let is_too_early = before.as_ref().is_some_and(|last| {
        let concerns_it = last.email == email || last.count >= ADDRESSES_PER_DAY;
        let has_ended = replaces_codes && (!last.is_valid(kind, &account, entry.now) || last.guesses_left == 0);
        let is_among_first = last.count < REPLACED_CODES_PER_DAY || last.day != entry.now.day();
        let is_replaced = has_ended && (is_among_first || sender.is_some_and(|sender| last.is_new_sender(sender)));
        concerns_it && !is_replaced && entry.now < last.last_at.after_ms(pause_ms(last.count))
    });
    let mail = Mail::new(entry, mail_id, kind, account_id);
    if is_needless || is_too_early || !table::insert(tx, entry, &mail)? {
        return Ok(Reply::Accepted);
    }
    let day = entry.now.day();
    let count = before.as_ref().filter(|last| last.day == day).map_or(1, |last| last.count + 1);
    let is_good = |last: &Requests| last.email == email && last.is_valid(kind, &account, entry.now);
    let senders = before.as_ref().filter(|last| last.day == day).and_then(|last| last.senders.clone());
    let mut requests = match before.filter(is_good) {
        // A new secret would end the code that the owner of the address may be typing.
        Some(last) if last.is_exhausted.is_some() => {
            Requests { day, count, last_at: entry.now, senders, guesses_left: CODE_GUESSES, is_exhausted: None, ..last }
        }
        Some(last) => Requests { day, count, last_at: entry.now, senders, ..last },
        None => Requests {
            day,
            count,
            last_at: entry.now,
            secret,
            guesses_left: CODE_GUESSES,
            session_epoch: account.session_epoch,
            email,
            sent_to: kind.lets_in().then(|| account.email.clone()),
            senders,
            is_exhausted: None,
        },
    };
    if let Some(sender) = sender {
        requests.note_sender(sender);
    }
    table::put_requests(tx, account_id, kind, &requests);
    Ok(Reply::Accepted)
}

/// How long the next request is ignored after this many of a day.
fn pause_ms(count: u32) -> u64 {
    // More doublings would not change the result.
    let doublings = count.saturating_sub(1).min(6);
    (PAUSE_MS << doublings).min(PAUSE_MAX_MS)
}

/// Deletes at most `limit` rows of a closed account: its requests for mails, its devices, and the counts of its
/// invitations. Returns how many.
pub(crate) fn forget(tx: &mut Tx, _entry: &Entry, account: AccountId, limit: usize) -> Result<usize, FatalError> {
    let mut done = 0;
    for prefix in [
        keys::MAIL_REQUESTS,
        keys::CHANNELS,
        keys::INVITATION_DELIVERY,
        keys::SUBSCRIPTIONS,
        keys::LAST_MESSAGE,
        keys::MESSAGE_COMPLAINTS,
    ] {
        done += tx.delete_rows(&keys::of_id(prefix, account.bytes()), limit - done)?;
    }
    Ok(done)
}

/// Opens a session with the code that was mailed last. The address is confirmed by that, too.
///
/// A wrong code costs a guess. Rejects what [`accounts::sign_in_by_mail`] rejects, and the code stays as it was.
pub(super) fn sign_in_by_code(tx: &mut Tx, entry: &Entry, command: SignInByCode) -> Result<Reply, ApplyError> {
    let (SignInByCode { sign_in, code, session, is_repeatable, sender }, kind) = (command, Kind::SignInCode);
    let sender = if tx.has(Feature::UnprovedAddresses) { sender } else { None };
    let account_id = sign_in.account_id;
    if is_repeatable == Some(true)
        && let Some(first) = accounts::repeated_session(tx, entry, account_id, &sign_in)?
    {
        return Ok(Reply::SignedIn(first));
    }
    let stored = accounts::get(tx, account_id)?.zip(table::requests(tx, account_id, kind)?);
    let valid = stored.filter(|(account, requests)| requests.is_valid(kind, account, entry.now));
    let Some((account, mut requests)) = valid else { return Ok(Reply::WrongCode) };
    if !requests.allows_guess(sender) {
        return Ok(Reply::WrongCode);
    }
    if code != requests.code() {
        requests.count_wrong_guess(sender);
        table::put_requests(tx, account_id, kind, &requests);
        return Ok(Reply::WrongCode);
    }

    // Only the owner knows the code, and should not wait for the next one.
    let count = if Feature::CodeReplacement.is_active(tx)? { 0 } else { requests.count };
    let used = Requests { count, guesses_left: 0, senders: None, is_exhausted: None, ..requests };
    table::put_requests(tx, account_id, kind, &used);

    let session = session.map(|id| accounts::session(tx, id)).transpose()?.flatten();
    let is_own_session = session.is_some_and(|session| account.accepts_session(&session));
    let reply = accounts::sign_in_by_mail(tx, entry, sign_in, is_own_session)?;
    if !is_own_session {
        super::guests::hand_over(tx, entry, &account)?;
    }
    if account.email_refused_at.is_some() {
        super::resend::resend_if_unblocked(tx, entry, account.id)?;
    }
    match reply {
        accounts::Reply::SignedIn(session) => Ok(Reply::SignedIn(session)),
        other => unreachable!("signing in opens a session: {other:?}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::state_machine::testing::Machine;
    use crate::notifying::messaging::testing::{CREATOR, FOLLOWER};
    use crate::notifying::messaging::{Command, mails, requests};
    use crate::people::accounts::{Disable, SetSecondFactor, SignIn, SignOutEverywhere, Totp, VerifyEmail};
    use crate::{MailId, Rejection as AnyRejection, SessionId};

    /// That of the secret `[1; 16]`.
    const CODE: u32 = 76_673;

    fn mail_count(machine: &Machine) -> usize {
        mails(&machine.view, None, 99).expect("in-memory reads do not fail").len()
    }

    #[test]
    fn pause_after_each_request_doubles_up_to_an_hour() {
        let minutes = [1, 2, 3, 4, 5, 6, 7, 8, 99].map(|count| pause_ms(count) / 60_000);
        assert_eq!(minutes, [1, 2, 4, 8, 16, 32, 60, 60, 60]);
        let mut machine = Machine::with_followers(1);
        for minute in 0..24 * 60 {
            machine.request_mail(minute, 2, Kind::ResetPassword);
            machine.now.0 += 60_000;
        }
        assert_eq!(mail_count(&machine), 29, "a request each minute of a day");
    }

    #[test]
    fn all_mails_have_the_same_code_until_it_ends() {
        let mut machine = Machine::with_followers(1);
        let mut secret_after = |mail: u128, wait_ms: u64| {
            machine.now.0 += wait_ms;
            machine.request_mail(mail, 2, Kind::SignInCode);
            let stored = requests(&machine.view, FOLLOWER, Kind::SignInCode).expect("in-memory reads do not fail");
            stored.expect("there was a request").secret[0]
        };
        let secrets = [(1, 0), (2, 60_000), (3, 599_999), (4, 600_000)].map(|(mail, wait)| secret_after(mail, wait));
        assert_eq!(secrets, [1, 1, 1, 4]);
        let everywhere = SignOutEverywhere { account_id: FOLLOWER, except: None };
        machine.run(accounts::Command::SignOutEverywhere(everywhere)).expect("it exists");
        machine.now.0 += 480_000;
        machine.request_mail(5, 2, Kind::SignInCode);
        let stored = requests(&machine.view, FOLLOWER, Kind::SignInCode).expect("in-memory reads do not fail");
        assert_eq!(stored.map(|stored| stored.secret), Some([5; 16]), "the other one ended with the sessions");
    }

    #[test]
    fn what_was_mailed_to_a_former_address_opens_nothing() {
        let mut machine = Machine::with_creator();
        let opens = |machine: &Machine, kind| {
            let account = accounts::get(&machine.view, CREATOR).expect("in-memory reads do not fail");
            let stored = requests(&machine.view, CREATOR, kind).expect("in-memory reads do not fail");
            stored.expect("there was a request").is_valid(kind, &account.expect("it exists"), machine.now)
        };
        let kinds = [Kind::ResetPassword, Kind::SignInCode, Kind::LostFactor];
        for (n, kind) in (1..).zip(kinds) {
            machine.request_mail(n, 1, kind);
            assert!(opens(&machine, kind), "{kind:?}");
        }
        let (email, secret) = ("right@example.com".to_owned(), [9; 16]);
        let change = accounts::ChangeEmail { account_id: CREATOR, email, verified: true, secret };
        machine.run(accounts::Command::ChangeEmail(change)).expect("the address is free");
        for (n, kind) in (4..).zip(kinds) {
            assert!(!opens(&machine, kind), "{kind:?}: the address may have been a stranger's");
            machine.now.0 += 60_000;
            machine.request_mail(n, 1, kind);
            assert!(opens(&machine, kind), "{kind:?}: the new address has another one");
        }
    }

    #[test]
    fn needless_requests_are_accepted_and_send_nothing() {
        let mut machine = Machine::with_followers(2);
        let disable = Disable { account_id: AccountId::from_u128(3) };
        machine.run(accounts::Command::Disable(disable)).expect("it exists");
        for (account, kind) in [(99, Kind::ResetPassword), (3, Kind::ResetPassword), (2, Kind::VerifyEmail)] {
            machine.request_mail(1, account, kind);
        }
        assert_eq!(mail_count(&machine), 0);
        machine.request_mail(1, 1, Kind::VerifyEmail);
        machine.request_mail(1, 2, Kind::ResetPassword);
        assert_eq!(machine.mail(1).kind, Kind::VerifyEmail, "the id was taken");
        let (mail_id, kind) = (MailId::from_u128(9), Kind::Receipt);
        let receipt = RequestMail { mail_id, account_id: CREATOR, kind, secret: [9; 16], email: None, sender: None };
        assert_eq!(machine.messaging(Command::RequestMail(receipt)), Err(Rejection::BadField.into()));
    }

    /// Asks for a mail to another address of the creator, and returns the first byte of the secret that is stored then.
    fn ask_for(machine: &mut Machine, n: u128, email: &str) -> u8 {
        let (mail_id, email) = (MailId::from_u128(n), Some(email.to_owned()));
        let request = RequestMail {
            mail_id,
            account_id: CREATOR,
            kind: Kind::NewEmail,
            secret: [n as u8; 16],
            email,
            sender: None,
        };
        assert_eq!(machine.messaging(Command::RequestMail(request)), Ok(Reply::Accepted));
        let stored = requests(&machine.view, CREATOR, Kind::NewEmail).expect("in-memory reads do not fail");
        stored.expect("there was a request").secret[0]
    }

    #[test]
    fn each_new_address_has_its_own_secret_and_pause_until_there_were_many() {
        let mut machine = Machine::with_creator();
        let asked = [(1, "a@b"), (2, "a@b"), (3, "c@d"), (4, "c@d"), (5, "a@b")];
        assert_eq!(asked.map(|(n, email)| ask_for(&mut machine, n, email)), [1, 1, 3, 3, 5]);
        assert_eq!(mail_count(&machine), 3, "the others came too soon");
        machine.now.0 += pause_ms(3);
        assert_eq!((ask_for(&mut machine, 6, "a@b"), mail_count(&machine)), (5, 4), "the link is still valid");
        let more = (7..20).map(|n| ask_for(&mut machine, n, &format!("{n}@b")));
        assert_eq!(more.max(), Some(12), "the tenth request of the day was the last");
    }

    #[test]
    fn only_a_mail_to_another_address_names_one() {
        let mut machine = Machine::with_creator();
        for (kind, email) in [
            (Kind::NewEmail, None),
            (Kind::NewEmail, Some("ada")),
            (Kind::ResetPassword, Some("a@b")),
            (Kind::EmailChanged, None),
        ] {
            let (mail_id, email) = (MailId::from_u128(1), email.map(str::to_owned));
            let request = RequestMail { mail_id, account_id: CREATOR, kind, secret: [1; 16], email, sender: None };
            assert_eq!(machine.messaging(Command::RequestMail(request)), Err(Rejection::BadField.into()), "{kind:?}");
        }
    }

    fn sign_in(machine: &mut Machine, code: u32, session_epoch: Option<u64>) -> Result<Reply, AnyRejection> {
        let (session_id, refresh_hash) = (SessionId::from_u128(1), [1; 32]);
        let (account_id, lifetime_ms, device) = (CREATOR, 1_000, None);
        let sign_in = SignIn { session_id, account_id, refresh_hash, lifetime_ms, session_epoch, device };
        machine.messaging(Command::SignInByCode(SignInByCode {
            sign_in,
            code,
            session: None,
            is_repeatable: None,
            sender: None,
        }))
    }

    #[test]
    fn code_opens_one_session_unless_it_was_guessed_five_times() {
        for (guesses, is_good) in [(0, true), (4, true), (5, false)] {
            let mut machine = Machine::with_creator();
            machine.request_mail(1, 1, Kind::SignInCode);
            for _ in 0..guesses {
                assert_eq!(sign_in(&mut machine, CODE + 1, None), Ok(Reply::WrongCode));
            }
            let signed_in = sign_in(&mut machine, CODE, None);
            assert_eq!(matches!(signed_in, Ok(Reply::SignedIn(_))), is_good, "{guesses} guesses");
            assert_eq!(accounts::is_email_verified(&machine.view, CREATOR).ok(), Some(is_good));
            assert_eq!(sign_in(&mut machine, CODE, None), Ok(Reply::WrongCode), "it is used up");
        }
    }

    #[test]
    fn code_that_a_stranger_has_used_up_is_replaced_at_once_but_not_without_end() {
        let mut machine = Machine::with_followers(0);
        for n in 1..=2 * u128::from(REPLACED_CODES_PER_DAY) {
            machine.request_mail(n, 1, Kind::SignInCode);
            for _ in 0..CODE_GUESSES {
                assert_eq!(sign_in(&mut machine, 1_000_000, None), Ok(Reply::WrongCode));
            }
        }
        assert_eq!(mail_count(&machine), REPLACED_CODES_PER_DAY as usize);
        machine.now.0 += PAUSE_MAX_MS;
        machine.request_mail(99, 1, Kind::SignInCode);
        let stored = requests(&machine.view, CREATOR, Kind::SignInCode).expect("in-memory reads do not fail");
        let signed_in = sign_in(&mut machine, stored.expect("there was a request").code(), None);
        assert!(matches!(signed_in, Ok(Reply::SignedIn(_))), "{signed_in:?}");
        machine.request_mail(100, 1, Kind::SignInCode);
        assert_eq!(machine.mail(100).kind, Kind::SignInCode, "the owner signs in on another device");
    }

    #[test]
    fn code_stays_good_while_a_second_factor_is_asked_for() {
        let mut machine = Machine::with_creator();
        let verify = VerifyEmail { account_id: CREATOR };
        machine.run(accounts::Command::VerifyEmail(verify)).expect("it exists");
        machine.request_mail(1, 1, Kind::SignInCode);
        let set = |required| {
            let totp = Some(Totp { secret: [7; 20], last_step: 0 });
            accounts::Command::SetSecondFactor(SetSecondFactor { account_id: CREATOR, required, totp })
        };
        machine.run(set(true)).expect("there is an app");
        for _ in 0..=CODE_GUESSES {
            let rejection = accounts::Rejection::SecondFactorNeeded;
            assert_eq!(sign_in(&mut machine, CODE, None), Err(rejection.into()));
        }
        machine.run(set(false)).expect("it always works");
        sign_in(&mut machine, CODE, None).expect("the code was not used up");
    }

    #[test]
    fn code_ends_after_ten_minutes_and_is_kept_by_a_rejected_sign_in() {
        let mut machine = Machine::with_creator();
        assert_eq!(sign_in(&mut machine, CODE, None), Ok(Reply::WrongCode), "there is none");
        machine.request_mail(1, 1, Kind::SignInCode);
        let rejection = accounts::Rejection::ChangedSince;
        assert_eq!(sign_in(&mut machine, CODE, Some(7)), Err(rejection.into()));
        machine.now.0 += 599_999;
        let (view, now, index) = (machine.view.clone(), machine.now.after_ms(1), machine.index);
        let mut later = Machine { view, now, index, ..Machine::default() };
        assert_eq!(sign_in(&mut later, CODE, None), Ok(Reply::WrongCode));
        sign_in(&mut machine, CODE, None).expect("it is the last moment");
    }
}
