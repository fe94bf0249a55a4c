//! A seller's own terms and return policy. Since state version 8.
//!
//! Every version stays, also after her account is closed, because paid orders name theirs.

use minicbor::{Decode, Encode};

use super::{Rejection, Reply, SetTerms};
use crate::machine::error::ensure;
use crate::machine::keys;
use crate::machine::transaction::{self, Tx};
use crate::{AccountId, ApplyError, FatalError, Feature, View};

/// The longest text, in characters.
pub const TERMS_MAX: usize = 10_000;
/// The longest sentence that buyers tick, in characters.
pub const STATEMENT_MAX: usize = 200;

/// A seller who has no terms has the default.
#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode)]
pub struct OwnTerms {
    #[n(0)]
    pub text: Option<String>,
    /// What buyers must tick, such as "I am 21 or older".
    #[n(1)]
    pub statement: Option<String>,
}

/// What a payment needs to know of the present terms.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Encode, Decode)]
pub struct TermsVersion {
    /// From 1. It is 0 for a seller who has never set any.
    #[n(0)]
    pub number: u64,
    #[n(1)]
    pub needs_tick: bool,
}

impl TermsVersion {
    /// Whether a buyer may pay who has accepted this version, or has said nothing about terms.
    pub fn admits(self, accepted: Option<u64>) -> bool {
        match accepted {
            Some(number) => number == self.number,
            None => !self.needs_tick,
        }
    }
}

pub fn terms_version(view: &dyn View, creator: AccountId) -> Result<TermsVersion, FatalError> {
    let key = keys::of_id(keys::OWN_TERMS, creator.bytes());
    Ok(transaction::read_row(view, &key, "the version of a seller's terms")?.unwrap_or_default())
}

/// One version of a seller's terms.
pub fn own_terms(view: &dyn View, creator: AccountId, number: u64) -> Result<OwnTerms, FatalError> {
    let key = keys::of_id_at(keys::OWN_TERMS, creator.bytes(), number);
    Ok(transaction::read_row(view, &key, "a seller's terms")?.unwrap_or_default())
}

/// The same terms again make no new version, so nobody has to read them twice. Rejects: `BadField`.
pub(super) fn set(tx: &mut Tx, command: SetTerms) -> Result<Reply, ApplyError> {
    let SetTerms { creator_id, terms } = command;
    let fits = |text: &Option<String>, max| text.as_ref().is_none_or(|text| (1..=max).contains(&text.chars().count()));
    ensure(tx.has(Feature::OwnTerms), Rejection::BadField)?;
    ensure(fits(&terms.text, TERMS_MAX) && fits(&terms.statement, STATEMENT_MAX), Rejection::BadField)?;

    let present = terms_version(tx, creator_id)?;
    if own_terms(tx, creator_id, present.number)? == terms {
        return Ok(Reply::TermsSet(present));
    }

    let next = TermsVersion { number: present.number + 1, needs_tick: terms.statement.is_some() };
    tx.put(keys::of_id(keys::OWN_TERMS, creator_id.bytes()), &next);
    tx.put(keys::of_id_at(keys::OWN_TERMS, creator_id.bytes(), next.number), &terms);
    Ok(Reply::TermsSet(next))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::books::payments::{self, Pay, PaymentTerms};
    use crate::machine::state_machine::testing::{Machine, drop, payment_terms};
    use crate::selling::orders::Status;

    fn set_terms(machine: &mut Machine, text: &str, statement: Option<&str>) {
        let terms = OwnTerms { text: Some(text.to_owned()), statement: statement.map(str::to_owned) };
        machine.run(SetTerms { creator_id: drop(1).creator_id, terms }).expect("they are valid");
    }

    fn pay(machine: &mut Machine, order: u128, accepted_terms: Option<u64>) -> Result<(), crate::Rejection> {
        let order = machine.order(order);
        let terms = PaymentTerms { accepted_terms, ..payment_terms() };
        machine.run(Pay { order_id: order.id, buyer_id: order.buyer_id, terms }).map(|_| ())
    }

    #[test]
    fn payment_needs_a_tick_only_for_a_statement_and_keeps_its_version() {
        let mut machine = Machine::with_drop(5);
        machine.activate_latest_version();
        machine.place(1, 1, 1).expect("there are five");
        machine.place(2, 2, 1).expect("there are five");

        set_terms(&mut machine, "No returns.", None);
        pay(&mut machine, 1, None).expect("there is nothing to tick");

        set_terms(&mut machine, "No returns.", Some("I am 21 or older"));
        set_terms(&mut machine, "No returns.", Some("I am 21 or older"));
        for accepted in [None, Some(0), Some(1), Some(3)] {
            assert_eq!(pay(&mut machine, 2, accepted), Err(payments::Rejection::TermsNotAccepted.into()));
        }
        assert_eq!(machine.order(2).status, Status::Reserved);
        pay(&mut machine, 2, Some(2)).expect("that is the present version");

        assert_eq!([1, 2].map(|order| machine.payment(order).own_terms), [Some(1), Some(2)]);
        assert_eq!(own_terms(&machine.view, drop(1).creator_id, 1).expect("no fault").statement, None);
    }
}
