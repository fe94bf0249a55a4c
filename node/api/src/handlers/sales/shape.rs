//! A paid order as its seller sees it.

use livedrop_consensus::backend::read_state;
use livedrop_domain::books::earnings::{DayFigures, Totals};
use livedrop_domain::books::payments::{self, Payment, Refund, Rehearsals, Reversal, StripeModes};
use livedrop_domain::people::accounts::{self, Account, GUEST_NAME};
use livedrop_domain::selling::orders::{self, Line, Order, Status};
use livedrop_domain::selling::sales::{self, Dispatch, Filter, Mode, Sale};
use livedrop_domain::selling::shipping::{self, Correction, CorrectionKind, Shipment, Step, StepKind, StoredAddress};
use livedrop_domain::{FatalError, Money, OrderId, Timestamp, View};
use livedrop_proto::input::format_percent;
use livedrop_proto::rest::Time;
use livedrop_proto::rest::bills::TaxAtRate;
use livedrop_proto::rest::lines::OrderLine;
use livedrop_proto::rest::order_reference::order_reference;
use livedrop_proto::rest::pickup::SalePickup;
use livedrop_proto::rest::sales::{self as api, SaleEventKind as Kind};
use livedrop_proto::rest::swaps::Swap;
use livedrop_serializers::bill_json::{added_tax_shape, kept_taxes};
use livedrop_serializers::format;
use livedrop_serializers::order_json::{
    dispute_shape, hold_shape, line_units_shape, named_lines, shipment_lines, tracking_link,
};
use livedrop_serializers::receipt_json::{ReceiptHeading, paid_with};
use livedrop_serializers::swaps::named_swaps;

use super::drop_cache::DropCache;
use super::terms::{AppliedTerms, TermsCache};
use super::timeline::{Steps, pickup_marks};
use super::{Reader, for_helpers};
use crate::AppState;
use crate::handlers::delivery::disclosure;
use crate::handlers::delivery::recipient::Recipient;
use crate::problem::Problem;

/// The orders among `ids` that are the reader's and in the list `filter`, as they are now.
pub async fn read_all(
    state: &AppState,
    reader: Reader,
    ids: impl IntoIterator<Item = OrderId>,
    filter: Filter,
) -> Result<Vec<api::Sale>, Problem> {
    let read = |view: &dyn View| {
        let (mut drops, rehearsals) = (DropCache::default(), Rehearsals::read(view)?);
        let mut terms = TermsCache::default();
        let read_one = |id| Rows::read(view, &mut drops, &mut terms, &rehearsals, reader, id, filter).transpose();
        let found = ids.into_iter().filter_map(read_one);
        found.collect::<Result<Vec<Rows>, FatalError>>()
    };
    let found = read_state(&*state.backend, read)?.value;
    let mut shapes = Vec::with_capacity(found.len());
    for mut rows in found {
        // Not while the state is read, because a key may be on other nodes.
        let recipient = Recipient::decrypt(state, rows.order.id, rows.address.take()).await?;
        let sale = rows.into_shape(reader, recipient);
        shapes.push(if reader.is_helper { for_helpers::sale(sale) } else { sale });
    }
    Ok(shapes)
}

/// The name that a buyer has chosen, if any.
pub fn chosen_name(buyer: &Account) -> Option<&str> {
    Some(buyer.display_name.as_str()).filter(|name| !name.is_empty() && *name != GUEST_NAME)
}

/// What an order adds to the earnings, of all days together.
pub fn sum(days: &[(u32, DayFigures)]) -> Totals {
    let mut sum = Totals::default();
    days.iter().for_each(|(_, figures)| sum += figures.totals);
    sum
}

pub fn totals_shape(totals: Totals) -> api::SalesTotals {
    api::SalesTotals::builder()
        .orders(totals.orders)
        .sales(totals.sales)
        .shipping(totals.shipping)
        .refunds(totals.refunds)
        .disputes(totals.disputes)
        .fee(totals.fee)
        .net(totals.net())
        .tax(totals.tax)
        .revenue(totals.revenue)
        .build()
}

/// Counts the units of an order that is refunded in full, too.
pub fn refunded_units(order: &Order, line: Line<'_>) -> u32 {
    match order.status {
        Status::Refunding | Status::Refunded => line.quantity,
        _ => line.refunded_units,
    }
}

/// For each line, the part of its price after the discount that refunds return.
pub fn refunded_amounts(order: &Order, payment: &Payment) -> Vec<Money> {
    let lines = order.lines().zip(payments::kept_by_line(order, payment));
    lines
        .map(|(line, kept)| Money { amount: order.price_in_line(&line, line.quantity) - kept, ..line.unit_price })
        .collect()
}

fn with_refunded_amounts(mut lines: Vec<OrderLine>, order: &Order, payment: &Payment) -> Vec<OrderLine> {
    for (line, refunded) in lines.iter_mut().zip(refunded_amounts(order, payment)) {
        line.refunded_amount = (refunded.amount > 0).then(|| format::money(refunded));
    }
    lines
}

/// All that the state has about a paid order.
struct Rows {
    sale: Sale,
    order: Order,
    payment: Payment,
    lines: Vec<OrderLine>,
    drop_title: Option<String>,
    same_parcel: Vec<String>,
    tax_rate: Option<u32>,
    taxes: Vec<TaxAtRate>,
    added_tax: Option<livedrop_proto::rest::destinations::AddedTax>,
    livemode: bool,
    is_rehearsal: bool,
    dispatch: Dispatch,
    receipt: ReceiptHeading,
    /// Unless the account was closed.
    buyer: Option<Account>,
    address: Option<StoredAddress>,
    /// Without the name.
    pickup: Option<SalePickup>,
    shipments: Vec<(u32, Shipment)>,
    corrections: Vec<Correction>,
    steps: Vec<Step>,
    swaps: Vec<Swap>,
    terms: Option<AppliedTerms>,
}

impl Rows {
    fn read(
        view: &dyn View,
        drops: &mut DropCache,
        terms: &mut TermsCache,
        rehearsals: &Rehearsals,
        reader: Reader,
        id: OrderId,
        filter: Filter,
    ) -> Result<Option<Rows>, FatalError> {
        let sale = sales::get(view, id)?.filter(|sale| sale.creator_id == reader.creator_id && sale.is_in(filter));
        let Some(sale) = sale else { return Ok(None) };
        let found = orders::get(view, id)?.zip(payments::get(view, id)?);
        let (order, payment) =
            found.ok_or_else(|| FatalError::new("reading a sale", format!("{id} lacks its payment")))?;
        let drop = drops.of(view, &order)?;
        let same_parcel =
            orders::same_parcel(view, &order)?.into_iter().filter(|other| other.status == Status::Confirmed);
        let buyer = accounts::get(view, order.buyer_id)?.filter(|buyer| buyer.closed_at.is_none());
        let shows_address = reader.sees_addresses && (order.shipping.is_some() || order.pickup.is_some());
        let pickup = order.slot().zip(drop.pickup()).map(|(slot, terms)| {
            let pickup = SalePickup::builder().place(terms.place.as_str()).time_zone(format::time_zone(drop).1);
            let pickup = pickup.lines(line_units_shape(&sales::pickup_units(&order, Some(&payment))));
            let pickup = pickup.maybe_no_show_at(order.no_show_at().map(format::time));
            pickup.slot(format::slot(slot)).maybe_collected_at(order.collected_at().map(format::time)).build()
        });
        let corrections = shipping::corrections(view, id)?;
        let shipments = if order.is_shipped() { shipping::shipments(view, id)? } else { Vec::new() };
        let modes = if sale.mode == Mode::Assumed { StripeModes::read(view)? } else { StripeModes::default() };
        let bill = order.bill(drop).into_owned();
        Ok(Some(Rows {
            lines: with_refunded_amounts(named_lines(view, &order, drop)?, &order, &payment),
            swaps: named_swaps(view, &order, drop, &corrections)?,
            drop_title: drop.options.title.clone(),
            same_parcel: same_parcel.map(|other| other.id.to_string()).collect(),
            tax_rate: bill.main_rate(),
            taxes: kept_taxes(&bill, &payment).unwrap_or_default(),
            added_tax: added_tax_shape(&order, &bill),
            livemode: sale.mode.is_live(&modes),
            is_rehearsal: sale.mode == Mode::Test && rehearsals.has(&payment),
            dispatch: Dispatch::of(&order, Some(&payment), rehearsals),
            receipt: ReceiptHeading::read(view, drop, &payment)?,
            address: if shows_address { disclosure::recipient(view, &order)? } else { None },
            shipments: shipping::shipment_ids(&corrections).zip(shipments).collect(),
            steps: shipping::steps(view, sale.creator_id, id)?,
            terms: terms.of(view, sale.creator_id, payment.own_terms)?,
            pickup,
            corrections,
            buyer,
            sale,
            order,
            payment,
        }))
    }

    fn into_shape(self, reader: Reader, mut recipient: Option<Recipient>) -> api::Sale {
        let timeline = self.timeline();
        let Rows { sale, order, payment, buyer, mut pickup, .. } = self;
        let note = Recipient::take_note(&mut recipient);
        let (address, name) = Recipient::split(recipient);
        if let Some(pickup) = &mut pickup {
            pickup.name = name;
        }
        let money = |amount| format::money(Money { amount, ..order.unit_price });
        let fulfillment = match self.dispatch {
            Dispatch::Due => api::Fulfillment::ToShip,
            Dispatch::Nothing if order.is_shipped() => api::Fulfillment::Shipped,
            _ => api::Fulfillment::NotRequired,
        };
        // A seller who has to pay a refund in another way must be able to ask the buyer how.
        let needs_contact = order.status == Status::Confirmed || payment.undeliverable() > 0;
        let email = if needs_contact { buyer.as_ref().map(|buyer| buyer.email.as_str()) } else { None };
        let country = order.shipping.as_ref().and_then(|shipping| shipping.country);
        api::Sale::builder()
            .id(order.id.to_string())
            .reference(order_reference(&order.id.to_string()))
            .drop_id(order.drop_id.to_string())
            .product_id(order.product_id.to_string())
            .product(self.lines[0].product.clone().unwrap_or_default())
            .sku(order.sku.as_str())
            .quantity(order.quantity)
            .refunded_units(self.lines[0].refunded_units.unwrap_or_default())
            .lines(self.lines)
            .maybe_drop_title(self.drop_title)
            .same_parcel(self.same_parcel)
            .status(format::order_status_shape(order.status))
            .fulfillment(fulfillment)
            .maybe_shipping_hold(hold_shape(self.dispatch))
            .maybe_dispute(payment.dispute.map(dispute_shape))
            .created_at(format::time(order.created_at))
            .paid_at(format::time(sale.paid_at))
            .receipt_date(self.receipt.date)
            .maybe_receipt_number(self.receipt.number)
            .maybe_payment_method(paid_with(&payment))
            .maybe_payment_reference(payment.outside_reference.clone())
            .maybe_withdrawn_at(order.withdrawn_at.map(format::time))
            .maybe_withdrawn_lines(
                payments::unrefunded_withdrawal(&order, Some(&payment)).as_deref().map(line_units_shape),
            )
            .buyer_id(order.buyer_id.to_string())
            .maybe_external_id(buyer.as_ref().and_then(|buyer| buyer.external_id.as_deref()))
            .maybe_buyer_name(buyer.as_ref().and_then(chosen_name))
            .maybe_buyer_email(email.filter(|email| reader.sees_addresses && !email.is_empty()))
            .maybe_address(address)
            .maybe_note(note)
            .maybe_pickup(pickup)
            .maybe_country(country.map(|country| country.to_string()))
            .unit_price(format::money(order.unit_price))
            .amount(format::money(payment.amount))
            .maybe_discount(livedrop_serializers::bill_json::discount_shape(&order))
            .livemode(self.livemode)
            .rehearsal(self.is_rehearsal)
            .maybe_added_tax(self.added_tax)
            .maybe_region(order.location().and_then(|to| to.region).map(|region| region.to_string()))
            .maybe_tax_percent(self.tax_rate.map(format_percent))
            .taxes(self.taxes)
            .totals(totals_shape(sum(&sale.days)))
            .pending_refunds(money(payment.refund_requested() - payment.refunded()))
            .maybe_refund_in_doubt(payment.all_refunds().any(|refund| refund.is_in_doubt()).then_some(true))
            .maybe_cancelled_refund(Some(payment.cancelled_refunds()).filter(|amount| *amount > 0).map(money))
            .maybe_undeliverable_refund(Some(payment.undeliverable()).filter(|amount| *amount > 0).map(money))
            .refundable(money(payment.charged() - payment.refund_requested()))
            .refundable_shipping(money(payments::refundable_shipping(&order, &payment)))
            .shipments(shipment_shapes(&order, self.shipments))
            .swaps(self.swaps)
            .maybe_metadata(order.metadata.as_ref().map(|metadata| metadata.0.clone()))
            .revision(shipping::revision(&self.corrections))
            .maybe_changed_by_buyer_at(changed_by_buyer_at(&self.corrections))
            .corrections_left(shipping::corrections_left(&self.corrections) as u32)
            .maybe_terms_version(self.terms.as_ref().map(|terms| terms.version))
            .maybe_terms_statement(self.terms.and_then(|terms| terms.statement))
            .timeline(timeline)
            .pickup_marks(pickup_marks(&self.steps))
            .build()
    }

    fn timeline(&self) -> Vec<api::SaleEvent> {
        let Rows { order, payment, .. } = self;
        let mut events = Vec::new();
        let mut steps = Steps::new(&self.steps);
        let mut add = |at: Timestamp,
                       kind,
                       amount: Option<u64>,
                       refund: Option<&Refund>,
                       sent: Option<(u32, Option<&Shipment>)>| {
            let shipment = sent.and_then(|(_, shipment)| shipment);
            let step = sent.map(|(id, _)| match kind {
                Kind::ShipmentCorrected => StepKind::ShipmentCorrected(id),
                Kind::ShipmentUndone => StepKind::ShipmentUndone(id),
                _ => StepKind::Shipped(id),
            });
            let event = api::SaleEvent::builder()
                .at(format::time(at))
                .kind(kind)
                .maybe_amount(amount.map(|amount| format::money(Money { amount, ..payment.amount })))
                .maybe_units(refund.and_then(|refund| refund.units))
                .maybe_lines(refund.and_then(|refund| refund.lines.as_deref()).map(line_units_shape))
                .maybe_carrier(shipment.map(|shipment| shipment.carrier.clone()))
                .maybe_number(shipment.and_then(|shipment| shipment.number.clone()))
                .maybe_by(step.and_then(|step| steps.take_name(at, step)));
            events.push((at, event.build()));
        };
        add(order.created_at, Kind::Placed, None, None, None);
        add(self.sale.paid_at, Kind::Paid, Some(payment.amount.amount), None, None);
        for (id, shipment) in &self.shipments {
            add(shipment.sent_at, Kind::Shipped, None, None, Some((*id, Some(shipment))));
        }
        for Correction { at, kind } in &self.corrections {
            match kind {
                CorrectionKind::Shipment { id, .. } => {
                    let shipment = self.shipments.iter().find(|(other, _)| other == id).map(|(_, shipment)| shipment);
                    add(*at, Kind::ShipmentCorrected, None, None, Some((*id, shipment)));
                }
                CorrectionKind::Undone { id, shipment } => {
                    add(shipment.sent_at, Kind::Shipped, None, None, Some((*id, Some(shipment))));
                    add(*at, Kind::ShipmentUndone, None, None, Some((*id, Some(shipment))));
                }
                CorrectionKind::Swap { .. } | CorrectionKind::ByBuyer { .. } | CorrectionKind::Rates => {}
                CorrectionKind::Address => add(*at, Kind::AddressCorrected, None, None, None),
            }
        }
        for refund in &payment.refunds {
            if let Some(Reversal { at, former }) = refund.reversal.as_deref() {
                let (made_at, kind) = refund_event(former);
                add(made_at, kind, Some(former.amount), Some(former), None);
                let kind = if former.is_by_bank() { Kind::DisputeReversed } else { Kind::RefundCancelled };
                add(*at, kind, Some(former.amount), None, None);
            }
            // A reversed refund that is owed has no news until it is completed.
            if refund.reversal.is_none() || (refund.done_at.is_some() && !refund.is_void()) {
                let (at, kind) = refund_event(refund);
                add(at, kind, Some(refund.amount), Some(refund), None);
            }
        }
        if let Some(at) = order.withdrawn_at {
            add(at, Kind::Withdrawn, None, None, None);
        }
        events.sort_by_key(|(at, _)| *at);
        events.into_iter().map(|(_, event)| event).collect()
    }
}

fn refund_event(refund: &Refund) -> (Timestamp, Kind) {
    match refund.done_at {
        None => (refund.requested_at, Kind::RefundRequested),
        Some(at) if refund.is_by_bank() => (at, Kind::DisputeLost),
        Some(at) => (at, Kind::Refunded),
    }
}

fn shipment_shapes(order: &Order, shipments: Vec<(u32, Shipment)>) -> Vec<api::SaleShipment> {
    let (ids, shipments): (Vec<u32>, Vec<Shipment>) = shipments.into_iter().unzip();
    let lines = shipment_lines(order, &shipments);
    let mut shapes = Vec::with_capacity(ids.len());
    for ((id, shipment), lines) in ids.into_iter().zip(shipments).zip(lines) {
        let shape = api::SaleShipment::builder()
            .id(id)
            .maybe_link(tracking_link(order, &shipment))
            .sent_at(format::time(shipment.sent_at))
            .carrier(shipment.carrier)
            .maybe_number(shipment.number)
            .maybe_custom_link(shipment.link)
            .lines(lines);
        shapes.push(shape.build());
    }
    shapes
}

fn changed_by_buyer_at(corrections: &[Correction]) -> Option<Time> {
    let last = corrections.iter().rfind(|it| matches!(it.kind, CorrectionKind::ByBuyer { .. }))?;
    Some(format::time(last.at))
}
