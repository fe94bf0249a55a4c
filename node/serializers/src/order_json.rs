//! The JSON of orders and their payments.

use std::collections::HashMap;

use bytes::Bytes;
use livedrop_domain::books::payments::{Action, CardCheck, Dispute, Method, Payment, Refund, Stage};
use livedrop_domain::catalogue::{names, products};
use livedrop_domain::people::accounts;
use livedrop_domain::selling::drops;
use livedrop_domain::selling::drops::Drop;
use livedrop_domain::selling::orders::{Line, LineUnits, Order, Pickup, Shipping, Status};
use livedrop_domain::selling::sales::{Dispatch, Hold};
use livedrop_domain::selling::shipping::Shipment;
use livedrop_domain::{AccountId, Country, DropId, FatalError, Money, OrderId, ProductId, View};
use livedrop_proto::rest::carriers;
use livedrop_proto::rest::lines::{self as api_lines, OrderLine};
use livedrop_proto::rest::orders as api;
use livedrop_proto::rest::pickup::OrderPickup;
use livedrop_proto::rest::sales::ShippingHold;
use serde_json::value::RawValue;

use crate::bill_json::{added_tax_at, bill_shape};
use crate::format;
use crate::payment_methods::{is_paid_late, late_charge_shape, method_of};
use crate::text::Text;

/// Enough for an order with a long SKU.
const TYPICAL_BYTES: usize = 864;

/// An order as [`livedrop_proto::rest::models::Order`], in one pass and one allocation: every purchase is answered with it.
pub fn write_order(order: &Order, payment: Option<&Payment>) -> Bytes {
    let mut json = Text::with_capacity(TYPICAL_BYTES);
    json.raw(r#"{"id":""#).id(OrderId::PREFIX, order.id.bytes());
    json.raw(r#"","reference":""#).order_reference(order.id.bytes());
    json.raw(r#"","drop_id":""#).id(DropId::PREFIX, order.drop_id.bytes());
    json.raw(r#"","product_id":""#).id(ProductId::PREFIX, order.product_id.bytes());
    json.raw(r#"","buyer_id":""#).id(AccountId::PREFIX, order.buyer_id.bytes());
    json.raw(r#"","sku":"#).value(&order.sku);
    json.raw(r#","quantity":"#).value(&order.quantity);
    json.raw(r#","unit_price":"#).money(order.unit_price);

    json.raw(r#","lines":["#);
    for (index, line) in order.lines().enumerate() {
        if index > 0 {
            json.raw(",");
        }
        write_line(&mut json, order, line);
    }
    json.raw(r#"],"amount":"#).money(order.amount());
    if let Some(rate) = order.added_tax_rate {
        json.raw(r#","added_tax":"#).value(&added_tax_at(order, rate));
    }
    if let Some(bill) = &order.stored_bill {
        json.raw(r#","bill":"#).value(&bill_shape(order, bill));
    }
    if let Some(applied) = &order.discount {
        json.raw(r#","discount_code":"#).value(&applied.terms.word);
    }

    json.raw(r#","status":""#).raw(format::order_status(order.status));
    json.raw(r#"","created_at":""#).time(order.created_at);
    json.raw(r#"","hold_expires_at":""#).time(order.held_until());
    json.raw(r#"","log_index":""#).value(&order.placed_index).raw("\"");

    if let Some(payment) = payment {
        write_payment(&mut json, order, payment);
    }
    if let Some(units) = order.refunded_units {
        json.raw(r#","refunded_units":"#).value(&units);
    }
    if let Some(at) = order.withdrawn_at {
        json.raw(r#","withdrawn_at":""#).time(at).raw("\"");
    }

    if let Some(shipping) = &order.shipping {
        write_shipping(&mut json, order, shipping);
    }
    if let Some(first) = order.ships_with() {
        json.raw(r#","ships_with":""#).id(OrderId::PREFIX, first.bytes()).raw("\"");
    }
    if let Some(pickup) = &order.pickup {
        json.raw(r#","pickup":"#).value(&pickup_shape(pickup));
    }

    if let Some(metadata) = &order.metadata {
        json.raw(r#","metadata":"#).value(&metadata.0);
    }
    json.raw("}");
    json.into_bytes()
}

fn write_payment(json: &mut Text, order: &Order, payment: &Payment) {
    json.raw(r#","payment":"#).value(&payment_shape(payment));

    if payment.method_type() != Method::Card || payment.is_outside() {
        json.raw(r#","payment_method":"#).value(&method_of(payment));
    }
    if order.status == Status::Reserved
        && let Some(version) = payment.own_terms
    {
        json.raw(r#","accepted_terms":"#).value(&version);
    }
    if is_paid_late(payment) {
        json.raw(r#","paid_late":true"#);
    }
    let late_charges: Vec<_> = payment.late_charges().map(late_charge_shape).collect();
    if !late_charges.is_empty() {
        json.raw(r#","late_charges":"#).value(&late_charges);
    }

    if payment.card_check == Some(CardCheck::NoFingerprint) {
        json.raw(r#","card_unchecked":true"#);
    }
    if payment.undeliverable() > 0 {
        json.raw(r#","undeliverable_refund":"#).money(Money { amount: payment.undeliverable(), ..payment.amount });
    }
    if payment.refunds.iter().any(Refund::is_paid_outside) {
        json.raw(r#","refunded_outside":true"#);
    }
}

fn write_shipping(json: &mut Text, order: &Order, shipping: &Shipping) {
    json.raw(r#","shipping":{"country":"#).value(&shipping.country.as_ref().map(Country::as_str));
    json.raw(r#","postage":"#).money(Money { amount: shipping.postage, ..order.unit_price });
    json.raw(r#","shipped_at":"#);
    match shipping.shipped_at {
        Some(at) => json.raw("\"").time(at).raw("\""),
        None => json.raw("null"),
    };
    json.raw("}");

    if let Some(region) = shipping.region {
        json.raw(r#","shipping_region":"#).value(&region.as_str());
    }
}

fn pickup_shape(pickup: &Pickup) -> OrderPickup {
    OrderPickup::builder()
        .maybe_slot(pickup.slot.map(format::slot))
        .maybe_no_show_at(pickup.no_show_at.map(format::time))
        .maybe_collected_at(pickup.collected_at.map(format::time))
        .build()
}

fn write_line(json: &mut Text, order: &Order, line: Line<'_>) {
    json.raw(r#"{"sku":"#).value(&line.sku);
    if let Some(sku) = line.product_sku {
        json.raw(r#","product_sku":"#).value(&sku);
    }
    json.raw(r#","product_id":""#).id(ProductId::PREFIX, line.product_id.bytes());
    json.raw(r#"","quantity":"#).value(&line.quantity);
    json.raw(r#","unit_price":"#).money(line.unit_price);
    if let Some(discount) = discount_of(order, line) {
        json.raw(r#","discount":"#).money(discount);
    }

    if line.refunded_units > 0 {
        json.raw(r#","refunded_units":"#).value(&line.refunded_units);
    }
    if let Some(units) = owed_units(order, line) {
        json.raw(r#","owed_units":"#).value(&units);
    }
    if line.withdrawn_units > 0 {
        json.raw(r#","withdrawn_units":"#).value(&line.withdrawn_units);
    }
    if line.delivered_units > 0 {
        json.raw(r#","delivered_units":"#).value(&line.delivered_units);
    }
    if is_left_out_of_delivery(order, line) {
        json.raw(r#","no_shipping":true"#);
    }
    json.raw("}");
}

fn discount_of(order: &Order, line: Line<'_>) -> Option<Money> {
    let amount = order.discount_of(line.sku);
    (amount > 0).then_some(Money { amount, ..line.unit_price })
}

fn owed_units(order: &Order, line: Line<'_>) -> Option<u32> {
    if order.status != Status::Confirmed {
        return None;
    }
    unless_zero(line.units_to_deliver())
}

fn unless_zero(units: u32) -> Option<u32> {
    if units > 0 { Some(units) } else { None }
}

/// An order that is neither shipped nor picked up does not repeat that in each line.
fn is_left_out_of_delivery(order: &Order, line: Line<'_>) -> bool {
    !line.needs_shipping && (order.shipping.is_some() || order.pickup.is_some())
}

/// The lines of an order of `drop`, with the names that their products had when it was placed. A full refund counts all
/// units as refunded.
pub fn named_lines(view: &dyn View, order: &Order, drop: &Drop) -> Result<Vec<OrderLine>, FatalError> {
    let variants = variant_names(order, drop);
    let is_refunded = matches!(order.status, Status::Refunding | Status::Refunded);

    let named = |(line, variant): (Line<'_>, Option<&str>)| {
        let refunded_units = if is_refunded { line.quantity } else { line.refunded_units };
        Ok(OrderLine::builder()
            .sku(line.sku)
            .maybe_product_sku(line.product_sku)
            .product_id(line.product_id.to_string())
            .quantity(line.quantity)
            .unit_price(format::money(line.unit_price))
            .maybe_discount(discount_of(order, line).map(format::money))
            .maybe_refunded_units(unless_zero(refunded_units))
            .maybe_owed_units(owed_units(order, line))
            .maybe_withdrawn_units(unless_zero(line.withdrawn_units))
            .maybe_delivered_units(unless_zero(line.delivered_units))
            .no_shipping(is_left_out_of_delivery(order, line))
            .product(names::product(view, order, line.product_id)?)
            .maybe_variant(variant)
            .build())
    };
    order.lines().zip(variants).map(named).collect()
}

/// For each line, the variant name that follows the name of its product. The drop's items are searched only once.
fn variant_names<'a>(order: &'a Order, drop: &'a Drop) -> Vec<Option<&'a str>> {
    if !order.has_several_lines() || drop.item_terms().is_empty() {
        return order.lines().map(|line| drop.variant_name(line.sku)).collect();
    }

    let variants_by_sku: HashMap<&str, Option<&str>> =
        drop.item_terms().iter().map(|terms| (terms.sku.as_str(), terms.variant.as_deref())).collect();
    order.lines().map(|line| variants_by_sku.get(line.sku).copied().flatten()).collect()
}

/// What to call an order of `drop` as a whole. An order of one product has that product's name. An order of several has
/// the drop's title, or, if there is none, the first product's name and the number of the others.
pub fn order_name(view: &dyn View, order: &Order, drop: &Drop) -> Result<String, FatalError> {
    let mut others: Vec<ProductId> =
        order.lines().map(|line| line.product_id).filter(|id| *id != order.product_id).collect();
    others.sort_unstable();
    others.dedup();

    if others.is_empty() {
        return names::product(view, order, order.product_id);
    }
    if let Some(title) = &drop.options.title {
        return Ok(title.clone());
    }
    let first = names::product(view, order, order.product_id)?;
    Ok(format!("{first} +{}", others.len()))
}

pub fn line_units_shape(lines: &[LineUnits]) -> Vec<api_lines::LineUnits> {
    lines.iter().map(|line| api_lines::LineUnits::new(line.sku.as_str(), line.units)).collect()
}

/// Whether the shipments of an order each have a part of it, so that it matters which units are in which.
fn is_shipped_in_parts(order: &Order, shipments: &[Shipment]) -> bool {
    let has_units = |shipment: &&Shipment| shipment.lines.as_ref().is_some_and(|lines| !lines.is_empty());
    match shipments.iter().filter(has_units).count() {
        0 => false,
        1 => order.lines().any(|line| line.needs_shipping && line.delivered_units < line.quantity),
        _ => true,
    }
}

/// The units in each of the shipments of an order, if it is shipped in parts.
pub fn shipment_lines(order: &Order, shipments: &[Shipment]) -> Vec<Vec<api_lines::LineUnits>> {
    let is_in_parts = is_shipped_in_parts(order, shipments);
    let lines = |shipment: &Shipment| match &shipment.lines {
        Some(lines) if is_in_parts => line_units_shape(lines),
        _ => Vec::new(),
    };
    shipments.iter().map(lines).collect()
}

/// Whether the creator of a drop sees the payment of an order: one with refunds or a dispute, or that she has taken
/// herself. Others have nothing to show.
pub fn is_for_creator(order: &Order, payment: &Payment) -> bool {
    payment.is_outside()
        || order.status == Status::Confirmed && (!payment.refunds.is_empty() || payment.dispute.is_some())
}

/// An order within other JSON, with nothing of its buyer's account.
pub fn embedded_order(order: &Order, payment: Option<&Payment>) -> Box<RawValue> {
    order_with_texts(order, payment, &[])
}

/// An order in a list or a webhook, with the external id of its buyer.
pub fn order_with_buyer(
    view: &dyn View,
    order: &Order,
    payment: Option<&Payment>,
    buyer_email: Option<&str>,
) -> Result<Box<RawValue>, FatalError> {
    let external_id = accounts::external_id(view, order.buyer_id)?;
    Ok(order_with_texts(order, payment, &[("external_id", external_id.as_deref()), ("buyer_email", buyer_email)]))
}

/// An order with further text fields, given by name. Fields without a value are left out.
pub fn order_with_texts(order: &Order, payment: Option<&Payment>, texts: &[(&str, Option<&str>)]) -> Box<RawValue> {
    let mut json = String::from_utf8(write_order(order, payment).into()).expect("JSON is text");
    for (name, text) in texts {
        let Some(text) = *text else { continue };
        let field = format!(r#","{name}":{}"#, serde_json::Value::from(text));
        let closing_brace = json.len() - 1;
        json.insert_str(closing_brace, &field);
    }
    RawValue::from_string(json).expect("an order is written as JSON")
}

/// The drop's message after payment, if this order is confirmed, and neither refunded in full nor charged back. Where
/// some items cost money, the order must have one of those: a free sticker does not reveal what is for ticket holders.
/// A ticket that was free until the seller corrected its price is one of those.
/// A message for one product needs a unit of that instead, whatever it costs. Those of the products themselves follow it.
pub fn message_of(view: &dyn View, order: &Order, payment: Option<&Payment>) -> Result<Option<String>, FatalError> {
    let is_charged_back = payment.is_some_and(|payment| payment.dispute == Some(Dispute::Lost));
    if order.status != Status::Confirmed || is_charged_back {
        return Ok(None);
    }

    let Some(drop) = drops::get(view, order.drop_id)? else { return Ok(None) };
    let only_for = drops::message_product(view, &drop)?;
    let may_read = match only_for {
        Some(product_id) => order.lines().any(|line| line.product_id == product_id && line.units_left() > 0),
        None => has_paid_item(order, &drop) || is_free(&drop),
    };
    let of_drop = drops::message_for(view, &drop)?;
    let replaced = if of_drop.is_some() { only_for } else { None };

    let mut parts = Vec::from_iter(of_drop.filter(|_| may_read));
    let mut named = product_messages(view, order, &drop, replaced)?;
    if parts.is_empty() && named.len() == 1 {
        return Ok(named.pop().map(|(_, message)| message));
    }
    parts.extend(named.into_iter().map(|(name, message)| format!("{name}:\n{message}")));
    Ok(if parts.is_empty() { None } else { Some(parts.join("\n\n")) })
}

/// The names and messages of the products that the buyer has kept. The drop's own message for one of them is `replaced`.
fn product_messages(
    view: &dyn View,
    order: &Order,
    drop: &drops::Drop,
    replaced: Option<ProductId>,
) -> Result<Vec<(String, String)>, FatalError> {
    let mut seen = Vec::from_iter(replaced);
    let mut messages = Vec::new();
    for line in order.lines() {
        let is_taken_down = drop.terms_of(line.sku).is_some_and(|terms| terms.is_taken_down());
        if line.units_left() == 0 || is_taken_down || seen.contains(&line.product_id) {
            continue;
        }
        seen.push(line.product_id);

        let Some(product) = products::get(view, line.product_id)? else { continue };
        if let Some(message) = product.message_for(order.created_at) {
            messages.push((product.name.clone(), message.to_owned()));
        }
    }

    if !messages.is_empty() && (drop.phase == drops::Phase::Cancelled || drops::is_taken_down(view, drop)?) {
        messages.clear();
    }
    Ok(messages)
}

/// Whether the order still has a unit of an item that cost money when it was bought, or that costs money now.
fn has_paid_item(order: &Order, drop: &Drop) -> bool {
    let has_price_now = |sku| drop.terms_of(sku).is_some_and(|terms| terms.price.amount > 0);
    order.lines().filter(|line| line.units_left() > 0).any(|line| line.unit_price.amount > 0 || has_price_now(line.sku))
}

fn is_free(drop: &Drop) -> bool {
    match drop.item_terms() {
        [] => drop.unit_price.amount == 0,
        items => items.iter().all(|terms| terms.price.amount == 0),
    }
}

fn payment_shape(payment: &Payment) -> api::Payment {
    let money = |amount| format::money(Money { amount, currency: payment.amount.currency });
    let refund = |refund: &Refund| api::Refund {
        number: refund.number,
        amount: money(refund.amount),
        requested_at: format::time(refund.requested_at),
        done_at: refund.done_at.map(format::time),
    };

    let mut redirect_url = None;
    let mut client_secret = None;
    match payment.action() {
        Some(Action::Redirect(url)) => redirect_url = Some(url.to_owned()),
        Some(Action::Script(secret)) => client_secret = Some(secret.to_owned()),
        None => {}
    }

    api::Payment {
        status: payment_status(payment.stage),
        method: payment.method.clone(),
        reference: payment.outside_reference.clone(),
        declined: payment.decline_code.clone(),
        redirect_url,
        refunded: money(payment.refunded()),
        refunds: payment.valid_refunds().map(refund).collect(),
        dispute: payment.dispute.map(dispute_shape),
        client_secret,
    }
}

pub fn hold_shape(dispatch: Dispatch) -> Option<ShippingHold> {
    match dispatch {
        Dispatch::Held(Hold::Dispute) => Some(ShippingHold::Dispute),
        Dispatch::Held(Hold::Withdrawal) => Some(ShippingHold::Withdrawal),
        Dispatch::Held(Hold::TestPayment) => Some(ShippingHold::TestPayment),
        Dispatch::Due | Dispatch::Nothing => None,
    }
}

pub fn dispute_shape(dispute: Dispute) -> api::Dispute {
    match dispute {
        Dispute::Open => api::Dispute::Open,
        Dispute::Won => api::Dispute::Won,
        Dispute::Lost => api::Dispute::Lost,
    }
}

/// Where a shipment can be tracked: the seller's link, or else the page of a known carrier.
pub fn tracking_link(order: &Order, shipment: &Shipment) -> Option<String> {
    if let Some(link) = &shipment.link {
        return Some(link.clone());
    }

    let number = shipment.number.as_deref()?;
    let country = order.shipping.as_ref().and_then(|shipping| shipping.country);
    let country = country.map(|country| country.to_string()).unwrap_or_default();
    carriers::tracking_link_in(&shipment.carrier, number, &country)
}

/// The payment status as shown to the buyer.
fn payment_status(stage: Stage) -> api::PaymentStatus {
    match stage {
        Stage::Creating | Stage::Confirming | Stage::Unknown => api::PaymentStatus::Processing,
        Stage::RequiresAction => api::PaymentStatus::RequiresAction,
        Stage::Cancelling | Stage::Abandoned => api::PaymentStatus::Cancelling,
        Stage::Charged => api::PaymentStatus::Charged,
        Stage::Closed | Stage::Declined => api::PaymentStatus::NotCharged,
    }
}

#[cfg(test)]
mod tests {
    use livedrop_domain::books::payments::Gateway;
    use livedrop_domain::selling::orders::{Metadata, Pickup, Shipping, Status, StoredLine};
    use livedrop_domain::{Currency, Timestamp};
    use livedrop_proto::rest::order_reference::order_reference;

    use super::*;

    fn order(status: Status, sku: &str) -> Order {
        Order {
            id: OrderId::from_u128(u128::MAX),
            buyer_id: AccountId::from_u128(1),
            drop_id: DropId::from_u128(2 << 80),
            product_id: ProductId::from_u128(3),
            sku: sku.into(),
            quantity: 1_000,
            unit_price: Money { amount: 4_999, currency: Currency::EUR },
            status,
            created_at: Timestamp(1_795_000_000_123),
            hold_expires_at: Timestamp(1_795_000_600_123),
            placed_index: u64::MAX,
            version: 7,
            extended_to: None,
            shipping: None,
            refunded_units: None,
            restocked_units: None,
            withdrawn_at: None,
            pickup: None,
            claims: None,
            more_lines: None,
            withdrawn_units: None,
            delivered_units: None,
            no_shipping: None,
            placed_line: None,
            product_sku: None,
            unpaid: None,
            added_tax_rate: None,
            stored_bill: None,
            placed_by: None,
            discount: None,
            metadata: None,
        }
    }

    fn payment(order: &Order) -> Payment {
        Payment {
            order_id: order.id,
            gateway: Gateway::Stripe,
            method: "pm_card_visa".into(),
            amount: order.amount(),
            stage: Stage::RequiresAction,
            attempt: 2,
            intent_id: Some("pi_1".into()),
            started_at: order.created_at,
            give_up_ms: 1,
            give_up_at: None,
            cancel_reason: None,
            decline_code: None,
            next_action: Some("https://bank.example/3ds?a=\"b\"".into()),
            refunds: vec![],
            version: 9,
            dispute: Some(Dispute::Open),
            units_restocked: None,
            card_check: None,
            added_tax: None,
            refunds_before_withdrawal: None,
            own_terms: None,
            outside_reference: None,
            stall: None,
            choice: None,
            declines: None,
            hold_on_decline: None,
            settlement: None,
        }
    }

    fn shipping(country: &str, shipped_at: Option<Timestamp>) -> Option<Box<Shipping>> {
        Some(Box::new(Shipping { country: country.parse().ok(), postage: 490, shipped_at, ..Shipping::default() }))
    }

    #[test]
    fn the_handwritten_json_equals_the_serialized_shape() {
        for (status, sku) in [
            (Status::Reserved, "default"),
            (Status::Confirmed, "L \"large\" \\ \u{7}"),
            (Status::Cancelled, "größe/ä"),
            (Status::Expired, ""),
        ] {
            let placed = order(status, sku);
            let addressed = Order { shipping: shipping("DE", None), ..placed.clone() };
            let sent = shipping("AT", Some(placed.created_at));
            let sent = Order { shipping: sent, refunded_units: Some(2), restocked_units: Some(1), ..placed.clone() };
            let waiting = Order { shipping: Some(Box::default()), ..placed.clone() };
            let slot = Some(drops::Slot { starts_at: placed.created_at, ends_at: placed.hold_expires_at, id: None });
            let pickup = Some(Box::new(Pickup { slot, collected_at: Some(placed.created_at), no_show_at: None }));
            let collected = Order { pickup, ..placed.clone() };
            let second = StoredLine {
                product_id: ProductId::from_u128(4),
                sku: "mug \"2\"".into(),
                product_sku: Some("MUG\\\"2".into()),
                quantity: 3,
                unit_price: placed.unit_price,
                refunded_units: Some(1),
                restocked_units: None,
                withdrawn_units: Some(2),
                delivered_units: None,
                no_shipping: None,
            };
            let joined = Some(Box::new(Shipping { ships_with: Some(OrderId::from_u128(5)), ..Shipping::default() }));
            let metadata = Some(Box::new(Metadata([("for".to_owned(), "\"Ada\"\n".to_owned())].into())));
            let cart = Order { more_lines: Some(vec![second]), shipping: joined, metadata, ..placed.clone() };
            for order in [placed, waiting, addressed, sent, collected, cart] {
                for payment in [None, Some(payment(&order))] {
                    let json = String::from_utf8(write_order(&order, payment.as_ref()).into()).expect("JSON is text");
                    let read: livedrop_proto::rest::models::Order =
                        serde_json::from_str(&json).expect("it has the fields of the shape");
                    assert_eq!(serde_json::to_string(&read).expect("API types serialize to JSON"), json);
                    assert_eq!((&read.sku, read.status), (&order.sku, format::order_status_shape(status)));
                    let lines: u64 = read.lines.iter().map(|line| line.amount().amount).sum();
                    assert_eq!(lines, order.subtotal().amount);
                    assert_eq!(read.ships_with, order.ships_with().map(|id| id.to_string()));
                    let optional = (read.payment.is_some(), read.refunded_units, read.shipping.is_some());
                    assert_eq!(optional, (payment.is_some(), order.refunded_units, order.shipping.is_some()));
                }
            }
        }
    }

    /// Webhooks and lists embed the order, and a seller's program must find the one that a buyer writes about.
    #[test]
    fn an_order_has_the_reference_of_its_receipt() {
        let id = OrderId::from_u128(0x0123_4567_89ab_cdef_fedc_ba98_7654_3210);
        let order = Order { id, ..order(Status::Confirmed, "L") };
        let json: serde_json::Value = serde_json::from_str(embedded_order(&order, None).get()).expect("it is JSON");
        assert_eq!(json["reference"], order_reference(&id.to_string()));
    }

    #[test]
    fn an_order_has_its_amounts_times_and_parcel() {
        let placed = order(Status::Refunding, "L");
        let sent = shipping("AT", Some(placed.created_at));
        let order = Order { shipping: sent, refunded_units: Some(2), ..placed };
        let expected = concat!(
            r#"{"id":"ord_7ZZZZZZZZZZZZZZZZZZZZZZZZZ","reference":"ZZZZ-ZZZZ","drop_id":"drp_00000000020000000000000000","#,
            r#""product_id":"prd_00000000000000000000000003","buyer_id":"usr_00000000000000000000000001","#,
            r#""sku":"L","quantity":1000,"unit_price":{"amount":4999,"currency":"EUR"},"#,
            r#""lines":[{"sku":"L","product_id":"prd_00000000000000000000000003","quantity":1000,"#,
            r#""unit_price":{"amount":4999,"currency":"EUR"},"refunded_units":2,"delivered_units":1000}],"#,
            r#""amount":{"amount":4999490,"currency":"EUR"},"status":"refunding","#,
            r#""created_at":"2026-11-18T11:06:40.123Z","hold_expires_at":"2026-11-18T11:16:40.123Z","#,
            r#""log_index":"18446744073709551615","refunded_units":2,"shipping":{"country":"AT","#,
            r#""postage":{"amount":490,"currency":"EUR"},"shipped_at":"2026-11-18T11:06:40.123Z"}}"#,
        );
        assert_eq!(embedded_order(&order, None).get(), expected);
    }
}
