//! Sellers make and end discount codes, and buyers type them.

use livedrop_in_process_shop::euros;
use livedrop_proto::rest::discounts::DiscountCode;
use serde_json::{Value, json};

use super::{Act, Actor};
use crate::codes::Code;
use crate::site::time_text;
use crate::steps::{Benefit, CodePlan};
use crate::view::{DropView, OrderView};

impl Actor<'_> {
    pub(super) fn create_code(&mut self, drop: &DropView, plan: &CodePlan) -> Act {
        let ends_at = plan.seconds.map(|seconds| self.view.now + seconds);
        let family = plan.is_for_one_drop.then_some(drop.family);
        let mut body = json!({
            "code": plan.word,
            "drop_id": family.map(|label| &self.view.drops[&label].id),
            "minimum": plan.minimum.map(euros),
            "ends_at": ends_at.map(time_text),
            "max_uses": plan.max_uses,
            "once_per_customer": plan.is_once_per_customer,
        });
        match plan.benefit {
            Benefit::Percent(percent) => body["percent_off"] = json!(percent.to_string()),
            Benefit::Cents(cents) => body["amount_off"] = json!(euros(cents)),
            Benefit::FreeShipping => body["free_shipping"] = json!(true),
        }

        let quote = self.site.call(drop.seller, "POST /v1/me/discount_codes/quote", body.clone());
        let response = self.site.call(drop.seller, "POST /v1/me/discount_codes", body);
        assert_eq!(quote.refusal(), response.refusal(), "a quote is refused like the code");

        let act = Act::answered(format!("At {}, {} makes {plan:?}", drop.label, drop.seller), &response);
        if act.is_accepted() {
            let id = response.json::<DiscountCode>().id;
            self.memory.codes.all.push(Code { id, seller: drop.seller, plan: *plan, family, ends_at });
        }
        act
    }

    pub(super) fn end_code(&mut self, drop: &DropView, word: &str) -> Option<Act> {
        let now = self.view.now;
        let codes = &mut self.memory.codes.all;
        let code = codes.iter_mut().rfind(|code| code.seller == drop.seller && code.plan.word == word)?;

        let response = self.site.call(drop.seller, &format!("POST /v1/me/discount_codes/{}/end", code.id), Value::Null);
        let act = Act::answered(format!("{} ends the code {word}", drop.seller), &response);
        if act.is_accepted() && !code.has_ended(now) {
            code.ends_at = Some(now);
        }
        Some(act)
    }

    /// Types it as people do, in small letters and with a blank.
    pub(super) fn type_code(&self, order: &OrderView, word: &str) -> Act {
        let request = format!("PUT /v1/orders/{}/discount_code", order.id);
        let typed = json!({"code": format!("{} ", word.to_lowercase()), "keep": order.keeps_codes()});
        let response = self.site.call(order.buyer, &request, typed);
        Act::answered(format!("{} types the code {word} in order {}", order.buyer, order.number), &response)
    }

    pub(super) fn remove_code(&self, order: &OrderView) -> Act {
        let response =
            self.site.call(order.buyer, &format!("DELETE /v1/orders/{}/discount_code", order.id), Value::Null);
        Act::answered(format!("{} removes the code of order {}", order.buyer, order.number), &response)
    }
}
