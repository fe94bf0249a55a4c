use super::{
    Edit, Event, Product, Rejection, Reply, WasInDrop, draft, for_sale_by, given_pictures, given_variants, skus,
    storable_list, storable_safety_information, table,
};
use crate::catalogue::pictures;
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::{ApplyError, Entry, FatalError};

/// Edits a product, if its version is the expected one.
///
/// Rejects, in this order: `NotFound`, `Retired`, `Changed`, `BadField`, `SkuTaken`, `InDrop`, `PictureNotFound`.
/// Emits `Edited`.
pub(super) fn edit(tx: &mut Tx, entry: &Entry, command: Edit, was_in_drop: WasInDrop) -> Result<Reply, ApplyError> {
    let before = for_sale_by(tx, command.product_id, command.creator_id)?;
    ensure(before.version == command.expected_version, Rejection::Changed { version: before.version })?;
    let Product {
        name,
        description,
        image_url,
        price,
        tags,
        pictures,
        safety_information,
        variants,
        more_image_urls,
        ..
    } = before.clone();
    let mut product = Product {
        name: command.name.unwrap_or(name),
        description: command.description.unwrap_or(description),
        image_url: command.image_url.or(image_url).filter(|url| !url.is_empty()),
        price: command.price.unwrap_or(price),
        tags: command.tags.unwrap_or(tags),
        pictures: given_pictures(tx, command.pictures)?.or(pictures).filter(|pictures| !pictures.is_empty()),
        safety_information: storable_safety_information(tx, command.safety_information, safety_information)?,
        draft: draft::storable(tx, command.draft, before.draft)?,
        expires_at: if command.draft.is_none() { before.expires_at } else { None },
        variants: storable_list(tx, given_variants(tx, command.variants)?, variants)?,
        more_image_urls: storable_list(tx, command.more_image_urls, more_image_urls)?,
        version: entry.index,
        ..before.clone()
    };
    super::apply_settings(tx, &mut product, command.settings);
    skus::complete(&mut product, Some(&before));
    ensure(product.is_well_formed(tx)?, Rejection::BadField)?;
    skus::ensure_free(tx, &product)?;
    // Drops are public and show their product, also after they were cancelled.
    ensure(!product.is_draft() || !was_in_drop(tx, product.id)?, Rejection::InDrop)?;
    let are_found = pictures::change_uses(tx, entry, product.creator_id, before.pictures(), product.pictures())?;
    ensure(are_found, Rejection::PictureNotFound)?;
    // No rejections from here on.
    table::put(tx, &product, Some(&before))?;
    tx.emit(Event::Edited { product_id: product.id });
    Ok(Reply::Edited(product))
}

/// Stores a product that was corrected in a drop. Emits `Edited` if they differ.
pub(crate) fn store_correction(
    tx: &mut Tx,
    entry: &Entry,
    before: &Product,
    corrected: Product,
) -> Result<(), FatalError> {
    if corrected != *before {
        table::put(tx, &Product { version: entry.index, ..corrected }, Some(before))?;
        tx.emit(Event::Edited { product_id: before.id });
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::catalogue::products::{Command, Filter, VARIANTS_MAX, Variant, get, list};
    use crate::foundation::commands;
    use crate::machine::state_machine::testing::{Machine, product};
    use crate::{AccountId, Money, PRICE_MAX, PictureId};

    fn empty_edit(expected_version: u64) -> Edit {
        Edit {
            product_id: product(1, 1).product_id,
            creator_id: product(1, 1).creator_id,
            expected_version,
            name: None,
            description: None,
            image_url: None,
            price: None,
            tags: None,
            pictures: None,
            safety_information: None,
            draft: None,
            variants: None,
            more_image_urls: None,
            settings: None,
        }
    }

    fn with_product() -> (Machine, u64) {
        let mut machine = Machine::with_creator();
        let created = machine
            .run(Command::Create(crate::catalogue::products::Create { tags: vec!["old".into()], ..product(1, 1) }));
        match created {
            Ok(commands::Reply::Products(Reply::Created(product))) => (machine, product.version),
            other => panic!("not created: {other:?}"),
        }
    }

    #[test]
    fn edit_of_a_stale_version_is_rejected() {
        let (mut machine, version) = with_product();
        machine
            .run(Command::Edit(Edit { name: Some("New".into()), ..empty_edit(version) }))
            .expect("the version is current");
        let stale = machine.run(Command::Edit(empty_edit(version)));
        assert_eq!(stale, Err(Rejection::Changed { version: version + 1 }.into()));
    }

    #[test]
    fn edit_updates_the_tag_index() {
        let (mut machine, version) = with_product();
        machine
            .run(Command::Edit(Edit { tags: Some(vec!["new".into()]), ..empty_edit(version) }))
            .expect("the version is current");
        let tagged =
            |tag| list(&machine.view, Filter::ByTag(tag), None, 10).expect("in-memory reads do not fail").len();
        assert_eq!((tagged("old"), tagged("new")), (0, 1));
    }

    #[test]
    fn product_of_another_creator_is_not_found() {
        let (mut machine, version) = with_product();
        let foreign = Edit { creator_id: AccountId::from_u128(99), ..empty_edit(version) };
        assert_eq!(machine.run(Command::Edit(foreign)), Err(Rejection::NotFound.into()));
    }

    #[test]
    fn edit_replaces_all_pictures_or_none() {
        let mut machine = Machine::with_pictures(3);
        let version = machine.show(1, &[1, 2]).expect("they are stored").version;
        let renamed = Edit { name: Some("New".into()), ..empty_edit(version) };
        machine.run(Command::Edit(renamed)).expect("the version is current");
        let stored = |machine: &Machine| {
            let product = get(&machine.view, product(1, 1).product_id).expect("in-memory reads do not fail");
            product.expect("it exists").pictures
        };
        assert_eq!(stored(&machine), Some([1, 2].map(PictureId::from_u128).to_vec()));
        assert_eq!(machine.show(1, &[4]), Err(Rejection::PictureNotFound.into()));
        machine.show(1, &[3, 1]).expect("they are stored");
        assert_eq!(stored(&machine), Some([3, 1].map(PictureId::from_u128).to_vec()));
        machine.show(1, &[]).expect("it needs none");
        assert_eq!(stored(&machine), None, "as if it never had one");
    }

    #[test]
    fn empty_image_url_removes_the_image() {
        let (mut machine, version) = with_product();
        let id = product(1, 1).product_id;
        machine
            .run(Command::Edit(Edit { image_url: Some("/a.png".into()), ..empty_edit(version) }))
            .expect("the version is current");
        machine
            .run(Command::Edit(Edit { image_url: Some(String::new()), ..empty_edit(version + 1) }))
            .expect("the version is current");
        let product = get(&machine.view, id).expect("in-memory reads do not fail").expect("it exists");
        assert_eq!(product.image_url, None);
    }

    /// The product after an edit of its current version.
    fn edited(machine: &mut Machine, edit: Edit) -> Result<Product, crate::Rejection> {
        let stored = get(&machine.view, edit.product_id).expect("in-memory reads do not fail").expect("it exists");
        machine.run(Command::Edit(Edit { expected_version: stored.version, ..edit })).map(|reply| match reply {
            crate::Reply::Products(Reply::Edited(product)) => product,
            other => panic!("{other:?}"),
        })
    }

    fn variant(name: &str, amount: u64) -> Variant {
        Variant {
            name: name.to_owned(),
            price: Some(Money { amount, ..product(1, 1).price }),
            image_url: None,
            sku: None,
        }
    }

    #[test]
    fn a_variant_has_its_own_image_since_state_version_6() {
        let red = "https://a.example/red";
        let variants = vec![Variant { image_url: Some(red.into()), ..variant("Red", 5) }, variant("Blue", 5)];
        let edit = Edit { variants: Some(variants), image_url: Some(red.into()), ..empty_edit(0) };
        let mut machine = Machine::at_version(5).and_product();
        assert!(!edited(&mut machine, edit.clone()).expect("the edit is valid").has_variant_images());
        machine.activate_latest_version();
        let product = edited(&mut machine, edit).expect("the edit is valid");
        assert_eq!(product.image_url_of("Red"), Some(red));
        assert_eq!(product.image_url_of("Blue").or(product.shared_image_url()), None);
    }

    #[test]
    fn variants_and_more_images_are_stored_since_state_version_5_and_outlast_other_edits() {
        let mut machine = Machine::at_version(1).and_product();
        let lists = |machine: &mut Machine, edit| edited(machine, edit).map(|it| (it.variants, it.more_image_urls));
        let (variants, urls) = (Some(vec![variant("A1", 14_500)]), Some(vec!["https://a.example/b".to_owned()]));
        let edit = Edit { variants: variants.clone(), more_image_urls: urls.clone(), ..empty_edit(0) };
        assert_eq!(lists(&mut machine, edit.clone()), Ok((None, None)));
        machine.activate_latest_version();
        assert_eq!(lists(&mut machine, edit), Ok((variants.clone(), urls.clone())));
        assert_eq!(lists(&mut machine, empty_edit(0)), Ok((variants, urls)));
        let removal = Edit { variants: Some(Vec::new()), more_image_urls: Some(Vec::new()), ..empty_edit(0) };
        assert_eq!(lists(&mut machine, removal), Ok((None, None)));
    }

    #[test]
    fn invalid_variants_are_rejected() {
        let mut machine = Machine::with_product();
        let with = |variants| Edit { variants: Some(variants), ..empty_edit(0) };
        edited(&mut machine, with(vec![variant("M", 1)])).expect("it is valid");
        let francs = Money { amount: 1, currency: "CHF".parse().expect("it is a currency") };
        for invalid in [
            with(vec![variant("", 1)]),
            with(vec![variant("a\nb", 1)]),
            with(vec![variant("M", 1), variant("M", 2)]),
            with(vec![variant("M", PRICE_MAX + 1)]),
            with((0..=VARIANTS_MAX).map(|number| variant(&number.to_string(), 1)).collect()),
            Edit { price: Some(francs), ..empty_edit(0) },
        ] {
            assert_eq!(edited(&mut machine, invalid), Err(Rejection::BadField.into()));
        }
    }

    #[test]
    fn safety_information_is_stored_since_state_version_4() {
        let mut machine = Machine::at_version(1).and_product();
        let edit = |machine: &mut Machine, text: Option<&str>| {
            let stored = crate::catalogue::products::get(&machine.view, product(1, 1).product_id);
            let version = stored.expect("in-memory reads do not fail").expect("it exists").version;
            let edit = Edit { safety_information: text.map(str::to_owned), ..empty_edit(version) };
            machine.run(Command::Edit(edit)).map(|reply| match reply {
                crate::Reply::Products(Reply::Edited(product)) => product.safety_information,
                other => panic!("{other:?}"),
            })
        };
        assert_eq!(edit(&mut machine, Some("Hot.")), Ok(None));
        machine.activate_latest_version();
        assert_eq!(edit(&mut machine, Some("Hot.")), Ok(Some("Hot.".to_owned())));
        assert_eq!(edit(&mut machine, None), Ok(Some("Hot.".to_owned())));
        let long = "a".repeat(crate::catalogue::products::SAFETY_INFORMATION_MAX + 1);
        assert_eq!(edit(&mut machine, Some(&long)), Err(Rejection::BadField.into()));
        assert_eq!(edit(&mut machine, Some("")), Ok(None));
    }
}
