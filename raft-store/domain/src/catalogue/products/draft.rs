//! Drafts: products that are hidden until they are published.

use super::{Event, Product, table};
use crate::foundation::transaction::Tx;
use crate::{Entry, FatalError, Feature, View};

/// The value of [`Product::draft`] to store: `given`, or else `before`. Older programs do not know the field, so `given`
/// counts only since state version 4.
pub(super) fn storable(view: &dyn View, given: Option<bool>, before: Option<bool>) -> Result<Option<bool>, FatalError> {
    let given = if given.is_some() && !Feature::Drafts.is_active(view)? { None } else { given };
    Ok(given.or(before).filter(|is_draft| *is_draft))
}

/// Publishes a product that a drop sells. In an unlisted drop a draft becomes unlisted too, until another drop announces it.
/// Emits `Edited` if it changes.
pub(crate) fn publish(tx: &mut Tx, entry: &Entry, before: &Product, in_unlisted_drop: bool) -> Result<(), FatalError> {
    if before.is_draft() || before.is_unlisted() && !in_unlisted_drop {
        let unlisted = in_unlisted_drop.then_some(true);
        let product = Product { draft: None, expires_at: None, unlisted, version: entry.index, ..before.clone() };
        table::put(tx, &product, Some(before))?;
        tx.emit(Event::Edited { product_id: before.id });
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use crate::catalogue::products::{Command, Create, Edit, Filter, Product, Rejection, get, list};
    use crate::machine::scheduler;
    use crate::machine::state_machine::testing::{Machine, drop, product};
    use crate::people::accounts::{self, Close};
    use crate::people::sellers::is_product_hidden;
    use crate::selling::drops;

    fn with_draft() -> Machine {
        let mut machine = Machine::with_creator();
        let create = Create { draft: Some(true), tags: vec!["tee".into()], ..product(1, 1) };
        machine.run(Command::Create(create)).expect("the creator is allowed");
        machine
    }

    fn stored(machine: &Machine) -> Product {
        get(&machine.view, product(1, 1).product_id).expect("in-memory reads do not fail").expect("it exists")
    }

    fn is_public(machine: &Machine) -> bool {
        let is_public = !is_product_hidden(&machine.view, &stored(machine)).expect("in-memory reads do not fail");
        for filter in [Filter::All, Filter::ByCreator(product(1, 1).creator_id), Filter::ByTag("tee")] {
            let listed = list(&machine.view, filter, None, 9).expect("in-memory reads do not fail");
            assert_eq!(listed.len(), usize::from(is_public), "{filter:?}");
        }
        is_public
    }

    fn set_draft(machine: &mut Machine, is_draft: bool) -> Result<(), crate::Rejection> {
        let product = stored(machine);
        let edit = Edit {
            product_id: product.id,
            creator_id: product.creator_id,
            expected_version: product.version,
            name: None,
            description: None,
            image_url: None,
            price: None,
            tags: None,
            pictures: None,
            safety_information: None,
            draft: Some(is_draft),
            variants: None,
            more_image_urls: None,
            settings: None,
        };
        machine.run(Command::Edit(edit)).map(|_| ())
    }

    #[test]
    fn a_draft_is_published_and_unpublished_by_hand() {
        let mut machine = with_draft();
        assert!(!is_public(&machine));
        for is_draft in [false, true] {
            set_draft(&mut machine, is_draft).expect("it has no drop");
            assert_eq!(is_public(&machine), !is_draft);
        }
    }

    #[test]
    fn a_drop_publishes_its_product_permanently() {
        let mut machine = with_draft();
        let invalid = drops::Schedule { items: Vec::new(), ..drop(1) };
        assert_eq!(machine.run(drops::Command::Schedule(invalid)), Err(drops::Rejection::BadField.into()));
        assert!(!is_public(&machine));
        machine.run(drops::Command::Schedule(drop(1))).expect("a draft can be scheduled");
        assert!(is_public(&machine));
        assert_eq!(set_draft(&mut machine, true), Err(Rejection::InDrop.into()));
    }

    #[test]
    fn a_draft_in_an_unlisted_drop_is_in_no_list_until_another_drop_sells_it() {
        let mut machine = with_draft();
        let options = drops::DropOptions::default().unlisted(Some(true));
        machine.run(drops::Schedule { options, ..drop(1) }).expect("a draft can be scheduled");
        set_draft(&mut machine, false).expect("it is no draft");
        assert!(stored(&machine).is_unlisted());
        assert_eq!(list(&machine.view, Filter::All, None, 9).expect("in-memory reads do not fail"), []);

        machine.run(drop(2)).expect("it is for sale");
        assert!(is_public(&machine));
    }

    #[test]
    fn there_are_no_drafts_before_state_version_4() {
        let mut machine = Machine::at_version(3).and_creator();
        machine.run(Command::Create(Create { draft: Some(true), ..product(1, 1) })).expect("the creator is allowed");
        set_draft(&mut machine, true).expect("the field is ignored");
        assert_eq!(stored(&machine).draft, None);
    }

    #[test]
    fn the_drafts_of_a_closed_account_are_retired_and_stay_hidden() {
        let mut machine = with_draft();
        machine.run(accounts::Command::Close(Close { account_id: product(1, 1).creator_id })).expect("it exists");
        while scheduler::is_due(&machine.view, machine.now).expect("in-memory reads do not fail") {
            machine.tick();
        }
        assert!(stored(&machine).retired && !is_public(&machine));
    }
}
