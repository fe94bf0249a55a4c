//! Pickups of orders with a withdrawal notice.

use super::*;
use crate::selling::orders::LineUnits;
use crate::selling::withdrawals::{Revoke, Submit};

#[test]
fn withdrawn_units_are_not_collected_with_the_others() {
    let mut machine = shop(Schedule { per_customer_limit: 3, ..menu() });
    machine.place(1, 1, 3).expect("there are nine");
    choose(&mut machine, 1, SECOND).expect("it is offered");
    crate::selling::orders::testing::charge(&mut machine, 1, 1);
    let order_id = OrderId::from_u128(1);
    let units = |units| vec![LineUnits { sku: "default".into(), units }];
    let content = SealedAddress { day: 30, key_id: [3; 8], sealed: vec![4; 60] };
    let lines = Some(units(1));
    let notice = Submit { order_id, content, buyer_mail_id: None, creator_mail_id: None, lines, sender_id: None };
    machine.run(notice).expect("it has three");
    collect(&mut machine, 1, true).expect("it is confirmed");
    assert_eq!(sales::pickup_units(&machine.order(1), Some(&machine.payment(1))), units(2));

    let revoke = Revoke { order_id, buyer_id: machine.buyer(1), creator_mail_id: None };
    assert_eq!(machine.run(revoke), Err(crate::selling::withdrawals::Rejection::TooLate.into()));
    let refund = ItemizedRefund {
        order_id,
        creator_id: None,
        items: RefundItems::default(),
        restock: true,
        expected_refundable: None,
        lines: Some(units(1)),
        expected_amount: None,
    };
    machine.run(refund).expect("the unit has never left the seller");
    assert_eq!((machine.order(1).units_left(), machine.order(1).units_to_deliver()), (2, 0));
}
