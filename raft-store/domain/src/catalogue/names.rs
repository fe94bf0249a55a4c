//! The names of product and seller at the time of an order, for receipts, packing slips and mails.
//!
//! A purchase stores no name. Instead a rename stores the name that it replaces, with its log index, and an order has
//! the first name that was replaced at or after its own index. A name under which nothing was ordered is not stored, so
//! renaming all day adds no rows. Renames before state version 4 stored nothing.

use crate::catalogue::products;
use crate::foundation::transaction::Tx;
use crate::people::accounts;
use crate::people::accounts::Role;
use crate::selling::drops::{self, Drop, Filter};
use crate::selling::orders::{self, Order};
use crate::storage::view::ScanOrder;
use crate::storage::{codec, keys, rows};
use crate::{Entry, FatalError, Feature, ProductId, View};

/// The maximum number of drops that a rename searches for orders. If there are more, it stores the name anyway.
const DROPS_SEARCHED: usize = 64;

/// The beginning of the keys of all former names of a product or a creator.
type Prefix = [u8; 17];

/// The name of the product of a line when its order was placed.
pub fn product(view: &dyn View, order: &Order, product_id: ProductId) -> Result<String, FatalError> {
    let prefix = keys::of_id(keys::FORMER_PRODUCT_NAME, product_id.bytes());
    match former_name(view, prefix, order.placed_index)? {
        Some(name) => Ok(name),
        None => Ok(products::get(view, product_id)?.map(|product| product.name).unwrap_or_default()),
    }
}

/// The seller of an order of `drop` when it was placed: the seller details and seller text, or else the name of the
/// creator.
pub fn seller(view: &dyn View, order: &Order, drop: &Drop) -> Result<String, FatalError> {
    if let Some(seller) = drops::stated_seller_at(view, drop, order.placed_index)? {
        return Ok(seller);
    }
    let prefix = keys::of_id(keys::FORMER_CREATOR_NAME, drop.creator_id.bytes());
    match former_name(view, prefix, order.placed_index)? {
        Some(name) => Ok(name),
        None => Ok(accounts::get(view, drop.creator_id)?.map(|creator| creator.display_name).unwrap_or_default()),
    }
}

/// Stores the name of a product if the command replaces it. A rejection of the command rolls that back.
pub(crate) fn keep_product_name(tx: &mut Tx, entry: &Entry, command: &products::Command) -> Result<(), FatalError> {
    let products::Command::Edit(products::Edit { product_id, name: Some(name), .. }) = command else { return Ok(()) };
    let Some(product) = products::get(tx, *product_id)?.filter(|product| product.name != *name) else { return Ok(()) };
    let prefix = keys::of_id(keys::FORMER_PRODUCT_NAME, product.id.bytes());
    let filter = Filter { product: Some(product.id), ..Filter::default() };
    keep(tx, entry, prefix, &product.name, filter, |_| true)
}

/// Stores the name of an account that has sold if the command replaces it, or erases it by closing the account of a
/// former creator. A rejection of the command rolls that back.
pub(crate) fn keep_creator_name(tx: &mut Tx, entry: &Entry, command: &accounts::Command) -> Result<(), FatalError> {
    let account = match command {
        accounts::Command::Edit(accounts::Edit { account_id, display_name: Some(name), .. }) => {
            accounts::get(tx, *account_id)?.filter(|account| account.display_name != *name)
        }
        accounts::Command::Close(close) => accounts::get(tx, close.account_id)?
            .filter(|account| account.closed_at.is_none() && account.role != Role::Creator),
        _ => None,
    };
    let Some(account) = account else { return Ok(()) };
    let prefix = keys::of_id(keys::FORMER_CREATOR_NAME, account.id.bytes());
    let filter = Filter { creator: Some(account.id), ..Filter::default() };
    // A drop that was corrected may have stated no seller before.
    keep(tx, entry, prefix, &account.display_name, filter, |drop| {
        drop.stated_seller().is_none() || drop.terms_at_opening.is_some()
    })
}

/// Stores `name` if a drop of `filter` that shows it was ordered from since the last name was stored.
fn keep(
    tx: &mut Tx,
    entry: &Entry,
    prefix: Prefix,
    name: &str,
    filter: Filter,
    shows_name: fn(&Drop) -> bool,
) -> Result<(), FatalError> {
    if !Feature::ReceiptNames.is_active(tx)? {
        return Ok(());
    }
    let last = rows::rows_before(tx, &prefix, None, 1)?.pop();
    let from = last.and_then(|(key, _)| keys::u64_at(&key, prefix.len())).map_or(0, |index| index + 1);
    // All orders of an entry have the name that was stored first in it.
    if from > entry.index {
        return Ok(());
    }
    let drops = drops::list(tx, filter, None, DROPS_SEARCHED + 1)?;
    let mut is_needed = drops.len() > DROPS_SEARCHED;
    for drop in drops.iter().filter(|drop| shows_name(drop)) {
        is_needed = is_needed || orders::any_placed_from(tx, drop.id, from)?;
    }
    if is_needed {
        tx.put(name_key(prefix, entry.index), &name);
    }
    Ok(())
}

/// The first name that was replaced by the entry at `index` or a later one.
fn former_name(view: &dyn View, prefix: Prefix, index: u64) -> Result<Option<String>, FatalError> {
    let rows = view.scan(&name_key(prefix, index), &keys::prefix_end(&prefix), ScanOrder::Forward, 1)?;
    rows.first().map(|(_, bytes)| codec::decode(bytes, "a former name")).transpose()
}

fn name_key(prefix: Prefix, index: u64) -> Vec<u8> {
    [&prefix[..], &index.to_be_bytes()].concat()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::state_machine::testing::{self, Machine};
    use crate::operating::members;
    use crate::{AccountId, Rejection, Reply};

    const CREATOR: AccountId = AccountId::from_u128(1);

    fn shop() -> Machine {
        Machine::with_drop(9)
    }

    fn rename_product(machine: &mut Machine, name: &str) -> Result<Reply, Rejection> {
        let product_id = testing::product(1, 1).product_id;
        let before = products::get(&machine.view, product_id).expect("in-memory reads do not fail").expect("it exists");
        machine.run(products::Command::Edit(products::Edit {
            product_id,
            creator_id: CREATOR,
            expected_version: before.version,
            name: Some(name.into()),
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
        }))
    }

    /// Renames product and creator.
    fn rename(machine: &mut Machine, name: &str) {
        rename_product(machine, name).expect("the name is valid");
        let edit = accounts::Edit { account_id: CREATOR, display_name: Some(format!("{name} Ltd")), language: None };
        machine.run(accounts::Command::Edit(edit)).expect("the name is valid");
    }

    fn names(machine: &Machine, order: u128) -> [String; 2] {
        let order = machine.order(order);
        let drop = drops::get(&machine.view, order.drop_id).expect("in-memory reads do not fail").expect("it exists");
        [product(&machine.view, &order, order.product_id), seller(&machine.view, &order, &drop)]
            .map(|name| name.expect("in-memory reads do not fail"))
    }

    /// The numbers of former names of products and of creators.
    fn stored(machine: &Machine) -> [usize; 2] {
        [keys::FORMER_PRODUCT_NAME, keys::FORMER_CREATOR_NAME]
            .map(|prefix| machine.view.0.keys().filter(|key| key[0] == prefix).count())
    }

    #[test]
    fn each_order_keeps_its_names_and_unused_names_are_not_stored() {
        let mut machine = shop();
        machine.paid(1, 1, 1);
        for name in ["Spring", "Summer", "Autumn"] {
            rename(&mut machine, name);
        }
        machine.paid(2, 2, 1);
        rename(&mut machine, "Winter");
        machine.paid(3, 3, 1);
        assert_eq!(names(&machine, 1), ["Product 1", "Account 1"]);
        assert_eq!(names(&machine, 2), ["Autumn", "Autumn Ltd"]);
        assert_eq!(names(&machine, 3), ["Winter", "Winter Ltd"]);
        assert_eq!(stored(&machine), [2, 2]);
        rename(&mut machine, "Winter");
        assert!(rename_product(&mut machine, "").is_err());
        assert_eq!(stored(&machine), [2, 2], "no name was replaced");
    }

    #[test]
    fn orders_beyond_the_searched_drops_keep_their_names() {
        let mut machine = shop();
        machine.paid(1, 1, 1);
        for n in 0..=DROPS_SEARCHED as u128 {
            machine.run_unchecked(drops::Command::Schedule(testing::drop(2 + n))).expect("the creator is allowed");
        }
        rename(&mut machine, "Spring");
        assert_eq!(names(&machine, 1), ["Product 1", "Account 1"]);
    }

    #[test]
    fn name_of_a_creator_is_not_stored_if_no_receipt_has_it() {
        let mut machine = Machine::with_parcels(1);
        machine.paid_parcel(1, 1, 1);
        rename(&mut machine, "Spring");
        assert_eq!(names(&machine, 1), ["Product 1", "Ada, 1 Lamp Street"]);
        assert_eq!(stored(&machine), [1, 0]);
    }

    #[test]
    fn closing_keeps_the_name_of_a_former_creator_and_none_of_a_buyer() {
        let mut machine = shop();
        let buyer = accounts::Register { account_id: machine.buyer(1), ..testing::account(2, Role::Buyer) };
        machine.run(accounts::Command::Register(buyer)).expect("the address is free");
        machine.paid(1, 1, 1);
        for command in [
            accounts::Command::Edit(accounts::Edit {
                account_id: machine.buyer(1),
                display_name: Some("Bo".into()),
                language: None,
            }),
            accounts::Command::Close(accounts::Close { account_id: machine.buyer(1) }),
            accounts::Command::SetRole(accounts::SetRole { account_id: CREATOR, role: Role::Buyer }),
            accounts::Command::Close(accounts::Close { account_id: CREATOR }),
        ] {
            machine.run(command).expect("the account is open");
        }
        machine.tick();
        assert_eq!(names(&machine, 1), ["Product 1", "Account 1"]);
        assert_eq!(stored(&machine), [0, 1]);
    }

    #[test]
    fn nothing_is_stored_before_version_4_and_older_orders_keep_their_names_afterwards() {
        let mut machine = Machine::at_version(1).and_drop(9);
        let activate = members::ActivateVersion { version: 3 };
        machine.run(members::Command::ActivateVersion(activate)).expect("the version is supported");
        machine.paid(1, 1, 1);
        rename(&mut machine, "Spring");
        assert_eq!(stored(&machine), [0, 0]);
        machine.activate_latest_version();
        rename(&mut machine, "Summer");
        assert_eq!(names(&machine, 1), ["Spring", "Spring Ltd"]);
    }
}
