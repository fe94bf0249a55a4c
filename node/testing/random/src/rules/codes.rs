//! A discount code is used as its seller has said. What it takes off is checked with the bills.

use livedrop_proto::rest::bills::Bill;
use livedrop_proto::rest::discounts::DiscountCode;
use livedrop_proto::rest::orders::OrderStatus;

use super::{Expectation, Finding, Moment, Rule};
use crate::codes::Code;
use crate::people::SELLERS;
use crate::steps::{Benefit, Checkout, Step};
use crate::view::{DropView, OrderView};

const USES_ARE_COUNTED: Expectation =
    Expectation("A code's uses are its held and paid orders, and no more than it has");
const CODE_STAYS: Expectation = Expectation("An order has the code that its buyer has typed, until they remove it");
const TERMS_HOLD: Expectation = Expectation("No order gets a code, or is paid with one, against the code's terms");
const FIELD_IS_OFFERED: Expectation = Expectation("A checkout asks for a code if one could apply, and only then");
const BOOKS_NAME_IT: Expectation = Expectation("The sale and the journal name an order's code");

pub const RULES: &[Rule] =
    &[uses_are_counted, code_stays, typed_code_applies, payment_keeps_terms, field_is_offered, books_name_it];

/// The error code with which typing a code is to be refused, whoever has used it.
pub fn obstacle(moment: &Moment, drop: &DropView, order: &OrderView, word: &str) -> Option<&'static str> {
    let codes = &moment.memory.codes;
    let Some(code) = codes.with_word(drop, word) else { return Some("discount_code_unknown") };
    if code.has_ended(moment.before.now) {
        return Some("discount_code_unavailable");
    }
    if !is_for(code, drop) {
        return Some("discount_code_not_applicable");
    }

    let other_uses = codes.users(moment.before, code).iter().filter(|other| other.id != order.id).count();
    if code.plan.max_uses.is_some_and(|most| other_uses >= most as usize) {
        return Some("discount_code_unavailable");
    }

    let lines = order.full_lines();
    let has_cost = match code.plan.benefit {
        Benefit::FreeShipping => {
            order.lines.iter().any(|line| drop.details(&line.sku).is_none_or(|item| !item.no_shipping))
        }
        Benefit::Percent(_) | Benefit::Cents(_) => lines.iter().any(|(.., cents)| *cents > 0),
    };
    (!has_cost || code.benefit_for(&lines).is_none()).then_some("discount_code_not_applicable")
}

fn is_for(code: &Code, drop: &DropView) -> bool {
    let has_postage = code.plan.benefit != Benefit::FreeShipping || !drop.ships_to.is_empty();
    code.seller == drop.seller && code.family.map_or(!drop.is_unlisted(), |family| family == drop.family) && has_postage
}

/// The other orders that were paid with a code that is once per customer, or are being paid with it.
fn earlier_payments<'a>(moment: &'a Moment, code: &Code, order: &OrderView) -> Vec<&'a OrderView> {
    let mut others = moment.memory.codes.users(moment.before, code);
    others.retain(|other| {
        code.plan.is_once_per_customer && other.id != order.id && other.status != OrderStatus::Reserved
    });
    others
}

/// Whether the buyer, or another account at their mailbox, has had their one use.
pub fn has_had_use(moment: &Moment, code: &Code, order: &OrderView) -> bool {
    earlier_payments(moment, code, order).iter().any(|other| other.buyer.mailbox_owner() == order.buyer.mailbox_owner())
}

/// The same, or the guest has, whose purchase may have moved to another account since.
pub fn may_have_had_use(moment: &Moment, code: &Code, order: &OrderView) -> bool {
    has_had_use(moment, code, order) || order.buyer.is_guest() && !earlier_payments(moment, code, order).is_empty()
}

fn uses_are_counted(moment: &Moment, findings: &mut Vec<Finding>) {
    let codes = &moment.memory.codes;
    for seller in SELLERS.into_iter().filter(|seller| codes.all.iter().any(|code| code.seller == *seller)) {
        for shown in moment.site.list::<DiscountCode>(seller, "/v1/me/discount_codes") {
            let Some(code) = codes.all.iter().find(|code| code.id == shown.id) else { continue };
            let users = codes.users(moment.after, code);
            let held = users.iter().filter(|order| order.is_held()).count() as u32;
            let paid = users.len() as u32 - held;

            if [shown.held_uses, shown.uses] != [held, paid]
                || code.plan.max_uses.is_some_and(|most| held + paid > most)
            {
                findings.push(USES_ARE_COUNTED.broken(format!("{held} held and {paid} paid orders have {shown:?}")));
            }
        }
    }
}

fn code_stays(moment: &Moment, findings: &mut Vec<Finding>) {
    for order in moment.after.orders().filter(|order| !order.has_ended_unpaid()) {
        let earlier = moment.before.order(&order.id);
        let had = earlier.and_then(|earlier| earlier.discount_code.as_deref());
        let has = order.discount_code.as_deref();
        let is_meant = moment.act.order_id.as_ref() == Some(&order.id) && moment.act.refusal.is_none();

        let is_right = match moment.step {
            Step::Checkout { action: Checkout::TypeCode { word }, .. } if is_meant => has == Some(word),
            Step::Checkout { action: Checkout::RemoveCode, .. } if is_meant => has.is_none(),
            // A code that takes nothing off is not used up. The rules of bills check that it took nothing.
            Step::Checkout { action: Checkout::Pay { .. }, .. } if is_meant => has == had || has.is_none(),
            Step::HandOver { .. } if order.is_held() => has == had || has.is_none(),
            _ => has == had,
        };
        if !is_right {
            findings.push(CODE_STAYS.broken(format!("{order} had {had:?}, and has {has:?}")));
        }
    }
}

fn typed_code_applies(moment: &Moment, findings: &mut Vec<Finding>) {
    let Step::Checkout { order: which, action: Checkout::TypeCode { word } } = moment.step else { return };
    let Some(order) = moment.order_before() else { return };
    if moment.act.refusal.is_some() {
        return;
    }

    let drop = &moment.before.drops[&which.drop];

    let is_second_use = moment.memory.codes.with_word(drop, word).is_some_and(|code| has_had_use(moment, code, order));
    if is_second_use || obstacle(moment, drop, order, word).is_some() {
        findings.push(TERMS_HOLD.broken_in(drop, format!("{order} gets {word}")));
    }
}

fn payment_keeps_terms(moment: &Moment, findings: &mut Vec<Finding>) {
    let Step::Checkout { action: Checkout::Pay { .. }, .. } = moment.step else { return };
    let Some(order) = moment.order_before().and_then(|order| moment.after.order(&order.id)) else { return };
    let codes = &moment.memory.codes;
    let Some(code) = codes.of(order) else { return };
    if !order.was_paid() {
        return;
    }

    let has_shared_card = |order: &OrderView| order.amount.amount > 0 && codes.with_shared_card.contains(&order.id);
    let has_card_had_use = has_shared_card(order)
        && earlier_payments(moment, code, order).into_iter().any(|other| other.was_paid() && has_shared_card(other));
    let is_free_for_anybody = order.amount.amount == 0 && !order.buyer.is_confirmed();

    if code.has_ended(moment.before.now) || has_had_use(moment, code, order) || has_card_had_use || is_free_for_anybody
    {
        findings.push(TERMS_HOLD.broken(format!("{order} is paid with {:?}", code.plan)));
    }
}

fn field_is_offered(moment: &Moment, findings: &mut Vec<Finding>) {
    let Step::Checkout { order: which, .. } = moment.step else { return };
    let order = moment.order_before().and_then(|order| moment.after.order(&order.id));
    let Some(order) = order.filter(|order| order.status == OrderStatus::Reserved) else { return };
    if moment.memory.disabled.contains(&order.buyer) {
        return;
    }

    let drop = &moment.after.drops[&which.drop];
    let codes = &moment.memory.codes;
    let has_use =
        |code: &Code| code.plan.max_uses.is_none_or(|most| codes.users(moment.after, code).len() < most as usize);
    let could_apply =
        codes.all.iter().any(|code| is_for(code, drop) && !code.has_ended(moment.after.now) && has_use(code));

    let bill: Bill = moment.site.get(order.buyer, &format!("/v1/orders/{}/bill", order.id));
    if bill.takes_discount_code.unwrap_or(false) != could_apply {
        findings.push(FIELD_IS_OFFERED.broken_in(drop, format!("{order} has {:?}", bill.takes_discount_code)));
    }
}

fn books_name_it(moment: &Moment, findings: &mut Vec<Finding>) {
    for sale in moment.changed_sales().flat_map(|(_, sales)| sales) {
        let Some(order) = moment.after.order(&sale.id) else { continue };
        let entries = moment.after.entries_of(&sale.id);
        let mut of_sale = entries.iter().filter(|entry| !entry.taxes.is_empty());

        let in_sale = sale.discount.as_ref().map(|discount| &discount.code);
        if in_sale != order.discount_code.as_ref() || of_sale.any(|entry| entry.discount_code != order.discount_code) {
            findings
                .push(BOOKS_NAME_IT.broken(format!("{order} has {:?}, and its sale {in_sale:?}", order.discount_code)));
        }
    }
}
