//! One value of each type of payments that are made outside the shop.

use livedrop_domain::Command;
use livedrop_domain::books::payments::{ExtendHold, Payment, RecordOutsidePayment};
use livedrop_domain::selling::drops::{DropOptions, PaidSale};
use livedrop_domain::selling::orders::Unpaid;

use crate::golden::file::check;
use crate::golden::money;
use crate::golden::values::{BUYER, CREATOR, ORDER};

pub fn commands() -> Vec<Command> {
    let method = "Cash".to_owned();
    let reference = "17".to_owned();
    vec![
        RecordOutsidePayment { order_id: ORDER, creator_id: CREATOR, method, reference, expected_amount: Some(499) }
            .into(),
        ExtendHold { order_id: ORDER, creator_id: CREATOR }.into(),
    ]
}

#[test]
fn outside_payments_keep_their_bytes() {
    let payment = Payment { outside_reference: Some("17".into()), ..money::payment() };
    check("outside-payments.txt", vec![("payment", payment)]);

    let options = DropOptions::default().checkout_url(Some("https://example.com/pay".into()));
    check("options-with-checkout.txt", vec![("checkout", options)]);
    check("holds-with-an-extension.txt", vec![("extended", Unpaid { was_extended: Some(true), ..Unpaid::default() })]);

    let method = "Cash".to_owned();
    let reference = "17".to_owned();
    let sale = PaidSale { order_id: ORDER, buyer_id: BUYER, method, reference, expected_amount: Some(499) };
    check("paid-sales.txt", vec![("sale", sale)]);
}
