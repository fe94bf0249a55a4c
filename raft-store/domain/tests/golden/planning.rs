//! One value of each type of the `drop_defaults` module, and the rows of drafts and of the word index.

use livedrop_domain::catalogue::products::{self, Create, Edit, Product, Variant};
use livedrop_domain::machine::batch::BatchBuilder;
use livedrop_domain::machine::scheduler::Tick;
use livedrop_domain::operating::members;
use livedrop_domain::people::accounts;
use livedrop_domain::selling::drop_defaults::{self, DropDefaults, Set};
use livedrop_domain::selling::drops::Destination;
use livedrop_domain::storage::keys;
use livedrop_domain::{Command, Currency, MemView, Rejection, Reply, WriteBuffer, apply};

use super::file::{check, check_bytes, hex};
use super::state::request;
use super::values::{self, CREATOR};

pub fn commands() -> Vec<Command> {
    vec![drop_defaults::Command::Set(Set { creator_id: CREATOR, defaults: defaults() }).into()]
}

pub fn replies() -> Vec<Reply> {
    vec![drop_defaults::Reply::Set(defaults()).into()]
}

pub fn rejections() -> Vec<Rejection> {
    let sku_taken =
        products::Rejection::SkuTaken { sku: "T-M".into(), product_id: values::product().id, name: "Tee".into() };
    vec![drop_defaults::Rejection::BadField.into(), products::Rejection::InDrop.into(), sku_taken.into()]
}

fn defaults() -> DropDefaults {
    DropDefaults {
        ships_to: vec![Destination {
            country: "CH".parse().expect("two letters"),
            postage: 900,
            tax_rate: Some(0),
            additional_postage: None,
            region: None,
            not_shipped: None,
            reduced_tax_rate: None,
            shipping_untaxed: None,
            free_from: None,
        }],
        currency: Some(Currency::EUR),
        tax_rate: Some(19_000),
        seller: Some("Small business".into()),
        tax_added: None,
        payment_methods: None,
        reduced_tax_rate: None,
    }
}

/// A state with the defaults and a draft of one creator.
pub fn shop() -> MemView {
    let creator = livedrop_domain::checking::sample_shop::account(1, accounts::Role::Creator);
    let draft = Create { draft: Some(true), creator_id: creator.account_id, ..values::create() };
    let setup = [
        members::Command::ActivateVersion(members::ActivateVersion { version: 4 }).into(),
        accounts::Command::Register(creator).into(),
        products::Command::Create(draft).into(),
        Command::Scheduler(Tick::new(100).with_backfill()),
    ];
    let mut entry = BatchBuilder::new();
    for command in setup.into_iter().chain(commands()) {
        entry.push(&request(command, None));
    }
    let (mut view, mut writes) = (MemView::default(), WriteBuffer::default());
    apply(&view, &mut writes, 1, &entry.finish(values::NOW)).expect("no fault");
    view.apply_writes(&mut writes);
    view
}

#[test]
fn defaults_and_drafts_keep_their_bytes() {
    let prefixes = [keys::DROP_DEFAULTS, keys::DRAFT_BY_CREATOR, keys::PRODUCT_BY_WORD, keys::PRODUCT_WORD_BACKFILL];
    let rows = shop().0.into_iter().filter(|(key, _)| prefixes.contains(&key[0]));
    check_bytes("rows-of-defaults-and-drafts.txt", rows.map(|(key, value)| (hex(&key), value)).collect());
    check("drafts.txt", vec![("product", Product { draft: Some(true), ..values::product() })]);
    check("new-drafts.txt", vec![("new product", Create { draft: Some(true), ..values::create() })]);
    check("edits-of-drafts.txt", vec![("edit", Edit { draft: Some(false), ..values::edit_with_pictures() })]);
}

#[test]
fn variants_and_more_images_keep_their_bytes() {
    let variant = |name: &str, price| Variant { name: name.to_owned(), price, image_url: None, sku: None };
    let variants = || Some(vec![variant("A4", None), variant("A1", Some(values::product().price))]);
    let urls = || Some(vec!["https://example.com/side.png".to_owned()]);
    let product = Product { variants: variants(), more_image_urls: urls(), ..values::product() };
    check("products-with-variants.txt", vec![("product", product)]);
    let create = Create { variants: variants(), more_image_urls: urls(), ..values::create() };
    check("new-products-with-variants.txt", vec![("new product", create)]);
    let edit = Edit { variants: variants(), more_image_urls: urls(), ..values::edit_with_pictures() };
    check("edits-of-variants.txt", vec![("edit", edit)]);
    let red = Variant { image_url: Some("https://example.com/red.png".to_owned()), ..variant("Red", None) };
    check("variants-with-images.txt", vec![("variant", red)]);
}
