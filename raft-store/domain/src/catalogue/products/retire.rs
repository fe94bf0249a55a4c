use super::{Event, Filter, Product, Rejection, Reply, Retire, WasInDrop, table};
use crate::catalogue::pictures;
use crate::foundation::transaction::Tx;
use crate::{AccountId, ApplyError, Entry, FatalError, Feature, PictureId};

/// Retires a product. Idempotent. Its first picture stays if it was ever in a drop, since buyers see it in their orders.
/// The others are removed like all that nothing shows. Since state version 10, so are the details of a product that was
/// in no drop, which frees the storage quota of its seller.
///
/// Rejects: `NotFound`. Emits `Retired`.
pub(super) fn retire(tx: &mut Tx, entry: &Entry, command: Retire, was_in_drop: WasInDrop) -> Result<Reply, ApplyError> {
    let before = table::get(tx, command.product_id)?
        .filter(|product| product.creator_id == command.creator_id)
        .ok_or(Rejection::NotFound)?;
    if before.retired {
        return Ok(Reply::Retired(before));
    }
    let is_shown = was_in_drop(tx, before.id)?;
    let stays = usize::from(is_shown);
    let shown: Vec<PictureId> = before.pictures().iter().copied().take(stays).collect();
    pictures::change_uses(tx, entry, before.creator_id, before.pictures(), &shown)?;
    let pictures = Some(shown).filter(|shown| !shown.is_empty());
    let mut product = Product { retired: true, pictures, version: entry.index, ..before.clone() };
    if !is_shown && tx.has(Feature::AccountQuotas) {
        remove_details(&mut product);
    }
    table::put(tx, &product, Some(&before))?;
    tx.emit(Event::Retired { product_id: product.id });
    Ok(Reply::Retired(product))
}

/// Leaves the name and the price, which the shelf and the audit trail may refer to.
fn remove_details(product: &mut Product) {
    product.description = String::new();
    product.tags = Vec::new();
    product.image_url = None;
    product.more_image_urls = None;
    product.safety_information = None;
    product.variants = None;
    product.sku = None;
    product.delivery = None;
}

/// Retires at most `limit` products of a closed account, and returns how many. Their names stay, since orders refer to
/// them; their pictures are removed like others that nothing shows. Emits `Retired` for each.
pub(crate) fn forget(tx: &mut Tx, entry: &Entry, account: AccountId, limit: usize) -> Result<usize, FatalError> {
    let mut listed = table::list(tx, Filter::ByCreator(account), None, limit)?;
    for id in table::ids_of_creator(tx, account, true, None, limit - listed.len())? {
        listed.extend(table::get(tx, id)?);
    }
    for before in &listed {
        pictures::change_uses(tx, entry, account, before.pictures(), &[])?;
        let product = Product { retired: true, pictures: None, delivery: None, version: entry.index, ..before.clone() };
        table::put(tx, &product, Some(before))?;
        tx.emit(Event::Retired { product_id: product.id });
        tx.flush();
    }
    Ok(listed.len())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ProductId;
    use crate::catalogue::pictures::UNUSED_MS;
    use crate::catalogue::products::{Command, created_by, get, list};
    use crate::machine::state_machine::testing::{Machine, account, drop, product};
    use crate::people::accounts::{self, Role};
    use crate::selling::drops;

    #[test]
    fn retired_product_is_readable_but_not_listed() {
        let mut machine = Machine::with_creator();
        for n in 1..=4 {
            machine.run(Command::Create(product(n, 1))).expect("the creator is allowed");
        }
        let retire = Retire { product_id: product(3, 1).product_id, creator_id: product(3, 1).creator_id };
        machine.run(Command::Retire(retire.clone())).expect("the creator is allowed");
        machine.run(Command::Retire(retire.clone())).expect("it is idempotent");
        for filter in [Filter::All, Filter::ByCreator(retire.creator_id)] {
            let ids: Vec<_> = list(&machine.view, filter, None, 2).expect("in-memory reads do not fail");
            assert_eq!(ids.iter().map(|product| product.id).collect::<Vec<_>>(), [4, 2].map(ProductId::from_u128));
        }
        assert!(get(&machine.view, retire.product_id).expect("in-memory reads do not fail").is_some());
        let page =
            |before| created_by(&machine.view, retire.creator_id, before, 3).expect("in-memory reads do not fail");
        let ((newest, next), (oldest, end)) = (page(None), page(Some(ProductId::from_u128(2))));
        assert_eq!((next, end), (Some(ProductId::from_u128(2)), None));
        let ids = newest.iter().chain(&oldest).map(|product| product.id);
        assert_eq!(ids.collect::<Vec<_>>(), [4, 3, 2, 1].map(ProductId::from_u128));
    }

    #[test]
    fn products_from_before_an_account_are_not_read_for_it() {
        let mut machine = Machine::with_creator();
        for n in 1..=4 {
            machine.run(Command::Create(product(n, 1))).expect("the creator is allowed");
        }
        machine.now.0 += 2 * 24 * 60 * 60 * 1_000;
        machine.run(accounts::Command::Register(account(2, Role::Creator))).expect("the address is free");
        machine.run(Command::Create(product(5, 2))).expect("the creator is allowed");
        let page = |limit| created_by(&machine.view, product(5, 2).creator_id, None, limit);
        for (limit, next) in [(1, Some(ProductId::from_u128(5))), (2, None)] {
            let (found, end) = page(limit).expect("in-memory reads do not fail");
            assert_eq!((found.len(), end), (1, next));
        }
    }

    #[test]
    fn retired_product_keeps_the_picture_that_buyers_see() {
        for (was_in_drop, kept) in [(false, vec![]), (true, vec![PictureId::from_u128(2)])] {
            let mut machine = Machine::with_pictures(3);
            machine.show(1, &[2, 1, 3]).expect("they are stored");
            if was_in_drop {
                machine.run(drops::Command::Schedule(drop(1))).expect("the creator is allowed");
            }
            let (product_id, creator_id) = (product(1, 1).product_id, product(1, 1).creator_id);
            machine.run(Command::Retire(Retire { product_id, creator_id })).expect("the creator is allowed");
            let stored = get(&machine.view, product_id).expect("in-memory reads do not fail").expect("it exists");
            assert_eq!(stored.pictures(), kept);
            machine.now.0 += UNUSED_MS;
            let removed = pictures::due(&machine.view, machine.now, 9).expect("in-memory reads do not fail");
            assert_eq!(removed.len(), 3 - kept.len());
        }
    }
}
