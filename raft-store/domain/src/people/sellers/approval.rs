//! Applications to sell, and the decisions about them.

use super::names::{edit_account, ensure_free};
use super::standing::{follow_account, update};
use super::{
    Application, ApplicationState, Apply, CreatorName, Decide, Event, MESSAGE_MAX, REASON_MAX, Register, Rejection,
    Reply, table,
};
use crate::catalogue::products;
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::people::accounts::{self, Role};
use crate::values::length;
use crate::{ApplyError, Entry, Feature};

/// The most products that a creator could create before approval, including those deleted since.
pub(super) const APPLICANT_PRODUCTS_MAX: u32 = 100;

/// Registers a creator with a pending application. Registering the same id again returns the existing account.
///
/// Rejects, in this order: `BadField`, `NameTaken`, and what registering an account rejects. Emits `Registered`.
pub(super) fn register(tx: &mut Tx, entry: &Entry, command: Register) -> Result<Reply, ApplyError> {
    let Register { account, name_keys } = command;
    let id = account.account_id;
    ensure(account.role == Role::Creator, Rejection::BadField)?;
    if let Some(existing) = accounts::get(tx, id)? {
        return Ok(Reply::Account(existing));
    }
    ensure_free(tx, id, name_keys)?;
    accounts::register(tx, entry, account)?;
    update(tx, entry, id, |seller| seller.application = Some(Application::pending(String::new(), entry.now)))?;
    Ok(Reply::Account(accounts::get(tx, id)?.ok_or(Rejection::NotFound)?))
}

/// Makes a buyer a creator, or changes or renews the application of one who is not approved. Without name keys, no
/// approval is needed, unless an operator has declined the account. For an approved creator nothing changes.
///
/// Rejects, in this order: `BadField`, `NotFound`, `CannotApply`, `accounts::Guest`, `NameTaken`, and what editing an
/// account rejects. Emits `SessionsClosed` for a buyer.
pub(super) fn apply(tx: &mut Tx, entry: &Entry, command: Apply) -> Result<Reply, ApplyError> {
    let Apply { account_id: id, display_name, message, name_keys, keep } = command;
    ensure(length::at_most(tx, MESSAGE_MAX, &message)?, Rejection::BadField)?;
    let account = accounts::get(tx, id)?.filter(|account| account.disabled_at.is_none()).ok_or(Rejection::NotFound)?;
    let before = table::seller(tx, id)?;
    ensure(account.role != Role::Operator && !before.is_suspended, Rejection::CannotApply)?;
    accounts::ensure_no_guest(tx, id)?;
    if account.role == Role::Creator && before.is_approved() {
        return Ok(Reply::Application(account, before.application));
    }
    if let Some(keys) = name_keys {
        ensure_free(tx, id, keys)?;
    }
    let edit = accounts::Edit { account_id: id, display_name: Some(display_name), language: None };
    let mut account = edit_account(tx, entry, edit)?;
    if account.role == Role::Buyer {
        account = accounts::make_creator(tx, entry, account, keep)?;
    }
    // The reason of a decline stays until the next decision, so that the operator sees it.
    let reason = before.application.as_ref().and_then(|earlier| earlier.reason.clone());
    let waiting = before.application.filter(|earlier| earlier.state == ApplicationState::Pending);
    let application = Application::pending(message, waiting.map_or(entry.now, |earlier| earlier.applied_at));
    let needs_approval = name_keys.is_some() || reason.is_some();
    let seller = update(tx, entry, id, |seller| {
        seller.application = needs_approval.then_some(Application { reason, ..application });
        follow_account(seller, &account, true);
    })?;
    Ok(Reply::Application(account, seller.application))
}

/// Decides an application. A decline can be turned into an approval. The same decision again changes nothing. Since
/// state version 10, a creator who needed no approval can get one, which raises its quota.
///
/// Rejects, in this order: `BadField`, `NotFound`, `AlreadyApproved`, `Renamed`, `NameTaken`. Emits `Decided`.
pub(super) fn decide(tx: &mut Tx, entry: &Entry, command: Decide) -> Result<Reply, ApplyError> {
    let Decide { applicant: CreatorName { account_id: id, name, keys }, is_approved, reason } = command;
    ensure((is_approved || !reason.is_empty()) && length::at_most(tx, REASON_MAX, &reason)?, Rejection::BadField)?;
    let account = accounts::get(tx, id)?.ok_or(Rejection::NotFound)?;
    let application = table::seller(tx, id)?.application;
    let sells_already = application.is_none() && account.role == Role::Creator && account.closed_at.is_none();
    let before = match application {
        Some(application) => application,
        None if sells_already && is_approved && tx.has(Feature::AccountQuotas) => {
            Application::pending(String::new(), entry.now)
        }
        None => return Err(Rejection::NotFound.into()),
    };
    let state = if is_approved { ApplicationState::Approved } else { ApplicationState::Declined };
    if before.state == state {
        return Ok(Reply::Application(account, Some(before)));
    }
    ensure(before.state != ApplicationState::Approved, Rejection::AlreadyApproved)?;
    if is_approved {
        ensure(account.display_name == name, Rejection::Renamed)?;
    }
    if is_approved && !sells_already {
        ensure_free(tx, id, keys)?;
    }
    // No rejections from here on.
    let reason = Some(reason).filter(|reason| !reason.is_empty());
    let seller = update(tx, entry, id, |seller| {
        seller.application = Some(Application { state, decided_at: Some(entry.now), reason, ..before });
        seller.name_keys = is_approved.then_some(keys);
    })?;
    tx.emit(Event::Decided { account_id: id });
    Ok(Reply::Application(account, seller.application))
}

/// Counts a new product of a creator who is not approved. Deleting one gives nothing back, since its row stays. Since
/// state version 10, the storage quota applies instead.
///
/// Rejects: `NotApproved`, when the quota is used up.
pub(crate) fn count_product(tx: &mut Tx, entry: &Entry, command: &products::Command) -> Result<(), ApplyError> {
    let products::Command::Create(products::Create { creator_id, .. }) = *command else { return Ok(()) };
    if tx.has(Feature::AccountQuotas) {
        return Ok(());
    }

    let seller = table::seller(tx, creator_id)?;
    if seller.is_approved() || !Feature::ApplicantQuota.is_active(tx)? {
        return Ok(());
    }
    let created = seller.unapproved_products.unwrap_or_default();
    ensure(created < APPLICANT_PRODUCTS_MAX, Rejection::NotApproved)?;
    update(tx, entry, creator_id, |seller| seller.unapproved_products = Some(created + 1))?;
    Ok(())
}
