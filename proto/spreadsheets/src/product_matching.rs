//! Which of a creator's products an entry of a list means, and what it would change.
//!
//! An id or a SKU identifies a product. Names repeat, and lists get sorted, so neither a name nor a position does. As many
//! entries as possible take a product that they would not change. That is why a second import of a list finds nothing to do.

use std::collections::{HashMap, HashSet, VecDeque};
use std::hash::Hash;

use super::CatalogProduct;
use super::product_skus::Skus;
use livedrop_proto::input::{single_line, trim_invisible};
use livedrop_proto::rest::models::{ChangeProduct, NewVariant, Product, Variant};

/// The most pairs of an entry and a product of one name that are compared one by one. In a larger group, identical
/// ones stay together and do not count.
const PAIRS_MAX: usize = 10_000;

/// The product of each entry. `existing` is newest first.
pub(super) fn find_matches<'a>(
    listed: &[&CatalogProduct],
    existing: &'a [Product],
    skus: &Skus<'a>,
    as_drafts: bool,
) -> Vec<Option<&'a Product>> {
    let mut matches = vec![None; listed.len()];
    let mut by_id: HashMap<&str, &Product> = existing.iter().map(|product| (product.id.as_str(), product)).collect();
    let has_unknown_id: Vec<bool> =
        listed.iter().map(|listed| listed.id.as_deref().is_some_and(|id| !by_id.contains_key(id))).collect();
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

    let mut is_found_by_sku = vec![false; listed.len()];
    for (index, listed) in listed.iter().enumerate() {
        if matches[index].is_none()
            && let Some(before) = skus.product_of(listed)
            && by_id.remove(before.id.as_str()).is_some()
        {
            matches[index] = Some(before);
            is_found_by_sku[index] = true;
        }
    }

    let mut groups: HashMap<String, Namesakes> = HashMap::new();
    for index in (0..listed.len()).filter(|index| matches[*index].is_none()) {
        groups.entry(single_line(&listed[index].product.name)).or_default().entries.push(index);
    }
    for (index, (found, listed)) in matches.iter().zip(listed).enumerate() {
        // The entry may have to leave its product to a copy that fits no other.
        if let Some(before) = *found
            && !is_found_by_sku[index]
            && let Some(group) = groups.get_mut(&single_line(&before.name))
            && (Update { before, listed, as_drafts }).is_empty()
        {
            by_id.insert(before.id.as_str(), before);
            group.entries.push(index);
            group.pairs.push((index, before));
        }
    }
    for product in existing.iter().rev().filter(|product| by_id.contains_key(product.id.as_str())) {
        // A stored name may have line breaks.
        if let Some(group) = groups.get_mut(&single_line(&product.name)) {
            group.products.push(product);
        }
    }
    // Products of one name with different SKUs are different products.
    let may_be = |index: usize, product: &Product| {
        let listed = listed[index];
        !skus.identify(listed)
            || product.skus().next().is_none()
            || listed.id.as_ref() == Some(&product.id)
            || product.skus().any(|sku| listed.product.skus().any(|own| own == sku))
    };
    for mut group in groups.into_values() {
        group.products.retain(|product| group.entries.iter().any(|index| may_be(*index, product)));
        // An entry with the id of a retired product cannot be created, so it must not take the product of one that can.
        group.entries.sort_by_key(|index| has_unknown_id[*index]);
        group.pair_all(listed, &has_unknown_id, as_drafts);
        for (index, product) in group.pairs.into_iter().filter(|(index, product)| may_be(*index, product)) {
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
    ($product:expr, $is_hidden:expr) => {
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
            draft: $is_hidden,
        }
    };
}

/// The entries and the products with one name.
#[derive(Default)]
struct Namesakes<'a> {
    /// The indexes of those that have no product yet. Those with an unknown id are last.
    entries: Vec<usize>,
    /// Those that have no entry yet, oldest first.
    products: Vec<&'a Product>,
    /// At first those that have the same id. They are in both lists too, until the pairing begins.
    pairs: Vec<(usize, &'a Product)>,
}

impl<'a> Namesakes<'a> {
    fn pair_all<'b>(&mut self, listed: &[&'b CatalogProduct], has_unknown_id: &[bool], as_drafts: bool)
    where
        'a: 'b,
    {
        if self.entries.len() <= 1 && self.products.len() <= 1 {
            return self.pair_by(listed, |_| Some(()));
        }
        let (all_entries, all_products) = (self.entries.clone(), self.products.clone());
        let by_id = std::mem::take(&mut self.pairs);
        self.add(by_id);
        self.pair_by(listed, Some);
        self.pair_by(listed, |traits| Some(Traits { draft: false, ..traits }));
        let is_unchanged =
            |&(index, before): &(usize, &Product)| Update { before, listed: listed[index], as_drafts }.is_empty();
        if self.entries.is_empty() && self.pairs.iter().all(is_unchanged) {
            return;
        }
        // An entry that is identical to a product may fit others too, and that product may be the only one for another entry.
        let mut preferred = Vec::new();
        if all_entries.len().saturating_mul(all_products.len()) <= PAIRS_MAX {
            preferred = std::mem::take(&mut self.pairs);
            (self.entries, self.products) = (all_entries, all_products);
        }
        self.pair_unchanged(listed, has_unknown_id, as_drafts, &preferred);

        let last = self.entries.split_off(self.entries.partition_point(|index| !has_unknown_id[*index]));
        self.pair_similar(listed);
        self.entries.extend(last);
        self.pair_similar(listed);
    }

    /// Gives each entry the most similar product, as long as there are any.
    fn pair_similar<'b>(&mut self, listed: &[&'b CatalogProduct])
    where
        'a: 'b,
    {
        self.pair_by(listed, |traits| Some(Traits { draft: false, ..traits }));
        self.pair_by(listed, |traits| traits.image_url.map(|url| (url, traits.draft)));
        self.pair_by(listed, |traits| traits.image_url);
        self.pair_by(listed, |traits| (!traits.description.is_empty()).then_some((traits.description, traits.draft)));
        self.pair_by(listed, |traits| Some(traits.description).filter(|text| !text.is_empty()));
        self.pair_by(listed, |traits| Some((traits.draft, traits.amount)));
        self.pair_by(listed, |traits| {
            Some((traits.draft, traits.variants.iter().map(|variant| variant.name).collect::<Vec<_>>()))
        });
        self.pair_by(listed, |traits| Some(traits.draft));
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
            if let Some(key) = key(traits!(product, !product.is_public())) {
                by_key.entry(key).or_default().push_back(product);
            }
        }
        let pair = |index: &usize| {
            let entry: &'b CatalogProduct = listed[*index];
            Some((*index, by_key.get_mut(&key(traits!(entry.product, entry.product.draft))?)?.pop_front()?))
        };
        let pairs = self.entries.iter().filter_map(pair).collect();
        self.add(pairs);
    }

    /// Gives as many entries as possible a product that they would not change, last those with an unknown id. An entry
    /// with empty fields fits several, and must leave to a fuller one the only product that fits that. The `preferred`
    /// pairs are kept unless they are in the way.
    fn pair_unchanged(
        &mut self,
        listed: &[&CatalogProduct],
        has_unknown_id: &[bool],
        as_drafts: bool,
        preferred: &[(usize, &Product)],
    ) {
        if self.entries.len().saturating_mul(self.products.len()) > PAIRS_MAX {
            return;
        }
        let named: HashSet<&str> = self.entries.iter().filter_map(|index| listed[*index].id.as_deref()).collect();
        let preferred_by: HashMap<&str, usize> =
            preferred.iter().map(|(index, product)| (product.id.as_str(), *index)).collect();
        let suitor = |at: usize| preferred_by.get(self.products[at].id.as_str()).copied();
        let fitting = |index: &usize| {
            let fits = |at: &usize| {
                let (before, listed) = (self.products[*at], listed[*index]);
                let is_allowed = !named.contains(before.id.as_str()) || listed.id.as_ref() == Some(&before.id);
                is_allowed && Update { before, listed, as_drafts }.is_empty()
            };
            let mut products: Vec<usize> = (0..self.products.len()).filter(fits).collect();
            // Another entry may be about to hide or publish the product that it prefers.
            products.sort_by_key(|at| suitor(*at).is_some());
            products
        };
        let fitting: Vec<Vec<usize>> = self.entries.iter().map(fitting).collect();
        let mut holders: Vec<Option<usize>> = vec![None; self.products.len()];
        let first_unknown = self.entries.partition_point(|index| !has_unknown_id[*index]);
        for turn in [0..first_unknown, first_unknown..fitting.len()] {
            let mut waiting = Vec::new();
            for entry in turn {
                let index = self.entries[entry];
                match fitting[entry].iter().find(|at| suitor(**at) == Some(index) && holders[**at].is_none()) {
                    Some(at) => holders[*at] = Some(entry),
                    None => waiting.push(entry),
                }
            }
            for entry in waiting {
                assign(entry, &fitting, &mut holders, &mut HashSet::new());
            }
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
        // Only a drop publishes an unlisted product, and it cannot become a draft again.
        let has_new_status =
            listed.has_status && !before.unlisted && new.draft != before.draft && (new.draft || !as_drafts);
        let has_new_description = !new.description.is_empty() && new.description != before.description;
        // Tags are compared as the text of a table cell.
        let has_new_tags = !new.tags.is_empty() && new.tags.join(", ") != before.tags.join(", ");
        let variants = self.variants();
        let is_of_variant = |sku: &String| variants.iter().flatten().any(|variant| variant.sku.as_ref() == Some(sku));
        let moved_sku = before.sku.as_ref().filter(|sku| is_of_variant(sku)).map(|_| String::new());
        ChangeProduct::builder()
            .maybe_sku(trimmed(new.sku.as_deref(), before.sku.as_deref()).or(moved_sku))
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
            .maybe_variants(variants)
            .maybe_tax_class(new.tax_class.filter(|class| *class != before.tax_class))
            .build()
    }

    fn variants(self) -> Option<Vec<NewVariant>> {
        if self.listed.is_price_in_doubt || self.listed.product.variants.is_empty() {
            return None;
        }
        let old_variants: HashMap<&str, &Variant> =
            self.before.variants.iter().map(|old| (old.name.as_str(), old)).collect();
        let stated_skus: HashSet<&str> = self.listed.product.skus().collect();
        let variant = |new: &NewVariant| {
            let name = trim_invisible(&new.name);
            let old = old_variants.get(name);
            let image_url = new.image_url.as_deref().map(trim_invisible).or_else(|| old?.image_url.as_deref());
            // An empty cell removes a SKU only if the list gives that to another variant, or to the product.
            let old_sku = old.and_then(|old| old.sku.as_deref());
            let kept_sku = old_sku.map(|sku| if stated_skus.contains(sku) { "" } else { sku });
            NewVariant::builder()
                .name(name)
                .maybe_sku(new.sku.as_deref().or(kept_sku))
                .maybe_price(new.price.clone())
                .maybe_image_url(image_url)
                .build()
        };
        let variants: Vec<NewVariant> = self.listed.product.variants.iter().map(variant).collect();
        (variants != self.before.new_variants()).then_some(variants)
    }
}
