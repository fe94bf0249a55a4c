//! Customers of the operator's own site, which vouches for them instead of a password.
//!
//! Vouching proves what a mailed code proves, and reaches less: only a buyer without a second factor, and only for as long
//! as the account is one ([`Account::accepts_session`]).
//!
//! A sign-in link is stored as a session that can only be exchanged for another one. So it expires like a session, and
//! ends with the sessions of its account.

use std::net::IpAddr;

use minicbor::{Decode, Encode};

use super::api_keys::revoke_all;
use super::guests::hand_over;
use super::register::{is_language, is_well_formed, new_account};
use super::sessions::{close_session, close_sessions, open_vouched_session};
use super::update::end_unproven_access;
use super::verify_email::with_proven_address;
use super::{Account, Register, Rejection, Reply, Role, Session, SignIn, SignInMethods, Vouching, table};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::{AccountId, ApiKeyId, ApplyError, Entry, FatalError, Feature, SessionId, Timestamp, View};

/// The longest external id, in characters.
pub const EXTERNAL_ID_MAX: usize = 255;
/// The longest path that a sign-in link leads to, in bytes.
pub const NEXT_MAX: usize = 2_000;
/// How long a sign-in link can be used.
pub const SIGN_IN_LINK_MS: u64 = 5 * 60_000;
/// How many of the newest sessions end at once with a second factor. Older ones end with their access tokens.
const SESSIONS_CLOSED_MAX: usize = 100;

/// Finds or registers the buyer with an external id, opens a session, and stores a sign-in link.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Vouch {
    #[n(0)]
    pub external_id: String,
    /// Normalized by the node that takes the request.
    #[n(1)]
    pub email: String,
    #[n(2)]
    pub display_name: String,
    /// If absent, that of the account stays.
    #[n(3)]
    pub language: Option<String>,
    /// Its account id is for a new account, and its session epoch is ignored.
    #[n(4)]
    pub sign_in: SignIn,
    /// The buyer's, for the session but not for the link.
    #[n(5)]
    pub ip_address: Option<IpAddr>,
    #[n(6)]
    pub link: NewSignInLink,
    /// The API key that vouches, for the audit trail.
    #[n(7)]
    pub key_id: Option<ApiKeyId>,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct NewSignInLink {
    #[n(0)]
    pub id: SessionId,
    #[cbor(n(1), with = "minicbor::bytes")]
    pub secret_hash: [u8; 32],
    #[n(2)]
    pub next: String,
}

/// Exchanges a sign-in link for a session.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct SignInByLink {
    #[n(0)]
    pub link_id: SessionId,
    #[cbor(n(1), with = "minicbor::bytes")]
    pub secret_hash: [u8; 32],
    #[n(2)]
    pub sign_in: SignIn,
}

/// The reply to [`Vouch`].
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Vouched {
    #[n(0)]
    pub account: Account,
    #[n(1)]
    pub session: Session,
}

/// A sign-in link that can be used.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SignInLink {
    pub account: Account,
    pub next: String,
}

/// Whom a [`Vouch`] is about, and whether it may open that account.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Customer {
    /// The account with the external id, or else the one with the address. Absent for a new customer.
    pub account: Option<Account>,
    /// In this order: `Disabled`, `OwnSignInNeeded`, `EmailTaken`.
    pub refusal: Option<Rejection>,
}

pub(crate) fn find_customer(view: &dyn View, command: &Vouch) -> Result<Customer, FatalError> {
    let owner = table::by_email(view, &command.email)?;
    let linked = table::by_external_id(view, &command.external_id)?;
    let is_taken = match (&linked, &owner) {
        (_, None) => false,
        (Some(linked), Some(owner)) => linked.id != owner.id,
        // Whoever reads mail at a former address can only undo the change.
        (None, Some(owner)) => owner.external_id.is_some() || !owner.has_address(&command.email),
    };

    let account = linked.or(owner);
    let refusal = match &account {
        Some(account) if account.disabled_at.is_some() => Some(Rejection::Disabled),
        Some(account) if !account.can_be_vouched_for() => Some(Rejection::OwnSignInNeeded),
        _ => is_taken.then_some(Rejection::EmailTaken),
    };
    Ok(Customer { account, refusal })
}

/// Vouches for a customer. The account gets the address, the name and the language. Sends no mail. A
/// [refusal](Customer::refusal) is a reply, because it is audited and a rejection writes nothing.
///
/// Rejects: `BadField`. Emits `SessionsClosed` if somebody else may have had the account.
pub(super) fn vouch(tx: &mut Tx, entry: &Entry, command: Vouch) -> Result<Reply, ApplyError> {
    ensure(tx.has(Feature::Vouching), Rejection::BadField)?;
    ensure((1..=EXTERNAL_ID_MAX).contains(&command.external_id.chars().count()), Rejection::BadField)?;
    ensure(is_well_formed(tx, &command.email, &command.display_name)?, Rejection::BadField)?;
    ensure(command.language.as_deref().is_none_or(is_language), Rejection::BadField)?;
    ensure(command.link.next.len() <= NEXT_MAX, Rejection::BadField)?;
    ensure(command.link.id != command.sign_in.session_id, Rejection::BadField)?;
    ensure(table::session(tx, command.link.id)?.is_none(), Rejection::BadField)?;

    let customer = find_customer(tx, &command)?;
    if let Some(refusal) = customer.refusal {
        return Ok(Reply::VouchRefused(refusal));
    }
    let account = match customer.account {
        Some(account) => follow_site(tx, entry, account, &command)?,
        None => register(tx, entry, &command)?,
    };

    let Vouch { sign_in, ip_address, link, .. } = command;
    put_link(tx, entry, &account, link);
    let sign_in = SignIn { account_id: account.id, session_epoch: account.session_epoch, ..sign_in };
    let session = open_vouched_session(tx, entry, sign_in, ip_address)?;
    Ok(Reply::Vouched(Box::new(Vouched { account, session })))
}

fn register(tx: &mut Tx, entry: &Entry, command: &Vouch) -> Result<Account, ApplyError> {
    ensure(!table::exists(tx, command.sign_in.account_id)?, Rejection::BadField)?;

    let register = Register {
        account_id: command.sign_in.account_id,
        email: command.email.clone(),
        display_name: command.display_name.clone(),
        role: Role::Buyer,
        password_hash: String::new(),
        language: command.language.clone(),
    };
    let account = with_proven_address(entry, new_account(entry, register));
    let account = Account { external_id: Some(command.external_id.clone()), ..account };
    table::insert(tx, &account);
    tx.put(table::external_id_key(&command.external_id), &account.id);
    Ok(account)
}

/// Gives an existing account what the site says of its customer.
fn follow_site(tx: &mut Tx, entry: &Entry, before: Account, command: &Vouch) -> Result<Account, ApplyError> {
    let is_moved = !before.has_address(&command.email);
    let may_be_of_stranger = before.is_guest() || before.email_verified_at.is_none();

    let mut account = before.clone();
    if is_moved {
        account = leave_address(tx, account, &command.email)?;
    }
    if may_be_of_stranger {
        account = end_unproven_access(tx, hand_over(account))?;
    }
    account.email.clone_from(&command.email);
    account.display_name.clone_from(&command.display_name);
    account.language = command.language.clone().or(account.language);
    account.external_id = Some(command.external_id.clone());

    if before.external_id.is_none() {
        tx.put(table::external_id_key(&command.external_id), &account.id);
    }
    let is_renamed = account.email != before.email || account.display_name != before.display_name;
    if is_renamed || before.external_id.is_none() {
        tx.buyer_changed(account.id);
    }

    if is_moved || may_be_of_stranger {
        let account = Account { password_hash: String::new(), ..with_proven_address(entry, account) };
        return close_sessions(tx, entry, account, None);
    }
    if account != before {
        account.version = entry.index;
        tx.put(table::account_key(account.id), &account);
    }
    Ok(account)
}

/// Frees the address of an account, and takes the new one for it. Passkeys and API keys go, since the reader of the former
/// mailbox may have added them. The caller stores the account without its password, and closes its sessions.
fn leave_address(tx: &mut Tx, mut account: Account, email: &str) -> Result<Account, FatalError> {
    if let Some(former) = account.former_email.take_if(|former| former.email.to_lowercase() == email.to_lowercase()) {
        table::delete_due(tx, former.until, account.id);
    }
    tx.delete(table::email_key(&account.email));
    tx.put(table::email_key(email), &account.id);

    revoke_all(tx, account.id)?;
    table::put_sign_in_methods(tx, account.id, &SignInMethods::default());
    Ok(account)
}

fn put_link(tx: &mut Tx, entry: &Entry, account: &Account, link: NewSignInLink) {
    let row = Session {
        id: link.id,
        account_id: account.id,
        refresh_hash: link.secret_hash,
        opened_at: entry.now,
        expires_at: entry.now.after_ms(SIGN_IN_LINK_MS),
        session_epoch: account.session_epoch,
        device: None,
        vouching: Some(Box::new(Vouching::Link { next: link.next })),
    };
    tx.put(table::session_key(row.id), &row);
    table::schedule_expiry(tx, entry, &row);
}

/// The link with this id and secret, unless it was used, has expired, or no longer opens its account.
pub fn sign_in_link(
    view: &dyn View,
    id: SessionId,
    secret_hash: [u8; 32],
    now: Timestamp,
) -> Result<Option<SignInLink>, FatalError> {
    let Some((row, account)) = table::active_session(view, id)? else { return Ok(None) };
    let Some(Vouching::Link { next }) = row.vouching.map(|vouching| *vouching) else { return Ok(None) };
    let is_valid = row.refresh_hash == secret_hash && now < row.expires_at;
    Ok(is_valid.then_some(SignInLink { account, next }))
}

/// Opens a session and uses up the link.
///
/// Rejects: `LinkEnded`.
pub(super) fn sign_in_by_link(tx: &mut Tx, entry: &Entry, command: SignInByLink) -> Result<Reply, ApplyError> {
    let SignInByLink { link_id, secret_hash, sign_in } = command;
    let link = sign_in_link(tx, link_id, secret_hash, entry.now)?.ok_or(Rejection::LinkEnded)?;
    ensure(link.account.id == sign_in.account_id, Rejection::LinkEnded)?;

    // No rejections from here on.
    tx.delete(table::session_key(link_id));
    let sign_in = SignIn { session_epoch: link.account.session_epoch, ..sign_in };
    Ok(Reply::SignedIn(open_vouched_session(tx, entry, sign_in, None)?))
}

/// Closes the vouched sessions of an account that is about to ask for a second factor, so that nodes drop their cached
/// tokens. Emits `SessionClosed` for each.
pub(super) fn close_vouched_sessions(tx: &mut Tx, account_id: AccountId) -> Result<(), FatalError> {
    for session in table::sessions_of(tx, account_id, SESSIONS_CLOSED_MAX)? {
        if session.is_vouched() {
            close_session(tx, &session);
        }
    }
    Ok(())
}

/// Frees the external id of an account. The caller stores the account without it, and closes its sessions.
pub(super) fn unlink(tx: &mut Tx, account: &Account) {
    if let Some(external_id) = &account.external_id {
        tx.delete(table::external_id_key(external_id));
    }
}
