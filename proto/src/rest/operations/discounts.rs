//! Discount codes.

use crate::rest::list::Page;
use crate::rest::{List, discounts, models};

operations! {
    /// Create a discount code.
    ///
    /// It cannot be changed afterwards, but it can be ended, and its word can then be used again. A seller can have 200 codes
    /// that have not ended.
    CreateDiscountCode {
        POST "/v1/me/discount_codes",
        tag: "orders",
        body: discounts::NewDiscountCode,
        response: discounts::DiscountCode,
        201: "The code.",
    }

    /// Learn the most that a discount code could give away, before creating it.
    ///
    /// Nothing is changed. A code for all drops also applies to later ones, which are not included.
    QuoteDiscountCode {
        POST "/v1/me/discount_codes/quote",
        repeat: Safe,
        tag: "orders",
        body: discounts::NewDiscountCode,
        response: discounts::DiscountCodeQuote,
        200: "The most in each currency.",
    }

    /// List the caller's discount codes with their uses, newest first.
    ListDiscountCodes {
        GET "/v1/me/discount_codes",
        tag: "orders",
        query: Page,
        response: List<discounts::DiscountCode>,
        200: "One page.",
    }

    /// End a discount code.
    ///
    /// Reserved orders that have it can no longer be paid with it. Payments that have begun keep it.
    EndDiscountCode(id: "`dsc_…`") {
        POST "/v1/me/discount_codes/{id}/end",
        tag: "orders",
        response: discounts::DiscountCode,
        200: "The code.",
    }

    /// Resume a discount code that a restore has paused.
    ///
    /// The shop cannot know whether the code was ended or used after its backup, so `uses` may be too low. Any other code
    /// stays as it is.
    ResumeDiscountCode(id: "`dsc_…`") {
        POST "/v1/me/discount_codes/{id}/resume",
        tag: "orders",
        response: discounts::DiscountCode,
        200: "The code.",
    }

    /// Give a reserved order a discount code.
    ///
    /// It replaces the code that the order has, and holds one of its uses for as long as it applies. A refusal changes nothing.
    /// After a few unknown codes, `Retry-After` says how long to wait. The request can be repeated.
    SetOrderDiscountCode(id: "`ord_…`") {
        PUT "/v1/orders/{id}/discount_code",
        tag: "orders",
        body: discounts::TypedDiscountCode,
        response: models::Order,
        200: "The order with its new total.",
    }

    /// Remove the discount code of a reserved order.
    RemoveOrderDiscountCode(id: "`ord_…`") {
        DELETE "/v1/orders/{id}/discount_code",
        tag: "orders",
        response: models::Order,
        200: "The order with its new total.",
    }
}
