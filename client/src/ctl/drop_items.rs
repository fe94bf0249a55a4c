//! The items of a drop in flags, in files and in output.

use std::path::{Path, PathBuf};

use clap::Args;
use livedrop_proto::input::parse_count;
use livedrop_proto::rest::drops::NewItem;
use livedrop_proto::rest::items::{ItemDetails, NewDropItem};
use livedrop_proto::rest::models::Drop;

use super::context::Context;
use super::drop::parse_item;
use super::error::{CommandError, Exit};
use super::{money, text_file};

/// The columns of a file of items, named as in the API.
const COLUMNS: [&str; 7] = ["sku", "stock", "product_id", "price", "variant", "picture_id", "product_limit"];

// Clap would use a doc comment as help text.
#[derive(Debug, Args)]
pub struct ItemFlags {
    /// An item and its units; can be repeated
    #[arg(long = "item", value_name = "SKU=UNITS", value_parser = parse_item)]
    items: Vec<NewItem>,
    /// A CSV file of items, with the columns sku and stock, and optionally product_id, price, variant, picture_id and
    /// product_limit
    #[arg(long, value_name = "FILE", conflicts_with = "items")]
    items_file: Option<PathBuf>,
    /// The product of one item; can be repeated [default: the drop's]
    #[arg(long, value_name = "SKU=ID")]
    item_product: Vec<String>,
    /// The price of one item, such as XL=54.99; can be repeated [default: its product's]
    #[arg(long, value_name = "SKU=AMOUNT")]
    item_price: Vec<String>,
}

impl ItemFlags {
    /// Whether [`into_items`](Self::into_items) needs the currency.
    pub fn may_have_prices(&self) -> bool {
        self.items_file.is_some() || !self.item_price.is_empty()
    }

    /// `skus` are the items of a timed edition. `None` without any item.
    pub fn into_items(self, skus: Vec<String>, currency: &str) -> Result<Option<Vec<NewDropItem>>, CommandError> {
        let mut items: Vec<NewDropItem> = match &self.items_file {
            Some(path) => read_file(path, currency)?,
            None => self.items.into_iter().map(NewDropItem::from).collect(),
        };
        items.extend(skus.into_iter().map(|sku| NewDropItem::builder().sku(sku).build()));
        for typed in &self.item_product {
            let (item, id) = named(&mut items, typed).map_err(|why| invalid("--item-product", "mug=prd_…", why))?;
            item.product_id = Some(id.to_owned());
        }
        for typed in &self.item_price {
            let invalid = |why: String| invalid("--item-price", "XL=54.99", why);
            let (item, amount) = named(&mut items, typed).map_err(invalid)?;
            item.price = Some(money::read(amount, currency).map_err(invalid)?);
        }
        Ok(Some(items).filter(|items| !items.is_empty()))
    }
}

/// The item that `SKU=VALUE` names, and the value.
fn named<'a>(items: &'a mut [NewDropItem], typed: &'a str) -> Result<(&'a mut NewDropItem, &'a str), String> {
    let (sku, value) = typed.rsplit_once('=').ok_or_else(|| format!("`{typed}` has no `=`"))?;
    let item = items.iter_mut().find(|item| item.sku == sku).ok_or_else(|| format!("there is no item `{sku}`"))?;
    Ok((item, value))
}

fn invalid(flag: &str, example: &str, why: String) -> CommandError {
    let advice = format!("use the format {flag} {example}, with the SKU of one of the items");
    CommandError::new(Exit::Usage, format!("{flag} is invalid"), why, advice)
}

fn read_file(path: &Path, currency: &str) -> Result<Vec<NewDropItem>, CommandError> {
    text_file::read(path).and_then(|text| parse_table(&text, currency)).map_err(|why| {
        let advice = format!("name a CSV file whose header has some of these columns: {}", COLUMNS.join(", "));
        CommandError::new(Exit::Usage, format!("{} cannot be read", path.display()), why, advice)
    })
}

fn parse_table(text: &str, currency: &str) -> Result<Vec<NewDropItem>, String> {
    // Spreadsheets write semicolons where the comma is the decimal separator.
    let header = text.lines().next().unwrap_or_default().as_bytes();
    let delimiter = [b';', b'\t'].into_iter().find(|byte| header.contains(byte)).unwrap_or(b',');
    let mut reader = csv::ReaderBuilder::new().delimiter(delimiter).trim(csv::Trim::All).from_reader(text.as_bytes());
    let names: Vec<String> = reader.headers().map_err(|why| why.to_string())?.iter().map(str::to_lowercase).collect();
    for (at, name) in names.iter().enumerate() {
        // Ignoring a misspelled `price` would sell the items at another one.
        if !COLUMNS.contains(&name.as_str()) || names[..at].contains(name) {
            return Err(format!("the column `{name}` is unknown, or there twice"));
        }
    }
    let mut items = Vec::new();
    for row in reader.records() {
        let row = row.map_err(|why| why.to_string())?;
        if row.iter().any(|cell| !cell.is_empty()) {
            let cell =
                |column: &str| row.get(names.iter().position(|name| name == column)?).filter(|it| !it.is_empty());
            let line = row.position().map_or(0, csv::Position::line);
            items.push(parse_row(COLUMNS.map(cell), currency).map_err(|why| format!("line {line}: {why}"))?);
        }
    }
    if items.is_empty() { Err("it has no items".to_owned()) } else { Ok(items) }
}

/// `cells` are in the order of [`COLUMNS`].
fn parse_row(cells: [Option<&str>; 7], currency: &str) -> Result<NewDropItem, String> {
    let [sku, stock, product_id, price, variant, picture_id, limit] = cells;
    let count = |cell: Option<&str>| cell.map(parse_count).transpose().map_err(|why| why.to_string());
    let limit = count(limit)?.map(u32::try_from).transpose().map_err(|_| "product_limit is too large")?;
    Ok(NewDropItem::builder()
        .sku(sku.ok_or("it has no sku")?)
        .maybe_stock(count(stock)?)
        .maybe_product_id(product_id)
        .maybe_price(price.map(|typed| money::read(typed, currency)).transpose()?)
        .maybe_variant(variant)
        .maybe_picture_id(picture_id)
        .maybe_product_limit(limit)
        .build())
}

#[derive(Debug, Args)]
pub struct AddItemsArgs {
    id: String,
    #[command(flatten)]
    items: ItemFlags,
    /// An item of a timed edition; can be repeated
    #[arg(long = "sku", value_name = "SKU", conflicts_with_all = ["items", "items_file"])]
    skus: Vec<String>,
}

/// `drop add-items`
pub async fn add(context: &Context, AddItemsArgs { id, items, skus }: AddItemsArgs) -> Result<Drop, CommandError> {
    let what = format!("items cannot be added to {id}");
    let drop = context.public(&what, async |client| client.sales().drop(&id, None).await).await?.body;
    let Some(items) = items.into_items(skus, &drop.product.price.currency)? else {
        return Err(CommandError::new(Exit::Usage, what, "no item is named", "add --item, --sku or --items-file"));
    };
    context.signed_in(&what, async |client| client.sales().add_drop_items(&id, items.clone()).await).await
}

/// What an item sells, to follow its counts.
pub fn describe(item: &ItemDetails) -> String {
    let variant = item.variant.as_ref().map(|variant| format!(", {variant}")).unwrap_or_default();
    let limit = item.product_limit.map(|limit| format!(", {limit} per customer")).unwrap_or_default();
    let state = if item.taken_down { ", taken down" } else { "" };
    format!("; {}{variant} ({}) for {}{limit}{state}", item.name, item.product_id, money::show(&item.price))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_table_is_read_as_a_spreadsheet_writes_it() {
        let items = parse_table("SKU;Price;stock\r\nmug;64,50;1\r\n;;\r\ncup;;2\r\n", "EUR").expect("two items");
        let read: Vec<_> = items.iter().map(|it| (it.price.as_ref().map(|price| price.amount), it.stock)).collect();
        assert_eq!(read, [(Some(6_450), Some(1)), (None, Some(2))]);
    }

    #[test]
    fn a_flaw_of_a_table_is_named() {
        for (table, why) in [
            ("sku,prise\nmug,5\n", "`prise`"),
            ("sku,price,price\nmug,5,6\n", "`price`"),
            ("sku,price\nmug,5\ncup,much\n", "line 3"),
            ("sku,stock\n,5\n", "no sku"),
            ("sku,stock\n", "no items"),
        ] {
            let error = parse_table(table, "EUR").expect_err("it is flawed");
            assert!(error.contains(why), "{why} in {error}");
        }
    }
}
