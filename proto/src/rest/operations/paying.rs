//! Paying an order, by card or at a bank.

use crate::rest::{List, models, orders, payment_methods};

operations! {
    /// Pay a reserved order.
    ///
    /// The payment continues in the background; `GET /v1/orders/{id}?wait=10s` returns its result, or the
    /// `payment.redirect_url` or `payment.client_secret` with which the buyer goes on.
    StartPayment(id: "`ord_…`") {
        POST "/v1/orders/{id}/pay",
        tag: "orders",
        operation_id: "pay",
        query: orders::HowToPay,
        body: payment_methods::NewPayment,
        response: models::Order,
        202: "The payment was started. The response is the changed order.",
    }

    /// Cancel a payment that waits at a bank or in a payment app, in order to pay another way.
    ///
    /// The units stay held. Once the gateway has responded, the order is `reserved` again, or `confirmed` if the buyer had
    /// approved the payment. The request can be repeated.
    CancelPayment(id: "`ord_…`") {
        POST "/v1/orders/{id}/cancel_payment",
        repeat: Unsafe,
        tag: "orders",
        response: models::Order,
        202: "The payment is being cancelled. The response is the order.",
    }

    /// Read the result of a payment by the token of its return link.
    ///
    /// A banking app may send the buyer back in another browser, so this needs no session, and reveals no personal data.
    ReadPaymentReturn(id: "`ord_…`", token: "The last part of the link's path.") {
        GET "/v1/orders/{id}/return/{token}",
        tag: "orders",
        response: payment_methods::PaymentReturn,
        200: "The result.",
    }

    /// List the payment methods that a drop offers now.
    ///
    /// They follow from the seller's choice, the currency and the Stripe account. Give Stripe's Elements exactly the types
    /// that are listed for the order's `amount`.
    ListDropPaymentMethods(id: "`drp_…`") {
        GET "/v1/drops/{id}/payment_methods",
        tag: "drops",
        query: payment_methods::MethodsForAmount,
        response: List<payment_methods::PaymentMethod>,
        200: "All methods, cards first.",
    }

    /// List the payment methods that the caller's new drops can offer in a currency.
    ListOwnPaymentMethods {
        GET "/v1/me/payment_methods",
        tag: "drops",
        required_query: payment_methods::MethodsForCurrency,
        response: List<payment_methods::PaymentMethod>,
        200: "All methods, cards first.",
    }

    /// Read a payment at the sandbox's pretend bank.
    ReadSandboxBankPayment(id: "The last part of the payment's `redirect_url`.") {
        GET "/v1/sandbox/bank/{id}",
        tag: "orders",
        response: payment_methods::SandboxBankPayment,
        200: "The payment.",
    }

    /// Approve a payment at the sandbox's pretend bank, or give it up.
    ///
    /// It exists only with the sandbox gateway. The first decision counts.
    DecideSandboxBankPayment(id: "The last part of the payment's `redirect_url`.") {
        POST "/v1/sandbox/bank/{id}",
        repeat: Unsafe,
        tag: "orders",
        body: payment_methods::SandboxBankDecision,
        response: payment_methods::SandboxBankPayment,
        200: "The payment.",
    }
}
