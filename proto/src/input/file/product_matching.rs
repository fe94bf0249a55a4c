//! Which of a creator's products an entry of a list means, and what it would change.
//!
//! Names repeat, and lists get sorted, so neither a name nor a position identifies a product. Entries first take the
//! products that they would not change. That is why a second import of a list finds nothing to do.

use std::collections::{HashMap, HashSet, VecDeque};
use std::hash::Hash;

use super::CatalogProduct;
use crate::input::{single_line, trim_invisible};
use crate::rest::models::{ChangeProduct, NewVariant, Product};

/// The most pairs of an entry and a product of one name that are compared one by one. Identical ones do not count.
const PAIRS_MAX: usize = 10_000;

/// The product of each entry. `existing` is newest first.
pub(super) fn find_matches<'a>(
    listed: &[&CatalogProduct],
    existing: &'a [Product],
    as_drafts: bool,
) -> Vec<Option<&'a Product>> {
    let mut matches = vec![None; listed.len()];
    let mut by_id: HashMap<&str, &Product> = existing.iter().map(|product| (product.id.as_str(), product)).collect();
    // A row that was copied in a spreadsheet has the id of its original.
    let likeness: [fn(Update) -> bool; 3] =
        [|update| update.is_empty(), |update| update.before.name == update.listed.product.name, |_| true];
    for is_like in likeness {
        for (found, listed) in matches.iter_mut().zip(listed).filter(|(found, _)| found.is_none()) {
            let before = listed.id.as_deref().and_then(|id| by_id.get(id).copied());
            if let Some(before) = before.filter(|before| is_like(Update { before, listed, as_drafts })) {
                by_id.remove(before.id.as_str());
                *found = Some(before);
            }
        }
    }

    let mut groups: HashMap<String, Namesakes> = HashMap::new();
    for index in (0..listed.len()).filter(|index| matches[*index].is_none()) {
        groups.entry(single_line(&listed[index].product.name)).or_default().entries.push(index);
    }
    for product in existing.iter().rev().filter(|product| by_id.contains_key(product.id.as_str())) {
        // An earlier version may have imported the name with its line breaks.
        if let Some(group) = groups.get_mut(&single_line(&product.name)) {
            group.products.push(product);
        }
    }
    for mut group in groups.into_values() {
        // An entry with the id of a retired product cannot be created, so it must not take the product of one that can.
        group.entries.sort_by_key(|index| listed[*index].id.is_some());
        group.pair_all(listed, as_drafts);
        for (index, product) in group.pairs {
            matches[index] = Some(product);
        }
    }
    matches
}

/// What tells products of one name apart, of an entry or of a product.
#[derive(PartialEq, Eq, Hash)]
struct Traits<'a> {
    image_url: Option<&'a str>,
    more_image_urls: &'a [String],
    description: &'a str,
    tags: &'a [String],
    safety_information: Option<&'a str>,
    variants: Vec<VariantTraits<'a>>,
    amount: u64,
    currency: &'a str,
    draft: bool,
}

#[derive(PartialEq, Eq, Hash)]
struct VariantTraits<'a> {
    name: &'a str,
    amount: Option<u64>,
    image_url: Option<&'a str>,
}

/// [`Product`] and `NewProduct` have these fields under the same names.
macro_rules! traits {
    ($product:expr) => {
        Traits {
            image_url: $product.image_url.as_deref(),
            more_image_urls: &$product.more_image_urls,
            description: &$product.description,
            tags: &$product.tags,
            safety_information: $product.safety_information.as_deref(),
            variants: Vec::from_iter($product.variants.iter().map(|variant| VariantTraits {
                name: &variant.name,
                amount: variant.price.as_ref().map(|price| price.amount),
                image_url: variant.image_url.as_deref(),
            })),
            amount: $product.price.amount,
            currency: &$product.price.currency,
            draft: $product.draft,
        }
    };
}

/// The entries and the products with one name.
#[derive(Default)]
struct Namesakes<'a> {
    /// The indexes of those that have no product yet.
    entries: Vec<usize>,
    /// Those that have no entry yet, oldest first.
    products: Vec<&'a Product>,
    pairs: Vec<(usize, &'a Product)>,
}

impl<'a> Namesakes<'a> {
    fn pair_all<'b>(&mut self, listed: &[&'b CatalogProduct], as_drafts: bool)
    where
        'a: 'b,
    {
        if self.entries.len() > 1 || self.products.len() > 1 {
            self.pair_by(listed, Some);
            self.pair_by(listed, |traits| Some(Traits { draft: false, ..traits }));
            self.pair_unchanged(listed, as_drafts);
            self.pair_by(listed, |traits| traits.image_url.map(|url| (url, traits.draft)));
            self.pair_by(listed, |traits| traits.image_url);
            self.pair_by(listed, |traits| {
                (!traits.description.is_empty()).then_some((traits.description, traits.draft))
            });
            self.pair_by(listed, |traits| Some(traits.description).filter(|text| !text.is_empty()));
            self.pair_by(listed, |traits| Some((traits.draft, traits.amount)));
            self.pair_by(listed, |traits| {
                Some((traits.draft, traits.variants.iter().map(|variant| variant.name).collect::<Vec<_>>()))
            });
            self.pair_by(listed, |traits| Some(traits.draft));
        }
        self.pair_by(listed, |_| Some(()));
    }

    /// Gives each entry the oldest product with the same key.
    fn pair_by<'b, K: Eq + Hash>(&mut self, listed: &[&'b CatalogProduct], key: impl Fn(Traits<'b>) -> Option<K>)
    where
        'a: 'b,
    {
        if self.entries.is_empty() || self.products.is_empty() {
            return;
        }
        let mut by_key: HashMap<K, VecDeque<&'a Product>> = HashMap::new();
        for &product in &self.products {
            if let Some(key) = key(traits!(product)) {
                by_key.entry(key).or_default().push_back(product);
            }
        }
        let pair = |index: &usize| {
            let entry: &'b CatalogProduct = listed[*index];
            Some((*index, by_key.get_mut(&key(traits!(entry.product))?)?.pop_front()?))
        };
        let pairs = self.entries.iter().filter_map(pair).collect();
        self.add(pairs);
    }

    /// Gives as many entries as possible a product that they would not change. An entry with empty fields fits several,
    /// and must leave to a fuller one the only product that fits that.
    fn pair_unchanged(&mut self, listed: &[&CatalogProduct], as_drafts: bool) {
        if self.entries.len().saturating_mul(self.products.len()) > PAIRS_MAX {
            return;
        }
        let fitting = |index: &usize| {
            let fits = |at: &usize| Update { before: self.products[*at], listed: listed[*index], as_drafts }.is_empty();
            (0..self.products.len()).filter(fits).collect()
        };
        let fitting: Vec<Vec<usize>> = self.entries.iter().map(fitting).collect();
        let mut holders = vec![None; self.products.len()];
        for entry in 0..fitting.len() {
            assign(entry, &fitting, &mut holders, &mut HashSet::new());
        }
        let pair = |(holder, product): (Option<usize>, &&'a Product)| Some((self.entries[holder?], *product));
        let pairs = holders.into_iter().zip(&self.products).filter_map(pair).collect();
        self.add(pairs);
    }

    fn add(&mut self, pairs: Vec<(usize, &'a Product)>) {
        let entries: HashSet<usize> = pairs.iter().map(|(index, _)| *index).collect();
        let products: HashSet<&str> = pairs.iter().map(|(_, product)| product.id.as_str()).collect();
        self.entries.retain(|index| !entries.contains(index));
        self.products.retain(|product| !products.contains(product.id.as_str()));
        self.pairs.extend(pairs);
    }
}

/// Finds a product for an entry, if need be by moving other entries to other products that fit them (Kuhn's algorithm).
fn assign(entry: usize, fitting: &[Vec<usize>], holders: &mut [Option<usize>], tried: &mut HashSet<usize>) -> bool {
    if let Some(free) = fitting[entry].iter().find(|product| holders[**product].is_none()) {
        holders[*free] = Some(entry);
        return true;
    }
    for &product in &fitting[entry] {
        let holder = holders[product];
        if tried.insert(product) && holder.is_none_or(|holder| assign(holder, fitting, holders, tried)) {
            holders[product] = Some(entry);
            return true;
        }
    }
    false
}

/// What an entry changes in a product. Empty fields and prices in doubt change nothing.
#[derive(Clone, Copy)]
pub(super) struct Update<'a> {
    pub before: &'a Product,
    pub listed: &'a CatalogProduct,
    /// Whether nothing is to be published.
    pub as_drafts: bool,
}

impl Update<'_> {
    pub fn is_empty(self) -> bool {
        // The price differs most often, and comparing it copies nothing.
        (self.listed.is_price_in_doubt || self.listed.product.price == self.before.price)
            && self.to_change() == ChangeProduct::default()
    }

    pub fn to_change(self) -> ChangeProduct {
        let Update { before, listed, as_drafts } = self;
        let new = &listed.product;
        // The shop trims these texts, so what surrounds them is no difference.
        let trimmed = |new: Option<&str>, old: Option<&str>| {
            new.map(trim_invisible).filter(|new| !new.is_empty() && Some(*new) != old).map(str::to_owned)
        };
        let more_image_urls: Vec<String> =
            new.more_image_urls.iter().map(|url| trim_invisible(url).to_owned()).collect();
        let has_new_status = listed.has_status && new.draft != before.draft && (new.draft || !as_drafts);
        let has_new_description = !new.description.is_empty() && new.description != before.description;
        // Tags are compared as the text of a table cell.
        let has_new_tags = !new.tags.is_empty() && new.tags.join(", ") != before.tags.join(", ");
        ChangeProduct::builder()
            .maybe_name((new.name != before.name).then(|| new.name.clone()))
            .maybe_description(has_new_description.then(|| new.description.clone()))
            .maybe_tags(has_new_tags.then(|| new.tags.clone()))
            .maybe_draft(has_new_status.then_some(new.draft))
            .maybe_safety_information(trimmed(new.safety_information.as_deref(), before.safety_information.as_deref()))
            .maybe_image_url(trimmed(new.image_url.as_deref(), before.image_url.as_deref()))
            .maybe_more_image_urls(
                Some(more_image_urls).filter(|new| !new.is_empty() && *new != before.more_image_urls),
            )
            // The product may be public, and then could be scheduled at a wrong price.
            .maybe_price((!listed.is_price_in_doubt && new.price != before.price).then(|| new.price.clone()))
            .maybe_variants(self.variants())
            .build()
    }

    fn variants(self) -> Option<Vec<NewVariant>> {
        if self.listed.is_price_in_doubt || self.listed.product.variants.is_empty() {
            return None;
        }
        let old_images: HashMap<&str, &str> = self
            .before
            .variants
            .iter()
            .filter_map(|old| Some((old.name.as_str(), old.image_url.as_deref()?)))
            .collect();
        let variant = |new: &NewVariant| {
            let name = trim_invisible(&new.name);
            let image_url = new.image_url.as_deref().map(trim_invisible).or_else(|| old_images.get(name).copied());
            NewVariant { name: name.to_owned(), price: new.price.clone(), image_url: image_url.map(str::to_owned) }
        };
        let variants: Vec<NewVariant> = self.listed.product.variants.iter().map(variant).collect();
        (variants != self.before.new_variants()).then_some(variants)
    }
}
