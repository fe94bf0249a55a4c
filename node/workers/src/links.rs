//! Links that prove something without a password.
//!
//! What opens an account has a random secret that ends soon. The other links are derived from a key of the cluster, so
//! nothing is stored for them.

use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use livedrop_domain::notifying::messaging::{self, Keys, Kind};
use livedrop_domain::people::accounts::{self, Account};
use livedrop_domain::{AccountId, AliasId, DAY_MS, DropId, FatalError, InvitationId, OrderId, Timestamp, View};
use livedrop_proto::rest::messaging::MailingList;
use subtle::ConstantTimeEq;

/// What a link is for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[repr(u8)]
pub enum Purpose {
    VerifyEmail = 1,
    ResetPassword = 2,
    Unsubscribe = 3,
    /// Uses the address to which it was sent.
    NewEmail = 4,
    /// Brings the former address back.
    FormerEmail = 5,
    /// Switches the second factor off.
    LostFactor = 6,
}

/// Separate the hashes of invitations, aliases, statements and orders from those of the links to an account.
const INVITATION: u8 = 0x10;
const ALIAS: u8 = 0x11;
const STANDING: u8 = 0x12;
const ORDER: u8 = 0x13;
/// How long a link shows where its recipient stands.
const STANDING_LIFETIME_MS: u64 = 7 * DAY_MS;
/// How long a link shows an order, which may ship months after its receipt.
const ORDER_LIFETIME_MS: u64 = 365 * DAY_MS;
/// The end of a link without one.
const NO_END: u32 = u32::MAX;
/// Bytes of a hash that are part of a link.
const PROOF_BYTES: usize = 16;

/// The token of a link, base64url without padding. `None` if nothing was requested.
///
/// The account, and a random secret; where nothing is stored for it, the end in seconds and a keyed hash.
pub fn token(
    view: &dyn View,
    purpose: Purpose,
    account: &Account,
    now: Timestamp,
) -> Result<Option<String>, FatalError> {
    let rest = match purpose {
        Purpose::ResetPassword | Purpose::NewEmail | Purpose::FormerEmail | Purpose::LostFactor => {
            secret(view, purpose, account, now)?.map(|secret| secret.to_vec())
        }
        Purpose::VerifyEmail | Purpose::Unsubscribe => messaging::keys(view)?.map(|keys| {
            let lifetime_ms = Kind::VerifyEmail.lifetime_ms().filter(|_| purpose == Purpose::VerifyEmail);
            let end = lifetime_ms.map_or(NO_END, |lifetime_ms| (now.after_ms(lifetime_ms).0 / 1_000) as u32);
            [&end.to_be_bytes()[..], &proof(&keys, purpose, account, end)[..]].concat()
        }),
    };
    Ok(rest.map(|rest| BASE64_URL_SAFE_NO_PAD.encode([&account.id.bytes()[..], &rest[..]].concat())))
}

/// The path of the page that unsubscribes an account from a list.
pub fn leave_path(
    view: &dyn View,
    account: &Account,
    list: MailingList,
    now: Timestamp,
) -> Result<Option<String>, FatalError> {
    let of_account = token(view, Purpose::Unsubscribe, account, now)?;
    Ok(of_account.map(|of_account| format!("/leave/{}", list.token(&of_account))))
}

/// The account of a valid token. A reset ends with its first use, because a new password changes the session epoch. The
/// links for a new address and for a lost second factor work again until they end.
pub fn open(view: &dyn View, purpose: Purpose, token: &str, now: Timestamp) -> Result<Option<Account>, FatalError> {
    let bytes = BASE64_URL_SAFE_NO_PAD.decode(token).unwrap_or_default();
    let Some((id, given)) = bytes.split_first_chunk() else { return Ok(None) };
    let Some(account) = accounts::get(view, AccountId::from_bytes(*id))? else { return Ok(None) };
    let is_valid = match purpose {
        Purpose::ResetPassword | Purpose::NewEmail | Purpose::FormerEmail | Purpose::LostFactor => {
            secret(view, purpose, &account, now)?.is_some_and(|secret| bool::from(secret[..].ct_eq(given)))
        }
        Purpose::VerifyEmail | Purpose::Unsubscribe => match (given.split_first_chunk(), messaging::keys(view)?) {
            (Some((end, given)), Some(keys)) => {
                let end = u32::from_be_bytes(*end);
                let is_open = end == NO_END || now.0 / 1_000 < u64::from(end);
                is_open && bool::from(proof(&keys, purpose, &account, end)[..].ct_eq(given))
            }
            _ => false,
        },
    };
    Ok(is_valid.then_some(account))
}

/// A link to `page` that shows any browser where the account stands in the drop. It opens nothing else.
pub fn standing_path(
    view: &dyn View,
    account: &Account,
    drop: DropId,
    page: String,
    now: Timestamp,
) -> Result<String, FatalError> {
    let token = viewing_token(view, STANDING, account, drop.bytes(), now.after_ms(STANDING_LIFETIME_MS))?;
    Ok(with_token(page, token))
}

/// A link that shows any browser the items and the status of an order. It opens nothing else.
pub fn order_path(view: &dyn View, buyer: &Account, order: OrderId, now: Timestamp) -> Result<String, FatalError> {
    Ok(with_token(format!("/orders/{order}"), order_token(view, buyer, order, now)?))
}

pub fn order_token(
    view: &dyn View,
    buyer: &Account,
    order: OrderId,
    now: Timestamp,
) -> Result<Option<String>, FatalError> {
    viewing_token(view, ORDER, buyer, order.bytes(), now.after_ms(ORDER_LIFETIME_MS))
}

fn with_token(page: String, token: Option<String>) -> String {
    match token {
        Some(token) => format!("{page}/standing/{token}"),
        None => page,
    }
}

/// The account and the drop of a valid token from [`standing_path`].
pub fn open_standing(view: &dyn View, token: &str, now: Timestamp) -> Result<Option<(AccountId, DropId)>, FatalError> {
    let opened = open_viewing(view, STANDING, token, now)?;
    Ok(opened.map(|(account, drop)| (account, DropId::from_bytes(drop))))
}

/// The account and the order of a valid token from [`order_token`].
pub fn open_order(view: &dyn View, token: &str, now: Timestamp) -> Result<Option<(AccountId, OrderId)>, FatalError> {
    let opened = open_viewing(view, ORDER, token, now)?;
    Ok(opened.map(|(account, order)| (account, OrderId::from_bytes(order))))
}

/// The account, the id of what is shown, the end in seconds and a keyed hash.
fn viewing_token(
    view: &dyn View,
    kind: u8,
    account: &Account,
    id: [u8; 16],
    end: Timestamp,
) -> Result<Option<String>, FatalError> {
    let Some(keys) = messaging::keys(view)? else { return Ok(None) };

    let end = (end.0 / 1_000) as u32;
    let proof = viewing_proof(&keys, kind, account, id, end);
    let token = [&account.id.bytes()[..], &id[..], &end.to_be_bytes()[..], &proof[..]].concat();
    Ok(Some(BASE64_URL_SAFE_NO_PAD.encode(token)))
}

fn open_viewing(
    view: &dyn View,
    kind: u8,
    token: &str,
    now: Timestamp,
) -> Result<Option<(AccountId, [u8; 16])>, FatalError> {
    let bytes = BASE64_URL_SAFE_NO_PAD.decode(token).unwrap_or_default();
    let Some((account_id, rest)) = bytes.split_first_chunk() else { return Ok(None) };
    let Some((id, rest)) = rest.split_first_chunk() else { return Ok(None) };
    let Some((end, given)) = rest.split_first_chunk() else { return Ok(None) };
    let Some(account) = accounts::get(view, AccountId::from_bytes(*account_id))? else { return Ok(None) };
    let Some(keys) = messaging::keys(view)? else { return Ok(None) };

    let end = u32::from_be_bytes(*end);
    let is_genuine = bool::from(viewing_proof(&keys, kind, &account, *id, end)[..].ct_eq(given));
    let is_open = now.0 / 1_000 < u64::from(end) && account.disabled_at.is_none();
    Ok((is_genuine && is_open).then_some((account.id, *id)))
}

/// The address is part of it, so that a link to a mistyped address ends when that is corrected.
fn viewing_proof(keys: &Keys, kind: u8, account: &Account, id: [u8; 16], end: u32) -> [u8; PROOF_BYTES] {
    keyed_hash(
        keys.signing_secret(),
        &[&[kind], &account.id.bytes(), &id, &end.to_be_bytes(), account.email.as_bytes()],
    )
}

/// The id of what a creator asks a person, or without a creator that of the person. It is a keyed hash, so an id does
/// not tell who was invited.
pub fn invitation_id(keys: &Keys, creator: Option<AccountId>, email: &str) -> InvitationId {
    let creator = creator.map_or([0; 16], |creator| creator.bytes());
    // Accounts ignore the case of addresses, too.
    let hash = keyed_hash(&keys.links, &[&[INVITATION], &creator, email.to_lowercase().as_bytes()]);
    InvitationId::from_bytes(hash)
}

/// What an account is called in the public files of a drop. Only the cluster can say who it is.
pub fn alias(keys: &Keys, drop: DropId, account: AccountId) -> AliasId {
    AliasId::from_bytes(keyed_hash(&keys.links, &[&[ALIAS], &drop.bytes(), &account.bytes()]))
}

/// The random secret of a link that works now.
fn secret(
    view: &dyn View,
    purpose: Purpose,
    account: &Account,
    now: Timestamp,
) -> Result<Option<[u8; 16]>, FatalError> {
    let kind = match purpose {
        Purpose::ResetPassword => Kind::ResetPassword,
        Purpose::NewEmail => Kind::NewEmail,
        Purpose::LostFactor => Kind::LostFactor,
        Purpose::FormerEmail => {
            let former = account.former_email.as_ref().filter(|former| now < former.until);
            return Ok(former.map(|former| former.secret));
        }
        Purpose::VerifyEmail | Purpose::Unsubscribe => return Ok(None),
    };
    let requests = messaging::requests(view, account.id, kind)?;
    let valid = requests.filter(|requests| requests.is_valid(kind, account, now));
    Ok(valid.map(|requests| requests.secret))
}

/// What only this cluster can write. The address is part of it, so that a link ends with the address.
fn proof(keys: &Keys, purpose: Purpose, account: &Account, end: u32) -> [u8; PROOF_BYTES] {
    let secret = if purpose == Purpose::VerifyEmail { keys.signing_secret() } else { &keys.links };
    keyed_hash(secret, &[&[purpose as u8], &account.id.bytes(), &end.to_be_bytes(), account.email.as_bytes()])
}

fn keyed_hash(secret: &[u8; 32], parts: &[&[u8]]) -> [u8; PROOF_BYTES] {
    let hash = blake3::keyed_hash(secret, &parts.concat());
    *hash.as_bytes().first_chunk().expect("a hash has 32 bytes")
}
