//! Buyers who were sent to their bank approve, give up, or go back to the shop.

use livedrop_proto::rest::models::Order;
use livedrop_proto::rest::orders::OrderStatus;
use livedrop_proto::rest::payment_methods::SandboxBankPayment;
use serde_json::{Value, json};

use super::{Act, Actor};
use crate::memory::Memory;
use crate::people::Person;
use crate::site::Site;
use crate::steps::AtBank;
use crate::view::View;

/// A bank's page. It stays open in the buyer's browser, whatever becomes of the order.
pub struct BankPage {
    pub buyer: Person,
    pub order_id: String,
    path: String,
    /// Absent until the buyer has decided.
    pub decision: Option<Decision>,
}

pub struct Decision {
    pub is_approved: bool,
    pub return_path: String,
}

/// Lets buyers follow the redirects that their orders show.
pub fn follow_redirects(site: &Site, memory: &mut Memory, view: &View) {
    for order in view.orders().filter(|order| order.status == OrderStatus::Paying) {
        if memory.disabled.contains(&order.buyer) {
            continue;
        }

        let own: Order = site.get(order.buyer, &format!("/v1/orders/{}", order.id));
        let Some(path) = own.payment.and_then(|payment| payment.redirect_url) else { continue };
        if memory.bank_pages.iter().all(|page| page.path != path) {
            memory.bank_pages.push(BankPage { buyer: order.buyer, order_id: own.id, path, decision: None });
        }
    }
}

impl Actor<'_> {
    /// Acts on the newest page on which the buyer has not decided.
    pub(super) fn at_bank(&mut self, buyer: Person, action: AtBank) -> Option<Act> {
        let page = self.memory.bank_pages.iter_mut().rfind(|page| page.buyer == buyer && page.decision.is_none())?;
        let order = self.view.order(&page.order_id)?;
        let number = order.number;

        let act = if action == AtBank::PayAnotherWay {
            if order.status != OrderStatus::Paying || self.memory.disabled.contains(&buyer) {
                return None;
            }
            let response = self.site.call(buyer, &format!("POST /v1/orders/{}/cancel_payment", order.id), Value::Null);
            Act::answered(format!("{buyer} goes back to pay order {number} another way"), &response)
        } else {
            if action == AtBank::ApproveWithInjectedFault {
                self.site.keep_late_charges();
            }
            let is_approved = action != AtBank::GiveUp;
            let response =
                self.site.call(Person::Stranger, &format!("POST /v1{}", page.path), json!({"approve": is_approved}));
            page.decision =
                Some(Decision { is_approved, return_path: response.json::<SandboxBankPayment>().return_url });

            let verb = if is_approved { "approves" } else { "gives up" };
            Act::done(format!("At the bank, {buyer} {verb} a payment for order {number}"))
        };
        Some(Act { order_id: Some(order.id.clone()), ..act })
    }
}
