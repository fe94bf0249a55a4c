//! One value of each type of the `shelf` module, and its rows.

use livedrop_domain::books::payments::RefundItems;
use livedrop_domain::catalogue::products::{Create, Delivery, Product, Settings, StartingCount};
use livedrop_domain::catalogue::shelf::{self, Adjust, Change, Counts, Good};
use livedrop_domain::machine::state_machine::testing::{Machine, change_status, drop, product, terms};
use livedrop_domain::selling::drops::{self, NewItem, RenamedVariant, Schedule, ShelfMarks, ShelfUse};
use livedrop_domain::storage::keys;
use livedrop_domain::{Command, MemView, Rejection, Reply, TaxClass, Timestamp, Unshipped};

use super::file::{check, check_bytes, hex};
use super::values::{self, CREATOR, DROP, ORDER, PRODUCT};

pub fn commands() -> Vec<Command> {
    let good = Good { product_id: PRODUCT, variant: "M".into() };
    let steps = vec![drops::Command::Schedule(values::schedule())];
    vec![
        Adjust { creator_id: CREATOR, good, change: Change::MadeMore { units: 2 } }.into(),
        drops::Save { drop_id: DROP, creator_id: CREATOR, steps, corrects_other_drops: true, paid_sale: None }.into(),
    ]
}

pub fn replies() -> Vec<Reply> {
    let counts = Counts {
        variant: "M".into(),
        made: 15,
        on_shelf: 1,
        available: 2,
        held: 3,
        sold: 4,
        gone: 5,
        needs_check: true,
        drop_ids: vec![DROP],
    };
    vec![shelf::Reply::Adjusted(counts).into()]
}

pub fn rejections() -> Vec<Rejection> {
    let rejections = [
        shelf::Rejection::NotReady,
        shelf::Rejection::NotFound,
        shelf::Rejection::BadUnits,
        shelf::Rejection::NoneFree { free: 1 },
        shelf::Rejection::InCart { order_id: ORDER },
        shelf::Rejection::BeingPaid { order_id: ORDER },
        shelf::Rejection::NoneAway { away: 2 },
        shelf::Rejection::Changed { on_shelf: 3 },
        shelf::Rejection::NotOnShelf { sku: "M".into(), left: 4 },
        shelf::Rejection::NameTaken { variant: "M".into() },
    ];
    let lacks_rate = drops::Rejection::NoReducedRateIn { drop_id: DROP, name: "Kiln".into() };
    let stated = [shelf::Rejection::NoneInBatch { free: 5 }, shelf::Rejection::MovesAtOnce].map(Rejection::from);
    rejections.into_iter().map(Rejection::from).chain([lacks_rate.into()]).chain(stated).collect()
}

#[test]
fn uses_of_the_shelf_keep_their_bytes() {
    let changes = vec![
        ("sold elsewhere", Change::SoldElsewhere { units: 1, cancels_holds: true }),
        ("came back", Change::CameBack { units: 2 }),
        ("counted", Change::Counted { units: 3, expected: Some(4) }),
        ("returned", Change::Returned { units: 5, drop_id: Some(DROP) }),
        ("sold from a drop", Change::SoldFromDrop { units: 6, cancels_holds: true, drop_id: DROP }),
    ];
    check("shelf-changes.txt", changes);

    let shelf = Some(Box::new(ShelfUse {
        from_shelf: vec![NewItem { sku: "S".into(), stock: 6 }],
        shelves_removed_units: true,
        own_price_skus: vec!["M".into()],
        corrected_skus: vec!["L".into()],
        ..ShelfUse::default()
    }));
    check("schedules-from-the-shelf.txt", vec![("schedule", Schedule { shelf, ..values::schedule() })]);

    let counts = Some(vec![StartingCount { variant: "M".into(), units: 6 }]);
    check("new-products-with-counts.txt", vec![("new product", Create { counts, ..values::create() })]);
}

#[test]
fn what_a_product_remembers_keeps_its_bytes() {
    let shelf_use = ShelfUse {
        takeover_skus: Some(vec!["S".into()]),
        fresh_products: Some(vec![PRODUCT]),
        renamed: Some(vec![RenamedVariant { product_id: PRODUCT, from: "Medum".into(), to: "Medium".into() }]),
        ..ShelfUse::default()
    };
    let later = ShelfUse { awaited_skus: Some(vec!["S".into()]), ..ShelfUse::default() };
    check("takeovers.txt", vec![("takeover", shelf_use), ("at the opening", later)]);

    let marks = ShelfMarks { awaited: [("S".into(), 17)].into(), uncounted: ["PDF".into()].into() };
    check("shelf-marks.txt", vec![("marks", marks)]);

    let returned = RefundItems { are_returned: Some(true), ..RefundItems::default() };
    check("refunds-of-returns.txt", vec![("returned", returned)]);

    let message = Some("A link".into());
    let settings =
        Settings { fresh: Some(true), message, tax_class: Some(TaxClass::Reduced), provisional: None, sku: None };
    let provisional = Settings { provisional: Some(true), ..Settings::default() };
    check("product-settings.txt", vec![("settings", settings), ("provisional", provisional)]);

    let delivery = Delivery {
        no_shipping: Some(Unshipped::Download),
        postage: Some(values::create().price),
        message: Some("A link".into()),
        message_since: Some(Timestamp(7)),
    };
    check("product-deliveries.txt", vec![("delivery", delivery)]);
}

/// An unlisted drop has taken two units from an open one.
pub fn shop_with_loan() -> Machine {
    let mut machine = Machine::with_drop(9);
    let items = vec![NewItem { sku: "default".into(), stock: 2 }];
    let takeover_skus = Some(vec!["default".into()]);
    let shelf = Some(Box::new(ShelfUse { from_shelf: items.clone(), takeover_skus, ..ShelfUse::default() }));
    let options = drops::DropOptions::default().unlisted(Some(true));
    machine.run(Schedule { items, shelf, options, ..drop(2) }).unwrap();
    machine
}

#[test]
fn what_is_unlisted_keeps_its_bytes() {
    check("unlisted-options.txt", vec![("options", drops::DropOptions::default().unlisted(Some(true)))]);
    check("unlisted-products.txt", vec![("product", Product { unlisted: Some(true), ..values::product() })]);

    let rows = shop_with_loan().view.0.into_iter().filter(|(key, _)| key[0] == keys::SHELF_LOANS);
    check_bytes("rows-of-loans.txt", rows.map(|(key, value)| (hex(&key), value)).collect());
}

/// The rows of the shelf after a drop that has sold some of its units and has ended.
fn rows_of_the_shelf(version: u32) -> Vec<(String, Vec<u8>)> {
    let mut machine = Machine::at_version(version).and_product();
    let items = vec![NewItem { sku: "default".into(), stock: 9 }];
    machine.run(drops::Command::Schedule(Schedule { items, terms: Some(terms()), ..drop(1) })).unwrap();
    machine.paid_parcel(1, 1, 2);
    machine.place(2, 2, 3).unwrap();
    machine.run(drops::End(change_status())).unwrap();

    let rows = machine.view.0.into_iter().filter(|(key, _)| key[0] == keys::SHELF_TALLY[0]);
    rows.map(|(key, value)| (hex(&key), value)).collect()
}

#[test]
fn rows_of_the_shelf_keep_their_bytes() {
    check_bytes("rows-of-the-shelf.txt", rows_of_the_shelf(8));
    check_bytes("rows-of-the-shelf-with-batches.txt", rows_of_the_shelf(9));
}

/// A shop with a draft that its seller has not chosen to keep.
pub fn shop() -> MemView {
    let mut machine = Machine::with_product();
    let settings = Some(Settings { provisional: Some(true), ..Settings::default() });
    machine.run(Create { draft: Some(true), settings, ..product(2, 1) }).unwrap();
    machine.view
}

#[test]
fn rows_of_a_provisional_draft_keep_their_bytes() {
    let prefixes = [keys::PRODUCT, keys::PROVISIONAL_DRAFT_DUE];
    let rows = shop().0.into_iter().filter(|(key, _)| prefixes.contains(&key[0]));
    check_bytes("rows-of-provisional-drafts.txt", rows.map(|(key, value)| (hex(&key), value)).collect());
}
