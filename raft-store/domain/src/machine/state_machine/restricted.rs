//! Rejects what a creator who is not approved may not do, and what would sell or advertise something that is taken down.
//! Purchases, payments and resuming a drop are checked where the drop is read anyway. A guest is restricted too.

use crate::books::payments;
use crate::catalogue::products;
use crate::foundation::commands::Command;
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::notifying::{creator_messages, messaging};
use crate::people::{accounts, follows, handles, sellers};
use crate::selling::{draws, drops, orders, shipping, waitlist};
use crate::{AccountId, ApplyError, DropId, FatalError, Feature, ProductId};

pub(super) fn check(tx: &Tx, command: &Command) -> Result<(), ApplyError> {
    match command {
        Command::Drops(drops::Command::Schedule(it)) => {
            ensure_may_sell(tx, it.creator_id)?;
            ensure(!is_blocked(tx, it.product_id, it.creator_id)?, drops::Rejection::TakenDown)?;
            ensure_items_may_sell(tx, it.creator_id, it.options.item_terms.as_deref().unwrap_or_default())
        }
        // These notify followers.
        Command::Drops(drops::Command::Edit(it)) => {
            ensure_not_taken_down(tx, it.drop_id, Some(it.creator_id))?;
            ensure_edited_items_may_sell(tx, it)
        }
        Command::Drops(drops::Command::AddItems(it)) => {
            ensure_may_sell(tx, it.creator_id)?;
            ensure_not_taken_down(tx, it.drop_id, Some(it.creator_id))?;
            ensure_items_may_sell(tx, it.creator_id, &it.terms)
        }
        Command::Drops(drops::Command::Save(it)) => {
            it.steps.iter().try_for_each(|step| check(tx, &Command::Drops(step.clone())))
        }
        Command::Drops(drops::Command::Restock(it)) => ensure_not_taken_down(tx, it.drop_id, Some(it.creator_id)),
        Command::Waitlist(waitlist::Command::Join(it)) => ensure_not_taken_down(tx, it.drop_id, None),
        Command::Draws(draws::Command::Enter(it)) => ensure_not_taken_down(tx, it.drop_id, None),
        Command::Messaging(messaging::Command::Invite(it)) => ensure_may_sell(tx, it.creator_id),
        Command::CreatorMessages(creator_messages::Command::Send(it)) => {
            ensure_may_sell(tx, it.creator_id)?;
            it.audience.drop_id.map_or(Ok(()), |id| ensure_not_taken_down(tx, id, Some(it.creator_id)))
        }
        Command::Follows(follows::Command::Follow(it)) => {
            ensure(!sellers::is_creator_hidden(tx, it.creator_id)?, follows::Rejection::CreatorNotFound)
        }
        Command::Follows(follows::Command::ShareEmail(it)) if it.is_shared => {
            ensure(!sellers::is_creator_hidden(tx, it.creator_id)?, follows::Rejection::CreatorNotFound)
        }
        Command::Handles(handles::Command::Set(it)) => ensure_may_choose_handle(tx, it),
        Command::Payments(payments::Command::Pay(it)) => ensure_address(tx, it.buyer_id),
        Command::Payments(payments::Command::PayAmount(it)) => ensure_address(tx, it.pay.buyer_id),
        Command::Payments(payments::Command::PlaceAndPay(it)) => ensure_address(tx, it.place.buyer_id),
        Command::Payments(payments::Command::PlaceAndPayAmount(it)) => ensure_address(tx, it.purchase.place.buyer_id),
        Command::Payments(payments::Command::RecordOutsidePayment(it)) => ensure_recipient_is_kept(tx, it),
        Command::Orders(orders::Command::TakeOver(it)) => ensure_no_offer(tx, it),
        _ => Ok(()),
    }
}

/// A payment needs a mailbox, for its receipt and for the limit.
fn ensure_address(tx: &Tx, buyer: AccountId) -> Result<(), ApplyError> {
    let is_missing = tx.has(Feature::GuestCarts) && accounts::lacks_address(tx, buyer)?;
    ensure(!is_missing, orders::Rejection::EmailMissing)
}

/// The address of an order that has expired is deleted before long. The order of another seller is left to the command.
fn ensure_recipient_is_kept(tx: &Tx, command: &payments::RecordOutsidePayment) -> Result<(), ApplyError> {
    let order = orders::get(tx, command.order_id)?.filter(|order| order.status == orders::Status::Expired);
    let Some(order) = order.filter(|order| order.location().is_some() || order.slot().is_some()) else { return Ok(()) };

    let is_own = drops::get(tx, order.drop_id)?.is_some_and(|drop| drop.creator_id == command.creator_id);
    ensure(!is_own || shipping::address(tx, &order)?.is_some(), orders::Rejection::UnitsGone)
}

/// Before state version 9, an offer stays with the guest, like its place in line.
fn ensure_no_offer(tx: &Tx, command: &orders::TakeOver) -> Result<(), ApplyError> {
    if tx.has(Feature::GuestPlaces) {
        return Ok(());
    }

    let Some(order) = orders::get(tx, command.order_id)? else { return Ok(()) };
    ensure(waitlist::offer_of(tx, order.drop_id, command.guest_id)? != Some(order.id), orders::Rejection::NotFound)
}

/// A product that does not exist, or belongs to another creator, is left to the command.
fn is_blocked(tx: &Tx, id: ProductId, creator: AccountId) -> Result<bool, FatalError> {
    let product = products::get(tx, id)?.filter(|product| product.creator_id == creator);
    product.map_or(Ok(false), |product| sellers::is_product_blocked(tx, &product))
}

fn ensure_items_may_sell(tx: &Tx, creator: AccountId, items: &[drops::ItemTerms]) -> Result<(), ApplyError> {
    if items.is_empty() || !Feature::Carts.is_active(tx)? {
        return Ok(());
    }
    for (item, terms) in (0..).zip(items.iter().take(drops::ITEMS_MAX)) {
        ensure(!is_blocked(tx, terms.product_id, creator)?, drops::Rejection::ItemTakenDown { item })?;
    }
    Ok(())
}

fn ensure_edited_items_may_sell(tx: &Tx, edit: &drops::Edit) -> Result<(), ApplyError> {
    match edit.options.item_terms.as_deref() {
        None if edit.items.is_none() => Ok(()),
        // Items that lose their terms become variants of the cover.
        None | Some([]) => match drops::get(tx, edit.drop_id)?.filter(|drop| !drop.item_terms().is_empty()) {
            Some(drop) => ensure(!is_blocked(tx, drop.product_id, edit.creator_id)?, drops::Rejection::TakenDown),
            None => Ok(()),
        },
        Some(items) => ensure_items_may_sell(tx, edit.creator_id, items),
    }
}

fn ensure_may_choose_handle(tx: &Tx, command: &handles::Set) -> Result<(), ApplyError> {
    let id = command.creator_id;
    // Only approved creators have name keys, and only since state version 4.
    let may_sell = sellers::seller(tx, id)?.name_keys.is_some() && !sellers::is_creator_hidden(tx, id)?;
    ensure(may_sell, handles::Rejection::NotAllowed)?;
    match command.name_keys {
        Some(keys) => ensure(sellers::is_name_free(tx, id, keys)?, handles::Rejection::Taken),
        None => Ok(()),
    }
}

fn ensure_may_sell(tx: &Tx, creator: AccountId) -> Result<(), ApplyError> {
    ensure(sellers::seller(tx, creator)?.is_approved(), sellers::Rejection::NotApproved)?;
    ensure(!sellers::is_creator_hidden(tx, creator)?, drops::Rejection::TakenDown)
}

/// A drop that does not exist, or does not belong to `owner`, is left to the command.
fn ensure_not_taken_down(tx: &Tx, id: DropId, owner: Option<AccountId>) -> Result<(), ApplyError> {
    match drops::get(tx, id)?.filter(|drop| owner.is_none_or(|owner| owner == drop.creator_id)) {
        Some(drop) => ensure(!drops::is_stopped(tx, &drop)?, drops::Rejection::TakenDown),
        None => Ok(()),
    }
}
