//! Money that was paid outside the shop is in the books, and never owed by the operator. It gets no unit that others may have.

use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::earnings::Earnings;
use livedrop_proto::rest::orders::OrderStatus;

use super::{Expectation, Finding, Moment, Rule};
use crate::site::seconds_of;
use crate::steps::{Checkout, Outside, Step};
use crate::view::{DropView, OrderView, YEAR};

const BOOKS_HAVE_IT: Expectation =
    Expectation("An outside payment is booked as it was charged, without a fee, and its refunds are done at once");
const NEVER_OWED: Expectation = Expectation("The operator owes a seller only what the shop has collected");
const CONFIRMATION_IS_DUE: Expectation =
    Expectation("An outside payment confirms only a held order, or an expired one whose units are free");
const REASON_IS_TRUE: Expectation = Expectation("The reason for refusing an outside payment is true");
const SHOP_CHARGES_NOTHING: Expectation = Expectation("The shop takes no money for a drop with its own checkout");
const HOLD_IS_BOUNDED: Expectation = Expectation("An extension shortens no hold, and adds at most fifteen minutes");

pub const RULES: &[Rule] = &[books_have_it, never_owed, confirmation_is_due, shop_charges_nothing, hold_is_bounded];

const EXTENSION_SECONDS: i64 = 15 * 60;

fn books_have_it(moment: &Moment, findings: &mut Vec<Finding>) {
    for (id, charged) in &moment.memory.paid_outside {
        let is_right = moment.after.sale(id).is_some_and(|sale| {
            sale.amount.amount == *charged
                && sale.payment_reference.is_some()
                && sale.totals.fee == 0
                && sale.pending_refunds.amount == 0
                && sale.status != OrderStatus::Refunding
        });
        let mut of_sale = moment.after.entries_of(id).into_iter();
        if !is_right || of_sale.any(|entry| entry.paid_directly != entry.earnings || !entry.livemode) {
            let text = format!("{} was paid with {charged}: {:?}", moment.name_of(id), moment.after.sale(id));
            findings.push(BOOKS_HAVE_IT.broken(text).for_order(id));
        }
    }
}

fn never_owed(moment: &Moment, findings: &mut Vec<Finding>) {
    let paid_outside = &moment.memory.paid_outside;
    for (seller, sales) in moment.changed_sales() {
        let collected = sales.iter().filter(|sale| !paid_outside.contains_key(&sale.id) && !moment.site.has_connect);
        let due: i64 = collected.map(|sale| sale.totals.net).sum();

        let earnings: Earnings = moment.site.get(seller, &format!("/v1/me/earnings?year={YEAR}"));
        let owed: i64 = earnings.balances.iter().map(|balance| balance.owed).sum();
        if owed != due || earnings.balances.iter().any(|balance| balance.livemode) {
            findings.push(NEVER_OWED.broken(format!("{seller} has {:?}, and is due {due}", earnings.balances)));
        }
    }
}

fn confirmation_is_due(moment: &Moment, findings: &mut Vec<Finding>) {
    let Step::Outside { order: which, action, .. } = moment.step else { return };
    if *action == Outside::Extend {
        return;
    }
    let Some(order) = moment.order_before() else { return };
    let drop = &moment.before.drops[&which.drop];

    match &moment.act.refusal {
        None => {
            let has_units = order.status == OrderStatus::Reserved || is_free_again(drop, order);
            if !has_units || *action == Outside::ConfirmOtherTotal || drop.taken_down {
                findings.push(CONFIRMATION_IS_DUE.broken_in(drop, format!("{order} was {:?}", order.status)));
            }
        }
        Some(code) if !deserves(moment, drop, order, *action, code) => {
            findings.push(REASON_IS_TRUE.broken_in(drop, format!("{order} is refused with {code}")));
        }
        Some(_) => {}
    }
}

fn is_free_again(drop: &DropView, order: &OrderView) -> bool {
    let has_units = order.lines.iter().all(|line| drop.free_units(&line.sku) >= u64::from(line.quantity));
    order.status == OrderStatus::Expired && drop.status == DropStatus::Live && has_units
}

/// Whether the reason that a code stands for applies. A code that is missing here never does.
fn deserves(moment: &Moment, drop: &DropView, order: &OrderView, action: Outside, code: &str) -> bool {
    let memory = moment.memory;
    let is_late = order.status == OrderStatus::Expired;
    let is_disabled = memory.disabled.contains(&order.buyer);
    let own_orders = || moment.before.family(drop).flat_map(|part| part.orders_of(order.buyer));
    let may_share_parcel = order.shipping.is_some() && own_orders().any(OrderView::was_paid);
    let has_other_order = own_orders().any(|other| other.id != order.id && !other.has_ended_unpaid());

    match code {
        "payment_under_way" => {
            let was_at_bank = memory.bank_pages.iter().any(|page| page.order_id == order.id);
            order.status == OrderStatus::Paying || was_at_bank || memory.is_gateway_stalled
        }
        "wrong_status" => order.status == OrderStatus::Cancelled || drop.status == DropStatus::Cancelled,
        "hold_ended" => {
            let may_be_contested = !drop.queue.is_empty() || drop.has_head_start() || order.pickup.is_some();
            is_late
                && (!is_free_again(drop, order) || may_be_contested || is_disabled || !memory.ever_disabled.is_empty())
        }
        "limit_reached" | "product_limit_reached" => is_late && has_other_order,
        "mailbox_limit_reached" => drop.per_customer_limit > 0,
        "amount_changed" => action == Outside::ConfirmOtherTotal || may_share_parcel,
        "shared_parcel" => may_share_parcel,
        "address_required" => order.needs_delivery() && (!order.has_destination() || order.pickup.is_some()),
        "invalid_request" | "slot_full" => drop.pickup.is_some(),
        "discount_code_unavailable" => order.discount_code.is_some(),
        "email_not_verified" => !order.buyer.is_confirmed(),
        "taken_down" | "item_unavailable" | "forbidden" | "not_found" => !memory.taken_down.is_empty(),
        _ => false,
    }
}

fn shop_charges_nothing(moment: &Moment, findings: &mut Vec<Finding>) {
    let Step::Checkout { order: which, action: Checkout::Pay { .. } } = moment.step else { return };
    let Some(order) = moment.order_before().and_then(|order| moment.after.order(&order.id)) else { return };
    let drop = &moment.before.drops[&which.drop];
    if drop.checkout_url.is_some() && moment.act.refusal.is_none() && order.amount.amount > 0 {
        findings.push(SHOP_CHARGES_NOTHING.broken_in(drop, format!("{order} is {:?}", order.status)));
    }
}

fn hold_is_bounded(moment: &Moment, findings: &mut Vec<Finding>) {
    let Step::Outside { action: Outside::Extend, .. } = moment.step else { return };
    let Some(before) = moment.order_before() else { return };
    let Some(after) = moment.after.order(&before.id) else { return };

    let had = seconds_of(before.hold_expires_at);
    let has = seconds_of(after.hold_expires_at);
    if has < had || has > had.max(moment.before.now + EXTENSION_SECONDS) {
        findings.push(HOLD_IS_BOUNDED.broken(format!("{after} gains {} seconds", has - had)).for_order(&after.id));
    }
}
