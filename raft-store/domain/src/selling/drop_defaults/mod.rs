//! The terms that a creator's new drops start from: shipping rates, tax and the seller text.
//!
//! They are only a template. A drop gets its terms in its `Schedule` command, so later changes do not alter it.

mod messages;

pub use messages::{Command, Rejection, Reply, Set};
use minicbor::{Decode, Encode};

use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::selling::drops::{self, Destination, SaleTerms};
use crate::storage::{keys, rows};
use crate::values::payment_method::Methods;
use crate::{AccountId, ApplyError, Currency, Entry, FatalError, Feature, View};

#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode)]
pub struct DropDefaults {
    /// Each location once, ordered by location.
    #[n(0)]
    pub ships_to: Vec<Destination>,
    /// The currency of the shipping rates. Present exactly if there are any.
    #[n(1)]
    pub currency: Option<Currency>,
    /// The tax in thousandths of a percent, where a destination has none of its own.
    #[n(2)]
    pub tax_rate: Option<u32>,
    /// The seller text on receipts.
    #[n(3)]
    pub seller: Option<String>,
    /// Whether the tax is added to prices. Absent for `false`.
    #[n(4)]
    pub tax_added: Option<bool>,
    #[n(5)]
    pub reduced_tax_rate: Option<u32>,
    /// The ways to pay; absent if the creator has not chosen any.
    #[n(6)]
    pub payment_methods: Option<Methods>,
}

fn key(creator: AccountId) -> [u8; 17] {
    keys::of_id(keys::DROP_DEFAULTS, creator.bytes())
}

/// The defaults of a creator; empty if none were set.
pub fn get(view: &dyn View, creator: AccountId) -> Result<DropDefaults, FatalError> {
    Ok(rows::read_row(view, &key(creator), "drop defaults")?.unwrap_or_default())
}

/// Rejects: `BadField`, also before state version 4.
pub(crate) fn apply(tx: &mut Tx, command: Command) -> Result<Reply, ApplyError> {
    let Command::Set(Set { creator_id, mut defaults }) = command;
    defaults.ships_to = drops::storable_destinations(tx, defaults.ships_to)?;
    let can_add_tax = Feature::AddedTax.is_active(tx)?;
    defaults.tax_added = defaults.tax_added.filter(|is_added| can_add_tax && *is_added);
    if !tx.has(Feature::Bills) {
        defaults.reduced_tax_rate = None;
    }
    if !tx.has(Feature::PaymentMethods) {
        defaults.payment_methods = None;
    }

    let DropDefaults { ships_to, currency, tax_rate, reduced_tax_rate, seller, .. } = defaults.clone();
    let has_currency = currency.is_some() != ships_to.is_empty();
    let terms = SaleTerms { ships_to, tax_rate, reduced_tax_rate, seller, ..SaleTerms::default() };
    let is_valid = has_currency && drops::terms_are_well_formed(tx, &terms)?;
    ensure(is_valid && Feature::DropDefaults.is_active(tx)?, Rejection::BadField)?;
    if defaults == DropDefaults::default() {
        tx.delete(key(creator_id));
    } else {
        tx.put(key(creator_id), &defaults);
    }
    Ok(Reply::Set(defaults))
}

/// Deletes the defaults of a closed account, and returns how many rows that were.
pub(crate) fn forget(tx: &mut Tx, _entry: &Entry, account: AccountId, limit: usize) -> Result<usize, FatalError> {
    if limit == 0 || get(tx, account)? == DropDefaults::default() {
        return Ok(0);
    }
    tx.delete(key(account));
    tx.flush();
    Ok(1)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::scheduler;
    use crate::machine::state_machine::testing::Machine;
    use crate::people::accounts;

    const CREATOR: AccountId = AccountId::from_u128(1);

    fn defaults(countries: &[&str]) -> DropDefaults {
        let to = |code: &&str| Destination {
            country: code.parse().expect("two letters"),
            postage: 490,
            tax_rate: None,
            additional_postage: None,
            region: None,
            not_shipped: None,
            reduced_tax_rate: None,
            shipping_untaxed: None,
            free_from: None,
        };
        let ships_to = countries.iter().map(to).collect();
        DropDefaults {
            ships_to,
            currency: Some(Currency::EUR),
            tax_rate: Some(19_000),
            seller: Some("Ada".into()),
            tax_added: None,
            payment_methods: None,
            reduced_tax_rate: None,
        }
    }

    fn set(machine: &mut Machine, defaults: DropDefaults) -> Result<DropDefaults, crate::Rejection> {
        machine.run(Command::Set(Set { creator_id: CREATOR, defaults }))?;
        Ok(get(&machine.view, CREATOR).expect("in-memory reads do not fail"))
    }

    #[test]
    fn defaults_are_checked_like_the_terms_of_a_drop() {
        let mut machine = Machine::at_version(1).and_creator();
        assert_eq!(set(&mut machine, defaults(&["DE"])), Err(Rejection::BadField.into()), "before state version 4");
        machine.activate_latest_version();
        assert_eq!(set(&mut machine, defaults(&["DE", "AT"])), Ok(defaults(&["AT", "DE"])));
        for invalid in [
            defaults(&["DE", "DE"]),
            defaults(&[]),
            DropDefaults { currency: None, ..defaults(&["DE"]) },
            DropDefaults { tax_rate: Some(100_001), ..defaults(&["DE"]) },
        ] {
            assert_eq!(set(&mut machine, invalid), Err(Rejection::BadField.into()));
        }
        assert_eq!(set(&mut machine, DropDefaults::default()), Ok(DropDefaults::default()));
        assert!(!machine.view.0.contains_key(&key(CREATOR)[..]));
    }

    #[test]
    fn defaults_end_with_their_account() {
        let mut machine = Machine::with_creator();
        set(&mut machine, defaults(&["DE"])).expect("they are valid");
        machine.run(accounts::Command::Close(accounts::Close { account_id: CREATOR })).expect("it exists");
        while scheduler::is_due(&machine.view, machine.now).expect("in-memory reads do not fail") {
            machine.tick();
        }
        assert!(set(&mut machine, defaults(&["DE"])).is_err());
        assert!(!machine.view.0.contains_key(&key(CREATOR)[..]));
    }
}
