//! The items of a drop in flags, in files and in output.

use std::path::{Path, PathBuf};

use clap::Args;
use livedrop_proto::input::parse_count;
use livedrop_proto::rest::drops::NewItem;
use livedrop_proto::rest::items::{ItemDetails, NewDropItem, NewDropItems, TaxClass};
use livedrop_proto::rest::operations as op;
use livedrop_spreadsheets::{Defaults, ListKind};

use super::context::Context;
use super::drop::parse_item;
use super::error::{CommandError, Exit};
use super::list_file::{self, ListArgs};
use super::money;
use super::output::print_note;

// Clap would use a doc comment as help text.
#[derive(Debug, Args)]
pub struct ItemFlags {
    /// An item and its units; can be repeated
    #[arg(long = "item", value_name = "SKU=UNITS", value_parser = parse_item)]
    items: Vec<NewItem>,
    /// A CSV or JSON file of items, with the columns sku and stock, and optionally product_id, price, variant, picture_id,
    /// product_limit, postage and tax_class
    #[arg(long, value_name = "FILE", conflicts_with = "items")]
    items_file: Option<PathBuf>,
    /// How many units of one item come from your shelf, such as L=6; the others are new; can be repeated
    /// [default: as many as the shelf has]
    #[arg(long, value_name = "SKU=UNITS")]
    item_from_shelf: Vec<String>,
    /// Take what the shelf lacks of --item-from-shelf out of your other open drops
    #[arg(long, requires = "item_from_shelf")]
    take_over: bool,
    /// As --take-over, but the units keep selling there until this drop first takes picks or orders
    #[arg(long, requires = "item_from_shelf", conflicts_with = "take_over")]
    take_over_at_opening: bool,
    /// A download without a limit; can be repeated
    #[arg(long, value_name = "SKU")]
    download: Vec<String>,
    /// The product of one item; can be repeated [default: the drop's]
    #[arg(long, value_name = "SKU=ID")]
    item_product: Vec<String>,
    /// The price of one item, such as XL=54.99; can be repeated [default: its variant's, or else its product's]
    #[arg(long, value_name = "SKU=AMOUNT")]
    item_price: Vec<String>,
    /// What shipping each unit of one item costs, such as vase=15, bread=none if it is not shipped, or pattern=download if it
    /// is not picked up either; can be repeated [default: the drop's rates]
    #[arg(long, value_name = "SKU=AMOUNT")]
    item_postage: Vec<String>,
    /// The tax of one item: standard, reduced or untaxed, such as honey=reduced; can be repeated [default: its product's]
    #[arg(long, value_name = "SKU=CLASS")]
    item_tax: Vec<String>,
    #[command(flatten)]
    reading: ListArgs,
}

impl ItemFlags {
    /// Whether [`into_items`](Self::into_items) needs the currency.
    pub fn may_have_prices(&self) -> bool {
        self.items_file.is_some() || !self.item_price.is_empty() || !self.item_postage.is_empty()
    }

    /// The file that is only to be shown, with `--dry-run`.
    pub fn file_to_preview(&self) -> Result<Option<&Path>, CommandError> {
        if self.items_file.is_none() && self.reading.is_any_given() {
            let why = "--dry-run, --column, --sheet and --encoding are about a file of items";
            return Err(CommandError::new(Exit::Usage, "nothing was changed", why, "add --items-file"));
        }
        Ok(self.items_file.as_deref().filter(|_| self.reading.dry_run))
    }

    pub fn preview(&self, context: &Context, path: &Path, currency: &str) -> Result<Exit, CommandError> {
        let list = list_file::open(path, &self.reading, ListKind::Items)?;
        list_file::dry_run(context, &list, ListKind::Items, Defaults::currency(Some(currency)))
    }

    /// `skus` are the items of a timed edition. `None` without any item.
    pub fn into_items(self, skus: Vec<String>, currency: &str) -> Result<Option<Vec<NewDropItem>>, CommandError> {
        let mut items: Vec<NewDropItem> = match &self.items_file {
            Some(path) => read_file(path, &self.reading, currency)?,
            None => self.items.into_iter().map(NewDropItem::from).collect(),
        };
        items.extend(skus.into_iter().map(|sku| NewDropItem::builder().sku(sku).build()));
        items.extend(self.download.into_iter().map(|sku| NewDropItem::builder().sku(sku).download(true).build()));
        for typed in &self.item_product {
            let (item, id) = named(&mut items, typed).map_err(|why| invalid("--item-product", "mug=prd_…", why))?;
            item.product_id = Some(id.to_owned());
        }
        for typed in &self.item_from_shelf {
            let invalid = |why: String| invalid("--item-from-shelf", "L=6", why);
            let (item, units) = named(&mut items, typed).map_err(invalid)?;
            item.from_shelf = Some(parse_count(units).map_err(|why| invalid(why.to_string()))?);
            item.take_over = self.take_over;
            item.take_over_at_opening = self.take_over_at_opening;
        }
        for typed in &self.item_price {
            let invalid = |why: String| invalid("--item-price", "XL=54.99", why);
            let (item, amount) = named(&mut items, typed).map_err(invalid)?;
            item.price = Some(money::read(amount, currency).map_err(invalid)?);
        }
        for typed in &self.item_postage {
            let invalid = |why: String| invalid("--item-postage", "vase=15", why);
            let (item, amount) = named(&mut items, typed).map_err(invalid)?;
            item.download = amount.eq_ignore_ascii_case("download");
            item.no_shipping = item.download || amount.eq_ignore_ascii_case("none");
            item.postage = if item.no_shipping { None } else { Some(money::read(amount, currency).map_err(invalid)?) };
        }
        for typed in &self.item_tax {
            let invalid = |why: String| invalid("--item-tax", "honey=reduced", why);
            let (item, class) = named(&mut items, typed).map_err(invalid)?;
            item.tax_class = Some(tax_class(class).map_err(invalid)?);
        }
        Ok(Some(items).filter(|items| !items.is_empty()))
    }
}

/// The item that `SKU=VALUE` names, and the value.
fn named<'a>(items: &'a mut [NewDropItem], typed: &'a str) -> Result<(&'a mut NewDropItem, &'a str), String> {
    let (sku, value) = sku_and_value(typed)?;
    let item = items.iter_mut().find(|item| item.sku == sku).ok_or_else(|| format!("there is no item `{sku}`"))?;
    Ok((item, value))
}

pub fn sku_and_value(typed: &str) -> Result<(&str, &str), String> {
    typed.rsplit_once('=').ok_or_else(|| format!("`{typed}` has no `=`"))
}

pub fn tax_class(typed: &str) -> Result<TaxClass, String> {
    TaxClass::named(typed).ok_or_else(|| format!("`{typed}` is not standard, reduced or untaxed"))
}

pub fn invalid(flag: &str, example: &str, why: String) -> CommandError {
    let advice = format!("use the format {flag} {example}, with the SKU of one of the items");
    CommandError::new(Exit::Usage, format!("{flag} is invalid"), why, advice)
}

/// All items of a file, or an error: a drop that lacks some would open all the same.
fn read_file(path: &Path, reading: &ListArgs, currency: &str) -> Result<Vec<NewDropItem>, CommandError> {
    let mut items = Vec::new();
    let mut invalid_rows = 0;
    for entry in list_file::open(path, reading, ListKind::Items)?.drop_items(currency) {
        match entry.result {
            Ok(item) => items.push(item),
            Err(why) if why.is_deliberate_skip() => print_note(&format!("{}: skipped: {why}", entry.location)),
            Err(why) => {
                print_note(&format!("{}: {why}", entry.location));
                invalid_rows += 1;
            }
        }
    }
    let why = match invalid_rows {
        0 if !items.is_empty() => return Ok(items),
        0 => "it has no items".to_owned(),
        1 => "a row is invalid".to_owned(),
        _ => format!("{invalid_rows} rows are invalid"),
    };
    let advice = "correct the file; --dry-run shows how it is read";
    Err(CommandError::new(
        Exit::Usage,
        format!("{} was not used, and nothing was changed", path.display()),
        why,
        advice,
    ))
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
pub async fn add(context: &Context, AddItemsArgs { id, items, skus }: AddItemsArgs) -> Result<Exit, CommandError> {
    let what = format!("items cannot be added to {id}");
    let drop = context.public(&what, async |client| client.call(op::ReadDrop::new(&id)).await).await?;
    if let Some(path) = items.file_to_preview()? {
        return items.preview(context, path, &drop.product.price.currency);
    }
    let Some(items) = items.into_items(skus, &drop.product.price.currency)? else {
        return Err(CommandError::new(Exit::Usage, what, "no item is named", "add --item, --sku or --items-file"));
    };
    let drop = context
        .signed_in(&what, async |client| {
            client.call(op::AddDropItems::new(&id, NewDropItems::new(items.clone()))).await
        })
        .await?;
    super::drop::show(context, &drop)?;
    Ok(Exit::Ok)
}

/// What an item sells, to follow its counts.
pub fn describe(item: &ItemDetails) -> String {
    let variant = item.variant.as_ref().map(|variant| format!(", {variant}")).unwrap_or_default();
    let limit = item.product_limit.map(|limit| format!(", {limit} per customer")).unwrap_or_default();
    let shipping = match &item.postage {
        Some(postage) => format!(", shipping {}", money::show(postage)),
        None if item.no_shipping => ", no shipping".to_owned(),
        None => String::new(),
    };
    let tax =
        if item.tax_class.is_standard() { String::new() } else { format!(", tax class {}", item.tax_class.as_str()) };
    let state = if item.taken_down { ", taken down" } else { "" };
    format!(
        "; {}{variant} ({}) for {}{shipping}{tax}{limit}{state}",
        item.name,
        item.product_id,
        money::show(&item.price)
    )
}
