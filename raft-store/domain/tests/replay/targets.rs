//! Resolves the targets of random commands of payments, parcels and messages: hardly any would match a row by chance.

use livedrop_domain::books::payments::{self, Command, Outcome, Payment, RefundOutcome, Stage};
use livedrop_domain::notifying::messaging;
use livedrop_domain::people::accounts;
use livedrop_domain::selling::orders::{self, Order, Status};
use livedrop_domain::selling::shipping;
use livedrop_domain::storage::{codec, keys};
use livedrop_domain::{AccountId, OrderId};

use crate::replay::commands::CURRENT_VERSION;
use crate::replay::replica::Replica;

/// Order ids from here on are placeholders for an order that the command applies to.
pub const PLACEHOLDER_ID: u128 = 1_000;
/// A placeholder for the current attempt.
pub const LATEST_ATTEMPT: u32 = 0;

/// Resolves the order, its buyer and the current attempt.
pub fn resolve_target(replica: &Replica, command: &mut Command) {
    match command {
        Command::Pay(pay) => {
            let reserved = |order: &Order, _: Option<&Payment>| order.status == Status::Reserved;
            let order = resolve_order(replica, &mut pay.order_id, reserved);
            pay.buyer_id = order.map_or(pay.buyer_id, |order| order.buyer_id);
        }
        Command::PayAmount(it) => {
            let reserved = |order: &Order, _: Option<&Payment>| order.status == Status::Reserved;
            if let Some(order) = resolve_order(replica, &mut it.pay.order_id, reserved) {
                it.pay.buyer_id = order.buyer_id;
                // The generated amount is the difference.
                it.amount += order.amount().amount;
            }
        }
        Command::Cancel(cancel) => {
            let open = |order: &Order, _: Option<&Payment>| matches!(order.status, Status::Reserved | Status::Paying);
            let order = resolve_order(replica, &mut cancel.order_id, open);
            cancel.buyer_id = order.map_or(cancel.buyer_id, |order| order.buyer_id);
        }
        Command::CancelHold(cancel) => {
            resolve_order(replica, &mut cancel.order_id, |order: &Order, _: Option<&Payment>| !order.status.is_final());
        }
        Command::Report(report) => {
            // Most results mean something either before the gateway knows the payment, or afterwards.
            let fits = |stage: Stage| match report.result {
                Outcome::Created { .. } | Outcome::CreatedWithCard { .. } | Outcome::CreatedWithMethod { .. } => {
                    stage == Stage::Creating
                }
                Outcome::Unknown | Outcome::Refused { .. } => true,
                _ => stage != Stage::Creating,
            };
            let open = |_: &Order, payment: Option<&Payment>| {
                payment.is_some_and(|payment| payment.needs_gateway() && fits(payment.stage))
            };
            resolve_order(replica, &mut report.order_id, open);
            if report.attempt == LATEST_ATTEMPT {
                report.attempt = payment(replica, report.order_id).map_or(LATEST_ATTEMPT, |payment| payment.attempt);
            }
        }
        Command::Refund(refund) => {
            resolve_order(replica, &mut refund.order_id, |order, _| order.status == Status::Confirmed);
        }
        Command::ItemizedRefund(refund) => {
            resolve_order(replica, &mut refund.order_id, |order, _| order.status == Status::Confirmed);
        }
        Command::ReportRefund(report) => {
            // A completed refund may fail later.
            let also_done = matches!(report.result, RefundOutcome::Failed { .. });
            let refunds = |_: &Order, payment: Option<&Payment>| {
                payment.is_some_and(|it| open_refund(it).is_some() || also_done && !it.refunds.is_empty())
            };
            let order = resolve_order(replica, &mut report.order_id, refunds);
            let payment = payment(replica, report.order_id);
            if let Some(open) = payment.as_ref().filter(|_| order.is_some()).and_then(open_refund) {
                report.number = open.number;
            }
            let refunds = payment.map_or(vec![], |payment| payment.all_refunds().cloned().collect());
            let refund = refunds.into_iter().find(|refund| refund.number == report.number);
            if report.attempt == LATEST_ATTEMPT {
                report.attempt = refund.map_or(LATEST_ATTEMPT, |refund| refund.attempt);
            }
        }
        Command::RecordOutsidePayment(record) => {
            resolve_order(replica, &mut record.order_id, |order, _| {
                matches!(order.status, Status::Reserved | Status::Paying | Status::Expired)
            });
        }
        Command::ExtendHold(extend) => {
            resolve_order(replica, &mut extend.order_id, |order, _| order.status == Status::Reserved);
        }
        Command::RecordOutsideRefund(record) => {
            resolve_order(replica, &mut record.order_id, |_, payment| payment.is_some_and(|it| it.undeliverable() > 0));
            record.amount = payment(replica, record.order_id).map_or(0, |payment| payment.undeliverable());
        }
        Command::ReportStall(report) => {
            resolve_order(replica, &mut report.order_id, |_, payment| {
                payment.is_some_and(|it| open_refund(it).is_some())
            });
            if let Some(open) = payment(replica, report.order_id).as_ref().and_then(open_refund) {
                report.number = open.number;
                report.attempt = open.attempt;
            }
        }
        Command::RetryRefunds(retry) => {
            resolve_order(replica, &mut retry.order_id, |_, payment| payment.is_some_and(|it| it.undeliverable() > 0));
        }
        Command::Settle(settle) => {
            resolve_order(replica, &mut settle.order_id, |_, payment| {
                payment.is_some_and(|it| it.stage == Stage::Abandoned || it.is_disputed())
            });
        }
        Command::ReportDispute(report) => {
            let charged = |_: &Order, payment: Option<&Payment>| payment.is_some_and(|it| it.stage == Stage::Charged);
            resolve_order(replica, &mut report.order_id, charged);
            report.from = payment(replica, report.order_id).and_then(|payment| payment.dispute);
        }
        Command::ReportExternalRefunds(report) => {
            resolve_order(replica, &mut report.order_id, |order, _| order.status == Status::Confirmed);
            if let Some(payment) = payment(replica, report.order_id) {
                (report.version, report.known) = (payment.version, payment.refunds.len() as u32);
            }
        }
        Command::PayAnotherWay(change) => {
            let order =
                resolve_order(replica, &mut change.order_id, |_, payment| payment.is_some_and(Payment::has_redirect));
            change.buyer_id = order.map_or(change.buyer_id, |order| order.buyer_id);
        }
        Command::ReportLeft(report) => {
            resolve_order(replica, &mut report.order_id, |_, payment| payment.is_some_and(Payment::is_watched));
            if let Some(left) = payment(replica, report.order_id).as_ref().and_then(|it| it.left().last()) {
                report.attempt = left.payment.attempt;
            }
        }
        Command::ReportCapabilities(_)
        | Command::PlaceAndPay(_)
        | Command::PlaceAndPayAmount(_)
        | Command::ReportGateway(_) => {}
    }
}

/// Resolves the order of a line or a parcel, and its buyer.
pub fn resolve_order_target(replica: &Replica, command: &mut orders::Command) {
    use orders::Command::*;
    if let TakeOver(orders::TakeOver { order_id, guest_id, .. }) = command {
        resolve_order(replica, order_id, |order, _| order.buyer_id == *guest_id);
    }
    if let SetLine(orders::SetLine { order_id, buyer_id, .. })
    | SetMetadata(orders::SetMetadata { order_id, account_id: buyer_id, .. })
    | SetDiscountCode(orders::SetDiscountCode { order_id, buyer_id, .. })
    | LeaveParcel(orders::LeaveParcel { order_id, buyer_id }) = command
    {
        let order = resolve_order(replica, order_id, |order, _| order.status == Status::Reserved);
        *buyer_id = order.map_or(*buyer_id, |order| order.buyer_id);
    }
}

/// Resolves the order of an address and its buyer, the orders of parcels, and the versions of addresses.
pub fn resolve_shipping_target(replica: &Replica, command: &mut shipping::Command) {
    let ships = |order: &Order, _: Option<&Payment>| order.shipping.is_some();
    match command {
        shipping::Command::SetAddress(set) => {
            let order = resolve_order(replica, &mut set.order_id, ships);
            set.buyer_id = order.map_or(set.buyer_id, |order| order.buyer_id);
        }
        shipping::Command::Ship(ship) => {
            // Several parcels go to paid orders, so that some order has more than one.
            let is_one = ship.parcels.len() == 1;
            for parcel in &mut ship.parcels {
                resolve_order(replica, &mut parcel.order_id, |order, payment| {
                    ships(order, payment) && (is_one || order.status == Status::Confirmed)
                });
            }
        }
        shipping::Command::CorrectShipment(it) => {
            let order = resolve_order(replica, &mut it.parcel.order_id, |order, _| order.is_shipped());
            // Chance alone would rarely repeat the number of another shipment.
            let last = order.and_then(|order| shipping::shipments(&replica.view, order.id).expect("readable").pop());
            if let Some(last) = last.filter(|_| it.parcel.number.as_deref() != Some("1")) {
                it.parcel.number = last.number;
            }
        }
        shipping::Command::UndoShipment(it) => {
            resolve_order(replica, &mut it.order_id, |order, _| order.is_shipped());
        }
        shipping::Command::Swap(it) => {
            resolve_order(replica, &mut it.order_id, |order, _| order.status == Status::Confirmed);
        }
        shipping::Command::CorrectAddress(it) => {
            let order = resolve_order(replica, &mut it.order_id, |order, _| order.status == Status::Confirmed);
            let stored = order.and_then(|order| shipping::address(&replica.view, &order).expect("readable"));
            it.replaces = it.replaces.take().or(stored.map(|stored| stored.address));
        }
        shipping::Command::MoveParcel(it) => {
            if let Some(order) = resolve_order(replica, &mut it.order_id, |order, _| order.status == Status::Confirmed)
            {
                let address = it.addresses.pop().and_then(|new| new.address);
                for waiting in shipping::waiting_orders(&replica.view, &order).expect("readable") {
                    let stored = shipping::address(&replica.view, &waiting).expect("readable");
                    let replaces = stored.map(|stored| stored.version);
                    it.addresses.push(shipping::NewAddress {
                        order_id: waiting.id,
                        replaces,
                        address: address.clone(),
                    });
                }
                // A generated difference of 1 stays, and is nearly always wrong.
                if it.difference.is_some_and(|difference| difference != 1)
                    && let Ok(quote) = shipping::MoveQuote::new(&replica.view, &order, it.location, it.refunds)
                {
                    it.difference = Some(quote.difference());
                }
            }
        }
        shipping::Command::CorrectRates(it) => {
            if let Some(order) = resolve_order(replica, &mut it.order_id, |order, _| order.status == Status::Confirmed)
                && let Ok(quote) = shipping::MoveQuote::at_current_rates(&replica.view, &order, it.refunds)
            {
                it.difference = quote.difference();
            }
        }
        shipping::Command::SetPickup(it) => {
            let order =
                resolve_order(replica, &mut it.order_id, |order, _| order.pickup.is_some() || order.shipping.is_some());
            it.buyer_id = order.map_or(it.buyer_id, |order| order.buyer_id);
        }
        shipping::Command::CorrectPickup(it) => {
            resolve_order(replica, &mut it.order_id, |order, _| order.slot().is_some());
        }
        shipping::Command::SetNoShow(it) => {
            resolve_order(replica, &mut it.order_id, |order, _| order.slot().is_some());
        }
        shipping::Command::SetCollected(it) => {
            resolve_order(replica, &mut it.order_id, |order, _| order.slot().is_some());
        }
        shipping::Command::Retain(retain) => {
            let address = |order: &Order| shipping::address(&replica.view, order).expect("in-memory reads do not fail");
            for change in &mut retain.changes {
                let order = resolve_order(replica, &mut change.order_id, |order, _| address(order).is_some());
                if change.version == CURRENT_VERSION {
                    change.version = order.and_then(|order| address(&order)).map_or(1, |address| address.version);
                }
            }
        }
    }
}

/// Resolves the cursor, the numbers of tries, the ranges of broadcasts, and codes.
pub fn resolve_messaging_target(replica: &Replica, command: &mut messaging::Command) {
    let view = &replica.view;
    let placeholder = Some(AccountId::from_u128(PLACEHOLDER_ID));
    match command {
        messaging::Command::Enqueue(enqueue) if enqueue.from == Some(CURRENT_VERSION) => {
            enqueue.from = messaging::cursor(view).expect("in-memory reads do not fail");
            enqueue.through += enqueue.from.unwrap_or_default();
        }
        messaging::Command::RecordMail(record) => {
            for result in record.results.iter_mut().filter(|result| result.try_number == LATEST_ATTEMPT) {
                let mail = messaging::mail(view, result.id).expect("in-memory reads do not fail");
                result.try_number = mail.map_or(LATEST_ATTEMPT, |mail| mail.tries);
            }
        }
        messaging::Command::Advance(advance) => {
            let broadcast = messaging::broadcast(view, advance.drop_id, advance.kind);
            let Some(broadcast) = broadcast.expect("in-memory reads do not fail") else { return };
            let progress = broadcast.progress(advance.channel);
            let first = progress.ranges.first();
            if let Some(finished) = advance.finished.as_mut().filter(|finished| finished.after == placeholder) {
                finished.after = first.and_then(|range| range.after);
                finished.node = first.map_or(finished.node, |range| range.node);
            }
            if let Some(next) = advance.next.as_mut().filter(|next| next.after == placeholder) {
                let of_other = first.filter(|_| next.taken_from.is_some());
                next.after = of_other.map_or(progress.after, |range| range.after);
                next.taken_from = of_other.map(|range| range.node);
            }
        }
        messaging::Command::SignInByCode(messaging::SignInByCode { sign_in, code, .. }) if *code == LATEST_ATTEMPT => {
            let requests = messaging::requests(view, sign_in.account_id, messaging::Kind::SignInCode);
            *code = requests.expect("in-memory reads do not fail").map_or(*code, |requests| requests.code());
            let account = accounts::get(view, sign_in.account_id).expect("in-memory reads do not fail");
            sign_in.session_epoch = account.and_then(|account| account.session_epoch);
        }
        _ => {}
    }
}

/// Replaces a placeholder id by that of an order that satisfies `matches`, if there is one, and returns the order.
fn resolve_order(
    replica: &Replica,
    id: &mut OrderId,
    matches: impl Fn(&Order, Option<&Payment>) -> bool,
) -> Option<Order> {
    let number = u128::from_be_bytes(id.bytes()).checked_sub(PLACEHOLDER_ID)?;
    let rows = replica.view.0.range(vec![keys::ORDER]..vec![keys::ORDER + 1]);
    let orders = rows.map(|(_, row)| codec::decode::<Order>(row, "an order").expect("the stored value is valid"));
    let matching: Vec<Order> = orders.filter(|order| matches(order, payment(replica, order.id).as_ref())).collect();
    let order = matching.get(number as usize % matching.len().max(1)).cloned();
    *id = order.as_ref().map_or(OrderId::from_u128(1 + number), |order| order.id);
    order
}

fn payment(replica: &Replica, order: OrderId) -> Option<Payment> {
    payments::get(&replica.view, order).expect("in-memory reads do not fail")
}

fn open_refund(payment: &Payment) -> Option<&payments::Refund> {
    payment.all_refunds().find(|refund| refund.done_at.is_none())
}
