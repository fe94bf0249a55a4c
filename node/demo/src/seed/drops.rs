//! Creates a sample drop, and brings it into the state in which a visitor is meant to find it.

use std::collections::BTreeMap;

use anyhow::Context;
use futures_util::future::try_join_all;
use jiff::civil::Date;
use jiff::{SignedDuration, Timestamp, ToSpan};
use livedrop_consensus::clock;
use livedrop_proto::rest::Money;
use livedrop_proto::rest::draws::DropMode;
use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::items::{NewDropItem, ShippingRate, TaxClass};
use livedrop_proto::rest::models::{Drop, NewDrop};
use livedrop_proto::rest::pickup::{Pickup, PickupSlot};

use super::api::{Api, SignedIn};
use super::catalogue::{Delivery, DemoDrop, Opening};

/// Where the sample creators live.
const TIME_ZONE: &str = "Europe/Berlin";
/// How long a waiting room or a draw can be entered.
const ENTRY_TIME: SignedDuration = SignedDuration::from_mins(5);
/// How long a drop sells after its waiting room or draw. It ends so that repeated ones do not pile up.
const SALE_TIME: SignedDuration = SignedDuration::from_hours(1);
/// The winners of a draw pay within this time, so that what they leave reaches others before the end.
const WINNERS_SECONDS: u32 = 1_200;
/// For how long after its creation a drop's sample orders and entries are completed. Later it is left to its visitors.
const COMPLETION_TIME: SignedDuration = SignedDuration::from_mins(3);
/// How many sample buyers enter, each for another item. A visitor who wants one of these has an even chance.
const ENTRANTS: usize = 3;

/// The ids of a creator's products, by name.
pub(super) type ProductIds = BTreeMap<&'static str, String>;

/// Reads the drop that an earlier attempt has created, or creates one.
pub(super) async fn find_or_create(
    api: &Api,
    creator: &SignedIn,
    planned: &DemoDrop,
    products: &ProductIds,
    existing: &[Drop],
) -> anyhow::Result<Drop> {
    let now = now()?;
    match existing.iter().find(|drop| drop.name() == planned.name && !is_outdated(planned, drop, now)) {
        Some(drop) => api.read_drop(&drop.id).await,
        None => api.create_drop(creator, &request(planned, products, now)?).await,
    }
}

/// Adds the sample buyers' entries and orders to a new drop, and ends it if it is a past one.
pub(super) async fn complete(
    api: &Api,
    creator: &SignedIn,
    planned: &DemoDrop,
    drop: Drop,
    buyers: &[SignedIn],
) -> anyhow::Result<Drop> {
    let is_open = matches!(drop.status, DropStatus::Upcoming | DropStatus::Live | DropStatus::SoldOut);
    if !is_open || drop.created_at.timestamp() + COMPLETION_TIME < now()? {
        return Ok(drop);
    }

    if matches!(planned.opening, Opening::FromRoom | Opening::Draw) {
        let entrants = buyers.iter().zip(&drop.items).take(ENTRANTS);
        try_join_all(entrants.map(|(buyer, item)| api.enter(buyer, &drop.id, &item.sku))).await?;
    }

    let orders = buyers.iter().zip(planned.orders);
    try_join_all(orders.map(|(buyer, lines)| api.check_out(buyer, &drop, lines))).await?;

    if planned.opening == Opening::Ended {
        return api.end_drop(creator, &drop.id).await;
    }
    api.read_drop(&drop.id).await
}

/// Whether it is too late to see what this drop is meant to show. The time decides, since the status may still be that
/// from before a restart.
fn is_outdated(planned: &DemoDrop, drop: &Drop, now: Timestamp) -> bool {
    let shown_until = match planned.opening {
        Opening::FromRoom | Opening::InTwoDays { .. } => Some(drop.starts_at),
        Opening::Draw => drop.draw.as_ref().map(|draw| draw.draw_at),
        Opening::Now => drop.ends_at,
        Opening::Ended => None,
    };
    shown_until.is_some_and(|time| time.timestamp() <= now)
}

fn request(planned: &DemoDrop, products: &ProductIds, now: Timestamp) -> anyhow::Result<NewDrop> {
    let mut request = NewDrop::builder()
        .product_id(&products[planned.products[0]])
        .maybe_title(planned.has_cart().then_some(planned.name))
        .maybe_description(planned.description)
        .cart(planned.has_cart())
        .items(items(planned, products))
        .per_customer_limit(planned.per_customer_limit)
        .payment_methods(vec![livedrop_proto::rest::payment_methods::ALL.to_owned()])
        .build();

    let mut opening_day = now.in_tz(TIME_ZONE)?.date();
    let entries_close_at = now + ENTRY_TIME;
    match planned.opening {
        Opening::Now | Opening::Ended => {}
        Opening::FromRoom => {
            request.waiting_room = Some(true);
            request.starts_at = Some(entries_close_at.to_string());
            request.ends_at = Some((entries_close_at + SALE_TIME).to_string());
        }
        Opening::Draw => {
            request.mode = Some(DropMode::Draw);
            request.draw_at = Some(entries_close_at.to_string());
            request.offer_seconds = Some(WINNERS_SECONDS);
            request.ends_at = Some((entries_close_at + SALE_TIME).to_string());
        }
        Opening::InTwoDays { has_room } => {
            opening_day = opening_day.checked_add(2.days())?;
            request.waiting_room = has_room.then_some(true);
            request.starts_at = Some(local_time(opening_day, 18));
            request.ends_at = Some(local_time(opening_day.tomorrow()?, 18));
        }
    }

    match planned.delivery {
        Delivery::NotNeeded => {}
        Delivery::Shipping => request.ships_to = Some(shipping_rates(planned)),
        Delivery::Pickup { place } => {
            let last_day = opening_day.tomorrow()?;
            request.ends_at = Some(local_time(last_day, 18));
            request.pickup = Some(pickup(place, last_day.tomorrow()?)?);
        }
    }
    Ok(request)
}

fn items(planned: &DemoDrop, products: &ProductIds) -> Vec<NewDropItem> {
    let mut items = Vec::new();
    for planned_item in planned.items() {
        let mut item = NewDropItem::builder().sku(planned_item.sku).stock(planned.stock).build();
        if planned.has_cart() {
            item.product_id = Some(products[planned_item.product].clone());
            item.variant = planned_item.size.map(str::to_owned);
        }
        if planned.reduced_rate.contains(&planned_item.product) {
            item.tax_class = Some(TaxClass::Reduced);
        }
        items.push(item);
    }
    items
}

fn shipping_rates(planned: &DemoDrop) -> Vec<ShippingRate> {
    let mut home = rate("DE", 690, 150);
    let mut abroad = rate("ZZ", 1_490, 400);
    if !planned.reduced_rate.is_empty() {
        home.tax_percent = Some("19".to_owned());
        home.reduced_tax_percent = Some("7".to_owned());
        home.free_from = Some(cents(25_000));
        abroad.tax_percent = Some("0".to_owned());
    }
    vec![home, abroad]
}

fn cents(amount: u64) -> Money {
    Money { amount, currency: "EUR".to_owned() }
}

/// What the first and each further unit cost to ship, in cents.
fn rate(country: &str, first: u64, further: u64) -> ShippingRate {
    ShippingRate::builder().country(country).postage(cents(first)).additional_postage(cents(further)).build()
}

/// A slot for each hour of a morning.
fn pickup(place: &str, day: Date) -> anyhow::Result<Pickup> {
    let mut slots = Vec::new();
    for hour in 9..12 {
        let starts_at = day.at(hour, 0, 0, 0).in_tz(TIME_ZONE)?.timestamp();
        let ends_at = starts_at + SignedDuration::from_hours(1);
        slots.push(PickupSlot::builder().starts_at(starts_at.to_string()).ends_at(ends_at.to_string()).build());
    }
    Ok(Pickup::builder().place(place).slots(slots).build())
}

/// A time that names its zone, which becomes that of the drop.
fn local_time(day: Date, hour: u8) -> String {
    format!("{day}T{hour:02}:00[{TIME_ZONE}]")
}

pub(crate) fn now() -> anyhow::Result<Timestamp> {
    let now = i64::try_from(clock::now().0).context("the system time is out of range")?;
    Ok(Timestamp::from_millisecond(now)?)
}
