//! A discount code is used as its seller has said. What it takes off is checked with the bills.

use livedrop_proto::rest::bills::Bill;
use livedrop_proto::rest::discounts::DiscountCode;
use livedrop_proto::rest::orders::OrderStatus;

use super::{Expectation, Finding, Moment, Rule};
use crate::codes::Code;
use crate::people::SELLERS;
use crate::steps::{Benefit, Checkout, Step};
use crate::view::{DropView, OrderView, View};

const USES_ARE_COUNTED: Expectation =
    Expectation("A code's uses are its held and paid orders, and no more than it has");
const CODE_STAYS: Expectation = Expectation("An order has the code that its buyer has typed, until they remove it");
const TERMS_HOLD: Expectation = Expectation("No order gets a code, or is paid with one, against the code's terms");
const REASON_IS_TRUE: Expectation = Expectation("A code applies unless the bill gives a true reason why it does not");
const FIELD_IS_OFFERED: Expectation = Expectation("A checkout asks for a code if the drop has one, and only then");
const BOOKS_NAME_IT: Expectation = Expectation("The sale and the journal name an order's code");

pub const RULES: &[Rule] = &[
    uses_are_counted,
    code_stays,
    typed_code_applies,
    bill_gives_the_reason,
    payment_keeps_terms,
    field_is_offered,
    books_name_it,
];

/// Why a code does not apply to an order, as a bill names it.
#[derive(Debug, Default)]
pub struct Reasons {
    certain: Vec<&'static str>,
    /// Those that depend on what the model does not follow, such as networks and the earlier buyers of an order.
    possible: Vec<&'static str>,
}

impl Reasons {
    pub fn of(moment: &Moment, view: &View, drop: &DropView, order: &OrderView, code: &Code) -> Reasons {
        let lines = order.full_lines();
        let has_cost = match code.plan.benefit {
            Benefit::FreeShipping => {
                let is_physical = |sku: &str| drop.details(sku).is_none_or(|item| !item.no_shipping);
                !drop.ships_to.is_empty() && order.lines.iter().any(|line| is_physical(&line.sku))
            }
            Benefit::Percent(_) | Benefit::Cents(_) => lines.iter().any(|(.., cents)| *cents > 0),
        };

        let users = moment.memory.codes.users(view, code);
        let has_use = users.iter().any(|user| user.id == order.id);
        let others: Vec<&OrderView> = users.into_iter().filter(|user| user.id != order.id).collect();
        let holders: Vec<&OrderView> = others.iter().copied().filter(|other| other.is_held()).collect();
        let most = code.plan.max_uses.filter(|_| !has_use).map(|most| most as usize);
        let paid_uses = others.len() - holders.len();

        let payments = earlier_payments(moment, view, code, order);
        let is_same_customer = |other: &&OrderView| other.buyer.mailbox_owner() == order.buyer.mailbox_owner();

        let certain = [
            ("ended", code.has_ended(view.now)),
            ("other_drop", !has_use && !is_for_family(code, drop)),
            ("nothing_to_reduce", !has_cost),
            ("below_minimum", code.benefit_for(&lines).is_none()),
            ("used_up", most.is_some_and(|most| paid_uses >= most)),
            ("in_carts", most.is_some_and(|most| paid_uses < most && others.len() >= most)),
            ("in_other_order", most.is_some() && holders.iter().any(|other| other.buyer == order.buyer)),
            ("already_used", payments.iter().any(is_same_customer)),
        ];
        let possible = [
            ("in_other_order", most.is_some() && holders.iter().any(is_same_customer)),
            ("network_share", most.is_some() && holders.len() >= 2),
            ("already_used", order.buyer.is_guest() && !payments.is_empty()),
        ];
        let names = |reasons: &[(&'static str, bool)]| -> Vec<&'static str> {
            reasons.iter().filter(|(_, holds)| *holds).map(|(name, _)| *name).collect()
        };
        Reasons { certain: names(&certain), possible: names(&possible) }
    }

    fn all(&self) -> impl Iterator<Item = &'static str> {
        self.certain.iter().chain(&self.possible).copied()
    }

    /// Whether one of them is refused with this error code.
    pub fn deserve(&self, refusal: &str) -> bool {
        self.all().any(|reason| match reason {
            "other_drop" | "nothing_to_reduce" | "below_minimum" => refusal == "discount_code_not_applicable",
            _ => refusal == "discount_code_unavailable",
        })
    }
}

fn is_for_family(code: &Code, drop: &DropView) -> bool {
    code.seller == drop.seller && code.family.map_or(!drop.is_unlisted(), |family| family == drop.family)
}

fn is_for(code: &Code, drop: &DropView) -> bool {
    let has_postage = code.plan.benefit != Benefit::FreeShipping || !drop.ships_to.is_empty();
    is_for_family(code, drop) && has_postage
}

/// The other orders that were paid with a code that is once per customer, or are being paid with it.
fn earlier_payments<'a>(moment: &Moment, view: &'a View, code: &Code, order: &OrderView) -> Vec<&'a OrderView> {
    let mut others = moment.memory.codes.users(view, code);
    others.retain(|other| {
        code.plan.is_once_per_customer && other.id != order.id && other.status != OrderStatus::Reserved
    });
    others
}

fn uses_are_counted(moment: &Moment, findings: &mut Vec<Finding>) {
    let codes = &moment.memory.codes;
    for seller in SELLERS.into_iter().filter(|seller| codes.all.iter().any(|code| code.seller == *seller)) {
        for shown in moment.site.list::<DiscountCode>(seller, "/v1/me/discount_codes") {
            let Some(code) = codes.all.iter().find(|code| code.id == shown.id) else { continue };
            let users = codes.users(moment.after, code);
            let held = users.iter().filter(|order| order.is_held()).count() as u32;
            let paid = users.len() as u32 - held;
            let counted_again = users.iter().filter(|order| codes.returned.contains(&order.id)).count() as u32;

            if [shown.held_uses, shown.uses] != [held, paid]
                || code.plan.max_uses.is_some_and(|most| held + paid - counted_again > most)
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
            _ if has.is_none() && order.was_paid() => earlier.is_none_or(|earlier| may_lose_code(moment, earlier)),
            _ => has == had,
        };
        if !is_right {
            findings.push(CODE_STAYS.broken(format!("{order} had {had:?}, and has {has:?}")));
        }
    }
}

/// Whether the payment of an order may leave it without a code, because that takes nothing off.
fn may_lose_code(moment: &Moment, order: &OrderView) -> bool {
    let Some(code) = moment.memory.codes.of(order) else { return true };
    let Some(drop) = moment.before.drops.values().find(|drop| drop.id == order.drop_id) else { return false };

    let has_reason = Reasons::of(moment, moment.before, drop, order, code).all().next().is_some();
    let may_take_nothing = code.plan.benefit == Benefit::FreeShipping || order.discount_cents() == 0;
    let has_waited = order.status == OrderStatus::Paying && !order.has_applied_code();
    let is_paid_now = order.status == OrderStatus::Reserved;
    // An earlier attempt to pay has found that it takes nothing off, and given its use back.
    let ships_free = order.shipping.as_ref().is_none_or(|shipping| shipping.postage.amount == 0);
    let is_idle = code.plan.benefit == Benefit::FreeShipping && ships_free;
    let is_paid_late = order.status == OrderStatus::Expired && (!order.has_applied_code() || may_take_nothing);
    has_waited || is_paid_late || is_paid_now && (has_reason || is_idle || may_take_nothing && order.has_applied_code())
}

fn typed_code_applies(moment: &Moment, findings: &mut Vec<Finding>) {
    let Step::Checkout { order: which, action: Checkout::TypeCode { word } } = moment.step else { return };
    let Some(order) = moment.order_before() else { return };
    if moment.act.refusal.is_some() {
        return;
    }

    let drop = &moment.before.drops[&which.drop];
    let Some(code) = moment.memory.codes.with_word(drop, word) else {
        return findings.push(TERMS_HOLD.broken_in(drop, format!("{order} gets {word}, which does not exist")));
    };

    let reasons = Reasons::of(moment, moment.before, drop, order, code);
    let applies = moment.after.order(&order.id).is_some_and(OrderView::has_applied_code);
    if applies && !reasons.certain.is_empty() || !applies && !order.keeps_codes() {
        findings.push(TERMS_HOLD.broken_in(drop, format!("{order} gets {word} despite {reasons:?}")));
    }
}

fn bill_gives_the_reason(moment: &Moment, findings: &mut Vec<Finding>) {
    for drop in moment.after.drops.values() {
        for order in drop.orders.iter().filter(|order| order.status == OrderStatus::Reserved) {
            let Some(code) = moment.memory.codes.of(order) else { continue };
            let bill: Bill = moment.site.get(drop.seller, &format!("/v1/orders/{}/bill", order.id));
            let reasons = Reasons::of(moment, moment.after, drop, order, code);

            let is_true = bill.discount.as_ref().is_some_and(|discount| match &discount.reason {
                Some(reason) => discount.explanation.is_some() && reasons.all().any(|known| known == reason),
                None => reasons.certain.is_empty(),
            });
            if !is_true {
                findings
                    .push(REASON_IS_TRUE.broken_in(drop, format!("{order} has {:?} for {reasons:?}", bill.discount)));
            }
        }
    }
}

fn payment_keeps_terms(moment: &Moment, findings: &mut Vec<Finding>) {
    let Step::Checkout { action: Checkout::Pay { .. }, .. } = moment.step else { return };
    let Some(order) = moment.order_before().and_then(|order| moment.after.order(&order.id)) else { return };
    let codes = &moment.memory.codes;
    let Some(code) = codes.of(order) else { return };
    if !order.was_paid() || !order.has_applied_code() {
        return;
    }

    let has_shared_card = |order: &OrderView| order.amount.amount > 0 && codes.with_shared_card.contains(&order.id);
    let payments = earlier_payments(moment, moment.before, code, order);
    let has_had_use = payments.iter().any(|other| other.buyer.mailbox_owner() == order.buyer.mailbox_owner());
    let has_card_had_use =
        has_shared_card(order) && payments.iter().any(|other| other.was_paid() && has_shared_card(other));
    let is_free_for_anybody = order.amount.amount == 0 && !order.buyer.is_confirmed();

    if code.has_ended(moment.before.now) || has_had_use || has_card_had_use || is_free_for_anybody {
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
    let has_code = moment.memory.codes.all.iter().any(|code| is_for(code, drop));

    let bill: Bill = moment.site.get(order.buyer, &format!("/v1/orders/{}/bill", order.id));
    if bill.takes_discount_code.unwrap_or(false) != has_code {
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
