//! Creating a creator's account: the intent before the call of the gateway, and its result.

use super::types::ATTEMPTS_MAX;
use super::{Account, BeginOnboarding, Onboarding, RecordAccount, Rejection, Reply, Status, table};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::people::accounts::{self, Role};
use crate::{AccountId, ApplyError, Entry};

/// The longest account id, in bytes.
const ACCOUNT_ID_MAX: usize = 255;

/// Returns the seller with `onboarding` set if an account must be created, and without it if the current one is usable.
/// An account is replaced if it is disconnected or of another mode, or if it is unfinished and in the wrong country.
///
/// Rejects, in this order: `NotFound`, `OtherCountry`.
pub(super) fn begin(tx: &mut Tx, command: BeginOnboarding) -> Result<Reply, ApplyError> {
    let BeginOnboarding { creator_id, mode, country, parameters } = command;
    ensure_creator(tx, creator_id)?;
    let before = table::seller(tx, creator_id)?;
    let usable = table::account_of(tx, &before)?.filter(|it| it.mode == mode && it.status != Status::Disconnected);
    let onboarding = match usable {
        Some(account) if account.country == country => None,
        Some(account) if account.status != Status::Incomplete || before.attempt >= ATTEMPTS_MAX => {
            return Err(Rejection::OtherCountry { country: account.country }.into());
        }
        _ => Some(Onboarding { mode, country, parameters }),
    };
    // No rejections from here on.
    let mut seller = before;
    if seller.onboarding != onboarding {
        seller.attempt += u32::from(onboarding.is_some());
        seller.onboarding = onboarding;
        table::put_seller(tx, creator_id, &seller);
    }
    Ok(Reply::Seller(seller))
}

/// Makes the account of the current attempt the creator's. Idempotent.
///
/// Rejects, in this order: `Stale`, `BadField`.
pub(super) fn record_account(tx: &mut Tx, entry: &Entry, command: RecordAccount) -> Result<Reply, ApplyError> {
    let RecordAccount { creator_id, attempt, account_id } = command;
    let mut seller = table::seller(tx, creator_id)?;
    if seller.account_id.as_ref() == Some(&account_id) {
        return Ok(Reply::Seller(seller));
    }
    let onboarding = seller.onboarding.take().filter(|_| seller.attempt == attempt).ok_or(Rejection::Stale)?;
    let is_well_formed = (1..=ACCOUNT_ID_MAX).contains(&account_id.len())
        && account_id.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'_');
    ensure(is_well_formed && table::account(tx, &account_id)?.is_none(), Rejection::BadField)?;
    // No rejections from here on.
    let account = Account {
        id: account_id.clone(),
        creator_id,
        mode: onboarding.mode,
        country: onboarding.country,
        status: Status::Incomplete,
        was_active: false,
        checks: 0,
        checked_at: entry.now,
        wallet_domain: None,
        last_payment_day: None,
        reminded_at: None,
    };
    table::put_account(tx, &account);
    seller.account_id = Some(account_id);
    table::put_seller(tx, creator_id, &seller);
    Ok(Reply::Seller(seller))
}

/// Rejects `NotFound` unless the account may sell.
pub(super) fn ensure_creator(tx: &Tx, id: AccountId) -> Result<(), ApplyError> {
    let is_creator = accounts::get(tx, id)?.is_some_and(|it| it.role != Role::Buyer && it.closed_at.is_none());
    ensure(is_creator, Rejection::NotFound)
}
