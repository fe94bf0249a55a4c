//! API keys: sessions that their owner has named, for programs.

use super::{
    API_KEYS_MAX, AddApiKey, ApiKey, Event, KEY_NAME_MAX, Rejection, Reply, RevokeApiKey, Right, Role, UseApiKey, table,
};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::values::length;
use crate::{AccountId, ApplyError, Entry, FatalError, Feature, HOUR_MS, Timestamp};

/// How exactly the last use is known.
const LAST_USE_PRECISION_MS: u64 = HOUR_MS;

/// Adds a key, and drops those that have expired. If there are too many, the oldest that was made for a creator's site
/// goes: those come without being noticed. Adding a key again returns the existing one.
///
/// Rejects, in this order: `AccountNotFound`, `Disabled`, `BadField` (a name that is empty or too long, no or unknown
/// rights, no requests per minute, a helper's link with other rights than `fulfil`, `customers` beside another right or
/// for anybody but an operator), `TooMany`. Emits `SessionClosed` for a key that has to go.
pub(super) fn add(tx: &mut Tx, entry: &Entry, command: AddApiKey) -> Result<Reply, ApplyError> {
    let AddApiKey { account_id, key_id, name, secret_hash, rights, per_minute, lifetime_ms, creator_id, helper } =
        command;
    let account = table::get(tx, account_id)?.ok_or(Rejection::AccountNotFound)?;
    ensure(account.disabled_at.is_none(), Rejection::Disabled)?;
    let all_rights = Right::ALL.iter().fold(0, |bits, right| bits | right.bit());
    let is_allowed = rights != 0 && rights & !all_rights == 0 && per_minute > 0;
    let is_named = !name.is_empty() && length::at_most(tx, KEY_NAME_MAX, &name)?;
    ensure(is_allowed && is_named, Rejection::BadField)?;
    let is_helper = helper == Some(true) && tx.has(Feature::HelperLinks);
    ensure(!is_helper || (rights == Right::Fulfil.bit() && creator_id.is_none()), Rejection::BadField)?;
    if rights & Right::Customers.bit() != 0 {
        let is_alone = rights == Right::Customers.bit() && creator_id.is_none();
        ensure(tx.has(Feature::Vouching) && is_alone && account.role == Role::Operator, Rejection::BadField)?;
    }

    let mut keys = table::api_keys(tx, account_id)?;
    if let Some(existing) = keys.iter().find(|key| key.id == key_id) {
        return Ok(Reply::ApiKey(existing.clone()));
    }
    keys.retain(|key| key.expires_at > entry.now);
    if keys.len() >= API_KEYS_MAX {
        let oldest = keys.iter().position(|key| key.creator_id.is_some()).ok_or(Rejection::TooMany)?;
        tx.emit(Event::SessionClosed { session_id: keys.remove(oldest).id.session() });
    }
    // No rejections from here on.
    let key = ApiKey {
        id: key_id,
        name,
        secret_hash,
        rights,
        per_minute,
        created_at: entry.now,
        expires_at: lifetime_ms.map_or(Timestamp::NEVER, |lifetime_ms| entry.now.after_ms(lifetime_ms)),
        last_used_at: None,
        creator_id,
        helper: is_helper.then_some(true),
    };
    keys.push(key.clone());
    table::put_api_keys(tx, account_id, &keys);
    Ok(Reply::ApiKey(key))
}

/// Rejects: `NotFound`. Emits `SessionClosed`, which makes every node drop what it has cached of the key.
pub(super) fn revoke(tx: &mut Tx, command: &RevokeApiKey) -> Result<Reply, ApplyError> {
    let &RevokeApiKey { account_id, key_id } = command;
    let mut keys = table::api_keys(tx, account_id)?;
    let at = keys.iter().position(|key| key.id == key_id).ok_or(Rejection::NotFound)?;
    keys.remove(at);
    table::put_api_keys(tx, account_id, &keys);
    tx.emit(Event::SessionClosed { session_id: key_id.session() });
    Ok(Reply::Done)
}

/// Revokes all keys of an account. Emits `SessionClosed` for each.
pub(super) fn revoke_all(tx: &mut Tx, account_id: AccountId) -> Result<(), FatalError> {
    revoke_older(tx, account_id, Timestamp::NEVER)
}

/// Revokes the keys of an account that were made before `time`. Emits `SessionClosed` for each.
pub(super) fn revoke_older(tx: &mut Tx, account_id: AccountId, time: Timestamp) -> Result<(), FatalError> {
    let mut keys = table::api_keys(tx, account_id)?;
    for key in keys.extract_if(.., |key| key.created_at < time) {
        tx.emit(Event::SessionClosed { session_id: key.id.session() });
    }
    table::put_api_keys(tx, account_id, &keys);
    Ok(())
}

/// Records that a key is in use, at most once an hour. Never rejected.
pub(super) fn record_use(tx: &mut Tx, entry: &Entry, command: &UseApiKey) -> Result<Reply, ApplyError> {
    let &UseApiKey { account_id, key_id } = command;
    let mut keys = table::api_keys(tx, account_id)?;
    if let Some(key) = keys.iter_mut().find(|key| key.id == key_id)
        && key.last_used_at.is_none_or(|at| entry.now.since_ms(at) >= LAST_USE_PRECISION_MS)
    {
        key.last_used_at = Some(entry.now);
        table::put_api_keys(tx, account_id, &keys);
    }
    Ok(Reply::Done)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::state_machine::testing::{Machine, account};
    use crate::people::accounts::{Command, Disable, Role, api_key, api_keys};
    use crate::{ApiKeyId, Rejection as AnyRejection, Reply as AnyReply};

    const ADA: AccountId = AccountId::from_u128(1);

    fn machine() -> Machine {
        let mut machine = Machine::default();
        machine.run(Command::Register(account(1, Role::Buyer))).expect("the address is free");
        machine
    }

    fn new_key(n: u128) -> AddApiKey {
        AddApiKey {
            account_id: ADA,
            key_id: ApiKeyId::from_u128(n),
            name: format!("Key {n}"),
            secret_hash: [n as u8; 32],
            rights: Right::Read.bit() | Right::Fulfil.bit(),
            per_minute: 60,
            lifetime_ms: None,
            creator_id: None,
            helper: None,
        }
    }

    fn add(machine: &mut Machine, key: AddApiKey) -> Result<ApiKey, AnyRejection> {
        machine.run(Command::AddApiKey(key)).map(|reply| match reply {
            AnyReply::Accounts(Reply::ApiKey(key)) => key,
            other => panic!("no key: {other:?}"),
        })
    }

    fn numbers(machine: &Machine) -> Vec<u128> {
        let keys = api_keys(&machine.view, ADA).expect("in-memory reads do not fail");
        keys.into_iter().map(|key| u128::from_be_bytes(key.id.bytes())).collect()
    }

    fn revoke(machine: &mut Machine, n: u128) -> Result<AnyReply, AnyRejection> {
        machine.run(Command::RevokeApiKey(RevokeApiKey { account_id: ADA, key_id: ApiKeyId::from_u128(n) }))
    }

    #[test]
    fn key_has_its_rights_until_it_is_revoked() {
        let mut machine = machine();
        let key = add(&mut machine, new_key(1)).expect("it is the first");
        assert_eq!(Right::ALL.map(|right| key.has(right)), [true, false, false, true, false]);
        assert_eq!((key.created_at, key.expires_at), (machine.now, Timestamp::NEVER));
        assert_eq!(add(&mut machine, new_key(1)), Ok(key.clone()), "the existing one");
        let found = |machine: &Machine| api_key(&machine.view, ADA, key.id).expect("in-memory reads do not fail");
        assert_eq!(found(&machine).map(|(key, account)| (key, account.id)), Some((key.clone(), ADA)));
        revoke(&mut machine, 1).expect("it exists");
        assert_eq!((found(&machine), machine.event_count("SessionClosed")), (None, 1));
        assert_eq!(revoke(&mut machine, 1), Err(Rejection::NotFound.into()));
    }

    #[test]
    fn key_of_a_disabled_account_is_not_found() {
        let mut machine = machine();
        let key = add(&mut machine, new_key(1)).expect("it is the first");
        machine.run(Command::Disable(Disable { account_id: ADA })).expect("it exists");
        assert_eq!(api_key(&machine.view, ADA, key.id).ok(), Some(None));
        assert_eq!(add(&mut machine, new_key(2)), Err(Rejection::Disabled.into()));
    }

    #[test]
    fn invalid_keys_and_keys_of_missing_accounts_are_rejected() {
        let mut machine = machine();
        for invalid in [
            AddApiKey { name: String::new(), ..new_key(1) },
            AddApiKey { name: "x".repeat(KEY_NAME_MAX + 1), ..new_key(1) },
            AddApiKey { rights: 0, ..new_key(1) },
            AddApiKey { rights: 1 << Right::ALL.len(), ..new_key(1) },
            AddApiKey { per_minute: 0, ..new_key(1) },
            AddApiKey { helper: Some(true), ..new_key(1) },
        ] {
            assert_eq!(add(&mut machine, invalid), Err(Rejection::BadField.into()));
        }
        let missing = AddApiKey { account_id: AccountId::from_u128(9), ..new_key(1) };
        assert_eq!(add(&mut machine, missing), Err(Rejection::AccountNotFound.into()));
    }

    #[test]
    fn expired_keys_and_then_those_of_sites_make_room() {
        let mut machine = machine();
        let of_site = |n| AddApiKey { creator_id: Some(AccountId::from_u128(7)), ..new_key(n) };
        add(&mut machine, AddApiKey { lifetime_ms: Some(1_000), ..new_key(1) }).expect("it is the first");
        add(&mut machine, new_key(2)).expect("there are few");
        for n in 3..=API_KEYS_MAX as u128 {
            add(&mut machine, of_site(n)).expect("there are few");
        }
        machine.now.0 += 1_000;
        add(&mut machine, new_key(101)).expect("one has expired");
        assert_eq!((numbers(&machine).len(), numbers(&machine)[..2].to_vec()), (API_KEYS_MAX, vec![2, 3]));
        assert_eq!(machine.event_count("SessionClosed"), 0, "no node accepts a key that has expired");
        add(&mut machine, of_site(102)).expect("the oldest of a site goes");
        assert_eq!((numbers(&machine)[..2].to_vec(), machine.event_count("SessionClosed")), (vec![2, 4], 1));
        for n in 1_001..=1_048 {
            add(&mut machine, new_key(n)).expect("the others of sites go");
        }
        assert_eq!(add(&mut machine, new_key(2_000)), Err(Rejection::TooMany.into()));
    }

    #[test]
    fn last_use_is_known_to_the_hour() {
        let mut machine = machine();
        add(&mut machine, new_key(1)).expect("it is the first");
        let begin = machine.now;
        let used_after = |waited_ms| {
            machine.now = begin.after_ms(waited_ms);
            for n in [1, 2] {
                let seen = UseApiKey { account_id: ADA, key_id: ApiKeyId::from_u128(n) };
                assert_eq!(machine.run(Command::UseApiKey(seen)), Ok(Reply::Done.into()));
            }
            let keys = api_keys(&machine.view, ADA).expect("in-memory reads do not fail");
            keys[0].last_used_at.map(|at| at.since_ms(begin))
        };
        assert_eq!(
            [0, LAST_USE_PRECISION_MS - 1, LAST_USE_PRECISION_MS].map(used_after),
            [Some(0), Some(0), Some(LAST_USE_PRECISION_MS)]
        );
    }
}
