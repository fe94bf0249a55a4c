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

/// Why Stripe does not create a payment, as its error code and message. Only some currencies are modelled.
pub(super) fn refusal(amount: u64, currency: &str) -> Option<(&'static str, &'static str)> {
    match currency {
        "bgn" | "hrk" | "iqd" | "irr" => Some(("parameter_invalid_string", "Invalid currency.")),
        "eur" | "jpy" | "krw" | "usd" if amount < 50 => Some(("amount_too_small", "The amount is below the minimum.")),
        _ => None,
    }
}
