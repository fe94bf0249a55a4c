//! The orders of each release keep their amounts and receipts, are entered in the journal, and can still be refunded.

use std::collections::BTreeMap;

use livedrop_domain::MemView;
use livedrop_domain::books::earnings::Totals;
use livedrop_domain::books::journal::{self, DocumentKind};
use livedrop_domain::books::payments::{self, Payment, Refund, RefundOutcome, ReportRefund, RequestRefund};
use livedrop_domain::catalogue::names;
use livedrop_domain::checking::invariants;
use livedrop_domain::machine::state_machine::testing::Machine;
use livedrop_domain::selling::orders::{self, Bill, Order, Status};
use livedrop_domain::selling::{drops, sales};

use super::{copy_of, release_archives, upgrade};

#[tokio::test]
async fn orders_of_every_release_keep_their_amounts_and_can_be_refunded() {
    for release in release_archives() {
        println!("{}", release.display());
        let mut machine = copy_of(&release);
        let released = machine.view.clone();
        let mut sold = payments::list(&released, None, usize::MAX).expect("no fault");
        sold.retain(|(payment, _)| payment.charged() > 0 && payment.cancel_reason.is_none());

        machine.now = machine.now.after_ms(1);
        upgrade(&mut machine);
        assert!(journal::is_complete(&machine.view).expect("no fault"));
        for (payment, order) in &sold {
            assert_same_receipt(&released, &machine.view, order, payment);
            assert_entered(&released, &machine.view, payment);
        }

        sold.retain(|(payment, order)| order.status == Status::Confirmed && !payment.is_disputed());
        assert!(!sold.is_empty(), "no order can be refunded");
        // The newest come first, since an order keeps the postage that later ones in its parcel need.
        for (_, order) in sold.iter().rev() {
            refund_in_full(&mut machine, order);
        }
        invariants::check(&machine.view).expect("every invariant holds");
    }
}

/// Compares all that a receipt is made of. Its tax is worked out here as the releases did.
fn assert_same_receipt(released: &MemView, view: &MemView, order: &Order, payment: &Payment) {
    assert_eq!(orders::get(view, order.id).expect("no fault").as_ref(), Some(order));
    assert_eq!(payments::get(view, order.id).expect("no fault").as_ref(), Some(payment));

    let drop_in = |view: &MemView| drops::get(view, order.drop_id).expect("no fault").expect("drops are kept");
    let seller_in = |view: &MemView| names::seller(view, order, &drop_in(view)).expect("no fault");
    assert_eq!(seller_in(view), seller_in(released));

    let rate = drop_in(released).terms.and_then(|terms| terms.tax_rate(order.location()));
    let tax = payment.added_tax.unwrap_or(payment.amount.included_tax(rate.unwrap_or(0)).amount);
    // Releases since 0.6.0 have stored the bill, which can have several rates.
    let tax = order.stored_bill.as_ref().map_or(tax, |bill| tax_of_prices(order, bill));
    let drop = drop_in(view);
    assert_eq!(order.bill(&drop).total(), payment.charged());
    assert_eq!(order.bill(&drop).tax(), tax);
}

/// Works the tax out from the order's prices and the bill's rates, without the tax amounts that the bill has. It is rounded
/// half up, once for each rate. Rates are in thousandths of a percent.
fn tax_of_prices(order: &Order, bill: &Bill) -> u64 {
    let mut amounts_by_rate: BTreeMap<u64, u64> = BTreeMap::new();
    for (line, billed) in order.lines().zip(&bill.lines) {
        let amount = line.unit_price.amount * u64::from(line.quantity) - billed.charge.reduction;
        *amounts_by_rate.entry(billed.charge.rate.into()).or_default() += amount;
    }
    for postage in &bill.shipping {
        *amounts_by_rate.entry(postage.rate.into()).or_default() += postage.amount - postage.reduction;
    }

    let mut tax = 0;
    for (rate, amount) in amounts_by_rate {
        let whole = if bill.terms.adds_tax { 100_000 } else { 100_000 + rate };
        tax += (2 * amount * rate + whole) / (2 * whole);
    }
    tax
}

fn assert_entered(released: &MemView, view: &MemView, payment: &Payment) {
    let rows = journal::of_order(view, payment.order_id).expect("no fault");
    if journal::is_complete(released).expect("no fault") {
        assert_eq!(rows, journal::of_order(released, payment.order_id).expect("no fault"));
        return;
    }

    assert_eq!(rows[0].at, payment.started_at);
    assert_eq!(rows[0].amount, payment.charged() as i64);
    assert_eq!(rows[1..].iter().map(|row| -row.amount).sum::<i64>(), payment.refunded() as i64);
    assert!(rows.iter().all(|row| row.document.is_none()), "the buyer's receipt has no number");

    // Releases since 0.3.0 have stored the earnings of each order.
    if let Some(sale) = sales::get(released, payment.order_id).expect("no fault") {
        assert_eq!(sum(rows.iter().map(|row| row.totals)), sum(sale.days.iter().map(|(_, day)| day.totals)));
    }
}

fn refund_in_full(machine: &mut Machine, order: &Order) {
    let order_id = order.id;
    let request = RequestRefund {
        order_id,
        requested_by: livedrop_domain::AccountId::from_u128(0),
        is_operator: true,
        amount: None,
        restock: false,
        units: None,
    };
    machine.run_unchecked(request).expect("it can be refunded");

    let payment = payments::get(&machine.view, order_id).expect("no fault").expect("it was paid");
    for &Refund { number, attempt, .. } in payment.open_refunds() {
        let result = RefundOutcome::Done { refund_id: format!("re_{number}") };
        machine.run_unchecked(ReportRefund { order_id, number, attempt, result }).expect("the attempt is current");
    }

    let rows = journal::of_order(&machine.view, order_id).expect("no fault");
    let totals = sum(rows.iter().map(|row| row.totals));
    assert_eq!(totals.refunds, payment.charged() as i64, "{rows:?}");
    assert_eq!(totals.tax, 0, "{rows:?}");
    assert_eq!(rows.last().and_then(|row| row.document).map(|document| document.kind), Some(DocumentKind::CreditNote));
}

fn sum(all: impl Iterator<Item = Totals>) -> Totals {
    let mut sum = Totals::default();
    for totals in all {
        sum += totals;
    }
    sum
}
