//! `order bill` and `order receipt`

use clap::Args;
use livedrop_proto::input::format_timestamp;
use livedrop_proto::rest::bills::{Bill, CreditNote, ReadBill, ReceiptCorrection, TaxAtRate};
use livedrop_proto::rest::destinations::AddedTax;
use livedrop_proto::rest::earnings::signed_decimal;
use livedrop_proto::rest::operations as op;

use super::context::Context;
use super::error::{CommandError, Exit};
use super::money;

#[derive(Debug, Args)]
pub struct BillArgs {
    id: String,
    /// Show what an unpaid order would cost if it were shipped there, such as DE or US-CA
    #[arg(long, value_name = "PLACE")]
    to: Option<String>,
    /// Show what an unpaid order would cost if it were picked up
    #[arg(long, conflicts_with = "to")]
    pickup: bool,
}

pub async fn bill(context: &Context, args: BillArgs) -> Result<Exit, CommandError> {
    let mut query = ReadBill::builder().maybe_pickup(args.pickup.then_some(true)).build();
    if let Some(place) = &args.to {
        let mut codes = place.splitn(2, '-').map(str::to_ascii_uppercase);
        query.country = codes.next();
        query.region = codes.next();
    }

    let id = &args.id;
    let what = format!("the bill of {id} cannot be shown");
    let bill = context
        .signed_in(&what, async |client| client.call(op::ReadOrderBill::new(id).with_query(query.clone())).await)
        .await?;

    let amounts = [
        ("items", Some(&bill.subtotal)),
        ("shipping", bill.shipping.as_ref()),
        ("reduction", bill.reduction.as_ref()),
        ("added tax", bill.tax_added.then_some(&bill.tax)),
        ("overpaid", bill.overpaid.as_ref()),
        ("total", Some(&bill.total)),
        ("to free shipping", bill.missing_for_free_shipping.as_ref()),
        ("shipping back", bill.free_shipping_refund.as_ref()),
    ];
    let mut fields: Vec<_> = amounts.into_iter().filter_map(|(name, sum)| Some((name, money::show(sum?)))).collect();
    fields.extend(bill.discount.iter().map(super::discount::field));
    fields.extend(rate_fields(&bill.taxes));
    context.output.record(&bill, fields)?;
    Ok(Exit::Ok)
}

pub async fn receipt(context: &Context, id: &str) -> Result<Exit, CommandError> {
    let what = format!("the receipt of {id} cannot be shown");
    let receipt = context.signed_in(&what, async |client| client.call(op::ReadOrderReceipt::new(id)).await).await?;

    let mut fields = vec![("order", receipt.order_id.clone())];
    fields.extend(receipt.number.clone().map(|number| ("number", number)));
    fields.extend(receipt.date.clone().map(|date| ("date", date)));
    fields.push(("paid at", format_timestamp(receipt.paid_at.timestamp(), &receipt.time_zone)));
    fields.extend(receipt.payment_method.as_ref().map(|method| ("method", method.name.clone())));
    fields.push(("seller", receipt.seller.clone()));

    for paid in receipt.lines_as_paid() {
        fields.push(("product", paid.product.clone().unwrap_or_default()));
        fields.push(("sku", paid.sku.clone()));
        fields.push(("units", format!("{} for {} each", paid.quantity, money::show(&paid.unit_price))));
    }

    let bill = receipt.bill.as_ref();
    fields.extend(bill.iter().flat_map(|bill| &bill.discount).map(super::discount::field));
    fields.extend(receipt.postage.iter().map(|postage| ("postage", money::show(postage))));
    fields.extend(receipt.added_tax.iter().map(|added| added_tax_field(added, bill)));
    fields.push(("amount", money::show(&receipt.amount)));
    fields.extend(bill.into_iter().flat_map(|bill| rate_fields(&bill.taxes)));

    for swap in &receipt.swaps {
        fields.push(("swapped", format!("{} × {} for {}", swap.units, swap.sku, swap.new_sku)));
    }
    for correction in &receipt.corrections {
        fields.push(("correction", correction_words(correction, &receipt.amount.currency)));
    }
    fields.extend(receipt.credit_notes.iter().map(|note| ("credit note", credit_note_words(note))));
    fields.push(("refunded", money::show(&receipt.refunded)));
    if let (Some(tax), Some(percent)) = (&receipt.tax, &receipt.tax_percent) {
        fields.push(("tax", format!("{} included{}", money::show(tax), single_rate(percent, bill))));
    }

    context.output.record(&receipt, fields)?;
    Ok(Exit::Ok)
}

pub fn added_tax_field(added: &AddedTax, bill: Option<&Bill>) -> (&'static str, String) {
    ("added tax", format!("{}{}", money::show(&added.amount), single_rate(&added.percent, bill)))
}

/// ` (19 %)`, or nothing if the bill has several rates.
fn single_rate(percent: &str, bill: Option<&Bill>) -> String {
    if bill.is_some_and(|bill| bill.taxes.len() > 1) { String::new() } else { format!(" ({percent} %)") }
}

pub fn rate_fields(taxes: &[TaxAtRate]) -> Vec<(&'static str, String)> {
    taxes.iter().map(|rate| ("rate", rate_words(rate))).collect()
}

fn rate_words(rate: &TaxAtRate) -> String {
    format!("{} %: net {}, tax {}", rate.percent, money::show(&rate.net), money::show(&rate.tax))
}

fn credit_note_words(note: &CreditNote) -> String {
    let mut lines = vec![format!("{} of {}: {}", note.number, note.date, money::show(&note.amount))];
    lines.extend(note.taxes.iter().map(rate_words));
    lines.extend(note.overpaid.as_ref().map(|overpaid| format!("overpaid: {}", money::show(overpaid))));
    lines.extend(note.void_since.as_ref().map(|day| format!("void since {day}")));
    lines.join("\n")
}

fn correction_words(correction: &ReceiptCorrection, currency: &str) -> String {
    let mut lines = vec![correction.date.clone()];
    for change in &correction.changes {
        let codes: Vec<&str> = change.country.iter().chain(&change.region).map(String::as_str).collect();
        let place = if codes.is_empty() { String::new() } else { format!(" in {}", codes.join("-")) };
        let net = signed_decimal(change.net, currency);
        let tax = signed_decimal(change.tax, currency);
        lines.push(format!("{} %{place}: net {net} {currency}, tax {tax} {currency}", change.percent));
    }
    lines.join("\n")
}
