//! A seller's own checkout confirms orders that were paid there, and extends their holds.

use livedrop_proto::rest::models::Order;
use livedrop_proto::rest::orders::OrderStatus;
use serde_json::{Value, json};

use super::checkout::{describe, offered};
use super::{Act, Actor};
use crate::site::{Response, fail};
use crate::steps::{Destination, Outside};
use crate::view::{DropView, OrderView};

impl Actor<'_> {
    pub(super) fn in_own_checkout(&mut self, drop: &DropView, order: &OrderView, action: Outside) -> Act {
        let seller = drop.seller;
        match action {
            Outside::Confirm { to } => self.charge(drop, order, to),
            Outside::ConfirmOtherTotal => {
                let response = self.confirm(drop, order, "first", order.amount.amount + 100_000);
                Act::answered(format!("{seller} confirms another total for {order}"), &response)
            }
            Outside::Extend => {
                let response = self.site.call(seller, &format!("POST /v1/orders/{}/extension", order.id), Value::Null);
                Act::answered(format!("{seller} extends the hold of {order}"), &response)
            }
        }
    }

    /// The confirmation is sent twice, as after a lost response, and then a second payment arrives.
    fn charge(&mut self, drop: &DropView, order: &OrderView, wanted: Destination) -> Act {
        let mut sentence = format!("{} confirms an outside payment of {order}", drop.seller);
        let mut total = order.amount.amount;
        let may_choose = order.status == OrderStatus::Reserved && order.needs_delivery() && !order.has_destination();
        if may_choose && let Some(to) = offered(drop, order, wanted) {
            sentence += &format!(" with {}", describe(to));
            let response = self.choose(drop.seller, drop, order, to);
            if response.refusal().is_some() {
                return Act::answered(sentence, &response);
            }
            total = response.json::<Order>().amount.amount;
        }

        let response = self.confirm(drop, order, "first", total);
        if response.refusal().is_none() {
            self.memory.paid_outside.insert(order.id.clone(), total);
            let again = self.confirm(drop, order, "first", total);
            let second = self.confirm(drop, order, "second", total);
            if again.text != response.text || second.refusal().as_deref() != Some("already_paid") {
                fail(format!("a repetition gets {}, and a second payment {}", again.text, second.text));
            }
        }
        Act::answered(sentence, &response)
    }

    fn confirm(&self, drop: &DropView, order: &OrderView, reference: &str, total: u64) -> Response {
        let payment = json!({"method": "Invoice", "reference": reference, "expected_amount": total});
        self.site.call(drop.seller, &format!("POST /v1/orders/{}/outside_payment", order.id), payment)
    }
}
