//! Which pickups need the seller: those of today, and earlier ones that nobody has collected.

use std::collections::BTreeSet;

use jiff::tz::TimeZone;
use jiff::{SignedDuration, Timestamp};
use livedrop_proto::input::find_time_zone;
use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::pickup::{Pickups, PickupsQuery, SlotTotals};
use livedrop_translations::{t, text};

use super::URL;
use crate::render::format;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::orders::query::unless_upgrading;
use crate::views::sale_terms;

/// Slots stay in the lists for this long after their end, for those who come late.
pub const RECENT: SignedDuration = SignedDuration::from_hours(48);
/// How far back slots are looked for that still last, or that have uncollected orders.
const HORIZON: SignedDuration = SignedDuration::from_hours(92 * 24);
/// Today ends within this time, even on the day on which the clocks go back.
const DAY_MAX: SignedDuration = SignedDuration::from_hours(25);

/// A row of the studio's start page, in plain text.
pub struct PickupTask {
    pub title: String,
    pub detail: String,
    pub url: String,
}

/// The first slots that a query finds. There are none during an upgrade.
pub async fn read(context: &RequestContext, query: PickupsQuery) -> Result<Pickups, PageError> {
    let found = unless_upgrading(context.api().get(op::ListPickups::new().with_query(query)).await)?;
    Ok(found.unwrap_or_else(|| Pickups::builder().slots(Vec::new()).build()))
}

pub async fn read_all(context: &RequestContext, mut query: PickupsQuery) -> Result<Vec<SlotTotals>, PageError> {
    let mut slots = Vec::new();
    loop {
        let found = read(context, query.clone()).await?;
        slots.extend(found.slots);
        let Some(next_from) = found.next_from else { break };
        query.from = Some(next_from.to_string());
    }
    Ok(slots)
}

/// Asks for the slots that are not over, or only just.
pub fn current(now: Timestamp) -> PickupsQuery {
    PickupsQuery::builder().from((now - HORIZON).to_string()).ends_after((now - RECENT).to_string()).build()
}

/// The slots that take place today, and recent ones that still wait for buyers, earliest first.
pub async fn of_today(context: &RequestContext) -> Result<Vec<SlotTotals>, PageError> {
    let now = context.now();
    let mut query = current(now);
    query.before = Some((now + DAY_MAX).to_string());

    let mut slots = read_all(context, query).await?;
    slots.retain(|totals| match day_of(totals, now) {
        Day::Earlier => uncollected(totals) > 0,
        Day::Today => true,
        Day::Tomorrow | Day::Later => false,
    });
    Ok(slots)
}

/// The first slots of earlier days that still wait for buyers. Only those orders are counted.
pub async fn overdue(context: &RequestContext, from: Option<Timestamp>) -> Result<Pickups, PageError> {
    let now = context.now();
    let from = from.unwrap_or(now - HORIZON);
    let query = PickupsQuery::builder().from(from.to_string()).before(now.to_string()).uncollected(true).build();

    let mut found = read(context, query).await?;
    found.slots.retain(|totals| day_of(totals, now) == Day::Earlier);
    Ok(found)
}

#[derive(PartialEq)]
enum Day {
    Earlier,
    Today,
    Tomorrow,
    Later,
}

/// When a slot takes place, by the clocks of its place.
fn day_of(totals: &SlotTotals, now: Timestamp) -> Day {
    let zone = find_time_zone(&totals.time_zone).unwrap_or(TimeZone::UTC);
    let day = |at: Timestamp| zone.to_datetime(at).date();
    let start = format::parse_time(&totals.slot.starts_at).unwrap_or(now);
    let end = format::parse_time(&totals.slot.ends_at).unwrap_or(now);

    // A slot that ends at midnight belongs to the day before.
    if day(end - SignedDuration::from_millis(1)) < day(now) {
        Day::Earlier
    } else if day(start) <= day(now) {
        Day::Today
    } else if day(now).tomorrow().is_ok_and(|tomorrow| day(start) == tomorrow) {
        Day::Tomorrow
    } else {
        Day::Later
    }
}

fn uncollected(totals: &SlotTotals) -> u64 {
    totals.orders - totals.collected_orders
}

/// The orders to hand over today and tomorrow, and those that are left from earlier days.
pub async fn to_do(context: &RequestContext) -> Result<Vec<PickupTask>, PageError> {
    let mut tasks = Vec::new();

    let now = context.now();
    let mut query = current(now);
    query.before = Some((now + DAY_MAX + DAY_MAX).to_string());
    let slots = read_all(context, query).await?;

    let days = [(Day::Today, "pickups-hand-over", "?today=1"), (Day::Tomorrow, "pickups-tomorrow", "")];
    for (day, title, parameters) in days {
        let due: Vec<&SlotTotals> = slots.iter().filter(|it| uncollected(it) > 0 && day_of(it, now) == day).collect();
        let Some(first) = due.first() else { continue };
        let places: BTreeSet<&str> = due.iter().map(|totals| totals.place.as_str()).collect();
        let time = first.slot.start().map(|at| context.clock().time_in(&at, &first.time_zone)).unwrap_or_default();
        tasks.push(PickupTask {
            title: text(title).with("count", due.iter().copied().map(uncollected).sum::<u64>()).to_string(),
            detail: format!("{} · {time}", Vec::from_iter(places).join(", ")),
            url: format!("{URL}{parameters}"),
        });
    }

    let left = overdue(context, None).await?;
    if let Some(first) = left.slots.first() {
        let title = if left.next_from.is_some() { "pickups-left-at-least" } else { "pickups-left" };
        let day = first.slot.start().map(|at| context.clock().day_in(&at, &first.time_zone)).unwrap_or_default();
        tasks.push(PickupTask {
            title: text(title).with("count", left.slots.iter().map(uncollected).sum::<u64>()).to_string(),
            detail: format!("{} · {day}", first.place),
            url: format!("{URL}?overdue=1"),
        });
    }
    Ok(tasks)
}

/// The drops that have units left, but no pickup time with room.
pub fn fully_booked(drops: &[Drop], now: Timestamp) -> Vec<PickupTask> {
    let booked = drops.iter().filter(|drop| drop.status == DropStatus::Live && sale_terms::is_fully_booked(drop, now));
    let task = |drop: &Drop| PickupTask {
        title: text("alert-fully-booked-subject").with("product", drop.name()).to_string(),
        detail: t("pickups-add-time").to_owned(),
        url: format!("/studio/drops/{}/edit", drop.main_drop_id.as_ref().unwrap_or(&drop.id)),
    };
    booked.map(task).collect()
}
