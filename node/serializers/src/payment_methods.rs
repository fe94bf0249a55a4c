//! Payment methods and late charges, as the API shows them.

use livedrop_domain::books::payments::{Method, Payment, Stage};
use livedrop_proto::rest::payment_methods::{LateCharge, OUTSIDE, PaymentMethod};

use crate::format;

pub fn method_shape(method: Method) -> PaymentMethod {
    PaymentMethod::builder()
        .kind(method.name())
        .name(method.label())
        .redirects(method.has_redirect())
        .maybe_refund_days(method.refund_days())
        .build()
}

/// The method of a payment, which is the seller's word if it was made outside the shop.
pub fn method_of(payment: &Payment) -> PaymentMethod {
    if payment.is_outside() {
        return PaymentMethod::builder().kind(OUTSIDE).name(payment.method.as_str()).redirects(false).build();
    }
    method_shape(payment.method_type())
}

/// Whether the charge came after the order had ended, so that all of it is refunded.
pub fn is_paid_late(payment: &Payment) -> bool {
    payment.stage == Stage::Charged && payment.cancel_reason.is_some()
}

pub fn late_charge_shape(charge: &Payment) -> LateCharge {
    LateCharge::builder()
        .method(method_shape(charge.method_type()))
        .amount(format::money(charge.amount))
        .refunded(charge.refunded() == charge.amount.amount)
        .build()
}

#[cfg(test)]
mod tests {
    use livedrop_domain::books::payments as domain;
    use livedrop_proto::rest::payment_methods as api;

    #[test]
    fn the_api_names_the_codes_of_the_domain() {
        assert_eq!(api::CARD, domain::Method::Card.name());
        assert_eq!(api::NOT_APPROVED, domain::NOT_APPROVED);
        assert_eq!(api::METHOD_CHANGED, domain::METHOD_CHANGED);
        assert_eq!(api::METHOD_NOT_OFFERED, domain::METHOD_NOT_OFFERED);
        assert_eq!(api::AMOUNT_OUT_OF_RANGE, domain::AMOUNT_OUT_OF_RANGE);
    }
}
