//! The smallest amounts that Stripe accepts in each currency, in its minor units
//! (<https://docs.stripe.com/currencies>).

/// Whether an amount is a multiple of the smallest one. `currency` is in lower case.
pub(super) fn is_even(amount: u64, currency: &str) -> bool {
    let part = match currency {
        // These have no decimals, but amounts are in hundredths.
        "isk" | "ugx" => 100,
        "bhd" | "jod" | "kwd" | "omr" | "tnd" => 10,
        _ => 1,
    };
    amount.is_multiple_of(part)
}
