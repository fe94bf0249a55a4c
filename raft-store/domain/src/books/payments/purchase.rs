//! A purchase, with or without its payment, as one typed command.

use super::{Payment, PaymentTerms, PlaceAndPay, PlaceAndPayAmount};
use crate::selling::orders::{self, Order, PlaceOrder};
use crate::{Command, Reply, TypedCommand, UnexpectedReply};

/// [`PlaceAndPay`] or [`PlaceAndPayAmount`] if it has terms, otherwise [`PlaceOrder`].
///
/// It accepts the replies of all, whichever it is: a retry with the same idempotency key gets the reply of the first
/// attempt, which may have been another command. Free orders, for one, are paid at once only since state version 3.
#[derive(Debug)]
pub struct Purchase {
    pub place: PlaceOrder,
    pub terms: Option<PaymentTerms>,
    /// What the payment is to charge, in minor units.
    pub amount: Option<u64>,
}

impl From<Purchase> for Command {
    #[inline]
    fn from(Purchase { place, terms, amount }: Purchase) -> Self {
        match (terms, amount) {
            (Some(terms), Some(amount)) => PlaceAndPayAmount { purchase: PlaceAndPay { place, terms }, amount }.into(),
            (Some(terms), None) => PlaceAndPay { place, terms }.into(),
            (None, _) => place.into(),
        }
    }
}

impl TypedCommand for Purchase {
    type Reply = (Order, Option<Box<Payment>>);

    #[inline]
    fn typed_reply(reply: Reply) -> Result<Self::Reply, UnexpectedReply> {
        match reply {
            Reply::Orders(orders::Reply::Placed(order)) => Ok((order, None)),
            other => PlaceAndPay::typed_reply(other).map(|(order, payment)| (order, Some(payment))),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::OrderId;
    use crate::books::payments::Gateway;
    use crate::machine::state_machine::testing::{Machine, drop};

    fn purchase(machine: &mut Machine, order: u128, pays: bool) -> (Order, Option<Box<Payment>>) {
        let place = PlaceOrder {
            order_id: OrderId::from_u128(order),
            buyer_id: machine.buyer(1),
            drop_id: drop(1).drop_id,
            sku: None,
            quantity: 1,
            sources: None,
            metadata: None,
        };
        let terms = pays.then(|| PaymentTerms {
            gateway: Gateway::Sandbox,
            method: "pm_card".into(),
            hold_ms: 60_000,
            give_up_ms: 30_000,
            hold_on_decline: None,
            return_url: None,
            listed: None,
            filters_list: None,
            accepted_terms: None,
        });
        let reply =
            machine.run_keyed(1, "key", "body", Purchase { place, terms, amount: None }.into()).expect("there are two");
        Purchase::typed_reply(reply).expect("it is the reply of a purchase")
    }

    #[test]
    fn retry_as_the_other_command_gets_the_first_reply() {
        for pays in [false, true] {
            let mut machine = Machine::with_drop(2);
            let first = purchase(&mut machine, 1, pays);
            assert_eq!(first.1.is_some(), pays);
            assert_eq!(purchase(&mut machine, 2, !pays), first);
            assert!(machine.last.replayed);
        }
    }
}
