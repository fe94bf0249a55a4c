use super::{
    Create, Event, Product, Rejection, Reply, given_pictures, skus, storable_list, storable_safety_information, table,
};
use crate::catalogue::pictures;
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::people::accounts::{self, Account, Role};
use crate::{ApplyError, Entry};

/// Creates a product.
///
/// Rejects, in this order: `NotACreator`, `BadField`, `IdTaken`, `SkuTaken`, `PictureNotFound`. Emits `Created`.
pub(super) fn create(tx: &mut Tx, entry: &Entry, command: Create) -> Result<Reply, ApplyError> {
    let account = accounts::get(tx, command.creator_id)?;
    let sells = |account: Account| account.role == Role::Creator && account.disabled_at.is_none();
    ensure(account.is_some_and(sells), Rejection::NotACreator)?;
    let mut product = Product {
        id: command.product_id,
        creator_id: command.creator_id,
        name: command.name,
        description: command.description,
        image_url: command.image_url,
        price: command.price,
        tags: command.tags,
        created_at: entry.now,
        version: entry.index,
        retired: false,
        pictures: given_pictures(tx, command.pictures)?.filter(|pictures| !pictures.is_empty()),
        safety_information: storable_safety_information(tx, command.safety_information, None)?,
        draft: super::draft::storable(tx, command.draft, None)?,
        variants: storable_list(tx, super::given_variants(tx, command.variants)?, None)?,
        more_image_urls: storable_list(tx, command.more_image_urls, None)?,
        tax_class: crate::TaxClass::Standard,
        fresh: None,
        delivery: None,
        expires_at: None,
        unlisted: None,
        sku: None,
    };
    product.expires_at = super::provisional::expiry(tx, &product, command.settings.as_ref());
    super::apply_settings(tx, &mut product, command.settings);
    skus::complete(&mut product, None);
    ensure(product.is_well_formed(tx)?, Rejection::BadField)?;
    ensure(table::get(tx, product.id)?.is_none(), Rejection::IdTaken)?;
    skus::ensure_free(tx, &product)?;
    let are_found = pictures::change_uses(tx, entry, product.creator_id, &[], product.pictures())?;
    ensure(are_found, Rejection::PictureNotFound)?;
    // No rejections from here on.
    table::put(tx, &product, None)?;
    tx.emit(Event::Created { product_id: product.id });
    Ok(Reply::Created(product))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::PictureId;
    use crate::catalogue::products::{Command, Filter, PICTURES_MAX, list};
    use crate::machine::state_machine::testing::{Machine, account, product};

    #[test]
    fn only_creators_can_create_products() {
        let mut machine = Machine::default();
        machine.run(accounts::Command::Register(account(1, Role::Buyer))).expect("the address is free");
        assert_eq!(machine.run(Command::Create(product(1, 1))), Err(Rejection::NotACreator.into()));
        assert_eq!(machine.run(Command::Create(product(1, 2))), Err(Rejection::NotACreator.into()));
    }

    #[test]
    fn products_are_listed_by_creator_and_by_tag() {
        let mut machine = Machine::with_creator();
        let tagged = Create { tags: vec!["vinyl".into()], ..product(1, 1) };
        machine.run(Command::Create(tagged.clone())).expect("the creator is allowed");
        machine.run(Command::Create(product(2, 1))).expect("the creator is allowed");
        let ids = |filter| {
            let found = list(&machine.view, filter, None, 10).expect("in-memory reads do not fail");
            found.into_iter().map(|product| product.id).collect::<Vec<_>>()
        };
        assert_eq!(ids(Filter::ByCreator(tagged.creator_id)), [product(2, 1).product_id, tagged.product_id]);
        assert_eq!(ids(Filter::ByTag("vinyl")), [tagged.product_id]);
        assert_eq!(ids(Filter::ByTag("vin")), []);
    }

    #[test]
    fn pictures_are_ignored_before_state_version_3() {
        let mut machine = Machine::at_version(2).and_creator();
        let created = machine.show(1, &[1]).expect("the creator is allowed");
        assert_eq!(created.pictures, None);
    }

    #[test]
    fn product_with_an_invalid_field_is_rejected() {
        let mut machine = Machine::with_pictures(1);
        let too_many = (0..=PICTURES_MAX as u128).map(PictureId::from_u128).collect();
        for invalid in [
            Create { name: String::new(), ..product(1, 1) },
            Create { tags: vec!["a\0b".into()], ..product(1, 1) },
            Create { image_url: Some(String::new()), ..product(1, 1) },
            Create { pictures: Some(too_many), ..product(1, 1) },
            Create { pictures: Some(vec![PictureId::from_u128(1); 2]), ..product(1, 1) },
        ] {
            assert_eq!(machine.run(Command::Create(invalid)), Err(Rejection::BadField.into()));
        }
    }
}
