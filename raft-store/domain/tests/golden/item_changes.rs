//! Corrections of the prices and quantities of items.

use livedrop_domain::selling::drops::{self, ChangeRefusal, ItemChange};
use livedrop_domain::{Command, Rejection};

use crate::golden::file::check;
use crate::golden::values::{self, CREATOR, DROP};

pub fn rejections() -> Vec<Rejection> {
    vec![drops::Rejection::ItemChange { sku: "mug".into(), refusal: ChangeRefusal::Held }.into()]
}

#[test]
fn changes_of_items_keep_their_bytes() {
    let change = ItemChange {
        sku: "mug".into(),
        price: Some(34_000),
        expected_price: Some(3_400),
        stock: Some(5),
        expected_stock: Some(3),
        on_sale: Some(true),
        waitlist_open: None,
        tax_class: None,
        postage: None,
    };
    let changes = Some(vec![change]);
    let alone = drops::AddItems {
        drop_id: DROP,
        creator_id: CREATOR,
        items: Vec::new(),
        terms: Vec::new(),
        seller_terms: None,
        changes: changes.clone(),
        shelf: None,
    };
    let edit = drops::Edit { changes, ..values::edit_in_a_time_zone() };
    let commands: Vec<(&str, Command)> = vec![("without new items", alone.into()), ("in an edit", edit.into())];
    check("commands-with-item-changes.txt", commands);
    let refusals = vec![
        ("unknown sku", ChangeRefusal::UnknownSku),
        ("changed", ChangeRefusal::Changed),
        ("held", ChangeRefusal::Held),
        ("too few", ChangeRefusal::TooFew { least: 2 }),
        ("taken down", ChangeRefusal::TakenDown),
    ];
    check("refusals-of-item-changes.txt", refusals);
}

#[test]
fn blocked_items_keep_their_bytes() {
    let change = ItemChange { sku: "mug".into(), waitlist_open: Some(false), ..ItemChange::default() };
    check("changes-of-waitlists.txt", vec![("closed", change)]);

    let blocked = drops::BlockedItems {
        unpaid: [0, 1].into(),
        told_at: Some(values::NOW),
        off_sale: [0].into(),
        closed_waitlists: [1].into(),
    };
    let drop = drops::Drop { blocked_items: Some(Box::new(blocked)), ..values::drop() };
    check("drops-with-blocked-items.txt", vec![("one off sale and one closed", drop)]);
}
