//! Row keys and typed reads.

use super::{Account, ApiKey, SIGNING_KEYS_MAX, Session, SignInMethods, SigningKey};
use crate::foundation::transaction::{DueRow, Tx};
use crate::storage::keys::{self, key};
use crate::storage::view::{Row, ScanOrder};
use crate::storage::{codec, rows};
use crate::{AccountId, ApiKeyId, Entry, FatalError, SessionId, Timestamp, View};

/// The maximum number of rows that are read for the sessions of an account.
const SESSIONS_READ: usize = 1_000;

pub(super) fn account_key(id: AccountId) -> [u8; 17] {
    keys::of_id(keys::ACCOUNT, id.bytes())
}

fn disabled_key(id: AccountId) -> [u8; 17] {
    keys::of_id(keys::DISABLED_ACCOUNT, id.bytes())
}

pub(super) fn email_key(email: &str) -> Vec<u8> {
    key(keys::ACCOUNT_BY_EMAIL, &[email.to_lowercase().as_bytes()])
}

pub(super) fn external_id_key(external_id: &str) -> Vec<u8> {
    key(keys::ACCOUNT_BY_EXTERNAL_ID, &[external_id.as_bytes()])
}

pub(super) fn session_key(id: SessionId) -> [u8; 17] {
    keys::of_id(keys::SESSION, id.bytes())
}

pub(super) fn session_by_account_key(account: AccountId, session: SessionId) -> [u8; 33] {
    keys::of_ids(keys::SESSION_BY_ACCOUNT, account.bytes(), session.bytes())
}

pub(super) fn signing_key_key(id: &str) -> Vec<u8> {
    key(keys::SIGNING_KEY, &[id.as_bytes()])
}

fn api_keys_key(account: AccountId) -> [u8; 17] {
    keys::of_id(keys::API_KEYS, account.bytes())
}

fn sign_in_methods_key(account: AccountId) -> [u8; 17] {
    keys::of_id(keys::SIGN_IN_METHODS, account.bytes())
}

/// The beginning of all rows of an origin.
fn site_prefix(origin: &str) -> Vec<u8> {
    key(keys::SITE, &[origin.as_bytes(), &[0]])
}

fn due_key(at: Timestamp, account: AccountId) -> Vec<u8> {
    key(keys::ACCOUNT_DUE, &[&at.0.to_be_bytes(), &account.bytes()])
}

fn session_expiry_key(at: Timestamp, index: u64) -> [u8; 17] {
    keys::of_time_at(keys::SESSION_EXPIRY, at, index)
}

/// Whether the account exists and is disabled.
pub(crate) fn is_disabled(view: &dyn View, id: AccountId) -> Result<bool, FatalError> {
    Ok(get(view, id)?.is_some_and(|account| account.disabled_at.is_some()))
}

/// Whether the account was disabled since state version 3, and still is. Among a million accounts this is much faster
/// than reading one: nearly all answers are no, which the store finds in memory.
pub(crate) fn is_marked_disabled(view: &dyn View, id: AccountId) -> Result<bool, FatalError> {
    Ok(view.get(&disabled_key(id))?.is_some())
}

pub(super) fn mark_disabled(tx: &mut Tx, id: AccountId) {
    tx.put_empty(disabled_key(id));
}

pub(super) fn unmark_disabled(tx: &mut Tx, id: AccountId) {
    tx.delete(disabled_key(id));
}

/// Schedules the deletion of a session at its current expiry.
pub(super) fn schedule_expiry(tx: &mut Tx, entry: &Entry, session: &Session) {
    tx.append(session_expiry_key(session.expires_at, entry.index), &session.id.bytes());
}

/// Schedules the deletion of a session at its expiry or now, whichever is later, unless it is scheduled. A refreshed
/// session may be scheduled twice, which is harmless.
pub(crate) fn ensure_expiry_scheduled(tx: &mut Tx, entry: &Entry, session: &Session) -> Result<(), FatalError> {
    let (from, to) = (session_expiry_key(session.expires_at, 0), session_expiry_key(session.expires_at.after_ms(1), 0));
    let rows = tx.scan(&from, &to, ScanOrder::Forward, usize::MAX)?;
    let is_listed = rows.iter().any(|(_, ids)| ids.as_chunks::<16>().0.contains(&session.id.bytes()));
    if !is_listed {
        let at = session.expires_at.max(entry.now);
        tx.append(session_expiry_key(at, entry.index), &session.id.bytes());
    }
    Ok(())
}

/// At most `limit` sessions with ids after `after`, lowest first.
pub(crate) fn sessions_after(
    view: &dyn View,
    after: Option<SessionId>,
    limit: usize,
) -> Result<Vec<Session>, FatalError> {
    let from = after.map_or(vec![keys::SESSION], |id| [&session_key(id)[..], &[0]].concat());
    let rows = view.scan(&from, &[keys::SESSION + 1], ScanOrder::Forward, limit)?;
    rows.iter().map(|(_, bytes)| codec::decode(bytes, "a session")).collect()
}

/// The oldest row of sessions that expire by `now`, starting at `from`: its key, its time and its session ids.
pub(crate) fn first_expired(view: &dyn View, from: Timestamp, now: Timestamp) -> Result<Option<DueRow>, FatalError> {
    let (from, to) = (session_expiry_key(from, 0), session_expiry_key(now.after_ms(1), 0));
    let Some((row, ids)) = view.scan(&from, &to, ScanOrder::Forward, 1)?.into_iter().next() else { return Ok(None) };
    let at =
        keys::u64_at(&row, 1).ok_or_else(|| FatalError::new("deleting expired sessions", "a key without a time"))?;
    Ok(Some((row, Timestamp(at), ids)))
}

/// Stores an account with a new address, and the index row of that.
pub(super) fn insert(tx: &mut Tx, account: &Account) {
    tx.put(account_key(account.id), account);
    tx.put(email_key(&account.email), &account.id);
}

/// Deletes a session and the row that lists it.
pub(super) fn delete_session(tx: &mut Tx, session: &Session) {
    tx.delete(session_key(session.id));
    unlist_session(tx, session);
}

/// Lists a session for its account.
pub(super) fn list_session(tx: &mut Tx, session: &Session) {
    tx.put_empty(session_by_account_key(session.account_id, session.id));
}

/// Deletes the row that lists a session for its account, if there is one.
pub(super) fn unlist_session(tx: &mut Tx, session: &Session) {
    if session.device.is_some() {
        tx.delete(session_by_account_key(session.account_id, session.id));
    }
}

/// Replaces the API keys of an account.
pub(super) fn put_api_keys(tx: &mut Tx, account: AccountId, keys: &[ApiKey]) {
    if keys.is_empty() {
        tx.delete(api_keys_key(account));
    } else {
        tx.put(api_keys_key(account), &keys);
    }
}

/// Replaces the passkeys and the app of an account.
pub(super) fn put_sign_in_methods(tx: &mut Tx, account: AccountId, methods: &SignInMethods) {
    if methods.is_empty() {
        tx.delete(sign_in_methods_key(account));
    } else {
        tx.put(sign_in_methods_key(account), methods);
    }
}

/// Updates the index of sites: `before` are the stored ones.
pub(super) fn put_sites(tx: &mut Tx, creator: AccountId, before: &[String], after: &[String]) {
    let site_key = |origin: &str| [&site_prefix(origin)[..], &creator.bytes()].concat();
    for origin in before.iter().filter(|origin| !after.contains(origin)) {
        tx.delete(site_key(origin));
    }
    for origin in after.iter().filter(|origin| !before.contains(origin)) {
        tx.put_empty(site_key(origin));
    }
}

/// An account with something to delete: a former address that has ended, or what a closed account leaves.
#[derive(Debug, Clone, Copy)]
pub(crate) struct DueAccount {
    pub at: Timestamp,
    pub id: AccountId,
    /// Of a closed account: its followers up to here are gone.
    pub after: Option<AccountId>,
}

pub(crate) fn put_due(tx: &mut Tx, due: DueAccount) {
    let after = due.after.map(|after| after.bytes());
    tx.put_bytes(due_key(due.at, due.id), after.as_ref().map(|after| &after[..]).unwrap_or_default());
}

pub(crate) fn delete_due(tx: &mut Tx, at: Timestamp, account: AccountId) {
    tx.delete(due_key(at, account));
}

/// The account with this id.
pub fn get(view: &dyn View, id: AccountId) -> Result<Option<Account>, FatalError> {
    rows::read_row(view, &account_key(id), "an account")
}

/// Whether there is an account with this id that is not closed.
pub fn is_open(view: &dyn View, id: AccountId) -> Result<bool, FatalError> {
    Ok(get(view, id)?.is_some_and(|account| account.closed_at.is_none()))
}

/// Whether there is an account with this id, open or closed.
pub(super) fn exists(view: &dyn View, id: AccountId) -> Result<bool, FatalError> {
    let mut found = false;
    view.read(&account_key(id), &mut |_| found = true)?;
    Ok(found)
}

/// The account with this e-mail address, in any case. It may be a former one.
pub fn by_email(view: &dyn View, email: &str) -> Result<Option<Account>, FatalError> {
    match rows::read_row(view, &email_key(email), "an e-mail index row")? {
        Some(id) => get(view, id),
        None => Ok(None),
    }
}

/// The account with exactly this external id.
pub(crate) fn by_external_id(view: &dyn View, external_id: &str) -> Result<Option<Account>, FatalError> {
    match rows::read_row(view, &external_id_key(external_id), "an index row of external ids")? {
        Some(id) => get(view, id),
        None => Ok(None),
    }
}

/// The external id of an account.
pub fn external_id(view: &dyn View, id: AccountId) -> Result<Option<String>, FatalError> {
    Ok(get(view, id)?.and_then(|account| account.external_id))
}

/// The session with this id, if it was not closed by itself. It may have expired.
pub fn session(view: &dyn View, id: SessionId) -> Result<Option<Session>, FatalError> {
    rows::read_row(view, &session_key(id), "a session")
}

/// A session and its account, if the session is valid for the account. It may have expired.
pub fn active_session(view: &dyn View, id: SessionId) -> Result<Option<(Session, Account)>, FatalError> {
    let Some(session) = session(view, id)? else { return Ok(None) };
    let account = get(view, session.account_id)?.filter(|account| account.accepts_session(&session));
    Ok(account.map(|account| (session, account)))
}

/// The first [`session_page`].
pub fn sessions_of(view: &dyn View, account: AccountId, limit: usize) -> Result<Vec<Session>, FatalError> {
    Ok(session_page(view, account, None, limit)?.0)
}

/// At most `limit` valid sessions of an account that are older than `before`, newest first, and where to continue.
pub fn session_page(
    view: &dyn View,
    account: AccountId,
    before: Option<SessionId>,
    limit: usize,
) -> Result<(Vec<Session>, Option<SessionId>), FatalError> {
    let Some(account) = get(view, account)? else { return Ok((Vec::new(), None)) };
    let prefix = keys::of_id(keys::SESSION_BY_ACCOUNT, account.id.bytes());
    let before = before.map(|id| id.bytes());
    let rows = rows::rows_before(view, &prefix, before.as_ref().map(|id| &id[..]), SESSIONS_READ)?;

    let mut sessions = Vec::new();
    let mut last = None;
    for (row, _) in &rows {
        if sessions.len() == limit {
            return Ok((sessions, last));
        }
        let (_, id) = parse_listed_session(row)?;
        sessions.extend(session(view, id)?.filter(|session| account.accepts_session(session)));
        last = Some(id);
    }
    Ok((sessions, last.filter(|_| rows.len() == SESSIONS_READ)))
}

/// At most `limit` sessions that are listed for an account, newest first. They may be closed.
pub(super) fn listed_sessions(view: &dyn View, account: AccountId, limit: usize) -> Result<Vec<SessionId>, FatalError> {
    let prefix = keys::of_id(keys::SESSION_BY_ACCOUNT, account.bytes());
    let rows = rows::rows_before(view, &prefix, None, limit)?;
    rows.iter().map(|(row, _)| Ok(parse_listed_session(row)?.1)).collect()
}

fn parse_listed_session(row: &[u8]) -> Result<(AccountId, SessionId), FatalError> {
    let ids = keys::id_at(row, 1).zip(keys::id_at(row, 17));
    let ids = ids.map(|(account, session)| (AccountId::from_bytes(account), SessionId::from_bytes(session)));
    ids.ok_or_else(|| FatalError::new("listing sessions", "a key without two ids"))
}

/// The API keys of an account, oldest first. Some may have expired.
pub fn api_keys(view: &dyn View, account: AccountId) -> Result<Vec<ApiKey>, FatalError> {
    Ok(rows::read_row(view, &api_keys_key(account), "API keys")?.unwrap_or_default())
}

/// The key and its account, if that is neither closed nor disabled. It may have expired.
pub fn api_key(view: &dyn View, account: AccountId, id: ApiKeyId) -> Result<Option<(ApiKey, Account)>, FatalError> {
    let Some(key) = api_keys(view, account)?.into_iter().find(|key| key.id == id) else { return Ok(None) };
    let account = get(view, account)?.filter(|account| account.disabled_at.is_none());
    Ok(account.map(|account| (key, account)))
}

/// The passkeys and the authenticator app of an account.
pub fn sign_in_methods(view: &dyn View, account: AccountId) -> Result<SignInMethods, FatalError> {
    Ok(rows::read_row(view, &sign_in_methods_key(account), "passkeys")?.unwrap_or_default())
}

/// Whether a creator has named this origin as one of their sites. One row.
pub fn is_site(view: &dyn View, origin: &str) -> Result<bool, FatalError> {
    let prefix = site_prefix(origin);
    Ok(!view.scan(&prefix, &keys::prefix_end(&prefix), ScanOrder::Forward, 1)?.is_empty())
}

/// The first account with something to delete by `now`.
pub(crate) fn first_due(view: &dyn View, now: Timestamp) -> Result<Option<DueAccount>, FatalError> {
    let end = key(keys::ACCOUNT_DUE, &[&now.after_ms(1).0.to_be_bytes()]);
    let rows = view.scan(&[keys::ACCOUNT_DUE], &end, ScanOrder::Forward, 1)?;
    rows.first().map(parse_due).transpose()
}

/// Whether an account has something to delete by `now`.
pub(crate) fn any_due(view: &dyn View, now: Timestamp) -> Result<bool, FatalError> {
    Ok(first_due(view, now)?.is_some())
}

fn parse_due((row, after): &Row) -> Result<DueAccount, FatalError> {
    match (keys::u64_at(row, 1), keys::id_at(row, 9)) {
        (Some(at), Some(id)) => {
            let after = keys::id_at(after, 0).map(AccountId::from_bytes);
            Ok(DueAccount { at: Timestamp(at), id: AccountId::from_bytes(id), after })
        }
        _ => Err(FatalError::new("reading due accounts", "a key without an account")),
    }
}

/// Every due row, for invariant checks.
pub(crate) fn all_due(view: &dyn View) -> Result<Vec<DueAccount>, FatalError> {
    let rows = view.scan(&[keys::ACCOUNT_DUE], &[keys::ACCOUNT_DUE + 1], ScanOrder::Forward, usize::MAX)?;
    rows.iter().map(parse_due).collect()
}

/// Every listed session with its account, for invariant checks.
pub(crate) fn all_listed_sessions(view: &dyn View) -> Result<Vec<(AccountId, SessionId)>, FatalError> {
    let (from, to) = ([keys::SESSION_BY_ACCOUNT], [keys::SESSION_BY_ACCOUNT + 1]);
    let rows = view.scan(&from, &to, ScanOrder::Forward, usize::MAX)?;
    rows.iter().map(|(row, _)| parse_listed_session(row)).collect()
}

/// The account of every address, for invariant checks.
pub(crate) fn all_addresses(view: &dyn View) -> Result<Vec<AccountId>, FatalError> {
    let (from, to) = ([keys::ACCOUNT_BY_EMAIL], [keys::ACCOUNT_BY_EMAIL + 1]);
    let rows = view.scan(&from, &to, ScanOrder::Forward, usize::MAX)?;
    rows.iter().map(|(_, id)| codec::decode(id, "an e-mail index row")).collect()
}

/// At most `limit` accounts with ids after `after`, oldest first.
pub fn list(view: &dyn View, after: Option<AccountId>, limit: usize) -> Result<Vec<Account>, FatalError> {
    let from = after.map_or(vec![keys::ACCOUNT], |id| [&account_key(id)[..], &[0]].concat());
    view.scan(&from, &[keys::ACCOUNT + 1], ScanOrder::Forward, limit)?
        .into_iter()
        .map(|(_, bytes)| codec::decode(&bytes, "an account"))
        .collect()
}

/// The valid signing keys in the order of their ids. One of them is [active](SigningKey::signs).
pub fn signing_keys(view: &dyn View) -> Result<Vec<SigningKey>, FatalError> {
    view.scan(&[keys::SIGNING_KEY], &[keys::SIGNING_KEY + 1], ScanOrder::Forward, SIGNING_KEYS_MAX)?
        .into_iter()
        .map(|(_, bytes)| codec::decode(&bytes, "a signing key"))
        .collect()
}

/// The active signing key, if there is one.
pub fn signer(view: &dyn View) -> Result<Option<SigningKey>, FatalError> {
    Ok(signing_keys(view)?.into_iter().find(SigningKey::signs))
}
