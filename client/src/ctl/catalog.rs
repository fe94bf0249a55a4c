//! `product import` and `product export`: a creator's products as a file.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use clap::Args;
use livedrop_proto::input::file::{Entry, ListedProduct, PRODUCT_COLUMNS};
use livedrop_proto::input::{is_control, single_line};
use livedrop_proto::rest::models::{ChangeProduct, NewProduct, Product};
use livedrop_proto::rest::products::ListProducts;
use livedrop_proto::rest::{Consistency, List};
use serde::Serialize;

use super::batches::{self, EncodingArgs, Progress};
use super::context::Context;
use super::error::{CommandError, Exit};
use super::output::print_note;
use super::{options, prompt};
use crate::{Client, Error};

#[derive(Debug, Args)]
pub struct ImportProductsArgs {
    /// CSV or JSON as exported by this command, by spreadsheets or by other shops; - is standard input
    file: PathBuf,
    #[command(flatten)]
    encoding: EncodingArgs,
    /// The ISO 4217 currency of prices without one
    #[arg(long, value_name = "CODE")]
    currency: Option<String>,
    /// Also update existing products; without this they are left unchanged
    #[arg(long)]
    update: bool,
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
}

pub async fn import(
    context: &Context,
    ImportProductsArgs { file, encoding, currency, update }: ImportProductsArgs,
) -> Result<Exit, CommandError> {
    let list = batches::open(&file, &encoding, PRODUCT_COLUMNS)?;
    if currency.is_none() && !list.names_currencies() {
        let why = "the file does not name a currency";
        let advice = "add --currency, for example --currency EUR";
        return Err(CommandError::new(Exit::Usage, "the prices cannot be read", why, advice));
    }
    let entries = list.products(currency.as_deref());
    let mut existing = ExistingProducts::read(context, &entries).await?;
    let (progress, mut sum) = (Progress::new(list.total_length()), ImportSummary::default());
    for Entry { location: place, position: read, result: what } in entries {
        let done = match what {
            Ok(listed) => existing.import(context, listed, update, &mut sum).await?,
            Err(why) => Err(why.to_string()),
        };
        if let Err(why) = done {
            progress.skip(place, &why);
        }
        progress.advance(read, format!("{} added, {} already", sum.added, sum.already));
    }
    let exit = progress.finish();
    if sum.different > 0 {
        print_note("Existing products that differ from the file were not changed; use --update to change them");
    }
    let fields = vec![
        ("added", sum.added.to_string()),
        ("changed", sum.changed.to_string()),
        ("different", sum.different.to_string()),
        ("already", sum.already.to_string()),
    ];
    context.output.record(&sum, fields)?;
    Ok(exit)
}

/// The existing products that are not matched yet, oldest first.
struct ExistingProducts {
    known: Vec<Product>,
    /// Ids in the file: those products are matched by id only.
    named: BTreeSet<String>,
}

impl ExistingProducts {
    async fn read(context: &Context, entries: &[Entry<ListedProduct>]) -> Result<Self, CommandError> {
        let mut known = own_products(context).await?;
        known.reverse();
        let named = entries.iter().filter_map(|entry| entry.result.as_ref().ok()?.id.clone()).collect();
        Ok(ExistingProducts { known, named })
    }

    /// Takes the existing product that an entry of the file matches: by id, else the first with the same name.
    #[allow(deprecated, reason = "the released `ListedProduct` contains a `CreateProduct`")]
    fn take(&mut self, listed: &ListedProduct) -> Option<Product> {
        let by_id = self.known.iter().position(|product| Some(&product.id) == listed.id.as_ref());
        // An earlier version may have imported the name with its line breaks.
        let is_same = |name: &str| {
            name == listed.product.name || name.contains(is_control) && single_line(name) == listed.product.name
        };
        let of_name = |product: &Product| is_same(&product.name) && !self.named.contains(&product.id);
        Some(self.known.remove(by_id.or_else(|| self.known.iter().position(of_name))?))
    }

    /// Creates, updates or skips a product. The inner error is the reason why an entry is skipped.
    async fn import(
        &mut self,
        context: &Context,
        listed: ListedProduct,
        update: bool,
        sum: &mut ImportSummary,
    ) -> Result<Result<(), String>, CommandError> {
        let product = NewProduct::from(listed.product.clone());
        let what = format!("the product {} cannot be imported", product.name);
        let Some(before) = self.take(&listed) else {
            if let Some(id) = &listed.id
                && is_retired(context, id).await?
            {
                return Ok(Err(format!("{id} is retired")));
            }
            let created = context.signed_in(&what, async |client| client.sales().create_product(&product).await).await;
            return field_errors_or(created.map(|_| sum.added += 1));
        };
        let edit = difference(&before, product);
        if edit == ChangeProduct::default() {
            sum.already += 1;
            return Ok(Ok(()));
        }
        if !update {
            sum.different += 1;
            return Ok(Ok(()));
        }
        let change = async |client: Client| {
            let etag = client.sales().product(&before.id).await?.etag.unwrap_or_default();
            client.sales().edit_product(&before.id, &etag, &edit).await
        };
        field_errors_or(context.signed_in(&what, change).await.map(|_| sum.changed += 1))
    }
}

/// Validation errors affect one product and do not stop the import.
fn field_errors_or(done: Result<(), CommandError>) -> Result<Result<(), String>, CommandError> {
    match done {
        Ok(()) => Ok(Ok(())),
        Err(CommandError::Report(report)) if !report.errors.is_empty() => {
            let each =
                report.errors.iter().map(|error| format!("{} {}", error.pointer.trim_matches('/'), error.detail));
            Ok(Err(each.collect::<Vec<_>>().join("; ")))
        }
        Err(stop) => Err(stop),
    }
}

/// The changes that the file makes to a product. Empty fields change nothing.
fn difference(before: &Product, listed: NewProduct) -> ChangeProduct {
    let NewProduct { name, description, image_url, price, tags, .. } = listed;
    ChangeProduct::builder()
        .maybe_description(Some(description).filter(|new| !new.is_empty() && *new != before.description))
        .maybe_image_url(image_url.filter(|new| Some(new) != before.image_url.as_ref()))
        .maybe_price(Some(price).filter(|new| *new != before.price))
        // Compared as the text of a table cell.
        .maybe_tags(Some(tags).filter(|new| !new.is_empty() && new.join(", ") != before.tags.join(", ")))
        .maybe_name(Some(name).filter(|new| *new != before.name))
        .build()
}

async fn is_retired(context: &Context, id: &str) -> Result<bool, CommandError> {
    let find = async |client: Client| match client.sales().product(id).await {
        Ok(found) => Ok(found.body.retired),
        Err(Error::Refused(refusal)) if refusal.status == 404 => Ok(false),
        Err(error) => Err(error),
    };
    context.signed_in(&format!("the product {id} cannot be read"), find).await
}

/// All products of the account, newest first.
async fn own_products(context: &Context) -> Result<Vec<Product>, CommandError> {
    let what = "your products cannot be listed";
    let account = context.signed_in(what, async |client| client.me().await).await?;
    let mut all = Vec::new();
    let mut query = ListProducts {
        creator_id: Some(account.id),
        limit: Some(100),
        consistency: Some(Consistency::Linearizable),
        ..ListProducts::default()
    };
    loop {
        let List { items, next_cursor, .. } =
            context.signed_in(what, async |client| client.sales().products(&query).await).await?;
        all.extend(items);
        match next_cursor {
            Some(_) => query.cursor = next_cursor,
            None => return Ok(all),
        }
    }
}

pub async fn export(context: &Context, ExportProductsArgs { file }: ExportProductsArgs) -> Result<Exit, CommandError> {
    let products = own_products(context).await?;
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

const COLUMNS: [&str; 7] = ["id", "name", "description", "price", "currency", "tags", "image_url"];

fn table(products: &[Product]) -> String {
    let mut table = csv::Writer::from_writer(Vec::new());
    let rows = products.iter().map(|product| {
        [
            product.id.clone(),
            escape_formula(&product.name),
            escape_formula(&product.description),
            product.price.decimal(),
            product.price.currency.clone(),
            escape_formula(&product.tags.join(", ")),
            product.image_url.clone().unwrap_or_default(),
        ]
    });
    table.write_record(COLUMNS).expect("writing to memory cannot fail");
    for row in rows {
        table.write_record(row).expect("writing to memory cannot fail");
    }
    String::from_utf8(table.into_inner().expect("writing to memory cannot fail")).expect("the table is UTF-8")
}

/// Prefixes text that a spreadsheet would evaluate as a formula with `'`, which the import removes again.
fn escape_formula(text: &str) -> String {
    let mark = if text.starts_with(['=', '+', '-', '@']) { "'" } else { "" };
    format!("{mark}{text}")
}

#[cfg(test)]
mod tests {
    use livedrop_proto::input::file::ImportFile;
    use livedrop_proto::rest::Money;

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
            .created_at("2026-11-23T13:18:00.000Z")
            .build()
    }

    #[test]
    fn released_export_columns_keep_their_position() {
        assert!(table(&[]).starts_with("id,name,description,price,currency,tags,image_url"));
    }

    #[test]
    fn exported_products_are_imported_unchanged() {
        let products = [product("prd_1", "=1+1", 18_600), product("prd_2", "Mug; \"glazed\"", 5)];
        let text = table(&products);
        let file = ImportFile::read(text.clone().into_bytes(), PRODUCT_COLUMNS).expect("the file is not empty");
        let read =
            file.products(None).into_iter().map(|entry| entry.result.unwrap_or_else(|why| panic!("{why} in {text}")));
        for (before, listed) in products.iter().zip(read) {
            assert_eq!(listed.id.as_ref(), Some(&before.id));
            assert_eq!(difference(before, listed.product.into()), ChangeProduct::default());
        }
    }

    #[test]
    #[allow(deprecated)]
    fn products_are_matched_by_id_then_once_by_name() {
        let known = vec![product("prd_1", "Mug", 1), product("prd_2", "Mug", 1), product("prd_3", "Map", 1)];
        let mut existing = ExistingProducts { known, named: BTreeSet::from(["prd_1".to_owned()]) };
        let mut take = |id: Option<&str>, name: &str| {
            let Product { name, description, image_url, price, tags, .. } = product("", name, 1);
            let product = livedrop_proto::rest::products::CreateProduct { name, description, image_url, price, tags };
            existing.take(&ListedProduct { id: id.map(str::to_owned), product }).map(|product| product.id)
        };
        assert_eq!(take(None, "Mug").as_deref(), Some("prd_2"));
        assert_eq!(take(None, "Mug"), None);
        assert_eq!(take(Some("prd_1"), "Cup").as_deref(), Some("prd_1"));
        assert_eq!(take(Some("prd_elsewhere"), "Map").as_deref(), Some("prd_3"));
    }
}
