//! Matches the products of a list with those that a creator has, so that an import can be repeated.

use std::collections::HashMap;

use livedrop_proto::invalid;

use super::preview::{product_row, product_values};
use super::product_counts::Recount;
use super::product_matching::{Update, find_matches};
use super::product_skus::Skus;
use super::{CatalogProduct, Entry, EntryLocation, InputError, PreviewRow};
use livedrop_proto::rest::models::{ChangeProduct, NewProduct, Product};
use livedrop_proto::rest::product_batches::{BATCH_MAX, BatchItem};

/// With the largest product after it, a batch stays below the nodes' limit of 1 MiB.
const BATCH_BYTES: usize = 512 << 10;

/// What the seller has chosen for an import.
#[derive(Debug, Clone, Copy, Default)]
pub struct PlanOptions {
    /// Changes products that differ.
    pub update: bool,
    /// Hides all new products, and publishes none.
    pub as_drafts: bool,
    /// Gives existing products the counts of the list.
    pub replace_counts: bool,
}

/// What an import has to do.
#[derive(Debug, Default)]
#[non_exhaustive]
pub struct ProductPlan {
    /// Products to create or change.
    pub items: Vec<(EntryLocation, BatchItem)>,
    /// Counts to replace, once the products have their variants.
    pub counts: Vec<(EntryLocation, BatchItem)>,
    /// Products that exist and are the same.
    pub already: u64,
    /// Products that exist and differ, but are not to be updated.
    pub different: u64,
    pub invalid: Vec<(EntryLocation, InputError)>,
    /// What becomes of the entries that match a product, by their indexes.
    matched: HashMap<usize, PreviewRow>,
    /// The same for other entries that do not get all their SKUs.
    refitted: HashMap<usize, PreviewRow>,
}

impl ProductPlan {
    /// An entry matches the product with its id, or else with one of its SKUs, or else the most similar one with its name
    /// that no other entry has matched. `existing` has what its [`queries`](Self::queries) find, newest first.
    pub fn new(entries: &[Entry<CatalogProduct>], existing: &[Product], options: PlanOptions) -> Self {
        let listed: Vec<&CatalogProduct> = entries.iter().filter_map(|entry| entry.result.as_ref().ok()).collect();
        let mut skus = Skus::new(&listed, existing);
        let mut matches = find_matches(&listed, existing, &skus, options.as_drafts).into_iter();
        let mut plan = ProductPlan::default();
        for (index, Entry { location, result, .. }) in entries.iter().enumerate() {
            let listed = match result {
                Ok(listed) => listed,
                Err(error) => {
                    plan.invalid.push((*location, error.clone()));
                    continue;
                }
            };
            if let Some(before) = matches.next().flatten() {
                let row = plan.add_existing(*location, before, &skus.fit(listed, Some(before)), options);
                plan.matched.insert(index, row);
            } else if let Err(why) = skus.ensure_new(listed) {
                plan.invalid.push((*location, why.clone()));
                plan.refitted.insert(index, PreviewRow { location: *location, result: Err(why), notes: Vec::new() });
            } else {
                let fitted = skus.fit(listed, None);
                let mut product = with_quantities(&fitted);
                if fitted.notes != listed.notes {
                    plan.refitted.insert(index, PreviewRow { notes: fitted.notes, ..product_row(&entries[index]) });
                }
                product.draft = listed.product.draft || options.as_drafts;
                plan.items.push((*location, BatchItem::builder().maybe_id(listed.id.clone()).create(product).build()));
            }
        }
        plan
    }

    /// Plans the changes of a product, and returns what it is afterwards.
    fn add_existing(
        &mut self,
        location: EntryLocation,
        before: &Product,
        listed: &CatalogProduct,
        options: PlanOptions,
    ) -> PreviewRow {
        let item = || BatchItem::builder().id(before.id.clone());
        let difference = Update { before, listed, as_drafts: options.as_drafts };
        let mut change = ChangeProduct::default();
        let mut notes = listed.notes.clone();
        if difference.is_empty() {
            self.already += 1;
        } else if options.update {
            change = difference.to_change();
            self.items.push((location, item().change(change.clone()).build()));
        } else {
            self.different += 1;
            notes = vec![invalid!("input-note-exists", "it exists and differs from the file, and is not overwritten")];
        }

        let variants = change.variants.unwrap_or_else(|| before.new_variants());
        let names: Vec<&str> = variants.iter().map(|variant| variant.name.as_str()).collect();
        let recount = Recount::new(before, &names, listed, options.replace_counts);
        self.counts.extend(recount.changes.into_iter().map(|count| (location, item().shelf(count).build())));
        notes.extend(recount.note);

        let values = product_values(
            change.name.as_ref().unwrap_or(&before.name),
            change.price.as_ref().unwrap_or(&before.price),
            change.tags.as_ref().unwrap_or(&before.tags),
            &variants,
            recount.on_shelf,
        );
        PreviewRow { location, result: Ok(values), notes }
    }

    /// Each of the plan's `entries` as the shop has it once the plan is carried out.
    pub fn preview<'a>(&'a self, entries: &'a [Entry<CatalogProduct>]) -> impl Iterator<Item = PreviewRow> + 'a {
        let rows = entries.iter().enumerate();
        rows.map(move |(index, entry)| {
            let planned = self.matched.get(&index).or_else(|| self.refitted.get(&index));
            planned.cloned().unwrap_or_else(|| product_row(entry))
        })
    }

    /// Whether some entry matches a product that exists.
    pub fn matches_products(&self) -> bool {
        !self.matched.is_empty()
    }

    /// The items and then the counts, in parts that each fit into a request. Send them one after another.
    pub fn batches(&self) -> impl Iterator<Item = &[(EntryLocation, BatchItem)]> {
        in_batches(&self.items).chain(in_batches(&self.counts))
    }
}

fn in_batches(mut rest: &[(EntryLocation, BatchItem)]) -> impl Iterator<Item = &[(EntryLocation, BatchItem)]> {
    std::iter::from_fn(move || {
        let mut bytes = 0;
        let fits = |(_, item): &&(EntryLocation, BatchItem)| {
            let fits = bytes < BATCH_BYTES;
            bytes += serde_json::to_vec(item).map_or(0, |json| json.len());
            fits
        };
        let (batch, later) = rest.split_at(rest.iter().take(BATCH_MAX).take_while(fits).count());
        rest = later;
        Some(batch).filter(|batch| !batch.is_empty())
    })
}

fn with_quantities(listed: &CatalogProduct) -> NewProduct {
    let mut product = listed.product.clone();
    let mut counts = listed.quantities.iter().map(|units| (*units > 0).then_some(*units));
    if product.variants.is_empty() {
        product.on_shelf = counts.next().flatten();
    }
    for (variant, units) in product.variants.iter_mut().zip(counts) {
        variant.on_shelf = units;
    }
    product
}

#[cfg(test)]
mod tests {
    use super::super::{ImportFile, PRODUCT_COLUMNS};
    use super::*;
    use livedrop_proto::rest::Money;
    use livedrop_proto::rest::models::Variant;
    use livedrop_proto::rest::shelf::{Shelf, ShelfCount};

    fn product(id: &str, name: &str) -> Product {
        let product = Product::builder().id(id.to_owned()).creator_id("usr_1").name(name.to_owned());
        let product = product.description(String::new()).price(Money { amount: 100, currency: "EUR".to_owned() });
        product.tags(vec![]).retired(false).created_at("2026-11-23T13:18:00.000Z".parse().expect("a time")).build()
    }

    fn plan(table: &str, existing: &[Product], update: bool) -> ProductPlan {
        let file = ImportFile::read(table.into(), PRODUCT_COLUMNS).expect("it is not empty");
        ProductPlan::new(&file.catalog(Some("EUR")), existing, PlanOptions { update, ..PlanOptions::default() })
    }

    #[test]
    fn products_are_matched_by_id_then_once_by_name() {
        let existing = [product("prd_3", "Map"), product("prd_2", "Mug"), product("prd_1", "Mug")];
        let table = "id,name,price\n,Mug,2\n,Mug,2\nprd_1,Cup,1\nprd_elsewhere,Map,1\n,,1\n";
        let updating = plan(table, &existing, true);
        let items: Vec<_> =
            updating.items.iter().map(|(_, item)| (item.id.as_deref(), item.create.is_some())).collect();
        assert_eq!(items, [(Some("prd_2"), false), (None, true), (Some("prd_1"), false)]);
        assert_eq!((updating.already, updating.different, updating.invalid.len()), (1, 0, 1));
        let adding = plan(table, &existing, false);
        assert_eq!((adding.items.len(), adding.different), (1, 2));
    }

    fn with_sku(id: &str, name: &str, sku: &str) -> Product {
        let mut product = product(id, name);
        product.sku = Some(sku.to_owned());
        product
    }

    /// The product that each item changes, and the SKU that it sends.
    fn planned_skus(plan: &ProductPlan) -> Vec<String> {
        let describe = |item: &BatchItem| match (&item.create, &item.change) {
            (Some(new), _) => format!("new {}", new.sku.as_deref().unwrap_or("-")),
            (_, change) => {
                let sku = change.as_ref().and_then(|change| change.sku.as_deref());
                format!("{} {}", item.id.as_deref().unwrap_or_default(), sku.unwrap_or("-"))
            }
        };
        plan.items.iter().map(|(_, item)| describe(item)).collect()
    }

    #[test]
    fn a_sku_goes_before_a_name() {
        let existing = [product("prd_3", "Map"), with_sku("prd_2", "Mug", "M-2"), with_sku("prd_1", "Mug", "M-1")];
        for (rows, expected) in [
            (",Cup,1,M-1", vec!["prd_1 -"]),
            (",Mug,1,M-3", vec!["new M-3"]),
            (",Map,1,P-1", vec!["prd_3 P-1"]),
            (",Mug,1,", vec![]),
            ("prd_1,Mug,1,M-9", vec!["prd_1 M-9"]),
            ("prd_1,Mug,1,M-2\nprd_2,Mug,1,M-1", vec![]),
            (",Jug,1,J\n,Jar,1,J", vec!["new J", "new -"]),
            (",Jug,1,M-1\n,Mug,1,M-1", vec!["new -"]),
            (",Jug,1,default", vec!["new -"]),
        ] {
            let updating = plan(&format!("id,name,price,sku\n{rows}\n"), &existing, true);
            assert_eq!(planned_skus(&updating), expected, "{rows}");
        }
    }

    #[test]
    fn a_row_with_the_sku_of_a_variant_creates_nothing() {
        let mut tee = product("prd_1", "Tee");
        tee.variants = vec![Variant::builder().name("S").sku("T-S").build()];
        let updating = plan("name,price,sku\nSmall tee,1,T-S\n", &[tee], true);
        assert_eq!((updating.items.len(), updating.invalid[0].1.id()), (0, "input-product-sku-taken"));
    }

    fn tee() -> Product {
        let mut tee = product("prd_1", "Tee");
        tee.variants = ["S", "M"].map(|name| Variant::builder().name(name).sku(format!("T-{name}")).build()).into();
        tee
    }

    #[test]
    fn only_all_of_its_variants_rename_a_product() {
        let of_one = plan("name,size,price,sku\nTee small,S,1,T-S\n", &[tee()], true);
        assert_eq!((of_one.items.len(), of_one.invalid[0].1.id()), (0, "input-product-sku-taken"));

        let of_all = plan("name,size,price,sku\nShirt,S,1,T-S\nShirt,M,1,T-M\n", &[tee()], true);
        assert_eq!(planned_skus(&of_all), ["prd_1 -"]);
    }

    #[test]
    fn a_product_does_not_get_the_sku_that_its_variant_keeps() {
        let updating = plan("name,price,sku\nTee,2,T-S\n", &[tee()], true);
        assert_eq!(planned_skus(&updating), ["prd_1 -"]);
    }

    #[test]
    fn a_variant_that_may_be_renamed_is_not_counted() {
        let table = "name,size,price,sku,quantity\nTee,Small,1,T-S,5\nTee,M,1,T-M,4\n";
        let entries = ImportFile::read(table.into(), PRODUCT_COLUMNS).unwrap().catalog(Some("EUR"));
        let options = PlanOptions { update: true, replace_counts: true, as_drafts: false };
        let plan = ProductPlan::new(&entries, &[tee()], options);

        let counted: Vec<_> =
            plan.counts.iter().filter_map(|(_, item)| item.shelf.as_ref()?.variant.as_deref()).collect();
        assert_eq!(counted, ["M"]);
        assert!(plan.preview(&entries).flat_map(|row| row.notes).any(|note| note.id() == "input-note-counts-variants"));
    }

    #[test]
    fn a_short_list_reads_only_the_products_with_its_names_and_skus() {
        let queries = |table: String| {
            let entries = ImportFile::read(table.into(), PRODUCT_COLUMNS).unwrap().catalog(Some("EUR"));
            let filters = ProductPlan::queries(&entries).into_iter().map(|query| query.q.or(query.sku));
            filters.map(Option::unwrap_or_default).collect::<Vec<_>>()
        };
        assert_eq!(queries("name,price,sku\nMug,1,M-1\n".to_owned()), ["Mug", "M-1"]);
        assert_eq!(queries("name,price\n★,1\n".to_owned()), [""]);
        assert_eq!(queries((0..200).fold("name,price\n".to_owned(), |all, n| format!("{all}Mug {n},1\n"))), [""]);
    }

    #[test]
    fn the_preview_has_the_prices_and_counts_that_the_plan_stores() {
        let stocked = |id: &str, name: &str, on_shelf, available| {
            let mut count = ShelfCount::default();
            count.on_shelf = on_shelf;
            count.available = available;
            let mut stocked = product(id, name);
            stocked.shelf = Some(Shelf::builder().product_id(id).one_off(false).counts(vec![count]).build());
            stocked
        };
        let existing = [stocked("prd_3", "Jug", 3, 2), stocked("prd_2", "Cup", 7, 0), stocked("prd_1", "Mug", 12, 0)];
        let table = "name,price,quantity\nMug,2,20\nCup,1,\nJug,1,5\n";
        let entries = ImportFile::read(table.into(), PRODUCT_COLUMNS).unwrap().catalog(Some("EUR"));

        for (update, replace_counts, mug, notes) in [
            (false, false, "Mug|1.00 EUR||× 12", "exists counts-kept counts-kept"),
            (true, false, "Mug|2.00 EUR||× 12", "counts-kept counts-kept"),
            (true, true, "Mug|2.00 EUR||× 20", "counts-in-drops"),
        ] {
            let options = PlanOptions { update, replace_counts, as_drafts: false };
            let plan = ProductPlan::new(&entries, &existing, options);

            let shown: Vec<String> = plan.preview(&entries).map(|row| row.result.unwrap().join("|")).collect();
            assert_eq!(shown, [mug, "Cup|1.00 EUR||× 7", "Jug|1.00 EUR||× 3"]);
            let ids = plan.preview(&entries).flat_map(|row| row.notes).map(|note| note.id().replace("input-note-", ""));
            assert_eq!(ids.collect::<Vec<_>>().join(" "), notes);

            let counts = plan.counts.iter().filter_map(|(_, item)| item.shelf.as_ref());
            let counts: Vec<_> = counts.map(|count| (count.expected, count.units)).collect();
            assert_eq!(counts, if replace_counts { vec![(Some(12), Some(20))] } else { vec![] });
        }
    }

    #[test]
    fn an_update_adds_variants_but_makes_nothing_free() {
        let existing = [product("prd_2", "Map"), product("prd_1", "Mug")];
        let updating = plan("name,price,variants\nMug,1,S;M\nMap,0,\n", &existing, true);
        let [(_, item)] = &updating.items[..] else { panic!("{updating:?}") };
        assert_eq!(item.change.as_ref().and_then(|change| change.variants.as_ref()).map(Vec::len), Some(2));
        assert_eq!(updating.already, 1);
    }

    fn mug(id: &str, amount: u64, description: &str, draft: bool) -> Product {
        let mut mug = product(id, "Mug");
        mug.price = Money { amount, currency: "EUR".to_owned() };
        mug.description = description.to_owned();
        mug.draft = draft;
        mug
    }

    #[test]
    fn among_products_of_one_name_a_row_changes_the_most_similar() {
        let existing = [mug("prd_3", 300, "", false), mug("prd_2", 200, "Blue", false), mug("prd_1", 100, "", true)];
        for (rows, changed) in [
            ("Mug,3,,active\nMug,2,Blue,active\nMug,1,,archived", vec![]),
            ("Mug,2,,active\nMug,1,,active", vec![]),
            ("Mug,9,Blue,active", vec!["prd_2"]),
            ("Mug,9,,active\nMug,8,,archived\nMug,2,Blue,active", vec!["prd_3", "prd_1"]),
        ] {
            let updating = plan(&format!("name,price,description,status\n{rows}\n"), &existing, true);
            let ids: Vec<&str> = updating.items.iter().map(|(_, item)| item.id.as_deref().unwrap_or("new")).collect();
            assert_eq!(ids, changed, "{rows}");
        }
    }

    /// Asserts that a list has nothing to add or change, whichever of the two products is the newer one.
    fn assert_nothing_to_do(list: &str, mut existing: [Product; 2], update: bool, as_drafts: bool) {
        let file = ImportFile::read(list.into(), PRODUCT_COLUMNS).expect("it is not empty");
        for _ in 0..2 {
            let plan = ProductPlan::new(
                &file.catalog(Some("EUR")),
                &existing,
                PlanOptions { update, as_drafts, replace_counts: false },
            );
            let unchanged = plan.already + plan.different;
            // The shop does not create a retired product again.
            let is_retired = |item: &BatchItem| item.id.as_deref() == Some("prd_retired");
            assert!(unchanged == 2 && plan.items.iter().all(|(_, item)| is_retired(item)), "{list}: {plan:?}");
            existing.reverse();
        }
    }

    #[test]
    fn a_row_leaves_its_identical_product_to_a_row_that_fits_no_other() {
        let sized = |name: &str| Variant::builder().name(name).build();
        let mut created = mug("prd_2", 500, "", true);
        created.variants = vec![sized("S"), sized("M")];
        let mug = |price: &str| {
            let options = format!(r#"[{{"name":"S","price":{price}}},{{"name":"M","price":5}}]"#);
            format!(
                r#"{{"description":"","images":[{{"url":""}}],"name":"Mug","options":{options},"status":"active"}}"#
            )
        };
        // A missing price makes a draft, like the one that was created for the other row. It also fits every price.
        for [first, second] in [["5", "null"], ["null", "5"]] {
            let list = format!("[{},{}]", mug(first), mug(second));
            assert_nothing_to_do(&list, [created.clone(), product("prd_1", "Mug")], true, true);
        }
    }

    #[test]
    fn a_row_leaves_the_product_with_its_id_to_a_copy_that_fits_no_other() {
        for rows in ["prd_1,Mug,1,\nprd_1,Mug,1,Blue", "prd_1,Mug,1,Blue\nprd_1,Mug,1,"] {
            let list = format!("id,name,price,description\n{rows}\n");
            assert_nothing_to_do(
                &list,
                [mug("prd_2", 100, "Red", false), mug("prd_1", 100, "Blue", false)],
                true,
                false,
            );
        }
    }

    #[test]
    fn the_row_of_a_retired_product_takes_none_that_another_row_would_create_again() {
        let draft = mug("prd_2", 100, "Blue", true);
        for rows in [",Mug,1,Blue,no\n,Mug,3,,no", "prd_1,Mug,3,,no\nprd_1,Mug,1,Blue,no"] {
            let list = format!("id,name,price,description,draft\nprd_retired,Mug,1,Blue,yes\n{rows}\n");
            assert_nothing_to_do(&list, [draft.clone(), product("prd_1", "Mug")], false, true);
        }
    }

    #[test]
    fn batches_are_limited_by_count_and_by_size() {
        for (description, sizes) in [(String::new(), vec![500, 100]), ("x".repeat(2_000), vec![251, 251, 98])] {
            let table = format!("name,price,description\n{}", format!("Mug,1,{description}\n").repeat(600));
            assert_eq!(plan(&table, &[], false).batches().map(<[_]>::len).collect::<Vec<_>>(), sizes);
        }
    }
}
