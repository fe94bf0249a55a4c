//! Items with their own terms, orders with several lines, and parcels that are shared.

use livedrop_domain::books::payments::{self, BadLine, ItemizedRefund, Refund, RefundItems};
use livedrop_domain::checking::sample_shop;
use livedrop_domain::machine::state_machine::testing::Machine;
use livedrop_domain::operating::members;
use livedrop_domain::people::accounts::{RegisterGuest, guest_id};
use livedrop_domain::selling::drops::{self, Destination, Drop, DropOptions, ItemTerms, NewItem, Schedule};
use livedrop_domain::selling::orders::{self, LineUnits, Order, OrderSummary, Shipping, StoredLine};
use livedrop_domain::selling::{shipping, withdrawals};
use livedrop_domain::storage::keys;
use livedrop_domain::{Command, Event, OrderId, PictureId, ProductId, Rejection, Reply, Unshipped};

use crate::golden::file::{check, check_bytes, hex};
use crate::golden::money;
use crate::golden::shipping::{sent_parcel, set_address, stored_address};
use crate::golden::values::{self, BUYER, CREATOR, DROP, ORDER, PRODUCT};

const OTHER_ORDER: OrderId = OrderId::from_u128(0x04d2);

pub fn commands() -> Vec<Command> {
    let (items, terms) = (vec![NewItem { sku: "mug".into(), stock: 3 }], vec![item_terms()]);
    let seller_terms = Some(Box::new(livedrop_domain::books::connect::SellerTerms::default()));
    let purchase = payments::PlaceAndPay { place: values::place(), terms: money::payment_terms() };
    let guest = RegisterGuest { email: String::new(), language: Some("de".into()), sign_in: values::sign_in() };
    vec![
        drops::AddItems { drop_id: DROP, creator_id: CREATOR, items, terms, seller_terms, changes: None, shelf: None }
            .into(),
        orders::SetLine { order_id: ORDER, buyer_id: BUYER, sku: "mug".into(), quantity: 2 }.into(),
        orders::LeaveParcel { order_id: ORDER, buyer_id: BUYER }.into(),
        orders::SetMetadata { order_id: ORDER, account_id: CREATOR, changes: super::metadata::metadata() }.into(),
        orders::PlaceAsGuest { guest, place: values::place() }.into(),
        orders::TakeOver { order_id: ORDER, guest_id: guest_id(BUYER), account_id: BUYER, kind: None }.into(),
        payments::PlaceAndPayAmount { purchase, amount: 9_998 }.into(),
    ]
}

pub fn replies() -> Vec<Reply> {
    vec![
        orders::Reply::Changed(cart()).into(),
        orders::Reply::PlacedAsGuest(orders::GuestHold { session: values::session(), order_id: Some(ORDER) }).into(),
        orders::Reply::TakenOver { released_units: 2 }.into(),
    ]
}

pub fn rejections() -> Vec<Rejection> {
    let bad_line = BadLine { index: 1, left: Some(2) };
    vec![
        drops::Rejection::ItemProduct { item: 3 }.into(),
        drops::Rejection::ItemCurrency { item: 3 }.into(),
        drops::Rejection::ItemTakenDown { item: 3 }.into(),
        drops::Rejection::SkuTaken { item: 3 }.into(),
        drops::Rejection::ItemLimit { item: 3 }.into(),
        drops::Rejection::TooManyItems.into(),
        orders::Rejection::ItemUnavailable.into(),
        orders::Rejection::ProductLimitReached { limit: 2 }.into(),
        orders::Rejection::NotFound.into(),
        orders::Rejection::NoCart.into(),
        orders::Rejection::WrongStatus { status: orders::Status::Paying }.into(),
        orders::Rejection::HoldOver.into(),
        orders::Rejection::CartFull.into(),
        orders::Rejection::LongHold.into(),
        orders::Rejection::AmountRequired.into(),
        orders::Rejection::ParcelClosed.into(),
        orders::Rejection::ParcelBusy.into(),
        orders::Rejection::EmailMissing.into(),
        orders::Rejection::UnitsGone.into(),
        shipping::Rejection::SharedParcel.into(),
        shipping::Rejection::DifferenceChanged.into(),
        shipping::Rejection::OtherRates.into(),
        payments::Rejection::LinesRequired.into(),
        payments::Rejection::BadLine(bad_line).into(),
        payments::Rejection::FreeUnits.into(),
        withdrawals::Rejection::BadLine(bad_line).into(),
    ]
}

pub fn events() -> Vec<Event> {
    vec![orders::Event::Changed(OrderSummary { order_id: ORDER, drop_id: DROP, buyer_id: BUYER, quantity: 5 }).into()]
}

fn item_terms() -> ItemTerms {
    ItemTerms {
        sku: "mug".into(),
        product_id: PRODUCT,
        price: values::drop().unit_price,
        variant: Some("Blue".into()),
        picture_id: Some(PictureId::from_u128(0x06f1)),
        product_limit: Some(2),
        taken_down: None,
        postage: None,
        no_shipping: None,
        tax_class: livedrop_domain::selling::drops::TaxClass::Standard,
    }
}

/// An order with all fields of lines.
fn cart() -> Order {
    let line = StoredLine {
        product_sku: None,
        product_id: PRODUCT,
        sku: "mug".into(),
        quantity: 4,
        unit_price: values::drop().unit_price,
        refunded_units: Some(3),
        restocked_units: Some(2),
        withdrawn_units: Some(1),
        delivered_units: None,
        no_shipping: None,
    };
    let placed_line = Some(Box::new(line.clone()));
    Order { more_lines: Some(vec![line]), withdrawn_units: Some(1), placed_line, ..values::order() }
}

#[test]
fn items_keep_their_bytes() {
    let marked = ItemTerms { taken_down: Some(true), ..item_terms() };
    let options =
        DropOptions::default().title(Some("Winter kiln".into())).cart(Some(true)).item_terms(Some(vec![marked]));
    check("drops-with-items.txt", vec![("title, cart and item terms", Drop { options, ..values::drop() })]);
    let destination = Destination { additional_postage: Some(150), ..values::destination() };
    check("destinations.txt", vec![("with a rate for further units", destination)]);
}

#[test]
fn shipped_lines_and_own_shipping_keep_their_bytes() {
    let items = vec![
        ("with its own amount", ItemTerms { postage: Some(1_500), ..item_terms() }),
        ("without shipping", ItemTerms { no_shipping: Some(Unshipped::PickedUp), ..item_terms() }),
    ];
    check("items-with-own-shipping.txt", items);
    let mut order = Order { delivered_units: Some(1), no_shipping: Some(Unshipped::PickedUp), ..cart() };
    for line in order.more_lines.iter_mut().flatten() {
        line.delivered_units = Some(2);
        line.no_shipping = Some(Unshipped::PickedUp);
    }
    check("orders-with-delivered-units.txt", vec![("in all lines", order)]);
    let lines = Some(vec![LineUnits { sku: "mug".into(), units: 2 }]);
    let shipment = shipping::Shipment { lines: lines.clone(), ..crate::golden::shipping::shipment() };
    check("shipments-with-lines.txt", vec![("shipment", shipment)]);
    let parcel = shipping::NewParcel { lines, after: Some(1), ..shipping::NewParcel::new(ORDER, "DHL", None) };
    check("parcels-with-lines.txt", vec![("parcel", parcel)]);
}

#[test]
fn lines_keep_their_bytes() {
    let with = |shipping: Shipping| Order { shipping: Some(shipping.into()), ..values::order() };
    let orders = vec![
        ("with several lines", cart()),
        ("that joins a parcel", with(Shipping { ships_with: Some(OTHER_ORDER), ..sent_parcel() })),
        ("whose parcel is joined", with(Shipping { joined_by: Some(vec![OTHER_ORDER]), ..sent_parcel() })),
    ];
    check("orders-with-lines.txt", orders);
    let lines = || Some(vec![LineUnits { sku: "mug".into(), units: 2 }]);
    check(
        "refunds-of-lines.txt",
        vec![("refund", Refund { lines: lines(), ..money::refunded_payment().refunds.remove(0) })],
    );
    let (order_id, items) =
        (ORDER, RefundItems { units: None, shipping: true, amount: None, ..RefundItems::default() });
    let refund = ItemizedRefund {
        order_id,
        creator_id: None,
        items,
        restock: true,
        expected_refundable: None,
        lines: lines(),
        expected_amount: None,
    };
    let content = stored_address().address;
    let notice = withdrawals::Submit {
        order_id,
        content,
        buyer_mail_id: None,
        creator_mail_id: None,
        lines: lines(),
        sender_id: None,
    };
    let commands: Vec<(&str, Command)> = vec![
        ("refund", refund.into()),
        ("withdrawal notice", notice.clone().into()),
        ("withdrawal notice with a sender", withdrawals::Submit { sender_id: Some(BUYER), ..notice }.into()),
        ("address of a shared parcel", shipping::SetAddress { ships_with: Some(OTHER_ORDER), ..set_address() }.into()),
    ];
    check("commands-with-lines.txt", commands);
}

#[test]
fn rows_of_items_keep_their_keys() {
    let mut machine = Machine::at_version(1).and_product();
    machine.run(members::ActivateVersion { version: 5 }).expect("the version is supported");
    machine.run(sample_shop::product(2, 1)).expect("the id is free");
    let price = sample_shop::product(2, 1).price;
    let terms = ItemTerms { sku: "default".into(), product_id: ProductId::from_u128(2), price, ..item_terms() };
    let options = DropOptions::default().item_terms(Some(vec![terms]));
    machine.run(Schedule { options, ..sample_shop::drop(1) }).expect("the creator is allowed");
    machine.place(1, 1, 2).expect("two are allowed");
    let own =
        machine.view.0.into_iter().filter(|(key, _)| [keys::CUSTOMER_UNITS, keys::DROP_BY_PRODUCT].contains(&key[0]));
    check_bytes("rows-of-items.txt", own.map(|(key, value)| (hex(&key), value)).collect());
}

#[test]
fn lapse_of_a_cart_keeps_its_bytes() {
    let mut machine = Machine::at_version(1).and_product();
    machine.run(members::ActivateVersion { version: 5 }).expect("the version is supported");
    let items = ["mug", "bowl"].map(|sku| NewItem { sku: sku.into(), stock: 1 }).into();
    let options = DropOptions::default().cart(Some(true));
    machine.run(Schedule { items, options, ..sample_shop::drop(1) }).expect("the creator is allowed");
    let order = machine.place_sku(1, 1, Some("mug"), 1).expect("there is one");
    let line = orders::SetLine { order_id: order.id, buyer_id: order.buyer_id, sku: "bowl".into(), quantity: 1 };
    machine.run(line).expect("there is one");
    machine.cancel(1, 1).expect("it is reserved");
    let own = machine.view.0.into_iter().filter(|(key, _)| key[0] == keys::CONDUCT);
    check_bytes("rows-of-lapsed-carts.txt", own.map(|(key, value)| (hex(&key), value)).collect());
}
