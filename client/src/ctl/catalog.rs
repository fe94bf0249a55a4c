//! `product import` and `product export`: a creator's products as a file.

use std::path::{Path, PathBuf};

use clap::Args;
use livedrop_proto::input::format_variants;
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::models::{Product, Variant};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::planning::ListOwnProducts;
use livedrop_proto::rest::product_batches::ProductBatch;
use livedrop_proto::rest::shelf::ShelfCount;
use livedrop_spreadsheets::{ListKind, PlanOptions, ProductPlan};
use serde::Serialize;

use super::batches::Progress;
use super::context::Context;
use super::error::{CommandError, Exit};
use super::list_file::{self, ListArgs};
use super::output::print_note;
use super::{options, prompt};
use crate::IdempotencyKey;

#[derive(Debug, Args)]
pub struct ImportProductsArgs {
    /// CSV, XLSX or JSON as exported by this command, by spreadsheets or by other shops; - is standard input
    file: PathBuf,
    #[command(flatten)]
    reading: ListArgs,
    /// The ISO 4217 currency of prices without one [default: that of your newest product]
    #[arg(long, value_name = "CODE")]
    currency: Option<String>,
    /// Also update existing products; without this they are left unchanged
    #[arg(long)]
    update: bool,
    /// Give existing products the quantities of the file; without this they keep their counts on the shelf
    #[arg(long)]
    replace_counts: bool,
    /// Import new products as drafts, whatever the file says
    #[arg(long)]
    draft: bool,
}

#[derive(Debug, Args)]
pub struct ExportProductsArgs {
    /// The file to write [default: standard output]
    file: Option<PathBuf>,
}

/// The result of an import.
#[derive(Debug, Default, Serialize)]
struct ImportSummary {
    added: u64,
    /// They exist, and the file has changes.
    changed: u64,
    different: u64,
    /// They exist and are the same.
    already: u64,
    /// The counts that were replaced, if that was asked for.
    #[serde(skip_serializing_if = "Option::is_none")]
    counted: Option<u64>,
}

pub async fn import(
    context: &Context,
    ImportProductsArgs { file, reading, currency, update, replace_counts, draft }: ImportProductsArgs,
) -> Result<Exit, CommandError> {
    let list = list_file::open(&file, &reading, ListKind::Products)?;
    let currency = match currency {
        // A dry run also works without a shop.
        None if !list.names_currencies() && reading.dry_run => usual_currency(context).await.unwrap_or_default(),
        None if !reading.dry_run => usual_currency(context).await?,
        given => given,
    };

    if let Some(note) = list.quantities_note() {
        print_note(&note.to_string());
    }
    if let Some(question) = currency.as_deref().and_then(|currency| list.currency_question(currency)) {
        print_note(&format!("{question} with --currency"));
    }
    if currency.is_none() && !list.names_currencies() && !reading.dry_run {
        let why = "the file does not name a currency";
        let advice = "add --currency, for example --currency EUR";
        return Err(CommandError::new(Exit::Usage, "the prices cannot be read", why, advice));
    }
    let entries = list.catalog(currency.as_deref());
    let existing = match own_products(context, &ProductPlan::queries(&entries)).await {
        Err(_) if reading.dry_run => {
            print_note("your products cannot be listed, so every row is shown as a new product");
            Vec::new()
        }
        listed => listed?,
    };
    let plan = ProductPlan::new(&entries, &existing, PlanOptions { update, as_drafts: draft, replace_counts });
    if reading.dry_run {
        return list_file::print_preview(context, &list, ListKind::Products, plan.preview(&entries));
    }

    let total = plan.items.len() + plan.counts.len();
    let progress = Progress::new(total);
    plan.invalid.iter().for_each(|(place, why)| progress.leave_out(*place, why));
    for row in plan.preview(&entries) {
        row.notes.iter().for_each(|note| progress.note(row.location, &note.to_string()));
    }
    let mut sum = ImportSummary { different: plan.different, already: plan.already, ..ImportSummary::default() };
    let mut sent = 0;
    let mut counted = 0;
    for items in plan.batches() {
        let batch = ProductBatch::builder().items(items.iter().map(|(_, item)| item.clone()).collect()).build();
        let (what, key) = (format!("the products from {} on cannot be imported", items[0].0), IdempotencyKey::random());
        let done = context
            .signed_in(&what, async |client| client.call(op::ApplyProductBatch::new(batch.clone())).key(&key).await)
            .await?;
        for failed in &done.failed {
            items.get(failed.index).into_iter().for_each(|(place, _)| progress.skip(*place, &failed.detail));
        }
        sum.added += done.created;
        sum.changed += done.changed;
        counted += done.counted;
        sent += items.len();
        progress.advance(sent, format!("{} added, {} changed of {total}", sum.added, sum.changed));
    }
    let exit = progress.finish();
    if sum.different > 0 {
        print_note("Existing products that differ from the file were not changed; use --update to change them");
    }
    let mut fields = vec![
        ("added", sum.added.to_string()),
        ("changed", sum.changed.to_string()),
        ("different", sum.different.to_string()),
        ("already", sum.already.to_string()),
    ];
    if replace_counts {
        sum.counted = Some(counted);
        fields.push(("counted", counted.to_string()));
    }
    context.output.record(&sum, fields)?;
    Ok(exit)
}

/// The currency of the account's newest product.
async fn usual_currency(context: &Context) -> Result<Option<String>, CommandError> {
    let query = ListOwnProducts::builder().limit(1).consistency(Consistency::Linearizable).build();
    let what = "your products cannot be listed";
    let mut page = context
        .signed_in(what, async |client| client.call(op::ListOwnProducts::new().with_query(query.clone())).await)
        .await?;
    Ok(page.items.pop().map(|product| product.price.currency))
}

/// The account's products and drafts that any of the queries finds, newest first.
async fn own_products(context: &Context, queries: &[ListOwnProducts]) -> Result<Vec<Product>, CommandError> {
    let what = "your products cannot be listed";
    let mut found = Vec::new();
    for mut query in queries.iter().cloned() {
        loop {
            let page = context
                .signed_in(what, async |client| client.call(op::ListOwnProducts::new().with_query(query.clone())).await)
                .await?;
            found.extend(page.items);
            query.cursor = page.next_cursor;
            if query.cursor.is_none() {
                break;
            }
        }
    }
    Ok(ProductPlan::newest_first(found))
}

pub async fn export(context: &Context, ExportProductsArgs { file }: ExportProductsArgs) -> Result<Exit, CommandError> {
    let products = own_products(context, &[ProductPlan::query_for_all()]).await?;
    let text = match context.output.0 {
        options::Format::Json => serde_json::to_string_pretty(&products).expect("the output can be serialized") + "\n",
        options::Format::Table => table(&products),
    };
    match file {
        None => context.output.bytes(text.as_bytes())?,
        Some(file) => {
            // The byte order mark, without which Excel assumes a legacy encoding.
            let mark = if context.output.is_table() { "\u{feff}" } else { "" };
            write(context, &file, [mark, text.as_str()].concat().as_bytes())?;
        }
    }
    Ok(Exit::Ok)
}

/// Writes an export. Asks before it overwrites a file.
pub fn write(context: &Context, file: &Path, bytes: &[u8]) -> Result<(), CommandError> {
    if file.exists() {
        prompt::confirm(context, &format!("Overwrite {}?", file.display()))?;
    }
    std::fs::write(file, bytes).map_err(|error| {
        let what = format!("{} cannot be written", file.display());
        CommandError::new(Exit::Failed, what, error.to_string(), "name another file")
    })
}

const COLUMNS: [&str; 18] = [
    "id",
    "name",
    "description",
    "price",
    "currency",
    "tags",
    "image_url",
    "safety_information",
    "draft",
    "variants",
    "more_image_urls",
    "tax_class",
    "on_shelf",
    "in_drops",
    "units_sold",
    "on_shelf_by_variant",
    "sku",
    "variant_skus",
];

fn table(products: &[Product]) -> String {
    let mut table = csv::Writer::from_writer(Vec::new());
    let rows = products.iter().map(|product| {
        let total = |units: fn(&ShelfCount) -> u64| product.shelf.as_ref().map(|it| it.total(units).to_string());
        [
            product.id.clone(),
            escape_formula(&product.name),
            escape_formula(&product.description),
            product.price.decimal(),
            product.price.currency.clone(),
            escape_formula(&product.tags.join(", ")),
            product.image_url.clone().unwrap_or_default(),
            escape_formula(product.safety_information.as_deref().unwrap_or_default()),
            // An import cannot make a product unlisted, and a draft is as private.
            (!product.is_public()).to_string(),
            escape_formula(&format_variants(&product.new_variants())),
            product.more_image_urls.join("\n"),
            product.tax_class.as_str().to_owned(),
            total(|count| count.on_shelf).unwrap_or_default(),
            total(ShelfCount::in_drops).unwrap_or_default(),
            total(|count| count.sold).unwrap_or_default(),
            escape_formula(&counts_of_variants(product)),
            product.sku.as_deref().map(sku_cell).unwrap_or_default(),
            escape_formula(&skus_of_variants(product)),
        ]
    });
    table.write_record(COLUMNS).expect("writing to memory cannot fail");
    for row in rows {
        table.write_record(row).expect("writing to memory cannot fail");
    }
    String::from_utf8(table.into_inner().expect("writing to memory cannot fail")).expect("the table is UTF-8")
}

/// A line such as `M: 7` for each variant.
fn counts_of_variants(product: &Product) -> String {
    let counts = product.shelf.iter().flat_map(|shelf| &shelf.counts);
    let line = |count: &ShelfCount| Some(format!("{}: {}", count.variant.as_ref()?, count.on_shelf));
    counts.filter_map(line).collect::<Vec<_>>().join("\n")
}

/// A line such as `M: TEE-M` for each variant that has a SKU.
fn skus_of_variants(product: &Product) -> String {
    let line = |variant: &Variant| Some(format!("{}: {}", variant.name, variant.sku.as_ref()?));
    product.variants.iter().filter_map(line).collect::<Vec<_>>().join("\n")
}

/// A spreadsheet would also drop the zeros that a SKU begins with, and the import would drop its own `'`.
fn sku_cell(sku: &str) -> String {
    if sku.starts_with(['0', '\'']) { format!("'{sku}") } else { escape_formula(sku) }
}

/// Prefixes text that a spreadsheet would evaluate as a formula with `'`, which the import removes again.
fn escape_formula(text: &str) -> String {
    let mark = if text.starts_with(['=', '+', '-', '@']) { "'" } else { "" };
    format!("{mark}{text}")
}

#[cfg(test)]
mod tests {
    use livedrop_proto::rest::Money;
    use livedrop_spreadsheets::{ImportFile, PRODUCT_COLUMNS};

    use super::*;

    fn product(id: &str, name: &str, amount: u64) -> Product {
        Product::builder()
            .id(id.to_owned())
            .creator_id("usr_1")
            .name(name.to_owned())
            .description("Two lines,\n\"quoted\"".to_owned())
            .price(Money { amount, currency: "KWD".to_owned() })
            .tags(vec!["home".to_owned(), "tea".to_owned()])
            .retired(false)
            .created_at("2026-11-23T13:18:00.000Z".parse().expect("a time"))
            .build()
    }

    #[test]
    fn released_export_columns_keep_their_position() {
        assert!(table(&[]).starts_with("id,name,description,price,currency,tags,image_url"));
    }

    #[test]
    fn exported_products_are_imported_unchanged() {
        let mut products = [product("prd_1", "=1+1", 18_600), product("prd_2", "Mug; \"glazed\"", 5)];
        products[0].draft = true;
        products[0].safety_information = Some("- Hot.\n- Fragile <3.".to_owned());
        let variant = |name: &str, price| Variant::builder().name(name).maybe_price(price).build();
        products[1].variants = vec![variant("+1, red", None), variant("XL", Some(products[0].price.clone()))];
        products[1].variants[0].image_url = Some("https://a.example/red?v=1".to_owned());
        products[0].sku = Some("007".to_owned());
        products[1].sku = Some("'=MUG".to_owned());
        products[1].variants[0].sku = Some("MUG: red, 1".to_owned());
        products[1].image_url = Some("https://a.example/1".to_owned());
        products[1].more_image_urls = vec!["https://a.example/2".to_owned(), "https://a.example/3,4".to_owned()];
        let text = table(&products);
        let file = ImportFile::read(text.clone().into_bytes(), PRODUCT_COLUMNS).expect("the file is not empty");
        let read =
            file.catalog(None).into_iter().map(|entry| entry.result.unwrap_or_else(|why| panic!("{why} in {text}")));
        for (before, listed) in products.iter().zip(read) {
            assert_eq!(listed.id.as_ref(), Some(&before.id));
            assert_eq!(listed.product.variants, before.new_variants());
            assert_eq!(listed.product.more_image_urls, before.more_image_urls);
            assert_eq!(listed.product.draft, before.draft);
            assert_eq!(listed.product.sku, before.sku);
            assert_eq!(listed.product.safety_information, before.safety_information);
        }
        let options = PlanOptions { update: true, ..PlanOptions::default() };
        assert_eq!(ProductPlan::new(&file.catalog(None), &products, options).already, 2);
    }
}
