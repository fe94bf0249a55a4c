//! Correcting the prices of a drop's items, and taking an item of a timed edition off sale.

use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::items::{ItemChange, NewDropItem};
use livedrop_proto::rest::models::{ChangeDrop, Drop};

use super::context::Context;
use super::error::{CommandError, Exit};
use super::money;

/// Reads the values of `--item-price`.
pub fn prices(typed: &[String], currency: &str) -> Result<Vec<ItemChange>, CommandError> {
    let read = |typed: &String| -> Result<ItemChange, String> {
        let (sku, amount) = typed.rsplit_once('=').ok_or_else(|| format!("`{typed}` has no `=`"))?;
        Ok(ItemChange::builder().sku(sku).price(money::read(amount, currency)?).build())
    };
    let advice = "use the format --item-price vase=340, with the SKU of one of the items";
    let invalid = |why: String| CommandError::new(Exit::Usage, "--item-price is invalid", why, advice);
    typed.iter().map(|typed| read(typed).map_err(invalid)).collect()
}

/// Sends an edit and new prices in one request, so that both are made or neither.
pub async fn edit(
    context: &Context,
    what: &str,
    drop: &Drop,
    mut change: ChangeDrop,
    prices: Vec<ItemChange>,
) -> Result<Drop, CommandError> {
    let id = &drop.id;
    if !prices.is_empty() {
        if change == ChangeDrop::default() {
            return context
                .signed_in(what, async |client| client.sales().change_drop_items(id, prices.clone()).await)
                .await;
        }
        // Until then, the items of an edit replace those that the drop has.
        if drop.status == DropStatus::Upcoming {
            let why = "before the start, --item-price cannot be combined with other flags";
            return Err(CommandError::new(Exit::Usage, what, why, "run the command once for each"));
        }
        let item = |change: ItemChange| NewDropItem::builder().sku(change.sku).maybe_price(change.price).build();
        change.drop_items = Some(prices.into_iter().map(item).collect());
    }
    context.signed_in(what, async |client| client.sales().edit_drop(id, &change).await).await
}

/// `drop restock` and `drop withdraw` without a quantity.
pub async fn set_on_sale(
    context: &Context,
    id: &str,
    sku: Option<String>,
    on_sale: bool,
) -> Result<Drop, CommandError> {
    let what = format!("the units of {id} cannot be changed");
    let drop = context.public(&what, async |client| client.sales().drop(id, None).await).await?.body;
    if !drop.is_timed_edition() {
        return Err(CommandError::new(Exit::Usage, what, "it is not a timed edition", "add --quantity"));
    }
    let sku = match (sku, &drop.items[..]) {
        (Some(sku), _) => sku,
        (None, [only]) => only.sku.clone(),
        (None, _) => return Err(CommandError::new(Exit::Usage, what, "it has several items", "add --sku")),
    };
    let changes = vec![ItemChange::builder().sku(sku).on_sale(on_sale).build()];
    context.signed_in(&what, async |client| client.sales().change_drop_items(id, changes.clone()).await).await
}
