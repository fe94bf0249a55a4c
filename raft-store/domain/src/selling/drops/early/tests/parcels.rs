//! Orders of early access and of its main drop in one parcel.

use super::*;
use crate::Country;
use crate::books::payments::{RefundItems, Refundable};
use crate::selling::drops::Destination;
use crate::selling::orders::testing::{cart, charge, fill};
use crate::selling::shipping::{SealedAddress, SetAddress};

const FIRST: OrderId = OrderId::from_u128(1);

/// Shipping costs 9 euros, and 2 for each further unit. Only the main drop has `b`, which ships for 3 euros. Buyer 1 has
/// paid order 1 in early access, and the main drop has opened.
fn with_early_order(version: u32) -> Machine {
    let rate = Destination {
        country: Country::OTHER,
        postage: 900,
        tax_rate: None,
        additional_postage: Some(200),
        region: None,
        not_shipped: None,
        reduced_tax_rate: None,
        shipping_untaxed: None,
        free_from: None,
    };
    let shipped = NewTerms { ships_to: Some(vec![rate]), ..terms() };
    let mut machine = Machine::at_version(version).and_product();
    for n in [2, 3] {
        machine.run(product(n, 1)).unwrap();
    }
    let mut main = Schedule { starts_at: Some(OPENS_AT), terms: Some(shipped.clone()), ..cart(9) };
    main.options.item_terms.as_mut().unwrap()[1].postage = (version > 5).then_some(300);
    machine.run(main).unwrap();
    let terms = Some(NewTerms { code: Some(CODE), ..shipped });
    machine.run(Schedule { items: items(&[("a", 1)]), terms, main_drop_id: Some(MAIN), ..drop(2) }).unwrap();
    let unlock = Unlock { drop_id: EARLY, account_id: machine.buyer(1), code: CODE };
    machine.run(orders::Command::Unlock(unlock)).unwrap();
    buy_early(&mut machine, 1, 1, 1).unwrap();
    machine.set_address(1, 1, "DE").unwrap();
    charge(&mut machine, 1, 1);
    open(&mut machine);
    machine
}

/// Places order 2 in the main drop, and asks for the parcel of order 1. Returns its postage.
fn order_again(machine: &mut Machine, sku: &str) -> u64 {
    let order = fill(machine, 2, 1, &[sku]);
    let country = "DE".parse().unwrap();
    let address = SealedAddress { day: 30, key_id: [3; 8], sealed: vec![4; 60] };
    let (order_id, buyer_id) = (order.id, order.buyer_id);
    machine
        .run(SetAddress { order_id, buyer_id, country, address, ships_with: Some(FIRST), region: None, others: None })
        .unwrap();
    machine.order(2).shipping.unwrap().postage
}

#[test]
fn order_of_the_main_drop_joins_the_parcel_from_early_access() {
    let mut machine = with_early_order(6);
    assert_eq!(order_again(&mut machine, "a"), 200);
    let joinable = orders::joinable_orders(&machine.view, &machine.order(2), "DE".parse().unwrap());
    assert_eq!(joinable.unwrap(), [machine.order(1)]);
    assert_eq!(charge(&mut machine, 2, 1).ships_with(), Some(FIRST));
}

#[test]
fn early_access_has_parcels_of_its_own_before_state_version_6() {
    assert_eq!(order_again(&mut with_early_order(5), "a"), 900);
}

#[test]
fn refund_of_the_early_order_keeps_what_the_later_one_has_saved_and_no_more() {
    for (sku, postage, saved) in [("a", 200, 700), ("b", 300, 0)] {
        let mut machine = with_early_order(6);
        assert_eq!(order_again(&mut machine, sku), postage);
        charge(&mut machine, 2, 1);
        let payment = payments::get(&machine.view, FIRST).unwrap().unwrap();
        let refundable = Refundable::read(&machine.view, machine.order(1), payment).unwrap();
        assert_eq!(refundable.quote(RefundItems::default(), &[]).unwrap().kept_shipping, saved, "{sku}");
    }
}
