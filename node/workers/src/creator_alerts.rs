//! Finds what creators are told about their own drops, and writes it for emails and push notifications.

use std::collections::BTreeMap;

use livedrop_domain::catalogue::products;
use livedrop_domain::notifying::messaging::{self, Kind, NewBroadcast};
use livedrop_domain::people::accounts;
use livedrop_domain::selling::drops::{self, Drop, Phase};
use livedrop_domain::selling::orders;
use livedrop_domain::selling::sales::{self, Scope};
use livedrop_domain::{DAY_MS, DropId, FatalError, MINUTE_MS, OrderId, Timestamp, View};
use livedrop_translations::{t, text};

use crate::wording::drop_name;

/// Shipments are due this many days before the promised date, or else this many days after their payment.
const DAYS_BEFORE_PROMISE: u32 = 2;
const DAYS_AFTER_PAYMENT: u64 = 3;
/// Reminders end this many days later: some creators never record shipments.
const DAYS_OF_REMINDERS: u32 = 56;
/// How many drops one search for due shipments reads. Applying entries waits meanwhile.
const DROPS_PER_SEARCH: usize = 200;
const NAMED_ITEMS_MAX: usize = 10;

/// The alerts that follow from paid orders. `sold` has each drop with the time of its earliest new one.
pub fn after_sales(
    view: &dyn View,
    sold: &BTreeMap<DropId, Timestamp>,
    now: Timestamp,
) -> Result<Vec<NewBroadcast>, FatalError> {
    let mut alerts = Vec::new();
    for (id, at) in sold {
        // Early access counts as its main drop.
        let Some(part) = drops::get(view, *id)? else { continue };
        let Some(drop) = drops::get(view, part.limit_drop_id())? else { continue };
        if may_alert(view, &drop, Kind::FirstSale, now)? && !has_sold_before(view, &drop, *at)? {
            alerts.push(alert(&drop, Kind::FirstSale));
        }
        if drops::units_if_sold_out(view, &drop)?.is_some() && may_alert(view, &drop, Kind::AllSold, now)? {
            alerts.push(alert(&drop, Kind::AllSold));
        }
        // The sale may have taken the last place, unless it is shipped.
        if is_booked_alert_due(view, &drop, drop.is_pickup_only(), now)? {
            alerts.push(alert(&drop, Kind::FullyBooked));
        }
    }
    Ok(alerts)
}

/// Searches the next drops, older than `before`, for due shipments and full pickup times. Also returns where to continue;
/// `None` begins again with the newest drop.
pub fn due_shipments(
    view: &dyn View,
    before: Option<DropId>,
    now: Timestamp,
) -> Result<(Vec<NewBroadcast>, Option<DropId>), FatalError> {
    if !sales::is_complete(view)? {
        return Ok((Vec::new(), None));
    }
    let page = drops::list(view, drops::Filter::default(), before, DROPS_PER_SEARCH)?;
    let mut alerts = Vec::new();
    for drop in page.iter().filter(|drop| drop.main_drop_id.is_none()) {
        if is_shipping_due(view, drop, now)? && may_alert(view, drop, Kind::ShipmentsDue, now)? {
            alerts.push(alert(drop, Kind::ShipmentsDue));
        } else if is_booked_alert_due(view, drop, false, now)? {
            // The last time with room can also pass, or be removed.
            alerts.push(alert(drop, Kind::FullyBooked));
        }
    }
    Ok((alerts, page.last().filter(|_| page.len() == DROPS_PER_SEARCH).map(|drop| drop.id)))
}

/// Whether the drop has units left, but no pickup time with room.
fn lacks_pickup_room(view: &dyn View, drop: &Drop, now: Timestamp) -> Result<bool, FatalError> {
    Ok(drop.phase != Phase::Ended && !drop.sold_out && drops::is_fully_booked(view, drop, now)?)
}

fn is_booked_alert_due(view: &dyn View, drop: &Drop, may_repeat: bool, now: Timestamp) -> Result<bool, FatalError> {
    if drop.pickup().is_none() {
        return Ok(false);
    }
    if !may_repeat && messaging::broadcast(view, drop.id, Kind::FullyBooked)?.is_some() {
        return Ok(false);
    }
    Ok(lacks_pickup_room(view, drop, now)? && may_alert(view, drop, Kind::FullyBooked, now)?)
}

fn alert(drop: &Drop, kind: Kind) -> NewBroadcast {
    // Its email follows from its event.
    NewBroadcast { drop_id: drop.id, creator_id: drop.creator_id, kind, by_mail: false, starts_after: None }
}

/// Whether the state machine would raise it. Others would cost a log entry each time they are found.
fn may_alert(view: &dyn View, drop: &Drop, kind: Kind, now: Timestamp) -> Result<bool, FatalError> {
    Ok(drop.phase != Phase::Cancelled
        && messaging::may_alert_creator(view, drop.id, kind, now)?
        && accounts::get(view, drop.creator_id)?.is_some_and(|creator| creator.disabled_at.is_none()))
}

/// The drop and its early access.
fn parts(drop: &Drop) -> impl Iterator<Item = DropId> {
    [drop.id].into_iter().chain(drop.early_drop_id)
}

/// Whether a drop had sales in an earlier minute, as one does that was selling before the cluster had these alerts.
fn has_sold_before(view: &dyn View, drop: &Drop, at: Timestamp) -> Result<bool, FatalError> {
    for id in parts(drop) {
        if orders::minute_buckets(view, id, 0, 1)?.first().is_some_and(|(minute, _)| *minute < at.0 / MINUTE_MS) {
            return Ok(true);
        }
    }
    Ok(false)
}

fn orders_to_ship(view: &dyn View, drop: &Drop) -> Result<u64, FatalError> {
    Ok(sales::backlog(view, Scope::Drop(drop.id))?.to_ship)
}

fn is_shipping_due(view: &dyn View, drop: &Drop, now: Timestamp) -> Result<bool, FatalError> {
    if !drop.ships() {
        return Ok(false);
    }
    if let Some(promised) = drop.terms.as_ref().and_then(|terms| terms.ships_by) {
        let days = promised.saturating_sub(DAYS_BEFORE_PROMISE)..=promised.saturating_add(DAYS_OF_REMINDERS);
        return Ok(days.contains(&now.day()) && orders_to_ship(view, drop)? > 0);
    }
    let days_ago = |days: u64| (Timestamp(now.0.saturating_sub(days * DAY_MS)), OrderId::from_u128(0));
    let paid = days_ago(DAYS_AFTER_PAYMENT + u64::from(DAYS_OF_REMINDERS))..days_ago(DAYS_AFTER_PAYMENT);
    sales::has_due(view, Scope::Drop(drop.id), paid)
}

/// Names the first few unsold items whose offers keep ending unpaid; `None` if there are none any more.
fn about_unpaid_offers(
    view: &dyn View,
    drop: &Drop,
    shorten: impl Fn(&str) -> String,
) -> Result<Option<String>, FatalError> {
    let Some(blocked) = &drop.blocked_items else { return Ok(None) };
    let stock = drops::stock(view, drop.id)?;
    let indices = blocked.unpaid.iter().map(|index| usize::from(*index));
    let unsold = indices.filter(|index| stock.0[*index].sold < stock.0[*index].stock);

    let mut names = Vec::new();
    for index in unsold.take(NAMED_ITEMS_MAX) {
        let Some(product) = products::get(view, drop.product_and_price(index).0)? else { continue };
        names.push(match drop.variant_name(&stock.0[index].sku) {
            Some(variant) => format!("{} ({})", shorten(&product.name), shorten(variant)),
            None => shorten(&product.name),
        });
    }

    if names.is_empty() || drop.phase == Phase::Ended {
        return Ok(None);
    }
    Ok(Some(text("alert-offers-unpaid-text").with("items", names.join(", ")).to_string()))
}

/// An alert in the current language.
pub struct AlertText {
    pub title: String,
    pub body: String,
    /// The label and the path of its link.
    pub link: (&'static str, String),
}

/// Writes an alert; `None` if it is not true any more. `shorten` makes the drop's name fit.
pub fn write(
    view: &dyn View,
    drop: &Drop,
    kind: Kind,
    now: Timestamp,
    shorten: impl Fn(&str) -> String,
) -> Result<Option<AlertText>, FatalError> {
    if drop.phase == Phase::Cancelled {
        return Ok(None);
    }
    let counted = |id, count: u64| text(id).with("count", count).to_string();
    let (title, body) = match kind {
        Kind::FirstSale => ("alert-first-sale-subject", Some(t("alert-first-sale-text").to_owned())),
        Kind::AllSold => (
            "alert-all-sold-subject",
            drops::units_if_sold_out(view, drop)?.map(|sold| counted("alert-all-sold-text", sold)),
        ),
        Kind::FullyBooked if !lacks_pickup_room(view, drop, now)? => return Ok(None),
        Kind::FullyBooked => ("alert-fully-booked-subject", Some(t("alert-fully-booked-text").to_owned())),
        Kind::OffersUnpaid => ("alert-offers-unpaid-subject", about_unpaid_offers(view, drop, &shorten)?),
        _ => {
            let waiting = Some(orders_to_ship(view, drop)?).filter(|waiting| *waiting > 0);
            ("alert-shipments-due-subject", waiting.map(|waiting| counted("alert-shipments-due-text", waiting)))
        }
    };
    let link = match kind {
        Kind::ShipmentsDue => (t("watch-ship"), format!("/studio/shipping?drop={}", drop.id)),
        Kind::FullyBooked => (t("pickups-add-time"), format!("/studio/drops/{}/edit", drop.id)),
        _ => (t("alert-view-drop"), format!("/studio/drops/{}", drop.id)),
    };
    let title = text(title).with("product", shorten(&drop_name(view, drop)?)).to_string();
    Ok(body.map(|body| AlertText { title, body, link }))
}
