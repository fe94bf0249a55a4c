//! Changes of an account that leave its sessions open: its name, its language, and the sites of a creator.

use super::register::{is_language, is_name};
use super::{Account, Edit, Event, ORIGIN_MAX, Rejection, Reply, Role, SITES_MAX, SetSites, table};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::{ApplyError, Entry};

/// Edits an account. Writes nothing if nothing changes.
///
/// Rejects, in this order: `AccountNotFound`, `Disabled`, `BadField`. Emits `Renamed` for a creator.
pub(super) fn edit(tx: &mut Tx, entry: &Entry, command: Edit) -> Result<Reply, ApplyError> {
    let account = table::get(tx, command.account_id)?.ok_or(Rejection::AccountNotFound)?;
    ensure(account.disabled_at.is_none(), Rejection::Disabled)?;
    let display_name = command.display_name.unwrap_or_else(|| account.display_name.clone());
    let language = command.language.or_else(|| account.language.clone());
    let is_renamed = display_name != account.display_name;
    if !is_renamed && language == account.language {
        return Ok(Reply::Changed(account));
    }
    ensure(!is_renamed || is_name(tx, &display_name)?, Rejection::BadField)?;
    ensure(language.as_deref().is_none_or(is_language), Rejection::BadField)?;
    // No rejections from here on.
    let account = Account { display_name, language, version: entry.index, ..account };
    tx.put(table::account_key(account.id), &account);
    if is_renamed {
        tx.buyer_changed(account.id);
    }
    if is_renamed && account.role == Role::Creator {
        tx.emit(Event::Renamed { account_id: account.id });
    }
    Ok(Reply::Changed(account))
}

/// Replaces the origins of a creator's own pages that may sell their drops. Writes nothing if nothing changes.
///
/// Rejects, in this order: `AccountNotFound` (also if it is no creator), `Disabled`, `BadField`.
pub(super) fn set_sites(tx: &mut Tx, entry: &Entry, command: SetSites) -> Result<Reply, ApplyError> {
    let SetSites { creator_id, origins } = command;
    let account = table::get(tx, creator_id)?.filter(|account| account.role == Role::Creator);
    let account = account.ok_or(Rejection::AccountNotFound)?;
    ensure(account.disabled_at.is_none(), Rejection::Disabled)?;
    // A zero byte ends the origin in index keys.
    let is_origin = |origin: &str| (1..=ORIGIN_MAX).contains(&origin.len()) && !origin.contains('\0');
    let is_valid = |(at, origin): (usize, &String)| is_origin(origin) && !origins[..at].contains(origin);
    ensure(origins.len() <= SITES_MAX && origins.iter().enumerate().all(is_valid), Rejection::BadField)?;
    // No rejections from here on.
    if account.sites() == origins {
        return Ok(Reply::Changed(account));
    }
    table::put_sites(tx, creator_id, account.sites(), &origins);
    let sites = Some(origins).filter(|origins| !origins.is_empty());
    let account = Account { sites, version: entry.index, ..account };
    tx.put(table::account_key(creator_id), &account);
    Ok(Reply::Changed(account))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::state_machine::testing::{Machine, account};
    use crate::people::accounts::{Command, Disable, SetRole, get, is_site};
    use crate::{AccountId, Rejection as AnyRejection, Reply as AnyReply};

    const CREATOR: AccountId = AccountId::from_u128(1);
    const BUYER: AccountId = AccountId::from_u128(2);

    /// A creator and a buyer.
    fn machine() -> Machine {
        let mut machine = Machine::with_creator();
        machine.run(Command::Register(account(2, Role::Buyer))).expect("the address is free");
        machine
    }

    fn rename(machine: &mut Machine, account_id: AccountId, name: &str) -> Result<AnyReply, AnyRejection> {
        machine.run(Command::Edit(Edit { account_id, display_name: Some(name.to_owned()), language: None }))
    }

    #[test]
    fn account_has_another_name_and_search_hears_of_that_of_a_creator() {
        let mut machine = machine();
        for (account_id, renamed) in [(CREATOR, 1), (BUYER, 1), (CREATOR, 1)] {
            rename(&mut machine, account_id, "Cora").expect("it exists");
            assert_eq!(machine.event_count("Renamed"), renamed);
            let stored = get(&machine.view, account_id).expect("in-memory reads do not fail");
            assert_eq!(stored.map(|account| account.display_name).as_deref(), Some("Cora"));
        }
        let before = machine.run(Command::Edit(Edit { account_id: CREATOR, display_name: None, language: None }));
        assert!(matches!(before, Ok(AnyReply::Accounts(Reply::Changed(account))) if account.version < machine.index));
    }

    #[test]
    fn account_has_another_language_and_keeps_its_name() {
        let mut machine = machine();
        let mut speak = |language: &str| {
            machine.run(Command::Edit(Edit {
                account_id: CREATOR,
                display_name: None,
                language: Some(language.into()),
            }))
        };
        for code in ["", "de-AT-xyz"] {
            assert_eq!(speak(code), Err(Rejection::BadField.into()));
        }
        let first = speak("de");
        assert_eq!(speak("de"), first, "nothing is written");
        let stored = get(&machine.view, CREATOR).expect("in-memory reads do not fail").expect("it exists");
        assert_eq!((stored.language.as_deref(), &*stored.display_name), (Some("de"), "Account 1"));
        assert_eq!(machine.event_count("Renamed"), 0);
    }

    #[test]
    fn invalid_names_and_names_of_others_are_rejected() {
        let mut machine = machine();
        assert_eq!(rename(&mut machine, AccountId::from_u128(9), "Cora"), Err(Rejection::AccountNotFound.into()));
        for name in ["", &"x".repeat(201)] {
            assert_eq!(rename(&mut machine, BUYER, name), Err(Rejection::BadField.into()));
        }
        machine.run(Command::Disable(Disable { account_id: BUYER })).expect("it exists");
        assert_eq!(rename(&mut machine, BUYER, ""), Err(Rejection::Disabled.into()));
    }

    fn set(machine: &mut Machine, creator_id: AccountId, origins: &[&str]) -> Result<AnyReply, AnyRejection> {
        let origins = origins.iter().map(|origin| (*origin).to_owned()).collect();
        machine.run(Command::SetSites(SetSites { creator_id, origins }))
    }

    #[test]
    fn sites_are_replaced_and_found_by_their_whole_origin() {
        let mut machine = machine();
        let (one, other) = ("https://cora.example", "https://cora.example:8443");
        let known = |machine: &Machine| [one, other].map(|origin| is_site(&machine.view, origin).ok());
        for (origins, expected) in [(vec![other], [false, true]), (vec![one, other], [true; 2]), (vec![], [false; 2])] {
            set(&mut machine, CREATOR, &origins).expect("it is a creator");
            assert_eq!(known(&machine), expected.map(Some));
            let stored = get(&machine.view, CREATOR).expect("in-memory reads do not fail").expect("it exists");
            assert_eq!(stored.sites(), origins);
            assert_eq!(stored.sites.is_none(), origins.is_empty());
        }
    }

    #[test]
    fn former_creator_has_no_sites() {
        let (mut machine, site) = (machine(), "https://cora.example");
        set(&mut machine, CREATOR, &[site]).expect("it is a creator");
        machine.run(Command::SetRole(SetRole { account_id: CREATOR, role: Role::Buyer })).expect("it exists");
        let stored = get(&machine.view, CREATOR).expect("in-memory reads do not fail").expect("it exists");
        assert_eq!((stored.sites, is_site(&machine.view, site).ok()), (None, Some(false)));
    }

    #[test]
    fn only_creators_name_a_few_sites() {
        let mut machine = machine();
        let (site, long) = ("https://cora.example", "x".repeat(ORIGIN_MAX + 1));
        assert_eq!(set(&mut machine, BUYER, &[site]), Err(Rejection::AccountNotFound.into()));
        for invalid in [&[site, site][..], &[long.as_str()], &["a", "b", "c", "d", "e", "f"], &[""], &["a\0b"]] {
            assert_eq!(set(&mut machine, CREATOR, invalid), Err(Rejection::BadField.into()));
        }
        machine.run(Command::Disable(Disable { account_id: CREATOR })).expect("it exists");
        assert_eq!(set(&mut machine, CREATOR, &[site]), Err(Rejection::Disabled.into()));
    }
}
