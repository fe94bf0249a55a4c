//! A drop's page for its creator: live sales figures, buyers, and actions.

use std::time::Duration;

use askama::Template;
use axum::extract::{Path, Query};
use axum::response::Response;
use bytes::Bytes;
use futures_util::stream::{self, BoxStream, StreamExt};
use http::StatusCode;
use jiff::Timestamp;
use livedrop_proto::input::moment_to_type;
use livedrop_proto::rest::drops::{DropStats, DropStatus, ReadDrop, Restock};
use livedrop_proto::rest::messaging::AlertCounts;
use livedrop_proto::rest::models::{Drop, Order};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::orders::{Dispute, OrderStatus, RefundRequest};
use livedrop_proto::rest::problem::code;
use livedrop_proto::rest::{Consistency, Money};
use livedrop_texts::{t, text};
use serde::Deserialize;
use tokio::sync::watch;
use tokio::time::Instant;

use super::chart::SalesChart;
use super::live_changes::RefusedChange;
use super::open_drops::OpenDrop;
use super::overview::Revenue;
use super::schedule_drop::ScheduleForm;
use super::spreadsheet::{Spreadsheet, download};
use super::wording::{drop_name, duration, local_time};
use crate::drop_view::DropView;
use crate::early_access;
use crate::error_page::PageError;
use crate::form::{EmptyForm, Form};
use crate::format;
use crate::layout::{Frame, Page};
use crate::live::sse_message;
use crate::orders::receipt::has_receipt;
use crate::orders::show::was_sent;
use crate::pagination::{ListPage, PageParams};
use crate::product_image::ProductImage;
use crate::request_context::{RequestContext, random_token};

/// The least time between two reads of the newest buyers for one page. While a drop sells, it changes five times a
/// second.
const BUYERS_INTERVAL: Duration = Duration::from_secs(1);

/// A row with its refund form has up to 1.2 KB, and the page must keep its budget whatever was ordered.
const BUYERS_PER_PAGE: usize = 5;

#[derive(Template)]
#[template(path = "studio/drop.html")]
struct StudioDropPage {
    frame: Frame,
    name: String,
    picture: String,
    drop: DropView,
    times: Times,
    limit: u32,
    hold_minutes: u32,
    /// How long an offer of the waiting list lasts, if the drop says so.
    offer: Option<String>,
    /// How many followers heard of it; empty if none did.
    reached: String,
    /// Early access to the same product that is not linked to a drop. It goes on when this one is cancelled.
    early: Vec<OpenDrop>,
    /// The linked early access, or the main drop if this is one.
    early_id: Option<String>,
    main_id: Option<String>,
    /// What can be changed before it opens.
    plan: ScheduleForm,
    /// Whether its orders are sent by post, and by which day.
    has_parcels: bool,
    ships_by: Option<String>,
    /// Units that the creator has taken off sale.
    set_aside: u64,
    /// Whether the creator's Stripe account may be why it is paused.
    may_be_suspended: bool,
    refused: RefusedChange,
    numbers: SalesNumbers,
    buyers: Buyers,
}

/// When a drop opens and ends, in the time zone that it was scheduled in.
struct Times {
    /// UTC for a drop that was scheduled without a time zone.
    zone: String,
    /// Each with the class that says when it is shown. Empty without a time zone: the page then shows local times.
    in_words: Vec<(&'static str, String)>,
    /// Formatted for an input field.
    starts: String,
    ends: Option<String>,
}

/// The figures that change with every sale.
#[derive(Template)]
#[template(path = "studio/numbers.html")]
pub struct SalesNumbers {
    drop: DropView,
    stats: DropStats,
    revenue: String,
    refunded: String,
    conversion: Option<u32>,
    chart: String,
    per_minute: u64,
}

/// The orders of a drop, newest first, or a single one.
#[derive(Template)]
#[template(path = "studio/buyers.html")]
struct Buyers {
    frame: Frame,
    drop_id: String,
    /// The id of the order that was looked for; empty for all.
    wanted: String,
    rows: Vec<BuyerRow>,
    /// The URL of the older ones.
    more: Option<String>,
    /// Whether these are the newest, which change with every sale.
    is_newest: bool,
}

struct BuyerRow {
    order: Order,
    status: &'static str,
    amount: String,
    ago: String,
    /// The amount that can be refunded, if any.
    refundable: Option<Money>,
    /// How many units can be refunded one by one; 1 if there is no choice.
    units: u32,
    has_receipt: bool,
    /// The idempotency key of the refund.
    key: String,
}

/// Which buyers are shown.
#[derive(Default, Deserialize)]
#[serde(default)]
pub struct BuyersParams {
    cursor: String,
    /// The id of an order, to see only this one.
    order: String,
}

pub async fn show(
    context: RequestContext,
    Path(id): Path<String>,
    Query(params): Query<BuyersParams>,
) -> Result<Page, PageError> {
    render_page(&context, &id, params, StatusCode::OK, RefusedChange::default()).await
}

pub async fn render_page(
    context: &RequestContext,
    id: &str,
    params: BuyersParams,
    status: StatusCode,
    mut refused: RefusedChange,
) -> Result<Page, PageError> {
    context.require_creator()?;
    let api = context.api();
    let found = api.request(op::ReadDrop::new(id)).send_unless_known("").await?;
    let (version, drop) = found.ok_or_else(PageError::not_found)?;
    context.require_owner(&drop.creator_id)?;
    let view = DropView::new(&drop, context.now());
    let (numbers, alerts, product, buyers, early) = tokio::join!(
        SalesNumbers::load(context, &drop),
        api.get(op::ReadDropAlerts::new(id)),
        api.get(op::ReadProduct::new(&drop.product.id)),
        Buyers::load(context, &drop, params),
        find_early_access(context, &drop, &view),
    );
    let page = StudioDropPage {
        frame: context.frame(),
        name: drop_name(&drop),
        picture: ProductImage::of(&product?).url(160),
        times: Times::of(&drop),
        limit: drop.per_customer_limit,
        hold_minutes: drop.hold_seconds.div_ceil(60),
        offer: drop.offer_seconds.map(|seconds| duration(seconds.into())),
        reached: alerts.map(|alerts| reached(&alerts.items)).unwrap_or_default(),
        early,
        early_id: drop.early_drop_id.clone(),
        main_id: drop.main_drop_id.clone(),
        plan: refused.plan.take().unwrap_or_else(|| ScheduleForm::of(&drop, version)),
        has_parcels: !drop.ships_to.is_empty(),
        ships_by: drop.ships_by.as_ref().map(|day| format::day(context.now(), day)),
        set_aside: drop.set_aside.unwrap_or_default(),
        may_be_suspended: drop.stripe_account.is_some() && drop.status == DropStatus::Paused && !drop.taken_down,
        refused,
        drop: view,
        numbers: numbers?,
        buyers: buyers?,
    };
    Page::render_with_status(status, &page)
}

/// Unlinked early access to the same product, until all others can buy.
async fn find_early_access(context: &RequestContext, drop: &Drop, view: &DropView) -> Vec<OpenDrop> {
    if drop.access.is_some() || !matches!(view.class(), "upcoming" | "entering" | "cancelled") {
        return Vec::new();
    }
    let same = OpenDrop::of_product(context, &drop.product.id).await;
    same.into_iter().filter(|other| other.is_unlinked_early_access).collect()
}

/// How many devices and mails the opening has reached, or the reminder before it: `1,203 devices, 10,003 mails`.
fn reached(alerts: &[AlertCounts]) -> String {
    let sent = |kind: &str, channel: &str| -> u64 {
        alerts.iter().filter(|alert| alert.kind == kind && alert.channel == channel).map(|alert| alert.sent).sum()
    };
    let in_words = |kind: &str| {
        let counts = [("studio-devices", sent(kind, "push")), ("studio-mails", sent(kind, "mail"))];
        let parts = counts.into_iter().filter(|(_, count)| *count > 0);
        parts.map(|(id, count)| text(id).with("count", count).to_string()).collect::<Vec<_>>().join(", ")
    };
    Some(in_words("opening")).filter(|text| !text.is_empty()).unwrap_or_else(|| in_words("reminder"))
}

impl Times {
    fn of(drop: &Drop) -> Self {
        let zone = drop.time_zone.as_deref().unwrap_or("UTC");
        let (starts, ends) =
            (format::parse_time(&drop.starts_at), drop.ends_at.as_deref().and_then(format::parse_time));
        let opens = starts.filter(|_| drop.status == DropStatus::Upcoming);
        let all = [
            ("until-opening", "studio-opens-at", opens),
            ("since-opening", "studio-opened-at", starts),
            ("until-end", "studio-ends-at", ends),
        ];
        let in_words = |(when, id, at): (_, _, Option<Timestamp>)| {
            Some((when, text(id).with("time", local_time(at?, zone)).to_string()))
        };
        Times {
            in_words: all.into_iter().filter(|_| drop.time_zone.is_some()).filter_map(in_words).collect(),
            starts: starts.map(|at| moment_to_type(at, zone)).unwrap_or_default(),
            ends: ends.map(|at| moment_to_type(at, zone)),
            zone: zone.to_owned(),
        }
    }
}

impl Buyers {
    async fn load(context: &RequestContext, drop: &Drop, params: BuyersParams) -> Result<Self, PageError> {
        let drop_id = drop.id.as_str();
        let (from, wanted) = (PageParams { cursor: params.cursor }, params.order.trim().to_owned());
        let ListPage { items, more } = match wanted.is_empty() {
            true => {
                let list = |page| op::ListDropOrders::new(drop_id).with_query(page);
                from.fetch(context, list, BUYERS_PER_PAGE, &format!("/studio/drops/{drop_id}")).await?
            }
            false => ListPage { items: find_order(context, drop, &wanted).await?, more: None },
        };
        let now = context.current_time();
        Ok(Buyers {
            frame: context.frame(),
            drop_id: drop_id.to_owned(),
            rows: items.into_iter().map(|order| BuyerRow::new(order, now)).collect(),
            more,
            is_newest: from.cursor.is_empty() && wanted.is_empty(),
            wanted,
        })
    }
}

/// The order with this id, if it belongs to the drop or its early access.
async fn find_order(context: &RequestContext, drop: &Drop, id: &str) -> Result<Vec<Order>, PageError> {
    let order = context.api().get_optional(op::ReadOrder::new(id)).await?;
    let is_listed = |order: &Order| order.drop_id == drop.id || drop.early_drop_id.as_ref() == Some(&order.drop_id);
    Ok(order.into_iter().filter(is_listed).collect())
}

impl BuyerRow {
    fn is_unpaid(&self) -> bool {
        self.order.status == OrderStatus::Reserved
    }

    fn new(order: Order, now: Timestamp) -> Self {
        let disputed = order.payment.as_ref().and_then(|payment| payment.dispute);
        let is_disputed = matches!(disputed, Some(Dispute::Open | Dispute::Lost));
        let refunds = order.payment.iter().flat_map(|payment| &payment.refunds);
        let back: u64 = refunds.map(|refund| refund.amount.amount).sum();
        let left = Money { amount: order.amount.amount.saturating_sub(back), ..order.amount.clone() };
        let can_refund = order.status == OrderStatus::Confirmed && left.amount > 0 && !is_disputed;
        let units = order.quantity.saturating_sub(order.refunded_units.unwrap_or_default());
        BuyerRow {
            status: match order.status {
                OrderStatus::Confirmed if is_disputed => t("studio-order-disputed"),
                OrderStatus::Confirmed if back > 0 => t("order-partly-refunded"),
                OrderStatus::Confirmed if was_sent(&order) => t("order-sent"),
                OrderStatus::Confirmed => t("order-paid"),
                other => crate::orders::list::status_text(other),
            },
            amount: format::money(&order.amount),
            ago: format::ago(now, &order.created_at),
            refundable: can_refund.then_some(left),
            units: if order.unit_price.amount > 0 { units } else { 1 },
            has_receipt: has_receipt(&order),
            key: random_token(),
            order,
        }
    }
}

impl SalesNumbers {
    async fn load(context: &RequestContext, drop: &Drop) -> Result<Self, PageError> {
        let stats = early_access::load_stats(context, drop, None).await?;
        let now = context.current_time();
        let mut sales = SalesChart::new(60);
        sales.add(&stats.per_minute, now);
        let mut latest = SalesChart::new(5);
        latest.add(&stats.per_minute, now);
        let refunded = stats.refunded.iter().filter(|money| money.amount > 0).map(format::money);
        Ok(SalesNumbers {
            drop: early_access::view(drop, Some(&stats), now),
            revenue: Revenue::new(&stats).in_words(&drop.product.price.currency),
            refunded: refunded.collect::<Vec<_>>().join(" + "),
            conversion: stats.hold_conversion.map(|share| (share * 100.0).round() as u32),
            chart: sales.to_svg(),
            per_minute: latest.total() / 5,
            stats,
        })
    }
}

#[derive(Template)]
#[template(path = "studio/numbers_update.html")]
struct NumbersUpdate {
    numbers: SalesNumbers,
    /// `None` if the page has them, or gets them later.
    buyers: Option<Buyers>,
}

/// An open page of a drop.
struct Follower {
    context: RequestContext,
    drop_id: String,
    changes: watch::Receiver<Bytes>,
    /// When the newest buyers were read last, and the figures of the orders at that time.
    last_read: Option<(Instant, DropStats)>,
    /// When they are read again, if an order has changed since.
    next_read: Option<Instant>,
}

/// The sales figures whenever the drop changes, and the newest buyers when an order does. Ends when the API does not
/// respond: the page reconnects.
pub fn follow(
    context: RequestContext,
    drop_id: String,
    mut changes: watch::Receiver<Bytes>,
) -> BoxStream<'static, Option<Bytes>> {
    // The page may have missed a change before it connected. Without any fragments yet, the first ones are a change.
    if !changes.borrow().is_empty() {
        changes.mark_changed();
    }
    let follower = Follower { context, drop_id, changes, last_read: None, next_read: None };
    stream::unfold(Some(follower), |follower| async move {
        let mut follower = follower?;
        match follower.next().await {
            Some(update) => Some((Some(update), Some(follower))),
            None => Some((None, None)),
        }
    })
    .boxed()
}

impl Follower {
    async fn next(&mut self) -> Option<Bytes> {
        let next_read = self.next_read.unwrap_or_else(Instant::now);
        tokio::select! {
            changed = self.changes.changed() => changed.ok()?,
            () = tokio::time::sleep_until(next_read), if self.next_read.is_some() => {}
        }
        let read = op::ReadDrop::new(&self.drop_id).with_query(ReadDrop::new(Some(Consistency::Local)));
        let drop = self.context.api().get(read).await.ok()?;
        let numbers = SalesNumbers::load(&self.context, &drop).await.ok()?;
        // Read before the buyers, so an order that changes in between is noticed next time.
        let orders = DropStats { waiting: 0, per_minute: Vec::new(), ..numbers.stats.clone() };
        let now = Instant::now();
        self.next_read = match &self.last_read {
            Some((_, shown)) if *shown == orders => None,
            Some((at, _)) => Some(*at + BUYERS_INTERVAL),
            None => Some(now),
        };
        let mut buyers = None;
        if self.next_read.take_if(|at| *at <= now).is_some() {
            buyers = Some(Buyers::load(&self.context, &drop, BuyersParams::default()).await.ok()?);
            self.last_read = Some((now, orders));
        }
        Some(sse_message(&NumbersUpdate { numbers, buyers }))
    }
}

/// `pause`, `resume`, `end` or `cancel`.
pub async fn change_status(
    context: RequestContext,
    Path((id, what)): Path<(String, String)>,
    Form(EmptyForm {}): Form<EmptyForm>,
) -> Result<Page, PageError> {
    context.require_creator()?;
    let call = match what.as_str() {
        "pause" => context.api().request(op::PauseDrop::new(&id)),
        "resume" => context.api().request(op::ResumeDrop::new(&id)),
        "end" => context.api().request(op::EndDrop::new(&id)),
        "cancel" => context.api().request(op::CancelDrop::new(&id)),
        _ => return Err(PageError::not_found()),
    };
    match call.idempotent().send().await {
        // The status has changed in the meantime, and the page shows it.
        Err(error) if error.code() != Some(code::WRONG_STATUS) => Err(error),
        _ => Ok(Page::redirect(&format!("/studio/drops/{id}"))),
    }
}

#[derive(Deserialize)]
pub struct RestockForm {
    #[serde(deserialize_with = "crate::form::count")]
    quantity: u64,
    #[serde(default)]
    sku: Option<String>,
}

pub async fn restock(
    context: RequestContext,
    Path(id): Path<String>,
    Form(form): Form<RestockForm>,
) -> Result<Page, PageError> {
    context.require_creator()?;
    let restock = Restock { sku: form.sku, quantity: form.quantity };
    context.api().request(op::RestockDrop::new(&id, restock)).idempotent().send().await?;
    Ok(Page::redirect(&format!("/studio/drops/{id}")))
}

/// Exports all orders of a drop as CSV, streamed from the API.
pub async fn export(context: RequestContext, Path(id): Path<String>) -> Result<Response, PageError> {
    context.require_creator()?;
    let call = context.api().request(op::ListDropOrders::new(&id)).header("accept", "text/csv");
    download(call.stream().await?, &id, Spreadsheet::default())
}

#[derive(Deserialize)]
pub struct RefundForm {
    #[serde(default)]
    restock: Option<String>,
    /// All that is left of the order, in minor units, as the form showed it.
    #[serde(default)]
    amount: Option<u64>,
    /// How many units are refunded, and how many there were to choose from.
    #[serde(default)]
    units: Option<u32>,
    #[serde(default)]
    all_units: Option<u32>,
    /// The idempotency key of the refund.
    #[serde(default)]
    key: Option<String>,
    /// Given if the order was looked for, and so may not be among the newest.
    #[serde(default)]
    wanted: Option<String>,
}

/// Refunds some of the units, or the amount that the form showed: all that remains of the order, with its postage.
/// Submitted twice, it is refunded once.
pub async fn refund(
    context: RequestContext,
    Path(id): Path<String>,
    Form(form): Form<RefundForm>,
) -> Result<Page, PageError> {
    context.require_creator()?;
    let units = form.units.filter(|units| Some(*units) != form.all_units);
    let amount = form.amount.filter(|_| units.is_none());
    let refund = RefundRequest { amount, restock: form.restock.is_some(), units };
    let call = context.api().request(op::RefundOrder::new(&id, refund));
    let key = form.key.unwrap_or_else(|| format!("studio-refund-{id}"));
    let order = call.idempotency_key(&key).send().await?;
    let shown = form.wanted.map(|_| format!("?order={}", order.id)).unwrap_or_default();
    let drop_id = early_access::listing_drop(&context, order.drop_id).await;
    Ok(Page::redirect(&format!("/studio/drops/{drop_id}{shown}")))
}

/// Cancels a buyer's unpaid order, and shows that order.
pub async fn cancel_hold(
    context: RequestContext,
    Path(id): Path<String>,
    Form(crate::form::EmptyForm {}): Form<crate::form::EmptyForm>,
) -> Result<Page, PageError> {
    context.require_creator()?;
    let order = context.api().request(op::CancelOrder::new(&id)).send().await?;
    let drop_id = early_access::listing_drop(&context, order.drop_id).await;
    Ok(Page::redirect(&format!("/studio/drops/{drop_id}?order={}", order.id)))
}

#[cfg(test)]
mod tests {
    use livedrop_proto::rest::orders::{Payment, PaymentStatus, Refund};

    use super::*;
    use crate::orders::testing::order;

    fn buyer(refunded: u64, dispute: Option<Dispute>) -> BuyerRow {
        let money = |amount| Money { amount, currency: "EUR".into() };
        let at = "2026-11-23T13:18:00.000Z";
        let refund = Refund { number: 1, amount: money(refunded), requested_at: at.into(), done_at: None };
        let payment = Payment {
            status: PaymentStatus::Charged,
            method: "pm_card_ok".into(),
            declined: None,
            redirect_url: None,
            refunded: money(0),
            refunds: vec![refund],
            dispute,
            client_secret: None,
        };
        let mut order = order(OrderStatus::Confirmed);
        order.payment = Some(payment);
        BuyerRow::new(order, format::parse_time(at).expect("a time"))
    }

    #[test]
    fn an_opening_counts_more_than_its_reminder() {
        let alert = |kind: &str, channel: &str, sent| AlertCounts {
            kind: kind.into(),
            channel: channel.into(),
            sent,
            failed: 0,
            unknown: 0,
            done: true,
        };
        let reminder = [alert("reminder", "push", 9), alert("reminder", "mail", 1)];
        assert_eq!(reached(&[]), "");
        assert_eq!(reached(&reminder), "9 devices, 1 mail");
        assert_eq!(reached(&[&reminder[..], &[alert("opening", "push", 1_203)]].concat()), "1,203 devices");
    }

    #[test]
    fn the_refund_button_offers_what_is_left_and_is_hidden_when_nothing_can_be_refunded() {
        let left = |buyer: BuyerRow| buyer.refundable.map(|left| left.amount);
        assert_eq!(left(buyer(0, None)), Some(4_900));
        assert_eq!(left(buyer(1_000, None)), Some(3_900));
        assert_eq!(left(buyer(1_000, Some(Dispute::Won))), Some(3_900));
        assert_eq!(left(buyer(0, Some(Dispute::Open))), None);
    }
}
