//! The journal has every cent once, and its past stays as it was.

use std::collections::BTreeMap;

use livedrop_proto::rest::journal::{JournalEntry, JournalTax};
use livedrop_proto::rest::orders::OrderStatus;

use super::{Expectation, Finding, Moment, Rule};
use crate::bill;
use crate::steps::{AfterSale, Refund, Step};
use crate::view::FIRST_MONTH;

pub const ENTRIES_STAY: Expectation = Expectation("An entry of the journal never changes");
pub const CLOSED_MONTH_STAYS: Expectation = Expectation("The journal and the reports of a closed month never change");
pub const DATE_IS_THE_SELLERS: Expectation =
    Expectation("A sale has the date of its drop's zone, unless that is closed");
pub const NUMBERS_RUN: Expectation =
    Expectation("Entries, receipts and credit notes are numbered without gap or repeat");
pub const REPORT_IS_THE_SUM: Expectation =
    Expectation("The earnings and the tax of a month are the sums of its entries");
pub const KEPT_TAX_IS_RIGHT: Expectation =
    Expectation("An order's entries leave what was not refunded, with the tax of its rates, at its present place");
pub const ALL_GOES_BACK: Expectation = Expectation("All refunds in any order return exactly the charge and its tax");
pub const UNIT_RETURNS_ITS_RATE: Expectation = Expectation("A unit is refunded at its own tax rate");
pub const FEE_IS_RIGHT: Expectation =
    Expectation("The fee is its share of the charge without added tax, and refunds return their share of it");
pub const DISPUTE_TAKES_THE_REST: Expectation = Expectation("A lost dispute takes what was not refunded, and no more");

/// The fee of a shop with Connect, in hundredths of a percent.
const FEE_RATE: i64 = 250;

pub const RULES: &[Rule] = &[
    past_stays,
    dates_are_the_sellers,
    numbers_run,
    report_is_the_sum,
    orders_add_up,
    unit_returns_its_rate,
    fee_is_right,
    dispute_takes_the_rest,
];

/// The net amount and the tax by country, state and rate, without sums of nothing.
type Sums<'a> = BTreeMap<([Option<&'a str>; 2], u64), [i64; 2]>;

fn sums<'a>(parts: impl Iterator<Item = &'a JournalTax>) -> Sums<'a> {
    let mut sums = Sums::new();
    for part in parts {
        let place = [part.country.as_deref(), part.region.as_deref()];
        let [net, tax] = sums.entry((place, bill::rate(Some(&part.percent)))).or_default();
        *net += part.net;
        *tax += part.tax;
    }
    sums.retain(|_, sum| *sum != [0, 0]);
    sums
}

fn in_first_month(entries: &[JournalEntry]) -> impl Iterator<Item = &JournalEntry> {
    entries.iter().filter(|entry| entry.date.starts_with(FIRST_MONTH))
}

fn past_stays(moment: &Moment, findings: &mut Vec<Finding>) {
    for (seller, before) in &moment.before.journals {
        let after = &moment.after.journals[seller];
        if let Some(lost) = before.entries.iter().find(|entry| !after.entries.contains(entry)) {
            findings.push(ENTRIES_STAY.broken(format!("{seller} no longer has {lost:?}")));
        }

        let is_same = after.is_first_month_closed()
            && in_first_month(&after.entries).eq(in_first_month(&before.entries))
            && after.first_month.totals == before.first_month.totals
            && after.first_month.taxes == before.first_month.taxes;
        if before.is_first_month_closed() && !is_same {
            findings.push(CLOSED_MONTH_STAYS.broken(format!("{seller} has {after:?}, and had {before:?}")));
        }
    }
}

fn dates_are_the_sellers(moment: &Moment, findings: &mut Vec<Finding>) {
    for drop in moment.after.drops.values() {
        let Some(zone) = &drop.time_zone else { continue };
        for order in drop.orders.iter().filter(|order| moment.before.entries_of(&order.id).is_empty()) {
            let Some(charge) = moment.after.entries_of(&order.id).into_iter().next() else { continue };
            let at = charge.recorded_at.timestamp();
            let mut due = at.in_tz(zone).expect("the zone is known").date();

            let journal = &moment.after.journals[&drop.seller];
            let may_be_postdated = journal.entries.len() > 1 && journal.is_first_month_closed();
            if may_be_postdated && due.to_string().starts_with(FIRST_MONTH) && !charge.date.starts_with(FIRST_MONTH) {
                due = due.last_of_month().tomorrow().expect("time goes on");
            }
            if charge.date != due.to_string() {
                findings.push(DATE_IS_THE_SELLERS.broken_in(drop, format!("{order} is of {}, not {due}", charge.date)));
            }
        }
    }
}

fn numbers_run(moment: &Moment, findings: &mut Vec<Finding>) {
    for (seller, journal) in &moment.after.journals {
        for (livemode, mark) in [(false, "TEST-"), (true, "")] {
            let entries = || journal.entries.iter().filter(move |entry| entry.livemode == livemode);
            let of_sales =
                |kind: &'static str| entries().filter(move |entry| entry.kind == kind && !entry.taxes.is_empty());
            let series: [(&str, Vec<Option<&String>>); 3] = [
                ("", entries().map(|entry| Some(&entry.number)).collect()),
                ("R-", of_sales("payment").map(|entry| entry.receipt.as_ref()).collect()),
                ("C-", of_sales("refund").map(|entry| entry.credit_note.as_ref()).collect()),
            ];

            for (prefix, numbers) in series {
                if !(1..=numbers.len()).all(|count| numbers.contains(&Some(&format!("{mark}{prefix}{count}")))) {
                    findings.push(NUMBERS_RUN.broken(format!("{seller} has {numbers:?}")));
                }
            }
        }
    }
}

fn report_is_the_sum(moment: &Moment, findings: &mut Vec<Finding>) {
    for (seller, journal) in &moment.after.journals {
        let report = &journal.first_month;
        let entered = sums(in_first_month(&journal.entries).flat_map(|entry| &entry.taxes));
        let reported = sums(report.taxes.iter().flatten().flat_map(|funds| &funds.rates));
        let earned: i64 = in_first_month(&journal.entries).map(|entry| entry.earnings).sum();
        if entered != reported || earned != report.totals.iter().map(|totals| totals.net).sum::<i64>() {
            findings.push(REPORT_IS_THE_SUM.broken(format!("{seller} has {report:?}, not {earned} and {entered:?}")));
        }
    }
}

fn orders_add_up(moment: &Moment, findings: &mut Vec<Finding>) {
    for sale in moment.changed_sales().flat_map(|(_, sales)| sales) {
        let Some(order) = moment.after.order(&sale.id) else { continue };
        let entries = moment.after.entries_of(&sale.id);
        let kept = sums(entries.iter().flat_map(|entry| &entry.taxes));
        let unreturned = order.late_charges.iter().filter(|late| !late.refunded);
        let late: i64 = unreturned.map(|late| late.amount.amount as i64).sum();
        let gross = entries.iter().map(|entry| entry.gross).sum::<i64>() - late;
        if sale.status == OrderStatus::Refunded && (gross != 0 || !kept.is_empty()) {
            findings.push(ALL_GOES_BACK.broken(format!("{order} leaves {gross} and {kept:?}")));
        }

        let left = sale.amount.amount as i64 - sale.totals.refunds - sale.totals.disputes;
        let mut is_right = gross == left && kept.values().flatten().sum::<i64>() == left;
        for (&(place, rate), &[net, tax]) in &kept {
            // Added tax was rounded once on the bill, and once more for what is left of that.
            let due = bill::included_tax(rate, (net + tax).unsigned_abs()) as i64;
            is_right &= place == order.place() && net >= 0 && tax >= 0 && tax.abs_diff(due) <= 1;
        }
        if !is_right {
            findings.push(KEPT_TAX_IS_RIGHT.broken(format!("{order} has {kept:?} for {left} in {:?}", order.place())));
        }
    }
}

/// It looks at an order's first refund, since one of a mere amount can leave less at a rate than its units have cost.
fn unit_returns_its_rate(moment: &Moment, findings: &mut Vec<Finding>) {
    let Step::AfterSale { action: AfterSale::Refund { what: Refund::OneUnit(sku), .. }, .. } = moment.step else {
        return;
    };
    let Some(order) = moment.order_before().filter(|_| moment.act.refusal.is_none()) else { return };
    let (Some(before), Some(after)) = (moment.before.sale(&order.id), moment.after.sale(&order.id)) else { return };
    if before.refundable != before.amount || before.refundable_shipping != after.refundable_shipping {
        return;
    }

    let [_, overpaid] = order.moved_cents();
    let refunds = moment.after.entries_of(&order.id).into_iter().filter(|entry| entry.kind == "refund");
    let returned = sums(refunds.flat_map(|entry| &entry.taxes));
    if returned.keys().any(|(_, rate)| *rate != order.rate_of(sku) && (*rate > 0 || overpaid == 0)) {
        findings.push(UNIT_RETURNS_ITS_RATE.broken(format!("The {sku} of {order} returns {returned:?}")));
    }
}

fn fee_is_right(moment: &Moment, findings: &mut Vec<Finding>) {
    for sale in moment.changed_sales().flat_map(|(_, sales)| sales) {
        let has_fee = moment.site.has_connect && !moment.memory.paid_outside.contains_key(&sale.id);
        let rate = if has_fee { FEE_RATE } else { 0 };
        let entries = moment.after.entries_of(&sale.id);
        let Some(payment) = entries.iter().find(|entry| entry.kind == "payment" && !entry.taxes.is_empty()) else {
            continue;
        };
        let added_tax = sale.added_tax.as_ref().map_or(0, |tax| tax.amount.amount as i64);
        let due = (payment.gross - added_tax) * rate / 10_000;

        // The share that refunds return is rounded.
        let kept = due * (payment.gross - sale.totals.refunds) / payment.gross;
        if payment.fee != due || !(kept..=kept + 1).contains(&sale.totals.fee) {
            let name = moment.name_of(&sale.id);
            findings.push(
                FEE_IS_RIGHT.broken(format!("{name} has {} of {}, not {kept} of {due}", sale.totals.fee, payment.fee)),
            );
        }
    }
}

fn dispute_takes_the_rest(moment: &Moment, findings: &mut Vec<Finding>) {
    let Step::AfterSale { action: AfterSale::Dispute { is_lost, is_won_late }, .. } = moment.step else { return };
    let Some(order) = moment.order_before() else { return };
    let (Some(before), Some(after)) = (moment.before.sale(&order.id), moment.after.sale(&order.id)) else { return };

    let due = if *is_lost && !*is_won_late { before.refundable.amount as i64 } else { 0 };
    if after.totals.disputes != due {
        findings.push(DISPUTE_TAKES_THE_REST.broken(format!("{order} loses {}, not {due}", after.totals.disputes)));
    }
}
