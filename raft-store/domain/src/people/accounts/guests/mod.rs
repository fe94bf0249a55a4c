//! Guests: accounts that are created from an email address alone, and signed in at once.
//! A guest that comes with its first hold may give its address later.
//!
//! ```text
//!  register ──► unconfirmed ──link──► confirmed ──mailed code, new password──► ordinary account
//!                    ├──────────────────────────────────────────────────────────────┘
//!                    └──nothing bought within a week──► closed
//! ```
//!
//! Anybody can type any address, so the guest's session may not belong to the owner of the mailbox. A link only confirms
//! the address. The account stays a guest until somebody signs in by mail, which ends all earlier sessions. Until then it
//! cannot get anything that would outlast them, such as API keys or passkeys, nor sell.

use minicbor::{Decode, Encode};

use super::register::{is_email, is_language, new_account};
use super::sessions::open_session;
use super::{Account, Close, Register, Rejection, Reply, Role, Session, SignIn, close, table};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::storage::keys::{self, key};
use crate::storage::view::ScanOrder;
use crate::{AccountId, ApplyError, DAY_MS, Entry, FatalError, Feature, HOUR_MS, SessionId, Timestamp, View};

/// The display name of a guest. Names are public, so it is not taken from the email address.
pub const GUEST_NAME: &str = "Guest";
/// How long an unconfirmed guest that has bought nothing is kept.
pub const GUEST_LIFETIME_MS: u64 = 7 * DAY_MS;
/// How many creators an unconfirmed guest can follow, so that one command can undo it.
pub const GUEST_FOLLOWING_MAX: u32 = 20;
/// How long a sign-in can be repeated, and how many of the newest sessions are compared with it.
const REPEAT_MS: u64 = HOUR_MS;
const SESSIONS_COMPARED: usize = 4;
/// The first two random bytes in the id of every guest.
const ID_MARK: [u8; 2] = *b"gu";

/// Registers a guest, and opens its session.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct RegisterGuest {
    /// Normalized by the node that takes the request.
    #[n(0)]
    pub email: String,
    #[n(1)]
    pub language: Option<String>,
    /// Has the id of the account, from [`guest_id`].
    #[n(2)]
    pub sign_in: SignIn,
}

/// Marks a new id as a guest's, so that purchases need not read any other account to know that it is none.
pub fn guest_id(id: AccountId) -> AccountId {
    let mut bytes = id.bytes();
    bytes[6..8].copy_from_slice(&ID_MARK);
    AccountId::from_bytes(bytes)
}

/// Whether the account is a guest whose address is not confirmed.
pub(crate) fn is_unconfirmed_guest(view: &dyn View, id: AccountId) -> Result<bool, FatalError> {
    Ok(guest_id(id) == id && table::get(view, id)?.is_some_and(|account| account.is_unconfirmed_guest()))
}

/// Whether the account is a guest without an email address.
pub(crate) fn lacks_address(view: &dyn View, id: AccountId) -> Result<bool, FatalError> {
    Ok(guest_id(id) == id && table::get(view, id)?.is_some_and(|account| account.email.is_empty()))
}

/// Rejects a guest with `Guest`.
pub(crate) fn ensure_no_guest(view: &dyn View, id: AccountId) -> Result<(), ApplyError> {
    let is_guest = guest_id(id) == id && table::get(view, id)?.is_some_and(|account| account.is_guest());
    ensure(!is_guest, Rejection::Guest)
}

/// Registers a guest. The same address with the same refresh token returns the first session again, so a request whose
/// response was lost can be repeated. The address may be empty, for a browser that acts first. Emits
/// nothing, so that no mail is sent.
///
/// Rejects, in this order: `BadField`, `EmailTaken`.
pub(super) fn register_guest(tx: &mut Tx, entry: &Entry, command: RegisterGuest) -> Result<Reply, ApplyError> {
    if command.email.is_empty() && tx.has(Feature::GuestPlaces) {
        let SignIn { session_id, refresh_hash, .. } = command.sign_in;
        if let Some(first) = holder_session(tx, session_id, refresh_hash, entry.now)? {
            return Ok(Reply::SignedIn(first));
        }
        return Ok(Reply::SignedIn(register_holder(tx, entry, command)?));
    }

    let RegisterGuest { email, language, sign_in } = command;
    ensure(is_email(&email), Rejection::BadField)?;
    ensure_valid(language.as_deref(), &sign_in)?;
    if let Some(existing) = table::by_email(tx, &email)? {
        let first = repeated_session(tx, entry, existing.id, &sign_in)?.filter(|_| existing.is_guest());
        return Ok(Reply::SignedIn(first.ok_or(Rejection::EmailTaken)?));
    }
    Ok(Reply::SignedIn(insert_guest(tx, entry, RegisterGuest { email, language, sign_in })?))
}

/// Registers the guest of a first hold. It has no address if the given one is empty, wrong or another account's, because
/// none of that may cost the hold.
///
/// Rejects: `BadField`.
pub(crate) fn register_holder(tx: &mut Tx, entry: &Entry, mut guest: RegisterGuest) -> Result<Session, ApplyError> {
    ensure_valid(guest.language.as_deref(), &guest.sign_in)?;
    if !is_email(&guest.email) || table::by_email(tx, &guest.email)?.is_some() {
        guest.email.clear();
    }
    insert_guest(tx, entry, guest)
}

/// Registers the guest that stands for the buyer of a sale which the seller has recorded. It has neither an address nor a
/// session, so nobody can use it.
///
/// Rejects: `BadField`.
pub(crate) fn register_unknown_buyer(tx: &mut Tx, entry: &Entry, id: AccountId) -> Result<(), ApplyError> {
    ensure(guest_id(id) == id && !table::exists(tx, id)?, Rejection::BadField)?;
    tx.put(table::account_key(id), &new_guest(entry, id, String::new(), None));
    Ok(())
}

fn new_guest(entry: &Entry, account_id: AccountId, email: String, language: Option<String>) -> Account {
    let display_name = GUEST_NAME.to_owned();
    let password_hash = String::new();
    let register = Register { account_id, email, display_name, role: Role::Buyer, password_hash, language };
    Account { guest: Some(true), ..new_account(entry, register) }
}

fn ensure_valid(language: Option<&str>, sign_in: &SignIn) -> Result<(), ApplyError> {
    let is_of_new_guest = guest_id(sign_in.account_id) == sign_in.account_id && sign_in.session_epoch.is_none();
    ensure(is_of_new_guest && language.is_none_or(is_language), Rejection::BadField)
}

fn insert_guest(tx: &mut Tx, entry: &Entry, guest: RegisterGuest) -> Result<Session, ApplyError> {
    let RegisterGuest { email, language, sign_in } = guest;
    let account_id = sign_in.account_id;
    ensure(!table::exists(tx, account_id)?, Rejection::BadField)?;

    let account = new_guest(entry, account_id, email, language);
    if account.email.is_empty() {
        tx.put(table::account_key(account_id), &account);
    } else {
        table::insert(tx, &account);
    }

    put_guest_expiry(tx, entry.now.after_ms(GUEST_LIFETIME_MS), account_id);
    Ok(open_session(tx, entry, sign_in)?)
}

/// The session that a browser has got with its first hold, if it is recent and was neither refreshed nor closed. The
/// browser derives the id and the token from its own secret, so it finds its guest although the response was lost.
pub(crate) fn holder_session(
    view: &dyn View,
    id: SessionId,
    refresh_hash: [u8; 32],
    now: Timestamp,
) -> Result<Option<Session>, FatalError> {
    let Some((session, account)) = table::active_session(view, id)? else { return Ok(None) };
    let is_found = account.is_guest() && is_repeatable(&session, refresh_hash, now);
    Ok(is_found.then_some(session))
}

fn is_repeatable(session: &Session, refresh_hash: [u8; 32], now: Timestamp) -> bool {
    let is_recent = now.since_ms(session.opened_at) < REPEAT_MS && now < session.expires_at;
    is_recent && session.refresh_hash == refresh_hash
}

/// The session that an earlier attempt of this sign-in has opened, if it is recent and was neither refreshed nor closed.
pub(crate) fn repeated_session(
    view: &dyn View,
    entry: &Entry,
    account: AccountId,
    sign_in: &SignIn,
) -> Result<Option<Session>, FatalError> {
    let is_same = |session: &Session| is_repeatable(session, sign_in.refresh_hash, entry.now);
    Ok(table::sessions_of(view, account, SESSIONS_COMPARED)?.into_iter().find(is_same))
}

/// A guest as the reader of its mail gets it, who may not be the one who created it and chose its name. The caller stores
/// the account and closes its sessions, and `messaging` ends its subscriptions.
pub(super) fn hand_over(account: Account) -> Account {
    let display_name =
        if account.is_unconfirmed_guest() { GUEST_NAME.to_owned() } else { account.display_name.clone() };
    Account { guest: None, display_name, ..account }
}

/// Hands a guest over to somebody who has opened a link in a mail to its address, and ends its sessions.
pub(crate) fn claim_guest(tx: &mut Tx, entry: &Entry, account: Account) -> Result<Account, ApplyError> {
    let account = super::verify_email::with_proven_address(entry, hand_over(account));
    super::sessions::close_sessions(tx, entry, account, None)
}

pub(crate) fn put_guest_expiry(tx: &mut Tx, at: Timestamp, account: AccountId) {
    tx.put_empty(expiry_key(at, account));
}

pub(crate) fn delete_guest_expiry(tx: &mut Tx, at: Timestamp, account: AccountId) {
    tx.delete(expiry_key(at, account));
}

fn expiry_key(at: Timestamp, account: AccountId) -> Vec<u8> {
    key(keys::GUEST_EXPIRY, &[&at.0.to_be_bytes(), &account.bytes()])
}

/// The first guest to decide about between `from` and `now`.
pub(crate) fn first_expired_guest(
    view: &dyn View,
    from: Timestamp,
    now: Timestamp,
) -> Result<Option<(Timestamp, AccountId)>, FatalError> {
    let bound = |at: Timestamp| key(keys::GUEST_EXPIRY, &[&at.0.to_be_bytes()]);
    let rows = view.scan(&bound(from), &bound(now.after_ms(1)), ScanOrder::Forward, 1)?;
    let Some((row, _)) = rows.first() else { return Ok(None) };
    match (keys::u64_at(row, 1), keys::id_at(row, 9)) {
        (Some(at), Some(id)) => Ok(Some((Timestamp(at), AccountId::from_bytes(id)))),
        _ => Err(FatalError::new("reading expired guests", "a key without an account")),
    }
}

/// Closes a guest that exists.
pub(crate) fn close_guest(tx: &mut Tx, entry: &Entry, account_id: AccountId) -> Result<(), FatalError> {
    match close::close(tx, entry, Close { account_id }) {
        Ok(_) => Ok(()),
        Err(ApplyError::Fatal(fault)) => Err(fault),
        Err(ApplyError::Rejected(why)) => Err(FatalError::new("closing a guest", format!("{why:?}"))),
    }
}

#[cfg(test)]
mod tests;
