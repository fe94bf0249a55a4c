//! The page of an order: items, money, buyer, shipments and timeline.

use askama::Template;
use axum::extract::{Path, Query};
use livedrop_proto::input::display_email;
use livedrop_proto::rest::bills::Bill;
use livedrop_proto::rest::list::Page as ApiPage;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::orders::{Dispute, OrderStatus};
use livedrop_proto::rest::sales::SaleEventKind;
use serde::Deserialize;

use super::order::{SellerOrder, change_warning, open_withdrawal};
use super::status::{Badge, badges};
use super::{rates, timeline};
use crate::forms::address;
use crate::orders::lines::{LineView, Pictures, is_partly_withdrawn};
use crate::render::clock::Clock;
use crate::render::format;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::shipping::carrier::LastCarrier;
use crate::studio::shipping::pickups;
use crate::studio::shipping::shipment::{ShipmentFields, ShipmentView};
use crate::views::{bill, seller};
use crate::{t, text};

#[derive(Template)]
#[template(path = "studio/orders/show.html")]
struct OrderPage {
    frame: Frame,
    clock: Clock,
    order: SellerOrder,
    /// What the last form has done.
    done: Option<&'static str>,
    /// What needs the seller's attention.
    warnings: Vec<String>,
    badges: Vec<Badge>,
    lines: Vec<LineView>,
    /// The other orders of its parcel.
    same_parcel: Vec<SellerOrder>,
    sums: Vec<Sum>,
    /// The buyer's email address, and a link that begins a mail about the order.
    email: Option<(String, String)>,
    address: Vec<String>,
    phone: Option<String>,
    can_record_refund: bool,
    has_other_rates: bool,
    can_move_pickup: bool,
    has_pickup_begun: bool,
    shipments: Vec<ShipmentView>,
    /// Given until all of the order is shipped.
    new_shipment: Option<ShipmentFields>,
    timeline: Vec<timeline::Entry>,
}

impl OrderPage {
    /// What is still to be shipped.
    fn rest(&self) -> String {
        let items = super::row::items_to_deliver(&self.order.sale.lines);
        items.iter().map(super::row::Item::label).collect::<Vec<_>>().join(", ")
    }
}

struct Sum {
    label: String,
    amount: String,
    is_total: bool,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct OrderParams {
    done: String,
}

pub async fn show(
    context: RequestContext,
    Path(id): Path<String>,
    Query(params): Query<OrderParams>,
    last_carrier: LastCarrier,
) -> Result<Page, PageError> {
    let order = SellerOrder::load(&context, &id).await?;
    let sale = &order.sale;
    // The order can be shown without the pictures and the time zone of its drop.
    let drop = context.api().get(op::ReadDrop::new(&sale.drop_id)).await.ok();
    let pictures = Pictures::of(&drop);
    let bill = bill::read(&context, &sale.id).await?;
    let same_parcel = order.same_parcel(&context).await?;
    let can_record_refund = order.refund_to_pay().is_some() && !is_seller_taken_down(&context).await?;
    let has_other_rates = rates::quote(&context, &order).await?.is_some();
    let new_shipment = match order.is_unshipped() {
        true => Some(ShipmentFields::new(last_carrier.name(&context).await, &order, &same_parcel)),
        false => None,
    };
    let subject = format::percent_encode(&text("sales-mail-subject").with("reference", &sale.reference).to_string());
    let email = |email: &String| (display_email(email), format!("{}?subject={subject}", seller::mailto(email)));
    Page::render(&OrderPage {
        frame: context.frame().with_linked_styles(),
        clock: context.clock().or_in(drop.as_ref().and_then(|drop| drop.time_zone.as_deref())),
        done: done(&params.done, &order),
        warnings: warnings(&order).into_iter().chain(unused_shipping(&order, &same_parcel)).collect(),
        badges: badges(sale),
        lines: pictures.views(&sale.drop_id, &sale.lines),
        same_parcel,
        sums: sums(&order, &bill),
        email: sale.buyer_email.as_ref().map(email),
        address: sale.address.as_ref().map(|known| address::lines(&known.postal())).unwrap_or_default(),
        phone: sale.address.as_ref().and_then(|known| known.phone.clone()),
        can_record_refund,
        has_other_rates,
        can_move_pickup: order.awaits_pickup(),
        has_pickup_begun: sale.pickup.as_ref().is_some_and(|pickup| pickups::has_begun(&pickup.slot, context.now())),
        shipments: sale.shipments.iter().map(|shipment| ShipmentView::new(sale, shipment)).collect(),
        new_shipment,
        timeline: timeline::entries(sale),
        order,
    })
}

/// The newest takedowns are enough to choose the buttons, since the API decides.
async fn is_seller_taken_down(context: &RequestContext) -> Result<bool, PageError> {
    let takedowns = context.api().get(op::ListOwnTakedowns::new().with_query(ApiPage::first(20))).await?;
    Ok(takedowns.items.iter().any(|takedown| takedown.subject_id == takedown.creator_id))
}

/// Checked against the order, because the URL can be old.
fn done(form: &str, order: &SellerOrder) -> Option<&'static str> {
    let sale = &order.sale;
    let is_pending = sale.pending_refunds.amount > 0;
    let last_refund = sale.timeline.iter().rfind(|event| event.kind == SaleEventKind::Refunded);
    let last_refund = last_refund.and_then(|event| event.amount.as_ref());
    Some(t(match form {
        "refund" if is_pending => "sales-done-refund-started",
        "refund" if last_refund.is_some_and(|amount| amount.amount == 0) => "sales-done-removed",
        "refund" if last_refund.is_some() && sale.payment_reference.is_some() => "sales-done-refund-recorded",
        "refund" if sale.totals.refunds > 0 || sale.status == OrderStatus::Refunded => "sales-done-refunded",
        "ship" if order.is_shipped() => "sales-done-shipped",
        "ship" if !sale.shipments.is_empty() => "sales-done-partly-shipped",
        "shipment" if !sale.shipments.is_empty() => "sales-done-shipment",
        "undo" => "sales-done-undone",
        "swap" if !sale.swaps.is_empty() => "swap-done",
        "pickup" => "pickup-done",
        "address" => "sales-done-address",
        "rates" => "order-rates-done",
        "cancel" => match sale.status {
            OrderStatus::Cancelled => "sales-done-cancelled",
            OrderStatus::Paying => "sales-done-cancelling",
            OrderStatus::Reserved => return None,
            _ => "sales-done-not-cancelled",
        },
        _ => return None,
    }))
}

fn warnings(order: &SellerOrder) -> Vec<String> {
    let dispute = match order.sale.dispute {
        Some(Dispute::Open) => Some(t("sales-dispute-open").to_owned()),
        Some(Dispute::Lost) => Some(t("sales-dispute-lost").to_owned()),
        _ => None,
    };
    let words = if is_partly_withdrawn(&order.sale.lines) { "sales-partly-withdrawn" } else { "sales-withdrawn" };
    let withdrawal = open_withdrawal(&order.sale).map(|at| text(words).with("date", format::date(at)).to_string());
    let rehearsal = order.is_open_rehearsal().then(|| t("sales-rehearsal").to_owned());
    let hold = order.sale.shipping_hold.map(|_| t("sales-on-hold-note").to_owned());
    let change = change_warning(&order.sale).map(str::to_owned);
    dispute.into_iter().chain(withdrawal).chain(rehearsal).chain(hold).chain(change).collect()
}

/// Points to shipping cost that was kept for a parcel which will not be sent after all.
fn unused_shipping(order: &SellerOrder, same_parcel: &[SellerOrder]) -> Option<String> {
    let mut parcel = same_parcel.iter().chain([order]);
    if parcel.clone().any(|one| one.units_left() > 0 || !one.sale.shipments.is_empty()) {
        return None;
    }
    let sale = &parcel.find(|one| one.has_only_shipping_left())?.sale;
    let warning = text("sales-unused-shipping").with("reference", &sale.reference);
    Some(warning.with("amount", format::money(&sale.refundable_shipping)).to_string())
}

/// The lines below the total. Down to the net amount they add up as in the earnings and exports.
fn sums(order: &SellerOrder, bill: &Bill) -> Vec<Sum> {
    let (sale, totals) = (&order.sale, &order.sale.totals);
    let line = |label: &str, amount: i128, is_total| {
        let sign = if amount < 0 { "−" } else { "" };
        let money = order.money(u64::try_from(amount.unsigned_abs()).unwrap_or(u64::MAX));
        Sum { label: label.to_owned(), amount: format!("{sign}{}", format::money(&money)), is_total }
    };

    let mut sums = vec![line(t("sales-items"), bill.subtotal.amount.into(), false)];
    sums.extend(bill::discount(bill, format::money).map(|(label, amount)| Sum { label, amount, is_total: false }));
    sums.extend(bill.shipping.iter().map(|shipping| line(t("sales-sum-shipping"), shipping.amount.into(), false)));
    for (label, amount) in bill::adjustments(bill, format::money) {
        sums.push(Sum { label, amount, is_total: false });
    }

    let deductions =
        [("sales-sum-refunded", totals.refunds), ("sales-sum-dispute", totals.disputes), ("sales-sum-fee", totals.fee)];
    let deductions: Vec<_> = deductions.into_iter().filter(|(_, amount)| *amount != 0).collect();
    sums.extend(deductions.iter().map(|(label, amount)| line(t(label), -i128::from(*amount), false)));
    if order.is_sale && !deductions.is_empty() {
        sums.push(line(t("sales-sum-net"), totals.net.into(), true));
    }

    if !bill.tax_added {
        for rate in sale.taxes.iter().filter(|rate| rate.is_taxed()) {
            sums.push(line(&bill::with_rate("sales-sum-tax", &rate.percent), rate.tax.amount.into(), false));
        }
    } else if order.is_sale && i128::from(totals.tax) != i128::from(bill.tax.amount) {
        sums.push(line(t("receipt-tax-after-refunds"), totals.tax.into(), false));
    }
    if sale.pending_refunds.amount > 0 {
        sums.push(line(t("sales-sum-pending"), -i128::from(sale.pending_refunds.amount), false));
    }
    if let Some(method) = &sale.payment_method {
        let name = method.brand().unwrap_or(t("method-card"));
        sums.push(Sum { label: t("method-paid-with").to_owned(), amount: name.to_owned(), is_total: false });
    }
    sums
}
