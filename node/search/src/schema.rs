//! The schema of the index. Any change must increment [`SCHEMA_VERSION`], so that old indexes are rebuilt.

use tantivy::schema::{FAST, Field, INDEXED, IndexRecordOption, Schema, TextFieldIndexing, TextOptions};
use tantivy::{Index, IndexSettings};

use super::tokenizer;

/// The version of the schema and the tokenizer.
pub(super) const SCHEMA_VERSION: u32 = 5;

/// Names of the fields that are read as columns.
pub(super) const ID_HIGH: &str = "id_high";
pub(super) const ID_LOW: &str = "id_low";
pub(super) const CREATOR_HIGH: &str = "creator_high";
pub(super) const CREATOR_LOW: &str = "creator_low";
pub(super) const TAG: &str = "tag";
pub(super) const STATUS: &str = "status";
pub(super) const DROP_STATUS: &str = "drop_status";
pub(super) const AVAILABILITY: &str = "availability";
pub(super) const PRICE: &str = "price";
pub(super) const CURRENCY: &str = "currency";
pub(super) const STARTS_AT: &str = "starts_at";
pub(super) const NAME_WORDS: &str = "name_words";

const PLAIN_TOKENIZER: &str = "plain_words";
const STEMMED_TOKENIZER: &str = "stemmed_words";
const RAW_TOKENIZER: &str = "raw";

/// One document per product. No field is stored: results are read from the rows.
#[derive(Debug, Clone, Copy)]
pub(super) struct Fields {
    /// The product's id as text, by which documents are replaced.
    pub id: Field,
    /// Both halves of the product's id.
    pub id_high: Field,
    pub id_low: Field,
    /// The words of the name as written, for exact matches, prefixes and typos.
    pub name: Field,
    /// The stems of the same words.
    pub name_stems: Field,
    /// The stems of the description, and of the labels.
    pub description_stems: Field,
    /// The words of its labels: tags, variants and the titles of drops. They share a field because each field costs a
    /// query a search for prefixes and typos.
    pub label_words: Field,
    /// The [`endings`](super::endings) of the words of the name and the labels.
    pub endings: Field,
    /// Whole tags in lower case.
    pub tag: Field,
    /// The words of the creator's name.
    pub creator_words: Field,
    /// The creator's id as text.
    pub creator: Field,
    pub creator_high: Field,
    pub creator_low: Field,
    /// The product's [`Status`](super::Status), and that of its whole drop.
    pub status: Field,
    pub drop_status: Field,
    /// See [`super::Availability`].
    pub availability: Field,
    /// Present if the units wait for a draw, so that none can be bought.
    pub awaits_draw: Field,
    /// Present if another product stands for its drop.
    pub is_represented: Field,
    /// The effective price in minor units of the currency.
    pub price: Field,
    /// See [`super::document`].
    pub currency: Field,
    /// Start of the current or next drop, in milliseconds; absent without one.
    pub starts_at: Field,
    /// Number of words in the name (or letters, in scripts without spaces): of two names with the same matches, the
    /// shorter one ranks higher.
    pub name_words: Field,
}

pub(super) fn schema() -> (Schema, Fields) {
    let words = |tokenizer: &str, option| {
        let indexing = TextFieldIndexing::default().set_tokenizer(tokenizer).set_index_option(option);
        TextOptions::default().set_indexing_options(indexing.set_fieldnorms(false))
    };
    let (placed, there) = (IndexRecordOption::WithFreqsAndPositions, IndexRecordOption::Basic);
    let mut schema = Schema::builder();
    let fields = Fields {
        id: schema.add_text_field("id", words(RAW_TOKENIZER, there)),
        id_high: schema.add_u64_field(ID_HIGH, FAST),
        id_low: schema.add_u64_field(ID_LOW, FAST),
        name: schema.add_text_field("name", words(PLAIN_TOKENIZER, placed)),
        name_stems: schema.add_text_field("name_stems", words(STEMMED_TOKENIZER, placed)),
        description_stems: schema.add_text_field("description_stems", words(STEMMED_TOKENIZER, placed)),
        label_words: schema.add_text_field("label_words", words(PLAIN_TOKENIZER, placed)),
        endings: schema.add_text_field("endings", words(RAW_TOKENIZER, there)),
        tag: schema.add_text_field(TAG, words(RAW_TOKENIZER, there).set_fast(RAW_TOKENIZER)),
        creator_words: schema.add_text_field("creator_words", words(PLAIN_TOKENIZER, placed)),
        creator: schema.add_text_field("creator", words(RAW_TOKENIZER, there)),
        creator_high: schema.add_u64_field(CREATOR_HIGH, FAST),
        creator_low: schema.add_u64_field(CREATOR_LOW, FAST),
        status: schema.add_u64_field(STATUS, FAST | INDEXED),
        drop_status: schema.add_u64_field(DROP_STATUS, FAST | INDEXED),
        availability: schema.add_u64_field(AVAILABILITY, FAST),
        awaits_draw: schema.add_u64_field("awaits_draw", INDEXED),
        is_represented: schema.add_u64_field("is_represented", INDEXED),
        price: schema.add_u64_field(PRICE, FAST),
        currency: schema.add_u64_field(CURRENCY, FAST | INDEXED),
        starts_at: schema.add_u64_field(STARTS_AT, FAST),
        name_words: schema.add_u64_field(NAME_WORDS, FAST),
    };
    (schema.build(), fields)
}

/// The tokenizers belong to the schema, but the index does not store them.
pub(super) fn register_tokenizers(index: &Index) {
    index.tokenizers().register(PLAIN_TOKENIZER, tokenizer::plain_analyzer());
    index.tokenizers().register(STEMMED_TOKENIZER, tokenizer::stemmed_analyzer());
}

pub(super) fn settings() -> IndexSettings {
    IndexSettings::default()
}
