//! Changing the prices and the stock of a drop's items, taking one off sale, and closing its waitlist.

use clap::Args;
use livedrop_proto::rest::drops::{DropStatus, NewItem};
use livedrop_proto::rest::items::{ItemChange, NewDropItem, NewDropItems};
use livedrop_proto::rest::models::{ChangeDrop, Drop};
use livedrop_proto::rest::operations as op;

use super::context::Context;
use super::drop::parse_item;
use super::drop_items::{invalid, sku_and_value, tax_class};
use super::error::{CommandError, Exit};
use super::money;

// The flags of `drop edit` that change single items. Clap would use a doc comment as help text.
#[derive(Debug, Args)]
pub struct ChangeFlags {
    /// The new price of one item, such as vase=340, while none of its units is held; can be repeated
    #[arg(long, value_name = "SKU=AMOUNT")]
    item_price: Vec<String>,
    /// The tax of one item: standard, reduced or untaxed, such as honey=reduced; can be repeated
    #[arg(long, value_name = "SKU=CLASS")]
    item_tax: Vec<String>,
    /// What shipping each unit of one item costs, such as vase=15, or vase= for the drop's rates; can be repeated
    #[arg(long, value_name = "SKU=AMOUNT")]
    item_postage: Vec<String>,
    /// All units of one item, including those that are held or sold, such as L=120; can be repeated
    #[arg(long, value_name = "SKU=UNITS", value_parser = parse_item)]
    item_stock: Vec<NewItem>,
    /// How many of the units that --item-stock adds come from your shelf, such as L=6; can be repeated
    #[arg(long, value_name = "SKU=UNITS", value_parser = parse_item, requires = "item_stock")]
    item_from_shelf: Vec<NewItem>,
    /// Do not correct the prices of the products
    #[arg(long)]
    pub this_drop_only: bool,
    /// Take an item off sale, and its held units unless they are paid; can be repeated
    #[arg(long, value_name = "SKU")]
    off_sale: Vec<String>,
    /// Put an item back on sale, without units that were set aside; can be repeated
    #[arg(long, value_name = "SKU")]
    on_sale: Vec<String>,
    /// Close the waitlist of an item, and tell those on it; can be repeated
    #[arg(long, value_name = "SKU")]
    close_waitlist: Vec<String>,
    /// Let buyers join a closed waitlist again; can be repeated
    #[arg(long, value_name = "SKU")]
    open_waitlist: Vec<String>,
}

impl ChangeFlags {
    pub fn into_changes(self, currency: &str) -> Result<Vec<ItemChange>, CommandError> {
        let mut changes = prices(&self.item_price, currency)?;
        for change in &mut changes {
            change.this_drop_only = self.this_drop_only;
        }

        for typed in &self.item_tax {
            let invalid = |why: String| invalid("--item-tax", "honey=reduced", why);
            let (sku, class) = sku_and_value(typed).map_err(invalid)?;
            change_of(&mut changes, sku.to_owned()).tax_class = Some(tax_class(class).map_err(invalid)?);
        }
        for typed in &self.item_postage {
            let invalid = |why: String| invalid("--item-postage", "vase=15", why);
            let (sku, amount) = sku_and_value(typed).map_err(invalid)?;
            let change = change_of(&mut changes, sku.to_owned());
            change.usual_postage = amount.is_empty();
            change.postage =
                if amount.is_empty() { None } else { Some(money::read(amount, currency).map_err(invalid)?) };
        }

        for NewItem { sku, stock } in self.item_from_shelf {
            change_of(&mut changes, sku).from_shelf = Some(stock);
        }
        for NewItem { sku, stock } in self.item_stock {
            change_of(&mut changes, sku).stock = Some(stock);
        }
        for sku in self.off_sale {
            change_of(&mut changes, sku).on_sale = Some(false);
        }
        for sku in self.on_sale {
            change_of(&mut changes, sku).on_sale = Some(true);
        }
        for sku in self.close_waitlist {
            change_of(&mut changes, sku).waitlist_open = Some(false);
        }
        for sku in self.open_waitlist {
            change_of(&mut changes, sku).waitlist_open = Some(true);
        }
        Ok(changes)
    }
}

/// The change of an item, which is added if there is none. A request names each item once.
fn change_of(changes: &mut Vec<ItemChange>, sku: String) -> &mut ItemChange {
    let position = changes.iter().position(|change| change.sku == sku).unwrap_or(changes.len());
    if position == changes.len() {
        changes.push(ItemChange::builder().sku(sku).build());
    }
    &mut changes[position]
}

/// Reads the values of `--item-price`.
fn prices(typed: &[String], currency: &str) -> Result<Vec<ItemChange>, CommandError> {
    let read = |typed: &String| -> Result<ItemChange, String> {
        let (sku, amount) = sku_and_value(typed)?;
        Ok(ItemChange::builder().sku(sku).price(money::read(amount, currency)?).build())
    };
    let advice = "use the format --item-price vase=340, with the SKU of one of the items";
    let invalid = |why: String| CommandError::new(Exit::Usage, "--item-price is invalid", why, advice);
    typed.iter().map(|typed| read(typed).map_err(invalid)).collect()
}

/// Sends an edit and the changes of items in one request, so that both are made or neither.
pub async fn edit(
    context: &Context,
    what: &str,
    drop: &Drop,
    mut change: ChangeDrop,
    items: Vec<ItemChange>,
) -> Result<Drop, CommandError> {
    let id = &drop.id;
    if !items.is_empty() {
        if change == ChangeDrop::default() {
            return context
                .signed_in(what, async |client| {
                    client
                        .call(op::AddDropItems::new(id, NewDropItems::new(Vec::new()).with_changes(items.clone())))
                        .await
                })
                .await;
        }
        if items.iter().any(|item| item.stock.is_some() || item.on_sale.is_some()) {
            let why = "--item-stock, --off-sale and --on-sale can only be combined with --item-price";
            return Err(CommandError::new(Exit::Usage, what, why, "run the command once for each"));
        }
        if items.iter().any(|item| item.waitlist_open.is_some()) {
            let why = "--close-waitlist and --open-waitlist can only be combined with flags for single items";
            return Err(CommandError::new(Exit::Usage, what, why, "run the command once for each"));
        }
        if items.iter().any(|item| item.usual_postage) {
            let why = "removing the postage of an item can only be combined with flags for single items";
            return Err(CommandError::new(Exit::Usage, what, why, "run the command once for each"));
        }
        // Until then, the items of an edit replace those that the drop has.
        if drop.status == DropStatus::Upcoming {
            let why =
                "before the start, --item-tax, --item-postage and --item-price cannot be combined with other flags";
            return Err(CommandError::new(Exit::Usage, what, why, "run the command once for each"));
        }
        if items.iter().any(|item| item.this_drop_only) {
            change.this_drop_only = Some(true);
        }
        let item = |change: ItemChange| {
            NewDropItem::builder()
                .sku(change.sku)
                .maybe_price(change.price)
                .maybe_postage(change.postage)
                .maybe_tax_class(change.tax_class)
                .build()
        };
        change.items = Some(items.into_iter().map(item).collect());
    }
    context.signed_in(what, async |client| client.call(op::EditDrop::new(id, change.clone())).await).await
}
