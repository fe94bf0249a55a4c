//! Rejects what a creator who is not approved may not do, and what would sell or advertise something that is taken down.
//! Purchases, payments and resuming a drop are checked where the drop is read anyway.

use crate::error::ensure;
use crate::messages::Command;
use crate::transaction::Tx;
use crate::{AccountId, ApplyError, DropId, draws, drops, follows, handles, messaging, products, sellers, waitlist};

pub(super) fn check(tx: &Tx, command: &Command) -> Result<(), ApplyError> {
    match command {
        Command::Drops(drops::Command::Schedule(it)) => {
            ensure_may_sell(tx, it.creator_id)?;
            match products::get(tx, it.product_id)?.filter(|product| product.creator_id == it.creator_id) {
                Some(product) => ensure(!sellers::is_product_blocked(tx, &product)?, drops::Rejection::TakenDown),
                None => Ok(()),
            }
        }
        // Both notify followers.
        Command::Drops(drops::Command::Edit(it)) => ensure_not_taken_down(tx, it.drop_id, Some(it.creator_id)),
        Command::Drops(drops::Command::Restock(it)) => ensure_not_taken_down(tx, it.drop_id, Some(it.creator_id)),
        Command::Waitlist(waitlist::Command::Join(it)) => ensure_not_taken_down(tx, it.drop_id, None),
        Command::Draws(draws::Command::Enter(it)) => ensure_not_taken_down(tx, it.drop_id, None),
        Command::Messaging(messaging::Command::Invite(it)) => ensure_may_sell(tx, it.creator_id),
        Command::Follows(follows::Command::Follow(it)) => {
            ensure(!sellers::is_creator_hidden(tx, it.creator_id)?, follows::Rejection::CreatorNotFound)
        }
        Command::Handles(handles::Command::Set(it)) => ensure_may_choose_handle(tx, it),
        _ => Ok(()),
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
