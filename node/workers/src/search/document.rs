//! The document of a product: its own fields, its creator's name, and its current or next drop.

use livedrop_domain::drops::{self, Drop};
use livedrop_domain::products::{self, Product};
use livedrop_domain::{Currency, FatalError, Money, ProductId, View, accounts, sellers};
use tantivy::TantivyDocument;

use super::schema::Fields;
use super::{Status, offer, tokenizer};

/// How many of the newest drops are examined to find the current or next one.
const DROPS_EXAMINED: usize = 32;

/// The data for a document, read at one log index.
pub(super) struct ProductDocument {
    product: Product,
    creator_name: String,
    drop: Option<Drop>,
}

/// Reads a product; `None` when it does not exist, was retired or is hidden.
pub(super) fn read_product(view: &dyn View, id: ProductId) -> Result<Option<ProductDocument>, FatalError> {
    let Some(product) = products::get(view, id)?.filter(|product| !product.retired) else { return Ok(None) };
    from_product(view, product)
}

/// The same for a product that was read already.
pub(super) fn from_product(view: &dyn View, product: Product) -> Result<Option<ProductDocument>, FatalError> {
    if sellers::is_product_hidden(view, &product)? {
        return Ok(None);
    }
    let creator = accounts::get(view, product.creator_id)?;
    let drop = current_drop(view, product.id)?;
    let creator_name = creator.map(|creator| creator.display_name).unwrap_or_default();
    Ok(Some(ProductDocument { creator_name, product, drop }))
}

/// The current drop of a product, else the next one, else the last one that ended. Cancelled and hidden drops are ignored.
/// One for early access counts only if none for all is open or planned. One that is sold out gives way to the next as soon
/// as no reserved units can come back.
pub fn current_drop(view: &dyn View, product: ProductId) -> Result<Option<Drop>, FatalError> {
    let of_product = drops::of_product(view, product, None, DROPS_EXAMINED)?;
    // Ties: the latest announced first, except that the earliest upcoming drop is the next one.
    let mut ranked = Vec::new();
    for drop in of_product {
        let rank = match Status::of(&drop) {
            Status::None => continue,
            _ if drop.takedown.is_some() => continue,
            Status::Ended => (6, 0),
            _ if drop.is_early_access() => (5, 0),
            Status::Live => (0, 0),
            Status::Paused => (1, 0),
            Status::SoldOut if drops::stock(view, drop.id)?.0.iter().any(|item| item.held > 0) => (2, 0),
            Status::Upcoming => (3, drop.starts_at.0),
            Status::SoldOut => (4, 0),
        };
        ranked.push((rank, drop));
    }
    Ok(ranked.into_iter().min_by_key(|(rank, _)| *rank).map(|(_, drop)| drop))
}

impl ProductDocument {
    pub(super) fn to_document(&self, fields: &Fields) -> TantivyDocument {
        let ProductDocument { product, creator_name, drop } = self;
        let mut document = TantivyDocument::new();
        let (id, creator) = (product.id, product.creator_id);
        let (id_high, id_low) = halves(id.bytes());
        let (creator_high, creator_low) = halves(creator.bytes());
        document.add_text(fields.id, id.to_string());
        document.add_text(fields.creator, creator.to_string());
        document.add_text(fields.name, &product.name);
        document.add_text(fields.name_stems, &product.name);
        document.add_text(fields.description_stems, &product.description);
        document.add_text(fields.creator_words, creator_name);
        for tag in &product.tags {
            document.add_text(fields.tag_words, tag);
            document.add_text(fields.tag, tokenizer::normalize_tag(tag));
        }
        let status = drop.as_ref().map_or(Status::None, Status::of);
        let paid = price(product, drop.as_ref());
        let numbers = [
            (fields.id_high, id_high),
            (fields.id_low, id_low),
            (fields.creator_high, creator_high),
            (fields.creator_low, creator_low),
            (fields.status, status as u64),
            (fields.price, paid.amount),
            (fields.currency, currency_to_number(paid.currency)),
            (fields.name_words, tokenizer::words_and_letters(&product.name).len() as u64),
        ];
        for (field, number) in numbers {
            document.add_u64(field, number);
        }
        if let Some(drop) = drop.as_ref().filter(|_| status != Status::Ended) {
            document.add_u64(fields.starts_at, drop.starts_at.0);
        }
        if drop.as_ref().is_some_and(Drop::awaits_draw) {
            document.add_u64(fields.awaits_draw, 1);
        }
        if drop.as_ref().is_some_and(|drop| offer::representative(drop) != id) {
            document.add_u64(fields.is_represented, 1);
        }
        document
    }
}

/// Splits an id into two numbers with the same sort order.
pub(super) fn halves(id: [u8; 16]) -> (u64, u64) {
    let bits = u128::from_be_bytes(id);
    ((bits >> 64) as u64, bits as u64)
}

/// Joins both halves of an id.
pub(super) fn from_halves(high: u64, low: u64) -> u128 {
    u128::from(high) << 64 | u128::from(low)
}

/// The lowest price of a product with its current or next drop. A drop keeps the price at which it was scheduled; the
/// product's own price applies to later drops.
pub fn price(product: &Product, drop: Option<&Drop>) -> Money {
    drop.map_or(product.price, |drop| offer::lowest_price(drop, product.id))
}

/// Encodes a currency as a number for the index.
pub(super) fn currency_to_number(currency: Currency) -> u64 {
    currency.as_str().bytes().fold(0, |number, letter| number << 8 | u64::from(letter))
}

/// Decodes a currency; `None` for invalid numbers.
pub(super) fn currency_from_number(number: u64) -> Option<Currency> {
    let [_, _, _, _, _, letters @ ..] = number.to_be_bytes();
    std::str::from_utf8(&letters).ok()?.parse().ok()
}

#[test]
fn currencies_survive_encoding() {
    let yen: Currency = "JPY".parse().expect("JPY is a currency");
    assert_eq!(
        (currency_from_number(currency_to_number(yen)), currency_from_number(currency_to_number(Currency::EUR))),
        (Some(yen), Some(Currency::EUR))
    );
    assert_eq!((currency_from_number(0), currency_from_number(u64::MAX)), (None, None));
}

#[test]
fn early_access_does_not_hide_the_drop_for_all() {
    use livedrop_domain::Timestamp;
    use livedrop_domain::drops::{Command, NewTerms, Schedule};
    use livedrop_testing::{FakeBackend, drop};

    let backend = FakeBackend::at(Timestamp(1_700_000_000_000));
    backend.activate_version(3);
    backend.add_product();
    let current = || {
        let read = livedrop_consensus::backend::read_state(&backend, |view| current_drop(view, drop(1).product_id));
        read.expect("in-memory reads do not fail").value.map(|drop| drop.id)
    };
    let terms = Some(NewTerms { code: Some([7; 16]), ..NewTerms::default() });
    backend.execute(Command::Schedule(Schedule { terms, ..drop(1) }));
    assert_eq!(current(), Some(drop(1).drop_id));
    let starts_at = Some(Timestamp(1_700_000_600_000));
    backend.execute(Command::Schedule(Schedule { starts_at, ..drop(2) }));
    assert_eq!(current(), Some(drop(2).drop_id));
}
