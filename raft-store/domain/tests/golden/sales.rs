//! One value of each type of corrections and itemized refunds, and the rows of paid orders.

use livedrop_domain::books::payments::{self, ItemizedRefund, Refund, RefundItems};
use livedrop_domain::checking::sample_shop;
use livedrop_domain::operating::members;
use livedrop_domain::people::accounts::{self, Role};
use livedrop_domain::selling::drops;
use livedrop_domain::selling::orders::{self, OrderSummary};
use livedrop_domain::selling::shipping::{
    self, CorrectAddress, CorrectShipment, Correction, CorrectionKind, NewParcel, Shipment, UndoShipment,
};
use livedrop_domain::storage::keys;
use livedrop_domain::{AccountId, Command, DropId, Event, MemView, Rejection, Reply};

use crate::golden::file::{check, check_bytes, hex};
use crate::golden::shipping::{set_address, shipment, stored_address};
use crate::golden::values::{BUYER, CREATOR, NOW, ORDER};
use crate::golden::{earnings, money};
use livedrop_domain::machine::state_machine::testing::{Machine, empty_edit, terms};

pub fn commands() -> Vec<Command> {
    let (creator_id, order_id, Shipment { carrier, number, link, .. }) = (CREATOR, ORDER, shipment());
    let (country, address) = ("CH".parse().expect("two letters"), stored_address().address);
    let items = RefundItems { units: Some(2), shipping: true, amount: Some(3), ..RefundItems::default() };
    vec![
        CorrectShipment {
            creator_id,
            shipment_id: 2,
            parcel: NewParcel { link, ..NewParcel::new(order_id, carrier, number) },
        }
        .into(),
        UndoShipment { creator_id, order_id, shipment_id: 2 }.into(),
        CorrectAddress { creator_id, order_id, country, replaces: Some(address.clone()), address, region: None }.into(),
        shipping::MoveParcel {
            creator_id,
            order_id,
            location: livedrop_domain::Location { country, region: None },
            addresses: vec![shipping::NewAddress {
                order_id,
                replaces: Some(7),
                address: Some(stored_address().address),
            }],
            difference: Some(-420),
            refunds: true,
        }
        .into(),
        shipping::CorrectRates { creator_id, order_id, difference: -420, refunds: true }.into(),
        shipping::Swap { creator_id, order_id, sku: "m".into(), new_sku: "l".into(), units: 2, restock: true }.into(),
        ItemizedRefund {
            order_id,
            creator_id: Some(CREATOR),
            items,
            restock: true,
            expected_refundable: Some(4),
            lines: None,
            expected_amount: None,
        }
        .into(),
        shipping::SetPickup { order_id, buyer_id: BUYER, starts_at: NOW, name: stored_address().address }.into(),
        shipping::SetCollected { creator_id, order_id, is_collected: true }.into(),
        shipping::CorrectPickup { creator_id, order_id, starts_at: NOW, name: stored_address().address }.into(),
        shipping::SetNoShow { creator_id, order_id, is_no_show: true }.into(),
        payments::RecordOutsideRefund { order_id, creator_id: Some(CREATOR), amount: 3 }.into(),
        payments::ReportStall { order_id, number: 1, attempt: 2, obstacle: payments::Obstacle::Pending }.into(),
        payments::RetryRefunds { order_id, creator_id: Some(CREATOR) }.into(),
        payments::Settle { order_id, verdict: payments::Verdict::DisputeLost }.into(),
    ]
}

pub fn replies() -> Vec<Reply> {
    vec![shipping::Reply::Corrected.into()]
}

pub fn rejections() -> Vec<Rejection> {
    vec![
        shipping::Rejection::ShipmentNotFound.into(),
        shipping::Rejection::DuplicateShipment.into(),
        shipping::Rejection::TooManyCorrections.into(),
        shipping::Rejection::AddressChanged.into(),
        shipping::Rejection::Swap(shipping::SwapRefusal::SoldOut { available: 1 }).into(),
        payments::Rejection::NoShippingLeft.into(),
        payments::Rejection::RefundableChanged.into(),
        payments::Rejection::RestockShipped.into(),
        payments::Rejection::SlotRequired.into(),
        shipping::Rejection::NoPickup.into(),
        shipping::Rejection::SlotNotOffered.into(),
        shipping::Rejection::SlotFull.into(),
        shipping::Rejection::SellerMoves.into(),
        shipping::Rejection::AlreadyCollected.into(),
        shipping::Rejection::SlotNotBegun.into(),
    ]
}

pub fn events() -> Vec<Event> {
    let order = OrderSummary { order_id: ORDER, drop_id: DropId::from_u128(1), buyer_id: BUYER, quantity: 2 };
    let events = [
        orders::Event::ShipmentCorrected,
        orders::Event::ShipmentUndone,
        orders::Event::AddressCorrected,
        orders::Event::Swapped,
        orders::Event::PickupMoved,
        orders::Event::DisputeOpened,
        orders::Event::DisputeWon,
        orders::Event::DisputeLost,
    ];
    let undeliverable = payments::Event::RefundUndeliverable { order_id: ORDER, creator_id: CREATOR };
    let disputed = payments::Event::DisputeChanged { order_id: ORDER, creator_id: CREATOR };
    let overdue = payments::Event::RefundOverdue { order_id: ORDER, creator_id: CREATOR };
    let late = payments::Event::LateChargeRefunded { order_id: ORDER, buyer_id: BUYER };
    let pending = payments::Event::RefundPending { order_id: ORDER, buyer_id: BUYER };
    let cancelled = payments::Event::RefundCancelled { order_id: ORDER, creator_id: CREATOR };
    let revoked = payments::Event::RefundRevoked { order_id: ORDER, buyer_id: BUYER };
    let of_money = [
        undeliverable,
        disputed,
        payments::Event::PaidOut { creator_id: CREATOR },
        overdue,
        late,
        pending,
        cancelled,
        revoked,
    ];
    events.into_iter().map(|event| event(order.clone()).into()).chain(of_money.map(Event::from)).collect()
}

/// A shop with a corrected shipment, whose buyer was renamed and has more orders than one entry marks as changed.
pub fn shop() -> MemView {
    let mut machine = parcels_of_version_6(60);
    let (account_id, creator_id) = (machine.buyer(1), AccountId::from_u128(1));
    machine.run(accounts::Register { account_id, ..sample_shop::account(7, Role::Buyer) }).expect("the id is free");
    let order_id = machine.paid_parcel(1, 1, 1).0.id;
    for order in 2..=51 {
        machine.place(order, 1, 1).expect("there are enough");
        machine.cancel(order, 1).expect("it is reserved");
    }
    let parcel = |carrier: &str| NewParcel::new(order_id, carrier, None);
    machine.run(shipping::Ship { creator_id, parcels: vec![parcel("DHL")] }).expect("it is valid");
    machine.run(CorrectShipment { creator_id, shipment_id: 1, parcel: parcel("UPS") }).expect("it exists");
    machine.run(accounts::Edit { account_id, display_name: Some("Kim".into()), language: None }).expect("it exists");
    machine.view
}

/// A shop that ships, and writes its rows as 0.5.0 did.
fn parcels_of_version_6(stock: u64) -> Machine {
    let mut machine = Machine::at_version(1).and_product();
    machine.run(members::ActivateVersion { version: 6 }).expect("the version is supported");
    let items = vec![drops::NewItem { sku: "default".into(), stock }];
    machine.run(drops::Schedule { items, terms: Some(terms()), ..sample_shop::drop(1) }).expect("it is valid");
    machine
}

/// A shop whose drop got a title, and has more orders than one entry marks as changed.
pub fn shop_with_renamed_drop() -> MemView {
    let mut machine = Machine::at_version(1).and_drop(60);
    machine.run(members::ActivateVersion { version: 6 }).expect("the version is supported");
    for order in 1..=51 {
        machine.place(order, order, 1).expect("there are enough");
    }
    let options = drops::DropOptions::default().title(Some("Winter kiln".into()));
    machine.run(drops::Edit { options, ..empty_edit() }).expect("a title can change while the drop sells");
    machine.view
}

/// A shop with a refund that the card cannot receive.
pub fn shop_with_undeliverable_refund() -> MemView {
    let mut machine = Machine::at_version(1).and_drop(1);
    machine.run(members::ActivateVersion { version: 5 }).expect("the version is supported");
    let order_id = machine.paid(1, 1, 1).0.id;
    let requested_by = AccountId::from_u128(1);
    let request = payments::RequestRefund {
        order_id,
        requested_by,
        is_operator: false,
        amount: None,
        restock: true,
        units: None,
    };
    machine.run(payments::Command::Refund(request)).expect("it is confirmed");
    let attempt = machine.payment(1).refunds[0].attempt;
    let result = payments::RefundOutcome::Failed { code: "expired_or_canceled_card".into() };
    machine.run(payments::ReportRefund { order_id, number: 1, attempt, result }).expect("the attempt is current");
    machine.view
}

#[test]
fn rows_of_undeliverable_refunds_keep_their_keys() {
    let own = shop_with_undeliverable_refund().0.into_iter().filter(|(key, _)| key[0] == keys::REFUND_UNDELIVERABLE);
    check_bytes("rows-of-undeliverable-refunds.txt", own.map(|(key, value)| (hex(&key), value)).collect());
}

#[test]
fn rows_of_changes_keep_their_keys() {
    let own =
        shop().0.into_iter().filter(|(key, _)| [keys::CHANGED_BUYER, keys::SHIPPING_CORRECTIONS].contains(&key[0]));
    check_bytes("rows-of-corrections.txt", own.map(|(key, value)| (hex(&key), value)).collect());
}

/// A shop in which a parcel has got another address, and so a row.
pub fn shop_with_parcel() -> Machine {
    let mut machine = Machine::with_parcels(5);
    machine.activate_latest_version();
    machine.paid_parcel(1, 1, 1);
    machine.set_address(1, 1, "DE").expect("it is not shipped");
    machine
}

#[test]
fn parcels_and_their_history_keep_their_bytes() {
    use livedrop_domain::selling::orders::{LineUnits, Parcel, ParcelOrder};

    let location = livedrop_domain::Location { country: "CH".parse().expect("two letters"), region: None };
    let parcel = Parcel { id: ORDER, location, orders: vec![ParcelOrder { id: ORDER, postage_paid: 490 }] };
    check("shared-parcels.txt", vec![("parcel", parcel)]);
    let rows = shop_with_parcel().view.0.into_iter().filter(|(key, _)| key[0] == keys::PARCEL);
    check_bytes("rows-of-shared-parcels.txt", rows.map(|(key, value)| (hex(&key), value)).collect());

    let former = Shipment { kept_lines: Some(vec![LineUnits { sku: "m".into(), units: 1 }]), ..shipment() };
    check("former-shipments.txt", vec![("correction", CorrectionKind::Shipment { id: 1, former: Some(former) })]);

    check("corrected-rates.txt", vec![("correction", CorrectionKind::Rates)]);
    check("changes-by-buyers.txt", vec![("correction", CorrectionKind::ByBuyer { times: 2 })]);

    let others = Some(vec![shipping::NewAddress { order_id: ORDER, replaces: Some(7), address: None }]);
    check("addresses-of-parcels.txt", vec![("command", shipping::SetAddress { others, ..set_address() })]);

    let row = Some(shipping::LabelRow { revision: Some(2) });
    check("label-rows.txt", vec![("row", NewParcel { row, ..NewParcel::new(ORDER, "DHL", None) })]);
}

#[test]
fn rows_of_sales_keep_their_keys_and_bytes() {
    let own = earnings::shop().0.into_iter().filter(|(key, _)| (keys::SALE..=keys::SALE_BACKFILL).contains(&key[0]));
    check_bytes("rows-of-sales.txt", own.map(|(key, value)| (hex(&key), value)).collect());
    let undone = CorrectionKind::Undone { id: 2, shipment: shipment() };
    let kinds = [CorrectionKind::Shipment { id: 1, former: None }, undone, CorrectionKind::Address];
    check("corrections.txt", vec![("corrections", Vec::from(kinds.map(|kind| Correction { at: NOW, kind })))]);
    let kind = CorrectionKind::Swap { sku: "m".into(), new_sku: "l".into(), units: 2 };
    check("swaps.txt", vec![("swap", Correction { at: NOW, kind })]);
    let refund = Refund { shipping: Some(490), ..money::refunded_payment().refunds.remove(0) };
    check("refunds-of-shipping.txt", vec![("refund", refund)]);
    let refund = Refund { undeliverable: Some(true), ..money::refunded_payment().refunds.remove(1) };
    check("undeliverable-refunds.txt", vec![("refund", refund)]);
}

#[test]
fn given_up_units_and_sales_by_item_keep_their_bytes() {
    let refund = ItemizedRefund {
        order_id: ORDER,
        creator_id: None,
        items: RefundItems {
            units: Some(1),
            shipping: false,
            amount: None,
            shipping_share: Some(true),
            shipping_amount: None,
            keeps_units: None,
            are_returned: None,
            came_back: None,
        },
        restock: false,
        expected_refundable: None,
        lines: None,
        expected_amount: Some(5),
    };
    check("refunds-of-shares.txt", vec![("refund", refund)]);
    let payment = payments::Payment { refunds_before_withdrawal: Some(1), ..money::refunded_payment() };
    check("payments-with-withdrawals.txt", vec![("payment", payment)]);
    let mut machine = parcels_of_version_6(5);
    machine.paid_parcel(1, 1, 2);
    let prefixes = [keys::SALE, keys::SALE_ITEM, keys::SALE_ITEM_BACKFILL];
    let own = machine.view.0.into_iter().filter(|(key, _)| prefixes.contains(&key[0]));
    check_bytes("rows-of-item-sales.txt", own.map(|(key, value)| (hex(&key), value)).collect());
}

#[test]
fn customers_keep_their_bytes() {
    let mut machine = Machine::with_parcels(5);
    machine.paid_parcel(1, 1, 2);
    let prefixes = [keys::CUSTOMER, keys::CUSTOMER_BY_FIRST_ORDER];
    let own = machine.view.0.into_iter().filter(|(key, _)| prefixes.contains(&key[0]));
    check_bytes("rows-of-customers.txt", own.map(|(key, value)| (hex(&key), value)).collect());
}

#[test]
fn stalled_refunds_keep_their_bytes() {
    let mut payment = money::refunded_payment();
    payment.stall = Some(payments::Stall { since: NOW, unanswered_since: Some(NOW), is_overdue: true });
    payment.refunds[1].given_up_for = Some(payments::Obstacle::NoAnswer);
    check("stalled-refunds.txt", vec![("payment", payment)]);
}
