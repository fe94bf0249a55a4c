//! The timeline of an order: past, current and upcoming steps.

use jiff::Timestamp;
use livedrop_proto::rest::checks::CARD_LIMIT_REACHED;
use livedrop_proto::rest::discounts::CODE_ALREADY_USED;
use livedrop_proto::rest::models::Order;
use livedrop_proto::rest::orders::{Dispute, OrderStatus, PaymentStatus};
use livedrop_proto::rest::payment_methods::{AMOUNT_OUT_OF_RANGE, METHOD_CHANGED, METHOD_NOT_OFFERED, NOT_APPROVED};

use crate::render::format;
use crate::t;

/// One step of an order.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Step {
    pub title: &'static str,
    pub detail: String,
    /// The CSS class: `done`, `now`, `later` or `wrong`.
    pub class: &'static str,
}

fn step(class: &'static str, title: &'static str, detail: impl Into<String>) -> Step {
    Step { title, detail: detail.into(), class }
}

/// The steps of an order, oldest first.
pub fn steps(order: &Order, may_have_own_checkout: bool, now: Timestamp) -> Vec<Step> {
    use OrderStatus::*;
    let held = match order.status {
        // How long it is held counts down above.
        Reserved => step("now", t("order-held"), ""),
        _ => step("done", t("order-held"), format::ago(now, &order.created_at)),
    };
    // A free order has no payment.
    let payment = |class, title| (order.amount.amount > 0).then(|| step(class, title, format::money(&order.amount)));
    let failed = if is_not_the_cards_fault(order) { t("order-payment-failed") } else { t("order-payment-declined") };
    let mut steps = vec![held];
    match order.status {
        Reserved => {
            if was_declined(order) {
                steps.push(step("wrong", failed, decline_reason(order)));
            }
            steps.extend(payment("later", t("order-payment")));
            steps.push(step("later", t("order-confirmed"), ""));
        }
        Paying => {
            let detail = match order.payment.as_ref().map(|payment| payment.status) {
                Some(PaymentStatus::RequiresAction) if order.payment_method.is_some() => t("method-needs-approval"),
                Some(PaymentStatus::RequiresAction) => t("order-bank-asks"),
                Some(PaymentStatus::Cancelling) => t("order-cancelling"),
                _ => t("order-processing"),
            };
            steps.push(step("now", t("order-payment"), detail));
            steps.push(step("later", t("order-confirmed"), ""));
        }
        Confirmed if has_nothing_to_deliver(order) => {
            steps.extend(payment("done", t("order-paid")));
            steps.push(step("done", t("order-confirmed"), ""));
        }
        Confirmed => {
            steps.extend(payment("done", t("order-paid")));
            steps.push(step("done", t("order-confirmed"), ""));
            steps.extend(order.pickup.as_ref().map(|pickup| match &pickup.collected_at {
                Some(at) => step("done", t("pickup-collected"), format::ago(now, at)),
                None if super::show::is_withdrawn(order) => step("now", t("sales-status-withdrawn"), ""),
                None if pickup.no_show_at.is_some() => step("now", t("pickup-title"), t("pickup-missed")),
                None => step("now", t("pickup-title"), t("pickup-not-collected")),
            }));
            if let Some(shipping) = &order.shipping {
                steps.push(match &shipping.shipped_at {
                    Some(_) if super::show::is_partly_sent(order) => {
                        step("now", t("order-shipping"), t("order-partly-sent"))
                    }
                    Some(at) => step("done", t("order-sent"), format::ago(now, at)),
                    None if super::show::is_withdrawn(order) => step("now", t("sales-status-withdrawn"), ""),
                    None => step("now", t("order-shipping"), t("order-not-sent")),
                });
            }
        }
        Failed if may_be_charged(order) => steps.push(step("wrong", failed, t("order-charge-checked"))),
        Failed => steps.push(step("wrong", failed, decline_reason(order))),
        // A notice says what was charged.
        Expired if !order.late_charges.is_empty() => steps.push(step("wrong", t("order-time-ran-out"), "")),
        Cancelled if !order.late_charges.is_empty() => steps.push(step("wrong", t("order-cancelled"), "")),
        Expired | Cancelled => {
            let title = if order.status == Expired { t("order-time-ran-out") } else { t("order-cancelled") };
            let charge = if may_be_charged(order) {
                t("order-charge-checked")
            } else if may_have_own_checkout {
                // Only the seller knows what her checkout has charged.
                ""
            } else {
                t("order-not-charged")
            };
            steps.push(step("wrong", title, charge));
        }
        Refunding if order.undeliverable_refund.is_some() => {
            steps.extend(payment("done", t("order-paid")));
            steps.push(step("now", t("order-refund"), ""));
        }
        Refunded if order.refunded_outside.is_some() => {
            steps.extend(payment("done", t("order-paid")));
            steps.push(step("done", t("order-refunded"), ""));
        }
        Refunding => {
            steps.extend(payment("done", t("order-paid")));
            steps.push(step("now", t("order-refund"), t("order-refund-processed")));
        }
        Refunded => {
            steps.extend(payment("done", t("order-paid")));
            steps.push(step("done", t("order-refunded"), t("order-refunded-in-full")));
        }
    }
    if order.status == Confirmed {
        let refunds = order.payment.iter().flat_map(|payment| &payment.refunds);
        steps.extend(refunds.map(|refund| match refund.done_at {
            Some(_) if refund.amount.amount == 0 => step("done", t("sales-event-removed"), ""),
            Some(_) => step("done", t("order-partly-refunded"), format::money(&refund.amount)),
            None => step("later", t("order-refund"), format::money(&refund.amount)),
        }));
    }
    let disputed = match order.payment.as_ref().and_then(|payment| payment.dispute) {
        Some(Dispute::Open) => t("order-dispute-open"),
        Some(Dispute::Won) => t("order-dispute-won"),
        Some(Dispute::Lost) => t("order-dispute-lost"),
        None => return steps,
    };
    steps.push(step("done", t("order-disputed"), disputed));
    steps
}

/// Whether all units that were to be shipped or collected were given up instead.
fn has_nothing_to_deliver(order: &Order) -> bool {
    order.lines.iter().any(|line| line.refunded_units.is_some())
        && order.lines.iter().all(|line| line.owed_units.is_none() && line.delivered_units.is_none())
}

/// Whether the order has ended before the gateway said what became of its payment. If the card was charged, all of it is
/// refunded.
pub fn may_be_charged(order: &Order) -> bool {
    let has_ended = matches!(order.status, OrderStatus::Failed | OrderStatus::Expired | OrderStatus::Cancelled);
    has_ended && order.payment.as_ref().is_some_and(|payment| payment.status == PaymentStatus::Cancelling)
}

/// Why a payment was declined, in words for the buyer.
pub(super) fn decline_reason(order: &Order) -> &'static str {
    match order.payment.as_ref().and_then(|payment| payment.declined.as_deref()) {
        Some("insufficient_funds") => t("order-no-funds"),
        Some(CARD_LIMIT_REACHED) => t("order-card-limit"),
        Some(CODE_ALREADY_USED) => t("discount-card-has-used"),
        Some("card_required") => t("order-card-required"),
        Some(NOT_APPROVED | METHOD_CHANGED) => t("method-not-approved"),
        Some(METHOD_NOT_OFFERED) => t("method-not-offered"),
        Some(AMOUNT_OUT_OF_RANGE) => t("method-out-of-range"),
        Some("seller_unavailable") => t("connect-order-declined"),
        Some("expired_card") => t("order-card-expired"),
        Some("amount_too_large") => t("order-amount-too-large"),
        Some("incorrect_cvc" | "invalid_cvc") => t("order-wrong-security-code"),
        Some("incorrect_zip" | "incorrect_address") => t("order-wrong-postal-code"),
        Some("incorrect_number" | "invalid_number") => t("order-wrong-card-number"),
        Some("invalid_expiry_month" | "invalid_expiry_year") => t("order-wrong-expiry"),
        Some("payment_intent_authentication_failure" | "authentication_required" | "authentication_not_handled") => {
            t("order-not-authenticated")
        }
        Some("gateway_error") => t("order-gateway-error"),
        _ => t("order-bank-declined"),
    }
}

/// Whether the last payment has failed. One that the buyer has cancelled in order to pay another way has not.
pub fn was_declined(order: &Order) -> bool {
    let declined = order.payment.as_ref().and_then(|payment| payment.declined.as_deref());
    declined.is_some_and(|code| code != METHOD_CHANGED)
}

/// Whether the last payment was tried with a card. A method that was refused at once may be one that has no name here.
pub fn is_by_card(order: &Order) -> bool {
    let declined = order.payment.as_ref().and_then(|payment| payment.declined.as_deref());
    order.payment_method.is_none()
        && !matches!(declined, Some(METHOD_NOT_OFFERED | AMOUNT_OUT_OF_RANGE | "card_required"))
}

/// Whether the last payment has failed for another reason than the card.
pub fn is_not_the_cards_fault(order: &Order) -> bool {
    let declined = order.payment.as_ref().and_then(|payment| payment.declined.as_deref());
    matches!(declined, Some("seller_unavailable" | "gateway_error"))
}

#[cfg(test)]
mod tests {
    use livedrop_proto::rest::Money;
    use livedrop_proto::rest::orders::{Payment, Refund};

    use super::*;
    use crate::orders::testing::order;

    #[test]
    fn a_timeline_has_at_most_one_current_step_and_no_later_ones_once_it_has_ended() {
        use OrderStatus::*;
        let now = format::parse_time("2026-11-23T13:20:00.000Z").expect("a valid timestamp");
        for status in [Reserved, Paying, Confirmed, Failed, Expired, Cancelled, Refunding, Refunded] {
            let steps = steps(&order(status), false, now);
            let count = |class| steps.iter().filter(|step| step.class == class).count();
            let goes_on = matches!(status, Reserved | Paying | Refunding);
            assert_eq!(count("now"), usize::from(goes_on), "{status:?}");
            assert!(goes_on || count("later") == 0, "{status:?}");
        }
    }

    fn paid(status: OrderStatus, payment: PaymentStatus, refunds: Vec<Refund>) -> Order {
        let amount = Money { amount: 0, currency: "EUR".into() };
        let payment = Payment {
            status: payment,
            method: "pm_card_ok".into(),
            reference: None,
            declined: None,
            redirect_url: None,
            refunded: amount,
            refunds,
            dispute: None,
            client_secret: None,
        };
        let mut order = order(status);
        order.payment = Some(payment);
        order
    }

    fn details(order: &Order) -> Vec<String> {
        let now = format::parse_time("2026-11-23T13:20:00.000Z").expect("a valid timestamp");
        steps(order, false, now).into_iter().map(|step| step.detail).collect()
    }

    #[test]
    fn a_free_order_has_no_payment() {
        for status in [OrderStatus::Reserved, OrderStatus::Confirmed, OrderStatus::Refunded] {
            let mut free = order(status);
            free.amount.amount = 0;
            assert_eq!(details(&free).len() + 1, details(&order(status)).len(), "{status:?}");
        }
    }

    #[test]
    fn an_order_says_that_nothing_was_charged_only_when_that_is_known() {
        for status in [OrderStatus::Failed, OrderStatus::Expired, OrderStatus::Cancelled] {
            let asked = paid(status, PaymentStatus::Cancelling, vec![]);
            assert_eq!(details(&asked).last().map(String::as_str), Some(t("order-charge-checked")), "{status:?}");
            let known = details(&paid(status, PaymentStatus::NotCharged, vec![]));
            assert!(known.last().is_some_and(|detail| detail.contains(t("order-not-charged"))), "{known:?}");
        }
    }

    #[test]
    fn a_part_is_refunded_when_the_gateway_has_done_it() {
        let refund = |done_at: Option<&str>| Refund {
            number: 1,
            amount: Money { amount: 1_000, currency: "EUR".into() },
            requested_at: "2026-11-23T13:19:00.000Z".parse().expect("a time"),
            done_at: done_at.map(|at| at.parse().expect("a time")),
        };
        let now = format::parse_time("2026-11-23T13:20:00.000Z").expect("a valid timestamp");
        for (done_at, class) in [(None, "later"), (Some("2026-11-23T13:19:30.000Z"), "done")] {
            let steps = steps(&paid(OrderStatus::Confirmed, PaymentStatus::Charged, vec![refund(done_at)]), false, now);
            assert_eq!(steps.last().map(|step| step.class), Some(class));
        }
    }

    #[test]
    fn a_failed_payment_says_what_to_correct_and_blames_the_card_only_if_it_was_declined() {
        let now = format::parse_time("2026-11-23T13:20:00.000Z").expect("a valid timestamp");
        for (code, title, words) in [
            ("incorrect_cvc", "Payment declined", "security code"),
            ("incorrect_zip", "Payment declined", "postal code"),
            ("payment_intent_authentication_failure", "Payment declined", "3-D Secure"),
            ("gateway_error", "Payment failed", "The shop could not"),
        ] {
            let mut order = paid(OrderStatus::Failed, PaymentStatus::NotCharged, vec![]);
            order.payment.as_mut().expect("it has one").declined = Some(code.to_owned());
            let last = steps(&order, false, now).pop().expect("there are steps");
            assert!(last.title == title && last.detail.contains(words), "{last:?}");
        }
    }
}
