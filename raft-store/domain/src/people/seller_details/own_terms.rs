//! A seller's own terms and return policy.
//!
//! A version that a payment names stays, also after her account is closed. Any other is deleted when it is replaced.
//! Its number is never used again, so a buyer who still has it on her screen cannot accept the next one unseen.

use minicbor::{Decode, Encode};

use super::{Rejection, Reply, SetTerms};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::storage::{keys, rows};
use crate::{AccountId, ApplyError, FatalError, Feature, View};

/// The longest text, in characters.
pub const TERMS_MAX: usize = 50_000;
/// The same before [`Feature::LongTerms`].
const TERMS_MAX_OF_VERSION_8: usize = 10_000;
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
    /// Whether no payment names it. Absent for `false`, and for a version from before state version 9, of which that
    /// is not known.
    #[n(2)]
    pub is_unused: Option<bool>,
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

/// The longest text that can be set, given whether [`Feature::LongTerms`] is active.
fn terms_max(has_long_terms: bool) -> usize {
    if has_long_terms { TERMS_MAX } else { TERMS_MAX_OF_VERSION_8 }
}

fn version_key(creator: AccountId) -> [u8; 17] {
    keys::of_id(keys::OWN_TERMS, creator.bytes())
}

fn text_key(creator: AccountId, number: u64) -> [u8; 25] {
    keys::of_id_at(keys::OWN_TERMS, creator.bytes(), number)
}

pub fn terms_version(view: &dyn View, creator: AccountId) -> Result<TermsVersion, FatalError> {
    Ok(rows::read_row(view, &version_key(creator), "the version of a seller's terms")?.unwrap_or_default())
}

/// The number of a seller's present terms, if she has any, for a payment that names them. They then stay for good.
pub(crate) fn keep_terms(tx: &mut Tx, creator: AccountId) -> Result<Option<u64>, FatalError> {
    let present = terms_version(tx, creator)?;
    if present.is_unused == Some(true) {
        tx.put(version_key(creator), &TermsVersion { is_unused: None, ..present });
    }
    Ok(Some(present.number).filter(|number| *number > 0))
}

/// Whether the text of a version is stored, for invariant checks.
pub(crate) fn has_terms(view: &dyn View, creator: AccountId, number: u64) -> Result<bool, FatalError> {
    Ok(view.get(&text_key(creator, number))?.is_some())
}

/// One version of a seller's terms.
pub fn own_terms(view: &dyn View, creator: AccountId, number: u64) -> Result<OwnTerms, FatalError> {
    Ok(rows::read_row(view, &text_key(creator, number), "a seller's terms")?.unwrap_or_default())
}

/// The same terms again make no new version, so nobody has to read them twice. Rejects: `BadField`.
pub(super) fn set(tx: &mut Tx, command: SetTerms) -> Result<Reply, ApplyError> {
    let SetTerms { creator_id, terms } = command;
    let fits = |text: &Option<String>, max| text.as_ref().is_none_or(|text| (1..=max).contains(&text.chars().count()));
    ensure(tx.has(Feature::OwnTerms), Rejection::BadField)?;
    let text_max = terms_max(tx.has(Feature::LongTerms));
    ensure(fits(&terms.text, text_max) && fits(&terms.statement, STATEMENT_MAX), Rejection::BadField)?;

    let present = terms_version(tx, creator_id)?;
    if own_terms(tx, creator_id, present.number)? == terms {
        return Ok(Reply::TermsSet(present));
    }

    if present.is_unused == Some(true) {
        tx.delete(text_key(creator_id, present.number));
    }

    let next = TermsVersion {
        number: present.number + 1,
        needs_tick: terms.statement.is_some(),
        is_unused: tx.has(Feature::UnusedVersions).then_some(true),
    };
    tx.put(version_key(creator_id), &next);
    tx.put(text_key(creator_id, next.number), &terms);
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

    #[test]
    fn terms_have_up_to_fifty_thousand_characters_of_any_script() {
        let mut machine = Machine::with_drop(5);
        machine.activate_latest_version();
        set_terms(&mut machine, &"約".repeat(TERMS_MAX), None);

        let terms = OwnTerms { text: Some("x".repeat(TERMS_MAX + 1)), statement: None };
        let refused = machine.run(SetTerms { creator_id: drop(1).creator_id, terms }).map(|_| ());
        assert_eq!(refused, Err(Rejection::BadField.into()));
    }

    fn stored_versions(machine: &Machine) -> Vec<u64> {
        let rows = machine.view.0.keys().filter(|key| key[0] == keys::OWN_TERMS);
        rows.filter_map(|key| keys::u64_at(key, 17)).collect()
    }

    #[test]
    fn only_the_present_version_and_those_that_payments_name_are_kept() {
        let mut machine = Machine::with_drop(5);
        machine.place(1, 1, 1).expect("there are five");

        for days in 1..=3 {
            set_terms(&mut machine, &format!("Returns within {days} days."), None);
        }
        assert_eq!(stored_versions(&machine), [3]);

        pay(&mut machine, 1, Some(3)).expect("that is the present version");
        for days in 4..=6 {
            set_terms(&mut machine, &format!("Returns within {days} days."), None);
        }
        assert_eq!(stored_versions(&machine), [3, 6]);
        let paid = own_terms(&machine.view, drop(1).creator_id, 3).expect("no fault");
        assert_eq!(paid.text.as_deref(), Some("Returns within 3 days."));
    }

    #[test]
    fn a_replaced_version_on_a_screen_does_not_accept_its_successor() {
        let mut machine = Machine::with_drop(5);
        machine.place(1, 1, 1).expect("there are five");

        set_terms(&mut machine, "Returns within 30 days.", None);
        set_terms(&mut machine, "No returns.", None);
        assert_eq!(pay(&mut machine, 1, Some(1)), Err(payments::Rejection::TermsNotAccepted.into()));

        // The refused payment has named nothing.
        set_terms(&mut machine, "Returns within 14 days.", None);
        assert_eq!(stored_versions(&machine), [3]);
    }

    #[test]
    fn versions_from_before_state_version_9_stay() {
        let mut machine = Machine::at_version(8).and_drop(5);
        machine.place(1, 1, 1).expect("there are five");
        set_terms(&mut machine, "First.", None);
        set_terms(&mut machine, "Second.", None);
        pay(&mut machine, 1, Some(2)).expect("that is the present version");

        machine.activate_latest_version();
        set_terms(&mut machine, "Third.", None);
        set_terms(&mut machine, "Fourth.", None);
        assert_eq!(stored_versions(&machine), [1, 2, 4]);
    }
}
