//! Prints a creator's orders and their sums.

use livedrop_proto::input::{address, country};
use livedrop_proto::rest::earnings::signed_decimal;
use livedrop_proto::rest::lines::LineUnits;
use livedrop_proto::rest::refunds::RefundQuote;
use livedrop_proto::rest::sales::{ItemSales, Sale, SaleEvent, SaleShipment, SalesPeriod, SalesSummary, SalesTotals};
use serde::Serialize;

use crate::ctl::context::Context;
use crate::ctl::error::CommandError;
use crate::ctl::money;
use crate::ctl::order::skus_of;

/// `data` is what is printed as JSON.
pub fn list(context: &Context, data: &impl Serialize, sales: &[Sale]) -> Result<(), CommandError> {
    let row = |sale: &Sale| {
        let (product, sku, units) = match sale.lines.len() {
            0 | 1 => (sale.product.clone(), sale.sku.clone(), sale.quantity),
            lines => (
                sale.drop_title.clone().unwrap_or_else(|| sale.product.clone()),
                format!("{} and {} more", sale.sku, lines - 1),
                sale.lines.iter().map(|line| line.quantity).sum(),
            ),
        };
        vec![
            sale.reference.clone(),
            sale.paid_at.to_string(),
            sale.buyer_label().unwrap_or("-").to_owned(),
            sale.buyer_email.clone().unwrap_or_else(|| "-".to_owned()),
            product,
            sku,
            units.to_string(),
            money::show(&sale.amount),
            status(sale),
        ]
    };
    let header = ["ORDER", "PAID AT", "BUYER", "EMAIL", "PRODUCT", "SKU", "UNITS", "AMOUNT", "STATUS"];
    Ok(context.output.list(data, &header, sales.iter().map(row).collect())?)
}

pub fn sale(context: &Context, sale: &Sale) -> Result<(), CommandError> {
    let mut fields = vec![("order", format!("{} ({})", sale.reference, sale.id)), ("status", status(sale))];
    fields.extend(sale.buyer_name.clone().map(|name| ("buyer", name)));
    fields.extend(sale.buyer_email.clone().map(|email| ("email", email)));
    if let Some(to) = &sale.address {
        fields.push(("address", address::lines(&to.postal(), country::name(&to.country).unwrap_or("")).join("\n")));
        fields.extend(to.phone.clone().map(|phone| ("phone", phone)));
    }
    if let Some(pickup) = &sale.pickup {
        fields.push(("pickup", crate::ctl::pickup::show_slot(&pickup.slot)));
        fields.extend(pickup.name.clone().map(|name| ("pickup name", name)));
        fields.extend(pickup.collected_at.map(|at| ("collected at", at.to_string())));
        fields.extend(pickup.no_show_at.map(|at| ("no-show at", at.to_string())));
    }
    fields.extend(sale.note.clone().map(|note| ("note", note)));
    let first_skus = sale.lines.first().map_or_else(|| sale.sku.clone(), skus_of);
    fields.push(("product", format!("{} × {}, {first_skus}", sale.quantity, sale.product)));
    for line in sale.lines.iter().skip(1) {
        let product = line.product.as_deref().unwrap_or_default();
        fields.push(("product", format!("{} × {product}, {}", line.quantity, skus_of(line))));
    }
    let owed = sale.lines.iter().filter_map(|line| Some(LineUnits::new(&line.sku, line.owed_units?)));
    let owed: Vec<LineUnits> = owed.collect();
    fields.extend((!owed.is_empty()).then(|| ("to deliver", line_units(&owed))));
    let to_refund = sale.withdrawn_lines.as_deref().filter(|lines| !lines.is_empty());
    fields.extend(to_refund.map(|lines| ("withdrawn", line_units(lines))));
    fields.extend((!sale.same_parcel.is_empty()).then(|| ("same parcel", sale.same_parcel.join(", "))));
    fields.push(("drop", sale.drop_id.clone()));
    fields.extend(amounts(&sale.totals, &sale.amount.currency));
    fields.extend(crate::ctl::receipt::rate_fields(&sale.taxes));
    fields.extend(sale.receipt_number.clone().map(|number| ("receipt", number)));
    fields.extend(sale.payment_method.as_ref().map(|method| ("paid with", method.name.clone())));
    fields.extend(sale.terms_statement.clone().map(|statement| ("buyer ticked", statement)));
    fields.extend(sale.terms_text.clone().map(|text| ("terms", text)));
    fields.push(("refundable", money::show(&sale.refundable)));
    let shipment = |sent: &SaleShipment| {
        let parts = [Some(sent.carrier.clone()), sent.number.clone(), sent.link.clone()];
        let units = (!sent.lines.is_empty()).then(|| line_units(&sent.lines));
        ("shipment", format!("{}: {}", sent.id, joined(parts.into_iter().chain([units]))))
    };
    fields.extend(sale.shipments.iter().map(shipment));
    for swap in &sale.swaps {
        fields.push(("swapped", format!("{} {} × {} for {}", swap.at, swap.units, swap.sku, swap.new_sku)));
    }
    let event = |event: &SaleEvent| {
        let amount = event.amount.as_ref().map(money::show);
        let what = joined([
            Some(words(event.kind)),
            amount,
            event.lines.as_deref().map(line_units),
            event.carrier.clone(),
            event.number.clone(),
        ]);
        format!("{} {what}", event.at)
    };
    fields.push(("history", sale.timeline.iter().map(event).collect::<Vec<_>>().join("\n")));
    Ok(context.output.record(sale, fields)?)
}

pub fn summary(context: &Context, summary: &SalesSummary) -> Result<(), CommandError> {
    let counts = &summary.counts;
    let mut fields = vec![
        ("all orders", counts.all.to_string()),
        ("to ship", counts.to_ship.to_string()),
        ("on hold", counts.on_hold.to_string()),
        ("shipped", counts.shipped.to_string()),
        ("refunded", counts.refunded.to_string()),
        ("disputed", counts.disputed.to_string()),
        ("withdrawn", counts.withdrawn.to_string()),
    ];
    for SalesPeriod { currency, livemode, totals, .. } in &summary.periods {
        let test = if *livemode { "" } else { ", with test money" };
        fields.push(("paid in period", format!("{} in {currency}{test}", totals.orders)));
        fields.extend(amounts(totals, currency));
    }
    let item = |item: &ItemSales| ("sold", format!("{} × {} for {}", item.units, item.sku, money::show(&item.amount)));
    fields.extend(summary.items.iter().flatten().map(item));
    Ok(context.output.record(summary, fields)?)
}

pub fn quote(context: &Context, quote: &RefundQuote) -> Result<(), CommandError> {
    let mut fields = vec![
        ("refund", money::show(&quote.amount)),
        ("units", quote.units.to_string()),
        ("of which shipping", money::show(&quote.shipping)),
        ("refundable", money::show(&quote.refundable)),
    ];
    fields.extend(quote.already_refunded.as_ref().map(|amount| ("already refunded", money::show(amount))));
    fields.extend(quote.kept_shipping.as_ref().map(|amount| ("kept for the parcel", money::show(amount))));
    Ok(context.output.record(quote, fields)?)
}

fn amounts(totals: &SalesTotals, currency: &str) -> [(&'static str, String); 8] {
    let SalesTotals { sales, shipping, refunds, disputes, fee, net, tax, revenue, .. } = *totals;
    let named = [
        ("sales", sales),
        ("shipping", shipping),
        ("refunds", refunds),
        ("disputes", disputes),
        ("fee", fee),
        ("net", net),
        ("included tax", tax),
        ("revenue", revenue),
    ];
    named.map(|(name, amount)| (name, format!("{} {currency}", signed_decimal(amount, currency))))
}

fn status(sale: &Sale) -> String {
    let is_partly_refunded = (1..sale.amount.amount).contains(&sale.refundable.amount) && sale.totals.disputes == 0;
    joined([
        Some(if is_partly_refunded { "partly refunded".to_owned() } else { words(sale.status) }),
        sale.country
            .as_ref()
            .map(|_| sale.shipping_hold.map_or_else(|| words(sale.fulfillment), |_| "on hold".to_owned())),
        sale.pickup.as_ref().map(|pickup| crate::ctl::pickup::state(pickup).to_owned()),
        sale.dispute.map(|dispute| format!("dispute {}", words(dispute))),
        sale.withdrawn_at
            .as_ref()
            .map(|_| if sale.withdrawn_lines.is_some() { "partly withdrawn" } else { "withdrawn" }.to_owned()),
    ])
}

fn line_units(lines: &[LineUnits]) -> String {
    joined(lines.iter().map(|line| Some(format!("{} × {}", line.units, line.sku))))
}

/// The name of a variant in JSON, with spaces.
fn words(variant: impl Serialize) -> String {
    serde_json::to_value(variant).ok().and_then(|name| Some(name.as_str()?.replace('_', " "))).unwrap_or_default()
}

fn joined(parts: impl IntoIterator<Item = Option<String>>) -> String {
    parts.into_iter().flatten().collect::<Vec<_>>().join(", ")
}
