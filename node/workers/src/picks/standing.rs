//! Where a buyer stands, for mails, pushes and the page behind their links. The words are those of [`Statement`]; this
//! module only reads its facts from the state.

use livedrop_domain::catalogue::products;
use livedrop_domain::notifying::messaging;
use livedrop_domain::selling::drops::{self, Drop};
use livedrop_domain::selling::orders::Order;
use livedrop_domain::{AccountId, FatalError, Timestamp, View};
use livedrop_pages_interface::engine::Picks;
use livedrop_pages_interface::statement::{PickedItem, Sale, SaleKind, Statement};
use livedrop_serializers::format;
use livedrop_translations::{TimeStyle, Value, t};

use super::{Lookup, Ranks, RoomPositions, is_settled, offer_of};
use crate::links;
use crate::wording::{instant, variant_label};

/// The statement for a buyer, in the current language. `None` if they have neither a place nor a result.
pub fn statement(
    view: &dyn View,
    drop: &Drop,
    buyer: AccountId,
    now: Timestamp,
) -> Result<Option<Statement>, FatalError> {
    let Some(picks) = read_picks(view, drop, buyer)? else { return Ok(None) };
    if drops::is_taken_down(view, drop)? {
        return Ok(Some(Statement::taken_down()));
    }
    Ok(Statement::new(&read_sale(view, drop, buyer, &picks, now)?, &picks))
}

/// The statement about one offer. It need not be the buyer's latest, and it does not wait for the remaining rounds of a
/// waiting room, because the time to pay is running.
pub fn statement_of_offer(
    view: &dyn View,
    drop: &Drop,
    order: &Order,
    now: Timestamp,
) -> Result<Option<Statement>, FatalError> {
    let offer = Some(offer_of(order));
    let picks = match read_picks(view, drop, order.buyer_id)? {
        Some(picks) => Picks { offer, ..picks },
        None => Picks { picks: Vec::new(), up_to: 0, version: 0, is_pending: false, is_entrant: false, offer },
    };
    let sale = Sale { is_settled: true, ..read_sale(view, drop, order.buyer_id, &picks, now)? };
    Ok(Statement::new(&sale, &picks))
}

fn read_picks(view: &dyn View, drop: &Drop, buyer: AccountId) -> Result<Option<Picks>, FatalError> {
    let keys = if drop.has_entrants() { messaging::keys(view)? } else { None };
    let positions = RoomPositions::default();
    let lookup = Lookup {
        drop_id: drop.id,
        account_id: buyer,
        alias: keys.map(|keys| links::alias(&keys, drop.id, buyer)),
        ranks: Ranks::read(view, drop, &positions, 0)?,
    };
    lookup.read(view)
}

fn read_sale(
    view: &dyn View,
    drop: &Drop,
    buyer: AccountId,
    picks: &Picks,
    now: Timestamp,
) -> Result<Sale, FatalError> {
    let stock = drops::expected_stock(view, drop)?;
    let mut items = Vec::new();
    for index in picks.picks.iter().map(|pick| pick.item) {
        let Some(item) = stock.0.get(index) else { continue };
        let (product_id, price) = drop.product_and_price(index);
        let is_taken_down = drops::is_item_taken_down(view, drop, index)?;
        let name = match products::get(view, product_id)? {
            Some(product) if !is_taken_down => variant_label(&product.name, drop.variant_name(&item.sku)),
            _ => t("item-unavailable").to_owned(),
        };
        items.push(PickedItem {
            index,
            sku: item.sku.clone(),
            name: name.into(),
            price: format::money(price),
            stock: item.stock,
            held: item.held,
            sold: item.sold,
            is_withdrawn: is_taken_down || item.stock == 0,
            lacks_pickup_time: drop.lacks_pickup_time(index, now),
        });
    }

    let kind = if drop.has_room() {
        SaleKind::Room
    } else if drop.draw.is_some() {
        SaleKind::Draw
    } else {
        SaleKind::FirstCome
    };
    let leftovers_until = drops::leftovers_until(view, drop, buyer)?;
    Ok(Sale {
        kind,
        status: format::drop_status_shape(drop.status()),
        is_settled: is_settled(view, drop)?,
        has_items: drop.has_cart() || !drop.item_terms().is_empty(),
        entrants_first_until: leftovers_until.map(|until| time_with_zone(until, drop)),
        items,
    })
}

/// The zone has no brackets, because the sentence puts the time into a pair of its own.
fn time_with_zone(at: Timestamp, drop: &Drop) -> Value {
    let (zone, place) = format::time_zone(drop);
    format!("{} {place}", livedrop_translations::time(&instant(at).to_zoned_datetime(zone), TimeStyle::Long)).into()
}
