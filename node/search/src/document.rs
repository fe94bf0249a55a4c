//! The document of a product: its own fields, its creator's name, and its drops.

use livedrop_domain::catalogue::products::{self, Product};
use livedrop_domain::people::{accounts, sellers};
use livedrop_domain::selling::drops::{self, Drop, Stock};
use livedrop_domain::{Currency, FatalError, ProductId, View};
use tantivy::TantivyDocument;

use super::offer::{Offer, ProductDrops};
use super::schema::Fields;
use super::{Availability, Status, endings, tokenizer};

/// Labels after this many bytes are not indexed. Hundreds of variants fit.
const LABEL_BYTES_MAX: usize = 16 * 1024;

/// The data for a document, read at one log index.
pub(super) struct ProductDocument {
    product: Product,
    creator_name: String,
    drops: ProductDrops,
    /// The stock of each drop, the current one first.
    stocks: Vec<Stock>,
}

/// Reads a product; `None` when it does not exist, was retired or is hidden.
pub(super) fn read_product(view: &dyn View, id: ProductId) -> Result<Option<ProductDocument>, FatalError> {
    let Some(product) = products::get(view, id)?.filter(|product| !product.retired) else { return Ok(None) };
    from_product(view, product)
}

/// The same for a product that was read already.
pub(super) fn from_product(view: &dyn View, product: Product) -> Result<Option<ProductDocument>, FatalError> {
    if !sellers::is_product_listed(view, &product)? {
        return Ok(None);
    }
    let creator = accounts::get(view, product.creator_id)?;
    let creator_name = creator.map(|creator| creator.display_name).unwrap_or_default();
    let drops = ProductDrops::read(view, product.id)?;
    let stocks = drops.all().map(|drop| drops::expected_stock(view, drop)).collect::<Result<_, _>>()?;
    Ok(Some(ProductDocument { product, creator_name, drops, stocks }))
}

impl ProductDocument {
    /// What each drop sells of the product, the current one first.
    pub(super) fn offers(&self) -> impl Iterator<Item = Offer<'_>> {
        let product = self.product.id;
        self.drops.all().zip(&self.stocks).map(move |(drop, stock)| Offer { drop, stock, product })
    }

    pub(super) fn to_document(&self, fields: &Fields) -> TantivyDocument {
        let mut document = TantivyDocument::new();
        self.add_texts(&mut document, fields);
        self.add_numbers(&mut document, fields);
        document
    }

    /// Its tags, the titles of its drops, and its variants. What only early access has stays unknown.
    fn labels(&self) -> impl Iterator<Item = &str> {
        let tags = self.product.tags.iter().map(String::as_str);
        let titles = self.drops.titled().map(|(_, title)| title);
        let current = self.offers().next().filter(|offer| !offer.drop.is_early_access());
        let variants = current.map(Offer::variants).unwrap_or_default();
        let mut bytes = 0;
        tags.chain(titles).chain(variants).take_while(move |label| {
            bytes += label.len();
            bytes <= LABEL_BYTES_MAX
        })
    }

    fn add_texts(&self, document: &mut TantivyDocument, fields: &Fields) {
        let product = &self.product;
        document.add_text(fields.id, product.id.to_string());
        document.add_text(fields.creator, product.creator_id.to_string());
        document.add_text(fields.name, &product.name);
        document.add_text(fields.name_stems, &product.name);
        document.add_text(fields.description_stems, &product.description);
        document.add_text(fields.creator_words, &self.creator_name);
        for tag in &product.tags {
            document.add_text(fields.tag, tokenizer::normalize_tag(tag));
        }
        for label in self.labels() {
            document.add_text(fields.label_words, label);
            document.add_text(fields.description_stems, label);
        }
        for ending in self.labels().chain([product.name.as_str()]).flat_map(endings::of_text) {
            document.add_text(fields.endings, ending);
        }
    }

    fn add_numbers(&self, document: &mut TantivyDocument, fields: &Fields) {
        let product = &self.product;
        let (id_high, id_low) = halves(product.id.bytes());
        let (creator_high, creator_low) = halves(product.creator_id.bytes());
        let current = self.offers().next();
        let drop = self.drops.current.as_ref();
        let status = current.map_or(Status::None, Offer::status);
        let price = current.map_or(product.price, Offer::price);
        let numbers = [
            (fields.id_high, id_high),
            (fields.id_low, id_low),
            (fields.creator_high, creator_high),
            (fields.creator_low, creator_low),
            (fields.status, status as u64),
            (fields.drop_status, drop.map_or(Status::None, Status::of) as u64),
            (fields.availability, current.map_or(Availability::Gone, Offer::availability) as u64),
            (fields.price, price.amount),
            (fields.currency, currency_to_number(price.currency)),
            (fields.name_words, tokenizer::words_and_letters(&product.name).len() as u64),
        ];
        for (field, number) in numbers {
            document.add_u64(field, number);
        }
        if let Some(drop) = drop.filter(|_| status != Status::Ended) {
            document.add_u64(fields.starts_at, drop.starts_at.0);
        }
        if drop.is_some_and(Drop::awaits_draw) {
            document.add_u64(fields.awaits_draw, 1);
        }
        if drop.is_some_and(|drop| livedrop_domain::selling::drops::representative(drop) != product.id) {
            document.add_u64(fields.is_represented, 1);
        }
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
    use livedrop_domain::selling::drops::{Command, NewTerms, Schedule};
    use livedrop_fakes::{FakeBackend, drop};

    let backend = FakeBackend::at(Timestamp(1_700_000_000_000));
    backend.add_product();
    let current = || {
        let read = livedrop_consensus::backend::read_state(&backend, |view| {
            crate::offer::current_drop(view, drop(1).product_id)
        });
        read.expect("in-memory reads do not fail").value.map(|drop| drop.id)
    };
    let terms = Some(NewTerms { code: Some([7; 16]), ..NewTerms::default() });
    backend.execute(Command::Schedule(Schedule { terms, ..drop(1) }));
    assert_eq!(current(), Some(drop(1).drop_id));
    let starts_at = Some(Timestamp(1_700_000_600_000));
    backend.execute(Command::Schedule(Schedule { starts_at, ..drop(2) }));
    assert_eq!(current(), Some(drop(2).drop_id));
}
