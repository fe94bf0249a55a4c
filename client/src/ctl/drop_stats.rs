//! `drop stats`

use livedrop_proto::rest::drops::Item;
use livedrop_proto::rest::operations as op;

use super::context::Context;
use super::drop::UNLIMITED;
use super::error::{CommandError, Exit};
use super::money;

pub async fn show(context: &Context, id: &str) -> Result<Exit, CommandError> {
    let what = format!("the statistics of {id} cannot be shown");
    let stats = context.signed_in(&what, async |client| client.call(op::ReadDetailedStats::new(id)).await).await?;
    let mut fields = vec![("drop", stats.drop_id.clone()), ("paid orders", stats.confirmed_orders.to_string())];
    fields.extend(stats.revenue.iter().map(|sum| ("revenue", money::show(sum))));
    fields.extend(stats.refunded.iter().map(|sum| ("refunded", money::show(sum))));
    for (index, Item { sku, stock, available, held, sold }) in stats.items.iter().enumerate() {
        let available = if *stock == Item::UNLIMITED { UNLIMITED.to_owned() } else { format!("{available} available") };
        let waiting = stats.waiting_per_item.get(index).map(|people| format!(", {people} waiting")).unwrap_or_default();
        fields.push(("item", format!("{sku}: {available}, {held} held, {sold} sold{waiting}")));
    }
    context.output.record(&stats, fields)?;
    Ok(Exit::Ok)
}
