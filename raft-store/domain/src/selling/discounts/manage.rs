//! A seller creates and ends codes.

use super::{
    Benefit, CODE_CHARACTERS, CODES_MAX, Code, CodeStatus, CodeTerms, Command, CreateCode, EndCode, Rejection, Reply,
    customers, table,
};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::selling::drops;
use crate::storage::keys;
use crate::values::money::amount_step;
use crate::{AccountId, ApplyError, Entry, FatalError, Feature, Money, PRICE_MAX, Timestamp, View};

pub(crate) fn apply(tx: &mut Tx, entry: &Entry, command: Command) -> Result<Reply, ApplyError> {
    let code = match command {
        Command::Create(command) => create(tx, entry, command)?,
        Command::End(command) => end(tx, entry, command)?,
        Command::Resume(command) => super::pause::resume(tx, command)?,
    };
    Ok(Reply::Changed(Box::new(code)))
}

/// The word of a code that has ended can be used again, and its counts then begin at zero.
///
/// Rejects, in this order: `BadField`, `EndInThePast`, `DropNotFound`, `OtherCurrency`, `WordTaken`, `TooManyCodes`.
fn create(tx: &mut Tx, entry: &Entry, command: CreateCode) -> Result<Code, ApplyError> {
    let CreateCode { id, creator_id, mut terms } = command;
    ensure(tx.has(Feature::DiscountCodes) && are_valid(&terms), Rejection::BadField)?;
    ensure(table::get(tx, creator_id, id)?.is_none(), Rejection::BadField)?;
    if let Some(rejection) = refusal_of_terms(tx, creator_id, &terms, entry.now)? {
        return Err(rejection.into());
    }

    if let Some(drop_id) = terms.drop_id {
        terms.drop_id = drops::get(tx, drop_id)?.map(|drop| drop.limit_drop_id());
    }
    make_room(tx, entry, creator_id)?;

    let key = customers::new_key(tx, id)?;
    let code = Code {
        id,
        creator_id,
        terms,
        created_at: entry.now,
        ended_at: None,
        held_uses: 0,
        paid_uses: 0,
        key,
        is_paused: false,
    };
    table::insert(tx, &code);
    Ok(code)
}

/// Why a seller cannot create a code with these terms now: `EndInThePast`, `DropNotFound`, `OtherCurrency` or `WordTaken`.
pub fn refusal_of_terms(
    view: &dyn View,
    creator_id: AccountId,
    terms: &CodeTerms,
    now: Timestamp,
) -> Result<Option<Rejection>, FatalError> {
    if terms.ends_at.is_some_and(|end| end <= now) {
        return Ok(Some(Rejection::EndInThePast));
    }

    if let Some(drop_id) = terms.drop_id {
        let drop = drops::get(view, drop_id)?.filter(|drop| drop.creator_id == creator_id);
        let Some(drop) = drop else { return Ok(Some(Rejection::DropNotFound)) };
        if terms.currency().is_some_and(|currency| currency != drop.unit_price.currency) {
            return Ok(Some(Rejection::OtherCurrency));
        }
    }

    let namesake = table::with_word(view, creator_id, &terms.word)?;
    let is_taken = namesake.is_some_and(|code| code.status(now) != CodeStatus::Ended);
    Ok(is_taken.then_some(Rejection::WordTaken))
}

fn are_valid(terms: &CodeTerms) -> bool {
    let is_amount = |money: Money| {
        (1..=PRICE_MAX).contains(&money.amount) && money.amount.is_multiple_of(amount_step(money.currency))
    };
    let has_benefit = match terms.benefit {
        Benefit::Percent(rate) => (1..=100_000).contains(&rate),
        Benefit::Amount(amount) => is_amount(amount),
        Benefit::FreeShipping => true,
    };

    has_benefit
        && CODE_CHARACTERS.contains(&terms.word.chars().count())
        && terms.minimum.is_none_or(|minimum| is_amount(minimum) && Some(minimum.currency) == terms.currency())
        && terms.max_uses != Some(0)
}

/// Takes the oldest code that has ended off a full list. It is deleted unless an order has it, so that nobody can store codes
/// without bound.
///
/// Rejects: `TooManyCodes`.
fn make_room(tx: &mut Tx, entry: &Entry, creator_id: AccountId) -> Result<(), ApplyError> {
    let listed = table::listed(tx, creator_id)?;
    if listed.len() < CODES_MAX {
        return Ok(());
    }

    for id in listed.into_iter().rev() {
        let Some(code) = table::get(tx, creator_id, id)? else { continue };
        if code.status(entry.now) != CodeStatus::Ended {
            continue;
        }

        if code.uses() == 0 {
            table::delete(tx, &code)?;
        } else {
            table::unlist(tx, &code);
        }
        return Ok(());
    }
    Err(Rejection::TooManyCodes.into())
}

/// Repeating the command changes nothing. Rejects: `NotFound`.
fn end(tx: &mut Tx, entry: &Entry, command: EndCode) -> Result<Code, ApplyError> {
    let mut code = table::get(tx, command.creator_id, command.id)?.ok_or(Rejection::NotFound)?;
    if code.status(entry.now) != CodeStatus::Ended {
        code.ended_at = Some(entry.now);
        table::put(tx, &code);
    }
    Ok(code)
}

/// Deletes at most `limit` rows of a closed account, and returns how many.
pub(crate) fn forget(tx: &mut Tx, _: &Entry, account: AccountId, limit: usize) -> Result<usize, FatalError> {
    tx.delete_rows(&keys::of_id(keys::DISCOUNT_CODE, account.bytes()), limit)
}
