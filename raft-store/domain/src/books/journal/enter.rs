//! Adds the rows that an order lacks.
//!
//! Each row is what the order is worth after an event, less the sum of its earlier rows. So the rows always add up to the
//! order, however tax and fee are rounded.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use super::types::Head;
use super::zones::local_day;
use super::{Document, DocumentKind, Kind, Mode, Number, Row, TaxLine, table};
use crate::books::earnings::{Proceeds, Totals, signed};
use crate::books::payments::{self, Payment, Refund};
use crate::foundation::transaction::Tx;
use crate::operating::restore_marker;
use crate::selling::drops::Drop;
use crate::selling::orders::Order;
use crate::{FatalError, Timestamp};

/// An order for which money was taken.
#[derive(Clone, Copy)]
pub(crate) struct Charged<'a> {
    pub drop: &'a Drop,
    pub order: &'a Order,
    pub payment: &'a Payment,
    pub mode: Mode,
    /// The attempt of `payment` if it is a cancelled redirect. Its rows are kept apart from those of the sale.
    pub left_attempt: Option<u32>,
}

/// Each payment of an order that has taken money, with its [`Charged::left_attempt`].
pub(crate) fn charges(payment: &Payment) -> impl Iterator<Item = (&Payment, Option<u32>)> {
    let late = payment.late_charges().map(|late| (late, Some(late.attempt)));
    late.chain([(payment, None)]).filter(|(charge, _)| charge.charged() > 0)
}

/// The refunds that count, by their numbers.
type Refunds<'a> = BTreeMap<u32, &'a Refund>;

/// What an order's rows lack.
#[derive(Default, PartialEq)]
pub(super) struct Difference {
    amount: i64,
    taxes: Vec<TaxLine>,
    totals: Totals,
}

impl Charged<'_> {
    fn is_late(&self) -> bool {
        self.payment.cancel_reason.is_some()
    }

    /// What the order is worth if exactly these refunds are completed, less the sum of `rows`.
    pub(super) fn difference(&self, rows: &[Row], refunds: &[&Refund]) -> Difference {
        let refunded: u64 = refunds.iter().map(|refund| refund.amount).sum();
        let entered: i64 = rows.iter().map(|row| row.amount).sum();
        let amount = signed(self.payment.charged()) - signed(refunded) - entered;
        if self.is_late() {
            return Difference { amount, ..Difference::default() };
        }

        let mut totals = Proceeds::new(self.drop, self.order, self.payment).totals_with(refunds);
        let location = self.order.location();
        let mut lines = BTreeMap::new();
        for kept in payments::kept_rates(&self.order.bill(self.drop), refunds.iter().copied()) {
            let line = TaxLine { location, rate: kept.rate, net: signed(kept.net), tax: signed(kept.tax) };
            lines.insert((Reverse(line.rate), location), line);
        }

        for row in rows {
            totals.add_times(&row.totals, -1);
            for line in &row.taxes {
                lines.entry((Reverse(line.rate), line.location)).or_insert(line.emptied()).add(line, -1);
            }
        }

        let taxes = lines.into_values().filter(|line| line.net != 0 || line.tax != 0).collect();
        Difference { amount, taxes, totals }
    }
}

/// Brings the rows of an order up to date. `is_new` says that a charge without a row has happened just now.
pub(crate) fn enter(tx: &mut Tx, now: Timestamp, charged: Charged, is_new: bool) -> Result<(), FatalError> {
    let rows = table::of_charge(tx, charged.order.id, charged.left_attempt)?;
    let head = table::head(tx, charged.drop.creator_id)?;
    let mut writer = Writer { charged, rows, head, now };

    if writer.rows.is_empty() {
        if is_new {
            writer.enter_charge(tx)?;
        } else {
            writer.enter_past(tx)?;
        }
    }
    writer.enter_changes(tx)
}

/// Something that gets a row.
#[derive(Clone, Copy)]
struct Step {
    kind: Kind,
    refund: Option<u32>,
    /// Present if it happened before the order was entered.
    past_time: Option<Timestamp>,
}

struct Writer<'a> {
    charged: Charged<'a>,
    /// The order's rows so far.
    rows: Vec<Row>,
    head: Head,
    now: Timestamp,
}

impl Writer<'_> {
    fn charge_step(&self, past_time: Option<Timestamp>) -> Step {
        let kind = if self.charged.is_late() { Kind::LateCharge } else { Kind::Payment };
        Step { kind, refund: None, past_time }
    }

    fn enter_charge(&mut self, tx: &mut Tx) -> Result<(), FatalError> {
        if let Some(zone) = &self.charged.drop.time_zone {
            self.head.move_to(tx, zone, self.now)?;
        }
        self.write(tx, self.charge_step(None), &Refunds::new())
    }

    /// Enters an order from before the journal, with the date of its receipt and those of its refunds.
    fn enter_past(&mut self, tx: &mut Tx) -> Result<(), FatalError> {
        let Charged { drop, payment, .. } = self.charged;
        let has_newer_sales = self.head.real.receipts + self.head.test.receipts > 0;
        if drop.time_zone.is_some() && (!has_newer_sales || self.head.time_zone.is_none()) {
            self.head.time_zone.clone_from(&drop.time_zone);
        }
        self.write(tx, self.charge_step(Some(payment.started_at)), &Refunds::new())?;

        let history = payments::history(tx, payment.order_id)?;
        let mut events = Vec::new();
        for failed in &history.failed_refunds {
            events.push((failed.refund.done_at, kind_of(&failed.refund), &failed.refund));
            events.push((Some(failed.failed_at), Kind::FailedRefund, &failed.refund));
        }
        // A refund that was completed just now is a change, and gets a credit note.
        for refund in payment.refunds.iter().filter(|refund| refund.done_at.is_some_and(|at| at != self.now)) {
            events.push((refund.done_at, kind_of(refund), refund));
        }
        events.sort_by_key(|(time, ..)| *time);

        let mut counted = Refunds::new();
        for (past_time, kind, refund) in events {
            if kind == Kind::FailedRefund {
                counted.remove(&refund.number);
            } else {
                counted.insert(refund.number, refund);
            }
            self.write(tx, Step { kind, refund: Some(refund.number), past_time }, &counted)?;
        }
        Ok(())
    }

    /// Enters each refund that was completed or has come back since the last row. What still differs then is a correction.
    fn enter_changes(&mut self, tx: &mut Tx) -> Result<(), FatalError> {
        let payment = self.charged.payment;
        let is_done = |refund: &Refund| refund.done_at.is_some() && !refund.is_void();

        let mut counted = Refunds::new();
        for refund in &payment.refunds {
            let newest = self.rows.iter().rfind(|row| row.refund == Some(refund.number));
            if newest.is_some_and(|row| matches!(row.kind, Kind::Refund | Kind::Dispute)) {
                // Until its own row takes it back, a reversed refund counts as it was entered.
                let reversal = refund.reversal.as_ref().filter(|reversal| reversal.at == self.now && !is_done(refund));
                counted.insert(refund.number, reversal.map_or(refund, |reversal| &reversal.former));
            }
        }

        // Such a refund is done in the command that corrects its order, and its credit note must not include the correction.
        if payment.is_outside() {
            self.write(tx, Step { kind: Kind::Correction, refund: None, past_time: None }, &counted)?;
        }

        for refund in payment.refunds.iter().filter(|refund| refund.amount > 0 || refund.is_void()) {
            if is_done(refund) == counted.contains_key(&refund.number) {
                continue;
            }

            let kind = match counted.remove(&refund.number) {
                Some(entered) if entered.is_by_bank() => Kind::DisputeReversal,
                Some(_) => Kind::FailedRefund,
                None => {
                    counted.insert(refund.number, refund);
                    kind_of(refund)
                }
            };
            self.write(tx, Step { kind, refund: Some(refund.number), past_time: None }, &counted)?;
        }

        self.write(tx, Step { kind: Kind::Correction, refund: None, past_time: None }, &counted)
    }

    /// Adds the row of a step after which these refunds count, unless it changes no amount.
    fn write(&mut self, tx: &mut Tx, step: Step, counted: &Refunds) -> Result<(), FatalError> {
        let Charged { drop, order, payment, mode, .. } = self.charged;
        let refunds: Vec<&Refund> = counted.values().copied().collect();
        let difference = self.charged.difference(&self.rows, &refunds);
        if difference == Difference::default() {
            return Ok(());
        }

        let day = match step.past_time {
            Some(at) => local_day(tx, drop.time_zone.as_deref(), at)?,
            None => self.head.advance(tx, self.now)?,
        };

        let is_test = match self.rows.first() {
            Some(charge) => charge.number.is_test,
            None => mode.is_known_test(tx)?,
        };
        let series = restore_marker::get(tx)?.map(|marker| marker.to);
        let document_kind = self.document_kind(step);
        let counters = self.head.counters(is_test);
        let number = Number { count: counters.next_row(), is_test, series };
        let document = document_kind
            .map(|kind| Document { kind, number: Number { count: counters.next_document(kind), ..number } });

        let completed = step.refund.and_then(|number| counted.get(&number).copied());
        let returned: u64 = refunds.iter().map(|refund| refund.overpaid_part()).sum();
        let held = order.stored_bill.as_ref().map_or(0, |bill| bill.overpaid.saturating_sub(returned));

        let row = Row {
            number,
            kind: step.kind,
            document,
            day,
            at: step.past_time.unwrap_or(self.now),
            order_id: order.id,
            refund: step.refund,
            currency: payment.amount.currency,
            mode,
            location: order.location(),
            amount: difference.amount,
            taxes: difference.taxes,
            totals: difference.totals,
            refunded_shipping: completed.map(Refund::shipping_part).filter(|part| *part > 0),
            refunded_overpayment: completed.map(Refund::overpaid_part).filter(|part| *part > 0),
            held_overpayment: if held > 0 { Some(held) } else { None },
        };
        table::append(tx, self.charged, &self.head, &row)?;
        self.rows.push(row);
        Ok(())
    }

    fn document_kind(&self, step: Step) -> Option<DocumentKind> {
        if step.past_time.is_some() || self.charged.is_late() {
            return None;
        }

        match step.kind {
            Kind::Payment => Some(DocumentKind::Receipt),
            Kind::Refund => Some(DocumentKind::CreditNote),
            Kind::FailedRefund | Kind::Dispute | Kind::DisputeReversal | Kind::Correction | Kind::LateCharge => None,
        }
    }
}

fn kind_of(completed: &Refund) -> Kind {
    if completed.is_by_bank() { Kind::Dispute } else { Kind::Refund }
}
