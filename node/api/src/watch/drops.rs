//! The drops that are busy now, and their openings.

use std::cmp::Reverse;
use std::collections::HashMap;

use livedrop_consensus::backend::read_state;
use livedrop_domain::catalogue::products;
use livedrop_domain::people::accounts;
use livedrop_domain::selling::drops;
use livedrop_domain::{DropId, FatalError, Timestamp, View};
use livedrop_proto::rest::now::{BusyDrop, NowEvent};
use livedrop_telemetry::figures::DROPS_MAX;
use livedrop_workers::wording::drop_name;

use super::nodes::Node;
use super::sales::Counts;
use super::timeline::Timeline;
use crate::AppState;

const DROPS_SHOWN: usize = 3;
/// A hundred weekly menus may open at once, so only the newest openings are named besides those of the busiest drops.
const OTHER_OPENINGS_SHOWN: usize = 3;

pub(super) fn busiest(state: &AppState, nodes: &[Node], timeline: &Timeline) -> Result<Vec<BusyDrop>, FatalError> {
    let now = state.now();
    let mut visitors: HashMap<DropId, u64> = HashMap::new();
    for detail in nodes.iter().filter_map(|node| node.latest(now)?.detail.as_ref()) {
        for counted in &detail.drops {
            if let Ok(id) = counted.drop_id.parse() {
                *visitors.entry(id).or_default() += counted.visitors;
            }
        }
    }

    let orders = state.0.watch.sales().by_drop(timeline.seconds());
    let mut activity: HashMap<DropId, u64> = orders.iter().map(|(id, it)| (*id, it.reserved + it.paid)).collect();
    for (id, count) in &visitors {
        *activity.entry(*id).or_default() += count;
    }
    let mut ranked = Vec::from_iter(activity);
    ranked.sort_unstable_by_key(|(id, count)| (Reverse(*count), *id));

    let mut busiest = Vec::new();
    for (id, _) in ranked {
        if busiest.len() == DROPS_SHOWN {
            break;
        }
        let visitors = visitors.get(&id).copied().unwrap_or(0);
        let counts = orders.get(&id).copied().unwrap_or_default();
        busiest.extend(read_state(&*state.backend, |view| read(view, id, counts, visitors))?.value);
    }
    Ok(busiest)
}

/// Whether a node has left out one of these drops, since it names only those with the most visitors.
pub(super) fn may_have_more_visitors(busiest: &[BusyDrop], nodes: &[Node], now: Timestamp) -> bool {
    let mut details = nodes.iter().filter_map(|node| node.latest(now)?.detail.as_ref());
    details.any(|detail| {
        let is_named = |busy: &BusyDrop| detail.drops.iter().any(|counted| counted.drop_id == busy.id);
        detail.drops.len() >= DROPS_MAX && !busiest.iter().all(is_named)
    })
}

/// `None` for an id that a visitor has made up.
fn read(view: &dyn View, id: DropId, orders: Counts, visitors: u64) -> Result<Option<BusyDrop>, FatalError> {
    let Some(drop) = drops::get(view, id)? else { return Ok(None) };
    let creator = accounts::get(view, drop.creator_id)?;
    let picture = products::get(view, drop.product_id)?.and_then(|product| product.pictures().first().copied());
    let stock = drops::stock(view, id)?;

    let busy = BusyDrop::builder()
        .id(id.to_string())
        .name(drop_name(view, &drop)?)
        .creator_name(creator.map(|creator| creator.display_name).unwrap_or_default())
        .maybe_picture_id(picture.map(|id| id.to_string()))
        .reserved(orders.reserved)
        .paid(orders.paid)
        .sold(stock.0.iter().map(|item| item.sold).sum())
        .held(stock.0.iter().map(|item| item.held).sum())
        .available(stock.available())
        .visitors(visitors);
    Ok(Some(busy.build()))
}

pub(super) fn openings(state: &AppState, busiest: &[BusyDrop], since: Timestamp) -> Result<Vec<NowEvent>, FatalError> {
    let openings = state.0.watch.sales().openings(since);
    let newest_from = openings.len().saturating_sub(OTHER_OPENINGS_SHOWN);

    let mut events = Vec::new();
    for (position, (at, id)) in openings.into_iter().enumerate() {
        let mut name = busiest.iter().find(|busy| busy.id == id.to_string()).map(|busy| busy.name.clone());
        if name.is_none() && position >= newest_from {
            let read_name = |view: &dyn View| drops::get(view, id)?.map(|drop| drop_name(view, &drop)).transpose();
            name = read_state(&*state.backend, read_name)?.value;
        }
        events.extend(name.map(|name| super::event(at, "opened", format!("{name} opened"))));
    }
    Ok(events)
}
