//! What is hidden, and how the standing of a creator follows its account.

use super::types::UNINDEXED;
use super::{Event, Seller, Subject, sweep, table};
use crate::catalogue::pictures::{self, Picture};
use crate::catalogue::products::Product;
use crate::foundation::transaction::Tx;
use crate::people::accounts::{self, Account, Role};
use crate::{AccountId, ApplyError, Entry, FatalError, Feature, PictureId, View};

/// Whether a creator is taken down, suspended or not approved.
pub fn is_creator_hidden(view: &dyn View, id: AccountId) -> Result<bool, FatalError> {
    let seller = table::seller(view, id)?;
    Ok(seller.is_suspended || !seller.is_approved() || table::has_takedown(view, Subject::Creator(id))?)
}

/// Whether a product is a draft or taken down, or its creator is hidden.
pub fn is_product_hidden(view: &dyn View, product: &Product) -> Result<bool, FatalError> {
    Ok(product.is_draft() || is_product_blocked(view, product)?)
}

/// Whether people may come across a product without having its link.
pub fn is_product_listed(view: &dyn View, product: &Product) -> Result<bool, FatalError> {
    Ok(!product.is_unlisted() && !is_product_hidden(view, product)?)
}

/// Whether a product would be hidden even if it were published.
pub(crate) fn is_product_blocked(view: &dyn View, product: &Product) -> Result<bool, FatalError> {
    Ok(table::has_takedown(view, Subject::Product(product.id))? || is_creator_hidden(view, product.creator_id)?)
}

/// Whether a picture went down with its product or its creator. Pictures of applicants are not hidden: browsers load
/// pictures without a token, and applicants must see theirs to prepare products.
pub fn is_picture_hidden(view: &dyn View, id: PictureId) -> Result<bool, FatalError> {
    let Some(Picture { creator_id, .. }) = pictures::get(view, id)? else { return Ok(false) };
    Ok(table::seller(view, creator_id)?.is_suspended
        || table::has_takedown(view, Subject::Creator(creator_id))?
        || table::is_picture_taken_down(view, id)?)
}

/// Changes the standing of an account, and hides or shows what it sells. Writes nothing if nothing changes.
pub(super) fn update(
    tx: &mut Tx,
    entry: &Entry,
    id: AccountId,
    change: impl FnOnce(&mut Seller),
) -> Result<Seller, FatalError> {
    let before = table::seller(tx, id)?;
    let mut seller = before.clone();
    change(&mut seller);
    if seller != before {
        table::put_seller(tx, id, &seller, &before);
    }
    if seller.name_keys.is_some() && before.name_keys.is_none() {
        crate::people::handles::assign_handle(tx, id)?;
    }
    if (seller.is_suspended, seller.is_approved()) != (before.is_suspended, before.is_approved()) {
        sweep::begin(tx, entry, Subject::Creator(id))?;
    }
    Ok(seller)
}

/// Applies a command of the `accounts` module, and updates the standing of the creators that it changes.
///
/// Emits `TakenDown` or `Restored` if a creator is suspended or no longer is, unless it has a takedown of its own.
pub(crate) fn apply_to_account(
    tx: &mut Tx,
    entry: &Entry,
    command: accounts::Command,
) -> Result<accounts::Reply, ApplyError> {
    let ids = changed_accounts(&command);
    if ids.is_empty() || !Feature::SellerApproval.is_active(tx)? {
        return accounts::apply(tx, entry, command);
    }
    let before = ids.iter().map(|id| accounts::get(tx, *id)).collect::<Result<Vec<_>, _>>()?;
    let reply = accounts::apply(tx, entry, command)?;
    for (id, before) in ids.into_iter().zip(before) {
        let before = before.filter(|before| before.role == Role::Creator);
        let account = accounts::get(tx, id)?.filter(|account| account.role == Role::Creator || before.is_some());
        let Some(account) = account else { continue };
        let is_renamed = before.is_some_and(|before| before.display_name != account.display_name);
        let was_suspended = table::seller(tx, id)?.is_suspended;
        let is_suspended = update(tx, entry, id, |seller| follow_account(seller, &account, is_renamed))?.is_suspended;
        let (subject, creator_id) = (Subject::Creator(id), id);
        if is_suspended != was_suspended && account.closed_at.is_none() && !table::has_takedown(tx, subject)? {
            tx.emit(if is_suspended {
                Event::TakenDown { subject, creator_id }
            } else {
                Event::Restored { subject, creator_id }
            });
        }
    }
    Ok(reply)
}

/// The accounts whose role, name or access the command may change.
fn changed_accounts(command: &accounts::Command) -> Vec<AccountId> {
    use accounts::Command::*;
    match command {
        Register(it) if it.role == Role::Creator => vec![it.account_id],
        Import(it) => it.accounts.iter().filter(|new| new.role == Role::Creator).map(|new| new.account_id).collect(),
        SetRole(it) => vec![it.account_id],
        Disable(it) => vec![it.account_id],
        Enable(it) => vec![it.account_id],
        Edit(it) => vec![it.account_id],
        Close(it) => vec![it.account_id],
        _ => Vec::new(),
    }
}

/// Brings a standing up to date with an account that is a creator, or was one.
pub(super) fn follow_account(seller: &mut Seller, account: &Account, is_renamed: bool) {
    let is_creator = account.role == Role::Creator;
    // Closing an account neither hides its past drops nor shows what was hidden.
    seller.is_suspended = match account.closed_at {
        Some(_) => seller.is_suspended || !seller.is_approved(),
        None => !is_creator || account.disabled_at.is_some(),
    };
    seller.application.take_if(|_| !is_creator);
    let name_keys = seller.name_keys.filter(|_| !is_renamed).unwrap_or(UNINDEXED);
    seller.name_keys = (is_creator && seller.is_approved()).then_some(name_keys);
}
