//! The operator takes down, disables and closes, and the payment gateway stalls or restricts a seller.

use livedrop_proto::rest::orders::OrderStatus;
use serde_json::{Value, json};

use super::{Act, Actor};
use crate::people::Person::{self, Operator};
use crate::steps::{Operate, Subject};

impl Actor<'_> {
    pub(super) fn operate(&mut self, action: &Operate) -> Option<Act> {
        match action {
            Operate::TakeDown(subject) => {
                let request = format!("PUT /v1/admin/takedowns/{}", self.id_of(*subject)?);
                let response =
                    self.site.call(Operator, &request, json!({"ground": "illegal", "reason": "It is a copy."}));
                let act = Act::answered(format!("{Operator} takes down {}", describe(*subject)), &response);
                if act.is_accepted() {
                    self.memory.taken_down.push(*subject);
                }
                Some(act)
            }
            Operate::Restore(subject) if !self.memory.taken_down.contains(subject) => None,
            Operate::Restore(subject) => {
                let request = format!("DELETE /v1/admin/takedowns/{}", self.id_of(*subject)?);
                let response = self.site.call(Operator, &request, Value::Null);
                self.memory.taken_down.retain(|other| other != subject);
                Some(Act::answered(format!("{Operator} restores {}", describe(*subject)), &response))
            }
            Operate::CancelDrop(label) => {
                let request = format!("POST /v1/drops/{}/cancel", self.view.drops.get(label)?.id);
                Some(Act::answered(
                    format!("{Operator} cancels {label}"),
                    &self.site.call(Operator, &request, Value::Null),
                ))
            }
            Operate::Disable(buyer) | Operate::Enable(buyer) if self.memory.closed.contains(buyer) => None,
            Operate::CloseAccount(buyer) => self.close_account(*buyer),
            Operate::Disable(buyer) => {
                let request = format!("POST /v1/admin/accounts/{}/disable", self.site.account_id(*buyer));
                self.site.call(Operator, &request, Value::Null).expect_success();
                self.memory.disabled.insert(*buyer);

                Some(Act::done(format!("{Operator} disables {buyer}")))
            }
            Operate::Enable(buyer) => {
                self.memory.disabled.take(buyer)?;
                let request = format!("POST /v1/admin/accounts/{}/enable", self.site.account_id(*buyer));
                self.site.call(Operator, &request, Value::Null).expect_success();
                self.site.sign_in(*buyer);
                Some(Act::done(format!("{Operator} enables {buyer}")))
            }
            Operate::ReviewSeller { .. } if !self.site.has_connect => None,
            Operate::ReviewSeller { seller, is_active } => {
                let status = if *is_active { "active" } else { "restricted" };
                let response = self.site.call(*seller, "PUT /v1/me/seller/sandbox_account", json!({"status": status}));
                let act = Act::answered(format!("The gateway makes the account of {seller} {status}"), &response);
                if act.is_accepted() && *is_active {
                    self.memory.restricted.remove(seller);
                } else if act.is_accepted() {
                    self.memory.restricted.insert(*seller);
                }
                Some(act)
            }
            Operate::AddWebhookEndpoint if self.memory.has_webhook_endpoint => None,
            Operate::AddWebhookEndpoint => {
                let endpoint = json!({"url": "https://warehouse.example/hooks"});
                self.site.call(Operator, "POST /v1/webhook_endpoints", endpoint).expect_success();
                self.memory.has_webhook_endpoint = true;
                Some(Act::done(format!("{Operator} registers a webhook endpoint for all sellers")))
            }
            Operate::StallGateway => {
                self.memory.is_gateway_stalled = true;
                Some(Act::done("The gateway stops responding".to_owned()))
            }
            Operate::ResumeGateway => {
                self.memory.is_gateway_stalled = false;
                Some(Act::done("The gateway responds again".to_owned()))
            }
        }
    }

    fn close_account(&mut self, buyer: Person) -> Option<Act> {
        // The rules about sales need the name and the address of each buyer.
        let mut orders = self.view.orders().filter(|order| order.buyer == buyer);
        if orders.any(|order| order.was_paid() || order.status == OrderStatus::Paying) {
            return None;
        }
        if !self.memory.closed.insert(buyer) {
            return None;
        }

        let request = format!("DELETE /v1/admin/accounts/{}", self.site.account_id(buyer));
        self.site.call(Operator, &request, Value::Null).expect_success();
        self.memory.disabled.insert(buyer);
        for followers in self.memory.followers.values_mut() {
            followers.remove(&buyer);
        }
        Some(Act::done(format!("{Operator} closes the account of {buyer}")))
    }

    fn id_of(&self, subject: Subject) -> Option<String> {
        Some(match subject {
            Subject::Drop(label) => self.view.drops.get(&label)?.id.clone(),
            Subject::Product { drop, sku } => self.view.drops.get(&drop)?.product_of(sku).to_owned(),
            Subject::Seller(seller) => self.site.account_id(seller),
        })
    }
}

fn describe(subject: Subject) -> String {
    match subject {
        Subject::Drop(label) => label.to_string(),
        Subject::Product { drop, sku } => format!("the product of the {sku} in {drop}"),
        Subject::Seller(seller) => seller.to_string(),
    }
}
