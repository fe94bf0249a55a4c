//! The JSON of a receipt. Its amounts are those of the bill as it was paid. Its number, its credit notes and its corrections
//! are rows of the journal.

use livedrop_domain::books::journal::{self, Kind, Row, TaxLine};
use livedrop_domain::books::payments::{Payment, Refund};
use livedrop_domain::catalogue::names;
use livedrop_domain::people::seller_details;
use livedrop_domain::selling::drops::{self, Drop};
use livedrop_domain::selling::orders::{self, Order, RateSum};
use livedrop_domain::selling::shipping::{self, CorrectionKind};
use livedrop_domain::{FatalError, Money, View};
use livedrop_proto::input::{format_day, format_percent};
use livedrop_proto::rest::bills::{CreditNote, FormerPlace, ReceiptCorrection, TaxChange};
use livedrop_proto::rest::lines::LineUnits;
use livedrop_proto::rest::models::Receipt;
use livedrop_proto::rest::payment_methods::PaymentMethod;
use livedrop_proto::rest::seller_details::OwnTerms;

use crate::bill_json::{added_tax_shape, bill_shape, kept_taxes, taxes_shape};
use crate::format;
use crate::order_json::{line_units_shape, named_lines};
use crate::payment_methods::method_of;
use crate::swaps::named_swaps;

/// The number and the date of a receipt.
pub struct ReceiptHeading {
    /// Free orders have none, and neither have those that were paid before receipts were numbered.
    pub number: Option<String>,
    /// As in `2027-03-14`.
    pub date: String,
}

impl ReceiptHeading {
    pub fn read(view: &dyn View, drop: &Drop, payment: &Payment) -> Result<Self, FatalError> {
        Ok(Self::new(&journal::of_order(view, payment.order_id)?, drop, payment))
    }

    fn new(rows: &[Row], drop: &Drop, payment: &Payment) -> Self {
        if let Some(row) = rows.iter().find(|row| row.kind == Kind::Payment)
            && let Some(document) = row.document
        {
            return ReceiptHeading { number: Some(document.to_string()), date: format_day(row.day) };
        }
        ReceiptHeading { number: None, date: format::receipt_date(drop, payment).to_string() }
    }
}

/// `None` for a free order.
pub fn paid_with(payment: &Payment) -> Option<PaymentMethod> {
    (payment.amount.amount > 0).then(|| method_of(payment))
}

/// The receipt of an order that was paid.
pub fn receipt_shape(view: &dyn View, order: &Order, payment: &Payment) -> Result<Receipt, FatalError> {
    let Some(drop) = drops::get(view, order.drop_id)? else {
        return Err(FatalError::new("reading a receipt", format!("{} has no drop", order.id)));
    };
    let (_, time_zone) = format::time_zone(&drop);
    let rows = journal::of_order(view, order.id)?;
    let heading = ReceiptHeading::new(&rows, &drop, payment);

    let uncorrected = orders::as_paid(view, order)?;
    let as_paid = uncorrected.as_ref().unwrap_or(order);
    let paid_bill = as_paid.bill(&drop);
    let lines = named_lines(view, order, &drop)?;
    let paid_lines = uncorrected.as_ref().map(|order| named_lines(view, order, &drop)).transpose()?;

    let changes = shipping::corrections(view, order.id)?;
    let is_of_delivery =
        |kind: &CorrectionKind| matches!(kind, CorrectionKind::Address | CorrectionKind::ByBuyer { .. });
    let last_change = changes.iter().rfind(|change| is_of_delivery(&change.kind));

    let mut own_terms = None;
    if let Some(version) = payment.own_terms {
        own_terms = Some(own_terms_shape(version, seller_details::own_terms(view, drop.creator_id, version)?));
    }

    let money = |amount: u64| format::money(Money { amount, ..payment.amount });
    let bill = order.bill(&drop);
    let kept_tax = kept_taxes(&bill, payment).map(|taxes| money(taxes.iter().map(|rate| rate.tax.amount).sum()));

    Ok(Receipt::builder()
        .order_id(order.id.to_string())
        .seller(names::seller(view, order, &drop)?)
        .product(lines[0].product.clone().unwrap_or_default())
        .sku(order.sku.as_str())
        .quantity(order.quantity)
        .unit_price(format::money(order.unit_price))
        .maybe_postage(order.shipping.as_ref().map(|shipping| money(shipping.postage)))
        .amount(format::money(payment.amount))
        .refunded(money(payment.refunded()))
        .paid_at(format::time(payment.started_at))
        .time_zone(time_zone)
        .maybe_tax_percent(bill.main_rate().map(format_percent))
        .maybe_tax(kept_tax)
        .maybe_added_tax(added_tax_shape(as_paid, &paid_bill))
        .lines(lines)
        .maybe_drop_title(drop.options.title.clone())
        .maybe_number(heading.number)
        .date(heading.date)
        .maybe_payment_method(paid_with(payment))
        .bill(bill_shape(as_paid, &paid_bill))
        .maybe_paid_lines(paid_lines)
        .maybe_former_place(former_place(&rows))
        .credit_notes(credit_notes(&rows, order, payment, paid_bill.states_tax()))
        .corrections(corrections(&rows))
        .swaps(named_swaps(view, order, &drop, &changes)?)
        .maybe_delivery_changed_at(last_change.map(|change| format::time(change.at)))
        .maybe_own_terms(own_terms.filter(|terms| terms.text.is_some() || terms.statement.is_some()))
        .build())
}

pub fn own_terms_shape(version: u64, terms: seller_details::OwnTerms) -> OwnTerms {
    OwnTerms::builder().version(version).maybe_text(terms.text).maybe_statement(terms.statement).build()
}

/// The place of the first of these rows, if a later one has another.
fn former_place(rows: &[Row]) -> Option<FormerPlace> {
    let place = rows.first()?.location?;
    if rows.iter().all(|row| row.location == Some(place)) {
        return None;
    }

    let region = place.region.map(|region| region.to_string());
    Some(FormerPlace::builder().country(place.country.to_string()).maybe_region(region).build())
}

fn credit_notes(rows: &[Row], order: &Order, payment: &Payment, states_tax: bool) -> Vec<CreditNote> {
    let money = |amount| format::money(Money { amount, ..payment.amount });
    let returned =
        |line: &TaxLine| RateSum { rate: line.rate, net: line.net.unsigned_abs(), tax: line.tax.unsigned_abs() };

    let mut notes = Vec::new();
    for (index, row) in rows.iter().enumerate() {
        let Some(document) = row.document else { continue };
        let Some(refund) = payment.refunds.iter().find(|refund| Some(refund.number) == row.refund) else { continue };
        let failure = rows[index..].iter().find(|later| later.kind == Kind::FailedRefund && later.refund == row.refund);

        // An overpayment is no sale at the rate of 0, and the correction before it has already taken its tax back.
        let mut rates: Vec<RateSum> = row.taxes.iter().map(returned).collect();
        if let Some(untaxed) = rates.iter_mut().find(|sum| sum.rate == 0) {
            untaxed.net = untaxed.net.saturating_sub(row.refunded_overpayment.unwrap_or(0));
        }
        rates.retain(|sum| sum.gross() > 0);

        // A receipt without tax can have been moved to a place that has some.
        let has_tax = states_tax || rates.iter().any(|sum| sum.rate > 0);

        let note = CreditNote::builder()
            .number(document.to_string())
            .date(format_day(row.day))
            .refund(refund.number)
            .amount(money(row.amount.unsigned_abs()))
            .lines(refunded_units(order, payment, refund))
            .maybe_shipping(row.refunded_shipping.map(money))
            .maybe_overpaid(row.refunded_overpayment.map(money))
            .taxes(if has_tax { taxes_shape(&rates, row.currency) } else { Vec::new() })
            .maybe_former_place(former_place(&rows[index..]))
            .maybe_void_since(failure.map(|failure| format_day(failure.day)));
        notes.push(note.build());
    }
    notes
}

fn refunded_units(order: &Order, payment: &Payment, refund: &Refund) -> Vec<LineUnits> {
    if let Some(lines) = &refund.lines {
        return line_units_shape(lines);
    }
    if let Some(units) = refund.units {
        return vec![LineUnits::new(order.sku.as_str(), units)];
    }

    // The refund that ends an order names no units, because it is of all that are left.
    let is_last = payment.valid_refunds().next_back().is_some_and(|last| last.number == refund.number);
    if order.status == orders::Status::Confirmed || !is_last {
        return Vec::new();
    }
    let left = order.lines().filter(|line| line.units_left() > 0);
    left.map(|line| LineUnits::new(line.sku, line.units_left())).collect()
}

fn corrections(rows: &[Row]) -> Vec<ReceiptCorrection> {
    let pairs = rows.windows(2).filter(|pair| pair[1].kind == Kind::Correction);
    pairs.map(|pair| correction_shape(&pair[0], &pair[1])).collect()
}

/// The lines of a correction without the overpayment, which no document shows as a sale.
fn corrected_sales(previous: &Row, row: &Row) -> Vec<TaxLine> {
    let held = |row: &Row| row.held_overpayment.unwrap_or(0) as i64;
    let mut lines = row.taxes.clone();
    for (location, net) in [(previous.location, held(previous)), (row.location, -held(row))] {
        match lines.iter().position(|line| line.rate == 0 && line.location == location) {
            Some(index) => lines[index].net += net,
            None => lines.push(TaxLine { location, rate: 0, net, tax: 0 }),
        }
    }
    lines.retain(|line| line.net != 0 || line.tax != 0);
    lines
}

fn correction_shape(previous: &Row, row: &Row) -> ReceiptCorrection {
    let change = |line: &TaxLine| {
        TaxChange::builder()
            .maybe_country(line.location.map(|place| place.country.to_string()))
            .maybe_region(line.location.and_then(|place| place.region).map(|region| region.to_string()))
            .percent(format_percent(line.rate))
            .net(line.net)
            .tax(line.tax)
            .build()
    };

    let mut changes: Vec<TaxChange> = corrected_sales(previous, row).iter().map(change).collect();
    changes.sort_by_key(|change| change.net >= 0);
    ReceiptCorrection::builder().date(format_day(row.day)).changes(changes).build()
}
