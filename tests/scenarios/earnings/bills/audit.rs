//! Compares a seller's journal with the receipts, the earnings, the gateway and the scenario's own account.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use livedrop_harness::gateway::{Balance, Charge};
use livedrop_harness::wait;
use livedrop_harness::workload::payments::OrderReport;
use serde_json::{Value, json};

use super::super::statements::{current, read};
use super::Disagreements;
use super::order::{Order, Seller, Step, minor_units};
use super::tariff::{self, Rates};

/// How long all orders of a drop together may take to settle, and how long each one may take after that.
const SETTLE_TIMEOUT: Duration = Duration::from_secs(180);
const READ_TIMEOUT: Duration = Duration::from_secs(2);

/// Waits until the shop knows of all the money that has gone back, and has repeated the refunds that failed.
pub(super) async fn settle(seller: &Seller<'_>, orders: &[Order], found: &mut Disagreements) -> Vec<OrderReport> {
    let began = Instant::now();
    let mut reports = Vec::new();
    for order in orders {
        let settled = async || {
            if order.steps.contains(&Step::FailedRefund) {
                let charge = seller.gateway.charges().into_iter().find(|charge| charge.order_id == order.id);
                ensure!(charge.is_some_and(|it| it.balance.refunded == order.returned), "a refund is to be repeated");
            }
            let report = seller.shop().wait_settled(&order.id, order.buyer, READ_TIMEOUT).await?;
            ensure!(!order.is_sold || report.refunded == order.returned, "{} went back", report.refunded);
            anyhow::Ok(report)
        };
        let timeout = SETTLE_TIMEOUT.saturating_sub(began.elapsed()) + READ_TIMEOUT;
        let what = format!("{order:?} to settle");
        reports.extend(found.note(wait::until_every(wait::PROGRAM_INTERVAL, &what, timeout, settled).await));
    }
    reports
}

/// Returns a line for the report. Fails only if something cannot be read.
pub(super) async fn check(seller: &Seller<'_>, orders: &[Order], found: &mut Disagreements) -> Result<String> {
    let shop = seller.shop();
    let mut months: Vec<String> = serde_json::from_value(current(shop).await?["months"].take())?;
    months.sort();

    let mut journal = Vec::new();
    for month in months {
        let entries = read_journal(seller, &month).await?;
        let earnings = read(shop, &shop.creator, &format!("/v1/me/earnings?month={month}")).await?;
        check_earnings(&earnings, &Vec::from_iter(&entries), found);
        journal.extend(entries);
    }

    let journal: Vec<&Value> = journal.iter().collect();
    let payments = of_kind(&journal, "payment");
    found.compare("the number of payments", payments.len(), orders.iter().filter(|order| order.is_sold).count());
    check_numbers(&journal, "number", found);
    check_numbers(&payments, "receipt", found);
    let mut credited = journal.clone();
    credited.retain(|entry| entry["kind"] == "refund" && entry["credit_note"].is_string());
    check_numbers(&credited, "credit_note", found);

    let charges = seller.gateway.charges();
    for order in orders {
        let entries: Vec<&Value> = journal.iter().copied().filter(|entry| entry["order_id"] == order.id).collect();
        let mut of_order = Disagreements::default();
        if order.is_sold {
            let charge = charges.iter().find(|charge| charge.order_id == order.id).context("it has no charge");
            if let Some(charge) = of_order.note(charge) {
                check_charge(seller, order, charge, &entries, &mut of_order);
            }
            check_taxes(seller, order, &entries, &mut of_order);
            let receipt = read(shop, &shop.buyers[order.buyer], &format!("/v1/orders/{}/receipt", order.id)).await?;
            check_receipt(order, &receipt, &entries, &mut of_order);
        } else {
            of_order.compare("the money of an unsold order", sum(&entries, "gross"), 0);
        }
        if !of_order.0.is_empty() {
            found.0.push(format!("{order:?}\n  {}", of_order.0.join("\n  ")));
        }
    }

    let corrections = *seller.corrections.read().await;
    Ok(format!(
        "{}: {corrections} corrections of rates, {} entries, {} receipts and {} credit notes; {} kept, {} of it tax",
        seller.currency,
        journal.len(),
        payments.len(),
        credited.len(),
        sum(&journal, "gross"),
        sum(&taxes_of(&journal), "tax"),
    ))
}

async fn read_journal(seller: &Seller<'_>, month: &str) -> Result<Vec<Value>> {
    let shop = seller.shop();
    let mut entries = Vec::new();
    let mut cursor = String::new();
    loop {
        let page = read(shop, &shop.creator, &format!("/v1/me/journal?month={month}&limit=100{cursor}")).await?;
        entries.extend(list(&page["items"]).into_iter().cloned());
        let Some(next) = page["next_cursor"].as_str() else { return Ok(entries) };
        cursor = format!("&cursor={next}");
    }
}

/// The numbers count from 1, in the order of the journal.
fn check_numbers(entries: &[&Value], field: &str, found: &mut Disagreements) {
    let mut last: u64 = 0;
    for entry in entries {
        let text = entry[field].as_str().unwrap_or_default();
        let count: u64 = text.rsplit('-').next().and_then(|count| count.parse().ok()).unwrap_or(0);
        found.compare(&format!("the {field} of an entry for {}", entry["order_id"]), count, last + 1);
        last = count;
    }
}

fn check_earnings(earnings: &Value, entries: &[&Value], found: &mut Disagreements) {
    let totals = list(&earnings["totals"]);
    let taxes = taxes_of(entries);
    let paid = sum(&of_kind(entries, "payment"), "gross");
    let disputed = -sum(&of_kind(entries, "dispute"), "gross");
    let kept = sum(&taxes, "net") + sum(&taxes, "tax");

    found.compare("the sales and shipping in the earnings", sum(&totals, "sales") + sum(&totals, "shipping"), paid);
    for (field, expected) in [
        ("disputes", disputed),
        ("refunds", paid - disputed - kept),
        ("fee", sum(entries, "fee")),
        ("net", kept - sum(entries, "fee")),
        ("tax", sum(&taxes, "tax")),
        ("paid_directly", sum(entries, "paid_directly")),
    ] {
        found.compare(&format!("the {field} in the earnings"), sum(&totals, field), expected);
    }
    found.compare("the tax report", by_country(&list(&earnings["taxes"][0]["rates"])), by_country(&taxes));
}

fn check_charge(seller: &Seller<'_>, order: &Order, charge: &Charge, entries: &[&Value], found: &mut Disagreements) {
    let Balance { charged, refunded, disputed, fees, fees_refunded } = charge.balance;
    let kept = charged as i64 - (refunded + disputed) as i64;
    found.compare("the charged account", &charge.account, &seller.creator.account);
    found.compare("the charged currency", charge.currency.to_uppercase().as_str(), seller.currency);
    found.compare("the charge", charged, order.charged());
    found.compare("what the gateway has returned", refunded + disputed, order.returned);
    found.compare("the money in the journal", sum(entries, "gross"), kept);

    let added_tax = if seller.adds_tax { tariff::tax(&order.paid) as u64 } else { 0 };
    let fee = (order.charged() - added_tax) * seller.creator.fee_basis_points / 10_000;
    if charge.account.is_some() {
        let kept_fee = fees as i64 - fees_refunded as i64;
        found.compare("the fee at the gateway", fees, fee);
        found.compare("the fee in the journal", sum(entries, "fee"), kept_fee);
        found.compare("what was paid directly", sum(entries, "paid_directly"), kept - kept_fee);
    } else {
        found.compare("the fee in the journal", sum(entries, "fee"), (fee - fee * refunded / charged) as i64);
    }
}

fn check_taxes(seller: &Seller<'_>, order: &Order, entries: &[&Value], found: &mut Disagreements) {
    for entry in entries {
        let parts = tariff::total(&by_rate(&list(&entry["taxes"])));
        found.compare(&format!("the parts of entry {}", entry["number"]), parts, number(&entry["gross"]));
    }
    found.compare("the payment in the journal", &by_rate(&taxes_of(&of_kind(entries, "payment"))), &order.paid);

    let mut places = by_country(&taxes_of(entries));
    let kept = places.remove(order.place.country).unwrap_or_default();
    found.compare("what is left at former places", places, BTreeMap::new());
    if order.is_as_if_new {
        // Postage that a move has refunded is shared among the rates a second time, and its added tax is rounded again.
        let expected = order.place.bill(&order.cart, seller.adds_tax);
        let is_exact = order.returned == 0 || !seller.adds_tax && expected.len() == 1;
        let rounding = if is_exact { 0 } else { 2 };
        let is_close = |rate: &u64| {
            let [shown, due] = [&kept, &expected].map(|rates| rates.get(rate).copied().unwrap_or_default());
            shown[0].abs_diff(due[0]) <= rounding && shown[1].abs_diff(due[1]) <= rounding
        };
        if !kept.keys().chain(expected.keys()).all(is_close) {
            found.0.push(format!("what is kept: {kept:?}, not {expected:?}"));
        }
    }

    for (rate, [net, tax]) in kept {
        // The bill is rounded once, and the part of it that is kept once more.
        let is_rounded = (tax * 100_000 - net * rate as i64).abs() <= 100_000 + rate as i64;
        if net < 0 || tax < 0 || !is_rounded || !order.place.has_rate(rate) {
            found.0.push(format!("{net} is kept with a tax of {tax} at the rate {rate}"));
        }
    }
}

fn check_receipt(order: &Order, receipt: &Value, entries: &[&Value], found: &mut Disagreements) {
    let numbers: Vec<&Value> = of_kind(entries, "payment").into_iter().map(|entry| &entry["receipt"]).collect();
    found.compare("the receipt's number", vec![&receipt["number"]], numbers);
    found.compare("the receipt's rates", &by_rate(&list(&receipt["bill"]["taxes"])), &order.paid);
    found.compare("the receipt's amount", minor_units(&receipt["amount"]), order.charged());
    found.compare("the receipt's refunds", minor_units(&receipt["refunded"]), order.returned);
    found.compare("the receipt's kept tax", number(&receipt["tax"]), sum(&taxes_of(entries), "tax"));

    let notes = list(&receipt["credit_notes"]);
    let refunds = of_kind(entries, "refund");
    found.compare("the number of credit notes", notes.len(), refunds.len());
    for (note, entry) in notes.into_iter().zip(refunds) {
        found.compare("a credit note's number", &note["number"], &entry["credit_note"]);
        // The journal has a refund with the opposite sign, and its overpayment at the rate of 0.
        let overpaid = json!({ "taxes": [{ "percent": "0", "net": note["overpaid"] }] });
        found.compare("a credit note less its entry", by_rate(&taxes_of(&[note, &overpaid, entry])), Rates::new());
    }
}

fn list(value: &Value) -> Vec<&Value> {
    value.as_array().into_iter().flatten().collect()
}

/// Minor units, which are either a plain number or an amount with its currency.
fn number(value: &Value) -> i64 {
    value.as_i64().unwrap_or(minor_units(value) as i64)
}

fn sum(rows: &[&Value], field: &str) -> i64 {
    rows.iter().map(|row| number(&row[field])).sum()
}

fn of_kind<'a>(entries: &[&'a Value], kind: &str) -> Vec<&'a Value> {
    entries.iter().copied().filter(|entry| entry["kind"] == kind).collect()
}

fn taxes_of<'a>(entries: &[&'a Value]) -> Vec<&'a Value> {
    entries.iter().copied().flat_map(|entry| list(&entry["taxes"])).collect()
}

/// Rates that add up to nothing are left out.
fn by_rate(taxes: &[&Value]) -> Rates {
    let mut rates = Rates::new();
    for line in taxes {
        let percent = line["percent"].as_str().and_then(|text| text.parse::<f64>().ok());
        let rate = percent.map_or(u64::from(u32::MAX), |percent| (percent * 1_000.0).round() as u64);
        let [net, tax] = rates.entry(rate).or_default();
        *net += number(&line["net"]);
        *tax += number(&line["tax"]);
    }
    rates.retain(|_, sums| *sums != [0, 0]);
    rates
}

fn by_country(taxes: &[&Value]) -> BTreeMap<String, Rates> {
    let mut lines = BTreeMap::<String, Vec<&Value>>::new();
    for line in taxes {
        lines.entry(line["country"].as_str().unwrap_or_default().to_owned()).or_default().push(line);
    }
    let countries = lines.into_iter().map(|(country, lines)| (country, by_rate(&lines)));
    countries.filter(|(_, rates)| !rates.is_empty()).collect()
}
