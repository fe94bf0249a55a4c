//! Adjustments of the shelf, and short drops that take units from it and leave some.

use livedrop_domain::catalogue::shelf::{Adjust, Change, Good};
use livedrop_domain::machine::state_machine::testing::{self, empty_edit};
use livedrop_domain::selling::drops::{self, ItemChange, NewItem, RenamedVariant, ShelfUse, UnitsFrom};
use livedrop_domain::{Command, DropId, ProductId, Timestamp};
use proptest::option;
use proptest::prelude::*;
use proptest::sample::select;

use super::{any_place_order, creator};

pub fn shelf_commands() -> BoxedStrategy<Command> {
    let end = (drop_id(), creator())
        .prop_map(|(drop_id, creator_id)| Command::from(drops::End(drops::ChangeStatus { drop_id, creator_id })));
    let hold = any_place_order().prop_map(Command::from);
    prop_oneof![4 => adjustment(), 2 => schedule(), 2 => edit(), 1 => save(), 1 => end, 2 => hold].boxed()
}

fn drop_id() -> impl Strategy<Value = DropId> {
    (1..9_u128).prop_map(DropId::from_u128)
}

fn adjustment() -> impl Strategy<Value = Command> {
    let change = prop_oneof![
        3 => (0..5_u64, any::<bool>()).prop_map(|(units, cancels_holds)| Change::SoldElsewhere { units, cancels_holds }),
        // More than is free, so that the sale meets a hold.
        2 => (5..25_u64, any::<bool>()).prop_map(|(units, cancels_holds)| Change::SoldElsewhere { units, cancels_holds }),
        2 => (0..4_u64).prop_map(|units| Change::CameBack { units }),
        1 => (0..4_u64, any::<bool>(), drop_id())
            .prop_map(|(units, cancels_holds, drop_id)| Change::SoldFromDrop { units, cancels_holds, drop_id }),
        1 => (0..3_u64, proptest::option::of(drop_id())).prop_map(|(units, drop_id)| Change::Returned { units, drop_id }),
        1 => (0..3_u64).prop_map(|units| Change::MadeMore { units }),
        1 => (0..3_u64, option::of(0..3_u64)).prop_map(|(units, expected)| Change::Counted { units, expected }),
    ];
    (creator(), select(vec!["s", "s", "m", ""]), change).prop_map(|(creator_id, variant, change)| {
        let good = Good { product_id: ProductId::from_u128(1), variant: variant.into() };
        Command::from(Adjust { creator_id, good, change })
    })
}

fn units(stock: u64) -> Vec<NewItem> {
    vec![NewItem { sku: "s".into(), stock }]
}

fn shelf_use() -> impl Strategy<Value = Option<Box<ShelfUse>>> {
    let product_id = ProductId::from_u128(1);
    let renamed = select(vec![("s", "t"), ("t", "s"), ("s", "m"), ("t", "u")])
        .prop_map(move |(from, to)| vec![RenamedVariant { product_id, from: from.into(), to: to.into() }]);
    let parts = (
        0..4_u64,
        any::<bool>(),
        option::of(Just(vec!["s".to_owned()])),
        option::weighted(0.1, Just(vec![product_id])),
        option::weighted(0.2, renamed),
        any::<bool>(),
    );
    let shelf_use = parts.prop_map(|(stock, shelves_removed_units, takeover_skus, fresh_products, renamed, waits)| {
        Box::new(ShelfUse {
            from_shelf: units(stock),
            shelves_removed_units,
            awaited_skus: if waits { takeover_skus.clone() } else { None },
            takeover_skus,
            fresh_products,
            renamed,
            ..ShelfUse::default()
        })
    });
    option::weighted(0.7, shelf_use)
}

fn schedule() -> impl Strategy<Value = Command> {
    let parts = (3..9_u128, 1..4_u64, option::of(0..20_000_u64), option::weighted(0.3, drop_id()), shelf_use());
    parts.prop_map(|(n, stock, starts_ms, source, shelf)| {
        let units_from = source.map(|drop_id| Box::new(UnitsFrom { drop_id, items: units(1) }));
        let starts_at = starts_ms.map(Timestamp);
        Command::from(drops::Schedule { items: units(stock), starts_at, units_from, shelf, ..testing::drop(n) })
    })
}

fn edit() -> impl Strategy<Value = Command> {
    (drop_id(), 0..8_u64, any::<bool>(), shelf_use()).prop_map(|(drop_id, stock, replaces_items, shelf)| {
        let mut edit = drops::Edit { drop_id, shelf, ..empty_edit() };
        if replaces_items {
            edit.items = Some(units(stock));
        } else {
            edit.changes = Some(vec![ItemChange { sku: "s".into(), stock: Some(stock), ..ItemChange::default() }]);
        }
        Command::from(edit)
    })
}

/// A drop with its early access, which is refused unless the drop opens later.
fn save() -> impl Strategy<Value = Command> {
    (3..8_u128, 1..4_u64, option::of(0..200_000_u64), shelf_use()).prop_map(|(n, stock, starts_ms, shelf)| {
        let starts_at = starts_ms.map(Timestamp);
        let main = drops::Schedule { items: units(stock), starts_at, shelf, ..testing::drop(n) };
        if stock == 3 {
            return paid_sale(n, main);
        }
        let access = drops::NewTerms { code: Some([1; 16]), ..drops::NewTerms::default() };
        let early = main.early_access(DropId::from_u128(n + 1), None, &access);

        let (drop_id, creator_id) = (main.drop_id, main.creator_id);
        let steps = vec![drops::Command::Schedule(main), drops::Command::Schedule(early)];
        Command::from(drops::Save { drop_id, creator_id, steps, corrects_other_drops: false, paid_sale: None })
    })
}

/// A drop that records a sale which was paid already. It is refused if the drop opens later.
fn paid_sale(n: u128, mut drop: drops::Schedule) -> Command {
    drop.options.unlisted = Some(true);
    drop.per_customer_limit = 0;
    let sale = drops::PaidSale {
        order_id: livedrop_domain::OrderId::from_u128(900 + n),
        buyer_id: livedrop_domain::people::accounts::guest_id(livedrop_domain::AccountId::from_u128(900 + n)),
        method: "Cash".into(),
        reference: "market".into(),
        expected_amount: None,
    };

    let drop_id = drop.drop_id;
    let creator_id = drop.creator_id;
    let steps = vec![drops::Command::Schedule(drop)];
    drops::Save { drop_id, creator_id, steps, corrects_other_drops: false, paid_sale: Some(Box::new(sale)) }.into()
}
