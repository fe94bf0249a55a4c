//! Who may order of a drop: accounts with a confirmed address, with its code, or that follow its creator for long enough.

use super::{Rejection, Reply, Unlock};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::people::{accounts, follows};
use crate::selling::drops::{self, Drop};
use crate::storage::keys;
use crate::{AccountId, ApplyError, DropId, FatalError, Feature, View};

/// Whether an account may order.
pub(super) enum Access {
    /// It has the account's email address if the drop needs a confirmed one.
    Granted {
        email: Option<String>,
    },
    Denied(Rejection),
}

fn access_key(drop: DropId, account: AccountId) -> [u8; 33] {
    keys::of_ids(keys::EARLY_ACCESS, drop.bytes(), account.bytes())
}

/// Rejects with `EmailNotVerified` or `AccessNeeded` if an account may not wait for units of a drop.
pub(crate) fn ensure_access(view: &dyn View, drop: &Drop, account: AccountId) -> Result<(), ApplyError> {
    // A pick of a free item is checked when it is added.
    let is_free = has_free_item(drop) && !Feature::Picks.is_active(view)?;
    match check(view, drop, account, is_free)? {
        Access::Granted { .. } => Ok(()),
        Access::Denied(rejection) => Err(rejection.into()),
    }
}

pub(super) fn has_free_item(drop: &Drop) -> bool {
    match drop.item_terms() {
        [] => drop.unit_price.amount == 0,
        items => items.iter().any(|item| item.price.amount == 0),
    }
}

/// Whether an account may order of a drop. With a code and a date, one of them is enough.
pub(super) fn check(view: &dyn View, drop: &Drop, account: AccountId, is_free: bool) -> Result<Access, FatalError> {
    // Neither costs a payment, so a made-up address would be enough to take part.
    if (is_free || drop.draw.is_some()) && accounts::is_unconfirmed_guest(view, account)? {
        return Ok(Access::Denied(Rejection::EmailNotVerified));
    }
    let email = if drop.needs_verified_email() { accounts::confirmed_email(view, account)? } else { None };
    if drop.needs_verified_email() && email.is_none() {
        return Ok(Access::Denied(Rejection::EmailNotVerified));
    }
    if !has_access(view, drop, account)? {
        return Ok(Access::Denied(Rejection::AccessNeeded));
    }
    Ok(Access::Granted { email })
}

/// Whether the drop is for everybody, or the account has given its code or follows its creator for long enough.
pub fn has_access(view: &dyn View, drop: &Drop, account: AccountId) -> Result<bool, FatalError> {
    let Some(terms) = drop.terms.as_ref().filter(|_| drop.is_early_access()) else { return Ok(true) };
    if let Some(code) = terms.code
        && has_unlocked(view, drop.id, account, code)?
    {
        return Ok(true);
    }
    let Some(since) = terms.followers_since else { return Ok(false) };
    Ok(follows::edge(view, account, drop.creator_id)?.is_some_and(|edge| edge.at <= since))
}

/// Whether an account has given this code. One that the creator has replaced, say because it leaked, opens nothing.
fn has_unlocked(view: &dyn View, drop: DropId, account: AccountId, code: [u8; 16]) -> Result<bool, FatalError> {
    Ok(view.get(&access_key(drop, account))?.is_some_and(|given| given == code))
}

/// Records that an account knows the code of a drop, also before its start.
///
/// Rejects, in this order: `DropNotFound`, `WrongCode`.
pub(super) fn unlock(tx: &mut Tx, command: Unlock) -> Result<Reply, ApplyError> {
    let Unlock { drop_id, account_id, code } = command;
    let drop = drops::get(tx, drop_id)?.ok_or(Rejection::DropNotFound)?;
    ensure(drop.terms.is_some_and(|terms| terms.code == Some(code)), Rejection::WrongCode)?;
    // No rejections from here on.
    if !has_unlocked(tx, drop_id, account_id, code)? {
        tx.put_bytes(access_key(drop_id, account_id), &code);
    }
    Ok(Reply::Unlocked)
}

/// Lets the account that takes over a guest's cart or place use the code that the guest has given.
pub(crate) fn pass_code_on(tx: &mut Tx, drop: &Drop, guest: AccountId, account: AccountId) -> Result<(), FatalError> {
    let Some(code) = drop.terms.as_ref().and_then(|terms| terms.code) else { return Ok(()) };
    if tx.has(Feature::GuestPlaces) && has_unlocked(tx, drop.id, guest, code)? {
        tx.put_bytes(access_key(drop.id, account), &code);
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Rejection as AnyRejection;
    use crate::machine::state_machine::testing::{Machine, drop, empty_edit};
    use crate::people::follows::Follow;
    use crate::selling::drops::{NewTerms, Schedule};
    use crate::selling::{orders, waitlist};

    const CODE: [u8; 16] = [7; 16];

    /// A drop of five units with these terms; buyer 1 follows its creator a second before buyer 2.
    fn with_terms(terms: impl FnOnce(&Machine) -> NewTerms) -> Machine {
        let mut machine = Machine::with_product();
        let terms = Some(terms(&machine));
        machine.run(drops::Command::Schedule(Schedule { terms, ..drop(1) })).expect("the creator is allowed");
        for buyer in 1..=2 {
            let follow = Follow { follower_id: machine.buyer(buyer), creator_id: drop(1).creator_id };
            machine.run(follows::Command::Follow(follow)).expect("the creator exists");
            machine.now.0 += 1_000;
        }
        machine
    }

    fn unlock(machine: &mut Machine, buyer: u128, code: [u8; 16]) -> Result<crate::Reply, AnyRejection> {
        let (drop_id, account_id) = (drop(1).drop_id, machine.buyer(buyer));
        machine.run(orders::Command::Unlock(Unlock { drop_id, account_id, code }))
    }

    fn access_needed<T>() -> Result<T, AnyRejection> {
        Err(Rejection::AccessNeeded.into())
    }

    #[test]
    fn code_opens_a_drop_for_those_who_know_it() {
        let mut machine = with_terms(|_| NewTerms { code: Some(CODE), ..NewTerms::default() });
        assert_eq!(machine.place(1, 1, 5), access_needed());
        assert_eq!(unlock(&mut machine, 1, [8; 16]), Err(Rejection::WrongCode.into()));
        for _ in 0..2 {
            assert_eq!(unlock(&mut machine, 1, CODE), Ok(Reply::Unlocked.into()));
        }
        machine.place(1, 1, 5).expect("the units were not held");
        assert_eq!(machine.join(102, 2, 1), Err(waitlist::Rejection::AccessNeeded.into()));
        unlock(&mut machine, 2, CODE).expect("it is the code");
        machine.join(102, 2, 1).expect("it is sold out");
    }

    #[test]
    fn replaced_code_opens_nothing_for_those_who_gave_it_before() {
        let mut machine = Machine::with_product();
        let with_code = |code| Some(NewTerms { code: Some(code), ..NewTerms::default() });
        let starts_at = Some(machine.now.after_ms(1_000));
        let schedule = Schedule { starts_at, terms: with_code(CODE), ..drop(1) };
        machine.run(drops::Command::Schedule(schedule)).expect("the creator is allowed");
        unlock(&mut machine, 1, CODE).expect("it is the code");
        let edit = drops::Edit { terms: with_code([8; 16]), ..empty_edit() };
        machine.run(drops::Command::Edit(edit)).expect("it has not started");
        machine.now.0 += 1_000;
        machine.tick();
        assert_eq!(machine.place(1, 1, 1), access_needed());
        unlock(&mut machine, 1, [8; 16]).expect("it is the new code");
        machine.place(1, 1, 1).expect("it knows the new code");
    }

    #[test]
    fn drop_without_a_code_or_that_does_not_exist_cannot_be_unlocked() {
        let mut machine = Machine::with_product();
        assert_eq!(unlock(&mut machine, 1, CODE), Err(Rejection::DropNotFound.into()));
        machine.run(drops::Command::Schedule(drop(1))).expect("the creator is allowed");
        assert_eq!(unlock(&mut machine, 1, CODE), Err(Rejection::WrongCode.into()));
    }

    #[test]
    fn those_who_have_followed_since_a_date_need_no_code() {
        for code in [None, Some(CODE)] {
            let mut machine =
                with_terms(|machine| NewTerms { code, followers_since: Some(machine.now), ..NewTerms::default() });
            machine.place(1, 1, 1).expect("it follows since then");
            assert_eq!(machine.place(2, 2, 1), access_needed(), "it has followed later");
            assert_eq!(machine.place(3, 3, 1), access_needed(), "it does not follow");
            assert_eq!(unlock(&mut machine, 3, CODE).is_ok(), code.is_some());
            assert_eq!(machine.place(4, 3, 1).is_ok(), code.is_some());
        }
    }

    #[test]
    fn confirmed_address_is_needed_besides_the_code() {
        let terms = NewTerms { verified_email: Some(true), code: Some(CODE), ..NewTerms::default() };
        let mut machine = with_terms(|_| terms);
        unlock(&mut machine, 1, CODE).expect("it is the code");
        assert_eq!(machine.place(1, 1, 1), Err(Rejection::EmailNotVerified.into()));
    }
}
